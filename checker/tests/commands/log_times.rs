//! `selvedge trace` on times in any spelling, and under any name.

use super::log_cases::assert_exit;
use super::log_histories::{ORDERS, assert_followed, assert_told};
use fastrand::Rng;
use jiff::Timestamp;
use jiff::fmt::strtime;
use selvedge_tests::scaled;
use serde_json::json;

/// Spellings that need `--time-format`.
const PATTERNS: [&str; 14] = [
    "%F %T %z UTC",
    "%F %T CET",
    "%a, %d %b %Y %T %z",
    "%a, %d %b %Y %T GMT",
    "%a %b %e %T UTC %Y",
    "%a %b %d %Y %T GMT%z (Coordinated Universal Time)",
    "%d/%b/%Y:%T %z",
    "[%d/%b/%Y:%T %z]",
    "%b %e %T",
    "%Y%m%d%H%M%S",
    "%Y年%-m月%-d日",
    "%d/%m/%y",
    "%d-%b-%y",
    "%A, %B %-d, %Y at %I:%M %p",
];

/// Spellings that need no pattern. The last ones are dates.
const USUAL: [&str; 16] = [
    "%FT%TZ",
    "%F %T%:z",
    "%F %T %z",
    "%F %T%.3f UTC",
    "%F %R",
    "%Y/%m/%d %R",
    "%-d.%-m.%Y %-H:%M",
    "%-d %b %Y %R",
    "%-m/%-d/%Y %-I:%M:%S %p",
    "%s",
    "%s000",
    "%F",
    "%Y%m%d",
    "%d-%b-%Y",
    "%B %-d, %Y",
    "%d/%m/%Y",
];

const LEASE: &str =
    "machine Lease { key id: Int; until: Timestamp; states initial Open, final Ended; end: Open -> Ended; }";

const NAMES: [&str; 7] = ["at", "changed_at", "valid_from", "start_time", "detected_utc", "Zeitpunkt", "fecha"];

/// An order that is placed, paid and shipped on these days of January, in a CSV file or in the log of a service.
fn history(name: &str, pattern: &str, days: [i64; 3], is_csv: bool) -> String {
    let lines = ["Placed", "Paid", "Shipped"].into_iter().zip(days).map(|(state, day)| {
        let instant = Timestamp::from_second(1_767_175_200 + day * 86_400).expect("it is in 2026");
        let time = strtime::format(pattern, instant).expect("a valid pattern");
        if is_csv {
            format!("\na,{state},\"{time}\"")
        } else {
            format!("\n{}", json!({ name: time, "row": { "id": "a", "state": state } }))
        }
    });
    format!("{}{}", if is_csv { format!("id,state,{name}") } else { "started".to_owned() }, lines.collect::<String>())
}

#[test]
fn times_that_go_back_do_not_pass_in_any_spelling_and_under_any_name() {
    for (index, pattern) in PATTERNS.into_iter().chain(USUAL).enumerate() {
        let name = NAMES[index % NAMES.len()];
        let column = format!("at={name}");
        let format = if PATTERNS.contains(&pattern) { &["--time-format", pattern][..] } else { &[] };
        let options = [&["--column", &column, "--time-zone", "UTC"], format].concat();
        assert_followed(ORDERS, &history(name, pattern, [13, 15, 14], true), &options, 1, "line 4 is unexplained");
        assert_followed(ORDERS, &history(name, pattern, [13, 14, 15], true), &options, 0, "");

        for (name, is_csv) in [("changed_at", true), ("fecha", true), (NAMES[1 + index % 6], false)] {
            let out = assert_exit(ORDERS, &[&history(name, pattern, [13, 15, 14], is_csv)], &[], 4);
            assert!(out.contains(&format!("--column at={name}")), "{out}");
        }
    }
}

#[test]
fn a_usual_spelling_needs_an_option_only_for_what_it_leaves_open() {
    for pattern in USUAL {
        let order = match &pattern[..4.min(pattern.len())] {
            "%d/%" => &["--date-order", "dmy"][..],
            "%-m/" => &["--date-order", "mdy"],
            _ => &[],
        };
        let lacks_zone = ["%R", "%M", "%p"].iter().any(|end| pattern.ends_with(end));
        let zone = if lacks_zone { &["--time-zone", "UTC"][..] } else { &[] };
        assert_exit(ORDERS, &[&history("at", pattern, [13, 14, 15], true)], &[order, zone].concat(), 0);
    }
    assert_exit(ORDERS, &[&history("at", "%-d.%-m.%Y", [13, 14, 15], true)], &[], 0);
}

