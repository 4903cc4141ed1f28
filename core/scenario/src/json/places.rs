//! The JSON form of places and round trips.

use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::format::text::duration;
use lockstep_framework::format::word::{instead, meant, shortened};
use lockstep_framework::format::{Constraint, ErrorKind, InputError, Kind};
use lockstep_framework::lab::Names;
use lockstep_framework::lab::config::Places;
use lockstep_framework::lab::config::places::{MAX_ROUND_TRIPS, ROUND_TRIP_US};
use lockstep_framework::lab::json_codec::named_node;
use lockstep_kernel::place::{CITIES, Place, RoundTrip};
use serde_json::{Map, Value};

/// Reads the fields `places` and `round_trips` of a configuration.
pub(super) fn read(config: &Fields<'_>, names: Names) -> Result<Places, InputError> {
    let mut places = Places::default();
    // Each place with the field that names it.
    let (mut placed, mut linked) = (Vec::new(), Vec::new());
    if let Some(field) = config.get("places") {
        for (name, field) in field.fields()?.all() {
            let node = names.name(named_node(&field, name, names)?);
            let place = spelled(&field, text(&field)?)?;
            places.put(node, Some(place));
            placed.push((place, field));
        }
    }
    if let Some(field) = config.get("round_trips") {
        for (one, row) in field.fields()?.all() {
            let one = spelled(&row, one)?;
            for (other, time) in row.fields()?.all() {
                let other = spelled(&time, other)?;
                add_round_trip(&mut places, [one, other], &time)?;
                linked.push((other, time));
            }
            linked.push((one, row));
        }
    }
    // A round trip to a misspelt place would silently have no effect.
    let used = places.in_use();
    for (place, field) in linked.iter().filter(|(place, _)| !used.contains(place)) {
        check_spelling(*place, field, &[&CITIES[..], &used].concat())?;
    }
    let Some([one, other]) = places.missing_round_trip() else { return Ok(places) };
    let linked: Vec<Place> = linked.into_iter().map(|(place, _)| place).chain(CITIES).collect();
    for (place, field) in &placed {
        check_spelling(*place, field, &linked)?;
    }
    let path = format!("{}.round_trips.{one}.{other}", config.path());
    Err(InputError::new(path, ErrorKind::OutOfBounds(Constraint::HaveRoundTrips)))
}

fn add_round_trip(
    places: &mut Places,
    [one, other]: [Place; 2],
    time: &Reader<'_>,
) -> Result<(), InputError> {
    let (time_us, before) = (time.duration()?, places.round_trips.len());
    places.set_round_trip(one, other, Some(time_us));
    let wrong = if one == other || places.round_trips.len() == before {
        ErrorKind::Repeated
    } else if !ROUND_TRIP_US.contains(time_us) {
        ErrorKind::OutOfBounds(Constraint::LastBetween(ROUND_TRIP_US.low, ROUND_TRIP_US.high))
    } else if before == MAX_ROUND_TRIPS {
        ErrorKind::OutOfBounds(Constraint::HaveFewPairs)
    } else {
        return Ok(());
    };
    Err(time.problem(wrong))
}

fn text<'a>(field: &Reader<'a>) -> Result<&'a str, InputError> {
    field.text().map_err(|_| field.not_a(Kind::Place))
}

/// Returns the city that `word` means, or else the user's own place of that name.
fn spelled(field: &Reader<'_>, word: &str) -> Result<Place, InputError> {
    let name = word.trim().to_lowercase().replace('ã', "a").replace(' ', "_");
    let city = meant(&name, &CITIES.each_ref().map(Place::name)).map(|index| CITIES[index]);
    city.or_else(|| Place::named(&name)).ok_or_else(|| field.not_a(Kind::Place))
}

fn names_of(places: &[Place]) -> Vec<&str> {
    let mut names: Vec<&str> = places.iter().map(Place::name).collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// Refuses a place that looks like a misspelling of one of `known`. Names that differ by a suffix
/// or a number, such as `tokyo-b` and `zone2`, are taken to be meant.
fn check_spelling(place: Place, field: &Reader<'_>, known: &[Place]) -> Result<(), InputError> {
    let (name, known) = (place.name(), names_of(known));
    let near = instead(name, &known);
    let is_meant = known.iter().any(|other| name.starts_with(other))
        || name.contains(|letter: char| letter.is_ascii_digit());
    // If no name is near, all are offered.
    if is_meant || near.len() > 2 {
        return Ok(());
    }
    Err(field.problem(ErrorKind::NoSuchName(shortened(name))).instead(near))
}

/// Reads a place that a choice names.
pub(super) fn known(field: &Reader<'_>, places: &Places) -> Result<Place, InputError> {
    let (word, known) = (text(field)?, places.known());
    let place = spelled(field, word).ok().filter(|place| known.contains(place));
    place.ok_or_else(|| field.unknown(word, &names_of(&known), ErrorKind::NoSuchName))
}

/// Writes the place of each node that has one.
pub(crate) fn write_nodes(places: &Places) -> Value {
    let nodes = places.nodes.iter().map(|(node, place)| (node.to_string(), place.name().into()));
    Value::Object(nodes.collect())
}

/// Writes the user's round trips.
pub(super) fn write_round_trips(places: &Places) -> Value {
    let mut rows = Value::Object(Map::new());
    for RoundTrip { between: [one, other], time_us } in &places.round_trips {
        rows[one.name()][other.name()] = duration(*time_us).into();
    }
    rows
}
