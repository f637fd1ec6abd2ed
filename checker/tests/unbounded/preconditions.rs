//! The invariants that no template has, and that come from the rule and a step. Each can be kept in a proof file.

use super::single_rows::assert_inferred;
use super::support::expanded;
use selvedge_tests::need;

#[test]
#[ignore = "slow: takes several seconds"]
fn a_rule_about_two_rows_holds_in_their_earlier_states() {
    need!(Z3);
    let text = "context leave {
        newtype Days(Int in 0..=260);
        entity Leave { key id: Int; begins: Days; length: Days; states initial Asked, final Granted; move grant: Asked -> Granted; }
        command Ask(id: Int, begins: Days, length: Days) on Leave[id] {
            asked when absent && (all l in Leave: l.begins + l.length <= input.begins || input.begins + input.length <= l.begins)
                => create, set { begins, length };
            refused otherwise => keep;
        }
        command Grant(id: Int) on Leave[id] { granted when in Asked => move grant; refused otherwise => keep; }
        always r: all a in Leave: all b in Leave: a.id != b.id && a in Granted && b in Granted
            implies a.begins + a.length <= b.begins || b.begins + b.length <= a.begins;
    }";
    assert_inferred(text, "b.begins + b.length");
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_rule_about_worlds_or_steps_is_carried_back_through_a_copy() {
    need!(Z3);
    let text = "context shop {
        newtype Microns(Int in 0..=1000);
        entity Lot { key id: Int; tolerance: Microns; error: Microns; states initial final Made; }
        entity Test { key id: Int; lot: ref Lot; error: Microns; states initial final Done; }
        command Make(id: Int, tolerance: Microns) on Lot[id] { made when absent => create, set { tolerance, error = 0 }; idle otherwise => keep; }
        command Measure(id: Int, lot: ref Lot, gauge: Microns, error: Microns) on Test[id] {
            done when absent && Lot[input.lot] is some && input.error * 2 <= input.gauge && input.gauge * 2 <= Lot[input.lot].tolerance
                => create, set { lot, error };
            idle otherwise => keep;
        }
        command Release(id: Int, test: ref Test) on Lot[id] {
            done when present && Test[input.test] is some && Test[input.test].lot == input.id => set { error = Test[input.test].error };
            idle otherwise => keep;
        }
        always r: RULE;
    }";
    for rule in
        ["all l in Lot: l.error * 4 <= l.tolerance", "step of Lot by Release.done: after.error * 4 <= before.tolerance"]
    {
        assert_inferred(&text.replace("RULE", rule), "error * 4");
    }
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_division_without_its_guard_is_still_a_valid_rule() {
    need!(Z3);
    let short = "fields total: u16; parts: u16; offered: u16;
        make(total: u16, offered: u16) when input.offered > 0 && input.total / input.offered < 7 => set { total, offered, parts = 1 }
        step() => set { parts = self.offered }
        always r: all x in E: x.parts > 1 implies x.total / x.parts < 9;";
    assert_inferred(&expanded(short), "max(a.offered, 1)");
}
