//! Words of other languages, with what stands for them here. They only serve error messages.

/// What to tell somebody who has written a word of another language.
#[derive(Clone, Copy)]
pub(crate) struct Advice {
    pub(crate) help: &'static str,
    /// The word that means the same here, if there is one.
    pub(crate) replacement: Option<&'static str>,
}

const fn write(replacement: &'static str, help: &'static str) -> Advice {
    Advice { help, replacement: Some(replacement) }
}

const fn explain(help: &'static str) -> Advice {
    Advice { help, replacement: None }
}

/// The help for a timer that is declared as something of its own.
pub(crate) const TIMER: &str = "a timer is a command with `due`, as in \
    `command Expire(id: Int) on Invite[id] due self.expires_at when in Pending { expired otherwise => move expire; }`";

/// Returns the advice for an operator or a value that other languages spell as a word.
pub(crate) fn operator(word: &str) -> Option<Advice> {
    Some(match word {
        "and" | "AND" => write("&&", "write `&&`"),
        "or" | "OR" => write("||", "write `||`"),
        "not" | "NOT" => write("!", "write `!`"),
        word if is_absent(word) => {
            explain("an absent value is `none`: ask `... is none`, or write `set { ... = none }`")
        }
        "True" | "TRUE" => write("true", "write `true`"),
        "False" | "FALSE" => write("false", "write `false`"),
        _ => return None,
    })
}

/// The advice for a default value, in any spelling.
pub(crate) const NO_DEFAULT: &str = "a field has no default: set it in each outcome that creates a row";

/// Returns the advice for a word that continues a field or a condition in another language.
pub(crate) fn clause(word: &str) -> Option<Advice> {
    Some(match word {
        "default" | "DEFAULT" => explain(NO_DEFAULT),
        "unique" | "UNIQUE" => explain("state it as a rule: `always name: unique(x.field for x in Entity);`"),
        "references" | "REFERENCES" => explain("the type of a reference is `ref Entity`"),
        "like" | "LIKE" => explain("a text is only compared as a whole, by `==` or `!=`"),
        _ => return None,
    })
}

/// Returns true for the word that stands for an absent value, here or in another language.
pub(crate) fn is_absent(word: &str) -> bool {
    matches!(word, "none" | "null" | "NULL" | "nil" | "None" | "undefined")
}

/// Returns the advice for a type of another language. A replacement is the name of a base type.
pub(crate) fn base_type(word: &str) -> Option<Advice> {
    Some(match word.to_ascii_lowercase().as_str() {
        "u8" | "u16" | "u32" | "u64" | "u128" | "usize" | "i8" | "i16" | "i32" | "i64" | "i128" | "isize" | "int"
        | "integer" | "smallint" | "bigint" | "long" | "nat" | "number" => {
            write("Int", "write `Int`; `newtype Name(Int in 0..=100)` restricts it to a range")
        }
        "f32" | "f64" | "float" | "double" | "decimal" | "numeric" => {
            explain("count in a smaller unit, as an `Int`; `type Name = f64;` declares a fraction that is only copied")
        }
        "bool" | "boolean" => write("Bool", "write `Bool`"),
        "str" | "string" | "text" | "varchar" | "uuid" => write("String", "write `String`"),
        "char" => write("String", "write `String`, or `u32` for a code point"),
        "date" | "datetime" | "time" | "timestamp" | "timestamptz" | "instant" | "systemtime" => {
            write("Timestamp", "write `Timestamp`")
        }
        "vec" | "array" => explain("write `List<T>`"),
        "set" | "hashset" => explain("write `Set<T>`"),
        _ => return None,
    })
}

/// Returns the suffix of a duration for a unit of time that is spelled out.
pub(crate) fn time_unit(word: &str) -> Option<&'static str> {
    Some(match word {
        "ms" | "millis" | "millisecond" | "milliseconds" => "ms",
        "s" | "sec" | "secs" | "second" | "seconds" => "s",
        "min" | "mins" | "minute" | "minutes" => "min",
        "h" | "hour" | "hours" => "h",
        "d" | "day" | "days" => "d",
        _ => return None,
    })
}
