//! `selvedge doc` and `selvedge graph`.

use super::destination::ResultDestination;
use super::target::Targets;
use super::{DocArgs, GraphArgs, GraphFormat};
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use selvedge_spec::docgen::{self, AnyState, Diagram};

/// Prints a system's reference page.
pub(super) fn doc(args: &DocArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let target = targets.find(&args.target)?;
    let destination = ResultDestination::of_result(args.output.as_deref(), target.files())?;
    destination.write(&docgen::markdown(&target.declaration.system))?;
    Ok(Exit::Holds)
}

/// Prints a lifecycle diagram.
pub(super) fn graph(args: &GraphArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let target = targets.find(&args.target)?;
    let destination = ResultDestination::of_result(args.output.as_deref(), target.files())?;
    let system = &*target.declaration.system;
    let entity = target.entity(args.entity.as_deref())?;
    let any = if args.each { AnyState::Each } else { AnyState::Once };
    let diagram = Diagram::new(system, entity, any);
    let text = match args.format {
        GraphFormat::Mermaid => diagram.mermaid(),
        GraphFormat::Dot => diagram.dot(),
        GraphFormat::Svg => diagram.svg(),
    };
    destination.write(&text)?;
    Ok(Exit::Holds)
}
