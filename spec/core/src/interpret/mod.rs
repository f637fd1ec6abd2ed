//! The reference interpreter: the meaning of a declaration.
//!
//! The checker compares the generated code with this interpreter. The interpreter therefore shares no code with the
//! macro, and it does not use the results of the static analysis ([`Command::answers`](crate::ir::Command::answers),
//! [`Entity::facts`](crate::ir::Entity::facts)), which the checker verifies as well.
//!
//! ```text
//! domain: bound -> commands        step: world, command, input -> outcome, row change, event, error
//! view:   world -> view rows       fold: row, event -> row        wire: JSON <-> rows, commands, replies
//! ```

mod arithmetic;
mod domain;
mod effect;
mod error;
mod eval;
mod first_worlds;
mod fold;
mod lists;
mod messages;
mod range;
mod related_changes;
mod step;
mod time;
mod value;
mod variants;
mod view;
pub mod wire;
mod world;

pub use crate::deliveries::deliveries;
pub use domain::{CommandFactors, Factor, command_count, commands, factors, inputs};
pub use error::{EvalError, FoldError};
pub use eval::Scope;
pub use first_worlds::{first_rows, first_worlds};
pub use fold::{event_key, fold, fold_kept, not_carried};
pub use messages::{can_be_sent, declared_input, is_owed, is_repeat};
pub use messages::{
    has_transactions, has_uncounted_copies, held_back_by, is_in_transaction, misses_answer, restarts_delay,
};
pub use range::admits;
pub use step::{OtherChange, RowChange, RowEvent, StepResult, apply, step, step_at, step_by, step_by_at};
pub use time::due_at;
pub use value::{Input, Row, Value};
pub use variants::canonical_input;
pub use view::{query_rows, view_rows, view_rows_at};
pub use world::World;
