//! A path as a sequence diagram: a lifeline for the client and one for each row, with commands and outcomes as arrows
//! between them.
//!
//! The diagram is narrow enough for a phone at full size. Its text uses a monospaced font, so that widths are known
//! without font metrics.

use crate::report::StepReport;
use crate::report::html::markup::text;
use crate::report::html::path::{CYCLE, PathEnd};
use crate::report::phrases::field_change;
use std::fmt::Write as _;

/// The x position of the client's lifeline.
const CLIENT: u32 = 34;
/// The x position of the first row's lifeline.
const FIRST_ROW: u32 = 322;
/// The distance between the lifelines of rows.
const ROW_GAP: u32 = 140;
/// The space to the right of the last lifeline.
const RIGHT: u32 = 68;
/// The height of a line of text.
const LINE: u32 = 16;
/// The number of characters that fit between the client and the first row.
const CHARS: usize = 36;
/// The greatest width of a state's box.
const STATE_WIDTH: u32 = 128;

/// A diagram under construction; `y` is the position of the next element.
struct SequenceDrawing<'a> {
    /// The rows, by entity and identity, in the order in which the path first addresses them.
    rows: Vec<(&'a str, &'a str)>,
    y: u32,
    body: String,
}

/// The diagram of a path.
pub(super) fn diagram(path: &[StepReport], title: &str, ending: &PathEnd) -> String {
    let mut rows: Vec<(&str, &str)> = Vec::new();
    for step in path.iter().filter(|step| !step.entity.is_empty()) {
        let row = (step.entity.as_str(), step.row.as_str());
        if !rows.contains(&row) {
            rows.push(row);
        }
    }
    let mut drawing = SequenceDrawing { rows, y: 56, body: String::new() };
    drawing.initial_states(path);
    for (index, step) in path.iter().enumerate() {
        if ending.again == Some(index) {
            drawing.cycle();
        }
        drawing.step(index + 1, step);
    }
    drawing.ending(ending);
    drawing.finish(title)
}

impl SequenceDrawing<'_> {
    /// The x position of the row's lifeline.
    fn x(&self, step: &StepReport) -> u32 {
        let row = (step.entity.as_str(), step.row.as_str());
        let index = self.rows.iter().position(|other| *other == row).unwrap_or_default();
        FIRST_ROW + ROW_GAP * u32::try_from(index).unwrap_or_default()
    }

    fn last_x(&self) -> u32 {
        FIRST_ROW + ROW_GAP * u32::try_from(self.rows.len().saturating_sub(1)).unwrap_or_default()
    }

    /// The state of each row before the path addresses it.
    fn initial_states(&mut self, path: &[StepReport]) {
        let rows = self.rows.clone();
        for row in rows {
            let first = path.iter().find(|step| (step.entity.as_str(), step.row.as_str()) == row);
            if let Some(first) = first {
                let x = self.x(first);
                self.state(x, &first.from);
            }
        }
        self.y += 22;
    }

    fn step(&mut self, number: usize, step: &StepReport) {
        let x = self.x(step);
        self.y += 30;
        self.number(number);
        if step.passes_ms.is_some() {
            self.text("q-name", &step.command);
            return;
        }
        let (name, inputs) = step.command.split_once('(').unwrap_or((&step.command, ")"));
        self.text("q-name", name);
        for line in wrapped(inputs.strip_suffix(')').unwrap_or(inputs), CHARS) {
            self.text("q-input", &line);
        }
        self.arrow("q-call", CLIENT, x);
        if step.from != step.to || step.taken.is_some() {
            self.y += 8;
            self.move_name(x, step);
            self.state(x, &step.to);
            self.y += 26;
        }
        self.changes(step);
        self.y += 18;
        self.text("q-outcome", step.outcome_text());
        for (word, message) in step.messages() {
            self.text("q-input", &format!("{word} {}", message.split('(').next().unwrap_or_default()));
        }
        self.arrow("q-reply", x, CLIENT);
    }

    /// The number of a step, on the client's lifeline.
    fn number(&mut self, number: usize) {
        let y = self.y;
        let _ = writeln!(
            self.body,
            "<circle class=\"q-ball\" cx=\"{CLIENT}\" cy=\"{}\" r=\"10\"/>\
             <text class=\"q-number\" x=\"{CLIENT}\" y=\"{y}\">{number}</text>",
            y - 4
        );
    }

    /// A line of text to the right of the client's lifeline.
    fn text(&mut self, class: &str, line: &str) {
        let (x, y) = (CLIENT + 16, self.y);
        let _ = writeln!(self.body, "<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text>", text(line));
        self.y += LINE;
    }

    fn arrow(&mut self, class: &str, from: u32, to: u32) {
        let y = self.y - 8;
        let (tip, back) = if to > from { (to - 1, to - 9) } else { (to + 1, to + 9) };
        let _ = writeln!(
            self.body,
            "<path class=\"{class}\" d=\"M{from} {y}H{tip}\"/><path class=\"q-tip\" d=\"M{tip} {y}L{back} {}V{}z\"/>",
            y - 4,
            y + 4
        );
        self.y = y;
    }

    /// The name of the move, to the left of the state it leads to.
    fn move_name(&mut self, x: u32, step: &StepReport) {
        let Some(taken) = &step.taken else { return };
        let (x, y) = (x - state_width(&step.to) / 2 - 8, self.y + 16);
        let _ = writeln!(self.body, "<text class=\"q-move\" x=\"{x}\" y=\"{y}\">{}</text>", text(taken));
    }

    /// A box on a lifeline with the row's new state.
    fn state(&mut self, x: u32, name: &str) {
        let (y, width) = (self.y, state_width(name));
        let class = if name == "absent" { "q-state q-absent" } else { "q-state" };
        let squeezed = if natural_width(name) > STATE_WIDTH {
            format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", STATE_WIDTH - 12)
        } else {
            String::new()
        };
        let _ = writeln!(
            self.body,
            "<g class=\"{class}\"><rect x=\"{}\" y=\"{y}\" width=\"{width}\" height=\"24\" rx=\"6\"/>\
             <text x=\"{x}\" y=\"{}\"{squeezed}>{}</text></g>",
            x - width / 2,
            y + 16,
            text(name)
        );
    }

    /// A note with the fields that changed.
    fn changes(&mut self, step: &StepReport) {
        let lines: Vec<String> =
            step.all_changes().iter().flat_map(|change| wrapped(&field_change(change), CHARS)).collect();
        if lines.is_empty() {
            return;
        }
        let (x, y, width) = (CLIENT + 10, self.y + 6, FIRST_ROW - CLIENT - 20);
        let height = LINE * u32::try_from(lines.len()).unwrap_or_default() + 10;
        let _ = writeln!(
            self.body,
            "<rect class=\"q-note\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"4\"/>"
        );
        self.y = y + LINE;
        for line in &lines {
            self.text("q-change", line);
        }
        self.y = y + height;
    }

    /// A line across all lifelines at the start of a cycle.
    fn cycle(&mut self) {
        self.y += 14;
        let (y, end) = (self.y, self.last_x() + RIGHT - 4);
        let _ = writeln!(self.body, "<path class=\"q-again\" d=\"M4 {y}H{end}\"/>");
        self.y += 16;
        self.text("q-input", CYCLE);
    }

    /// A box across all lifelines with the result of the path.
    fn ending(&mut self, ending: &PathEnd) {
        self.y += 16;
        let width = self.last_x() + RIGHT - 8;
        let lines = wrapped(&ending.text, usize::try_from(width / 8).unwrap_or(CHARS));
        let height = LINE * u32::try_from(lines.len()).unwrap_or_default() + 12;
        let _ = writeln!(
            self.body,
            "<rect class=\"q-end q-{}\" x=\"4\" y=\"{}\" width=\"{width}\" height=\"{height}\" rx=\"4\"/>",
            ending.class, self.y
        );
        for (index, line) in lines.iter().enumerate() {
            let y = self.y + 18 + LINE * u32::try_from(index).unwrap_or_default();
            let x = width / 2 + 4;
            let _ = writeln!(self.body, "<text class=\"q-said\" x=\"{x}\" y=\"{y}\">{}</text>", text(line));
        }
        self.y += height;
    }

    fn finish(self, title: &str) -> String {
        let (width, height, end) = (self.last_x() + RIGHT, self.y + 4, self.y);
        let title = text(title);
        let mut out = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"sequence\" viewBox=\"0 0 {width} {height}\" \
             width=\"{width}\" height=\"{height}\" role=\"img\" aria-label=\"{title}; the list after it describes the same \
             steps\">\n"
        );
        head(&mut out, CLIENT, end, "", "client");
        for (index, (entity, row)) in self.rows.iter().enumerate() {
            head(&mut out, FIRST_ROW + ROW_GAP * u32::try_from(index).unwrap_or_default(), end, entity, row);
        }
        out.push_str(&self.body);
        out.push_str("</svg>\n");
        out
    }
}

