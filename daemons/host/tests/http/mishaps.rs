//! Mistakes of operators and clients that must cost neither data nor another tenant's service.

use super::client::{ANN, BOB, Client, digest, tokens, until};
use super::place::{FORM, Place, Running, version};
use crate::support::{alive, create_body, spec};
use rustix::process::Signal;
use selvedge_host::MOST_CONTEXTS;
use serde_json::json;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::PathBuf;

/// A host whose Worker `w` runs a shell script.
fn deployed(program: &str, more: &str) -> (Place, Running, Client) {
    let place = Place::new(program);
    place.write_workers(&[version("v1", program, more)], "");
    let (host, client) = place.start();
    assert_eq!(client.create("create", &create_body("main", &spec(&[("v1", 10_000)]))).status, 200);
    (place, host, client)
}

/// Begins a request, and returns the process in the first line of its response.
fn process(client: &Client) -> (PathBuf, impl Read + use<>) {
    let mut answer = BufReader::new(client.begin("w", "").into_body().into_reader());
    let mut line = String::new();
    answer.read_line(&mut line).unwrap();
    (PathBuf::from(format!("/proc/{}", line.trim())), answer)
}

/// Sends exactly this request, with the token of `ann`.
fn send(client: &Client, line: &str, headers: &[u8]) -> TcpStream {
    let mut stream = TcpStream::connect(client.origin.trim_start_matches("http://")).unwrap();
    let head = format!("{line} HTTP/1.1\r\nHost: here\r\nConnection: close\r\nAuthorization: Bearer {ANN}\r\n");
    stream.write_all(&[head.as_bytes(), headers, b"\r\n"].concat()).unwrap();
    stream
}

fn answer(mut stream: TcpStream) -> String {
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    answer
}

