//! The SVG elements of a sequence diagram, which are drawn from top to bottom at a cursor.
//!
//! Coordinates are SVG pixels, and `style.css` has the classes `q-...`.

use super::lanes::Lane;
use super::layout::{GUTTER, Layout, MIN_CHARS, PADDING, TextRoom};
use super::monospace::{chars_in, shortened, width_of, wrapped};
use crate::html::markup::text;
use crate::html::path::PathEnd;
use selvedge_report::report::StepReport;
use selvedge_report::report::phrases::field_change;
use std::fmt::Write as _;

/// The height of a line of text.
pub(super) const LINE: usize = 16;
/// The greatest number of lines of a key above its lane.
const KEY_LINES: usize = 3;
/// The greatest width of a state's box, and its height.
pub(super) const STATE_WIDTH: usize = 128;
pub(super) const STATE_HEIGHT: usize = 24;

/// The distance from the last baseline of a text to the cursor after it.
#[derive(Clone, Copy)]
pub(super) enum Gap {
    None,
    Tight,
    HalfLine,
    NextLine,
}

impl Gap {
    fn pixels(self) -> usize {
        match self {
            Self::None => 0,
            Self::Tight => 6,
            Self::HalfLine => LINE / 2,
            Self::NextLine => LINE,
        }
    }
}

/// The elements so far.
pub(super) struct Canvas<'a> {
    pub(super) layout: Layout<'a>,
    /// True if the lines of messages run down the diagram. They pass behind a backdrop of each text.
    pub(super) has_channels: bool,
    /// The y at which the lanes begin, below their headings.
    top: usize,
    /// The cursor: the y of the next element.
    y: usize,
    /// The layers, from back to front. The lanes lie between the first two.
    bands: String,
    pub(super) arrows: String,
    labels: String,
}

impl<'a> Canvas<'a> {
    /// Starts a diagram with the name above each lane, and the cursor below the names.
    pub(super) fn with_headings(layout: Layout<'a>) -> Self {
        let mut labels = String::new();
        let mut bottom = 0;
        for &lane in &layout.lanes {
            let x = layout.x(lane);
            labels.push_str("<g class=\"q-lane\">");
            for (index, (class, line)) in heading(lane, chars_in(layout.lane_width - PADDING)).iter().enumerate() {
                let y = LINE * (index + 1);
                let _ = write!(labels, "<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text> ", text(line));
                bottom = y.max(bottom);
            }
            labels.push_str("</g>\n");
        }

        let top = bottom + LINE / 2;
        Self { layout, has_channels: false, top, y: top, bands: String::new(), arrows: String::new(), labels }
    }

    pub(super) fn y(&self) -> usize {
        self.y
    }

    /// Moves the cursor down.
    pub(super) fn skip(&mut self, pixels: usize) {
        self.y += pixels;
    }

    /// Writes a wrapped text whose first baseline is at the cursor, and moves the cursor below it.
    pub(super) fn text(&mut self, class: &str, left: usize, content: &str, gap: Gap) {
        let content = self.layout.with_plain_keys(content);
        let TextRoom { x, max_chars } = self.layout.room(left, content.chars().count());
        let mut baseline = self.y;
        for line in wrapped(&content, max_chars) {
            if self.has_channels {
                let _ = write!(
                    self.labels,
                    "<rect class=\"q-backdrop\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"3\"/>",
                    x - 2,
                    baseline - 11,
                    width_of(line.chars().count()) + 2,
                    LINE - 1
                );
            }
            let _ = writeln!(self.labels, "<text class=\"{class}\" x=\"{x}\" y=\"{baseline}\">{}</text>", text(&line));
            baseline += LINE;
        }
        self.y = baseline - LINE + gap.pixels();
    }

    /// Writes the number of a step into the gutter. The cursor stays.
    pub(super) fn step_number(&mut self, number: usize) {
        let _ = writeln!(
            self.labels,
            "<circle class=\"q-ball\" cx=\"12\" cy=\"{}\" r=\"10\"/><text class=\"q-number\" x=\"12\" y=\"{}\">{number}</text>",
            self.y - 4,
            self.y
        );
    }

    /// Draws a band across all lanes, behind the text from this baseline down to the cursor. The cursor stays.
    pub(super) fn time_band(&mut self, baseline: usize) {
        let top = baseline - LINE - 2;
        let width = self.layout.width();
        let height = self.y - top;
        let _ =
            writeln!(self.bands, "<rect class=\"q-time\" x=\"0\" y=\"{top}\" width=\"{width}\" height=\"{height}\"/>");
    }

    /// Draws the horizontal arrow of a command. The cursor stays.
    pub(super) fn call_arrow(&mut self, from: usize, to: usize) {
        let _ = write!(self.arrows, "<path class=\"q-call\" d=\"M{from} {}H{to}\"/>", self.y);
        self.tip("q-tip", from, to);
    }

