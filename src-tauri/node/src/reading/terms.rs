//! The terms by which light nodes find records: written subjects, named parties and governance. A term is a short
//! fingerprint, so it finds all relevant records and rarely others.

use ledger::light::page::PageRequest;
use ledger::{Record, Subject};
use std::collections::HashSet;

pub type Term = [u8; 4];

/// The term of records that every light node looks at.
const EVERYONE: Term = [0; 4];
const DID_PREFIX: &str = "did:key:";
/// An Ed25519 key takes 48 characters.
const DID_BYTES: usize = DID_PREFIX.len() + 48;

/// The prefix of its index key, as a light node sends it.
fn subject_term(subject: &Subject) -> Term {
    let [a, b, c, d, ..] = *subject.index_key().as_bytes();
    [a, b, c, d]
}

/// The last characters of each did:key in a text.
fn party_terms(text: &[u8]) -> impl Iterator<Item = Term> {
    let starts = memchr::memmem::find_iter(text, DID_PREFIX);
    starts.filter_map(move |start| text.get(start..start + DID_BYTES)?.last_chunk::<4>().copied())
}

/// Whether a record writes a subject of governance. Reading one, as every customs filing does, concerns nobody else.
fn governs(record: &Record) -> bool {
    record
        .subjects()
        .iter()
        .any(|subject| subject.as_str().starts_with("alliance:"))
}

/// The distinct terms of a stored record.
pub fn terms_of(line: &[u8]) -> Vec<Term> {
    let Ok(record) = Record::parse(line) else {
        // It must be found once it is repaired.
        return vec![EVERYONE];
    };
    let mut terms: Vec<Term> = record.subjects().iter().map(subject_term).collect();
    terms.extend(party_terms(line));
    terms.extend(governs(&record).then_some(EVERYONE));
    terms.sort_unstable();
    terms.dedup();
    terms
}

/// What a light node asks to hear about.
pub struct RecordFilter {
    parties: Vec<String>,
    watched: HashSet<Term, lru::DefaultHasher>,
    /// The terms of the parties and of governance.
    named: Vec<Term>,
}

impl RecordFilter {
    pub fn of(request: &PageRequest) -> Self {
        let parties: Vec<String> = request.parties.iter().map(ToString::to_string).collect();
        let mut named = vec![EVERYONE];
        named.extend(parties.iter().flat_map(|party| party_terms(party.as_bytes())));
        let keys = hex::decode(&request.keys).unwrap_or_default();
        Self {
            parties,
            watched: keys.as_chunks::<4>().0.iter().copied().collect(),
            named,
        }
    }

    /// Whether a record with this term may match.
    pub fn has_term(&self, term: Term) -> bool {
        self.named.contains(&term) || self.watched.contains(&term)
    }

    /// Whether a record names one of the parties, governs the network, or writes a watched subject.
    pub fn matches(&self, record: &Record) -> bool {
        let text = record.text();
        let is_watched = |subject: &Subject| self.watched.contains(&subject_term(subject));
        self.parties.iter().any(|party| text.contains(party.as_str()))
            || governs(record)
            || record.subjects().iter().any(is_watched)
    }
}
