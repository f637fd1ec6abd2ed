//! Guesses the sets of other rows for which a row may wait, such as the running jobs of its group.
//!
//! A set is a condition on two rows: the waiting one is `ROW`, and the *member* is `INNER_ROW`. A *link* is an equation
//! between them, such as `member.group == row.group`. A state is *active* if a fair command or a timer can change
//! something in it. The solver tests each set, so a poor choice can only lose a proof.

use crate::guesses::flow::ValueFlow;
use crate::guesses::templates::Vocabulary;
use crate::guesses::terms::{INNER_ROW, ROW, add_new, column, compare, conjunction, fields_of, not};
use selvedge_spec::ir::build::is_pending;
use selvedge_spec::ir::{
    Aggregate, Comparison, EntityId, Expr, Fairness, FieldId, Lookup, Path, Root, Rows, Slot, StateId, Step, System,
    Type,
};
use std::collections::BTreeSet;

/// The maximum number of sets for one rule.
const MAX_SETS: usize = 20;

/// The rows of an entity that satisfy a condition.
#[derive(PartialEq)]
pub struct RowSet {
    pub entity: EntityId,
    pub condition: Expr,
    /// The condition on the waiting row that the set has a member.
    pub has_member: Expr,
    /// The name of its size in reports and in the proof file.
    pub text: String,
}

impl RowSet {
    fn new(system: &System, entity: EntityId, condition: Expr) -> Self {
        let has_member = Expr::Quantified { all: false, entity, body: condition.clone().into() };
        Self { entity, condition, has_member, text: format!("count({})", system.entity(entity).name) }
    }

    /// Returns the set whose only member is the flag of a message, as long as that is pending.
    fn of_pending_message(system: &System, flag: &Lookup) -> Self {
        let is_flag = equal(&column(INNER_ROW, Slot::Key), &flag.key);
        let set = Self::new(system, flag.entity, conjunction(vec![is_flag, is_pending(INNER_ROW)]));
        // Without a quantifier, the claim that a waiting row has such a message is far easier to prove.
        Self { has_member: is_pending(Root::Other(flag.clone().into())), ..set }
    }

    fn in_states(system: &System, entity: EntityId, link: &Expr, states: &BTreeSet<StateId>) -> Self {
        let declared = system.entity(entity);
        let names: Vec<_> = states.iter().map(|state| declared.state(*state).name.as_str()).collect();
        let condition = conjunction(vec![Expr::In(INNER_ROW, states.clone()), link.clone()]);
        Self {
            text: format!("count({} in {})", declared.name, names.join(" | ")),
            ..Self::new(system, entity, condition)
        }
    }
}

/// Lists sets for a waiting row of an entity, the likeliest first. `awaited` has the conditions on that row for which it
/// waits: its goal, and those that enable its fair commands.
pub fn row_sets(flow: &ValueFlow<'_>, entity: EntityId, fair: &[Fairness], awaited: &[Expr]) -> Vec<RowSet> {
    let system = flow.places.system;
    let mut sets = Vec::new();
    for condition in awaited {
        add_read_rows(system, condition, &mut sets);
    }

    let vocabularies = Vocabulary::all(flow);
    let flags = vocabularies[entity.0].links.iter().filter(|link| {
        system.entity(link.entity).pending_for.is_some() && is_always_present(system, entity, &link.key)
    });
    sets.extend(flags.map(|flag| RowSet::of_pending_message(system, flag)));

    let mut without_link = Vec::new();
    for member in vocabularies.iter().filter(|it| !it.is_log()) {
        let of_member = member.row.entity;
        let state_sets = active_state_sets(member, fair);
        let links = links(system, entity, of_member);
        for states in &state_sets {
            for link in &links {
                add_new(&mut sets, RowSet::in_states(system, of_member, link, states));
            }
            if links.is_empty() || of_member == entity {
                without_link.push(RowSet::in_states(system, of_member, &Expr::ALWAYS, states));
            }
        }
    }

    sets.extend(without_link);
    sets.retain(|set| !set.condition.reads_clock() && !set.condition.contains(Aggregate::is_number));
    sets.truncate(MAX_SETS);
    sets
}

