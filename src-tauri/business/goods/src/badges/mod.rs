//! Says what a certificate or inspection states, and whether its issuer can be relied on.
//!
//! A *badge* shows one certificate, inspection or paper copy. It is *trusted* while it is in force and an operator of
//! the alliance vouches for its issuer.

pub mod calls;
pub mod listings;
pub(crate) mod recorded;
mod standing;
pub mod types;

pub use standing::issuer;

use crate::supply_chain::goods::Goods;
use base::error::Result;
use formats::day::Day;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use systems::marketplace::state::Validity;
use systems::{HasSubjectType, State, SubjectType};
use types::{Badge, BadgeGoods, BadgeKind, BadgeReport, BadgeStatus, Issuer, IssuerStanding};
use workspace::open_ledger::Workspace;
use workspace::query::names;

impl Badge {
    fn new(kind: BadgeKind, issuer: Issuer, goods: Vec<BadgeGoods>) -> Self {
        Self {
            kind,
            certificate: None,
            record: None,
            key: None,
            standard: None,
            number: None,
            goods,
            issuer,
            attributed_to: None,
            valid_from: None,
            valid_until: None,
            inspected: None,
            outcome: None,
            note: None,
            status: BadgeStatus::Valid,
            trusted: false,
        }
    }

    fn is_in_force(&self) -> bool {
        matches!(self.status, BadgeStatus::Valid | BadgeStatus::Passed)
    }

    fn set_status(&mut self, status: BadgeStatus) {
        self.status = status;
        self.trusted = self.is_in_force() && self.issuer.standing == IssuerStanding::Vouched;
    }
}

/// The day on which a certificate begins or ends. Forms store it as 00:00 or 23:59 UTC, which elsewhere is another day.
#[must_use]
pub fn stated_day(time: Time) -> Day {
    const MINUTE_MILLIS: i64 = 60_000;
    let since_midnight = time.millis().rem_euclid(DAY_MILLIS);
    if since_midnight == 0 || since_midnight == DAY_MILLIS - MINUTE_MILLIS {
        Day::from_time(time)
    } else {
        Day::local(time)
    }
}

fn report(workspace: &Workspace, subject: &Subject) -> Result<BadgeReport> {
    if subject.is_a(SubjectType::Listing) {
        return listings::report(workspace, subject);
    }
    Ok(BadgeReport {
        badges: of(workspace, subject)?,
        claims: Vec::new(),
    })
}

/// Today's badges of a product, lot or item, with those of its lot and product; or the badge of a certificate.
pub fn of(workspace: &Workspace, subject: &Subject) -> Result<Vec<Badge>> {
    let badges = match subject.subject_type() {
        SubjectType::Certificate => Vec::from_iter(of_certificate(workspace, subject)?),
        SubjectType::Product | SubjectType::Lot | SubjectType::Item => {
            let mut goods = Goods::read(workspace, subject)?;
            // Validators withhold these goods and attest nothing of them, so our copy may lack a revocation.
            if goods.disclosed.is_none() && workspace.node.is_withheld(&goods.subject)? {
                goods.is_current = false;
            }
            // For an item, `goods` describes its lot.
            let item = (*subject != goods.subject).then_some(subject);
            recorded::read(workspace, &goods, item, Day::local(workspace.clock.now()))?
        }
        _ => Vec::new(),
    };
    standing::request_unknown(workspace, &badges)?;
    Ok(badges)
}

fn of_certificate(workspace: &Workspace, subject: &Subject) -> Result<Option<Badge>> {
    let state = workspace.pending().state(subject)?;
    let Some(State::Certificate(certificate)) = state.as_deref() else {
        return Ok(None);
    };
    let Some(signer) = subject.owner() else {
        return Ok(None);
    };
    let owners: Vec<Party> = certificate.links.iter().filter_map(Subject::owner).collect();
    let mut goods = Vec::new();
    for covered in &certificate.links {
        let row = names::row(workspace, covered)?;
        goods.push(BadgeGoods {
            subject: covered.clone(),
            number: row.number,
            name: row.name,
        });
    }
    let mut badge = Badge {
        certificate: Some(subject.clone()),
        standard: Some(certificate.standard.clone()),
        number: Some(names::number_of(subject)),
        valid_from: Some(stated_day(certificate.valid_from)),
        valid_until: Some(stated_day(certificate.valid_until)),
        ..Badge::new(BadgeKind::Certificate, issuer(workspace, &signer, &owners)?, goods)
    };
    badge.set_status(match certificate.validity(workspace.clock.now()) {
        // Validators withhold it from us, so we would not learn of its revocation.
        Validity::Valid if workspace.node.is_withheld(subject)? => BadgeStatus::Unknown,
        Validity::Valid => BadgeStatus::Valid,
        Validity::Early => BadgeStatus::Early,
        Validity::Expired => BadgeStatus::Expired,
        Validity::Revoked => BadgeStatus::Revoked,
    });
    Ok(Some(badge))
}
