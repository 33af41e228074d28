//! Builds the consignment of an invoice or a credit note.
//!
//! A consignment is the data that a document prints: firms, goods, amounts and transport. An invoice either states its
//! lines (`billed`) or only an amount.

use super::order::{OrderHistory, of_order, terms_of_all};
use super::{goods, shipment, subject_number};
use crate::billing::query::invoice::{AMOUNT_FIELD, BILLED_FIELD, CREDITED_FIELD};
use crate::billing::types::{Billed, CreditNote, InvoiceSheet};
use crate::billing::vat::{self, SupplyDays};
use crate::billing::vat_treatment::VatTreatment;
use crate::orders::letterhead::letterhead;
use crate::papers::render::consignment::{Charges, Consignment, PrintedSupply};
use crate::pricing::TaxGroup;
use crate::shipments::packing_list;
use crate::wording::in_each_language;
use base::convert::parse_party;
use base::error::{ErrorCode, Result};
use base::i18n::translate;
use ledger::{Hash, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::contracts::records::{Condition, Side};
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::LocalText;
use systems::shared::money::{Bps, Money};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::query::view_types::View;
use workspace::query::views;
use workspace::records::private::{PRINTED_NOTE_FIELDS, printed_note, read_private_field};

/// The consignment of an invoice. Terms and names are those at its issue; transport and packing stay current, because
/// the invoice travels with the goods.
pub(crate) fn of_invoice(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Consignment> {
    let workspace = pending.workspace;
    let (record, issued) = issue_of(sheet)?;
    let orders = orders_of(pending, sheet, Some(&record))?;
    let mut consignment = match (&sheet.billed, orders.as_slice()) {
        (Some(billed), _) => with_billed(pending, terms(pending, sheet, &orders, Some(issued))?, billed, issued)?,
        (None, [order]) => of_amount(pending, order, sheet, issued)?,
        (None, _) => Consignment {
            charges: invoiced_amount(pending, orders.first().map(|order| &order.view), sheet)?.map(lump_sum),
            ..terms(pending, sheet, &orders, Some(issued))?
        },
    };
    // A letter of credit may be opened after the invoice was written.
    let present = terms_of_invoice(pending, sheet)?;
    consignment.letter_of_credit = present.letter_of_credit;
    consignment.consigned_to = present.consigned_to;
    consignment.notify = present.notify;
    shipment::add_credit_terms(&mut consignment, &Vec::from_iter(&sheet.billed));
    let tracked = orders.iter().flat_map(|order| &order.view.shipments);
    let tracked: BTreeSet<&Subject> = tracked.map(|tracked| &tracked.subject).collect();
    let mut named = sheet.billed.as_ref().map(Billed::shipments).unwrap_or_default();
    match (named.len(), tracked.len()) {
        // An invoice that names no shipment belongs to the only shipment of its orders.
        (0, 1) => named.extend(tracked.into_iter().map(Subject::as_str)),
        (0, _) => add_origins(workspace, &mut consignment, &tracked)?,
        // Our own invoice without an order is trusted to name its shipments.
        _ if orders.is_empty() && sheet.seller == workspace.party().to_string() => {}
        // Another firm's invoice could name any shipment, so only those of its orders count.
        _ => named.retain(|shipment| tracked.iter().any(|known| known.as_str() == *shipment)),
    }
    shipment::add_shipments(pending, &mut consignment, &named, issued)?;
    // A cancelled invoice need not match what is packed.
    consignment.differs_from_invoices &= !sheet.cancelled;
    // Without a balance, the invoice's private amount has not reached this device.
    consignment.lacks_fields |= sheet.balance.is_none();
    consignment.is_void = sheet.void;
    consignment.supply = printed_supply(pending, sheet)?;
    consignment.invoices = vec![(sheet.number.clone(), sheet.day.parse().unwrap_or_default())];
    consignment.note = printed_note(workspace, &record)?;
    consignment.bank.clone_from(&sheet.bank);
    consignment.credit_notes = sheet.credit_notes.iter().map(|note| note.number.clone()).collect();
    consignment.is_cancelled = sheet.cancelled;
    consignment.is_incomplete = sheet.is_incomplete.is_some() && sheet.balance.is_some();
    if let Some(charges) = &mut consignment.charges
        && sheet.cancelled
    {
        // Nothing is payable: a void cancels the whole total, and otherwise the credit notes have.
        let cancelled = if consignment.is_void {
            charges.total
        } else {
            sheet.credited_total()
        };
        charges.deductions = vec![(label("paper.less-cancelled"), cancelled)];
        charges.payable = 0;
    }
    let shown = [[AMOUNT_FIELD, BILLED_FIELD], PRINTED_NOTE_FIELDS].concat();
    consignment.sources.push((record, shown));
    // A financed invoice is payable to the lender until it is settled.
    let lender = sheet.lender.as_deref().and_then(parse_party);
    if let Some(lender) = lender
        && sheet.standing != InvoiceStatus::Settled
    {
        consignment.payee = Some(letterhead(workspace, &lender, None)?);
    }
    Ok(consignment)
}

/// The consignment of a credit note on an invoice.
pub(crate) fn of_credit_note(
    pending: &PendingView<'_>,
    note: &CreditNote,
    invoice: &InvoiceSheet,
) -> Result<Consignment> {
    let (invoiced, issued) = issue_of(invoice)?;
    let orders = orders_of(pending, invoice, Some(&invoiced))?;
    let terms = terms(pending, invoice, &orders, Some(issued))?;
    let record = note.record.parse().map_err(|_| ErrorCode::BadRecord)?;
    let mut credited = note.credited.as_stated().into_owned();
    if invoice.billed.as_ref().is_some_and(states_rounded_taxes) {
        credited.stated_taxes = None;
    }
    let mut consignment = with_billed(pending, terms, &credited, issued)?;
    shipment::add_credit_terms(&mut consignment, &Vec::from_iter(&invoice.billed));
    consignment.invoices = vec![(invoice.number.clone(), invoice.day.parse().unwrap_or_default())];
    consignment.supply = printed_supply(pending, invoice)?;
    consignment.sources = vec![(record, vec![AMOUNT_FIELD, CREDITED_FIELD])];
    Ok(consignment)
}

/// The dates of supply; empty for an invoice that states no VAT treatment.
pub(crate) fn supply_days(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<SupplyDays> {
    let Some(billed) = sheet.billed.as_ref().filter(|billed| billed.supply.is_some()) else {
        return Ok(SupplyDays::default());
    };
    let orders = orders_of(pending, sheet, None)?;
    vat::supply_days(pending, billed, &Vec::from_iter(orders.iter().map(|order| &order.view)))
}

fn printed_supply(pending: &PendingView<'_>, invoice: &InvoiceSheet) -> Result<Option<PrintedSupply>> {
    let Some(supply) = invoice.billed.as_ref().and_then(|billed| billed.supply.as_ref()) else {
        return Ok(None);
    };
    Ok(Some(PrintedSupply {
        // An unknown treatment is passed as `Taxed`, which prints no statement unless VAT is charged.
        treatment: supply.is_unknown.map_or(supply.treatment, |_| VatTreatment::Taxed),
        note: supply.note.clone(),
        days: Vec::from_iter(supply_days(pending, invoice)?.days),
    }))
}

fn issue_of(sheet: &InvoiceSheet) -> Result<(Hash, Time)> {
    let record = sheet.record.parse().map_err(|_| ErrorCode::BadRecord)?;
    let issued = sheet.made.parse().map_err(|_| ErrorCode::BadRecord)?;
    Ok((record, issued))
}

/// The orders of an invoice as they were at a record, or as they are.
fn orders_of(pending: &PendingView<'_>, sheet: &InvoiceSheet, at: Option<&Hash>) -> Result<Vec<OrderHistory>> {
    let mut orders = Vec::new();
    for order in sheet.orders() {
        let order = OrderHistory::read(pending, order)?;
        orders.push(match at {
            Some(record) => order.at_record(pending, record)?,
            None => order,
        });
    }
    Ok(orders)
}

fn terms(
    pending: &PendingView<'_>,
    sheet: &InvoiceSheet,
    orders: &[OrderHistory],
    issued: Option<Time>,
) -> Result<Consignment> {
    let orders = orders
        .iter()
        .map(|order| order.sheet(pending))
        .collect::<Result<Vec<_>>>()?;
    if let Some(terms) = terms_of_all(pending, &orders, issued)? {
        return Ok(terms);
    }
    let seller = parse_party(&sheet.seller).ok_or(ErrorCode::BadRecord)?;
    Ok(Consignment {
        seller: letterhead(pending.workspace, &seller, issued)?,
        buyer: letterhead(pending.workspace, &sheet.buyer, issued)?,
        sides: Some([seller, sheet.buyer.clone()]),
        ..Consignment::default()
    })
}

/// The parties of an invoice and the terms of its orders as they are now, without goods or amounts.
pub(crate) fn terms_of_invoice(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Consignment> {
    terms(pending, sheet, &orders_of(pending, sheet, None)?, None)
}

fn label(key: &str) -> LocalText {
    in_each_language(|language| translate(language, key, &[]))
}

fn lump_sum(Money { amount, currency }: Money) -> Charges {
    Charges {
        currency,
        total: amount,
        payable: amount,
        ..Charges::default()
    }
}

/// Shows the VAT that the invoice states. If VAT is added, any difference from the calculation is shown as rounding.
fn state_taxes(charges: &mut Charges, stated: &[TaxGroup]) {
    if charges.added_taxes.is_empty() {
        charges.included_taxes = stated.to_vec();
    } else {
        let sum = |groups: &[TaxGroup]| groups.iter().map(|group| group.tax).fold(0, i64::saturating_add);
        charges.rounding = Some(sum(&charges.added_taxes) - sum(stated)).filter(|rounding| *rounding != 0);
        charges.added_taxes = stated.to_vec();
    }
}

/// Whether the invoice printed the sum of its parts' rounded VAT instead of the exact VAT, as those without
/// `stated_taxes` do. Its credit note must take back that same sum.
fn states_rounded_taxes(billed: &Billed) -> bool {
    let calculation = billed.calculation();
    billed.stated_taxes.is_none() && calculation.exact_taxes() != calculation.taxes
}

/// Adds the lines and amounts of an invoice or credit note to its terms.
fn with_billed(pending: &PendingView<'_>, terms: Consignment, billed: &Billed, issued: Time) -> Result<Consignment> {
    let (mut lines, mut charges) = goods::priced(pending, &billed.calculation(), Some(issued))?;
    if terms.orders.len() > 1 {
        let parts = billed.parts();
        let orders = parts
            .iter()
            .flat_map(|part| std::iter::repeat_n(&part.order, part.calculation.lines.len()));
        for (line, order) in lines.iter_mut().zip(orders) {
            line.terms.order = order.as_deref().map(subject_number).transpose()?;
        }
    }
    if let Some(stated) = &billed.stated_taxes {
        state_taxes(&mut charges, stated);
    }
    // The lines that credit a difference in price come last in each part.
    let new_prices = billed.parts.iter().flat_map(|part| {
        let goods = part.calculation.lines.len().saturating_sub(part.new_prices.len());
        std::iter::repeat_n(None, goods).chain(part.new_prices.iter().map(|reduced| Some(reduced.agreed_price())))
    });
    for (line, price) in lines.iter_mut().zip(new_prices) {
        line.terms.new_price = price;
    }
    charges.included_taxes.extend(billed.adjustment_taxes());
    let deposit = (billed.deposit != 0).then(|| (label("paper.less-deposit"), billed.deposit));
    Ok(Consignment {
        lines,
        charges: Some(Charges {
            currency: billed.currency.clone(),
            // An opening invoice is only an amount.
            adjustment: if billed.opening { 0 } else { billed.adjustment },
            deducted: billed.deducted(),
            reason: billed.reason.clone(),
            total: billed.total(),
            deductions: Vec::from_iter(deposit),
            payable: billed.payable(),
            ..charges
        }),
        replaces: billed.replaces.clone(),
        ..terms
    })
}

/// An invoice that names only an amount lists the goods of its whole order.
fn of_amount(
    pending: &PendingView<'_>,
    order: &OrderHistory,
    sheet: &InvoiceSheet,
    issued: Time,
) -> Result<Consignment> {
    let mut consignment = of_order(pending, order, Some(issued))?;
    // The order's payment schedule and note are not printed on its invoice.
    consignment.schedule.clear();
    for (_, fields) in &mut consignment.sources {
        fields.retain(|field| !PRINTED_NOTE_FIELDS.contains(field));
    }
    let amount = invoiced_amount(pending, Some(&order.view), sheet)?;
    match (&mut consignment.charges, amount) {
        (Some(charges), Some(amount)) if charges.currency == amount.currency => {
            let deductions = contract_deductions(pending.workspace, &order.view, charges.total, issued)?;
            let sum: i64 = deductions.iter().map(|(_, amount)| amount).sum();
            // The deductions are shown only if they explain the invoiced amount exactly.
            if charges.total - sum == amount.amount {
                charges.deductions = deductions;
            }
            charges.payable = amount.amount;
        }
        // The order's prices are unknown or in another currency, or the amount is unknown: lines get no amounts.
        (charges, amount) => {
            *charges = amount.map(lump_sum);
            consignment.lines.iter_mut().for_each(|line| line.amount = None);
        }
    }
    Ok(consignment)
}

/// A lender cannot read the amount on the invoice and takes it from the seller's financing request.
fn invoiced_amount(
    pending: &PendingView<'_>,
    order: Option<&OrderView>,
    sheet: &InvoiceSheet,
) -> Result<Option<Money>> {
    if let Some(balance) = &sheet.balance {
        return Ok(Some(Money {
            amount: balance.amount,
            currency: balance.currency.clone(),
        }));
    }
    let invoice = order
        .into_iter()
        .flat_map(|order| &order.invoices)
        .find(|invoice| invoice.subject == sheet.subject);
    let Some(finance) = invoice.and_then(|invoice| invoice.pledged.as_ref()) else {
        return Ok(None);
    };
    match timeline::history(pending.workspace, finance)?.first() {
        Some(request) => read_private_field(pending.workspace, &request.stored.record.id(), AMOUNT_FIELD),
        None => Ok(None),
    }
}

/// The buyer's deposits and the seller's penalties that were settled under the order's contract.
fn contract_deductions(
    workspace: &Workspace,
    order: &OrderView,
    total: i64,
    issued: Time,
) -> Result<Vec<(LocalText, i64)>> {
    let Some(contract) = &order.contract else {
        return Ok(Vec::new());
    };
    let Some(View::Contract(view)) = views::confirmed_view(workspace, contract)? else {
        return Ok(Vec::new());
    };
    let history = timeline::history(workspace, contract)?;
    // A deposit paid after the invoice may be the payment of that invoice.
    let came_later = |index: usize| {
        let of_clause = |record: &&DecodedRecord| matches!(&record.payload, Payload::ObligationMet(met) if usize::from(met.clause) == index);
        let met = history.iter().find(of_clause);
        met.is_some_and(|record| record.stored.time > issued)
    };
    let met = view.clauses.into_iter().enumerate().filter(|(index, clause)| {
        // A clause that falls due at a time is a deposit, and any other a penalty. `met` is the share that was paid.
        let is_deposit = matches!(clause.clause.when, Condition::Due { .. });
        let is_buyers = clause.clause.debtor() == Side::Buyer;
        let counts = if is_deposit {
            is_buyers && !came_later(*index)
        } else {
            !is_buyers
        };
        clause.met > Bps(0) && counts
    });
    Ok(met.map(|(_, clause)| (clause.title, clause.met.of(total))).collect())
}

/// Gives the lines of an invoice that names none of its order's shipments the origins of the goods in all of them.
fn add_origins(workspace: &Workspace, consignment: &mut Consignment, shipments: &BTreeSet<&Subject>) -> Result<()> {
    let mut origins = BTreeMap::<_, BTreeSet<String>>::new();
    for shipment in shipments {
        for packed in packing_list(workspace, shipment)?.lines {
            origins.entry(packed.product).or_default().extend(packed.origins);
        }
    }
    for line in &mut consignment.lines {
        if let Some(origins) = origins.get(&line.product).filter(|origins| !origins.is_empty()) {
            line.origins = origins.iter().cloned().collect();
        }
    }
    Ok(())
}
