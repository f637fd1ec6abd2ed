//! Parses, analyses and formats any text, and prints its errors. If the declaration is valid, also documents, exports
//! and interprets it.
#![no_main]

#[path = "../../tests/language/format/meaning.rs"]
mod meaning;
#[path = "../../tests/language/robust/survive.rs"]
mod survive;

use libfuzzer_sys::{Corpus, fuzz_mutator, fuzz_target, fuzzer_mutate};
use meaning::meaning;
use selvedge_fuzz::edits::edit;
use selvedge_fuzz::seeds::write_declarations;
use selvedge_spec::ir::System;
use selvedge_spec::{declare, export, format, source};
use survive::survive;

fuzz_target!(init: write_declarations(), |data: &[u8]| -> Corpus {
    let Ok(text) = std::str::from_utf8(data) else { return Corpus::Reject };
    survive(text);
    set(text);
    if let Some(system) = sound(text) {
        exported(&system);
    }
    Corpus::Keep
});

fuzz_mutator!(|data: &mut [u8], size: usize, max_size: usize, seed: u32| {
    edit(&mut data[..max_size], size, seed, |data| fuzzer_mutate(data, size, max_size))
});

fn sound(text: &str) -> Option<System> {
    declare(source::tokens(text).ok()?).into_valid().ok().map(|(system, _)| system)
}

/// Formatting preserves the meaning of a declaration, and formatting twice changes nothing.
fn set(text: &str) {
    match format::life(text) {
        Ok(set) => {
            let again = format::life(&set).expect("what is set can be set");
            assert_eq!(again, set, "setting it once more changes it");
            let [after, before] = [&set, text].map(|text| meaning(text.strip_prefix('\u{feff}').unwrap_or(text)));
            assert_eq!(after, before, "setting it changes its meaning");
        }
        Err(format::FormatError::Changed) => panic!("setting this would change more than white space"),
        Err(format::FormatError::Lex(_) | format::FormatError::Syntax(_)) => {}
    }
}

/// Exports a valid declaration in every format. An unsupported construct is an error, and nothing panics.
fn exported(system: &System) {
    let _ = (export::schema(system), export::openapi(system), export::declaration(system));
    for bound in 0..system.bounds.len() {
        let _ = export::promela(system, bound, true);
        let _ = export::murphi(system, bound, true);
        let _ = export::tla(system, bound, true);
    }
}
