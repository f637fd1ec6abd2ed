//! Conditions under which a fair command is certainly enabled for a row.
//!
//! Take `complete(n): when input.n > 0 && input.n <= self.open => set { open = self.open - input.n }`. It is enabled if *some*
//! input changes the row. With the witness `n = 1`, that follows from `1 <= self.open && self.open != self.open - 1`.
//!
//! Unlike the guesses of this folder, these conditions are trusted. They may be false although the command is enabled,
//! which only costs proofs, so an outcome or an assignment that they cannot express is left out.
//!
//! A *witness* is an expression over the row that is tried as the value of an input. Throughout, `index` is the position
//! of that input in its command. `all([])` is true, and `any([])` is false.

use super::terms::{add_new, column, compare, element, int, over, sought_element};
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::internal::{all, any, compute, has_list_operations, not};
use selvedge_spec::ir::{
    Arithmetic, Assignment, Command, Comparison, Effect, Elements, Expr, Fairness, Field, ListEdit, ListQuery, Literal,
    OutcomeId, Path, Root, Slot, Step, System, Time, Type, ValueExpr,
};
use std::collections::BTreeSet;

/// The maximum number of combinations of witnesses for one outcome.
const MAX_WITNESSES: usize = 128;

/// A condition on `self` under which a command is enabled, once its deadlines have passed.
pub struct Enabling {
    /// Its `now` is the end of time.
    pub condition: Expr,
    /// The values that the condition compares with `now`. Time is sure to pass them only if no step changes them.
    pub deadlines: BTreeSet<Path>,
}

impl Enabling {
    /// Returns the condition for an assumption of fairness.
    pub fn of_assumption(system: &System, fair: &Fairness) -> Self {
        let mut cases = Vec::new();
        for (id, named) in fair.commands() {
            let command = system.command(id);
            // Only a client is free to choose the inputs.
            if command.from.is_none() && command.reads.is_empty() {
                let outcomes = command.outcome_ids().filter(|outcome| named.is_none_or(|named| named == *outcome));
                cases.extend(outcomes.flat_map(|outcome| witnessed(system, command, outcome)));
            }
        }

        let condition = any(cases);
        let mut deadlines = BTreeSet::new();
        condition.visit(&mut |part| {
            if matches!(part, Expr::Compare(..)) && part.reads_clock() {
                part.visit_paths(&mut |path| _ = deadlines.insert(path.clone()));
            }
        });
        Self { condition, deadlines }
    }

    /// Returns the condition under which a timer will be due; `None` for another command.
    pub fn of_timer(command: &Command) -> Option<Self> {
        let due = command.due.as_ref()?;
        let is_of_row = |part: &Expr| !part.relates_rows() && !part.reads_clock() && !part.reads_input();
        if !is_of_row(&due.condition) || !is_of_row(&due.instant) || due.instant.reads_elements() {
            return None;
        }

        let mut deadlines = BTreeSet::new();
        due.instant.visit_paths(&mut |path| _ = deadlines.insert(path.clone()));
        Some(Self { condition: due.condition.clone(), deadlines })
    }
}

/// An outcome in which witnesses have replaced some inputs.
struct WitnessCase {
    /// The condition that the witnesses are legal inputs, and that the outcome answers them.
    answers: Expr,
    /// Conditions of which each implies that the row changes.
    changes: Vec<Expr>,
}

impl WitnessCase {
    /// Applies the replacement of an input, which is valid under a precondition.
    fn replaced(&self, precondition: Expr, replace: impl Fn(&Expr) -> Expr) -> Self {
        Self {
            answers: all([precondition, replace(&self.answers)]),
            changes: self.changes.iter().map(replace).collect(),
        }
    }
}

