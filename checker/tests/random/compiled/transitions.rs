//! Writes the code that takes the result of a transition apart, with the types that the manual gives it.

use selvedge_spec::ir::{Entity, Expr, Outcome, Root, Slot, Step, System};

/// Returns the function `foreseen`, which tells what a transition should answer where the dispatcher gives a reply.
pub(super) fn foreseen_function(system: &System) -> String {
    let events = if system.has_more_events() { "reply.events().map(|it| it.1)" } else { "&reply.event" };
    format!(
        "fn foreseen(reply: &Reply) -> Answer {{
            match &reply.error {{
                Some(error) => Answer::reason(error),
                None if reply.outcome.name() == \"not_due\" => Answer::Refused,
                None => Answer::events({events}),
            }}
        }}\n"
    )
}

/// Returns true if an outcome that can answer in a state does so always, because it only tests that state and its fields.
pub(super) fn is_unguarded(entity: &Entity, guard: &Expr) -> bool {
    match guard {
        Expr::In(Root::Row, _) => true,
        Expr::Is(path, true) => {
            matches!(path.steps[..], [Step::Slot(Slot::Field(id))] if entity.field(id).name.text.starts_with("own_"))
        }
        Expr::All(parts) => parts.iter().all(|part| is_unguarded(entity, part)),
        _ => false,
    }
}

/// The answer for the `output` of a machine in any state.
pub(super) fn output_answer(system: &System) -> &'static str {
    if system.events.is_empty() { "Answer::Events(Vec::new())" } else { "Answer::events(output)" }
}

/// Stores the machine in the `outcome` of a typed call, and compares its events.
pub(super) fn taken(system: &System, accepting: &[&Outcome], is_sealed: bool) -> String {
    let target = |outcome: &Outcome| outcome.taken_move().map(|id| system.entities[0].move_(id).to);
    let put = if is_sealed {
        "put_any_lamp(store, next.into_any())"
    } else if accepting.iter().all(|outcome| target(outcome) == target(accepting[0])) {
        "put_lamp(store, next)"
    } else {
        "put_any_lamp(store, next)"
    };

    let events = |outcome: &Outcome| outcome.emits.iter().map(|emission| emission.event).collect::<Vec<_>>();
    let first = events(accepting[0]);
    let (pattern, list) = match first.len() {
        _ if accepting.iter().any(|outcome| events(outcome) != first) => ("(next, output)", "output"),
        0 => ("next", "None::<()>"),
        1 => ("(next, one)", "[LampEvent::from(one)]"),
        _ => ("(next, (one, two))", "[LampEvent::from(one), two.into()]"),
    };
    format!("let {pattern} = outcome; {put}; [Answer::events({list}), foreseen(expected)]")
}
