//! Bookings under racing clients, timers, and the end of the program.

use crate::program::{Program, command, id, key, on_both, one_seat};
use selvedge::storage::{Persistent, RowFilter};
use selvedge_example_tickets::TicketsStore;
use serde_json::json;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::sync::Barrier;

/// Starts 32 clients at once, and counts their outcomes.
fn race(client: impl Fn(usize) -> String + Sync) -> Vec<(String, usize)> {
    let (start, client, mut counts) = (&Barrier::new(32), &client, BTreeMap::new());
    std::thread::scope(|scope| {
        let run = |number| {
            scope.spawn(move || {
                start.wait();
                client(number)
            })
        };
        for thread in (0..32).map(run).collect::<Vec<_>>() {
            *counts.entry(thread.join().unwrap()).or_default() += 1;
        }
    });
    counts.into_iter().collect()
}

fn counts<const N: usize>(counts: [(&str, usize); N]) -> Vec<(String, usize)> {
    counts.map(|(outcome, count)| (outcome.to_owned(), count)).into()
}

on_both!(of_32_racing_clients_one_gets_the_last_seat_one_charge_pays_and_three_refunds_pass);
fn of_32_racing_clients_one_gets_the_last_seat_one_charge_pays_and_three_refunds_pass(program: &Program) {
    program.open_show("a", 3);
    let (ann, staff) = (program.client("a", "ann", "customer"), program.client("a", "boss", "staff"));
    let two_seats = json!({ "id": { "name": "b" }, "show": { "name": "gala" }, "seats": 2 });
    assert_eq!(race(|_| ann.with("idempotency-key", "k").outcome("Book", &two_seats)), counts([("held", 32)]));
    let book = |n: usize| program.client("a", &n.to_string(), "customer").outcome("Book", &one_seat(&n.to_string()));
    assert_eq!(race(book), counts([("held", 1), ("sold_out", 31)]));
    assert_eq!(staff.rows("/views/Bookings?").len(), 2);

    assert_eq!(ann.outcome("Pay", &id("b")), "started");
    assert_eq!(program.event("ChargeRequested"), json!({ "id": key("b"), "amount": 1000 }));
    let charge = |name: &str| program.webhook("ChargeSucceeded", &json!({ "charge": key(name), "booking": key("b") }));
    assert_eq!(race(|n| charge(&n.to_string())), counts([("paid", 1), ("stray", 31)]));
    assert_eq!(race(|_| charge("again")), counts([("duplicate", 31), ("stray", 1)]));

    let refund = |name: &str, amount: u32| {
        let inputs = json!({ "id": { "name": name }, "booking": { "name": "b" }, "amount": amount });
        staff.outcome("RequestRefund", &inputs)
    };
    assert_eq!(race(|n| refund(&n.to_string(), 300)), counts([("requested", 3), ("too_much", 29)]));
    assert_eq!(refund("rest", 100), "requested");
    let answer = || {
        let id = program.event("RefundRequested")["id"].take();
        program.webhook("RefundAnswered", &json!({ "id": id, "ok": true }))
    };
    assert_eq!([answer(), answer(), answer(), answer()], ["done", "done", "done", "last"]);
    let booking = ann.get("/rows/MyBookings?key.name=b").body;
    assert_eq!((&booking["state"], &booking["refunded"]), (&json!("Refunded"), &json!(1000)));
    assert_eq!(program.sql("SELECT sold FROM show"), [1]);
}

on_both!(an_expired_hold_goes_to_the_waiting_list_and_its_late_charge_is_voided);
fn an_expired_hold_goes_to_the_waiting_list_and_its_late_charge_is_voided(program: &Program) {
    const PAST: &str = "'2020-01-01T00:00:00.000000000Z'";
    program.open_show("a", 1);
    let (ann, ben) = (program.client("a", "ann", "customer"), program.client("a", "ben", "customer"));
    assert_eq!([ann.outcome("Book", &one_seat("first")), ann.outcome("Pay", &id("first"))], ["held", "started"]);
    assert_eq!(program.event("SeatsHeld")["id"], key("first"));
    assert_eq!(ben.outcome("Book", &one_seat("second")), "sold_out");
    assert_eq!(ben.outcome("JoinWaitingList", &one_seat("second")), "first");
    assert_eq!(ben.get("/rows/MyBookings?key.name=second").status, 404);

    // Timers are computed from the rows, so this stands for the passing of time.
    program.sql(&format!("UPDATE booking SET expires_at = {PAST}"));
    assert_eq!(program.event("BookingExpired")["id"], key("first"));
    program.sql(&format!("UPDATE wait SET look_at = {PAST}"));
    assert_eq!(program.event("SeatsHeld")["id"], key("second"));
    assert_eq!(ben.get("/rows/MyBookings?key.name=second").body["state"], "Held");
    assert_eq!(program.sql("SELECT sold FROM show"), [1]);

    let late = json!({ "charge": key("late"), "booking": key("first") });
    assert_eq!(program.webhook("ChargeSucceeded", &late), "stray");
    assert_eq!(program.event("ChargeToVoid")["charge"], key("late"));
}

