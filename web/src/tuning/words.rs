//! The texts of the search for better settings, in English and Indonesian.

use lockstep_core::lab::Names;
use lockstep_core::scenario::text::unscaled;
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use lockstep_core::tuning::{
    CRASHES, Crash, Metrics, Point, Report, ScriptUse, Stage, Timeouts, Unsearchable, Verdict,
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
const OFF_FRONT: Text = Text(
    " The front is faster, but leaves too little margin for lost heartbeats.",
    " Front lebih cepat, tetapi marginnya terlalu tipis bila heartbeat hilang.",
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
pub(super) fn timeouts(language: Language, timeouts: Timeouts) -> [String; 2] {
    let Timeouts { election_min_us, election_max_us, heartbeat_us } = timeouts;
    let [min, max, heartbeat] = [election_min_us, election_max_us, heartbeat_us]
        .map(|time_us| language.decimal(&unscaled(time_us, 3)));
    [format!("{min}–{max}\u{a0}ms"), format!("{heartbeat}\u{a0}ms")]
}

fn setting(language: Language, setting: Timeouts) -> String {
    let [range, heartbeat] = timeouts(language, setting);
    say!(
        language,
        "election timeout {range}, heartbeat {heartbeat}",
        "timeout pemilihan {range}, heartbeat {heartbeat}",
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
            "One run takes too many steps. Lower the load or the heartbeat rate.",
            "Simulasinya butuh terlalu banyak langkah. Kurangi beban atau laju heartbeat.",
        ),
    }
}

/// Returns the headline and a sentence on the search's state or verdict.
pub(super) fn status(language: Language, status: Status, report: Option<&Report>) -> [String; 2] {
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
    texts.map(|text| text.of(language).to_owned())
}

fn verdict(language: Language, report: &Report, verdict: Verdict) -> [String; 2] {
    let ([_, seeds], present) = (report.plan.seed_counts(), report.points[0].metrics());
    let own = summary(language, present);
    match verdict {
        Verdict::Recommended(index) => {
            let point = &report.points[index];
            let best = setting(language, point.timeouts);
            let its = summary(language, point.metrics());
            let mut sentence = say!(
                language,
                "On {seeds} seeds that the search never saw: {its}. Yours: {own}.",
                "Pada {seeds} seed yang tidak dipakai pencarian: {its}. Milik Anda: {own}.",
            );
            let is_thin = |it: &Point| it.on_front && !report.plan.has_margin(it.timeouts);
            if !point.on_front && report.points.iter().any(is_thin) {
                sentence += OFF_FRONT.of(language);
            }
            [say!(language, "Recommended: {best}", "Disarankan: {best}"), sentence]
        }
        Verdict::KeepPresent => [
            say!(language, "Keep yours: it is as good", "Pertahankan milik Anda: sama baiknya"),
            say!(
                language,
                "On {seeds} fresh seeds, no setting with a safe margin beats it beyond noise \
                 without being worse in the other metric. Yours: {own}.",
                "Pada {seeds} seed baru, tidak ada setelan bermargin aman yang jelas lebih \
                 baik tanpa memperburuk metrik lainnya. Milik Anda: {own}.",
            ),
        ],
        Verdict::NoneElects => [
            say!(language, "No recommendation", "Tidak ada saran"),
            say!(
                language,
                "Yours: {own}. No other setting is clearly better.",
                "Milik Anda: {own}. Tidak ada setelan lain yang jelas lebih baik.",
            ),
        ],
    }
}

/// Sums up a setting's metrics.
pub(super) fn summary(language: Language, metrics: &Metrics) -> String {
    let Some(outage) = metrics.outage_us.map(milliseconds) else {
        return no_leader(language, metrics);
    };
    let (needless, seconds) = (metrics.needless, metrics.watched_us / SECOND_US);
    let plural = if needless == 1 { "" } else { "s" };
    say!(
        language,
        "outage {outage}, {needless} needless election{plural} in {seconds}\u{a0}s",
        "downtime {outage}, {needless} pemilihan tak perlu dalam {seconds}\u{a0}s",
    )
}

/// Describes the longest outage of a setting, and warns of a thin margin.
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
    text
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

/// Says what the search has done with the scenario's script, if it has left anything out.
pub(super) fn script(language: Language, script: ScriptUse) -> Option<String> {
    let ScriptUse { kept, faults, run_specific, too_late } = script;
    let reasons = [
        (faults, Text("faults", "gangguan")),
        (run_specific, Text("choices that fit only one run", "intervensi khusus satu simulasi")),
        (too_late, Text("choices after the watched time", "intervensi setelah masa pengamatan")),
    ];
    let reasons = reasons.into_iter().filter(|(count, _)| *count > 0);
    let reasons: Vec<_> =
        reasons.map(|(count, text)| format!("{} ({count})", text.of(language))).collect();
    let list = Some(reasons.join(", ")).filter(|list| !list.is_empty())?;
    Some(say!(
        language,
        "Left out of your script: {list}. Kept: conditions and requests ({kept}).",
        "Tidak dipakai dari skrip Anda: {list}. Dipakai: kondisi dan permintaan ({kept}).",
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
             setting beats yours on fresh seeds beyond noise, and its timeout spans at least \
             {margin} heartbeats. Heartbeats are at least {heartbeat} apart.",
            "Pareto front berisi setelan yang tidak kalah pada kedua metrik sekaligus. \
             Setelan yang disarankan jelas mengungguli milik Anda pada seed baru, dan \
             timeout-nya sedikitnya {margin} heartbeat. Jarak heartbeat sedikitnya {heartbeat}.",
        ),
    ]
}

/// Describes a run that the search has opened.
pub(crate) fn opened(language: Language, names: Names, opened: Opened) -> String {
    let setting = setting(language, opened.timeouts);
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
