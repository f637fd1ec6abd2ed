//! Encodes the product of two numbers of which neither is a constant.
//!
//! Z3 often misses that `(sold + more) * limit` is at least `sold * limit + more * price`, if `price <= limit`. So a product is
//! a function of its own, with laws that reduce such a question to linear arithmetic. The difference of the first two products
//! is `more * limit`, and a product of natural numbers grows with both.

use super::domain::Domain;
use super::text::SmtText;

/// Plain multiplication, without laws. A question about finitely many rows gets this, because it asks for a model,
/// which Z3 does not find with quantifiers.
const DEFINITION: &str = "(define-fun times ((a Int) (b Int)) Int (* a b))\n";

/// The laws of multiplication. Z3 applies a law to all terms that match its `:pattern`.
///
/// Both functions stand for multiplication. The declaration's products are `times`, and those that the laws introduce
/// are `product`. With a single function, each new `(a - c) * b` would match the law that introduced it, without end.
const LAWS: &str = concat!(
    "(declare-fun times (Int Int) Int)\n",
    "(declare-fun product (Int Int) Int)\n",
    // Both are `a * b`.
    "(assert (forall ((a Int) (b Int)) (! (= (times a b) (product a b) (* a b)) :pattern ((times a b)))))\n",
    // Two products with the same right factor: `a * b == c * b + (a - c) * b`.
    "(assert (forall ((a Int) (b Int) (c Int)) ",
    "(! (= (times a b) (+ (times c b) (product (- a c) b))) :pattern ((times a b) (times c b)))))\n",
    // Two products with the same left factor: `b * a == b * c + b * (a - c)`.
    "(assert (forall ((a Int) (b Int) (c Int)) ",
    "(! (= (times b a) (+ (times b c) (product b (- a c)))) :pattern ((times b a) (times b c)))))\n",
    // `a * b == b * a`, `0 * b == 0`, `1 * b == b`, and `a * b >= b` if `a >= 1` and `b >= 0`.
    "(assert (forall ((a Int) (b Int)) ",
    "(! (and (= (product a b) (product b a)) (=> (= a 0) (= (product a b) 0)) (=> (= a 1) (= (product a b) b)) ",
    "(=> (and (>= a 1) (>= b 0)) (>= (product a b) b))) :pattern ((product a b)))))\n",
    // `a * b <= c * d` if `0 <= a <= c` and `0 <= b <= d`, and the same with the two products swapped.
    "(assert (forall ((a Int) (b Int) (c Int) (d Int)) ",
    "(! (and (=> (and (<= 0 a c) (<= 0 b d)) (<= (times a b) (product c d))) ",
    "(=> (and (<= 0 c a) (<= 0 d b)) (>= (times a b) (product c d)))) :pattern ((times a b) (product c d)))))\n",
);

/// Declares the function of [`product`], unless the script has it already.
pub(super) fn declare_products(text: &mut SmtText, domain: &Domain) {
    text.include(if domain.is_finite { DEFINITION } else { LAWS });
}

pub(super) fn product(left: &str, right: &str) -> String {
    format!("(times {left} {right})")
}

/// Returns true if a script has declared the product.
pub fn has_products(text: &SmtText) -> bool {
    text.includes(LAWS) || text.includes(DEFINITION)
}

/// Leaves the products to Z3's own arithmetic. Many products have more instances of the laws than it can handle.
pub fn drop_laws_of_products(text: &mut SmtText) {
    text.replace(LAWS, DEFINITION);
}
