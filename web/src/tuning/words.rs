//! The texts of the search for better settings, in English and Indonesian.

use lockstep_core::lab::Names;
use lockstep_core::scenario::text::unscaled;
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use lockstep_core::tuning::{
    CRASHES, Crash, Metrics, Objection, Plan, Point, Report, Setting, Stage, Timeouts,
    Unsearchable, Verdict,
};

use crate::tuning::{Opened, Status};
use crate::words::number::grouped;
use crate::words::{Language, choose, say};

/// A fixed text, in English and in Indonesian.
#[derive(Clone, Copy, Debug)]
pub(super) struct Text(&'static str, &'static str);

impl Text {
    /// Returns the text in a language.
    pub(super) const fn of(self, language: Language) -> &'static str {
        choose!(language, self.0, self.1)
    }
}

pub(super) const BACK: Text = Text("Back to the results", "Kembali ke hasil");
pub(super) const STOP: Text = Text("Stop", "Hentikan");
pub(super) const AGAIN: Text = Text("Search again", "Cari lagi");
pub(super) const PROGRESS: Text = Text("Progress", "Kemajuan");
pub(super) const TRAFFIC: Text = Text("Heartbeat traffic", "Lalu lintas heartbeat");
pub(super) const OPEN_RUN: Text = Text("Open a run", "Buka simulasi");
pub(super) const APPLY: Text = Text("Use in my scenario", "Pakai di skenario saya");
pub(super) const COPY: Text = Text("Copy", "Salin");
pub(super) const SELECTED: Text = Text("Selected setting", "Setelan terpilih");
pub(super) const METHOD: Text = Text("How this is measured", "Cara mengukurnya");
pub(super) const YOURS: Text = Text("yours", "milik Anda");
pub(super) const RECOMMENDED: Text = Text("recommended", "disarankan");
pub(super) const FRONT: Text = Text("Pareto front", "Pareto front");
pub(super) const OTHERS: Text = Text("other settings", "setelan lain");
pub(super) const THIN: Text = Text("thin margin", "margin tipis");
pub(super) const TRADE_OFF: Text = Text("trade-off", "kompromi");
pub(super) const WORSE: Text = Text("worse on your script", "lebih buruk di skrip Anda");
pub(super) const NO_MAJORITY: Text =
    Text("a majority may not elect", "mayoritas bisa gagal memilih");
pub(super) const SCRIPT_COLUMN: Text = Text("Elections in your script", "Pemilihan di skrip Anda");
pub(super) const NOT_FRESH: Text = Text("search seeds", "seed pencarian");
pub(super) const X_AXIS: Text =
    Text("Outage after a leader crash", "Downtime setelah leader crash");
pub(super) const Y_AXIS: Text = Text("Needless elections an hour", "Pemilihan tak perlu per jam");
pub(super) const COLUMNS: [Text; 4] = [
    Text("Election timeout, heartbeat", "Timeout pemilihan, heartbeat"),
    Text("Outage", "Downtime"),
    Text("Needless elections/h", "Pemilihan tak perlu/jam"),
    Text("Heart\u{ad}beats/s", "Heart\u{ad}beat/s"),
];
pub(super) const CAVEAT: Text = Text(
    "The search knows only your scenario. If your real servers stall or lose messages, add that \
     first.",
    "Pencarian hanya mengenal skenario Anda. Jika server asli tersendat atau kehilangan pesan, \
     tambahkan itu dahulu.",
);
pub(super) const PLOT: Text = Text(
    "Plot of outage against needless elections. The table lists the same settings.",
    "Grafik downtime terhadap pemilihan tak perlu. Tabel memuat setelan yang sama.",
);

/// Writes a measured time in whole milliseconds.
pub(super) fn milliseconds(time_us: u64) -> String {
    let digits = grouped((time_us + MILLISECOND_US / 2) / MILLISECOND_US);
    // A line must not break between the groups of digits.
    format!("{}\u{a0}ms", digits.replace('\u{2009}', "\u{202f}"))
}

/// Writes a setting's range of election timeouts and its heartbeat interval, exactly.
fn timeouts(language: Language, timeouts: Timeouts) -> [String; 2] {
    let Timeouts { election_min_us, election_max_us, heartbeat_us } = timeouts;
    let [min, max, heartbeat] = [election_min_us, election_max_us, heartbeat_us]
        .map(|time_us| language.decimal(&unscaled(time_us, 3)));
    [format!("{min}–{max}\u{a0}ms"), format!("{heartbeat}\u{a0}ms")]
}

