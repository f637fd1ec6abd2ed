//! Compiles random declarations: their generated code gets the verdicts and the paths of the interpreter.
//!
//! The program uses the engine as a user's test does, without its features. `SELVEDGE_COMPILED` sets the number of
//! declarations.

use crate::random::{ARRANGEMENTS, declarations};
use selvedge_engine::declaration::Declaration;
use std::fs;
use std::path::Path;
use std::process::Command;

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

/// The most declarations in one program, which limits the compiler's memory.
const BATCH: usize = 50;

#[test]
fn paths_replay_on_generated_code() {
    let all: Vec<_> = declarations("SELVEDGE_COMPILED", 20).collect();
    let paths: usize = all.chunks(BATCH).map(replay).sum();
    println!("replayed: {paths} paths");
    assert!(paths >= all.len());
}

/// Compiles and checks some declarations. Returns the number of their paths.
fn replay(batch: &[(u64, Declaration, String)]) -> usize {
    let (mut modules, mut calls) = (format!("const ARRANGEMENTS: usize = {ARRANGEMENTS};\n"), String::new());
    for (seed, declaration, _) in batch {
        let (text, store) =
            (&declaration.text, if declaration.system.entities.len() > 1 { "ShortStore" } else { "Rows" });
        modules += &format!("pub mod drawn{seed} {{ selvedge::lifecycle!({text}); }}\n");
        calls += &format!("compare::<drawn{seed}::{store}>({text:?}),\n");
    }
    let program = format!("{modules}{COMPARE}fn main() {{ print!(\"{{}}\", [{calls}].iter().sum::<usize>()); }}\n");
    let (checker, temporary) = (env!("CARGO_MANIFEST_DIR"), Path::new(env!("CARGO_TARGET_TMPDIR")));
    let manifest = format!(
        "[package]\nname = \"unbounded-declarations\"\nedition = \"2024\"\n[workspace]\n[profile.dev]\ndebug = false\n\
         [dependencies]\nselvedge.path = '{checker}/../runtime'\nselvedge-engine.path = '{checker}/engine'\n"
    );
    let lock = fs::read_to_string(format!("{checker}/../Cargo.lock")).expect("the workspace has a lock file");
    let folder = temporary.join("unbounded");
    fs::create_dir_all(folder.join("src")).expect("a folder");
    for (name, text) in [("Cargo.toml", manifest), ("Cargo.lock", lock), ("src/main.rs", program)] {
        fs::write(folder.join(name), text).expect("it can be written");
    }
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["run", "--offline", "--quiet", "--target-dir"]).arg(temporary.join("downstream"));
    let output = cargo.current_dir(folder).env_remove("RUSTFLAGS").output().expect("cargo runs");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !errors.contains("engine/src"), "{errors}");
    String::from_utf8_lossy(&output.stdout).parse().expect("the number of paths")
}
