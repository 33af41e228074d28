//! Voids: records that take back an earlier record of their author (protocol section 43).
//!
//! States keep only sums, so they cannot tell what a record added. A void therefore repeats the original's body, which
//! validators compare with the ledger, and each state subtracts it. Whether that is still possible is for the rules of
//! the original's system to say.

use super::check;
use super::consent::consent_subject;
use super::context::{
    Access, AccessSet, BlockContext, Context, Lookup, RecordMeta, Result, Rule, Violation, require, type_of,
};
use super::goods::PartyRef;
use super::overwritten::{self, Overwritten};
use super::record_body::{RecordBody, own_subject};
use super::rules::rule;
use super::subject_state::SubjectState;
use crate::logistics::records::{CitedMovement, Restored, validate_cited};
use crate::rule_set::deserialize_later_member;
use crate::{KindId, Payload, State};
use ledger::{Hash, Party, Record, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Firms whose consent one void cites.
const MAX_CONSENTS: usize = 16;

/// Each system has a kind of void, so that a mandate decides what a device may take back.
pub const VOID_KINDS: [KindId; 7] = [
    KindId::PartiesVoided,
    KindId::SupplyChainVoided,
    KindId::LogisticsVoided,
    KindId::MarketplaceVoided,
    KindId::ContractsVoided,
    KindId::CustomsVoided,
    KindId::CreditVoided,
];

/// How a mistake in a record of some kind is corrected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy {
    /// By a void, and perhaps a replacement.
    Void,
    /// By a later version or correction of its subject.
    Amend,
    /// By the procedure of this name, in which others have a say.
    Procedure(&'static str),
    /// Not by itself: it is a part of another record, or a fact on which others rely.
    Final,
}

/// `SYSTEM.voided.1`: the author takes back a record of that system. The reason is the private field `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Void {
    /// The record that was wrong.
    #[ts(type = "string")]
    pub record: Hash,
    /// The return that the original had ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(skip)]
    pub reopens: Option<Box<crate::marketplace::records::ReopenedReturn>>,
    /// Its kind and body, as they were signed.
    pub original: Box<Payload>,
    /// For a record about a shipment, or a reported payment: what its state returns to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub restores: Option<Box<Restored>>,
    /// From rule set 4 on, for a departure or arrival: the movements that may count in its place.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(skip)]
    pub cites: Option<Vec<CitedMovement>>,
    /// `true` in the second void of a packing that wrote 64 subjects, which writes the one that the first has left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rest: Option<bool>,
    /// The figures of a loan, financing or contract clause that it sets back.
    #[serde(default, skip_serializing_if = "Overwritten::is_empty")]
    #[ts(skip)]
    pub overwritten: Overwritten,
    /// The invoice that the void of a financing's repayment pledges again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(skip)]
    pub pledge: Option<Subject>,
    /// The author's partners that would lose by it. It reads them, to show whether they are linked to a key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(skip)]
    pub partners: Vec<Subject>,
    /// The ids of the requests to which other firms have agreed; sorted, at most 16.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(type = "Array<string>")]
    pub consents: Vec<Hash>,
}

impl Void {
    /// The void of a record, without consents.
    ///
    /// # Errors
    /// If its body cannot be parsed.
    pub fn of(record: &Record) -> Result<Self> {
        Ok(Self {
            reopens: None,
            record: record.id(),
            restores: None,
            cites: None,
            rest: None,
            original: Box::new(Payload::parse(record.kind(), record.body_json())?),
            overwritten: Overwritten::new(),
            pledge: None,
            partners: Vec::new(),
            consents: Vec::new(),
        })
    }

    /// The payload of the original's system.
    #[must_use]
    pub fn into_payload(self) -> Payload {
        match self.original.kind().system() {
            "supply-chain" => Payload::SupplyChainVoided(self),
            "logistics" => Payload::LogisticsVoided(self),
            "marketplace" => Payload::MarketplaceVoided(self),
            "contracts" => Payload::ContractsVoided(self),
            "customs" => Payload::CustomsVoided(self),
            "credit" => Payload::CreditVoided(self),
            _ => Payload::PartiesVoided(self),
        }
    }

    /// Whether the original's kind has a void. A shipment's plan is amended, but only a void tells its orders of the
    /// cancellation. An entered order is changed, but its void frees its number.
    #[must_use]
    pub fn is_defined(&self) -> bool {
        self.original.kind_id().remedy() == Remedy::Void
            || matches!(self.original.kind_id(), KindId::ShipmentPlanned | KindId::OrderEntered)
    }

