//! Verifies that a page of records is authentic and complete under a trusted header.

use std::collections::BTreeMap;

use rand_core::CryptoRng;

use super::{Page, PlacedRecord, Proved, Shown};
use crate::block::Header;
use crate::hash::Hash;
use crate::history::{self, Frontier};
use crate::ids::Subject;
use crate::index::IndexValue;
use crate::light::Trusted;
use crate::merkle::InclusionProof;
use crate::record::verify_batch;
use crate::state::State;

/// A light node's local knowledge of a subject that it requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Follower {
    /// The frontier of the tree over the RecordIds that it has.
    pub frontier: Frontier,
    /// The subject.
    pub subject: Subject,
}

/// The verified update of one subject from a page.
#[derive(Clone, Debug)]
pub struct VerifiedSubject {
    /// The frontier after appending the new RecordIds.
    pub frontier: Frontier,
    /// Value and state as of the page's head; `None` if the subject has no records.
    pub present: Option<(IndexValue, State)>,
    /// Indices of the new records in the page's `records`, in order.
    pub records: Vec<usize>,
    /// The subject.
    pub subject: Subject,
    /// Whether the records are complete as of the page's head. If not, `present` is meaningless and nothing may be
    /// trusted until the rest has arrived.
    pub whole: bool,
}

/// Why a page fails verification.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PageError {
    /// Its head is not the trusted header.
    #[error("it hangs from another header than the one trusted")]
    WrongHead,
    /// A block is not in the history of the head.
    #[error("block {0} is not in the history of the head")]
    History(u64),
    /// A record's block is missing, or its inclusion proof fails.
    #[error("record {0} does not stand where it says")]
    Inclusion(usize),
    /// A record's signature is invalid.
    #[error("record {0} is not signed by its key")]
    Signature(usize),
    /// A subject was not requested, or appears twice.
    #[error("{0} was not asked about")]
    NotAsked(Subject),
    /// A subject's records are out of order, do not name it, or are missing from the page.
    #[error("the records of {0} are not its own, in order")]
    Records(Subject),
    /// The index proof fails.
    #[error("the index does not say this of {0}")]
    Index(Subject),
    /// Records were withheld or added.
    #[error("the records of {0} are not all, or not those that the index names")]
    Incomplete(Subject),
    /// The state does not match the index.
    #[error("the state of {0} is another")]
    State(Subject),
    /// A subject has neither new records nor a proof.
    #[error("of {0} nothing is shown")]
    Nothing(Subject),
}

impl PageError {
    /// The stable code for metrics and translations.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::WrongHead => "light.wrong-head",
            Self::History(_) => "light.not-in-history",
            Self::Inclusion(_) => "light.not-in-block",
            Self::Signature(_) => "light.bad-signature",
            Self::NotAsked(_) => "light.not-asked",
            Self::Records(_) => "light.other-records",
            Self::Index(_) => "light.bad-index-proof",
            Self::Incomplete(_) => "light.withheld",
            Self::State(_) => "light.other-state",
            Self::Nothing(_) => "light.nothing",
        }
    }
}

fn ensure(good: bool, error: impl FnOnce() -> PageError) -> Result<(), PageError> {
    if good { Ok(()) } else { Err(error()) }
}

