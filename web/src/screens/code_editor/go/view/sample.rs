//! Draws a sample of an explained failure: the Raft of `tests/go`, without the `Unlock` at the end
//! of its `RequestVote`. `tests/go/sample.txt` ties these values to a real run of it.

use lockstep_core::lab::Names;
use lockstep_core::labs::code::moments::{Deed, KeyMoment, Remark};
use lockstep_core::labs::code::{Finding, Wait};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::words::{Language, tr};

const FILE: Option<&str> = Some("raft.go");
const NODE: NodeId = NodeId(0);

/// The first line of `RequestVote`, and its shortened code.
const HANDLER_LINE: u32 = 181;
const CODE: &str = "\
func (rf *Raft) RequestVote(…) {
\trf.mu.Lock()
\t…
\treply.Term = rf.term
}";

fn finding() -> Finding {
    let wait = |function: &str, line| Wait {
        function: function.into(),
        file: FILE,
        line,
        operation: "sync.Mutex.Lock".into(),
    };
    let calls = vec![("GetState".into(), 593_000), ("AppendEntries".into(), 598_000)];
    let waits = vec![wait("AppendEntries", 222), wait("GetState", 105), wait("expire", 153)];
    Finding::Hangs { node: NODE, calls, step: 0, now_us: 10_601_000, waits }
}

fn moment() -> KeyMoment {
    KeyMoment {
        step: 0,
        time_us: 0,
        node: NODE,
        deed: Deed::Answers(NodeId(2)),
        received: None,
        sent: None,
        details: Vec::new(),
        unchanged: String::new(),
        remarks: vec![Remark::LastToReturn("GetState".into())],
        handler: Some(HANDLER_LINE),
        line: Some(HANDLER_LINE),
        file: FILE,
        repeats: 1,
        is_key: true,
        states: Vec::new(),
    }
}

pub(super) fn sample(language: Language) -> Html {
    let (names, moment) = (Names { servers: 3, ..Names::default() }, moment());
    let caption = tr!(language, "A sample: how a missing Unlock is explained");
    html! {
        <figure class="go-sample">
            <figcaption>{ caption }</figcaption>
            <p>{ finding().wording(language, names) }</p>
            <p>
                <strong>{ moment.title(language, names) }</strong>
                { format!(" (raft.go:{HANDLER_LINE}) ") }
                <em>{ moment.remark(language, names) }</em>
            </p>
            <pre translate="no">{ CODE }</pre>
        </figure>
    }
}
