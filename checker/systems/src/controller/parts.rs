//! Exploration part by part, and the check that parts are independent.
//!
//! For example, each workload of the container agent is a part. `Loop::wanted` lists the desired states part by part:
//! with three parts and 15 states, the states 5 to 9 belong to the second part.
//!
//! An *input* of a decision is all that the controller reads in a round: the listed rows, the desired state and its
//! memory.

use super::Controller;
use super::explore::Explorer;
use super::plans::DecisionInput;
use super::world::{LoopStep, World};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::RuleReport;
use selvedge_report::verdict::Verdict;
use std::ops::Range;

/// Parts of a loop that are explored one by one. No two parts share a row, and the controller's decision for one part
/// does not depend on the others. So a part reaches the same worlds alone as with other parts present, and a rule that
/// holds for each part holds for all of them together.
pub struct Parts<C: Controller> {
    /// The number of parts.
    pub count: u8,
    /// A sentence for reports: no part depends on the others.
    pub says: &'static str,
    /// Compares the decisions for several parts at once with those for each part alone, over everything that the search
    /// observed.
    pub try_together: fn(&C, &dyn AllMet<C>) -> Tried,
}

/// Every distinct input of the controller's decisions, in order. It is computed on demand, because it may not fit in
/// memory.
pub trait AllMet<C: Controller> {
    /// The number of inputs.
    fn count(&self) -> usize;

    /// The input at this position.
    fn get(&self, place: usize) -> Met<'_, C>;
}

/// One input of a decision.
pub struct Met<'a, C: Controller> {
    /// The part, counted from 0.
    pub part: u8,
    /// The desired state, counted from 0 in each part.
    pub number: u8,
    /// The desired state itself.
    pub wanted: &'a C::Wanted,
    /// The listed rows.
    pub listed: C::Store,
    /// The controller's memory.
    pub memory: &'a C::Memory,
}

/// The result of comparing parts together with parts alone.
pub struct Tried {
    /// The number of comparisons.
    pub count: u64,
    /// A description of them for reports.
    pub says: String,
    /// The first input whose decision differs, and the difference.
    pub departs: Option<(usize, String)>,
}

impl<C: Controller> Explorer<'_, C> {
    /// The number of desired states of each part.
    pub(super) fn wanted_per_part(&self) -> usize {
        self.config.wanted.len() / self.config.parts.as_ref().map_or(1, |parts| usize::from(parts.count))
    }

    /// The desired states of the part to which this one belongs.
    pub(super) fn part_of(&self, wanted: u8) -> Range<usize> {
        let each = self.wanted_per_part();
        let first = usize::from(wanted) / each * each;
        first..first + each
    }

    /// The report of the rule that parts are independent, with a description of the comparisons. `None` if the loop has
    /// no parts.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn together(&mut self, declaration: &Declaration) -> Result<Option<(RuleReport, String)>, String> {
        let Some(parts) = &self.config.parts else { return Ok(None) };
        let all = self.plans.inputs();
        let tried = (parts.try_together)(&self.config.controller, &Explored { explorer: self, all: &all });

        let (detail, path) = match tried.departs {
            None => (String::new(), None),
            Some((place, detail)) => {
                // The rule is violated even if no explored world has this input. Its path is empty then.
                let found = self.idle_world_with(all[place]);
                let path = found.map(|world| self.describe(declaration, world, &[LoopStep::List])).transpose()?;
                (detail, Some(path.unwrap_or_default()))
            }
        };

        let verdict = match &path {
            Some(_) => Verdict::Violated,
            None if self.stop.is_some() => Verdict::Incomplete,
            None if tried.count == 0 => Verdict::Vacuous,
            None => Verdict::Holds,
        };

        let rule = RuleReport {
            name: "together_as_alone".to_owned(),
            kind: Kind::Always,
            says: parts.says.to_owned(),
            verdict,
            worlds_exercised: tried.count,
            detail,
            path: path.map(Into::into),
            is_path_shortest: true,
            explanation: None,
            start: Vec::new(),
            loop_from: None,
        };
        Ok(Some((rule, tried.says)))
    }

    /// Finds the first explored world between two rounds in which the controller gets this input.
    fn idle_world_with(&self, input: DecisionInput) -> Option<u32> {
        let has_input = |world: &World| {
            let listed = self.rows.listed(&world.rows);
            world.position.is_none() && input == DecisionInput { listed, wanted: world.wanted, memory: world.memory }
        };
        let index = self.entries.iter().position(|entry| has_input(&entry.world))?;
        u32::try_from(index).ok()
    }
}

/// The inputs that a search observed.
struct Explored<'e, 'a, C: Controller> {
    explorer: &'e Explorer<'a, C>,
    all: &'e [DecisionInput],
}

impl<C: Controller> AllMet<C> for Explored<'_, '_, C> {
    fn count(&self) -> usize {
        self.all.len()
    }

    fn get(&self, place: usize) -> Met<'_, C> {
        let DecisionInput { listed: rows, wanted, memory } = self.all[place];
        let wanted = usize::from(wanted);
        let each = self.explorer.wanted_per_part();
        Met {
            part: u8::try_from(wanted / each).unwrap_or(u8::MAX),
            number: u8::try_from(wanted % each).unwrap_or(u8::MAX),
            wanted: &self.explorer.config.wanted[wanted].1,
            listed: self.explorer.rows.store(&rows).expect("it was listed before"),
            memory: self.explorer.plans.memory(memory),
        }
    }
}
