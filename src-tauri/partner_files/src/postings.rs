//! The payments, credit notes and refunds of an invoice that we have entered.

use super::entered_invoices::{edit, new_id, position};
use super::types::{Posting, PostingKind, StatedInvoice};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use trade::billing::query::invoice::MAX_BILLED;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::signing::types::SignResult;

/// How long before its invoice a payment is taken without a question.
const USUAL_ADVANCE_DAYS: i64 = 183;

/// By random id, so that equal postings of two computers stay two. A removed one keeps its id, or a colleague's
/// version would bring it back.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Postings(BTreeMap<String, Option<Posting>>);

impl Postings {
    pub fn current(&self) -> BTreeMap<String, Posting> {
        let all = self.0.clone().into_iter();
        all.filter_map(|(id, posting)| Some((id, posting?))).collect()
    }

    pub fn join(&mut self, other: Self) {
        for (id, posting) in other.0 {
            if self.0.get(&id) != Some(&None) {
                self.0.insert(id, posting);
            }
        }
    }

    fn sum(&self, kind: PostingKind) -> i64 {
        let of_kind = self.0.values().flatten().filter(|posting| posting.kind == kind);
        of_kind.fold(0, |sum, posting| sum.saturating_add(posting.amount))
    }

    fn net_paid(&self) -> i64 {
        self.sum(PostingKind::Payment) - self.sum(PostingKind::Refund)
    }

    /// The invoice with its credited and open amounts.
    pub fn applied_to(&self, invoice: &StatedInvoice) -> StatedInvoice {
        let credited = self.sum(PostingKind::CreditNote);
        StatedInvoice {
            credited,
            open: (invoice.total - credited).saturating_sub(self.net_paid()),
            ..invoice.clone()
        }
    }

    pub fn check_empty(&self) -> Result<()> {
        match self.0.values().flatten().next() {
            Some(_) => Err(ErrorCode::SupplierInvoiceHasPostings.into()),
            None => Ok(()),
        }
    }

    fn check_amount(&self, &Posting { kind, amount, .. }: &Posting, total: i64) -> Result<()> {
        let code = match kind {
            _ if !(1..=MAX_BILLED).contains(&amount) => ErrorCode::BillingAmount,
            PostingKind::CreditNote if amount > total - self.sum(kind) => ErrorCode::SupplierInvoiceOvercredited,
            PostingKind::Refund if amount > self.net_paid() => ErrorCode::SupplierInvoiceOverrefunded,
            _ => return Ok(()),
        };
        Err(code.at("amount"))
    }

    /// Refuses what can be true, but is more often a typing error or a colleague's entry.
    fn check_plausible(&self, posting: &Posting, invoice: &StatedInvoice) -> Result<()> {
        let advance = days::parse_day(&invoice.day, "day")? - days::parse_day(&posting.day, "day")?;
        if self.0.values().flatten().any(|known| known == posting) {
            Err(ErrorCode::SupplierPostingRepeated.into())
        } else if posting.kind == PostingKind::Payment && posting.amount > self.applied_to(invoice).open {
            Err(ErrorCode::SupplierPostingOverpaid.into())
        } else if advance.num_days() > USUAL_ADVANCE_DAYS {
            Err(ErrorCode::SupplierPostingEarly.into())
        } else {
            Ok(())
        }
    }
}

pub(super) fn add(
    workspace: &Workspace,
    purchase: &Subject,
    number: &str,
    mut posting: Posting,
    confirmed: bool,
) -> Result<SignResult> {
    let day = days::parse_day(&posting.day, "day")?;
    if day > days::today(workspace) {
        return Err(ErrorCode::BillingFutureDay.at("day").with("value", day));
    }
    posting.day = day.to_string();
    edit(workspace, purchase, |entries| {
        let at = position(entries, number)?;
        let entry = &mut entries[at];
        if entry.is_paid {
            return Err(ErrorCode::SupplierInvoiceMarked.into());
        }
        entry.postings.check_amount(&posting, entry.invoice.total)?;
        if !confirmed {
            entry.postings.check_plausible(&posting, &entry.invoice)?;
        }
        let id = format!("{:04}-{}", entry.postings.0.len(), new_id()?);
        entry.postings.0.insert(id, Some(posting));
        Ok(())
    })
}

pub(super) fn remove(workspace: &Workspace, purchase: &Subject, number: &str, id: &str) -> Result<SignResult> {
    edit(workspace, purchase, |entries| {
        let at = position(entries, number)?;
        let posting = entries[at].postings.0.get_mut(id);
        *posting.ok_or_else(|| ErrorCode::UnknownSubject.at("id").with("value", id))? = None;
        Ok(())
    })
}
