//! `selvedge replay`.

use super::ReplayArgs;
use super::destination::require_new_file;
use super::output;
use super::target::Targets;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use selvedge_systems::example::PolicyCheck;
use selvedge_systems::replay::{SavedLoop, SavedPath, promoted, render, replay as replay_path};
use std::path::Path;

/// Replays a path; with `--promote`, also writes a test.
pub(super) fn replay(args: &ReplayArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    if let Some(test_file) = &args.promote {
        require_new_file("--promote", test_file)?;
    }
    let file = args.file.display().to_string();
    let bytes =
        std::fs::read(&args.file).map_err(|error| CommandError::usage(format!("cannot read `{file}`: {error}")))?;
    let saved = SavedPath::read(&bytes, args.rule.as_deref())
        .map_err(|error| CommandError::usage(format!("`{file}` cannot be replayed: {error}")))?;

    let targets = targets.of_the_past();
    let target = match &args.against {
        Some(name) => targets.find(name)?,
        None => targets.declared_at(&saved.declaration)?,
    };

    let replayed = match &saved.in_loop {
        None => replay_path(&target.declaration, &saved, |input| target.start_session(input)),
        Some(SavedLoop { policy, bound }) => {
            reject_options_for_loop(args)?;
            policy_named(policy, targets)?.replay(&target.declaration, bound, &saved)?
        }
    };
    output::print(&render(&target.declaration, &saved, &replayed))?;

    if replayed.departs() {
        if args.promote.is_some() {
            output::complain("error: no test is written, because the results differ from the file");
        }
        return Ok(Exit::Violated);
    }

    if let Some(test_file) = &args.promote {
        let store = target.store().ok_or_else(|| {
            CommandError::usage(
                "no code generated from this declaration is compiled in, so there is nothing to test".to_owned(),
            )
        })?;
        let name = test_name(test_file)?;
        let test = promoted(&target.declaration, &saved, &replayed, store, &name);
        output::write(test_file, &test)?;
        output::print(&format!("Wrote the test {}.\n", test_file.display()))?;
    }
    Ok(Exit::Holds)
}

/// The policy that a report names.
fn policy_named(name: &str, targets: Targets<'_>) -> Result<&'static dyn PolicyCheck, CommandError> {
    let found = targets.policies().find(|policy| [policy.name().in_json, policy.name().word].contains(&name));
    found.ok_or_else(|| CommandError::usage(format!("no controller of this program has the policy `{name}`")))
}

/// Rejects options that do not apply to a path of a controller's loop.
fn reject_options_for_loop(args: &ReplayArgs) -> Result<(), CommandError> {
    if args.against.is_some() {
        let message = "a path of a controller's loop is replayed with the compiled controller";
        return Err(CommandError::usage(format!("{message}: omit `--against`")));
    }
    if args.promote.is_some() {
        let message = "a path of a controller's loop cannot become a test of commands alone";
        return Err(CommandError::usage(format!("{message}: keep the report and replay it, without `--promote`")));
    }
    Ok(())
}

/// The name of the test, which is that of its file. Fails if that is not in snake case.
fn test_name(path: &Path) -> Result<String, CommandError> {
    let stem = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    let is_name = stem.starts_with(|c: char| c.is_ascii_lowercase())
        && stem.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_');
    if is_name && path.extension().is_some_and(|ending| ending == "rs") {
        return Ok(stem.to_owned());
    }
    let help = "use a `.rs` file in snake case, such as `tests/late_check.rs`";
    Err(CommandError::usage(format!("`{}` is not a valid name for a test: {help}", path.display())))
}
