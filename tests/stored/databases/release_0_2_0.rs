//! Enums with data, an array, and a key that `erase` has replaced by its hash.

use super::client::receive_events;
use super::{Engine, ScratchDatabase, on_both_engines};
use crate::packets::{AnyPacket, Check, PacketStore, Queue};
use selvedge_sql::Error;

/// The commands that have filled the database. The third was erased.
fn commands() -> [Queue; 3] {
    let queue = |id, check| Queue { id, check, header: [0, 1, 254, 255], offset: i64::MAX.cast_unsigned() };
    [queue(1, Check::Range { low: 1, high: 200 }), queue(2, Check::Parity(7)), queue(3, Check::Plain)]
}

on_both_engines!(the_dump_opens_whole);
async fn the_dump_opens_whole(engine: Engine) {
    let stored = ScratchDatabase::restore(engine, "0.2.0").await;
    let db = stored.open::<PacketStore>().await;
    for command in commands() {
        let packet = db.find::<AnyPacket>(&command.id).await.unwrap().unwrap();
        let row = packet.row();
        assert_eq!((row.check(), row.header(), row.offset()), (command.check, command.header, command.offset));
    }

    let [first, _, erased] = commands();
    assert!(db.run_once("1", first).await.unwrap().error.is_none(), "the stored reply is no rejection");
    assert!(matches!(db.run_once("3", erased).await, Err(Error::Erased)));
    assert_eq!(receive_events(&db).await, ["Enqueued"; 3]);
}
