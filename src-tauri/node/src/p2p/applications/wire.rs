//! The messages of `POST /v1/apply` (section 28 of `docs/protocol.md`).

use crate::error::Result;
use crate::membership::ValidatorDescriptor;
use crate::runtime::Node;
use ledger::{Hash, Party, PublicKey, Subject, Time};
use serde::{Deserialize, Serialize};
use systems::State;
use systems::alliance::state::is_operator;
use systems::shared::goods::LocalText;

/// Maximum size of an application, in canonical bytes.
const MAX_APPLICATION_BYTES: usize = 4096;
/// Maximum applicants in a response; this many of the largest fit the route's limit.
pub const MAX_LISTED: usize = 220;
/// Maximum codes in a message, and declined ones that a validator remembers.
pub const MAX_CODES: usize = 1_000;
/// Length of a code: four groups of four digits.
const CODE_CHARS: usize = 19;

/// What an applicant asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// To be admitted, by the operators.
    Member,
    /// To run this validator, and to be admitted if it is not a member yet.
    Validator(Box<ValidatorDescriptor>),
    /// A mandate for its key, from its own firm.
    Device,
}

/// A request to join. Nothing in it is verified: anyone can claim any name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Application {
    /// Whom to call, and where; may be empty.
    pub contact: String,
    /// The firm's country; empty for a device.
    pub country: String,
    /// When it was made, by the applicant's clock. Applying again thus gives a new code.
    pub made: Time,
    /// The name of the firm or device.
    pub name: LocalText,
    /// What is asked for.
    pub purpose: Purpose,
}

impl Application {
    /// Whether it is within the size limit and its texts are free of control and direction characters.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        ledger::canonical::to_bytes(self).is_ok_and(|bytes| bytes.len() <= MAX_APPLICATION_BYTES)
    }

    /// The validator that it offers, if any.
    #[must_use]
    pub fn validator(&self) -> Option<&ValidatorDescriptor> {
        match &self.purpose {
            Purpose::Validator(descriptor) => Some(descriptor.as_ref()),
            Purpose::Member | Purpose::Device => None,
        }
    }
}

/// An application with the identity of its sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Applicant {
    pub application: Application,
    /// The key that signed the sender's device certificate.
    pub key: PublicKey,
    /// The party of that certificate.
    pub party: Party,
}

/// Formats the first 64 bits of a hash for reading aloud.
#[must_use]
pub fn short_code(hash: &Hash) -> String {
    let groups: Vec<String> = hash.as_bytes().chunks(2).take(4).map(hex::encode).collect();
    groups.join(" ")
}

impl Applicant {
    /// The code that both sides compare. It covers the network too, and so reveals a swapped invitation.
    #[must_use]
    pub fn code(&self, network: &Hash) -> String {
        let bytes = ledger::canonical::to_bytes(self).unwrap_or_default();
        let parts: [&[u8]; 3] = [b"sealroad-application.1", network.as_bytes(), &bytes];
        short_code(&Hash::of_parts(&parts))
    }

    /// Whether the ledger shows that it got what it asked for.
    pub fn is_granted(&self, node: &Node) -> Result<bool> {
        let set = node.validators_of(u64::MAX)?;
        let subject = match &self.application.purpose {
            Purpose::Validator(descriptor) => return Ok(set.get(&descriptor.vote).is_some()),
            Purpose::Member if is_operator(&self.party, &set) => return Ok(true),
            Purpose::Member if node.read(|store| store.is_open_to(&self.party))? => return Ok(true),
            Purpose::Member => Subject::member(&self.party),
            Purpose::Device => Subject::party(&self.party),
        };
        let entry = node.entry(&subject)?;
        Ok(match entry.as_ref().map(|entry| &*entry.state) {
            Some(State::Member(member)) => member.standing.may_submit(),
            Some(State::Party(party)) => party.keys.iter().any(|mandate| mandate.key == self.key),
            _ => false,
        })
    }
}

/// A request to a validator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ApplyRequest {
    /// Leaves an application, or asks whether it was declined.
    Submit(Box<Application>),
    /// Declines the applications with these codes, if any, and lists those that the sender may decide.
    Review(Vec<String>),
}

/// A validator's response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ApplyResponse {
    /// The applicants on whom the sender may decide.
    pub applicants: Vec<Applicant>,
    /// The codes declined here that concern the sender.
    pub declined: Vec<String>,
}

fn are_codes(codes: &[String]) -> bool {
    let is_code = |code: &String| code.len() == CODE_CHARS && code.bytes().all(|c| c == b' ' || c.is_ascii_hexdigit());
    codes.len() <= MAX_CODES && codes.iter().all(is_code)
}

impl ApplyRequest {
    /// Parses a request; `None` if it is malformed or beyond a limit.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        serde_json::from_slice::<Self>(bytes)
            .ok()
            .filter(|request| match request {
                Self::Submit(application) => application.is_well_formed(),
                Self::Review(codes) => are_codes(codes),
            })
    }
}

impl ApplyResponse {
    /// Parses a response; `None` if it is malformed or beyond a limit.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        serde_json::from_slice::<Self>(bytes).ok().filter(|response| {
            let mut applicants = response.applicants.iter();
            applicants.len() <= MAX_LISTED
                && applicants.all(|applicant| applicant.application.is_well_formed())
                && are_codes(&response.declined)
        })
    }
}
