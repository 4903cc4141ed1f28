//! Writes the address of the published page into the README and index.html.
//!
//! The address comes from `repository` in Cargo.toml, which is empty until the page is published.
//! The README then links to the page, to three runs and to a released command line. index.html
//! names the page's home, so that a link shared from `localhost` or from a file leads there. A test
//! checks that both files agree with Cargo.toml.

use crate::command_line::Build;
use crate::shell::{command, output, root};
use anyhow::{Context, Result, bail, ensure};
use std::fmt::Write as _;
use std::fs;

/// The lines around the generated part of the README.
const MARKERS: [&str; 2] =
    ["<!-- `cargo xtask address` writes this part -->\n", "<!-- so far -->\n"];

/// The start of the line of index.html that names the page's home.
///
/// It is not a canonical link: the share sheet of iOS would send that address instead of the one in
/// the address bar, and so drop the fragment that holds the run.
const HOME: &str = "    <meta name=\"lockstep-home\" ";
const BEFORE_HOME: &str = "    <title>Lockstep</title>\n";

/// The runs that the README links to, each as its question and its story's name.
const RUNS: [(&str, &str); 3] = [
    ("A leader is cut off, and still takes a write. What becomes of it?", "minority-leader"),
    ("Whoever holds a lock freezes, wakes up, and writes. Who stops it?", "lock-paused-client"),
    ("Ten messages were worked on fifty times. Why?", "queue-fifty-runs"),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    /// The URL of the source, without a trailing slash.
    pub(crate) repository: String,
    /// The URL of the page, with a trailing slash.
    pub(crate) page: String,
}

impl Address {
    /// Reads the address from Cargo.toml. Returns `None` if it names none.
    fn published() -> Result<Option<Address>> {
        Address::of(env!("CARGO_PKG_REPOSITORY"), env!("CARGO_PKG_HOMEPAGE"))
    }

    /// Places the page at `homepage`, or else at the repository's default GitHub Pages URL.
    fn of(repository: &str, homepage: &str) -> Result<Option<Address>> {
        if repository.is_empty() {
            ensure!(homepage.is_empty(), "Cargo.toml has a `homepage`, but no `repository`");
            return Ok(None);
        }
        let repository = repository.trim_end_matches('/').trim_end_matches(".git");
        let page = match homepage.trim_end_matches('/') {
            "" => github_page(repository)?,
            homepage => format!("{homepage}/"),
        };
        for address in [repository, &page] {
            let is_plain =
                |letter: char| letter.is_ascii_graphic() && !"\"'<>()#?".contains(letter);
            let is_web = address.starts_with("https://") || address.starts_with("http://");
            ensure!(is_web && address.chars().all(is_plain), "`{address}` is no address of a page");
        }
        Ok(Some(Address { repository: repository.to_owned(), page }))
    }

    /// Names the features that browsers withhold at this address, if any.
    fn warning(&self) -> Option<&'static str> {
        let lacks = "without HTTPS, the page cannot work offline, make videos or copy links";
        self.page.starts_with("http://").then_some(lacks)
    }
}

fn github_page(repository: &str) -> Result<String> {
    let path = repository.strip_prefix("https://github.com/");
    let Some((owner, name)) = path.and_then(|path| path.split_once('/')) else {
        bail!("Cargo.toml has to say where the page is, as `homepage`: only GitHub's are known");
    };
    let host = format!("{}.github.io", owner.to_lowercase());
    let is_main = name.to_lowercase() == host;
    Ok(if is_main { format!("https://{host}/") } else { format!("https://{host}/{name}/") })
}

/// Writes the addresses into the README and index.html, or takes them out.
pub(crate) fn write() -> Result<()> {
    let address = Address::published()?;
    let links = if address.is_some() {
        Build::Release.compile()?;
        links(Build::Release)?
    } else {
        Vec::new()
    };
    for (file, change) in FILES {
        let path = root().join(file);
        let text = fs::read_to_string(&path).context(file)?;
        fs::write(path, change(&text, address.as_ref(), &links)?).context(file)?;
    }
    if let Some(warning) = address.as_ref().and_then(Address::warning) {
        eprintln!("warning: {warning}");
    }
    match address {
        Some(Address { page, .. }) => println!("README.md and index.html lead to {page}"),
        None => println!("Cargo.toml has no `repository`: README.md and index.html name none"),
    }
    Ok(())
}

/// A function that rewrites a file's text for an address and the links of [`RUNS`].
type Change = fn(&str, Option<&Address>, &[String]) -> Result<String>;

const FILES: [(&str, Change); 2] = [("README.md", in_readme), ("index.html", in_index)];

/// Returns the links of [`RUNS`], to be appended to the page's address.
pub(crate) fn links(build: Build) -> Result<Vec<String>> {
    let link = |(_, story): &(&str, &str)| {
        let mut lockstep = command(build.program()?)?;
        let link =
            output(lockstep.args(["link", story])).with_context(|| format!("no link: {story}"))?;
        Ok(format!("#{}", link.trim().trim_start_matches('#')))
    };
    RUNS.iter().map(link).collect()
}

fn in_readme(readme: &str, address: Option<&Address>, links: &[String]) -> Result<String> {
    let [begin, end] = MARKERS;
    let parts = readme.split_once(begin).and_then(|(before, rest)| {
        let (_, after) = rest.split_once(end)?;
        Some((before, after))
    });
    let (before, after) = parts.context("README.md has lost its place for addresses")?;
    let part = address.map_or_else(String::new, |address| invitation(address, links));
    Ok(format!("{before}{begin}{part}{end}{after}"))
}

