//! Types, fields, events and errors.

use super::scope::{BASES, GlobalScope};
use super::wire_names::{WireStyle, WireStyles, check_distinct_fields};
use crate::ast::{Context, FieldDecl, PayloadDecl, RangeDecl, SealDecl, TypeDecl, TypeDeclKind, TypeRef};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::foreign_words;
use crate::ir::TypeOrigin;
use crate::ir::{EntityId, Field, IntRange, Limit, Name, Payload, System, Type, TypeDef, TypeKind};
use crate::source::MAX_NESTING;
use selvedge_instant::millis::LONGEST;

/// The range of `Duration`.
const DURATIONS: IntRange = IntRange { low: -LONGEST as i128, high: LONGEST as i128 };

/// The greatest limit of a text. Tools build texts that are just too long.
const MAX_CHARACTERS: i128 = 10_000_000;

/// The declared types, in declared order. The states that views take, and then `Duration`, follow those of the service.
pub(super) fn types(context: &Context, scope: &GlobalScope<'_>, styles: &WireStyles) -> Vec<TypeDef> {
    let mut defs: Vec<TypeDef> = context
        .types
        .iter()
        .map(|decl| TypeDef {
            name: decl.name.clone(),
            docs: decl.attributes.docs.clone(),
            derives: decl.attributes.derives.clone(),
            is_public: scope.is_public(&decl.name, |seal| &seal.public_types),
            rust: decl.rust.clone(),
            is_rust_integer: decl.is_rust_integer,
            origin: decl.origin.clone(),
            kind: kind(decl, scope, styles),
            states_of: None,
        })
        .collect();

    let states = scope.state_types.iter().map(|entity| state_type(context, *entity, styles));
    let duration = TypeDef {
        name: Name { text: TypeDef::DURATION.to_owned(), at: context.name.at },
        docs: "A length of time, in milliseconds.".to_owned(),
        derives: Vec::new(),
        is_public: false,
        rust: None,
        is_rust_integer: false,
        origin: TypeOrigin::Declared,
        kind: TypeKind::Newtype(Type::Int, Limit::Duration(DURATIONS)),
        states_of: None,
    };
    let end = context.service_types();
    defs.splice(end..end, states.chain([duration]));

    finite(&defs, scope);
    defs
}

/// The enum of an entity's states.
fn state_type(context: &Context, entity: EntityId, styles: &WireStyles) -> TypeDef {
    let decl = &context.entities[entity.0];
    let variants = decl.states.iter().map(|state| {
        (Name { text: super::lifecycle::wire_name(state, styles), at: state.name.at }, state.attributes.docs.clone())
    });
    TypeDef {
        name: Name { text: format!("{}State", decl.name), at: decl.name.at },
        docs: format!("The state of a row of `{}`.", decl.name),
        derives: Vec::new(),
        is_public: false,
        rust: None,
        is_rust_integer: false,
        origin: TypeOrigin::Declared,
        kind: TypeKind::Enum(variants.collect()),
        states_of: Some(entity),
    }
}

fn is_text(reference: &TypeRef) -> bool {
    matches!(reference, TypeRef::Named(name) if name.text == "String")
}

/// Checks the range of a newtype of `String`.
fn text_length(decl: &TypeDecl, range: &RangeDecl, scope: &GlobalScope<'_>) -> Option<IntRange> {
    let length = int_range(&decl.name, (&Type::Int, false), *range, scope)?;
    if length.low < 0 || !(1..=MAX_CHARACTERS).contains(&length.high) {
        let message = format!("`{}` cannot have {} to {} characters", decl.name, length.low, length.high);
        let help = format!("let the range begin at 0 or more, and end at 1 to {MAX_CHARACTERS}");
        scope.report(Diagnostic::new(Code::TypeMismatch, range.at, message).help(help));
        return None;
    }
    Some(length)
}

/// Returns true for a reference to the built-in type `Duration`.
fn is_duration(reference: &TypeRef, scope: &GlobalScope<'_>) -> bool {
    matches!(reference, TypeRef::Named(name) if name.text == TypeDef::DURATION && !scope.types.contains(&name.text))
}

