//! States and transitions of parties, their mandates, and partners.

use super::records::{Holder, MandateGranted, Profile, RecoveryNamed, Role, RootReplaced};
use crate::Payload;
use crate::shared::amendment::Version;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::goods::LocalText;
use crate::shared::subject_state::SubjectState;
use ledger::{DAY_MILLIS, Kind, Party, PublicKey, Subject, Time};
use serde::{Deserialize, Serialize};

/// A party: `party:PARTY:self`. `keys` is read by every verifier (protocol section 3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartyState {
    /// Country of establishment, ISO 3166-1 alpha-2.
    pub country: String,
    /// Mandates in the order they were granted; none is ever removed, since old records rest on them.
    #[serde(with = "super::mandate_table")]
    pub keys: Vec<Mandate>,
    /// Always empty.
    pub links: Vec<Subject>,
    /// Whether it is still bringing records from its own ledger.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub moving: bool,
    pub name: LocalText,
    pub roles: Vec<Role>,
}

/// The only kind a recovery kit may sign.
const RECOVERY_KIT_KINDS: &str = "parties.root-replaced";

/// A key's authority to sign for the party.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mandate {
    /// Height of the granting block. The mandate is valid from the next block (the registering key's from this one).
    pub from: u64,
    /// Clerk, device or recovery kit; none for a root key.
    pub holder: Option<Holder>,
    pub key: PublicKey,
    /// Kinds it may sign.
    pub kinds: Vec<String>,
    /// Display label; empty for root keys and recovery kits.
    pub label: String,
    /// Height of the revoking block, the last in which it is valid.
    pub revoked: Option<u64>,
    /// Records signed since then are marked as suspect.
    pub suspected_since: Option<Time>,
    /// Last witnessed time at which it is valid.
    pub until: Option<Time>,
}

impl Mandate {
    /// A root key's mandate: all kinds, until it is replaced.
    #[must_use]
    pub fn for_root_key(key: PublicKey, from: u64) -> Self {
        Self {
            from,
            holder: None,
            key,
            kinds: vec!["*".to_owned()],
            label: String::new(),
            revoked: None,
            suspected_since: None,
            until: None,
        }
    }

    /// A recovery kit's mandate: it can only replace the root key.
    pub(super) fn for_recovery_kit(record: &RecoveryNamed, from: u64) -> Self {
        Self {
            holder: Some(Holder::Kit),
            kinds: vec![RECOVERY_KIT_KINDS.to_owned()],
            ..Self::for_root_key(record.key, from)
        }
    }

    pub(super) fn from_grant(record: &MandateGranted, from: u64) -> Self {
        Self {
            holder: Some(record.holder),
            kinds: record.kinds.clone(),
            label: record.label.clone(),
            until: record.until,
            ..Self::for_root_key(record.key, from)
        }
    }

    /// Whether a grant at this block time only changes the expiry. Earlier records stay valid, because the new expiry
    /// is in the future.
    pub(crate) fn is_renewed_by(&self, record: &MandateGranted, time: Time) -> bool {
        let same = self.key == record.key && self.holder == Some(record.holder);
        let same_scope = self.kinds == record.kinds && self.label == record.label;
        same && same_scope && self.is_active(time) && self.until != record.until
    }

    /// Whether `since` is the first or an earlier theft date for this mandate.
    pub(crate) fn is_earlier_theft(&self, since: Option<Time>) -> bool {
        since.is_some_and(|since| self.suspected_since.is_none_or(|known| since < known))
    }

    /// Whether it belongs to a clerk or device; root keys and kits have their own record kinds.
    pub(crate) fn is_granted(&self) -> bool {
        matches!(self.holder, Some(Holder::Clerk | Holder::Device))
    }

    /// Whether it is neither revoked nor expired.
    #[must_use]
    pub fn is_active(&self, time: Time) -> bool {
        self.revoked.is_none() && self.until.is_none_or(|until| time <= until)
    }
}

