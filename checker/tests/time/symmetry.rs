//! Symmetry reduction leaves the verdicts of zones as they are.

use super::paths::replay_all;
use super::{assert_same_verdicts, edited, example, parsed, plain_zones};
use crate::unbounded::support::checked;
use selvedge_engine::Options;
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;

/// Returns whether the reduction saves zones; `None` if there are too many without it.
fn is_reduced(text: &str) -> Option<bool> {
    let declaration = parsed(text);
    let expected = plain_zones(&declaration)?;
    let report = checked(&declaration, &Options { symmetry: true, ..Options::default() });

    assert_same_verdicts(&expected, &report, &text);
    replay_all(&report);
    Some(report.method.contains("behave alike") && report.worlds < expected.worlds)
}

#[test]
fn processes_are_swapped_unless_time_tells_them_apart() {
    let fischer = example("fischer");
    let hasty = edited(&edited(&fischer, "WAIT = 10ms", "WAIT = 9ms"), "Process: 3", "Process: 2");
    assert_eq!(is_reduced(&fischer), Some(true));
    assert_eq!(is_reduced(&hasty), Some(true));
    assert_eq!(is_reduced(&edited(&hasty, "+ WAIT", "+ WAIT * min(max(self.id, 0), 2)")), Some(false));
}

#[test]
fn random_declarations_keep_their_verdicts() {
    let count = scaled(2);
    let declarations = Generator::all().with(Construct::Time).declarations_with_each(&[&[], &[Construct::TimerDelays]]);
    let reduced = declarations.take(100 * count).filter(|drawn| is_reduced(&drawn.text) == Some(true));
    assert_eq!(reduced.take(count).count(), count);
}
