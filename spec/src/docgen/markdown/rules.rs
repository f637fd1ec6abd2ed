//! Rules and bounds.

use super::comment::inline;
use super::paragraph;
use super::table::{Table, code, codes, counted};
use crate::ir::{Bound, Command, Literal, RuleBody, RuleKind, Start, System};
use crate::print::Printer;
use std::fmt::Write as _;

pub(super) fn write(out: &mut String, system: &System) {
    if system.rules.is_empty() {
        return;
    }

    let printer = Printer::new(system);
    let mut table = Table::new(["Claim", "Rule", "Condition", "Meaning"]);
    for rule in &system.rules {
        let mut claim = rule.kind.keyword().to_owned();
        if !rule.within.is_empty() {
            let bounds: Vec<String> =
                rule.within.iter().map(|bound| code(system.bounds[*bound].name.as_str())).collect();
            claim = format!("{claim}, within {}", bounds.join(", "));
        }
        if let RuleBody::Run(run) = &rule.body
            && !run.fair.is_empty()
        {
            claim = format!("{claim}, under {}", code(&printer.fairness(run)));
        }
        let condition = code(&printer.rule(&rule.body));
        table.row([claim, code(rule.name.as_str()), condition, inline(&rule.docs)]);
    }

    out.push_str(
        "## Rules\n\n`always` and `never` speak of every world or step, `reach` of at least one. A `hazard` is a danger \
         that the declaration permits: the checker must find it.\n\n",
    );
    if system.rules.iter().any(|rule| rule.kind == RuleKind::Eventually) {
        out.push_str(
            "`eventually` speaks of every run in which the commands behind `under` are treated fairly: its condition holds \
             in some world, or, where it says `leads to`, in some world after each in which the premise holds.\n\n",
        );
    }

    table.write(out);
}

pub(super) fn write_bounds(out: &mut String, system: &System) {
    if !system.bounds.is_empty() {
        out.push_str("## Bounds\n\n");
    }
    for bound in &system.bounds {
        bound_section(out, system, bound);
    }
}

fn bound_section(out: &mut String, system: &System, bound: &Bound) {
    let printer = Printer::new(system);
    let _ = writeln!(out, "### {}\n", code(bound.name.as_str()));
    paragraph(out, &bound.docs);

    let mut table = Table::new(["Command", "Each input ranges over", "Commands"]);
    let mut total: usize = 0;
    for (command, domains) in system.commands.iter().zip(&bound.inputs) {
        let (text, count) = command_domain(&printer, command, domains);
        total = total.saturating_add(count);
        table.row([code(command.name.as_str()), text, count.to_string()]);
    }

    let keys_by_entity = system.entities.iter().zip(&bound.keys);
    let identities = keys_by_entity
        .map(|(entity, keys)| format!("{} of {}", counted(keys.len(), "row"), code(entity.name.as_str())));
    let identities = identities.collect::<Vec<_>>().join(", ");
    let _ = writeln!(out, "At most {identities}; in every world {} are tried.\n", counted(total, "command"));
    table.write(out);

    let assumptions = printer.assumptions(bound);
    if !assumptions.is_empty() {
        let _ = writeln!(out, "It assumes {}.\n", codes(&assumptions));
    }

    for (index, start) in bound.start.iter().enumerate() {
        let words = match (index, start.rows.is_empty()) {
            (0, false) => "In the first world, these rows exist:",
            (0, true) => "In the first world, no row exists.",
            (_, false) => "Or these rows exist:",
            (_, true) => "Or no row exists.",
        };
        let _ = writeln!(out, "{words}\n");
        first_rows(out, system, start);
    }
}

fn first_rows(out: &mut String, system: &System, start: &Start) {
    let printer = Printer::new(system);
    let mut table = Table::new(["Row", "State", "Fields"]);
    for row in &start.rows {
        let entity = system.entity(row.entity);
        let states: Vec<String> = row.states.iter().map(|state| code(entity.state(*state).name.as_str())).collect();
        let fields = entity.fields.iter().zip(&row.fields).map(|(field, values)| {
            let values: Vec<Option<&Literal>> = values.iter().map(Option::as_ref).collect();
            let values = match values[..] {
                [None] => "none".to_owned(),
                [Some(only)] => printer.literal(only),
                _ => domain(&printer, &values),
            };
            code(&format!("{} = {values}", field.name))
        });
        let name = format!("{}[{}]", entity.name, printer.literal(&row.key));
        table.row([code(&name), states.join(" or "), fields.collect::<Vec<_>>().join(", ")]);
    }
    table.write(out);
}

/// Formats the domains of a command's inputs, and multiplies their sizes.
fn command_domain(printer: &Printer<'_>, command: &Command, domains: &[Vec<Option<Literal>>]) -> (String, usize) {
    let mut texts = Vec::new();
    let mut count: usize = 1;
    for (input, values) in command.inputs.iter().zip(domains) {
        let values: Vec<Option<&Literal>> = values.iter().map(Option::as_ref).collect();
        count = count.saturating_mul(values.len());
        texts.push(code(&format!("{}: {}", input.name, domain(printer, &values))));
    }
    (texts.join(", "), count)
}

/// Formats a domain: as a range if possible, otherwise as a set.
fn domain(printer: &Printer<'_>, values: &[Option<&Literal>]) -> String {
    let numbers: Option<Vec<i128>> =
        values.iter().map(|value| if let Some(Literal::Int(n)) = value { Some(*n) } else { None }).collect();
    if let Some([first, .., last]) = numbers.as_deref()
        && numbers
            .as_deref()
            .is_some_and(|numbers| numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1])))
    {
        return format!("{first}..={last}");
    }
    let texts = values.iter().map(|value| value.map_or_else(|| "none".to_owned(), |value| printer.literal(value)));
    format!("{{{}}}", texts.collect::<Vec<_>>().join(", "))
}
