//! Writes the guard that is true if the inputs of a command have several tenants.
//!
//! For `Apply(id: PermitId, household: ref Household)`, that is `input.household.council != input.id.council`.

use selvedge_spec::ir::{Command, Field, System, TypeKind};

/// A tenant in the inputs. Those in lists are left out.
struct TenantInput {
    path: String,
    /// The tests under which the path can be read, each followed by `&&`.
    tests: String,
}

/// Returns `None` if no input can have another tenant than the key.
pub(super) fn guard_for_mixed_tenants(system: &System, command: &Command) -> Option<String> {
    let own = tenants_in(system, &command.inputs[command.key_input], "input", "").into_iter().next()?;
    let all = command.inputs.iter().flat_map(|input| tenants_in(system, input, "input", ""));
    let others = all.filter(|other| other.path != own.path);
    let cases: Vec<_> =
        others.map(|other| format!("{}{}{} != {}", own.tests, other.tests, other.path, own.path)).collect();
    if cases.is_empty() { None } else { Some(cases.join(" || ")) }
}

fn tenants_in(system: &System, field: &Field, parent: &str, tests: &str) -> Vec<TenantInput> {
    let path = format!("{parent}.{}", field.name);
    let tests = if field.optional { format!("{tests}{path} is some && ") } else { tests.to_owned() };
    match system.underlying_kind(&field.ty) {
        _ if system.is_tenant(&field.ty) => vec![TenantInput { path, tests }],
        Some(TypeKind::Record(parts)) => {
            parts.iter().flat_map(|part| tenants_in(system, part, &path, &tests)).collect()
        }
        _ => Vec::new(),
    }
}
