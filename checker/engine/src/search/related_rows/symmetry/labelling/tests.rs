//! The labelling of directed graphs and of random worlds, compared with trying all permutations.

use super::*;
use crate::search::related_rows::symmetry::atoms::to_byte;
use crate::support::random::Rng;
use std::collections::{BTreeMap, BTreeSet};

type Edges = Vec<[u8; 2]>;

/// Labels a graph. A `blind` refinement has equal hashes for both ends of an edge, as if they collided.
fn canonical(nodes: usize, edges: &Edges, blind: bool) -> Result<(Vec<u32>, u128), LabellingGap> {
    let signature = |edge: &[u8; 2]| {
        let [from, to] = edge.map(Atom);
        ContentSignature {
            rest: 0,
            atoms: if from == to { [(from, 3)].into() } else { [(from, 1), (to, if blind { 1 } else { 2 })].into() },
        }
    };
    let signatures: Vec<_> = edges.iter().map(signature).collect();
    let image = |labels: &Labels| {
        let label = |node: u8| u32::from(labels[Atom(node)].0);
        let edges = edges.iter().map(|[from, to]| label(*from) << 8 | label(*to));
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
fn circles(lengths: impl IntoIterator<Item = u8>) -> Edges {
    let mut edges = Edges::new();
    for length in lengths {
        let start = to_byte(edges.len());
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

/// This is the example in the module `branch`. In one of the two graphs, a later child has the smaller image.
#[test]
fn the_count_does_not_depend_on_which_child_has_the_least_image() {
    let found = [[2, 3], [3, 2]].map(|lengths| canonical(7, &circles(lengths), false).unwrap());
    assert_eq!(found[0], found[1]);
    assert_eq!(found[0].1, 5040 / 12);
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

/// A world as a set of contents. Each has a kind, and up to three atoms in order.
type SmallWorld = BTreeSet<(u32, Vec<Atom>)>;

/// The part of a content that its signature shows. Hiding something acts like a collision of hashes.
#[derive(Clone, Copy, Debug)]
enum Shown {
    KindAndRoles,
    Kind,
    Nothing,
}

fn signature_of(kind: u32, atoms: &[Atom], shown: Shown) -> ContentSignature {
    let mut roles: BTreeMap<Atom, u64> = BTreeMap::new();
    for (index, atom) in atoms.iter().enumerate() {
        let role: u64 = if matches!(shown, Shown::KindAndRoles) { 1 << index } else { 1 };
        *roles.entry(*atom).or_default() += role;
    }
    let rest = if matches!(shown, Shown::Nothing) { 0 } else { u64::from(kind) };
    ContentSignature { rest, atoms: roles.into_iter().collect() }
}

fn renamed(world: &SmallWorld, labels: &Labels) -> SmallWorld {
    world.iter().map(|(kind, atoms)| (*kind, atoms.iter().map(|atom| labels[*atom]).collect())).collect()
}

/// Writes each content as one number, so that different worlds give different lists.
fn encoded(world: &SmallWorld) -> Vec<u32> {
    let append = |code: u32, atom: &Atom| code * 256 + u32::from(atom.0);
    world.iter().map(|(kind, atoms)| atoms.iter().fold(*kind + 1, append)).collect()
}

fn swapped(mut labels: Labels, left: Atom, right: Atom) -> Labels {
    let label_of_left = labels[left];
    labels[left] = labels[right];
    labels[right] = label_of_left;
    labels
}

/// Lists every permutation within blocks once.
fn all_renamings(blocks: &[Range<usize>]) -> Vec<Labels> {
    let mut all = vec![Labels::same()];
    for block in blocks {
        for atom in Atom::in_range(block.clone()) {
            let mut extended = Vec::new();
            for other in Atom::in_range(block.start..atom.index() + 1) {
                extended.extend(all.iter().map(|labels| swapped(*labels, atom, other)));
            }
            all = extended;
        }
    }
    all
}

/// Divides some atoms into one or more blocks.
fn random_blocks(rng: &mut Rng, atom_count: usize) -> Vec<Range<usize>> {
    let mut blocks = Vec::new();
    let mut start = 0;
    for end in 1..=atom_count {
        if end == atom_count || rng.usize(..5) == 0 {
            blocks.push(start..end);
            start = end;
        }
    }
    blocks
}

/// Draws a few contents, and adds all that repeating a renaming makes of them. Few worlds would be symmetric otherwise.
fn random_world(rng: &mut Rng, atom_count: usize, symmetry: &Labels) -> SmallWorld {
    let mut world = SmallWorld::new();
    for _ in 0..rng.usize(..4) {
        let kind = u32::from(to_byte(rng.usize(..2)));
        let length = rng.usize(1..=3);
        let mut atoms: Vec<Atom> = (0..length).map(|_| Atom(to_byte(rng.usize(..atom_count)))).collect();
        while world.insert((kind, atoms.clone())) {
            atoms = atoms.iter().map(|atom| symmetry[*atom]).collect();
        }
    }
    world
}

/// Labels each world of a class, and compares the results with the class itself.
fn assert_class_is_labelled(blocks: &[Range<usize>], class: &BTreeSet<SmallWorld>, shown: Shown) {
    let by_image: BTreeMap<Vec<u32>, &SmallWorld> = class.iter().map(|world| (encoded(world), world)).collect();
    let mut representatives = BTreeSet::new();
    for world in class {
        let signatures: Vec<_> = world.iter().map(|(kind, atoms)| signature_of(*kind, atoms, shown)).collect();
        let image = |labels: &Labels| Some(encoded(&renamed(world, labels)));
        let first = Labeller::new(blocks, signatures.iter().collect(), image).first_image().unwrap();
        let found = Labeller::new(blocks, signatures.iter().collect(), image).canonical_image().unwrap();

        let is_in_class = by_image.contains_key(&first) && by_image.contains_key(&found.image);
        assert!(is_in_class, "{blocks:?} {shown:?} {world:?}");
        assert_eq!(found.class_size(blocks), class.len() as u128, "{blocks:?} {shown:?} {world:?}");

        let representative: &SmallWorld = by_image[&found.image];
        for atom in blocks.iter().cloned().flat_map(Atom::in_range) {
            if let Some(twin) = found.preceding_twin(atom) {
                let swap = swapped(Labels::same(), atom, twin);
                assert_eq!(&renamed(representative, &swap), representative, "{blocks:?} {shown:?} {atom:?}");
            }
        }
        representatives.insert(found.image);
    }
    assert_eq!(representatives.len(), 1, "{blocks:?} {shown:?} {:?}", class.first());
}

/// The representative is the least image at a leaf of the tree, which need not be the least of the class. So it only
/// has to be in the class, and the same for all of its worlds.
#[test]
fn random_worlds_agree_with_trying_all_renamings() {
    for seed in 0..500 {
        let mut rng = Rng::with_seed(seed);
        let atom_count = rng.usize(2..=6);
        let blocks = random_blocks(&mut rng, atom_count);
        let renamings = all_renamings(&blocks);
        let symmetry = renamings[rng.usize(..renamings.len())];
        let world = random_world(&mut rng, atom_count, &symmetry);

        let class: BTreeSet<SmallWorld> = renamings.iter().map(|labels| renamed(&world, labels)).collect();
        for shown in [Shown::KindAndRoles, Shown::Kind, Shown::Nothing] {
            assert_class_is_labelled(&blocks, &class, shown);
        }
    }
}
