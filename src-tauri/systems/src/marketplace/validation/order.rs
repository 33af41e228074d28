//! Stateless validation and access sets of order records, up to the goods receipt.

use crate::marketplace::records::{
    Accepted, Change, ChangeAnswered, ChangeOffered, Confirmed, Declined, Delivery, Enquired, Line, OrderEntered,
    Ordered, Periods, Quoted, Received, ReceivedLine,
};
use crate::shared::check;
use crate::shared::context::{AccessSet, Lookup, Violation, require};
use crate::shared::disclosure::order_counterparty;
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::money;
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};
use std::collections::BTreeSet;

/// Lines per order; this many fit in its state with their quantities.
pub(super) const MAX_LINES: usize = 20;

/// Checks that the subject is an order.
pub(super) fn check_order(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["order"], "order")
}

/// Checks that the subjects are products and that none repeats.
pub(super) fn check_unique_products<'a>(
    products: impl Iterator<Item = &'a Subject>,
    field: &str,
) -> Result<(), Violation> {
    let mut known = BTreeSet::new();
    for (i, product) in products.enumerate() {
        check::subject(product, &["product"], &format!("{field}.{i}.product"))?;
        require(
            known.insert(product),
            "marketplace.line-twice",
            &format!("{field}.{i}.product"),
        )?;
    }
    Ok(())
}

pub(super) fn check_lines(lines: &[Line], field: &str) -> Result<(), Violation> {
    check::list(lines, 1, MAX_LINES, field)?;
    check_unique_products(lines.iter().map(|line| &line.product), field)?;
    for (i, line) in lines.iter().enumerate() {
        check::positive_quantity(&line.quantity, &format!("{field}.{i}.quantity"))?;
    }
    money::check_line_shares(lines.iter().map(|line| line.share), field)
}

fn check_delivery(delivery: &Delivery, field: &str) -> Result<(), Violation> {
    check::place(&delivery.place, &format!("{field}.place"))
}

fn check_periods(periods: Option<&Periods>) -> Result<(), Violation> {
    let Some(periods) = periods else { return Ok(()) };
    check::range(i64::from(periods.payment), 0, 180, "periods.payment")?;
    match periods.withdrawal {
        0 => Ok(()),
        days => check::range(i64::from(days), 7, 100, "periods.withdrawal"),
    }
}

fn reads_products(lines: &[Line], access: &mut AccessSet) {
    lines.iter().for_each(|line| access.reads(&line.product));
}

impl RecordBody for Enquired {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check_lines(&self.lines, "lines")?;
        check_delivery(&self.delivery, "delivery")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require(self.seller != *author, "marketplace.same-sides", "seller")?;
        access.creates(own_subject("order", author, &self.number)?);
        access.upserts(own_subject("credit", author, "self")?);
        access.reads(&Subject::party(&self.seller));
        reads_products(&self.lines, access);
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        vec![PartyRef::Party(self.seller)]
    }
}

impl RecordBody for Quoted {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        check_lines(&self.lines, "lines")?;
        check_delivery(&self.delivery, "delivery")?;
        check_periods(self.periods.as_ref())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.order);
        reads_products(&self.lines, access);
        Ok(())
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}

impl RecordBody for Ordered {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check_lines(&self.lines, "lines")?;
        check_delivery(&self.delivery, "delivery")?;
        check_periods(self.periods.as_ref())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        require(self.seller != *author, "marketplace.same-sides", "seller")?;
        let order = own_subject("order", author, &self.number)?;
        match self.quotation {
            Some(quotation) => {
                access.exclusive(&order);
                access.refers.push(quotation);
            }
            None => access.creates(order),
        }
        access.upserts(own_subject("credit", author, "self")?);
        access.reads(&Subject::party(&self.seller));
        reads_products(&self.lines, access);
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        vec![PartyRef::Party(self.seller)]
    }
}

impl RecordBody for Accepted {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.order);
        access.upserts(own_subject("credit", author, "self")?);
        access.refers.push(self.offer);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for Declined {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Commuting: the stage decides whether the order can be cancelled, so neither side can block that by proposing
        // changes.
        access.commuting(&self.order);
        Ok(())
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for OrderEntered {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check::party_ref(&self.buyer, "buyer")?;
        check::party_ref(&self.seller, "seller")?;
        require(self.buyer != self.seller, "marketplace.same-sides", "seller")?;
        check_lines(&self.lines, "lines")?;
        check_delivery(&self.delivery, "delivery")?;
        check_periods(self.periods.as_ref())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("order", author, &self.number)?);
        access.upserts(own_subject("credit", author, "self")?);
        access.reads_party(&self.buyer, author);
        access.reads_party(&self.seller, author);
        reads_products(&self.lines, access);
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        vec![self.buyer.clone(), self.seller.clone()]
    }
}

impl RecordBody for Confirmed {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        check::subject(&self.partner, &["partner"], "partner")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.order);
        access.upserts(own_subject("credit", author, "self")?);
        // From now on the order also counts in the credit file of the party that entered it.
        if let Some(other) = self.order.owner() {
            access.upserts(own_subject("credit", &other, "self")?);
            access.reads(&Subject::party(&other));
        }
        access.reads(&self.partner);
        access.refers.push(self.record);
        Ok(())
    }
}

fn check_change(change: &Change, field: &str) -> Result<(), Violation> {
    match change {
        Change::Lines(changed) => check_lines(changed, &format!("{field}.lines")),
        Change::Delivery(changed) => check_delivery(changed, &format!("{field}.delivery")),
        Change::Cancel {} => Ok(()),
    }
}

impl RecordBody for ChangeOffered {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        check_change(&self.change, "change")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.order);
        if let Change::Lines(lines) = &self.change {
            reads_products(lines, access);
        }
        Ok(())
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}

impl RecordBody for ChangeAnswered {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        self.agreed
            .as_ref()
            .map_or(Ok(()), |agreed| check_change(agreed, "agreed"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.order);
        access.refers.push(self.offer);
        Ok(())
    }

    fn propagates(&self) -> bool {
        self.agreed.is_some()
    }
}

fn check_received_lines(lines: &[ReceivedLine], field: &str) -> Result<(), Violation> {
    check::list(lines, 1, MAX_LINES, field)?;
    check_unique_products(lines.iter().map(|line| &line.product), field)?;
    for (i, line) in lines.iter().enumerate() {
        let received = check::quantity(&line.received, &format!("{field}.{i}.received"))?;
        if let Some(rejected) = &line.rejected {
            let field = format!("{field}.{i}.rejected");
            let rejected_amount = check::positive_quantity(rejected, &field)?;
            let part = rejected_amount <= received && rejected.unit == line.received.unit;
            require(part, "marketplace.rejected", &field)?;
        }
    }
    Ok(())
}

impl RecordBody for Received {
    fn validate(&self) -> Result<(), Violation> {
        check_order(&self.order)?;
        check::subject(&self.shipment, &["shipment"], "shipment")?;
        check_received_lines(&self.lines, "lines")?;
        if let Some(instead) = &self.instead {
            check_received_lines(instead, "instead")?;
            let products =
                |lines: &[ReceivedLine]| -> Vec<Subject> { lines.iter().map(|line| line.product.clone()).collect() };
            let same = products(instead) == products(&self.lines);
            require(same, "marketplace.counted", "instead")?;
        }
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Commuting: concurrent receipts for two shipments do not conflict.
        access.commuting(&self.order);
        access.reads(&self.shipment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}
