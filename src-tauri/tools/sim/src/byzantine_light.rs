//! Forges responses to light nodes, for validators that otherwise follow the consensus protocol. They use their own
//! keys and replay honest data.

use super::light_sync::dummy_hash;
use super::rng::SimRng;
use ledger::commit::{CommitSignature, precommit_bytes};
use ledger::light::Certified;
use ledger::light::page::{HeadersRequest, HeadersResponse, Page, Proved, Shown};
use ledger::{
    CommitCertificate, Genesis, Hash, Header, Record, SecretKey, SetChange, Subject, Validator, ValidatorSet,
};
use node::sans_io::{ReaderPage, ReadingNotices, WithheldSubject};

/// Maximum number of header responses stored for stale replay.
const MAX_STALE_RESPONSES: usize = 16;

/// The shared state of the validators that deceive light nodes.
#[derive(Default)]
pub struct LightAdversary {
    newest: Option<Header>,
    old: Vec<HeadersResponse>,
    /// Number of forged responses.
    pub forged_responses: u64,
}

/// The context of one forged response.
pub struct Forger<'a> {
    /// The keys of all colluding validators.
    pub colluders: &'a [&'a SecretKey],
    pub genesis: &'a Genesis,
    /// The requester's height, if it is eclipsed and receives only forged responses.
    pub eclipsed_at: Option<u64>,
    /// Records that must never be confirmed.
    pub invalid_records: &'a [Record],
}

/// A forged successor of `header`.
fn forged_successor(header: &Header) -> Header {
    Header {
        height: header.height + 1,
        history_root: Hash::of(b"a history of its own"),
        index_root: Hash::of(b"an index of its own"),
        previous: header.id(),
        records_count: 1,
        records_root: Hash::of(b"records of its own"),
        time: header.time.plus_millis(1),
        ..header.clone()
    }
}

impl Forger<'_> {
    fn certify(&self, header: Header) -> Certified {
        let block = header.id();
        let message = precommit_bytes(&header.network, header.height, 0, &block);
        let sign = |key: &&SecretKey| CommitSignature {
            key: key.public(),
            signature: key.sign(&message),
        };
        let mut signatures: Vec<CommitSignature> = self.colluders.iter().map(sign).collect();
        signatures.sort_by_key(|one| one.key);
        let commit = CommitCertificate {
            block,
            height: header.height,
            round: 0,
            signatures,
        };
        Certified { commit, header }
    }

    /// A validator set of only the colluders.
    fn own_set(&self) -> Option<ValidatorSet> {
        let parties = self.genesis.validators().validators().iter().map(|one| one.party);
        let own = self.colluders.iter().zip(parties).map(|(key, party)| Validator {
            key: key.public(),
            party,
            weight: 1,
        });
        ValidatorSet::new(own.collect()).ok()
    }

    /// A certificate in which every signature appears twice.
    fn certify_with_duplicates(&self, header: Header) -> Certified {
        let mut forgery = self.certify(header);
        let again = forgery.commit.signatures.clone();
        forgery.commit.signatures.extend(again);
        forgery.commit.signatures.sort_by_key(|one| one.key);
        forgery
    }

    /// A certificate padded with fake signatures of all other validators.
    fn certify_with_padding(&self, rng: &mut SimRng, header: Header) -> Certified {
        let mut forgery = self.certify(header);
        let signed = &mut forgery.commit.signatures;
        for validator in self.genesis.validators().validators() {
            if signed.iter().all(|one| one.key != validator.key) {
                let mut signature = [0; 64];
                signature[..8].copy_from_slice(&rng.next_u64().to_be_bytes());
                signature[32..40].copy_from_slice(&rng.next_u64().to_be_bytes());
                let key = validator.key;
                signed.push(CommitSignature { key, signature });
            }
        }
        signed.sort_by_key(|one| one.key);
        forgery
    }
}

/// Truncates the bytes to half or, unless the requester is eclipsed, may flip one bit instead.
fn corrupt_bytes(rng: &mut SimRng, mut bytes: Vec<u8>, eclipsed: bool) -> Vec<u8> {
    if eclipsed || rng.one_in(2) || bytes.is_empty() {
        bytes.truncate(bytes.len() / 2);
        return bytes;
    }
    let at = rng.below(bytes.len());
    bytes[at] ^= 1 << rng.below(8);
    bytes
}

