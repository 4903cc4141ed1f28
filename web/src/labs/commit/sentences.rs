//! The sentences for the queries, requests and trace events of the commit lab.

use crate::labs::declared::dictionary::{Entry, brief, event, question, statement};
use crate::words::text;

pub(super) const SENTENCES: &[Entry] = &[
    // Queries
    question("disk", text!("What state is on {1}'s disk?", "Status apa yang ada di disk {1}?")),
    statement("disk", text!("{1}'s disk says {answer}", "disk {1} mencatat {answer}")),
    question("balance", text!("What is {1}'s balance?", "Berapa saldo {1}?")),
    statement("balance", text!("{1}'s balance is {answer}", "saldo {1} adalah {answer}")),
    question("locked", text!("Is {1}'s account locked?", "Apakah rekening {1} terkunci?")),
    statement("locked yes", text!("{1}'s account is locked", "rekening {1} terkunci")),
    statement("locked no", text!("{1}'s account is not locked", "rekening {1} tidak terkunci")),
    question(
        "refused",
        text!(
            "How many transactions has {1}'s lock refused?",
            "Berapa transaksi yang ditolak lock {1}?"
        ),
    ),
    statement(
        "refused",
        text!("refusals at {1}'s lock: {answer}", "penolakan oleh lock {1}: {answer}"),
    ),
    question("vote", text!("What has {1} voted for?", "Apa suara {1}?")),
    statement("vote", text!("{1}'s vote: {answer}", "suara {1}: {answer}")),
    question("outcome", text!("What is the outcome of T{1}?", "Apa hasil T{1}?")),
    statement("outcome", text!("T{1} has {answer}", "T{1} {answer}")),
    statement(
        "outcome undecided",
        text!("no participant has ended T{1}", "belum ada partisipan yang mengakhiri T{1}"),
    ),
    statement(
        "outcome split",
        text!("T{1} has both committed and aborted", "T{1} di-commit sekaligus di-abort"),
    ),
    question("decision", text!("What is the decision on T{1}?", "Apa keputusan untuk T{1}?")),
    statement(
        "decision",
        text!("the decision on T{1}: {answer}", "keputusan untuk T{1}: {answer}"),
    ),
    question(
        "logged",
        text!(
            "Is T{1}'s commit on the coordinator's disk?",
            "Apakah commit T{1} ada di disk koordinator?"
        ),
    ),
    statement(
        "logged yes",
        text!("the coordinator has a record of T{1}", "koordinator punya catatan T{1}"),
    ),
    statement(
        "logged no",
        text!("the coordinator has no record of T{1}", "koordinator tak punya catatan T{1}"),
    ),
    question(
        "told",
        text!("What is the client told about T{1}?", "Apa jawaban yang diterima klien untuk T{1}?"),
    ),
    statement("told", text!("the answer to T{1}: {answer}", "jawaban untuk T{1}: {answer}")),
    question("read", text!("Which balance does T{1} read?", "Saldo berapa yang dibaca T{1}?")),
    statement("read", text!("T{1} reads {answer}", "T{1} membaca {answer}")),
    statement("read nothing", text!("T{1} has read no balance", "T{1} belum membaca saldo")),
    question("in_doubt", text!("Who is in doubt?", "Siapa yang ragu?")),
    statement(
        "in_doubt",
        text!("the participants in doubt are {answer}", "yang ragu adalah {answer}"),
    ),
    statement("in_doubt nobody", text!("nobody is in doubt", "tidak ada yang ragu")),
    question(
        "doubters",
        text!("How many participants are in doubt?", "Berapa partisipan yang ragu?"),
    ),
    statement(
        "doubters",
        text!("the number of participants in doubt is {answer}", "{answer} partisipan ragu"),
    ),
    question(
        "refusals",
        text!("How many refusals have locks caused?", "Berapa penolakan yang disebabkan lock?"),
    ),
    statement(
        "refusals",
        text!("the number of refusals is {answer}", "terjadi {answer} penolakan"),
    ),
    question("total", text!("How much money is there in all?", "Berapa total uangnya?")),
    statement("total", text!("the accounts hold {answer} in all", "total uangnya {answer}")),
    question("adds_up", text!("Does the money add up?", "Apakah jumlah uangnya cocok?")),
    statement("adds_up yes", text!("the money adds up", "jumlah uangnya cocok")),
    statement("adds_up no", text!("the money does not add up", "jumlah uangnya tidak cocok")),
    // Requests and trace events
    brief("spread", text!("{from} pays out {amount}", "{from} membagikan {amount}")),
    brief("pay", text!("{from} pays {amount} to {to}", "{from} bayar {amount} ke {to}")),
    brief("read", text!("{node} reads {account}", "{node} membaca {account}")),
    event(
        "spread",
        text!(
            "{node} is asked to move {amount} from {from} to all other accounts.",
            "{node} diminta memindahkan {amount} dari {from} ke semua rekening lain."
        ),
    ),
    event(
        "pay",
        text!(
            "{node} is asked to move {amount} from {from} to {to}.",
            "{node} diminta memindahkan {amount} dari {from} ke {to}."
        ),
    ),
    event(
        "read",
        text!(
            "{node} is asked to read the balance of {account}.",
            "{node} diminta membaca saldo {account}."
        ),
    ),
    event(
        "voted_yes",
        text!(
            "{node} locks its account and votes yes on {transaction}.",
            "{node} mengunci rekeningnya dan bersuara ya untuk {transaction}."
        ),
    ),
    event(
        "refused_at_lock",
        text!(
            "{node} refuses {transaction}, because {holder} holds its lock.",
            "{node} menolak {transaction}, karena lock-nya dipegang {holder}."
        ),
    ),
    event(
        "refused_for_funds",
        text!(
            "{node} refuses {transaction}, because its balance is too low.",
            "{node} menolak {transaction}, karena saldonya kurang."
        ),
    ),
    event(
        "all_voted_yes",
        text!(
            "The coordinator has every yes vote on {transaction}, and sends pre-commit.",
            "Koordinator punya semua suara ya untuk {transaction}, dan mengirim pre-commit."
        ),
    ),
    event(
        "decided",
        text!(
            "The coordinator decides that {transaction} is {outcome}.",
            "Koordinator memutuskan bahwa {transaction} {outcome}."
        ),
    ),
    event(
        "commit_point",
        text!(
            "The commit of {transaction} reaches the coordinator's disk: no crash can undo it.",
            "Commit {transaction} sampai di disk koordinator: crash tak bisa lagi membatalkannya."
        ),
    ),
    event(
        "presumed_abort",
        text!(
            "The coordinator has no record of {transaction}, so it answers abort.",
            "Koordinator tak punya catatan {transaction}, jadi ia menjawab abort."
        ),
    ),
    event(
        "gave_up",
        text!(
            "The coordinator times out, and leaves {transaction} to the participants.",
            "Koordinator mengalami timeout, dan menyerahkan {transaction} kepada partisipan."
        ),
    ),
    event(
        "record_dropped",
        text!(
            "The coordinator drops its record of {transaction}.",
            "Koordinator membuang catatan {transaction}."
        ),
    ),
    event(
        "decision_overdue",
        text!(
            "{node} has waited too long for the decision on {transaction}.",
            "{node} sudah terlalu lama menunggu keputusan untuk {transaction}."
        ),
    ),
    event(
        "terminated",
        text!(
            "{node} decides from the states that it knows that {transaction} is {outcome}.",
            "Dari status yang diketahuinya, {node} memutuskan bahwa {transaction} {outcome}."
        ),
    ),
    event(
        "took_over",
        text!(
            "{node} takes over {transaction}, and starts ballot {ballot}.",
            "{node} mengambil alih {transaction}, dan memulai ballot {ballot}."
        ),
    ),
    event(
        "decision_proposed",
        text!(
            "In ballot {ballot}, {node} proposes that {transaction} is {outcome}.",
            "Pada ballot {ballot}, {node} mengusulkan agar {transaction} {outcome}."
        ),
    ),
    event(
        "decision_chosen",
        text!(
            "A majority has accepted ballot {ballot}, so {node} learns that {transaction} is \
             {outcome}.",
            "Mayoritas menerima ballot {ballot}, jadi {node} tahu bahwa {transaction} {outcome}."
        ),
    ),
    event(
        "finished",
        text!("{transaction} has {outcome} at {node}.", "{transaction} {outcome} di {node}."),
    ),
    event(
        "client_told",
        text!(
            "{node} gets its answer to {transaction}: {answer}.",
            "{node} menerima jawaban untuk {transaction}: {answer}."
        ),
    ),
    event(
        "votes_requested",
        text!(
            "The coordinator has the first vote on {transaction}, and asks for the others.",
            "Koordinator menerima suara pertama untuk {transaction}, dan meminta yang lain."
        ),
    ),
    event(
        "reply_counted",
        text!(
            "The coordinator has replies on {transaction} from {replies}, and waits for more.",
            "Koordinator punya balasan untuk {transaction} dari {replies}, dan menunggu yang lain."
        ),
    ),
    event(
        "precommit_recorded",
        text!(
            "{node} records that all have voted yes on {transaction}.",
            "{node} mencatat bahwa semua bersuara ya untuk {transaction}."
        ),
    ),
    event(
        "decision_shared",
        text!(
            "{node} answers that {transaction} is {outcome}.",
            "{node} menjawab bahwa {transaction} {outcome}."
        ),
    ),
    event(
        "aborted_unasked",
        text!(
            "{node} aborts {transaction} when asked, because it has not voted yet.",
            "{node} membatalkan {transaction} saat ditanya, karena belum bersuara."
        ),
    ),
    event(
        "doubt_reported",
        text!(
            "{node} cannot tell the outcome of {transaction}, because it is in doubt too.",
            "{node} tak bisa memberi tahu hasil {transaction}, karena ia juga ragu."
        ),
    ),
    event(
        "ballot_promised",
        text!(
            "{node} promises ballot {ballot} for {transaction}.",
            "{node} berjanji untuk ballot {ballot} pada {transaction}."
        ),
    ),
    event(
        "vote_cast",
        text!(
            "In ballot {ballot}, {node} votes that {transaction} is {outcome}.",
            "Pada ballot {ballot}, {node} memberi suara agar {transaction} {outcome}."
        ),
    ),
    event(
        "ballot_refused",
        text!(
            "{node} refuses a ballot for {transaction}, because it has promised {promised}.",
            "{node} menolak ballot untuk {transaction}, karena sudah berjanji untuk {promised}."
        ),
    ),
];
