//! Fixed words, as people write them: names of fields, labs, bugs, settings, checks and nodes.
//!
//! `"Raft"`, `"pre-vote"` and `electionTimeout` can only mean one thing, and mean it. A word that
//! means nothing is answered with the nearest one that does.

/// The longest word that is compared letter by letter: no name is as long.
const LONGEST_NAME: usize = 60;
/// The most names that are offered.
pub const MAX_OFFERED: usize = 24;

/// A word without what is written now one way and now another: capitals, `_`, `-` and spaces.
pub fn plain(word: &str) -> String {
    let letters = word.chars().filter(|letter| !matches!(letter, '_' | '-' | ' '));
    letters.flat_map(char::to_lowercase).collect()
}

/// Which of the known names a word means.
pub fn meant(word: &str, known: &[&str]) -> Option<usize> {
    let exact = known.iter().position(|name| *name == word);
    exact.or_else(|| {
        let word = plain(word);
        known.iter().position(|name| plain(name) == word)
    })
}

/// What to offer for a word that means nothing: the known names that are nearest to it, or all of
/// them if none is near.
pub fn instead(word: &str, known: &[&str]) -> Vec<String> {
    let word = plain(word);
    let letters = word.chars().count();
    let distance = |name: &&str| strsim::osa_distance(&word, &plain(name));
    let distances: Vec<usize> = match letters {
        ..=LONGEST_NAME => known.iter().map(distance).collect(),
        _ => Vec::new(),
    };
    // One wrong letter in three, as compilers have it.
    let least = distances.iter().copied().min().filter(|least| *least <= letters / 3);
    let offered: Vec<&str> = match least {
        Some(least) => {
            let near = known.iter().zip(&distances).filter(|(_, distance)| **distance == least);
            near.map(|(name, _)| *name).collect()
        }
        // One name that is not near is no offer.
        None if known.len() == 1 => Vec::new(),
        None => known.to_vec(),
    };
    let more = (offered.len() > MAX_OFFERED).then(|| "…".to_owned());
    offered.into_iter().take(MAX_OFFERED).map(str::to_owned).chain(more).collect()
}

/// As much of a word as a message can repeat.
pub fn shortened(word: &str) -> String {
    match word.char_indices().nth(LONGEST_NAME) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.to_owned(),
    }
}
