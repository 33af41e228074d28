//! Matches the sender's shipment to those that a person entered before its file came. Otherwise the goods would be
//! booked twice. Each of our shipments from that supplier is rated by transport document, orders, quantities and dates.
//! A likely one is proposed, and a person may choose otherwise. One file may cover several of ours, its *parts*; what
//! we received beyond all files is *surplus*.

use super::advice::{Shipment, Side};
use super::intake::Intake;
use super::late_lots::{beyond, is_unnumbered, total};
use super::links::{Link, Links};
use super::types::{EnteredShipment, ShipmentMatch};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::DateTime;
use formats::status_words::StatusKind;
use ledger::{DAY_MILLIS, Subject};
use node::number_key;
use serde_json::{Value, json};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use systems::logistics::state::ShipmentState;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::Stage;
use systems::{HasSubjectType, State, SubjectType};
use trade::orders::query::order_sheet;
use trade::purchases::expected::{SentGoods, goods_of};
use workspace::query::days::day_of;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::query::view_types::View;
use workspace::read_model::{Derivation, Role};

/// Our incoming shipments with goods that no file has advised yet, by consignor.
const UNADVISED: Role = Role::new("unadvised", &[SubjectType::Shipment]);
/// The answer that the shipment in the file is none of those that we have entered.
pub(super) const NEW: &str = "new";
/// Without a common order, a delivery is a candidate only within this time of the file's departure, or else its date.
const WINDOW_MILLIS: i64 = 180 * DAY_MILLIS;
/// Days are entered without a time, and in different zones.
pub(super) const TOLERANCE_MILLIS: i64 = 2 * DAY_MILLIS;
/// By how many per cent several receipts may differ from a file to be proposed as its parts.
const PARTS_TOLERANCE: i128 = 10;
/// By how many per cent a receipt may differ from a file to count as the same goods.
const NEAR_TOLERANCE: i128 = 50;
/// The deviation by which an awaited shipment is ranked, so that only a nearly equal receipt comes before it.
const AWAITED_DEVIATION: i128 = 10;

/// Lists a partner's shipment to us as [`UNADVISED`] if no file covers its goods, or if it has a surplus.
pub(super) fn derive(derivation: &Derivation<'_>, links: &Links) -> Result<()> {
    let workspace = derivation.workspace;
    // `amounts` is empty if no lots are packed. A part is covered by the file of its whole.
    if let Some(State::Shipment(state)) = derivation.pending.state(derivation.subject)?.as_deref()
        && state.stage != Stage::Cancelled
        && state.consignee == PartyRef::Party(workspace.party())
        && state.amounts.is_empty()
        && links.part_of.is_none()
        && links
            .by
            .values()
            .all(|link| link.lots.is_empty() && (link.late.is_empty() || !link.late.surplus.is_empty()))
        && let PartyRef::Partner(consignor) = names::survivor(workspace, &state.consignor)?
    {
        derivation.relate(UNADVISED, consignor.as_str());
    }
    Ok(())
}

/// How likely our shipment is the one in the file, the likeliest first.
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

/// How a field of our plan compares with the file's.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Agreement {
    Same,
    Different,
}

/// A shipment of ours that may be the one in the file.
struct Candidate {
    likeness: Likeness,
    has_order: bool,
    /// By how many per cent its quantities differ; none without a receipt.
    deviation: Option<i128>,
    /// What was received and is in no file, by our product.
    goods: Vec<(Subject, Quantity)>,
    /// Another of the sender's shipments is tied to it.
    has_file: bool,
    /// It is received, and only its quantities may speak against it.
    may_be_part: bool,
    shown: EnteredShipment,
}

/// The file's shipment in our terms.
struct Stated<'a> {
    shipment: &'a Shipment,
    orders: BTreeSet<Subject>,
    goods: Vec<(Subject, Quantity)>,
    lot_numbers: BTreeSet<String>,
    departed: Option<i64>,
}

