//! The causes of the example systems' hazards, each held against the document from which its system was declared.
//!
//! A place is a heading of that document, and words in double quotes are the document's own.

use selvedge_engine::report::internal::{Blame, Cause};

pub(crate) const LOOM_AGENT: &[Cause] = &[
    Cause {
        names: &["crossed_generation"],
        has_paths: true,
        blame: Blame::Document("ObserveRun"),
        summary: "It takes no generation, so an old run fails a new spec.",
        detail: "Unlike `RecordCheck`, that command takes no generation. The path assumes that a command can arrive \
                 late; the document says nothing about delivery.",
    },
    Cause {
        names: &["check_of_the_deleted"],
        has_paths: true,
        blame: Blame::Document("Entities"),
        summary: "A reused name can run on a deleted agent's check.",
        detail: "\"An instance is identified by name\", and `RecordCheck` tells specs apart only by their generation, \
                 which a new agent can have too. The path assumes that a command can arrive late; the document says \
                 nothing about delivery.",
    },
    Cause {
        names: &["completed_without_exit_code", "failed_with_exit_code_0"],
        has_paths: true,
        blame: Blame::Document("ObserveRun"),
        summary: "The exit code is optional, and is not compared with the phase.",
        detail: "The phase alone chooses between `completed` and `failed`. Both store the exit code as it is given, \
                 and it \"may be absent\".",
    },
    Cause {
        names: &["contradicting_end"],
        has_paths: true,
        blame: Blame::Document("ObserveRun"),
        summary: "A failure after a completion is silently ignored.",
        detail: "In Completed and Failed, the outcome `finished` answers every phase \"without an error or event\". \
                 That suits a repeated report, and also hides an opposite one.",
    },
    Cause {
        names: &["last_run_goes_back"],
        has_paths: true,
        blame: Blame::Document("ObserveScheduledRun"),
        summary: "An earlier run can replace a later one.",
        detail: "`last-run-succeeded` and `last-run-failed` set `last_run` without comparing `finished_at`. The \
                 introduction has each end \"recorded in turn\", but no outcome enforces that order.",
    },
    Cause {
        names: &["conditions_never_written"],
        has_paths: false,
        blame: Blame::Document("Entities"),
        summary: "No listed outcome writes `conditions`.",
        detail: "A LoomAgent holds `conditions`, and the view exposes them, but no listed outcome sets or clears them. \
                 A client that waits for a condition waits for ever. In our declaration, the rule `condition` checks \
                 that they stay absent.",
    },
    Cause {
        names: &["unlisted_outcomes"],
        has_paths: false,
        blame: Blame::Document("Commands"),
        summary: "Four commands announce one outcome more than they list.",
        detail: "In our copy, `ObserveDeployment` and `ObserveRun` announce six outcomes and list five. \
                 `ObserveScheduledRun` and `RecordCheck` announce five and list four. We take the missing one for \
                 `unknown`, which reports `LoomAgentNotFound`, as in `DeleteLoomAgent`.",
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
        blame: Blame::Gap("AgentVariant"),
        summary: "No outcome asks which workload an agent has. We take it to have one: a schedule, or else a \
                  Deployment for `AgentServe` and a Job for `Command`.",
        detail: "The document allows every step of the path: a Running agent accepts observations of a Deployment, a Job \
                 and a schedule alike, and no outcome depends on the variant. It does not say what the variants mean. \
                 The path is a danger in our reading, in which an agent has one workload: a schedule, or else a \
                 Deployment for `AgentServe` and a Job for `Command`.",
    },
];

pub(crate) const RECONCILE: &[Cause] = &[
    Cause {
        names: &["removes_the_only_healthy", "takes_down_two_at_once"],
        has_paths: true,
        blame: Blame::Document("type Plan"),
        summary: "Stops run before starts, on purpose, so an update stops every stale replica before a new one serves.",
        detail: "\"Stops run before starts so a roll frees resources before claiming them again\", and `Diff` rolls \
                 every stale slot. The order is intended; the document does not mention the outage. Our policy \
                 `published` has that order.",
    },
    Cause {
        names: &["scales_in_the_last"],
        has_paths: true,
        blame: Blame::Document("func Diff"),
        summary: "Scaling down goes by index, whatever is healthy.",
        detail: "\"A container at an index >= N\" is \"surplus and stopped\", with no condition on the health of those \
                 that stay. Our policy `published` has that rule.",
    },
    Cause {
        names: &["paused_in_service", "wedged"],
        has_paths: true,
        blame: Blame::Gap("func Diff"),
        summary: "Pauses are not mentioned. We take one as intended, and do not restart the container as unhealthy.",
        detail: "The document restarts \"an unhealthy or crashed\" container, and does not mention pauses. Our model \
                 adds Docker's pause. It marks a paused container as not healthy, yet our agent does not restart it, on \
                 purpose: somebody may be taking a snapshot. If a pause counts as unhealthy, the document's rule \
                 restarts the container.",
    },
    Cause {
        names: &["restarts_the_healthy", "restarts_the_recovered"],
        has_paths: true,
        blame: Blame::Ours,
        summary: "Our restart is unconditional, like Docker's.",
        detail: "The document restarts in place only \"an unhealthy or crashed\" container, and \"a step whose effect is \
                 already in place is a cheap no-op\". Our model is weaker on purpose: `RestartContainer` is Docker's \
                 call, which restarts a healthy container too. Our agent plans no restart for a healthy container, but \
                 one can recover between the listing and the call.",
    },
    Cause {
        names: &["restarts_another"],
        has_paths: true,
        blame: Blame::Ours,
        summary: "Our model reuses container ids to stay finite. Docker's ids are random.",
        detail: "The document uses Docker, which gives each container a new random id. Our model is weaker on purpose: \
                 it reuses a few ids, so that a finite search covers any number of replacements. This path does not \
                 occur with Docker.",
    },
];

pub(crate) const WORKER_DEPLOYMENT: &[Cause] = &[Cause {
    names: &["broken_in_force"],
    has_paths: true,
    blame: Blame::Gap("選択と成立条件"),
    summary: "The document asks to refuse new work once readiness is lost. We refuse only the broken Version's share.",
    detail: "That section, on selection and its conditions, foresees this state and asks for the refusal: if readiness \
             is lost, as with a secret, new work is refused, and no request silently falls back to another Version. So \
             the refusal is no defect. The text can mean all new work of the Deployment. We refuse only the share of \
             the broken Version.",
}];
