//! Reply types for erasing a person.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::view::Row;
use ts_rs::TS;

/// One private field of one record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FieldId {
    /// The field's name; of a sealed text, its token.
    pub name: String,
    /// RecordId; of a message, its id.
    #[ts(type = "string")]
    pub record: ledger::Hash,
}

/// What erasing a person would destroy.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ErasurePreview {
    /// The person's name.
    pub name: LocalText,
    /// The names, addresses and numbers that will be destroyed.
    pub values: Vec<String>,
    /// The number of versions of the profile that hold them.
    pub versions: u32,
    /// Other private fields, sealed texts, messages and documents that mention them; each is destroyed only if chosen.
    /// A sealed text is listed for each subject that has it, and choosing one destroys it in all.
    pub mentions: Vec<Mention>,
    /// The number of drafts and entries of the import history from which they will be removed.
    pub local_entries: u32,
    /// The firms to which we sent them.
    pub holders: Vec<LocalText>,
    /// Whether a record holds the name in clear, which cannot be erased.
    pub in_clear: bool,
    /// The number of backups in the data folder. They are not changed.
    pub backups: u32,
    /// The folders that a rollback or repair has set aside and that hold the person. Their private data is deleted.
    #[serde(default)]
    pub set_aside: Vec<String>,
    /// The numbers of the business that still needs the partner's address, under `recall` and `unbilled`; under
    /// `connection`, that of a connected partner, whose connection ends.
    #[serde(default)]
    pub unfinished: BTreeMap<String, Vec<String>>,
}

/// A private field, sealed text, message or document that mentions a person.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct Mention {
    /// The field.
    pub field: FieldId,
    /// The subject of its record; null if the record was never accepted.
    pub row: Option<Row>,
    /// The text that mentions the person, shortened; of a document, its file name.
    pub text: String,
    /// Whether it is a business document, such as a customs declaration, which its other readers retain.
    pub retained: bool,
    /// Its other readers.
    pub readers: Vec<LocalText>,
}

/// An erasure, ours or one that another firm asked of us.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ErasureLine {
    /// The hash of its request.
    pub id: String,
    /// The partner that was erased, or the firm whose contact person was.
    pub row: Row,
    /// Whether it was a contact person.
    pub contact: bool,
    /// The firm that asked for it.
    pub by: LocalText,
    /// When it did.
    pub time: String,
    /// The number of private fields.
    pub fields: u32,
    /// Of our own erasures: our firm, then every firm known to have been sent a copy.
    pub holders: Vec<CopyHolder>,
}

/// A firm that held erased values.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct CopyHolder {
    /// did:key.
    pub party: String,
    /// Its name.
    pub name: LocalText,
    /// One from each of its devices that has erased them; empty while none has.
    pub receipts: Vec<ErasureReceipt>,
}

/// A device's signed statement that it has erased.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ErasureReceipt {
    /// When, by its clock.
    pub time: String,
    /// The number of business documents that it retains.
    pub retained: u32,
    /// The signed statement, as section 27 of the protocol specifies it.
    #[ts(type = "unknown")]
    pub signed: serde_json::Value,
}
