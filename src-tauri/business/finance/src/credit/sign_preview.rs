//! Previews the financial effects of signing guarantee and invoice financing records.
//! Amounts are private, so records state shares: a guarantee's `cap` of the contract, an `advance` of the invoice.

use super::proof_field;
use base::convert::parse_party;
use base::error::Result;
use ledger::{Party, Record, Subject, Time};
use print::values;
use systems::Payload;
use systems::credit::records::{FinanceAccepted, FinanceOffered};
use systems::credit::view::GuaranteeStage;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::{Bps, Money};
use trade::billing::roles::FINANCING_ASKED;
use workspace::hooks::effects::{contract_order, effect_message, invoice_amount, order_total_by_subject, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::view_types::View;
use workspace::records::private::read_private_field;
use workspace::records::subjects::creating_record;
use workspace::signing::types::SigningEffect;

/// The record with the private amount that one of our kinds binds its author to.
pub(super) fn agreed_amount(workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
    match payload {
        Payload::FinanceOffered(record) => creating_record(workspace, &record.finance),
        Payload::FinanceAccepted(record) => creating_record(workspace, &record.invoice),
        _ => Ok(None),
    }
}

/// The effects of signing one of our kinds.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let SigningContext {
        workspace, us, payload, ..
    } = *signing;
    match payload {
        Payload::CreditAnswered(record) => proof_field::signing_effects(signing, record),
        Payload::GuaranteeOffered(record) => {
            let creditor = PartyRef::Party(record.creditor);
            let values = guarantee_values(workspace, &creditor, &record.contract, record.cap)?;
            Ok(vec![
                effect_message("consequence.guarantee-offered", values).with_value("until", record.until),
            ])
        }
        Payload::GuaranteeAccepted(record) => {
            let Some(View::Guarantee(view)) = workspace.pending().view(&record.guarantee)? else {
                return Ok(Vec::new());
            };
            let (Some(guarantor), Ok(until)) = (parse_party(&view.guarantor), view.until.parse::<Time>()) else {
                return Ok(Vec::new());
            };
            let values = guarantee_values(workspace, &guarantor, &record.contract, view.cap)?;
            Ok(vec![
                effect_message("consequence.guarantee-accepted", values).with_value("until", until),
            ])
        }
        Payload::GuaranteeCalled(record) => {
            let (Some(View::Guarantee(view)), Some(guarantor)) =
                (workspace.pending().view(&record.guarantee)?, record.guarantee.owner())
            else {
                return Ok(Vec::new());
            };
            let values = guarantee_values(workspace, &PartyRef::Party(guarantor), &view.contract, record.share)?;
            Ok(vec![effect_message("consequence.guarantee-called", values)])
        }
        Payload::GuaranteeReleased(record) => release_effects(workspace, &record.guarantee),
        Payload::FinanceAsked(record) => open_requests(workspace, &record.invoice, "consequence.finance-open"),
        Payload::Credited(record) => open_requests(workspace, &record.invoice, "consequence.finance-lapses"),
        Payload::FinanceOffered(record) => offer_effects(workspace, record),
        Payload::FinanceAccepted(record) => acceptance_effects(workspace, record),
        // Both sides sign this kind: the seller, who owns the request, for receiving, and the lender for sending.
        Payload::FinanceDrawn(record) if record.finance.owner() == Some(*us) => {
            transfer_effects(workspace, us, &record.finance, "consequence.loan-drawn")
        }
        Payload::FinanceDrawn(record) => transfer_effects(workspace, us, &record.finance, "consequence.loan-sent"),
        _ => Ok(Vec::new()),
    }
}

