//! All labs, by their names in files.

macro_rules! labs {
    ($($_kind:ident { $($_lab:tt $_name:tt $_block:tt $folder:ident $package:ident,)* })+) => {
        $($(pub use $package as $folder;)*)+

        /// Installs all labs. A program for WebAssembly calls this, unless it loads them one by
        /// one.
        pub fn install_all() {
            $($($folder::install();)*)+
        }
    };
}

lockstep_framework::each_lab!(labs);
