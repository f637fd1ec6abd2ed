//! The cone of a rule, and the condition under which an outcome changes it.

use super::WaitingRule;
use super::weakening::{and, or};
use selvedge_spec::ir::build::{compare, not};
use selvedge_spec::ir::{
    Arithmetic, Assignment, Change, Command, CommandId, Comparison, Effect, EntityId, Expr, FieldId, OutcomeId, Path,
    PathRoots, Read, Root, Slot, Step, System, Target, ValueExpr, operands, sends_message,
};
use selvedge_spec::places::{ValueSort, sort_of};
use std::collections::BTreeSet;

/// Some columns of the rows. [`Slot::Key`] stands for the existence of rows.
pub(super) struct WaitCone<'a> {
    system: &'a System,
    columns: BTreeSet<(EntityId, Slot)>,
}

impl<'a> WaitCone<'a> {
    /// Returns the cone with all columns.
    pub(super) fn whole(system: &'a System) -> Self {
        let mut columns = BTreeSet::new();
        for (index, entity) in system.entities.iter().enumerate() {
            let fields = (0..entity.fields.len()).map(|field| Slot::Field(FieldId(field)));
            columns.extend(fields.chain([Slot::Key, Slot::State]).map(|slot| (EntityId(index), slot)));
        }
        Self { system, columns }
    }

    pub(super) fn of(rule: WaitingRule<'a>) -> Self {
        let system = rule.system;
        let mut cone = Self { system, columns: rule.body.entity.iter().map(|entity| (*entity, Slot::Key)).collect() };
        cone.add_reads(&rule.body.goal, &PathRoots::new(None, None).bind(rule.body.entity));
        for id in (0..system.commands.len()).map(CommandId).filter(|id| system.command(*id).from.is_some()) {
            cone.add_receiver(id);
        }

        let forced = rule.forced_outcomes();
        let mut known = None;
        while known != Some(cone.columns.len()) {
            known = Some(cone.columns.len());
            for (id, outcomes) in &forced {
                let condition = cone.is_changed_by(*id, outcomes);
                if condition != Expr::NEVER {
                    let roots = cone.add_addressed_row(*id);
                    cone.add_reads(&condition, &roots);
                }
            }
        }
        cone
    }

    /// Returns a condition that holds if a command answers with one of some outcomes, and changes the cone or sends a
    /// message. Like a guard, it reads the input, the addressed row and the clock.
    pub(super) fn is_changed_by(&self, id: CommandId, outcomes: &[OutcomeId]) -> Expr {
        let command = self.system.command(id);
        or(outcomes.iter().map(|outcome| {
            let earlier = command.outcomes[..outcome.0].iter().filter_map(|earlier| earlier.guard.clone());
            let guards = earlier.map(not).chain(command.outcome(*outcome).guard.clone());
            and(guards.chain([self.has_effect(command, *outcome)]))
        }))
    }

    /// Adds all that decides whether a message is rejected. In a transaction, that includes what a receiver stores.
    fn add_receiver(&mut self, id: CommandId) {
        let roots = self.add_addressed_row(id);
        for outcome in &self.system.command(id).outcomes {
            let own = outcome.guard.iter().cloned().chain(outcome.own_sources().flat_map(operands));
            own.for_each(|expr| self.add_reads(&expr, &roots));

            for also in &outcome.also {
                self.columns.insert((also.entity(), Slot::Key));
                let (selection, roots) = match &also.target {
                    Target::One(lookup) => (Expr::Path(lookup.key.clone()), roots.clone()),
                    Target::Each { entity, condition } => (condition.clone(), roots.bind(*entity)),
                };
                also.sources().flat_map(operands).chain([selection]).for_each(|expr| self.add_reads(&expr, &roots));
            }
        }
    }

    /// Adds the existence of the row that a command addresses, and returns the roots of its guards.
    fn add_addressed_row(&mut self, id: CommandId) -> PathRoots {
        let entity = self.system.command(id).entity;
        self.columns.insert((entity, Slot::Key));
        PathRoots::new(Some(entity), Some(id))
    }

