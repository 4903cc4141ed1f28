//! Measures the page's downloads, and compares them with their budgets.
//!
//! Every file of `dist/` is compressed by itself, in two ways: with Brotli at the highest quality,
//! as by a host that compresses ahead of time, and with gzip, which is all that GitHub Pages has.
//! The first visit's budget is for gzip, and the labs' budgets are for Brotli. HTTP's own headers
//! are not counted.
//!
//! These loads have a budget:
//!
//! - A first visit: index.html and the files that it names, which play the first run.
//! - Another language, before the first picture: the shell's texts and the first part.
//! - A link to a story, until it is drawn: the first visit, the viewer, and a lab with its texts.
//!   A shared run that tells no story adds the laboratory.
//! - A story's static page, until it shows: the heaviest one, and the files that it names. The
//!   heaviest chapter counts likewise.
//! - Opening a lab on the whole page: its chunk, and the code that it shares only with other labs.
//!   Each chunk of screens counts likewise.
//! - Writing code: the JavaScript engine, the editor, and the chunks of both and of their lab.
//! - An untouched visit: the first visit, and the viewer.
//! - The offline copy, which has all of the above but the stories' pages and the translations.
//!
//! [`site_size`](crate::site_size) weighs the whole site, with the manual and the protocols'
//! source.
//!
//! These choices keep the page within the budgets:
//!
//! - The first chunk has little markup. Yew and the code that `html!` generates make up about a
//!   third of it, and every element and attribute adds more.
//! - The first chunk never calls `to_lowercase`, which would add Unicode's case table.
//! - Maps are sorted vectors, and no sort is instantiated twice: each tree type and each sort adds
//!   its own copy of the code.
//! - The early chunks are rearranged to compress better (`web/runtime/streams.js`). The page
//!   restores them byte for byte, so a browser cannot compile them while they download.
//!
//! Further passes of wasm-opt, and LLVM's outliner, save next to nothing.

use crate::shell::command;
use crate::tools::library;
use anyhow::{Context, Result, bail, ensure};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;

/// The first page, until its first run plays, with gzip.
/// Table: `limits/downloads`.
const BUDGET_BYTES: usize = 345_000;
/// All that another language adds to that, with gzip.
/// Table: `limits/downloads`.
const LANGUAGE_BUDGET_BYTES: usize = 30_000;
/// A link to a story until it is drawn, with gzip. The whole system's stories have no budget, and
/// take up to 1.6 MB.
/// Table: `limits/downloads`.
const STORY_BUDGET_BYTES: usize = 1_215_000;
/// A story's static page, or a chapter, until it shows, with gzip.
/// Table: `limits/downloads`.
const PAGE_BUDGET_BYTES: usize = 100_000;
/// A link to a run in the laboratory until it is drawn, with gzip.
/// Table: `limits/downloads`.
const RUN_BUDGET_BYTES: usize = 1_277_000;
/// All that the first page fetches while nobody uses it, with gzip.
/// Table: `limits/downloads`.
const UNTOUCHED_BUDGET_BYTES: usize = 1_500_000;
/// The page with its offline copy in English, with gzip.
/// Table: `limits/downloads`.
const OFFLINE_BUDGET_BYTES: usize = 7_800_000;
/// The target for opening a lab, with Brotli. The lock, queue, cache, code and system labs miss it.
const LAB_TARGET_BYTES: usize = 120_000;
/// Opening a lab, or a screen that loads on first use, with Brotli.
/// Table: `limits/downloads`.
const LAB_BUDGET_BYTES: usize = 180_000;
/// Opening the lock lab, which has two pictures and a state machine, with Brotli.
/// Table: `limits/downloads`.
const LOCKS_BUDGET_BYTES: usize = 189_000;
/// All that writing code adds: its lab, page, engine and editor, with gzip. It misses its target of
/// 700 KB.
/// Table: `limits/downloads`.
const CODE_BUDGET_BYTES: usize = 787_000;

/// The parts for writing code: the lab, and the page around the editor.
const FOR_CODE: [&str; 2] = ["code", WRITE];

