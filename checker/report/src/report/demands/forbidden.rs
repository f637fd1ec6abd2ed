//! The states and cells that a rule about single rows forbids, whatever the rest of the world is.
//!
//! A cell is *forbidden* if its outcome always turns a row that keeps a rule into one that breaks it. With
//! `always quiet: self.warnings == 0`, that is so for a transition with `warnings += 1`. The argument uses the types,
//! the guards, and the rules about single rows, which have held until then.
//!
//! A cell that is merely unreachable is not forbidden, not even if its guard contradicts a rule: it breaks nothing.

use super::known_values::{KnownValue, KnownValues};
use crate::steps::Cell;
use selvedge_spec::ir::{
    Change, Command, Effect, EntityId, Expr, FieldId, OutcomeId, Path, Root, Rule, RuleBody, RuleKind, Slot, StateId,
    Step, System, Target, entered_state,
};

/// The variable of a rule's outermost quantifier, which is the row that the rule is about.
const ROW_OF_RULE: Root = Root::Bound(0);

/// What an outcome does to the rules, in one place.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Consequence {
    /// A rule is broken afterwards.
    BreaksRule,
    /// A rule was broken already.
    FollowsViolation,
    Unknown,
}

/// Returns true if every row in a state breaks a rule.
pub(super) fn is_forbidden_state(system: &System, entity: EntityId, state: StateId) -> bool {
    let mut known = KnownValues::new(system, None);
    known.states.insert(Root::Row, Some(state));
    row_rules(system, entity, &Root::Row).iter().any(|rule| rule.is_broken(&known))
}

/// Tells whether the outcome of a cell breaks a rule, in the addressed row or in the one row of an `also`.
pub(super) fn consequence_of(system: &System, (id, place, outcome): Cell) -> Consequence {
    let command = system.command(id);
    let mut changed = changed_rows(system, command, outcome);
    changed.retain(|row| !row.rules.is_empty());
    if changed.is_empty() {
        return Consequence::Unknown;
    }

    let mut before = KnownValues::new(system, Some(command));
    before.states.insert(Root::Row, place);
    let own_guard = command.outcome(outcome).guard.iter().map(|guard| (guard, true));
    let guards_above = command.outcomes[..outcome.0].iter().filter_map(|above| Some((above.guard.as_ref()?, false)));
    for (guard, value) in own_guard.chain(guards_above) {
        before.assume(guard, value);
    }

    for row in changed.iter().filter(|row| !row.change.effect.creates()) {
        if row.rules.iter().any(|rule| rule.is_broken(&before)) {
            return Consequence::FollowsViolation;
        }
        for rule in row.rules.iter().filter(|rule| rule.is_constraint) {
            before.assume(&rule.condition, !rule.breaking_value);
        }
    }

    let breaks_rule = |row: &RowAfterChange<'_>| {
        let after = row.after(system, command, &before);
        row.rules.iter().any(|rule| rule.is_broken(&after))
    };
    if changed.iter().any(breaks_rule) { Consequence::BreaksRule } else { Consequence::Unknown }
}

/// A row that an outcome certainly creates or changes.
struct RowAfterChange<'a> {
    root: Root,
    change: Change<'a>,
    rules: Vec<RowRule>,
}

fn changed_rows<'a>(system: &System, command: &'a Command, outcome: OutcomeId) -> Vec<RowAfterChange<'a>> {
    let outcome = command.outcome(outcome);
    // `also each` may find no row.
    let related = outcome.also.iter().map(|also| match &also.target {
        Target::One(lookup) => Some(Root::Other(Box::new(lookup.clone()))),
        Target::Each { .. } => None,
    });

    let mut rows = Vec::new();
    for (root, change) in [Some(Root::Row)].into_iter().chain(related).zip(outcome.changes(command.entity)) {
        if let Some(root) = root
            && matches!(change.effect, Effect::Create(_) | Effect::Move(_) | Effect::Update)
        {
            rows.push(RowAfterChange { rules: row_rules(system, change.entity, &root), root, change });
        }
    }
    rows
}

impl RowAfterChange<'_> {
    /// Returns what is known of this row after its change. Nothing is known of the others then.
    fn after<'k>(&self, system: &'k System, command: &'k Command, before: &KnownValues<'_>) -> KnownValues<'k> {
        let entity = system.entity(self.change.entity);
        let mut after = KnownValues::new(system, Some(command));
        let old_state = before.states.get(&self.root).copied().flatten();
        if let Some(state) = entered_state(entity, self.change.effect).or(old_state) {
            after.states.insert(self.root.clone(), Some(state));
        }

        for field in (0..entity.fields.len()).map(FieldId) {
            let path = Path { root: self.root.clone(), steps: vec![Step::Slot(Slot::Field(field))] };
            let value = match self.change.sets.iter().find(|set| set.field == field) {
                Some(set) => before.assigned(&set.value),
                None if self.change.clears.contains(&field) || self.change.effect.creates() => Some(KnownValue::Absent),
                None => before.values.get(&path).cloned(),
            };
            after.values.extend(value.map(|value| (path, value)));
        }
        after
    }
}

/// A rule that one row can break, applied to one row of a command.
struct RowRule {
    condition: Expr,
    breaking_value: bool,
    /// True if the rule reads only its row. It then holds even between the commands of a transaction.
    is_constraint: bool,
}

impl RowRule {
    fn is_broken(&self, known: &KnownValues<'_>) -> bool {
        known.truth(&self.condition) == Some(self.breaking_value)
    }
}

/// Applies the rules that no `within` limits to a row of an entity.
fn row_rules(system: &System, entity: EntityId, row: &Root) -> Vec<RowRule> {
    let apply = |rule: &Rule| {
        let RuleBody::World(Expr::Quantified { all, entity: own, body }) = &rule.body else { return None };
        let breaking_value = match (rule.kind, all) {
            (RuleKind::Always, true) => false,
            (RuleKind::Never, false) => true,
            // One row cannot break any other form.
            _ => return None,
        };
        if *own != entity || !rule.within.is_empty() {
            return None;
        }
        Some(RowRule { condition: on_row(body, row), breaking_value, is_constraint: rule.row_constraint().is_some() })
    };
    system.rules.iter().filter_map(apply).collect()
}

/// Lets a condition read the fields and the state of a row, in place of those of the rule's variable.
fn on_row(condition: &Expr, row: &Root) -> Expr {
    let moved = |path: &Path| Path { root: row.clone(), steps: path.steps.clone() };
    match condition {
        Expr::Path(path) if path.root == ROW_OF_RULE => Expr::Path(moved(path)),
        Expr::Is(path, is_some) if path.root == ROW_OF_RULE => Expr::Is(moved(path), *is_some),
        Expr::In(root, states) if *root == ROW_OF_RULE => Expr::In(row.clone(), states.clone()),
        _ => condition.map_children(|child, _| on_row(child, row)),
    }
}
