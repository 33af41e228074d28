//! Record bodies for goods receipts, invoices, payments, returns, reviews and order confirmations.
//!
//! Invoice, payment and return records commute: the invoice's or order's state decides what is allowed, so neither side
//! can block the other's payment or withdrawal by writing first.

use super::{check_order, check_unique_products};
use crate::State;
use crate::rule_set::deserialize_later_member;
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::{AccessSet, Lookup, Result, require};
use crate::shared::disclosure::order_counterparty;
use crate::shared::goods::{EventTime, LocalText, Mode, PartyRef, Quantity};
use crate::shared::money::Bps;
use crate::shared::order_parts::{Closing, Counted, check_length};
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::void::Void;
use crate::shared::{check, money};
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The received and rejected quantities of a product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReceivedLine {
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// Quantity received.
    pub received: Quantity,
    /// The part of it rejected as non-conforming.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rejected: Option<Quantity>,
}

/// `marketplace.received.1`: the buyer's goods receipt for a shipment. Each shipment is counted once; a wrong count is
/// corrected by a new receipt with `instead`. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "GoodsReceived")]
pub struct Received {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The shipment it came with.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// Lines: 1–500 distinct products of the order.
    pub lines: Vec<ReceivedLine>,
    /// For a correction: the previous totals of these products over all shipments. `lines` then holds the corrected
    /// totals.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub instead: Option<Vec<ReceivedLine>>,
    /// When it was counted.
    pub at: EventTime,
    /// From rule set 2 on, in the closing record of a large document. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

impl Received {
    /// For each product, the change in received and rejected quantity, in millionths of the unit; negative if a
    /// correction lowers it.
    pub fn quantity_deltas(&self) -> impl Iterator<Item = (&Subject, i64, i64)> {
        let counted = |line: &ReceivedLine| {
            let amount = |quantity: &Quantity| quantity.millionths().unwrap_or_default();
            let rejected = line.rejected.as_ref().map(amount).unwrap_or_default();
            (amount(&line.received), rejected)
        };
        self.lines.iter().map(move |line| {
            let mut before = self.instead.iter().flatten();
            let before = before.find(|before| before.product == line.product).map(counted);
            let (received, rejected) = counted(line);
            let (was_received, was_rejected) = before.unwrap_or_default();
            (&line.product, received - was_received, rejected - was_rejected)
        })
    }

    /// The change in the shipment's received quantity, summed over all products in millionths; negative if a correction
    /// lowers it.
    pub(crate) fn total_delta(&self) -> i64 {
        if let Some(counted) = self.stated_sums() {
            return counted.found;
        }
        let total: i64 = self.quantity_deltas().map(|(_, received, _)| received).sum();
        total.clamp(-MAX_MILLIONTHS, MAX_MILLIONTHS)
    }

    /// Whether the buyer accepted any of the goods.
    pub(crate) fn accepts_goods(&self) -> bool {
        let is_accepted = |line: &ReceivedLine| {
            let rejected = line.rejected.as_ref().and_then(Quantity::millionths);
            line.received.millionths() > Some(rejected.unwrap_or_default())
        };
        self.stated_sums().is_some_and(|counted| counted.accepted) || self.lines.iter().any(is_accepted)
    }

