//! A path as a sequence diagram. Each actor, the timers and each row have a lane. A command is an arrow from its sender,
//! a message an arrow from its emission to its delivery, and passing time a band across all lanes.
//!
//! With up to four lanes the diagram fits a phone. Its text uses a monospaced font, so that widths are known without
//! font metrics.
//!
//! Coordinates are SVG pixels. The diagram is drawn from top to bottom, and `style.css` has the classes `q-...`.

mod lanes;
mod messages;
mod monospace;

use crate::report::StepReport;
use crate::report::flow::{Flight, RowName, flights};
use crate::report::html::markup::text;
use crate::report::html::path::{CYCLE, PathEnd};
use crate::report::phrases::field_change;
use lanes::{Lane, lanes};
use monospace::{chars_in, shortened, width_of, wrapped};
use std::fmt::Write as _;

/// The space for the numbers of the steps, left of the lanes.
const GUTTER: usize = 24;
/// The width that up to `FEW_LANES` lanes share, and the width of each if there are more.
const NARROW: usize = 368;
const FEW_LANES: usize = 4;
const LANE: usize = 124;
/// Many lanes shrink to share the width of the page, as far as their headings stay legible.
const WIDE: usize = 1_080;
const NARROWEST_LANE: usize = 72;
/// The height of a line of text.
const LINE: usize = 16;
/// The least and the greatest number of characters in a line beside an arrow.
const MIN_CHARS: usize = 32;
const MAX_CHARS: usize = 52;
/// The greatest number of lines of a key above its lane.
const KEY_LINES: usize = 3;
/// The greatest width of a state's box.
const STATE_WIDTH: usize = 128;

/// A diagram under construction.
struct SequenceDrawing<'a> {
    path: &'a [StepReport],
    flights: &'a [Flight<'a>],
    lanes: Vec<Lane<'a>>,
    lane_width: usize,
    /// For each step drawn so far, the y at which its messages leave. `step` appends to it.
    emitted_at: Vec<usize>,
    /// The y of the next element. Each drawing method moves it down, except `tip` and `state`.
    y: usize,
    /// The layers, from back to front. The lanes lie between the first two.
    bands: String,
    arrows: String,
    labels: String,
}

/// The diagram of a path that has no verdict at its end.
#[must_use]
pub fn sequence_diagram(path: &[StepReport], title: &str) -> String {
    diagram(path, title, None)
}

/// The diagram of a path, in an element that scrolls if there are many lanes.
pub(super) fn diagram(path: &[StepReport], title: &str, ending: Option<&PathEnd>) -> String {
    let flights = &flights(path);
    let lanes = lanes(path, flights);
    let lane_width = if lanes.len() <= FEW_LANES {
        NARROW / lanes.len().max(1)
    } else {
        (WIDE / lanes.len()).clamp(NARROWEST_LANE, LANE)
    };
    let mut drawing = SequenceDrawing {
        path,
        flights,
        lanes,
        lane_width,
        emitted_at: Vec::new(),
        y: 0,
        bands: String::new(),
        arrows: String::new(),
        labels: String::new(),
    };

    let top = drawing.headings();
    drawing.initial_states();
    for index in 0..path.len() {
        if ending.is_some_and(|ending| ending.loop_from == Some(index)) {
            drawing.cycle();
        }
        drawing.step(index);
    }
    drawing.still_in_flight();
    if let Some(ending) = ending {
        drawing.ending(ending);
    }
    drawing.finish(title, top)
}

