//! Programs that check the generated code of random declarations.

use selvedge_tests::compiled::{Programs, store_of};
use selvedge_tests::generator::Drawn;
use std::path::Path;

/// A package of programs in the temporary folder of the tests.
pub(crate) fn programs<T>(name: &str, source: fn(&[T]) -> String) -> Programs<'_, T> {
    Programs { name, folder: Path::new(env!("CARGO_TARGET_TMPDIR")), dependencies: "", arguments: &[], source }
}

/// Returns a program that checks the generated code of some declarations and the interpreter, each up to this number of
/// worlds, and prints the number of their paths. It uses the engine as a user's test does, without its features.
pub(crate) fn checking(batch: &[Drawn], worlds: usize) -> String {
    let mut modules = String::new();
    let mut calls = String::new();
    for (index, drawn) in batch.iter().enumerate() {
        let text = &drawn.text;
        modules += &format!("pub mod drawn{index} {{ selvedge::lifecycle!({text}); }}\n");
        calls += &format!("compare::<drawn{index}::{}>({text:?}, {worlds}),\n", store_of(drawn));
    }

    format!("{modules}{COMPARE}fn main() {{ print!(\"{{}}\", [{calls}].iter().sum::<usize>()); }}\n")
}

const COMPARE: &str = r#"
fn compare<S: selvedge::Store + 'static>(text: &'static str, worlds: usize) -> usize {
    use selvedge_engine::{CheckPlan, GeneratedSystem};
    let system = GeneratedSystem::new::<S>("drawn", "drawn.life", text, "");
    let (declaration, mut options) = (system.declaration(false).unwrap(), selvedge_engine::Options::default());
    options.limits.worlds = Some(worlds);
    options.bound = declaration.lowered.bounds.first().map(|bound| bound.name.text.clone());
    let plan = selvedge_engine::__private::check::without_derived_bounds(CheckPlan::new());
    let mut generated = system.check(&declaration, &options, plan).unwrap();
    let mut interpreted = plan.check_interpreted(&declaration, &options).unwrap();
    // Zones execute generated code more often than the interpreter.
    for rule in generated.rules.iter_mut().chain(&mut interpreted.rules) {
        if declaration.lowered.uses_time() && rule.kind == selvedge_engine::__private::rules::Kind::Builtin {
            rule.worlds_exercised = rule.worlds_exercised.min(1);
        }
    }
    assert_eq!(format!("{:?}", generated.rules), format!("{:?}", interpreted.rules), "{text}");
    generated.rules.iter().filter(|rule| rule.path.is_some()).count()
}
"#;
