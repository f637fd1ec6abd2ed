//! Formats outcomes: one on each line, with `when` and `=>` aligned within a command. A long outcome gets a line for
//! its guard, its effects, and each `also`. What is still too long gets a line for each effect, and then for each field.

use super::inline::inline;
use super::layout::{WIDTH, wrapped};
use super::node::{SyntaxKind, SyntaxNode};
use super::statement::Statement;

/// Maximum length of a line with the effects of an outcome.
const LONGEST: usize = 140;

/// The column widths of a command's outcomes.
pub(super) struct Alignment {
    indent: usize,
    /// The width of the longest name.
    name: usize,
    /// The width of the longest guard that fits on its line.
    guard: usize,
}

/// An outcome, split into its name, its guard, and the rest from `=>` on.
struct OutcomeParts<'n, 't> {
    name: String,
    guard: &'n [SyntaxNode<'t>],
    guard_text: String,
    /// The effects, with a separate element for each `also`.
    effects: Vec<&'n [SyntaxNode<'t>]>,
    /// All effects on one line.
    effects_text: String,
}

impl Alignment {
    /// Measures the outcomes among these statements.
    pub(super) fn new(statements: &[Statement], indent: usize) -> Self {
        let outcomes: Vec<OutcomeParts> =
            statements.iter().filter_map(|statement| OutcomeParts::split(statement.body)).collect();
        let name = outcomes.iter().map(|outcome| width(&outcome.name)).max().unwrap_or_default();
        let mut columns = Self { indent, name, guard: 0 };
        let rows = outcomes.iter().filter(|outcome| columns.fits_in_row(outcome, 0));
        let short = rows.map(|outcome| width(&outcome.guard_text)).filter(|guard| columns.takes(*guard));
        columns.guard = short.max().unwrap_or_default();
        columns
    }

    /// Formats an outcome with aligned columns. Returns `None` for other statements.
    pub(super) fn outcome(&self, nodes: &[SyntaxNode]) -> Option<String> {
        let outcome = OutcomeParts::split(nodes)?;
        let is_row = self.fits_in_row(&outcome, self.guard);
        let guard = if self.takes(width(&outcome.guard_text)) {
            outcome.guard_text
        } else {
            wrapped(outcome.guard, self.indent + 4)
        };
        let name = format!("{:name$}", outcome.name, name = self.name);
        if is_row {
            let column = self.guard;
            return Some(format!("{name} {guard:column$} {}", outcome.effects_text));
        }
        let mut out = format!("{name} {guard}");
        for (index, effects) in outcome.effects.iter().enumerate() {
            write_list(&mut out, effects, self.indent + if index == 0 { 4 } else { 8 }, self.indent + 8)?;
        }
        Some(out)
    }

    /// Returns true if the effects fit on the line of the guard, once that is padded to this width.
    fn fits_in_row(&self, outcome: &OutcomeParts, padded: usize) -> bool {
        let guard = width(&outcome.guard_text).max(padded);
        let effects = width(&outcome.effects_text);
        self.indent + self.name + 1 + guard + 1 + effects <= LONGEST
    }

    /// Returns true if a guard of this width fits on its line.
    fn takes(&self, guard: usize) -> bool {
        self.indent + self.name + 1 + guard <= WIDTH
    }
}

impl<'n, 't> OutcomeParts<'n, 't> {
    fn split(nodes: &'n [SyntaxNode<'t>]) -> Option<Self> {
        let arrow = nodes.iter().position(|node| node.is_operator("=>"))?;
        let (name, guard) = nodes[..arrow].split_first()?;
        let name = inline(std::slice::from_ref(name))?;
        let (mut effects, mut from) = (Vec::new(), arrow);
        for at in arrow + 1..nodes.len() {
            if nodes[at].is_word("also") && nodes[at - 1].is_operator(",") {
                effects.push(&nodes[from..at]);
                from = at;
            }
        }
        effects.push(&nodes[from..]);
        Some(Self { name, guard, guard_text: inline(guard)?, effects, effects_text: inline(&nodes[arrow..])? })
    }
}

/// Writes a list with commas on a new line. If it is too long, each element gets a line; all but the first are indented
/// by `further`.
pub(super) fn write_list(out: &mut String, nodes: &[SyntaxNode], indent: usize, further: usize) -> Option<()> {
    let line = inline(nodes)?;
    if indent + width(&line) <= LONGEST {
        new_line(out, indent, &line);
        return Some(());
    }
    let mut elements = nodes.split_inclusive(|node| node.is_operator(",")).enumerate();
    elements.try_for_each(|(index, element)| write_element(out, element, if index == 0 { indent } else { further }))
}

/// Writes an element on a new line. If it is too long, each element in its last braces gets a line.
fn write_element(out: &mut String, nodes: &[SyntaxNode], indent: usize) -> Option<()> {
    let line = inline(nodes)?;
    let braces = nodes.iter().enumerate().rev().find_map(|(at, node)| Some((at, node.group("{")?)));
    // Braces after `in` hold states, and a comment has no line of its own here.
    let is_plain = |inner: &[SyntaxNode]| !inner.iter().any(|node| matches!(node.kind, SyntaxKind::Comment(_)));
    match braces.filter(|(at, inner)| *at > 0 && !nodes[at - 1].is_word("in") && is_plain(inner)) {
        Some((at, inner)) if indent + width(&line) > LONGEST => {
            new_line(out, indent, &format!("{} {{", inline(&nodes[..at])?));
            let mut elements = inner.split_inclusive(|node| node.is_operator(","));
            elements.try_for_each(|element| write_element(out, element, indent + 4))?;
            new_line(out, indent, &format!("}}{}", inline(&nodes[at + 1..])?));
        }
        _ => new_line(out, indent, &line),
    }
    Some(())
}

fn new_line(out: &mut String, indent: usize, text: &str) {
    out.extend(["\n", &" ".repeat(indent), text]);
}

fn width(text: &str) -> usize {
    text.chars().count()
}
