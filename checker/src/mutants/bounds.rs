//! The bounds within which mutants are checked: the given one and two derived from it.
//!
//! The *sharpened* bound has more values, and the *widened* one more rows.

use super::Mutant;
use super::derived_bounds::{sharpened, widened};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::search::{ReachableRows, list_commands};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::with_system;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{Bound, CommandId, Inbox, LoweredSystem, System};
use std::sync::Arc;

/// The lowest limit on the worlds that [`Bounds::explore`] keeps, however many commands the bound has.
const MIN_WORLDS: usize = 2_000_000;

/// A declaration with one of its bounds and the commands of that bound.
pub(super) struct SurveyBound {
    /// The checked declaration, which contains the bound.
    pub(super) system: Arc<LoweredSystem>,
    /// The bound's name.
    pub(super) name: String,
    /// Its commands.
    pub(super) commands: Arc<[(CommandId, Input)]>,
    /// The index of the bound in the declaration.
    index: usize,
    /// The worlds of the unchanged system, if [`Bounds::explore`] has found them.
    pub(super) reachable: Option<ReachableRows>,
}

impl SurveyBound {
    /// Adds `bound` to a copy of the declaration, unless that has a bound of its name. The bound must fit the
    /// declaration as written, without the hidden rows of messages; they are added here.
    pub(super) fn new(declared: &System, bound: Bound) -> Result<Self, CommandError> {
        let name = bound.name.text.clone();
        let mut system = declared.clone();
        let index = if let Some(index) = system.bounds.iter().position(|other| other.name.text == name) {
            index
        } else {
            system.bounds.push(bound);
            system.bounds.len() - 1
        };

        let system = system.with_messages();
        let commands = list_commands(&system, &system.bounds[index])?;
        Ok(Self { system: Arc::new(system), name, commands, index, reachable: None })
    }

    fn bound(&self) -> &Bound {
        &self.system.bounds[self.index]
    }

    /// Returns true if a message did not fit into the bound on the way to these rows, so that some runs are missing.
    pub(super) fn has_lost_message(&self, rows: &World) -> bool {
        let mut inboxes = self.system.commands.iter().filter_map(|command| command.inbox.as_ref());
        inboxes.any(|inbox| rows.rows(inbox.keys).any(|row| Inbox::LOST.contains(&row.state)))
    }

    pub(super) fn leaves_out_commands(&self) -> bool {
        (0..self.system.commands.len()).any(|id| self.bound().leaves_out(&self.system, CommandId(id)))
    }

    /// The rows of each first world.
    pub(super) fn first_worlds(&self) -> Vec<World> {
        let bound = self.bound();
        if bound.start.is_empty() {
            vec![World::empty(&self.system)]
        } else {
            interpret::first_worlds(&self.system, bound)
        }
    }

    /// A copy of `original` whose system contains this bound.
    pub(super) fn declaration(&self, original: &Declaration) -> Declaration {
        with_system(original, LoweredSystem::clone(&self.system))
    }
}

/// The bounds of one run. A derived bound is left out if the unchanged declaration violates a rule in it, because then
/// every mutant would count as killed.
pub(super) struct Bounds {
    /// The given bound.
    pub(super) given: SurveyBound,
    /// The given bound with more values, if there are any.
    pub(super) sharpened: Option<SurveyBound>,
    /// The given bound with two identities of each entity, if it has fewer.
    pub(super) widened: Option<SurveyBound>,
    /// The names of the derived bounds that were left out.
    pub(super) left_out: Vec<String>,
}

impl Bounds {
    /// Derives the bounds from the given one.
    pub(super) fn derive(system: &LoweredSystem, bound: &Bound) -> Result<Self, CommandError> {
        // `SurveyBound::new` needs the bound as it is written.
        let system = system.as_declared();
        let bound = system.bounds.iter().find(|declared| declared.name.text == bound.name.text).unwrap_or(bound);

        // A derived bound that is too large is left out; the given one must not be.
        let unless_too_large = |derived: Bound| SurveyBound::new(system, derived).ok();
        Ok(Self {
            given: SurveyBound::new(system, bound.clone())?,
            sharpened: sharpened(system, bound).and_then(unless_too_large),
            widened: widened(system, bound).and_then(unless_too_large),
            left_out: Vec::new(),
        })
    }

    /// Leaves out the derived bounds in which the unchanged declaration violates a rule, according to `rules_hold`.
    pub(super) fn leave_out(
        &mut self,
        rules_hold: impl Fn(&SurveyBound) -> Result<bool, CommandError>,
    ) -> Result<(), CommandError> {
        for derived in [&mut self.sharpened, &mut self.widened] {
            if let Some(within) = derived
                && !rules_hold(within)?
            {
                self.left_out.push(within.name.clone());
                *derived = None;
            }
        }
        Ok(())
    }

    /// Sets `reachable` in each bound to the worlds of the unchanged system: as many as `max_steps` cover, or
    /// [`MIN_WORLDS`] if that is more. Without them, each mutant gets a search of its own.
    pub(super) fn explore(&mut self, max_steps: usize, threads: usize, watch: &Arc<Watch>) {
        // Only a whole check knows that a path has lost a message, and which commands can be sent in a world.
        if self.given.system.command_with_sender().is_some() {
            return;
        }

        for within in std::iter::once(&mut self.given).chain(&mut self.sharpened).chain(&mut self.widened) {
            let worlds = MIN_WORLDS.max(max_steps / within.commands.len().max(1));
            let limits = Limits { worlds: Some(worlds), ..Limits::default() };
            within.reachable =
                ReachableRows::explore((&within.system, within.index), &within.commands, limits, threads, watch);
        }
    }

    /// The bounds within which a mutant is checked, in order: at least one.
    pub(super) fn for_mutant(&self, mutant: &Mutant) -> Vec<&SurveyBound> {
        if mutant.crosses_rows() {
            return vec![self.widened.as_ref().unwrap_or(&self.given)];
        }
        std::iter::once(&self.given).chain(&self.sharpened).collect()
    }

    /// Every bound.
    pub(super) fn all(&self) -> impl Iterator<Item = &SurveyBound> {
        std::iter::once(&self.given).chain(&self.sharpened).chain(&self.widened)
    }
}
