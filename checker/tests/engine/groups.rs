//! Groups of entities that nothing relates are searched separately, with the results of one search.

use super::support::{declared, interpreted, rule};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;

/// A counter that reports its end. `#` stands for the name of the group.
const GROUP: &str = "
    entity Meter# { key id: Int; level: Level; at: Timestamp?; states initial final Open; }
    entity Alarm# { key id: Int; states initial final Raised; }
    event Filled# { id: Int }
    command Fill#(id: Int, at: Timestamp?) on Meter#[id] {
        opened when absent => create, set { level = 0, at };
        raised when self.level < TOP - 1 => set { level = self.level + 1 };
        filled when self.level < TOP => set { level = TOP }, emit Filled#;
        full otherwise => keep;
    }
    command Raise#(id: Int) on Alarm#[id] from Filled# { raised when absent => create; again otherwise => keep; }
    always true#: all a in Alarm#: Meter#[a.id] is some && Meter#[a.id].level == TOP;
    never false#: some a in Alarm#: a in Raised;
    eventually fair# under fair Fill#: some a in Alarm#: a in Raised;
    eventually unfair#: all m in Meter#: m.level == 1 leads to m.level == 2;";

/// Checks three groups, separately and together. A limit of worlds keeps them together.
fn reports(group: &str, top: u32, more: &str) -> [Report; 2] {
    let groups = ["1", "2", "3"].map(|name| group.replace('#', name)).concat();
    let declaration = declared(&format!(
        "context meters {{ const TOP = {top}; newtype Level(Int in 0..=TOP); {groups} {more}
         bound all {{ at: {{none}}; Raise1.messages: 1; Raise2.messages: 1; Raise3.messages: 1; }} }}"
    ));
    let options = |worlds| Options { limits: Limits { worlds, ..Limits::default() }, ..Options::default() };
    [None, Some(usize::MAX / 2)].map(|worlds| interpreted(&declaration, &options(worlds)))
}

fn assert_same_answers([separate, together]: &[Report; 2], groups: usize) {
    assert!(separate.method.starts_with(&format!("searched {groups} groups")), "{}", separate.method);
    assert_eq!((&separate.incomplete, separate.rules.len()), (&None, together.rules.len()));

    for expected in &together.rules {
        let [found, wanted] = [rule(separate, &expected.name), expected].map(|rule| {
            let commands: Vec<_> = rule.path.as_deref().unwrap_or_default().iter().map(|step| &step.command).collect();
            (rule.verdict, commands)
        });
        assert_eq!(found, wanted, "{}", expected.name);
    }
    assert_eq!(rule(separate, "false3").verdict, Verdict::Violated);
}

#[test]
fn without_time_the_sizes_are_those_of_the_whole_system() {
    let relating = "never both: (some m in Meter1: m.level == TOP) && (some m in Meter3: m.level == TOP);";
    for (more, groups) in [("", 3), (relating, 2)] {
        let reports = reports(GROUP, 25, more);
        assert_same_answers(&reports, groups);

        let [separate, together] = reports.map(|report| {
            let declared = report.rules.iter().filter(|rule| rule.kind != Kind::Builtin);
            (report.worlds, report.steps, report.depth, declared.map(|it| it.worlds_exercised).collect::<Vec<_>>())
        });
        assert_eq!(separate, together);
    }
}

#[test]
fn with_time_the_worlds_add_up() {
    let safety = GROUP.split("eventually").next().expect("the text has a start");
    let reports = reports(&safety.replace("level = 0, at", "level = 0, at = now"), 10, "");
    assert_same_answers(&reports, 3);
    assert_eq!(reports[0].worlds, 3 * 13);
}

#[test]
fn several_first_worlds_keep_the_groups_together() {
    let bound = "bound first { at: {none}; start {} start { Meter1[1] in Open { level = TOP } } }";
    let [usual, together] = reports(GROUP, 25, bound);
    assert_eq!((usual.worlds, together.worlds), (29 * 28 * 28, 29 * 28 * 28));
    assert!(!usual.method.contains("groups"), "{}", usual.method);
}
