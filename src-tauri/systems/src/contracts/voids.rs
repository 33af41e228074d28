//! Takes a void record out of a contract's state.
//!
//! The state keeps one report of each sort. The void of a payment states the one that it had displaced, and from rule
//! set 4 on so does that of an arrival.

use super::invoices::Payment;
use super::observations::{TrackedShipment, fingerprint, is_same_record};
use super::state::{ContractState, Term};
use crate::Payload;
use crate::logistics::records::{Arrived, Delivered, Departed, Restored};
use crate::marketplace::records::Received;
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::RecordMeta;
use crate::shared::money::Bps;
use crate::shared::order_terms::MAX_LISTED_SHIPMENTS;
use crate::shared::overwritten::{self, Figures};
use crate::shared::record_body::own_subject;
use crate::shared::void::Void;
use ledger::Subject;

/// The fingerprint of the entry that a cancelled shipment leaves, so that a dense state stays dense.
pub(super) const VACANT: &str = "0000000000000000";

impl Term {
    /// What marking it as met overwrites.
    pub(crate) fn figures(&self) -> Figures {
        let is_disputed = self.claim.as_ref().is_some_and(|claim| claim.disputed);
        Figures::from([("disputed", is_disputed.into()), ("met", self.met.0)])
    }

    fn reopen(&mut self, void: &Void) {
        self.met = overwritten::before(&void.overwritten, "met").map_or(self.met, Bps);
        if let Some(claim) = &mut self.claim {
            claim.disputed |= overwritten::before(&void.overwritten, "disputed") == Some(1);
        }
    }
}

impl ContractState {
    pub(super) fn forget(&mut self, meta: &RecordMeta<'_>, void: &Void) {
        let is_seller = *meta.party == self.seller;
        match &*void.original {
            Payload::ShipmentPlanned(plan) => {
                if let Ok(shipment) = own_subject("shipment", meta.party, &plan.number) {
                    self.forget_shipment(&shipment);
                }
            }
            Payload::Departed(Departed { shipment, at, .. })
            | Payload::Arrived(Arrived { shipment, at, .. })
            | Payload::Delivered(Delivered { shipment, at, .. }) => {
                let reports_before = self.count_reports(shipment);
                if let Some(tracked) = self.shipment_mut(shipment) {
                    tracked
                        .moved
                        .take_if(|report| is_same_record(report.record, void.record));
                    tracked.had.take_if(|report| is_same_record(report.record, void.record));
                    tracked.confirmed.take_if(|time| *time == at.time && !is_seller);
                    tracked.here &= tracked.moved.is_some();
                    tracked.own &= tracked.moved.is_some();
                }
                self.restore_arrival(shipment, reports_before, void.cites.iter().flatten());
            }
            Payload::GoodsReceived(receipt) => self.forget_receipt(receipt),
            Payload::Inspected(_) => self.failed.retain(|failed| failed.record != void.record),
            Payload::ObligationMet(met) => {
                if let Some(term) = self.terms.get_mut(usize::from(met.clause)) {
                    term.reopen(void);
                }
            }
            Payload::GuaranteePayment(payment) => self.count_guarantee_payment(payment, u32::saturating_sub),
            _ => self.forget_billing(meta, void),
        }
    }

    fn forget_billing(&mut self, meta: &RecordMeta<'_>, void: &Void) {
        match &*void.original {
            Payload::Invoiced(invoiced) => {
                if let Ok(subject) = own_subject("invoice", meta.party, &invoiced.number) {
                    let wanted = fingerprint(&subject);
                    self.invoices.retain(|known| !wanted.starts_with(&known.invoice));
                }
            }
            Payload::InvoiceAnswered(answer) => {
                if let Some(invoice) = self.invoice_mut(&answer.invoice) {
                    invoice.denied = false;
                }
            }
            Payload::InvoicePaid(paid) => {
                if let Some(invoice) = self.invoice_mut(&paid.invoice)
                    && invoice.sent.is_some_and(|sent| sent.at == paid.at.time)
                {
                    // It is the buyer's own word, as a report is.
                    let earlier = Restored::of(void).time.filter(|at| *at <= paid.at.time);
                    invoice.sent = earlier.map(|at| Payment { at, record: None });
                }
            }
            Payload::PaymentConfirmed(confirmed) if confirmed.whole => {
                if let Some(invoice) = self.invoice_mut(&confirmed.invoice) {
                    invoice.paid = None;
                }
            }
            _ => {}
        }
    }

    fn forget_shipment(&mut self, shipment: &Subject) {
        let wanted = fingerprint(shipment);
        let was_dense = self.shipments.len() > MAX_LISTED_SHIPMENTS;
        self.shipments.retain(|tracked| !wanted.starts_with(&tracked.shipment));
        if was_dense && self.shipments.len() <= MAX_LISTED_SHIPMENTS {
            self.shipments.insert(0, TrackedShipment::new(VACANT.to_owned(), false));
        }
    }

    fn forget_receipt(&mut self, receipt: &Received) {
        self.goods.add_quantities(receipt, -1);
        if let Some(tracked) = self.shipment_mut(&receipt.shipment) {
            tracked.found = (tracked.found - receipt.total_delta()).clamp(0, MAX_MILLIONTHS);
            // The receipt that a recount corrected still stands.
            if tracked.found == 0 && receipt.instead.is_none() {
                tracked.counted = None;
            } else if let Some(counted) = tracked
                .counted
                .as_mut()
                .filter(|counted| counted.at == ledger::Time::MIN)
            {
                // A dense state keeps no date of an empty count.
                counted.at = receipt.at.time;
            }
        }
    }
}
