//! Bounds that the checker adds to a declaration, and what a search within one shows beyond it.
//!
//! A *derived* bound is one that a user could declare, such as `bound derived { Seat: 2; }`. Each of
//! its runs is a real run, so its paths count. That a rule holds in it proves nothing, except as `exhaustive` explains.
//!
//! | module | job |
//! |---|---|
//! | `of_runs`, `example_runs`, `domains`, `counters` | bounds for liveness rules, with the values of random runs |
//! | `stuck_runs` | tells whether a row that makes no progress may do so only because of a bound, also a declared one |
//! | `exhaustive` | tells whether a bound has every run of a row |
//! | `results` | takes the paths and the proofs from a search within a bound |
//! | `default` | the bound for tools that need one |

mod counters;
mod default;
mod domains;
mod example_runs;
mod exhaustive;
mod of_runs;
mod results;
mod stuck_runs;

pub(crate) use counters::endless_counters;
pub use default::with_derived_bound;
pub(crate) use of_runs::{bounds_of_rule, joint_bounds};
pub(crate) use results::{take_paths, take_proofs};
pub(crate) use stuck_runs::withdraw_stuck_runs;

use crate::declaration::Declaration;
use crate::entity_reads::EntityReads;
use crate::evidence::{Evidence, Setting};
use crate::ledger::BoundResult;
use exhaustive::has_every_run;
use selvedge_report::declaration::{with_bound, with_system};
use selvedge_spec::BoundSketch;
use selvedge_spec::ir::{Bound, EntityId, Expr, Name, Rule, RuleBody, RuleKind, RuleOrigin, System, Type};
use selvedge_spec::print::Printer;
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

/// The maximum number of rows of an entity in a bound whose values the analysis derives.
pub(crate) const MAX_SMALL_ROWS: u8 = 3;

/// A bound for liveness rules that the analysis has yet to complete. Most are never searched.
#[derive(PartialEq)]
pub(crate) struct PlannedBound {
    sketch: BoundSketch,
    /// The condition at which clients stop sending the commands that are not fair.
    last_world: Option<Expr>,
}

impl PlannedBound {
    pub(crate) fn bound(&self, setting: &Setting<'_>) -> Option<DerivedBound> {
        let mut derived = DerivedBound::new(setting, self.sketch.clone())?;
        let Some(clients_stop) = &self.last_world else { return Some(derived) };

        // Clients stop at the `until` of a bound. A rule says that some run gets there.
        let mut system = System::clone(&derived.declaration.system);
        derived.clients_stop = Some(clients_stop.clone());
        system.rules.push(Rule {
            name: Name { text: Rule::until_name(&derived.bound().name), at: system.name.at },
            docs: String::new(),
            origin: RuleOrigin::Until,
            kind: RuleKind::Reach,
            within: vec![system.bounds.len() - 1],
            body: RuleBody::World(clients_stop.clone()),
        });
        derived.declaration = with_system(&derived.declaration, system.with_messages());
        Some(derived)
    }
}

/// A bound, and the declaration that has it as its last.
pub(crate) struct DerivedBound {
    sketch: BoundSketch,
    /// The condition of its `until`.
    clients_stop: Option<Expr>,
    pub(crate) declaration: Declaration,
}

impl DerivedBound {
    /// Adds a bound with the delays and skews that the check assumes. Returns `None` if the analysis refuses it, or if
    /// the check assumes first rows, which need the keys of their own bound.
    fn new(setting: &Setting<'_>, sketch: BoundSketch) -> Option<Self> {
        if setting.bound.is_some_and(|bound| !bound.start.is_empty()) {
            return None;
        }

        let mut name = "derived".to_owned();
        while setting.declared_system.bounds.iter().any(|bound| bound.name.text == name) {
            name.push('_');
        }
        let declaration = with_bound(setting.declaration, &name, &sketch, setting.bound)?;
        Some(Self { sketch, clients_stop: None, declaration })
    }

