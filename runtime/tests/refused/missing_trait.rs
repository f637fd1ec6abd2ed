//! A Rust type without the traits of a field gets one error.

pub struct Socket;

selvedge::lifecycle! {
    machine Link {
        type Port = Socket like 1;
        port: Port;
        states initial final Up;
    }
}

fn main() {}
