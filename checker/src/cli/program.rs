//! The program: its command line, which describes the examples that it comes with, and the way from there to a command.

use super::output::{self, Output};
use super::target::Targets;
use super::{Cli, dispatch};
use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Arg, CommandFactory, FromArgMatches};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::GeneratedSystem;
use selvedge_report::declaration::Lints;
use selvedge_report::verdict::Exit;
use selvedge_systems::example::Example;
use std::ffi::OsString;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::ExitCode;

/// Runs the command line of a program whose compiled systems are these examples.
pub fn run_with_examples(examples: &'static [Example], arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let systems: Vec<_> = examples.iter().map(|example| example.system).collect();
    run(&systems, examples, arguments)
}

/// Runs the command line. Each example describes the system of its name.
pub(super) fn run(
    systems: &[GeneratedSystem],
    examples: &'static [Example],
    arguments: impl IntoIterator<Item = OsString>,
) -> ExitCode {
    let arguments: Vec<OsString> = arguments.into_iter().collect();
    let cli = match parse(examples, &arguments) {
        Ok(cli) => cli,
        Err(error) if error.kind() == clap::error::ErrorKind::InvalidUtf8 => {
            for argument in arguments.iter().skip(1).filter(|argument| argument.to_str().is_none()) {
                output::complain(&format!("error: `{}` is not UTF-8: choose another name", argument.display()));
            }
            return Exit::Usage.into();
        }
        Err(error) => {
            // Help and version are not errors; clap prints them to stdout.
            let exit = if error.use_stderr() { Exit::Usage } else { Exit::Holds };
            let _ = error.print();
            return exit.into();
        }
    };
    let output = Output::new(cli.color);
    let targets = Targets { systems, examples, colour: output.stderr_colour, lints: Lints::Refuse };

    // A panic that arrives here is a bug of the checker: panics of the code under check are caught at the call.
    catch_unwind(AssertUnwindSafe(|| dispatch(cli, targets, output))).unwrap_or(Exit::Internal).into()
}

fn parse(examples: &[Example], arguments: &[OsString]) -> Result<Cli, clap::Error> {
    Cli::from_arg_matches(&command(examples).try_get_matches_from(arguments)?)
}

/// The definition of the command line of a program with these examples.
#[must_use]
pub fn command(examples: &[Example]) -> clap::Command {
    let describe_check = |check: clap::Command| {
        check.mut_args(|option| match option.get_id().as_str() {
            "engine" => option.help(engine_help(examples)),
            "policy" => with_policies(option, examples),
            _ => option,
        })
    };

    // The program itself has the options of `check` too.
    let program = describe_check(Cli::command());
    program.mut_subcommands(|command| if command.get_name() == "check" { describe_check(command) } else { command })
}

fn engine_help(examples: &[Example]) -> String {
    let usual = EngineChoice::default();
    let mut defaults = format!("`{}`", usual.word());
    for Example { system, main_engine, .. } in examples.iter().filter(|example| example.main_engine != usual) {
        defaults += &format!("; without a target, `{}` for `{}`", main_engine.word(), system.name);
    }
    format!("The search that explores the worlds [default: {defaults}]")
}

/// Offers the policies of the example with a controller. The option stays hidden if there is none.
fn with_policies(option: Arg, examples: &[Example]) -> Arg {
    let found = examples.iter().find_map(|example| Some((example.system.name, example.controller?)));
    let Some((target, controller)) = found else { return option };

    let help = format!(
        "The policy of {}; `{}` if the target is `{target}`, every policy without a target",
        controller.name,
        controller.policies[0].name().word
    );
    let values = controller.policies.iter().map(|policy| PossibleValue::new(policy.name().word).help(policy.help()));
    option.hide(false).help(help).value_parser(PossibleValuesParser::new(values))
}
