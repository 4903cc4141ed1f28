//! The sentences for the trace events and the queries of the PBFT lab.

use crate::labs::declared::dictionary::{Entry, event, question, statement};
use crate::words::text;

pub(super) const SENTENCES: &[Entry] = &[
    // Trace events.
    event(
        "request_proposed",
        text!(
            "{node} gives number {number} to “{request}” in view {view}.",
            "{node} memberi nomor {number} kepada “{request}” di view {view}."
        ),
    ),
    event(
        "pre_prepare_accepted",
        text!(
            "{node} accepts “{request}” as number {number} in view {view}.",
            "{node} menerima “{request}” sebagai nomor {number} di view {view}."
        ),
    ),
    event(
        "pre_prepare_refused",
        text!(
            "{node} refuses “{request}” as number {number}: the number is taken, or no client \
             signed it.",
            "{node} menolak “{request}” sebagai nomor {number}: nomornya sudah terpakai, atau \
             tanda tangan kliennya tidak sah."
        ),
    ),
    event(
        "request_prepared",
        text!(
            "{node} is prepared for “{request}” as number {number}, with votes from {quorum}.",
            "{node} prepared untuk “{request}” sebagai nomor {number}, dengan suara dari {quorum}."
        ),
    ),
    event(
        "request_decided",
        text!(
            "{node} has a quorum of commits for “{request}” as number {number}: {quorum}.",
            "{node} mendapat commit dari kuorum untuk “{request}” sebagai nomor {number}: {quorum}."
        ),
    ),
    event(
        "decision_adopted",
        text!(
            "{node} gets proof that number {number} is “{request}”: commits from {quorum}.",
            "{node} mendapat bukti bahwa nomor {number} adalah “{request}”: commit dari {quorum}."
        ),
    ),
    event(
        "request_executed",
        text!(
            "{node} executes number {number}: “{request}”.",
            "{node} menjalankan nomor {number}: “{request}”."
        ),
    ),
    event(
        "checkpoint_stable",
        text!(
            "{node}'s checkpoint at number {number} is stable, signed by {quorum}.",
            "Checkpoint {node} di nomor {number} stabil, ditandatangani oleh {quorum}."
        ),
    ),
    event(
        "state_installed",
        text!(
            "{node} installs the state after number {number}.",
            "{node} memasang state setelah nomor {number}."
        ),
    ),
    event(
        "primary_suspected",
        text!(
            "{node} has waited too long, and asks for view {view}.",
            "{node} terlalu lama menunggu, dan meminta view {view}."
        ),
    ),
    event(
        "view_change_joined",
        text!(
            "{node} joins {others} in asking for view {view}.",
            "{node} ikut meminta view {view} bersama {others}."
        ),
    ),
    event(
        "view_entered",
        text!(
            "{node} enters view {view}. Numbers carried over: {carried_over}.",
            "{node} memasuki view {view}. Ada {carried_over} nomor yang dibawa."
        ),
    ),
    event(
        "new_view_refused",
        text!(
            "{node} refuses view {view}: it does not follow from a quorum of view changes.",
            "{node} menolak view {view}: isinya tidak sesuai dengan pergantian view dari kuorum."
        ),
    ),
    // Queries.
    question("view", text!("Which view is {1} in?", "Di view berapa {1}?")),
    statement("view", text!("{1} is in view {answer}", "{1} berada di view {answer}")),
    question(
        "executed",
        text!("How many numbers has {1} executed?", "Berapa nomor yang sudah dijalankan {1}?"),
    ),
    statement(
        "executed",
        text!("numbers executed by {1}: {answer}", "{1} sudah menjalankan {answer} nomor"),
    ),
    question(
        "stable",
        text!("Where is {1}'s stable checkpoint?", "Di nomor berapa checkpoint stabil {1}?"),
    ),
    statement(
        "stable",
        text!("{1}'s stable checkpoint: {answer}", "checkpoint stabil {1}: {answer}"),
    ),
    question(
        "last_accepted",
        text!("Which request did {1} accept last?", "Permintaan mana yang terakhir diterima {1}?"),
    ),
    statement("last_accepted", text!("{1} has accepted {answer}", "{1} menerima {answer}")),
    statement(
        "last_accepted none",
        text!("{1} has accepted no request", "{1} belum menerima permintaan"),
    ),
    question(
        "last_executed",
        text!(
            "Which request did {1} execute last?",
            "Permintaan mana yang terakhir dijalankan {1}?"
        ),
    ),
    statement("last_executed", text!("{1} has executed {answer}", "{1} menjalankan {answer}")),
    statement(
        "last_executed none",
        text!("{1} has executed nothing", "{1} belum menjalankan apa pun"),
    ),
    question(
        "prepares",
        text!(
            "How many matching prepares does {1} have?",
            "Berapa prepare cocok yang dimiliki {1}?"
        ),
    ),
    statement(
        "prepares",
        text!("matching prepares at {1}: {answer}", "{1} punya {answer} prepare yang cocok"),
    ),
    question(
        "commits",
        text!("How many matching commits does {1} have?", "Berapa commit cocok yang dimiliki {1}?"),
    ),
    statement(
        "commits",
        text!("matching commits at {1}: {answer}", "{1} punya {answer} commit yang cocok"),
    ),
    question("primary", text!("Who is the primary?", "Siapa primary-nya?")),
    statement("primary", text!("{answer} is the primary", "{answer} menjadi primary")),
    question("agreed", text!("Do the honest replicas agree?", "Apakah replika jujur sepakat?")),
    statement("agreed yes", text!("the honest replicas agree", "replika jujur sepakat")),
    statement("agreed no", text!("the honest replicas disagree", "replika jujur tidak sepakat")),
    question("quorum", text!("How large is a quorum?", "Berapa besar kuorumnya?")),
    statement("quorum", text!("the quorum is {answer}", "kuorumnya {answer}")),
    question(
        "tolerated",
        text!("How many liars are tolerated?", "Berapa pembohong yang ditoleransi?"),
    ),
    statement("tolerated", text!("liars tolerated: {answer}", "{answer} pembohong ditoleransi")),
    question(
        "log_length",
        text!("How many numbers are decided?", "Berapa nomor yang sudah diputuskan?"),
    ),
    statement("log_length", text!("numbers decided: {answer}", "{answer} nomor sudah diputuskan")),
    question(
        "number",
        text!("Which request has number {1}?", "Permintaan mana yang bernomor {1}?"),
    ),
    statement("number", text!("number {1} is {answer}", "nomor {1} adalah {answer}")),
    statement("number none", text!("number {1} is open", "nomor {1} masih terbuka")),
    statement(
        "number several",
        text!("replicas disagree about number {1}", "replika tak sepakat soal nomor {1}"),
    ),
    question(
        "executed_by",
        text!("Who has executed {1}'s request?", "Siapa yang menjalankan permintaan {1}?"),
    ),
    statement(
        "executed_by",
        text!("{1}'s request is executed by: {answer}", "permintaan {1} dijalankan oleh: {answer}"),
    ),
    question(
        "number_of",
        text!("Which number does {1}'s request get?", "Berapa nomor permintaan {1}?"),
    ),
    statement(
        "number_of",
        text!("number of {1}'s request: {answer}", "nomor permintaan {1}: {answer}"),
    ),
    question(
        "replies",
        text!("How many matching replies does {1} have?", "Berapa balasan sama yang dimiliki {1}?"),
    ),
    statement(
        "replies",
        text!("matching replies at {1}: {answer}", "{1} punya {answer} balasan yang sama"),
    ),
    question("value", text!("What is the value of {1}?", "Berapa nilai {1}?")),
    statement("value", text!("{1} is {answer}", "{1} bernilai {answer}")),
    statement("value nothing", text!("{1} has no value", "{1} tidak punya nilai")),
];
