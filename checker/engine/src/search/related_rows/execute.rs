//! Answers a query in one world: executes a command in lock-step with the interpreter, or evaluates a rule.
//!
//! Each execution builds a small state graph of its own, which has one world of the search and its successors. Its
//! steps become [`Transition`]s, and its witnesses become [`RuleFinding`]s with the search's numbers of worlds.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* in a world is its row, if there is one, and
//! the commands in flight to it. A *packed* world has the numbers of these contents as bits, so a transition is cached
//! as the bits that it flips. Wherever the code under check breaks an assumption of the cache, the result is
//! [`Unfit::System`], and the engine starts again without a cache.

use crate::limits::Limits;
use crate::rules::compiled::CompiledRules;
use crate::rules::{Builtin, Evaluation, RuleId, evaluate};
use crate::search::related_rows::identities::{Identities, Identity, IdentitySet, Packed, Unfit, Unpacked};
use crate::search::{Examples, Observation};
use crate::state_graph::{
    Action, ActionExt, CommandIndex, Delivery, InFlightCommand, RuleSet, StateGraph, SystemState, WorldId,
};
use crate::step::Lockstep;
use crate::subject::OpaqueWorld;
use crate::task::Task;
use selvedge_spec::interpret::{self, Scope, World};
use selvedge_spec::ir::{CommandId, Expr, OutcomeId};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The world in which an execution starts, in the graph of that execution.
const ORIGIN: WorldId = 0;

/// An [`Action`] in a form that does not depend on other rows. It sorts as [`Lockstep::actions`] lists actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LocalAction {
    AtOnce(CommandIndex),
    Issued(CommandIndex),
    /// A command, and the index among its copies in flight.
    Late(CommandIndex, usize),
}

impl LocalAction {
    pub(super) fn new(action: Action, in_flight: &[InFlightCommand]) -> Self {
        let command = action.command_index();
        match action.way {
            Delivery::Late(index) => Self::Late(command, index - first_copy(command, in_flight)),
            Delivery::Issued => Self::Issued(command),
            // Of these, only `AtOnce` occurs: this search has no time and no lagging views, and an execution starts in
            // a given world.
            Delivery::AtOnce | Delivery::Start | Delivery::Projected | Delivery::Wait(_) | Delivery::Skewed(_) => {
                Self::AtOnce(command)
            }
        }
    }

    pub(super) fn command(self) -> CommandIndex {
        match self {
            Self::AtOnce(command) | Self::Issued(command) | Self::Late(command, _) => command,
        }
    }

    /// Returns the action in a world with these commands in flight.
    pub(super) fn action(self, in_flight: impl FnOnce() -> Vec<InFlightCommand>) -> Action {
        match self {
            Self::AtOnce(command) => Action::send(command, Delivery::AtOnce),
            Self::Issued(command) => Action::send(command, Delivery::Issued),
            Self::Late(command, copy) => {
                Action::send(command, Delivery::Late(first_copy(command, &in_flight()) + copy))
            }
        }
    }
}

/// Returns the position of a command's first copy among the commands in flight, which are sorted.
fn first_copy(command: CommandIndex, in_flight: &[InFlightCommand]) -> usize {
    in_flight.partition_point(|issued| issued.command_index() < command)
}

/// A step that changes the world.
#[derive(Clone, Debug)]
pub(super) struct Transition {
    /// The bits of the packed world that the step flips.
    pub(super) flipped: Packed,
    pub(super) action: LocalAction,
    /// The outcome that answered, if the step changes a row.
    pub(super) answer: Option<(CommandId, OutcomeId)>,
}

/// The contribution of some queries to the report in one world: their number of steps, and the rules that they exercise.
#[derive(Clone, Debug)]
pub(super) struct QueryTally {
    pub(super) steps: u64,
    pub(super) exercised: RuleSet,
}

impl QueryTally {
    #[inline]
    pub(super) fn new(rules: &CompiledRules) -> Self {
        Self { steps: 0, exercised: RuleSet::new(rules.count) }
    }

    #[inline]
    pub(super) fn add(&mut self, other: &Self) {
        self.steps += other.steps;
        self.exercised.extend(&other.exercised);
    }
}

/// The result of a command in one world, apart from its transitions and findings.
pub(super) struct CommandSummary {
    pub(super) tally: QueryTally,
    /// The identities that the command may change; `None` if no outcome answers. Any other row exercises
    /// `others_untouched`.
    pub(super) touched: Option<IdentitySet>,
}

/// A rule and a kind of finding. The search keeps the nearest finding for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FindingKey {
    pub(super) rule: RuleId,
    /// True if the rule cannot be evaluated at the witness; false if the witness decides it.
    pub(super) is_error: bool,
}

/// A witness that decides a rule, or at which the rule cannot be evaluated. Nearer witnesses sort first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RuleFinding {
    /// The world in which the query was answered.
    pub(super) world: WorldId,
    pub(super) witness: WitnessAt,
    pub(super) detail: String,
}

