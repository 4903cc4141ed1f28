//! A typed search, and its matching against texts.
//!
//! A text matches if each typed word begins one of its words, so hits appear while one types.
//! Capitals, punctuation, filler words and the ending of a word make no difference. The letters
//! of a formula, such as "R + W > N", match only whole words.
//!
//! Chinese has no spaces, so a run of wide characters counts as one word. It matches anywhere in a
//! text, and also in pieces: see [`Words::has_pieces_of`].
//!
//! A search covers English and the page's language. A link's search without a full match is
//! repeated in Indonesian.

use crate::screens::catalogue::ranking::is_function_word;
use crate::shared::words::{Language, Text, is_wide, text};

/// Words of a question that say nothing about its subject.
const FILLERS: Text =
    // Translators: Words that a search ignores, separated by commas. List your language's own.
    text!(
        "a, an, and, are, at, do, does, how, in, is, of, or, the, to, what, why, after, algorithm, \
         my, problem, vs, when, with",
    );

/// Words from textbooks and outage reports, each with the word that the stories use instead.
const SYNONYMS: Text =
    // Translators: Pairs of single words in small letters, separated by commas: a word that people
    // search for, "=", and the word that your translation uses. List your language's own.
    text!("coordinator=leader, master=leader");

/// The number of a word's letters that are compared: "idempotency" finds "idempotent".
const ROOT_LETTERS: usize = 7;
/// One in so many characters of a wide word may match without a neighbour.
const CHARACTERS_PER_SINGLE: usize = 3;

/// Lists the languages that a search covers on a page in `language`.
pub(super) fn searched(language: Language) -> impl Iterator<Item = Language> {
    [Language::ENGLISH].into_iter().chain((language != Language::ENGLISH).then_some(language))
}

/// Lists a text in each language that a search covers.
pub(super) fn versions(language: Language, text: Text) -> impl Iterator<Item = &'static str> {
    searched(language).map(move |language| language.translate(text))
}

/// Lists the items of a comma-separated text, in each language that a search covers.
pub(super) fn items(language: Language, list: Text) -> impl Iterator<Item = &'static str> {
    let items = versions(language, list).flat_map(|list| list.split([',', '，', '、']));
    items.map(str::trim).filter(|item| !item.is_empty())
}

/// Splits a text into runs of narrow letters, of wide letters, and of other characters.
fn runs(mut text: &str) -> impl Iterator<Item = &str> {
    let class = |letter: char| letter.is_alphanumeric().then(|| is_wide(letter));
    std::iter::from_fn(move || {
        let first = class(text.chars().next()?);
        let end = text.find(|letter| class(letter) != first).unwrap_or(text.len());
        let (run, rest) = text.split_at(end);
        text = rest;
        Some(run)
    })
}

/// Tells whether a word is a run of wide characters.
pub(super) fn is_wide_word(word: &str) -> bool {
    word.starts_with(is_wide)
}

/// Replaces a full-width form of an ASCII character, as input methods type it, by that character.
fn narrowed(letter: char) -> char {
    let ascii = u32::from(letter).checked_sub(u32::from('！') - u32::from('!'));
    ascii.and_then(char::from_u32).filter(char::is_ascii_graphic).unwrap_or(letter)
}

/// Tells for each character of `word` whether `occurs` accepts it together with a neighbour.
fn paired(word: &str, occurs: impl Fn(&str) -> bool) -> Vec<bool> {
    let letters: Vec<char> = word.chars().collect();
    let mut paired = vec![false; letters.len()];
    for (index, pair) in letters.windows(2).enumerate() {
        if occurs(&String::from_iter(pair)) {
            paired[index..index + 2].fill(true);
        }
    }
    paired
}

/// The words of a text in lower case, with each synonym replaced by the stories' word.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Words(pub(super) Vec<String>);

impl Words {
    pub(super) fn of(language: Language, text: &str) -> Self {
        let synonyms: Vec<_> =
            items(language, SYNONYMS).filter_map(|pair| pair.split_once('=')).collect();
        Self::with_synonyms(text, &synonyms)
    }

    /// Returns the words of a text without replacing synonyms.
    pub(super) fn as_typed(text: &str) -> Self {
        Self::with_synonyms(text, &[])
    }

    fn with_synonyms(text: &str, synonyms: &[(&str, &str)]) -> Self {
        let text: String = text.to_lowercase().chars().map(narrowed).collect();
        let mut text = text.replace('φ', "phi").replace("isation", "ization");
        for (other, usual) in synonyms.iter().filter(|(other, _)| is_wide_word(other)) {
            text = text.replace(other, usual);
        }
        let usual = |word: &str| {
            synonyms.iter().find(|(other, _)| *other == word).map_or(word, |it| it.1).to_owned()
        };
        Self(runs(&text).filter(|run| run.starts_with(char::is_alphanumeric)).map(usual).collect())
    }

