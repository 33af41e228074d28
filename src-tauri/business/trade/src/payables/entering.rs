//! Enters, corrects, removes and marks suppliers' invoices.
//! Nothing is overwritten: a correction or removal is the next *version* of our entry. A *revision* is the supplier's
//! reissue of an invoice, such as `INV-2-R2` with the *stem* `INV-2`; it continues the earlier entry with its payments
//! (*lines*). The *holder* is the purchase or supplier on which the invoice is entered.

use super::balance::Invoice;
use super::journal::{self, Entered, Fact, InvoiceRef, Mark, OwnLine, new_id};
use super::numbers::{invoice_of_instalment, is_same, revision_of, split_revision, stem_key};
use super::paying::new_line;
use super::query::{Located, find, locate};
use super::reader::Reader;
use super::reconcile::current;
use super::types::{PayableSource, StatedInvoice, SupplierInvoiceInput, SupplierLine};
use crate::billing::check_text;
use crate::billing::types::{BankTransfer, MAX_BILLED};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::sync::{Mutex, PoisonError};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use workspace::hooks::effects::load_order;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};
use workspace::records::details::Change;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

pub(super) const MAX_NUMBER_CHARS: usize = 64;

/// Held from checking to signing, so that two calls do not both find their entry new.
#[derive(Default)]
struct Editing(Mutex<()>);

/// Signs the records that `changes` makes from the holder's current facts, one call at a time.
pub(super) fn edit(
    workspace: &Workspace,
    holder: &Subject,
    changes: impl FnOnce(&mut Reader<'_>) -> Result<Vec<Change>>,
) -> Result<SignResult> {
    let editing = workspace.extension::<Editing>();
    let _alone = editing.0.lock().unwrap_or_else(PoisonError::into_inner);
    current(workspace)?;
    let mut reader = Reader::open(&workspace.pending(), holder)?;
    sign_changes(workspace, changes(&mut reader)?)
}

pub const fn is_currency(code: &str) -> bool {
    matches!(code.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b'A'..=b'Z'])
}

impl SupplierInvoiceInput {
    pub(super) fn heading(&self) -> StatedInvoice {
        StatedInvoice {
            number: self.number.clone(),
            day: self.day.clone(),
            due: self.due.clone(),
            currency: self.total.currency.clone(),
            total: self.total.amount,
            credited: 0,
            open: self.total.amount,
        }
    }

    /// Validates and normalises the input. A negative total is a credit note, which a purchase cannot take.
    pub(super) fn checked(self, holder: &Subject) -> Result<Self> {
        let number = check_text(&self.number, 1, MAX_NUMBER_CHARS, "number")?;
        let day = days::parse_day(&self.day, "day")?;
        let due = days::parse_day(&self.due, "due")?;
        if due < day {
            return Err(ErrorCode::BillingEarlyDay.at("due").with("expected", day));
        }
        let least = if holder.is_a(SubjectType::Order) {
            1
        } else {
            -MAX_BILLED
        };
        if self.total.amount == 0 || !(least..=MAX_BILLED).contains(&self.total.amount) {
            return Err(ErrorCode::BillingAmount.at("total"));
        }
        if !is_currency(&self.total.currency) {
            return Err(ErrorCode::SalesCurrency.at("total").with("value", &self.total.currency));
        }
        if self.deposit.is_some_and(|deposit| !(0..=MAX_BILLED).contains(&deposit)) {
            return Err(ErrorCode::BillingAmount.at("deposit"));
        }
        Ok(Self {
            number,
            day: day.to_string(),
            due: due.to_string(),
            ..self
        })
    }
}

