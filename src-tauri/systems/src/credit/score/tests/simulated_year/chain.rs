//! The simulation's ledger: it signs each record, checks it against all rules and folds it into the credit files. It
//! keeps no history and asserts no invariants, which makes it quicker than the scenarios' harness.

use super::super::market::day;
use crate::alliance::state::is_operator;
use crate::alliance::vouching::{VouchedRole, counting_vouchers};
use crate::credit::report::CreditReport;
use crate::credit::score::{AsOf, Model, Profile, Score, Side, TradeGraph};
use crate::testing::secret_key;
use crate::{
    Access, Alliance, BlockContext, CommittedRecord, Context, Entry, Payload, RuleSet, State, ValidatedPayload,
};
use ledger::{Commitment, Hash, Kind, Party, Record, RecordDraft, SecretKey, Subject, Validator, ValidatorSet};
use serde_json::{Value, json};
use std::collections::BTreeMap;

pub(super) struct Signer {
    key: SecretKey,
    pub(super) party: Party,
}

impl Signer {
    pub(super) fn new(name: &str) -> Self {
        let key = secret_key(name);
        let party = Party::of(key.public());
        Self { key, party }
    }
}

/// The commitment to a private field, whose value no rule reads.
pub(super) fn commitment(name: &str) -> Commitment {
    Commitment::to(name, &json!({}), &Hash::of(b"salt")).unwrap()
}

pub(super) struct Chain {
    alliance: Alliance,
    entries: BTreeMap<Subject, Entry>,
    offers: BTreeMap<Hash, Payload>,
    files: BTreeMap<Party, Profile>,
    /// Each record has its own block.
    pub(super) height: u64,
    pub(super) today: i64,
}

impl Chain {
    pub(super) fn new(operators: &[Signer]) -> Self {
        let validators = operators.iter().map(|operator| Validator {
            key: operator.key.public(),
            party: operator.party,
            weight: 1,
        });
        Self {
            alliance: Alliance {
                profile: ledger::Profile::Alliance,
                validators: ValidatorSet::new(validators.collect()).unwrap(),
                rules: RuleSet::Five,
            },
            entries: BTreeMap::new(),
            offers: BTreeMap::new(),
            files: BTreeMap::new(),
            height: 0,
            today: 0,
        }
    }

    fn sign(&self, signer: &Signer, payload: &Payload) -> Record {
        let subscribers_of = |subject: &Subject| Some(self.entries.get(subject)?.state.subscribers().to_vec());
        let access = payload
            .access_set_with_subscribers(&signer.party, subscribers_of)
            .unwrap();
        let exclusive = access.writes.iter().filter(|write| write.access == Access::Exclusive);
        let seen = exclusive.map(|write| (write.subject.clone(), self.entries[&write.subject].turn));
        let draft = RecordDraft {
            network: Hash::of(b"simulation"),
            kind: payload.kind(),
            party: signer.party,
            subjects: access.subjects(),
            reads: access.reads.clone(),
            seen: seen.collect(),
            refers: access.refers.clone(),
            claimed: day(self.today),
            until: day(self.today + 1),
            nonce: u128::from(self.height).to_be_bytes(),
            body: payload.body(),
            commits: match payload {
                Payload::Invoiced(_) => vec![commitment("amount")],
                Payload::LoanProposed(_) => vec![commitment("amount"), commitment("loan_terms")],
                _ => Vec::new(),
            },
        };
        draft.sign(&signer.key).unwrap()
    }

    /// Commits a record, which the rules must accept.
    pub(super) fn submit(&mut self, signer: &Signer, kind: &str, body: Value) -> Hash {
        let versioned: Kind = format!("{kind}.1").parse().unwrap();
        let payload = Payload::parse(&versioned, &body.to_string()).expect(kind);
        let record = self.sign(signer, &payload);
        let validated = ValidatedPayload::from_payload(&record, payload).expect(kind);
        self.height += 1;
        let at = BlockContext {
            height: self.height,
            time: day(self.today),
            alliance: &self.alliance,
        };
        let context = Context {
            height: at.height,
            time: at.time,
            alliance: at.alliance,
            entries: &self.entries,
            records: &[],
            has_all_records: true,
        };
        crate::check(&record, &validated, &context).expect(kind);
        let payload = validated.payload();
        let committed = CommittedRecord {
            record: &record,
            payload,
            height: at.height,
            time: at.time,
        };
        for subject in record.subjects() {
            let entry = Entry::after(self.entries.get(subject), subject, &record, &validated, &at);
            self.entries.insert(subject.clone(), entry);
            if crate::is_sink(subject) {
                let owner = subject.owner().unwrap();
                let file = self.files.entry(owner).or_insert_with(|| Profile::new(owner));
                file.add(&committed, |id| self.offers.get(id).cloned()).unwrap();
            }
        }
        if matches!(payload, Payload::Ordered(_)) {
            self.offers.insert(record.id(), payload.clone());
        }
        record.id()
    }

    /// Today's overall score of every party with a credit file.
    pub(super) fn scores(&self) -> BTreeMap<Party, Score> {
        let set = &self.alliance.validators;
        let partners: BTreeMap<&Party, Vec<Party>> = self
            .files
            .iter()
            .map(|(party, file)| (party, file.partners()))
            .collect();
        let graph = TradeGraph {
            is_operator: &|party| is_operator(party, set),
            partners: &|party| partners[party].clone(),
            vouchers: &|party| match self.entries.get(&Subject::member(party)).map(|entry| &*entry.state) {
                Some(State::Member(member)) => counting_vouchers(party, member, VouchedRole::Trader, set, false),
                _ => Vec::new(),
            },
        };
        let as_of = AsOf {
            height: self.height,
            time: day(self.today),
        };
        let overall = |file: &Profile| {
            let report = CreditReport::new(file, &graph, as_of, Model::Three);
            match report.overall {
                Side::Seller => report.merchant.score,
                Side::Buyer => report.buyer.score,
            }
        };
        self.files.iter().map(|(party, file)| (*party, overall(file))).collect()
    }
}
