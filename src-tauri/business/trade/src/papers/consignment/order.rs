//! Builds the consignment of a quotation or order, as it is now or as it was at one of its records.
//!
//! A consignment is the data that a trade document prints: firms, goods, terms and amounts. A document for several
//! orders prints a term once if they agree, and otherwise with the number of each order.

use super::goods;
use crate::orders::letterhead::letterhead;
use crate::orders::query::{self, prices_and_terms};
use crate::orders::types::{NamedAddress, OrderSheet};
use crate::papers::render::consignment::{Consignment, ShownFields};
use crate::wording::in_each_language;
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use formats::gazetteer::is_same_place;
use ledger::{Hash, Subject, Time};
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::marketplace::records::Delivery;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::LocalText;
use systems::view::{OrderView, Row};
use systems::{Entry, Payload, State};
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::{days, views};
use workspace::records::private::PRINTED_NOTE_FIELDS;

/// An order with its records, unconfirmed ones included.
pub(crate) struct OrderHistory {
    subject: Subject,
    entry: Entry,
    pub(crate) view: OrderView,
    records: Vec<DecodedRecord>,
}

/// Whether a record offers, accepts or changes the terms of an order.
fn sets_terms(payload: &Payload) -> bool {
    match payload {
        Payload::ChangeAnswered(answer) => answer.agreed.is_some(),
        Payload::Ordered(_) | Payload::OrderEntered(_) | Payload::OrderAccepted(_) | Payload::OrderConfirmed(_) => true,
        other => is_quotation(other),
    }
}

const fn is_quotation(payload: &Payload) -> bool {
    matches!(payload, Payload::Quoted(_) | Payload::QuotationIssued(_))
}

impl OrderHistory {
    /// `None` if the subject is no order that we read.
    pub(crate) fn find(pending: &PendingView<'_>, order: &Subject) -> Result<Option<Self>> {
        let Some(found) = pending.find(order)? else {
            return Ok(None);
        };
        Ok(match views::build_view(pending, order, &found.entry, &found.records)? {
            Some(View::Order(view)) => Some(Self {
                subject: order.clone(),
                entry: found.entry,
                view,
                records: found.records,
            }),
            _ => None,
        })
    }

    pub(crate) fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Self> {
        Self::find(pending, order)?.ok_or_else(|| ErrorCode::PaperTooEarly.into())
    }

    pub(crate) fn is_quoted(&self) -> bool {
        self.records.iter().any(|record| is_quotation(&record.payload))
    }

    /// The order as it was when the seller last quoted.
    pub(crate) fn into_quoted(self, pending: &PendingView<'_>) -> Result<Self> {
        let last = self.records.iter().rposition(|record| is_quotation(&record.payload));
        self.up_to(pending, last.ok_or(ErrorCode::PaperTooEarly)?)
    }

    /// The order as it was at one of its records, so that a reprint is identical.
    pub(super) fn at_record(self, pending: &PendingView<'_>, record: &Hash) -> Result<Self> {
        match self
            .records
            .iter()
            .position(|known| known.stored.record.id() == *record)
        {
            Some(last) => self.up_to(pending, last),
            None => Ok(self),
        }
    }

    /// Drops the records after the position `last`, and rebuilds the terms if one of those may have changed them.
    fn up_to(mut self, pending: &PendingView<'_>, last: usize) -> Result<Self> {
        let later = self.records.split_off(last + 1);
        let may_change = |payload: &Payload| sets_terms(payload) || matches!(payload, Payload::ChangeOffered(_));
        if !later.iter().any(|record| may_change(&record.payload)) {
            return Ok(self);
        }
        let mut state: Option<State> = None;
        for record in &self.records {
            state = Some(record.state_after(pending.workspace, &self.subject, state.as_ref())?);
        }
        self.entry.state = Arc::new(state.ok_or(ErrorCode::PaperTooEarly)?);
        let Some(View::Order(then)) = views::build_view(pending, &self.subject, &self.entry, &self.records)? else {
            return Err(ErrorCode::PaperTooEarly.into());
        };
        self.view = OrderView {
            lines: then.lines,
            delivery: then.delivery,
            periods: then.periods,
            prices: then.prices,
            until: then.until,
            ..self.view
        };
        Ok(self)
    }

