//! A system with the code that was generated from its declaration, ready to be checked.

use crate::comparison::{Comparison, compare};
use crate::declaration::{CommandError, Declaration};
use crate::evidence::proof_file_problems;
use crate::interactive::{DynSession, Session, SessionInput};
use crate::options::Options;
use crate::plan::CheckPlan;
use crate::probe::{Probed, ProbedCode};
use crate::report::{Report, Style, text};
use crate::subject::{Generated, Opaque, Surrounded};
use crate::verdict::Verdict;
use selvedge::Store;
use selvedge_report::declaration::{with_proof_file, with_proof_text};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, LoweredSystem};
use std::io::Write;
use std::path::Path;
use std::sync::Arc;

/// A system with the code that was generated from its declaration; [`system!`](crate::system) makes one.
#[derive(Clone, Copy, Debug)]
pub struct GeneratedSystem {
    /// The name on the command line.
    pub name: &'static str,
    /// The directory to which `path` is relative; empty if `path` is already the name to print.
    root: &'static str,
    /// The file that declares the system.
    path: &'static str,
    /// The text of that file.
    pub text: &'static str,
    /// The proofs that count if no proof file lies beside the declaring file.
    proofs: &'static str,
    /// The path of the generated store, as a crate that uses it writes it, such as `orders::Orders`.
    pub store: &'static str,
    make_subject: MakeGenerated,
    start_session: StartSession,
}

type MakeGenerated = fn(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<Opaque, String>;
type StartSession = fn(&SessionInput) -> Result<Box<dyn DynSession>, String>;

/// Creates a [`GeneratedSystem`] in the crate that declares it, from a name for the command line, the store that
/// `lifecycle!` generated, and the declaring file relative to the crate's root.
///
/// ```
/// use selvedge_engine::{GeneratedSystem, system};
///
/// const AGENTS: GeneratedSystem =
///     system!("agents", selvedge_model::loom_agent::LoomAgents, "../../model/src/loom_agent.rs");
/// AGENTS.assert_holds("s");
/// ```
#[macro_export]
macro_rules! system {
    ($name:literal, $store:path, $file:literal) => {
        $crate::GeneratedSystem::new::<$store>(
            $name,
            $file,
            ::core::include_str!(::core::concat!(::core::env!("CARGO_MANIFEST_DIR"), "/", $file)),
            ::core::stringify!($store),
        )
        .within(::core::env!("CARGO_MANIFEST_DIR"))
    };
}

/// Creates a [`GeneratedSystem`] for a standalone machine, from its file relative to the crate's root. It needs nothing of your crate.
///
/// It compiles the code of the machine once more, with stand-ins for your types and functions. If the crate has that code as a
/// file, add `.exported_to("src/order.rs").assert_all_hold()`, which needs the feature `export`.
///
/// ```
/// selvedge_engine::machine!("doc/order.life").assert_all_hold();
/// ```
#[macro_export]
macro_rules! machine {
    ($file:literal) => {{
        #[allow(
            warnings,
            unused,
            unreachable_pub,
            missing_docs,
            missing_debug_implementations,
            clippy::all,
            clippy::pedantic,
            clippy::nursery,
            clippy::restriction
        )]
        mod probed {
            $crate::__private::probe::expand! { [$crate::__private::probe] file = $file }
        }
        $crate::GeneratedSystem::of_probe::<probed::__Probe>(
            $file,
            ::core::include_str!(::core::concat!(::core::env!("CARGO_MANIFEST_DIR"), "/", $file)),
        )
        .within(::core::env!("CARGO_MANIFEST_DIR"))
    }};
}

impl GeneratedSystem {
    /// The system of a standalone machine; [`machine!`](crate::machine) fills in the arguments.
    #[doc(hidden)]
    #[must_use]
    pub const fn of_probe<P: ProbedCode>(path: &'static str, text: &'static str) -> Self {
        Self {
            name: path,
            root: "",
            path,
            text,
            proofs: "",
            store: "standalone",
            make_subject: |system, commands| Ok(Opaque::new(Probed::new::<P>(system, commands))),
            start_session: |input| {
                Ok(Box::new(Session::start(input, Probed::new::<P>(&input.system, &input.commands))?))
            },
        }
    }

