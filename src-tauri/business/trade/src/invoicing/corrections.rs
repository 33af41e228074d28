//! Takes an invoice's credit notes along when it is corrected, and says what a correction does to both. The notes are
//! voided before the invoice, and issued again on its replacement. The *target* is the record that the user corrects;
//! other documents are voided only along with it.

use super::lines::same_fee;
use super::replaced::Replaced;
use super::{credit_note, repacked};
use crate::accounts::earlier_years;
use crate::billing::query::invoice::read_invoice;
use crate::billing::types::BillingInput;
use crate::billing::{fee_name, set_off};
use crate::dispatches::goods_issue;
use crate::papers::issued::is_issued;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use print::values;
use systems::Payload;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::Money;
use workspace::hooks::effects::effect_message;
use workspace::hooks::traits::CorrectionHooks;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// Corrections of invoices and credit notes.
pub struct InvoiceCorrections;

impl CorrectionHooks for InvoiceCorrections {
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        set_off::reopen_penalty(correction, original)?;
        take_back_later_notes(correction, original)?;
        let Some(document) = Replaced::of(original).filter(|document| document.invoiced.is_some()) else {
            return Ok(());
        };
        let pending = correction.after().pending();
        // A pledged invoice secures a loan, so the seller cannot take it back.
        if read_invoice(&pending, &document.invoice)?.lender.is_some() {
            return Err(UserError::relayed("marketplace.invoice-pledged"));
        }
        set_off::require_confirmed(&pending, &document.invoice)?;
        for decoded in pending.history(&document.invoice)?.iter().rev() {
            if matches!(decoded.payload, Payload::Credited(_)) {
                correction.take_back(&decoded.stored.record.id())?;
            }
        }
        Ok(())
    }

    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        repacked::replace_invoices(correction)?;
        let voided = correction.voided.iter().rev().filter_map(Replaced::of);
        let (invoices, notes): (Vec<Replaced>, Vec<Replaced>) =
            voided.partition(|document| document.invoiced.is_some());
        let corrects_a_note = notes.iter().any(|note| correction.target == Some(note.record));
        // A credit note that was voided only along with the corrected document is issued again.
        for note in &notes {
            let invoice = invoices.iter().find(|invoice| invoice.invoice == note.invoice);
            if let Some(replacement) = invoice.and_then(|invoice| replacement_of(correction, invoice)) {
                credit_again(correction, note, &replacement.invoice)?;
            } else if corrects_a_note && correction.target != Some(note.record) {
                credit_again(correction, note, &note.invoice)?;
            }
        }
        Ok(())
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        let mut effects = Vec::new();
        for document in correction.voided.iter().rev().filter_map(Replaced::of) {
            effects.extend(explain(
                correction.after(),
                &document,
                replacement_of(correction, &document),
            )?);
        }
        // A plan that voids nothing and has no target is new business, and corrects no earlier year.
        if !correction.voided.is_empty() || correction.target.is_some() {
            effects.extend(earlier_years::effects(correction)?);
        }
        Ok(effects)
    }
}

/// When a credit note is corrected, voids the later notes whose amounts were calculated from it.
fn take_back_later_notes(correction: &mut Plan, original: &Step) -> Result<()> {
    let is_target = |note: &Replaced| note.invoiced.is_none() && correction.target == Some(note.record);
    let Some(note) = Replaced::of(original).filter(is_target) else {
        return Ok(());
    };
    let Some(credited) = &note.billed else { return Ok(()) };
    let has_amount = credited.as_stated().adjustment + credited.deducted() > 0;
    let record = note.record.to_string();
    let sheet = read_invoice(&correction.after().pending(), &note.invoice)?;
    for later in sheet
        .credit_notes
        .iter()
        .rev()
        .take_while(|later| later.record != record)
    {
        let later_has_prices = later.credited.parts.iter().any(|part| part.stated.is_some());
        let uses_its_prices = credited.changes_prices() && later_has_prices;
        // A change of price applies to the goods that earlier notes have not credited.
        let uses_its_quantities = !credited.lines.is_empty() && later.credited.changes_prices();
        let deducts_its_amount = has_amount && later.credited.deducted() > 0;
        if uses_its_prices || uses_its_quantities || deducts_its_amount {
            let id = later.record.parse::<ledger::Hash>().map_err(|_| ErrorCode::BadRecord)?;
            correction.take_back(&id)?;
        }
    }
    Ok(())
}

/// The invoice or credit note that the correction issues in place of a voided one.
fn replacement_of(correction: &Plan, void: &Replaced) -> Option<Replaced> {
    let is_target = correction.is_replaced && correction.target == Some(void.record);
    correction.added.iter().filter_map(Replaced::of).find(|added| {
        let replaces = added.billed.as_ref().and_then(|billed| billed.replaces.as_ref());
        added.invoiced.is_some() == void.invoiced.is_some() && (is_target || replaces == Some(&void.number))
    })
}

