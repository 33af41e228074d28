//! Splits a profile into the part that a record holds and its private fields, and joins them again (`docs/protocol.md`,
//! section 27).
//!
//! Forms, importers and screens work with the *opened* payload, which has everything. Only the *sealed* one is signed.

use super::records::{ContactPerson, Identifier, MAX_CONTACTS, PartnerNamed, Profile};
use crate::shared::amendment::Amendment;
use crate::shared::context::{Result, require, type_of};
use crate::shared::goods::LocalText;
use crate::shared::state_parts::subject_number;
use crate::{Payload, RuleSet, State};
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;

pub use crate::shared::row::{name_or_neutral, neutral_name};

/// The private field with a firm's name, address and identifiers.
pub const PROFILE_FIELD: &str = "profile";
/// Prefix of the private fields with one contact person each, so that one person can be erased alone.
pub const CONTACT_PREFIX: &str = "contact.";
/// The private field with the reason for amending an unlisted partner.
const REASON_FIELD: &str = "reason";
/// Prefix of the random id of a partner whose number is sealed.
const ID_PREFIX: &str = "sealed-";

/// The values of private fields, by name.
pub type SealedFields = BTreeMap<String, Value>;

/// The value of the private field `profile`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SealedProfile {
    /// The firm's name.
    pub name: LocalText,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    pub identifiers: Vec<Identifier>,
    /// The owner's number for a partner whose subject has a random id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
}

/// The id of a new partner, from random bytes.
#[must_use]
pub fn partner_id(random: [u8; 16]) -> String {
    format!("{ID_PREFIX}{:032x}", u128::from_be_bytes(random))
}

/// Whether a subject is a partner with a random id, which only those know who were shown it.
#[must_use]
pub fn is_sealed_partner(subject: &Subject) -> bool {
    let is_random = |digits: &str| digits.len() == 32 && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    type_of(subject) == "partner" && subject_number(subject).strip_prefix(ID_PREFIX).is_some_and(is_random)
}

/// Whether a private field of a record with a profile is one that [`seal`] makes.
#[must_use]
pub fn is_sealed_field(name: &str) -> bool {
    [PROFILE_FIELD, REASON_FIELD].contains(&name) || name.starts_with(CONTACT_PREFIX)
}

/// The profile in a payload, if it has one.
#[must_use]
pub fn profile_of(payload: &Payload) -> Option<&Profile> {
    match payload {
        Payload::Registered(record) => Some(&record.profile),
        Payload::Updated(record) => Some(&record.profile),
        other => other.partner().map(|partner| &partner.profile),
    }
}

fn profile_mut(payload: &mut Payload) -> Option<&mut Profile> {
    match payload {
        Payload::Registered(record) => Some(&mut record.profile),
        Payload::Updated(record) => Some(&mut record.profile),
        other => partner_mut(other).map(|partner| &mut partner.profile),
    }
}

const fn partner_mut(payload: &mut Payload) -> Option<&mut PartnerNamed> {
    match payload {
        Payload::PartnerNamed(details) | Payload::PartnerAmended(Amendment { details, .. }) => Some(details),
        _ => None,
    }
}

