//! A liveness rule whose conditions read only one row: `all x in E: P leads to Q`.
//!
//! The row *waits* from a world in which it satisfies `P`, until it satisfies `Q` or is deleted. A fair run in which it
//! waits forever is a *hang*.

use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::build::{all, not};
use selvedge_spec::ir::{CommandId, EntityId, Expr, Fairness, OutcomeId, RuleBody, System};
use std::collections::BTreeSet;

#[derive(Clone, Copy)]
pub(crate) struct RowLiveness<'a> {
    pub(crate) system: &'a System,
    /// The index of the declared rule.
    pub(crate) index: usize,
    pub(crate) entity: EntityId,
    pub(crate) premise: &'a Expr,
    /// True if a row that has met the goal never waits again.
    pub(crate) is_owed_once: bool,
    pub(crate) goal: &'a Expr,
    pub(crate) fair: &'a [Fairness],
}

impl<'a> RowLiveness<'a> {
    /// Returns the declared rule with an index, if it has this form.
    pub(crate) fn of(system: &'a System, index: usize) -> Option<Self> {
        let RuleBody::Run(body) = &system.rules[index].body else { return None };
        let reads_more = body.conditions().any(|condition| condition.relates_rows() || condition.reads_clock());
        let has_several_leads_to = !body.nested.is_empty();
        let needs_goal_forever = body.forever;
        if reads_more || needs_goal_forever || has_several_leads_to {
            return None;
        }
        Some(Self {
            system,
            index,
            entity: body.entity?,
            premise: body.premise.as_ref()?,
            is_owed_once: body.is_owed_once,
            goal: &body.goal,
            fair: &body.fair,
        })
    }

    /// Returns true if a row waits, given whether it did so before its last step. A condition that cannot be
    /// evaluated neither starts nor prolongs a wait.
    pub(crate) fn waits(&self, world: &World, row: &Row, has_waited: bool) -> bool {
        let scope = Scope::world(self.system, world).with_bound_row(self.entity, row);
        scope.holds(self.goal).ok() == Some(false) && (has_waited || scope.holds(self.premise).ok() == Some(true))
    }

    /// Returns true if a row will never wait from now on, because it meets a goal that it owes only once.
    pub(crate) fn is_discharged(&self, world: &World, row: &Row) -> bool {
        let scope = Scope::world(self.system, world).with_bound_row(self.entity, row);
        self.is_owed_once && scope.holds(self.goal).ok() != Some(false)
    }

    /// Returns the condition that some row begins to wait. The rule is vacuous if no world satisfies it.
    pub(crate) fn premise_of_some_row(&self) -> Expr {
        let body = all([self.premise.clone(), not(self.goal.clone())]).into();
        Expr::Quantified { all: false, entity: self.entity, body }
    }

    /// Lists the rows of the entity with which any bound can start.
    #[cfg(feature = "solver")]
    pub(crate) fn first_rows(&self) -> Vec<Row> {
        let declared = self.system.bounds.iter().flat_map(|bound| &bound.start).flat_map(|start| &start.rows);
        declared.filter(|first| first.entity == self.entity).flat_map(selvedge_spec::interpret::first_rows).collect()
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

    /// Returns true if the row has a fair command or a timer. A proof that the row cannot wait forever needs one, as
    /// the step that is sure to bring it nearer to the goal.
    pub(crate) fn has_fairness(&self) -> bool {
        !self.fair_commands().is_empty() || self.timers().next().is_some()
    }

    /// Lists the fields that the rule, a guard or a timer reads, and those from which they are computed.
    #[cfg(feature = "solver")]
    pub(crate) fn read_fields(&self) -> BTreeSet<selvedge_spec::ir::FieldId> {
        selvedge_spec::ir::influencing_fields(self.system, self.entity, &[self.premise, self.goal])
    }
}

/// Returns true if an assumption names a command, either with this outcome or with none.
pub(crate) fn covers(assumption: &Fairness, command: CommandId, outcome: OutcomeId) -> bool {
    assumption.commands().any(|(fair, named)| fair == command && (named.is_none() || named == Some(outcome)))
}