    pub(crate) fn bound(&self) -> &Bound {
        self.declaration.lowered.bounds.last().expect("one was added")
    }

    /// Returns the text of the bound.
    pub(crate) fn text(&self) -> String {
        bound_text(self.bound().name.as_str(), &self.entries_with_until())
    }

    /// Returns the entries with which a declared bound repeats a search; `None` if they would lack the
    /// delays and skews that it has assumed.
    pub(crate) fn entries_to_declare(&self, result: &BoundResult) -> Option<String> {
        let Bound { name, delay, skew, .. } = self.bound();
        if delay.iter().any(Option::is_some) || skew.iter().any(|skew| *skew != 0) {
            return None;
        }

        // A declared `until` must be reached.
        let is_reached = result.answer(&Rule::until_name(name)).is_some_and(|answer| answer.path.is_some());
        Some(if is_reached { self.entries_with_until() } else { self.sketch.text(&self.declaration.system) })
    }

    fn entries_with_until(&self) -> String {
        let system = &self.declaration.system;
        let entries = self.sketch.text(system);
        match &self.clients_stop {
            Some(end) => format!("{entries} until {};", Printer::new(system).expr(end)),
            None => entries,
        }
    }

    /// Returns true if a complete search of the bound proves the rules about single rows.
    pub(crate) fn has_every_run(&self) -> bool {
        has_every_run(&self.declaration.lowered, self.bound())
    }
}

/// Writes the declaration of a bound.
pub(crate) fn bound_text(name: &str, entries: &str) -> String {
    if entries.is_empty() { format!("bound {name} {{}}") } else { format!("bound {name} {{ {entries} }}") }
}

/// Returns a bound with this many rows of the entities that matter to the open rules. The analysis derives the rest.
pub(crate) fn small_bound(evidence: &Evidence<'_>, rows: u8) -> Option<DerivedBound> {
    let with_rows = |entities: &[EntityId]| {
        DerivedBound::new(evidence.setting, BoundSketch::with_rows(entities.iter().copied(), rows))
    };
    // An entity without an entry gets as few keys as its type allows.
    if rows == 1 {
        return with_rows(&[]);
    }

    // The type of a key may have fewer values.
    let mut entities = Vec::from_iter(contending_entities(evidence));
    entities.retain(|entity| with_rows(&[*entity]).is_some());
    if entities.is_empty() { None } else { with_rows(&entities) }
}

/// Lists the entities that get several rows: those that the undecided rules read, without the targets of their
/// references. Two bookings get in each other's way if they refer to the same seat, so one seat is enough.
fn contending_entities(evidence: &Evidence<'_>) -> BTreeSet<EntityId> {
    let system = evidence.setting.declared_system;
    let read = read_by_undecided_rules(evidence);
    let refers = |from: EntityId, to| from != to && system.entity(from).fields.iter().any(|it| it.ty == Type::Ref(to));
    let is_referred_to = |to: EntityId| read.iter().any(|from| refers(*from, to));
    read.iter().copied().filter(|entity| !is_referred_to(*entity)).collect()
}

fn read_by_undecided_rules(evidence: &Evidence<'_>) -> BTreeSet<EntityId> {
    let system = evidence.setting.declared_system;
    let mut reads = EntityReads::default();
    for (index, rule) in system.rules.iter().enumerate() {
        match &rule.body {
            RuleBody::Run(body) if evidence.open().is_liveness(index) => {
                reads.0.extend(body.entity);
                body.conditions().for_each(|condition| reads.expr(condition));
            }
            RuleBody::Step(body) if evidence.open().is_safety(index) => {
                reads.0.insert(body.entity);
            }
            _ => {}
        }
        if evidence.open().is_safety(index) {
            searched_condition(rule).into_iter().for_each(|condition| reads.expr(condition));
        }
    }
    reads.0
}