/// The payload to sign for an opened one, and its private fields. A new unlisted partner without an id gets one from
/// `random`. Under rule set 1 only contact persons are sealed.
///
/// # Errors
/// The rule of the first malformed field; `shared.rule-set` for an unlisted party under set 1, whose name would
/// otherwise be published.
pub fn seal(opened: &Payload, author: &Party, rules: RuleSet, random: [u8; 16]) -> Result<(Payload, SealedFields)> {
    let written = opened.access_set(author)?.subjects();
    // No validator sees a sealed identifier, but an earlier program would ignore the whole profile for it.
    rules.check_identifiers(opened)?;
    let mut payload = opened.clone();
    let mut fields = SealedFields::new();
    let mut number = None;
    if let Some(partner) = partner_mut(&mut payload) {
        let needs_id = matches!(opened, Payload::PartnerNamed(_)) && partner.profile.is_unlisted();
        let id = partner.id.take().or_else(|| needs_id.then(|| partner_id(random)));
        let id = id.filter(|_| rules >= RuleSet::Two);
        number = id.map(|id| std::mem::replace(&mut partner.number, id));
    }
    let Some(profile) = profile_mut(&mut payload) else {
        return Ok((payload, fields));
    };
    // A form that was filled from a profile which has not arrived must not replace it.
    let is_placeholder = written.iter().any(|subject| profile.name == neutral_name(subject));
    require(!is_placeholder, "shared.name-missing", "profile.name")?;
    if rules < RuleSet::Two {
        let would_publish = profile.is_unlisted() && opened.partner().is_none();
        require(!would_publish, "shared.rule-set", "profile.visibility")?;
        profile.visibility = None;
    }
    let whole = profile.clone();
    *profile = whole.public_part();
    for (index, contact) in whole.contacts.iter().flatten().enumerate() {
        fields.insert(contact_field(index), json!(contact));
    }
    let is_unlisted = whole.is_unlisted();
    if (&whole.name, &whole.address, &whole.identifiers) != (&profile.name, &profile.address, &profile.identifiers) {
        check_name(&whole.name)?;
        let sealed = SealedProfile {
            name: whole.name,
            address: whole.address,
            identifiers: whole.identifiers,
            number,
        };
        fields.insert(PROFILE_FIELD.to_owned(), json!(sealed));
    }
    if let Payload::PartnerAmended(amendment) = &mut payload
        && let Some(reason) = amendment.reason.take_if(|_| is_unlisted)
    {
        fields.insert(REASON_FIELD.to_owned(), json!(reason));
    }
    Ok((payload, fields))
}

/// Requires a name, which the body of an unlisted profile may lack.
///
/// # Errors
/// `shared.name-missing`.
pub fn check_name(name: &LocalText) -> Result<()> {
    require(name.texts().next().is_some(), "shared.name-missing", "profile.name")
}

fn contact_field(index: usize) -> String {
    format!("{CONTACT_PREFIX}{}", index + 1)
}

/// Lays private fields over a payload by `author`. No validator has checked them, so they are ignored unless the result
/// is well-formed; and they never replace what the record has in clear.
pub fn open(payload: &mut Payload, author: &Party, fields: &SealedFields) {
    if fields.is_empty() {
        return;
    }
    let mut opened = payload.clone();
    let Some(profile) = profile_mut(&mut opened) else {
        return;
    };
    let contact = |index| ContactPerson::deserialize(fields.get(&contact_field(index))?).ok();
    let contacts: Vec<ContactPerson> = (0..MAX_CONTACTS).filter_map(contact).collect();
    profile.contacts = Some(contacts).filter(|contacts| !contacts.is_empty());
    let sealed = fields.get(PROFILE_FIELD).filter(|_| profile.visibility.is_some());
    if let Some(sealed) = sealed.and_then(|value| SealedProfile::deserialize(value).ok()) {
        profile.address = sealed.address;
        if profile.is_unlisted() {
            (profile.name, profile.identifiers) = (sealed.name, sealed.identifiers);
        }
        if let Some((partner, number)) = partner_mut(&mut opened).zip(sealed.number) {
            let id = std::mem::replace(&mut partner.number, number);
            partner.id.get_or_insert(id);
        }
    }
    if let Payload::PartnerAmended(amendment) = &mut opened
        && amendment.reason.is_none()
    {
        amendment.reason = fields.get(REASON_FIELD).and_then(Value::as_str).map(str::to_owned);
    }
    if opened.access_set(author).is_ok() {
        *payload = opened;
    }
}

/// Whether this is the state of a party or partner whose name is sealed.
#[must_use]
pub fn has_sealed_name(state: &State) -> bool {
    state.name().is_some_and(|name| name.texts().next().is_none())
}

/// The state of a party or partner with a name laid over it. It is for display only and has no proof.
#[must_use]
pub fn with_name(state: &State, name: LocalText) -> State {
    let mut named = state.clone();
    match &mut named {
        State::Party(party) => party.name = name,
        State::Partner(partner) => partner.name = name,
        _ => {}
    }
    named
}
