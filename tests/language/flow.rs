//! The walk through the flows of values.

use crate::format::declarations::declarations;
use selvedge_spec::flow::{CopyCause, Flow, FlowScope, FlowVisitor, FlowWalk, Partition};
use selvedge_spec::ir::{CommandId, System, rule_conditions};
use selvedge_spec::{declare, source};

/// Lookups in each position that has a path.
const LOOKUPS: &str = "context rooms {
    entity Room { key id: Int; next: Int; seats: List<Int>; states initial Free; }
    always keys: all r in Room: Room[r.id + 1] is some && Room[Room[r.id + 1].next] in Free && Room[r.next + 1] is some
        implies sum(Room[r.id + 1].next for s in Room: len(Room[r.next + 1].seats) > 2) > 3
            && unique(Room[r.id + 1].next for s in Room);
}";

#[derive(Default, Debug, PartialEq)]
struct Counts {
    lookups: usize,
    comparisons: usize,
    computations: usize,
    presence_tests: usize,
}

impl FlowVisitor for Counts {
    fn visit(&mut self, flow: Flow<'_>, _: &FlowScope<'_>) {
        match flow {
            Flow::Copy { cause: CopyCause::Lookup(_), .. } => self.lookups += 1,
            Flow::Compare { .. } => self.comparisons += 1,
            Flow::Arithmetic(_) => self.computations += 1,
            Flow::Presence(_) => self.presence_tests += 1,
            _ => {}
        }
    }
}

/// The derived `Debug` prints every part, so it is an oracle that does not depend on the walk.
#[test]
fn every_lookup_comparison_and_computation_is_one_flow() {
    let texts = declarations().into_iter().map(|(_, text)| text).chain([LOOKUPS.to_owned()]);
    let systems: Vec<System> = texts.filter_map(|text| declare(source::tokens(&text).ok()?).system).collect();
    assert_eq!(systems.last().map(|system| system.rules.len()), Some(1));

    for system in &systems {
        let mut found = Counts::default();
        let mut walk = FlowWalk(&mut found);
        (0..system.commands.len()).for_each(|index| walk.command(system, CommandId(index)));
        system.rules.iter().for_each(|rule| walk.rule(rule));

        let outcomes: Vec<_> = system.commands.iter().map(|command| &command.outcomes).collect();
        let conditions: Vec<_> = system.rules.iter().flat_map(rule_conditions).collect();
        let printed = format!("{outcomes:?} {conditions:?}");
        let count = |text| printed.matches(text).count();
        let expected = Counts {
            lookups: count("Lookup {"),
            comparisons: count("Compare(") + count("Unique("),
            computations: count("Arithmetic("),
            presence_tests: count("Is("),
        };
        assert_eq!(found, expected, "{}", system.name);
    }
}

#[test]
fn the_least_member_leads_its_class_in_any_order_of_joins() {
    for joins in [[(4, 3), (1, 2), (3, 2)], [(2, 3), (3, 4), (4, 1)]] {
        let mut partition = Partition::default();
        joins.into_iter().for_each(|(one, other)| partition.join(one, other));
        assert_eq!([0, 1, 2, 3, 4, 5].map(|member| partition.leader(member)), [0, 1, 1, 1, 1, 5]);
    }
}
