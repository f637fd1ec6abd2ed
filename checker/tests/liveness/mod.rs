//! Liveness rules: the assumptions under which they hold, and the counterexamples without them.

mod claims;
mod interrupted;
mod lagging;
mod resettable;
mod support;
