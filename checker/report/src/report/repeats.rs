//! Folds the stretches that a path repeats, such as a hundred times `Publish`.
//!
//! Each occurrence of a stretch is a *round*, and its length is the *period*. If steps 1 to 20 are ten rounds of `Open`
//! and `Close`, the first round is shown, and then `Steps 3 to 20: like steps 1 to 2, 9 more times.` Such a sentence
//! and a single step are both *parts*. Folding the parts once more finds the outer loops of a path.

use crate::numbers::plural;
use crate::report::StepReport;
use crate::report::phrases::short_step;

/// The maximum number of steps of a repeated stretch.
const MAX_PERIOD: usize = 12;

/// The maximum number of parts of a round of an outer loop.
const MAX_OUTER_PERIOD: usize = 64;

/// The number of loops around the innermost that are folded.
const OUTER_LOOPS: usize = 2;

/// The maximum number of parts that are shown.
const MAX_PARTS: usize = 200;

/// The minimum number of steps that are worth hiding.
const MIN_HIDDEN: usize = 12;

/// A step with its number from 1, or the sentence that stands for several.
#[derive(Debug)]
pub enum PathPart<'a> {
    /// One step.
    Step(usize, &'a StepReport),
    /// The further rounds of a stretch, or the middle of a long path.
    Repeats(String),
}

/// Lists all steps.
#[must_use]
pub fn unfolded(path: &[StepReport]) -> Vec<PathPart<'_>> {
    (1..).zip(path).map(|(number, step)| PathPart::Step(number, step)).collect()
}

/// A part of a path, with what is needed to fold it further.
struct FoldablePart<'a> {
    part: PathPart<'a>,
    steps: StepNumbers,
    /// Parts of the same kind count as repeats.
    kind: String,
}

/// The numbers of the first and the last of some consecutive steps.
#[derive(Clone, Copy)]
struct StepNumbers {
    first: usize,
    last: usize,
}

impl StepNumbers {
    /// Returns these steps of a path. Their numbers count from 1.
    fn of(self, path: &[StepReport]) -> &[StepReport] {
        &path[self.first - 1..self.last]
    }
}

/// Lists the steps, but only the first round of a stretch whose commands and outcomes repeat. If many parts remain, it
/// folds outer loops too. The last step always shows.
#[must_use]
pub fn folded(path: &[StepReport]) -> Vec<PathPart<'_>> {
    folded_parts(path).into_iter().map(|foldable| foldable.part).collect()
}

fn folded_parts(path: &[StepReport]) -> Vec<FoldablePart<'_>> {
    let steps = (1..).zip(path).map(|(number, step)| {
        // Waits of any length count as the same step.
        let kind = if step.passes_ms.is_some() { String::new() } else { short_step(step) };
        FoldablePart { part: PathPart::Step(number, step), steps: StepNumbers { first: number, last: number }, kind }
    });
    let mut parts = without_repeats(path, steps.collect(), MAX_PERIOD);
    for _ in 0..OUTER_LOOPS {
        if parts.len() > MAX_OUTER_PERIOD {
            parts = without_repeats(path, parts, MAX_OUTER_PERIOD);
        }
    }
    parts
}

/// Folds a path, and leaves out its middle if nobody would read all that remains.
#[must_use]
pub fn abridged(path: &[StepReport]) -> Vec<PathPart<'_>> {
    let mut parts = folded_parts(path);
    if parts.len() > MAX_PARTS {
        let middle = MAX_PARTS / 4..parts.len() - MAX_PARTS / 4;
        let steps = steps_of(&parts[middle.clone()]);
        let text = format!("Steps {} to {} are left out; `--format json` has them.", steps.first, steps.last);
        parts.splice(middle, [FoldablePart { part: PathPart::Repeats(text), steps, kind: String::new() }]);
    }
    parts.into_iter().map(|foldable| foldable.part).collect()
}

