//! A waiting list, a running total, page cursors, and messages whose sending has failed.

use super::client::{assert_saved_answers, identity_header, receive_events};
use super::{Engine, ScratchDatabase, on_both_engines};
use axum::http::request::Parts;
use selvedge::{ActorOf, Timestamp};
use selvedge_http::{Api, Identity, Problem};
use tickets::{Caller, Command, Tenant, TicketsStore, User};

mod tickets {
    selvedge::lifecycle!(file = "samples/afe964bd/tickets.life");
}

/// 2027-02-01T00:00:00Z in milliseconds, when every pause of a failed message has ended.
const LATER: i64 = 1_801_440_000_000;

on_both_engines!(the_dump_opens_whole);
async fn the_dump_opens_whole(engine: Engine) {
    let stored = ScratchDatabase::restore(engine, "afe964bd").await;
    let db = stored.open::<TicketsStore>().await.with_clock(|| Timestamp::from_millis(LATER));

    let routes = Api::new(db.clone(), identify).router();
    assert_saved_answers(&routes, &stored.file("dumps", ".jsonl")).await;

    let mut events = receive_events(&db).await;
    events.sort();
    assert_eq!(events, ["BookingPaid", "ChargeRequested", "RefundRequested", "SeatsHeld", "SeatsHeld"]);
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
