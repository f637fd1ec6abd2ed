//! The table of an entity, and the requirements of a legal row: types, facts, and rules about one row.

use crate::condition::{ColumnPath, Condition, Form, Operand};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::ir::{
    Comparison, Entity, EntityId, Expr, Fact, Field, FieldId, IntRange, Known, Literal, Path, Presence, Root, Rule,
    RuleBody, RuleKind, Slot, Step, System, Type, TypeKind, stored_range,
};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::{
    self, MOST_NAME_BYTES, StoredColumn, StoredType, column_name, record_fields, stored_type,
};
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// The columns that `PostgreSQL` adds to every table.
const TAKEN_COLUMNS: [&str; 6] = ["tableoid", "xmin", "cmin", "xmax", "cmax", "ctid"];

pub(crate) struct Table<'a> {
    pub(crate) system: &'a System,
    pub(crate) id: EntityId,
    pub(crate) entity: &'a Entity,
    pub(crate) name: String,
    /// The storage of the key, the state and the fields.
    pub(crate) columns: Vec<StoredColumn>,
    /// The results of the methods of these names.
    pub(crate) requirements: OnceCell<Vec<Requirement>>,
    pub(crate) legal: OnceCell<Condition>,
}

pub(crate) struct Requirement {
    /// The name of the constraint.
    pub(crate) name: String,
    /// The description for messages.
    pub(crate) words: String,
    pub(crate) condition: Condition,
}

/// The tables of a system. Fails if a name cannot be used in SQL, or a column cannot store `now`.
pub(crate) fn tables(system: &System) -> Result<Vec<Table<'_>>, Unexportable> {
    crate::composites::check(system)?;
    let mut names = BTreeSet::new();
    let mut tables = Vec::new();
    for (index, entity) in system.entities.iter().enumerate() {
        let columns = storage::columns(system, entity);
        let table = Table {
            system,
            id: EntityId(index),
            entity,
            name: storage::table_name(entity),
            columns,
            requirements: OnceCell::new(),
            legal: OnceCell::new(),
        };
        claim(&mut names, &table.name, entity.name.to_string(), "rename the entity")?;
        let remedy = "choose another with `as \"name\"`";
        let mut columns = TAKEN_COLUMNS.map(String::from).into();
        claim(&mut columns, &table.columns[1].name, format!("{}.state", entity.name), remedy)?;
        // A place has the name of its field's column even if that has parts, and that of the state is always `state`.
        let mut places = ["state".to_owned()].into();
        for field in table.fields() {
            claim(&mut places, &column_name(field), table.describe(field), remedy)?;
            for column in storage::column(system, field).leaves() {
                claim(&mut columns, &column.name, table.describe(field), remedy)?;
            }
        }
        crate::precision::check(&table)?;
        tables.push(table);
    }
    Ok(tables)
}

fn claim(taken: &mut BTreeSet<String>, name: &str, place: String, remedy: &str) -> Result<(), Unexportable> {
    let problem = if !(1..=MOST_NAME_BYTES).contains(&name.len()) {
        "must have 1 to 63 bytes"
    } else if name.starts_with("selvedge_") || name.starts_with("sqlite_") || !taken.insert(name.to_owned()) {
        "is taken"
    } else {
        return Ok(());
    };
    Err(Unexportable { place, words: format!("its SQL name `{name}` {problem}: {remedy}") })
}

/// The column of a place, or its parts. `None` for a place inside JSON.
pub(crate) fn stored<'c>(columns: &'c [StoredColumn], place: &ColumnPath) -> Option<&'c StoredColumn> {
    let is_state = place.column == "state";
    let column = columns.iter().find(|it| if it.wire == "state" { is_state } else { it.name == place.column })?;
    place.path.iter().try_fold(column, |column, wire| column.parts.iter().find(|part| part.wire == *wire))
}

impl<'a> Table<'a> {
    /// Returns true if the entity has a `table` item. Then another program may have created the table.
    pub(crate) fn is_mapped(&self) -> bool {
        self.entity.table.is_some()
    }

