//! Writes formulas about one step, and the few rows of which a proof speaks.
//!
//! Z3 takes longer to read most questions than to answer them. So each formula is defined once, and a method that
//! states something returns only its name. The solver has to receive the new definitions before a question uses them.

use crate::induction::assumptions::assume;
use crate::induction::claims::InductiveClaim;
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::enabling::Sight;
use selvedge_smt::guesses::progress::RowSet;
use selvedge_spec::ir::{EntityId, Expr, Root, System};
use selvedge_spec::places::ValuePlaces;
use std::collections::BTreeMap;

/// The part that a row has in a proof.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Waiting,
    /// It is any row, until a fact makes it a member of a set.
    Helper,
    /// The command of the step addresses it.
    Addressed,
}

/// A row of which formulas can speak. Two of them may be the same row, and none need exist.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ProofRow {
    pub(super) role: Role,
    pub(super) entity: EntityId,
}

/// A row before or after the step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowAt {
    row: ProofRow,
    is_after: bool,
}

impl ProofRow {
    pub(super) fn waiting(entity: EntityId) -> Self {
        Self { role: Role::Waiting, entity }
    }

    pub(super) fn helper(set: &RowSet) -> Self {
        Self { role: Role::Helper, entity: set.entity }
    }

    pub(super) fn at(self, moment: Moment) -> RowAt {
        RowAt { row: self, is_after: moment == Moment::After }
    }

    pub(super) fn before(self) -> RowAt {
        self.at(Moment::Before)
    }

    pub(super) fn after(self) -> RowAt {
        self.at(Moment::After)
    }
}

/// The rows that the variables of an expression stand for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RowVariables {
    Row(RowAt),
    /// The waiting row, and then this one.
    Member(RowAt),
}

pub(super) struct RowFormulas<'a> {
    script: SmtScript<'a>,
    pub(super) waiting: ProofRow,
    steps: BTreeMap<ProofRow, RowStep>,
    /// The claims that each question assumes of the world; `None` if only the waiting row is in sight.
    world_claims: Option<Vec<InductiveClaim<'a>>>,
    /// The name of the formula for each condition and its value.
    conditions: BTreeMap<(Expr, RowVariables, bool), String>,
    /// The name of the term for each number.
    numbers: BTreeMap<(Expr, RowAt), String>,
    /// The name for each formula that many questions have.
    abbreviations: BTreeMap<String, String>,
}

