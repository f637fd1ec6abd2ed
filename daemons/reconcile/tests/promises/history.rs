//! Generates and executes one history.

use super::oracle::{Oracle, works};
use super::wish::{FIELDS, Kind, WORKLOADS, Wish, file};
use super::{Machine, Seen};
use fastrand::Rng;
use selvedge_reconcile::{DesiredState, Policy};

struct History<'a, M> {
    machine: &'a mut M,
    rng: Rng,
    wishes: Vec<Wish>,
    /// The workloads before the last change.
    earlier: Vec<Wish>,
    oracle: Oracle,
    /// True if nothing interrupted or disturbed the last run of the agent.
    was_whole: bool,
    log: Vec<String>,
}

/// The policy of a history.
pub(super) fn policy(seed: u64) -> Policy {
    if seed.is_multiple_of(2) { Policy::Published } else { Policy::Steady }
}

/// Executes this many random operations. Returns the first broken promise, with the history that led to it.
pub(super) fn run(machine: &mut impl Machine, seed: u64, operations: u64) -> Result<(), String> {
    let mut rng = Rng::with_seed(seed);
    let mut wishes: Vec<_> = WORKLOADS.map(Wish::new).into();
    for wish in &mut wishes {
        wish.toggled.extend(rng.bool().then_some("hostnames"));
        // Random edits seldom lead to a service with several checked replicas.
        if seed % 8 >= 6 {
            wish.replicas = most_replicas(wish);
            wish.toggled.extend(["hostnames", "healthCheckPath"]);
        }
    }

    let oracle = Oracle::new(machine.has_ports());
    let mut history =
        History { machine, rng, earlier: wishes.clone(), wishes, oracle, was_whole: false, log: Vec::new() };
    let result = history.begin().and_then(|()| (0..operations).try_for_each(|_| history.step()));
    result.map_err(|broken| {
        let seen: Vec<_> = history.machine.look().iter().map(|seen| format!("{seen:?}")).collect();
        format!("seed {seed}, {:?}: {broken}\n{}\n{}", policy(seed), history.log.join("\n"), seen.join("\n"))
    })
}

