//! Arithmetic: exact results, and the proof that computed numbers fit their fields.

use selvedge_spec::interpret::{Input, Value, World, apply, step};
use selvedge_spec::ir::{CommandId, System};
use selvedge_spec::{declare, source};

/// A declaration with one counter and a command that computes.
fn counter(fields: &str, guard: &str, value: &str) -> String {
    format!(
        "context example.counter {{
            newtype Small(Int in -4..=9);
            newtype Big(Int in 0..=20);
            {fields}
            error Missing {{ id: Int }}
            command Make(id: Int, a: Small, b: Big) on Cell[id] {{
                made when absent => create, set {{ a, b, c = 0 }};
                kept otherwise   => keep;
            }}
            command Go(id: Int, n: Small, m: Big) on Cell[id] {{
                missing when absent => reject Missing;
                kept    when {guard} => keep;
                gone    otherwise => move go, set {{ c = {value} }};
            }}
        }}"
    )
}

/// A guard that limits no number.
const RARE: &str = "input.m == 3 && input.n == 9";

fn cell(target: &str) -> String {
    format!("entity Cell {{ key id: Int; a: Small; b: Big; c: {target}; states initial final In; move go: In -> In; }}")
}

fn declared(text: &str) -> Result<System, Vec<String>> {
    let analysis = declare(source::tokens(text).expect("the text consists of tokens"));
    let messages = |invalid: Box<selvedge_spec::Analysis>| {
        invalid.diagnostics.iter().map(|problem| format!("{}: {}", problem.code, problem.message)).collect()
    };
    analysis.into_valid().map(|(system, _)| system).map_err(messages)
}

/// Executes `Go` on a row. Returns the stored number, or `None` if the guard refused.
fn computed(system: &System, [a, b, n, m]: [i64; 4]) -> Option<i64> {
    let mut world = World::empty(system);
    let input = |values: [i64; 3]| Input(values.map(|value| Some(Value::Int(value.into()))).to_vec());
    for (command, values) in [(0, [1, a, b]), (1, [1, n, m])] {
        let result = step(system, &world, CommandId(command), &input(values)).expect("the command can be executed");
        if system.commands[command].outcome(result.outcome).name.text == "kept" {
            return None;
        }
        apply(&mut world, &result);
    }
    let row = world.rows(system.commands[0].entity).next().expect("the row exists");
    match row.fields[2] {
        Some(Value::Int(value)) => value.try_into().ok(),
        ref other => panic!("{other:?} is no number"),
    }
}

#[test]
fn operators_bind_and_round_as_documented() {
    for (value, expected) in [
        ("self.a + input.n * 2 - 1", -3 + 2 * 5 - 1),
        ("(self.a + input.n) * 2 - 1", (-3 + 5) * 2 - 1),
        ("self.a.div_euclid(2)", -2),
        ("self.a.rem_euclid(2)", 1),
        ("self.a.wrapping_div(2)", -3 / 2),
        ("self.a.wrapping_rem(2)", -3 % 2),
        ("(-self.a).wrapping_div(2)", 3 / 2),
        ("(-self.a).wrapping_rem(2)", 3 % 2),
        ("(-7).div_euclid(2) + 0 * self.a", -4),
        ("Int(min(self.a, input.n)) + max(Int(self.b), 7)", -3 + 12),
        ("10 - 3 - 2 + 0 * Int(input.n)", 5),
        ("Int(self.a) * Int(self.b)", -36),
    ] {
        let system = declared(&counter(&cell("Int"), RARE, &format!("Int({value})")))
            .unwrap_or_else(|told| panic!("{value}: {told:?}"));
        assert_eq!(computed(&system, [-3, 12, 5, 0]), Some(expected), "{value}");
    }
}

