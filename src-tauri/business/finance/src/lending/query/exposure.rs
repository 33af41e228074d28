//! Our limits, and the exposure to each firm, which the read model sums. Nothing is added across currencies.
//! *Exposure* is what we have at risk with a firm in our *positions*: open loans, financings and guarantees. `LENT`
//! sums it for the firm as borrower, and `FINANCED` as the buyer (debtor) of invoices that we have financed.

use crate::lending::roles::{FINANCED, LENT, TYPES, UNREADABLE_POSITION};
use crate::lending::types::{LendingExposure, LendingFirm};
use base::convert::any_language;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::Money;
use trade::billing::query::firm::firm_of;
use workspace::open_ledger::Workspace;
use workspace::query::names::{display_name, resolve};
use workspace::read_model;
use workspace::reads::is_unreadable;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::{Rows, Shape};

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
    /// Two computers' edits are joined row by row, and rows are matched by their firm.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[("limits", Shape::Rows(&Rows::by(&["firm"])))]));
}

pub(crate) fn read_limits(workspace: &Workspace) -> Result<Limits> {
    Ok(details::read(workspace, &Subject::party(&workspace.party()))?.unwrap_or_default())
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

/// The exposures for each firm and currency with a position or a limit.
pub(crate) struct Exposures<'a> {
    workspace: &'a Workspace,
    /// By firm and currency. The firms' names are empty until [`Self::select`] reads them.
    all: BTreeMap<(PartyRef, String), LendingExposure>,
    /// The firms with a position whose amount is not known here.
    pub(super) unknown: BTreeSet<PartyRef>,
    /// Whether our limits could be read. A device without them can still open Home and sign.
    pub(crate) has_limits: bool,
}

impl<'a> Exposures<'a> {
    pub(crate) fn read(workspace: &'a Workspace) -> Result<Self> {
        let limits = match read_limits(workspace) {
            Err(error) if is_unreadable(&error) => None,
            limits => Some(limits?),
        };
        let mut found = Self {
            workspace,
            all: BTreeMap::new(),
            unknown: BTreeSet::new(),
            has_limits: limits.is_some(),
        };
        for Limit { firm, limit } in limits.unwrap_or_default().limits {
            found.entry(resolve(workspace, &firm)?, &limit.currency).limit = Some(limit.amount);
        }
        let model = read_model::current(workspace, TYPES)?;
        // An unreadable position may be with any firm, so no limit can be checked.
        if UNREADABLE_POSITION.first(workspace, "")?.is_some() {
            found.unknown.extend(found.all.keys().map(|(firm, _)| firm.clone()));
        }
        for account in [LENT, FINANCED] {
            for sum in model.account_totals(account)? {
                let firm = resolve(workspace, &firm_of(&sum.party)?)?;
                // An amount that cannot be read has no currency, and so a sum of its own.
                if sum.unreadable > 0 {
                    found.unknown.insert(firm);
                    continue;
                }
                let exposure = found.entry(firm, &sum.currency);
                exposure.total = exposure.total.saturating_add(sum.amount);
                if account == FINANCED {
                    exposure.as_debtor = exposure.as_debtor.saturating_add(sum.amount);
                }
            }
        }
        Ok(found)
    }

    /// The exposure to a firm, added if there is none. The caller has already resolved merged and linked partners.
    pub(super) fn entry(&mut self, id: PartyRef, currency: &str) -> &mut LendingExposure {
        let entry = self.all.entry((id.clone(), currency.to_owned()));
        let name = LocalText::default();
        entry.or_insert_with(|| no_exposure(&LendingFirm { id, name }, currency))
    }

    /// Some of the exposures: those above their limits first, then by name.
    pub(crate) fn select(&self, is_wanted: impl Fn(&LendingExposure) -> bool) -> Result<Vec<LendingExposure>> {
        let mut chosen = Vec::from_iter(self.all.values().filter(|exposure| is_wanted(exposure)).cloned());
        for exposure in &mut chosen {
            exposure.firm.name = display_name(self.workspace, &exposure.firm.id)?;
        }
        chosen.sort_by_cached_key(|exposure| (!exposure.exceeds_with(0), any_language(&exposure.firm.name).to_owned()));
        Ok(chosen)
    }

    /// Whether an exposure has a limit, and lacks a position whose amount is not known here.
    pub(crate) fn is_unchecked(&self, exposure: &LendingExposure) -> bool {
        exposure.limit.is_some() && self.unknown.contains(&exposure.firm.id)
    }

    /// Whether a limit may be exceeded without this device knowing.
    pub(crate) fn has_unchecked(&self) -> bool {
        if self.has_limits {
            self.all.values().any(|exposure| self.is_unchecked(exposure))
        } else {
            !(self.all.is_empty() && self.unknown.is_empty())
        }
    }

    /// The limits against which a new amount is checked. For each firm, that is its limit in `currency`, or else all of
    /// its limits in other currencies.
    pub(crate) fn limited(&self, firms: &[PartyRef], currency: &str) -> Result<Vec<LendingExposure>> {
        let firms: Vec<PartyRef> = firms
            .iter()
            .map(|firm| resolve(self.workspace, firm))
            .collect::<Result<_>>()?;
        let mut found = self.select(|exposure| firms.contains(&exposure.firm.id) && exposure.limit.is_some())?;
        let same = found.iter().filter(|exposure| exposure.currency == currency);
        let covered: Vec<PartyRef> = same.map(|exposure| exposure.firm.id.clone()).collect();
        found.retain(|exposure| exposure.currency == currency || !covered.contains(&exposure.firm.id));
        Ok(found)
    }
}
