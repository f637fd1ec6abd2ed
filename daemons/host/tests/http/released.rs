//! Stores of earlier versions of `selvedge-host`, served by this one.

use super::place::Place;
use crate::support::update_body;
use selvedge_host::http::ROOT;
use serde_json::Value;
use std::fs;

const TOKEN: (&str, &str) = ("authorization", "Bearer compat-token-0123456789");

#[test]
fn stores_of_earlier_versions_are_served_and_continued() {
    for version in ["0068c49", "format-2"] {
        let stored = |name: &str| {
            fs::read(format!("{}/../../released/{version}/host/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
        };
        let place = Place::new("true");
        ["store", "tokens", "workers"].into_iter().for_each(|name| fs::write(place.path(name), stored(name)).unwrap());
        let expected: Value = serde_json::from_slice(&stored("expected.json")).unwrap();
        let (_host, client) = place.start();
        let path = format!("{ROOT}/resources/{}", expected["uid"].as_str().unwrap());
        assert_eq!(client.send("GET", &path, &[TOKEN], "").value, expected, "{version}");
        assert_eq!(client.send("POST", "/work/w/http", &[TOKEN], "event").value, "event");
        let headers = [
            TOKEN,
            ("content-type", "application/json"),
            ("idempotency-key", "0123456789abcdef"),
            ("takoform-expected-generation", "2"),
        ];
        let updated = client.send("PUT", &path, &headers, &update_body(&[("v2", 10_000)]));
        assert_eq!((updated.status, &updated.value["generation"]), (200, &3.into()), "{version}: {}", updated.value);
    }
}