impl<'a> RowFormulas<'a> {
    /// Encodes any step on a row that satisfies the proved claims; `None` if a step on the entity has no encoding.
    pub(super) fn with_own_row(
        places: &'a ValuePlaces<'a>,
        entity: EntityId,
        proved: &[InductiveClaim<'a>],
    ) -> Option<Self> {
        let mut script = SmtScript::untyped(places, None);
        let step = script.step_on_row(entity);
        if script.gaps.unsupported.is_some() {
            return None;
        }

        let exists = script.condition(&Expr::Exists(Root::Row, true), true, &step.scope(Moment::Before));
        for claim in proved {
            if let Some(formula) = script.attempt(|script| claim.assumption_for_row(script, &step)).flatten() {
                script.assert(&format!("(=> {exists} {formula})"));
            }
        }
        let waiting = ProofRow::waiting(entity);
        Some(Self::new(script, waiting, [(waiting, step)].into(), None))
    }

    /// Encodes any step from a world that satisfies the proved claims; `None` if some step has no encoding.
    pub(super) fn with_all_rows(
        places: &'a ValuePlaces<'a>,
        entity: EntityId,
        proved: &[InductiveClaim<'a>],
    ) -> Option<Self> {
        let mut script = SmtScript::untyped(places, None);
        let step = script.step_on_world();
        if script.gaps.unsupported.is_some() {
            return None;
        }

        let waiting = ProofRow::waiting(entity);
        let mut steps = BTreeMap::from([(waiting, step.any_row(&mut script, entity))]);
        for entity in (0..places.entities.len()).map(EntityId) {
            steps.insert(ProofRow { role: Role::Helper, entity }, step.any_row(&mut script, entity));
            steps.insert(ProofRow { role: Role::Addressed, entity }, step.addressed_row(&mut script, entity));
        }

        // The step may read any time, which has nothing to do with the `now` of a claim. Costly claims serve only to
        // exclude dead ends.
        let is_usable =
            |claim: &&InductiveClaim<'a>| !claim.is_costly() && claim.condition().is_none_or(|it| !it.reads_clock());
        Some(Self::new(script, waiting, steps, Some(proved.iter().filter(is_usable).cloned().collect())))
    }

    fn new(
        script: SmtScript<'a>,
        waiting: ProofRow,
        steps: BTreeMap<ProofRow, RowStep>,
        world_claims: Option<Vec<InductiveClaim<'a>>>,
    ) -> Self {
        let conditions = BTreeMap::new();
        Self {
            script,
            waiting,
            steps,
            world_claims,
            conditions,
            numbers: BTreeMap::new(),
            abbreviations: BTreeMap::new(),
        }
    }

    /// Returns the system with the hidden entities for messages. A helper can be one of their rows.
    pub(super) fn system(&self) -> &'a System {
        self.script.places.system
    }

    pub(super) fn sight(&self) -> Sight {
        if self.world_claims.is_some() { Sight::AllRows } else { Sight::OwnRow }
    }

    /// Returns the step, as it concerns a row.
    pub(super) fn step_on(&self, row: ProofRow) -> &RowStep {
        &self.steps[&row]
    }

    /// States that the proof has to consider the step.
    pub(super) fn is_step_in_sight(&self) -> String {
        match self.sight() {
            Sight::OwnRow => self.step_on(self.waiting).has_effect.clone(),
            Sight::AllRows => and(&[]),
        }
    }

    /// Returns true if some formula has needed a construct without an encoding. No answer can be trusted then.
    pub(super) fn is_unsupported(&self) -> bool {
        self.script.gaps.unsupported.is_some()
    }

    /// Returns true if a condition on a row has an encoding for both its values.
    pub(super) fn can_state(&self, condition: &Expr, row: ProofRow) -> bool {
        let scope = self.scope(row.before());
        let mut trial = self.script.clone();
        for value in [true, false] {
            trial.condition(condition, value, &scope);
        }
        trial.gaps.unsupported.is_none()
    }

    /// Returns the text that was written since the last call.
    pub(super) fn take_definitions(&mut self) -> String {
        self.script.text.take()
    }

    /// Returns commands that assume the claims about the world, with the laws of sums. They depend on the keys of all
    /// definitions, which must have been taken. So they stand within a question, and are void after a further definition.
    pub(super) fn hypotheses(&self) -> String {
        let Some(claims) = &self.world_claims else { return String::new() };
        let mut script = self.script.clone();
        assume(&mut script, claims);
        script.text.take()
    }

    /// States that a condition on a row is true.
    pub(super) fn holds(&mut self, condition: &Expr, row: RowAt) -> String {
        self.condition(condition, true, RowVariables::Row(row))
    }

    /// States that a condition on a row is false.
    pub(super) fn fails(&mut self, condition: &Expr, row: RowAt) -> String {
        self.condition(condition, false, RowVariables::Row(row))
    }

    pub(super) fn exists(&mut self, row: RowAt) -> String {
        self.holds(&Expr::Exists(Root::Row, true), row)
    }

    pub(super) fn is_absent(&mut self, row: RowAt) -> String {
        self.fails(&Expr::Exists(Root::Row, true), row)
    }

    pub(super) fn is_member(&mut self, set: &RowSet, row: RowAt) -> String {
        and(&[self.exists(row), self.condition(&set.condition, true, RowVariables::Member(row))])
    }

    pub(super) fn is_no_member(&mut self, set: &RowSet, row: RowAt) -> String {
        or(&[self.is_absent(row), self.condition(&set.condition, false, RowVariables::Member(row))])
    }

    /// States that a condition has a value.
    fn condition(&mut self, condition: &Expr, value: bool, variables: RowVariables) -> String {
        let key = (condition.clone(), variables, value);
        if let Some(name) = self.conditions.get(&key) {
            return name.clone();
        }

        let scope = match variables {
            RowVariables::Row(row) => self.scope(row),
            RowVariables::Member(member @ RowAt { row, .. }) => {
                self.scope(RowAt { row: self.waiting, ..member }).bind(row.entity, &self.step_on(row).key)
            }
        };
        let formula = self.script.condition(condition, value, &scope);
        let name = self.script.text.named_formula(&formula);
        self.conditions.insert(key, name.clone());
        name
    }

    /// Returns the term for a number of a row.
    pub(super) fn number(&mut self, number: &Expr, row: RowAt) -> String {
        let key = (number.clone(), row);
        if let Some(name) = self.numbers.get(&key) {
            return name.clone();
        }

        let scope = self.scope(row);
        let term = self.script.number(number, &scope);
        let name = self.script.text.named_number(&term);
        self.numbers.insert(key, name.clone());
        name
    }

    /// Compares a number of a row after the step with that before it, by an operator of SMT-LIB.
    pub(super) fn compared(&mut self, operator: &str, number: &Expr, row: ProofRow) -> String {
        let before = self.number(number, row.before());
        let after = self.number(number, row.after());
        format!("({operator} {after} {before})")
    }

    /// Returns a name for a formula.
    pub(super) fn abbreviated(&mut self, formula: String) -> String {
        self.abbreviations.entry(formula).or_insert_with_key(|formula| self.script.text.named_formula(formula)).clone()
    }

    fn scope(&self, at: RowAt) -> TermScope {
        self.step_on(at.row).scope(if at.is_after { Moment::After } else { Moment::Before })
    }
}