/// Those sets are the last place of one waiting list, and the refunds of one booking.
#[test]
fn commands_read_only_keys_and_sets_that_do_not_grow_with_a_show() {
    let layout = TicketsStore::layout();
    for read in layout.commands.iter().flat_map(|command| command.reads) {
        let table = &layout.tables[read.table];
        let RowFilter::Equal(column, _) = read.filter else { panic!("a command reads all of {}", table.name) };
        let set = (table.name, table.columns[column].name, read.states);
        assert!(column == 0 || matches!(set, ("wait", "show", ["Last"]) | ("refund", "booking", _)), "{set:?}");
    }
}

#[test]
fn a_request_is_a_repeat_only_with_the_same_owner_and_inputs() {
    let program = Program::start(None);
    let ann = program.client("a", "ann", "customer,staff");
    let ben = program.client("a", "ben", "customer");
    let refund = json!({ "id": { "name": "r" }, "booking": { "name": "b" }, "amount": 1 });
    program.open_show("a", 1);
    assert_eq!([ann.outcome("Book", &one_seat("b")), ann.outcome("Pay", &id("b"))], ["held", "started"]);
    assert_eq!(program.webhook("ChargeSucceeded", &json!({ "charge": key("c"), "booking": key("b") })), "paid");
    assert_eq!(ann.outcome("RequestRefund", &refund), "requested");
    assert_eq!(ann.outcome("JoinWaitingList", &one_seat("w")), "first");

    for (command, inputs, repeat) in [
        ("OpenShow", json!({ "id": { "name": "gala" }, "capacity": 1, "price": 500 }), "known"),
        ("Book", one_seat("b"), "again"),
        ("JoinWaitingList", one_seat("w"), "again"),
        ("JoinWaitingList", one_seat("b"), "booked"),
        ("RequestRefund", refund, "again"),
    ] {
        assert_eq!(ann.outcome(command, &inputs), repeat);
        for (name, value) in inputs.as_object().unwrap().iter().filter(|(name, _)| *name != "id") {
            let mut changed = inputs.clone();
            changed[name] = if value.is_number() { json!(2) } else { json!({ "name": "other" }) };
            assert_eq!(ann.outcome(command, &changed), "taken", "{command} {changed}");
        }
        if matches!(command, "Book" | "JoinWaitingList") {
            assert_eq!(ben.outcome(command, &inputs), "taken", "{command} {inputs}");
        }
    }
}

#[test]
fn a_request_that_is_open_at_the_signal_is_answered() {
    let mut program = Program::start(None);
    program.open_show("a", 1);
    assert_eq!(program.stranger().get("/health").status, 204);
    let body = one_seat("b").to_string();
    let mut open = BufReader::new(TcpStream::connect(&program.address).unwrap());
    let head = "POST /commands/Book HTTP/1.1\r\nhost: test\r\nx-tenant: a\r\nx-user: ann\r\nx-role: customer\r\n\
                content-type: application/json\r\nexpect: 100-continue";
    write!(open.get_mut(), "{head}\r\ncontent-length: {}\r\n\r\n", body.len()).unwrap();
    let mut response = String::new();
    open.read_line(&mut response).unwrap();
    assert_eq!(response, "HTTP/1.1 100 Continue\r\n");

    program.terminate();
    while TcpStream::connect(&program.address).is_ok() {
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
    open.get_mut().write_all(body.as_bytes()).unwrap();
    open.read_to_string(&mut response).unwrap();
    assert!(response.contains("200 OK") && response.contains("\"held\""), "{response}");
    assert!(program.wait().success(), "{}", program.log());
    assert!(!program.log().contains("not finished"), "{}", program.log());
}

#[test]
fn a_program_that_cannot_start_says_why_and_prints_no_password() {
    let folder = tempfile::tempdir().unwrap();
    let no_server = format!("postgres://ann:secret@localhost/db?host={}", folder.path().display());
    for (variable, value, words) in [
        ("DATABASE_URL", "mysql://ann:secret@localhost/db", "must start with `postgres:` or `sqlite:`"),
        ("DATABASE_URL", &no_server, "cannot connect to the database"),
        ("DATABASE_URL", "sqlite:no/such/folder.db", "cannot connect to the database"),
        ("SELVEDGE_POOL_SIZE", "0", "such as 16"),
        ("SELVEDGE_POOL_WAIT_MS", "2s", "such as 2000"),
        ("ADDRESS", "no port", "cannot listen on `no port`"),
        ("METRICS_ADDRESS", "no port", "`METRICS_ADDRESS` chooses another"),
    ] {
        let output = command(folder.path()).env(variable, value).output().unwrap();
        let message = String::from_utf8(output.stderr).unwrap();
        assert!(!output.status.success() && message.contains(words) && !message.contains("secret"), "{message}");
    }
}

#[test]
fn the_program_has_at_most_60_lines() {
    assert!([include_str!("../src/lib.rs"), include_str!("../src/main.rs")].concat().lines().count() <= 60);
}
