//! Finds which of the shipments and customs filings behind an invoice its lenders cannot read. A lender reads one if it
//! is a party to it, or if one of the parties has given it a *grant*: a read permission that may expire.

use super::{firm, invoiced_orders};
use crate::lending::types::UnsharedSubject;
use base::error::Result;
use ledger::{Party, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::credit::view::FinanceStage;
use systems::grants::grant_subject;
use systems::shared::goods::PartyRef;
use systems::view::FinanceView;
use systems::{HasSubjectType, State};
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::reads::Lookups;

/// The shipments and filings that the seller of an invoice can grant, and who reads them.
pub(crate) struct Sharing<'a> {
    pending: &'a PendingView<'a>,
    /// Each with the firms whose grants count.
    subjects: BTreeMap<Subject, BTreeSet<Party>>,
    /// When the grants that [`Self::hidden_from`] has looked at expire.
    pub(crate) expiries: Vec<Time>,
}

impl<'a> Sharing<'a> {
    /// Another firm's filing is left out: its shipment's records hold the decisions on it.
    pub(crate) fn read(pending: &'a PendingView<'a>, invoice: &Subject) -> Result<Self> {
        let mut sharing = Self {
            pending,
            subjects: BTreeMap::new(),
            expiries: Vec::new(),
        };
        // Only in an alliance do lenders read the same ledger.
        let Some(seller) = invoice.owner().filter(|_| pending.workspace.is_alliance()) else {
            return Ok(sharing);
        };
        for order in invoiced_orders(pending, invoice)? {
            if let Some(View::Order(order)) = pending.view(&order)? {
                for shipment in &order.shipments {
                    sharing.add_shipment(shipment.subject.clone(), seller)?;
                }
            }
        }
        Ok(sharing)
    }

    fn add_shipment(&mut self, subject: Subject, seller: Party) -> Result<()> {
        let pending = self.pending;
        let Some(state) = pending.state(&subject)? else {
            // Of a shipment that is not held here, the only known party is its owner.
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
            systems::access::parties(&subject, &state, &|other| lookups.value(pending.state(other)))
        })?;
        self.subjects.insert(subject, parties);
        Ok(())
    }

    /// The subjects that a lender cannot read at `time`, each with whether we can grant access to it.
    pub(crate) fn hidden_from(&mut self, lender: &Party, time: Time) -> Result<Vec<(Subject, bool)>> {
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
pub(crate) fn open_lenders(view: &FinanceView) -> Vec<Party> {
    let is_open = |lender: &&String| match view.stage {
        // An obstacle is a rule that prevents financing the invoice, which leaves nothing to decide.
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

/// The subjects that lenders cannot read. The seller is told of all its lenders, and a lender only of itself.
pub(super) fn unshared(pending: &PendingView<'_>, view: &FinanceView) -> Result<Vec<UnsharedSubject>> {
    let workspace = pending.workspace;
    let us = workspace.party();
    let mut lenders = open_lenders(view);
    if view.seller != us.to_string() {
        lenders.retain(|lender| *lender == us);
    }
    let mut sharing = Sharing::read(pending, &view.invoice)?;
    let mut found = Vec::new();
    for lender in lenders {
        for (subject, can_grant) in sharing.hidden_from(&lender, workspace.clock.now())? {
            found.push(UnsharedSubject {
                r#type: subject.subject_type(),
                number: names::number_of(&subject),
                subject,
                lender: firm(workspace, &PartyRef::Party(lender))?,
                can_grant,
            });
        }
    }
    Ok(found)
}