/// The entered invoice that `new` revises, such as `INV-2` for `INV-2-R2`, unless credit notes have cancelled it.
/// Entering a revision after a later one is an error.
fn earlier_revision(workspace: &Workspace, holder: &Subject, new: &SupplierInvoiceInput) -> Result<Option<Invoice>> {
    let (stem, revision) = split_revision(&new.number);
    let Some(mut reader) = Reader::find(&workspace.pending(), holder)? else {
        return Ok(None);
    };
    // Without a first `2026`, the numbers `2026-R7` and `2026-R8` are a series.
    let entries = reader.journal(&journal::subject_of(workspace, stem)?)?;
    let had_stem = entries.iter().any(|entry| {
        entry.holder == *holder && matches!(&entry.fact, Fact::Invoice(first) if is_same(&first.invoice.number, stem))
    });
    let connected = reader.connected(holder, &new.number)?;
    let later = connected.iter().find(|known| {
        let (known_stem, known_revision) = split_revision(&known.heading.number);
        had_stem
            && known.holder == *holder
            && !known.is_cancelled
            && is_same(known_stem, stem)
            && known_revision > revision
    });
    if let Some(later) = later {
        return Err(ErrorCode::SupplierInvoiceTwice
            .at("number")
            .with("value", &later.heading.number));
    }
    // Only our own entry can be continued: what the supplier states is revised by its next document.
    Ok(connected.into_iter().find(|known| {
        known.holder == *holder
            && (had_stem || is_same(&known.heading.number, stem))
            && known.documents.is_empty()
            && known.credited() < known.total()
            && known.heading.currency == new.total.currency
            && stem_key(&known.heading.number) == stem_key(&new.number)
            && revision_of(&known.heading.number) < revision
    }))
}

/// The records of a new invoice on a purchase or supplier, with the day and amount of what is paid of it.
pub fn invoice_changes(
    workspace: &Workspace,
    holder: &Subject,
    input: SupplierInvoiceInput,
    paid: Option<(String, i64)>,
) -> Result<Vec<Change>> {
    let invoice = input.checked(holder)?;
    let earlier = earlier_revision(workspace, holder, &invoice)?;
    entry_changes(workspace, holder, invoice, earlier, paid)
}

/// Lets an instalment and its invoice find each other, since the supplier states them as one.
fn instalment_links(workspace: &Workspace, holder: &Subject, number: &str) -> Result<Vec<Change>> {
    let Some(whole) = invoice_of_instalment(number) else {
        return Ok(Vec::new());
    };
    Ok(vec![
        Fact::Number(number.to_owned()).store_under(workspace, holder, whole)?,
        Fact::Number(whole.to_owned()).store_under(workspace, holder, number)?,
    ])
}

/// The records of a validated invoice: a new entry, or the next version of `earlier`.
fn entry_changes(
    workspace: &Workspace,
    holder: &Subject,
    invoice: SupplierInvoiceInput,
    earlier: Option<Invoice>,
    mut paid: Option<(String, i64)>,
) -> Result<Vec<Change>> {
    let number = invoice.number.clone();
    let currency = invoice.total.currency.clone();
    let mut changes = Vec::new();
    let mut entered = Entered {
        id: new_id()?,
        version: 0,
        invoice,
        is_removed: false,
    };
    let mut lines = Vec::new();
    if let Some(earlier) = earlier {
        changes = revise(workspace, &earlier, Some(&entered.invoice))?;
        entered.id = earlier.reference().entered.unwrap_or_default();
        // `paid` is the sum paid so far, so only what exceeds the earlier revision's payments is a new line.
        paid = paid.map(|(day, amount)| (day, amount.saturating_sub(earlier.payments().own).max(0)));
        lines = earlier.lines;
    } else {
        changes.push(Fact::Number(number.clone()).store_on(workspace, holder)?);
        changes.extend(instalment_links(workspace, holder, &number)?);
        changes.push(Fact::Invoice(entered.clone()).store_under(workspace, holder, &number)?);
    }
    if let Some((day, amount)) = paid.filter(|(_, amount)| *amount != 0) {
        if !(-MAX_BILLED..=MAX_BILLED).contains(&amount) {
            return Err(ErrorCode::BillingAmount.at("paid"));
        }
        let line = SupplierLine {
            currency,
            amount,
            transfer: BankTransfer {
                day: days::parse_day(&day, "day")?.to_string(),
                ..BankTransfer::default()
            },
            ..SupplierLine::default()
        };
        let mut own = new_line(line, &lines)?;
        own.invoice = InvoiceRef {
            number: number.clone(),
            entered: Some(entered.id),
        };
        changes.push(Fact::Line(Box::new(own)).store_under(workspace, holder, &number)?);
    }
    Ok(changes)
}