/// Lists conditions on the row, each of which says that an outcome answers one input and changes the row.
fn witnessed(system: &System, command: &Command, id: OutcomeId) -> Vec<Expr> {
    let outcome = command.outcome(id);
    let above = command.outcomes[..id.0].iter().filter_map(|above| above.guard.clone()).map(not);
    let answers = all(above.chain(outcome.guard.clone()));
    let changes = changes_of(system, command, id);
    if changes.is_empty() || answers.relates_rows() || !has_limit_in_time(&answers) {
        return Vec::new();
    }

    // Replace one input after the other. At the end, a case whose guards still read an input is dropped, and so is each
    // change that does.
    let is_enabled = all([answers.clone(), any(changes.clone())]);
    let mut cases = vec![WitnessCase { answers: answers.clone(), changes }];
    for (index, input) in command.inputs.iter().enumerate().filter(|(index, _)| reads_input(&is_enabled, *index)) {
        let witnesses = if index == command.key_input {
            vec![Expr::Path(column(Root::Row, Slot::Key))]
        } else {
            witnesses(system, command, index, &is_enabled, computes_with(&answers, index))
        };
        let mut replaced = cases_for_lists(&cases, index, lists_with_input(system, command, index, &answers));
        // Nothing can replace this input. The cases remain useful if only some of their changes read it.
        if witnesses.is_empty() && replaced.is_empty() {
            continue;
        }

        for witness in witnesses.iter().take((MAX_WITNESSES / cases.len()).max(2)) {
            for case in &cases {
                let is_legal = is_admitted(system, input, witness);
                replaced.push(case.replaced(is_legal, |part| with_input(part, index, witness)));
            }
        }
        replaced.truncate(MAX_WITNESSES);
        cases = replaced;
    }

    let complete = cases.into_iter().filter(|case| !case.answers.reads_input());
    complete
        .map(|WitnessCase { answers, changes }| all([answers, any(changes.into_iter().filter(|it| !it.reads_input()))]))
        .collect()
}

/// Replaces an input by the first element of each list, in each case. Drops the results whose guards still read it.
fn cases_for_lists(cases: &[WitnessCase], index: usize, lists: BTreeSet<Path>) -> Vec<WitnessCase> {
    let mut replaced = Vec::new();
    for list in lists {
        let has_element = compare(Comparison::Gt, &Elements::length(list.clone()).into(), &int(0));
        for case in cases {
            replaced.push(case.replaced(has_element.clone(), |part| with_first_element(part, index, &list)));
        }
    }
    replaced.retain(|case| !reads_input(&case.answers, index));
    replaced
}

/// Returns true if each comparison with `now` keeps one value from some time on.
fn has_limit_in_time(condition: &Expr) -> bool {
    !condition.contains(|part| {
        let is_periodic = matches!(
            part,
            Expr::Arithmetic(Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem, ..)
                | Expr::Time(Time::Months(..) | Time::Next(..))
        );
        let has_other_deadline = matches!(part, Expr::Compare(..) | Expr::Elements(_)) && part.reads_elements();
        (is_periodic || has_other_deadline) && part.reads_clock()
    })
}

/// Lists conditions, each of which implies that an outcome changes its row.
fn changes_of(system: &System, command: &Command, id: OutcomeId) -> Vec<Expr> {
    let entity = system.entity(command.entity);
    let outcome = command.outcome(id);
    let mut changes = match outcome.effect {
        Effect::Delete => vec![all([])],
        Effect::Move(taken) => vec![not(Expr::In(Root::Row, [entity.move_(taken).to].into()))],
        Effect::Update => Vec::new(),
        Effect::Create | Effect::CreateIn(_) | Effect::Keep | Effect::Reject { .. } => return Vec::new(),
    };

    let is_set = |field| outcome.sets.iter().any(|set| set.field == field);
    let cleared = outcome.clears.iter().filter(|field| !is_set(**field));
    changes.extend(cleared.map(|field| Expr::Is(column(Root::Row, Slot::Field(*field)), true)));
    changes.extend(outcome.sets.iter().filter_map(|set| differs(system, entity.field(set.field), set)));
    changes.retain(|change| !change.relates_rows() && !change.reads_clock());
    changes
}

