//! Folds the stretches that a path repeats, such as a hundred times `Publish`.

use crate::numbers::plural;
use crate::report::StepReport;
use crate::report::phrases::short_step;

/// The maximum number of steps of a repeated stretch.
const MAX_PERIOD: usize = 12;

/// The minimum number of steps that are worth hiding.
const MIN_HIDDEN: usize = 12;

/// A step with its number from 1, or the sentence that stands for several.
#[derive(Debug)]
pub enum PathPart<'a> {
    /// One step.
    Step(usize, &'a StepReport),
    /// The further rounds of a stretch.
    Repeats(String),
}

/// Lists all steps.
pub(super) fn unfolded(path: &[StepReport]) -> Vec<PathPart<'_>> {
    (1..).zip(path).map(|(number, step)| PathPart::Step(number, step)).collect()
}

/// Lists the steps, but only the first round of a stretch whose commands and outcomes repeat. The last step always shows.
#[must_use]
pub fn folded(path: &[StepReport]) -> Vec<PathPart<'_>> {
    // Waits of any length count as the same step.
    let kind = |step: &StepReport| if step.passes_ms.is_some() { String::new() } else { short_step(step) };
    let kinds: Vec<_> = path.iter().map(kind).collect();

    let mut parts = Vec::new();
    let mut next = 0;
    while next < path.len() {
        let RepeatedPrefix { period, repeats } = longest_stretch(&kinds[next..path.len() - 1]);
        let shown = next..next + period;
        parts.extend(shown.clone().map(|index| PathPart::Step(index + 1, &path[index])));
        next = shown.end + period * repeats;

        if repeats > 0 {
            let subject = if period == 1 {
                format!("step {}", shown.end)
            } else {
                format!("steps {} to {}", shown.start + 1, shown.end)
            };
            let times = plural(repeats, "more time");
            parts.push(PathPart::Repeats(format!("Steps {} to {next}: like {subject}, {times}.", shown.end + 1)));
        }
    }
    parts
}

/// The first `period` items of a list, and the number of times that they follow again.
#[derive(Debug, PartialEq)]
struct RepeatedPrefix {
    period: usize,
    repeats: usize,
}

/// Returns the shortest stretch that hides the most items, or else one item without repeats.
fn longest_stretch<T: PartialEq>(items: &[T]) -> RepeatedPrefix {
    let mut best = RepeatedPrefix { period: 1, repeats: 0 };
    for period in 1..=MAX_PERIOD.min(items.len()) {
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
        let stretch = |text: &str| longest_stretch(text.as_bytes());
        assert_eq!(stretch(&format!("{}ac", "ab".repeat(10))), RepeatedPrefix { period: 2, repeats: 9 });
        assert_eq!(stretch(&"a".repeat(100)), RepeatedPrefix { period: 1, repeats: 99 });
        assert_eq!(stretch("aaaab"), RepeatedPrefix { period: 1, repeats: 0 });
        assert_eq!(stretch(""), RepeatedPrefix { period: 1, repeats: 0 });
    }
}
