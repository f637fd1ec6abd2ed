//! Compiles and runs programs that contain many declarations.

use crate::generator::Drawn;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

const WORKSPACE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// The most declarations in one program, which limits the compiler's memory.
const IN_ONE: usize = 50;

/// The fewest declarations of a long run.
const LONG_RUN: usize = 200;

/// The settings of a long run. They pay off only there, because other tests cannot share the dependencies then.
const LONG_PROFILE: &str = "codegen-units = 1\npackage.\"*\".opt-level = 1\n";

/// A temporary package of programs. Each must succeed and print a number.
#[derive(Debug)]
pub struct Programs<'a, T = Drawn> {
    /// The name of the package.
    pub name: &'a str,
    /// The folder for the package, and for the build that all such packages share.
    pub folder: &'a Path,
    /// The lines of the manifest for other dependencies than the runtime and the engine. In them, `WORKSPACE` stands for
    /// the path of this workspace.
    pub dependencies: &'a str,
    /// The arguments of each program.
    pub arguments: &'a [&'a str],
    /// Returns the source text of a program.
    pub source: fn(&[T]) -> String,
}

impl<T> Programs<'_, T> {
    /// Runs the programs for this many declarations, and returns the sum of the printed numbers.
    ///
    /// # Panics
    /// If a program does not compile, or fails.
    pub fn run(&self, declarations: impl Iterator<Item = T>, wanted: usize) -> usize {
        let mut declarations = declarations.take(wanted).peekable();
        let cores = thread::available_parallelism().map_or(1, Into::into);
        let mut count = 0;
        let mut sum = 0;
        while declarations.peek().is_some() {
            let batch: Vec<T> = declarations.by_ref().take(2 * cores * IN_ONE).collect();
            let programs = self.build(&batch, if wanted >= LONG_RUN { LONG_PROFILE } else { "" });
            thread::scope(|scope| {
                let arguments = self.arguments;
                let running: Vec<_> =
                    programs.iter().map(|program| scope.spawn(move || run(program, arguments))).collect();
                sum += running.into_iter().map(|it| it.join().expect("the program succeeds")).sum::<usize>();
            });
            count += batch.len();
            println!("{count} declarations agree: {sum}");
        }
        assert_eq!(count, wanted);
        sum
    }

    /// Writes and builds the package. Returns the paths of its programs.
    fn build(&self, declarations: &[T], profile: &str) -> Vec<PathBuf> {
        let Self { name, dependencies, source, .. } = self;
        let folder = self.folder.join(name);
        let target = self.folder.join("downstream");
        // Cargo would also build the programs of an earlier, longer run.
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(folder.join("src/bin")).expect("a folder");
        // The dependency versions of this workspace, so that nothing is downloaded.
        fs::copy(format!("{WORKSPACE}/Cargo.lock"), folder.join("Cargo.lock")).expect("the workspace has a lock file");
        let manifest = format!(
            "[package]\nname = '{name}'\nedition = '2024'\n[workspace]\n[profile.dev]\ndebug = false\nincremental = false\n{profile}\
             [dependencies]\nselvedge.path = '{WORKSPACE}/runtime'\nselvedge-engine.path = '{WORKSPACE}/checker/engine'\n\
             selvedge-engine.features = ['shared-spec']\n{}",
            dependencies.replace("WORKSPACE", WORKSPACE)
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
#[must_use]
pub fn store_of(drawn: &Drawn) -> &str {
    let entities = drawn.outline.entities.iter().filter(|entity| !entity.is_outside).count();
    match (entities, drawn.system.views.first()) {
        (1, None) => "LampStore",
        (1, Some(view)) => view.name.as_str(),
        _ => "DrawnStore",
    }
}

fn run(program: &Path, arguments: &[&str]) -> usize {
    let output = Command::new(program).args(arguments).output().expect("it was built");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).parse().expect("the program prints a number")
}
