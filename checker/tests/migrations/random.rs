//! Random migrations against brute force. `SELVEDGE_MIGRATIONS` sets their number, and `SELVEDGE_MIGRATIONS_SEED` the first seed.

use super::brute_force::{Code, Steps, TRIGGERS, Tables, broken_rules};
use super::versions::{Capacity, Version};
use super::{declare, judge, options, printed};
use fastrand::Rng;
use selvedge_checker::migrate::MigrateOptions;
use selvedge_engine::checklist::Finding;
use selvedge_tests::asked_or;
use std::cell::LazyCell;
use std::collections::BTreeMap;

/// The value for a new field `used`.
#[derive(Clone, Copy)]
enum Used {
    Constant(i64),
    Capacity,
    Count,
}

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Online,
    Backfill,
    Offline,
}

/// A migration, with the meaning of its options.
struct Drawn {
    old: Version,
    new: Version,
    /// The new states of small and of large jobs in `Waiting`.
    waiting: [&'static str; 2],
    used: Option<Used>,
    mode: Mode,
    /// True if a backfill keeps `used` equal to its default.
    recomputes: bool,
}

impl Drawn {
    fn new(seed: u64) -> Self {
        let mut random = Rng::with_seed(seed);
        let old = Version::draw(&mut random);
        let mut new = old.clone();
        (0..random.u8(1..=2)).for_each(|_| new.mutate(&mut random));
        // These are the changes that a backfill is for.
        if random.u8(..4) == 0 {
            new.active = old.active;
            if old.waits && random.bool() { new.waits = false } else { new.capacity = Capacity::Counter }
        }
        let mut state = || ["Idle", "Idle", "Done", new.active][random.usize(..4)];
        let mut waiting = [state(), state()];
        if new.waits {
            waiting = ["Waiting", if random.u8(..4) == 0 { waiting[1] } else { "Waiting" }];
        }
        let used = [Used::Constant(0), Used::Constant(1), Used::Capacity, Used::Count, Used::Count][random.usize(..5)];
        let adds_counter = new.capacity == Capacity::Counter && old.capacity != Capacity::Counter;
        let mode = if random.u8(..8) == 0 { Mode::Offline } else { Mode::Online };
        Self {
            old,
            new,
            waiting,
            used: adds_counter.then_some(used),
            mode,
            recomputes: adds_counter && random.u8(..4) > 0,
        }
    }

    fn is_recomputed(&self) -> bool {
        self.recomputes && self.mode == Mode::Backfill
    }

    /// A search with 3 rows of each entity is never complete, and finds its paths long before the usual limit.
    fn limited_options(&self) -> MigrateOptions {
        let mut options = options(&self.options());
        options.check.limits.worlds = Some(20_000);
        options
    }

    fn options(&self) -> Vec<String> {
        let Self { old, new, waiting: [small, large], .. } = self;
        let used = self.used.map(|used| match used {
            Used::Constant(number) => number.to_string(),
            Used::Capacity => "self.cap".to_owned(),
            Used::Count => format!("count(j in Job: j.pool == self.id && j in {})", old.active),
        });
        let options = [
            (self.mode == Mode::Offline, "offline".to_owned()),
            (self.mode == Mode::Backfill, "backfill".to_owned()),
            (self.is_recomputed(), "recompute Pool.used".to_owned()),
            (old.active != new.active, format!("rename Job.{}={}", old.active, new.active)),
            (old.waits && !new.waits, format!("rename Job.Waiting={small}")),
            (old.waits && small != large, format!("rename Job.Waiting={large} if self.size == Large")),
            (used.is_some(), format!("default Pool.used={}", used.unwrap_or_default())),
            (old.capacity == Capacity::Counter && new.capacity != Capacity::Counter, "drop Pool.used".to_owned()),
            (old.has_timers && !new.has_timers, "drop Timer".to_owned()),
        ];
        options.into_iter().filter(|(applies, _)| *applies).map(|(_, option)| option).collect()
    }
}

impl Steps for Drawn {
    fn convert<'a>(&self, old: Tables<'a>) -> Tables<'a> {
        let mut tables = old;
        for job in tables.jobs.iter_mut().flatten() {
            if job.state == self.old.active {
                job.state = self.new.active;
            } else if job.state == "Waiting" {
                job.state = self.waiting[usize::from(job.is_large)];
            }
        }
        for (key, pool) in (1..).zip(&mut tables.pools).filter_map(|(key, pool)| Some((key, pool.as_mut()?))) {
            let running = old.jobs.iter().flatten().filter(|job| job.state == self.old.active && job.pool == key);
            pool.used = pool.used.filter(|_| !self.is_recomputed()).or(self.used.map(|used| match used {
                Used::Constant(number) => number,
                Used::Capacity => pool.cap,
                Used::Count => running.map(|_| 1).sum(),
            }));
        }
        tables
    }

    fn complete<'a>(&self, tables: Tables<'a>) -> Option<Tables<'a>> {
        (self.mode != Mode::Offline).then(|| self.convert(tables))
    }

    fn batches<'a>(&self, tables: Tables<'a>) -> Vec<Tables<'a>> {
        if self.mode != Mode::Backfill {
            return Vec::new();
        }
        let converted = self.convert(tables);
        let mut all = vec![tables; tables.jobs.len() + tables.pools.len()];
        let (of_jobs, of_pools) = all.split_at_mut(tables.jobs.len());
        of_jobs.iter_mut().enumerate().for_each(|(index, it)| it.jobs[index] = converted.jobs[index]);
        of_pools.iter_mut().enumerate().for_each(|(index, it)| it.pools[index] = converted.pools[index]);
        all
    }
}

