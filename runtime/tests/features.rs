//! The Cargo features of `selvedge`, each alone, as the crate in `downstream/features` sees them.

use crate::downstream::cargo;

/// Each feature includes those before it.
const CHAIN: [&str; 4] = ["alloc", "serde", "json", "store"];

/// Runs Cargo on that crate with these features. Returns its output, or else its errors.
fn run(subcommand: &str, features: &str, arguments: &[&str]) -> Result<String, String> {
    let mut cargo = cargo(subcommand);
    cargo.args(["--package", "features", "--features", features]).args(arguments);

    let output = cargo.output().expect("cargo runs");
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stderr)) }
}

#[test]
#[ignore = "slow: compiles other crates"]
fn each_feature_is_enough_for_its_declarations() {
    let chain = CHAIN.map(|feature| format!("{feature},selvedge/{feature}"));
    let others = ["", "alloc,selvedge/std", "alloc,selvedge/jiff"].map(str::to_owned);

    for features in others.iter().chain(&chain) {
        let result = run("clippy", features, &["--package", "selvedge", "--", "--deny=warnings"]);
        result.unwrap_or_else(|errors| panic!("with `{features}`:\n{errors}"));
    }
}

#[test]
#[ignore = "slow: compiles other crates"]
fn a_declaration_names_the_feature_that_it_lacks() {
    let errors = run("check", "store", &[]).expect_err("no feature of `selvedge` is on");

    for expected in [
        "`Subject` needs the feature `alloc` of `selvedge`, because it holds text",
        "`Latch` needs the feature `serde` of `selvedge`, because it is `#[sealed(serde)]`",
        "`Celsius` needs the feature `json` of `selvedge`, because it is a Rust type",
        "`doors` needs the feature `store` of `selvedge`, because it is a `context`",
        "help: add `features = [\"store\"]` to that dependency in Cargo.toml",
    ] {
        assert!(errors.contains(expected), "{expected}\n{errors}");
    }
}

#[test]
#[ignore = "slow: compiles other crates"]
fn without_features_a_program_needs_no_allocator() {
    let static_library = ["--crate-type=staticlib", "--profile=check", "--", "-Cpanic=abort"];
    run("rustc", "panic-handler", &static_library).unwrap_or_else(|errors| panic!("{errors}"));

    let errors = run("rustc", "panic-handler,selvedge/alloc", &static_library).expect_err("it has no allocator");
    assert!(errors.contains("no global memory allocator found"), "{errors}");
}

#[test]
fn a_feature_brings_only_its_own_crates() {
    let crates = |features| {
        let tree = run("tree", features, &["--edges=normal", "--prefix=none"]).expect("Cargo lists the crates");
        let names: Vec<_> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
        ["serde", "json", "foldhash"].map(|name| names.iter().any(|found| found.contains(name)))
    };

    for features in ["", "selvedge/alloc", "selvedge/std"] {
        assert_eq!(crates(features), [false, false, false], "{features}");
    }
    assert_eq!(crates("selvedge/serde"), [true, false, false]);
    assert_eq!(crates("selvedge/json"), [true, true, false]);
    assert_eq!(crates("selvedge/store"), [true, true, true]);
}