/// The part with the page around the editor. It loads on first use, with a lab's budget.
const WRITE: &str = "write";

/// The part that runs and shows Go programs. It includes [`WRITE`], and has a lab's budget.
const GO: &str = "go";

/// The parts that every visitor loads after the first chunk.
const FOR_ALL: [&str; 6] = [OUTLINE, VIEWER, LABORATORY, RAFT, "lazy_ui", "judge"];

/// The part that reads a link's lab.
const OUTLINE: &str = "outline";

/// The part that opens a link and draws a story.
pub(crate) const VIEWER: &str = "viewer";

/// The part that draws a run in the laboratory.
pub(crate) const LABORATORY: &str = "laboratory";

/// The part that a link to a run of Raft loads in place of a lab.
pub(crate) const RAFT: &str = "raft_texts";

/// The part for exercises. It loads on first use, with a lab's budget.
const CLASSROOM: &str = "classroom";

/// The chunk of Teach, of Ask and of a lecturer's own questions.
const TEACH: &str = "teach";

/// The chunk of marking.
const MARKING: &str = "marking";

/// The chunk of practice rounds.
const PRACTICE: &str = "practice";

/// The part for the comparison of protocols, with a lab's budget. Its labs are counted apart.
const COMPARISON: &str = "comparison";

/// The part for the logs of real systems, with a lab's budget. Their readers are in the web worker.
const RECORDINGS: &str = "recordings";

/// The chunk of the web worker. Only the offline copy counts it.
const WORKER: &str = "worker";

/// The lab that is made of other labs and loads them first. Shared code is counted with those.
///
/// Row `cargo xtask size` of `measurements`: Opening the whole system, with the four labs that it
/// builds on, downloads over 700 KB with Brotli. It has no budget.
const COMPOSED: &str = "system";

const SERVICE_WORKER: &str = "service-worker.js";
/// The name under which the table has the sum of the offline copy's files.
const OFFLINE_COPY: &str = "all files of the offline copy";

/// The quality of hosts that compress ahead of time.
const BEST: i32 = 11;
/// The default level of gzip.
const GZIP_LEVEL: u8 = 6;
/// The header and trailer that gzip puts around a DEFLATE stream (RFC 1952).
const GZIP_FRAME_BYTES: usize = 18;

struct Weight {
    name: String,
    raw_bytes: usize,
    gzip_bytes: usize,
    /// `None` if it was not measured.
    brotli_bytes: Option<usize>,
    /// Whether a first visit loads the file.
    first: bool,
}

/// The compression that a budget is counted in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Compression {
    Gzip,
    Brotli,
}

impl Compression {
    fn name(self) -> &'static str {
        match self {
            Self::Gzip => "gzip",
            Self::Brotli => "Brotli",
        }
    }

    fn size_bytes(self, weight: &Weight) -> usize {
        match self {
            Self::Gzip => weight.gzip_bytes,
            Self::Brotli => weight.brotli_bytes.expect("each budget's files are measured"),
        }
    }
}

/// The files that are compressed with Brotli, which takes most of the time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Brotli {
    Everywhere,
    /// Only the files of a budget that counts Brotli.
    ForBudgets,
}

/// Files that are fetched together, and their budget.
struct Load {
    what: String,
    files: Vec<String>,
    budget_bytes: usize,
    compression: Compression,
}

/// Returns the reason why the budgets do not apply on this machine, if there is one.
pub(crate) fn obstacle() -> Option<&'static str> {
    let is_light = matches!(library::source(), Ok(Some(_)));
    (!is_light).then_some("there is no rust-src to build a light page with")
}

