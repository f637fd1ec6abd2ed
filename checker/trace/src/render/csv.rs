//! Every finding as a line of CSV, for a spreadsheet.

use super::key_text;
use crate::findings::Traced;
use crate::findings::summary::FindingClass;
use csv::{QuoteStyle, Terminator, Writer, WriterBuilder};
use selvedge_report::checklist::Finding;

/// The findings of the lines, and then the checks that are not established.
#[must_use]
pub fn csv(traced: &Traced) -> String {
    let header = b"line,finding,entity,key,kind,fields,detail\r\n".to_vec();
    let mut out =
        WriterBuilder::new().quote_style(QuoteStyle::NonNumeric).terminator(Terminator::CRLF).from_writer(header);

    for entry in traced.summary.findings.iter().flatten() {
        let finding = match entry.finding {
            FindingClass::Unexplained => "unexplained",
            FindingClass::BrokenRule => "broken_rule",
            FindingClass::Unchecked => "unchecked",
        };
        let entity = entry.entity.as_deref().unwrap_or_default();
        let key = entry.key.as_ref().map(key_text).unwrap_or_default();
        push_line(
            &mut out,
            [&entry.line.to_string(), finding, entity, &key, &entry.kind, &entry.fields.join(" "), &entry.detail],
        );
    }

    for entry in traced.checklist.entries() {
        let finding = match entry.finding {
            Finding::Established { .. } => continue,
            Finding::Refuted { .. } => "refuted",
            Finding::LeftOut { .. } => "left_out",
            Finding::NotExamined { .. } => "not_examined",
            Finding::Vacuous { .. } => "vacuous",
        };
        push_line(&mut out, ["", finding, "", "", &entry.subject, "", entry.finding.detail()]);
    }

    _ = out.flush();
    String::from_utf8_lossy(out.get_ref()).into_owned()
}

fn push_line(out: &mut Writer<Vec<u8>>, cells: [&str; 7]) {
    // Writing to memory cannot fail.
    _ = out.write_record(cells.map(without_formulas));
}

/// Puts an apostrophe wherever a spreadsheet would take the rest of a text for a formula.
fn without_formulas(text: &str) -> String {
    if text.parse::<i64>().is_ok_and(|number| number.to_string() == text) {
        return text.to_owned();
    }

    // A formula can start wherever a cell can. A spreadsheet that expects `;` as the separator begins a cell after it,
    // whatever the quotes say, so `a;=1` becomes `a;'=1`. Spaces and quotes may come before the formula.
    let mut cell = String::new();
    let mut may_start_formula = true;
    for character in text.chars() {
        if may_start_formula && "=+-@＝＋－＠".contains(character) {
            cell.push('\'');
        }
        may_start_formula = matches!(character, ';' | '\t' | '\r' | '\n')
            || (may_start_formula && (character.is_whitespace() || character == '"'));
        cell.push(character);
    }
    cell
}
