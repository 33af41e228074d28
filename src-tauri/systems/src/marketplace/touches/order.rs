//! Of orders up to the goods receipt.

use crate::marketplace::records::{
    Accepted, Change, ChangeAnswered, ChangeOffered, Confirmed, Declined, Delivery, Enquired, Line, OrderEntered,
    Ordered, Periods, Quoted, Received, ReceivedLine,
};
use crate::shared::check;
use crate::shared::confiding::other_side;
use crate::shared::context::{Lookup, Touches, Violation, demand};
use crate::shared::goods::{When, Who};
use crate::shared::money;
use crate::shared::statement::{Statement, own};
use ledger::{Party, Subject};
use std::collections::BTreeSet;

/// Lines of one order, most: so many fit into its state with all that comes of them.
pub(super) const LINES: usize = 20;

/// The order that a record is about.
pub(super) fn order(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["order"], "order")
}

/// Products are named once.
pub(super) fn once<'a>(products: impl Iterator<Item = &'a Subject>, field: &str) -> Result<(), Violation> {
    let mut known = BTreeSet::new();
    for (i, product) in products.enumerate() {
        check::subject(product, &["product"], &format!("{field}.{i}.product"))?;
        demand(
            known.insert(product),
            "marketplace.line-twice",
            &format!("{field}.{i}.product"),
        )?;
    }
    Ok(())
}

pub(super) fn lines(lines: &[Line], field: &str) -> Result<(), Violation> {
    check::list(lines, 1, LINES, field)?;
    once(lines.iter().map(|line| &line.product), field)?;
    for (i, line) in lines.iter().enumerate() {
        check::some(&line.quantity, &format!("{field}.{i}.quantity"))?;
    }
    money::parts(lines.iter().map(|line| line.share), field)
}

fn delivery(delivery: &Delivery, field: &str) -> Result<(), Violation> {
    check::place(&delivery.place, &format!("{field}.place"))
}

fn periods(periods: Option<&Periods>) -> Result<(), Violation> {
    let Some(periods) = periods else { return Ok(()) };
    check::range(i64::from(periods.payment), 0, 180, "periods.payment")?;
    match periods.withdrawal {
        0 => Ok(()),
        days => check::range(i64::from(days), 7, 100, "periods.withdrawal"),
    }
}

fn reads_products(lines: &[Line], touches: &mut Touches) {
    lines.iter().for_each(|line| touches.reads(&line.product));
}

impl Statement for Enquired {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        lines(&self.lines, "lines")?;
        delivery(&self.delivery, "delivery")
    }

    fn touch(&self, author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        demand(self.seller != *author, "marketplace.same-sides", "seller")?;
        touches.founds(own("order", author, &self.number)?);
        touches.opens(own("credit", author, "self")?);
        touches.reads(&Subject::party(&self.seller));
        reads_products(&self.lines, touches);
        Ok(())
    }

    fn confides_in(&self, _author: &Party, _look: &Lookup<'_>) -> Vec<Who> {
        vec![Who::Party(self.seller)]
    }
}

impl Statement for Quoted {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)?;
        lines(&self.lines, "lines")?;
        delivery(&self.delivery, "delivery")?;
        periods(self.periods.as_ref())
    }

    fn touch(&self, _author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        touches.exclusive(&self.order);
        reads_products(&self.lines, touches);
        Ok(())
    }

    fn confides_in(&self, author: &Party, look: &Lookup<'_>) -> Vec<Who> {
        other_side(&self.order, author, look)
    }
}

impl Statement for Ordered {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        lines(&self.lines, "lines")?;
        delivery(&self.delivery, "delivery")?;
        periods(self.periods.as_ref())
    }

    fn touch(&self, author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        demand(self.seller != *author, "marketplace.same-sides", "seller")?;
        let order = own("order", author, &self.number)?;
        match self.quotation {
            Some(quotation) => {
                touches.exclusive(&order);
                touches.refers.push(quotation);
            }
            None => touches.founds(order),
        }
        touches.opens(own("credit", author, "self")?);
        touches.reads(&Subject::party(&self.seller));
        reads_products(&self.lines, touches);
        Ok(())
    }

    fn confides_in(&self, _author: &Party, _look: &Lookup<'_>) -> Vec<Who> {
        vec![Who::Party(self.seller)]
    }
}

impl Statement for Accepted {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)
    }

    fn touch(&self, author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        touches.exclusive(&self.order);
        touches.opens(own("credit", author, "self")?);
        touches.refers.push(self.offer);
        Ok(())
    }

    fn is_heard(&self) -> bool {
        true
    }
}

