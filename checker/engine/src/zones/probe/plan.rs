//! Decides at which instants a branch is executed on the system under check.
//!
//! A search meets a branch in many zones. It is usually enough to execute it in the first of these. It is then tested.
//!
//! A model is *large* once it has many branches. It then copies a branch to all worlds that agree in the rows which the
//! step reads, instead of computing it again.

use crate::state_graph::Delivery;
use crate::task::Task;
use crate::zones::branch::{Branch, BranchOf};
use crate::zones::chooser::Preference;
use crate::zones::location::TimedLocation;
use crate::zones::model::TimedModel;

/// The points of a zone at which a branch is executed.
pub(super) enum ProbePoints {
    None,
    /// The branch has no guard, and so is possible in the whole zone. All such branches share one point.
    Shared,
    /// These points among those that satisfy its guard.
    Own(&'static [Preference]),
}

/// The amount of testing that each branch gets.
#[derive(Clone, Copy)]
pub(super) enum Probing {
    /// It is executed at its earliest and its latest point, until it is tested.
    AtEnds,
    /// It is also executed at a point between these, and that in each zone, tested or not.
    AlsoBetweenInEachZone,
}

/// The branches that are tested, and the rules for choosing points.
pub(super) struct ProbePlan {
    /// By [`ProbePlan::number_of`], true if a branch is tested.
    is_tested: Vec<bool>,
    probing: Probing,
    /// True if the system under check is the interpreter, and not generated code.
    is_interpreted: bool,
}

impl ProbePlan {
    pub(super) fn new(task: &Task, probing: Probing) -> Self {
        Self { is_tested: Vec::new(), probing, is_interpreted: task.subject.interprets(&task.system) }
    }

    /// Returns the points at which a branch is executed in the next zone of a location.
    pub(super) fn points_for(&self, model: &TimedModel<'_>, location: &TimedLocation, branch: &Branch) -> ProbePoints {
        use Preference::{Between, Earliest, Latest};

        if !self.can_show_fault(model, location, branch) {
            return ProbePoints::None;
        }

        let is_tested = self.is_tested.get(self.number_of(branch)) == Some(&true);
        match (is_tested, self.probing) {
            (true, Probing::AtEnds) => ProbePoints::None,
            _ if branch.guard.is_empty() => ProbePoints::Shared,
            (false, Probing::AtEnds) => ProbePoints::Own(&[Earliest, Latest]),
            (false, Probing::AlsoBetweenInEachZone) => ProbePoints::Own(&[Earliest, Latest, Between]),
            (true, Probing::AlsoBetweenInEachZone) => ProbePoints::Own(&[Between]),
        }
    }

    pub(super) fn set_tested(&mut self, branch: &Branch, is_tested: bool) {
        let number = self.number_of(branch);
        self.is_tested.resize(self.is_tested.len().max(number + 1), false);
        self.is_tested[number] = is_tested;
    }

    /// Prepares for the branches of another model, which reuses their numbers.
    pub(super) fn forget_branches(&mut self) {
        self.is_tested.clear();
    }

    /// Returns true if executing a branch can test something.
    fn can_show_fault(&self, model: &TimedModel<'_>, location: &TimedLocation, branch: &Branch) -> bool {
        match branch.of {
            // A declared rule does not run the code under check.
            BranchOf::Rule(_) => false,
            // Nor does a command that is only issued, to be executed by a later step.
            BranchOf::Command(_) => branch.way != Delivery::Issued,
            // This branch checks the rows and the views of a world.
            // If the interpreter is under check, its views cannot differ from the expected ones, and each row was
            // checked after the step that wrote it. So once a model is large, only its first worlds are executed.
            BranchOf::Rows => !self.is_interpreted || model.was_small_at(branch) || location.is_first,
        }
    }

    /// Returns a number that branches share if it is enough to execute one of them.
    fn number_of(&self, branch: &Branch) -> usize {
        // The copies of a branch in a large model share their `original_id`. They differ only in rows that the
        // declaration does not read there, so the interpreter treats them alike. Generated code might not.
        if self.is_interpreted { branch.original_id } else { branch.id }
    }
}
