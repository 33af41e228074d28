//! Calculates credit reports from this node's records, for its own user and as statements to be attested, and says who
//! may have them (protocol section 26).

use super::credit_files::{CreditFileCache, FilesAtHeight};
use super::node::Node;
use crate::error::{NodeError, Result};
use ledger::{Party, Subject, Time};
use lru::LruCache;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::num::NonZeroUsize;
use std::time::Duration;
use systems::alliance::state::is_operator;
use systems::credit::records::credit_file;
use systems::credit::report::{CreditReport, MAX_CITED_RECORDS};
use systems::credit::score::{AsOf, Model, Profile, TradeGraph};
use systems::credit::state::InquiryStage;
use systems::grants::{grant_subject, is_granted};
use systems::{Payload, State};

/// Maximum records folded for one request. What was folded stays cached, so a repeated request gets further.
const MAX_FOLDED_RECORDS: u64 = 250_000;
/// Statements kept for repeated requests.
const CACHED_STATEMENTS: NonZeroUsize = NonZeroUsize::MIN.saturating_add(63);
/// How long a request waits while another one is calculated.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(2);

/// Names a credit report.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum CreditQuestion {
    /// A firm's current report.
    Firm(Party),
    /// The report that answers this inquiry, as of the inquiry's block.
    Inquiry(Subject),
}

/// What validators sign about a firm's credit. It has its own height, so validators whose heads differ sign the same
/// bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "form", content = "report")]
pub enum CreditStatement {
    #[serde(rename = "sealroad-credit.1")]
    Report(CreditReport),
}

/// A node's cached credit files and statements.
pub struct CreditCache {
    pub(super) files: CreditFileCache,
    /// Locked while a tally of opinions is calculated for a peer.
    pub(super) market: Mutex<()>,
    /// By firm and height. Locked during a calculation, so that peers occupy at most one core.
    statements: Mutex<LruCache<(Party, u64), Vec<u8>>>,
}

impl Default for CreditCache {
    fn default() -> Self {
        Self {
            files: CreditFileCache::default(),
            market: Mutex::new(()),
            statements: Mutex::new(LruCache::new(CACHED_STATEMENTS)),
        }
    }
}

impl Node {
    /// Calculates a firm's report from the records held here. Also returns the subjects that it depends on and that a
    /// light node lacks, in the order in which they were needed. `us` is the firm whose file is held in any case.
    pub fn credit_report(&self, party: &Party, as_of: AsOf, us: &Party) -> Result<(CreditReport, Vec<Subject>)> {
        self.calculate_report(FilesAtHeight::new(self, as_of.height, us, u64::MAX)?, party, as_of)
    }

    /// Answers a question from our own credit file as it is now, and the scoring model that applies to it.
    pub fn read_credit_file<T>(&self, us: &Party, answer: impl FnOnce(&Profile, Model) -> T) -> Result<T> {
        let height = self.head().map_or(0, |head| head.height);
        let files = FilesAtHeight::new(self, height, us, u64::MAX)?;
        Ok(answer(&files.file(us)?.profile, files.model))
    }

    fn calculate_report(
        &self,
        files: FilesAtHeight<'_>,
        party: &Party,
        as_of: AsOf,
    ) -> Result<(CreditReport, Vec<Subject>)> {
        let validators = self.validators_of(as_of.height)?;
        let file = files.file(party)?;
        let graph = TradeGraph {
            is_operator: &|party| is_operator(party, &validators),
            partners: &|party| files.partners(party),
            vouchers: &|party| files.vouchers(party),
        };
        let report = CreditReport::new(&file.profile, &graph, as_of, files.model);
        Ok((report, files.into_missing_subjects()?))
    }

    /// The firm that a confirmed inquiry is about, and the inquiry's block.
    pub fn inquiry_target(&self, inquiry: &Subject) -> Result<Option<(Party, AsOf)>> {
        let Some(first) = self.history(inquiry, 0, 1)?.pop() else {
            return Ok(None);
        };
        let height = first.height;
        let time = first.time;
        Ok(match Payload::parse(first.record.kind(), first.record.body_json()) {
            // An inquiry may also be the first record of a credit file.
            Ok(Payload::CreditInquired(record)) if !systems::is_sink(inquiry) => {
                Some((record.about, AsOf { height, time }))
            }
            _ => None,
        })
    }

    /// Whether, by the states held here, `reader` may have a report: it is the firm, the firm has granted it its credit
    /// file, or the firm has answered this inquiry of the reader's with the report.
    pub fn has_credit_consent(&self, reader: &Party, question: &CreditQuestion) -> Result<bool> {
        let state_of = |subject: &Subject| -> Result<_> { Ok(self.entry(subject)?.map(|entry| entry.state)) };
        Ok(match question {
            CreditQuestion::Firm(party) => {
                let grants = state_of(&grant_subject(party, reader))?;
                let now = self.head().map_or(Time::MIN, |head| head.time);
                party == reader || is_granted(party, reader, &credit_file(party), now, &|_| grants.clone())
            }
            CreditQuestion::Inquiry(subject) => match state_of(subject)?.as_deref() {
                Some(State::Inquiry(inquiry)) if subject.owner() == Some(*reader) => {
                    matches!(inquiry.stage, InquiryStage::Consented | InquiryStage::Read)
                }
                Some(State::Inquiry(inquiry)) => inquiry.file.owner() == Some(*reader),
                _ => false,
            },
        })
    }

    /// The canonical bytes of a firm's [`CreditStatement`].
    ///
    /// # Errors
    /// [`NodeError::Busy`] if the request must be repeated; on storage errors.
    pub(super) fn credit_statement(&self, party: Party, as_of: AsOf) -> Result<Vec<u8>> {
        let statements = self.credit.statements.try_lock_for(QUEUE_TIMEOUT);
        let mut statements = statements.ok_or(NodeError::Busy)?;
        if let Some(known) = statements.get(&(party, as_of.height)) {
            return Ok(known.clone());
        }
        let files = FilesAtHeight::new(self, as_of.height, &party, MAX_FOLDED_RECORDS)?;
        let (report, _) = self.calculate_report(files, &party, as_of)?;
        let statement = CreditStatement::Report(report.citing_at_most(MAX_CITED_RECORDS));
        let bytes = ledger::canonical::to_bytes(&statement).map_err(|error| NodeError::Unknown(error.to_string()))?;
        statements.put((party, as_of.height), bytes.clone());
        Ok(bytes)
    }
}
