//! Records the constructs that a script does not encode exactly.

/// The ways in which a script falls short of its declaration. Encoding goes on after each, so the caller must look here.
#[derive(Clone, Copy, Default)]
pub struct Gaps {
    /// A construct that the script cannot express. The script is then meaningless.
    pub unsupported: Option<&'static str>,
    /// A construct for which the script admits too many values. Only `unsat` has a meaning then.
    pub approximated: Option<&'static str>,
}

impl Gaps {
    pub(super) fn mark_unsupported(&mut self, construct: &'static str) {
        self.unsupported = Some(construct);
    }

    /// Marks the script as meaningless, and returns a placeholder with which encoding goes on.
    pub(super) fn unsupported_term(&mut self, construct: &'static str) -> String {
        self.mark_unsupported(construct);
        String::new()
    }

    pub(super) fn mark_approximated(&mut self, construct: &'static str) {
        self.approximated = Some(construct);
    }
}
