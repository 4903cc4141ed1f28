//! The table of stories and their files, for an enum of stories.

/// Defines `name` and `json`, with the given visibility, for an enum of stories.
///
/// A story's file is `NAME.json` in a lab's folder `stories`. A row in the `else` block delegates
/// to a value that has its own `name` and `json`. The second form gives the two functions other
/// names, and they panic for the stories after `except`.
macro_rules! story_files {
    ($visibility:vis impl $stories:ident $rows:tt $(else $delegated:tt)?) => {
        $crate::lab::story_files::story_files! {
            $visibility fn name, json for $stories $rows $(else $delegated)?
        }
    };
    (
        $visibility:vis fn $get_name:ident, $get_json:ident for $stories:ident {
            $($story:pat => $name:literal,)+
        } $(else {
            $($outer:pat => $inner:expr,)+
        })? $(except $unlisted:pat)?
    ) => {
        impl $stories {
            /// Returns the story's name, which is also that of its file.
            #[must_use]
            $visibility const fn $get_name(self) -> &'static str {
                match self {
                    $($story => $name,)+
                    $($($outer => $inner.name(),)+)?
                    $($unlisted => unreachable!(),)?
                }
            }

            /// Returns the contents of the story's file, with the Indonesian added.
            #[must_use]
            $visibility const fn $get_json(self) -> &'static str {
                match self {
                    $($story => $crate::lab::story_files::story_file!($name),)+
                    $($($outer => $inner.json(),)+)?
                    $($unlisted => unreachable!(),)?
                }
            }
        }
    };
}

/// Includes the copy of a story's file to which `build.rs` has added the Indonesian.
macro_rules! story_file {
    ($name:literal) => {
        include_str!(concat!(env!("OUT_DIR"), "/stories/", $name, ".json"))
    };
}

pub(crate) use {story_file, story_files};
