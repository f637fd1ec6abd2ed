//! The standalone code of random machines agrees with the interpreter.

use crate::random::programs::programs;
use selvedge_spec::obstacles_to_standing_alone;
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::{first_seed, scaled};
use std::fs;

#[test]
#[ignore = "slow: compiles other crates"]
fn random_machines_answer_as_declared() {
    let generator = Generator::all().without(Construct::Outside, "no code is generated for it; see `outside::random`");
    let machines = generator.declarations_from(first_seed()).filter_map(|drawn| drawn.as_machine());
    let machines = machines.filter_map(|it| if it.seed % 3 == 0 { Some(it) } else { it.with_machine_forms() });
    let machines = machines.map(Drawn::for_compiler).filter(|it| obstacles_to_standing_alone(&it.system).is_empty());

    let count = scaled(12);
    assert_eq!(programs("standalone", source).run(machines, count), count);
}

/// A random machine can have a transition that no step takes, so only a difference fails.
const COMPARE: &str = r#"
fn compare(system: selvedge_engine::GeneratedSystem) -> usize {
    let Err(panic) = std::panic::catch_unwind(|| system.assert_matches_declaration()) else { return 1 };
    assert!(panic.downcast_ref::<String>().unwrap().starts_with("no step has executed"), "{}", system.text);
    1
}
"#;

fn source(machines: &[Drawn]) -> String {
    let mut calls = String::new();
    for Drawn { seed, text, .. } in machines {
        let file = format!("{}/standalone/{seed}.life", env!("CARGO_TARGET_TMPDIR"));
        fs::write(file, text).expect("the package has this folder");
        calls += &format!("compare(selvedge_engine::machine!(\"{seed}.life\")),\n");
    }
    format!("{COMPARE}fn main() {{ print!(\"{{}}\", [{calls}].iter().sum::<usize>()); }}\n")
}
