//! Reading the desired state: its only format, and the message for each error.

use selvedge_reconcile::{DesiredState, Limits, Volume, WorkloadSpec};
use serde_json::{Value, json};

fn full() -> Value {
    json!({
        "host": "host-1",
        "version": "f00d",
        "workloads": [
            { "id": "web", "egg": "egg-1", "blob": "blob-1", "image": "web:1", "replicas": 2 },
            {
                "id": "db", "egg": "egg-2", "blob": "blob-2", "image": "db:1", "replicas": 1,
                "port": 5432, "publishPort": 15432, "publishAddress": "::1",
                "hostnames": ["db.example"], "env": ["PASSWORD"],
                "healthCheckPath": "/healthy",
                "limits": {
                    "memoryMb": 64, "cpuFloor": 100, "cpuBurst": 500, "pidsLimit": 32, "readOnlyRootfs": true,
                    "droppedCaps": ["NET_RAW"],
                },
                "volumes": [{ "name": "data", "target": "/data" }],
            },
        ],
    })
}

fn read(text: &str) -> Result<DesiredState, String> {
    DesiredState::from_bytes(text.as_bytes()).map_err(|error| error.to_string())
}

#[test]
fn every_field_is_read() {
    let plain = |id: &str, egg: &str, blob: &str, image, replicas| WorkloadSpec {
        egg: egg.into(),
        blob: blob.into(),
        ..WorkloadSpec::new(id, image, replicas)
    };
    let db = WorkloadSpec {
        port: Some(5432),
        publish_port: Some(15432),
        publish_address: Some(std::net::Ipv6Addr::LOCALHOST.into()),
        hostnames: vec!["db.example".into()],
        env: vec!["PASSWORD".into()],
        health_check_path: Some("/healthy".into()),
        limits: Limits {
            memory_mb: Some(64),
            cpu_floor: Some(100),
            cpu_burst: Some(500),
            pids_limit: Some(32),
            read_only_rootfs: true,
            dropped_caps: vec!["NET_RAW".into()],
        },
        volumes: vec![Volume { name: "data".into(), target: "/data".into() }],
        ..plain("db", "egg-2", "blob-2", "db:1", 1)
    };
    let workloads = vec![plain("web", "egg-1", "blob-1", "web:1", 2), db];
    let expected = DesiredState { host: "host-1".into(), version: "f00d".into(), workloads };
    assert_eq!(read(&full().to_string()), Ok(expected.clone()));
}

/// A file that is cut off at any position is rejected, so an incomplete file never counts as a smaller desired state.
#[test]
fn a_truncated_file_is_rejected() {
    let text = full().to_string();
    for end in 0..text.len() {
        let told = read(&text[..end]).unwrap_err();
        assert!(told.starts_with("at line 1 column "), "{told}");
    }
}

#[test]
fn each_error_has_a_position() {
    let mistakes = [
        ("/version", json!(""), "at `version`: expected a text that is not empty, found \"\""),
        (
            "/workloads/0/replicas",
            json!(1.5),
            "at `workloads[0].replicas`: expected an integer, found a number that is no 64-bit integer",
        ),
        (
            "/workloads/0/replicas",
            json!(3_000_000_000_i64),
            "at `workloads[0].replicas`: 3000000000 does not fit its 32 bits",
        ),
        ("/workloads/0/replicas", json!(10_001), "at `workloads[0].replicas`: more than 10000 replicas"),
        ("/workloads/0/image", Value::Null, "at `workloads[0].image`: expected a text, found null"),
        (
            "/workloads/0/id",
            json!("a/b"),
            "at `workloads[0].id`: expected a letter or digit, and then letters, digits, `_`, `.` or `-`, found \"a/b\"",
        ),
        ("/workloads/1/port", json!(70_000), "at `workloads[1].port`: 70000 does not fit its 16 bits"),
        (
            "/workloads/1/healthCheckPath",
            json!("healthy"),
            "at `workloads[1].healthCheckPath`: expected a path that begins with `/`, found \"healthy\"",
        ),
        ("/workloads/1/env/0", json!(1), "at `workloads[1].env[0]`: expected a text, found an integer"),
        (
            "/workloads/1/limits",
            json!({ "memoryMB": 1 }),
            "at `workloads[1].limits.memoryMB`: unknown key \"memoryMB\", did you mean `memoryMb`?",
        ),
        (
            "/workloads/1/volumes/0/target",
            json!("data"),
            "at `workloads[1].volumes[0].target`: expected a path that begins with `/`, found \"data\"",
        ),
    ];

    for (place, value, expected) in mistakes {
        let mut document = full();
        *document.pointer_mut(place).expect(place) = value;
        assert_eq!(read(&document.to_string()), Err(expected.to_owned()));
    }

    let mut without_port = full();
    without_port["workloads"][1].as_object_mut().unwrap().remove("port");
    let told = "at `workloads[1].publishPort`: needs a `port` beside it";
    assert_eq!(read(&without_port.to_string()), Err(told.to_owned()));
}