/// Prints the table of sizes. Fails if the page is over a budget.
pub(crate) fn report(folder: &Path, brotli: Brotli) -> Result<()> {
    let index = fs::read_to_string(folder.join("index.html")).context("index.html")?;
    let (mut weights, mut pages, mut loader) = (Vec::new(), Vec::new(), String::new());
    for file in files(folder)? {
        let bytes = fs::read(&file).with_context(|| format!("{}", file.display()))?;
        let name = file.strip_prefix(folder)?.display().to_string();
        if name.starts_with("manual/") || name.starts_with("source/") {
            continue;
        }
        if name.ends_with("_parts.js") {
            loader = String::from_utf8(bytes.clone()).context("the loader is text")?;
        }
        let first = name == "index.html" || index.contains(&format!("\"./{name}\""));
        let (raw_bytes, gzip_bytes) = (bytes.len(), gzip_size(&bytes));
        let list = if name.ends_with("/index.html") { &mut pages } else { &mut weights };
        list.push(Weight { name, raw_bytes, gzip_bytes, brotli_bytes: None, first });
    }
    let worker = fs::read_to_string(folder.join(SERVICE_WORKER)).context(SERVICE_WORKER)?;
    let offline = offline_copy(&worker, weights.iter().chain(&pages));
    let (chapters, stories): (Vec<_>, _) =
        pages.into_iter().partition(|page| page.name.split('/').any(|folder| folder == "learn"));
    let mut of_pages = Vec::new();
    for (kind, pages) in [("story's page", stories), ("chapter", chapters)] {
        let heaviest = pages.into_iter().max_by_key(|page| page.gzip_bytes);
        let page = heaviest.with_context(|| format!("no {kind}"))?;
        let html = fs::read_to_string(folder.join(&page.name))?;
        of_pages.push(static_page(kind, &weights, &page.name, &html));
        weights.push(page);
    }
    weights.sort_by_key(|weight| (!weight.first, std::cmp::Reverse(weight.gzip_bytes)));
    let mut loads = loads(&weights, &loader);
    loads.extend(of_pages);
    loads.push(Load {
        what: "the page with its offline copy".to_string(),
        files: vec![offline.name.clone()],
        budget_bytes: OFFLINE_BUDGET_BYTES,
        compression: Compression::Gzip,
    });
    weights.push(offline);
    if labs(&loader).is_empty() {
        bail!("there are no labs in what loads the parts of the program");
    }
    for weight in &mut weights {
        let counts = |load: &Load| {
            load.compression == Compression::Brotli && load.files.contains(&weight.name)
        };
        if brotli == Brotli::Everywhere && weight.name != OFFLINE_COPY || loads.iter().any(counts) {
            let bytes = fs::read(folder.join(&weight.name)).context(weight.name.clone())?;
            weight.brotli_bytes = Some(compressed(&bytes, BEST)?.len());
        }
    }
    println!("{}", table(&weights, &loads));
    judge(&weights, &loads)
}

/// Lists the loads that have a budget: the first visit, each lab that `loader` names, and links.
fn loads(weights: &[Weight], loader: &str) -> Vec<Load> {
    let first = weights.iter().filter(|weight| weight.first);
    let mut loads = vec![Load {
        what: "a first visit".to_string(),
        files: first.map(|weight| weight.name.clone()).collect(),
        budget_bytes: BUDGET_BYTES,
        compression: Compression::Gzip,
    }];
    loads.extend(labs(loader).into_iter().map(|(lab, files)| Load {
        what: match &*lab {
            CLASSROOM => "exercises, on first use".to_string(),
            TEACH => "Teach, Ask and own questions, on first use".to_string(),
            MARKING => "marking, on first use".to_string(),
            PRACTICE => "practice, on first use".to_string(),
            RECORDINGS => "the view of logs and histories, on first use".to_string(),
            GO => "Go programs, with the page around them, on first use".to_string(),
            WRITE => "the page around the editor, on first use".to_string(),
            COMPARISON => "the comparison of protocols, without its labs".to_string(),
            _ => format!("the lab “{lab}”, when it is opened, target {LAB_TARGET_BYTES}"),
        },
        files,
        budget_bytes: if lab == "locks" { LOCKS_BUDGET_BYTES } else { LAB_BUDGET_BYTES },
        compression: Compression::Brotli,
    }));
    loads.extend(languages(weights));
    loads.push(writing_code(weights, loader));
    loads.extend(links(weights, loader));
    loads
}

