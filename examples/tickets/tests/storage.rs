//! The program creates no database unasked, except the one for development.

use crate::program::{Program, Session, command};
use selvedge_sql_testing::Server;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

const CREDENTIALS: [(&str, &str); 4] = [
    ("TOKEN_KEYS", "{}"),
    ("TOKEN_ISSUER", "issuer"),
    ("TOKEN_AUDIENCE", "tickets"),
    ("WEBHOOK_SECRET", "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"),
];

/// Returns the log of a program that must fail.
#[track_caller]
fn refusal(program: &mut Command) -> String {
    // A program that accepts its database ends here too, with another message.
    let output = program.env("METRICS_ADDRESS", "no port").output().unwrap();
    assert!(!output.status.success() && output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn a_missing_or_mistyped_database_is_refused_and_leaves_no_file() {
    let url = |url| vec![("DATABASE_URL", url)];
    let production = vec![("SELVEDGE_MODE", "production")];
    let cases: [(_, &[&str], _); 14] = [
        (url("sqlite:tikets.db"), &[], "`create-database`"),
        (url("sqlite:tickets.db"), &[], "`create-database`"),
        (url("sqlite:tikets.db?mode=rwc"), &[], "`create-database`"),
        (url("sqlite:file:"), &[], "`create-database`"),
        (url(""), &[], "must start with"),
        (url("sqlite:"), &[], "names no file"),
        (url("sqlite://?mode=rwc"), &["create-database"], "names no file"),
        (vec![], &["status"], "`DATABASE_URL`"),
        (vec![], &["messages"], "`DATABASE_URL`"),
        (vec![], &["create-database", "now"], "`DATABASE_URL`"),
        (CREDENTIALS.into(), &[], "cannot read `DATABASE_URL`"),
        (production.clone(), &["create-database"], "cannot read `DATABASE_URL`"),
        (production, &[], "`SELVEDGE_MODE=development`"),
        (vec![("SELVEDGE_MODE", "prod")], &[], "write `development` or `production`"),
    ];
    for (settings, arguments, words) in cases {
        let folder = tempfile::tempdir().unwrap();
        let log = refusal(command(folder.path()).envs(settings.clone()).args(arguments));

        assert!(log.contains(words), "{settings:?} {arguments:?}: {log}");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 0, "{settings:?} {arguments:?}");
    }
}

#[test]
fn production_believes_no_headers() {
    let folder = tempfile::tempdir().unwrap();
    let settings = [("SELVEDGE_MODE", "production"), ("DATABASE_URL", "sqlite::memory:")];
    let log = refusal(command(folder.path()).envs(settings));
    assert!(log.contains("in production without keys: set TOKEN_KEYS"), "{log}");
}

#[test]
fn help_opens_nothing() {
    for arguments in [&["help"][..], &["-h"], &["--help"], &["erase", "--help"]] {
        for settings in [vec![], vec![("DATABASE_URL", "none:"), ("SELVEDGE_MODE", "production")]] {
            let folder = tempfile::tempdir().unwrap();
            let output = command(folder.path()).envs(settings).args(arguments).output().unwrap();

            assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
            assert!(String::from_utf8_lossy(&output.stdout).contains("create-database"), "{output:?}");
            assert_eq!(fs::read_dir(&folder).unwrap().count(), 0);
        }
    }
}

#[test]
fn the_first_line_of_the_log_names_the_file_which_only_its_owner_can_read() {
    let folder = tempfile::tempdir().unwrap();
    for url in [None, Some(format!("sqlite:{}", folder.path().join("tickets.db").display()))] {
        let program = Program::start(url);
        program.open_show("a", 1);

        let log = program.log();
        let (_, file) = log.lines().next().unwrap().split_once("the database is SQLite file=").expect(&log);
        for suffix in ["", "-wal", "-shm"] {
            let metadata = fs::metadata(format!("{}{suffix}", file.trim_matches('"'))).unwrap();
            assert_eq!(metadata.permissions().mode() & 0o777, 0o600, "{file}{suffix}");
        }
    }
}

#[test]
fn creating_a_database_again_keeps_its_rows() {
    let program = Program::start(None);
    program.open_show("a", 1);

    assert!(program.listed(&["create-database"]).is_empty());
    assert_eq!(program.sql("SELECT count(*) FROM show"), [1]);
}

#[test]
fn postgres_gets_its_tables_only_on_request() {
    let Some(server) = Server::start() else { return };
    let folder = tempfile::tempdir().unwrap();
    let url = server.url().replace('?', "?password=hushed&");

    for arguments in [&[][..], &["status"]] {
        let log = refusal(command(folder.path()).env("DATABASE_URL", &url).args(arguments));
        let first = log.lines().next().unwrap();
        assert!(first.contains("the database is PostgreSQL") && first.contains(r#"name="postgres""#), "{log}");
        assert!(log.contains("no tables of `acme.tickets`") && !log.contains("hushed"), "{log}");
    }
    assert_eq!(Session::open(&url).run("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), [0]);

    Program::start(Some(url)).open_show("a", 1);
}