    /// Lists the words that are not fillers. A filler within a wide word splits it.
    pub(super) fn telling(&self, language: Language) -> Vec<&str> {
        self.without(&items(language, FILLERS).collect::<Vec<_>>())
    }

    fn without(&self, fillers: &[&str]) -> Vec<&str> {
        let mut words: Vec<&str> = self.0.iter().map(String::as_str).collect();
        let mut wide: Vec<&str> = fillers.iter().copied().filter(|it| is_wide_word(it)).collect();
        // The longest goes first, because 为什么 contains 什么.
        while let Some(longest) = (0..wide.len()).max_by_key(|index| wide[*index].len()) {
            let filler = wide.swap_remove(longest);
            words = words.into_iter().flat_map(|word| word.split(filler)).collect();
        }
        words.retain(|word| !word.is_empty() && !fillers.contains(word));
        words
    }

    /// Tells whether it has every word of `term`, in any order.
    pub(super) fn has_all(&self, term: &Self) -> bool {
        let has = |wanted: &String| match is_wide_word(wanted) {
            true => self.contains(wanted),
            false => self.0.iter().any(|word| stem(word) == stem(wanted)),
        };
        term.0.iter().all(has)
    }

    /// Tells whether it has the words of `term` one after the other.
    pub(super) fn has_phrase(&self, term: &Self) -> bool {
        let is_same = |(own, wanted): (&String, &String)| match is_wide_word(wanted) {
            true => own.contains(wanted),
            false => stem(own) == stem(wanted),
        };
        self.0.windows(term.0.len().max(1)).any(|words| words.iter().zip(&term.0).all(is_same))
    }

    /// Tells whether `part` occurs anywhere in one of its words.
    fn contains(&self, part: &str) -> bool {
        self.0.iter().any(|word| word.contains(part))
    }

