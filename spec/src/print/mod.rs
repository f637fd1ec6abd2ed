//! Formats declared items in the syntax of the language.
//!
//! Documents, diagnostics and counterexamples all use [`Printer`], so that a condition or an effect has the same form
//! everywhere.

mod bound;
mod expr;
mod fact;
mod list;
mod outcome;
mod sign;
mod view;

use crate::ir::Variant;
pub use fact::{int_set, presence};
pub(crate) use outcome::stored_value;

use crate::ir::{
    Bound, Command, EntityId, Field, IntRange, Limit, Literal, Path, Root, Slot, Step, System, Type, TypeDef, TypeId,
    TypeKind,
};
use selvedge_instant::millis::DurationText;

/// Formats items of one system.
///
/// The meaning of a path depends on its scope: `self` is a row of some entity, `input` belongs to some command. Set
/// the scope with [`Printer::on`] and [`Printer::in_command`]. Names outside the scope are printed as indices
/// (`input.#2`).
#[derive(Clone, Debug)]
pub struct Printer<'a> {
    system: &'a System,
    entity: Option<EntityId>,
    command: Option<&'a Command>,
    inputs: &'a [Field],
    /// The entities of the bound rows, outermost first.
    bound: Vec<EntityId>,
    /// The names that the caller has given to the outermost of them.
    row_names: Vec<String>,
    /// The types of the bound elements, outermost first.
    elements: Vec<Option<&'a Type>>,
    /// True if `div_euclid` and `rem_euclid` are written as `/` and `%`.
    omits_rounding: bool,
    /// True if the `max(divisor, 1)` around a divisor is written.
    shows_least_divisor: bool,
    /// True if states and inputs have their usual spelling in the form of the declaration.
    is_idiomatic: bool,
}

impl<'a> Printer<'a> {
    /// A printer for text outside entities and commands, such as rules over worlds.
    #[must_use]
    pub fn new(system: &'a System) -> Self {
        Self {
            system,
            entity: None,
            command: None,
            inputs: &[],
            bound: Vec::new(),
            row_names: Vec::new(),
            elements: Vec::new(),
            omits_rounding: false,
            shows_least_divisor: false,
            is_idiomatic: false,
        }
    }

    /// Writes the `max(divisor, 1)` of each division, for a condition that may lack the guard that keeps its divisor
    /// positive.
    #[must_use]
    pub fn with_least_divisors(self) -> Self {
        Self { shows_least_divisor: true, ..self }
    }

    /// Writes every division with `/` or `%`, for a text whose hash is stored.
    pub(crate) fn without_rounding(self) -> Self {
        Self { omits_rounding: true, ..self }
    }

    /// Writes one state without braces. For a machine, it also writes `Idle | Busy`, and `len` for `input.len`.
    #[must_use]
    pub fn idiomatic(self) -> Self {
        Self { is_idiomatic: true, ..self }
    }

    /// Binds these rows and no others, outermost first, each under a name. If a name is empty, the fields of its row
    /// stand alone, as in `held <= balance && state in {Open}`.
    #[must_use]
    pub fn with_rows(self, rows: impl IntoIterator<Item = (EntityId, String)>) -> Self {
        let (bound, row_names) = rows.into_iter().unzip();
        Self { bound, row_names, ..self }
    }

    /// Binds an element of a list, whose type may be unknown.
    pub(crate) fn bind_element(mut self, ty: Option<&'a Type>) -> Self {
        self.elements.push(ty);
        self
    }

    /// Sets the entity of `self`, `before` and `after`.
    #[must_use]
    pub fn on(mut self, entity: EntityId) -> Self {
        self.entity = Some(entity);
        self
    }

    /// Sets the command of `input`, and its entity.
    #[must_use]
    pub fn in_command(mut self, command: &'a Command) -> Self {
        self.entity = Some(command.entity);
        self.command = Some(command);
        self.with_inputs(&command.inputs)
    }

    /// Sets the fields of `input`, such as the parameters of a view.
    #[must_use]
    pub fn with_inputs(mut self, inputs: &'a [Field]) -> Self {
        self.inputs = inputs;
        self
    }

    /// Formats a type: `List<Condition>`.
    #[must_use]
    pub fn ty(&self, ty: &Type) -> String {
        match ty {
            Type::Bool => "Bool".into(),
            Type::Int => "Int".into(),
            Type::String => "String".into(),
            Type::Timestamp => "Timestamp".into(),
            Type::Json => "Json".into(),
            Type::List(item) => format!("List<{}>", self.ty(item)),
            Type::Set(item) => format!("Set<{}>", self.ty(item)),
            Type::Named(id) => self.system.type_def(*id).name.text.clone(),
            Type::Ref(entity) => format!("ref {}", self.system.entity(*entity).name),
        }
    }

