//! A path as a sequence diagram. Each actor, the timers and each row have a lane. A command is an arrow from its
//! sender, a message an arrow from its emission to its delivery, and passing time a band across all lanes.
//!
//! With up to four lanes the diagram fits a phone. Its text uses a monospaced font, so that widths are known without
//! font metrics.
//!
//! Coordinates are SVG pixels. The diagram is drawn from top to bottom, and `style.css` has the classes `q-...`.

mod canvas;
mod lanes;
mod layout;
mod messages;
mod monospace;

use crate::html::path::{CYCLE, PathEnd};
use canvas::{Canvas, Gap, LINE, STATE_HEIGHT, STATE_WIDTH};
use lanes::{Lane, lanes};
use layout::{LEFT_MARGIN, Layout, PADDING};
use selvedge_report::report::flights::{Flight, flights};
use selvedge_report::report::flow::RowName;
use selvedge_report::report::{PathPart, StepReport, unfolded};

/// The distance between a step and the baseline of the next.
const STEP_GAP: usize = 28;
/// The distance between a remark, such as an emitted event, and what comes before it.
const REMARK_GAP: usize = 14;

/// A diagram under construction.
struct SequenceDrawing<'a> {
    path: &'a [StepReport],
    flights: &'a [Flight<'a>],
    canvas: Canvas<'a>,
    /// For each step drawn so far, the y at which it ends and its messages leave.
    step_ends: Vec<usize>,
}

/// The diagram of a path that has no verdict at its end.
#[must_use]
pub fn sequence_diagram(path: &[StepReport], title: &str) -> String {
    diagram(path, &unfolded(path), title, None)
}

/// The diagram of some parts of a path, in an element that scrolls if there are many lanes.
pub(super) fn diagram(path: &[StepReport], parts: &[PathPart<'_>], title: &str, ending: Option<&PathEnd>) -> String {
    let is_shown =
        |index: &usize| parts.iter().any(|part| matches!(part, PathPart::Step(number, _) if *number == index + 1));
    let mut flights = flights(path);
    flights.retain(|flight| is_shown(&flight.sent) || flight.deliveries.iter().any(is_shown));
    let flights = &flights;
    let mut canvas = Canvas::with_headings(Layout::new(lanes(path, flights)));
    canvas.has_channels = !flights.is_empty();
    let mut drawing = SequenceDrawing { path, flights, canvas, step_ends: Vec::new() };

    drawing.initial_states();
    for part in parts {
        let index = match part {
            PathPart::Step(number, _) => number - 1,
            PathPart::Repeats(sentence) => {
                drawing.canvas.divider(sentence);
                continue;
            }
        };
        // The messages of hidden steps leave below the sentence that stands for them.
        drawing.step_ends.resize(index, drawing.canvas.y());
        if ending.is_some_and(|ending| ending.loop_from == Some(index)) {
            drawing.canvas.divider(CYCLE);
        }
        drawing.step(index);
        drawing.step_ends.push(drawing.canvas.y());
    }
    drawing.still_in_flight();
    if let Some(ending) = ending {
        drawing.canvas.ending(ending);
    }
    drawing.canvas.finish(title)
}

impl SequenceDrawing<'_> {
    fn x(&self, lane: Lane) -> usize {
        self.canvas.layout.x(lane)
    }

    /// Draws the state of each row before the path addresses or changes it.
    fn initial_states(&mut self) {
        let widest = self.canvas.layout.lane_width - PADDING;
        self.canvas.skip(PADDING);
        for lane in self.canvas.layout.lanes.clone() {
            if let Some(state) = self.path.iter().find_map(|step| state_before(step, lane)) {
                self.canvas.state(self.x(lane), state, widest);
            }
        }
        self.canvas.skip(STATE_HEIGHT - PADDING);
    }

    fn step(&mut self, index: usize) {
        let step = &self.path[index];
        self.canvas.skip(STEP_GAP);
        self.canvas.step_number(index + 1);
        match &step.flow.row {
            Some(row) => self.command(index, row),
            None => self.step_without_row(step),
        }
    }

    /// Draws a step that is no command, such as a wait.
    fn step_without_row(&mut self, step: &StepReport) {
        let baseline = self.canvas.y();
        self.canvas.text("q-name", LEFT_MARGIN, &step.command, Gap::NextLine);
        self.canvas.text("q-input", LEFT_MARGIN, &step.outcome, Gap::HalfLine);
        if step.passes_ms.is_some() {
            self.canvas.time_band(baseline);
        }
    }

    /// Draws the arrow of a command, and its results below it.
    fn command(&mut self, index: usize, row: &RowName) {
        let step = &self.path[index];
        let delivered = self.flights.iter().position(|flight| flight.deliveries.contains(&index));
        let sender = match delivered {
            Some(flight) => Lane::Row(&self.flights[flight].message.origin),
            None => Lane::sender(step),
        };
        let from = self.x(sender);
        let to = self.x(Lane::Row(row));
        let left = self.start_of_labels(index, from.min(to));

        if let Some(flight) = delivered {
            self.canvas.text("q-name", left, &step.flow.call, Gap::NextLine);
            self.delivery(flight, index, left, to);
        } else {
            self.canvas.text("q-name", left, &step.flow.call, Gap::HalfLine);
            self.canvas.call_arrow(from, to);
        }

        self.canvas.skip(LINE);
        let taken = step.taken.as_ref().map_or_else(String::new, |taken| format!(", move {taken}"));
        let result = step.flow.transition.clone().unwrap_or_else(|| format!("{}{taken}", step.outcome_text()));
        self.canvas.text("q-outcome", left, &result, Gap::Tight);
        self.new_states(step, to);
        self.canvas.changes(step, left);
        self.events_and_error(step, left);
        self.canvas.skip(PADDING);
    }

    /// Draws the states that a step enters, one below the other. `addressed_x` is the lane of its own row.
    fn new_states(&mut self, step: &StepReport, addressed_x: usize) {
        let mut states = Vec::new();
        if step.from != step.to || step.taken.is_some() {
            states.push((addressed_x, &step.to));
        }
        for &lane in &self.canvas.layout.lanes {
            if let Some(changed) = lane.changed_by_also(step).filter(|changed| changed.from != changed.to) {
                states.push((self.x(lane), &changed.to));
            }
        }

        for (x, state) in states {
            self.canvas.state(x, state, STATE_WIDTH);
            self.canvas.skip(STATE_HEIGHT + 2);
        }
    }

    fn events_and_error(&mut self, step: &StepReport, left: usize) {
        for (verb, message) in step.messages() {
            let name = message.split('(').next().unwrap_or_default();
            self.canvas.skip(REMARK_GAP);
            self.canvas.text("q-input", left, &format!("{verb} {name}"), Gap::Tight);
        }
    }
}

/// Returns the state that the row of a lane has before a step; `None` if the step neither addresses nor changes it.
fn state_before<'s>(step: &'s StepReport, lane: Lane) -> Option<&'s str> {
    let is_addressed = step.flow.row.as_ref().map(Lane::Row) == Some(lane);
    if is_addressed { Some(&step.from) } else { Some(&lane.changed_by_also(step)?.from) }
}
