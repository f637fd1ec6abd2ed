//! Runs SPIN and rumur: compiles the exported system, executes it, and parses the result.

use crate::engine::support::check_narrowly;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_spec::export;
use selvedge_spec::interpret::first_worlds;
use selvedge_tests::{OptionalProgram, Scratch, ask_for};
use std::process::Command;

/// The result of another checker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Found {
    pub(crate) worlds: usize,
    pub(crate) steps: u128,
    /// The violated rule, if there is one: a text with the rule's name or condition.
    pub(crate) broken: Option<String>,
}

/// The other checkers.
pub(crate) struct Witnesses {
    /// The option for the C compiler. Optimising a small model takes longer than exploring it.
    optimisation: &'static str,
}

impl Witnesses {
    /// Returns `None` if a tool is not installed, which is an error in continuous integration.
    pub(crate) fn installed() -> Option<Self> {
        // SPIN starts `gcc` by that name.
        let are_installed = ask_for(&[OptionalProgram::Spin, OptionalProgram::Rumur, OptionalProgram::Gcc]);
        are_installed.then_some(Self { optimisation: "-O0" })
    }

    /// The checkers for a model with this number of steps.
    pub(crate) fn for_steps(&self, steps: u128) -> Self {
        Self { optimisation: if steps > 1_000_000 { "-O1" } else { self.optimisation } }
    }

    /// Checks a bounded system with SPIN.
    pub(crate) fn spin(&self, declaration: &Declaration, bound: &str) -> Found {
        let text = export::promela(&declaration.system, index(declaration, bound), true).expect("it can be exported");
        let place = Place::new(declaration, bound, "spin");
        place.write("model.pml", &text);
        place.run("spin", &["-a", "model.pml"]);
        place.run("cc", &[self.optimisation, "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c"]);
        let said = place.run("./pan", &["-m1000000"]);
        // Where rows exist from the start, a state of its own leads to each first world.
        let system = &declaration.lowered;
        let bound = &system.bounds[index(declaration, bound)];
        let first = if bound.start.is_empty() { 0 } else { first_worlds(system, bound).len() as u64 };
        let worlds = number_before(&said, " states, stored") - first.min(1);
        let transitions = number_before(&said, " transitions (= stored+matched)");
        // SPIN also counts the transition to the initial world, and in each world one step that asserts the rules over
        // worlds.
        let asserting = if text.contains(":: d_step { rules() }") { worlds } else { 0 };
        let broken = said.lines().find(|line| line.starts_with("pan:1:")).map(str::to_owned);
        Found { worlds: as_usize(worlds), steps: transitions.saturating_sub(1 + first + asserting).into(), broken }
    }

    /// Checks a bounded system with rumur.
    pub(crate) fn rumur(&self, declaration: &Declaration, bound: &str) -> Found {
        let text = export::murphi(&declaration.system, index(declaration, bound), true).expect("it can be exported");
        let place = Place::new(declaration, bound, "rumur");
        place.write("model.m", &text);
        place.run("rumur", &["--deadlock-detection", "off", "--output", "pan.c", "model.m"]);
        place.run("cc", &[self.optimisation, "-march=native", "-o", "pan", "pan.c", "-lpthread"]);
        let said = place.run("./pan", &[]);
        let broken = said
            .lines()
            .find(|line| line.contains("Assertion failed:") || line.contains("\" failed"))
            .map(str::to_owned);
        let worlds = as_usize(number_before(&said, " states, "));
        Found { worlds, steps: number_before(&said, " rules fired").into(), broken }
    }
}

/// Checks a bounded system with Selvedge's interpreter.
pub(crate) fn checked(declaration: &Declaration, bound: &str) -> Report {
    let options = Options { bound: Some(bound.to_owned()), engine: EngineChoice::Exact, ..Options::default() };
    check_narrowly(declaration, &options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// The index of a bound in its declaration.
pub(crate) fn index(declaration: &Declaration, bound: &str) -> usize {
    let found = declaration.system.bounds.iter().position(|declared| declared.name.text == bound);
    found.unwrap_or_else(|| panic!("no bound `{bound}`"))
}

/// A temporary directory for one run.
struct Place(Scratch);

impl Place {
    fn new(declaration: &Declaration, bound: &str, tool: &str) -> Self {
        Self(Scratch::new(&format!("{}-{bound}-{tool}", declaration.system.name)))
    }

    fn write(&self, name: &str, text: &str) {
        self.0.file(name, text);
    }

    /// Runs a tool. Returns its stdout, and its stderr if it fails.
    fn run(&self, tool: &str, arguments: &[&str]) -> String {
        let program = if tool.starts_with("./") { self.0.path(tool) } else { tool.to_owned() };
        let ran = Command::new(program).args(arguments).current_dir(self.0.directory()).output().expect("it runs");
        let said = format!("{}{}", String::from_utf8_lossy(&ran.stdout), String::from_utf8_lossy(&ran.stderr));
        // A model checker reports a violation by its exit code, which is no failure. A failed compiler is one.
        assert!(ran.status.success() || tool.starts_with("./"), "{tool} {arguments:?}: {said}");
        said
    }
}

/// The number before the last occurrence of these words. Earlier ones are progress messages.
fn number_before(said: &str, words: &str) -> u64 {
    let before = said.rsplit_once(words).map(|(before, _)| before);
    let digits = before.and_then(|before| before.rsplit(|letter: char| !letter.is_ascii_digit()).next());
    digits.and_then(|digits| digits.parse().ok()).unwrap_or_else(|| panic!("no number before `{words}` in:\n{said}"))
}

fn as_usize(number: u64) -> usize {
    usize::try_from(number).expect("it fits")
}
