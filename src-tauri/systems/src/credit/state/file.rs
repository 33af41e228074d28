//! The ledger state of a credit file: a small public summary, and the open inquiries.

use crate::Payload;
use crate::shared::context::{BlockContext, RecordMeta, owned_by, type_of};
use crate::shared::subject_state::SubjectState;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// Maximum number of open inquiries stored; the oldest are dropped. An attacker with more identities than this can
/// repeat an unanswered inquiry.
const MAX_OPEN_INQUIRIES: usize = 32;
/// The minimum wait before an unanswered inquirer may ask again, however short its deadline.
const MIN_REPEAT_WAIT_MILLIS: i64 = DAY_MILLIS;

/// A credit file: `credit:…:self`. It stores nothing negative, because a running total could not expire after five
/// years as required.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreditState {
    /// The open inquiries; at most 32.
    pub asked: Vec<OpenInquiry>,
    /// The party.
    pub links: Vec<Subject>,
    /// The number of its invoices that both sides confirm as fully paid. This measures the file's length, not its
    /// quality, since two friends can pay each other at will.
    pub settled: u64,
    /// Witnessed time of its first binding order, which cannot be backdated.
    pub since: Option<Time>,
}

/// An inquiry that awaits an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenInquiry {
    /// The inquirer.
    pub by: Party,
    /// Witnessed time until which it may not ask again.
    pub until: Time,
}

impl CreditState {
    /// Whether a party has an open inquiry.
    pub(in crate::credit) fn has_open_inquiry(&self, by: &Party, now: Time) -> bool {
        self.asked
            .iter()
            .any(|inquiry| inquiry.by == *by && now <= inquiry.until)
    }

    fn add_inquiry(&mut self, by: &Party, until: Time, now: Time) {
        self.asked.retain(|inquiry| now <= inquiry.until);
        self.asked.push(OpenInquiry {
            by: *by,
            until: until.max(now.plus_millis(MIN_REPEAT_WAIT_MILLIS)),
        });
        let more = self.asked.len().saturating_sub(MAX_OPEN_INQUIRIES);
        self.asked.drain(..more);
    }
}

/// Whether both sides confirm with this record that an invoice is paid in full.
const fn settles(payload: &Payload) -> bool {
    matches!(payload, Payload::PaymentConfirmed(record) if record.whole && record.payment.is_some())
}

impl SubjectState for CreditState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        let party = subject.owner().filter(|_| type_of(subject) == "credit")?;
        let file = Self {
            asked: Vec::new(),
            links: vec![Subject::party(&party)],
            settled: 0,
            since: None,
        };
        Some(file.apply(subject, meta, payload, at))
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.apply_in_place(subject, meta, payload, at);
        next
    }

    fn apply_in_place(&mut self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) {
        match payload {
            Payload::CreditInquired(record) => self.add_inquiry(meta.party, record.until, at.time),
            Payload::CreditAnswered(record) => self.asked.retain(|inquiry| !owned_by(&record.inquiry, &inquiry.by)),
            Payload::OrderAccepted(_) | Payload::OrderConfirmed(_) => self.since = self.since.or(Some(at.time)),
            _ if settles(payload) => self.settled += 1,
            _ if payload.voided().is_some_and(settles) => self.settled = self.settled.saturating_sub(1),
            _ => {}
        }
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn summary(&self, _now: Time) -> Option<(&'static str, i64)> {
        Some(("settled", i64::try_from(self.settled).unwrap_or(i64::MAX)))
    }
}
