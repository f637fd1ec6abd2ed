//! The host keeps its environment and its tokens from its programs.

use super::client::{ANN, Client, digest, tokens, until};
use super::command::created;
use super::place::{Place, version};
use crate::support::{create_body, spec};
use selvedge_host::http::ROOT;
use std::fs;
use std::os::unix::fs::chown;
use std::os::unix::process::CommandExt;
use std::process::Command;

const VARIABLES: [(&str, &str); 3] = [("HOST_SECRET", "s3cr3t"), ("DATABASE_URL", "passed"), ("TZ", "UTC")];

fn output_of_program(client: &Client) -> String {
    client.send("POST", "/work/w/http", &[], "").value.as_str().unwrap().to_owned()
}

fn status_with_token(client: &Client, token: &str) -> u16 {
    client.send("GET", &format!("{ROOT}/resources"), &[("authorization", &format!("Bearer {token}"))], "").status
}

#[test]
fn programs_and_servers_get_only_the_common_and_the_named_variables() {
    for kind in ["", r#", "server": {}"#] {
        let place = Place::new("");
        let settings = format!(r#", "passEnv": ["DATABASE_URL", "UNSET"]{kind}"#);
        place.write_workers(&[version("v1", "env > next; mv next variables", &settings)], "");
        let (_host, client) = place.launch(place.command(&[]).envs(VARIABLES), &place.path("log"));
        client.create("create", &create_body("main", &spec(&[("v1", 10_000)])));
        client.send("POST", "/work/w/http", &[], "");

        let variables = until("it has run", || fs::read_to_string(place.path("variables")).ok());
        for expected in ["DATABASE_URL=passed", "TZ=UTC", "SELVEDGE_VERSION=v1"] {
            assert!(variables.lines().any(|line| line == expected), "{expected}\n{variables}");
        }
        assert!(!variables.contains("s3cr3t") && !variables.contains("UNSET"), "{variables}");
    }
}

#[test]
fn a_published_version_can_be_given_a_variable() {
    let program = "echo url=$DATABASE_URL";
    let place = Place::new(program);
    let (host, client) = place.launch(place.command(&[]).envs(VARIABLES), &place.path("log"));
    created(&client);
    assert_eq!(output_of_program(&client), "url=\n");

    place.write_workers(&["v1", "v2"].map(|uid| version(uid, program, r#", "passEnv": ["DATABASE_URL"]"#)), "");
    assert!(place.reload(&host), "{}", place.log());
    assert_eq!(output_of_program(&client), "url=passed\n");

    place.write_workers(&[version("v1", program, r#", "passEnv": ["A=b"]"#)], "");
    assert!(place.refused(&["--check"]).contains("passEnv[0]`: expected only the whole name of a variable"));
}

#[test]
fn the_file_that_a_program_can_read_has_no_token() {
    let place = Place::new("echo; cat tokens");
    let (_host, client) = place.start();
    created(&client);

    let file = client.begin("w", "").into_body().read_to_string().unwrap();
    assert!(file.contains(&digest(ANN)) && !file.contains(ANN), "{file}");
    assert_eq!(status_with_token(&client, &digest(ANN)), 401);
}

#[test]
fn a_short_token_is_refused_although_the_file_has_its_digest() {
    let place = Place::new("");
    fs::write(place.path("tokens"), tokens().replace(&digest(ANN), &digest("short"))).unwrap();
    let (_host, client) = place.start();
    assert_eq!(status_with_token(&client, "short"), 401);
}

#[test]
fn a_program_can_open_neither_the_environment_nor_the_memory_of_its_host() {
    const NOBODY: u32 = 65_534;
    let place = Place::new("for file in status environ mem; do (: < /proc/$PPID/$file) && echo $file; done; true");

    // Root can open all files, so it starts the host as another user, who may not reach the folder of the build.
    let usual = place.command(&[]);
    assert!(Command::new("cp").arg(usual.get_program()).arg(place.path("host")).status().unwrap().success());
    let mut command = Command::new(place.path("host"));
    command.args(usual.get_args()).current_dir(place.path(""));
    if rustix::process::geteuid().is_root() {
        for name in ["", "host", "tokens", "workers"] {
            chown(place.path(name), Some(NOBODY), Some(NOBODY)).unwrap();
        }
        command.uid(NOBODY).gid(NOBODY);
    }

    let (_host, client) = place.launch(&mut command, &place.path("log"));
    created(&client);
    assert_eq!(output_of_program(&client), "status\n");
}
