//! Compiles and runs programs that contain many declarations.

use selvedge_tests::generator::Drawn;
use selvedge_tests::scaled;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

/// The most declarations in one program, which limits the compiler's memory.
const IN_ONE: usize = 50;

/// The settings of a long run. They pay off only there, because other tests cannot share the dependencies then.
const LONG_PROFILE: &str = "panic = \"abort\"\ncodegen-units = 1\npackage.\"*\".opt-level = 1\n";

/// A temporary package of programs. Each must succeed and print a number.
pub(crate) struct Programs<'a, T> {
    pub(crate) name: &'a str,
    /// The lines of the manifest for other dependencies than the runtime and the engine.
    pub(crate) dependencies: &'a str,
    /// Returns the source text of a program.
    pub(crate) source: fn(&[T]) -> String,
}

impl<T> Programs<'_, T> {
    /// Runs the programs for the first declarations. Returns how many these are, and the sum of the printed numbers.
    pub(crate) fn run(&self, declarations: impl Iterator<Item = T>, usual: usize) -> (usize, usize) {
        let wanted = scaled(usual);
        let mut declarations = declarations.take(wanted).peekable();
        let cores = thread::available_parallelism().map_or(1, Into::into);
        let (mut count, mut sum) = (0, 0);
        while declarations.peek().is_some() {
            let batch: Vec<T> = declarations.by_ref().take(2 * cores * IN_ONE).collect();
            let programs = self.build(&batch, if wanted > 1_000 { LONG_PROFILE } else { "" });
            thread::scope(|scope| {
                let running: Vec<_> = programs.iter().map(|program| scope.spawn(|| run(program))).collect();
                sum += running.into_iter().map(|it| it.join().expect("the program succeeds")).sum::<usize>();
            });
            count += batch.len();
            println!("{count} declarations agree: {sum}");
        }
        (count, sum)
    }

    /// Writes and builds the package. Returns the paths of its programs.
    fn build(&self, declarations: &[T], profile: &str) -> Vec<PathBuf> {
        let Self { name, dependencies, source } = self;
        let (checker, temporary) = (env!("CARGO_MANIFEST_DIR"), Path::new(env!("CARGO_TARGET_TMPDIR")));
        let (folder, target) = (temporary.join(name), temporary.join("downstream"));
        // Cargo would also build the programs of an earlier, longer run.
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(folder.join("src/bin")).expect("a folder");
        // The dependency versions of this workspace, so that nothing is downloaded.
        fs::copy(format!("{checker}/../Cargo.lock"), folder.join("Cargo.lock")).expect("the workspace has a lock file");
        let manifest = format!(
            "[package]\nname = '{name}'\nedition = '2024'\n[workspace]\n[profile.dev]\ndebug = false\n{profile}\
             [dependencies]\nselvedge.path = '{checker}/../runtime'\nselvedge-engine.path = '{checker}/engine'\n\
             selvedge-engine.features = ['shared-spec']\n{dependencies}"
        );
        fs::write(folder.join("Cargo.toml"), manifest).expect("it can be written");
        let mut programs = Vec::new();
        for (index, some) in declarations.chunks(IN_ONE).enumerate() {
            fs::write(folder.join(format!("src/bin/{name}{index}.rs")), source(some)).expect("it can be written");
            programs.push(target.join(format!("debug/{name}{index}")));
        }
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["build", "--offline", "--quiet", "--color=never", "--target-dir"]).arg(target);
        let output = cargo.current_dir(folder).env_remove("RUSTFLAGS").output().expect("cargo runs");
        let errors = String::from_utf8_lossy(&output.stderr);
        // Clippy sees the engine only with its features, so a warning without them must fail here.
        assert!(output.status.success() && !errors.contains("engine/src"), "{errors}");
        programs
    }
}

/// The name of the store that `lifecycle!` generates for a declaration.
pub(crate) fn store_of(drawn: &Drawn) -> &str {
    let entities = drawn.outline.entities.iter().filter(|entity| !entity.is_outside).count();
    match (entities, drawn.system.views.first()) {
        (1, None) => "LampStore",
        (1, Some(view)) => view.name.as_str(),
        _ => "DrawnStore",
    }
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
    use selvedge_engine::{GeneratedSystem, check};
    let system = GeneratedSystem::new::<S>("drawn", "drawn.life", text, "");
    let (declaration, mut options) = (system.declaration(false).unwrap(), check::Options::default());
    options.limits.worlds = Some(worlds);
    let mut generated = system.check(&declaration, &options).unwrap();
    let mut interpreted = check::check_interpreted(&declaration, &options).unwrap();
    // Zones execute generated code more often than the interpreter.
    for rule in generated.rules.iter_mut().chain(&mut interpreted.rules) {
        if declaration.system.uses_time() && rule.kind == selvedge_engine::rules::Kind::Builtin {
            rule.worlds_exercised = rule.worlds_exercised.min(1);
        }
    }
    assert_eq!(format!("{:?}", generated.rules), format!("{:?}", interpreted.rules), "{text}");
    generated.rules.iter().filter(|rule| rule.path.is_some()).count()
}
"#;

fn run(program: &Path) -> usize {
    let output = Command::new(program).output().expect("it was built");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).parse().expect("the program prints a number")
}
