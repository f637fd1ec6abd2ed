//! Commands that no client sends as it likes: a message brings them (`from`), or their sender copies inputs from the
//! row (`reads`). Such a command *has a sender*.
//!
//! The [phased system](super::phases) is the whole migration as one system: old commands, the conversion of the rows,
//! and new commands. It has no messages, so it cannot tell when a `Ship` that comes from the event `Paid` arrives. Each
//! method makes up for that as below. The rules that stay open go to the [mixed system](super::mixed), which has
//! messages and the commands of both versions, but no conversion.
//!
//! | method | such a command | sound because |
//! |---|---|---|
//! | induction | comes at any time, as in [`with_any_inputs`] | that only adds runs, and covers each message that waits |
//! | search | never comes | that only removes runs, and it establishes no rule that depends on such a command |
//! | comparison of the versions | is compared with all that emits its messages | nothing is approximated |

use super::influence::Cone;
use super::union::Union;
use selvedge_spec::ir::{Command, System};

pub(super) fn has_sender(command: &Command) -> bool {
    command.from.is_some() || !command.reads.is_empty()
}

/// Copies a service so that clients can send each command with any inputs. The copy has no link to the whole
/// declaration (`whole`, `boundary`), whose messages and outside systems the engine would follow otherwise.
pub(super) fn with_any_inputs(service: &System) -> System {
    let mut system = System { whole: None, boundary: None, ..service.clone() };
    for command in &mut system.commands {
        command.from = None;
        command.reads.clear();
    }
    system
}

/// The name of a command with a sender on which some rules depend. `cone` has all columns and inputs on which they
/// depend, and so an input of each command that affects them, at least its key.
pub(super) fn sender_in(union: &Union<'_>, cone: &Cone<'_>) -> Option<String> {
    let mut commands = cone.inputs().iter().map(|input| union.declared_command(input.command));
    commands.find(|command| has_sender(command)).map(|command| command.name.to_string())
}

/// Returns true if a bound limits the delay of a message. A path in which none is delivered may then be no real one.
pub(super) fn limits_delays(union: &Union<'_>) -> bool {
    union.uses_time() && (limits_message_delay(union.old) || limits_message_delay(union.new))
}

fn limits_message_delay(system: &System) -> bool {
    let mut delays = system.bounds.iter().flat_map(|bound| system.commands.iter().zip(&bound.delay));
    delays.any(|(command, delay)| command.from.is_some() && delay.is_some())
}
