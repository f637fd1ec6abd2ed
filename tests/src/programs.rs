//! The optional programs: those that some tests need, and a machine with Rust, a C compiler and Git may lack.
//!
//! A test either begins with [`need!`](crate::need), or uses none of them. So it runs whole, or is skipped whole.

use crate::command;
use std::cell::RefCell;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, thread};

/// Hides all optional programs. It names a file, to which each test that is skipped for that reason adds a line with its
/// name and the programs that it has asked for.
const HIDING: &str = "SELVEDGE_HIDE_PROGRAMS";

thread_local! {
    /// The programs that the test on this thread has asked for.
    static ASKED: RefCell<Vec<OptionalProgram>> = const { RefCell::new(Vec::new()) };
}

/// Skips the current test unless these [optional programs](OptionalProgram) are installed, as in `need!(Z3, Python)`.
#[macro_export]
macro_rules! need {
    ($($program:ident),+) => {
        if !$crate::ask_for(&[$($crate::OptionalProgram::$program),+]) {
            return;
        }
    };
}

/// A program that a test has to ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant is the name of a program")]
pub enum OptionalProgram {
    BusyBox,
    ChromeDriver,
    Chromium,
    Curl,
    Docker,
    Gcc,
    Jq,
    Lua,
    Npm,
    /// The oldest compiler for exported code.
    OldRustc,
    OpenSsl,
    PgBouncer,
    Postgres,
    Python,
    Rumur,
    Script,
    Spin,
    Sqlite,
    /// The database of time zones, which is no program, but can be missing like one.
    TimeZones,
    Z3,
}

impl OptionalProgram {
    /// The path of the program, or its name if it is on the `PATH`.
    ///
    /// # Panics
    /// If the current test has not asked for it.
    #[must_use]
    #[track_caller]
    pub fn path(self) -> PathBuf {
        assert!(ASKED.with_borrow(|asked| asked.contains(&self)), "begin this test with `need!({self:?})`");
        self.location()
    }

    /// A [`command`] that starts the program.
    ///
    /// # Panics
    /// If the current test has not asked for it.
    #[must_use]
    #[track_caller]
    pub fn command(self) -> Command {
        command(self.path())
    }

    /// The executable, and Debian's package that has it.
    fn description(self) -> (&'static str, &'static str) {
        match self {
            Self::BusyBox => ("/bin/busybox", "busybox-static"),
            Self::ChromeDriver => ("chromedriver", "chromium-driver"),
            Self::Chromium => ("chromium", "chromium"),
            Self::Curl => ("curl", "curl"),
            Self::Docker => ("dockerd", "docker.io"),
            Self::Gcc => ("gcc", "gcc"),
            Self::Jq => ("jq", "jq"),
            Self::Lua => ("lua5.1", "lua5.1"),
            Self::Npm => ("npm", "npm"),
            Self::OldRustc => ("/usr/bin/rustc", "rustc"),
            Self::OpenSsl => ("/usr/bin/openssl", "openssl"),
            Self::PgBouncer => ("/usr/sbin/pgbouncer", "pgbouncer"),
            Self::Postgres => ("/usr/lib/postgresql/VERSION/bin/postgres", "postgresql"),
            Self::Python => ("python3", "python3"),
            Self::Rumur => ("rumur", "rumur"),
            Self::Script => ("script", "bsdutils"),
            Self::Spin => ("spin", "spin"),
            Self::Sqlite => ("sqlite3", "sqlite3"),
            Self::TimeZones => ("/usr/share/zoneinfo/Europe", "tzdata"),
            Self::Z3 => ("z3", "z3"),
        }
    }

    fn location(self) -> PathBuf {
        let (executable, _) = self.description();
        let Some((parent, rest)) = executable.split_once("/VERSION/") else { return executable.into() };

        let versions = fs::read_dir(parent).into_iter().flatten().flatten();
        let installed = versions.map(|version| version.path().join(rest)).filter(|path| path.exists());
        installed.max().unwrap_or_else(|| executable.into())
    }

    fn is_installed(self) -> bool {
        // A version manager's script exits with 127, as a shell does, if it does not find the real program.
        let location = self.location();
        location.is_absolute() && location.exists()
            || command(location).arg("--version").output().is_ok_and(|output| output.status.code() != Some(127))
    }

    fn remedy(self) -> String {
        let (executable, package) = self.description();
        format!("`{executable}` is missing; on Debian, `apt install {package}` installs it")
    }
}

/// Returns true if the current test can use these programs. Otherwise [skips](skip) it, and says how to install them.
///
/// This is for a fixture that returns `None` without its program. A test uses [`need!`](crate::need).
#[must_use]
pub fn ask_for(programs: &[OptionalProgram]) -> bool {
    if let Some(list) = env::var_os(HIDING) {
        print_skipped(&format!("it needs {programs:?}, and {HIDING} is set"));
        add_to_list(list.as_ref(), programs);
        return false;
    }

    let missing = programs.iter().filter(|program| !program.is_installed());
    let remedies: Vec<String> = missing.map(|program| program.remedy()).collect();
    if !remedies.is_empty() {
        skip(&remedies.join(". "));
        return false;
    }

    ASKED.with_borrow_mut(|asked| asked.extend(programs));
    true
}

/// Prints that the current test cannot run, and why.
///
/// # Panics
/// If the variable `CI` is set, because there every test has to run.
pub fn skip(reason: &str) {
    assert!(env::var_os("CI").is_none(), "{reason}");
    print_skipped(reason);
}

fn print_skipped(reason: &str) {
    let line = format!("SKIPPED {}: {reason}\n", test_name());
    // The test harness would hide the output of `eprintln`.
    std::io::stderr().write_all(line.as_bytes()).expect("stderr is open");
}

fn add_to_list(list: &Path, programs: &[OptionalProgram]) {
    // One write appends the whole line, whatever other tests do meanwhile.
    let line = format!("{} {programs:?}\n", test_name());
    let written =
        File::options().create(true).append(true).open(list).and_then(|mut file| file.write_all(line.as_bytes()));
    written
        .unwrap_or_else(|error| panic!("{HIDING} must name a file that can be written: {}: {error}", list.display()));
}

/// The test harness names the thread of a test after it.
fn test_name() -> String {
    thread::current().name().expect("ask for programs on the thread of the test").to_owned()
}