impl SequenceDrawing<'_> {
    fn width(&self) -> usize {
        GUTTER + (self.lane_width * self.lanes.len()).max(NARROW) + 4
    }

    /// The position of a lane. One that the diagram lacks lies to the right of all others.
    fn x(&self, lane: Lane) -> usize {
        let index = self.lanes.iter().position(|other| *other == lane).unwrap_or(self.lanes.len());
        GUTTER + self.lane_width * index + self.lane_width / 2
    }

    /// Writes the name above each lane. Returns the position at which the lanes begin.
    fn headings(&mut self) -> usize {
        let max_chars = chars_in(self.lane_width - 4);
        let mut bottom = 0;

        for lane in &self.lanes {
            let x = self.x(*lane);
            let mut lines = Vec::new();
            match lane {
                Lane::Actor(name) => lines.push(("q-head q-key", shortened(name, max_chars))),
                Lane::Timers => lines.push(("q-head q-key", "timers".to_owned())),
                Lane::Outside => lines.push(("q-head q-key", "outside".to_owned())),
                Lane::Row(row) => {
                    if row.is_outside {
                        lines.push(("q-head q-outside", "outside".to_owned()));
                    }
                    lines.push(("q-head", shortened(&row.entity, max_chars)));
                    let key = wrapped(&shortened(&row.key, max_chars * KEY_LINES), max_chars);
                    lines.extend(key.into_iter().map(|line| ("q-head q-key", line)));
                }
            }

            self.labels.push_str("<g class=\"q-lane\">");
            for (index, (class, line)) in lines.iter().enumerate() {
                let y = LINE * (index + 1);
                let _ = write!(self.labels, "<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text> ", text(line));
                bottom = y.max(bottom);
            }
            self.labels.push_str("</g>\n");
        }

        self.y = bottom + 8;
        self.y
    }

    /// The state of each row before the path addresses or changes it.
    fn initial_states(&mut self) {
        self.y += 4;
        for lane in self.lanes.clone() {
            let first = self.path.iter().find_map(|step| {
                let is_addressed = step.flow.row.as_ref().map(Lane::Row) == Some(lane);
                if is_addressed { Some(&step.from) } else { lane.changed_by_also(step).map(|other| &other.from) }
            });
            if let Some(first) = first {
                self.state(self.x(lane), first, self.lane_width - 4);
            }
        }
        self.y += 20;
    }

    fn step(&mut self, index: usize) {
        let step = &self.path[index];
        self.y += 28;
        let _ = writeln!(
            self.labels,
            "<circle class=\"q-ball\" cx=\"12\" cy=\"{}\" r=\"10\"/><text class=\"q-number\" x=\"12\" y=\"{}\">{}</text>",
            self.y - 4,
            self.y,
            index + 1
        );

        if let Some(row) = &step.flow.row {
            self.command(index, row);
        } else {
            let top = self.y - 18;
            self.lines("q-name", GUTTER + 4, &step.command);
            self.lines("q-input", GUTTER + 4, &step.outcome);
            self.y -= 8;
            if step.passes_ms.is_some() {
                let width = self.width();
                let height = self.y - top;
                let _ = writeln!(
                    self.bands,
                    "<rect class=\"q-time\" x=\"0\" y=\"{top}\" width=\"{width}\" height=\"{height}\"/>"
                );
            }
        }
        self.emitted_at.push(self.y);
    }

    fn command(&mut self, index: usize, row: &RowName) {
        let path = self.path;
        let flights = self.flights;
        let step = &path[index];
        let flight = flights.iter().position(|flight| flight.deliveries.contains(&index));
        let from =
            self.x(flight.map_or_else(|| Lane::sender(step), |position| Lane::Row(&flights[position].message.origin)));
        let to = self.x(Lane::Row(row));
        let left = self.start_of_labels(index, from.min(to));

        self.lines("q-name", left, &step.flow.call);
        if let Some(position) = flight {
            self.delivery(position, index, left, to);
        } else {
            self.y -= 8;
            let _ = write!(self.arrows, "<path class=\"q-call\" d=\"M{from} {}H{to}\"/>", self.y);
            self.tip("q-tip", from, to);
        }

        self.y += LINE;
        let taken = step.taken.as_ref().map_or_else(String::new, |taken| format!(", move {taken}"));
        self.lines("q-outcome", left, &format!("{}{taken}", step.outcome_text()));
        self.y -= 10;
        if step.from != step.to || step.taken.is_some() {
            self.state(to, &step.to, STATE_WIDTH);
            self.y += 26;
        }
        for lane in self.lanes.clone() {
            if let Some(changed) = lane.changed_by_also(step).filter(|changed| changed.from != changed.to) {
                self.state(self.x(lane), &changed.to, STATE_WIDTH);
                self.y += 26;
            }
        }

        self.changes(step, left);
        for (word, message) in step.messages() {
            self.y += 14;
            self.lines("q-input", left, &format!("{word} {}", message.split('(').next().unwrap_or_default()));
            self.y -= 10;
        }
        self.y += 4;
    }

    /// Draws the head of an arrow that ends at `to`.
    fn tip(&mut self, class: &str, from: usize, to: usize) {
        let back = if to > from { to - 9 } else { to + 9 };
        let y = self.y;
        let _ = writeln!(self.arrows, "<path class=\"{class}\" d=\"M{to} {y}L{back} {}V{}z\"/>", y - 4, y + 4);
    }

    /// Returns the left edge of a text, and the number of characters in each of its lines. It begins at `left`, or
    /// further left if its `wanted` characters would get too little room.
    fn room(&self, left: usize, wanted: usize) -> (usize, usize) {
        let right = self.width() - 8;
        let left = left.clamp(GUTTER + 4, right - width_of(wanted.clamp(1, MIN_CHARS)));
        (left, chars_in(right - left).min(MAX_CHARS))
    }

    /// Writes the keys that are records as the headings of their lanes do.
    fn with_plain_keys(&self, content: &str) -> String {
        let mut rows = Vec::new();
        for lane in &self.lanes {
            if let Lane::Row(row) = lane
                && row.wire.starts_with('{')
            {
                rows.push(row);
            }
        }

        // A key can contain another.
        rows.sort_by_key(|row| std::cmp::Reverse(row.wire.len()));
        rows.iter().fold(content.to_owned(), |content, row| content.replace(&row.wire, &row.key))
    }

    /// Writes a wrapped text, and leaves `y` at the baseline of the next line.
    fn lines(&mut self, class: &str, left: usize, content: &str) {
        let content = self.with_plain_keys(content);
        let (x, max_chars) = self.room(left, content.chars().count());
        for line in wrapped(&content, max_chars) {
            let _ = writeln!(self.labels, "<text class=\"{class}\" x=\"{x}\" y=\"{}\">{}</text>", self.y, text(&line));
            self.y += LINE;
        }
    }

    /// A box on a lane with the row's new state.
    fn state(&mut self, x: usize, name: &str, widest: usize) {
        let natural = width_of(name.chars().count()) + 16;
        let width = natural.min(widest);
        let x = x.min(self.width() - 2 - width / 2);
        let class = if name == "absent" { "q-state q-absent" } else { "q-state" };
        let squeezed = if natural > widest {
            format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", widest - 12)
        } else {
            String::new()
        };

        let _ = writeln!(
            self.labels,
            "<g class=\"{class}\"><rect x=\"{}\" y=\"{}\" width=\"{width}\" height=\"24\" rx=\"6\"/>\
             <text x=\"{x}\" y=\"{}\"{squeezed}>{}</text></g>",
            x - width / 2,
            self.y,
            self.y + 16,
            text(name)
        );
    }

    /// A note with the fields that changed.
    fn changes(&mut self, step: &StepReport, left: usize) {
        let (x, max_chars) = self.room(left, MIN_CHARS);
        let changes = step.all_changes();
        let lines: Vec<String> = changes
            .iter()
            .flat_map(|change| wrapped(&self.with_plain_keys(&field_change(change)), max_chars))
            .collect();
        let Some(longest) = lines.iter().map(|line| line.chars().count()).max() else { return };

        let y = self.y + 4;
        let width = width_of(longest) + 10;
        let height = LINE * lines.len() + 8;
        let _ = writeln!(
            self.labels,
            "<rect class=\"q-note\" x=\"{}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"4\"/>",
            x - 4
        );
        for (index, line) in lines.iter().enumerate() {
            let y = y + LINE * (index + 1);
            let _ = writeln!(self.labels, "<text class=\"q-change\" x=\"{x}\" y=\"{y}\">{}</text>", text(line));
        }
        self.y = y + height;
    }

    /// A line across all lanes at the start of a cycle.
    fn cycle(&mut self) {
        self.y += 14;
        let y = self.y;
        let end = self.width() - 4;
        let _ = writeln!(self.arrows, "<path class=\"q-again\" d=\"M4 {y}H{end}\"/>");
        self.y += LINE;
        self.lines("q-input", GUTTER, CYCLE);
        self.y -= LINE;
    }

    /// A box across all lanes with the result of the path.
    fn ending(&mut self, ending: &PathEnd) {
        self.y += LINE;
        let width = self.width() - 8;
        let lines = wrapped(&ending.text, chars_in(width - 16));
        let height = LINE * lines.len() + 12;
        let _ = writeln!(
            self.labels,
            "<rect class=\"q-end q-{}\" x=\"4\" y=\"{}\" width=\"{width}\" height=\"{height}\" rx=\"4\"/>",
            ending.class, self.y
        );

        for (index, line) in lines.iter().enumerate() {
            let x = width / 2 + 4;
            let y = self.y + 18 + LINE * index;
            let _ = writeln!(self.labels, "<text class=\"q-said\" x=\"{x}\" y=\"{y}\">{}</text>", text(line));
        }
        self.y += height;
    }

    fn finish(self, title: &str, top: usize) -> String {
        let width = self.width();
        let height = self.y + 4;
        // A narrow diagram is enlarged where there is room, and shrinks on a phone.
        let is_wide = self.lanes.len() > FEW_LANES;
        let (class, scale) = if is_wide { ("diagram wide", 100) } else { ("diagram", 115) };
        let title = text(title);
        let scrolls =
            if is_wide { format!(" role=\"group\" tabindex=\"0\" aria-label=\"{title}\"") } else { String::new() };
        let mut out = format!(
            "<div class=\"{class}\"{scrolls}><svg xmlns=\"http://www.w3.org/2000/svg\" class=\"sequence\" viewBox=\"0 0 {width} {height}\" \
             width=\"{}\" height=\"{}\" role=\"img\" aria-label=\"{title}; the list of steps says the same in words\">\n",
            width * scale / 100,
            height * scale / 100
        );

        for lane in self.lanes.iter().filter(|lane| lane.is_outside()) {
            let x = self.x(*lane) - self.lane_width / 2;
            let width = self.lane_width;
            let _ =
                writeln!(out, "<rect class=\"q-beyond\" x=\"{x}\" y=\"0\" width=\"{width}\" height=\"{}\"/>", self.y);
        }
        out.push_str(&self.bands);
        for lane in &self.lanes {
            let _ = writeln!(out, "<path class=\"q-life\" d=\"M{} {top}V{}\"/>", self.x(*lane), self.y);
        }
        out + &self.arrows + &self.labels + "</svg></div>\n"
    }
}
