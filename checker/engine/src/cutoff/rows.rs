//! Computes the cutoff of a rule.
//!
//! Take a run that breaks a rule, choose some keys, and drop every command to another key. The rest is a run that
//! breaks the rule too, if each guard and the rule keep their values without the other rows.
//!
//! For example, a run breaks `never two: some a in Lock: some b in Lock: a.id != b.id && a in Held && b in Held`. The
//! two witnesses are the support of that condition. If no command reads another row and runs start without rows, the
//! commands to these two locks break the rule by themselves. So its cutoff is two locks.
//!
//! A row that stays also needs its references. If the guards of a booking read `Seat[self.seat]`, a rule whose support
//! is two bookings has a cutoff of two bookings and two seats.

#![deny(clippy::wildcard_enum_match_arm)]

use super::condition_support::SupportAnalysis;
use super::references::References;
use super::row_support::RowSupport;
use selvedge_spec::ir::{CommandId, EntityId, Expr, Lookup, PathRoots, Rule, RuleBody, RuleKind, System};
use selvedge_spec::places::ValuePlaces;

/// The maximum number of rows of one entity that a rule may ask for.
const MAX_ROWS: usize = 8;

/// The cutoffs of a system whose runs stay runs if rows are dropped. A cutoff has a number of rows for each entity.
pub(super) struct RowCutoffs<'a> {
    system: &'a System,
    supports: SupportAnalysis<'a>,
    references: References<'a>,
    /// For each entity, the maximum number of rows in a first world. They always stay.
    first: &'a [usize],
}

impl<'a> RowCutoffs<'a> {
    /// Analyses the commands, or explains why the system has no cutoffs.
    pub(super) fn new(places: &'a ValuePlaces<'a>, first: &'a [usize]) -> Result<Self, String> {
        let supports = SupportAnalysis { places };
        let references = References::new(&supports)?;
        Ok(Self { system: places.system, supports, references, first })
    }

    /// Returns the rows that are enough for the built-in rules about an entity.
    pub(super) fn of_entity(&self, entity: EntityId) -> Result<Vec<usize>, String> {
        for view in &self.system.views {
            if view.filter.as_ref().is_some_and(Expr::relates_rows) {
                return Err(format!("the view `{}` reads other rows", view.name));
            }
        }
        self.with_references(self.step(entity, None)?)
    }

    /// Returns the rows that are enough to break a safety rule, or to satisfy a `reach` or `hazard`.
    pub(super) fn of_rule(&self, rule: &Rule) -> Result<Vec<usize>, String> {
        let (condition, roots, step_support) = match &rule.body {
            RuleBody::World(body) => (body, PathRoots::new(None, None), self.supports.no_rows()),
            RuleBody::Step(body) => (
                &body.condition,
                PathRoots::new(Some(body.entity), body.command),
                self.step(body.entity, body.command)?,
            ),
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {
                return Err("the rule is about neither worlds nor steps".to_owned());
            }
        };
        // The search seeks a world or a step in which the condition of an `always` is false, or that of another rule true.
        let sought_value = rule.kind != RuleKind::Always;
        let support =
            self.supports.condition(condition, sought_value, &roots).map_err(|reason| format!("the rule {reason}"))?;
        self.with_references(support.and(&step_support))
    }

    /// Counts the rows of each entity: those of a support, those of the first worlds, and all to which references lead.
    fn with_references(&self, support: RowSupport) -> Result<Vec<usize>, String> {
        // The rows of each entity whose references have not been followed yet.
        let mut pending = support.into_counts();
        for (entity, rows) in pending.iter_mut().enumerate() {
            *rows = rows.saturating_add(self.first[entity]);
        }

        let mut total = vec![0_usize; pending.len()];
        while let Some(entity) = pending.iter().position(|rows| *rows > 0) {
            let rows = std::mem::take(&mut pending[entity]);
            total[entity] = total[entity].saturating_add(rows);
            // This limit also ends the loop if references form a circle.
            if total[entity] > self.first[entity] + MAX_ROWS {
                let name = &self.system.entities[entity].name;
                return Err(format!("a counterexample may need more than {MAX_ROWS} rows of `{name}`"));
            }
            for Lookup { entity: target, .. } in self.references.of(EntityId(entity)) {
                pending[target.0] = pending[target.0].saturating_add(rows);
            }
        }
        Ok(total)
    }

    /// Returns the support of any one step on a row of an entity, including that row but not its references, which
    /// [`Self::with_references`] adds. `only` restricts the steps to those of one command.
    fn step(&self, entity: EntityId, only: Option<CommandId>) -> Result<RowSupport, String> {
        let mut of_any_outcome = self.supports.no_rows();
        for (id, command) in self.system.commands_on(entity) {
            if only.is_some_and(|only| only != id) {
                continue;
            }
            for (index, outcome) in command.outcomes.iter().enumerate() {
                let mut support = self.supports.outcome(id, index)?;
                // The references are left to `with_references`. Each other lookup counts as one more row.
                support.lookups.retain(|lookup| !self.references.cover(entity, outcome, lookup));
                // A step has one outcome, so it needs only the largest number of rows that any outcome looks up.
                of_any_outcome = of_any_outcome.or(&support.counted());
            }
        }
        // This adds the one row on which the step is taken.
        Ok(of_any_outcome.for_some(entity, 1))
    }
}
