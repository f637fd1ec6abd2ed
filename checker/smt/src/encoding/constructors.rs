//! Starts a script by declaring its world: the functions that describe all rows before the step.
//!
//! | constructor | rows | assumes their types | a month has |
//! |---|---|---|---|
//! | [`SmtScript::untyped`] | any, or a few | no | 28 to 31 days |
//! | [`SmtScript::new`] | any, or a few | yes | 28 to 31 days |
//! | [`SmtScript::for_example`] | a few | yes | 31 days |
//! | [`SmtScript::with_crowd`] | a few, and others that are only counted | yes | 31 days |
//!
//! Only the first two can prove something. All assert the laws of lists. A path of several steps starts with
//! [`SmtScript::small`] instead.

use super::domain::Domain;
use super::first_world::{FirstWorld, IsOpaque};
use super::formula::Moment;
use super::list_laws::ListLaws;
use super::script::SmtScript;
use super::signature::{Months, Signature};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::ValuePlaces;

impl<'a> SmtScript<'a> {
    /// Declares a world without any assumption about the values of its rows. With `rows`, the script is finite, and each
    /// entity has at most that number of rows.
    pub fn untyped(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        let signature = Signature::new(places, Months::Uninterpreted);
        let script = match rows {
            Some(rows) => Self::finite(signature, rows),
            None => Self::declare(signature, Domain::unbounded(places)),
        };
        script.with_list_laws()
    }

    /// Declares a world whose rows have their types: any, or one with at most these numbers of rows.
    pub fn new(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        Self::untyped(places, rows).with_types()
    }

    /// Declares a world with few rows that have their types, for a question whose answer only suggests something.
    pub fn for_example(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        Self::finite(Signature::new(places, Months::Longest), rows).with_list_laws().with_types()
    }

    /// Declares a world with few rows and a *crowd*: any number of unseen rows and elements, which show only in counts,
    /// sums and lengths. Its models are no real worlds.
    pub fn with_crowd(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        let mut script = Self::finite(Signature::new(places, Months::Longest), rows);
        let crowd = script.text.constant();
        script.text.assert(&format!("(>= {crowd} 0)"));
        script.worlds.domain.crowd = Some(crowd);

        script.with_list_laws().with_types()
    }

    /// Declares a world with the keys of the `first` worlds, and the number of `further_keys` for each entity. The caller
    /// constrains the values of the rows, for example with [`Self::start_in`].
    pub fn small(
        places: &'a ValuePlaces<'a>,
        further_keys: &[usize],
        first: &[World],
        is_opaque: IsOpaque<'_>,
    ) -> Self {
        let mut script = Self::declare(Signature::new(places, Months::Longest), Domain::finite(places));
        let Self { text, worlds, .. } = &mut script;
        FirstWorld { text, worlds }.name_domain(further_keys, first, is_opaque);
        // These laws cover only the keys and elements that are named so far.
        ListLaws { text, worlds }.assert_for_stored_lists();
        script
    }

    /// Declares a world with this many named keys for each entity.
    fn finite(signature: Signature<'a>, rows: &[usize]) -> Self {
        let places = signature.places;
        let mut script = Self::declare(signature, Domain::finite(places));
        let Self { text, worlds, .. } = &mut script;
        for entity in (0..places.entities.len()).map(EntityId) {
            (0..rows[entity.0]).for_each(|_| worlds.domain.name_new_key(text, places, entity));
        }
        // A list can then hold all keys of an entity, and one value that is none of them.
        worlds.domain.name_new_elements(text, signature, rows.iter().max().map_or(0, |rows| rows + 1));
        script
    }

    fn with_list_laws(mut self) -> Self {
        ListLaws { text: &mut self.text, worlds: &mut self.worlds }.assert_for_stored_lists();
        // `is_read` has to show the entities whose rows a condition or an effect reads, by which proofs skip questions.
        // Encoding the laws has marked entities too.
        self.worlds.is_read.fill(false);
        self
    }

    fn with_types(mut self) -> Self {
        for entity in (0..self.places.entities.len()).map(EntityId) {
            let typed = self.types(entity, Moment::Before);
            self.assert(&typed);
        }
        self
    }
}
