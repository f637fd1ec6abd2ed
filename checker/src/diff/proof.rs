//! Shows that a condition holds in no world that one of the declarations reaches.
//!
//! A proof covers more than those worlds: any number of rows, with any values that their types and the facts of their
//! states allow. The facts are those of one declaration, so each question is asked for both.
//!
//! The condition is split by the state of the addressed row. For `in Paid && payer is none`, every state but `Paid` makes
//! it false at once. If `Paid` has the fact that `payer` is present, the analysis of guards excludes that case too. Z3
//! gets only the cases that are left.

use super::logic::{FALSE, in_state};
use super::observe::entity_named;
use super::{DiffDeadline, Versions};
use selvedge_engine::unbounded::{ConditionSolver, Satisfiability};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr, Fact, Facts, Field, Known, Presence, System, TypeKind};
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

    /// A condition that can read any one row of an entity as `self`.
    pub(super) fn about_row(old: &System, entity: EntityId, condition: Expr) -> Self {
        let key = old.entity(entity).key.clone();
        let command = ir::Command {
            name: key.name.clone(),
            docs: String::new(),
            inputs: vec![key],
            entity,
            key_input: 0,
            key_parts: Vec::new(),
            actor: None,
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
        let mut systems = vec![versions.old.clone(), with_new_facts(versions)];
        systems.dedup_by(|first, second| {
            first.entities.iter().zip(&second.entities).all(|(first, second)| first.facts == second.facts)
        });
        Self { systems, deadline, solver: None }
    }

    pub(super) fn answer(&mut self, ScopedCondition { command, condition }: &ScopedCondition) -> ProofResult {
        if *condition == FALSE {
            return ProofResult::Never(ProofMeans::NormalForm);
        }

        let DiffDeadline { options, started } = self.deadline;
        let mut method = ProofMeans::Guards;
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

            method = ProofMeans::Solver;
            let answer = match self.solver.get_or_insert_with(|| ConditionSolver::start(options, started)) {
                Ok(solver) => solver.satisfiability(system, command, &Expr::Any(open)),
                Err(cause) => Err(cause.clone()),
            };
            match answer {
                Ok(Satisfiability::Never) => {}
                Ok(Satisfiability::Possible(values)) => return ProofResult::Possible(values),
                Err(cause) => return ProofResult::Unknown(cause),
            }
        }

        ProofResult::Never(method)
    }
}

/// Splits a condition by the state of the addressed row and by its alternatives, which keeps the cases few. Returns the
/// parts that the analysis of guards does not exclude.
fn open_cases(system: &System, command: &ir::Command, condition: &Expr, deadline: DiffDeadline<'_>) -> Vec<Expr> {
    let entity = system.entity(command.entity);
    let states = entity.state_ids().filter(|state| entity.facts[state.0].is_some());
    let mut open = Vec::new();
    for place in std::iter::once(None).chain(states.map(Some)) {
        let is_there =
            place.map_or(Expr::Exists(ir::Root::Row, false), |state| Expr::In(ir::Root::Row, [state].into()));
        let alternatives = match in_state(condition, place) {
            Expr::Any(parts) => parts,
            single => vec![single],
        };
        for guard in alternatives.into_iter().filter(|guard| *guard != FALSE) {
            if deadline.stop().is_some() || guard_may_hold(system, command, place, &guard) {
                open.push(Expr::All(vec![is_there.clone(), guard]));
            }
        }
    }
    open
}

/// The old declaration with the facts that hold in the worlds of the new one.
fn with_new_facts(versions @ Versions { old, new }: Versions<'_>) -> System {
    let mut system = old.clone();
    for entity in &mut system.entities {
        let Some(source) = entity_named(new, entity.name.as_str()).map(|id| new.entity(id)) else { continue };
        for (state, facts) in entity.states.iter().zip(&mut entity.facts) {
            let index = source.states.iter().position(|other| other.wire == state.wire);
            let known = index.and_then(|index| source.facts[index].as_ref());
            *facts = known
                .map(|known| Facts { fields: restated_facts(versions, &entity.fields, &source.fields, &known.fields) });
        }
    }
    system
}

/// Restates the facts about new fields for the old fields with the same names on the wire.
fn restated_facts(versions: Versions<'_>, old: &[Field], new: &[Field], facts: &[Fact]) -> Vec<Fact> {
    old.iter().map(|field| restated_fact(versions, field, new, facts)).collect()
}

/// Restates the fact of one old field. What cannot be restated becomes unknown, which only adds worlds.
fn restated_fact(versions: Versions<'_>, field: &Field, new: &[Field], facts: &[Fact]) -> Fact {
    let declared = if field.optional { Presence::Either } else { Presence::Present };
    let Some(index) = new.iter().position(|other| other.wire == field.wire) else {
        return Fact { presence: declared, value: Known::Any };
    };

    let kinds = (versions.old.underlying_kind(&field.ty), versions.new.underlying_kind(&new[index].ty));
    let is_same_base = versions.old.underlying_type(&field.ty) == versions.new.underlying_type(&new[index].ty);
    let value = match (&facts[index].value, kinds) {
        (Known::Enum(known), (Some(TypeKind::Enum(old)), Some(TypeKind::Enum(new)))) => {
            let is_known = |index: &usize| known.iter().any(|known| new[*known].0.text == old[*index].0.text);
            Known::Enum((0..old.len()).filter(is_known).collect())
        }
        (Known::Record(facts), (Some(TypeKind::Record(old)), Some(TypeKind::Record(new)))) => {
            Known::Record(restated_facts(versions, old, new, facts))
        }
        (known @ (Known::Bool(_) | Known::Int(_)), _) if is_same_base => known.clone(),
        _ => Known::Any,
    };
    Fact { presence: if field.optional { facts[index].presence } else { declared }, value }
}
