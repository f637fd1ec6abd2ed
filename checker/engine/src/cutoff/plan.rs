//! Distributes the rules among searches. Rules that need several rows, commands in flight or arithmetic get searches of
//! their own, so that they do not burden the others.
//!
//! A rule without a cutoff is still searched for counterexamples, but that is no proof.
//!
//! For example, two bookings are enough to break "no two bookings have the same seat", so its search needs only two.

use super::lists::depends_on_lists;
use super::rows::RowCutoffs;
use crate::evidence::Evidence;
use crate::report::SubjectKind;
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

/// The standing of the rows of a search: enough for any number, or not.
#[derive(Clone, Default, PartialEq)]
pub(super) enum Cutoff {
    Known,
    /// Each of these rules has none, for this reason. Its index is `None` if it is built in.
    Unknown(Vec<(Option<usize>, String)>),
    /// The rules depend on lists, which can have any length. Nothing is searched.
    #[default]
    Lists,
}

/// The two IDs of a rule. A search gets a system with only the rules of its plan, so they have other numbers there.
#[derive(Clone, Copy)]
pub(super) struct PlannedRule {
    pub(super) in_search: RuleId,
    pub(super) in_check: RuleId,
}

/// The thing whose steps a search takes.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum SearchSubject {
    #[default]
    Declaration,
    /// Code that is compared with the declaration. It may read and change whatever it likes.
    Code,
    /// A declaration with a fault. Many of its steps fail, and the search goes on without them.
    Mutant,
}

/// The task of one search.
#[derive(Clone, Default)]
pub(super) struct SearchPlan {
    /// True if other methods go first when the search is unlikely to finish.
    pub(super) may_be_postponed: bool,
    /// True if the search executes the system under check and decides the built-in rules. Otherwise it uses the
    /// interpreter alone, and only its paths are replayed on the system.
    pub(super) builtin: bool,
    pub(super) subject: SearchSubject,
    /// The indices of the declared rules.
    pub(super) rules: Vec<usize>,
    /// The maximum number of rows of each entity.
    pub(super) rows: Vec<usize>,
    pub(super) cutoff: Cutoff,
    /// The entity whose basis the rules read. One command can be in flight to it.
    pub(super) basis: Option<EntityId>,
    /// True if the rules compute numbers.
    pub(super) computes: bool,
    /// The values to try for computed inputs.
    pub(super) inputs: ComputedInputs,
}

impl SearchPlan {
    pub(super) fn tests_code(&self) -> bool {
        self.builtin && self.subject == SearchSubject::Code
    }

    pub(super) fn has_cutoff(&self) -> bool {
        self.cutoff == Cutoff::Known
    }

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
        if std::mem::discriminant(&self.cutoff) != std::mem::discriminant(&other.cutoff) || self.basis != other.basis {
            return false;
        }
        // Searches without a cutoff all try the same numbers of rows.
        if !self.has_cutoff() {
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

    /// Adds the rules of a plan that this one covers.
    fn absorb(&mut self, other: Self) {
        self.rules.extend(other.rules);
        if let (Cutoff::Unknown(reasons), Cutoff::Unknown(further)) = (&mut self.cutoff, other.cutoff) {
            reasons.extend(further);
        }
    }

    fn with_cutoff(self, cutoff: Result<Vec<usize>, String>) -> Self {
        match cutoff {
            Ok(rows) => Self { rows, cutoff: Cutoff::Known, ..self },
            Err(reason) => Self { cutoff: Cutoff::Unknown(vec![(self.rules.first().copied(), reason)]), ..self },
        }
    }
}

/// The rules for which searches are planned.
#[derive(Clone, Copy)]
pub(super) enum SearchedRules {
    All,
    Declared,
}

/// Plans the searches. Of the declared rules, only the undecided ones get one.
pub(super) fn plans(evidence: &Evidence<'_>, rules: SearchedRules) -> Vec<SearchPlan> {
    let setting = evidence.setting;
    let first_row_counts = setting.first_row_counts();
    let cutoffs = RowCutoffs::new(setting.places, &first_row_counts);
    let cutoffs_or_reason = || cutoffs.as_ref().map_err(String::clone);

    let mut plans = match rules {
        SearchedRules::All => plans_for_builtin_rules(evidence, &|entity| cutoffs_or_reason()?.of_entity(entity)),
        SearchedRules::Declared => Vec::new(),
    };
    for (index, rule) in setting.system_with_logs.rules.iter().enumerate() {
        // This leaves out liveness, coverage, and safety rules that name their bounds.
        let Some(condition) = searched_condition(rule) else { continue };
        if !evidence.open().is_undecided(RuleId::declared(index)) {
            continue;
        }

        let mut plan = SearchPlan { rules: vec![index], ..SearchPlan::default() };
        if !(setting.uses_elements && depends_on_lists(setting.places, rule)) {
            condition.visit(&mut |part| {
                plan.computes |= matches!(part, Expr::Arithmetic(..)) || Aggregate::is_number(part);
            });
            if let RuleBody::Step(body) = &rule.body
                && body.reads_basis()
            {
                plan.basis = Some(body.entity);
            }
            plan = plan.with_cutoff(cutoffs_or_reason().and_then(|cutoffs| cutoffs.of_rule(rule)));
        }

        match plans.iter_mut().find(|earlier| earlier.covers(&plan)) {
            Some(earlier) => earlier.absorb(plan),
            None => plans.push(plan),
        }
    }
    plans
}

/// Plans one search for each entity. If some entity has no cutoff, a single search tests them all.
fn plans_for_builtin_rules(
    evidence: &Evidence<'_>,
    cutoff_of: &dyn Fn(EntityId) -> Result<Vec<usize>, String>,
) -> Vec<SearchPlan> {
    let setting = evidence.setting;
    let subject = match evidence.ledger.attempt().subject {
        SubjectKind::Interpreter => SearchSubject::Declaration,
        _ => SearchSubject::Code,
    };
    let builtin = SearchPlan { builtin: true, subject, ..SearchPlan::default() };
    if setting.uses_elements {
        return vec![builtin];
    }

    let mut plans = Vec::new();
    for entity in (0..setting.system_with_logs.entities.len()).map(EntityId) {
        let plan = builtin.clone().with_cutoff(cutoff_of(entity));
        if !plan.has_cutoff() {
            return vec![plan];
        }
        plans.push(plan);
    }
    plans
}
