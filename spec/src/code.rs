//! Stable codes for all errors and lints, with the explanations that `selvedge explain` prints.

use std::fmt;

macro_rules! codes {
    ($($(#[$attribute:meta])* $variant:ident = $name:literal, $allowable:literal, $page:literal;)*) => {
        /// A stable code. Lints can be allowed with a reason, errors cannot.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Code {$(
            #[doc = $page]
            $variant,
        )*}

        impl Code {
            /// All codes, in the order of `docs/reference/errors.md`.
            pub const ALL: &[Self] = &[$(Self::$variant),*];

            /// The code as it is printed and as it is written in `#[allow(...)]`.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$variant => $name),* }
            }

            /// True if `#[allow(code, reason = "...")]` suppresses it.
            #[must_use]
            pub fn is_allowable(self) -> bool {
                match self { $(Self::$variant => $allowable),* }
            }

            /// The explanation: the reason for the error and the remedy.
            #[must_use]
            pub fn page(self) -> &'static str {
                match self { $(Self::$variant => $page),* }
            }
        }
    };
}

codes! {
    Syntax = "syntax", false,
        "The text does not follow the grammar. The message names the expected and the found token. `docs/reference/language.md` contains the grammar.";
    NestingTooDeep = "nesting_too_deep", false,
        "Brackets are nested more than 128 deep, or a `let` expands to more than 1,000 tokens. The limit prevents a stack overflow in the compiler.";
    UnknownName = "unknown_name", false,
        "The name is not declared. The message suggests a similar name if there is one.";
    DuplicateName = "duplicate_name", false,
        "Two declarations in the same scope have the same name. Rename one of them.";
    ReservedName = "reserved_name", false,
        "The name cannot be a Rust identifier (`self`, `Self`, `super`, `crate`, `_`), or it has a meaning in the language. Choose another name.";
    NameCollision = "name_collision", false,
        "Two declared names, or a declared name and a generated item, result in the same Rust name. Rename the declaration.";
    WireCollision = "wire_collision", false,
        "Two fields, outcomes, moves or states have the same name on the wire. Rename one, or set its wire name with `as`.";
    TypeMismatch = "type_mismatch", false,
        "The value has another type than is required here. A newtype is not interchangeable with its base type.";
    OutOfRange = "out_of_range", false,
        "A computed number may be outside the range of the field or the key that receives it, or may need more than 128 bits. Let an outcome above answer where it is, as the message shows, or compute with newtypes that have a range.";
    RecursiveType = "recursive_type", false,
        "The type contains itself without a list in between, so that it has no finite value. Put a `List` in between.";
    MayBeAbsent = "may_be_absent", false,
        "A value may be absent where one is needed. In a condition, put `... is some &&` before it. For an effect, require `... is some` in the guard.";
    RowMayBeAbsent = "row_may_be_absent", false,
        "A guard reads `self` although the row may not exist. Add an outcome `when absent` before it, or put `present &&` before the condition.";
    AmbiguousPayload = "ambiguous_payload", false,
        "A field of an event or error could take its value from two sources of different types. Write the source: `emit Event { field = input.field }`.";
    TwoReadings = "two_readings", false,
        "A reader could take the text for two things, or it would mean something else in Rust. The help spells out both. Write the one that you mean.";
    MissingPayload = "missing_payload", false,
        "A field of an event or error has the name of no input, key or stored field. Write its value: `emit Event { field = ... }`.";
    FieldUnset = "field_unset", false,
        "The outcome creates a row without a value for a field that is not optional. Set the field in that outcome.";
    BadEffect = "bad_effect", false,
        "The effects of the outcome cannot be combined. An outcome has one of create, move, keep, delete and reject, or only writes fields with set and clear. set and clear go with create and move, and emit and also with everything but reject.";
    OutcomesNotTotal = "outcomes_not_total", false,
        "No outcome answers some input in some state. The message contains an example. Add the missing outcome, or `otherwise`.";
    TooManyCases = "too_many_cases", false,
        "The guards of the command distinguish more than 200,000 cases and depend on each other too much to prove that each case has an outcome. Guards on independent inputs never cause this. The message names the values whose cases multiply. Compare them with fewer constants and with fewer of each other, or split the command.";
    OutcomeShadowed = "outcome_shadowed", false,
        "The outcome can never answer, because earlier outcomes answer every case in which its guard holds. Move it up, or remove it.";
    MoveNotFromHere = "move_not_from_here", false,
        "The outcome can answer in a state from which its move does not start. Restrict its guard (`in {...}`, or `elsewhere` in an outcome before it), or let the move start in that state.";
    WrongPresence = "wrong_presence", false,
        "An outcome that creates a row can answer although the row exists, or an outcome that changes a row can answer although it does not exist. Restrict its guard with `absent` or `present`. `keep` succeeds without a row only if its guard says `absent`.";
    MissingCausation = "missing_causation", false,
        "No outcome uses the move, so the transition can never happen. Use the move in an outcome, or remove it.";
    BadBound = "bad_bound", false,
        "The bound has an empty domain, an entry for an unknown input, or a first row that cannot exist, or it leaves out a command that has to be sent. Give every entry at least one value, and every first row what rows in its state always have.";
    BadMapping = "bad_mapping", false,
        "A `table` item does not fit its entity: a SQL type cannot hold the values of a field, a state or variant has no stored spelling, or two values share a column.";
    BadTimer = "bad_timer", false,
        "A command with `due` has an input besides its key, or its timer reads `now`, other rows or a list. A timer is computed from single values of its row, so that a store finds it in an index and cannot lose it. Keep what it needs in a field.";
    BadTrigger = "bad_trigger", false,
        "A command does not fit its `from` or `reads`. Each input of a command with `from` needs a field of the event with its name and type, and one step emits that event at most once. Each input after `reads` needs such a field in the row. A command has only one of `due`, `from` and `reads`.";
    BadQuery = "bad_query", false,
        "A database cannot give the pages of this view, or a parameter selects nothing. Compare each parameter directly with a field. Read neither `now` nor lists. Reach other rows by a stored reference, or search them with one level of `some` or `all` that requires an equality. Sort by single values that are present, and show them and the key.";
    BadSupplied = "bad_supplied", false,
        "A `supplied` value is optional or no single value, an input with its name has another type, or the server could not fill it in. At most one value `isolates`, and its type is a newtype of `String` or `Int`.";
    BreaksIsolation = "breaks_isolation", false,
        "A command could read or change a row of another tenant. Select rows by `==` on a value that contains the tenant, take every tenant from the input or from a row, and keep no tenant in a row that all tenants share.";
    CrossesBoundary = "crosses_boundary", false,
        "The service uses an item of an `outside` block, or an outside command changes a row of the service or emits one of its events. Outside items exist only for the checker. Let the two sides talk through events and commands with `from`.";
    IdleFairness = "idle_fairness", false,
        "A liveness rule assumes fairness of a command or outcome that never changes a row, or of a command with `from`, which is always fair. Such an assumption has no effect. Name the command that makes progress.";
    NoWayBack = "no_way_back", false,
        "The entity is `resettable`, but no moves lead from one of its states back to the initial one. Declare such a move, or declare the state `final`.";
    NoBasis = "no_basis", false,
        "A rule with `every step of` reads `basis`. It also judges the steps without a row, and these have no basis. Remove `every`.";
    UnknownLint = "unknown_lint", false,
        "`#[allow(...)]` contains an unknown code or the code of an error, gives no reason, or suppresses nothing.";
    UnreachableState = "unreachable_state", true,
        "No row can be in the state: no outcome creates a row in it or uses a move that leads to it.";
    DeadEndState = "dead_end_state", true,
        "No move leaves the state, and it is not declared `final`. Declare it `final` if that is intended.";
    FieldNeverWritten = "field_never_written", true,
        "No outcome sets the field, so it is always absent.";
    UnusedType = "unused_type", true,
        "Nothing in the system uses the type. Remove it, or allow the lint if other programs use the type.";
    UnusedActor = "unused_actor", true,
        "No command or view has the actor in its `by` clause.";
    EventNeverEmitted = "event_never_emitted", true,
        "No outcome emits the event.";
    ErrorNeverReported = "error_never_reported", true,
        "No outcome reports the error.";
    HiddenGuardField = "hidden_guard_field", true,
        "A guard reads a field that no view of the entity shows, so that clients cannot predict the outcome.";
    HiddenFieldInReply = "hidden_field_in_reply", true,
        "An event or an error takes its value from a stored field, and no view shows that field to the actor of the command. A service would give it to that caller in the reply. Remove it, show the field in a view, or declare the event `internal`. The `allow` can stand before the field of the event or error, before the whole of it, or before a context that is never served.";
    CommandWithoutActor = "command_without_actor", true,
        "The command has no `by`, although another command or a view has one. So every caller may send it, even one without a role. Commands with `due` or `from` need none, because no caller can send them, and their `by` demands none of the others. The `allow` can stand before the command, or before a context that is never served.";
    EndlessEvents = "endless_events", true,
        "Each accepted delivery of an event leads to its own emission again, so the messages never end. Let an outcome of the cycle accept without emitting, or send the next round with a `due`.";
    NoIsolation = "no_isolation", true,
        "The declaration has `supplied` values, and none `isolates`. So only guards and the conditions of views keep a caller from the rows of another.";
    SharedRows = "shared_rows", true,
        "The key of the entity does not contain the value that `isolates`. So all tenants read the same rows, and change them with the same commands.";
    MonthDrift = "month_drift", true,
        "An outcome adds months to a field and stores the result there. The 31st then becomes the 28th in February, and stays so. Keep the first instant and a count, and compute `months(self.anchor, self.count)`.";
    SkippedDeletion = "skipped_deletion", true,
        "A rule with `step of` reads `after`, so it skips a step that deletes its row. The row can then be created anew, with any values. Write `every step of` if the rule should judge deletions. Allow the lint if it speaks only of rows that remain.";
    SkippedCreation = "skipped_creation", true,
        "A rule with `step of` reads `before`, so it skips a step that creates its row. Here such a step breaks the condition, or has an input that the rule reads. Write `every step of` if the rule should judge creations. Allow the lint if it speaks only of rows that exist already.";
}

impl Code {
    /// Finds a code by its name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|code| code.name() == name)
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
