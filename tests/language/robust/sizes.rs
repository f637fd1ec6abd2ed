//! The result for many items is the same as for one.

use crate::robust::many::FORMS;
use crate::robust::survive::survive;
use selvedge_spec::{Code, declare, source};
use selvedge_tests::scaled;

/// The default number of items.
const FEW: usize = 500;

fn size() -> usize {
    scaled(FEW)
}

#[test]
fn many_of_each_thing_are_read() {
    for form in FORMS {
        let text = form.text(size().min(form.most));
        let declared = declare(source::tokens(&text).expect("the text is made of tokens"));
        let codes: Vec<Code> = declared.diagnostics.iter().map(|problem| problem.code).collect();
        let first = declared.diagnostics.first().map(|problem| &problem.message);
        assert!(codes.iter().all(|code| form.refused == Some(*code)), "{}: {:?} {first:?}", form.name, codes.first());
        assert_eq!(codes.is_empty(), form.refused.is_none(), "{}: {first:?}", form.name);
    }
}

/// The same if every item has an error.
#[test]
fn many_errors_are_all_reported() {
    for form in FORMS {
        survive(&form.text(size().min(5_000)).replace(": Int", ": In"));
        survive(&form.text(size().min(5_000)).replace("keep", "kep"));
    }
}
