//! Writes formulas about one row and one step on it, as SMT-LIB text.
//!
//! Z3 takes longer to read most questions than to answer them. So each formula is defined once, and a method that
//! "states" something returns only its name. The solver has to receive the new definitions before a question uses them.

use crate::induction::claims::InductiveClaim;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::{EntityId, Expr, Root};
use selvedge_spec::places::ValuePlaces;
use std::collections::BTreeMap;

/// An expression on the row before or after the step.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ExprInStep {
    expr: Expr,
    is_after: bool,
}

impl ExprInStep {
    fn new(expr: &Expr, moment: Moment) -> Self {
        Self { expr: expr.clone(), is_after: moment == Moment::After }
    }
}

pub(super) struct RowFormulas<'a> {
    script: SmtScript<'a>,
    pub(super) step: RowStep,
    /// The name of the formula for each condition and its value.
    conditions: BTreeMap<(ExprInStep, bool), String>,
    /// The name of the term for each number.
    numbers: BTreeMap<ExprInStep, String>,
    /// The name for each formula that many questions have.
    abbreviations: BTreeMap<String, String>,
}

impl<'a> RowFormulas<'a> {
    /// Encodes any step on a row that satisfies the proved claims; `None` if a step on the entity has no encoding.
    pub(super) fn new(places: &'a ValuePlaces<'a>, entity: EntityId, proved: &[InductiveClaim<'a>]) -> Option<Self> {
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
        Some(Self {
            script,
            step,
            conditions: BTreeMap::new(),
            numbers: BTreeMap::new(),
            abbreviations: BTreeMap::new(),
        })
    }

    /// Returns true if some formula has needed a construct without an encoding. No answer can be trusted then.
    pub(super) fn is_unsupported(&self) -> bool {
        self.script.gaps.unsupported.is_some()
    }

    /// Returns true if a condition on the row has an encoding.
    pub(super) fn can_state(&mut self, condition: &Expr) -> bool {
        let scope = self.step.scope(Moment::Before);
        self.script.attempt(|script| script.condition(condition, true, &scope)).is_some()
    }

    /// Returns the text that was written since the last call.
    pub(super) fn take_definitions(&mut self) -> String {
        self.script.text.take()
    }

    /// States that a condition on the row is true.
    pub(super) fn holds(&mut self, condition: &Expr, moment: Moment) -> String {
        self.condition(condition, true, moment)
    }

    /// States that a condition on the row is false.
    pub(super) fn fails(&mut self, condition: &Expr, moment: Moment) -> String {
        self.condition(condition, false, moment)
    }

    /// States that a condition on the row has a value.
    fn condition(&mut self, condition: &Expr, value: bool, moment: Moment) -> String {
        let key = (ExprInStep::new(condition, moment), value);
        if let Some(name) = self.conditions.get(&key) {
            return name.clone();
        }

        let formula = self.script.condition(condition, value, &self.step.scope(moment));
        let name = self.script.text.named_formula(&formula);
        self.conditions.insert(key, name.clone());
        name
    }

    /// States that the row exists.
    pub(super) fn exists(&mut self, moment: Moment) -> String {
        self.holds(&Expr::Exists(Root::Row, true), moment)
    }

    /// States that the row does not exist.
    pub(super) fn is_absent(&mut self, moment: Moment) -> String {
        self.fails(&Expr::Exists(Root::Row, true), moment)
    }

    /// Returns the term for a number of the row.
    pub(super) fn number(&mut self, number: &Expr, moment: Moment) -> String {
        let key = ExprInStep::new(number, moment);
        if let Some(name) = self.numbers.get(&key) {
            return name.clone();
        }

        let term = self.script.number(number, &self.step.scope(moment));
        let name = self.script.text.named_number(&term);
        self.numbers.insert(key, name.clone());
        name
    }

    /// Returns the terms for a number before and after the step.
    pub(super) fn before_and_after(&mut self, number: &Expr) -> [String; 2] {
        [Moment::Before, Moment::After].map(|moment| self.number(number, moment))
    }

    /// Returns a name for a formula.
    pub(super) fn abbreviated(&mut self, formula: String) -> String {
        self.abbreviations.entry(formula).or_insert_with_key(|formula| self.script.text.named_formula(formula)).clone()
    }
}
