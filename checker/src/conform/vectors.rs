//! Test vectors: for every cell and every boundary of a guard, a command with the rows before it and the expected
//! result. A *cell* is an outcome of a command in one state of its row, or without a row.
//!
//! Steps of one cell are in the same *class* if their guards were evaluated alike. There are two vectors for each
//! class: one with the fewest fields and one with the most. The second detects an implementation that changes fields
//! which the outcome must preserve.

use super::instants::TimedStep;
use super::related_rows;
use super::single_row::SingleRowSearch;
use selvedge_report::report::{Demands, instant_text};
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Input, Row, StepResult, World};
use selvedge_spec::ir::{CommandId, OutcomeId, StateId, System};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

/// A test vector.
#[derive(Clone, Debug)]
pub struct Vector {
    /// Its number, from 1.
    pub number: usize,
    /// The command.
    pub command: CommandId,
    /// Its input.
    pub input: Input,
    /// The instant of the command in milliseconds since 1970, if the declaration reads the clock.
    pub now: Option<i64>,
    /// All rows before the command.
    pub world: World,
    /// The expected step.
    pub step: StepResult,
}

/// The vectors of a system.
#[derive(Clone, Debug)]
pub struct Vectors {
    /// The vectors, ordered by command, state and outcome.
    pub all: Vec<Vector>,
    /// Cells without a vector.
    pub missing: Vec<Missing>,
}

/// A cell without a vector.
#[derive(Clone, Debug)]
pub struct Missing {
    /// Its command.
    pub command: CommandId,
    /// The cell and the reason.
    pub words: String,
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words)
    }
}

impl Vector {
    /// The addressed row before the command, if there is one.
    #[must_use]
    pub fn before(&self) -> Option<&Row> {
        self.world.row(self.step.entity, &self.step.key)
    }

    /// All rows after the command.
    #[must_use]
    pub fn after(&self) -> World {
        let mut after = self.world.clone();
        interpret::apply(&mut after, &self.step);
        after
    }

    /// The expected reply.
    #[must_use]
    pub fn reply(&self) -> Reply {
        Reply::from_step(self.command, &self.step)
    }

    /// The cell: `RecordCheck.running in Pending`, `ApplyLoomAgent.created where absent`.
    #[must_use]
    pub fn cell(&self, system: &System) -> String {
        cell(system, self.command, self.before().map(|row| row.state), self.step.outcome)
    }

    /// The request that is sent to an implementation.
    #[must_use]
    pub fn question(&self, system: &System) -> Json {
        let mut question = json!({
            "id": self.number,
            "rows": rows(system, &self.world),
            "command": wire::encode_command(system, self.command, &self.input),
        });
        if let Some(now) = self.now {
            question["now"] = instant_text(now).into();
        }
        question
    }

    /// The request with its cell and the expected answer, for an export.
    #[must_use]
    pub fn exported(&self, system: &System) -> Json {
        let mut vector = self.question(system);
        vector["cell"] = self.cell(system).into();
        vector["expected"] = json!({
            "reply": wire::encode_reply(system, &self.reply()),
            "rows": rows(system, &self.after()),
        });
        vector
    }
}

/// All rows as JSON, ordered by entity and identity.
fn rows(system: &System, world: &World) -> Json {
    let row = |(entity, row)| json!({ "entity": system.entity(entity).name.text, "row": wire::encode_row(system, entity, row) });
    world.all_rows().map(row).collect()
}

fn cell(system: &System, command: CommandId, place: Option<StateId>, outcome: OutcomeId) -> String {
    let command = system.command(command);
    let entity = system.entity(command.entity);
    let place = place.map_or("where absent".to_owned(), |state| format!("in {}", entity.state(state).name));
    format!("{}.{} {place}", command.name, command.outcome(outcome).name)
}

/// All vectors as JSON lines.
#[must_use]
pub(crate) fn lines(system: &System, vectors: &Vectors) -> String {
    vectors.all.iter().map(|vector| format!("{}\n", vector.exported(system))).collect()
}

