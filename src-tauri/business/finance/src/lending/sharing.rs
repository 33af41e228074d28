//! Shares the shipments and filings behind an invoice with its lenders, by grants that expire.

use super::query::{firm, invoiced_orders};
use super::types::UnsharedSubject;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Party, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::credit::records::{FinanceRequested, credit_file};
use systems::credit::view::FinanceStage;
use systems::grants::grant_subject;
use systems::grants::records::GrantGiven;
use systems::shared::goods::PartyRef;
use systems::view::FinanceView;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::reads::Lookups;
use workspace::signing::review::review;
use workspace::signing::types::Review;

/// How long a grant outlasts the invoice's due day, or today if that has passed.
const GRANT_DAYS: u64 = 30;

/// The shipments and filings that the seller of an invoice can grant, and who reads them.
pub(super) struct Sharing<'a> {
    pending: &'a PendingView<'a>,
    /// Each with the firms whose grants count.
    subjects: BTreeMap<Subject, BTreeSet<Party>>,
    /// The last moments of the grants that were looked at.
    pub(super) expiries: Vec<Time>,
}

impl<'a> Sharing<'a> {
    /// Another firm's filing is left out: its shipment's records hold the decisions on it.
    pub(super) fn read(pending: &'a PendingView<'a>, invoice: &Subject) -> Result<Self> {
        let mut sharing = Self {
            pending,
            subjects: BTreeMap::new(),
            expiries: Vec::new(),
        };
        let Some(seller) = invoice.owner().filter(|_| pending.workspace.is_alliance()) else {
            return Ok(sharing);
        };
        for order in invoiced_orders(pending, invoice)? {
            if let Some(View::Order(order)) = pending.view_with_pending_deals(&order)? {
                for shipment in &order.shipments {
                    sharing.add_shipment(parse_subject(&shipment.subject)?, seller)?;
                }
            }
        }
        Ok(sharing)
    }

    fn add_shipment(&mut self, subject: Subject, seller: Party) -> Result<()> {
        let pending = self.pending;
        let Some(state) = pending.confirmed_or_new_state(&subject)? else {
            let owner = BTreeSet::from_iter(subject.owner());
            self.subjects.insert(subject, owner);
            return Ok(());
        };
        if let State::Shipment(shipment) = &*state {
            for (filing, _) in shipment.filings().filter(|(filing, _)| filing.owner() == Some(seller)) {
                self.subjects.insert(filing.clone(), BTreeSet::from([seller]));
            }
        }
        let parties = Lookups::run(|lookups| {
            systems::access::parties(&subject, &state, &|other| {
                lookups.value(pending.confirmed_or_new_state(other))
            })
        })?;
        self.subjects.insert(subject, parties);
        Ok(())
    }

    /// What a lender may not read at a time, each with whether we can grant it.
    pub(super) fn hidden_from(&mut self, lender: &Party, time: Time) -> Result<Vec<(Subject, bool)>> {
        let us = self.pending.workspace.party();
        let mut hidden = Vec::new();
        for (subject, parties) in &self.subjects {
            let mut is_read = parties.contains(lender);
            for party in parties {
                let state = self
                    .pending
                    .entry(&grant_subject(party, lender))?
                    .map(|entry| entry.state);
                if let Some(State::Grant(grants)) = state.as_deref() {
                    is_read |= grants.covers(subject, time);
                    self.expiries.extend(grants.expiry(subject));
                }
            }
            if !is_read {
                hidden.push((subject.clone(), parties.contains(&us)));
            }
        }
        Ok(hidden)
    }
}

/// The lenders that still decide on a request or have lent on it.
pub(super) fn open_lenders(view: &FinanceView) -> Vec<Party> {
    let is_open = |lender: &&String| match view.stage {
        FinanceStage::Asked => view.obstacle.is_none() && !view.declined.contains(lender),
        FinanceStage::Pledged | FinanceStage::Sent | FinanceStage::Drawn => {
            view.offers.iter().any(|offer| offer.lender == **lender)
        }
        FinanceStage::Repaid | FinanceStage::Ended => false,
    };
    view.lenders
        .iter()
        .filter(is_open)
        .filter_map(|lender| lender.parse().ok())
        .collect()
}

/// For the seller what any of its lenders cannot read, and for a lender what it cannot.
pub(super) fn unshared(pending: &PendingView<'_>, view: &FinanceView) -> Result<Vec<UnsharedSubject>> {
    let workspace = pending.workspace;
    let us = workspace.party();
    let mut lenders = open_lenders(view);
    if view.seller != us.to_string() {
        lenders.retain(|lender| *lender == us);
    }
    let mut sharing = Sharing::read(pending, &parse_subject(&view.invoice)?)?;
    let mut found = Vec::new();
    for lender in lenders {
        for (subject, can_grant) in sharing.hidden_from(&lender, workspace.clock.now())? {
            found.push(UnsharedSubject {
                r#type: subject.type_name().to_owned(),
                number: names::number_of(&subject),
                subject: subject.to_string(),
                lender: firm(workspace, &PartyRef::Party(lender))?,
                can_grant,
            });
        }
    }
    Ok(found)
}

fn grant(subject: Subject, reader: Party, until: Time) -> Payload {
    let until = Some(until);
    Payload::GrantGiven(GrantGiven { subject, reader, until })
}

/// A grant that lasts longer already is left as it is.
fn missing_grants(pending: &PendingView<'_>, invoice: &Subject, lenders: &[Party]) -> Result<Vec<Payload>> {
    let state = pending.confirmed_or_new_state(invoice)?;
    let Some(facts) = state.as_deref().and_then(State::invoice) else {
        return Ok(Vec::new());
    };
    let from = days::day_of(facts.due).max(days::today(pending.workspace));
    let until = days::end_of(from + chrono::Days::new(GRANT_DAYS))?;
    let mut sharing = Sharing::read(pending, invoice)?;
    let mut grants = Vec::new();
    for lender in lenders {
        for (subject, can_grant) in sharing.hidden_from(lender, until)? {
            if can_grant {
                grants.push(grant(subject, *lender, until));
            }
        }
    }
    Ok(grants)
}

/// Reviews a request for finance together with its grants.
pub(super) fn review_request(
    workspace: &Workspace,
    request: &FinanceRequested,
    score_until: Option<Time>,
) -> Result<Review> {
    let mut payloads = vec![Payload::FinanceAsked(request.clone())];
    if let Some(until) = score_until {
        let file = credit_file(&workspace.party());
        payloads.extend(request.lenders.iter().map(|lender| grant(file.clone(), *lender, until)));
    }
    payloads.extend(missing_grants(
        &PendingView::new(workspace),
        &request.invoice,
        &request.lenders,
    )?);
    review(workspace, &payloads, Vec::new(), &[])
}

/// Reviews the grants that the lenders of an open request or financing lack.
pub(super) fn review_grants(workspace: &Workspace, finance: &Subject) -> Result<Review> {
    let pending = PendingView::new(workspace);
    let Some(View::Finance(view)) = pending.view_with_pending_deals(finance)? else {
        return Err(ErrorCode::UnknownSubject.at("finance").with("value", finance));
    };
    let grants = missing_grants(&pending, &parse_subject(&view.invoice)?, &open_lenders(&view))?;
    if grants.is_empty() {
        return Err(ErrorCode::LendingNothingToShare.at("finance"));
    }
    review(workspace, &grants, Vec::new(), &[])
}
