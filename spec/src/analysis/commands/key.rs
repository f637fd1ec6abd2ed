//! The key after `on`: one input, or a record that is built of several.
//!
//! The inputs of a built key become the fields of one input. So every command names its row by an input, and no search,
//! proof or store needs a case for it.

use crate::analysis::conditions::LocalScope;
use crate::analysis::members::Inputs;
use crate::analysis::wire_names::{WireStyle, check_distinct_fields};
use crate::ast::{CommandDecl, KeyDecl, Operand, RecordDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{EntityId, Expr, Field, Name, Root, SpanId, Step, Type};

/// The inputs of a command, as in [`Command`](crate::ir::Command).
pub(super) struct KeyedInputs {
    pub(super) inputs: Vec<Field>,
    pub(super) key_input: usize,
    pub(super) key_parts: Vec<Field>,
}

/// Resolves the key of one command. A method that returns `None` has reported an error.
pub(super) struct KeyResolver<'a> {
    pub(super) decl: &'a CommandDecl,
    pub(super) entity: EntityId,
    pub(super) world: LocalScope<'a>,
}

impl KeyResolver<'_> {
    pub(super) fn resolve(&self, inputs: Vec<Field>, style: WireStyle) -> Option<KeyedInputs> {
        match &self.decl.key {
            KeyDecl::Input(name) => {
                Some(KeyedInputs { key_input: self.named(name, &inputs)?, inputs, key_parts: Vec::new() })
            }
            KeyDecl::Built(record) => self.built(record, &inputs, style),
        }
    }

    fn named(&self, name: &Name, inputs: &[Field]) -> Option<usize> {
        let scope = self.world.scope;
        let Some(index) = inputs.iter().position(|input| input.name.text == name.text) else {
            scope.report_unknown("input", name, &mut inputs.iter().map(|input| input.name.as_str()));
            return None;
        };
        scope.add_reference(name, inputs[index].name.at);

        let key = &self.world.system.entity(self.entity).key;
        let names_row = inputs[index].ty == key.ty || inputs[index].ty == Type::Ref(self.entity);
        if !names_row || inputs[index].optional {
            let message =
                format!("`{name}` does not have the type of `{}`, the key of `{}`", key.name, self.decl.entity);
            scope.report(Diagnostic::new(Code::TypeMismatch, name.at, message).related(key.name.at, "the key"));
            return None;
        }
        Some(index)
    }

    fn built(&self, record: &RecordDecl, declared: &[Field], style: WireStyle) -> Option<KeyedInputs> {
        if self.decl.due.is_some() {
            return self.refuse(
                record.name.at,
                "a timer sends the whole key of its row",
                "make the key the only input",
            );
        }
        let parts = self.parts(record, declared)?;
        let others = declared.iter().enumerate().filter(|(index, _)| !parts.contains(index));
        let mut inputs: Vec<Field> = others.map(|(_, input)| input.clone()).collect();

        let key = &self.world.system.entity(self.entity).key;
        if let Some(other) = inputs.iter().find(|input| input.name.text == key.name.text) {
            return self.refuse(
                other.name.at,
                &format!("the built key is the input `{}`", key.name),
                "give this input another name",
            );
        }
        inputs.insert(0, Field { wire: style.spell(key.name.as_str()), column: None, ..key.clone() });
        check_distinct_fields(inputs.iter(), self.world.scope);

        Some(KeyedInputs {
            inputs,
            key_input: 0,
            key_parts: parts.iter().map(|index| declared[*index].clone()).collect(),
        })
    }

    /// The index of the input for each field of the key.
    fn parts(&self, record: &RecordDecl, declared: &[Field]) -> Option<Vec<usize>> {
        let inputs = Inputs::new(declared);
        let mut local = self.world.clone();
        local.inputs = Some(&inputs);

        // As in `on Claim[id]`, an input needs no `input.` here.
        let mut record = record.clone();
        for (_, value) in &mut record.fields {
            if let Some(Operand::Path(path)) = value
                && path.bare().is_some()
            {
                path.names.insert(0, Name { text: "input".to_owned(), at: path.first().at });
            }
        }
        let ty = local.system.identity(self.entity);
        let Expr::Record(_, values) = local.built_record(&record, ty)? else { return None };

        let mut parts = Vec::new();
        for (field, value) in crate::storage::record_fields(local.system, ty).iter().zip(&values) {
            if let Some(Expr::Path(path)) = value
                && let (Root::Input, [Step::Input(index)]) = (&path.root, &path.steps[..])
                && !field.optional
                && !parts.contains(index)
            {
                parts.push(*index);
            }
        }
        if parts.is_empty() || parts.len() < values.len() {
            let message = "after `on`, each field of the key is required and takes a whole input of its own";
            return self.refuse(
                record.name.at,
                message,
                "declare an input for each field, or make the whole key an input",
            );
        }
        Some(parts)
    }

    fn refuse<T>(&self, at: SpanId, message: &str, help: &str) -> Option<T> {
        self.world.scope.report(Diagnostic::new(Code::TypeMismatch, at, message).help(help));
        None
    }
}
