//! Distributes the rules among searches. Rules that need several rows, commands in flight or arithmetic get searches of
//! their own, so that they do not burden the others.
//!
//! A rule without a cutoff is still searched for counterexamples, but `obstruct` records that this is no proof.
//!
//! For example, two bookings are enough to break "no two bookings have the same seat", so its search needs only two.

use super::Cutoffs;
use super::lists::depends_on_lists;
use super::rows::RowCutoffs;
use crate::evidence::ANY_LENGTH;
use crate::rules::{Builtin, RuleId};
use selvedge_spec::ir::{Aggregate, EntityId, Expr, RuleBody};
use selvedge_spec::proof_scope::searched_condition;

/// The values that a search tries for an input with which the declaration computes.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum ComputedInputs {
    /// Every value, if the type has few enough.
    #[default]
    All,
    /// Samples, because all values were too many.
    Samples,
}

/// The two IDs of a rule. A search gets a system with only the rules of its plan, so they have other numbers there.
#[derive(Clone, Copy)]
pub(super) struct PlannedRule {
    pub(super) in_search: RuleId,
    pub(super) in_check: RuleId,
}

/// The task of one search.
#[derive(Clone, Default)]
#[allow(clippy::struct_excessive_bools, reason = "they are independent")]
pub(super) struct SearchPlan {
    /// True if other methods go first when the search is unlikely to finish.
    pub(super) may_be_postponed: bool,
    /// True if the search executes the system under check and decides the built-in rules. Otherwise it uses the
    /// interpreter alone, and only its paths are replayed on the system.
    pub(super) builtin: bool,
    /// The indices of the declared rules.
    pub(super) rules: Vec<usize>,
    /// The maximum number of rows of each entity.
    pub(super) rows: Vec<usize>,
    /// True if these rows are enough for any number.
    pub(super) has_cutoff: bool,
    /// The entity whose basis the rules read. One command can be in flight to it.
    pub(super) basis: Option<EntityId>,
    /// True if the rules compute numbers.
    pub(super) computes: bool,
    /// The values to try for computed inputs.
    pub(super) inputs: ComputedInputs,
}

impl SearchPlan {
    /// Returns the same plan with samples in place of all values of the computed inputs.
    pub(super) fn with_samples(&self) -> Self {
        Self { inputs: ComputedInputs::Samples, ..self.clone() }
    }

    /// Lists the rules that the search decides.
    pub(super) fn rule_ids(&self) -> Vec<PlannedRule> {
        let mut ids = Vec::new();
        if self.builtin {
            ids.extend(Builtin::ALL.iter().map(|&rule| PlannedRule { in_search: rule.into(), in_check: rule.into() }));
        }
        for (index, rule) in self.rules.iter().enumerate() {
            ids.push(PlannedRule { in_search: RuleId::declared(index), in_check: RuleId::declared(*rule) });
        }
        ids
    }

    /// Iterates over the IDs that the rules have in the whole check.
    pub(super) fn rules_in_check(&self) -> impl Iterator<Item = RuleId> {
        self.rule_ids().into_iter().map(|rule| rule.in_check)
    }

    /// Returns true if this search can also decide the rules of another plan.
    ///
    /// A rule needs its rows, its command in flight, and the values that it distinguishes. The first two are compared
    /// here. The values are chosen later, for all rules of the search together.
    fn covers(&self, other: &Self) -> bool {
        if self.has_cutoff != other.has_cutoff || self.basis != other.basis {
            return false;
        }
        // Searches without a cutoff all try the same numbers of rows.
        if !self.has_cutoff {
            return true;
        }
        // A number with which one rule computes may need samples, and then no rule of the search would be proved.
        if self.computes || other.computes {
            return false;
        }

        let has_enough_rows = self.rows.iter().zip(&other.rows).all(|(available, needed)| available >= needed);
        // Only a search for the built-in rules takes on a rule that needs fewer rows than it has.
        self.rows == other.rows || (self.builtin && has_enough_rows)
    }
}

impl Cutoffs<'_, '_> {
    /// Plans the searches, and records the reason for each rule without a cutoff.
    pub(super) fn plan(&mut self) -> Vec<SearchPlan> {
        // Proofs are about this system, in which further entities log the messages.
        let system = self.setting.system_with_logs;
        let first_row_counts = self.setting.first_row_counts();
        let cutoffs = RowCutoffs::new(self.setting.places, &first_row_counts);
        let cutoffs_or_reason = || cutoffs.as_ref().map_err(String::clone);

        let mut plans = self.plan_builtin_rules(&|entity| cutoffs_or_reason()?.of_entity(entity));
        for (index, rule) in system.rules.iter().enumerate() {
            // This leaves out liveness, coverage, and safety rules that name their bounds.
            let Some(condition) = searched_condition(rule) else { continue };
            if self.evidence.ignores(RuleId::declared(index)) {
                continue;
            }

            let mut plan = SearchPlan { rules: vec![index], ..SearchPlan::default() };
            // With sets or operations on lists, no search covers a rule about them, because they can have any length.
            if self.setting.uses_elements && depends_on_lists(self.setting.places, rule) {
                self.obstruct(&plan, ANY_LENGTH);
                continue;
            }

            condition.visit(&mut |part| {
                plan.computes |= matches!(part, Expr::Arithmetic(..)) || Aggregate::is_number(part);
            });
            if let RuleBody::Step(body) = &rule.body
                && body.reads_basis()
            {
                plan.basis = Some(body.entity);
            }

            let plan = self.with_cutoff(plan, cutoffs_or_reason().and_then(|cutoffs| cutoffs.of_rule(rule)));
            match plans.iter_mut().find(|earlier| earlier.covers(&plan)) {
                Some(earlier) => earlier.rules.push(index),
                None => plans.push(plan),
            }
        }

        plans
    }

    /// Plans one search for each entity. If some entity has no cutoff, a single search tests them all.
    fn plan_builtin_rules(&mut self, cutoff_of: &dyn Fn(EntityId) -> Result<Vec<usize>, String>) -> Vec<SearchPlan> {
        let mut plans = Vec::new();
        for entity in (0..self.setting.system_with_logs.entities.len()).map(EntityId) {
            let plan = SearchPlan { builtin: true, ..SearchPlan::default() };
            // No search covers lists of any length, so random runs test the built-in rules.
            if self.setting.uses_elements {
                self.obstruct(&plan, ANY_LENGTH);
                return Vec::new();
            }

            let plan = self.with_cutoff(plan, cutoff_of(entity));
            if !plan.has_cutoff {
                return vec![plan];
            }
            plans.push(plan);
        }
        plans
    }

    /// Records a reason why no search can prove the rules of a plan.
    fn obstruct(&mut self, plan: &SearchPlan, reason: &str) {
        plan.rules_in_check().for_each(|rule| self.evidence.rules[rule.0].add_obstacle(reason));
    }

    fn with_cutoff(&mut self, plan: SearchPlan, cutoff: Result<Vec<usize>, String>) -> SearchPlan {
        match cutoff {
            Ok(rows) => SearchPlan { rows, has_cutoff: true, ..plan },
            Err(reason) => {
                self.obstruct(&plan, &format!("no number of rows is known to be enough, because {reason}"));
                plan
            }
        }
    }
}
