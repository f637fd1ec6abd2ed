//! Derives a superset of the rows on which the result of a command depends.
//!
//! A lookup reads a row by its key. A quantifier or an aggregate reads the rows that can influence it, narrowed by one
//! equality and by the states that its condition requires.
//!
//! The reads determine the locks, and two processes exclude each other only if they derive the same. `tests/stored` pins
//! them. Comparisons of the fields of a record narrow a read only as [`key_parts`].

#![deny(clippy::wildcard_enum_match_arm)]

use super::{key_parts, record_fields};
use crate::ir::{
    Arithmetic, Command, Comparison, Entity, EntityId, Expr, Field, Literal, Lookup, Path, Root, Slot, StateId, Step,
    System, Target, Type, ValueExpr,
};

/// Rows of one entity that a command reads.
#[derive(Clone, Debug)]
pub struct RowRead {
    /// The entity.
    pub entity: EntityId,
    /// The key or field that selects the rows, with its value. `None` selects all.
    pub filter: Option<(Slot, ReadValue)>,
    /// The states of the rows. Empty means any state.
    pub states: Vec<StateId>,
    /// True if the command may create, change or delete the rows.
    pub may_change: bool,
}

/// The value that selects rows. Paths consist of wire names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadValue {
    /// A part of the input.
    Input(Vec<String>),
    /// A part of each row of the earlier read with this index.
    Row(usize, Vec<String>),
    /// A constant.
    Constant(Literal),
    /// A computed number.
    Computed(Arithmetic, Box<Self>, Box<Self>),
    /// A record with these fields, by wire name.
    Record(Vec<(String, Self)>),
}

/// The widest kind of read of a command, which concurrent commands must not disturb.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum IsolationNeed {
    /// The addressed row.
    Row,
    /// Other rows by key.
    Keys,
    /// The rows with a value in a column.
    Sets,
    /// All rows of an entity.
    Tables,
}

impl IsolationNeed {
    /// The data that the command locks, for documents.
    #[must_use]
    pub fn describe(self) -> &'static str {
        match self {
            Self::Row => "locks only its row, at any isolation level",
            Self::Keys => "locks several rows by key, and needs `READ COMMITTED`",
            Self::Sets => "locks a set of rows, and needs `READ COMMITTED`",
            Self::Tables => "locks all rows of an entity, and needs `READ COMMITTED`",
        }
    }
}

/// The isolation that a command with these reads needs.
#[must_use]
pub fn isolation(reads: &[RowRead]) -> IsolationNeed {
    let needs = reads.iter().skip(1).map(|read| match read.filter {
        Some((Slot::Key, _)) => IsolationNeed::Keys,
        Some(_) => IsolationNeed::Sets,
        None => IsolationNeed::Tables,
    });
    needs.max().unwrap_or(IsolationNeed::Row)
}

/// One sentence for each entity of which some commands lock and load all rows, with the remedy.
#[must_use]
pub fn whole_table_notes(system: &System) -> Vec<String> {
    let all: Vec<_> = system.commands.iter().map(|command| (command, reads(system, command))).collect();
    let note = |(index, entity): (usize, &Entity)| {
        let is_whole = |read: &RowRead| read.entity == EntityId(index) && read.filter.is_none();
        let commands = all.iter().filter(|(_, reads)| reads.iter().any(is_whole));
        let names: Vec<_> = commands.map(|(command, _)| format!("`{}`", command.name)).collect();
        (!names.is_empty()).then(|| {
            format!(
                "in a database, all rows of `{}` are locked and searched by {}; to lock fewer, select them by `==` on a \
                 whole field, and name a built key with `let`",
                entity.name,
                names.join(", ")
            )
        })
    };
    system.entities.iter().enumerate().filter_map(note).collect()
}

/// The reads of a command. The first is the addressed row, and each depends only on earlier ones.
#[must_use]
pub fn reads(system: &System, command: &Command) -> Vec<RowRead> {
    ReadCollector::of(system, command).reads
}

pub(super) struct ReadCollector<'a> {
    pub(super) system: &'a System,
    command: &'a Command,
    pub(super) reads: Vec<RowRead>,
    /// The read of each enclosing quantifier.
    bound: Vec<usize>,
    /// Each use of a read: by an aggregate that no row encloses, or by anything else.
    pub(super) uses: Vec<(usize, Option<Expr>)>,
}

impl<'a> ReadCollector<'a> {
    pub(super) fn of(system: &'a System, command: &'a Command) -> Self {
        let key = ReadValue::Input(vec![command.inputs[command.key_input].wire.clone()]);
        let own =
            RowRead { entity: command.entity, filter: Some((Slot::Key, key)), states: Vec::new(), may_change: true };
        let mut collector = Self { system, command, reads: vec![own], bound: Vec::new(), uses: Vec::new() };

        for outcome in &command.outcomes {
            outcome.guard.iter().for_each(|guard| collector.visit(guard));
            outcome.own_sources().for_each(|value| collector.visit_value(value));
            for also in &outcome.also {
                let read = match &also.target {
                    Target::One(lookup) => collector.lookup(lookup),
                    Target::Each { entity, condition } => collector.bind(*entity, condition, true),
                };
                collector.reads[read].may_change = true;
                collector.uses.push((read, None));
                also.sources().for_each(|value| collector.visit_value(value));
                collector.bound.clear();
            }
        }
        collector
    }

