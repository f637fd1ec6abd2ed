//! `selvedge explain`.

use super::glossary::{TERMS, define};
use super::output::{self, Output};
use super::target::Targets;
use selvedge_engine::__private::rules::{Builtin, TimerRule};
use selvedge_engine::CheckPlan;
use selvedge_engine::Options;
use selvedge_engine::declaration::CommandError;
use selvedge_report::report::{Style, hazard_text};
use selvedge_report::verdict::Exit;
use selvedge_spec::Code;
use selvedge_spec::spelling::nearest;
use selvedge_systems::example::Example;
use std::fmt::Write as _;

/// The depth of the first search for a hazard. It finds most hazards, and a whole bound can take seconds.
const SHORT_PATH: u32 = 6;

/// The conditions under which a rule applies, and the way to switch it off.
fn remarks(rule: Builtin) -> &'static str {
    match rule {
        Builtin::EventsRebuildRows => {
            "
It applies to entities with a view, if the declaration has events. Each change of what the views show must emit an
event, and the event must contain every written value, so that consumers can rebuild the rows from the events alone.

If events only notify, write `#[allow(events_rebuild_rows, reason = \"...\")]` before the event, the command, the
outcome or the context.
"
        }
        Builtin::EveryOutcomeReached | Builtin::EveryCellReached => {
            "
If the bound is too narrow for an outcome, widen it. If the static analysis demands an outcome that no reachable world
needs, write `#[allow(every_outcome_reached, reason = \"...\")]` before it. That covers the outcome's cells too.
"
        }
        _ => "",
    }
}

/// Prints the page of an error code, a built-in rule, a term or a hazard. Without a name, it lists all.
pub(super) fn explain(name: &str, targets: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    let text = if name.is_empty() {
        index(&ExampleHazard::all(targets)?)
    } else if let Some(page) = fixed_page(name) {
        page
    } else {
        let hazards = ExampleHazard::all(targets)?;
        let hazard = hazards.iter().find(|hazard| hazard.name == name).ok_or_else(|| unknown(name, &hazards))?;
        hazard.page(targets, output)?
    };

    output::print(&text)?;
    Ok(Exit::Holds)
}

/// Lists all names, each with its kind.
fn index(hazards: &[ExampleHazard]) -> String {
    let mut list = String::new();
    for code in Code::ALL.iter().copied() {
        let kind = if code.is_allowable() { "lint" } else { "error" };
        let _ = writeln!(list, "{:<26} {kind}", code.name());
    }
    for name in rule_names() {
        let _ = writeln!(list, "{name:<26} built-in rule");
    }
    for (names, _) in TERMS {
        let _ = writeln!(list, "{:<26} word of reports", names[0]);
    }
    for hazard in hazards {
        let _ = writeln!(list, "{:<26} {} of {}", hazard.name, hazard.kind(), hazard.example.system.name);
    }
    list
}

fn rule_names() -> impl Iterator<Item = &'static str> {
    Builtin::ALL.iter().map(|rule| rule.name()).chain(TimerRule::ALL.iter().map(|rule| rule.name()))
}

/// The page of a term, a built-in rule or an error code, none of which needs a check.
fn fixed_page(name: &str) -> Option<String> {
    if let Some((term, definition)) = define(name) {
        return Some(format!("{term}\n\n{definition}\n"));
    }
    if let Some(rule) = Builtin::ALL.iter().find(|rule| rule.name() == name) {
        return Some(format!("{name}\n\nA built-in rule of the checker. {}\n{}", rule.says(), remarks(*rule)));
    }
    if let Some(rule) = TimerRule::ALL.iter().find(|rule| rule.name() == name) {
        return Some(format!("{name}\n\nA built-in rule for declarations with timers. {}\n", rule.says()));
    }

    let code = Code::named(name)?;
    let allow = if code.is_allowable() {
        format!("\nTo accept it, write `#[allow({code}, reason = \"...\")]` before the declared item.\n")
    } else {
        String::new()
    };
    Some(format!("{code}\n\n{}\n{allow}", code.page()))
}

/// The error for a name without a page, with the most similar one.
fn unknown(name: &str, hazards: &[ExampleHazard]) -> CommandError {
    let mut known: Vec<&str> = Code::ALL.iter().copied().map(Code::name).chain(rule_names()).collect();
    known.extend(TERMS.iter().map(|(names, _)| names[0]));
    known.extend(hazards.iter().map(|hazard| hazard.name.as_str()));

    let near = nearest(name, known.iter().copied());
    let help = near.map_or("`selvedge explain` lists them".to_owned(), |near| format!("did you mean `{near}`?"));
    CommandError::usage(format!("no definition of `{name}`: {help}"))
}

/// A *hazard* of an example system, which is a danger that it knowingly permits. Or a *defect* in the text of the
/// document from which the system was declared, which has no path.
struct ExampleHazard {
    name: String,
    example: &'static Example,
    /// A bound in which it occurs; `None` for a defect.
    bound: Option<&'static str>,
}

impl ExampleHazard {
    fn all(targets: Targets<'_>) -> Result<Vec<Self>, CommandError> {
        let mut all = Vec::new();
        for example in targets.examples {
            let declaration = example.system.declaration(targets.colour)?;
            for (name, bound) in example.hazards(&declaration) {
                all.push(Self { name, example, bound: Some(bound) });
            }

            let defects = example.caption.causes.iter().filter(|cause| !cause.has_paths).flat_map(|cause| cause.names);
            for &name in defects {
                all.push(Self { name: name.to_owned(), example, bound: None });
            }
        }
        Ok(all)
    }

    fn kind(&self) -> &'static str {
        if self.bound.is_some() { "hazard" } else { "defect" }
    }

    fn page(&self, targets: Targets<'_>, output: &Output) -> Result<String, CommandError> {
        let Self { name, example: Example { caption, .. }, .. } = self;
        let style = Style { colour: output.colour, width: output.width, verbose: true };
        let cause = caption.causes.iter().find(|cause| cause.names.contains(&name.as_str()));

        let mut parts = vec![format!("{name}, a {} of {}\n", self.kind(), caption.title)];
        if let Some(bound) = self.bound {
            parts.push(self.shortest_path(bound, targets, style)?);
        }
        parts.extend(cause.map(|cause| cause.text(name, style)));
        parts.push("model/hazards.md has its consequence and what can be done.\n".to_owned());
        Ok(parts.join("\n"))
    }

    fn shortest_path(&self, bound: &str, targets: Targets<'_>, style: Style) -> Result<String, CommandError> {
        let Self { name, example: Example { system, .. }, .. } = self;
        let target = targets.find(system.name)?;
        let mut options = Options { bound: Some(bound.to_owned()), ..Options::default() };

        for depth in [Some(SHORT_PATH), None] {
            options.limits.depth = depth;
            let report = target.check(&options, CheckPlan::new())?;
            if let Some(hazard) = report.findings.iter().find(|hazard| hazard.name == *name) {
                return Ok(hazard_text(&report, hazard, style));
            }
        }

        let message = format!("error: `{name}` no longer occurs: see `selvedge check {} --bound {bound}`", system.name);
        Err(CommandError { message, exit: Exit::Violated })
    }
}
