//! A rule that the migration cannot affect gets the verdict of the new version's check, and no better one.

use super::cases::{expect, next, without_solver};
use super::{declare, expect_of, judge, options, printed, versions};
use selvedge_checker::__private::migrate::MigrateOptions;
use selvedge_engine::CheckPlan;
use selvedge_report::checklist::Finding;
use selvedge_report::verdict::Exit;
use selvedge_tests::generator::Generator;
use selvedge_tests::{first_seed, need, scaled};

/// The guard is off by one, and the limit is too far for any search. The new version only adds a table.
const HALL: &str = "
    entity Guest { key id: Int; states initial Inside, Seated; move sit: Inside -> Seated; move rise: Seated -> Inside; }
    command Enter(id: Int) on Guest[id] {
        entered when absent && count(g in Guest) <= 900000 => create;
        seated when in Inside && count(g in Guest) < 900000 => move sit;
        risen when in Seated && count(g in Guest) < 900000 => move rise;
        stays otherwise => keep;
    }
    ‹¬entity Sign { key id: Int; states initial final Up; }
    command Post(id: Int) on Sign[id] { posted when absent => create; again otherwise => keep; }›
    bound small { Guest: 2; }";

/// Options without Z3, and with searches that soon give up on the hall's limit.
fn brief(words: &[&str]) -> MigrateOptions {
    let mut options = without_solver(words);
    options.check.limits.worlds = Some(200);
    options
}

/// The hall with one claim of each kind that only a bound can show, with the words after which `within` can stand.
fn halls() -> [(String, &'static str, &'static str); 5] {
    let rises = "eventually rises under fair Enter: all g in Guest: g in Seated leads to g in Inside;";
    let overfull = "overfull when count(g in Guest) > 900000 => impossible; stays otherwise";
    [
        (format!("{HALL} always fits: count(g in Guest) <= 900000;"), "fits", "always fits"),
        (format!("{HALL} never calm: step of Guest: count(g in Guest) > 900000;"), "calm", "never calm"),
        (format!("{HALL} {rises}"), "rises", "eventually rises"),
        (HALL.replace("move sit:", "resettable; move sit:"), "rows_come_back", "resettable"),
        (HALL.replace("stays otherwise", overfull), "Enter.overfull", "=> impossible"),
    ]
}

#[test]
#[ignore = "slow: seeks long runs in 25 checks"]
fn an_untouched_claim_without_a_proof_passes_only_within_a_named_bound() {
    for (both, rule, words) in halls() {
        let [old, new] = versions(&both);
        let incomplete = format!("rule `{rule}`: incomplete: the check of the new version does not establish it");
        expect(&old, &new, &brief(&[]), Exit::Inconclusive, &[&incomplete]);

        let limited = format!("rule `{rule}`: holds within the bound `small`, as in the old version");
        let passed = ["holds within a bound", &limited];
        expect(&old, &new, &brief(&["bound small"]), Exit::Holds, &passed);
        expect(&old, &new.replace(words, &format!("{words} within small")), &brief(&[]), Exit::Holds, &passed);

        let left_out = [&format!("rule `{rule}`: left out")[..], "(1 left out)"];
        expect(&old, &new, &brief(&[&format!("skip {rule}")]), Exit::Holds, &left_out);
        expect(&old, &new, &brief(&["offline", "unproved"]), Exit::Holds, &left_out);
    }
}

#[test]
#[ignore = "slow: seeks long runs"]
fn the_edit_of_the_check_is_passed_on() {
    need!(Z3);
    let (both, ..) = &halls()[0];
    let mut options = options(&[""]);
    expect_of(both, &options, Exit::Inconclusive, &["help: ", "  always fits within small"]);

    options.check.unbounded.solver = Some("false".into());
    expect_of(both, &options, Exit::Inconclusive, &["rule `fits`: incomplete", "install Z3"]);
}

#[test]
#[ignore = "slow: seeks long runs"]
fn a_path_is_inherited_only_if_the_check_finds_it() {
    for kind in ["reach", "hazard"] {
        let with = |guests: u32| format!("{HALL}\n/// Too many guests.\n{kind} crowd: count(g in Guest) == {guests};");
        expect_of(&with(2), &brief(&[]), Exit::Holds, &["proved: ", "`crowd`: as in a new database"]);
        expect_of(&with(900_005), &brief(&[]), Exit::Inconclusive, &["`crowd`: incomplete"]);
    }
}