fn kind(decl: &TypeDecl, scope: &GlobalScope<'_>, styles: &WireStyles) -> TypeKind {
    let name = &decl.name;
    match &decl.kind {
        TypeDeclKind::External(home) => TypeKind::External(home.clone()),
        TypeDeclKind::Record(decls) => TypeKind::Record(record(decl, decls, scope, styles.record_fields)),
        TypeDeclKind::Newtype(_, Some(RangeDecl { low, high, .. })) if decl.is_rust_integer => {
            TypeKind::Newtype(Type::Int, Limit::Range(IntRange { low: *low, high: *high }))
        }
        TypeDeclKind::Newtype(base, Some(range)) if is_text(base) => {
            TypeKind::Newtype(Type::String, text_length(decl, range, scope).map_or(Limit::None, Limit::Length))
        }
        TypeDeclKind::Newtype(base, range) => newtype(name, base, *range, scope),
        TypeDeclKind::Enum(variants, whole) => {
            check_variants(name, variants, *whole, scope);
            TypeKind::Enum(variants.clone())
        }
    }
}

/// Resolves the fields of a record. In an enum with data, the name of the variant precedes each wire name.
fn record(decl: &TypeDecl, decls: &[FieldDecl], scope: &GlobalScope<'_>, style: WireStyle) -> Vec<Field> {
    if !matches!(decl.origin, TypeOrigin::Enum(_)) {
        return fields(decls, scope, style);
    }
    let qualified = |decl: &FieldDecl| {
        let mut field = field(decl, scope, style)?;
        if let Some((variant, own)) = decl.name.text.split_once('.') {
            let own = FieldDecl { name: Name { text: own.to_owned(), at: decl.name.at }, ..decl.clone() };
            field.wire = format!("{variant}.{}", typed_field(&own, field.ty.clone(), style).wire);
        }
        Some(field)
    };
    distinct(decls, decls.iter().filter_map(qualified).collect(), scope)
}

fn newtype(name: &Name, base: &TypeRef, range: Option<RangeDecl>, scope: &GlobalScope<'_>) -> TypeKind {
    if is_duration(base, scope) {
        scope.duration();
        let range = range.and_then(|range| int_range(name, (&Type::Int, true), range, scope));
        return TypeKind::Newtype(Type::Int, Limit::Duration(range.unwrap_or(DURATIONS)));
    }
    let base = match type_of(base, scope) {
        Some(Type::Named(_) | Type::Ref(_)) => {
            let message = format!("the newtype `{name}` wraps another declared type");
            let problem = Diagnostic::new(Code::TypeMismatch, name.at, message);
            scope.report(problem.help("a newtype wraps `Bool`, `Int`, `String` or `Timestamp`"));
            Type::String
        }
        base => base.unwrap_or(Type::String),
    };
    let range = range.and_then(|range| int_range(name, (&base, false), range, scope));
    TypeKind::Newtype(base, range.map_or(Limit::None, Limit::Range))
}

/// Checks the range of a newtype: its base must be `Int` or `Duration`, and it must not be empty.
fn int_range(
    name: &Name,
    (base, of_durations): (&Type, bool),
    range: RangeDecl,
    scope: &GlobalScope<'_>,
) -> Option<IntRange> {
    let RangeDecl { at, low, high, is_duration } = range;
    let (message, help) = if of_durations && !is_duration {
        (format!("a range of numbers for `{name}`, which wraps a `Duration`"), "give both ends a unit: `1s..=1h`")
    } else if is_duration && !of_durations {
        (format!("a range of durations for `{name}`, which wraps no `Duration`"), "write `Duration in ...`")
    } else if is_duration && low > high {
        ("this range is empty".to_owned(), "the shorter duration comes first")
    } else if *base != Type::Int {
        (
            format!("a range of numbers for `{name}`, which wraps no `Int`"),
            "a range limits an `Int`, or the length of a `String`",
        )
    } else if low < IntRange::INT.low || high > IntRange::INT.high {
        (format!("the range {low}..={high} is wider than `Int`"), "use `u64` itself, without a newtype")
    } else if low > high {
        (format!("the range {low}..={high} is empty"), "the smaller number comes first")
    } else {
        return Some(IntRange { low, high });
    };
    scope.report(Diagnostic::new(Code::TypeMismatch, at, message).help(help));
    None
}