    /// Asserts that a file, relative to the crate's root, is what `selvedge export rust` writes for this machine. The other
    /// assertions then are about that file.
    ///
    /// # Panics
    /// If the file is missing, stale or edited, with the command that writes it again.
    #[cfg(feature = "export")]
    #[track_caller]
    #[must_use = "this has not checked the machine: call `assert_all_hold`"]
    pub fn exported_to(self, file: &str) -> Self {
        let expected =
            selvedge_standalone::export(self.path, self.text).unwrap_or_else(|problems| panic!("{problems}"));
        let problem = match std::fs::read_to_string(Path::new(self.root).join(file)) {
            // Git can check the file out with other line endings.
            Ok(found) if found.lines().eq(expected.lines()) => return self,
            Ok(found) => {
                let line =
                    found.lines().zip(expected.lines()).take_while(|(found, expected)| found == expected).count() + 1;
                format!("{file}:{line}: this is not the code of `{}`, so no proof applies to it", self.path)
            }
            Err(error) => format!("cannot read `{file}`: {error}"),
        };
        panic!(
            "{problem}\nhelp: make your edits in the declaration, and run this with Selvedge {}, in the root of the crate:\n    \
             selvedge export rust {} --output {file}",
            env!("CARGO_PKG_VERSION"),
            self.path
        )
    }

    /// The system of a generated store; [`system!`](crate::system) fills in the arguments.
    #[must_use]
    pub const fn new<S: Store + 'static>(
        name: &'static str,
        path: &'static str,
        text: &'static str,
        store: &'static str,
    ) -> Self {
        Self {
            name,
            root: "",
            path,
            text,
            proofs: "",
            store,
            make_subject: make_subject::<S>,
            start_session: start_session::<S>,
        }
    }

    /// The same system with the text of its proof file, for a program that runs away from its sources.
    #[must_use]
    pub const fn with_proofs(self, proofs: &'static str) -> Self {
        Self { proofs, ..self }
    }

    /// The same system, with its path relative to this directory.
    #[must_use]
    pub const fn within(self, root: &'static str) -> Self {
        Self { root, ..self }
    }

    /// The declaring file. Its path is relative to the current directory if the file is below that, as annotations in a
    /// repository need it.
    #[must_use]
    pub fn path(&self) -> String {
        let file = Path::new(self.root).join(self.path);
        let here = std::env::current_dir().unwrap_or_default();
        file.strip_prefix(here).unwrap_or(Path::new(self.path)).display().to_string()
    }

    /// The system's declaration.
    ///
    /// # Errors
    /// If the text is no valid declaration. The compiler has accepted it, so this does not happen to a system made by
    /// [`system!`](crate::system).
    pub fn declaration(&self, colour: bool) -> Result<Declaration, CommandError> {
        let declaration = with_proof_text(Declaration::parse(&self.path(), self.text, colour)?, self.proofs);
        Ok(with_proof_file(declaration, &Path::new(self.root).join(self.path)))
    }

    /// Checks the generated code with the methods of a plan.
    ///
    /// # Errors
    /// If a rule is unknown, or the bound is unknown or too large.
    pub fn check(
        &self,
        declaration: &Declaration,
        options: &Options,
        plan: CheckPlan<'_>,
    ) -> Result<Report, CommandError> {
        plan.check(declaration, options, &self.make_subject)
    }

    /// Asserts that the generated code does what the declaration says: in random runs, and in steps from rows at the
    /// limits of guards and types. That takes seconds, and needs neither a bound nor Z3. It does not judge the declared
    /// rules: [`assert_all_hold`](Self::assert_all_hold) does.
    ///
    /// Returns the outcomes that were not executed and that the declaration excuses, such as `Pay.late`.
    ///
    /// # Panics
    /// If an outcome, a row, an event, an error, a view or their JSON differs, with the steps to it as the message. Also
    /// if any other outcome was not executed.
    #[track_caller]
    #[expect(clippy::must_use_candidate, reason = "the declaration names these outcomes too")]
    pub fn assert_matches_declaration(&self) -> Vec<String> {
        let compared = self.declaration(false).and_then(|declaration| {
            for problem in proof_file_problems(&declaration) {
                // Cargo would hide the output of `eprintln`. The result does not depend on whether anybody can read this.
                let _ = std::io::stderr().write_all(format!("note: {problem}\n").as_bytes());
            }
            compare(&declaration, &Options::default(), &self.make_subject)
        });

        match compared.unwrap_or_else(|error| panic!("{}", error.message)) {
            Comparison::Matches { excused } => excused,
            Comparison::Differs(difference) => self.fail_for(&difference),
            Comparison::Incomplete(outcomes) => panic!(
                "no step has executed these outcomes of `{}`, so their code is untested:\n    {}\n\
                 help: if one cannot answer, mend its guard or delete it. To do without its test, write \
                 `#[allow(every_outcome_reached, reason = \"...\")]` before it",
                self.store,
                outcomes.join("\n    ")
            ),
        }
    }

    #[track_caller]
    fn fail_for(&self, difference: &str) -> ! {
        panic!(
            "`{}` does not do what `{}` declares, so no proof applies to it:\n{difference}\
             help: if the store is generated from this file, that is a fault of Selvedge; please report it",
            self.store, self.path
        )
    }

    /// Asserts that the generated code passes every method of `selvedge check`: all bounds, random runs and proofs. A
    /// rule without `within` must be proved. If that takes Z3 and it is missing, the message says how to install it.
    ///
    /// # Panics
    /// If the verdict is not *holds*, with the report as the message. Also if
    /// [`assert_matches_declaration`](Self::assert_matches_declaration) would find a difference.
    #[track_caller]
    pub fn assert_all_hold(&self) {
        let declaration = self.declaration(false).unwrap_or_else(|error| panic!("{}", error.message));
        let options = Options::default();
        assert_passed(self.check(&declaration, &options, CheckPlan::new()));

        // The proofs are about the declaration, and the check has executed the code only in the worlds that it has met.
        let compared = compare(&declaration, &options, &self.make_subject);
        if let Comparison::Differs(difference) = compared.unwrap_or_else(|error| panic!("{}", error.message)) {
            self.fail_for(&difference);
        }
    }

    /// Asserts that every rule holds for the generated code within the bound of this name. For tests of the crate that
    /// declares the system. The name `"unbounded"` has the effect of `--unbounded`, unless a bound has it.
    ///
    /// # Panics
    /// If a rule does not hold, with the report as the message; and if there is no such bound.
    #[track_caller]
    pub fn assert_holds(&self, bound: &str) {
        let checked = self.declaration(false).and_then(|declaration| {
            let mut options = Options::default();
            // If more messages wait than the bound has room for, try again without a bound.
            options.unbounded.after_full_room = true;

            let asks_for_no_bound = bound == "unbounded" && declaration.bound(Some(bound)).is_err();
            if asks_for_no_bound {
                options.unbounded.enabled = true;
            } else {
                options.bound = Some(bound.to_owned());
            }
            self.check(&declaration, &options, CheckPlan::new())
        });
        assert_passed(checked);
    }

    /// Creates a model of stateright for the bound of this name. `S` is the system's store.
    ///
    /// # Errors
    /// As [`StoreModel::new`](crate::model::StoreModel::new).
    #[cfg(feature = "stateright")]
    pub fn model<S: Store + 'static>(&self, bound: &str) -> Result<crate::model::StoreModel<S>, CommandError> {
        crate::model::StoreModel::new(&self.declaration(false)?, bound)
    }

    /// Starts a session in which the caller chooses the steps of the generated code.
    ///
    /// # Errors
    /// If the generated code does not accept the commands.
    pub fn start_session(&self, input: &SessionInput) -> Result<Box<dyn DynSession>, String> {
        (self.start_session)(input)
    }
}

