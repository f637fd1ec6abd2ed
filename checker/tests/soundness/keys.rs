//! Random declarations about keys: computed keys, record keys, keys of two entities, and first rows.

use super::reduced;
use crate::random::{count, parsed, untimed};
use crate::unbounded::support::checked;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_tests::generator::Construct;

/// Larger declarations are left out.
const MAX_WORLDS: usize = 150;

#[test]
fn reductions_agree_with_the_walk_on_declarations_about_keys() {
    use Construct::{ComputedKeys, DistinctKeys, FirstRows, RecordKeys};

    let generator = untimed()
        .without(Construct::Events, "they need not rebuild the rows, and no built-in rule may fail here")
        .without(Construct::Resettable, "the rows need not come back either");
    let independent = generator.clone().without(Construct::RelatedRows, "independent rows have their own reduction");
    let independent = independent.declarations_with_each(&[&[], &[RecordKeys], &[FirstRows], &[DistinctKeys]]);
    let related = generator.declarations_with_each(&[&[ComputedKeys], &[RecordKeys, FirstRows]]);

    let limited = Options { limits: Limits { worlds: Some(MAX_WORLDS), ..Limits::default() }, ..Options::default() };
    let all = independent.zip(related).flat_map(<[_; 2]>::from).map(|drawn| (parsed(&drawn), drawn));
    let small = all.filter(|(declaration, _)| {
        let report = checked(declaration, &limited);
        report.incomplete.is_none() && report.worlds < MAX_WORLDS
    });

    let mut symmetric = 0;
    for (declaration, drawn) in small.take(count()) {
        let report = reduced(&declaration).unwrap_or_else(|both| panic!("{drawn}\n{both}"));
        symmetric += usize::from(report.orbits.is_some());
    }
    println!("{symmetric} declarations were reduced by symmetry");
    assert!(symmetric > 0);
}
