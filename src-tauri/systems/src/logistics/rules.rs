//! Stateful validation rules of logistics records.

mod voided;

pub(super) use voided::require_unreceived;

use super::packing;
pub(crate) use super::packing::leaves_room;
use super::records::{
    Arrived, CitedMovement, Confirmed, Corrected, CorrectionReason, CustodyStated, Delivered, Departed,
    ExceptionRaised, ExceptionResolved, HandoverAccepted, HandoverEnded, HandoverOffered, ShipmentReceived,
};
use super::state::{MAX_AWAITING, MAX_OPEN_EXCEPTIONS, Movement, Offer, ShipmentState, Stage};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::goods::{PartyRef, Place};
use crate::shared::rules::rule;
use crate::shared::state_parts::is_party;
use crate::{Payload, RuleSet, State};
use ledger::{Hash, Party, Subject, Time};
use std::collections::BTreeSet;

/// Validates a logistics record against the current state.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::ShipmentAmended(record) => super::plan::check(meta, record, ctx),
        Payload::Packed(record) => packing::check_packed(meta, record, ctx),
        Payload::PackingReserved(record) => packing::check_reserved(meta, record, ctx),
        Payload::Departed(Departed { shipment, at, .. }) | Payload::Arrived(Arrived { shipment, at, .. })
            if payload.is_reported() =>
        {
            check_reported(meta, shipment, at.time, ctx)
        }
        Payload::Departed(record) => check_departed(meta, record, ctx),
        Payload::Arrived(record) => check_arrived(meta, record, ctx),
        Payload::Delivered(record) => check_delivered(meta, record, ctx),
        Payload::ShipmentReceived(record) => check_received(meta, record, ctx),
        Payload::HandoverOffered(record) => check_handover_offered(meta, record, ctx),
        Payload::HandoverAccepted(record) => check_handover_accepted(meta, record, ctx),
        Payload::HandoverEnded(record) => check_handover_ended(meta, record, ctx),
        Payload::CustodyStated(record) => check_custody_stated(meta, record, ctx),
        Payload::ExceptionRaised(record) => check_exception_raised(meta, record, ctx),
        Payload::ExceptionResolved(record) => check_exception_resolved(meta, record, ctx),
        Payload::ShipmentCorrected(record) => check_corrected(meta, record, ctx),
        Payload::ShipmentConfirmed(record) => check_confirmed(meta, record, ctx),
        Payload::LogisticsVoided(void) => voided::check(meta, void, ctx),
        _ => Ok(()),
    }
}

/// Looks up the state of the shipment that a record refers to.
pub(super) fn shipment_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a ShipmentState> {
    match ctx.require_state(subject, "shipment")? {
        State::Shipment(shipment) => Ok(shipment),
        _ => Err(Violation::subject_type("shipment")),
    }
}

/// Whether the author holds the goods, or planned the shipment and acts for a holder without a key.
pub(super) fn has_custody(meta: &RecordMeta<'_>, subject: &Subject, shipment: &ShipmentState) -> bool {
    let for_partner = || shipment.holder_has_no_key() && owned_by(subject, meta.party);
    is_party(&shipment.holder, meta.party) || for_partner()
}

fn require_custody(meta: &RecordMeta<'_>, subject: &Subject, shipment: &ShipmentState) -> Result<()> {
    require(has_custody(meta, subject, shipment), "logistics.custody", "shipment")
}

/// The forwarder reports movements for whoever has custody.
fn require_custody_or_forwarder(meta: &RecordMeta<'_>, subject: &Subject, shipment: &ShipmentState) -> Result<()> {
    if shipment.is_forwarded_by(meta.party) {
        return Ok(());
    }
    require_custody(meta, subject, shipment)
}

/// Requires the shipment to be at one of `stages`.
pub(super) fn require_stage(shipment: &ShipmentState, stages: &[Stage]) -> Result<()> {
    if stages.contains(&shipment.stage) {
        return Ok(());
    }
    let stage = serde_json::to_value(shipment.stage).unwrap_or_default();
    Err(Violation::new("logistics.stage", "shipment").with("stage", stage.as_str().unwrap_or_default()))
}

