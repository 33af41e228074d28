//! Validates customs records against the current state.

use super::records::{
    AppealAnswered, CustomsDecided, Decision, DecisionAppealed, Declaration, DocumentRequested, DocumentSupplied,
    FilingAmended, FilingMade,
};
use super::state::{DecisionEntry, FilingState, FilingStatus};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require, type_of};
use crate::shared::rules::rule;
use crate::shared::state_parts::is_party;
use crate::{Payload, State};
use ledger::{DAY_MILLIS, Hash, Party, Subject};
use std::collections::BTreeSet;

/// Maximum number of filings per shipment for each of shipper, consignee, planner, and all other holders together. This
/// gives at most eight, and no party can use up another's.
const MAX_FILINGS_PER_ROLE: usize = 2;
/// Maximum number of versions of a declaration; endless amendments would keep the officer from deciding on the newest.
const MAX_VERSIONS: u32 = 20;
/// Maximum number of open requests.
const MAX_OPEN_REQUESTS: usize = 8;
/// Maximum number of certificates per filing.
const MAX_CERTIFICATES: usize = 24;
/// Maximum number of decisions per filing.
const MAX_DECISIONS: usize = 16;
/// The longest deadline for an answer: 180 days.
const MAX_ANSWER_MILLIS: i64 = 180 * DAY_MILLIS;
/// The appeal period: 60 days, the longer of those in China and in EU member states.
const APPEAL_PERIOD_MILLIS: i64 = 60 * DAY_MILLIS;

/// Validates a record against the rules of the customs system.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::FilingMade(record) => check_new_filing(meta, record, ctx),
        Payload::FilingAmended(record) => check_amendment(meta, record, ctx),
        Payload::FilingWithdrawn(record) => {
            let filing = declarant_filing(meta, &record.filing, ctx)?;
            require_stage(filing, filing.status().is_undecided())
        }
        Payload::DocumentRequested(record) => check_request(meta, record, ctx),
        Payload::DocumentSupplied(record) => check_supply(meta, record, ctx),
        Payload::CustomsDecided(record) => check_decision(meta, record, ctx),
        Payload::DecisionAppealed(record) => check_appeal(meta, record, ctx),
        Payload::AppealAnswered(record) => check_appeal_answer(meta, record, ctx),
        _ => Ok(()),
    }
}

/// The filing a record is about.
fn filing_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a FilingState> {
    match ctx.require_state(subject, "filing")? {
        State::Filing(filing) => Ok(filing),
        _ => Err(Violation::subject_type("filing")),
    }
}

/// The author's own filing.
fn declarant_filing<'a>(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'a>) -> Result<&'a FilingState> {
    require(owned_by(subject, meta.party), "customs.not-declarant", "filing")?;
    filing_state(subject, ctx)
}

/// The filing, if the author is its authority and is still recognised by the alliance.
fn authority_filing<'a>(meta: &RecordMeta<'_>, subject: &Subject, ctx: &Context<'a>) -> Result<&'a FilingState> {
    let filing = filing_state(subject, ctx)?;
    require(
        filing.authority == Some(*meta.party),
        "customs.not-the-authority",
        "filing",
    )?;
    require_authority(meta.party, "party", ctx)?;
    Ok(filing)
}

/// Checks that the alliance recognises this party as an authority.
fn require_authority(authority: &Party, field: &str, ctx: &Context<'_>) -> Result<()> {
    let member = ctx.state(&Subject::member(authority));
    require(member.is_some_and(State::is_authority), "customs.no-authority", field)
}

fn require_stage(filing: &FilingState, good: bool) -> Result<()> {
    require(good, "customs.stage", "filing").map_err(|wrong| wrong.with("status", filing.status().wire_name()))
}

fn check_new_filing(meta: &RecordMeta<'_>, record: &FilingMade, ctx: &Context<'_>) -> Result<()> {
    let shipment = ctx.require_state(&record.shipment, "shipment")?.shipment();
    let shipment = shipment.ok_or_else(|| Violation::subject_type("shipment"))?;
    let planner = record.shipment.owner();
    let named = |party: &Party| {
        planner == Some(*party) || is_party(shipment.consignor, party) || is_party(shipment.consignee, party)
    };
    let is_named = named(meta.party);
    require(
        is_named || is_party(shipment.holder, meta.party),
        "customs.stranger",
        "shipment",
    )?;
    let filings = shipment
        .subscribers
        .iter()
        .filter(|subscriber| type_of(subscriber) == "filing");
    let same_quota = |party: &Party| if is_named { party == meta.party } else { !named(party) };
    let taken = filings.filter_map(Subject::owner).filter(same_quota).count();
    require(taken < MAX_FILINGS_PER_ROLE, "customs.filings-full", "shipment")?;
    check_declaration(meta, &record.declaration, &[], ctx)
}