/// Returns the generated part of the README.
pub(crate) fn invitation(Address { repository, page }: &Address, links: &[String]) -> String {
    let mut part = format!("\n**[Open Lockstep]({page})**, or begin with a question:\n\n");
    for (nth, (question, _)) in (1..).zip(RUNS) {
        let _ = writeln!(part, "- [{question}][run {nth}]");
    }
    let release = format!("{repository}/releases/latest");
    let _ = write!(
        part,
        "\nYou need no Rust: the [latest release]({release}) has the command line, and the page as \
         `lockstep-page.tgz` for any static server. With Rust, the command line also comes by\n\n\
         ```sh\n\
         cargo binstall --git {repository} lockstep-core    # downloads the latest release\n\
         cargo install --locked --git {repository} lockstep-core --features cli    # compiles\n\
         ```\n\n"
    );
    for (nth, link) in (1..).zip(links) {
        let _ = writeln!(part, "[run {nth}]: {page}{link}");
    }
    part.push('\n');
    part
}

fn in_index(index: &str, address: Option<&Address>, _links: &[String]) -> Result<String> {
    let without: String =
        index.split_inclusive('\n').filter(|line| !line.starts_with(HOME)).collect();
    let (before, after) =
        without.split_once(BEFORE_HOME).context("index.html has lost its place for the address")?;
    let line = address
        .map_or_else(String::new, |Address { page, .. }| format!("{HOME}content=\"{page}\">\n"));
    Ok(format!("{before}{BEFORE_HOME}{line}{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(file: &str) -> String {
        fs::read_to_string(root().join(file)).unwrap()
    }

    mod docs {
        use super::*;

        /// Reads the links from a README, so that the test does not need the engine to make them.
        fn links_of(readme: &str) -> Vec<String> {
            let lines = readme.lines().filter(|line| line.starts_with("[run "));
            lines.map(|line| line[line.find('#').unwrap()..].to_owned()).collect()
        }

        #[test]
        fn the_files_say_what_cargo_toml_says() {
            let address = Address::published().unwrap();
            let links = links_of(&read("README.md"));
            assert_eq!(links.len(), if address.is_some() { RUNS.len() } else { 0 });
            for (file, change) in FILES {
                let now = read(file);
                let right = change(&now, address.as_ref(), &links).unwrap();
                assert!(now == right, "`cargo xtask address` brings {file} up to date");
            }
        }

        #[test]
        fn addresses_come_and_go_without_a_trace() {
            let address = Address::of("https://github.com/Ada/lockstep", "").unwrap();
            let links = ["#A", "#B", "#C"].map(ToString::to_string);
            for (file, change) in FILES {
                let bare = change(&read(file), None, &[]).unwrap();
                let published = change(&bare, address.as_ref(), &links).unwrap();
                assert!(published.contains("https://ada.github.io/lockstep/"), "{file}");
                assert_eq!(change(&published, address.as_ref(), &links).unwrap(), published);
                assert_eq!(change(&published, None, &[]).unwrap(), bare);
            }
        }
    }

    #[test]
    fn the_page_is_where_github_puts_it_or_where_cargo_toml_says() {
        let page = |repository, homepage| Address::of(repository, homepage).unwrap().unwrap().page;
        assert_eq!(page("https://github.com/ada/l.git", ""), "https://ada.github.io/l/");
        assert_eq!(page("https://github.com/Ada/ada.github.io/", ""), "https://ada.github.io/");
        assert_eq!(page("https://git.example/l", "http://a.example/x"), "http://a.example/x/");
        assert_eq!(Address::of("", "").unwrap(), None);
    }

    #[test]
    fn the_published_page_has_no_address_that_would_be_shared_instead_of_a_run() {
        let address = Address::of("https://github.com/ada/l", "").unwrap();
        let index = in_index(&read("index.html"), address.as_ref(), &[]).unwrap();
        assert!(index.contains(r#"name="lockstep-home" content="https://ada.github.io/l/">"#));
        assert!(!index.contains("canonical") && !index.contains("og:url"));
        assert!(index.contains(r#"<meta property="og:type" content="website">"#));
    }

    #[test]
    fn the_readme_says_how_to_compile_the_command_line_where_no_archive_fits() {
        let address = Address::of("https://github.com/ada/l", "").unwrap().unwrap();
        let install = "cargo install --locked --git https://github.com/ada/l lockstep-core \
                       --features cli";
        assert!(invitation(&address, &[]).contains(install));
    }

    #[test]
    fn a_page_without_https_gets_a_warning() {
        let warning = |page| Address::of("https://git.example/l", page).unwrap().unwrap().warning();
        assert!(warning("http://a.example").is_some_and(|text| text.contains("offline")));
        assert_eq!(warning("https://a.example"), None);
    }

    #[test]
    fn what_is_no_address_is_refused() {
        for (repository, homepage) in [
            ("", "https://a.example"),
            ("https://git.example/l", ""),
            ("github.com/ada/l", "https://a.example"),
            ("https://github.com/ada/l", "https://a.example/\"onload=\""),
            ("https://github.com/ada/l", "https://a.example/ b"),
        ] {
            assert!(Address::of(repository, homepage).is_err(), "{repository} {homepage}");
        }
    }
}
