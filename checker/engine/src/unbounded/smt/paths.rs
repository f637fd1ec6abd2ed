//! Asks the solver for paths of a few steps (bounded model checking). It finds the values that no sample has.
//!
//! A path counts only by what its execution shows, so the encoding may leave out worlds or admit too many.

use super::counterexample::SolverModel;
use super::formula::{Moment, TermScope};
use super::lists::ELEMENT;
use super::script::{RowFunction, SmtScript, is_among};
use super::session::SmtSession;
use super::{and, has_value, or};
use crate::rules::premise;
use crate::unbounded::UnboundedCheck;
use crate::unbounded::goals::PathGoal;
use crate::unbounded::places::{ValuePlaces, ValueSort};
use crate::unbounded::plan::searched_condition;
use crate::unbounded::runs::Run;
use crate::unbounded::simulation::RunStep;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{CommandId, Effect, EntityId, Expr, OutcomeId, Root, Rule, RuleBody, RuleKind, Target};

/// The most steps of a path.
const MAX_STEPS: usize = 12;

/// The most rows of an entity that a path creates.
const MAX_ROWS: usize = 6;

/// The most first worlds from which a path can start.
const MAX_FIRST_WORLDS: usize = 16;

/// The work for one question, and for all.
const WORK: (u64, u64) = (1_500_000, 6_000_000);

/// The random runs that continue each path.
const FURTHER_RUNS: usize = 4;

/// The code of the first key that is a string. Constants have smaller codes.
const FIRST_KEY: usize = 1_000_000;

const FOUND_BY_SOLVER: &str = "Z3 found the path; a shorter one may exist";

/// One step of a path, which any outcome can answer.
struct AnyStep {
    /// The integer that is the index of the outcome.
    choice: String,
    outcomes: Vec<((CommandId, OutcomeId), TermScope)>,
    /// The time of the next step, until which the world after this one lasts.
    until: String,
}

impl UnboundedCheck<'_> {
    /// Looks for paths to the goals that `wanted` lists, shortest first, and executes each.
    pub(super) fn find_paths(&mut self, wanted: fn(&Self) -> Vec<PathGoal>) -> Result<(), String> {
        let mut goals = wanted(self);
        let first = &self.first[..self.first.len().min(MAX_FIRST_WORLDS)];
        let mut script = SmtScript::small(self.places, rows_for(self.places, MAX_ROWS), first);
        if goals.is_empty() || script.unsupported.is_some() {
            return Ok(());
        }
        let mut session = SmtSession::start(self.options, self.started, WORK.1)?;
        let start = script.start_in(first);
        let mut steps: Vec<AnyStep> = Vec::new();
        while steps.len() < MAX_STEPS.min(self.max_depth()) && !goals.is_empty() && !session.is_exhausted() {
            steps.last().into_iter().for_each(|step| script.assert_changes_rows(step));
            let step = script.any_step();
            if script.unsupported.is_some() {
                break;
            }
            let mut reached = Vec::new();
            for goal in &goals {
                if let Some(formula) = script.attempt(|script| script.reaches(*goal, &step)) {
                    reached.push((*goal, script.implying(&formula)));
                }
            }
            script.advance(first);
            steps.push(step);
            while !reached.is_empty() {
                let names: Vec<_> = reached.iter().map(|(_, name)| name.clone()).collect();
                let any = script.implying(&or(&names));
                session.add(&mut script)?;
                if session.check(&[any], WORK.0)? != Some(true) {
                    break;
                }
                // A goal that the solver claims for this path is given up even if the execution misses it.
                let claimed = reached.iter().zip(session.values(&names)?).filter(|it| it.1).map(|it| it.0.0);
                let claimed: Vec<_> = claimed.collect();
                if let Some(run) = SolverModel::new(&mut session.solver, &mut script).run(&start, &steps) {
                    self.follow(run.clone(), FOUND_BY_SOLVER);
                    let mut inputs = self.random_inputs();
                    (0..FURTHER_RUNS).for_each(|_| self.continue_run(run.clone(), &mut inputs));
                }
                let left = wanted(self);
                goals.retain(|goal| left.contains(goal) && !claimed.contains(goal));
                reached.retain(|(goal, _)| goals.contains(goal));
            }
        }
        Ok(())
    }
}

