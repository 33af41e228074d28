//! Record bodies of the customs system: a firm's declarations, and an authority's requests and decisions.

use crate::State;
use crate::marketplace::records::Identifiers;
use crate::rule_set::deserialize_later_member;
use crate::shared::check;
use crate::shared::context::{AccessSet, Lookup, Result, require};
use crate::shared::goods::{EventTime, LocalText, PartyRef, Place, Quantity};
use crate::shared::parts::{Parts, part_subject};
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Lines of a declaration that is one record. Each product is read, and a record reads at most 64 subjects.
const MAX_INLINE_LINES: usize = 40;
/// Parts of a declaration; its closing record reads them all.
pub(super) const MAX_PARTS: u8 = 60;
/// Canonical bytes of the lines of one part, which its state holds.
pub(super) const MAX_PART_BYTES: usize = 16_000;
/// Certificates per line or answer.
const MAX_CERTIFICATES: usize = 8;
/// Maximum mass of a declaration in grams: 100,000 tonnes, a shipload.
const MAX_GRAMS: i64 = 100_000_000_000;

/// The customs regime under which goods cross the border.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Regime {
    /// EU, low-value consignments: data set H7 (Delegated Regulation (EU) 2015/2446, Annex B).
    EuH7,
    /// EU, release for free circulation: data set H1.
    EuH1,
    /// China, retail export (customs supervision mode 9610).
    Cn9610,
    /// China, direct export to firms (9710).
    Cn9710,
    /// China, export to a warehouse abroad (9810).
    Cn9810,
    /// China, general trade (0110). From rule set 2 on.
    Cn0110,
    /// China, retail export from a bonded zone (1210). From rule set 2 on.
    Cn1210,
}

impl Regime {
    /// Whether it is an export from China.
    #[must_use]
    pub const fn is_chinese(self) -> bool {
        !matches!(self, Self::EuH7 | Self::EuH1)
    }

    /// Whether rule set 1 lacks it.
    #[must_use]
    pub const fn needs_set_2(self) -> bool {
        matches!(self, Self::Cn0110 | Self::Cn1210)
    }
}

/// One line of goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FilingLine {
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// Tariff code: 6 digits (HS 2022), or 8 or 10 where the regime wants them.
    pub tariff: String,
    /// The commercial description, 1–512 code points.
    pub description: String,
    /// Country of origin, ISO 3166-1 alpha-2.
    pub origin: String,
    /// The quantity.
    pub quantity: Quantity,
    /// Net mass in grams.
    pub net_grams: i64,
    /// Gross mass in grams.
    pub gross_grams: i64,
    /// Additional procedure codes, as `F48`, `F49`, `F53`; sorted, 0–9.
    pub procedures: Vec<String>,
    /// Identifiers of the product.
    pub identifiers: Identifiers,
    /// Certificates that go with it; sorted, 0–8.
    #[ts(type = "Array<string>")]
    pub certificates: Vec<Subject>,
}

impl FilingLine {
    fn validate(&self) -> Result<()> {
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

/// Whether `text` is exactly `length` capital letters or digits.
fn is_code(text: &str, length: usize) -> bool {
    let good = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
    text.len() == length && text.bytes().all(good)
}

/// The public part of a declaration. Values and persons are private: `values` are the invoiced [`Prices`] of these
/// lines, `valuation` the Incoterm and the costs that lead to the customs value, and `persons` the consignor and
/// consignee.
///
/// [`Prices`]: crate::shared::money::Prices
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Declaration {
    /// The customs regime.
    pub regime: Regime,
    /// The deciding authority, if it has a key on this ledger; the alliance must have recognised it. Later versions
    /// must name the same one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub authority: Option<Party>,
    /// Number of the transport document, unique for each consignment; 1–70 code points.
    pub transport_document: String,
    /// Packages, 1–100,000.
    pub packages: u32,
    /// Gross mass of all of it in grams.
    pub gross_grams: i64,
    /// 1–40 in one record; none if they are in parts.
    pub lines: Vec<FilingLine>,
    /// The edition of the rule pack used: `eu-2026-11-01`, 1–40 code points.
    pub rules: String,
    /// From rule set 2 on, in the closing record of a long declaration. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<DeclarationParts>>,
}

/// What the closing record of a long declaration has in place of its lines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeclarationParts {
    /// The certificates of all lines; sorted.
    pub certificates: Vec<Subject>,
    /// The parts that hold the lines, 1–60.
    pub lines: Parts,
}

/// `customs.part.1`: some lines of a long declaration. It has no effect until a closing record names it. Subject
/// `part:<us>:<id>-<index>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DeclarationPart {
    /// The document's random id, 32 hex digits.
    pub id: String,
    /// Its position among the document's parts, from 1.
    pub index: u8,
    /// The lines, within 16,000 bytes.
    pub lines: Vec<FilingLine>,
}