    fn add(&mut self, entity: EntityId, filter: Option<(Slot, ReadValue)>, states: Vec<StateId>) -> usize {
        let same = |read: &RowRead| read.entity == entity && read.filter == filter && read.states == states;
        self.reads.iter().position(same).unwrap_or_else(|| {
            self.reads.push(RowRead { entity, filter, states, may_change: false });
            self.reads.len() - 1
        })
    }

    fn visit_value(&mut self, value: &ValueExpr) {
        match value {
            ValueExpr::Path(path) => self.visit_root(&path.root),
            ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Retained(_) | ValueExpr::If(_) => {
                value.parts().into_iter().for_each(|part| self.visit_value(part));
            }
            ValueExpr::Number(number) => self.visit(number),
            ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    fn visit(&mut self, expr: &Expr) {
        match expr {
            Expr::Literal(_) | Expr::Position(_) | Expr::Gone => {}
            Expr::Path(path) | Expr::Is(path, _) => self.visit_root(&path.root),
            Expr::In(root, _) | Expr::Exists(root, _) => self.visit_root(root),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
                self.visit(left);
                self.visit(right);
            }
            Expr::Not(inner) | Expr::Convert(_, inner) => self.visit(inner),
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.visit(field)),
            Expr::Time(time) => time.operands().for_each(|operand| self.visit(operand)),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.visit(part)),
            Expr::Elements(elements) => {
                elements.paths().for_each(|path| self.visit_root(&path.root));
                self.visit(&elements.condition);
            }
            // Only counterexamples influence `all`.
            Expr::Quantified { all, entity, body } => {
                self.bind(*entity, body, !all);
                self.leave(expr);
            }
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => {
                self.bind(rows.entity, &rows.condition, true);
                if let Expr::Sum(path, _) | Expr::Unique(path, _) = expr {
                    self.visit_root(&path.root);
                }
                self.leave(expr);
            }
        }
    }

    /// Ends the scope of the row that an aggregate binds.
    fn leave(&mut self, aggregate: &Expr) {
        let read = self.bound.pop().expect("the aggregate has bound a row");
        self.uses.push((read, if self.bound.is_empty() { Some(aggregate.clone()) } else { None }));
    }

    fn visit_root(&mut self, root: &Root) {
        match root {
            Root::Other(lookup) => _ = self.lookup(lookup),
            Root::Key(_, key) => self.visit(key),
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_) => {}
        }
    }

    fn lookup(&mut self, lookup: &Lookup) -> usize {
        let key = self.path(&lookup.key);
        if key.is_none() {
            self.visit_root(&lookup.key.root);
        }
        let read = self.add(lookup.entity, key.map(|key| (Slot::Key, key)), Vec::new());
        self.uses.push((read, None));
        read
    }

    /// Adds a read of the rows for which a condition can have the value `truth`, and binds them.
    fn bind(&mut self, entity: EntityId, condition: &Expr, truth: bool) -> usize {
        let row = Root::Bound(self.bound.len());
        let mut states: Vec<StateId> = self.system.entity(entity).state_ids().collect();
        let mut filter = None;
        let mut parts = Vec::new();
        conjuncts(condition, truth, &mut parts);
        for part in parts {
            match part {
                (Expr::In(root, listed), truth) if *root == row => states.retain(|it| listed.contains(it) == truth),
                (test, truth)
                    if let Some((comparison, [a, b])) = &test.as_comparison()
                        && *comparison == if truth { Comparison::Eq } else { Comparison::Ne } =>
                {
                    // A constant selects the same rows for every input, so any other value is preferred.
                    if matches!(filter, None | Some((Slot::Field(_), ReadValue::Constant(_)))) {
                        filter = self.equality(&row, a, b).or_else(|| self.equality(&row, b, a)).or(filter);
                    }
                }
                _ => {}
            }
        }
        if matches!(filter, None | Some((Slot::Field(_), ReadValue::Constant(_)))) {
            filter = self.built_equality(entity, &row, condition, truth).or(filter);
        }

        if matches!(filter, Some((Slot::Key, _))) || states.len() == self.system.entity(entity).states.len() {
            states.clear();
        }
        let read = self.add(entity, filter, states);
        self.bound.push(read);
        self.visit(condition);
        read
    }

    /// The filter for a column that equals a built record.
    fn built_equality(&mut self, id: EntityId, row: &Root, condition: &Expr, truth: bool) -> Option<(Slot, ReadValue)> {
        let entity = self.system.entity(id);
        let mut equalities = Vec::new();
        key_parts::equalities(condition, truth, &mut equalities);

        equalities.iter().find_map(|[part, _]| {
            let Expr::Path(Path { root, steps }) = part else { return None };
            if root != row {
                return None;
            }
            let field = if let Step::Slot(Slot::Field(id)) = steps[0] { entity.field(id) } else { &entity.key };
            let column = Path { root: row.clone(), steps: vec![steps[0]] };
            let value = key_parts::value_at(self.system, &column, &field.ty, &equalities)?;
            self.equality(row, &Expr::Path(column), &value)
        })
    }

    /// The filter for `column == value`, if the value does not depend on the row.
    fn equality(&mut self, row: &Root, column: &Expr, value: &Expr) -> Option<(Slot, ReadValue)> {
        let Expr::Path(Path { root, steps }) = column else { return None };
        let [Step::Slot(slot @ (Slot::Key | Slot::Field(_)))] = steps[..] else { return None };
        if root != row || !is_known_before(value, row) {
            return None;
        }
        Some((slot, self.operand(value)?))
    }

    pub(super) fn operand(&mut self, expr: &Expr) -> Option<ReadValue> {
        match expr {
            Expr::Literal(literal) => Some(ReadValue::Constant(literal.clone())),
            Expr::Path(path) => self.path(path),
            Expr::Convert(_, inner) => self.operand(inner),
            Expr::Arithmetic(operation, left, right) => {
                Some(ReadValue::Computed(*operation, self.operand(left)?.into(), self.operand(right)?.into()))
            }
            Expr::Record(id, values) => {
                let mut fields = Vec::new();
                for (field, value) in record_fields(self.system, &Type::Named(*id)).iter().zip(values) {
                    if let Some(value) = value {
                        fields.push((field.wire.clone(), self.operand(value)?));
                    }
                }
                Some(ReadValue::Record(fields))
            }
            Expr::Compare(..)
            | Expr::Is(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Position(_)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Unique(..)
            | Expr::Elements(_)
            | Expr::Time(_) => None,
        }
    }

    fn path(&mut self, path: &Path) -> Option<ReadValue> {
        let read = match (&path.root, path.steps[0]) {
            (Root::Key(_, key), _) => return self.operand(key),
            (Root::Input, Step::Input(input)) => {
                return Some(ReadValue::Input(self.wire_names(&self.command.inputs[input], path)));
            }
            (Root::Row, Step::Slot(Slot::Key)) => {
                return Some(ReadValue::Input(self.wire_names(&self.command.inputs[self.command.key_input], path)));
            }
            (Root::Row, _) => 0,
            (Root::Bound(depth), _) => self.bound[*depth],
            (Root::Other(lookup), _) => self.lookup(lookup),
            _ => return None,
        };
        let entity = self.system.entity(self.reads[read].entity);
        let field = match path.steps[0] {
            Step::Slot(Slot::Key) => &entity.key,
            Step::Slot(Slot::Field(id)) => entity.field(id),
            Step::Slot(_) | Step::Input(_) | Step::Field(_) | Step::Element => return None,
        };
        Some(ReadValue::Row(read, self.wire_names(field, path)))
    }

    fn wire_names(&self, first: &Field, path: &Path) -> Vec<String> {
        let mut field = first;
        let mut names = vec![field.wire.clone()];
        for step in &path.steps {
            if let Step::Field(index) = step {
                field = &record_fields(self.system, &field.ty)[*index];
                names.push(field.wire.clone());
            }
        }
        names
    }
}

