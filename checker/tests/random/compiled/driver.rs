//! Drives the generated code of one declaration with random commands.
//!
//! The dispatcher is compared with the interpreter. All other ways to execute a command are compared with the
//! dispatcher: typed calls, and the execution on only the rows that a database would load. Decoders test the
//! rules about one row as the interpreter does.

use selvedge::storage::{Execution, Persistent, RowChange, Selection, StorageLayout};
use selvedge::{Store, Timestamp, wire};
use selvedge_engine::__private::random_testing::{ExecutedStore, drive_store};
use selvedge_engine::random_testing::Drive;
use selvedge_spec::interpret::{Scope, World, wire::decode_row};
use selvedge_spec::ir::{EntityId, Expr, Rule, RuleBody, RuleKind, System};
use serde::Serialize;
use serde_json::Value;
use std::cell::Cell;

/// The kind of row on which a typed call is made.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Way {
    /// An owned row whose type has its state; for an absent row, the function in `absent` or the constructor.
    Typed,
    /// An owned row in any state.
    AnyState,
    /// A row that is borrowed from the store, with `execute`.
    Borrowed,
}

/// The part of the reply that a typed call shows.
#[derive(Debug, PartialEq)]
pub(crate) enum Answer {
    /// The whole reply.
    Reply(Value),
    /// The text of its error.
    Error(String),
    /// The events of a transition.
    Events(Vec<Value>),
    /// No transition of a machine applies.
    Refused,
}

impl Answer {
    pub(crate) fn of(reply: &impl Serialize) -> Self {
        Self::Reply(wire::to_value(reply).expect("a reply has JSON"))
    }

    pub(crate) fn events<E: Serialize>(events: impl IntoIterator<Item = E>) -> Self {
        Self::Events(events.into_iter().map(|event| wire::to_value(&event).expect("an event has JSON")).collect())
    }

    /// The error of a transition, or of the command that stands for it.
    pub(crate) fn reason(error: &impl ToString) -> Self {
        let text = error.to_string();
        if text.contains("refused") { Self::Refused } else { Self::Error(text) }
    }
}

/// Makes a typed call that changes a store, if there is one for the command and the row. It also gets the reply of the
/// dispatcher, and returns what it has learnt itself with what that reply says.
pub(crate) type TypedCall<S> =
    fn(&mut S, <S as Store>::Command, Timestamp, Way, &<S as Store>::Reply) -> Option<[Answer; 2]>;

/// Looks at a store, a command and its reply.
pub(crate) type Observer<S> = fn(&S, &<S as Store>::Command, &<S as Store>::Reply);

type Rows = Vec<(&'static str, Value)>;

/// Returns the number of typed calls.
pub(crate) fn compare<S: Persistent>(seed: u64, text: &str, call: TypedCall<S>, observe: Observer<S>) -> usize {
    let tokens = selvedge_spec::source::tokens(text).expect("tokens");
    let (system, _) = selvedge_spec::declare(tokens).into_valid().expect("it is valid");
    let _named = NamedOnPanic(seed, text);
    fastrand::seed(seed);

    let typed_calls = Cell::new(0);
    let execute = |store: &mut S, command: S::Command, now| {
        let mut before = store.clone();
        let reply = store.execute(command.clone());
        match fastrand::u8(..10) {
            0 => {
                assert_footprint_suffices(&before, &command, now, store, &reply);
                assert_loading_tests_rules(&system, store);
                observe(store, &command, &reply);
            }
            1..6 => {
                let ways = [Way::Typed, Way::Typed, Way::Typed, Way::AnyState, Way::Borrowed];
                let way = ways[fastrand::usize(..ways.len())];
                if let Some([typed, dispatched]) = call(&mut before, command.clone(), now, way, &reply) {
                    assert_eq!((typed, before.rows()), (dispatched, store.rows()), "{way:?}, {command:?}");
                    typed_calls.set(typed_calls.get() + 1);
                }
            }
            _ => {}
        }
        reply
    };

    let how = Drive { commands: 2_000, life: 100, seed, bound: Some(system.bounds[0].name.text.clone()) };
    if let Err(difference) = drive_store(&system, &how, &mut ExecutedStore { store: S::default(), execute }) {
        panic!("{difference}");
    }
    typed_calls.get()
}

/// Prints the declaration whose code has failed.
struct NamedOnPanic<'a>(u64, &'a str);

