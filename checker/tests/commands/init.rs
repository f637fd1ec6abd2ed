//! `selvedge init`: the crate of each template compiles, passes its tests, checks and lints, and is formatted.

use crate::commands::support::{ROOT, Ran, SELVEDGE, Scratch, run_in, selvedge, transcript_in};
use selvedge_checker::__private::init::TEMPLATES;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

#[test]
#[ignore = "slow: compiles other crates"]
fn every_template_is_sound() {
    for template in TEMPLATES {
        let scratch = Scratch::new(&format!("init-{}", template.name));
        let Ran { exit, out, err } = run_in(scratch.directory(), &["init", "--template", template.name, "my-crate"]);
        assert_eq!((exit, err.as_str()), (0, ""));
        assert!(out.starts_with("my-crate: created the crate `my-crate`, ") && out.contains(template.about), "{out}");
        let krate = scratch.directory().join("my-crate");
        for arguments in [
            &["check", "src/lifecycle.life"][..],
            &["lint", "src/lifecycle.life"],
            &["fmt", "--check", "src/lifecycle.life"],
        ] {
            // The tests of `examples/tickets` make this check, which takes long.
            if template.is_service() && arguments[0] == "check" {
                continue;
            }
            let Ran { exit, out, err } = run_in(&krate, arguments);
            assert_eq!((exit, err.as_str()), (0, ""), "{}: {arguments:?}\n{out}", template.name);
        }
        // The workspace builds the files of these two, and `.ci/release install` the crates themselves.
        if !["machine", "service"].contains(&template.name) {
            tested(&krate);
        }
    }
}

/// The workspace builds and tests `examples/tickets`, which spares this test a build of `sqlx`.
#[test]
fn the_service_is_the_example_under_another_name() {
    let scratch = Scratch::new("init-service");
    let Ran { exit, out, .. } = run_in(scratch.directory(), &["init", "--template", "service", "my-shop"]);
    assert!(exit == 0 && out.contains("`cargo run` serves it"), "{out}");
    let example = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/tickets");
    assert!(scratch.read("my-shop/Dockerfile").contains("/target/release/my-shop "));
    let code = [
        "src/main.rs",
        "src/credentials.rs",
        "src/endpoint.rs",
        "src/key_cache.rs",
        "src/keys.rs",
        "src/receivers.rs",
        "src/tokens.rs",
        "src/webhooks.rs",
        "tests/application.rs",
        "tests/lifecycle.rs",
    ];
    for file in code.into_iter().chain(["src/lifecycle.life", "schema/postgres.sql", "schema/sqlite.sql"]) {
        let expected = fs::read_to_string(example.join(file)).expect("the example has the file");
        let expected = expected.replace("selvedge_example_tickets", "my_shop");
        assert_eq!(own_imports_first(&scratch.read(&format!("my-shop/{file}"))), own_imports_first(&expected));
    }
    let dependencies = |manifest: &str| {
        let table = manifest.lines().skip_while(|line| *line != "[dependencies]").skip(1);
        let names = table.take_while(|line| !line.is_empty()).filter_map(|line| line.split([' ', '.']).next());
        names.map(str::to_owned).collect::<BTreeSet<_>>()
    };
    let expected = dependencies(&fs::read_to_string(example.join("Cargo.toml")).expect("it has a manifest"));
    assert!(expected.contains("selvedge-http"));
    assert_eq!(dependencies(&scratch.read("my-shop/Cargo.toml")), expected);
}

fn own_imports_first(text: &str) -> Vec<&str> {
    let mut lines: Vec<_> = text.lines().filter(|line| !line.is_empty()).collect();
    lines.sort_by_key(|line| !line.starts_with("use my_shop::"));
    lines
}

/// The name decides where an import is sorted, and whether it fits its line. A registry allows 64 characters.
#[test]
#[ignore = "slow: starts rustfmt"]
fn the_code_is_formatted_for_any_name() {
    let scratch = Scratch::new("init-formatted");
    let mut texts = BTreeSet::new();
    for (length, letter) in (1..=64).zip(["a", "m", "z"].into_iter().cycle()) {
        for template in TEMPLATES {
            for (path, text) in template.files(&letter.repeat(length), Path::new(ROOT)) {
                if path.ends_with("rustfmt.toml") {
                    scratch.file("rustfmt.toml", text);
                } else if path.extension().is_some_and(|extension| extension == "rs") && !text.contains("@generated") {
                    texts.insert(text);
                }
            }
        }
    }

    // In one text, the files need one process, and rustfmt does not look for their modules.
    let code = Vec::from_iter(texts).join("\n").replace("//!", "//").replace("#![", "// #![");
    scratch.file("all.rs", &code);
    let formatted = Command::new("rustfmt")
        .args(["--edition", "2024", "--check", "--config-path"])
        .arg(scratch.directory())
        .stdin(fs::File::open(scratch.directory().join("all.rs")).expect("it was written"))
        .output()
        .expect("rustfmt runs");
    assert!(formatted.status.success(), "{}", String::from_utf8_lossy(&formatted.stderr));
    assert!(formatted.stdout.is_empty(), "{}", String::from_utf8_lossy(&formatted.stdout));
}

