//! Reads a quotation or order with its prices and terms, customers' terms and price lists.
//!
//! A sheet joins the order's signed quantities with its private prices and terms, as pages and documents show them.

use super::payment_terms::schedule::{instalments_wording, is_valid_schedule, schedule_wording};
use super::payment_terms::{self, PaymentTerms};
use super::types::{
    CustomerTerms, Instalment, OrderSheet, OrderSheetLine, OrderTerms, PaymentTrigger, PriceLists, ScheduledPayment,
};
use crate::checks::is_currency;
use crate::pricing::types::MAX_AMOUNT;
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{Calculation, CommercialLine, Pricing};
use base::error::{ErrorCode, Result};
use goods::supply_chain::products::articles::our_number;
use ledger::{Hash, Subject};
use serde::Deserialize as _;
use systems::Payload;
use systems::marketplace::records::Change;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::shared::money::{Bps, Money, Prices};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::days::signed_at;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::query::{names, parties, views};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::records::private::{printed_note, readable_fields};
use workspace::records::shape::{Rows, Shape};

/// The private field of a quotation, order or change that holds its [`OrderTerms`].
pub const TERMS_FIELD: &str = "terms";
/// Entries of one price list.
pub const MAX_LIST_PRICES: usize = 5_000;

impl Details for CustomerTerms {
    const NAME: &'static str = "customer_terms";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    // Edits made on two devices are merged field by field.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

impl Details for PriceLists {
    const NAME: &'static str = "price_lists";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    // Edits made on two devices are merged by a list's name, then by a price's article number and `from`.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[("lists", Shape::Rows(&PRICE_LISTS))]));
}

const PRICES: Shape = Shape::Rows(&Rows::by(&["number", "from"]));
/// Two edits of a list are merged price by price only if they have the same currency.
const PRICE_LISTS: Rows = Rows {
    row: Shape::IfSame("currency", &Shape::Group(&[("prices", PRICES)])),
    ..Rows::by(&["name"])
};

/// Our terms for a customer, if it has any. A member without terms has those of a partner that we linked to it.
pub fn customer_terms(workspace: &Workspace, customer: &PartyRef) -> Result<Option<CustomerTerms>> {
    let own: Option<CustomerTerms> = details::read(workspace, &names::subject_of(customer))?;
    if let (None, PartyRef::Party(member)) = (&own, customer) {
        for partner in parties::our_partners_linked_to(workspace, member)? {
            if let Some(terms) = details::read(workspace, &partner)? {
                return Ok(Some(terms));
            }
        }
    }
    Ok(own)
}

/// The current sheet of a quotation or order, with its unconfirmed records.
pub fn order_sheet(workspace: &Workspace, order: &Subject) -> Result<OrderSheet> {
    let unknown = || ErrorCode::UnknownSubject.at("order").with("value", order);
    let pending = workspace.pending();
    let found = pending.find(order)?.ok_or_else(unknown)?;
    match views::build_view(&pending, order, &found.entry, &found.records)? {
        Some(View::Order(view)) => sheet_of(workspace, view, &found.records),
        _ => Err(unknown()),
    }
}

/// The sheet of a view and of the records that it was built from, which may be those up to an earlier time.
pub fn sheet_of(workspace: &Workspace, view: OrderView, records: &[DecodedRecord]) -> Result<OrderSheet> {
    // The latest enquiry, quotation or order gives the date and note, unless the terms' own record does.
    let dated = &latest_document(records).ok_or(ErrorCode::PaperTooEarly)?.stored;
    let record = terms_record(&view, records).unwrap_or(dated.record.id());
    let (prices, mut terms) = prices_and_terms(workspace, &record, view.lines.len())?;
    let calculation = prices.as_ref().map(|prices| calculation_of(&view, prices, &terms));
    let agreed = match &calculation {
        Some(Ok(calculation)) => calculation.to_pricing(),
        _ => agreed_pricing(&view, prices.as_ref(), &terms)?,
    };
    terms.pricing = None;
    let lines = sheet_lines(workspace, &view, prices.as_ref(), terms.unit_prices.take())?;
    let total = prices.as_ref().map(|prices| Money {
        amount: prices.total(),
        currency: prices.currency.clone(),
    });
    let instalments = terms.schedule.clone().unwrap_or_default();
    // Without a schedule or text, the terms are the whole price within the order's payment period.
    let period = view.periods.map(|periods| Instalment {
        share: Bps::WHOLE,
        due: PaymentTrigger::Net,
        days: periods.payment.into(),
    });
    let text = terms.payment_text.as_deref();
    let worded = payment_terms::wording(terms.schedule.as_deref(), text);
    let schedule = worded_payments(&instalments, total.as_ref(), text);
    let note = match printed_note(workspace, &record)? {
        None => printed_note(workspace, &dated.record.id())?,
        // A change removes a note with an empty one.
        note => note.filter(|note| !note.is_empty()),
    };
    Ok(OrderSheet {
        view,
        agreed,
        date: terms.ordered.unwrap_or(signed_at(dated)),
        record,
        freight: prices.as_ref().map_or(0, |prices| prices.freight),
        currency: prices.map(|prices| prices.currency),
        lines,
        calculation: calculation.transpose()?,
        schedule,
        total,
        payment_terms: worded.or_else(|| Some(schedule_wording(&[period?]))),
        terms,
        note,
    })
}

fn latest_document(records: &[DecodedRecord]) -> Option<&DecodedRecord> {
    records.iter().rfind(|record| {
        matches!(
            record.payload,
            Payload::Enquired(_)
                | Payload::Quoted(_)
                | Payload::QuotationIssued(_)
                | Payload::Ordered(_)
                | Payload::OrderEntered(_)
        )
    })
}

/// The scheduled payments, worded from the date of the bill of lading if the terms in `text` count from it.
fn worded_payments(instalments: &[Instalment], total: Option<&Money>, text: Option<&str>) -> Vec<ScheduledPayment> {
    let mut schedule = scheduled_payments(instalments, total.map(|total| total.amount));
    let counts_from_bl_date = text
        .and_then(PaymentTerms::parse)
        .is_some_and(|terms| terms.counts_from_bl_date());
    if counts_from_bl_date {
        for part in &mut schedule {
            part.wording = instalments_wording(&[part.instalment], counts_from_bl_date);
        }
    }
    schedule
}

/// The record with an order's prices or, if it has none, its last agreed change of lines.
pub(crate) fn terms_record(view: &OrderView, records: &[DecodedRecord]) -> Option<Hash> {
    let agreed = |record: &DecodedRecord| match &record.payload {
        Payload::ChangeAnswered(answer) if matches!(answer.agreed, Some(Change::Lines(_))) => Some(answer.offer),
        _ => None,
    };
    let priced = view.prices.as_ref().and_then(|record| record.parse().ok());
    priced.or_else(|| records.iter().rev().find_map(agreed))
}

/// The prices and terms of a record with `lines` lines, without a query per line. No validator has checked them, so
/// what is malformed is left out.
pub fn prices_and_terms(workspace: &Workspace, record: &Hash, lines: usize) -> Result<(Option<Prices>, OrderTerms)> {
    let fields = readable_fields(workspace, record)?;
    let prices = fields.get("prices").and_then(|value| Prices::deserialize(value).ok());
    let prices = prices.filter(|prices| {
        let is_positive = prices.freight >= 0 && prices.lines.iter().all(|amount| *amount >= 0);
        prices.lines.len() == lines && is_currency(&prices.currency) && is_positive && prices.total() <= MAX_AMOUNT
    });
    let terms = fields.get(TERMS_FIELD);
    let terms = terms.and_then(|value| OrderTerms::deserialize(value).ok());
    let mut terms = terms.unwrap_or_default();
    terms.schedule = terms.schedule.filter(|schedule| is_valid_schedule(schedule));
    Ok((prices, terms))
}

/// The commercial lines and amounts of an order, without a query per line; `None` if we do not read its prices.
pub fn order_calculation(workspace: &Workspace, view: &OrderView) -> Result<Option<Calculation>> {
    let Some(record) = view.prices.as_ref().and_then(|record| record.parse().ok()) else {
        return Ok(None);
    };
    let (prices, terms) = prices_and_terms(workspace, &record, view.lines.len())?;
    prices.map(|prices| calculation_of(view, &prices, &terms)).transpose()
}

/// The commercial lines of an order with or without prices.
pub(crate) fn agreed_pricing(view: &OrderView, prices: Option<&Prices>, terms: &OrderTerms) -> Result<Pricing> {
    if let Some(prices) = prices {
        return Ok(calculation_of(view, prices, terms)?.to_pricing());
    }
    let mut lines = Vec::with_capacity(view.lines.len());
    for line in &view.lines {
        lines.push(CommercialLine::unpriced(line.product.clone(), line.ordered.clone()));
    }
    Ok(Pricing::plain("", lines, 0).with_details(terms.line_details.as_deref()))
}

/// An order's amounts. The detailed lines in `terms` count only if they add up to the signed quantities and `prices`.
/// Otherwise there is one plain line for each product.
pub fn calculation_of(view: &OrderView, prices: &Prices, terms: &OrderTerms) -> Result<Calculation> {
    let mut lines = Vec::with_capacity(view.lines.len());
    for (index, (line, amount)) in view.lines.iter().zip(&prices.lines).enumerate() {
        let price = terms.unit_prices.as_ref().and_then(|stated| stated.get(index).copied());
        let price = price.filter(|price| price.0 <= MAX_AMOUNT);
        let product = line.product.clone();
        let quantity = line.ordered.clone();
        lines.push(CommercialLine::plain(
            product,
            quantity,
            price,
            *amount,
            &prices.currency,
        ));
    }
    let details = terms.line_details.as_deref();
    let stated = terms
        .pricing
        .clone()
        .and_then(|pricing| pricing.with_details(details).calculate().ok());
    match stated.filter(|stated| stated.agrees_with(lines.iter().map(|line| (&line.product, &line.quantity)), prices)) {
        Some(stated) => Ok(stated),
        None => Pricing::plain(&prices.currency, lines, prices.freight).calculate(),
    }
}

fn sheet_lines(
    workspace: &Workspace,
    view: &OrderView,
    prices: Option<&Prices>,
    unit_prices: Option<Vec<UnitPrice>>,
) -> Result<Vec<OrderSheetLine>> {
    let pending = workspace.pending();
    let unit_prices = unit_prices.unwrap_or_default();
    let mut lines = Vec::with_capacity(view.lines.len());
    for (index, line) in view.lines.iter().enumerate() {
        let product = line.product.clone();
        let row = names::row(workspace, &product)?;
        let amount = prices.and_then(|prices| prices.lines.get(index).copied());
        let price = prices.zip(amount).and_then(|(prices, amount)| {
            let stated = unit_prices.get(index).copied();
            // The amount is what binds, so a stated unit price counts only if it gives that amount.
            let stated = stated.filter(|price| price.times(&line.ordered, &prices.currency) == Some(amount));
            stated.or_else(|| UnitPrice::from_amount(amount, &line.ordered, &prices.currency))
        });
        lines.push(OrderSheetLine {
            our_number: if_on_this_device(our_number(&pending, &product))?.flatten(),
            product,
            number: row.number,
            name: row.name,
            quantity: line.ordered.clone(),
            price,
            amount,
        });
    }
    Ok(lines)
}

/// Divides a total among instalments. Each is the difference of two rounded running sums, so they add up exactly.
pub(crate) fn scheduled_payments(schedule: &[Instalment], total: Option<i64>) -> Vec<ScheduledPayment> {
    let mut before = Bps(0);
    let payment = |instalment: &Instalment| {
        let after = Bps(before.0.saturating_add(instalment.share.0));
        let amount = total.map(|total| after.of(total) - before.of(total));
        before = after;
        ScheduledPayment {
            instalment: *instalment,
            amount,
            wording: schedule_wording(std::slice::from_ref(instalment)),
        }
    };
    schedule.iter().map(payment).collect()
}

pub(crate) fn load_order(workspace: &Workspace, order: &Subject) -> Result<OrderView> {
    match workspace.pending().view(order)? {
        Some(View::Order(view)) => Ok(view),
        _ => Err(ErrorCode::UnknownSubject.at("order").with("value", order)),
    }
}