fn check_variants(name: &Name, variants: &[(Name, String)], whole: bool, scope: &GlobalScope<'_>) {
    scope.check_distinct("variant", &mut variants.iter().map(|(name, _)| name));
    for (variant, _) in variants {
        if matches!(variant.text.as_str(), "true" | "false" | "none") {
            let message = format!("`{variant}` is a value of the language, so it cannot be a variant");
            scope.report(Diagnostic::new(Code::ReservedName, variant.at, message).help("choose another name"));
        }
    }
    if variants.is_empty() && whole {
        let message = format!("the enum `{name}` has no variant, so no value of it exists");
        scope.report(Diagnostic::new(Code::Syntax, name.at, message).help("declare a variant"));
    }
}

/// Resolves fields and reports duplicate names and wire names. Fields with an unknown type are omitted.
pub(super) fn fields(decls: &[FieldDecl], scope: &GlobalScope<'_>, style: WireStyle) -> Vec<Field> {
    distinct(decls, decls.iter().filter_map(|decl| field(decl, scope, style)).collect(), scope)
}

/// Does the same as [`fields`] for the parameters of a view, which can be states.
pub(super) fn parameters(decls: &[FieldDecl], scope: &GlobalScope<'_>, style: WireStyle) -> Vec<Field> {
    let parameter = |decl: &FieldDecl| match scope.state_type(&decl.ty) {
        Some(id) => Some(typed_field(decl, Type::Named(id), style)),
        None => field(decl, scope, style),
    };
    distinct(decls, decls.iter().filter_map(parameter).collect(), scope)
}

fn distinct(decls: &[FieldDecl], fields: Vec<Field>, scope: &GlobalScope<'_>) -> Vec<Field> {
    scope.check_distinct("field", &mut decls.iter().map(|decl| &decl.name));
    check_distinct_fields(fields.iter(), scope);
    fields
}

/// Resolves a field. Returns `None` if its type is unknown, and marks its name as unresolved.
pub(super) fn field(decl: &FieldDecl, scope: &GlobalScope<'_>, style: WireStyle) -> Option<Field> {
    let Some(ty) = type_of(&decl.ty, scope) else {
        scope.mark_unresolved(&decl.name);
        return None;
    };
    Some(typed_field(decl, ty, style))
}

fn typed_field(decl: &FieldDecl, ty: Type, style: WireStyle) -> Field {
    let wire = decl.wire.clone().unwrap_or_else(|| style.spell(&decl.name.text));
    let docs = decl.attributes.docs.clone();
    Field { name: decl.name.clone(), ty, optional: decl.optional, wire, docs, column: None }
}

/// Events or errors. `marked` selects the names of the public ones.
pub(super) fn payloads(
    decls: &[PayloadDecl],
    scope: &GlobalScope<'_>,
    style: WireStyle,
    marked: fn(&SealDecl) -> &[String],
) -> Vec<Payload> {
    decls
        .iter()
        .map(|decl| Payload {
            name: decl.name.clone(),
            docs: decl.attributes.docs.clone(),
            derives: decl.attributes.derives.clone(),
            is_public: scope.is_public(&decl.name, marked),
            fields: fields(&decl.fields, scope, style),
            is_internal: decl.is_internal,
            is_unordered: decl.is_unordered,
        })
        .collect()
}

pub(super) fn type_of(reference: &TypeRef, scope: &GlobalScope<'_>) -> Option<Type> {
    let name = match reference {
        TypeRef::List(element) => return Some(Type::List(Box::new(type_of(element, scope)?))),
        TypeRef::Set(element) => return Some(Type::Set(Box::new(type_of(element, scope)?))),
        TypeRef::Ref(entity) => return scope.find("entity", entity, &scope.entities).map(Type::Ref),
        TypeRef::Named(name) => name,
    };
    if let Some((_, base)) = BASES.iter().find(|(base, _)| *base == name.text) {
        return Some(base.clone());
    }
    if let Some((id, declared)) = scope.types.get(&name.text) {
        scope.add_reference(name, *declared);
        return Some(Type::Named(*id));
    }
    if is_duration(reference, scope) {
        return Some(Type::Named(scope.duration()));
    }
    if scope.entity_of_states(name).is_some() && !scope.is_poisoned(&name.text) {
        let problem =
            Diagnostic::new(Code::UnknownName, name.at, format!("only a parameter of a view can be a `{name}`"));
        scope.report(problem.help("declare an enum, or one command for each move"));
        return None;
    }
    // The type of another language is read as the one that stands for it, so that its uses are checked as well.
    if let Some(advice) = foreign_words::base_type(&name.text).filter(|_| !scope.is_poisoned(&name.text))
        && let Some((right, base)) = BASES.iter().find(|(base, _)| Some(*base) == advice.replacement)
    {
        let problem = Diagnostic::new(Code::UnknownName, name.at, format!("no type is called `{name}`"));
        scope.report(problem.help(advice.help).replacing(Some(right)));
        return Some(base.clone());
    }
    let bases = BASES.iter().map(|(base, _)| *base);
    scope.report_unknown("type", name, &mut scope.types.names().chain(bases));
    None
}

