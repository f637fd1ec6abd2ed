//! The table of the language: each kind of expression in each position.
//!
//! The cells of a declaration are read from its checked form, so they do not depend on what the generator means to write.

macro_rules! listed_enum {
    ($(#[$docs:meta])* $name:ident { $($(#[$variant_docs:meta])* $variant:ident,)* }) => {
        $(#[$docs])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum $name {
            $($(#[$variant_docs])* $variant,)*
        }

        impl $name {
            /// All variants.
            pub const ALL: &[Self] = &[$(Self::$variant),*];
        }
    };
}

mod kind;
mod survey;

pub use kind::Kind;

listed_enum! {
    /// Where an expression stands, alone or within another.
    Position {
        /// The guard of an outcome.
        Guard,
        /// A `let` that an outcome uses.
        Let,
        /// The value of a field, also of another row.
        Set,
        /// A value in an event or an error.
        Payload,
        /// The condition of `also E[key] when`.
        AlsoWhen,
        /// The condition of `also each`.
        AlsoEach,
        /// The condition of a view.
        View,
        /// A condition of a rule.
        Rule,
    }
}

listed_enum! {
    /// What surrounds a position.
    Setting {
        /// A context: a view, a rule, or an outcome that can answer with its row.
        WithRow,
        /// An outcome of a context that can answer without its row.
        WithoutRow,
        /// A machine.
        Machine,
    }
}

/// A cell of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cell {
    /// The kind of expression.
    pub kind: Kind,
    /// Its position.
    pub position: Position,
    /// The surroundings of that.
    pub setting: Setting,
}

impl Cell {
    /// Returns true if the language allows the cell.
    #[must_use]
    pub fn is_legal(self) -> bool {
        let Self { kind, position, setting } = self;
        let is_in_command = !matches!(position, Position::View | Position::Rule);

        let fits_position = match kind {
            Kind::Gone => position == Position::Rule,
            Kind::RecordValue | Kind::ListValue | Kind::NoValue => {
                matches!(position, Position::Set | Position::Payload)
            }
            _ => true,
        };
        let fits_setting = match (setting, position) {
            (Setting::WithRow, _) => true,
            (Setting::WithoutRow, _) => is_in_command,
            (Setting::Machine, Position::Guard) => !kind.relates_rows(),
            // A value can test the addressed row only within a number over rows.
            (Setting::Machine, Position::Set) => {
                !kind.relates_rows() && !matches!(kind, Kind::OwnState | Kind::OwnPresence)
            }
            (Setting::Machine, _) => !is_in_command,
        };
        fits_position && fits_setting
    }
}
