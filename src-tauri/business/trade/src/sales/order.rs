//! Builds the records of an enquiry, quotation, order or change, with the products that it introduces.
//!
//! *Commercial lines* are those that the customer reads, perhaps several for one product. The ledger's lines have one
//! quantity for each product and no prices, which go into the record's encrypted private fields.

use crate::billing::vat::facts::domestic_vat;
use crate::checks::out_of_bounds;
use crate::orders::query::{TERMS_FIELD, load_order};
use crate::orders::terms::check_order_terms;
use crate::orders::types::{Instalment, LineProduct, OrderInput, OrderPurpose, OrderTerms};
use crate::pricing::types::{MAX_AMOUNT, MAX_LINES};
use crate::pricing::{Calculation, CommercialLine, LineDetails, Pricing};
use crate::series;
use crate::series::types::SeriesKind;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::contracts::records::ClauseAmount;
use systems::marketplace::records::{
    self, ChangeOffered, Enquired, Line, OrderEntered, Ordered, Periods, QuotationIssued, Quoted,
};
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::money::Bps;
use systems::supply_chain::records::ProductDefined;
use systems::view::OrderView;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::view_types::View;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::private::{INTERNAL_NOTE, PARTNER_NOTE};

/// The records of an input: its new products, and last the document itself. Errors name the input's fields.
pub fn order_changes(workspace: &Workspace, input: OrderInput) -> Result<Vec<Change>> {
    if !(1..=MAX_LINES).contains(&input.lines.len()) {
        return Err(out_of_bounds("shared.list-length", "lines", 1, MAX_LINES));
    }
    let order = input.order.as_ref().map(|order| load_order(workspace, order));
    let order = order.transpose()?;
    let (commercial, mut changes) = lines_and_products(workspace, &input)?;
    let mut lines = ledger_lines(&commercial)?;
    let priced = calculate(&input, commercial.clone())?;
    if let (Some(priced), Some(order)) = (&priced, &order)
        && is_weighed_by_value(workspace, order)?
    {
        for (line, share) in lines.iter_mut().zip(value_shares(&priced.to_prices().lines)) {
            line.share = Some(share);
        }
    }
    let payload = document_payload(workspace, &input, order.as_ref(), lines)?;
    changes.push((payload, private_fields(input, priced.as_ref(), commercial)?));
    Ok(changes)
}

/// The side of an order that is not ours.
pub(super) fn other_side(workspace: &Workspace, order: &OrderView) -> PartyRef {
    if order.seller == PartyRef::Party(workspace.party()) {
        order.buyer.clone()
    } else {
        order.seller.clone()
    }
}

pub(super) const fn series_of(purpose: OrderPurpose) -> SeriesKind {
    match purpose {
        OrderPurpose::Quotation => SeriesKind::Quotation,
        OrderPurpose::Sale | OrderPurpose::Change => SeriesKind::Sale,
        OrderPurpose::Enquiry | OrderPurpose::Purchase => SeriesKind::Purchase,
    }
}

/// The number for a new document of this date, or else of today, that a file brings without one.
pub fn default_number(workspace: &Workspace, purpose: OrderPurpose, ordered: Option<ledger::Time>) -> Result<String> {
    let day = ordered.map_or_else(|| days::today(workspace), days::day_of);
    series::default_number(workspace, series_of(purpose), day)
}

pub(super) fn missing(field: &str) -> UserError {
    ErrorCode::SalesMissing.at(field)
}

