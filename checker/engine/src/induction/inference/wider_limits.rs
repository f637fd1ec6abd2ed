//! Guesses that a limit on the rows in some states also holds with the rows in one more state.
//!
//! `count(s in Seat: s in Sold) <= 100` is not inductive if a held seat can always be sold. The same limit on the
//! seats that are sold or held is.

use selvedge_smt::guesses::templates::Guesses;
use selvedge_smt::guesses::terms::{is_aggregate, not};
use selvedge_spec::ir::{EntityId, Expr, PathRoots, Root, RuleBody, RuleKind, StateId, System};

/// Adds these guesses for each rule that counts or adds rows.
pub(super) fn guess_wider_limits(system: &System, guesses: &mut Guesses) {
    let roots = PathRoots::new(None, None);
    for rule in system.rules.iter().filter(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never)) {
        let RuleBody::World(body) = &rule.body else { continue };
        if !body.contains(is_aggregate) {
            continue;
        }
        for (index, entity) in system.entities.iter().enumerate() {
            let wider =
                entity.state_ids().map(|state| widened(body, &roots, EntityId(index), state)).filter(|it| it != body);
            guesses.add(wider.map(|it| if rule.kind == RuleKind::Always { it } else { not(it) }));
        }
    }
}

/// Adds a state to each test of the state of a quantified row of `entity`.
fn widened(expr: &Expr, roots: &PathRoots, entity: EntityId, added: StateId) -> Expr {
    match expr {
        Expr::In(Root::Bound(depth), states) if roots.bound[*depth] == entity => {
            Expr::In(Root::Bound(*depth), states.iter().copied().chain([added]).collect())
        }
        _ => expr.map_children(|child, role| widened(child, &roots.bind(role.bound), entity, added)),
    }
}
