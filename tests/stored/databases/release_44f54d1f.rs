//! Limited texts, the keys of callers with two roles, and unordered and internal messages.

use super::client::{identity_header, receive_events, send};
use super::{Engine, ScratchDatabase, on_both_engines};
use crate::sample_json;
use axum::http::request::Parts;
use selvedge::ActorOf;
use selvedge_http::{Api, Identity, Problem};
use serde_json::{Value, json};
use tickets::{Caller, Command, Tenant, TicketsStore, User};

mod tickets {
    selvedge::lifecycle!(file = "samples/44f54d1f/tickets.life");
}

on_both_engines!(the_dump_opens_whole);
async fn the_dump_opens_whole(engine: Engine) {
    let stored = ScratchDatabase::restore(engine, "44f54d1f").await;
    let db = stored.open::<TicketsStore>().await;
    let routes = Api::new(db.clone(), identify).router();

    let mut answers = Vec::new();
    for request in ["acme", "bolt"].into_iter().flat_map(requests) {
        answers.push(send(&routes, &request).await.status_and_body());
    }
    assert_eq!(json!(answers), sample_json(&stored.file("dumps", ".json")));

    // Each tenant has one of each.
    let mut events = receive_events(&db).await;
    events.sort();
    assert_eq!(events, ["BookingPaid", "ChargeRequested", "RefundRequested", "SeatsHeld"].map(|it| [it; 2]).concat());
}

async fn identify(head: Parts) -> Result<Identity<TicketsStore>, Problem> {
    let tenant = Tenant::new(identity_header(&head, "x-tenant")?)?;
    let user = identity_header(&head, "x-user")?;
    let identity = Identity::new(user, Caller { tenant, user: User::new(user)? });
    identity_header(&head, "x-role")?.split(',').try_fold(identity, |identity, role| match role {
        "customer" => Ok(identity.acting_as(ActorOf::<Command>::Customer)),
        "staff" => Ok(identity.acting_as(ActorOf::<Command>::Staff)),
        _ => Err(Problem::forbidden("the role is unknown")),
    })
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
