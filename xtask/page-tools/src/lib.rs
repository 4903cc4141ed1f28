//! Parses the arguments of this package's two programs.
//!
//! They replace `wasm-bindgen` and `wasm-split-cli`, with the same arguments and libraries. The
//! originals include a web server, an HTTPS client and a test runner, which take most of their
//! compile time.

use anyhow::{Context, Result, bail};
use lexopt::Arg::{Long, Short, Value};
use lexopt::ValueExt;
use std::path::PathBuf;

/// A parsed command line.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Arguments {
    /// Files and folders.
    pub paths: Vec<PathBuf>,
    /// Options without a value, such as `keep-lld-exports`.
    pub flags: Vec<String>,
    /// The name of the output files, without an extension.
    pub out_name: Option<String>,
    /// The folder of the output files.
    pub out_dir: Option<PathBuf>,
}

impl Arguments {
    /// Reads the command line of this process. Refuses a flag that is not in `flags`.
    pub fn read(flags: &[&str]) -> Result<Arguments> {
        Arguments::parse(lexopt::Parser::from_env(), flags)
    }

    fn parse(mut parser: lexopt::Parser, flags: &[&str]) -> Result<Arguments> {
        let mut arguments = Arguments::default();
        while let Some(argument) = parser.next()? {
            match argument {
                Value(path) => arguments.paths.push(path.into()),
                Long("out-name") => arguments.out_name = Some(parser.value()?.string()?),
                Long("out-dir") => arguments.out_dir = Some(parser.value()?.into()),
                // The page is built for no other target.
                Long("target") => match parser.value()?.string()?.as_str() {
                    "web" => {}
                    other => bail!("this program knows no target but `web`, and not `{other}`"),
                },
                Long(flag) if flags.contains(&flag) => arguments.flags.push(flag.to_owned()),
                Long(_) | Short(_) => return Err(argument.unexpected().into()),
            }
        }
        Ok(arguments)
    }

    /// Tells whether a flag is given.
    #[must_use]
    pub fn has(&self, flag: &str) -> bool {
        self.flags.iter().any(|given| given == flag)
    }

    /// Returns the path with this index, or an error if it is missing.
    pub fn path(&self, at: usize) -> Result<&PathBuf> {
        self.paths.get(at).context("a file or folder is missing on the command line")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Arguments> {
        let words = ["program"].into_iter().chain(line.split_whitespace());
        Arguments::parse(lexopt::Parser::from_iter(words), &["no-demangle"])
    }

    #[test]
    fn they_are_read_in_any_order() {
        let arguments =
            parse("in.wasm --target web --out-name x --no-demangle --out-dir out").unwrap();
        assert_eq!(arguments.path(0).unwrap(), &PathBuf::from("in.wasm"));
        assert_eq!(arguments.out_name.as_deref(), Some("x"));
        assert_eq!(arguments.out_dir, Some(PathBuf::from("out")));
        assert!(arguments.has("no-demangle") && !arguments.has("no-typescript"));
        assert!(arguments.path(1).is_err());
    }

    #[test]
    fn what_is_not_known_is_refused() {
        assert!(parse("in.wasm --no-typescript").is_err());
        assert!(parse("in.wasm --target nodejs").is_err());
    }
}
