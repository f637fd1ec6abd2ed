//! Coverage of cells: triples of command, state (or absence) and outcome.

use crate::report::Coverage;
use crate::steps::Cell;
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, OutcomeId, StateId, System};
use serde::Serialize;

/// The coverage of one cell.
#[derive(Clone, Debug)]
pub struct CellReport {
    /// The entity that the command addresses.
    pub entity: EntityId,
    /// The command.
    pub command: CommandId,
    /// Its outcome.
    pub outcome: OutcomeId,
    /// The state of the row; `None` if there is no row.
    pub place: Option<StateId>,
    /// The coverage status.
    pub seen: CellStatus,
}

/// The coverage status of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CellStatus {
    /// The outcome can answer there, and did.
    Reached,
    /// The outcome can answer there, and did not within the bound.
    NeverReached,
    /// The same, but no path has to reach it. The JSON report does not tell the two apart.
    #[serde(rename = "never_reached")]
    NotRequired,
    /// The outcome cannot answer there, and did not.
    Impossible,
    /// The outcome answered where the declaration excludes it.
    Unforeseen,
}

impl CellStatus {
    /// The status as reports print it.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Reached => "reached",
            Self::NeverReached => "never reached",
            Self::NotRequired => "not required",
            Self::Impossible => "impossible",
            Self::Unforeseen => "unforeseen",
        }
    }

    fn new(cell: Cell, is_possible: bool, coverage: &Coverage) -> Self {
        match (is_possible, coverage.reached.cells.contains(&cell)) {
            (true, true) => Self::Reached,
            (true, false) if coverage.excused_cells.contains(&cell) => Self::NotRequired,
            (true, false) => Self::NeverReached,
            (false, false) => Self::Impossible,
            (false, true) => Self::Unforeseen,
        }
    }
}

impl CellReport {
    /// Every outcome of every command in every state, in declared order; absence comes first.
    #[must_use]
    pub fn all(system: &LoweredSystem, coverage: &Coverage) -> Vec<Self> {
        let system = system.as_declared();
        let mut all = Vec::new();
        for (index, command) in system.commands.iter().enumerate() {
            let id = CommandId(index);
            let entity = command.entity;
            for outcome in command.outcome_ids() {
                for place in std::iter::once(None).chain(system.entity(entity).state_ids().map(Some)) {
                    let is_possible = command.answers.at(place).contains(&outcome);
                    let seen = CellStatus::new((id, place, outcome), is_possible, coverage);
                    all.push(Self { entity, command: id, outcome, place, seen });
                }
            }
        }
        all
    }

    /// The name of the state, or `absent`.
    #[must_use]
    pub fn place_name<'s>(&self, system: &'s System) -> &'s str {
        self.place.map_or("absent", |state| system.entity(self.entity).state(state).name.as_str())
    }
}
