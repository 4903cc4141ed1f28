//! The code that embeds a link in another page, and the switches that choose its options.

use yew::prelude::*;

use crate::shared::run::embed::Control;
use crate::shared::ui::Page;
use crate::shared::words::{Text, text};
use crate::tools::saved::Action;

/// An option of a new embed code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Switch {
    /// The reader can play and step.
    Playback,
    /// The reader can make moves, and so switch between the branches that grow.
    Keys,
    PlaysAtOnce,
}

impl Switch {
    const ALL: [Self; 3] = [Self::Playback, Self::Keys, Self::PlaysAtOnce];

    const fn label(self) -> Text {
        match self {
            Self::Playback => text!("Readers can play and step"),
            Self::Keys => text!("Readers can make moves"),
            Self::PlaysAtOnce => text!("Starts playing by itself"),
        }
    }

    const fn controls(self) -> &'static [Control] {
        match self {
            Self::Playback => &[Control::Play, Control::Step, Control::Speed],
            Self::Keys => &[Control::Branch, Control::Act],
            Self::PlaysAtOnce => &[],
        }
    }
}

/// The switches that are on, in the order of [`Switch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Embedding([bool; Switch::ALL.len()]);

impl Default for Embedding {
    fn default() -> Self {
        Self(Switch::ALL.map(|switch| switch != Switch::PlaysAtOnce))
    }
}

impl Embedding {
    const fn has(self, switch: Switch) -> bool {
        self.0[switch as usize]
    }

    /// Turns a switch on or off.
    pub(super) const fn toggle(&mut self, switch: Switch) {
        self.0[switch as usize] ^= true;
    }

    /// Returns the `iframe` that embeds a link.
    pub(super) fn code(self, link: &str) -> String {
        let (address, fragment) = link.split_once('#').unwrap_or((link, ""));
        let address = address.split('?').next().unwrap_or(address);
        let controls =
            Switch::ALL.into_iter().filter(|it| self.has(*it)).flat_map(Switch::controls);
        let controls = Vec::from_iter(controls.map(|control| control.name())).join(",");
        let play = if self.has(Switch::PlaysAtOnce) { "&play" } else { "" };
        let source = format!("{address}?embed&controls={controls}{play}#{fragment}");
        // Escape the characters that an HTML attribute may not contain.
        let source = source.replace('&', "&amp;").replace('"', "%22");
        format!(
            "<iframe src=\"{source}\" width=\"100%\" height=\"480\" title=\"Lockstep\"></iframe>"
        )
    }

    /// Draws the switches.
    pub(super) fn switches(self, page: &Page<Action>) -> Html {
        let switch = |switch: Switch| {
            let (is_on, onclick) = (self.has(switch).to_string(), page.on(Action::Embed(switch)));
            let key = switch as u8;
            html! {
                <button {key} class="hand-switch" role="switch" aria-checked={is_on} {onclick}>
                    <i aria-hidden="true" />{ page.language.translate(switch.label()) }
                </button>
            }
        };
        html! { <div class="dialog-tools">{ for Switch::ALL.into_iter().map(switch) }</div> }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::run::embed::Embed;

    /// Reads the options back from a code.
    fn options(embedding: Embedding) -> Embed {
        let code = embedding.code("https://a.example/x/?theme=\"&play#abc");
        let source = code.split('"').nth(1).unwrap().replace("&amp;", "&");
        let query =
            source.strip_prefix("https://a.example/x/").and_then(|it| it.strip_suffix("#abc"));
        Embed::of_query(query.expect("it keeps the page and the moment")).unwrap()
    }

    #[test]
    fn a_new_code_has_keys_and_each_switch_changes_its_option() {
        let read = |it: Embed| [it.has(Control::Step), it.has(Control::Act), it.plays];
        assert_eq!(read(options(Embedding::default())), [true, true, false]);
        let toggled = Switch::ALL.map(|switch| {
            let mut embedding = Embedding::default();
            embedding.toggle(switch);
            read(options(embedding))
        });
        assert_eq!(toggled, [[false, true, false], [true, false, false], [true, true, true]]);
    }
}
