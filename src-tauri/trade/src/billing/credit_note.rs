//! Makes a credit note on an invoice, for some of its lines and freight or for an amount.
//!
//! It first reduces what the invoice asks to be paid. Beyond that it frees the deposit that the invoice set off.

use super::query::invoice::{CREDITED_FIELD, read_invoice};
use super::query::pro_rata;
use super::types::{BillableLine, Billed, BilledLine, BillingDraft, BillingInput, InvoiceBalance, InvoiceSheet};
use super::{
    Prepared, billed_fields, check_amount, check_text, day_or_today, entered_quantities, line_error, money_text,
    settlement,
};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::Payload;
use systems::marketplace::records::Credited;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::Quantity;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

/// A line of the invoice with the millionths and the amount that are not credited yet.
struct Left<'a> {
    line: &'a BilledLine,
    quantity: i64,
    amount: i64,
}

fn left_of(sheet: &InvoiceSheet) -> Vec<Left<'_>> {
    let mut credited: BTreeMap<&str, (i64, i64)> = BTreeMap::new();
    for line in sheet.credit_notes.iter().flat_map(|note| &note.credited.lines) {
        let (quantity, amount) = credited.entry(&line.product).or_default();
        *quantity = quantity.saturating_add(line.quantity.millionths().unwrap_or_default());
        *amount += line.amount;
    }
    let lines = sheet.billed.iter().flat_map(|billed| &billed.lines);
    let left = lines.map(|line| {
        let (quantity, amount) = credited.get(line.product.as_str()).copied().unwrap_or_default();
        Left {
            line,
            quantity: (line.quantity.millionths().unwrap_or_default() - quantity).max(0),
            amount: (line.amount - amount).max(0),
        }
    });
    left.collect()
}

fn credited_line(left: &Left<'_>, quantity: i64) -> BilledLine {
    let whole = left.line.quantity.millionths().unwrap_or_default();
    BilledLine {
        quantity: Quantity::from_millionths(quantity, left.line.quantity.unit),
        amount: match quantity >= left.quantity {
            true => left.amount,
            false => pro_rata(left.line.amount, quantity, whole).min(left.amount),
        },
        ..left.line.clone()
    }
}

/// What the note credits, the most that it could, and its problems. Without lines, freight or an amount it cancels all
/// that is left.
fn credit(
    sheet: &InvoiceSheet,
    balance: &InvoiceBalance,
    input: &BillingInput,
) -> Result<(Billed, i64, Vec<UserError>)> {
    let (left, earlier) = (left_of(sheet), || sheet.credit_notes.iter().map(|note| &note.credited));
    let available = balance.total - earlier().map(Billed::total).sum::<i64>();
    let freight_left = sheet.billed.as_ref().map_or(0, |billed| billed.freight);
    let freight_left = (freight_left - earlier().map(|note| note.freight).sum::<i64>()).max(0);
    let cancels = input.lines.is_none() && input.freight.is_none() && input.reduction.is_none();
    let units = left
        .iter()
        .map(|one| (one.line.product.as_str(), one.line.quantity.unit));
    let quantities = match cancels {
        true => left.iter().map(|one| one.quantity).collect(),
        false => entered_quantities(input.lines.as_deref().unwrap_or_default(), &units.collect::<Vec<_>>())?,
    };
    let chosen = || left.iter().zip(quantities.iter().copied());
    let lines = chosen().filter(|(_, quantity)| *quantity > 0);
    let mut billed = Billed {
        currency: balance.currency.clone(),
        shipment: sheet.billed.as_ref().and_then(|billed| billed.shipment.clone()),
        lines: lines.map(|(left, quantity)| credited_line(left, quantity)).collect(),
        freight: check_amount(input.freight, "freight")?.unwrap_or(if cancels { freight_left } else { 0 }),
        adjustment: check_amount(input.reduction, "reduction")?.unwrap_or_default(),
        reason: check_text(input.reason.as_deref().unwrap_or_default(), 0, 200, "reason")?,
        ..Billed::default()
    };
    let takes_all = billed.freight == freight_left && chosen().all(|(left, quantity)| quantity == left.quantity);
    if cancels || (takes_all && billed.total() > 0 && billed.adjustment == 0) {
        // Earlier reductions are taken back with the goods.
        billed.adjustment = available - billed.total();
    }
    billed.deposit = (billed.total().min(available) - (balance.amount - balance.credited)).max(0);
    let excess = chosen()
        .enumerate()
        .filter(|(_, (left, quantity))| *quantity > left.quantity);
    let code = ErrorCode::BillingCreditTooMuch;
    let excess = excess.map(|(at, (left, _))| line_error(code, at, left.quantity, left.line.quantity.unit));
    let mut problems: Vec<UserError> = excess.collect();
    let too_much = |field, most| code.at(field).with("expected", money_text(most, &balance.currency));
    if billed.freight > freight_left {
        problems.push(too_much("freight", freight_left));
    } else if billed.total() > available || available <= 0 {
        problems.push(too_much("total", available));
    } else if billed.total() <= 0 {
        problems.push(ErrorCode::BillingEmpty.into());
    }
    Ok((billed, available, problems))
}

