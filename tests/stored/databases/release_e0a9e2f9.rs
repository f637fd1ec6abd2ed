//! Erased and hidden keys, a history whose start has expired, Rust types, and a view with a join.

use super::client::{Answer, identity_header, send};
use super::{Engine, ScratchDatabase, on_both_engines};
use crate::sample_json;
use axum::Router;
use axum::http::request::Parts;
use desk::{Caller, DeskStore};
use selvedge_http::{AnyDatabase, Api, Identity, Problem};
use serde_json::{Value, json};
use std::time::Duration;

mod desk {
    selvedge::lifecycle!(file = "samples/e0a9e2f9/desk.life");
}

on_both_engines!(the_dump_opens_whole);
async fn the_dump_opens_whole(engine: Engine) {
    let stored = ScratchDatabase::restore(engine, "e0a9e2f9").await;
    let db = stored.open::<DeskStore>().await.with_history();
    let desk = Desk { routes: Api::new(db.clone(), identify).router(), db };

    let saved = sample_json(&stored.file("dumps", ".json"));
    assert_eq!(desk.answers().await, saved["answers"]);
    assert_eq!(desk.file("hidden", 4).await.status, 422, "a key that is erased and hidden");
    assert_eq!(desk.file("erased", 5).await.status, 422, "a key that is only erased");

    assert_eq!(desk.file("kept", 6).await.status, 409);
    assert_eq!(desk.write(13, 1).await.status, 200);
    let page = desk.get("kept", &format!("/views/MyNotes?cursor={}", saved["cursor"].as_str().unwrap())).await;
    let ranks: Vec<&Value> = page.body["rows"].as_array().unwrap().iter().map(|row| &row["rank"]).collect();
    assert_eq!(ranks, [1, 2]);

    assert_eq!(desk.db.erase("Ticket", &ticket(2)).await.unwrap().requests, 1);
    assert_eq!(desk.file("kept", 2).await.status, 422);
    assert_eq!(desk.file("erased", 5).await.status, 422);

    desk.db.expire_history(Duration::ZERO).await.unwrap();
    assert_eq!(desk.history(3).await, [Value::Null; 0]);
}

async fn identify(head: Parts) -> Result<Identity<DeskStore>, Problem> {
    let user = identity_header(&head, "x-user")?;
    Ok(Identity::new(user, Caller { user: user.to_owned() }))
}

fn ticket(number: u8) -> Value {
    json!({"queue": "café", "number": number})
}

struct Desk {
    db: AnyDatabase<DeskStore>,
    routes: Router,
}

impl Desk {
    /// The answers to the requests that filled the database, the view for two users, and the history of each ticket.
    async fn answers(&self) -> Value {
        let mut replies = Vec::new();
        for number in [1, 2, 3] {
            replies.push(self.file("kept", number).await.status_and_body());
        }
        for (note, number) in [(10, 1), (11, 1), (12, 9)] {
            replies.push(self.write(note, number).await.status_and_body());
        }

        let own_notes = self.get("kept", "/views/MyNotes").await.status_and_body();
        let other_notes = self.get("other", "/views/MyNotes").await.status_and_body();

        let mut histories = Vec::new();
        for number in 0..6 {
            histories.push(self.history(number).await);
        }
        json!([replies, own_notes, other_notes, histories])
    }

    async fn file(&self, user: &str, number: u8) -> Answer {
        let headers = json!({"x-user": user, "idempotency-key": format!("file-{number}")});
        send(&self.routes, &json!({"path": "/commands/File", "headers": headers, "body": {"id": ticket(number)}})).await
    }

    async fn write(&self, note: u8, number: u8) -> Answer {
        let headers = json!({"x-user": "kept", "idempotency-key": format!("write-{note}")});
        let id = format!("00000000-0000-4000-8000-{note:012x}");
        let body = json!({"id": id, "queue": "café", "number": number, "hours": 0.1 + 0.2});
        send(&self.routes, &json!({"path": "/commands/Write", "headers": headers, "body": body})).await
    }

    async fn get(&self, user: &str, path: &str) -> Answer {
        send(&self.routes, &json!({"path": path, "headers": {"x-user": user}})).await
    }

    async fn history(&self, number: u8) -> Vec<Value> {
        let key = ticket(number);
        let mut entries = Vec::new();
        let mut found = |entry: Value| entries.push(json!([entry["seq"], entry["command"], entry["reply"]]));
        match &self.db {
            AnyDatabase::Postgres(db) => db.search_history("Ticket", &key, &mut found).await.unwrap(),
            AnyDatabase::Sqlite(db) => db.search_history("Ticket", &key, &mut found).await.unwrap(),
            _ => unreachable!("there are two engines"),
        };
        entries
    }
}
