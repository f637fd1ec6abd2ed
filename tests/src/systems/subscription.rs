//! Customers and their subscriptions: fields change without a move, and cancelling what is gone succeeds.

selvedge::lifecycle! {
    context subscription {
        enum Reason { Price, Unused }

        entity Customer {
            key customer: Int;
            blocked: Bool;
            /// The last subscription that ended.
            last: Int?;
            states initial final Known;
        }
        entity Subscription {
            key id: Int;
            customer: ref Customer;
            /// It ends with the current period.
            ends: Bool;
            reason: Reason?;
            states initial Active, PastDue;
            move fail: Active -> PastDue;
            move pay: PastDue -> Active;
        }

        error NoCustomer { customer: Int }
        error Blocked { customer: Int }
        error Continues { id: Int }
        event Subscribed { id: Int, customer: Int }
        event Flagged { id: Int, reason: Reason? }
        event Resumed { id: Int }
        event Failed { id: Int }
        event Paid { id: Int }
        event Ended { id: Int }

        command Register(customer: Int) on Customer[customer] {
            registered when absent => create, set { blocked = false };
            known      otherwise   => keep;
        }
        command Block(customer: Int) on Customer[customer] {
            unknown when absent       => reject NoCustomer;
            known   when self.blocked => keep;
            blocked otherwise         => set { blocked = true },
                also each s in Subscription: s.customer == self.customer { set { ends = true }, clear { reason } };
        }
        command Forget(customer: Int) on Customer[customer] {
            gone      when absent => keep;
            forgotten otherwise   => delete;
        }
        command Subscribe(id: Int, customer: ref Customer) on Subscription[id] {
            known      when present                           => keep;
            unknown    when Customer[input.customer] is none  => reject NoCustomer;
            blocked    when Customer[input.customer].blocked  => reject Blocked;
            subscribed otherwise                              => create, set { customer, ends = false }, emit Subscribed;
        }
        command Cancel(id: Int, reason: Reason?) on Subscription[id] {
            gone    when absent    => keep;
            again   when self.ends => keep;
            flagged otherwise      => set { ends = true, reason }, emit Flagged;
        }
        command Resume(id: Int) on Subscription[id] {
            gone      when absent     => keep;
            continues when !self.ends => reject Continues;
            resumed   otherwise       => set { ends = false }, clear { reason }, emit Resumed;
        }
        command Charge(id: Int, paid: Bool) on Subscription[id] {
            gone   when absent                   => keep;
            failed when in Active && !input.paid => move fail, emit Failed;
            paid   when in PastDue && input.paid => move pay, emit Paid;
            same   otherwise                     => keep;
        }
        command End(id: Int) on Subscription[id] {
            gone      when absent                          => keep;
            continues when !self.ends                      => reject Continues;
            ended     when Customer[self.customer] is some => delete, emit Ended,
                also Customer[self.customer] { set { last = input.id } };
            forgotten otherwise                            => delete, emit Ended;
        }

        view Subscriptions of Subscription { rows all; order none; fresh read_your_writes; show all; }

        bound small { Customer: 1; Subscription: 2; }

        always stays_where_it_is: step of Subscription by Cancel.flagged:
            before in Active implies after in Active && after.ends;
        always blocked_customers_leave: all s in Subscription: Customer[s.customer] is some && Customer[s.customer].blocked
            implies s.ends || s.reason is none;
        eventually flagged under fair Cancel: all s in Subscription: !s.ends leads to s.ends;
        reach every outcome, every move, every state;
    }
}

/// The text of this file.
#[allow(dead_code, reason = "only some of the tests that include this file read it")]
pub const SOURCE: &str = include_str!("subscription.rs");
