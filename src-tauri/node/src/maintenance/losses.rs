//! Finds the local data that is damaged or missing, by comparing it with what the records commit to.

use crate::error::Result;
use crate::private::at_rest::is_intact;
use crate::private::attachments::{ATTACHMENT_PREFIX, ATTACHMENTS_SPACE, DocumentMetadata, StoredAttachment};
use crate::private::fields::OPENINGS_SPACE;
use crate::private::openings::{ERASED_SPACE, PROFILE_COPIES_SPACE};
use crate::private::stored_openings::StoredOpenings;
use crate::store::compression::Decompressed;
use crate::store::local_store::LOCAL_STORE_FILE;
use crate::store::{Sql as _, open_reader};
use ledger::{Hash, Opening, Record};
use rusqlite::Connection;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

/// Something damaged or missing that cannot be rebuilt from the ledger.
#[derive(Clone, Debug)]
pub enum Loss {
    /// A whole file, by its path in the folder.
    File(String),
    /// Private fields of one record.
    Fields(FieldGroup),
    /// The content of a document.
    Document(DocumentUse),
}

impl Loss {
    /// Identifies it without telling what it is.
    pub(super) fn id(&self) -> Hash {
        match self {
            Self::File(name) => Hash::of(name.as_bytes()),
            Self::Document(document) => document.hash,
            Self::Fields(group) => Hash::of(format!("{} {}", group.space, group.key).as_bytes()),
        }
    }

    /// What a person recognises it by.
    #[must_use]
    pub fn name(&self) -> String {
        match self {
            Self::File(name) => name.clone(),
            Self::Document(document) => document.name.clone(),
            Self::Fields(FieldGroup { record, names, .. }) => {
                let body = serde_json::from_str::<Value>(record.body_json());
                let number = body.ok().and_then(|body| Some(body["number"].as_str()?.to_owned()));
                let about = number.unwrap_or_else(|| record.kind().to_string());
                format!("{about} {:.10} ({})", record.claimed().to_string(), names.join(", "))
            }
        }
    }
}

/// Private fields of a record that share an entry of the local store.
#[derive(Clone, Debug)]
pub struct FieldGroup {
    pub(super) record: Record,
    pub(super) space: &'static str,
    pub(super) key: String,
    pub(super) names: Vec<String>,
}

impl FieldGroup {
    fn all_of(record: &Record) -> Vec<Self> {
        let names = record.commits().iter().map(|commitment| commitment.name.clone());
        let (attached, values): (Vec<String>, Vec<String>) =
            names.partition(|name| name.starts_with(ATTACHMENT_PREFIX));
        let group = |space, key, names| Self {
            record: record.clone(),
            space,
            key,
            names,
        };
        let attachment = |name: String| group(ATTACHMENTS_SPACE, format!("{} {name}", record.id()), vec![name]);
        let mut groups: Vec<Self> = attached.into_iter().map(attachment).collect();
        if !values.is_empty() {
            let spaces = [OPENINGS_SPACE, PROFILE_COPIES_SPACE];
            groups.extend(spaces.map(|space| group(space, record.id().to_string(), values.clone())));
        }
        groups
    }

    /// The openings in the text of the entry; `None` if it is malformed.
    pub(super) fn parse(&self, text: &[u8]) -> Option<Vec<Opening>> {
        let (author, openings) = match self.space {
            OPENINGS_SPACE => {
                let stored: StoredOpenings = serde_json::from_slice(text).ok()?;
                (stored.author, stored.openings)
            }
            ATTACHMENTS_SPACE => {
                let stored: StoredAttachment = serde_json::from_slice(text).ok()?;
                (stored.author, vec![stored.opening])
            }
            _ => return serde_json::from_slice(text).ok(),
        };
        (author == *self.record.party()).then_some(openings)
    }
}

/// A document and the attachments that name it.
#[derive(Clone, Debug)]
pub struct DocumentUse {
    pub(super) hash: Hash,
    /// Its file name, or else its hash.
    pub(super) name: String,
    /// Their keys in the local store.
    pub(super) attachments: Vec<String>,
}

