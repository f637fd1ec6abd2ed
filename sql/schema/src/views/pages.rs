//! The SQL views and indexes of a query: those of its own rows, and those of the rows that it searches.

use super::{ViewSchema, without_enum_casts};
use crate::dialect::name;
use crate::query::{Scope, Translated, Translator};
use crate::table::Table;
use selvedge_spec::ir::{EntityId, Expr, Lookup, Path, Root, View};
use selvedge_spec::storage::{
    RelatedTest, SortedValue, StoredColumn, StoredQuery, is_searched, reads_searched_row, stored_searches,
};

/// The content of one SQL view.
struct PageView<'a> {
    name: &'a str,
    entity: EntityId,
    filter: Option<&'a Expr>,
    lookups: Vec<Lookup>,
    /// The number of the column of the first value.
    first_value: usize,
    values: &'a [SortedValue<'a>],
    /// The number of each further column, and the condition with the value that it tests.
    tests: Vec<(usize, &'a Expr, bool)>,
    /// The positions of the values of each index, with true if one descends.
    indexes: Vec<Vec<(usize, bool)>>,
}

impl ViewSchema {
    pub(super) fn add_query(
        &mut self,
        view: &View,
        query: &StoredQuery<'_>,
        translator: &Translator<'_>,
    ) -> Translated<()> {
        let tests = query.related.iter().flat_map(|test| conditions(test, 0));
        let own = PageView {
            name: &query.name,
            entity: view.entity,
            filter: view.filter.as_ref(),
            lookups: view
                .related()
                .into_iter()
                .flat_map(Expr::lookups)
                .filter(|it| !is_searched(&it.key.root))
                .collect(),
            first_value: 0,
            values: &query.values,
            tests: tests.filter(|(_, condition, _)| !reads_searched_row(condition)).collect(),
            indexes: query.indexes().into_iter().filter(|index| !index.is_empty()).collect(),
        };
        self.add_page_view(&own, translator)?;

        for stored in stored_searches(translator.system, view, query) {
            let tests = conditions(&stored.search.test, stored.number + 1).into_iter();
            let searched = PageView {
                name: &stored.name,
                entity: stored.search.entity,
                filter: None,
                lookups: stored.search.body.lookups().into_iter().filter(|it| is_searched(&it.key.root)).collect(),
                first_value: stored.first_value,
                values: &stored.values,
                tests: tests.filter(|(_, condition, _)| reads_searched_row(condition)).collect(),
                indexes: vec![stored.index().into_iter().map(|value| (value, false)).collect()],
            };
            self.add_page_view(&searched, translator)?;
        }
        Ok(())
    }

    fn add_page_view(&mut self, view: &PageView<'_>, translator: &Translator<'_>) -> Translated<()> {
        let table = &translator.tables[view.entity.0];
        let dialect = translator.dialect;
        let scope = Scope::of_index(translator, view.entity);
        let mut qualified = Scope::new(translator).bind_as(view.entity, &name(&table.name));
        let joins = view.lookups.iter().map(|lookup| qualified.join(lookup)).collect::<Translated>()?;

        let values = view.values.iter().map(|value| {
            if value.path.root.is_other() {
                qualified.sorted(value)
            } else {
                Ok(without_enum_casts(table, scope.sorted(value)?))
            }
        });
        let values = values.collect::<Translated<Vec<_>>>()?;
        let filter = view.filter.map(|filter| scope.is(filter, true)).transpose()?;
        let filter = filter.map_or(String::new(), |it| format!("\n    WHERE {}", without_enum_casts(table, it)));
        let source = name(&table.name);
        for index in &view.indexes {
            let column = |(value, descends): &(usize, bool)| {
                format!("({}){}", values[*value], if *descends { " DESC" } else { "" })
            };
            self.add_index(
                "pages",
                table,
                format!("{source} ({}){filter}", index.iter().map(column).collect::<Vec<_>>().join(", ")),
            );
        }
        for lookup in &view.lookups {
            self.add_join_indexes(view.entity, lookup, translator)?;
        }

        let stored = table.columns.iter().flat_map(StoredColumn::leaves).map(|column| name(&column.name));
        let mut own = stored.collect::<Vec<_>>().join(", ");
        let mut related = String::new();
        for (index, (value, sql)) in (view.first_value..).zip(view.values.iter().zip(&values)) {
            let column = format!(",\n        {sql} AS selvedge_{index}");
            let Root::Other(lookup) = &value.path.root else {
                own += &column;
                continue;
            };
            related += &column;

            let path = Path { root: Root::Row, steps: value.path.steps.clone() };
            let compared =
                Scope::of_index(translator, lookup.entity).sorted(&SortedValue { path: &path, ..value.clone() })?;
            self.add_search_index(&translator.tables[lookup.entity.0], &[compared]);
        }
        for &(index, condition, truth) in &view.tests {
            related += &format!(",\n        ({}) AS selvedge_test_{index}", qualified.is(condition, truth)?);
        }

        let mut select = format!("SELECT {own}\n    FROM {source}{filter}");
        if !related.is_empty() {
            // With a join, the bare names of the indexed expressions could be those of another row's columns.
            select = format!("SELECT {source}.*{related}\n    FROM ({select}) AS {source}{joins}");
        }

        // Otherwise the view would show what row-level security hides from its reader.
        let options = dialect.choose(" WITH (security_invoker)", "");
        let view = name(view.name);
        self.views.insert(view.clone(), format!("CREATE VIEW {view}{options} AS\n    {select};\n"));
        Ok(())
    }

    /// Adds the indexes that follow a reference in both directions.
    fn add_join_indexes(&mut self, entity: EntityId, lookup: &Lookup, translator: &Translator<'_>) -> Translated<()> {
        if let Some(key) = Scope::of_index(translator, entity).compared_key(lookup)? {
            self.add_search_index(&translator.tables[lookup.entity.0], &key);
        }

        let referring = match &lookup.key.root {
            Root::Row | Root::Bound(_) => entity,
            Root::Other(earlier) => earlier.entity,
            _ => return Ok(()),
        };
        let reference = Scope::of_index(translator, referring).compared_reference(lookup)?;
        self.add_search_index(&translator.tables[referring.0], &reference);
        Ok(())
    }

    fn add_search_index(&mut self, table: &Table<'_>, values: &[String]) {
        let values = without_enum_casts(table, values.join("), ("));
        self.add_index("pages", table, format!("{} (({values}))", name(&table.name)));
    }
}

/// The parts of a test that an SQL view computes, each with its number. The numbers of the test begin at `first`.
fn conditions<'a>(test: &RelatedTest<'a>, first: usize) -> Vec<(usize, &'a Expr, bool)> {
    let numbered = (first..).zip(test.numbered());
    let conditions = numbered.filter_map(|(number, part)| match *part {
        RelatedTest::Is(condition, truth) => Some((number, condition, truth)),
        _ => None,
    });
    conditions.collect()
}
