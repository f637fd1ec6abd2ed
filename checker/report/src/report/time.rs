//! Time in words, and the lists of all assumptions of a check: about time, messages, symmetry and inputs.

use crate::numbers::grouped;
use crate::report::{Extent, Report, RuleReport, StepReport};
use crate::rules::Kind;
use crate::verdict::Verdict;
use selvedge_spec::internal::is_actor_list;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Bound, CLOCK_START};
use selvedge_spec::print::duration;

/// Formats milliseconds since 1970 as in RFC 3339.
#[must_use]
pub fn instant_text(instant: i64) -> String {
    if let Value::Timestamp(instant) = Value::instant(instant.into()) { instant.to_string() } else { String::new() }
}

/// Formats a length of time: `59 min`, `1 h 1 ms`.
fn length_text(mut rest: u64) -> String {
    let mut parts = Vec::new();
    for (unit, length) in [("d", 86_400_000), ("h", 3_600_000), ("min", 60_000), ("s", 1_000), ("ms", 1)] {
        if rest >= length {
            parts.push(format!("{} {unit}", rest / length));
            rest %= length;
        }
    }
    parts.join(" ")
}

/// Describes the clock of a step's actor, to precede its outcome: `its clock is 3 s ahead, `. Empty if it is right.
#[must_use]
pub fn skew_text(step: &StepReport) -> String {
    let side = |skew: i64| if skew > 0 { "ahead" } else { "behind" };
    step.skew_ms
        .map_or_else(String::new, |skew| format!("its clock is {} {}, ", length_text(skew.unsigned_abs()), side(skew)))
}

/// The step in which time passes until `now`.
pub(super) fn wait(time: i64, now: i64) -> StepReport {
    let length = length_text(time.unsigned_abs());
    // `1 h passes`, but `2 h pass` and `1 h 1 ms pass`.
    let is_singular = length.starts_with("1 ") && length.split(' ').count() == 2;
    let verb = if is_singular { "passes" } else { "pass" };
    let outcome = format!("it is now {}", instant_text(now));
    StepReport { passes_ms: Some(time), ..StepReport::bare(format!("{length} {verb}"), serde_json::json!({}), outcome) }
}

/// The assumption about the delay of a timer.
struct TimerDelay {
    has_limit: bool,
    text: String,
}

impl Report {
    /// Returns the method, followed by the assumptions.
    pub(super) fn method_with_assumptions(&self) -> String {
        self.assumptions().iter().fold(self.method.clone(), |text, assumption| format!("{text}; assumed: {assumption}"))
    }

    /// Returns the start of the clock, unless it is the usual one.
    pub(super) fn early_clock_start(&self) -> Option<i64> {
        Some(self.declaration.system.clock_start).filter(|start| *start != CLOCK_START)
    }

    fn timer_delays(&self, bound: &Bound) -> impl Iterator<Item = TimerDelay> {
        let commands = self.declaration.system.commands.iter().zip(&bound.delay);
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
        let skewed = self
            .declaration
            .system
            .actors
            .iter()
            .zip(&bound.skew)
            .filter(|(actor, skew)| **skew > 0 && !is_actor_list(&actor.name));
        skewed.map(|(actor, skew)| format!("the clock of {} is off by at most {}", actor.name, duration(*skew)))
    }

    /// Lists the assumptions for a short report: only those on which a verdict depends. An executed path depends on
    /// none, and a proof only on the first rows and the skews of clocks.
    ///
    /// It lists all assumptions if the check stayed within one bound, or if some verdict depends on the bound and is
    /// not that of an `eventually` rule that holds. Otherwise it has the skews, and for such `eventually` rules the
    /// limits on delays.
    pub(super) fn needed_assumptions(&self) -> Vec<String> {
        let system = &self.declaration.system;
        let Some(bound) = self.declared_bound() else { return Vec::new() };
        let bounded: Vec<_> = self.rules.iter().filter(|rule| self.depends_on_bound(rule)).collect();
        let is_holding_liveness = |rule: &&RuleReport| rule.kind == Kind::Eventually && rule.verdict == Verdict::Holds;

        let mut needed = Vec::new();
        if self.unbounded.is_none() || !bounded.iter().all(is_holding_liveness) {
            needed.extend(self.assumptions());
        } else if bounded.is_empty() {
            needed.extend(self.skews(bound));
        } else {
            // The line of a liveness rule names its bound already. Add only the limits that a deployment has to meet.
            needed.extend(self.timer_delays(bound).filter(|delay| delay.has_limit).map(|delay| delay.text));
            needed.extend(super::messages::assumptions_of_liveness(system, bound));
            needed.extend(self.skews(bound));
        }

        let has_proofs = self.rules.iter().any(|rule| self.has_extent(rule, Extent::Unbounded));
        if has_proofs && system.as_declared().bounds.iter().any(|bound| !bound.start.is_empty()) {
            needed.push("the proofs start from the first worlds of the bounds".to_owned());
        }
        needed
    }

    /// Returns true if a reader needs the assumptions of the bound to judge the verdict on a rule.
    fn depends_on_bound(&self, rule: &RuleReport) -> bool {
        match rule.verdict {
            Verdict::Holds => {
                rule.kind != Kind::Builtin && !rule.kind.is_search() && !self.has_extent(rule, Extent::Unbounded)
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
        let system = &self.declaration.system;
        let Some(bound) = self.declared_bound() else { return Vec::new() };
        let symmetry = self.orbits.map(|classes| {
            let classes = grouped(classes);
            format!("worlds that differ only by swapped keys or values behave alike (symmetry reduction to {classes})")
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
}
