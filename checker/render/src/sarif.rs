//! The report as SARIF 2.1.0, for code scanning. All systems share one run, because some readers accept only one run
//! for each tool.

use crate::repository::path_in_repository;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use selvedge_report::checklist::Finding;
use selvedge_report::report::phrases::{field_change, on_one_line, reason, sizes};
use selvedge_report::report::source_line::SourceLine;
use selvedge_report::report::{PathPart, Report, RuleReport, StepReport, Wording, abridged};
use selvedge_report::rules::Kind;
use selvedge_report::verdict::Verdict;
use serde_json::{Value, json};

/// The identifier of the result for an exploration that is not complete.
const EXPLORATION: &str = "builtin/exploration";

/// The address of the format's schema.
const SCHEMA: &str = "https://json.schemastore.org/sarif-2.1.0.json";

/// All reports as one log.
#[must_use]
pub fn sarif(verdict: Verdict, reports: &[Report]) -> String {
    let mut rules = RuleIndex::default();
    let mut results = Vec::new();
    for report in reports {
        for rule in &report.rules {
            let index = rules.add_rule(report, rule);
            results.extend(result(report, rule, index));
        }
    }
    for report in reports {
        results.extend(undecided(report, &mut rules));
    }

    let invocation = json!({
        "executionSuccessful": true,
        "exitCode": verdict.exit() as u8,
        "toolExecutionNotifications": reports.iter().filter_map(notification).collect::<Vec<_>>(),
    });
    log(&rules.descriptors, &invocation, &results, &reports.iter().map(check).collect::<Vec<_>>())
}

/// A log with one run.
pub(super) fn log(rules: &[Value], invocation: &Value, results: &[Value], checks: &[Value]) -> String {
    let log = json!({
        "$schema": SCHEMA,
        "version": "2.1.0",
        "runs": [{
            "tool": { "driver": { "name": "selvedge", "semanticVersion": env!("CARGO_PKG_VERSION"), "rules": rules } },
            "invocations": [invocation],
            "columnKind": "unicodeCodePoints",
            "results": results,
            "properties": { "checks": checks },
        }],
    });
    format!("{log:#}\n")
}

/// The verdict of one check, with all that it does not cover.
fn check(report: &Report) -> Value {
    let checklist = report.checklist();
    let gaps = checklist.entries().iter();
    let gaps = gaps.filter(|entry| matches!(entry.finding, Finding::NotExamined { .. } | Finding::LeftOut { .. }));
    json!({
        "system": report.system,
        "bound": report.bound.word(),
        "verdict": report.verdict,
        "scope": sizes(report),
        "gaps": gaps.collect::<Vec<_>>(),
    })
}

/// The list of distinct rules that SARIF requires. Results refer to a rule by its index in the list.
#[derive(Default)]
struct RuleIndex {
    descriptors: Vec<Value>,
}

impl RuleIndex {
    /// Returns the index of the rule that represents complete explorations, and adds it if it is new.
    fn add_exploration(&mut self) -> usize {
        self.add(json!({
            "id": EXPLORATION,
            "name": "exploration",
            "shortDescription": { "text": "complete exploration" },
            "fullDescription": { "text": "The checker explores every world within the bound." },
            "help": { "text": "A rule is incomplete if it has no proof, or if a limit has ended the search of its bound. The text report ends with the next step." },
            "defaultConfiguration": { "level": "warning" },
        }))
    }

    /// Returns the index of a rule of a report, and adds it if it is new.
    fn add_rule(&mut self, report: &Report, rule: &RuleReport) -> usize {
        self.add(descriptor(&rule_id(report, rule), rule))
    }

    fn add(&mut self, descriptor: Value) -> usize {
        if let Some(index) = self.descriptors.iter().position(|known| known["id"] == descriptor["id"]) {
            return index;
        }
        self.descriptors.push(descriptor);
        self.descriptors.len() - 1
    }
}

/// The identifier of a rule. It contains the system's name, because two systems may declare rules of one name.
fn rule_id(report: &Report, rule: &RuleReport) -> String {
    match rule.kind {
        Kind::Builtin => format!("builtin/{}", rule.name),
        _ => format!("{}/{}", report.system, rule.name),
    }
}

fn descriptor(id: &str, rule: &RuleReport) -> Value {
    let title = format!("{} {}", rule.kind.word(), rule.name);
    let help = help(rule);
    json!({
        "id": id,
        "name": rule.name,
        "shortDescription": { "text": title },
        "fullDescription": { "text": if rule.says.is_empty() { title.clone() } else { on_one_line(&rule.says) } },
        "help": { "text": help },
        "defaultConfiguration": { "level": if rule.kind == Kind::Hazard { "note" } else { "error" } },
        "properties": { "kind": rule.kind },
    })
}

fn help(rule: &RuleReport) -> String {
    let claim = match rule.kind {
        Kind::Builtin => "A built-in rule: it holds of every system.",
        Kind::Always => "Declared `always`: it holds in every world, or at every step, within the bound.",
        Kind::Never => "Declared `never`: no world, or no step, within the bound satisfies it.",
        Kind::Reach => "Declared `reach`: some world, or some step, within the bound satisfies it.",
        Kind::Eventually => "Declared `eventually`: every fair run within the bound satisfies the rule.",
        Kind::Hazard => "A hazard: a danger that the declaration permits. The code flow is a path to it.",
    };
    format!("{} {claim}", on_one_line(&rule.says)).trim().to_owned()
}