/// The place of a witness, seen from the world of its [`RuleFinding`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum WitnessAt {
    /// That world itself.
    World,
    /// A step from that world, or the world `after` the step if that is given.
    Step { action: LocalAction, after: Option<Packed> },
}

impl WitnessAt {
    pub(super) fn action(&self) -> Option<LocalAction> {
        match self {
            Self::World => None,
            Self::Step { action, .. } => Some(*action),
        }
    }
}

/// A successor in the graph of one execution.
struct LocalSuccessor {
    /// The first step that leads to it.
    action: LocalAction,
    packed: Packed,
}

/// Answers queries, and keeps their findings and their coverage.
pub(super) struct Executor<'a> {
    pub(super) task: &'a Task,
    pub(super) rules: Arc<CompiledRules>,
    pub(super) identities: Identities,
    /// It has no limits and cannot be interrupted, because a cached answer must be complete.
    lockstep: Lockstep,
    pub(super) findings: BTreeMap<FindingKey, RuleFinding>,
    /// A graph without worlds that collects the coverage.
    pub(super) coverage: StateGraph,
    /// The steps of all answers that change the world.
    pub(super) transitions: Vec<Transition>,
    /// The worlds in which something was executed. Only an `ExampleSearch` keeps them.
    pub(super) examples: Option<Examples>,
    /// The last world that was restored, with its store.
    restored: Option<(Packed, OpaqueWorld)>,
}

impl<'a> Executor<'a> {
    pub(super) fn new(task: &'a Task, identities: Identities, examples: Option<Examples>) -> Self {
        // Each rule over worlds is a query of its own.
        let rules =
            Arc::new(CompiledRules { over_worlds: Vec::new(), ..CompiledRules::compile(&task.system, task.bound) });
        let unlimited = Task { limits: Limits::default(), watch: Arc::default(), ..task.clone() };
        Self {
            task,
            lockstep: Lockstep::with_rules(&unlimited, Arc::clone(&rules)),
            rules,
            identities,
            findings: BTreeMap::new(),
            coverage: StateGraph::new(0),
            transitions: Vec::new(),
            examples,
            restored: None,
        }
    }

    /// Returns the store of the system under check in a world. It is restored only if the last call was about another.
    pub(super) fn store(&mut self, world: &Unpacked) -> Result<OpaqueWorld, Unfit> {
        let packed = world.packed();
        if let Some((_, store)) = self.restored.as_ref().filter(|(last, _)| *last == packed) {
            return Ok(store.clone());
        }
        let store = self.restore(world)?;
        self.restored = Some((packed, store.clone()));
        Ok(store)
    }

    /// Builds a store of the system under check from the rows of a world.
    pub(super) fn restore(&self, world: &Unpacked) -> Result<OpaqueWorld, Unfit> {
        let rows = &mut self.identities.rows_in(world);
        self.task.subject.restore_shared(&self.task.system, rows).ok_or(Unfit::System)
    }

    /// Packs a world of the system under check. Its store must have no other state than its rows.
    pub(super) fn pack(&mut self, rows: &World, world: &SystemState) -> Result<Packed, Unfit> {
        let packed = self.identities.pack(self.task, rows, &world.flights)?;
        let is_plain = self.task.subject.restore(rows).is_some_and(|restored| restored == world.store);
        if is_plain { Ok(packed) } else { Err(Unfit::System) }
    }

    /// Evaluates the built-in rules over worlds, and returns those that the world exercises. If it violates one,
    /// only a search without a cache can find the nearest such world.
    pub(super) fn check_world(&mut self, store: OpaqueWorld) -> Result<RuleSet, Unfit> {
        self.lockstep.start_at(&SystemState::idle(store));
        let (graph, _) = self.lockstep.finish();
        self.coverage.states.extend(&graph.states);
        let is_violated = Builtin::ALL.iter().any(|rule| graph.record(*rule).decided.is_some());
        if is_violated { Err(Unfit::System) } else { Ok(graph.exercised_in(ORIGIN).clone()) }
    }

    /// Evaluates the declared rule with this index.
    pub(super) fn rule(&mut self, index: usize, body: &Expr, id: WorldId, world: &Unpacked) -> QueryTally {
        let system = &self.task.system;
        let rows = self.identities.rows(system, world);
        let scope = Scope::world(system, &rows);
        let premise = || scope.holds(&self.rules.premises[index]);
        let evaluation = evaluate(system.rules[index].kind, scope.holds(body), premise);

        let rule = RuleId::declared(index);
        let finding = |detail| RuleFinding { world: id, witness: WitnessAt::World, detail };
        let is_exercised = match evaluation {
            Evaluation::Meaningless(error) => {
                let detail = format!("the rule cannot be evaluated here: {error}");
                self.record(FindingKey { rule, is_error: true }, finding(detail));
                true
            }
            Evaluation::Sound { exercised, decides } => {
                if decides {
                    self.record(FindingKey { rule, is_error: false }, finding(String::new()));
                }
                exercised
            }
        };

        let mut tally = QueryTally::new(&self.rules);
        if is_exercised {
            tally.exercised.insert(rule);
            if let Some(examples) = &mut self.examples {
                examples.observe(world, Observation::Exercises(rule));
            }
        }
        tally
    }

