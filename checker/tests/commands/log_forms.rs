//! `selvedge trace` reads logs as loggers, container runtimes and databases write them.

use super::log_cases::assert_exit;
use fastrand::Rng;
use flate2::Compression;
use flate2::write::GzEncoder;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
use selvedge_trace::logs::{TraceOptions, Traced, trace};
use serde_json::{Value, json};
use std::io::Write;

const PARCELS: &str = "context min.parcels {
    entity Parcel {
        key code: String; weight: Int; fragile: Bool; note: String?; sent_at: Timestamp?;
        states initial Packed, final InTransit; move send: Packed -> InTransit;
    }
    command Pack(code: String, weight: Int, fragile: Bool, note: String?) on Parcel[code] {
        packed when absent => create, set { weight, fragile, note }; stays otherwise => keep;
    }
    command Send(code: String, sent_at: Timestamp) on Parcel[code] {
        unknown when absent => keep; sent when in Packed => move send, set { sent_at }; stays otherwise => keep;
    }
}";

/// Two rows of one parcel. The second has this weight, which is right if it is 5.
fn rows(note: &str, weight: i64) -> [Value; 2] {
    let row = |state, weight| json!({ "code": "p", "weight": weight, "fragile": true, "note": note, "state": state });
    let mut sent = row("InTransit", weight);
    sent["sent_at"] = "2026-03-04T10:00:00Z".into();
    [row("Packed", 5), sent]
}

/// Ways to write a row.
const FORMS: [fn(&Value) -> String; 12] = [
    |row| row.to_string(),
    |row| format!("2026-03-04T09:00:00.123456789Z {}", json!({ "row": row })),
    |row| format!("\u{1b}[36mpost-1  |\u{1b}[0m {}\r", json!({ "row": row })),
    |row| format!("2026-03-04T09:00:00Z stdout F INFO request{{id=7}}: post: {row}"),
    |row| json!({ "log": format!("{}\n", json!({ "row": row })), "stream": "stdout" }).to_string(),
    |row| json!({ "level": "INFO", "fields": { "message": "changed", "row": row.to_string() } }).to_string(),
    |row| json!({ "level": "INFO", "message": "changed", "Row": row.to_string() }).to_string(),
    |row| json!({ "level": 30, "at": 1_798_222_723_396_i64, "row": row, "msg": "changed" }).to_string(),
    |row| json!({ "event": json!({ "row": row }).to_string(), "level": "info" }).to_string(),
    |row| format!("web | {}", json!({ "log": json!({ "fields": { "row": row.to_string() } }).to_string() })),
    |row| json!({ "MESSAGE": format!("\u{1b}[32mINFO\u{1b}[0m {}", json!({ "row": row })).as_bytes() }).to_string(),
    |row| format!("{:#}", json!({ "row": row })),
];

fn csv(row: &Value, separator: &str) -> String {
    let note = format!("\"{}\"", row["note"].as_str().expect("a note").replace('"', "\"\""));
    let sent_at = row["sent_at"].as_str().map_or("", |_| "2026-03-04 11:00:00+01");
    ["p", &row["weight"].to_string(), "t", &note, sent_at, row["state"].as_str().expect("a state")].join(separator)
}

