//! Targets of commands: compiled systems by name, and files.

use super::output;
use crate::check::{CheckOptions, EngineChoice, check_interpreted};
use crate::systems::{NamedSystem, start_interpreted_session};
use selvedge_engine::__private::interactive::{DynSession, SessionInput};
use selvedge_engine::__private::unbounded::with_derived_bound;
use selvedge_engine::CheckPlan;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::{Lints, RefusedDeclaration, proof_path};
use selvedge_report::report::Report;
use selvedge_spec::ir::EntityId;
use selvedge_spec::spelling::nearest;
use selvedge_systems::examples::{is_default, main_bounds, main_engine};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

/// Finds targets among the compiled systems and the files.
#[derive(Clone, Copy, Debug)]
pub(super) struct Targets<'s> {
    pub(super) systems: &'s [NamedSystem],
    /// True if diagnostics of declarations are coloured.
    pub(super) colour: bool,
    pub(super) lints: Lints,
}

/// A declaration, with the code generated from it if that is compiled in.
pub(super) struct CliTarget {
    pub(super) declaration: Declaration,
    compiled: Option<NamedSystem>,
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
            return Ok(CliTarget { declaration, compiled: None, file: name.into() });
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
    fn defaults(&self) -> Result<Vec<&NamedSystem>, CommandError> {
        let defaults: Vec<&NamedSystem> = self.systems.iter().filter(|system| is_default(system)).collect();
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
        match self.systems.iter().find(|system| system.is_declared_at(path)) {
            Some(system) => self.target(system),
            None => self.find(path),
        }
    }

    /// The compiled system of this name.
    pub(super) fn compiled(&self, name: &str) -> Option<&NamedSystem> {
        self.systems.iter().find(|system| system.name == name)
    }

    /// The error for a mistyped command. Without a command every argument is a target, so a mistyped command arrives as
    /// one.
    pub(super) fn mistyped(&self, targets: &[String]) -> Option<CommandError> {
        let name = targets.first()?;
        if self.compiled(name).is_some() || is_file(name) || self.near(name).is_some() {
            return None;
        }
        let program = super::command();
        let near = nearest(name, program.get_subcommands().map(clap::Command::get_name))?;
        Some(self.unknown(name, Some(format!("the command `{near}`"))))
    }

    fn target(&self, system: &NamedSystem) -> Result<CliTarget, CommandError> {
        Ok(CliTarget {
            declaration: system.declaration(self.colour)?,
            compiled: Some(*system),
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

    /// Checks the generated code, or the declaration alone if no code is compiled in.
    pub(super) fn check(&self, options: &CheckOptions) -> Result<Report, CommandError> {
        match &self.compiled {
            Some(system) => system.check(&self.declaration, options),
            None => check_interpreted(&self.declaration, options),
        }
    }

    /// Checks with the methods of a plan. The loop of a controller has only its own search.
    pub(super) fn check_with(&self, options: &CheckOptions, plan: CheckPlan<'_>) -> Result<Report, CommandError> {
        match &self.compiled {
            Some(system) if system.is_loop => system.check(&self.declaration, options),
            Some(system) => system.check_with(&self.declaration, &options.for_engine(), plan),
            None => plan.check_interpreted(&self.declaration, &options.for_engine()),
        }
    }

    /// The engine that checks the system if no target is named.
    pub(super) fn main_engine(&self) -> EngineChoice {
        self.compiled.as_ref().map(main_engine).unwrap_or_default()
    }

    /// Returns true if the target is a *loop*: a system that is checked together with its controller, which is code
    /// that reads rows and sends commands.
    pub(super) fn is_loop(&self) -> bool {
        self.compiled.is_some_and(|system| system.is_loop)
    }

    /// The bounds in which an example is checked if no target is named; none for other systems.
    pub(super) fn main_bounds(&self) -> &'static [&'static str] {
        self.compiled.as_ref().map_or(&[], main_bounds)
    }

    /// The entity of this name, or the only one.
    pub(super) fn entity(&self, name: Option<&str>) -> Result<EntityId, CommandError> {
        let entities = &self.declaration.system.as_declared().entities;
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
        self.compiled.and_then(|system| system.group)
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
