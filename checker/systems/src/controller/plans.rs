//! The controller's decisions. Each is computed once and cached.
//!
//! A controller is code that reads rows and issues commands. In each *round* it lists the rows, and decides from them,
//! the desired state, and its *memory* of earlier rounds.
//!
//! A decision is a plan and the controller's next memory. A plan is a list of steps, and a step a list of commands.
//! Plans and memories are interned, so that a world holds only their numbers.

use super::rows::Rows;
use super::world::{Codes, CommandNumber, EMPTY_MEMORY, Position};
use super::{Controller, Loop};
use selvedge_engine::__private::support::fast_map::Map;

/// A plan whose commands are numbers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Plan {
    pub(super) steps: Vec<Planned>,
    /// A controller can have rules of its own. This names the one that the plan breaks, if any.
    pub(super) breaks: Option<String>,
}

/// One step of a plan.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Planned {
    /// A description for reports, such as `start w/0`.
    pub(super) says: String,
    /// The row that the step addresses.
    pub(super) row: Option<usize>,
    /// True if the step ends that row.
    pub(super) ends: bool,
    pub(super) commands: Vec<CommandNumber>,
}

/// A plan and the memory that the controller keeps with it.
#[derive(Clone, Copy, Debug)]
pub(super) struct PlannedRound {
    pub(super) plan: u32,
    pub(super) memory: u32,
}

/// Everything on which a decision depends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct DecisionInput {
    /// The rows that the controller sees, each as the number of its content.
    pub(super) listed: Codes,
    /// The index of the desired state.
    pub(super) wanted: u8,
    pub(super) memory: u32,
}

/// Every decision so far.
pub(super) struct Plans<C: Controller> {
    pub(super) all: Vec<Plan>,
    numbers: Map<Plan, u32>,
    memories: Vec<C::Memory>,
    memory_numbers: Map<C::Memory, u32>,
    decided: Map<DecisionInput, PlannedRound>,
}

impl<C: Controller> Plans<C> {
    pub(super) fn new() -> Self {
        let memory = C::Memory::default();
        Self {
            all: Vec::new(),
            numbers: Map::default(),
            memories: vec![memory.clone()],
            memory_numbers: Map::from_iter([(memory, EMPTY_MEMORY)]),
            decided: Map::default(),
        }
    }

    /// Returns the decision for an input.
    ///
    /// # Errors
    /// If a command does not fit the declaration, or belongs to another actor.
    pub(super) fn decide(
        &mut self,
        config: &Loop<C>,
        rows: &mut Rows<C::Store>,
        input: DecisionInput,
    ) -> Result<PlannedRound, String> {
        if let Some(decided) = self.decided.get(&input) {
            return Ok(*decided);
        }

        let store = rows.store(&input.listed)?;
        let remembered = self.memory(input.memory);
        let decision = config.controller.observe(config.desired_state(input.wanted), &store, remembered);

        let mut steps = Vec::new();
        for step in &decision.steps {
            let commands = step
                .commands
                .iter()
                .map(|command| config.intern_own_command(rows, command))
                .collect::<Result<_, _>>()?;
            let row = match &step.row {
                None => None,
                Some(text) => Some(rows.row(text).ok_or_else(|| format!("`{}` is about no row `{text}`", step.says))?),
            };
            steps.push(Planned { says: step.says.clone(), row, ends: step.ends, commands });
        }
        // A step without commands does nothing, and every `Position` has to name a command.
        steps.retain(|step| !step.commands.is_empty());

        let decided = PlannedRound {
            plan: self.intern_plan(Plan { steps, breaks: decision.breaks }),
            memory: self.intern_memory(decision.memory),
        };
        self.decided.insert(input, decided);
        Ok(decided)
    }

    /// The input of every decision so far, sorted.
    pub(super) fn inputs(&self) -> Vec<DecisionInput> {
        let mut inputs: Vec<_> = self.decided.keys().copied().collect();
        inputs.sort_unstable();
        inputs
    }

    /// The memory with this number.
    pub(super) fn memory(&self, number: u32) -> &C::Memory {
        &self.memories[number as usize]
    }

    fn intern_plan(&mut self, plan: Plan) -> u32 {
        if let Some(number) = self.numbers.get(&plan) {
            return *number;
        }
        let number = u32::try_from(self.all.len()).expect("fewer than 2^32 plans");
        self.all.push(plan.clone());
        self.numbers.insert(plan, number);
        number
    }

    fn intern_memory(&mut self, memory: C::Memory) -> u32 {
        if let Some(number) = self.memory_numbers.get(&memory) {
            return *number;
        }
        let number = u32::try_from(self.memories.len()).expect("fewer than 2^32 memories");
        self.memories.push(memory.clone());
        self.memory_numbers.insert(memory, number);
        number
    }

    pub(super) fn plan(&self, number: u32) -> &Plan {
        &self.all[number as usize]
    }

    /// Returns true if a plan has no step.
    pub(super) fn is_empty(&self, plan: u32) -> bool {
        self.plan(plan).steps.is_empty()
    }

    /// The position of a plan's first command.
    pub(super) fn first(&self, plan: u32) -> Option<Position> {
        if self.is_empty(plan) { None } else { Some(Position { plan, step: 0, command: 0 }) }
    }

    /// The command at this position.
    pub(super) fn command(&self, position: Position) -> CommandNumber {
        self.step(position).commands[usize::from(position.command)]
    }

    /// The step at this position.
    pub(super) fn step(&self, position: Position) -> &Planned {
        &self.plan(position.plan).steps[usize::from(position.step)]
    }

    /// The position after a command that succeeds; `None` at the end of the plan.
    pub(super) fn next_command(&self, position: Position) -> Option<Position> {
        let is_last_of_step = usize::from(position.command) + 1 == self.step(position).commands.len();
        if is_last_of_step {
            self.next_step(position)
        } else {
            Some(Position { command: position.command + 1, ..position })
        }
    }

    /// The position after a command that fails, which skips the rest of its step; `None` at the end of the plan.
    pub(super) fn next_step(&self, position: Position) -> Option<Position> {
        let is_last_of_plan = usize::from(position.step) + 1 == self.plan(position.plan).steps.len();
        if is_last_of_plan { None } else { Some(Position { step: position.step + 1, command: 0, ..position }) }
    }
}
