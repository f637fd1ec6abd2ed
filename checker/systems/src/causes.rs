//! The causes of the example systems' hazards, in words for reports and the manual.
//!
//! Each system was declared from a document that others wrote. `blame` says whether that document demands the behaviour
//! (`Document`), leaves it open (`Gap`), or has no part in it (`Ours`). The first two name a heading of the document.
//! Words in double quotes are the document's own.
//!
//! `names` lists the hazards that have the cause. Without `has_paths`, it names a defect of the document instead, which
//! only reading finds.

use selvedge_report::report::{Blame, Cause};

pub(crate) const LOOM_AGENT: &[Cause] = &[
    Cause {
        names: &["crossed_generation"],
        has_paths: true,
        blame: Blame::Document("ObserveRun"),
        summary: "An old run's failure, if late, can fail a new spec.",
        detail: "Unlike `RecordCheck`, that command takes no generation. The path assumes that a command can arrive \
                 late; our copy says nothing about delivery. The path is the same with the variant `Command`.",
    },
    Cause {
        names: &["check_of_the_deleted"],
        has_paths: true,
        blame: Blame::Document("Entities"),
        summary: "A late check can count for a new agent of that name.",
        detail: "\"An instance is identified by name\", and `RecordCheck` tells specs apart only by their generation, \
                 which a new agent can have too. The path assumes that a command can arrive late; our copy says \
                 nothing about delivery.",
    },
    Cause {
        names: &["completed_without_exit_code", "failed_with_exit_code_0"],
        has_paths: true,
        blame: Blame::Document("ObserveRun"),
        summary: "The exit code is optional, and is not compared with the phase.",
        detail: "The phase alone chooses between `completed` and `failed`. Both store the exit code as it is given, \
                 and it \"may be absent\". The path is the same with the variant `Command`.",
    },
    Cause {
        names: &["contradicting_end"],
        has_paths: true,
        blame: Blame::Document("ObserveRun"),
        summary: "A failure after a completion is silently ignored.",
        detail: "In Completed and Failed, the outcome `finished` answers every phase \"without an error or event\". \
                 That suits a repeated report, and also hides an opposite one. The path is the same with the variant \
                 `Command`.",
    },
    Cause {
        names: &["last_run_goes_back"],
        has_paths: true,
        blame: Blame::Document("ObserveScheduledRun"),
        summary: "A late report replaces a newer run.",
        detail: "`last-run-succeeded` and `last-run-failed` set `last_run` without comparing `finished_at`. The \
                 introduction has each end \"recorded in turn\", but no outcome enforces that order.",
    },
    Cause {
        names: &["conditions_never_written"],
        has_paths: false,
        blame: Blame::Document("Entities"),
        summary: "No listed outcome writes `conditions`.",
        detail: "A LoomAgent holds `conditions`, and the view exposes them, but no listed outcome sets or clears them. \
                 Unless something else does, a client that waits for a condition waits for ever. In our declaration, \
                 the rule `condition` checks that they stay absent.",
    },
    Cause {
        names: &["unlisted_outcomes"],
        has_paths: false,
        blame: Blame::Document("Commands"),
        summary: "In our copy, four commands lack an announced outcome.",
        detail: "In our copy, `ObserveDeployment` and `ObserveRun` announce six outcomes and list five. \
                 `ObserveScheduledRun` and `RecordCheck` announce five and list four. We take the missing one for \
                 `unknown`, which reports `LoomAgentNotFound`, as in `DeleteLoomAgent`. The copy ends after the first \
                 event, so it may have lost other text too.",
    },
    Cause {
        names: &[
            "deployment_of_a_command",
            "job_of_a_server",
            "run_and_deployment",
            "run_and_last_run",
            "end_while_degraded",
        ],
        has_paths: true,
        blame: Blame::Document("Commands"),
        summary: "No listed outcome asks whether an agent has a Deployment, a Job or a schedule. That `AgentServe` \
                  means a Deployment and `Command` a Job is our reading.",
        detail: "A Running agent accepts observations of a Deployment, a Job and a schedule alike, although the \
                 introduction sets a Job that ends apart from a schedule. So an agent with a Job can also become \
                 Degraded, where `no-run` rejects the Job's end: \"Degraded may not become Completed\". No listed \
                 outcome depends on the variant, so the same steps are possible with either. The document does not \
                 explain the variants: that `AgentServe` means a Deployment and `Command` a Job is our reading, on \
                 which only `deployment_of_a_command` and `job_of_a_server` rest.",
    },
];