/// The log has the verdict of its clean form, and a fault is found at its line.
#[test]
fn every_form_gives_the_result_of_the_clean_one() {
    let system = Declaration::parse("parcels.life", PARCELS, false).unwrap_or_else(|_| panic!("it is valid")).system;
    for seed in 0..40 {
        let random = &mut Rng::with_seed(seed);
        let note: String =
            (0..8).filter_map(|_| random.choice("\"\\,;|\t\n{}: é".chars().collect::<Vec<_>>())).collect();
        for weight in [5, 6] {
            let rows = rows(&note, weight);
            let ordinary = ["server listening", r#"{"level":30,"uid":7,"msg":"sent {\"a\":1} twice","state":"up"}"#];
            let mut logs: Vec<_> = FORMS.map(|form| [form(&rows[0]), ordinary.join("\n"), form(&rows[1])]).into();
            logs.extend([",", ";", "\t", "|"].map(|separator| {
                let header = ["Code", "weight", "fragile", "note", "sentAt", "STATE"].join(separator);
                [format!("\u{feff}{header}\r"), csv(&rows[0], separator) + "\r", csv(&rows[1], separator)]
            }));
            for parts in logs {
                let log = parts.join("\n") + "\n";
                let found = trace(&system, log.as_bytes(), TraceOptions::default()).expect("it can be read");
                let line = parts[..2].join("\n").split('\n').count() as u64 + 1;
                let expected = if weight == 5 { (Verdict::Holds, None) } else { (Verdict::Violated, Some(line)) };
                assert_eq!((found.verdict(), found.unexplained.as_ref().map(|own| own.0)), expected, "{log}{found:?}");
                assert_eq!((found.read, found.unreadable.len()), (2, 0), "{log}{found:?}");
            }
        }
    }
}

#[test]
fn a_line_that_may_have_a_record_is_never_ordinary() {
    let [packed, sent] = rows("", 6);
    let first = json!({ "row": packed }).to_string();
    let second = json!({ "row": sent }).to_string();
    for damaged in [
        json!({ "parcel": sent }).to_string(),
        json!({ "data": { "deleted": "p" } }).to_string(),
        json!({ "cmd": { "Send": { "code": "p" } } }).to_string(),
        json!({ "log": second[..4] }).to_string(),
        json!({ "log": second, "msg": second }).to_string(),
        format!("INFO {}", second.replace('"', "'")),
        format!("INFO {}", &second[..9]),
        format!("INFO {second} {second}"),
        format!("received {sent}"),
        format!("post-1 | {}", &second[..3]),
        json!({ "MESSAGE": [200, 32] }).to_string(),
        "level=info code=p state=in-transit".to_owned(),
        r#"DEBUG Parcel { code: "p", weight: 6, state: InTransit }"#.to_owned(),
        json!({ "Code": "p", "status": "IN_TRANSIT" }).to_string(),
        json!({ "row": packed, "new": sent }).to_string(),
        json!({ "command": { "Pack": { "code": "p", "weight": 5, "fragile": true } }, "http": { "body": r#"{"outcome":"stays"}"# } })
            .to_string(),
        format!("\0\0{first}"),
        second[second.len() - 5..].to_owned(),
    ] {
        assert!(assert_exit(PARCELS, &[&first, &damaged], &[], 4).contains("\n  line 2: "), "{damaged}");
    }
    let out = assert_exit(PARCELS, &["starting", &first], &[], 0);
    assert!(
        out.contains(
            "explained\n  left out: the other lines: no record was found in 1 line, the first of which is line 1\n"
        ),
        "{out}"
    );
    assert!(assert_exit(PARCELS, &["p,5,t,,,Packed"], &[], 2).contains("a CSV file needs a header"));
}

#[test]
fn a_mention_of_a_state_is_no_record() {
    let [packed, _] = rows("", 5);
    let first = json!({ "row": packed, "after": packed, "old_state": "InTransit" }).to_string();
    let others = ["parcel p is Packed", "queue=packed", "code=200 status=ok", r#"{"fields":[0,200]}"#];
    let out = assert_exit(PARCELS, &[&[first.as_str()][..], &others].concat(), &[], 0);
    assert!(out.contains("no record was found in 4 lines"), "{out}");
}

#[test]
fn a_column_with_a_later_state_is_reported() {
    let lines = ["code,weight,fragile,state,toState", "q,5,f,Packed,", "p,5,f,Packed,in_transit"];
    assert!(assert_exit(PARCELS, &lines, &[], 4).contains("line 3: `toState` has another state"));
}

#[test]
fn the_elements_of_several_arrays_count_as_lines() {
    let [packed, sent] = rows("", 6).map(|row| json!({ "row": row }));
    let first = json!([packed, packed]).to_string();
    for last in [json!([sent]), sent] {
        assert!(assert_exit(PARCELS, &[&first, &last.to_string()], &[], 1).contains("line 3 is unexplained"));
    }
}

#[test]
fn instants_are_read_in_their_usual_spellings_and_never_guessed() {
    let [packed, sent] = rows("", 5).map(|row| json!({ "row": row }));
    let exit = |instant: &Value, exit| {
        let mut again = sent.clone();
        again["row"]["sent_at"] = instant.clone();
        again["at"] = instant.clone();
        assert_exit(PARCELS, &[&packed.to_string(), &sent.to_string(), &again.to_string()], &[], exit)
    };
    let texts = [
        "2026-03-04 10:00:00+00",
        "2026-03-04T11:00:00.000+0100",
        "2026-03-04 10:00:00 UTC",
        "2026-03-04 05:00:00 -0500",
    ];
    let numbers =
        [json!(1_772_618_400), json!(1_772_618_400.0), json!(1_772_618_400_000_i64), json!("1772618400000000")];
    texts.map(Value::from).iter().chain(&numbers).for_each(|same| _ = exit(same, 0));
    exit(&json!(1_772_618_400.5), 1);
    assert!(exit(&json!("2026-03-04 10:00:00"), 4).contains("\"2026-03-04 10:00:00\" has no time zone"));
    assert!(exit(&json!(1_772_618), 4).contains("\"1772618\" has no clear unit"));
}

#[test]
fn ambiguous_cells_and_rows_are_reported() {
    let header = "code,weight,fragile,note,state";
    for (line, words) in [
        ("p,5,t,NULL,Packed", "may be a text or an absent value"),
        (r#""p","5","t","","Packed""#, "may be a text or an absent value"),
        ("p,1,200,t,,Packed", "it has 6 cells"),
        ("p,\"1,200\",t,,Packed", "\"1,200\" is not an exact integer"),
        ("p,5,t,\"a\"b,Packed", "only partly in quotes"),
        ("p,5,t,,", "state"),
    ] {
        assert!(assert_exit(PARCELS, &[header, "q,5,f,,Packed", line], &[], 4).contains(words), "{line}");
    }
    let two =
        PARCELS.replace("entity Parcel", "entity Van { key code: String; states initial final Parked; } entity Parcel");
    let two = two.replace("command Send", "command Buy(code: String) on Van[code] { bought when absent => create; stays otherwise => keep; } command Send");
    assert!(assert_exit(&two, &[header, "q,5,f,,Packed"], &[], 2).contains("`--entity`"));
    assert_exit(&two, &[header, "q,5,f,,Packed"], &["--entity", "Parcel"], 0);
    assert_exit(&two, &[r#"{"row":{"code":"q","state":"Parked"},"entity":"Van"}"#], &["--entity", "Parcel"], 0);
    assert_exit(PARCELS, &[r#"{"code":"q","weight":5,"fragile":true,"state":"Packed","deleted":"no"}"#], &[], 2);
}

#[test]
fn no_part_of_a_record_is_dropped_without_a_word() {
    let [packed, mut sent] = rows("", 6);
    for key in ["at", "uid", "entity"] {
        let line = json!({ key: "x", "fields": { "row": packed } }).to_string();
        assert!(assert_exit(PARCELS, &[&line], &[], 0).contains(&format!("`{key}`")), "{line}");
    }
    sent.as_object_mut().expect("a row").remove("state");
    assert!(assert_exit(PARCELS, &[&packed.to_string(), &sent.to_string()], &[], 4).contains("but no `state`"));
    let pack = json!({ "Pack": { "code": "p", "weight": 5, "fragile": true } });
    let with_outcome = |outcome| json!({ "command": pack, "outcome": outcome }).to_string();
    assert_exit(PARCELS, &[&with_outcome("success")], &[], 0);
    assert_exit(PARCELS, &[&with_outcome("success"), &with_outcome("packed")], &[], 1);
    let with_event = json!({ "command": pack, "outcome": "stays", "event": { "Packed": {} } }).to_string();
    assert!(assert_exit(PARCELS, &[&with_outcome("success"), &with_event], &[], 4).contains("outside a reply"));
}

#[test]
fn instants_without_a_zone_are_read_in_the_named_one() {
    need!(TimeZones);
    let [packed, sent] = rows("", 5).map(|row| json!({ "row": row }));
    let exit = |instant: &str, zone: &str, exit| {
        let mut again = sent.clone();
        again["row"]["sent_at"] = instant.into();
        again["at"] = instant.into();
        assert_exit(
            PARCELS,
            &[&packed.to_string(), &sent.to_string(), &again.to_string()],
            &["--time-zone", zone],
            exit,
        )
    };
    exit("2026-03-04 10:00:00", "UTC", 0);
    exit("2026-03-04T04:30:00.000", "-05:30", 0);
    exit("2026-03-04 11:00:00", "Europe/Berlin", 0);
    exit("2026-03-04 10:00:00", "Europe/Berlin", 1);
    exit("2026-03-04T10:00:00Z", "Europe/Berlin", 0);
    for changing in ["2026-03-29 02:30:00", "2026-10-25 02:30:00"] {
        assert!(exit(changing, "Europe/Berlin", 4).contains("occurs twice or never"));
    }
    assert!(exit("2026-03-04", "UTC", 4).contains("is not an instant"));
    for unknown in ["Europe/Berlinn", "Europe/../UTC", "+1h", ""] {
        exit("2026-03-04 10:00:00", unknown, 2);
    }
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("memory can be written")
}

#[test]
fn a_compressed_log_is_read_unless_it_is_damaged_or_expands_without_end() {
    let system = Declaration::parse("parcels.life", PARCELS, false).unwrap_or_else(|_| panic!("it is valid")).system;
    let traced = |log: &[u8]| trace(&system, log, TraceOptions::default()).map_err(|error| error.to_string());
    for (weight, line) in [(5, None), (6, Some(2))] {
        // Rotation appends one compressed part to another.
        let log = rows("", weight).map(|row| gzip(format!("{row}\n").as_bytes())).concat();
        let found = traced(&log).expect("it can be read");
        assert_eq!((found.read, found.unexplained.map(|(line, _)| line)), (2, line));
        assert!(traced(&log[..3]).is_err_and(|error| error.contains("cut or damaged")));
        for (lost, fault) in [(20, None), (1, line)] {
            let found = traced(&log[..log.len() - lost]).expect("its first line can be read");
            assert_eq!(found.verdict(), if fault.is_some() { Verdict::Violated } else { Verdict::Incomplete });
            assert!(found.unreadable[0].1.contains("cut or damaged"), "{found:?}");
        }
        assert_eq!(traced(&gzip(&log)).expect("it can be expanded once").read, 0);
    }
    let mut rest = &gzip(&vec![b'x'; 1 << 20]).repeat(1_000)[..];
    let error = trace(&system, &mut rest, TraceOptions::default()).expect_err("it has a gigabyte");
    assert!(error.to_string().contains("more than 200 times its size") && rest.len() > 900_000, "{error}");
}

fn traced_parcels(log: &[u8]) -> Traced {
    let system = Declaration::parse("parcels.life", PARCELS, false).unwrap_or_else(|_| panic!("it is valid")).system;
    trace(&system, log, TraceOptions::default()).expect("it can be read")
}

#[test]
fn a_log_in_utf_16_gives_the_result_of_the_clean_one() {
    for (weight, verdict) in [(5, Verdict::Holds), (6, Verdict::Violated)] {
        let [packed, sent] = rows("é😀", weight);
        let table = format!("code,weight,fragile,note,sent_at,state\r\n{}\r\n{}", csv(&packed, ","), csv(&sent, ","));
        for log in [table, format!("{packed}\n{sent}\n"), format!("[{packed},{sent}]")] {
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                let bytes: Vec<u8> = format!("\u{feff}{log}").encode_utf16().flat_map(order).collect();
                for found in [traced_parcels(&bytes), traced_parcels(&gzip(&bytes))] {
                    assert_eq!((found.read, found.verdict()), (2, verdict), "{log}");
                }
            }
        }
    }
}

#[test]
fn two_damaged_texts_do_not_pass_for_one() {
    let [packed, _] = rows("<", 5);
    let [_, sent] = rows(">", 5);
    let log = format!("\u{feff}{packed}\n{sent}\n");
    let units = log.encode_utf16().map(|unit| if [0x3c, 0x3e].contains(&unit) { 0xd800 + unit } else { unit });

    let found = traced_parcels(&units.flat_map(u16::to_le_bytes).collect::<Vec<_>>());
    assert_eq!((found.read, found.unreadable.len()), (0, 2), "{found:?}");

    // In UTF-8, a replacement character is a part of the text.
    assert_eq!(traced_parcels(log.replace(['<', '>'], "\u{fffd}").as_bytes()).verdict(), Verdict::Holds);
}

#[test]
fn a_damaged_array_never_passes_and_keeps_the_faults_before_the_damage() {
    for (weight, verdict) in [(5, Verdict::Incomplete), (6, Verdict::Violated)] {
        let [packed, sent] = rows("", weight);
        for ending in ["", ",", ",]", ",{\"code\": }]", "}"] {
            let found = traced_parcels(format!("[{packed},\n{sent}{ending}").as_bytes());
            assert_eq!(found.verdict(), verdict, "{ending}");
            assert!(found.unreadable[0].1.contains("at line 2 column"), "{found:?}");
        }
    }
}

#[test]
fn lines_may_end_with_cr_alone() {
    let [packed, sent] = rows("", 6);
    let table = format!("code,weight,fragile,note,sent_at,state\r{}\r{}", csv(&packed, ","), csv(&sent, ","));
    for (log, line) in [(table, 3), (format!("{packed}\r{sent}\r"), 2)] {
        assert_eq!(traced_parcels(log.as_bytes()).unexplained.map(|(line, _)| line), Some(line), "{log}");
    }
}

#[test]
fn a_padded_table_may_have_a_cell_over_several_lines() {
    let log = "code, weight, fragile, note, state\np, 5, t, \"a, \"\"b\"\"\nc\" , Packed\n";
    let found = traced_parcels(log.as_bytes());
    assert_eq!((found.read, found.verdict()), (1, Verdict::Holds), "{found:?}");
}

#[test]
fn a_reply_that_a_guard_forbids_is_shown_with_the_compared_numbers() {
    let limited = PARCELS.replace("sent when in Packed", "sent when in Packed && self.weight * 2 < 9");
    let [packed, _] = rows("", 5).map(|row| json!({ "row": row }).to_string());
    let send = json!({
        "command": { "Send": { "code": "p", "sent_at": "2026-03-04T10:00:00Z" } },
        "reply": { "command": "Send", "outcome": "sent" },
    });
    let out = assert_exit(&limited, &[&packed, &send.to_string()], &["--midway"], 1);
    assert!(out.contains("closest outcome: Send.sent: `self.weight * 2 < 9` is false: 10 < 9\n"), "{out}");
}
