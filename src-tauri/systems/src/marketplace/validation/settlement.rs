//! Stateless validation and access sets of invoice, payment and return records. All commute: the invoice's or order's
//! state decides what is allowed, so neither side can block the other's payment or withdrawal by writing first.

use super::order::{MAX_LINES, check_order, check_unique_products};
use crate::State;
use crate::marketplace::records::{
    InvoiceAnswered, Invoiced, Paid, PaymentConfirmed, RefundAnswered, ReturnAnswered, ReturnAsked, ReturnClosed,
};
use crate::shared::check;
use crate::shared::context::{AccessSet, Lookup, Violation};
use crate::shared::disclosure::order_counterparty;
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::money;
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};

fn check_invoice(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["invoice"], "invoice")
}

/// The payees: the seller, and the lender if the invoice is pledged.
fn payees(invoice: &Subject, lookup: &Lookup<'_>) -> Vec<PartyRef> {
    let lender = match lookup(invoice).as_deref() {
        Some(State::Invoice(invoice)) => invoice.pledged.as_ref().map(|pledge| pledge.lender),
        _ => None,
    };
    invoice.owner().into_iter().chain(lender).map(PartyRef::Party).collect()
}

impl RecordBody for Invoiced {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check_order(&self.order)?;
        self.buyer
            .as_ref()
            .map_or(Ok(()), |buyer| check::party_ref(buyer, "buyer"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("invoice", author, &self.number)?);
        access.commuting(&self.order);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}

impl RecordBody for InvoiceAnswered {
    fn validate(&self) -> Result<(), Violation> {
        check_invoice(&self.invoice)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.invoice);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        payees(&self.invoice, lookup)
    }
}

impl RecordBody for Paid {
    fn validate(&self) -> Result<(), Violation> {
        check_invoice(&self.invoice)?;
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.invoice);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        payees(&self.invoice, lookup)
    }
}

impl RecordBody for PaymentConfirmed {
    fn validate(&self) -> Result<(), Violation> {
        check_invoice(&self.invoice)?;
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.invoice);
        access.refers.extend(self.payment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for ReturnAsked {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        check::list(&self.lines, 1, MAX_LINES, "lines")?;
        check_unique_products(self.lines.iter().map(|line| &line.product), "lines")?;
        let mut lines = self.lines.iter().enumerate();
        lines.try_for_each(|(i, line)| {
            check::positive_quantity(&line.quantity, &format!("lines.{i}.quantity")).map(|_| ())
        })
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.order);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}

/// Implements `RecordBody` for the answers to a return or refund.
macro_rules! answers {
    ($($kind:ident),+) => {
        $(impl RecordBody for $kind {
            fn validate(&self) -> Result<(), Violation> {
                check_order(&self.order)
            }

            fn declare_access(&self, _author: &Party, touches: &mut AccessSet) -> Result<(), Violation> {
                touches.commuting(&self.order);
                touches.refers.push(self.request);
                Ok(())
            }

            fn propagates(&self) -> bool {
                true
            }

            fn readers(&self, author: &Party, look: &Lookup<'_>) -> Vec<PartyRef> {
                order_counterparty(&self.order, author, look)
            }
        })+
    };
}

answers!(ReturnAnswered, RefundAnswered);

impl RecordBody for ReturnClosed {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        if let Some(shipment) = &self.shipment {
            check::subject(shipment, &["shipment"], "shipment")?;
        }
        money::check_share(self.refund, 0, 10_000, "refund")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.order);
        self.shipment.iter().for_each(|shipment| access.commuting(shipment));
        access.refers.push(self.request);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}
