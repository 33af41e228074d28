//! Credit on the screen: what a firm is worth and why, who asks after whom, who stands in for whom, and who lends.

mod files;
mod follows;
pub(crate) mod paper;
pub(crate) mod report;

pub(crate) use files::Files;
pub(crate) use follows::follows;
pub(crate) use report::{credit, made, promise};

use super::{Column, Next, Note, Owed, who};
use ledger::Party;
use systems::contracts::view::ContractStage;
use systems::credit::view::{FinanceStage, GuaranteeStage, InquiryStage};
use systems::marketplace::view::InvoiceStanding;
use systems::shared::money::Bps;
use systems::view::{ContractView, CreditFileView, FinanceView, GuaranteeView, InquiryView, InvoiceView};

/// On the page of another firm's credit file.
pub(crate) fn file(view: &CreditFileView, us: &Party) -> Vec<Next> {
    let own = view.party == us.to_string();
    vec![("credit.inquired", own.then_some("credit.own-report"))]
}

/// On the page of a contract: whoever is no side of it can stand in for one.
pub(crate) fn on_contract(view: &ContractView, us: &Party) -> Vec<Next> {
    let us = us.to_string();
    let stranger = us != view.buyer && us != view.seller;
    let runs = matches!(view.stage, ContractStage::Offered | ContractStage::Binding);
    match stranger && runs {
        true => vec![("credit.guarantee-offered", None)],
        false => Vec::new(),
    }
}

/// On the page of an invoice: the seller can have money on it before it is due.
pub(crate) fn on_invoice(view: &InvoiceView, us: &Party) -> Vec<Next> {
    if view.seller != us.to_string() || view.standing == InvoiceStanding::Settled {
        return Vec::new();
    }
    let refused = match view.standing {
        _ if view.pledged.is_some() => Some("credit.invoice-pledged"),
        InvoiceStanding::Owed if !view.overdue => None,
        InvoiceStanding::Open | InvoiceStanding::Disputed => Some("credit.invoice-not-owed"),
        _ => Some("credit.invoice-over"),
    };
    vec![("credit.finance-asked", refused)]
}

/// What we may do next with an inquiry.
pub(crate) fn inquiry(view: &InquiryView, us: &Party) -> Vec<Next> {
    let us = us.to_string();
    match view.stage {
        InquiryStage::Asked if view.about == us => {
            vec![("credit.answered", view.over.then_some("credit.over"))]
        }
        InquiryStage::Consented if view.by == us => vec![("credit.read", None)],
        _ => Vec::new(),
    }
}

/// With a guarantee.
pub(crate) fn guarantee(view: &GuaranteeView, us: &Party) -> Vec<Next> {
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

/// With a request for money on an invoice.
pub(crate) fn finance(view: &FinanceView, us: &Party) -> Vec<Next> {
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

/// Whose offer was taken.
fn lender(view: &FinanceView) -> Option<&String> {
    let taken = view.offers.first().filter(|_| view.stage != FinanceStage::Asked);
    taken.map(|offer| &offer.lender)
}

/// An answer that one did:key owes another.
fn owes(kind: &'static str, by: &str, to: &str, until: Option<&String>) -> Option<Owed> {
    Some(Owed {
        kind,
        by: who(by)?,
        to: who(to)?,
        until: until.cloned(),
    })
}

pub(crate) fn inquiry_owed(view: &InquiryView) -> Vec<Owed> {
    let open = view.stage == InquiryStage::Asked && !view.over;
    let answer = owes("credit.answered", &view.about, &view.by, Some(&view.until));
    answer.into_iter().filter(|_| open).collect()
}

pub(crate) fn guarantee_owed(view: &GuaranteeView) -> Vec<Owed> {
    let open = view.stage == GuaranteeStage::Offered && !view.over;
    let (by, to) = (&view.creditor, &view.guarantor);
    let answer = owes("credit.guarantee-accepted", by, to, Some(&view.until));
    answer.into_iter().filter(|_| open).collect()
}

pub(crate) fn finance_owed(view: &FinanceView) -> Vec<Owed> {
    let (seller, due) = (&view.seller, view.due.as_ref());
    match (view.stage, lender(view)) {
        (FinanceStage::Asked, _) if view.obstacle.is_none() => {
            let offered = |lender: &&String| view.offers.iter().any(|offer| offer.lender == **lender);
            let silent = view.lenders.iter().filter(|lender| !offered(lender));
            let silent = silent.filter_map(|lender| owes("credit.finance-offered", lender, seller, due));
            let open = view.offers.iter().filter(|offer| !offer.over);
            let open = open.filter_map(|offer| {
                let until = Some(&offer.until);
                owes("credit.finance-accepted", seller, &offer.lender, until)
            });
            silent.chain(open).collect()
        }
        (FinanceStage::Pledged, Some(lender)) => {
            owes("credit.finance-drawn", lender, seller, None).into_iter().collect()
        }
        (FinanceStage::Sent, Some(lender)) => owes("credit.finance-drawn", seller, lender, due).into_iter().collect(),
        _ => Vec::new(),
    }
}

/// Something that Home tells of what we have with another firm.
fn note(code: &'static str, column: Column, party: &str, until: Option<&String>) -> Option<Note> {
    Some(Note {
        code,
        column,
        party: who(party)?,
        values: Vec::new(),
        until: until.cloned(),
    })
}

/// That a report has come which we asked for.
pub(crate) fn inquiry_notes(view: &InquiryView, us: &Party) -> Vec<Note> {
    let came = view.stage == InquiryStage::Consented && view.by == us.to_string();
    let report = note("credit-report-came", Column::Now, &view.about, view.answered.as_ref());
    report.into_iter().filter(|_| came).collect()
}

/// That a guarantee was called, as long as something of it is to be paid.
pub(crate) fn guarantee_notes(view: &GuaranteeView, us: &Party) -> Vec<Note> {
    let us = us.to_string();
    let called = view.calls.iter().any(|call| call.open > Bps(0));
    let told = match (view.guarantor == us, view.creditor == us) {
        (true, _) => note("guarantee-owed", Column::Now, &view.creditor, None),
        (_, true) => note("guarantee-unpaid", Column::Waiting, &view.guarantor, None),
        _ => None,
    };
    told.into_iter().filter(|_| called).collect()
}

/// That money lent on an invoice is not back in time.
pub(crate) fn finance_notes(view: &FinanceView, us: &Party) -> Vec<Note> {
    let us = us.to_string();
    let lender = lender(view).filter(|_| view.arrears > 0);
    let told = lender.and_then(|lender| match (view.seller == us, *lender == us) {
        (true, _) => note("loan-overdue", Column::Now, lender, view.due.as_ref()),
        (_, true) => note("loan-unpaid", Column::Waiting, &view.seller, view.due.as_ref()),
        _ => None,
    });
    told.into_iter().collect()
}
