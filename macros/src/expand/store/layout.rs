//! `impl Persistent`: the tables, and the rows that each command reads, as one constant.

use crate::expand::commands::touched_rows::is_multi_row;
use crate::expand::scope::Scope;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Due, EntityId, Literal, Slot, SqlType, System, TypeKind};
use selvedge_spec::storage::{self, ReadValue, RowRead, Spelling, StoredColumn};

/// `impl Persistent for LoomAgents`.
pub(super) fn expand_layout(store: &Ident, scope: &Scope<'_>) -> TokenStream {
    let (krate, system) = (scope.krate(), scope.system);
    let version = system.version.as_deref().unwrap_or_default();
    let tables = (0..system.entities.len()).map(|index| expand_table(EntityId(index), system));
    let commands = system.commands.iter().map(|command| expand_footprint(command, system));
    let timers = expand_timers(scope);
    let consumers = expand_consumers(scope);
    let unordered = expand_unordered_events(system);
    let totals = super::totals::expand_totals(scope);
    let rows_unlike = expand_rows_unlike(scope);
    quote! {
        #[automatically_derived]
        impl #krate::storage::Persistent for #store {
            const LAYOUT: &'static #krate::storage::StorageLayout = {
                use #krate::storage as s;
                &s::StorageLayout { version: #version, tables: &[#(#tables),*], commands: &[#(#commands),*] }
            };
            #timers
            #consumers
            #unordered
            #totals
            #rows_unlike
        }
    }
}

/// `fn rows_unlike`, if a command can read more rows than it changes. It is inline, so only a crate that calls it compiles it.
fn expand_rows_unlike(scope: &Scope<'_>) -> Option<TokenStream> {
    if !scope.system.commands.iter().any(is_multi_row) {
        return None;
    }

    let private = scope.private();
    let entities = scope.system.entities.iter().map(|entity| {
        let name = entity.name.as_str();
        let rows = scope.rows_field(entity);
        quote!(for row in #private::unlike(&self.#rows, &other.#rows) { rows.push((#name, #private::encode(row))); })
    });
    Some(quote! {
        #[inline]
        fn rows_unlike(&self, other: &Self) -> #private::Vec<(&'static ::core::primitive::str, #private::Value)> {
            let mut rows = #private::Vec::new();
            #(#entities)*
            rows
        }
    })
}

/// `fn unordered_events`, if there are any.
fn expand_unordered_events(system: &System) -> Option<TokenStream> {
    let names: Vec<_> = system.events.iter().filter(|it| it.is_unordered).map(|it| it.name.as_str()).collect();
    (!names.is_empty()).then(|| {
        quote! {
            fn unordered_events() -> &'static [&'static ::core::primitive::str] {
                &[#(#names),*]
            }
        }
    })
}

