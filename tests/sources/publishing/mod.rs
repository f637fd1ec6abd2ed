//! The published packages, and the script that uploads them.

mod registry;

use crate::{files, read, root};
use registry::StandInRegistry;
use registry::UploadAnswer::{Accepted, Forbidden, TooMany};
use selvedge_tests::{Ran, Scratch, command};
use std::fs::{Permissions, create_dir_all, set_permissions};
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

/// A workspace in which `third` depends on `second`, and that on `first`. `private` is not published.
fn small_workspace() -> Scratch {
    let scratch = Scratch::new("publishing");
    let after =
        |name: &str| format!("[dependencies]\n{name} = {{ path = '../{name}', version = '1', registry = 'stand-in' }}");
    for (name, rest) in [
        ("first", String::new()),
        ("second", after("first")),
        ("third", after("second")),
        ("private", "publish = false".into()),
    ] {
        create_dir_all(scratch.path(&format!("{name}/src"))).expect("the folder can be made");
        scratch.file(&format!("{name}/src/lib.rs"), "");
        scratch.file(
            &format!("{name}/Cargo.toml"),
            format!("[package]\nname = '{name}'\nversion = '1.0.0'\nedition = '2024'\n{rest}"),
        );
    }
    scratch.file("Cargo.toml", "[workspace]\nresolver = '3'\nmembers = ['third', 'second', 'first', 'private']");
    scratch
}

/// The script in a workspace. Its `sleep` only appends its argument to the file `bin/slept`.
fn script(scratch: &Scratch, registry: &StandInRegistry, options: &str) -> Command {
    for folder in ["bin", "packaging"] {
        create_dir_all(scratch.path(folder)).expect("the folder can be made");
    }
    scratch.file("packaging/publish.sh", read("packaging/publish.sh"));
    let sleep = scratch.file("bin/sleep", "#!/bin/sh\necho $1 >>bin/slept");
    set_permissions(sleep, Permissions::from_mode(0o755)).expect("the file is there");

    let script =
        format!("cargo update --workspace && PATH=$PWD/bin:$PATH bash packaging/publish.sh stand-in {options}");
    let mut shell = command("bash");
    shell.args(["-c", &script]).current_dir(scratch.directory()).env_remove("CARGO_TARGET_DIR");
    shell.env("CARGO_REGISTRIES_STAND_IN_INDEX", registry.index()).env("CARGO_REGISTRIES_STAND_IN_TOKEN", "any");
    shell
}

/// Runs the script in a workspace that needs no other registry, and so none of the user's caches.
fn publish(scratch: &Scratch, registry: &StandInRegistry, options: &str) -> Ran {
    Ran::of(script(scratch, registry, options).env("CARGO_HOME", scratch.path("home")))
}

#[test]
fn the_script_waits_for_the_limit_of_the_registry() {
    let scratch = small_workspace();
    let registry = StandInRegistry::start(vec![Accepted, TooMany, Accepted, TooMany]);
    let ran = publish(&scratch, &registry, "--no-verify");
    assert_eq!(ran.exit, 0, "{}", ran.text());
    assert_eq!(registry.crates(), ["first", "second", "third"]);

    // The registry has named the year 2100.
    let pauses: Vec<u64> = scratch.read("bin/slept").lines().map(|line| line.parse().expect("seconds")).collect();
    assert!(pauses.len() == 2 && pauses.iter().all(|seconds| *seconds > 100_000_000), "{pauses:?}");
}

#[test]
fn a_run_that_has_failed_is_continued_by_the_next() {
    let scratch = small_workspace();
    let registry = StandInRegistry::start(vec![Accepted, Forbidden]);
    let failed = publish(&scratch, &registry, "--no-verify");
    assert!(failed.exit == 1 && failed.text().contains("this token has expired"), "{}", failed.text());
    assert_eq!(registry.crates(), ["first"]);

    for _ in 0..2 {
        let ran = publish(&scratch, &registry, "--no-verify");
        assert_eq!(ran.exit, 0, "{}", ran.text());
        assert_eq!(registry.crates(), ["first", "second", "third"]);
    }
}

#[test]
fn nothing_is_published_unless_every_package_builds() {
    let scratch = small_workspace();
    scratch.file("third/src/lib.rs", "fn");
    let registry = StandInRegistry::start(Vec::new());
    let ran = publish(&scratch, &registry, "");
    assert!(ran.exit == 1 && ran.err.contains("could not compile `third`"), "{}", ran.text());
    assert_eq!(publish(&scratch, &registry, "--help").exit, 2);
    assert_eq!(registry.crates(), [""; 0]);
}

#[test]
#[ignore = "slow: packs every crate several times"]
fn the_committed_crates_can_be_published() {
    let scratch = Scratch::new("publishing-all");
    let mut unpack = command("bash");
    unpack.args(["-c", "git archive HEAD | tar -x -C \"$0\""]).arg(scratch.directory()).current_dir(root());
    assert_eq!(Ran::of(&mut unpack).exit, 0);

    // Our crates must look for each other in the stand-in.
    let manifest = scratch.read("Cargo.toml");
    let ours = "\", version = \"=";
    scratch.file("Cargo.toml", manifest.replace(ours, &format!("\", registry = \"stand-in{ours}")));

    let registry = StandInRegistry::start([vec![Accepted; 5], vec![TooMany]].concat());
    let ran = Ran::of(&mut script(&scratch, &registry, "--no-verify"));
    assert_eq!(ran.exit, 0, "{}", ran.text());
    assert_eq!(registry.crates().len(), manifest.matches(ours).count(), "{:?}", registry.crates());
}

#[test]
fn a_published_library_is_documented_with_its_features() {
    // The features of these change no public item.
    let others = ["checker/Cargo.toml", "checker/systems/Cargo.toml", "macros/Cargo.toml"];
    for file in files().iter().filter(|file| file.ends_with("/Cargo.toml") && !others.contains(&file.as_str())) {
        let manifest = read(file);
        if manifest.contains("\n[features]") && !manifest.contains("publish = false") {
            assert!(manifest.contains("[package.metadata.docs.rs]\nall-features = true"), "{file}");
        }
    }
}

#[test]
fn the_wheel_the_workflows_and_the_manual_have_one_version_of_z3() {
    let wheel = read("checker/pyproject.toml");
    let requirement = wheel.split('"').find(|part| part.starts_with("z3-solver==")).expect("the version is pinned");
    for file in ["checker/templates/service/check.yml", "docs/guide/ci.md"] {
        assert!(read(file).contains(requirement), "{file}");
    }
    let version = requirement.trim_start_matches("z3-solver==").strip_suffix(".0").expect("it has four numbers");
    assert!(read("docs/reference/checking.md").contains(version));
}