/// Lists a setting's switches, each after a comma.
fn switches(language: Language, setting: Setting) -> String {
    setting.switches.features().flat_map(|it| [", ", language.raft_setting(it)]).collect()
}

/// Writes a setting for a row of the table.
pub(super) fn label(language: Language, setting: Setting) -> String {
    timeouts(language, setting.timeouts).join(", ") + &switches(language, setting)
}

fn setting(language: Language, setting: Setting) -> String {
    let [range, heartbeat] = timeouts(language, setting.timeouts);
    let switches = switches(language, setting);
    say!(
        language,
        "election timeout {range}, heartbeat {heartbeat}{switches}",
        "timeout pemilihan {range}, heartbeat {heartbeat}{switches}",
    )
}

/// Names a limit on heartbeat traffic.
pub(super) fn traffic(language: Language, factor: u64) -> String {
    match factor {
        1 => say!(language, "no more than now", "tidak lebih dari sekarang"),
        _ => say!(language, "up to {factor} times", "hingga {factor} kali"),
    }
}

/// Labels the switch that lists every setting.
pub(super) fn show_all(language: Language, count: usize) -> String {
    say!(language, "List all {count} settings", "Tampilkan semua {count} setelan")
}

/// Says in how many runs a setting elected nobody.
pub(super) fn no_leader(language: Language, metrics: &Metrics) -> String {
    let Metrics { failed_runs, runs, .. } = metrics;
    say!(
        language,
        "no leader in {failed_runs} of {runs} runs",
        "tanpa leader pada {failed_runs} dari {runs} simulasi",
    )
}

/// Counts the settings that the plot cannot show.
pub(super) fn failed(language: Language, count: usize) -> String {
    say!(language, "no leader, not drawn: {count}", "tanpa leader, tidak digambar: {count}")
}

/// Explains why there is no search.
pub(super) const fn unsearchable(why: Unsearchable) -> Text {
    match why {
        Unsearchable::NoRaft => Text(
            "The search tunes Raft's timeouts, and this lab does not run Raft.",
            "Pencarian ini menyetel timeout Raft, sedangkan lab ini tidak menjalankan Raft.",
        ),
        Unsearchable::TooFewVoters => Text(
            "A cluster needs at least three voting servers to survive its leader's crash.",
            "Klaster butuh sedikitnya tiga server pemilih agar bertahan saat leader crash.",
        ),
        Unsearchable::TooSlow => Text(
            "The search needs timeouts, heartbeats and round trips of at most a minute.",
            "Timeout, heartbeat, dan round trip tidak boleh lebih dari satu menit.",
        ),
        Unsearchable::TooBusy => Text(
            "One run takes too many steps. Lower the load or the heartbeat rate, or shorten the \
             script.",
            "Simulasinya butuh terlalu banyak langkah. Kurangi beban atau laju heartbeat, atau \
             perpendek skrip.",
        ),
    }
}

/// Returns the headline and the paragraphs on the search's state or verdict.
pub(super) fn status(
    language: Language,
    status: Status,
    report: Option<&Report>,
) -> (String, Vec<String>) {
    let texts = match (status, report.map(|it| (it, it.stage))) {
        (_, Some((report, Stage::Done(result)))) => return verdict(language, report, result),
        (Status::Running, Some((_, Stage::Confirming))) => [
            Text("Checking on fresh seeds…", "Memeriksa dengan seed baru…"),
            Text(
                "The front and your setting run again, on seeds that the search has not seen.",
                "Front dan setelan Anda dijalankan lagi dengan seed yang belum dipakai.",
            ),
        ],
        (Status::Running, _) => [
            Text("Searching…", "Mencari…"),
            Text(
                "Short timeouts replace a crashed leader sooner, but also depose healthy ones.",
                "Timeout pendek lebih cepat mengganti leader yang crash, tetapi juga menurunkan \
                 leader yang sehat.",
            ),
        ],
        (Status::Stopped | Status::Done, _) => [
            Text("Stopped", "Dihentikan"),
            Text(
                "These are the results so far. A recommendation needs the check on fresh seeds.",
                "Ini hasil sejauh ini. Saran baru diberikan setelah pemeriksaan dengan seed baru.",
            ),
        ],
        (Status::Lost, _) => [
            Text("The search failed", "Pencarian gagal"),
            Text(
                "Its program did not load or has stopped. Check the connection and search again.",
                "Programnya tidak termuat atau berhenti. Periksa koneksi, lalu cari lagi.",
            ),
        ],
    };
    let [headline, sentence] = texts.map(|text| text.of(language).to_owned());
    (headline, vec![sentence])
}