/// Validates a declaration for a filing with these links.
fn check_declaration(
    meta: &RecordMeta<'_>,
    declaration: &Declaration,
    links: &[Subject],
    ctx: &Context<'_>,
) -> Result<()> {
    require(meta.commitment("values").is_some(), "customs.values", "commits")?;
    if let Some(parts) = &declaration.parts {
        super::parts::check_closing(meta, parts, ctx)?;
    }
    check_certificate_limit(links, declaration.certificates())?;
    match &declaration.authority {
        Some(authority) => require_authority(authority, "declaration.authority", ctx),
        None => Ok(()),
    }
}

fn check_amendment(meta: &RecordMeta<'_>, record: &FilingAmended, ctx: &Context<'_>) -> Result<()> {
    let filing = declarant_filing(meta, &record.filing, ctx)?;
    let status = filing.status();
    require_stage(filing, status.is_undecided() || status == FilingStatus::Held)?;
    let same = record.declaration.regime == filing.regime
        && (filing.authority.is_none() || record.declaration.authority == filing.authority);
    require(same, "customs.another", "declaration")?;
    require(filing.versions < MAX_VERSIONS, "customs.versions-full", "declaration")?;
    check_declaration(meta, &record.declaration, &filing.links, ctx)
}

/// Checks that the certificates in `links` and `more` together are within the limit.
fn check_certificate_limit<'a>(links: &'a [Subject], more: impl Iterator<Item = &'a Subject>) -> Result<()> {
    let known = links.iter().filter(|known| type_of(known) == "certificate");
    let all: BTreeSet<&Subject> = known.chain(more).collect();
    require(
        all.len() <= MAX_CERTIFICATES,
        "customs.certificates-full",
        "certificates",
    )
}

fn check_request(meta: &RecordMeta<'_>, record: &DocumentRequested, ctx: &Context<'_>) -> Result<()> {
    let filing = authority_filing(meta, &record.filing, ctx)?;
    require_stage(filing, filing.ended_at().is_none())?;
    let latest = ctx.time.plus_millis(MAX_ANSWER_MILLIS);
    let good = ctx.time < record.until && record.until <= latest;
    require(good, "customs.deadline", "until").map_err(|wrong| wrong.with("latest", latest))?;
    require(
        filing.requests.len() < MAX_OPEN_REQUESTS,
        "customs.requests-full",
        "filing",
    )
}

fn check_supply(meta: &RecordMeta<'_>, record: &DocumentSupplied, ctx: &Context<'_>) -> Result<()> {
    let filing = declarant_filing(meta, &record.filing, ctx)?;
    let asked = filing.requests.iter().any(|open| open.record == record.request);
    require(asked, "customs.request-gone", "request")?;
    check_certificate_limit(&filing.links, record.certificates.iter())
}

fn check_decision(meta: &RecordMeta<'_>, record: &CustomsDecided, ctx: &Context<'_>) -> Result<()> {
    let filing = authority_filing(meta, &record.filing, ctx)?;
    match &record.corrects {
        Some(slip) => check_slip(filing, slip, ctx)?,
        None => require_stage(filing, filing.ended_at().is_none())?,
    }
    require(
        record.declaration == filing.declaration,
        "customs.superseded",
        "declaration",
    )?;
    if let Some(last) = filing.decisions.last().filter(|last| record.at.time < last.at) {
        return Err(Violation::new("customs.time-order", "at").with("last", last.at));
    }
    // One slot is reserved for the final decision.
    let limit = MAX_DECISIONS - usize::from(!record.decision.is_final());
    require(filing.decisions.len() < limit, "customs.decisions-full", "decision")?;
    let deadline = filing.requests.iter().map(|open| open.until).max();
    match deadline.filter(|until| record.decision == Decision::Refuse && ctx.time <= *until) {
        Some(until) => Err(Violation::new("customs.time-given", "decision").with("until", until)),
        None => Ok(()),
    }
}

fn check_slip(filing: &FilingState, slip: &Hash, ctx: &Context<'_>) -> Result<()> {
    let is_correctable =
        |decision: &DecisionEntry| decision.record == *slip && ctx.time <= decision.correctable_until();
    require(
        filing.decision_in_force().is_some_and(is_correctable),
        "customs.slip",
        "corrects",
    )
}

fn check_appeal(meta: &RecordMeta<'_>, record: &DecisionAppealed, ctx: &Context<'_>) -> Result<()> {
    let filing = declarant_filing(meta, &record.filing, ctx)?;
    let appealable = |decision: &&DecisionEntry| {
        decision.record == record.decision && decision.decision.holds_goods() && decision.appeal.is_none()
    };
    let decision = filing.decisions.iter().find(appealable);
    let decision = decision.ok_or_else(|| Violation::new("customs.appeal-unknown", "decision"))?;
    let until = decision.told.plus_millis(APPEAL_PERIOD_MILLIS);
    require(ctx.time <= until, "customs.appeal-late", "decision").map_err(|wrong| wrong.with("until", until))
}

fn check_appeal_answer(meta: &RecordMeta<'_>, record: &AppealAnswered, ctx: &Context<'_>) -> Result<()> {
    let filing = authority_filing(meta, &record.filing, ctx)?;
    let waits = |decision: &DecisionEntry| {
        decision.record == record.decision && decision.appeal == Some(record.appeal) && !decision.answered
    };
    require(filing.decisions.iter().any(waits), "customs.appeal-gone", "appeal")
}

