//! Fields that no command reads do not multiply the arrangements, and no violation among them is missed.

use crate::unbounded::support::{certificate, checked, confirm, declared, is_proved, rule, shown, unbounded};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// A form whose fields are filled one by one, each with a rule of its own.
fn form(fields: usize) -> String {
    let parts = (0..fields)
        .map(|i| format!("f{i}: Bool?; fill{i}(f{i}): Open; always r{i}: self in Draft implies self.f{i} is none;\n"));
    format!("machine Form {{ states initial Draft, final Open; open: Draft -> Open;\n{} }}", parts.collect::<String>())
}

/// Checks by searches alone, as far as the rules allow.
fn without_solver(text: &str) -> Report {
    let mut options = unbounded();
    options.unbounded.solver = Some("./no-solver".into());
    checked(&declared(text), &options)
}

#[test]
fn the_arrangements_grow_with_the_number_of_fields_and_not_with_their_combinations() {
    let report = without_solver(&form(30));
    assert!(is_proved(&report, "r29") && is_proved(&report, "facts_hold"), "{}", shown(&report));
    assert!(report.worlds <= 3 * 30, "{}", shown(&report));
}

#[test]
fn a_command_without_an_effect_is_not_repeated_for_each_field() {
    let others: Vec<_> = (0..100).map(|i| format!("open{i}: Draft -> Open;")).collect();
    let steps = |text: &str| without_solver(text).steps;
    let more = steps(&form(30).replace("open: Draft -> Open;", &others.join(" "))) - steps(&form(30));
    assert!(more <= 10 * 100, "{more}");
}

#[test]
fn so_do_those_of_one_rule_that_joins_a_claim_about_each_field() {
    let claims: Vec<_> = (0..30).map(|i| format!("(self.f{i} is some implies self in Open)")).collect();
    let joined = format!("{} always joined: {}; }}", form(30).trim_end_matches('}'), claims.join(" && "));
    let report = without_solver(&joined);
    assert!(is_proved(&report, "joined") && report.worlds <= 3 * 30, "{}", shown(&report));
}

#[test]
fn a_comparison_of_two_optional_fields_adds_no_premise() {
    let report = without_solver(
        "machine M { a: u8?; b: u8?; states initial Open, final Shut; put(a): Open; other(b): Open;
            shut: Open -> Shut => set { a = 1 }, clear { b };
            never same: self in Shut && self.a == self.b;
            always different: self in Shut implies self.a != self.b; }",
    );
    assert!(is_proved(&report, "same") && is_proved(&report, "different"), "{}", shown(&report));
}

/// `Touch` changes nothing, and is first executed while `flag` is absent.
#[test]
fn a_rule_about_steps_sees_a_step_without_an_effect_for_each_value_of_a_field() {
    let report = without_solver(
        "context c {
            entity E { key id: Int; flag: Bool?; states initial final Open; }
            command Put(id: Int, flag: Bool) on E[id] { made when absent => create; put otherwise => set { flag }; }
            command Touch(id: Int) on E[id] { kept otherwise => keep; }
            never touched: every step of E by Touch: before is some && before.flag == true;
        }",
    );
    assert_eq!(rule(&report, "touched").path.as_deref().map(<[_]>::len), Some(3), "{}", shown(&report));
}

#[test]
fn z3_confirms_the_invariant_of_the_projections() {
    need!(Z3);
    assert!(confirm(certificate(&without_solver(&form(4)))).is_ok_and(|questions| questions > 0));
}

/// A condition on the state and on one to three fields.
fn random_case(random: &mut fastrand::Rng) -> String {
    let mut tests = vec![format!("self in S{}", random.usize(1..4))];
    for _ in 0..random.usize(1..4) {
        let test = ["is none", "is some", "== true", "== false"][random.usize(..4)];
        tests.push(format!("self.f{} {test}", random.usize(..4)));
    }
    tests.join(" && ")
}

/// A machine that copies among four fields at random, and has three rules about them.
fn random_machine(random: &mut fastrand::Rng) -> String {
    let field = |random: &mut fastrand::Rng| format!("f{}", random.usize(..4));
    let mut text = String::from("machine M { f0: Bool?; f1: Bool?; f2: Bool?; f3: Bool?;\n");
    text += "states initial S0, S1, S2, final S3; a: S0 -> S1; b: S1 -> S2; c: S2 -> S3;\n";
    for index in 0..4 {
        let other = field(random);
        let effect = match random.usize(..4) {
            0 if other != format!("f{index}") => format!("set {{ f{index} = self.{other} }}"),
            1 => format!("set {{ f{index} = {} }}", random.bool()),
            2 if other != format!("f{index}") => format!("set {{ f{index} = input.v, {other} = input.v }}"),
            _ => format!("set {{ f{index} = input.v }}"),
        };
        let input = if effect.contains("input") { "(v: Bool?)" } else { "" };
        let guard = if random.usize(..6) == 0 { format!("when self.{} is none", field(random)) } else { String::new() };
        let from = random.usize(..3);
        text += &format!("t{index}{input}: S{from} -> S{} {guard} => {effect};\n", random.usize(from..4));
    }
    for index in 0..3 {
        let cases: Vec<_> = (0..random.usize(1..3)).map(|_| random_case(random)).collect();
        text += &if random.bool() {
            format!("never r{index}: ({});\n", cases.join(") || ("))
        } else {
            format!("always r{index}: !(self in S0) implies !({});\n", cases.join(") && !("))
        };
    }
    text + "bound all { M: 1; } }"
}

/// The bound has every value, so its search is the reference: for the verdict, and for the length of the path.
#[test]
fn the_projections_give_the_results_of_all_worlds() {
    let mut random = fastrand::Rng::with_seed(1);
    let mut counts = [0, 0];
    for _ in 0..selvedge_tests::scaled(300) {
        let text = random_machine(&mut random);
        let Ok(declaration) = Declaration::parse("test.life", &text, false) else { continue };
        let all_worlds = checked(&declaration, &Options { bound: Some("all".to_owned()), ..Options::default() });
        let searched = without_solver(&text.replace("bound all { M: 1; }", ""));

        for name in ["r0", "r1", "r2"] {
            let [expected, found] = [&all_worlds, &searched].map(|it| rule(it, name).path.as_deref().map(<[_]>::len));
            assert_eq!(found, expected, "{name} of\n{text}\n{}", shown(&searched));
            counts[usize::from(rule(&searched, name).verdict == Verdict::Violated)] += 1;
        }
    }
    assert!(counts.iter().all(|count| *count >= 30), "{counts:?}");
}
