#[path = "../../../tests/src/systems/parcels.rs"]
mod parcels;

use parcels::*;

fn ship_again(parcel: Parcel<Shipped>, input: Ship) {
    let _ = parcel.ship(input);
}

fn main() {}
