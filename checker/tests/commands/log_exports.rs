//! `selvedge trace` on files that were not written for it: the mapping, event logs, and the summary.

use super::log_cases::assert_exit;
use fastrand::Rng;
use roxmltree::{Document, ParsingOptions};
use selvedge_tests::scaled;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const CLAIMS: &str = "context min.claims {
    entity Claim {
        key claim_no: String; urgent: Bool; agent: String?;
        states initial Filed, Checked, final Settled; move check: Filed -> Checked; move settle: Checked -> Settled;
    }
    error No {}
    command File(claim_no: String, urgent: Bool) on Claim[claim_no] { ok when absent => create, set { urgent }; no otherwise => reject No; }
    command Check(claim_no: String) on Claim[claim_no] { ok when in Filed => move check; no otherwise => reject No; }
    command Settle(claim_no: String, agent: String?) on Claim[claim_no] { ok when in Checked => move settle, set { agent }; no otherwise => reject No; }
}";

/// The claims, with more items.
fn claims(items: &str) -> String {
    CLAIMS.replace("error No {}", &format!("error No {{}} {items}"))
}

#[track_caller]
fn report(declaration: &str, log: &str, options: &[&str], exit: i32) -> Value {
    let out = assert_exit(declaration, &[log], &[options, &["--format", "json"]].concat(), exit);
    serde_json::from_str(&out).expect("one object")
}

/// `NEXT` stands for the last state, which is right if it is `Checked`.
#[test]
fn the_options_of_the_first_message_make_an_export_readable() {
    for (export, line) in [
        ("Case ID,org:group,org:group,urgent,Status\nc,\"a\nb\",b,t,Filed\nc,a,b,t,NEXT", 4),
        (
            "Claims of May\n\nclaim; is_urgent; phase; at\nc; 1; filed; 31/05/2026 9:00\n;;;\nc; 1; NEXT; 01/06/2026 9:00",
            6,
        ),
        ("id\turgent\tstate\tat\nc\tno\tFILED\t5/31/2026 11:00:00 AM\nc\tno\tNEXT\t5/31/2026 1:00:00 PM", 3),
        (" id | urgent | state\n----+--------+------\n c  | f      | Filed\n c  | f      | NEXT\n(2 rows)", 4),
        ("level=info claim_id=c urgent=true stage=Filed\nlevel=info claim_id=c urgent=true stage=NEXT", 2),
        (
            "{\"data\":{\"claimNo\":\"c\",\"urgent\":0,\"status\":\"Filed\"}}\n{\"data\":{\"claimNo\":\"c\",\"urgent\":0,\"status\":\"NEXT\"}}",
            2,
        ),
    ] {
        let first = report(CLAIMS, &export.replace("NEXT", "Checked"), &[], 2);
        let options = first["advice"]["options"].as_array().unwrap_or_else(|| panic!("{first}"));
        let options = options.iter().filter_map(|option| option.as_str()?.split_once(' '));
        let options: Vec<_> = options.flat_map(|(name, value)| [name, value.trim_matches('\'')]).collect();

        assert_eq!(report(CLAIMS, &export.replace("NEXT", "Checked"), &options, 0)["read"], 2, "{export}");
        assert_eq!(
            report(CLAIMS, &export.replace("NEXT", "Settled"), &options, 1)["unexplained"]["line"],
            line,
            "{export}"
        );
    }
}

#[test]
fn a_damaged_line_is_noticed_under_the_names_of_the_log() {
    let options = ["--column", "claim_no=case", "--column", "state=phase", "--value", "Settled=closed"];
    for ending in ["error=two words", r#"context={"a":1}"#, r#"note="open"#] {
        let log = format!("case=c urgent=true phase=Filed\ncase=c urgent=true phase=closed {ending}");
        assert_exit(CLAIMS, &[&log], &options, 4);
    }
    assert_exit(CLAIMS, &["command=File claim_no=c urgent=true\ncommand=Reopen claim_no=c"], &["--succeeded"], 4);
}

#[test]
fn no_slip_in_the_mapping_hides_a_fault() {
    let log = "claim_no,urgent,state,agent\nc,t,Filed,\nc,t,Checked,ann";
    assert_exit(CLAIMS, &[log], &[], 1);
    assert!(assert_exit(CLAIMS, &[log], &["--column", "agent=agnet"], 4).contains("no line has the column `agnet`"));

    let history = "claim_no,urgent,status,to_status\nc,t,Filed,Checked\nc,t,Checked,Filed";
    assert!(assert_exit(CLAIMS, &[history], &["--column", "state=status"], 2).contains("--column state=to_status"));
}