/// A firm that had no key when it was named: `partner:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartnerState {
    /// Country of establishment.
    pub country: String,
    /// The partners that are merged into it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub duplicates: Vec<Subject>,
    /// The partner that it is merged into.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub merged: Option<Subject>,
    /// The party it is linked to, once it has a key.
    pub linked: Option<Party>,
    /// That party's subject, once linked.
    pub links: Vec<Subject>,
    pub name: LocalText,
    /// The record that holds its current details; none while that is the original record in the form of rule set 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<Version>,
}

impl PartyState {
    /// Creates the initial state with the signing key as root.
    pub(crate) fn from_registration(profile: &Profile, meta: &RecordMeta<'_>, at: &BlockContext<'_>) -> Self {
        let mut founded = Self {
            country: String::new(),
            keys: vec![Mandate::for_root_key(*meta.key, at.height)],
            links: Vec::new(),
            moving: false,
            name: LocalText::default(),
            roles: Vec::new(),
        };
        founded.set_profile(profile);
        founded
    }

    /// Copies name, country and roles from a profile.
    pub(crate) fn set_profile(&mut self, profile: &Profile) {
        self.name = profile.name.clone();
        self.country = profile.country.clone();
        self.roles = profile.roles.clone();
    }

    /// The current root key. The party's name derives from its first root key and never changes.
    #[must_use]
    pub fn root_key(&self) -> Option<&PublicKey> {
        self.active_key(None)
    }

    /// The key of the recovery kit, if one was named.
    #[must_use]
    pub fn kit_key(&self) -> Option<&PublicKey> {
        self.active_key(Some(Holder::Kit))
    }

    fn active_key(&self, holder: Option<Holder>) -> Option<&PublicKey> {
        let mut active = self.keys.iter().filter(|mandate| mandate.revoked.is_none());
        active
            .find(|mandate| mandate.holder == holder)
            .map(|mandate| &mandate.key)
    }

    /// Whether a record signed by `key` at this block height and witnessed time is suspect because the key was stolen
    /// by then. It is flagged for review but stays valid (protocol section 3).
    #[must_use]
    pub fn is_suspect(&self, key: &PublicKey, height: u64, time: Time) -> bool {
        let signed_by = |mandate: &&Mandate| {
            mandate.key == *key && mandate.from <= height && mandate.revoked.is_none_or(|revoked| height <= revoked)
        };
        let mut mandates = self.keys.iter().filter(signed_by);
        mandates.any(|mandate| mandate.suspected_since.is_some_and(|since| since <= time))
    }

    /// Active mandates that expire within `days`, earliest first. Root keys and recovery kits never expire, so a party
    /// cannot be locked out.
    #[must_use]
    pub fn expiring_mandates(&self, time: Time, days: u32) -> Vec<&Mandate> {
        let limit = time.plus_millis(i64::from(days).saturating_mul(DAY_MILLIS));
        let ends = |mandate: &&Mandate| mandate.is_active(time) && mandate.until.is_some_and(|until| until <= limit);
        let mut ending: Vec<_> = self.keys.iter().filter(ends).collect();
        ending.sort_by_key(|mandate| mandate.until);
        ending
    }

    /// From the next block on another key is root.
    fn replace_root(&mut self, record: &RootReplaced, at: &BlockContext<'_>) {
        self.revoke_matching(record.suspected_since, at, |mandate| mandate.holder.is_none());
        self.keys.push(Mandate::for_root_key(record.key, at.height));
    }

    /// Revokes the matching mandates that are still active. The theft date applies to all matches, since a theft may be
    /// noticed after the key was replaced, even by the thief.
    fn revoke_matching(
        &mut self,
        suspected_since: Option<Time>,
        at: &BlockContext<'_>,
        selects: impl Fn(&Mandate) -> bool,
    ) {
        for mandate in self.keys.iter_mut().filter(|mandate| selects(mandate)) {
            mandate.revoked.get_or_insert(at.height);
            if mandate.is_earlier_theft(suspected_since) {
                mandate.suspected_since = suspected_since;
            }
        }
    }

