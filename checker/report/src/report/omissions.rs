//! Access to the parts that a check has left out, which a report keeps in its copy of the declaration.

use super::Report;
use crate::declaration::omissions::Omissions;

impl Omissions {
    /// Returns the omissions of a report.
    #[must_use]
    pub fn of(report: &Report) -> &Self {
        &report.declaration.omissions
    }

    /// Returns the omissions of a report, to add to them.
    pub fn of_mut(report: &mut Report) -> &mut Self {
        &mut report.declaration.omissions
    }
}