impl Statement for Declined {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)
    }

    fn touch(&self, _author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        // Commuting: its stage decides whether an order can still be let go, and nobody holds the other by offering change after change.
        touches.commuting(&self.order);
        Ok(())
    }

    fn confides_in(&self, author: &Party, look: &Lookup<'_>) -> Vec<Who> {
        other_side(&self.order, author, look)
    }

    fn is_heard(&self) -> bool {
        true
    }
}

impl Statement for OrderEntered {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check::who(&self.buyer, "buyer")?;
        check::who(&self.seller, "seller")?;
        demand(self.buyer != self.seller, "marketplace.same-sides", "seller")?;
        lines(&self.lines, "lines")?;
        delivery(&self.delivery, "delivery")?;
        periods(self.periods.as_ref())
    }

    fn touch(&self, author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        touches.founds(own("order", author, &self.number)?);
        touches.opens(own("credit", author, "self")?);
        touches.who(&self.buyer, author);
        touches.who(&self.seller, author);
        reads_products(&self.lines, touches);
        Ok(())
    }

    fn confides_in(&self, _author: &Party, _look: &Lookup<'_>) -> Vec<Who> {
        vec![self.buyer.clone(), self.seller.clone()]
    }
}

impl Statement for Confirmed {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)?;
        check::subject(&self.partner, &["partner"], "partner")
    }

    fn touch(&self, author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        touches.commuting(&self.order);
        touches.opens(own("credit", author, "self")?);
        // Who entered the order answers for it from now on as well.
        if let Some(other) = self.order.owner() {
            touches.opens(own("credit", &other, "self")?);
            touches.reads(&Subject::party(&other));
        }
        touches.reads(&self.partner);
        touches.refers.push(self.record);
        Ok(())
    }
}

fn change(change: &Change, field: &str) -> Result<(), Violation> {
    match change {
        Change::Lines(changed) => lines(changed, &format!("{field}.lines")),
        Change::Delivery(changed) => delivery(changed, &format!("{field}.delivery")),
        Change::Cancel {} => Ok(()),
    }
}

impl Statement for ChangeOffered {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)?;
        change(&self.change, "change")
    }

    fn touch(&self, _author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        touches.exclusive(&self.order);
        if let Change::Lines(lines) = &self.change {
            reads_products(lines, touches);
        }
        Ok(())
    }

    fn confides_in(&self, author: &Party, look: &Lookup<'_>) -> Vec<Who> {
        other_side(&self.order, author, look)
    }
}

impl Statement for ChangeAnswered {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)?;
        self.agreed.as_ref().map_or(Ok(()), |agreed| change(agreed, "agreed"))
    }

    fn touch(&self, _author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        touches.exclusive(&self.order);
        touches.refers.push(self.offer);
        Ok(())
    }

    fn is_heard(&self) -> bool {
        self.agreed.is_some()
    }
}

fn counted(lines: &[ReceivedLine], field: &str) -> Result<(), Violation> {
    check::list(lines, 1, LINES, field)?;
    once(lines.iter().map(|line| &line.product), field)?;
    for (i, line) in lines.iter().enumerate() {
        let came = check::quantity(&line.received, &format!("{field}.{i}.received"))?;
        if let Some(rejected) = &line.rejected {
            let field = format!("{field}.{i}.rejected");
            let back = check::some(rejected, &field)?;
            let part = back <= came && rejected.unit == line.received.unit;
            demand(part, "marketplace.rejected", &field)?;
        }
    }
    Ok(())
}

impl Statement for Received {
    fn validate(&self) -> Result<(), Violation> {
        order(&self.order)?;
        check::subject(&self.shipment, &["shipment"], "shipment")?;
        counted(&self.lines, "lines")?;
        if let Some(instead) = &self.instead {
            counted(instead, "instead")?;
            let products =
                |lines: &[ReceivedLine]| -> Vec<Subject> { lines.iter().map(|line| line.product.clone()).collect() };
            let same = products(instead) == products(&self.lines);
            demand(same, "marketplace.counted", "instead")?;
        }
        check::when(&self.at, "at")
    }

    fn touch(&self, _author: &Party, touches: &mut Touches) -> Result<(), Violation> {
        // Commuting: two shipments counted at two gates do not shut each other out.
        touches.commuting(&self.order);
        touches.reads(&self.shipment);
        Ok(())
    }

    fn at(&self) -> Option<&When> {
        Some(&self.at)
    }

    fn is_heard(&self) -> bool {
        true
    }

    fn confides_in(&self, author: &Party, look: &Lookup<'_>) -> Vec<Who> {
        other_side(&self.order, author, look)
    }
}