pub(crate) const RECONCILE: &[Cause] = &[
    Cause {
        names: &["removes_the_only_healthy", "takes_down_two_at_once"],
        has_paths: true,
        blame: Blame::Document("type Plan"),
        summary: "Stops run before starts, on purpose, and no rule waits for health. So `published` can take all \
                  replicas down.",
        detail: "\"Stops run before starts so a roll frees resources before claiming them again\", and `Diff` rolls \
                 every stale slot. The order is intended; the document does not mention the outage. In our reading, \
                 the policy `published`, all rolls stop before the first one starts. Slot by slot, the outage would \
                 remain possible, since no rule waits for health. The path ends with the plan, in which we split a roll \
                 into `roll`, the stop, and a start.",
    },
    Cause {
        names: &["scales_in_the_last"],
        has_paths: true,
        blame: Blame::Document("func Diff"),
        summary: "Scaling down goes by index, whatever is healthy.",
        detail: "\"A container at an index >= N\" is \"surplus and stopped\", with no condition on the health of those \
                 that stay. Our policy `published` has that rule. The path ends with the plan that has the stop.",
    },
    Cause {
        names: &["paused_in_service", "wedged"],
        has_paths: true,
        blame: Blame::Gap("func Diff"),
        summary: "Pauses are not mentioned. We take one as intended, and do not restart the container as unhealthy.",
        detail: "The document restarts \"an unhealthy or crashed\" container, and does not mention pauses. Our model \
                 adds Docker's pause. It marks a paused container as not healthy, yet our agent does not restart it, \
                 on purpose: somebody may be taking a snapshot. The lasting outage comes from this choice of ours: if \
                 a pause counts as unhealthy, the document's rule restarts the container. The path ends with the \
                 pause, since no step of the agent follows.",
    },
    Cause {
        names: &["restarts_the_healthy", "restarts_the_recovered"],
        has_paths: true,
        blame: Blame::Ours,
        summary: "Our restart is unconditional, like Docker's.",
        detail: "The document restarts in place only \"an unhealthy or crashed\" container, and \"a step whose effect \
                 is already in place is a cheap no-op\". Our model is weaker on purpose: `RestartContainer` is \
                 Docker's call, which restarts a healthy container too. Our agent plans no restart for a healthy \
                 container, but one can recover between the listing and the call. The path comes from the model \
                 without plans, in which `agent` may make any call at any time; `issued` stands for the moment of a \
                 listing.",
    },
    Cause {
        names: &["restarts_another"],
        has_paths: true,
        blame: Blame::Ours,
        summary: "Our model reuses container ids to stay finite. Docker's ids are random.",
        detail: "The document uses Docker, which gives each container a new random id. Our model is weaker on purpose: \
                 it reuses a few ids, so that a finite search covers any number of replacements. This path does not \
                 occur with Docker. In it, `issued` stands for the moment of the listing.",
    },
];

pub(crate) const WORKER_DEPLOYMENT: &[Cause] = &[Cause {
    names: &["broken_in_force"],
    has_paths: true,
    blame: Blame::Document("選択と成立条件"),
    summary: "Intended: new work is refused once readiness is lost. We are weaker on purpose, and refuse \
              only the broken Version's share.",
    detail: "That section, on selection and its conditions, asks for this, so it is no defect: if readiness is lost, \
             as with a secret, new work is refused, and nothing silently falls back to another Version. Readiness \
             there belongs to the whole Deployment, which suggests refusing all its work. Our model is weaker on \
             purpose: it refuses only the broken Version's share, so that a canary cannot stop the others. The path \
             ends in the state in which work is refused. WD-36 is our number for the rule.",
}];