impl DeclarationPart {
    /// The part before it.
    pub(super) fn previous(&self, author: &Party) -> Option<Subject> {
        part_subject(author, &self.id, self.index.checked_sub(1)?).ok()
    }
}

impl RecordBody for DeclarationPart {
    fn validate(&self) -> Result<()> {
        validate_lines(&self.lines)?;
        let bytes = ledger::canonical::to_bytes(&self.lines).map_or(usize::MAX, |bytes| bytes.len());
        require(
            !self.lines.is_empty() && bytes <= MAX_PART_BYTES,
            "shared.parts",
            "lines",
        )
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(part_subject(author, &self.id, self.index)?);
        access.reads.extend(self.previous(author));
        read_lines(&self.lines, access);
        Ok(())
    }
}

fn validate_lines(lines: &[FilingLine]) -> Result<()> {
    lines.iter().enumerate().try_for_each(|(i, line)| {
        line.validate()
            .map_err(|violation| violation.with_prefix(&format!("lines.{i}")))
    })
}

/// Reads the declared products and certificates, which must all exist.
fn read_lines(lines: &[FilingLine], access: &mut AccessSet) {
    for line in lines {
        access.reads(&line.product);
        access.reads.extend_from_slice(&line.certificates);
    }
}

impl Declaration {
    /// The certificates that it cites, in its lines or in their parts.
    pub(super) fn certificates(&self) -> impl Iterator<Item = &Subject> {
        let inline = self.lines.iter().flat_map(|line| &line.certificates);
        inline.chain(self.parts.iter().flat_map(|parts| &parts.certificates))
    }

    /// The subjects of its parts, in order.
    pub(crate) fn part_subjects(&self) -> Vec<Subject> {
        self.parts.iter().flat_map(|parts| parts.lines.subjects()).collect()
    }

    fn validate(&self) -> Result<()> {
        self.validate_up_to(MAX_INLINE_LINES)
    }

    /// Checks a declaration that has up to `most` lines, or parts.
    pub(super) fn validate_up_to(&self, most: usize) -> Result<()> {
        check::text(&self.transport_document, 1, 70, "transport_document")?;
        check::range(i64::from(self.packages), 1, 100_000, "packages")?;
        check::range(self.gross_grams, 1, MAX_GRAMS, "gross_grams")?;
        check::text(&self.rules, 1, 40, "rules")?;
        if let Some(parts) = &self.parts {
            let is_whole = parts.lines.first == 1 && (1..=MAX_PARTS).contains(&parts.lines.count);
            return require(is_whole && self.lines.is_empty(), "shared.parts", "lines");
        }
        check::list(&self.lines, 1, most, "lines")?;
        validate_lines(&self.lines)
    }

    /// Reads the authority, and what the lines name or the parts that hold them.
    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        if let Some(authority) = &self.authority {
            require(authority != author, "customs.own-case", "declaration.authority")?;
            access.reads(&Subject::party(authority));
            access.reads(&Subject::member(authority));
        }
        read_lines(&self.lines, access);
        access.reads.extend(self.part_subjects());
        Ok(())
    }
}

/// `customs.filed.1`: a declaration about a shipment. Subject `filing:<us>:<number>`. Private: `values`, `persons`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FilingMade {
    /// Our own reference (LRN), 1–22 letters, digits and hyphens.
    pub number: String,
    /// The shipment, which propagates its events to the filing from now on.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The declaration.
    pub declaration: Declaration,
}

impl RecordBody for FilingMade {
    fn validate(&self) -> Result<()> {
        let plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let good = (1..=22).contains(&self.number.len()) && self.number.bytes().all(plain);
        require(good, "customs.reference", "number")?;
        check::subject(&self.shipment, &["shipment"], "shipment")?;
        self.declaration
            .validate()
            .map_err(|violation| violation.with_prefix("declaration"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("filing", author, &self.number)?);
        access.writes_commuting(&self.shipment);
        self.declaration.declare_access(author, access)
    }

    /// Values and personal data are disclosed to the deciding authority.
    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.declaration.authority.into_iter().map(PartyRef::Party).collect()
    }
}

/// `customs.amended.1`: replaces the whole declaration, unless the goods are under inspection, detained or finally
/// decided on. Private: `values`, `persons`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FilingAmended {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// The new declaration.
    pub declaration: Declaration,
    /// Why, 1–500 code points.
    pub reason: String,
}

impl RecordBody for FilingAmended {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check::text(&self.reason, 1, 500, "reason")?;
        self.declaration
            .validate()
            .map_err(|violation| violation.with_prefix("declaration"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.filing);
        self.declaration.declare_access(author, access)
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.declaration.authority.into_iter().map(PartyRef::Party).collect()
    }
}

