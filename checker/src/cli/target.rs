//! Targets of commands: compiled systems by name, and files.

use super::output;
use selvedge_engine::__private::interactive::{DynSession, SessionInput, start_interpreted_session};
use selvedge_engine::__private::unbounded::with_derived_bound;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::{CheckPlan, GeneratedSystem, Options};
use selvedge_report::declaration::{Lints, RefusedDeclaration, proof_path};
use selvedge_report::report::Report;
use selvedge_spec::ir::EntityId;
use selvedge_spec::spelling::nearest;
use selvedge_systems::example::{ControllerChecks, Example, PolicyCheck};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

/// Finds targets among the compiled systems and the files.
#[derive(Clone, Copy, Debug)]
pub(super) struct Targets<'s> {
    pub(super) systems: &'s [GeneratedSystem],
    /// The descriptions of those systems that are examples.
    pub(super) examples: &'static [Example],
    /// True if diagnostics of declarations are coloured.
    pub(super) colour: bool,
    pub(super) lints: Lints,
}

/// A declaration, with the code generated from it if that is compiled in.
#[derive(Clone)]
pub(super) struct CliTarget {
    pub(super) declaration: Declaration,
    compiled: Option<GeneratedSystem>,
    pub(super) example: Option<&'static Example>,
    /// The file that was named. It has the declaration, or includes it with `lifecycle!(file = "...")`.
    file: PathBuf,
}

impl Targets<'_> {
    /// The same targets as old versions, which no lint refuses.
    pub(super) fn of_the_past(self) -> Self {
        Self { lints: Lints::Ignore, ..self }
    }

    /// Finds a target by the name of a compiled system or by the path of a file.
    pub(super) fn find(&self, name: &str) -> Result<CliTarget, CommandError> {
        Ok(self.examine(name)?)
    }

    /// Like [`Self::find`], but the error keeps the details that a report needs.
    fn examine(&self, name: &str) -> Result<CliTarget, RefusedDeclaration> {
        if let Some(system) = self.compiled(name) {
            return self.target(system).map_err(|error| RefusedDeclaration::unreadable(&system.path(), error));
        }
        if is_file(name) {
            let declaration = Declaration::examine(name, self.colour, self.lints)?;
            return Ok(CliTarget { declaration, compiled: None, example: None, file: name.into() });
        }
        Err(RefusedDeclaration::unreadable(name, self.unknown(name, self.near(name).map(|near| format!("`{near}`")))))
    }

    /// The named target, or the first compiled system.
    pub(super) fn find_or_first(&self, name: Option<&str>) -> Result<CliTarget, CommandError> {
        match name {
            Some(name) => self.find(name),
            None => self.target(self.defaults()?[0]),
        }
    }

    /// The named targets, or else the default systems.
    pub(super) fn all(&self, names: &[String]) -> Vec<Result<CliTarget, RefusedDeclaration>> {
        if !names.is_empty() {
            return names.iter().map(|name| self.examine(name)).collect();
        }
        match self.defaults() {
            Ok(systems) => systems.into_iter().map(|system| self.examine(system.name)).collect(),
            Err(error) => vec![Err(RefusedDeclaration::unreadable(".", error))],
        }
    }

    /// The systems for a command without a target: at least one.
    fn defaults(&self) -> Result<Vec<&GeneratedSystem>, CommandError> {
        let is_default = |system: &&GeneratedSystem| self.example(system).is_none_or(Example::is_default);
        let defaults: Vec<_> = self.systems.iter().filter(is_default).collect();
        if !defaults.is_empty() {
            return Ok(defaults);
        }
        let file = declaring_file().unwrap_or_else(|| "orders.life".to_owned());
        let mut message = format!(
            "name a file that contains a declaration, such as `{file}`\n  \
             help: `selvedge init my-crate` creates a crate with a declaration"
        );
        if !self.systems.is_empty() {
            let _ = write!(message, "\n  help: examples can be named as well: {}", self.names());
        }
        Err(CommandError::usage(message))
    }

    /// The names of the compiled systems.
    fn names(&self) -> String {
        self.systems.iter().map(|system| system.name).collect::<Vec<_>>().join(", ")
    }

    /// The declaration at this path, of a compiled system or in a file.
    pub(super) fn declared_at(&self, path: &str) -> Result<CliTarget, CommandError> {
        let is_stored_path = |system| self.example(system).is_some_and(|example| example.stored_path == Some(path));
        match self.systems.iter().find(|&system| system.path() == path || is_stored_path(system)) {
            Some(system) => self.target(system),
            None => self.find(path),
        }
    }

    /// The compiled system of this name.
    pub(super) fn compiled(&self, name: &str) -> Option<&GeneratedSystem> {
        self.systems.iter().find(|system| system.name == name)
    }

    fn example(&self, system: &GeneratedSystem) -> Option<&'static Example> {
        self.examples.iter().find(|example| example.system.name == system.name)
    }

    /// The policies of all controllers.
    pub(super) fn policies(&self) -> impl Iterator<Item = &'static dyn PolicyCheck> {
        self.examples.iter().flat_map(Example::policies).copied()
    }

    /// The error for a mistyped command. Without a command every argument is a target, so a mistyped command arrives as
    /// one.
    pub(super) fn mistyped(&self, targets: &[String]) -> Option<CommandError> {
        let name = targets.first()?;
        if self.compiled(name).is_some() || is_file(name) || self.near(name).is_some() {
            return None;
        }
        let program = super::program::command(self.examples);
        let near = nearest(name, program.get_subcommands().map(clap::Command::get_name))?;
        Some(self.unknown(name, Some(format!("the command `{near}`"))))
    }

    fn target(&self, system: &GeneratedSystem) -> Result<CliTarget, CommandError> {
        Ok(CliTarget {
            declaration: system.declaration(self.colour)?,
            compiled: Some(*system),
            example: self.example(system),
            file: system.path().into(),
        })
    }

    fn near(&self, name: &str) -> Option<&'static str> {
        nearest(name, self.systems.iter().map(|system| system.name))
    }

    fn unknown(&self, name: &str, near: Option<String>) -> CommandError {
        let near = near.map_or(String::new(), |near| format!(", did you mean {near}?"));
        let names = self.names();
        CommandError::usage(format!(
            "no system is called `{name}`{near}\n  systems: {names}\n  a file is named by its path, such as `./{name}.life`"
        ))
    }
}

