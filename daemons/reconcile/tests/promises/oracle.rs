//! The four promises, in terms of what a user sees. The oracle uses no code of the agent.

use super::client::{Writes, reach_all};
use super::wish::{Kind, Wish, id_of, is_declared};
use super::{Machine, Seen};
use std::collections::{BTreeMap, BTreeSet};

/// A workload and a replica.
type Slot = (String, i32);

#[derive(Default)]
pub(super) struct Oracle {
    has_ports: bool,
    pub(super) writes: Writes,
    /// The text that was written to each volume.
    written: BTreeMap<String, String>,
    /// The volume with the data of each slot: a declared one, or one of the image.
    data: BTreeMap<(Slot, bool), String>,
    /// The slots that worked after a whole run, and have been desired since. A renamed workload keeps its slots.
    worked: BTreeSet<Slot>,
    /// The containers of other people, as they were started.
    foreign: Vec<Seen>,
    /// The ports of the host that they hold.
    pub(super) foreign_ports: BTreeSet<u16>,
    /// The workloads in which a fault may have made a good update fail, since they were last as desired.
    disturbed: BTreeSet<String>,
    /// The containers that have crashed late, and left their slots down, since the file last changed.
    crashed: BTreeSet<String>,
}

/// Fails with a message unless a condition holds.
macro_rules! promise {
    ($holds:expr, $($message:tt)*) => {
        let holds: bool = $holds;
        if !holds {
            return Err(format!($($message)*));
        }
    };
}

impl Oracle {
    pub(super) fn new(has_ports: bool) -> Self {
        Self { has_ports, ..Self::default() }
    }

    pub(super) fn is_managed(&self, seen: &Seen) -> bool {
        seen.slot.is_some() && self.foreign.iter().all(|it| it.id != seen.id)
    }

    pub(super) fn foreign(&mut self, name: &str, seen: &[Seen]) {
        self.foreign.push(seen.iter().find(|it| it.name == name).expect("it was started").clone());
    }

    pub(super) fn disturbed(&mut self, workload: &str) {
        self.disturbed.insert(id_of(workload).to_owned());
    }

    pub(super) fn crashed(&mut self, doomed: &Seen, seen: &[Seen]) {
        let running = |slot| self.in_slot(seen, slot).filter(|it| it.running_since.is_some()).count();
        if doomed.slot.as_ref().map(running) == Some(1) {
            self.crashed.insert(doomed.id.clone());
        }
    }

    /// Forgets the slots that the user has given up. Their data stays, and returns with them unless the engine chose the
    /// name of its volume.
    pub(super) fn wanted(&mut self, wishes: &[Wish], seen: &[Seen]) {
        self.worked.retain(|slot| wish_for(wishes, slot).is_some());
        for given_up in seen.iter().filter(|it| may_run(it) && successor_of(wishes, it).is_none()) {
            if let Some(slot) = given_up.slot.as_ref().filter(|_| self.is_managed(given_up)) {
                self.worked.remove(&first_name(slot));
            }
        }
        self.data.retain(|(slot, _), volume| is_in_file(wishes, slot) || volume.contains('-'));
        self.crashed.clear();
    }

