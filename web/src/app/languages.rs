//! The languages that the menu offers: the published ones, and catalogues dropped on this tab.

use std::rc::Rc;

use web_sys::File;

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::shared::words::{Language, append_sentence, sentences, tr};
use crate::shared::worker::{Answer, Errand, catalogue};

/// An input about languages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The user chooses the language at this place in the menu.
    Choose(usize),
    /// The user asks for the next language.
    Next,
    /// The user loads the page again, in the language with this name, which has failed to arrive.
    ReloadIn(String),
    /// All tables of the language with this tag have arrived, or have failed to.
    Fetched(String, Option<String>),
    /// The user has dropped a catalogue with this name and content.
    Dropped(String, Vec<u8>),
    /// The web worker has compiled a dropped catalogue, or refused it.
    Compiled(Answer),
}

/// A language in the menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// Its tag (BCP 47).
    pub tag: String,
    /// Its name for itself.
    pub name: String,
    /// Whether a dropped catalogue has added or changed it.
    pub is_draft: bool,
    /// All its texts, once they have been fetched.
    loaded: Option<Language>,
    /// The tables of dropped catalogues that wait for the published ones, which they override.
    waiting: String,
}

impl Offer {
    fn new(tag: &str, name: &str, loaded: Option<Language>) -> Self {
        let (tag, name) = (tag.to_owned(), name.to_owned());
        Self { tag, name, is_draft: false, loaded, waiting: String::new() }
    }
}

/// The text of the notice about dropped catalogues.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// A sentence or two for each file.
    pub text: String,
    /// Whether a file has a fault.
    pub has_fault: bool,
}

/// The menu of languages.
#[derive(Clone, Debug, Default)]
pub struct Languages {
    /// The languages, with English first.
    pub offers: Rc<Vec<Offer>>,
    /// The place of the language that the user has chosen and that is still on its way.
    awaited: Option<usize>,
    /// The reports on the catalogues that were last dropped together.
    report: Report,
}

impl Languages {
    /// Creates the menu from the tag and name of each published language but English.
    pub(crate) fn of<'a>(published: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        let english = Language::ENGLISH;
        let mut offers = vec![Offer::new(english.tag(), english.own_name(), Some(english))];
        offers.extend(published.map(|(tag, name)| Offer::new(tag, name, None)));
        Self { offers: Rc::new(offers), ..Self::default() }
    }

    /// Returns all texts of the language with this tag, if they have loaded.
    pub(crate) fn loaded(&self, tag: &str) -> Option<Language> {
        self.offers[self.place(tag)?].loaded
    }

    /// Returns the effect that loads a language without showing it, unless it has loaded.
    pub(crate) fn fetch(&self, tag: &str) -> Option<Effect> {
        let offer = &self.offers[self.place(tag)?];
        offer.loaded.is_none().then(|| Effect::FetchLanguage(offer.tag.clone()))
    }

    fn place(&self, tag: &str) -> Option<usize> {
        self.offers.iter().position(|offer| offer.tag.eq_ignore_ascii_case(tag))
    }

    fn offer(&mut self, place: usize) -> &mut Offer {
        &mut Rc::make_mut(&mut self.offers)[place]
    }
}

/// Tells whether a file's name is that of a catalogue or a template.
pub(crate) fn is_catalogue(name: &str) -> bool {
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    extension.eq_ignore_ascii_case("po") || extension.eq_ignore_ascii_case("pot")
}

/// Starts to read dropped catalogues.
pub(crate) fn read(model: &mut Model, files: Vec<File>) -> Vec<Effect> {
    model.languages.report = Report::default();
    let text = tr!(model.preferences.language, "Reading the translation …").to_owned();
    let mut effects = say(model, Notice::Catalogue(Report { text, has_fault: false }));
    effects.push(Effect::ReadCatalogues(files));
    effects
}

/// Adds one file's sentences to the notice, so that they hide no fault of another file.
fn report(model: &mut Model, text: &str, has_fault: bool) -> Vec<Effect> {
    let report = &mut model.languages.report;
    append_sentence(&mut report.text, text);
    report.has_fault |= has_fault;
    let notice = Notice::Catalogue(report.clone());
    say(model, notice)
}

/// Applies an action.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let (languages, current) = (&mut model.languages, model.preferences.language);
    match action {
        Action::Choose(place) => choose(model, place),
        Action::Next => {
            let place = languages.awaited.or_else(|| languages.place(current.tag()));
            let next = place.map(|place| place + 1).filter(|next| *next < languages.offers.len());
            choose(model, next.unwrap_or(0))
        }
        Action::ReloadIn(name) => {
            let offer = languages.offers.iter().find(|offer| offer.name == name);
            let remember = offer.map(|offer| Effect::RememberLanguage(offer.tag.clone()));
            remember.into_iter().chain([Effect::Reload]).collect()
        }
        Action::Fetched(tag, tables) => {
            let Some(place) = languages.place(&tag) else { return Vec::new() };
            let is_awaited = languages.awaited.take_if(|awaited| *awaited == place).is_some();
            let published = Language::ENGLISH.with(tables.unwrap_or_default());
            let offer = languages.offer(place);
            if published == Language::ENGLISH {
                let notice = Notice::NoLanguage(offer.name.clone());
                return if is_awaited { say(model, notice) } else { Vec::new() };
            }
            offer.loaded.get_or_insert_with(|| published.with(std::mem::take(&mut offer.waiting)));
            if is_awaited { choose(model, place) } else { Vec::new() }
        }
        Action::Dropped(name, bytes) => {
            vec![Effect::Ask(Errand::Catalogue { name, bytes }, current)]
        }
        Action::Compiled(Ok(answer)) => add_draft(model, &answer),
        // An empty answer means that the web worker could not be loaded.
        Action::Compiled(Err(cause)) if cause.is_empty() => say(model, Notice::BadFile(cause)),
        Action::Compiled(Err(cause)) => report(model, &cause, true),
    }
}

