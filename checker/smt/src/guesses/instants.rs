//! Guesses that a stored instant is a whole millisecond, as each computed one is.
//!
//! The guard `now + 90d <= issuer.ends` rounds `ends` up to a millisecond, but the rule `c.ends <= issuer.ends` compares nanoseconds.
//! So the rule follows only if there was nothing to round. No declaration can state that, so no lemma could help.

use super::terms::{ROW, column, compare, millis};
use selvedge_spec::ir::build::any;
use selvedge_spec::ir::{Comparison, EntityId, Expr, FieldId, Slot, Step, System, Time, Type, rule_conditions};

/// Returns that guess for a field, if a rule may compare it with another stored instant.
pub fn whole_millisecond(system: &System, entity: EntityId, field: FieldId) -> Option<Expr> {
    let compares_field = |part: &Expr| match part {
        Expr::Compare(_, left, right) if let (Expr::Path(left), Expr::Path(right)) = (&**left, &**right) => {
            [left, right].iter().any(|path| path.steps == [Step::Slot(Slot::Field(field))])
        }
        _ => false,
    };
    let is_compared = system.rules.iter().flat_map(rule_conditions).any(|condition| condition.contains(compares_field));
    if system.entity(entity).field(field).ty != Type::Timestamp || !system.reads_clock() || !is_compared {
        return None;
    }

    let path = column(ROW, Slot::Field(field));
    let stored = Expr::Path(path.clone());
    let rounded = Expr::Time(Time::Instant(millis(stored.clone()).into()));
    let body = any([Expr::Is(path, false), compare(Comparison::Eq, &stored, &rounded)]);
    Some(Expr::Quantified { all: true, entity, body: body.into() })
}
