//! The SQL views that list the timers of a command or the rows of a query, and the indexes that sort them.
//!
//! The database computes both from the rows. So no command writes them, and no hand-written statement loses an entry.

mod pages;

use crate::dialect::{Dialect, name, text};
use crate::query::{Scope, Translated, Translator};
use crate::table::{Table, tables};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Due, Expr, SqlType, System};
use selvedge_spec::storage::{self, StoredColumn};
use std::collections::BTreeMap;

/// The views and indexes for the timers and queries of one version of a system.
#[derive(Default)]
pub(crate) struct ViewSchema {
    /// The statement that creates each view, by its quoted name.
    views: BTreeMap<String, String>,
    /// The indexes by their quoted names. The name is a hash of the definition, so two versions share the index of an
    /// unchanged timer or query.
    indexes: BTreeMap<String, ViewIndex>,
}

struct ViewIndex {
    table: String,
    /// The text after `ON`.
    definition: String,
}

/// The statements that add the timers and queries of a new version while commands run.
pub(crate) struct OnlineViews {
    /// The part of `before.sql`.
    pub(crate) before: String,
    /// `indexes.sql`, if an index has to be built from stored rows.
    pub(crate) indexes: Option<String>,
    /// The part of `after.sql` that fails unless `indexes.sql` has run to its end.
    pub(crate) guard: String,
}

impl ViewSchema {
    /// Fails if SQL cannot compute a timer or a query.
    pub(crate) fn new(system: &System, dialect: Dialect) -> Result<Self, Unexportable> {
        let tables = tables(system)?;
        let translator = Translator::new(system, &tables, dialect);
        let mut schema = Self::default();
        for command in &system.commands {
            let Some((due, view)) = command.due.as_ref().zip(storage::timer_view(system, command)) else { continue };
            let scope = Scope::of_index(&translator, command.entity);
            schema.add_timer(&name(&view), due, &tables[command.entity.0], &scope).map_err(|reason| Unexportable {
                place: format!("the timer of `{}`", command.name),
                words: format!("no index can sort it, because {reason}: keep the value in a field of its own"),
            })?;
        }
        for view in &system.views {
            let Some(query) = storage::query(system, view) else { continue };
            schema.add_query(view, &query, &translator).map_err(|reason| Unexportable {
                place: format!("the view `{}`", view.name),
                words: format!("no index can give its pages, because {reason}: keep the value in a field of its own"),
            })?;
        }
        Ok(schema)
    }

    fn add_index(&mut self, purpose: &str, table: &Table<'_>, definition: String) {
        let index = name(&format!("selvedge_{purpose}_{:016x}", storage::hash([definition.as_str()])));
        self.indexes.insert(index, ViewIndex { table: table.name.clone(), definition });
    }

    fn add_timer(&mut self, view: &str, due: &Due, table: &Table<'_>, scope: &Scope<'_>) -> Translated<()> {
        let instant = scope.nearest_instant(&due.instant)?;
        let mut filter = String::new();
        if due.condition != Expr::ALWAYS {
            filter = format!("\n    WHERE {}", without_enum_casts(table, scope.is(&due.condition, true)?));
        }
        let key = table.column_names(&table.columns[0].name).join(", ");
        let source = name(&table.name);
        self.add_index("timers", table, format!("{source} (({instant}), {key}){filter}"));
        let query = format!("SELECT {key}, {instant} AS selvedge_due FROM {source}{filter}");
        self.views.insert(view.to_owned(), format!("CREATE VIEW {view} AS\n    {query};\n"));
        Ok(())
    }

    /// The statements that create all indexes and views.
    pub(crate) fn create(&self) -> String {
        self.create_with(&self.indexes)
    }

    fn create_with<'a>(&self, indexes: impl IntoIterator<Item = (&'a String, &'a ViewIndex)>) -> String {
        let indexes = indexes.into_iter().map(|(index, it)| format!("CREATE INDEX {index} ON {};\n", it.definition));
        indexes.chain(self.views.values().cloned()).collect()
    }

    /// The statements that create what `existing` lacks. `PostgreSQL` builds an index without stopping writers only
    /// outside a transaction, so those of tables that have rows get a step of their own. A view is right without its index.
    pub(crate) fn create_online(&self, existing: &Self, new_tables: &[&Table<'_>], dialect: Dialect) -> OnlineViews {
        let missing = self.indexes.iter().filter(|(index, _)| !existing.indexes.contains_key(*index));
        let (at_once, later): (Vec<_>, Vec<_>) = missing
            .partition(|(_, it)| dialect == Dialect::Sqlite || new_tables.iter().any(|table| table.name == it.table));
        let mut script =
            "-- Builds the indexes of new timers and views, written by `selvedge migrate`. Run it outside a transaction, \
                          before the new code starts.\n"
                .to_owned();
        let mut guard = String::new();
        for (index, ViewIndex { definition, .. }) in &later {
            // A build that fails leaves an invalid index.
            script += &format!("DROP INDEX CONCURRENTLY IF EXISTS {index};\n");
            script += &format!("CREATE INDEX CONCURRENTLY {index} ON {definition};\n");
            guard += &format!(
                "DO $$ BEGIN IF NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass({}) AND indisvalid) THEN\n    \
                 RAISE 'the index of a timer or a view is missing or unfinished: run indexes.sql first';\nEND IF; END $$;\n",
                text(index)
            );
        }
        OnlineViews { before: self.create_with(at_once), indexes: (!later.is_empty()).then_some(script), guard }
    }

    /// The quoted names of each view of `old`, and of the view here for the same command or query.
    pub(crate) fn successors<'a>(&'a self, old: &'a Self) -> impl Iterator<Item = (&'a str, &'a str)> {
        // A name ends with a hash of the version and the definition.
        let stem = |view: &'a str| view.rsplit_once('_').map(|(stem, _)| stem);
        let only = move |schema: &'a Self, view: &'a str| {
            // Long names are cut, and then two views can have one stem.
            let alike: Vec<_> = schema.views.keys().filter(|other| stem(other) == stem(view)).collect();
            (alike.len() == 1).then(|| alike[0].as_str())
        };
        self.views.keys().filter_map(move |view| Some((only(old, view)?, only(self, view)?)))
    }

    /// The statements that drop what `kept` lacks.
    pub(crate) fn drop(&self, kept: &Self) -> String {
        let indexes = self.indexes.keys().filter(|index| !kept.indexes.contains_key(*index));
        let views = self.views.keys().map(|view| format!("DROP VIEW {view};\n"));
        views.chain(indexes.map(|index| format!("DROP INDEX IF EXISTS {index};\n"))).collect()
    }
}

/// The statements that create the views and indexes of a new schema.
pub(crate) fn create(system: &System, dialect: Dialect) -> Result<String, Unexportable> {
    Ok(ViewSchema::new(system, dialect)?.create())
}

/// Compares enums of `PostgreSQL` with their labels directly. An index cannot cast them, because labels can be renamed.
fn without_enum_casts(table: &Table<'_>, condition: String) -> String {
    let columns = table.columns.iter().flat_map(StoredColumn::leaves);
    let enums = columns.filter(|column| matches!(column.sql_type, Some(SqlType::Enum(_)))).map(|it| name(&it.name));
    enums.fold(condition, |condition, column| condition.replace(&format!("CAST({column} AS text)"), &column))
}