#[test]
fn an_event_log_is_not_blamed_for_an_input_that_may_have_another_name() {
    let declaration = CLAIMS.replace("when in Checked =>", "when in Checked && input.agent is some =>");
    let log = "claim_no,command,urgent,user\nc,File,t,\nc,Check,,\nc,Settle,,ann";
    let with = |more: &[&str], exit| assert_exit(&declaration, &[log], &[&["--succeeded"], more].concat(), exit);

    assert!(with(&[], 4).contains("--column agent=COLUMN"));
    with(&["--column", "agent=user"], 0);
    with(&["--column", "agent="], 1);
}

#[test]
fn a_timer_that_has_succeeded_was_due() {
    let declaration = "context min.holds {
        entity Hold { key id: Int; ends: Timestamp; states initial Kept, final Lapsed; move lapse: Kept -> Lapsed; }
        command Keep(id: Int) on Hold[id] { kept when absent => create, set { ends = now + 1h }; known otherwise => keep; }
        command Lapse(id: Int) on Hold[id] due self.ends when in Kept { lapsed otherwise => move lapse; }
    }";
    for (hour, exit) in [("10:59", 1), ("11:00", 0)] {
        let log = format!("id,command,at\n1,Keep,2026-05-01T10:00:00Z\n1,Lapse,2026-05-01T{hour}:00Z");
        assert_exit(declaration, &[&log], &["--succeeded"], exit);
    }
}

#[test]
fn the_user_says_what_values_mean_and_which_lines_count() {
    let log = "claim_no,urgent,state,source\nc,J,10,web\nc,J,30,test\nc,J,20,app";
    let values = ["--value", "Filed=10", "--value", "Checked=20", "--value", "Settled=30", "--value", "true=J"];
    let with = |more: &[&str], exit| assert_exit(CLAIMS, &[log], &[&values, more].concat(), exit);

    with(&[], 1);
    assert!(with(&["--where", "source!=test"], 0).contains("`--where` excludes 1 of them"));
    with(&["--where", "source=web", "--where", "source=app"], 0);
    assert!(with(&["--where", "sauce=web"], 2).contains("columns found:"));
    for wrong in [["--column", "status=state"], ["--value", "10=Filed"], ["--column", "state"], ["--tolerance", "5"]] {
        assert_eq!(with(&wrong, 2), "");
    }

    // What the user has named outside a wrapper describes the record within it.
    let wrapped =
        |time| json!({ "time": time, "fields": { "row": { "claim_no": "c", "urgent": true, "state": "Filed" } } });
    let back = format!("{}\n{}", wrapped("2026-05-02T00:00:00Z"), wrapped("2026-05-01T00:00:00Z"));
    assert_exit(CLAIMS, &[&back], &["--column", "at="], 0);
    assert!(assert_exit(CLAIMS, &[&back], &["--column", "at=time"], 4).contains("is earlier than"));
}

#[test]
fn an_export_of_a_mapped_table_needs_no_option() {
    let declaration = r#"context min.lockers {
        record Place { hall: String, number: Int }
        enum Size { Small, Large }
        entity Locker { key id: Place; size: Size; since: Timestamp; states initial Free, final Taken; move take: Free -> Taken; }
        table Locker as "lockers" {
            id.number as "id";
            size as "kind": text { Small = "s", Large = "l" };
            since as "created": timestamp;
            state as "status": integer { Free = 0, Taken = 1 };
        }
        command Add(id: Place, size: Size, since: Timestamp) on Locker[id] {
            added when absent => create, set { size, since }; taken when in Free => move take; stays otherwise => keep;
        }
    }"#;
    let csv = "id_hall,id,kind,created,status\nA,1,s,2026-05-01 10:00:00,0\nB,1,l,2026-05-01 10:00:00,0\nA,1,KIND,2026-05-01 10:00:00,1";
    let line = |hall, kind, status| json!({ "id_hall": hall, "id": 1, "kind": kind, "created": "2026-05-01 10:00:00", "status": status });
    let json = json!([line("A", "s", 0), line("B", "l", 0), line("A", "KIND", 1)]).to_string();

    for log in [csv, &json] {
        assert_eq!(report(declaration, &log.replace("KIND", "s"), &[], 0)["summary"]["rows"], 2);
        assert_eq!(report(declaration, &log.replace("KIND", "l"), &[], 1)["findings"][0]["fields"], json!(["size"]));
    }
}

#[test]
fn a_file_whose_lines_end_with_cr_alone_is_not_taken_for_empty() {
    assert_eq!(assert_exit(CLAIMS, &["claim_no,urgent,state,note\rc,t,Settled,\r"], &[], 2), "");
}

