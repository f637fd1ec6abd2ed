//! The advice that a first declaration gets from the command.

use super::support::{Ran, Scratch, run_in, selvedge};

const DOOR: &str = "context doors {
entity Door { key id: Int; states initial Shut, final Open;
    move open: Shut -> Open; }
command Push(id: Int) on Door[id] {
    hung when absent => create;
    opened when in Shut => move open;
    stays otherwise => keep;
}
bound one { Door: 1; }
MORE
}";

#[test]
fn errors_wrap_at_the_width_that_is_asked_for() {
    let scratch = Scratch::new("wrapped");
    scratch.file("door.life", DOOR.replace("MORE", "timer Close after 1h;"));
    let words = |ran: &Ran| ran.text().split_whitespace().map(str::to_owned).collect::<Vec<_>>();
    let widest = |ran: &Ran| ran.text().lines().map(|line| line.chars().count()).max();

    let whole = run_in(scratch.directory(), &["lint", "door.life"]);
    assert!(widest(&whole) > Some(100), "{}", whole.text());
    for width in [40, 80] {
        let wrapped = Ran::of(selvedge(scratch.directory(), &["lint", "door.life"]).env("COLUMNS", width.to_string()));
        assert!(widest(&wrapped) <= Some(width), "{}", wrapped.text());
        assert_eq!(words(&wrapped), words(&whole));
    }
}

#[test]
fn an_implication_that_is_awaited_is_told_of_leads_to() {
    let scratch = Scratch::new("awaited");
    let check = |word: &str| {
        let rule = format!("eventually opens under fair Push: all d in Door: d in Shut {word} d in Open;");
        scratch.file("door.life", DOOR.replace("MORE", &rule));
        run_in(scratch.directory(), &["check", "door.life", "--solver", "./no-solver"]).text()
    };

    let guessed = check("implies");
    assert!(guessed.contains("vacuous") && guessed.contains("leads to b`"), "{guessed}");
    let right = check("leads to");
    assert!(right.contains("holds") && !right.contains("vacuous"), "{right}");
}