#[test]
fn an_untouched_timer_needs_the_proof_of_the_check() {
    let bell = "
        entity Bell { key id: Int; at: Timestamp; days: u8; states initial final Hung; }
        command Hang(id: Int, days: u8) on Bell[id] {
            hung when absent && input.days + input.days > 0 => create, set { days, at = now + 1h };
            again otherwise => keep;
        }
        command Ring(id: Int) on Bell[id] due self.at { rung otherwise => set { at = now + self.days * 1d }; }
        bound one { Bell: 1; days: {1}; }";
    expect_of(bell, &without_solver(&[]), Exit::Inconclusive, &["`timers_advance`: incomplete"]);
    expect_of(bell, &without_solver(&["bound one"]), Exit::Holds, &["holds within a bound"]);
    expect_of(bell, &without_solver(&["skip timers_advance"]), Exit::Holds, &["(1 left out)"]);
}

const COUNTDOWN: &str = r#"machine Fuse @ "1" {
    t: u16 = 500;
    states initial Run, final Done;
    tick: Run when self.t > 0 => set { t = self.t - 1 };
    tick: Run -> Done;
    eventually ends under fair tick: self in Done;
}"#;

#[test]
fn a_rank_of_the_new_version_proves_an_untouched_liveness_rule() {
    need!(Z3);
    let new = next(COUNTDOWN, &[("states", "label: u8 = 0; states"), ("eventually", "mark(label): Run; eventually")]);
    let labelled = options(&["default Fuse.label=0"]);
    expect(COUNTDOWN, &new, &labelled, Exit::Holds, &["proved: ", "`ends`: as in the old version"]);

    let without_rule = COUNTDOWN.replace("eventually ends under fair tick: self in Done;", "");
    expect(&without_rule, &new, &labelled, Exit::Holds, &["proved: ", "`ends`: as in a new database"]);
}

#[test]
fn a_check_of_other_first_rows_says_nothing_about_the_stored_ones() {
    let keys = |first_rows: &str| {
        format!(
            "entity Key {{ key id: Int; size: Int; states initial final Out; }}
            command Lend(id: Int, size: Int) on Key[id] {{ lent when absent => create, set {{ size }}; stays otherwise => keep; }}
            command Grow(id: Int) on Key[id] {{ grown when present && self.size > 9 && self.size < 4000 => set {{ size = self.size + 1 }}; stays otherwise => keep; }}
            bound one {{ Key: 1; size: {{1}}; start {{ {first_rows} }} }}
            always small within one: count(k in Key: k.size > 3000) == 0;"
        )
    };
    let inherited = ["`small`: holds within the bound `one`, as in the old version"];
    expect_of(&keys("Key[1] in Out { size = 2 }"), &without_solver(&[]), Exit::Holds, &inherited);
    let replaced = keys("Key[1] in Out { size = ‹10¬2› }");
    expect_of(&replaced, &without_solver(&[]), Exit::Violated, &["`small`: violated"]);
}

/// The two versions differ only in their numbers, so that nearly every rule is inherited.
#[test]
#[ignore = "slow: needs Z3"]
fn no_random_rule_inherits_more_than_its_check_shows() {
    need!(Z3);
    let mut counts = [0; 2];
    let drawn = Generator::all().declarations_from(first_seed());
    for (index, drawn) in drawn.take(usize::try_from(scaled(12)).expect("a count")).enumerate() {
        let [old, new] = ["1", "2"].map(|version| drawn.text.replacen(" {", &format!(" @ \"{version}\" {{"), 1));
        let mut options = if index % 2 == 0 { options(&[""]) } else { without_solver(&[]) };
        options.check.limits.worlds = Some(300);
        let judged = judge(&old, &new, &options);
        let checked = CheckPlan::new().check_interpreted(&declare(&new), &options.check).expect("it runs").checklist();
        let context = format!("{new}\n{}", printed(&judged));

        for entry in judged.checklist.entries() {
            let name = entry.subject.trim_start_matches("rule `").trim_end_matches('`');
            let Some(of_check) = checked.entries().iter().find(|it| it.subject == name) else { continue };
            let is_inherited = matches!(&entry.finding, Finding::Established { scope } if scope.contains("as in "));
            assert!(!is_inherited || matches!(of_check.finding, Finding::Established { .. }), "{name}: {context}");
            counts[usize::from(is_inherited)] += 1;
        }

        let headline = judged.headline();
        let is_explained =
            new.contains(" within ") && headline.starts_with("holds within") || headline.starts_with("proved");
        assert!(judged.checklist.exit() != Exit::Holds || is_explained && !headline.contains('('), "{context}");
    }
    println!("rules that are not inherited, and that are: {counts:?}");
    assert!(counts.iter().all(|count| *count > 0), "{counts:?}");
}
