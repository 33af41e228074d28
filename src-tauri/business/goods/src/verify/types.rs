//! Reply types of evidence verification.

use crate::passport::types::PageMatch;
use crate::sightings::types::LabelAnswer;
use ledger::Subject;
use serde::Serialize;
use ts_rs::TS;
use workspace::signing::types::TimelineEntry;

/// The outcome of a check of evidence.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct Verdict {
    /// As `sealroad verify --json` prints it.
    #[ts(type = "VerifyReport")]
    pub report: serde_json::Value,
    /// The file's subject, if it could be read; its history is given only when accepted or consistent.
    pub about: Option<Subject>,
    /// The subject's name.
    pub name: Option<systems::shared::goods::LocalText>,
    /// The firm that has recorded it, which may have made or bought the goods.
    pub maker: Option<systems::shared::goods::LocalText>,
    /// For a shipment: its goods, route and parties.
    pub journey: Option<Journey>,
    /// The record that the reason of a refusal names, if the file shows it: kind and author's clock. Nothing in it is proved.
    pub named: Option<(String, String)>,
    /// Its records, oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// Active recalls of it or its origins; without reason and time if the file lacks the record.
    pub recalls: Vec<systems::supply_chain::view::RecallView>,
    /// The corrections in full evidence, also those of its sources and contents.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub corrections: Option<Vec<super::corrections::ShownCorrection>>,
    /// What evidence for an audience shows in place of the records that it withholds.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub attested: Option<AttestedSummary>,
    /// The answer, if the code is the label of a lot or unit, or the file its passport.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub label: Option<LabelAnswer>,
    /// True if the file shows no recall, but its maker has since sent us one of these goods.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalled_since: Option<bool>,
    /// For a passport: whether it is as Sealroad wrote it. An edited one is refused, and only its recalls are given.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub page: Option<PageMatch>,
    /// For a passport of an earlier release: the address that it names for later recalls, which nothing proves.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unsigned_url: Option<String>,
}

/// What the validators attest in evidence for an audience, apart from recalls.
#[derive(Clone, Debug, Serialize, TS)]
pub struct AttestedSummary {
    /// False if the facts are of a newer form. Nothing is then known, not even that there is no recall.
    pub readable: bool,
    /// The name of the firm for which it was made; null if for the public.
    pub audience: Option<systems::shared::goods::LocalText>,
    /// The goods that it is about, or the first 20 of the lots or products that it covers.
    pub goods: Vec<systems::projection::DisclosedGoods>,
    /// How many there are.
    pub goods_count: u32,
    /// The names of the parties that signed their certificates and inspections, by did:key.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub signers: Option<std::collections::BTreeMap<String, systems::shared::goods::LocalText>>,
    /// Revocations, voidings and corrections.
    pub notices: Vec<systems::projection::AttestedNotice>,
    /// Of a public code: how many parties claim it.
    pub claimants: Option<u32>,
    /// Of a shipment: its stage.
    pub stage: Option<systems::view::Stage>,
}

/// Summary of a shipment in an evidence file.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Journey {
    /// Names of the goods packed, each once, and the lot's or piece's own number.
    pub goods: Vec<(systems::shared::goods::LocalText, String)>,
    /// Its origin and destination.
    pub ends: Option<(systems::shared::goods::Place, systems::shared::goods::Place)>,
    /// The consignor; null if the file names none.
    pub consignor: Option<systems::shared::goods::LocalText>,
    /// The consignee.
    pub consignee: Option<systems::shared::goods::LocalText>,
}
