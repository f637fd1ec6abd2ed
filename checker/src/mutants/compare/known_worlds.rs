//! Compares a mutant with the unchanged system in the worlds that the system is known to reach.
//!
//! This needs a mutant without a state of its own, which has the worlds of the system up to its first difference. It
//! also needs a system in which every command can always be sent, and no path loses a message. The worlds of other
//! systems are not explored in advance.
//!
//! A *level* has the worlds at one depth, and a command is an index into the commands of the bound. If a mutant drops
//! the event of `Ship`, and level 2 has the first paid order, then a step from level 2 differs. So the difference shows
//! after 3 steps, as would a view that differs in a world of level 3.

use super::{ComparisonResult, DifferingPlaces, SystemPair, WorldPair};
use crate::mutants::bounds::SurveyBound;
use crate::mutants::subject::{MutatedSystem, Suspects};
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::search::{ReachableRows, StepAt};
use selvedge_engine::__private::state_graph::WorldId;
use std::collections::BTreeSet;
use std::iter::Peekable;
use std::ops::Range;

type Level = Range<WorldId>;

/// The way to find the commands that are worth trying in a level. Executing every command in every world would be slow.
enum CommandFilter<Steps: Iterator> {
    /// Each command reads only what its declaration says. So it suffices to probe its *deciding steps*: the first with
    /// each combination of the data that it reads. These are the remaining ones, in the order of their worlds.
    DecidingSteps(Peekable<Steps>),
    /// Only these commands have the fault, but they may read anything. So they are tried in every world, as long as
    /// the limit of steps allows.
    Suspected { commands: BTreeSet<usize>, steps_left: usize },
}

impl<Steps: Iterator<Item = StepAt>> CommandFilter<Steps> {
    /// Consumes the next level, and returns the commands that may differ in it, given that no earlier level has a
    /// difference. `None` if trying them would exceed the limit of steps.
    fn advance_over(&mut self, level: &Level, comparison: &LevelComparison<'_>) -> Option<BTreeSet<usize>> {
        match self {
            Self::DecidingSteps(steps) => {
                let is_in_level = |(world, _): &StepAt| *world < level.end && !comparison.watch.is_interrupted();
                let differs = |world, command| comparison.systems.step_differs(&comparison.pair_at(world), command);

                let mut differing = BTreeSet::new();
                while let Some((world, command)) = steps.next_if(is_in_level) {
                    if !differing.contains(&command) && differs(world, command) {
                        differing.insert(command);
                    }
                }
                Some(differing)
            }
            Self::Suspected { commands, steps_left } => {
                *steps_left = steps_left.checked_sub(level.len() * commands.len())?;
                Some(commands.clone())
            }
        }
    }
}

/// Compares a mutant in the `reachable` worlds of a bound. Only the steps of a suspected command count towards
/// `max_steps`.
pub(super) fn compare(
    within: &SurveyBound,
    reachable: &ReachableRows,
    mutant: &MutatedSystem,
    suspects: &Suspects<'_>,
    max_steps: usize,
    watch: &Watch,
) -> ComparisonResult {
    let filter = match suspects {
        Suspects::AnyCommandOf(system) => CommandFilter::DecidingSteps(reachable.deciding_steps(system).peekable()),
        Suspects::Command(id) => {
            let commands = (0..within.commands.len()).filter(|command| within.commands[*command].0 == *id).collect();
            CommandFilter::Suspected { commands, steps_left: max_steps }
        }
    };

    let systems = SystemPair { sound: MutatedSystem::sound(within), mutant };
    let has_other_views = !mutant.has_views_of(&systems.sound);
    let result = LevelComparison { reachable, systems, has_other_views, watch }.first_difference(filter);

    // An interruption skips worlds, so the result may lack a difference.
    if watch.is_interrupted() { ComparisonResult::Unfinished } else { result }
}

struct LevelComparison<'a> {
    reachable: &'a ReachableRows,
    systems: SystemPair<'a>,
    /// True if the mutant declares its views differently. Otherwise equal rows have equal views.
    has_other_views: bool,
    watch: &'a Watch,
}

impl LevelComparison<'_> {
    fn first_difference(&self, mut filter: CommandFilter<impl Iterator<Item = StepAt>>) -> ComparisonResult {
        let levels = self.reachable.levels();
        let worlds = self.differing_views(levels.first());
        if !worlds.is_empty() {
            return ComparisonResult::Differs { depth: 0, places: DifferingPlaces { worlds, steps: Vec::new() } };
        }

        for (depth, level) in (0..).zip(levels) {
            let Some(commands) = filter.advance_over(level, self) else { return ComparisonResult::Unfinished };

            // The steps from this level lead to the next, so they show at the same depth as the views of the next.
            let next_depth: u32 = depth + 1;
            let steps = self.differing_steps(level, &commands);
            let worlds = self.differing_views(levels.get(next_depth as usize));
            let places = DifferingPlaces { worlds, steps };
            if !places.is_empty() {
                return ComparisonResult::Differs { depth: next_depth, places };
            }
        }

        if self.reachable.is_complete() {
            ComparisonResult::Equal { pairs: levels.iter().map(ExactSizeIterator::len).sum() }
        } else {
            ComparisonResult::Unfinished
        }
    }

    /// The differing steps of these commands from a level. A rule may break at only some of them, so all are collected.
    fn differing_steps(&self, level: &Level, commands: &BTreeSet<usize>) -> Vec<StepAt> {
        if commands.is_empty() {
            return Vec::new();
        }

        let mut steps = Vec::new();
        for world in self.worlds_of(level) {
            let pair = self.pair_at(world);
            let differing = commands.iter().filter(|command| self.systems.step_differs(&pair, **command));
            steps.extend(differing.map(|command| (world, *command)));
        }
        steps
    }

    /// The worlds of a level in which a view differs. There are none beyond the last level.
    fn differing_views(&self, level: Option<&Level>) -> Vec<WorldId> {
        match level {
            Some(level) if self.has_other_views => {
                self.worlds_of(level).filter(|world| !self.systems.are_observed_equal(&self.pair_at(*world))).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The worlds of a level, until an interruption comes.
    fn worlds_of(&self, level: &Level) -> impl Iterator<Item = WorldId> {
        level.clone().take_while(|_| !self.watch.is_interrupted())
    }

    fn pair_at(&self, world: WorldId) -> WorldPair {
        WorldPair::with_rows(self.reachable.rows(world))
    }
}
