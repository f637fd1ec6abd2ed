//! Wrong requests and a failing database get a status with the cause, and without internal detail.

use crate::program::{Program, on_both, one_seat};
use selvedge_sql_testing::Server;
use serde_json::json;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;

#[test]
fn wrong_bodies_and_headers_are_refused() {
    let program = Program::start(None);
    program.open_show("a", 9);
    let ann = program.client("a", "ann", "customer");
    let book = |rest: &str| format!(r#"{{"id":{{"name":"b"}},"show":{{"name":"gala"}}{rest}}}"#);
    for (body, status, words) in [
        ("{".to_owned(), 400, "line 1 column 1"),
        ("[".repeat(1000), 400, "recursion"),
        ("[]".to_owned(), 422, "expected a map"),
        (book(""), 422, "seats"),
        (book(r#","seats":11"#), 422, "seats"),
        (book(r#","seats":1e400"#), 400, "number"),
        (book(r#","seats":9223372036854775808"#), 422, "seats"),
        (book(r#","seats":1,"seats":2"#), 422, "twice"),
        (book(r#","seats":1,"seat":2"#), 422, "did you mean `seats`"),
        (book(r#","seats":1,"user":"ben""#), 422, "user"),
        (book(&format!(r#","seats":1,"{}":2"#, "x".repeat(100_000))), 422, "xxx..."),
    ] {
        let answer = ann.post("/commands/Book", &body);
        answer.assert_problem(status, words);
        assert!(answer.body.to_string().len() < 1000);
    }
    let body = one_seat("b");
    ann.with("content-type", "application/json")
        .send("POST", "/commands/Book", b"\"\xff\"")
        .assert_problem(400, "UTF-8");
    let form = ann.with("content-type", "text/plain");
    form.send("POST", "/commands/Book", body.to_string().as_bytes()).assert_problem(415, "application/json");
    let keyed = ann.with("idempotency-key", "k");
    for client in [
        ann.with("idempotency-key", ""),
        ann.with("idempotency-key", &"k".repeat(256)),
        keyed.with("idempotency-key", "l"),
    ] {
        client.post("/commands/Book", &body).assert_problem(400, "Idempotency-Key");
    }
    assert_eq!(ann.rows("/views/MyBookings?").len(), 0);
    assert_eq!(keyed.outcome("Book", &body), "held");
    keyed.post("/commands/Book", &one_seat("other")).assert_problem(422, "belongs to another command");

    // The answer comes before any of the body is sent.
    let mut stream = TcpStream::connect(&program.address).unwrap();
    let head = "POST /commands/Book HTTP/1.1\r\nhost: test\r\nx-tenant: a\r\nx-user: ann\r\nx-role: customer\r\n";
    write!(stream, "{head}content-type: application/json\r\ncontent-length: 1048577\r\n\r\n").unwrap();
    assert!(BufReader::new(stream).lines().next().unwrap().unwrap().starts_with("HTTP/1.1 413"));
}

#[test]
fn wrong_urls_are_refused() {
    let program = Program::start(None);
    program.open_show("a", 9);
    let staff = program.client("a", "boss", "staff");
    for name in ["b", "c"] {
        assert_eq!(program.client("a", "ann", "customer").outcome("Book", &one_seat(name)), "held");
    }
    for (path, words) in [
        ("/views/Bookings?limit=0", "1000"),
        ("/views/Bookings?limit=1001", "1000"),
        ("/views/Bookings?limit=-1", "1000"),
        ("/views/Bookings?limit=1&limit=2", "twice"),
        ("/views/Bookings?shw=gala", "expected `show.name`, `limit`, `cursor`"),
        ("/views/Bookings?show.name=%FF", "UTF-8"),
        ("/views/Bookings?cursor=", "cursor"),
        ("/views/Bookings?cursor=%27%20OR%201%3D1", "cursor"),
        ("/rows/Bookings", "`key.name` is missing"),
        ("/rows/Bookings?key.name=b&limit=1", "expected `key.name`"),
    ] {
        staff.get(path).assert_problem(400, words);
    }
    assert_eq!(staff.get("/views/Bookings?limit=1000").status, 200);
    let cursor = staff.get("/views/Bookings?limit=1").body["next"].as_str().unwrap().to_owned();
    staff.get(&format!("/views/Bookings?show.name=gala&cursor={cursor}")).assert_problem(400, "cursor");
    for (index, digit) in cursor.char_indices().step_by(7) {
        let forged = format!("{}{}{}", &cursor[..index], u8::from(digit == '0'), &cursor[index + 1..]);
        staff.get(&format!("/views/Bookings?cursor={forged}")).assert_problem(400, "cursor");
    }
}

on_both!(text_stays_text_and_what_a_database_refuses_is_the_clients_fault);
fn text_stays_text_and_what_a_database_refuses_is_the_clients_fault(program: &Program) {
    let tenant = "a'; DROP TABLE \"show\"; --";
    program.open_show(tenant, 99);
    let ann = program.client(tenant, "%\\\"", "customer");
    let row = |name: &str| {
        let encoded: String = name.bytes().map(|byte| format!("%{byte:02X}")).collect();
        ann.get(&format!("/rows/MyBookings?key.name={encoded}"))
    };
    let longest = "\u{1f3ab}".repeat(100);
    let names =
        [&longest, "..", "a/b?c=d&e#f", "' OR '1'='1", "$1", "%", "a+b c", "\r\nset-cookie: x", "\u{1f3ab}", "7"];
    for (number, name) in names.into_iter().enumerate() {
        assert_eq!(ann.with("idempotency-key", &format!("'$1\" {number}")).outcome("Book", &one_seat(name)), "held");
        assert_eq!(row(name).body["id"], json!({ "tenant": tenant, "name": name }));
    }
    assert_eq!(ann.rows("/views/MyBookings?").len(), names.len());

    for name in ["", &"a".repeat(101)] {
        ann.post("/commands/Book", &one_seat(name))
            .assert_problem(422, "name`: expected a `Name` of 1 to 100 characters");
    }
    program
        .client(&"a".repeat(65), "ann", "customer")
        .get("/views/MyBookings")
        .assert_problem(400, "1 to 64 characters");

    let answer = ann.post("/commands/Book", &one_seat("a\0b"));
    if program.is_on_postgres() {
        answer.assert_problem(422, "U+0000");
        assert!(!answer.body.to_string().contains("PostgreSQL"));
    } else {
        assert_eq!(answer.status, 200, "{answer:?}");
    }
    let statuses: &[u16] = if program.is_on_postgres() { &[404, 422] } else { &[200] };
    assert!(statuses.contains(&row("a\0b").status));

    program.sql("ALTER TABLE booking RENAME COLUMN refunded TO secret");
    for answer in [ann.post("/commands/Book", &one_seat("b")), row("7")] {
        answer.assert_problem(500, "its log has the cause");
        assert!(!answer.body.to_string().contains("refunded"));
    }
    assert!(program.log().contains("refunded"), "{}", program.log());
}

#[test]
fn a_database_that_is_down_gives_503_until_it_is_back() {
    let Some(mut server) = Server::start() else { return };
    let program = Program::start(Some(server.url()));
    program.open_show("a", 1);
    let ann = program.client("a", "ann", "customer").with("idempotency-key", "k");
    server.while_stopped(|| {
        for answer in [ann.post("/commands/Book", &one_seat("b")), ann.get("/views/Shows"), ann.get("/health")] {
            answer.assert_problem(503, "the database is unavailable");
            assert_eq!(answer.headers["retry-after"], "1");
            assert!(!answer.body.to_string().contains("/tmp"));
        }
    });
    assert_eq!(ann.outcome("Book", &one_seat("b")), "held");
    assert_eq!(program.event("SeatsHeld")["id"]["name"], "b");
    assert_eq!(ann.get("/health").status, 204);
}