#[test]
fn a_date_with_two_readings_gets_one_message() {
    let log = "claim_no,urgent,state,at\nc,t,Filed,02/03/2026 10:00\nc,t,Checked,03/02/2026 10:00\nd,t,Filed,04/02/2026 10:00";
    let out = assert_exit(CLAIMS, &[log], &["--time-zone", "UTC"], 2);
    assert_eq!(out.matches("`--date-order dmy` or `--date-order mdy`").count(), 1, "{out}");

    assert_exit(CLAIMS, &[log], &["--time-zone", "UTC", "--date-order", "mdy"], 0);
    assert!(assert_exit(CLAIMS, &[log], &["--time-zone", "UTC", "--date-order", "dmy"], 4).contains("is earlier than"));
}

#[test]
fn a_line_that_a_likely_misreading_explains_accuses_nobody_until_an_option_settles_it() {
    let needs_agent = CLAIMS.replace("agent: String?) on", "agent: String) on");
    let numbered = CLAIMS.replace("claim_no: String", "claim_no: Int");
    let row = |state| json!({ "row": { "claim_no": 2, "urgent": true, "state": state } });
    let purge = format!("{}\n{}\n{}", row("Filed"), json!({ "deleted": 2, "msg": "old files" }), row("Checked"));
    let history = "claim_no,claim_claim_no,urgent,state\n1,c,t,Filed\n2,c,t,Checked";

    for (declaration, log, settling) in [
        (CLAIMS, history, &[("claim_no=claim_claim_no", 0), ("claim_no=claim_no", 1)][..]),
        (&needs_agent, "claim_no,urgent,state\nc,t,Filed\nc,t,Checked\nc,t,Settled", &[("agent=", 1)]),
        (&numbered, &purge, &[("deleted=", 0), ("deleted=deleted", 1)]),
    ] {
        let out = assert_exit(declaration, &[log], &[], 4);
        for (option, exit) in settling {
            assert!(out.contains(&format!("`--column {option}`")), "{out}");
            assert_exit(declaration, &[log], &["--column", option], *exit);
        }
    }

    // The missing column excuses no other fault.
    assert_exit(&needs_agent, &["claim_no,urgent,state\nc,t,Filed\nc,f,Checked"], &[], 1);
}

#[test]
fn activities_that_all_took_place_may_not_be_rejected() {
    let log = |second: &str| format!("claim_no,command,urgent,agent\nc,File,t,\nc,{second},,ann");

    assert_exit(CLAIMS, &[&log("check")], &["--succeeded"], 0);
    assert!(assert_exit(CLAIMS, &[&log("Settle")], &[], 4).contains("rejects line 3"));
    assert!(
        assert_exit(CLAIMS, &[&log("Settle")], &["--succeeded"], 1)
            .contains("rejects `Settle` on a row that was Filed")
    );
    assert!(assert_exit(CLAIMS, &[&log("Appeal")], &["--succeeded"], 4).contains("\"Appeal\""));

    // So it is on rows that the log has not shown.
    assert_exit(CLAIMS, &["claim_no,command\nc,Check\nc,Settle"], &["--succeeded", "--midway"], 0);
    assert_exit(CLAIMS, &["claim_no,command\nc,Settle\nc,Check"], &["--succeeded", "--midway"], 1);
}

#[test]
fn time_has_to_advance_only_between_related_rows() {
    let log = |lines: &[(&str, &str, u8)]| {
        let lines = lines.iter().map(|(key, state, day)| format!("\n{key},t,{state},2026-05-{day:02}T00:00:00Z"));
        format!("claim_no,urgent,state,at{}", lines.collect::<String>())
    };
    let by_case = log(&[("c", "Filed", 3), ("c", "Checked", 9), ("d", "Filed", 1), ("d", "Checked", 2)]);
    let related = claims("never many: count(c in Claim: c in Filed) > 5;");

    assert_exit(CLAIMS, &[&by_case], &[], 0);
    assert!(assert_exit(&related, &[&by_case], &[], 4).contains("sort the log by `at`"));
    assert_exit(&related, &[&by_case], &["--reordered", "1"], 4);
    assert_exit(CLAIMS, &[&log(&[("c", "Filed", 3), ("d", "Filed", 1), ("c", "Checked", 2)])], &[], 4);

    // Lines may change places only if their timestamps allow it.
    let swapped = |settled| log(&[("c", "Filed", 1), ("c", "Settled", settled), ("c", "Checked", 5)]);
    assert_exit(CLAIMS, &[&swapped(6)], &["--reordered", "1"], 0);
    assert_exit(CLAIMS, &[&swapped(4)], &["--reordered", "1"], 1);
}