    /// The subject that is left to a second void, because the mark takes its place in the first.
    #[must_use]
    pub fn overflow(&self) -> Option<&Subject> {
        match &*self.original {
            Payload::Packed(packed) => packed.last_of_full_record(),
            _ => None,
        }
    }

    /// Whether the original created this subject.
    #[must_use]
    pub fn ends(&self, author: &Party, subject: &Subject) -> bool {
        self.original.creates(author, subject)
    }
}

/// The subject that a void creates, so that a record is taken back only once.
///
/// # Errors
/// None in practice: a key and a hash fit in a subject.
pub fn void_subject(author: &Party, record: &Hash) -> Result<Subject> {
    own_subject("void", author, &record.to_string())
}

/// Whether a record is a void, without parsing it.
#[must_use]
pub fn is_void(record: &Record) -> bool {
    record.kind().as_str().ends_with(".voided.1")
}

/// The record that a valid void takes back, without parsing it.
#[must_use]
pub fn voided_by(record: &Record) -> Option<Hash> {
    let mut subjects = record.subjects().iter().filter(|_| is_void(record));
    let created = subjects.find(|subject| type_of(subject) == "void")?;
    created.as_str().rsplit([':', '.']).next()?.parse().ok()
}

impl RecordBody for Void {
    fn validate(&self) -> Result<()> {
        require(self.is_defined(), "shared.void-kind", "original")?;
        require(
            self.rest.is_none_or(|rest| rest && self.overflow().is_some()),
            "shared.body",
            "rest",
        )?;
        self.restores.iter().try_for_each(|restored| restored.validate())?;
        let may_cite = matches!(*self.original, Payload::Departed(_) | Payload::Arrived(_));
        let mut cites = self.cites.iter().flatten();
        require(
            cites.all(|cited| may_cite && cited.record != self.record),
            "shared.void-differs",
            "cites",
        )?;
        validate_cited(self.cites.as_deref())?;
        self.original.record_body().validate()?;
        overwritten::validate(&self.overwritten)?;
        let may_pledge = matches!(*self.original, Payload::FinanceRepaid(_));
        require(may_pledge || self.pledge.is_none(), "shared.void-differs", "pledge")?;
        for partner in &self.partners {
            check::subject(partner, &["partner"], "partners")?;
        }
        check::list(&self.consents, 0, MAX_CONSENTS, "consents")?;
        check::sorted(&self.consents, "consents")
    }

    /// It writes and reads what the original did, so every history that holds the one holds the other.
    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        *access = self.original.access_set_unchecked(author)?;
        for write in &mut access.writes {
            write.access = write.access.min(Access::Exclusive);
        }
        access.refers = vec![self.record];
        access
            .refers
            .extend(self.cites.iter().flatten().map(|cited| cited.record));
        self.pledge.iter().for_each(|invoice| access.writes_exclusive(invoice));
        access.creates(void_subject(author, &self.record)?);
        self.original.record_body().adjust_void_access(self, author, access)?;
        for partner in &self.partners {
            require(partner.owner() == Some(*author), "shared.not-yours", "partners")?;
            access.reads(partner);
        }
        for id in &self.consents {
            access.reads(&consent_subject(author, id)?);
        }
        Ok(())
    }

    fn propagates(&self) -> bool {
        self.original.record_body().void_propagates()
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.original.recipients(author, lookup)
    }

    fn reads_records(&self) -> bool {
        true
    }
}

/// The mark that a record is void: `void:AUTHOR:RECORD`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VoidState {
    /// The void.
    pub by: Hash,
    /// Always empty.
    pub links: Vec<Subject>,
}

