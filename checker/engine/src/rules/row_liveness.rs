//! A liveness rule about each row: `all x in E: P leads to Q`.
//!
//! The row *waits* from a world in which it satisfies `P`, until it satisfies `Q` or is deleted. A fair run in which it
//! waits forever is a *hang*.

use super::emissions::is_sure_to_arrive;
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
    /// Returns the declared rule with an index, if it has this form, and its conditions read only the row.
    pub(crate) fn of(system: &'a System, index: usize) -> Option<Self> {
        Self::of_leads_to(system, index).filter(|rule| !rule.reads_other_rows())
    }

    /// Returns the declared rule with an index, if it has this form.
    pub(crate) fn of_leads_to(system: &'a System, index: usize) -> Option<Self> {
        let RuleBody::Run(body) = &system.rules[index].body else { return None };
        let reads_clock = body.conditions().any(Expr::reads_clock);
        let has_several_leads_to = !body.nested.is_empty();
        let needs_goal_forever = body.forever;
        if reads_clock || needs_goal_forever || has_several_leads_to {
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

    #[cfg(feature = "solver")]
    pub(crate) fn name(&self) -> &'a str {
        self.system.rules[self.index].name.as_str()
    }

    /// Returns true if the premise or the goal reads another row.
    pub(crate) fn reads_other_rows(&self) -> bool {
        self.premise.relates_rows() || self.goal.relates_rows()
    }

    /// Returns true if the wait may depend on other rows: by the rule, a command, a message, or an assumption about any row.
    pub(crate) fn involves_other_rows(&self) -> bool {
        self.reads_other_rows()
            || self.system.relates_rows()
            || self.has_sure_message()
            || self.fair.iter().any(|fair| fair.any_row)
    }

    fn has_sure_message(&self) -> bool {
        (0..self.system.commands.len()).any(|id| is_sure_to_arrive(self.system, CommandId(id)))
    }

    /// Returns true if each run that is fair for this rule is fair for another one too.
    #[cfg(feature = "solver")]
    pub(crate) fn assumes_fairness_of(&self, other: &Self) -> bool {
        let implies = |own: &Fairness, wanted: &Fairness| {
            own.of == wanted.of && own.any_row == wanted.any_row && (own.strong || !wanted.strong)
        };
        other.fair.iter().all(|wanted| self.fair.iter().any(|own| implies(own, wanted)))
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

    /// Lists the rows of an entity with which any bound can start.
    #[cfg(feature = "solver")]
    pub(crate) fn first_rows(&self, entity: EntityId) -> Vec<Row> {
        let declared = self.system.bounds.iter().flat_map(|bound| &bound.start).flat_map(|start| &start.rows);
        declared.filter(|first| first.entity == entity).flat_map(selvedge_spec::interpret::first_rows).collect()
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

    /// Returns true if the row has a fair command or a timer, or involves rows that have one, or messages. A proof that the row cannot
    /// wait forever needs one, as the step that is sure to bring it nearer to the goal.
    pub(crate) fn has_fairness(&self) -> bool {
        let has_own = !self.fair_commands().is_empty() || self.timers().next().is_some();
        has_own
            || (self.involves_other_rows()
                && (!self.fair.is_empty() || self.system.has_timers() || self.has_sure_message()))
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
