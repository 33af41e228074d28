//! One order in a credit file: its agreed terms, and the events that either side or third parties reported.

use super::Side;
use crate::credit::records::GuaranteeStep;
use crate::customs::records::Decision;
use crate::logistics::records::{Corrected, CorrectionReason, ShipmentPlanned};
use crate::marketplace::records::{AfterDeparture, Change, Delivery, PaymentConfirmed, ReturnReason};
use crate::shared::context::CommittedRecord;
use crate::shared::goods::{Mode, PartyRef, Place};
use crate::shared::order_terms::Incoterm;
use crate::shared::record_body::own_subject;
use crate::shared::state_parts::StoredPlace;
use crate::{Payload, RuleSet};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

mod arrivals;
mod award;
mod customs_hold;
mod delivery;
mod dispute;
mod invoice;
mod payment;
mod quantity;
mod set_4;
mod verdict;

use quantity::OrderedQuantity;
pub(super) use verdict::{DealMark, Mark, MarkEffect};

/// An order that binds both sides, with its events.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Deal {
    buyer: Party,
    seller: Party,
    /// The record that made it binding.
    record: Hash,
    /// The place of delivery.
    place: StoredPlace,
    /// The delivery deadline.
    by: Time,
    /// The delivery terms.
    incoterm: Incoterm,
    /// What the seller has to deliver.
    quantity: OrderedQuantity,
    /// Whether both sides agreed to cancel it.
    cancelled: bool,
    /// Whether both sides agreed that no further goods are awaited.
    closed: bool,
    /// Whether one side entered it for the other. Events before its confirmation are in no credit file.
    entered: bool,
    /// Later events by RecordId, so that records that commute on the ledger commute here.
    said: BTreeMap<Hash, DealEvent>,
    /// Departures by RecordId, except those that the buyer reports, who gains time by a late one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    departures: BTreeMap<Hash, Departure>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Departure {
    at: Time,
    mode: Mode,
    shipment: Subject,
}

/// An event of a deal, with its time and reporter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct DealEvent {
    /// Witnessed time, which cannot be backdated.
    time: Time,
    voice: Reporter,
    word: DealEventKind,
}

/// The author of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Reporter {
    /// The buyer or the seller.
    Side(Side),
    /// A third party: a carrier, terminal, authority or lender.
    Other(Party),
}

/// The kinds of event that affect a credit score.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum DealEventKind {
    /// The shipment returns goods to the seller.
    Back(Subject),
    /// The shipment was at the place of delivery.
    There { shipment: Subject, at: Time },
    /// A goods receipt. `more` is the change in quantity, in millionths summed over all units; `taken` is whether the
    /// buyer accepted any. `lines` has the change for each product, unless the order is in parts.
    Counted {
        shipment: Subject,
        at: Time,
        more: i64,
        taken: bool,
        lines: BTreeMap<Subject, i64>,
    },
    /// The seller issued an invoice.
    Billed {
        invoice: Subject,
        due: Time,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        after_departure: Option<AfterDeparture>,
    },
    /// The buyer acknowledged or denied an invoice.
    Owed { invoice: Subject, owed: bool },
    /// The buyer reported payment.
    Paid { invoice: Subject, at: Time },
    /// The payee confirmed a payment. `report` is the buyer's record of it, and `whole` whether nothing is left to pay.
    Confirmed {
        invoice: Subject,
        at: Time,
        report: Option<Hash>,
        whole: bool,
        has_amount: bool,
        #[serde(default)]
        has_no_money: bool,
    },
    /// The seller issued a credit note.
    Credited { invoice: Subject },
    /// A return request, because the buyer withdraws or the goods are faulty.
    Return { withdrawn: bool },
    /// The return was approved or refused.
    ReturnAnswered { request: Hash, agreed: bool },
    /// The seller refunded the return.
    Refunded { request: Hash },
    /// The buyer confirmed or denied receiving the refund.
    RefundAnswered { request: Hash, came: bool },
    /// The order was cancelled for non-delivery.
    InVain,
    /// The creditor made a claim under a contract clause.
    Claimed { clause: u8, share: u32 },
    /// The other side disputes it.
    Disputed { claim: Hash },
    /// The claim was settled or awarded, for a share of the contract's value or for nothing.
    Agreed { claim: Hash, share: u32 },
    /// The amount due on a clause was paid or waived.
    Met { clause: u8 },
    /// The creditor called a guarantee, so the clause is due at least up to this share.
    Called { clause: u8, up_to: u32 },
    /// The creditor confirmed a guarantor's payment; `already_met` if it had marked that amount as met before.
    GuarantorPaid { clause: u8, share: u32, already_met: bool },
    /// The guarantor confirmed that the debtor repaid it.
    GuarantorRepaid { clause: u8, share: u32 },
    /// A customs decision; `undone` is when an appeal overturned it.
    Decided {
        filing: Subject,
        at: Time,
        decision: Decision,
        at_fault: bool,
        undone: Option<Time>,
    },
    /// The seller repaid a lender's advance.
    Repaid,
}

