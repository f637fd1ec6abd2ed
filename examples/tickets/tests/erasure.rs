//! An operator erases the copies of the commands of a row or of a person.

use crate::program::{Program, eventually, key, on_both, one_seat};
use serde_json::{Value, json};

on_both!(an_erased_text_leaves_the_database_and_its_command_does_not_run_again, Sqlite);
fn an_erased_text_leaves_the_database_and_its_command_does_not_run_again(program: &Program) {
    let book = |user, key| program.client("a", user, "customer").with("idempotency-key", key);
    program.open_show("a", 9);
    assert_eq!(book("forgotten", "forgotten").outcome("Book", &one_seat("b")), "held");
    assert_eq!(book("remembered", "k").outcome("Book", &one_seat("other")), "held");
    eventually("the outbox is empty", || program.sql("SELECT count(*) FROM selvedge_outbox") == [0]);

    // The template has no history, and no command that deletes a booking.
    let booking = key("b").to_string();
    program.sql(&format!(
        "INSERT INTO selvedge_history (system, command, reply) SELECT 'acme.tickets', command, reply FROM selvedge_requests;
         DELETE FROM booking WHERE customer = 'forgotten';
         INSERT INTO selvedge_outbox (system, entity, key, event) VALUES ('acme.tickets', 'Booking', '{booking}', 'forgotten')"
    ));
    eventually("the message is set aside", || program.metric("messages_set_aside") == Some(1.0));

    // A database can have keys that are erased and not hidden.
    program.sql(
        "INSERT INTO selvedge_requests (system, key, command, reply) VALUES ('acme.tickets', 'forgotten too', 'null', 'null')",
    );

    let erased = program.subcommand(&["erase", "Booking", &booking]);
    assert!(!erased.status.success(), "a message waits");
    assert_eq!(
        serde_json::from_slice(&erased.stdout).ok(),
        Some(json!({ "history": 1, "requests": 1, "waiting": [3] }))
    );
    program.listed(&["discard", "3"]);
    for key in [&booking, r#"{"name":"other"}"#] {
        let erased = program.subcommand(&["erase", "Booking", key]);
        assert!(!erased.status.success() && String::from_utf8_lossy(&erased.stderr).contains("no stored command"));
    }

    for key in ["forgotten", "\"forgotten\""] {
        book("forgotten", key).post("/commands/Book", &one_seat("b")).assert_problem(422, "erased");
    }

    let dump = program.dump();
    assert!(!dump.contains("forgotten") && dump.contains("remembered"), "{dump}");
    assert_eq!(book("remembered", "k").outcome("Book", &one_seat("other")), "held");
    assert_eq!(program.listed(&["erase", "Booking", &key("other").to_string()])[0]["requests"], 1);
    assert_eq!(book("another", "forgotten").outcome("Book", &one_seat("b")), "held");
}

/// A name with characters that JSON, SQL and `LIKE` escape.
const PERSON: &str = r#"o'forgotten\"=%"#;

/// Returns true if the subcommand has succeeded, and its lines.
fn erase_person(program: &Program, field: &str, more: &[&str]) -> (bool, Vec<Value>) {
    let output = program.subcommand(&[&["erase-person", &format!("{field}={PERSON}")], more].concat());
    let lines: Vec<_> = String::from_utf8_lossy(&output.stdout).lines().map(|line| line.parse().unwrap()).collect();
    assert!(!lines.is_empty(), "{output:?}");
    (output.status.success(), lines)
}

/// Stores four commands of the person in the tenant `a`, one of a namesake, and one of another customer.
fn store_commands(program: &Program) {
    let send = |tenant, user, command, name| {
        program.client(tenant, user, "customer").with("idempotency-key", name).outcome(command, &one_seat(name))
    };
    program.open_show("a", 2);
    assert_eq!(send("a", PERSON, "JoinWaitingList", "waited"), "first");
    eventually("the place is deleted", || program.sql("SELECT count(*) FROM wait") == [0]);
    assert_eq!(send("a", "remembered", "Book", "other"), "held");
    assert_eq!(send("a", PERSON, "Book", "late"), "sold_out");
    assert_eq!(send("b", PERSON, "Book", "namesake"), "no_show");
    eventually("the outbox is empty", || program.sql("SELECT count(*) FROM selvedge_outbox") == [0]);

    // The template has no history. The last commands are of another version, and lie beyond the first page.
    let quoted = |field: &str| json!({ "Old": { field: [PERSON], "tenant": "a" } }).to_string().replace('\'', "''");
    let insert = "INSERT INTO selvedge_history (system, command, reply) SELECT 'acme.tickets'";
    program.sql(&format!(
        "{insert}, command, reply FROM selvedge_requests;
         WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 500) {insert}, '0', '0' FROM n;
         {insert}, '{}', '0'; {insert}, '{guest}', '0';
         INSERT INTO selvedge_outbox (system, entity, key, event) VALUES ('acme.tickets', 'Booking', '0', '{guest}')",
        quoted("user"),
        guest = quoted("guest"),
    ));
    eventually("the message is set aside", || program.metric("messages_set_aside") == Some(1.0));
    program.sql(&format!("UPDATE selvedge_backlogs SET cause = 'no mailbox for {}'", PERSON.replace('\'', "''")));
}

