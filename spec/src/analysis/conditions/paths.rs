//! Paths: `input.a`, `self.a.b`, `before.a`, `row.a`.

use super::LocalScope;
use super::numbers::is_computed;
use crate::ast::{Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit, TokenEdge};
use crate::foreign_words;
use crate::ir::{EntityId, Expr, Field, Lookup, Name, Path, Root, Slot, SpanId, Step, Type, TypeKind};
use crate::ir::{TypeOrigin, VariantData};
use crate::spelling::nearest;

/// A resolved path with its type and the location of its last name.
pub(super) struct TypedPath {
    pub(super) path: Path,
    pub(super) ty: Type,
    pub(super) at: SpanId,
}

impl<'a> LocalScope<'a> {
    /// Resolves the row at which a path starts.
    pub(super) fn root(&self, path: &PathDecl) -> Option<(Root, EntityId)> {
        let name = path.first();
        if let Some(key) = &path.key {
            return self.lookup(name, key);
        }

        let found = match name.text.as_str() {
            "self" => self.row.map(|entity| (Root::Row, entity)),
            "before" => self.step.map(|entity| (Root::Before, entity)),
            "after" => self.step.map(|entity| (Root::After, entity)),
            "basis" => self.step.map(|entity| (Root::Basis, entity)),
            text => self.bound.iter().rposition(|(row, _)| row.text == text).map(|depth| {
                let (row, entity) = &self.bound[depth];
                self.scope.add_reference(name, row.at);
                (Root::Bound(depth), *entity)
            }),
        };

        match name.text.as_str() {
            _ if found.is_some() => {}
            _ if self.element_depth(path).is_some() => {
                let problem = Diagnostic::new(
                    Code::TypeMismatch,
                    name.at,
                    format!("`{name}` is an element of a list, not a row"),
                );
                self.report(
                    problem.help(format!("compare it with `==`, or name the row that it refers to: `Entity[{name}]`")),
                );
            }
            "input" if self.step.is_some() => {
                let message = "this rule covers the steps of every command, so `input` has no type";
                let problem = Diagnostic::new(Code::UnknownName, name.at, message);
                self.scope.report(problem.help("name the command: `step of Entity by Command:`"));
            }
            "before" | "after" | "basis" => self.outside_steps(&name.text, name.at),
            "this" if let Some(entity) = self.row => {
                let problem = Diagnostic::new(Code::UnknownName, name.at, "no row is called `this`");
                self.report(problem.help("write `self`").replacing(Some("self")));
                return Some((Root::Row, entity));
            }
            _ if let [_, variant] = &path.names[..]
                && self.is_variant_of(name, variant) =>
            {
                let problem = Diagnostic::new(Code::UnknownName, name.at, "a variant is named without its type");
                let edit = Edit::between(TokenEdge::Before(name.at), TokenEdge::Before(variant.at), "");
                self.report(problem.help(format!("write `{variant}`")).fix(vec![edit]));
            }
            _ => self.scope.report_unknown("row", name, &mut self.roots().iter().map(String::as_str)),
        }

        found
    }

    fn is_variant_of(&self, ty: &Name, variant: &Name) -> bool {
        let kind = self.scope.types.get(&ty.text).map(|(id, _)| &self.system.type_def(*id).kind);
        matches!(kind, Some(TypeKind::Enum(variants)) if variants.iter().any(|(name, _)| name.text == variant.text))
    }

    /// Resolves `Entity[key]`. If the key is that of the addressed row, the result is the addressed row.
    pub(in crate::analysis) fn lookup(&self, entity: &Name, key: &Operand) -> Option<(Root, EntityId)> {
        let id = self.scope.entity(entity)?;
        let key = &self.only_case(key)?;
        let Operand::Path(path) = key else { return self.lookup_value(id, key, entity.at) };
        let is_enum = matches!(self.system.underlying_kind(self.system.identity(id)), Some(TypeKind::Enum(_)));
        if is_enum && !self.is_value(path) {
            return self.lookup_value(id, key, entity.at);
        }
        let typed = self.present_path(path)?;
        let identity = self.system.identity(id);
        if typed.ty != *identity && typed.ty != Type::Ref(id) {
            let (found, wanted) = (self.type_name(&typed.ty), self.type_name(identity));
            let message = format!("a `{entity}` is named by a `{wanted}` or a `ref {entity}`, and this is a `{found}`");
            self.scope.report(Diagnostic::new(Code::TypeMismatch, typed.at, message));
            return None;
        }
        if self.row == Some(id) && self.names_addressed(&typed.path) {
            return Some((Root::Row, id));
        }
        Some((Root::Other(Box::new(Lookup { entity: id, key: typed.path })), id))
    }

