//! Reads what conformity needs of a product, lot or item: its tariff code and its certificates from every source.

use super::day_of;
use crate::conformity::types::{CertificateTerms, GoodsCertificate};
use crate::publications::{self, Publication};
use crate::serials;
use crate::supply_chain::lot_identity::{carton_number, own_lot};
use base::convert::any_language;
use base::error::{ErrorCode, Result};
use formats::day::Day;
use ledger::{Hash, Subject, Time};
use systems::marketplace::state::Validity;
use systems::projection::{AttestedCertificate, AttestedGoods};
use systems::shared::context::type_of;
use systems::shared::goods::{LocalText, Outcome};
use systems::supply_chain::records::{CertificateReference, CorrectionReason};
use systems::view::Row;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{names, timeline};

impl Publication for CertificateTerms {
    const TOPIC: &'static str = "certificate";
}

/// A product or lot.
pub(crate) struct Goods {
    pub(crate) subject: Subject,
    pub(crate) number: String,
    /// The subject itself if it is a product, or if its product is withheld.
    pub(crate) product: Subject,
    pub(crate) name: LocalText,
    pub(crate) hs: Option<String>,
    /// What its disclosure shows, if its records are withheld.
    pub(crate) disclosed: Option<AttestedGoods>,
    /// False if a certificate may have been revoked without our knowledge.
    pub(crate) is_current: bool,
}

/// The subject with this id, or ours with this number.
pub(crate) fn resolve(workspace: &Workspace, text: &str) -> Result<Subject> {
    let types = ["product", "lot", "item", "shipment"];
    let own = types.map(|of| Subject::owned(of, &workspace.party(), text).ok());
    for subject in text
        .parse::<Subject>()
        .ok()
        .into_iter()
        .chain(own.into_iter().flatten())
        .chain(own_lot(workspace, text)?)
    {
        if workspace.node.disclosed_goods(&subject)?.is_some() || workspace.pending_state(&subject)?.is_some() {
            return Ok(subject);
        }
    }
    Err(ErrorCode::UnknownSubject.with("value", text))
}

/// The first link of a subject to one of this type.
pub(crate) fn link(workspace: &Workspace, subject: &Subject, to: &str) -> Result<Option<Subject>> {
    let state = serials::query::state(workspace, subject)?;
    let links = state.map(|state| state.links()).unwrap_or_default();
    Ok(links.into_iter().find(|link| type_of(link) == to))
}

impl Goods {
    /// Reads a product or lot, or the lot of an item.
    pub(crate) fn read(workspace: &Workspace, subject: &Subject) -> Result<Self> {
        let subject = match type_of(subject) {
            "product" | "lot" => subject.clone(),
            "item" => link(workspace, subject, "lot")?.unwrap_or_else(|| subject.clone()),
            _ => return Err(ErrorCode::ConformityNotGoods.with("value", subject)),
        };
        let number = carton_number(&PendingView::new(workspace), &subject)?;
        if let Some(goods) = workspace.node.disclosed_goods(&subject)? {
            let facts = goods.facts.as_ref();
            return Ok(Self {
                product: facts.and_then(|facts| facts.product.clone()).unwrap_or(goods.subject),
                name: facts.map(|facts| facts.name.clone()).unwrap_or_default(),
                hs: facts.and_then(|facts| facts.hs.clone()),
                is_current: goods.current,
                disclosed: goods.facts,
                number,
                subject,
            });
        }
        let product = link(workspace, &subject, "product")?.unwrap_or_else(|| subject.clone());
        let state = serials::query::state(workspace, &product)?;
        let facts = state.as_deref().and_then(systems::State::product);
        Ok(Self {
            name: facts.map(|facts| facts.name.clone()).unwrap_or_default(),
            hs: facts.and_then(|facts| facts.hs).map(str::to_owned),
            disclosed: None,
            number,
            is_current: true,
            subject,
            product,
        })
    }

    /// The subject, and its product if that is another.
    pub(crate) fn with_product(&self) -> impl Iterator<Item = &Subject> {
        std::iter::once(&self.subject).chain(Some(&self.product).filter(|product| **product != self.subject))
    }

