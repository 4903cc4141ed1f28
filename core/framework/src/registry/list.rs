//! The list of all labs.

/// Passes the list of labs to the macro `$then`. A line has the variant of
/// [`Lab`](crate::lab::Lab), the name in scenario files, the block of numbers, the folder and the
/// crate.
///
/// A [declared](crate::lab::declared) lab is one table and two traits. A typed lab implements the
/// traits of [`parts`](crate::lab::parts) itself.
///
/// Links identify a lab by its index, and its checks, bugs and settings by its block: **lines are
/// only appended.** Blocks 9 to 62 are for new labs.
#[macro_export]
macro_rules! each_lab {
    ($then:ident) => {
        $crate::with_example_lab! { $then
            typed {
                Raft "raft" 0 raft lockstep_raft_lab,
                Locks "locks" 2 locks lockstep_locks,
                Cache "cache" 4 cache lockstep_cache,
                Generals "generals" 5 generals lockstep_generals,
                Queue "queue" 6 queue lockstep_queue,
                Detectors "detectors" 7 detectors lockstep_detectors,
                System "system" 8 system lockstep_system,
            }
            declared {
                Paxos "paxos" 9 paxos lockstep_paxos,
                Commit "commit" 10 commit lockstep_commit,
                Pbft "pbft" 11 pbft lockstep_pbft,
                Code "code" 12 code lockstep_code,
                Quorums "quorums" 13 quorums lockstep_quorums,
                Broadcast "broadcast" 14 broadcast lockstep_broadcast,
            }
        }
    };
}

#[cfg(feature = "example-lab")]
#[doc(hidden)]
#[macro_export]
macro_rules! with_example_lab {
    ($then:ident typed $typed:tt declared { $($declared:tt)* }) => {
        $then! {
            typed $typed
            declared { $($declared)* Example "example" 63 example lockstep_example, }
        }
    };
}

#[cfg(not(feature = "example-lab"))]
#[doc(hidden)]
#[macro_export]
macro_rules! with_example_lab {
    ($then:ident $($list:tt)*) => {
        $then! { $($list)* }
    };
}
