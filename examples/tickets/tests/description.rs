//! The program serves the exported `OpenAPI` description, and nothing else.

use crate::program::{Answer, Program, id, key, one_seat};
use selvedge_engine::declaration::Declaration;
use selvedge_spec::export;
use selvedge_spec::ir::System;
use serde_json::{Value, json};
use std::sync::Arc;

fn system() -> Arc<System> {
    Declaration::parse("lifecycle.life", include_str!("../src/lifecycle.life"), false).unwrap().system
}

/// The description for an actor, or the whole one.
pub(crate) fn description(actor: Option<&str>) -> Value {
    actor.map_or_else(|| export::openapi(&system()), |actor| export::openapi_for_actor(&system(), actor)).unwrap()
}

/// Asserts that the description has the status and the media type of an answer, and that the body fits.
fn assert_described(description: &Value, path: &str, method: &str, answer: &Answer) {
    let mut response = &description["paths"][path][method]["responses"][answer.status.to_string()];
    if let Some(place) = response["$ref"].as_str() {
        response = description.pointer(&place[1..]).unwrap();
    }
    let mut schema = response["content"][answer.headers["content-type"].to_str().unwrap()]["schema"].clone();
    assert!(schema.is_object(), "{path} does not describe {answer:?}");
    schema["components"] = description["components"].clone();
    assert!(jsonschema::is_valid(&schema, &answer.body), "{path} does not describe {answer:?}");
}

#[test]
fn each_actor_reaches_exactly_the_paths_of_its_description() {
    let (program, system) = (Program::start(None), system());
    let declared = system.as_declared();
    let commands = declared.commands.iter().map(|it| &it.name);
    let names =
        commands.chain(declared.views.iter().map(|it| &it.name)).chain(declared.entities.iter().map(|it| &it.name));
    let paths: Vec<_> =
        names.flat_map(|name| ["commands", "views", "rows"].map(|it| format!("/{it}/{name}"))).collect();
    let whole = description(None);
    assert!(whole["paths"].as_object().unwrap().keys().all(|path| paths.contains(path)));
    for hidden in ["Expire", "Promote", "ChargeSucceeded", "Take"].map(|name| format!("/commands/{name}")) {
        assert!(paths.contains(&hidden) && whole["paths"].get(&hidden).is_none(), "{hidden}");
    }
    for (actor, count) in [("customer", 7), ("staff", 7)] {
        let (own, client) = (description(Some(actor)), program.client("a", "ann", actor));
        assert_eq!(own["paths"].as_object().unwrap().len(), count);
        for (path, method) in paths.iter().flat_map(|path| [(path, "get"), (path, "post")]) {
            let send = |client: &crate::program::Client<'_>| {
                if method == "get" { client.get(path) } else { client.post(path, &"{}") }
            };
            let answer = send(&client);
            if whole["paths"].get(path).is_none() {
                answer.assert_problem(404, "name");
            } else if whole["paths"][path].get(method).is_none() {
                answer.assert_problem(405, "use");
                assert!(answer.headers.contains_key("allow"));
            } else {
                assert_eq!(answer.status == 403, own["paths"].get(path).is_none(), "{actor} {path} {answer:?}");
                assert!([200, 400, 403, 422].contains(&answer.status), "{actor} {path} {answer:?}");
                let unknown = send(&program.stranger());
                unknown.assert_problem(401, "credentials");
                assert_eq!(unknown.headers["www-authenticate"], "Gateway");
                for status in [answer.status, unknown.status] {
                    assert!(whole["paths"][path][method]["responses"].get(status.to_string()).is_some());
                }
            }
        }
    }
}

#[test]
fn the_answers_in_the_life_of_a_booking_fit_the_description_of_a_customer() {
    let (program, description) = (Program::start(None), description(Some("customer")));
    program.open_show("a", 1);
    let ann = program.client("a", "ann", "customer");
    let post = |path, inputs: Value| assert_described(&description, path, "post", &ann.post(path, &inputs));
    let get = |path, query| assert_described(&description, path, "get", &ann.get(&format!("{path}?{query}")));
    post("/commands/Book", one_seat("b"));
    post("/commands/Book", one_seat("too many"));
    post("/commands/Book", json!([]));
    get("/rows/MyBookings", "key.name=b");
    post("/commands/Pay", id("b"));
    assert_eq!(program.webhook("ChargeSucceeded", &json!({ "charge": key("c"), "booking": key("b") })), "paid");
    get("/views/MyBookings", "limit=1");
    get("/views/Shows", "");
}

#[test]
fn requests_lack_supplied_values_and_rows_narrow_by_state() {
    let description = description(Some("customer"));
    let schemas = &description["components"]["schemas"];
    let members = |name: &str| schemas[name]["properties"].as_object().unwrap().keys().cloned().collect::<Vec<_>>();
    assert_eq!(members("request.BookingId"), ["name"]);
    assert!(members("type.BookingId").contains(&"tenant".to_owned()));
    assert!(
        members("inputs.Book").contains(&"seats".to_owned()) && !members("inputs.Book").contains(&"user".to_owned())
    );
    assert!(schemas["view.MyBookings.Paid"]["required"].as_array().unwrap().contains(&json!("charge")));
    assert!(!members("view.MyBookings.Held").contains(&"charge".to_owned()));
    assert_eq!(schemas["view.Shows.OnSale"]["properties"]["state"], json!({ "const": "OnSale" }));
    assert!(schemas.get("view.Shows.Closed").is_none(), "the filter of the view excludes this state");
    assert_eq!(schemas["outcome.Book.sold_out"]["properties"]["outcome"], json!({ "const": "sold_out" }));
    for word in ["RequestRefund", "RefundId", "view.Bookings", "Promote"] {
        assert!(!description.to_string().contains(word), "{word}");
    }
    let refused = export::openapi_for_actor(&system(), "stuff").unwrap_err().to_string();
    assert!(refused.ends_with("no actor is called `stuff`: choose one of `customer`, `staff`"), "{refused}");
}
