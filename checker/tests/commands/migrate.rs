//! `selvedge export sql` and `selvedge migrate`. The tests in `sql/testing` run their output on databases.

use crate::commands::support::{Scratch, TESTS, selvedge, transcript_in};

#[test]
fn the_transcript_of_schemas_and_migrations_is_current() {
    let scratch = Scratch::new("migrate");
    let old = std::fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    let new = old.replace("context example.door", "context example.door @ \"2\"");
    let with_rules = |rules| new.replace("// More rules come here.", rules);
    scratch.file("old.life", &old);
    scratch.file("renamed.life", new.replace("opened_by", "opener"));
    scratch.file(
        "narrow.life",
        with_rules("always narrow: all d in Door: d.width < 9; always few: count(d in Door) < 9;"),
    );
    scratch.file("square.life", with_rules("always square: all d in Door: d.width * d.width >= 0;"));
    let runs = [
        "export sql old.life --dialect sqlite",
        "export sql old.life",
        "export json old.life --dialect sqlite",
        "migrate old.life old.life",
        "migrate old.life loom_agent",
        "migrate old.life renamed.life --offline --unproved -o refused",
        "migrate old.life renamed.life --rename Door.opened_by=opener -o refused",
        "migrate old.life renamed.life --rename Door.opened_by=opener --offline -o steps",
        "migrate old.life renamed.life --rename Door.opened_by=opener --offline -o steps",
        "migrate old.life renamed.life --rename opened_by",
        "migrate old.life renamed.life --rename Dor.opened_by=opener",
        "migrate old.life renamed.life --rename Door.opened_by=width",
        "migrate old.life renamed.life --default Door.width=wide",
        "migrate old.life renamed.life --default Door.Ajar.width=1",
        "migrate old.life renamed.life --drop Door.width",
        "migrate old.life narrow.life -o refused",
        "migrate old.life narrow.life --offline --unproved --solver no-such-solver",
        "migrate old.life narrow.life --skip-rule many",
        "migrate old.life narrow.life --bound large",
        "migrate old.life square.life --solver no-such-solver -o refused",
    ];
    let runs = runs.map(|run| run.split(' ').collect::<Vec<_>>());
    transcript_in(scratch.directory(), "migrate.txt", &runs.each_ref().map(Vec::as_slice));
    assert!(scratch.read("steps/before.sql").contains(r#"RENAME COLUMN "opened_by" TO "opener""#));
    assert!(!scratch.directory().join("refused").exists());
}

/// The solver is a script that sends the signal, so it arrives in the middle of the work.
#[cfg(unix)]
#[test]
fn a_signal_ends_in_a_partial_answer_without_steps() {
    use std::os::unix::fs::PermissionsExt;
    let scratch = Scratch::new("migrate-signal");
    let old = std::fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    let new = old.replace("context example.door", "context example.door @ \"2\"");
    scratch.file("old.life", &old);
    scratch.file("new.life", new.replace("// More rules come here.", "always few: count(d in Door) < 9;"));
    for signal in ["INT", "TERM"] {
        // The solver is started again, and a second Ctrl-C would end the command at once.
        let once = format!("[ -e {signal}.sent ] || {{ : >{signal}.sent; kill -{signal} $PPID; }}");
        let solver = scratch.file(signal, format!("#!/bin/sh\n{once}\nwhile read -r line; do :; done\n"));
        std::fs::set_permissions(&solver, std::fs::Permissions::from_mode(0o755)).expect("a file of our own");
        let mut command =
            selvedge(scratch.directory(), &["migrate", "old.life", "new.life", "-o", "steps", "--solver"]);
        let output = command.arg(solver).output().expect("the command runs");
        let text = String::from_utf8_lossy(&output.stdout);
        assert_eq!(output.status.code(), Some(130), "{text}");
        assert!(
            text.contains("rule `few`: incomplete: it holds within the bound") && !text.contains("as in the old"),
            "{text}"
        );
        assert!(text.contains("interrupted") && !scratch.directory().join("steps").exists(), "{text}");
    }
}

/// The solver never answers, so the line comes however fast the machine is.
#[cfg(unix)]
#[test]
fn long_work_shows_its_progress_in_a_pipe() {
    use std::io::{BufRead, BufReader};
    use std::os::unix::fs::PermissionsExt;
    let scratch = Scratch::new("migrate-progress");
    let old = r#"context bus @ "1" {
        entity Rider { key id: Int; states initial final Aboard; }
        command Board(id: Int) on Rider[id] { left when present || count(r in Rider) >= 7 => keep; boarded otherwise => create; }
        always seated: count(r in Rider) <= 7;
    }"#;
    scratch.file("old.life", old);
    scratch.file("new.life", old.replace('1', "2").replace('7', "8"));
    let solver = scratch.file("mute", "#!/bin/sh\nwhile read -r line; do :; done\n");
    std::fs::set_permissions(&solver, std::fs::Permissions::from_mode(0o755)).expect("a file of our own");

    let arguments =
        ["diff", "migrate"].map(|name| [name, "old.life", "new.life", "--progress-every=1", "--timeout=60"]);
    for (arguments, words) in arguments.iter().zip(["the behaviour of `Board`", "for seated"]) {
        let mut command = selvedge(scratch.directory(), arguments);
        let mut child =
            command.arg("--solver").arg(&solver).stderr(std::process::Stdio::piped()).spawn().expect("it starts");
        let lines = BufReader::new(child.stderr.take().expect("a pipe")).lines();
        let has_line = lines.map_while(Result::ok).any(|line| line.contains(words));
        child.kill().expect("it is ours");
        child.wait().expect("it ends");
        assert!(has_line, "{arguments:?}");
    }
}
