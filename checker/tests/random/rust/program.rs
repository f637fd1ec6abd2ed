//! The program that computes each expression twice: verbatim, and with the generated code.

use super::calculator::{Calculator, INPUTS};

/// Compares the three results of an expression, unless Rust overflows. Returns the number of comparisons.
const COMPARE: &str = r#"
fn compare<T: ToString>(text: &str, case: &str, rust: impl Fn() -> T + std::panic::UnwindSafe, generated: impl Fn() -> T + std::panic::UnwindSafe, interpreted: &str) -> usize {
    let generated = std::panic::catch_unwind(generated).map_or("a panic".to_owned(), |it| it.to_string());
    let rust = std::panic::catch_unwind(rust).ok().map(|it| it.to_string());
    if generated != interpreted || rust.as_ref().is_some_and(|rust| rust != interpreted) {
        eprintln!("{text}\n  for {case}: Rust has {rust:?}, the generated code {generated}, the interpreter {interpreted}");
        DIFFERS.store(true, std::sync::atomic::Ordering::Relaxed);
    }
    usize::from(rust.is_some())
}
static DIFFERS: std::sync::atomic::AtomicBool = std::sync::atomic::AtomicBool::new(false);
"#;

pub(super) fn source(calculators: &[Calculator]) -> String {
    let modules: String =
        calculators.iter().enumerate().map(|(index, it)| format!("mod m{index} {{\n{}}}\n", module(it))).collect();
    let calls: String = (0..calculators.len()).map(|index| format!(" + m{index}::run()")).collect();
    format!("#![allow(warnings, arithmetic_overflow, unconditional_panic)]\n{COMPARE}{modules}
        fn main() {{ std::panic::set_hook(Box::new(|_| ())); print!(\"{{}}\", 0{calls}); std::process::exit(DIFFERS.load(std::sync::atomic::Ordering::Relaxed).into()) }}")
}

fn module(calculator: &Calculator) -> String {
    let inputs = INPUTS.join(", ");
    let cases: Vec<_> = calculator.cases.iter().map(|case| format!("({})", case.written.join(", "))).collect();
    let mut functions = String::new();
    let mut comparisons = String::new();
    for ((index, expression), results) in calculator.accepted.iter().enumerate().zip(calculator.interpreted()) {
        let (field, ty) = calculator.field(expression);
        let text = &expression.text;
        functions += &format!("fn e{index}({}) -> {ty} {{ let result = {text}; result }}\n", calculator.parameters());
        comparisons += &format!("count += super::compare({:?}, &shown, || {{ let ({inputs}) = case.clone(); e{index}({inputs}) }},
            || {{ let ({inputs}) = case.clone(); Calculator::new().e{index}({inputs}).{field}() }}, {results:?}[index]);\n", format!("{}: {text}", calculator.main.name));
    }
    format!(
        "selvedge::lifecycle! {{ {} }}\n{}\n{functions}
        pub fn run() -> usize {{ let mut count = 0;
            let cases: Vec<{types}> = vec![{}];
            for (index, case) in cases.iter().enumerate() {{ let shown = format!(\"{{case:?}}\"); {comparisons} }}
            count }}",
        calculator.declaration(""),
        calculator.functions(),
        cases.join(", "),
        types = calculator.tuple_type()
    )
}