    /// The quoted names of the columns that store the key, a field or `state`.
    pub(crate) fn column_names(&self, column: &str) -> Vec<String> {
        let place = ColumnPath { column: column.to_owned(), ..ColumnPath::state() };
        let leaves = stored(&self.columns, &place).map(StoredColumn::leaves).unwrap_or_default();
        leaves.iter().map(|leaf| crate::dialect::name(&leaf.name)).collect()
    }

    /// The key and the fields, each with its slot.
    pub(crate) fn slots(&self) -> impl Iterator<Item = (Slot, &'a Field)> + use<'a> {
        std::iter::once(Slot::Key).chain((0..).map(|index| Slot::Field(FieldId(index)))).zip(self.fields())
    }

    /// The key and the fields.
    pub(crate) fn fields(&self) -> impl Iterator<Item = &'a Field> + use<'a> {
        std::iter::once(&self.entity.key).chain(&self.entity.fields)
    }

    pub(crate) fn field(&self, column: &str) -> Option<&'a Field> {
        self.fields().find(|field| column_name(field) == column)
    }

    pub(crate) fn states(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.entity.states.iter().map(|state| state.name.as_str())
    }

    /// The start and the end of each move.
    pub(crate) fn moves(&self) -> BTreeSet<(&'a str, &'a str)> {
        let name = |state| self.entity.state(state).name.as_str();
        self.entity.moves.iter().flat_map(|it| it.from.iter().map(move |from| (name(*from), name(it.to)))).collect()
    }

    pub(crate) fn describe(&self, field: &Field) -> String {
        format!("{}.{}", self.entity.name, field.name)
    }

    pub(crate) fn place(&self, field: &Field) -> ColumnPath {
        ColumnPath { column: column_name(field), path: Vec::new(), ty: stored_type(self.system, &field.ty) }
    }

    /// The place of a field in the record at `outer`.
    pub(crate) fn inner(&self, outer: &ColumnPath, field: &Field) -> ColumnPath {
        let path = outer.path.iter().chain([&field.wire]).cloned().collect();
        ColumnPath { column: outer.column.clone(), path, ty: stored_type(self.system, &field.ty) }
    }

    /// Returns true if the types of the fields contain a place.
    pub(crate) fn has(&self, place: &ColumnPath) -> bool {
        let inner =
            |field: &'a Field, name: &String| record_fields(self.system, &field.ty).iter().find(|it| it.wire == *name);
        self.field(&place.column).and_then(|field| place.path.iter().try_fold(field, inner)).is_some()
    }

    /// The columns by which commands select sets of rows. A set without a column counts as one by `state`.
    pub(crate) fn set_columns(&self) -> BTreeSet<String> {
        let reads = self.system.commands.iter().flat_map(|command| storage::reads(self.system, command));
        let columns = reads.filter(|read| read.entity == self.id).filter_map(|read| match read.filter {
            Some((Slot::Key, _)) => None,
            Some((Slot::Field(id), _)) => Some(column_name(self.entity.field(id))),
            _ => Some("state".to_owned()),
        });
        columns.collect()
    }

    pub(crate) fn legal(&self) -> &Condition {
        self.legal.get_or_init(|| Condition::all(self.requirements().iter().map(|it| it.condition.clone())))
    }

    /// One requirement for the list of states, each column, each state, and each rule about one row.
    pub(crate) fn requirements(&self) -> &[Requirement] {
        self.requirements.get_or_init(|| self.derive_requirements())
    }