/// `customs.withdrawn.1`: withdraws the declaration, if no decision on it is in force.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FilingWithdrawn {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// Why, 1–500 code points.
    pub reason: String,
}

impl RecordBody for FilingWithdrawn {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check::text(&self.reason, 1, 500, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.filing);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `customs.requested.1`: the officer requests a document or an answer. The text is public and names no persons or
/// prices.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DocumentRequested {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// The request, 1–500 code points per language.
    pub what: LocalText,
    /// The deadline; the goods cannot be refused before it.
    #[ts(type = "string")]
    pub until: Time,
}

impl RecordBody for DocumentRequested {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check::local_text(&self.what, 500, "what")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        // Commuting, like the answers, so concurrent records by officers and the declarant do not conflict.
        access.writes_commuting(&self.filing);
        Ok(())
    }
}

/// `customs.supplied.1`: the declarant answers a request; files are sent as attachments. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DocumentSupplied {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// The request.
    #[ts(type = "string")]
    pub request: Hash,
    /// Certificates on this ledger that answer it; sorted, 0–8.
    #[ts(type = "Array<string>")]
    pub certificates: Vec<Subject>,
}

impl RecordBody for DocumentSupplied {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check_certificates(&self.certificates, "certificates")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.filing);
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

/// An authority's decision about goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Decision {
    /// They are to be inspected.
    Inspect,
    /// They are held until a question is answered.
    Hold,
    /// They are seized.
    Detain,
    /// They are released.
    Release,
    /// They are refused entry.
    Refuse,
}

impl Decision {
    /// Whether the goods stay where they are.
    #[must_use]
    pub const fn holds_goods(self) -> bool {
        !matches!(self, Self::Release)
    }

    /// Whether it ends the case.
    #[must_use]
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Release | Self::Refuse)
    }
}

/// `customs.decided.1`: signed by the authority that the filing names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CustomsDecided {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// The version of the declaration that was decided on: the record that filed it or amended it last.
    #[ts(type = "string")]
    pub declaration: Hash,
    /// The decision.
    pub decision: Decision,
    /// The legal basis: "Regulation (EU) No 952/2013, Article 188"; 1–200 code points.
    pub basis: String,
    /// Why, each 1–500 code points.
    pub reason: LocalText,
    /// Whether the declarant is at fault for the hold; otherwise the time does not count against the seller.
    pub at_fault: bool,
    /// The place of the decision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub place: Option<Place>,
    /// The time of the decision.
    pub at: EventTime,
    /// From rule set 6 on: the decision in force, which was a slip. It ends as if an appeal had overturned it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(optional, type = "string")]
    pub corrects: Option<Hash>,
}

impl RecordBody for CustomsDecided {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check::text(&self.basis, 1, 200, "basis")?;
        check::local_text(&self.reason, 500, "reason")?;
        require(
            !self.at_fault || self.decision.holds_goods(),
            "customs.fault",
            "at_fault",
        )?;
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        check::event_time(&self.at, "at")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.filing);
        access.refers.push(self.declaration);
        access.refers.extend(self.corrects);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `customs.appealed.1`: the declarant appeals a decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DecisionAppealed {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// The decision.
    #[ts(type = "string")]
    pub decision: Hash,
    /// Why, each 1–1,000 code points.
    pub grounds: LocalText,
}

impl RecordBody for DecisionAppealed {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check::local_text(&self.grounds, 1000, "grounds")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.filing);
        access.refers.push(self.decision);
        Ok(())
    }
}

/// `customs.appeal-answered.1`: the authority answers an appeal. A replacement decision is a separate record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AppealAnswered {
    /// The filing.
    #[ts(type = "string")]
    pub filing: Subject,
    /// The appeal.
    #[ts(type = "string")]
    pub appeal: Hash,
    /// The appealed decision, repeated so that subscribers can identify it.
    #[ts(type = "string")]
    pub decision: Hash,
    /// Whether the appeal succeeds: the decision ends and counts against no party.
    pub upheld: bool,
    /// Why, each 1–1,000 code points.
    pub reason: LocalText,
}

impl RecordBody for AppealAnswered {
    fn validate(&self) -> Result<()> {
        check_filing(&self.filing)?;
        check::local_text(&self.reason, 1000, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.filing);
        access.refers.extend([self.appeal, self.decision]);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// Checks that the subject is a filing.
fn check_filing(subject: &Subject) -> Result<()> {
    check::subject(subject, &["filing"], "filing")
}

fn check_certificates(certificates: &[Subject], field: &str) -> Result<()> {
    check::list(certificates, 0, MAX_CERTIFICATES, field)?;
    check::sorted(certificates, field)?;
    let mut numbered = certificates.iter().enumerate();
    numbered.try_for_each(|(i, certificate)| check::subject(certificate, &["certificate"], &format!("{field}.{i}")))
}
