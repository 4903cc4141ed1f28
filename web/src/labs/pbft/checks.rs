//! The words for the checks and the planted bugs of the PBFT lab.

use crate::labs::declared::dictionary::{Entry, entry};
use crate::words::{Text, text};

// The areas of the bugs.
const VOTES: Text = text!("Votes and quorums", "Suara dan kuorum");
const VIEWS: Text = text!("The contents of a new view", "Isi view baru");
const TIMERS: Text = text!("Timers and resending", "Timer dan pengiriman ulang");
const REPLIES: Text = text!("Replies to clients", "Balasan untuk klien");

pub(super) const CHECKS: &[Entry] = &[
    // Checks.
    entry("agreement", text!("Honest replicas agree", "Replika jujur sepakat")).about(text!(
        "Honest replicas execute the same requests in the same order, each once, and only those \
         that clients have sent.",
        "Replika jujur menjalankan permintaan yang sama dalam urutan yang sama, masing-masing \
         sekali, dan hanya yang dikirim klien."
    )),
    entry("certificate_real", text!("Certificates are real", "Sertifikat sah")).about(text!(
        "Each commit, execution and stable checkpoint rests on matching votes from a quorum of \
         different replicas.",
        "Tiap commit, eksekusi, dan checkpoint stabil didasari suara yang cocok dari kuorum \
         replika yang berbeda."
    )),
    entry("new_view_right", text!("New views keep decisions", "View baru menjaga keputusan"))
        .about(text!(
            "A view change reports all that is prepared, and a new view keeps every decided \
             request at its number.",
            "Pergantian view melaporkan semua yang prepared, dan view baru mempertahankan nomor \
             tiap permintaan yang sudah diputuskan."
        )),
    entry("view_timer", text!("Views get enough time", "View diberi cukup waktu")).about(text!(
        "A view timer runs only for a reason, and doubles with each view that fails.",
        "Timer view hanya berjalan jika ada alasannya, dan berlipat dua pada tiap view yang gagal."
    )),
    entry("result_right", text!("Clients accept true results", "Klien menerima hasil yang benar"))
        .about(text!(
            "A client accepts only the true result, and only from enough replicas.",
            "Klien hanya menerima hasil yang benar, dan hanya dari cukup banyak replika."
        )),
    entry("requests_served", text!("Clients are answered", "Klien dijawab")).about(text!(
        "Once faults stop, clients are answered, even while up to f replicas lie.",
        "Setelah gangguan berhenti, klien dijawab, sekalipun hingga f replika berbohong."
    )),
    // Bugs.
    entry(
        "repeated_votes_count",
        text!("A repeated vote counts again", "Suara yang berulang dihitung lagi"),
    )
    .about(text!(
        "One replica can then fill several seats of a quorum. From Hyperledger Fabric, issue 370.",
        "Satu replika lalu bisa mengisi beberapa kursi kuorum. Dari Hyperledger Fabric, issue 370."
    ))
    .area(VOTES),
    entry("quorum_ignores_size", text!("The quorum is always 2f + 1", "Kuorum selalu 2f + 1"))
        .about(text!(
            "With five or six replicas, two such quorums need not share an honest replica. From \
             Klaytn, issue 1403.",
            "Pada lima atau enam replika, dua kuorum seperti itu belum tentu beririsan di replika \
             jujur. Dari Klaytn, issue 1403."
        ))
        .area(VOTES),
    entry(
        "votes_match_any_request",
        text!("Votes match any request", "Suara cocok dengan permintaan apa pun"),
    )
    .about(text!(
        "A vote for A then also counts for B. From the implementation that ByzzFuzz tested.",
        "Suara untuk A lalu juga dihitung untuk B. Dari implementasi yang diuji ByzzFuzz."
    ))
    .area(VOTES),
    entry(
        "future_view_accepted",
        text!("A later view's pre-prepare is accepted", "Pre-prepare dari view mendatang diterima"),
    )
    .about(text!(
        "A replica that is not the primary can then assign numbers. From FISCO BCOS, pull request \
         5167.",
        "Replika yang bukan primary lalu bisa menetapkan nomor. Dari FISCO BCOS, pull request 5167."
    ))
    .area(VOTES),
    entry(
        "view_change_drops_prepared",
        text!(
            "A view change drops prepared requests",
            "Pergantian view membuang permintaan prepared"
        ),
    )
    .about(text!(
        "Another replica may already have executed them. From raijin, issue 8.",
        "Replika lain mungkin sudah menjalankannya. Dari raijin, issue 8."
    ))
    .area(VIEWS),
    entry("new_view_unchecked", text!("A new view is not checked", "View baru tidak diperiksa"))
        .about(text!(
            "A lying primary can then replace a decided request. From FISCO BCOS, pull request \
             5168.",
            "Primary yang berbohong lalu bisa mengganti permintaan yang sudah diputuskan. Dari \
             FISCO BCOS, pull request 5168."
        ))
        .area(VIEWS),
    entry(
        "bad_certificate_hides_good",
        text!("An invalid certificate hides valid ones", "Sertifikat tak sah menutupi yang sah"),
    )
    .about(text!(
        "A liar can then remove a prepared request from the new view. From Concord-BFT, pull \
         request 50.",
        "Pembohong lalu bisa menghapus permintaan prepared dari view baru. Dari Concord-BFT, pull \
         request 50."
    ))
    .area(VIEWS),
    entry(
        "view_change_sent_once",
        text!("A view change is sent only once", "Pergantian view hanya dikirim sekali"),
    )
    .about(text!(
        "If it is lost, the next view may never begin. From Hyperledger Fabric, issue 1917.",
        "Jika pesannya hilang, view berikutnya bisa tak pernah dimulai. Dari Hyperledger Fabric, \
         issue 1917."
    ))
    .area(TIMERS),
    entry(
        "view_timer_starts_early",
        text!("The view timer starts before a quorum", "Timer view mulai sebelum ada kuorum"),
    )
    .about(text!(
        "A lone replica then runs ahead from view to view. From Sawtooth PBFT, pull request 133.",
        "Replika yang sendirian lalu terus mendahului dari view ke view. Dari Sawtooth PBFT, pull \
         request 133."
    ))
    .area(TIMERS),
    entry(
        "view_timeout_never_grows",
        text!("The view timeout never grows", "Timeout view tak pernah bertambah"),
    )
    .about(text!(
        "On a slow network, every view then ends too early. From Nimiq, issue 53.",
        "Di jaringan yang lambat, tiap view lalu berakhir terlalu cepat. Dari Nimiq, issue 53."
    ))
    .area(TIMERS),
    entry(
        "decisions_not_forwarded",
        text!("Decisions are not forwarded", "Keputusan tidak diteruskan"),
    )
    .about(text!(
        "With fast reads, a lying primary can then keep a client waiting forever. From Berger, \
         Reiser and Bessani.",
        "Dengan baca cepat, primary yang berbohong lalu bisa membuat klien menunggu selamanya. \
         Dari Berger, Reiser, dan Bessani."
    ))
    .area(REPLIES),
    entry(
        "first_reply_believed",
        text!("A client believes the first reply", "Klien memercayai balasan pertama"),
    )
    .about(text!(
        "That reply may be a liar's. The PBFT paper asks for f + 1 that match.",
        "Balasan itu bisa saja dari pembohong. Makalah PBFT meminta f + 1 balasan yang sama."
    ))
    .area(REPLIES),
    entry(
        "old_view_changes_count",
        text!("Old view changes count", "View-change lama ikut dihitung"),
    )
    .about(text!(
        "A lying primary can replay them, and so drop what was decided since.",
        "Primary yang berbohong bisa memutarnya ulang, dan membuang keputusan sesudahnya."
    ))
    .area(VIEWS),
    entry(
        "any_request_resets_timer",
        text!("Any request restarts the view timer", "Permintaan apa pun mengulang timer view"),
    )
    .about(text!(
        "A primary can then censor one client, as long as it serves another.",
        "Primary lalu bisa menyensor satu klien, asalkan klien lain dilayani."
    ))
    .area(TIMERS),
];
