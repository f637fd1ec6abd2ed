//! The assumptions of a check in words: about time, messages, symmetry and inputs.

use crate::numbers::grouped;
use crate::report::bound_values::assumed_values;
use crate::report::{Extent, Report, RuleReport, instant_text};
use crate::rules::Kind;
use crate::verdict::Verdict;
use selvedge_spec::ir::{Bound, CLOCK_START};
use selvedge_spec::print::{Printer, duration};

/// The assumptions of the bound that a short report lists.
enum Needed {
    All,
    /// Only `eventually` rules that hold depend on the bound. Their lines name it already, so it is enough to list the
    /// limits that a deployment has to meet.
    DelaysAndSkews,
    /// Each verdict rests on an executed path, which assumes nothing, or on a proof, which assumes the skews of clocks.
    Skews,
}

/// The assumption about the delay of a timer.
struct TimerDelay {
    has_limit: bool,
    text: String,
}

impl Report {
    /// Returns the method, followed by the assumptions.
    #[must_use]
    pub fn method_with_assumptions(&self) -> String {
        self.assumptions().iter().fold(self.method.clone(), |text, assumption| format!("{text}; assumed: {assumption}"))
    }

    /// Returns the start of the clock, unless it is the usual one.
    #[must_use]
    pub fn early_clock_start(&self) -> Option<i64> {
        Some(self.declaration.lowered.clock_start).filter(|start| *start != CLOCK_START)
    }

    fn timer_delays(&self, bound: &Bound) -> impl Iterator<Item = TimerDelay> {
        let commands = self.declaration.lowered.commands.iter().zip(&bound.delay);
        commands.filter(|(command, _)| command.due.is_some()).map(|(command, delay)| {
            let text = match delay {
                None => format!("{} fires with any delay", command.name),
                Some(0) => format!("{} fires without delay", command.name),
                Some(delay) => format!("{} fires at most {} late", command.name, duration(*delay)),
            };
            TimerDelay { has_limit: delay.is_some(), text }
        })
    }

    /// Describes the skew of each declared actor. An actor that stands for several after `by` is not named again.
    fn skews(&self, bound: &Bound) -> impl Iterator<Item = String> {
        let skewed = self.declaration.system.actors.iter().zip(&bound.skew).filter(|(_, skew)| **skew > 0);
        skewed.map(|(actor, skew)| format!("the clock of {} is off by at most {}", actor.name, duration(*skew)))
    }

    /// Lists the assumptions for a short report: only those on which a verdict depends.
    pub(super) fn needed_assumptions(&self) -> Vec<String> {
        let system = &self.declaration.lowered;
        let Some(bound) = self.declared_bound() else { return Vec::new() };
        let mut needed = match self.needed() {
            Needed::All => self.assumptions(),
            Needed::DelaysAndSkews => {
                let timers = self.timer_delays(bound).filter(|delay| delay.has_limit).map(|delay| delay.text);
                timers.chain(super::messages::assumptions_of_liveness(system, bound)).chain(self.skews(bound)).collect()
            }
            Needed::Skews => self.skews(bound).collect(),
        };

        let has_proofs = self.rules.iter().any(|rule| self.has_extent(rule, Extent::Unbounded));
        if has_proofs && system.as_declared().bounds.iter().any(|bound| !bound.start.is_empty()) {
            needed.push("the proofs start from the first worlds of the bounds".to_owned());
        }
        needed
    }

    fn needed(&self) -> Needed {
        let dependent: Vec<_> = self.rules.iter().filter(|rule| self.depends_on_bound(rule)).collect();
        let are_holding_liveness =
            dependent.iter().all(|it| it.kind == Kind::Eventually && it.verdict == Verdict::Holds);
        // `unbounded` has the results of the methods that go beyond the bound, if any were applied.
        let has_stayed_within_bound = self.unbounded.is_none();

        if has_stayed_within_bound || !are_holding_liveness {
            Needed::All
        } else if dependent.is_empty() {
            Needed::Skews
        } else {
            Needed::DelaysAndSkews
        }
    }

    /// Returns true if a reader needs the assumptions of the bound to judge the verdict on a rule.
    fn depends_on_bound(&self, rule: &RuleReport) -> bool {
        match rule.verdict {
            Verdict::Holds => {
                let seeks_example = rule.kind.is_search();
                rule.kind != Kind::Builtin && !seeks_example && !self.has_extent(rule, Extent::Unbounded)
            }
            // A finite counterexample stands by itself. A missing example or an endless run may be due to the bound.
            Verdict::Violated => rule.path.is_none() || rule.loop_from.is_some(),
            // Next to a violation, a short report does not dwell on open rules.
            Verdict::Incomplete | Verdict::Vacuous => self.verdict != Verdict::Violated,
        }
    }

    /// Lists what the check assumed about time, messages and symmetry, and what its bound leaves out or derives.
    #[must_use]
    pub fn assumptions(&self) -> Vec<String> {
        let system = &self.declaration.lowered;
        let Some(bound) = self.declared_bound() else { return Vec::new() };
        // With symmetry reduction, `orbits` is the number of worlds that were visited in place of all.
        let symmetry = self.orbits.map(|count| {
            let count = grouped(count);
            format!("worlds that differ only by swapped keys or values behave alike (symmetry reduction to {count})")
        });
        let start = self.early_clock_start().map(|start| format!("the clock starts at {}", instant_text(start)));
        start
            .into_iter()
            .chain(self.timer_delays(bound).map(|delay| delay.text))
            .chain(self.skews(bound))
            .chain(super::messages::assumptions(system, bound))
            .chain(symmetry)
            .chain(self.assumptions_about_inputs())
            .collect()
    }

    /// Describes the `until`, the `without` and the entries that the analysis has derived for the bound, and its values
    /// of Rust types that are not known to be legal.
    fn assumptions_about_inputs(&self) -> Vec<String> {
        let mut assumptions = Vec::new();
        if let Some(end) = self.end_of_runs() {
            let end = Printer::new(&self.declaration.system).expr(end);
            assumptions.push(format!("a run ends as soon as `{end}`"));
        }
        let left_out = self.left_out_commands();
        if !left_out.is_empty() {
            assumptions.push(format!("nobody sends {}", left_out.join(", ")));
        }
        if let Some(bound) = self.declared_bound().filter(|bound| !bound.derived.is_empty()) {
            assumptions.push(format!("the bound has the derived entries `{}`", bound.derived.join(" ")));
        }
        if let Some(bound) = self.declared_bound() {
            assumptions.extend(assumed_values(&self.declaration.lowered, bound));
        }
        assumptions
    }
}
