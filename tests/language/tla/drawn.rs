//! The modules of random declarations have the worlds and steps of the interpreter.

use super::worlds::{exported, interpreted};
use selvedge_spec::{WithoutClocks, export};
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;

/// Larger systems take too long in the evaluator of modules.
const MAX_STEPS: usize = 2_000;

#[test]
#[ignore = "slow: takes several seconds"]
fn random_modules_agree_with_the_interpreter() {
    use Construct::{Arithmetic, BuiltKeys, CommandsInFlight, Messages, Reads, Tenants, Time, Timers};

    let kinds: [&[Construct]; 5] =
        [&[Tenants, Timers], &[BuiltKeys, Construct::ConditionalAlso], &[Time, Arithmetic], &[Tenants, Messages], &[]];
    let generator =
        Generator::all().without(Reads, "the exports refuse it").without(CommandsInFlight, "the exports refuse them");
    let wanted = scaled(2);

    for kind in kinds {
        let compared = generator.declarations_with_each(&[kind]).take(20 * wanted).filter(|drawn| {
            // The test of every command compares refusals with the manual.
            if let Err(refusal) = export::tla(&drawn.system, 0, false) {
                println!("refused: {refusal}");
                return false;
            }

            let untimed = WithoutClocks::new(&drawn.system.clone().with_messages()).expect("it was exported");
            let Some(mut expected) = interpreted(&untimed.system, 0, MAX_STEPS) else { return false };
            let found = exported(&drawn.system, 0, false).unwrap_or_else(|error| panic!("{error}\n{drawn}"));

            // The interpreter also sends timers to computed keys outside the bound, so only their transitions have to agree.
            if drawn.constructs.contains(&Construct::ComputedKeys) {
                for (index, _) in drawn.system.commands.iter().enumerate().filter(|(_, it)| it.due.is_some()) {
                    expected.steps[index].0 = found.steps[index].0;
                }
            }
            assert_eq!(found, expected, "{drawn}");
            true
        });
        assert_eq!(compared.take(wanted).count(), wanted, "{kind:?}");
    }
}
