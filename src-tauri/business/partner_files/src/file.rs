//! Verifies a partner's file and reads its advice. The file is ledger evidence; the *advice* is what it states about an
//! order, a shipment or a recall. An *opening* is the value of a private field, whose record holds only a hash.

use super::advice::{Advice, HEAD_FIELD};
use super::attested;
use base::error::{ErrorCode, Result, UserError};
use goods::verified::verified_disclosure;
use goods::verify::evidence_file::EvidenceFile;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Hash, Party, Time, Trust};
use serde_json::json;
use systems::{HasSubjectType, SubjectType};
use workspace::records::private::values_of;

/// A file that has passed every check. Whose network it is from is not yet known.
pub struct PartnerFile {
    pub network: Hash,
    pub party: Party,
    pub audience: Audience,
    pub as_of: Time,
    pub advice: Advice,
    /// The file is plain evidence of an order or goods, not an advice. It lacks sealed values, and shows all open
    /// recalls.
    pub is_plain: bool,
    /// A record in the file is signed with the party's root key, which the network's validators cannot forge.
    pub proves_party: bool,
    pub succession: Succession,
}

/// Which of the sender's other files about the same document this one follows.
#[derive(Clone, Copy)]
pub enum Succession {
    /// Those of an earlier time.
    ByTime,
    /// Also those up to this time, since it has come in a later letter.
    After(Time),
    /// All, as a person has decided.
    Newest,
}

pub(super) fn unreadable(error: serde_json::Error) -> UserError {
    ErrorCode::PartnerFileUnreadable.with("what", error)
}

/// Whether a file claims to hold evidence for an audience.
pub fn is_partner_file(bytes: &[u8]) -> bool {
    match EvidenceFile::read(bytes.to_vec()) {
        Ok(file) => Disclosure::is_form(file.evidence()),
        // Only a PDF without evidence is ruled out. A damaged one counts, so that the import reports the damage.
        Err(reason) => reason != "check.pdf.none",
    }
}

/// The code that two firms compare: 96 bits of the hash of a network and a party.
pub fn sender_code(network: &Hash, party: &Party) -> String {
    comparison_code(&Hash::of(format!("{network} {party}").as_bytes()))
}

pub(super) fn comparison_code(hash: &Hash) -> String {
    Vec::from_iter(hash.as_bytes().chunks(2).take(6).map(hex::encode_upper)).join(" ")
}

impl PartnerFile {
    /// Whether a file of this time is the newer one.
    pub(crate) fn is_overtaken_by(&self, other: Time) -> bool {
        match self.succession {
            Succession::ByTime => other > self.as_of,
            Succession::After(followed) => other > self.as_of.max(followed),
            Succession::Newest => false,
        }
    }

    pub fn read(bytes: Vec<u8>) -> Result<Self> {
        let file = EvidenceFile::read(bytes).map_err(|reason| match reason {
            "check.pdf.none" => UserError::new(ErrorCode::PartnerFileNone),
            _ => ErrorCode::PartnerFileAltered.with("check", "PDF"),
        })?;
        let report = ledger::verify(file.evidence(), &Trust::Nothing, None);
        let Some(file) = verified_disclosure(&report, file.evidence()) else {
            return Err(
                match (report.verdict(), report.checks().iter().find(|check| !check.passed)) {
                    (ledger::Verdict::Refused, Some(check)) => ErrorCode::PartnerFileAltered.with("check", check.name),
                    _ => ErrorCode::PartnerFileNone.into(),
                },
            );
        };
        Self::unverified(&file)
    }

    /// Reads a file without verifying it. Fuzzers start here: they cannot sign their input, but a hostile sender can.
    pub fn unverified(file: &Disclosure) -> Result<Self> {
        let about = &file.statement.about;
        let audience = file.statement.audience.clone();
        let party = about
            .owner()
            .filter(|_| audience != Audience::Public)
            .ok_or(ErrorCode::PartnerFileNone)?;
        // An advice is signed as a note, so evidence of any other subject is plain.
        let is_plain = !about.is_a(SubjectType::Notes);
        let advice = if is_plain {
            attested::advice(file, party)?
        } else {
            signed_advice(file, party)?
        };
        if advice.order.is_none()
            && advice.shipment.is_none()
            && advice.lots.is_empty()
            && advice.recalls.is_empty()
            && advice.answer.is_none()
            && advice.report.is_none()
            && advice.head.introduction.is_none()
        {
            return Err(ErrorCode::PartnerFileNone.into());
        }
        Ok(Self {
            network: file.genesis.network(),
            party,
            audience,
            as_of: file.head.time,
            advice,
            is_plain,
            proves_party: file.records.iter().any(|shown| shown.record.key() == party.root_key()),
            succession: Succession::ByTime,
        })
    }
}

/// Reads an advice from the private fields of the file's only record.
fn signed_advice(file: &Disclosure, party: Party) -> Result<Advice> {
    let [shown] = file.records.as_slice() else {
        return Err(ErrorCode::PartnerFileNone.into());
    };
    let fields = shown.record.commits();
    if *shown.record.party() != party || fields.iter().all(|field| field.name != HEAD_FIELD) {
        return Err(ErrorCode::PartnerFileNone.into());
    }
    // Evidence still verifies if an opening is removed, but the advice would silently lose its lots or a recall.
    if !fields
        .iter()
        .all(|field| file.openings.iter().any(|opening| opening.name == field.name))
    {
        return Err(ErrorCode::PartnerFileAltered.with("check", "openings"));
    }
    let mut advice = base::json::from_value(json!(values_of(&file.openings, |_| None))).map_err(unreadable)?;
    crate::data_sheets::unpack(&mut advice)?;
    Ok(advice)
}
