//! Time: stored instants and durations, timers with their delays, skew, dates in the past, and searches by `now`.
//!
//! No condition compares over more than 5 units, and no instant is set more than 2 units into the past or 3 into the
//! future. So a search that advances the clock in ticks has few worlds.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

/// The unit of the durations in a declaration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimeUnit {
    /// `ms`, the finest that the language has.
    #[default]
    Millisecond,
    /// `s`.
    Second,
    /// `min`.
    Minute,
}

impl TimeUnit {
    fn suffix(self) -> &'static str {
        match self {
            Self::Millisecond => "ms",
            Self::Second => "s",
            Self::Minute => "min",
        }
    }

    /// The constant for the instant that is 1 to 9 units before 2028.
    fn before_2028(self, units: u8) -> String {
        let digit = 10 - units;
        match self {
            Self::Millisecond => format!("\"2027-12-31T23:59:59.99{digit}Z\""),
            Self::Second => format!("\"2027-12-31T23:59:5{digit}Z\""),
            Self::Minute => format!("\"2027-12-31T23:5{digit}:00Z\""),
        }
    }
}

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::Time) {
        return;
    }

    add_instants(draft);
    if draft.one_in(4) {
        add_duration(draft);
    }
    if draft.has(Construct::Timers) {
        add_timers(draft);
    }
    if draft.has(Construct::PastDates) {
        add_dates(draft);
    }
    if draft.has(Construct::SearchesByTime) {
        add_searches(draft);
    }
}

fn add_instants(draft: &mut Draft) {
    draft.field("Lamp", "at", "Timestamp");

    let grammar = &mut draft.grammar;
    grammar.add("unit", &[draft.time_unit.suffix()]);
    grammar.add("span", &["0<unit>", "1<unit>", "2<unit>", "3<unit>"]);
    grammar.add("instant", &["$.at"]);
    grammar.add("at", &["now + <span>"]);
    grammar.add(
        "at",
        &[
            "now + <span>",
            "now - 1<unit>",
            "max(<instant:self>, now)",
            "min(max(<instant:self>, now - 1<unit>) + <span>, now + 3<unit>)",
        ],
    );
    grammar.add("first_at", &["now", "now + <span>", "now - 1<unit>"]);
    grammar
        .add("timed", &["now - <instant:$> <op> <span>", "now + <span> <op> <instant:$>", "now <order> <instant:$>"]);
    grammar.add("row", &["<timed:$>"]);
    grammar.add("row", &["<timed:$>"]);
    grammar.add("test", &["<timed:self>"]);
    grammar.add("pair", &["x.at <op> y.at + <span>"]);
    grammar.add("step", &["before.at <order> after.at", "<timed:after>"]);
    grammar.add("change", &["set { at = now + <span> }"]);
    // Of these limits, one is often just true, and the next just false.
    grammar.add("likely", &["all x in Lamp: x in <states> implies <instant:x> <= now + <span>"]);

    if draft.has_entity("Room") && (draft.has(Construct::ComputedKeys) || draft.one_in(2)) {
        draft.field("Room", "at", "Timestamp");
        draft.grammar.add("room", &["now - $.at <op> <span>"]);
    } else if !draft.has(Construct::RelatedRows) && !draft.has(Construct::Messages) && draft.one_in(2) {
        draft.field("Lamp", "until", "Timestamp");

        let grammar = &mut draft.grammar;
        grammar.add("instant", &["$.until"]);
        grammar.add("until", &["<at>", "<at>", "self.at"]);
        grammar.add("first_until", &["<first_at>"]);
        grammar.add("timed", &["$.at <op> $.until + <span>"]);
        grammar.add("likely", &["all x in Lamp: x in <states> implies x.at < x.until + <span>"]);
    }
}

fn add_duration(draft: &mut Draft) {
    draft.define("Pause", "newtype Pause(Duration in 1<unit>..=2<unit>);");
    draft.field("Lamp", "pause", "Pause");

    let grammar = &mut draft.grammar;
    grammar.add("pause", &["1<unit>", "2<unit>", "min(self.pause * 2, 2<unit>)"]);
    grammar.add("first_pause", &["1<unit>", "{1<unit>, 2<unit>}"]);
    grammar.add("at", &["now + self.pause"]);
    grammar.add("row", &["$.pause <op> 2<unit>"]);
}

fn add_timers(draft: &mut Draft) {
    let has_timed_rooms = draft.has_entity("Room") && draft.outline.entity("Room").fields.len() > 1;
    let mut timers = Vec::new();

    if has_timed_rooms {
        let due = Sender::Timer("self.at when in S0".to_owned());
        draft.command("Lapse", "Room", due, &["lapsed otherwise => move shut"]);
        draft.grammar.add("likely", &["all r in Room: r in S0 implies now <= r.at + <span>"]);
        draft.grammar.add("run", &["all r in Room: r in S0 leads to r in S1"]);
        timers.push("Lapse");
    }

    if !has_timed_rooms || draft.one_in(2) {
        let condition = draft.one_of(&["in S1", "in S1", "in S1 && self.level <is_level>"]);
        let due = format!("<instant:self> + {}<unit> when {condition}", draft.random.u8(..3));
        let outcomes: &[&str] = draft.one_of(&[
            &["fired otherwise => move off; changes"][..],
            &["fired when <guard> => move off; changes", "overran otherwise => set { at = <at> }"],
            &["retried when <guard> => changes", "fired otherwise => move off; changes"],
        ]);
        draft.command("Fire", "Lamp", Sender::Timer(due), outcomes);

        draft.grammar.add("claim", &["step of Lamp by Fire: <timed:after>"]);
        draft.grammar.add("likely", &["all x in Lamp: x in S1 implies now <= <instant:x> + <span>"]);
        timers.push("Fire");
    }

    if draft.has(Construct::TimerDelays) {
        for timer in timers {
            let units = draft.random.u8(..3);
            draft.entry(&format!("{timer}.delay"), &format!("{units}<unit>"));
        }
    }
}

fn add_dates(draft: &mut Draft) {
    let dates = [1, 3].map(|units| draft.time_unit.before_2028(units));
    draft.grammar.add("date", &[&dates[0], &dates[1]]);
    draft.grammar.add("dated", &["now <order> <date>", "now <order> <date>", "<instant:$> <order> <date>"]);
    draft.grammar.add("row", &["<dated:$>"]);

    let (command, outcome) = draft.one_of(&[("Go", "lit"), ("Go", "quenched")]);
    let guard = draft.outcome_mut(command, outcome).guard.as_mut().expect("it has a guard");
    *guard = guard.replace("<guard>", "<dated:self>");
}

fn add_searches(draft: &mut Draft) {
    draft.grammar.add(
        "search",
        &[
            "!(some x in Lamp: <own:x>x.id != input.id && now <order> x.at)",
            "(all x in Lamp: <if_own:x>(x.id == input.id || x in S0 || <timed:x>))",
            "count(x in Lamp: <own:x>x in <states> && now < x.at) < 1",
        ],
    );
    draft.grammar.add("likely", &["count(x in Lamp: x in S1 && now < x.at) <= 1"]);

    let (command, outcome) = draft.one_of(&[("Make", "made"), ("Go", "lit")]);
    draft.outcome_mut(command, outcome).guard.get_or_insert_default().push_str(" && <search>");
}
