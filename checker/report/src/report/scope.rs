//! The scope of each verdict in a check that goes beyond one bound.
//!
//! In `holds for every value and any number of rows [1]`, the words after the verdict are its *extent*. The footnote
//! `[1]` has its *ground*: the method that gave the verdict, or the reason why none went further.

use crate::report::{Report, ReportBound, RuleReport};
use crate::verdict::Verdict;
use serde::Serialize;

/// The worlds about which a verdict speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Extent {
    /// Those with any values and any number of rows.
    Unbounded,
    /// Those of a path that decides the rule: a counterexample, or an example that the rule asks for.
    Example,
    /// Those of a declared bound.
    Bound,
    /// Those with the few rows and values that the search tried.
    Tried,
}

/// The extent of a verdict, with its grounds.
#[derive(Clone, Debug, Serialize)]
pub struct VerdictScope {
    /// The extent.
    pub extent: Extent,
    /// The name of the bound, for [`Extent::Bound`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bound: Option<String>,
    /// The grounds of the verdict, and the reasons why it reaches no further. For [`Extent::Example`], the origin of a
    /// path that no search found.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub reason: String,
}

impl VerdictScope {
    /// The scope of a verdict from the search of the bound with this name.
    #[must_use]
    pub fn within(bound: &str) -> Self {
        Self { extent: Extent::Bound, bound: Some(bound.to_owned()), reason: String::new() }
    }

    /// Returns the extent in words that can follow a verdict.
    #[must_use]
    pub fn words(&self) -> String {
        match self.extent {
            Extent::Unbounded => "for every value and any number of rows".to_owned(),
            Extent::Example => "by example".to_owned(),
            Extent::Bound => format!("within the bound {}", self.bound.as_deref().unwrap_or_default()),
            Extent::Tried => "for the rows and values tried".to_owned(),
        }
    }
}

/// The part of a report that a check within one bound lacks.
#[derive(Clone, Debug, Default)]
pub struct UnboundedReport {
    /// The name of each rule with the scope of its verdict.
    pub scopes: Vec<(String, VerdictScope)>,
    /// Remarks on the whole check, such as a missing solver.
    pub notes: Vec<String>,
    /// The proofs as an SMT-LIB script, if the options asked for it. Empty if no proof has a certificate.
    pub certificate: String,
    /// The invariants that the checker inferred and proved, because a proof needed them. Each is the text of a rule.
    pub invariants: Vec<String>,
}

impl Report {
    /// Returns the scope of a rule's verdict; `None` if it is about the bound of the report alone.
    #[must_use]
    pub fn scope(&self, rule: &str) -> Option<&VerdictScope> {
        self.unbounded.as_ref()?.scopes.iter().find(|(name, _)| name == rule).map(|(_, scope)| scope)
    }

    /// Returns true if the verdict on a rule rests on a proof, for every value and any number of rows.
    #[must_use]
    pub fn is_proved(&self, rule: &str) -> bool {
        self.scope(rule).is_some_and(|scope| scope.extent == Extent::Unbounded)
    }

    pub(super) fn has_extent(&self, rule: &RuleReport, extent: Extent) -> bool {
        self.scope(&rule.name).is_some_and(|scope| scope.extent == extent)
    }

    /// Returns true if the sizes and the coverage are not those of a bound.
    #[must_use]
    pub fn has_no_bound(&self) -> bool {
        matches!(self.bound, ReportBound::Unbounded { .. })
    }

    /// Lists the remarks on the whole check.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let mut notes = self.unbounded.as_ref().map(|unbounded| unbounded.notes.clone()).unwrap_or_default();
        if self.missing_solver().is_none() {
            notes.retain(|note| Some(note) != self.missing_solver.as_ref());
        }
        notes
    }

    /// Returns the note that there is no solver, unless the check has passed without one.
    pub(super) fn missing_solver(&self) -> Option<&String> {
        if self.verdict == Verdict::Holds { None } else { self.missing_solver.as_ref() }
    }

    /// Returns the title of a rule's path.
    #[must_use]
    pub fn path_title(&self, rule: &str) -> &'static str {
        if self.rules.iter().any(|it| it.name == rule && it.is_path_shortest) { "Shortest path" } else { "Path" }
    }

    /// Returns the inferred invariants; none in a check within a bound.
    #[must_use]
    pub fn invariants(&self) -> &[String] {
        self.unbounded.as_ref().map_or(&[], |unbounded| &unbounded.invariants)
    }
}

/// The title of the inferred invariants.
pub const INVARIANTS: &str = "Inferred invariants, proved with the rules that need them";
