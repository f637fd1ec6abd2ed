//! Translates a path, such as `input.address.city`, from the ids of its declaration (the *source*) to those of the old
//! declaration. Each field becomes the old field with the same name on the wire. If `city` was the first field of an
//! address and is the second in the source, the last step changes from `Field(1)` to `Field(0)`.

use super::{Gap, TranslatedPath, Translator, Types};
use crate::pairing::Named;
use selvedge_spec::ir::{Command, EntityId, Field, FieldId, Path, Root, Slot, Step, Type, TypeKind};

/// The field that a step chooses in the source, and the old fields among which its namesake must be.
struct FieldChoice<'a> {
    source: &'a Field,
    old_fields: &'a [Field],
}

/// A step with the ids of the old declaration, and the value to which it leads.
struct TranslatedStep<'a> {
    step: Step,
    types: Types<'a>,
    optional: bool,
}

impl<'a> Translator<'a> {
    /// Translates a path. The two types at its end may differ; [`Self::read_value`] also compares them.
    pub(super) fn path(&self, Path { root, steps }: &Path) -> Result<TranslatedPath<'a>, Gap> {
        let (root, entity) = self.root(root)?;
        let first_step = steps[0];
        let translate = |step: Step, FieldChoice { source, old_fields }: FieldChoice<'a>| {
            let Some(index) = source.position_in(old_fields) else {
                return Err(self.gap_at(first_step, source));
            };
            let types = Types { old: &old_fields[index].ty, source: &source.ty };
            Ok(TranslatedStep { step: with_index(step, index), types, optional: old_fields[index].optional })
        };

        let mut last = match root {
            // The first step chooses no field here. It stands for the bound element itself.
            Root::Element(depth) => TranslatedStep { step: first_step, types: self.elements[depth], optional: false },
            _ => translate(first_step, self.choice_at_root(first_step, entity)?)?,
        };
        let mut path = Path { root, steps: vec![last.step] };
        for step in &steps[1..] {
            last = translate(*step, self.choice_in_record(*step, last.types)?)?;
            path.steps.push(last.step);
        }

        // The key of the addressed row is the input that addresses it.
        if path.root == Root::Row
            && first_step == Step::Slot(Slot::Key)
            && let Some(command) = self.command
        {
            path.root = Root::Input;
            path.steps[0] = Step::Input(command.old.key_input);
        }
        Ok(TranslatedPath { path, types: last.types, optional: last.optional })
    }

    /// The choice of a path's first step: an input, or the key or a field of a row of the source's `entity`.
    fn choice_at_root(&self, step: Step, entity: EntityId) -> Result<FieldChoice<'a>, Gap> {
        let old_system = self.versions.old;
        match step {
            Step::Input(index) if let Some(command) = self.command => {
                Ok(FieldChoice { source: &command.source.inputs[index], old_fields: &command.old.inputs })
            }
            Step::Slot(Slot::Key) => {
                let old_key = &old_system.entity(self.entity(entity)?).key;
                Ok(FieldChoice { source: &self.source.entity(entity).key, old_fields: std::slice::from_ref(old_key) })
            }
            Step::Slot(Slot::Field(id)) => {
                let old_fields = &old_system.entity(self.entity(entity)?).fields;
                Ok(FieldChoice { source: self.source.entity(entity).field(id), old_fields })
            }
            // No other step chooses a field that is in scope, so there is no declared type that the gap could name.
            _ => Err(self.other_type(&Type::Json)),
        }
    }

    /// The choice of a later step. The value before it, which has the types `record`, must be a record in both.
    fn choice_in_record(&self, step: Step, record: Types<'a>) -> Result<FieldChoice<'a>, Gap> {
        if let Step::Field(index) = step
            && let Some(TypeKind::Record(old_fields)) = self.versions.old.underlying_kind(record.old)
            && let Some(TypeKind::Record(source_fields)) = self.source.underlying_kind(record.source)
        {
            return Ok(FieldChoice { source: &source_fields[index], old_fields });
        }
        Err(self.other_type(record.source))
    }

    /// Returns the reason why a path has no translation, if the old declaration lacks this field of it.
    fn gap_at(&self, first_step: Step, field: &Field) -> Gap {
        match (self.command, first_step) {
            (Some(command), Step::Input(input)) if field.optional => {
                if self.is_filled_in(command.source, input, field) {
                    Gap::Unknown(format!("a value that the service fills in for `{}`", field.wire))
                } else {
                    Gap::NotSent
                }
            }
            _ => Gap::Unknown(format!("the field `{}`", field.wire)),
        }
    }

    /// Returns true if no client chooses a field, which is an input or a part of it: a message brings it, the sender
    /// reads it from the row, or the server supplies the input or the tenant. It then has a value for old clients too.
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
