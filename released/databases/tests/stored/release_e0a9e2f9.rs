//! On the dumps of e0a9e2f9, its service repeats the saved answers, refuses erased keys, and goes on erasing and expiring.

use crate::service::Service;
use crate::{restore_sqlite, run_psql};
use selvedge_sql_testing::Server;
use selvedge_tests::{Ran, command};
use serde_json::{Value, json};
use std::time::{Duration, Instant};

const PROGRAM: &str = env!("CARGO_BIN_EXE_service-e0a9e2f9");

#[tokio::test]
async fn sqlite_opens_whole() {
    let folder = tempfile::tempdir().unwrap();
    let url = restore_sqlite(folder.path(), &[include_str!("../../../e0a9e2f9/stored/sqlite.sql")]).await;
    assert_continues(&url, include_str!("../../../e0a9e2f9/stored/sqlite.json"));
}

#[test]
fn postgres_opens_whole() {
    let Some(server) = Server::start() else { return };
    run_psql(&server, "e0a9e2f9/stored/postgres.sql");
    assert_continues(&server.url(), include_str!("../../../e0a9e2f9/stored/postgres.json"));
}

fn assert_continues(url: &str, saved: &str) {
    let saved: Value = saved.parse().unwrap();
    let desk = Desk { service: Service::start(PROGRAM, url), url };
    assert_eq!(desk.answers(), saved["answers"]);
    // The first key is erased and hidden, the second only erased.
    assert_eq!([&desk.file("hidden", 4)[0], &desk.file("erased", 5)[0]], [422, 422]);

    assert_eq!([&desk.file("kept", 6)[0], &desk.write(13, 1)[0]], [409, 200]);
    let page = desk.get("kept", &format!("/views/MyNotes?cursor={}", saved["cursor"].as_str().unwrap()));
    let ranks: Vec<&Value> = page[1]["rows"].as_array().unwrap().iter().map(|row| &row["rank"]).collect();
    assert_eq!(ranks, [1, 2]);

    assert_eq!(desk.operate(&["erase", "Ticket", &ticket(2).to_string()])[0]["requests"], 1);
    assert_eq!(desk.operate(&["erase-callers"])[0]["requests"], 2);
    assert_eq!([&desk.file("kept", 2)[0], &desk.file("erased", 5)[0]], [422, 422]);
    drop(desk);

    let desk = Desk { service: Service::start_with(PROGRAM, url, &[("HISTORY_SECONDS", "1")]), url };
    let started = Instant::now();
    while !desk.history(3).is_empty() {
        assert!(started.elapsed() < Duration::from_mins(2), "the history does not expire");
        std::thread::sleep(Duration::from_millis(100));
    }
}

fn ticket(number: u8) -> Value {
    json!({"queue": "café", "number": number})
}

/// The running service. Its methods return a status with its answer.
struct Desk<'a> {
    service: Service,
    url: &'a str,
}

impl Desk<'_> {
    /// The answers to the requests that filled the database, the view for two users, and the history of each ticket.
    fn answers(&self) -> Value {
        let filed = [1, 2, 3].map(|number| self.file("kept", number));
        let written = [(10, 1), (11, 1), (12, 9)].map(|(note, number)| self.write(note, number));
        let [own_notes, other_notes] = ["kept", "other"].map(|user| self.get(user, "/views/MyNotes"));
        let histories: Vec<_> = (0..6).map(|number| self.history(number)).collect();
        let replies = [filed, written].concat();
        json!([replies, own_notes, other_notes, histories])
    }

    fn file(&self, user: &str, number: u8) -> Value {
        let headers = json!({"x-user": user, "idempotency-key": format!("file-{number}")});
        self.send(&json!({"path": "/commands/File", "headers": headers, "body": {"id": ticket(number)}}))
    }

    fn write(&self, note: u8, number: u8) -> Value {
        let headers = json!({"x-user": "kept", "idempotency-key": format!("write-{note}")});
        let id = format!("00000000-0000-4000-8000-{note:012x}");
        let body = json!({"id": id, "queue": "café", "number": number, "hours": 0.1 + 0.2});
        self.send(&json!({"path": "/commands/Write", "headers": headers, "body": body}))
    }

    fn get(&self, user: &str, path: &str) -> Value {
        self.send(&json!({"path": path, "headers": {"x-user": user}}))
    }

    fn send(&self, request: &Value) -> Value {
        let answer = self.service.send(request);
        json!([answer[0], answer[2]])
    }

    fn history(&self, number: u8) -> Vec<Value> {
        let entries = self.operate(&["history", "Ticket", &ticket(number).to_string()]);
        entries.iter().map(|entry| json!([entry["seq"], entry["command"], entry["reply"]])).collect()
    }

    /// Runs a subcommand of the program, and returns the objects that it prints.
    fn operate(&self, arguments: &[&str]) -> Vec<Value> {
        let ran = Ran::of(command(PROGRAM).env_clear().env("DATABASE_URL", self.url).args(arguments));
        ran.out.lines().map(|line| line.parse().unwrap()).collect()
    }
}