on_both!(a_person_is_erased_after_a_preview_and_others_stay_whole, Sqlite);
fn a_person_is_erased_after_a_preview_and_others_stay_whole(program: &Program) {
    let book = |tenant, user, name| {
        program.client(tenant, user, "customer").with("idempotency-key", name).post("/commands/Book", &one_seat(name))
    };
    store_commands(program);

    let (is_ok, preview) = erase_person(program, "user", &["tenant=a"]);
    assert_eq!((is_ok, preview.last()), (true, Some(&json!({ "would_erase": 5, "remains": 3 }))), "{preview:?}");
    let (is_ok, lines) = erase_person(program, "user", &["tenant=a", "--confirm"]);
    assert_eq!((is_ok, lines.last()), (false, Some(&json!({ "erased": 5, "remains": 3 }))), "{lines:?}");
    let remaining = lines.iter().filter(|line| line["action"] == "remains");
    assert_eq!(
        remaining.map(|line| json!([line["table"], line["fields"]])).collect::<Value>(),
        json!([["selvedge_history", ["guest"]], ["selvedge_outbox", ["cause", "guest"]], ["booking", ["customer"]]])
    );

    program.listed(&["discard", "3"]);
    eventually("the backlog is gone", || program.sql("SELECT count(*) FROM selvedge_backlogs") == [0]);
    program.sql("DELETE FROM booking WHERE customer <> 'remembered'");
    let (is_ok, lines) = erase_person(program, "guest", &["--confirm", "tenant=a"]);
    assert!(is_ok, "{lines:?}");
    book("a", PERSON, "late").assert_problem(422, "erased");
    assert_eq!(book("a", "remembered", "other").body["outcome"], "held");
    assert_eq!(book("b", PERSON, "namesake").body["outcome"], "no_show");

    assert_eq!(erase_person(program, "user", &["--confirm"]).1.last(), Some(&json!({ "erased": 2, "remains": 0 })));
    assert!(!program.dump().contains("forgotten"));
    assert_eq!(program.sql("SELECT count(*) FROM selvedge_history; SELECT count(*) FROM booking"), [501, 1]);
}

#[test]
fn only_a_whole_value_in_the_named_field_erases_a_command() {
    let program = Program::start(None);
    let ann = program.client("a", "ann", "customer").with("idempotency-key", "for-ben");
    assert_eq!(ann.outcome("Book", &one_seat("b")), "no_show");

    for (words, remedy) in [
        (&[][..], "FIELD=VALUE"),
        (&["ann"], "FIELD=VALUE"),
        (&["user="], "FIELD=VALUE"),
        (&["user=ann", "--dry-run"], "FIELD=VALUE"),
        (&["user=an"], "nothing mentions"),
        (&["caller=customer"], "nothing mentions"),
        (&["user=ben"], "mentions remain"),
        (&["user=gala"], "mentions remain"),
        (&["user=ann", "tennant=a"], "mentions remain"),
    ] {
        let output = program.subcommand(&[&["erase-person", "--confirm"], words].concat());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && error.contains(remedy), "{output:?}");
        assert_eq!(error.contains("cannot finish"), remedy == "mentions remain", "{error}");
    }
    assert_eq!(program.listed(&["erase-person", "caller=ann", "--confirm"])[1], json!({ "erased": 1, "remains": 0 }));
}

on_both!(the_cause_of_a_discarded_message_remains_while_no_worker_runs, Sqlite);
fn the_cause_of_a_discarded_message_remains_while_no_worker_runs(program: &Program) {
    store_commands(program);
    program.terminate();
    eventually("the program has ended", || program.has_ended());

    program.listed(&["discard", "3"]);
    let (_, lines) = erase_person(program, "user", &[]);
    assert!(lines.iter().any(|line| line["table"] == "selvedge_backlogs" && line["action"] == "remains"), "{lines:?}");
}
