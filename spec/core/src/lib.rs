//! The checked declaration and its interpreter: the parts of `selvedge-spec` that run in every step of a search.
//!
//! Use them through that crate. Only its paths are stable.

#[cfg(feature = "interpreter")]
mod deliveries;
#[cfg(feature = "interpreter")]
pub mod interpret;
pub mod ir;
#[cfg(feature = "interpreter")]
#[doc(hidden)]
mod places;
#[cfg(feature = "interpreter")]
mod proof_scope;
mod sort;
#[cfg(feature = "interpreter")]
mod values;

/// Items for the other crates of Selvedge. They may change in any release.
#[doc(hidden)]
pub mod internal {
    #[cfg(feature = "interpreter")]
    pub use crate::deliveries::deliveries;
    pub use crate::ir::aggregate::Aggregate;
    pub use crate::ir::binders::{Binder, PathRoots};
    pub use crate::ir::bound_size::{Oversize, single_values, values_in};
    pub use crate::ir::build::{all, any, compare, compute, implies, not};
    pub use crate::ir::clock_start::names_time_beyond_clock;
    pub use crate::ir::command::{declared_paths, key_sources, sends_message, with_built_key};
    pub use crate::ir::constants::{constants_in, outcome_conditions, rule_conditions};
    pub use crate::ir::influence::{add_fields, influencing_fields, operands};
    pub use crate::ir::known_type::{KnownType, is_narrowed_integer, rust_integer_range};
    pub use crate::ir::lifecycle::{entered_state, initial_names};
    pub use crate::ir::records::RecordComparison;
    pub use crate::ir::rust_type::{Entering, Legality};
    pub use crate::ir::text::{Lengths, made_up};
    pub use crate::ir::time::{CLOCK_END, timestamps_of_max};
    pub use crate::ir::types::range;
    #[cfg(feature = "interpreter")]
    pub use crate::proof_scope::{behaviour_reads_elements, has_list_operations, searched_condition};
    pub use crate::sort::{inserted, sort, sort_by, sort_by_key};

    /// The numbered places of all values in rows and inputs.
    #[cfg(feature = "interpreter")]
    pub mod places {
        pub use crate::places::{
            EXAMPLE_INSTANT, FlatValues, MAX_PLACES, NOT_SEARCHED, PRESENT, PerPlace, PlaceId, PlaceRange, SECOND,
            ValuePlace, ValuePlaces, ValueSort, is_within, number, sort_of,
        };
    }

    /// The maker of values.
    #[cfg(feature = "interpreter")]
    pub mod values {
        pub use crate::values::{
            Doubt, Supply, different, doubts, legible, nth, number_of_part, sample, simplest, text,
        };
    }

    /// Gives a command a last outcome that [stands for no step](crate::ir::Command::lacks_message).
    pub fn add_idle_outcome(command: &mut crate::ir::Command) {
        command.restrict_to(&crate::ir::Expr::All(Vec::new()));
    }

    /// The length at which `PostgreSQL` cuts names.
    pub const MOST_NAME_BYTES: usize = 63;
}
