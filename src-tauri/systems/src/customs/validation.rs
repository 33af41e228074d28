//! Stateless validation and access sets of customs records.

use super::records::{
    AppealAnswered, CustomsDecided, DecisionAppealed, Declaration, DocumentRequested, DocumentSupplied, FilingAmended,
    FilingLine, FilingMade, FilingWithdrawn,
};
use crate::State;
use crate::shared::check;
use crate::shared::context::{AccessSet, Lookup, Violation, require};
use crate::shared::goods::{EventTime, PartyRef};
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};

/// Lines per declaration. Each product is read, and a record reads at most 64 subjects.
const MAX_LINES: usize = 40;
/// Certificates per line or answer.
const MAX_CERTIFICATES: usize = 8;
/// Maximum mass of a declaration in grams: 100,000 tonnes, a shipload.
const MAX_GRAMS: i64 = 100_000_000_000;

/// Checks that the subject is a filing.
fn check_filing(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["filing"], "filing")
}

fn check_certificates(certificates: &[Subject], field: &str) -> Result<(), Violation> {
    check::list(certificates, 0, MAX_CERTIFICATES, field)?;
    check::sorted(certificates, field)?;
    let mut numbered = certificates.iter().enumerate();
    numbered.try_for_each(|(i, certificate)| check::subject(certificate, &["certificate"], &format!("{field}.{i}")))
}

/// Whether `text` is exactly `length` capital letters or digits.
fn is_code(text: &str, length: usize) -> bool {
    let good = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
    text.len() == length && text.bytes().all(good)
}

impl FilingLine {
    fn validate(&self) -> Result<(), Violation> {
        check::subject(&self.product, &["product"], "product")?;
        let digits = matches!(self.tariff.len(), 6 | 8 | 10) && self.tariff.bytes().all(|byte| byte.is_ascii_digit());
        require(digits, "customs.tariff", "tariff")?;
        check::text(&self.description, 1, 512, "description")?;
        check::country(&self.origin, "origin")?;
        check::positive_quantity(&self.quantity, "quantity")?;
        check::range(self.gross_grams, 1, MAX_GRAMS, "gross_grams")?;
        check::range(self.net_grams, 1, MAX_GRAMS, "net_grams")?;
        require(self.net_grams <= self.gross_grams, "customs.mass", "net_grams")?;
        check::list(&self.procedures, 0, 9, "procedures")?;
        check::sorted(&self.procedures, "procedures")?;
        for (i, code) in self.procedures.iter().enumerate() {
            require(is_code(code, 3), "customs.procedure", &format!("procedures.{i}"))?;
        }
        check::optional_text(self.identifiers.merchant.as_ref(), 1, 128, "identifiers.merchant")?;
        check::optional_text(
            self.identifiers.manufacturer.as_ref(),
            1,
            64,
            "identifiers.manufacturer",
        )?;
        check::optional_text(self.identifiers.standard.as_ref(), 1, 64, "identifiers.standard")?;
        check_certificates(&self.certificates, "certificates")
    }
}

impl Declaration {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.transport_document, 1, 70, "transport_document")?;
        check::range(i64::from(self.packages), 1, 100_000, "packages")?;
        check::range(self.gross_grams, 1, MAX_GRAMS, "gross_grams")?;
        check::text(&self.rules, 1, 40, "rules")?;
        check::list(&self.lines, 1, MAX_LINES, "lines")?;
        let mut lines = self.lines.iter().enumerate();
        lines.try_for_each(|(i, line)| {
            line.validate()
                .map_err(|violation| violation.with_prefix(&format!("lines.{i}")))
        })
    }

    /// Reads the authority and the declared products and certificates, which must all exist.
    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        if let Some(authority) = &self.authority {
            require(authority != author, "customs.own-case", "declaration.authority")?;
            access.reads(&Subject::party(authority));
            access.reads(&Subject::member(authority));
        }
        for line in &self.lines {
            access.reads(&line.product);
            line.certificates
                .iter()
                .for_each(|certificate| access.reads(certificate));
        }
        Ok(())
    }
}

impl RecordBody for FilingMade {
    fn validate(&self) -> Result<(), Violation> {
        let plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let good = (1..=22).contains(&self.number.len()) && self.number.bytes().all(plain);
        require(good, "customs.reference", "number")?;
        check::subject(&self.shipment, &["shipment"], "shipment")?;
        self.declaration
            .validate()
            .map_err(|violation| violation.with_prefix("declaration"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.creates(own_subject("filing", author, &self.number)?);
        access.commuting(&self.shipment);
        self.declaration.declare_access(author, access)
    }

    /// Values and personal data are disclosed to the deciding authority.
    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.declaration.authority.into_iter().map(PartyRef::Party).collect()
    }
}

impl RecordBody for FilingAmended {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check::text(&self.reason, 1, 500, "reason")?;
        self.declaration
            .validate()
            .map_err(|violation| violation.with_prefix("declaration"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.filing);
        self.declaration.declare_access(author, access)
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.declaration.authority.into_iter().map(PartyRef::Party).collect()
    }
}

impl RecordBody for FilingWithdrawn {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check::text(&self.reason, 1, 500, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.filing);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for DocumentRequested {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check::local_text(&self.what, 500, "what")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        // Commuting, like the answers, so concurrent records by officers and the declarant do not conflict.
        access.commuting(&self.filing);
        Ok(())
    }
}

impl RecordBody for DocumentSupplied {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check_certificates(&self.certificates, "certificates")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.filing);
        access.refers.push(self.request);
        self.certificates
            .iter()
            .for_each(|certificate| access.reads(certificate));
        Ok(())
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        let filing = lookup(&self.filing);
        let authority = filing
            .as_deref()
            .and_then(State::filing)
            .and_then(|filing| filing.authority);
        authority.into_iter().map(PartyRef::Party).collect()
    }
}

impl RecordBody for CustomsDecided {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check::text(&self.basis, 1, 200, "basis")?;
        check::local_text(&self.reason, 500, "reason")?;
        require(!self.at_fault || self.decision.holds(), "customs.fault", "at_fault")?;
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.filing);
        access.refers.push(self.declaration);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for DecisionAppealed {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check::local_text(&self.grounds, 1000, "grounds")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.filing);
        access.refers.push(self.decision);
        Ok(())
    }
}

impl RecordBody for AppealAnswered {
    fn validate(&self) -> Result<(), Violation> {
        check_filing(&self.filing)?;
        check::local_text(&self.reason, 1000, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.exclusive(&self.filing);
        access.refers.extend([self.appeal, self.decision]);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}