    /// Draws the head of an arrow that ends at `to`. The cursor stays.
    pub(super) fn tip(&mut self, class: &str, from: usize, to: usize) {
        let back = if to > from { to - 9 } else { to + 9 };
        let y = self.y;
        let _ = writeln!(self.arrows, "<path class=\"{class}\" d=\"M{to} {y}L{back} {}V{}z\"/>", y - 4, y + 4);
    }

    /// Draws a box with the name of a state, centred on `x`. The cursor stays at its top.
    pub(super) fn state(&mut self, x: usize, name: &str, widest: usize) {
        let natural = width_of(name.chars().count()) + 16;
        let width = natural.min(widest);
        let x = x.min(self.layout.width() - 2 - width / 2);
        let class = if name == "absent" { "q-state q-absent" } else { "q-state" };
        let squeezed = if natural > widest {
            format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", widest - 12)
        } else {
            String::new()
        };

        let _ = writeln!(
            self.labels,
            "<g class=\"{class}\"><rect x=\"{}\" y=\"{}\" width=\"{width}\" height=\"{STATE_HEIGHT}\" rx=\"6\"/>\
             <text x=\"{x}\" y=\"{}\"{squeezed}>{}</text></g>",
            x - width / 2,
            self.y,
            self.y + 16,
            text(name)
        );
    }

    /// Draws a note with the fields that a step has changed, and moves the cursor below it.
    pub(super) fn changes(&mut self, step: &StepReport, left: usize) {
        let TextRoom { x, max_chars } = self.layout.room(left, MIN_CHARS);
        let changes = step.all_changes();
        let lines: Vec<String> = changes
            .iter()
            .flat_map(|change| wrapped(&self.layout.with_plain_keys(&field_change(change)), max_chars))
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

    /// Draws a line across all lanes, and moves the cursor to the baseline of the remark below it.
    pub(super) fn divider(&mut self, remark: &str) {
        self.y += 14;
        let y = self.y;
        let end = self.layout.width() - 4;
        let _ = writeln!(self.arrows, "<path class=\"q-again\" d=\"M4 {y}H{end}\"/>");
        self.y += LINE;
        self.text("q-input", GUTTER, remark, Gap::None);
    }

    /// Draws a box across all lanes with the result of the path, and moves the cursor below it.
    pub(super) fn ending(&mut self, ending: &PathEnd) {
        self.y += LINE;
        let width = self.layout.width() - 8;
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

    /// Draws the lanes down to the cursor, and returns all layers as one element.
    pub(super) fn finish(self, title: &str) -> String {
        let top = self.top;
        let width = self.layout.width();
        let height = self.y + 4;
        // A narrow diagram is enlarged where there is room, and shrinks on a phone.
        let is_wide = self.layout.is_wide();
        let (class, percent) = if is_wide { ("diagram wide", 100) } else { ("diagram", 115) };
        let title = text(title);
        let scrolls =
            if is_wide { format!(" role=\"group\" tabindex=\"0\" aria-label=\"{title}\"") } else { String::new() };
        let mut out = format!(
            "<div class=\"{class}\"{scrolls}><svg xmlns=\"http://www.w3.org/2000/svg\" class=\"sequence\" viewBox=\"0 0 {width} {height}\" \
             width=\"{}\" height=\"{}\" role=\"img\" aria-label=\"{title}; the list of steps says the same in words\">\n",
            width * percent / 100,
            height * percent / 100
        );

        for lane in self.layout.lanes.iter().filter(|lane| lane.is_outside()) {
            let x = self.layout.x(*lane) - self.layout.lane_width / 2;
            let width = self.layout.lane_width;
            let _ =
                writeln!(out, "<rect class=\"q-beyond\" x=\"{x}\" y=\"0\" width=\"{width}\" height=\"{}\"/>", self.y);
        }
        out.push_str(&self.bands);
        for lane in &self.layout.lanes {
            let _ = writeln!(out, "<path class=\"q-life\" d=\"M{} {top}V{}\"/>", self.layout.x(*lane), self.y);
        }
        out + &self.arrows + &self.labels + "</svg></div>\n"
    }
}

/// Lists the lines above a lane, each after its class.
fn heading(lane: Lane, max_chars: usize) -> Vec<(&'static str, String)> {
    match lane {
        Lane::Actor(name) => vec![("q-head q-key", shortened(name, max_chars))],
        Lane::Timers => vec![("q-head q-key", "timers".to_owned())],
        Lane::Outside => vec![("q-head q-key", "outside".to_owned())],
        Lane::Row(row) => {
            let mut lines = Vec::new();
            if row.is_outside {
                lines.push(("q-head q-outside", "outside".to_owned()));
            }
            lines.push(("q-head", shortened(&row.entity, max_chars)));
            let key = wrapped(&shortened(&row.key, max_chars * KEY_LINES), max_chars);
            lines.extend(key.into_iter().map(|line| ("q-head q-key", line)));
            lines
        }
    }
}