impl SubjectState for VoidState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        (type_of(subject) == "void").then(|| Self {
            by: meta.id,
            links: Vec::new(),
        })
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Self {
        self.clone()
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

/// Requires that the ledger holds the original, by this author and with this body, and no void of it.
pub(crate) fn check(record: &Record, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let Some(void) = payload.void() else { return Ok(()) };
    let is_same_system = void.original.kind().system() == record.kind().system();
    require(is_same_system, "shared.void-kind", "original")?;
    let is_first = ctx.state(&void_subject(record.party(), &void.record)?).is_none();
    require(is_first || void.rest.is_some(), "shared.void-again", "record")?;
    let Some(original) = ctx.require_record(&void.record, "record")? else {
        return Ok(());
    };
    require(original.party() == record.party(), "shared.void-author", "record")?;
    let signed = Payload::parse(original.kind(), original.body_json())?;
    require(signed == *void.original, "shared.void-differs", "original")
}

/// Requires that the step before this record is on the ledger, so that no replacement counts without its void.
pub(crate) fn check_predecessor(record: &Record, predecessor: &Hash, ctx: &Context<'_>) -> Result<()> {
    let found = ctx.require_record(predecessor, "refers")?;
    let is_own = found.is_none_or(|found| found.party() == record.party());
    require(is_own, "shared.void-author", "refers")
}

/// Stakes never end, and earlier records still name the subject. On a shared ledger a vacant order, invoice or shipment
/// is therefore created again only between the same firms.
pub(crate) fn check_created_again(record: &Record, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    for subject in record.subjects() {
        let Some(before) = ctx.state(subject).filter(|state| state.is_vacant()) else {
            continue;
        };
        if super::stock::applies(ctx) && payload.creates(record.party(), subject) {
            let Context {
                height, time, alliance, ..
            } = *ctx;
            let after = crate::apply(
                Some(before),
                subject,
                record,
                payload,
                &BlockContext { height, time, alliance },
            );
            let had_others = before.shipment().is_some_and(|shipment| shipment.former_readers);
            require(
                sides(before) == sides(&after) && !had_others,
                "shared.sides-kept",
                "number",
            )?;
        }
    }
    Ok(())
}

fn sides(state: &State) -> Option<Vec<&PartyRef>> {
    let of_order = state.order().map(|order| vec![order.buyer, order.seller]);
    of_order
        .or_else(|| state.invoice().map(|invoice| vec![invoice.payer]))
        .or_else(|| {
            state
                .shipment()
                .map(|shipment| vec![shipment.consignor, shipment.consignee])
        })
}

/// Requires the consent of a firm that would lose by the void, unless it has no key or is the author.
pub(crate) fn require_consent(meta: &RecordMeta<'_>, void: &Void, who: &PartyRef, ctx: &Context<'_>) -> Result<()> {
    let party = match who {
        PartyRef::Party(party) => Some(*party),
        PartyRef::Partner(partner) => {
            // Otherwise the author could hide the link by not reading its partner.
            let is_shared = super::stock::is_in_force(ctx.alliance, ctx.state(&Subject::validators()).is_some());
            if is_shared && partner.owner() == Some(*meta.party) && ctx.state(partner).is_none() {
                return Err(Violation::new("shared.void-consent", "partners").with("partner", partner));
            }
            ctx.state(partner).and_then(State::linked_party)
        }
    };
    let Some(party) = party.filter(|party| party != meta.party) else {
        return Ok(());
    };
    for id in &void.consents {
        let state = ctx.state(&consent_subject(meta.party, id)?);
        if matches!(state, Some(State::Consent(consent)) if consent.allows(&party, void, ctx.time)) {
            return Ok(());
        }
    }
    Err(Violation::new("shared.void-consent", "consents").with("party", party))
}

/// The rules of every void.
pub const RULES: &[Rule] = &[
    rule!(
        "shared.no-such-record",
        "A void follows its original, and each step of a correction the one before it.",
        "protocol section 43"
    ),
    rule!(
        "shared.sides-kept",
        "Whoever could read a void order, invoice or shipment also reads the next one with its number.",
        "protocol section 21"
    ),
    rule!(
        "shared.void-kind",
        "Only some kinds can be taken back, each by the void of its own system.",
        "protocol section 43"
    ),
    rule!(
        "shared.void-again",
        "A record is taken back once.",
        "protocol section 43"
    ),
    rule!(
        "shared.void-author",
        "Only the firm that signed a record takes it back.",
        "protocol section 43"
    ),
    rule!(
        "shared.void-differs",
        "A void gives back exactly what its original took.",
        "protocol section 43"
    ),
    rule!(
        "shared.void-overtaken",
        "A payout, repayment or met obligation is taken back only after the steps that rest on it.",
        "protocol section 43"
    ),
    rule!(
        "shared.consent-closed",
        "Only the firm that is asked agrees, and only until the request is withdrawn or expires.",
        "protocol section 43"
    ),
    rule!(
        "shared.void-consent",
        "A firm that has accepted a record, or would lose by its void, must agree.",
        "protocol section 43"
    ),
];
