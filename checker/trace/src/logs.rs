//! Checks the log of a running system: is there a run of the declaration that explains it?
//!
//! The log is read line by line. Memory holds the current rows, not the lines, unless the newest comes first.

pub use crate::findings::Traced;
pub use crate::follow::Broken;
pub use crate::follow::why::{Instead, Why};
pub use crate::options::TraceOptions;
pub use crate::read::passed_over::PassedOver;
pub use crate::render::{json, text};

use crate::read::mapping::Mapping;
use crate::reader::{TraceRequest, trace_live};
use selvedge_engine::__private::progress::Watch;
use selvedge_spec::ir::System;
use std::io::{self, BufRead};

/// Checks a log against a declaration.
///
/// # Errors
/// If the log cannot be read.
pub fn trace(system: &System, mut log: impl BufRead, options: TraceOptions) -> io::Result<Traced> {
    let request = TraceRequest { options, mapping: &Mapping::default(), keeps_findings: false };
    trace_live(&system.service(), &mut log, request, &Watch::default(), &mut |_| {})
}