/// The result for a rule that does not hold or for a hazard that was found.
fn result(report: &Report, rule: &RuleReport, index: usize) -> Option<Value> {
    let (level, message) = match (rule.verdict, rule.kind) {
        (Verdict::Holds, Kind::Hazard) => ("note", "The declaration permits this hazard.".to_owned()),
        // `undecided` writes one result for all incomplete rules.
        (Verdict::Holds | Verdict::Incomplete, _) => return None,
        (Verdict::Violated, _) => ("error", [vec![reason(report, rule)], rule.closing_sentences()].concat().join(" ")),
        (Verdict::Vacuous, _) => ("warning", reason(report, rule)),
    };
    // Readers with little space show only the first sentence, so it says what the rule is about.
    let claim =
        if rule.says.is_empty() { format!("{} {}.", rule.kind.word(), rule.name) } else { on_one_line(&rule.says) };
    let id = rule_id(report, rule);
    let mut result = json!({
        "ruleId": id,
        "ruleIndex": index,
        "level": level,
        "message": { "text": format!("{claim} {message} ({} {}, {}, bound {})", rule.kind.word(), rule.name, report.system, report.bound) },
        "locations": [{ "physicalLocation": physical(report, &report.deciding_line(rule)) }],
        "relatedLocations": [{
            "id": 1,
            "message": { "text": "the rule" },
            "physicalLocation": physical(report, &report.rule_line(rule)),
        }],
        // `v1` is the same for two systems that violate one built-in rule. `v2` tells them apart.
        "partialFingerprints": {
            "selvedgeRule/v1": format!("{id}/{}", report.bound),
            "selvedgeRule/v2": format!("{}/{}/{} {}", report.system, report.bound, rule.kind.word(), rule.name),
        },
        "properties": {
            "bound": report.bound.word(),
            "verdict": rule.verdict,
            "worldsExercised": rule.worlds_exercised,
        },
    });
    if let Some(path) = rule.path.as_ref().filter(|path| !path.is_empty()) {
        result["codeFlows"] = json!([{ "threadFlows": [{ "locations": flow(report, path) }] }]);
    }
    Some(result)
}

/// One result for all rules that are neither proved nor refuted.
fn undecided(report: &Report, rules: &mut RuleIndex) -> Option<Value> {
    let (reason, names) = report.unfinished()?;
    let names = names.join(", ");
    let text = format!(
        "The check is incomplete: {reason}. Incomplete rules: {names} ({}, bound {})",
        report.system, report.bound
    );
    let (line, text_of_line) = report.declaration.line(report.declaration.system.name.at);
    let place = SourceLine { path: &report.path, line, text: text_of_line.to_owned() };
    Some(json!({
        "ruleId": EXPLORATION,
        "ruleIndex": rules.add_exploration(),
        "level": "warning",
        "message": { "text": text },
        "locations": [{ "physicalLocation": physical(report, &place) }],
        "partialFingerprints": { "selvedgeRule/v2": format!("{}/{}/exploration", report.system, report.bound) },
        "properties": { "bound": report.bound.word(), "verdict": Verdict::Incomplete },
    }))
}

/// The locations of an abridged path. GitHub refuses a whole log if one flow has more than 10,000.
fn flow(report: &Report, path: &[StepReport]) -> Vec<Value> {
    let wording = Wording::new(report, path);
    let mut shown: Vec<(usize, &StepReport, String)> = Vec::new();
    for part in abridged(path) {
        match part {
            PathPart::Step(number, step) => shown.push((number, step, step_text(&wording, step))),
            // The hidden steps have no place in the declaration, so the step before them mentions them.
            PathPart::Repeats(sentence) if let Some((_, _, text)) = shown.last_mut() => {
                *text = format!("{}. {sentence}", text.trim_end_matches('.'));
            }
            PathPart::Repeats(_) => {}
        }
    }

    let locations = shown.into_iter().map(|(number, step, text)| {
        let mut location = json!({ "message": { "text": text } });
        if let Some(place) = report.step_line(step) {
            location["physicalLocation"] = physical(report, &place);
        }
        json!({ "executionOrder": number, "location": location })
    });
    locations.collect()
}

fn step_text(wording: &Wording<'_>, step: &StepReport) -> String {
    let call = format!("{} → {}", wording.call(step), wording.result(step));
    std::iter::once(call).chain(step.all_changes().iter().map(field_change)).collect::<Vec<_>>().join("; ")
}

/// The region of a line without its indentation.
fn physical(report: &Report, place: &SourceLine<'_>) -> Value {
    let number = place.line.max(1);
    let line = report.declaration.text.lines().nth(number - 1).unwrap_or(&place.text).trim_end();
    let snippet = line.trim_start();
    let end = line.chars().count() + 1;
    json!({
        "artifactLocation": { "uri": uri(&path_in_repository(place.path)) },
        "region": {
            "startLine": number,
            "startColumn": end - snippet.chars().count(),
            "endLine": number,
            "endColumn": end,
            "snippet": { "text": snippet },
        },
    })
}

const ESCAPED_IN_PATHS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'/');

/// A path as a URI reference. Relative paths stay relative to the root of the sources.
pub(super) fn uri(path: &str) -> String {
    let path = path.replace('\\', "/");
    let path = path.strip_prefix("./").unwrap_or(&path);
    let scheme = if path.starts_with('/') { "file://" } else { "" };
    format!("{scheme}{}", utf8_percent_encode(path, ESCAPED_IN_PATHS))
}

fn notification(report: &Report) -> Option<Value> {
    let reason = report.incomplete.as_ref()?;
    let text = format!("{}, bound {}: incomplete: {reason}", report.system, report.bound);
    Some(json!({ "level": "warning", "message": { "text": text } }))
}

#[cfg(test)]
mod tests {
    use crate::sarif::uri;

    #[test]
    fn paths_are_uri_references() {
        assert_eq!(uri("./model/a b.life"), "model/a%20b.life");
        assert_eq!(uri("/tmp/ü.life"), "file:///tmp/%C3%BC.life");
    }
}
