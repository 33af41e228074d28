//! Record bodies for inspections, corrections, recalls and confirmations.

use crate::rule_set::deserialize_later_member;
use crate::shared::check;
use crate::shared::context::{AccessSet, Result, require};
use crate::shared::goods::{EventTime, LocalText, Outcome, PartyRef, Place, Quantity};
use crate::shared::record_body::RecordBody;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Types of subject that an inspection or recall can be about.
const GOODS_TYPES: [&str; 3] = ["product", "lot", "item"];

/// A reference to an external certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CertificateReference {
    /// The standard or scheme: "OEKO-TEX Standard 100", "EN 71-3:2019"; 1–100 code points.
    pub standard: String,
    /// Its number, 1–60 code points.
    pub number: String,
    /// The issuer, 1–100 code points.
    pub issuer: String,
    /// First day of validity.
    #[ts(type = "string")]
    pub valid_from: Time,
    /// Last moment of validity.
    #[ts(type = "string")]
    pub valid_until: Time,
    /// SHA-256 of the document, when we hold it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub document: Option<Hash>,
}

impl CertificateReference {
    fn validate(&self) -> Result<()> {
        check::text(&self.standard, 1, 100, "certificate.standard")?;
        check::text(&self.number, 1, 60, "certificate.number")?;
        check::text(&self.issuer, 1, 100, "certificate.issuer")?;
        require(
            self.valid_from < self.valid_until,
            "supply-chain.certificate-dates",
            "certificate.valid_until",
        )
    }
}

/// `supply-chain.inspected.1`: goods were inspected, tested or certified. Commuting, so it blocks no other record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Inspected {
    /// The lot, item or product.
    #[ts(type = "string")]
    pub about: Subject,
    /// Outcome.
    pub outcome: Outcome,
    /// The inspector, if not the author.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inspector: Option<PartyRef>,
    /// The certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<CertificateReference>,
    /// The contract for which it was made, which is notified of the outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub contract: Option<Subject>,
    /// Where.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// When.
    pub at: EventTime,
    /// 1–1,000 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

impl RecordBody for Inspected {
    fn validate(&self) -> Result<()> {
        check::subject(&self.about, &GOODS_TYPES, "about")?;
        if let Some(inspector) = &self.inspector {
            check::party_ref(inspector, "inspector")?;
        }
        if let Some(certificate) = &self.certificate {
            certificate.validate()?;
        }
        if let Some(contract) = &self.contract {
            check::subject(contract, &["contract"], "contract")?;
        }
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        check::event_time(&self.at, "at")?;
        check::optional_text(self.note.as_ref(), 1, 1000, "note")?;
        let explained = self.outcome != Outcome::Conditional || self.note.is_some();
        require(explained, "supply-chain.condition-missing", "note")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.about);
        if let Some(inspector) = &self.inspector {
            access.reads_party(inspector, author);
        }
        self.contract
            .iter()
            .for_each(|contract| access.writes_commuting(contract));
        Ok(())
    }

    fn propagates(&self) -> bool {
        self.contract.is_some()
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }
}

/// Why a record is corrected (after the error reasons of CBV 2.0).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CorrectionReason {
    /// Typed or scanned wrongly.
    IncorrectEntry,
    /// It did not happen.
    DidNotOccur,
    /// Measured again.
    Remeasured,
}

/// `supply-chain.corrected.1`: our own earlier record was wrong. Both stay visible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "GoodsCorrected", optional_fields)]
pub struct Corrected {
    /// The lot or item it is about.
    #[ts(type = "string")]
    pub about: Subject,
    /// The record that was wrong.
    #[ts(type = "string")]
    pub record: Hash,
    /// Why.
    pub reason: CorrectionReason,
    /// The corrected quantity, for a lot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quantity: Option<Quantity>,
    /// The corrected place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// The corrected time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<EventTime>,
    /// In place of `at`: when a lot was counted or received whose day of making nobody knows; from rule set 6 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub counted: Option<EventTime>,
    /// The corrected country of origin, for a lot; from rule set 3 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub origin: Option<String>,
    /// The corrected maker of a lot without inputs, which may be the author; from rule set 3 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    pub maker: Option<PartyRef>,
    /// Explanation, 1–1,000 code points.
    pub note: String,
}

impl Corrected {
    /// Whether it corrects where a lot comes from.
    pub(crate) const fn has_source(&self) -> bool {
        self.origin.is_some() || self.maker.is_some()
    }

    /// Whether it gives any new value.
    #[must_use]
    pub const fn has_values(&self) -> bool {
        let has_time = self.at.is_some() || self.counted.is_some();
        self.quantity.is_some() || self.place.is_some() || has_time || self.has_source()
    }
}

