//! Helpers for shared links: their contents, their length limit, and the HTML that embeds one.

use lockstep_core::scenario::Scenario;

/// The maximum length of a link that is safe to send anywhere. Some programs truncate longer ones.
pub const LONGEST_LINK: usize = 2_000;

/// Tells whether only this computer can open `address`: a file, or a loopback host.
pub(crate) fn is_local(address: &str) -> bool {
    let Some((scheme, rest)) = address.split_once("://") else { return false };
    let authority = rest.split('/').next().unwrap_or_default();
    let host = authority.split(':').next().unwrap_or_default();
    let is_numeric = host.bytes().all(|byte| byte == b'.' || byte.is_ascii_digit());
    scheme == "file"
        // RFC 6761 §6.3.
        || host == "localhost"
        || host.ends_with(".localhost")
        // RFC 1122 §3.2.1.3, RFC 4291 §2.5.3.
        || is_numeric && host.starts_with("127.")
        || authority.starts_with("[::1]")
        // The unspecified addresses, which simple web servers print as their own.
        || host == "0.0.0.0"
        || authority.starts_with("[::]")
}

/// Returns the address of a story's page, from the first page's address and a `path` in the site.
/// A host whose first page needs its file's name needs that for all pages.
pub(crate) fn of_page(first: &str, path: &str) -> String {
    let (site, file) = first.rsplit_once('/').unwrap_or((first, ""));
    let (folder, step) = path.rsplit_once('/').unwrap_or((path, ""));
    let file = if file.is_empty() { "" } else { "index.html" };
    format!("{site}/{folder}/{file}{step}")
}

/// The number of interventions, branches and notes in a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Inside {
    pub choices: usize,
    pub branches: usize,
    pub notes: usize,
}

impl Inside {
    /// Counts the contents of a scenario, over all its branches.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let grown = scenario.branches.iter().map(|branch| branch.choices.len());
        Self {
            choices: scenario.choices.len() + grown.sum::<usize>(),
            branches: scenario.branches.len() + 1,
            notes: scenario.captions.len() + scenario.bookmarks.len(),
        }
    }
}

/// Returns the `iframe` that embeds a link in another page.
#[must_use]
pub fn embed_code(link: &str) -> String {
    let (address, fragment) = link.split_once('#').unwrap_or((link, ""));
    let address = address.split('?').next().unwrap_or(address);
    // Escape the characters that an HTML attribute may not contain.
    let address = address.replace('&', "&amp;").replace('"', "%22");
    let fragment = fragment.replace('&', "&amp;");
    format!(
        "<iframe src=\"{address}?embed#{fragment}\" width=\"100%\" height=\"480\" \
         title=\"Lockstep\"></iframe>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::scenario::gallery::Story;

    #[test]
    fn the_code_for_another_page_keeps_the_moment_and_asks_for_the_small_form() {
        let code = embed_code("https://a.example/x/?theme=\"&play#abc");
        assert!(code.starts_with("<iframe src=\"https://a.example/x/?embed#abc\" "), "{code}");
        assert_eq!(code.matches('"').count() % 2, 0);
    }

    #[test]
    fn a_page_is_named_as_the_first_page_is() {
        let page = |first| of_page(first, "id/stories/a/#step=2");
        assert_eq!(page("https://a.example/x/"), "https://a.example/x/id/stories/a/#step=2");
        let named = page("https://a.example/index.html");
        assert_eq!(named, "https://a.example/id/stories/a/index.html#step=2");
    }

    #[test]
    fn what_is_in_a_link_is_counted_over_all_branches() {
        let scenario = Story::OldTermEntry.scenario();
        let inside = Inside::of(&scenario);
        assert_eq!(inside.branches, scenario.branches.len() + 1);
        assert!(inside.branches > 1 && inside.choices > scenario.choices.len());
    }
}