/// Returns true if an operand contains neither the row nor an aggregate.
pub(crate) fn is_known_before(operand: &Expr, row: &Root) -> bool {
    match operand {
        Expr::Literal(_) => true,
        Expr::Convert(_, inner) => is_known_before(inner, row),
        Expr::Arithmetic(operator, left, right) => {
            !matches!(operator, Arithmetic::Bits(..)) && is_known_before(left, row) && is_known_before(right, row)
        }
        Expr::Record(_, fields) => fields.iter().flatten().all(|field| is_known_before(field, row)),
        Expr::Path(path) => {
            let mut root = &path.root;
            while let Root::Other(lookup) = root {
                root = &lookup.key.root;
            }
            if let Root::Key(_, key) = root { is_known_before(key, row) } else { root != row }
        }
        Expr::Compare(..)
        | Expr::Is(..)
        | Expr::In(..)
        | Expr::Exists(..)
        | Expr::Position(_)
        | Expr::Gone
        | Expr::Not(_)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Implies(..)
        | Expr::Quantified { .. }
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Unique(..)
        | Expr::Elements(_)
        | Expr::Time(_) => false,
    }
}

/// Collects conditions with the values that they have whenever `expr` has the value `truth`.
pub(crate) fn conjuncts<'a>(expr: &'a Expr, truth: bool, found: &mut Vec<(&'a Expr, bool)>) {
    match (expr, truth) {
        _ if expr.as_record_comparison().is_some() => found.push((expr, truth)),
        (Expr::All(parts), true) | (Expr::Any(parts), false) => parts.iter().for_each(|it| conjuncts(it, truth, found)),
        (Expr::Implies(premise, conclusion), false) => {
            conjuncts(premise, true, found);
            conjuncts(conclusion, false, found);
        }
        (Expr::Not(inner), _) => conjuncts(inner, !truth, found),
        _ => found.push((expr, truth)),
    }
}