/// Adds up the service worker and all that it stores for a visitor who reads English: the first
/// page, the files that it lists but for translations, and the chapters.
fn offline_copy<'a>(worker: &str, weights: impl Iterator<Item = &'a Weight>) -> Weight {
    let is_stored = |Weight { name, .. }: &&Weight| {
        let is_translation = name.starts_with("texts-") && !name.contains("/en/");
        let is_listed = worker.contains(&format!("\"{name}\"")) && !is_translation;
        is_listed
            || name.starts_with("learn/") && name.ends_with("/index.html")
            || ["index.html", SERVICE_WORKER].contains(&name.as_str())
    };
    let sizes = weights.filter(is_stored).map(|it| (it.raw_bytes, it.gzip_bytes));
    let (raw_bytes, gzip_bytes) = sizes.fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
    let name = OFFLINE_COPY.to_string();
    Weight { name, raw_bytes, gzip_bytes, brotli_bytes: None, first: false }
}

/// Returns the load of a static page. The files in its template are fetched only once it shows.
fn static_page(kind: &str, weights: &[Weight], name: &str, html: &str) -> Load {
    let head = html.split("<template").next().unwrap_or(html);
    let named = weights.iter().filter(|weight| head.contains(&format!("../{}\"", weight.name)));
    Load {
        what: format!("the heaviest {kind}, until it shows"),
        files: named.map(|weight| weight.name.clone()).chain([name.to_string()]).collect(),
        budget_bytes: PAGE_BUDGET_BYTES,
        compression: Compression::Gzip,
    }
}

/// Lists the load that each language adds to a first visit.
fn languages(weights: &[Weight]) -> impl Iterator<Item = Load> {
    let folders = weights.iter().filter_map(|weight| weight.name.strip_suffix("/first.txt"));
    folders.map(|folder| Load {
        what: format!("a first visit's texts in “{}”", folder.rsplit('/').next().unwrap_or(folder)),
        files: ["shell.js", "first.txt"].map(|name| format!("{folder}/{name}")).into(),
        budget_bytes: LANGUAGE_BUDGET_BYTES,
        compression: Compression::Gzip,
    })
}

/// Returns the load of the engine, the editor and their chunks.
fn writing_code(weights: &[Weight], loader: &str) -> Load {
    let chunks = labs(loader).into_iter().filter(|(part, _)| FOR_CODE.contains(&part.as_str()));
    let is_script = |name: &String| {
        ["/engine.js", "/engine.wasm", "/editor.js"].iter().any(|it| name.ends_with(it))
    };
    let scripts = weights.iter().map(|weight| weight.name.clone()).filter(is_script);
    Load {
        what: "writing code, with engine and editor".to_string(),
        files: chunks.flat_map(|(_, files)| files).chain(scripts).collect(),
        budget_bytes: CODE_BUDGET_BYTES,
        compression: Compression::Gzip,
    }
}

/// Lists the load of a story's link for each lab but the composed one and that for code, the
/// heaviest load of a shared run, and that of an untouched first page, which fetches the viewer.
fn links(weights: &[Weight], loader: &str) -> Vec<Load> {
    let files = files_and_users(loader);
    let load = |what: String, parts: &[&str], budget_bytes| {
        let is_loaded = |Weight { name, first, .. }: &&Weight| {
            let users = files.get(name.as_str()).into_iter().flatten();
            // Every part comes with the small parts and the labs' styles (web/runtime/parts.js).
            let is_for_all = name.ends_with("_pack.wasm") || name.starts_with("labs-");
            let is_needed = |user: &&str| [OUTLINE, VIEWER].contains(user) || parts.contains(user);
            *first || is_for_all || users.into_iter().any(is_needed)
        };
        let files = weights.iter().filter(is_loaded).map(|weight| weight.name.clone()).collect();
        Load { what, files, budget_bytes, compression: Compression::Gzip }
    };
    let mut labs = labs(loader);
    let others = [CLASSROOM, TEACH, MARKING, PRACTICE, COMPARISON, RECORDINGS, GO, COMPOSED];
    labs.retain(|lab, _| !others.iter().chain(&FOR_CODE).any(|other| other == lab));
    let labs = || labs.keys().map(String::as_str).chain([RAFT]);
    let story = |lab| load(format!("a story's link with “{lab}”"), &[lab], STORY_BUDGET_BYTES);
    let run =
        |lab| load(format!("a run's link with “{lab}”"), &[LABORATORY, lab], RUN_BUDGET_BYTES);
    let heaviest = labs().map(run).max_by_key(|load| sum(weights, load, |it| it.gzip_bytes));
    let untouched = load("an untouched visit".to_string(), &[], UNTOUCHED_BUDGET_BYTES);
    labs().map(story).chain(heaviest).chain([untouched]).collect()
}

