//! Record bodies for parties, partners, keys and mandates.

use crate::shared::goods::LocalText;
use crate::shared::provenance::Provenance;
use ledger::{Party, PublicKey, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A public identifier of a firm, checked by the rules of its scheme.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Identifier {
    /// The issuing register.
    pub scheme: IdentifierScheme,
    /// The identifier as registered, without spaces.
    pub value: String,
}

/// The registers we can check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum IdentifierScheme {
    /// China's Unified Social Credit Code (GB 32100-2015).
    Uscc,
    /// Legal Entity Identifier (ISO 17442-1:2020).
    Lei,
    /// EU VAT identification number.
    EuVat,
    /// GS1 Global Location Number.
    Gln,
    /// Economic Operators Registration and Identification number: two letters and up to 15 more; no public check digit.
    Eori,
    /// China customs registration code, ten digits.
    CnCustoms,
}

/// A party's role in trade.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Makes goods.
    Manufacturer,
    /// Sells goods abroad.
    Exporter,
    /// Buys goods from abroad.
    Buyer,
    /// Moves goods.
    Carrier,
    /// Organises transport.
    Forwarder,
    /// Stores goods.
    Warehouse,
    /// Inspects or certifies.
    Inspector,
    /// Decides on goods at a border.
    Authority,
    /// Lends money or gives guarantees.
    Lender,
}

/// Name, country, identifiers and roles of a firm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// The firm's name.
    pub name: LocalText,
    /// Country of establishment, ISO 3166-1 alpha-2. From rule set 2 on, empty for a partner whose country is not
    /// known.
    pub country: String,
    /// Business address for trade documents, 1–300 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub address: Option<String>,
    /// Sorted by scheme and value, no repeats, at most 10.
    pub identifiers: Vec<Identifier>,
    /// Sorted, no repeats, at least one.
    pub roles: Vec<Role>,
}

/// `parties.registered.1`: a firm registers, signed by its root key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Registered {
    /// Its profile.
    pub profile: Profile,
}

/// `parties.updated.1`: the firm's profile has changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Updated {
    /// The whole new profile.
    pub profile: Profile,
}

/// `parties.mandate-granted.1`: authorises a clerk's or device's key to sign for the firm. Signed by the root key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct MandateGranted {
    /// The key that gets the mandate.
    #[ts(type = "string")]
    pub key: PublicKey,
    /// Display label such as "Clerk 2" or "Scanner gate 4"; 1–60 code points. It is public, so it must not contain
    /// personal names.
    pub label: String,
    /// Clerk or device.
    pub holder: Holder,
    /// Which kinds: `*`, `logistics.*`, `logistics.departed`; sorted, 1–20.
    pub kinds: Vec<String>,
    /// Until when (witnessed time); without it until revoked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub until: Option<Time>,
}

/// The kind of mandate holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Holder {
    /// A person at work.
    Clerk,
    /// A machine.
    Device,
    /// A printed recovery kit: the key that may name another root key, and nothing else. Named by its own record.
    Kit,
}

/// `parties.mandate-revoked.1`: revokes a key's mandate from the next block on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct MandateRevoked {
    /// The key.
    #[ts(type = "string")]
    pub key: PublicKey,
    /// Why, 1–200 code points.
    pub reason: String,
    /// Records signed since then are marked as suspect but stay valid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub suspected_since: Option<Time>,
}

/// `parties.root-replaced.1`: replaces the root key from the next block on. Signed by the current root key or the
/// recovery kit. The party's did:key never changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct RootReplaced {
    /// The new root key; one that this party never used.
    #[ts(type = "string")]
    pub key: PublicKey,
    /// Why, 1–200 code points.
    pub reason: String,
    /// When the old key was stolen; records it signed since then are marked as suspect but stay valid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub suspected_since: Option<Time>,
}

/// `parties.recovery-named.1`: sets the recovery kit's key and revokes any earlier kit. Signed by the root key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct RecoveryNamed {
    /// The kit's key; one that this party never used.
    #[ts(type = "string")]
    pub key: PublicKey,
}

/// `parties.partner-named.1`: names a firm without a key, so that records can refer to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PartnerNamed {
    /// Our own number for it; the subject is `partner:<us>:<number>`.
    pub number: String,
    /// Its profile.
    pub profile: Profile,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub brought: Option<Provenance>,
}

/// `parties.partner-linked.1`: links a partner to its own key, so it can confirm records entered on its behalf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PartnerLinked {
    /// The partner we named.
    #[ts(type = "string")]
    pub partner: Subject,
    /// The party that the partner represents.
    #[ts(type = "string")]
    pub party: Party,
}
