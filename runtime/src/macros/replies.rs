//! `Outcome` and `Reply`.

/// Implements the methods of `Outcome`, and `Eq`. Each outcome is given as its variant, its command, its name, and
/// `true` if it rejects.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_outcomes {
    ($outcomes:ident: $($outcome:ident $command:literal $name:literal $rejects:literal,)*) => {
        #[automatically_derived]
        impl ::core::cmp::Eq for $outcomes {}

        impl $outcomes {
            /// All outcomes in declared order.
            pub const ALL: &'static [Self] = &[$(Self::$outcome),*];

            /// Finds an outcome by the name of its command and its own name on the wire.
            #[must_use]
            pub fn named(
                command: &::core::primitive::str,
                name: &::core::primitive::str,
            ) -> ::core::option::Option<Self> {
                $crate::__private::find(Self::ALL, |outcome| outcome.command() == command && outcome.name() == name)
            }

            /// Returns the name of the command.
            #[must_use]
            pub const fn command(self) -> &'static ::core::primitive::str {
                match self { $(Self::$outcome => $command,)* }
            }

            /// Returns the name on the wire, which is unique within the command.
            #[must_use]
            pub const fn name(self) -> &'static ::core::primitive::str {
                match self { $(Self::$outcome => $name,)* }
            }

            /// Returns `true` if the outcome reports an error and changes nothing.
            #[must_use]
            pub const fn is_rejection(self) -> ::core::primitive::bool {
                match self { $(Self::$outcome => $rejects,)* }
            }
        }
    };
}

/// Defines `Reply`, which contains the `Outcome`, `Event` and `Error` of the same expansion.
///
/// `more_events RowKey` adds that field. Without it, programs can write a `Reply` with three fields.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_reply {
    ($reply:ident<$outcomes:ident, $events:ident, $errors:ident> $($more:ident $key:ident)?) => {
        /// The result of a command: exactly one outcome, with its event or error.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq, ::core::hash::Hash)]
        #[must_use]
        pub struct $reply {
            /// The outcome.
            pub outcome: $outcomes,
            /// The first event of the addressed row, if the outcome has one.
            pub event: ::core::option::Option<$events>,
            /// The reported error, if the outcome rejects.
            pub error: ::core::option::Option<$errors>,
            $(
                /// The other events of the addressed row, then those of each `also`, in the order of the rows' keys.
                pub $more: $crate::__private::Vec<$crate::RowEvent<$key, $events>>,
            )?
        }

        #[automatically_derived]
        impl ::core::cmp::Eq for $reply {}

        impl $reply {
            #[inline]
            const fn accepted(outcome: $outcomes, event: ::core::option::Option<$events>) -> Self {
                Self { outcome, event, error: ::core::option::Option::None, $($more: $crate::__private::Vec::new())? }
            }

            #[inline]
            const fn rejected(outcome: $outcomes, error: $errors) -> Self {
                let error = ::core::option::Option::Some(error);
                Self { outcome, event: ::core::option::Option::None, error, $($more: $crate::__private::Vec::new())? }
            }

            $(
                /// Iterates over all events in order, each with its row. `None` is the row that the command addressed.
                pub fn events(&self) -> impl ::core::iter::Iterator<Item = (::core::option::Option<&$key>, &$events)> {
                    $crate::__private::all_events(self.event.as_ref(), &self.$more)
                }

                fn with_event(mut self, row: ::core::option::Option<$key>, event: impl ::core::convert::Into<$events>) -> Self {
                    self.$more.push($crate::RowEvent { row, event: event.into() });
                    self
                }
            )?
        }

        #[automatically_derived]
        impl $crate::__private::Serialize for $reply {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                let present = [true, true, self.event.is_some(), self.error.is_some(), $(!self.$more.is_empty())?];
                let mut fields = $crate::__private::begin_struct(serializer, "Reply", &present)?;
                fields.required("command", self.outcome.command())?;
                fields.required("outcome", self.outcome.name())?;
                fields.optional("event", &self.event)?;
                fields.optional("error", &self.error)?;
                $(fields.optional(::core::stringify!($more), &(!self.$more.is_empty()).then_some(&self.$more))?;)?
                fields.end()
            }
        }

        #[automatically_derived]
        impl $crate::__private::Record for $reply {
            const KEYS: &'static [&'static ::core::primitive::str] =
                &["command", "outcome", "event", "error", $(::core::stringify!($more))?];
            const SHAPES: $crate::__private::Shapes = &[
                <$crate::__private::String as $crate::wire::Decode>::shape,
                <$crate::__private::String as $crate::wire::Decode>::shape,
                <$events as $crate::wire::Decode>::shape,
                <$errors as $crate::wire::Decode>::shape,
                $(<$crate::__private::Vec<$crate::RowEvent<$key, $events>> as $crate::wire::Decode>::shape)?
            ];

            fn from_fields_unchecked<Source: $crate::__private::FieldSource>(
                fields: &mut Source,
            ) -> ::core::result::Result<Self, Source::Error> {
                let command: $crate::__private::String = fields.required("command")?;
                let name: $crate::__private::String = fields.required("outcome")?;
                let ::core::option::Option::Some(outcome) = $outcomes::named(&command, &name) else {
                    return ::core::result::Result::Err($crate::__private::no_outcome(&command, &name).into());
                };
                let event = fields.optional("event")?;
                let error = fields.optional("error")?;
                $(let $more = fields.optional(::core::stringify!($more))?.unwrap_or_default();)?
                ::core::result::Result::Ok(Self { outcome, event, error, $($more)? })
            }
        }

        $crate::__selvedge_deserialize! { $reply }
    };
}

/// Implements the wire form of `RowKey`, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_row_key {
    ($row_key:ident: $($index:literal $variant:ident $name:literal $key:ty,)*) => {
        #[automatically_derived]
        impl $crate::__private::Serialize for $row_key {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                match self {
                    $(Self::$variant(key) => $crate::__private::encode_variant(serializer, "RowKey", $index, $name, key),)*
                }
            }
        }

        $crate::__selvedge_tagged_enum_form! {
            $row_key { $($name $key),* }
            |index, data| match index {
                $($index => data.decode().map(Self::$variant),)*
                _ => $crate::__private::no_variant(index),
            }
        }
    };
}

/// Implements `From<typed outcome> for Reply`.
///
/// Each variant is given with the name of its event, if it has one, and its variant of `Outcome`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_reply_from {
    (
        $reply:ident<$outcomes:ident, $events:ident>
        $($typed:ident)::+ $(<$($generic:ident),+>)? { $($variant:ident $($event:ident $of:ident)? => $outcome:ident,)* }
    ) => {
        #[automatically_derived]
        impl $(<$($generic),+>)? ::core::convert::From<$($typed)::+ $(<$($generic),+>)?> for $reply {
            #[inline]
            fn from(outcome: $($typed)::+ $(<$($generic),+>)?) -> Self {
                use self::$($typed)::+ as Typed;
                match outcome {
                    $(Typed::$variant { $($event,)? .. } => {
                        let event = ::core::option::Option::<$events>::None;
                        $(let event = event.or(::core::option::Option::Some($events::$of($event)));)?
                        Self::accepted($outcomes::$outcome, event)
                    })*
                }
            }
        }
    };
}