/// Replaces the further rounds of each repeated stretch by one part.
fn without_repeats<'a>(path: &[StepReport], parts: Vec<FoldablePart<'a>>, max_period: usize) -> Vec<FoldablePart<'a>> {
    let kinds: Vec<_> = parts.iter().map(|part| part.kind.clone()).collect();
    // The last part of the path is in no stretch, so that it always shows.
    let foldable_end = kinds.len().saturating_sub(1);
    let mut rest = parts.into_iter();
    let mut kept = Vec::new();

    let mut start = 0;
    while start < kinds.len() {
        let RepeatedPrefix { period, repeats } = best_repeated_prefix(&kinds[start..foldable_end], max_period);
        let first_round: Vec<_> = rest.by_ref().take(period).collect();
        let further_rounds: Vec<_> = rest.by_ref().take(period * repeats).collect();
        start += first_round.len() + further_rounds.len();

        let summary = if repeats == 0 { None } else { Some(summarise(path, &first_round, &further_rounds)) };
        kept.extend(first_round);
        kept.extend(summary);
    }
    kept
}

/// Returns the part that stands for the further rounds of a stretch.
fn summarise<'a>(
    path: &[StepReport],
    first_round: &[FoldablePart<'_>],
    further_rounds: &[FoldablePart<'_>],
) -> FoldablePart<'a> {
    let shown = steps_of(first_round);
    let hidden = steps_of(further_rounds);
    let repeats = further_rounds.len() / first_round.len();

    let StepNumbers { first, last } = shown;
    let round = if first == last { format!("step {last}") } else { format!("steps {first} to {last}") };
    let times = plural(repeats, "more time");
    let all_rounds = StepNumbers { first, last: hidden.last }.of(path);
    let inputs = if has_same_inputs(all_rounds, shown.of(path).len()) { "" } else { ", with other inputs" };
    let text = format!("Steps {} to {}: like {round}, {times}{inputs}.", hidden.first, hidden.last);

    // The kind includes what is repeated, since an outer round may begin with this part.
    let kinds: Vec<_> = first_round.iter().map(|part| &part.kind).collect();
    FoldablePart { part: PathPart::Repeats(text), steps: hidden, kind: format!("{repeats} times {kinds:?}") }
}

/// Returns true if each command has the inputs of the one that comes `period` steps before it. Waits may differ.
fn has_same_inputs(rounds: &[StepReport], period: usize) -> bool {
    let mut pairs = rounds.iter().zip(&rounds[period..]);
    pairs.all(|(earlier, later)| later.passes_ms.is_some() || earlier.command == later.command)
}

/// Returns the steps that one part or more cover together.
fn steps_of(parts: &[FoldablePart<'_>]) -> StepNumbers {
    StepNumbers { first: parts[0].steps.first, last: parts[parts.len() - 1].steps.last }
}

/// The first `period` items of a list, and the number of times that they follow again.
#[derive(Debug, PartialEq)]
struct RepeatedPrefix {
    period: usize,
    repeats: usize,
}

/// Returns the prefix whose repeats hide the most items, and of several the shortest. If none hides enough, the result
/// is one item without repeats.
fn best_repeated_prefix<T: PartialEq>(items: &[T], max_period: usize) -> RepeatedPrefix {
    let mut best = RepeatedPrefix { period: 1, repeats: 0 };
    for period in 1..=max_period.min(items.len()) {
        let repeats = items.chunks_exact(period).skip(1).take_while(|round| *round == &items[..period]).count();
        let hidden = period * repeats;
        if hidden >= MIN_HIDDEN && hidden > best.period * best.repeats {
            best = RepeatedPrefix { period, repeats };
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shortest_period_is_taken_and_few_repeats_stay() {
        let stretch = |text: &str| best_repeated_prefix(text.as_bytes(), MAX_PERIOD);
        assert_eq!(stretch(&format!("{}ac", "ab".repeat(10))), RepeatedPrefix { period: 2, repeats: 9 });
        assert_eq!(stretch(&"a".repeat(100)), RepeatedPrefix { period: 1, repeats: 99 });
        assert_eq!(stretch("aaaab"), RepeatedPrefix { period: 1, repeats: 0 });
        assert_eq!(stretch(""), RepeatedPrefix { period: 1, repeats: 0 });
    }
}