    fn stated_sums(&self) -> Option<Counted> {
        self.parts.as_ref()?.counted
    }
}

impl RecordBody for Received {
    fn validate(&self) -> Result<()> {
        check_order(&self.order)?;
        check::subject(&self.shipment, &["shipment"], "shipment")?;
        check_length(&self.lines, self.parts.as_deref(), "lines")?;
        check_each_received_line(&self.lines, "lines")?;
        if let Some(instead) = &self.instead {
            check_length(instead, self.parts.as_deref(), "instead")?;
            check_each_received_line(instead, "instead")?;
            let products =
                |lines: &[ReceivedLine]| -> Vec<Subject> { lines.iter().map(|line| line.product.clone()).collect() };
            let same = products(instead) == products(&self.lines);
            require(same, "marketplace.counted", "instead")?;
        }
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        // Commuting: concurrent receipts for two shipments do not conflict.
        access.writes_commuting(&self.order);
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

pub(super) fn check_each_received_line(lines: &[ReceivedLine], field: &str) -> Result<()> {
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

/// Orders of one invoice. With a contract each, they leave room among the 64 subjects of a record.
pub const MAX_INVOICED_ORDERS: usize = 20;

/// `marketplace.invoiced.1`: the seller issues an invoice. Subject `invoice:<us>:<number>`; its orders are notified.
/// Private: `amount`, `billed`, `bank`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Invoiced {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// For which order. From rule set 3 on it may have none, and then names its buyer.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional, type = "string")]
    pub order: Option<Subject>,
    /// Further orders of the same buyer: 1–19, sorted; from rule set 3 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional, type = "Array<string>")]
    pub more_orders: Option<Vec<Subject>>,
    /// True if it has no order and was issued outside this ledger, so that its void frees the number.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub opening: Option<bool>,
    /// The buyer, if it is not the party that created the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub buyer: Option<PartyRef>,
    /// Payment deadline.
    #[ts(type = "string")]
    pub due: Time,
    /// The departure that the payment terms count from, if it is still to come; from rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub after_departure: Option<AfterDeparture>,
    /// The order's payment period, counted from the invoice's own date; from rule set 3 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub payment_period: Option<PaymentPeriod>,
}

impl Invoiced {
    /// All its orders.
    pub fn orders(&self) -> impl Iterator<Item = &Subject> {
        self.order.iter().chain(self.more_orders.iter().flatten())
    }

    /// The debtor, which defaults to the party that created the first order.
    #[must_use]
    pub fn payer(&self) -> Option<PartyRef> {
        self.buyer
            .clone()
            .or_else(|| self.order.as_ref()?.owner().map(PartyRef::Party))
    }

    pub(crate) const fn needs_set_3(&self) -> bool {
        self.order.is_none() || self.more_orders.is_some() || self.opening.is_some()
    }

    /// The deadline that penalties and credit scores hold against the buyer. It has its whole period from the time at
    /// which the invoice was witnessed, so backdating gains the seller nothing.
    pub(crate) fn late_after(&self, witnessed: Time) -> Time {
        let from_witnessed = |period| {
            PaymentPeriod {
                start: witnessed,
                ..period
            }
            .end()
        };
        self.payment_period.map_or(self.due, from_witnessed).max(self.due)
    }
}

/// The time that an invoice must leave for payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PaymentPeriod {
    /// The invoice's date.
    #[ts(type = "string")]
    pub start: Time,
    /// Days of 24 hours; at least those of the order.
    pub days: u8,
}

impl PaymentPeriod {
    /// The earliest due date.
    #[must_use]
    pub fn end(self) -> Time {
        self.start.plus_millis(i64::from(self.days) * DAY_MILLIS)
    }
}

/// A payment period that begins when a shipment departs. It can only postpone an invoice's deadline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AfterDeparture {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The mode of its main carriage, whose first departure counts.
    pub mode: Mode,
    /// The length of the period.
    pub days: u16,
}

impl RecordBody for Invoiced {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        self.orders().try_for_each(check_order)?;
        if let Some(more) = &self.more_orders {
            check::list(more, 1, MAX_INVOICED_ORDERS - 1, "more_orders")?;
            check::sorted(more, "more_orders")?;
            let follow_first = self.order.as_ref().is_some_and(|first| !more.contains(first));
            require(follow_first, "marketplace.invoice-orders", "more_orders")?;
        }
        let may_open = self.opening.is_none_or(|opening| opening && self.order.is_none());
        require(may_open, "marketplace.invoice-orders", "opening")?;
        require(
            self.order.is_some() || self.buyer.is_some(),
            "marketplace.invoice-orders",
            "order",
        )?;
        if let Some(period) = &self.after_departure {
            check::subject(&period.shipment, &["shipment"], "after_departure.shipment")?;
        }
        self.buyer
            .as_ref()
            .map_or(Ok(()), |buyer| check::party_ref(buyer, "buyer"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("invoice", author, &self.number)?);
        self.orders().for_each(|order| access.writes_commuting(order));
        if let (None, Some(buyer)) = (&self.order, &self.buyer) {
            access.reads_party(buyer, author);
        }
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        match &self.order {
            Some(order) => order_counterparty(order, author, lookup),
            None => self.buyer.iter().cloned().collect(),
        }
    }
}

/// `marketplace.invoice-answered.1`: the buyer acknowledges or disputes an invoice. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct InvoiceAnswered {
    /// The invoice.
    #[ts(type = "string")]
    pub invoice: Subject,
    /// Whether the buyer acknowledges the debt. A disputed invoice can be answered again; an acknowledgement is final.
    pub owed: bool,
    /// The amount answered: the invoice's commitment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub amount: Option<Hash>,
    /// From rule set 3 on: the invoice's payer, if that is a partner linked to the author. The application sets it.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(skip)]
    pub partner: Option<Subject>,
}

impl RecordBody for InvoiceAnswered {
    fn validate(&self) -> Result<()> {
        if let Some(partner) = &self.partner {
            check::subject(partner, &["partner"], "partner")?;
        }
        check_invoice(&self.invoice)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        self.partner.iter().for_each(|partner| access.reads(partner));
        access.writes_commuting(&self.invoice);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        payees(&self.invoice, lookup)
    }
}

