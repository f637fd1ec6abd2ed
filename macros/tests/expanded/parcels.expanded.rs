// The expansion of parcels.rs by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

#[allow(
    dead_code,
    private_interfaces,
    unreachable_pub,
    unused_imports,
    clippy::wildcard_imports
)]
mod __lifecycle {
    /// The declared newtype `ParcelId`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct ParcelId(pub(super) ::selvedge::__private::String);
    impl ParcelId {
        /// Wraps a string.
        #[must_use]
        pub fn new(
            value: impl ::core::convert::Into<::selvedge::__private::String>,
        ) -> Self {
            Self(::core::convert::Into::into(value))
        }
        /// Borrows the string.
        #[must_use]
        pub fn as_str(&self) -> &::core::primitive::str {
            self.0.as_str()
        }
        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> ::selvedge::__private::String {
            self.0
        }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for ParcelId {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        ParcelId(::selvedge::__private::String)
    }
    /// An integer from 1 to 30000.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct Grams(::core::primitive::i64);
    impl Grams {
        /// The smallest value.
        pub const MIN: Self = Self(1);
        /// The largest value.
        pub const MAX: Self = Self(30000);
        /// Wraps an integer.
        ///
        /// # Errors
        /// If the integer is outside the range.
        pub const fn new(
            value: ::core::primitive::i64,
        ) -> ::core::result::Result<Self, ::selvedge::OutOfRange> {
            match ::selvedge::OutOfRange::check("Grams", value, 1, 30000) {
                ::core::option::Option::None => ::core::result::Result::Ok(Self(value)),
                ::core::option::Option::Some(error) => ::core::result::Result::Err(error),
            }
        }
        /// Returns the integer.
        #[must_use]
        pub const fn get(&self) -> ::core::primitive::i64 {
            self.0
        }
        /// Unwraps the integer.
        #[must_use]
        pub const fn into_inner(self) -> ::core::primitive::i64 {
            self.0
        }
    }
    ::selvedge::__private::ranged_int! {
        Grams
    }
    /// The input of the command `Pack`. Its outcomes are `packed` and `already_packed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Pack {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `weight` on the wire.
        pub weight: Grams,
    }
    ::selvedge::__private::record! {
        Pack { required id "id" ParcelId, required weight "weight" Grams, }
    }
    /// The input of the command `Ship`. Its outcomes are `unknown`, `shipped` and `wrong_state`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Ship {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `courier` on the wire.
        pub courier: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        Ship { required id "id" ParcelId, required courier
        "courier"::selvedge::__private::String, }
    }
    /// The input of the command `Deliver`. Its outcomes are `unknown`, `wrong_state`, `delivered` and `wrong_courier`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Deliver {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `courier` on the wire.
        pub courier: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        Deliver { required id "id" ParcelId, required courier
        "courier"::selvedge::__private::String, }
    }
    /// The input of the command `Discard`. Its outcomes are `unknown`, `wrong_state` and `discarded`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Discard {
        /// `id` on the wire.
        pub id: ParcelId,
    }
    ::selvedge::__private::record! {
        Discard { required id "id" ParcelId, }
    }
    /// The event `ParcelPacked`, emitted by `Pack.packed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ParcelPacked {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `weight` on the wire.
        pub weight: Grams,
    }
    ::selvedge::__private::record! {
        ParcelPacked { required id "id" ParcelId, required weight "weight" Grams, }
    }
    /// The event `ParcelShipped`, emitted by `Ship.shipped`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ParcelShipped {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `courier` on the wire.
        pub courier: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        ParcelShipped { required id "id" ParcelId, required courier
        "courier"::selvedge::__private::String, }
    }
    /// The event `ParcelDelivered`, emitted by `Deliver.delivered`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ParcelDelivered {
        /// `id` on the wire.
        pub id: ParcelId,
    }
    ::selvedge::__private::record! {
        ParcelDelivered { required id "id" ParcelId, }
    }
    /// The event `ParcelDiscarded`, emitted by `Discard.discarded`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ParcelDiscarded {
        /// `id` on the wire.
        pub id: ParcelId,
    }
    ::selvedge::__private::record! {
        ParcelDiscarded { required id "id" ParcelId, }
    }
    /// The error `UnknownParcel`, reported by `Ship.unknown`, `Deliver.unknown` and `Discard.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct UnknownParcel {
        /// `id` on the wire.
        pub id: ParcelId,
    }
    ::selvedge::__private::record! {
        UnknownParcel { required id "id" ParcelId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for UnknownParcel {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "unknown parcel",
            )?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for UnknownParcel {}
    /// The error `WrongState`, reported by `Ship.wrong_state`, `Deliver.wrong_state` and `Discard.wrong_state`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct WrongState {
        /// `id` on the wire.
        pub id: ParcelId,
    }
    ::selvedge::__private::record! {
        WrongState { required id "id" ParcelId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for WrongState {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "wrong state",
            )?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for WrongState {}
    /// The error `WrongCourier`, reported by `Deliver.wrong_courier`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct WrongCourier {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `courier` on the wire.
        pub courier: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        WrongCourier { required id "id" ParcelId, required courier
        "courier"::selvedge::__private::String, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for WrongCourier {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "wrong courier",
            )?;
            message.field("id", &self.id)?;
            message.field("courier", &self.courier)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for WrongCourier {}
    /// The state of a `Parcel`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum ParcelState {
        /// `Packed`
        Packed,
        /// `Shipped`
        Shipped,
        /// `Delivered`
        Delivered,
    }
    ::selvedge::__private::unit_enum! {
        ParcelState { Packed "Packed", Shipped "Shipped", Delivered "Delivered", }
    }
    /// An event of `shop.parcels`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Event {
        /// `ParcelPacked`
        ParcelPacked(ParcelPacked),
        /// `ParcelShipped`
        ParcelShipped(ParcelShipped),
        /// `ParcelDelivered`
        ParcelDelivered(ParcelDelivered),
        /// `ParcelDiscarded`
        ParcelDiscarded(ParcelDiscarded),
    }
    ::selvedge::__private::tagged_enum! {
        Event { 0 ParcelPacked(ParcelPacked) "ParcelPacked", 1
        ParcelShipped(ParcelShipped) "ParcelShipped", 2 ParcelDelivered(ParcelDelivered)
        "ParcelDelivered", else 3 ParcelDiscarded(ParcelDiscarded) "ParcelDiscarded" }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Pack {
        fn answer_packed(self) -> (ParcelRow, ParcelPacked) {
            let event = ParcelPacked {
                id: ::core::clone::Clone::clone(&self.id),
                weight: self.weight,
            };
            let row = ParcelRow {
                id: self.id,
                weight: self.weight,
                courier: ::core::option::Option::None,
                state: ParcelState::Packed,
            };
            (row, event)
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Ship {
        #[inline]
        fn answer_unknown(self) -> UnknownParcel {
            UnknownParcel { id: self.id }
        }
        #[inline]
        fn answer_shipped(self, row: &mut ParcelRow) -> ParcelShipped {
            let event = ParcelShipped {
                id: self.id,
                courier: ::core::clone::Clone::clone(&self.courier),
            };
            row.courier = ::core::option::Option::Some(self.courier);
            row.state = ParcelState::Shipped;
            event
        }
        #[inline]
        fn answer_wrong_state(self) -> WrongState {
            WrongState { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Deliver {
        #[inline]
        fn answer_unknown(self) -> UnknownParcel {
            UnknownParcel { id: self.id }
        }
        #[inline]
        fn answer_wrong_state(self) -> WrongState {
            WrongState { id: self.id }
        }
        #[inline]
        fn answer_delivered(self, row: &mut ParcelRow) -> ParcelDelivered {
            let event = ParcelDelivered { id: self.id };
            row.state = ParcelState::Delivered;
            event
        }
        #[inline]
        fn answer_wrong_courier(self) -> WrongCourier {
            WrongCourier {
                id: self.id,
                courier: self.courier,
            }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Discard {
        #[inline]
        fn answer_unknown(self) -> UnknownParcel {
            UnknownParcel { id: self.id }
        }
        #[inline]
        fn answer_wrong_state(self) -> WrongState {
            WrongState { id: self.id }
        }
        #[inline]
        fn answer_discarded(self) -> ParcelDiscarded {
            ParcelDiscarded { id: self.id }
        }
    }
    /// The stored data of a `Parcel`.
    ///
    /// Decoding a row is loading: it verifies the types of the fields, what the declaration implies for each single field in the state, and the rules about this row alone.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ParcelRow {
        id: ParcelId,
        weight: Grams,
        courier: ::core::option::Option<::selvedge::__private::String>,
        state: ParcelState,
    }
    impl ParcelRow {
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> &ParcelId {
            &self.id
        }
        /// `weight` on the wire.
        #[must_use]
        pub fn weight(&self) -> Grams {
            self.weight
        }
        /// `courier` on the wire; may be absent.
        #[must_use]
        pub fn courier(&self) -> ::core::option::Option<&::selvedge::__private::String> {
            self.courier.as_ref()
        }
        /// Returns the state of the row.
        #[must_use]
        pub const fn state(&self) -> ParcelState {
            self.state
        }
        /// Checks that the row has what the declaration proves for every row in the state.
        fn satisfies(
            &self,
            state: ParcelState,
        ) -> ::core::result::Result<(), ::selvedge::Unmet> {
            ::selvedge::__private::ensure(
                !::core::matches!(state, ParcelState::Packed) || self.courier.is_none(),
                state.name(),
                "courier",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(state, ParcelState::Packed) || self.courier.is_some(),
                state.name(),
                "courier",
                "must be present",
            )?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::selvedge::__private::Keyed for ParcelRow {
        type Key = ParcelId;
        fn key(&self) -> &Self::Key {
            &self.id
        }
    }
    ::selvedge::__private::record! {
        ParcelRow satisfies state { required id "id" ParcelId, required weight "weight"
        Grams, optional courier "courier"::selvedge::__private::String, required state
        "state" ParcelState, }
    }
    /// A `Parcel` in the state `S`. It owns its row; [`ParcelMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | no row | `Pack` | `absent` | `Packed` |
    /// | `Packed`, `Shipped`, `Delivered` | `Pack` | `otherwise` | the same state |
    /// | `Packed` | `Ship` | `self in {Packed}` | `Shipped` |
    /// | `Shipped` | `Deliver` | `self.courier is some && self.courier == input.courier` | `Delivered` |
    /// | `Packed`, `Delivered` | `Discard` | `otherwise` | no row |
    ///
    /// A guard applies only where no earlier one of its command holds.
    #[must_use = "a command that returns it has changed its state"]
    pub struct Parcel<S, R = ::selvedge::__private::Box<ParcelRow>> {
        row: R,
        state: ::core::marker::PhantomData<S>,
    }
    /// A `Parcel` in the state `S`, borrowed from its store.
    pub type ParcelMut<'a, S> = Parcel<S, &'a mut ParcelRow>;
    impl<S, R: ::selvedge::Hold<ParcelRow>> Parcel<S, R> {
        #[inline]
        const fn of(row: R) -> Self {
            Self {
                row,
                state: ::core::marker::PhantomData,
            }
        }
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> &ParcelId {
            &self.row.id
        }
        /// `weight` on the wire.
        #[must_use]
        pub fn weight(&self) -> Grams {
            self.row.weight
        }
        /// Borrows the stored data.
        #[must_use]
        pub fn row(&self) -> &ParcelRow {
            &self.row
        }
        /// Converts to the enum over all states.
        pub fn into_any(self) -> AnyParcel<R> {
            AnyParcel::of(self.row)
        }
    }
    ::selvedge::__private::typed_row! {
        Parcel < ParcelRow, AnyParcel, State > Clone
    }
    /// A `Parcel` in any state. It owns its row; [`AnyParcelMut`] borrows the row from a store.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    #[must_use]
    pub enum AnyParcel<R = ::selvedge::__private::Box<ParcelRow>> {
        /// A row in `Packed`.
        Packed(Parcel<Packed, R>),
        /// A row in `Shipped`.
        Shipped(Parcel<Shipped, R>),
        /// A row in `Delivered`.
        Delivered(Parcel<Delivered, R>),
    }
    /// A `Parcel` in any state, borrowed from its store.
    pub type AnyParcelMut<'a> = AnyParcel<&'a mut ParcelRow>;
    ::selvedge::__private::any_state! {
        pub AnyParcel < Parcel, ParcelRow, ParcelState > pub id : & ParcelId { Packed
        Packed, Shipped Shipped, Delivered Delivered, }
    }
    ::selvedge::__private::typed_row! {
        @ stored Parcel < ParcelRow, AnyParcel >
    }
    ::selvedge::__private::typed_row! {
        @ boxed ParcelRow, AnyParcel
    }
    ::selvedge::__private::typed_row! {
        @ wire Parcel < ParcelRow, AnyParcel, State >
    }
    /// A state of `Parcel` as a type. Sealed.
    pub trait State: __sealed::State {
        /// The state as a value.
        const STATE: ParcelState;
    }
    /// The state `Packed` of `Parcel` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Packed;
    #[automatically_derived]
    impl ::core::cmp::Eq for Packed {}
    impl State for Packed {
        const STATE: ParcelState = ParcelState::Packed;
    }
    /// The state `Shipped` of `Parcel` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Shipped;
    #[automatically_derived]
    impl ::core::cmp::Eq for Shipped {}
    impl State for Shipped {
        const STATE: ParcelState = ParcelState::Shipped;
    }
    /// The final state `Delivered` of `Parcel` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Delivered;
    #[automatically_derived]
    impl ::core::cmp::Eq for Delivered {}
    impl State for Delivered {
        const STATE: ParcelState = ParcelState::Delivered;
    }
    #[doc(hidden)]
    mod __sealed {
        pub trait State {}
        impl State for super::Packed {}
        impl State for super::Shipped {}
        impl State for super::Delivered {}
    }
    /// The outcomes of commands in the state `Packed`.
    pub mod packed {
        /// The accepting outcomes of `Pack` in `Packed`, `Shipped` and `Delivered`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum PackOutcome<S, R = ::selvedge::__private::Box<super::ParcelRow>> {
            /// `already_packed`: changes nothing.
            AlreadyPacked {
                /// The row after the command.
                parcel: super::Parcel<S, R>,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for PackOutcome<S, R> {}
        /// The accepting outcomes of `Ship` in `Packed`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ShipOutcome<R = ::selvedge::__private::Box<super::ParcelRow>> {
            /// `shipped`: moves to `Shipped` (`ship`).
            Shipped {
                /// The row after the command.
                parcel: super::Parcel<super::Shipped, R>,
                /// The emitted event.
                event: super::ParcelShipped,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for ShipOutcome<R> {}
        /// The accepting outcomes of `Discard` in `Packed` and `Delivered`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum DiscardOutcome {
            /// `discarded`: deletes the row.
            Discarded {
                /// The emitted event.
                event: super::ParcelDiscarded,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for DiscardOutcome {}
    }
    /// The outcomes of commands in the state `Shipped`.
    pub mod shipped {
        pub use super::packed::PackOutcome;
        /// The accepting outcomes of `Deliver` in `Shipped`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum DeliverOutcome<R = ::selvedge::__private::Box<super::ParcelRow>> {
            /// `delivered`: moves to `Delivered` (`deliver`).
            Delivered {
                /// The row after the command.
                parcel: super::Parcel<super::Delivered, R>,
                /// The emitted event.
                event: super::ParcelDelivered,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for DeliverOutcome<R> {}
    }
    /// The outcomes of commands in the state `Delivered`.
    pub mod delivered {
        pub use super::packed::PackOutcome;
        pub use super::packed::DiscardOutcome;
    }
    /// Commands and their outcomes if there is no `Parcel` with the key.
    pub mod absent {
        /// The accepting outcomes of `Pack` if there is no row.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum PackOutcome {
            /// `packed`: creates the `Parcel`.
            Packed {
                /// The row after the command.
                parcel: super::Parcel<super::Packed>,
                /// The emitted event.
                event: super::ParcelPacked,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for PackOutcome {}
        /// Executes `Pack` if there is no row. The first outcome whose guard holds gives the result:
        ///
        /// - `packed`, `absent`: `Packed`
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn pack(input: super::Pack) -> PackOutcome {
            {
                let (row, event) = input.answer_packed();
                PackOutcome::Packed {
                    parcel: super::Parcel::of(::selvedge::__private::Box::new(row)),
                    event,
                }
            }
        }
    }
    /// A state in which `Pack` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Pack` is not a legal command in state `{Self}`",
        note = "`Pack` is legal in `Packed`, `Shipped` and `Delivered`, and where there is no row yet"
    )]
    pub trait AcceptsPack: State {}
    impl AcceptsPack for Packed {}
    impl AcceptsPack for Shipped {}
    impl AcceptsPack for Delivered {}
    /// A state in which `Ship` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Ship` is not a legal command in state `{Self}`",
        note = "`Ship` is legal in `Packed`"
    )]
    pub trait AcceptsShip: State {}
    impl AcceptsShip for Packed {}
    /// A state in which `Deliver` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Deliver` is not a legal command in state `{Self}`",
        note = "`Deliver` is legal in `Shipped`"
    )]
    pub trait AcceptsDeliver: State {}
    impl AcceptsDeliver for Shipped {}
    /// A state in which `Discard` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Discard` is not a legal command in state `{Self}`",
        note = "`Discard` is legal in `Packed` and `Delivered`"
    )]
    pub trait AcceptsDiscard: State {}
    impl AcceptsDiscard for Packed {}
    impl AcceptsDiscard for Delivered {}
    /// A state from which a declared move of `Parcel` leads to `T`.
    #[diagnostic::on_unimplemented(
        message = "`{Self}` may not become `{T}`",
        label = "no declared move leads there"
    )]
    pub trait MayBecome<T: State>: State {}
    impl MayBecome<Shipped> for Packed {}
    impl MayBecome<Delivered> for Shipped {}
    #[doc(hidden)]
    #[allow(dead_code)]
    pub mod __illegal {
        #[diagnostic::on_unimplemented(
            message = "`Deliver` is not a legal command in state `Packed`",
            label = "in state `Packed`, `Deliver` can only be rejected",
            note = "`Deliver` is legal in `Shipped`",
            note = "legal commands in `Packed`: `Pack`, `Ship` and `Discard`"
        )]
        pub trait DeliverInPacked {}
        #[diagnostic::on_unimplemented(
            message = "`Ship` is not a legal command in state `Shipped`",
            label = "in state `Shipped`, `Ship` can only be rejected",
            note = "`Ship` is legal in `Packed`",
            note = "legal commands in `Shipped`: `Pack` and `Deliver`"
        )]
        pub trait ShipInShipped {}
        #[diagnostic::on_unimplemented(
            message = "`Discard` is not a legal command in state `Shipped`",
            label = "in state `Shipped`, `Discard` can only be rejected",
            note = "`Discard` is legal in `Packed` and `Delivered`",
            note = "legal commands in `Shipped`: `Pack` and `Deliver`"
        )]
        pub trait DiscardInShipped {}
        #[diagnostic::on_unimplemented(
            message = "`Ship` is not a legal command in state `Delivered`",
            label = "in state `Delivered`, `Ship` can only be rejected",
            note = "`Ship` is legal in `Packed`",
            note = "legal commands in `Delivered`: `Pack` and `Discard`"
        )]
        pub trait ShipInDelivered {}
        #[diagnostic::on_unimplemented(
            message = "`Deliver` is not a legal command in state `Delivered`",
            label = "in state `Delivered`, `Deliver` can only be rejected",
            note = "`Deliver` is legal in `Shipped`",
            note = "legal commands in `Delivered`: `Pack` and `Discard`"
        )]
        pub trait DeliverInDelivered {}
    }
    impl<S: AcceptsPack, R: ::selvedge::Hold<ParcelRow>> Parcel<S, R> {
        /// Executes `Pack` in `Packed`, `Shipped` and `Delivered`. The first outcome whose guard holds gives the result:
        ///
        /// - `already_packed`, `otherwise`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn pack(self, input: Pack) -> packed::PackOutcome<S, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Pack");
            packed::PackOutcome::AlreadyPacked {
                parcel: self,
            }
        }
        /// Calls `pack` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pack(self, weight_: Grams) -> packed::PackOutcome<S, R> {
            let input = Pack {
                id: ::core::clone::Clone::clone(&self.row().id),
                weight: weight_,
            };
            self.pack(input)
        }
    }
    impl<S: AcceptsShip, R: ::selvedge::Hold<ParcelRow>> Parcel<S, R> {
        /// Executes `Ship` in `Packed`. The first outcome whose guard holds gives the result:
        ///
        /// - `shipped`, `self in {Packed}`: `Shipped`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn ship(mut self, input: Ship) -> packed::ShipOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Ship");
            let event = input.answer_shipped(&mut self.row);
            packed::ShipOutcome::Shipped {
                parcel: Parcel::of(self.row),
                event,
            }
        }
        /// Calls `ship` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_ship(
            self,
            courier_: ::selvedge::__private::String,
        ) -> packed::ShipOutcome<R> {
            let input = Ship {
                id: ::core::clone::Clone::clone(&self.row().id),
                courier: courier_,
            };
            self.ship(input)
        }
    }
    impl<S: AcceptsDeliver, R: ::selvedge::Hold<ParcelRow>> Parcel<S, R> {
        /// Executes `Deliver` in `Shipped`. The first outcome whose guard holds gives the result:
        ///
        /// - `delivered`, `self.courier is some && self.courier == input.courier`: `Delivered`
        /// - `wrong_courier`, `otherwise`: an error
        ///
        /// # Errors
        /// The rejection, together with the unchanged row.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn deliver(
            mut self,
            input: Deliver,
        ) -> ::core::result::Result<
            shipped::DeliverOutcome<R>,
            ::selvedge::Rejected<Self, WrongCourier>,
        > {
            ::selvedge::__private::check_key(&self.row, &input.id, "Deliver");
            if self.row.courier.is_some()
                && self
                    .row
                    .courier
                    .as_ref()
                    .is_some_and(|left| left.as_str() == input.courier.as_str())
            {
                let event = input.answer_delivered(&mut self.row);
                ::core::result::Result::Ok(shipped::DeliverOutcome::Delivered {
                    parcel: Parcel::of(self.row),
                    event,
                })
            } else {
                ::core::result::Result::Err(::selvedge::Rejected {
                    error: input.answer_wrong_courier(),
                    subject: self,
                })
            }
        }
        /// Calls `deliver` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_deliver(
            self,
            courier_: ::selvedge::__private::String,
        ) -> ::core::result::Result<
            shipped::DeliverOutcome<R>,
            ::selvedge::Rejected<Self, WrongCourier>,
        > {
            let input = Deliver {
                id: ::core::clone::Clone::clone(&self.row().id),
                courier: courier_,
            };
            self.deliver(input)
        }
    }
    impl<S: AcceptsDiscard, R: ::selvedge::Hold<ParcelRow>> Parcel<S, R> {
        /// Executes `Discard` in `Packed` and `Delivered`. The first outcome whose guard holds gives the result:
        ///
        /// - `discarded`, `otherwise`: no row
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn discard(self, input: Discard) -> packed::DiscardOutcome
        where
            R: ::selvedge::Owned<ParcelRow>,
        {
            ::selvedge::__private::check_key(&self.row, &input.id, "Discard");
            let event = input.answer_discarded();
            packed::DiscardOutcome::Discarded {
                event,
            }
        }
        /// Calls `discard` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_discard(self) -> packed::DiscardOutcome
        where
            R: ::selvedge::Owned<ParcelRow>,
        {
            let input = Discard {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.discard(input)
        }
    }
    impl<R: ::selvedge::Hold<ParcelRow>> Parcel<Shipped, R> {
        /// `courier` on the wire; may be absent.
        #[must_use]
        pub fn courier(&self) -> &::selvedge::__private::String {
            ::selvedge::__private::present(self.row.courier.as_ref())
        }
    }
    impl<R: ::selvedge::Hold<ParcelRow>> Parcel<Delivered, R> {
        /// `courier` on the wire; may be absent.
        #[must_use]
        pub fn courier(&self) -> &::selvedge::__private::String {
            ::selvedge::__private::present(self.row.courier.as_ref())
        }
    }
    ::selvedge::__private::carrier! {
        pub Parcel < ParcelRow, AnyParcel > carry carried carried_mut into_carried
        into_parts
    }
    ::selvedge::__private::reply_from! {
        Reply < Outcome, Event > packed::PackOutcome < S, R > { AlreadyPacked =>
        PackAlreadyPacked, }
    }
    ::selvedge::__private::reply_from! {
        Reply < Outcome, Event > packed::ShipOutcome < R > { Shipped event ParcelShipped
        => ShipShipped, }
    }
    ::selvedge::__private::reply_from! {
        Reply < Outcome, Event > packed::DiscardOutcome { Discarded event ParcelDiscarded
        => DiscardDiscarded, }
    }
    ::selvedge::__private::reply_from! {
        Reply < Outcome, Event > shipped::DeliverOutcome < R > { Delivered event
        ParcelDelivered => DeliverDelivered, }
    }
    ::selvedge::__private::reply_from! {
        Reply < Outcome, Event > absent::PackOutcome { Packed event ParcelPacked =>
        PackPacked, }
    }
    ::selvedge::__private::illegal! {
        Parcel < Packed > { deliver(Deliver) [Packed : __illegal::DeliverInPacked];
        do_deliver(::selvedge::__private::String) [Packed : __illegal::DeliverInPacked];
        }
    }
    ::selvedge::__private::illegal! {
        Parcel < Shipped > { ship(Ship) [Shipped : __illegal::ShipInShipped];
        do_ship(::selvedge::__private::String) [Shipped : __illegal::ShipInShipped];
        discard(Discard) [Shipped : __illegal::DiscardInShipped]; do_discard() [Shipped :
        __illegal::DiscardInShipped]; }
    }
    ::selvedge::__private::illegal! {
        Parcel < Delivered > { ship(Ship) [Delivered : __illegal::ShipInDelivered];
        do_ship(::selvedge::__private::String) [Delivered : __illegal::ShipInDelivered];
        deliver(Deliver) [Delivered : __illegal::DeliverInDelivered];
        do_deliver(::selvedge::__private::String) [Delivered :
        __illegal::DeliverInDelivered]; }
    }
    impl<R: ::selvedge::Hold<ParcelRow>> AnyParcel<R> {
        /// Executes a command in place.
        ///
        /// # Errors
        /// Returns the command if it addresses, reads or changes another row, or may delete this one.
        #[inline]
        #[allow(clippy::result_large_err)]
        pub fn execute(
            &mut self,
            command: Command,
        ) -> ::core::result::Result<
            Reply,
            ::selvedge::Rejected<Command, ::selvedge::NeedsStore>,
        > {
            let row = &mut **self.__holder_mut();
            let reply = match command {
                Command::Pack(input) if input.id == row.id => {
                    Parcels::__execute_pack(row, input)
                }
                Command::Ship(input) if input.id == row.id => {
                    Parcels::__execute_ship(row, input)
                }
                Command::Deliver(input) if input.id == row.id => {
                    Parcels::__execute_deliver(row, input)
                }
                command => {
                    return ::core::result::Result::Err(
                        ::selvedge::__private::typed::needs_store(command),
                    );
                }
            };
            self.__rewrap();
            ::core::result::Result::Ok(reply)
        }
        /// Executes `Pack`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn pack(self, input: Pack) -> (AnyParcel<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Pack");
            let mut row = row;
            let reply = Parcels::__execute_pack(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `pack` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pack(self, weight_: Grams) -> (AnyParcel<R>, Reply) {
            let input = Pack {
                id: ::core::clone::Clone::clone(&self.row().id),
                weight: weight_,
            };
            self.pack(input)
        }
        /// Executes `Ship`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn ship(self, input: Ship) -> (AnyParcel<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Ship");
            let mut row = row;
            let reply = Parcels::__execute_ship(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `ship` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_ship(
            self,
            courier_: ::selvedge::__private::String,
        ) -> (AnyParcel<R>, Reply) {
            let input = Ship {
                id: ::core::clone::Clone::clone(&self.row().id),
                courier: courier_,
            };
            self.ship(input)
        }
        /// Executes `Deliver`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn deliver(self, input: Deliver) -> (AnyParcel<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Deliver");
            let mut row = row;
            let reply = Parcels::__execute_deliver(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `deliver` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_deliver(
            self,
            courier_: ::selvedge::__private::String,
        ) -> (AnyParcel<R>, Reply) {
            let input = Deliver {
                id: ::core::clone::Clone::clone(&self.row().id),
                courier: courier_,
            };
            self.deliver(input)
        }
        /// Executes `Discard`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn discard(
            self,
            input: Discard,
        ) -> (::core::option::Option<AnyParcel<R>>, Reply)
        where
            R: ::selvedge::Owned<ParcelRow>,
        {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Discard");
            let key = ::core::clone::Clone::clone(&input.id);
            let (row, reply) = row
                .lend(|row| {
                    let mut store = Parcels::new();
                    store.rows.insert(row);
                    let reply = store.execute_discard(input);
                    (store.rows.remove(&key), reply)
                });
            (row.map(Self::of), reply)
        }
        /// Calls `discard` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_discard(self) -> (::core::option::Option<AnyParcel<R>>, Reply)
        where
            R: ::selvedge::Owned<ParcelRow>,
        {
            let input = Discard {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.discard(input)
        }
    }
    ::selvedge::__private::store_only! {
        AnyParcel {}
    }
    /// A command of `shop.parcels` with its input.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Command {
        /// In a database, `Pack` locks only its row, at any isolation level.
        Pack(Pack),
        /// In a database, `Ship` locks only its row, at any isolation level.
        Ship(Ship),
        /// In a database, `Deliver` locks only its row, at any isolation level.
        Deliver(Deliver),
        /// In a database, `Discard` locks only its row, at any isolation level.
        Discard(Discard),
    }
    ::selvedge::__private::tagged_enum! {
        Command { 0 Pack(Pack) "Pack", 1 Ship(Ship) "Ship", 2 Deliver(Deliver) "Deliver",
        else 3 Discard(Discard) "Discard" }
    }
    /// An error of `shop.parcels`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Error {
        /// `UnknownParcel`
        UnknownParcel(UnknownParcel),
        /// `WrongState`
        WrongState(WrongState),
        /// `WrongCourier`
        WrongCourier(WrongCourier),
    }
    ::selvedge::__private::tagged_enum! {
        Error { 0 UnknownParcel(UnknownParcel) "UnknownParcel", 1 WrongState(WrongState)
        "WrongState", else 2 WrongCourier(WrongCourier) "WrongCourier" }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Error {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            match self {
                Self::UnknownParcel(error) => ::core::fmt::Display::fmt(error, f),
                Self::WrongState(error) => ::core::fmt::Display::fmt(error, f),
                Self::WrongCourier(error) => ::core::fmt::Display::fmt(error, f),
            }
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for Error {}
    /// The outcomes of all commands of `shop.parcels`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum Outcome {
        /// `Pack` accepts with `packed`.
        PackPacked,
        /// `Pack` accepts with `already_packed`.
        PackAlreadyPacked,
        /// `Ship` rejects with `unknown`.
        ShipUnknown,
        /// `Ship` accepts with `shipped`.
        ShipShipped,
        /// `Ship` rejects with `wrong_state`.
        ShipWrongState,
        /// `Deliver` rejects with `unknown`.
        DeliverUnknown,
        /// `Deliver` rejects with `wrong_state`.
        DeliverWrongState,
        /// `Deliver` accepts with `delivered`.
        DeliverDelivered,
        /// `Deliver` rejects with `wrong_courier`.
        DeliverWrongCourier,
        /// `Discard` rejects with `unknown`.
        DiscardUnknown,
        /// `Discard` rejects with `wrong_state`.
        DiscardWrongState,
        /// `Discard` accepts with `discarded`.
        DiscardDiscarded,
    }
    ::selvedge::__private::outcomes! {
        Outcome : PackPacked "Pack" "packed" false, PackAlreadyPacked "Pack"
        "already_packed" false, ShipUnknown "Ship" "unknown" true, ShipShipped "Ship"
        "shipped" false, ShipWrongState "Ship" "wrong_state" true, DeliverUnknown
        "Deliver" "unknown" true, DeliverWrongState "Deliver" "wrong_state" true,
        DeliverDelivered "Deliver" "delivered" false, DeliverWrongCourier "Deliver"
        "wrong_courier" true, DiscardUnknown "Discard" "unknown" true, DiscardWrongState
        "Discard" "wrong_state" true, DiscardDiscarded "Discard" "discarded" false,
    }
    ::selvedge::__private::reply! {
        Reply < Outcome, Event, Error >
    }
    /// All rows of `Parcel`, and the dispatcher for its commands.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::default::Default
    )]
    #[allow(clippy::struct_field_names)]
    pub struct Parcels {
        rows: ::selvedge::__private::Rows<ParcelRow>,
    }
    #[automatically_derived]
    impl ::core::cmp::Eq for Parcels {}
    impl Parcels {
        /// Creates an empty store.
        #[must_use]
        pub const fn new() -> Self {
            Self {
                rows: ::selvedge::__private::Rows::new(),
            }
        }
        /// Executes a command. All views are up to date when this returns.
        #[inline(always)]
        #[allow(clippy::inline_always)]
        pub fn execute(&mut self, command: Command) -> Reply {
            match command {
                Command::Pack(input) => self.execute_pack(input),
                Command::Ship(input) => self.execute_ship(input),
                Command::Deliver(input) => self.execute_deliver(input),
                Command::Discard(input) => self.execute_discard(input),
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_pack(&mut self, input: Pack) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return match absent::pack(input) {
                    absent::PackOutcome::Packed { parcel: created, event, .. } => {
                        self.rows.insert(created.row);
                        Reply::accepted(
                            Outcome::PackPacked,
                            ::core::option::Option::Some(Event::ParcelPacked(event)),
                        )
                    }
                };
            };
            Self::__execute_pack(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_pack(row: &mut ParcelRow, input: Pack) -> Reply {
            match row.state {
                ParcelState::Packed => {
                    ::core::convert::From::from(
                        Parcel::<Packed, _>::of(::selvedge::__private::KeyChecked(row))
                            .pack(input),
                    )
                }
                ParcelState::Shipped => {
                    ::core::convert::From::from(
                        Parcel::<Shipped, _>::of(::selvedge::__private::KeyChecked(row))
                            .pack(input),
                    )
                }
                ParcelState::Delivered => {
                    ::core::convert::From::from(
                        Parcel::<
                            Delivered,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .pack(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_ship(&mut self, input: Ship) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::ShipUnknown,
                    Error::UnknownParcel(input.answer_unknown()),
                );
            };
            Self::__execute_ship(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_ship(row: &mut ParcelRow, input: Ship) -> Reply {
            match row.state {
                ParcelState::Packed => {
                    ::core::convert::From::from(
                        Parcel::<Packed, _>::of(::selvedge::__private::KeyChecked(row))
                            .ship(input),
                    )
                }
                ParcelState::Shipped | ParcelState::Delivered => {
                    Reply::rejected(
                        Outcome::ShipWrongState,
                        Error::WrongState(input.answer_wrong_state()),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_deliver(&mut self, input: Deliver) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::DeliverUnknown,
                    Error::UnknownParcel(input.answer_unknown()),
                );
            };
            Self::__execute_deliver(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_deliver(row: &mut ParcelRow, input: Deliver) -> Reply {
            match row.state {
                ParcelState::Packed | ParcelState::Delivered => {
                    Reply::rejected(
                        Outcome::DeliverWrongState,
                        Error::WrongState(input.answer_wrong_state()),
                    )
                }
                ParcelState::Shipped => {
                    match Parcel::<
                        Shipped,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .deliver(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::DeliverWrongCourier,
                                Error::WrongCourier(rejected.error),
                            )
                        }
                    }
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_discard(&mut self, input: Discard) -> Reply {
            let ::core::option::Option::Some((slot, row)) = self.rows.take(&input.id)
            else {
                return Reply::rejected(
                    Outcome::DiscardUnknown,
                    Error::UnknownParcel(input.answer_unknown()),
                );
            };
            match row.state {
                ParcelState::Packed => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Parcel::<Packed, _>::of(::selvedge::__private::KeyChecked(row))
                            .discard(input),
                    )
                }
                ParcelState::Shipped => {
                    let reply = Reply::rejected(
                        Outcome::DiscardWrongState,
                        Error::WrongState(input.answer_wrong_state()),
                    );
                    self.rows.restore(slot, row);
                    reply
                }
                ParcelState::Delivered => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Parcel::<
                            Delivered,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .discard(input),
                    )
                }
            }
        }
        /// Returns the rows of the view `Parcels` in no particular order.
        pub fn view(&self) -> impl ::core::iter::Iterator<Item = ParcelsRow> + '_ {
            ::core::iter::Iterator::map(
                self.rows.values(),
                |row| ParcelsRow {
                    id: ::core::clone::Clone::clone(&row.id),
                    weight: row.weight,
                    courier: ::core::clone::Clone::clone(&row.courier),
                    state: row.state,
                },
            )
        }
        /// Returns the rows of the view `Underway` in no particular order.
        pub fn underway(&self) -> impl ::core::iter::Iterator<Item = UnderwayRow> + '_ {
            ::core::iter::Iterator::map(
                ::core::iter::Iterator::filter(
                    self.rows.values(),
                    |row: &&ParcelRow| ::core::matches!(row.state, ParcelState::Shipped),
                ),
                |row| UnderwayRow {
                    id: ::core::clone::Clone::clone(&row.id),
                    courier: ::core::clone::Clone::clone(&row.courier),
                },
            )
        }
        /// Returns the stored row with the key.
        #[must_use]
        pub fn get(&self, key: &ParcelId) -> ::core::option::Option<&ParcelRow> {
            self.rows.get(key)
        }
        /// Returns the row with the key, typed by its state.
        #[must_use]
        pub fn get_mut(
            &mut self,
            key: &ParcelId,
        ) -> ::core::option::Option<AnyParcel<&mut ParcelRow>> {
            self.rows.get_mut(key).map(AnyParcel::of)
        }
        /// Inserts a row and returns the one that had the same key.
        ///
        /// This is loading, not a command: it can break a rule about several rows or about steps.
        pub fn insert(
            &mut self,
            any: impl ::core::convert::Into<AnyParcel>,
        ) -> ::core::option::Option<AnyParcel> {
            self.rows
                .insert(::core::convert::Into::<AnyParcel>::into(any).into_row())
                .map(AnyParcel::of)
        }
        /// Removes the row with the key and returns it.
        ///
        /// This is loading, not a command: it can break a rule about several rows or about steps.
        pub fn remove(&mut self, key: &ParcelId) -> ::core::option::Option<AnyParcel> {
            self.rows.remove(key).map(AnyParcel::of)
        }
        /// Iterates over each stored row, sorted by key.
        pub fn iter(&self) -> impl ::core::iter::Iterator<Item = &'_ ParcelRow> + '_ {
            ::core::iter::IntoIterator::into_iter(self.rows.sorted())
        }
        /// Returns the slot of the row with the key. Access by slot needs no look-up.
        #[must_use]
        pub fn slot(
            &self,
            key: &ParcelId,
        ) -> ::core::option::Option<::selvedge::Slot<ParcelRow>> {
            self.rows.slot(key)
        }
        /// Returns the stored row in a slot, or `None` after it has been deleted.
        #[must_use]
        pub fn at(
            &self,
            slot: ::selvedge::Slot<ParcelRow>,
        ) -> ::core::option::Option<&ParcelRow> {
            self.rows.at(slot)
        }
        /// Returns the row in a slot, typed by its state.
        #[must_use]
        pub fn at_mut(
            &mut self,
            slot: ::selvedge::Slot<ParcelRow>,
        ) -> ::core::option::Option<AnyParcel<&mut ParcelRow>> {
            self.rows.at_mut(slot).map(AnyParcel::of)
        }
        /// Returns the number of rows.
        #[must_use]
        pub fn len(&self) -> ::core::primitive::usize {
            self.rows.len()
        }
        /// Returns `true` if the store has no rows.
        #[must_use]
        pub fn is_empty(&self) -> ::core::primitive::bool {
            self.rows.is_empty()
        }
    }
    #[automatically_derived]
    impl ::selvedge::Store for Parcels {
        type Command = Command;
        type Reply = Reply;
        const SYSTEM: &'static ::core::primitive::str = "shop.parcels";
        fn execute(&mut self, command: Command) -> Reply {
            Self::execute(self, command)
        }
        fn rows(
            &self,
        ) -> ::selvedge::__private::Vec<
            (&'static ::core::primitive::str, ::selvedge::__private::Value),
        > {
            ::selvedge::__private::encode_all(
                self.iter(),
                |row| ("Parcel", ::selvedge::__private::encode(row)),
            )
        }
        fn views(
            &self,
        ) -> ::selvedge::__private::Vec<
            (
                &'static ::core::primitive::str,
                ::selvedge::__private::Vec<::selvedge::__private::Value>,
            ),
        > {
            ::selvedge::__private::list([
                (
                    "Parcels",
                    ::selvedge::__private::encode_all(
                        self.view(),
                        |row| ::selvedge::__private::encode(&row),
                    ),
                ),
                (
                    "Underway",
                    ::selvedge::__private::encode_all(
                        self.underway(),
                        |row| ::selvedge::__private::encode(&row),
                    ),
                ),
            ])
        }
        fn load(
            &mut self,
            entity: &::core::primitive::str,
            row: &::selvedge::__private::Value,
        ) -> ::core::result::Result<(), ::selvedge::wire::WireError> {
            match entity {
                "Parcel" => {
                    self.rows
                        .insert(
                            ::selvedge::__private::Box::new(
                                ::selvedge::wire::from_value::<ParcelRow>(row)?,
                            ),
                        );
                    ::core::result::Result::Ok(())
                }
                _ => {
                    ::core::result::Result::Err(::selvedge::__private::no_entity(entity))
                }
            }
        }
        fn load_unchecked(
            &mut self,
            entity: &::core::primitive::str,
            row: &::selvedge::__private::Value,
        ) -> ::core::result::Result<(), ::selvedge::wire::WireError> {
            match entity {
                "Parcel" => {
                    self.rows
                        .insert(
                            ::selvedge::__private::Box::new(
                                ::selvedge::wire::from_value_unchecked::<ParcelRow>(row)?,
                            ),
                        );
                    ::core::result::Result::Ok(())
                }
                _ => {
                    ::core::result::Result::Err(::selvedge::__private::no_entity(entity))
                }
            }
        }
        fn visit_typed(
            &self,
            visitor: &mut impl ::selvedge::__private::RowVisitor,
        ) -> ::core::primitive::bool {
            for row in self.rows.values() {
                visitor.visit("Parcel", row);
            }
            for row in self.view() {
                visitor.visit("Parcels", &row);
            }
            for row in self.underway() {
                visitor.visit("Underway", &row);
            }
            true
        }
        #[inline]
        fn insert_typed(
            &mut self,
            row: &dyn ::core::any::Any,
        ) -> ::core::primitive::bool {
            self.rows.insert_any(row)
        }
    }
    #[automatically_derived]
    impl ::selvedge::storage::Persistent for Parcels {
        const LAYOUT: &'static ::selvedge::storage::StorageLayout = {
            use ::selvedge::storage as s;
            &s::StorageLayout {
                version: "",
                tables: &[
                    s::Table {
                        entity: "Parcel",
                        name: "parcel",
                        columns: &[
                            s::Column {
                                name: "id",
                                wire: "id",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "state",
                                wire: "state",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "weight",
                                wire: "weight",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "courier",
                                wire: "courier",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[("Packed", "Shipped"), ("Shipped", "Delivered")],
                        fingerprint: "1-27733a40f24f1292",
                    },
                ],
                commands: &[
                    s::Footprint {
                        command: "Pack",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Ship",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Deliver",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Discard",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                ],
            }
        };
    }
    #[automatically_derived]
    impl ::selvedge::serve::Served for Parcels {
        type Caller = ();
        const OPERATIONS: &'static [::selvedge::serve::Operation] = {
            #[allow(unused_imports)]
            use ::selvedge::serve as s;
            &[
                s::Operation {
                    path: "/commands/Pack",
                    name: "Pack",
                    entity: "Parcel",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Ship",
                    name: "Ship",
                    entity: "Parcel",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Deliver",
                    name: "Deliver",
                    entity: "Parcel",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Discard",
                    name: "Discard",
                    entity: "Parcel",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/views/Parcels",
                    name: "Parcels",
                    entity: "Parcel",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/Parcels",
                    name: "Parcels",
                    entity: "Parcel",
                    action: s::Action::Row,
                    actor: ::core::option::Option::None,
                    parameters: &[
                        s::UrlParameter {
                            path: &["key"],
                            is_text: true,
                        },
                    ],
                },
                s::Operation {
                    path: "/views/Underway",
                    name: "Underway",
                    entity: "Parcel",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/Underway",
                    name: "Underway",
                    entity: "Parcel",
                    action: s::Action::Row,
                    actor: ::core::option::Option::None,
                    parameters: &[
                        s::UrlParameter {
                            path: &["key"],
                            is_text: true,
                        },
                    ],
                },
            ]
        };
        const SENT: &'static [(
            &'static ::core::primitive::str,
            &'static [::selvedge::serve::SuppliedPart],
        )] = &[("Pack", &[]), ("Ship", &[]), ("Deliver", &[]), ("Discard", &[])];
        const ROWS: &'static [::selvedge::serve::RowAccess] = &[
            ::selvedge::serve::RowAccess {
                normalize: ::selvedge::__private::normalize::<ParcelId>,
                tenants: &[],
                owners: &[],
            },
        ];
    }
    #[automatically_derived]
    impl ::selvedge::storage::StoredRow for AnyParcel {
        type Store = Parcels;
        type Key = ParcelId;
        const TABLE: ::core::primitive::usize = 0usize;
    }
    /// A row of the view `Parcels` of `Parcel`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ParcelsRow {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `weight` on the wire.
        pub weight: Grams,
        /// `courier` on the wire; may be absent.
        pub courier: ::core::option::Option<::selvedge::__private::String>,
        /// The state of the row.
        pub state: ParcelState,
    }
    ::selvedge::__private::record! {
        ParcelsRow { required id "id" ParcelId, required weight "weight" Grams, optional
        courier "courier"::selvedge::__private::String, required state "state"
        ParcelState, }
    }
    /// A row of the view `Underway` of `Parcel`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct UnderwayRow {
        /// `id` on the wire.
        pub id: ParcelId,
        /// `courier` on the wire; may be absent.
        pub courier: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        UnderwayRow { required id "id" ParcelId, optional courier
        "courier"::selvedge::__private::String, }
    }
    pub mod __unreserved {
        use super::*;
        /// `Parcel` without a box, and with a `T` that it carries through its transitions.
        pub type ParcelWith<S, T> = super::Parcel<S, ::selvedge::With<ParcelRow, T>>;
        /// `AnyParcel` without a box, and with a `T` that it carries through its transitions.
        pub type AnyParcelWith<T> = super::AnyParcel<::selvedge::With<ParcelRow, T>>;
    }
}
#[allow(unused_imports, unreachable_pub)]
pub use self::__lifecycle::{
    __unreserved::*, ParcelId, Grams, Pack, Ship, Deliver, Discard, ParcelPacked,
    ParcelShipped, ParcelDelivered, ParcelDiscarded, UnknownParcel, WrongState,
    WrongCourier, ParcelState, Event, ParcelRow, Parcel, ParcelMut, AnyParcel,
    AnyParcelMut, State, Packed, Shipped, Delivered, packed, shipped, delivered, absent,
    AcceptsPack, AcceptsShip, AcceptsDeliver, AcceptsDiscard, MayBecome, __illegal,
    Command, Error, Outcome, Parcels, ParcelsRow, UnderwayRow, Reply,
};
