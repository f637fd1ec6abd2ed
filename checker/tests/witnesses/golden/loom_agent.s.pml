/*
 * loom.resource @ v1alpha1 within the bound s: 25 commands.
 *
 * Written by `selvedge export`; change the declaration instead.
 *
 * A row is flat: every single value of a record is a column, 0 is what is absent, and a row whose state
 * is 0 is not there; all its other columns are 0 then. Values of one type count from 1 in their order.
 * Events and errors are not part of a world, so they are omitted.
 *
 * The process is at the head of its loop between steps, and each step is one `d_step`, so that there is one
 * state for each world: "states, stored" of `pan` is the number of worlds, the first and empty one among them.
 * The rules over worlds are asserted in a step of their own, which leads from each world to itself.
 *
 *   spin -a FILE && cc -O2 -DSAFETY -DNOREDUCE -o pan pan.c && ./pan -m1000000
 *
 * Rules that are not exported:
 *   checked: concerns runs, and only worlds and steps are exported
 *   every_outcome: requires a path, which other checkers cannot express
 *   every_move: requires a path, which other checkers cannot express
 *   every_state: requires a path, which other checkers cannot express
 *   crossed_generation: not decided within this bound
 *   check_of_the_deleted: not decided within this bound
 *   deployment_of_a_command: requires a path, which other checkers cannot express
 *   job_of_a_server: requires a path, which other checkers cannot express
 *   run_and_last_run: requires a path, which other checkers cannot express
 *   run_and_deployment: requires a path, which other checkers cannot express
 *   completed_without_exit_code: requires a path, which other checkers cannot express
 *   failed_with_exit_code_0: requires a path, which other checkers cannot express
 *   end_while_degraded: requires a path, which other checkers cannot express
 *   last_run_goes_back: not decided within this bound
 *   contradicting_end: requires a path, which other checkers cannot express
 */

#define Int_0 1 /* 0 */
#define Int_1 2 /* 1 */
#define Int_2 3 /* 2 */
#define Text_1 1 /* "a" */
#define Text_2 2 /* "m" */
#define AgentVariant_AgentServe 1 /* AgentServe */
#define AgentVariant_Command 2 /* Command */
#define DeploymentAvailability_Available 1 /* Available */
#define DeploymentAvailability_Unavailable 2 /* Unavailable */
#define RunPhase_Active 1 /* Active */
#define RunPhase_Succeeded 2 /* Succeeded */
#define RunPhase_Failed 3 /* Failed */
#define LoomAgent_Pending 1 /* LoomAgent rests in Pending */
#define LoomAgent_Running 2 /* LoomAgent rests in Running */
#define LoomAgent_Refused 3 /* LoomAgent rests in Refused */
#define LoomAgent_Degraded 4 /* LoomAgent rests in Degraded */
#define LoomAgent_Completed 5 /* LoomAgent rests in Completed */
#define LoomAgent_Failed 6 /* LoomAgent rests in Failed */

typedef LoomAgent_row {
    byte state; /* the state, to 6 */
    byte observed_generation_; /* observed_generation, to 3 */
    byte check_; /* check, to 1 */
    byte check_exit_code_; /* check.exit_code, to 3 */
    byte check_message_; /* check.message, to 2 */
    byte deployment_; /* deployment, to 1 */
    byte deployment_availability_; /* deployment.availability, to 2 */
    byte variant_; /* variant, to 2 */
    byte run_; /* run, to 1 */
    byte run_exit_code_; /* run.exit_code, to 3 */
    byte last_run_; /* last_run, to 1 */
    byte last_run_phase_; /* last_run.phase, to 3 */
    byte last_run_exit_code_; /* last_run.exit_code, to 3 */
};
LoomAgent_row LoomAgent_[1];

inline ApplyLoomAgent_(row, in_generation) {
    if
    :: (LoomAgent_[row].state == 0) -> LoomAgent_[row].state = LoomAgent_Pending; LoomAgent_[row].observed_generation_ = in_generation /* created: create */
    :: else ->
    if
    :: (LoomAgent_[row].observed_generation_ > in_generation) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* stale: reject StaleGeneration */
    :: else ->
    if
    :: (LoomAgent_[row].observed_generation_ == in_generation) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* unchanged: keep */
    :: else ->
    assert(LoomAgent_[row].state == 0 || LoomAgent_[row].observed_generation_ <= in_generation) /* only_growing */; LoomAgent_[row].state = LoomAgent_Pending; LoomAgent_[row].observed_generation_ = in_generation; LoomAgent_[row].check_ = 0; LoomAgent_[row].check_exit_code_ = 0; LoomAgent_[row].check_message_ = 0; LoomAgent_[row].deployment_ = 0; LoomAgent_[row].deployment_availability_ = 0; LoomAgent_[row].variant_ = 0; LoomAgent_[row].run_ = 0; LoomAgent_[row].run_exit_code_ = 0; LoomAgent_[row].last_run_ = 0; LoomAgent_[row].last_run_phase_ = 0; LoomAgent_[row].last_run_exit_code_ = 0 /* respecified: move respecify */
    fi fi fi
}

