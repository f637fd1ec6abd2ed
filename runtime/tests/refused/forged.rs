//! Code next to the macro call cannot forge a state or a value.

selvedge::lifecycle! {
    context doors {
        newtype Floor(Int in 0..=9);
        entity Door { key id: Floor; states initial Shut, final Open; move open: Shut -> Open; }
        error No {}
        command Hang(id: Floor) on Door[id] { ok when absent => create; no otherwise => reject No; }
        command Push(id: Floor) on Door[id] { ok when in Shut => move open; no otherwise => reject No; }
    }
}

fn forge(mut row: DoorRow, mut floor: Floor, shut: Door<Shut>, open: Door<Open>) {
    row.state = DoorState::Open;
    floor.0 = 10;
    let _ = shut.take_open();
    let _ = open.do_push();
}

fn main() {}
