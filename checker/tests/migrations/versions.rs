//! Random versions of one system: jobs that run in pools. Each declares only rules that hold in a new database.

use fastrand::Rng;

/// The way in which a version keeps a pool within its capacity.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Capacity {
    Ignored,
    Counted,
    /// The pool has the field `used`.
    Counter,
}

#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "independent features")]
pub(super) struct Version {
    pub(super) capacity: Capacity,
    /// Jobs pass through the state `Waiting`.
    pub(super) waits: bool,
    /// The name of the state of a running job.
    pub(super) active: &'static str,
    most_active: Option<u8>,
    /// A pool closes only without running jobs, and a closed one starts none.
    closes_empty: bool,
    one_large: bool,
    /// A job ends only if it has a row of `Timer`.
    pub(super) has_timers: bool,
    /// A running job can change its size.
    resizes: bool,
    has_bound: bool,
    /// The seed for the order of all items, and for the choice of rules.
    layout: u64,
}

impl Version {
    pub(super) fn draw(random: &mut Rng) -> Self {
        let mut version = Self {
            capacity: Capacity::Ignored,
            waits: false,
            active: "Active",
            most_active: None,
            closes_empty: false,
            one_large: false,
            has_timers: false,
            resizes: false,
            has_bound: false,
            layout: 0,
        };
        (0..12).for_each(|_| version.mutate(random));
        version
    }

    pub(super) fn mutate(&mut self, random: &mut Rng) {
        match random.u8(..10) {
            0 | 1 => self.capacity = [Capacity::Ignored, Capacity::Counted, Capacity::Counter][random.usize(..3)],
            2 => self.waits ^= true,
            3 => self.active = if self.active == "Active" { "Running" } else { "Active" },
            4 | 5 => self.most_active = [None, Some(1), Some(2)][random.usize(..3)],
            6 => self.closes_empty ^= true,
            7 => self.one_large ^= true,
            8 => self.has_timers ^= true,
            _ => self.resizes ^= true,
        }
        self.has_bound = random.bool();
        self.layout = random.u64(..);
    }

    pub(super) fn text(&self, number: u8) -> String {
        let mut random = Rng::with_seed(self.layout);
        let mut rules = self.rules();
        rules.retain(|_| random.u8(..4) > 0);
        let mut shuffled = |mut parts: Vec<&str>, separator| {
            parts.retain(|part| !part.is_empty());
            random.shuffle(&mut parts);
            parts.join(separator)
        };
        let counts = self.capacity == Capacity::Counter;
        let sizes = shuffled(vec!["Small", "Large"], ", ");
        let pool = shuffled(vec!["cap: Cap;", only(counts, "used: Int;")], " ");
        let job = shuffled(vec!["pool: ref Pool;", "size: Size;"], " ");
        let states = shuffled(vec!["initial Idle", only(self.waits, "Waiting"), "Active", "final Done"], ", ");
        let moves = if self.waits {
            "move wait: Idle -> Waiting; move start: Waiting -> Active;"
        } else {
            "move start: Idle -> Active;"
        };
        let items = [
            format!("newtype Cap(Int in 0..=9); enum Size {{ {sizes} }}"),
            format!(
                "entity Pool {{ key id: Int; {pool} states initial Open, final Closed; move close: Open -> Closed; }}"
            ),
            format!("entity Job {{ key id: Int; {job} states {states}; {moves} move finish: Active -> Done; }}"),
            only(self.has_timers, "entity Timer { key id: Int; states initial final Armed; }").to_owned(),
            only(
                self.has_bound,
                &format!("bound small {{ Pool: 1; Job: 2; {} cap: {{1}}; }}", only(self.has_timers, "Timer: 2;")),
            )
            .to_owned(),
        ];
        let commands = self.commands();
        let body = shuffled(items.iter().chain(&commands).chain(&rules).map(String::as_str).collect(), "\n");
        format!("context test.jobs @ \"{number}\" {{\n{body}\n}}").replace("Active", self.active)
    }

    fn commands(&self) -> Vec<String> {
        let counts = self.capacity == Capacity::Counter;
        let most = self.most_active.map(|most| format!("&& count(j in Job: j in Active) < {most}")).unwrap_or_default();
        let may_start = [
            if self.waits { "in Waiting" } else { "in Idle" },
            only(
                self.capacity == Capacity::Counted,
                "&& count(j in Job: j.pool == self.pool && j in Active) < Pool[self.pool].cap",
            ),
            only(counts, "&& Pool[self.pool].used < Int(Pool[self.pool].cap)"),
            &most,
            only(self.closes_empty, "&& Pool[self.pool] in Open"),
            only(self.one_large, "&& (self.size == Small || (all j in Job: !(j in Active && j.size == Large)))"),
            only(self.has_timers, "&& Timer[input.id] is none"),
        ];
        let no_pool = "unknown when absent || Pool[self.pool] is none => keep;";
        vec![
            format!(
                "command Manage(id: Int, cap: Cap) on Pool[id] {{ opened when absent => create, set {{ cap {} }};
                    closed when in Open {} => move close; stays otherwise => keep; }}",
                only(counts, ", used = input.id - input.id"),
                only(self.closes_empty, "&& (all j in Job: !(j.pool == self.id && j in Active))"),
            ),
            format!(
                "command Submit(id: Int, pool: ref Pool, size: Size) on Job[id] {{
                    added when absent && Pool[input.pool] is some => create, set {{ pool, size }}; {}
                    stays when absent || present => keep; }}",
                only(self.resizes, "resized when in Active && input.size == Small => set { size };"),
            ),
            format!(
                "command Start(id: Int) on Job[id] {{ {no_pool} {} started when {} => move start {} {}; stays otherwise => keep; }}",
                only(self.waits, "waits when in Idle => move wait;"),
                may_start.join(" "),
                only(counts, ", also Pool[self.pool] { set { used = Pool[self.pool].used + 1 } }"),
                only(self.has_timers, ", also Timer[input.id] { create }"),
            ),
            format!(
                "command Finish(id: Int) on Job[id] {{ {no_pool} done when in Active {} => move finish {} {}; stays otherwise => keep; }}",
                only(self.has_timers, "&& Timer[input.id] is some"),
                only(counts, ", also Pool[self.pool] { set { used = max(Pool[self.pool].used - 1, 0) } }"),
                only(self.has_timers, ", also Timer[input.id] { delete }"),
            ),
        ]
    }

    fn rules(&self) -> Vec<String> {
        let running = "count(j in Job: j.pool == p.id && j in Active)";
        let rules = [
            (self.capacity != Capacity::Ignored, format!("always fits: all p in Pool: {running} <= p.cap;")),
            (self.capacity == Capacity::Counter, format!("always exact: all p in Pool: p.used == {running};")),
            (
                self.most_active.is_some(),
                format!("never many: count(j in Job: j in Active) > {};", self.most_active.unwrap_or(0)),
            ),
            (self.closes_empty, "always open: all j in Job: j in Active implies Pool[j.pool] in Open;".to_owned()),
            (
                self.one_large,
                "always one_large: unique(j.size for j in Job: j in Active && j.size == Large);".to_owned(),
            ),
            (!self.resizes, "always same_size: step of Job: before.size == after.size;".to_owned()),
            (true, "eventually ends under fair Finish: all j in Job: j in Active leads to j in Done;".to_owned()),
        ];
        rules.into_iter().filter(|(holds, _)| *holds).map(|(_, rule)| rule).collect()
    }
}

fn only(condition: bool, text: &str) -> &str {
    if condition { text } else { "" }
}
