//! The labelling of directed graphs, compared with trying all permutations.

use super::*;
use std::collections::{BTreeMap, BTreeSet};

type Edges = Vec<[Atom; 2]>;

/// Labels a graph. A `blind` refinement has equal hashes for both ends of an edge, as if they collided.
fn canonical(nodes: usize, edges: &Edges, blind: bool) -> Result<(Vec<u32>, u128), LabellingGap> {
    let signature = |[from, to]: &[Atom; 2]| ContentSignature {
        rest: 0,
        atoms: if from == to { [(*from, 3)].into() } else { [(*from, 1), (*to, if blind { 1 } else { 2 })].into() },
    };
    let signatures: Vec<_> = edges.iter().map(signature).collect();
    let image = |labels: &Labels| {
        let edges = edges.iter().map(|[from, to]| u32::from(labels[*from]) << 8 | u32::from(labels[*to]));
        Some(edges.collect::<BTreeSet<_>>().into_iter().collect())
    };
    let block = 0..nodes;
    let blocks = std::slice::from_ref(&block);
    let found = Labeller::new(blocks, signatures.iter().collect(), image).canonical_image()?;
    Ok((found.image.clone(), found.class_size(blocks)))
}

/// The numbers of classes are those of the sequences A000595 (relations) and A001372 (functions) of the OEIS.
#[test]
fn each_class_has_one_representative_and_its_size() {
    let relation = |bits: u32| (0..9).filter(|bit| bits >> bit & 1 == 1).map(|bit: u8| [bit / 3, bit % 3]).collect();
    let function =
        |code: u32| (0..5).map(|from| [from, (code / 5u32.pow(from.into()) % 5).try_into().unwrap()]).collect();
    let relations: Vec<Edges> = (0..512).map(relation).collect();
    let functions: Vec<Edges> = (0..3125).map(function).collect();
    for (nodes, graphs, count) in [(3, relations, 104), (5, functions, 47)] {
        for blind in [false, true] {
            let mut classes: BTreeMap<_, u128> = BTreeMap::new();
            graphs.iter().for_each(|edges| *classes.entry(canonical(nodes, edges, blind).unwrap()).or_default() += 1);
            assert_eq!(classes.len(), count);
            assert!(classes.iter().all(|((_, size), members)| size == members));
        }
    }
}

/// Returns circles of these lengths. Refinement alone cannot tell their nodes apart.
fn circles(lengths: impl IntoIterator<Item = Atom>) -> Edges {
    let mut edges = Edges::new();
    for length in lengths {
        let start = to_atom(edges.len());
        edges.extend((0..length).map(|index| [start + index, start + (index + 1) % length]));
    }
    edges
}

#[test]
fn circles_of_different_lengths_are_told_apart() {
    let found =
        [[2, 2, 3, 3], [3, 2, 3, 2], [3, 3, 2, 2]].map(|lengths| canonical(10, &circles(lengths), false).unwrap());
    assert!(found.iter().all(|other| *other == found[0]));
    assert_eq!(found[0].1, 3_628_800 / (2 * 2 * 2 * 3 * 3 * 2));
}

#[test]
fn sizes_are_exact_although_the_renamings_exceed_128_bits() {
    assert_eq!(canonical(255, &circles([3]), false).unwrap().1, 255 * 254 * 253 / 3);
    assert_eq!(canonical(60, &circles([60]), false).unwrap().1, u128::MAX);
}

#[test]
fn an_expensive_graph_ends_the_search() {
    assert!(matches!(canonical(65, &circles(2..=11), false), Err(LabellingGap::TooExpensive)));
}