/// Guards exclude results outside the range, in each of these forms.
#[test]
fn guards_prove_that_a_number_fits() {
    let fits = |target: &str, guard: &str, value: &str| {
        let refused = declared(&counter(&cell(target), guard, value)).err().unwrap_or_default();
        assert!(refused.iter().all(|problem| problem.starts_with("out_of_range")), "{refused:?}");
        refused.is_empty()
    };
    for (guard, value) in [
        ("self.b + input.m > 20", "self.b + input.m"),
        ("input.m > self.b", "self.b - input.m"),
        ("self.b == 0", "self.b - 1"),
        ("self.b == 0 && input.n < 3 || input.n >= 3", "self.b - 1"),
        ("self.b < 1 || self.b > 19", "self.b + 1"),
        ("in {In} && self.b == 20", "self.b + 1"),
        ("!(self.b < 20 && input.m <= 20 - self.b)", "self.b + input.m"),
        ("self.b >= 19", "self.b + 1 + input.m / 20"),
        (RARE, "(self.b + 1) % 21"),
        (RARE, "self.b - min(self.b, input.m)"),
        (RARE, "self.b - min(min(self.b, 9), input.m)"),
        (RARE, "self.b - min(7, min(input.m, min(9, self.b)))"),
        (RARE, "self.b - max(min(self.b, 3), min(input.m, self.b))"),
        (RARE, "self.b - min(max(min(self.b, input.m), 0), 5)"),
        (RARE, "self.b - min(min(self.b + 1, 9) - 1, input.m)"),
        (RARE, "self.b + min(min(20 - self.b, 9), input.m)"),
        (RARE, "max(max(self.b, 3), input.m) - self.b"),
        ("min(min(self.b, input.m), 9) < 5", "self.b - 5"),
        (RARE, "max(self.b - input.m, 0)"),
        (RARE, "min(self.b * 3, 20)"),
        ("input.n < 0", "Big(input.n)"),
    ] {
        assert!(fits("Big", guard, value), "{value} unless {guard}");
    }
    for (guard, value) in [
        (RARE, "self.b + 1"),
        (RARE, "self.b - min(min(self.b + 1, 9), input.m)"),
        (RARE, "self.b - max(min(self.b, 9), min(input.m, 1))"),
        (RARE, "self.b - min(max(self.b, 1), 5)"),
        (RARE, "self.b + min(min(21 - self.b, 9), input.m)"),
        ("max(max(self.b, input.m), 1) < 5", "self.b - 5"),
        ("self.b + input.m > 21", "self.b + input.m"),
        ("input.m > self.b + 1", "self.b - input.m"),
        ("self.b == 1", "self.b - 1"),
        ("self.b == 20 && input.n == 1", "self.b + 1"),
        (RARE, "Big(input.n)"),
    ] {
        assert!(!fits("Big", guard, value), "{value} unless {guard}");
    }
    assert!(fits("Int", RARE, "Int(self.b) * 9223372036854775"), "it ends below 64 bits");
    assert!(!fits("Int", RARE, "Int(self.b) * 922337203685477580"), "it ends beyond 64 bits");
}

/// A number that the analysis accepts is in range for all values. Most random numbers are refused, so many are drawn.
#[test]
fn accepted_numbers_fit_for_all_values() {
    let mut random = fastrand::Rng::with_seed(7);
    let (mut accepted, mut written) = (0, 0);
    for _ in 0..1500 {
        let (guard, value) = (condition(&mut random), number(&mut random, 2));
        let Ok(system) = declared(&counter(&cell("Big"), &guard, &format!("Big({value})"))) else { continue };
        accepted += 1;
        for _ in 0..60 {
            let values = [random.i64(-4..=9), random.i64(0..=20), random.i64(-4..=9), random.i64(0..=20)];
            if let Some(value) = computed(&system, values) {
                written += 1;
                assert!((0..=20).contains(&value), "{guard} => {value} with {values:?}");
            }
        }
    }
    assert!(accepted > 100 && written > 1000, "{accepted} declarations were accepted, {written} numbers written");
}

