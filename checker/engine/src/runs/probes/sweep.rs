//! Turns each dial of a probe to the ends of its range, and to both sides of each boundary on the way. That is where
//! the outcome or the sign of some branch changes.
//!
//! Take `sold_out when self.sold + input.seats > 500`, and a probe with 120 and 1. The difference is -379 there, and far
//! above 0 at the upper end of `seats`. Narrowing that interval gives the neighbours 379 and 380, and 380 and 381. Code
//! with `>=` differs only at 380.

use super::branches::{ProbeAnswer, ProbeBranch};
use super::dials::{Dial, DialEnd};
use super::probe::Probe;
use super::{ProbeFeature, ProbeSearch};

/// The maximum number of probes between the position of a dial and one end. A remainder has boundaries everywhere.
const MAX_NARROWINGS: usize = 160;

/// Executes the variants of a probe that lie at new boundaries and ends.
pub(super) fn sweep(search: &mut ProbeSearch<'_, '_>, probe: &Probe, answer: &ProbeAnswer) {
    let dials = Dial::all(search.system, probe);
    for end in [DialEnd::Low, DialEnd::High] {
        for dial in &dials {
            let start = Sample { position: dial.position, probe: probe.clone(), answer: Some(answer.clone()) };
            Sweep { search, dial, origin: probe, narrowings_left: MAX_NARROWINGS }.towards(&start, answer, end);
        }
        try_corner(search, probe, answer, &dials, end);
    }
}

/// Executes an outcome with all numbers at one end that keep it. A sum or a product may overflow only there.
fn try_corner(search: &mut ProbeSearch<'_, '_>, probe: &Probe, answer: &ProbeAnswer, dials: &[Dial<'_>], end: DialEnd) {
    let (_, _, outcome) = answer.cell;
    if !search.is_new(ProbeFeature::Corner(outcome, end)) {
        return;
    }

    let mut corner = probe.clone();
    for dial in dials.iter().filter(|dial| dial.is_end_of_type(end)) {
        let further = dial.turned(search.system, &corner, dial.end(end));
        if search.try_probe(&further).is_some_and(|it| it.cell == answer.cell) {
            corner = further;
        }
    }
    search.execute(&corner);
}

/// A probe at one position of a dial.
struct Sample {
    position: i128,
    probe: Probe,
    /// `None` if the probe is illegal.
    answer: Option<ProbeAnswer>,
}

impl Sample {
    fn is_like(&self, other: &Self) -> bool {
        let [own, other] = [self, other].map(|sample| sample.answer.as_ref().map(|it| (it.cell, it.sides())));
        own == other
    }

    /// Returns the first branch of each of two samples in which they differ.
    fn first_difference<'s>(&'s self, other: &'s Self) -> Option<[&'s ProbeBranch; 2]> {
        let pairs = self.answer.as_ref()?.branches.iter().zip(&other.answer.as_ref()?.branches);
        pairs.map(<[_; 2]>::from).find(|[own, other]| own.side() != other.side())
    }
}

/// The way of one dial to one end.
struct Sweep<'p, 's, 'a> {
    search: &'p mut ProbeSearch<'s, 'a>,
    dial: &'p Dial<'a>,
    origin: &'p Probe,
    narrowings_left: usize,
}

impl Sweep<'_, '_, '_> {
    fn towards(&mut self, start: &Sample, answer: &ProbeAnswer, end: DialEnd) {
        let last = self.sample(self.dial.end(end));
        let (_, _, outcome) = answer.cell;
        if self.dial.is_end_of_type(end)
            && last.answer.is_some()
            && self.search.is_new(ProbeFeature::End(outcome, self.dial.id(), end))
        {
            self.search.execute(&last.probe);
        }

        if end == DialEnd::Low {
            self.narrow(&last, start, 0);
        } else {
            self.narrow(start, &last, 0);
        }
    }

    fn sample(&mut self, position: i128) -> Sample {
        let probe = self.dial.turned(self.search.system, self.origin, position);
        let answer = self.search.try_probe(&probe);
        Sample { position, probe, answer }
    }

    /// Finds the boundaries between two samples, after `depth` earlier divisions of the interval.
    fn narrow(&mut self, low: &Sample, high: &Sample, depth: usize) {
        let is_alike = low.is_like(high);
        if high.position - low.position <= 1 {
            if !is_alike {
                self.execute_boundary(low, high);
            }
            return;
        }
        if is_alike && !self.dial.is_enum() || self.narrowings_left == 0 {
            return;
        }
        self.narrowings_left -= 1;

        // Interpolation is exact for a linear branch. Every third division is in the middle, so that any other ends too.
        let guess = if depth % 3 == 2 { None } else { interpolated(low, high) };
        let position = guess.unwrap_or(low.position.midpoint(high.position));
        let middle = self.sample(position.clamp(low.position + 1, high.position - 1));
        self.narrow(low, &middle, depth + 1);
        self.narrow(&middle, high, depth + 1);
    }

    fn execute_boundary(&mut self, low: &Sample, high: &Sample) {
        let branches = low.first_difference(high);
        let side = |sample: &Sample, index: usize| {
            Some((sample.answer.as_ref()?.cell, branches.map(|branches| branches[index].side())))
        };
        if self.search.is_new(ProbeFeature::Boundary([side(low, 0), side(high, 1)])) {
            for legal in [low, high].into_iter().filter(|sample| sample.answer.is_some()) {
                self.search.execute(&legal.probe);
            }
        }
    }
}

/// Returns the position at which the first branch that differs between two samples would be 0, if it were linear.
fn interpolated(low: &Sample, high: &Sample) -> Option<i128> {
    let [at_low, at_high] = low.first_difference(high).filter(|[one, other]| one.is_of_same_expression(other))?;
    let fall = at_low.difference.checked_sub(at_high.difference)?;
    Some(low.position + (high.position - low.position).checked_mul(at_low.difference)?.checked_div(fall)?)
}
