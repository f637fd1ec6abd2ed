//! Executes and judges the steps of a stateright model. It is not generic, so it is compiled once for all stores.
//!
//! A [`Lockstep`] executes steps and evaluates the rules, and remembers the worlds that it has seen. stateright repeats
//! steps, in any order and on several threads, and expects equal results. So each step gets a `Lockstep` of its own.
//! The properties of stateright see only states, so a state carries the violations of the step before it.

use crate::bounded::list_commands;
use crate::declaration::{CommandError, Declaration};
use crate::limits::Limits;
use crate::rules::compiled::CompiledRules;
use crate::rules::{Builtin, Kind, RuleId, RuleRef, rules_of};
use crate::state_graph::{Action, SystemState};
use crate::step::Lockstep;
use crate::subject::Opaque;
use crate::support::Instant;
use crate::task::Task;
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, LoweredSystem};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The built-in rules that only a whole state graph can decide.
const ABOUT_ALL_RUNS: [Builtin; 5] = [
    Builtin::RowsComeBack,
    Builtin::EveryOutcomeReached,
    Builtin::EveryMoveReached,
    Builtin::EveryStateReached,
    Builtin::EveryCellReached,
];

/// A world with the violations in it and in the step to it.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct JudgedWorld {
    pub(super) world: SystemState,
    /// The details of each, by the name of the rule.
    pub(super) violations: BTreeMap<String, String>,
}

/// Lists the commands of a bound, unless executing them on a store would miss some runs.
pub(super) fn commands_of(declaration: &Declaration, bound: usize) -> Result<Arc<[(CommandId, Input)]>, CommandError> {
    let system = &declaration.lowered;
    let has_outside_items = system.boundary.is_some();
    let has_messages = system.commands.iter().any(|command| command.from.is_some());
    if has_outside_items || has_messages {
        let path = &declaration.path;
        let message = format!("`{path}` has messages or outside items, which a stateright model cannot follow");
        return Err(CommandError::usage(message));
    }
    declaration.refuse_time("a stateright model")?;

    list_commands(system, &system.bounds[bound])
}

pub(super) struct ModelSteps {
    task: Task,
    rules: Arc<CompiledRules>,
    /// The names of all rules, indexed by [`RuleId`].
    pub(super) rule_names: Vec<String>,
}

impl ModelSteps {
    pub(super) fn new(
        system: &Arc<LoweredSystem>,
        bound: usize,
        commands: Arc<[(CommandId, Input)]>,
        subject: Opaque,
    ) -> Result<Self, String> {
        let task = Task {
            system: Arc::clone(system),
            commands,
            first: subject.first_worlds(system, &system.bounds[bound])?,
            subject,
            limits: Limits::default(),
            bound,
            late: system.bounds[bound].late.clone().into(),
            // Symmetry reduction is neither asked for, nor may a search turn to it by itself.
            symmetry: false,
            no_symmetry: true,
            threads: 1,
            started: Instant::now(),
            watch: Arc::default(),
        };
        let rules = Arc::new(CompiledRules::compile(system, bound));
        let rule_names = rules_of(system).into_iter().map(|rule| rule.name).collect();
        Ok(Self { task, rules, rule_names })
    }

    /// Returns true for a rule of the bound that holds if no world and no step violates it.
    pub(super) fn decides(&self, rule: RuleId) -> bool {
        match rule.rule() {
            RuleRef::Builtin(rule) => !ABOUT_ALL_RUNS.contains(&rule),
            RuleRef::Declared(index) => {
                // A rule that does not apply to the bound has no kind here.
                let kind = self.rules.kinds.get(index).copied().flatten();
                matches!(kind, Some(Kind::Always | Kind::Never))
            }
        }
    }

    pub(super) fn first(&self) -> Vec<JudgedWorld> {
        let judge = |world| {
            let lockstep = self.lockstep();
            lockstep.start_at(&world);
            JudgedWorld { world, violations: self.take_violations(&lockstep) }
        };
        self.task.first_states().map(judge).collect()
    }

    pub(super) fn actions(&self, world: &SystemState) -> Vec<Action> {
        let commands: Vec<usize> = (0..self.task.commands.len()).collect();
        self.lockstep().actions(world, &commands)
    }

    /// Executes a step. If the code under check fails, the world stays as it is and has a violation.
    pub(super) fn after(&self, before: &SystemState, action: Action) -> JudgedWorld {
        let lockstep = self.lockstep();
        lockstep.start_at(before);
        let violations_before = self.take_violations(&lockstep);

        let world = lockstep.step(before, action).unwrap_or_else(|| before.clone());
        let mut violations = self.take_violations(&lockstep);
        // `Lockstep` evaluates a world only once, so it does not report the violations of an unchanged one again.
        if world == *before {
            violations.extend(violations_before);
        }
        JudgedWorld { world, violations }
    }

    fn lockstep(&self) -> Lockstep {
        Lockstep::with_rules(&self.task, Arc::clone(&self.rules))
    }

    fn take_violations(&self, lockstep: &Lockstep) -> BTreeMap<String, String> {
        let mut violations = BTreeMap::new();
        for (index, record) in lockstep.take_records().into_iter().enumerate() {
            // A safety rule is violated where it is `decided`, and where it cannot be evaluated (`unevaluable`).
            if record.decided.or(record.unevaluable).is_some() && self.decides(RuleId(index)) {
                violations.insert(self.rule_names[index].clone(), record.detail);
            }
        }
        violations
    }
}
