//! Marks the glossary's terms in a caption, as links to the chapters that define them.
//!
//! The program has only the terms' forms. `web/runtime/terms.js` fetches a definition and shows it.

use std::ops::Range;

use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::player::stage::subject;
use crate::screens::chapters::Chapter;
use crate::screens::chapters::pages::{Pages, term_anchor};
use crate::screens::story::strip::with_whole_formulas;
use crate::screens::story::{Action, Telling};
use crate::shared::run::{self, Play, Run};
use crate::shared::ui::Page;
use crate::shared::ui::site::address_of;
use crate::shared::words::{Language, Text, text};

/// The most terms that one caption marks.
const MAX_MARKED: usize = 3;
/// The commas of all languages.
const COMMAS: [char; 3] = [',', '，', '、'];

/// The terms of `web/learn/glossary.md`.
static GLOSSARY: &[Term] = &include!(concat!(env!("OUT_DIR"), "/term_forms.rs"));

/// A term of the glossary.
struct Term {
    id: &'static str,
    /// The slug of the chapter that defines it.
    chapter: &'static str,
    /// The words that stand for it, separated by commas.
    forms: Text,
    /// The names of the labs in which the words have this meaning. Empty means all.
    labs: &'static [&'static str],
}

/// A term, with the bytes of a caption that stand for it.
type Use = (&'static Term, Range<usize>);

/// Draws a sentence with its terms marked, and beside a plain picture its subject,
/// if it is the caption of a built-in story.
pub(crate) fn marked(
    telling: &Telling,
    run: &Run,
    pages: &Pages,
    page: &Page<Action>,
    sentence: &str,
) -> Option<Html> {
    let language = page.language;
    let mut captions = run.captions.iter().map(|it| language.caption(&it.english, &it.indonesian));
    let is_built_in = telling.of_gallery(run).is_some() && !telling.is_home();
    if !is_built_in || !captions.any(|caption| caption == sentence) {
        return None;
    }
    let subject = subject::nodes(run, sentence).filter(|_| run.is_plain()).map(|it| it.1);
    let plain = |bytes: Range<usize>| match subject.clone() {
        Some(Range { start, end }) if bytes.start <= start && end <= bytes.end => html! {
            <>
                { with_whole_formulas(&sentence[bytes.start..start]) }
                <mark>{ &sentence[start..end] }</mark>
                { with_whole_formulas(&sentence[end..bytes.end]) }
            </>
        },
        _ => with_whole_formulas(&sentence[bytes]),
    };
    let (mut pieces, mut drawn) = (Vec::new(), 0);
    for (term, bytes) in uses(sentence, run.scene.lab, language) {
        pieces.push(plain(drawn..bytes.start));
        drawn = bytes.end;
        pieces.push(link(term, &sentence[bytes], pages, page));
    }
    pieces.push(plain(drawn..sentence.len()));
    Some(html! { <span>{ for pieces }</span> })
}

/// Draws a term. A tap on it also stops the run, which would take the caption away.
fn link(term: &Term, words: &str, pages: &Pages, page: &Page<Action>) -> Html {
    let passage =
        Chapter::of_slug(term.chapter).map(|it| pages.passage(it, Some(term_anchor(term.id))));
    let href = passage.map(|path| address_of(&path));
    let onclick = page.act::<MouseEvent>(run::Action::Play(Play::Stop));
    html! {
        <a class="term" data-term={term.id} aria-haspopup="dialog" {href} {onclick}>{ words }</a>
    }
}

/// Lists the identifiers of the terms that a picture's English label has.
#[cfg(test)]
pub(crate) fn in_label(label: &str, lab: Lab) -> impl Iterator<Item = &'static str> {
    uses(label, lab, Language::ENGLISH).into_iter().map(|(term, _)| term.id)
}

/// Finds the first use of each of a lab's terms, in the caption's order. Of too many it keeps the
/// longest, which tend to be the least known.
fn uses(caption: &str, lab: Lab, language: Language) -> Vec<Use> {
    let mut forms = Vec::new();
    for term in GLOSSARY.iter().filter(|it| it.labs.is_empty() || it.labs.contains(&lab.name())) {
        forms.extend(language.translate(term.forms).split(COMMAS).map(|it| (term, it.trim())));
    }
    let (mut found, mut end) = (Vec::<Use>::new(), 0);
    for (start, _) in caption.char_indices() {
        if start < end || is_inside_word(caption, start) {
            continue;
        }
        let here = forms.iter().filter(|(_, form)| stands_at(caption, start, form));
        if let Some(&(term, form)) = here.max_by_key(|(_, form)| form.len()) {
            end = start + form.len();
            if found.iter().all(|(other, _)| other.id != term.id) {
                found.push((term, start..end));
            }
        }
    }
    while found.len() > MAX_MARKED {
        let shortest = (0..found.len()).rev().min_by_key(|nth| found[*nth].1.len());
        found.remove(shortest.unwrap_or(0));
    }
    found
}

