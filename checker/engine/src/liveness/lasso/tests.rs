//! Compares the search for lassos with a brute-force search on random graphs.

use crate::limits::Stop;
use crate::liveness::WorldGraph;
use crate::liveness::budget::SearchBudget;
use crate::liveness::lasso::*;
use crate::liveness::obligations::Recurrence;
use crate::state_graph::{Action, Delivery, Edge, StateGraph, SystemState};
use crate::subject::OpaqueWorld;
use selvedge_spec::ir::{CommandId, Fairness, OutcomeId};
use std::cell::Cell;
use std::sync::Arc;

/// A linear congruential generator: its numbers are the same in every run.
struct Random(u64);

impl Random {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % limit
    }
}

const WORLDS: u32 = 6;

/// Creates a graph with random steps by three commands that address one row. Runs start in one or two of its worlds.
fn random_graph(random: &mut Random) -> StateGraph {
    let mut states = StateGraph::new(0);
    let first = 1 + u32::try_from(random.below(2)).unwrap();
    for world in 0..WORLDS {
        let parent = (world >= first).then_some((0, Action { command: 0, way: Delivery::AtOnce }));
        states.insert(Arc::new(SystemState::idle(OpaqueWorld::new(world))), parent);
        states.set_expanded(world, true);
    }
    for _ in 0..6 + random.below(8) {
        let [from, to] = [(); 2].map(|()| u32::try_from(random.below(u64::from(WORLDS))).unwrap());
        let command = u32::try_from(random.below(3)).unwrap();
        // The third command changes no row, so fairness does not count it.
        let answer = (command < 2).then_some((CommandId(command as usize), OutcomeId(0)));
        if from != to {
            states.add_edge(from, Edge { to, action: Action { command, way: Delivery::AtOnce }, answer });
        }
    }
    states
}

fn reachable(graph: &ProductGraph<'_>, from: u32, inside: impl Fn(u32) -> bool) -> Vec<bool> {
    let mut is_reachable = vec![false; WORLDS as usize];
    let mut open = vec![from];
    while let Some(world) = open.pop() {
        if !std::mem::replace(&mut is_reachable[world as usize], true) {
            open.extend(graph.steps(world).map(|step| step.to).filter(|to| inside(*to)));
        }
    }
    is_reachable
}

/// Decides by brute force whether a lasso exists: tries every set of worlds, and checks that it is strongly connected,
/// fair, and reachable with a pending obligation.
fn lasso_exists(graph: &ProductGraph<'_>, obligations: &Obligations, constraints: &FairnessConstraints<'_>) -> bool {
    let first = (0..WORLDS).filter(|world| graph.is_first(*world));
    let reachable_worlds: Vec<Vec<bool>> = first.map(|world| reachable(graph, world, |_| true)).collect();
    let is_reachable = |world: u32| reachable_worlds.iter().any(|reachable| reachable[world as usize]);
    let starts = (0..WORLDS).filter(|world| is_reachable(*world) && obligations.starts[*world as usize]);
    let reachable_pending: Vec<Vec<bool>> =
        starts.map(|world| reachable(graph, world, |to| obligations.pending[to as usize])).collect();
    (1u32..1 << WORLDS).any(|set| {
        let is_inside = |world: u32| set >> world & 1 == 1;
        let worlds: Vec<u32> = (0..WORLDS).filter(|world| is_inside(*world)).collect();
        let is_strongly_connected = worlds.iter().all(|from| {
            let is_reachable = reachable(graph, *from, is_inside);
            worlds.iter().all(|to| is_reachable[*to as usize])
        });
        let mut status = FairnessStatus::new(constraints);
        for world in &worlds {
            status.visit(constraints, graph, *world);
            let inner = graph.steps(*world).filter(|step| is_inside(step.to));
            inner.for_each(|step| status.execute(constraints, step));
        }
        let is_pending = worlds.iter().all(|world| obligations.pending[*world as usize]);
        let has_stem = reachable_pending.iter().any(|is_reachable| is_reachable[worlds[0] as usize]);
        let recurs = obligations.recurrences.iter().all(|pair| {
            let mut visited = worlds.iter().map(|world| pair[*world as usize]);
            visited.clone().any(|it| it.is_response) || visited.all(|it| !it.is_request)
        });
        recurs && is_strongly_connected && is_pending && has_stem && status.is_fair()
    })
}

/// Lists every path with fewer steps than `max`, split into stem and cycle in every way.
fn candidates(graph: &ProductGraph<'_>, max: usize) -> Vec<Lasso> {
    let mut lassos = Vec::new();
    let mut open: Vec<(u32, Vec<GraphStep>)> =
        graph.worlds().filter(|world| graph.is_first(*world)).map(|world| (world, Vec::new())).collect();
    while let Some((start, path)) = open.pop() {
        if path.len() < max {
            let splits = (0..=path.len()).map(|index| path.split_at(index));
            lassos.extend(splits.map(|(stem, cycle)| Lasso { start, stem: stem.into(), cycle: cycle.into() }));
            let steps = graph.steps(path.last().map_or(start, |step| step.to));
            open.extend(steps.map(|step| (start, [&path[..], &[step]].concat())));
        }
    }
    lassos
}

