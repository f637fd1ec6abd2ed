//! The generator writes each construct together with each other one. A random test finds only what it writes.

use selvedge_spec::code::Code;
use selvedge_tests::generator::{Construct, Drawn, Generator};
use std::collections::BTreeMap;

const SEEDS: u64 = 1_200;

/// The rarest pairs occur about once in a thousand seeds, so the test goes on up to here while one is missing.
const MAX_SEEDS: u64 = 4_000;

/// The language refuses these pairs: `until` would cut off the runs of a liveness rule.
const REFUSED: [(Construct, Construct); 2] =
    [(Construct::Liveness, Construct::Until), (Construct::AdvancedLiveness, Construct::Until)];

/// The constructs are those of the checked declarations.
#[test]
#[ignore = "slow: takes several seconds"]
fn each_pair_of_constructs_occurs() {
    let mut counts: BTreeMap<(Construct, Construct), usize> = BTreeMap::new();
    let all_pairs = pairs(Construct::ALL.iter()).count();
    let (mut valid, mut seeds) = (0, 0);

    while seeds < SEEDS || (seeds < MAX_SEEDS && counts.len() < all_pairs) {
        let seed = seeds;
        seeds += 1;

        let outline = Generator::all().outline(seed);
        match Drawn::of(seed, outline.clone()) {
            Ok(drawn) => {
                valid += 1;
                pairs(drawn.constructs.iter()).for_each(|pair| *counts.entry(pair).or_default() += 1);
            }
            Err(errors) => assert!(is_chance(errors[0].code), "{errors:?} in\n{outline}"),
        }
    }

    let missing: Vec<_> = pairs(Construct::ALL.iter()).filter(|pair| !counts.contains_key(pair)).collect();
    assert_eq!(missing, [], "these pairs never occur");
    assert!(valid * 10 >= seeds * 8, "only {valid} of {seeds} declarations are valid");

    let mut sorted: Vec<_> = counts.into_iter().map(|(pair, count)| (count, pair)).collect();
    sorted.sort_unstable();
    let median = sorted[sorted.len() / 2].0;
    println!(
        "{} pairs in {valid} declarations: the median occurs {median} times, the rarest {:?}",
        sorted.len(),
        &sorted[..5]
    );
}

#[test]
fn a_test_gets_what_it_requires_and_nothing_that_it_leaves_out() {
    let generator = Generator::all().with(Construct::Tenants).without(Construct::Events, "this test").without_both(
        Construct::Time,
        Construct::Lists,
        "this test",
    );

    for drawn in generator.declarations().take(30) {
        let has = |text| drawn.text.contains(text);
        assert!(has(" isolates;") && !has("emit ") && !has(" from "), "{drawn}");
        assert!(!(has("now") && (has("List<") || has("Set<"))), "{drawn}");
        assert_eq!(generator.draw(drawn.seed).map(|again| again.text).as_ref(), Some(&drawn.text));
    }
}

/// Returns true for an error that an unlucky choice of valid pieces causes. Any other is a fault of the generator, and
/// could keep one of its alternatives out of all tests.
fn is_chance(code: Code) -> bool {
    matches!(
        code,
        Code::OutcomeShadowed | Code::RowMayBeAbsent | Code::BadBound | Code::UnreachableState | Code::BadTrigger
    )
}

fn pairs<'a>(all: impl Iterator<Item = &'a Construct> + Clone) -> impl Iterator<Item = (Construct, Construct)> {
    let first = all.clone();
    let with_later =
        move |one: &'a Construct| all.clone().filter(move |other| one < *other).map(|other| (*one, *other));
    first.flat_map(with_later).filter(|pair| !REFUSED.contains(pair))
}
