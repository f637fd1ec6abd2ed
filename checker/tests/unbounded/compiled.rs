//! Compiles random declarations: their generated code gets the verdicts and the paths of the interpreter.
//!
//! The program uses the engine as a user's test does, without its features.

use crate::random::programs::Programs;
use crate::unbounded::random::{ARRANGEMENTS, declarations};
use selvedge_engine::declaration::Declaration;

const COMPARE: &str = r#"
fn compare<S: selvedge::Store + 'static>(text: &'static str) -> usize {
    use selvedge_engine::{GeneratedSystem, check};
    let system = GeneratedSystem::new::<S>("drawn", "drawn.life", text, "");
    let (declaration, mut options) = (system.declaration(false).unwrap(), check::Options::default());
    options.limits.worlds = Some(ARRANGEMENTS);
    let generated = system.check(&declaration, &options).unwrap();
    let interpreted = check::check_interpreted(&declaration, &options).unwrap();
    assert_eq!(format!("{:?}", generated.rules), format!("{:?}", interpreted.rules), "{text}");
    generated.rules.iter().filter(|rule| rule.path.is_some()).count()
}
"#;

#[test]
#[ignore = "slow: compiles other crates"]
fn paths_replay_on_generated_code() {
    let (count, paths) = Programs { name: "unbounded", dependencies: "", source }.run(declarations(), 20);
    println!("replayed: {paths} paths");
    assert!(paths >= count);
}

/// Returns a program that checks some declarations, and prints the number of their paths.
fn source(batch: &[(u64, Declaration, String)]) -> String {
    let (mut modules, mut calls) = (format!("const ARRANGEMENTS: usize = {ARRANGEMENTS};\n"), String::new());
    for (seed, declaration, _) in batch {
        let (text, store) =
            (&declaration.text, if declaration.system.entities.len() > 1 { "ShortStore" } else { "Rows" });
        modules += &format!("pub mod drawn{seed} {{ selvedge::lifecycle!({text}); }}\n");
        calls += &format!("compare::<drawn{seed}::{store}>({text:?}),\n");
    }
    format!("{modules}{COMPARE}fn main() {{ print!(\"{{}}\", [{calls}].iter().sum::<usize>()); }}\n")
}
