//! Another crate cannot construct, decode, copy or reassemble a state of a sealed machine.

use selvedge_example_library::sensor::{AnySensor, Idle, Ready, Sensor, SensorStore, SensorWith};

fn skip_the_bus(idle: SensorWith<Idle, u8>) {
    let _ = Sensor::new(1);
    let _ = Sensor::new_with(0, 1);
    let _ = idle.start();
}

fn change_the_bus(mut ready: SensorWith<Ready, u8>, bare: Sensor<Ready>) {
    let _ = ready.carried_mut();
    let _ = ready.row();
    let _ = ready.clone();
    let _ = ready.into_parts();
    let _ = bare.carry(0);
}

fn in_any_state(mut any: AnySensor) {
    let _ = any.finish(9);
    let _ = any.execute(selvedge::wire::from_str("").unwrap());
}

fn decode(doc: selvedge::__private::Doc) {
    #[allow(unused_imports)]
    use selvedge::wire::Decode;
    let _ = Sensor::<Ready>::decode(doc.clone());
    let _ = <AnySensor>::decode(doc);
}

fn main() {}