/// The rules of the customs system.
pub const RULES: &[Rule] = &[
    rule!(
        "customs.reference",
        "The declarant's reference can be typed and read out at every customs office.",
        "Delegated Regulation (EU) 2015/2446, Annex B, data element 12 09 (LRN)"
    ),
    rule!(
        "customs.tariff",
        "Six digits are the part of the tariff all countries share; the EU and China add two or four.",
        "HS Convention (Brussels, 1983), Article 3; Regulation (EEC) No 2658/87, Article 3"
    ),
    rule!(
        "customs.procedure",
        "Additional procedures are codes of three characters.",
        "Delegated Regulation (EU) 2015/2446, Annex B, data element 11 10"
    ),
    rule!(
        "customs.mass",
        "The net mass cannot exceed the gross mass.",
        "Delegated Regulation (EU) 2015/2446, Annex B, data elements 18 01 and 18 04"
    ),
    rule!(
        "customs.values",
        "A declaration commits to the values it declares, so that nobody can show others later.",
        "Regulation (EU) No 952/2013, Article 15; protocol section 11"
    ),
    rule!(
        "customs.stranger",
        "Only a party that can present the goods may declare them: the consignor, consignee, holder or planner.",
        "Regulation (EU) No 952/2013, Article 170"
    ),
    rule!(
        "customs.filings-full",
        "Each participant of a shipment has two filings, so that none can use up the others' slots.",
        "protocol section 3 (64 subjects of a record) and section 7 (16 KiB)"
    ),
    rule!(
        "customs.own-case",
        "A party cannot decide its own case.",
        "Charter of Fundamental Rights of the EU, Article 41"
    ),
    rule!(
        "customs.no-authority",
        "The alliance must have recognised the authority, because its holds cost others money.",
        "protocol section 13; docs/papers.md"
    ),
    rule!(
        "customs.not-the-authority",
        "The authority that the declaration names decides on it.",
        "Regulation (EU) No 952/2013, Article 159"
    ),
    rule!(
        "customs.not-declarant",
        "The declarant is responsible for the declaration, and no other party may act for it.",
        "Regulation (EU) No 952/2013, Article 15"
    ),
    rule!(
        "customs.stage",
        "A declaration cannot be amended during an inspection, withdrawn once held, or decided after a final decision.",
        "Regulation (EU) No 952/2013, Articles 173 and 174"
    ),
    rule!(
        "customs.another",
        "Another regime or authority needs a new declaration, so that a declarant cannot switch to a more lenient officer.",
        "Regulation (EU) No 952/2013, Articles 159 and 173"
    ),
    rule!(
        "customs.versions-full",
        "Unlimited amendments would keep the officer from deciding.",
        "Regulation (EU) No 952/2013, Article 173"
    ),
    rule!(
        "customs.certificates-full",
        "A filing holds up to 24 certificates.",
        "protocol section 7, 16 KiB"
    ),
    rule!(
        "customs.deadline",
        "A request's deadline leaves time for an answer, up to 180 days.",
        "Regulation (EU) No 952/2013, Article 22(6)"
    ),
    rule!(
        "customs.requests-full",
        "At most eight requests are open at a time.",
        "protocol section 7, 16 KiB"
    ),
    rule!(
        "customs.request-gone",
        "A document can be supplied only for an open request.",
        "Regulation (EU) No 952/2013, Article 163"
    ),
    rule!(
        "customs.fault",
        "A decision that does not hold the goods assigns no fault.",
        "Regulation (EU) No 952/2013, Article 194"
    ),
    rule!(
        "customs.slip",
        "The authority may correct its decision in force for seven days, even a final one.",
        "protocol section 20"
    ),
    rule!(
        "customs.superseded",
        "A decision names the current version; the declaration was amended since the officer read it.",
        "Regulation (EU) No 952/2013, Articles 172 and 173"
    ),
    rule!(
        "customs.time-order",
        "Decisions follow each other in time.",
        "strict chronological order"
    ),
    rule!(
        "customs.decisions-full",
        "After fifteen decisions the goods are released or refused.",
        "protocol section 7, 16 KiB; Regulation (EU) No 952/2013, Article 194"
    ),
    rule!(
        "customs.time-given",
        "Goods cannot be refused before the deadline for an answer; until then they may be held.",
        "Regulation (EU) No 952/2013, Article 22(6), the right to be heard"
    ),
    rule!(
        "customs.appeal-unknown",
        "A decision that holds or refuses goods can be appealed, once.",
        "Regulation (EU) No 952/2013, Article 44"
    ),
    rule!(
        "customs.appeal-late",
        "A decision can be appealed for 60 days.",
        "Administrative Reconsideration Law of the People's Republic of China (2023), Article 20"
    ),
    rule!(
        "customs.appeal-gone",
        "Only a pending appeal can be answered.",
        "Regulation (EU) No 952/2013, Article 44"
    ),
];
