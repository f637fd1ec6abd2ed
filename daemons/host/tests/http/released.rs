//! Stores of earlier versions of `selvedge-host`, served by this one.

use super::client::digest;
use super::place::Place;
use crate::support::update_body;
use selvedge_host::http::ROOT;
use selvedge_host::{Clock, WallClock};
use serde_json::Value;
use std::fs;

const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../released");
const TOKEN: (&str, &str) = ("authorization", "Bearer compat-token-0123456789");

/// Takes the upgrade step that the host names for a file with plain tokens.
fn upgrade_tokens(place: &Place) {
    assert!(place.refused(&[]).contains("replace it by `tokenSha256`"));

    let mut file: Value = serde_json::from_slice(&fs::read(place.path("tokens")).unwrap()).unwrap();
    for principal in file["principals"].as_array_mut().unwrap() {
        let token = principal.as_object_mut().unwrap().remove("token").unwrap();
        principal["tokenSha256"] = digest(token.as_str().unwrap()).into();
    }
    fs::write(place.path("tokens"), file.to_string()).unwrap();
}

#[test]
fn stores_of_earlier_versions_are_served_and_continued() {
    for version in ["0068c49", "format-2"] {
        let stored = |name: &str| fs::read(format!("{RELEASED}/{version}/host/{name}")).unwrap();
        let place = Place::new("true");
        ["store", "tokens", "workers"].into_iter().for_each(|name| fs::write(place.path(name), stored(name)).unwrap());
        upgrade_tokens(&place);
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

#[test]
fn the_store_of_the_second_release_gives_its_saved_answers() {
    let stored = |name: &str| {
        fs::read_to_string(format!("{RELEASED}/30538c1/host/{name}")).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let place = Place::new("true");
    ["tokens", "workers"].into_iter().for_each(|name| fs::write(place.path(name), stored(name)).unwrap());
    upgrade_tokens(&place);
    fs::write(place.path("store"), fs::read(format!("{RELEASED}/30538c1/host/state")).unwrap()).unwrap();
    let (_host, client) = place.start();
    let table = stored("answers.tsv");
    assert_eq!(table.lines().count(), 15);
    for line in table.lines() {
        let [team, path, status, file] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let token = format!("Bearer token-of-{team}-0001");
        let answer = client.send("GET", &format!("{ROOT}{path}"), &[("authorization", &token)], "");
        // The host rightly forgets these when their retention ends.
        let has_expired = ["op-1", "op-2", "op-6", "op-7", "wd-4"].iter().any(|uid| path.ends_with(uid))
            && WallClock::default().now().0
                >= "2026-12-27T18:40:00Z".parse::<jiff::Timestamp>().unwrap().as_millisecond();
        if !(has_expired && answer.status == 404) {
            let saved: Value = serde_json::from_str(&stored(file)).unwrap();
            assert_eq!((answer.status.to_string(), answer.value), (status.to_owned(), saved), "{line}");
        }
    }
}

#[test]
fn every_released_option_is_accepted() {
    selvedge_tests::assert_takes_released_options("selvedge-host", env!("CARGO_BIN_EXE_selvedge-host"));
}