/// Reports sets whose elements are not single values.
pub(super) fn check_sets(system: &System, scope: &GlobalScope<'_>) {
    let check = |name: &Name, mut ty: &Type| {
        while let Type::List(item) = ty {
            ty = item;
        }
        let Type::Set(item) = ty else { return };
        let is_base = matches!(system.underlying_type(item), Type::Bool | Type::Int | Type::String | Type::Timestamp);
        if !is_base && !matches!(system.underlying_kind(item), Some(TypeKind::Enum(_))) {
            let problem = Diagnostic::new(
                Code::TypeMismatch,
                name.at,
                format!("the elements of the set `{name}` cannot be compared"),
            );
            scope.report(problem.help("keep records, lists and JSON values in a `List`"));
        }
    };
    let check_all = |fields: &[Field]| fields.iter().for_each(|field| check(&field.name, &field.ty));

    for def in &system.types {
        match &def.kind {
            TypeKind::Newtype(base, _) => check(&def.name, base),
            TypeKind::Record(fields) => check_all(fields),
            TypeKind::Enum(_) | TypeKind::External(_) => {}
        }
    }
    for entity in &system.entities {
        check(&entity.key.name, &entity.key.ty);
        check_all(&entity.fields);
    }
    system.commands.iter().for_each(|command| check_all(&command.inputs));
    system.events.iter().chain(&system.errors).for_each(|payload| check_all(&payload.fields));
}

/// Reports types that contain themselves, or that are nested too deep, except through a list. Uses an explicit stack.
fn finite(defs: &[TypeDef], scope: &GlobalScope<'_>) {
    let parts: Vec<Vec<usize>> = defs.iter().map(parts).collect();
    let mut depth: Vec<Option<usize>> = vec![None; defs.len()];
    let mut is_open = vec![false; defs.len()];
    for start in 0..defs.len() {
        // Types reached from an earlier one have been checked already.
        let mut path = if depth[start].is_none() { vec![(start, 0)] } else { Vec::new() };
        while let Some((current, next)) = path.last_mut() {
            let current = *current;
            is_open[current] = true;
            let Some(&child) = parts[current].get(*next) else {
                let deepest = parts[current].iter().filter_map(|child| depth[*child]).max();
                depth[current] = Some(deepest.map_or(0, |deepest| deepest + 1));
                is_open[current] = false;
                path.pop();
                continue;
            };
            *next += 1;
            if is_open[child] {
                report_cycle(&defs[child].name, scope);
            } else if depth[child].is_none() {
                path.push((child, 0));
            }
        }
        if depth[start] == Some(MAX_NESTING) {
            let message = format!("values of `{}` are nested more than {MAX_NESTING} deep", defs[start].name);
            scope.report(Diagnostic::new(Code::NestingTooDeep, defs[start].name.at, message));
        }
    }
}

fn report_cycle(name: &Name, scope: &GlobalScope<'_>) {
    let message = format!("`{name}` contains itself");
    let problem = Diagnostic::new(Code::RecursiveType, name.at, message);
    scope.report(problem.help("put a `List` in between"));
}

/// The declared types that every value of this type contains.
fn parts(def: &TypeDef) -> Vec<usize> {
    let fields = match &def.kind {
        TypeKind::Record(fields) => fields.as_slice(),
        _ => &[],
    };
    let named = fields.iter().filter_map(|field| match &field.ty {
        Type::Named(id) => Some(id.0),
        _ => None,
    });
    named.collect()
}
