//! The lender's book: open positions, the exposure to each firm against our limits, and ageing. Nothing is added across
//! currencies.

use super::{alerts, figures, firm};
use crate::lending::types::{
    LendingAgeing, LendingAlert, LendingBook, LendingExposure, LendingFirm, LendingOffer, LendingPosition,
};
use base::convert::{any_language, parse_party, parse_subject};
use base::error::Result;
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::Payload;
use systems::credit::view::{FinanceStage, GuaranteeStage, LoanStage};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::names::resolve;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, rows};
use workspace::reads::is_unreadable;
use workspace::records::details::{self, Details};

/// The days in arrears up to which each bucket but the last reaches.
const BUCKET_DAYS: [u32; 4] = [0, 30, 60, 90];

/// Our limits: sealed details about our own firm, so that not even a validator learns for whom we have one.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Limits {
    pub(crate) limits: Vec<Limit>,
}

/// The most that we want to have at risk with a firm in one currency.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Limit {
    pub(crate) firm: PartyRef,
    pub(crate) limit: Money,
}

impl Details for Limits {
    const NAME: &'static str = "lending_limits";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
}

pub(crate) fn read_limits(workspace: &Workspace) -> Result<Limits> {
    Ok(details::read(workspace, &Subject::party(&workspace.party()))?.unwrap_or_default())
}

/// The borrower and the debtor of a financing, loan or guarantee, if we are its lender or guarantor.
pub(super) fn obligors(view: &View, us: &Party) -> Option<(PartyRef, Option<PartyRef>)> {
    let key = us.to_string();
    match view {
        View::Finance(finance) => {
            let is_ours = match finance.stage {
                FinanceStage::Asked => finance.lenders.contains(&key) && !finance.declined.contains(&key),
                _ => finance.offers.iter().any(|offer| offer.lender == key),
            };
            Some((parse_party(&finance.seller).filter(|_| is_ours)?, finance.payer.clone()))
        }
        View::Loan(loan) if loan.lender == PartyRef::Party(*us) => Some((loan.borrower.clone(), None)),
        View::Guarantee(guarantee) if guarantee.guarantor == key => Some((parse_party(&guarantee.debtor)?, None)),
        _ => None,
    }
}

/// The amount and deadline of our offer, while the other side can accept it.
fn open_offer(workspace: &Workspace, figures: &figures::Figures, row: &Row) -> Option<(Option<Money>, String)> {
    let (us, mut amount) = (workspace.party().to_string(), figures.amount.clone());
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

fn positions_and_offers(pending: &PendingView<'_>) -> Result<(Vec<LendingPosition>, Vec<LendingOffer>)> {
    let (workspace, mut found, mut offers) = (pending.workspace, Vec::new(), Vec::new());
    for row in rows::open(workspace, &["finance", "loan", "guarantee"], u32::MAX)?.rows {
        let Some(figures) = figures::read(pending, &parse_subject(&row.subject)?)? else {
            continue;
        };
        let Some((borrower, debtor)) = obligors(&figures.view, &workspace.party()) else {
            continue;
        };
        if let Some((amount, until)) = open_offer(workspace, &figures, &row) {
            offers.push(LendingOffer {
                subject: row.subject.clone(),
                r#type: row.r#type.clone(),
                number: row.number.clone(),
                borrower: firm(workspace, &borrower)?,
                amount,
                until,
            });
        }
        if !figures.is_open {
            continue;
        }
        let mut alerts = Vec::from_iter((figures.days_late > 0).then_some(LendingAlert::Arrears));
        alerts.extend(alerts::find(pending, &figures.view)?);
        found.push(LendingPosition {
            borrower: firm(workspace, &borrower)?,
            debtor: debtor.map(|debtor| firm(workspace, &debtor)).transpose()?,
            outstanding: figures.outstanding,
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
    found.sort_by(|a, b| b.days_late.cmp(&a.days_late).then_with(|| a.due.cmp(&b.due)));
    offers.sort_by(|a, b| a.until.cmp(&b.until));
    Ok((found, offers))
}

/// No exposure and no limit.
pub(super) fn no_exposure(firm: &LendingFirm, currency: &str) -> LendingExposure {
    LendingExposure {
        firm: firm.clone(),
        currency: currency.to_owned(),
        total: 0,
        as_debtor: 0,
        limit: None,
    }
}

type Exposures = BTreeMap<(PartyRef, String), LendingExposure>;

fn exposure<'a>(exposures: &'a mut Exposures, firm: &LendingFirm, currency: &str) -> &'a mut LendingExposure {
    let entry = exposures.entry((firm.id.clone(), currency.to_owned()));
    entry.or_insert_with(|| no_exposure(firm, currency))
}

/// An advance counts against both seller and buyer, since either may have to repay it.
fn exposures(workspace: &Workspace, positions: &[LendingPosition], limits: &Limits) -> Result<Exposures> {
    let mut found = Exposures::new();
    for Limit { firm: who, limit } in &limits.limits {
        exposure(&mut found, &firm(workspace, who)?, &limit.currency).limit = Some(limit.amount);
    }
    for position in positions {
        let Some(money) = &position.outstanding else { continue };
        let borrower = exposure(&mut found, &position.borrower, &money.currency);
        borrower.total = borrower.total.saturating_add(money.amount);
        if let Some(debtor) = &position.debtor {
            let debtor = exposure(&mut found, debtor, &money.currency);
            debtor.total = debtor.total.saturating_add(money.amount);
            debtor.as_debtor = debtor.as_debtor.saturating_add(money.amount);
        }
    }
    Ok(found)
}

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
        let part = match position.awaits_payout {
            true => &mut line.awaiting_payout,
            false => &mut line.buckets[bucket],
        };
        *part = part.saturating_add(money.amount);
    }
    found.into_values().collect()
}