/// Adds each row that a condition looks up, the rows that it counts or seeks, and those that falsify an `all` in it.
fn add_read_rows(system: &System, condition: &Expr, sets: &mut Vec<RowSet>) {
    let (entity, is_member) = match condition {
        Expr::Quantified { all: true, entity, body } => (*entity, not((**body).clone())),
        Expr::Quantified { all: false, entity, body: condition }
        | Expr::Count(Rows { entity, condition })
        | Expr::Sum(_, Rows { entity, condition }) => (*entity, (**condition).clone()),
        Expr::Path(Path { root: Root::Other(lookup), .. })
        | Expr::Is(Path { root: Root::Other(lookup), .. }, _)
        | Expr::In(Root::Other(lookup), _)
        | Expr::Exists(Root::Other(lookup), _) => (lookup.entity, equal(&column(INNER_ROW, Slot::Key), &lookup.key)),
        // The parts of these read a variable that a set lacks.
        Expr::Unique(..) | Expr::Elements(_) => return,
        _ => return condition.for_each_child(|child, _| add_read_rows(system, child, sets)),
    };
    add_new(sets, RowSet::new(system, entity, is_member));
}

/// Lists the links by which a member refers to the waiting row, is referred to by it, or refers to the same row.
fn links(system: &System, entity: EntityId, member: EntityId) -> Vec<Expr> {
    let mut links = Vec::new();
    for (own, target) in references(system, entity, &ROW) {
        for (other, other_target) in references(system, member, &INNER_ROW) {
            let is_row_itself = entity == member && is_key(&own) && is_key(&other);
            if target == other_target && !is_row_itself {
                let are_present = [&own, &other].map(|path| Expr::Is(path.clone(), true));
                links.push(conjunction(are_present.into_iter().chain([equal(&other, &own)]).collect()));
            }
        }
    }
    links
}

/// Lists the values of a row that are keys, each with the entity of that key. The row's own key is the first.
fn references(system: &System, entity: EntityId, row: &Root) -> Vec<(Path, EntityId)> {
    let mut references = vec![(column(row.clone(), Slot::Key), entity)];
    for (path, field) in fields_of(system, entity, row) {
        if let Type::Ref(target) = field.ty {
            references.push((path, target));
        }
    }
    references
}

/// Returns true for the key of a row, and for a field of it that is not optional.
fn is_always_present(system: &System, entity: EntityId, path: &Path) -> bool {
    let is_required = |field: FieldId| !system.entity(entity).field(field).optional;
    path.root == ROW
        && (is_key(path) || matches!(path.steps[..], [Step::Slot(Slot::Field(field))] if is_required(field)))
}

fn is_key(path: &Path) -> bool {
    path.steps == [Step::Slot(Slot::Key)]
}

fn equal(one: &Path, other: &Path) -> Expr {
    compare(Comparison::Eq, &Expr::Path(one.clone()), &Expr::Path(other.clone()))
}

/// Lists the likely sets of active states of an entity, the largest first.
fn active_state_sets(vocabulary: &Vocabulary<'_>, fair: &[Fairness]) -> Vec<BTreeSet<StateId>> {
    let system = vocabulary.row.system;
    let entity = vocabulary.row.entity;
    let mut active = BTreeSet::new();
    for (id, command) in system.commands_on(entity) {
        if command.due.is_some() || fair.iter().flat_map(Fairness::commands).any(|(fair, _)| fair == id) {
            let acts_in = |state: &StateId| {
                command.answers.at(Some(*state)).iter().any(|outcome| command.outcome(*outcome).changes_rows())
            };
            active.extend(system.entity(entity).state_ids().filter(acts_in));
        }
    }

    let mut sets = Vec::new();
    for states in vocabulary.state_sets() {
        add_new(&mut sets, &states & &active);
    }
    sets.retain(|states| !states.is_empty());
    sets
}