    /// Executes a command in each way in which it can be delivered, and appends its transitions.
    pub(super) fn command(&mut self, command: usize, id: WorldId, world: &Unpacked) -> Result<CommandSummary, Unfit> {
        let state = SystemState { store: self.store(world)?, flights: self.identities.in_flight(world), clock: None };
        self.lockstep.start_at(&state);
        let actions = self.lockstep.actions(&state, &[command]).into_iter();
        let steps: Vec<_> =
            actions.filter_map(|act| Some((act, self.lockstep.step_from(ORIGIN, &state, act)?))).collect();
        let (graph, _) = self.lockstep.finish();

        // The restored store must show exactly the rows from which it was built.
        let rows = graph.rows(ORIGIN).filter(|rows| rows.shared_rows().eq(self.identities.rows_in(world)));
        let rows = rows.ok_or(Unfit::System)?;
        let touched = self.touched(command, &rows);

        let mut reached = BTreeMap::new();
        for (action, after) in steps.into_iter().filter(|(_, after)| after.number != ORIGIN) {
            let rows_after = graph.rows(after.number).ok_or(Unfit::System)?;
            let packed = self.pack(&rows_after, &after.world)?;
            let flipped = packed.xor(&world.packed());
            let action = LocalAction::new(action, &state.flights);

            // The cache key contains only the rows that the declaration lets the step change.
            if !self.identities.owners(&flipped).all(|owner| self.may_change(command, touched.as_ref(), owner)) {
                return Err(Unfit::System);
            }

            let answer = if rows_after == rows { None } else { after.answer };
            self.transitions.push(Transition { flipped, action, answer });
            reached.entry(after.number).or_insert(LocalSuccessor { action, packed });
        }

        self.record_findings(id, &graph, &state.flights, &reached);

        if let Some(examples) = &mut self.examples {
            examples.note_command(world, command);
            examples.observe_steps(world, &graph);
        }

        let mut exercised = graph.exercised_in(ORIGIN).clone();
        // The other rows of a world decide whether it exercises these rules, so `AnswerCache::look_up` adds them for
        // each world.
        exercised.remove(Builtin::FactsHold);
        exercised.remove(Builtin::OthersUntouched);
        self.coverage.cells.extend(graph.cells);
        self.coverage.moves.extend(graph.moves);
        self.coverage.states.extend(graph.states);
        self.coverage.event_faults.extend(graph.event_faults);
        Ok(CommandSummary { tally: QueryTally { steps: graph.steps, exercised }, touched })
    }

    /// Returns true if a command may change the content of an identity, given the result of [`Executor::touched`].
    fn may_change(&self, command: usize, touched: Option<&IdentitySet>, identity: Identity) -> bool {
        match touched {
            Some(touched) => touched.contains(identity.into()),
            // A command without an answer can still be issued, which changes the content that it addresses.
            None => self.addressed(command) == Some(identity),
        }
    }

    /// Records the witnesses in the graph of an execution that started in the world `id` of the search. `reached` has
    /// the successors, by their numbers in that graph.
    fn record_findings(
        &mut self,
        id: WorldId,
        graph: &StateGraph,
        in_flight: &[InFlightCommand],
        reached: &BTreeMap<WorldId, LocalSuccessor>,
    ) {
        for rule in (0..graph.rules()).map(RuleId) {
            let record = graph.record(rule);
            for (witness, is_error) in [(record.decided, false), (record.meaningless, true)] {
                let Some(witness) = witness else { continue };
                // There is no successor if the witness is the origin, or a step from it.
                let successor = reached.get(&witness.world);
                let step_there = successor.map(|successor| successor.action);
                let after = successor.map(|successor| successor.packed.clone());
                let action = witness.act.map(|action| LocalAction::new(action, in_flight)).or(step_there);
                let witness = action.map_or(WitnessAt::World, |action| WitnessAt::Step { action, after });
                let finding = RuleFinding { world: id, witness, detail: record.detail.clone() };
                self.record(FindingKey { rule, is_error }, finding);
            }
        }
    }

    fn addressed(&self, command: usize) -> Option<Identity> {
        self.identities.addressed(&self.task.system, &self.task.commands[command])
    }

    /// Returns the identities that the declaration lets a command change; `None` if it gives no answer.
    fn touched(&self, command: usize, rows: &World) -> Option<IdentitySet> {
        let (id, input) = &self.task.commands[command];
        let step = interpret::step(&self.task.system, rows, *id, input).ok()?;
        let others = step.others.iter().filter_map(|other| self.identities.find(other.entity, &other.key));
        Some(others.chain([self.addressed(command)?]).map(usize::from).collect())
    }

    /// Keeps a finding unless a nearer one is known.
    fn record(&mut self, key: FindingKey, finding: RuleFinding) {
        if self.findings.get(&key).is_none_or(|nearest| finding < *nearest) {
            self.findings.insert(key, finding);
        }
    }
}