/// The commercial lines of an input, and the records that define the products which are new in it.
pub(crate) fn lines_and_products(
    workspace: &Workspace,
    input: &OrderInput,
) -> Result<(Vec<CommercialLine>, Vec<Change>)> {
    let mut lines: Vec<CommercialLine> = Vec::new();
    let mut products = Vec::new();
    let mut new_names = BTreeMap::new();
    for (index, line) in input.lines.iter().enumerate() {
        let field = format!("lines.{index}.product");
        let product = match &line.product {
            LineProduct::Known(product) => product.clone(),
            LineProduct::New { number, name } => {
                let defined = Payload::ProductDefined(ProductDefined {
                    number: number.clone(),
                    gtin: None,
                    name: name.clone(),
                    description: None,
                    unit: line.quantity.unit,
                    net_grams: None,
                    hs: None,
                    tariff: None,
                    brought: None,
                });
                // A new product's subject is the one that its defining record writes.
                let access = defined.access_set(&workspace.party());
                let written = access.map_err(|error| UserError::from(error).at(&field))?.subjects();
                let product = written.into_iter().next().ok_or(ErrorCode::BadRecord)?;
                // Several lines may introduce one product, but only under one name, and it is defined once.
                let earlier_name = new_names.insert(number, name);
                if workspace.pending().state(&product)?.is_some()
                    || earlier_name.is_some_and(|earlier_name| earlier_name != name)
                {
                    return Err(ErrorCode::SalesNumberTaken.at(&field).with("value", number));
                }
                if earlier_name.is_none() {
                    products.push((defined, PrivateValues::new()));
                }
                product
            }
        };
        lines.push(CommercialLine {
            product,
            quantity: line.quantity.clone(),
            price: line.price,
            amount: line.amount,
            discount: line.discount,
            free: line.free == Some(true),
            vat_rate: line.vat_rate,
            text: line.text.clone(),
            selling_unit: line.selling_unit.clone(),
            customer_article: line.customer_article.clone(),
        });
        lines[index].check_details(index)?;
    }
    Ok((lines, products))
}

/// The commercial lines of an input and their amounts, for a form that is being filled in.
pub(super) fn preview(workspace: &Workspace, input: &OrderInput) -> Result<Option<Calculation>> {
    let input = with_domestic_vat(workspace, input.clone())?;
    let (lines, _new_products) = lines_and_products(workspace, &input)?;
    calculate(&input, lines)
}

/// One line for each product, with the sum of its quantities.
fn ledger_lines(commercial: &[CommercialLine]) -> Result<Vec<Line>> {
    let mut lines = Vec::<Line>::new();
    let mut seen = BTreeMap::new();
    for (index, line) in commercial.iter().enumerate() {
        let (position, first) = *seen.entry(&line.product).or_insert((lines.len(), index));
        let Some(known) = lines.get_mut(position) else {
            lines.push(Line {
                product: line.product.clone(),
                quantity: line.quantity.clone(),
                share: None,
            });
            continue;
        };
        let unit = known.quantity.unit;
        if line.quantity.unit != unit {
            let error = ErrorCode::SalesLineTwice.at(&format!("lines.{index}.product"));
            return Err(error.with("line", first + 1));
        }
        // The validators see only the sum, so each line's quantity is checked here.
        known.quantity.check_positive(&format!("lines.{first}.quantity"))?;
        line.quantity.check_positive(&format!("lines.{index}.quantity"))?;
        let sum = known.quantity.millionths_in(unit) + line.quantity.millionths_in(unit);
        known.quantity = Quantity::from_millionths(sum, unit);
    }
    Ok(lines)
}

/// The amounts of an input; `None` if it says nothing about prices.
fn calculate(input: &OrderInput, lines: Vec<CommercialLine>) -> Result<Option<Calculation>> {
    let freight = input.freight.unwrap_or_default();
    let fees = input.fees.clone().unwrap_or_default();
    // Even a text or `free` needs prices, because only the pricing stores them.
    let is_priced = |line: &CommercialLine| {
        line.price.or(line.agreed_price()).is_some()
            || line.amount.is_some()
            || line.discount.is_some()
            || line.free
            || line.text.is_some()
    };
    let has_prices = lines.iter().any(is_priced) || freight != 0 || !fees.is_empty() || input.discount.is_some();
    // An enquiry asks for prices and has none; a quotation must have them; an order may go without.
    if input.purpose == OrderPurpose::Enquiry || !(has_prices || input.purpose == OrderPurpose::Quotation) {
        return Ok(None);
    }
    if !(0..=MAX_AMOUNT).contains(&freight) {
        return Err(ErrorCode::SalesAmount.at("freight"));
    }
    let currency = input.currency.as_deref().ok_or_else(|| missing("currency"))?;
    let mut pricing = Pricing::plain(currency, lines, freight);
    pricing.fees = fees.into_iter().chain(pricing.fees).collect();
    pricing.discount = input.discount;
    pricing.vat = input.vat;
    pricing.calculate().map(Some)
}

