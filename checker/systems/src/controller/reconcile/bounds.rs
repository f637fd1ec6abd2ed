//! The bounds within which the agent's loop is explored.
//!
//! The agent keeps the containers of each *workload* as a desired state demands, while other actors disturb them. A new
//! bound needs its name in [`BOUNDS`], an arm in `scope`, and its desired states in `hosts`. `claims` selects the
//! claims by the bound's name.

use super::super::{Bound, Loop, Parts, Permits};
use super::agent::{Agent, Ids, Planner};
use super::{Policy, claims, hosts, together};
use selvedge_model::container::{
    BecomeHealthy, BecomeUnhealthy, Command, ContainerId, Crash, Exit, FinishBuild, Pause, PlaceByHand, RemoveByHand,
    Resume, WorkloadId,
};
use selvedge_reconcile::DesiredState;

/// The bounds, the default first.
pub const BOUNDS: [&str; 7] = ["small", "stale", "joint", "full", "exclusive", "replicas", "outage"];

/// The content of a bound.
struct Scope {
    bound: Bound,
    /// The ids that the containers of each workload can have, which limits their number.
    ids: &'static [Ids],
    /// The desired states with their names. Any of them can replace another at any time.
    wanted: Vec<(String, DesiredState)>,
    environment: Environment,
    /// The split into workloads, if any. A bound with parts also checks that the plan for a workload does not depend
    /// on the others.
    parts: Option<Parts<Agent>>,
    rounds: NeededRounds,
}

/// The actions of other actors on containers.
#[derive(Clone, Copy)]
enum Environment {
    /// Containers can crash, exit and fall sick, and a person can pause, remove and add them.
    AnyFault,
    /// Containers only crash, while something that they need is away, and become healthy once it is back.
    Outage,
}

impl Environment {
    fn commands(self, ids: &[Ids]) -> Vec<Command> {
        match self {
            Self::AnyFault => any_fault(ids),
            Self::Outage => outage(ids),
        }
    }

    /// The exceptions from the rules that a policy gets. Both policies need theirs only for paused containers.
    fn permits(self, policy: Policy) -> Permits<Agent> {
        match self {
            Self::AnyFault => policy.permits(),
            Self::Outage => Permits::NONE,
        }
    }
}

/// For each policy, the number of rounds that it needs to reach the goal from every world once faults stop. The
/// numbers are measured: the report of the rule `within_rounds` says "rounds needed: 5".
struct NeededRounds {
    published: u16,
    steady: u16,
}

/// The loop of an agent with this planner, checked against the rules of this policy.
///
/// `planner.policy` is the policy that the agent follows, and gives the goal that it has to reach. `policy` is the one
/// by which it is judged, and gives the claims, the permitted hazards and the number of rounds. They differ if, say, an
/// agent that follows `Published` is tested against the rules of `Steady`.
///
/// # Panics
/// If there is no such bound.
#[must_use]
pub fn reconcile_loop(planner: Planner, policy: Policy, bound: &str) -> Loop<Agent> {
    let Scope { bound, ids, wanted, environment, parts, rounds } = scope(bound);
    let specs = wanted.iter().flat_map(|(_, host)| host.workloads.clone()).collect();
    Loop {
        goal: claims::is_goal(planner.policy),
        controller: Agent { planner, ids, specs },
        agent: "agent",
        // After faults stop, the container engine still finishes the builds and starts that it has begun.
        carries_on: &["engine"],
        // A container of no workload, which the agent has to leave alone.
        first: vec![by_hand("x", None)],
        others: environment.commands(ids),
        wanted,
        parts,
        rounds: match policy {
            Policy::Published => rounds.published,
            Policy::Steady => rounds.steady,
        },
        permits: environment.permits(policy),
        claims: claims::claims(policy, bound.name),
        bound,
    }
}

/// The loop of `bound` with only one of its workloads.
///
/// # Panics
/// If there is no such bound, or no such workload in it.
#[must_use]
pub fn reconcile_alone(planner: Planner, policy: Policy, bound: &str, workload: &str) -> Loop<Agent> {
    let whole = reconcile_loop(planner, policy, bound);
    let place = whole.controller.ids.iter().position(|(name, _)| *name == workload).expect("it is in the bound");
    let ids = &whole.controller.ids[place..=place];
    let wanted = whole.wanted.into_iter().map(|(name, host)| (name, hosts::alone(&host, workload))).collect();
    let controller = Agent { ids, ..whole.controller };
    Loop { controller, wanted, others: scope(bound).environment.commands(ids), parts: None, ..whole }
}

