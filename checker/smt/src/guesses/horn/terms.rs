//! Reads the S-expressions of SMT-LIB.

use std::collections::BTreeMap;

/// The most parts of a term. A `let` can stand for exponentially many.
const MAX_SIZE: usize = 20_000;

/// The deepest nesting of a term.
const MAX_DEPTH: usize = 100;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Term<'t> {
    Word(&'t str),
    List(Vec<Term<'t>>),
}

impl<'t> Term<'t> {
    /// Reads one term. Returns `None` if the text is none, or too deeply nested.
    pub(super) fn parse(text: &'t str) -> Option<Self> {
        let mut open = vec![Vec::new()];
        for piece in text.split_inclusive(['(', ')']) {
            let words = piece.trim_end_matches(['(', ')']).split_whitespace();
            open.last_mut()?.extend(words.map(Self::Word));
            if piece.ends_with('(') {
                open.push(Vec::new());
            } else if piece.ends_with(')') {
                let list = Self::List(open.pop()?);
                open.last_mut()?.push(list);
            }
            if open.len() > MAX_DEPTH {
                return None;
            }
        }

        let [outermost] = <[_; 1]>::try_from(open).ok()?;
        let [term] = <[_; 1]>::try_from(outermost).ok()?;
        Some(term)
    }

    /// Returns the operator and the operands.
    pub(super) fn application(&self) -> Option<(&'t str, &[Self])> {
        let Self::List(parts) = self else { return None };
        let (Self::Word(operator), operands) = parts.split_first()? else { return None };
        Some((operator, operands))
    }

    /// Returns the term and its parts.
    pub(super) fn parts(&self) -> Vec<&Self> {
        let inner = if let Self::List(parts) = self { parts.as_slice() } else { &[] };
        [self].into_iter().chain(inner.iter().flat_map(Self::parts)).collect()
    }

    /// Replaces each name that a `let` binds by its term. Returns `None` if the result is too large.
    pub(super) fn without_lets(&self, bound: &BTreeMap<&'t str, Self>) -> Option<Self> {
        let term = match (self, self.application()) {
            (Self::Word(word), _) => bound.get(word).unwrap_or(self).clone(),
            (_, Some(("let", [Self::List(bindings), body]))) => {
                let mut inner = bound.clone();
                for binding in bindings {
                    let (name, [value]) = binding.application()? else { return None };
                    inner.insert(name, value.without_lets(bound)?);
                }
                body.without_lets(&inner)?
            }
            (Self::List(parts), _) => {
                Self::List(parts.iter().map(|part| part.without_lets(bound)).collect::<Option<_>>()?)
            }
        };
        (term.parts().len() <= MAX_SIZE).then_some(term)
    }
}

#[cfg(test)]
mod tests {
    use super::Term;
    use std::collections::BTreeMap;

    fn random_term(random: &mut fastrand::Rng, depth: usize) -> (Term<'static>, String) {
        if depth == 0 || random.bool() {
            let word = ["x!0", "<=", "12", "and"][random.usize(..4)];
            return (Term::Word(word), format!("{word}{}", [" ", "\n  "][random.usize(..2)]));
        }
        let (parts, text): (Vec<_>, String) = (0..random.usize(..4)).map(|_| random_term(random, depth - 1)).unzip();
        (Term::List(parts), format!("({text})"))
    }

    #[test]
    fn a_term_is_read_back_and_a_part_of_one_is_refused() {
        let mut random = fastrand::Rng::with_seed(0);
        for _ in 0..500 {
            let (term, text) = random_term(&mut random, 5);
            assert_eq!(Term::parse(&text), Some(term), "{text}");
            for damaged in [format!("({text}"), format!("{text})"), format!("{text} {text}")] {
                assert_eq!(Term::parse(&damaged), None, "{damaged}");
            }
        }
    }

    #[test]
    fn lets_are_expanded_unless_they_explode() {
        let expanded = |text| Term::parse(text)?.without_lets(&BTreeMap::new());
        assert_eq!(expanded("(let ((a (f x))) (let ((a (g a)) (b a)) (h a b)))"), Term::parse("(h (g (f x)) (f x))"));

        let doubling = format!("{}a{}", "(let ((a (f a a))) ".repeat(40), ")".repeat(40));
        assert_eq!(Term::parse(&doubling).and_then(|term| term.without_lets(&BTreeMap::new())), None);
    }
}