    /// Formats the base type of a newtype: `Int in 1..=10000`.
    #[must_use]
    pub fn wrapped(&self, base: &Type, range: Option<IntRange>) -> String {
        let base = self.ty(base);
        range.map_or(base.clone(), |range| format!("{base} in {}..={}", range.low, range.high))
    }

    /// Does the same as [`Printer::wrapped`] for any newtype, also one of `Duration`: `Duration in 1s..=1h`.
    #[must_use]
    pub fn base_of(&self, def: &TypeDef, base: &Type, limit: Limit) -> String {
        match limit {
            Limit::Duration(range) if !def.is_built_in() => {
                format!("Duration in {}..={}", duration(range.low), duration(range.high))
            }
            Limit::Range(range) | Limit::Length(range) | Limit::Duration(range) => self.wrapped(base, Some(range)),
            Limit::None => self.wrapped(base, None),
        }
    }

    /// Formats the assumptions of a bound about time: `Expire.delay: 1min`, `replica.skew: 3s`.
    #[must_use]
    pub fn assumptions(&self, bound: &Bound) -> Vec<String> {
        let delays = self.system.commands.iter().zip(&bound.delay);
        let delays =
            delays.filter_map(|(command, delay)| Some(format!("{}.delay: {}", command.name, duration((*delay)?))));
        let skews = self.system.actors.iter().zip(&bound.skew).filter(|(_, skew)| **skew > 0);
        delays.chain(skews.map(|(actor, skew)| format!("{}.skew: {}", actor.name, duration(*skew)))).collect()
    }

    /// Formats the type of a field: `CheckResult?`.
    #[must_use]
    pub fn field_type(&self, field: &Field) -> String {
        let mark = if field.optional { "?" } else { "" };
        format!("{}{mark}", self.ty(&field.ty))
    }

    /// Formats a field: `check: CheckResult?`.
    #[must_use]
    pub fn field(&self, field: &Field) -> String {
        format!("{}: {}", field.name, self.field_type(field))
    }

    /// Formats a constant.
    #[must_use]
    pub fn literal(&self, literal: &Literal) -> String {
        match literal {
            Literal::Bool(value) => value.to_string(),
            Literal::Int(value) => value.to_string(),
            Literal::Text(text) | Literal::Timestamp(text) => format!("{text:?}"),
            Literal::Variant(id, index) => match &self.system.type_def(*id).kind {
                TypeKind::Enum(variants) => variants[*index].0.text.clone(),
                _ => format!("#{index}"),
            },
            Literal::Newtype(id, base) => match **base {
                Literal::Int(millis) if self.system.type_def(*id).is_duration() => duration(millis),
                _ => self.literal(base),
            },
            Literal::Record(id, values) if self.system.is_composite(&Type::Named(*id)) => {
                let parts = values.iter().map(|value| value.as_ref().map(|value| self.literal(value)));
                self.composite_value(*id, values[0].as_ref(), parts)
            }
            Literal::Record(id, values) => {
                self.record_value(*id, values.iter().map(|value| value.as_ref().map(|value| self.literal(value))))
            }
            Literal::List(items) => {
                format!("[{}]", items.iter().map(|item| self.literal(item)).collect::<Vec<_>>().join(", "))
            }
            Literal::Json(text) => text.clone(),
        }
    }

    /// Formats a variant with the types of its fields: `Crc(u32)`.
    #[must_use]
    pub fn variant(&self, variant: &Variant) -> String {
        variant.written(&variant.fields.iter().map(|field| self.field_type(field)).collect::<Vec<_>>())
    }

    /// Formats an array or a variant, given the first field of its record and the text of each.
    fn composite_value(
        &self,
        id: TypeId,
        first: Option<&Literal>,
        parts: impl Iterator<Item = Option<String>>,
    ) -> String {
        let parts: Vec<_> = parts.map(|part| part.unwrap_or_else(|| "None".to_owned())).collect();
        match (self.system.variants(&Type::Named(id)), first) {
            (Some(variants), Some(Literal::Variant(_, index))) => {
                variants[*index].written(&parts[variants[*index].indices.clone()])
            }
            _ => format!("[{}]", parts.join(", ")),
        }
    }

    /// Formats a record without its absent fields: `OrderKey { tenant = "a", number = 1 }`.
    fn record_value(&self, id: TypeId, values: impl Iterator<Item = Option<String>>) -> String {
        let def = self.system.type_def(id);
        let TypeKind::Record(fields) = &def.kind else { return def.name.text.clone() };
        let values = fields.iter().zip(values).filter_map(|(field, value)| Some((field, value?)));
        let values: Vec<String> = values.map(|(field, value)| format!("{} = {value}", field.name)).collect();
        if values.is_empty() {
            format!("{} {{}}", def.name)
        } else {
            format!("{} {{ {} }}", def.name, values.join(", "))
        }
    }

