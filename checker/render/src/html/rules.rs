//! The table of rules.

use crate::html::markup::{HtmlTable, code, number, plain, prose, text, verdict};
use crate::html::written::rule_condition;
use selvedge_report::report::grounds::NumberedGrounds;
use selvedge_report::report::phrases::on_one_line;
use selvedge_report::report::{INVARIANTS, Report, RuleReport};
use selvedge_report::rules::Kind;

/// The mark of a hazard that was found. Its verdict is *holds*, but a green tick would read as "no danger".
const PERMITTED: &str = "<span class=\"v v-hazard\"><span aria-hidden=\"true\">⚠</span> can happen</span>";

/// The table of all rules: those that do not hold first, and the built-in ones last within each verdict.
///
/// The *scope* of a verdict says how far it reaches. Its *ground*, such as the method of a proof, is a footnote.
pub(super) fn table(report: &Report) -> String {
    let head = ["Rule", "Verdict", "Kind", NumberedGrounds::column(report), "Description"];
    let mut table = HtmlTable::new("rules stacked", "Every rule", head);
    let mut grounds = NumberedGrounds::default();
    let mut rules: Vec<&RuleReport> = report.rules.iter().collect();
    rules.sort_by_key(|rule| (std::cmp::Reverse(rule.verdict), rule.kind == Kind::Builtin, rule.is_found_hazard()));
    for rule in rules {
        let word = if rule.is_found_hazard() { PERMITTED.to_owned() } else { verdict(rule.verdict) };
        let scope = text(&grounds.cite_in_cell(report, rule));

        // A cell is a pair of a CSS class and its HTML.
        let kind_cell = ("kind", rule.kind.word().to_owned());
        let scope_is_world_count = report.unbounded.is_none();
        let scope_cell = if scope_is_world_count { number(scope) } else { plain(scope) };
        table.row(&code(&rule.name), [plain(word), kind_cell, scope_cell, plain(meaning(report, rule))]);
    }
    for name in &report.not_applicable {
        let reason = text(&report.not_applicable_reason(name));
        table.row(&code(name), [plain(report.not_applicable_word(name)), plain(""), plain(""), plain(reason)]);
    }
    let footnotes: String = grounds.into_lines(report).iter().map(|line| format!("<p>{}</p>\n", prose(line))).collect();
    table.finish() + &footnotes + &invariants(report)
}

/// The list of inferred invariants; empty if there are none.
fn invariants(report: &Report) -> String {
    let items: String = report.invariants().iter().map(|rule| format!("<li>{}</li>\n", code(rule))).collect();
    if items.is_empty() { String::new() } else { format!("<p>{INVARIANTS}:</p>\n<ul>\n{items}</ul>\n") }
}

/// A rule's description and its declared condition.
pub(super) fn meaning(report: &Report, rule: &RuleReport) -> String {
    let claim = report.declared(rule).map_or_else(String::new, |it| code(&rule_condition(&report.declaration, it)));
    let says = prose(&on_one_line(&rule.says));
    let between = if says.is_empty() || claim.is_empty() { "" } else { "<br/>" };
    format!("{says}{between}{claim}")
}