/// Returns a number of rows, up to `most`, for which the script stays small: each quantifier multiplies its size by it.
pub(super) fn rows_for(places: &ValuePlaces<'_>, most: usize) -> usize {
    fn nesting(condition: &Expr) -> u32 {
        let mut deepest = 0;
        condition.for_each_child(|child, role| deepest = deepest.max(nesting(child) + u32::from(role.bound.is_some())));
        deepest
    }
    let system = places.system;
    let guards = system.commands.iter().flat_map(|it| &it.outcomes).filter_map(|outcome| outcome.guard.as_ref());
    let rules = system.rules.iter().filter_map(searched_condition);
    let depth = guards.chain(rules).map(nesting).max().unwrap_or(0);
    let fits = |rows: &usize| rows * system.entities.len() <= 4 * MAX_ROWS && rows.saturating_pow(depth) <= 256;
    (1..=most).rev().find(fits).unwrap_or(1)
}

impl SolverModel<'_, '_, '_> {
    fn run(&mut self, start: &str, steps: &[AnyStep]) -> Option<Run> {
        let first = self.index(start)?;
        let mut run = Run { first, steps: Vec::new() };
        let mut now = self.system().clock_start;
        for time in 0..=steps.len() {
            if let Some(later) = self.instant(&SmtScript::time_of_step(time)).filter(|later| *later > now) {
                run.steps.push(RunStep::Wait(later - now));
                now = later;
            }
            if let Some(step) = steps.get(time) {
                let ((command, _), _) = step.outcomes.get(self.index(&step.choice)?)?;
                run.steps.push(RunStep::Command(*command, self.input(*command, time)?));
            }
        }
        Some(run)
    }
}

impl<'a> SmtScript<'a> {
    /// Declares a world with the keys of the first worlds and this many others for each entity.
    pub(super) fn small(places: &'a ValuePlaces<'a>, rows: usize, first: &[World]) -> Self {
        let mut script = Self::untyped(places, Some(&vec![0; places.entities.len()]));
        for (entity, row) in first.iter().flat_map(World::all_rows) {
            let key = script.key_literal(entity, &row.key);
            if !script.named[entity.0].contains(&key) {
                script.named[entity.0].push(key);
            }
        }

        let tenant = script.only_tenant(first);
        for entity in (0..places.entities.len()).map(EntityId) {
            for index in 0..rows {
                match script.fixed_key(entity, index, &tenant) {
                    Some(key) => script.named[entity.0].push(key),
                    None => script.name_new_key(entity),
                }
            }
        }
        script.name_elements(rows + 1);
        script.assert_list_laws();
        script
    }

    /// Returns the tenant of the fixed keys: that of a first row, or else a new one.
    fn only_tenant(&mut self, first: &[World]) -> String {
        let places = self.places;
        let mut values = first
            .iter()
            .flat_map(World::all_rows)
            .flat_map(|(entity, row)| places.key(entity).onwards().zip(places.flatten(entity, row)));
        match values.find(|(place, _)| places.system.is_tenant(&places.all[*place].ty)) {
            Some((_, Some(tenant))) => self.literal(&tenant),
            _ => FIRST_KEY.to_string(),
        }
    }

    /// Returns the key with an index, if the keys of an entity are one string, perhaps with a tenant. Strings have no
    /// order and tenants are kept apart, so fixing such keys loses few paths, and saves the solver many cases.
    fn fixed_key(&self, entity: EntityId, index: usize, tenant: &str) -> Option<String> {
        let places = self.places;
        let key = places.key(entity);
        let mut components = Vec::new();
        let mut strings = 0;
        for component in places.components(key) {
            let RowFunction::At(place) = component else { return None };
            if places.all[place].sort != ValueSort::Unordered {
                return None;
            }
            if place != key && places.system.is_tenant(&places.all[place].ty) {
                components.push(tenant.to_owned());
            } else {
                components.push((FIRST_KEY + index).to_string());
                strings += 1;
            }
        }
        (strings == 1).then(|| self.key_from(entity, &components))
    }

