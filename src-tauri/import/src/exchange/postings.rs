//! The payments, credit notes and refunds of an invoice that we have entered.

use super::entered_invoices::{edit, new_id, position};
use super::types::{Posting, PostingKind, StatedInvoice};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::signing::types::SignResult;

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

    /// An invoice may really be paid twice, so only the single payment is limited.
    fn max_amount(&self, kind: PostingKind, total: i64) -> i64 {
        match kind {
            PostingKind::Payment => total,
            PostingKind::CreditNote => total - self.sum(kind),
            PostingKind::Refund => self.net_paid(),
        }
    }
}

pub(super) fn add(workspace: &Workspace, purchase: &Subject, number: &str, mut posting: Posting) -> Result<SignResult> {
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
        if !(1..=entry.postings.max_amount(posting.kind, entry.invoice.total)).contains(&posting.amount) {
            return Err(ErrorCode::SupplierInvoicePart.at("amount"));
        }
        entry.postings.0.insert(new_id()?, Some(posting));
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
