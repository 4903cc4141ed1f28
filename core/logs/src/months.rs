//! The names of months in the prefixes of syslog and `journalctl`, which follow the host's locale.

/// Each month's abbreviations in the GNU C library, in lower case and without a final dot: those of
/// English, most other European languages, Turkish, Indonesian and Malay.
const NAMES: [&str; 12] = [
    "jan jän janv ene gen tammi sty led янв січ яну oca ian ιαν saus",
    "feb févr fev helmi lut úno фев лют şub febr φεβ vas",
    "mar mär mars mrt maalis bře мар бер mac márc μαρ kov",
    "apr avril abr april huhti kwi dub апр кві nis ápr απρ bal",
    "may mai mag mei maj touko kvě máj мая тра май μαΐ geg",
    "jun juin giu juni kesä cze čen jún июн чер юни haz iun ιουν birž",
    "jul juil lug juli heinä lip čec júl июл лип юли tem iul ιουλ liep",
    "aug août ago elo sie srp авг сер ağu agu ogos αυγ rugp",
    "sep sept set syys wrz zář сен вер сеп eyl szept σεπ rugs",
    "oct okt out ott loka paź říj окт жов eki οκτ spal",
    "nov marras lis ноя лис ное kas νοε lapkr",
    "dec dez déc dic des joulu gru pro дек гру ara dis δεκ gruod",
];
/// The English abbreviations, which most logs have.
const ENGLISH: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Returns the number of the month with this name, from 1.
pub(super) fn number(name: &str) -> Option<u32> {
    if let Some((number, _)) = (1..).zip(ENGLISH).find(|(_, english)| *english == name) {
        return Some(number);
    }
    // Chinese, Japanese, Korean and Vietnamese count their months.
    if let Some(digits) = name.strip_suffix(['月', '월']).or_else(|| name.strip_prefix("Thg ")) {
        return digits.parse().ok();
    }
    let name = name.trim_end_matches('.').to_lowercase();
    let has_name = |names: &str| names.split(' ').any(|known| known == name);
    (1..).zip(NAMES).find(|(_, names)| has_name(names)).map(|(number, _)| number)
}
