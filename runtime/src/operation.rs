//! The operations of `selvedge export openapi`, as data for a router.

/// A method on a path of the service.
#[derive(Debug)]
pub struct Operation {
    /// The path, such as `/commands/Book`.
    pub path: &'static str,
    /// The name of the command or the view.
    pub name: &'static str,
    /// The name of the entity that it addresses or shows.
    pub entity: &'static str,
    /// What it does.
    pub action: Action,
    /// The first of the [actors that may call it](crate::serve::Served::permitted_actors). `None` is every actor.
    pub actor: Option<&'static str>,
    /// The values in its URL, apart from `limit` and `cursor`.
    pub parameters: &'static [UrlParameter],
}

/// The kind of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Executes a command.
    Command,
    /// Returns all rows of a view that is no query.
    Rows,
    /// Returns a page of a query.
    Page,
    /// Returns the row of a view that has a key.
    Row,
}

/// A value in the query of a URL.
#[derive(Debug)]
pub struct UrlParameter {
    /// The wire names that lead to the value. In the URL, dots join them.
    pub path: &'static [&'static str],
    /// True for a string, which has no quotes in the URL. Any other value is written as JSON.
    pub is_text: bool,
}