fn choose(model: &mut Model, place: usize) -> Vec<Effect> {
    let Some(offer) = model.languages.offers.get(place) else { return Vec::new() };
    model.languages.awaited = offer.loaded.is_none().then_some(place);
    let Some(language) = offer.loaded else {
        return vec![Effect::FetchLanguage(offer.tag.clone())];
    };
    // A draft applies to this tab only.
    let remember = (!offer.is_draft).then(|| Effect::RememberLanguage(offer.tag.clone()));
    model.preferences.language = language;
    [Effect::Dress(model.preferences, model.theme())].into_iter().chain(remember).collect()
}

/// Lays a dropped catalogue over the language with its tag, and shows that language.
fn add_draft(model: &mut Model, answer: &str) -> Vec<Effect> {
    let Some([tag, shown, left_out, table]) = catalogue::unpack(answer) else { return Vec::new() };
    let languages = &mut model.languages;
    let place = languages.place(tag).unwrap_or_else(|| {
        Rc::make_mut(&mut languages.offers).push(Offer::new(tag, tag, Some(Language::ENGLISH)));
        languages.offers.len() - 1
    });
    let offer = languages.offer(place);
    offer.is_draft = true;
    match &mut offer.loaded {
        Some(language) => {
            *language = language.with(table.to_owned());
            language.own_name().clone_into(&mut offer.name);
        }
        None => offer.waiting += table,
    }
    let mut effects = choose(model, place);
    effects.extend(report(model, &sentences([shown, left_out]), !left_out.is_empty()));
    effects
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::update::tests::page;
    use crate::shared::words::text;
    use crate::shared::worker::carry_out;

    fn with_indonesian() -> Model {
        Model { languages: Languages::of([("id", "Bahasa Indonesia")].into_iter()), ..page() }
    }

    fn fetched() -> Action {
        Action::Fetched("id".to_owned(), Some(Language::indonesian().tables()))
    }

    fn drop_file(model: &mut Model, name: &str, text: &str) -> Vec<Effect> {
        let asked = update(model, Action::Dropped(name.to_owned(), text.into()));
        let [Effect::Ask(errand, language)] = &asked[..] else { panic!("{asked:?}") };
        let answer = carry_out(*language, &errand.parts(), text.into(), &mut |_| {});
        update(model, Action::Compiled(answer))
    }

    fn labels(model: &Model) -> [&'static str; 2] {
        [text!("Share"), text!("New run")].map(|word| model.preferences.language.translate(word))
    }

    #[test]
    fn a_language_is_fetched_once_and_then_shown_and_remembered() {
        let mut model = with_indonesian();
        assert_eq!(update(&mut model, Action::Next), [Effect::FetchLanguage("id".to_owned())]);
        assert_eq!(labels(&model), ["Share", "New run"]);
        let shown = update(&mut model, fetched());
        assert!(shown.contains(&Effect::RememberLanguage("id".to_owned())));
        assert_eq!(labels(&model), ["Bagikan", "Simulasi baru"]);
        update(&mut model, Action::Next);
        assert_eq!(model.preferences.language, Language::ENGLISH);
        assert_eq!(update(&mut model, Action::Next), shown);
    }

    #[test]
    fn a_language_that_arrives_after_another_choice_is_not_shown() {
        let mut model = with_indonesian();
        update(&mut model, Action::Choose(1));
        update(&mut model, Action::Choose(0));
        assert_eq!(update(&mut model, fetched()), []);
        assert_eq!(model.preferences.language, Language::ENGLISH);
    }

    #[test]
    fn a_language_that_does_not_arrive_is_reported() {
        let mut model = with_indonesian();
        update(&mut model, Action::Choose(1));
        update(&mut model, Action::Fetched("id".to_owned(), None));
        assert_eq!(model.notice, Some(Notice::NoLanguage("Bahasa Indonesia".to_owned())));
        let effects = update(&mut model, Action::ReloadIn("Bahasa Indonesia".to_owned()));
        assert_eq!(effects, [Effect::RememberLanguage("id".to_owned()), Effect::Reload]);
    }

    #[test]
    fn a_dropped_catalogue_is_shown_with_english_for_the_rest_and_is_not_remembered() {
        let mut model = with_indonesian();
        let effects = drop_file(&mut model, "es.po", "msgid \"Share\"\nmsgstr \"Compartir\"\n");
        assert_eq!(labels(&model), ["Compartir", "New run"]);
        assert_eq!(model.languages.offers[2].name, "es");
        assert!(!effects.iter().any(|effect| matches!(effect, Effect::RememberLanguage(_))));
    }

    #[test]
    fn a_dropped_correction_overrides_the_published_language() {
        let mut model = with_indonesian();
        drop_file(&mut model, "id.po", "msgid \"Share\"\nmsgstr \"Kirim\"\n");
        update(&mut model, fetched());
        assert_eq!(labels(&model), ["Kirim", "Simulasi baru"]);
    }

    #[test]
    fn a_broken_catalogue_is_refused_with_its_line_even_beside_a_good_one() {
        let mut model = with_indonesian();
        drop_file(&mut model, "es.po", "msgid \"Share\"\nmsgstr Compartir\n");
        drop_file(&mut model, "es.po", "msgid \"New run\"\nmsgstr \"Nueva\"\n");
        let Some(Notice::Catalogue(report)) = &model.notice else { panic!("{:?}", model.notice) };
        assert!(report.has_fault && report.text.contains("line 2: "), "{report:?}");
        assert!(report.text.ends_with("1 translation is shown, in this tab only."), "{report:?}");
    }
}
