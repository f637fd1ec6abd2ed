selvedge::lifecycle! {
    machine Radio {
        states initial Sleep, Standby, final Transmitting;
        wake: Sleep -> Standby;
        transmit(channel: u8): Standby -> Transmitting;
    }
}

fn main() {
    let _ = Radio::new().transmit(3);
}