/// Adds the VAT that the invoice would add to a domestic sale that we are writing, unless one is entered. An order from
/// a file does not get it: that is the copy of a document, and keeps its amounts.
pub(crate) fn with_domestic_vat(workspace: &Workspace, mut input: OrderInput) -> Result<OrderInput> {
    let sells = matches!(input.purpose, OrderPurpose::Sale | OrderPurpose::Quotation);
    let is_stated = input.vat.is_some() || input.lines.iter().any(|line| line.vat_rate.is_some());
    if !sells || is_stated {
        return Ok(input);
    }
    let Some(delivery) = &input.delivery else {
        return Ok(input);
    };
    let buyer = match &input.order {
        Some(order) => Some(load_order(workspace, order)?.buyer),
        None => input.party.clone(),
    };
    if let Some(buyer) = buyer {
        input.vat = domestic_vat(workspace, &buyer, delivery, input.terms.as_ref())?;
    }
    Ok(input)
}

/// Whether the order's contract values a shortage by the lines' shares, which new lines must then carry.
fn is_weighed_by_value(workspace: &Workspace, order: &OrderView) -> Result<bool> {
    let Some(contract) = &order.contract else {
        return Ok(false);
    };
    let Some(View::Contract(contract)) = workspace.pending().view(contract)? else {
        return Ok(false);
    };
    let mut clauses = contract.clauses.iter();
    Ok(clauses.any(|clause| matches!(clause.clause.owes, ClauseAmount::InProportion { .. })))
}

/// Each line's share of the value: at least 1 each and 10,000 in all. The lines absorb the rounding one point at a
/// time, the most expensive first. None for a single line or goods without value.
pub fn value_shares(amounts: &[i64]) -> Vec<Bps> {
    let goods: i128 = amounts.iter().copied().map(i128::from).sum();
    if amounts.len() < 2 || goods == 0 {
        return Vec::new();
    }
    let share = |amount: &i64| u32::try_from((i128::from(*amount) * 10_000 + goods / 2) / goods).unwrap_or_default();
    let mut shares: Vec<u32> = amounts.iter().map(|amount| share(amount).max(1)).collect();
    let mut by_share: Vec<usize> = (0..shares.len()).collect();
    by_share.order_by_key(|index| std::cmp::Reverse(shares[*index]));
    let mut sum: u32 = shares.iter().sum();
    // Each line is off by at most one point, and each round moves at least one.
    for index in by_share.into_iter().cycle().take(amounts.len().pow(2)) {
        if sum == Bps::WHOLE.0 {
            break;
        }
        if sum < Bps::WHOLE.0 {
            shares[index] += 1;
            sum += 1;
        } else if shares[index] > 1 {
            shares[index] -= 1;
            sum -= 1;
        }
    }
    shares.into_iter().map(Bps).collect()
}

/// The periods for payment and withdrawal that the ledger holds. An invoice is due when its last instalment is.
pub(super) fn periods_of(input: &OrderInput) -> Option<Periods> {
    let schedule = input.terms.as_ref().and_then(|terms| terms.schedule.as_deref());
    let on_invoice = |part: &&Instalment| !part.due.is_advance();
    let days = schedule.into_iter().flatten().filter(on_invoice).map(|part| part.days);
    let payment = u8::try_from(days.max().unwrap_or_default()).unwrap_or(u8::MAX);
    (schedule.is_some() || input.withdrawal.is_some()).then(|| Periods {
        payment,
        withdrawal: input.withdrawal.unwrap_or_default(),
    })
}

/// The number of a new document, which must be free.
fn new_number(workspace: &Workspace, input: &OrderInput) -> Result<String> {
    let Some(number) = &input.number else {
        let ordered = input.terms.as_ref().and_then(|terms| terms.ordered);
        let day = ordered.map_or_else(|| days::today(workspace), days::day_of);
        return series::next_number(workspace, series_of(input.purpose), day);
    };
    if let Ok(order) = SubjectType::Order.subject(&workspace.party(), number)
        && let Some(state) = workspace.pending().state(&order)?
        && !state.is_vacant()
    {
        return Err(ErrorCode::SalesNumberTaken.at("number").with("value", number));
    }
    Ok(number.clone())
}

