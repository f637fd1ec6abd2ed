//! Translates conditions and values over stored rows to SQL, for the audit and for migrations.
//!
//! Negations are pushed down to the comparisons, so an equality between two rows stays a condition that the database can
//! join on. That is sound although SQL has a third truth value: without a negation above it, `NULL` acts as false, and
//! in legal rows only a part whose value does not matter reads an absent value.

mod grouped;
mod joins;
mod sorted;
mod stored;
mod time;

pub(crate) use stored::{Row, Stored, Translated, Translator};
pub(crate) use time::CLOCK;

use crate::column::are_alike;
use crate::dialect::Dialect;
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::{
    Arithmetic, Comparison, Elements, EntityId, Expr, ListQuery, Lookup, Path, Root, Rows, Slot, Step, Type,
};
use selvedge_spec::storage::{StoredType, record_fields, stored_type};

const NO_WORLD: &str = "it reads something other than stored rows";

/// The rows and elements that the enclosing quantifiers bind, outermost first.
#[derive(Clone)]
pub(crate) struct Scope<'a> {
    translator: &'a Translator<'a>,
    rows: Vec<Row<'a>>,
    elements: Vec<(Stored<'a>, &'a Type)>,
    /// The rows that an outer join has looked up. All columns of a missing one are `NULL`.
    joined: Vec<(Lookup, Row<'a>)>,
    /// The counts and sums that a join with their groups provides, each with its SQL.
    totals: Vec<(Expr, String)>,
}

impl<'a> Scope<'a> {
    pub(crate) fn new(translator: &'a Translator<'a>) -> Self {
        Self { translator, rows: Vec::new(), elements: Vec::new(), joined: Vec::new(), totals: Vec::new() }
    }

    /// The scope in which one more row is bound, and that row.
    pub(crate) fn bind(&self, entity: EntityId) -> (Self, Row<'a>) {
        let row = self.translator.row(&self.translator.tables[entity.0]);
        let mut inner = self.clone();
        inner.rows.push(row.clone());
        (inner, row)
    }

    /// The scope in which one more row is bound, which has this name in SQL already.
    pub(crate) fn bind_as(&self, entity: EntityId, alias: &str) -> Self {
        let mut inner = self.clone();
        inner.rows.push(Row { table: &self.translator.tables[entity.0], alias: alias.to_owned(), filter: None });
        inner
    }

    /// A condition that is true exactly if `condition` has the value `truth`.
    pub(crate) fn is(&self, condition: &Expr, truth: bool) -> Translated {
        let dialect = self.translator.dialect;
        let chain = |parts: Vec<String>, is_conjunction: bool| match (parts.is_empty(), is_conjunction) {
            (true, _) => format!("{} = 1", u8::from(is_conjunction)),
            (false, true) => format!("({})", parts.join(" AND ")),
            (false, false) => format!("({})", parts.join(" OR ")),
        };
        let each = |parts: &[Expr]| parts.iter().map(|part| self.is(part, truth)).collect::<Translated<Vec<_>>>();
        Ok(match condition {
            // This includes whole records, which an index can find, unlike their fields.
            _ if let Some((comparison, [a, b])) = condition.as_comparison() => {
                self.compare(if truth { comparison } else { comparison.negated() }, &a, &b)?
            }
            Expr::Not(inner) => self.is(inner, !truth)?,
            Expr::All(parts) => chain(each(parts)?, truth),
            Expr::Any(parts) => chain(each(parts)?, !truth),
            Expr::Implies(premise, conclusion) => {
                chain(vec![self.is(premise, !truth)?, self.is(conclusion, truth)?], !truth)
            }
            Expr::Is(path, is_some) => {
                format!("{} IS {}NULL", self.path(path)?.0.presence(), if *is_some == truth { "NOT " } else { "" })
            }
            Expr::In(root, states) => {
                let entity = self.row(root)?.table.entity;
                let states: Vec<_> = states.iter().map(|state| entity.state(*state).name.as_str()).collect();
                self.row_is(root, |row| row.value(Slot::State).is_one_of(dialect, &states), truth)?
            }
            Expr::Exists(root, exists) => self.row_is(root, |_| "1 = 1".to_owned(), *exists == truth)?,
            Expr::Quantified { all, entity, body } => {
                let (inner, _, source) = self.scan(*entity, &[body])?;
                exists(&format!("{source} WHERE {}", inner.is(body, !all)?), *all != truth)
            }
            Expr::Unique(path, rows) => exists(&self.duplicates(path, rows)?, !truth),
            Expr::Elements(elements) => {
                let is_all = elements.query == ListQuery::All;
                exists(&self.matching(elements, !is_all)?.1, is_all != truth)
            }
            Expr::Literal(_) | Expr::Path(_) => {
                format!("{} = {}", self.operand(condition)?, dialect.constant(StoredType::Bool, &truth.into()))
            }
            _ => return Err(NO_WORLD),
        })
    }