/// Returns a condition that implies that an assignment changes its field.
fn differs(system: &System, field: &Field, set: &Assignment) -> Option<Expr> {
    let path = column(Root::Row, Slot::Field(set.field));
    let stored = Expr::Path(path.clone());
    let is_scalar = matches!(sort_of(system, &field.ty).0, ValueSort::Bool | ValueSort::Enum | ValueSort::Int)
        || *system.underlying_type(&field.ty) == Type::String;

    let differs = match &set.value {
        ValueExpr::Absent => return Some(Expr::Is(path, true)),
        // The source may be absent too.
        ValueExpr::Path(_) if field.optional => return None,
        ValueExpr::Number(condition) if condition.is_condition() => {
            let condition = (**condition).clone();
            any([all([stored.clone(), not(condition.clone())]), all([not(stored), condition])])
        }
        value if is_empty_list(value) && has_list_operations(system) => {
            compare(Comparison::Gt, &Elements::length(path.clone()).into(), &int(0))
        }
        ValueExpr::List(base, edits) if **base == ValueExpr::Path(path.clone()) => edit_changes(&path, edits)?,
        value if is_scalar => compare(Comparison::Ne, &stored, &as_operand(value)?),
        _ => return None,
    };
    Some(if field.optional { any([Expr::Is(path, false), differs]) } else { differs })
}

fn is_empty_list(value: &ValueExpr) -> bool {
    match value {
        ValueExpr::Literal(Literal::List(items)) => items.is_empty(),
        ValueExpr::List(base, edits) => edits.is_empty() && is_empty_list(base),
        _ => false,
    }
}

/// Returns the condition that a single edit changes a list; `None` for several edits, which may undo each other.
fn edit_changes(list: &Path, edits: &[(ListEdit, ValueExpr)]) -> Option<Expr> {
    let [(edit, value)] = edits else { return None };
    let contains = || {
        let is_it = compare(Comparison::Eq, &Expr::Path(element(0)), &as_operand(value)?);
        Some(over(ListQuery::Some, list, is_it))
    };
    match edit {
        ListEdit::Append => Some(all([])),
        ListEdit::Insert => contains().map(not),
        ListEdit::Remove => contains(),
    }
}

fn as_operand(value: &ValueExpr) -> Option<Expr> {
    match value {
        ValueExpr::Literal(literal) => Some(Expr::Literal(literal.clone())),
        ValueExpr::Path(path) => Some(Expr::Path(path.clone())),
        ValueExpr::Number(number) if !number.is_condition() => Some((**number).clone()),
        ValueExpr::Number(_) | ValueExpr::Record(..) | ValueExpr::Absent | ValueExpr::List(..) => None,
    }
}

/// Lists the values to try for an input, as expressions over the row: mostly what a condition compares it with. If
/// a guard computes with the input, they include the sums and differences of these.
fn witnesses(system: &System, command: &Command, index: usize, condition: &Expr, is_computed_with: bool) -> Vec<Expr> {
    let input = &command.inputs[index];
    let mut operands = Vec::new();
    condition.visit(&mut |part| {
        if matches!(part, Expr::Compare(..)) && reads_input(part, index) && !part.reads_clock() {
            collect_operands(part, &mut operands);
        }
    });
    operands.retain(|operand| is_always_present(system, command, operand));

    match sort_of(system, &input.ty) {
        (ValueSort::Bool | ValueSort::Enum, (low, high)) => (low..=high).filter_map(constant).collect(),
        (ValueSort::Int, (low, high)) => {
            let mut values: Vec<_> = [1, 0, low, high].into_iter().filter_map(constant).collect();
            operands.iter().for_each(|operand| add_new(&mut values, operand.clone()));
            for offset in [int(1)].iter().chain(if is_computed_with { &operands[..] } else { &[] }) {
                for operand in operands.iter().filter(|operand| *operand != offset) {
                    add_new(&mut values, compute(Arithmetic::Sub, operand.clone(), offset.clone()));
                    add_new(&mut values, compute(Arithmetic::Add, operand.clone(), offset.clone()));
                }
            }
            values
        }
        _ if *system.underlying_type(&input.ty) == Type::String && !measures_input(condition, index) => operands,
        _ => Vec::new(),
    }
}

/// Lists the row's lists in which a condition looks for an input. Their elements have its type, so the first is a witness.
fn lists_with_input(system: &System, command: &Command, index: usize, condition: &Expr) -> BTreeSet<Path> {
    let mut lists = BTreeSet::new();
    condition.visit(&mut |part| {
        if let Some(list) = searched_list(part, index)
            && let (Root::Row, [Step::Slot(Slot::Field(field))]) = (&list.root, &list.steps[..])
            && let field = system.entity(command.entity).field(*field)
            && let Type::List(item) | Type::Set(item) = system.underlying_type(&field.ty)
            && **item == command.inputs[index].ty
            && !field.optional
            && index != command.key_input
        {
            lists.insert(list.clone());
        }
    });
    lists
}

