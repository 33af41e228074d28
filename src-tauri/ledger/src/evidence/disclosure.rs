//! Evidence for an audience, form 3: its types, parser and writer (section 25 of `docs/protocol.md`).

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{
    Evidence, ShownBlock, ShownRecord, WireRecord, parse_shown_record, structure_error, write_block, write_list,
    write_record,
};
use crate::attestation::Attestation;
use crate::block::{DocumentError, Header};
use crate::canonical;
use crate::commit::CommitCertificate;
use crate::commitment::Opening;
use crate::hash::Hash;
use crate::ids::{Party, Subject};
use crate::limits::{EVIDENCE_BYTES, EVIDENCE_DEPTH};
use crate::set_change::SetChange;
use crate::text::{is_strictly_ascending, positive};
use crate::validators::Genesis;

/// Whom a statement is made for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Audience {
    /// Anybody.
    Public,
    /// One party.
    Party(Party),
    /// One partner without a key, by its `partner:` subject.
    Partner(Subject),
}

/// Text that names no audience.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not `public`, a party or a partner")]
pub struct AudienceError;

impl fmt::Display for Audience {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Public => f.write_str("public"),
            Self::Party(party) => write!(f, "{party}"),
            Self::Partner(partner) => f.write_str(partner.as_str()),
        }
    }
}

impl FromStr for Audience {
    type Err = AudienceError;

    fn from_str(text: &str) -> Result<Self, AudienceError> {
        match text {
            "public" => Ok(Self::Public),
            _ if text.starts_with("partner:") => text.parse().map(Self::Partner).map_err(|_| AudienceError),
            _ => text.parse().map(Self::Party).map_err(|_| AudienceError),
        }
    }
}

crate::text::serde_as_text!(Audience, "`public`, a party or a partner");

/// The form of a [`Statement`], which separates it from other attested statements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StatementForm {
    /// `sealroad-statement.1`.
    #[serde(rename = "sealroad-statement.1")]
    One,
}

/// The mandates under which a party signed the records of a statement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mandates {
    /// Entries as in `keys` of a party's state (section 3).
    pub keys: Vec<Value>,
    /// The author.
    pub party: Party,
}

/// What validators attest about a subject for an audience. It names no block, so it is the same until something that
/// it reflects changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Statement {
    /// The subject.
    pub about: Subject,
    /// Whom it is made for.
    pub audience: Audience,
    /// Height of the newest record that it reflects.
    #[serde(deserialize_with = "positive")]
    pub changed: u64,
    /// An object whose members the `systems` crate defines.
    pub facts: Value,
    /// Its form.
    pub form: StatementForm,
    /// Sorted by party.
    pub mandates: Vec<Mandates>,
    /// The RecordIds of the records that the file must hold, sorted.
    pub records: Vec<Hash>,
}

impl Statement {
    /// The canonical bytes.
    ///
    /// # Errors
    /// If a member has no canonical form or is too deep for an evidence file.
    pub fn to_bytes(&self) -> Result<Vec<u8>, DocumentError> {
        Ok(canonical::to_bytes_within(self, EVIDENCE_DEPTH - 1)?)
    }

    /// The hash that validators sign.
    ///
    /// # Errors
    /// As [`Statement::to_bytes`].
    pub fn hash(&self) -> Result<Hash, DocumentError> {
        Ok(Hash::of(&self.to_bytes()?))
    }

    fn check_form(&self) -> Result<(), DocumentError> {
        if !self.facts.is_object() {
            return Err(structure_error("`facts` is not an object"));
        }
        let parties = self.mandates.iter().map(|mandates| mandates.party);
        if is_strictly_ascending(parties) && is_strictly_ascending(&self.records) {
            Ok(())
        } else {
            Err(structure_error("a list of the statement is not sorted or has repeats"))
        }
    }
}

/// The contents of a well-formed evidence file of form 3. Only [`verify`](crate::verify) establishes that it is valid.
#[derive(Clone, Debug, PartialEq)]
pub struct Disclosure {
    /// The validators' signatures on the statement.
    pub attestation: Attestation,
    /// Sorted by height.
    pub blocks: Vec<ShownBlock>,
    /// The commit certificate of `head`.
    pub commit: CommitCertificate,
    /// The genesis document.
    pub genesis: Genesis,
    /// The header that the attestation and all proofs refer to.
    pub head: Header,
    /// Revealed private fields, sorted by record and name.
    pub openings: Vec<Opening>,
    /// The records that the statement lists, sorted by height and index.
    pub records: Vec<ShownRecord>,
    /// Every change of the validator set below the head, sorted by height.
    pub sets: Vec<SetChange>,
    /// The statement.
    pub statement: Statement,
}