    /// Asserts that the world is one of some worlds. Returns the integer that is its index.
    fn start_in(&mut self, worlds: &[World]) -> String {
        let start = self.constant();
        let cases = worlds.iter().enumerate().map(|(index, it)| and(&[format!("(= {start} {index})"), self.is(it)]));
        let cases: Vec<_> = cases.collect();
        self.assert(&or(&cases));
        start
    }

    fn is(&mut self, world: &World) -> String {
        let places = self.places;
        let mut parts = Vec::new();
        for entity in (0..places.entities.len()).map(EntityId) {
            let keys: Vec<_> = world.rows(entity).map(|row| self.key_literal(entity, &row.key)).collect();
            for key in self.named[entity.0].clone() {
                parts
                    .push(has_value(self.read(entity, RowFunction::Exists, &key, Moment::Before), keys.contains(&key)));
            }

            for (row, key) in world.rows(entity).zip(&keys) {
                let state = self.read(entity, RowFunction::State, key, Moment::Before);
                parts.push(format!("(= {state} {})", row.state.0));
                for (place, value) in places.key(entity).onwards().zip(places.flatten(entity, row)) {
                    if places.all[place].optional {
                        let has = self.read(entity, RowFunction::Has(place), key, Moment::Before);
                        parts.push(has_value(has, value.is_some()));
                    }

                    let Some(value) = value.filter(|_| !places.is_record(place)) else { continue };
                    let stored = self.read(entity, RowFunction::At(place), key, Moment::Before);
                    parts.push(format!("(= {stored} {})", self.literal(&value)));
                    if self.is_list(place) {
                        let stored = self.stored_list(entity, place, key, Moment::Before);
                        let given = self.constant_list(&value);
                        parts.push(format!("(= {} {})", stored.length, given.length));
                        parts.extend(
                            self.elements.iter().map(|it| format!("(= {} {})", stored.count(it), given.count(it))),
                        );
                    }
                }
            }
        }

        and(&parts)
    }

    /// Defines the world after a step of any outcome.
    fn any_step(&mut self) -> AnyStep {
        let mut step = AnyStep { choice: self.constant(), outcomes: Vec::new(), until: self.wait_after_step() };
        for (index, command) in self.places.system.commands.iter().enumerate() {
            // Runs have no skew.
            let scope = TermScope { clock: Self::time_of_step(self.time), ..self.declare_inputs(CommandId(index)) };
            self.assert_one_tenant(CommandId(index));
            for outcome in command.outcome_ids() {
                self.taken = format!("(= {} {})", step.choice, step.outcomes.len());
                self.add_changes(outcome, &scope);
                self.assert_answers(outcome, &scope);
                step.outcomes.push(((CommandId(index), outcome), scope.clone()));
            }
        }
        self.taken = and(&[]);
        self.assert(&format!("(< (- 1) {} {})", step.choice, step.outcomes.len()));
        self.define_world_after();
        step
    }

    /// Asserts that the inputs of a command have one tenant, as those from the server do.
    fn assert_one_tenant(&mut self, command: CommandId) {
        let places = self.places;
        let tenants = places.commands[command.0].iter().filter(|place| places.system.is_tenant(&places.all[*place].ty));
        let tenants: Vec<_> = tenants.filter(|place| !places.is_record(*place)).map(|it| self.input(it).1).collect();
        if tenants.len() > 1 {
            self.assert(&format!("(= {})", tenants.join(" ")));
        }
    }

    /// A shortest path has no step that changes nothing, except as its last.
    fn assert_changes_rows(&mut self, step: &AnyStep) {
        let system = self.places.system;
        let changing = step
            .outcomes
            .iter()
            .enumerate()
            .filter(|(_, ((command, outcome), _))| system.command(*command).outcome(*outcome).changes_rows());
        self.assert(&is_among(&step.choice, &changing.map(|(index, _)| index.to_string()).collect::<Vec<_>>()));
    }

