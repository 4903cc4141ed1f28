//! What the parts of the tour are called.

use lockstep_core::labs::system::tour::TourPart;

use crate::shared::words::{Language, tr};

impl Language {
    /// A part: its title, what it asks, and what to look at.
    pub(super) fn tour_story(self, part: TourPart) -> [&'static str; 3] {
        match part {
            TourPart::Introduction => [
                tr!(self, "Tour 1: Introduction"),
                tr!(self, "Part 1: Which crashes can the system survive?"),
                tr!(self, "Crash each node in turn, and have c1 order a book."),
            ],
            TourPart::StartUp => [
                tr!(self, "Tour 2: Start-up"),
                tr!(self, "Part 2: Does “up” mean working?"),
                tr!(self, "Heal only one link, and see whether a leader is elected."),
            ],
            TourPart::Election => [
                tr!(self, "Tour 3: Election"),
                tr!(self, "Part 3: What does a rising term mean?"),
                tr!(self, "Compare the terms of the two branches."),
            ],
            TourPart::Communication => [
                tr!(self, "Tour 4: Communication"),
                tr!(self, "Part 4: Crashed, paused or cut off?"),
                tr!(self, "Compare when n3 declares n1 failed in each of the three branches."),
            ],
            TourPart::Client => [
                tr!(self, "Tour 5: The client"),
                tr!(self, "Part 5: What does a timeout mean?"),
                tr!(self, "Compare the stock in the two branches while c1 waits."),
            ],
            TourPart::Deadlock => [
                tr!(self, "Tour 6A: Locks"),
                tr!(self, "Part 6A: What does a lock guarantee?"),
                tr!(self, "Watch who waits for whom, then compare the clients' fencing tokens."),
            ],
            TourPart::Delivery => [
                tr!(self, "Tour 6B: Queue"),
                tr!(self, "Part 6B: How many times is a message delivered?"),
                tr!(self, "Count the parcels in the two branches."),
            ],
            TourPart::Coherence => [
                tr!(self, "Tour 6C: Cache"),
                tr!(self, "Part 6C: Which cache has the latest price?"),
                tr!(self, "Follow the state of the book's price (line x) in n1's cache."),
            ],
            TourPart::Failure => [
                tr!(self, "Tour 7: Failure"),
                tr!(self, "Part 7: What survives when n3 crashes?"),
                tr!(self, "Watch how long each layer takes to recover without n3."),
            ],
            TourPart::Figures => [
                tr!(self, "Tour 8: Metrics"),
                tr!(self, "Part 8: How fast is it?"),
                tr!(self, "Open the metrics, and compare before and after the partition."),
            ],
            TourPart::Tests => [
                tr!(self, "Tour 9: Tests"),
                tr!(self, "Part 9: Can you find the planted bug?"),
                tr!(self, "Make a check fail, then name the bug."),
            ],
            TourPart::Conclusion => [
                tr!(self, "Tour 10: Conclusion"),
                tr!(self, "Part 10: Which claims hold?"),
                tr!(self, "In the story view, this part ends with the list of claims."),
            ],
        }
    }
}