/// `marketplace.paid.1`: the payer reports a payment. Private: `amount`, `transfer`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "InvoicePaid")]
pub struct Paid {
    /// The invoice.
    #[ts(type = "string")]
    pub invoice: Subject,
    /// When the money was sent.
    pub at: EventTime,
}

impl RecordBody for Paid {
    fn validate(&self) -> Result<()> {
        check_invoice(&self.invoice)?;
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.invoice);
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

/// `marketplace.payment-confirmed.1`: the payee (the seller, or the lender while the invoice is pledged) confirms a
/// payment or waives it. If it names the payer's record, both sides attest the payment. Private: `amount`, `transfer`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PaymentConfirmed {
    /// The invoice.
    #[ts(type = "string")]
    pub invoice: Subject,
    /// The payer's record. None if the buyer has no key or reported nothing, or if the payee waives the amount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub payment: Option<Hash>,
    /// Nothing is left to pay.
    pub whole: bool,
    /// When the money was received.
    pub at: EventTime,
}

impl PaymentConfirmed {
    /// The private field of a confirmation whose amount is zero, such as a waiver. Validators cannot read amounts, but
    /// they see the names of private fields.
    pub const NO_MONEY_FIELD: &str = "no_money";
}

impl RecordBody for PaymentConfirmed {
    fn validate(&self) -> Result<()> {
        check_invoice(&self.invoice)?;
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.invoice);
        access.refers.extend(self.payment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        invoice_sides(&self.invoice, lookup)
    }
}

/// `marketplace.credited.1`: the seller issues a credit note on an invoice. From rule set 2 on. Private: `amount`,
/// `credited`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Credited {
    /// The invoice.
    #[ts(type = "string")]
    pub invoice: Subject,
    /// Our own number, 1–70 code points.
    pub number: String,
}

impl RecordBody for Credited {
    fn validate(&self) -> Result<()> {
        check_invoice(&self.invoice)?;
        check::text(&self.number, 1, 70, "number")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.invoice);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        invoice_sides(&self.invoice, lookup)
    }
}

/// The reason for a return.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ReturnReason {
    /// No reason given. Within the order's withdrawal period the seller cannot decline (Directive 2011/83/EU, Article
    /// 9).
    Withdrawal,
    /// They do not work, or are damaged.
    Defect,
    /// The wrong goods were delivered.
    Wrong,
    /// Not as they were described.
    Description,
    /// The goods were recalled.
    Recall,
}

/// A quantity of a product to be returned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReturnLine {
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
}

/// `marketplace.return-asked.1`: the buyer wants to send goods back. A withdrawal in time needs no answer: this record with its witnessed time
/// is the acknowledgement (Directive 2011/83/EU, Article 11a). Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReturnAsked {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// Lines: 1–500 distinct products that were received.
    pub lines: Vec<ReturnLine>,
    /// Why.
    pub reason: ReturnReason,
    /// From rule set 2 on, in the closing record of a large document. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

pub(super) fn check_each_return_line(lines: &[ReturnLine]) -> Result<()> {
    check_unique_products(lines.iter().map(|line| &line.product), "lines")?;
    for (i, line) in lines.iter().enumerate() {
        check::positive_quantity(&line.quantity, &format!("lines.{i}.quantity"))?;
    }
    Ok(())
}

impl RecordBody for ReturnAsked {
    fn validate(&self) -> Result<()> {
        check_order(&self.order)?;
        check_length(&self.lines, self.parts.as_deref(), "lines")?;
        check_each_return_line(&self.lines)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.order);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        order_counterparty(&self.order, author, lookup)
    }
}

/// `marketplace.return-answered.1`: the seller accepts or declines a return, or the buyer cancels it. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReturnAnswered {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The return request.
    #[ts(type = "string")]
    pub request: Hash,
    /// Whether the return is approved.
    pub agreed: bool,
    /// From rule set 2 on, in the closing record of a large document. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

/// `marketplace.return-closed.1`: the seller refunds. The goods travel back in an ordinary shipment that names the
/// order, so that their items keep one history. Private: `amount`, the sum refunded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReturnClosed {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The return request.
    #[ts(type = "string")]
    pub request: Hash,
    /// The return shipment. Without it a partial refund is allowed only if the return was not agreed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub shipment: Option<Subject>,
    /// How much of what was paid for the goods is refunded.
    pub refund: Bps,
    /// From rule set 2 on, in the closing record of a large document. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

impl ReturnClosed {
    /// Whether the buyer retains the goods after a partial refund, so that it can still return them.
    pub(crate) fn leaves_goods_with_buyer(&self) -> bool {
        self.shipment.is_none() && self.refund != Bps::WHOLE
    }
}

