//! The constructs of the language, as far as tests tell them apart.

use std::collections::BTreeSet;

macro_rules! constructs {
    ($($(#[$docs:meta])* $name:ident $(needs $($need:ident),+)?;)*) => {
        /// Something that a declaration can have.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Construct {
            $($(#[$docs])* $name,)*
        }

        impl Construct {
            /// All constructs. Each comes after those that it needs.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// The constructs without which the generator does not write this one.
            #[must_use]
            pub fn needs(self) -> &'static [Self] {
                match self {
                    $(Self::$name => &[$($(Self::$need),+)?],)*
                }
            }
        }
    };
}

constructs! {
    /// An outcome that deletes a row.
    Deletion;
    /// `resettable`.
    Resettable;
    /// A group of states.
    StateGroups;
    /// A stored optional value.
    Optionals;
    /// A stored Boolean, variant or text.
    Scalars;
    /// A stored record or JSON value.
    Documents;
    /// Stored numbers whose type has far more values than the bound.
    WideNumbers;
    /// A number that a command computes with `+`, `-`, `*`, `/`, `%`, `min` or `max`.
    Arithmetic;
    /// A stored list or set.
    Lists;
    /// A stored `ref`.
    References;
    /// A key that is a record.
    RecordKeys;
    /// `supplied ... isolates`.
    Tenants needs RecordKeys;
    /// Something that tells one key from another: a constant key, the order of keys, or a number computed from one.
    DistinctKeys;
    /// A command that reads or changes rows which it does not address.
    RelatedRows;
    /// `also`.
    Also needs RelatedRows;
    /// A row that `also` creates with a computed key, which the bound may lack.
    ComputedKeys needs Also, DistinctKeys;
    /// A row that is named by a record which is built of its fields.
    BuiltKeys needs RecordKeys, RelatedRows;
    /// A field that keeps the total of other rows. Rules about it are true, but not inductive.
    Totals needs Also, References, Arithmetic, WideNumbers;
    /// A view.
    Views;
    /// A view that is read in pages. With tenants every view is.
    Queries needs Views;
    /// `start` in the bound.
    FirstRows;
    /// `E.late` in the bound, with rules that read `basis`.
    CommandsInFlight;
    /// A command with `reads`.
    Reads;
    /// `now`, and stored instants or durations.
    Time;
    /// A command with `due`.
    Timers needs Time;
    /// The `delay` of a timer.
    TimerDelays needs Timers;
    /// The `skew` of an actor.
    Skew needs Time;
    /// A constant instant before 2028.
    PastDates needs Time;
    /// A guard that searches rows by comparing them with `now`.
    SearchesByTime needs Time, RelatedRows;
    /// An event.
    Events;
    /// A step that emits several events, or one for another row.
    SeveralEvents needs Events;
    /// A command with `from`.
    Messages needs Events;
    /// Several commands that come from one event.
    SeveralReceivers needs Messages;
    /// Rows that emit different events from which commands come.
    SeveralMessages needs Messages;
    /// A command with `from` that can reject its message, which then waits.
    RejectedMessages needs Messages;
    /// The `delay` of a command with `from`.
    MessageDelays needs Messages, Time;
    /// An `outside` block.
    Outside needs Messages;
    /// An `eventually` rule.
    Liveness;
    /// Any other than `all x in E: P leads to Q` under weak fairness of whole commands.
    AdvancedLiveness needs Liveness;
    /// An `internal` event.
    InternalEvents needs Events;
    /// An `unordered` event of the service from which a command comes.
    UnorderedMessages needs Messages;
    /// A row that is created in another state than the only initial one.
    InitialStates;
    /// A newtype of `String` with a range.
    TextLimits;
    /// `len` of a text. Proofs treat it like a question about a list.
    TextLengths needs Lists;
    /// A view that takes a state as a parameter.
    StateParameters needs Queries;
    /// A query with a filter after its index: on the row to which its row refers, on its own, or with `some` or `all`.
    FollowedReferences needs Queries, References, RelatedRows;
    /// A key that is built after `on`.
    BuiltAddresses needs RecordKeys;
    /// A Rust type that is compared or only copied.
    RustTypes;
    /// `also E[key] when`.
    ConditionalAlso needs Also;
    /// `=> impossible`.
    Impossible;
    /// `every step of`.
    EveryStep;
    /// `until` in the bound.
    Until;
    /// `months` or `next`.
    Calendar needs Time;
    /// An outcome that answers both with and without its row, and has values or an `also`. Its part puts every kind of
    /// expression into every position.
    AnswersWithoutRow;
    /// `if`, `match`, a function or an operation on bits.
    RustExpressions;
    /// A stored array or enum with data.
    Composites;
    /// An index into a list, or an edit such as `pop` or `retain`.
    ListOrder needs Lists;
}

impl Construct {
    /// The constructs that are chosen apart from the others, so that they change only the declarations that have them.
    pub(super) const RUST_FORMS: [Self; 3] = [Self::RustExpressions, Self::Composites, Self::ListOrder];

    /// The constructs whose parts come after all others, and draw from their grammar.
    pub(super) const LAST_PARTS: [Self; 2] = [Self::Calendar, Self::AnswersWithoutRow];

    /// The constructs that are edits of a finished outline. They are chosen last, so a new one leaves the rest of each
    /// declaration as it is.
    pub(super) const EDITS: [Self; 13] = [
        Self::InternalEvents,
        Self::UnorderedMessages,
        Self::InitialStates,
        Self::TextLimits,
        Self::TextLengths,
        Self::StateParameters,
        Self::FollowedReferences,
        Self::BuiltAddresses,
        Self::RustTypes,
        Self::ConditionalAlso,
        Self::Impossible,
        Self::EveryStep,
        Self::Until,
    ];

    /// The construct with all that it needs, directly or not.
    pub(super) fn with_needs(self) -> BTreeSet<Self> {
        self.needs().iter().flat_map(|need| need.with_needs()).chain([self]).collect()
    }
}