/// Requires that the event does not predate the last one and that no custody offer is open.
pub(super) fn require_in_sequence(shipment: &ShipmentState, at: Time) -> Result<()> {
    require(shipment.offer.is_none(), "logistics.offer-open", "shipment")?;
    require_after_last_event(shipment, at)
}

fn require_after_last_event(shipment: &ShipmentState, at: Time) -> Result<()> {
    match shipment.last {
        Some(last) if at < last => Err(Violation::new("logistics.time-order", "at").with("last", last)),
        _ => Ok(()),
    }
}

fn require_current_place(shipment: &ShipmentState, place: &Place) -> Result<()> {
    match &shipment.place {
        Some(spot) if !spot.may_match(place) => {
            Err(Violation::new("logistics.elsewhere", "place").with("place", &spot.name))
        }
        _ => Ok(()),
    }
}

fn require_package_count(packages: u32, max: u32) -> Result<()> {
    if packages <= max {
        return Ok(());
    }
    Err(Violation::new("logistics.packages-count", "packages").with("most", max))
}

fn check_departed(meta: &RecordMeta<'_>, record: &Departed, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require_custody_or_forwarder(meta, &record.shipment, shipment)?;
    require_stage(shipment, &[Stage::Packed, Stage::AtPlace])?;
    require_in_sequence(shipment, record.at.time)?;
    require_current_place(shipment, &record.place)
}

fn check_arrived(meta: &RecordMeta<'_>, record: &Arrived, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require_custody_or_forwarder(meta, &record.shipment, shipment)?;
    require_stage(shipment, &[Stage::UnderWay])?;
    require_in_sequence(shipment, record.at.time)
}

/// A reported movement needs neither the one before it nor its place, and may be history.
fn check_reported(meta: &RecordMeta<'_>, subject: &Subject, at: Time, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(subject, ctx)?;
    require_custody_or_forwarder(meta, subject, shipment)?;
    let later = &shipment.events[shipment.position_in_time(at)..];
    if later.is_empty() {
        require_stage(shipment, &[Stage::Packed, Stage::UnderWay, Stage::AtPlace])?;
        return require_in_sequence(shipment, at);
    }
    require(shipment.offer.is_none(), "logistics.offer-open", "shipment")?;
    // History reaches back neither past the packing nor into another holder's time.
    let delivery = later.last().filter(|_| shipment.stage == Stage::Delivered);
    let is_packing = |event: &Movement| event.before.is_none() && Some(event) != delivery;
    let is_of_other_holder = |event: &Movement| {
        event.party != *meta.party && !shipment.is_forwarded_by(meta.party) && !shipment.is_forwarded_by(&event.party)
    };
    let mut barriers = later
        .iter()
        .filter(|event| is_of_other_holder(event) || is_packing(event));
    match barriers.next_back() {
        Some(event) => Err(Violation::new("logistics.time-order", "at").with("last", event.time)),
        None => Ok(()),
    }
}

fn check_delivered(meta: &RecordMeta<'_>, record: &Delivered, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require_custody_or_forwarder(meta, &record.shipment, shipment)?;
    require_stage(shipment, &[Stage::AtPlace])?;
    require_in_sequence(shipment, record.at.time)?;
    require_current_place(shipment, &record.place)?;
    let at_end = shipment.destination.may_match(&record.place) || shipment.holder == shipment.consignee;
    require(at_end, "logistics.destination", "place")?;
    require_package_count(record.packages, shipment.packages)
}

/// A delivery does not refuse it, because the consignee may have signed it offline, with records that follow it.
fn check_received(meta: &RecordMeta<'_>, record: &ShipmentReceived, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require(
        is_party(&shipment.consignee, meta.party),
        "logistics.not-consignee",
        "shipment",
    )?;
    require(!shipment.received, "logistics.received-again", "shipment")?;
    require(
        shipment.has_left_sender(&record.shipment),
        "logistics.not-sent",
        "shipment",
    )
}