/// Finds the parts that need each file. The loader names a file after a comment that lists them, or
/// as `split_` and the part.
pub(crate) fn files_and_users(loader: &str) -> BTreeMap<&str, Vec<&str>> {
    let (mut files, mut users) = (BTreeMap::new(), "");
    for line in loader.lines() {
        if let Some(listed) = line.strip_prefix("/* ").and_then(|line| line.strip_suffix(" */")) {
            users = listed;
        }
        let Some((_, address)) = line.split_once("new URL(\"./") else { continue };
        let file = address.split('"').next().unwrap_or_default();
        let own = file.split_once("_split_").and_then(|(_, part)| part.strip_suffix(".wasm"));
        files.insert(file, own.unwrap_or(users).split(", ").filter(|it| *it != WORKER).collect());
    }
    files
}

/// Lists the files that each lab adds to the whole page.
fn labs(loader: &str) -> BTreeMap<String, Vec<String>> {
    let mut labs = BTreeMap::<String, Vec<String>>::new();
    for (file, parts) in files_and_users(loader) {
        if !parts.iter().any(|part| FOR_ALL.contains(part)) {
            let is_shared = parts.len() > 1;
            for lab in parts.into_iter().filter(|lab| !(is_shared && *lab == COMPOSED)) {
                labs.entry(lab.to_string()).or_default().push(file.to_string());
            }
        }
    }
    labs
}

/// Adds up one of the sizes of a load's files.
fn sum(weights: &[Weight], load: &Load, size: impl Fn(&Weight) -> usize) -> usize {
    weights.iter().filter(|weight| load.files.contains(&weight.name)).map(size).sum()
}

fn judge(weights: &[Weight], loads: &[Load]) -> Result<()> {
    for load in loads {
        let total = sum(weights, load, |weight| load.compression.size_bytes(weight));
        if total > load.budget_bytes {
            let over = total - load.budget_bytes;
            let compression = load.compression.name();
            bail!("{} is {total} bytes with {compression}, {over} too many", load.what);
        }
    }
    Ok(())
}

fn table(weights: &[Weight], loads: &[Load]) -> String {
    let cell = |bytes: Option<usize>| bytes.map(|bytes| bytes.to_string()).unwrap_or_default();
    let mut lines = vec![format!("{:>10} {:>10} {:>10}  file", "bytes", "gzip", "brotli")];
    for Weight { name, raw_bytes, gzip_bytes, brotli_bytes, first } in weights {
        let when = if *first { "" } else { " (later)" };
        let brotli = cell(*brotli_bytes);
        lines.push(format!("{raw_bytes:>10} {gzip_bytes:>10} {brotli:>10}  {name}{when}"));
    }
    for load in loads {
        let raw = sum(weights, load, |weight| weight.raw_bytes);
        let gzip = sum(weights, load, |weight| weight.gzip_bytes);
        let files = weights.iter().filter(|weight| load.files.contains(&weight.name));
        let brotli = cell(files.map(|weight| weight.brotli_bytes).sum());
        let Load { what, budget_bytes, compression, .. } = load;
        let budget = format!("budget {budget_bytes} with {}", compression.name());
        lines.push(format!("{raw:>10} {gzip:>10} {brotli:>10}  {what}, {budget}"));
    }
    lines.join("\n")
}

/// Returns how many bytes gzip makes of `bytes`.
fn gzip_size(bytes: &[u8]) -> usize {
    miniz_oxide::deflate::compress_to_vec(bytes, GZIP_LEVEL).len() + GZIP_FRAME_BYTES
}