    /// Adds a clerk's or device's mandate. An equal active mandate is renewed in place, so renewals do not fill the
    /// state.
    fn grant(&mut self, record: &MandateGranted, at: &BlockContext<'_>) {
        match self
            .keys
            .iter_mut()
            .find(|mandate| mandate.is_renewed_by(record, at.time))
        {
            Some(mandate) => mandate.until = record.until,
            None => self.keys.push(Mandate::from_grant(record, at.height)),
        }
    }

    /// Whether `key` may sign records of `kind` in a block of this height and time (protocol section 3, *Mandate*).
    #[must_use]
    pub fn may_sign(&self, party: &Party, key: &PublicKey, kind: &Kind, height: u64, time: Time) -> bool {
        self.keys.iter().any(|mandate| {
            mandate.key == *key
                && (mandate.from < height || (mandate.from == height && key == party.root_key()))
                && mandate.revoked.is_none_or(|revoked| height <= revoked)
                && mandate.until.is_none_or(|until| time <= until)
                && mandate.kinds.iter().any(|pattern| kind.matches(pattern))
        })
    }
}

impl SubjectState for PartyState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::Registered(record) if type_of(subject) == "party" => {
                Some(Self::from_registration(&record.profile, meta, at))
            }
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        next_party_state(self, payload, at)
    }

    fn name(&self) -> Option<&LocalText> {
        Some(&self.name)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

impl PartnerState {
    /// Creates the initial state from a profile.
    pub(crate) fn from_profile(profile: &Profile) -> Self {
        Self {
            country: profile.country.clone(),
            duplicates: Vec::new(),
            merged: None,
            linked: None,
            links: Vec::new(),
            name: profile.name.clone(),
            version: None,
        }
    }
}

impl SubjectState for PartnerState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::PartnerNamed(record) if type_of(subject) == "partner" => Some(Self::from_profile(&record.profile)),
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = next_partner_state(self, meta, payload);
        super::merge::apply(&mut next, subject, payload);
        next
    }

    fn name(&self) -> Option<&LocalText> {
        Some(&self.name)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn version(&self) -> Option<Version> {
        self.version
    }

    fn linked_party(&self) -> Option<Party> {
        self.linked
    }
}

/// The party's state after a record; unrelated records change nothing.
pub(crate) fn next_party_state(before: &PartyState, payload: &crate::Payload, at: &BlockContext<'_>) -> PartyState {
    use crate::Payload;
    let mut next = before.clone();
    match payload {
        Payload::Updated(record) => next.set_profile(&record.profile),
        Payload::MandateGranted(record) => next.grant(record, at),
        Payload::MandateRevoked(record) => {
            next.revoke_matching(record.suspected_since, at, |mandate| mandate.key == record.key);
        }
        Payload::RootReplaced(record) => next.replace_root(record, at),
        Payload::RecoveryNamed(record) => {
            next.revoke_matching(None, at, |mandate| mandate.holder == Some(Holder::Kit));
            next.keys.push(Mandate::for_recovery_kit(record, at.height));
        }
        _ => {}
    }
    next
}

/// The partner's state after a record.
pub(crate) fn next_partner_state(
    before: &PartnerState,
    meta: &RecordMeta<'_>,
    payload: &crate::Payload,
) -> PartnerState {
    let mut next = before.clone();
    if let crate::Payload::PartnerAmended(record) = payload {
        next.country.clone_from(&record.details.profile.country);
        next.name = record.details.profile.name.clone();
        next.version = Some(record.version(meta));
    }
    if let crate::Payload::PartnerLinked(record) = payload {
        next.linked = Some(record.party);
        next.links = vec![Subject::party(&record.party)];
    }
    next
}
