//! Compares the fairness assumptions of two versions of a rule about runs.

use super::normal::step_name;
use crate::diff::Versions;
use crate::diff::notes::Notes;
use selvedge_spec::ir::{Fairness, RunBody, System};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

/// Compares fairness assumptions. Each assumption excludes runs, so one more weakens the rule.
pub(super) fn compare_fairness(
    Versions { old, new }: Versions<'_>,
    name: &str,
    before: &RunBody,
    after: &RunBody,
    notes: &mut Notes,
) {
    let old_assumptions: Vec<_> = before.fair.iter().map(|fair| NormalFairness::new(old, fair)).collect();
    let new_assumptions: Vec<_> = after.fair.iter().map(|fair| NormalFairness::new(new, fair)).collect();
    let witness = Some(format!("{} -> {}", fairness_text(old, before), fairness_text(new, after)));
    if !implies_all(&old_assumptions, &new_assumptions) {
        notes.breaks(format!("the rule `{name}` has a new fairness assumption"), witness);
    } else if !implies_all(&new_assumptions, &old_assumptions) {
        notes.fits(format!("the rule `{name}` assumes less fairness"), witness);
    }
}

/// A fairness assumption with names instead of ids.
struct NormalFairness {
    is_strong: bool,
    steps: BTreeSet<String>,
    any_row: bool,
}

impl NormalFairness {
    fn new(system: &System, fair: &Fairness) -> Self {
        let Fairness { strong, any_row, of: _ } = fair;
        let steps = fair.commands().map(|step| step_name(system, step)).collect();
        Self { is_strong: *strong, steps, any_row: *any_row }
    }

    /// Strong fairness implies weak fairness of the same steps.
    fn implies(&self, other: &Self) -> bool {
        (self.is_strong || !other.is_strong) && self.steps == other.steps && self.any_row == other.any_row
    }
}

fn implies_all(given: &[NormalFairness], wanted: &[NormalFairness]) -> bool {
    wanted.iter().all(|wanted| given.iter().any(|given| given.implies(wanted)))
}

fn fairness_text(system: &System, body: &RunBody) -> String {
    if body.fair.is_empty() { "no fairness".to_owned() } else { Printer::new(system).fairness(body) }
}
