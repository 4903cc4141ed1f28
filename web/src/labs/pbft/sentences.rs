//! The sentences for the trace events and the queries of the PBFT lab.

use crate::labs::declared::dictionary::{Entry, event, question, statement};
use crate::shared::words::text;

pub(super) const SENTENCES: &[Entry] = &[
    // Trace events.
    event("request_proposed", text!("{node} gives number {number} to “{request}” in view {view}.")),
    event(
        "pre_prepare_accepted",
        text!("{node} accepts “{request}” as number {number} in view {view}."),
    ),
    event(
        "pre_prepare_refused",
        text!(
            "{node} refuses “{request}” as number {number}: the number is taken, or no client \
             signed it."
        ),
    ),
    event(
        "request_prepared",
        text!("{node} is prepared for “{request}” as number {number}, with votes from {quorum}."),
    ),
    event(
        "request_decided",
        text!("{node} has a quorum of commits for “{request}” as number {number}: {quorum}."),
    ),
    event(
        "decision_adopted",
        text!("{node} gets proof that number {number} is “{request}”: commits from {quorum}."),
    ),
    event("request_executed", text!("{node} executes number {number}: “{request}”.")),
    event(
        "checkpoint_stable",
        text!("{node}'s checkpoint at number {number} is stable, signed by {quorum}."),
    ),
    event("state_installed", text!("{node} installs the state after number {number}.")),
    event("primary_suspected", text!("{node} has waited too long, and asks for view {view}.")),
    event("view_change_joined", text!("{node} joins {others} in asking for view {view}.")),
    event(
        "view_entered",
        text!("{node} enters view {view}. Numbers carried over: {carried_over}."),
    ),
    event(
        "new_view_refused",
        text!("{node} refuses view {view}: it does not follow from a quorum of view changes."),
    ),
    // Queries.
    question("view", text!("Which view is {1} in?")),
    statement("view", text!("{1} is in view {answer}")),
    question("executed", text!("How many numbers has {1} executed?")),
    statement("executed", text!("numbers executed by {1}: {answer}")),
    question("stable", text!("Where is {1}'s stable checkpoint?")),
    statement("stable", text!("{1}'s stable checkpoint: {answer}")),
    question("last_accepted", text!("Which request did {1} accept last?")),
    statement("last_accepted", text!("{1} has accepted {answer}")),
    statement("last_accepted none", text!("{1} has accepted no request")),
    question("last_executed", text!("Which request did {1} execute last?")),
    statement("last_executed", text!("{1} has executed {answer}")),
    statement("last_executed none", text!("{1} has executed nothing")),
    question("prepares", text!("How many matching prepares does {1} have?")),
    statement("prepares", text!("matching prepares at {1}: {answer}")),
    question("commits", text!("How many matching commits does {1} have?")),
    statement("commits", text!("matching commits at {1}: {answer}")),
    question("primary", text!("Who is the primary?")),
    statement("primary", text!("{answer} is the primary")),
    question("agreed", text!("Do the honest replicas agree?")),
    statement("agreed yes", text!("the honest replicas agree")),
    statement("agreed no", text!("the honest replicas disagree")),
    question("quorum", text!("How large is a quorum?")),
    statement("quorum", text!("the quorum is {answer}")),
    question("tolerated", text!("How many liars are tolerated?")),
    statement("tolerated", text!("liars tolerated: {answer}")),
    question("log_length", text!("How many numbers are decided?")),
    statement("log_length", text!("numbers decided: {answer}")),
    question("number", text!("Which request has number {1}?")),
    statement("number", text!("number {1} is {answer}")),
    statement("number none", text!("number {1} is open")),
    statement("number several", text!("replicas disagree about number {1}")),
    question("executed_by", text!("Who has executed {1}'s request?")),
    statement("executed_by", text!("{1}'s request is executed by: {answer}")),
    question("number_of", text!("Which number does {1}'s request get?")),
    statement("number_of", text!("number of {1}'s request: {answer}")),
    question("replies", text!("How many matching replies does {1} have?")),
    statement("replies", text!("matching replies at {1}: {answer}")),
    question("value", text!("What is the value of {1}?")),
    statement("value", text!("{1} is {answer}")),
    statement("value nothing", text!("{1} has no value")),
];