impl Drop for NamedOnPanic<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("seed {}:\n{}", self.0, self.1);
        }
    }
}

/// Compares the result of a getter with the JSON of its row.
pub(crate) fn assert_field(got: &impl Serialize, row: &Value, name: &str) {
    assert_eq!(serde_json::to_value(got).expect("a field has JSON"), row[name], "the getter of `{name}`");
}

/// Loads each row, which fails just if the interpreter finds a rule about one row to be false.
fn assert_loading_tests_rules<S: Store>(system: &System, store: &S) {
    for (name, json) in store.rows() {
        let entity = EntityId(system.entities.iter().position(|it| it.name.text == name).expect("an entity"));
        let mut world = World::empty(system);
        world.put(entity, decode_row(system, entity, &json).expect("a row"));

        let is_broken = |rule: &&Rule| {
            let RuleBody::World(claim) = &rule.body else { return false };
            let holds = |part: &Expr| Scope::world(system, &world).holds(part).expect("it has a value");
            matches!(rule.kind, RuleKind::Always | RuleKind::Never)
                && rule.within.is_empty()
                && is_refuted_by_one_row(claim, rule.kind == RuleKind::Always, &holds)
        };
        let broken =
            system.rules.iter().find(is_broken).map(|rule| format!("this row breaks the rule `{}`", rule.name));
        assert_eq!(S::default().load(name, &json).err().map(|error| error.to_string()), broken, "{json}");
        assert_eq!(S::default().load_unchecked(name, &json), Ok(()));
    }
}

/// Returns true if a part that speaks of single rows keeps a claim from having this truth value.
fn is_refuted_by_one_row(claim: &Expr, truth: bool, holds: &dyn Fn(&Expr) -> bool) -> bool {
    match (claim, truth) {
        (Expr::Not(inner), _) => is_refuted_by_one_row(inner, !truth, holds),
        (Expr::All(parts), true) | (Expr::Any(parts), false) => {
            parts.iter().any(|part| is_refuted_by_one_row(part, truth, holds))
        }
        (Expr::Quantified { all, body, .. }, _) => {
            *all == truth && !body.relates_rows() && !body.reads_clock() && holds(claim) != truth
        }
        _ => false,
    }
}

/// Executes a command on only the rows that a database would load for it.
fn assert_footprint_suffices<S: Persistent>(
    before: &S,
    command: &S::Command,
    now: Timestamp,
    after: &S,
    reply: &S::Reply,
) {
    let rows = before.rows();
    let mut execution = Execution::<S>::new(command.clone());
    while let Some(selections) = execution.next_selections() {
        for selection in &selections {
            for row in select(S::LAYOUT, &rows, selection) {
                execution.supply(selection, row).expect("a legal row");
            }
        }
    }
    execution.advance_clock(now);
    let (own_reply, changes) = execution.finish();
    assert_eq!(own_reply, *reply, "the footprint of {command:?} lacks a row");
    assert_changes(S::LAYOUT, rows, changes, &after.rows());
}

fn select(layout: &StorageLayout, rows: &Rows, selection: &Selection) -> Vec<Value> {
    let table = &layout.tables[selection.read.table];
    let states = selection.read.states;
    let is_selected = |row: &Value| {
        (states.is_empty() || states.iter().any(|state| row["state"] == *state))
            && selection.equal.iter().all(|(column, value)| row[table.columns[*column].wire] == *value)
    };
    rows.iter().filter(|(entity, row)| *entity == table.entity && is_selected(row)).map(|it| it.1.clone()).collect()
}

fn assert_changes(layout: &StorageLayout, mut rows: Rows, changes: Vec<RowChange>, after: &Rows) {
    for change in changes {
        let entity = layout.tables[change.table].entity;
        rows.retain(|it| (it.0, Some(&it.1)) != (entity, change.before.as_ref()));
        rows.extend(change.after.map(|row| (entity, row)));
    }
    assert!(rows.len() == after.len() && after.iter().all(|row| rows.contains(row)), "{rows:?} instead of {after:?}");
}
