//! Colours and line breaks of a text report.
//!
//! The five colour codes are written out. `anstyle` would write two sequences for a bold colour, and the playground
//! reads one for each piece of text.

use super::Page;
use crate::report::code_spans;
use crate::report::wrapping::wrap_words;
use crate::verdict::Verdict;

/// A space at which lines are not broken.
pub(super) const NO_BREAK: char = '\u{a0}';

/// The least width to which lines are broken.
const MIN_WIDTH: usize = 40;

/// The further indentation of a broken line after its first part.
const HANGING_INDENT: usize = 2;

#[derive(Clone, Copy)]
pub(super) enum Ink {
    Strong,
    Good,
    Bad,
    Warn,
    Faint,
}

impl Ink {
    fn ansi_parameters(self) -> &'static str {
        match self {
            Self::Strong => "1",
            Self::Good => "1;32",
            Self::Bad => "1;31",
            Self::Warn => "1;33",
            Self::Faint => "2",
        }
    }
}

pub(super) fn ink(verdict: Verdict) -> Ink {
    match verdict {
        Verdict::Holds => Ink::Good,
        Verdict::Violated => Ink::Bad,
        Verdict::Incomplete | Verdict::Vacuous => Ink::Warn,
    }
}

impl Page {
    /// Writes the title of a section after an empty line.
    pub(super) fn title(&mut self, title: &str) {
        self.out.push('\n');
        self.line(2, &self.inked(Ink::Strong, title));
    }

    pub(super) fn inked(&self, ink: Ink, text: &str) -> String {
        if self.style.colour { format!("\x1b[{}m{text}\x1b[0m", ink.ansi_parameters()) } else { text.to_owned() }
    }

    /// Writes a text at this indentation, and breaks its long lines. An indented line after the first is never broken.
    pub(super) fn line(&mut self, indent: usize, text: &str) {
        let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
        self.wrapped_line(indent, first);
        for line in rest.lines() {
            if line.starts_with(' ') {
                self.wrapped_line(indent, &unbroken(line));
            } else {
                self.wrapped_line(indent, line);
            }
        }
    }

    /// Writes one line, and breaks it between words if it is too long.
    fn wrapped_line(&mut self, indent: usize, text: &str) {
        let limit = self.style.width.max(MIN_WIDTH);
        let indented = " ".repeat(indent) + text;
        self.out.push_str(&wrap_words(&indented, limit, indent + HANGING_INDENT).replace(NO_BREAK, " "));
        self.out.push('\n');
    }
}

/// Keeps each piece of code in a text on one line, so that it can be pasted.
pub(super) fn unbroken_code(text: &str) -> String {
    let parts = code_spans(text)
        .into_iter()
        .map(|(is_code, part)| if is_code { format!("`{}`", unbroken(part)) } else { part.to_owned() });
    parts.collect()
}

fn unbroken(text: &str) -> String {
    text.replace(' ', &NO_BREAK.to_string())
}
