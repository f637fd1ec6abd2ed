//! The pool: the best path to each feature.
//!
//! Take the feature "`count < 10` is true", and a kept path with a count of 7. A path with a count of 8 is closer to
//! making the comparison false, and replaces the kept one. That is an *approach* by 1.
//!
//! The comparison is a feature of the kind `Goal` in a guard of a command with an unreached outcome, `Guard` in any
//! other guard, and `Rule` in an open rule. A `Cell` is an outcome that answers in a state. `Rows` and `Number`
//! describe the world, such as the number of rows in a state, or a positive field.
//!
//! New paths also begin at the end of a leap.

use super::features::{Feature, FeatureKind, Sighting};
use super::observer::Observer;
use crate::simulation::{Run, RunStep, Simulation};
use crate::state_graph::Cell;
use crate::support::fast_map::Map;
use crate::support::random::Rng;
use std::rc::Rc;

/// A smaller distance counts as closer only if this many equal improvements would bring it to 0.
const MAX_APPROACH: u128 = 20_000;

/// Replaces [`MAX_APPROACH`] for a command that has no outcome left to reach. Its guard may only prevent an overflow.
const MAX_IDLE_APPROACH: u128 = 100;

/// The number of times that a slower approach counts all the same. Larger inputs may speed it up.
const SLOW_APPROACHES: usize = 8;

/// The number of entries of which the least used is chosen.
const TOURNAMENT: usize = 3;

/// The world in which a path begins.
#[derive(Clone, Copy)]
pub(super) enum PathBeginning {
    /// The first world with this index.
    FirstWorld(usize),
    /// The end of the search's leap with this index.
    AfterLeap(usize),
}

/// The steps of a path, as a list that can be edited.
pub(super) struct ListedPath {
    pub(super) beginning: PathBeginning,
    pub(super) steps: Vec<RunStep>,
}

/// A path with the simulation at its end. Paths share their prefixes, so a copy costs nothing for its length.
#[derive(Clone)]
pub(super) struct Path<'a> {
    pub(super) beginning: PathBeginning,
    /// The index of the last step in [`Pool::steps`].
    last: Option<usize>,
    /// The number of steps since the beginning.
    pub(super) length: usize,
    /// The number of steps from the first world to the beginning.
    skipped: u128,
    pub(super) end: Simulation<'a>,
    /// The answer to the last command that had an effect, if the search has observed it.
    pub(super) last_cell: Option<Cell>,
}

impl<'a> Path<'a> {
    pub(super) fn empty(beginning: PathBeginning, start: Simulation<'a>, skipped: u128) -> Self {
        Self { beginning, last: None, length: 0, skipped, end: start, last_cell: None }
    }

    pub(super) fn begins_after_leap(&self) -> bool {
        matches!(self.beginning, PathBeginning::AfterLeap(_))
    }

    /// Returns the number of steps from the first world on.
    pub(super) fn unfolded_length(&self) -> u128 {
        self.skipped + self.length as u128
    }
}

/// The path to a feature.
#[derive(Clone)]
pub(super) struct KeptPath<'a> {
    pub(super) path: Rc<Path<'a>>,
    /// The amount by which a number has to change for a comparison to get its other value; else 0.
    pub(super) distance: u128,
    /// The number of times that [`Pool::choose`] has returned the path.
    uses: usize,
    /// The number of times that the feature has come closer.
    approaches: usize,
}

impl KeptPath<'_> {
    /// Returns true if a distance is smaller than the kept one, and falls fast enough to be worth following.
    fn is_approached_by(&self, kind: FeatureKind, distance: u128) -> bool {
        let approach = self.distance.saturating_sub(distance);
        if approach == 0 || distance == 0 {
            return false;
        }

        let approaches_left = distance / approach;
        match kind {
            // The command has no outcome left to reach, or else the kind would be `Goal`.
            FeatureKind::Guard => approaches_left <= MAX_IDLE_APPROACH,
            FeatureKind::Goal(_) | FeatureKind::Rule | FeatureKind::Cell | FeatureKind::Rows | FeatureKind::Number => {
                approaches_left <= MAX_APPROACH || self.approaches < SLOW_APPROACHES
            }
        }
    }
}

