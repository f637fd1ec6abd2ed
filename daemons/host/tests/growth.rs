//! Memory and storage grow with the live rows, not with past requests, and no request waits for a snapshot.

use crate::support::{Hands, Machine, Script, create, create_body, delete, deployed, furnish, spec, uid, update};
use redb::backends::InMemoryBackend;
use selvedge_host::{Answer, Code, Host, Journal, Phase, Redb};
use selvedge_model::worker_deployment::ContextKind;

const DAY: i64 = 24 * 60 * 60 * 1000;

/// A host on a journal in a file's format, whose Deployment `wd-1` gives all new work to `v1`.
fn stored() -> (Host<Redb, Hands>, Hands) {
    let hands = Hands::default();
    let mut host = Host::open(Redb::open_in(InMemoryBackend::new()).unwrap(), hands.clone()).unwrap();
    furnish(&mut host).unwrap();
    create(&mut host, "create", &create_body("main", &spec(&[("v1", 10_000)]))).unwrap();
    host.settle(&mut Script::new(Answer::Complete)).unwrap();
    (host, hands)
}

/// The size of all stored data, in bytes.
fn stored_bytes<C: selvedge_host::Clock>(host: &Host<Redb, C>) -> usize {
    host.journal().snapshot().unwrap().unwrap().to_json().len()
}

#[test]
fn finished_work_is_forgotten_in_memory_and_in_the_store() {
    let (mut host, hands) = stored();
    let mut machine = Machine::default();
    let mut work = |host: &mut Host<Redb, Hands>, count: usize| {
        for _ in 0..count / 100 {
            for _ in 0..100 {
                host.begin(&uid("w"), ContextKind::Http, b"", &mut machine).unwrap();
            }
            machine.running.clear();
            host.sweep(&mut machine).unwrap();
        }
    };
    work(&mut host, 1_100);
    let (contexts, bytes) = (host.store().iter_context().count(), stored_bytes(&host));
    assert_eq!(contexts, 1_000, "the newest are kept, to be looked at");
    work(&mut host, 200);
    assert_eq!(host.store().iter_context().count(), contexts);
    let grown = stored_bytes(&host) - bytes;
    assert!(grown < 1_000, "{grown} bytes more, which longer numbers take");
    // What is stored is what is known, and no number is given twice.
    let before = host.store().clone();
    let mut host = Host::open(host.into_journal(), hands).unwrap();
    assert_eq!(*host.store(), before);
    let next = host.begin(&uid("w"), ContextKind::Http, b"", &mut machine).unwrap();
    assert_eq!(next.context, uid("ctx-1301"));
}

#[test]
fn a_host_on_a_file_writes_no_snapshot_that_a_request_would_wait_for() {
    let (mut host, _) = stored();
    // More steps than any host takes before it writes a snapshot.
    for _ in 0..600 {
        host.lose_readiness(&uid("v2")).unwrap();
        host.verify_version(&uid("v2")).unwrap();
    }
    assert!(!host.journal().needs_snapshots());
    assert!(host.journal().entries().unwrap().is_empty(), "each step is stored as rows, and none is repeated");
}

#[test]
fn ha_10_an_operation_is_forgotten_once_it_need_not_be_kept_and_generations_go_on() {
    for reopened in [false, true] {
        let (mut host, hands) = deployed();
        for generation in 1..=5 {
            update(&mut host, &format!("to-{generation}"), generation, &[("v2", 10_000)]).unwrap();
            host.settle(&mut Script::new(Answer::Complete)).unwrap();
            hands.pass(DAY);
        }
        let before = host.deployment("wd-1").unwrap();
        host.forget().unwrap();
        assert_eq!(host.deployment("wd-1").unwrap(), before);
        if reopened {
            host = Host::open(host.into_journal(), hands.clone()).unwrap();
        }
        assert_eq!(host.operation("op-2").unwrap_err().code, Code::NotFound, "its two days are over");
        assert_eq!(host.operation("op-6").unwrap().generation, 6);
        assert_eq!(host.deployment("wd-1").unwrap(), before);
        assert_eq!(update(&mut host, "stale", 5, &[("v1", 10_000)]).unwrap_err().code, Code::GenerationConflict);
        let next = update(&mut host, "next", 6, &[("v1", 10_000)]).unwrap();
        assert_eq!(next.operation, uid("op-7"));
        host.settle(&mut Script::new(Answer::Complete)).unwrap();
        let after = host.deployment("wd-1").unwrap();
        assert_eq!((after.generation, after.observed_generation, after.phase), (7, 7, Phase::Idle));
        assert_eq!(host.operation("op-7").unwrap().generation, 7);
    }
}

#[test]
fn ha_12_a_deleted_deployment_is_forgotten_and_its_uid_is_not_given_again() {
    let (mut host, hands) = deployed();
    delete(&mut host, "away", 1).unwrap();
    host.settle(&mut Script::new(Answer::Complete)).unwrap();
    assert_eq!(host.deployment("wd-1").unwrap_err().code, Code::Gone);
    hands.pass(2 * DAY + 1);
    host.forget().unwrap();
    assert_eq!(host.store().iter_deployment().count() + host.store().iter_operation().count(), 0);
    let mut host = Host::open(host.into_journal(), hands).unwrap();
    assert_eq!(host.deployment("wd-1").unwrap_err().code, Code::NotFound);
    create(&mut host, "away", &create_body("main", &spec(&[("v1", 10_000)]))).unwrap();
    assert_eq!(host.deployments().unwrap().collect::<Vec<_>>(), [&uid("wd-2")]);
    assert!(host.operation("op-3").is_ok());
}
