//! Commands and views with several actors after `by`.

use super::RENTALS;
use super::rentals::{Caller, Command, RentalsStore, Tenant};
use crate::support::{declare, in_memory, open};
use axum::body::Body;
use axum::http::Request;
use axum::http::request::Parts;
use selvedge::{ActorOf, Authorize, serve};
use selvedge_http::{Api, Identity, Problem};
use selvedge_spec::export::openapi_for_actor;
use selvedge_spec::print::Printer;
use serde_json::json;
use tower::ServiceExt;

type Actor = ActorOf<Command>;

fn caller() -> Caller {
    Caller { tenant: Tenant::new("a") }
}

async fn identify(head: Parts) -> Result<Identity<RentalsStore>, Problem> {
    let roles = head.extensions.get::<Vec<Actor>>().ok_or_else(|| Problem::unauthorized("Bearer"))?;
    Ok(roles.iter().copied().fold(Identity::new("ann", caller()), Identity::acting_as))
}

#[tokio::test]
async fn the_router_admits_each_listed_actor_and_no_other() {
    let router = Api::new(open::<RentalsStore, _>(&in_memory().await, RENTALS).await, identify).router();

    for (roles, status) in [
        (vec![Actor::Agent], 200),
        (vec![Actor::Manager], 200),
        (vec![Actor::Agent, Actor::Renter], 200),
        (vec![Actor::Renter], 403),
        (vec![], 403),
    ] {
        let command = Request::post("/commands/Offer").header("content-type", "application/json");
        let view = Request::get("/views/Calendar?starts=2030-01-01T00:00:00Z&ends=2030-01-08T00:00:00Z");
        for (request, body) in [(command, r#"{"id":{"number":1},"rate":1}"#), (view, "")] {
            let request = request.extension(roles.clone()).body(Body::from(body)).unwrap();
            let response = axum::Router::oneshot(router.clone(), request).await.unwrap();
            assert_eq!(response.status(), status, "{roles:?} {body}");
        }
    }
}

#[test]
fn the_command_and_the_description_admit_the_same() {
    let system = declare(RENTALS).system;
    let offer =
        serve::command::<RentalsStore>(&caller(), "Offer", json!({ "id": { "number": 1 }, "rate": 1 })).unwrap();
    assert_eq!(offer.actor(), Some(Actor::Manager));

    for (actor, is_listed) in [(Actor::Agent, true), (Actor::Manager, true), (Actor::Renter, false)] {
        assert_eq!(offer.clone().issued_by(actor).is_ok(), is_listed);

        let paths = &openapi_for_actor(&system, &actor.to_string()).unwrap()["paths"];
        assert_eq!(paths["/commands/Offer"]["post"]["x-actors"] == json!(["manager", "agent"]), is_listed);
        assert_eq!(paths.get("/views/Calendar").is_some(), is_listed);
    }
    assert!(openapi_for_actor(&system, "manager, agent").is_err());
}

#[test]
fn a_command_has_the_worst_clock_of_its_actors() {
    let system = declare(
        "context clocks {
            actor a; actor b; actor c;
            entity Note { key id: Int; at: Timestamp; states initial final Kept; }
            command Add(id: Int) on Note[id] by a, b, c {
                added when absent => create, set { at = now };
                again otherwise => keep;
            }
            bound small { Note: 1; a.skew: 1s; b.skew: 2s; }
        }",
    )
    .system;

    let bound = &system.bounds[0];
    assert_eq!(bound.skew_of(&system.commands[0].by), 2000);
    assert_eq!(Printer::new(&system).assumptions(bound), ["a.skew: 1s", "b.skew: 2s"]);
}
