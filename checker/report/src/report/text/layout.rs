//! Colours and line breaks of a text report.

use super::Page;
use crate::report::code_spans;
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
        let mut used = indent;
        self.out.extend(std::iter::repeat_n(' ', indent));
        for (index, word) in text.split(' ').enumerate() {
            let length = shown_length(word);
            if index > 0 && used + 1 + length > limit {
                self.out.push('\n');
                self.out.extend(std::iter::repeat_n(' ', indent + HANGING_INDENT));
                used = indent + HANGING_INDENT;
            } else if index > 0 {
                self.out.push(' ');
                used += 1;
            }
            self.out.push_str(&word.replace(NO_BREAK, " "));
            used += length;
        }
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

/// The width of a word, without the escape sequences for colours, which run from `\x1b` to the next `m`.
fn shown_length(word: &str) -> usize {
    let mut length = 0;
    let mut in_escape = false;
    for c in word.chars() {
        match (in_escape, c) {
            (false, '\x1b') => in_escape = true,
            (true, 'm') => in_escape = false,
            (false, _) => length += 1,
            (true, _) => {}
        }
    }
    length
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_take_no_columns() {
        assert_eq!(shown_length("\x1b[1;32mholds\x1b[0m"), 5);
    }
}
