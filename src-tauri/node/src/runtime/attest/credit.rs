//! Attested credit reports: for whom and at which block a validator calculates one, and the request for it (protocol
//! section 26).

use super::message::Question;
use super::server::Asker;
use crate::error::{NodeError, Result};
use crate::runtime::credit_reports::{CreditQuestion, CreditStatement};
use crate::runtime::node::Node;
use ledger::{Header, Party, Subject};
use systems::alliance::state::MemberStatus;
use systems::credit::report::CreditReport;
use systems::credit::score::AsOf;
use systems::{RuleSet, State};

/// How much older than a validator's newest block that of a current report may be. Older blocks would cost a replay of
/// every file, and show a reader how the firm's trade developed before it consented.
const MAX_BLOCK_AGE_MILLIS: i64 = 30_000;

impl Node {
    /// Has validators with more than a third of the weight calculate and sign a report. Returns it with their number.
    ///
    /// # Errors
    /// [`NodeError::AttestationRefused`] without consent; else as [`Node::attest`].
    pub fn attested_credit_report(&self, question: &CreditQuestion) -> Result<(CreditReport, usize)> {
        let attested = self.attest(&Question::Credit(question.clone()))?;
        let statement = serde_json::from_slice(&attested.statement).map_err(|_| NodeError::NotAttested)?;
        let CreditStatement::Report(report) = statement;
        match question {
            CreditQuestion::Firm(party) if report.party != party.to_string() => Err(NodeError::NotAttested),
            _ => Ok((report, attested.attestation.signatures.len())),
        }
    }

    /// Whether a question asks for a current report at a block that is no longer current.
    pub(super) fn is_too_old_for(&self, question: &Question, header: &Header) -> bool {
        matches!(
            question,
            Question::Credit(CreditQuestion::Firm(_)) | Question::Market(_) | Question::Score(_)
        ) && self
            .head()
            .is_some_and(|head| header.time.plus_millis(MAX_BLOCK_AGE_MILLIS) < head.time)
    }

    /// The statement that answers a question at a block. `None` without consent, which is checked first, so that a
    /// refusal does not show whether the firm or the inquiry exists.
    pub(super) fn answer_credit(
        &self,
        asker: Asker,
        header: &Header,
        question: &CreditQuestion,
    ) -> Result<Option<Vec<u8>>> {
        let may_ask = match asker {
            Asker::Validator => true,
            Asker::Reader(Some(reader)) => self.may_ask_credit(&reader, question)?,
            Asker::Reader(None) => false,
        };
        if !may_ask || self.rule_status().current < RuleSet::Two {
            return Ok(None);
        }
        let height = header.height;
        let time = header.time;
        let target = match question {
            CreditQuestion::Firm(party) => Some((*party, AsOf { height, time })),
            CreditQuestion::Inquiry(inquiry) => self.inquiry_target(inquiry)?,
        };
        target
            .map(|(party, as_of)| self.credit_statement(party, as_of))
            .transpose()
    }

    /// A suspended firm learns nothing new about others, even with their consent.
    fn may_ask_credit(&self, reader: &Party, question: &CreditQuestion) -> Result<bool> {
        let member = self.entry(&Subject::member(reader))?;
        let state = member.as_ref().map(|entry| &*entry.state);
        let is_suspended = matches!(state, Some(State::Member(member)) if member.standing == MemberStatus::Suspended);
        let is_about_another = matches!(question, CreditQuestion::Firm(party) if party != reader);
        Ok(!(is_suspended && is_about_another) && self.has_credit_consent(reader, question)?)
    }
}