#[test]
#[ignore = "slow: needs Z3"]
fn migrations_agree_with_brute_force_in_a_wider_bound() {
    if !selvedge_tests::is_installed("z3", "z3") {
        return;
    }
    let first = asked_or("SELVEDGE_MIGRATIONS_SEED", 0);
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for seed in first..first + asked_or("SELVEDGE_MIGRATIONS", 12) {
        let mut drawn = Drawn::new(seed);
        let texts = [drawn.old.text(1), drawn.new.text(2)];
        let mut judged = judge(&texts[0], &texts[1], &drawn.limited_options());
        for mode in [Mode::Backfill, Mode::Offline] {
            if judged.headline().contains("cannot run at once") {
                drawn.mode = mode;
                judged = judge(&texts[0], &texts[1], &drawn.limited_options());
            }
        }
        let context = format!("seed {seed}: {:?}\n{}\n{}\n{}", drawn.options(), texts[0], texts[1], printed(&judged));
        assert_eq!(judged.steps.problems, [], "every drawn row is legal; {context}");
        let [old, new] = texts.each_ref().map(|text| declare(text));
        let broken = |pools, jobs| {
            let code = [&old, &new].map(|version| Code::new(&version.system, pools, jobs));
            broken_rules(code.each_ref(), &drawn)
        };
        let found = broken(1, 3);
        let wider = [(2, 2), (1, 4)].map(|(pools, jobs)| LazyCell::new(move || broken(pools, jobs)));
        for entry in judged.checklist.entries() {
            // If the triggers change what new code writes, the system does not describe the database any more.
            let rule = entry.subject.strip_prefix("rule `").filter(|_| !found.contains(TRIGGERS));
            let Some(name) =
                rule.map(|it| it.trim_end_matches('`')).or((entry.subject == TRIGGERS).then_some(TRIGGERS))
            else {
                continue;
            };
            let kind = match &entry.finding {
                Finding::Refuted { .. } => {
                    // `migrate` tries more rows than the usual brute force.
                    assert!(
                        found.contains(name) || wider.iter().any(|found| found.contains(name)),
                        "{name} holds; {context}"
                    );
                    "refuted"
                }
                Finding::Established { .. } => {
                    assert!(!found.contains(name), "{name} breaks; {context}");
                    "established"
                }
                _ => "undecided",
            };
            *counts.entry(kind).or_default() += 1;
        }
        let exits = ["exit 0", "exit 1", "", "", "exit 4"];
        *counts.entry(exits[judged.checklist.exit() as usize]).or_default() += 1;
        *counts.entry(["online", "backfill", "offline"][drawn.mode as usize]).or_default() += 1;
    }
    println!("migrations: {counts:?}");
    assert!(counts.contains_key("established") && counts.contains_key("refuted"), "{counts:?}");
}