    /// Its certificates and those of its product, as they stand on a day.
    pub(crate) fn certificates(&self, workspace: &Workspace, day: Day) -> Result<Vec<GoodsCertificate>> {
        let mut found = Vec::new();
        for about in self.with_product() {
            let (mut recorded, is_disclosed) = (Vec::new(), self.disclosed.is_some());
            if let Some(facts) = &self.disclosed {
                for certificate in &facts.certificates {
                    recorded.push(certified(workspace, certificate)?);
                }
                let passed = facts.inspections.iter().filter(|one| one.outcome == Outcome::Passed);
                for reference in passed.filter_map(|one| one.certificate.as_ref()) {
                    recorded.push(inspected(reference));
                }
            } else {
                recorded = from_records(workspace, about)?;
            }
            for (key, terms) in publications::read::<CertificateTerms>(workspace, about)? {
                recorded.push(entry(terms, Some(key)));
            }
            for mut certificate in recorded {
                let terms = &certificate.terms;
                certificate.validity = match certificate.validity {
                    Validity::Revoked => Validity::Revoked,
                    _ if terms.valid_until.is_some_and(|until| until < day) => Validity::Expired,
                    _ if terms.valid_from.is_some_and(|from| day < from) => Validity::Early,
                    _ => Validity::Valid,
                };
                certificate.about = about.to_string();
                found.push(certificate);
            }
            // A lot's disclosure includes its product's.
            if is_disclosed {
                break;
            }
        }
        // A paper copy does not outlive the revocation of its original.
        let revoked = found.iter().filter(|one| one.validity == Validity::Revoked);
        let revoked: Vec<String> = revoked.map(|one| one.terms.number.clone()).collect();
        for copy in found.iter_mut().filter(|one| !one.signed_by_issuer) {
            if revoked.contains(&copy.terms.number) {
                copy.validity = Validity::Revoked;
            }
        }
        Ok(found)
    }
}

fn entry(terms: CertificateTerms, key: Option<String>) -> GoodsCertificate {
    GoodsCertificate {
        terms,
        about: String::new(),
        signed_by_issuer: false,
        key,
        validity: Validity::Valid,
    }
}

fn terms(standard: &str, number: &str, issuer: &str, [from, until]: [Time; 2]) -> CertificateTerms {
    CertificateTerms {
        standard: standard.to_owned(),
        number: number.to_owned(),
        issuer: issuer.to_owned(),
        valid_from: Some(day_of(from)),
        valid_until: Some(day_of(until)),
    }
}

fn inspected(one: &CertificateReference) -> GoodsCertificate {
    let period = [one.valid_from, one.valid_until];
    entry(terms(&one.standard, &one.number, &one.issuer, period), None)
}

fn certified(workspace: &Workspace, one: &AttestedCertificate) -> Result<GoodsCertificate> {
    let issuer = one.subject.owner().map(|issuer| names::party_name(workspace, &issuer));
    let (issuer, number) = (issuer.transpose()?, Row::from_subject(&one.subject).number);
    let issuer = issuer.as_ref().map_or("", any_language);
    let terms = terms(&one.standard, &number, issuer, [one.valid_from, one.valid_until]);
    Ok(GoodsCertificate {
        signed_by_issuer: true,
        validity: if one.revoked {
            Validity::Revoked
        } else {
            Validity::Valid
        },
        ..entry(terms, None)
    })
}

/// The certifiers' certificates, and those of passed inspections.
fn from_records(workspace: &Workspace, about: &Subject) -> Result<Vec<GoodsCertificate>> {
    let kinds = [
        KindId::Certified,
        KindId::CertificateRevoked,
        KindId::Inspected,
        KindId::GoodsCorrected,
        KindId::SupplyChainVoided,
    ];
    let mut issued: Vec<AttestedCertificate> = Vec::new();
    let mut passed: Vec<(Hash, CertificateReference)> = Vec::new();
    for stored in workspace.node.history_of_kinds(about, &kinds)? {
        let (id, author) = (stored.record.id(), *stored.record.party());
        match timeline::decode(stored)?.payload {
            Payload::Certified(record) => {
                let subject = Subject::owned("certificate", &author, &record.number).ok();
                issued.extend(subject.map(|subject| AttestedCertificate {
                    revoked: false,
                    standard: record.standard,
                    subject,
                    valid_from: record.valid_from,
                    valid_until: record.valid_until,
                }));
            }
            Payload::CertificateRevoked(record) => {
                let revoked = issued.iter_mut().filter(|one| one.subject == record.certificate);
                revoked.for_each(|one| one.revoked = true);
            }
            Payload::Inspected(record) if record.about == *about && record.outcome == Outcome::Passed => {
                passed.extend(record.certificate.map(|certificate| (id, certificate)));
            }
            Payload::SupplyChainVoided(void) => passed.retain(|(inspection, _)| *inspection != void.record),
            Payload::GoodsCorrected(record) if record.reason == CorrectionReason::DidNotOccur => {
                passed.retain(|(inspection, _)| *inspection != record.record);
            }
            _ => {}
        }
    }
    let issued = issued.iter().map(|one| certified(workspace, one));
    issued.chain(passed.iter().map(|(_, one)| Ok(inspected(one)))).collect()
}

/// The shipments that carry a lot or item, or items of the lot.
pub(crate) fn shipments_of(workspace: &Workspace, goods: &Subject) -> Result<Vec<Subject>> {
    let mut found = workspace.node.derived_from(goods)?;
    found.extend(workspace.node.shipments_of_items(goods)?);
    found.retain(|one| type_of(one) == "shipment");
    found.sort();
    found.dedup();
    Ok(found)
}
