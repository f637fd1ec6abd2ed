//! Two-phase commit, a system with related rows. The checker's tests use the same declaration.

selvedge::lifecycle!(file = "declarations/two_phase.life");
