//! Faults that must not outlast their cause. Each needs a database that is prepared for it.

use super::{BYSTANDER, ROLE, VICTIM, WAITERS, World};
use crate::program::{Program, Session, command, eventually, key};
use crate::relay::Relay;
use selvedge_sql_testing::Server;
use serde_json::json;

fn insert_messages(names: impl Iterator<Item = String>, backlog: u8) -> String {
    let row = |name: String| {
        let event = json!({ "BookingPaid": { "id": key(&name) } });
        format!("('acme.tickets', 'Booking', '{}', '{event}', {backlog})", key(&name))
    };
    let rows: Vec<_> = names.map(row).collect();
    format!("INSERT INTO selvedge_outbox (system, entity, key, event, backlog) VALUES {}", rows.join(", "))
}

#[test]
fn a_new_message_does_not_wait_for_those_of_a_dead_worker() {
    let mut program = Program::start(None);
    let leased: Vec<_> = (1..=20).map(|seq| [seq, seq]).collect();
    program.restart(&format!(
        "{}; INSERT INTO selvedge_leases VALUES ('acme.tickets', 1, 0, '{leased:?}')",
        insert_messages((1..=21).map(|seq| seq.to_string()), 0)
    ));

    let order: Vec<_> = (0..21).map(|_| program.event("BookingPaid")["id"]["name"].take()).collect();
    assert!(order[..2].contains(&json!("21")), "{order:?}");
    assert!(program.log().contains("a worker has died"), "{}", program.log());
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_clock_that_was_ahead_shows_and_does_no_lasting_harm() {
    let Some(server) = Server::start() else { return };
    // The program finds this function before the server's own.
    Session::open(&server.url()).run(
        "CREATE TABLE shift AS SELECT interval '1 hour' AS by; ALTER ROLE test SET search_path = public, pg_catalog;
         CREATE FUNCTION clock_timestamp() RETURNS timestamptz LANGUAGE sql AS 'SELECT pg_catalog.clock_timestamp() + by FROM shift'",
    );
    let world = World::new(Program::start(Some(server.url())), None);

    // This message has failed meanwhile.
    world.program.sql(&format!(
        "{}; INSERT INTO selvedge_backlogs SELECT 1, system, seq, extract(epoch FROM now() + '61 min') * 1000, 1 FROM selvedge_outbox;
         UPDATE shift SET by = '0'",
        insert_messages(["paused".to_owned()].into_iter(), 1)
    ));
    world.book(BYSTANDER, "later");
    let held = "SELECT count(*) FROM booking WHERE state = 'Held' AND expires_at < now() + '16 min'";
    assert_eq!(world.program.sql(held), [1]);

    world.await_health(503);
    assert!(world.program.log().contains("the clock has jumped back"), "{}", world.program.log());
    world.await_event("BookingPaid", "paused");
    world.assert_serves(VICTIM);
    assert_eq!(world.state(BYSTANDER, "later"), "Held");
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_server_with_fewer_connections_than_the_pool_fails_no_request() {
    let Some(server) = Server::start() else { return };
    Session::open(&server.url())
        .run(&format!("CREATE ROLE {ROLE} LOGIN CONNECTION LIMIT 6; GRANT CREATE ON SCHEMA public TO {ROLE}"));
    let url = server.url().replace("user=test", &format!("user={ROLE}"));
    let program = Program::start(Some(url)).with_sessions_at(server.url());

    // The lock keeps the connections busy until the server has refused one.
    let mut holder = program.session();
    holder.run("BEGIN; LOCK TABLE show");
    let read = || assert_eq!(program.client(VICTIM, "ann", "customer").get("/views/Shows").status, 200);
    World::under_load(12, read, || {
        eventually("the server refuses", || server.log().contains("too many connections"));
        drop(holder);
    });

    eventually("the log names the limit", || program.log().contains("too many connections"));
    assert_eq!(program.listed(&["status"])[0]["messages"], 0);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn the_upgrade_of_an_outbox_does_not_queue_behind_a_backup() {
    let Some(server) = Server::start() else { return };
    let mut world = World::new(Program::start(Some(server.url())), None);
    world.program.terminate();
    world.program.wait();

    let mut backup = world.program.session();
    backup.run("DROP TABLE selvedge_backlogs, selvedge_leases; ALTER TABLE selvedge_outbox DROP backlog");
    backup.run("BEGIN; LOCK selvedge_outbox IN ACCESS SHARE MODE");
    world.program.restart("");

    let mut observer = world.program.session();
    eventually("the log names the cause", || {
        assert_eq!(observer.run(&format!("{WAITERS} AND wait_event = 'relation'")), [0]);
        world.program.log().contains("such as a backup")
    });
    drop(backup);
    world.assert_serves(VICTIM);
}

#[test]
fn an_encoding_or_a_mode_of_tls_that_cannot_work_ends_the_start() {
    let Some(server) = Server::start() else { return };
    Session::open(&server.url()).run("CREATE DATABASE bytes TEMPLATE template0 ENCODING 'SQL_ASCII'");
    let folder = tempfile::tempdir().unwrap();

    for (url, remedy) in [
        (server.url().replace("/postgres?", "/bytes?"), "ENCODING 'UTF8'"),
        (Relay::start(&server).url("test").replace("disable", "require"), "a server with TLS"),
        (server.url().replace('?', "?ssl_mode=require&"), "write `sslmode`"),
        (server.url().replace("/postgres?", "/bytes?pasword=hushed&"), "unknown parameter"),
    ] {
        let output = command(folder.path()).env("DATABASE_URL", url).arg("create-database").output().unwrap();
        assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains(remedy), "{output:?}");
        assert!(!String::from_utf8_lossy(&output.stderr).contains("hushed"), "{output:?}");
    }
}

#[test]
fn no_spelling_of_tls_connects_in_plain_text() {
    let Some(server) = Server::start() else { return };
    let relay = Relay::start(&server);
    let folder = tempfile::tempdir().unwrap();
    let start = |query: &str| {
        let url = relay.url("test").replace("sslmode=disable", query);
        command(folder.path()).env("DATABASE_URL", url).arg("create-database").output().unwrap()
    };

    let demands = "ssl=true ssl %73sl=1 requiressl=1 channel_binding=require useSSL=TRUE tls=on ssl=verify-full \
        sslnegotiation=direct sslrootcert=system sslmode=prefer&ssl=true x=1&amp;sslmode=require";
    let mistakes = [
        ("ssl=true&sslmode=disable", "remove one"),
        ("SSL%20Mode=Require", "write `sslmode`"),
        ("application_name=a?sslmode=require", "write `&`"),
    ];
    for (query, remedy) in demands.split(' ').map(|query| (query, "a server with TLS")).chain(mistakes) {
        let output = start(query);
        let log = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && log.contains(remedy), "{query}: {log}");
    }

    let output = start("ssl=false&requiressl=0&channel_binding=prefer&sslsni=1&p%61sword=hushed");
    assert!(output.status.success() && !String::from_utf8_lossy(&output.stderr).contains("hushed"), "{output:?}");
}

#[test]
#[ignore = "slow: needs OpenSSL"]
fn a_named_root_is_the_only_one() {
    let Some(mut server) = Server::start() else { return };
    let Some(url) = server.restart_with_tls() else { return };
    let (url, ours) = url.split_once("sslmode=verify-full&sslrootcert=").unwrap();
    let folder = tempfile::tempdir().unwrap();
    std::fs::copy(ours, folder.path().join("right.pem")).unwrap();
    let Some(mut stranger) = Server::start() else { return };
    let other = stranger.restart_with_tls().unwrap();
    std::fs::copy(other.rsplit_once('=').unwrap().1, folder.path().join("wrong.pem")).unwrap();

    for (query, system, refusal) in [
        ("sslmode=require&sslrootcert=right.pem", "right.pem", None),
        ("sslmode=require&sslrootcert=wrong.pem", "wrong.pem", Some("invalid peer certificate")),
        ("sslmode=verify-full&sslrootcert=wrong.pem", "right.pem", Some("to trust both")),
        ("extra-root-cert=right.pem", "wrong.pem", None),
        ("extra-root-cert=wrong.pem", "wrong.pem", Some("invalid peer certificate")),
        ("sslrootcert=system", "right.pem", None),
        ("sslrootcert=system", "wrong.pem", Some("invalid peer certificate")),
    ] {
        let mut program = command(folder.path());
        program.env("DATABASE_URL", format!("{url}{query}")).env("SSL_CERT_FILE", system).env_remove("SSL_CERT_DIR");
        // The URL replaces this variable.
        if query.contains("sslrootcert") {
            program.env("PGSSLROOTCERT", "right.pem");
        }

        let log = String::from_utf8(program.arg("status").output().unwrap().stderr).unwrap();
        assert_eq!(log.contains("connect to the database"), refusal.is_some(), "{query}: {log}");
        assert!(log.contains(refusal.unwrap_or_default()), "{query}: {log}");
    }
}
