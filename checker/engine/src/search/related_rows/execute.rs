//! Answers a query in one world: executes a command in lock-step with the interpreter, or evaluates a rule.
//!
//! The search caches each answer, and reuses it in all worlds that agree on the rows that the query reads.
//!
//! If `Book(1)` changes the content of `Seat[1]` from number `01` to `10`, it is cached as "flip these two bits".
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
mod execution;

pub(super) use action::LocalAction;

use crate::limits::Limits;
use crate::rules::compiled::CompiledRules;
use crate::rules::{Builtin, Evaluation, RuleId, evaluate};
use crate::search::related_rows::findings::{FindingKey, FindingKind, Findings, RuleFinding, WitnessAt};
use crate::search::related_rows::identities::{Identities, Identity, IdentitySet, Packed};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::tally::QueryTally;
use crate::search::related_rows::transitions::{Transition, TransitionRange, Transitions};
use crate::search::related_rows::unfit::Unfit;
use crate::search::{Examples, Observation};
use crate::state_graph::{RuleSet, StateGraph, SystemState, WorldId};
use crate::step::Lockstep;
use crate::subject::OpaqueWorld;
use crate::task::Task;
use execution::{Execution, LocalSuccessor, LocalSuccessors, ORIGIN};
use selvedge_spec::interpret::{self, Scope, World};
use selvedge_spec::ir::Expr;
use std::sync::Arc;

/// The result of a command in one world, apart from its findings.
pub(super) struct CommandSummary {
    pub(super) tally: QueryTally,
    /// The steps that change the world.
    pub(super) transitions: TransitionRange,
    /// The identities that the command may change; `None` if no outcome answers. A world that has any other row
    /// exercises the built-in rule `others_untouched`.
    pub(super) touched: Option<IdentitySet>,
}

/// The identities whose contents a command may change. Its cache key has no others, so any other change is unfit.
#[derive(Clone, Copy)]
enum Changeable<'s> {
    /// An outcome answers, and the declaration lets it change these.
    Touched(&'s IdentitySet),
    /// No outcome answers. The command can still be issued, which changes the content that it addresses, if any.
    OnlyAddressed(Option<Identity>),
}

impl Changeable<'_> {
    fn contains(self, identity: Identity) -> bool {
        match self {
            Self::Touched(touched) => touched.contains(identity.into()),
            Self::OnlyAddressed(addressed) => addressed == Some(identity),
        }
    }
}

/// Answers queries, and keeps their findings and their coverage.
pub(super) struct Executor<'a> {
    pub(super) task: &'a Task,
    pub(super) rules: Arc<CompiledRules>,
    pub(super) identities: Identities,
    /// It has no limits and cannot be interrupted, because a cached answer must be complete.
    lockstep: Lockstep,
    pub(super) findings: Findings,
    /// A graph without worlds that collects the coverage.
    pub(super) coverage: StateGraph,
    /// The steps of all answers that change the world.
    pub(super) transitions: Transitions,
    /// The worlds in which something was executed. Only an `ExampleSearch` keeps them.
    pub(super) examples: Option<Examples>,
    /// The last result of [`Executor::store`].
    restored: Option<RestoredWorld>,
}

