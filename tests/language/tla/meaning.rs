//! Evaluates expressions of a module.

use super::module::{Found, Module, Part, Scope};
use super::value::Value;

impl<'t> Scope<'_, 't> {
    fn with(&self, known: impl IntoIterator<Item = (&'t str, Value)>) -> Self {
        Scope { known: self.known.iter().cloned().chain(known).collect(), ..*self }
    }
}

impl<'t> Module<'t> {
    /// Evaluates an expression. An equation that defines the next value of a variable is true, and stores that value.
    pub(crate) fn value(&self, part: &Part<'t>, scope: &Scope<'_, 't>) -> Found<Value> {
        let parts = &part.parts;
        let value = |index: usize| self.value(&parts[index], scope);
        Ok(match part.kind {
            "nat_number" => Value::Number(part.text.parse().expect("a number")),
            "boolean" => Value::Truth(part.text == "TRUE"),
            "parentheses" | "conj_item" | "disj_item" => value(0)?,
            "identifier_ref" => self.named(part.text, scope)?,
            "conj_list" => Value::Truth(self.all(parts, scope)?),
            "if_then_else" => value(if value(0)?.holds() { 1 } else { 2 })?,
            "bound_prefix_op" => match parts[0].text {
                "~" => Value::Truth(!value(1)?.holds()),
                "-" => Value::Number(-value(1)?.number()),
                "UNCHANGED" => self.unchanged(&parts[1], scope),
                other => panic!("{other} in {}", part.text),
            },
            "bound_postfix_op" => scope.next.borrow()[parts[0].text].clone(),
            "bound_infix_op" => self.infix(parts, scope)?,
            "bound_op" => self.called(parts, scope)?,
            "bounded_quantification" => self.quantified(parts, scope)?,
            "finite_set_literal" => Value::Set(parts.iter().map(|part| self.value(part, scope)).collect::<Found<_>>()?),
            "set_of_functions" => Value::Functions(value(0)?.into(), value(1)?.into()),
            "set_of_records" | "record_literal" => {
                let field = |field: &[Part<'t>]| Ok((Value::Text(field[0].text.into()), self.value(&field[1], scope)?));
                let fields = parts.chunks(2).map(field).collect::<Found<_>>()?;
                if part.kind == "record_literal" { Value::Function(fields) } else { Value::Records(fields) }
            }
            "function_literal" => {
                let of = |known: Vec<(_, Value)>| Ok((known[0].1.clone(), self.value(&parts[1], &scope.with(known))?));
                Value::Function(self.choices(&parts[..1], scope)?.into_iter().map(of).collect::<Found<_>>()?)
            }
            "function_evaluation" => value(0)?.at(&value(1)?).clone(),
            "record_value" => value(0)?.at(&Value::Text(parts[1].text.into())).clone(),
            "except" => self.except(parts, scope)?,
            other => panic!("{other}: {}", part.text),
        })
    }

    /// Every combination of values for the bound names.
    pub(crate) fn choices(&self, bounds: &[Part<'t>], scope: &Scope<'_, 't>) -> Found<Vec<Vec<(&'t str, Value)>>> {
        let mut choices = vec![Vec::new()];
        for bound in bounds {
            let Value::Set(values) = self.value(&bound.parts[1], scope)? else { panic!("no set: {}", bound.text) };
            let with = |known: Vec<_>| {
                let name = bound.parts[0].text;
                values.iter().map(move |value| known.iter().cloned().chain([(name, value.clone())]).collect())
            };
            choices = choices.into_iter().flat_map(with).collect();
        }
        Ok(choices)
    }

    fn named(&self, name: &str, scope: &Scope<'_, 't>) -> Found<Value> {
        let known = scope.known.iter().rev().find(|(known, _)| *known == name).map(|(_, value)| value);
        match known.or_else(|| scope.now.get(name)) {
            Some(value) => Ok(value.clone()),
            None => self.value(self.body(name), &Scope { known: Vec::new(), ..*scope }),
        }
    }

    /// Evaluates a conjunction. Operands after a false one are not evaluated.
    fn all(&self, parts: &[Part<'t>], scope: &Scope<'_, 't>) -> Found<bool> {
        for part in parts {
            if !self.value(part, scope)?.holds() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn quantified(&self, parts: &[Part<'t>], scope: &Scope<'_, 't>) -> Found<Value> {
        let (all, body) = (parts[0].kind == "forall", &parts[parts.len() - 1]);
        for known in self.choices(&parts[1..parts.len() - 1], scope)? {
            if self.value(body, &scope.with(known))?.holds() != all {
                return Ok(Value::Truth(!all));
            }
        }
        Ok(Value::Truth(all))
    }

    /// Evaluates `Assert(claim, "its name")`, or a definition of the module.
    fn called(&self, parts: &[Part<'t>], scope: &Scope<'_, 't>) -> Found<Value> {
        if parts[0].text == "Assert" {
            let holds = self.value(&parts[1], scope)?;
            return if holds.holds() { Ok(holds) } else { Err(parts[2].text.trim_matches('"').to_owned()) };
        }
        let (body, names) = self.definitions[parts[0].text].split_last().expect("a definition");
        let arguments = parts[1..].iter().map(|part| self.value(part, scope)).collect::<Found<Vec<_>>>()?;
        let known = names.iter().map(|name| name.text).zip(arguments).collect();
        self.value(body, &Scope { known, ..*scope })
    }

    /// `[f EXCEPT ![x].a = 1, ![x].b = 2]`
    fn except(&self, parts: &[Part<'t>], scope: &Scope<'_, 't>) -> Found<Value> {
        let mut changed = self.value(&parts[0], scope)?;
        for update in &parts[1..] {
            let mut place = &mut changed;
            for step in &update.parts[0].parts {
                place = match step.kind {
                    "except_update_record_field" => place.at(&Value::Text(step.parts[0].text.into())),
                    _ => place.at(&self.value(&step.parts[0], scope)?),
                };
            }
            *place = self.value(&update.parts[1], scope)?;
        }
        Ok(changed)
    }

    fn infix(&self, parts: &[Part<'t>], scope: &Scope<'_, 't>) -> Found<Value> {
        let [left, symbol, right] = parts else { panic!("two sides and a symbol") };
        if let ("=", Some(variable)) = (symbol.text, self.said(left, scope)) {
            let value = self.value(right, scope)?;
            assert_eq!(scope.next.borrow_mut().insert(variable, value), None, "{variable} is said twice");
            return Ok(Value::Truth(true));
        }
        let left = self.value(left, scope)?;
        match symbol.text {
            "/\\" => {
                if left.holds() {
                    self.value(right, scope)
                } else {
                    Ok(left)
                }
            }
            "\\/" => {
                if left.holds() {
                    Ok(left)
                } else {
                    self.value(right, scope)
                }
            }
            symbol => Ok(left.infix(symbol, &self.value(right, scope)?)),
        }
    }

    /// The variable that an equation with this left side defines: in the next state, or in the initial one.
    fn said(&self, left: &Part<'t>, scope: &Scope<'_, 't>) -> Option<&'t str> {
        match left.kind {
            "bound_postfix_op" => Some(left.parts[0].text),
            _ => self.variables.iter().copied().find(|name| scope.now.is_empty() && *name == left.text),
        }
    }

    fn unchanged(&self, variables: &Part<'t>, scope: &Scope<'_, 't>) -> Value {
        let tuple = if variables.kind == "tuple_literal" { variables } else { self.body(variables.text) };
        for variable in &tuple.parts {
            let said = scope.next.borrow_mut().insert(variable.text, scope.now[variable.text].clone());
            assert_eq!(said, None, "{} is said twice", variable.text);
        }
        Value::Truth(true)
    }
}
