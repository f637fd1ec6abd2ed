//! Encodes worlds, steps and conditions in SMT-LIB.
//!
//! A world is a set of functions from keys to integers, one for each place. The encoding shares no code with the
//! interpreter, so a solver that confirms a certificate confirms the search independently.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A function that "states"
//! something returns a formula as SMT-LIB text, and one that "asserts" it adds it to the script.
//!
//! Terms are text, so a binder could capture a name in a term that is pasted into its body. The local variables `a`, `b`,
//! `n` and `any` capture nothing, because such a term has only these free names:
//!
//! | names | meaning |
//! |---|---|
//! | between vertical bars | rows and inputs, whose names come from the user and get a further word |
//! | ending in a number | unknowns such as `c1`, and the variables `k0`, `k1`, ... of nested quantifiers |
//! | `now`, `gone`, and functions such as `times` | fixed declarations |
//! | `key`, `element` | parameters, which a binder captures on purpose |
//!
//! Most modules add methods to [`script::SmtScript`].
//!
//! | subject | modules |
//! |---|---|
//! | a script and its world | `script`, `constructors`, `world`, `rows`, `records`, `tuples`, `basis` |
//! | conditions | `formula`, `quantifiers`, `operands`, `products`, `wrapping` |
//! | counts and sums over rows | `sums`, `sum_laws` |
//! | lists | `lists`, `list_laws`, `list_conditions`, `element_exprs`, `record_elements` |
//! | counts, sums and tests as functions of a list | `list_functions`, `list_sums`, `list_edits`, `built_lists` |
//! | time | `clock`, `instants` |
//! | one step | `step`, `changes`, `step_rules`, `row_step` |
//! | paths of several steps | `paths`, `first_world`, `next_world`, `position`, `loops`, `recurrences` |

pub mod basis;
mod built_lists;
mod changes;
pub mod clock;
mod constructors;
pub(crate) mod element_exprs;
mod first_world;
pub mod formula;
mod instants;
mod list_conditions;
mod list_edits;
mod list_functions;
mod list_laws;
mod list_sums;
pub mod lists;
pub mod loops;
mod next_world;
mod operands;
pub mod paths;
mod position;
mod products;
mod quantifiers;
mod record_elements;
pub mod records;
mod recurrences;
pub mod row_step;
pub mod rows;
pub mod script;
pub mod step;
mod step_rules;
pub mod sum_laws;
pub mod sums;
mod tuples;
mod world;
mod wrapping;

/// The first line of every script. Z3 accepts it once after each reset.
pub const LOGIC: &str = "(set-logic ALL)\n";

pub(crate) const TRUE: &str = "true";
pub(crate) const FALSE: &str = "false";

pub fn and(parts: &[String]) -> String {
    apply("and", TRUE, parts)
}

pub fn or(parts: &[String]) -> String {
    apply("or", FALSE, parts)
}

/// Applies an associative operator with this neutral element.
pub fn apply(operator: &str, neutral: &str, parts: &[String]) -> String {
    let parts: Vec<&str> = parts.iter().map(String::as_str).filter(|part| *part != neutral).collect();
    match parts[..] {
        [] => neutral.to_owned(),
        [only] => only.to_owned(),
        _ => format!("({operator} {})", parts.join(" ")),
    }
}

/// States that a formula has a value.
pub fn has_value(formula: String, value: bool) -> String {
    if value { formula } else { format!("(not {formula})") }
}

pub fn integer(number: i128) -> String {
    if number < 0 { format!("(- {})", number.unsigned_abs()) } else { number.to_string() }
}

pub fn between(term: &str, range: (i128, i128)) -> String {
    let (low, high) = range;
    format!("(<= {} {term} {})", integer(low), integer(high))
}

/// Returns the number of a range that is nearest to a term.
pub(crate) fn clamped(term: &str, range: (i128, i128)) -> String {
    let (low, high) = range;
    let [low, high] = [low, high].map(integer);
    format!("(let ((a {term})) (ite (< a {low}) {low} (ite (> a {high}) {high} a)))")
}

/// The range of `Int`.
pub(crate) const INT: (i128, i128) = (i64::MIN as i128, i64::MAX as i128);

/// Asks whether the assertions so far can be satisfied, after printing the answer that a valid proof gives.
pub fn question(expected: &str, text: &str) -> String {
    expectation(expected, text) + "(check-sat)\n"
}

/// Returns the line that announces the answer to such a question.
pub fn expectation(expected: &str, text: &str) -> String {
    format!("(echo \"expect {expected}: {text}\")\n")
}
