//! The pump as a single machine, without a key or events, in two forms.

/// It has one transition for all that can happen, as the other libraries have.
pub mod by_event {
    selvedge::lifecycle! {
        #[standalone]
        machine Pump {
            enum Happens { Start(i64), Degrade(i64), Recover(i64), Finish, Reset }
            generation: i64 = 0;
            level: Option<i64>;
            states initial Idle, Running, Degraded, Done;
            take(happens: Happens): Idle -> Running when let Happens::Start(new) = happens && new > self.generation
                => set { generation = new };
            take(happens: Happens): Running -> Degraded when let Happens::Degrade(new) = happens => set { level = new };
            take(happens: Happens): Degraded -> Running when let Happens::Recover(new) = happens => set { level = new };
            take(happens: Happens): Running -> Done when let Happens::Finish = happens;
            take(happens: Happens): Done -> Idle when let Happens::Reset = happens => clear { level };
        }
    }
}

/// It has a transition for each, so that a caller who has an enum matches on that first.
pub mod by_method {
    selvedge::lifecycle! {
        #[standalone]
        machine Pump {
            generation: i64 = 0;
            level: Option<i64>;
            states initial Idle, Running, Degraded, Done;
            start(generation): Idle -> Running when input.generation > self.generation;
            degrade(level): Running -> Degraded;
            recover(level): Degraded -> Running;
            finish: Running -> Done;
            reset: Done -> Idle => clear { level };
        }
    }
}
