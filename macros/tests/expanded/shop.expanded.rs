// The expansion of shop.rs by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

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
    /// The input of the command `Buy`. Its outcomes are `ordered` and `kept`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Buy {
        /// `id` on the wire.
        pub id: OrderId,
        /// `quantity` on the wire.
        pub quantity: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        Buy { required id "id" OrderId, required quantity
        "quantity"::core::primitive::i64, }
    }
    /// The input of the command `Send`. Its outcomes are `unknown`, `too-late` and `sent`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Send {
        /// `id` on the wire.
        pub id: OrderId,
        /// `left_by` on the wire.
        pub left_by: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        Send { required id "id" OrderId, required left_by
        "left_by"::selvedge::__private::String, }
    }
    /// The input of the command `Cancel`. Its outcomes are `unknown`, `forgotten` and `cancelled`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Cancel {
        /// `id` on the wire.
        pub id: OrderId,
    }
    ::selvedge::__private::record! {
        Cancel { required id "id" OrderId, }
    }
    /// The input of the command `Ask`. Its outcomes are `asked` and `kept`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Ask {
        /// `id` on the wire.
        pub id: PaymentId,
        /// `amount` on the wire.
        pub amount: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        Ask { required id "id" PaymentId, required amount "amount"::core::primitive::i64,
        }
    }
    /// The input of the command `Pay`. Its outcomes are `unknown`, `settled`, `too-little` and `paid`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Pay {
        /// `id` on the wire.
        pub id: PaymentId,
        /// `amount` on the wire.
        pub amount: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        Pay { required id "id" PaymentId, required amount "amount"::core::primitive::i64,
        }
    }
    /// The event `Ordered`, emitted by `Buy.ordered`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Ordered {
        /// `id` on the wire.
        pub id: OrderId,
        /// `quantity` on the wire.
        pub quantity: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        Ordered { required id "id" OrderId, required quantity
        "quantity"::core::primitive::i64, }
    }
    /// The event `Sent`, emitted by `Send.sent`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Sent {
        /// `id` on the wire.
        pub id: OrderId,
        /// `left_by` on the wire.
        pub left_by: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        Sent { required id "id" OrderId, required left_by
        "left_by"::selvedge::__private::String, }
    }
    /// The event `Cancelled`, emitted by `Cancel.cancelled`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Cancelled {
        /// `id` on the wire.
        pub id: OrderId,
    }
    ::selvedge::__private::record! {
        Cancelled { required id "id" OrderId, }
    }
    /// The event `Forgotten`, emitted by `Cancel.forgotten`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Forgotten {
        /// `id` on the wire.
        pub id: OrderId,
    }
    ::selvedge::__private::record! {
        Forgotten { required id "id" OrderId, }
    }
    /// The event `Asked`, emitted by `Ask.asked`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Asked {
        /// `id` on the wire.
        pub id: PaymentId,
        /// `amount` on the wire.
        pub amount: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        Asked { required id "id" PaymentId, required amount
        "amount"::core::primitive::i64, }
    }
    /// The event `Paid`, emitted by `Pay.paid`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Paid {
        /// `id` on the wire.
        pub id: PaymentId,
        /// `amount` on the wire.
        pub amount: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        Paid { required id "id" PaymentId, required amount
        "amount"::core::primitive::i64, }
    }
    /// The error `NoOrder`, reported by `Send.unknown` and `Cancel.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct NoOrder {
        /// `id` on the wire.
        pub id: OrderId,
    }
    ::selvedge::__private::record! {
        NoOrder { required id "id" OrderId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for NoOrder {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "no order")?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for NoOrder {}
    /// The error `TooLate`, reported by `Send.too-late`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct TooLate {
        /// `id` on the wire.
        pub id: OrderId,
        /// `quantity` on the wire.
        pub quantity: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        TooLate { required id "id" OrderId, required quantity
        "quantity"::core::primitive::i64, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for TooLate {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "too late")?;
            message.field("id", &self.id)?;
            message.field("quantity", &self.quantity)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for TooLate {}
    /// The error `NoPayment`, reported by `Pay.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct NoPayment {
        /// `id` on the wire.
        pub id: PaymentId,
    }
    ::selvedge::__private::record! {
        NoPayment { required id "id" PaymentId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for NoPayment {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "no payment")?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for NoPayment {}
    /// The error `TooLittle`, reported by `Pay.too-little`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct TooLittle {
        /// `id` on the wire.
        pub id: PaymentId,
        /// `amount` on the wire.
        pub amount: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        TooLittle { required id "id" PaymentId, required amount
        "amount"::core::primitive::i64, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for TooLittle {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "too little")?;
            message.field("id", &self.id)?;
            message.field("amount", &self.amount)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for TooLittle {}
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
        /// `Open`
        Open,
        /// It is on its way.
        Settled,
        /// `Failed`
        Failed,
    }
    ::selvedge::__private::unit_enum! {
        OrderState { Open "Open", Settled "Settled", Failed "Failed", }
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
        /// `Open`
        Open,
        /// `Settled`
        Settled,
    }
    ::selvedge::__private::unit_enum! {
        PaymentState { Open "Open", Settled "Settled", }
    }
    /// A command of `example.shop` with its input.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Command {
        /// In a database, `Buy` locks only its row, at any isolation level.
        Buy(Buy),
        /// In a database, `Send` locks only its row, at any isolation level.
        Send(Send),
        /// In a database, `Cancel` locks only its row, at any isolation level.
        Cancel(Cancel),
        /// In a database, `Ask` locks only its row, at any isolation level.
        Ask(Ask),
        /// In a database, `Pay` locks only its row, at any isolation level.
        Pay(Pay),
    }
    ::selvedge::__private::tagged_enum! {
        Command { 0 Buy "Buy", 1 Send "Send", 2 Cancel "Cancel", 3 Ask "Ask", else 4 Pay
        "Pay" }
    }
    /// An event of `example.shop`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Event {
        /// `Ordered`
        Ordered(Ordered),
        /// `Sent`
        Sent(Sent),
        /// `Cancelled`
        Cancelled(Cancelled),
        /// `Forgotten`
        Forgotten(Forgotten),
        /// `Asked`
        Asked(Asked),
        /// `Paid`
        Paid(Paid),
    }
    ::selvedge::__private::tagged_enum! {
        Event { 0 Ordered "Ordered", 1 Sent "Sent", 2 Cancelled "Cancelled", 3 Forgotten
        "Forgotten", 4 Asked "Asked", else 5 Paid "Paid" }
    }
    /// An error of `example.shop`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Error {
        /// `NoOrder`
        NoOrder(NoOrder),
        /// `TooLate`
        TooLate(TooLate),
        /// `NoPayment`
        NoPayment(NoPayment),
        /// `TooLittle`
        TooLittle(TooLittle),
    }
    ::selvedge::__private::tagged_enum! {
        Error { 0 NoOrder "NoOrder", 1 TooLate "TooLate", 2 NoPayment "NoPayment", else 3
        TooLittle "TooLittle" }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Error {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            match self {
                Self::NoOrder(error) => ::core::fmt::Display::fmt(error, f),
                Self::TooLate(error) => ::core::fmt::Display::fmt(error, f),
                Self::NoPayment(error) => ::core::fmt::Display::fmt(error, f),
                Self::TooLittle(error) => ::core::fmt::Display::fmt(error, f),
            }
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for Error {}
    /// The outcomes of all commands of `example.shop`.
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
        /// `Buy` accepts with `ordered`.
        BuyOrdered,
        /// `Buy` accepts with `kept`.
        BuyKept,
        /// `Send` rejects with `unknown`.
        SendUnknown,
        /// `Send` rejects with `too-late`.
        SendTooLate,
        /// `Send` accepts with `sent`.
        SendSent,
        /// `Cancel` rejects with `unknown`.
        CancelUnknown,
        /// `Cancel` accepts with `forgotten`.
        CancelForgotten,
        /// `Cancel` accepts with `cancelled`.
        CancelCancelled,
        /// `Ask` accepts with `asked`.
        AskAsked,
        /// `Ask` accepts with `kept`.
        AskKept,
        /// `Pay` rejects with `unknown`.
        PayUnknown,
        /// `Pay` accepts with `settled`.
        PaySettled,
        /// `Pay` rejects with `too-little`.
        PayTooLittle,
        /// `Pay` accepts with `paid`.
        PayPaid,
    }
    ::selvedge::__private::outcomes! {
        BuyOrdered "Buy" "ordered" false, BuyKept "Buy" "kept" false, SendUnknown "Send"
        "unknown" true, SendTooLate "Send" "too-late" true, SendSent "Send" "sent" false,
        CancelUnknown "Cancel" "unknown" true, CancelForgotten "Cancel" "forgotten"
        false, CancelCancelled "Cancel" "cancelled" false, AskAsked "Ask" "asked" false,
        AskKept "Ask" "kept" false, PayUnknown "Pay" "unknown" true, PaySettled "Pay"
        "settled" false, PayTooLittle "Pay" "too-little" true, PayPaid "Pay" "paid"
        false,
    }
    ::selvedge::__private::reply! {}
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Buy {
        fn answer_ordered(self) -> (OrderRow, Ordered) {
            let event = Ordered {
                id: ::core::clone::Clone::clone(&self.id),
                quantity: self.quantity,
            };
            let row = OrderRow {
                id: self.id,
                quantity: self.quantity,
                left_by: ::core::option::Option::None,
                state: OrderState::Open,
            };
            (row, event)
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Send {
        #[inline]
        fn answer_unknown(self) -> NoOrder {
            NoOrder { id: self.id }
        }
        #[inline]
        fn answer_too_late(self, row: &OrderRow) -> TooLate {
            TooLate {
                id: self.id,
                quantity: row.quantity,
            }
        }
        #[inline]
        fn answer_sent(self, row: &mut OrderRow) -> Sent {
            let event = Sent {
                id: self.id,
                left_by: ::core::clone::Clone::clone(&self.left_by),
            };
            row.left_by = ::core::option::Option::Some(self.left_by);
            row.state = OrderState::Settled;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Cancel {
        #[inline]
        fn answer_unknown(self) -> NoOrder {
            NoOrder { id: self.id }
        }
        #[inline]
        fn answer_forgotten(self) -> Forgotten {
            Forgotten { id: self.id }
        }
        #[inline]
        fn answer_cancelled(self, row: &mut OrderRow) -> Cancelled {
            let event = Cancelled { id: self.id };
            row.left_by = ::core::option::Option::None;
            row.state = OrderState::Failed;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Ask {
        fn answer_asked(self) -> (PaymentRow, Asked) {
            let event = Asked {
                id: self.id,
                amount: self.amount,
            };
            let row = PaymentRow {
                id: self.id,
                amount: self.amount,
                state: PaymentState::Open,
            };
            (row, event)
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Pay {
        #[inline]
        fn answer_unknown(self) -> NoPayment {
            NoPayment { id: self.id }
        }
        #[inline]
        fn answer_too_little(self) -> TooLittle {
            TooLittle {
                id: self.id,
                amount: self.amount,
            }
        }
        #[inline]
        fn answer_paid(self, row: &mut PaymentRow) -> Paid {
            let event = Paid {
                id: self.id,
                amount: self.amount,
            };
            row.state = PaymentState::Settled;
            event
        }
    }
    /// A customer's request for goods.
    ///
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
        id: OrderId,
        quantity: ::core::primitive::i64,
        left_by: ::core::option::Option<::selvedge::__private::String>,
        state: OrderState,
    }
    impl OrderRow {
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> &OrderId {
            &self.id
        }
        /// `quantity` on the wire.
        #[must_use]
        pub fn quantity(&self) -> ::core::primitive::i64 {
            self.quantity
        }
        /// `leftBy` on the wire; may be absent.
        #[must_use]
        pub fn left_by(&self) -> ::core::option::Option<&::selvedge::__private::String> {
            self.left_by.as_ref()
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
                ::core::matches!(state, OrderState::Settled) || self.left_by.is_none(),
                state.name(),
                "leftBy",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(state, OrderState::Settled) || self.left_by.is_some(),
                state.name(),
                "leftBy",
                "must be present",
            )?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::selvedge::__private::Keyed for OrderRow {
        type Key = OrderId;
        fn key(&self) -> &Self::Key {
            &self.id
        }
    }
    ::selvedge::__private::record! {
        OrderRow satisfies state { required id "id" OrderId, required quantity
        "quantity"::core::primitive::i64, optional left_by
        "leftBy"::selvedge::__private::String, required state "state" OrderState, }
    }
    /// A customer's request for goods.
    ///
    /// A `Order` in the state `S`. It owns its row; [`OrderMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | no row | `Buy` | `absent` | `Open` |
    /// | `Open`, `Settled`, `Failed` | `Buy` | `otherwise` | the same state |
    /// | `Open` | `Send` | `otherwise` | `Settled` |
    /// | `Failed` | `Cancel` | `self in {Failed}` | no row |
    /// | `Open`, `Settled` | `Cancel` | `otherwise` | `Failed` |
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
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> &OrderId {
            &self.row.id
        }
        /// `quantity` on the wire.
        #[must_use]
        pub fn quantity(&self) -> ::core::primitive::i64 {
            self.row.quantity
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
        /// A row in `Open`.
        Open(Order<order::Open, R>),
        /// It is on its way.
        Settled(Order<order::Settled, R>),
        /// A row in `Failed`.
        Failed(Order<order::Failed, R>),
    }
    /// A `Order` in any state, borrowed from its store.
    pub type AnyOrderMut<'a> = AnyOrder<&'a mut OrderRow>;
    ::selvedge::__private::any_state! {
        AnyOrder < Order, OrderRow, OrderState > id : & OrderId { Open order::Open,
        Settled order::Settled, Failed order::Failed, }
    }
    /// The states of `Order`, and the outcomes of commands in each.
    pub mod order {
        /// A state of `Order` as a type. Sealed.
        pub trait State: __sealed::State {
            /// The state as a value.
            const STATE: super::OrderState;
        }
        /// The state `Open` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Open;
        #[automatically_derived]
        impl ::core::cmp::Eq for Open {}
        impl State for Open {
            const STATE: super::OrderState = super::OrderState::Open;
        }
        /// It is on its way.
        ///
        /// The state `Settled` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Settled;
        #[automatically_derived]
        impl ::core::cmp::Eq for Settled {}
        impl State for Settled {
            const STATE: super::OrderState = super::OrderState::Settled;
        }
        /// The final state `Failed` of `Order` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Failed;
        #[automatically_derived]
        impl ::core::cmp::Eq for Failed {}
        impl State for Failed {
            const STATE: super::OrderState = super::OrderState::Failed;
        }
        #[doc(hidden)]
        mod __sealed {
            pub trait State {}
            impl State for super::Open {}
            impl State for super::Settled {}
            impl State for super::Failed {}
        }
        /// The outcomes of commands in the state `Open`.
        pub mod open {
            /// The accepting outcomes of `Buy` in `Open`, `Settled` and `Failed`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum BuyOutcome<
                S,
                R = ::selvedge::__private::Box<super::super::OrderRow>,
            > {
                /// `kept`: changes nothing.
                Kept {
                    /// The row after the command.
                    order: super::super::Order<S, R>,
                },
            }
            #[automatically_derived]
            impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
            for BuyOutcome<S, R> {}
            /// The accepting outcomes of `Send` in `Open`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum SendOutcome<
                R = ::selvedge::__private::Box<super::super::OrderRow>,
            > {
                /// `sent`: moves to `Settled` (`settle`).
                Sent {
                    /// The row after the command.
                    order: super::super::Order<super::Settled, R>,
                    /// The emitted event.
                    event: super::super::Sent,
                },
            }
            #[automatically_derived]
            impl<R: ::core::cmp::Eq> ::core::cmp::Eq for SendOutcome<R> {}
            /// The accepting outcomes of `Cancel` in `Open` and `Settled`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum CancelOutcome<
                R = ::selvedge::__private::Box<super::super::OrderRow>,
            > {
                /// `cancelled`: moves to `Failed` (`fail`).
                Cancelled {
                    /// The row after the command.
                    order: super::super::Order<super::Failed, R>,
                    /// The emitted event.
                    event: super::super::Cancelled,
                },
            }
            #[automatically_derived]
            impl<R: ::core::cmp::Eq> ::core::cmp::Eq for CancelOutcome<R> {}
        }
        /// The outcomes of commands in the state `Settled`.
        pub mod settled {
            pub use super::open::BuyOutcome;
            pub use super::open::CancelOutcome;
        }
        /// The outcomes of commands in the state `Failed`.
        pub mod failed {
            pub use super::open::BuyOutcome;
            /// The accepting outcomes of `Cancel` in `Failed`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum CancelOutcome {
                /// `forgotten`: deletes the row.
                Forgotten {
                    /// The emitted event.
                    event: super::super::Forgotten,
                },
            }
            #[automatically_derived]
            impl ::core::cmp::Eq for CancelOutcome {}
        }
        /// Commands and their outcomes if there is no `Order` with the key.
        pub mod absent {
            /// The accepting outcomes of `Buy` if there is no row.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum BuyOutcome {
                /// `ordered`: creates the `Order`.
                Ordered {
                    /// The row after the command.
                    order: super::super::Order<super::Open>,
                    /// The emitted event.
                    event: super::super::Ordered,
                },
            }
            #[automatically_derived]
            impl ::core::cmp::Eq for BuyOutcome {}
            /// Executes `Buy` if there is no row. The first outcome whose guard holds gives the result:
            ///
            /// - `ordered`, `absent`: `Open`
            #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
            pub fn buy(input: super::super::Buy) -> BuyOutcome {
                {
                    let (row, event) = input.answer_ordered();
                    BuyOutcome::Ordered {
                        order: super::super::Order::of(
                            ::selvedge::__private::Box::new(row),
                        ),
                        event,
                    }
                }
            }
        }
        /// A state in which `Buy` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Buy` is not a legal command in state `{Self}`",
            note = "`Buy` is legal in `Open`, `Settled` and `Failed`, and where there is no row yet"
        )]
        pub trait AcceptsBuy: State {}
        impl AcceptsBuy for Open {}
        impl AcceptsBuy for Settled {}
        impl AcceptsBuy for Failed {}
        /// A state in which `Send` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Send` is not a legal command in state `{Self}`",
            note = "`Send` is legal in `Open`"
        )]
        pub trait AcceptsSend: State {}
        impl AcceptsSend for Open {}
        /// A state in which `Cancel` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Cancel` is not a legal command in state `{Self}`",
            note = "`Cancel` is legal in `Open`, `Settled` and `Failed`"
        )]
        pub trait AcceptsCancel: State {}
        impl AcceptsCancel for Open {}
        impl AcceptsCancel for Settled {}
        impl AcceptsCancel for Failed {}
        /// A state from which a declared move of `Order` leads to `T`.
        #[diagnostic::on_unimplemented(
            message = "`{Self}` may not become `{T}`",
            label = "no declared move leads there"
        )]
        pub trait MayBecome<T: State>: State {}
        impl MayBecome<Settled> for Open {}
        impl MayBecome<Failed> for Open {}
        impl MayBecome<Failed> for Settled {}
        #[doc(hidden)]
        #[allow(dead_code)]
        pub mod __illegal {
            #[diagnostic::on_unimplemented(
                message = "`Send` is not a legal command in state `Settled` of `Order`",
                label = "in state `Settled` of `Order`, `Send` can only be rejected",
                note = "`Send` is legal in `Open`",
                note = "legal commands in `Settled` of `Order`: `Buy` and `Cancel`"
            )]
            pub trait SendInSettled {}
            #[diagnostic::on_unimplemented(
                message = "`settle` is not a legal move from `Settled` of `Order`",
                label = "`settle` does not start in `Settled` of `Order`",
                note = "`settle` leads from `Open` to `Settled`",
                note = "legal moves from `Settled` of `Order`: `fail`"
            )]
            pub trait SettleFromSettled {}
            #[diagnostic::on_unimplemented(
                message = "`Send` is not a legal command in state `Failed` of `Order`",
                label = "in state `Failed` of `Order`, `Send` can only be rejected",
                note = "`Send` is legal in `Open`",
                note = "legal commands in `Failed` of `Order`: `Buy` and `Cancel`"
            )]
            pub trait SendInFailed {}
            #[diagnostic::on_unimplemented(
                message = "`settle` is not a legal move from `Failed` of `Order`",
                label = "`settle` does not start in `Failed` of `Order`",
                note = "`settle` leads from `Open` to `Settled`",
                note = "legal moves from `Failed` of `Order`: none"
            )]
            pub trait SettleFromFailed {}
            #[diagnostic::on_unimplemented(
                message = "`fail` is not a legal move from `Failed` of `Order`",
                label = "`fail` does not start in `Failed` of `Order`",
                note = "`fail` leads from `Open` and `Settled` to `Failed`",
                note = "legal moves from `Failed` of `Order`: none"
            )]
            pub trait FailFromFailed {}
        }
    }
    impl<S: order::AcceptsBuy, R: ::selvedge::Hold<OrderRow>> Order<S, R> {
        /// Executes `Buy` in `Open`, `Settled` and `Failed`. The first outcome whose guard holds gives the result:
        ///
        /// - `kept`, `otherwise`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn buy(self, input: Buy) -> order::open::BuyOutcome<S, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Buy");
            order::open::BuyOutcome::Kept {
                order: self,
            }
        }
        /// Calls `buy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_buy(
            self,
            quantity_: ::core::primitive::i64,
        ) -> order::open::BuyOutcome<S, R> {
            let input = Buy {
                id: ::core::clone::Clone::clone(&self.row().id),
                quantity: quantity_,
            };
            self.buy(input)
        }
    }
    impl<S: order::AcceptsSend, R: ::selvedge::Hold<OrderRow>> Order<S, R> {
        /// Executes `Send` in `Open`. The first outcome whose guard holds gives the result:
        ///
        /// - `sent`, `otherwise`: `Settled`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn send(mut self, input: Send) -> order::open::SendOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Send");
            let event = input.answer_sent(&mut self.row);
            order::open::SendOutcome::Sent {
                order: Order::of(self.row),
                event,
            }
        }
        /// Calls `send` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_send(
            self,
            left_by_: ::selvedge::__private::String,
        ) -> order::open::SendOutcome<R> {
            let input = Send {
                id: ::core::clone::Clone::clone(&self.row().id),
                left_by: left_by_,
            };
            self.send(input)
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Open, R> {
        /// Executes `Cancel` in `Open`. The first outcome whose guard holds gives the result:
        ///
        /// - `cancelled`, `otherwise`: `Failed`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn cancel(mut self, input: Cancel) -> order::open::CancelOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Cancel");
            let event = input.answer_cancelled(&mut self.row);
            order::open::CancelOutcome::Cancelled {
                order: Order::of(self.row),
                event,
            }
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> order::open::CancelOutcome<R> {
            let input = Cancel {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.cancel(input)
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Settled, R> {
        /// `leftBy` on the wire; may be absent.
        #[must_use]
        pub fn left_by(&self) -> &::selvedge::__private::String {
            ::selvedge::__private::present(self.row.left_by.as_ref())
        }
        /// Executes `Cancel` in `Settled`. The first outcome whose guard holds gives the result:
        ///
        /// - `cancelled`, `otherwise`: `Failed`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn cancel(mut self, input: Cancel) -> order::settled::CancelOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Cancel");
            let event = input.answer_cancelled(&mut self.row);
            order::settled::CancelOutcome::Cancelled {
                order: Order::of(self.row),
                event,
            }
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> order::settled::CancelOutcome<R> {
            let input = Cancel {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.cancel(input)
        }
    }
    impl<R: ::selvedge::Hold<OrderRow>> Order<order::Failed, R> {
        /// Executes `Cancel` in `Failed`. The first outcome whose guard holds gives the result:
        ///
        /// - `forgotten`, `self in {Failed}`: no row
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn cancel(self, input: Cancel) -> order::failed::CancelOutcome
        where
            R: ::selvedge::Owned<OrderRow>,
        {
            ::selvedge::__private::check_key(&self.row, &input.id, "Cancel");
            let event = input.answer_forgotten();
            order::failed::CancelOutcome::Forgotten {
                event,
            }
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> order::failed::CancelOutcome
        where
            R: ::selvedge::Owned<OrderRow>,
        {
            let input = Cancel {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.cancel(input)
        }
    }
    ::selvedge::__private::carrier! {
        Order < OrderRow, AnyOrder > carry carried carried_mut into_carried into_parts
    }
    ::selvedge::__private::reply_from! {
        order::open::BuyOutcome < S, R > { Kept => BuyKept, }
    }
    ::selvedge::__private::reply_from! {
        order::open::SendOutcome < R > { Sent event Sent => SendSent, }
    }
    ::selvedge::__private::reply_from! {
        order::open::CancelOutcome < R > { Cancelled event Cancelled => CancelCancelled,
        }
    }
    ::selvedge::__private::reply_from! {
        order::failed::CancelOutcome { Forgotten event Forgotten => CancelForgotten, }
    }
    ::selvedge::__private::reply_from! {
        order::absent::BuyOutcome { Ordered event Ordered => BuyOrdered, }
    }
    ::selvedge::__private::moves! {
        Order < order::Open, OrderRow, OrderState > { #[doc =
        " Moves to `Settled` (`settle`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Settled` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Send`"]
        take_settle Settled order::Settled; #[doc =
        " Moves to `Failed` (`fail`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Failed` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Cancel`"]
        take_fail Failed order::Failed; }
    }
    ::selvedge::__private::moves! {
        Order < order::Settled, OrderRow, OrderState > { #[doc =
        " Moves to `Failed` (`fail`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Failed` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Cancel`"]
        take_fail Failed order::Failed; }
    }
    ::selvedge::__private::moves! {
        Order < order::Failed, OrderRow, OrderState > {}
    }
    ::selvedge::__private::illegal! {
        Order < order::Settled > { send(Send) [order::Settled :
        order::__illegal::SendInSettled]; do_send(::selvedge::__private::String)
        [order::Settled : order::__illegal::SendInSettled]; take_settle() [order::Settled
        : order::__illegal::SettleFromSettled]; }
    }
    ::selvedge::__private::illegal! {
        Order < order::Failed > { send(Send) [order::Failed :
        order::__illegal::SendInFailed]; do_send(::selvedge::__private::String)
        [order::Failed : order::__illegal::SendInFailed]; take_settle() [order::Failed :
        order::__illegal::SettleFromFailed]; take_fail() [order::Failed :
        order::__illegal::FailFromFailed]; }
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
                Command::Buy(input) if input.id == row.id => {
                    ShopStore::__execute_buy(row, input)
                }
                Command::Send(input) if input.id == row.id => {
                    ShopStore::__execute_send(row, input)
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
        /// Executes `Buy`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn buy(self, input: Buy) -> (AnyOrder<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Buy");
            let mut row = row;
            let reply = ShopStore::__execute_buy(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `buy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_buy(self, quantity_: ::core::primitive::i64) -> (AnyOrder<R>, Reply) {
            let input = Buy {
                id: ::core::clone::Clone::clone(&self.row().id),
                quantity: quantity_,
            };
            self.buy(input)
        }
        /// Executes `Send`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn send(self, input: Send) -> (AnyOrder<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Send");
            let mut row = row;
            let reply = ShopStore::__execute_send(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `send` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_send(
            self,
            left_by_: ::selvedge::__private::String,
        ) -> (AnyOrder<R>, Reply) {
            let input = Send {
                id: ::core::clone::Clone::clone(&self.row().id),
                left_by: left_by_,
            };
            self.send(input)
        }
        /// Executes `Cancel`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn cancel(
            self,
            input: Cancel,
        ) -> (::core::option::Option<AnyOrder<R>>, Reply)
        where
            R: ::selvedge::Owned<OrderRow>,
        {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Cancel");
            let key = ::core::clone::Clone::clone(&input.id);
            let (row, reply) = row
                .lend(|row| {
                    let mut store = ShopStore::new();
                    store.rows_order.insert(row);
                    let reply = store.execute_cancel(input);
                    (store.rows_order.remove(&key), reply)
                });
            (row.map(Self::of), reply)
        }
        /// Calls `cancel` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_cancel(self) -> (::core::option::Option<AnyOrder<R>>, Reply)
        where
            R: ::selvedge::Owned<OrderRow>,
        {
            let input = Cancel {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.cancel(input)
        }
    }
    ::selvedge::__private::store_only! {
        AnyOrder {}
    }
    /// An expected payment.
    ///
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
        id: PaymentId,
        amount: ::core::primitive::i64,
        state: PaymentState,
    }
    impl PaymentRow {
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> PaymentId {
            self.id
        }
        /// `amount` on the wire.
        #[must_use]
        pub fn amount(&self) -> ::core::primitive::i64 {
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
            &self.id
        }
    }
    ::selvedge::__private::record! {
        PaymentRow satisfies state { required id "id" PaymentId, required amount
        "amount"::core::primitive::i64, required state "state" PaymentState, }
    }
    /// An expected payment.
    ///
    /// A `Payment` in the state `S`. It owns its row; [`PaymentMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | no row | `Ask` | `absent` | `Open` |
    /// | `Open`, `Settled` | `Ask` | `otherwise` | the same state |
    /// | `Settled` | `Pay` | `self in {Settled}` | the same state |
    /// | `Open` | `Pay` | `otherwise` | `Settled` |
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
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> PaymentId {
            self.row.id
        }
        /// `amount` on the wire.
        #[must_use]
        pub fn amount(&self) -> ::core::primitive::i64 {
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
        /// A row in `Open`.
        Open(Payment<payment::Open, R>),
        /// A row in `Settled`.
        Settled(Payment<payment::Settled, R>),
    }
    /// A `Payment` in any state, borrowed from its store.
    pub type AnyPaymentMut<'a> = AnyPayment<&'a mut PaymentRow>;
    ::selvedge::__private::any_state! {
        AnyPayment < Payment, PaymentRow, PaymentState > id : PaymentId { Open
        payment::Open, Settled payment::Settled, }
    }
    /// The states of `Payment`, and the outcomes of commands in each.
    pub mod payment {
        /// A state of `Payment` as a type. Sealed.
        pub trait State: __sealed::State {
            /// The state as a value.
            const STATE: super::PaymentState;
        }
        /// The state `Open` of `Payment` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Open;
        #[automatically_derived]
        impl ::core::cmp::Eq for Open {}
        impl State for Open {
            const STATE: super::PaymentState = super::PaymentState::Open;
        }
        /// The final state `Settled` of `Payment` as a type.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy
        )]
        pub struct Settled;
        #[automatically_derived]
        impl ::core::cmp::Eq for Settled {}
        impl State for Settled {
            const STATE: super::PaymentState = super::PaymentState::Settled;
        }
        #[doc(hidden)]
        mod __sealed {
            pub trait State {}
            impl State for super::Open {}
            impl State for super::Settled {}
        }
        /// The outcomes of commands in the state `Open`.
        pub mod open {
            /// The accepting outcomes of `Ask` in `Open` and `Settled`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum AskOutcome<
                S,
                R = ::selvedge::__private::Box<super::super::PaymentRow>,
            > {
                /// `kept`: changes nothing.
                Kept {
                    /// The row after the command.
                    payment: super::super::Payment<S, R>,
                },
            }
            #[automatically_derived]
            impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
            for AskOutcome<S, R> {}
            /// The accepting outcomes of `Pay` in `Open`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum PayOutcome<
                R = ::selvedge::__private::Box<super::super::PaymentRow>,
            > {
                /// `paid`: moves to `Settled` (`settle`).
                Paid {
                    /// The row after the command.
                    payment: super::super::Payment<super::Settled, R>,
                    /// The emitted event.
                    event: super::super::Paid,
                },
            }
            #[automatically_derived]
            impl<R: ::core::cmp::Eq> ::core::cmp::Eq for PayOutcome<R> {}
        }
        /// The outcomes of commands in the state `Settled`.
        pub mod settled {
            pub use super::open::AskOutcome;
            /// The accepting outcomes of `Pay` in `Settled`.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum PayOutcome<
                S,
                R = ::selvedge::__private::Box<super::super::PaymentRow>,
            > {
                /// `settled`: changes nothing.
                Settled {
                    /// The row after the command.
                    payment: super::super::Payment<S, R>,
                },
            }
            #[automatically_derived]
            impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
            for PayOutcome<S, R> {}
        }
        /// Commands and their outcomes if there is no `Payment` with the key.
        pub mod absent {
            /// The accepting outcomes of `Ask` if there is no row.
            #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
            #[must_use]
            pub enum AskOutcome {
                /// `asked`: creates the `Payment`.
                Asked {
                    /// The row after the command.
                    payment: super::super::Payment<super::Open>,
                    /// The emitted event.
                    event: super::super::Asked,
                },
            }
            #[automatically_derived]
            impl ::core::cmp::Eq for AskOutcome {}
            /// Executes `Ask` if there is no row. The first outcome whose guard holds gives the result:
            ///
            /// - `asked`, `absent`: `Open`
            #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
            pub fn ask(input: super::super::Ask) -> AskOutcome {
                {
                    let (row, event) = input.answer_asked();
                    AskOutcome::Asked {
                        payment: super::super::Payment::of(
                            ::selvedge::__private::Box::new(row),
                        ),
                        event,
                    }
                }
            }
        }
        /// A state in which `Ask` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Ask` is not a legal command in state `{Self}`",
            note = "`Ask` is legal in `Open` and `Settled`, and where there is no row yet"
        )]
        pub trait AcceptsAsk: State {}
        impl AcceptsAsk for Open {}
        impl AcceptsAsk for Settled {}
        /// A state in which `Pay` is a legal command.
        #[diagnostic::on_unimplemented(
            message = "`Pay` is not a legal command in state `{Self}`",
            note = "`Pay` is legal in `Open` and `Settled`"
        )]
        pub trait AcceptsPay: State {}
        impl AcceptsPay for Open {}
        impl AcceptsPay for Settled {}
        /// A state from which a declared move of `Payment` leads to `T`.
        #[diagnostic::on_unimplemented(
            message = "`{Self}` may not become `{T}`",
            label = "no declared move leads there"
        )]
        pub trait MayBecome<T: State>: State {}
        impl MayBecome<Settled> for Open {}
        #[doc(hidden)]
        #[allow(dead_code)]
        pub mod __illegal {
            #[diagnostic::on_unimplemented(
                message = "`settle` is not a legal move from `Settled` of `Payment`",
                label = "`settle` does not start in `Settled` of `Payment`",
                note = "`settle` leads from `Open` to `Settled`",
                note = "legal moves from `Settled` of `Payment`: none"
            )]
            pub trait SettleFromSettled {}
        }
    }
    impl<S: payment::AcceptsAsk, R: ::selvedge::Hold<PaymentRow>> Payment<S, R> {
        /// Executes `Ask` in `Open` and `Settled`. The first outcome whose guard holds gives the result:
        ///
        /// - `kept`, `otherwise`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn ask(self, input: Ask) -> payment::open::AskOutcome<S, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Ask");
            payment::open::AskOutcome::Kept {
                payment: self,
            }
        }
        /// Calls `ask` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_ask(
            self,
            amount_: ::core::primitive::i64,
        ) -> payment::open::AskOutcome<S, R> {
            let input = Ask {
                id: ::core::clone::Clone::clone(&self.row().id),
                amount: amount_,
            };
            self.ask(input)
        }
    }
    impl<R: ::selvedge::Hold<PaymentRow>> Payment<payment::Open, R> {
        /// Executes `Pay` in `Open`. The first outcome whose guard holds gives the result:
        ///
        /// - `too-little`, `input.amount < self.amount`: an error
        /// - `paid`, `otherwise`: `Settled`
        ///
        /// # Errors
        /// The rejection, together with the unchanged row.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn pay(
            mut self,
            input: Pay,
        ) -> ::core::result::Result<
            payment::open::PayOutcome<R>,
            ::selvedge::Rejected<Self, TooLittle>,
        > {
            ::selvedge::__private::check_key(&self.row, &input.id, "Pay");
            if input.amount < self.row.amount {
                ::core::result::Result::Err(::selvedge::Rejected {
                    error: input.answer_too_little(),
                    subject: self,
                })
            } else {
                let event = input.answer_paid(&mut self.row);
                ::core::result::Result::Ok(payment::open::PayOutcome::Paid {
                    payment: Payment::of(self.row),
                    event,
                })
            }
        }
        /// Calls `pay` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pay(
            self,
            amount_: ::core::primitive::i64,
        ) -> ::core::result::Result<
            payment::open::PayOutcome<R>,
            ::selvedge::Rejected<Self, TooLittle>,
        > {
            let input = Pay {
                id: ::core::clone::Clone::clone(&self.row().id),
                amount: amount_,
            };
            self.pay(input)
        }
    }
    impl<R: ::selvedge::Hold<PaymentRow>> Payment<payment::Settled, R> {
        /// Executes `Pay` in `Settled`. The first outcome whose guard holds gives the result:
        ///
        /// - `settled`, `self in {Settled}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn pay(
            self,
            input: Pay,
        ) -> payment::settled::PayOutcome<payment::Settled, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Pay");
            payment::settled::PayOutcome::Settled {
                payment: self,
            }
        }
        /// Calls `pay` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pay(
            self,
            amount_: ::core::primitive::i64,
        ) -> payment::settled::PayOutcome<payment::Settled, R> {
            let input = Pay {
                id: ::core::clone::Clone::clone(&self.row().id),
                amount: amount_,
            };
            self.pay(input)
        }
    }
    ::selvedge::__private::carrier! {
        Payment < PaymentRow, AnyPayment > carry carried carried_mut into_carried
        into_parts
    }
    ::selvedge::__private::reply_from! {
        payment::open::AskOutcome < S, R > { Kept => AskKept, }
    }
    ::selvedge::__private::reply_from! {
        payment::open::PayOutcome < R > { Paid event Paid => PayPaid, }
    }
    ::selvedge::__private::reply_from! {
        payment::settled::PayOutcome < S, R > { Settled => PaySettled, }
    }
    ::selvedge::__private::reply_from! {
        payment::absent::AskOutcome { Asked event Asked => AskAsked, }
    }
    ::selvedge::__private::moves! {
        Payment < payment::Open, PaymentRow, PaymentState > { #[doc =
        " Moves to `Settled` (`settle`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Settled` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Pay`"]
        take_settle Settled payment::Settled; }
    }
    ::selvedge::__private::moves! {
        Payment < payment::Settled, PaymentRow, PaymentState > {}
    }
    ::selvedge::__private::illegal! {
        Payment < payment::Settled > { take_settle() [payment::Settled :
        payment::__illegal::SettleFromSettled]; }
    }
    impl<R: ::selvedge::Hold<PaymentRow>> AnyPayment<R> {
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
                Command::Ask(input) if input.id == row.id => {
                    ShopStore::__execute_ask(row, input)
                }
                Command::Pay(input) if input.id == row.id => {
                    ShopStore::__execute_pay(row, input)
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
        /// Executes `Ask`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn ask(self, input: Ask) -> (AnyPayment<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Ask");
            let mut row = row;
            let reply = ShopStore::__execute_ask(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `ask` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_ask(self, amount_: ::core::primitive::i64) -> (AnyPayment<R>, Reply) {
            let input = Ask {
                id: ::core::clone::Clone::clone(&self.row().id),
                amount: amount_,
            };
            self.ask(input)
        }
        /// Executes `Pay`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn pay(self, input: Pay) -> (AnyPayment<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Pay");
            let mut row = row;
            let reply = ShopStore::__execute_pay(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `pay` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pay(self, amount_: ::core::primitive::i64) -> (AnyPayment<R>, Reply) {
            let input = Pay {
                id: ::core::clone::Clone::clone(&self.row().id),
                amount: amount_,
            };
            self.pay(input)
        }
    }
    ::selvedge::__private::store_only! {
        AnyPayment {}
    }
    /// All rows of `example.shop`, and the dispatcher for its commands.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::default::Default
    )]
    #[allow(clippy::struct_field_names)]
    pub struct ShopStore {
        rows_order: ::selvedge::__private::Rows<OrderRow>,
        rows_payment: ::selvedge::__private::Rows<PaymentRow>,
    }
    #[automatically_derived]
    impl ::core::cmp::Eq for ShopStore {}
    impl ShopStore {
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
                Command::Buy(input) => self.execute_buy(input),
                Command::Send(input) => self.execute_send(input),
                Command::Cancel(input) => self.execute_cancel(input),
                Command::Ask(input) => self.execute_ask(input),
                Command::Pay(input) => self.execute_pay(input),
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_buy(&mut self, input: Buy) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_order.get_mut(&input.id)
            else {
                return match order::absent::buy(input) {
                    order::absent::BuyOutcome::Ordered { order: created, event, .. } => {
                        self.rows_order.insert(created.row);
                        Reply::accepted(
                            Outcome::BuyOrdered,
                            ::core::option::Option::Some(Event::Ordered(event)),
                        )
                    }
                };
            };
            Self::__execute_buy(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_buy(row: &mut OrderRow, input: Buy) -> Reply {
            match row.state {
                OrderState::Open => {
                    ::core::convert::From::from(
                        Order::<
                            order::Open,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .buy(input),
                    )
                }
                OrderState::Settled => {
                    ::core::convert::From::from(
                        Order::<
                            order::Settled,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .buy(input),
                    )
                }
                OrderState::Failed => {
                    ::core::convert::From::from(
                        Order::<
                            order::Failed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .buy(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_send(&mut self, input: Send) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_order.get_mut(&input.id)
            else {
                return Reply::rejected(
                    Outcome::SendUnknown,
                    Error::NoOrder(input.answer_unknown()),
                );
            };
            Self::__execute_send(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_send(row: &mut OrderRow, input: Send) -> Reply {
            match row.state {
                OrderState::Open => {
                    ::core::convert::From::from(
                        Order::<
                            order::Open,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .send(input),
                    )
                }
                OrderState::Settled | OrderState::Failed => {
                    Reply::rejected(
                        Outcome::SendTooLate,
                        Error::TooLate(input.answer_too_late(row)),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_cancel(&mut self, input: Cancel) -> Reply {
            let ::core::option::Option::Some((slot, row)) = self
                .rows_order
                .take(&input.id) else {
                return Reply::rejected(
                    Outcome::CancelUnknown,
                    Error::NoOrder(input.answer_unknown()),
                );
            };
            match row.state {
                OrderState::Open => {
                    match Order::<
                        order::Open,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .cancel(input)
                    {
                        order::open::CancelOutcome::Cancelled {
                            order: kept,
                            event,
                            ..
                        } => {
                            self.rows_order.restore(slot, kept.row.0);
                            Reply::accepted(
                                Outcome::CancelCancelled,
                                ::core::option::Option::Some(Event::Cancelled(event)),
                            )
                        }
                    }
                }
                OrderState::Settled => {
                    match Order::<
                        order::Settled,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .cancel(input)
                    {
                        order::settled::CancelOutcome::Cancelled {
                            order: kept,
                            event,
                            ..
                        } => {
                            self.rows_order.restore(slot, kept.row.0);
                            Reply::accepted(
                                Outcome::CancelCancelled,
                                ::core::option::Option::Some(Event::Cancelled(event)),
                            )
                        }
                    }
                }
                OrderState::Failed => {
                    self.rows_order.release(slot);
                    ::core::convert::From::from(
                        Order::<
                            order::Failed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .cancel(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_ask(&mut self, input: Ask) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_payment.get_mut(&input.id)
            else {
                return match payment::absent::ask(input) {
                    payment::absent::AskOutcome::Asked {
                        payment: created,
                        event,
                        ..
                    } => {
                        self.rows_payment.insert(created.row);
                        Reply::accepted(
                            Outcome::AskAsked,
                            ::core::option::Option::Some(Event::Asked(event)),
                        )
                    }
                };
            };
            Self::__execute_ask(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_ask(row: &mut PaymentRow, input: Ask) -> Reply {
            match row.state {
                PaymentState::Open => {
                    ::core::convert::From::from(
                        Payment::<
                            payment::Open,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .ask(input),
                    )
                }
                PaymentState::Settled => {
                    ::core::convert::From::from(
                        Payment::<
                            payment::Settled,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .ask(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_pay(&mut self, input: Pay) -> Reply {
            let ::core::option::Option::Some(row) = self.rows_payment.get_mut(&input.id)
            else {
                return Reply::rejected(
                    Outcome::PayUnknown,
                    Error::NoPayment(input.answer_unknown()),
                );
            };
            Self::__execute_pay(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_pay(row: &mut PaymentRow, input: Pay) -> Reply {
            match row.state {
                PaymentState::Open => {
                    match Payment::<
                        payment::Open,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .pay(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::PayTooLittle,
                                Error::TooLittle(rejected.error),
                            )
                        }
                    }
                }
                PaymentState::Settled => {
                    ::core::convert::From::from(
                        Payment::<
                            payment::Settled,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .pay(input),
                    )
                }
            }
        }
        /// Returns the rows of the view `Payments` in no particular order.
        pub fn payments(&self) -> impl ::core::iter::Iterator<Item = PaymentsRow> + '_ {
            ::core::iter::Iterator::map(
                self.rows_payment.values(),
                |row| PaymentsRow {
                    id: row.id,
                    amount: row.amount,
                    state: row.state,
                },
            )
        }
        /// Returns the rows of the view `Orders` in no particular order.
        pub fn orders(&self) -> impl ::core::iter::Iterator<Item = OrdersRow> + '_ {
            ::core::iter::Iterator::map(
                self.rows_order.values(),
                |row| OrdersRow {
                    id: ::core::clone::Clone::clone(&row.id),
                    quantity: row.quantity,
                    left_by: ::core::clone::Clone::clone(&row.left_by),
                    state: row.state,
                },
            )
        }
        /// Returns the rows of the view `Settled` in no particular order.
        pub fn settled(&self) -> impl ::core::iter::Iterator<Item = SettledRow> + '_ {
            ::core::iter::Iterator::map(
                ::core::iter::Iterator::filter(
                    self.rows_order.values(),
                    |row: &&OrderRow| ::core::matches!(row.state, OrderState::Settled),
                ),
                |row| SettledRow {
                    id: ::core::clone::Clone::clone(&row.id),
                    left_by: ::core::clone::Clone::clone(&row.left_by),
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
    impl ::selvedge::Store for ShopStore {
        type Command = Command;
        type Reply = Reply;
        const SYSTEM: &'static ::core::primitive::str = "example.shop";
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
                    "Payments",
                    ::selvedge::__private::encode_all(
                        self.payments(),
                        |row| ::selvedge::__private::encode(&row),
                    ),
                ),
                (
                    "Orders",
                    ::selvedge::__private::encode_all(
                        self.orders(),
                        |row| ::selvedge::__private::encode(&row),
                    ),
                ),
                (
                    "Settled",
                    ::selvedge::__private::encode_all(
                        self.settled(),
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
            for row in self.payments() {
                visitor.visit("Payments", &row);
            }
            for row in self.orders() {
                visitor.visit("Orders", &row);
            }
            for row in self.settled() {
                visitor.visit("Settled", &row);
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
    impl ::selvedge::storage::Persistent for ShopStore {
        const LAYOUT: &'static ::selvedge::storage::StorageLayout = {
            use ::selvedge::storage as s;
            &s::StorageLayout {
                version: "1",
                tables: &[
                    s::Table {
                        entity: "Order",
                        name: "order",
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
                                name: "quantity",
                                wire: "quantity",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "left_by",
                                wire: "leftBy",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[
                            ("Open", "Failed"),
                            ("Open", "Settled"),
                            ("Settled", "Failed"),
                        ],
                        fingerprint: "1-ea8fcd28fa9e602d",
                    },
                    s::Table {
                        entity: "Payment",
                        name: "payment",
                        columns: &[
                            s::Column {
                                name: "id",
                                wire: "id",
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
                                name: "amount",
                                wire: "amount",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[("Open", "Settled")],
                        fingerprint: "1-6f9221e6318f6ccf",
                    },
                ],
                commands: &[
                    s::Footprint {
                        command: "Buy",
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
                        command: "Send",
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
                        command: "Cancel",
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
                        command: "Ask",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 1usize,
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
                        command: "Pay",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 1usize,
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
    impl ::selvedge::serve::Served for ShopStore {
        type Caller = ();
        const OPERATIONS: &'static [::selvedge::serve::Operation] = {
            #[allow(unused_imports)]
            use ::selvedge::serve as s;
            &[
                s::Operation {
                    path: "/commands/Buy",
                    name: "Buy",
                    entity: "Order",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Send",
                    name: "Send",
                    entity: "Order",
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
                    path: "/commands/Ask",
                    name: "Ask",
                    entity: "Payment",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Pay",
                    name: "Pay",
                    entity: "Payment",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/views/Payments",
                    name: "Payments",
                    entity: "Payment",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/Payments",
                    name: "Payments",
                    entity: "Payment",
                    action: s::Action::Row,
                    actor: ::core::option::Option::None,
                    parameters: &[
                        s::UrlParameter {
                            path: &["key"],
                            is_text: false,
                        },
                    ],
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
                    path: "/views/Settled",
                    name: "Settled",
                    entity: "Order",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/Settled",
                    name: "Settled",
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
            ]
        };
        const SENT: &'static [(
            &'static ::core::primitive::str,
            &'static [::selvedge::serve::SuppliedPart],
        )] = &[("Buy", &[]), ("Send", &[]), ("Cancel", &[]), ("Ask", &[]), ("Pay", &[])];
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
        type Store = ShopStore;
        type Key = OrderId;
        const TABLE: ::core::primitive::usize = 0usize;
    }
    #[automatically_derived]
    impl ::selvedge::storage::StoredRow for AnyPayment {
        type Store = ShopStore;
        type Key = PaymentId;
        const TABLE: ::core::primitive::usize = 1usize;
    }
    /// A row of the view `Payments` of `Payment`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct PaymentsRow {
        /// `id` on the wire.
        pub id: PaymentId,
        /// `amount` on the wire.
        pub amount: ::core::primitive::i64,
        /// The state of the row.
        pub state: PaymentState,
    }
    ::selvedge::__private::record! {
        PaymentsRow { required id "id" PaymentId, required amount
        "amount"::core::primitive::i64, required state "state" PaymentState, }
    }
    /// A row of the view `Orders` of `Order`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct OrdersRow {
        /// `id` on the wire.
        pub id: OrderId,
        /// `quantity` on the wire.
        pub quantity: ::core::primitive::i64,
        /// `leftBy` on the wire; may be absent.
        pub left_by: ::core::option::Option<::selvedge::__private::String>,
        /// The state of the row.
        pub state: OrderState,
    }
    ::selvedge::__private::record! {
        OrdersRow { required id "id" OrderId, required quantity
        "quantity"::core::primitive::i64, optional left_by
        "left_by"::selvedge::__private::String, required state "state" OrderState, }
    }
    /// A row of the view `Settled` of `Order`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct SettledRow {
        /// `id` on the wire.
        pub id: OrderId,
        /// `leftBy` on the wire; may be absent.
        pub left_by: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        SettledRow { required id "id" OrderId, optional left_by
        "left_by"::selvedge::__private::String, }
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
            fn cancel(
                self,
                input: Cancel,
            ) -> (::core::option::Option<AnyOrder<R>>, Reply)
            where
                R: ::selvedge::Owned<OrderRow>,
                S: order::AcceptsCancel,
            {
                ::core::convert::Into::into(self).into_any().cancel(input)
            }
            /// Calls `AnyOrder::do_cancel`, and returns the row.
            #[track_caller]
            fn do_cancel(self) -> (::core::option::Option<AnyOrder<R>>, Reply)
            where
                R: ::selvedge::Owned<OrderRow>,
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
        /// The methods of `Payment` whose results depend on the state, for generic code.
        #[allow(
            clippy::too_many_arguments,
            clippy::result_large_err,
            clippy::missing_errors_doc
        )]
        pub trait GenericPayment<
            S,
            R: ::selvedge::Hold<PaymentRow>,
        >: ::core::convert::Into<Payment<S, R>> {
            /// Calls `AnyPayment::pay`, and returns the row.
            #[track_caller]
            fn pay(self, input: Pay) -> (AnyPayment<R>, Reply)
            where
                S: payment::AcceptsPay,
            {
                ::core::convert::Into::into(self).into_any().pay(input)
            }
            /// Calls `AnyPayment::do_pay`, and returns the row.
            #[track_caller]
            fn do_pay(self, amount_: ::core::primitive::i64) -> (AnyPayment<R>, Reply)
            where
                S: payment::AcceptsPay,
            {
                ::core::convert::Into::into(self).into_any().do_pay(amount_)
            }
        }
        impl<S, R: ::selvedge::Hold<PaymentRow>> GenericPayment<S, R> for Payment<S, R> {}
    }
}
#[allow(unused_imports, unreachable_pub)]
pub use self::__lifecycle::{
    __unreserved::*, OrderId, PaymentId, Buy, Send, Cancel, Ask, Pay, Ordered, Sent,
    Cancelled, Forgotten, Asked, Paid, NoOrder, TooLate, NoPayment, TooLittle,
    OrderState, PaymentState, Command, Event, Error, Outcome, OrderRow, Order, OrderMut,
    AnyOrder, AnyOrderMut, order, PaymentRow, Payment, PaymentMut, AnyPayment,
    AnyPaymentMut, payment, ShopStore, PaymentsRow, OrdersRow, SettledRow, Reply,
};
