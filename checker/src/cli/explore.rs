//! `selvedge explore`.

use super::ExploreArgs;
use super::output;
use super::target::Targets;
use crate::web::{Server, WebSession};
use selvedge_engine::declaration::CommandError;
use selvedge_engine::verdict::Exit;
use std::sync::Arc;

/// Serves the explorer for one system until the process ends.
pub(super) fn explore(args: &ExploreArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let target = targets.find_or_first(args.target.as_deref())?;
    let declaration = target.declaration.clone();
    let system = declaration.system.name.text.clone();
    let session = WebSession::new(declaration, args.bound.as_deref(), |input| target.start_session(input))?;
    let server = Server::listen(args.port)?;
    output::print(&format!("{system} is at {} (Ctrl-C stops the explorer)\n", server.address()))?;
    server.run(&Arc::new(session));
    Ok(Exit::Holds)
}
