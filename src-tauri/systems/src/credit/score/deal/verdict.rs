//! Turns a deal into marks: the promises that a side honoured, broke or is in dispute over.

use super::super::{Model, Side};
use super::dispute::Disputes;
use super::invoice::InvoiceHistory;
use super::{Deal, DealEvent};
use ledger::{Hash, Party, Time};

/// The outcome of a promise, in the order in which points are summed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in super::super) enum Mark {
    /// The ordered quantity arrived, and the buyer accepted goods.
    Delivered,
    /// The goods arrived on time.
    InTime,
    /// The payee confirms that the invoice is paid.
    Paid,
    /// The payment arrived on time.
    PaidInTime,
    /// A lender's advance was repaid.
    Repaid,
    /// The two sides remedied a problem.
    Remedied,
    /// It was reported on time, and the other side dates it later.
    Unconfirmed,
    /// The firm has the goods, and has neither accepted nor paid an invoice for them.
    Unanswered,
    /// An award is unpaid and not yet overdue.
    AwardOpen,
    /// The goods came late.
    Late,
    /// The ordered quantity has not arrived long after the deadline.
    Undelivered,
    /// An authority held the goods through the firm's fault.
    Held,
    /// The payment came late.
    PaidLate,
    /// The firm acknowledged an invoice and has not reported paying it.
    Overdue,
    /// A lender declared the default of a loan that the firm had agreed to.
    Defaulted,
    /// An award is overdue, or a guarantor paid it and is not repaid.
    AwardOverdue,
    /// The two sides disagree.
    Disputed,
}

/// The effect of a mark on the score.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum MarkEffect {
    Honoured,
    Neutral,
    Broken,
    Disputed,
}

impl Mark {
    pub(in super::super) const fn effect(self) -> MarkEffect {
        match self {
            Self::Delivered | Self::InTime | Self::Paid | Self::PaidInTime | Self::Repaid => MarkEffect::Honoured,
            Self::Remedied | Self::Unconfirmed | Self::Unanswered | Self::AwardOpen => MarkEffect::Neutral,
            Self::Late
            | Self::Undelivered
            | Self::Held
            | Self::PaidLate
            | Self::Overdue
            | Self::Defaulted
            | Self::AwardOverdue => MarkEffect::Broken,
            Self::Disputed => MarkEffect::Disputed,
        }
    }

    /// The faults of one deal share one weight. An award has its own, or not paying for a delay would cost nothing.
    pub(in super::super) fn shares_weight(self) -> bool {
        self.effect() == MarkEffect::Broken && self != Self::AwardOverdue
    }
}

/// A mark with its counterparty and evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in super::super) struct DealMark {
    pub(in super::super) mark: Mark,
    /// The party to which the promise was made.
    pub(in super::super) counterparty: Party,
    /// Witnessed time of the deciding record.
    pub(in super::super) time: Time,
    /// The number of marks of the same deal that share one weight.
    pub(in super::super) shared_by: i64,
    /// The supporting records.
    pub(in super::super) records: Vec<Hash>,
}

/// A set of supporting records, with the witnessed time of the earliest.
#[derive(Debug, Default)]
pub(super) struct SupportingRecords {
    pub(super) time: Option<Time>,
    pub(super) records: Vec<Hash>,
}

impl SupportingRecords {
    pub(super) fn add(&mut self, record: &Hash, event: &DealEvent) {
        set_earliest(&mut self.time, event.time);
        self.records.push(*record);
    }

    pub(super) fn merge(&mut self, other: Self) {
        other
            .time
            .into_iter()
            .for_each(|time| set_earliest(&mut self.time, time));
        self.records.extend(other.records);
    }

    /// Makes a mark from these records, if there are any.
    pub(super) fn into_mark(self, mark: Mark, counterparty: Party) -> Option<DealMark> {
        let records = self.records;
        self.time.map(|time| DealMark {
            mark,
            counterparty,
            time,
            shared_by: 1,
            records,
        })
    }
}

/// Lowers `known` to `at` if that is earlier, or sets it if unset.
pub(super) fn set_earliest(known: &mut Option<Time>, at: Time) {
    *known = Some(known.map_or(at, |known| known.min(at)));
}

impl Deal {
    /// The marks for this side's promises.
    pub(in super::super) fn marks(&self, side: Side, now: Time, model: Model) -> Vec<DealMark> {
        let disputes = Disputes::from_deal(self, side, now, model);
        let awards = [
            disputes.open_awards.into_mark(Mark::AwardOpen, self.counterparty(side)),
            disputes
                .overdue_awards
                .into_mark(Mark::AwardOverdue, self.counterparty(side)),
        ];
        let awards: Vec<DealMark> = awards.into_iter().flatten().collect();
        if self.cancelled {
            // Cancelling the order does not waive them.
            return awards;
        }
        let mut marks = match (side, model) {
            (Side::Seller, Model::Three) => self.delivery_marks(now),
            (Side::Buyer, Model::Three) => self.payment_marks(now),
            (Side::Seller, Model::One | Model::Two) => self.set_4_delivery_marks(),
            (Side::Buyer, Model::One | Model::Two) => self.set_4_payment_marks(now),
        };
        let held = self.holds_caused_by(self.party_on(side));
        marks.extend(held.into_mark(Mark::Held, self.counterparty(side)));
        if disputes.refund_missing || disputes.remedied.time.is_some() || !awards.is_empty() {
            // A promise that needed a remedy counts neither as honoured nor as broken.
            marks.retain(|marks| !matches!(marks.mark, Mark::Delivered | Mark::Paid));
        }
        marks.extend(disputes.remedied.into_mark(Mark::Remedied, self.counterparty(side)));
        marks.extend(disputes.open.into_mark(Mark::Disputed, self.counterparty(side)));
        marks.extend(awards);
        let broken = |marks: &DealMark| marks.mark.shares_weight();
        let among = marks.iter().filter(|marks| broken(marks)).count();
        let among = i64::try_from(among).unwrap_or(i64::MAX);
        marks
            .iter_mut()
            .filter(|marks| broken(marks))
            .for_each(|marks| marks.shared_by = among);
        marks
    }

    /// The records of all events that match.
    pub(super) fn records_where(&self, of_kind: impl Fn(&DealEvent) -> bool) -> SupportingRecords {
        let mut proof = SupportingRecords::default();
        let event = self.said.iter().filter(|(_, event)| of_kind(event));
        event.for_each(|(record, event)| proof.add(record, event));
        proof
    }

    /// The parties with which `party` has settled something in this deal, by their own confirmation; otherwise a buyer
    /// could gain any partner by counting goods.
    pub(in super::super) fn settled_with(&self, party: &Party) -> Vec<Party> {
        let taken = *party == self.seller && self.accepted_receipts().time.is_some();
        let settled = taken || self.invoices().values().any(InvoiceHistory::is_settled_by_both);
        let partner = self
            .side_of(party)
            .filter(|_| settled)
            .map(|side| self.counterparty(side));
        let lenders = self.repaid_lenders().filter(|_| *party == self.seller);
        lenders.map(|(lender, _)| lender).chain(partner).collect()
    }

    /// Whether this side still has to deliver or pay.
    pub(in super::super) fn is_open(&self, side: Side, model: Model) -> bool {
        match side {
            Side::Seller if model >= Model::Three => self.awaits_goods(),
            Side::Seller => self.accepted_receipts().time.is_none(),
            Side::Buyer => self.invoices().values().any(InvoiceHistory::is_open),
        }
    }
}
