//! Runs on both sides of the number at which a command changes its answer.
//!
//! Take `sold_out when sum(seats) + input.seats > 500`. Random runs reach that outcome and the next, but hardly with a total
//! of exactly 500, and only there does code with `>=` differ. So take the run `Book(120), Book(900)`, and bisect its last
//! number: `Book(381)` still gets that answer, and `Book(380)` another.

use super::boundaries::{number_inputs, set_number};
use super::{FOUND_BY_RUN, RandomRuns};
use crate::simulation::{Run, RunStep, Simulation};
use crate::state_graph::Cell;
use selvedge_spec::internal::places::sort_of;
use selvedge_spec::ir::System;

/// The number of last steps of a run whose inputs are varied. A guard can compare numbers that earlier commands have stored.
const VARIED_STEPS: usize = 4;

/// No bisection starts after this many steps of the interpreter.
const MAX_STEPS: usize = 20_000;

/// The outcomes of the last step of a run, with their states; `None` if that step is not possible.
type LastCells = Option<Vec<Cell>>;

/// Two neighbouring numbers, of which only one gets the answer of the original run.
struct AnswerEdge {
    same_answer: i128,
    other_answer: i128,
}

/// The end of a run, as a function of one input of its first step.
struct Bisection<'r, 'a> {
    system: &'a System,
    before: &'r Simulation<'a>,
    steps: &'r [RunStep],
    /// The index of the input that is varied.
    input: usize,
    /// The number of steps that the interpreter has taken for it.
    steps_taken: usize,
}

impl Bisection<'_, '_> {
    fn steps_with(&self, number: i128) -> Vec<RunStep> {
        let mut steps = self.steps.to_vec();
        if let RunStep::Command(id, input) = &mut steps[0] {
            set_number(self.system, self.system.command(*id), input, self.input, number);
        }
        steps
    }

    fn answer(&mut self, number: i128) -> LastCells {
        self.steps_taken += self.steps.len();
        let mut simulation = self.before.clone();
        let mut last = None;
        for step in self.steps_with(number) {
            last = simulation.take(&step);
        }
        last.map(|taken| taken.cells)
    }

    /// Bisects between the original number `near` and another; `None` if `far` gets the same answer, or none.
    fn edge(&mut self, mut near: i128, mut far: i128) -> Option<AnswerEdge> {
        let own = self.answer(near);
        let other = self.answer(far);
        // The last step is impossible, for example, if it delivers a message with a number that nobody has sent.
        if other == own || other.is_none() {
            return None;
        }

        while near.abs_diff(far) > 1 {
            let middle = near.midpoint(far);
            if self.answer(middle) == own {
                near = middle;
            } else {
                far = middle;
            }
        }
        Some(AnswerEdge { same_answer: near, other_answer: far })
    }
}

impl RandomRuns<'_, '_> {
    /// Executes the runs at the edges of each answer that some run has got.
    pub(super) fn run_at_edges(&mut self) {
        let short = self.short_runs();
        let mut work = 0;
        for length in 1..=VARIED_STEPS {
            for run in short.iter().filter(|run| run.steps.len() >= length) {
                if work >= MAX_STEPS {
                    return;
                }
                for variant in self.variants_at_edges(run, run.steps.len() - length, &mut work) {
                    work += variant.steps.len();
                    self.evidence.follow(variant, FOUND_BY_RUN);
                }
            }
        }
    }

    /// Lists the variants of a run in which an input of the step at a position lies at an edge.
    fn variants_at_edges(&self, run: &Run, position: usize, work: &mut usize) -> Vec<Run> {
        let system = self.setting.declared_system;
        let (beginning, steps) = run.steps.split_at(position);
        let RunStep::Command(id, values) = &steps[0] else { return Vec::new() };
        let command = system.command(*id);
        let before = &self.setting.end_of(&Run { first: run.first, steps: beginning.to_vec() });
        *work += position;

        let mut variants = Vec::new();
        for (input, number) in number_inputs(command, values) {
            let (_, (low, high)) = sort_of(system, &command.inputs[input].ty);
            let mut bisection = Bisection { system, before, steps, input, steps_taken: 0 };
            let edges = [low, high].map(|end| bisection.edge(number.into(), end));
            *work += bisection.steps_taken;

            for number in edges.into_iter().flatten().flat_map(|edge| [edge.same_answer, edge.other_answer]) {
                variants.push(Run { first: run.first, steps: [beginning, &bisection.steps_with(number)].concat() });
            }
        }
        variants
    }
}
