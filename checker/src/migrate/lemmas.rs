//! The lemmas for an induction over a phased system.
//!
//! A lemma is a guess of the form "in these phases, this condition holds". An old rule `balance >= 0` gives two:
//!
//! ```text
//! before the step:   balance >= 0
//! from the step on:  balance >= 0      (unless the new version states that itself)
//! ```
//!
//! The induction proves each lemma before it relies on it, so a false one only costs time.
//!
//! A *phased system* executes old commands, then the *step* that converts the stored rows, and then new commands.
//! During a backfill, the phase `Written` lies between an old command and the triggers that convert its rows.

use super::backfill;
use super::legal::{all_rows, field_path, invariant};
use super::old_rows::OldRows;
use super::phases::{OLD, Phases, WRITTEN, always};
use super::renumber::Renumber;
use super::union::Union;
use selvedge_spec::ir::{Comparison, Expr, Root, Rule, System};
use selvedge_sql_schema::{DefaultValue, is_constraint};

/// The invariants that were inferred for each version by itself, with the ids of that version.
#[derive(Default)]
pub(super) struct InferredInvariants {
    pub(super) old: Vec<Expr>,
    pub(super) new: Vec<Expr>,
}

impl Phases<'_> {
    /// The guesses that the old rules with the names of some goals hold before the step.
    pub(super) fn old_namesakes(&self, goals: &[Rule]) -> Vec<Rule> {
        let is_other = |rule: &Rule| goals.iter().all(|goal| goal.name.text != rule.name.text);
        let renumber = Renumber::new(self.union);

        let claims = claims_of(self.union.old, &[], &is_other).into_iter().enumerate();
        claims
            .map(|(index, claim)| always(&format!("lemma {index}"), self.is_in([OLD]), renumber.expr(&claim)))
            .collect()
    }

    /// Lists the lemmas: the rules of both versions, their inferred invariants, and the equations of computed defaults.
    /// `is_listed` selects the new rules that are goals already.
    pub(super) fn lemmas(&self, is_listed: &dyn Fn(&Rule) -> bool, inferred: &InferredInvariants) -> Vec<Rule> {
        let Union { old, new, .. } = self.union;
        let renumber = Renumber::new(self.union);
        let of_old = claims_of(old, &inferred.old, &|_| false);
        let of_new = claims_of(new, &inferred.new, is_listed);

        let mut lemmas = Vec::new();
        let mut from_step_on = of_new.clone();
        for claim in of_old.iter().map(|claim| renumber.expr(claim)) {
            lemmas.push((self.is_in([OLD]), claim.clone()));
            if !new.rules.iter().filter_map(invariant).any(|it| it == claim) && !from_step_on.contains(&claim) {
                from_step_on.push(claim);
            }
        }
        // What is true of new rows is often true of the old ones too.
        for claim in inferred.new.iter().filter(|claim| OldRows::new(self.union).expr(claim).is_some()) {
            let lemma = (self.is_in([OLD]), claim.clone());
            if !lemmas.contains(&lemma) {
                lemmas.push(lemma);
            }
        }
        from_step_on.extend(default_equations(self.union));

        // Between an old command and its triggers, the claims of either version may hold.
        if self.union.has_backfill() {
            let mut written: Vec<_> = lemmas.iter().map(|(_, claim)| claim.clone()).collect();
            written.extend(new.rules.iter().filter(|it| it.within.is_empty()).filter_map(invariant));
            written.extend(of_new);
            written.sort();
            written.dedup();
            lemmas.extend(written.into_iter().map(|claim| (self.is_in([WRITTEN]), claim)));
            for guess in backfill::guesses(self.union) {
                lemmas.extend([OLD, WRITTEN].map(|phase| (self.is_in([phase]), guess.clone())));
            }
        }
        lemmas.extend(from_step_on.into_iter().map(|claim| (self.has_started(), claim)));
        lemmas
            .into_iter()
            .enumerate()
            .map(|(index, (when, claim))| always(&format!("lemma {index}"), when, claim))
            .collect()
    }
}

/// The rules of a version that need a proof, apart from the listed ones, and its inferred invariants.
fn claims_of(system: &System, inferred: &[Expr], is_listed: &dyn Fn(&Rule) -> bool) -> Vec<Expr> {
    let declared: Vec<_> = system.rules.iter().filter_map(invariant).collect();
    let is_useful = |rule: &&Rule| rule.within.is_empty() && !is_constraint(system, rule) && !is_listed(rule);

    let rules = system.rules.iter().filter(is_useful).filter_map(invariant);
    rules.chain(inferred.iter().filter(|it| !declared.contains(it)).cloned()).collect()
}

/// The guesses that each unconditional computed default stays equal to its expression.
fn default_equations(union: &Union<'_>) -> Vec<Expr> {
    let mut equations = Vec::new();
    for conversion in union.conversions {
        for default in conversion.defaults.iter().filter(|it| it.condition.is_none() && it.state.is_none()) {
            let DefaultValue::Computed(value, _) = &default.value else { continue };
            let field = Expr::Path(field_path(&Root::Bound(0), default.field));
            let value = Renumber::new(union).bind(conversion.old).expr(value);
            equations.push(all_rows(conversion.new, Expr::Compare(Comparison::Eq, field.into(), value.into())));
        }
    }
    equations
}
