//! Fixed texts.

use crate::shared::words::{Language, Text, text};

/// Defines the enumeration of fixed texts and their table.
macro_rules! words {
    ($($name:ident: text!($english:literal $($context:tt)*);)*) => {
        /// A fixed text of the page.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Word {
            $(#[doc = $english] $name,)*
        }

        impl Word {
            const fn text(self) -> Text {
                match self {
                    $(Self::$name => text!($english $($context)*),)*
                }
            }

            #[cfg(test)]
            const ALL: &[Self] = &[$(Self::$name),*];
        }
    };
}

impl Language {
    /// Returns a fixed text.
    #[must_use]
    pub fn word(self, word: Word) -> &'static str {
        self.translate(word.text())
    }
}

words! {
    // The header.
    Tagline: text!("A simulator of distributed systems: watch them run, make them fail.");
    Labs: text!("Labs");
    Scenario: text!("Scenario");
    FromLink: text!("From a link");
    FromFile: text!("From a file");
    OwnRun: text!("Your own run");
    NewRun: text!("New run");
    ThemeLight: text!("Light theme");
    ThemeDark: text!("Dark theme");
    Projector: text!("Projector mode");
    Keys: text!("Keys");
    Share: text!("Share");
    ShareMoment: text!("Share this moment");

    // The stage.
    Stage: text!("Stage");
    Legend: text!("Legend");
    Follower: text!("follower");
    Candidate: text!("candidate");
    Leader: text!("leader");
    PreCandidate: text!("pre-candidate");
    Down: text!("down");
    Paused: text!("paused");
    Client: text!("client");
    Server: text!("server");
    Term: text!("term");
    Idle: text!("idle");
    WritingToDisk: text!("writing to disk");
    Actions: text!("Interventions");

    // Interventions.
    Crash: text!("Crash");
    Restart: text!("Restart");
    PauseNode: text!("Pause");
    ResumeNode: text!("Resume");
    TimeOut: text!("Time out");
    CutLink: text!("Cut link");
    Partition: text!("Partition");
    Heal: text!("Heal");
    Lose: text!("Lose");
    Duplicate: text!("Duplicate");
    Operate: text!("Operation");
    Cancel: text!("Cancel");
    BothWays: text!("Both ways");
    OneWay: text!("One way");
    Split: text!("Split here");
    Send: text!("Send");
    Operation: text!("Operation");
    Key: text!("Key");
    Value: text!("Value");
    OldValue: text!("Expected value");
    NewValue: text!("New value");

    // The timeline.
    Timeline: text!("Timeline");
    Play: text!("Play");
    Pause: text!("Pause");
    StepBack: text!("One event back");
    StepForward: text!("One event forward");
    Step: text!("step");
    Speed: text!("Speed");
    Moment: text!("Moment");
    Branch: text!("Branch");
    ReplayVerified: text!("Replay verified");
    ReplayDiffers: text!("Replay differs");
    OtherEngine: text!("Made by another engine version");
    TodaysRules: text!("Use current rules");
    Replaying: text!("Replaying…");
    Digest: text!("digest");

    // The side panel.
    Panel: text!("Details");
    Inspect: text!("Inspect");
    Logs: text!("Logs");
    Events: text!("Events");
    Checks: text!("Checks");
    Clients: text!("Clients");
    Rules: text!("Rules");
    ClosePanel: text!("Close details");
    WholePicture: text!("Whole picture");
    LargerPicture: text!("Larger");
    ClearSelection: text!("Clear selection");
    Durable: text!("durable");
    Log: text!("log");
    Empty: text!("empty");
    Nobody: text!("nobody");
    Peers: text!("Peers");
    Match: text!("match");
    Next: text!("next");
    LastHeard: text!("last heard");
    Never: text!("never");
    Store: text!("Store");
    Votes: text!("votes");
    Target: text!("sends to");
    Now: text!("now");
    Waiting: text!("waiting");
    Last: text!("last");
    WillBreak: text!("will be lost");
    Held: text!("held back");
    Gone: text!("No longer in flight.");
    Sent: text!("sent");
    Due: text!("due");
    About: text!("About this scenario");
    Hint: text!("Select a server, a client or a message to look inside.");
    ElectionTimeout: text!("election timeout");
    HeartbeatInterval: text!("heartbeat interval");
    Delay: text!("message delay");
    LocalDelay: text!("local delay");
    Committed: text!("committed");
    NotCommitted: text!("not committed");
    Missing: text!("missing");
    NoEntries: text!("No server has an entry yet.");
    NoOperations: text!("No client has sent a request yet.");
    NoEvents: text!("Nothing has happened yet. Press play, or step forward.");
    ChecksIntro: text!("Checked after every step, from outside the nodes.");
    Holds: text!("holds");
    Fails: text!("fails");
    NotReached: text!("not reached");
    AssumptionVoid: text!("not applicable");
    ShowFailure: text!("Show the moment");
    Pending: text!("pending");
    Unknown: text!("unknown");
    Done: text!("done");
    SaveFile: text!("Save as a file");
    OpenFile: text!("Open a file");

    // Dialogs and notices.
    Close: text!("Close");
    Dismiss: text!("Dismiss");
    Loading: text!("Loading …");
    NotLoaded: text!("Part of the page could not be loaded. Check your connection.");
    TryAgain: text!("Try again");
    KeysTitle: text!("Keys");
    KeysWatch: text!("Watch");
    KeysAct: text!("Intervene");
    KeysPage: text!("Page");
    FilmTitle: text!("Export a five-second video");
    StillTitle: text!("Save a picture");
    Code: text!("QR code");
    ShareTitle: text!("A link to this moment");
    Link: text!("Link");
    NewRunTitle: text!("A new run");
    Loss: text!("messages lost");
    Seed: text!("seed");
    OtherSeed: text!("Another seed");
    Begin: text!("Begin");
    TableTitle: text!("Transition table");
    SettingsTitle: text!("Same seed, one change");
    TuningTitle: text!("Find better settings");
    HandOver: text!("Transfer to");
    Member: text!("member");
    Learner: text!("learner");
    Outside: text!("outside");
    Joining: text!("joining");
    Leaving: text!("leaving");
    Members: text!("members");
    Snapshot: text!("snapshot");
    BlankEntry: text!("no-op");
    Lease: text!("lease");
    HeldReads: text!("reads held");
    WaitsFor: text!("next members");
    Effects: text!("commands run");
    SessionTable: text!("Sessions");
    CutIt: text!("Cut");
    Clog: text!("Slow down");
    KeepTitle: text!("Save, open, export");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_word_says_something_in_every_language() {
        for word in Word::ALL {
            for language in Language::all() {
                let text = language.word(*word);
                assert!(!text.is_empty() && text.trim() == text, "{word:?}");
            }
        }
    }
}