    /// The condition that a row exists and passes a test, or its negation.
    fn row_is(&self, root: &Root, test: impl Fn(&Row<'a>) -> String, truth: bool) -> Translated {
        let mut row = self.row(root)?;
        Ok(match row.filter.take() {
            Some(filter) => exists(&format!("{} WHERE {filter} AND {}", row.source(), test(&row)), truth),
            None if root.is_other() => {
                let holds = format!("({} IS NOT NULL AND {})", row.value(Slot::State).presence(), test(&row));
                if truth { holds } else { format!("NOT {holds}") }
            }
            None if truth => test(&row),
            None => format!("NOT {}", test(&row)),
        })
    }

    /// The text after `FROM` for the `key` of each row that shares its value with another.
    pub(crate) fn duplicates(&self, path: &Path, rows: &Rows) -> Translated {
        let (inner, row) = self.bind(rows.entity);
        let (value, ty) = inner.path(path)?;
        let group = self.leaves(&value, ty)?.join(", ");
        Ok(format!(
            "(SELECT {} AS key, count(*) OVER (PARTITION BY {group}) AS copies FROM {} WHERE {}) AS grouped WHERE copies > 1",
            row.key(),
            row.source(),
            inner.is(&rows.condition, true)?
        ))
    }

    /// Values of SQL that are all equal, or both `NULL`, exactly if two values of a type are equal.
    fn leaves(&self, value: &Stored<'a>, ty: &Type) -> Translated<Vec<String>> {
        let fields = record_fields(self.translator.system, ty);
        if fields.is_empty() {
            return Ok(vec![self.translator.exact(value, ty)?]);
        }
        let mut leaves = Vec::new();
        for (index, field) in fields.iter().enumerate() {
            let inner = value.field(self.translator.dialect, index, field);
            leaves.extend(field.optional.then(|| format!("({} IS NULL)", inner.presence())));
            leaves.extend(self.leaves(&inner, &field.ty)?);
        }
        Ok(leaves)
    }

    /// The operands of the `=` that compares two present values. Returns `None` for records that SQL has to compare
    /// field by field.
    fn compared_whole(&self, a: &Stored<'a>, b: &Stored<'a>, ty: &Type) -> Translated<Option<[String; 2]>> {
        let Translator { system, dialect, .. } = *self.translator;
        // Columns as they are stored can be looked up in an index. Equal records are equal as `jsonb`, but not as text.
        if let (Stored::Column(left, a), Stored::Column(right, b)) = (a, b)
            && are_alike(left, right)
            && match left.ty {
                StoredType::Json => {
                    dialect == Dialect::Postgres && self.leaves(&Stored::Column(left, a.clone()), ty).is_ok()
                }
                other => other != StoredType::Timestamp,
            }
        {
            return Ok(Some([a.clone(), b.clone()]));
        }
        if record_fields(system, ty).is_empty() {
            return Ok(Some([self.translator.exact(a, ty)?, self.translator.exact(b, ty)?]));
        }
        Ok(None)
    }

    /// The condition that two present values are equal.
    fn equal(&self, a: &Stored<'a>, b: &Stored<'a>, ty: &Type) -> Translated {
        if let Some([a, b]) = self.compared_whole(a, b, ty)? {
            return Ok(format!("{a} = {b}"));
        }
        let Translator { system, dialect, .. } = *self.translator;
        let parts = record_fields(system, ty).iter().enumerate().map(|(index, field)| {
            let (a, b) = (a.field(dialect, index, field), b.field(dialect, index, field));
            let equal = self.equal(&a, &b, &field.ty)?;
            let are_absent = format!("{} IS NULL AND {} IS NULL", a.presence(), b.presence());
            Ok(if field.optional { format!("({are_absent} OR {equal})") } else { equal })
        });
        Ok(parts.collect::<Translated<Vec<_>>>()?.join(" AND "))
    }

    fn compare(&self, comparison: Comparison, a: &Expr, b: &Expr) -> Translated {
        if let (Comparison::Eq | Comparison::Ne, Expr::Path(a), Expr::Path(b)) = (comparison, a, b)
            && ![a, b].iter().any(|path| matches!(path.root, Root::Key(..)))
        {
            let ((a, ty), (b, _)) = (self.path(a)?, self.path(b)?);
            let equal = self.equal(&a, &b, ty)?;
            return Ok(format!("({equal}){}", if comparison == Comparison::Ne { " IS NOT TRUE" } else { "" }));
        }
        let symbol = if comparison == Comparison::Eq { "=" } else { comparison.symbol() };
        Ok(format!("{} {symbol} {}", self.checked(a)?, self.checked(b)?))
    }

    /// A value as a column without a mapping stores it.
    pub(crate) fn value(&self, value: &Expr) -> Translated {
        if let Expr::Path(path) = value
            && let Ok((stored, ty)) = self.path(path)
            && stored_type(self.translator.system, ty) == StoredType::Json
        {
            let is_whole = !matches!(stored, Stored::Parts(_));
            return is_whole.then(|| stored.presence()).ok_or("the record has a column for each part");
        }
        self.checked(value)
    }

    /// An operand. `SQLite` continues in floating point after an overflow; then this makes the query fail.
    fn checked(&self, operand: &Expr) -> Translated {
        let sql = self.operand(operand)?;
        if self.translator.dialect == Dialect::Postgres || !is_computed(operand) || self.is_index() {
            return Ok(sql);
        }
        Ok(integer_or_failure(&sql))
    }

    fn operand(&self, operand: &Expr) -> Translated {
        let Translator { system, dialect, .. } = *self.translator;
        Ok(match operand {
            Expr::Literal(literal) => match (stored_type(system, &literal.ty()), literal.ty()) {
                (StoredType::Json, _) => return Err("SQL cannot compare JSON values exactly"),
                (stored, ty) => dialect.constant(stored, &encode_value(system, &ty, &literal.into())),
            },
            Expr::Path(Path { root: Root::Key(_, key), .. }) => self.checked(key)?,
            Expr::Path(path) => self.path(path).and_then(|(value, ty)| self.translator.exact(&value, ty))?,
            Expr::Convert(_, inner) => self.term(inner)?,
            Expr::Time(time) => self.instant(time)?,
            Expr::Arithmetic(operation, a, b) => {
                let can_hide_overflow = match operation {
                    Arithmetic::Bits(..) => return Err("SQL has no operations on the bits of two values"),
                    Arithmetic::Min | Arithmetic::Max => true,
                    Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem => false,
                };
                let term =
                    |it: &Expr| if can_hide_overflow && is_computed(it) { self.checked(it) } else { self.term(it) };
                dialect.computed(*operation, &term(a)?, &term(b)?)
            }
            _ if let Some(total) = self.joined_total(operand) => total,
            Expr::Count(rows) | Expr::Sum(_, rows) => {
                let (inner, _, source) = self.scan(rows.entity, &[&rows.condition])?;
                let summand = if let Expr::Sum(path, _) = operand { Some(path) } else { None };
                inner.total(summand, &format!("{source} WHERE {}", inner.is(&rows.condition, true)?))?
            }
            Expr::Elements(elements) if elements.is_number() => {
                let (list, ty) = self.path(&elements.list)?;
                if *system.underlying_type(ty) == Type::String {
                    return Ok(dialect.length(&list.scalar(dialect, StoredType::Text)));
                }

                let (inner, source) = self.matching(elements, true)?;
                inner.total(elements.summand(), &source)?
            }
            condition => format!("(({}) IS TRUE)", self.is(condition, true)?),
        })
    }

    /// A part of a computed number. In `SQLite`, a stored value of another type must not look like an overflow.
    fn term(&self, term: &Expr) -> Translated {
        let sql = self.operand(term)?;
        let is_cast = self.translator.dialect == Dialect::Sqlite && matches!(term, Expr::Path(_));
        Ok(if is_cast { format!("CAST({sql} AS integer)") } else { sql })
    }

    /// The sum of a value, or the number of rows. `SQLite` fails if a sum overflows.
    fn total(&self, summand: Option<&Path>, source: &str) -> Translated {
        let Some(path) = summand else { return Ok(format!("(SELECT count(*) FROM {source})")) };
        let sum = format!("coalesce(sum({}), 0)", self.term(&Expr::Path(path.clone()))?);
        Ok(format!("(SELECT {} FROM {source})", self.translator.dialect.choose(nearest_integer(&sum), sum)))
    }

    /// The scope of the elements, and the text after `FROM` for those whose condition has the value `truth`.
    fn matching(&self, elements: &Elements, truth: bool) -> Translated<(Self, String)> {
        let (list, ty) = self.path(&elements.list)?;
        let item = match (self.translator.system.underlying_type(ty), &elements.query) {
            (Type::Set(_), ListQuery::First) => return Err("a stored set has no order"),
            (Type::List(item) | Type::Set(item), _) => item,
            _ => return Err(NO_WORLD),
        };
        let variable = self.translator.elements(&list);
        let mut inner = self.clone();
        inner.elements.push((Stored::Json(variable.json), item));
        let first = if elements.query == ListQuery::First { variable.is_first + " AND " } else { String::new() };
        let source = format!("{} WHERE {first}{}", variable.source, inner.is(&elements.condition, truth)?);
        Ok((inner, source))
    }

    fn row(&self, root: &Root) -> Translated<Row<'a>> {
        let lookup = match root {
            Root::Bound(depth) => return self.rows.get(*depth).cloned().ok_or(NO_WORLD),
            Root::Row => return self.rows.first().cloned().ok_or(NO_WORLD),
            Root::Other(lookup) => lookup,
            _ => return Err(NO_WORLD),
        };
        if let Some((_, row)) = self.joined.iter().find(|(joined, _)| joined == &**lookup) {
            return Ok(row.clone());
        }

        let row = self.bind(lookup.entity).1;
        let (key, ty) = (row.value(Slot::Key), &row.table.entity.key.ty);
        let filter = match &lookup.key.root {
            Root::Key(_, wanted) => self.has_key(&key, wanted, ty)?,
            _ => self.equal(&key, &self.path(&lookup.key)?.0, ty)?,
        };
        Ok(Row { filter: Some(filter), ..row })
    }