fn verdict(language: Language, report: &Report, verdict: Verdict) -> (String, Vec<String>) {
    let own = summary(language, report.points[0].metrics());
    let mut paragraphs = vec![say!(language, "Yours: {own}.", "Milik Anda: {own}.")];
    let headline = match verdict {
        Verdict::Recommended(index) => {
            let point = &report.points[index];
            let (best, its) =
                (setting(language, point.setting()), summary(language, point.metrics()));
            paragraphs.insert(0, say!(language, "With it: {its}.", "Dengan ini: {its}."));
            say!(language, "Recommended: {best}", "Disarankan: {best}")
        }
        Verdict::KeepPresent => say!(
            language,
            "Found nothing better that is safe and costs nothing",
            "Tidak ditemukan yang lebih baik, aman, dan tanpa kerugian",
        ),
        Verdict::NoneElects => say!(language, "No recommendation", "Tidak ada saran"),
    };
    paragraphs.extend(report.trade_off.map(|index| trade_off(language, report, index)));
    (headline, paragraphs)
}

/// Names a setting that is steadier than the recommended or the present one, with its cost.
fn trade_off(language: Language, report: &Report, index: usize) -> String {
    let (point, other) = (&report.points[index], &report.points[report.recommended().unwrap_or(0)]);
    let (named, its) = (setting(language, point.setting()), summary(language, point.metrics()));
    let outages_us = point.metrics().outage_us.zip(other.metrics().outage_us);
    let cost = match outages_us.and_then(|(own, other)| own.checked_sub(other)).map(milliseconds) {
        Some(more) => say!(language, "for {more} more outage", "dengan tambahan downtime {more}"),
        None => say!(language, "at a cost", "dengan kerugian lain"),
    };
    say!(
        language,
        "Steadier, {cost}: {named}. With it: {its}.",
        "Lebih stabil, {cost}: {named}. Dengan ini: {its}.",
    )
}

/// Sums up a setting's metrics: the watched runs, the whole script, and the slowest majority.
fn summary(language: Language, metrics: &Metrics) -> String {
    let (needless, seconds) = (metrics.needless, metrics.watched_us / SECOND_US);
    let plural = if needless == 1 { "" } else { "s" };
    let mut text = match metrics.outage_us.map(milliseconds) {
        None => no_leader(language, metrics),
        Some(outage) => say!(
            language,
            "outage {outage}, {needless} needless election{plural} in {seconds}\u{a0}s without \
             faults",
            "downtime {outage}, {needless} pemilihan tak perlu dalam {seconds}\u{a0}s tanpa \
             gangguan",
        ),
    };
    let Metrics { runs, majority_failed_runs: failed, .. } = *metrics;
    if let Some(script) = metrics.script {
        let [elections, timed_out] = [script.elections, script.timed_out]
            .map(|total| language.tenths(script.tenths_per_run(total)));
        let leaderless = milliseconds(script.leaderless_us / script.runs);
        text += &say!(
            language,
            ". A run of your script averages {elections} elections, {leaderless} without a leader \
             and {timed_out} timed-out requests",
            ". Rata-rata skrip Anda: {elections} pemilihan, {leaderless} tanpa leader, dan \
             {timed_out} permintaan timeout",
        );
    }
    if failed > 0 {
        text += &say!(
            language,
            ". The slowest majority elects nobody in {failed} of {runs} runs",
            ". Mayoritas paling lambat gagal memilih pada {failed} dari {runs} simulasi",
        );
    }
    text
}

/// Describes the metrics of a setting, and why it cannot be recommended.
pub(super) fn remarks(language: Language, report: &Report, index: usize) -> String {
    let (point, margin) = (&report.points[index], report.plan.margin);
    let mut text = crate::words::capitalised(&summary(language, point.metrics())) + ".";
    if let Some(longest) = point.metrics().longest_outage_us.map(milliseconds) {
        text += &say!(language, " Longest outage: {longest}.", " Downtime terlama: {longest}.");
    }
    if !report.plan.has_margin(point.timeouts) {
        text += &say!(
            language,
            " Thin margin: the timeout spans fewer than {margin} heartbeats, so it is never \
             recommended.",
            " Margin tipis: timeout kurang dari {margin} heartbeat, jadi tidak pernah disarankan.",
        );
    }
    if lacks_time(point, &report.plan) {
        let round_trip = milliseconds(report.plan.round_trip_us);
        text += &say!(
            language,
            " A vote can take {round_trip}, which is longer than the shortest timeout.",
            " Pemungutan suara bisa butuh {round_trip}, lebih lama dari timeout terpendek.",
        );
    }
    text
}

