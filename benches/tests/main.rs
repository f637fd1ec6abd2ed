//! Tests of the benchmarks and of their figures.

mod allocations;
mod figures;
mod inputs;
