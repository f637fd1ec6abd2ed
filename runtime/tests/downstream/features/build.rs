//! Uses a store on the host, whatever features the target has.

selvedge::lifecycle! {
    machine Lamp {
        states initial Off, final On;
        light: Off -> On;
    }
}

fn main() {
    assert!(LampStore::new().is_empty());
}
