//! Tests that run the compiler on code that uses a declaration. The tests of code that compiles are in `tests/generated`.

mod downstream;
mod features;
mod illegal;
mod legal;
mod ways;

/// The compiler refuses each case with the recorded errors, which `TRYBUILD=overwrite` renews.
#[test]
#[ignore = "slow: compiles other crates"]
fn mistakes_do_not_compile() {
    illegal::compare_cases();
    let cases = trybuild::TestCases::new();
    // Illegal calls.
    cases.compile_fail("tests/illegal/*.rs");
    // Declarations with errors. Each is reported once, at its token, and code that uses the types causes no further error.
    cases.compile_fail("tests/refused/*.rs");
    // The errors that the manual quotes.
    cases.compile_fail("tests/manual/*.rs");
}