/// Tells whether a majority may not elect because a timer can expire before its votes arrive.
fn lacks_time(point: &Point, plan: &Plan) -> bool {
    point.objection == Some(Objection::Majority)
        && point.timeouts.election_min_us < plan.round_trip_us
}

/// Says which seeds the plot shows.
pub(super) fn plotted_seeds(language: Language, report: &Report) -> String {
    let [seeds, _] = report.plan.seed_counts();
    say!(language, " on the search's {seeds} seeds", " pada {seeds} seed pencarian")
}

/// Captions the table.
pub(super) fn caption(language: Language, report: &Report) -> String {
    let [seeds, fresh] = report.plan.seed_counts();
    match report.points[0].fresh {
        Some(_) => {
            say!(language, "Measured on {fresh} fresh seeds", "Diukur pada {fresh} seed baru")
        }
        None => say!(
            language,
            "Measured on the search's {seeds} seeds",
            "Diukur pada {seeds} seed pencarian",
        ),
    }
}

/// Says how the scenario's script is run, unless it is empty.
pub(super) fn script(language: Language, plan: &Plan) -> Option<String> {
    let (length, kept) = (language.brief(plan.script_us?), plan.script.kept);
    Some(say!(
        language,
        "Every setting also runs your whole script for {length} s on many seeds, and is not \
         recommended if it does worse there. The watched runs keep only its conditions, short \
         stalls and requests ({kept}).",
        "Setiap setelan juga menjalankan seluruh skrip Anda selama {length} s pada banyak seed, \
         dan tidak disarankan bila hasilnya lebih buruk. Simulasi yang diamati hanya memakai \
         kondisi, jeda singkat, dan permintaannya ({kept}).",
    ))
}

/// Defines the metrics and the rule of the recommendation.
pub(super) fn method(language: Language, report: &Report) -> [String; 2] {
    let (plan, [seeds, _]) = (&report.plan, report.plan.seed_counts());
    let (watch, margin) = (language.brief(plan.watch_us), plan.margin);
    let heartbeat = milliseconds(plan.min_heartbeat_us);
    [
        say!(
            language,
            "Every setting runs on the same {seeds} seeds of your scenario, which the plot shows. \
             Each run is watched for {watch} s without a crash, so any election in it is \
             needless. {CRASHES} copies of it lose their leader: the outage is the mean time \
             until a majority has answered a new one.",
            "Setiap setelan dijalankan pada {seeds} seed yang sama dari skenario Anda; itulah \
             isi grafik. Simulasi diamati {watch} s tanpa crash, jadi setiap pemilihan di \
             dalamnya tidak perlu. {CRASHES} salinannya kehilangan leader: downtime adalah waktu \
             rata-rata sampai mayoritas menjawab leader baru.",
        ),
        say!(
            language,
            "The Pareto front is the settings that no other beats in both metrics. A recommended \
             setting beats yours on fresh seeds beyond noise, lets the slowest majority elect, \
             and its timeout spans at least {margin} heartbeats. Heartbeats are at least \
             {heartbeat} apart.",
            "Pareto front berisi setelan yang tidak kalah pada kedua metrik sekaligus. \
             Setelan yang disarankan jelas mengungguli milik Anda pada seed baru, mayoritas \
             paling lambat tetap bisa memilih, dan timeout-nya sedikitnya {margin} heartbeat. \
             Jarak heartbeat sedikitnya {heartbeat}.",
        ),
    ]
}

/// Describes a run that the search has opened.
pub(crate) fn opened(language: Language, names: Names, opened: Opened) -> String {
    let setting = setting(language, opened.setting);
    let Some(example) = opened.example else {
        return say!(
            language,
            "Your scenario now has {setting}.",
            "Skenario Anda kini memakai {setting}."
        );
    };
    let Some(Crash { node, outage_us, .. }) = example.crash else {
        return say!(
            language,
            "With {setting}, this run stays without a leader.",
            "Dengan {setting}, simulasi ini tetap tanpa leader.",
        );
    };
    let leader = names.name(node);
    let result = match outage_us.map(milliseconds) {
        Some(outage) => {
            say!(language, "the outage lasts {outage}", "downtime berlangsung {outage}")
        }
        None => say!(language, "nobody succeeds it", "tidak ada penggantinya"),
    };
    say!(
        language,
        "Leader {leader} is about to crash. With {setting}, {result}.",
        "Sebentar lagi leader {leader} crash. Dengan {setting}, {result}.",
    )
}