impl<'a> Stated<'a> {
    fn read(intake: &Intake<'a>, shipment: &'a Shipment) -> Result<Self> {
        let lots = &intake.bought;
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
            stated.goods.push((intake.product(&lot.product)?, lot.quantity.clone()));
        }
        Ok(stated)
    }

    /// Compares a field such as `container`. `None` if our plan or the file lacks it.
    fn compare_field(&self, plan: &Value, name: &str) -> Option<Agreement> {
        let theirs = self.shipment.plan.get(name)?.as_str()?;
        let ours = plan.get(name)?.as_str()?;
        if number_key(ours) == number_key(theirs) {
            Some(Agreement::Same)
        } else {
            Some(Agreement::Different)
        }
    }

    /// Whether the file has more than twice the quantity that our orders still await of some product.
    fn exceeds_orders(&self, pending: &PendingView<'_>) -> Result<bool> {
        let mut open = Vec::new();
        for order in &self.orders {
            let Some(View::Order(view)) = pending.view(order)? else {
                continue;
            };
            for line in &view.lines {
                let unit = line.ordered.unit;
                let accepted = line.received.millionths_in(unit) - line.rejected.millionths_in(unit);
                let rest = (line.ordered.millionths_in(unit) - accepted).max(0);
                open.push((line.product.clone(), Quantity::from_millionths(rest, unit)));
            }
        }
        Ok(open
            .iter()
            .any(|(product, rest)| total(&self.goods, product, rest.unit) / 2 > total(&open, product, rest.unit)))
    }

    /// Whether the receipt has lot numbers, and none of them is in the file.
    fn lacks_lots_of(&self, ours: &Subject, received: &[SentGoods]) -> bool {
        let is_other =
            |one: &SentGoods| !is_unnumbered(&one.number, ours) && !self.lot_numbers.contains(&number_key(&one.number));
        !received.is_empty() && received.iter().all(is_other)
    }
}

/// The mean difference between two lists over the products of the first, in per cent.
fn deviation(goods: &[(Subject, Quantity)], others: &[(Subject, Quantity)]) -> Option<i128> {
    let mut products = BTreeSet::new();
    let mut sum = 0_i128;
    for (product, first) in goods {
        if products.insert(product) {
            let one = i128::from(total(goods, product, first.unit));
            let other = i128::from(total(others, product, first.unit));
            sum += (one - other).abs() * 100 / one.max(other).max(1);
        }
    }
    sum.checked_div(i128::try_from(products.len()).ok()?)
}