/// A guarantee's counterparty and callable amount. A third party to the contract sees only the percentage.
fn guarantee_values(
    workspace: &Workspace,
    with: &PartyRef,
    contract: &Subject,
    cap: Bps,
) -> Result<[(&'static str, LocalText); 2]> {
    let value = contract_order(workspace, contract)?
        .map(|subject| order_total_by_subject(workspace, &subject))
        .transpose()?
        .flatten();
    Ok([
        ("party", names::display_name(workspace, with)?),
        ("amount", values::share_of_value(cap, value.as_ref())),
    ])
}

/// Warns that releasing a guarantee gives it up. One that was never accepted needs no warning.
fn release_effects(workspace: &Workspace, guarantee: &Subject) -> Result<Vec<SigningEffect>> {
    match (workspace.pending().view(guarantee)?, guarantee.owner()) {
        (Some(View::Guarantee(view)), Some(guarantor)) if view.stage == GuaranteeStage::Standing => {
            Ok(vec![party_effect(
                workspace,
                "consequence.guarantee-released",
                &PartyRef::Party(guarantor),
            )?])
        }
        _ => Ok(Vec::new()),
    }
}

/// A message about the invoice amount that a request forwards. A lender gets the request first; the amount comes from
/// the seller's desktop and is trusted only once the invoice has arrived from the validators.
fn with_amount(
    workspace: &Workspace,
    finance: &Subject,
    describe: impl FnOnce(&Money) -> SigningEffect,
) -> Result<Vec<SigningEffect>> {
    let request = creating_record(workspace, finance)?;
    let amount = request.map(|request| read_private_field::<Money>(workspace, &request.id(), "amount"));
    Ok(vec![match amount.transpose()?.flatten() {
        Some(amount) => describe(&amount),
        None => effect_message("consequence.loan-unknown", []),
    }])
}

/// A warning for each open request about an invoice. Another is allowed, since it is the way to ask further lenders.
fn open_requests(workspace: &Workspace, invoice: &Subject, code: &str) -> Result<Vec<SigningEffect>> {
    let warning = |request: &Subject| effect_message(code, []).with_value("number", names::number_of(request));
    Ok(FINANCING_ASKED
        .subjects(workspace, invoice.as_str())?
        .iter()
        .map(warning)
        .collect())
}

/// The effect of a lender's offer.
fn offer_effects(workspace: &Workspace, record: &FinanceOffered) -> Result<Vec<SigningEffect>> {
    with_amount(workspace, &record.finance, |amount| {
        let advance = values::share_of_value(record.advance, Some(amount));
        let fee = values::share_of_value(record.fee, Some(amount));
        effect_message("consequence.loan-offered", [("amount", advance), ("fee", fee)])
    })
}

/// The effect of transferring the advance from one side to the other.
fn transfer_effects(workspace: &Workspace, us: &Party, subject: &Subject, code: &str) -> Result<Vec<SigningEffect>> {
    let Some(View::Finance(finance)) = workspace.pending().view(subject)? else {
        return Ok(Vec::new());
    };
    // Once an offer is accepted, it is the view's first.
    let Some(offer) = finance.offers.first() else {
        return Ok(Vec::new());
    };
    let mut sides = [&finance.seller, &offer.lender]
        .into_iter()
        .filter_map(|side| parse_party(side));
    let Some(other) = sides.find(|side| *side != PartyRef::Party(*us)) else {
        return Ok(Vec::new());
    };
    let party = names::display_name(workspace, &other)?;
    with_amount(workspace, subject, |amount| {
        let advance = values::share_of_value(offer.advance, Some(amount));
        effect_message(code, [("party", party), ("amount", advance)])
    })
}

/// The effect of accepting a lender's offer.
fn acceptance_effects(workspace: &Workspace, record: &FinanceAccepted) -> Result<Vec<SigningEffect>> {
    let finance = workspace.pending().view(&record.finance)?;
    let invoice = workspace.pending().view(&record.invoice)?;
    let (Some(View::Finance(finance)), Some(View::Invoice(invoice))) = (finance, invoice) else {
        return Ok(Vec::new());
    };
    let amount = invoice_amount(workspace, &invoice)?;
    let id = record.offer.to_string();
    let mut offers = finance.offers.iter();
    let (Some(offer), Some(amount)) = (offers.find(|offer| offer.record == id), amount) else {
        return Ok(Vec::new());
    };
    let party = names::display_name(workspace, &PartyRef::Party(record.lender))?;
    let advance = values::share_of_value(offer.advance, Some(&amount));
    let fee = values::share_of_value(offer.fee, Some(&amount));
    let values = [("party", party.clone()), ("amount", advance), ("fee", fee)];
    let mut lines = vec![effect_message("consequence.loan-taken", values)];
    if let Ok(due) = invoice.due.parse::<Time>() {
        lines.push(effect_message("consequence.loan-back", [("party", party)]).with_value("by", due));
    }
    Ok(lines)
}
