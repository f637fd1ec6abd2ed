//! Quotes rules and transitions as their author has written them.

use selvedge_report::declaration::Declaration;
use selvedge_report::report::phrases::on_one_line;
use selvedge_spec::docgen::transition_label;
use selvedge_spec::ir::{Command, OutcomeId, Rule, System};
use selvedge_spec::print::Printer;

/// Names an outcome. Those of a machine have no names in its text, so their transition stands for them.
pub(super) fn outcome_name(system: &System, command: &Command, id: OutcomeId) -> String {
    let outcome = command.outcome(id);
    if system.is_machine() && !outcome.role.is_implicit() {
        transition_label(system, command, id)
    } else {
        outcome.wire.clone()
    }
}

/// Returns the condition of a rule on one line, if possible as it is written.
#[must_use]
pub fn rule_condition(declaration: &Declaration, rule: &Rule) -> String {
    as_written(declaration, rule).unwrap_or_else(|| Printer::new(&declaration.lowered).rule(&rule.body))
}

/// The position of a character relative to string literals.
#[derive(Clone, Copy)]
enum Quoting {
    Code,
    String,
    /// In a string, right after a backslash.
    Escape,
}

impl Quoting {
    fn after(self, character: char) -> Self {
        match (self, character) {
            (Self::String, '\\') => Self::Escape,
            (Self::Code, '"') | (Self::Escape, _) => Self::String,
            (Self::String, '"') => Self::Code,
            (Self::Code | Self::String, _) => self,
        }
    }
}

/// Returns the text between a rule's name and its semicolon, on one line and without comments. Returns `None` if its
/// layout is unusual, or it has a block comment.
fn as_written(declaration: &Declaration, rule: &Rule) -> Option<String> {
    let (line, _) = declaration.line(rule.name.at);
    let mut lines = declaration.text.lines().skip(line.saturating_sub(1));
    let (_, after_name) = lines.next()?.split_once(&format!("{} {}", rule.kind.keyword(), rule.name))?;
    // Otherwise the match was the beginning of a longer name.
    if !after_name.starts_with([' ', ':']) {
        return None;
    }

    let mut written = String::new();
    let mut quoting = Quoting::Code;
    for line in std::iter::once(after_name).chain(lines) {
        for (index, character) in line.char_indices() {
            if matches!(quoting, Quoting::Code) {
                let rest = &line[index..];
                if rest.starts_with(';') {
                    return Some(on_one_line(written.trim_start_matches([' ', ':'])));
                }
                if rest.starts_with("/*") {
                    return None;
                }
                if rest.starts_with("//") {
                    break;
                }
            }
            written.push(character);
            quoting = quoting.after(character);
        }
        written.push(' ');
    }
    None
}
