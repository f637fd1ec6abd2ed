//! Inputs that no client chooses: `from Event` and `reads input`.

use crate::analysis::scope::GlobalScope;
use crate::ast::CommandDecl;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Entity, Field, FieldId, Name, System, Trigger};
use crate::print::Printer;

/// Resolves the senders of one command.
pub(super) struct SenderResolver<'a> {
    pub(super) decl: &'a CommandDecl,
    pub(super) inputs: &'a [Field],
    pub(super) system: &'a System,
    pub(super) scope: &'a GlobalScope<'a>,
}

impl SenderResolver<'_> {
    /// Resolves `from`. Returns `None` if there is none, or after reporting an error.
    pub(super) fn trigger(&self) -> Option<Trigger> {
        let name = self.decl.from.as_ref()?;
        let event = self.scope.find("event", name, &self.scope.events)?;
        if self.decl.due.is_some() {
            return self.refuse(
                name,
                "a timer sends this command, so no event can".to_owned(),
                "remove `due` or `from`",
            );
        }
        let fields = self.inputs.iter().map(|input| self.source(input, name, &self.system.events[event.0].fields));
        Some(Trigger { name: name.clone(), event: Some(event), fields: fields.collect::<Option<_>>()? })
    }

    /// Resolves `reads`, without the inputs that have an error.
    pub(super) fn reads(&self, entity: &Entity) -> Vec<(usize, FieldId)> {
        self.scope.check_distinct("input after `reads`,", &mut self.decl.reads.iter());
        let read = |name: &Name| {
            if self.decl.due.is_some() || self.decl.from.is_some() {
                return self.refuse(name, "no client sends this command, so none reads".to_owned(), "remove `reads`");
            }
            let Some(index) = self.inputs.iter().position(|input| input.name.text == name.text) else {
                self.scope.report_unknown("input", name, &mut self.inputs.iter().map(|input| input.name.as_str()));
                return None;
            };
            self.scope.add_reference(name, self.inputs[index].name.at);
            Some((index, FieldId(self.source(&self.inputs[index], &entity.name, &entity.fields)?)))
        };
        self.decl.reads.iter().filter_map(read).collect()
    }

    /// Finds the field of `owner` from which an input takes its value.
    fn source(&self, input: &Field, owner: &Name, fields: &[Field]) -> Option<usize> {
        let name = &input.name;
        if self.scope.is_poisoned(name.as_str()) {
            return None;
        }
        let Some(index) = fields.iter().position(|field| field.name.text == name.text) else {
            return self.refuse(name, format!("`{owner}` has no field `{name}`"), "add the field, or remove the input");
        };
        let field = &fields[index];
        if !self.system.are_interchangeable(&field.ty, &input.ty) {
            let ty = Printer::new(self.system).ty(&field.ty);
            return self.refuse(name, format!("`{name}` is a `{ty}` in `{owner}`"), "give both the same type");
        }
        if field.optional && !input.optional {
            return self.refuse(name, format!("`{name}` may be absent in `{owner}`"), "make the input optional too");
        }
        Some(index)
    }

    fn refuse<T>(&self, name: &Name, message: String, help: &str) -> Option<T> {
        self.scope.report(Diagnostic::new(Code::BadTrigger, name.at, message).help(help));
        None
    }
}
