//! The hosts outside a browser. This module finds the engine's file, and installs one of them.

#[cfg(feature = "compiled")]
mod compiler;
pub mod go;
mod interpreter;

use std::borrow::Cow;
use std::path::PathBuf;
use std::sync::OnceLock;

use crate::meter::metered;
use crate::{ENGINE_FILE, PACKAGE};

/// The environment variable that names the engine's file.
pub const ENGINE_VARIABLE: &str = "LOCKSTEP_ENGINE";

#[cfg(feature = "embedded")]
const EMBEDDED: Option<&[u8]> =
    Some(include_bytes!("../../../../node_modules/quickjs-wasi/quickjs.wasm"));
#[cfg(not(feature = "embedded"))]
const EMBEDDED: Option<&[u8]> = None;

static LOADED: OnceLock<Result<(), String>> = OnceLock::new();

/// Loads the engine, unless it is loaded, and installs a host. It takes the embedded file, else
/// the one that [`ENGINE_VARIABLE`] names, else [`ENGINE_FILE`] in the current folder or above it.
///
/// # Errors
/// One line that says what is wrong and how to get the file.
pub fn load() -> Result<(), &'static str> {
    LOADED.get_or_init(|| read().map(|it| install(&it))).as_ref().copied().map_err(String::as_str)
}

/// Installs the compiler, if this build has it and this machine can run it, or else the
/// interpreter.
fn install(engine: &[u8]) {
    #[cfg(feature = "compiled")]
    if compiler::install(engine).is_ok() {
        return;
    }
    interpreter::install(engine);
}

fn find() -> Option<PathBuf> {
    std::env::var_os(ENGINE_VARIABLE).map(PathBuf::from).or_else(|| {
        let folder = std::env::current_dir().ok()?;
        folder.ancestors().map(|it| it.join(ENGINE_FILE)).find(|file| file.is_file())
    })
}

/// Reads and meters the engine.
fn read() -> Result<Vec<u8>, String> {
    let advice = format!(
        "run `npm install {PACKAGE}` in this folder, or set {ENGINE_VARIABLE} to that package's \
         quickjs.wasm"
    );
    let mut place = "the embedded engine".to_owned();
    let engine = if let Some(engine) = EMBEDDED {
        Cow::Borrowed(engine)
    } else {
        let file = find().ok_or_else(|| format!("the JavaScript engine is missing: {advice}"))?;
        place = file.display().to_string();
        Cow::Owned(std::fs::read(file).map_err(|error| format!("{place}: {error}: {advice}"))?)
    };
    metered(&engine).map_err(|error| format!("{place}: {error}: {advice}"))
}
