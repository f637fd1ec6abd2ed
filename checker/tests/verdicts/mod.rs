//! Situations in which "holds" would be wrong. The test checks each one with every engine, on one thread and on two.

mod faulty;
mod rust_forms;
mod situations;
