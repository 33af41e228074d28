//! Stateless validation and access sets of party records.

use super::records::{
    Holder, IdentifierScheme, MandateGranted, MandateRevoked, PartnerLinked, PartnerNamed, Profile, RecoveryNamed,
    Registered, RootReplaced, Updated,
};
use crate::shared::amendment::{Amendable, Lifecycle};
use crate::shared::check;
use crate::shared::codes::{EuVat, Gln, Lei, Uscc};
use crate::shared::context::{AccessSet, Violation, require};
use crate::shared::provenance::Provenance;
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};

/// Kinds per mandate.
const MAX_MANDATE_KINDS: usize = 20;

impl Profile {
    fn validate(&self) -> Result<(), Violation> {
        self.validate_with(true)
    }

    fn validate_with(&self, has_country: bool) -> Result<(), Violation> {
        check::local_text(&self.name, 200, "profile.name")?;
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
        check::list(&self.roles, 1, 9, "profile.roles")?;
        check::sorted(&self.roles, "profile.roles")
    }
}

/// Whether a value is valid for its register and in canonical form.
fn is_valid_identifier(scheme: IdentifierScheme, value: &str) -> bool {
    match scheme {
        IdentifierScheme::Uscc => Uscc::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::Lei => Lei::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::EuVat => EuVat::parse(value).is_ok_and(|code| code.as_str() == value),
        IdentifierScheme::Gln => Gln::parse(value).is_ok_and(|code| code.as_str() == value),
        // Regulation (EU) 2015/2446 (EORI): country code and up to 15 characters.
        IdentifierScheme::Eori => {
            let bytes = value.as_bytes();
            (3..=17).contains(&bytes.len())
                && bytes[..2].iter().all(u8::is_ascii_uppercase)
                && bytes[2..]
                    .iter()
                    .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
        }
        // GACC order 253 of 2021: ten digits, the last places may be capital letters.
        IdentifierScheme::CnCustoms => {
            value.len() == 10
                && value
                    .bytes()
                    .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
        }
    }
}

impl RecordBody for Registered {
    fn validate(&self) -> Result<(), Violation> {
        self.profile.validate()
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(Subject::party(author));
        Ok(())
    }
}

impl RecordBody for Updated {
    fn validate(&self) -> Result<(), Violation> {
        self.profile.validate()
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&Subject::party(author));
        Ok(())
    }
}

impl RecordBody for MandateGranted {
    fn validate(&self) -> Result<(), Violation> {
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

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&Subject::party(author));
        Ok(())
    }
}

impl RecordBody for MandateRevoked {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.reason, 1, 200, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Commuting: a lost key must be stopped at once, whatever else has changed the profile meanwhile.
        access.commuting(&Subject::party(author));
        Ok(())
    }
}

impl RecordBody for RootReplaced {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.reason, 1, 200, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Commuting, like a revocation: a thief with the old key must not block it by changing the profile.
        access.commuting(&Subject::party(author));
        Ok(())
    }
}

impl RecordBody for RecoveryNamed {
    fn validate(&self) -> Result<(), Violation> {
        Ok(())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&Subject::party(author));
        Ok(())
    }
}

impl RecordBody for PartnerNamed {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        self.profile.validate_with(!self.profile.country.is_empty())
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("partner", author, &self.number)?);
        Ok(())
    }

    fn provenance(&self) -> Option<&Provenance> {
        self.brought.as_ref()
    }
}

impl Amendable for PartnerNamed {
    const TYPE: &'static str = "partner";
    const INACTIVE: Lifecycle = Lifecycle::Archived;

    fn number(&self) -> &str {
        &self.number
    }
}

impl RecordBody for PartnerLinked {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.partner, &["partner"], "partner")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.partner);
        // The author may be the party linked: its subject is read all the same, because the partner's state links to it.
        access.reads(&Subject::party(&self.party));
        Ok(())
    }
}