fn scope(name: &str) -> Scope {
    match name {
        "small" => Scope {
            bound: Bound {
                name: "small",
                says: "One workload, one replica, up to two containers, two faults: seconds.",
                faults: Some(2),
                stale: false,
            },
            ids: &[("w", &["a", "b"])],
            wanted: hosts::small(),
            environment: Environment::AnyFault,
            parts: None,
            rounds: NeededRounds { published: 5, steady: 5 },
        },
        "stale" => Scope {
            bound: Bound {
                name: "stale",
                says: "One workload, one replica, up to two containers, two faults, and listings of the round before.",
                faults: Some(2),
                stale: true,
            },
            ids: &[("w", &["a", "b"])],
            wanted: hosts::stale(),
            environment: Environment::AnyFault,
            parts: None,
            rounds: NeededRounds { published: 5, steady: 5 },
        },
        "joint" => Scope {
            bound: Bound {
                name: "joint",
                says: "Two workloads at once, one of them with a volume, one replica and up to two containers each, one fault.",
                faults: Some(1),
                stale: false,
            },
            ids: &[("w", &["a", "b"]), ("v", &["c", "d"])],
            wanted: hosts::joint(),
            environment: Environment::AnyFault,
            parts: Some(together::single_part()),
            rounds: NeededRounds { published: 2, steady: 4 },
        },
        "full" => Scope {
            bound: Bound {
                name: "full",
                says: "Three workloads, up to two replicas and three containers each, two faults in each.",
                faults: Some(2),
                stale: false,
            },
            // The workloads are explored one by one, each under the name `w`, so they share one list of ids.
            ids: &[("w", &["a", "b", "c"])],
            wanted: hosts::by_workload(&hosts::full()),
            environment: Environment::AnyFault,
            parts: Some(together::part_for_each_workload()),
            rounds: NeededRounds { published: 5, steady: 5 },
        },
        "exclusive" => Scope {
            bound: Bound {
                name: "exclusive",
                says: "One workload with a port of the host, a volume or a name, one replica, up to two containers, two faults.",
                faults: Some(2),
                stale: false,
            },
            ids: &[("w", &["a", "b"])],
            wanted: hosts::exclusive(),
            environment: Environment::AnyFault,
            parts: None,
            rounds: NeededRounds { published: 5, steady: 5 },
        },
        "replicas" => Scope {
            bound: Bound {
                name: "replicas",
                says: "One workload with a volume, two replicas or one, up to two containers, two faults.",
                faults: Some(2),
                stale: false,
            },
            ids: &[("w", &["a", "b"])],
            wanted: hosts::replicas(),
            environment: Environment::AnyFault,
            parts: None,
            rounds: NeededRounds { published: 5, steady: 5 },
        },
        "outage" => Scope {
            bound: Bound {
                name: "outage",
                says: "One workload, one replica, whose container crashes for as long as something that it needs is away.",
                faults: None,
                stale: false,
            },
            ids: &[("w", &["a"])],
            wanted: hosts::outage(),
            environment: Environment::Outage,
            parts: None,
            rounds: NeededRounds { published: 61, steady: 61 },
        },
        _ => panic!("no bound is called `{name}`"),
    }
}

/// The commands of other actors while a dependency of these containers is down, and after it has recovered.
fn outage(ids: &[Ids]) -> Vec<Command> {
    let ids = ids.iter().flat_map(|(_, ids)| ids.iter());
    let of = |id: &&str| {
        let id = || ContainerId::new(*id);
        [Command::BecomeHealthy(BecomeHealthy { id: id() }), Command::Crash(Crash { id: id() })]
    };
    ids.flat_map(of).collect()
}

/// The commands of other actors on the containers of these workloads.
fn any_fault(ids: &[Ids]) -> Vec<Command> {
    let mut others = Vec::new();
    for (workload, ids) in ids {
        others.push(by_hand(ids[0], Some(workload)));
        for id in *ids {
            let id = || ContainerId::new(*id);
            others.extend([
                Command::FinishBuild(FinishBuild { id: id() }),
                Command::BecomeHealthy(BecomeHealthy { id: id() }),
                Command::BecomeUnhealthy(BecomeUnhealthy { id: id() }),
                Command::Crash(Crash { id: id() }),
                Command::Exit(Exit { id: id() }),
                Command::Pause(Pause { id: id() }),
                Command::Resume(Resume { id: id() }),
                Command::RemoveByHand(RemoveByHand { id: id() }),
            ]);
        }
    }
    others
}

/// A container that the agent did not create: without the slot label, or without any label.
fn by_hand(id: &str, workload: Option<&str>) -> Command {
    Command::PlaceByHand(PlaceByHand {
        id: ContainerId::new(id),
        workload: workload.map(WorkloadId::new),
        replica: None,
        image: None,
        version: None,
    })
}
