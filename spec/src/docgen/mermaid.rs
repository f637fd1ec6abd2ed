//! Diagrams for Mermaid.

use super::diagram::{Diagram, Edge, Node, NodeKind};
use std::fmt::Write as _;

/// Reserved words of Mermaid's state diagrams, in lower case. Their case does not matter.
const RESERVED: &[&str] = &[
    "acc_descr",
    "acc_title",
    "accdescr",
    "acctitle",
    "as",
    "choice",
    "class",
    "classdef",
    "click",
    "concurrent",
    "default",
    "direction",
    "end",
    "fork",
    "hide",
    "href",
    "join",
    "left",
    "note",
    "of",
    "right",
    "root",
    "scale",
    "state",
    "statediagram",
    "style",
];

/// The values of `direction`, in lower case. Mermaid reads that word, white space and a value as a statement wherever
/// they stand: also as parts of other words, and across lines.
const DIRECTIONS: [&str; 4] = ["bt", "lr", "rl", "tb"];

/// Renders a diagram as a `stateDiagram-v2`.
pub(super) fn render(diagram: &Diagram) -> String {
    let mut out = format!("stateDiagram-v2\n    accTitle: {}\n    direction LR\n", escape(&diagram.title));
    for (index, node) in diagram.nodes.iter().enumerate() {
        declare(&mut out, index, node);
    }
    for edge in &diagram.edges {
        let (from, to) = (id(diagram, edge.from), id(diagram, edge.to));
        let _ = writeln!(out, "    {from} --> {to}: {}", label(edge));
    }
    if diagram.nodes.iter().any(|node| node.kind == NodeKind::AnyState) {
        let any = diagram.nodes.iter().position(|node| node.kind == NodeKind::AnyState).unwrap_or_default();
        let _ = writeln!(out, "    classDef any stroke-dasharray: 4 3\n    class {} any", id(diagram, any));
    }
    out
}

fn declare(out: &mut String, index: usize, node: &Node) {
    let _ = match node.kind {
        NodeKind::Start | NodeKind::End => Ok(()),
        NodeKind::AnyState => writeln!(out, "    state \"{}\" as any_state", escape(&node.name)),
        _ if is_plain(&node.name) => writeln!(out, "    {}", node.name),
        _ => writeln!(out, "    state \"{}\" as state_{index}", escape(&node.name)),
    };
}

fn id(diagram: &Diagram, index: usize) -> String {
    let node = &diagram.nodes[index];
    match node.kind {
        NodeKind::Start | NodeKind::End => "[*]".into(),
        NodeKind::AnyState => "any_state".into(),
        _ if is_plain(&node.name) => node.name.clone(),
        _ => format!("state_{index}"),
    }
}

/// Returns true if a name needs no alias.
fn is_plain(name: &str) -> bool {
    let ascii = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let lower = name.to_ascii_lowercase();
    let own = lower == "any_state" || lower.starts_with("state_");
    let is_reserved = RESERVED.contains(&lower.as_str()) || DIRECTIONS.iter().any(|value| lower.starts_with(value));
    ascii && name.starts_with(|c: char| c.is_ascii_alphabetic()) && !own && !is_reserved
}

/// The label of an edge: the move, and the outcomes below it.
fn label(edge: &Edge) -> String {
    let takers = edge.takers.iter().map(|taker| format!("{} {}", taker.command, taker.outcome));
    edge.step.iter().cloned().chain(takers).map(|line| escape(&line)).collect::<Vec<_>>().join("<br/>")
}

/// Escapes text for Mermaid: all characters except letters, digits and a few others become numeric entities.
fn escape(text: &str) -> String {
    let mut out = String::new();
    for c in text.replace(char::is_control, " ").chars() {
        match c {
            ' ' if out.to_ascii_lowercase().ends_with("direction") => out.push_str("#32;"),
            c if c.is_alphanumeric() || " _-.,@()".contains(c) => out.push(c),
            c => {
                let _ = write!(out, "#{};", u32::from(c));
            }
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_that_mean_something_else_get_an_alias() {
        for plain in ["Open", "Statement", "any_states", "A1_b"] {
            assert!(is_plain(plain), "{plain}");
        }
        for other in ["any_state", "Any_State", "state_1", "State_x", "choice", "Choice", "Größe", "1a", "_a", ""] {
            assert!(!is_plain(other), "{other}");
        }
    }

    #[test]
    fn marks_are_told_by_their_number() {
        assert_eq!(escape("a\tb\nc"), "a b c");
        assert_eq!(escape("é: 1 < 2;"), "é#58; 1 #60; 2#59;");
        assert_eq!(escape("a_b-c.d,@(e)"), "a_b-c.d,@(e)");
    }
}
