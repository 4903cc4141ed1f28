//! The bottom bar, which has one order on every screen: playback, the steps, the screen's actions,
//! and the arrow that unfolds the timeline.

use yew::prelude::*;

use crate::player::timeline::Action;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::tr;

/// The contents of the bar.
#[derive(Debug, Default)]
pub(crate) struct Bar {
    /// The [buttons of playback](super::playback::controls), and the switch "By hand".
    pub(crate) playback: Html,
    /// The [steps](super::steps), or the part of the timeline that takes their place.
    pub(crate) line: Html,
    /// Undo, and the screen's own buttons.
    pub(crate) actions: Html,
    /// The timeline below the row, if the user has unfolded it.
    pub(crate) unfolded: Option<Html>,
    /// Whether the arrow is left out, because there is nothing to unfold.
    pub(crate) lacks_arrow: bool,
    /// Whether a folded bar is a phone's single row, without the time, the speed and Redo.
    pub(crate) is_compact: bool,
    /// A further class of the bar.
    pub(crate) class: Option<&'static str>,
}

impl Bar {
    /// Draws the bar.
    pub(crate) fn draw(self, page: &Page<Action>) -> Html {
        let (label, is_folded) = (tr!(page.language, "Timeline"), self.unfolded.is_none());
        let class = classes!("timeline", is_folded.then_some("folded"), self.class);
        let compact = (self.is_compact && is_folded).then_some("compact");
        html! {
            <section {class} aria-label={label}>
                <div class={classes!("transport", compact)}>
                    { self.playback }
                    <div class="line-box">{ self.line }</div>
                    { self.actions }
                    if !self.lacks_arrow {
                        <button
                            class="icon-button unfold"
                            aria-label={label}
                            title={label}
                            aria-expanded={(!is_folded).to_string()}
                            onclick={page.on::<MouseEvent>(Action::Unfold(is_folded))}
                        >
                            { icon(if is_folded { paths::UP } else { paths::DOWN }) }
                        </button>
                    }
                </div>
                { self.unfolded.unwrap_or_default() }
            </section>
        }
    }
}
