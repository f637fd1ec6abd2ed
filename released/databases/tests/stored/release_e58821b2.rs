//! The dumps of e58821b2 open whole, its schemas make new databases, and its service gives the saved answers.

use crate::{restore_sqlite, run, run_psql};
use selvedge_sql_testing::Server;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use ureq::http::Request;

const PROGRAM: &str = env!("CARGO_BIN_EXE_programs-e58821b2");
const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../e58821b2/stored");
const SQLITE_DUMP: &str = include_str!("../../../e58821b2/stored/sqlite.sql");

#[tokio::test]
async fn sqlite_opens_whole() {
    let folder = tempfile::tempdir().unwrap();
    let url = restore_sqlite(folder.path(), &[SQLITE_DUMP]).await;
    run(PROGRAM, &["read", &url, STORED]);
}

#[test]
fn postgres_opens_whole() {
    let Some(server) = Server::start() else { return };
    run_psql(&server, "e58821b2/stored/postgres.sql");
    run(PROGRAM, &["read", &server.url(), STORED]);
}

#[test]
fn the_saved_schemas_make_new_databases() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_str().unwrap();
    run(PROGRAM, &["write", &format!("sqlite:{path}/new.db"), path]);

    let Some(server) = Server::start() else { return };
    run(PROGRAM, &["write", &server.url(), path]);
}

/// A process that is killed when this is dropped.
struct Service(Child);

impl Drop for Service {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

/// The service has the real clock, so no request reads a row that a timer changes.
#[tokio::test]
async fn each_request_gets_the_saved_answer() {
    let folder = tempfile::tempdir().unwrap();
    let url = restore_sqlite(folder.path(), &[SQLITE_DUMP]).await;

    let mut command = Command::new(PROGRAM);
    command.env_clear().env("DATABASE_URL", url).env("ADDRESS", "127.0.0.1:0");
    let mut service = Service(command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap());
    let mut printed = BufReader::new(service.0.stdout.take().unwrap()).lines().map(Result::unwrap);
    let address = printed.find_map(|line| line.strip_prefix("listening on ").map(str::to_owned)).expect("it starts");

    for line in include_str!("../../../e58821b2/requests.jsonl").lines() {
        let saved: Value = line.parse().unwrap();
        let expected = json!([saved["status"], saved["type"], without_detail(saved["answer"].clone())]);
        assert_eq!(send(&address, &saved), expected, "{}", saved["about"]);
    }
}

/// Sends a saved request. Returns the status, the content type and the answer.
fn send(address: &str, saved: &Value) -> Value {
    let mut request = Request::builder().uri(format!("{address}{}", saved["path"].as_str().unwrap()));
    for (name, value) in saved["headers"].as_object().unwrap() {
        request = request.header(name, value.as_str().unwrap());
    }

    let agent = ureq::Agent::config_builder().proxy(None).http_status_as_error(false).build().new_agent();
    let sent = if let Some(body) = saved.get("body") {
        agent.run(request.method("POST").header("content-type", "application/json").body(body.to_string()).unwrap())
    } else {
        agent.run(request.body(()).unwrap())
    };

    let mut response = sent.unwrap();
    let text = response.body_mut().read_to_string().unwrap();
    let answer = if text.is_empty() { Value::Null } else { text.parse().unwrap() };
    let content_type = response.headers().get("content-type").map_or("", |value| value.to_str().unwrap());
    json!([response.status().as_u16(), content_type, without_detail(answer)])
}

/// The `detail` of a problem is for people, and may be reworded.
fn without_detail(mut answer: Value) -> Value {
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("detail");
    }
    answer
}
