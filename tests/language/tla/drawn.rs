//! The modules of random declarations have the worlds and steps of the interpreter.

use super::worlds::{exported, interpreted};
use selvedge_spec::export;
use selvedge_spec::internal::WithoutClocks;
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;

/// Larger systems take too long in the evaluator of modules.
const MOST_STEPS: usize = 2_000;

#[test]
#[ignore = "slow: takes several seconds"]
fn random_modules_agree_with_the_interpreter() {
    use Construct::{Arithmetic, BuiltKeys, CommandsInFlight, Messages, Reads, Tenants, Time, Timers};

    let kinds: [&[Construct]; 5] =
        [&[Tenants, Timers], &[BuiltKeys, Construct::ConditionalAlso], &[Time, Arithmetic], &[Tenants, Messages], &[]];
    let generator = Generator::all()
        .without(Reads, "the exports refuse it")
        .without(CommandsInFlight, "the exports refuse them")
        .without_both(
            Construct::ComputedKeys,
            Timers,
            "the interpreter also sends timers to keys outside the bound, so the numbers of steps differ",
        );
    let wanted = scaled(2);

    for kind in kinds {
        let compared = generator.declarations_with_each(&[kind]).take(20 * wanted).filter(|drawn| {
            // The test of every command compares refusals with the manual.
            if let Err(refusal) = export::tla(&drawn.system, 0, false) {
                println!("refused: {refusal}");
                return false;
            }

            let untimed = WithoutClocks::new(&drawn.system.clone().with_messages()).expect("it was exported");
            let Some(expected) = interpreted(&untimed.system, 0, MOST_STEPS) else { return false };
            assert_eq!(exported(&drawn.system, 0, false), Ok(expected), "{drawn}");
            true
        });
        assert_eq!(compared.take(wanted).count(), wanted, "{kind:?}");
    }
}
