//! The tray with one inbox for each node, and the controls of the bottom bar.

use lockstep_core::lab::Choice;
use lockstep_core::lab::view::{MessageKind, MessageView};
use yew::prelude::*;

use crate::shared::run::{self, Run};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, message_icon, paths};
use crate::shared::ui::kinds::look;
use crate::shared::words::events::called;
use crate::shared::words::{say, tr};
use crate::tools::by_hand::inbox::{Alarm, Inbox, Item, inboxes};
use crate::tools::by_hand::{Action, Tray, words};

/// The id of the tray, which takes the focus when a tapped button disappears.
pub(crate) const TRAY: &str = "tray";
/// A stopwatch.
const TIMER: &str = "M7.5 1h5v1.6h-5zM10 4a7.3 7.3 0 1 1 0 14.6A7.3 7.3 0 0 1 10 4zm0 1.6\
                     a5.7 5.7 0 1 0 0 11.4 5.7 5.7 0 0 0 0-11.4z\
                     m-.8 1.6h1.6v3.7l2.4 1.5-.9 1.4-3.1-2z";

/// Returns the text that a lab writes on a message, if any.
pub(crate) type Says<'a> = &'a dyn Fn(&MessageView) -> Option<AttrValue>;

/// Draws the switch for the manual mode.
pub(crate) fn switch(run: &Run, page: &Page<Action>) -> Html {
    html! {
        <button
            class="hand-switch"
            role="switch"
            aria-checked={run.scene.view.manual.to_string()}
            onclick={page.click(|| Action::Switch)}
        >
            <i aria-hidden="true" />
            { tr!(page.language, "By hand") }
        </button>
    }
}

/// Draws the button that delivers all waiting messages.
pub(crate) fn deliver_all(run: &Run, page: &Page<Action>) -> Html {
    let count = run.scene.view.messages.iter().filter(|message| message.held).count();
    html! {
        <button
            class="primary deliver-all"
            aria-disabled={(count == 0).to_string()}
            onclick={page.click(|| Action::DeliverAll)}
        >
            { tr!(page.language, "Deliver all") }
            if count > 0 {
                { format!(" {count}") }
            }
        </button>
    }
}

/// Draws the tray. `may_drop` tells whether messages can be dropped.
pub(crate) fn tray(
    tray: Tray,
    run: &Run,
    page: &Page<Action>,
    (says, may_drop): (Says<'_>, bool),
) -> Html {
    let view = View { tray, run, page, says, may_drop };
    let label = tr!(page.language, "Waiting at each node");
    let inboxes = inboxes(run);
    let hint = inboxes.iter().all(Inbox::is_idle).then(|| {
        let text = tr!(
            page.language,
            "Nothing waits. Tap a node in the picture to give it something to do.",
        );
        html! { <p key="hint">{ text }</p> }
    });
    html! {
        <section id={TRAY} class="tray" aria-label={label} tabindex="-1">
            { for inboxes.iter().map(|inbox| view.inbox(inbox)).chain(hint) }
        </section>
    }
}

/// The context for drawing the tray's parts.
#[derive(Clone, Copy)]
struct View<'a> {
    tray: Tray,
    run: &'a Run,
    page: &'a Page<Action>,
    says: Says<'a>,
    may_drop: bool,
}

impl View<'_> {
    fn inbox(self, inbox: &Inbox<'_>) -> Html {
        let (page, language, name) =
            (self.page, self.page.language, called(inbox.name).to_string());
        let is_unfolded = self.tray.unfolded == Some(inbox.node);
        let hidden = inbox.items.len() - inbox.shown;
        let items = inbox.items.iter().take(if is_unfolded { usize::MAX } else { inbox.shown });
        let item = |item: &Item<'_>| match *item {
            Item::Message(message) => self.message(message, false),
            Item::Behind(message) => self.message(message, true),
            Item::Timer(alarm) => html! {
                <li key={format!("{}{}", alarm.timer.name(), alarm.is_twin)}>
                    { self.alarm(inbox, alarm) }
                </li>
            },
        };
        let unfold = Action::Unfold((!is_unfolded).then_some(inbox.node));
        let more = say!(language, "+{hidden} at {name}");
        let class = classes!("inbox", (!inbox.is_up).then_some("off"));
        html! {
            <div key={name.clone()} {class} role="group" aria-label={name.clone()}>
                <div class="inbox-head">
                    <button
                        class="inbox-name"
                        aria-label={say!(language, "{name}: menu")}
                        onclick={page.act::<MouseEvent>(run::Action::Touch(inbox.node))}
                    >
                        { name.clone() }
                    </button>
                    { for inbox.alarm.map(|alarm| self.alarm(inbox, alarm)) }
                    if hidden > 0 {
                        <button
                            class="inbox-more"
                            aria-label={more}
                            aria-expanded={is_unfolded.to_string()}
                            onclick={page.on::<MouseEvent>(unfold)}
                        >
                            { format!("+{hidden}") }
                        </button>
                    }
                </div>
                <ul>{ for items.map(item) }</ul>
            </div>
        }
    }

    fn alarm(self, inbox: &Inbox<'_>, alarm: Alarm) -> Html {
        let name = words::alarm_name(self.page.language, inbox.name, alarm);
        html! {
            <button
                class="pill alarm"
                aria-label={name.clone()}
                title={name}
                onclick={self.page.on::<MouseEvent>(Action::Tap(alarm.choice()))}
            >
                { icon(TIMER) }
                <span>{ words::alarm(self.page.language, alarm) }</span>
            </button>
        }
    }

    fn message(self, message: &MessageView, is_behind: bool) -> Html {
        let (page, text) = (self.page, self.text(message));
        let [deliver, drop] = words::message_names(page.language, &text, message);
        let tap = |choice| page.on::<MouseEvent>(Action::Tap(choice));
        html! {
            <li
                key={message.name.to_string()}
                class={classes!("pill", look(message.kind).class, is_behind.then_some("behind"))}
                onpointerenter={page.act::<PointerEvent>(run::Action::Light(Some(message.id)))}
                onpointerleave={page.act::<PointerEvent>(run::Action::Light(None))}
            >
                <button
                    aria-label={deliver.clone()}
                    title={deliver}
                    disabled={is_behind}
                    onclick={tap(Choice::Deliver(message.id))}
                >
                    { message_icon(message.kind, 0) }
                    <span>{ text }</span>
                    <small data-from={message.from.to_string()} />
                </button>
                if self.may_drop && !is_behind {
                    <button
                        class="drop"
                        aria-label={drop.clone()}
                        title={drop}
                        onclick={tap(Choice::Lose(message.id))}
                    >
                        { icon(paths::CLOSE) }
                    </button>
                }
            </li>
        }
    }

    /// Returns the lab's text of a message, or else its kind with its entries and term.
    fn text(self, message: &MessageView) -> String {
        if let Some(text) = (self.says)(message).filter(|_| message.term.is_none()) {
            return text.to_string();
        }
        let kind =
            self.page.language.message_in(self.run.scene.lab, message.kind, message.kind_name);
        let count =
            (message.kind == MessageKind::Entries).then(|| format!("+{} ", message.entries));
        let term = message.term.map(|term| format!(" t{term}"));
        [count.unwrap_or_default(), kind.to_owned(), term.unwrap_or_default()].concat()
    }
}
