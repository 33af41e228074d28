//! Builds the consignment of an invoice or a credit note.

use super::order::{OrderHistory, of_order, terms_of};
use super::{goods, letterhead, shipment};
use crate::billing::query::invoice::{AMOUNT_FIELD, BILLED_FIELD, CREDITED_FIELD};
use crate::billing::types::{Billed, CreditNote, InvoiceSheet};
use crate::packing;
use crate::papers::render::consignment::{Charges, Consignment, TradeLine};
use base::convert::{parse_party, parse_subject};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use ledger::{Hash, Time};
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
    let (record, issued, order) = order_at_issue(pending, sheet)?;
    let mut consignment = match &sheet.billed {
        Some(billed) => of_billed(pending, &order, billed, issued)?,
        None => of_amount(pending, &order, sheet, issued)?,
    };
    let named = sheet.billed.as_ref().and_then(|billed| billed.shipment.as_ref());
    match (named, order.view.shipments.as_slice()) {
        (Some(named), _) => shipment::add_shipment(pending, &mut consignment, (named, &order.view), issued)?,
        (None, [only]) => shipment::add_shipment(pending, &mut consignment, (&only.subject, &order.view), issued)?,
        (None, _) => add_origins(workspace, &mut consignment, &order.view)?,
    }
    consignment.invoices = vec![(sheet.number.clone(), sheet.day.parse().unwrap_or_default())];
    consignment.note = printed_note(workspace, &record)?;
    consignment.bank.clone_from(&sheet.bank);
    consignment.credit_notes = sheet.credit_notes.iter().map(|note| note.number.clone()).collect();
    consignment.is_cancelled = sheet.cancelled;
    consignment.is_incomplete = sheet.is_incomplete.is_some() && sheet.balance.is_some();
    if let Some(charges) = consignment.charges.as_mut().filter(|_| sheet.cancelled) {
        (charges.deductions, charges.payable) = (vec![(label("paper.less-cancelled"), sheet.credited_total())], 0);
    }
    let shown = [[AMOUNT_FIELD, BILLED_FIELD], PRINTED_NOTE_FIELDS].concat();
    consignment.sources.push((record, shown));
    let lender = sheet.lender.as_deref().and_then(parse_party);
    if let Some(lender) = lender.filter(|_| sheet.standing != InvoiceStatus::Settled) {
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
    let (_, issued, order) = order_at_issue(pending, invoice)?;
    let record = note.record.parse().map_err(|_| ErrorCode::BadRecord)?;
    let mut consignment = of_billed(pending, &order, &note.credited, issued)?;
    consignment.invoices = vec![(invoice.number.clone(), invoice.day.parse().unwrap_or_default())];
    consignment.sources = vec![(record, vec![AMOUNT_FIELD, CREDITED_FIELD])];
    Ok(consignment)
}

