//! `selvedge check` without a bound.

use crate::commands::support::selvedge;
use crate::unbounded::support::expanded;
use selvedge_tests::{Ran, Scratch};

/// Runs the command in a folder that has this declaration in `short.life`. Returns the exit code and all output.
fn run(scratch: &Scratch, short: &str, arguments: &str) -> (i32, String) {
    scratch.file("short.life", expanded(short));

    let arguments: Vec<&str> = arguments.split(' ').collect();
    let ran = Ran::of(selvedge(scratch.directory(), &arguments).env("COLUMNS", "400"));
    (ran.exit, ran.text())
}

#[test]
fn a_missing_solver_is_mentioned_once_and_the_check_goes_on() {
    let scratch = Scratch::new("solver");
    let short = "fields a: Int;\nmake(a: Int) when input.a > 0 => set { a }\nalways r: all x in E: x.a > 0;
        always s: all x in E: x.a + 1 > 0;\nalways t: all x in E: x.a + 2 > 0;";
    for solver in ["./missing", "true"] {
        let (exit, text) = run(&scratch, short, &format!("check short.life --solver {solver}"));
        assert_eq!((exit, text.matches("Install Z3").count()), (4, 1), "{text}");
        assert!(text.contains("holds      always r") && text.contains("incomplete always s"), "{text}");
    }
}

#[test]
fn a_counterexample_appears_in_every_format_and_replays() {
    let scratch = Scratch::new("formats");
    let short = "fields a: Int;\nmake(a: Int) => set { a }\nstep(a: Int) => set { a }
        never stale: step of E: basis.a == 4711 && before.a < basis.a;";
    for format in ["text", "json", "junit", "sarif", "github", "markdown", "html"] {
        let (exit, text) =
            run(&scratch, short, &format!("check short.life --format {format} --report json=report.json"));
        assert!(exit == 1 && text.contains("stale") && text.contains("C2"), "{format}: {text}");
    }
    let (_, text) = run(&scratch, short, "replay report.json");
    assert!(text.contains("a: 4711") && text.matches("stale").count() >= 2, "{text}");
}

#[test]
fn wrong_requests_name_their_remedy() {
    let scratch = Scratch::new("wrong");
    for (arguments, words) in [
        ("check short.life --bound small", "omit `--bound`"),
        ("check reconcile --unbounded", "omit `--unbounded`"),
        ("check short.life --certificate missing/proof.smt2", "cannot write"),
    ] {
        let (exit, text) = run(&scratch, "make()", arguments);
        assert!(exit == 2 && text.contains(words), "{arguments}: {text}");
    }
}

#[test]
fn reports_for_people_give_each_rule_its_scope_and_its_grounds() {
    let scratch = Scratch::new("scopes");
    let short = "fields a: Int;\nmake(a: Int) when input.a > 0 => set { a }\nbound b { E: 2; a: 0..=1; }
        always proved: all x in E: x.a > 0;\nalways few: count(x in E) < 500000;\nalways wrong: all x in E: x.a != 42;";
    for format in ["text", "markdown", "html"] {
        let (_, text) =
            run(&scratch, short, &format!("check short.life --unbounded --solver ./missing -v --format {format}"));
        let text = text.replace('\\', "");
        let after = |name: &str, words: &str| {
            let rest = text.lines().find_map(|line| line.split_once(name)?.1.split_once(words));
            rest.unwrap_or_else(|| panic!("{format}: no `{words}` after `{name}`:\n{text}")).1
        };
        after("wrong", "by example");
        for (rule, scope, ground) in [
            ("proved", "for every value and any number of rows [", "enough for any number"),
            ("few", "see [", "more than 8 rows"),
        ] {
            after(&format!("[{}] searched", &after(rule, scope)[..1]), ground);
        }
        assert!(text.contains(", unbounded") && text.matches("Install Z3").count() == 1, "{format}: {text}");
    }
}

/// The rules are about the second entity, so the first row exercises none of them.
#[test]
fn a_bound_with_more_worlds_than_64_bits_holds_and_marks_its_counts() {
    let scratch = Scratch::new("many");
    let short = "fields a: Int;\nmake(a: Int) => set { a }
        entity F { key id: Int; states initial New, final Done; move end: New -> Done; }
        command Go(id: Int) on F[id] { made when absent => create; ended when in New => move end; idle otherwise => keep; }
        always r: all x in F: x in Done implies x.id > 0;
        eventually e under fair Go: all x in F: x in New leads to x in Done;
        bound few { E: 2; F: 2; a: 1..=5; }\nbound many { E: 26; F: 2; a: 1..=5; }";
    let words = "at least 18,446,744,073,709,551,615";
    for (format, mark) in [
        ("text", words),
        ("markdown", words),
        ("html", words),
        ("json", "counts_saturated"),
        ("junit", "counts_saturated"),
    ] {
        for bound in ["few", "many"] {
            let (exit, text) = run(&scratch, short, &format!("check short.life --bound {bound} --format {format}"));
            assert_eq!((exit, text.contains(mark)), (0, bound == "many"), "{text}");
        }
    }
}
