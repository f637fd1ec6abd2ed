//! The pump with other libraries, and a chunked decoder by hand.

pub(crate) mod chunked;
pub(crate) mod rust_fsm;
pub(crate) mod smlang;
pub(crate) mod statig;
pub(crate) mod statum;
