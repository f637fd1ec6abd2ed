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
use super::legal::{all_rows, condition_of_rule, field_path};
use super::old_rows::OldRows;
use super::phases::{OLD, Phases, WRITTEN, always};
use super::renumber::Renumber;
use super::union::Union;
use selvedge_spec::ir::{Comparison, Expr, Root, Rule, StateId, System};
use selvedge_sql_schema::{DefaultValue, is_constraint};

/// The invariants that were inferred for each version by itself, with the ids of that version.
#[derive(Default)]
pub(super) struct InferredInvariants {
    pub(super) old: Vec<Expr>,
    pub(super) new: Vec<Expr>,
}

/// The guess that `claim` holds in the phases in which `when` is true.
struct Lemma {
    when: Expr,
    claim: Expr,
}

impl Phases<'_> {
    /// The guesses that the old rules with the names of some goals hold before the step.
    pub(super) fn old_namesakes(&self, goals: &[Rule]) -> Vec<Rule> {
        let is_other = |rule: &Rule| goals.iter().all(|goal| goal.name.text != rule.name.text);
        let renumber = Renumber::new(self.union);

        let claims = claims_of(self.union.old, &[], &is_other);
        numbered_rules(claims.iter().map(|claim| self.lemma_in(OLD, renumber.expr(claim))).collect())
    }

    /// Lists the lemmas: the rules of both versions, their inferred invariants, and the equations of computed defaults.
    /// `is_goal` selects the new rules that are goals already.
    pub(super) fn lemmas(&self, is_goal: &dyn Fn(&Rule) -> bool, inferred: &InferredInvariants) -> Vec<Rule> {
        let renumber = Renumber::new(self.union);
        let old_claims = claims_of(self.union.old, &inferred.old, &|_| false);
        let old_claims: Vec<_> = old_claims.iter().map(|claim| renumber.expr(claim)).collect();
        let new_claims = claims_of(self.union.new, &inferred.new, is_goal);

        let before_step = self.claims_before_step(&old_claims, &inferred.new);
        let mut lemmas: Vec<_> = before_step.iter().map(|claim| self.lemma_in(OLD, claim.clone())).collect();
        if self.union.has_backfill() {
            lemmas.extend(self.lemmas_of_backfill(before_step, &new_claims));
        }
        let from_step_on = self.claims_from_step_on(old_claims, new_claims);
        // The judged worlds are those after the step in which the invariants of the new version have to hold.
        lemmas.extend(from_step_on.into_iter().map(|claim| Lemma { when: self.is_judged_world(), claim }));
        numbered_rules(lemmas)
    }

    fn lemma_in(&self, phase: StateId, claim: Expr) -> Lemma {
        Lemma { when: self.is_in([phase]), claim }
    }

    /// The old claims, and the new invariants that the old version can express. What is true of new rows is often true
    /// of the old ones too.
    fn claims_before_step(&self, old_claims: &[Expr], new_invariants: &[Expr]) -> Vec<Expr> {
        let mut claims = old_claims.to_vec();
        for claim in new_invariants {
            if OldRows::new(self.union).expr(claim).is_some() && !claims.contains(claim) {
                claims.push(claim.clone());
            }
        }
        claims
    }

    /// The new claims, the old ones that no new rule states, and the equations of computed defaults.
    fn claims_from_step_on(&self, old_claims: Vec<Expr>, new_claims: Vec<Expr>) -> Vec<Expr> {
        let new_rules: Vec<_> = self.union.new.rules.iter().filter_map(condition_of_rule).collect();
        let mut claims = new_claims;
        for claim in old_claims {
            if !new_rules.contains(&claim) && !claims.contains(&claim) {
                claims.push(claim);
            }
        }
        claims.extend(default_equations(self.union));
        claims
    }

    /// Between an old command and its triggers, the claims of either version may hold. The guesses about filled fields
    /// are tried there and before the step.
    fn lemmas_of_backfill(&self, before_step: Vec<Expr>, new_claims: &[Expr]) -> Vec<Lemma> {
        let mut claims = before_step;
        // `new_claims` lacks the goals and the constraints. In this phase, they are only guesses too.
        claims.extend(self.union.new.rules.iter().filter(|rule| rule.within.is_empty()).filter_map(condition_of_rule));
        claims.extend_from_slice(new_claims);
        claims.sort();
        claims.dedup();

        let mut lemmas: Vec<_> = claims.into_iter().map(|claim| self.lemma_in(WRITTEN, claim)).collect();
        for guess in backfill::guesses(self.union) {
            lemmas.extend([OLD, WRITTEN].map(|phase| self.lemma_in(phase, guess.clone())));
        }
        lemmas
    }
}

fn numbered_rules(lemmas: Vec<Lemma>) -> Vec<Rule> {
    let numbered = lemmas.into_iter().enumerate();
    numbered.map(|(index, Lemma { when, claim })| always(&format!("lemma {index}"), when, claim)).collect()
}

/// The conditions of a version's rules, and its inferred invariants. It leaves out the constraints, which the induction
/// assumes anyway, and the rules with `within`, which need not hold beyond their bounds.
fn claims_of(system: &System, inferred: &[Expr], is_excluded: &dyn Fn(&Rule) -> bool) -> Vec<Expr> {
    let declared: Vec<_> = system.rules.iter().filter_map(condition_of_rule).collect();
    let is_useful = |rule: &&Rule| rule.within.is_empty() && !is_constraint(system, rule) && !is_excluded(rule);

    let rules = system.rules.iter().filter(is_useful).filter_map(condition_of_rule);
    rules.chain(inferred.iter().filter(|it| !declared.contains(it)).cloned()).collect()
}

/// The guesses that each unconditional computed default stays equal to its expression.
fn default_equations(union: &Union<'_>) -> Vec<Expr> {
    let mut equations = Vec::new();
    for conversion in union.conversions {
        for default in conversion.defaults.iter().filter(|it| it.condition.is_none() && it.state.is_none()) {
            let DefaultValue::Computed(value, _) = &default.value else { continue };
            let quantified_row = Root::Bound(0);
            let field = Expr::Path(field_path(&quantified_row, default.field));
            let value = Renumber::of_conversion(union, conversion).expr(value);
            equations.push(all_rows(conversion.new, Expr::Compare(Comparison::Eq, field.into(), value.into())));
        }
    }
    equations
}
