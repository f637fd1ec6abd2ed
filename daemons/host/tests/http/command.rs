//! The command `selvedge-host` from its users' view.

use super::client::{Client, until};
use super::place::Place;
use crate::support::{alive, create_body, spec};
use rustix::process::Signal;
use std::fs::{self, Permissions};
use std::io::{BufRead, BufReader, Read};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Stdio;

pub(crate) fn created(client: &Client) {
    let created = client.create("create", &create_body("main", &spec(&[("v1", 5_000), ("v2", 5_000)])));
    assert_eq!((created.status, created.value["status"].as_str()), (200, Some("succeeded")), "{}", created.value);
}

#[test]
fn the_help_text_is_current() {
    let help = Place::new("true").command(&["--help"]).stdin(Stdio::null()).env_remove("COLUMNS").output().unwrap();
    let help = String::from_utf8(help.stdout).unwrap();
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/http/help.txt");
    selvedge_tests::assert_expected(path, &help);
}

#[test]
fn errors_at_the_start_contain_a_remedy() {
    let place = Place::new("true");
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().to_string();
    let cases: &[(&[&str], &str)] = &[
        (&["--listen", &port], "Address already in use"),
        (
            &["--listen", "0.0.0.0:0"],
            "0.0.0.0:0 can be reached from other machines, unencrypted: add --allow-remote to permit it",
        ),
        (&["--token-file", "nowhere"], "nowhere: No such file or directory"),
        (&["--token-file", "workers"], "workers can be read by others (mode 644): chmod 600 it"),
        (&["--workers", "tokens"], "tokens: at `principals`: unknown key"),
        (&["--store", "tokens"], "tokens: the journal: "),
        (&["--store", "nowhere/store"], "nowhere/store: the journal: No such file or directory"),
    ];
    fs::set_permissions(place.path("workers"), Permissions::from_mode(0o644)).unwrap();
    for (arguments, expected) in cases {
        let said = place.refused(arguments);
        assert!(said.contains("ERROR ended error=") && said.contains(expected), "{arguments:?}: {said}");
    }
    let (first, _) = place.start();
    let said = place.refused(&[]);
    assert!(said.contains("store: the journal: Database already open"), "{said}");
    first.kill();
}

#[test]
fn a_host_answers_open_requests_before_it_exits() {
    let place = Place::new("echo begun; read word; until [ -e go ]; do sleep 0.01; done; echo ended");
    let (mut child, client) = place.start();
    created(&client);
    let mut answer = BufReader::new(client.begin("w", "word\n").into_body().into_reader());
    let mut said = String::new();
    answer.read_line(&mut said).unwrap();
    child.signal(Signal::TERM);
    until("nothing new is taken", || {
        std::net::TcpStream::connect(client.origin.trim_start_matches("http://")).is_err().then_some(())
    });
    fs::write(place.path("go"), "").unwrap();
    answer.read_to_string(&mut said).unwrap();
    assert_eq!(said, "begun\nended\n");
    assert!(child.0.wait().unwrap().success());
}

#[test]
fn wd_55_the_next_host_finds_and_stops_the_work_of_a_killed_one() {
    let place = Place::new("trap '' TERM; echo $$; while :; do sleep 0.1; done");
    let (child, client) = place.start();
    created(&client);
    let mut answer = BufReader::new(client.begin("w", "").into_body().into_reader());
    let mut line = String::new();
    answer.read_line(&mut line).unwrap();
    let process = PathBuf::from(format!("/proc/{}", line.trim()));
    child.kill();
    assert!(alive(&process), "it outlives the host");
    let (child, client) = place.start();
    assert_eq!(client.get("/resources/wd-1").value["phase"], "idle");
    created(&client);
    let deletion = client.delete("wd-1", "delete", 1);
    assert_eq!(deletion.status, 202, "what runs is asked after");
    assert_eq!(client.settled(&deletion)["status"], "succeeded");
    assert!(!alive(&process), "it heeded no signal, and was ended by force");
    child.kill();
}

#[test]
fn wd_36_a_version_removed_from_the_file_gets_no_work() {
    let place = Place::new("echo");
    let (child, client) = place.start();
    created(&client);
    child.kill();
    fs::write(place.path("workers"), r#"{ "workers": [] }"#).unwrap();
    let (child, client) = place.start();
    assert_eq!(client.get("/resources/wd-1").value["observed"]["ready"], false);
    assert_eq!(client.send("POST", "/work/w/http", &[], "").refusal(), (503, "unavailable"));
    child.kill();
}
