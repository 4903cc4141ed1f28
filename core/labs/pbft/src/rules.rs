//! The rules of PBFT, and the trace events in which they fire. Sections are those of Castro and
//! Liskov's paper.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::protocol::Event;

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// The primary assigns a number.
        Assign = Row::new("assign", "ordering", "propose_next", "4.2"),
        /// A backup accepts a pre-prepare.
        Accept = Row::new("accept", "ordering", "on_pre_prepare", "4.2"),
        /// A backup refuses a pre-prepare.
        Refuse = Row::new("refuse", "ordering", "on_pre_prepare", "4.2"),
        /// A quorum of prepares.
        Prepare = Row::new("prepare", "ordering", "advance", "4.2"),
        /// A quorum of commits.
        Decide = Row::new("decide", "ordering", "advance", "4.2").minor(),
        /// Requests are executed in order.
        Execute = Row::new("execute", "state", "execute_next", "4.2"),
        /// A quorum makes a checkpoint stable.
        Stabilize = Row::new("stabilize", "state", "try_stabilize", "4.3"),
        /// A replica installs a stable state.
        Install = Row::new("install", "state", "on_state", "4.3"),
        /// A client waits for matching replies.
        MatchReplies = Row::new("match_replies", "client", "receive", "4.1"),
        /// A backup that waits too long leaves its view.
        Suspect = Row::new("suspect", "view_change", "leave_view", "4.4"),
        /// A replica joins f + 1 others.
        Join = Row::new("join", "view_change", "on_view_change", "4.5.2"),
        /// A new view keeps what was prepared.
        EnterView = Row::new("enter_view", "view_change", "enter_view", "4.4"),
        /// A backup checks a new view.
        RefuseView = Row::new("refuse_view", "view_change", "on_new_view", "4.4"),
        /// A replica adopts a forwarded decision.
        Adopt = Row::new("adopt", "catch_up", "on_decision", ""),
    }
}

/// Returns the rule that a trace event reports.
pub(super) const fn of(event: &Event) -> Rule {
    match event {
        Event::Proposed(_) => Rule::Assign,
        Event::Accepted(_) => Rule::Accept,
        Event::Refused(_) => Rule::Refuse,
        Event::Prepared(_) => Rule::Prepare,
        Event::Decided(_) => Rule::Decide,
        Event::Executed(..) => Rule::Execute,
        Event::Stabilized(_) => Rule::Stabilize,
        Event::Installed(_) => Rule::Install,
        Event::Suspected(_) => Rule::Suspect,
        Event::Joined(..) => Rule::Join,
        Event::Entered(..) => Rule::EnterView,
        Event::NewViewRefused(_) => Rule::RefuseView,
        Event::Adopted(_) => Rule::Adopt,
    }
}