impl CliTarget {
    /// The files from which the target is read. Its proof file is among them even if there is none yet.
    pub(super) fn files(&self) -> Vec<PathBuf> {
        vec![self.file.clone(), PathBuf::from(&self.declaration.path), proof_path(&self.declaration)]
    }

    /// Gives the declaration a bound if it has none, and says so. `chosen` is the bound that the user has asked for.
    pub(super) fn derive_missing_bound(&mut self, chosen: Option<&str>) {
        let Some((bounded, text)) = with_derived_bound(&self.declaration) else { return };
        // The user has named another bound than the derived one. The caller's own lookup then reports that.
        if bounded.bound(chosen).is_err() {
            return;
        }

        output::complain(&format!(
            "note: `{}` declares no bound, so `{text}` is used: declare one for more rows or other values",
            bounded.path
        ));
        self.declaration = bounded;
    }

    /// Checks the generated code, or the declaration alone if no code is compiled in. A loop has a check of its own,
    /// which takes the place of the plan: that of its default policy.
    pub(super) fn check(&self, options: &Options, plan: CheckPlan<'_>) -> Result<Report, CommandError> {
        match (self.policies().first(), &self.compiled) {
            (Some(policy), _) => policy.check(&self.declaration, options),
            (None, Some(system)) => system.check(&self.declaration, options, plan),
            (None, None) => plan.check_interpreted(&self.declaration, options),
        }
    }

    /// The checks of the controller, if the target is a *loop*: a system that is checked together with the code that
    /// reads its rows and sends its commands.
    pub(super) fn controller(&self) -> Option<ControllerChecks> {
        self.example?.controller
    }

    pub(super) fn is_loop(&self) -> bool {
        self.controller().is_some()
    }

    /// The policies of a loop, the default first; none for other targets.
    pub(super) fn policies(&self) -> &'static [&'static dyn PolicyCheck] {
        self.example.map_or(&[], Example::policies)
    }

    /// The entity of this name, or the only one.
    pub(super) fn entity(&self, name: Option<&str>) -> Result<EntityId, CommandError> {
        let entities = &self.declaration.system.entities;
        let names: Vec<&str> = entities.iter().map(|entity| entity.name.as_str()).collect();
        let found = match name {
            None if names.len() == 1 => Some(0),
            None => None,
            Some(name) => names.iter().position(|entity| *entity == name),
        };
        found.map(EntityId).ok_or_else(|| {
            let problem =
                name.map_or("there are several entities".to_owned(), |name| format!("no entity is called `{name}`"));
            CommandError::usage(format!("{problem}: `--entity` is one of {}", names.join(", ")))
        })
    }

    /// The API group of its custom resources, if the system is compiled in with one.
    pub(super) fn group(&self) -> Option<&'static str> {
        self.example?.group
    }

    /// The path of the generated store, if one is compiled in.
    pub(super) fn store(&self) -> Option<&'static str> {
        self.compiled.map(|system| system.store)
    }

    /// Starts an interactive session with the generated code, or with the declaration alone if no code is compiled in.
    pub(super) fn start_session(&self, input: &SessionInput) -> Result<Box<dyn DynSession>, String> {
        match &self.compiled {
            Some(compiled) => compiled.start_session(input),
            None => Ok(start_interpreted_session(input)),
        }
    }
}

/// The first `.life` file in the current directory.
fn declaring_file() -> Option<String> {
    let files = std::fs::read_dir(".").ok()?.filter_map(|entry| Some(entry.ok()?.path()));
    let declaring = files.filter(|path| path.extension().is_some_and(|extension| extension == "life"));
    declaring.filter_map(|path| path.file_name()?.to_str().map(str::to_owned)).min()
}

fn is_file(name: &str) -> bool {
    name.contains(['.', '/', '\\']) || Path::new(name).exists()
}
