//! Translates a path, such as `input.address.city`, from the ids of its declaration (the *source*) to those of the old
//! declaration. Each field becomes the old field with the same name on the wire.

use super::{Gap, TranslatedPath, Translator, Types};
use selvedge_spec::ir::{Command, EntityId, Field, FieldId, Path, Root, Slot, Step, Type, TypeKind};

impl<'a> Translator<'a> {
    pub(super) fn place(&self, Path { root, steps }: &Path) -> Result<TranslatedPath<'a>, Gap> {
        let (root, entity) = self.root(root)?;
        let types = match root {
            Root::Element(depth) => self.elements[depth],
            // A placeholder, which the first step replaces.
            _ => Types { old: &Type::Json, source: &Type::Json },
        };
        let mut place = TranslatedPath { path: Path { root, steps: Vec::new() }, types, optional: false };
        for step in steps {
            if *step == Step::Element {
                place.path.steps.push(Step::Element);
                continue;
            }

            let (old_fields, field) = self.fields_at(*step, entity, place.types)?;
            let Some(index) = old_fields.iter().position(|old| old.wire == field.wire) else {
                return Err(self.gap_at(steps[0], field));
            };
            place.path.steps.push(with_index(*step, index));
            place.types = Types { old: &old_fields[index].ty, source: &field.ty };
            place.optional = old_fields[index].optional;
        }
        // The key of the addressed row is the input that addresses it.
        if let (Root::Row, Step::Slot(Slot::Key), Some((command, _))) = (&place.path.root, steps[0], self.command) {
            place.path.root = Root::Input;
            place.path.steps[0] = Step::Input(command.key_input);
        }
        Ok(place)
    }

    /// Returns the old fields among which a step chooses, and the field that it chooses in the source. `entity` is that
    /// of the path's root, and `outer` are the types of the value before the step.
    fn fields_at(&self, step: Step, entity: EntityId, outer: Types<'a>) -> Result<(&'a [Field], &'a Field), Gap> {
        let old = self.versions.old;
        let records = (old.underlying_kind(outer.old), self.source.underlying_kind(outer.source));
        match (step, self.command, records) {
            (Step::Input(index), Some((old, source)), _) => Ok((&old.inputs, &source.inputs[index])),
            (Step::Slot(Slot::Key), ..) => {
                Ok((std::slice::from_ref(&old.entity(self.entity(entity)?).key), &self.source.entity(entity).key))
            }
            (Step::Slot(Slot::Field(id)), ..) => {
                Ok((&old.entity(self.entity(entity)?).fields, self.source.entity(entity).field(id)))
            }
            (Step::Field(index), _, (Some(TypeKind::Record(old)), Some(TypeKind::Record(source)))) => {
                Ok((old, &source[index]))
            }
            _ => Err(self.other_type(outer.source)),
        }
    }

    /// Returns the reason why a path has no translation, if the old declaration lacks this field of it.
    fn gap_at(&self, first: Step, field: &Field) -> Gap {
        match (self.command, first) {
            (Some((_, command)), Step::Input(input)) if field.optional => {
                if self.is_filled_in(command, input, field) {
                    Gap::Unknown(format!("a value that the service fills in for `{}`", field.wire))
                } else {
                    Gap::NotSent
                }
            }
            _ => Gap::Unknown(format!("the field `{}`", field.wire)),
        }
    }

    /// Returns true if no client chooses a field, which is an input or a part of it. It then has a value for old clients too.
    fn is_filled_in(&self, command: &Command, input: usize, field: &Field) -> bool {
        command.from.is_some()
            || command.reads.iter().any(|(read, _)| *read == input)
            || self.source.supplier(&command.inputs[input]).is_some()
            || self.source.is_tenant(&field.ty)
    }
}

/// A step of the same kind that chooses the field at this index.
fn with_index(step: Step, index: usize) -> Step {
    match step {
        Step::Input(_) => Step::Input(index),
        Step::Field(_) => Step::Field(index),
        Step::Slot(Slot::Field(_)) => Step::Slot(Slot::Field(FieldId(index))),
        Step::Slot(Slot::Key | Slot::State) | Step::Element => step,
    }
}
