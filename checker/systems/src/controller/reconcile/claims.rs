//! Claims about the agent in addition to the rules for every loop: its goal, known defects of its description, and the
//! availability of a workload.
//!
//! The agent keeps one container in each *slot*, which is one desired replica of a workload. In each *round* it lists
//! the containers, makes a *plan* of steps, and executes it. Its `Policy` is `Published`, which follows the description
//! as first published, or `Steady`, which keeps workloads available. `Policy` is the command's option, and
//! `reconcile::Policy` is the same choice in the agent's own code.
//!
//! A claim describes a bad case, such as a plan that stops the only healthy container of a slot. Its function `weigh`
//! tests for that case at the claim's `moment` of a round, and returns `None` where the claim does not apply. The case
//! must not occur (`Never`), or is known to occur (`Hazard`).

use super::super::{Claim, Moment};
use super::Policy;
use super::agent::Agent;
use super::conditions::{
    LeftInSlot, breaks, ends_the_last, has_beyond_wanted, leaves_two_down, loses_the_healthy, plans_a_slot_twice,
    rolls_the_unchanged, runs, stacks_the_old, touches_the_paused,
};
use super::failed_end::{starts_beside_the_current, starts_beside_the_unended};
use super::listing::containers;
use selvedge_engine::__private::rules::Kind;
use selvedge_model::container::Containers;
use selvedge_reconcile::{self as reconcile, Container, DesiredState};

/// The claims about a policy that a bound can exercise. `bound` is one of the names in `bounds.rs`.
pub(super) fn claims(policy: Policy, bound: &str) -> Vec<Claim<Agent>> {
    let mut claims = vec![of_plans(), beyond_wanted(policy), stacked(policy)];
    match bound {
        // One replica, whose container crashes while something that it needs is away.
        "outage" => {}
        // A workload with two replicas or one.
        "replicas" => claims.extend(availability(policy)),
        // A workload with a resource that two containers cannot share, such as a port of the host.
        "exclusive" => claims.extend(untouched(policy)),
        _ => {
            claims.extend(defects(policy));
            claims.extend(untouched(policy));
        }
    }
    claims
}

fn hazard_if_published(policy: Policy) -> Kind {
    if policy == Policy::Published { Kind::Hazard } else { Kind::Never }
}

/// The defects of the description that are visible in a plan.
fn defects(policy: Policy) -> [Claim<Agent>; 5] {
    let claim = |name, says, kind, weigh| Claim { name, says, kind, moment: Moment::Plans, weigh };
    [
        claim(
            "stops_the_healthy_duplicate",
            "The only healthy container of a slot is stopped in favour of a sick one that is listed before it.",
            Kind::Never,
            |seen| loses_the_healthy(seen, LeftInSlot::OnlyUnhealthy, |_| true),
        ),
        claim(
            "removes_the_only_healthy",
            "An update stops a slot's only healthy container first. Then it starts another.",
            hazard_if_published(policy),
            match policy {
                Policy::Published => |seen| loses_the_healthy(seen, LeftInSlot::Nothing, |_| true),
                // An exclusive resource requires that the old container ends first.
                Policy::Steady => |seen| loses_the_healthy(seen, LeftInSlot::Nothing, |spec| !spec.is_exclusive()),
            },
        ),
        claim(
            "rolls_the_unchanged",
            "A container is ended because another workload of the host has changed.",
            Kind::Never,
            rolls_the_unchanged,
        ),
        claim(
            "plans_a_slot_twice",
            "Two specs of one workload start two containers for one slot.",
            Kind::Never,
            plans_a_slot_twice,
        ),
        duplicate_start(policy),
    ]
}

/// The availability of a workload with several replicas.
fn availability(policy: Policy) -> [Claim<Agent>; 2] {
    let claim =
        |name, says, weigh| Claim { name, says, kind: hazard_if_published(policy), moment: Moment::Plans, weigh };
    [
        claim(
            "scales_in_the_last",
            "Scaling down stops a healthy container although none that stays is healthy.",
            ends_the_last,
        ),
        match policy {
            Policy::Published => claim(
                "takes_down_two_at_once",
                "One plan of an update stops two healthy replicas. No successor serves yet.",
                |seen| leaves_two_down(seen, 2),
            ),
            // The hazard needs a plan that stops both of the two replicas. The rule is broken if it stops 1 of them.
            Policy::Steady => claim(
                "takes_down_two_at_once",
                "An update stops a healthy replica while another is down or stopping. No successor serves yet.",
                |seen| leaves_two_down(seen, 1),
            ),
        },
    ]
}