/// The vectors for every command of a service, without its outside items. If rows are related, the bounds provide more of them.
#[must_use]
pub fn vectors(system: &System) -> Vectors {
    let system = &*system.service();
    let mut kept = VectorSet { has_time: system.reads_clock(), found: BTreeMap::new() };
    let oversized = SingleRowSearch::find_vectors(system, &mut kept);
    if system.relates_rows() {
        related_rows::find_vectors(system, &mut kept);
    }
    let missing = kept.missing(system, &oversized);
    // One step can be both vectors of its class, or belong to several classes. It is sent only once.
    let mut seen = BTreeSet::new();
    let all = kept.found.into_values().flat_map(|extremes| [extremes.smallest.vector, extremes.largest.vector]);
    let once =
        all.filter(|vector| seen.insert((vector.command, vector.input.clone(), vector.now, vector.world.clone())));
    Vectors { all: once.enumerate().map(|(index, vector)| Vector { number: index + 1, ..vector }).collect(), missing }
}

/// The equivalence class of a step. Vectors are numbered in the order of their classes.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct StepClass {
    command: CommandId,
    /// The state of the addressed row; `None` if there is no row.
    place: Option<StateId>,
    outcome: OutcomeId,
    /// Numbers that tell the steps of one cell apart: how the guards were evaluated, and then the class of the instant,
    /// such as one millisecond before a comparison with `now` changes its value.
    case: Vec<i64>,
}

/// The vectors found so far.
#[derive(Debug)]
pub(super) struct VectorSet {
    /// True if each vector needs an instant.
    pub(super) has_time: bool,
    found: BTreeMap<StepClass, ExtremeVectors>,
}

/// The two vectors that are kept of a class. They may be equal.
#[derive(Debug)]
struct ExtremeVectors {
    smallest: SizedVector,
    largest: SizedVector,
}

#[derive(Clone, Debug)]
struct SizedVector {
    /// The number of rows and fields before the step.
    size: usize,
    /// Its `number` stays 0 until all vectors are found.
    vector: Vector,
}

impl VectorSet {
    /// Keeps a vector if it is the first of its class, or has the fewest or the most fields. `evaluation` tells how
    /// the guards were evaluated. Its numbers are only compared, so each search has its own way to make them.
    pub(super) fn keep(
        &mut self,
        (command, input): (CommandId, &Input),
        world: &World,
        TimedStep { step, now, instant_class }: TimedStep,
        evaluation: Vec<i64>,
    ) {
        let place = world.row(step.entity, &step.key).map(|row| row.state);
        let class = StepClass { command, place, outcome: step.outcome, case: [evaluation, instant_class].concat() };
        let now = self.has_time.then_some(now);
        let size = size(world);
        let vector = |step| SizedVector {
            size,
            vector: Vector { number: 0, command, input: input.clone(), now, world: world.clone(), step },
        };
        match self.found.get_mut(&class) {
            None => {
                let vector = vector(step);
                self.found.insert(class, ExtremeVectors { smallest: vector.clone(), largest: vector });
            }
            Some(kept) if size < kept.smallest.size => kept.smallest = vector(step),
            Some(kept) if size > kept.largest.size => kept.largest = vector(step),
            Some(_) => {}
        }
    }

    /// The cells without a vector. Only those count that the static analysis has not excluded, which `answers` lists,
    /// and that no rule forbids. `oversized` has the commands with too many inputs to try.
    fn missing(&self, system: &System, oversized: &BTreeSet<CommandId>) -> Vec<Missing> {
        let covered: BTreeSet<_> = self.found.keys().map(|class| (class.command, class.place, class.outcome)).collect();
        let demands = Demands::new(&Arc::new(system.clone()));
        let mut missing = Vec::new();
        for (index, command) in system.commands.iter().enumerate() {
            let id = CommandId(index);
            let places = std::iter::once(None).chain(system.entity(command.entity).state_ids().map(Some));
            let cells =
                places.flat_map(|place| command.answers.at(place).iter().map(move |outcome| (id, place, *outcome)));
            let why = if oversized.contains(&id) { "it has too many inputs to try" } else { "no row was found for it" };
            let unseen = cells.filter(|cell| !covered.contains(cell) && !demands.forbids_cell(*cell));
            missing.extend(unseen.map(|(id, place, outcome)| Missing {
                command: id,
                words: format!("{}: {why}", cell(system, id, place, outcome)),
            }));
        }
        missing
    }
}

/// The number of rows and fields.
fn size(world: &World) -> usize {
    world.all_rows().map(|(_, row)| 1 + row.fields.iter().flatten().count()).sum()
}