    /// Resolves `Room[1]`, `Node[self.node + 1]` and `Person[PersonId { ... }]`.
    fn lookup_value(&self, id: EntityId, key: &Operand, at: SpanId) -> Option<(Root, EntityId)> {
        let identity = self.system.identity(id);
        let value = if let Operand::Record(record) = key {
            self.built_record(record, identity)?
        } else if is_computed(key) {
            let number = self.number(key)?;
            if !self.is_number(identity) {
                let message = format!("a `{}` is not a number", self.type_name(identity));
                self.report(Diagnostic::new(Code::TypeMismatch, at, message).help("name the row by its key"));
                return None;
            }
            self.agree(at, number.unit, self.unit(identity))?;
            number.expr
        } else {
            Expr::Literal(self.literal(key, identity)?)
        };
        let key = Path { root: Root::Key(id, Box::new(value)), steps: vec![Step::Slot(Slot::Key)] };
        Some((Root::Other(Box::new(Lookup { entity: id, key })), id))
    }

    /// Returns true if the path holds the key of the addressed row.
    fn names_addressed(&self, path: &Path) -> bool {
        match (&path.root, path.steps.as_slice()) {
            (Root::Input, [Step::Input(index)]) => self.key_input == Some(*index),
            (Root::Row, [Step::Slot(Slot::Key)]) => true,
            _ => false,
        }
    }

    /// Reports `before`, `after` and `basis` outside rules over steps. Only the first use is reported.
    pub(super) fn outside_steps(&self, name: &str, at: SpanId) {
        if self.scope.is_first_report("outside steps".to_owned()) {
            let message = format!("`{name}` is known in rules over steps only");
            let problem = Diagnostic::new(Code::UnknownName, at, message);
            self.scope.report(problem.help("begin the rule's condition with `step of Entity:`"));
        }
    }

    /// The names with which a path can start here.
    fn roots(&self) -> Vec<String> {
        let mut roots: Vec<String> = self.bound.iter().map(|(row, _)| row.text.clone()).collect();
        roots.extend(self.elements.iter().map(|element| element.name.text.clone()));
        roots.retain(|name| !name.contains(' '));
        roots.extend(self.inputs.map(|_| "input".to_owned()));
        roots.extend(self.row.map(|_| "self".to_owned()));
        if self.step.is_some() {
            roots.extend(["before", "after", "basis"].map(str::to_owned));
        }
        roots
    }

    /// Resolves a path whose value is known to be present.
    pub(super) fn present_path(&self, path: &PathDecl) -> Option<TypedPath> {
        let (typed, optional) = self.path(path)?;
        if optional && !self.known.is_some(&typed.path) {
            return self.may_be_absent(&path.to_string(), typed.at);
        }
        Some(typed)
    }

    fn may_be_absent<T>(&self, text: &str, at: SpanId) -> Option<T> {
        if let Some((row, field)) = text.split_once('.')
            && let Some(states) = self.scope.owners(field)
            && row != "input"
        {
            let states = states.join(" | ");
            let problem = Diagnostic::new(Code::MayBeAbsent, at, format!("`{field}` exists only in `{states}`"));
            self.report(problem.help(format!("test `self in {states}` before it, or make it a field of the machine")));
            return None;
        }
        let message = format!("`{text}` may be absent here");
        let help = if self.is_deadline {
            format!("test `{text} is some` in the `when` that follows the deadline")
        } else {
            format!("put `{text} is some &&` before it")
        };
        self.report(Diagnostic::new(Code::MayBeAbsent, at, message).help(help));
        None
    }

    /// Resolves a path in an effect whose value is known to be present.
    pub(in crate::analysis) fn present_source(&self, path: &PathDecl) -> Option<(Path, Type)> {
        self.present_path(path).map(|typed| (typed.path, typed.ty))
    }

    /// Resolves a path in an effect. The flag is true if the value is optional, whatever the guards establish.
    pub(in crate::analysis) fn source_path(&self, path: &PathDecl) -> Option<(Path, Type, bool)> {
        let (typed, optional) = self.path(path)?;
        Some((typed.path, typed.ty, optional))
    }

