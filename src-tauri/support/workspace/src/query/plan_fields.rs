//! Reads the private fields of a shipment's plan, which imports and edits store with its versions.

use super::booking::Booking;
use super::timeline::DecodedRecord;
use crate::open_ledger::Workspace;
use crate::records::private::readable_fields;
use base::error::Result;
use ledger::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::shared::corrections::Corrections;
use ts_rs::TS;

/// Keeps the place of a container in a list of seals or types.
pub const NO_VALUE: &str = "-";

/// The private field with a forwarder's own number for a shipment that it shares with its customer.
pub const JOB_NUMBER: &str = "job_number";

/// The private fields that pass between a shipment's firms. Rates, customers and remarks do not.
pub const FREIGHT_FIELDS: [&str; 14] = [
    "master_bill",
    "booking",
    "voyage",
    "seal",
    "container_type",
    "volume",
    "load",
    "free_days",
    "detention_days",
    "combined_days",
    "last_free_day",
    "marks",
    "dangerous_goods",
    "forwarder_name",
];

/// Sums over packages. A sum is absent if one of its terms is unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Measures {
    /// How many packages.
    pub packages: u32,
    /// Net mass.
    pub net_grams: Option<i64>,
    /// Gross mass.
    pub gross_grams: Option<i64>,
    /// Volume in cubic millimetres, of which 10^9 make one CBM.
    pub volume_mm3: Option<i64>,
}

/// A container with its load.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackedContainer {
    /// Its number, ISO 6346.
    pub number: Option<String>,
    /// Size and type: `40HQ`.
    pub kind: Option<String>,
    /// Seal number.
    pub seal: Option<String>,
    /// How many pallets it holds.
    pub pallets: u32,
    /// `packages` counts its cartons; mass and volume include pallets.
    pub totals: Measures,
}

/// Each field from the newest version that has it.
#[derive(Clone, Default)]
pub struct PlanFields {
    texts: BTreeMap<String, String>,
    changed: BTreeMap<String, Time>,
    /// Those of the last departure that names any, unless an edit has replaced them.
    pub departure_seals: Vec<String>,
}

impl PlanFields {
    pub fn read(workspace: &Workspace, records: &[DecodedRecord]) -> Result<Self> {
        let mut fields = Self::default();
        let corrections = Corrections::among(records.iter().map(|record| &record.payload));
        for record in records {
            let Some(payload) = corrections.apply(&record.stored.record.id(), &record.payload) else {
                continue;
            };
            match &*payload {
                Payload::Departed(departed) if !departed.seals.is_empty() => {
                    fields.departure_seals.clone_from(&departed.seals);
                }
                version if plan_of(version).is_some() => {
                    let old = fields.list("seal");
                    let values = readable_fields(workspace, &record.stored.record.id())?.into_iter();
                    let texts = values.filter_map(|(name, value)| Some((name, value.as_str()?.to_owned())));
                    let is_amendment = matches!(version, Payload::ShipmentAmended(_));
                    for (name, text) in texts {
                        if is_amendment && fields.texts.get(&name) != Some(&text) {
                            fields.changed.insert(name.clone(), record.stored.record.claimed());
                        }
                        fields.texts.insert(name, text);
                    }
                    // A departure may repeat the plan's seals, so correcting them corrects it too.
                    fields.departure_seals.retain(|seal| !old.contains(seal));
                }
                _ => {}
            }
        }
        if let Some(booking) = Booking::for_us(&workspace.pending(), records)? {
            for (name, text) in booking.fields {
                fields.texts.entry(name).or_insert(text);
            }
        }
        Ok(fields)
    }

    pub fn text(&self, name: &str) -> Option<String> {
        self.texts.get(name).filter(|text| !text.is_empty()).cloned()
    }

    /// When an amendment gave a field its present value.
    pub fn changed_at(&self, name: &str) -> Option<Time> {
        self.text(name).and(self.changed.get(name).copied())
    }

    /// Every field, the cleared ones too.
    pub const fn all(&self) -> &BTreeMap<String, String> {
        &self.texts
    }

    /// The shipping marks of described cargo, in lines. A signed text has none, so a bar stands between them.
    pub fn marks(&self) -> Option<String> {
        self.text("marks").map(|marks| marks.replace(" | ", "\n"))
    }

    /// Whether the goods share a container with those of other customers.
    pub fn is_lcl(&self) -> bool {
        self.texts
            .get("load")
            .is_some_and(|load| load.eq_ignore_ascii_case("LCL"))
    }

    /// The values of a field that is listed container by container; [`NO_VALUE`] where a container has none.
    pub fn list(&self, name: &str) -> Vec<String> {
        let text = self.text(name).unwrap_or_default();
        let values = text.split([',', ';', '，', '、']).map(str::trim);
        values.filter(|value| !value.is_empty()).map(str::to_owned).collect()
    }

    /// A positive decimal times `10^digits`.
    pub fn scaled(&self, name: &str, digits: usize) -> Option<i64> {
        let text = self.texts.get(name)?.as_str();
        let (whole, part) = text.split_once('.').unwrap_or((text, ""));
        let scaled = format!("{whole}{part:0<digits$.digits$}").parse::<i64>().ok();
        scaled.filter(|scaled| *scaled > 0)
    }

    /// Gives containers the types and seals that they lack. Returns the seals that none is known to carry.
    pub fn complete_containers(&self, containers: &mut [PackedContainer]) -> Vec<String> {
        let kinds = self.list("container_type");
        let mut seals = self.list("seal");
        let count = containers.len();
        if seals.is_empty() && count == 1 {
            seals.clone_from(&self.departure_seals);
        }
        for (at, container) in containers.iter_mut().enumerate() {
            let kind = kinds.get(if kinds.len() == 1 { 0 } else { at });
            let kind = kind.filter(|kind| *kind != NO_VALUE && [1, count].contains(&kinds.len()));
            container.kind = container.kind.take().or(kind.cloned());
            let seal = seals.get(at).filter(|seal| *seal != NO_VALUE && seals.len() == count);
            container.seal = container.seal.take().or(seal.cloned());
        }
        seals.extend_from_slice(&self.departure_seals);
        seals.sort();
        seals.dedup();
        seals.retain(|seal| seal != NO_VALUE && containers.iter().all(|one| one.seal.as_ref() != Some(seal)));
        seals
    }
}
