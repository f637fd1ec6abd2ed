//! Finds the auxiliary invariants that make a true rule inductive.
//!
//! | module | job |
//! |---|---|
//! | `selvedge_smt::guesses` | guess conditions, and join those that are kept |
//! | `focus` | the values that matter most to the open rules |
//! | `candidates` | keep the guesses that hold in the worlds of the random runs |
//! | `screening` | keep those that are inductive in small worlds |
//! | `selection` | choose the few that the open rules need |
//! | `assumed` | find those that a migration has to test |
//!
//! None of this has to be right. Its result is a list of further claims for [`UnboundedCheck::prove_all`], which proves
//! them like declared rules, or drops them.

mod assumed;
mod candidates;
mod focus;
mod screening;
mod selection;

use super::induction::{FailedClaim, InductiveClaim};
use super::session::SmtSession;
use super::solver::SmtSolver;
use crate::progress::Stage;
use crate::rules::RuleId;
use crate::support::numbers::grouped;
use crate::unbounded::UnboundedCheck;
use candidates::MAX_CANDIDATES;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::templates::MAX_GUESSES;
use selvedge_smt::guesses::units;
use selvedge_spec::internal::PathRoots;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Expr, System};
use selvedge_spec::print::Printer;

/// The work that Z3 may spend on one round of inference, in its own units.
const MAX_WORK: u64 = 30_000_000;

impl<'a> UnboundedCheck<'a> {
    /// Tries to prove the rules that failed, with inferred invariants, and adds those to the `proved` ones of earlier
    /// rounds. A rule that still fails gets a step that the candidates do not exclude, if there is one. Returns false
    /// if the round reached its budget.
    pub(super) fn infer_invariants(
        &mut self,
        breadth: Breadth,
        solver: &mut SmtSolver<'_>,
        failures: &mut [FailedClaim<'a>],
        proved: &mut Vec<InductiveClaim<'a>>,
    ) -> Result<bool, String> {
        let has_hope = |check: &Self, failures: &[FailedClaim<'_>]| {
            failures.iter().any(|failure| failure.step.is_some() && check.is_open(failure.rule))
        };
        if !has_hope(self, failures) {
            return Ok(true);
        }

        let mut session = SmtSession::start(self.options, self.started, MAX_WORK)?;
        let candidates = self.candidates(breadth);
        self.options.watch.begin(Stage::Invariants, Some(candidates.list.len() as u64));

        // Screening and selection need not be right: only what `confirm` proves is kept.
        let mut claims = [self.claims(), proved.clone()].concat();
        let pool = self.screen(&mut session, &mut claims, &candidates.list, failures)?;
        let chosen = selection::select(&mut session, self.places, &mut claims, &pool)?;
        proved.extend(self.confirm(solver, claims, &chosen)?);
        self.options.watch.begin(Stage::Worlds, None);

        let is_cut = candidates.is_cut || session.is_exhausted();
        if is_cut && breadth != Breadth::Narrow && has_hope(self, failures) {
            self.report.notes.push(format!(
                "Inference reached its budget: {} guesses for each entity, {} candidates, or {} units of Z3's work.",
                grouped(MAX_GUESSES as u64),
                grouped(MAX_CANDIDATES as u64),
                grouped(MAX_WORK)
            ));
        }
        Ok(!is_cut)
    }

    /// Runs the induction with some further invariants, and reports those that it proves. Returns them as claims.
    fn confirm(
        &mut self,
        solver: &mut SmtSolver<'_>,
        mut claims: Vec<InductiveClaim<'a>>,
        invariants: &[Expr],
    ) -> Result<Vec<InductiveClaim<'a>>, String> {
        let system = self.places.system;
        let is_free = |name: &String| {
            system.rules.iter().all(|rule| rule.name.text != *name) && claims.iter().all(|claim| claim.name != *name)
        };
        let names = (1..=usize::MAX).map(|number| format!("inferred_{number}")).filter(is_free);
        let invariants = invariants.iter().map(|it| units::with_units(self.places, it, &PathRoots::new(None, None)));
        let named: Vec<(String, Expr)> = names.zip(invariants).collect();
        claims.extend(named.iter().map(|(name, condition)| InductiveClaim::invariant(name.clone(), condition.clone())));
        if !self.prove_all(solver, &mut claims, &mut Vec::new())? {
            return Ok(Vec::new());
        }
        for rule in claims.iter().filter(|claim| !claim.is_proved).filter_map(|claim| claim.rule) {
            self.evidence[RuleId::declared(rule).0].grounds.push("it needs the inferred invariants".to_owned());
        }
        let mut proved = Vec::new();
        for mut claim in claims {
            let Some((name, condition)) = named.iter().find(|(name, _)| *name == claim.name) else { continue };
            let mut rule = format!("always {name}: {};", Printer::new(system).expr(&folded(system, condition)));
            // A declaration cannot speak of the messages that have been emitted.
            if matches!(condition, Expr::Quantified { entity, .. } if system.is_hidden(*entity)) {
                rule.insert_str(0, "// ");
            }
            if self.options.unbounded.certificate {
                self.report.certificate += &format!("; {rule}\n");
            }
            self.report.invariants.push(rule);
            claim.is_proved = true;
            proved.push(claim);
        }
        Ok(proved)
    }
}

/// Replaces each comparison of two constants by `true` or `false`, because a declaration must not contain one.
fn folded(system: &System, condition: &Expr) -> Expr {
    let varies =
        |part: &Expr| !matches!(part, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Literal(_));
    if matches!(condition, Expr::Compare(..))
        && !condition.contains(varies)
        && let Ok(value) = Scope::world(system, &World::empty(system)).holds(condition)
    {
        return if value { Expr::All(Vec::new()) } else { Expr::Any(Vec::new()) };
    }
    condition.map_children(|child, _| folded(system, child))
}
