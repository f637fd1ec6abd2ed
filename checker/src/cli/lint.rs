//! `selvedge lint`.

use super::check::job_summary;
use super::output;
use super::target::Targets;
use clap::Args;
use selvedge_engine::__private::support::numbers::{grouped, plural};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_render::Format;
use selvedge_report::declaration::DeclarationError;
use selvedge_report::verdict::Exit;
use selvedge_spec::ir::System;
use selvedge_spec::{Code, examine, source};

#[derive(Debug, Args)]
pub(super) struct LintArgs {
    /// Systems by name, or files that contain a declaration [default: all compiled systems; examples only in a clone]
    targets: Vec<String>,
    /// Output format: any of `check`, such as `json`, `sarif` or `github`
    #[arg(long, value_enum, default_value_t = Format::Text, hide_possible_values = true)]
    format: Format,
}

/// Reads every target and reports the errors of all of them.
pub(super) fn lint(args: &LintArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let mut exit = Exit::Holds;
    let mut summary = String::new();
    let mut errors: Vec<DeclarationError> = Vec::new();
    for target in targets.all(&args.targets) {
        match target {
            Ok(target) => {
                warn_of_macro_errors(&target.declaration);
                summary.push_str(&contents(&target.declaration));
            }
            Err(refused) => {
                output::complain(&refused.error.message);
                // The first failure decides, unless a target cannot even be read.
                if exit == Exit::Holds || refused.error.exit == Exit::Usage {
                    exit = refused.error.exit;
                }
                errors.extend(refused.errors);
            }
        }
    }

    let was_check = false;
    if args.format == Format::Github && !errors.is_empty() {
        job_summary(&Format::Markdown.render_errors(&errors, was_check))?;
    }
    output::print(&if args.format == Format::Text { summary } else { args.format.render_errors(&errors, was_check) })?;
    Ok(exit)
}

/// Names what the macro would refuse in a `.life` file. That is no error, because the file need not become Rust.
fn warn_of_macro_errors(declaration: &Declaration) {
    let Ok(tokens) = source::tokens(&declaration.text) else { return };
    let is_expanded = true;
    let analysis = examine(tokens, is_expanded);
    // These are the codes of the checks that `is_expanded` adds: of the names and the traits of generated items.
    let codes = [Code::NameCollision, Code::TypeMismatch];
    for problem in analysis.diagnostics.iter().filter(|problem| codes.contains(&problem.code)) {
        let (line, column) = analysis.spans.position(problem.at);
        let help = problem.help.as_deref().unwrap_or_default();
        output::complain(&format!(
            "warning: {}:{line}:{}: {}, so `lifecycle!` refuses this file: {help}",
            declaration.path,
            column + 1,
            problem.message
        ));
    }
}

/// The line for a declaration without errors.
fn contents(declaration: &Declaration) -> String {
    let system = &*declaration.system;
    let rules = plural(system.rules.len(), "rule");
    let items = if system.is_machine() { items_of_machine(system) } else { items_of_context(system) };
    format!("{}: {items}, {rules}: no errors\n", declaration.path)
}

fn items_of_machine(system: &System) -> String {
    // The translation adds one outcome to each command, and the one that creates the machine.
    let added_outcomes = system.commands.len() + 1;
    let transitions = plural(outcome_count(system) - added_outcomes, "transition");
    format!("{}, {transitions}", plural(system.entities[0].states.len(), "state"))
}

fn items_of_context(system: &System) -> String {
    let entities = match system.entities.len() {
        count @ (0 | 1) => plural(count, "entity"),
        count => format!("{} entities", grouped(count)),
    };
    let types = if system.types.is_empty() { String::new() } else { plural(system.types.len(), "type") + ", " };
    let commands = plural(system.commands.len(), "command");
    format!("{entities}, {types}{commands} with {}", plural(outcome_count(system), "outcome"))
}

fn outcome_count(system: &System) -> usize {
    system.commands.iter().map(|command| command.outcomes.len()).sum()
}