impl RecordBody for ReturnClosed {
    fn adjust_void_access(&self, _void: &Void, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.refers.push(self.request);
        Ok(())
    }

    fn validate(&self) -> Result<()> {
        check_order(&self.order)?;
        if let Some(shipment) = &self.shipment {
            check::subject(shipment, &["shipment"], "shipment")?;
        }
        money::check_share(self.refund, 0, 10_000, "refund")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.order);
        self.shipment
            .iter()
            .for_each(|shipment| access.writes_commuting(shipment));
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

/// `marketplace.refund-answered.1`: the buyer confirms or denies receiving a reported refund. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct RefundAnswered {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The return request.
    #[ts(type = "string")]
    pub request: Hash,
    /// Whether the refund was received. After a denial the buyer can answer again.
    pub came: bool,
}

/// `marketplace.reviewed.1`: a buyer with a goods receipt reviews the goods, once per order and listing. Subject
/// `review:<us>:<SHA-256 of both>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Reviewed {
    /// The listing.
    #[ts(type = "string")]
    pub listing: Subject,
    /// The order that the goods came with.
    #[ts(type = "string")]
    pub order: Subject,
    /// 1 (bad) to 5 (good).
    pub stars: u8,
    /// Text; at most 1,000 code points per language. It is public, so it must not contain personal names.
    pub text: LocalText,
    /// From rule set 6 on: the stars of the author's review that it replaces, which the listing counts no longer.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(optional)]
    pub replaces: Option<u8>,
    /// From rule set 2 on, in the closing record of a large document. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

impl Reviewed {
    /// `review:AUTHOR:…`, derived from order and listing, which prevents duplicate reviews.
    ///
    /// # Errors
    /// `shared.subject-long`.
    pub fn subject(&self, author: &Party) -> Result<Subject> {
        let both = format!("{} {}", self.order, self.listing);
        own_subject("review", author, &Hash::of(both.as_bytes()).to_string())
    }
}

impl RecordBody for Reviewed {
    fn validate(&self) -> Result<()> {
        check::subject(&self.listing, &["listing"], "listing")?;
        check::subject(&self.order, &["order"], "order")?;
        check::range(self.stars.into(), 1, 5, "stars")?;
        check::local_text(&self.text, 1000, "text")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        match self.replaces {
            Some(_) => access.writes_commuting(&self.subject(author)?),
            None => access.creates(self.subject(author)?),
        }
        access.writes_commuting(&self.listing);
        access.reads(&self.order);
        Ok(())
    }
}

/// `marketplace.review-answered.1`: the seller's single reply to a review; the listing is notified.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ReviewAnswered {
    /// The review.
    #[ts(type = "string")]
    pub review: Subject,
    /// Text; at most 1,000 code points per language.
    pub text: LocalText,
}

impl RecordBody for ReviewAnswered {
    fn validate(&self) -> Result<()> {
        check::subject(&self.review, &["review"], "review")?;
        check::local_text(&self.text, 1000, "text")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.review);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `marketplace.confirmed.1`: a partner that now has a key confirms an order entered on its behalf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "OrderConfirmed")]
pub struct Confirmed {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The record that entered it.
    #[ts(type = "string")]
    pub record: Hash,
    /// The partner entry that represents the author.
    #[ts(type = "string")]
    pub partner: Subject,
}

impl RecordBody for Confirmed {
    fn validate(&self) -> Result<()> {
        check_order(&self.order)?;
        check::subject(&self.partner, &["partner"], "partner")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.order);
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

fn check_invoice(subject: &Subject) -> Result<()> {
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

/// The seller and the payer.
fn invoice_sides(invoice: &Subject, lookup: &Lookup<'_>) -> Vec<PartyRef> {
    let payer = match lookup(invoice).as_deref() {
        Some(State::Invoice(invoice)) => Some(invoice.payer.clone()),
        _ => None,
    };
    invoice.owner().map(PartyRef::Party).into_iter().chain(payer).collect()
}

/// Implements `RecordBody` for the answers to a return or refund.
macro_rules! return_answer_bodies {
    ($($kind:ident),+) => {
        $(impl RecordBody for $kind {
            fn validate(&self) -> Result<()> {
                check_order(&self.order)
            }

            fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
                access.writes_commuting(&self.order);
                access.refers.push(self.request);
                Ok(())
            }

            fn adjust_void_access(&self, _void: &Void, _author: &Party, access: &mut AccessSet) -> Result<()> {
                access.refers.push(self.request);
                Ok(())
            }

            fn propagates(&self) -> bool {
                true
            }

            fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
                order_counterparty(&self.order, author, lookup)
            }
        })+
    };
}

return_answer_bodies!(ReturnAnswered, RefundAnswered);
