//! Tests the program `selvedge-operator` against real API servers, which `cluster.sh` starts, and its passes against a
//! simulated one.

mod admission;
mod bad_input;
mod chaos;
mod children;
mod cluster;
mod definition;
mod manual;
mod process;
mod program;
mod promises;
mod relay;
mod tenant;
mod upgrade;
