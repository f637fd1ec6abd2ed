//! Declarations with their generated code.
#![allow(missing_docs, reason = "the manual shows some of them without attributes")]

pub mod checkout;
pub mod deliveries;
pub mod expenses;
pub mod fleet;
pub mod forum;
pub mod parcels;
pub mod plans;
pub mod shop;
pub mod subscription;
