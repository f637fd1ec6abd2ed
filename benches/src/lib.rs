//! Inputs and alternatives for the benchmarks: lives and logs of agents, a hand-written state machine, and stateright
//! alone.

pub mod bare;
pub mod by_hand;
pub mod crowd;
pub mod host;
pub mod known_answers;
pub mod pump;
pub mod script;
pub mod single_pump;
pub mod two_phase;