impl RecordBody for Corrected {
    fn validate(&self) -> Result<()> {
        check::subject(&self.about, &["lot", "item"], "about")?;
        if let Some(quantity) = &self.quantity {
            check::positive_quantity(quantity, "quantity")?;
        }
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        if let Some(at) = &self.at {
            check::event_time(at, "at")?;
        }
        if let Some(counted) = &self.counted {
            require(self.at.is_none(), "supply-chain.made-or-counted", "counted")?;
            check::event_time(counted, "counted")?;
        }
        if let Some(origin) = &self.origin {
            check::country(origin, "origin")?;
        }
        if let Some(maker) = &self.maker {
            check::party_ref(maker, "maker")?;
        }
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        self.maker.iter().for_each(|maker| access.reads_party(maker, author));
        access.writes_exclusive(&self.about);
        access.refers.push(self.record);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        self.at.as_ref().or(self.counted.as_ref())
    }

    /// Only the original of a withdrawn inspection tells who has confirmed it.
    fn reads_records(&self) -> bool {
        self.reason == CorrectionReason::DidNotOccur
    }
}

/// The severity of a recall (based on Regulation (EU) 2023/988, General Product Safety: recalls, and products of
/// serious risk).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Hazard {
    /// Serious risk.
    Serious,
    /// Other than serious risk.
    Other,
    /// Quality, no risk to people.
    Quality,
}

/// `supply-chain.recalled.1`: recalls goods. Commuting; only their owner may sign it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Recalled {
    /// Products, lots and items; sorted, 1–32.
    #[ts(type = "Array<string>")]
    pub about: Vec<Subject>,
    /// Severity.
    pub hazard: Hazard,
    /// Why, 1–1,000 code points.
    pub reason: LocalText,
    /// Instructions for holders of the goods.
    pub instruction: LocalText,
    /// What consumers are offered; sorted, 1–3; from rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub remedies: Option<Vec<RecallRemedy>>,
    /// Where consumers can ask, 1–300 code points; from rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub contact: Option<String>,
}

/// What a consumer is offered (Regulation (EU) 2023/988, Article 37).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RecallRemedy {
    /// Repair.
    Repair,
    /// Replacement by a safe product.
    Replacement,
    /// Refund.
    Refund,
}

impl RecordBody for Recalled {
    fn validate(&self) -> Result<()> {
        check_goods_list(&self.about)?;
        check::local_text(&self.reason, 1000, "reason")?;
        if let Some(remedies) = &self.remedies {
            check::list(remedies, 1, 3, "remedies")?;
            check::sorted(remedies, "remedies")?;
        }
        check::optional_text(self.contact.as_ref(), 1, 300, "contact")?;
        check::local_text(&self.instruction, 1000, "instruction")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        self.about.iter().for_each(|goods| access.writes_commuting(goods));
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `supply-chain.recall-ended.1`: ends a recall for these goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct RecallEnded {
    /// The recall.
    #[ts(type = "string")]
    pub recall: Hash,
    /// The goods released from the recall; sorted, 1–32.
    #[ts(type = "Array<string>")]
    pub about: Vec<Subject>,
    /// Why, 1–1,000 code points.
    pub reason: String,
}

impl RecordBody for RecallEnded {
    fn validate(&self) -> Result<()> {
        check_goods_list(&self.about)?;
        check::text(&self.reason, 1, 1000, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        self.about.iter().for_each(|goods| access.writes_commuting(goods));
        access.refers.push(self.recall);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `supply-chain.confirmed.1`: a party confirms a record that was entered on its behalf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "GoodsConfirmed")]
pub struct Confirmed {
    /// The lot or item it is about.
    #[ts(type = "string")]
    pub about: Subject,
    /// The record entered on our behalf.
    #[ts(type = "string")]
    pub record: Hash,
    /// The partner entry that represents the author, if the record does not name the author's did:key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub partner: Option<Subject>,
}

impl RecordBody for Confirmed {
    fn validate(&self) -> Result<()> {
        check::subject(&self.about, &GOODS_TYPES, "about")?;
        self.partner
            .as_ref()
            .map_or(Ok(()), |partner| check::subject(partner, &["partner"], "partner"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.about);
        if let Some(partner) = &self.partner {
            access.reads(partner);
        }
        access.refers.push(self.record);
        Ok(())
    }
}

fn check_goods_list(about: &[Subject]) -> Result<()> {
    check::list(about, 1, 32, "about")?;
    check::sorted(about, "about")?;
    about
        .iter()
        .enumerate()
        .try_for_each(|(i, goods)| check::subject(goods, &GOODS_TYPES, &format!("about.{i}")))
}
