//! Helpers for shared links: their length limit, and their addresses.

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_named_as_the_first_page_is() {
        let page = |first| of_page(first, "id/stories/a/#step=2");
        assert_eq!(page("https://a.example/x/"), "https://a.example/x/id/stories/a/#step=2");
        let named = page("https://a.example/index.html");
        assert_eq!(named, "https://a.example/id/stories/a/index.html#step=2");
    }
}
