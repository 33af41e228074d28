//! Reads the certificates, inspections and paper copies of goods, from their records or else from their disclosure.
//!
//! Each becomes a *badge*. A *disclosure* is what validators attest of goods whose records we may not read.

use super::standing::{issuer, unknown_issuer};
use super::stated_day;
use super::types::{Badge, BadgeGoods, BadgeKind, BadgeStatus, CertificateTerms, Issuer};
use crate::publications::{self, Publication};
use crate::supply_chain::goods::Goods;
use base::convert::any_language;
use base::error::Result;
use base::sort::IndirectSort;
use formats::day::Day;
use formats::spelling::spelling_key;
use ledger::{Party, Subject, Time};
use serde_json::json;
use std::collections::BTreeMap;
use systems::projection::{AttestedCertificate, AttestedInspection};
use systems::shared::corrections::Corrections;
use systems::shared::goods::Outcome;
use systems::supply_chain::records::Inspected;
use systems::{KindId, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::searches;
use workspace::query::timeline::DecodedRecord;
use workspace::query::{days, names, timeline};
use workspace::records::details::{Merge, MergeRules};
use workspace::records::shape::Shape;

const KINDS: [KindId; 5] = [
    KindId::Certified,
    KindId::CertificateRevoked,
    KindId::Inspected,
    KindId::GoodsCorrected,
    KindId::SupplyChainVoided,
];

/// The badges of goods, of their product and of one of their items, as they stand on a day.
pub(crate) fn read(workspace: &Workspace, goods: &Goods, item: Option<&Subject>, day: Day) -> Result<Vec<Badge>> {
    let mut reader = Reader {
        workspace,
        goods,
        issuers: BTreeMap::new(),
    };
    let mut found = Vec::new();
    if let Some(item) = item {
        found.extend(reader.item(item)?);
    }
    if let Some(facts) = &goods.disclosed {
        // A lot's disclosure includes its product's certificates and copies.
        for certificate in &facts.certificates {
            found.push(reader.certificate(&goods.subject, certificate)?);
        }
        found.extend(reader.disclosed_inspections(&goods.subject, &facts.inspections)?);
        found.extend(reader.copies(&goods.subject)?);
    } else {
        for about in goods.with_product() {
            found.extend(reader.signed(about)?);
            found.extend(reader.copies(about)?);
        }
    }
    revoke_copies(&mut found);
    for badge in &mut found {
        let status = status_on(badge, day, goods.is_current);
        badge.set_status(status);
    }
    Ok(found)
}

/// A badge that is in force counts only within its period, and is unknown if our copy of the goods is out of date.
fn status_on(badge: &Badge, day: Day, is_current: bool) -> BadgeStatus {
    if !badge.is_in_force() {
        badge.status
    } else if badge.valid_until.is_some_and(|until| until < day) {
        BadgeStatus::Expired
    } else if badge.valid_from.is_some_and(|from| day < from) {
        BadgeStatus::Early
    } else if is_current {
        badge.status
    } else {
        BadgeStatus::Unknown
    }
}

/// A copy or citation of a certificate does not outlive the revocation of its original.
fn revoke_copies(badges: &mut [Badge]) {
    let revoked = badges.iter().filter(|one| one.status == BadgeStatus::Revoked);
    let numbers: Vec<Option<String>> = revoked.map(|one| one.number.clone()).collect();
    for badge in badges {
        // A passed inspection vouches through the certificate that it cites. A failed one stays a failure.
        let is_copy = badge.kind == BadgeKind::Copy || badge.outcome == Some(Outcome::Passed);
        if is_copy && numbers.contains(&badge.number) {
            badge.status = BadgeStatus::Revoked;
        }
    }
}

/// Whether two inspections test the same thing. They do unless they name different standards, however these are spelt.
pub(crate) fn is_same_test(standard: Option<&str>, other: Option<&str>) -> bool {
    standard
        .zip(other)
        .is_none_or(|(one, other)| spelling_key(one) == spelling_key(other))
}

/// Marks an inspection as superseded if the same firm later reached another outcome, unless under another standard. The
/// time of the inspection decides, so a result that was entered late does not replace a newer one.
fn mark_superseded(mut inspections: Vec<(Time, Badge)>) -> Vec<Badge> {
    inspections.order_by_key(|(time, _)| *time);
    let mut badges: Vec<Badge> = inspections.into_iter().map(|(_, badge)| badge).collect();
    // The issuer, standard and outcome of each newer inspection. One whose issuer is unknown cannot be compared.
    let mut later: Vec<(Option<String>, Option<String>, Option<Outcome>)> = Vec::new();
    for badge in badges.iter_mut().rev().filter(|one| one.issuer.party.is_some()) {
        let is_superseded = later.iter().any(|(party, standard, outcome)| {
            *party == badge.issuer.party
                && is_same_test(standard.as_deref(), badge.standard.as_deref())
                && *outcome != badge.outcome
        });
        if is_superseded {
            badge.status = BadgeStatus::Superseded;
        }
        let result = (badge.issuer.party.clone(), badge.standard.clone(), badge.outcome);
        if !later.contains(&result) {
            later.push(result);
        }
    }
    badges
}

/// The confirmed records of [`KINDS`], then the pending ones.
fn history(workspace: &Workspace, about: &Subject) -> Result<Vec<DecodedRecord>> {
    // The outbox is read first, or a record that is confirmed between the two reads would be in neither.
    let mut pending = workspace.pending().unconfirmed(about)?;
    let mut records = Vec::new();
    for stored in searches::of_kinds(workspace, about, &KINDS)? {
        pending.retain(|one| one.stored.record.id() != stored.record.id());
        records.push(timeline::decode(workspace, stored)?);
    }
    records.extend(pending);
    Ok(records)
}

struct Reader<'a> {
    workspace: &'a Workspace,
    goods: &'a Goods,
    issuers: BTreeMap<Party, Issuer>,
}