fn condition(random: &mut fastrand::Rng) -> String {
    let operators = ["<", "<=", ">", ">=", "==", "!="];
    let part = |random: &mut fastrand::Rng| {
        let operator = operators[random.usize(..operators.len())];
        format!("{} {operator} {}", number(random, 1), number(random, 1))
    };
    let (one, other) = (part(random), part(random));
    match random.u8(..4) {
        0 => format!("{one} && {other}"),
        1 => format!("!({one} && {other})"),
        2 => format!("{one} || {other}"),
        _ => one,
    }
}

fn number(random: &mut fastrand::Rng, depth: usize) -> String {
    if depth == 0 || random.u8(..3) == 0 {
        return match random.u8(..5) {
            0 => "Int(self.a)".to_owned(),
            1 => "Int(self.b)".to_owned(),
            2 => "Int(input.n)".to_owned(),
            3 => "Int(input.m)".to_owned(),
            _ => random.i64(-3..=20).to_string(),
        };
    }
    let (left, right) = (number(random, depth - 1), number(random, depth - 1));
    match random.u8(..8) {
        0 | 1 => format!("({left} + {right})"),
        2 | 3 => format!("({left} - {right})"),
        4 => format!("{left} * {right}"),
        5 => format!("({left}) / {} % {}", random.u8(1..4), random.u8(1..30)),
        6 => format!("min({left}, {right})"),
        _ => format!("max({left}, {right})"),
    }
}

/// Each error with its message.
#[test]
fn clamp_as_a_function_proposes_the_method() {
    let text = counter(&cell("Big"), RARE, "clamp(self.b + 1, 0, 20)");
    let analysis = declare(source::tokens(&text).expect("the text consists of tokens"));
    assert_eq!(analysis.diagnostics[0].help.as_deref(), Some("`clamp` is a method: write `x.clamp(low, high)`"));
}

#[test]
fn errors_are_explained() {
    for (guard, value, message) in [
        ("self.a + self.b > 3", "0", "type_mismatch: `Small` and `Big` are different types"),
        ("self.b * self.b > 3", "0", "type_mismatch: a `Big` times a `Big` is neither"),
        ("self.b / 0 > 3", "0", "type_mismatch: this divides by zero"),
        ("self.b % -2 > 3", "0", "type_mismatch: this divides by a negative number"),
        ("self.b / input.m > 3", "0", "type_mismatch: this divides by a number that is not a plain `Int`"),
        ("self.b / Int(input.m) > 3", "0", "type_mismatch: this divides by a number that may be zero"),
        ("self.b + \"1\" > 3", "0", "type_mismatch: this constant is not a number"),
        ("self.b + 1", "0", "type_mismatch: this is a value, not a condition"),
        ("Cell(self.b) > 3", "0", "unknown_name: no function is called `Cell`"),
        ("minn(self.b, 3) > 3", "0", "syntax: `minn` is not a function of two values"),
        (
            RARE,
            "self.b + 1",
            "out_of_range: `self.b + 1` may be 21 here, and 20 is the largest `Big` that `c` can have",
        ),
        (
            RARE,
            "self.b - 1",
            "out_of_range: `self.b - 1` may be -1 here, and 0 is the smallest `Big` that `c` can have",
        ),
    ] {
        let refused = declared(&counter(&cell("Big"), guard, value)).expect_err("it is wrong");
        assert_eq!(refused, [message], "{guard} => {value}");
    }
    let cubes = counter(&cell("Int"), "Int(self.c) * self.c * self.c > 3", "0");
    assert_eq!(declared(&cubes).expect_err("it is wrong"), ["out_of_range: this number may need more than 128 bits"]);
    let long = format!("self.b{} > 3", " + 1".repeat(101));
    let refused = declared(&counter(&cell("Big"), &long, "0")).expect_err("it is wrong");
    assert_eq!(refused, ["nesting_too_deep: more than 100 operators in one value"]);
}
