//! Separates the *parts* of a line, which are the values under a [`LineKey`], from its other members.
//!
//! For example, `{"row": {"id": 7}, "at": "2026-01-02", "host": "a"}` has the parts `row` and `at`, and the other
//! member `host`.
//!
//! Each part is taken once. The ways to take it differ in what they make of an unexpected value:
//!
//! | method | `null` | a value of another kind |
//! |---|---|---|
//! | `take` | is returned | |
//! | `take_unless_null` | is absent, and noted as passed over | |
//! | `take_object` | is absent, and noted as passed over | is absent, and noted as an unknown key |
//! | `take_text` | is absent | is an error |

use crate::read::flaw::Flaw;
use crate::read::line_key::LineKey;
use crate::read::members::{Member, Members};
use crate::read::passed_over::PassedOver;
use std::borrow::Cow;

#[derive(Default)]
pub(super) struct Parts<'a> {
    /// The parts that are not taken yet, indexed by their [`LineKey`].
    by_key: [Option<Member<'a>>; LineKey::ALL.len()],
    /// The members that are no part: fields, inputs, and the logger's own keys.
    pub(super) others: Members<'a>,
}

impl<'a> Parts<'a> {
    /// Adds the members of a line. A key for which `is_declared` holds is no part, so a field called `at` stays a
    /// field. After an error, the members up to the faulty one are added.
    pub(super) fn add(
        &mut self,
        members: Members<'a>,
        is_declared: impl Fn(&str) -> bool,
        passed_over: &mut PassedOver,
    ) -> Result<(), Flaw> {
        for (key, member) in members.0 {
            let line_key = match LineKey::of(&key) {
                Some(line_key) if !is_declared(&key) => line_key,
                _ => {
                    self.others.0.push((key, member));
                    continue;
                }
            };

            if self.by_key[line_key as usize].replace(member).is_some() {
                return Err(not_a_line(format!("it has `{}` twice", line_key.name())));
            }
            if key != line_key.name() {
                passed_over.note_spelling(&key, line_key.name());
            }
        }
        Ok(())
    }

    pub(super) fn take(&mut self, key: LineKey) -> Option<Member<'a>> {
        self.by_key[key as usize].take()
    }

    pub(super) fn take_unless_null(&mut self, key: LineKey, passed_over: &mut PassedOver) -> Option<Member<'a>> {
        let member = self.take(key)?;
        passed_over.nulls |= member.is_null();
        Some(member).filter(|member| !member.is_null())
    }

    /// Takes the text of an object. Any other value belongs to the logger, as in `{"command": "GET"}`.
    pub(super) fn take_object(&mut self, key: LineKey, passed_over: &mut PassedOver) -> Option<Cow<'a, str>> {
        let object = self.take_unless_null(key, passed_over)?.object();
        if object.is_none() {
            passed_over.note_key(key.name());
        }
        object
    }

    pub(super) fn take_text(&mut self, key: LineKey) -> Result<Option<Cow<'a, str>>, Flaw> {
        match self.take(key).filter(|member| !member.is_null()) {
            Some(member) if !member.is_text() => Err(not_a_line(format!("`{}` is no string", key.name()))),
            member => Ok(member.map(|member| member.text())),
        }
    }
}

fn not_a_line(detail: String) -> Flaw {
    Flaw::from(detail).not_a("line", "a log")
}