/// `const CONSUMERS`, if a command comes from an event of the service.
fn expand_consumers(scope: &Scope<'_>) -> Option<TokenStream> {
    let krate = scope.krate();
    let whole = scope.system.as_declared();
    let consumers = whole.commands.iter().enumerate().filter_map(|(index, command)| {
        command.from.as_ref()?.event.filter(|event| event.0 < scope.system.events.len())?;
        let name = command.name.as_str();
        let is_own = index < scope.system.commands.len();
        let delay = match whole.bounds.iter().filter_map(|bound| bound.delay[index]).max().map(i64::unsigned_abs) {
            // Without time, no verdict rests on a delay.
            Some(millis) if whole.uses_time() => quote!(Some(::core::time::Duration::from_millis(#millis))),
            _ => quote!(None),
        };
        Some(quote! {
            #krate::__private::Consumer { command: #name, is_own: #is_own, delay: ::core::option::Option::#delay }
        })
    });
    let consumers: Vec<_> = consumers.collect();
    (!consumers.is_empty())
        .then(|| quote!(const CONSUMERS: &'static [#krate::__private::Consumer] = &[#(#consumers),*];))
}

/// `const TIMERS`, if a command has `due`.
fn expand_timers(scope: &Scope<'_>) -> Option<TokenStream> {
    let krate = scope.krate();
    let views = scope.system.commands.iter().filter_map(|command| {
        let name = storage::timer_view(scope.system, command)?;
        let input = &command.inputs[command.key_input].wire;
        let table = command.entity.0;
        let not_due = &command.outcomes[Due::NOT_DUE.0].wire;
        let command = command.name.as_str();
        Some(quote! {
            #krate::storage::TimerView { name: #name, command: #command, input: #input, table: #table, not_due: #not_due }
        })
    });
    let views: Vec<_> = views.collect();
    (!views.is_empty()).then(|| quote!(const TIMERS: &'static [#krate::storage::TimerView] = &[#(#views),*];))
}

fn expand_table(id: EntityId, system: &System) -> TokenStream {
    let entity = system.entity(id);
    let columns = storage::columns(system, entity);
    let columns = columns.iter().map(expand_column);
    let moves = storage::moves(entity).into_iter().map(|(from, to)| quote!((#from, #to)));
    let fingerprint = storage::fingerprint(system, id);
    let (name, entity) = (storage::table_name(entity), entity.name.as_str());
    quote! {
        s::Table {
            entity: #entity,
            name: #name,
            columns: &[#(#columns),*],
            moves: &[#(#moves),*],
            fingerprint: #fingerprint,
        }
    }
}

fn expand_column(column: &StoredColumn) -> TokenStream {
    let StoredColumn { name, wire, ty, sql_type, spellings, parts } = column;
    let mapping = if !parts.is_empty() {
        let parts = parts.iter().map(expand_column);
        quote!(Parts(&[#(#parts),*]))
    } else if sql_type.is_some() || spellings.iter().any(|it| it.stored != it.wire) {
        let sql_type = expand_sql_type(sql_type.as_ref().unwrap_or(&SqlType::Text));
        let spellings = spellings.iter().map(|Spelling { wire, stored, .. }| quote!((#wire, #stored)));
        quote!(Typed(s::SqlType::#sql_type, &[#(#spellings),*]))
    } else {
        quote!(Plain)
    };
    let ty = variant(ty);
    quote!(s::Column { name: #name, wire: #wire, ty: s::ColumnType::#ty, mapping: s::Mapping::#mapping })
}

fn expand_sql_type(ty: &SqlType) -> TokenStream {
    match ty {
        SqlType::Integer(bits) => quote!(Integer(#bits)),
        SqlType::Text => quote!(Text),
        SqlType::Varchar(length) => {
            let length = length.unwrap_or(0);
            quote!(Varchar(#length))
        }
        SqlType::Uuid => quote!(Uuid),
        SqlType::Enum(name) => quote!(Enum(#name)),
        SqlType::Timestamp(digits) => quote!(Timestamp(#digits)),
        SqlType::Timestamptz(digits) => quote!(Timestamptz(#digits)),
        SqlType::Numeric(precision, scale) => quote!(Numeric(#precision, #scale)),
        SqlType::Date => quote!(Date),
    }
}

fn expand_footprint(command: &Command, system: &System) -> TokenStream {
    let (name, reads) = (command.name.as_str(), storage::reads(system, command));
    let isolation = variant(&storage::isolation(&reads));
    let reads = reads.iter().map(|read| expand_read(read, system));
    quote!(s::Footprint { command: #name, isolation: s::Isolation::#isolation, reads: &[#(#reads),*] })
}

fn expand_read(read: &RowRead, system: &System) -> TokenStream {
    let (table, may_change) = (read.entity.0, read.may_change);
    let states = read.states.iter().map(|state| system.entity(read.entity).state(*state).wire.as_str());
    let equal = read.filter.as_ref().map(|(slot, value)| {
        let column = column_index(*slot);
        let term = expand_term(value, system);
        quote!(Equal(#column, #term))
    });
    let filter = equal.unwrap_or_else(|| quote!(All));
    quote!(s::TableRead { table: #table, filter: s::RowFilter::#filter, states: &[#(#states),*], may_change: #may_change })
}

pub(super) fn column_index(slot: Slot) -> usize {
    match slot {
        Slot::Key => 0,
        Slot::State => 1,
        Slot::Field(id) => id.0 + 2,
    }
}

pub(super) fn expand_term(value: &ReadValue, system: &System) -> TokenStream {
    match value {
        ReadValue::Input(path) => quote!(s::Term::Input(&[#(#path),*])),
        ReadValue::Row(read, path) => quote!(s::Term::Row(#read, &[#(#path),*])),
        ReadValue::Constant(literal) => expand_constant(literal, system),
        ReadValue::Computed(operation, left, right) => {
            let (symbol, left, right) = (operation.symbol(), expand_term(left, system), expand_term(right, system));
            quote!(s::Term::Computed(#symbol, &#left, &#right))
        }
        ReadValue::Record(fields) => {
            let names = fields.iter().map(|(name, _)| name);
            let terms = fields.iter().map(|(_, value)| expand_term(value, system));
            quote!(s::Term::Record(&[#((#names, #terms)),*]))
        }
    }
}

fn expand_constant(literal: &Literal, system: &System) -> TokenStream {
    match literal {
        Literal::Bool(value) => quote!(s::Term::Bool(#value)),
        Literal::Int(value) => quote!(s::Term::Int(#value)),
        Literal::Text(text) | Literal::Timestamp(text) => quote!(s::Term::Text(#text)),
        Literal::Newtype(_, base) => expand_constant(base, system),
        Literal::Variant(id, index) if let TypeKind::Enum(variants) = &system.type_def(*id).kind => {
            let name = variants[*index].0.as_str();
            quote!(s::Term::Text(#name))
        }
        _ => unreachable!("only bounds contain records, lists and JSON values"),
    }
}

/// The variant of the runtime's enum that has the name of this one.
pub(super) fn variant(value: &dyn std::fmt::Debug) -> Ident {
    format_ident!("{}", format!("{value:?}"))
}
