//! The forms that only a machine has: a seal, fields of states, Rust's spellings, calls of Rust functions, and transitions that emit, reject or are due.

use super::outline::Outline;
use fastrand::Rng;

/// The names of all fields of states begin with `own_`.
const ITEMS: [&str; 6] = [
    "event Fill { total: u8 }",
    "event Draining { bytes: Vec<u8> }",
    "error Spilt { total: u8 }",
    "states Filling { own_total: u8, own_bytes: Vec<u8> = [], own_since: Timestamp = now };",
    "states Draining { own_total: u8, own_bytes: Vec<u8> };",
    "let is_large = amount > self.own_total;",
];

const SOURCES: [&str; 3] = ["Filling", "Draining", "Filling | Draining"];

const GUARDS: [&str; 8] = [
    "matches!(amount, 0 | 200..=254)",
    "amount.is_ascii_control()",
    "sum(byte as u32 for byte in self.own_bytes) > 255",
    "is_large",
    "amount == u8::MAX",
    "self.own_bytes.len() < 2",
    "self.own_bytes.contains(&amount)",
    "amount as i8 < 0",
];

const NUMBERS: [&str; 8] = [
    "amount.abs_diff(self.own_total).clamp(1, 200)",
    "-i16::from(amount) as u8",
    "amount",
    "self.own_total.wrapping_add(amount)",
    "self.own_total.saturating_sub(amount)",
    "amount.wrapping_mul(self.own_total).min(b'z')",
    "self.own_bytes.len() as u8",
    "(u64::from(amount) * 3) as u8",
];

/// `#` stands for a number. Several read the list that they replace, before or after its edit.
const EFFECTS: [&str; 7] = [
    "set { own_total = # }",
    "set { own_bytes = append(self.own_bytes, #), own_total = # }",
    "set { own_bytes = remove(self.own_bytes, #) }, emit Draining { bytes: self.own_bytes }",
    "set { own_bytes = Vec::new() }, emit Draining { bytes: self.own_bytes }, emit Fill { total: # }",
    "set { own_total = # }, emit Fill { total: # }",
    "emit Fill { total: # }",
    "reject Spilt { total: # }",
];

/// A guard of `new`, an error that changes the state, and a call of a Rust function.
const OPTIONAL_PARTS: [&str; 3] = [
    "new(amount: u8) when amount == 200 => reject Spilt { total: amount };",
    "burst(amount: u8): Filling -> Draining when is_large => set { own_total = # }, reject Spilt { total: amount };",
    "fn mix(a: u8) -> u8 = core::convert::identity;
    stir(amount: u8): Filling when amount > 0 && mix(#) > amount => set { own_total = amount };",
];

pub(super) fn add(outline: &mut Outline, random: &mut Rng) {
    let mut lines = ITEMS.map(String::from).to_vec();
    lines.push("begin(amount: u8): S0 -> Filling { own_total: amount } => emit Fill { total: amount };".to_owned());
    lines.push("begin(amount: u8): Filling when is_large => reject Spilt { total: amount };".to_owned());
    lines.push("end: Draining -> S0 => emit Draining { bytes: self.own_bytes };".to_owned());
    lines.push(format!("settle: Filling -> Draining{};", pick(&["", " due self.own_since + 1s"], random)));

    for name in ["fill", "pour"] {
        let guards = random.choose_multiple(GUARDS, 2).into_iter().map(|guard| format!(" when {guard}"));
        for guard in guards.chain(random.bool().then(String::new)) {
            let effects = pick(&EFFECTS, random).replace('#', pick(&NUMBERS, random));
            let target = if effects.starts_with("reject") || random.bool() { "" } else { " -> Draining" };
            lines.push(format!("{name}(amount: u8): {}{target}{guard} => {effects};", pick(&SOURCES, random)));
        }
    }

    outline.is_sealed = random.bool();
    let is_resettable = outline.entities[0].members.iter().any(|member| member.starts_with("resettable"));
    for part in OPTIONAL_PARTS {
        if random.bool() && !(is_resettable && part.starts_with("fn ")) {
            lines.push(part.replace('#', pick(&NUMBERS, random)));
        }
    }
    let has_call = lines.iter().any(|line| line.starts_with("fn "));
    outline.definitions.extend(lines);
    // A view would have to show each field that a guard reads.
    outline.views.retain(|view| view.contains("show all"));
    for bound in &mut outline.bounds {
        bound.entries.push(("amount".to_owned(), "{0, 1, 200, 255}".to_owned()));
        if has_call {
            bound.entries.push(("result_of_mix".to_owned(), "{0, 255}".to_owned()));
        }
    }
}

fn pick(texts: &[&'static str], random: &mut Rng) -> &'static str {
    texts[random.usize(..texts.len())]
}
