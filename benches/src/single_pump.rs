//! The pump as a single machine, without a key or events.

selvedge::lifecycle! {
    /// A pump.
    machine Pump {
        generation: Int = 0;
        level: Int?;
        states initial Idle, Running, Degraded, Done;
        start(generation): Idle -> Running when input.generation > self.generation;
        degrade(level): Running -> Degraded;
        recover(level): Degraded -> Running;
        finish: Running -> Done;
        reset: Done -> Idle => clear { level };
    }
}
