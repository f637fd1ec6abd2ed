//! Traces: records of an agent's listings and calls that can be checked later.
//!
//! A trace has one JSON object on each line: for the start of an agent, a listing, or a call. It contains no plans.
//! [`judge`](judge()) accepts traces of every release: it treats the calls of each round as its plan, and checks them
//! against the rules. [`check`](check()) computes the plans again from the listings, as an agent of this release does.

mod check;
mod judge;
mod line;

pub use check::{Checked, TraceError, check};
pub use judge::{Judged, judge};

use super::{Container, ContainerId, DesiredState, Engine, ImageRef, Order, Policy, Version};
use line::{Called, FORMAT, Line, LoggedCall};
use std::fmt::Display;
use std::io::{self, Write};

/// An engine that records its answers and calls.
#[derive(Debug)]
pub struct Traced<E, W> {
    engine: E,
    out: W,
    desired: Option<DesiredState>,
    failed: Option<io::Error>,
}

impl<E: Engine, W: Write> Traced<E, W> {
    /// Starts to record for an agent with this policy. Each line is written at once, so a killed agent leaves complete
    /// lines.
    pub fn new(engine: E, out: W, policy: Policy) -> Self {
        let mut traced = Self { engine, out, desired: None, failed: None };
        traced.write(&Line::Agent { policy, format: FORMAT });
        traced
    }

    /// Records the desired state for the following rounds.
    pub fn wants(&mut self, desired: &DesiredState) {
        if self.desired.as_ref() != Some(desired) {
            self.write(&Line::Desired(desired.into()));
            self.desired = Some(desired.clone());
        }
    }

    /// The recorded engine.
    pub fn engine(&mut self) -> &mut E {
        &mut self.engine
    }

    /// The reason for a gap in the trace, reported once. The agent continues its work.
    pub fn failed(&mut self) -> Option<io::Error> {
        self.failed.take()
    }

    fn write(&mut self, line: &Line) {
        let text = format!("{}\n", serde_json::json!(line));
        if let Err(error) = self.out.write_all(text.as_bytes()).and_then(|()| self.out.flush()) {
            self.failed.get_or_insert(error);
        }
    }

    fn listed(&mut self, answer: Result<Vec<Container>, E::Error>) -> Result<Vec<Container>, E::Error> {
        let line = match &answer {
            Ok(containers) => {
                let desired = self.desired.as_ref().map_or_else(|| Version::new(""), |desired| desired.version.clone());
                Line::Listed { desired, containers: containers.clone() }
            }
            Err(error) => Line::Unlisted { error: error.to_string() },
        };
        self.write(&line);
        answer
    }

    fn called<T>(&mut self, call: LoggedCall, answer: Result<T, E::Error>) -> Result<T, E::Error> {
        self.write(&Line::Called(Called { call, error: answer.as_ref().err().map(ToString::to_string) }));
        answer
    }
}

impl<E: Engine<Error: Display>, W: Write> Engine for Traced<E, W> {
    type Error = E::Error;

    fn list(&mut self) -> Result<Vec<Container>, E::Error> {
        let answer = self.engine.list();
        self.listed(answer)
    }

    fn begin_round(&mut self, desired: &DesiredState) -> Result<Vec<Container>, E::Error> {
        let answer = self.engine.begin_round(desired);
        self.listed(answer)
    }

    /// Recorded only if it fails. Otherwise the start continues with a call that is recorded.
    fn ensure_image(&mut self, image: &ImageRef) -> Result<(), E::Error> {
        let answer = self.engine.ensure_image(image);
        if answer.is_err() { self.called(LoggedCall::EnsureImage { image: image.clone() }, answer) } else { answer }
    }

    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, E::Error> {
        let answer = self.engine.create(order);
        self.called(LoggedCall::Create { workload: order.spec.id.clone(), replica: order.replica }, answer)
    }

    fn stop(&mut self, container: &ContainerId) -> Result<(), E::Error> {
        let answer = self.engine.stop(container);
        self.called(LoggedCall::Stop { container: container.clone() }, answer)
    }

    fn drain(&mut self, container: &ContainerId) -> Result<(), E::Error> {
        let answer = self.engine.drain(container);
        self.called(LoggedCall::Drain { container: container.clone() }, answer)
    }

    fn restart(&mut self, container: &ContainerId) -> Result<(), E::Error> {
        let answer = self.engine.restart(container);
        self.called(LoggedCall::Restart { container: container.clone() }, answer)
    }

    fn make_all(&mut self, calls: &[super::Call<'_>]) -> Vec<Result<(), E::Error>> {
        let answers = self.engine.make_all(calls);
        calls.iter().zip(answers).map(|(call, answer)| self.called(call.into(), answer)).collect()
    }
}
