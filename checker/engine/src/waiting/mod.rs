//! Tells whether a run of any number of rows is a *hang*: a fair run in which a row waits for ever.
//!
//! Take eight slots for jobs, and the rule `j in Blocked leads to j in Ready` with `fair Unblock, fair Finish`. `Finish`
//! gives the slot of a ready job back, but `Discard` forgets to. After nine jobs are enqueued and eight are discarded,
//! no slot is free and no job can finish. If the clients stop there, the run is fair, and the ninth job stays blocked.
//!
//! | term | meaning | in the example |
//! |---|---|---|
//! | to *wait* | to have met the premise of the rule, and not its goal since; with `forever`, no goal ends the wait | the ninth job |
//! | *waiter* | a row that waits, or the whole world for a rule without `all x in E` | |
//! | *forced* outcome | one that a fair run cannot put off for ever, because its command is fair or a timer | those of `Unblock` and `Finish` |
//! | *cone* | the columns that the goal reads, and those that decide whether a forced outcome changes one of them | the state and the group of a job, the free slots |
//! | *enabling* condition | a condition on worlds that holds wherever some input lets a forced outcome change the cone | for `Unblock`: `j in Blocked && Semaphore[j.group].free > 0` |
//! | *at rest* | each message that can be delivered, and is not accepted yet, is rejected | there are no messages |
//! | *dead end* | a world at rest in which a waiter lacks the goal, and no enabling condition holds | the last world |
//!
//! An enabling condition may hold where nothing is enabled, which only loses hangs. It is never false where something
//! is, whatever the input, the key and the time. So after a dead end, no forced step changes the cone, and a run of
//! only such steps is a hang. A dead end is a condition on one world, which the searches seek as they seek the
//! violation of an invariant.
//!
//! | module | job |
//! |---|---|
//! | `watch` | the rules to which this applies, and their waiters along a run |
//! | `cone` | the cone of a rule, and the condition under which an outcome changes it |
//! | `enabling`, `weakening`, `test_points` | remove the inputs and the clock from that condition |
//! | `messages` | tells whether a world is at rest |
//! | `dead_end` | recognises a dead end, and states it as a goal for the searches |
//! | `trail` | recognises a hang that repeats some steps |

#![deny(clippy::wildcard_enum_match_arm)]

mod cone;
mod dead_end;
mod enabling;
mod messages;
mod test_points;
mod trail;
mod watch;
mod weakening;

pub(crate) use dead_end::{DeadEnd, PremiseTime};
pub(crate) use messages::{bring_to_rest, is_at_rest, owed_deliveries};
pub(crate) use trail::{Duties, Trail};
pub(crate) use watch::{WaitWatch, Waiter, WaitingRule};