/// Paused containers are left alone. Only `Steady` promises that.
fn untouched(policy: Policy) -> Option<Claim<Agent>> {
    match policy {
        Policy::Published => None,
        Policy::Steady => Some(Claim {
            name: "touches_the_paused",
            says: "A plan ends or restarts a container that somebody has paused.",
            kind: Kind::Never,
            moment: Moment::Plans,
            weigh: touches_the_paused,
        }),
    }
}

/// The defect that shows after a step of a plan has failed to end a container.
///
/// Both moments are the beginning of a later step that starts one. With `BeginsAsListed`, the claim also sees the
/// containers from which the plan was made.
fn duplicate_start(policy: Policy) -> Claim<Agent> {
    let name = "starts_beside_the_unended";
    let kind = Kind::Never;
    match policy {
        Policy::Published => Claim {
            name,
            says: "The end of the container that runs in a slot fails, and another is started in the slot all the same.",
            kind,
            moment: Moment::Begins,
            weigh: starts_beside_the_unended,
        },
        Policy::Steady => Claim {
            name,
            says: "The end of the container of the wanted version that runs in a slot fails, and another is started in the \
                   slot all the same.",
            kind,
            moment: Moment::BeginsAsListed,
            weigh: starts_beside_the_current,
        },
    }
}

/// The rules about plans that the model defines.
fn of_plans() -> Claim<Agent> {
    Claim {
        name: "breaks_the_rules_of_plans",
        says: "A plan breaks a rule that also applies to the logs of real agents.",
        kind: Kind::Never,
        moment: Moment::Plans,
        weigh: breaks,
    }
}

/// Containers of old versions do not accumulate.
fn stacked(policy: Policy) -> Claim<Agent> {
    Claim {
        name: "stacks_the_old",
        says: "After an undisturbed round a slot has more than one container of another version than the wanted.",
        kind: Kind::Never,
        moment: Moment::Ends,
        weigh: match policy {
            Policy::Published => |seen| stacks_the_old(seen, reconcile::Policy::Published),
            Policy::Steady => |seen| stacks_the_old(seen, reconcile::Policy::Steady),
        },
    }
}

/// A workload never has too many containers. `Steady` starts a successor while the old container still runs, so its
/// claim counts only healthy ones, and skips rounds that did nothing but wait.
fn beyond_wanted(policy: Policy) -> Claim<Agent> {
    match policy {
        Policy::Published => Claim {
            name: "runs_beyond_wanted",
            says: "After an undisturbed round more containers of a workload run than it has replicas.",
            kind: Kind::Never,
            moment: Moment::Ends,
            weigh: |seen| Some(has_beyond_wanted(seen, runs)),
        },
        Policy::Steady => Claim {
            name: "serves_beyond_wanted",
            says: "After an undisturbed round more containers of a workload serve than it has replicas.",
            kind: Kind::Never,
            moment: Moment::Ends,
            weigh: |seen| if seen.steps.is_empty() { None } else { Some(has_beyond_wanted(seen, Container::serves)) },
        },
    }
}

/// The goal: every slot has exactly one container, which is up to date and healthy, and there is no other container.
/// For `Steady` the goal does not apply to a workload while one of its containers is paused.
pub(super) fn is_goal(policy: reconcile::Policy) -> fn(&DesiredState, &Containers) -> bool {
    match policy {
        reconcile::Policy::Published => {
            |desired, listed| reconcile::Policy::Published.check_goal(desired, &containers(listed)).is_ok()
        }
        reconcile::Policy::Steady => {
            |desired, listed| reconcile::Policy::Steady.check_goal_unless_paused(desired, &containers(listed)).is_ok()
        }
    }
}
