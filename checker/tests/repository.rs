//! Rules of this repository: forbidden dependencies between crates, the number of crates that users link, licences,
//! shared state, and unique type names.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The crates that `package` links or needs for its build, without development dependencies.
fn tree(package: &str, edges: &str) -> BTreeSet<String> {
    let text = tree_with_features(package, edges);
    text.lines().filter_map(|line| line.split(' ').next()).map(str::to_owned).filter(|name| name != package).collect()
}

/// A line for each crate, which begins with its name and ends with its features.
fn tree_with_features(package: &str, edges: &str) -> String {
    let output = Command::new(env!("CARGO"))
        .args(["tree", "--offline", "--package", package, "--edges", edges, "--prefix", "none", "--format", "{p} {f}"])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "cargo tree: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("cargo prints UTF-8")
}

fn must_not_know(package: &str, edges: &str, forbidden: &[&str]) {
    let known = tree(package, edges);
    assert!(!known.is_empty(), "{package} depends on something");
    for name in forbidden {
        assert!(!known.contains(*name), "{package} must not know {name}");
    }
}

#[test]
fn spec_knows_no_expansion_no_runtime_no_system() {
    let forbidden = ["quote", "selvedge", "selvedge-macros", "selvedge-model", "stateright", "selvedge-checker"];
    must_not_know("selvedge-spec", "normal", &forbidden);
}

#[test]
fn macros_know_no_runtime_and_no_system() {
    must_not_know("selvedge-macros", "normal", &["selvedge", "selvedge-model", "stateright", "selvedge-checker"]);
}

#[test]
fn runtime_and_model_know_no_checker() {
    for package in ["selvedge", "selvedge-model"] {
        must_not_know(
            package,
            "normal",
            &["stateright", "selvedge-checker", "clap", "tokio", "log", "annotate-snippets"],
        );
    }
}

#[test]
fn the_model_needs_only_the_runtime() {
    let mut needed = tree("selvedge-model", "normal");
    needed.remove("selvedge");
    assert_eq!(needed, tree("selvedge", "normal"));
}

/// The Docker client, the journal on disk and the HTTP server need features that no other crate enables.
#[test]
fn servers_of_the_example_systems_are_optional() {
    for package in ["selvedge", "selvedge-model", "selvedge-checker", "selvedge-benches"] {
        must_not_know(package, "normal", &["axum", "bollard", "hyper", "redb", "sqlx", "tokio", "tracing"]);
    }
}

#[test]
fn a_database_needs_no_http_and_the_router_no_parser() {
    must_not_know("selvedge-sql", "normal", &["axum", "hyper", "selvedge-http"]);
    must_not_know("selvedge-http", "normal,no-proc-macro", &["selvedge-core", "selvedge-spec", "selvedge-engine"]);
}

/// A user's test of a lifecycle compiles the engine without a command line, a server, an example system or stateright.
#[test]
fn the_engine_needs_no_command_line_no_server_no_system() {
    let forbidden = [
        "clap",
        "indicatif",
        "lsp-server",
        "mimalloc",
        "selvedge-checker",
        "selvedge-model",
        "stateright",
        "tiny_http",
    ];
    must_not_know("selvedge-engine", "normal", &forbidden);
}

#[test]
fn the_test_of_a_user_compiles_no_exports_and_no_formatter() {
    for package in ["selvedge-engine", "selvedge-sql-schema"] {
        let tree = tree_with_features(package, "normal");
        let lines = tree.lines().filter(|line| line.starts_with("selvedge-spec "));
        let words: Vec<&str> = lines.flat_map(|line| line.split([' ', ','])).collect();
        assert!(words.contains(&"checks") && !words.contains(&"tools"), "{package}: {words:?}");
    }
}

#[test]
fn model_reaches_spec_only_through_the_macro() {
    let manifest = include_str!("../../model/Cargo.toml");
    let (normal, _) = manifest.split_once("[dev-dependencies]").unwrap_or((manifest, ""));
    assert!(!normal.contains("selvedge-spec"), "model must not name spec");
}

#[test]
fn a_downstream_crate_links_few_crates() {
    let linked = tree("selvedge", "normal");
    let (ours, others): (Vec<_>, Vec<_>) = linked.iter().partition(|name| name.starts_with("selvedge"));
    assert!(ours.len() <= 6 && others.len() <= 12, "{ours:?} and {others:?}");
}

/// The directories of all workspaces in this repository.
const WORKSPACES: [&str; 2] = ["", "fuzz"];

/// Cargo's metadata on every crate in a workspace's lock file, for this platform. Cargo has to download missing crates
/// to read their metadata.
fn packages(workspace: &str) -> Vec<serde_json::Value> {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--locked", "--format-version", "1", "--filter-platform", "x86_64-unknown-linux-gnu"])
        .current_dir(Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/..")).join(workspace))
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "cargo metadata: {}", String::from_utf8_lossy(&output.stderr));
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
    metadata["packages"].as_array().expect("packages").clone()
}

