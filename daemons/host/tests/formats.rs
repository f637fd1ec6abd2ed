//! Files that are opened: those of earlier releases whole, those of others and of later releases not at all.

use crate::support::{Hands, create, create_body, delete, spec, uid, update_body};
use redb::{Database, ReadableDatabase, ReadableTable, TableDefinition};
use selvedge::Store;
use selvedge_host::{Accepted, Answer, Code, Entry, Host, InPlace, Journal, Principal, Redb, Request, Snapshot};
use selvedge_model::worker_deployment::{Command, VerifyVersion};
use std::collections::BTreeMap;
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use tempfile::TempDir;

const TEXTS: TableDefinition<'_, &str, &str> = TableDefinition::new("users");
const NUMBERS: TableDefinition<'_, &str, u64> = TableDefinition::new("selvedge-host");
const ENTRIES: TableDefinition<'_, u64, &str> = TableDefinition::new("entries");
const SNAPSHOTS: TableDefinition<'_, u64, &str> = TableDefinition::new("snapshots");

/// A copy of the store that an earlier version of `selvedge-host` wrote.
fn released(version: &str) -> (TempDir, PathBuf) {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("store");
    std::fs::copy(format!("{}/../../tests/stored/samples/{version}/host/store", env!("CARGO_MANIFEST_DIR")), &path)
        .unwrap();
    (directory, path)
}

#[test]
fn the_store_of_commit_0068c49_opens_whole_and_goes_on() {
    let (_directory, path) = released("0068c49");
    let journal = Redb::open(&path).unwrap();
    assert!(journal.is_outdated());
    assert_eq!(std::fs::metadata(&path).unwrap().mode() & 0o777, 0o600, "everybody could read it");
    let host = Host::open(journal, Hands::default()).unwrap();
    let (rows, status) = (host.store().clone(), host.deployment("wd-1").unwrap());
    assert_eq!((status.generation, status.name.as_str(), status.observed_generation), (2, "front", 2));
    let weights: Vec<_> =
        status.observed.as_ref().unwrap().selected_versions.iter().map(|(_, weight)| weight.get()).collect();
    assert_eq!(weights, [7_000, 3_000]);
    drop(host);
    // It is of the current format now, and says the same.
    let journal = Redb::open(&path).unwrap();
    assert!(!journal.is_outdated() && journal.entries().unwrap().is_empty());
    let mut host = Host::open(journal, Hands::default()).unwrap();
    assert_eq!((host.store(), host.deployment("wd-1").unwrap()), (&rows, status));
    let (ann, key) = (Principal::new("ann", ["main"]), "0123456789abcdef");
    host.delete("wd-1", &Request { principal: &ann, key, expected: Some(2), body: "" }).unwrap();
    host.settle(&mut InPlace).unwrap();
    let body = create_body("front", &spec(&[("v1", 10_000)])).replace("\"s\"", "\"main\"");
    host.create(&Request { principal: &ann, key: "fedcba9876543210", expected: None, body: &body }).unwrap();
    assert_eq!(host.deployments().unwrap().collect::<Vec<_>>(), [&uid("wd-2")]);
}

/// It holds a Deployment that was deleted, one that was updated once, and two finished requests.
#[test]
fn a_store_of_format_2_opens_whole_and_goes_on() {
    let (_directory, path) = released("format-2");
    let journal = Redb::open(&path).unwrap();
    assert!(!journal.is_outdated());
    let mut host = Host::open(journal, Hands::default()).unwrap();
    let mut rows = BTreeMap::<&str, usize>::new();
    host.store().rows().iter().for_each(|(entity, _)| *rows.entry(entity).or_default() += 1);
    let expected = [
        ("Context", 2),
        ("Demand", 2),
        ("Deployment", 2),
        ("Operation", 4),
        ("Provision", 4),
        ("Share", 2),
        ("Version", 2),
        ("Worker", 1),
    ];
    assert_eq!(rows, BTreeMap::from(expected));
    assert_eq!(host.deployment("wd-1").unwrap_err().code, Code::Gone);
    // Its key is known, and numbers go on.
    let (ann, weights) = (Principal::new("ann", ["main"]), [("v1", 7_000), ("v2", 3_000)]);
    let mut update = |key, expected| {
        let body = update_body(&weights);
        host.update("wd-2", &Request { principal: &ann, key, expected: Some(expected), body: &body }).unwrap()
    };
    assert_eq!(update("update-second-001", 1), Accepted { operation: uid("op-4"), replayed: true });
    assert_eq!(update("update-second-002", 2), Accepted { operation: uid("op-5"), replayed: false });
}

#[test]
fn commit_0068c49_refuses_a_store_of_this_format_and_says_why() {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("store");
    drop(Host::open(Redb::open(&path).unwrap(), Hands::default()).unwrap());
    // What it reads first is the last snapshot.
    let database = Database::open(&path).unwrap();
    let table = database.begin_read().unwrap().open_table(SNAPSHOTS).unwrap();
    let text = table.last().unwrap().unwrap().1.value().to_owned();
    let error = Snapshot::from_json(&text).unwrap_err().to_string();
    assert!(error.contains("this store is of format 2: open it with a later release"), "{error}");
}