/// Whether one of these orders has a product of the file, and is not the copy of another of the sender's.
fn may_be_ordered(intake: &Intake<'_>, stated: &Stated<'_>, orders: &[&Subject]) -> Result<bool> {
    for order in orders {
        let links = Links::read(intake.plan.after(), order)?;
        let is_copy = links.of(&intake.partner).is_some_and(|link| link.theirs.is_some());
        if is_copy && !stated.shipment.orders.is_empty() {
            continue;
        }
        let lines = order_sheet(intake.plan.after(), order)?.lines;
        if lines
            .iter()
            .any(|line| stated.goods.iter().any(|(product, _)| *product == line.product))
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Rates our shipment against the file's. `None` if it has no order in common and was delivered at quite another time.
fn compare(
    intake: &Intake<'_>,
    stated: &Stated<'_>,
    ours: &Subject,
    state: &ShipmentState,
    link: Link,
) -> Result<Option<Candidate>> {
    let orders = Vec::from_iter(state.tells.iter().filter(|one| one.is_a(SubjectType::Order)));
    let has_order = orders.iter().any(|order| stated.orders.contains(*order));
    let delivered = state.last.filter(|_| state.stage == Stage::Delivered);
    let sent = stated.departed.unwrap_or(intake.file.as_of.millis());
    if !has_order && delivered.is_some_and(|time| (time.millis() - sent).abs() > WINDOW_MILLIS) {
        return Ok(None);
    }
    let pending = intake.plan.after().pending();
    let has_file = link.theirs.is_some();
    let received = goods_of(intake.plan.after(), ours)?;
    let mut goods = link.late.surplus;
    // If our shipment already has a file, its transport documents belong to that file and are not compared.
    let mut plan = Value::Null;
    if !has_file {
        goods = received
            .iter()
            .map(|one| (one.our_product.clone(), one.sent.clone()))
            .collect();
        plan = json!(shipment_view(&pending, ours)?.plan);
    }
    let deviation = deviation(&goods, &stated.goods);
    let is_ordered = has_order || may_be_ordered(intake, stated, &orders)?;
    // Goods that we had before the file's shipment departed are hardly the same.
    let came_before =
        stated.departed.is_some() && delivered.is_some_and(|time| time.millis() + TOLERANCE_MILLIS < sent);
    let document = stated
        .compare_field(&plan, "bill_of_lading")
        .or_else(|| stated.compare_field(&plan, "tracking"));
    let container = stated.compare_field(&plan, "container");
    let holds_all = beyond(&stated.goods, &goods).is_empty();
    let is_near = deviation.is_none_or(|percent| percent <= NEAR_TOLERANCE);
    let lots_fit = has_file || !stated.lacks_lots_of(ours, &received);
    // The lot numbers must not contradict, and the quantities be near. A larger receipt fits too if the file far
    // exceeds what the order still awaits, since its goods must then be booked already.
    let goods_fit = lots_fit && (is_near || (has_order && holds_all && stated.exceeds_orders(&pending)?));
    // A forwarder's file has no goods, and a supplier's first file has articles that are not tied to ours yet.
    let is_unclear = stated.goods.is_empty() || intake.report.products.iter().any(|one| one.known_as.is_none());
    let has_same_document = document == Some(Agreement::Same);
    let has_other_document = document == Some(Agreement::Different);
    let has_same_container = container == Some(Agreement::Same);
    let has_other_container = container == Some(Agreement::Different);
    // Transport documents weigh most, then the container, and then orders, goods and dates.
    let likeness = if has_same_document && !has_other_container {
        Likeness::Certain
    } else if has_other_document || has_other_container || (has_file && !is_near && !holds_all) {
        Likeness::Unlikely
    } else if !came_before && (has_same_container || (is_ordered && goods_fit)) {
        Likeness::Likely
    } else if (is_ordered && goods_fit) || (!came_before && (is_ordered || is_unclear || orders.is_empty())) {
        Likeness::Possible
    } else {
        Likeness::Unlikely
    };
    let shown = EnteredShipment {
        shipment: ours.clone(),
        number: number_of(ours),
        orders: orders.into_iter().map(number_of).collect(),
        delivered: delivered.map(|time| day_of(time).to_string()),
        goods: goods
            .iter()
            .map(|(product, sum)| (number_of(product), sum.clone()))
            .collect(),
    };
    Ok(Some(Candidate {
        likeness,
        has_order,
        deviation,
        may_be_part: likeness != Likeness::Unlikely && is_ordered && lots_fit && !came_before && !goods.is_empty(),
        goods,
        has_file,
        shown,
    }))
}

/// The likeliest first.
fn candidates(intake: &Intake<'_>, stated: &Stated<'_>, known_consignor: Option<&Subject>) -> Result<Vec<Candidate>> {
    let consignor = match (&intake.file.advice.head.sides, known_consignor) {
        (Some([Side::Sender, Side::Recipient]), _) => intake.sender.clone(),
        (Some([_, Side::Recipient]), Some(known)) => {
            names::survivor(intake.plan.after(), &PartyRef::Partner(known.clone()))?
        }
        _ => return Ok(Vec::new()),
    };
    let mut found = Vec::new();
    for ours in UNADVISED.subjects(intake.plan.before(), &names::id_of(&consignor))? {
        let link = intake.stored_link(&ours)?;
        // A shipment that has a file can take another only for its surplus.
        if (link.theirs.is_none() || (!link.late.surplus.is_empty() && !stated.goods.is_empty()))
            && let Some(State::Shipment(state)) = intake.plan.after().pending().state(&ours)?.as_deref()
        {
            found.extend(compare(intake, stated, &ours, state, link)?);
        }
    }
    found.sort_by_cached_key(|candidate| {
        let age = (candidate.shown.delivered.clone(), candidate.shown.number.clone());
        let deviation = candidate.deviation.unwrap_or(AWAITED_DEVIATION);
        (candidate.likeness, Reverse(candidate.has_order), deviation, age)
    });
    Ok(found)
}

/// Several receipts that add up to the file, if the likeliest alone does not.
fn find_parts<'a>(stated: &Stated<'_>, candidates: &'a [Candidate]) -> Option<Vec<&'a Candidate>> {
    let (best, others) = candidates.split_first().filter(|(best, _)| best.may_be_part)?;
    let mut parts = vec![best];
    let mut goods = best.goods.clone();
    let mut gap = deviation(&stated.goods, &goods)?;
    for other in others.iter().filter(|other| other.may_be_part) {
        let joined = [goods.as_slice(), other.goods.as_slice()].concat();
        let joined_gap = deviation(&stated.goods, &joined)?;
        if joined_gap < gap && !(other.has_file && parts.iter().any(|one| one.has_file)) {
            parts.push(other);
            goods = joined;
            gap = joined_gap;
        }
    }
    (parts.len() > 1 && gap <= PARTS_TOLERANCE).then_some(parts)
}

/// The best candidates, with a warning unless they are beyond doubt.
fn propose<'a>(intake: &mut Intake<'_>, stated: &Stated<'_>, candidates: &'a [Candidate]) -> Vec<&'a Candidate> {
    if let Some(parts) = find_parts(stated, candidates) {
        let numbers = Vec::from_iter(parts.iter().map(|one| one.shown.number.as_str())).join(" + ");
        intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileMatched.with("number", numbers));
        return parts;
    }
    let Some(best) = candidates.first() else {
        return Vec::new();
    };
    let is_alone = candidates.get(1).is_none_or(|next| next.likeness != best.likeness);
    let warning = match best.likeness {
        Likeness::Certain if is_alone => None,
        // The only shipment that is still awaited for the same order: no receipt can be mismatched.
        Likeness::Likely if is_alone && best.has_order && best.deviation.is_none() => None,
        Likeness::Certain | Likeness::Likely => Some(ErrorCode::PartnerFileMatched),
        Likeness::Possible => Some(ErrorCode::PartnerFileMayBeEntered),
        Likeness::Unlikely => None,
    };
    let warning = warning.map(|code| code.with("number", &best.shown.number));
    intake.report.warnings.extend(warning);
    match best.likeness {
        Likeness::Certain | Likeness::Likely => vec![best],
        Likeness::Possible | Likeness::Unlikely => Vec::new(),
    }
}