/// Returns the list of `input in list`, or of `first x in list: x == input`.
fn searched_list(condition: &Expr, index: usize) -> Option<&Path> {
    let (list, Expr::Path(value)) = sought_element(condition)? else { return None };
    (input_of(value) == Some(index) && value.steps.len() == 1).then_some(list)
}

/// Replaces an input by the first element of a list, so that `input in list` and `first x in list: x == input` are
/// true. A use of the input that cannot be replaced stays.
fn with_first_element(expr: &Expr, index: usize, list: &Path) -> Expr {
    match expr {
        _ if searched_list(expr, index) == Some(list) => all([]),
        // Within a condition on elements, the first variable is the element of the outer list.
        Expr::Elements(_) => expr.clone(),
        // The list is not empty, so this has the value that the comparison has for its first element.
        Expr::Compare(..) if reads_input(expr, index) && !expr.reads_elements() && !expr.reads_clock() => {
            over(ListQuery::First, list, with_input(expr, index, &Expr::Path(element(0))))
        }
        _ => expr.map_children(|child, _| with_first_element(child, index, list)),
    }
}

fn computes_with(condition: &Expr, index: usize) -> bool {
    condition.contains(|part| matches!(part, Expr::Arithmetic(..)) && reads_input(part, index))
}

/// Returns true if a condition asks for the length of a text. Its operands are then no texts.
fn measures_input(condition: &Expr, index: usize) -> bool {
    condition.contains(|part| matches!(part, Expr::Elements(elements) if input_of(&elements.list) == Some(index)))
}

fn constant(number: i128) -> Option<Expr> {
    i64::try_from(number).ok().map(int)
}

/// Collects the largest parts of a comparison that read no input.
fn collect_operands(part: &Expr, operands: &mut Vec<Expr>) {
    if !part.reads_input() {
        add_new(operands, part.clone());
    } else if matches!(part, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..)) {
        part.for_each_child(|child, _| collect_operands(child, operands));
    }
}

/// Returns true if an expression reads only values that every row has.
fn is_always_present(system: &System, command: &Command, operand: &Expr) -> bool {
    let mut is_present = true;
    operand.visit_paths(&mut |path| {
        is_present &= path.root == Root::Row
            && match path.steps[..] {
                [Step::Slot(Slot::Field(field))] => !system.entity(command.entity).field(field).optional,
                [Step::Slot(Slot::Key)] => true,
                _ => false,
            };
    });
    is_present
}

/// States that a value is within the type of an input.
fn is_admitted(system: &System, input: &Field, value: &Expr) -> Expr {
    let (ValueSort::Int, (low, high)) = sort_of(system, &input.ty) else { return all([]) };
    let limits = [(Comparison::Ge, low), (Comparison::Le, high)];
    all(limits.map(|(order, limit)| constant(limit).map_or(any([]), |limit| compare(order, value, &limit))))
}

fn input_of(path: &Path) -> Option<usize> {
    match (&path.root, path.steps.first()) {
        (Root::Input, Some(Step::Input(index))) => Some(*index),
        _ => None,
    }
}

/// Returns true if an expression reads the input with an index.
fn reads_input(expr: &Expr, index: usize) -> bool {
    let mut is_read = false;
    expr.visit_paths(&mut |path| is_read |= input_of(path) == Some(index));
    is_read
}

/// Replaces an input by a value. A path that cannot be replaced stays.
fn with_input(expr: &Expr, index: usize, value: &Expr) -> Expr {
    match (expr, value) {
        (Expr::Path(path), _) if input_of(path) == Some(index) && path.steps.len() == 1 => value.clone(),
        (Expr::Path(path), Expr::Path(whole)) if input_of(path) == Some(index) => {
            Expr::Path(whole.extended(&path.steps[1..]))
        }
        (Expr::Is(path, is_some), _) if input_of(path) == Some(index) && path.steps.len() == 1 => {
            if *is_some {
                all([])
            } else {
                any([])
            }
        }
        _ => expr.map_children(|child, _| with_input(child, index, value)),
    }
}
