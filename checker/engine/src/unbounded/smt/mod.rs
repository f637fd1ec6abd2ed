//! Questions for an SMT solver: induction, inference of invariants, paths, and certificates of searches.
//!
//! A world is a set of functions from keys to integers, one for each place. The encoding shares no code with the
//! interpreter, so a solver that confirms a certificate confirms the search independently.

mod basis;
mod certificate;
mod clock;
mod condition;
mod counterexample;
mod formula;
mod induction;
mod inference;
mod lists;
mod paths;
mod records;
mod rows;
mod script;
mod session;
mod solver;
mod step;
mod strategy;

pub use condition::{ConditionSolver, Satisfiability};

fn and(parts: &[String]) -> String {
    apply("and", "true", parts)
}

fn or(parts: &[String]) -> String {
    apply("or", "false", parts)
}

/// Applies an associative operator with this neutral element.
fn apply(operator: &str, neutral: &str, parts: &[String]) -> String {
    let parts: Vec<&str> = parts.iter().map(String::as_str).filter(|part| *part != neutral).collect();
    match parts[..] {
        [] => neutral.to_owned(),
        [only] => only.to_owned(),
        _ => format!("({operator} {})", parts.join(" ")),
    }
}

/// States that a formula has a value.
fn has_value(formula: String, value: bool) -> String {
    if value { formula } else { format!("(not {formula})") }
}

fn integer(number: i128) -> String {
    if number < 0 { format!("(- {})", number.unsigned_abs()) } else { number.to_string() }
}

fn between(term: &str, (low, high): (i128, i128)) -> String {
    format!("(<= {} {term} {})", integer(low), integer(high))
}

/// Asks whether the assertions so far can be satisfied, after printing the answer that a valid proof gives.
fn question(expected: &str, text: &str) -> String {
    format!("(echo \"expect {expected}: {text}\")\n(check-sat)\n")
}
