//! What an operator sees and does: metrics, subcommands, and the expiry of idempotency keys.

use crate::program::{Program, eventually, id, key, on_both, one_seat, value_of};
use selvedge_sql_testing::Server;
use serde_json::json;
use std::fs;

#[test]
fn metrics_count_requests_by_declared_names_and_show_a_late_timer() {
    let program = Program::start(None);
    program.open_show("secret", 1);
    let ann = program.client("secret", "secret", "customer");
    for name in ["secret", "b", "c"] {
        ann.outcome("Book", &one_seat(name));
    }
    for path in ["/views/secret", "/views/Shows?secret=1", "/metrics"] {
        assert_ne!(ann.get(path).status, 200);
    }

    program.sql(
        "CREATE TRIGGER stuck BEFORE UPDATE OF state ON booking BEGIN SELECT raise(ABORT, 'stuck'); END;
         UPDATE booking SET expires_at = '2020-01-01T00:00:00.000000000Z'",
    );
    let overdue = r#"timer_overdue_seconds{command="Expire"}"#;
    eventually("the timer is years late", || program.metric(overdue) > Some(1e8));

    program.webhook("ChargeFailed", &json!({ "booking": key("secret") }));
    assert_eq!(program.stranger().post("/provider", &"{}").status, 401);

    let metrics = program.metrics();
    let count = |labels| value_of(&metrics, &format!("request_duration_seconds_count{{{labels}}}"));
    assert_eq!(count(r#"route="/commands/Book",outcome="held",status="200""#), Some(1.0), "{metrics}");
    assert_eq!(count(r#"route="/commands/Book",outcome="sold_out",status="409""#), Some(2.0));
    assert_eq!(count(r#"route="/views/Shows",outcome="",status="400""#), Some(1.0));
    assert_eq!(count(r#"route="/provider",outcome="stale",status="200""#), Some(1.0));
    assert_eq!(count(r#"route="/provider",outcome="",status="401""#), Some(1.0));
    assert_eq!(count(r#"route="/commands/Book",outcome="",status="200""#), None);
    assert!(!metrics.contains("secret"), "{metrics}");

    let timers = |outcome| program.metric(&format!(r#"timers_total{{command="Expire",outcome="{outcome}"}}"#));
    eventually("its failure is counted", || timers("").is_some());
    program.sql("DROP TRIGGER stuck");
    eventually("its outcome is counted", || timers("expired") == Some(1.0));
    eventually("no timer is late", || program.metric(overdue) == Some(0.0));
}

on_both!(a_row_that_a_migration_holds_back_is_worth_repeating_and_an_illegal_one_is_not);
fn a_row_that_a_migration_holds_back_is_worth_repeating_and_an_illegal_one_is_not(program: &Program) {
    program.sql(
        r#"ALTER TABLE show ADD COLUMN one integer CONSTRAINT "until after.sql: type_of_capacity" CHECK (capacity != 7);
           ALTER TABLE show ADD COLUMN two integer CONSTRAINT "own" CHECK (capacity != 8)"#,
    );
    for (capacity, status, words) in [(7, 503, "repeat"), (8, 500, "its log")] {
        let show = json!({ "id": { "name": "gala" }, "capacity": capacity, "price": 500 });
        program.client("a", "boss", "staff").post("/commands/OpenShow", &show).assert_problem(status, words);
    }
}

#[track_caller]
fn assert_refused(program: &Program, arguments: &[&str], words: &str) {
    let output = program.subcommand(arguments);
    let message = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && message.contains(words), "{message}");
}

on_both!(subcommands_list_and_resume_messages_and_print_the_history_of_a_row);
fn subcommands_list_and_resume_messages_and_print_the_history_of_a_row(program: &Program) {
    program.sql(
        "INSERT INTO selvedge_outbox (system, entity, key, event)
         VALUES ('acme.tickets', 'Show', '1', 'no\nJSON'), ('acme.tickets', 'Show', '2', '{}')",
    );
    eventually("both are set aside", || program.metric("messages_set_aside") == Some(2.0));
    assert_eq!(program.listed(&["status"])[0]["set_aside"], 2);
    let events: Vec<_> = program.listed(&["messages"]).iter().map(|it| json!([it["seq"], it["event"]])).collect();
    assert_eq!(events, [json!([1, "no\nJSON"]), json!([2, {}])]);

    let corrected = json!({ "BookingPaid": { "id": key("x") } });
    program.sql(&format!("UPDATE selvedge_outbox SET event = '{corrected}' WHERE seq = 1"));
    program.listed(&["send-again", "1"]);
    program.listed(&["discard", "2"]);
    assert_eq!(program.event("BookingPaid")["id"], key("x"));
    assert!(program.listed(&["messages"]).is_empty());

    let booking = key("b").to_string();
    for (arguments, words) in [
        (["discard", "2"].as_slice(), "no message with this number"),
        (&["send-again", "x"], "SEQ is a number"),
        (&["discard"], "send-again SEQ"),
        (&["history", "Ticket", "1"], "no entity `Ticket`"),
        (&["history", "Booking", "b"], "KEY is JSON"),
        (&["history", "Booking", &booking], "`with_history`"),
    ] {
        assert_refused(program, arguments, words);
    }

    // The template records no history, but its idempotency keys have the same commands and replies.
    program.open_show("a", 9);
    let ann = |key| program.client("a", "ann", "customer").with("idempotency-key", key);
    ann("1").outcome("Book", &one_seat("b"));
    ann("2").outcome("Book", &one_seat("other"));
    ann("3").outcome("Pay", &id("b"));
    let record = "INSERT INTO selvedge_history (system, command, reply)";
    program.sql(&format!("{record} SELECT 'acme.tickets', command, reply FROM selvedge_requests ORDER BY key"));
    let history = program.listed(&["history", "Booking", &booking]);
    assert_eq!(history.iter().map(|entry| &entry["reply"]["outcome"]).collect::<Vec<_>>(), ["held", "started"]);
    assert_refused(program, &["history", "Show", &booking], "no recorded command");
    assert_refused(program, &["history", "Booking", r#"{"name":"b"}"#], "its whole key");

    assert_eq!(program.listed(&["index-history"]), [json!({ "added": 3 })]);
    assert_eq!(program.listed(&["history", "Booking", &booking]), history);

    program.sql(&format!("{record} VALUES ('acme.tickets', '{{\"Gone\":{{}}}}', '{{}}')"));
    assert_refused(program, &["history", "Booking", &booking], "may be incomplete");
}

#[test]
fn only_the_old_idempotency_keys_of_this_system_expire_on_sqlite() {
    assert_only_old_keys_expire(Program::start(None));
}

#[test]
fn only_the_old_idempotency_keys_of_this_system_expire_on_postgres() {
    let Some(server) = Server::start() else { return };
    assert_only_old_keys_expire(Program::start(Some(server.url())));
}

fn assert_only_old_keys_expire(mut program: Program) {
    program.open_show("a", 9);
    let book = |program: &Program| {
        program.client("a", "ann", "customer").with("idempotency-key", "k").outcome("Book", &one_seat("b"))
    };
    assert_eq!(book(&program), "held");

    // These fill several pages. The second instant has the format of the first release.
    let owners = ["acme.tickets", "acme.tickets [\"ann\"]", "acme.tickets2", "acme"];
    let instants = ["2020-01-01T00:00:00.000000000Z", "2020-01-01 00:00:00", "2999-01-01T00:00:00.000000000Z"];
    let rows: Vec<_> =
        (0..2400).map(|n| format!("('{}', '{n}', '', '', '{}')", owners[n % 4], instants[n % 3])).collect();
    program.restart(&format!("INSERT INTO selvedge_requests VALUES {}", rows.join(", ")));

    let count = |condition| program.sql(&format!("SELECT count(*) FROM selvedge_requests WHERE {condition}"))[0];
    let own = "system NOT IN ('acme.tickets2', 'acme')";
    eventually("the old keys are gone", || count(format!("{own} AND created_at < '2021-01-01'")) == 0);
    assert_eq!([count(own.to_owned()), count(format!("NOT {own}"))], [400 + 1, 1200]);
    assert_eq!(book(&program), "held");
}

on_both!(a_message_that_pauses_is_listed_and_can_be_resumed_unless_a_worker_has_it);
fn a_message_that_pauses_is_listed_and_can_be_resumed_unless_a_worker_has_it(program: &Program) {
    let event = json!({ "BookingPaid": { "id": key("x") } });
    program.sql(&format!(
        "BEGIN; INSERT INTO selvedge_outbox (system, entity, key, event, backlog)
         SELECT 'acme.tickets', 'Booking', '1', '{event}', column1 FROM (VALUES (1), (2), (3)) v;
         INSERT INTO selvedge_backlogs SELECT backlog, system, seq, 9000000000000 + seq, 7, 'down' FROM selvedge_outbox;
         INSERT INTO selvedge_leases VALUES ('acme.tickets', 1, 9000000000003, '[[3,3]]'); COMMIT"
    ));
    let listed = program.listed(&["messages"]);
    let listed: Vec<_> = listed.iter().map(|it| json!([it["seq"], it["cause"], it["set_aside"]])).collect();
    assert_eq!(listed, [1, 2, 3].map(|seq| json!([seq, "down", false])));

    for (subcommand, seq) in [("send-again", "1"), ("discard", "2")] {
        assert_refused(program, &[subcommand, "3"], "a worker is sending it");
        program.listed(&[subcommand, seq]);
    }
    assert_eq!(program.event("BookingPaid")["id"], key("x"));
    eventually("only the leased one is left", || program.sql("SELECT seq FROM selvedge_outbox") == [3]);

    // Without a worker, a lease stays after its end.
    program.terminate();
    eventually("the program has ended", || program.has_ended());
    program.sql("BEGIN; UPDATE selvedge_leases SET until = 3; UPDATE selvedge_backlogs SET due = 3; COMMIT");
    program.listed(&["discard", "3"]);
}

#[test]
fn all_messages_of_a_cause_are_sent_again() {
    let program = Program::start(None);
    let event = json!({ "BookingPaid": { "id": key("x") } });
    program.sql(&format!(
        "BEGIN; INSERT INTO selvedge_outbox (system, entity, key, event, backlog)
         SELECT 'acme.tickets', 'Booking', '1', '{event}', column1 FROM (VALUES (1), (2), (3));
         INSERT INTO selvedge_backlogs SELECT seq, system, seq, NULL, 20, 'status 50' || (seq % 2) FROM selvedge_outbox; COMMIT"
    ));

    assert_refused(&program, &["send-again", "--cause", "404"], "no message with this cause");
    assert_eq!(program.listed(&["send-again", "--cause", "501"]), [1, 3].map(|seq| json!({ "seq": seq })));
    eventually("only the other is left", || program.sql("SELECT seq FROM selvedge_outbox") == [2]);
}

#[test]
fn a_file_that_cannot_keep_commands_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let [file, moved] = ["file", "moved"].map(|name| folder.path().join(name));
    let start = |options| Program::start(Some(format!("sqlite:{}{options}", file.display())));
    let health = |program: &Program| program.stranger().get("/health").status;

    let program = start("");
    assert_eq!(health(&start("?mode=ro")), 503);

    fs::rename(&file, &moved).unwrap();
    assert_eq!(health(&program), 503);
    fs::copy(&moved, &file).unwrap();
    assert_eq!(health(&program), 503);
    assert!(program.log().contains("deleted, moved or replaced"), "{}", program.log());

    fs::rename(&moved, &file).unwrap();
    eventually("it is ready again", || health(&program) == 204);

    fs::remove_file(folder.path().join("file-wal")).unwrap();
    assert_eq!(health(&program), 503);
}

#[test]
fn no_command_succeeds_on_a_file_that_is_gone() {
    for name in ["file", "file-wal"] {
        let folder = tempfile::tempdir().unwrap();
        let program = Program::start(Some(format!("sqlite:{}", folder.path().join("file").display())));
        let ann = program.client("a", "ann", "customer");
        program.open_show("a", 9);

        fs::remove_file(folder.path().join(name)).unwrap();
        let answers = std::iter::repeat_with(|| ann.post("/commands/Book", &one_seat("b")));
        let answer = answers.take(20).find(|answer| answer.status != 503).unwrap();

        answer.assert_problem(500, "its log has the cause");
        assert!(program.log().contains(&format!("{name}` was deleted")), "{}", program.log());
    }
}

#[test]
fn the_log_counts_a_flood_of_failures_in_a_few_lines() {
    let mut program = Program::start(None);
    let rows: Vec<_> = (0..300).map(|key| format!("('acme.tickets', 'Show', '{key}', '')")).collect();
    program.sql(&format!("INSERT INTO selvedge_outbox (system, entity, key, event) VALUES {}", rows.join(", ")));
    eventually("all are set aside", || program.metric("messages_set_aside") == Some(300.0));
    program.terminate();
    program.wait();

    let log = program.log();
    let count = |line: &str| line.split_once(" more failures")?.0.rsplit(' ').next()?.parse::<usize>().ok();
    let left_out: usize = log.lines().filter_map(count).sum();
    assert!(left_out > 0, "{log}");
    assert_eq!(log.matches("a message is set aside").count() + left_out, 300);
}
