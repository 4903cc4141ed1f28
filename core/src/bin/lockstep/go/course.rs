//! Plans the build of a solution of the Raft lab of MIT 6.5840.
//!
//! The overlay hides the course's network and tester, and adds the kit in their place.
//!
//! | Years | Raft | `Persister` | The tester's files in Raft's package |
//! | --- | --- | --- | --- |
//! | 2021 to 2024 | `raft` | `raft` | `config.go` |
//! | 2025 | `raft1` | `tester1` | `test.go`, `server.go` |
//! | 2026 | `raft1` | `tester1` | These, and `proxy.go` |

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::at;
use super::build::{EXPORT, Plan, sources};
use crate::failure::Failure;

/// The places of Raft's package, from the folder that the user names.
const PLACES: [&str; 5] = ["", "raft1", "raft", "src/raft1", "src/raft"];

/// A declaration in each of the tester's files. A student may use their names for other files.
const TESTER: [&str; 4] = ["func make_config(", "func makeTest(", "type rfsrv ", "type Rfproxy "];

const PERSISTER: &str = "persister.go";

/// The folder of the added main package.
const MAIN: &str = "lockstep_node";

/// The kit's files, each after its folder and name.
const KIT: [(&str, &str, &str); 10] = [
    ("labrpc", "lockstep_calls.go", include_str!("kit/labrpc/lockstep_calls.go")),
    ("labrpc", "lockstep_codec.go", include_str!("kit/labrpc/lockstep_codec.go")),
    ("labrpc", "lockstep_watch.go", include_str!("kit/labrpc/lockstep_watch.go")),
    ("tester1", "lockstep_notes.go", include_str!("kit/tester1/lockstep_notes.go")),
    (MAIN, "lockstep.go", EXPORT),
    (MAIN, "lockstep_disk.go", include_str!("kit/node/lockstep_disk.go")),
    (MAIN, "lockstep_snapshot.go", include_str!("kit/node/lockstep_snapshot.go")),
    (MAIN, "lockstep_main.go", include_str!("kit/node/lockstep_main.go")),
    (MAIN, "lockstep_store.go", include_str!("kit/node/lockstep_store.go")),
    (MAIN, "lockstep_view.go", include_str!("kit/node/lockstep_view.go")),
];

pub(super) fn plan(folder: &Path) -> Result<Plan, Failure> {
    let has_make = |place: &PathBuf| {
        sources(place).is_ok_and(|all| all.iter().any(|(_, text)| text.contains("func Make(")))
    };
    let raft = PLACES.iter().map(|place| folder.join(place)).find(has_make).ok_or_else(|| {
        at(folder, "has no package raft or raft1 with Make; for another program, add --challenge")
    })?;
    let (course, package) = (raft.parent().unwrap_or(&raft), import_path(&raft)?);
    let prefix = package.rsplit_once('/').map_or(&*package, |(prefix, _)| prefix);

    let is_testers = |(_, text): &(String, String)| TESTER.iter().any(|it| text.contains(it));
    let (hidden, mut own): (Vec<_>, Vec<_>) = sources(&raft)?.into_iter().partition(is_testers);
    own.retain(|(name, _)| name != PERSISTER);
    let mut overlay = BTreeMap::from_iter(hidden.iter().map(|(name, _)| (raft.join(name), None)));
    for replaced in ["labrpc", "tester1"].map(|name| course.join(name)) {
        let names = sources(&replaced).unwrap_or_default().into_iter().map(|(name, _)| name);
        overlay.extend(names.filter(|name| name != PERSISTER).map(|it| (replaced.join(it), None)));
    }
    for (folder, name, text) in KIT {
        let text = text.replace("\"6.5840/raft\"", &format!("{package:?}"));
        let text = text.replace("\"6.5840/labrpc\"", &format!("\"{prefix}/labrpc\""));
        overlay.insert(course.join(folder).join(name), Some(text));
    }
    overlay.insert(course.join("labrpc").join("lockstep_wrappers.go"), Some(wrappers(&own)));
    Ok(Plan { folder: course.to_owned(), package: format!("./{MAIN}"), overlay, sources: own })
}

/// Returns the path by which Go imports the package in a folder.
fn import_path(folder: &Path) -> Result<String, Failure> {
    let root = folder.ancestors().find(|it| it.join("go.mod").is_file());
    let root = root.ok_or_else(|| at(folder, "has no go.mod above it"))?;
    let file = root.join("go.mod");
    let text = fs::read_to_string(&file).map_err(|error| at(&file, error))?;
    let rest = text.lines().find_map(|line| line.trim_start().strip_prefix("module"));
    let module = rest.and_then(|rest| rest.split_whitespace().next());
    let module = module.ok_or_else(|| at(&file, "names no module"))?.trim_matches('"');
    let folders = folder.iter().skip(root.iter().count());
    Ok(folders.fold(module.to_owned(), |path, name| format!("{path}/{}", name.display())))
}

/// Writes a file that lists the calls whose result is returned at once. The page leads to the
/// caller of such a function, where the reply is handled.
fn wrappers(sources: &[(String, String)]) -> String {
    let mut places = String::new();
    for (name, text) in sources {
        let lines = (1..).zip(text.lines().map(str::trim));
        let code = Vec::from_iter(lines.filter(|(_, it)| !it.is_empty() && !it.starts_with("//")));
        for [(number, line), (_, next)] in code.array_windows() {
            if line.contains(".Call(") && [line, next].iter().any(|it| it.starts_with("return ")) {
                places += &format!("Quote({}), ", serde_json::json!(format!("{name}:{number}")));
            }
        }
    }
    format!("package labrpc\n\nfunc init() {{ Wrappers = []string{{{places}}} }}\n")
}
