//! The lazy UI chunk: everything that the first seconds of a visit do not need.
//!
//! The first chunk plays a run and draws it. All other user actions, most of the text, and the
//! page's API arrive a moment later, as one file (see [`parts`](crate::app::parts)). [`LazyUi`] is
//! the first chunk's whole interface to it. Until it has loaded, its areas of the page stay empty
//! and requests to it wait.

use std::fmt::Debug;

use lockstep_core::exercise::BuiltIn;
use lockstep_core::lab::{Choice, Lab, Names};
use lockstep_core::scenario::gallery::{ShortLink, Story, Unknown};
use lockstep_core::scenario::{Answer, Caption};
use lockstep_core::sim::run::Goal;
use yew::prelude::*;

use crate::app::action::{Action, Open};
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::Before;
use crate::app::view::Context;
use crate::app::{features, update, view};
use crate::author;
use crate::futures::words::FutureWord;
use crate::interventions;
use crate::interventions::{lie, node_menu};
use crate::labs::Shown;
use crate::map;
use crate::new_run;
use crate::run::embed::{Control, shows};
use crate::run::{Origin, Run};
use crate::saved;
use crate::saved::trail::Held;
use crate::search::{Finding, Search};
use crate::stage::space_time::Diagram;
use crate::stage::view::Details;
use crate::story::Telling;
use crate::tour;
use crate::words::{Language, Word};
use lockstep_core::scenario::{Problem, Scenario};

/// The interface through which the first chunk calls the lazy UI chunk.
pub trait LazyUi: Debug + Sync {
    /// Carries out what the first program does not do by itself.
    fn act(&self, model: &mut Model, action: Action) -> Vec<Effect>;

    /// The lab whose run an action opens, if it opens one.
    fn opens(&self, model: &Model, action: &Action) -> Option<Lab>;

    /// Finds the first condition or query of a scenario that cannot be meant.
    fn warning(&self, scenario: &Scenario) -> Option<Problem>;

    /// Does something to the run.
    fn intervene(&self, model: &mut Model, choice: Choice) -> Vec<Effect>;

    /// Goes on comparing, in a frame.
    fn compare(&self, model: &mut Model);

    /// Goes on looking for what was asked for, in a frame.
    fn work(&self, model: &mut Model) -> Vec<Effect>;

    /// How far playing may go towards a time, and what stops it there.
    fn goal(&self, run: &mut Run, search: &mut Search, to_us: u64) -> (Goal, Option<Finding>);

    /// Looks, after every action, for what the page should now show and say.
    fn settle(&self, model: &mut Model, before: Before, effects: Vec<Effect>) -> Vec<Effect>;

    /// Whether something is looked for.
    fn is_looking(&self, model: &Model) -> bool;

    /// What the browser is to be told of the run.
    fn follow(&self, model: &mut Model, woken: bool) -> Vec<Effect>;

    /// An intervention on a story's timeline, in a word or two.
    fn choice(&self, language: Language, names: Names, choice: &Choice) -> String;

    /// A run in the laboratory: the page with all that it has.
    fn laboratory(&self, model: &Model, page: &Context) -> Html;

    /// What a story asks.
    fn question(&self, language: Language, origin: Origin) -> &'static str;

    /// What is asked, as a question.
    fn asks(&self, language: Language, lab: Lab, answer: &Answer) -> String;

    /// Draws the parts of a story's page that futures or a space-time diagram replace.
    fn instead(&self, model: &Model, page: &Context) -> Option<Instead>;

    /// What can happen from here, in the nodes.
    fn shares(&self, model: &Model) -> Option<Html>;

