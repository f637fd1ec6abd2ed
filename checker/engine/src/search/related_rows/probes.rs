//! Probes: terms that distinguish more worlds than a cache key. The search executes the code under check again for each
//! new value of a probe.
//!
//! The probe of a guard holds the values of all its operands. Any condition over the same operands is a function of
//! these values. So if the code has another operator, constant, set of states or quantifier, and that matters in some
//! world, it also matters in the first world with the same probe value.
//!
//! For example, the key of a command tells only whether its guard `Shelf[1].stock > 0` holds. Code that tests `> 1`
//! passes if it is executed for the stocks 0 and 2. The probe has the stock itself, so the code is also executed for 1,
//! and fails.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::terms::{Combiner, GroundOp, GroundTerm};
use selvedge_spec::ir::{Command, Comparison, Elements, EntityId, Expr, Outcome, Path, Root, Slot, Target, ValueExpr};

impl Grounder<'_> {
    /// Returns the probes of a command with this key: for each guard that is evaluated, for the effects of the outcome
    /// that answers, and for the order of the guards. The command must be [in scope](Grounder::with_command).
    pub(super) fn command_probes(&mut self, command: &Command, key: GroundTerm) -> Vec<GroundTerm> {
        // The macro generates separate code for each state.
        let state = self.column(&Root::Row, Slot::State);
        let mut probes = Vec::new();
        let mut of_order = vec![key];
        // A guard is evaluated in the worlds in which no earlier one holds.
        let mut when_evaluated = GroundTerm::TRUE;

        for outcome in &command.outcomes {
            let holds = outcome.guard.as_ref().map_or(GroundTerm::TRUE, |guard| self.expr(guard));
            let mut of_guard = Vec::new();
            // The key decides a guard that reads only the addressed row.
            if let Some(guard) = outcome.guard.as_ref().filter(|guard| guard.relates_rows()) {
                self.operands(guard, &mut of_guard);
                of_order.push(holds);
            }

            let of_effects = self.operands_of_effects(outcome);
            let when_answering = self.branch(when_evaluated, holds, GroundTerm::FALSE);
            probes.extend(self.conditional_probe(when_evaluated, state, &of_guard));
            probes.extend(self.conditional_probe(when_answering, key, &of_effects));

            let fails = self.terms.apply(GroundOp::Not, &[holds]);
            when_evaluated = self.terms.apply(GroundOp::All, &[when_evaluated, fails]);
        }
        // This probe also has the guards after the first that holds, so it exposes code that tests them in another
        // order.
        probes.push(self.tuple(&of_order));
        probes
    }

    /// Returns a probe that has `context` and `operands` where a condition holds, and is absent elsewhere. Without
    /// operands there is no probe: the context is the state or the key, and distinguishes no more worlds than the key.
    fn conditional_probe(
        &mut self,
        when: GroundTerm,
        context: GroundTerm,
        operands: &[GroundTerm],
    ) -> Option<GroundTerm> {
        if operands.is_empty() {
            return None;
        }
        let parts = self.tuple(&[&[context], operands].concat());
        Some(self.branch(when, parts, GroundTerm::ABSENT))
    }

    /// Lists the operands of the numbers that an outcome computes, and those of the conditions of `also each`.
    fn operands_of_effects(&mut self, outcome: &Outcome) -> Vec<GroundTerm> {
        let mut operands = Vec::new();
        for source in outcome.own_sources() {
            if let ValueExpr::Number(number) = source {
                self.operands(number, &mut operands);
            }
        }
        for also in &outcome.also {
            if let Target::Each { entity, condition } = &also.target {
                operands.push(self.operands_of_rows(GroundOp::Set, *entity, condition, None));
            }
        }
        operands
    }

    /// Appends the values of all operands of an expression, without short-circuit evaluation.
    pub(super) fn operands(&mut self, expr: &Expr, values: &mut Vec<GroundTerm>) {
        match expr {
            Expr::Literal(_) | Expr::Position(_) | Expr::Gone => {}
            Expr::Time(time) => time.operands().for_each(|operand| self.operands(operand, values)),
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.operands(field, values)),
            Expr::Not(inner) | Expr::Convert(_, inner) => self.operands(inner, values),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.operands(part, values)),
            // For two paths, as in `a.owner == b.owner`, `<` and `==` decide every other comparison. The values
            // themselves are often identifiers, each of which would cost another execution.
            Expr::Compare(_, left, right) if matches!((&**left, &**right), (Expr::Path(_), Expr::Path(_))) => {
                let sides = [self.expr(left), self.expr(right)];
                values.extend(
                    [Comparison::Lt, Comparison::Eq].map(|how| self.terms.apply(GroundOp::Compare(how), &sides)),
                );
            }
            Expr::Implies(left, right) | Expr::Compare(_, left, right) | Expr::Arithmetic(_, left, right) => {
                self.operands(left, values);
                self.operands(right, values);
            }
            Expr::In(root, _) => values.push(self.column(root, Slot::State)),
            Expr::Path(_) | Expr::Is(..) | Expr::Exists(..) => values.push(self.expr(expr)),
            Expr::Quantified { entity, body, .. } => {
                values.push(self.operands_of_rows(GroundOp::Set, *entity, body, None));
            }
            Expr::Elements(elements) => values.push(self.operands_of_elements(elements)),
            Expr::Count(rows) => {
                values.push(self.operands_of_rows(GroundOp::Multiset, rows.entity, &rows.condition, None));
            }
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => {
                values.push(self.operands_of_rows(GroundOp::Multiset, rows.entity, &rows.condition, Some(path)));
            }
        }
    }

    /// Collects the summand, if there is one, and the operands of the condition for each element of a list.
    fn operands_of_elements(&mut self, elements: &Elements) -> GroundTerm {
        self.each_element(Combiner::Tuple, &elements.list, |this| {
            let mut values = Vec::from_iter(elements.summand().map(|path| this.present(path)));
            this.operands(&elements.condition, &mut values);
            this.tuple(&values)
        })
    }

    /// Collects the operands of a condition, and the value of a path, for each row of an entity. `collect` is
    /// [`GroundOp::Multiset`] if the number of rows with equal operands matters, and otherwise [`GroundOp::Set`].
    fn operands_of_rows(
        &mut self,
        collect: GroundOp,
        entity: EntityId,
        condition: &Expr,
        path: Option<&Path>,
    ) -> GroundTerm {
        let rows = self.each_row(entity, |this, _, exists| {
            let mut values = Vec::from_iter(path.map(|path| this.present(path)));
            this.operands(condition, &mut values);
            let values = this.tuple(&values);
            this.branch(exists, values, GroundTerm::ABSENT)
        });
        self.terms.apply(collect, &rows)
    }
}
