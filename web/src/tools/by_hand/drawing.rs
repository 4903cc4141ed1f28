//! Draws the inboxes into the stage: the waiting messages, the nodes' buttons and an open list.

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions::condition;
use crate::shared::geometry::inbox::{Direction, Inboxes, Label};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{
    Font, Handlers, Item, Role, group, list, path, rect, text, translate,
};
use crate::shared::run::{self, Run, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::kinds::look;
use crate::shared::words::events::called;
use crate::shared::words::number::tenths;
use crate::shared::words::{say, tr};
use crate::tools::by_hand::contents::{Content, Contents, Offers, Placed};
use crate::tools::by_hand::control::Control;
use crate::tools::by_hand::queue::{Queue, Waiting};
use crate::tools::by_hand::shapes::{self, CROSS, PULSE, STOPWATCH, Tag};
use crate::tools::by_hand::timers::Alarm;
use crate::tools::by_hand::unfolded::List;
use crate::tools::by_hand::{Action, ByHand, Layers, label, margin, words};

/// The inputs of the drawing.
#[derive(Clone, Copy)]
pub(crate) struct Drawing<'a> {
    pub(crate) run: &'a Run,
    pub(crate) state: &'a ByHand,
    pub(crate) page: &'a Page<Action>,
    pub(crate) places: &'a Inboxes,
    /// The view box: the picture with its margin, if it has one.
    pub(crate) frame: Area,
    /// Returns a message's text for screen readers, and its label.
    pub(crate) texts: &'a dyn Fn(&MessageView) -> (String, Label),
    pub(crate) offers: Offers<'a>,
    /// Whether messages can be delivered and timers fired.
    pub(crate) may_tap: bool,
    /// Whether messages can be dropped.
    pub(crate) may_drop: bool,
}