/// Issues a credit note again, at the present prices of an invoice.
fn credit_again(correction: &mut Plan, note: &Replaced, invoice: &Subject) -> Result<()> {
    let currency = note.billed.as_ref().map(|billed| &billed.currency);
    let prepared = credit_note::prepare(correction.after(), invoice, &BillingInput::default(), Some(note));
    match prepared {
        Ok((draft, changes)) if draft.problems.is_empty() && currency == Some(&draft.billed.currency) => {
            correction.add(changes).map(drop)
        }
        // An error without a field is not about the note's contents. Any other outcome means that the note does not fit
        // the invoice, and the user must deal with it first.
        Err(error) if error.field.is_none() => Err(error),
        _ => {
            let error = ErrorCode::BillingCreditInTheWay.with("value", &note.number);
            Err(Step::read(correction.after(), &note.record)?.in_the_way(correction.after(), error)?)
        }
    }
}

fn total_of(document: &Replaced) -> Option<LocalText> {
    let billed = document.billed.as_ref()?;
    Some(values::money(&Money {
        amount: billed.total(),
        currency: billed.currency.clone(),
    }))
}

/// Names the fees and the deposit that change with an invoice, and the orders whose prices do not.
fn explain_amounts(void: &Replaced, replacement: &Replaced) -> Vec<SigningEffect> {
    let (Some(old), Some(new)) = (&void.billed, &replacement.billed) else {
        return Vec::new();
    };
    let money = |amount: i64, currency: &str| {
        values::money(&Money {
            amount,
            currency: currency.to_owned(),
        })
    };
    let change = |code: &str, before: i64, after: i64| {
        effect_message(
            code,
            [
                ("before", money(before, &old.currency)),
                ("after", money(after, &new.currency)),
            ],
        )
    };
    let mut effects = Vec::new();
    for order in replacement.orders() {
        let (Some(was), Some(part)) = (void.part_of(order), replacement.part_of(order)) else {
            continue;
        };
        let before = &was.calculation.fees;
        let after = &part.calculation.fees;
        let added = after.iter().filter(|fee| same_fee(before, fee).is_none());
        for fee in before.iter().chain(added) {
            let from = same_fee(before, fee).map_or(0, |same| same.amount);
            let to = same_fee(after, fee).map_or(0, |same| same.amount);
            if from != to {
                let mut effect = change("consequence.billing-fee-changes", from, to);
                effect.names.insert("fee".to_owned(), fee_name(fee));
                effects.push(effect.with_value("number", names::number_of(order)));
            }
        }
        if part.repriced {
            effects.push(
                effect_message("consequence.order-keeps-prices", []).with_value("number", names::number_of(order)),
            );
        }
    }
    if old.deposit != new.deposit {
        effects.push(change("consequence.billing-deposit-changes", old.deposit, new.deposit));
    }
    effects
}

/// What the review says of one voided invoice or credit note.
fn explain(workspace: &Workspace, void: &Replaced, replacement: Option<Replaced>) -> Result<Vec<SigningEffect>> {
    let sheet = void.sheet(workspace)?;
    let is_invoice = void.invoiced.is_some();
    let about = |code: &str| effect_message(code, []).with_value("number", &void.number);
    let totals = total_of(void).zip(replacement.as_ref().and_then(total_of));
    let mut effects = vec![match replacement.as_ref().zip(totals) {
        Some((replacement, (before, after))) => {
            effect_message("consequence.billing-replaced", [("before", before), ("after", after)])
                .with_value("number", &void.number)
                .with_value("replacement", &replacement.number)
        }
        None if void.is_opening() => about("consequence.opening-invoice-void"),
        None if is_invoice => about("consequence.invoice-void"),
        None => about("consequence.credit-note-void"),
    }];
    if let Some(replacement) = replacement.as_ref().filter(|_| is_invoice) {
        effects.extend(explain_amounts(void, replacement));
    }
    let credit_note = (!is_invoice).then_some(void.number.as_str());
    // A buyer on the ledger sees the document at once; any other may have it once it is issued.
    let is_on_ledger = matches!(sheet.buyer, PartyRef::Party(_));
    if is_on_ledger || is_issued(&workspace.without_plan(), &void.invoice, credit_note)? {
        effects.push(about(if is_invoice {
            "consequence.invoice-sent"
        } else {
            "consequence.credit-note-sent"
        }));
    }
    if is_invoice {
        effects.extend(if_on_this_device(goods_issue::staying(workspace, &void.invoice))?.unwrap_or_default());
    }
    if is_invoice && sheet.payments.iter().any(|payment| !payment.confirmed) {
        effects.push(about("consequence.invoice-reported"));
    }
    Ok(effects)
}
