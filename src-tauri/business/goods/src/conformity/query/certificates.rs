//! Reads the certificates of a product, lot or item from every source.

use crate::badges::recorded;
use crate::badges::types::{Badge, BadgeKind, BadgeStatus, CertificateTerms};
use crate::conformity::types::GoodsCertificate;
use crate::supply_chain::goods::Goods;
use base::convert::any_language;
use base::error::Result;
use formats::day::Day;
use systems::marketplace::state::Validity;
use systems::shared::goods::Outcome;
use workspace::open_ledger::Workspace;

impl Goods {
    /// Its certificates and those of its product, as they stand on a day.
    pub(crate) fn certificates(&self, workspace: &Workspace, day: Day) -> Result<Vec<GoodsCertificate>> {
        let badges = recorded::read(workspace, self, None, day)?;
        Ok(badges.into_iter().filter_map(certificate_of).collect())
    }
}

/// The certificate that a badge is, copies, or cites for a passed inspection that no later result has superseded.
fn certificate_of(badge: Badge) -> Option<GoodsCertificate> {
    if badge.status == BadgeStatus::Superseded || badge.outcome.is_some_and(|outcome| outcome != Outcome::Passed) {
        return None;
    }
    let signer = any_language(&badge.issuer.name);
    let terms = CertificateTerms {
        standard: badge.standard.clone()?,
        number: badge.number.clone()?,
        issuer: badge.attributed_to.as_deref().unwrap_or(signer).to_owned(),
        valid_from: badge.valid_from,
        valid_until: badge.valid_until,
    };
    let validity = match badge.status {
        BadgeStatus::Revoked => Validity::Revoked,
        BadgeStatus::Expired => Validity::Expired,
        BadgeStatus::Early => Validity::Early,
        _ => Validity::Valid,
    };
    Some(GoodsCertificate {
        terms,
        about: badge.goods.first()?.subject.clone(),
        signed_by_issuer: badge.kind == BadgeKind::Certificate,
        key: badge.key.clone(),
        validity,
        badge: Some(badge),
    })
}