    /// Draws the stage's faults, log table, map and detailed labels.
    fn details(&self, shown: &Shown<'_>, page: &Context) -> Details;

    /// Draws the space-time diagram that replaces the stage in a story about logical clocks.
    fn diagram(&self, run: &Run, page: &Context) -> Option<Html>;

    /// Draws the buttons that show and hide the log table and the map, where there are any.
    fn switches(&self, model: &Model, page: &Context) -> Option<Html>;

    /// A story as it is printed, if it has steps.
    fn handout(&self, model: &Model, telling: &Telling, page: &Context) -> Option<Html>;

    /// The buttons that open the form in which a story is written, and print it.
    fn tools(&self, model: &Model, page: &Context) -> Html;

    /// The form, if it is open.
    fn form(&self, model: &Model, page: &Context) -> Option<Form>;

    /// What can be done to what is selected in a story.
    fn what_if(&self, model: &Model, page: &Context) -> Html;

    /// What stands in place of the story while another one is looked for.
    fn finder(&self, model: &Model, page: &Context) -> Option<Html>;

    /// Draws the first page's ways into the labs, the tour and the outages.
    fn doors(&self, model: &Model, page: &Context) -> Html;

    /// The claims that stand in place of the picture at the end of the tour.
    fn claims(&self, model: &Model, language: Language, open: &Callback<Story>) -> Option<Html>;

    /// The lanes of a story, pulled up: with their messages.
    fn lanes(&self, model: &Model, page: &Context) -> Html;

    /// Draws the legend of a story's folded timeline.
    fn lane_legend(&self, model: &Model, language: Language) -> Html;

    /// What the page has to say.
    fn notice(&self, model: &Model, page: &Context) -> Html;

    /// The right answer in the picture, which only its author sees.
    fn right(&self, model: &Model, page: &Context) -> Option<Html>;

    /// Draws the open menu of a message or a node.
    fn menu(&self, model: &Model, page: &Context) -> Html;

    /// The dialog that is open.
    fn dialog(&self, model: &Model, page: &Context) -> Html;
}

/// The parts of a story's page while it is written.
#[derive(Clone, Debug)]
pub struct Form {
    /// In place of the sentence.
    pub strip: Html,
    /// Beside the picture, what the class can be asked.
    pub panel: Option<Html>,
    /// Below the picture.
    pub foot: Html,
    /// The timeline.
    pub course: Html,
}

/// What stands in the place of some parts of a story's page.
#[derive(Clone, Debug, Default)]
pub struct Instead {
    /// The sentence.
    pub sentence: Option<String>,
    /// Below the picture.
    pub foot: Option<Html>,
    /// The timeline.
    pub course: Option<Html>,
}

/// The implementation of the lazy UI chunk.
#[derive(Debug)]
pub struct WholeLazyUi;

/// See [`WholeLazyUi`].
pub static LAZY_UI: WholeLazyUi = WholeLazyUi;

/// The lab of a link's run. What cannot be opened opens no lab.
fn in_link(link: &str) -> Option<Lab> {
    if let Some(name) = crate::exercise::list::name_in(link) {
        return BuiltIn::named(name).map(|exercise| exercise.lab);
    }
    match ShortLink::read(link) {
        Some(Ok(ShortLink { story, .. }) | Err(Unknown::Step { story, .. })) => {
            Some(story.section().lab())
        }
        Some(Err(_)) => None,
        None => Scenario::decode(link).ok().map(|scenario| scenario.config.lab()),
    }
}

impl LazyUi for WholeLazyUi {
    fn act(&self, model: &mut Model, action: Action) -> Vec<Effect> {
        update::seldom(model, action)
    }

    fn opens(&self, model: &Model, action: &Action) -> Option<Lab> {
        match action {
            Action::Open(open) => match open {
                Open::Story(story) => Some(story.section().lab()),
                Open::Lab(lab) => Some(*lab),
                Open::Link(link) | Open::Visit(None, link) | Open::Read(Ok(link)) => in_link(link),
                Open::Visit(Some(state), _) => in_link(&Held::of_text(state)?.place.link),
                _ => None,
            },
            Action::NewRun(new_run::Action::Begin) => Some(model.new_run.lab),
            Action::Marking(action) => action.lab(),
            Action::Saved(saved::Action::Open(kept)) => in_link(&kept.fragment),
            Action::Saved(saved::Action::Resume(last)) => Some(last.lab),
            _ => None,
        }
    }

    fn warning(&self, scenario: &Scenario) -> Option<Problem> {
        scenario.warnings().into_iter().next()
    }

    fn intervene(&self, model: &mut Model, choice: Choice) -> Vec<Effect> {
        features::interventions::make(model, choice)
    }

