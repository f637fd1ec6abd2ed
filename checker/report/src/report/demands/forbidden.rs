//! The states and outcomes that a rule about single rows forbids, whatever the rest of the world is.
//!
//! The rule is evaluated on what is known of a row: its state, and the constants that an outcome writes into it.
//!
//! The logic has three values. For an outcome that enters `Shipped` and sets `paid` to false, the condition
//! `o in Shipped implies o.paid` is false. If the outcome leaves `paid` alone, it is unknown, and forbids nothing.

use selvedge_spec::ir::{
    Assignment, CommandId, Comparison, EntityId, Expr, Literal, OutcomeId, Root, RuleBody, RuleKind, Slot, StateId,
    Step, System, ValueExpr, entered_state,
};

/// The variable of a rule's outermost quantifier, which is the row that the rule is about.
const ROW_OF_RULE: Root = Root::Bound(0);

/// The known parts of a row.
#[derive(Clone, Copy)]
struct KnownRow<'a> {
    entity: EntityId,
    state: Option<StateId>,
    sets: &'a [Assignment],
}

/// Returns true if every row in a state breaks a rule.
pub(super) fn is_forbidden(system: &System, entity: EntityId, state: StateId) -> bool {
    KnownRow { entity, state: Some(state), sets: &[] }.breaks_rule(system)
}

/// Returns true if the addressed row always breaks a rule after an outcome.
pub(super) fn breaks_rule(system: &System, id: CommandId, outcome: OutcomeId) -> bool {
    let command = system.command(id);
    let outcome = command.outcome(outcome);
    let state = entered_state(system.entity(command.entity), &outcome.effect);
    let is_written = state.is_some() || !outcome.sets.is_empty();
    is_written && KnownRow { entity: command.entity, state, sets: &outcome.sets }.breaks_rule(system)
}

impl<'a> KnownRow<'a> {
    fn breaks_rule(self, system: &System) -> bool {
        let mut rules_of_all_bounds = system.rules.iter().filter(|rule| rule.within.is_empty());
        rules_of_all_bounds.any(|rule| {
            let RuleBody::World(Expr::Quantified { all, entity, body }) = &rule.body else { return false };
            let breaking_value = match (rule.kind, all) {
                (RuleKind::Always, true) => false,
                (RuleKind::Never, false) => true,
                // One row cannot break any other form.
                _ => return false,
            };
            *entity == self.entity && self.value_of(body) == Some(breaking_value)
        })
    }

    /// Evaluates a condition on the row; `None` if the result depends on more.
    fn value_of(self, condition: &Expr) -> Option<bool> {
        match condition {
            Expr::In(root, states) if *root == ROW_OF_RULE => Some(states.contains(&self.state?)),
            Expr::Not(inner) => self.value_of(inner).map(|value| !value),
            Expr::All(parts) => all_of(parts.iter().map(|part| self.value_of(part))),
            Expr::Any(parts) => any_of(parts.iter().map(|part| self.value_of(part))),
            Expr::Implies(premise, conclusion) => {
                any_of([self.value_of(premise).map(|value| !value), self.value_of(conclusion)])
            }
            Expr::Compare(Comparison::Eq, left, right) => Some(self.constant(left)? == self.constant(right)?),
            Expr::Compare(Comparison::Ne, left, right) => Some(self.constant(left)? != self.constant(right)?),
            other => Some(*self.constant(other)? == Literal::Bool(true)),
        }
    }

    /// Returns the value of a literal, or of a field into which the outcome writes one.
    fn constant<'e>(self, operand: &'e Expr) -> Option<&'e Literal>
    where
        'a: 'e,
    {
        match operand {
            Expr::Literal(literal) => Some(bare(literal)),
            Expr::Path(path) if path.root == ROW_OF_RULE => {
                let [Step::Slot(Slot::Field(field))] = path.steps[..] else { return None };
                let written = self.sets.iter().find(|set| set.field == field)?;
                if let ValueExpr::Literal(literal) = &written.value { Some(bare(literal)) } else { None }
            }
            _ => None,
        }
    }
}

/// The disjunction of values, where `None` is unknown. One true value decides it.
fn any_of(values: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let mut result = Some(false);
    for value in values {
        match value {
            Some(true) => return Some(true),
            Some(false) => {}
            None => result = None,
        }
    }
    result
}

/// The conjunction of values, where `None` is unknown. One false value decides it.
fn all_of(values: impl Iterator<Item = Option<bool>>) -> Option<bool> {
    let is_any_false = any_of(values.map(|value| value.map(|is_true| !is_true)))?;
    Some(!is_any_false)
}

/// Unwraps the constant of a newtype.
pub(super) fn bare(literal: &Literal) -> &Literal {
    if let Literal::Newtype(_, inner) = literal { bare(inner) } else { literal }
}