#[derive(Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-evidence.3")]
    Three,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WireDisclosure<'a> {
    attestation: Attestation,
    blocks: Vec<ShownBlock>,
    commit: CommitCertificate,
    form: FormatTag,
    genesis: Genesis,
    head: Header,
    openings: Vec<Opening>,
    #[serde(borrow)]
    records: Vec<WireRecord<'a>>,
    sets: Vec<SetChange>,
    statement: Statement,
}

/// How every file of form 3, and none of another form, begins.
const FIRST_MEMBER: &[u8] = br#"{"attestation":"#;

impl Disclosure {
    /// Whether these bytes, if they are evidence at all, are of form 3.
    #[must_use]
    pub fn is_form(bytes: &[u8]) -> bool {
        bytes.starts_with(FIRST_MEMBER)
    }

    /// Parses a file of form 3. This is exactly its check *canonical bytes*.
    ///
    /// # Errors
    /// The first violation of section 25.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        if bytes.len() > EVIDENCE_BYTES {
            return Err(DocumentError::TooLong(bytes.len()));
        }
        canonical::check(bytes, EVIDENCE_DEPTH)?;
        let wire: WireDisclosure<'_> = serde_json::from_slice(bytes).map_err(structure_error)?;
        let FormatTag::Three = wire.form;
        let records = wire.records.into_iter().map(parse_shown_record);
        let file = Self {
            attestation: wire.attestation,
            blocks: wire.blocks,
            commit: wire.commit,
            genesis: wire.genesis,
            head: wire.head,
            openings: wire.openings,
            records: records.collect::<Result<_, _>>()?,
            sets: wire.sets,
            statement: wire.statement,
        };
        file.proofs().check_form()?;
        file.statement.check_form()?;
        // Serde accepts some alternative encodings that other implementations reject.
        if file.to_bytes()? != bytes {
            return Err(structure_error("a member is not in its one form"));
        }
        Ok(file)
    }

    /// The canonical bytes of the file. This does not imply that [`verify`](crate::verify) accepts them.
    ///
    /// # Errors
    /// If the statement or the value of an opening has no canonical form.
    pub fn to_bytes(&self) -> Result<Vec<u8>, DocumentError> {
        let mut file = FIRST_MEMBER.to_vec();
        file.extend_from_slice(&canonical::to_bytes(&self.attestation)?);
        file.extend_from_slice(br#","blocks":["#);
        write_list(&mut file, &self.blocks, write_block);
        file.extend_from_slice(br#"],"commit":"#);
        file.extend_from_slice(&self.commit.to_bytes());
        file.extend_from_slice(br#","form":"sealroad-evidence.3","genesis":"#);
        file.extend_from_slice(&self.genesis.to_bytes());
        file.extend_from_slice(br#","head":"#);
        file.extend_from_slice(&self.head.to_bytes());
        file.extend_from_slice(br#","openings":"#);
        file.extend_from_slice(&canonical::to_bytes(&self.openings)?);
        file.extend_from_slice(br#","records":["#);
        write_list(&mut file, &self.records, write_record);
        file.extend_from_slice(br#"],"sets":["#);
        write_list(&mut file, &self.sets, |out, change| {
            out.extend_from_slice(&change.to_bytes())
        });
        file.extend_from_slice(br#"],"statement":"#);
        file.extend_from_slice(&self.statement.to_bytes()?);
        file.push(b'}');
        Ok(file)
    }

    /// The members that all forms share, as evidence without subjects.
    #[must_use]
    pub fn proofs(&self) -> Evidence {
        Evidence {
            about: self.statement.about.clone(),
            blocks: self.blocks.clone(),
            commit: self.commit.clone(),
            genesis: self.genesis.clone(),
            head: self.head.clone(),
            openings: self.openings.clone(),
            records: self.records.clone(),
            sets: self.sets.clone(),
            subjects: Vec::new(),
        }
    }
}