impl Reader<'_> {
    fn issuer(&mut self, signer: Option<Party>) -> Result<Issuer> {
        let Some(signer) = signer else {
            return Ok(unknown_issuer(None));
        };
        if let Some(known) = self.issuers.get(&signer) {
            return Ok(known.clone());
        }
        let owners: Vec<Party> = self.goods.with_product().filter_map(Subject::owner).collect();
        let found = issuer(self.workspace, &signer, &owners)?;
        self.issuers.insert(signer, found.clone());
        Ok(found)
    }

    fn badge(&mut self, kind: BadgeKind, about: &Subject, signer: Option<Party>) -> Result<Badge> {
        let number = if *about == self.goods.subject {
            self.goods.number.clone()
        } else {
            names::number_of(about)
        };
        let covered = BadgeGoods {
            subject: about.clone(),
            number,
            name: self.goods.name.clone(),
        };
        Ok(Badge::new(kind, self.issuer(signer)?, vec![covered]))
    }

    fn certificate(&mut self, about: &Subject, one: &AttestedCertificate) -> Result<Badge> {
        Ok(Badge {
            certificate: Some(one.subject.clone()),
            standard: Some(one.standard.clone()),
            number: Some(names::number_of(&one.subject)),
            valid_from: Some(stated_day(one.valid_from)),
            valid_until: Some(stated_day(one.valid_until)),
            status: if one.revoked {
                BadgeStatus::Revoked
            } else {
                BadgeStatus::Valid
            },
            ..self.badge(BadgeKind::Certificate, about, one.subject.owner())?
        })
    }

    fn inspection(&mut self, about: &Subject, one: &AttestedInspection) -> Result<Badge> {
        let cited = one.certificate.as_ref();
        Ok(Badge {
            standard: cited.map(|cited| cited.standard.clone()),
            number: cited.map(|cited| cited.number.clone()),
            attributed_to: cited.map(|cited| cited.issuer.clone()),
            valid_from: cited.map(|cited| stated_day(cited.valid_from)),
            valid_until: cited.map(|cited| stated_day(cited.valid_until)),
            inspected: Day::parse(&days::day_of_event(&one.at).to_string()).ok(),
            outcome: Some(one.outcome),
            status: match one.outcome {
                Outcome::Passed => BadgeStatus::Passed,
                Outcome::Conditional => BadgeStatus::Conditional,
                Outcome::Failed => BadgeStatus::Failed,
            },
            ..self.badge(BadgeKind::Inspection, about, one.author)?
        })
    }

    fn signed_inspection(&mut self, author: Party, record: &Inspected) -> Result<Badge> {
        let stated = AttestedInspection {
            at: record.at.clone(),
            author: Some(author),
            certificate: record.certificate.clone(),
            outcome: record.outcome,
        };
        let mut badge = self.inspection(&record.about, &stated)?;
        badge.note.clone_from(&record.note);
        // A result that cites no certificate is attributed to the inspector that the record names.
        if badge.attributed_to.is_none()
            && let Some(inspector) = &record.inspector
        {
            let name = names::display_name(self.workspace, inspector)?;
            badge.attributed_to = Some(any_language(&name).to_owned());
        }
        Ok(badge)
    }

    fn disclosed_inspections(&mut self, about: &Subject, newest_first: &[AttestedInspection]) -> Result<Vec<Badge>> {
        let mut found = Vec::new();
        for one in newest_first.iter().rev() {
            found.push((one.at.time, self.inspection(about, one)?));
        }
        Ok(mark_superseded(found))
    }

    fn item(&mut self, item: &Subject) -> Result<Vec<Badge>> {
        match self.workspace.node.disclosed_goods(item)?.and_then(|goods| goods.facts) {
            Some(facts) => self.disclosed_inspections(item, &facts.inspections),
            None => self.signed(item),
        }
    }

    /// The certificates, then the inspections, each oldest first.
    fn signed(&mut self, about: &Subject) -> Result<Vec<Badge>> {
        let records = history(self.workspace, about)?;
        let corrections = Corrections::among(records.iter().map(|one| &one.payload));
        let mut issued: Vec<AttestedCertificate> = Vec::new();
        let mut inspections = Vec::new();
        for one in &records {
            let author = *one.stored.record.party();
            let corrected = corrections.apply(&one.stored.record.id(), &one.payload);
            match corrected.as_deref() {
                Some(Payload::Certified(record)) => {
                    let subject = SubjectType::Certificate.subject(&author, &record.number).ok();
                    issued.extend(subject.map(|subject| AttestedCertificate {
                        revoked: false,
                        standard: record.standard.clone(),
                        subject,
                        valid_from: record.valid_from,
                        valid_until: record.valid_until,
                    }));
                }
                Some(Payload::CertificateRevoked(record)) => {
                    let revoked = issued.iter_mut().filter(|known| known.subject == record.certificate);
                    revoked.for_each(|known| known.revoked = true);
                }
                Some(Payload::Inspected(record)) if record.about == *about => {
                    let badge = Badge {
                        record: Some(one.stored.record.id().to_string()),
                        ..self.signed_inspection(author, record)?
                    };
                    inspections.push((record.at.time, badge));
                }
                _ => {}
            }
        }
        let mut found = Vec::new();
        for certificate in &issued {
            found.push(self.certificate(about, certificate)?);
        }
        found.extend(mark_superseded(inspections));
        Ok(found)
    }

    /// The paper certificates whose terms the owner of the goods has entered.
    fn copies(&mut self, about: &Subject) -> Result<Vec<Badge>> {
        let mut found = Vec::new();
        for (key, terms) in publications::read::<CertificateTerms>(self.workspace, about)? {
            found.push(Badge {
                key: Some(key),
                standard: Some(terms.standard),
                number: Some(terms.number),
                attributed_to: Some(terms.issuer),
                valid_from: terms.valid_from,
                valid_until: terms.valid_until,
                ..self.badge(BadgeKind::Copy, about, about.owner())?
            });
        }
        Ok(found)
    }
}

impl Publication for CertificateTerms {
    const TOPIC: &'static str = "certificate";
    // It is one value, since a mixture would state what nobody certified.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        to_fields: |value| json!({ "certificate": value }),
        to_value: |fields| fields["certificate"].clone(),
        ..MergeRules::of(Shape::FLAT)
    });
}
