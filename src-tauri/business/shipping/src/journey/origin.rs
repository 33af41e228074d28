//! Stores with each status how the source's words were interpreted (its *reading*), so that every computer of the firm
//! can find the statuses to correct when a person gives those words another meaning. If "ON RAIL" was read as *loaded*
//! and is then defined as *departed*, the statuses made from it are found by the reading's key.

use super::Journey;
use super::log::Report;
use super::types::StatusEvent;
use base::convert::any_language;
use base::error::Result;
use formats::status_words::{Qualifier, StatusKind};
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::ops::Not;
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{Derivation, Role};
use workspace::records::compose::PrivateValues;
use workspace::records::private::read_private_field;

/// Lists a shipment under the [`UsedReading::key`] of each reading that its statuses rest on.
pub const SHIPMENT_READING: Role = Role::new("shipment-reading", &[SubjectType::Shipment]);
/// The private field of a movement or hold that has no entry in the log.
const ORIGIN_FIELD: &str = "status_origin";
/// The private field of a movement, hold or release that names the file or feed which reported it.
pub(crate) const SOURCE_FIELD: &str = "status_source";
const DIGEST_CHARS: usize = 16;

/// A reading with the meaning that it had when it was applied. A stored form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UsedReading {
    /// A hash of the reading's id, since the id quotes the source.
    pub digest: String,
    pub meaning: String,
    /// What the row said beside the text. It applies to any other meaning too.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub qualifiers: Vec<Qualifier>,
    /// The event is not the first that its text tells. A chosen meaning names only one.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub is_further: bool,
}

fn digest(text: &str) -> String {
    let hash = Hash::of(text.as_bytes()).to_string();
    hash[hash.len() - DIGEST_CHARS..].to_owned()
}

impl UsedReading {
    pub fn new(id: &str, meaning: &str) -> Self {
        Self {
            digest: digest(id),
            meaning: meaning.to_owned(),
            qualifiers: Vec::new(),
            is_further: false,
        }
    }

    /// The digests of the id and of the meaning, joined by a slash.
    pub fn key(&self) -> String {
        format!("{}/{}", self.digest, digest(&self.meaning))
    }

    #[must_use]
    pub fn with_meaning(&self, meaning: &str) -> Self {
        Self {
            meaning: meaning.to_owned(),
            ..self.clone()
        }
    }
}

/// The present meaning of each changed reading, by the [`UsedReading::key`] of an earlier one.
pub type ChangedReadings = std::collections::BTreeMap<String, String>;

/// The parts of a source's event that its report lacks, and that are needed to interpret it again. A stored form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Origin {
    pub reading: UsedReading,
    /// The kind of the event. A report of another kind was only inferred from it.
    pub kind: StatusKind,
    /// As the source gave it.
    pub time: String,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub is_place_implied: bool,
    /// The source's words, for which a signed movement has no member.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

impl Origin {
    /// None if the event rests on no reading, so that there is nothing to interpret again.
    pub(crate) fn of(event: &StatusEvent, kind: StatusKind) -> Option<Box<Self>> {
        Some(Box::new(Self {
            reading: event.reading.clone()?,
            kind,
            time: event.time.clone(),
            is_place_implied: event.place.is_none(),
            text: None,
        }))
    }
}

impl Report {
    /// The private fields of the movement or hold that is signed for it.
    pub(crate) fn origin_fields(&self) -> PrivateValues {
        let mut fields = PrivateValues::new();
        // Any other status is an entry of the log, which holds its origin itself.
        if let Some(mut origin) = self.origin.clone()
            && (self.is_movement() || self.kind() == StatusKind::Held)
        {
            origin.text = self.status.text.clone().or(origin.text.take());
            fields.insert(ORIGIN_FIELD.to_owned(), json!(origin));
        }
        fields
    }
}

impl Journey {
    /// Reads the origins of its movements and holds, which only corrections need.
    pub(crate) fn with_origins(mut self, workspace: &Workspace) -> Result<Self> {
        let holds = self.holds.iter_mut().map(|hold| &mut hold.step);
        for step in self.movements.iter_mut().chain(holds) {
            step.origin = read_private_field(workspace, &step.record, ORIGIN_FIELD)?;
        }
        Ok(self)
    }

    /// Reads the sources of its movements and holds, which only a history shows. Another firm is its own source.
    pub(crate) fn with_sources(mut self, workspace: &Workspace) -> Result<Self> {
        let holds = self.holds.iter_mut().map(|hold| &mut hold.step);
        for step in self.movements.iter_mut().chain(holds) {
            let author = workspace.node.known_record(&step.record)?.map(|record| *record.party());
            step.source = match author.filter(|firm| *firm != workspace.party()) {
                Some(firm) => Some(any_language(&names::party_name(workspace, &firm)?).to_owned()),
                None => read_private_field(workspace, &step.record, SOURCE_FIELD)?,
            };
        }
        Ok(self)
    }

    /// Our standing reports that rest on a reading, oldest first.
    pub(crate) fn reports_with_origin(&self) -> Vec<(Report, Origin)> {
        let ours = self
            .reports()
            .into_iter()
            .filter(|report| !self.shared.contains(report));
        ours.filter_map(|report| report.origin.clone().map(|origin| (report, *origin)))
            .collect()
    }
}

pub(crate) fn derive(derivation: &Derivation<'_>, journey: Journey) -> Result<()> {
    for (_, origin) in journey.with_origins(derivation.workspace)?.reports_with_origin() {
        derivation.relate(SHIPMENT_READING, &origin.reading.key());
    }
    Ok(())
}