#[track_caller]
fn assert_passed(checked: Result<Report, CommandError>) {
    let report = checked.unwrap_or_else(|error| panic!("{}", error.message));
    let style = Style { colour: false, width: 100, verbose: false };
    assert!(report.verdict == Verdict::Holds, "{}", text(report.verdict, std::slice::from_ref(&report), style));
}

/// Wraps the generated store for the engine. `Surrounded` adds what the store lacks, such as outside systems.
fn make_subject<S: Store + 'static>(
    system: &Arc<LoweredSystem>,
    commands: &[(CommandId, Input)],
) -> Result<Opaque, String> {
    if Surrounded::<S>::is_needed(system) {
        return Surrounded::<S>::new(system, commands).map(Opaque::new);
    }
    Generated::<S>::new(Arc::clone(system), commands).map(Opaque::new)
}

fn start_session<S: Store + 'static>(input: &SessionInput) -> Result<Box<dyn DynSession>, String> {
    if Surrounded::<S>::is_needed(&input.system) {
        return Ok(Box::new(Session::start(input, Surrounded::<S>::new(&input.system, &input.commands)?)?));
    }
    let subject = Generated::<S>::new(Arc::clone(&input.system), &input.commands)?;
    Ok(Box::new(Session::start(input, subject)?))
}