#[test]
fn a_file_of_another_program_is_refused_and_left_as_it_was() {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("users");
    let database = Database::create(&path).unwrap();
    let write = database.begin_write().unwrap();
    write.open_table(TEXTS).unwrap().insert("ann", "1").unwrap();
    write.commit().unwrap();
    drop(database);
    let error = Redb::open(&path).unwrap_err().0;
    assert!(error.contains("belongs to another program: it has a table `users`"), "{error}");
    let database = Database::open(&path).unwrap();
    assert_eq!(database.begin_read().unwrap().list_tables().unwrap().count(), 1);
}

#[test]
fn a_store_of_a_later_release_is_refused_with_its_format() {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("store");
    drop(Redb::open(&path).unwrap());
    let database = Database::open(&path).unwrap();
    let write = database.begin_write().unwrap();
    write.open_table(NUMBERS).unwrap().insert("format", 3).unwrap();
    write.commit().unwrap();
    drop(database);
    let error = Redb::open(&path).unwrap_err().0;
    assert!(error.contains("the store is of format 3, and this release reads formats 1 and 2"), "{error}");
}

#[test]
fn an_empty_file_becomes_a_store() {
    let file = tempfile::NamedTempFile::new().unwrap();
    assert!(Host::open(Redb::open(file.path()).unwrap(), Hands::default()).is_ok());
}

#[test]
fn a_command_that_this_build_refuses_is_named_and_not_left_out() {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("store");
    let database = Database::create(&path).unwrap();
    let write = database.begin_write().unwrap();
    let entry =
        Entry { commands: vec![Command::VerifyVersion(VerifyVersion { version: uid("none") })], records: vec![] };
    write.open_table(ENTRIES).unwrap().insert(0, entry.to_json().as_str()).unwrap();
    write.commit().unwrap();
    drop(database);
    let error = Host::open(Redb::open(&path).unwrap(), Hands::default()).unwrap_err().0;
    assert!(error.contains("VerifyVersion") && error.contains("refused here"), "{error}");
}

#[test]
fn a_copy_that_is_made_while_the_host_writes_is_what_one_step_left() {
    let directory = tempfile::tempdir().unwrap();
    let (path, copy) = (directory.path().join("store"), directory.path().join("copy"));
    let mut host = Host::open(Redb::open(&path).unwrap(), Hands::default()).unwrap();
    crate::support::furnish(&mut host).unwrap();
    create(&mut host, "create", &create_body("main", &spec(&[("v1", 10_000)]))).unwrap();
    host.settle(&mut crate::support::Script::new(Answer::Complete)).unwrap();
    Redb::copy(&path, &copy).unwrap();
    let before = host.store().clone();
    delete(&mut host, "away", 1).unwrap();
    let restored = Host::open(Redb::open(&copy).unwrap(), Hands::default()).unwrap();
    assert_eq!((restored.store() == &before, host.store() == &before), (true, false));
    assert_eq!(restored.deployment("wd-1").unwrap().generation, 1);
}

#[test]
fn each_kind_of_record_is_written_as_it_is_read() {
    for record in [
        r#"{"kind":"space","space":"s","uid":"w"}"#,
        r#"{"kind":"deployment","name":"n","observedGeneration":0,"space":"s","spec":{"a":null},"uid":"wd-1"}"#,
        r#"{"at":5,"forgotten":2,"kind":"deployment","name":"n","observedGeneration":1,"space":"s","spec":{},"uid":"d"}"#,
        r#"{"createdAt":1,"key":"k","kind":"operation","principal":"p","retainUntil":3,"uid":"op-1","updatedAt":2}"#,
        r#"{"createdAt":1,"inputRequired":[1],"key":"k","kind":"operation","principal":"p","retainUntil":3,"uid":"o","updatedAt":2}"#,
        r#"{"kind":"deadline","uid":"c"}"#,
        r#"{"at":5,"kind":"deadline","uid":"c"}"#,
        r#"{"entity":"Worker","kind":"row","uid":"w"}"#,
        r#"{"entity":"Worker","kind":"row","row":{"state":"Present"},"uid":"w"}"#,
        r#"{"kind":"forgotten","uid":"op-1"}"#,
        r#"{"kind":"newest","number":7,"uid":"op-"}"#,
        r#"{"definition":"f00d","kind":"definition","uid":"v"}"#,
        r#"{"directories":["/e"],"kind":"event-directories","uid":"all"}"#,
    ] {
        let text = format!(r#"{{"commands":[],"records":[{record}]}}"#);
        assert_eq!(Entry::from_json(&text).unwrap().to_json(), text);
        assert!(Entry::from_json(&text.replace(r#""kind""#, r#""other":1,"kind""#)).is_err(), "{record}");
    }
}
