//! Collects the data for a contract's statement of penalties.

use super::penalties::{Claim, ClaimStatus, Penalties};
use crate::papers::consignment;
use crate::papers::consignment::order::OrderHistory;
use crate::papers::report_data::PdfData;
use base::error::{ErrorCode, Result};
use systems::contracts::view::{ClaimStage, ClauseView, ContractClaimView, ContractStage, ExplainedOutcome};
use systems::shared::money::Bps;
use systems::view::ContractView;
use workspace::hooks::effects::order_total;
use workspace::open_ledger::Workspace;
use workspace::query::timeline;
use workspace::records::private::PRINTED_NOTE_FIELDS;

/// The statement of penalties as of now.
pub fn penalties_pdf(workspace: &Workspace, view: &ContractView) -> Result<PdfData<Penalties>> {
    // A contract whose order was cancelled keeps what had accrued by then.
    let bound = matches!(view.stage, ContractStage::Binding | ContractStage::Cancelled);
    let claims: Vec<Claim> = view.clauses.iter().enumerate().flat_map(clause_claims).collect();
    if !bound || claims.is_empty() {
        return Err(ErrorCode::PaperTooEarly.into());
    }
    let pending = workspace.pending();
    let order = OrderHistory::read(&pending, &view.order)?;
    let deal = consignment::of_order(&pending, &order, order.issued())?;
    let value = order_total(workspace, &order.view)?;
    // The records that the statement cites, each with the private fields that it uses. It prints no notes.
    let mut sources = deal.sources;
    for (_, fields) in &mut sources {
        fields.retain(|field| !PRINTED_NOTE_FIELDS.contains(field));
    }
    // The records of conclusion, claims, disputes, settlements and payments.
    let history = timeline::history(workspace, &view.subject)?;
    let contract_records = history.iter().map(|history| &history.stored.record);
    let contract_records = contract_records.filter(|record| record.kind().without_form().starts_with("contracts."));
    let contract_records = contract_records.map(|record| record.id());
    let claim_records = claims.iter().flat_map(|claim| claim.records.clone());
    for record in claim_records.chain(contract_records) {
        if sources.iter().all(|(known, _)| *known != record) {
            sources.push((record, Vec::new()));
        }
    }
    Ok(PdfData {
        content: Penalties {
            contract: view.number.clone(),
            order: order.view.number,
            seller: deal.seller,
            buyer: deal.buyer,
            value,
            claims,
        },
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
        is_earlier_part: false,
        share,
        outstanding: Bps(share.0.saturating_sub(clause.met.0)),
        status,
        until: None,
        records: evaluation.outcome.records.clone(),
    };
    let now = &clause.now;
    let mut lines = match &clause.claim {
        None => vec![line(now, now.outcome.share, ClaimStatus::Running)],
        Some(claim) => claim_entries(claim, line),
    };
    let can_claim_more = now.claim_as_of.is_some();
    if can_claim_more && let Some(claim) = &clause.claim {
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

/// One entry, or two if earlier claims have made a part of it due.
fn claim_entries(claim: &ContractClaimView, line: impl Fn(&ExplainedOutcome, Bps, ClaimStatus) -> Claim) -> Vec<Claim> {
    let status = match claim.stage {
        ClaimStage::Open => ClaimStatus::Open,
        ClaimStage::Due => ClaimStatus::Due,
        ClaimStage::Disputed => ClaimStatus::Disputed,
        ClaimStage::Met => ClaimStatus::Met,
    };
    let until = (status == ClaimStatus::Open).then_some(&claim.until);
    let whole = Claim {
        until: until.and_then(|until| until.parse().ok()),
        ..line(&claim.reckoned, claim.share, status)
    };
    let Some(due) = claim.due_before else {
        return vec![whole];
    };
    let rest = Bps(claim.share.0.saturating_sub(due.0));
    vec![
        Claim {
            is_earlier_part: true,
            ..line(&claim.reckoned, due, ClaimStatus::Due)
        },
        Claim {
            claimed_before: due,
            share: rest,
            outstanding: rest,
            ..whole
        },
    ]
}
