//! Credit use cases: scores, inquiries, guarantees and invoice financing.

mod cache;
pub(crate) mod pdf;
pub mod report;
mod sign_preview;
#[cfg(test)]
pub(crate) mod tests;

pub use cache::CreditFileCache;
pub(crate) use report::{credit_page, deposit_model, derived_private_fields};
pub(crate) use sign_preview::signing_effects;

use super::{AvailableAction, HomeColumn, HomeNote, PendingAction, parse_party};
use ledger::Party;
use systems::contracts::view::ContractStage;
use systems::credit::view::{FinanceStage, GuaranteeStage, InquiryStage};
use systems::marketplace::view::InvoiceStatus;
use systems::shared::money::Bps;
use systems::view::{ContractView, CreditFileView, FinanceView, GuaranteeView, InquiryView, InvoiceView};

/// The actions on a firm's credit file.
pub(crate) fn file_actions(view: &CreditFileView, us: &Party) -> Vec<AvailableAction> {
    let own = view.party == us.to_string();
    vec![("credit.inquired", own.then_some("credit.own-report"))]
}

/// The actions on a contract: a third party can guarantee one side.
pub(crate) fn contract_actions(view: &ContractView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    let is_third_party = us != view.buyer && us != view.seller;
    let is_active = matches!(view.stage, ContractStage::Offered | ContractStage::Binding);
    match is_third_party && is_active {
        true => vec![("credit.guarantee-offered", None)],
        false => Vec::new(),
    }
}

/// The actions on an invoice: the seller can request financing before it is due.
pub(crate) fn invoice_actions(view: &InvoiceView, us: &Party) -> Vec<AvailableAction> {
    if view.seller != us.to_string() || view.standing == InvoiceStatus::Settled {
        return Vec::new();
    }
    let refused = match view.standing {
        _ if view.pledged.is_some() => Some("credit.invoice-pledged"),
        InvoiceStatus::Owed if !view.overdue => None,
        InvoiceStatus::Open | InvoiceStatus::Disputed => Some("credit.invoice-not-owed"),
        _ => Some("credit.invoice-over"),
    };
    vec![("credit.finance-asked", refused)]
}

/// The actions available to us on an inquiry.
pub(crate) fn inquiry_actions(view: &InquiryView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    match view.stage {
        InquiryStage::Asked if view.about == us => {
            vec![("credit.answered", view.over.then_some("credit.over"))]
        }
        InquiryStage::Consented if view.by == us => vec![("credit.read", None)],
        _ => Vec::new(),
    }
}

/// The actions available to us on a guarantee.
pub(crate) fn guarantee_actions(view: &GuaranteeView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    let over = view.over.then_some("credit.over");
    let ended = ("credit.guarantee-released", None);
    match (view.stage, view.creditor == us, view.guarantor == us) {
        (GuaranteeStage::Offered, true, _) => vec![("credit.guarantee-accepted", over), ended],
        (GuaranteeStage::Offered, _, true) => vec![ended],
        (GuaranteeStage::Standing, true, _) => vec![("credit.guarantee-called", over), ended],
        _ => Vec::new(),
    }
}

/// The actions available to us on a financing request.
pub(crate) fn finance_actions(view: &FinanceView, us: &Party) -> Vec<AvailableAction> {
    use FinanceStage::{Asked, Drawn, Pledged, Sent};
    let us = us.to_string();
    let (drawn, repaid, ended) = ("credit.finance-drawn", "credit.finance-repaid", "credit.finance-ended");
    let kinds = match (view.stage, view.seller == us) {
        (Asked, true) => {
            let open = view.offers.iter().any(|offer| !offer.over);
            let none = (!open).then_some("credit.offer-gone");
            return vec![("credit.finance-accepted", none), (ended, None)];
        }
        (Asked, false) if view.lenders.contains(&us) => vec!["credit.finance-offered"],
        (Pledged, true) => vec![drawn, ended],
        (Sent, true) => vec![drawn],
        (Pledged, false) if lender(view) == Some(&us) => vec![drawn, ended],
        (Sent, false) if lender(view) == Some(&us) => vec![repaid, ended],
        (Drawn, false) if lender(view) == Some(&us) => vec![repaid],
        _ => Vec::new(),
    };
    kinds.into_iter().map(|kind| (kind, None)).collect()
}

