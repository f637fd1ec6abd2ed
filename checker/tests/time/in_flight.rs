//! Commands in flight and `reads`, together with time.

use super::paths::replay_all;
use super::{assert_same_verdicts, edited, plain_zones, report};
use crate::random::parsed;
use crate::unbounded::support::{rule, shown};
use selvedge_report::verdict::Verdict;
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;

#[test]
fn a_token_keeps_out_the_holder_of_an_expired_lease() {
    let lease = "context small.lease {
    newtype Token(Int in 0..=1);
    entity Job { key id: Int; token: Token; until: Timestamp; states initial Leased, final Saved; move save: Leased -> Saved; }
    command Start(id: Int) on Job[id] { made when absent => create, set { token = 0, until = now + 1min }; again otherwise => keep; }
    command PassOn(id: Int) on Job[id] due self.until when in Leased && self.token == 0 { passed otherwise => set { token = 1 }; }
    command Save(id: Int, token: Token) on Job[id] reads token {
        saved when in Leased && input.token == self.token => move save;
        stale when absent || present => keep;
    }
    bound one { Job: 1; Job.late: 1; token: 0..=1; }
    always fenced: step of Job by Save.saved: basis.token == before.token;
}";

    for (guard, verdict) in [
        ("input.token == self.token", Verdict::Holds),
        ("input.token <= self.token && now < self.until", Verdict::Holds),
        ("input.token <= self.token && now <= self.until", Verdict::Violated),
    ] {
        let report = report(&edited(lease, "input.token == self.token", guard));
        assert_eq!(rule(&report, "fenced").verdict, verdict, "{}", shown(&report));
        assert_eq!(replay_all(&report), usize::from(verdict == Verdict::Violated));
    }
}

#[test]
fn a_basis_is_gone_if_only_a_wrong_clock_deletes_it() {
    let text = "#[allow(command_without_actor, reason = \"the actor has a clock\")]
    context small.sweep {
    actor janitor;
    entity Job { key id: Int; at: Timestamp; states initial final Kept; }
    entity Broom { key id: Int; states initial final Used; }
    command Start(id: Int) on Job[id] { made when absent => create, set { at = now + 1min }; again otherwise => keep; }
    command Touch(id: Int) on Job[id] { lost when absent => keep; seen otherwise => keep; }
    command Sweep(id: Int) on Broom[id] by janitor {
        swept when absent && (some j in Job: j.at > now + 1min) => create, also each j in Job: j.at > now { delete };
        idle otherwise => keep;
    }
    bound one { Job: 1; Broom: 1; Job.late: 1; janitor.skew: 3s; }
    never revived: step of Job by Touch.seen: basis is gone;
}";

    let report = report(text);
    assert_eq!(rule(&report, "revived").verdict, Verdict::Violated, "{}", shown(&report));
    assert_eq!(replay_all(&report), 1);
}

/// A rule that reads the clock sends a declaration to zones, and changes none of its worlds.
#[test]
fn zones_find_the_worlds_and_verdicts_of_the_walk() {
    let generator = Generator::all()
        .without(Construct::Time, "the walk has no clock")
        .without(Construct::Resettable, "zones do not decide it");
    let declarations = generator.declarations_with_each(&[&[Construct::CommandsInFlight], &[Construct::Reads]]);
    let small = declarations.filter_map(|drawn| Some((plain_zones(&parsed(&drawn))?, drawn)));

    for (expected, drawn) in small.take(scaled(6)) {
        let timed = drawn.edited(|outline| {
            outline.rules.push("always ticks: now + 1s > now;".to_owned());
            outline.bounds[0].entries.retain(|(name, _)| !name.ends_with("delay"));
        });
        let timed = timed.expect("the rule is valid");
        let report = plain_zones(&parsed(&timed)).unwrap_or_else(|| panic!("zones are incomplete: {timed}"));

        assert_eq!(report.worlds, expected.worlds, "{timed}");
        assert_same_verdicts(&expected, &report, &timed);
        replay_all(&report);
    }
}
