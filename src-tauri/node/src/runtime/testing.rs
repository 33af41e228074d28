//! A registered firm whose node is the only validator, for tests.

use super::driver::Driver;
use super::node::{Node, Options};
use crate::{DataFolder, Outcome, SimulatedClock};
use ledger::{
    Clock, Commitment, Genesis, Party, Profile, Record, RecordDraft, SecretKey, Subject, Time, Validator, ValidatorSet,
};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::Payload;

pub(super) struct Firm {
    pub node: Node,
    pub folder: DataFolder,
    key: SecretKey,
    pub party: Party,
    now: Time,
}

impl Drop for Firm {
    fn drop(&mut self) {
        self.node.close();
        let _still_open = std::fs::remove_dir_all(self.folder.path());
    }
}

impl Firm {
    pub fn new(profile: Profile, name: &str) -> Self {
        let now: Time = "2026-03-01T12:00:00.000Z".parse().unwrap();
        let key = SecretKey::from_seed(&[1; 32]);
        let vote = SecretKey::from_seed(&[2; 32]);
        let party = Party::of(key.public());
        let validators = ValidatorSet::new(vec![Validator {
            key: vote.public(),
            party,
            weight: 1,
        }]);
        let genesis = Genesis::new(name, profile, Clock::System, now, [3; 16], validators.unwrap()).unwrap();
        let path = std::env::temp_dir().join(format!("sealroad-{name}-{}", std::process::id()));
        let folder = DataFolder::open(&path).unwrap();
        Driver::create(folder.path(), &genesis).unwrap();
        let options = Options {
            // Even the only validator of an alliance runs consensus.
            follow_only: profile == Profile::Alliance,
            ..Options::new(Some(vote), Arc::new(SimulatedClock::new(now)))
        };
        let firm = Self {
            node: Node::open_with(&folder, options).unwrap(),
            folder,
            key,
            party,
            now,
        };
        let profile = json!({"name": {"en": "Firm"}, "country": "DE", "identifiers": [], "roles": ["manufacturer"]});
        firm.confirm("parties.registered.1", &json!({ "profile": profile }));
        firm
    }

    pub fn sign(&self, kind: &str, body: &Value, commits: Vec<Commitment>) -> Record {
        let payload = Payload::parse(&kind.parse().unwrap(), &body.to_string()).unwrap();
        let access = payload
            .access_set_with_subscribers(&self.party, |_: &Subject| None)
            .unwrap();
        let exclusive = access
            .writes
            .iter()
            .filter(|write| write.access == systems::Access::Exclusive);
        let turn = |subject: &Subject| self.node.entry(subject).unwrap().map_or(0, |entry| entry.turn);
        let seen: BTreeMap<_, _> = exclusive
            .map(|write| (write.subject.clone(), turn(&write.subject)))
            .collect();
        let draft = RecordDraft {
            network: self.node.network(),
            kind: payload.kind(),
            party: self.party,
            subjects: access.subjects(),
            reads: access.reads.clone(),
            seen,
            refers: Vec::new(),
            claimed: self.now,
            until: self.now.plus_millis(60_000),
            nonce: [0; 16],
            body: payload.body(),
            commits,
        };
        draft.sign(&self.key).unwrap()
    }

    pub fn confirm(&self, kind: &str, body: &Value) {
        self.submit(self.sign(kind, body, Vec::new()));
    }

    /// Waits until a block confirms the record.
    pub fn submit(&self, record: Record) {
        let outcome = self.node.submit(vec![record]).unwrap().remove(0).outcome;
        assert!(matches!(outcome, Outcome::Confirmed { .. }), "{outcome:?}");
    }
}
