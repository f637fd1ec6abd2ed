//! The constructs for which the types of [`ir`](super) have no field.
//!
//! Those types are released and cannot grow, so each such construct is encoded in what they have. Only this module
//! writes and reads an encoding. Other code matches on its enums, so the compiler lists the places that a new one
//! concerns.
//!
//! | construct | encoding | why nothing that a user writes looks like it |
//! |---|---|---|
//! | a Rust type | the last line of the type's documentation | [`TypeOrigin::docs`] puts an empty line after a comment that does |
//! | `until` | the rule `reach BOUND.until within BOUND` | no declared name has a dot |
//! | `impossible` | the rule `never COMMAND.OUTCOME` over steps | the same |
//! | `every step` | a test of whether `before` and `after` exist | no other rule may have one |
//! | a machine's `refused` | an exemption from coverage without a reason | `#[allow]` needs a reason |
//! | `by a, b` | one more actor, which is called `a, b` | no declared name has a comma |

#![deny(clippy::wildcard_enum_match_arm)]

mod actors;
mod exemptions;
mod machine;
mod rules;
mod types;

pub use actors::{actor_list_name, actor_names, declared_actors, is_actor_list, permits};
pub use exemptions::{ExemptionOrigin, implicit_refusal};
pub use machine::{ADDED_KEY_DOCS, has_added_key, is_implicit_refusal, is_machine};
pub use rules::{
    RuleOrigin, StepOrigin, certain_existence, every_step_condition, forbids_outcome, impossible_rule, until_name,
};
pub use types::TypeOrigin;
