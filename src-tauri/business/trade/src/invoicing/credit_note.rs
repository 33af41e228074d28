//! Makes a credit note on an invoice, for some of its lines and fees or for an amount, with their discounts and VAT.
//!
//! A credit first reduces what the invoice asks to be paid for an order. Any more frees the deposit that was set off.
//! For example, on an invoice of 100 with a deposit of 30, a credit of 80 clears the payable 70 and frees 10 of the
//! deposit. A note has one *part* for each order of the invoice, and quantities are in millionths.

use super::lines::{Whole, assign, fee_key};
use super::numbers;
use super::prepared::{Prepared, line_error};
use super::reductions::{Creditable, check_prices};
use super::replaced::Replaced;
use crate::billing::billed::add_goods;
use crate::billing::query::book::calculations;
use crate::billing::query::invoice::{CREDITED_FIELD, read_invoice};
use crate::billing::query::returned::lines_to_credit;
use crate::billing::types::{
    Billed, BilledPart, BillingDraft, BillingFee, BillingInput, BillingQuantity, InvoiceBalance, InvoiceSheet,
};
use crate::billing::{billed_fields, check_amount, check_text, day_or_today, settlement};
use crate::pricing::arithmetic::pro_rata;
use crate::pricing::{Part, TaxGroup, apportion};
use base::error::{ErrorCode, Result, UserError};
use formats::currencies::money_text;
use ledger::Subject;
use systems::Payload;
use systems::marketplace::records::Credited;
use systems::marketplace::view::InvoiceStatus;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

impl Creditable {
    /// One for each order of the invoice. An invoice without lines counts as a single amount.
    fn all_of(sheet: &InvoiceSheet, balance: &InvoiceBalance) -> Vec<Self> {
        let amount_only = Billed {
            currency: balance.currency.clone(),
            adjustment: balance.total,
            ..Billed::default()
        };
        let parts = sheet.billed.as_ref().unwrap_or(&amount_only).parts().into_owned();
        let creditable = parts.into_iter().map(|billed| {
            let order = sheet.order_of(&billed).to_owned();
            let earlier_notes = sheet
                .credit_notes
                .iter()
                .filter_map(|note| Some((1, note.credited.part_named(&order)?)))
                .collect();
            Self {
                order,
                billed,
                earlier_notes,
            }
        });
        creditable.collect()
    }

    fn whole(&self) -> Whole<'_> {
        let calculation = &self.billed.calculation;
        Whole {
            order: &self.order,
            calculation,
            covered: calculation.covered(&calculations(&self.earlier_notes)),
        }
    }

    /// The invoice's `sum`, such as its total, less the same sum of the earlier credit notes.
    fn left(&self, sum: impl Fn(&BilledPart) -> i64) -> i64 {
        sum(&self.billed) - self.earlier_notes.iter().map(|(_, part)| sum(part)).sum::<i64>()
    }

    fn fees_left(&self) -> Vec<i64> {
        let left = self.billed.calculation.fees_left(&calculations(&self.earlier_notes));
        left.into_iter().map(|left| left.max(0)).collect()
    }

    fn quantities_left(&self) -> Vec<i64> {
        let whole = self.whole();
        (0..whole.covered.len()).map(|at| whole.left(at)).collect()
    }

    /// The note's part for these quantities and fees, at the invoice's prices.
    fn credit(&self, quantities: &[i64], fees: &[i64]) -> Result<BilledPart> {
        let fees: Vec<Option<i64>> = fees.iter().copied().map(Some).collect();
        let calculation = self.billed.calculation.part(Part {
            quantities,
            earlier: &calculations(&self.earlier_notes),
            is_last: false,
            fees: &fees,
        })?;
        let mut part = BilledPart {
            order: self.billed.order.clone(),
            calculation,
            ..BilledPart::default()
        };
        // The credited goods are assigned to the invoice's shipments, up to what earlier notes have left of each.
        let room = self.billed.shipments.iter().map(|share| {
            let mut left = self.billed.goods_in(&share.shipment);
            add_goods(
                &mut left,
                -1,
                self.earlier_notes
                    .iter()
                    .flat_map(|(_, note)| note.goods_in(&share.shipment)),
            );
            (share.shipment.clone(), left)
        });
        part.fill_shipments(room.collect());
        Ok(part)
    }

    /// Lists the invoice's lines in the draft, with a problem for each line that is credited beyond what is left.
    fn list_lines(
        &self,
        workspace: &Workspace,
        quantities: &[i64],
        note: &BilledPart,
        draft: &mut BillingDraft,
    ) -> Result<()> {
        let whole = self.whole();
        let offset = draft.lines.len();
        draft.list(workspace, &whole, &note.calculation)?;
        for (at, (line, quantity)) in draft.lines.iter_mut().skip(offset).zip(quantities).enumerate() {
            let price = self.price_of(&line.billed);
            let reduced = (price != line.billed.agreed_price()).then_some(price);
            line.reduced_price = reduced.map(|price| line.billed.stock_price(price));
            line.reduced_selling_price = reduced.filter(|_| line.billed.selling_unit.is_some());
            if *quantity > whole.left(at) {
                let error = line_error(
                    ErrorCode::BillingCreditTooMuch,
                    offset + at,
                    whole.left(at),
                    line.whole.unit,
                );
                draft.problems.push(error);
            }
        }
        Ok(())
    }

    /// Adds a lump sum to the note's part. Its VAT is in the same proportion as in all that stays uncredited. Then sets
    /// the deposit that the part frees: whatever it credits beyond the payable amount.
    fn add_lump_sum(&self, part: &mut BilledPart, amount: i64) {
        let available = self.left(BilledPart::total);
        let mut taxes = Vec::new();
        let rest = available - part.total();
        for rate in self.billed.calculation.taxes.iter().map(|group| group.rate) {
            let share = |member: fn(&TaxGroup) -> i64| {
                let sum = |part: &BilledPart| -> i64 {
                    let groups = part.calculation.taxes.iter().chain(&part.adjustment_taxes);
                    groups.filter(|group| group.rate == rate).map(member).sum()
                };
                let left = self.left(sum) - sum(part);
                // The last credit takes all that is left, so that no rounding remains.
                if amount == rest {
                    left
                } else {
                    pro_rata(left, amount, rest)
                }
            };
            let gross = share(|group| group.net + group.tax);
            let tax = share(|group| group.tax);
            if amount != 0 && gross != 0 {
                let net = gross - tax;
                taxes.push(TaxGroup { rate, net, tax });
            }
        }
        part.add_adjustment(amount, &taxes);
        part.deposit = (part.total().min(available) - self.left(|part| part.total() - part.deposit)).max(0);
    }
}

