//! Reaches the omissions of a report.

use super::Report;
use crate::declaration::omissions::Omissions;

impl Omissions {
    /// Returns those of a report.
    #[must_use]
    pub fn of(report: &Report) -> &Self {
        &report.declaration.omissions
    }

    /// Returns those of a report, to add to them.
    pub fn of_mut(report: &mut Report) -> &mut Self {
        &mut report.declaration.omissions
    }
}