fn billable_lines(workspace: &Workspace, sheet: &InvoiceSheet) -> Result<Vec<BillableLine>> {
    let billable = |left: &Left<'_>| {
        let (line, row) = (left.line, names::row(workspace, &parse_subject(&left.line.product)?)?);
        let before = line.quantity.millionths().unwrap_or_default() - left.quantity;
        Ok(BillableLine {
            product: line.product.clone(),
            number: row.number,
            name: row.name,
            price: line.price,
            whole: line.quantity.clone(),
            before: Quantity::from_millionths(before, line.quantity.unit),
        })
    };
    left_of(sheet).iter().map(billable).collect()
}

/// The credit note on an invoice.
pub(super) fn prepare(workspace: &Workspace, invoice: &Subject, input: &BillingInput) -> Result<Prepared> {
    let sheet = read_invoice(&PendingView::new(workspace), invoice)?;
    if invoice.owner() != Some(workspace.party()) {
        return Err(ErrorCode::BillingNotSeller.with("value", &sheet.number));
    }
    let no_amount = || ErrorCode::BillingNoPrices.with("value", &sheet.number);
    let balance = sheet.balance.as_ref().ok_or_else(no_amount)?;
    let (mut billed, available, mut problems) = credit(&sheet, balance, input)?;
    billed.day = day_or_today(workspace, input.day.as_deref())?.to_string();
    // An invoice that a wrong clock dated ahead can be credited today.
    if billed.day < sheet.day && billed.day < day_or_today(workspace, None)?.to_string() {
        problems.push(ErrorCode::BillingEarlyDay.at("day").with("expected", &sheet.day));
    }
    let earlier: Vec<String> = sheet.credit_notes.iter().map(|note| note.number.clone()).collect();
    let number = match &input.number {
        Some(number) => check_text(number, 1, 70, "number")?,
        None => format!("{}-C{}", sheet.number, earlier.len() + 1),
    };
    if earlier.contains(&number) {
        problems.push(ErrorCode::BillingNumberTaken.at("number").with("value", &number));
    }
    let record = Credited {
        invoice: invoice.clone(),
        number: number.clone(),
    };
    let mut changes: Vec<Change> = vec![(Payload::Credited(record), billed_fields(CREDITED_FIELD, &billed))];
    if sheet.standing != InvoiceStatus::Settled && sheet.lender.is_none() && billed.payable() >= balance.open {
        changes.push(settlement(workspace, invoice)?);
    }
    let draft = BillingDraft {
        target: names::row(workspace, invoice)?,
        customer: names::display_name(workspace, &sheet.buyer)?,
        sources: Vec::new(),
        source: None,
        number,
        due: None,
        departure: None,
        deposit_open: 0,
        bank: None,
        lines: billable_lines(workspace, &sheet)?,
        total: billed.total(),
        billed,
        available,
        earlier,
        problems,
    };
    Ok((draft, changes))
}
