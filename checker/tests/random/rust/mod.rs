//! An expression means the same as in Rust. rustc compiles random expressions verbatim, and is the oracle.

mod calculator;
mod expressions;
mod program;

use super::programs::programs;
use crate::unbounded::support::{declared, is_proved, rule, shown};
use calculator::{Calculator, EXPRESSIONS, INPUTS};
use expressions::INTEGERS;
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_tests::{first_seed, need, scaled};

#[test]
#[ignore = "slow: compiles other crates"]
fn the_interpreter_and_the_generated_code_compute_what_rustc_does() {
    let count = scaled(25);
    let mut accepted = 0;
    let calculators = (first_seed()..).map(|seed| Calculator::draw(seed, &INTEGERS)).inspect(|calculator| {
        accepted += calculator.accepted.len();
        calculator.refusals.iter().for_each(|refusal| println!("refused: {refusal}"));
    });
    let compared = programs("expressions", program::source).run(calculators, count);
    println!("rustc: {} expressions, {accepted} accepted, {compared} results compared", count * EXPRESSIONS);
    assert!(accepted * 3 > count * EXPRESSIONS * 2 && compared > accepted * 12, "too few expressions are compared");
}

/// Only the solver may prove the results of the interpreter, and it could not if its encoding gave others.
#[test]
fn the_encoding_for_the_solver_computes_what_the_interpreter_does() {
    need!(Z3);
    let others = ["arrangements", "runs", "hangs", "derived bounds"].map(str::to_owned);
    let mut proved = 0;
    for calculator in (first_seed()..).take(scaled(2)).map(|seed| Calculator::draw(seed, &INTEGERS[..4])) {
        let mut rules = Vec::new();
        let mut text = String::new();
        for ((index, expression), results) in calculator.accepted.iter().enumerate().zip(calculator.interpreted()) {
            // The solver knows the elements of a list only through laws.
            if expression.text.contains("list") {
                continue;
            }
            let claims = calculator.cases.iter().zip(results).take(6).map(|(case, result)| {
                let equal = INPUTS
                    .iter()
                    .zip(&case.written)
                    .filter(|(name, _)| **name != "list")
                    .map(|(name, value)| format!("input.{name} == {value}"));
                format!(
                    "({} implies after.{} == {result})",
                    equal.collect::<Vec<_>>().join(" && "),
                    calculator.field(expression).0
                )
            });
            text += &format!(
                "always r{index}: step of Calculator by e{index}: {};\n",
                claims.collect::<Vec<_>>().join(" && ")
            );
            rules.push(format!("r{index}"));
        }
        let text = calculator.declaration(&text);
        let plan = without_methods(CheckPlan::new().only_rules(&rules), &others).expect("these are methods");
        let report = plan.check_interpreted(&declared(&text), &Options::default()).expect("the rules exist");
        // Z3 gives up on a few expressions. Those are not counted.
        rules.retain(|name| !report.scope(name).is_some_and(|scope| scope.reason.contains("gave up")));
        // No guard excludes an input, so it does not matter whether a search has guessed those of a premise.
        let is_unbroken = |name: &String| {
            is_proved(&report, name) || rule(&report, name).detail.starts_with("no step breaks the rule")
        };
        assert!(rules.iter().all(is_unbroken), "{text}\n{}", shown(&report));
        proved += rules.len();
    }
    println!("solver: {proved} expressions");
    assert!(proved > 8 * scaled(2), "too few expressions are compared");
}