#[test]
fn a_pattern_reads_the_instant_that_it_spells() {
    for seed in 0..scaled(24) {
        let random = &mut Rng::with_seed(seed);
        let instant = Timestamp::from_second(random.i64(17_000_000..60_000_000) * 60).expect("it is in range");
        let with_time = PATTERNS[..8].iter().chain(&PATTERNS[9..10]).chain(&USUAL[..11]);
        let pattern = random.choice(with_time.collect::<Vec<_>>()).expect("there are some");
        let written = strtime::format(pattern, instant).expect("a valid pattern");

        let format = if PATTERNS.contains(pattern) { ["--time-format", pattern] } else { ["--ties", "ordered"] };
        let order = if pattern.contains("%p") { "mdy" } else { "dmy" };
        let options = [&format[..], &["--time-zone", "UTC", "--date-order", order]].concat();
        for (seconds, exit) in [(0, 0), (1, 1)] {
            let exact = instant + jiff::SignedDuration::from_secs(seconds);
            assert_exit(LEASE, &[&format!("id,state,until\n1,Open,{exact}\n1,Open,\"{written}\"")], &options, exit);
        }
    }
}

#[test]
fn a_pattern_that_reads_no_time_is_refused() {
    for pattern in ["%F %T %Z", "%F %T %Q", "%T", "%F %!", "yyyy-MM-dd"] {
        assert_eq!(assert_exit(ORDERS, &["id,state\na,Placed"], &["--time-format", pattern], 2), "", "{pattern}");
    }
}

#[test]
fn a_right_log_passes_unless_its_times_cannot_be_read() {
    assert_exit(ORDERS, &[&history("valid_from", "%FT%TZ", [1, 2, 3], true)], &[], 0);
    assert_exit(ORDERS, &[&history("time", "%FT%TZ", [1, 2, 2], false)], &[], 0);
    assert_exit(ORDERS, &[&history("born", PATTERNS[0], [1, 1, 1], true)], &[], 0);
    assert_told(ORDERS, &history("due", "%F", [3, 2, 2], true), "--column at=", 0);
    assert_told(ORDERS, &history("changed_at", PATTERNS[0], [1, 2, 3], true), "--column at=", 0);
    assert_told(ORDERS, "id,state,changed_on\na,Placed,46053\na,Paid,46052", "--column at=", 0);

    for [name, first, second] in [
        ["request_id", "1900000009", "1900000001"],
        ["amount", "46053", "46052"],
        ["response_time", "1250", "310"],
        ["client", "10.0.12.7:8080", "10.0.11.3:8080"],
        ["agent", "1.12.3", "1.11.10"],
        ["invoice", "INV-2026-0009", "INV-2026-0001"],
        ["request", "9b2f6c1e-2026-41d4-a716-446655440000", "1c9e6679-7425-40de-944b-e07fc1f90ae7"],
        ["mac", "00:11:22:33:44:55", "00:11:22:33:44:01"],
        ["note", "the customer will call at 10:30", "the customer has called at 9:15"],
        ["caller", "orders.go:112", "orders.go:87"],
    ] {
        assert_exit(ORDERS, &[&format!("id,state,{name}\na,Placed,{first}\na,Paid,{second}")], &[], 0);
    }
}

#[test]
fn times_are_watched_beyond_the_lines_from_which_options_are_proposed() {
    let early: String = (0..1_500).map(|id| format!("\n{id},Placed,2026-01-05T10:00:00Z")).collect();
    for (last, exit) in [("2026-01-06T10:00:00Z", 0), ("2026-01-04T10:00:00Z", 4), ("Jan 4 10:00", 4)] {
        assert_exit(ORDERS, &[&format!("id,state,valid_from{early}\n7,Paid,{last}")], &[], exit);
    }
}

#[test]
fn related_rows_need_one_order_of_the_ignored_times() {
    let log = "id,state,since\na,Placed,2026-01-01\na,Paid,2026-01-03\nb,Placed,2026-01-02\nb,Paid,2026-01-04";
    let related = ORDERS.replace("command", "never two: count(o in Order: o in Placed) > 1; command");
    assert_exit(ORDERS, &[log], &[], 0);
    assert_told(&related, log, "--column at=since", 1);
}