fn too_much(field: &str, most: i64, currency: &str) -> UserError {
    ErrorCode::BillingCreditTooMuch
        .at(field)
        .with("expected", money_text(most, currency))
}

/// What is to be credited of each fee of each order. The input's `freight` is spread over the transport fees
/// that have no entry of their own, filling one after the other.
fn entered_fees(
    orders: &[Creditable],
    input: &BillingInput,
    currency: &str,
    draft: &mut BillingDraft,
) -> Result<Vec<Vec<i64>>> {
    let mut unmatched: Vec<(usize, &BillingFee)> = input.fees.iter().flatten().enumerate().collect();
    let freight = check_amount(input.freight, "freight")?.unwrap_or_default();
    let mut all = Vec::new();
    let mut freight_left = freight;
    for order in orders {
        let mut amounts = Vec::new();
        for (fee, left) in order.billed.calculation.fees.iter().zip(order.fees_left()) {
            let key = Some(fee_key(&order.order, fee));
            if let Some(at) = unmatched.iter().position(|(_, entry)| entry.key == key) {
                let (index, entry) = unmatched.remove(at);
                if entry.amount > left {
                    draft.problems.push(too_much(&format!("fees.{index}"), left, currency));
                }
                amounts.push(entry.amount);
            } else {
                let taken = if fee.kind.is_transport() {
                    left.min(freight_left)
                } else {
                    0
                };
                freight_left -= taken;
                amounts.push(taken);
            }
        }
        all.push(amounts);
    }
    if freight_left > 0 {
        draft
            .problems
            .push(too_much("freight", freight - freight_left, currency));
    }
    match unmatched.first() {
        Some((index, entry)) => Err(ErrorCode::BillingLine
            .at(&format!("fees.{index}"))
            .with("value", money_text(entry.amount, currency))),
        None => Ok(all),
    }
}

