//! Calculates an invoice that has no order: for samples, a service, or in place of an opening invoice. An opening
//! invoice was issued before the firm used Sealroad, and states only an amount. With no order to give prices, they come
//! from the input or from the invoice that a correction replaces.

use super::Request;
use super::edits::unless_zero;
use super::taxation::RateChange;
use crate::billing::check_amount;
use crate::billing::query::orderless;
use crate::billing::types::{
    Billed, BilledPart, BilledShipment, BillingDraft, BillingFee, BillingQuantity, MAX_BILLED,
};
use crate::invoicing::lines::Whole;
use crate::invoicing::prepared::DRAFT_CURRENCY;
use crate::invoicing::replaced::Replaced;
use crate::orders::query::customer_terms;
use crate::pricing::unit_price::UnitPrice;
use crate::pricing::{CommercialLine, Discount, Fee, FeeKind, Pricing};
use crate::shipments::{orders_of, packing_list};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::shared::goods::PartyRef;
use systems::shared::money::Bps;
use systems::view::ShipmentView;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;

/// A discount of 100 %, which marks a shipped line as free of charge.
const FREE: Discount = Discount::Rate(Bps(10_000));

/// Goods that we have packed without an order, such as samples or replacements.
pub(super) struct Shipment {
    pub subject: Subject,
    pub view: ShipmentView,
    /// Its products, at a price of zero.
    lines: Vec<CommercialLine>,
}

impl Shipment {
    /// The shipment that the replaced invoice names or the input is about, if we have packed it and it has no order.
    pub(super) fn find(workspace: &Workspace, about: &Subject, replaced: Option<&Replaced>) -> Result<Option<Self>> {
        let former = replaced.filter(|replaced| replaced.orders().next().is_none());
        let former = former.and_then(|replaced| replaced.billed.as_ref()?.shipment.as_deref());
        let subject = former.map_or_else(|| Ok(about.clone()), parse_subject)?;
        if !subject.is_a(SubjectType::Shipment) || !orders_of(workspace, &subject)?.is_empty() {
            return Ok(None);
        }
        let Some(View::Shipment(view)) = workspace.pending().view(&subject)? else {
            return Ok(None);
        };
        let us = PartyRef::Party(workspace.party());
        if view.consignor != us || view.consignee == us {
            return Ok(None);
        }
        let packed = packing_list(workspace, &subject)?.lines.into_iter();
        let lines = Vec::from_iter(packed.map(|line| CommercialLine {
            price: Some(UnitPrice(0)),
            ..CommercialLine::unpriced(line.product, line.quantity)
        }));
        Ok((!lines.is_empty()).then_some(Self { subject, view, lines }))
    }

    /// Names the shipment in the invoice. Every line needs a price, because customs need a value even for free goods.
    fn add_to(&self, request: &Request<'_>, part: &mut BilledPart, draft: &mut BillingDraft) -> Result<()> {
        part.shipments.push(BilledShipment {
            shipment: self.subject.to_string(),
            goods: Vec::new(),
        });
        let earlier = orderless::invoices(&request.pending, &self.subject)?;
        draft.earlier.extend(earlier.into_iter().map(|sheet| sheet.number));
        if let Some(index) = part.calculation.lines.iter().position(|line| line.price.0 == 0) {
            draft
                .problems
                .push(ErrorCode::BillingNoValue.at(&format!("lines.{index}.price")));
        }
        Ok(())
    }
}

fn lines_of(request: &Request<'_>, entered: &[BillingQuantity]) -> Result<Vec<CommercialLine>> {
    let mut lines: Vec<CommercialLine> = Vec::new();
    for (index, entry) in entered.iter().enumerate() {
        let product = parse_subject(&entry.product)?;
        let field = format!("lines.{index}");
        let is_product = matches!(request.pending.state(&product)?.as_deref(), Some(State::Product(_)));
        // The quantities of a product are added up, so all its lines need the same unit.
        if !is_product
            || lines
                .iter()
                .any(|line| line.product == product && line.quantity.unit != entry.quantity.unit)
        {
            return Err(ErrorCode::BillingLine.at(&field).with("value", &entry.product));
        }
        if entry.quantity.millionths().is_none_or(|quantity| quantity == 0) {
            return Err(ErrorCode::BillingAmount.at(&format!("{field}.quantity")));
        }
        let free = request.orderless.is_some() && entry.discount == Some(FREE);
        lines.push(CommercialLine {
            free,
            price: entry.price,
            discount: entry.discount.and_then(unless_zero).filter(|_| !free),
            ..CommercialLine::unpriced(product, entry.quantity.clone())
        });
    }
    Ok(lines)
}