impl LightAdversary {
    /// Stores an honest header response for later replay.
    pub fn remember(&mut self, response: &HeadersResponse) {
        if let Some(head) = &response.head {
            self.newest = Some(head.header.clone());
        }
        if self.old.len() < MAX_STALE_RESPONSES {
            self.old.push(response.clone());
        }
    }

    /// Forges a header response.
    pub fn forge_headers(
        &mut self,
        forger: &Forger<'_>,
        rng: &mut SimRng,
        request: &HeadersRequest,
        mut response: HeadersResponse,
    ) -> Vec<u8> {
        self.forged_responses += 1;
        let eclipsed = forger.eclipsed_at.is_some();
        let newest = response.head.as_ref().map(|head| &head.header);
        let change = response.changes.last().map(|change| &change.header);
        let base = newest.or(change).or(self.newest.as_ref()).cloned();
        let Some(base) = base else {
            return corrupt_bytes(rng, serde_json::to_vec(&response).unwrap_or_default(), true);
        };
        if eclipsed {
            // Drop the certified set changes, which are genuine.
            response.changes.clear();
        }
        let mut forged = forged_successor(&base);
        match rng.below(12) {
            0 => response.head = Some(forger.certify(forged)),
            1 if rng.one_in(2) => response.head = Some(forger.certify_with_padding(rng, forged)),
            1 => response.head = Some(forger.certify_with_duplicates(forged)),
            2 => match &mut response.head {
                Some(head) => head.header.records_root = dummy_hash(rng.next_u64()),
                None => response.head = Some(forger.certify(forged)),
            },
            3 => return forge_set_change(forger, response, forged),
            4 => {
                forged.validators = forger.own_set().map_or(forged.validators, |set| set.hash());
                forged.next_validators = forged.validators;
                response.head = Some(forger.certify(forged));
            }
            // As if the set had never changed.
            5 => {
                forged.validators = forger.genesis.validators().hash();
                forged.next_validators = forged.validators;
                response.head = Some(forger.certify(forged));
            }
            // Withhold all newer headers, so that it goes on to request its subjects.
            9.. if eclipsed => (response.head, response.changes) = (None, Vec::new()),
            6 => (response.head, response.changes) = (None, Vec::new()),
            7 => {
                forged.height = request.from.max(1);
                (response.head, response.changes) = (None, Vec::new());
                response.rival = Some(forger.certify(forged));
            }
            8 => return corrupt_bytes(rng, serde_json::to_vec(&response).unwrap_or_default(), eclipsed),
            9 => {
                forged.network = dummy_hash(rng.next_u64());
                response.head = Some(forger.certify(forged));
            }
            10 => response.changes.clear(),
            _ => {
                let at = rng.below(self.old.len());
                response = self.old.get(at).cloned().unwrap_or(response);
            }
        }
        serde_json::to_vec(&response).unwrap_or_default()
    }

    /// Forges a page of records and subjects.
    pub fn forge_page(&mut self, forger: &Forger<'_>, rng: &mut SimRng, served: ReaderPage) -> Vec<u8> {
        let ReaderPage { mut page, mut reading } = served;
        self.forged_responses += 1;
        // A refusal has no proof, so it protects a light node only while most of its peers are honest.
        if forger.eclipsed_at.is_none() && rng.one_in(8) {
            withhold_all(&mut page, reading.get_or_insert_default());
        }
        let newer = forger
            .eclipsed_at
            .is_some_and(|height| page.head.header.height != height);
        if newer || rng.one_in(10) {
            page.head = forger.certify(forged_successor(&page.head.header));
        }
        let honest = page.clone();
        let with = page.subjects.iter().position(|shown| !shown.records.is_empty());
        let tampered = match with.filter(|_| !rng.one_in(6)) {
            Some(at) => tamper_with_records(forger, rng, &mut page, at),
            None => tamper_with_subjects(rng, &mut page),
        };
        let page = if tampered { page } else { honest };
        let bytes = ReaderPage { page, reading }.to_bytes().unwrap_or_default();
        if rng.one_in(8) {
            return corrupt_bytes(rng, bytes, forger.eclipsed_at.is_some());
        }
        bytes
    }
}

