//! A library without `std` that is built on three machines. `docs/guide/library.md` explains them.
#![no_std]

#[cfg(test)]
extern crate std;

#[cfg(feature = "alloc")]
pub mod parser;
pub mod sensor;
pub mod tcp;
#[cfg(test)]
mod tests;