fn check_handover_offered(meta: &RecordMeta<'_>, record: &HandoverOffered, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require_custody(meta, &record.shipment, shipment)?;
    require_stage(shipment, &[Stage::Packed, Stage::AtPlace])?;
    require_in_sequence(shipment, record.at.time)?;
    require(record.to != shipment.holder, "logistics.handover-self", "to")?;
    require_current_place(shipment, &record.place)?;
    require_package_count(record.packages, shipment.packages)
}

fn open_offer<'a>(shipment: &'a ShipmentState, offer: &Hash) -> Result<&'a Offer> {
    let open = shipment.offer.as_ref().filter(|open| open.record == *offer);
    open.ok_or_else(|| Violation::new("logistics.offer-gone", "offer"))
}

fn check_handover_accepted(meta: &RecordMeta<'_>, record: &HandoverAccepted, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    let offer = open_offer(shipment, &record.offer)?;
    require(is_party(&offer.to, meta.party), "logistics.offer-not-to-you", "offer")?;
    require_after_last_event(shipment, record.at.time)?;
    require_package_count(record.packages, offer.packages)?;
    require(
        record.packages == offer.packages || record.remark.is_some(),
        "logistics.remark-missing",
        "remark",
    )
}

fn check_handover_ended(meta: &RecordMeta<'_>, record: &HandoverEnded, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    let offer = open_offer(shipment, &record.offer)?;
    let authorised = is_party(&offer.to, meta.party) || has_custody(meta, &record.shipment, shipment);
    require(authorised, "logistics.offer-not-to-you", "offer")
}

fn check_custody_stated(meta: &RecordMeta<'_>, record: &CustodyStated, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require(record.from == shipment.holder, "logistics.custody-from", "from")?;
    let authorised = match (&record.from, &record.to) {
        (PartyRef::Party(_), PartyRef::Party(_)) => return Err(Violation::new("logistics.both-have-keys", "to")),
        (PartyRef::Party(from), PartyRef::Partner(_)) => from == meta.party,
        (PartyRef::Partner(_), to) => {
            let named = *to == shipment.consignee || *to == shipment.consignor;
            owned_by(&record.shipment, meta.party) || (named && is_party(to, meta.party))
        }
    };
    require(authorised, "logistics.custody-statement", "from")?;
    require_stage(shipment, &[Stage::Packed, Stage::AtPlace])?;
    require_in_sequence(shipment, record.at.time)?;
    require_current_place(shipment, &record.place)?;
    // One slot stays free, so that a delivery can always be recorded.
    require(
        shipment.awaiting.len() + 1 < MAX_AWAITING,
        "logistics.statements-full",
        "shipment",
    )?;
    require_package_count(record.packages, shipment.packages)
}

/// Whether the author is the shipment's holder, consignor, consignee, forwarder or planner.
fn is_participant(meta: &RecordMeta<'_>, subject: &Subject, shipment: &ShipmentState) -> bool {
    let named = [&shipment.holder, &shipment.consignor, &shipment.consignee];
    let mut named = named.into_iter().chain(&shipment.forwarder);
    named.any(|who| is_party(who, meta.party)) || owned_by(subject, meta.party)
}

fn check_exception_raised(meta: &RecordMeta<'_>, record: &ExceptionRaised, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    require(
        is_participant(meta, &record.shipment, shipment),
        "logistics.stranger",
        "shipment",
    )?;
    let reserved = match ctx.alliance.rules {
        RuleSet::One => 0,
        _ => reserved_slots(meta.party, &record.shipment, shipment),
    };
    let fits = shipment.exceptions.len() + reserved < MAX_OPEN_EXCEPTIONS;
    require(fits, "logistics.exceptions-full", "shipment")
}

/// An author with an open exception must leave one slot for each party of the shipment that has none.
fn reserved_slots(author: &Party, subject: &Subject, shipment: &ShipmentState) -> usize {
    let has_none = |party: &Party| shipment.exceptions.iter().all(|open| open.party != *party);
    if has_none(author) {
        return 0;
    }
    let mut parties: BTreeSet<Party> = subject.owner().into_iter().collect();
    let named = [&shipment.holder, &shipment.consignor, &shipment.consignee];
    for who in named.into_iter().chain(&shipment.forwarder) {
        if let PartyRef::Party(party) = who {
            parties.insert(*party);
        }
    }
    parties.into_iter().filter(has_none).count()
}

