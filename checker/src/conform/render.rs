//! The result of a conformance test as text and as JSON.

use super::{Conformance, Ended, Failure};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Increased when a field changes its meaning or is removed.
const SCHEMA_VERSION: u32 = 1;
/// The number of failures shown in full.
const MAX_FAILURES: usize = 10;

/// The result as text for people.
#[must_use]
pub(crate) fn text(found: &Conformance, system: &str) -> String {
    let mut out = String::new();
    let sent = found.passed + found.failed.len() + found.unsupported.len();
    let verdict = match (&found.ended, found.failed.is_empty()) {
        (Some(ended), _) => describe_end(ended, sent),
        (None, false) => "does not conform".to_owned(),
        (None, true) if found.passed == 0 => "nothing was tested".to_owned(),
        (None, true) if found.unsupported.is_empty() && found.missing.is_empty() => "conforms".to_owned(),
        (None, true) => "conforms where it was tested".to_owned(),
    };

    let _ = writeln!(out, "{system}: {verdict}");
    let failed = found.failed.len();
    let unsupported = found.unsupported.len();
    let _ =
        write!(out, "  {} vectors: {} passed, {failed} failed, {unsupported} unsupported", found.vectors, found.passed);
    let rest = found.vectors - sent;
    let _ = if rest > 0 { writeln!(out, ", {rest} not sent") } else { writeln!(out) };

    for failure in found.failed.iter().take(MAX_FAILURES) {
        let _ = writeln!(out, "\n  vector {}, {}\n    sent {}", failure.vector, failure.cell, failure.question);
        for difference in &failure.differences {
            let _ = writeln!(out, "    {difference}");
        }
    }
    if found.failed.len() > MAX_FAILURES {
        let _ = writeln!(out, "\n  and {} more", found.failed.len() - MAX_FAILURES);
    }

    let mut whys: BTreeMap<&str, usize> = BTreeMap::new();
    found.unsupported.iter().for_each(|(_, why)| *whys.entry(why).or_default() += 1);
    for (why, count) in whys {
        let _ = writeln!(out, "  unsupported, {count}: {why}");
    }

    for missing in &found.missing {
        let _ = writeln!(out, "  no vector for {missing}");
    }

    out
}

fn describe_end(ended: &Ended, sent: usize) -> String {
    match ended {
        Ended::Dead(words) => format!("the process failed after {sent} vectors: {words}"),
        Ended::Hangs(time) => format!("no answer within {time:?}, after {sent} vectors"),
        Ended::Babbles(words) => format!("invalid answer after {sent} vectors: {words}"),
    }
}

#[derive(Serialize)]
struct ConformanceDocument<'a> {
    schema_version: u32,
    verdict: &'static str,
    system: &'a str,
    vectors: usize,
    passed: usize,
    failed: &'a [Failure],
    unsupported: Vec<Unsupported<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ended: Option<EndReport<'a>>,
    missing: &'a [String],
}

#[derive(Serialize)]
struct Unsupported<'a> {
    cell: &'a str,
    why: &'a str,
}

#[derive(Serialize)]
struct EndReport<'a> {
    how: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    words: Option<&'a str>,
}

/// The result as one JSON object.
#[must_use]
pub(crate) fn json(found: &Conformance, system: &str) -> String {
    let ended = found.ended.as_ref().map(|ended| match ended {
        Ended::Dead(words) => EndReport { how: "dead", words: Some(words) },
        Ended::Hangs(_) => EndReport { how: "hangs", words: None },
        Ended::Babbles(words) => EndReport { how: "babbles", words: Some(words) },
    });
    let unsupported = found.unsupported.iter();
    let report = ConformanceDocument {
        schema_version: SCHEMA_VERSION,
        verdict: found.verdict().word(),
        system,
        vectors: found.vectors,
        passed: found.passed,
        failed: &found.failed,
        unsupported: unsupported.map(|(cell, why)| Unsupported { cell, why }).collect(),
        ended,
        missing: &found.missing,
    };
    let mut text = serde_json::to_string_pretty(&report).unwrap_or_default();
    text.push('\n');
    text
}