/// Fills in what the note credits. Without lines, prices, fees or an amount it cancels all that is left.
fn fill_credit(
    workspace: &Workspace,
    orders: &[Creditable],
    input: &BillingInput,
    currency: &str,
    draft: &mut BillingDraft,
) -> Result<()> {
    let cancels = input.lines.is_none()
        && input.new_prices.is_none()
        && input.fees.is_none()
        && input.freight.is_none()
        && input.reduction.is_none();
    let new_prices = input.new_prices.as_deref().unwrap_or_default();
    check_prices(orders, new_prices)?;
    let amount = check_amount(input.reduction, "reduction")?.unwrap_or_default();
    let wholes: Vec<Whole<'_>> = orders.iter().map(Creditable::whole).collect();
    let lines = assign(input.lines.as_deref().unwrap_or_default(), &wholes)?;
    let entered = lines
        .into_iter()
        .map(|lines| lines.quantities)
        .zip(entered_fees(orders, input, currency, draft)?);
    let mut parts = Vec::new();
    // For each order, what stays uncredited after the goods and fees.
    let mut rests = Vec::new();
    let mut takes_rest = Vec::new();
    for (order, entered) in orders.iter().zip(entered) {
        let all_left = (order.quantities_left(), order.fees_left());
        let (quantities, fees) = if cancels { &all_left } else { &entered };
        let mut part = order.credit(quantities, fees)?;
        order.list_lines(workspace, quantities, &part, draft)?;
        order.apply_prices(&mut part, new_prices)?;
        // With the last goods, all earlier reductions are taken back anyway.
        let is_last = cancels || (entered == all_left && part.total() > 0 && amount == 0);
        // A lump sum that was granted earlier has credited a share of these goods already. That share is deducted,
        // unless the seller lets the customer keep it.
        let (share, taxes) = order.share_of_reductions(&part)?;
        if share > 0 && !is_last {
            *draft.deductible.get_or_insert(0) += share;
        }
        if share > 0 && input.keeps_reductions != Some(true) {
            part.subtract_adjustment(share, &taxes);
            part.deducted = Some(share);
        }
        draft.available += order.left(BilledPart::total);
        rests.push(order.left(BilledPart::total) - part.total());
        takes_rest.push(is_last);
        parts.push(part);
    }
    for (at, share) in apportion(amount, &rests).into_iter().enumerate() {
        orders[at].add_lump_sum(&mut parts[at], if takes_rest[at] { rests[at] } else { share });
    }
    // A note that credits nothing keeps its parts, so that the form still gets a draft.
    if !parts.iter().all(BilledPart::is_empty) {
        parts.retain(|part| !part.is_empty());
    }
    draft.billed = Billed::of_parts(parts).ok_or_else(|| ErrorCode::BillingAmount.at("total"))?;
    draft.billed.is_final = input.is_final == Some(true);
    draft.billed.keeps_discount = input.keeps_discount == Some(true);
    draft.total = draft.billed.total();
    if draft.total > draft.available || draft.available <= 0 {
        draft.problems.push(too_much("total", draft.available, currency));
    } else if draft.total <= 0 {
        draft.problems.push(ErrorCode::BillingEmpty.into());
    }
    Ok(())
}

/// Fills in what the input leaves out from the credit note that it replaces.
fn fill_from_replaced(workspace: &Workspace, mut input: BillingInput, replaced: &Replaced) -> Result<BillingInput> {
    if let Some(former) = &replaced.billed {
        input.day.get_or_insert_with(|| former.day.clone());
        input.reason.get_or_insert_with(|| former.reason.clone());
        input.is_final.get_or_insert(former.is_final);
        input.keeps_discount.get_or_insert(former.keeps_discount);
        input.keeps_reductions.get_or_insert(former.deducted() == 0);
    }
    // The user asks for new proposals, so no lines or amounts are carried over.
    if input.afresh == Some(true) {
        return Ok(input);
    }
    let former = replaced
        .billed
        .as_ref()
        .ok_or_else(|| ErrorCode::BillingNoPrices.with("value", &replaced.number))?;
    let sheet = replaced.sheet(workspace)?;
    let mut lines = Vec::new();
    let mut fees = Vec::new();
    let mut new_prices = Vec::new();
    for part in former.parts().iter() {
        let order = sheet.order_of(part);
        new_prices.extend(part.entered_prices(order));
        lines.extend(
            part.calculation
                .lines
                .iter()
                .map(|line| BillingQuantity::of(order, line)),
        );
        let kept = part
            .calculation
            .fees
            .iter()
            .filter(|fee| input.freight.is_none() || !fee.kind.is_transport());
        fees.extend(kept.map(|fee| BillingFee::of(order, fee)));
    }
    input.lines.get_or_insert(lines);
    input.fees.get_or_insert(fees);
    input.new_prices.get_or_insert(new_prices);
    let amount = former.as_stated().adjustment + former.deducted();
    input.reduction.get_or_insert(amount.max(0));
    Ok(input)
}

/// The input with what the replaced note or the returned goods add to it.
fn completed_input(
    pending: &PendingView<'_>,
    sheet: &InvoiceSheet,
    mut input: BillingInput,
    replaced: Option<&Replaced>,
) -> Result<BillingInput> {
    if let Some(replaced) = replaced {
        return fill_from_replaced(pending.workspace, input, replaced);
    }
    if input.returned == Some(true) {
        input.lines = Some(lines_to_credit(pending, sheet)?);
    }
    Ok(input)
}