    pub(crate) fn sheet(&self, pending: &PendingView<'_>) -> Result<OrderSheet> {
        query::sheet_of(pending.workspace, self.view.clone(), &self.records)
    }

    /// When its terms were last set.
    pub(crate) fn issued(&self) -> Option<Time> {
        let last = self.records.iter().rfind(|record| sets_terms(&record.payload));
        last.map(|record| record.stored.time)
    }

    /// The date of its documents: when its terms were first signed as they are now.
    pub(crate) fn dated(&self, pending: &PendingView<'_>) -> Result<Option<Time>> {
        let Some(last) = self.records.iter().rfind(|record| sets_terms(&record.payload)) else {
            return Ok(None);
        };
        let (_, terms) = prices_and_terms(pending.workspace, &last.stored.record.id(), self.view.lines.len())?;
        // `terms.ordered` is when the terms were first signed, which may be before this record.
        let is_changed = matches!(last.payload, Payload::ChangeAnswered(_));
        // An import states only the order's day, stored as that day's end. A change inherits such a time, but has its
        // own date, so there it is ignored.
        let first_signed = terms
            .ordered
            .filter(|time| !is_changed || days::end_of(days::day_of(*time)) != Ok(*time));
        Ok(Some(first_signed.unwrap_or(days::signed_at(&last.stored))))
    }

    /// The records of the current offer or agreement, each with the private fields that a document shows of it.
    /// `priced` is the record that holds the prices.
    fn sources(&self, priced: &Hash) -> ShownFields {
        let is_offer = |record: &DecodedRecord| {
            is_quotation(&record.payload) || matches!(record.payload, Payload::Ordered(_) | Payload::OrderEntered(_))
        };
        let offer = self.records.iter().rposition(is_offer).unwrap_or_default();
        let mut shown = Vec::new();
        for (index, record) in self.records.iter().enumerate() {
            let id = record.stored.record.id();
            let mut fields = Vec::new();
            if index == offer || id == *priced {
                fields.extend(PRINTED_NOTE_FIELDS);
            }
            if id == *priced {
                fields.push("prices");
            }
            if id == *priced || (index >= offer && sets_terms(&record.payload)) {
                shown.push((id, fields));
            }
        }
        shown
    }
}

/// The parties and terms of an order, without goods or amounts.
fn terms_of(pending: &PendingView<'_>, sheet: &OrderSheet, issued: Option<Time>) -> Result<Consignment> {
    let view = &sheet.view;
    let contract = view.contract.as_ref();
    Ok(Consignment {
        seller: letterhead(pending.workspace, &view.seller, issued)?,
        buyer: letterhead(pending.workspace, &view.buyer, issued)?,
        sides: Some([view.seller.clone(), view.buyer.clone()]),
        language: sheet.terms.language.clone(),
        ship_to: sheet.terms.ship_to.clone(),
        notify: sheet.terms.notify.clone(),
        consigned_to: sheet.terms.consignee.clone(),
        letter_of_credit: sheet.terms.letter_of_credit.clone(),
        // The order has prices, but this device cannot read them.
        lacks_fields: view.prices.is_some() && sheet.total.is_none(),
        orders: vec![view.number.clone()],
        references: Vec::from_iter(sheet.terms.reference.clone()),
        contract: contract.map(|contract| Row::from_subject(contract).number),
        delivery: view.delivery.clone(),
        payment_terms: sheet.payment_terms.clone(),
        return_days: view.periods.map_or(0, |periods| periods.withdrawal),
        ..Consignment::default()
    })
}

