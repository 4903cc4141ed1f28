//! The coordinates of the core's cities and of common cloud regions. They only position dots: a
//! place that is no built-in city still needs its round trips from the user.
//!
//! Each line of `regions.txt` is one location: tenths of a degree east and north, its name, and its
//! other names, such as those at AWS, Google Cloud and Azure. A dot stands for a city or a state,
//! and not for a data centre.

use lockstep_core::sim::place::Place;

const REGIONS: &str = include_str!("regions.txt");

/// A longitude and a latitude, in degrees east and north.
pub(super) type Coordinates = (f64, f64);

/// Returns the coordinates of a place, or of the region of a zone such as `us-east-1a` or
/// `tokyo-b`.
pub(super) fn coordinates(place: &Place) -> Option<Coordinates> {
    let name = place.name();
    let stem = name.strip_suffix(|letter: char| letter.is_ascii_lowercase());
    let region = stem.and_then(|stem| match stem.strip_suffix(['-', '_']) {
        None => stem.ends_with(|letter: char| letter.is_ascii_digit()).then_some(stem),
        region => region,
    });
    find(name).or_else(|| find(region?))
}

/// Looks a name up, with `-` and `_` as the same character.
fn find(name: &str) -> Option<Coordinates> {
    let plain = |byte: u8| if byte == b'_' { b'-' } else { byte };
    REGIONS.lines().find_map(|line| {
        let mut words = line.split(' ');
        let mut degrees = || Some(f64::from(words.next()?.parse::<i32>().ok()?) / 10.0);
        let at = (degrees()?, degrees()?);
        words.any(|word| word.bytes().map(plain).eq(name.bytes().map(plain))).then_some(at)
    })
}

#[cfg(test)]
pub(super) mod tests {
    use lockstep_core::sim::place::CITIES;

    use super::*;

    /// Returns the coordinates of the place with this name.
    pub(in crate::player::map) fn of(name: &str) -> Option<Coordinates> {
        coordinates(&Place::named(name).expect(name))
    }

    /// Lists the names of each location.
    pub(in crate::player::map) fn locations() -> impl Iterator<Item = Vec<&'static str>> {
        REGIONS.lines().map(|line| line.split(' ').skip(2).collect())
    }

    #[test]
    fn every_city_has_coordinates_and_every_name_has_one_location() {
        assert!(CITIES.iter().all(|city| coordinates(city).is_some()));
        let mut seen = Vec::new();
        for names in locations() {
            let at = of(names[0]).expect(names[0]);
            assert!(!seen.contains(&at) && names.iter().all(|it| of(it) == Some(at)), "{names:?}");
            seen.push(at);
        }
    }

    #[test]
    fn a_zone_is_in_its_region_and_other_names_are_nowhere() {
        for (name, city) in [
            ("eu-central-1", "frankfurt"),
            ("us_west_2b", "oregon"),
            ("us-east-1a", "virginia"),
            ("us-east1-b", "south_carolina"),
            ("hong-kong", "hong_kong"),
            ("tokyo-b", "tokyo"),
        ] {
            assert_eq!(of(name), Some(of(city).expect(city)), "{name}");
        }
        assert_eq!(["home", "a", "zone2", "parish", "us-east-9"].map(of), [None; 5]);
    }
}
