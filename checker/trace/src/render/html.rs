//! The summary of a log as a page without scripts or other files. It is well-formed XML too.

use super::lifecycle::lifecycle;
use super::{headline, key_text, totals};
use crate::findings::Traced;
use crate::findings::summary::{FindingKind, LogSummary};
use selvedge_engine::__private::support::numbers::{grouped, plural};
use selvedge_render::THEME;
use selvedge_report::checklist::Finding;
use selvedge_report::report::code_spans;
use selvedge_spec::docgen::escape::xml;
use selvedge_spec::ir::{EntityId, System};
use std::fmt::Write as _;

const STYLE: &str = include_str!("style.css");

/// A page with the lifecycles and their counts.
#[must_use]
pub fn html(traced: &Traced, system: &System, log: &str) -> String {
    let summary = &traced.summary;
    let title = xml(&format!("{}, {log}", system.name));
    let mut out = format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n\
         <title>{title} (Selvedge)</title>\n<style>\n{THEME}{STYLE}</style>\n</head>\n<body>\n\
         <header><p class=\"brand\">Selvedge trace</p><h1>{title}</h1></header>\n<main>\n<section>\n"
    );

    let mut sentences: Vec<_> = totals(summary).into_iter().chain([headline(traced)]).collect();
    sentences.push(format!("{}, {} valid", plural(traced.lines, "line"), grouped(traced.read)));
    let _ = writeln!(out, "<div class=\"banner b-{}\">", traced.verdict().word());
    for sentence in sentences {
        let _ = writeln!(out, "<p>{}</p>", prose(&sentence));
    }
    out.push_str("</div>\n");

    for (index, totals) in summary.entities.iter().enumerate() {
        lifecycle(&mut out, system, EntityId(index), totals, summary);
    }
    out.push_str("</section>\n");

    kinds(&mut out, "Deviations", summary, summary.deviations());
    kinds(&mut out, "Lines that were not checked", summary, summary.unchecked());
    checks(&mut out, traced);
    out + "</main>\n</body>\n</html>\n"
}

/// Writes a section with the first finding of each kind. The id of an item is the target of the links from arrows.
fn kinds<'a>(
    out: &mut String,
    title: &str,
    summary: &LogSummary,
    kinds: impl Iterator<Item = &'a FindingKind> + Clone,
) {
    if kinds.clone().next().is_none() {
        return;
    }

    let _ = writeln!(out, "<section><h2>{title}</h2>\n<ul>");
    for kind in kinds {
        let example = &kind.example;
        let id = summary.kinds.iter().position(|other| std::ptr::eq(other, kind)).unwrap_or_default();
        let rows = if kind.rows > 0 { format!("{}, ", plural(kind.rows, "row")) } else { String::new() };
        let _ =
            write!(out, "<li id=\"kind-{id}\"><span class=\"label\">{rows}{}</span><div>", plural(kind.lines, "line"));

        let line = grouped(example.line);
        let _ = match example.entity.as_ref().zip(example.key.as_ref()) {
            Some((entity, key)) => {
                let [entity, key] = [entity, &key_text(key)].map(|text| xml(text));
                let [words, detail] = [&example.kind, &example.detail].map(|text| prose(text));
                write!(
                    out,
                    "<p><strong>{entity}: {words}</strong></p><p class=\"count\">Line {line}, {entity} <code>{key}</code>: {detail}</p>"
                )
            }
            None => write!(out, "<p>Line {line}: {}</p>", prose(&example.detail)),
        };
        out.push_str("</div></li>\n");
    }
    out.push_str("</ul></section>\n");
}

fn checks(out: &mut String, traced: &Traced) {
    out.push_str("<section><h2>Checks</h2>\n<ul>\n");
    for entry in traced.checklist.entries() {
        let (class, words) = match entry.finding {
            Finding::Established { .. } => ("good", "established"),
            Finding::Refuted { .. } => ("bad", "refuted"),
            Finding::LeftOut { .. } => ("faint", "left out"),
            Finding::NotExamined { .. } => ("warn", "incomplete"),
            Finding::Vacuous { .. } => ("warn", "vacuous"),
        };
        let [subject, detail] = [&entry.subject, entry.finding.detail()].map(prose);
        let _ = writeln!(out, "<li><span class=\"label {class}\">{words}</span><p>{subject}: {detail}</p></li>");
    }
    out.push_str("</ul>\n");

    if let Some(advice) = traced.summary.advice.as_ref().filter(|advice| !advice.options.is_empty()) {
        let _ = writeln!(out, "<p>These options probably fit: <code>{}</code></p>", xml(&advice.options.join(" ")));
    }
    for note in &traced.summary.notes {
        let _ = writeln!(out, "<p>{}</p>", prose(note));
    }
    out.push_str("</section>\n");
}

/// A text in which backticks mark code.
fn prose(text: &str) -> String {
    let span = |(is_code, part)| if is_code { format!("<code>{}</code>", xml(part)) } else { xml(part) };
    code_spans(text).into_iter().map(span).collect()
}
