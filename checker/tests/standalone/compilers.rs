//! Exported files under the current compiler and the oldest.

use super::TEMPLATE;
use crate::commands::support::{ROOT, Scratch};
use selvedge_tests::{OptionalProgram, command, need};
use std::fs;
use std::process::Command;

/// Machines with each kind of value.
const MACHINES: [&str; 7] = [
    "tests/generated/chunked.life",
    "tests/generated/tunnel.life",
    "tests/generated/utf8.life",
    "tests/generated/ws.life",
    "examples/library/src/parser.life",
    "examples/library/src/sensor.life",
    "examples/library/src/tcp.life",
];

/// The crate around them, with the lints of a strict library.
const LIBRARY: &str = "//! A library.
#![no_std]
#![forbid(unsafe_code)]
#![deny(warnings, missing_docs, missing_debug_implementations, rust_2018_idioms, unreachable_pub, trivial_casts)]
mod standalone { #[allow(unreachable_pub, missing_debug_implementations)] pub struct Key; }
fn line_end(_: &[u8]) -> Option<usize> { None }
fn is_weak(_: &standalone::Key) -> bool { false }
";

/// Exports those machines, and writes a library that has them and some more code.
fn library(name: &str, code: &str) -> Scratch {
    let scratch = Scratch::new(name);
    let mut library = LIBRARY.to_owned();
    for path in MACHINES {
        let text = fs::read_to_string(format!("{ROOT}/{path}")).expect("the machine exists");
        let module = path.rsplit('/').next().and_then(|name| name.strip_suffix(".life")).expect("it is a declaration");
        let exported = selvedge_standalone::export(path, &text).expect("it stands alone");
        assert!(!["unsafe", "panic", "unwrap()", "expect(", "selvedge::"].iter().any(|word| exported.contains(word)));
        scratch.file(&format!("{module}.rs"), exported);
        library += &format!("mod {module};\n");
    }
    scratch.file("lib.rs", library + code);
    scratch
}

/// Returns the messages of the compiler if it fails.
fn compile(mut rustc: Command, scratch: &Scratch, arguments: &str) -> Result<(), String> {
    let output = rustc.args(arguments.split(' ')).current_dir(scratch.directory()).output().expect("rustc runs");
    if output.status.success() { Ok(()) } else { Err(String::from_utf8_lossy(&output.stderr).into_owned()) }
}

fn assert_compiles(rustc: Command, scratch: &Scratch, arguments: &str) {
    compile(rustc, scratch, arguments).unwrap_or_else(|messages| panic!("{messages}"));
}

const ILLEGAL: &str = "fn close() { let _ = sensor::Sensor::new(1).finish(2); }";

#[test]
fn the_oldest_compiler_accepts_them_and_refuses_an_illegal_transition() {
    need!(OldRustc);
    let arguments = "--crate-type lib --emit metadata --edition 2018 lib.rs";
    assert_compiles(OptionalProgram::OldRustc.command(), &library("standalone-oldest", ""), arguments);

    let messages = compile(OptionalProgram::OldRustc.command(), &library("standalone-oldest", ILLEGAL), arguments);
    assert!(messages.expect_err("it is illegal").contains("Idle: AcceptsFinish"));
}

#[test]
fn an_illegal_transition_is_refused_in_the_words_of_its_author() {
    let arguments = "--crate-type lib --emit metadata --edition 2024 lib.rs";
    let messages =
        compile(command("rustc"), &library("standalone-illegal", ILLEGAL), arguments).expect_err("it is illegal");
    assert!(
        messages.starts_with("error[E0277]: `finish` is not a legal transition in state `sensor::Idle`"),
        "{messages}"
    );
    assert!(
        messages.contains("`finish` is legal in `Measuring`") && messages.contains("due to 1 previous error"),
        "{messages}"
    );
}

/// The optimiser removes each check for an overflow or an index, so none can fail. It cannot know the range of a stored
/// `Timestamp`, so `tests/generated/standalone.rs` runs a timer at both ends of that.
#[test]
fn no_step_can_panic() {
    let steps = "
        /// Steps.
        pub fn steps(a: &mut Chunked, b: &mut Utf8, c: &mut Tcp, d: &mut Tunnel, byte: u8, n: u32, bytes: &[u8]) -> usize {
            let now = tcp::Timestamp::from_millis(n.into());
            let results = [
                a.feed(byte).is_ok(), a.payload(n.into()).is_ok(), b.feed(byte).is_ok(), c.fin(n, n, now).is_ok(),
                d.announce(n).is_ok(),
            ];
            let length = if let Ok(Some(tunnel::TunnelEvent::Data { bytes })) = d.receive(bytes) { bytes.len() } else { 0 };
            length ^ results.iter().filter(|it| **it).count()
        }
        type Chunked = chunked::AnyChunked; type Utf8 = utf8::AnyUtf8; type Tcp = tcp::AnyTcp; type Tunnel = tunnel::AnyTunnel<u8>;";
    let scratch = library("standalone-panics", steps);
    assert_compiles(
        command("rustc"),
        &scratch,
        "--crate-type lib --emit asm --edition 2024 -O -C overflow-checks=on lib.rs",
    );
    let assembly = scratch.read("lib.s");
    assert!(assembly.contains("steps") && !assembly.contains("panic") && !assembly.contains("_fail"), "{assembly}");
}

#[test]
fn the_library_of_the_template_passes_its_test() {
    let scratch = Scratch::new("standalone-template");
    assert_compiles(
        command("rustc"),
        &scratch,
        &format!("--test --edition 2024 -D warnings -o test {TEMPLATE}/lib.rs"),
    );
    let output = command(scratch.path("test")).output().expect("it was built");
    assert!(String::from_utf8_lossy(&output.stdout).contains("ok. 1 passed"));
}