/// A credit note has the prices, discounts and VAT of its invoice.
fn require_no_prices(input: &BillingInput) -> Result<()> {
    let mut fields = vec![
        ("discount".to_owned(), input.discount.is_some()),
        ("vat".to_owned(), input.vat.is_some()),
    ];
    for (at, line) in input.lines.iter().flatten().enumerate() {
        fields.push((format!("lines.{at}.price"), line.price.is_some()));
        fields.push((format!("lines.{at}.discount"), line.discount.is_some()));
    }
    let stated = fields.into_iter().find(|(_, is_stated)| *is_stated);
    stated.map_or(Ok(()), |(field, _)| Err(ErrorCode::BillingCreditRepriced.at(&field)))
}

/// The questions that only the seller can answer for a new note: are the credited goods to be invoiced again, and
/// was a waived amount a cash discount? Returned goods and a cancelled invoice can always be invoiced again, so nothing
/// is asked about them. For chosen goods or fees, and for a waiver, either answer is common.
fn open_questions(input: &BillingInput, draft: &BillingDraft) -> Vec<UserError> {
    let has_chosen_goods = input.returned != Some(true) && input.lines.as_ref().is_some_and(|lines| !lines.is_empty());
    let is_chosen = has_chosen_goods || input.fees.is_some() || input.freight.is_some();
    let has_order = draft.lines.iter().any(|line| !line.order.is_empty());
    let frees_goods = has_order && (!draft.billed.lines.is_empty() || draft.billed.freight > 0);
    let mut questions = Vec::new();
    if is_chosen && frees_goods && input.is_final.is_none() {
        questions.push(ErrorCode::BillingFinalityNeeded.at("is_final"));
    }
    if draft.waived.is_some() && input.keeps_discount.is_none() {
        questions.push(ErrorCode::BillingWaiverUnexplained.at("keeps_discount"));
    }
    questions
}

/// The credit note on an invoice.
pub(super) fn prepare(
    workspace: &Workspace,
    invoice: &Subject,
    input: &BillingInput,
    replaced: Option<&Replaced>,
) -> Result<Prepared> {
    require_no_prices(input)?;
    let pending = workspace.pending();
    let sheet = read_invoice(&pending, invoice)?;
    crate::billing::vat::check_input(input, false)?;
    if invoice.owner() != Some(workspace.party()) {
        return Err(ErrorCode::BillingNotSeller.with("value", &sheet.number));
    } else if sheet.void {
        return Err(UserError::relayed("marketplace.invoice-void"));
    }
    let input = &completed_input(&pending, &sheet, input.clone(), replaced)?;
    let no_amount = || ErrorCode::BillingNoPrices.with("value", &sheet.number);
    let balance = sheet.balance.as_ref().ok_or_else(no_amount)?;
    let mut draft = BillingDraft::new(
        names::row(workspace, invoice)?,
        names::display_name(workspace, &sheet.buyer)?,
    );
    fill_credit(
        workspace,
        &Creditable::all_of(&sheet, balance),
        input,
        &balance.currency,
        &mut draft,
    )?;
    // A partial credit on an invoice with a waived amount raises a question; see `open_questions`.
    draft.waived = (balance.written_off > 0 && draft.total < draft.available).then_some(balance.written_off);
    let billed = &mut draft.billed;
    billed.reason = check_text(input.reason.as_deref().unwrap_or_default(), 0, 200, "reason")?;
    billed.replaces = replaced.map(|replaced| replaced.number.clone());
    billed.day = day_or_today(workspace, input.day.as_deref())?.to_string();
    // An invoice that a wrong clock dated ahead can be credited today.
    if billed.day < sheet.day && billed.day < day_or_today(workspace, None)?.to_string() {
        draft
            .problems
            .push(ErrorCode::BillingEarlyDay.at("day").with("expected", &sheet.day));
    }
    draft.earlier = sheet.credit_notes.iter().map(|note| note.number.clone()).collect();
    numbers::number_credit_note(workspace, &sheet, input, replaced, &mut draft)?;
    if replaced.is_none() {
        let questions = open_questions(input, &draft);
        draft.problems.extend(questions);
    }
    let record = Credited {
        invoice: invoice.clone(),
        number: draft.number.clone(),
    };
    let mut changes: Vec<Change> = vec![(Payload::Credited(record), billed_fields(CREDITED_FIELD, &draft.billed))];
    // Validators see no amounts, so a further record settles the invoice. On a pledged one only the lender may sign it.
    let leaves_nothing_to_pay = draft.billed.payable() >= balance.open;
    if sheet.standing != InvoiceStatus::Settled && sheet.lender.is_none() && leaves_nothing_to_pay {
        changes.push(settlement(workspace, invoice, &sheet.payments)?);
    }
    Ok((draft, changes))
}