/// Runs the tests of a crate with the dependency versions of this workspace, so that nothing is downloaded.
fn tested(krate: &Path) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    fs::copy(root.join("Cargo.lock"), krate.join("Cargo.lock")).expect("the workspace has a lock file");
    let output = Command::new(env!("CARGO"))
        .args(["test", "--offline", "--quiet", "--color=never"])
        .current_dir(krate)
        .env("CARGO_TARGET_DIR", Path::new(env!("CARGO_TARGET_TMPDIR")).join("downstream"))
        .env_remove("RUSTFLAGS")
        .output()
        .expect("cargo runs");
    let (out, err) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success(), "{out}\n{err}");
    assert!(out.contains("4 passed"), "{out}");
    assert!(!err.contains("warning"), "{err}");
}

/// The output does not depend on the location of the new crate, because it contains the directory as given.
#[test]
fn the_transcript_is_this() {
    let scratch = Scratch::new("init-transcript");
    scratch.file("a-file", "");
    let runs: [&[&str]; 5] = [
        &["init", "parcels"],
        &["init", "--template", "resource", "agents"],
        &["init", "parcels"],
        &["init", "a-file"],
        &["init", "--template", "odrer", "fine"],
    ];
    transcript_in(scratch.directory(), "init.txt", &runs);
}

#[test]
fn impossible_crates_are_reported() {
    let scratch = Scratch::new("init-refused");
    scratch.file("a-file", "");
    fs::create_dir_all(scratch.directory().join("full/src")).expect("a directory");
    fs::create_dir(scratch.directory().join("empty")).expect("a directory");
    let cases: [(&[&str], &str); 10] = [
        (&["init", "a-file"], "already exists"),
        (&["init", "full"], "choose another directory"),
        (&["init", "My Crate"], "such as `my-orders`"),
        (&["init", "test"], "take another, such as `my-test`"),
        (&["init", "match"], "take another, such as `my-match`"),
        (&["init", "selvedge"], "take another, such as `my-selvedge`"),
        (&["init", "a-file/inside"], "cannot create `a-file/inside`"),
        (&["init", "--template", "odrer", "fine"], "did you mean `order`?"),
        (&["init", "--selvedge", "full", "fine"], "`full` is no repository of Selvedge"),
        (&["init", "--selvedge", "", "fine"], "`` is no repository of Selvedge"),
    ];
    for (arguments, words) in cases {
        let Ran { exit, out, err } = run_in(scratch.directory(), arguments);
        assert_eq!((exit, out.as_str()), (2, ""), "{arguments:?}");
        assert!(err.contains(words), "{arguments:?}: `{words}` is missing in {err}");
    }
    assert!(!scratch.directory().join("fine").exists(), "nothing is left behind");
    assert_eq!(run_in(scratch.directory(), &["init", "empty"]).exit, 0);
    assert!(scratch.read("empty/Cargo.toml").contains("selvedge-engine = { path = "));
    let here = scratch.directory().join("from-within");
    fs::create_dir(&here).expect("a directory");
    assert_eq!(run_in(&here, &["init", "."]).exit, 0);
    assert!(scratch.read("from-within/Cargo.toml").contains("name = \"from-within\""));
}

#[cfg(unix)]
#[test]
fn no_spelling_of_a_path_overwrites_or_removes_anything() {
    let scratch = Scratch::new("init-spellings");
    let path = |name: &str| scratch.directory().join(name);
    fs::create_dir_all(path("shop/src")).expect("a directory");
    scratch.file("shop/Cargo.toml", "mine");
    std::os::unix::fs::symlink("shop", path("link")).expect("a link");
    std::os::unix::fs::symlink("nowhere", path("dangling")).expect("a link");

    let absolute = scratch.path("missing/../shop");
    let direct = ["shop/", "./shop/.", "shop/src/..", "link", "link/", "dangling", "dangling/"];
    let through_missing = ["missing/../shop", "a/b/../../shop", "shop/missing/..", "missing/../link", &absolute];
    for directory in direct.into_iter().chain(through_missing) {
        let Ran { exit, err, .. } = run_in(scratch.directory(), &["init", directory]);
        assert_eq!((exit, scratch.read("shop/Cargo.toml").as_str()), (2, "mine"), "{directory}: {err}");
        assert_eq!(fs::read_dir(path(".")).expect("a listing").count(), 3, "{directory}");
        assert_eq!(fs::read_dir(path("shop")).expect("a listing").count(), 2, "{directory}");
    }
    assert_eq!(run_in(scratch.directory(), &["init", "shop/../new/store"]).exit, 0);
}

