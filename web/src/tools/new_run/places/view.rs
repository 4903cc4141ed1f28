//! The section of the form in which nodes get their places.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::config::Places;
use lockstep_core::labs::raft::advice::Warning;
use lockstep_core::sim::place::{MAX_NAME_BYTES, Place, round_trip_us};
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::ui::inputs;
use crate::shared::ui::sending;
use crate::shared::words::capitalised;
use crate::tools::new_run::input::described;
use crate::tools::new_run::lab::Parts;
use crate::tools::new_run::places::{PlacesForm, ROUND_TRIP, pairs, short_timeout};

impl Parts<'_> {
    /// Draws the section. It is unfolded if the run that is shown has places.
    pub(crate) fn places(&self, is_open: bool) -> Html {
        let (form, language) = (self.new_run.places_form(), self.page.language);
        // The nodes are unknown while another field is wrong.
        let names = self.new_run.config_without_places().map(|it| it.names()).unwrap_or_default();
        let places = form.places(names);
        let warning = self.distance_warning().filter(|_| !places.is_empty());
        let [title, hint] = language.places_section();
        // A browser ignores `selected` once the user has chosen, so new regions need new elements.
        let key = form.regions.iter().map(Place::name).collect::<Vec<_>>().join(" ");
        let select = |(_, node)| self.node_place(&form, node, &key);
        html! {
            <details key="places" class="places-form" open={is_open}>
                <summary class={self.has_wrong_place().then_some("wrong")}>{ title }</summary>
                <p class="effect">{ hint }</p>
                <div class="regions" role="group" aria-label={title}>
                    { for form.known().into_iter().map(|place| self.region(&form, place)) }
                </div>
                { self.new_place(&form) }
                <p class="effect unwise" role="status">
                    { for warning.map(|warning| format!("⚠ {warning}")) }
                </p>
                if !form.regions.is_empty() || !places.is_empty() {
                    <div class="node-places">{ for names.nodes().map(select) }</div>
                    { self.round_trips(&form, &places) }
                }
            </details>
        }
    }

    /// Tells whether a round trip between two places is invalid.
    pub(crate) fn has_wrong_place(&self) -> bool {
        let form = self.new_run.places_form();
        let names = self.new_run.config_without_places().map(|it| it.names()).unwrap_or_default();
        pairs(&form.places(names)).into_iter().any(|pair| form.is_wrong(pair))
    }

    /// Says that a timeout is too short for the distances. Its field may be out of sight.
    fn distance_warning(&self) -> Option<String> {
        let language = self.page.language;
        let is_of_distance = |warning: &&Warning| {
            matches!(warning, Warning::SlowBroadcast { .. } | Warning::ShortRequests { .. })
        };
        if let Some(warning) = self.warnings.iter().find(is_of_distance) {
            let field = language.field(warning.field()?);
            return Some(language.with_label(&capitalised(field), &language.warning(*warning)));
        }
        let (name, round_trip_us) = short_timeout(&self.new_run.config()?, language)?;
        Some(language.short_timeout(name, round_trip_us))
    }

    /// Makes a callback that changes the places.
    fn on_places<E: 'static>(&self, change: impl Fn(&mut PlacesForm, E) + 'static) -> Callback<E> {
        self.change(move |new_run, input| new_run.change_places(|form| change(form, input)))
    }

    fn region(&self, form: &PlacesForm, place: Place) -> Html {
        html! {
            <button
                key={place.name()}
                type="button"
                class="button"
                aria-pressed={form.regions.contains(&place).to_string()}
                onclick={self.on_places(move |form, _: MouseEvent| form.toggle(place))}
            >
                { self.page.language.place(place) }
            </button>
        }
    }

    /// Draws the field in which the user names a place.
    fn new_place(&self, form: &PlacesForm) -> Html {
        let [label, add_label, rule] = self.page.language.new_place();
        let is_wrong = !form.name.trim().is_empty() && form.named().is_none();
        let add = self.on_places(|form, ()| form.add_named());
        let onclick = sending(&add, ());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                // Enter would otherwise begin the run.
                event.prevent_default();
                add.emit(());
            }
        });
        let oninput = inputs::typed(self.on_places(|form, name| form.name = name));
        html! {
            <div class="regions">
                <input
                    class="field"
                    name="new-place"
                    placeholder={label}
                    aria-label={label}
                    aria-invalid={is_wrong.to_string()}
                    aria-describedby="about-new-place"
                    autocapitalize="none"
                    autocomplete="off"
                    maxlength={MAX_NAME_BYTES.to_string()}
                    value={form.name.clone()}
                    {oninput}
                    {onkeydown}
                />
                <button type="button" class="button" {onclick}>{ add_label }</button>
                <small id="about-new-place" class="wrong">{ is_wrong.then_some(rule) }</small>
            </div>
        }
    }

    fn node_place(&self, form: &PlacesForm, node: NodeName, key: &str) -> Html {
        let option = |place: Option<Place>| {
            let value = place.map(|place| place.to_string()).unwrap_or_default();
            html! {
                <option key={value.clone()} {value} selected={form.place_of(node) == place}>
                    { self.page.language.place_title(place) }
                </option>
            }
        };
        let onchange = self.on_places(move |form, value: String| {
            form.put(node, Place::named(&value));
        });
        html! {
            <label key={format!("{node} {key}")}>
                { node.to_string() }
                { inputs::select(onchange, html! {
                    <select class="field" name={format!("place-{node}")}>
                        { for form.known().into_iter().map(Some).chain([None]).map(option) }
                    </select>
                }) }
            </label>
        }
    }

    /// Draws a field for the round trip of each pair of places in use.
    fn round_trips(&self, form: &PlacesForm, places: &Places) -> Html {
        let language = self.page.language;
        let row = |pair @ [one, other]: [Place; 2]| {
            let published_us = round_trip_us(&[], &one, &other);
            let published = published_us.map(|time_us| ROUND_TRIP.write(time_us.cast_signed()));
            let text = form.typed(pair).or(published.as_deref()).unwrap_or_default();
            let fault = ROUND_TRIP.read(text).err().filter(|_| form.is_wrong(pair));
            let name = format!("trip-{one}-{other}");
            let about = format!("about-{name}");
            let set = self.on_places(move |form, text| form.type_round_trip(pair, text));
            let named = Some((name, about.clone()));
            let control = numbers::number(language, ROUND_TRIP, text, fault, named, set);
            let fault = match text.trim() {
                "" => fault.map(|_| language.round_trip_needed().to_owned()),
                _ => fault.map(|fault| language.fault(fault, ROUND_TRIP.measure())),
            };
            let title = pair.map(|place| language.place(place)).join(" ↔ ");
            described(about, &title, control, (fault, None), language.published(published_us))
        };
        html! { <div class="numbers-form">{ for pairs(places).into_iter().map(row) }</div> }
    }
}