/// Compresses bytes with Brotli, at a quality from 0 to [`BEST`].
///
/// Node does this. An encoder in this program would have to be compiled before every first page.
pub(crate) fn compressed(bytes: &[u8], quality: i32) -> Result<Vec<u8>> {
    let script = format!(
        "const params = {{ [zlib.constants.BROTLI_PARAM_QUALITY]: {quality} }};
         process.stdout.write(zlib.brotliCompressSync(fs.readFileSync(0), {{ params }}));"
    );
    let mut node = command("node")?;
    node.args(["--eval", &script]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = node.spawn().context("cannot start node")?;
    child.stdin.take().expect("it is piped").write_all(bytes)?;
    let output = child.wait_with_output()?;
    ensure!(output.status.success(), "Node could not compress with Brotli");
    Ok(output.stdout)
}

/// Lists the files in a folder and below it.
pub(crate) fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("{}", folder.display()))? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path)?);
        } else {
            found.push(path);
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn weight(name: &str, brotli_bytes: usize) -> Weight {
        let brotli_bytes = Some(brotli_bytes);
        Weight { name: name.to_string(), raw_bytes: 0, gzip_bytes: 0, brotli_bytes, first: true }
    }

    fn load_of_a_and_b(budget_bytes: usize) -> Load {
        let files = vec!["a".to_string(), "b".to_string()];
        Load { what: "this".to_string(), files, budget_bytes, compression: Compression::Brotli }
    }

    #[test]
    fn a_storys_page_counts_with_its_files_but_without_the_program() {
        let weights = ["a.css", "b.wasm", "c.css"].map(|name| weight(name, 1));
        let html = r#"<link href="../../a.css"><template><link href="../../b.wasm"></template>"#;
        assert_eq!(static_page("page", &weights, "page", html).files, ["a.css", "page"]);
    }

    #[test]
    fn the_first_visit_counts_with_gzip_and_a_lab_with_brotli() {
        let lab = "web_split_cache.wasm";
        let verdict = |first_gzip_bytes, lab_brotli_bytes| {
            let weights = [
                Weight { gzip_bytes: first_gzip_bytes, ..weight("index.html", 1) },
                Weight { gzip_bytes: 200_000, first: false, ..weight(lab, lab_brotli_bytes) },
            ];
            let loads = loads(&weights, &format!("fetch(new URL(\"./{lab}\"))"));
            judge(&weights, &loads).map_err(|error| error.to_string())
        };
        assert_eq!(verdict(345_000, 180_000), Ok(()));
        assert!(verdict(345_001, 1).unwrap_err().contains("visit is 345001 bytes with gzip"));
        assert!(verdict(1, 180_001).unwrap_err().contains("is 180001 bytes with Brotli"));
    }

    #[test]
    fn a_language_has_a_budget_for_its_first_texts_only() {
        let verdict = |gzip_bytes| {
            let names = ["texts-1/zh/shell.js", "texts-1/zh/first.txt", "texts-1/zh/rest.txt"];
            let weights = names.map(|name| Weight { gzip_bytes, ..weight(name, 1) });
            judge(&weights, &Vec::from_iter(languages(&weights))).is_ok()
        };
        assert_eq!((verdict(15_000), verdict(15_001)), (true, false));
    }

    #[test]
    fn engine_editor_and_their_chunks_share_a_budget() {
        let loader = "new URL(\"./web_split_code.wasm\")\nnew URL(\"./web_split_write.wasm\")";
        let names = [
            "web_split_code.wasm",
            "web_split_write.wasm",
            "w/engine.wasm",
            "w/editor.js",
            "w/a.js",
        ];
        let verdict = |gzip_bytes| {
            let weights = names.map(|name| Weight { gzip_bytes, ..weight(name, 1) });
            judge(&weights, &[writing_code(&weights, loader)]).is_ok()
        };
        assert_eq!((verdict(196_750), verdict(196_751)), (true, false));
    }

    #[test]
    fn a_load_is_held_to_its_budget_all_files_together() {
        let load = [load_of_a_and_b(100)];
        judge(&[weight("a", 60), weight("b", 40), weight("later", 1_000)], &load).unwrap();
        let error = judge(&[weight("a", 60), weight("b", 41)], &load).unwrap_err();
        assert!(error.to_string().contains("this is 101 bytes with Brotli, 1 too many"), "{error}");
    }

    #[test]
    fn a_lab_brings_what_nobody_else_has_brought() {
        let loader = r#"
/* cache, lazy_ui */
const __chunk_1 = makeLoad(() => {
    const src = fetch(new URL("./web_chunk_1.wasm", import.meta.url));
/* cache, locks */
const __chunk_2 = makeLoad(() => {
    const src = fetch(new URL("./web_chunk_2.wasm", import.meta.url));
export const __wasm_split_load_lazy_ui = wrapAsyncCb(makeLoad(() => {
    const src = fetch(new URL("./web_split_lazy_ui.wasm", import.meta.url));
export const __wasm_split_load_locks = wrapAsyncCb(makeLoad(() => {
    const src = fetch(new URL("./web_split_locks.wasm", import.meta.url));
"#;
        let files = |names: &[&str]| names.iter().map(ToString::to_string).collect::<Vec<_>>();
        let expected = [
            ("cache".to_string(), files(&["web_chunk_2.wasm"])),
            ("locks".to_string(), files(&["web_chunk_2.wasm", "web_split_locks.wasm"])),
        ];
        assert_eq!(labs(loader), BTreeMap::from(expected));
    }

    #[test]
    fn a_link_loads_the_viewer_and_its_own_lab() {
        let loader = r#"
/* cache, lazy_ui, locks, viewer */
fetch(new URL("./of_viewer"))
/* lazy_ui, locks */
fetch(new URL("./of_locks"))
/* laboratory, lazy_ui */
fetch(new URL("./of_laboratory"))
fetch(new URL("./web_split_lazy_ui.wasm"))
fetch(new URL("./web_split_locks.wasm"))
"#;
        let story = ["index.html", "labs-1.css", "web_pack.wasm", "of_viewer", "of_locks"];
        let others = ["web_split_locks.wasm", "of_laboratory", "web_split_lazy_ui.wasm"];
        let later =
            |name: &&str| Weight { first: *name == story[0], gzip_bytes: 1, ..weight(name, 1) };
        let weights: Vec<_> = story.iter().chain(&others).map(later).collect();
        let files: Vec<_> = links(&weights, loader).into_iter().map(|load| load.files).collect();
        let [of_story, of_run] = [1, 2].map(|more| [&story, &others[..more]].concat());
        assert_eq!(files, [of_story, story[..4].to_vec(), of_run, story[..4].to_vec()]);
    }

    #[test]
    fn the_offline_copy_has_the_listed_files_and_the_english_chapters() {
        let worker = r#"["a.wasm","texts-1/en/terms.json"] {"zh":["texts-1/zh/rest.txt"]}"#;
        let stored = ["index.html", "a.wasm", "texts-1/en/terms.json", "learn/log/index.html"];
        let others =
            ["video.js", "texts-1/zh/rest.txt", "zh/learn/index.html", "stories/index.html"];
        let sized = |gzip_bytes| move |name| Weight { gzip_bytes, ..weight(name, 1) };
        let weights = [stored.map(sized(1)), others.map(sized(100))];
        assert_eq!(offline_copy(worker, weights.iter().flatten()).gzip_bytes, 4);
    }

    #[test]
    fn the_table_sums_a_load_for_each_kind_of_host() {
        let weights =
            ["a", "b"].map(|name| Weight { raw_bytes: 9, gzip_bytes: 4, ..weight(name, 3) });
        let table = table(&weights, &[load_of_a_and_b(7)]);
        let sums: Vec<&str> = table.lines().last().unwrap().split_whitespace().take(3).collect();
        assert_eq!(sums, ["18", "8", "6"]);
        assert_eq!(gzip_size(b""), 20, "as `gzip < /dev/null`");
    }

    #[test]
    fn bytes_are_weighed_compressed() {
        let repeated = compressed(&[b'x'; 10_000], BEST).unwrap().len();
        assert!((1..100).contains(&repeated), "{repeated}");
    }
}