#[test]
fn our_crates_require_the_very_same_version_of_each_other() {
    let packages = packages("");
    let published = packages.iter().filter(|package| package["source"].is_null() && package["publish"].is_null());
    let dependencies = published.flat_map(|package| package["dependencies"].as_array().expect("dependencies"));
    let ours: Vec<_> = dependencies.filter(|it| it["path"].is_string() && it["kind"] != "dev").collect();

    assert!(ours.len() > 20, "all of them are looked at");
    for dependency in ours {
        assert_eq!(dependency["req"], concat!("=", env!("CARGO_PKG_VERSION")), "{}", dependency["name"]);
    }
}

/// Licences that permit use and distribution without conditions for programs that link the crate.
const LICENCES: [&str; 13] = [
    "MIT",
    "Apache-2.0",
    "Apache-2.0 WITH LLVM-exception",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "BSL-1.0",
    "CC0-1.0",
    "ISC",
    "MIT-0",
    "NCSA",
    "Unicode-3.0",
    "Unlicense",
    "Zlib",
];

/// Returns true if the known licences satisfy a licence expression.
fn is_allowed(expression: &str) -> bool {
    let is_known = |asked: &spdx::LicenseReq| LICENCES.contains(&asked.to_string().as_str());
    spdx::Expression::parse_mode(expression, spdx::ParseMode::LAX).is_ok_and(|parsed| parsed.evaluate(is_known))
}

#[test]
fn every_licence_is_a_known_one_and_every_crate_comes_from_a_registry() {
    let allowed =
        ["MIT/Apache-2.0", "(MIT OR GPL-3.0-only) AND Zlib", "Apache-2.0 WITH LLVM-exception OR GPL-2.0-only"];
    assert!(allowed.into_iter().all(is_allowed));
    let refused = ["GPL-3.0-only", "MIT AND GPL-3.0-only", "(MIT OR Zlib) AND GPL-3.0-only", "none"];
    assert!(!refused.into_iter().any(is_allowed));
    let each = WORKSPACES.map(packages);
    assert!(each[0].len() > 100 && each.iter().all(|packages| packages.len() > 20), "all of them are looked at");
    for package in each.into_iter().flatten() {
        let (name, source) = (&package["name"], package["source"].as_str());
        let expression = package["license"].as_str().unwrap_or("none");
        assert!(is_allowed(expression), "{name} is under {expression}: add it to the list, or do without the crate");
        assert!(source.is_none_or(|source| source.starts_with("registry+")), "{name} comes from {source:?}");
    }
}

#[test]
fn no_crate_of_ours_runs_code_while_it_is_built_or_is_unsafe() {
    let workspace = include_str!("../../Cargo.toml");
    assert!(workspace.contains("unsafe_code = \"forbid\""));
    let ours = packages(WORKSPACES[0]).into_iter().filter(|package| package["source"].is_null());
    let ours: Vec<_> = ours.collect();
    assert!(ours.len() >= 6, "all of them are looked at");
    for package in ours {
        let manifest =
            std::fs::read_to_string(package["manifest_path"].as_str().expect("a path")).expect("it is there");
        assert!(manifest.contains("[lints]\nworkspace = true"), "{} keeps to the lints", package["name"]);
        let targets = package["targets"].as_array().expect("targets");
        let builds = targets.iter().any(|target| target["kind"][0] == "custom-build");
        assert!(!builds, "{} has a build script", package["name"]);
    }
}

/// Manifests turn off empty test targets and debug assertions, which cost time. Nothing that is added later may then be skipped.
#[test]
fn no_test_or_assertion_is_turned_off() {
    let workspace = include_str!("../../Cargo.toml");
    let ours = packages(WORKSPACES[0]).into_iter().filter(|package| package["source"].is_null());
    for package in ours {
        let name = package["name"].as_str().expect("a name");
        let targets = package["targets"].as_array().expect("targets");
        let is_library = |target: &&serde_json::Value| ["lib", "proc-macro"].iter().any(|it| target["kind"][0] == *it);
        let Some(library) = targets.iter().find(is_library) else { continue };
        let folder = Path::new(library["src_path"].as_str().expect("a path")).parent().expect("a folder");
        for path in sources(folder) {
            let text = std::fs::read_to_string(&path).expect("it is text");
            let place = path.display();
            let has_tests = text.contains("#[cfg(test)]");
            assert!(library["test"] == true || !has_tests, "{place} has tests: remove `test = false` from {name}");
            let mut opening_fences =
                text.lines().filter(|line| line.contains("// ```") || line.contains("//! ```")).step_by(2);
            let has_examples = opening_fences.any(|line| {
                ["```", "rust", "no_run", "compile_fail", "standalone_crate"].iter().any(|it| line.ends_with(it))
            });
            assert!(
                library["doctest"] == true || !has_examples,
                "{place} has examples: remove `doctest = false` from {name}"
            );
            // This assertion is for users of the public type. Expected outputs cover our own tables.
            if path.ends_with("docgen/markdown/table.rs") {
                continue;
            }
            let setting = format!("{name}.debug-assertions = true");
            assert!(
                workspace.contains(&setting) || !text.contains("debug_assert"),
                "{place} needs `{setting}` in Cargo.toml"
            );
        }
    }
}

