//! The arrows of messages, from their emission to each delivery.
//!
//! A [`Flight`] is one message. Its arrow leaves the lane of the emitting row, runs down a vertical *channel* next to
//! that lane, and turns to the target at the delivering step. Coordinates are SVG pixels.

use super::canvas::{Gap, LINE, STATE_WIDTH};
use super::lanes::Lane;
use super::layout::{GUTTER, MAX_CHARS, MIN_CHARS};
use super::monospace::width_of;
use super::{REMARK_GAP, SequenceDrawing};
use selvedge_report::report::flights::Flight;
use std::fmt::Write as _;

/// The distance from the left end of an arrow to its labels.
const LABEL_INDENT: usize = 6;

/// The distance by which the label of a waiting message begins left of its channel.
const WAITING_LABEL_OVERHANG: usize = 80;

/// Messages from one row take turns among this many channels, so that their lines do not cover each other.
const CHANNELS: usize = 4;
const CHANNEL_GAP: usize = 4;

/// The distance of the outermost channel from the widest box of a state, and its least distance from the lane's edge.
const GAP_TO_STATE: usize = 6;
const GAP_TO_EDGE: usize = 2;

/// The additions for a message that a step has overtaken. Both are empty for any other message.
#[derive(Default)]
struct OvertakenMark {
    /// A further CSS class, after a space.
    class: &'static str,
    /// The end of the label.
    words: String,
}

impl OvertakenMark {
    fn of(overtaking_step: Option<usize>) -> Self {
        let Some(index) = overtaking_step else { return Self::default() };
        Self { class: " q-late", words: format!(", overtaken by step {}", index + 1) }
    }
}

impl SequenceDrawing<'_> {
    /// Returns the x of the labels of a step whose arrow begins at `arrow_x`. If there is room, the labels lie left of
    /// all channels that pass the step, so that no line crosses them.
    pub(super) fn start_of_labels(&self, step_index: usize, arrow_x: usize) -> usize {
        let beside_arrow = arrow_x + LABEL_INDENT;
        let passing = self.flights.iter().filter(|flight| flight.is_under_way_at(step_index));
        let origins = passing.map(|flight| self.x(Lane::Row(&flight.message.origin)));
        let Some(nearest_origin) = origins.filter(|origin| *origin >= arrow_x).min() else { return beside_arrow };

        let call_chars = self.canvas.layout.with_plain_keys(&self.path[step_index].flow.call).chars().count();
        let label_width = width_of(call_chars.clamp(MIN_CHARS, MAX_CHARS));
        // A channel is less than half a lane away from its origin.
        let left_of_channels = nearest_origin.saturating_sub(self.canvas.layout.lane_width / 2 + label_width);
        if left_of_channels > GUTTER { left_of_channels.min(beside_arrow) } else { beside_arrow }
    }

    /// Draws the arrow of a message that a step delivers, and its label.
    pub(super) fn delivery(&mut self, flight_index: usize, step_index: usize, label_x: usize, target_x: usize) {
        let flight = &self.flights[flight_index];
        let is_first = flight.deliveries.first() == Some(&step_index);
        let overtaking = if is_first { flight.overtaken_by(self.path, step_index) } else { None };
        let OvertakenMark { class, words } = OvertakenMark::of(overtaking);

        let again = if is_first { "" } else { ", again" };
        let label = format!("{} of step {}{again}{words}", flight.message.event, flight.sent + 1);
        self.canvas.text(&format!("q-event{class}"), label_x, &label, Gap::HalfLine);

        self.message_line(flight_index, class, Some(target_x));
        self.canvas.tip(&format!("q-tip q-event{class}"), self.channel_x(flight_index), target_x);
    }

    /// Returns the x of a message's channel. It lies on the side of the target, and outside the box of a state if the
    /// lane is wide enough. Each further message from the same row takes the next channel inwards.
    fn channel_x(&self, flight_index: usize) -> usize {
        let message = self.flights[flight_index].message;
        let earlier = self.flights[..flight_index].iter().filter(|other| other.message.origin == message.origin);
        let outermost = (self.canvas.layout.lane_width / 2 - GAP_TO_EDGE).min(STATE_WIDTH / 2 + GAP_TO_STATE);
        let distance = outermost - CHANNEL_GAP * (earlier.count() % CHANNELS);

        let from = self.x(Lane::Row(&message.origin));
        if self.x(Lane::Row(&message.target)) < from { from - distance } else { from + distance }
    }

    /// Draws a message from its emission down its channel to the cursor, and on to `target_x` if it arrives.
    fn message_line(&mut self, flight_index: usize, class: &str, target_x: Option<usize>) {
        let Flight { message, sent, .. } = &self.flights[flight_index];
        let from = self.x(Lane::Row(&message.origin));
        let channel = self.channel_x(flight_index);
        let rest = target_x.map_or_else(String::new, |x| format!("H{x}"));

        let start = self.step_ends[*sent];
        let end = self.canvas.y();
        let _ = writeln!(
            self.canvas.arrows,
            "<circle class=\"q-event{class}\" cx=\"{from}\" cy=\"{start}\" r=\"3.5\"/>\
             <path class=\"q-message{class}\" d=\"M{from} {start}H{channel}V{end}{rest}\"/>"
        );
    }

    /// Draws the messages that no step has accepted. Their lines end in the air.
    pub(super) fn still_in_flight(&mut self) {
        let flights = self.flights;
        for (flight_index, flight) in flights.iter().enumerate().filter(|(_, flight)| !flight.is_accepted) {
            let overtaking = flight.overtaken_by(self.path, self.path.len());
            let OvertakenMark { class, words } = OvertakenMark::of(overtaking);

            self.canvas.skip(REMARK_GAP);
            self.message_line(flight_index, &format!(" q-waiting{class}"), None);
            self.canvas.skip(LINE);

            let event = &flight.message.event;
            let target = flight.message.target.text();
            let label = format!("{event} of step {} is still on its way to {target}{words}", flight.sent + 1);
            let left = self.channel_x(flight_index).saturating_sub(WAITING_LABEL_OVERHANG);
            self.canvas.text(&format!("q-event{class}"), left, &label, Gap::Tight);
        }
    }
}
