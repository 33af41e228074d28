//! Record bodies for parties, partners, keys and mandates.

use crate::rule_set::deserialize_later_member;
use crate::shared::amendment::{Amendable, Lifecycle};
use crate::shared::check;
use crate::shared::codes::{EuVat, Gln, Lei, Uscc, has_eori_form};
use crate::shared::context::{AccessSet, Result, require};
use crate::shared::goods::LocalText;
use crate::shared::provenance::Provenance;
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, PublicKey, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Kinds per mandate.
const MAX_MANDATE_KINDS: usize = 20;
/// Contact persons per profile. Each takes one of a record's 32 commitments.
pub const MAX_CONTACTS: usize = 20;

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
    /// Borrows money; from rule set 2 on.
    Borrower,
}

/// How much of a profile stands on the ledger in clear. The rest is in private fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "ProfileVisibility")]
pub enum Visibility {
    /// Everything but the contact persons. A record expresses this by omitting `visibility`.
    Public,
    /// Name, identifiers, country and roles.
    Listed,
    /// Only country and roles.
    Unlisted,
}

/// A person to contact at a firm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ContactPerson {
    /// Full name, 1–100 code points.
    pub name: String,
    /// Job title or department, 1–100 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<String>,
    /// E-mail address, 1–200 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Telephone number, 1–50 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
}

impl ContactPerson {
    fn validate(&self) -> Result<()> {
        check::text(&self.name, 1, 100, "name")?;
        check::optional_text(self.position.as_ref(), 1, 100, "position")?;
        check::optional_text(self.email.as_ref(), 1, 200, "email")?;
        check::optional_text(self.phone.as_ref(), 1, 50, "phone")
    }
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
    /// What is sealed before signing. Without it a partner is unlisted, and a firm's own profile public.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub visibility: Option<Visibility>,
    /// At most 20. They are always sealed before signing, so no record has this member.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub contacts: Option<Vec<ContactPerson>>,
}

/// The name of a firm that a command has founded without being told one.
#[must_use]
pub fn placeholder_name() -> LocalText {
    LocalText {
        en: Some("My firm".to_owned()),
        zh: Some("我的公司".to_owned()),
        de: Some("Meine Firma".to_owned()),
    }
}

/// The country of a registered firm, unless it is a placeholder: the rules demand one, but nobody has stated it.
#[must_use]
pub fn stated_country(name: &LocalText, country: &str) -> Option<String> {
    (*name != placeholder_name()).then(|| country.to_owned())
}

impl Profile {
    /// Whether its name is sealed.
    #[must_use]
    pub fn is_unlisted(&self) -> bool {
        self.visibility == Some(Visibility::Unlisted)
    }

    /// What a record holds of it.
    #[must_use]
    pub fn public_part(&self) -> Self {
        let mut public = Self {
            visibility: self.visibility.filter(|visibility| *visibility != Visibility::Public),
            contacts: None,
            ..self.clone()
        };
        if public.visibility.is_some() {
            public.address = None;
        }
        if public.is_unlisted() {
            (public.name, public.identifiers) = (LocalText::default(), Vec::new());
        }
        public
    }

    fn validate(&self) -> Result<()> {
        self.validate_with(true)
    }

    fn validate_with(&self, has_country: bool) -> Result<()> {
        if !self.is_unlisted() || self.name != LocalText::default() {
            check::local_text(&self.name, 200, "profile.name")?;
        }
        let contacts = self.contacts.as_deref().unwrap_or_default();
        check::list(contacts, 0, MAX_CONTACTS, "profile.contacts")?;
        for (i, contact) in contacts.iter().enumerate() {
            let at = format!("profile.contacts.{i}");
            contact.validate().map_err(|violation| violation.with_prefix(&at))?;
        }
        if has_country {
            check::country(&self.country, "profile.country")?;
        }
        if let Some(address) = &self.address {
            check::text(address, 1, 300, "profile.address")?;
        }
        check::list(&self.identifiers, 0, 10, "profile.identifiers")?;
        check::sorted(&self.identifiers, "profile.identifiers")?;
        for (i, identifier) in self.identifiers.iter().enumerate() {
            let good = is_valid_identifier(identifier.scheme, &identifier.value);
            require(good, "parties.identifier", &format!("profile.identifiers.{i}.value"))?;
        }
        check::list(&self.roles, 1, 10, "profile.roles")?;
        check::sorted(&self.roles, "profile.roles")
    }
}

impl Identifier {
    /// Whether it is valid only from rule set 3 on.
    #[must_use]
    pub fn needs_set_3(&self) -> bool {
        self.scheme == IdentifierScheme::EuVat && EuVat::parse(&self.value).is_ok_and(|number| number.needs_set_3())
    }
}

