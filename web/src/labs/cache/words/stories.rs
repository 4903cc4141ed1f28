//! The gallery of the cache lab: what each scenario asks, and what there is to see in it.

use lockstep_core::scenario::gallery::CacheStory;

use crate::shared::words::{Language, tr};

impl Language {
    /// The title of a scenario.
    pub(crate) fn cache_story(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::SilentUpgrade => tr!(self, "A silent upgrade"),
            CacheStory::ReadModified => {
                tr!(self, "Reading a modified line")
            }
            CacheStory::UpgradeRace => {
                tr!(self, "Two sharers both write")
            }
            CacheStory::InvalidationRace => {
                tr!(self, "An Inv overtakes the data")
            }
            CacheStory::EvictionRace => {
                tr!(self, "Eviction races a request")
            }
            CacheStory::FalseSharing => tr!(self, "False sharing"),
            CacheStory::Padding => {
                tr!(self, "False sharing, padded")
            }
            CacheStory::PrivateData => {
                tr!(self, "MESI versus MSI")
            }
            CacheStory::ReadMostly => tr!(self, "A read-mostly workload"),
            CacheStory::OwnerCrash => tr!(self, "The owner crashes"),
            CacheStory::PartitionedSharer => {
                tr!(self, "A sharer is cut off")
            }
            CacheStory::Bus => tr!(self, "A snooping bus"),
            CacheStory::Datagrams => tr!(self, "Over datagrams"),
            CacheStory::Broken(bug) => self.cache_bug_rule(bug),
        }
    }

    /// What a scenario asks.
    pub(crate) fn cache_question(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::SilentUpgrade => tr!(self, "How does MESI keep caches coherent?"),
            CacheStory::ReadModified => {
                tr!(self, "Where does a reader get a value that memory does not have?")
            }
            CacheStory::UpgradeRace => {
                tr!(self, "What if two caches write a shared line at once?")
            }
            CacheStory::InvalidationRace => {
                tr!(self, "What if an invalidation overtakes the data?")
            }
            CacheStory::EvictionRace => {
                tr!(self, "What if a line is requested while its owner evicts it?")
            }
            CacheStory::FalseSharing => {
                tr!(self, "Why can threads that share nothing slow each other down?")
            }
            CacheStory::Padding => tr!(self, "Why can a little padding speed up a program?"),
            CacheStory::PrivateData => {
                tr!(self, "What does it cost to write data that is not shared?")
            }
            CacheStory::ReadMostly => {
                tr!(self, "How often does a cache hit, and why does it miss?")
            }
            _ => self.failure_question(story),
        }
    }

    /// What a scenario asks in which something fails, or is another network.
    fn failure_question(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::OwnerCrash => tr!(self, "What is lost when a line's owner crashes?"),
            CacheStory::PartitionedSharer => {
                tr!(self, "How long may a cache keep reading after it is cut off?")
            }
            CacheStory::Bus => {
                tr!(self, "How does a snooping bus work?")
            }
            CacheStory::Datagrams => tr!(self, "What does the protocol need from its network?"),
            _ => "",
        }
    }

    /// What to look at in a scenario, and what to try.
    pub(crate) fn cache_guide(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::SilentUpgrade | CacheStory::ReadModified | CacheStory::PrivateData => {
                self.states_guide(story)
            }
            CacheStory::UpgradeRace
            | CacheStory::InvalidationRace
            | CacheStory::EvictionRace
            | CacheStory::Bus => self.race_guide(story),
            CacheStory::FalseSharing | CacheStory::Padding | CacheStory::ReadMostly => {
                self.figures_guide(story)
            }
            CacheStory::OwnerCrash | CacheStory::PartitionedSharer | CacheStory::Datagrams => {
                self.failure_guide(story)
            }
            CacheStory::Broken(_) => tr!(
                self,
                "Follow the captions, then open Checks to see which check fails, and when. Start a \
                 new run with the same interventions but without the bug: no check fails.",
            ),
        }
    }

    fn states_guide(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::SilentUpgrade => tr!(
                self,
                "Watch x in n1 go I → IS_D → E → M, while the directory stays at E. Then switch to \
                 MSI under Settings: the write now needs a request.",
            ),
            CacheStory::ReadModified => tr!(
                self,
                "Follow one transaction: GetS to the home, Fwd-GetS to the owner, then data to \
                 both the reader and the home. Until its data arrives, the home is in S_D and \
                 stalls other requests.",
            ),
            _ => tr!(
                self,
                "Follow the captions, then open the other branch and compare the message counts: \
                 same work, different protocol.",
            ),
        }
    }

    fn race_guide(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::UpgradeRace => tr!(
                self,
                "The first GetM to reach the home wins. Watch the other cache: it goes from SM_AD \
                 to IM_AD when its copy is invalidated, and writes second.",
            ),
            CacheStory::InvalidationRace => tr!(
                self,
                "Messages stay in order only between the same two nodes, and these two have \
                 different senders. Compare with the setting that answers the Inv at once: IS_D_I.",
            ),
            CacheStory::EvictionRace => tr!(
                self,
                "MI_A is not I: the owner keeps the line until its PutM is acknowledged. Plant the \
                 bug “Forget an evicted line” and see which cache waits forever.",
            ),
            _ => tr!(
                self,
                "The bus broadcasts one transaction at a time, so there are no races and no \
                 directory. Count the messages for one miss, and compare with the same run using a \
                 directory.",
            ),
        }
    }

    fn figures_guide(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::FalseSharing => tr!(
                self,
                "Each node uses its own word. Look at the misses by cause, then at the next story, \
                 where only the memory layout differs.",
            ),
            CacheStory::Padding => tr!(
                self,
                "The accesses are the same as in the previous story. After each node's first \
                 access, no more messages are sent.",
            ),
            _ => tr!(
                self,
                "About nine in ten accesses are hits. Try smaller caches, more writes or less \
                 skew: which kinds of miss increase?",
            ),
        }
    }

    fn failure_guide(self, story: CacheStory) -> &'static str {
        match story {
            CacheStory::OwnerCrash => tr!(
                self,
                "The home cannot know what a crashed owner wrote. In the other branch, every write \
                 is written back within a time limit: compare the values in memory.",
            ),
            CacheStory::PartitionedSharer => tr!(
                self,
                "The two sides cannot talk, so each relies on its own clock. Try a longer lease in \
                 a new run: the writer waits longer.",
            ),
            _ => tr!(
                self,
                "Open Checks to see what went wrong and which checks assume in-order delivery. \
                 Then start the same run over streams: every request completes.",
            ),
        }
    }
}
