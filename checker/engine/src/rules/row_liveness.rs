//! A liveness rule whose conditions read only one row: `all x in E: P leads to Q`.
//!
//! The row *waits* from a world in which it satisfies `P`, until it satisfies `Q` or is deleted. A fair run in which it
//! waits forever is a *hang*.

use selvedge_spec::internal::{all, not};
use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, Fairness, FieldId, OutcomeId, Path, Root, RuleBody, Slot, Step, System, ValueExpr,
};
use std::collections::BTreeSet;

#[derive(Clone, Copy)]
pub(crate) struct RowLiveness<'a> {
    pub(crate) system: &'a System,
    /// The index of the declared rule.
    pub(crate) index: usize,
    pub(crate) entity: EntityId,
    pub(crate) premise: &'a Expr,
    pub(crate) goal: &'a Expr,
    pub(crate) fair: &'a [Fairness],
}

impl<'a> RowLiveness<'a> {
    /// Returns the declared rule with an index, if it has this form.
    pub(crate) fn of(system: &'a System, index: usize) -> Option<Self> {
        let RuleBody::Run(body) = &system.rules[index].body else { return None };
        let reads_more = body.conditions().any(|condition| condition.relates_rows() || condition.reads_clock());
        if reads_more || body.forever || !body.nested.is_empty() {
            return None;
        }
        Some(Self {
            system,
            index,
            entity: body.entity?,
            premise: body.premise.as_ref()?,
            goal: &body.goal,
            fair: &body.fair,
        })
    }

    /// Returns true if a row waits, given whether it did so before its last step.
    pub(crate) fn waits(&self, world: &World, row: &Row, has_waited: bool) -> bool {
        let scope = Scope::world(self.system, world).with_bound_row(self.entity, row);
        scope.holds(self.goal).ok() == Some(false) && (has_waited || scope.holds(self.premise).ok() == Some(true))
    }

    /// Returns the condition that some row begins to wait. The rule is vacuous if no world satisfies it.
    pub(crate) fn premise_of_some_row(&self) -> Expr {
        let body = all([self.premise.clone(), not(self.goal.clone())]).into();
        Expr::Quantified { all: false, entity: self.entity, body }
    }

    /// Lists the timers of the row.
    pub(crate) fn timers(&self) -> impl Iterator<Item = CommandId> + use<'a> {
        self.system.commands_on(self.entity).filter(|(_, command)| command.due.is_some()).map(|(id, _)| id)
    }

    /// Lists the commands of the row that the rule calls fair.
    pub(crate) fn fair_commands(&self) -> BTreeSet<CommandId> {
        let commands = self.fair.iter().flat_map(Fairness::commands).map(|(id, _)| id);
        commands.filter(|id| self.system.command(*id).entity == self.entity).collect()
    }

    /// Returns true if the row has a fair command or a timer. Without one, no rank can show progress.
    pub(crate) fn has_fairness(&self) -> bool {
        !self.fair_commands().is_empty() || self.timers().next().is_some()
    }

    /// Lists the fields that the rule, a guard or a timer reads, and those from which they are computed.
    #[cfg(feature = "solver")]
    pub(crate) fn read_fields(&self) -> BTreeSet<FieldId> {
        let mut fields = BTreeSet::new();
        add_fields(self.premise, &Root::Bound(0), &mut fields);
        add_fields(self.goal, &Root::Bound(0), &mut fields);

        let commands = || self.system.commands_on(self.entity).map(|(_, command)| command);
        let outcomes = || commands().flat_map(|command| &command.outcomes);
        for guard in outcomes().filter_map(|outcome| outcome.guard.as_ref()) {
            add_fields(guard, &Root::Row, &mut fields);
        }

        let mut known = 0;
        while known < fields.len() {
            known = fields.len();
            for set in outcomes().flat_map(|outcome| &outcome.sets) {
                if fields.contains(&set.field) {
                    operands(&set.value).iter().for_each(|operand| add_fields(operand, &Root::Row, &mut fields));
                }
            }
        }
        fields
    }
}

/// Returns true if an assumption names a command, either with this outcome or with none.
pub(crate) fn covers(assumption: &Fairness, command: CommandId, outcome: OutcomeId) -> bool {
    assumption.commands().any(|(fair, named)| fair == command && (named.is_none() || named == Some(outcome)))
}

/// Collects the fields of one row that an expression reads.
pub(crate) fn add_fields(expr: &Expr, row: &Root, fields: &mut BTreeSet<FieldId>) {
    expr.visit_paths(&mut |Path { root, steps }| {
        if let (true, Some(Step::Slot(Slot::Field(field)))) = (root == row, steps.first()) {
            fields.insert(*field);
        }
    });
}

/// Lists the expressions from which a value is made.
pub(crate) fn operands(value: &ValueExpr) -> Vec<Expr> {
    match value {
        ValueExpr::Path(path) => vec![Expr::Path(path.clone())],
        ValueExpr::Number(number) => vec![(**number).clone()],
        other => other.parts().into_iter().flat_map(operands).collect(),
    }
}
