//! Writes rules that a real run refutes. Random rules seldom hold by a narrow margin; these are false by a single run.

use super::run::{Moment, Run};
use super::{Counts, verdict};
use crate::support::declare;
use fastrand::Rng;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, Field, RustType, System, Type, TypeKind};
use selvedge_tests::generator::Drawn;
use std::collections::BTreeMap;

/// The distance between an instant and `now` beyond which a rule says only on which side it is. The checker would need
/// many zones for a greater one.
const FARTHEST: i64 = 5;

/// Fails if the checker misses that a rule is false which one of these runs refutes.
pub(super) fn check(drawn: &Drawn, runs: &[Run], rng: &mut Rng, counts: &mut Counts) -> Result<(), String> {
    let mut refuted = BTreeMap::new();
    for run in runs {
        refuted.extend(refuted_rules(run, rng).into_iter().map(|rule| (rule, run)));
    }

    let mut outline = drawn.outline.clone();
    let rules =
        refuted.keys().enumerate().map(|(index, (keyword, body))| format!("{keyword} refuted_{index}: {body};"));
    outline.rules = rules.collect();
    let report = super::check(&declare(&outline.to_string()));

    for (index, (rule, run)) in outline.rules.iter().zip(refuted.values()).enumerate() {
        match verdict(&report, &format!("refuted_{index}")).expect("each rule has a verdict") {
            Verdict::Violated => counts.add("refuted rules violated", true),
            Verdict::Incomplete => counts.add("refuted rules incomplete", true),
            Verdict::Holds | Verdict::Vacuous => {
                return Err(format!("no run is said to break `{rule}`\n{}", run.story));
            }
        }
    }
    Ok(())
}

/// Returns rules without their keyword and name: `never` for some moments, and `eventually` for a run at rest.
fn refuted_rules(run: &Run, rng: &mut Rng) -> Vec<(&'static str, String)> {
    let last = rows(&run.system, &run.world);
    let mut rules = Vec::new();
    if run.is_at_rest {
        rules.push(("eventually", format!("({last}) leads to !({last})")));
    } else {
        rules.push(("never", last));
    }

    for moment in rng.choose_multiple(&run.moments, 2) {
        let mut parts = vec![rows(&run.system, &moment.world)];
        parts.extend(rng.choice(distances(&run.system, moment)));
        rules.push(("never", parts.join(" && ")));
    }
    rules
}

/// A condition that the rows are those of a world, as far as that can be said without time.
fn rows(system: &System, world: &World) -> String {
    let mut parts = Vec::new();
    for (index, entity) in system.entities.iter().enumerate() {
        let rows = world.rows(EntityId(index));
        parts.push(format!("count(r in {}) == {}", entity.name, rows.len()));

        for row in rows {
            let mut columns = equalities(system, &format!("r.{}", entity.key.name), &entity.key.ty, &row.key);
            columns.push(format!("r in {}", entity.state(row.state).name));
            for (field, value) in entity.fields.iter().zip(&row.fields) {
                columns.extend(of_field(system, "r", field, value.as_ref()));
            }
            parts.push(format!("(some r in {}: {})", entity.name, columns.join(" && ")));
        }
    }
    parts.join(" && ")
}

fn of_field(system: &System, owner: &str, field: &Field, value: Option<&Value>) -> Vec<String> {
    let path = format!("{owner}.{}", field.name);
    let Some(value) = value else { return vec![format!("{path} is none")] };

    let mut parts = Vec::from_iter(field.optional.then(|| format!("{path} is some")));
    parts.extend(equalities(system, &path, &field.ty, value));
    parts
}

/// Conditions that a path has a value. Of a list they give only the length, and a Rust type has no constants.
fn equalities(system: &System, path: &str, ty: &Type, value: &Value) -> Vec<String> {
    match (value, system.underlying_kind(ty)) {
        _ if RustType::of(system, ty).is_some() => Vec::new(),
        (Value::Record(values), Some(TypeKind::Record(fields))) => {
            let fields = fields.iter().zip(values.iter());
            fields.flat_map(|(field, value)| of_field(system, path, field, value.as_ref())).collect()
        }
        (Value::Variant(index), Some(TypeKind::Enum(variants))) => vec![format!("{path} == {}", variants[*index].0)],
        (Value::Bool(value), None) => vec![format!("{path} == {value}")],
        (Value::Int(value), None) if !system.is_duration(ty) => vec![format!("{path} == {value}")],
        (Value::Text(value), None) => vec![format!("{path} == {value:?}")],
        (Value::List(items), _) => vec![format!("len({path}) == {}", items.len())],
        _ => Vec::new(),
    }
}

/// For each required instant in a row, a condition on its distance from `now`.
fn distances(system: &System, Moment { world, now }: &Moment) -> Vec<String> {
    let mut conditions = Vec::new();
    for (entity, row) in world.all_rows() {
        let entity = system.entity(entity);
        let key = equalities(system, &format!("r.{}", entity.key.name), &entity.key.ty, &row.key);

        for (field, value) in entity.fields.iter().zip(&row.fields).filter(|(field, _)| !field.optional) {
            let Some(instant @ Value::Timestamp(_)) = value else { continue };
            let distance = match now - instant.millis().unwrap() {
                ago if ago > FARTHEST => format!("now > r.{} + {FARTHEST}ms", field.name),
                ago if ago >= 0 => format!("now == r.{} + {ago}ms", field.name),
                ago if ago >= -FARTHEST => format!("now + {}ms == r.{}", -ago, field.name),
                _ => format!("now + {FARTHEST}ms < r.{}", field.name),
            };
            conditions.push(format!(
                "(some r in {}: {})",
                entity.name,
                [key.clone(), vec![distance]].concat().join(" && ")
            ));
        }
    }
    conditions
}
