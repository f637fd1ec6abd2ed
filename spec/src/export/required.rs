//! The optional fields that a rule requires in a state.
//!
//! Facts do not include them: a fact changes the type of a getter, and makes decoders refuse stored rows. A service's
//! description can promise them, because it describes the rows that the service sends.

use crate::ir::{EntityId, Expr, FieldId, Presence, Root, Rule, RuleBody, RuleKind, Slot, StateId, Step, System};

/// Returns the system with a fact for each field that a rule about one row requires in a state.
pub(super) fn with_required_fields(system: &System) -> System {
    let mut stricter = system.clone();
    for (index, entity) in stricter.entities.iter_mut().enumerate() {
        let states = entity.facts.iter_mut().enumerate().filter_map(|(state, facts)| Some((state, facts.as_mut()?)));
        for (state, facts) in states {
            for (field, fact) in facts.fields.iter_mut().enumerate() {
                let row = Lacking { entity: EntityId(index), state: StateId(state), field: FieldId(field) };
                if fact.presence == Presence::Either && system.rules.iter().any(|rule| row.breaks(rule)) {
                    fact.presence = Presence::Present;
                }
            }
        }
    }
    stricter
}

/// Any row in a state that lacks a field.
struct Lacking {
    entity: EntityId,
    state: StateId,
    field: FieldId,
}

impl Lacking {
    fn breaks(&self, rule: &Rule) -> bool {
        let RuleBody::World(Expr::Quantified { all, entity, body }) = &rule.body else { return false };
        let kind = if *all { RuleKind::Always } else { RuleKind::Never };
        rule.kind == kind && rule.within.is_empty() && *entity == self.entity && self.truth(body) == Some(!all)
    }

    /// The value of a condition, if it is the same for all such rows.
    fn truth(&self, condition: &Expr) -> Option<bool> {
        let negated = |part| self.truth(part).map(|truth| !truth);
        match condition {
            Expr::In(Root::Bound(0), states) => Some(states.contains(&self.state)),
            Expr::Is(path, is_some) if path.root == Root::Bound(0) => {
                (path.steps == [Step::Slot(Slot::Field(self.field))]).then_some(!is_some)
            }
            Expr::Not(inner) => negated(inner),
            Expr::All(parts) => any(parts.iter().map(negated)).map(|truth| !truth),
            Expr::Any(parts) => any(parts.iter().map(|part| self.truth(part))),
            Expr::Implies(premise, conclusion) => any([negated(premise), self.truth(conclusion)].into_iter()),
            _ => None,
        }
    }
}

/// The disjunction of values that may be unknown.
fn any(parts: impl Iterator<Item = Option<bool>>) -> Option<bool> {
    let parts: Vec<_> = parts.collect();
    if parts.contains(&Some(true)) { Some(true) } else { parts.iter().all(Option::is_some).then_some(false) }
}
