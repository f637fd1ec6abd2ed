//! Shows that a condition holds in no world that one of the declarations reaches.
//!
//! A proof covers more than those worlds: any number of rows, with any values that their types and the facts of their
//! states allow. The facts are those of one declaration, so each question is asked for both.
//!
//! The condition is split by the state of the addressed row. For `in Paid && payer is none`, every state but `Paid` makes
//! it false at once. If `Paid` has the fact that `payer` is present, the analysis of guards excludes that case too. Z3
//! gets only the cases that are left.

use super::logic::{FALSE, in_state};
use super::restated_facts::with_new_facts;
use super::{DiffDeadline, Versions};
use selvedge_engine::__private::unbounded::{ConditionSolver, Satisfiability};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::build::{all, any};
use selvedge_spec::ir::{EntityId, Expr, System};
use selvedge_spec::{guard_may_hold, ir};

/// A condition in normal form, with the addressed row and the inputs that it can read.
pub(super) struct ScopedCondition {
    command: ir::Command,
    condition: Expr,
}

impl ScopedCondition {
    /// A condition in the scope of an old command's guards.
    pub(super) fn about_command(command: &ir::Command, condition: Expr) -> Self {
        Self { command: ir::Command { outcomes: Vec::new(), ..command.clone() }, condition }
    }

    /// A condition that can read any one row of an entity as `self`. The analysis and Z3 answer only questions about
    /// guards, so this makes up a command whose only input is the key of that row.
    pub(super) fn about_row(old: &System, entity: EntityId, condition: Expr) -> Self {
        let key = old.entity(entity).key.clone();
        let command = ir::Command {
            name: key.name.clone(),
            docs: String::new(),
            written: key.name.clone(),
            derives: Vec::new(),
            is_public: false,
            inputs: vec![key],
            entity,
            key_input: 0,
            key_parts: Vec::new(),
            by: Vec::new(),
            due: None,
            from: None,
            reads: Vec::new(),
            inbox: None,
            outcomes: Vec::new(),
            answers: ir::Answers::default(),
        };
        Self { command, condition }
    }
}

/// The means of a proof, from the cheapest to the most powerful.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ProofMeans {
    NormalForm,
    Guards,
    Solver,
}

pub(super) enum ProofResult {
    /// The condition never holds. This is the most powerful means that the proof needed.
    Never(ProofMeans),
    /// Z3 satisfies the condition with these values of fields, in a world that may be unreachable.
    Possible(Vec<(String, Value)>),
    /// There is no proof, for this reason.
    Unknown(String),
}

pub(super) struct ConditionProver<'a> {
    /// The old declaration with its own facts, and with those of the new one if they differ.
    systems: Vec<System>,
    deadline: DiffDeadline<'a>,
    /// Z3, which is started for the first question that needs it.
    solver: Option<Result<ConditionSolver<'a>, String>>,
}

impl<'a> ConditionProver<'a> {
    pub(super) fn new(versions: Versions<'a>, deadline: DiffDeadline<'a>) -> Self {
        let restated = with_new_facts(versions);
        let has_same_facts =
            versions.old.entities.iter().zip(&restated.entities).all(|(old, new)| old.facts == new.facts);
        let mut systems = vec![versions.old.clone()];
        if !has_same_facts {
            systems.push(restated);
        }
        Self { systems, deadline, solver: None }
    }

    /// Tries to prove that a condition holds in no world. It uses the cheapest means that suffices.
    pub(super) fn answer(&mut self, ScopedCondition { command, condition }: &ScopedCondition) -> ProofResult {
        if *condition == FALSE {
            return ProofResult::Never(ProofMeans::NormalForm);
        }

        let DiffDeadline { options, started } = self.deadline;
        let mut means = ProofMeans::Guards;
        for system in &self.systems {
            let open = open_cases(system, command, condition, self.deadline);
            if let Some(stop) = self.deadline.stop() {
                return ProofResult::Unknown(stop.reason().to_owned());
            }

            if open.is_empty() {
                continue;
            }
            if open.iter().any(Expr::uses_time) {
                return ProofResult::Unknown("Z3 is not asked about conditions that compute with time".to_owned());
            }

            means = ProofMeans::Solver;
            let answer = match self.solver.get_or_insert_with(|| ConditionSolver::start(options, started)) {
                Ok(solver) => solver.satisfiability(system, command, &any(open)),
                Err(cause) => Err(cause.clone()),
            };
            match answer {
                Ok(Satisfiability::Never) => {}
                Ok(Satisfiability::Possible(values)) => return ProofResult::Possible(values),
                Err(cause) => return ProofResult::Unknown(cause),
            }
        }

        ProofResult::Never(means)
    }
}

/// Splits a condition by the state of the addressed row and by its alternatives, which keeps the cases few. Returns the
/// parts that the analysis of guards does not exclude.
fn open_cases(system: &System, command: &ir::Command, condition: &Expr, deadline: DiffDeadline<'_>) -> Vec<Expr> {
    let entity = system.entity(command.entity);
    // A state without facts is one in which no row can be. The place `None` stands for an absent row.
    let states = entity.state_ids().filter(|state| entity.facts[state.0].is_some());
    let mut open = Vec::new();
    for place in std::iter::once(None).chain(states.map(Some)) {
        let is_there =
            place.map_or(Expr::Exists(ir::Root::Row, false), |state| Expr::In(ir::Root::Row, [state].into()));
        let alternatives = match in_state(condition, place) {
            Expr::Any(chain) => chain.parts,
            single => vec![single],
        };
        for guard in alternatives.into_iter().filter(|guard| *guard != FALSE) {
            // Once a limit is reached, the analysis is skipped and the case stays open.
            if deadline.stop().is_some() || guard_may_hold(system, command, place, &guard) {
                open.push(all([is_there.clone(), guard]));
            }
        }
    }
    open
}
