//! Encodes worlds, steps and conditions in SMT-LIB.
//!
//! The encoding shares no code with the interpreter, so a solver that confirms a certificate confirms the search
//! independently.
//!
//! # An example
//!
//! Can `Pay`, which has `set { paid = true }`, break the rule `all o in Order: o.paid || o.total > 0`? A
//! [`script::SmtScript`] asks that in about these words, and the answer `unsat` proves that it cannot:
//!
//! ```text
//! (declare-fun |Order exists| (Int) Bool)                      ; the world before the step
//! (declare-fun |Order.paid value| (Int) Int)
//! (declare-fun |Order.total value| (Int) Int)
//! (declare-const |input Pay.id| Int)                           ; the input
//! (define-fun |Order.paid value after| ((key Int)) Int         ; the world after the step
//!   (ite (= key |input Pay.id|) 1 (|Order.paid value| key)))
//! (declare-const c1 Int)                                       ; some order breaks the rule after it
//! (assert (and (|Order exists| c1) (not (= 1 (|Order.paid value after| c1))) (not (> (|Order.total value| c1) 0))))
//! (assert (forall ((k0 Int)) (=> (|Order exists| k0) ...)))    ; all orders kept it before
//! ```
//!
//! # Terms
//!
//! A function that *states* something returns a formula as SMT-LIB text, and one that *asserts* it adds it to the
//! script. As in SMT-LIB, a *constant* is an unknown that the solver chooses.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. `Order.paid` is one. Its value
//! is always one integer. A *world* is a set of functions from keys: whether there is a row, its state, and a few for
//! each place. A *change* is what a step writes to these functions, with a formula that selects the keys. If the solver
//! has a choice among several outcomes, the guards and the changes of one apply only if it is *taken*.
//!
//! A key is *named* if the script has a term for it, as for `|input Pay.id|` and `c1` above. There are two kinds of
//! script:
//!
//! - An *unbounded* script, like the one above, speaks of worlds of all sizes. It must admit every real world and step,
//!   so that `unsat` is a proof. It may admit more, so a model need not be real.
//! - In a *finite* script only a few named keys have rows, and lists hold only a few named elements. It needs no
//!   quantifiers. It serves to find examples and paths, and may exclude real worlds, which can only lose an example.
//!
//! A count or a sum over any number of rows is the terms of the named keys, plus an unknown *rest* for all other keys.
//!
//! The value at the place of a list is its *identifier*, an integer of the solver's choice that copies of the list
//! share. Its *contents* are its length and the number of *occurrences* of each value; the order is a function of the identifier. If
//! no command and no rule looks into a list, the script has only identifiers. A count, a sum or a test that the contents
//! do not decide is a *list function*: an uninterpreted function of the identifier, like `(query0 list)`.
//!
//! A *law* is an axiom about such unknowns, for example that a list of the length 0 has the sum 0. It must be true of
//! every real world: a false law gives false proofs, while a missing one can only lose a proof.
//!
//! # Names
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
//! # Parts
//!
//! A script owns its state in separate parts, and lends each job the parts that it needs. The translation of
//! expressions needs them all, because any construct can occur inside any other. So does each job that contains one.
//!
//! | state | type | modules |
//! |---|---|---|
//! | the commands so far, and fresh names | `SmtText` | `text` |
//! | the worlds of a step, and their named keys | `Worlds` | `world`, `signature`, `domain`, `changes`, `position` |
//! | what has no exact encoding | `Gaps` | `gaps` |
//! | the declared sums and list functions | `EncodedSums`, `ListFunctions`, `BuiltLists` | `sums`, `list_functions`, `built_lists` |
//!
//! | job | borrows | modules |
//! |---|---|---|
//! | terms for keys, rows, lists and time | the text or the worlds | `tuples`, `records`, `rows`, `basis`, `lists`, `clock` |
//! | laws, which translate no expression | the text, the worlds, their own subject | `sum_laws`, `list_laws`, `list_order`, `list_sums`, `products` |
//! | the worlds along a path | the text and the worlds | `first_world`, `next_world` |
//! | expressions | all, as a `Translator` | `translator`, `operands`, `formula`, `quantifiers`, `instants`, `wrapping`, `list_conditions`, `element_exprs`, `record_elements` |
//! | one step | a `Translator` | `step`, `effects`, `list_edits`, `retained`, `step_rules`, `row_step` |
//! | several steps | a `Translator` | `paths`, `loops`, `recurrences` |

mod basis;
mod built_lists;
mod changes;
pub mod clock;
mod constructors;
pub mod domain;
mod effects;
pub(crate) mod element_exprs;
mod first_world;
pub mod formula;
pub mod gaps;
mod instants;
mod list_conditions;
mod list_edits;
mod list_functions;
mod list_laws;
mod list_order;
mod list_sums;
pub mod lists;
pub mod loops;
mod next_world;
mod operands;
pub mod paths;
mod position;
pub mod products;
mod quantifiers;
mod record_elements;
pub mod records;
mod recurrences;
mod retained;
pub mod row_step;
mod rows;
pub mod script;
pub mod signature;
mod step;
mod step_rules;
pub mod sum_laws;
pub mod sums;
pub mod text;
mod translator;
mod tuples;
pub mod world;
mod wrapping;

/// The first line of every script. Z3 accepts it once after each reset.
pub const LOGIC: &str = "(set-logic ALL)\n";

pub(crate) const TRUE: &str = "true";

pub(crate) const FALSE: &str = "false";

/// The variable for the key in definitions of functions.
const KEY: &str = "key";

/// Evaluates a term over [`KEY`] for one key.
fn for_key(key: &str, term: &str) -> String {
    format!("(let (({KEY} {key})) {term})")
}

/// States that a key is one of some keys.
fn is_among(key: &str, keys: &[String]) -> String {
    // This case would be much of the text of a script with finitely many rows, and Z3 reads slowly.
    if keys.iter().any(|other| other == key) {
        return TRUE.to_owned();
    }
    or(&keys.iter().map(|other| format!("(= {key} {other})")).collect::<Vec<_>>())
}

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
