//! Test harness: an in-memory ledger that signs, validates and applies the steps of a scenario.

pub(crate) mod trade;
mod vectors;
pub(crate) mod voids;

use crate::shared::claims::CodeState;
use crate::shared::overwritten::{self, Overwritten};
use crate::{
    AccessSet, Alliance, BlockContext, Context, Entry, Payload, State, ValidatedPayload, Violation, apply, check,
};
use ledger::{
    Commitment, DAY_MILLIS, Hash, Kind, Party, Profile, Record, RecordDraft, SecretKey, Subject, Time, Validator,
    ValidatorSet,
};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// One scenario step: record label, author, kind without version, body, and the rule expected to reject it (empty for
/// none).
pub(crate) struct Step(
    pub &'static str,
    pub &'static str,
    pub &'static str,
    pub Value,
    pub &'static str,
);

/// A titled sequence of steps. It starts with M, C and B registered.
pub(crate) struct Scenario(pub &'static str, pub Vec<Step>);

pub(crate) fn secret_key(name: &str) -> SecretKey {
    let mut seed = [7; 32];
    seed[..name.len()].copy_from_slice(name.as_bytes());
    SecretKey::from_seed(&seed)
}

pub(crate) fn party(name: &str) -> Party {
    Party::of(secret_key(name).public())
}

pub(crate) fn profile(name: &str) -> Value {
    json!({"name": {"en": name}, "country": "DE", "identifiers": [], "roles": ["manufacturer"]})
}

/// Day of January 2026, at noon in Xi'an.
pub(crate) fn day(day: u32) -> Value {
    json!({"time": format!("2026-01-{day:02}T04:00:00.000Z"), "zone": "+08:00"})
}

pub(crate) fn place(locode: &str) -> Value {
    json!({"name": locode, "locode": locode})
}

pub(crate) fn amount(value: i64, unit: &str) -> Value {
    json!({"value": value, "scale": 0, "unit": unit})
}

pub(crate) struct World {
    pub(crate) alliance: Alliance,
    pub(crate) entries: BTreeMap<Subject, Entry>,
    pub(crate) labels: BTreeMap<String, String>,
    /// Commitments to private fields, keyed by `label.name`.
    commitments: BTreeMap<String, String>,
    pub(crate) history: Vec<(Record, Payload, u64)>,
    pub(crate) rules_seen: BTreeSet<&'static str>,
    height: u64,
    time: Time,
    /// Whether the next record, if accepted, joins the last one's block.
    same_block: bool,
    /// Whether records are marked as brought.
    pub(crate) brings: bool,
    /// Whether records take received goods from stocks, as on a shared ledger.
    pub(crate) takes_from_stock: bool,
    /// What the void of each record sets back.
    overwritten: BTreeMap<Hash, Overwritten>,
}

/// A solo ledger whose validator M runs.
impl Default for World {
    fn default() -> Self {
        let validator = Validator {
            key: secret_key("V").public(),
            party: party("M"),
            weight: 1,
        };
        Self {
            alliance: Alliance {
                profile: Profile::Solo,
                rules: crate::RuleSet::NEWEST,
                validators: ValidatorSet::new(vec![validator]).unwrap(),
            },
            entries: BTreeMap::new(),
            labels: BTreeMap::new(),
            commitments: BTreeMap::new(),
            history: Vec::new(),
            rules_seen: BTreeSet::new(),
            height: 0,
            time: Self::start_time(),
            same_block: false,
            brings: false,
            takes_from_stock: false,
            overwritten: BTreeMap::new(),
        }
    }
}

impl World {
    /// A world in which these parties have registered.
    pub(crate) fn with_parties(names: &[&str]) -> Self {
        let mut world = Self::default();
        for name in names {
            world
                .submit("", name, "parties.registered", json!({"profile": profile(name)}))
                .unwrap();
        }
        world
    }

    /// The default scenario world under this rule set.
    pub(crate) fn with_rule_set(rules: crate::RuleSet) -> Self {
        let mut world = Self::with_parties(&["M", "C", "B"]);
        world.alliance.rules = rules;
        world
    }

    /// An alliance in which each of these registered parties runs a validator of the given weight; a party named twice
    /// runs two.
    pub(crate) fn with_validators(operators: &[(&str, u64)]) -> Self {
        let mut world = Self::default();
        let mut validators: Vec<Validator> = Vec::new();
        for (name, weight) in operators {
            let vote_key = secret_key(&format!("V{name}")).public();
            let other = secret_key(&format!("W{name}")).public();
            let first = validators.iter().all(|validator| validator.key != vote_key);
            validators.push(Validator {
                key: if first { vote_key } else { other },
                party: party(name),
                weight: *weight,
            });
        }
        world.alliance = Alliance {
            profile: Profile::Alliance,
            rules: crate::RuleSet::NEWEST,
            validators: ValidatorSet::new(validators).unwrap(),
        };
        for name in operators.iter().map(|(name, _)| name).collect::<BTreeSet<_>>() {
            world
                .submit("", name, "parties.registered", json!({"profile": profile(name)}))
                .unwrap();
        }
        world
    }

    /// The witnessed time when a world begins.
    pub(crate) fn start_time() -> Time {
        "2026-03-01T12:00:00.000Z".parse().unwrap()
    }

    /// The witnessed time of the next block.
    pub(crate) fn time(&self) -> Time {
        self.time
    }

    /// Expands placeholders: `@M` to M's did:key, `^M` to the part after `did:key:`, `#label` to an earlier record's
    /// id, and `%label.prices` to its commitment to the private field `prices`.
    pub(crate) fn expand(&self, body: &Value) -> Value {
        let mut text = body.to_string();
        let vote_keys = ["VM", "VC", "VB", "VD", "VE", "WM"];
        for name in vote_keys
            .into_iter()
            .chain(["M", "C", "B", "D", "E", "S", "K", "R", "T"])
        {
            let short = format!("^{name}");
            let full = format!("@{name}");
            // Deriving a key is slow, and most bodies name few parties.
            if text.contains(&short) || text.contains(&full) {
                let did = party(name).to_string();
                text = text.replace(&short, did.trim_start_matches("did:key:"));
                text = text.replace(&full, &did);
            }
        }
        for (label, id) in &self.labels {
            text = text.replace(&format!("#{label}\""), &format!("{id}\""));
        }
        for (field, hash) in &self.commitments {
            text = text.replace(&format!("%{field}\""), &format!("{hash}\""));
        }
        serde_json::from_str(&text).unwrap()
    }

    pub(crate) fn payload(&self, kind: &str, body: &Value) -> Result<Payload, Violation> {
        let kind: Kind = format!("{kind}.1").parse().unwrap();
        let body: Value = self.expand(body);
        let parsed = Payload::parse(&kind, &body.to_string());
        if parsed.is_err() && vectors::folder().is_some() {
            self.write_malformed_vector(party("M"), kind, body);
        }
        parsed
    }

    /// Writes the vector of a body that is refused whatever its signer and subjects.
    fn write_malformed_vector(&self, author: Party, kind: Kind, body: Value) {
        let draft = RecordDraft {
            network: Hash::of(b"world"),
            kind,
            party: author,
            subjects: vec![Subject::party(&author)],
            reads: Vec::new(),
            seen: BTreeMap::new(),
            refers: Vec::new(),
            claimed: self.time,
            until: self.time.plus_millis(1000),
            nonce: [0; 16],
            body,
            commits: Vec::new(),
        };
        if let Ok(record) = draft.sign(&secret_key("M")) {
            vectors::write(&record, &self.context(&BTreeMap::new()));
        }
    }

    /// The context of the next block.
    const fn context<'a>(&'a self, entries: &'a BTreeMap<Subject, Entry>) -> Context<'a> {
        Context {
            height: self.height + 1,
            time: self.time,
            alliance: &self.alliance,
            entries,
            records: &[],
            has_all_records: true,
        }
    }

    /// The payload's access set, including subscribers.
    pub(crate) fn access_set(&self, payload: &Payload, author: &Party) -> Result<AccessSet, Violation> {
        let subscribers_of = |subject: &Subject| Some(self.entries.get(subject)?.state.subscribers().to_vec());
        if vectors::folder().is_some() && payload.access_set(author).is_err() {
            self.write_malformed_vector(*author, payload.kind(), payload.body());
        }
        let access = payload.access_set_with_subscribers(author, subscribers_of)?;
        if self.takes_from_stock {
            return crate::shared::stock::take_from_stock(access, author, payload);
        }
        Ok(access)
    }

    /// Signs a record: `M` with its root key, `M/K` as M with the key of K.
    pub(crate) fn sign(&self, who: &str, payload: &Payload, access: &AccessSet) -> Record {
        self.sign_with(who, payload, access, &Value::Null)
    }

    /// Like [`World::sign`], with commitments to the members of the `private` object.
    fn sign_with(&self, who: &str, payload: &Payload, access: &AccessSet, private: &Value) -> Record {
        let (author, signer) = who.split_once('/').unwrap_or((who, who));
        let exclusive = access
            .writes
            .iter()
            .filter(|write| write.access == crate::Access::Exclusive);
        let turn = |subject: &Subject| self.entries.get(subject).map_or(0, |entry| entry.turn);
        let draft = RecordDraft {
            network: Hash::of(b"world"),
            kind: payload.kind(),
            party: party(author),
            subjects: access.subjects(),
            reads: access.reads.clone(),
            seen: exclusive
                .map(|write| (write.subject.clone(), turn(&write.subject)))
                .collect(),
            refers: access.refers.clone(),
            claimed: self.time,
            until: self.time.plus_millis(1000),
            nonce: if self.brings {
                crate::brought::nonce(&Hash::of(&self.height.to_be_bytes()), 0)
            } else {
                u128::from(self.height).to_be_bytes()
            },
            body: payload.body(),
            commits: private
                .as_object()
                .into_iter()
                .flatten()
                .map(|(name, value)| Commitment::to(name, value, &Hash::of(b"salt")).unwrap())
                .collect(),
        };
        draft.sign(&secret_key(signer)).unwrap()
    }

    /// Validates a record against exactly the entries that the rules may read.
    pub(crate) fn validate(&self, record: &Record, payload: &Payload, access: &AccessSet) -> Result<(), Violation> {
        let mut seen = access.subjects();
        seen.extend(access.reads.clone());
        seen.extend(crate::authority_subjects(record.party()));
        let known = |subject: Subject| self.entries.get(&subject).map(|entry| (subject.clone(), entry.clone()));
        let entries: BTreeMap<Subject, Entry> = seen.into_iter().filter_map(known).collect();
        let earlier = self.history.iter().map(|(earlier, ..)| earlier);
        let newest = |subject| earlier.clone().rfind(|earlier| earlier.subjects().contains(subject));
        let referred = Vec::from_iter(
            earlier
                .clone()
                .filter(|earlier| record.refers().contains(&earlier.id()))
                .chain(crate::brought::continued_subjects(record).filter_map(newest))
                .cloned(),
        );
        let context = Context {
            records: &referred,
            ..self.context(&entries)
        };
        vectors::write(record, &context);
        check(
            record,
            &ValidatedPayload::from_payload(record, payload.clone())?,
            &context,
        )
    }

    /// Runs a step that is a directive rather than a record, and returns whether it was one:
    /// - `in-force`: activates the decided validator set;
    /// - `days-pass`: advances the clock by this many days;
    /// - `there-is`: inserts a placeholder for another system's subject;
    /// - `same-block`: puts the next record in the last one's block;
    /// - `is`: asserts the value at the pointer `at` in the state of `of`.
    pub(crate) fn run_directive(&mut self, kind: &str, body: &Value) -> bool {
        match kind {
            "in-force" => {
                let state = self.state("alliance:validators");
                self.alliance.validators = crate::alliance::state::decided_validator_set(state).unwrap();
            }
            "days-pass" => self.time = self.time.plus_millis(body.as_i64().unwrap() * DAY_MILLIS),
            "same-block" => self.same_block = true,
            "there-is" => {
                let entry = Entry {
                    state: Arc::new(State::Code(CodeState::default())),
                    count: 1,
                    turn: 0,
                    changed: self.height,
                };
                self.entries.insert(self.subject(body.as_str().unwrap()), entry);
            }
            "is" => {
                let body = self.expand(body);
                let subject: Subject = serde_json::from_value(body["of"].clone()).unwrap();
                let state = self.entries.get(&subject);
                let state = serde_json::to_value(state.map(|entry| entry.state.as_ref())).unwrap();
                let found = state.pointer(body["at"].as_str().unwrap()).unwrap_or(&Value::Null);
                assert_eq!(found, &body["is"], "{} of {state:#}", body["at"]);
            }
            _ => return false,
        }
        true
    }

    /// Signs and validates a record, and commits it if it is valid.
    pub(crate) fn submit(&mut self, label: &str, who: &str, kind: &str, body: Value) -> Result<(), Violation> {
        let back = u64::from(std::mem::take(&mut self.same_block));
        self.height -= back;
        let outcome = self.try_submit(label, who, kind, &body);
        if outcome.is_err() {
            self.height += back;
        }
        if let Err(violation) = &outcome {
            self.rules_seen.insert(violation.rule);
        }
        outcome
    }

    /// A member `~` of the body holds private fields. With a member `&`, a large document is split into parts.
    fn try_submit(&mut self, label: &str, who: &str, kind: &str, body: &Value) -> Result<(), Violation> {
        let mut body = body.clone();
        let private = body.as_object_mut().and_then(|members| members.remove("~"));
        let may_split = body.as_object_mut().and_then(|members| members.remove("&")).is_some();
        let agreed = body.as_object_mut().filter(|_| kind.ends_with(".voided"));
        let agreed = agreed.and_then(|members| members.remove("agreed"));
        // A void need only name its record, and in `agreed` the firms that consent to it.
        if kind.ends_with(".voided") && body.get("original").is_none() {
            let id = self.expand(&body["record"]);
            let original = self.history.iter().find(|(record, ..)| json!(record.id()) == id);
            body["original"] = json!(original.unwrap().1);
        }
        let mut payload = self.payload(kind, &body)?;
        if let Some(void) = payload
            .void()
            .filter(|void| void.original.kind().system() == payload.kind().system())
        {
            return self.submit_void(label, who, void.clone(), &agreed.unwrap_or_default());
        }
        if may_split && let Some(split) = self.split(&payload, who, &format!("{:032x}", self.height))? {
            for part in split.parts {
                self.submit_payload("", who, part, &Value::Null)?;
            }
            payload = split.closing;
        }
        self.submit_payload(label, who, payload, &private.unwrap_or_default())
    }

    /// Splits a document as the composer does.
    pub(crate) fn split(
        &self,
        payload: &Payload,
        who: &str,
        id: &str,
    ) -> Result<Option<crate::parts::Split>, Violation> {
        let lookup = |subject: &Subject| self.entries.get(subject).map(|entry| Arc::clone(&entry.state));
        crate::parts::split(payload, &party(who), self.alliance.rules, id, &lookup)
    }

    /// Signs and validates a payload, and commits it if it is valid.
    pub(crate) fn submit_payload(
        &mut self,
        label: &str,
        who: &str,
        payload: Payload,
        private: &Value,
    ) -> Result<(), Violation> {
        let author = party(who.split('/').next().unwrap());
        let access = self.access_set(&payload, &author)?;
        let record = self.sign_with(who, &payload, &access, private);
        self.validate(&record, &payload, &access)?;
        self.labels.insert(label.to_owned(), record.id().to_string());
        for commitment in record.commits() {
            let field = format!("{label}.{}", commitment.name);
            self.commitments.insert(field, commitment.hash.to_string());
        }
        self.commit(record, payload, &access);
        Ok(())
    }

    fn commit(&mut self, record: Record, payload: Payload, access: &AccessSet) {
        self.height += 1;
        let at = BlockContext {
            height: self.height,
            time: self.time,
            alliance: &self.alliance,
        };
        for write in &access.writes {
            let before = self.entries.get(&write.subject);
            let state = apply(
                before.map(|entry| entry.state.as_ref()),
                &write.subject,
                &record,
                &payload,
                &at,
            );
            if let Some(before) = before {
                let mut unshared = Arc::new(State::clone(&before.state));
                crate::advance(&mut unshared, &write.subject, &record, &payload, &at);
                assert_eq!(*unshared, state, "in place");
            }
            let figures = before.and_then(|entry| entry.state.figures(&payload));
            if let Some((before, after)) = figures.zip(state.figures(&payload)) {
                self.overwritten
                    .insert(record.id(), overwritten::between(&before, &after));
            }
            let moved = write.access == crate::Access::Exclusive;
            let entry = Entry {
                state: Arc::new(state),
                count: before.map_or(0, |entry| entry.count) + 1,
                turn: before.map_or(0, |entry| entry.turn) + u64::from(moved),
                changed: self.height,
            };
            self.entries.insert(write.subject.clone(), entry);
        }
        self.history.push((record, payload, self.height));
        self.assert_invariants();
    }

    /// Asserts the invariants after a record: states are canonical and within limits, links exist, and mass is
    /// conserved.
    pub(crate) fn assert_invariants(&self) {
        let (record, ..) = self.history.last().unwrap();
        for (subject, entry) in record
            .subjects()
            .iter()
            .filter_map(|subject| self.entries.get_key_value(subject))
        {
            let bytes = entry.state.to_canonical();
            assert!(
                (2..=ledger::limits::STATE_BYTES).contains(&bytes.len()),
                "{subject}: {} bytes",
                bytes.len()
            );
            assert_eq!(State::parse(&bytes).unwrap(), *entry.state);
            let links = entry.state.links();
            assert!(
                links.len() <= ledger::limits::LINKS && links.is_sorted_by(|a, b| a < b),
                "{subject}"
            );
            for link in links {
                assert!(
                    self.entries.contains_key(&link),
                    "{subject} links to {link}, which does not exist"
                );
            }
            if let State::Lot(lot) = entry.state.as_ref() {
                let gone = lot.packed + lot.singled + lot.used + lot.missing + lot.scrapped;
                assert_eq!(lot.left + gone, lot.made, "{subject}");
                assert!(lot.left >= 0 && lot.made >= 0);
            }
            if let State::Shipment(shipment) = entry.state.as_ref() {
                assert_eq!(shipment.amounts.len(), shipment.contents().count());
                assert!(shipment.amounts.iter().all(|amount| *amount >= 0));
            }
        }
    }

    pub(crate) fn subject(&self, text: &str) -> Subject {
        serde_json::from_value(self.expand(&json!(text))).unwrap()
    }

    pub(crate) fn state(&self, text: &str) -> &State {
        &self.entries[&self.subject(text)].state
    }
}

/// Runs a scenario and returns the rules that it triggered.
pub(crate) fn run_scenario(scenario: Scenario) -> BTreeSet<&'static str> {
    run_scenario_in(World::with_parties(&["M", "C", "B"]), scenario).rules_seen
}

/// Runs a scenario in `world` and returns the resulting world.
pub(crate) fn run_scenario_in(mut world: World, scenario: Scenario) -> World {
    for (i, Step(label, who, kind, body, expected)) in scenario.1.into_iter().enumerate() {
        if world.run_directive(kind, &body) {
            continue;
        }
        let outcome = world.submit(label, who, kind, body);
        let rule = outcome.as_ref().map_or_else(|violation| violation.rule, |()| "");
        assert_eq!(rule, expected, "{}, step {i} ({kind} {label}): {outcome:?}", scenario.0);
    }
    world
}
