//! The player's menu of the speed. The default is "Normal" on every screen, and any other speed is
//! named as a multiple of it.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::shared::run::speed::{Speed, Tempo, factor};
use crate::shared::run::{Action, Play};
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::words::{Language, say, tr};

/// Draws the menu of a run that plays at an even speed. `more` follows the slider.
pub(crate) fn of_run(language: Language, speed: Speed, act: &Callback<Action>, more: Html) -> Html {
    let choose = act.reform(|stop| Action::Play(Play::Prefer(Speed::new(stop))));
    let factor = language.decimal(&speed.text());
    // Translators: {factor} is a speed such as "0.1×".
    let real = say!(language, "{factor} real time");
    let more = html! { <><p class="hint">{ real }</p>{ more }</> };
    menu(language, speed.thousandths_of_default(), [speed.stop(), Speed::LAST], choose, more)
}

/// Draws the menu of a story, whose speed follows its events.
pub(crate) fn of_story(language: Language, tempo: Tempo, choose: &Callback<Tempo>) -> Html {
    let choose = choose.reform(|stop| match stop {
        0 => Tempo::Quarter,
        1 => Tempo::Half,
        _ => Tempo::Usual,
    });
    let (stop, thousandths) = match tempo {
        Tempo::Quarter => (0, 250),
        Tempo::Half => (1, 500),
        Tempo::Usual => (2, 1_000),
    };
    menu(language, thousandths, [stop, 2], choose, Html::default())
}

fn menu(
    language: Language,
    thousandths: u32,
    [stop, last]: [u8; 2],
    choose: Callback<u8>,
    more: Html,
) -> Html {
    let label = match thousandths {
        1_000 => tr!(language, "Normal", context = "speed").to_owned(),
        _ => language.decimal(&factor(thousandths)),
    };
    let oninput = Callback::from(move |event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        if let Some(stop) = input.and_then(|input| input.value().parse().ok()) {
            choose.emit(stop);
        }
    });
    let name = language.with_label(&tr!(language, "Speed"), &label);
    let (max, value, text) = (last.to_string(), stop.to_string(), label.clone());
    html! {
        <Dropdown class="skip upwards" stays_open=true {name} {label}>
            <label class="speed">
                <span>{ tr!(language, "Speed") }</span>
                <input type="range" min="0" {max} {value} aria-valuetext={text} {oninput} />
            </label>
            { more }
        </Dropdown>
    }
}
