//! What the letters and colours of the cache lab mean.

use yew::prelude::*;

use crate::labs::Action;
use crate::labs::cache::view::tile;
use crate::labs::cache::words::StageWord;
use crate::shared::ui::Page;
use crate::shared::words::Word;

/// The legend.
pub(crate) fn legend(page: &Page<Action>) -> Html {
    let items = [
        ("M", StageWord::Modified),
        ("E", StageWord::Exclusive),
        ("S", StageWord::Shared),
        ("I", StageWord::Invalid),
        ("IS_D", StageWord::Transient),
    ];
    html! {
        <ul class="legend cache-legend" aria-label={page.word(Word::Legend)}>
            { for items.into_iter().map(|(state, word)| html! {
                <li key={state}>
                    <svg class="swatch" viewBox="0 0 20 20" aria-hidden="true">
                        { tile(state, "0", "0") }
                    </svg>
                    { page.language.stage(word) }
                </li>
            }) }
        </ul>
    }
}