#[test]
fn a_flooded_worker_leaves_room_for_another_space_which_sees_nothing_of_it() {
    let place = Place::new("");
    let worker = |uid, space, one, program| {
        format!(r#"{{ "uid": "{uid}", "space": "{space}", "versions": [{}] }}"#, version(one, program, ""))
    };
    let workers = [worker("w", "s", "v1", "echo; exec sleep 600"), worker("other", "t", "v2", "echo fine")].join(", ");
    fs::write(place.path("workers"), format!(r#"{{ "workers": [{workers}] }}"#)).unwrap();
    let (_host, client) = place.start();
    assert_eq!(client.create("create", &create_body("main", &spec(&[("v1", 10_000)]))).status, 200);
    let body = create_body("main", &spec(&[("v2", 10_000)])).replace("\"w\"", "\"other\"").replace("\"s\"", "\"t\"");
    assert_eq!(client.create("other", &body).status, 200);
    let flood: Vec<_> = (0..MOST_CONTEXTS).map(|_| client.begin("w", "")).take_while(|it| it.status() == 200).collect();
    assert_eq!(flood.len(), 64 + 128, "its reserve, and all that are shared");
    let bearer = format!("Bearer {BOB}");
    let as_bob = [("authorization", bearer.as_str())];
    let metrics = client.send("GET", "/metrics", &as_bob, "").value.as_str().unwrap().to_owned();
    assert!(metrics.contains("contexts_running 0\n") && metrics.contains("status=\"succeeded\"} 1\n"), "{metrics}");
    assert!(!metrics.contains("v1") && !metrics.contains("http_request"), "{metrics}");
    assert_eq!(client.send("GET", "/work/other/http", &as_bob, "").value, "fine\n");
    drop(flood);
    until("they are stopped", || {
        client.send("GET", "/metrics", &[], "").value.as_str()?.contains("contexts_running 0\n").then_some(())
    });
}

#[test]
fn a_program_is_stopped_if_its_client_leaves_before_any_output() {
    let (place, _host, client) = deployed("echo $$ >pid.new; mv pid.new pid; exec sleep 600", "");
    let stream = send(&client, "GET /work/w/http", b"");
    let pid = until("it runs", || fs::read_to_string(place.path("pid")).ok());
    drop(stream);
    until("it is stopped", || (!alive(&PathBuf::from(format!("/proc/{}", pid.trim())))).then_some(()));
}

#[test]
fn a_program_may_work_on_after_a_complete_response() {
    let afterwards = "until [ -e go ]; do sleep 0.05; done; : >done";
    for (method, output) in
        [("HEAD", "Status: 200\\n\\n"), ("GET", "Status: 204\\n\\n"), ("GET", "Content-Length: 2\\n\\nok")]
    {
        let (place, _host, client) = deployed(&format!("printf '{output}'; {afterwards}"), r#", "cgi": true"#);
        assert!(answer(send(&client, &format!("{method} /work/w/http"), b"")).starts_with("HTTP/1.1 20"));
        // Several sweeps of the host, each of which could stop it.
        std::thread::sleep(std::time::Duration::from_millis(300));
        fs::write(place.path("go"), "").unwrap();
        until("it has finished", || place.path("done").exists().then_some(()));
    }
}

#[test]
fn a_program_runs_to_its_end_across_a_restart_whatever_it_writes() {
    let (place, host, client) =
        deployed("echo $$; until [ -e go ]; do sleep 0.05; done; head -c 300000 /dev/zero && : >done", "");
    let _request = process(&client);
    host.kill();
    fs::write(place.path("go"), "").unwrap();
    let _next = place.start();
    until("it has finished", || place.path("done").exists().then_some(()));
}

#[test]
fn a_deletion_finds_children_without_input_and_environment_even_after_a_crash() {
    let hidden = "env -i /bin/sh -c 'echo $$; exec /bin/sleep 90";
    for program in [format!("setsid {hidden}' </dev/null & wait"), format!("{hidden} >/dev/null' </dev/null & wait")] {
        let (place, host, client) = deployed(&program, "");
        let (child, _answer) = process(&client);
        host.kill();
        let (_host, client) = place.start();
        assert_eq!(client.settled(&client.delete("wd-1", "away", 1))["status"], "succeeded");
        assert!(!alive(&child), "{program}");
    }
}

#[test]
fn a_backup_replaces_nothing_but_an_earlier_backup() {
    let (place, _host, client) = deployed("cat", "");
    symlink("store", place.path("link")).unwrap();
    let _others = ["second", "third.new"].map(|store| place.start_with(&["--store", store]));
    for (target, reason) in [
        ("./store", "is the store itself"),
        ("link", "is the store itself"),
        ("second", "is the store of a running host"),
        ("third", "is the store of a running host"),
        ("tokens", "is no earlier backup"),
    ] {
        let message = place.refused(&["--backup", target]);
        assert!(message.contains(reason), "{target}: {message}");
    }
    assert_eq!(fs::read_to_string(place.path("tokens")).unwrap(), tokens());
    for _ in 0..2 {
        assert!(place.command(&["--backup", "copy"]).status().unwrap().success());
    }
    assert_eq!(client.get("/resources/wd-1").status, 200);
}

#[test]
fn a_token_is_revoked_although_the_workers_are_refused_and_the_check_knows_it_in_advance() {
    let (place, host, client) = deployed("cat", "");
    place.write_workers(&[version("v1", "echo edited", "")], "");
    fs::write(place.path("tokens"), tokens().replace(&digest(ANN), &digest("another-token-0123"))).unwrap();
    host.signal(Signal::HUP);
    until("it is refused", || place.log().contains("nothing changed").then_some(()));
    assert_eq!(client.get("/resources").status, 401);
    host.kill();
    let stored = fs::read(place.path("store")).unwrap();
    assert!(place.refused(&["--check"]).contains("a Version never changes"));
    assert!(fs::read(place.path("store")).unwrap() == stored, "the check has changed the store");
}

#[test]
fn a_host_starts_although_its_output_and_its_log_cannot_be_written() {
    let place = Place::new("cat");
    let full_disk = || fs::File::options().write(true).open("/dev/full").unwrap();
    let mut host = selvedge_tests::Running::start(place.command(&[]).stdout(full_disk()).stderr(full_disk()));

    // It cannot say where it listens. But it handles SIGTERM only from the moment at which it is about to say so.
    let handles_termination = |status: String| {
        let caught = status.lines().find_map(|line| line.strip_prefix("SigCgt:\t"))?;
        (u64::from_str_radix(caught, 16).ok()? & (1 << (Signal::TERM.as_raw() - 1)) != 0).then_some(())
    };
    until("it is about to serve", || {
        assert_eq!(host.try_wait().unwrap(), None);
        handles_termination(fs::read_to_string(format!("/proc/{}/status", host.id())).ok()?)
    });

    let mut host = Running(host);
    host.signal(Signal::TERM);
    assert!(host.0.wait().unwrap().success());
}

#[test]
fn the_check_names_each_program_that_cannot_start() {
    let place = Place::new("cat");
    for (program, script, reason) in [
        ("/no/such/program", "", "there is no such program"),
        ("/bin/echo hello", "", "write each argument as an item of its own"),
        ("./script", "#!/no/such/python\n", "its interpreter"),
        ("./script", "#! /usr/bin/env no-such-python\n", "no-such-python"),
        ("./script", "#!/bin/sh\r\n", r"/bin/sh\r"),
        ("./script", "echo hello\n", "without `#!`"),
        ("./script", "#!./script\n", "nested too deeply"),
    ] {
        fs::write(place.path("script"), script).unwrap();
        fs::set_permissions(place.path("script"), fs::Permissions::from_mode(0o700)).unwrap();
        place.write_workers(
            &[json!({ "uid": "v1", "form": FORM, "provides": ["fetch"], "program": [program] }).to_string()],
            "",
        );
        let message = place.refused(&["--check"]);
        assert!(message.contains(reason), "{message}");
    }
    fs::write(place.path("workers"), "{“workers”: []}").unwrap();
    assert!(place.refused(&["--check"]).contains("JSON needs straight quotes"));
    assert!(!place.path("store").exists());
}

#[test]
fn the_exit_status_counts_however_long_after_the_end_of_the_output_it_comes() {
    let (_place, _host, client) = deployed("exec >&-; sleep 8; exit 9", "");
    assert_eq!(client.send("GET", "/work/w/http", &[], "").refusal(), (502, "version_failed"));
}

#[test]
fn unusual_paths_and_headers_reach_the_program_or_are_refused() {
    let (_place, _host, client) = deployed(r#"echo "<$PATH_INFO|$HTTP_X_USER>""#, "");
    for (path, headers, expected) in [
        ("/", &b""[..], "</|>"),
        ("", "X-User: Zoë\r\n".as_bytes(), "<|Zoë>"),
        ("", b"X-User: Zo\xeb\r\n", "<|Zoë>"),
        ("", b"X-User: ann\r\nX_User: eve\r\n", "<|ann>"),
        ("", b"X_User: eve\r\nX-User: ann\r\n", "<|ann>"),
        ("/a%00b", b"", "HTTP/1.1 400"),
    ] {
        let answer = answer(send(&client, &format!("GET /work/w/http{path}"), headers));
        assert!(answer.contains(expected), "{answer}");
    }
}

#[test]
fn a_header_that_no_program_can_receive_is_the_fault_of_the_client() {
    let (_place, _host, client) = deployed("echo fine", "");
    let longest = 128 * 1024 - "HTTP_X=\0".len();
    for (lengths, status) in [(&[longest][..], 200), (&[longest + 1], 400), (&[70_000, 70_000], 400)] {
        let headers: Vec<_> = lengths.iter().map(|length| format!("X: {}\r\n", "a".repeat(*length))).collect();
        let answer = answer(send(&client, "GET /work/w/http", headers.concat().as_bytes()));
        assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{lengths:?}: {answer}");
    }
}

#[test]
fn the_check_refuses_arguments_and_loaders_that_the_kernel_refuses() {
    let place = Place::new("cat");
    let mut elf = fs::read("/bin/sh").unwrap();
    let loader = elf.windows(4).position(|bytes| bytes == b"/ld-").expect("the shell is linked dynamically");
    elf[loader + 1] = b'X';
    fs::write(place.path("elf"), elf).unwrap();
    fs::set_permissions(place.path("elf"), fs::Permissions::from_mode(0o700)).unwrap();
    let long = "a".repeat(128 * 1024);
    for (program, reason) in [
        (vec!["/bin/echo", &long], "`program[1]`"),
        (vec!["/bin/echo", "a", "b\0c"], "`program[2]`"),
        ([vec!["/bin/echo"], vec![&long[1..]; 49]].concat(), "its arguments need more"),
        (vec!["./elf"], "its loader"),
    ] {
        let version = json!({ "uid": "v1", "form": FORM, "provides": ["fetch"], "program": program });
        place.write_workers(&[version.to_string()], "");
        let message = place.refused(&["--check"]);
        assert!(message.contains(reason), "{message}");
    }
}

#[test]
fn no_change_is_acknowledged_after_the_store_was_moved_or_replaced() {
    for (from, to) in [("store", "elsewhere"), ("copy", "store")] {
        let (place, mut host, client) = deployed("cat", "");
        assert!(place.command(&["--backup", "copy"]).status().unwrap().success());
        fs::rename(place.path(from), place.path(to)).unwrap();
        assert_eq!(client.send("GET", "/healthz", &[], "").status, 503);
        // The host may end before it answers.
        let deletion = client.try_change("DELETE", "/resources/wd-1", "away", "1", "");
        assert!(deletion.is_none());
        assert!(!until("it has ended", || host.0.try_wait().unwrap()).success());
        assert!(place.log().contains("was moved, replaced or deleted"), "{}", place.log());
        let (_host, client) = place.start_with(&["--store", to]);
        assert_eq!(client.get("/resources/wd-1").status, 200);
    }
}

#[test]
fn an_empty_file_is_a_new_store_only_if_no_host_has_used_it() {
    let place = Place::new("cat");
    fs::write(place.path("store"), "").unwrap();
    place.start().0.kill();
    fs::write(place.path("store"), "").unwrap();
    for arguments in [&["--check"][..], &[]] {
        assert!(place.refused(arguments).contains("restore a backup"));
    }
    fs::remove_file(place.path("store")).unwrap();
    place.start();
}