    /// The condition that a stored key, or a field of one, equals a constant, computed or built one.
    fn has_key(&self, stored: &Stored<'a>, wanted: &Expr, ty: &Type) -> Translated {
        match wanted {
            Expr::Path(path) => self.equal(stored, &self.path(path)?.0, ty),
            Expr::Record(_, values) => {
                let mut parts = Vec::new();
                for (index, (field, value)) in record_fields(self.translator.system, ty).iter().zip(values).enumerate()
                {
                    let stored = stored.field(self.translator.dialect, index, field);
                    parts.push(match value {
                        Some(value) => self.has_key(&stored, value, &field.ty)?,
                        None => format!("{} IS NULL", stored.presence()),
                    });
                }
                Ok(if parts.is_empty() { "1 = 1".to_owned() } else { parts.join(" AND ") })
            }
            value => Ok(format!("{} = {}", self.translator.exact(stored, ty)?, self.checked(value)?)),
        }
    }

    /// The value at the end of a path, and its type.
    fn path(&self, path: &Path) -> Translated<(Stored<'a>, &'a Type)> {
        let (mut value, mut ty) = match (&path.root, path.steps.first()) {
            (Root::Element(depth), _) => self.elements.get(*depth).cloned().ok_or(NO_WORLD)?,
            (root, Some(Step::Slot(slot))) => {
                let row = self.row(root)?;
                let field = row.table.slots().find(|(it, _)| it == slot).ok_or(NO_WORLD)?.1;
                (row.value(*slot), &field.ty)
            }
            _ => return Err(NO_WORLD),
        };
        for step in &path.steps[1..] {
            let Step::Field(index) = *step else { return Err(NO_WORLD) };
            if self.translator.system.is_composite(ty) {
                return Err(NO_WORLD);
            }
            let field = record_fields(self.translator.system, ty).get(index).ok_or(NO_WORLD)?;
            (value, ty) = (value.field(self.translator.dialect, index, field), &field.ty);
        }
        Ok((value, ty))
    }
}

/// The 64-bit integer that is nearest to a number of `PostgreSQL`.
fn nearest_integer(number: &str) -> String {
    format!("least(greatest({number}, {}), {})", i64::MIN, i64::MAX)
}

/// A number of `SQLite` that makes the query fail if it has overflowed into floating point.
fn integer_or_failure(number: &str) -> String {
    // `abs` of the least integer fails with "integer overflow", as `sum` does.
    let failure = format!("abs({} - (n IS NOT NULL))", -i64::MAX);
    format!("(SELECT CASE WHEN typeof(n) = 'real' THEN {failure} ELSE n END FROM (SELECT {number} AS n))")
}

fn is_computed(operand: &Expr) -> bool {
    matches!(operand, Expr::Arithmetic(..) | Expr::Convert(..))
}

fn exists(source: &str, truth: bool) -> String {
    format!("{}EXISTS (SELECT 1 FROM {source})", if truth { "" } else { "NOT " })
}
