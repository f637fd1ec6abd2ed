//! Compares the product with a plain breadth-first search, under many thread schedules.

use crate::search::independent_rows::product::*;
use crate::support::sync::thread;
use selvedge_tests::schedules::{on_all, on_many};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Mutex;

/// Finds the depth of each reachable combination by a plain breadth-first search.
fn reference_search(components: &[Component]) -> BTreeMap<Vec<u32>, u32> {
    let first = vec![0; components.len()];
    let mut depth = BTreeMap::from([(first.clone(), 0)]);
    let mut queue = VecDeque::from([first]);
    while let Some(world) = queue.pop_front() {
        for (index, component) in components.iter().enumerate() {
            for to in &component.successors[world[index] as usize] {
                let mut after = world.clone();
                after[index] = *to;
                let next = depth[&world] + 1;
                if !depth.contains_key(&after) {
                    depth.insert(after.clone(), next);
                    queue.push_back(after);
                }
            }
        }
    }
    depth
}

/// Creates components of four shapes: a ring, a line with an unreachable world, a single world, and a dense graph.
fn components() -> Vec<Component> {
    let ring = (0..67).map(|local| vec![(local + 1) % 67]).collect();
    let line = vec![vec![1], vec![2, 0], vec![], vec![0]];
    let dense = (0u32..11).map(|local| (0..11).filter(|to| to != &local && (to * 7 + local) % 3 == 0).collect());
    [ring, line, vec![vec![]], dense.collect()].map(|successors| Component { successors }).into()
}

#[test]
fn finds_the_same_combinations_at_the_same_depth_as_a_plain_search() {
    let components = components();
    let expected = reference_search(&components);
    let product = Product::new(&components);
    on_many(2, move || {
        for threads in [1, 2, 5] {
            let (result, visited) = sweep(&product, threads, &SweepLimits::default());
            assert_eq!(visited, expected);
            assert_eq!(result.worlds(), expected.len() as u64);
            assert_eq!((result.stop, result.expanded), (None, result.worlds()));
        }
    });
}

/// Runs a sweep and collects the depth of each combination that it visits; it must visit none twice.
fn sweep(product: &Product, threads: usize, limits: &SweepLimits) -> (SweepResult, BTreeMap<Vec<u32>, u32>) {
    let visited = Mutex::new(BTreeMap::new());
    let result = product.sweep(threads, limits, &|| false, &|depth, combination, local_worlds| {
        assert_eq!(local_worlds, product.local_worlds(combination));
        assert_eq!(visited.lock().unwrap().insert(local_worlds.to_vec(), depth), None, "visited once");
    });
    (result, visited.into_inner().unwrap())
}

/// Creates two rings with 132 combinations, so that the bitmap has several words.
fn rings() -> Vec<Component> {
    let ring = |size: u32| Component { successors: (0..size).map(|local| vec![(local + 1) % size]).collect() };
    vec![ring(11), ring(12)]
}

#[test]
fn the_result_does_not_depend_on_the_schedule() {
    let product = Product::new(&rings());
    let expected = reference_search(&rings());
    on_many(100, move || {
        let (result, visited) = sweep(&product, 3, &SweepLimits::default());
        assert_eq!(visited, expected);
        assert_eq!((result.stop, result.worlds(), result.expanded), (None, 132, 132));
        assert_eq!(result.levels.len(), 22);
    });
}

/// An interrupted search reports only complete facts, and reports that it is incomplete.
#[test]
fn an_interrupted_search_is_consistent() {
    let product = Product::new(&rings());
    let expected = reference_search(&rings());
    on_many(100, move || {
        let limits = SweepLimits::default();
        let watch = Arc::clone(&limits.watch);
        thread::spawn(move || watch.interrupt());
        let (result, visited) = sweep(&product, 2, &limits);
        assert!(visited.iter().all(|(world, depth)| expected[world] == *depth), "the depth is right");
        assert_eq!(visited.len() as u64, result.worlds(), "every combination counted is visited");
        let is_complete = (result.worlds(), result.expanded) == (132, 132);
        assert_eq!(result.stop, if is_complete { None } else { Some(Stop::Interrupted) });
    });
}

#[test]
fn limits_end_the_search() {
    on_many(2, assert_limits_end_the_search);
}

fn assert_limits_end_the_search() {
    let product = Product::new(&components());
    let complete = product.sweep(2, &SweepLimits::default(), &|| false, &|_, _, _| {});
    let depth = SweepLimits { depth: Some(3), ..SweepLimits::default() };
    let cut = product.sweep(2, &depth, &|| false, &|_, _, _| {});
    assert_eq!((cut.stop, cut.expanded), (Some(Stop::Depth), complete.levels[..3].iter().sum()));
    assert_eq!(cut.levels, complete.levels[..4]);
    let few = SweepLimits { worlds: Some(10), ..SweepLimits::default() };
    assert_eq!(product.sweep(1, &few, &|| false, &|_, _, _| {}).stop, Some(Stop::Worlds));
    let over = SweepLimits { until: Some(Instant::now()), ..SweepLimits::default() };
    assert_eq!(product.sweep(2, &over, &|| false, &|_, _, _| {}).stop, Some(Stop::Time));
    let interrupted = SweepLimits::default();
    interrupted.watch.interrupt();
    let result = product.sweep(2, &interrupted, &|| false, &|_, _, _| {});
    assert_eq!((result.stop, result.levels, result.expanded), (Some(Stop::Interrupted), vec![1], 0));
}

#[test]
fn the_empty_product_has_one_combination() {
    on_all(|| assert_eq!(Product::new(&[]).sweep(2, &SweepLimits::default(), &|| false, &|_, _, _| {}).levels, [1]));
}
