//! `--text`: each line of JSON about futures, for people. Made from the JSON, it says the same.

use lockstep_core::scenario::text::duration;
use serde_json::Value;

/// How many characters the bar of all futures has.
const BAR: u64 = 40;

/// What a line says.
pub(super) fn of(line: &Value) -> String {
    let [of, seeds, next] = ["of", "seeds", "next"].map(|field| words(&line[field]));
    let [time, after] = ["time_us", "after_us"].map(|field| seconds(&line[field]));
    match line["type"].as_str().unwrap_or_default() {
        "odds" => {
            let question = match line["faults"].is_null() {
                true => "Was it bad luck? Futures reseeded at each moment",
                false => "When did it become fragile? Futures with random faults after each moment",
            };
            let own =
                if line["in_the_run"] == true { "true in this run" } else { "false in this run" };
            format!("{question}.\nGoal: {of} ({own})\n")
        }
        "point" if line["step"].is_null() => format!("{:>25} {}", "other seeds", bar(line)),
        "point" => format!("{time:>12} step {:<7} {}", words(&line["step"]), bar(line)),
        "jump" => jump(line),
        "tally" => format!("Reseeded at {after}, answers to {} at {time}:\n", line["ask"]),
        "answer" => format!("{:>12} {}", words(&line["answer"]), bar(line)),
        "random" => {
            let faults = Some(words(&line["faults"])).filter(|faults| !faults.is_empty());
            let (faults, from) = (faults.as_deref().unwrap_or("none"), &line["from"]);
            format!("Looking for: {of}\nStarting at {after}, with seed {from}. Faults: {faults}")
        }
        "progress" => format!("Not found in {seeds} futures so far (--from {next})."),
        "nothing" => format!(
            "Not found in {seeds} futures with these faults. This is not a proof; continue with \
             --from {next}."
        ),
        "found" => found(line),
        _ => {
            let shape = match line["shape"].as_str() {
                // These futures all make the script's choices, so one of those may have decided it.
                Some("flat") if line["script"] == true => {
                    "With the scripted choices kept, the seed makes no difference.\n"
                }
                Some("flat") => "Every future ends the same way as this run.\n",
                Some("gradual") => "No single moment decided it.\n",
                _ => "",
            };
            let certain = line.get("certain").filter(|it| !it.is_null()).map(|it| {
                let (time, step) = (seconds(&it["time_us"]), &it["step"]);
                format!("From {time}, step {step}, every future ends the same way as this run.\n")
            });
            let shape = certain.as_deref().unwrap_or(shape);
            format!(
                "\n{shape}{} futures of this model; the counts are not real odds or a proof.",
                line["futures"]
            )
        }
    }
}

fn jump(line: &Value) -> String {
    let (time, step) = (seconds(&line["time_us"]), &line["step"]);
    let mut lines = vec![format!(
        "\nThe curve jumps from {} to {} at {time}, in step {step}:",
        line["from"], line["to"]
    )];
    for event in line["events"].as_array().into_iter().flatten() {
        let fields = ["node", "event", "choice", "timer", "note", "kind", "message"];
        let said: Vec<String> = fields.iter().filter_map(|it| event.get(it)).map(words).collect();
        lines.push(format!("  {}", said.join(" ")));
    }
    if let Some(by) = line.get("decided_by").filter(|by| !by.is_null()) {
        let [took, limit] = ["took_us", "limit_us"].map(|field| by[field].as_u64().map(duration));
        let ending = took.map_or_else(|| "was lost".to_owned(), |took| format!("took {took}"));
        let [below, above] = match limit {
            Some(limit) => [format!("Up to {limit}"), "Longer".to_owned()],
            None => ["If it arrives", "If it is lost"].map(str::to_owned),
        };
        let [shorter, longer] = [&by["shorter"], &by["longer"]].map(share);
        lines.push(format!("The outcome depended most on {}, which {ending}.", words(&by["what"])));
        lines.push(format!("{below}: {shorter}. {above}: {longer}."));
    }
    lines.extend(line["link"].as_str().map(|link| format!("The other outcome: {link}")));
    lines.join("\n")
}

fn found(line: &Value) -> String {
    let time = seconds(&line["time_us"]);
    let mut lines = vec![match line["needed"][0].is_null() {
        true => format!("The goal is reached by {time} without any fault."),
        false => format!(
            "Found with seed {}: the goal is reached at {time}. Steps to reproduce:",
            line["seed"]
        ),
    }];
    for one in line["needed"].as_array().into_iter().flatten() {
        lines.push(format!("{:>12}  {}", seconds(&one["time_us"]), words(&one["choice"])));
    }
    lines.push(line["link"].as_str().unwrap_or("The run is too long for a link.").to_owned());
    lines.join("\n")
}

fn share(of: &Value) -> String {
    format!("{} of {}", of["hits"], of["of"])
}

fn bar(line: &Value) -> String {
    let [hits, of] = ["hits", "of"].map(|field| line[field].as_u64().unwrap_or(1));
    let bar: String = (0..BAR).map(|at| if at * of < hits * BAR { '#' } else { '.' }).collect();
    format!("{bar} {}", share(line))
}

fn seconds(time_us: &Value) -> String {
    format!("{:.6} s", time_us.as_f64().unwrap_or_default() / 1e6)
}

/// A value without the signs of JSON.
fn words(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(values) => {
            let between = if value[0].is_array() { " | " } else { ", " };
            values.iter().map(words).collect::<Vec<_>>().join(between)
        }
        Value::Object(fields) => {
            let fields = fields.iter().map(|(name, value)| format!("{name} {}", words(value)));
            fields.collect::<Vec<_>>().join(", ")
        }
        other => other.to_string(),
    }
}
