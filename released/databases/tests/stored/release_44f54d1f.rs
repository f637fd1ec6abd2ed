//! On the dumps of 44f54d1f, its service repeats the saved answers and sends the waiting messages.

use crate::service::Service;
use crate::{restore_sqlite, run_psql};
use selvedge_sql_testing::Server;
use serde_json::{Value, json};

#[tokio::test]
async fn sqlite_opens_whole() {
    let folder = tempfile::tempdir().unwrap();
    let url = restore_sqlite(folder.path(), &[include_str!("../../../44f54d1f/stored/sqlite.sql")]).await;
    assert_continues(&url, include_str!("../../../44f54d1f/stored/sqlite.json"));
}

#[test]
fn postgres_opens_whole() {
    let Some(server) = Server::start() else { return };
    run_psql(&server, "44f54d1f/stored/postgres.sql");
    assert_continues(&server.url(), include_str!("../../../44f54d1f/stored/postgres.json"));
}

fn assert_continues(url: &str, saved: &str) {
    let mut service = Service::start(env!("CARGO_BIN_EXE_service-44f54d1f"), url);

    let answers = ["acme", "bolt"].into_iter().flat_map(requests).map(|request| service.send(&request));
    let answers: Value = answers.map(|answer| json!([answer[0], answer[2]])).collect();
    assert_eq!(answers, saved.parse::<Value>().unwrap());

    // Each tenant has one of each.
    for event in ["SeatsHeld", "ChargeRequested", "BookingPaid", "RefundRequested"].repeat(2) {
        service.take_line(&format!("{{\"{event}\""));
    }
}

/// The requests that filled the database. Each command has an idempotency key, so it gets its first answer again.
fn requests(tenant: &str) -> [Value; 6] {
    let command = |role: &str, name: &str, key: &str, body: Value| {
        let headers = json!({"x-tenant": tenant, "x-user": "ann", "x-role": role, "idempotency-key": key});
        json!({"path": format!("/commands/{name}"), "headers": headers, "body": body})
    };
    let show = json!({"name": "gala"});
    let booking = json!({"name": "Zoë's"});
    [
        command("staff", "OpenShow", "open", json!({"id": show, "capacity": 2, "price": 500})),
        command("customer", "Book", "book", json!({"id": booking, "show": show, "seats": 2})),
        command("customer", "Book", "late", json!({"id": {"name": "late"}, "show": show, "seats": 1})),
        command("customer,staff", "Pay", "\"pay\"", json!({"id": booking})),
        command("staff", "RequestRefund", "refund", json!({"id": {"name": "r"}, "booking": booking, "amount": 200})),
        json!({"path": "/views/Bookings", "headers": {"x-tenant": tenant, "x-user": "ann", "x-role": "staff"}}),
    ]
}