/// The currency as entered, as on the replaced invoice, or as agreed with the customer.
fn stated_currency(request: &Request<'_>, buyer: &PartyRef) -> Result<Option<String>> {
    let kept = request.carried_over().map(|kept| &kept.currency);
    match request.input.currency.as_ref().or(kept) {
        Some(currency) => Ok(Some(currency.clone())),
        None => Ok(customer_terms(request.workspace, buyer)?.and_then(|terms| terms.currency)),
    }
}

fn pricing(request: &Request<'_>, currency: &str, rates: RateChange) -> Result<Pricing> {
    let input = request.input;
    let mut pricing = match request.carried_over() {
        Some(kept) => kept.calculation().to_pricing(),
        None => {
            let packed = request.orderless.as_ref().map(|shipment| shipment.lines.clone());
            Pricing::plain(currency, packed.unwrap_or_default(), 0)
        }
    };
    currency.clone_into(&mut pricing.currency);
    pricing.discount = input.discount.map_or(pricing.discount, unless_zero);
    pricing.vat = rates.applied_to(input.vat.or(pricing.vat).filter(|vat| vat.rate.0 > 0));
    if let Some(entered) = &input.lines {
        pricing.lines = lines_of(request, entered)?;
    }
    if let Some(entered) = &input.fees {
        let fee = |entry: &BillingFee| Fee {
            kind: entry.kind,
            text: entry.text.clone(),
            amount: entry.amount,
            vat_rate: None,
        };
        pricing.fees = entered.iter().filter(|entry| entry.amount != 0).map(fee).collect();
    }
    if let Some(freight) = check_amount(input.freight, "freight")? {
        pricing.fees.retain(|fee| fee.kind != FeeKind::Freight);
        pricing
            .fees
            .extend(Pricing::plain(&pricing.currency, Vec::new(), freight).fees);
    }
    Ok(pricing)
}

/// Fills in the draft's amounts.
pub(super) fn bill(request: &Request<'_>, buyer: &PartyRef, rates: RateChange, draft: &mut BillingDraft) -> Result<()> {
    let input = request.input;
    let currency = stated_currency(request, buyer)?;
    if currency.is_none() {
        draft.problems.push(ErrorCode::BillingCurrencyNeeded.at("currency"));
    }
    let calculation = pricing(request, currency.as_deref().unwrap_or(DRAFT_CURRENCY), rates)?.calculate()?;
    let whole = Whole {
        order: "",
        calculation: &calculation,
        covered: vec![0; calculation.lines.len()],
    };
    draft.list(request.workspace, &whole, &calculation)?;
    let opening = request.carried_over().is_some_and(|kept| kept.opening);
    // An opening invoice keeps its total as the adjustment; on any other, the adjustment is a reduction.
    let entered = if opening {
        input.total
    } else {
        check_amount(input.reduction, "reduction")?.map(|reduction| -reduction)
    };
    let adjustment = entered
        .or(request.carried_over().map(|kept| kept.adjustment))
        .unwrap_or_default();
    if !(-MAX_BILLED..=MAX_BILLED).contains(&adjustment) || (opening && adjustment == 0) {
        return Err(ErrorCode::BillingAmount.at("total"));
    }
    let deposit = check_amount(input.deposit, "deposit")?
        .filter(|_| !opening)
        .unwrap_or_default();
    let mut part = BilledPart {
        calculation,
        adjustment,
        deposit,
        ..BilledPart::default()
    };
    if let Some(shipment) = &request.orderless {
        shipment.add_to(request, &mut part, draft)?;
    }
    draft.billed = Billed {
        opening,
        ..Billed::of_parts(vec![part]).ok_or(ErrorCode::BillingEmpty)?
    };
    Ok(())
}
