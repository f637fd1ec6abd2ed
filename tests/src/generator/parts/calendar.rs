//! `months` and `next`. Only conditions have them, so that no stored instant lies far ahead.

use crate::generator::draft::Draft;
use crate::generator::grammar::Place;

pub(super) fn add(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add("calendar", &["now <order> months($.at, <bit>)", "next($.at, 2<unit>) <order> now + 1<unit>"]);
    grammar.add("row", &["<calendar:$>"]);
    grammar.add("test", &["<calendar:self>"]);

    let test = draft.expand_at("<calendar:self>", &Place { fields: vec!["at".to_owned()], ..Place::default() });
    let guard = draft.outcome_mut("Go", "quenched").guard.as_mut().expect("it has a guard");
    guard.extend([" && ", &test]);
}
