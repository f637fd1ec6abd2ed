//! The mapping between paths and links.
//!
//! A link such as `/w/FINGERPRINT/3.7` names a whole path, here the commands 3 and 7 of the bound.

use super::session::WebSession;
use selvedge::__private::fnv1a;
use selvedge_engine::__private::state_graph::{Action, Delivery};
use selvedge_engine::declaration::Declaration;
use selvedge_spec::source;

/// The greatest length of a path.
pub(super) const MAX_STEPS: usize = 200;

/// The reason why a link is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum LinkError {
    /// The link was made for another declaration or bound; the text is the path that it names.
    Stale(String),
    /// The link names no path, for this reason.
    NoPath(String),
}

impl WebSession {
    /// The link to the world at the end of a path.
    pub(super) fn link(&self, path: &[Action]) -> String {
        format!("/w/{}", self.path_name(path))
    }

    /// The link to the path as a file for `selvedge replay`.
    pub(super) fn saved_link(&self, path: &[Action]) -> String {
        format!("/saved/{}", self.path_name(path))
    }

    fn path_name(&self, path: &[Action]) -> String {
        let steps: Vec<String> = path.iter().map(|action| step_name(*action)).collect();
        format!("{}/{}", self.fingerprint, steps.join("."))
    }

    /// The path that a link names, given without `/w/`.
    pub(super) fn parse_path(&self, named: &str) -> Result<Vec<Action>, LinkError> {
        let (fingerprint, steps) = named.split_once('/').unwrap_or((named, ""));
        let is_fingerprint =
            fingerprint.len() == self.fingerprint.len() && fingerprint.bytes().all(|b| b.is_ascii_hexdigit());
        if !is_fingerprint {
            return Err(LinkError::NoPath("It does not begin with the fingerprint of a declaration.".to_owned()));
        }
        if fingerprint != self.fingerprint {
            return Err(LinkError::Stale(steps.to_owned()));
        }

        if steps.is_empty() {
            return Ok(Vec::new());
        }
        let path = steps.split('.').enumerate().map(|(index, step)| self.parse_step(index, step));
        let path = path.collect::<Result<Vec<Action>, LinkError>>()?;
        if path.len() > MAX_STEPS {
            return Err(LinkError::NoPath(format!("It has {} steps, more than the limit of {MAX_STEPS}.", path.len())));
        }
        Ok(path)
    }

    /// Parses the step at this index of a path, and checks that the bound has its command or first world.
    fn parse_step(&self, index: usize, step: &str) -> Result<Action, LinkError> {
        let invalid = |why: String| Err(LinkError::NoPath(format!("Its step {} is {why}.", index + 1)));
        let Some(action) = step_named(step) else {
            return invalid(format!("`{step}`, which is not the number of a command"));
        };

        let (what, count) = match action.way {
            Delivery::Start => ("first world", self.input.first.len()),
            _ => ("command", self.input.commands.len()),
        };
        if action.command as usize >= count {
            let last = count.saturating_sub(1);
            return invalid(format!("{what} {}, and this bound has {count} {what}s, from 0 to {last}", action.command));
        }
        Ok(action)
    }
}

/// A short hash of everything that determines the numbering of commands: the tokens of the declaration, without spaces
/// and comments, and the bound.
pub(super) fn fingerprint(declaration: &Declaration, bound: &str) -> String {
    let text =
        source::tokens(&declaration.text).map_or_else(|_| declaration.text.to_string(), |tokens| tokens.to_string());
    let words = text.split_whitespace().chain([bound]);
    let bytes = words.flat_map(|word| word.bytes().chain(*b" "));

    // Nobody gains from two declarations with one fingerprint, so 48 bits of a weak hash are enough.
    format!("{:012x}", fnv1a(bytes) >> 16)
}

/// A step as a link names it. The update of a view is written too, as `7p`, but `step_named` does not read it.
///
/// | name | step |
/// | --- | --- |
/// | `7` | executes command 7 |
/// | `7i` | issues it |
/// | `7l0` | delivers it from the first position among the commands in flight |
/// | `7k-3` | executes it with a clock that is 3 ms behind |
/// | `7s` | starts in first world 7 |
/// | `0w60000` | waits a minute |
fn step_name(action: Action) -> String {
    match action.way {
        Delivery::AtOnce => action.command.to_string(),
        Delivery::Issued => format!("{}i", action.command),
        Delivery::Projected => format!("{}p", action.command),
        Delivery::Start => format!("{}s", action.command),
        Delivery::Wait(time) => format!("0w{time}"),
        Delivery::Skewed(ahead) => format!("{}k{ahead}", action.command),
        Delivery::Late(position) => format!("{}l{position}", action.command),
    }
}

/// The step with this name. Only the spelling that [`step_name`] writes is valid.
fn step_named(name: &str) -> Option<Action> {
    let (number, kind) = name.split_at(name.find(['i', 'l', 's', 'w', 'k']).unwrap_or(name.len()));
    let way = match kind.split_at_checked(1) {
        None => Delivery::AtOnce,
        Some(("i", "")) => Delivery::Issued,
        Some(("s", "")) => Delivery::Start,
        Some(("l", position)) => Delivery::Late(position.parse().ok()?),
        Some(("w", time)) => Delivery::Wait(time.parse().ok()?),
        Some(("k", ahead)) => Delivery::Skewed(ahead.parse().ok()?),
        Some(_) => return None,
    };
    let action = Action { command: number.parse().ok()?, way };

    // This refuses other spellings of a step, such as `+7`, `07` and `7w5`.
    if step_name(action) == name { Some(action) } else { None }
}