/// The lender whose offer was accepted.
fn lender(view: &FinanceView) -> Option<&String> {
    let accepted = view.offers.first().filter(|_| view.stage != FinanceStage::Asked);
    accepted.map(|offer| &offer.lender)
}

/// An answer that one did:key owes another.
fn pending_action(kind: &'static str, by: &str, to: &str, until: Option<&String>) -> Option<PendingAction> {
    Some(PendingAction {
        kind,
        by: parse_party(by)?,
        to: parse_party(to)?,
        until: until.cloned(),
    })
}

pub(crate) fn inquiry_pending_actions(view: &InquiryView) -> Vec<PendingAction> {
    let open = view.stage == InquiryStage::Asked && !view.over;
    let answer = pending_action("credit.answered", &view.about, &view.by, Some(&view.until));
    answer.into_iter().filter(|_| open).collect()
}

pub(crate) fn guarantee_pending_actions(view: &GuaranteeView) -> Vec<PendingAction> {
    let open = view.stage == GuaranteeStage::Offered && !view.over;
    let (by, to) = (&view.creditor, &view.guarantor);
    let answer = pending_action("credit.guarantee-accepted", by, to, Some(&view.until));
    answer.into_iter().filter(|_| open).collect()
}

pub(crate) fn finance_pending_actions(view: &FinanceView) -> Vec<PendingAction> {
    let (seller, due) = (&view.seller, view.due.as_ref());
    match (view.stage, lender(view)) {
        (FinanceStage::Asked, _) if view.obstacle.is_none() => {
            let offered = |lender: &&String| view.offers.iter().any(|offer| offer.lender == **lender);
            let silent = view.lenders.iter().filter(|lender| !offered(lender));
            let silent = silent.filter_map(|lender| pending_action("credit.finance-offered", lender, seller, due));
            let open = view.offers.iter().filter(|offer| !offer.over);
            let open = open.filter_map(|offer| {
                let until = Some(&offer.until);
                pending_action("credit.finance-accepted", seller, &offer.lender, until)
            });
            silent.chain(open).collect()
        }
        (FinanceStage::Pledged, Some(lender)) => pending_action("credit.finance-drawn", lender, seller, None)
            .into_iter()
            .collect(),
        (FinanceStage::Sent, Some(lender)) => pending_action("credit.finance-drawn", seller, lender, due)
            .into_iter()
            .collect(),
        _ => Vec::new(),
    }
}

/// A home page entry about our business with another firm.
fn note(code: &'static str, column: HomeColumn, party: &str, until: Option<&String>) -> Option<HomeNote> {
    Some(HomeNote {
        code,
        column,
        party: parse_party(party)?,
        values: Vec::new(),
        until: until.cloned(),
    })
}

/// Notes that a report we requested has arrived.
pub(crate) fn inquiry_notes(view: &InquiryView, us: &Party) -> Vec<HomeNote> {
    let has_arrived = view.stage == InquiryStage::Consented && view.by == us.to_string();
    let report = note(
        "credit-report-came",
        HomeColumn::Now,
        &view.about,
        view.answered.as_ref(),
    );
    report.into_iter().filter(|_| has_arrived).collect()
}

/// Notes a called guarantee while part of it is unpaid.
pub(crate) fn guarantee_notes(view: &GuaranteeView, us: &Party) -> Vec<HomeNote> {
    let us = us.to_string();
    let called = view.calls.iter().any(|call| call.open > Bps(0));
    let entry = match (view.guarantor == us, view.creditor == us) {
        (true, _) => note("guarantee-owed", HomeColumn::Now, &view.creditor, None),
        (_, true) => note("guarantee-unpaid", HomeColumn::Waiting, &view.guarantor, None),
        _ => None,
    };
    entry.into_iter().filter(|_| called).collect()
}

/// Notes an overdue loan on an invoice.
pub(crate) fn finance_notes(view: &FinanceView, us: &Party) -> Vec<HomeNote> {
    let us = us.to_string();
    let lender = lender(view).filter(|_| view.arrears > 0);
    let entry = lender.and_then(|lender| match (view.seller == us, *lender == us) {
        (true, _) => note("loan-overdue", HomeColumn::Now, lender, view.due.as_ref()),
        (_, true) => note("loan-unpaid", HomeColumn::Waiting, &view.seller, view.due.as_ref()),
        _ => None,
    });
    entry.into_iter().collect()
}
