//! The declarations of `features.rs`. Each module compiles with the feature of its name, and with every greater one.
#![no_std]
#![deny(warnings, missing_docs, clippy::pedantic)]

/// Machines that need no feature.
pub mod none {
    use selvedge::Timestamp;

    selvedge::lifecycle! {
        machine Heater {
            newtype Percent(Int in 0..=100);
            newtype Burst(Duration in 1s..=1h);
            newtype Serial(Int);
            enum Mode { Eco, Full }
            record Reading { raw: u16, mode: Mode }
            event Power { level: Percent }
            error Implausible { raw: u16 }
            serial: Serial;
            burst: Burst = 1min;
            starts: u64 = 0;
            states initial Off, On { since: Timestamp = now };

            sense(reading: Reading): _ when reading.raw > 1000 => reject Implausible { raw: reading.raw };
            sense(reading: Reading): Off -> On when reading.raw < 300
                => set { starts = self.starts.saturating_add(1) }, emit Power { level: 80 };
            stop: On -> Off due self.since + self.burst => emit Power { level: 0 };
        }
    }

    selvedge::lifecycle! {
        #[sealed]
        machine Valve {
            states initial Shut, Open;
            pub new;
            pub open: Shut -> Open;
            pub shut: Open -> Shut;
        }
    }

    /// Takes a heater through each of its forms.
    #[must_use]
    pub fn heat(heater: Heater<Off>, now: Timestamp) -> Option<AnyHeater> {
        let (heater, ()) = heater.carry(()).into_parts();
        let mut heater = AnyHeater::from(HeaterRow::from(heater));
        heater.sense(Reading { raw: 1, mode: Mode::Eco }, now).ok()?;
        Some(heater.clone())
    }
}

/// Texts, lists and sets.
#[cfg(feature = "alloc")]
pub mod alloc {
    selvedge::lifecycle! {
        machine Inbox {
            newtype Subject(String in 1..=80);
            owner: String = "nobody";
            subjects: Vec<Subject> = [];
            senders: Set<u8> = [];
            states initial Open, final Closed;

            receive(subject: Subject, sender: u8): Open when self.subjects.len() < 9
                => set { subjects = append(self.subjects, subject), senders = insert(self.senders, sender) };
            close: Open -> Closed when self.owner != "root";
        }
    }
}

/// A wire form without JSON.
#[cfg(feature = "serde")]
pub mod serde {
    use crate::alloc::AnyInbox;
    use crate::none::{AnyHeater, HeaterEvent};
    use selvedge::__private::{Deserialize, Serialize};

    selvedge::lifecycle! {
        #[sealed(serde)]
        machine Latch {
            states initial Open, final Shut;
            shut: Open -> Shut;
        }
    }

    const fn has_serde<T: Serialize + for<'de> Deserialize<'de>>() {}
    const _: () = has_serde::<(AnyLatch, AnyInbox, AnyHeater, HeaterEvent)>();
}

/// JSON and Rust types.
#[cfg(feature = "json")]
pub mod json {
    selvedge::lifecycle! {
        machine Probe {
            type Celsius = f64;
            label: String;
            notes: Json;
            states initial Idle, final Done { reading: Celsius };
            read(reading): Idle -> Done;
        }
    }

    /// Decodes a probe.
    #[must_use]
    pub fn decode(text: &str) -> Option<AnyProbe> {
        selvedge::wire::from_str(text).ok()
    }
}

/// A context, and the store of a machine.
#[cfg(feature = "store")]
pub mod store {
    selvedge::lifecycle! {
        context doors {
            entity Door {
                key id: Int;
                states initial final Hung;
            }
            command Hang(id: Int) on Door[id] { hung when absent => create; already otherwise => keep; }
        }
    }

    /// The stores.
    pub type Stores = (DoorStore, crate::none::HeaterStore);
}

#[cfg(feature = "panic-handler")]
#[panic_handler]
fn halt(_: &core::panic::PanicInfo<'_>) -> ! {
    loop {}
}
