//! The lines that `--where` selects, and the conditions that no line has met.
//!
//! For example, `--where table=orders --where table=rush` selects the lines of both tables, and leaves out those of
//! `users`. A line of `Orders` is an error: it was probably meant too, and leaving it out could hide a fault.

use super::mapping::Pair;
use super::members::{Member, Members};
use super::quoting::{for_shell, quoted_value};
use super::spelling::is_same_name;
use std::collections::BTreeSet;

/// The greatest number of values of a column that a message names.
const MAX_VALUES: usize = 10;

/// An argument of `--where`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Condition {
    pub(crate) column: String,
    /// `None` stands for any value.
    text: Option<String>,
    /// True for `!=`.
    excludes: bool,
}

impl Condition {
    /// Reads `COLUMN=TEXT`, `COLUMN!=TEXT` or `COLUMN`.
    pub(super) fn parse(argument: &str) -> Result<Self, String> {
        if !argument.is_empty() && !argument.contains('=') {
            return Ok(Self { column: argument.to_owned(), text: None, excludes: false });
        }

        let Pair { name, text } = Pair::parse(argument)?;
        let column = name.strip_suffix('!').unwrap_or(&name).to_owned();
        Ok(Self { column, text: Some(text), excludes: name.ends_with('!') })
    }

    fn matches(&self, member: &Member) -> bool {
        self.text.as_ref().map_or_else(|| !member.is_null(), |text| member.text() == *text)
    }

    /// Tests the value of its column. Those of `all` conditions that want a value of this column are alternatives.
    fn test<'c>(&self, member: &Member, all: &'c [Self]) -> Test<'c> {
        if self.excludes {
            return if self.matches(member) { Test::Failed } else { Test::Passed };
        }

        let mut alternatives = all.iter().filter(|other| !other.excludes && other.column == self.column);
        if alternatives.clone().any(|other| other.matches(member)) {
            return Test::Passed;
        }

        // `-1` is not another spelling of `1`.
        let text = member.text();
        let is_word = text.contains(char::is_alphabetic);
        let is_near = |other: &&Self| is_word && other.text.as_ref().is_some_and(|value| is_same_name(value, &text));
        alternatives.find(is_near).map_or(Test::Failed, Test::Misspelt)
    }

    fn option(&self) -> String {
        let sign = if self.excludes { "!=" } else { "=" };
        let test = self.text.as_ref().map(|text| format!("{sign}{text}")).unwrap_or_default();
        format!("`--where {}`", for_shell(&format!("{}{test}", self.column)))
    }
}

enum Test<'c> {
    Passed,
    Failed,
    /// The value misses this condition only by its spelling.
    Misspelt(&'c Condition),
}

pub(crate) struct LineSelection<'a> {
    conditions: &'a [Condition],
    /// For each condition that no line has matched so far, the first values that its column had instead.
    unmatched: Vec<Option<BTreeSet<String>>>,
    /// The number of lines that were not selected.
    pub(crate) excluded: u64,
}

impl<'a> LineSelection<'a> {
    pub(crate) fn new(conditions: &'a [Condition]) -> Self {
        Self { conditions, unmatched: vec![Some(BTreeSet::new()); conditions.len()], excluded: 0 }
    }

    /// Returns true if a line has one of the wanted values in each column that has some, and no excluded one.
    /// Fails if only the spelling of a value would leave it out. It also notes which conditions match, and counts the
    /// line if it is left out.
    pub(crate) fn admit(&mut self, members: &Members) -> Result<bool, String> {
        let mut is_selected = true;
        let mut misspelt = None;
        for (condition, unmatched) in self.conditions.iter().zip(&mut self.unmatched) {
            let Some(member) = members.at_path(&condition.column) else {
                // A line without the column passes only `!=`.
                is_selected &= condition.excludes;
                continue;
            };

            unmatched.take_if(|_| condition.matches(&member));
            if let Some(values) = unmatched.as_mut().filter(|values| values.len() < MAX_VALUES) {
                values.insert(quoted_value(&member.text()));
            }
            match condition.test(&member, self.conditions) {
                Test::Passed => {}
                Test::Failed => is_selected = false,
                Test::Misspelt(near) => misspelt = Some((near, member.text())),
            }
        }

        if is_selected && let Some((near, text)) = misspelt {
            let option = |excludes| Condition { text: Some(text.to_string()), excludes, ..near.clone() }.option();
            return Err(format!("{} has another spelling: add {} or {}", near.option(), option(false), option(true)));
        }
        self.excluded += u64::from(!is_selected);
        Ok(is_selected)
    }

    /// Describes each condition that no line has matched.
    pub(crate) fn idle_conditions(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (condition, unmatched) in self.conditions.iter().zip(&self.unmatched) {
            let Some(values) = unmatched else { continue };
            let listed = values.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
            let found = match values.len() {
                0 => "there is no such column".to_owned(),
                MAX_VALUES => format!("its first values are {listed}"),
                _ => format!("its values are {listed}"),
            };
            lines.push(format!("no line has the value of {}: {found}", condition.option()));
        }
        lines
    }
}
