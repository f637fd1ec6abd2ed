//! The report as Markdown.

use crate::reports::examples;
use selvedge_render::markdown;
use selvedge_report::verdict::Verdict;

#[test]
fn a_violation_is_expanded_and_shows_its_path() {
    let page = markdown(Verdict::Violated, &[examples::violated()]);
    let (open, _) = page.split_once("<details>").expect("something is folded");
    for part in ["## Selvedge: ❌ violated", "#### ❌ violated: never `shut_desk`", "`note: absent → ", "decided by `"]
    {
        assert!(open.contains(part), "{part} in {open}");
    }
    assert!(open.contains("\\<script\\>"), "{open}");
}

#[test]
fn tables_keep_their_shape_and_folds_are_closed() {
    for report in examples::all().into_iter().chain([examples::hostile()]) {
        let page = markdown(report.verdict, &[report]);
        assert_eq!(page.matches("<details>").count(), page.matches("</details>").count());
        let mut columns = None;
        for line in page.lines() {
            let bars = line.replace("\\|", "").matches('|').count();
            if line.starts_with('|') {
                assert_eq!(*columns.get_or_insert(bars), bars, "{line}");
            } else {
                columns = None;
            }
        }
    }
}

#[test]
fn several_systems_have_an_overview() {
    let page = markdown(Verdict::Violated, &examples::all());
    assert!(page.contains("| `office.desk` | `two` | ⚠️ incomplete |"), "{page}");
    assert!(page.contains("| `loom.resource` | `s` | ✅ holds | 227 | 5,675 |"), "{page}");
}

#[test]
fn a_long_report_fits_a_comment_and_keeps_its_violations() {
    let mut reports = vec![examples::loom_agent(); 200];
    reports.push(examples::violated());
    let page = markdown(Verdict::Violated, &reports);
    assert!(page.len() <= 65_536 && page.contains("never `shut_desk`") && page.contains("is shortened"));
}
