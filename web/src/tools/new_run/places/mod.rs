//! The places of a new run: regions that the nodes are dealt out over, exceptions for single nodes,
//! and the user's own round trips.

#[cfg(test)]
mod tests;
pub(super) mod view;
mod words;

use lockstep_core::lab::config::places::ROUND_TRIP_US;
use lockstep_core::lab::config::{Field, Places};
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{LabConfig, Names, NodeName};
use lockstep_core::sim::place::{CITIES, Place};
use lockstep_core::sim::time::MILLISECOND_US;

use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Measure};
use crate::shared::words::{Language, words as words_of};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::form;

/// The field of a round trip.
const ROUND_TRIP: Blank = Blank::within(Measure::Time, ROUND_TRIP_US);

/// The shortest and the longest delay within a data centre, in microseconds.
const LOCAL_DELAYS_US: [i64; 2] = [200, 500];
/// The longest delay that is still taken for one within a place, in microseconds.
const MAX_LOCAL_DELAY_US: u64 = 5 * MILLISECOND_US;

/// The places, as entered so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct PlacesForm {
    /// The places that nodes are dealt out over, in the order in which they were chosen.
    regions: Vec<Place>,
    /// The nodes whose place does not follow from the regions.
    exceptions: Vec<(NodeName, Option<Place>)>,
    /// The text of each round trip that was typed. The two places are in ascending order.
    round_trips: Vec<([Place; 2], String)>,
    /// The name of a place that is about to be added.
    name: String,
    /// The delays of the run that the form began from, in microseconds, if it has no places and
    /// they are too long for one place.
    distant_us: Option<[u64; 2]>,
}

impl PlacesForm {
    /// Fills the form in from a configuration.
    pub(super) fn of(config: &LabConfig) -> Self {
        let Places { round_trips, .. } = &config.places;
        let typed = round_trips.iter().map(|it| (it.between, it.time_us.cast_signed()));
        Self {
            regions: config.places.in_use(),
            exceptions: config.names().nodes().map(|(_, it)| (it, config.places.of(it))).collect(),
            round_trips: typed.map(|(pair, time_us)| (pair, ROUND_TRIP.write(time_us))).collect(),
            name: String::new(),
            distant_us: Some([config.network.delay_min_us, config.network.delay_max_us])
                .filter(|[_, max_us]| config.places.is_empty() && *max_us > MAX_LOCAL_DELAY_US),
        }
    }

    /// Adds a region or removes it, and deals all nodes out again.
    fn toggle(&mut self, place: Place) {
        match self.regions.iter().position(|region| *region == place) {
            Some(index) => drop(self.regions.remove(index)),
            None => self.regions.push(place),
        }
        self.exceptions.clear();
    }

    /// Returns the place that the typed name stands for, if it is valid.
    fn named(&self) -> Option<Place> {
        Place::named(&self.name.trim().to_ascii_lowercase().replace(' ', "_"))
    }

    /// Adds the typed name as a region, if it is valid.
    fn add_named(&mut self) {
        let Some(place) = self.named() else { return };
        self.regions.retain(|region| *region != place);
        self.toggle(place);
        self.name.clear();
    }

    /// Puts one node in a place, or in none.
    fn put(&mut self, node: NodeName, place: Option<Place>) {
        self.exceptions.retain(|(other, _)| *other != node);
        self.exceptions.push((node, place));
    }

    /// Returns a node's place. Servers, homes and acceptors take the regions in turn; all other
    /// nodes are in the first.
    fn place_of(&self, node: NodeName) -> Option<Place> {
        if let Some((_, place)) = self.exceptions.iter().find(|(other, _)| *other == node) {
            return *place;
        }
        let turn = match node {
            NodeName::Server(number) | NodeName::Home(number) | NodeName::Acceptor(number) => {
                number
            }
            _ => 1,
        };
        self.regions.iter().cycle().nth(usize::from(turn) - 1).copied()
    }

    /// Lists the places that can be chosen: the cities, and those that the user has named.
    fn known(&self) -> Vec<Place> {
        let mut known = CITIES.to_vec();
        let in_trips = self.round_trips.iter().flat_map(|(pair, _)| pair);
        for place in self.regions.iter().chain(in_trips) {
            if !known.contains(place) {
                known.push(*place);
            }
        }
        known
    }

    /// Returns the text of a round trip, if one was typed.
    fn typed(&self, pair: [Place; 2]) -> Option<&str> {
        self.round_trips.iter().find(|(other, _)| *other == pair).map(|(_, text)| text.as_str())
    }

