// The expansion of checkout.rs by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

#[allow(
    dead_code,
    private_interfaces,
    unreachable_pub,
    unused_imports,
    clippy::wildcard_imports
)]
mod __lifecycle {
    /// The declared newtype `OrderId`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct OrderId(pub(super) ::selvedge::__private::String);
    impl OrderId {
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
    impl ::core::fmt::Display for OrderId {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        OrderId(::selvedge::__private::String)
    }
    /// The declared newtype `PaymentId`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct PaymentId(pub(super) ::core::primitive::i64);
    impl PaymentId {
        /// Wraps a value.
        #[must_use]
        pub const fn new(value: ::core::primitive::i64) -> Self {
            Self(value)
        }
        /// Returns the value.
        #[must_use]
        pub const fn get(&self) -> ::core::primitive::i64 {
            self.0
        }
        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> ::core::primitive::i64 {
            self.0
        }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for PaymentId {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        PaymentId(::core::primitive::i64)
    }
    /// The price, in whole coins.
    ///
    /// An integer from 1 to 9.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct Coins(::core::primitive::i64);
    impl Coins {
        /// The smallest value.
        pub const MIN: Self = Self(1);
        /// The largest value.
        pub const MAX: Self = Self(9);
        /// Wraps an integer.
        ///
        /// # Errors
        /// If the integer is outside the range.
        pub const fn new(
            value: ::core::primitive::i64,
        ) -> ::core::result::Result<Self, ::selvedge::OutOfRange> {
            match ::selvedge::OutOfRange::check("Coins", value, 1, 9) {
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
        Coins
    }
    /// While the open orders exceed two coins, a new order costs one coin.
    ///
    /// The input of the command `Place`. Its outcomes are `stays`, `too_much` and `placed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Place {
        /// `order` on the wire.
        pub order: OrderId,
        /// `total` on the wire.
        pub total: Coins,
    }
    ::selvedge::__private::record! {
        Place { required order "order" OrderId, required total "total" Coins, }
    }
    /// The input of the command `Ask`. Its outcomes are `unknown`, `too_late`, `taken` and `asked`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Ask {
        /// `order` on the wire.
        pub order: OrderId,
        /// `payment` on the wire.
        pub payment: PaymentId,
    }
    ::selvedge::__private::record! {
        Ask { required order "order" OrderId, required payment "payment" PaymentId, }
    }
    /// The input of the command `Capture`. Its outcomes are `unknown`, `captured` and `stays`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Capture {
        /// `payment` on the wire.
        pub payment: PaymentId,
    }
    ::selvedge::__private::record! {
        Capture { required payment "payment" PaymentId, }
    }
    /// The input of the command `Cancel`. Its outcomes are `unknown`, `too_late`, `stays` and `cancelled`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Cancel {
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        Cancel { required order "order" OrderId, }
    }
    /// The input of the command `Close`. Its outcomes are `unknown`, `too_late` and `closed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Close {
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        Close { required order "order" OrderId, }
    }
    /// The event `Placed`, emitted by `Place.placed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Placed {
        /// `order` on the wire.
        pub order: OrderId,
        /// `total` on the wire.
        pub total: Coins,
    }
    ::selvedge::__private::record! {
        Placed { required order "order" OrderId, required total "total" Coins, }
    }
    /// The event `Asked`, emitted by `Ask.asked`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Asked {
        /// `order` on the wire.
        pub order: OrderId,
        /// `payment` on the wire.
        pub payment: PaymentId,
        /// `amount` on the wire.
        pub amount: Coins,
    }
    ::selvedge::__private::record! {
        Asked { required order "order" OrderId, required payment "payment" PaymentId,
        required amount "amount" Coins, }
    }
    /// The event `Captured`, emitted by `Capture.captured`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Captured {
        /// `payment` on the wire.
        pub payment: PaymentId,
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        Captured { required payment "payment" PaymentId, required order "order" OrderId,
        }
    }
    /// The event `Cancelled`, emitted by `Cancel.cancelled`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Cancelled {
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        Cancelled { required order "order" OrderId, }
    }
    /// The event `Closed`, emitted by `Close.closed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Closed {
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        Closed { required order "order" OrderId, }
    }
    /// The error `NoOrder`, reported by `Ask.unknown`, `Cancel.unknown` and `Close.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct NoOrder {
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        NoOrder { required order "order" OrderId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for NoOrder {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "no order")?;
            message.field("order", &self.order)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for NoOrder {}
    /// The error `NoPayment`, reported by `Capture.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct NoPayment {
        /// `payment` on the wire.
        pub payment: PaymentId,
    }
    ::selvedge::__private::record! {
        NoPayment { required payment "payment" PaymentId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for NoPayment {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "no payment")?;
            message.field("payment", &self.payment)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for NoPayment {}
    /// The error `TooMuch`, reported by `Place.too_much`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct TooMuch {
        /// `order` on the wire.
        pub order: OrderId,
        /// `total` on the wire.
        pub total: Coins,
    }
    ::selvedge::__private::record! {
        TooMuch { required order "order" OrderId, required total "total" Coins, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for TooMuch {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "too much")?;
            message.field("order", &self.order)?;
            message.field("total", &self.total)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for TooMuch {}
    /// The error `Taken`, reported by `Ask.taken`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Taken {
        /// `payment` on the wire.
        pub payment: PaymentId,
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        Taken { required payment "payment" PaymentId, required order "order" OrderId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Taken {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "taken")?;
            message.field("payment", &self.payment)?;
            message.field("order", &self.order)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for Taken {}
    /// The error `TooLate`, reported by `Ask.too_late`, `Cancel.too_late` and `Close.too_late`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct TooLate {
        /// `order` on the wire.
        pub order: OrderId,
    }
    ::selvedge::__private::record! {
        TooLate { required order "order" OrderId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for TooLate {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "too late")?;
            message.field("order", &self.order)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for TooLate {}
    /// The state of a `Order`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum OrderState {
        /// `Placed`
        Placed,
        /// `Awaiting`
        Awaiting,
        /// `Paid`
        Paid,
        /// `Cancelled`
        Cancelled,
    }
    ::selvedge::__private::unit_enum! {
        OrderState { Placed "Placed", Awaiting "Awaiting", Paid "Paid", Cancelled
        "Cancelled", }
    }
    /// The state of a `Payment`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum PaymentState {
        /// `Pending`
        Pending,
        /// `Captured`
        Captured,
        /// `Voided`
        Voided,
    }
    ::selvedge::__private::unit_enum! {
        PaymentState { Pending "Pending", Captured "Captured", Voided "Voided", }
    }
    /// A command of `example.checkout` with its input.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Command {
        /// While the open orders exceed two coins, a new order costs one coin.
        ///
        /// In a database, `Place` locks all rows of an entity, and needs `READ COMMITTED`.
        Place(Place),
        /// In a database, `Ask` locks several rows by key, and needs `READ COMMITTED`.
        Ask(Ask),
        /// In a database, `Capture` locks several rows by key, and needs `READ COMMITTED`.
        Capture(Capture),
        /// In a database, `Cancel` locks only its row, at any isolation level.
        Cancel(Cancel),
        /// In a database, `Close` locks a set of rows, and needs `READ COMMITTED`.
        Close(Close),
    }
    ::selvedge::__private::tagged_enum! {
        Command { 0 Place "Place", 1 Ask "Ask", 2 Capture "Capture", 3 Cancel "Cancel",
        else 4 Close "Close" }
    }
    /// An event of `example.checkout`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Event {
        /// `Placed`
        Placed(Placed),
        /// `Asked`
        Asked(Asked),
        /// `Captured`
        Captured(Captured),
        /// `Cancelled`
        Cancelled(Cancelled),
        /// `Closed`
        Closed(Closed),
    }
    ::selvedge::__private::tagged_enum! {
        Event { 0 Placed "Placed", 1 Asked "Asked", 2 Captured "Captured", 3 Cancelled
        "Cancelled", else 4 Closed "Closed" }
    }
    /// An error of `example.checkout`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Error {
        /// `NoOrder`
        NoOrder(NoOrder),
        /// `NoPayment`
        NoPayment(NoPayment),
        /// `TooMuch`
        TooMuch(TooMuch),
        /// `Taken`
        Taken(Taken),
        /// `TooLate`
        TooLate(TooLate),
    }
    ::selvedge::__private::tagged_enum! {
        Error { 0 NoOrder "NoOrder", 1 NoPayment "NoPayment", 2 TooMuch "TooMuch", 3
        Taken "Taken", else 4 TooLate "TooLate" }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Error {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            match self {
                Self::NoOrder(error) => ::core::fmt::Display::fmt(error, f),
                Self::NoPayment(error) => ::core::fmt::Display::fmt(error, f),
                Self::TooMuch(error) => ::core::fmt::Display::fmt(error, f),
                Self::Taken(error) => ::core::fmt::Display::fmt(error, f),
                Self::TooLate(error) => ::core::fmt::Display::fmt(error, f),
            }
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for Error {}
    /// The outcomes of all commands of `example.checkout`.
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
        /// `Place` accepts with `stays`.
        PlaceStays,
        /// `Place` rejects with `too_much`.
        PlaceTooMuch,
        /// `Place` accepts with `placed`.
        PlacePlaced,
        /// `Ask` rejects with `unknown`.
        AskUnknown,
        /// `Ask` rejects with `too_late`.
        AskTooLate,
        /// `Ask` rejects with `taken`.
        AskTaken,
        /// `Ask` accepts with `asked`.
        AskAsked,
        /// `Capture` rejects with `unknown`.
        CaptureUnknown,
        /// `Capture` accepts with `captured`.
        CaptureCaptured,
        /// `Capture` accepts with `stays`.
        CaptureStays,
        /// `Cancel` rejects with `unknown`.
        CancelUnknown,
        /// `Cancel` rejects with `too_late`.
        CancelTooLate,
        /// `Cancel` accepts with `stays`.
        CancelStays,
        /// `Cancel` accepts with `cancelled`.
        CancelCancelled,
        /// `Close` rejects with `unknown`.
        CloseUnknown,
        /// `Close` rejects with `too_late`.
        CloseTooLate,
        /// `Close` accepts with `closed`.
        CloseClosed,
    }
    ::selvedge::__private::outcomes! {
        PlaceStays "Place" "stays" false, PlaceTooMuch "Place" "too_much" true,
        PlacePlaced "Place" "placed" false, AskUnknown "Ask" "unknown" true, AskTooLate
        "Ask" "too_late" true, AskTaken "Ask" "taken" true, AskAsked "Ask" "asked" false,
        CaptureUnknown "Capture" "unknown" true, CaptureCaptured "Capture" "captured"
        false, CaptureStays "Capture" "stays" false, CancelUnknown "Cancel" "unknown"
        true, CancelTooLate "Cancel" "too_late" true, CancelStays "Cancel" "stays" false,
        CancelCancelled "Cancel" "cancelled" false, CloseUnknown "Close" "unknown" true,
        CloseTooLate "Close" "too_late" true, CloseClosed "Close" "closed" false,
    }
    ::selvedge::__private::reply! {}
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Cancel {
        #[inline]
        fn answer_unknown(self) -> NoOrder {
            NoOrder { order: self.order }
        }
        #[inline]
        fn answer_too_late(self) -> TooLate {
            TooLate { order: self.order }
        }
        #[inline]
        fn answer_cancelled(self, row: &mut OrderRow) -> Cancelled {
            let event = Cancelled { order: self.order };
            row.state = OrderState::Cancelled;
            event
        }
    }
    /// The stored data of a `Order`.
    ///
    /// Decoding a row is loading: it verifies the types of the fields and what the declaration implies for each single field in the state, but no declared rule.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct OrderRow {
        order: OrderId,
        total: Coins,
        payment: ::core::option::Option<PaymentId>,
        state: OrderState,
    }
    impl OrderRow {
        /// `order` on the wire.
        #[must_use]
        pub fn order(&self) -> &OrderId {
            &self.order
        }
        /// `total` on the wire.
        #[must_use]
        pub fn total(&self) -> Coins {
            self.total
        }
        /// `payment` on the wire; may be absent.
        #[must_use]
        pub fn payment(&self) -> ::core::option::Option<PaymentId> {
            self.payment
        }
        /// Returns the state of the row.
        #[must_use]
        pub const fn state(&self) -> OrderState {
            self.state
        }
        /// Checks that the row has what the declaration proves for every row in the state.
        fn satisfies(
            &self,
            state: OrderState,
        ) -> ::core::result::Result<(), ::selvedge::Unmet> {
            ::selvedge::__private::ensure(
                !::core::matches!(state, OrderState::Placed) || self.payment.is_none(),
                state.name(),
                "payment",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(state, OrderState::Placed | OrderState::Cancelled)
                    || self.payment.is_some(),
                state.name(),
                "payment",
                "must be present",
            )?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::selvedge::__private::Keyed for OrderRow {
        type Key = OrderId;
        fn key(&self) -> &Self::Key {
            &self.order
        }
    }
    ::selvedge::__private::record! {
        OrderRow satisfies state { required order "order" OrderId, required total "total"
        Coins, optional payment "payment" PaymentId, required state "state" OrderState, }
    }
    /// A `Order` in the state `S`. It owns its row; [`OrderMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | `Placed`, `Awaiting`, `Paid`, `Cancelled` | `Place` | `present` | the same state |
    /// | no row | `Place` | `otherwise` | `Placed` |
    /// | `Placed` | `Ask` | `otherwise` | `Awaiting` |
    /// | (a related row) | `Capture` | `self in {Pending} && Order[self.order] in {Awaiting}` | `Paid` |
    /// | `Cancelled` | `Cancel` | `self in {Cancelled}` | the same state |
    /// | `Placed`, `Awaiting` | `Cancel` | `otherwise` | `Cancelled` |
    /// | `Cancelled` | `Close` | `otherwise` | no row |
    ///
    /// A guard applies only where no earlier one of its command holds.
    #[must_use = "a command that returns it has changed its state"]
    pub struct Order<S, R = ::selvedge::__private::Box<OrderRow>> {
        row: R,
        state: ::core::marker::PhantomData<S>,
    }
    /// A `Order` in the state `S`, borrowed from its store.
    pub type OrderMut<'a, S> = Order<S, &'a mut OrderRow>;
    impl<S, R: ::selvedge::Hold<OrderRow>> Order<S, R> {
        #[inline]
        const fn of(row: R) -> Self {
            Self {
                row,
                state: ::core::marker::PhantomData,
            }
        }
        /// `order` on the wire.
        #[must_use]
        pub fn order(&self) -> &OrderId {
            &self.row.order
        }
        /// `total` on the wire.
        #[must_use]
        pub fn total(&self) -> Coins {
            self.row.total
        }
        /// Borrows the stored data.
        #[must_use]
        pub fn row(&self) -> &OrderRow {
            &self.row
        }
        /// Converts to the enum over all states.
        pub fn into_any(self) -> AnyOrder<R> {
            AnyOrder::of(self.row)
        }
    }
    ::selvedge::__private::typed_row! {
        Order < OrderRow, AnyOrder, order::State >
    }
    /// A `Order` in any state. It owns its row; [`AnyOrderMut`] borrows the row from a store.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    #[must_use]
    pub enum AnyOrder<R = ::selvedge::__private::Box<OrderRow>> {
        /// A row in `Placed`.
        Placed(Order<order::Placed, R>),
        /// A row in `Awaiting`.
        Awaiting(Order<order::Awaiting, R>),
        /// A row in `Paid`.
        Paid(Order<order::Paid, R>),
        /// A row in `Cancelled`.
        Cancelled(Order<order::Cancelled, R>),
    }
    /// A `Order` in any state, borrowed from its store.
    pub type AnyOrderMut<'a> = AnyOrder<&'a mut OrderRow>;
    ::selvedge::__private::any_state! {
        AnyOrder < Order, OrderRow, OrderState > order : & OrderId { Placed
        order::Placed, Awaiting order::Awaiting, Paid order::Paid, Cancelled
        order::Cancelled, }
    }
    /// The states of `Order`, and the outcomes of commands in each.
    pub mod order {
        /// A state of `Order` as a type. Sealed.
        pub trait State: __sealed::State {
            /// The state as a value.
            const STATE: super::OrderState;
        }
        /// The state `Placed` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Placed;
        #[automatically_derived]
        impl ::core::cmp::Eq for Placed {}
        impl State for Placed {
            const STATE: super::OrderState = super::OrderState::Placed;
        }
        /// The state `Awaiting` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Awaiting;
        #[automatically_derived]
        impl ::core::cmp::Eq for Awaiting {}
        impl State for Awaiting {
            const STATE: super::OrderState = super::OrderState::Awaiting;
        }
        /// The final state `Paid` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Paid;
        #[automatically_derived]
        impl ::core::cmp::Eq for Paid {}
        impl State for Paid {
            const STATE: super::OrderState = super::OrderState::Paid;
        }
        /// The final state `Cancelled` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Cancelled;
        #[automatically_derived]
        impl ::core::cmp::Eq for Cancelled {}
        impl State for Cancelled {
            const STATE: super::OrderState = super::OrderState::Cancelled;
        }
        #[doc(hidden)]
        mod __sealed {
            pub trait State {}
            impl State for super::Placed {}
            impl State for super::Awaiting {}
            impl State for super::Paid {}
            impl State for super::Cancelled {}
        }
        /// The outcomes of commands in the state `Placed`.
        pub mod placed {
            /// The accepting outcomes of `Cancel` in `Placed` and `Awaiting`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum CancelOutcome<
                R = ::selvedge::__private::Box<super::super::OrderRow>,
            > {
                /// `cancelled`: moves to `Cancelled` (`cancel`).
                Cancelled {
                    /// The row after the command.
                    order: super::super::Order<super::Cancelled, R>,
                    /// The emitted event.
                    event: super::super::Cancelled,
                },
            }
            #[automatically_derived]
            impl<R: ::core::cmp::Eq> ::core::cmp::Eq for CancelOutcome<R> {}
        }
        /// The outcomes of commands in the state `Awaiting`.
        pub mod awaiting {
            pub use super::placed::CancelOutcome;
        }
        /// The outcomes of commands in the state `Cancelled`.
        pub mod cancelled {
            /// The accepting outcomes of `Cancel` in `Cancelled`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum CancelOutcome<
                S,
                R = ::selvedge::__private::Box<super::super::OrderRow>,
            > {
                /// `stays`: changes nothing.
                Stays {
                    /// The row after the command.
                    order: super::super::Order<S, R>,
                },
            }
            #[automatically_derived]
            impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
            for CancelOutcome<S, R> {}
        }
        #[doc(hidden)]
        pub mod absent {
            #[doc(hidden)]
            #[allow(
                unused_lifetimes,
                clippy::needless_pass_by_value,
                clippy::extra_unused_lifetimes
            )]
            pub fn place(_: super::super::Place) -> ::selvedge::__private::Illegal
            where
                for<'illegal> super::super::Place: ::selvedge::__private::NeedsNoStore,
            {
                ::selvedge::__private::illegal()
            }
        }
        /// A state in which `Place` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Place` is not a legal command in state `{Self}`",
            note = "`Place` is legal in `Placed`, `Awaiting`, `Paid` and `Cancelled`, and where there is no row yet"
        )]
        pub trait AcceptsPlace: State {}
        impl AcceptsPlace for Placed {}
        impl AcceptsPlace for Awaiting {}
        impl AcceptsPlace for Paid {}
        impl AcceptsPlace for Cancelled {}
        /// A state in which `Ask` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Ask` is not a legal command in state `{Self}`",
            note = "`Ask` is legal in `Placed`"
        )]
        pub trait AcceptsAsk: State {}
        impl AcceptsAsk for Placed {}
        /// A state in which `Cancel` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Cancel` is not a legal command in state `{Self}`",
            note = "`Cancel` is legal in `Placed`, `Awaiting` and `Cancelled`"
        )]
        pub trait AcceptsCancel: State {}
        impl AcceptsCancel for Placed {}
        impl AcceptsCancel for Awaiting {}
        impl AcceptsCancel for Cancelled {}
        /// A state in which `Close` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Close` is not a legal command in state `{Self}`",
            note = "`Close` is legal in `Cancelled`"
        )]
        pub trait AcceptsClose: State {}
        impl AcceptsClose for Cancelled {}
        /// A state from which a declared move of `Order` leads to `T`.
        #[diagnostic::on_unimplemented(
            message = "`{Self}` may not become `{T}`",
            label = "no declared move leads there"
        )]
        pub trait MayBecome<T: State>: State {}
        impl MayBecome<Awaiting> for Placed {}
        impl MayBecome<Cancelled> for Placed {}
        impl MayBecome<Paid> for Awaiting {}
        impl MayBecome<Cancelled> for Awaiting {}
        #[doc(hidden)]
        #[allow(dead_code)]
        pub mod __illegal {
            #[diagnostic::on_unimplemented(
                message = "`Place` is answered by the store",
                label = "`Place` reads rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Place` is legal in `Placed`, `Awaiting`, `Paid` and `Cancelled`, and where there is no row yet"
            )]
            pub trait PlaceInPlaced {}
            #[diagnostic::on_unimplemented(
                message = "`Ask` is answered by the store",
                label = "`Ask` reads and changes rows of `Payment`",
                note = "send it to the store with `execute`",
                note = "`Ask` is legal in `Placed`"
            )]
            pub trait AskInPlaced {}
            #[diagnostic::on_unimplemented(
                message = "`Close` is not a legal command in state `Placed` of `Order`",
                label = "in state `Placed` of `Order`, `Close` can only be rejected",
                note = "`Close` is legal in `Cancelled`",
                note = "legal commands in `Placed` of `Order`: `Place`, `Ask` and `Cancel`"
            )]
            pub trait CloseInPlaced {}
            #[diagnostic::on_unimplemented(
                message = "`pay` is not a legal move from `Placed` of `Order`",
                label = "`pay` does not start in `Placed` of `Order`",
                note = "`pay` leads from `Awaiting` to `Paid`",
                note = "legal moves from `Placed` of `Order`: `wait` and `cancel`"
            )]
            pub trait PayFromPlaced {}
            #[diagnostic::on_unimplemented(
                message = "`Place` is answered by the store",
                label = "`Place` reads rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Place` is legal in `Placed`, `Awaiting`, `Paid` and `Cancelled`, and where there is no row yet"
            )]
            pub trait PlaceInAwaiting {}
            #[diagnostic::on_unimplemented(
                message = "`Ask` is not a legal command in state `Awaiting` of `Order`",
                label = "in state `Awaiting` of `Order`, `Ask` can only be rejected",
                note = "`Ask` is legal in `Placed`",
                note = "legal commands in `Awaiting` of `Order`: `Place` and `Cancel`"
            )]
            pub trait AskInAwaiting {}
            #[diagnostic::on_unimplemented(
                message = "`Close` is not a legal command in state `Awaiting` of `Order`",
                label = "in state `Awaiting` of `Order`, `Close` can only be rejected",
                note = "`Close` is legal in `Cancelled`",
                note = "legal commands in `Awaiting` of `Order`: `Place` and `Cancel`"
            )]
            pub trait CloseInAwaiting {}
            #[diagnostic::on_unimplemented(
                message = "`wait` is not a legal move from `Awaiting` of `Order`",
                label = "`wait` does not start in `Awaiting` of `Order`",
                note = "`wait` leads from `Placed` to `Awaiting`",
                note = "legal moves from `Awaiting` of `Order`: `pay` and `cancel`"
            )]
            pub trait WaitFromAwaiting {}
            #[diagnostic::on_unimplemented(
                message = "`Place` is answered by the store",
                label = "`Place` reads rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Place` is legal in `Placed`, `Awaiting`, `Paid` and `Cancelled`, and where there is no row yet"
            )]
            pub trait PlaceInPaid {}
            #[diagnostic::on_unimplemented(
                message = "`Ask` is not a legal command in state `Paid` of `Order`",
                label = "in state `Paid` of `Order`, `Ask` can only be rejected",
                note = "`Ask` is legal in `Placed`",
                note = "legal commands in `Paid` of `Order`: `Place`"
            )]
            pub trait AskInPaid {}
            #[diagnostic::on_unimplemented(
                message = "`Cancel` is not a legal command in state `Paid` of `Order`",
                label = "in state `Paid` of `Order`, `Cancel` can only be rejected",
                note = "`Cancel` is legal in `Placed`, `Awaiting` and `Cancelled`",
                note = "legal commands in `Paid` of `Order`: `Place`"
            )]
            pub trait CancelInPaid {}
            #[diagnostic::on_unimplemented(
                message = "`Close` is not a legal command in state `Paid` of `Order`",
                label = "in state `Paid` of `Order`, `Close` can only be rejected",
                note = "`Close` is legal in `Cancelled`",
                note = "legal commands in `Paid` of `Order`: `Place`"
            )]
            pub trait CloseInPaid {}
            #[diagnostic::on_unimplemented(
                message = "`wait` is not a legal move from `Paid` of `Order`",
                label = "`wait` does not start in `Paid` of `Order`",
                note = "`wait` leads from `Placed` to `Awaiting`",
                note = "legal moves from `Paid` of `Order`: none"
            )]
            pub trait WaitFromPaid {}
            #[diagnostic::on_unimplemented(
                message = "`pay` is not a legal move from `Paid` of `Order`",
                label = "`pay` does not start in `Paid` of `Order`",
                note = "`pay` leads from `Awaiting` to `Paid`",
                note = "legal moves from `Paid` of `Order`: none"
            )]
            pub trait PayFromPaid {}
            #[diagnostic::on_unimplemented(
                message = "`cancel` is not a legal move from `Paid` of `Order`",
                label = "`cancel` does not start in `Paid` of `Order`",
                note = "`cancel` leads from `Placed` and `Awaiting` to `Cancelled`",
                note = "legal moves from `Paid` of `Order`: none"
            )]
            pub trait CancelFromPaid {}
            #[diagnostic::on_unimplemented(
                message = "`Place` is answered by the store",
                label = "`Place` reads rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Place` is legal in `Placed`, `Awaiting`, `Paid` and `Cancelled`, and where there is no row yet"
            )]
            pub trait PlaceInCancelled {}
            #[diagnostic::on_unimplemented(
                message = "`Ask` is not a legal command in state `Cancelled` of `Order`",
                label = "in state `Cancelled` of `Order`, `Ask` can only be rejected",
                note = "`Ask` is legal in `Placed`",
                note = "legal commands in `Cancelled` of `Order`: `Place`, `Cancel` and `Close`"
            )]
            pub trait AskInCancelled {}
            #[diagnostic::on_unimplemented(
                message = "`Close` is answered by the store",
                label = "`Close` changes rows of `Payment`",
                note = "send it to the store with `execute`",
                note = "`Close` is legal in `Cancelled`"
            )]
            pub trait CloseInCancelled {}
            #[diagnostic::on_unimplemented(
                message = "`wait` is not a legal move from `Cancelled` of `Order`",
                label = "`wait` does not start in `Cancelled` of `Order`",
                note = "`wait` leads from `Placed` to `Awaiting`",
                note = "legal moves from `Cancelled` of `Order`: none"
            )]
            pub trait WaitFromCancelled {}
            #[diagnostic::on_unimplemented(
                message = "`pay` is not a legal move from `Cancelled` of `Order`",
                label = "`pay` does not start in `Cancelled` of `Order`",
                note = "`pay` leads from `Awaiting` to `Paid`",
                note = "legal moves from `Cancelled` of `Order`: none"
            )]
            pub trait PayFromCancelled {}
            #[diagnostic::on_unimplemented(
                message = "`cancel` is not a legal move from `Cancelled` of `Order`",
                label = "`cancel` does not start in `Cancelled` of `Order`",
                note = "`cancel` leads from `Placed` and `Awaiting` to `Cancelled`",
                note = "legal moves from `Cancelled` of `Order`: none"
            )]
            pub trait CancelFromCancelled {}
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Placed, R> {
        /// Executes `Cancel` in `Placed`. The first outcome whose guard holds gives the result:
        ///
        /// - `cancelled`, `otherwise`: `Cancelled`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn cancel(mut self, input: Cancel) -> order::placed::CancelOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.order, "Cancel");
            let event = input.answer_cancelled(&mut self.row);
            order::placed::CancelOutcome::Cancelled {
                order: Order::of(self.row),
                event,
            }
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> order::placed::CancelOutcome<R> {
            let input = Cancel {
                order: ::core::clone::Clone::clone(&self.row().order),
            };
            self.cancel(input)
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Awaiting, R> {
        /// `payment` on the wire; may be absent.
        #[must_use]
        pub fn payment(&self) -> PaymentId {
            ::selvedge::__private::present(self.row.payment)
        }
        /// Executes `Cancel` in `Awaiting`. The first outcome whose guard holds gives the result:
        ///
        /// - `cancelled`, `otherwise`: `Cancelled`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn cancel(mut self, input: Cancel) -> order::awaiting::CancelOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.order, "Cancel");
            let event = input.answer_cancelled(&mut self.row);
            order::awaiting::CancelOutcome::Cancelled {
                order: Order::of(self.row),
                event,
            }
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> order::awaiting::CancelOutcome<R> {
            let input = Cancel {
                order: ::core::clone::Clone::clone(&self.row().order),
            };
            self.cancel(input)
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Paid, R> {
        /// `payment` on the wire; may be absent.
        #[must_use]
        pub fn payment(&self) -> PaymentId {
            ::selvedge::__private::present(self.row.payment)
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Cancelled, R> {
        /// `payment` on the wire; may be absent.
        #[must_use]
        pub fn payment(&self) -> ::core::option::Option<PaymentId> {
            self.row.payment
        }
        /// Executes `Cancel` in `Cancelled`. The first outcome whose guard holds gives the result:
        ///
        /// - `stays`, `self in {Cancelled}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn cancel(
            self,
            input: Cancel,
        ) -> order::cancelled::CancelOutcome<order::Cancelled, R> {
            ::selvedge::__private::check_key(&self.row, &input.order, "Cancel");
            order::cancelled::CancelOutcome::Stays {
                order: self,
            }
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> order::cancelled::CancelOutcome<order::Cancelled, R> {
            let input = Cancel {
                order: ::core::clone::Clone::clone(&self.row().order),
            };
            self.cancel(input)
        }
    }
    ::selvedge::__private::carrier! {
        Order < OrderRow, AnyOrder > carry carried carried_mut into_carried into_parts
    }
    ::selvedge::__private::reply_from! {
        order::placed::CancelOutcome < R > { Cancelled event Cancelled =>
        CancelCancelled, }
    }
    ::selvedge::__private::reply_from! {
        order::cancelled::CancelOutcome < S, R > { Stays => CancelStays, }
    }
    ::selvedge::__private::moves! {
        Order < order::Placed, OrderRow, OrderState > { #[doc =
        " Moves to `Awaiting` (`wait`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Awaiting` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Ask`"]
        take_wait Awaiting order::Awaiting; #[doc =
        " Moves to `Cancelled` (`cancel`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Cancelled` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Cancel`"]
        take_cancel Cancelled order::Cancelled; }
    }
    ::selvedge::__private::moves! {
        Order < order::Awaiting, OrderRow, OrderState > { #[doc =
        " Moves to `Paid` (`pay`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Paid` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Capture`"]
        take_pay Paid order::Paid; #[doc =
        " Moves to `Cancelled` (`cancel`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Cancelled` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Cancel`"]
        take_cancel Cancelled order::Cancelled; }
    }
    ::selvedge::__private::moves! {
        Order < order::Paid, OrderRow, OrderState > {}
    }
    ::selvedge::__private::moves! {
        Order < order::Cancelled, OrderRow, OrderState > {}
    }
    ::selvedge::__private::illegal! {
        Order < order::Placed > { place(Place) [order::Placed :
        order::__illegal::PlaceInPlaced]; do_place(Coins) [order::Placed :
        order::__illegal::PlaceInPlaced]; ask(Ask) [order::Placed :
        order::__illegal::AskInPlaced]; do_ask(PaymentId) [order::Placed :
        order::__illegal::AskInPlaced]; close(Close) [order::Placed :
        order::__illegal::CloseInPlaced]; do_close() [order::Placed :
        order::__illegal::CloseInPlaced]; take_pay() [order::Placed :
        order::__illegal::PayFromPlaced]; }
    }
    ::selvedge::__private::illegal! {
        Order < order::Awaiting > { place(Place) [order::Awaiting :
        order::__illegal::PlaceInAwaiting]; do_place(Coins) [order::Awaiting :
        order::__illegal::PlaceInAwaiting]; ask(Ask) [order::Awaiting :
        order::__illegal::AskInAwaiting]; do_ask(PaymentId) [order::Awaiting :
        order::__illegal::AskInAwaiting]; close(Close) [order::Awaiting :
        order::__illegal::CloseInAwaiting]; do_close() [order::Awaiting :
        order::__illegal::CloseInAwaiting]; take_wait() [order::Awaiting :
        order::__illegal::WaitFromAwaiting]; }
    }
    ::selvedge::__private::illegal! {
        Order < order::Paid > { place(Place) [order::Paid :
        order::__illegal::PlaceInPaid]; do_place(Coins) [order::Paid :
        order::__illegal::PlaceInPaid]; ask(Ask) [order::Paid :
        order::__illegal::AskInPaid]; do_ask(PaymentId) [order::Paid :
        order::__illegal::AskInPaid]; cancel(Cancel) [order::Paid :
        order::__illegal::CancelInPaid]; do_cancel() [order::Paid :
        order::__illegal::CancelInPaid]; close(Close) [order::Paid :
        order::__illegal::CloseInPaid]; do_close() [order::Paid :
        order::__illegal::CloseInPaid]; take_wait() [order::Paid :
        order::__illegal::WaitFromPaid]; take_pay() [order::Paid :
        order::__illegal::PayFromPaid]; take_cancel() [order::Paid :
        order::__illegal::CancelFromPaid]; }
    }
    ::selvedge::__private::illegal! {
        Order < order::Cancelled > { place(Place) [order::Cancelled :
        order::__illegal::PlaceInCancelled]; do_place(Coins) [order::Cancelled :
        order::__illegal::PlaceInCancelled]; ask(Ask) [order::Cancelled :
        order::__illegal::AskInCancelled]; do_ask(PaymentId) [order::Cancelled :
        order::__illegal::AskInCancelled]; close(Close) [order::Cancelled :
        order::__illegal::CloseInCancelled]; do_close() [order::Cancelled :
        order::__illegal::CloseInCancelled]; take_wait() [order::Cancelled :
        order::__illegal::WaitFromCancelled]; take_pay() [order::Cancelled :
        order::__illegal::PayFromCancelled]; take_cancel() [order::Cancelled :
        order::__illegal::CancelFromCancelled]; }
    }
    impl<R: ::selvedge::Hold<OrderRow>> AnyOrder<R> {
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
                Command::Cancel(input) if input.order == row.order => {
                    CheckoutStore::__execute_cancel(row, input)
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
        /// Executes `Cancel`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn cancel(self, input: Cancel) -> (AnyOrder<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.order, "Cancel");
            let mut row = row;
            let reply = CheckoutStore::__execute_cancel(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> (AnyOrder<R>, Reply) {
            let input = Cancel {
                order: ::core::clone::Clone::clone(&self.row().order),
            };
            self.cancel(input)
        }
    }
    ::selvedge::__private::store_only! {
        AnyOrder { place(Place) Place; do_place(Coins) Place; ask(Ask) Ask;
        do_ask(PaymentId) Ask; close(Close) Close; do_close() Close; }
    }
    /// The stored data of a `Payment`.
    ///
    /// Decoding a row is loading: it verifies the types of the fields and what the declaration implies for each single field in the state, but no declared rule.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct PaymentRow {
        payment: PaymentId,
        order: OrderId,
        amount: Coins,
        state: PaymentState,
    }
    impl PaymentRow {
        /// `payment` on the wire.
        #[must_use]
        pub fn payment(&self) -> PaymentId {
            self.payment
        }
        /// `order` on the wire.
        #[must_use]
        pub fn order(&self) -> &OrderId {
            &self.order
        }
        /// `amount` on the wire.
        #[must_use]
        pub fn amount(&self) -> Coins {
            self.amount
        }
        /// Returns the state of the row.
        #[must_use]
        pub const fn state(&self) -> PaymentState {
            self.state
        }
        /// Checks that the row has what the declaration proves for every row in the state.
        fn satisfies(
            &self,
            _: PaymentState,
        ) -> ::core::result::Result<(), ::selvedge::Unmet> {
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::selvedge::__private::Keyed for PaymentRow {
        type Key = PaymentId;
        fn key(&self) -> &Self::Key {
            &self.payment
        }
    }
    ::selvedge::__private::record! {
        PaymentRow satisfies state { required payment "payment" PaymentId, required order
        "order" OrderId, required amount "amount" Coins, required state "state"
        PaymentState, }
    }
    /// A `Payment` in the state `S`. It owns its row; [`PaymentMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | (a related row) | `Ask` | `otherwise` | `Pending` |
    /// | `Pending` | `Capture` | `self in {Pending} && Order[self.order] in {Awaiting}` | `Captured` |
    /// | `Pending`, `Captured`, `Voided` | `Capture` | `otherwise` | the same state |
    /// | (a related row) | `Close` | `otherwise` | `Voided` |
    ///
    /// A guard applies only where no earlier one of its command holds.
    #[must_use = "a command that returns it has changed its state"]
    pub struct Payment<S, R = ::selvedge::__private::Box<PaymentRow>> {
        row: R,
        state: ::core::marker::PhantomData<S>,
    }
    /// A `Payment` in the state `S`, borrowed from its store.
    pub type PaymentMut<'a, S> = Payment<S, &'a mut PaymentRow>;
    impl<S, R: ::selvedge::Hold<PaymentRow>> Payment<S, R> {
        #[inline]
        const fn of(row: R) -> Self {
            Self {
                row,
                state: ::core::marker::PhantomData,
            }
        }
        /// `payment` on the wire.
        #[must_use]
        pub fn payment(&self) -> PaymentId {
            self.row.payment
        }
        /// `order` on the wire.
        #[must_use]
        pub fn order(&self) -> &OrderId {
            &self.row.order
        }
        /// `amount` on the wire.
        #[must_use]
        pub fn amount(&self) -> Coins {
            self.row.amount
        }
        /// Borrows the stored data.
        #[must_use]
        pub fn row(&self) -> &PaymentRow {
            &self.row
        }
        /// Converts to the enum over all states.
        pub fn into_any(self) -> AnyPayment<R> {
            AnyPayment::of(self.row)
        }
    }
    ::selvedge::__private::typed_row! {
        Payment < PaymentRow, AnyPayment, payment::State >
    }
    /// A `Payment` in any state. It owns its row; [`AnyPaymentMut`] borrows the row from a store.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    #[must_use]
    pub enum AnyPayment<R = ::selvedge::__private::Box<PaymentRow>> {
        /// A row in `Pending`.
        Pending(Payment<payment::Pending, R>),
        /// A row in `Captured`.
        Captured(Payment<payment::Captured, R>),
        /// A row in `Voided`.
        Voided(Payment<payment::Voided, R>),
    }
    /// A `Payment` in any state, borrowed from its store.
    pub type AnyPaymentMut<'a> = AnyPayment<&'a mut PaymentRow>;
    ::selvedge::__private::any_state! {
        AnyPayment < Payment, PaymentRow, PaymentState > payment : PaymentId { Pending
        payment::Pending, Captured payment::Captured, Voided payment::Voided, }
    }
    /// The states of `Payment`, and the outcomes of commands in each.
    pub mod payment {
        /// A state of `Payment` as a type. Sealed.
        pub trait State: __sealed::State {
            /// The state as a value.
            const STATE: super::PaymentState;
        }
        /// The state `Pending` of `Payment` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Pending;
        #[automatically_derived]
        impl ::core::cmp::Eq for Pending {}
        impl State for Pending {
            const STATE: super::PaymentState = super::PaymentState::Pending;
        }
        /// The final state `Captured` of `Payment` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Captured;
        #[automatically_derived]
        impl ::core::cmp::Eq for Captured {}
        impl State for Captured {
            const STATE: super::PaymentState = super::PaymentState::Captured;
        }
        /// The final state `Voided` of `Payment` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Voided;
        #[automatically_derived]
        impl ::core::cmp::Eq for Voided {}
        impl State for Voided {
            const STATE: super::PaymentState = super::PaymentState::Voided;
        }
        #[doc(hidden)]
        mod __sealed {
            pub trait State {}
            impl State for super::Pending {}
            impl State for super::Captured {}
            impl State for super::Voided {}
        }
        /// A state in which `Capture` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Capture` is not a legal command in state `{Self}`",
            note = "`Capture` is legal in `Pending`, `Captured` and `Voided`"
        )]
        pub trait AcceptsCapture: State {}
        impl AcceptsCapture for Pending {}
        impl AcceptsCapture for Captured {}
        impl AcceptsCapture for Voided {}
        /// A state from which a declared move of `Payment` leads to `T`.
        #[diagnostic::on_unimplemented(
            message = "`{Self}` may not become `{T}`",
            label = "no declared move leads there"
        )]
        pub trait MayBecome<T: State>: State {}
        impl MayBecome<Captured> for Pending {}
        impl MayBecome<Voided> for Pending {}
        #[doc(hidden)]
        #[allow(dead_code)]
        pub mod __illegal {
            #[diagnostic::on_unimplemented(
                message = "`Capture` is answered by the store",
                label = "`Capture` reads and changes rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Capture` is legal in `Pending`, `Captured` and `Voided`"
            )]
            pub trait CaptureInPending {}
            #[diagnostic::on_unimplemented(
                message = "`Capture` is answered by the store",
                label = "`Capture` reads and changes rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Capture` is legal in `Pending`, `Captured` and `Voided`"
            )]
            pub trait CaptureInCaptured {}
            #[diagnostic::on_unimplemented(
                message = "`capture` is not a legal move from `Captured` of `Payment`",
                label = "`capture` does not start in `Captured` of `Payment`",
                note = "`capture` leads from `Pending` to `Captured`",
                note = "legal moves from `Captured` of `Payment`: none"
            )]
            pub trait CaptureFromCaptured {}
            #[diagnostic::on_unimplemented(
                message = "`void` is not a legal move from `Captured` of `Payment`",
                label = "`void` does not start in `Captured` of `Payment`",
                note = "`void` leads from `Pending` to `Voided`",
                note = "legal moves from `Captured` of `Payment`: none"
            )]
            pub trait VoidFromCaptured {}
            #[diagnostic::on_unimplemented(
                message = "`Capture` is answered by the store",
                label = "`Capture` reads and changes rows of `Order`",
                note = "send it to the store with `execute`",
                note = "`Capture` is legal in `Pending`, `Captured` and `Voided`"
            )]
            pub trait CaptureInVoided {}
            #[diagnostic::on_unimplemented(
                message = "`capture` is not a legal move from `Voided` of `Payment`",
                label = "`capture` does not start in `Voided` of `Payment`",
                note = "`capture` leads from `Pending` to `Captured`",
                note = "legal moves from `Voided` of `Payment`: none"
            )]
            pub trait CaptureFromVoided {}
            #[diagnostic::on_unimplemented(
                message = "`void` is not a legal move from `Voided` of `Payment`",
                label = "`void` does not start in `Voided` of `Payment`",
                note = "`void` leads from `Pending` to `Voided`",
                note = "legal moves from `Voided` of `Payment`: none"
            )]
            pub trait VoidFromVoided {}
        }
    }
    ::selvedge::__private::carrier! {
        Payment < PaymentRow, AnyPayment > carry carried carried_mut into_carried
        into_parts
    }
    ::selvedge::__private::moves! {
        Payment < payment::Pending, PaymentRow, PaymentState > { #[doc =
        " Moves to `Captured` (`capture`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Captured` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Capture`"]
        take_capture Captured payment::Captured; #[doc =
        " Moves to `Voided` (`void`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Voided` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Close`"]
        take_void Voided payment::Voided; }
    }
    ::selvedge::__private::moves! {
        Payment < payment::Captured, PaymentRow, PaymentState > {}
    }
    ::selvedge::__private::moves! {
        Payment < payment::Voided, PaymentRow, PaymentState > {}
    }
    ::selvedge::__private::illegal! {
        Payment < payment::Pending > { capture(Capture) [payment::Pending :
        payment::__illegal::CaptureInPending]; do_capture() [payment::Pending :
        payment::__illegal::CaptureInPending]; }
    }
    ::selvedge::__private::illegal! {
        Payment < payment::Captured > { capture(Capture) [payment::Captured :
        payment::__illegal::CaptureInCaptured]; do_capture() [payment::Captured :
        payment::__illegal::CaptureInCaptured]; take_capture() [payment::Captured :
        payment::__illegal::CaptureFromCaptured]; take_void() [payment::Captured :
        payment::__illegal::VoidFromCaptured]; }
    }
    ::selvedge::__private::illegal! {
        Payment < payment::Voided > { capture(Capture) [payment::Voided :
        payment::__illegal::CaptureInVoided]; do_capture() [payment::Voided :
        payment::__illegal::CaptureInVoided]; take_capture() [payment::Voided :
        payment::__illegal::CaptureFromVoided]; take_void() [payment::Voided :
        payment::__illegal::VoidFromVoided]; }
    }
    impl<R: ::selvedge::Hold<PaymentRow>> AnyPayment<R> {}
    ::selvedge::__private::store_only! {
        AnyPayment { capture(Capture) Capture; do_capture() Capture; }
    }
    /// All rows of `example.checkout`, and the dispatcher for its commands.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::default::Default
    )]
    #[allow(clippy::struct_field_names)]
    pub struct CheckoutStore {
        rows_order: ::selvedge::__private::Rows<OrderRow>,
        rows_payment: ::selvedge::__private::Rows<PaymentRow>,
    }
    #[automatically_derived]
    impl ::core::cmp::Eq for CheckoutStore {}
    impl CheckoutStore {
        /// Creates an empty store.
        #[must_use]
        pub const fn new() -> Self {
            Self {
                rows_order: ::selvedge::__private::Rows::new(),
                rows_payment: ::selvedge::__private::Rows::new(),
            }
        }
        /// Executes a command. All views are up to date when this returns.
        #[inline(always)]
        #[allow(clippy::inline_always)]
        pub fn execute(&mut self, command: Command) -> Reply {
            match command {
                Command::Place(input) => self.execute_place(input, &[]),
                Command::Ask(input) => self.execute_ask(input),
                Command::Capture(input) => self.execute_capture(input),
                Command::Cancel(input) => self.execute_cancel(input),
                Command::Close(input) => self.execute_close(input),
            }
        }
        #[allow(unused_variables)]
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_place(
            &mut self,
            input: Place,
            totals: &[::core::option::Option<::core::primitive::i64>],
        ) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_order.get(&input.order)
            else {
                return {
                    if ::selvedge::__private::total(
                        totals,
                        0usize,
                        || ::selvedge::__private::sum(
                            &self.rows_order,
                            |row0| {
                                ::core::matches!(
                                    row0.state, OrderState::Placed | OrderState::Awaiting
                                )
                            },
                            |row0| row0.total.0,
                        ),
                    ) > 2 && input.total.0 != 1
                    {
                        Reply::rejected(
                            Outcome::PlaceTooMuch,
                            Error::TooMuch(TooMuch {
                                order: ::core::clone::Clone::clone(&input.order),
                                total: input.total,
                            }),
                        )
                    } else {
                        let event = Placed {
                            order: ::core::clone::Clone::clone(&input.order),
                            total: input.total,
                        };
                        let key_new = ::core::clone::Clone::clone(&input.order);
                        let new_total = input.total;
                        self.rows_order
                            .insert(
                                ::selvedge::__private::Box::new(OrderRow {
                                    order: key_new,
                                    total: new_total,
                                    payment: ::core::option::Option::None,
                                    state: OrderState::Placed,
                                }),
                            );
                        Reply::accepted(
                            Outcome::PlacePlaced,
                            ::core::option::Option::Some(Event::Placed(event)),
                        )
                    }
                };
            };
            match row.state {
                OrderState::Placed
                | OrderState::Awaiting
                | OrderState::Paid
                | OrderState::Cancelled => {
                    Reply::accepted(Outcome::PlaceStays, ::core::option::Option::None)
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_ask(&mut self, input: Ask) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_order.get(&input.order)
            else {
                return {
                    Reply::rejected(
                        Outcome::AskUnknown,
                        Error::NoOrder(NoOrder {
                            order: ::core::clone::Clone::clone(&input.order),
                        }),
                    )
                };
            };
            match row.state {
                OrderState::Placed => {
                    if self.rows_payment.contains_key(&input.payment) {
                        Reply::rejected(
                            Outcome::AskTaken,
                            Error::Taken(Taken {
                                payment: input.payment,
                                order: ::selvedge::__private::present(
                                    self
                                        .rows_payment
                                        .get(&input.payment)
                                        .map(|inner| &inner.order)
                                        .cloned(),
                                ),
                            }),
                        )
                    } else {
                        let event = Asked {
                            order: ::core::clone::Clone::clone(&input.order),
                            payment: input.payment,
                            amount: row.total,
                        };
                        let new_payment = ::core::option::Option::Some(input.payment);
                        let key_also0 = input.payment;
                        let also0_order = ::core::clone::Clone::clone(&input.order);
                        let also0_amount = row.total;
                        {
                            let changed = ::selvedge::__private::present(
                                self.rows_order.get_mut(&input.order),
                            );
                            changed.payment = new_payment;
                            changed.state = OrderState::Awaiting;
                        }
                        self.rows_payment
                            .insert(
                                ::selvedge::__private::Box::new(PaymentRow {
                                    payment: key_also0,
                                    order: also0_order,
                                    amount: also0_amount,
                                    state: PaymentState::Pending,
                                }),
                            );
                        Reply::accepted(
                            Outcome::AskAsked,
                            ::core::option::Option::Some(Event::Asked(event)),
                        )
                    }
                }
                OrderState::Awaiting | OrderState::Paid | OrderState::Cancelled => {
                    Reply::rejected(
                        Outcome::AskTooLate,
                        Error::TooLate(TooLate {
                            order: ::core::clone::Clone::clone(&input.order),
                        }),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_capture(&mut self, input: Capture) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_payment.get(&input.payment)
            else {
                return {
                    Reply::rejected(
                        Outcome::CaptureUnknown,
                        Error::NoPayment(NoPayment {
                            payment: input.payment,
                        }),
                    )
                };
            };
            match row.state {
                PaymentState::Pending => {
                    if self
                        .rows_order
                        .get(&row.order)
                        .is_some_and(|inner| {
                            ::core::matches!(inner.state, OrderState::Awaiting)
                        })
                    {
                        let event = Captured {
                            payment: input.payment,
                            order: ::core::clone::Clone::clone(&row.order),
                        };
                        let key_also0 = ::core::clone::Clone::clone(&row.order);
                        {
                            let changed = ::selvedge::__private::present(
                                self.rows_payment.get_mut(&input.payment),
                            );
                            changed.state = PaymentState::Captured;
                        }
                        {
                            let changed = ::selvedge::__private::present(
                                self.rows_order.get_mut(&key_also0),
                            );
                            changed.state = OrderState::Paid;
                        }
                        Reply::accepted(
                            Outcome::CaptureCaptured,
                            ::core::option::Option::Some(Event::Captured(event)),
                        )
                    } else {
                        Reply::accepted(
                            Outcome::CaptureStays,
                            ::core::option::Option::None,
                        )
                    }
                }
                PaymentState::Captured | PaymentState::Voided => {
                    Reply::accepted(Outcome::CaptureStays, ::core::option::Option::None)
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_cancel(&mut self, input: Cancel) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_order.get_mut(&input.order)
            else {
                return Reply::rejected(
                    Outcome::CancelUnknown,
                    Error::NoOrder(input.answer_unknown()),
                );
            };
            Self::__execute_cancel(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_cancel(row: &mut OrderRow, input: Cancel) -> Reply {
            match row.state {
                OrderState::Placed => {
                    ::core::convert::From::from(
                        Order::<
                            order::Placed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .cancel(input),
                    )
                }
                OrderState::Awaiting => {
                    ::core::convert::From::from(
                        Order::<
                            order::Awaiting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .cancel(input),
                    )
                }
                OrderState::Paid => {
                    Reply::rejected(
                        Outcome::CancelTooLate,
                        Error::TooLate(input.answer_too_late()),
                    )
                }
                OrderState::Cancelled => {
                    ::core::convert::From::from(
                        Order::<
                            order::Cancelled,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .cancel(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_close(&mut self, input: Close) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_order.get(&input.order)
            else {
                return {
                    Reply::rejected(
                        Outcome::CloseUnknown,
                        Error::NoOrder(NoOrder {
                            order: ::core::clone::Clone::clone(&input.order),
                        }),
                    )
                };
            };
            match row.state {
                OrderState::Placed | OrderState::Awaiting | OrderState::Paid => {
                    Reply::rejected(
                        Outcome::CloseTooLate,
                        Error::TooLate(TooLate {
                            order: ::core::clone::Clone::clone(&input.order),
                        }),
                    )
                }
                OrderState::Cancelled => {
                    let event = Closed {
                        order: ::core::clone::Clone::clone(&input.order),
                    };
                    let key_also0 = ::selvedge::__private::collect(
                        &self.rows_payment,
                        |row0| {
                            row0.order == row.order
                                && ::core::matches!(row0.state, PaymentState::Pending)
                        },
                        |row0| (::core::clone::Clone::clone(&row0.payment),),
                    );
                    self.rows_order.remove(&input.order);
                    for (key,) in key_also0 {
                        {
                            let changed = ::selvedge::__private::present(
                                self.rows_payment.get_mut(&key),
                            );
                            changed.state = PaymentState::Voided;
                        }
                    }
                    Reply::accepted(
                        Outcome::CloseClosed,
                        ::core::option::Option::Some(Event::Closed(event)),
                    )
                }
            }
        }
        /// Returns the rows of the view `Orders` in no particular order.
        pub fn orders(&self) -> impl ::core::iter::Iterator<Item = OrdersRow> + '_ {
            ::core::iter::Iterator::map(
                self.rows_order.values(),
                |row| OrdersRow {
                    order: ::core::clone::Clone::clone(&row.order),
                    total: row.total,
                    payment: row.payment,
                    state: row.state,
                },
            )
        }
        /// Returns the rows of the view `Owed` in no particular order.
        pub fn owed(&self) -> impl ::core::iter::Iterator<Item = OwedRow> + '_ {
            ::core::iter::Iterator::map(
                ::core::iter::Iterator::filter(
                    self.rows_payment.values(),
                    move |row: &&PaymentRow| {
                        ::core::matches!(row.state, PaymentState::Pending)
                            && self
                                .rows_order
                                .get(&row.order)
                                .is_some_and(|inner| {
                                    ::core::matches!(inner.state, OrderState::Awaiting)
                                })
                    },
                ),
                |row| OwedRow {
                    payment: row.payment,
                    order: ::core::clone::Clone::clone(&row.order),
                    amount: row.amount,
                    state: row.state,
                },
            )
        }
        /// Returns the stored `Order` with the key.
        #[must_use]
        pub fn get_order(&self, key: &OrderId) -> ::core::option::Option<&OrderRow> {
            self.rows_order.get(key)
        }
        /// Returns the `Order` with the key, typed by its state.
        #[must_use]
        pub fn get_order_mut(
            &mut self,
            key: &OrderId,
        ) -> ::core::option::Option<AnyOrder<&mut OrderRow>> {
            self.rows_order.get_mut(key).map(AnyOrder::of)
        }
        /// Inserts a `Order` and returns the one that had the same key.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn insert_order(
            &mut self,
            any: impl ::core::convert::Into<AnyOrder>,
        ) -> ::core::option::Option<AnyOrder> {
            self.rows_order
                .insert(::core::convert::Into::<AnyOrder>::into(any).into_row())
                .map(AnyOrder::of)
        }
        /// Removes the `Order` with the key and returns it.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn remove_order(
            &mut self,
            key: &OrderId,
        ) -> ::core::option::Option<AnyOrder> {
            self.rows_order.remove(key).map(AnyOrder::of)
        }
        /// Iterates over each stored `Order`, sorted by key.
        pub fn iter_order(
            &self,
        ) -> impl ::core::iter::Iterator<Item = &'_ OrderRow> + '_ {
            ::core::iter::IntoIterator::into_iter(self.rows_order.sorted())
        }
        /// Returns the slot of the `Order` with the key. Access by slot needs no look-up.
        #[must_use]
        pub fn slot_order(
            &self,
            key: &OrderId,
        ) -> ::core::option::Option<::selvedge::Slot<OrderRow>> {
            self.rows_order.slot(key)
        }
        /// Returns the stored `Order` in a slot, or `None` after it has been deleted.
        #[must_use]
        pub fn at_order(
            &self,
            slot: ::selvedge::Slot<OrderRow>,
        ) -> ::core::option::Option<&OrderRow> {
            self.rows_order.at(slot)
        }
        /// Returns the `Order` in a slot, typed by its state.
        #[must_use]
        pub fn at_order_mut(
            &mut self,
            slot: ::selvedge::Slot<OrderRow>,
        ) -> ::core::option::Option<AnyOrder<&mut OrderRow>> {
            self.rows_order.at_mut(slot).map(AnyOrder::of)
        }
        /// Returns the stored `Payment` with the key.
        #[must_use]
        pub fn get_payment(
            &self,
            key: &PaymentId,
        ) -> ::core::option::Option<&PaymentRow> {
            self.rows_payment.get(key)
        }
        /// Returns the `Payment` with the key, typed by its state.
        #[must_use]
        pub fn get_payment_mut(
            &mut self,
            key: &PaymentId,
        ) -> ::core::option::Option<AnyPayment<&mut PaymentRow>> {
            self.rows_payment.get_mut(key).map(AnyPayment::of)
        }
        /// Inserts a `Payment` and returns the one that had the same key.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn insert_payment(
            &mut self,
            any: impl ::core::convert::Into<AnyPayment>,
        ) -> ::core::option::Option<AnyPayment> {
            self.rows_payment
                .insert(::core::convert::Into::<AnyPayment>::into(any).into_row())
                .map(AnyPayment::of)
        }
        /// Removes the `Payment` with the key and returns it.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn remove_payment(
            &mut self,
            key: &PaymentId,
        ) -> ::core::option::Option<AnyPayment> {
            self.rows_payment.remove(key).map(AnyPayment::of)
        }
        /// Iterates over each stored `Payment`, sorted by key.
        pub fn iter_payment(
            &self,
        ) -> impl ::core::iter::Iterator<Item = &'_ PaymentRow> + '_ {
            ::core::iter::IntoIterator::into_iter(self.rows_payment.sorted())
        }
        /// Returns the slot of the `Payment` with the key. Access by slot needs no look-up.
        #[must_use]
        pub fn slot_payment(
            &self,
            key: &PaymentId,
        ) -> ::core::option::Option<::selvedge::Slot<PaymentRow>> {
            self.rows_payment.slot(key)
        }
        /// Returns the stored `Payment` in a slot, or `None` after it has been deleted.
        #[must_use]
        pub fn at_payment(
            &self,
            slot: ::selvedge::Slot<PaymentRow>,
        ) -> ::core::option::Option<&PaymentRow> {
            self.rows_payment.at(slot)
        }
        /// Returns the `Payment` in a slot, typed by its state.
        #[must_use]
        pub fn at_payment_mut(
            &mut self,
            slot: ::selvedge::Slot<PaymentRow>,
        ) -> ::core::option::Option<AnyPayment<&mut PaymentRow>> {
            self.rows_payment.at_mut(slot).map(AnyPayment::of)
        }
        /// Returns the number of rows.
        #[must_use]
        pub fn len(&self) -> ::core::primitive::usize {
            self.rows_order.len() + self.rows_payment.len()
        }
        /// Returns `true` if the store has no rows.
        #[must_use]
        pub fn is_empty(&self) -> ::core::primitive::bool {
            self.rows_order.is_empty() && self.rows_payment.is_empty()
        }
    }
    #[automatically_derived]
    impl ::selvedge::Store for CheckoutStore {
        type Command = Command;
        type Reply = Reply;
        const SYSTEM: &'static ::core::primitive::str = "example.checkout";
        fn execute(&mut self, command: Command) -> Reply {
            Self::execute(self, command)
        }
        fn rows(
            &self,
        ) -> ::selvedge::__private::Vec<
            (&'static ::core::primitive::str, ::selvedge::__private::Value),
        > {
            ::selvedge::__private::join([
                ::selvedge::__private::encode_all(
                    self.iter_order(),
                    |row| ("Order", ::selvedge::__private::encode(row)),
                ),
                ::selvedge::__private::encode_all(
                    self.iter_payment(),
                    |row| ("Payment", ::selvedge::__private::encode(row)),
                ),
            ])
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
                    "Orders",
                    ::selvedge::__private::encode_all(
                        self.orders(),
                        |row| ::selvedge::__private::encode(&row),
                    ),
                ),
                (
                    "Owed",
                    ::selvedge::__private::encode_all(
                        self.owed(),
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
                "Order" => {
                    self.insert_order(::selvedge::wire::from_value::<AnyOrder>(row)?);
                    ::core::result::Result::Ok(())
                }
                "Payment" => {
                    self.insert_payment(
                        ::selvedge::wire::from_value::<AnyPayment>(row)?,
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
            for row in self.rows_order.values() {
                visitor.visit("Order", row);
            }
            for row in self.rows_payment.values() {
                visitor.visit("Payment", row);
            }
            for row in self.orders() {
                visitor.visit("Orders", &row);
            }
            for row in self.owed() {
                visitor.visit("Owed", &row);
            }
            true
        }
        #[inline]
        fn insert_typed(
            &mut self,
            row: &dyn ::core::any::Any,
        ) -> ::core::primitive::bool {
            self.rows_order.insert_any(row) || self.rows_payment.insert_any(row)
        }
    }
    #[automatically_derived]
    impl ::selvedge::storage::Persistent for CheckoutStore {
        const LAYOUT: &'static ::selvedge::storage::StorageLayout = {
            use ::selvedge::storage as s;
            &s::StorageLayout {
                version: "",
                tables: &[
                    s::Table {
                        entity: "Order",
                        name: "order",
                        columns: &[
                            s::Column {
                                name: "order",
                                wire: "order",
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
                                name: "total",
                                wire: "total",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "payment",
                                wire: "payment",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[
                            ("Awaiting", "Cancelled"),
                            ("Awaiting", "Paid"),
                            ("Placed", "Awaiting"),
                            ("Placed", "Cancelled"),
                        ],
                        fingerprint: "1-b8b0a2a1028789a8",
                    },
                    s::Table {
                        entity: "Payment",
                        name: "payment",
                        columns: &[
                            s::Column {
                                name: "payment",
                                wire: "payment",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "state",
                                wire: "state",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "order",
                                wire: "order",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "amount",
                                wire: "amount",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[("Pending", "Captured"), ("Pending", "Voided")],
                        fingerprint: "1-bfc7e55739375c4b",
                    },
                ],
                commands: &[
                    s::Footprint {
                        command: "Place",
                        isolation: s::Isolation::Tables,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["order"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::All,
                                states: &["Placed", "Awaiting"],
                                may_change: false,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Ask",
                        isolation: s::Isolation::Keys,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["order"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                            s::TableRead {
                                table: 1usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["payment"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Capture",
                        isolation: s::Isolation::Keys,
                        reads: &[
                            s::TableRead {
                                table: 1usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["payment"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Row(0usize, &["order"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Cancel",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["order"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Close",
                        isolation: s::Isolation::Sets,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["order"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                            s::TableRead {
                                table: 1usize,
                                filter: s::RowFilter::Equal(
                                    2usize,
                                    s::Term::Input(&["order"]),
                                ),
                                states: &["Pending"],
                                may_change: true,
                            },
                        ],
                    },
                ],
            }
        };
        #[inline]
        fn totals(
            command: ::core::primitive::usize,
        ) -> &'static [::selvedge::storage::internal::Total] {
            use ::selvedge::storage as s;
            match command {
                0usize => {
                    const {
                        &[
                            s::internal::Total {
                                read: 1usize,
                                kind: s::internal::TotalKind::Sum(2usize, false),
                                test: s::internal::RowTest::All(&[]),
                            },
                        ]
                    }
                }
                _ => &[],
            }
        }
        #[inline]
        fn dispatch_with_totals(
            &mut self,
            command: Command,
            totals: &[::core::option::Option<::core::primitive::i64>],
        ) -> Reply {
            match command {
                Command::Place(input) => self.execute_place(input, totals),
                _ => ::selvedge::Store::execute(self, command),
            }
        }
        #[inline]
        fn rows_unlike(
            &self,
            other: &Self,
        ) -> ::selvedge::__private::Vec<
            (&'static ::core::primitive::str, ::selvedge::__private::Value),
        > {
            let mut rows = ::selvedge::__private::Vec::new();
            for row in ::selvedge::__private::unlike(
                &self.rows_order,
                &other.rows_order,
            ) {
                rows.push(("Order", ::selvedge::__private::encode(row)));
            }
            for row in ::selvedge::__private::unlike(
                &self.rows_payment,
                &other.rows_payment,
            ) {
                rows.push(("Payment", ::selvedge::__private::encode(row)));
            }
            rows
        }
    }
    #[automatically_derived]
    impl ::selvedge::serve::Served for CheckoutStore {
        type Caller = ();
        const OPERATIONS: &'static [::selvedge::serve::Operation] = {
            #[allow(unused_imports)]
            use ::selvedge::serve as s;
            &[
                s::Operation {
                    path: "/commands/Place",
                    name: "Place",
                    entity: "Order",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Ask",
                    name: "Ask",
                    entity: "Order",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Capture",
                    name: "Capture",
                    entity: "Payment",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Cancel",
                    name: "Cancel",
                    entity: "Order",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Close",
                    name: "Close",
                    entity: "Order",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/views/Orders",
                    name: "Orders",
                    entity: "Order",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/Orders",
                    name: "Orders",
                    entity: "Order",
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
                    path: "/views/Owed",
                    name: "Owed",
                    entity: "Payment",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
            ]
        };
        const SENT: &'static [(
            &'static ::core::primitive::str,
            &'static [::selvedge::serve::SuppliedPart],
        )] = &[
            ("Place", &[]),
            ("Ask", &[]),
            ("Capture", &[]),
            ("Cancel", &[]),
            ("Close", &[]),
        ];
        const ROWS: &'static [::selvedge::serve::RowAccess] = &[
            ::selvedge::serve::RowAccess {
                normalize: ::selvedge::__private::normalize::<OrderId>,
                tenants: &[],
                owners: &[],
            },
            ::selvedge::serve::RowAccess {
                normalize: ::selvedge::__private::normalize::<PaymentId>,
                tenants: &[],
                owners: &[],
            },
        ];
    }
    #[automatically_derived]
    impl ::selvedge::storage::StoredRow for AnyOrder {
        type Store = CheckoutStore;
        type Key = OrderId;
        const TABLE: ::core::primitive::usize = 0usize;
    }
    #[automatically_derived]
    impl ::selvedge::storage::StoredRow for AnyPayment {
        type Store = CheckoutStore;
        type Key = PaymentId;
        const TABLE: ::core::primitive::usize = 1usize;
    }
    /// A row of the view `Orders` of `Order`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct OrdersRow {
        /// `order` on the wire.
        pub order: OrderId,
        /// `total` on the wire.
        pub total: Coins,
        /// `payment` on the wire; may be absent.
        pub payment: ::core::option::Option<PaymentId>,
        /// The state of the row.
        pub state: OrderState,
    }
    ::selvedge::__private::record! {
        OrdersRow { required order "order" OrderId, required total "total" Coins,
        optional payment "payment" PaymentId, required state "state" OrderState, }
    }
    /// A row of the view `Owed` of `Payment`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct OwedRow {
        /// `payment` on the wire.
        pub payment: PaymentId,
        /// `order` on the wire.
        pub order: OrderId,
        /// `amount` on the wire.
        pub amount: Coins,
        /// The state of the row.
        pub state: PaymentState,
    }
    ::selvedge::__private::record! {
        OwedRow { required payment "payment" PaymentId, required order "order" OrderId,
        required amount "amount" Coins, required state "state" PaymentState, }
    }
    pub mod __unreserved {
        use super::*;
        /// `Order` without a box, and with a `T` that it carries through its transitions.
        pub type OrderWith<S, T> = super::Order<S, ::selvedge::With<OrderRow, T>>;
        /// `AnyOrder` without a box, and with a `T` that it carries through its transitions.
        pub type AnyOrderWith<T> = super::AnyOrder<::selvedge::With<OrderRow, T>>;
        /// The methods of `Order` whose results depend on the state, for generic code.
        #[allow(
            clippy::too_many_arguments,
            clippy::result_large_err,
            clippy::missing_errors_doc
        )]
        pub trait GenericOrder<
            S,
            R: ::selvedge::Hold<OrderRow>,
        >: ::core::convert::Into<Order<S, R>> {
            /// Calls `AnyOrder::cancel`, and returns the row.
            #[track_caller]
            fn cancel(self, input: Cancel) -> (AnyOrder<R>, Reply)
            where
                S: order::AcceptsCancel,
            {
                ::core::convert::Into::into(self).into_any().cancel(input)
            }
            /// Calls `AnyOrder::do_cancel`, and returns the row.
            #[track_caller]
            fn do_cancel(self) -> (AnyOrder<R>, Reply)
            where
                S: order::AcceptsCancel,
            {
                ::core::convert::Into::into(self).into_any().do_cancel()
            }
        }
        impl<S, R: ::selvedge::Hold<OrderRow>> GenericOrder<S, R> for Order<S, R> {}
        /// `Payment` without a box, and with a `T` that it carries through its transitions.
        pub type PaymentWith<S, T> = super::Payment<S, ::selvedge::With<PaymentRow, T>>;
        /// `AnyPayment` without a box, and with a `T` that it carries through its transitions.
        pub type AnyPaymentWith<T> = super::AnyPayment<::selvedge::With<PaymentRow, T>>;
    }
}
#[allow(unused_imports, unreachable_pub)]
pub use self::__lifecycle::{
    __unreserved::*, OrderId, PaymentId, Coins, Place, Ask, Capture, Cancel, Close,
    Placed, Asked, Captured, Cancelled, Closed, NoOrder, NoPayment, TooMuch, Taken,
    TooLate, OrderState, PaymentState, Command, Event, Error, Outcome, OrderRow, Order,
    OrderMut, AnyOrder, AnyOrderMut, order, PaymentRow, Payment, PaymentMut, AnyPayment,
    AnyPaymentMut, payment, CheckoutStore, OrdersRow, OwedRow, Reply,
};
