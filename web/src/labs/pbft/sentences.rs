//! The sentences for the trace events and the queries of the PBFT lab.

use crate::labs::declared::dictionary::{Entry, event, question, statement};

pub(super) const SENTENCES: &[Entry] = &[
    // Trace events.
    event(
        "request_proposed",
        "{node} gives number {number} to “{request}” in view {view}.",
        "{node} memberi nomor {number} kepada “{request}” di view {view}.",
    ),
    event(
        "pre_prepare_accepted",
        "{node} accepts “{request}” as number {number} in view {view}.",
        "{node} menerima “{request}” sebagai nomor {number} di view {view}.",
    ),
    event(
        "pre_prepare_refused",
        "{node} refuses “{request}” as number {number}: the number is taken, or no client \
         signed it.",
        "{node} menolak “{request}” sebagai nomor {number}: nomornya sudah terpakai, atau \
         tanda tangan kliennya tidak sah.",
    ),
    event(
        "request_prepared",
        "{node} is prepared for “{request}” as number {number}, with votes from {quorum}.",
        "{node} prepared untuk “{request}” sebagai nomor {number}, dengan suara dari {quorum}.",
    ),
    event(
        "request_decided",
        "{node} has a quorum of commits for “{request}” as number {number}: {quorum}.",
        "{node} mendapat commit dari kuorum untuk “{request}” sebagai nomor {number}: \
         {quorum}.",
    ),
    event(
        "decision_adopted",
        "{node} gets proof that number {number} is “{request}”: commits from {quorum}.",
        "{node} mendapat bukti bahwa nomor {number} adalah “{request}”: commit dari {quorum}.",
    ),
    event(
        "request_executed",
        "{node} executes number {number}: “{request}”.",
        "{node} menjalankan nomor {number}: “{request}”.",
    ),
    event(
        "checkpoint_stable",
        "{node}'s checkpoint at number {number} is stable, signed by {quorum}.",
        "Checkpoint {node} di nomor {number} stabil, ditandatangani oleh {quorum}.",
    ),
    event(
        "state_installed",
        "{node} installs the state after number {number}.",
        "{node} memasang state setelah nomor {number}.",
    ),
    event(
        "primary_suspected",
        "{node} has waited too long, and asks for view {view}.",
        "{node} terlalu lama menunggu, dan meminta view {view}.",
    ),
    event(
        "view_change_joined",
        "{node} joins {others} in asking for view {view}.",
        "{node} ikut meminta view {view} bersama {others}.",
    ),
    event(
        "view_entered",
        "{node} enters view {view}. Numbers carried over: {carried_over}.",
        "{node} memasuki view {view}. Ada {carried_over} nomor yang dibawa.",
    ),
    event(
        "new_view_refused",
        "{node} refuses view {view}: it does not follow from a quorum of view changes.",
        "{node} menolak view {view}: isinya tidak sesuai dengan pergantian view dari kuorum.",
    ),
    // Queries.
    question("view", "Which view is {1} in?", "Di view berapa {1}?"),
    statement("view", "{1} is in view {answer}", "{1} berada di view {answer}"),
    question(
        "executed",
        "How many numbers has {1} executed?",
        "Berapa nomor yang sudah dijalankan {1}?",
    ),
    statement(
        "executed",
        "numbers executed by {1}: {answer}",
        "{1} sudah menjalankan {answer} nomor",
    ),
    question(
        "stable",
        "Where is {1}'s stable checkpoint?",
        "Di nomor berapa checkpoint stabil {1}?",
    ),
    statement("stable", "{1}'s stable checkpoint: {answer}", "checkpoint stabil {1}: {answer}"),
    question(
        "last_accepted",
        "Which request did {1} accept last?",
        "Permintaan mana yang terakhir diterima {1}?",
    ),
    statement("last_accepted", "{1} has accepted {answer}", "{1} menerima {answer}"),
    statement("last_accepted none", "{1} has accepted no request", "{1} belum menerima permintaan"),
    question(
        "last_executed",
        "Which request did {1} execute last?",
        "Permintaan mana yang terakhir dijalankan {1}?",
    ),
    statement("last_executed", "{1} has executed {answer}", "{1} menjalankan {answer}"),
    statement("last_executed none", "{1} has executed nothing", "{1} belum menjalankan apa pun"),
    question(
        "prepares",
        "How many matching prepares does {1} have?",
        "Berapa prepare cocok yang dimiliki {1}?",
    ),
    statement(
        "prepares",
        "matching prepares at {1}: {answer}",
        "{1} punya {answer} prepare yang cocok",
    ),
    question(
        "commits",
        "How many matching commits does {1} have?",
        "Berapa commit cocok yang dimiliki {1}?",
    ),
    statement(
        "commits",
        "matching commits at {1}: {answer}",
        "{1} punya {answer} commit yang cocok",
    ),
    question("primary", "Who is the primary?", "Siapa primary-nya?"),
    statement("primary", "{answer} is the primary", "{answer} menjadi primary"),
    question("agreed", "Do the honest replicas agree?", "Apakah replika jujur sepakat?"),
    statement("agreed yes", "the honest replicas agree", "replika jujur sepakat"),
    statement("agreed no", "the honest replicas disagree", "replika jujur tidak sepakat"),
    question("quorum", "How large is a quorum?", "Berapa besar kuorumnya?"),
    statement("quorum", "the quorum is {answer}", "kuorumnya {answer}"),
    question("tolerated", "How many liars are tolerated?", "Berapa pembohong yang ditoleransi?"),
    statement("tolerated", "liars tolerated: {answer}", "{answer} pembohong ditoleransi"),
    question("log_length", "How many numbers are decided?", "Berapa nomor yang sudah diputuskan?"),
    statement("log_length", "numbers decided: {answer}", "{answer} nomor sudah diputuskan"),
    question("number", "Which request has number {1}?", "Permintaan mana yang bernomor {1}?"),
    statement("number", "number {1} is {answer}", "nomor {1} adalah {answer}"),
    statement("number none", "number {1} is open", "nomor {1} masih terbuka"),
    statement(
        "number several",
        "replicas disagree about number {1}",
        "replika tak sepakat soal nomor {1}",
    ),
    question(
        "executed_by",
        "Who has executed {1}'s request?",
        "Siapa yang menjalankan permintaan {1}?",
    ),
    statement(
        "executed_by",
        "{1}'s request is executed by: {answer}",
        "permintaan {1} dijalankan oleh: {answer}",
    ),
    question("number_of", "Which number does {1}'s request get?", "Berapa nomor permintaan {1}?"),
    statement("number_of", "number of {1}'s request: {answer}", "nomor permintaan {1}: {answer}"),
    question(
        "replies",
        "How many matching replies does {1} have?",
        "Berapa balasan sama yang dimiliki {1}?",
    ),
    statement(
        "replies",
        "matching replies at {1}: {answer}",
        "{1} punya {answer} balasan yang sama",
    ),
    question("value", "What is the value of {1}?", "Berapa nilai {1}?"),
    statement("value", "{1} is {answer}", "{1} bernilai {answer}"),
    statement("value nothing", "{1} has no value", "{1} tidak punya nilai"),
];
