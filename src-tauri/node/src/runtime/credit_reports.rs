//! Calculates credit reports from this node's records, for its own user and, as statements to be attested, for the
//! firms that may have them (protocol section 26).

use super::credit_files::{CreditFileCache, FilesAtHeight};
use super::node::Node;
use crate::error::{NodeError, Result};
use ledger::{Party, Subject, Time};
use lru::LruCache;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::num::NonZeroUsize;
use std::time::Duration;
use systems::alliance::state::{MemberStatus, is_operator};
use systems::credit::records::credit_file;
use systems::credit::report::{CreditReport, MAX_CITED_RECORDS};
use systems::credit::score::{AsOf, TradeGraph};
use systems::credit::state::InquiryStage;
use systems::grants::{grant_subject, is_granted};
use systems::{Payload, RuleSet, State};

/// Maximum age of the block as of which a current report is attested: ten minutes. Older blocks would cost a replay of
/// every file, and show a reader how the firm's trade developed before it consented.
const MAX_BLOCK_AGE_MILLIS: i64 = 10 * 60 * 1000;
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
    /// A firm's report as of a recent block.
    Firm {
        /// The block's height.
        height: u64,
        /// The firm.
        party: Party,
    },
    /// The report that answers this inquiry, as of the inquiry's block.
    Inquiry(Subject),
}

/// What validators sign about a firm's credit. It has its own height, so validators whose heads differ sign the same
/// bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "form", content = "report")]
pub enum CreditStatement {
    /// A report.
    #[serde(rename = "sealroad-credit.1")]
    Report(CreditReport),
}

/// A node's cached credit files and statements.
pub struct CreditCache {
    pub(super) files: CreditFileCache,
    /// By firm and height. Locked during a calculation, so that peers occupy at most one core.
    statements: Mutex<LruCache<(Party, u64), Vec<u8>>>,
}

impl Default for CreditCache {
    fn default() -> Self {
        Self {
            files: CreditFileCache::default(),
            statements: Mutex::new(LruCache::new(CACHED_STATEMENTS)),
        }
    }
}

impl Node {
    /// Calculates a firm's report from the records held here. Also returns the subjects that it depends on and that a
    /// light node lacks, in the order in which they were needed. `us` is the firm whose file is held in any case.
    ///
    /// # Errors
    /// On storage errors.
    pub fn credit_report(&self, party: &Party, as_of: AsOf, us: &Party) -> Result<(CreditReport, Vec<Subject>)> {
        self.calculate_report(FilesAtHeight::new(self, as_of.height, us, u64::MAX)?, party, as_of)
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
        };
        let report = CreditReport::new(&file.profile, &graph, as_of);
        Ok((report, files.into_missing_subjects()?))
    }

    /// The firm that a confirmed inquiry is about, and the inquiry's block.
    ///
    /// # Errors
    /// On storage errors.
    pub fn inquiry_target(&self, inquiry: &Subject) -> Result<Option<(Party, AsOf)>> {
        let Some(first) = self.history(inquiry, 0, 1)?.pop() else {
            return Ok(None);
        };
        let (height, time) = (first.height, first.time);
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
    ///
    /// # Errors
    /// On storage errors.
    pub fn has_credit_consent(&self, reader: &Party, question: &CreditQuestion) -> Result<bool> {
        let state_of = |subject: &Subject| -> Result<_> { Ok(self.entry(subject)?.map(|entry| entry.state)) };
        Ok(match question {
            CreditQuestion::Firm { party, .. } => {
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

    /// The canonical bytes of the [`CreditStatement`] that a full node may sign for `reader`. `None` without consent,
    /// which is checked first, so that a refusal does not show whether the firm or the inquiry exists.
    ///
    /// # Errors
    /// [`NodeError::Busy`] if the block is not here yet or the calculation must be repeated; on storage errors.
    pub fn credit_statement(&self, reader: &Party, question: &CreditQuestion) -> Result<Option<Vec<u8>>> {
        if self.rule_status().current < RuleSet::Two || !self.has_credit_consent(reader, question)? {
            return Ok(None);
        }
        let target = match question {
            CreditQuestion::Firm { height, party } if party == reader || self.is_in_good_standing(reader)? => {
                self.recent_block(*height)?.map(|as_of| (*party, as_of))
            }
            CreditQuestion::Firm { .. } => None,
            CreditQuestion::Inquiry(inquiry) => self.inquiry_target(inquiry)?,
        };
        let Some((party, as_of)) = target else {
            return Ok(None);
        };
        let statements = self.credit.statements.try_lock_for(QUEUE_TIMEOUT);
        let mut statements = statements.ok_or(NodeError::Busy)?;
        if let Some(known) = statements.get(&(party, as_of.height)) {
            return Ok(Some(known.clone()));
        }
        let files = FilesAtHeight::new(self, as_of.height, &party, MAX_FOLDED_RECORDS)?;
        let (report, _) = self.calculate_report(files, &party, as_of)?;
        let statement = CreditStatement::Report(report.citing_at_most(MAX_CITED_RECORDS));
        let bytes = ledger::canonical::to_bytes(&statement).map_err(|error| NodeError::Unknown(error.to_string()))?;
        statements.put((party, as_of.height), bytes.clone());
        Ok(Some(bytes))
    }

    /// Whether a firm is not suspended; a suspended one learns nothing new about others.
    fn is_in_good_standing(&self, party: &Party) -> Result<bool> {
        let member = self.entry(&Subject::member(party))?;
        let state = member.as_ref().map(|entry| &*entry.state);
        Ok(!matches!(state, Some(State::Member(member)) if member.standing == MemberStatus::Suspended))
    }

    /// The block at a height, unless it is too old for a current report.
    fn recent_block(&self, height: u64) -> Result<Option<AsOf>> {
        let head = self
            .head()
            .filter(|head| head.height >= height)
            .ok_or(NodeError::Busy)?;
        let time = self.block(height)?.map(|block| block.header.time);
        let recent = time.filter(|time| time.plus_millis(MAX_BLOCK_AGE_MILLIS) >= head.time);
        Ok(recent.map(|time| AsOf { height, time }))
    }
}
