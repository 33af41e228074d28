//! Collects the data for a contract's PDFs: the contract itself and the statement of penalties.

use crate::api::View;
use crate::business::effects::prices_total;
use crate::business::marketplace::pdf as orders;
use crate::business::pdf_data::PdfData;
use crate::core::convert::parse_subject;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use crate::pdf::{Claim, ClaimStatus, Contract, PdfContent, Penalties};
use crate::query::{timeline, views};
use crate::records::private::{PRINTED_NOTE_FIELDS, printed_note};
use ledger::{Hash, Time};
use systems::Payload;
use systems::contracts::view::{ClaimStage, ClauseView, ContractClaimView, ContractStage, ExplainedOutcome};
use systems::shared::money::Bps;
use systems::view::{ContractView, OrderView};

fn load_order(workspace: &Workspace, view: &ContractView) -> Result<OrderView> {
    match views::load_view(workspace, &parse_subject(&view.order)?)? {
        Some(View::Order(order)) => Ok(order),
        _ => Err(ErrorCode::PaperTooEarly.into()),
    }
}

/// The contract with the order that it is on.
pub(crate) fn contract_pdf(workspace: &Workspace, view: &ContractView) -> Result<PdfData> {
    let (mut deal, mut sources) = orders::agreed_deal_with_sources(workspace, &load_order(workspace, view)?)?;
    let (mut offered, mut concluded) = (None, None);
    for decoded in timeline::history(workspace, &parse_subject(&view.subject)?)? {
        let signed = Some((decoded.stored.record.id(), decoded.stored.time));
        match decoded.payload {
            Payload::ContractOffered(_) => offered = signed,
            Payload::ContractAccepted(_) => concluded = signed,
            _ => {}
        }
    }
    let (offer, at): (Hash, Time) = offered.ok_or(ErrorCode::PaperTooEarly)?;
    deal.note = printed_note(workspace, &offer)?;
    sources.push((offer, PRINTED_NOTE_FIELDS.to_vec()));
    sources.extend(concluded.map(|(record, _)| (record, Vec::new())));
    Ok(PdfData {
        content: PdfContent::Contract(Contract {
            number: view.number.clone(),
            deal,
            offered: at,
            concluded: concluded.map(|(_, at)| at),
            clauses: view.clauses.iter().map(|clause| clause.text.clone()).collect(),
            dispute_days: view.dispute_days,
            law: view.law.clone(),
            forum: view.forum.clone(),
        }),
        record: None,
        source_records: sources,
    })
}

/// The statement of penalties as of now.
pub(crate) fn penalties_pdf(workspace: &Workspace, view: &ContractView) -> Result<PdfData> {
    let bound = matches!(view.stage, ContractStage::Binding | ContractStage::Cancelled);
    let claims: Vec<Claim> = view.clauses.iter().enumerate().flat_map(clause_claims).collect();
    if !bound || claims.is_empty() {
        return Err(ErrorCode::PaperTooEarly.into());
    }
    let (deal, mut sources) = orders::agreed_deal_with_sources(workspace, &load_order(workspace, view)?)?;
    // The records of conclusion, claims, disputes, settlements and payments.
    let history = timeline::history(workspace, &parse_subject(&view.subject)?)?;
    let contract_records = history.iter().map(|history| &history.stored.record);
    let contract_records = contract_records.filter(|record| record.kind().without_form().starts_with("contracts."));
    let contract_records = contract_records.map(|record| record.id());
    for record in claims
        .iter()
        .flat_map(|claim| claim.records.clone())
        .chain(contract_records)
    {
        if sources.iter().all(|(known, _)| *known != record) {
            sources.push((record, Vec::new()));
        }
    }
    Ok(PdfData {
        content: PdfContent::Penalties(Penalties {
            contract: view.number.clone(),
            order: deal.number,
            seller: deal.seller,
            buyer: deal.buyer,
            value: deal.prices.map(prices_total),
            claims,
        }),
        record: None,
        source_records: sources,
    })
}

/// The entries for a clause: its claim, and what has accrued since or without one.
fn clause_claims((place, clause): (usize, &ClauseView)) -> Vec<Claim> {
    let line = |evaluation: &ExplainedOutcome, share: Bps, status| Claim {
        clause: u8::try_from(place + 1).unwrap_or(u8::MAX),
        text: clause.text.clone(),
        debtor: clause.clause.debtor(),
        steps: evaluation.lines.clone(),
        claimed_before: Bps(0),
        share,
        outstanding: Bps(share.0.saturating_sub(clause.met.0)),
        status,
        until: None,
        records: evaluation.outcome.records.clone(),
    };
    let now = &clause.now;
    let mut lines = match &clause.claim {
        None => vec![line(now, now.outcome.share, ClaimStatus::Running)],
        Some(claim) => vec![claim_entry(claim, line)],
    };
    if let (Some(claim), Some(_)) = (&clause.claim, &now.claim_as_of) {
        let before = claim.share.max(clause.met);
        let more = Bps(now.outcome.share.0.saturating_sub(before.0));
        lines.push(Claim {
            claimed_before: before,
            outstanding: more,
            ..line(now, more, ClaimStatus::Running)
        });
    }
    lines.retain(|line| line.share > Bps(0));
    lines
}

fn claim_entry(claim: &ContractClaimView, line: impl Fn(&ExplainedOutcome, Bps, ClaimStatus) -> Claim) -> Claim {
    let status = match claim.stage {
        ClaimStage::Open => ClaimStatus::Open,
        ClaimStage::Due => ClaimStatus::Due,
        ClaimStage::Disputed => ClaimStatus::Disputed,
        ClaimStage::Met => ClaimStatus::Met,
    };
    let until = (status == ClaimStatus::Open).then_some(&claim.until);
    Claim {
        until: until.and_then(|until| until.parse().ok()),
        ..line(&claim.reckoned, claim.share, status)
    }
}
