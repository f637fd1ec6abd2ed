//! Writes the edits with which a declaration refuses the commands whose inputs have several tenants.
//!
//! A *tenant* is a value in every key, which the server supplies to keep the rows of its customers apart. If it is the
//! `council`, then `Apply(id: PermitId, household: ref Household)` has two. It gets a first outcome with the guard
//! `input.household.council != input.id.council`.

use selvedge_spec::ir::{Command, Expr, Field, Path, Root, Step, System, TypeKind};

const ERROR: &str = "MixedTenants";

/// An induction considers commands with several tenants, but no run sends one. So no run reaches the new outcome.
const ATTRIBUTE: &str = "#[allow(every_outcome_reached, reason = \"no server sends it\")]";

/// A part of the inputs of a command.
struct InputPart {
    steps: Vec<Step>,
    text: String,
    /// The tests under which it can be read, each followed by `&&`.
    tests: String,
}

/// Returns `None` if each command compares its tenants already, apart from those in lists.
pub(super) fn edits_against_mixed_tenants(system: &System) -> Option<String> {
    let mut edits = Vec::new();
    for command in system.commands.iter().filter(|command| takes_foreign_inputs(system, command)) {
        if let Some(guard) = guard_for(system, command) {
            edits.push(format!("in `{}`, `{ATTRIBUTE} mixed_tenants when {guard} => reject {ERROR};`", command.name));
        }
    }
    if edits.is_empty() {
        return None;
    }

    let has_error = system.errors.iter().any(|error| error.name.text == ERROR);
    let declaration = if has_error { String::new() } else { format!("declare `error {ERROR} {{}}`, and ") };
    Some(format!("{declaration}add a first outcome: {}", edits.join("; ")))
}

/// Returns true for a command of the service that a caller or an outside system sends. A guard in an outside command
/// would only be an assumption.
fn takes_foreign_inputs(system: &System, command: &Command) -> bool {
    // The service's own events come first, and then those of `outside` blocks.
    let own_event_count = system.boundary.map_or(system.events.len(), |boundary| boundary.events);
    let event = command.from.as_ref().and_then(|from| from.event);
    !system.is_outside(command.entity) && event.is_none_or(|event| event.0 >= own_event_count)
}

/// Writes the guard that some tenant differs from that of the key, or from the first if the key has none. Returns
/// `None` if nothing is left to compare.
fn guard_for(system: &System, command: &Command) -> Option<String> {
    let inputs = InputPart { steps: Vec::new(), text: "input".to_owned(), tests: String::new() };
    let mut tenants = Vec::new();
    for (index, field) in command.inputs.iter().enumerate() {
        tenants.extend(inputs.child(Step::Input(index), field).tenants(system, field));
    }
    let of_key = tenants.iter().position(|tenant| tenant.steps[0] == Step::Input(command.key_input));
    let own = tenants.get(of_key.unwrap_or(0))?;

    let mut cases = Vec::new();
    for other in tenants.iter().filter(|other| other.steps != own.steps && !already_compares(command, own, other)) {
        cases.push(format!("{}{}{} != {}", own.tests, other.tests, other.text, own.text));
    }
    if cases.is_empty() { None } else { Some(cases.join(" || ")) }
}

/// Returns true if a guard of the command compares two inputs already. The new guard leaves such a pair out: it comes
/// first, so it could take all cases of the existing outcome, and make that impossible.
fn already_compares(command: &Command, one: &InputPart, other: &InputPart) -> bool {
    let sides = [one, other].map(|part| Expr::Path(Path { root: Root::Input, steps: part.steps.clone() }));
    let is_comparison = |part: &Expr| match part {
        Expr::Compare(_, left, right) => sides.contains(left) && sides.contains(right),
        _ => false,
    };
    command.outcomes.iter().flat_map(|outcome| &outcome.guard).any(|guard| guard.contains(is_comparison))
}

impl InputPart {
    fn child(&self, step: Step, field: &Field) -> Self {
        let text = format!("{}.{}", self.text, field.name);
        let tests = if field.optional { format!("{}{text} is some && ", self.tests) } else { self.tests.clone() };
        Self { steps: [&self.steps[..], &[step]].concat(), text, tests }
    }

    /// Lists the tenants in this part, which `field` declares.
    fn tenants(self, system: &System, field: &Field) -> Vec<Self> {
        if system.is_tenant(&field.ty) {
            return vec![self];
        }
        let Some(TypeKind::Record(parts)) = system.underlying_kind(&field.ty) else { return Vec::new() };
        let parts = parts.iter().enumerate();
        parts.flat_map(|(index, part)| self.child(Step::Field(index), part).tenants(system, part)).collect()
    }
}
