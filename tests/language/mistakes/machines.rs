//! Mistakes in the short form and with Rust types.

use super::{diagnosed, edited};
use selvedge_spec::{declare, format, source};

const ORDER: &str = include_str!("../../../examples/machines/order.life");
const STREAM: &str = include_str!("../../../examples/machines/stream.life");

/// A part of the order, its replacement, and words of the one error or its help.
const EDITS: &[(&str, &str, &str)] = &[
    ("input.payer == self.buyer", "self.total == self.total", "can only be copied"),
    ("input.payer == self.buyer", "input.payer < self.buyer", "has no order"),
    ("input.payer == self.buyer", "input.payer == \"a\"", "has no constants"),
    ("input.payer == self.buyer", "len(input.payer) > 1", "has no length"),
    ("input.payer == self.buyer", "count(o in Order) > 1", "cannot read other machines"),
    ("key id: Id", "key id: Money", "cannot be in a key"),
    ("= f64", "= std::net::TcpStream", "can `carry`"),
    ("= f64", "= &'static str", "name an owned type"),
    ("= f64", "= f64 like null", "cannot be `null`"),
    ("::Decimal", "::Decimal like \"#####\"", "can only be copied"),
    ("weight: Weight", "weight: Weight; other: uuid::Uuid", "declare `type Uuid = uuid::Uuid;`"),
    ("label: List<u8>", "label: bytes::Bytes", "declare `type Bytes"),
    ("label: List<u8>", "label: Bytes", "no type is called"),
    ("buyer: Id;", "buyer: Id; #[derive(Default)] newtype N(Int in 1..=2);", "by hand"),
    ("buyer: Id;", "buyer: Id; event Done {}", "has no `event`"),
    ("final Shipped;", "final Shipped, final Error; fail: any -> Error;", "for example to `Failed`"),
    ("states initial", "states", "is `initial`"),
    ("Placed, Paid,", "Placed, initial Paid,", "one initial state"),
    ("ship(label)", "ship(label: List<u8>)", "remove its type to store it"),
    ("buyer: Id;", "buyer: Id; ping: Paid;", "write `ping(): Paid`"),
    ("buyer: Id;", "buyer: Id; bus: &mut Bus;", "can `carry`"),
    ("= uuid::Uuid", "= Uuid", "write `uuid::Uuid`"),
    ("ship(label)", "move ship(label)", "has no keyword"),
    ("ship(label)", "new(label)", "no transition can be called"),
    ("ship(label)", "ship(lable)", "no field is called"),
    ("ship(label)", "pay(label)", "different inputs"),
    ("Paid -> Shipped", "Payed -> Shipped", "`Paid`"),
    ("Paid -> Shipped", "Paid -> Shiped", "`Shipped`"),
    ("Paid -> Shipped", "Paid => Shipped", "follows `->`"),
];

#[test]
fn one_mistake_gives_one_message_with_its_remedy() {
    let text = format!("selvedge::lifecycle! {{ {ORDER} }}");
    assert!(diagnosed(&text).is_empty());

    let mut wrong = Vec::new();
    for (find, replace, words) in EDITS {
        let found: Vec<_> =
            diagnosed(&edited(&text, find, replace)).iter().map(|it| format!("{} {:?}", it.message, it.help)).collect();
        if found.len() != 1 || !found[0].contains(words) {
            wrong.push(format!("{replace}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn any_edit_of_a_machine_is_refused_or_can_be_formatted() {
    let mut random = fastrand::Rng::with_seed(1);
    let mut valid = 0;
    for text in [ORDER, STREAM].repeat(500) {
        let mut words: Vec<_> = text.split_inclusive([' ', ';', ':', '(', ',']).collect();
        let index = random.usize(..words.len());
        words[index] = if random.bool() { "" } else { words[random.usize(..words.len())] };

        let text = words.concat();
        if source::tokens(&text).is_ok_and(|tokens| declare(tokens).into_valid().is_ok()) {
            let formatted = format::life(&text).unwrap();
            assert_eq!(format::life(&formatted).unwrap(), formatted);
            valid += 1;
        }
    }
    assert!((100..900).contains(&valid), "{valid}");
}