#[test]
fn a_shortest_lasso_is_found_exactly_if_one_exists() {
    let mut random = Random(7);
    let mut counts = [0, 0];
    for _ in 0..20_000 {
        let states = random_graph(&mut random);
        let parts: [&dyn WorldGraph; 1] = [&states];
        let budget = SearchBudget::new(&|| None, 1);
        let graph = ProductGraph::new(&parts, &budget).unwrap();
        let assumptions: Vec<Fairness> = (0..2)
            .filter_map(|command| {
                let strong = random.below(2) == 0;
                (random.below(3) > 0).then_some(Fairness {
                    strong,
                    of: vec![(CommandId(command), None)],
                    any_row: false,
                })
            })
            .collect();
        let constraints = FairnessConstraints::new(&assumptions, &[Some(0); 3]);
        let pending: Vec<bool> = (0..WORLDS).map(|_| random.below(4) > 0).collect();
        let starts = pending.iter().map(|is_pending| *is_pending && random.below(2) == 0).collect();
        let pairs = random.below(3);
        let mut recurrence = || Recurrence { is_request: random.below(2) == 0, is_response: random.below(4) == 0 };
        let recurrences = (0..pairs).map(|_| (0..WORLDS).map(|_| recurrence()).collect()).collect();
        let obligations = Obligations { discharges: vec![false; pending.len()], pending, starts, recurrences };
        let found = Lasso::find(&graph, &obligations, &constraints).expect("the lasso is valid");
        let expected = lasso_exists(&graph, &obligations, &constraints);
        assert_eq!(found.is_some(), expected, "{assumptions:?}");
        let constraints = constraints.with_recurrences(&obligations.recurrences);
        for shorter in candidates(&graph, found.as_ref().map_or(0, |lasso| lasso.length().total)) {
            assert!(!shorter.is_valid(&graph, &obligations, &constraints), "{shorter:?} is shorter than {found:?}");
        }
        counts[usize::from(expected)] += 1;
    }
    assert!(counts.iter().all(|count| *count > 500), "both cases occur: {counts:?}");
}

/// The budget ends the search at any point, and the search then reports the reason.
#[test]
fn a_search_ends_when_its_time_is_over() {
    let mut random = Random(11);
    let assumptions = [Fairness { strong: true, of: vec![(CommandId(0), None)], any_row: false }];
    let constraints = FairnessConstraints::new(&assumptions, &[Some(0); 3]);
    let mut ended = 0;
    let mut complete = 0;
    for _ in 0..50 {
        let states = random_graph(&mut random);
        let parts: [&dyn WorldGraph; 1] = [&states];
        for max_checks in 1..150 {
            let checks = Cell::new(0);
            let reason_to_end = || {
                checks.set(checks.get() + 1);
                (checks.get() >= max_checks).then_some(Stop::Time)
            };
            let budget = SearchBudget::new(&reason_to_end, 1);
            let graph = ProductGraph::new(&parts, &budget).unwrap();
            let found = Lasso::find(&graph, &Obligations::unfulfillable(graph.size()), &constraints);
            if let Some(stop) = budget.stop() {
                assert_eq!((stop, checks.get()), (Stop::Time, max_checks));
                ended += 1;
            } else {
                assert!(found.is_ok());
                complete += 1;
            }
        }
    }
    assert!(ended > 500 && complete > 500, "{ended} {complete}");
}

#[test]
fn an_invalid_lasso_is_rejected() {
    let mut states = StateGraph::new(0);
    for world in 0..3 {
        let parent = (world > 0).then_some((0, Action { command: 0, way: Delivery::AtOnce }));
        states.insert(Arc::new(SystemState::idle(OpaqueWorld::new(world))), parent);
        states.set_expanded(world, true);
    }
    let edge = |to, command: u32| Edge {
        to,
        action: Action { command, way: Delivery::AtOnce },
        answer: Some((CommandId(command as usize), OutcomeId(0))),
    };
    states.add_edge(0, edge(1, 0));
    states.add_edge(1, edge(2, 1));
    states.add_edge(2, edge(1, 1));
    let parts: [&dyn WorldGraph; 1] = [&states];
    let budget = SearchBudget::new(&|| None, 1);
    let graph = ProductGraph::new(&parts, &budget).unwrap();
    let assumptions = [Fairness { strong: false, of: vec![(CommandId(1), None)], any_row: false }];
    let constraints = FairnessConstraints::new(&assumptions, &[Some(0); 2]);
    let obligations =
        Obligations { pending: vec![true; 3], starts: vec![true, false, false], ..Obligations::unfulfillable(3) };
    let step = |from, to| graph.steps(from).find(|step| step.to == to).unwrap();
    let valid = Lasso { start: 0, stem: vec![step(0, 1)], cycle: vec![step(1, 2), step(2, 1)] };
    assert!(valid.is_valid(&graph, &obligations, &constraints));
    let unfair = Lasso { cycle: Vec::new(), ..valid.clone() };
    let not_closed = Lasso { cycle: vec![step(1, 2)], ..valid.clone() };
    let disconnected = Lasso { stem: vec![step(1, 2)], cycle: vec![step(2, 1), step(1, 2)], start: 0 };
    let not_from_the_start = Lasso { start: 1, ..disconnected.clone() };
    let no_such_step = Lasso { stem: vec![step(0, 1)], cycle: vec![GraphStep { to: 0, ..step(1, 2) }], start: 0 };
    for invalid in [unfair, not_closed, disconnected, not_from_the_start, no_such_step] {
        assert!(!invalid.is_valid(&graph, &obligations, &constraints), "{invalid:?}");
    }
    let fulfilled = Obligations {
        pending: vec![true, false, true],
        starts: vec![true, false, false],
        ..Obligations::unfulfillable(3)
    };
    assert!(!valid.is_valid(&graph, &fulfilled, &constraints), "the obligation is fulfilled on the stem");
}
