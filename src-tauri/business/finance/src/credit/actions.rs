//! The available actions, awaited answers and Home notes of inquiries, guarantees and invoice financing. Each action
//! comes with the code of the rule that refuses it at present, if any. In invoice financing a seller asks lenders for
//! offers (`Asked`) and accepts one (`Pledged`). The lender reports paying the advance (`Sent`) and the seller confirms
//! it (`Drawn`). In a view, `over` means that its deadline has passed.

use super::lending::has_reported_payment;
use base::convert::parse_party;
use ledger::Party;
use systems::contracts::view::ContractStage;
use systems::credit::view::{FinanceStage, GuaranteeStage, InquiryStage};
use systems::marketplace::view::InvoiceStatus;
use systems::view::{ContractView, FinanceView, GuaranteeView, InquiryView, InvoiceView};
use systems::{KindId, State};
use workspace::hooks::system::{AvailableAction, HomeColumn, HomeNote, PendingAction, Viewer};

/// The action on a firm or its credit file: asking for its report.
pub(crate) fn firm_actions(is_ours: bool) -> Vec<AvailableAction> {
    vec![(KindId::CreditInquired, is_ours.then_some("credit.own-report"))]
}

/// The actions on a contract: a third party can guarantee one side.
pub(crate) fn contract_actions(view: &ContractView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    let is_third_party = us != view.buyer && us != view.seller;
    let is_active = matches!(view.stage, ContractStage::Offered | ContractStage::Binding);
    if is_third_party && is_active {
        vec![(KindId::GuaranteeOffered, None)]
    } else {
        Vec::new()
    }
}

/// The actions on an invoice: the seller can request financing before it is due.
pub(crate) fn invoice_actions(view: &InvoiceView, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
    if view.seller != viewer.us.to_string() || view.standing == InvoiceStatus::Settled {
        return Vec::new();
    }
    // The view does not tell of credit notes and part payments.
    let state = viewer.lookups.value(viewer.workspace.pending().state(&view.subject));
    let is_reduced = state
        .as_deref()
        .and_then(State::invoice)
        .is_some_and(|facts| facts.paid);
    let refused = if view.order.is_none() {
        Some("marketplace.invoice-no-order")
    } else if view.pledged.is_some() {
        Some("credit.invoice-pledged")
    } else {
        match view.standing {
            InvoiceStatus::Owed if !view.overdue && !is_reduced => None,
            InvoiceStatus::Open | InvoiceStatus::Disputed => Some("credit.invoice-not-owed"),
            _ => Some("credit.invoice-over"),
        }
    };
    vec![(KindId::FinanceAsked, refused)]
}

/// The actions available to us on an inquiry.
pub(crate) fn inquiry_actions(view: &InquiryView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    match view.stage {
        InquiryStage::Asked if view.about == us => {
            vec![(KindId::CreditAnswered, view.over.then_some("credit.over"))]
        }
        InquiryStage::Consented | InquiryStage::Proved if view.by == us => vec![(KindId::CreditRead, None)],
        _ => Vec::new(),
    }
}

/// The actions available to us on a guarantee.
pub(crate) fn guarantee_actions(view: &GuaranteeView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    let over = view.over.then_some("credit.over");
    // Either side can end an offer. Once it is accepted, only the creditor, whom it protects, can give it up.
    let ended = (KindId::GuaranteeReleased, None);
    let is_creditor = view.creditor == us;
    let is_guarantor = view.guarantor == us;
    match view.stage {
        GuaranteeStage::Offered if is_creditor => vec![(KindId::GuaranteeAccepted, over), ended],
        GuaranteeStage::Offered if is_guarantor => vec![ended],
        GuaranteeStage::Standing if is_creditor => vec![(KindId::GuaranteeCalled, over), ended],
        GuaranteeStage::Standing if is_guarantor && !view.over => {
            vec![(KindId::GuaranteeReleased, Some("credit.not-guaranteed"))]
        }
        _ => Vec::new(),
    }
}

/// The actions available to us on a financing request.
pub(crate) fn finance_actions(view: &FinanceView, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
    use FinanceStage::{Asked, Drawn, Pledged, Sent};
    let us = viewer.us.to_string();
    let drawn = KindId::FinanceDrawn;
    let repaid = KindId::FinanceRepaid;
    let ended = KindId::FinanceEnded;
    // The request has lapsed if its invoice is pledged under another request or can be financed no more.
    let lapsed = ["credit.invoice-pledged", "credit.invoice-over"]
        .into_iter()
        .find(|rule| view.obstacle.as_deref() == Some(*rule));
    let is_seller = view.seller == us;
    let is_lender = accepted_lender(view) == Some(&us);
    let kinds = match view.stage {
        Asked if is_seller => {
            let has_open_offer = view.offers.iter().any(|offer| !offer.over);
            let no_offer = (!has_open_offer).then_some("credit.offer-gone");
            return vec![(KindId::FinanceAccepted, lapsed.or(no_offer)), (ended, None)];
        }
        Asked if view.lenders.contains(&us) && !view.declined.contains(&us) => {
            return vec![(KindId::FinanceOffered, lapsed), (KindId::FinanceDeclined, None)];
        }
        Pledged if is_seller || is_lender => vec![drawn, ended],
        Sent if is_seller => vec![drawn],
        // Only the lender can say that it was repaid; the seller sees the action with that reason.
        Drawn if is_seller => return vec![(repaid, Some("credit.loan-sides"))],
        Sent if is_lender => vec![repaid, ended],
        Drawn if is_lender => vec![repaid],
        _ => Vec::new(),
    };
    // Closing before the buyer's reported payment is confirmed would leave that money out of the balance.
    let awaits_confirmation = || {
        let is_reported = has_reported_payment(viewer.workspace, view).map(Some);
        viewer.lookups.value(is_reported).unwrap_or_default()
    };
    let refusal = |kind| (kind == repaid && awaits_confirmation()).then_some("lending.payment-reported");
    kinds.into_iter().map(|kind| (kind, refusal(kind))).collect()
}