fn check_exception_resolved(meta: &RecordMeta<'_>, record: &ExceptionResolved, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    let open = shipment.exceptions.iter().find(|open| open.record == record.exception);
    let open = open.ok_or_else(|| Violation::new("logistics.exception-unknown", "exception"))?;
    let authorised =
        open.party == *meta.party || owned_by(&record.shipment, meta.party) || shipment.is_forwarded_by(meta.party);
    require(authorised, "logistics.exception-resolver", "exception")
}

fn check_corrected(meta: &RecordMeta<'_>, record: &Corrected, ctx: &Context<'_>) -> Result<()> {
    let undone = record.reason == CorrectionReason::DidNotOccur;
    require(
        (record.place.is_some() || record.at.is_some()) != undone,
        "logistics.correction-empty",
        "reason",
    )?;
    let shipment = shipment_state(&record.shipment, ctx)?;
    let events = &shipment.events;
    let index = events.iter().position(|event| event.record == record.record);
    let index = index.ok_or_else(|| Violation::new("logistics.correct-unknown", "record"))?;
    let event = &events[index];
    require(event.party == *meta.party, "logistics.correct-not-yours", "record")?;
    let newest = shipment.is_newest(event);
    require(
        !undone || (newest && event.before.is_some()),
        "logistics.correct-newest",
        "reason",
    )?;
    if let Some(at) = &record.at {
        let not_before = index
            .checked_sub(1)
            .and_then(|before| events.get(before))
            .map(|before| before.time);
        let next = events.get(index + 1).map(|next| next.time);
        let not_after = next.or(shipment.last.filter(|_| !newest));
        let fits = not_before.is_none_or(|before| before <= at.time) && not_after.is_none_or(|after| at.time <= after);
        require(fits, "logistics.time-order", "at")?;
    }
    check_cited(record.record, record.cites.as_deref(), shipment, ctx)
}

/// Requires that the shipment lists these movements in this order, none before `wrong`, and as they were signed.
fn check_cited(
    wrong: Hash,
    cites: Option<&[CitedMovement]>,
    shipment: &ShipmentState,
    ctx: &Context<'_>,
) -> Result<()> {
    let start = shipment.events.iter().position(|event| event.record == wrong);
    let mut events = shipment.events.iter().skip(start.unwrap_or(0));
    for cited in cites.unwrap_or_default() {
        let is_listed =
            events.any(|event| event.record == cited.record && event.party == cited.party && event.time == cited.time);
        require(is_listed, "shared.void-differs", "cites")?;
        if let Some(record) = ctx.require_record(&cited.record, "cites")? {
            let signed = CitedMovement::of(record, cited.time)?;
            require(signed.as_ref() == Some(cited), "shared.void-differs", "cites")?;
        }
    }
    Ok(())
}

fn check_confirmed(meta: &RecordMeta<'_>, record: &Confirmed, ctx: &Context<'_>) -> Result<()> {
    let shipment = shipment_state(&record.shipment, ctx)?;
    let open = shipment.awaiting.iter().find(|open| open.record == record.record);
    let open = open.ok_or_else(|| Violation::new("logistics.confirm-unknown", "record"))?;
    require(
        ctx.is_same_party(meta.party, &open.who),
        "logistics.confirm-not-you",
        "record",
    )
}

