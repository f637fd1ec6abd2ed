//! Updates that change volumes.

use super::{Host, Simulated, now};
use crate::promises::Machine;
use crate::promises::wish::{Kind, Wish, file};
use selvedge_reconcile::docker::{Driver, Labels};
use selvedge_reconcile::{DesiredState, Order, Others, Policy};
use serde_json::{Value, json};

#[test]
fn a_volume_changes_its_kind_only_while_its_workload_has_no_container() {
    let version = |replicas, is_declared: bool| {
        let toggled = is_declared.then_some("volumes").into_iter().collect();
        file(&[Wish { replicas, toggled, ..Wish::new("db") }])
    };
    for (policy, at_first) in Policy::ALL.into_iter().flat_map(|policy| [(policy, false), (policy, true)]) {
        let mut host = Host { policy, engine: Simulated::default() };
        assert!(host.once(&version(2, at_first)) && host.once(&version(1, at_first)));
        let before = host.look();

        // The second replica has no container, but it has data.
        assert!(!host.once(&version(2, !at_first)));
        assert_eq!(host.look(), before, "{policy:?}");

        assert!(host.once(&version(0, !at_first)) && host.once(&version(2, !at_first)));
    }
}

/// A file with one workload that has these names and targets of volumes. The image `db` has the volume `/data`.
fn with_volumes(replicas: i32, image: &str, volumes: &[(&str, &str)]) -> String {
    let volumes: Value = volumes.iter().map(|(name, target)| json!({ "name": name, "target": target })).collect();
    let workload = json!({ "id": "db", "image": image, "replicas": replicas, "env": ["KIND=1"], "volumes": volumes });
    json!({ "host": "here", "version": "1", "workloads": [workload] }).to_string()
}

#[test]
fn an_update_is_refused_exactly_if_a_path_changes_from_one_volume_to_another_or_loses_that_of_its_image() {
    type Layout<'a> = (&'a str, &'a [(&'a str, &'a str)]);
    let cases: [(Layout<'_>, Layout<'_>, bool); 13] = [
        (("app:1", &[]), ("db:1", &[]), false),
        (("app:1", &[("a", "/data")]), ("db:1", &[("a", "/data")]), false),
        (("app:1", &[("a", "/v")]), ("app:1", &[("b", "/v")]), true),
        (("app:1", &[("a", "/v"), ("b", "/w")]), ("app:1", &[("a", "/w"), ("b", "/v")]), true),
        (("app:1", &[("a", "/v")]), ("app:1", &[("a", "/v"), ("b", "/v/x/y")]), true),
        (("app:1", &[("a", "/v/x")]), ("app:1", &[("b", "/v")]), true),
        (("db:1", &[]), ("db:1", &[("a", "/data/x")]), true),
        (("app:1", &[("a", "/data/x")]), ("db:1", &[]), true),
        (("db:1", &[]), ("db:1", &[("a", "/database")]), false),
        (("app:1", &[("a", "/data/x")]), ("db:1", &[("a", "/data/x")]), false),
        (("app:1", &[("a", "/v")]), ("app:1", &[("a", "/v/x")]), false),
        (("app:1", &[("a", "/v")]), ("app:1", &[("a", "/w")]), false),
        (("app:1", &[("a", "/v")]), ("app:1", &[]), false),
    ];
    for (policy, (one, other, is_refused)) in Policy::ALL.into_iter().flat_map(|it| cases.map(|case| (it, case))) {
        for (from, to) in [(one, other), (other, one)] {
            let is_dropped = from.0 == "db:1" && to.0 == "app:1" && to.1 != [("a", "/data")];
            let is_refused = is_refused || is_dropped;
            let mut host = Host { policy, engine: Simulated::default() };
            assert!(host.once(&with_volumes(2, from.0, from.1)));
            let before = host.look();

            let changed = with_volumes(2, to.0, to.1);
            assert_eq!(host.once(&changed), !is_refused, "{policy:?}, {from:?} to {to:?}");
            assert_eq!(host.look() == before, is_refused, "{policy:?}, {from:?} to {to:?}");

            assert!(host.once(&with_volumes(0, to.0, to.1)) && host.once(&changed));
        }
    }
}

#[test]
fn a_refusal_names_the_volumes_of_every_replica_and_its_own_first() {
    let mut host = Host { policy: Policy::Steady, engine: Simulated::default() };
    assert!(host.once(&with_volumes(2, "app:1", &[("a", "/v")])));

    let desired = DesiredState::from_json(&with_volumes(2, "app:1", &[("b", "/v")])).unwrap();
    let spec = &desired.workloads[0];
    for (own, other) in [(0, 1), (1, 0)] {
        let order = Order { spec, version: spec.version(), replica: own, others: Others::Replace };
        let refusal = now(Driver::new(Labels::default(), None).create(&host.engine, &order)).unwrap_err().to_string();

        let named: Vec<_> = refusal.split('`').filter_map(|it| it.strip_prefix("dev.selvedge-db-")).collect();
        assert_eq!(named, [format!("{own}-a"), format!("{own}-b"), format!("{other}-a"), format!("{other}-b")]);
    }
}

#[test]
fn a_failed_update_that_brings_a_volume_does_not_prevent_its_correction() {
    for (policy, when) in Policy::ALL.into_iter().flat_map(|policy| (0..20).map(move |when| (policy, when))) {
        let mut host = Host { policy, engine: Simulated::default() };
        assert!(host.once(&file(&[Wish::new("web")])));

        let bad = Wish { has_image_volume: true, kind: Kind::NeverHealthy, revision: 1, ..Wish::new("web") };
        host.interrupt(&file(&[bad]), when);
        assert!(host.once(&file(&[Wish { revision: 2, ..Wish::new("web") }])), "{policy:?}, killed at call {when}");
    }
}