#[test]
fn computed_instants_are_compared_in_milliseconds() {
    let loans = "context min.loans {
        entity Loan { key id: Int; until: Timestamp; asked: Timestamp; states initial final Out; }
        command Lend(id: Int, asked: Timestamp) on Loan[id] { lent when absent => create, set { until = now + 1h, asked }; known otherwise => keep; }
    }";
    let time = |time: &str| format!("2026-05-01T{time}Z");
    let log = |at: &str, until: &str, asked: &str| {
        let lend = json!({ "at": time(at), "command": { "Lend": { "id": 1, "asked": time("09:00:00.000007") } } });
        let row =
            json!({ "at": time(at), "row": { "id": 1, "until": time(until), "asked": time(asked), "state": "Out" } });
        format!("{lend}\n{row}")
    };
    let asked = "09:00:00.000007";

    assert_exit(loans, &[&log("10:00:00.250999123", "11:00:00.250999123", asked)], &[], 0);
    assert_exit(loans, &[&log("10:00:00.250999", "11:00:00.251", asked)], &[], 1);
    assert_exit(loans, &[&log("10:00:00.250", "11:00:00.250", "09:00:00.000008")], &[], 1);

    let logged_later = log("10:00:00.290", "11:00:00.250", asked);
    assert!(assert_exit(loans, &[&logged_later], &[], 4).contains("`--tolerance 1s`"));
    for (tolerance, exit) in [("40ms", 0), ("39ms", 1), ("0s", 1)] {
        assert_exit(loans, &[&logged_later], &["--tolerance", tolerance], exit);
    }
}

