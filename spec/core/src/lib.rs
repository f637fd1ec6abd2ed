//! The checked declaration and its interpreter: the parts of `selvedge-spec` that run in every step of a search.
//!
//! Use them through that crate.

#[cfg(feature = "interpreter")]
mod deliveries;
#[cfg(feature = "interpreter")]
pub mod interpret;
pub mod ir;
pub mod linear;
#[cfg(feature = "interpreter")]
pub mod places;
#[cfg(feature = "interpreter")]
pub mod proof_scope;
pub mod sort;
#[cfg(feature = "interpreter")]
pub mod values;

pub use selvedge_arithmetic::fnv1a;
