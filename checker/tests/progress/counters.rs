//! A counter that nothing reads changes no verdict on liveness.

use super::options;
use crate::unbounded::support::{declared, is_proved, rule, shown};
use selvedge_engine::CheckPlan;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::RuleKind;
use selvedge_tests::{need, scaled};
use std::path::Path;

const COUNT: &str = "set { touches = min(self.touches + 1, 4_000_000_000) }";

/// Lets each row count its moves. Those outcomes change their row anyway, so fairness means what it did.
fn with_counter(text: &str) -> String {
    // The formatter gives each of many states its own line.
    let text =
        text.replace("states\n", "states ").split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");

    if text.lines().any(|line| line.starts_with("machine")) {
        let counting = |item: &str| match (item.contains(" -> "), item.contains("=>")) {
            (false, _) => item.to_owned(),
            (true, true) => format!("{item}, {COUNT}"),
            (true, false) => format!("{item} => {COUNT}"),
        };
        let items: Vec<_> = text.split(';').map(counting).collect();
        return items.join(";").replace("states initial", "touches: u32 = 0; states initial");
    }
    text.replace("states initial", "touches: u32; states initial")
        .replace("=> create", "=> set { touches = 0 }, create")
        .replace("{ create", "{ set { touches = 0 }, create")
        .replace("=> move", &format!("=> {COUNT}, move"))
}

/// Lists the designs of the corpus with a liveness rule, the shortest first.
fn designs() -> Vec<String> {
    let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/corpus");
    let files =
        ["right", "faulty"].into_iter().flat_map(|folder| std::fs::read_dir(corpus.join(folder)).expect("it is there"));
    let texts = files.map(|file| std::fs::read_to_string(file.expect("it is listed").path()).expect("it can be read"));
    let mut texts: Vec<_> = texts.filter(|text| text.contains("eventually ")).collect();
    texts.sort_by_key(|text| (text.len(), text.clone()));
    texts
}

fn results(report: &Report, rules: &[String]) -> Vec<(Verdict, bool)> {
    rules.iter().map(|name| (rule(report, name).verdict, is_proved(report, name))).collect()
}

#[test]
fn a_counter_that_nothing_reads_changes_no_verdict() {
    need!(Z3);
    // All designs are parsed, so that a short run too notices one to which `with_counter` does not fit.
    let pairs: Vec<_> = designs().iter().map(|text| [declared(text), declared(&with_counter(text))]).collect();

    for [plain, counting] in pairs.into_iter().take(scaled(6)) {
        let text = plain.text.clone();
        let rules = plain.lowered.rules.iter().filter(|rule| rule.kind == RuleKind::Eventually);
        let rules: Vec<_> = rules.map(|rule| rule.name.text.clone()).collect();

        let plan = CheckPlan::new().only_rules(&rules);
        let [plain, counting] =
            [plain, counting].map(|it| plan.check_interpreted(&it, &options()).expect("it can be checked"));
        assert_eq!(
            results(&plain, &rules),
            results(&counting, &rules),
            "{text}\n{}\n{}",
            shown(&plain),
            shown(&counting)
        );
    }
}
