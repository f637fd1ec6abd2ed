//! Builds at run time the constants that `lifecycle!` generates for `Persistent`. They are leaked, to be `'static`.

use selvedge::__private::{RowTest, Total, TotalKind};
use selvedge::storage::{
    Column, ColumnType, Footprint, Isolation, Mapping, RowFilter, StorageLayout, Table, TableRead, Term, TimerView,
};
use selvedge_spec::ir::{Aggregate, Command, Due, EntityId, Literal, Slot, System, TypeKind};
use selvedge_spec::storage::{
    self, ColumnTest, IsolationNeed, ReadValue, RowRead, StoredColumn, StoredTotal, StoredTotalKind, StoredType,
    stored_totals,
};

pub(super) fn layout(system: &System) -> StorageLayout {
    StorageLayout {
        version: text(system.version.as_deref().unwrap_or_default()),
        tables: list((0..system.entities.len()).map(|index| table(system, EntityId(index)))),
        commands: list(system.commands.iter().map(|command| footprint(system, command))),
    }
}

pub(super) fn timer_views(system: &System) -> Vec<TimerView> {
    let view = |command: &Command| {
        Some(TimerView {
            name: text(&storage::timer_view(system, command)?),
            command: text(command.name.as_str()),
            input: text(&command.inputs[command.key_input].wire),
            table: command.entity.0,
            not_due: text(&command.outcome(Due::NOT_DUE).wire),
        })
    };
    system.commands.iter().filter_map(view).collect()
}

fn text(text: &str) -> &'static str {
    text.to_owned().leak()
}

fn list<T>(items: impl Iterator<Item = T>) -> &'static [T] {
    items.collect::<Vec<_>>().leak()
}

fn table(system: &System, id: EntityId) -> Table {
    let entity = system.entity(id);
    assert!(entity.table.is_none(), "this test builds no mapped columns");
    Table {
        entity: text(entity.name.as_str()),
        name: text(&storage::table_name(entity)),
        columns: list(storage::columns(system, entity).iter().map(column)),
        moves: list(storage::moves(entity).into_iter().map(|(from, to)| (text(from), text(to)))),
        fingerprint: text(&storage::fingerprint(system, id)),
    }
}

fn column(column: &StoredColumn) -> Column {
    let ty = match column.ty {
        StoredType::Bool => ColumnType::Bool,
        StoredType::Int => ColumnType::Int,
        StoredType::Text => ColumnType::Text,
        StoredType::Timestamp => ColumnType::Timestamp,
        StoredType::Json => ColumnType::Json,
    };
    Column { name: text(&column.name), wire: text(&column.wire), ty, mapping: Mapping::Plain }
}

fn footprint(system: &System, command: &Command) -> Footprint {
    let reads = storage::reads(system, command);
    let isolation = match storage::isolation(&reads) {
        IsolationNeed::Row => Isolation::Row,
        IsolationNeed::Keys => Isolation::Keys,
        IsolationNeed::Sets => Isolation::Sets,
        IsolationNeed::Tables => Isolation::Tables,
    };
    let reads = list(reads.iter().map(|read| table_read(system, read)));
    Footprint { command: text(command.name.as_str()), isolation, reads }
}

fn table_read(system: &System, read: &RowRead) -> TableRead {
    let filter = match &read.filter {
        None => RowFilter::All,
        Some((slot, value)) => RowFilter::Equal(column_index(*slot), term(system, value)),
    };
    let states = list(read.states.iter().map(|state| text(&system.entity(read.entity).state(*state).wire)));
    TableRead { table: read.entity.0, filter, states, may_change: read.may_change }
}

fn column_index(slot: Slot) -> usize {
    if let Slot::Field(id) = slot { id.0 + 2 } else { usize::from(slot == Slot::State) }
}

/// The totals of each command.
pub(super) fn totals(system: &System) -> &'static [&'static [Total]] {
    let total = |total: StoredTotal| Total {
        read: total.read,
        kind: match total.kind {
            StoredTotalKind::Exists => TotalKind::Exists,
            StoredTotalKind::Count => TotalKind::Count,
            StoredTotalKind::Sum(slot, is_wide) => TotalKind::Sum(column_index(slot), is_wide),
        },
        test: row_test(system, Aggregate::of(&total.aggregate).unwrap().entity, &total.test),
    };
    list(system.commands.iter().map(|command| list(stored_totals(system, command).into_iter().map(total))))
}

fn row_test(system: &System, entity: EntityId, test: &ColumnTest) -> RowTest {
    let each = |parts: &[ColumnTest]| list(parts.iter().map(|part| row_test(system, entity, part)));
    match test {
        ColumnTest::All(parts) => RowTest::All(each(parts)),
        ColumnTest::Any(parts) => RowTest::Any(each(parts)),
        ColumnTest::In(states) => {
            RowTest::In(list(states.iter().map(|it| text(&system.entity(entity).state(*it).wire))))
        }
        ColumnTest::Has(slot, is_some) => RowTest::Has(column_index(*slot), *is_some),
        ColumnTest::Given(value, is_some) => RowTest::Given(term(system, value), *is_some),
        ColumnTest::Compares(slot, how, value) => {
            RowTest::Compares(column_index(*slot), how.symbol(), term(system, value))
        }
        ColumnTest::Columns(left, how, right) => {
            RowTest::Columns(column_index(*left), how.symbol(), column_index(*right))
        }
    }
}

fn term(system: &System, value: &ReadValue) -> Term {
    let path = |names: &[String]| list(names.iter().map(|name| text(name)));
    let operand = |value| &*Box::leak(Box::new(term(system, value)));
    match value {
        ReadValue::Input(names) => Term::Input(path(names)),
        ReadValue::Row(read, names) => Term::Row(*read, path(names)),
        ReadValue::Constant(literal) => constant(system, literal),
        ReadValue::Computed(operation, left, right) => {
            Term::Computed(operation.symbol(), operand(left), operand(right))
        }
        ReadValue::Record(fields) => {
            Term::Record(list(fields.iter().map(|(name, value)| (text(name), term(system, value)))))
        }
    }
}

fn constant(system: &System, literal: &Literal) -> Term {
    match literal {
        Literal::Bool(value) => Term::Bool(*value),
        Literal::Int(value) => Term::Int(*value),
        Literal::Text(value) | Literal::Timestamp(value) => Term::Text(text(value)),
        Literal::Newtype(_, base) => constant(system, base),
        Literal::Variant(id, index) if let TypeKind::Enum(variants) = &system.type_def(*id).kind => {
            Term::Text(text(variants[*index].0.as_str()))
        }
        _ => unreachable!("only bounds contain records, lists and JSON values"),
    }
}

#[test]
fn the_layout_is_the_generated_one() {
    use selvedge::storage::Persistent;
    use selvedge_sql_testing::{orders::OrdersStore, stock::StockStore};

    fn compare<S: Persistent>(declaration: &str) {
        let service = crate::support::declare(declaration).service().system;
        let built = (layout(&service), timer_views(&service));
        assert_eq!(format!("{built:#?}"), format!("{:#?}", (S::LAYOUT, S::TIMERS)));
        for (command, built) in totals(&service).iter().enumerate() {
            assert_eq!(format!("{built:?}"), format!("{:?}", S::totals(command)));
        }
    }

    compare::<OrdersStore>(include_str!("../../../src/orders.life"));
    compare::<StockStore>(crate::support::STOCK);
}