    /// Makes the world after the step the one before the next.
    fn advance(&mut self, first: &[World]) {
        let mut equations = Vec::new();
        for entity in (0..self.places.entities.len()).map(EntityId) {
            for function in self.functions(entity) {
                for key in self.named[entity.0].clone() {
                    equations.push((entity, function, self.read(entity, function, &key, Moment::After), key));
                }
            }
        }
        self.time += 1;
        self.changes.clear();
        self.declare_world();
        for (entity, function, value, key) in equations {
            let equation = format!("(= {} {value})", self.read(entity, function, &key, Moment::Before));
            if matches!(function, RowFunction::Occurrences(_)) {
                for element in self.elements.clone() {
                    self.assert(&format!("(let (({ELEMENT} {element})) {equation})"));
                }
            } else {
                self.assert(&equation);
            }
        }
        self.assert_list_laws();
        // Keys are interchangeable, so a path may as well use them in order: its first steps need only the first keys.
        let tenant = self.only_tenant(first);
        for entity in (0..self.places.entities.len()).map(EntityId) {
            let later = (2 * self.time..MAX_ROWS).filter_map(|index| self.fixed_key(entity, index, &tenant));
            let unused: Vec<_> = later.filter(|key| self.named[entity.0].contains(key)).collect();
            for key in unused {
                let exists = self.read(entity, RowFunction::Exists, &key, Moment::Before);
                self.assert(&has_value(exists, false));
            }
        }
    }

    /// States that a step reaches a goal.
    fn reaches(&mut self, goal: PathGoal, step: &AnyStep) -> String {
        let system = self.places.system;
        let rule = match goal {
            PathGoal::Decision(rule) => Some(system.rules[rule].clone()),
            PathGoal::Premise(rule) => Some(premise_as_rule(&system.rules[rule])),
            PathGoal::Outcome(..) | PathGoal::Cell(_) | PathGoal::Move(..) => None,
        };
        if let Some(Rule { body: RuleBody::World(condition), kind, .. }) = &rule {
            let later = TermScope { clock: step.until.clone(), ..TermScope::world(Moment::After) };
            return self.condition(condition, *kind != RuleKind::Always, &later);
        }
        let mut cases = Vec::new();
        for (index, (answer, scope)) in step.outcomes.iter().enumerate() {
            let formula = match &rule {
                Some(rule) => self.breaks(rule, answer.1, scope),
                None => self.covers(goal, *answer, scope),
            };
            cases.extend(formula.map(|formula| and(&[format!("(= {} {index})", step.choice), formula])));
        }
        or(&cases)
    }

    /// States that an outcome adds a goal to the coverage; `None` if it cannot.
    fn covers(&mut self, goal: PathGoal, answer: (CommandId, OutcomeId), scope: &TermScope) -> Option<String> {
        let condition = match goal {
            PathGoal::Outcome(command, outcome) if (command, outcome) == answer => Expr::All(Vec::new()),
            PathGoal::Cell((command, state, outcome)) if (command, outcome) == answer => {
                state.map_or(Expr::Exists(Root::Row, false), |state| Expr::In(Root::Row, [state].into()))
            }
            PathGoal::Move(entity, taken) => {
                let mut changes = self.places.system.command(answer.0).outcome(answer.1).also.iter();
                let also =
                    changes.find(|it| it.entity() == entity && matches!(it.effect, Effect::Move(id) if id == taken))?;
                match &also.target {
                    Target::One(_) => Expr::All(Vec::new()),
                    Target::Each { condition, .. } => {
                        Expr::Quantified { all: false, entity, body: condition.clone().into() }
                    }
                }
            }
            _ => return None,
        };
        Some(self.condition(&condition, true, scope))
    }
}

/// Returns the rule that asks for an example of a safety rule's premise.
fn premise_as_rule(rule: &Rule) -> Rule {
    let mut example = Rule { kind: RuleKind::Reach, ..rule.clone() };
    let holds = rule.kind == RuleKind::Always;
    match &mut example.body {
        RuleBody::World(condition) => *condition = premise(condition, holds),
        RuleBody::Step(body) => body.condition = premise(&body.condition, holds),
        RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
    }
    example
}
