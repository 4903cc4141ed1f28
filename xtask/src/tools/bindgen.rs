//! Downloads wasm-bindgen from its makers, so that [ours](super::programs) need not be compiled.

use super::download::{self, Release};
use super::programs::BINDGEN;
use crate::version::Version;
use anyhow::{Context, Result};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

pub(super) const VERSION: Version = Version(0, 2, 126);

/// The script that calls the makers' program with the defaults of ours, so that both write the same
/// files. Trunk cannot pass these options.
const SCRIPT: &str = "#!/bin/sh\nexec \"$0.real\" \
    --remove-name-section --remove-producers-section --omit-default-module-path \"$@\"\n";

/// Downloads wasm-bindgen unless it is present. Tells whether it is there afterwards.
pub(super) fn fetch() -> Result<bool> {
    let file = BINDGEN.file()?;
    if !file.is_file() {
        println!("wasm-bindgen {VERSION}: missing, downloading it");
        // There may be no network, or nothing built for this machine.
        if let Err(error) = from_makers(&file) {
            println!("wasm-bindgen: {error:#}");
        }
    }
    Ok(file.is_file())
}

fn from_makers(file: &Path) -> Result<()> {
    let name = format!("wasm-bindgen-{VERSION}-{}", download::target()?);
    let release = Release {
        archive: format!("wasm-bindgen/wasm-bindgen/releases/download/{VERSION}/{name}.tar.gz"),
        hash_suffix: ".sha256sum",
        program: format!("{name}/wasm-bindgen"),
    };
    release.install(&file.with_extension("real"))?;
    fs::write(file, SCRIPT)
        .and_then(|()| fs::set_permissions(file, fs::Permissions::from_mode(0o755)))
        .with_context(|| format!("cannot write {}", file.display()))
}
