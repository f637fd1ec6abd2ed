//! The ways in which Z3 can work on a question, as commands of SMT-LIB.

use selvedge_smt::encoding::{LOGIC, expectation};

/// The number of Z3's older solver for arithmetic. It takes half the time on most questions.
const OLD_ARITHMETIC: u32 = 2;

/// The number of its newer solver, which knows more about products.
const NEW_ARITHMETIC: u32 = 6;

/// The options of Z3 in which tactics differ.
struct Settings {
    uses_models: bool,
    /// The cost up to which a quantifier is instantiated at once. An instance costs more than the one that led to it.
    eager_threshold: u32,
    /// The cost up to which it is instantiated before Z3 gives an answer.
    lazy_threshold: u32,
    arithmetic: u32,
}

/// A way in which Z3 instantiates quantifiers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::induction) enum Tactic {
    /// Only with terms that occur, and a few times in a row. Z3 then gives up at once on most questions without a proof.
    Triggers,
    /// Also with the values of its models. That is its default.
    Models,
    /// Like `Models`, after Z3 has moved the cases of a step out of products, and multiplied the products out.
    Products,
}

impl Tactic {
    /// Returns the commands that choose the tactic. A reset does not undo them.
    pub(in crate::induction) fn settings(self) -> String {
        let Settings { uses_models, eager_threshold, lazy_threshold, arithmetic } = match self {
            Self::Triggers => {
                Settings { uses_models: false, eager_threshold: 5, lazy_threshold: 5, arithmetic: OLD_ARITHMETIC }
            }
            Self::Models | Self::Products => {
                Settings { uses_models: true, eager_threshold: 10, lazy_threshold: 20, arithmetic: NEW_ARITHMETIC }
            }
        };
        format!(
            "(set-option :smt.mbqi {uses_models})\n(set-option :smt.qi.eager_threshold {eager_threshold})\n\
             (set-option :smt.qi.lazy_threshold {lazy_threshold})\n(set-option :smt.arith.solver {arithmetic})\n"
        )
    }

    /// Returns the command that asks whether the assertions can hold.
    pub(super) fn question(self) -> &'static str {
        match self {
            Self::Triggers | Self::Models => "(check-sat)",
            // `blast-term-ite` moves the cases out, and `:som` (sum of monomials) multiplies out.
            Self::Products => "(check-sat-using (then simplify blast-term-ite (! simplify :som true) smt))",
        }
    }

    /// Returns the commands that repeat a proof.
    pub(in crate::induction) fn certificate(self, script: &str, title: &str) -> String {
        // The solver asks with `Triggers` after a `push`, and a certificate must repeat exactly what it has answered.
        let scope = if self == Self::Triggers { "(push)\n" } else { "" };
        // The script's first line sets the logic, which has to come before that `push`.
        let assertions = script.strip_prefix(LOGIC).unwrap_or(script);
        format!(
            "(reset)\n{}{LOGIC}{scope}{assertions}{}{}\n",
            self.settings(),
            expectation("unsat", title),
            self.question()
        )
    }
}
