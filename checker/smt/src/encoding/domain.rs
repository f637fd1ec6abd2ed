//! The keys and the elements of lists that a script has named.

use super::is_among;
use super::lists::ELEMENT;
use super::signature::Signature;
use super::text::SmtText;
use super::tuples::new_key;
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::ValuePlaces;

/// The named keys and elements. A caller reads the rows of a model by them.
#[derive(Clone)]
pub struct Domain {
    /// True if only the `named` keys can have rows. Formulas then need no quantifiers, but can still be approximated.
    pub is_finite: bool,
    /// For each entity, the terms for keys that the script speaks about.
    pub named: Vec<Vec<String>>,
    /// In a finite script, the only values that lists can contain.
    pub elements: Vec<String>,
    /// An unknown that is added to each count and sum, to stand for rows that a finite script does not name. Only
    /// `SmtScript::with_crowd` declares one.
    pub(super) crowd: Option<String>,
}

impl Domain {
    pub(super) fn unbounded(places: &ValuePlaces<'_>) -> Self {
        Self { is_finite: false, named: vec![Vec::new(); places.entities.len()], elements: Vec::new(), crowd: None }
    }

    /// Creates a finite domain, which has no keys and elements yet.
    pub(super) fn finite(places: &ValuePlaces<'_>) -> Self {
        Self { is_finite: true, ..Self::unbounded(places) }
    }

    /// Remembers a key, so that quantifiers and sums treat its row on its own. The keys of a finite script are fixed, so
    /// this does nothing there.
    pub(super) fn name_key(&mut self, entity: EntityId, key: &str) {
        if !self.is_finite && !self.named[entity.0].iter().any(|known| known == key) {
            self.named[entity.0].push(key.to_owned());
        }
    }

    /// Adds a key that can have a row to a finite script.
    pub(super) fn name_new_key(&mut self, text: &mut SmtText, places: &ValuePlaces<'_>, entity: EntityId) {
        let key = new_key(text, places, entity);
        text.assert(&format!("(not {})", is_among(&key, &self.named[entity.0])));
        self.named[entity.0].push(key);
    }

    /// Adds this many values that lists can contain to a finite script, if it encodes lists.
    pub(super) fn name_new_elements(&mut self, text: &mut SmtText, signature: Signature<'_>, count: usize) {
        if signature.has_lists {
            for _ in 0..count {
                self.name_new_element(text);
            }
        }
    }

    /// Adds and returns an unknown value that lists can contain. It differs from all that are named already.
    pub(super) fn name_new_element(&mut self, text: &mut SmtText) -> String {
        let element = text.constant();
        text.assert(&format!("(not {})", is_among(&element, &self.elements)));
        self.elements.push(element.clone());
        element
    }

    /// Restricts a term for the occurrences of [`ELEMENT`]: in a finite script, only the named elements occur.
    pub(super) fn zero_unless_named(&self, application: String) -> String {
        if self.is_finite {
            format!("(ite {} {application} 0)", is_among(ELEMENT, &self.elements))
        } else {
            application
        }
    }
}