    fn derive_requirements(&self) -> Vec<Requirement> {
        let printer = Printer::new(self.system).on(self.id);
        let mut all = Vec::new();
        let mut add = |name, words, condition| all.push(Requirement { name, words, condition });
        let states = Condition::OneOf(ColumnPath::state(), self.states().map(String::from).collect());
        add("type_of_state".to_owned(), "the list of states".to_owned(), states);
        for field in self.fields() {
            let (place, words) = (self.place(field), format!("the type `{}`", printer.field(field)));
            add(format!("type_of_{}", place.column), words, self.has_type(&place, field));
        }
        for (state, facts) in self.states().zip(&self.entity.facts) {
            let (words, holds) = facts.as_ref().map_or(("no row reaches it".to_owned(), Condition::FALSE), |facts| {
                let each = self.entity.fields.iter().zip(&facts.fields);
                (
                    printer.facts(facts),
                    Condition::all(each.map(|(field, fact)| self.fact(&self.place(field), field, fact))),
                )
            });
            let condition = Condition::OneOf(ColumnPath::state(), vec![state.to_owned()]).implies(holds);
            add(format!("facts_of_{state}"), format!("the facts of `{state}` ({words})"), condition);
        }
        for rule in &self.system.rules {
            if let Some(condition) = self.rule(rule) {
                add(format!("rule_{}", rule.name), format!("the rule `{}`", rule.name), condition);
            }
        }
        all
    }

    fn has_type(&self, place: &ColumnPath, field: &Field) -> Condition {
        let form = |form| Condition::HasForm(place.clone(), form);
        let value = match (self.system.underlying_type(&field.ty), self.system.underlying_kind(&field.ty)) {
            _ if self.system.array(&field.ty).is_some() => form(Form::List),
            _ if self.system.is_composite(&field.ty) => Condition::TRUE,
            (Type::Int, _) => {
                let IntRange { low, high } = stored_range(self.system, &field.ty);
                Condition::all([form(Form::Plain), Condition::between(place, low, high)])
            }
            (Type::List(_) | Type::Set(_), _) => form(Form::List),
            (_, Some(TypeKind::Enum(_))) => Condition::OneOf(place.clone(), variants(self.system, &field.ty)),
            (_, Some(TypeKind::Record(fields))) => {
                let keys = form(Form::Record(fields.iter().map(|it| it.wire.clone()).collect()));
                Condition::all(
                    [keys].into_iter().chain(fields.iter().map(|it| self.has_type(&self.inner(place, it), it))),
                )
            }
            _ if let Some(length) = self.system.text_length(&field.ty) => {
                Condition::all([form(Form::Plain), Condition::has_length(place, length)])
            }
            _ => form(Form::Plain),
        };
        let present = Condition::Present(place.clone());
        if field.optional { present.implies(value) } else { Condition::all([present, value]) }
    }

    fn fact(&self, place: &ColumnPath, field: &Field, fact: &Fact) -> Condition {
        let value = match &fact.value {
            Known::Any => Condition::TRUE,
            Known::Bool(value) => is(Operand::ColumnPath(place.clone()), *value),
            Known::Int(set) => {
                Condition::any(set.ranges.iter().map(|(low, high)| Condition::between(place, *low, *high)))
            }
            Known::Enum(set) => {
                let names = variants(self.system, &field.ty);
                Condition::OneOf(place.clone(), set.iter().map(|index| names[*index].clone()).collect())
            }
            Known::Record(facts) => {
                let each = record_fields(self.system, &field.ty).iter().zip(facts);
                Condition::all(each.map(|(field, fact)| self.fact(&self.inner(place, field), field, fact)))
            }
        };
        let present = Condition::Present(place.clone());
        match fact.presence {
            Presence::Absent => present.negated(),
            _ if !field.optional => value,
            Presence::Present => Condition::all([present, value]),
            Presence::Either => present.implies(value),
        }
    }

    /// The condition of a rule that every row of this table must satisfy by itself, in every bound.
    pub(crate) fn rule(&self, rule: &Rule) -> Option<Condition> {
        let RuleBody::World(Expr::Quantified { all, entity, body }) = &rule.body else { return None };
        match (rule.kind, all) {
            _ if *entity != self.id || !rule.within.is_empty() => None,
            (RuleKind::Always, true) => self.condition(body),
            (RuleKind::Never, false) => self.condition(body).map(Condition::negated),
            _ => None,
        }
    }

