//! The text of expansions: documentation, labels of errors, and three small snapshots in the folder `expanded`.
//!
//! The snapshots are there to be read, and `SELVEDGE_BLESS=1 cargo test -p selvedge-macros` refreshes them. What the
//! code does is tested by compiling it, in `checker/tests/random/compiled` and `tests/generated`.

// A procedural macro crate exports only macros, so this test compiles the modules again.
#[path = "../src/expand/mod.rs"]
mod expand;
#[path = "../src/inline.rs"]
mod inline;

use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::source;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

const PARCELS: &str = "tests/src/systems/parcels";

#[test]
fn the_declaration_of_the_manual() {
    compare_text("parcels", "parcels.rs", &expanded(&declaration(PARCELS)));
}

#[test]
fn guards_of_every_form() {
    compare_execute_methods("checker/tests/engine/hall");
}

#[test]
fn guards_that_ask_whether_there_is_any_row() {
    compare_execute_methods("checker/tests/engine/two_phase");
}

#[test]
fn the_documentation_shows_the_guards_of_a_type_and_of_a_method() {
    let text = expanded(&declaration(PARCELS));
    for line in ["| `Packed` | `Ship` | `self in {Packed}` | `Shipped` |", "- `shipped`, `self in {Packed}`: `Shipped`"]
    {
        assert!(text.contains(line), "{line}");
    }
}

const LOCKS: &str = "context locks {
    error Jammed {}
    entity Key { key id: Int; states initial final Cut; }
    entity Lock { key id: Int; keys: Int; at: Timestamp; states initial Shut, Open, final Broken;
        move open: Shut -> Open; move shut: Open -> Shut; move force: Shut -> Broken; }
    event Made { id: Int }
    command Grind(id: Int) on Key[id] { cut when absent => create, emit Made; known otherwise => keep; }
    command Fit(id: Int) on Lock[id] { fitted when absent => create, set { keys = 0, at = now }; known otherwise => keep; }
    command Survey(id: Int) on Lock[id] { counted when present => set { keys = count(k in Key) }; lost otherwise => keep; }
    command Try(id: Int) on Lock[id] from Made { opened when in Shut => move open; idle otherwise => keep; }
    command Close(id: Int) on Lock[id] { closed when in Open => move shut; idle otherwise => keep; }
    command Force(id: Int, is_hard: Bool) on Lock[id] { broke when in Shut && input.is_hard => move force; held otherwise => reject Jammed; }
}";

fn expanded_locks() -> String {
    prettyplease::unparse(&expansion(source::tokens(LOCKS).expect("the declaration is made of tokens")))
}

#[test]
fn the_documentation_has_the_effect_of_each_outcome_and_errors_only_for_rejections() {
    let text = expanded_locks();
    assert!(text.contains("moves to `Broken` (`force`)") && text.contains("creates the `Lock`"));

    let has_errors = |command: &str| {
        let (_, rest) = text.split_once(&format!("Executes `{command}` in ")).expect(command);
        rest.split_once("pub fn ").expect("the method follows").0.contains("# Errors")
    };
    assert!(has_errors("Force") && !has_errors("Close"));
}

#[test]
fn a_command_that_counts_in_a_value_is_said_to_read_those_rows() {
    assert!(expanded_locks().contains("`Survey` reads rows of `Key`"));
}

/// The compile error for a multi-row command names the entities whose rows it reads and changes.
#[test]
fn errors_for_multi_row_commands_name_the_touched_rows() {
    let text = prettyplease::unparse(&of_file("checker/tests/engine/roll"));
    for words in [
        "`Open` reads rows of `Version`",
        "`Switch` reads rows of `Operation` and changes rows of `Version`, `Context` and `Operation`",
    ] {
        assert!(text.contains(&format!("label = \"{words}\"")), "{words}");
    }
}

/// The variable that makes a child process print the checksum of its expansion.
const PRINT_CHECKSUM: &str = "SELVEDGE_PRINT_EXPANSION";

/// The expansion does not depend on values that differ between processes, such as addresses and hash seeds.
#[test]
fn ten_processes_expand_equally() {
    let text = expanded(&declaration("model/src/loom_agent"));
    let length = text.len();
    let sum = text.bytes().fold(0_u64, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    let checksum = format!("expansion of {length} bytes, {sum}");
    if env::var_os(PRINT_CHECKSUM).is_some() {
        println!("{checksum}");
        return;
    }
    for _ in 0..10 {
        let mut process = Command::new(env::current_exe().expect("this program"));
        process.args(["--exact", "ten_processes_expand_equally", "--nocapture"]).env(PRINT_CHECKSUM, "1");
        let output = process.output().expect("it runs");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(printed.contains(&checksum), "{checksum} here, but in a child process\n{printed}");
    }
}

/// The same text expands to the same tokens every time.
#[test]
fn expansion_is_repeatable() {
    let text = declaration("model/src/loom_agent");
    assert!(expanded(&text) == expanded(&text), "two expansions of one text differ");
}

/// Compares only the store's methods for commands.
#[track_caller]
fn compare_execute_methods(system: &str) {
    let mut file = of_file(system);
    let modules =
        file.items.into_iter().filter_map(|item| if let syn::Item::Mod(it) = item { it.content } else { None });
    file.items = modules.flat_map(|(_, items)| items).collect();
    file.items.retain_mut(|item| {
        let syn::Item::Impl(it) = item else { return false };
        it.items.retain(
            |item| matches!(item, syn::ImplItem::Fn(method) if method.sig.ident.to_string().starts_with("execute_")),
        );
        !it.items.is_empty()
    });
    assert!(!file.items.is_empty(), "the expansion has no such methods");

    let (_, name) = system.rsplit_once('/').expect("a file in a folder");
    compare_text(name, &format!("the commands of {name}.life"), &prettyplease::unparse(&file));
}

#[track_caller]
fn compare_text(name: &str, what: &str, expanded: &str) {
    let path = workspace().join(format!("macros/tests/expanded/{name}.expanded.rs"));
    let code = format!(
        "// The expansion of {what} by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.\n\n{expanded}"
    );
    if env::var_os("SELVEDGE_BLESS").is_some() {
        fs::write(&path, code).expect("the workspace can be written");
        return;
    }
    let committed = fs::read_to_string(&path).unwrap_or_default();
    let differs = committed.lines().zip(code.lines()).position(|(old, new)| old != new);
    assert!(
        committed == code,
        "{name}.expanded.rs is out of date from line {} on; run with SELVEDGE_BLESS=1 and look at the difference",
        differs.map_or_else(|| committed.lines().count().min(code.lines().count()), |line| line + 1)
    );
}

fn workspace() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn declaration(system: &str) -> String {
    read(&format!("{system}.rs"))
}

fn read(path: &str) -> String {
    fs::read_to_string(workspace().join(path)).expect("the declaration can be read")
}

fn expanded(text: &str) -> String {
    let found = source::lifecycles(text).expect("the declaration is made of tokens");
    let [tokens] = found.as_slice() else { panic!("the file holds {} declarations", found.len()) };
    prettyplease::unparse(&expansion(tokens.clone()))
}

/// The expansion of a `.life` file.
fn of_file(system: &str) -> syn::File {
    expansion(source::tokens(&read(&format!("{system}.life"))).expect("the declaration is made of tokens"))
}

fn expansion(declaration: TokenStream) -> syn::File {
    let tokens = inline::expand_inline(
        declaration,
        &expand::Runtime { path: quote!(::selvedge), greatest_feature: Some(expand::Feature::Store) },
    );
    syn::parse2(tokens).expect("the expansion is a file of items")
}