/// Verifies the response to a request for `followed` under the newest trusted header, which must be the page's head.
/// Mandates are not rechecked: the validators that certified the head checked them with all other rules. `rng` must be
/// unpredictable to the authors.
///
/// # Errors
/// The first failed check; nothing in the page may be trusted then.
pub fn verify(
    page: &Page,
    trusted: &Trusted,
    followed: &[Follower],
    rng: &mut impl CryptoRng,
) -> Result<Vec<VerifiedSubject>, PageError> {
    let head = &page.head.header;
    ensure(trusted.header().is_some_and(|header| header.id() == head.id()), || {
        PageError::WrongHead
    })?;
    let headers = verified_headers(page)?;
    for (at, placed) in page.records.iter().enumerate() {
        ensure(is_included(placed, &headers), || PageError::Inclusion(at))?;
    }
    let records: Vec<_> = page.records.iter().map(|placed| placed.record.clone()).collect();
    if let Some(at) = verify_batch(&records, rng).iter().position(|good| !good) {
        return Err(PageError::Signature(at));
    }
    let mut open: BTreeMap<&Subject, &Follower> = followed.iter().map(|one| (&one.subject, one)).collect();
    page.subjects
        .iter()
        .map(|shown| {
            let follower = open.remove(&shown.subject);
            verify_subject(
                page,
                shown,
                follower.ok_or_else(|| PageError::NotAsked(shown.subject.clone()))?,
            )
        })
        .collect()
}

/// Returns the headers by height, each proved to be in the history of the head.
fn verified_headers(page: &Page) -> Result<BTreeMap<u64, &Header>, PageError> {
    let head = &page.head.header;
    let mut headers = BTreeMap::from([(head.height, head)]);
    for block in &page.blocks {
        let height = block.header.height;
        let below = (1..head.height).contains(&height) && block.header.network == head.network;
        let proved = below
            && history::verify(
                &block.header.id(),
                height - 1,
                head.height - 1,
                &block.path,
                &head.history_root,
            );
        ensure(proved, || PageError::History(height))?;
        headers.insert(height, &block.header);
    }
    Ok(headers)
}

fn is_included(placed: &PlacedRecord, headers: &BTreeMap<u64, &Header>) -> bool {
    headers.get(&placed.height).is_some_and(|header| {
        let proof = InclusionProof {
            index: placed.index,
            count: header.records_count,
            path: placed.path.clone(),
        };
        proof.verify(&placed.record.leaf(), &header.records_root)
    })
}

fn verify_subject(page: &Page, shown: &Shown, follower: &Follower) -> Result<VerifiedSubject, PageError> {
    let subject = &shown.subject;
    let mut frontier = follower.frontier.clone();
    let mut last = (0, 0);
    for at in &shown.records {
        let own = page.records.get(*at);
        let own = own.filter(|placed| placed.record.subjects().binary_search(subject).is_ok());
        let own = own.filter(|placed| (placed.height, placed.index) > last);
        let own = own.ok_or_else(|| PageError::Records(subject.clone()))?;
        last = (own.height, own.index);
        frontier.push(&own.record.id());
    }
    let mut update = VerifiedSubject {
        frontier,
        present: None,
        records: shown.records.clone(),
        subject: subject.clone(),
        whole: shown.proved.is_some(),
    };
    match &shown.proved {
        None => ensure(!shown.records.is_empty(), || PageError::Nothing(subject.clone()))?,
        Some(proved) => {
            verify_complete(&page.head.header.index_root, subject, proved, &update.frontier, last.0)?;
            update.present.clone_from(&proved.present);
        }
    }
    Ok(update)
}

/// Verifies that the index under `root` names exactly the records of `frontier` and, if there are new ones, that the
/// newest has height `newest`.
fn verify_complete(
    root: &Hash,
    subject: &Subject,
    proved: &Proved,
    frontier: &Frontier,
    newest: u64,
) -> Result<(), PageError> {
    let key = subject.index_key();
    let index = || PageError::Index(subject.clone());
    let incomplete = || PageError::Incomplete(subject.clone());
    let Some((value, state)) = &proved.present else {
        ensure(proved.proof.verify_absence(root, &key), index)?;
        return ensure(frontier.count() == 0, incomplete);
    };
    ensure(proved.proof.verify_presence(root, &key, &value.hash()), index)?;
    ensure(
        value.count == frontier.count() && value.records == frontier.root(),
        incomplete,
    )?;
    ensure(newest == 0 || newest == value.changed, incomplete)?;
    ensure(state.hash() == value.state, || PageError::State(subject.clone()))
}
