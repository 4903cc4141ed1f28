//! All labs, by their names in files.

use lockstep_framework::lab::parts;

macro_rules! labs {
    (
        typed { $($_lab:ident $_name:literal $_block:literal $typed:ident,)+ }
        declared { $($__lab:ident $__name:literal $__block:literal $declared:ident,)* }
    ) => {
        pub use lockstep_framework::labs::{$($typed),+};

        /// Installs all labs. A program for WebAssembly calls this, unless it loads them one by
        /// one.
        pub fn install_all() {
            parts::install_typed();
            $(
                parts::install_schema(&$declared::MANIFEST);
                parts::install(&$declared::RUNTIME);
            )*
        }
    };
}

lockstep_framework::each_lab!(labs);

pub use lockstep_code as code;
pub use lockstep_commit as commit;
#[cfg(feature = "example-lab")]
pub use lockstep_example as example;
pub use lockstep_paxos as paxos;
pub use lockstep_pbft as pbft;
pub use lockstep_quorums as quorums;
