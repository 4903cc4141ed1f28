//! The root component: model, update and effects, tied together.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::parts::{Fetch, Part, lazy_ui};
use crate::app::update::update;
use crate::app::view::Context as PageContext;
use crate::browser::runner::Runner;
use crate::browser::{chores, memory, surroundings, texts, timeline, visits};
use crate::screens::story;
use crate::shared::run::Play;
use crate::tools::saved::trail;

/// What the program tells the page.
#[derive(Clone, Copy, Debug, PartialEq, Properties)]
pub struct Props {
    /// How parts of the program are fetched.
    pub fetch: Fetch,
}

/// A message to the root component.
#[derive(Debug)]
pub enum Message {
    /// An action for the model.
    Act(Action),
    /// A browser test's request to begin again with a new model, as after a load.
    Restart,
}

/// The page.
#[derive(Debug)]
pub struct App {
    model: Rc<RefCell<Model>>,
    runner: Runner,
    /// Where what a person does on the page goes.
    dispatch: Callback<Action>,
    /// Whether other programs can see the page.
    is_published: bool,
    /// Whether this model has been drawn.
    is_drawn: bool,
    /// The number of restarts so far.
    restarts: u32,
    /// Listens as long as the page is there.
    _wheel: Option<EventListener>,
}

impl Component for App {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        let dispatch = context.link().callback(Message::Act);
        let mut model = Model::new(memory::recall(), surroundings::look());
        let embed = model.run.window.embed;
        model.languages = texts::published();
        model.labs.seen = memory::recall_seen();
        model.tour.last = memory::recall_tour();
        Runner::dress(model.preferences, model.theme());
        let visited = visits::visited();
        // Whoever comes without an address of a run is told a story, unless they prefer otherwise.
        let prefers_stories = !model.preferences.laboratory || model.run.window.projector;
        let is_told = visited.is_none() && embed.is_none() && prefers_stories;
        if is_told {
            model.story = Some(story::update::welcome(&mut model.run));
        }
        let is_home = model.story.as_ref().is_some_and(|telling| telling.is_home);
        model.trail.view = is_home.then_some(trail::View::Welcome);
        let model = Rc::new(RefCell::new(model));
        let runner = Runner::new(dispatch.clone(), context.props().fetch);
        match visited {
            Some(visited) => dispatch.emit(Action::Open(visited)),
            None if is_home => dispatch.emit(Action::Story(story::Action::RunTimers)),
            None => {}
        }
        if embed.is_some_and(|embed| embed.plays) {
            dispatch.emit(Action::Play(Play::Start));
        }
        let wheel = timeline::wheel(&model, &dispatch);
        let dispatch = match embed {
            // What is drawn may do only what it has controls for.
            Some(embed) => Callback::from(move |action: Action| {
                if action.is_allowed(embed) {
                    dispatch.emit(action);
                }
            }),
            None => dispatch,
        };
        Self {
            model,
            runner,
            dispatch,
            is_published: false,
            is_drawn: false,
            restarts: 0,
            _wheel: wheel,
        }
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        let Message::Act(action) = message else {
            let mut old = std::mem::replace(self, <Self as Component>::create(context));
            self.runner.adopt_worker(&mut old.runner);
            // The language's texts came with the parts, which are not loaded again.
            self.model.borrow_mut().preferences.language = old.model.borrow().preferences.language;
            self.restarts = old.restarts + 1;
            return true;
        };
        let is_frame = matches!(action, Action::Frame(_));
        if is_frame {
            self.runner.frame_came();
        }
        let was_led = is_frame && self.model.borrow().run.player.is_led;
        // Patterns, not `==`: that would bring much code into the first program.
        let slice = matches!(action, Action::Judge);
        let woken = matches!(action, Action::Trail(trail::Action::Wake));
        let effects = update(&mut self.model.borrow_mut(), action);
        if !self.is_published
            && let Some(chores) = chores()
            && !self.model.borrow().arrivals.is_awaited()
        {
            // The run of the address is open. Not through what is drawn: an embedded page's API is
            // not narrowed.
            let restart = context.link().callback(|()| Message::Restart);
            chores.publish(&self.model, &context.link().callback(Message::Act), restart);
            self.is_published = true;
        }
        self.runner.catch_up();
        // First, so that a list of the last runs is one of now.
        let told = lazy_ui().map(|lazy_ui| lazy_ui.follow(&mut self.model.borrow_mut(), woken));
        let told = told.unwrap_or_default();
        told.into_iter().chain(effects).for_each(|effect| self.runner.run(effect));
        // A judgement that is not finished has nothing to show.
        let is_new = !slice || !self.model.borrow().run.watch.is_judging();
        // Nor has a frame that leaves the cursor to a finger: that has just had the page drawn.
        let is_new = is_new && (!was_led || self.model.borrow().run.player.is_led);
        self.model.borrow_mut().changes += u64::from(is_new);
        is_new
    }

    fn rendered(&mut self, context: &Context<Self>, _first: bool) {
        self.runner.drawn();
        // The run of an address comes first, and asks for the lazy UI when it is open.
        if !std::mem::replace(&mut self.is_drawn, true) && visits::visited().is_none() {
            context.link().send_message(Message::Act(Action::Fetch(Part::LazyUi)));
        }
    }

    fn view(&self, _context: &Context<Self>) -> Html {
        let page = PageContext {
            language: self.model.borrow().preferences.language,
            dispatch: self.dispatch.clone(),
            run: self.dispatch.reform(Action::from),
            is_whole: lazy_ui().is_some(),
        };
        // For paper everything is made anew. Yew may put changes off until after the browser has
        // printed, but never what is new. A restart must drop the components' state, too.
        let key = self.restarts * 2 + u32::from(self.model.borrow().run.window.prints);
        let change = self.model.borrow().changes;
        html! {
            <ContextProvider<PageContext> {key} context={page.clone()}>
                <Drawn model={Rc::clone(&self.model)} {page} {change} />
            </ContextProvider<PageContext>>
        }
    }
}

#[derive(Clone, Debug, Properties)]
struct DrawnProps {
    model: Rc<RefCell<Model>>,
    page: PageContext,
    /// The count of the change that is to be drawn.
    change: u64,
}

impl PartialEq for DrawnProps {
    fn eq(&self, other: &Self) -> bool {
        self.change == other.change && self.page == other.page
    }
}

/// All that is drawn. It is a component of its own because Yew compares and copies, in each frame,
/// whatever a provider is given as its children.
#[component]
fn Drawn(props: &DrawnProps) -> Html {
    crate::app::view::page(&props.model.borrow(), &props.page)
}