inline DeleteLoomAgent_(row) {
    if
    :: (LoomAgent_[row].state == 0) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* unknown: reject LoomAgentNotFound */
    :: else ->
    LoomAgent_[row].state = 0; LoomAgent_[row].observed_generation_ = 0; LoomAgent_[row].check_ = 0; LoomAgent_[row].check_exit_code_ = 0; LoomAgent_[row].check_message_ = 0; LoomAgent_[row].deployment_ = 0; LoomAgent_[row].deployment_availability_ = 0; LoomAgent_[row].variant_ = 0; LoomAgent_[row].run_ = 0; LoomAgent_[row].run_exit_code_ = 0; LoomAgent_[row].last_run_ = 0; LoomAgent_[row].last_run_phase_ = 0; LoomAgent_[row].last_run_exit_code_ = 0 /* deleted: delete */
    fi
}

inline RecordCheck_(row, in_generation, in_exit_code, in_message, in_variant) {
    if
    :: (LoomAgent_[row].state == 0) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* unknown: reject LoomAgentNotFound */
    :: else ->
    if
    :: (LoomAgent_[row].observed_generation_ != in_generation) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* stale: reject StaleGeneration */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running || LoomAgent_[row].state == LoomAgent_Refused || LoomAgent_[row].state == LoomAgent_Degraded || LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* out-of-order: reject LoomAgentStateConflict */
    :: else ->
    if
    :: (in_exit_code == Int_0) -> LoomAgent_[row].state = LoomAgent_Running; LoomAgent_[row].check_ = 1; LoomAgent_[row].check_exit_code_ = in_exit_code; LoomAgent_[row].check_message_ = in_message; LoomAgent_[row].variant_ = in_variant /* running: move run */
    :: else ->
    LoomAgent_[row].state = LoomAgent_Refused; LoomAgent_[row].check_ = 1; LoomAgent_[row].check_exit_code_ = in_exit_code; LoomAgent_[row].check_message_ = in_message; LoomAgent_[row].variant_ = in_variant /* refused: move refuse */
    fi fi fi fi
}

inline ObserveDeployment_(row, in_availability) {
    if
    :: (LoomAgent_[row].state == 0) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* unknown: reject LoomAgentNotFound */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running && in_availability == DeploymentAvailability_Unavailable) -> LoomAgent_[row].state = LoomAgent_Degraded; LoomAgent_[row].deployment_ = 1; LoomAgent_[row].deployment_availability_ = in_availability /* degraded: move degrade */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running) -> LoomAgent_[row].state = LoomAgent_Running; LoomAgent_[row].deployment_ = 1; LoomAgent_[row].deployment_availability_ = in_availability /* still-running: move observe_running */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Degraded && in_availability == DeploymentAvailability_Available) -> LoomAgent_[row].state = LoomAgent_Running; LoomAgent_[row].deployment_ = 1; LoomAgent_[row].deployment_availability_ = in_availability /* recovered: move recover */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Degraded) -> LoomAgent_[row].state = LoomAgent_Degraded; LoomAgent_[row].deployment_ = 1; LoomAgent_[row].deployment_availability_ = in_availability /* still-degraded: move observe_degraded */
    :: else ->
    assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* no-deployment: reject LoomAgentStateConflict */
    fi fi fi fi fi
}

inline ObserveRun_(row, in_phase, in_exit_code) {
    if
    :: (LoomAgent_[row].state == 0) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* unknown: reject LoomAgentNotFound */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running && in_phase == RunPhase_Active) -> LoomAgent_[row].state = LoomAgent_Running /* still-active: move observe_running */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running && in_phase == RunPhase_Succeeded) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || ((LoomAgent_[row].run_exit_code_ != 0 || in_exit_code != 0) && (LoomAgent_[row].run_exit_code_ == 0 || in_exit_code == 0 || LoomAgent_[row].run_exit_code_ != in_exit_code))))) /* second_ending */; LoomAgent_[row].state = LoomAgent_Completed; LoomAgent_[row].run_ = 1; LoomAgent_[row].run_exit_code_ = in_exit_code /* completed: move complete */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running && in_phase == RunPhase_Failed) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || ((LoomAgent_[row].run_exit_code_ != 0 || in_exit_code != 0) && (LoomAgent_[row].run_exit_code_ == 0 || in_exit_code == 0 || LoomAgent_[row].run_exit_code_ != in_exit_code))))) /* second_ending */; LoomAgent_[row].state = LoomAgent_Failed; LoomAgent_[row].run_ = 1; LoomAgent_[row].run_exit_code_ = in_exit_code /* failed: move fail */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* finished: keep */
    :: else ->
    assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* no-run: reject LoomAgentStateConflict */
    fi fi fi fi fi
}