    /// Resolves a path. The flag is true if its value is optional. All values before the last name must be known to be
    /// present.
    pub(super) fn path(&self, decl: &PathDecl) -> Option<(TypedPath, bool)> {
        if let Some(depth) = self.element_depth(decl) {
            let (name, element) = (decl.first(), &self.elements[depth]);
            // The element of `value in list` has no name in the text.
            if name.at != element.name.at {
                self.scope.add_reference(name, element.name.at);
            }
            let path = Path { root: Root::Element(depth), steps: vec![Step::Element] };
            return self.fields_after(path, element, name.text.clone(), &decl.names);
        }
        let [first, second, ..] = decl.names.as_slice() else {
            match decl.bare() {
                Some(word) => self.report_bare_word(word),
                None => self.row_is_no_value(decl),
            }
            return None;
        };
        let (start, field) = self.first_step(decl, second)?;

        let key = decl.key.as_ref().map_or(String::new(), |key| format!("[{key}]"));
        self.fields_after(start, field, format!("{first}{key}.{second}"), &decl.names[1..])
    }

    /// Continues a path into records. So far it has the text `read` and ends at `start`, the first of `names`.
    fn fields_after(
        &self,
        mut path: Path,
        start: &Field,
        mut read: String,
        names: &[Name],
    ) -> Option<(TypedPath, bool)> {
        let (mut ty, mut optional, mut at) = (&start.ty, start.optional, names[0].at);
        let mut rest = names[1..].iter();
        while let Some(name) = rest.next() {
            // The checker writes `check.Parity.0` in the invariants that it infers.
            let is_variant =
                self.scope.is_only_checked() && name.text != TypeOrigin::TAG && self.variant_data(ty).is_some();
            let name = &if is_variant && let Some(own) = rest.next() {
                VariantData::field_name(name, own)
            } else {
                name.clone()
            };
            if optional && !self.known.is_some(&path) {
                return self.may_be_absent(&read, at);
            }
            let (position, field) = self.record_field(ty, name)?;
            path.steps.push(Step::Field(position));
            (ty, optional, at) = (&field.ty, field.optional, name.at);
            read = format!("{read}.{name}");
        }
        Some((TypedPath { path, ty: ty.clone(), at }, optional))
    }

    fn row_is_no_value(&self, row: &PathDecl) {
        let message = format!("`{row}` is a row, not a value");
        let problem = Diagnostic::new(Code::TypeMismatch, row.first().at, message);
        self.report(problem.help(format!("read one of its fields, or ask `{row} is some` or `{row} in {{...}}`")));
    }

    fn first_step(&self, decl: &PathDecl, second: &Name) -> Option<(Path, &'a Field)> {
        let first = decl.first();
        if let (Some(inputs), "input", None) = (self.inputs, first.text.as_str(), &decl.key) {
            let Some((path, input)) = inputs.find(&second.text) else {
                self.scope.report_unknown("input", second, &mut inputs.names());
                return None;
            };
            self.scope.add_reference(second, input.name.at);
            return Some((path, input));
        }

        let (root, id) = self.root(decl)?;
        if !self.known.is_present(&root) {
            self.row_may_be_absent(&root, decl);
            return None;
        }

        let entity = self.system.entity(id);
        if entity.key.name.text == second.text {
            self.scope.add_reference(second, entity.key.name.at);
            return Some((Path { root, steps: vec![Step::Slot(Slot::Key)] }, &entity.key));
        }
        if let Some(field) = self.members.entity(id).fields.get(&second.text) {
            self.scope.add_reference(second, entity.field(*field).name.at);
            return Some((Path { root, steps: vec![Step::Slot(Slot::Field(*field))] }, entity.field(*field)));
        }

        if second.text == "state" {
            let problem = Diagnostic::new(Code::UnknownName, second.at, "the state is not a field");
            self.report(problem.help(format!("ask `{first} in {{...}}`")));
        } else {
            let mut names = std::iter::once(&entity.key).chain(&entity.fields).map(|field| field.name.as_str());
            self.scope.report_unknown("field", second, &mut names);
        }
        None
    }

