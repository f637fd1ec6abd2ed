//! Formats the parts of a view, and supplied values.

use super::Printer;
use crate::ir::{Supplied, View};

impl Printer<'_> {
    /// Formats the head of a view: `view Holds(show: ref Show) of Booking by staff`.
    #[must_use]
    pub fn view_head(&self, view: &View) -> String {
        let parameters: Vec<_> = view.query.iter().flat_map(|it| &it.parameters).map(|it| self.field(it)).collect();
        let parameters = if parameters.is_empty() { String::new() } else { format!("({})", parameters.join(", ")) };
        let actor = self.system.actor_list(&view.by).map_or(String::new(), |actors| format!(" by {actors}"));
        format!("view {}{parameters} of {}{actor}", view.name, self.system.entity(view.entity).name)
    }

    /// Formats the whole condition after `rows when`, if a view has one.
    #[must_use]
    pub fn view_condition(&self, view: &View) -> Option<String> {
        let printer = Printer::new(self.system).on(view.entity);
        match &view.query {
            Some(query) => query.condition.as_ref().map(|it| printer.with_inputs(&query.parameters).expr(it)),
            None => view.filter.as_ref().map(|filter| printer.expr(filter)),
        }
    }

    /// Formats each column of the order of a view, with the parts of the key: `created_at desc`.
    #[must_use]
    pub fn view_order(&self, view: &View) -> Vec<String> {
        let printer = Printer::new(self.system).on(view.entity);
        let each = view.query.iter().flat_map(|query| &query.order).map(|key| {
            let path = printer.path(&key.column);
            format!("{}{}", path.strip_prefix("self.").unwrap_or(&path), if key.is_descending { " desc" } else { "" })
        });
        each.collect()
    }

    /// Formats a supplied value: `supplied tenant: Tenant isolates`.
    #[must_use]
    pub fn supplied(&self, value: &Supplied) -> String {
        format!("supplied {}{}", self.field(&value.field), if value.isolates { " isolates" } else { "" })
    }
}
