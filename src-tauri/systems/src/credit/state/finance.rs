//! The ledger state and transitions of invoice financing.

use crate::Payload;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::money::Bps;
use crate::shared::overwritten::{self, Figures};
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The stage of a financing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FinanceStage {
    /// The seller has requested offers.
    Asked,
    /// The seller has accepted an offer, and the invoice is pledged to the lender.
    Pledged,
    /// The lender reports having paid the advance.
    Sent,
    /// The seller has confirmed receiving the advance.
    Drawn,
    /// The lender was repaid, by the seller or by the buyer's payment of the invoice.
    Repaid,
    /// It was cancelled.
    Ended,
}

/// A request to finance an invoice: `finance:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FinanceState {
    /// The lenders that have declined.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub declined: Vec<Party>,
    /// The invoice; it subscribes to this subject while pledged.
    pub invoice: Subject,
    /// The lenders asked.
    pub lenders: Vec<Party>,
    /// The invoice and the lenders.
    pub links: Vec<Subject>,
    /// The newest offer of each lender; only the accepted one after acceptance.
    pub offers: Vec<FinanceOffer>,
    pub stage: FinanceStage,
}

/// A lender's offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FinanceOffer {
    /// How much of the invoice is advanced.
    pub advance: Bps,
    /// The fee, as a share of the invoice.
    pub fee: Bps,
    pub lender: Party,
    /// RecordId.
    pub record: Hash,
    /// Last moment to take it.
    pub until: Time,
}

impl FinanceState {
    /// Whether this party's offer was taken.
    pub(in crate::credit) fn is_lender(&self, party: &Party) -> bool {
        let taken = |offer: &FinanceOffer| offer.lender == *party;
        self.stage != FinanceStage::Asked && self.offers.iter().any(taken)
    }

    /// Whether this party was asked and has not declined.
    pub(crate) fn may_offer(&self, party: &Party) -> bool {
        self.lenders.contains(party) && !self.declined.contains(party)
    }

    /// What a payout or repayment overwrites.
    pub(crate) fn figures(&self) -> Figures {
        let is = |stage| u32::from(self.stage == stage);
        Figures::from([("drawn", is(FinanceStage::Drawn)), ("sent", is(FinanceStage::Sent))])
    }

    fn replace_offer(&mut self, offer: FinanceOffer) {
        self.offers.retain(|known| known.lender != offer.lender);
        self.offers.push(offer);
    }
}

impl SubjectState for FinanceState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let Payload::FinanceAsked(record) = payload else {
            return None;
        };
        let mut links = vec![record.invoice.clone()];
        let lenders = record.lenders.iter().map(Subject::party);
        lenders.for_each(|lender| insert_link(&mut links, lender));
        (type_of(subject) == "finance").then(|| Self {
            declined: Vec::new(),
            invoice: record.invoice.clone(),
            lenders: record.lenders.clone(),
            links,
            offers: Vec::new(),
            stage: FinanceStage::Asked,
        })
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::FinanceOffered(record) => next.replace_offer(FinanceOffer {
                advance: record.advance,
                fee: record.fee,
                lender: *meta.party,
                record: meta.id,
                until: record.until,
            }),
            Payload::FinanceDeclined(_) => {
                next.offers.retain(|offer| offer.lender != *meta.party);
                next.declined.push(*meta.party);
            }
            Payload::FinanceAccepted(record) => {
                next.offers.retain(|offer| offer.record == record.offer);
                next.stage = FinanceStage::Pledged;
            }
            Payload::FinanceDrawn(_) if self.is_lender(meta.party) => next.stage = FinanceStage::Sent,
            Payload::FinanceDrawn(_) => next.stage = FinanceStage::Drawn,
            Payload::FinanceRepaid(_) => next.stage = FinanceStage::Repaid,
            Payload::PaymentConfirmed(record) if record.whole => next.stage = FinanceStage::Repaid,
            Payload::FinanceEnded(_) => next.stage = FinanceStage::Ended,
            Payload::CreditVoided(void) => {
                next.stage = match ["drawn", "sent"].map(|name| overwritten::before(&void.overwritten, name)) {
                    [Some(1), _] => FinanceStage::Drawn,
                    [_, Some(1)] => FinanceStage::Sent,
                    _ => FinanceStage::Pledged,
                };
            }
            _ => {}
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        match self.stage {
            FinanceStage::Pledged | FinanceStage::Sent | FinanceStage::Drawn => std::slice::from_ref(&self.invoice),
            _ => &[],
        }
    }
}