impl Deal {
    /// Creates a deal from the record that makes an order binding; `agreed` is the order that it accepts or confirms.
    pub(super) fn from_acceptance(order: &Subject, committed: &CommittedRecord<'_>, agreed: &Payload) -> Option<Self> {
        let author = *committed.record.party();
        // A partner without a key was named by the other side; it is the author of this record.
        let party = |who: &PartyRef| match who {
            PartyRef::Party(party) => *party,
            PartyRef::Partner(_) => author,
        };
        let (buyer, seller, delivery): (Party, Party, &Delivery) = match agreed {
            // The seller owns this order; its acceptance also writes the buyer's credit file.
            Payload::Ordered(ordered) if ordered.order.is_some() => {
                let files = committed.record.subjects().iter().filter(|one| crate::is_sink(one));
                let buyer = files.filter_map(Subject::owner).find(|owner| *owner != author)?;
                (buyer, author, &ordered.delivery)
            }
            Payload::Ordered(ordered) => (order.owner()?, author, &ordered.delivery),
            Payload::OrderEntered(entered) => (party(&entered.buyer), party(&entered.seller), &entered.delivery),
            _ => return None,
        };
        Some(Self {
            buyer,
            seller,
            record: committed.record.id(),
            place: StoredPlace::from_place(&delivery.place),
            by: delivery.by,
            incoterm: delivery.incoterm,
            quantity: OrderedQuantity::of(agreed)?,
            cancelled: false,
            closed: false,
            entered: matches!(agreed, Payload::OrderEntered(_)),
            said: BTreeMap::new(),
            departures: BTreeMap::new(),
        })
    }

    /// The party's side in this deal, if it has exactly one.
    pub(super) fn side_of(&self, party: &Party) -> Option<Side> {
        match (*party == self.seller, *party == self.buyer) {
            (true, false) => Some(Side::Seller),
            (false, true) => Some(Side::Buyer),
            _ => None,
        }
    }

    /// The party on the opposite side.
    pub(super) const fn counterparty(&self, side: Side) -> Party {
        match side {
            Side::Seller => self.buyer,
            Side::Buyer => self.seller,
        }
    }

    /// The party on this side.
    const fn party_on(&self, side: Side) -> Party {
        match side {
            Side::Seller => self.seller,
            Side::Buyer => self.buyer,
        }
    }

    /// Whether both sides agreed to cancel it.
    pub(super) const fn is_cancelled(&self) -> bool {
        self.cancelled
    }

    /// The records that were witnessed after this time.
    pub(super) fn records_after(&self, since: Time) -> impl Iterator<Item = &Hash> {
        let later = self.said.iter().filter(move |(_, event)| event.time > since);
        later.map(|(record, _)| record)
    }

    /// Whether it has a record or its deadline after this time.
    pub(super) fn is_active_after(&self, since: Time) -> bool {
        self.by > since || self.records_after(since).next().is_some()
    }

    /// Applies one more record about the order; `answered` is the record it answers, for kinds that do not repeat it.
    pub(super) fn apply(&mut self, committed: &CommittedRecord<'_>, answered: Option<&Payload>, rules: RuleSet) {
        self.quantity.apply(committed.payload);
        if let Some(void) = committed.payload.void() {
            self.forget(&void.record);
        }
        if let Payload::Departed(record) = committed.payload
            && *committed.record.party() != self.buyer
        {
            let at = record.at.time;
            let mode = record.mode;
            let shipment = record.shipment.clone();
            self.departures
                .insert(committed.record.id(), Departure { at, mode, shipment });
        }
        match committed.payload {
            Payload::ChangeAnswered(record) => match &record.agreed {
                Some(Change::Delivery(delivery)) => self.change_delivery(delivery),
                Some(Change::Cancel {}) => self.cancelled = true,
                Some(Change::Close {}) => self.closed = true,
                Some(Change::Reopen {}) => {
                    self.cancelled = false;
                    self.closed = false;
                    self.said.retain(|_, event| event.word != DealEventKind::InVain);
                }
                _ => {}
            },
            Payload::ShipmentCorrected(record) => self.apply_correction(record, rules),
            Payload::AppealAnswered(record) if record.upheld => self.overturn(&record.decision, committed.time),
            other => {
                if let Payload::CustomsDecided(record) = other
                    && let Some(slip) = &record.corrects
                {
                    self.overturn(slip, committed.time);
                }
                if let Some(kind) = self.event_kind(committed, answered) {
                    let party = committed.record.party();
                    let reporter = self.side_of(party).map_or(Reporter::Other(*party), Reporter::Side);
                    let time = committed.time;
                    self.said.insert(
                        committed.record.id(),
                        DealEvent {
                            time,
                            voice: reporter,
                            word: kind,
                        },
                    );
                }
            }
        }
    }

