//! Commands with more cases than the analysis can list.

use fastrand::Rng;
use selvedge_spec::{Analysis, Code, declare, source};

/// A command with these inputs besides its key, and with an outcome for each guard.
fn analysed(inputs: &[String], guards: &[String], is_total: bool) -> Analysis {
    let outcomes: String =
        guards.iter().enumerate().map(|(at, guard)| format!("o{at} when {guard} => keep;")).collect();
    let text = format!(
        "context a {{ entity Door {{ key number: Int; states initial final Hung; }}
         command Hang(number: Int, {}) on Door[number] {{ hung when absent => create; {outcomes} {} }} }}",
        inputs.join(", "),
        if is_total { "stays otherwise => keep;" } else { "" }
    );
    declare(source::tokens(&text).expect("tokens"))
}

fn each(count: usize, text: &str) -> Vec<String> {
    (0..count).map(|at| text.replace('#', &at.to_string())).collect()
}

#[test]
fn guards_on_independent_inputs_are_not_multiplied() {
    for (inputs, guard) in [
        ("a#: Int", "input.a# < 1 || input.a# > 120"),
        ("a#: Int?", "input.a# is some && input.a# > 9"),
        ("a#: Bool, b#: Bool", "input.a# && !input.b#"),
        ("a#: Int, b#: Int", "input.a# > input.b# || input.a# < 0"),
        ("a#: String", "input.number > 0 && input.a# == \"\""),
    ] {
        let guards = each(30, guard);
        for guards in [vec![format!("({})", guards.join(") || ("))], guards] {
            assert_eq!(analysed(&each(30, inputs), &guards, true).diagnostics, [], "{guard}");
        }
    }
}

#[test]
fn a_gap_among_many_guards_is_shown_with_an_input() {
    let mut guards = each(30, "input.a# < 7 || input.a# > 7");
    guards.push("input.a3 == 8".to_owned());
    let found = analysed(&each(30, "a#: Int"), &guards, false).diagnostics;
    let codes: Vec<Code> = found.iter().map(|problem| problem.code).collect();
    assert_eq!(codes, [Code::OutcomesNotTotal, Code::OutcomeShadowed]);
    assert!(each(30, "input.a# = 7").iter().all(|value| found[0].message.contains(value)), "{}", found[0].message);
    assert_eq!(found[1].message, "the outcome `o30` can never answer");
}

fn random_guard(random: &mut Rng, depth: u8) -> String {
    let operator = ["<", "<=", "==", "!=", ">"][random.usize(..5)];
    let [left, right] = [(); 2].map(|()| random.u8(..3));
    match random.u8(..if depth == 0 { 5 } else { 11 }) {
        0 => format!("input.n{left} {operator} input.n{right}"),
        1 | 2 => format!("input.n{left} {operator} {}", random.u8(..2)),
        3 => "input.flag".to_owned(),
        4 => format!("(input.limit is some && input.limit {operator} 1)"),
        5 => format!("!({})", random_guard(random, depth - 1)),
        6..=8 => format!("({} || {})", random_guard(random, depth - 1), random_guard(random, depth - 1)),
        _ => format!("({} && {})", random_guard(random, depth - 1), random_guard(random, depth - 1)),
    }
}

/// A condition that is always true adds cases and no meaning. So it forces the other search on the same question.
#[test]
fn both_searches_find_the_same_outcomes_and_gaps() {
    let mut inputs = [each(3, "n#: Int"), each(18, "p#: Bool")].concat();
    inputs.push("flag: Bool, limit: Int?".to_owned());
    let padding = each(18, "(input.p# || !input.p#)").join(" && ");
    let mut seen = [0; 3];
    for seed in 0..1_000 {
        let random = &mut Rng::with_seed(seed);
        let listed: Vec<String> = (0..random.usize(1..6)).map(|_| random_guard(random, 2)).collect();
        let mut padded = listed.clone();
        let at = random.usize(..padded.len());
        padded[at] = format!("({}) && {padding}", padded[at]);
        let [few, many] = [&listed, &padded].map(|guards| {
            let analysis = analysed(&inputs, guards, false);
            let codes: Vec<Code> = analysis.diagnostics.iter().map(|problem| problem.code).collect();
            (analysis.system.expect("it can be parsed").commands.remove(0).answers, codes)
        });
        assert_eq!(few, many, "seed {seed}: {listed:?}");
        let kinds = [few.1.is_empty(), few.1.contains(&Code::OutcomesNotTotal), few.1.contains(&Code::OutcomeShadowed)];
        seen.iter_mut().zip(kinds).for_each(|(seen, kind)| *seen += usize::from(kind));
    }
    assert!(seen.iter().all(|seen| *seen > 20), "little is tried: {seen:?}");
}

#[test]
fn nested_limits_are_analysed_once_each() {
    let nested = (0..24).fold("input.a".to_owned(), |inner, level| {
        format!("{}({inner} + 1, input.b + {level})", if level % 2 == 0 { "max" } else { "min" })
    });
    assert_eq!(analysed(&each(1, "a: u32, b: u32"), &[format!("{nested} < 500")], true).diagnostics, []);
}

#[test]
fn a_field_at_an_end_of_all_integers_has_a_case() {
    for (end, guard) in [(i64::MIN, "< -4"), (i64::MIN + 1, "< -4"), (i64::MAX - 1, "> 4"), (i64::MAX, "> 4")] {
        let text = format!(
            "machine Dial {{ x: Int = {end}; states initial final On; halve: On when self.x {guard} => set {{ x = self.x.div_euclid(2) }}; }}"
        );
        assert_eq!(declare(source::tokens(&text).expect("tokens")).diagnostics, [], "{end}");
    }
}