/// Like [`terms_of`] for the first order, with the numbers and the differing terms of all; `None` without orders.
pub(super) fn terms_of_all(
    pending: &PendingView<'_>,
    orders: &[OrderSheet],
    issued: Option<Time>,
) -> Result<Option<Consignment>> {
    let Some(first) = orders.first() else { return Ok(None) };
    let contracts = orders.iter().filter_map(|order| order.view.contract.as_ref());
    let deliveries = differing_deliveries(orders);
    Ok(Some(Consignment {
        delivery: first.view.delivery.clone().filter(|_| deliveries.is_empty()),
        deliveries,
        payment_terms: if orders.iter().all(|order| order.payment_terms == first.payment_terms) {
            first.payment_terms.clone()
        } else {
            Some(payment_terms_by_order(orders))
        },
        orders: orders.iter().map(|order| order.view.number.clone()).collect(),
        references: orders
            .iter()
            .filter_map(|order| order.terms.reference.clone())
            .collect(),
        contract: listed(contracts.map(|contract| Row::from_subject(contract).number)),
        letter_of_credit: listed(orders.iter().filter_map(|order| order.terms.letter_of_credit.clone())),
        consigned_to: orders.iter().find_map(|order| order.terms.consignee.clone()),
        notify: orders.iter().find_map(|order| order.terms.notify.clone()),
        ship_to: delivery_addresses(orders),
        ..terms_of(pending, first, issued)?
    }))
}

/// The terms of delivery by order; empty if they agree in Incoterm and place.
fn differing_deliveries(orders: &[OrderSheet]) -> Vec<(String, Delivery)> {
    let numbered = |order: &OrderSheet| Some((order.view.number.clone(), order.view.delivery.clone()?));
    let all: Vec<(String, Delivery)> = orders.iter().filter_map(numbered).collect();
    let agree = all
        .iter()
        .zip(all.iter().skip(1))
        .all(|((_, terms), (_, next))| terms.incoterm == next.incoterm && is_same_place(&terms.place, &next.place));
    if agree { Vec::new() } else { all }
}

/// The delivery address of all orders, or else each with the number of its order.
fn delivery_addresses(orders: &[OrderSheet]) -> Option<NamedAddress> {
    let first = &orders.first()?.terms.ship_to;
    if orders.iter().all(|order| order.terms.ship_to == *first) {
        return first.clone();
    }
    let numbered = orders.iter().filter_map(|order| {
        let own = order.terms.ship_to.as_ref()?;
        Some(NamedAddress {
            name: format!("{}: {}", order.view.number, own.name),
            address: own.address.clone(),
        })
    });
    numbered.reduce(|all, next| NamedAddress {
        name: all.name,
        address: [all.address, next.name, next.address].join("\n"),
    })
}

fn payment_terms_by_order(orders: &[OrderSheet]) -> LocalText {
    in_each_language(|language| {
        let lines = orders.iter().filter_map(|order| {
            let terms = in_language(order.payment_terms.as_ref()?, language);
            Some(format!("{}: {terms}", order.view.number))
        });
        lines.collect::<Vec<_>>().join("\n")
    })
}

/// The distinct numbers, sorted and joined by commas; `None` if there are none.
pub(super) fn listed(numbers: impl Iterator<Item = String>) -> Option<String> {
    BTreeSet::from_iter(numbers)
        .into_iter()
        .reduce(|list, number| format!("{list}, {number}"))
}

/// The consignment of an order, without a bank account. Firms and products are named as at `issued`, or as they are now.
pub(crate) fn of_order(pending: &PendingView<'_>, order: &OrderHistory, issued: Option<Time>) -> Result<Consignment> {
    let sheet = order.sheet(pending)?;
    let (lines, charges) = match &sheet.calculation {
        Some(calculation) => {
            goods::priced(pending, calculation, issued).map(|(lines, charges)| (lines, Some(charges)))?
        }
        None => {
            let lines = sheet
                .lines
                .iter()
                .map(|line| goods::line(pending, &line.product, &line.quantity, issued));
            let mut lines = lines.collect::<Result<Vec<_>>>()?;
            goods::add_order_details(&mut lines, std::slice::from_ref(&sheet));
            (lines, None)
        }
    };
    Ok(Consignment {
        lines,
        charges,
        is_void: matches!(order.view.stage, OrderStage::Cancelled | OrderStage::Declined),
        schedule: sheet.schedule.clone(),
        note: sheet.note.clone(),
        sources: order.sources(&sheet.record),
        ..terms_of(pending, &sheet, issued)?
    })
}