    /// Formats a path: `self.check.exit_code`.
    #[must_use]
    pub fn path(&self, path: &Path) -> String {
        if let Root::Key(_, key) = &path.root {
            return self.expr(key);
        }
        self.follow(path).0
    }

    /// The type of a path, if it is known in this scope. The state of a row has none.
    #[must_use]
    pub fn type_of(&self, path: &Path) -> Option<&'a Type> {
        self.follow(path).1
    }

    /// The text of a path, and its type if that is known in this scope.
    fn follow(&self, path: &Path) -> (String, Option<&'a Type>) {
        let root = self.root(&path.root);
        let mut names = if root.is_empty() { Vec::new() } else { vec![root] };
        let mut here =
            if let Root::Element(depth) = path.root { self.elements.get(depth).copied().flatten() } else { None };
        for step in &path.steps {
            let field = self.step(&path.root, here, *step);
            if let (Step::Field(index), Some(last)) = (step, names.last_mut())
                && here.is_some_and(|ty| self.system.array(ty).is_some())
            {
                *last += &format!("[{index}]");
                here = field.map(|field| &field.ty);
                continue;
            }
            names.push(match (field, step) {
                (Some(field), _) => field.name.text.clone(),
                (None, Step::Element) => continue,
                (None, Step::Slot(Slot::State)) => "state".into(),
                (None, Step::Slot(Slot::Key)) => "key".into(),
                (None, Step::Slot(Slot::Field(id))) => format!("#{}", id.0),
                (None, Step::Input(index) | Step::Field(index)) => format!("#{index}"),
            });
            here = field.map(|field| &field.ty);
        }
        (names.join("."), here)
    }

    /// The field to which `step` leads, from a row or from a value of type `here`.
    fn step(&self, root: &Root, here: Option<&Type>, step: Step) -> Option<&'a Field> {
        match step {
            Step::Element => None,
            Step::Slot(slot) => self.column(root, slot),
            Step::Input(index) => self.inputs.get(index),
            Step::Field(index) => match self.system.underlying_type(here?) {
                Type::Named(id) => match &self.system.type_def(*id).kind {
                    TypeKind::Record(fields) => fields.get(index),
                    _ => None,
                },
                _ => None,
            },
        }
    }

    /// The field of a column. The state is no field.
    fn column(&self, root: &Root, slot: Slot) -> Option<&'a Field> {
        let entity = self.system.entity(self.entity_at(root)?);
        match slot {
            Slot::Key => Some(&entity.key),
            Slot::Field(field) => Some(entity.field(field)),
            Slot::State => None,
        }
    }

    /// The entity of a row, if it is known in this scope.
    #[must_use]
    pub fn entity_at(&self, root: &Root) -> Option<EntityId> {
        match root {
            Root::Bound(depth) => self.bound.get(*depth).copied(),
            Root::Other(lookup) => Some(lookup.entity),
            Root::Key(entity, _) => Some(*entity),
            _ => self.entity,
        }
    }

    /// Formats a row: `self`, `Worker[input.worker]`.
    #[must_use]
    pub fn root(&self, root: &Root) -> String {
        match root {
            Root::Input if self.is_idiomatic && self.system.is_machine() => String::new(),
            Root::Input => "input".into(),
            Root::Row => "self".into(),
            Root::Before => "before".into(),
            Root::After => "after".into(),
            Root::Basis => "basis".into(),
            Root::Bound(depth) if let Some(name) = self.row_names.get(*depth) => name.clone(),
            Root::Bound(depth) => bound_name(*depth),
            Root::Element(0) => "item".into(),
            Root::Element(depth) => format!("item{}", depth + 1),
            Root::Key(_, key) => self.expr(key),
            Root::Other(lookup) => {
                format!("{}[{}]", self.system.entity(lookup.entity).name, self.path(&lookup.key))
            }
        }
    }
}

/// Formats milliseconds as a duration, in the largest unit that divides them: `90s`, `1h`.
#[must_use]
pub fn duration(millis: impl Into<i128>) -> String {
    let millis = millis.into();
    i64::try_from(millis).map_or_else(|_| format!("{millis}ms"), |millis| DurationText(millis).to_string())
}

/// The name of the row bound at this depth: `a`, `b`, ..., then `row26` and so on.
fn bound_name(depth: usize) -> String {
    match u8::try_from(depth) {
        Ok(letter) if letter < 26 => char::from(b'a' + letter).to_string(),
        _ => format!("row{depth}"),
    }
}