/// The lender whose offer was accepted. After `Asked`, the view's first offer is the accepted one.
fn accepted_lender(view: &FinanceView) -> Option<&String> {
    let accepted = view.offers.first().filter(|_| view.stage != FinanceStage::Asked);
    accepted.map(|offer| &offer.lender)
}

pub(crate) fn inquiry_pending_actions(view: &InquiryView) -> Vec<PendingAction> {
    if view.stage != InquiryStage::Asked || view.over {
        return Vec::new();
    }
    let answer = PendingAction::between(KindId::CreditAnswered, &view.about, &view.by, Some(&view.until));
    Vec::from_iter(answer)
}

pub(crate) fn guarantee_pending_actions(view: &GuaranteeView) -> Vec<PendingAction> {
    if view.stage != GuaranteeStage::Offered || view.over {
        return Vec::new();
    }
    let by = &view.creditor;
    let to = &view.guarantor;
    let answer = PendingAction::between(KindId::GuaranteeAccepted, by, to, Some(&view.until));
    Vec::from_iter(answer)
}

/// Who waits for whom: the seller for offers and then the advance, a lender for acceptance and then confirmation.
pub(crate) fn finance_pending_actions(view: &FinanceView) -> Vec<PendingAction> {
    let seller = &view.seller;
    let due = view.due.as_ref();
    match (view.stage, accepted_lender(view)) {
        (FinanceStage::Asked, _) if view.obstacle.is_none() => {
            let offered = |lender: &&String| view.offers.iter().any(|offer| offer.lender == **lender);
            let silent = view
                .lenders
                .iter()
                .filter(|lender| !offered(lender) && !view.declined.contains(lender));
            let silent =
                silent.filter_map(|lender| PendingAction::between(KindId::FinanceOffered, lender, seller, due));
            let open = view.offers.iter().filter(|offer| !offer.over);
            let open = open.filter_map(|offer| {
                let until = Some(&offer.until);
                PendingAction::between(KindId::FinanceAccepted, seller, &offer.lender, until)
            });
            silent.chain(open).collect()
        }
        (FinanceStage::Pledged, Some(lender)) => PendingAction::between(KindId::FinanceDrawn, lender, seller, None)
            .into_iter()
            .collect(),
        (FinanceStage::Sent, Some(lender)) => PendingAction::between(KindId::FinanceDrawn, seller, lender, due)
            .into_iter()
            .collect(),
        _ => Vec::new(),
    }
}

/// A home page entry about our business with another firm.
fn home_note(code: &'static str, column: HomeColumn, party: &str, until: Option<&String>) -> Option<HomeNote> {
    Some(HomeNote {
        code,
        column,
        party: parse_party(party)?,
        values: Vec::new(),
        until: until.cloned(),
    })
}

/// Notes that a report or proof that we requested has arrived.
pub(crate) fn inquiry_notes(view: &InquiryView, us: &Party) -> Vec<HomeNote> {
    let code = match view.stage {
        InquiryStage::Consented => "credit-report-came",
        InquiryStage::Proved => "credit-proof-came",
        _ => return Vec::new(),
    };
    if view.by != us.to_string() {
        return Vec::new();
    }
    Vec::from_iter(home_note(code, HomeColumn::Now, &view.about, view.answered.as_ref()))
}

/// Notes an overdue advance, and to the seller each lender that has declined its open request.
pub(crate) fn finance_notes(view: &FinanceView, us: &Party) -> Vec<HomeNote> {
    let us = us.to_string();
    let lender = accepted_lender(view).filter(|_| view.arrears > 0);
    let entry = match lender {
        Some(lender) if view.seller == us => home_note("loan-overdue", HomeColumn::Now, lender, view.due.as_ref()),
        Some(lender) if *lender == us => home_note("loan-unpaid", HomeColumn::Waiting, &view.seller, view.due.as_ref()),
        _ => None,
    };
    let is_waiting = view.seller == us && view.stage == FinanceStage::Asked && view.obstacle.is_none();
    let declined = view.declined.iter().filter(|_| is_waiting);
    let declined = declined.filter_map(|lender| home_note("finance-declined", HomeColumn::Watch, lender, None));
    entry.into_iter().chain(declined).collect()
}
