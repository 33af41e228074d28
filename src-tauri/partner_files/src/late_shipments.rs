//! Matches the sender's shipment to one that a person entered before its file came.

use super::advice::{Shipment, Side};
use super::intake::Intake;
use super::late_lots::is_unnumbered;
use super::links::Links;
use super::types::{EnteredShipment, ShipmentMatch};
use base::error::{ErrorCode, Result};
use chrono::DateTime;
use formats::status_words::StatusKind;
use ledger::Subject;
use node::number_key;
use serde_json::{Value, json};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use systems::State;
use systems::logistics::state::ShipmentState;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::Stage;
use trade::purchases::expected::{SentGoods, goods_of};
use trade::sales::query::order_sheet;
use workspace::query::days::day_of;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::read_model::{Derivation, Role};
use workspace::signing::correction::Correction;

/// Our shipments from partners to us that the consignor has sent no file of, by consignor.
const UNADVISED: Role = Role::new("unadvised", &["shipment"]);
/// The choice that the file's shipment is none of ours.
const NEW: &str = "new";
const DAY_MILLIS: i64 = 86_400_000;
/// How long after its departure, or before its file, a delivery of an unknown order is looked for.
const WINDOW_MILLIS: i64 = 180 * DAY_MILLIS;
/// Days are entered without a time, and in different zones.
const TOLERANCE_MILLIS: i64 = 2 * DAY_MILLIS;

pub(super) fn derive(derivation: &Derivation<'_>, links: &Links) -> Result<()> {
    let workspace = derivation.workspace;
    if let Some(State::Shipment(state)) = derivation.pending.signed_state(derivation.subject)?.as_deref()
        && state.stage != Stage::Cancelled
        && state.consignee == PartyRef::Party(workspace.party())
        && state.amounts.is_empty()
        && links
            .by
            .values()
            .all(|link| link.lots.is_empty() && link.late.lots.is_empty())
        && let PartyRef::Partner(consignor) = names::survivor(workspace, &state.consignor)?
    {
        derivation.relate(UNADVISED, consignor.as_str());
    }
    Ok(())
}

/// How much speaks for a shipment, the most first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    /// It has the same transport document.
    Certain,
    /// Its order or goods fit, and nothing contradicts.
    Likely,
    /// It may have the same products.
    Possible,
    Unlikely,
}

struct Candidate {
    likeness: Likeness,
    has_order: bool,
    /// By how many per cent its quantities differ; none without a receipt.
    deviation: Option<i128>,
    shown: EnteredShipment,
}

/// The file's shipment in our terms.
struct Stated<'a> {
    shipment: &'a Shipment,
    orders: BTreeSet<Subject>,
    goods: Vec<(Subject, &'a Quantity)>,
    lot_numbers: BTreeSet<String>,
    departed: Option<i64>,
}

impl<'a> Stated<'a> {
    fn read(intake: &Intake<'a>, shipment: &'a Shipment) -> Result<Self> {
        let lots = &intake.file.advice.lots;
        let departures = shipment
            .events
            .iter()
            .filter(|event| event.kind == StatusKind::Departed);
        let departures = departures.filter_map(|event| DateTime::parse_from_rfc3339(&event.time).ok());
        let mut stated = Self {
            shipment,
            orders: BTreeSet::new(),
            goods: Vec::new(),
            lot_numbers: lots.iter().map(|lot| number_key(&lot.carton_number())).collect(),
            departed: departures.map(|time| time.timestamp_millis()).min(),
        };
        for order in &shipment.orders {
            stated.orders.extend(intake.find(order)?);
        }
        for lot in lots {
            stated.goods.push((intake.product(&lot.product)?, &lot.quantity));
        }
        Ok(stated)
    }

    /// Whether a number of our plan is that of the file; none unless both have it.
    fn agrees_on(&self, plan: &Value, name: &str) -> Option<bool> {
        let theirs = self.shipment.plan.get(name)?.as_str()?;
        Some(number_key(plan.get(name)?.as_str()?) == number_key(theirs))
    }