/// Tells whether a form begins at a byte of a caption, and ends with a word. Its small letters
/// also match capitals.
fn stands_at(caption: &str, start: usize, form: &str) -> bool {
    let end = start + form.len();
    let is_same = |(own, wanted): (u8, u8)| own == wanted || own.to_ascii_lowercase() == wanted;
    let is_form = |words: &str| words.bytes().zip(form.bytes()).all(is_same);
    end > start && caption.get(start..end).is_some_and(is_form) && !is_inside_word(caption, end)
}

/// Tells whether a position lies between two letters of one word. Chinese has no such position.
fn is_inside_word(caption: &str, at: usize) -> bool {
    // The range holds the alphabets of Europe and of western and southern Asia.
    let is_letter = |it: char| it.is_ascii_alphanumeric() || matches!(it, 'À'..='\u{1fff}');
    let (before, after) = caption.split_at(at);
    before.ends_with(is_letter) && after.starts_with(is_letter)
}

#[cfg(test)]
mod tests {
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::scenario::story;

    use super::*;
    use crate::app::action::{Action, Open};
    use crate::app::update::tests::{act, page, settle};
    use crate::app::view::rendered::Rendered;

    fn words(caption: &str, lab: Lab, language: Language) -> Vec<&str> {
        uses(caption, lab, language).into_iter().map(|(_, bytes)| &caption[bytes]).collect()
    }

    fn opened(fragment: &str) -> Rendered {
        let mut model = page();
        model.run.window.reduced_motion = true;
        act(&mut model, [Action::Open(Open::Visit(None, fragment.to_owned()))]);
        settle(&mut model);
        Rendered::of(&model)
    }

    #[test]
    fn a_term_is_its_first_and_longest_form_as_whole_words() {
        for (caption, expected) in [
            ("Leaders lead. The leader's log is a catalog.", &["Leaders", "log"][..]),
            ("A shared lock, a shared lock, a block and a lock.", &["shared lock", "lock"]),
            ("The cap is not CAP.", &["CAP"]),
            (
                "A log, a candidate, a term, a follower, a majority.",
                &["candidate", "follower", "majority"],
            ),
        ] {
            assert_eq!(words(caption, Lab::Locks, Language::ENGLISH), expected);
        }
    }

    #[test]
    fn a_word_is_a_term_only_in_its_labs() {
        let of = |lab| words("They commit.", lab, Language::ENGLISH).len();
        assert_eq!([Lab::Raft, Lab::Pbft].map(of), [1, 0]);
        for name in GLOSSARY.iter().flat_map(|term| term.labs) {
            assert!(Lab::ALL.iter().any(|lab| lab.name() == *name), "no lab is called {name}");
        }
    }

    #[test]
    fn a_translation_has_its_own_forms() {
        let (indonesian, chinese) = (Language::indonesian(), Language::of_tag("zh"));
        assert_eq!(
            words("Lock-nya ada di mayoritas.", Lab::Locks, indonesian),
            ["Lock", "mayoritas"]
        );
        assert_eq!(words("这是死锁，锁未释放。", Lab::Locks, chinese), ["死锁", "锁"]);
    }

    #[test]
    fn a_built_in_caption_keeps_its_text_and_links_to_the_chapter() {
        let shown = opened("demo&step=14");
        assert_eq!(shown.text("#sentence"), Story::DEMO.in_english().captions[13].english);
        assert_eq!(shown.text("#sentence a.term[href='learn/locks/#term-deadlock']"), "deadlock");
    }

    #[test]
    fn an_author_s_caption_has_no_terms() {
        let mut scenario = story!("first-election").in_english();
        assert_eq!(opened(&scenario.encode()).texts("a.term"), ["leader"]);
        scenario.captions[0].english = "My leader is not yours.".to_owned();
        let shown = opened(&scenario.encode());
        assert_eq!(shown.text("#sentence"), "My leader is not yours.");
        assert!(shown.texts("a.term").is_empty());
    }
}
