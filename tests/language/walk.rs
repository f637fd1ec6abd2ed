//! Walks over expressions skip nothing.

use crate::format::declarations::declarations;
use selvedge_spec::ir::{Expr, Read, RuleBody, System};
use selvedge_spec::{declare, source};

const KEYS: &str = "context rooms {
    entity Room { key id: Int; next: Int; seats: List<Int>; states initial Free; }
    always keys: all r in Room: Room[r.id + 1] is some && Room[Room[r.id + 1].next] in Free
        implies sum(Room[r.id + 1].next for s in Room: len(Room[r.id + 1].seats) > 2) > 3;
}";

fn conditions(system: &System) -> impl Iterator<Item = &Expr> {
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    let rules = system.rules.iter().filter_map(|rule| match &rule.body {
        RuleBody::World(body) => Some(body),
        RuleBody::Step(body) => Some(&body.condition),
        _ => None,
    });
    outcomes.filter_map(|outcome| outcome.guard.as_ref()).chain(rules)
}

/// The derived `Debug` prints every part, so it is an oracle that does not depend on the walks.
#[test]
fn every_constant_and_path_is_visited_once_and_both_walks_agree() {
    let texts = declarations().into_iter().map(|(_, text)| text).chain([KEYS.to_owned()]);
    let systems: Vec<System> = texts.filter_map(|text| declare(source::tokens(&text).ok()?).system).collect();
    let mut computed_keys = 0;
    for condition in systems.iter().flat_map(conditions) {
        let printed = format!("{condition:?}");
        let (mut literals, mut paths) = (0, 0);
        condition.visit_paths(&mut |_| paths += 1);
        condition.visit(&mut |part| {
            literals += usize::from(matches!(part, Expr::Literal(_)));
            let (mut visited, mut mapped) = (Vec::new(), Vec::new());
            part.for_each_child(|child, role| visited.push((child.clone(), role)));
            let copy = part.map_children(|child, role| {
                mapped.push((child.clone(), role));
                child.clone()
            });
            assert_eq!((&copy, visited), (part, mapped));
        });
        assert_eq!((literals, paths), (printed.matches("Literal(").count(), printed.matches("Path {").count()));

        // A path that only wraps a computed key reads nothing itself.
        let keys = printed.matches("root: Key(").count();
        let reads = condition.reads().into_iter();
        let read_paths = reads.filter(|read| matches!(read, Read::Slot(..) | Read::Input(..) | Read::Element(_)));
        assert_eq!(read_paths.count() + keys, paths, "{printed}");
        computed_keys += keys;
    }
    assert!(computed_keys >= 4, "{computed_keys}");
}