pub(crate) fn read(pending: &PendingView<'_>, limits: &Limits) -> Result<LendingBook> {
    let (mut positions, offers) = positions_and_offers(pending)?;
    let exposures = exposures(pending.workspace, &positions, limits)?;
    for position in &mut positions {
        let Some(money) = &position.outstanding else { continue };
        let firms = std::iter::once(&position.borrower).chain(&position.debtor);
        let mut own = firms.filter_map(|firm| exposures.get(&(firm.id.clone(), money.currency.clone())));
        if own.any(|exposure| exposure.exceeds_with(0)) {
            position.alerts.push(LendingAlert::Limit);
        }
    }
    let mut exposures: Vec<LendingExposure> = exposures.into_values().collect();
    exposures.sort_by_cached_key(|one| (!one.exceeds_with(0), any_language(&one.firm.name).to_owned()));
    Ok(LendingBook {
        lacks_limits: None,
        ageing: ageing(&positions),
        positions,
        offers,
        exposures,
    })
}

/// The book, and whether our limits could be read for it. A device without them can still open Home and sign.
pub(crate) fn read_for_alerts(pending: &PendingView<'_>) -> Result<(LendingBook, bool)> {
    match read_limits(pending.workspace) {
        Err(error) if is_unreadable(&error) => Ok((read(pending, &Limits::default())?, false)),
        limits => Ok((read(pending, &limits?)?, true)),
    }
}

/// Whether an exposure has a limit, and lacks a position whose amount is not known here.
pub(crate) fn is_unchecked(book: &LendingBook, exposure: &LendingExposure) -> bool {
    let unknown = book.positions.iter().filter(|position| position.outstanding.is_none());
    let mut firms = unknown.flat_map(|position| std::iter::once(&position.borrower).chain(&position.debtor));
    exposure.limit.is_some() && firms.any(|firm| firm.id == exposure.firm.id)
}

/// The exposures to these firms against which a further amount in this currency is judged: the one in that currency if
/// it has a limit, and otherwise those with a limit in another.
pub(crate) fn limited(
    workspace: &Workspace,
    book: &LendingBook,
    firms: &[PartyRef],
    currency: &str,
) -> Result<Vec<LendingExposure>> {
    let firms: Vec<PartyRef> = firms.iter().map(|who| resolve(workspace, who)).collect::<Result<_>>()?;
    let mut found = book.exposures.clone();
    found.retain(|one| firms.contains(&one.firm.id) && one.limit.is_some());
    let same = found.iter().filter(|one| one.currency == currency);
    let covered: Vec<PartyRef> = same.map(|one| one.firm.id.clone()).collect();
    found.retain(|one| one.currency == currency || !covered.contains(&one.firm.id));
    Ok(found)
}