inline ObserveScheduledRun_(row, in_phase, in_exit_code) {
    if
    :: (LoomAgent_[row].state == 0) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* unknown: reject LoomAgentNotFound */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running && in_phase == RunPhase_Succeeded) -> LoomAgent_[row].state = LoomAgent_Running; LoomAgent_[row].last_run_ = 1; LoomAgent_[row].last_run_phase_ = in_phase; LoomAgent_[row].last_run_exit_code_ = in_exit_code /* last-run-succeeded: move observe_running */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running && in_phase == RunPhase_Failed) -> LoomAgent_[row].state = LoomAgent_Running; LoomAgent_[row].last_run_ = 1; LoomAgent_[row].last_run_phase_ = in_phase; LoomAgent_[row].last_run_exit_code_ = in_exit_code /* last-run-failed: move observe_running */
    :: else ->
    if
    :: (LoomAgent_[row].state == LoomAgent_Running) -> assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* run-active: keep */
    :: else ->
    assert(LoomAgent_[row].state == 0 || !((LoomAgent_[row].state == LoomAgent_Completed || LoomAgent_[row].state == LoomAgent_Failed) && (LoomAgent_[row].run_ == 0 || (LoomAgent_[row].run_exit_code_ != 0 && LoomAgent_[row].run_exit_code_ == 0)))) /* second_ending */ /* not-running: reject LoomAgentStateConflict */
    fi fi fi fi
}

inline rules() {
    assert((LoomAgent_[0].state == 0 || !(LoomAgent_[0].check_ != 0 && LoomAgent_[0].check_exit_code_ != Int_0) || LoomAgent_[0].state == LoomAgent_Refused)) /* failed_check_refuses */;
    assert(!((LoomAgent_[0].state != 0 && (LoomAgent_[0].state == LoomAgent_Running || LoomAgent_[0].state == LoomAgent_Degraded || LoomAgent_[0].state == LoomAgent_Completed || LoomAgent_[0].state == LoomAgent_Failed) && LoomAgent_[0].check_ == 0))) /* unchecked_run */;
}

active proctype world() {
    do
    :: d_step { rules() }
    :: d_step { ApplyLoomAgent_(0, Int_1) }
    :: d_step { ApplyLoomAgent_(0, Int_2) }
    :: d_step { DeleteLoomAgent_(0) }
    :: d_step { RecordCheck_(0, Int_1, Int_0, Text_2, AgentVariant_AgentServe) }
    :: d_step { RecordCheck_(0, Int_1, Int_0, Text_2, AgentVariant_Command) }
    :: d_step { RecordCheck_(0, Int_1, Int_1, Text_2, AgentVariant_AgentServe) }
    :: d_step { RecordCheck_(0, Int_1, Int_1, Text_2, AgentVariant_Command) }
    :: d_step { RecordCheck_(0, Int_2, Int_0, Text_2, AgentVariant_AgentServe) }
    :: d_step { RecordCheck_(0, Int_2, Int_0, Text_2, AgentVariant_Command) }
    :: d_step { RecordCheck_(0, Int_2, Int_1, Text_2, AgentVariant_AgentServe) }
    :: d_step { RecordCheck_(0, Int_2, Int_1, Text_2, AgentVariant_Command) }
    :: d_step { ObserveDeployment_(0, DeploymentAvailability_Available) }
    :: d_step { ObserveDeployment_(0, DeploymentAvailability_Unavailable) }
    :: d_step { ObserveRun_(0, RunPhase_Active, 0) }
    :: d_step { ObserveRun_(0, RunPhase_Active, Int_0) }
    :: d_step { ObserveRun_(0, RunPhase_Succeeded, 0) }
    :: d_step { ObserveRun_(0, RunPhase_Succeeded, Int_0) }
    :: d_step { ObserveRun_(0, RunPhase_Failed, 0) }
    :: d_step { ObserveRun_(0, RunPhase_Failed, Int_0) }
    :: d_step { ObserveScheduledRun_(0, RunPhase_Active, 0) }
    :: d_step { ObserveScheduledRun_(0, RunPhase_Active, Int_0) }
    :: d_step { ObserveScheduledRun_(0, RunPhase_Succeeded, 0) }
    :: d_step { ObserveScheduledRun_(0, RunPhase_Succeeded, Int_0) }
    :: d_step { ObserveScheduledRun_(0, RunPhase_Failed, 0) }
    :: d_step { ObserveScheduledRun_(0, RunPhase_Failed, Int_0) }
    od
}