impl<M: Machine> History<'_, M> {
    fn begin(&mut self) -> Result<(), String> {
        if self.rng.bool() {
            self.log.push("an earlier agent ran `db`".to_owned());
            let desired = DesiredState::from_json(&file(&self.wishes)).expect("it is valid");
            self.machine.run_as_earlier_agent(&desired.workloads[1]);
        }
        self.once()
    }

    /// One operation of a user or one fault, and then perhaps a run of the agent.
    fn step(&mut self) -> Result<(), String> {
        self.let_time_pass();
        self.maintain();
        match self.rng.u8(..25) {
            24 => self.change(Self::change_image_volume),
            14..=21 => self.change(Self::edit_field),
            22 => self.take_port(),
            23 => self.reboot_with_bad_file()?,
            0..=4 => self.change(Self::update),
            12 | 13 => self.change(Self::rename),
            5 | 6 => self.change(|history, wish| wish.replicas = history.rng.i32(0..=most_replicas(wish))),
            7 => self.revert(),
            8 => self.kill(),
            9 => self.copy(),
            10 => self.take_name(),
            _ => self.bad_file()?,
        }
        // A predecessor is kept for a late crash only if it has been healthy.
        if self.wishes.iter().any(|wish| wish.kind == Kind::CrashesLate) {
            self.machine.wait(2);
        }
        self.was_whole = false;
        match self.rng.u8(..10) {
            0..=2 => self.interrupt(),
            3 => self.refuse(),
            _ => self.once(),
        }
    }

    /// The programs that crash late do so. Sometimes every start period ends.
    fn let_time_pass(&mut self) {
        let seen = self.machine.look();
        for doomed in
            seen.iter().filter(|it| it.running_since.is_some() && Kind::of(&it.env) == Some(Kind::CrashesLate))
        {
            self.log.push(format!("{} crashes", doomed.name));
            self.machine.kill(&doomed.id);
            self.oracle.crashed(doomed, &seen);
        }
        if self.rng.u8(..4) == 0 {
            self.log.push("time passes".to_owned());
            if self.machine.wait(1000) {
                let mut seen = self.machine.look();
                seen.retain(|it| self.oracle.is_managed(it));
                self.oracle.writes.lasted(&seen);
            }
        }
    }

    /// Sometimes a user pauses or restarts the containers that work. Neither is a failure.
    fn maintain(&mut self) {
        let choice = self.rng.u8(..6);
        if choice > 1 {
            return;
        }

        let mut seen = self.machine.look();
        seen.retain(|it| it.running_since.is_some() && self.oracle.is_managed(it) && works(it));
        if choice == 0 {
            self.log.push("pause all briefly".to_owned());
            seen.iter().for_each(|it| self.machine.pause_briefly(&it.id));
        } else {
            self.log.push("restart all by hand".to_owned());
            seen.iter().for_each(|it| self.machine.restart_by_hand(&it.id));
            self.machine.wait(2);
        }
    }

    /// Gives `db` an image without its `VOLUME`, or with it again.
    fn change_image_volume(&mut self, wish: &mut Wish) {
        wish.has_image_volume ^= wish.id == "db";
        wish.revision = self.log.len();
    }

    fn change(&mut self, change: impl FnOnce(&mut Self, &mut Wish)) {
        let index = self.rng.usize(..self.wishes.len());
        let mut wish = self.wishes[index].clone();
        change(self, &mut wish);
        self.log.push(format!("want {wish:?}"));
        self.earlier = self.wishes.clone();
        self.wishes[index] = wish;
        self.oracle.wanted(&self.wishes, &self.machine.look());
    }

    fn update(&mut self, wish: &mut Wish) {
        wish.kind = Kind::random(&mut self.rng);
        wish.revision = self.log.len();
        // Names and ports pass from one workload to another.
        let name = self.rng.choice(WORKLOADS).filter(|_| self.rng.u8(..3) == 0).map(|id| self.own_name(id));
        let port = (self.rng.u8(..4) == 0).then(|| self.rng.u16(8000..8002));
        let others = || self.wishes.iter().filter(|other| other.id != wish.id);
        let name = name.filter(|name| others().all(|other| other.name.as_ref() != Some(name)));
        let port = port.filter(|port| others().all(|other| other.port != Some(*port)));
        wish.name = name;
        wish.port = port;
        wish.replicas = wish.replicas.min(most_replicas(wish));
    }

    /// Adds, removes or changes one field, and the variable by which the oracle tells versions apart.
    fn edit_field(&mut self, wish: &mut Wish) {
        // Data and variables are lost in silence, so these two fields get more turns.
        let fields = FIELDS.iter().map(String::as_str).chain(["volumes", "volumes", "volumes", "env"]);
        let field = self.rng.choice(fields.collect::<Vec<_>>()).expect("there are fields");
        let others = || self.wishes.iter().filter(|other| other.id != wish.id);
        let can_be_single = wish.replicas <= 1;

        match field {
            "id" => return self.rename(wish),
            "replicas" => return wish.replicas = self.rng.i32(0..=most_replicas(wish)),
            "image" => wish.kind = Kind::random(&mut self.rng),
            "containerName" => {
                let name = self.own_name(wish.id);
                let is_free = others().all(|other| other.name.as_ref() != Some(&name));
                wish.name = (wish.name.is_none() && can_be_single && is_free).then_some(name);
            }
            "publishPort" => {
                let is_free = others().all(|other| other.port != Some(8000));
                wish.port = (wish.port.is_none() && can_be_single && is_free).then_some(8000);
            }
            _ if wish.toggled.contains(field) => drop(wish.toggled.remove(field)),
            _ => drop(wish.toggled.insert(field)),
        }
        wish.revision = self.log.len();
    }

    /// Gives a workload another `id` and a new version, with the same name and port. One without either gets an update.
    fn rename(&mut self, wish: &mut Wish) {
        if wish.name.is_none() && wish.port.is_none() {
            return self.update(wish);
        }
        wish.is_renamed = !wish.is_renamed;
        wish.kind = Kind::random(&mut self.rng);
        wish.revision = self.log.len();
    }

    fn revert(&mut self) {
        std::mem::swap(&mut self.wishes, &mut self.earlier);
        self.log.push("undo the last change".to_owned());
        self.oracle.wanted(&self.wishes, &self.machine.look());
    }

    fn own_name(&self, workload: &str) -> String {
        format!("{}-named-{workload}", self.machine.prefix())
    }

    /// A random running container of the agent.
    fn pick(&mut self) -> Option<Seen> {
        let mut seen = self.machine.look();
        seen.retain(|it| it.running_since.is_some() && self.oracle.is_managed(it));
        self.rng.choice(seen)
    }

    fn kill(&mut self) {
        let Some(Seen { id, name, slot: Some((workload, _)), .. }) = self.pick() else { return };
        self.log.push(format!("kill {name}"));
        self.machine.kill(&id);
        self.oracle.writes.killed(&id);
        self.oracle.disturbed(&workload);
    }

    fn copy(&mut self) {
        let Some(original) = self.pick().filter(|it| Kind::of(&it.env).is_some_and(Kind::works)) else { return };
        let name = format!("{}-copy{}", self.machine.prefix(), self.log.len());
        self.log.push(format!("copy {} as {name}", original.name));
        self.machine.copy(&original.id, &name);
        self.oracle.foreign(&name, &self.machine.look());
    }

    fn take_name(&mut self) {
        let workload = WORKLOADS[self.rng.usize(..WORKLOADS.len())];
        let name = self.own_name(workload);
        if self.machine.look().iter().all(|it| !it.name.starts_with(&name)) {
            self.log.push(format!("somebody else runs {name}"));
            self.machine.run_foreign(&name, None);
            self.oracle.foreign(&name, &self.machine.look());
        }
    }

    fn take_port(&mut self) {
        let port = self.rng.u16(8000..8002);
        let mark = format!("PORT={port}");
        if !self.machine.has_ports() || self.machine.look().iter().any(|it| it.env.contains(&mark)) {
            return;
        }

        let name = format!("{}-holder{port}", self.machine.prefix());
        if self.oracle.foreign_ports.insert(port) {
            self.log.push(format!("somebody else publishes the port {port}"));
            self.machine.run_foreign(&name, Some(port));
            self.oracle.foreign(&name, &self.machine.look());
        }
    }

    fn reboot_with_bad_file(&mut self) -> Result<(), String> {
        self.log.push("reboot with an invalid file".to_owned());
        let before = self.machine.look();
        for running in before.iter().filter(|it| it.running_since.is_some() && self.oracle.is_managed(it)) {
            self.machine.kill(&running.id);
        }
        before.iter().for_each(|it| self.oracle.writes.killed(&it.id));
        WORKLOADS.iter().for_each(|workload| self.oracle.disturbed(workload));

        self.machine.serve_invalid_file();
        let after = self.oracle.always(self.machine, &self.wishes, &[])?;
        if self.was_whole { self.oracle.after_reboot(&before, &after) } else { Ok(()) }
    }

    fn bad_file(&mut self) -> Result<(), String> {
        self.log.push("run on an invalid file".to_owned());
        let before = self.machine.look();
        let wishes: Vec<_> = self.wishes.iter().map(|wish| Wish { replicas: -2, ..wish.clone() }).collect();
        let succeeded = self.machine.once(&file(&wishes));
        let after = self.machine.look();
        if succeeded || before.iter().any(|it| after.iter().all(|other| other.id != it.id)) {
            return Err("promise 2: an invalid file was carried out".to_owned());
        }
        Ok(())
    }

    fn interrupt(&mut self) -> Result<(), String> {
        let when = self.rng.usize(..=30);
        self.log.push(format!("kill the agent at {when}"));
        let before = self.machine.look();
        self.machine.interrupt(&file(&self.wishes), when);
        self.oracle.always(self.machine, &self.wishes, &before).map(drop)
    }

    fn refuse(&mut self) -> Result<(), String> {
        let call = self.rng.usize(..20);
        let before = self.machine.look();
        let Some(succeeded) = self.machine.once_with_refusal(&file(&self.wishes), call) else { return self.once() };
        self.log.push(format!("run while the engine refuses call {call}: {succeeded}"));
        WORKLOADS.iter().for_each(|workload| self.oracle.disturbed(workload));
        let after = self.oracle.always(self.machine, &self.wishes, &before)?;
        self.oracle.status(&self.wishes, &after, succeeded)
    }

    fn once(&mut self) -> Result<(), String> {
        let before = self.machine.look();
        let file = file(&self.wishes);
        let has_log = self.rng.u8(..4) > 0;
        let succeeded = if has_log { self.machine.once(&file) } else { self.machine.once_without_log(&file) };
        self.log.push(format!("run{}: {succeeded}", if has_log { "" } else { " without a log" }));
        self.was_whole = true;

        let after = self.oracle.always(self.machine, &self.wishes, &before)?;
        self.oracle.status(&self.wishes, &after, succeeded)?;
        self.oracle.after_whole_run(self.machine, &self.wishes, &after, succeeded)
    }
}

fn most_replicas(wish: &Wish) -> i32 {
    if wish.name.is_some() || wish.port.is_some() { 1 } else { 2 }
}