/// Cargo assigns a crate to the workspace of a parent directory, and rejects it if that workspace does not list it.
#[test]
fn a_crate_below_a_workspace_builds_on_its_own() {
    let scratch = Scratch::new("init-nested");
    scratch.file("Cargo.toml", "[workspace]\nmembers = []\n");
    assert_eq!(run_in(scratch.directory(), &["init", "inside/my-crate"]).exit, 0);
    assert_cargo_accepts(&scratch.directory().join("inside/my-crate"));
}

/// Cargo only reads the manifest here, and fetches nothing.
fn assert_cargo_accepts(krate: &Path) {
    let metadata = Command::new(env!("CARGO"))
        .args(["metadata", "--offline", "--no-deps", "--format-version", "1"])
        .current_dir(krate)
        .output()
        .expect("cargo runs");
    assert!(metadata.status.success(), "{}", String::from_utf8_lossy(&metadata.stderr));
}

#[test]
fn a_crate_depends_on_the_repository_at_a_url() {
    for (given, url) in [
        ("https://example.org/selvedge.git", "https://example.org/selvedge.git"),
        ("ssh://git@example.org:2222/selvedge.git", "ssh://git@example.org:2222/selvedge.git"),
        ("git@example.org:team/selvedge.git", "ssh://git@example.org/team/selvedge.git"),
        ("ann@example.org:/srv/selvedge", "ssh://ann@example.org/srv/selvedge"),
        ("file:///srv/selvedge", "file:///srv/selvedge"),
    ] {
        let scratch = Scratch::new("init-url");
        let Ran { exit, out, .. } = run_in(scratch.directory(), &["init", "--selvedge", given, "my-crate"]);
        assert_eq!((exit, out.contains("only this machine")), (0, url.starts_with("file:")), "{out}");

        let manifest = scratch.read("my-crate/Cargo.toml");
        assert!(manifest.contains(&format!("selvedge = {{ git = \"{url}\" }}")), "{manifest}");
        assert!(manifest.contains(&format!("selvedge-engine = {{ git = \"{url}\", ")), "{manifest}");
        assert_cargo_accepts(&scratch.directory().join("my-crate"));
    }
}

/// A clone in Cargo's home is only a cache, so the program behaves as it does on another machine.
#[test]
fn a_program_without_its_clone_says_that_the_crate_lacks_a_source() {
    let scratch = Scratch::new("init-prebuilt");
    let ran = selvedge(scratch.directory(), &["init", "my-crate"]).env("CARGO_HOME", ROOT).output().expect("it runs");
    let out = String::from_utf8_lossy(&ran.stdout);
    assert!(ran.status.success() && out.contains("Cargo cannot build it") && out.contains("`--selvedge URL`"), "{out}");
}

/// `cargo install --root` keeps its list of programs in that root, not in cargo's home.
#[test]
fn a_program_installed_in_any_root_names_its_repository() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("installed");
    let _ = fs::remove_dir_all(&root);
    fs::create_dir_all(root.join("bin")).expect("a directory");
    // A copy could still be open for writing in a process that another test forks, and would then not start.
    fs::hard_link(SELVEDGE, root.join("bin/selvedge")).expect("a link");
    let package = format!("selvedge-checker {} (git+file:///srv/selvedge#0a1b)", env!("CARGO_PKG_VERSION"));
    fs::write(root.join(".crates2.json"), serde_json::json!({ "installs": { package: {} } }).to_string())
        .expect("a file");
    let scratch = Scratch::new("init-installed");
    let ran =
        Command::new(root.join("bin/selvedge")).args(["init", "my-crate"]).current_dir(scratch.directory()).output();
    assert!(ran.expect("it starts").status.success());
    let manifest = scratch.read("my-crate/Cargo.toml");
    assert!(manifest.contains(r#"selvedge = { git = "file:///srv/selvedge", rev = "0a1b" }"#), "{manifest}");
}