/// No policy could run two workloads with the same name.
#[test]
fn duplicates_negative_replicas_and_options_in_a_path_are_rejected() {
    let change = |place: &str, value: Value| {
        let mut document = full();
        *document.pointer_mut(place).expect("it is there") = value;
        document.to_string()
    };
    let twice = change("/workloads/1/id", json!("web"));
    let told = "at `workloads[1].id`: the workload `web` occurs twice: give each its own name";
    assert_eq!(read(&twice), Err(told.to_owned()));
    let negative = change("/workloads/0/replicas", json!(-2));
    let told = "at `workloads[0].replicas`: -2 replicas: to run none, say 0";
    assert_eq!(read(&negative), Err(told.to_owned()));
    for (field, expected) in [
        (r#""env":{"A":"1","B":"2","A":"3"}"#, "at `workloads[0].env`: the variable `A` occurs twice"),
        (r#""env":["B=1","B"]"#, "at `workloads[0].env`: the variable `B` occurs twice"),
        (
            r#""volumes":[{"name":"v","target":"/v:ro"}]"#,
            "at `workloads[0].volumes`: the target \"/v:ro\" contains a colon",
        ),
    ] {
        let file =
            format!(r#"{{"host":"h","version":"1","workloads":[{{"id":"a","image":"a","replicas":1,{field}}}]}}"#);
        let message = read(&file).unwrap_err();
        assert!(message.starts_with(expected), "{message}");
    }
}

/// The file as people write it and editors save it: with comments, a final comma and a byte order mark.
#[test]
fn common_variations_of_a_file_are_read() {
    let plain = r#"{"host":"h","version":"3","workloads":[
        {"id":"web","image":"web:1","replicas":2,"env":["A=1","HOME"],"limits":{"memoryMb":64,"readOnlyRootfs":true}}
    ]}"#;
    let expected = read(plain).unwrap();
    let web = &expected.workloads[0];
    assert_eq!((web.egg.as_str(), web.env.as_slice()), ("web", &["A=1".into(), "HOME".into()][..]));

    let written = [
        plain.replace("\"3\"", "3"),
        plain.replace(":2,", ":\"2\","),
        plain.replace(":2,", ":2.0,"),
        plain.replace(":64", ":\" 64 \"").replace("true", "\"true\""),
        plain.replace("\"A=1\",", "\"A=1\", // the first\n").replace("\"HOME\"]", "\"HOME\",]"),
        plain.replace('\n', "\r\n"),
        format!("# for the web\n/* all of it */ {plain}"),
        format!("\u{feff}{plain}"),
    ];
    for text in written {
        assert_eq!(read(&text), Ok(expected.clone()), "{text}");
    }

    let map = plain.replace(r#"["A=1","HOME"]"#, r#"{"B":"x=y","A":1}"#);
    let map = read(&map).unwrap();
    assert_eq!(map.workloads[0].env, ["B=x=y".into(), "A=1".into()], "the order is part of the version");

    let units: Vec<u16> = std::iter::once(0xfeff).chain(plain.encode_utf16()).collect();
    for bytes in [units.iter().flat_map(|unit| unit.to_le_bytes()).collect::<Vec<_>>(), plain.into()] {
        assert_eq!(DesiredState::from_bytes(&bytes).unwrap(), expected);
    }
    let told = DesiredState::from_bytes(b"{\xff").unwrap_err().to_string();
    assert_eq!(told, "the file is no text in UTF-8: save it as such");
}

/// The engine's name of a volume is made of the workload, the replica and the volume, with `-` between them.
#[test]
fn two_workloads_never_get_one_volume() {
    let workload = |id: &str, volume: &str| json!({ "id": id, "image": "db:1", "replicas": 2, "volumes": [{ "name": volume, "target": "/data" }] });
    let file = |workloads: [Value; 2]| json!({ "host": "h", "version": "1", "workloads": workloads }).to_string();
    let told =
        "at `workloads[1].volumes`: the volume `db-0-1-data` is that of `db` as well: only one of them can have it";
    let clashing = file([workload("db", "1-data"), workload("db-0", "data")]);
    assert_eq!(read(&clashing), Err(told.to_owned()));
    assert!(read(&file([workload("db", "data"), workload("db-0", "data")])).is_ok());
}

/// Impossible settings are rejected before any action, with their position and a remedy.
#[test]
fn unrunnable_workloads_are_rejected() {
    let web = |more: &str| format!(r#"{{"id":"web","image":"web:1","replicas":2,"port":80{more}}}"#);
    let one = |id: &str, more: &str| format!(r#"{{"id":"{id}","image":"web:1","replicas":1,"port":80{more}}}"#);

    let refused = [
        (
            web(r#","publishPort":8080,"publishAddress":"all""#),
            "at `workloads[0].publishPort`: only one container can have it, and there are 2 replicas: say 1",
        ),
        (
            web(r#","containerName":"web""#),
            "at `workloads[0].containerName`: only one container can have it, and there are 2 replicas: say 1",
        ),
        (
            [
                one("a", r#","publishPort":1,"publishAddress":"all""#),
                one("b", r#","publishPort":1,"publishAddress":"all""#),
            ]
            .join(","),
            "at `workloads[1].publishPort`: the port 1 is that of `a` as well: only one of them can have it",
        ),
        (web(r#","limits":{"memoryMb":0}"#), "at `workloads[0].limits.memoryMb`: 0 would be no limit: leave it out"),
        (
            one("a", r#","publishPort":1"#),
            r#"at `workloads[0].publishPort`: needs a `publishAddress` beside it: write "127.0.0.1" for this host only, another of its IP addresses, or "all""#,
        ),
        (
            one("a", r#","publishPort":1,"publishAddress":"localhost""#),
            r#"at `workloads[0].publishAddress`: "localhost" is no address: write "127.0.0.1" for this host only, another of its IP addresses, or "all""#,
        ),
        (one("a", r#","publishAddress":"all""#), "at `workloads[0].publishAddress`: needs a `publishPort` beside it"),
        (web(r#","publishPort":0"#), "at `workloads[0].publishPort`: a port is a number from 1 to 65535"),
        (
            web(r#","env":["A: 1"]"#),
            "at `workloads[0].env[0]`: expected `NAME=value`, or `NAME` for the value that the agent has, found \"A: 1\"",
        ),
        (
            web("").replace("web:1", "web 1"),
            "at `workloads[0].image`: expected the name of an image, without spaces, found \"web 1\"",
        ),
    ];

    for (workloads, told) in refused {
        let text = format!(r#"{{"host":"h","version":"1","workloads":[{workloads}]}}"#);
        assert_eq!(read(&text), Err(told.to_owned()), "{text}");
    }
}

/// Earlier releases published on all addresses, and had no field for that.
#[test]
fn publishing_on_all_addresses_replaces_no_container_of_an_earlier_release() {
    let mut document = full();
    document["workloads"][1]["publishAddress"] = "all".into();
    let spec = read(&document.to_string()).unwrap().workloads.remove(1);
    assert_eq!((spec.publish_address, spec.version().as_str()), (None, "1ad465e0a9f549bbf1061a4fce3a568d"));
}