/// Chooses the record by the purpose and by whether the other firm has a key. A member signs its own side, so we can
/// send it a quotation, enquiry or purchase order; an order with a partner is entered by us alone.
fn document_payload(
    workspace: &Workspace,
    input: &OrderInput,
    order: Option<&OrderView>,
    lines: Vec<Line>,
) -> Result<Payload> {
    if input.purpose == OrderPurpose::Change {
        return Ok(Payload::ChangeOffered(ChangeOffered {
            order: input.order.clone().ok_or_else(|| missing("order"))?,
            change: records::Change::Lines(lines),
            parts: None,
        }));
    }
    let delivery = input.delivery.clone().ok_or_else(|| missing("delivery"))?;
    let (number, party) = match order {
        Some(order) => (order.number.clone(), Some(other_side(workspace, order))),
        None => (new_number(workspace, input)?, input.party.clone()),
    };
    let party = party.ok_or_else(|| missing("party"))?;
    let periods = periods_of(input);
    let us = PartyRef::Party(workspace.party());
    let until = || input.until.ok_or_else(|| missing("until"));
    Ok(match (input.purpose, party, input.order.clone()) {
        (OrderPurpose::Quotation, _, Some(order)) => Payload::Quoted(Quoted {
            order,
            lines,
            delivery,
            periods,
            until: until()?,
            parts: None,
        }),
        (OrderPurpose::Quotation, buyer, None) => Payload::QuotationIssued(QuotationIssued {
            number,
            buyer,
            lines,
            delivery,
            periods,
            until: until()?,
            parts: None,
        }),
        (OrderPurpose::Enquiry, PartyRef::Party(seller), _) => Payload::Enquired(Enquired {
            number,
            seller,
            lines,
            delivery,
            group: None,
            parts: None,
        }),
        (OrderPurpose::Enquiry, ..) => return Err(ErrorCode::SalesNeedsKey.at("party")),
        (OrderPurpose::Purchase, PartyRef::Party(seller), _) => Payload::Ordered(Ordered {
            number,
            seller,
            lines,
            delivery,
            periods,
            quotation: None,
            until: input.until,
            order: None,
            parts: None,
        }),
        (_, PartyRef::Party(_), _) => return Err(ErrorCode::SalesHasKey.at("party")),
        (purpose, partner, _) => {
            let is_sale = purpose == OrderPurpose::Sale;
            let (buyer, seller) = if is_sale { (partner, us) } else { (us, partner) };
            Payload::OrderEntered(OrderEntered {
                number,
                buyer,
                seller,
                lines,
                delivery,
                periods,
                quotation: order.and_then(|order| order.offer.as_ref()?.parse().ok()),
                parts: None,
            })
        }
    })
}

/// A document without prices has one line for each product, which takes the details of the first.
fn unpriced_details(mut lines: Vec<CommercialLine>) -> Option<Vec<LineDetails>> {
    let mut seen = BTreeSet::new();
    lines.retain(|line| seen.insert(line.product.clone()));
    for unit in lines.iter_mut().filter_map(|line| line.selling_unit.as_mut()) {
        unit.price = None;
    }
    Pricing::plain("", lines, 0).take_details()
}

/// The sealed prices, terms and notes. A plain document stores its unit prices; any other its whole [`Pricing`].
fn private_fields(
    input: OrderInput,
    priced: Option<&Calculation>,
    lines: Vec<CommercialLine>,
) -> Result<PrivateValues> {
    let mut terms = input.terms.unwrap_or_default();
    check_order_terms(&terms)?;
    let prices = priced.map(Calculation::to_prices);
    let plain = priced.filter(|priced| priced.is_plain());
    let mut pricing = priced.map(Calculation::to_pricing);
    terms.line_details = match &mut pricing {
        Some(pricing) => pricing.take_details(),
        None => unpriced_details(lines),
    };
    terms.unit_prices = plain.map(|plain| plain.lines.iter().map(|line| line.price).collect());
    let needs_whole_pricing = plain.is_none() || terms.line_details.is_some();
    terms.pricing = if needs_whole_pricing { pricing } else { None };
    let has_terms = terms != OrderTerms::default();
    let fields = [
        ("prices", prices.map(|prices| json!(prices))),
        (TERMS_FIELD, has_terms.then(|| json!(terms))),
        (PARTNER_NOTE, input.note.map(|note| json!(note))),
        (INTERNAL_NOTE, input.internal_note.map(|note| json!(note))),
    ];
    let given = |(name, value): (&str, Option<serde_json::Value>)| Some((name.to_owned(), value?));
    Ok(fields.into_iter().filter_map(given).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn value_shares_are_positive_and_whole() {
        assert_eq!(value_shares(&[406_120, 174_800]), [Bps(6_991), Bps(3_009)]);
        let mut amounts = vec![0; 400];
        amounts.extend([1_000; 100]);
        let shares = value_shares(&amounts);
        assert_eq!((shares[0], shares[499]), (Bps(1), Bps(96)));
        assert_eq!(shares.iter().map(|share| share.0).sum::<u32>(), 10_000);
        assert!(value_shares(&[0, 0]).is_empty());
    }
}