/// Refuses a number that the holder has already. Without `allow_repeat`, also refuses one that any other invoice of the
/// supplier has.
fn check_new_number(reader: &mut Reader<'_>, holder: &Subject, number: &str, allow_repeat: bool) -> Result<()> {
    let refusal =
        |code: ErrorCode, known: &str, place: &str| code.at("number").with("value", known).with("number", place);
    for known in reader.connected(holder, number)? {
        if known.is_on(holder) && is_same(&known.heading.number, number) {
            if !known.is_cancelled {
                return Err(refusal(
                    ErrorCode::SupplierInvoiceTwice,
                    &known.heading.number,
                    &names::number_of(holder),
                ));
            }
            // The supplier has withdrawn this number, and an entry under it would join the cancelled invoice.
            if !known.documents.is_empty() {
                return Err(ErrorCode::SupplierInvoiceWithdrawn.at("number").with("value", number));
            }
        }
    }
    let others = find(reader.pending.workspace, &names::subject_of(&reader.supplier), number)?;
    if allow_repeat {
        return Ok(());
    }
    let Some(known) = others.iter().find(|known| !known.is_cancelled) else {
        return Ok(());
    };
    Err(match known.shares.first() {
        Some(share) => refusal(ErrorCode::SupplierInvoiceElsewhere, &known.number, &share.number),
        None => refusal(ErrorCode::SupplierInvoiceTwice, &known.number, ""),
    })
}

fn checked_lines(lines: &[OwnLine]) -> Fact {
    Fact::Checked(lines.iter().map(|own| own.line.id.clone()).collect())
}

/// The next version of each entry of an invoice; without `input`, their removal.
pub(super) fn revise(
    workspace: &Workspace,
    known: &Invoice,
    input: Option<&SupplierInvoiceInput>,
) -> Result<Vec<Change>> {
    let mut changes = Vec::new();
    for (holder, entered) in &known.entered {
        let old = &entered.invoice.number;
        let new = input.unwrap_or(&entered.invoice);
        let next = Entered {
            id: entered.id.clone(),
            version: entered.version.saturating_add(1),
            invoice: SupplierInvoiceInput {
                // A deposit of 0 means that the total was entered net of the deposit, which a correction keeps.
                deposit: new.deposit.or(entered.invoice.deposit.filter(|deposit| *deposit == 0)),
                ..new.clone()
            },
            is_removed: input.is_none(),
        };
        // Facts are stored by number, so after a renumbering the old and the new number must lead to each other.
        if *old != new.number {
            changes.extend(instalment_links(workspace, holder, &new.number)?);
            changes.push(Fact::Number(new.number.clone()).store_under(workspace, holder, old)?);
        }
        if stem_key(old) != stem_key(&new.number) {
            changes.push(Fact::Number(old.clone()).store_under(workspace, holder, &new.number)?);
        }
        changes.push(Fact::Invoice(next).store_under(workspace, holder, old)?);
    }
    Ok(changes)
}

/// Whether we may enter invoices on a holder. A member issues the invoices of its orders itself.
pub(super) fn takes_invoices(workspace: &Workspace, holder: &Subject) -> Result<bool> {
    if !holder.is_a(SubjectType::Order) {
        return Ok(!holder.is_a(SubjectType::Invoice));
    }
    Ok(load_order(workspace, holder)?.is_some_and(|view| !view.void && matches!(view.seller, PartyRef::Partner(_))))
}

/// Refuses a credit note that is recorded already as a line of one of the supplier's invoices.
fn check_new_credit_note(workspace: &Workspace, supplier: &Subject, number: &str) -> Result<()> {
    let (lines, _) = super::lines(workspace, Some(supplier), 0, u32::MAX)?;
    let mut credits = lines.iter().filter(|placed| placed.line.is_credit());
    if credits.any(|placed| is_same(&placed.line.transfer.reference, number)) {
        return Err(ErrorCode::SupplierInvoiceTwice.at("number").with("value", number));
    }
    Ok(())
}

/// Enters `input` as a new invoice, or corrects the invoice `replaces` to it. Without `input`, removes that invoice.
pub(super) fn save(
    workspace: &Workspace,
    holder: &Subject,
    input: Option<SupplierInvoiceInput>,
    replaces: Option<&str>,
    allow_repeat: bool,
) -> Result<SignResult> {
    edit(workspace, holder, |reader| {
        if input.is_some() && !takes_invoices(workspace, holder)? {
            return Err(ErrorCode::SupplierInvoiceNoPurchase.at("order").with("value", holder));
        }
        let input = input.map(|input| input.checked(holder)).transpose()?;
        if let Some(number) = replaces {
            return correction_changes(reader, holder, number, input.as_ref(), allow_repeat);
        }
        let input = input.ok_or_else(|| ErrorCode::SalesMissing.at("invoice"))?;
        check_new_number(reader, holder, &input.number, allow_repeat)?;
        if input.total.amount < 0 && !allow_repeat {
            check_new_credit_note(workspace, holder, &input.number)?;
        }
        invoice_changes(workspace, holder, input, None)
    })
}