impl Drawing<'_> {
    pub(crate) fn layers(self) -> Layers {
        let Self { run, state, places, frame, .. } = self;
        let unread;
        let queue = if let Some(queue) = state.queue.as_ref().filter(|it| it.is_current(run)) {
            queue
        } else {
            unread = Queue::of_scene(run);
            &unread
        };
        let mut contents = Contents::of(run, places, queue, self.offers);
        let open =
            state.unfolded.and_then(|it| List::open(&mut contents, it, frame, places.text_size));
        let next = self.next(open.as_ref().map_or(&contents.placed, |list| &list.cells));
        let items = |placed: &[Placed<'_>]| {
            list(placed.iter().map(|it| self.item(it, next == Some(it.area))))
        };
        let wires = contents.placed.iter().filter_map(|it| self.wire(it));
        let picture = Area::new(0.0, 0.0, run.scene.layout.width, run.scene.layout.height);
        let below = list([
            (frame != picture).then(|| rect("picture-box", picture, 0.0).role(Role::Hollow)).into(),
            path("inbox-leads", margin::leads(&run.scene.layout, places, queue)),
            path("inbox-wires", wires.collect::<String>()),
        ]);
        let open = open.as_ref().map(|open| self.list(open, items(&open.cells)));
        let above = group("inboxes", [items(&contents.placed), open.into()])
            .with("role", "group")
            .named(tr!(self.page.language, "Waiting at each node"))
            // The style sheet gives the widths of outlines in ems.
            .with("font-size", tenths(places.text_size));
        Layers { bounds: frame, below, above }
    }

    /// Returns the font. Its size is rounded up to the tenths in which it is drawn.
    fn font(self, is_bold: bool) -> Font {
        Font { is_bold, ..Font::PLAIN.sized((self.places.text_size * 10.0).ceil() / 10.0) }
    }

    /// Returns the place of the item that takes the focus: the next message from the receiver of
    /// the last one on, or else the first message, or else the first button.
    fn next(self, placed: &[Placed<'_>]) -> Option<Area> {
        let ready =
            || placed.iter().filter(|it| matches!(it.item, Content::Message(it) if !it.is_behind));
        let receiver = self.state.tapped.map(|id| id.to);
        let button =
            || placed.iter().find(|it| matches!(it.item, Content::Timer(_) | Content::Move(..)));
        let message = ready().find(|it| it.item.node() >= receiver).or_else(|| ready().next());
        message.or_else(button).map(|it| it.area)
    }

    fn name(self, node: NodeId) -> NodeName {
        called(self.run.session.names().name(node))
    }

    fn list(self, list: &List<'_>, cells: Item) -> Item {
        let (language, em, head) = (self.page.language, self.places.text_size, list.head);
        let title = match list.unfolded.node.map(|node| self.name(node)) {
            Some(node) => say!(language, "Waiting at {node}"),
            None => say!(language, "Waiting at other nodes"),
        };
        let area = Area { left: head.left + head.width - head.height, width: head.height, ..head };
        let face = shapes::button(area, self.font(false), Some(CROSS), "");
        let close = Control::new(say!(language, "Close"), Some(self.page.on(Action::Unfold(None))));
        let at = Point::new(head.left + 0.3 * em, head.centre().y);
        let parts = [
            rect("list-sheet", list.area, 0.6 * em).role(Role::Replacement),
            text("", at, self.font(true).start(), &title),
            close.draw("node-button", face).at(origin(area)),
            cells,
        ];
        group("inbox-list", parts).with("role", "group").named(title)
    }

    fn item(self, placed: &Placed<'_>, is_next: bool) -> Item {
        let (language, area) = (self.page.language, self.trimmed(placed));
        let font = self.font(matches!(placed.item, Content::Name(_) | Content::More(..)));
        let face = |icon, text: &str| shapes::button(area, font, icon, text);
        let (class, control, face) = match &placed.item {
            Content::Message(waiting) => return self.message(placed, waiting, is_next),
            Content::Timer(alarm) => {
                let name =
                    words::alarm_name(language, self.run.session.names().name(alarm.node), *alarm);
                let control = Control::new(name, self.making(vec![alarm.choice()], self.may_tap));
                (
                    "node-button timer-button",
                    control,
                    face(Some(icon(*alarm)), &words::alarm(language, *alarm)),
                )
            }
            Content::Move(node, offer) => {
                let name = language.with_label(&offer.label, &self.name(*node));
                let control = Control::new(name, self.making(offer.choices.clone(), self.may_tap));
                let is_harmful = matches!(offer.choices[..], [Choice::Crash(_)]);
                let class = if is_harmful { "node-button harmful" } else { "node-button" };
                (class, control, face(None, &offer.label))
            }
            Content::Name(node) => {
                let (name, touch) = (self.name(*node), run::Action::Touch(*node));
                let control =
                    Control::new(say!(language, "{name}: menu"), Some(self.page.act(touch)));
                let is_up = condition(&self.run.scene.view, *node).0;
                let class = if is_up { "inbox-name" } else { "inbox-name off" };
                (class, control, face(None, &name.to_string()))
            }
            Content::More(hidden, list) => {
                let name = words::more_name(language, *hidden, list.node.map(|it| self.name(it)));
                let control = Control::new(name, Some(self.page.on(Action::Unfold(Some(*list)))));
                ("node-button more", control, face(None, &format!("+{hidden}")))
            }
        };
        let button = Control { is_next, ..control }.draw(class, face);
        button.key(translate(origin(area))).at(origin(area))
    }

    /// Returns an item's area. A timer in a slot takes only the width of its text.
    fn trimmed(self, placed: &Placed<'_>) -> Area {
        let (Content::Timer(alarm), Some(inbox)) = (&placed.item, placed.inbox) else {
            return placed.area;
        };
        let (area, text) = (placed.area, words::alarm(self.page.language, *alarm));
        let needed = self.font(false).width(&text) + 2.8 * self.places.text_size;
        let width = needed.max(2.1 * area.height).min(area.width);
        let is_right = inbox.points == Direction::Right;
        Area { left: area.left + if is_right { area.width - width } else { 0.0 }, width, ..area }
    }

    fn tag(self, placed: &Placed<'_>, waiting: &Waiting) -> Tag {
        let (area, em) = (placed.area, self.places.text_size);
        let points = placed.inbox.map(|inbox| inbox.points).filter(|points| {
            matches!(points, Direction::Left | Direction::Right) || placed.is_in_front(em)
        });
        let aim = placed.inbox.and_then(|inbox| inbox.wire_to).map_or(area.middle(), |to| to.x);
        let tip_x = (aim - area.left).min(area.width - 1.3 * em).max(1.3 * em);
        let has_cross = self.may_drop && !waiting.is_behind;
        Tag { width: area.width, height: area.height, em, points, tip_x, has_cross }
    }

    fn wire(self, placed: &Placed<'_>) -> Option<String> {
        let Content::Message(waiting) = placed.item else { return None };
        let to = placed.inbox?.wire_to.filter(|_| placed.is_in_front(self.places.text_size))?;
        self.tag(placed, waiting).wire(origin(placed.area), to)
    }

    fn message(self, placed: &Placed<'_>, waiting: &Waiting, is_next: bool) -> Item {
        let (page, message, tag) = (self.page, &waiting.message, self.tag(placed, waiting));
        let (id, (text, label)) = (message.id, (self.texts)(message));
        let (from, to) = (called(message.from), called(message.to));
        let prefix = match placed.inbox {
            Some(inbox) if !inbox.names_sender => String::new(),
            None if self.state.unfolded.is_some_and(|it| it.node.is_none()) => {
                format!("{from}→{to}: ")
            }
            _ => format!("{from}: "),
        };
        let [deliver, drop] = words::message_names(page.language, &text, message);
        let spans =
            label::fit(&label, &prefix, self.font(!waiting.is_behind).start(), tag.room().width);
        let shown: String = spans.iter().map(|(_, _, words)| words.as_str()).collect();
        // A user who speaks to the browser names a button by its text.
        let is_named = deliver.contains(&format!(" {shown} "));
        let deliver = if is_named { deliver } else { page.language.with_label(&deliver, &shown) };
        let may_tap = self.may_tap && !waiting.is_behind;
        let deliver = Control {
            is_next,
            title: Some(format!("{from} → {to}: {} {}", label.bold, label.plain)),
            ..Control::new(deliver, self.making(vec![Choice::Deliver(id)], may_tap))
        };
        let drop = Control::new(drop, self.making(vec![Choice::Lose(id)], may_tap));
        let is_selected = self.run.selection == Some(Selection::Message(id));
        let state =
            classes!(waiting.is_behind.then_some("behind"), is_selected.then_some("selected"));
        let parts = [
            path("outline", tag.outline()).filling(tag.body().union(tag.cross())).role(Role::Sign),
            deliver.draw("deliver", tag.face(message.kind, &spans)),
            tag.has_cross.then(|| drop.draw("drop screen-only", tag.cross_face())).into(),
        ];
        let [over, out] =
            [Some(id), None].map(|lit| Some(page.act::<PointerEvent>(run::Action::Light(lit))));
        group(classes!("waiting", "glides", look(message.kind).class, state), parts)
            .key(message.name.to_string())
            .at(origin(placed.area))
            .with("data-message", message.name.to_string())
            .on(Handlers { over, out, menu: Some(self.menu(id)), ..Handlers::default() })
    }

    fn menu(self, id: MessageId) -> Callback<MouseEvent> {
        self.page.dispatch.reform(move |event: MouseEvent| {
            event.prevent_default();
            Action::Menu(id)
        })
    }

    fn making(self, choices: Vec<Choice>, is_allowed: bool) -> Option<Callback<bool>> {
        let press = move |is_by_key| Action::Press { choices: choices.clone(), is_by_key };
        is_allowed.then(|| self.page.dispatch.reform(press))
    }
}

const fn origin(area: Area) -> Point {
    Point::new(area.left, area.top)
}

/// Returns the icon of a timer's button.
fn icon(alarm: Alarm) -> &'static str {
    let is_heartbeat = alarm.name.is_none() && alarm.timer.split().1 == Timer::Heartbeat;
    if is_heartbeat && !alarm.is_candidate { PULSE } else { STOPWATCH }
}
