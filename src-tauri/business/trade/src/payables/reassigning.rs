//! Moves an invoice that was entered on the wrong purchase or supplier.

use super::entering::{edit, revise, takes_invoices};
use super::journal::{Entered, Fact, InvoiceRef, new_id};
use super::paying::new_line;
use super::query::find;
use super::reader::Reader;
use super::types::{PayableSource, SupplierInvoiceInput};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::signing::types::SignResult;

/// Replaces the invoice `number` of `holder` with `input` on `target`. Its lines follow it within one supplier's account
/// only, since a payment may have parts on other invoices.
pub(super) fn reassign(
    workspace: &Workspace,
    holder: &Subject,
    number: &str,
    target: &Subject,
    input: SupplierInvoiceInput,
) -> Result<SignResult> {
    edit(workspace, holder, |reader| {
        let known = reader
            .invoice(holder, number)?
            .filter(|known| known.source == PayableSource::Entered);
        let known = known.ok_or_else(|| ErrorCode::SupplierInvoiceGone.with("value", number))?;
        if !takes_invoices(workspace, target)? {
            return Err(ErrorCode::SupplierInvoiceNoPurchase
                .at("to")
                .with("value", names::number_of(target)));
        }
        let invoice = input.checked(target)?;
        let supplier = names::subject_of(&Reader::open(&workspace.pending(), target)?.supplier);
        let is_same_supplier = supplier == names::subject_of(&reader.supplier);
        for other in find(workspace, &supplier, &invoice.number)? {
            // One invoice may bill several purchases, and so have the same number on each.
            let is_other_share = is_same_supplier && other.subject != target.as_str() && invoice.number == number;
            if other.id != known.id() && !other.is_cancelled && !is_other_share {
                return Err(ErrorCode::SupplierInvoiceTwice
                    .at("number")
                    .with("value", &other.number));
            }
        }
        // A "paid" mark belongs to the old entry and would be lost, so the user must take it back first.
        if known.paid_marks().next().is_some() {
            return Err(ErrorCode::SupplierInvoiceMarked.into());
        }
        let keeps_lines = is_same_supplier && invoice.total.currency == known.heading.currency;
        if !keeps_lines && !known.lines.is_empty() {
            return Err(ErrorCode::SupplierInvoiceHasPostings.into());
        }
        let id = new_id()?;
        let reference = InvoiceRef {
            number: invoice.number.clone(),
            entered: Some(id.clone()),
        };
        let entered = Entered {
            id,
            version: 0,
            invoice,
            is_removed: false,
        };
        let mut changes = revise(workspace, &known, None)?;
        changes.push(Fact::Number(reference.number.clone()).store_on(workspace, target)?);
        changes.push(Fact::Invoice(entered).store_under(workspace, target, &reference.number)?);
        let mut moved = Vec::new();
        for old in &known.lines {
            let mut own = new_line(old.line.clone(), &moved)?;
            own.invoice = reference.clone();
            own.on_top_of = old.on_top_of;
            moved.push(own.clone());
            changes.push(Fact::Removed(old.line.id.clone()).store_under(workspace, holder, &old.invoice.number)?);
            changes.push(Fact::Line(Box::new(own)).store_under(workspace, target, &reference.number)?);
        }
        Ok(changes)
    })
}