    /// The mean difference between what was received and what was sent of each received product, in per cent.
    fn deviation(&self, received: &[SentGoods]) -> Option<i128> {
        let mut products = BTreeSet::new();
        let mut sum = 0_i128;
        for first in received.iter().filter(|one| products.insert(&one.our_product)) {
            let amount = |quantity: &Quantity| i128::from(quantity.millionths_in(first.sent.unit));
            let ours = received.iter().filter(|one| one.our_product == first.our_product);
            let ours: i128 = ours.map(|one| amount(&one.sent)).sum();
            let theirs = self.goods.iter().filter(|(product, _)| *product == first.our_product);
            let theirs: i128 = theirs.map(|(_, quantity)| amount(quantity)).sum();
            sum += (ours - theirs).abs() * 100 / ours.max(theirs).max(1);
        }
        sum.checked_div(i128::try_from(products.len()).ok()?)
    }

    /// Whether the receipt has lot numbers, and none of them is in the file.
    fn lacks_lots_of(&self, ours: &Subject, received: &[SentGoods]) -> bool {
        let is_other =
            |one: &SentGoods| !is_unnumbered(&one.number, ours) && !self.lot_numbers.contains(&number_key(&one.number));
        !received.is_empty() && received.iter().all(is_other)
    }
}

/// Whether one of these orders has a product of the file, and is not the copy of another of the sender's.
fn may_be_ordered(intake: &Intake<'_>, stated: &Stated<'_>, orders: &[&Subject]) -> Result<bool> {
    for order in orders {
        let links = Links::read(intake.workspace, order)?;
        let is_copy = links.of(&intake.partner).is_some_and(|link| link.theirs.is_some());
        if is_copy && !stated.shipment.orders.is_empty() {
            continue;
        }
        let lines = order_sheet(intake.workspace, order)?.lines;
        if lines
            .iter()
            .any(|line| stated.goods.iter().any(|(product, _)| *product == line.product))
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// None for a delivery of another time and order.
fn compare(
    intake: &Intake<'_>,
    stated: &Stated<'_>,
    ours: &Subject,
    state: &ShipmentState,
) -> Result<Option<Candidate>> {
    let workspace = intake.workspace;
    let orders = Vec::from_iter(state.tells.iter().filter(|one| one.type_name() == "order"));
    let has_order = orders.iter().any(|order| stated.orders.contains(*order));
    let delivered = state.last.filter(|_| state.stage == Stage::Delivered);
    let sent = stated.departed.unwrap_or(intake.file.as_of.millis());
    if !has_order && delivered.is_some_and(|time| (time.millis() - sent).abs() > WINDOW_MILLIS) {
        return Ok(None);
    }
    let plan = json!(shipment_view(&PendingView::new(workspace), ours)?.plan);
    let received = goods_of(workspace, ours)?;
    let deviation = stated.deviation(&received);
    let is_ordered = has_order || may_be_ordered(intake, stated, &orders)?;
    let came_before =
        stated.departed.is_some() && delivered.is_some_and(|time| time.millis() + TOLERANCE_MILLIS < sent);
    let document = stated
        .agrees_on(&plan, "bill_of_lading")
        .or_else(|| stated.agrees_on(&plan, "tracking"));
    let container = stated.agrees_on(&plan, "container");
    let has_goods = deviation.is_none_or(|percent| percent <= 50) && !stated.lacks_lots_of(ours, &received);
    // A forwarder's file has no goods, and a supplier's first file has articles that are not tied to ours yet.
    let is_unclear = stated.goods.is_empty() || intake.report.products.iter().any(|one| one.known_as.is_none());
    let likeness = if document == Some(true) && container != Some(false) {
        Likeness::Certain
    } else if document == Some(false) || container == Some(false) {
        Likeness::Unlikely
    } else if !came_before && (container == Some(true) || (is_ordered && has_goods)) {
        Likeness::Likely
    } else if (is_ordered && has_goods) || (!came_before && (is_ordered || is_unclear || orders.is_empty())) {
        Likeness::Possible
    } else {
        Likeness::Unlikely
    };
    let shown = EnteredShipment {
        shipment: ours.to_string(),
        number: number_of(ours),
        orders: orders.into_iter().map(number_of).collect(),
        delivered: delivered.map(|time| day_of(time).to_string()),
        goods: received
            .into_iter()
            .map(|one| (number_of(&one.our_product), one.sent))
            .collect(),
    };
    Ok(Some(Candidate {
        likeness,
        has_order,
        deviation,
        shown,
    }))
}

/// The likeliest first.
fn candidates(intake: &Intake<'_>, shipment: &Shipment, known_consignor: Option<&Subject>) -> Result<Vec<Candidate>> {
    let workspace = intake.workspace;
    let consignor = match (&intake.file.advice.head.sides, known_consignor) {
        (Some([Side::Sender, Side::Recipient]), _) => intake.sender.clone(),
        (Some([_, Side::Recipient]), Some(known)) => names::survivor(workspace, &PartyRef::Partner(known.clone()))?,
        _ => return Ok(Vec::new()),
    };
    let stated = Stated::read(intake, shipment)?;
    let mut found = Vec::new();
    for ours in Correction::before(|| UNADVISED.subjects(workspace, &names::id_of(&consignor)))? {
        let links = Links::read(workspace, &ours)?;
        if links.of(&intake.partner).is_none_or(|link| link.theirs.is_none())
            && let Some(State::Shipment(state)) = workspace.pending_state(&ours)?.as_deref()
        {
            found.extend(compare(intake, &stated, &ours, state)?);
        }
    }
    found.sort_by_cached_key(|one| {
        let age = (one.shown.delivered.clone(), one.shown.number.clone());
        // Only a receipt that is nearly equal says more than a shipment that is still awaited.
        (one.likeness, Reverse(one.has_order), one.deviation.unwrap_or(10), age)
    });
    Ok(found)
}

/// The best candidate, with a warning unless it is beyond doubt.
fn propose(intake: &mut Intake<'_>, candidates: &[Candidate]) -> Option<String> {
    let best = candidates.first()?;
    let is_alone = candidates.get(1).is_none_or(|next| next.likeness != best.likeness);
    let warning = match best.likeness {
        Likeness::Certain if is_alone => None,
        Likeness::Likely if is_alone && best.has_order && best.deviation.is_none() => None,
        Likeness::Certain | Likeness::Likely => Some(ErrorCode::PartnerFileMatched),
        Likeness::Possible => Some(ErrorCode::PartnerFileMayBeEntered),
        Likeness::Unlikely => None,
    };
    let warning = warning.map(|code| code.with("number", &best.shown.number));
    intake.report.warnings.extend(warning);
    (best.likeness <= Likeness::Likely).then(|| best.shown.shipment.clone())
}

/// Our shipment that a person has chosen for the sender's, or else the one that is likely to be it.
pub(super) fn find(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    known_consignor: Option<&Subject>,
    choice: Option<&str>,
) -> Result<Option<Subject>> {
    let candidates = candidates(intake, shipment, known_consignor)?;
    let chosen = match choice {
        None => propose(intake, &candidates),
        Some(NEW) => None,
        Some(named) => {
            let mut shown = candidates.iter().map(|one| &one.shown);
            let found = shown.find(|one| one.shipment == named || one.number == named);
            let unknown = || ErrorCode::PartnerFileNoShipment.at("shipment").with("value", named);
            Some(found.ok_or_else(unknown)?.shipment.clone())
        }
    };
    let ours = chosen.as_deref().map(base::convert::parse_subject).transpose()?;
    if !candidates.is_empty() {
        let candidates = candidates.into_iter().map(|one| one.shown).collect();
        intake.report.shipment = Some(ShipmentMatch { chosen, candidates });
    }
    Ok(ours)
}
