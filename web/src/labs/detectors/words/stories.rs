//! The gallery of the lab of failure detectors: what each scenario asks, and what there is to see
//! in it.

use lockstep_core::scenario::gallery::DetectorStory;

use crate::shared::words::{Language, tr};

impl Language {
    /// The title of a scenario, what it asks, and what to look at and to try. What is said of a
    /// broken rule is said of its bug.
    pub(in crate::labs::detectors) fn detector_story(
        self,
        story: DetectorStory,
    ) -> [&'static str; 3] {
        match story {
            DetectorStory::DeadSlowCut | DetectorStory::ThreeEights | DetectorStory::WorseLink => {
                self.detector_waiting_story(story)
            }
            DetectorStory::SickAccuser | DetectorStory::Ghost | DetectorStory::OneWay => {
                self.detector_hearsay_story(story)
            }
            DetectorStory::BehindParcel | DetectorStory::HeartBeats => {
                self.detector_heartbeat_story(story)
            }
            DetectorStory::UnluckyHeartbeats => self.detector_futures_story(),
            DetectorStory::Broken(_) => [""; 3],
        }
    }

    /// How long to wait, and what waiting tells.
    fn detector_waiting_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::DeadSlowCut => [
                tr!(self, "Dead, slow, or cut off?"),
                tr!(self, "Is a silent node dead, slow, or cut off?"),
                tr!(
                    self,
                    "Compare the three branches between 1 s and 2 s: n2 sees the same silence in \
                     each. In a new run of this lab, nodes use connections. A broken connection \
                     reveals a crash at once, but a pause or a cut link still looks like silence.",
                ),
            ],
            DetectorStory::ThreeEights => [
                tr!(self, "Three meanings of φ = 8"),
                tr!(self, "Does φ = 8 mean the same in every detector?"),
                tr!(
                    self,
                    "Watch the three φ curves after the crash. Then start a new run with an \
                     allowed pause of 0: Akka's φ is now as fast as the paper's.",
                ),
            ],
            _ => [
                tr!(self, "A link gets worse"),
                tr!(self, "Does a worse link mean more false positives?"),
                tr!(
                    self,
                    "Compare how long n1 may stay silent before and after the link gets worse. \
                     Then start a new run with a threshold of 12: there are fewer false positives \
                     from the start.",
                ),
            ],
        }
    }

    /// What nodes tell each other about others.
    fn detector_hearsay_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::SickAccuser => [
                tr!(self, "The accuser is the slow one"),
                tr!(self, "What if a slow node suspects healthy ones?"),
                tr!(
                    self,
                    "Compare what SWIM and Lifeguard on n4 think of the other nodes. Then crash n1 \
                     at the end: Lifeguard detects that too, just a little later.",
                ),
            ],
            DetectorStory::Ghost => [
                tr!(self, "Gone for good"),
                tr!(self, "Can a dead node reappear in the member list?"),
                tr!(
                    self,
                    "Compare what n1 thinks of n3 in the two branches after n4 restarts. Then \
                     restart n3 in branch “Own word”: soon every node lists it again.",
                ),
            ],
            _ => [
                tr!(self, "One way only"),
                tr!(self, "Which node is suspected when a link fails in one direction?"),
                tr!(
                    self,
                    "Compare the two branches. Then crash n3 in branch “Helpers”: with no node \
                     left for indirect pings, n1 and n2 declare each other failed.",
                ),
            ],
        }
    }

    /// What heartbeats say, and what they do not.
    fn detector_heartbeat_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::BehindParcel => [
                tr!(self, "One late message"),
                tr!(self, "Can one delayed message look like a crash?"),
                tr!(
                    self,
                    "Watch the messages queue up on the link to n1. Then switch to branch “Two \
                     connections” and delay a message there: the heartbeats overtake it.",
                ),
            ],
            _ => [
                tr!(self, "Heartbeats and work"),
                tr!(self, "Does a heartbeat prove that a node is working?"),
                tr!(
                    self,
                    "Compare what n1 thinks of n2 in the two branches. Then, in branch “Worker”, \
                     resume n2's work after 0.3 s: the timeout misses the stall, but the paper's φ \
                     detects it.",
                ),
            ],
        }
    }

    /// What the network loses by chance.
    fn detector_futures_story(self) -> [&'static str; 3] {
        [
            tr!(self, "Unlucky heartbeats"),
            tr!(self, "Which lost heartbeat caused the false positive?"),
            tr!(
                self,
                "Follow the heartbeats from n3 to n1 after 1 s and compare the detectors: the \
                 paper's φ declares n3 failed first, then Akka's φ, then the fixed timeout.",
            ),
        ]
    }
}