    /// Tells whether it has a wide word, whole or in pieces: 领导者崩溃 may be 领导者 and 崩溃.
    /// Each character must occur with a neighbour, except for a few that are words by themselves.
    fn has_pieces_of(&self, word: &str) -> bool {
        if !word.chars().all(|letter| self.0.iter().any(|own| own.contains(letter))) {
            return false;
        }
        let paired = paired(word, |pair| self.contains(pair));
        let singles = paired.iter().filter(|is_paired| !**is_paired).count();
        paired.len() == 1 || singles <= paired.len() / CHARACTERS_PER_SINGLE
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Query {
    /// The language of the page.
    pub(super) language: Language,
    /// The words that are not fillers, in the singular.
    stems: Vec<String>,
    /// The whole search as one word: "dead lock" is "deadlock", and "prevote" is "pre-vote".
    joined: String,
}

impl Query {
    pub(super) fn of(language: Language, text: &str) -> Self {
        let words = Words::of(language, text);
        let mut kept = words.telling(language);
        // "do" may be the beginning of "done".
        if kept.is_empty() {
            kept = words.without(&[]);
        }
        let stems = kept.into_iter().map(|word| stem(word).to_owned()).collect();
        Self { language, stems, joined: words.0.concat() }
    }

    /// Tells whether the search is this term and nothing else.
    pub(super) fn is(&self, term: &Words) -> bool {
        // Most terms fail the first test, which saves reading the fillers.
        let has_same_stems = || {
            self.stems.iter().all(|stem| term.contains(stem))
                && term.telling(self.language).into_iter().map(stem).eq(&self.stems)
        };
        self.is_spelled_as(term) || !self.stems.is_empty() && has_same_stems()
    }

    /// Tells whether the search is this term, without further filler words.
    pub(super) fn is_spelled_as(&self, term: &Words) -> bool {
        !self.joined.is_empty() && stem(&self.joined) == stem(&term.0.concat())
    }

    /// Tells whether the search is this name and nothing else.
    pub(super) fn is_name(&self, name: &str) -> bool {
        self.is(&Words::of(self.language, name))
    }

    /// Tells whether each of its words is a whole word of `term`.
    pub(super) fn is_within(&self, term: &Words) -> bool {
        term.has_all(&Words(self.stems.clone()))
    }

    /// Tells whether a text matches the whole search.
    pub(super) fn is_in(&self, text: &Words) -> bool {
        let begins = |start: &str| text.0.iter().any(|word| self.fits(start, word));
        let has = |stem: &String| match is_wide_word(stem) {
            true => text.has_pieces_of(stem),
            false => begins(root(stem)),
        };
        !self.stems.is_empty() && (self.stems.iter().all(has) || begins(&self.joined))
    }

    /// Tells whether a typed word matches a word of a text. One single letter may be an unfinished
    /// word, but several are a formula.
    fn fits(&self, typed: &str, word: &str) -> bool {
        let is_formula = || self.stems.iter().filter(|stem| stem.len() == 1).count() > 1;
        if typed.len() == 1 && is_formula() { word == typed } else { word.starts_with(typed) }
    }

    /// Lists each of its words as a search of its own. A wide word gives its overlapping pairs.
    pub(super) fn words(&self) -> impl Iterator<Item = Self> {
        let parts = self.stems.iter().flat_map(|stem| {
            let letters: Vec<char> = stem.chars().collect();
            match is_wide_word(stem) && letters.len() > 2 {
                true => letters.windows(2).map(String::from_iter).collect(),
                false => vec![stem.clone()],
            }
        });
        parts.map(|part| Self { language: self.language, stems: vec![part.clone()], joined: part })
    }

    /// Tells whether one narrow word of a text is among those that were typed.
    pub(super) fn marks(&self, word: &str) -> bool {
        let Words(words) = Words::of(self.language, word);
        // In a whole question, words such as "can" and "it" are not what was searched for.
        let is_telling = |stem: &&String| self.stems.len() < 4 || !is_function_word(stem);
        let stems = || self.stems.iter().filter(is_telling);
        words.iter().any(|word| stems().any(|stem| self.fits(root(stem), word)))
    }

    /// Splits a text into parts, and tells for each whether it was searched for.
    pub(super) fn marked(&self, text: &str) -> Vec<(String, bool)> {
        let mut parts: Vec<(String, bool)> = Vec::new();
        let mut add = |part: &str, is_marked: bool| match parts.last_mut() {
            Some((last, was_marked)) if *was_marked == is_marked => last.push_str(part),
            _ => parts.push((part.to_owned(), is_marked)),
        };
        for run in runs(text) {
            if !is_wide_word(run) {
                add(run, run.starts_with(char::is_alphanumeric) && self.marks(run));
                continue;
            }
            let paired = paired(run, |pair| self.stems.iter().any(|stem| stem.contains(pair)));
            for (letter, is_paired) in run.chars().map(String::from).zip(paired) {
                add(&letter, is_paired || self.stems.contains(&letter));
            }
        }
        parts
    }
}

/// Strips the s of an English plural.
fn stem(word: &str) -> &str {
    word.strip_suffix('s').filter(|stem| stem.len() > 3 && !stem.ends_with('s')).unwrap_or(word)
}

/// Returns the prefix that a word's forms share: "lock" of "locking", "duplika" of "duplikasi".
fn root(stem: &str) -> &str {
    let bare = stem.strip_suffix("ing").filter(|bare| bare.len() > 3).unwrap_or(stem);
    bare.get(..ROOT_LETTERS).unwrap_or(bare)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> Words {
        Words::of(Language::ENGLISH, text)
    }

    fn finds(typed: &str, text: &str) -> bool {
        Query::of(Language::ENGLISH, typed).is_in(&words(text))
    }

    #[test]
    fn a_change_of_script_and_full_width_punctuation_separate_words() {
        assert_eq!(words("Raft选举：n1崩溃，脑裂。").0, ["raft", "选举", "n1", "崩溃", "脑裂"]);
        assert_eq!(words("“ＲＡＦＴ”、２ＰＣ\u{3000}（锁）？").0, ["raft", "2pc", "锁"]);
    }

    #[test]
    fn a_wide_word_is_found_anywhere_in_a_sentence() {
        let text = "网络分区时，Raft 的选举超时能防止脑裂吗？";
        for typed in ["脑裂", "选举超时", "raft选举", "选举Raft", "脑裂，分区", "裂"]
        {
            assert!(finds(typed, text), "{typed}");
        }
        for typed in ["死锁", "裂脑", "paxos选举", "选举失败", "？"] {
            assert!(!finds(typed, text), "{typed}");
        }
    }

    #[test]
    fn words_typed_without_a_space_are_found_apart() {
        assert!(finds("领导者崩溃", "崩溃之后，谁是新的领导者？"));
        assert!(finds("锁超时", "客户端超时后仍持有锁"));
        assert!(!finds("领导者崩溃", "领导者发送心跳"));
        assert!(!finds("死锁", "锁的持有者死了"));
    }

    #[test]
    fn fillers_and_synonyms_apply_within_a_wide_word() {
        let typed = Words::with_synonyms("为什么主节点的日志", &[("主节点", "领导者")]);
        assert_eq!(typed.without(&["什么", "的", "为什么"]), ["领导者", "日志"]);
    }

    #[test]
    fn only_the_typed_characters_of_a_wide_word_are_marked() {
        let parts = Query::of(Language::ENGLISH, "raft领导者崩溃").marked("Raft 的领导者已崩溃。");
        let shown = |(part, is_marked)| if is_marked { format!("[{part}]") } else { part };
        assert_eq!(String::from_iter(parts.into_iter().map(shown)), "[Raft] 的[领导者]已[崩溃]。");
    }
}
