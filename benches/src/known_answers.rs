//! The generated code of three public specifications, which stateright needs to explore them.

/// Atomic commitment with simple broadcast.
pub mod acp_sb {
    selvedge::lifecycle!(file = "declarations/acp_sb.life");
}

/// Readers and writers with a queue.
pub mod rw {
    selvedge::lifecycle!(file = "declarations/rw.life");
}

/// Dijkstra's self-stabilising token ring.
pub mod tokenring {
    selvedge::lifecycle!(file = "declarations/tokenring.life");
}
