//! Where a loan on an invoice stands.

use crate::Payload;
use crate::shared::context::{At, Said, type_of};
use crate::shared::money::Bps;
use crate::shared::stand::Stand;
use crate::shared::standing::link;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// How far a loan is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FinanceStage {
    /// Lenders are asked.
    Asked,
    /// The seller has taken an offer, and the invoice is the lender's.
    Pledged,
    /// The lender says that it has paid the advance.
    Sent,
    /// The seller has it.
    Drawn,
    /// The lender has it back: from the seller, or because the buyer has paid the invoice.
    Repaid,
    /// Nothing came of it.
    Ended,
}

/// A request for money on an invoice: `finance:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FinanceState {
    /// The invoice; it hears what happens while it is pledged.
    pub invoice: Subject,
    /// Who are asked.
    pub lenders: Vec<Party>,
    /// The invoice and the lenders.
    pub links: Vec<Subject>,
    /// The newest offer of each lender; once one is taken, that one alone.
    pub offers: Vec<FinanceOffer>,
    /// How far it is.
    pub stage: FinanceStage,
}

/// An offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FinanceOffer {
    /// How much of the invoice is advanced.
    pub advance: Bps,
    /// What it costs, of the invoice.
    pub fee: Bps,
    /// Who offers.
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

    fn offered(&mut self, offer: FinanceOffer) {
        self.offers.retain(|known| known.lender != offer.lender);
        self.offers.push(offer);
    }
}

impl Stand for FinanceState {
    fn begin(subject: &Subject, _said: &Said<'_>, payload: &Payload, _at: &At<'_>) -> Option<Self> {
        let Payload::FinanceAsked(record) = payload else {
            return None;
        };
        let mut links = vec![record.invoice.clone()];
        let lenders = record.lenders.iter().map(Subject::party);
        lenders.for_each(|lender| link(&mut links, lender));
        (type_of(subject) == "finance").then(|| Self {
            invoice: record.invoice.clone(),
            lenders: record.lenders.clone(),
            links,
            offers: Vec::new(),
            stage: FinanceStage::Asked,
        })
    }

    fn hear(&self, _subject: &Subject, said: &Said<'_>, payload: &Payload, _at: &At<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::FinanceOffered(record) => next.offered(FinanceOffer {
                advance: record.advance,
                fee: record.fee,
                lender: *said.party,
                record: said.id,
                until: record.until,
            }),
            Payload::FinanceAccepted(record) => {
                next.offers.retain(|offer| offer.record == record.offer);
                next.stage = FinanceStage::Pledged;
            }
            Payload::FinanceDrawn(_) if self.is_lender(said.party) => next.stage = FinanceStage::Sent,
            Payload::FinanceDrawn(_) => next.stage = FinanceStage::Drawn,
            Payload::FinanceRepaid(_) => next.stage = FinanceStage::Repaid,
            Payload::PaymentConfirmed(record) if record.whole => next.stage = FinanceStage::Repaid,
            Payload::FinanceEnded(_) => next.stage = FinanceStage::Ended,
            _ => {}
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn tells(&self) -> &[Subject] {
        match self.stage {
            FinanceStage::Pledged | FinanceStage::Sent | FinanceStage::Drawn => std::slice::from_ref(&self.invoice),
            _ => &[],
        }
    }
}