#[test]
fn a_date_and_a_time_of_day_are_joined() {
    let log = |names: &str, paid: &str| {
        format!("id,state,{names}\na,Placed,2026-01-04,9:00\na,Paid,2026-01-05,{paid}\na,Shipped,2026-01-05,11:00")
    };
    for (paid, exit) in [("10:00", 0), ("12:00", 1)] {
        assert_followed(ORDERS, &log("date,time", paid), &[], exit, "--column at=date+time");
        assert_followed(ORDERS, &log("at,time", paid), &[], exit, "--column at=at+time");
        assert_followed(ORDERS, &log("Tag,Zeit", paid), &["--column", "at=Tag+Zeit"], exit, "");

        let spelled = log("d,t", paid).replace("2026-01-", "Jan'26 ");
        assert_followed(ORDERS, &spelled, &["--column", "at=d+t", "--time-format", "%b'%y %d %R"], exit, "");
    }

    assert!(assert_exit(ORDERS, &[&log("Tag,Zeit", "12:00")], &[], 4).contains("`at=DATE+TIME`"));
    assert!(
        assert_exit(ORDERS, &[&log("date,time", "12:00")], &["--column", "at=date"], 4).contains("`time` has times")
    );
    assert_exit(ORDERS, &[&log("date,time", "12:00")], &["--column", "at=date", "--ties", "unordered"], 0);

    let finer = "id,state,at,exact\na,Paid,2026-01-05,2026-01-05T09:00:00Z\na,Placed,2026-01-05,2026-01-05T10:00:00Z";
    assert_told(ORDERS, finer, "--column at=exact", 1);
}

#[test]
fn the_end_of_time_is_named() {
    for never in ["9999-12-31T23:59:59Z", "9999-12-31 00:00:00+00", "9999-12-31 00:00:00", "31.12.9999 23:59"] {
        let out = assert_exit(LEASE, &[&format!("id,state,until\n1,Open,{never}")], &["--time-zone", "UTC"], 2);
        assert!(out.contains("instants end at 9999-12-30T22:00:00Z"), "{out}");
    }
    assert_exit(LEASE, &["id,state,until\n1,Open,9999-12-30T22:00:00Z"], &[], 0);
}

#[test]
fn times_that_go_back_are_doubted_also_if_no_pattern_reads_them() {
    for (name, values) in [
        ("Datum", ["05.01.26", "07.01.26", "06.01.26"]),
        ("event_time", ["46027.41", "46029.5", "46028.25"]),
        ("TimeCreated", ["639032040000000000", "639032042000000000", "639032041000000000"]),
        ("changed_time", ["946684800", "946685000", "946684900"]),
        ("stamp", ["/Date(1767607200000)/", "/Date(1767607400000)/", "/Date(1767607300000)/"]),
        ("fecha", ["5 de enero de 2026", "7 de enero de 2026", "6 de enero de 2026"]),
        ("period", ["2026-01", "2026-03", "2026-02"]),
    ] {
        let [placed, paid, shipped] = values;
        let log = format!("id,state,{name}\na,Placed,{placed}\na,Paid,{paid}\na,Shipped,{shipped}");
        assert!(assert_exit(ORDERS, &[&log], &[], 4).contains(&format!("--column at={name}")), "{log}");
    }
}

#[test]
fn a_time_before_the_records_of_a_row_must_not_go_back() {
    for form in
        [r#"2026-01-05THOUR:00:00Z {"id":"a","state":"STATE"}"#, "2026-01-05 HOUR:00:00,123 INFO id=a state=STATE"]
    {
        let log = |hours: [&str; 3]| {
            let lines = ["Placed", "Paid", "Shipped"].into_iter().zip(hours);
            lines.map(|(state, hour)| form.replace("HOUR", hour).replace("STATE", state)).collect::<Vec<_>>().join("\n")
        };
        assert_exit(ORDERS, &[&log(["10", "11", "12"])], &[], 0);
        assert!(assert_exit(ORDERS, &[&log(["10", "12", "11"])], &[], 4).contains("goes back at line 3"));
        assert_exit(ORDERS, &[&log(["10", "12", "11"])], &["--column", "at="], 0);
    }
}
