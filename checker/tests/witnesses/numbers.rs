//! Computed numbers, including negative ones, and rows addressed by constants and by computed keys.

use super::small::{agree, agree_within, declared};
use super::tools::checked;
use selvedge_report::verdict::Verdict;

const CELLS: &str = r"context small.cells {
    newtype Level(Int in -4..=9);
    error Missing { cell: Int }
    entity Cell {
        key cell: Int; level: Level;
        states initial final Filled; move fill: Filled -> Filled;
    }
    command Make(cell: Int, level: Level) on Cell[cell] {
        made when absent => create, set { level };
        kept otherwise   => keep;
    }
    command Change(cell: Int, by: Int) on Cell[cell] {
        missing when absent => reject Missing;
        kept    when Cell[input.cell.rem_euclid(2) + 1] is none || Cell[1] is none => keep;
        changed otherwise => move fill, set { level = VALUE };
    }
    bound few { Cell: 2; level: {-4, 1}; by: {-3, 0, 2}; }
    always low: sum(c.level for c in Cell) + 8 >= min(count(c in Cell), 0) - 1 && (all c in Cell: c.level.div_euclid(3) * 3 + c.level.rem_euclid(3) == c.level);
}";

#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn numbers_are_computed_alike() {
    for value in [
        "Level((Int(self.level) + input.by).rem_euclid(14) - 4)",
        "Level((Int(self.level) * 3 - input.by).div_euclid(2).rem_euclid(7) - 3)",
        "Level(max(min(Int(self.level) - input.by * 2, 9), -4))",
        "Level((1 - Int(Cell[1].level)).div_euclid(2) + min(count(c in Cell: c.level < 0), 3))",
    ] {
        let text = CELLS.replace("VALUE", value);
        let report = checked(&declared(&text), "few");
        assert!(report.worlds > 9, "{value} leads to {} worlds", report.worlds);
        agree(&text, report.worlds);
    }
}

/// The example that sums.
#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn the_example_lifecycles() {
    let declaration = declared(include_str!("../../../examples/lifecycles/stock.life"));
    let report = checked(&declaration, "small");
    assert_eq!((report.verdict, report.worlds), (Verdict::Holds, 47));
    agree_within(&declaration, "small", 47);
}

/// A wrong operator, constant or order breaks a rule that says what is computed, in the first step that shows it.
#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn a_fault_of_each_kind_is_found() {
    let declaration = |computed: &str| {
        let rule = "always computed: step of Cell by Change.changed: after.level == RULE";
        CELLS.replace("always low:", &format!("{rule};\n    always low:")).replace("VALUE", computed)
    };
    for (right, wrong) in [
        ("(Int(LEVEL) + input.by).rem_euclid(5)", "(Int(LEVEL) - input.by).rem_euclid(5)"),
        ("(Int(LEVEL) - input.by).rem_euclid(5)", "(input.by - Int(LEVEL)).rem_euclid(5)"),
        ("(Int(LEVEL) * 3).rem_euclid(7)", "(Int(LEVEL) * 4).rem_euclid(7)"),
        ("Int(LEVEL).div_euclid(2)", "Int(LEVEL).rem_euclid(2)"),
        ("Int(LEVEL).rem_euclid(3)", "Int(LEVEL).rem_euclid(4)"),
        ("min(Int(LEVEL), 0)", "max(Int(LEVEL), 0)"),
        ("max(Int(LEVEL), input.by.rem_euclid(4))", "max(Int(LEVEL), input.by.rem_euclid(3))"),
    ] {
        let value = |formula: &str| format!("Level({})", formula.replace("LEVEL", "self.level"));
        let rule = |formula: &str| format!("Level({})", formula.replace("LEVEL", "before.level"));
        let told = |formula: &str| {
            let text = declaration(&value(formula)).replace("RULE", &rule(right));
            let report = checked(&declared(&text), "few");
            let found = report.rules.iter().find(|rule| rule.name == "computed").expect("the rule is declared");
            found.path.as_deref().map(<[_]>::len)
        };
        // Both cells are made before one of them changes.
        assert_eq!((told(right), told(wrong)), (None, Some(3)), "{wrong} for {right}");
    }
}