    fn type_round_trip(&mut self, pair: [Place; 2], text: String) {
        self.round_trips.retain(|(other, _)| *other != pair);
        self.round_trips.push((pair, text));
    }

    /// Returns the places of these nodes, with the round trips that are valid.
    fn places(&self, names: Names) -> Places {
        let mut places = Places::default();
        names.nodes().for_each(|(_, node)| places.put(node, self.place_of(node)));
        for ([one, other], text) in &self.round_trips {
            places.set_round_trip(*one, *other, ROUND_TRIP.read(text).ok().map(i64::unsigned_abs));
        }
        places
    }

    /// Tells whether the round trip of a pair is invalid. An empty field means the published one.
    fn is_wrong(&self, pair: [Place; 2]) -> bool {
        match self.typed(pair).filter(|text| !text.trim().is_empty()) {
            Some(text) => ROUND_TRIP.read(text).is_err(),
            None => pair.iter().any(|place| place.city().is_none()),
        }
    }
}

/// Lists the pairs of places in use, each in ascending order.
fn pairs(places: &Places) -> Vec<[Place; 2]> {
    let used = places.in_use();
    let with_earlier = |(index, one): (usize, &Place)| {
        let one = *one;
        used[..index].iter().map(move |other| [one.min(*other), one.max(*other)])
    };
    used.iter().enumerate().flat_map(with_earlier).collect()
}

/// Returns the label of one of the lab's timeouts that is shorter than the longest round trip, and
/// that round trip in microseconds. The core's warnings cover Raft's timeouts.
fn short_timeout(config: &LabConfig, language: Language) -> Option<(&'static str, u64)> {
    let trip_us = |[one, other]: [Place; 2]| config.places.round_trip_us(one, other);
    let longest_us = pairs(&config.places).into_iter().filter_map(trip_us).max()?;
    // 0 switches a timeout off.
    let is_short = |name: &str, time_ms: u64| {
        name.ends_with("timeout") && (1..longest_us).contains(&(time_ms * MILLISECOND_US))
    };
    let lab = config.lab();
    let mut settings = AnySetting::of_lab(lab).filter(|setting| setting.is_time());
    let setting = settings.find(|it| is_short(it.name(), config.setting(*it).unwrap_or(0)));
    let parameter = || {
        let mut rows = lab.manifest()?.parameters.iter().zip(&config.declared()?.parameters);
        let (row, _) = rows.find(|(row, value)| row.is_time && is_short(row.name, **value))?;
        Some(words_of(lab).term(language, row.name))
    };
    Some((setting.map(|setting| language.setting(setting)).or_else(parameter)?, longest_us))
}

impl NewRun {
    /// Returns the configuration, or `None` while something is wrong with it.
    #[must_use]
    pub fn config(&self) -> Option<LabConfig> {
        let (mut config, form) = (self.config_without_places()?, self.places_form());
        config.places = form.places(config.names());
        let is_wrong = pairs(&config.places).into_iter().any(|pair| form.is_wrong(pair));
        (!is_wrong && config.check().is_ok()).then_some(config)
    }

    fn places_form(&self) -> PlacesForm {
        self.places.as_ref().and_then(Own::get).cloned().unwrap_or_default()
    }

    fn change_places(&mut self, change: impl FnOnce(&mut PlacesForm)) {
        let mut form = self.places_form();
        let had_regions = !form.regions.is_empty();
        change(&mut form);
        if had_regions == form.regions.is_empty() {
            self.switch_delays(!had_regions, form.distant_us);
        }
        self.places = Some(Own::new(form));
    }

    /// Replaces `distant_us`, or else the lab's default delays, by those of a data centre, or the
    /// other way round. They would make a hop within a place as slow as one to the next city.
    /// Delays that the user has typed into this form stay.
    fn switch_delays(&mut self, to_local: bool, distant_us: Option<[u64; 2]>) {
        let network = form(self.lab).default_config().network;
        let default_us = distant_us.unwrap_or([network.delay_min_us, network.delay_max_us]);
        let default_us = default_us.map(u64::cast_signed);
        let (from_us, to_us) =
            if to_local { (default_us, LOCAL_DELAYS_US) } else { (LOCAL_DELAYS_US, default_us) };
        let fields = [Field::DelayMin, Field::DelayMax];
        if fields.map(|field| self.value(field)) != from_us.map(|time_us| Ok(Some(time_us))) {
            return;
        }
        for (field, text) in Field::ALL.into_iter().zip(&mut self.texts) {
            if let Some(index) = fields.iter().position(|other| *other == field) {
                *text = Blank::Field(field).write(to_us[index]);
            }
        }
    }
}
