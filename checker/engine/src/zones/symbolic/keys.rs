//! Makes sure that the key of a row does not depend on the clock.
//!
//! If `placed` was set to `now`, the row does not store an instant there, but a placeholder. The interpreter would take
//! that for a constant, so `Slot[self.placed]` would be the wrong row. Such a key is declined.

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
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other key is evaluated as a number")]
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
        // The evaluation adds to `timed_reads` at each such read.
        let reads_before = self.timed_reads;
        self.number(number, at)?;
        Ok(self.timed_reads != reads_before)
    }
}