/// Returns true if a file, apart from its tests, uses `std` types that share data between threads.
fn shares(text: &str) -> bool {
    let text = text.split("\n#[cfg(test)]\nmod ").next().unwrap_or_default();
    let mut uses = text.split("std::sync::").skip(1).map(|rest| rest.split(';').next().unwrap_or_default());
    let names = ["Barrier", "Condvar", "LazyLock", "Mutex", "Once", "RwLock", "atomic", "mpsc"];
    let threads = [
        "std::{",
        "std::thread;",
        "std::thread::{",
        "std::thread::Builder",
        "std::thread::scope",
        "std::thread::spawn",
    ];
    uses.any(|used| names.iter().any(|name| used.contains(name))) || threads.iter().any(|name| text.contains(name))
}

/// All Rust files below a directory, except test modules.
fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("the folder is there");
    let each = entries.map(|entry| entry.expect("it can be read").path());
    let below = each.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] });
    let is_of_tests = |path: &PathBuf| ["tests.rs", "schedules.rs"].iter().any(|name| path.ends_with(name));
    below.filter(|path| path.extension().is_some_and(|ending| ending == "rs") && !is_of_tests(path)).collect()
}

/// Code with shared data uses the types that `shuttle` can replace, so that tests run it under many thread schedules.
/// The listed files are exceptions.
#[test]
fn shared_state_uses_replaceable_types() {
    for taken in ["use std::sync::{Arc, Mutex};", "std::sync::atomic::fence(order);", "use std::{thread};"] {
        assert!(shares(taken), "{taken}");
    }
    assert!(!shares("use std::sync::{Arc, PoisonError};\nuse crate::sync::Mutex;\nstd::thread::sleep(PAUSE);"));
    let known = [
        // These modules choose between `std` and `shuttle`.
        "checker/engine/src/support/sync.rs",
        "checker/src/sync.rs",
        "runtime/src/shared.rs",
        // A flag that a signal handler sets.
        "checker/src/cli/signals.rs",
        "checker/engine/src/progress.rs",
        // A thread that only passes on what it reads from a file.
        "checker/src/cli/interruptible.rs",
        // A constant of the process, read once.
        "checker/engine/src/limits.rs",
        // The first caller explores the worlds, and other callers wait for the result.
        "checker/engine/src/interactive/mod.rs",
        // The same for a list that is computed from constant data.
        "checker/engine/src/search/related_rows/reachable.rs",
        // One thread sets the report of a check once, and pages read it without waiting.
        "checker/src/explorer/session.rs",
    ];
    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/..")).canonicalize().expect("it is there");
    let sources =
        ["checker", "checker/engine", "checker/report", "checker/smt", "checker/systems", "checker/trace", "runtime"]
            .map(|folder| sources(&root.join(folder).join("src")))
            .concat();
    assert!(sources.len() > 200, "all of them are looked at");
    let shared = sources.iter().filter(|path| shares(&std::fs::read_to_string(path).expect("it is text")));
    let shared: BTreeSet<&Path> = shared.map(|path| path.strip_prefix(&root).expect("below it")).collect();
    assert_eq!(shared, known.map(Path::new).into());
}

/// The names of the types that a file declares at its top level, apart from its tests.
fn declared_types(text: &str) -> Vec<&str> {
    let text = text.split("\n#[cfg(test)]\nmod ").next().unwrap_or_default();
    let names = text.lines().filter_map(|line| {
        let line = line.strip_prefix("pub(").and_then(|line| line.split_once(") ")).map_or(line, |(_, line)| line);
        let line = line.strip_prefix("pub ").unwrap_or(line);
        let name = ["struct ", "enum ", "trait ", "type "].iter().find_map(|kind| line.strip_prefix(kind))?;
        name.split(|c: char| !c.is_alphanumeric()).next()
    });
    names.collect()
}

/// A search for a type's name finds one declaration in a crate.
#[test]
fn type_names_are_unique_within_a_crate() {
    assert_eq!(
        declared_types("pub struct One;\npub(crate) enum Two<'a> {}\ntype Three = u8;\n    type Item = u8;"),
        ["One", "Two", "Three"]
    );
    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/..")).canonicalize().expect("it is there");
    let mut twice = Vec::new();
    for krate in [
        "spec",
        "spec/core",
        "macros",
        "macros/standalone",
        "runtime",
        "runtime/instant",
        "model",
        "daemons/host",
        "daemons/json",
        "daemons/reconcile",
        "checker",
        "checker/engine",
        "checker/report",
        "checker/smt",
        "checker/systems",
        "checker/trace",
        "sql",
        "sql/schema",
        "http",
    ] {
        let mut seen: BTreeSet<String> = BTreeSet::new();
        for path in sources(&root.join(krate).join("src")) {
            let text = std::fs::read_to_string(&path).expect("it is text");
            for name in declared_types(&text) {
                if !seen.insert(name.to_owned()) {
                    twice.push(format!("{krate}: {name} in {}", path.display()));
                }
            }
        }
    }
    assert!(twice.is_empty(), "these names stand for two types:\n{}", twice.join("\n"));
}