/// The value of a sighting, compared with the kept path to its feature. A later variant is worth more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gain {
    Nothing,
    /// It is at least as close, and its path is shorter.
    Shorter,
    /// Its distance is smaller, by enough to be worth following.
    Closer,
    /// No path has shown the feature.
    New,
}

impl Gain {
    pub(super) fn is_new_or_closer(self) -> bool {
        matches!(self, Self::New | Self::Closer)
    }
}

/// A step in the tree of all paths.
struct LinkedStep {
    /// The index of the step before it; `None` at the beginning of a path.
    previous: Option<usize>,
    step: RunStep,
}

#[derive(Default)]
pub(super) struct Pool<'a> {
    /// The steps of all paths.
    steps: Vec<LinkedStep>,
    kept: Map<Feature, KeptPath<'a>>,
    /// The features that can be chosen, by [`FeatureKind::index`], in the order of their first sighting.
    by_kind: [Vec<Feature>; FeatureKind::COUNT],
}

impl<'a> Pool<'a> {
    /// Appends a step that the simulation of the path has taken.
    pub(super) fn push(&mut self, path: &mut Path<'a>, step: RunStep) {
        self.steps.push(LinkedStep { previous: path.last, step });
        path.last = Some(self.steps.len() - 1);
        path.length += 1;
    }

    /// Returns the last steps of a path, at most `count`.
    pub(super) fn last_steps(&self, path: &Path<'a>, count: usize) -> Vec<RunStep> {
        let indices = std::iter::successors(path.last, |index| self.steps[*index].previous);
        let mut steps: Vec<_> = indices.take(count).map(|index| self.steps[index].step.clone()).collect();
        steps.reverse();
        steps
    }

    pub(super) fn listed(&self, path: &Path<'a>) -> ListedPath {
        ListedPath { beginning: path.beginning, steps: self.last_steps(path, path.length) }
    }

    /// Converts a path that begins in a first world.
    pub(super) fn run(&self, path: &Path<'a>) -> Run {
        let PathBeginning::FirstWorld(first) = path.beginning else { unreachable!("a leap must be unfolded first") };
        Run { first, steps: self.last_steps(path, path.length) }
    }

    /// Returns the gain of a sighting at the end of a path of some length.
    pub(super) fn gain(&self, sighting: Sighting, length: u128) -> Gain {
        let Some(kept) = self.kept.get(&sighting.feature) else { return Gain::New };
        let distance = self.distance(sighting);
        if kept.is_approached_by(sighting.feature.kind, distance) {
            Gain::Closer
        } else if distance <= kept.distance && length < kept.path.unfolded_length() {
            Gain::Shorter
        } else {
            Gain::Nothing
        }
    }

    /// Returns the greatest gain among the sightings of one step.
    pub(super) fn best_gain(&self, sightings: &[Sighting], length: u128) -> Gain {
        sightings.iter().map(|sighting| self.gain(*sighting, length)).max().unwrap_or(Gain::Nothing)
    }

    /// Returns the distance of a sighting, or 0 once its comparison has had both values.
    fn distance(&self, sighting: Sighting) -> u128 {
        if self.has_path_to(sighting.feature.opposite()) { 0 } else { sighting.distance }
    }