/// A lifeline with its heading.
fn head(out: &mut String, x: u32, end: u32, entity: &str, name: &str) {
    let _ = writeln!(
        out,
        "<path class=\"q-life\" d=\"M{x} 46V{end}\"/><text class=\"q-head\" x=\"{x}\" y=\"20\">{}</text>\
         <text class=\"q-head q-key\" x=\"{x}\" y=\"38\">{}</text>",
        text(&shortened(entity)),
        text(&shortened(name))
    );
}

/// A name, shortened to fit above its lifeline.
fn shortened(name: &str) -> String {
    const MOST: usize = 17;
    if name.chars().count() <= MOST { name.to_owned() } else { name.chars().take(MOST - 1).chain(['…']).collect() }
}

fn natural_width(name: &str) -> u32 {
    u32::try_from(name.chars().count()).unwrap_or(u32::MAX / 16).saturating_mul(8) + 20
}

fn state_width(name: &str) -> u32 {
    natural_width(name).min(STATE_WIDTH)
}

/// Wraps a text between words, and inside a word that is longer than a line.
fn wrapped(content: &str, most: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut used = most;
    for word in content.split_whitespace() {
        let mut rest: Vec<char> = word.chars().collect();
        let fits = lines.last().is_some() && used + 1 + rest.len() <= most;
        if fits {
            used += 1 + rest.len();
            let line = lines.last_mut().expect("there is a line");
            line.push(' ');
            line.extend(rest);
            continue;
        }
        while rest.len() > most {
            let tail = rest.split_off(most);
            lines.push(rest.into_iter().collect());
            rest = tail;
        }
        used = rest.len();
        lines.push(rest.into_iter().collect());
    }
    lines
}

#[cfg(test)]
mod tests {
    use crate::report::html::sequence::wrapped;

    #[test]
    fn lines_keep_to_their_width() {
        assert_eq!(wrapped("a bb ccc", 4), ["a bb", "ccc"]);
        assert_eq!(wrapped("abcdefg h", 3), ["abc", "def", "g h"]);
        assert!(wrapped("", 3).is_empty());
    }
}
