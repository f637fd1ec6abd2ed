//! Makes sure that the key of a row does not depend on the clock.
//!
//! A value that does is a *placeholder* for a variable. The interpreter would take it for a constant, and so look up
//! the wrong row. For example, `Slot[self.placed]` is declined if `placed` was set to `now`.

use super::{Surroundings, Symbolic};
use crate::zones::cases::NoValue;
use crate::zones::placeholder::Placeholder;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Expr, Path};

const KEY_DEPENDS_ON_CLOCK: NoValue = NoValue::Undecidable("the key of a row depends on the clock");

impl Symbolic<'_, '_> {
    /// Reads the key of another row; `None` if it is absent.
    pub(in crate::zones) fn key(&mut self, key: &Path, at: &Surroundings<'_>) -> Result<Option<Value>, NoValue> {
        match self.find(key, at)? {
            Some(key) if Placeholder::is_in(&key) => Err(KEY_DEPENDS_ON_CLOCK),
            key => Ok(key),
        }
    }

    /// Makes sure that a constant, computed or built key does not depend on the clock.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all others end in the full match of `holds`")]
    pub(super) fn check_key(&mut self, key: &Expr, at: &Surroundings<'_>) -> Result<(), NoValue> {
        match key {
            Expr::Literal(_) => Ok(()),
            Expr::Path(path) => self.key(path, at).map(drop),
            Expr::Record(_, fields) => fields.iter().flatten().try_for_each(|field| self.check_key(field, at)),
            number => {
                if self.depends_on_clock(number, at)? {
                    Err(KEY_DEPENDS_ON_CLOCK)
                } else {
                    Ok(())
                }
            }
        }
    }

    /// Evaluates a number, and returns true if that reads the clock or a placeholder.
    fn depends_on_clock(&mut self, number: &Expr, at: &Surroundings<'_>) -> Result<bool, NoValue> {
        let reads_before = self.timed_reads;
        self.number(number, at)?;
        Ok(self.timed_reads != reads_before)
    }
}
