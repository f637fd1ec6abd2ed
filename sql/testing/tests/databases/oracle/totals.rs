//! Lets the interpreter use the aggregates that the database has computed. The tools compute them from rows, so each run
//! compares both ways.

use selvedge_spec::ir::build;
use selvedge_spec::ir::{CommandId, Effect, Expr, Literal, System, Target, ValueExpr};
use selvedge_spec::storage::stored_totals;
use std::borrow::Cow;
use std::cell::Cell;

thread_local! {
    /// The number of values that the database has supplied.
    pub(super) static SUPPLIED: Cell<usize> = const { Cell::new(0) };
}

/// The system in which the totals of a command are constants.
pub(super) fn with_values<'s>(system: &'s System, command: CommandId, values: &[Option<i64>]) -> Cow<'s, System> {
    let totals = stored_totals(system, system.command(command)).into_iter().zip(values);
    let known = Known(totals.filter_map(|(total, value)| Some((total.aggregate, (*value)?))).collect());
    if known.0.is_empty() {
        return Cow::Borrowed(system);
    }
    SUPPLIED.set(SUPPLIED.get() + known.0.len());

    let mut system = system.clone();
    for outcome in &mut system.commands[command.0].outcomes {
        outcome.guard = outcome.guard.as_ref().map(|guard| known.replaced(guard));

        let mut values: Vec<_> = outcome.sets.iter_mut().map(|set| &mut set.value).collect();
        values.extend(outcome.emits.iter_mut().flat_map(|it| &mut it.payload));
        if let Effect::Reject { payload, .. } = &mut outcome.effect {
            values.extend(payload);
        }
        for also in outcome.also.iter_mut().filter(|also| matches!(also.target, Target::One(_))) {
            values.extend(also.sets.iter_mut().map(|set| &mut set.value));
            values.extend(also.emits.iter_mut().flat_map(|it| &mut it.payload));
        }
        values.into_iter().for_each(|value| known.replace_in(value));
    }
    Cow::Owned(system)
}

struct Known(Vec<(Expr, i64)>);

impl Known {
    fn replaced(&self, expr: &Expr) -> Expr {
        match self.0.iter().find(|(aggregate, _)| aggregate == expr) {
            Some((Expr::Quantified { all, .. }, found)) => {
                build::all([Expr::Literal(Literal::Bool(*all == (*found == 0)))])
            }
            Some((_, number)) => Expr::Literal(Literal::Int((*number).into())),
            None => {
                expr.map_children(|child, role| if role.bound.is_some() { child.clone() } else { self.replaced(child) })
            }
        }
    }

    fn replace_in(&self, value: &mut ValueExpr) {
        match value {
            ValueExpr::Number(number) => **number = self.replaced(number),
            ValueExpr::Record(_, fields) => fields.iter_mut().for_each(|field| self.replace_in(field)),
            ValueExpr::List(_, edits) => edits.iter_mut().for_each(|(_, element)| self.replace_in(element)),
            ValueExpr::If(choice) => {
                let mut branches = choice.branches().map(ValueExpr::clone);
                for branch in &mut branches {
                    self.replace_in(branch);
                }
                let [then, otherwise] = branches;
                *value = ValueExpr::choice(self.replaced(choice.condition()), then, otherwise);
            }
            ValueExpr::Retained(retained) => {
                let mut kept = retained.kept().clone();
                kept.condition = self.replaced(&kept.condition);
                *value = ValueExpr::retained(kept);
            }
            ValueExpr::Literal(_) | ValueExpr::Path(_) | ValueExpr::Absent => {}
        }
    }
}
