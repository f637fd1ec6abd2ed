//! The summary of a log as a page without scripts or other files. It is well-formed XML too.

use super::{headline, key_text, totals};
use crate::findings::Traced;
use crate::findings::summary::{EntityTotals, FindingKind, LogSummary};
use selvedge_engine::checklist::Finding;
use selvedge_engine::report::{THEME, code_spans};
use selvedge_engine::support::numbers::{grouped, plural};
use selvedge_spec::docgen::escape::xml;
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks, Edge, Node, NodeKind};
use selvedge_spec::ir::{EntityId, StateId, System};
use std::fmt::Write as _;

const STYLE: &str = include_str!("style.css");

/// A lifecycle is drawn twice, across and downwards. This is the greatest width in pixels at which the page shows the
/// first. Beyond it, the class `listed` makes the style sheet show the second.
const WIDEST: u64 = 1_290;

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

/// Draws the lifecycle of an entity with the counts of a log. An arrow that nobody declared links to its *kind*:
/// the item further down the page that sums up all such findings.
fn lifecycle(out: &mut String, system: &System, id: EntityId, totals: &EntityTotals, summary: &LogSummary) {
    let mut diagram = Diagram::new(system, id, AnyState::Each);
    let mut marks = DiagramMarks::default();
    let arrows = counted_arrows(&mut diagram, &mut marks, totals, summary);
    let max_count = arrows.iter().map(|arrow| arrow.count).max().unwrap_or(0);

    for CountedArrow { mut edge, count } in arrows {
        // Only changes of state are counted.
        if edge.from != edge.to {
            edge.step = edge.step.take().map(|name| format!("{name} × {}", grouped(count)));
        }
        diagram.edges.push(edge);
    }
    for (node, total) in diagram.nodes.iter_mut().zip(&totals.states) {
        node.name = format!("{} · {}", total.state, grouped(total.rows));
    }

    let unknown = if totals.unknown == 0 {
        String::new()
    } else {
        format!(" The last state of {} is unknown.", plural(totals.unknown, "row"))
    };
    let _ = writeln!(
        out,
        "<h2>{}</h2>\n<p class=\"count\">Each arrow says how often a row took it, and each state how many rows end there.{unknown}</p>\n{}",
        xml(&totals.entity),
        figure(&diagram.figure(&format!("e{}", id.0), &marks), max_count)
    );
}

/// An arrow, with the number of times that a row took it.
struct CountedArrow {
    edge: Edge,
    count: u64,
}

/// Takes the arrows out of a diagram, and adds one for each move of the log that has none. If such a move is a
/// deviation, `marks` gets a link from its arrow to its kind.
fn counted_arrows(
    diagram: &mut Diagram,
    marks: &mut DiagramMarks,
    totals: &EntityTotals,
    summary: &LogSummary,
) -> Vec<CountedArrow> {
    let mut arrows: Vec<_> =
        take_merged_edges(diagram).into_iter().map(|edge| CountedArrow { edge, count: 0 }).collect();
    for total in &totals.moves {
        let from = find_or_add_node(diagram, total.change.from, NodeKind::Start);
        let to = find_or_add_node(diagram, total.change.to, NodeKind::End);
        if let Some(declared) = arrows.iter_mut().find(|arrow| (arrow.edge.from, arrow.edge.to) == (from, to)) {
            declared.count = total.count;
            continue;
        }

        // A move that is neither declared nor a deviation stands for steps that no line shows.
        let deviation = summary.kinds.iter().position(|kind| kind.undeclared == Some(total.change));
        let name = if deviation.is_some() { "undeclared" } else { "several steps" };
        if let Some(position) = deviation {
            let link = (format!("#kind-{position}"), summary.kinds[position].example.kind.clone());
            marks.links.insert(arrows.len(), link);
        }
        let edge = Edge { from, to, step: Some(name.to_owned()), takers: Vec::new() };
        arrows.push(CountedArrow { edge, count: total.count });
    }
    arrows
}

/// Takes the arrows out of a diagram. A log of rows cannot tell two moves between the same states apart, so they share one.
fn take_merged_edges(diagram: &mut Diagram) -> Vec<Edge> {
    let mut edges: Vec<Edge> = Vec::new();
    for edge in std::mem::take(&mut diagram.edges) {
        let unnamed = if diagram.nodes[edge.to].kind == NodeKind::End { "delete" } else { "create" };
        let name = edge.step.as_deref().and_then(|label| label.split(" [").next()).unwrap_or(unnamed).to_owned();
        match edges.iter_mut().find(|merged| (merged.from, merged.to) == (edge.from, edge.to)) {
            Some(merged) => merged.step = merged.step.take().map(|first| format!("{first}, {name}")),
            None => edges.push(Edge { step: Some(name), ..edge }),
        }
    }
    edges
}

/// Gives each arrow a width by the count in its label, and chooses a drawing whose labels stay legible.
///
/// It edits the SVG of [`Diagram::figure`] as text, so it depends on that markup and on the ` × ` in each label.
fn figure(drawings: &str, max_count: u64) -> String {
    const EDGE: &str = "<g class=\"edge\"";

    let width = number_after(drawings, "lifecycle across\" width=\"").unwrap_or(0);
    let class = if width > WIDEST { "drawing listed" } else { "drawing" };
    let mut parts = drawings.split(EDGE);
    let mut out = format!("<div class=\"{class}\" style=\"--across: {width}px\">{}", parts.next().unwrap_or_default());

    for edge in parts {
        // An arrow that no row took is half a pixel wide, and any other from 1 to 6 pixels: the root of 2,500 is 50
        // tenths. With the square root, rare arrows still differ from each other.
        let tenths = match number_after(edge, " × ") {
            Some(0) => 5,
            count => 10 + (count.unwrap_or(0).saturating_mul(2_500) / max_count.max(1)).isqrt(),
        };
        let _ = write!(out, "{EDGE} style=\"--arrow: {}.{}px\"{edge}", tenths / 10, tenths % 10);
    }
    // The tip has to be wider than the widest arrow.
    out.replace("refX=\"9.5\"", "refX=\"6\"")
        .replace("markerWidth=\"9\" markerHeight=\"7.2\"", "markerWidth=\"15\" markerHeight=\"12\"")
        + "</div>"
}

/// Reads the number, such as `1,200`, that follows the first occurrence of a mark.
fn number_after(text: &str, mark: &str) -> Option<u64> {
    let (_, after) = text.split_once(mark)?;
    let digits = after.chars().filter(|character| *character != ',').take_while(char::is_ascii_digit);
    digits.collect::<String>().parse().ok()
}

/// The node of a state, or that of an absent row, which is added if the diagram lacks it.
fn find_or_add_node(diagram: &mut Diagram, state: Option<StateId>, absent: NodeKind) -> usize {
    let found = state.map(|state| state.0).or_else(|| diagram.nodes.iter().position(|node| node.kind == absent));
    found.unwrap_or_else(|| {
        diagram.nodes.push(Node { kind: absent, name: String::new(), docs: String::new() });
        diagram.nodes.len() - 1
    })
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
            Finding::NotExamined { .. } => ("warn", "not examined"),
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