    /// Checks what holds at every moment, even after a killed agent. Returns the containers.
    pub(super) fn always(
        &self,
        machine: &mut impl Machine,
        wishes: &[Wish],
        before: &[Seen],
    ) -> Result<Vec<Seen>, String> {
        let after = machine.look();
        machine.requests()?;
        self.writes.read(&after)?;
        for (volume, text) in &self.written {
            promise!(machine.read(volume).as_ref() == Some(text), "promise 1: the data in {volume} is gone");
        }

        let mut in_use = BTreeSet::new();
        for (seen, slot) in self.running(&after) {
            let Some(volume) = &seen.volume else { continue };
            promise!(in_use.insert(volume), "promise 1: two running containers share {volume}");
            let data = self.data.get(&(slot.clone(), is_declared(volume)));
            promise!(data.is_none_or(|data| data == volume), "promise 1: {} lost its data", seen.name);
            let is_own = self.written.get(volume).is_none_or(|text| *text == text_of(slot));
            promise!(is_own, "promise 4: {} has the data of another slot", seen.name);
        }

        for (seen, slot) in self.running(before).filter(|(seen, _)| works(seen) && !seen.name.ends_with("-stopping")) {
            let is_alone = self.in_slot(before, slot).count() == 1;
            let Some(wish) = successor_of(wishes, seen).filter(|_| is_alone) else { continue };
            if seen.env.contains(&wish.mark()) {
                // One that lacks its host names is still part of an update.
                let gets_names = seen.is_named == Some(false)
                    && after.iter().any(|it| it.id == seen.id && it.running_since.is_some());
                promise!(
                    after.contains(seen) || gets_names,
                    "promise 4: {} was touched, and its workload has not changed",
                    seen.name
                );
            } else if wish.would_lose_volume_of(seen) {
                promise!(after.contains(seen), "promise 1: {} gave way to a container without its data", seen.name);
            } else if self.is_refused(wish)
                && wish.port_mark().is_none_or(|port| self.has_ports || !seen.env.contains(&port))
            {
                promise!(after.contains(seen), "promise 2: {} was touched for a refused update", seen.name);
            }
        }

        for foreign in &self.foreign {
            promise!(after.contains(foreign), "promise 4: the foreign container {} was touched", foreign.name);
        }

        Ok(after)
    }

    /// Checks that each slot that worked before a reboot runs again. The reboot may have undone a recent update.
    pub(super) fn after_reboot(&self, before: &[Seen], after: &[Seen]) -> Result<(), String> {
        for (seen, slot) in self.running(before).filter(|(seen, _)| works(seen)) {
            let is_up = |it: &Seen| it.running_since.is_some() && (works(it) || crashes_late(it));
            promise!(self.in_slot(after, slot).any(is_up), "promise 2: {} stays down after a reboot", seen.name);
        }
        Ok(())
    }

    /// Checks an exit code.
    pub(super) fn status(&self, wishes: &[Wish], after: &[Seen], succeeded: bool) -> Result<(), String> {
        for wish in wishes {
            promise!(!succeeded || self.is_met(wish, after), "promise 3: success, and {} is not as desired", wish.id);
        }
        Ok(())
    }

    /// Checks what holds after a run that nothing interrupted, and writes data into new volumes.
    pub(super) fn after_whole_run(
        &mut self,
        machine: &mut impl Machine,
        wishes: &[Wish],
        after: &[Seen],
        succeeded: bool,
    ) -> Result<(), String> {
        reach_all(after)?;

        let working = self.running(after).filter(|(seen, _)| works(seen) && successor_of(wishes, seen).is_some());
        let working: BTreeMap<&Slot, &Seen> = working.map(|(seen, slot)| (slot, seen)).collect();
        for slot in self.worked.clone().iter().filter(|slot| working.keys().all(|other| first_name(other) != **slot)) {
            let doomed = self.in_slot(after, slot).find(|it| it.running_since.is_some() && crashes_late(it));
            let Some(doomed) = doomed else { return Err(format!("promise 2: {slot:?} worked, and is down")) };
            let can_be_undone = self.in_slot(after, slot).any(|it| works(it) && may_run(it));
            if can_be_undone && !self.crashed.contains(&doomed.id) {
                continue;
            }
            // No agent can distinguish a program that crashes late from a good one that somebody has killed.
            promise!(self.disturbed.contains(&slot.0), "promise 2: {slot:?} worked, and has only {}", doomed.name);
            self.worked.remove(slot);
        }
        for wish in wishes {
            if self.is_met(wish, after) {
                self.disturbed.remove(wish.id);
                continue;
            }
            let was_undone = self.of_workload(after, wish.id).any(|it| it.name.ends_with(".selvedge-failed"));
            let is_refused = self.is_refused(wish)
                || self.of_workload(after, wish.id).any(|it| may_run(it) && wish.would_lose_volume_of(it));
            let is_excused = !wish.kind.works() || is_refused || (was_undone && self.disturbed.contains(wish.id));
            let waits = wishes.iter().filter(|other| other.id != wish.id).any(|other| {
                let holds = |holder: &Wish, needy: &Wish| {
                    self.of_workload(after, holder.id).any(|it| may_run(it) && needy.competes_with(it))
                };
                // In the second case, the other workload has inherited the container, and its successor has failed.
                (wish.replicas > 0 && holds(other, wish)) || (holds(wish, other) && !self.is_met(other, after))
            });
            promise!(
                (is_excused && wish.replicas > 0) || waits,
                "promise 2: {} can work, and is not as desired",
                wish.id
            );
        }
        promise!(
            succeeded || !wishes.iter().all(|wish| self.is_met(wish, after)),
            "promise 3: failure without a cause"
        );
        for (slot, seen) in working {
            if let Some(volume) = seen.volume.as_ref().filter(|_| is_in_file(wishes, slot)) {
                machine.write(volume, &text_of(slot));
                self.written.insert(volume.clone(), text_of(slot));
                self.data.insert((slot.clone(), is_declared(volume)), volume.clone());
            }
            self.worked.insert(first_name(slot));
        }
        Ok(())
    }

