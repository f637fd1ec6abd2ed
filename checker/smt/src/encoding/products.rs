//! Encodes the product of two numbers of which neither is a constant.
//!
//! Z3 multiplies out `dose * (left - 1)`, and then often misses that it is not negative. So a last attempt at a proof makes the
//! product a function of its own, with the laws that proofs need most.

use super::formula::TermScope;
use super::script::SmtScript;
use selvedge_spec::ir::Expr;

const DEFINITION: &str = "(define-fun times ((a Int) (b Int)) Int (* a b))\n";

/// The product of natural numbers is natural, and grows with both.
const LAWS: &str = "(declare-fun times (Int Int) Int)\n\
    (assert (forall ((a Int) (b Int)) \
    (! (and (= (times a b) (* a b)) (=> (and (>= a 0) (>= b 0)) (>= (times a b) 0))) :pattern ((times a b)))))\n\
    (assert (forall ((a Int) (b Int) (c Int) (d Int)) \
    (! (=> (and (<= 0 a c) (<= 0 b d)) (<= (times a b) (times c d))) :pattern ((times a b) (times c d)))))\n";

impl SmtScript<'_> {
    pub(super) fn product(&mut self, left: &Expr, right: &Expr, scope: &TermScope) -> String {
        if !std::mem::replace(&mut self.has_products, true) {
            self.text += DEFINITION;
        }
        format!("(times {} {})", self.operand(left, scope), self.operand(right, scope))
    }

    pub fn add_laws_of_products(&mut self) {
        self.text = self.text.replacen(DEFINITION, LAWS, 1);
    }
}