/// Claims that the requester may read none of the subjects.
fn withhold_all(page: &mut Page, notices: &mut ReadingNotices) {
    page.records.clear();
    notices
        .withheld
        .extend(page.subjects.drain(..).map(|shown| WithheldSubject {
            subject: shown.subject,
            subscribers: None,
        }));
}

/// Forges a change to the colluders' own set, and the next header signed by that set.
fn forge_set_change(forger: &Forger<'_>, mut response: HeadersResponse, mut forged: Header) -> Vec<u8> {
    if let Some(set) = forger.own_set() {
        forged.next_validators = set.hash();
        let mut next = forged_successor(&forged);
        next.validators = set.hash();
        next.next_validators = set.hash();
        let Certified { commit, header } = forger.certify(forged);
        response.changes.push(SetChange {
            commit,
            header,
            validators: set,
        });
        response.head = Some(forger.certify(next));
    }
    serde_json::to_vec(&response).unwrap_or_default()
}

/// Tampers with the records of one subject; false if there is nothing to tamper with.
fn tamper_with_records(forger: &Forger<'_>, rng: &mut SimRng, page: &mut Page, at: usize) -> bool {
    let Page {
        blocks,
        records,
        subjects,
        ..
    } = page;
    let Some(shown) = subjects.get_mut(at) else {
        return false;
    };
    let last = shown.records.last().copied().unwrap_or(0);
    match rng.below(11) {
        0 => drop(shown.records.pop()),
        1 => {
            shown.records.pop();
            if let Some((value, _)) = proved_value(shown) {
                value.count -= 1;
            }
        }
        2 => drop(shown.records.remove(0)),
        3 if shown.records.len() > 1 => shown.records.reverse(),
        3 | 4 => shown.records.push(last),
        // Announce more records that never come.
        5 => shown.proved = None,
        6 => records[last].index += 1,
        7 => match forger.invalid_records.get(rng.below(forger.invalid_records.len())) {
            Some(bad) => records[last].record = bad.clone(),
            None => return false,
        },
        8 => match blocks.last_mut() {
            Some(block) => block.header.time = block.header.time.plus_millis(1),
            None => return false,
        },
        9 => match shown
            .proved
            .as_mut()
            .and_then(|proved| proved.proof.siblings.first_mut())
        {
            Some(sibling) => *sibling = dummy_hash(rng.next_u64()),
            None => return false,
        },
        _ => match shown.proved.as_mut() {
            Some(proved) => proved.present = None,
            None => return false,
        },
    }
    true
}

/// Tampers with the list of subjects or their proofs; false if there is nothing to tamper with.
fn tamper_with_subjects(rng: &mut SimRng, page: &mut Page) -> bool {
    match rng.below(6) {
        0 => {
            let strange = Subject::code("tracking", "RB123456785CN").ok();
            let shown = page.subjects.first().cloned().zip(strange);
            let Some((shown, subject)) = shown else { return false };
            page.subjects.push(Shown { subject, ..shown });
        }
        // Hide the subjects that concern the requester.
        1 => {
            page.heard.touched.clear();
            page.heard.until = page.head.header.height;
        }
        2 => page.heard.touched.extend(Subject::code("tracking", "RB123456785CN")),
        3 => {
            page.subjects.clear();
            page.records.clear();
        }
        // The state of another subject.
        4 => {
            let other = page
                .subjects
                .iter_mut()
                .rev()
                .find_map(|shown| proved_value(shown).map(|(_, state)| state.clone()));
            let first = page.subjects.iter_mut().find_map(proved_value);
            let (Some(other), Some((_, state))) = (other, first) else {
                return false;
            };
            *state = other;
        }
        _ => match page.subjects.iter_mut().find_map(|shown| shown.proved.as_mut()) {
            Some(Proved { proof, .. }) => proof.siblings.push(dummy_hash(rng.next_u64())),
            None => return false,
        },
    }
    true
}

fn proved_value(shown: &mut Shown) -> Option<&mut (ledger::IndexValue, ledger::State)> {
    shown.proved.as_mut()?.present.as_mut()
}