struct RestoredWorld {
    packed: Packed,
    store: OpaqueWorld,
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
            findings: Findings::new(),
            coverage: StateGraph::new(0),
            transitions: Transitions::default(),
            examples,
            restored: None,
        }
    }

    /// Returns the result of [`Executor::restore`], and keeps it, because several queries in a row need the same world.
    pub(super) fn restore_cached(&mut self, world: &Unpacked) -> Result<OpaqueWorld, Unfit> {
        let packed = world.packed();
        if let Some(last) = &self.restored
            && last.packed == packed
        {
            return Ok(last.store.clone());
        }

        let store = self.restore(world)?;
        self.restored = Some(RestoredWorld { packed, store: store.clone() });
        Ok(store)
    }

    /// Builds a store of the system under check from the rows of a world.
    pub(super) fn restore(&self, world: &Unpacked) -> Result<OpaqueWorld, Unfit> {
        let rows = &mut self.identities.rows_in(world);
        self.task.subject.restore_shared(&self.task.system, rows).ok_or(Unfit::System)
    }

    /// Packs a world of the system under check. Its store must have no other state than its rows.
    pub(super) fn pack(&mut self, rows: &World, world: &SystemState) -> Result<Packed, Unfit> {
        let packed = self.identities.pack(self.task, rows, &world.in_flight)?;
        let follows_from_rows = self.task.subject.restore(rows).is_some_and(|restored| restored == world.store);
        if follows_from_rows { Ok(packed) } else { Err(Unfit::System) }
    }

    /// Evaluates the built-in rules over worlds, and returns those that the world exercises.
    ///
    /// A violation gives [`Unfit::System`] and no finding. The search calls this for few of its worlds, so only a
    /// search without a cache can find the nearest world with that violation.
    pub(super) fn check_world(&mut self, store: OpaqueWorld) -> Result<RuleSet, Unfit> {
        // This gives a graph in which the world has the number `ORIGIN`.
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
            Evaluation::Unevaluable(error) => {
                let detail = format!("the rule cannot be evaluated here: {error}");
                self.record(FindingKey { rule, kind: FindingKind::Error }, finding(detail));
                true
            }
            Evaluation::Evaluated { exercised, decides } => {
                if decides {
                    self.record(FindingKey { rule, kind: FindingKind::Decision }, finding(String::new()));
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

    /// Executes a command in each way in which it can be delivered. Records its transitions, findings and coverage.
    pub(super) fn command(&mut self, command: usize, id: WorldId, world: &Unpacked) -> Result<CommandSummary, Unfit> {
        let state = SystemState {
            store: self.restore_cached(world)?,
            in_flight: self.identities.in_flight(world),
            clock: None,
        };
        // An execution is a small graph of its own: this world, as `ORIGIN`, and those to which the command leads.
        let execution = Execution::run(&self.lockstep, state, command);
        let rows = execution.rows_in(ORIGIN)?;
        let is_restored_exactly = rows.shared_rows().eq(self.identities.rows_in(world));
        if !is_restored_exactly {
            return Err(Unfit::System);
        }

        let touched = self.touched(command, &rows);
        let changeable = match &touched {
            Some(touched) => Changeable::Touched(touched),
            None => Changeable::OnlyAddressed(self.addressed(command)),
        };
        let first_transition = self.transitions.next_index();
        let successors = self.record_transitions(&execution, world, &rows, changeable)?;
        let transitions = self.transitions.since(first_transition);

        execution.for_each_finding(id, &successors, |key, finding| self.record(key, finding));
        if let Some(examples) = &mut self.examples {
            examples.note_command(world, command);
            examples.observe_steps(world, &execution.graph);
        }

        let tally = execution.tally();
        self.add_coverage(execution.graph);
        Ok(CommandSummary { tally, transitions, touched })
    }

    /// Appends a transition for each step that changes the world, which has these rows. Returns the successors.
    fn record_transitions(
        &mut self,
        execution: &Execution,
        world: &Unpacked,
        rows: &Arc<World>,
        changeable: Changeable<'_>,
    ) -> Result<LocalSuccessors, Unfit> {
        let mut successors = LocalSuccessors::new();
        for (action, after) in execution.changing_steps() {
            let rows_after = execution.rows_in(after.number)?;
            let packed = self.pack(&rows_after, &after.world)?;
            let flipped = packed.xor(&world.packed());
            if !self.identities.owners(&flipped).all(|owner| changeable.contains(owner)) {
                return Err(Unfit::System);
            }

            // A transition names its outcome only if a row changes, and not just the commands in flight.
            let answer = if rows_after == *rows { None } else { after.answer };
            self.transitions.push(Transition { flipped, action, answer });
            successors.entry(after.number).or_insert(LocalSuccessor { action, packed });
        }
        Ok(successors)
    }

    fn add_coverage(&mut self, graph: StateGraph) {
        self.coverage.cells.extend(graph.cells);
        self.coverage.moves.extend(graph.moves);
        self.coverage.states.extend(graph.states);
        self.coverage.event_faults.extend(graph.event_faults);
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