    fn compare(&self, model: &mut Model) {
        crate::branches::update::go_on_comparing(&mut model.branches, &mut model.run);
    }

    fn work(&self, model: &mut Model) -> Vec<Effect> {
        features::search::work(model)
    }

    fn goal(&self, run: &mut Run, search: &mut Search, to_us: u64) -> (Goal, Option<Finding>) {
        crate::search::update::goal(run, search, to_us)
    }

    fn settle(&self, model: &mut Model, before: Before, effects: Vec<Effect>) -> Vec<Effect> {
        update::settle(model, before, effects)
    }

    fn is_looking(&self, model: &Model) -> bool {
        update::is_looking(model)
    }

    fn follow(&self, model: &mut Model, woken: bool) -> Vec<Effect> {
        features::trail::follow(model, woken)
    }

    fn choice(&self, language: Language, names: Names, choice: &Choice) -> String {
        language.choice_label(names, choice)
    }

    fn laboratory(&self, model: &Model, page: &Context) -> Html {
        view::laboratory(model, page)
    }

    fn question(&self, language: Language, origin: Origin) -> &'static str {
        match origin {
            Origin::Gallery(story) => language.story_question(story),
            Origin::Link => language.word(Word::FromLink),
            Origin::File => language.word(Word::FromFile),
            Origin::Own => language.word(Word::OwnRun),
        }
    }

    fn asks(&self, language: Language, lab: Lab, answer: &Answer) -> String {
        match answer {
            Answer::Run(query) => language.question(lab, query),
            Answer::Decided(_) => language.futures(FutureWord::WhenDecided).to_owned(),
            Answer::Possible(query) => language.possible(&language.question(lab, query)),
            // Its author has found words for it.
            Answer::Written { .. } => String::new(),
        }
    }

    fn instead(&self, model: &Model, page: &Context) -> Option<Instead> {
        // A space-time diagram is a timeline itself.
        let without_timeline = |_| Instead { course: Some(Html::default()), ..Instead::default() };
        let (run, telling, language) = (&model.run, model.story.as_ref()?, page.language);
        // Where the story has nothing to say, a lie matters more than what else is going on.
        let about_lies = || {
            let harm = language.main_harm_by_liars(&run.scene.checks, run.session.names());
            let sentence = Some(harm.or_else(|| lie::view::remark(run, language))?);
            let is_silent = telling.sentence(run, language).is_none();
            is_silent.then(|| Instead { sentence, ..Instead::default() })
        };
        view::story_futures::instead(model, telling, page)
            .or_else(|| Diagram::of(run).map(without_timeline))
            .or_else(about_lies)
    }

    fn shares(&self, model: &Model) -> Option<Html> {
        let (asked, is_revealed) = features::futures::here(model)?;
        asked.query().map(|_| crate::futures::shares::in_nodes(asked, is_revealed, &model.run))
    }

    fn details(&self, shown: &Shown<'_>, page: &Context) -> Details {
        let is_asking = shown.step.is_some_and(|step| step.ask.is_some());
        let Shown { run, interventions, .. } = *shown;
        let mut details =
            crate::stage::details::details(run, &page.of(Action::Interventions), is_asking);
        let asks_later = |step: &Caption| {
            let mut later = run.captions.iter().filter(|it| it.branch == step.branch);
            later.any(|caption| caption.at >= step.at && caption.ask.is_some())
        };
        let hides_costs = shown.step.is_some_and(asks_later);
        map::view::add_to(&mut details, run, interventions, &page.of(Action::Map), hides_costs);
        details
    }

    fn diagram(&self, run: &Run, page: &Context) -> Option<Html> {
        Some(Diagram::of(run)?.draw(&page.of(Action::Interventions)))
    }

    fn switches(&self, model: &Model, page: &Context) -> Option<Html> {
        let is_home = model.story.as_ref().is_some_and(|telling| telling.is_home);
        let log = crate::labs::raft::log_switch(&model.run, &page.of(Action::from));
        let log = log.filter(|_| !is_home && !model.run.scene.layout.is_map());
        let map = map::view::switch(&model.run, &page.of(Action::Map));
        Some(html! { <>{ log.unwrap_or_default() }{ map.unwrap_or_default() }</> })
    }