/// The records that correct the entered invoice `number` to `input`, or remove it if there is no input.
fn correction_changes(
    reader: &mut Reader<'_>,
    holder: &Subject,
    number: &str,
    input: Option<&SupplierInvoiceInput>,
    allow_repeat: bool,
) -> Result<Vec<Change>> {
    let workspace = reader.pending.workspace;
    let known = reader
        .invoice(holder, number)?
        .filter(|known| known.source == PayableSource::Entered);
    let known = known.ok_or_else(|| ErrorCode::SupplierInvoiceGone.with("value", number))?;
    if let Some(input) = input.filter(|input| !is_same(&input.number, number)) {
        // A mistyped number may be corrected to that of an invoice which the supplier has stated meanwhile.
        let other = reader.invoice(holder, &input.number)?;
        let is_stated = other.is_some_and(|other| other.source != PayableSource::Entered);
        if !is_stated {
            check_new_number(reader, holder, &input.number, allow_repeat)?;
        }
    }
    // Our lines need an invoice in their currency to stay on.
    let keeps_lines = match input {
        Some(input) => input.total.currency == known.heading.currency,
        None => !known.documents.is_empty(),
    };
    if !keeps_lines && !known.lines.is_empty() {
        return Err(ErrorCode::SupplierInvoiceHasPostings.into());
    }
    let mut changes = revise(workspace, &known, input)?;
    // Saving an invoice unchanged confirms that its lines are no duplicates.
    if input.is_some_and(|input| input.heading() == known.heading) && known.lines.len() > 1 {
        changes.push(checked_lines(&known.lines).store_under(workspace, holder, &known.heading.number)?);
    }
    Ok(changes)
}

/// Marks the rest of an invoice as paid, or takes that mark back.
pub(super) fn mark(workspace: &Workspace, holder: &Subject, number: &str, is_paid: bool) -> Result<SignResult> {
    edit(workspace, holder, |reader| {
        let unknown = || ErrorCode::UnknownSubject.at("number").with("value", number);
        let invoice = reader.invoice(holder, number)?.ok_or_else(unknown)?;
        let payable = reader.balance(&invoice)?.payable;
        let last_version = invoice.marks.values().map(|mark| mark.version).max();
        let mut mark = Mark {
            invoice: invoice.reference(),
            version: last_version.unwrap_or_default().saturating_add(1),
            is_paid,
            day: Some(days::today(workspace).to_string()),
            amount: payable.open + payable.marked,
            deposit: payable.deposit,
            total: Some(payable.total),
        };
        // Two computers may each have entered and marked the invoice. A mark of the whole invoice overrides both.
        if mark.invoice.entered.is_some() && invoice.marks.keys().any(|id| *id != mark.invoice.entered) {
            mark.invoice.entered = None;
        }
        Ok(vec![Fact::Mark(mark).store_under(
            workspace,
            &invoice.holder,
            &payable.number,
        )?])
    })
}

/// Clears an item's conflict: its similar lines are no duplicates, and the version that is shown is right.
pub(super) fn confirm(workspace: &Workspace, item: &str) -> Result<SignResult> {
    let Located {
        mut reader,
        holder,
        invoice,
    } = locate(workspace, item)?;
    let Some(invoice) = invoice else {
        let (lines, _) = journal::lines_of(&reader.journal(&holder)?);
        return sign_changes(workspace, vec![checked_lines(&lines).store_on(workspace, &holder)?]);
    };
    let mut changes = vec![checked_lines(&invoice.lines).store_under(workspace, &holder, &invoice.heading.number)?];
    if let Some((_, shown)) = invoice.entered.first().filter(|_| invoice.has_rival) {
        changes.extend(revise(workspace, &invoice, Some(&shown.invoice))?);
    }
    sign_changes(workspace, changes)
}