    fn row_may_be_absent(&self, root: &Root, decl: &PathDecl) {
        let first = decl.first();
        let (message, help) = match (root, &decl.key) {
            (Root::Other(_), Some(key)) => {
                let row = format!("{first}[{key}]");
                (format!("there may be no `{row}` here"), format!("put `{row} is some &&` before it"))
            }
            (Root::Before | Root::After, _) => (
                format!("there may be no row {first} the step"),
                format!("put `{first} is some implies` or `{first} is some &&` before it"),
            ),
            _ => (
                "the row may not exist here".to_owned(),
                "let an outcome `when absent` answer before, or put `present &&` before it".to_owned(),
            ),
        };
        self.report(Diagnostic::new(Code::RowMayBeAbsent, first.at, message).help(help));
    }

    pub(super) fn record_field(&self, ty: &Type, name: &Name) -> Option<(usize, &'a Field)> {
        let record = match self.system.underlying_type(ty) {
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Record(fields) => Some((*id, fields)),
                _ => None,
            },
            _ => None,
        };
        let Some((id, fields)) = record else {
            let message = format!("`{}` has no fields, so no `{name}` either", self.type_name(ty));
            let help = matches!(ty, Type::List(_) | Type::Set(_))
                .then(|| "write `len(list)`, `value in list` or `all x in list: ...`".to_owned());
            self.report(Diagnostic::new(Code::UnknownName, name.at, message).maybe_help(help));
            return None;
        };
        let position = self.members.record_field(id, &name.text);
        if position.is_none() {
            self.scope.report_unknown("field", name, &mut fields.iter().map(|field| field.name.as_str()));
        }
        position.inspect(|position| self.scope.add_reference(name, fields[*position].name.at));
        position.map(|position| (position, &fields[position]))
    }

    /// Reports a single word that is no value, with a suggestion.
    pub(super) fn report_bare_word(&self, word: &Name) {
        if self.scope.is_poisoned(&word.text) {
            return;
        }
        let message = format!("`{word}` alone is not a value here");
        let similar_word = nearest(&word.text, ["absent", "present", "elsewhere"]).filter(|_| self.row.is_some());
        let near = similar_word.map(|near| format!("did you mean `{near}`?"));
        let (help, replacement) = self.suggest_qualified(word).unzip();
        let help = help.or_else(|| self.suggest_state(word)).or(near).unwrap_or_else(|| {
            let roots: Vec<String> = self.roots().iter().map(|root| format!("`{root}.`")).collect();
            if roots.is_empty() && self.scope.is_machine() {
                format!("write `self.{word}` for a field, or `self in {word}` for a state")
            } else if roots.is_empty() {
                "nothing can be read here".to_owned()
            } else {
                format!("a value starts with {}", roots.join(" or "))
            }
        });
        let problem = Diagnostic::new(Code::UnknownName, word.at, message).help(help);
        self.report(problem.replacing(replacement.flatten().as_deref()));
    }

    /// Suggests the test for a state, if a single word names one.
    fn suggest_state(&self, word: &Name) -> Option<String> {
        let is_state = |id: EntityId| self.members.entity(id).states.contains(&word.text);
        let row = match (self.row, self.step, self.bound.last()) {
            (Some(id), ..) if is_state(id) => String::new(),
            (_, Some(id), _) if is_state(id) => "after ".to_owned(),
            (.., Some((row, id))) if is_state(*id) => format!("{row} "),
            _ => return None,
        };
        Some(format!("ask `{row}in {word}`, or `{row}in {{{word}, ...}}` for one of several states"))
    }

    /// Suggests the input, field or key that a single word may refer to, or what stands for a word of another language.
    /// Returns the help, and the replacement if there is only one.
    pub(super) fn suggest_qualified(&self, word: &Name) -> Option<(String, Option<String>)> {
        let is_input = self.inputs.is_some_and(|inputs| inputs.find(&word.text).is_some());
        let is_key = self.row.is_some_and(|id| self.system.entity(id).key.name.text == word.text);
        let is_field = self.row.is_some_and(|id| self.members.entity(id).fields.contains(&word.text));

        let meant = if is_input && is_field && self.known.is_present(&Root::Row) {
            return Some((format!("did you mean `input.{word}` or `self.{word}`?"), None));
        } else if is_input {
            format!("input.{word}")
        } else if is_key || is_field {
            format!("self.{word}")
        } else if let Some((_, entity)) = self.bound.iter().rfind(|(row, _)| row.text == word.text) {
            format!("{word}.{}", self.system.entity(*entity).key.name)
        } else {
            let advice = foreign_words::operator(&word.text)?;
            return Some((advice.help.to_owned(), advice.replacement.map(str::to_owned)));
        };
        Some((format!("did you mean `{meant}`?"), Some(meant)))
    }
}
