//! The container agent in its loop: its real plans, executed on the generated store of `Container`.
//!
//! In each *round* the agent lists the containers, makes a plan and carries it out. Its *goal* is that the `listed`
//! containers are the `wanted` ones. A workload that wants two replicas has two *slots*, each for one container.

mod agent;
mod bounds;
mod claims;
mod conditions;
mod failed_end;
mod hosts;
mod listing;
mod recorder;
mod together;
mod trace;

pub use agent::{Agent, Ids, Planner};
pub use bounds::{BOUNDS, reconcile_alone, reconcile_loop};

use super::{Loop, Permits};
use crate::example::{ControllerChecks, PolicyCheck};
use crate::replay::{Replayed, SavedPath};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_reconcile as reconcile;
use selvedge_report::report::{PolicyName, Report, SubjectKind};
use selvedge_spec::spelling::nearest;

/// The name of the loop on the command line.
pub(crate) const NAME: &str = "reconcile";

pub(crate) const CHECKS: ControllerChecks = ControllerChecks {
    name: "the container agent",
    policies: &[&Policy::Published, &Policy::Steady],
    trace: trace::trace,
};

/// The rules by which the agent decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// As first published, with its known defects.
    Published,
    /// Keeps workloads available.
    Steady,
}

impl Policy {
    /// The policy in the model.
    #[must_use]
    pub fn model(self) -> reconcile::Policy {
        match self {
            Self::Published => reconcile::Policy::Published,
            Self::Steady => reconcile::Policy::Steady,
        }
    }

    /// The name on the command line and in reports.
    #[must_use]
    pub fn word(self) -> &'static str {
        self.model().name()
    }

    /// The known defects of the policy, and the worlds that are exempt from a rule.
    ///
    /// - `wedged` admits that the loop can stop short of its goal for good. The check must then find such a case.
    /// - `reaches_from` selects the worlds from which the goal must be reached.
    /// - `same_end_from` selects those from which a crash or a failed command must not change the final state.
    ///
    /// `Published` leaves a paused container of the wanted version in its slot, so both rules skip such worlds. For
    /// `Steady`, the second rule skips worlds with a paused container, because the plan there depends on which
    /// containers are healthy at that moment.
    fn permits(self) -> Permits<Agent> {
        match self {
            Self::Steady => Permits { same_end_from: |_, listed| !conditions::has_paused(listed), ..Permits::NONE },
            Self::Published => Permits {
                wedged: Some(
                    "A paused container keeps its slot, and our agent leaves it alone until its workload changes.",
                ),
                reaches_from: |wanted, listed| !conditions::is_slot_kept_by_paused(wanted, listed),
                same_end_from: |wanted, listed| !conditions::is_slot_kept_by_paused(wanted, listed),
                ..Permits::NONE
            },
        }
    }
}

impl PolicyCheck for Policy {
    fn name(&self) -> PolicyName {
        let word = self.word();
        match self {
            // Stored reports have this name.
            Self::Published => PolicyName { word, in_json: "seed" },
            Self::Steady => PolicyName { word, in_json: word },
        }
    }

    fn help(&self) -> &'static str {
        match self {
            Self::Published => "As first published; reports its known defects as hazards",
            Self::Steady => "Keeps workloads available; proves that it has none of those defects",
        }
    }

    fn holds(&self) -> &'static str {
        match self {
            Self::Published => {
                "Once faults stop, our agent converges, also after an interruption, unless a container is paused."
            }
            Self::Steady => "Our own policy converges likewise. Its updates take at most one replica down at a time.",
        }
    }

    fn hazards_in(&self, bound: &str) -> Vec<String> {
        let agent = reconcile_loop(Planner::of(self.model()), *self, bound);
        let rules = super::rules::rules(&agent.permits, &agent.claims, agent.rounds);
        rules.into_iter().filter(|rule| rule.kind == Kind::Hazard).map(|rule| rule.name.into()).collect()
    }

    fn check(&self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
        if options.unbounded.enabled {
            return Err(CommandError::usage(format!("the loop of `{NAME}` needs a bound: omit `--unbounded`")));
        }

        let bound = options.bound.as_deref().unwrap_or(BOUNDS[0]);
        let report = agent_loop(*self, bound)?.check(declaration, options)?;
        let system = format!("{NAME}, policy {}", self.word());
        Ok(Report { system, subject: SubjectKind::Controller(Some(self.name())), ..report })
    }

    fn replay(&self, declaration: &Declaration, bound: &str, saved: &SavedPath) -> Result<Replayed, CommandError> {
        Ok(agent_loop(*self, bound)?.replay(declaration, saved))
    }
}

fn agent_loop(policy: Policy, bound: &str) -> Result<Loop<Agent>, CommandError> {
    if BOUNDS.contains(&bound) {
        return Ok(reconcile_loop(Planner::of(policy.model()), policy, bound));
    }
    let near = nearest(bound, BOUNDS.iter().copied());
    let near = near.map_or(String::new(), |near| format!(", did you mean `{near}`?"));
    let known = BOUNDS.join(", ");
    Err(CommandError::usage(format!("the loop of `{NAME}` has no bound `{bound}`{near} (there are: {known})")))
}
