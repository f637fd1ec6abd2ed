//! Expands any text with the macro's code. The expansion must be valid Rust.
#![no_main]

// A crate of procedural macros exports nothing else, so this target compiles the module itself.
#[path = "../../macros/src/expand/mod.rs"]
mod expand;
#[path = "../../macros/src/inline.rs"]
mod inline;

use libfuzzer_sys::{Corpus, fuzz_mutator, fuzz_target, fuzzer_mutate};
use quote::quote;
use selvedge_fuzz::edits::edit;
use selvedge_fuzz::seeds::write_declarations;
use selvedge_spec::source;

fuzz_target!(init: write_declarations(), |data: &[u8]| -> Corpus {
    // The spans of all inputs would fill the memory.
    proc_macro2::extra::invalidate_current_thread_spans();
    let Some(tokens) = std::str::from_utf8(data).ok().and_then(|text| source::tokens(text).ok()) else {
        return Corpus::Reject;
    };
    let expanded = inline::expand_inline(tokens, &expand::Runtime { path: quote!(::selvedge), greatest_feature: Some(expand::Feature::Store) });
    if let Err(error) = syn::parse2::<syn::File>(expanded.clone()) {
        panic!("the expansion is no Rust: {error}\n{expanded}");
    }
    Corpus::Keep
});

fuzz_mutator!(|data: &mut [u8], size: usize, max_size: usize, seed: u32| {
    edit(&mut data[..max_size], size, seed, |data| fuzzer_mutate(data, size, max_size))
});