    /// Notes that an appeal or a correction has overturned a customs decision.
    fn overturn(&mut self, decision: &Hash, at: Time) {
        if let Some(DealEventKind::Decided { undone, .. }) = self.said.get_mut(decision).map(|event| &mut event.word) {
            *undone = Some(at);
        }
    }

    /// Removes a void record, and with an invoice what the buyer has said about it.
    fn forget(&mut self, record: &Hash) {
        use DealEventKind::{Billed, Owed, Paid};
        self.departures.remove(record);
        if let Some(Billed { invoice: void, .. }) = self.said.remove(record).map(|event| event.word) {
            self.said.retain(
                |_, event| !matches!(&event.word, Owed { invoice, .. } | Paid { invoice, .. } if *invoice == void),
            );
        }
    }

    /// Applies new delivery terms. If the place changes, arrivals of shipments without counted goods no longer count.
    fn change_delivery(&mut self, delivery: &Delivery) {
        let place = StoredPlace::from_place(&delivery.place);
        if !self.place.is_same(&place) {
            let found = self.counted_quantities().into_iter().filter(|(_, found)| *found > 0);
            let found: BTreeSet<Subject> = found.map(|(shipment, _)| shipment.clone()).collect();
            let stays = |kind: &DealEventKind| !matches!(kind, DealEventKind::There { shipment, .. } if !found.contains(shipment));
            self.said.retain(|_, event| stays(&event.word));
        }
        (self.place, self.by, self.incoterm) = (place, delivery.by, delivery.incoterm);
    }

    /// Converts a record to an event, if it is relevant to the score.
    fn event_kind(&self, committed: &CommittedRecord<'_>, answered: Option<&Payload>) -> Option<DealEventKind> {
        Some(match committed.payload {
            Payload::ShipmentPlanned(record) => return self.return_shipment(committed.record.party(), record),
            // A departure from the place of delivery counts too: the buyer may take the goods over there.
            Payload::Departed(record) => return self.arrival(&record.shipment, &record.place, record.at.time),
            Payload::Arrived(record) => return self.arrival(&record.shipment, &record.place, record.at.time),
            Payload::Delivered(record) => return self.arrival(&record.shipment, &record.place, record.at.time),
            Payload::GoodsReceived(record) => DealEventKind::Counted {
                shipment: record.shipment.clone(),
                at: record.at.time,
                more: record.total_delta(),
                taken: record.accepts_goods(),
                lines: quantity::received_lines(record),
            },
            Payload::ReturnAsked(record) => DealEventKind::Return {
                withdrawn: record.reason == ReturnReason::Withdrawal,
            },
            Payload::ReturnAnswered(record) => DealEventKind::ReturnAnswered {
                request: record.request,
                agreed: record.agreed,
            },
            Payload::ReturnClosed(record) if record.refund.0 > 0 => DealEventKind::Refunded {
                request: record.request,
            },
            Payload::RefundAnswered(record) => DealEventKind::RefundAnswered {
                request: record.request,
                came: record.came,
            },
            Payload::OrderDeclined(_) => DealEventKind::InVain,
            Payload::CustomsDecided(record) => DealEventKind::Decided {
                filing: record.filing.clone(),
                at: record.at.time,
                decision: record.decision,
                at_fault: record.at_fault,
                undone: None,
            },
            Payload::FinanceRepaid(_) => DealEventKind::Repaid,
            other => return invoice_event(committed).or_else(|| penalty_event(other, answered)),
        })
    }