/// The key, the state and the minute of a line.
type Change = (usize, &'static str, usize);

/// Counts as the summary should: for each change of state that is not declared, its lines and its rows.
fn count_directly(lines: &[Change]) -> BTreeMap<String, (usize, BTreeSet<usize>)> {
    let declared = [("absent", "Filed"), ("Filed", "Checked"), ("Checked", "Settled")];
    let mut states = BTreeMap::new();
    let mut kinds = BTreeMap::<_, (usize, BTreeSet<usize>)>::new();

    for (key, state, _) in lines {
        let before = states.insert(key, *state).unwrap_or("absent");
        if before != *state && before != "Lost" && *state != "Lost" && !declared.contains(&(before, state)) {
            let (count, rows) = kinds.entry(format!("{before} -> {state}, which is not declared")).or_default();
            *count += 1;
            rows.insert(*key);
        }
    }
    kinds
}

#[test]
fn the_summary_has_the_counts_of_random_histories_in_every_form_and_order() {
    fn at(minute: usize) -> String {
        format!("2026-05-01T{:02}:{:02}:00Z", minute / 60, minute % 60)
    }
    type Form = (&'static str, fn(&Change) -> String);
    let forms: [Form; 4] = [
        ("Claim No;urgent;state;at\n", |(key, state, minute)| format!("c{key};t;{state};{}", at(*minute))),
        ("", |(key, state, minute)| format!("claim_no=c{key} urgent=true state={state} at={}", at(*minute))),
        ("", |(key, state, minute)| {
            json!({ "claimNo": format!("c{key}"), "urgent": 1, "state": state, "at": at(*minute) }).to_string()
        }),
        ("", |(key, state, minute)| {
            let row = json!({ "claim_no": format!("c{key}"), "urgent": true, "state": state });
            format!("web | {}", json!({ "log": json!({ "row": row, "at": at(*minute) }).to_string() }))
        }),
    ];

    for seed in 0..scaled(3) {
        let random = &mut Rng::with_seed(seed);
        let states = ["Filed", "Filed", "Checked", "Checked", "Settled", "Lost"];
        let by_time: Vec<Change> =
            (0..150).map(|minute| (random.usize(..50), states[random.usize(..6)], minute)).collect();
        let mut by_case = by_time.clone();
        by_case.sort_by_key(|(key, ..)| *key);

        let kinds = count_directly(&by_time);
        let counts = |kinds: BTreeMap<&str, (usize, usize)>| json!(kinds);
        let expected = counts(kinds.iter().map(|(kind, (lines, rows))| (&**kind, (*lines, rows.len()))).collect());
        let deviating: BTreeSet<_> = kinds.values().flat_map(|(_, rows)| rows).collect();
        let lines: usize = kinds.values().map(|(lines, _)| lines).sum();
        let last: BTreeMap<_, _> = by_time.iter().map(|(key, state, _)| (key, *state)).collect();
        let ending_in = |state| last.values().filter(|own| **own == state).count();
        let unreadable = by_time.iter().filter(|(_, state, _)| *state == "Lost").count();

        for ((header, form), order) in forms.iter().flat_map(|form| [(form, &by_time), (form, &by_case)]) {
            let log = format!("{header}{}", order.iter().map(form).collect::<Vec<_>>().join("\n"));
            let found = report(CLAIMS, &log, &[], 1);
            let summary = &found["summary"];

            let kinds = summary["kinds"].as_array().expect("a list").iter().filter(|kind| kind["rows"] != 0);
            let kinds =
                kinds.map(|kind| (kind["example"]["kind"].as_str().expect("words"), [&kind["lines"], &kind["rows"]]));
            assert_eq!(json!(kinds.collect::<BTreeMap<_, _>>()), expected, "{log}");

            let totals = json!([summary["rows"], summary["deviating_rows"], summary["deviating_lines"]]);
            assert_eq!(totals, json!([last.len(), deviating.len(), lines]), "{log}");
            assert_eq!(found["findings"].as_array().map(Vec::len), Some(lines + unreadable), "{log}");

            let entity = &summary["entities"][0];
            let ends = json!([entity["states"][0]["rows"], entity["states"][2]["rows"], entity["unknown"]]);
            assert_eq!(ends, json!(["Filed", "Settled", "Lost"].map(ending_in)), "{log}");
        }
    }
}

#[test]
fn every_row_that_breaks_a_rule_is_counted_even_after_an_unexplained_step() {
    let declaration = claims("always signed: all c in Claim: c in Settled implies c.agent is some;");
    let log = "claim_no,urgent,agent,state\nc,t,,Settled\nd,t,ann,Settled\ne,t,,Settled\ne,t,,Settled";

    for options in [&[][..], &["--midway"], &["--midway", "--reordered", "1"]] {
        let found = report(&declaration, log, options, 1);
        let findings = found["findings"].as_array().expect("a list").iter();
        let keys: BTreeSet<_> =
            findings.filter(|it| it["finding"] == "broken_rule").filter_map(|it| it["key"].as_str()).collect();
        assert_eq!(keys, BTreeSet::from(["c", "e"]), "{found}");
    }
}

#[test]
fn the_page_counts_each_arrow_and_marks_those_that_nobody_declared() {
    let log = "claim_no,urgent,state\nc,t,Filed\nc,t,Checked\nc,t,Filed\nc,t,Checked\nd,t,Filed\nd,t,Settled";
    let page = assert_exit(CLAIMS, &[log], &["--format", "html"], 1);
    let page = Document::parse_with_options(&page, ParsingOptions { allow_dtd: true, ..ParsingOptions::default() })
        .expect("XML");

    let picture =
        page.descendants().find(|node| node.attribute("class") == Some("lifecycle across")).expect("a picture");
    let labels = picture.descendants().filter(|node| node.has_tag_name("text"));
    let labels =
        labels.map(|node| (node.text().expect("words"), node.ancestors().any(|outer| outer.has_tag_name("a"))));
    let mut labels: Vec<_> = labels.collect();
    labels.sort_unstable();

    let declared =
        ["Checked · 1", "Filed · 0", "Settled · 1", "check × 2", "create × 2", "settle × 0"].map(|it| (it, false));
    assert_eq!(labels, [&declared[..], &[("undeclared × 1", true); 2]].concat());
}

#[test]
fn text_of_a_log_stays_text_in_html_and_csv() {
    for key in ["=1+1", "+A1", "-2+3", "@SUM(A1)", " =1", "\t=1", "a;=1", "<b id=x>&amp;`<i>`"] {
        let lines = [(key, "Settled"), ("c", key)];
        let log =
            lines.map(|(key, state)| json!({ "claim_no": key, "urgent": true, "state": state }).to_string()).join("\n");

        let page = assert_exit(CLAIMS, &[&log], &["--format", "html"], 1);
        let page = Document::parse_with_options(&page, ParsingOptions { allow_dtd: true, ..ParsingOptions::default() })
            .expect("XML");
        assert!(page.descendants().any(|node| node.text() == Some(key)), "{key}");
        assert!(!page.descendants().any(|node| node.has_tag_name("b") || node.has_tag_name("i")), "{key}");

        let csv = assert_exit(CLAIMS, &[&log], &["--format", "csv"], 1);
        assert!(csv.replace('\'', "").contains(&format!(",\"{key}\",")), "{csv}");
        let mut starts = csv.split([',', ';', '\t', '\n']).map(|cell| cell.trim_start_matches(['"', ' ']));
        assert!(!starts.any(|start| start.starts_with(['=', '+', '-', '@'])), "{csv}");
    }
}
