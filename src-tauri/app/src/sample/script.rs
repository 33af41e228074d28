//! Turns a step of the sample story into a payload by resolving its placeholders.
//!
//! `@jilin` is that party's did:key. `=` is the step's time with its zone, `~` the time alone, and `~-3 18:00 +01:00` a
//! time relative to the day of loading. `#name` is the id of the named record and `#name.prices` its commitment to the
//! private field `prices`. Two numbers come from the ledger: `^SUBJECT` is the height at which a subject was created,
//! and `%0 CONTRACT` is the current result of a contract's first clause. `~-3` is a date, and `#mug` also the hash of
//! the picture of that name.

use super::story::{Step, resolve_time};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Party, Record, Subject, Time};
use node::Node;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::contracts::evaluate::clause_outcome;
use systems::{Payload, State};
use workspace::records::compose::PrivateValues;

pub(super) fn bad_sample_error(what: &str) -> UserError {
    ErrorCode::BadSample.with("what", what)
}

/// Resolves placeholders against the story's parties and earlier records.
pub struct ScriptResolver<'a> {
    node: &'a Node,
    /// Midnight of the day on which the story was loaded.
    today: Time,
    parties: BTreeMap<&'static str, Party>,
    /// Record ids by step name, and private field commitments by `name.field`.
    records: BTreeMap<String, Hash>,
}

impl<'a> ScriptResolver<'a> {
    /// Creates a resolver for a story whose times count from `today`.
    pub const fn new(
        node: &'a Node,
        today: Time,
        parties: BTreeMap<&'static str, Party>,
        records: BTreeMap<String, Hash>,
    ) -> Self {
        Self {
            node,
            today,
            parties,
            records,
        }
    }

    pub(super) const fn records(&self) -> &BTreeMap<String, Hash> {
        &self.records
    }

    /// The party with this name in the story.
    pub fn party(&self, name: &str) -> Result<Party> {
        self.parties.get(name).copied().ok_or_else(|| bad_sample_error(name))
    }

    /// Parses a subject, resolving the names of parties in it.
    pub fn subject(&self, text: &str) -> Result<Subject> {
        self.resolve_text(text)?.parse().map_err(|_| bad_sample_error(text))
    }

    /// The time of a step; `now` if it has no scripted time.
    pub fn step_time(&self, step: &Step, now: Time) -> Result<Time> {
        match step.at.as_str() {
            "" => Ok(now),
            at => resolve_time(at, &step.zone, self.today),
        }
    }

    /// Builds a step's payload and private fields.
    pub fn build_payload(&self, step: &Step, at: Time) -> Result<(Payload, PrivateValues)> {
        let body = self.resolve_value(&step.body, at, &step.zone)?;
        let payload = base::json::from_value(json!({ "kind": step.say, "body": body }))
            .map_err(|error| ErrorCode::BadSample.with("what", error).with("step", &step.say))?;
        let fields = step.private.iter();
        let fields = fields.map(|(name, value)| Ok((name.clone(), self.resolve_value(value, at, &step.zone)?)));
        Ok((payload, fields.collect::<Result<_>>()?))
    }

    /// Registers the record of a named step, so that later steps can refer to it.
    pub fn register_record(&mut self, step: &Step, record: &Record) {
        let Some(name) = &step.name else { return };
        let hashes = record.commits().iter();
        let hashes = hashes.map(|one| (format!("{name}.{}", one.name), one.hash));
        self.records.extend(hashes.chain([(name.clone(), record.id())]));
    }

    pub(super) fn resolve_value(&self, value: &Value, at: Time, zone: &str) -> Result<Value> {
        Ok(match value {
            Value::String(text) => match text.as_str() {
                "=" => json!({ "time": at, "zone": zone }),
                "~" => json!(at),
                text if text.starts_with('^') => json!(self.creation_height(&text[1..])?),
                text if text.starts_with('%') => json!(self.clause_share_bps(&text[1..], at)?),
                text => json!(self.resolve_text(text)?),
            },
            Value::Array(list) => list
                .iter()
                .map(|one| self.resolve_value(one, at, zone))
                .collect::<Result<_, _>>()?,
            Value::Object(members) => {
                let filled = members
                    .iter()
                    .map(|(name, one)| Ok((name.clone(), self.resolve_value(one, at, zone)?)));
                Value::Object(filled.collect::<Result<_>>()?)
            }
            other => other.clone(),
        })
    }

    fn resolve_text(&self, text: &str) -> Result<String> {
        if let Some(name) = text.strip_prefix('#') {
            return Ok(self
                .records
                .get(name)
                .ok_or_else(|| bad_sample_error(text))?
                .to_string());
        }
        if let Some((at, zone)) = text.strip_prefix('~').and_then(|rest| rest.rsplit_once(' ')) {
            return Ok(resolve_time(at, zone, self.today)?.to_string());
        }
        if let Some(day) = text.strip_prefix('~') {
            let midnight = resolve_time(&format!("{day} 00:00"), "+00:00", self.today)?.to_string();
            let (date, _) = midnight.split_once('T').ok_or_else(|| bad_sample_error(text))?;
            return Ok(date.to_owned());
        }
        let filled = self.parties.iter().fold(text.to_owned(), |filled, (name, party)| {
            if filled.contains('@') && filled.contains(name) {
                filled.replace(&format!("@{name}"), &party.to_string())
            } else {
                filled
            }
        });
        Ok(filled)
    }

    fn creation_height(&self, subject: &str) -> Result<u64> {
        let first = self.node.history(&self.subject(subject)?, 0, 1)?;
        first
            .first()
            .map(|first| first.height)
            .ok_or_else(|| bad_sample_error(subject))
    }

    /// Evaluates a contract clause as the rules do, in basis points.
    fn clause_share_bps(&self, text: &str, at: Time) -> Result<u32> {
        let (clause, contract) = text.split_once(' ').ok_or_else(|| bad_sample_error(text))?;
        let clause: usize = clause.parse().map_err(|_| bad_sample_error(text))?;
        let entry = self.node.entry(&self.subject(contract)?)?;
        let entry = entry.ok_or_else(|| bad_sample_error(text))?;
        let State::Contract(contract) = entry.state.as_ref() else {
            return Err(bad_sample_error(text));
        };
        let term = contract.terms.get(clause).ok_or_else(|| bad_sample_error(text))?;
        Ok(clause_outcome(term, contract, at).share.0)
    }
}