    /// Flags a return shipment, whose arrival at the seller's is not a delivery.
    fn return_shipment(&self, planner: &Party, record: &ShipmentPlanned) -> Option<DealEventKind> {
        let back = record.consignor == PartyRef::Party(self.buyer);
        let shipment = own_subject("shipment", planner, &record.number).ok()?;
        back.then_some(DealEventKind::Back(shipment))
    }

    /// An arrival counts only at the place of delivery.
    fn arrival(&self, shipment: &Subject, place: &Place, at: Time) -> Option<DealEventKind> {
        let shipment = shipment.clone();
        self.place
            .is_same(&StoredPlace::from_place(place))
            .then_some(DealEventKind::There { shipment, at })
    }

    /// Corrects the place or time of an arrival or departure, or removes it.
    fn apply_correction(&mut self, record: &Corrected, rules: RuleSet) {
        if record.reason == CorrectionReason::DidNotOccur {
            self.departures.remove(&record.record);
        } else if let (Some(departure), Some(right)) = (self.departures.get_mut(&record.record), &record.at) {
            departure.at = right.time;
        }
        // The seller's own word does not undo a delay that it has admitted. The buyer's receipt or consent does.
        if rules >= RuleSet::Three
            && self.said.get(&record.record).is_some_and(|event| {
                event.voice == Reporter::Side(Side::Seller)
                    && matches!(event.word, DealEventKind::There { at, .. } if at > self.by)
            })
        {
            return;
        }
        let elsewhere = record
            .place
            .as_ref()
            .is_some_and(|place| !self.place.is_same(&StoredPlace::from_place(place)));
        if elsewhere || record.reason == CorrectionReason::DidNotOccur {
            self.said.remove(&record.record);
        } else if let (Some(event), Some(right)) = (self.said.get_mut(&record.record), &record.at)
            && let DealEventKind::There { at, .. } = &mut event.word
        {
            *at = right.time;
        }
    }
}

/// Converts a record about an invoice to an event.
fn invoice_event(committed: &CommittedRecord<'_>) -> Option<DealEventKind> {
    let has_field = |name: &str| committed.record.commits().iter().any(|field| field.name == name);
    Some(match committed.payload {
        Payload::Invoiced(record) => DealEventKind::Billed {
            invoice: own_subject("invoice", committed.record.party(), &record.number).ok()?,
            due: record.late_after(committed.time),
            after_departure: record.after_departure.clone(),
        },
        Payload::InvoiceAnswered(record) => DealEventKind::Owed {
            invoice: record.invoice.clone(),
            owed: record.owed,
        },
        Payload::InvoicePaid(record) => DealEventKind::Paid {
            invoice: record.invoice.clone(),
            at: record.at.time,
        },
        Payload::PaymentConfirmed(record) => DealEventKind::Confirmed {
            invoice: record.invoice.clone(),
            at: record.at.time,
            report: record.payment,
            whole: record.whole,
            has_amount: has_field("amount"),
            has_no_money: has_field(PaymentConfirmed::NO_MONEY_FIELD),
        },
        Payload::Credited(record) => DealEventKind::Credited {
            invoice: record.invoice.clone(),
        },
        _ => return None,
    })
}

/// Converts a record about a contract's penalty to an event.
fn penalty_event(payload: &Payload, answered: Option<&Payload>) -> Option<DealEventKind> {
    Some(match payload {
        Payload::ContractClaimed(record) => DealEventKind::Claimed {
            clause: record.clause,
            share: record.share.0,
        },
        Payload::ClaimDisputed(record) => DealEventKind::Disputed { claim: record.claim },
        Payload::SettlementAccepted(_) => match answered? {
            Payload::SettlementOffered(offered) => DealEventKind::Agreed {
                claim: offered.claim,
                share: offered.share.0,
            },
            _ => return None,
        },
        Payload::DisputeAnswered(record) => {
            let (claim, share) = record.award()?;
            DealEventKind::Agreed { claim, share: share.0 }
        }
        Payload::ObligationMet(record) => DealEventKind::Met { clause: record.clause },
        Payload::GuaranteeCalled(record) => DealEventKind::Called {
            clause: record.clause,
            up_to: record.met.0.saturating_add(record.share.0),
        },
        Payload::GuaranteePayment(record) if record.step == GuaranteeStep::Received => DealEventKind::GuarantorPaid {
            clause: record.clause,
            share: record.share.0,
            already_met: record.already_met,
        },
        Payload::GuaranteePayment(record) if record.step == GuaranteeStep::Recovered => {
            DealEventKind::GuarantorRepaid {
                clause: record.clause,
                share: record.share.0,
            }
        }
        _ => return None,
    })
}
