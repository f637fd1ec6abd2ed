//! The meaning of a text, which formatting must keep. The fuzzer includes this file too.

use selvedge_spec::ir::{Form, System, Wording};
use selvedge_spec::{declare, source};

/// The checked declaration as text, with positions numbered in the order of the tokens.
pub(crate) fn meaning(text: &str) -> String {
    let mut declared = declare(source::tokens(text).expect("tokens"));
    if let Some(System { form: Form::Machine(machine), .. }) = &mut declared.system {
        // Documentation quotes these with their spaces.
        let Wording { transitions, definitions, rules, .. } = &mut machine.wording;
        for quoted in transitions.values_mut().chain(definitions).chain(rules) {
            quoted.retain(|letter| letter != ' ');
        }
    }
    format!("{:?} {:?}", declared.system, declared.diagnostics)
}
