//! An operator erases the copies of a row's commands.

use crate::program::{Program, eventually, key, on_both, one_seat};
use serde_json::json;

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

    for hidden in [1, 0] {
        for key in ["forgotten", "\"forgotten\""] {
            book("forgotten", key).post("/commands/Book", &one_seat("b")).assert_problem(422, "erased");
        }
        assert_eq!(program.listed(&["erase-callers"]), [json!({ "requests": hidden })]);
    }

    let dump = program.dump();
    assert!(!dump.contains("forgotten") && dump.contains("remembered"), "{dump}");
    assert_eq!(book("remembered", "k").outcome("Book", &one_seat("other")), "held");
    assert_eq!(program.listed(&["erase", "Booking", &key("other").to_string()])[0]["requests"], 1);
    assert_eq!(book("another", "forgotten").outcome("Book", &one_seat("b")), "held");
}