/// Whether a value is valid for its register and in canonical form.
fn is_valid_identifier(scheme: IdentifierScheme, value: &str) -> bool {
    match scheme {
        IdentifierScheme::Uscc => Uscc::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::Lei => Lei::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::EuVat => EuVat::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::Gln => Gln::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::Eori => has_eori_form(value),
        // GACC order 253 of 2021: ten digits, the last places may be capital letters.
        IdentifierScheme::CnCustoms => {
            value.len() == 10
                && value
                    .bytes()
                    .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
        }
    }
}

/// `parties.registered.1`: a firm registers, signed by its root key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Registered {
    /// Its profile.
    pub profile: Profile,
}

impl RecordBody for Registered {
    fn validate(&self) -> Result<()> {
        self.profile.validate()
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(Subject::party(author));
        Ok(())
    }
}

/// `parties.updated.1`: the firm's profile has changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Updated {
    /// The whole new profile.
    pub profile: Profile,
}

impl RecordBody for Updated {
    fn validate(&self) -> Result<()> {
        self.profile.validate()
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&Subject::party(author));
        Ok(())
    }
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

impl RecordBody for MandateGranted {
    fn validate(&self) -> Result<()> {
        check::text(&self.label, 1, 60, "label")?;
        require(self.holder != Holder::Kit, "parties.kit-apart", "holder")?;
        check::list(&self.kinds, 1, MAX_MANDATE_KINDS, "kinds")?;
        check::sorted(&self.kinds, "kinds")?;
        for (i, pattern) in self.kinds.iter().enumerate() {
            require(
                crate::covers_a_kind(pattern),
                "parties.kinds-pattern",
                &format!("kinds.{i}"),
            )?;
        }
        Ok(())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&Subject::party(author));
        Ok(())
    }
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

impl RecordBody for MandateRevoked {
    fn validate(&self) -> Result<()> {
        check::text(&self.reason, 1, 200, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        // Commuting: a lost key must be stopped at once, whatever else has changed the profile meanwhile.
        access.writes_commuting(&Subject::party(author));
        Ok(())
    }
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

impl RecordBody for RootReplaced {
    fn validate(&self) -> Result<()> {
        check::text(&self.reason, 1, 200, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        // Commuting, like a revocation: a thief with the old key must not block it by changing the profile.
        access.writes_commuting(&Subject::party(author));
        Ok(())
    }
}

/// `parties.recovery-named.1`: sets the recovery kit's key and revokes any earlier kit. Signed by the root key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct RecoveryNamed {
    /// The kit's key; one that this party never used.
    #[ts(type = "string")]
    pub key: PublicKey,
}

impl RecordBody for RecoveryNamed {
    fn validate(&self) -> Result<()> {
        Ok(())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&Subject::party(author));
        Ok(())
    }
}

/// `parties.account-stated.1`: states a bank account of the firm, withdraws one, or both. Signed by the root key. From
/// rule set 2 on. Private: `account`, which only the firm reads until it forwards it to a buyer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AccountStated {
    /// The record of an account that must no longer be paid into.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub withdraws: Option<ledger::Hash>,
}

impl RecordBody for AccountStated {
    fn validate(&self) -> Result<()> {
        Ok(())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        // Everybody reads a party's records, so a buyer can check an account and learns of its withdrawal.
        access.writes_commuting(&Subject::party(author));
        access.refers.extend(self.withdraws);
        Ok(())
    }
}

/// `parties.partner-named.1`: names a firm without a key, so that records can refer to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PartnerNamed {
    /// Our own number for it; the subject is `partner:<us>:<number>`, unless there is an `id`.
    pub number: String,
    /// Of an opened partner whose number is sealed: what its records have as `number`. No record has this member.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub id: Option<String>,
    /// Its profile.
    pub profile: Profile,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub brought: Option<Provenance>,
}

impl RecordBody for PartnerNamed {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check::optional_text(self.id.as_ref(), 1, 60, "id")?;
        self.profile.validate_with(!self.profile.country.is_empty())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("partner", author, self.number())?);
        Ok(())
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

impl Amendable for PartnerNamed {
    const SUBJECT_TYPE: &'static str = "partner";
    const INACTIVE: Lifecycle = Lifecycle::Archived;

    fn number(&self) -> &str {
        self.id.as_deref().unwrap_or(&self.number)
    }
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

impl RecordBody for PartnerLinked {
    fn validate(&self) -> Result<()> {
        check::subject(&self.partner, &["partner"], "partner")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.partner);
        // The author may be the party linked: its subject is read all the same, because the partner's state links to it.
        access.reads(&Subject::party(&self.party));
        Ok(())
    }
}
