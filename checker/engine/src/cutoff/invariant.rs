//! Writes the arrangements of one row as a formula of SMT-LIB, such as that for `state = 1, 0 < price < limit`.

use super::arrangement::FlatRow;
use super::classes::ValueClasses;
use super::gaps::ValueGap;
use super::search::ReachedArrangement;
use super::usage::ValueUse;
use super::value_class::ValueClass;
use crate::support::fast_map::Set;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::records::components_of;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::signature::RowFunction;
use selvedge_smt::encoding::{and, has_value, integer};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::{PlaceId, ValueSort};

/// Returns the term for the key of the only row of a script.
pub(super) fn only_key(script: &SmtScript<'_>, entity: EntityId) -> String {
    script.worlds.domain.named[entity.0][0].clone()
}

/// Lists the parameters of the invariant.
fn parameters(script: &SmtScript<'_>, entity: EntityId) -> Vec<RowFunction> {
    [components_of(script.places, script.places.key(entity)), script.worlds.signature.functions(entity)].concat()
}

/// Names a parameter like its function, with `row` in place of the entity.
fn parameter(script: &SmtScript<'_>, entity: EntityId, function: RowFunction) -> String {
    let entity_name = &script.places.system.entity(entity).name.text;
    format!("|row{}|", &script.worlds.name(entity, function)[entity_name.len()..])
}

/// Applies the invariant to the only row.
pub(super) fn invariant_at(script: &mut SmtScript<'_>, entity: EntityId, moment: Moment) -> String {
    let key = only_key(script, entity);
    let arguments: Vec<_> =
        parameters(script, entity).iter().map(|function| script.read(entity, *function, &key, moment)).collect();
    format!("(invariant {})", arguments.join(" "))
}

/// Defines the function `invariant`, which is true of a row if each of its projections is that of a `reached` arrangement.
pub(super) fn define_invariant(
    script: &mut SmtScript<'_>,
    entity: EntityId,
    classes: &ValueClasses<'_>,
    reached: &[ReachedArrangement],
) {
    let declare = |function: &RowFunction| format!("({} {})", parameter(script, entity, *function), function.sort());
    let parameters: Vec<_> = parameters(script, entity).iter().map(declare).collect();
    script.text += "; One line for each arrangement. States, variants and strings are numbered from 0.\n";
    script.text += &format!("(define-fun invariant ({}) Bool (and true\n", parameters.join(" "));

    let core_alone = [Vec::new()];
    let projections = if classes.projections.all.is_empty() { &core_alone[..] } else { &classes.projections.all };
    for projection in projections {
        let is_shown = |place| classes.projections.shows(projection, place);
        let mut written = Set::default();
        script.text += "(or false\n";
        for arrangement in reached {
            let exists = parameter(script, entity, RowFunction::Exists);
            let formula = match arrangement.rows.first() {
                None => has_value(exists, false),
                Some(row) => and(&[vec![exists], arrangement_terms(script, classes, row, &is_shown)].concat()),
            };
            if written.insert(formula.clone()) {
                script.text += &format!("  {formula}\n");
            }
        }
        script.text += ")\n";
    }
    script.text += "))\n";
}

/// A parameter that has a symbolic value in a representative.
struct SymbolicTerm<'a> {
    class: usize,
    value: &'a Value,
    term: String,
}

/// Lists the formulas that a row satisfies if this representative stands for it.
///
/// For example, `price` and `limit` form an ordered class with the constants 0 and 100. A representative in which they
/// are 32 and 64 gives these formulas for them, with shortened names:
///
/// ```text
/// (< 0 price 100) (< 0 limit 100) (> limit price)
/// ```
fn arrangement_terms(
    script: &mut SmtScript<'_>,
    classes: &ValueClasses<'_>,
    row: &FlatRow,
    is_shown: &dyn Fn(PlaceId) -> bool,
) -> Vec<String> {
    let entity = row.entity;
    let mut parts = vec![format!("(= {} {})", parameter(script, entity, RowFunction::State), row.state.0)];
    let mut earlier: Vec<SymbolicTerm<'_>> = Vec::new();

    // The places of an entity are consecutive, beginning with its key. The row has an optional value for each of them.
    for (place, value) in script.places.key(entity).onwards().zip(&row.values).filter(|(place, _)| is_shown(*place)) {
        if is_presence_relevant(classes, row, place) {
            parts.push(has_value(parameter(script, entity, RowFunction::Has(place)), value.is_some()));
        }

        // A value that is only copied is an arbitrary example, and stands for any other. The fields of a record have
        // places of their own.
        let class = classes.of(place);
        if class.usage == ValueUse::Copied || class.sort == ValueSort::Record {
            continue;
        }
        let Some(value) = value else { continue };

        let term = parameter(script, entity, RowFunction::At(place));
        if class.is_symbolic(value) {
            let symbolic = SymbolicTerm { class: classes.index[place], value, term };
            parts.extend(relations_to_constants(script, class, &symbolic));
            let same_class = earlier.iter().filter(|other| other.class == symbolic.class);
            parts.extend(same_class.map(|other| relation_between(class, &symbolic, other)));
            earlier.push(symbolic);
        } else {
            parts.push(format!("(= {term} {})", script.text.literal(value)));
        }
    }

    parts
}

/// Returns true if the arrangement of a row says whether a place has a value.
///
/// That is not so for a field of a record that is absent.
fn is_presence_relevant(classes: &ValueClasses<'_>, row: &FlatRow, place: PlaceId) -> bool {
    let key = classes.places.key(row.entity);
    let is_present = |record: PlaceId| row.values[record.offset_from(key)].is_some();
    let declared = &classes.places.all[place];
    declared.optional && declared.parent.is_none_or(is_present)
}

/// States that a symbolic value lies in its gap if its class is ordered, and else that it differs from each constant.
fn relations_to_constants(script: &mut SmtScript<'_>, class: &ValueClass, symbolic: &SymbolicTerm<'_>) -> Vec<String> {
    let term = &symbolic.term;
    if class.usage == ValueUse::Ordered {
        let ValueGap { low, high } = class.gap(symbolic.value);
        vec![format!("(< {} {term} {})", integer(low), integer(high))]
    } else {
        class.constants.iter().map(|constant| format!("(distinct {term} {})", script.text.literal(constant))).collect()
    }
}

/// States that two parameters of one class compare as their values in the representative do.
fn relation_between(class: &ValueClass, left: &SymbolicTerm<'_>, right: &SymbolicTerm<'_>) -> String {
    let relation = match left.value.cmp(right.value) {
        std::cmp::Ordering::Equal => "=",
        _ if class.usage != ValueUse::Ordered => "distinct",
        std::cmp::Ordering::Less => "<",
        std::cmp::Ordering::Greater => ">",
    };
    format!("({relation} {} {})", left.term, right.term)
}