/// The candidates that a person has named. Of several, each must be received, and only one may have a file.
fn choose<'a>(candidates: &'a [Candidate], choice: &str) -> Result<Vec<&'a Candidate>> {
    let find = |named: &str| {
        candidates
            .iter()
            .find(|one| one.shown.shipment.as_str() == named || one.shown.number == named)
    };
    if let Some(only) = find(choice) {
        return Ok(vec![only]);
    }
    let mut chosen: Vec<&Candidate> = Vec::new();
    for named in choice.split(',').map(str::trim) {
        let refusal = |name: &str| ErrorCode::PartnerFileNoShipment.at("shipment").with("value", name);
        let part = find(named).ok_or_else(|| refusal(named))?;
        let clashes = chosen
            .iter()
            .any(|one| one.shown.shipment == part.shown.shipment || (one.has_file && part.has_file));
        if part.goods.is_empty() || clashes {
            return Err(refusal(&part.shown.number));
        }
        chosen.push(part);
    }
    Ok(chosen)
}

/// Our shipments that a person has chosen for the sender's, or else the likely ones. The first is to have the link.
pub(super) fn find(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    known_consignor: Option<&Subject>,
    choice: Option<&str>,
) -> Result<Vec<Subject>> {
    let stated = Stated::read(intake, shipment)?;
    let candidates = candidates(intake, &stated, known_consignor)?;
    let mut chosen = match choice {
        None => propose(intake, &stated, &candidates),
        Some(NEW) => Vec::new(),
        Some(named) => choose(&candidates, named)?,
    };
    chosen.order_by_key(|one| !one.has_file);
    let chosen = Vec::from_iter(chosen.into_iter().map(|one| one.shown.shipment.clone()));
    if !candidates.is_empty() {
        intake.report.shipment = Some(ShipmentMatch {
            chosen: chosen.first().cloned(),
            parts: (chosen.len() > 1).then(|| chosen.iter().skip(1).cloned().collect()),
            candidates: candidates.into_iter().map(|one| one.shown).collect(),
        });
    }
    Ok(chosen)
}