    fn add_reads(&mut self, expr: &Expr, roots: &PathRoots) {
        expr.visit_reads(roots, &mut |read, roots| {
            if let Read::Rows(rows) = read {
                self.columns.insert((rows.entity, Slot::Key));
            }
            if let Some((root, slot)) = read.slot() {
                let entity = roots.entity_of(root);
                self.columns.extend([(entity, slot), (entity, Slot::Key)]);
            }
        });
    }

    /// Returns a condition that holds if an outcome, once it answers, changes the cone or sends a message.
    fn has_effect(&self, command: &Command, id: OutcomeId) -> Expr {
        let outcome = command.outcome(id);
        if sends_message(self.system, outcome) {
            return Expr::ALWAYS;
        }

        let own =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        let others = outcome.also.iter().filter(|also| self.changes_row(also.change()) != Expr::NEVER);
        let has_other_row = others.map(|also| match &also.target {
            Target::One(_) => Expr::ALWAYS,
            Target::Each { entity, condition } => {
                Expr::Quantified { all: false, entity: *entity, body: condition.clone().into() }
            }
        });
        or(has_other_row.chain([self.changes_row(own)]))
    }

    /// Returns a condition that holds if a change of the addressed row alters the cone.
    fn changes_row(&self, change: Change<'_>) -> Expr {
        let has = |slot| self.columns.contains(&(change.entity, slot));
        let entity = self.system.entity(change.entity);
        let of_effect = match change.effect {
            Effect::Create(_) | Effect::Delete if has(Slot::Key) => Expr::ALWAYS,
            Effect::Move(id) if has(Slot::State) => not(Expr::In(Root::Row, [entity.move_(*id).to].into())),
            Effect::Create(_)
            | Effect::Delete
            | Effect::Move(_)
            | Effect::Update
            | Effect::Keep
            | Effect::Reject { .. } => Expr::NEVER,
        };

        let cleared = change.clears.iter().filter(|field| has(Slot::Field(**field)));
        let of_clears = cleared.map(|field| Expr::Is(stored(*field), true));
        let assigned = change.sets.iter().filter(|set| has(Slot::Field(set.field)));
        let of_sets = assigned.map(|set| differs(self.system, change.entity, set));
        or([of_effect].into_iter().chain(of_clears).chain(of_sets))
    }
}

/// Returns a condition that holds if an assignment gives a field of the addressed row another value.
fn differs(system: &System, entity: EntityId, set: &Assignment) -> Expr {
    let field = system.entity(entity).field(set.field);
    let (sort, _) = sort_of(system, &field.ty);
    if field.optional || !matches!(sort, ValueSort::Bool | ValueSort::Enum | ValueSort::Int) {
        return Expr::ALWAYS;
    }

    let old = Expr::Path(stored(set.field));
    let new = match &set.value {
        ValueExpr::If(choice) => {
            return choice.for_chosen(|value| differs(system, entity, &Assignment { value: value.clone(), ..*set }));
        }
        ValueExpr::Literal(literal) => Expr::Literal(literal.clone()),
        ValueExpr::Path(path) => Expr::Path(path.clone()),
        ValueExpr::Number(new) if new.is_condition() => {
            let new = Expr::clone(new);
            return or([and([new.clone(), not(old.clone())]), and([not(new), old])]);
        }
        // A search would try in vain to make `n + 1` equal to `n`.
        ValueExpr::Number(new) if is_increment(new, &old) => return Expr::ALWAYS,
        ValueExpr::Number(new) => Expr::clone(new),
        ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::Absent | ValueExpr::List(..) => {
            return Expr::ALWAYS;
        }
    };
    compare(Comparison::Ne, new, old)
}

/// Returns true for `old + constant` and `old - constant`.
fn is_increment(new: &Expr, old: &Expr) -> bool {
    let Expr::Arithmetic(Arithmetic::Add | Arithmetic::Sub, left, right) = new else { return false };
    **left == *old && matches!(**right, Expr::Literal(_))
}

fn stored(field: FieldId) -> Path {
    Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(field))] }
}