fn order_at_issue(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<(Hash, Time, OrderHistory)> {
    let (Ok(record), Ok(issued)) = (sheet.record.parse::<Hash>(), sheet.made.parse::<Time>()) else {
        return Err(ErrorCode::BadRecord.into());
    };
    let order = OrderHistory::read(pending, &parse_subject(&sheet.order)?)?;
    Ok((record, issued, order.at_record(pending, &record)?))
}

fn label(key: &str) -> LocalText {
    let [en, zh, de] = [Language::En, Language::Zh, Language::De].map(|language| Some(translate(language, key, &[])));
    LocalText { en, zh, de }
}

fn of_billed(pending: &PendingView<'_>, order: &OrderHistory, billed: &Billed, issued: Time) -> Result<Consignment> {
    let mut lines = Vec::with_capacity(billed.lines.len());
    for line in &billed.lines {
        lines.push(TradeLine {
            price: Some(line.price),
            amount: Some(line.amount),
            ..goods::line(pending, &parse_subject(&line.product)?, &line.quantity, Some(issued))?
        });
    }
    let deposit = (billed.deposit != 0).then(|| (label("paper.less-deposit"), billed.deposit));
    Ok(Consignment {
        lines,
        charges: Some(Charges {
            currency: billed.currency.clone(),
            freight: billed.freight,
            adjustment: billed.adjustment,
            reason: billed.reason.clone(),
            total: billed.total(),
            deductions: Vec::from_iter(deposit),
            payable: billed.payable(),
        }),
        ..terms_of(pending, &order.sheet(pending)?, Some(issued))?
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
    consignment.schedule.clear();
    for (_, fields) in &mut consignment.sources {
        fields.retain(|field| !PRINTED_NOTE_FIELDS.contains(field));
    }
    let amount = invoiced_amount(pending, &order.view, sheet)?;
    match (&mut consignment.charges, amount) {
        (Some(charges), Some(amount)) if charges.currency == amount.currency => {
            let deductions = contract_deductions(pending.workspace, &order.view, charges.total, issued)?;
            let sum: i64 = deductions.iter().map(|(_, amount)| amount).sum();
            if charges.total - sum == amount.amount {
                charges.deductions = deductions;
            }
            charges.payable = amount.amount;
        }
        (charges, amount) => {
            *charges = amount.map(|Money { amount, currency }| Charges {
                currency,
                total: amount,
                payable: amount,
                ..Charges::default()
            });
            consignment.lines.iter_mut().for_each(|line| line.amount = None);
        }
    }
    Ok(consignment)
}

/// A lender cannot read the amount on the invoice and takes it from the seller's financing request.
fn invoiced_amount(pending: &PendingView<'_>, order: &OrderView, sheet: &InvoiceSheet) -> Result<Option<Money>> {
    if let Some(balance) = &sheet.balance {
        return Ok(Some(Money {
            amount: balance.amount,
            currency: balance.currency.clone(),
        }));
    }
    let invoice = order.invoices.iter().find(|invoice| invoice.subject == sheet.subject);
    let Some(finance) = invoice.and_then(|invoice| invoice.pledged.as_ref()) else {
        return Ok(None);
    };
    match timeline::history(pending.workspace, &parse_subject(finance)?)?.first() {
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
    let Some(contract) = order.contract.as_deref().map(parse_subject).transpose()? else {
        return Ok(Vec::new());
    };
    let Some(View::Contract(view)) = views::load_view(workspace, &contract)? else {
        return Ok(Vec::new());
    };
    let history = timeline::history(workspace, &contract)?;
    // A deposit paid after the invoice may be the payment of that invoice.
    let came_later = |index: usize| {
        let of_clause = |one: &&DecodedRecord| matches!(&one.payload, Payload::ObligationMet(met) if usize::from(met.clause) == index);
        let met = history.iter().find(of_clause);
        met.is_some_and(|one| one.stored.time > issued)
    };
    let met = view.clauses.into_iter().enumerate().filter(|(index, clause)| {
        let is_deposit = matches!(clause.clause.when, Condition::Due { .. });
        let counts = is_deposit == (clause.clause.debtor() == Side::Buyer) && !(is_deposit && came_later(*index));
        clause.met > Bps(0) && counts
    });
    Ok(met.map(|(_, clause)| (clause.title, clause.met.of(total))).collect())
}

/// Gives the lines of an invoice that names none of its order's shipments the origins of the goods in all of them.
fn add_origins(workspace: &Workspace, consignment: &mut Consignment, order: &OrderView) -> Result<()> {
    let mut origins = std::collections::BTreeMap::<_, std::collections::BTreeSet<String>>::new();
    for tracked in &order.shipments {
        for packed in packing::query::packing_list(workspace, &parse_subject(&tracked.subject)?)?.lines {
            origins.entry(packed.product).or_default().extend(packed.origins);
        }
    }
    for line in &mut consignment.lines {
        if let Some(origins) = origins.remove(&line.product).filter(|origins| !origins.is_empty()) {
            line.origins = Vec::from_iter(origins);
        }
    }
    Ok(())
}
