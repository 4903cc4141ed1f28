//! The table of stories and their files, for an enum of stories.

/// Defines `name` and `json`, with the given visibility, for an enum of stories.
///
/// A story's file is `NAME.json` in a lab's folder `stories`. A row in the `else` block delegates
/// to a value that has its own `name` and `json`.
macro_rules! story_files {
    (
        $visibility:vis impl $stories:ident {
            $($story:pat => $name:literal,)+
        } $(else {
            $($outer:pat => $inner:expr,)+
        })?
    ) => {
        impl $stories {
            /// Returns the story's name, which is also that of its file.
            #[must_use]
            $visibility const fn name(self) -> &'static str {
                match self {
                    $($story => $name,)+
                    $($($outer => $inner.name(),)+)?
                }
            }

            /// Returns the contents of the story's file, with the Indonesian added.
            #[must_use]
            $visibility const fn json(self) -> &'static str {
                match self {
                    $($story => $crate::lab::story_files::story_file!($name),)+
                    $($($outer => $inner.json(),)+)?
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