    pub(crate) fn condition(&self, expr: &Expr) -> Option<Condition> {
        let each = |parts: &[Expr]| parts.iter().map(|part| self.condition(part)).collect::<Option<Vec<_>>>();
        Some(match expr {
            Expr::Compare(comparison, a, b) => Condition::Compare(*comparison, self.operand(a)?, self.operand(b)?),
            Expr::Is(path, true) => Condition::Present(self.path(path)?),
            Expr::Is(path, false) => Condition::Present(self.path(path)?).negated(),
            Expr::In(Root::Bound(0), states) if !states.is_empty() => Condition::OneOf(
                ColumnPath::state(),
                states.iter().map(|it| self.entity.state(*it).name.to_string()).collect(),
            ),
            Expr::Not(inner) => self.condition(inner)?.negated(),
            Expr::All(parts) => Condition::all(each(parts)?),
            Expr::Any(parts) => Condition::any(each(parts)?),
            Expr::Implies(premise, conclusion) => self.condition(premise)?.implies(self.condition(conclusion)?),
            _ => is(self.operand(expr)?, true),
        })
    }

    pub(crate) fn operand(&self, expr: &Expr) -> Option<Operand> {
        match expr {
            Expr::Literal(literal) => self.literal(literal),
            // SQL cannot compare the instants inside JSON exactly.
            Expr::Path(path) => {
                let is_exact = |it: &ColumnPath| it.ty != StoredType::Timestamp || stored(&self.columns, it).is_some();
                self.path(path).filter(is_exact).map(Operand::ColumnPath)
            }
            Expr::Convert(_, inner) => self.operand(inner),
            Expr::Arithmetic(Arithmetic::Bits(..), ..) => None,
            Expr::Arithmetic(operation, a, b) => {
                Some(Operand::Computed(*operation, self.operand(a)?.into(), self.operand(b)?.into()))
            }
            _ => None,
        }
    }

    fn literal(&self, literal: &Literal) -> Option<Operand> {
        let ty = literal.ty();
        let value = selvedge_spec::interpret::wire::encode_value(self.system, &ty, &literal.into());
        Some(stored_type(self.system, &ty)).filter(|ty| *ty != StoredType::Json).map(|ty| Operand::Constant(ty, value))
    }

    fn path(&self, path: &Path) -> Option<ColumnPath> {
        let mut field = match (&path.root, path.steps[0]) {
            (Root::Bound(0), Step::Slot(Slot::Key)) => &self.entity.key,
            (Root::Bound(0), Step::Slot(Slot::Field(id))) => self.entity.field(id),
            _ => return None,
        };
        let mut place = self.place(field);
        for step in &path.steps[1..] {
            let Step::Field(index) = step else { return None };
            if self.system.is_composite(&field.ty) {
                return None;
            }
            field = &record_fields(self.system, &field.ty)[*index];
            place = self.inner(&place, field);
        }
        Some(place)
    }
}

fn is(operand: Operand, value: bool) -> Condition {
    Condition::Compare(Comparison::Eq, operand, Operand::Constant(StoredType::Bool, value.into()))
}

/// The variants of an enum; none for other types.
pub(crate) fn variants(system: &System, ty: &Type) -> Vec<String> {
    match system.underlying_kind(ty) {
        Some(TypeKind::Enum(variants)) => variants.iter().map(|(name, _)| name.to_string()).collect(),
        _ => Vec::new(),
    }
}

/// The safety rules over worlds that no constraint enforces.
pub(crate) fn unenforced<'a>(system: &'a System, tables: &[Table<'_>]) -> Vec<&'a Rule> {
    let rules = system
        .rules
        .iter()
        .filter(|rule| matches!((rule.kind, &rule.body), (RuleKind::Always | RuleKind::Never, RuleBody::World(_))));
    rules.filter(|rule| tables.iter().all(|table| table.rule(rule).is_none())).collect()
}
