//! What a guarantee and money on an invoice come to.

use super::who;
use crate::call::{Consequence, View};
use crate::error::UserError;
use crate::firm::Firm;
use crate::papers::values;
use crate::rooms::follows::{billed, line, worth};
use crate::rooms::paper::confided;
use crate::{detail, names};
use ledger::{Party, Subject, Time};
use systems::Payload;
use systems::credit::records::{FinanceAccepted, FinanceOffered};
use systems::credit::view::GuaranteeStage;
use systems::shared::goods::{LocalText, Who};
use systems::shared::money::{Bps, Money};

pub(crate) fn follows(firm: &Firm, us: &Party, payload: &Payload) -> Result<Vec<Consequence>, UserError> {
    match payload {
        Payload::GuaranteeOffered(record) => {
            let creditor = Who::Party(record.creditor);
            let values = called(firm, &creditor, &record.contract, record.cap)?;
            Ok(vec![
                line("consequence.guarantee-offered", values).at("until", record.until),
            ])
        }
        Payload::GuaranteeAccepted(record) => {
            let Some(View::Guarantee(view)) = detail::view_ahead(firm, &record.guarantee)? else {
                return Ok(Vec::new());
            };
            let (Some(guarantor), Ok(until)) = (who(&view.guarantor), view.until.parse()) else {
                return Ok(Vec::new());
            };
            let values = called(firm, &guarantor, &record.contract, view.cap)?;
            Ok(vec![line("consequence.guarantee-accepted", values).at("until", until)])
        }
        Payload::GuaranteeCalled(record) => {
            let (Some(View::Guarantee(view)), Some(guarantor)) =
                (detail::view_ahead(firm, &record.guarantee)?, record.guarantee.owner())
            else {
                return Ok(Vec::new());
            };
            let values = called(
                firm,
                &Who::Party(guarantor),
                &names::subject(&view.contract)?,
                record.share,
            )?;
            Ok(vec![line("consequence.guarantee-called", values)])
        }
        Payload::GuaranteeReleased(record) => released(firm, &record.guarantee),
        Payload::FinanceOffered(record) => offered(firm, record),
        Payload::FinanceAccepted(record) => taken(firm, record),
        Payload::FinanceDrawn(record) if record.finance.owner() == Some(*us) => {
            moved(firm, us, &record.finance, "consequence.loan-drawn")
        }
        Payload::FinanceDrawn(record) => moved(firm, us, &record.finance, "consequence.loan-sent"),
        Payload::FinanceRepaid(record) => moved(firm, us, &record.finance, "consequence.loan-repaid"),
        _ => Ok(Vec::new()),
    }
}

/// Whom a guarantee is with, and what can be called. Who is no side of the contract is told the share alone.
fn called(firm: &Firm, with: &Who, contract: &Subject, cap: Bps) -> Result<[(&'static str, LocalText); 2], UserError> {
    let contract = firm.node.expected(contract)?;
    let subject = contract.and_then(|entry| Some(entry.state.contract()?.order.clone()));
    let value = subject.map(|subject| worth(firm, &subject)).transpose()?.flatten();
    Ok([
        ("party", names::who(firm, with)?),
        ("amount", values::part(cap, value.as_ref())),
    ])
}

/// Before a guarantee is accepted there is nothing to give up.
fn released(firm: &Firm, guarantee: &Subject) -> Result<Vec<Consequence>, UserError> {
    match (detail::view_ahead(firm, guarantee)?, guarantee.owner()) {
        (Some(View::Guarantee(view)), Some(guarantor)) if view.stage == GuaranteeStage::Standing => {
            let party = names::who(firm, &Who::Party(guarantor))?;
            Ok(vec![line("consequence.guarantee-released", [("party", party)])])
        }
        _ => Ok(Vec::new()),
    }
}

/// A sentence about the amount that a request passes on. A lender has the request first: the amount comes from the seller's desktop, and
/// is believed only once the invoice has come from the validators.
fn of_amount(
    firm: &Firm,
    finance: &Subject,
    tell: impl FnOnce(&Money) -> Consequence,
) -> Result<Vec<Consequence>, UserError> {
    let asked = super::report::founding(firm, finance)?;
    let amount = asked.map(|asked| confided::<Money>(firm, &asked.id(), "amount"));
    Ok(vec![match amount.transpose()?.flatten() {
        Some(amount) => tell(&amount),
        None => line("consequence.loan-unknown", []),
    }])
}

/// What a lender offers.
fn offered(firm: &Firm, record: &FinanceOffered) -> Result<Vec<Consequence>, UserError> {
    of_amount(firm, &record.finance, |amount| {
        let [advance, fee] = [record.advance, record.fee].map(|share| values::part(share, Some(amount)));
        line("consequence.loan-offered", [("amount", advance), ("fee", fee)])
    })
}

/// The advance has gone from one side to the other.
fn moved(firm: &Firm, us: &Party, subject: &Subject, code: &str) -> Result<Vec<Consequence>, UserError> {
    let Some(View::Finance(finance)) = detail::view_ahead(firm, subject)? else {
        return Ok(Vec::new());
    };
    let Some(offer) = finance.offers.first() else {
        return Ok(Vec::new());
    };
    let mut sides = [&finance.seller, &offer.lender]
        .into_iter()
        .filter_map(|side| who(side));
    let Some(other) = sides.find(|side| *side != Who::Party(*us)) else {
        return Ok(Vec::new());
    };
    let party = names::who(firm, &other)?;
    of_amount(firm, subject, |amount| {
        let advance = values::part(offer.advance, Some(amount));
        line(code, [("party", party), ("amount", advance)])
    })
}

/// A lender's offer is taken.
fn taken(firm: &Firm, record: &FinanceAccepted) -> Result<Vec<Consequence>, UserError> {
    let finance = detail::view_ahead(firm, &record.finance)?;
    let invoice = detail::view_ahead(firm, &record.invoice)?;
    let (Some(View::Finance(finance)), Some(View::Invoice(invoice))) = (finance, invoice) else {
        return Ok(Vec::new());
    };
    let amount = billed(firm, &invoice)?;
    let (id, mut offers) = (record.offer.to_string(), finance.offers.iter());
    let (Some(offer), Some(amount)) = (offers.find(|offer| offer.record == id), amount) else {
        return Ok(Vec::new());
    };
    let party = names::who(firm, &Who::Party(record.lender))?;
    let [advance, fee] = [offer.advance, offer.fee].map(|share| values::part(share, Some(&amount)));
    let values = [("party", party.clone()), ("amount", advance), ("fee", fee)];
    let mut lines = vec![line("consequence.loan-taken", values)];
    if let Ok(due) = invoice.due.parse::<Time>() {
        lines.push(line("consequence.loan-back", [("party", party)]).at("by", due));
    }
    Ok(lines)
}