/// The catalogue of logistics rules.
pub const RULES: &[Rule] = &[
    rule!(
        "logistics.forwarder",
        "Besides the planner only the forwarder amends a plan, and only how the goods travel.",
        "protocol section 21"
    ),
    rule!(
        "logistics.plan-void",
        "A void plan stays void, since its orders no longer track it.",
        "protocol section 21"
    ),
    rule!(
        "logistics.void-received",
        "Goods that a consignee may have taken cannot return to the packer's stock as well.",
        "protocol section 43; mass balance, ISO 22095:2020"
    ),
    rule!(
        "logistics.not-consignee",
        "Only the consignee takes a shipment's goods into its stock.",
        "protocol section 20"
    ),
    rule!(
        "logistics.not-sent",
        "A receipt must not bind goods that are still with their sender.",
        "protocol section 20"
    ),
    rule!(
        "logistics.received-again",
        "A shipment has one receipt, so that one void takes it back.",
        "protocol section 20"
    ),
    rule!(
        "logistics.with-consignee",
        "The contents of a shipment stand while its consignee may use them.",
        "protocol section 20; mass balance, ISO 22095:2020"
    ),
    rule!(
        "logistics.void-used",
        "A packing or delivery stands while its goods are processed, packed again or refunded.",
        "protocol section 43; mass balance, ISO 22095:2020"
    ),
    rule!(
        "logistics.void-later",
        "Changes of custody, and packings with reservations, are voided newest first.",
        "protocol section 43"
    ),
    rule!(
        "logistics.packed-late",
        "The packing that replaces a void one precedes the departure.",
        "DCSA Track & Trace 3.0, event order"
    ),
    rule!(
        "logistics.cancel",
        "Lots, orders, filings and any party that has taken custody depend on a shipment.",
        "protocol section 21"
    ),
    rule!(
        "logistics.same-parties",
        "Consignor and consignee must differ.",
        "UN/CEFACT Buy-Ship-Pay, consignor and consignee"
    ),
    rule!(
        "logistics.leg-times",
        "A leg ends after it begins, and the next one begins after that.",
        "DCSA Track & Trace 3.0, planned events"
    ),
    rule!(
        "logistics.route",
        "Each leg begins where the previous one ends, so that the route has no gap.",
        "UN/CEFACT Multi-Modal Transport reference model; docs/papers.md"
    ),
    rule!(
        "logistics.container",
        "The check digit of a container number must be right.",
        "ISO 6346:2022"
    ),
    rule!(
        "logistics.tracking",
        "A tracking number of the postal form has a check digit, and it must be right.",
        "UPU S10, 2017"
    ),
    rule!(
        "logistics.sscc",
        "Eighteen digits are an SSCC, and its check digit must be right.",
        "GS1 General Specifications, check digit"
    ),
    rule!(
        "logistics.package-kind",
        "Two characters name the kind of package.",
        "UN/ECE Recommendation 21, revision 12"
    ),
    rule!(
        "logistics.mark-twice",
        "A mark names one package of the shipment.",
        "UN/ECE Recommendation 15, simpler shipping marks"
    ),
    rule!(
        "logistics.mark-range",
        "The marks of equal packages count up from the number that ends the first.",
        "UN/ECE Recommendation 15, simpler shipping marks"
    ),
    rule!(
        "logistics.packages-full",
        "A packing has at most 100,000 packages, and a shipment a million.",
        "protocol section 22"
    ),
    rule!(
        "logistics.item-is-one",
        "A serialised item has a quantity of one.",
        "GS1 General Specifications, GTIN with serial number"
    ),
    rule!(
        "logistics.item-packed",
        "An item is in one package at a time.",
        "EPCIS 2.0, AggregationEvent; docs/papers.md"
    ),
    rule!(
        "logistics.received-in-itself",
        "Goods cannot come with the shipment they are packed into.",
        "EPCIS 2.0, AggregationEvent"
    ),
    rule!(
        "logistics.not-received",
        "Another owner's goods can be packed only after the author has received them.",
        "transfers not held show a counterfeit"
    ),
    rule!(
        "logistics.left",
        "No more can be packed than is left of the lot, or than came with the shipment.",
        "quantities; mass balance, ISO 22095:2020"
    ),
    rule!(
        "logistics.unit-differs",
        "Quantities in different units cannot be subtracted.",
        "UN/ECE Recommendation 20"
    ),
    rule!(
        "logistics.never-made",
        "Voided goods cannot be packed.",
        "CBV 2.0, error reason did_not_occur"
    ),
    rule!(
        "logistics.shipment-full",
        "A shipment lists up to 100 lots and items within 16 KiB, and a packing binds at most 63 reservations.",
        "protocol section 7"
    ),
    rule!(
        "logistics.custody",
        "Only the holder or the forwarder moves the goods; the planner acts for a holder without a key.",
        "CMR Article 17, COTIF-CIM Article 23: liability from taking over to delivery; docs/papers.md"
    ),
    rule!(
        "logistics.stage",
        "Nothing departs before it is packed, arrives without departing, or is delivered before it arrives.",
        "DCSA Track & Trace 3.0, event order"
    ),
    rule!(
        "logistics.time-order",
        "Events of a shipment follow each other in time.",
        "strict chronological order"
    ),
    rule!(
        "logistics.elsewhere",
        "Goods leave from the place where they are.",
        "impossible travel; UN/LOCODE"
    ),
    rule!(
        "logistics.destination",
        "Delivery is at the end of the route, unless the consignee itself holds the goods.",
        "CMR Article 13, COTIF-CIM Article 17"
    ),
    rule!(
        "logistics.packages-count",
        "There cannot be more packages than there were.",
        "CMR Article 8: checking the number of packages"
    ),
    rule!(
        "logistics.offer-needs-key",
        "Only a party with a key can accept; for others custody is stated.",
        "hand-over with two signatures"
    ),
    rule!(
        "logistics.offer-open",
        "A shipment cannot move while custody is on offer.",
        "docs/papers.md; CMR Article 17"
    ),
    rule!(
        "logistics.handover-self",
        "Custody must pass to another party.",
        "docs/papers.md"
    ),
    rule!(
        "logistics.offer-gone",
        "The offer has been accepted, declined or withdrawn: the first committed answer wins.",
        "protocol section 3, `seen`; docs/papers.md"
    ),
    rule!(
        "logistics.offer-not-to-you",
        "Only the addressee may accept an offer; only the addressee or its author may end it.",
        "hand-over with two signatures"
    ),
    rule!(
        "logistics.remark-missing",
        "Accepting fewer packages than offered needs a remark, or the carrier is presumed to have all.",
        "CMR Articles 8 and 9: reservations"
    ),
    rule!(
        "logistics.custody-from",
        "Custody passes from the current holder, so that the chain has no gap.",
        "docs/papers.md; CMR Article 34, successive carriers"
    ),
    rule!(
        "logistics.both-have-keys",
        "Two parties with keys both sign: offer and acceptance.",
        "hand-over with two signatures"
    ),
    rule!(
        "logistics.custody-statement",
        "Custody is stated by the party that hands over, by the planner, or by the consignor or consignee that takes over.",
        "docs/papers.md"
    ),
    rule!(
        "logistics.statements-full",
        "At most five custody statements await confirmation.",
        "protocol section 7, 16 KiB"
    ),
    rule!(
        "logistics.stranger",
        "Only a participant of the shipment can raise an exception.",
        "cargo supervision"
    ),
    rule!(
        "logistics.exceptions-full",
        "At most ten exceptions are open, and one slot is reserved for each party that has none.",
        "protocol section 7, 16 KiB"
    ),
    rule!(
        "logistics.exception-unknown",
        "Only an open exception can be resolved.",
        "DCSA Track & Trace 3.0, delay reasons"
    ),
    rule!(
        "logistics.exception-resolver",
        "Only its author or the shipment's planner or forwarder can resolve an exception.",
        "docs/papers.md"
    ),
    rule!(
        "logistics.correction-empty",
        "A correction either gives new values or voids the record.",
        "CBV 2.0, error reasons"
    ),
    rule!(
        "logistics.correct-unknown",
        "Only the last eight movements can be corrected.",
        "EPCIS 2.0, ErrorDeclaration"
    ),
    rule!(
        "logistics.correct-not-yours",
        "Only a record's author can correct it.",
        "EPCIS 2.0, ErrorDeclaration"
    ),
    rule!(
        "logistics.correct-newest",
        "Only the newest departure or arrival can be undone, because later movements depend on earlier ones.",
        "CBV 2.0, error reason did_not_occur"
    ),
    rule!(
        "logistics.confirm-unknown",
        "Only an unconfirmed record entered on behalf of another party can be confirmed.",
        "docs/papers.md"
    ),
    rule!(
        "logistics.confirm-not-you",
        "Only the party it was entered for can confirm it.",
        "docs/papers.md"
    ),
];
