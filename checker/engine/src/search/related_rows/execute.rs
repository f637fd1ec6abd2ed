//! Answers a query in one world: executes a command in lock-step with the interpreter, or evaluates a rule.
//!
//! A *query* is a command of the bound, such as `Book(1)`, or a rule. The search caches each answer, and reuses it in
//! all worlds that agree on the rows that the query reads. A *witness* is a world or a step that decides a rule: a
//! counterexample, or an example for a rule that asks for one. A world *exercises* a rule if the rule's premise holds.
//!
//! Each execution builds a small state graph of its own, which has one world of the search, the [`ORIGIN`], and its
//! successors. Its steps become [`Transition`]s, and its witnesses become [`RuleFinding`]s with the search's numbers of
//! worlds.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* in a world is its row, if there is one, and
//! the commands *in flight* to it: sent, but not yet executed. A *packed* world has the numbers of these contents as
//! bits. If `Book(1)` changes the content of `Seat[1]` from number `01` to `10`, it is cached as "flip these two bits".
//! Wherever the code under check breaks an assumption of the cache, the result is [`Unfit::System`], and the engine
//! starts again without a cache.
//!
//! | form of a world | content | used by |
//! |---|---|---|
//! | [`Packed`], [`Unpacked`] | the numbers of the contents, as bits or as a list | the search |
//! | [`World`] | the rows | the interpreter |
//! | [`OpaqueWorld`] | the *store*: the rows in the types of the code under check | that code |
//! | [`SystemState`] | the store and the commands in flight | [`Lockstep`] |

mod action;

pub(super) use action::LocalAction;

use crate::limits::Limits;
use crate::rules::compiled::CompiledRules;
use crate::rules::{Builtin, Evaluation, RuleId, evaluate};
use crate::search::related_rows::identities::{Identities, Identity, IdentitySet, Packed, Unfit, Unpacked};
use crate::search::{Examples, Observation};
use crate::state_graph::{Action, InFlightCommand, RuleSet, StateGraph, SystemState, WorldId};
use crate::step::{Lockstep, Successor};
use crate::subject::OpaqueWorld;
use crate::task::Task;
use selvedge_spec::interpret::{self, Scope, World};
use selvedge_spec::ir::{CommandId, Expr, OutcomeId};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of a world in the graph of one execution. A plain [`WorldId`] in this file is a number of the search.
type LocalWorldId = WorldId;

/// The world in which an execution starts.
const ORIGIN: LocalWorldId = 0;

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
    /// A step from that world, or its result. They share a variant so that such witnesses sort by their action first.
    Step { action: LocalAction, part: StepPart },
}

/// The part of a step that is the witness.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum StepPart {
    /// The step itself.
    Itself,
    /// This world, to which the step leads. Any other step into it would serve as well.
    WorldAfter(Packed),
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

/// A command, and the world in which it was executed.
struct CommandStart<'w> {
    command: usize,
    world: &'w Unpacked,
    rows: &'w Arc<World>,
    in_flight: &'w [InFlightCommand],
    /// See [`CommandSummary::touched`].
    touched: Option<&'w IdentitySet>,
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

    /// Returns the result of [`Executor::restore`], and keeps it, because several queries in a row need the same world.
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

    /// Evaluates the built-in rules over worlds, and returns those that the world exercises.
    ///
    /// A violation gives [`Unfit::System`] and no finding. The search calls this for few of its worlds, so only a
    /// search without a cache can find the nearest world with that violation.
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

        let start = CommandStart { command, world, rows: &rows, in_flight: &state.flights, touched: touched.as_ref() };
        let reached = self.record_transitions(&start, &graph, steps)?;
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
        let tally = QueryTally { steps: graph.steps, exercised };
        self.add_coverage(graph);
        Ok(CommandSummary { tally, touched })
    }

    /// Appends a transition for each step that changes the world, and returns the successors.
    fn record_transitions(
        &mut self,
        start: &CommandStart<'_>,
        graph: &StateGraph,
        steps: Vec<(Action, Successor)>,
    ) -> Result<BTreeMap<LocalWorldId, LocalSuccessor>, Unfit> {
        let mut reached = BTreeMap::new();
        for (action, after) in steps.into_iter().filter(|(_, after)| after.number != ORIGIN) {
            let rows_after = graph.rows(after.number).ok_or(Unfit::System)?;
            let packed = self.pack(&rows_after, &after.world)?;
            let flipped = packed.xor(&start.world.packed());
            let action = LocalAction::new(action, start.in_flight);

            // The cache key contains only the rows that the declaration lets the step change.
            if !self.identities.owners(&flipped).all(|owner| self.may_change(start.command, start.touched, owner)) {
                return Err(Unfit::System);
            }

            let answer = if rows_after == *start.rows { None } else { after.answer };
            self.transitions.push(Transition { flipped, action, answer });
            reached.entry(after.number).or_insert(LocalSuccessor { action, packed });
        }
        Ok(reached)
    }

    fn add_coverage(&mut self, graph: StateGraph) {
        self.coverage.cells.extend(graph.cells);
        self.coverage.moves.extend(graph.moves);
        self.coverage.states.extend(graph.states);
        self.coverage.event_faults.extend(graph.event_faults);
    }

    /// Returns true if a command may change the content of an identity, given the result of [`Executor::touched`].
    fn may_change(&self, command: usize, touched: Option<&IdentitySet>, identity: Identity) -> bool {
        match touched {
            Some(touched) => touched.contains(identity.into()),
            // A command without an answer can still be issued, which changes the content that it addresses.
            None => self.addressed(command) == Some(identity),
        }
    }

    /// Records the witnesses in the graph of an execution that started in the world `id` of the search.
    fn record_findings(
        &mut self,
        id: WorldId,
        graph: &StateGraph,
        in_flight: &[InFlightCommand],
        reached: &BTreeMap<LocalWorldId, LocalSuccessor>,
    ) {
        for rule in (0..graph.rules()).map(RuleId) {
            let record = graph.record(rule);
            for (witness, is_error) in [(record.decided, false), (record.meaningless, true)] {
                let Some(witness) = witness else { continue };
                let witness = match (witness.act, reached.get(&witness.world)) {
                    // Steps are taken only from the origin.
                    (Some(action), _) => {
                        WitnessAt::Step { action: LocalAction::new(action, in_flight), part: StepPart::Itself }
                    }
                    (None, Some(LocalSuccessor { action, packed })) => {
                        WitnessAt::Step { action: *action, part: StepPart::WorldAfter(packed.clone()) }
                    }
                    // The only world that is no successor is the origin.
                    (None, None) => WitnessAt::World,
                };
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
