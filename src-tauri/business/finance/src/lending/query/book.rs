//! The lender's book: open positions, the exposure to each firm against our limits, and ageing. Nothing is added across
//! currencies. A *position* is a loan, financing or guarantee that we have granted, and *exposure* is what we have at
//! risk in them.

use super::exposure::Exposures;
use super::{alerts, figures, firm, under_correction};
use crate::lending::roles::IN_BOOK;
use crate::lending::types::{GuaranteeDebt, LendingAgeing, LendingAlert, LendingBook, LendingOffer, LendingPosition};
use base::convert::parse_party;
use base::error::Result;
use base::sort::IndirectSort;
use goods::concerns::Finder;
use ledger::{Party, Time};
use std::collections::BTreeMap;
use systems::credit::view::{FinanceStage, GuaranteeStage, LoanStage};
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, names};

/// The upper bounds of the ageing buckets, in days late. A last bucket takes the rest.
const BUCKET_DAYS: [u32; 4] = [0, 30, 60, 90];

/// The borrower and the debtor of a financing, loan or guarantee, if we are its lender or guarantor. Only a financing
/// has a debtor: the invoice's buyer. While it is a request, every asked lender that has not declined counts.
pub(crate) fn obligors(view: &View, us: &Party) -> Option<(PartyRef, Option<PartyRef>)> {
    let key = us.to_string();
    match view {
        View::Finance(finance) => {
            let is_ours = match finance.stage {
                FinanceStage::Asked => finance.lenders.contains(&key) && !finance.declined.contains(&key),
                _ => finance.offers.iter().any(|offer| offer.lender == key),
            };
            if !is_ours {
                return None;
            }
            Some((parse_party(&finance.seller)?, finance.payer.clone()))
        }
        View::Loan(loan) if loan.lender == PartyRef::Party(*us) => Some((loan.borrower.clone(), None)),
        View::Guarantee(guarantee) if guarantee.guarantor == key => Some((parse_party(&guarantee.debtor)?, None)),
        _ => None,
    }
}

/// The amount and deadline of our offer, while the other side can accept it.
pub(crate) fn open_offer(
    workspace: &Workspace,
    figures: &figures::Figures,
    row: &Row,
) -> Option<(Option<Money>, String)> {
    let us = workspace.party().to_string();
    let mut amount = figures.amount.clone();
    let until = match &figures.view {
        View::Finance(finance) if finance.stage == FinanceStage::Asked => {
            let offer = finance.offers.iter().find(|offer| offer.lender == us)?;
            if let Some(invoiced) = &mut amount {
                invoiced.amount = offer.advance.of(invoiced.amount);
            }
            &offer.until
        }
        View::Loan(loan) if loan.stage == LoanStage::Proposed && loan.proposer == us => loan.until.as_ref()?,
        View::Guarantee(guarantee) if guarantee.stage == GuaranteeStage::Offered => row.due.as_ref()?,
        _ => return None,
    };
    (workspace.clock.now() <= until.parse::<Time>().ok()?).then(|| (amount, until.clone()))
}

/// Our open positions, the most overdue first, and our open offers by deadline.
fn positions_and_offers(pending: &PendingView<'_>) -> Result<(Vec<LendingPosition>, Vec<LendingOffer>)> {
    let workspace = pending.workspace;
    let mut found = Vec::new();
    let mut offers = Vec::new();
    let mut rows = Vec::from_iter(IN_BOOK.subjects(workspace, "")?.iter().map(Row::from_subject));
    workspace
        .node
        .with_outbox(|tables| names::refresh_rows(workspace, tables, &mut rows))?;
    let mut finder = Finder::new(workspace);
    for row in rows {
        let Some(figures) = figures::read(pending, &row.subject)? else {
            continue;
        };
        let Some((borrower, debtor)) = obligors(&figures.view, &workspace.party()) else {
            continue;
        };
        if let Some((amount, until)) = open_offer(workspace, &figures, &row) {
            offers.push(LendingOffer {
                subject: row.subject.clone(),
                r#type: row.r#type,
                number: row.number.clone(),
                borrower: firm(workspace, &borrower)?,
                amount,
                until,
            });
        }
        if !figures.is_open {
            continue;
        }
        let mut alerts = Vec::new();
        if figures.days_late > 0 {
            alerts.push(LendingAlert::Arrears);
        }
        alerts.extend(alerts::find(pending, &mut finder, &figures.view)?);
        let mut calls = figures.guarantee.iter().flat_map(|guarantee| &guarantee.sheet.calls);
        if calls.any(|call| call.recourse.as_ref().is_some_and(GuaranteeDebt::is_open)) {
            alerts.push(LendingAlert::Recourse);
        }
        found.push(LendingPosition {
            borrower: firm(workspace, &borrower)?,
            debtor: debtor.map(|debtor| firm(workspace, &debtor)).transpose()?,
            outstanding: figures.outstanding,
            balance: figures.balance,
            awaits_payout: figures.awaits_payout,
            due: row.due.map(|due| days::day_of_text(&due).to_string()),
            days_late: figures.days_late,
            alerts,
            subject: row.subject,
            r#type: row.r#type,
            number: row.number,
            status: row.status,
        });
    }
    found.order_by(|a, b| b.days_late.cmp(&a.days_late).then_with(|| a.due.cmp(&b.due)));
    offers.order_by(|a, b| a.until.cmp(&b.until));
    Ok((found, offers))
}

/// Sums the positions by currency and days late. Money that is not yet paid out cannot be late, and is summed apart.
fn ageing(positions: &[LendingPosition]) -> Vec<LendingAgeing> {
    let mut found: BTreeMap<&str, LendingAgeing> = BTreeMap::new();
    for position in positions {
        let Some(money) = &position.outstanding else { continue };
        let line = found.entry(&money.currency).or_insert_with(|| LendingAgeing {
            currency: money.currency.clone(),
            total: 0,
            awaiting_payout: 0,
            buckets: vec![0; BUCKET_DAYS.len() + 1],
        });
        let bucket = BUCKET_DAYS.partition_point(|days| *days < position.days_late);
        line.total = line.total.saturating_add(money.amount);
        let part = if position.awaits_payout {
            &mut line.awaiting_payout
        } else {
            &mut line.buckets[bucket]
        };
        *part = part.saturating_add(money.amount);
    }
    found.into_values().collect()
}

pub(super) fn read(pending: &PendingView<'_>) -> Result<LendingBook> {
    let (mut positions, offers) = positions_and_offers(pending)?;
    let mut exposures = Exposures::read(pending.workspace)?;
    for position in &mut positions {
        let Some(money) = &position.outstanding else { continue };
        let mut firms = std::iter::once(&position.borrower).chain(&position.debtor);
        if firms.any(|firm| exposures.entry(firm.id.clone(), &money.currency).exceeds_with(0)) {
            position.alerts.push(LendingAlert::Limit);
        }
    }
    Ok(LendingBook {
        lacks_limits: (!exposures.has_limits).then_some(true),
        under_correction: under_correction::numbers(pending, None)?,
        ageing: ageing(&positions),
        positions,
        offers,
        exposures: exposures.select(|_| true)?,
    })
}
