//! Tells a reader who has left a story that its scripted faults still happen.

use lockstep_core::lab::Choice;

use crate::labs::system::words::cell::listed;
use crate::run::Run;
use crate::words::{Language, choose, say};

impl Language {
    /// Names the script's first fault after the moment at which the current branch began.
    pub(crate) fn scripted_fault(self, run: &Run) -> Option<String> {
        let (session, branch) = (&run.session, run.scene.branch);
        let (_, fork) = run.scene.branches[branch].parent?;
        let record = session.record(branch);
        let by_hand: Vec<_> = record.by_hand.iter().map(|place| &record.choices[*place]).collect();
        let scripted = session.choices().iter().filter(|it| it.0 > fork && !by_hand.contains(it));
        let mut faults = scripted
            .filter_map(|(at, choice)| {
                let (what, node) = match choice {
                    Choice::Crash(node) => (choose!(self, "crashes", "mematikan"), Some(*node)),
                    Choice::Pause(node) => (choose!(self, "pauses", "menjeda"), Some(*node)),
                    _ if choice.cuts() => {
                        (choose!(self, "cuts the network", "memutus jaringan"), None)
                    }
                    _ => return None,
                };
                Some(((at.time_us, what), node))
            })
            .peekable();
        let (first @ (time_us, what), _) = *faults.peek()?;
        let nodes = faults.take_while(|(fault, _)| *fault == first).filter_map(|(_, node)| node);
        let nodes = listed(nodes.map(|node| session.names().name(node))).replace(' ', ", ");
        let (fault, time) = (format!("{what} {nodes}"), self.brief(time_us));
        let fault = fault.trim_end();
        Some(say!(
            self,
            "The story's script also {fault} at {time} s.",
            "Skrip cerita juga {fault} pada {time} s."
        ))
    }
}