    /// Stores a path as the best for the feature of a sighting.
    pub(super) fn keep(&mut self, sighting: Sighting, gain: Gain, path: &Rc<Path<'a>>) {
        let feature = sighting.feature;
        let mut kept = KeptPath { path: Rc::clone(path), distance: self.distance(sighting), uses: 0, approaches: 0 };
        if let Some(replaced) = self.kept.get(&feature) {
            kept.approaches = replaced.approaches;
            // A path that is only shorter has nothing new to offer, so it is chosen no sooner than the replaced one.
            if gain == Gain::Shorter {
                kept.uses = replaced.uses;
            }
        }
        if gain == Gain::Closer {
            kept.approaches += 1;
        }

        if self.kept.insert(feature, kept).is_none() {
            self.by_kind[feature.kind.index()].push(feature);
        }
    }

    /// Stops choosing the paths to the guards of a command once all its outcomes are reached.
    pub(super) fn drop_reached_goals(&mut self, observer: &Observer<'_>) {
        let is_reached =
            |feature: &Feature| matches!(feature.kind, FeatureKind::Goal(id) if !observer.seeks_outcome_of(id));
        self.by_kind.iter_mut().for_each(|features| features.retain(|feature| !is_reached(feature)));
    }

    pub(super) fn paths_of(&self, kind: FeatureKind) -> impl Iterator<Item = &Rc<Path<'a>>> {
        self.by_kind[kind.index()].iter().map(|feature| self.path_to(*feature))
    }

    /// Lists the paths to the values of the parts of guards, whether or not their commands have a goal.
    pub(super) fn paths_to_guards(&self) -> impl Iterator<Item = &Rc<Path<'a>>> {
        let features = self.by_kind.iter().flatten();
        features.filter(|it| matches!(it.kind, FeatureKind::Guard | FeatureKind::Goal(_))).map(|it| self.path_to(*it))
    }

    /// Lists the paths that have brought a comparison closest to the value that it has not had yet, in an open rule or
    /// in a command with an unreached outcome.
    ///
    /// `seeks_decision` is true if the search is to decide a rule. A rule may break at any limit, so the comparisons in
    /// all other guards count too. It may also break where a counter wraps around, so paths to outcomes are added.
    pub(super) fn paths_to_leap_from(&self, seeks_decision: bool) -> Vec<Rc<Path<'a>>> {
        let mut paths: Vec<Rc<Path<'a>>> = Vec::new();
        for feature in self.by_kind.iter().flatten() {
            let kept = &self.kept[feature];
            let is_open = self.can_come_closer(*feature);
            let is_promising = match feature.kind {
                FeatureKind::Goal(_) | FeatureKind::Rule => is_open,
                FeatureKind::Guard => is_open && seeks_decision,
                FeatureKind::Cell => seeks_decision,
                FeatureKind::Rows | FeatureKind::Number => false,
            };
            if is_promising && !paths.iter().any(|path| Rc::ptr_eq(path, &kept.path)) {
                paths.push(Rc::clone(&kept.path));
            }
        }
        paths
    }

    /// Returns true for a comparison of numbers that has had only this value so far.
    pub(super) fn can_come_closer(&self, feature: Feature) -> bool {
        self.kept[&feature].distance > 0 && !self.has_path_to(feature.opposite())
    }

    pub(super) fn has_path_to(&self, feature: Feature) -> bool {
        self.kept.contains_key(&feature)
    }

    /// Returns the path to a feature that has been kept. The pool replaces such paths, but never removes one.
    pub(super) fn path_to(&self, feature: Feature) -> &Rc<Path<'a>> {
        &self.kept[&feature].path
    }

    /// Chooses a kind of feature, and then one of its paths that has been used little.
    pub(super) fn choose(&mut self, random: &mut Rng) -> Option<KeptPath<'a>> {
        let kinds: Vec<_> = self.by_kind.iter().filter(|features| !features.is_empty()).collect();
        let features = random.choice(kinds)?;
        let drawn = std::iter::repeat_with(|| features[random.usize(..features.len())]);
        let feature = drawn.take(TOURNAMENT).min_by_key(|feature| self.kept[feature].uses)?;

        let kept = self.kept.get_mut(&feature)?;
        kept.uses += 1;
        Some(kept.clone())
    }
}