    /// Returns true if exactly the desired containers of a workload run, and work.
    fn is_met(&self, wish: &Wish, seen: &[Seen]) -> bool {
        let running: Vec<_> = self.running(seen).filter(|(_, slot)| id_of(&slot.0) == wish.id).collect();
        let mut replicas: Vec<i32> = running.iter().map(|(_, slot)| slot.1).collect();
        replicas.sort_unstable();
        replicas.into_iter().eq(0..wish.replicas)
            && running.iter().all(|(it, _)| (works(it) || crashes_late(it)) && it.env.contains(&wish.mark()))
            && (self.has_ports || wish.port.is_none() || wish.replicas == 0)
    }

    /// Returns true if the failure of a version can be known before anything stops.
    fn is_refused(&self, wish: &Wish) -> bool {
        matches!(wish.kind, Kind::MissingImage | Kind::RefusedSetting)
            || wish.lacks_variable()
            || wish.port.is_some_and(|port| !self.has_ports || self.foreign_ports.contains(&port))
            || self.foreign.iter().any(|it| Some(&it.name) == wish.name.as_ref())
    }

    fn running<'a>(&self, seen: &'a [Seen]) -> impl Iterator<Item = (&'a Seen, &'a Slot)> {
        let running = seen.iter().filter(|it| it.running_since.is_some() && self.is_managed(it));
        running.filter_map(|it| Some((it, it.slot.as_ref()?)))
    }

    fn of_workload<'a>(&self, seen: &'a [Seen], workload: &str) -> impl Iterator<Item = &'a Seen> {
        seen.iter().filter(move |it| {
            self.is_managed(it) && it.slot.as_ref().is_some_and(|slot| id_of(&slot.0) == id_of(workload))
        })
    }

    fn in_slot<'a>(&self, seen: &'a [Seen], slot: &Slot) -> impl Iterator<Item = &'a Seen> {
        self.of_workload(seen, &slot.0).filter(move |it| it.slot.as_ref().is_some_and(|other| other.1 == slot.1))
    }
}

pub(super) fn works(seen: &Seen) -> bool {
    Kind::of(&seen.env).is_some_and(Kind::works)
}

fn crashes_late(seen: &Seen) -> bool {
    Kind::of(&seen.env) == Some(Kind::CrashesLate)
}

/// Returns false for a successor that was never started, or has failed.
fn may_run(seen: &Seen) -> bool {
    !seen.name.ends_with(".selvedge-next") && !seen.name.ends_with(".selvedge-failed")
}

/// The slot under the name that its workload had at first.
fn first_name((workload, replica): &Slot) -> Slot {
    (id_of(workload).to_owned(), *replica)
}

fn wish_for<'a>(wishes: &'a [Wish], (workload, replica): &Slot) -> Option<&'a Wish> {
    wishes.iter().find(|wish| wish.id == id_of(workload) && *replica < wish.replicas)
}

fn is_in_file(wishes: &[Wish], slot: &Slot) -> bool {
    wish_for(wishes, slot).is_some_and(|wish| wish.workload() == slot.0)
}

/// The workload that is to replace a container: its own, or a renamed one that needs its name or its port.
fn successor_of<'a>(wishes: &'a [Wish], seen: &Seen) -> Option<&'a Wish> {
    let slot = seen.slot.as_ref()?;
    wish_for(wishes, slot).filter(|wish| wish.competes_with(seen) || wish.workload() == slot.0)
}

fn text_of((workload, replica): &Slot) -> String {
    format!("the data of {workload}/{replica}")
}