    fn handout(&self, model: &Model, telling: &Telling, page: &Context) -> Option<Html> {
        view::paper::handout(model, telling, page)
    }

    fn tools(&self, model: &Model, page: &Context) -> Html {
        let pencil = author::panel::pencil(&model.author, &page.of(Action::Author));
        html! { <>{ pencil }{ view::paper::printer(page) }</> }
    }

    fn form(&self, model: &Model, page: &Context) -> Option<Form> {
        let (author, run) = (&model.author, &model.run);
        if !author.writes() {
            return None;
        }
        let own = page.of(Action::Author);
        let (names, language) = (run.session.names(), page.language);
        let say = |choice: &Choice| Some(language.choice_label(names, choice));
        let asking = author.asking.as_ref();
        let command = page.dispatch.reform(Action::from);
        let faults = crate::story::what_if::selected(run, &page.of(Action::Story), &command, None);
        Some(Form {
            strip: author::view::strip(author, run, &own),
            panel: asking.map(|asking| author::panel::panel(author, asking, run, &own)),
            foot: author::view::foot(author, run, &own, faults),
            course: author::course::course(author, run, &own, &say),
        })
    }

    fn what_if(&self, model: &Model, page: &Context) -> Html {
        let Some(telling) = &model.story else { return Html::default() };
        let (own, command) = (page.of(Action::Story), page.dispatch.reform(Action::from));
        let signs = view::signs(&model.run, view::lab_page(model), page.language);
        let offer = view::story_futures::offer(model, telling, page);
        let offer = offer.or_else(|| features::tuning::offer(model, telling, page));
        let row = crate::story::what_if::row(telling, &model.run, &own, &command, signs, offer);
        let of_tour = tour::view::offer(telling, &page.of(Action::Tour));
        let of_tour = view::practice::way_back(model, page).or(of_tour);
        let result = crate::find::view::progress::tour_result(
            &model.find,
            telling,
            &model.run,
            page.language,
        );
        let write = lie::view::missing_write(&model.run, &page.of(Action::Interventions));
        let write = write.unwrap_or_default();
        html! { <>{ of_tour.or(result).unwrap_or_default() }{ write }{ row }</> }
    }

    fn finder(&self, model: &Model, page: &Context) -> Option<Html> {
        view::finder::finder(model, page)
    }

    fn doors(&self, model: &Model, page: &Context) -> Html {
        view::doors::first_page(model, page)
    }

    fn claims(&self, model: &Model, language: Language, open: &Callback<Story>) -> Option<Html> {
        tour::view::claims(model.story.as_ref()?, &model.run, language, open)
    }

    fn lanes(&self, model: &Model, page: &Context) -> Html {
        view::timeline_card::lanes(model, page)
    }

    fn lane_legend(&self, model: &Model, language: Language) -> Html {
        crate::timeline::legend::legend(&model.run, language)
    }

    fn notice(&self, model: &Model, page: &Context) -> Html {
        let said = model.notice.as_ref().filter(|_| !view::dialogs::speaks(model));
        view::notice::bar(model, said, page)
    }

    fn right(&self, model: &Model, page: &Context) -> Option<Html> {
        author::panel::mark(&model.author, &model.run, &page.of(Action::Author))
    }

    fn menu(&self, model: &Model, page: &Context) -> Html {
        let own = page.of(Action::Interventions);
        let offer = |command| features::interventions::offer(model, command, page.language);
        let menu = interventions::view::menu(&model.interventions, &model.run, &own, offer);
        // A story has its own buttons for a selected node.
        let acts = !model.is_told()
            && model.dialog.is_none()
            && !model.run.window.prints
            && shows(model.run.window.embed, Control::Act);
        let of_node = || node_menu::menu(&model.interventions, &model.run, &own, offer);
        let of_place = || map::view::menu::menu(&model.run, &page.of(Action::Map));
        html! { <>{ for menu.or_else(|| acts.then(of_node)?).or_else(of_place) }</> }
    }

    fn dialog(&self, model: &Model, page: &Context) -> Html {
        view::dialogs::open(model, page)
    }
}