impl DocumentUse {
    pub(super) fn unnamed(hash: Hash) -> Self {
        Self {
            hash,
            name: hash.to_string(),
            attachments: Vec::new(),
        }
    }
}

/// Reads the entries of a local store as bytes, since damaged ones may not even be text.
pub(super) struct EntryReader(Connection);

impl EntryReader {
    pub(super) fn open(folder: &Path) -> Result<Self> {
        let connection = open_reader(&folder.join(LOCAL_STORE_FILE), LOCAL_STORE_FILE, 1)?;
        connection.prepare("SELECT space, key, value FROM desk")?;
        Ok(Self(connection))
    }

    pub(super) fn get(&self, space: &str, key: &str) -> Result<Option<Vec<u8>>> {
        let sql = "SELECT CAST(value AS BLOB) FROM desk WHERE space = ?1 AND key = ?2";
        let value: Option<Decompressed> = self.0.query_optional(sql, [space, key])?;
        Ok(value.map(|value| value.0))
    }
}

/// Compares a folder's private fields with the records that it is shown.
pub(super) struct FieldAudit {
    /// `None` if the local store cannot be opened, which is a fault of its own.
    entries: Option<EntryReader>,
    /// Whether every record was signed here, so that nothing can be on its way or meant for others.
    pub(super) expects_all: bool,
    pub(super) losses: Vec<Loss>,
    pub(super) documents: BTreeMap<Hash, DocumentUse>,
}

impl FieldAudit {
    pub(super) fn new(folder: &Path, expects_all: bool) -> Self {
        Self {
            entries: EntryReader::open(folder).ok(),
            expects_all,
            losses: Vec::new(),
            documents: BTreeMap::new(),
        }
    }

    /// Checks a record's fields. Those of an unconfirmed one may be withdrawn at any moment, so they need not exist.
    pub(super) fn check(&mut self, record: &Record, is_confirmed: bool) {
        for group in FieldGroup::all_of(record) {
            let is_required = self.expects_all && is_confirmed && group.space != PROFILE_COPIES_SPACE;
            match self.lost_names(&group, is_required) {
                Ok(None) => {}
                Ok(Some(names)) => self.losses.push(Loss::Fields(FieldGroup { names, ..group })),
                Err(_) => self.losses.push(Loss::Fields(group)),
            }
        }
    }

    /// The fields to bring back; `None` if the entry is in order.
    fn lost_names(&mut self, group: &FieldGroup, is_required: bool) -> Result<Option<Vec<String>>> {
        let Some(entries) = &self.entries else { return Ok(None) };
        let stored = entries.get(group.space, &group.key)?;
        let openings = stored.map_or(Some(Vec::new()), |text| group.parse(&text));
        let is_malformed = openings.is_none();
        let (intact, changed): (Vec<Opening>, Vec<Opening>) =
            (openings.into_iter().flatten()).partition(|opening| is_intact(&group.record, opening));
        let is_unclear = is_malformed || changed.iter().any(|opening| !group.names.contains(&opening.name));
        let mut lost = Vec::new();
        for name in &group.names {
            let is_named = |opening: &&Opening| opening.name == *name;
            let is_expected = is_required || is_unclear || changed.iter().any(|opening| opening.name == *name);
            let erasure = || entries.get(ERASED_SPACE, &format!("{} {name}", group.record.id()));
            match intact.iter().find(is_named) {
                None if is_expected && erasure()?.is_none() => lost.push(name.clone()),
                Some(opening) if group.space == ATTACHMENTS_SPACE && erasure()?.is_none() => {
                    if let Some(DocumentMetadata { hash, name, .. }) = DocumentMetadata::from_opening(opening) {
                        let document = self.documents.entry(hash).or_insert_with(|| DocumentUse::unnamed(hash));
                        document.name = name;
                        document.attachments.push(group.key.clone());
                    }
                }
                _ => {}
            }
        }
        Ok((is_malformed || !changed.is_empty() || !lost.is_empty()).then_some(lost))
    }
}
