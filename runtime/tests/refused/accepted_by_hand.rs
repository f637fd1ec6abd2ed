//! The declaring crate cannot make a transition legal by implementing its trait.

selvedge::lifecycle! {
    machine Door {
        states initial Locked, Shut, final Open;
        unlock: Locked -> Shut;
        open: Shut -> Open;
    }
}

impl AcceptsOpen for Locked {}

fn main() {}
