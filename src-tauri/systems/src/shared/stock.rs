//! What a consignee has taken from a delivered shipment, to process or to pack again (protocol section 19).
//!
//! The supplier reads its lot and the carriers read the shipment, with all their records. On a shared ledger a record
//! that uses received goods therefore only reads those two, and writes `stock:CONSIGNEE:…` instead. A shipment
//! that was packed with reservations has more goods than a state can list, so each of them gets a stock of its own, on
//! any ledger.

use super::context::{Access, AccessSet, BlockContext, Context, RecordMeta, Result, require, type_of};
use super::record_body::own_subject;
use super::reservation::rules::reservation_state;
use super::reservation::{ReservedSource, is_reservation};
use super::subject_state::SubjectState;
use crate::logistics::records::Package;
use crate::supply_chain::records::LotUse;
use crate::{Alliance, Payload, RuleSet, State};
use ledger::{Party, Profile, Record, Subject};
use serde::{Deserialize, Serialize};

/// The amounts taken from one shipment: `stock:…`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StockState {
    /// Always empty.
    pub links: Vec<Subject>,
    /// Each lot or item with the millionths of its unit, sorted; at most the shipment's contents.
    pub taken: Vec<(Subject, i64)>,
}

/// An amount of a lot or item that a record takes.
pub struct Use<'a> {
    /// The lot or item.
    pub goods: &'a Subject,
    /// Millionths of the unit; negative if the record gives them back.
    pub amount: i64,
    /// The delivered shipment that it is taken from; none for the stock of its owner.
    pub received_in: Option<&'a Subject>,
    /// Whether the record lists `received_in` as a shipment that was packed with reservations.
    pub(crate) has_source: bool,
}

/// What packages and inputs take.
pub(crate) fn uses_of<'a>(packages: &'a [Package], inputs: &'a [LotUse]) -> Vec<Use<'a>> {
    let mut found = Vec::new();
    for package in packages {
        found.extend(package.contents.iter().map(|content| Use {
            goods: &content.subject,
            amount: package.total_of(content).millionths().unwrap_or_default(),
            received_in: content.received_in.as_ref(),
            has_source: false,
        }));
    }
    found.extend(inputs.iter().map(|input| Use {
        goods: &input.lot,
        amount: input.quantity.millionths().unwrap_or_default(),
        received_in: input.received_in.as_ref(),
        has_source: false,
    }));
    found
}

/// What a record takes or gives back.
#[must_use]
pub fn uses(payload: &Payload) -> Vec<Use<'_>> {
    match payload {
        Payload::StockAdjusted(record) => vec![record.as_use()],
        Payload::Processed(record) => uses_of(&[], &record.inputs),
        Payload::Packed(record) => uses_of(&record.packages, &[]),
        Payload::PackingReserved(record) | Payload::InputsReserved(record) => record.uses(),
        Payload::PackingReleased(release) | Payload::InputsReleased(release) => {
            let mut uses = release.0.uses();
            uses.iter_mut().for_each(|one| one.amount = -one.amount);
            uses
        }
        Payload::LogisticsVoided(void) | Payload::SupplyChainVoided(void) => {
            let mut given_back = uses(&void.original);
            let overflow = void.overflow();
            given_back
                .retain(|used| (overflow == Some(used.goods) && used.received_in.is_none()) == void.rest.is_some());
            given_back.iter_mut().for_each(|used| used.amount = -used.amount);
            given_back
        }
        _ => Vec::new(),
    }
}

fn mark_of(subject: &Subject) -> String {
    subject.index_key().to_string().chars().take(32).collect()
}

pub(crate) fn stock_subject(consignee: &Party, shipment: &Subject) -> Result<Subject> {
    own_subject("stock", consignee, &mark_of(shipment))
}

/// The stock of one lot or item from a shipment that was packed with reservations.
///
/// # Errors
/// None in practice: a key and two marks fit in a subject.
pub fn goods_stock_subject(consignee: &Party, shipment: &Subject, goods: &Subject) -> Result<Subject> {
    own_subject("stock", consignee, &format!("{}.{}", mark_of(shipment), mark_of(goods)))
}

/// The stock in which a consignee's uses of these goods are counted. `has_source`: the shipment has reservations.
///
/// # Errors
/// None in practice: a key and two marks fit in a subject.
pub fn counting_stock(consignee: &Party, shipment: &Subject, goods: &Subject, has_source: bool) -> Result<Subject> {
    if has_source {
        goods_stock_subject(consignee, shipment, goods)
    } else {
        stock_subject(consignee, shipment)
    }
}

/// Whether records take received goods from stock: from rule set 2 on, where membership is enforced.
/// `has_validators_subject`: `alliance:validators` exists.
#[must_use]
pub fn is_in_force(alliance: &Alliance, has_validators_subject: bool) -> bool {
    alliance.rules >= RuleSet::Two && (alliance.profile == Profile::Alliance || has_validators_subject)
}

/// Whether a record writes the stock of a whole shipment.
#[must_use]
pub fn is_written_by(record: &Record) -> bool {
    let mut stocks = record.subjects().iter().filter(|subject| type_of(subject) == "stock");
    stocks.any(|stock| !stock.as_str().contains('.'))
}

/// Turns the writes to received goods and their shipments into reads, and writes the author's stocks instead.
///
/// # Errors
/// `shared.subjects-many`.
pub fn take_from_stock(mut access: AccessSet, author: &Party, payload: &Payload) -> Result<AccessSet> {
    let uses = uses(payload);
    for one in uses.iter().filter(|one| !one.has_source) {
        let Some(shipment) = one.received_in else { continue };
        let is_own_too = uses
            .iter()
            .any(|other| other.goods == one.goods && other.received_in.is_none());
        access.writes.retain(|write| {
            let is_diverted = write.subject == *shipment || (write.subject == *one.goods && !is_own_too);
            write.access != Access::Commuting || !is_diverted
        });
        access.reads(one.goods);
        access.reads(shipment);
        access.upserts(stock_subject(author, shipment)?);
    }
    access.normalise()
}

/// Whether the ledger is shared, so that received goods are counted in stocks.
pub(crate) fn applies(ctx: &Context<'_>) -> bool {
    is_in_force(ctx.alliance, ctx.state(&Subject::validators()).is_some())
}

/// Requires the one form that is in force, or goods could be taken once in each. A void has the form of its original.
pub(crate) fn check(record: &Record, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let takes = uses(payload)
        .iter()
        .any(|one| one.received_in.is_some() && !one.has_source);
    let form = match payload.void() {
        Some(void) => ctx.require_record(&void.record, "record")?.map(is_written_by),
        None => Some(applies(ctx)),
    };
    require(
        !takes || form.is_none_or(|form| is_written_by(record) == form),
        "shared.subjects-differ",
        "subjects",
    )
}

/// Whether the author's stock of a whole shipment shows that it has taken goods.
pub(crate) fn has_taken(author: &Party, shipment: &Subject, ctx: &Context<'_>) -> Result<bool> {
    let state = ctx.state(&stock_subject(author, shipment)?);
    Ok(matches!(state, Some(State::Stock(stock)) if stock.taken.iter().any(|(_, amount)| *amount > 0)))
}

/// Whether an item's state names the last shipment that it was packed in, even after its first delivery.
pub(crate) fn items_name_last_shipment(ctx: &Context<'_>) -> bool {
    !applies(ctx)
}

/// How much of a lot or item is left to the author of what a shipment delivered.
///
/// # Errors
/// `shared.reservation` unless `sources` has the shipment exactly if it was packed with reservations: goods must not be
/// taken once from each kind of stock.
pub(crate) fn left(
    author: &Party,
    shipment: &Subject,
    goods: &Subject,
    sources: &[ReservedSource],
    ctx: &Context<'_>,
) -> Result<i64> {
    let state = ctx.require_state(shipment, "received_in")?;
    let source = sources.iter().find(|source| source.shipment == *shipment);
    let has_reservations = state.links().iter().any(is_reservation);
    require(
        source.is_some() == has_reservations,
        "shared.reservation",
        "received_in",
    )?;
    let mut held = state.amount_held(goods).unwrap_or_default();
    for subject in source.into_iter().flat_map(|source| &source.reservations) {
        let reservation = reservation_state(subject, ctx)?;
        let is_in_it = reservation.closed.is_some() && reservation.targets.first() == Some(shipment);
        require(is_in_it, "shared.reservation", "received_in")?;
        held = held.saturating_add(reservation.amount_held(goods).unwrap_or_default());
    }
    let Some(State::Stock(stock)) = ctx.state(&counting_stock(author, shipment, goods, has_reservations)?) else {
        return Ok(held);
    };
    let found = stock.taken.iter().find(|(known, _)| known == goods);
    Ok(held.saturating_sub(found.map_or(0, |(_, amount)| *amount)))
}

/// How much of a lot is left to the consignee of a shipment, and the reservations that hold it if the shipment has any.
/// `None` if a state is missing.
#[must_use]
pub fn received(
    consignee: &Party,
    shipment: &Subject,
    lot: &Subject,
    lookup: &super::context::Lookup<'_>,
) -> Option<(i64, Option<Vec<Subject>>)> {
    let state = lookup(shipment)?;
    let expanded = super::reservation::expand(&state, |part| lookup(part).map(Some).ok_or(()));
    let mut holders = expanded.ok()?.reservations;
    let has_reservations = !holders.is_empty();
    holders.retain(|_, holder| holder.amount_held(lot).is_some());
    let amounts = holders
        .values()
        .chain([&state])
        .filter_map(|holder| holder.amount_held(lot));
    let mut left = amounts.reduce(i64::saturating_add)?;
    let counting = lookup(&counting_stock(consignee, shipment, lot, has_reservations).ok()?);
    if let Some(State::Stock(stock)) = counting.as_deref() {
        left -= stock
            .taken
            .iter()
            .find(|(known, _)| known == lot)
            .map_or(0, |(_, amount)| *amount);
    }
    Some((left, has_reservations.then(|| holders.into_keys().collect())))
}

impl SubjectState for StockState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        (type_of(subject) == "stock").then(|| Self::default().apply(subject, meta, payload, at))
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        // The shipment may now be packed with other goods, and the list has room for one load.
        if matches!(
            payload.voided(),
            Some(Payload::Delivered(_) | Payload::ShipmentReceived(_))
        ) {
            next.taken.retain(|(_, amount)| *amount != 0);
        }
        for one in uses(payload) {
            let goods = one.goods;
            let amount = one.amount;
            let stock = |shipment: &Subject| counting_stock(meta.party, shipment, goods, one.has_source).ok();
            if one.received_in.and_then(stock).as_ref() != Some(subject) {
                continue;
            }
            match next.taken.binary_search_by(|(known, _)| known.cmp(goods)) {
                Ok(at) => next.taken[at].1 = next.taken[at].1.saturating_add(amount),
                Err(at) => next.taken.insert(at, (goods.clone(), amount)),
            }
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

#[cfg(test)]
mod tests {
    use super::take_from_stock;
    use crate::testing::{Scenario, World, amount, day, party, place, run_scenario_in, trade};
    use crate::{BlockContext, Entry, RuleSet, apply};
    use ledger::Profile;
    use serde_json::json;
    use std::sync::Arc;

    /// B packs received covers in one form or the other; returns the violated rule, and applies a valid record's stock.
    fn repack(world: &mut World, count: i64, from_stock: bool) -> Result<(), &'static str> {
        let content =
            json!({"subject": "lot:@M:COVERS", "quantity": amount(count, "H87"), "received_in": trade::SHIPMENT});
        let packages = json!([{"mark": "1", "kind": "CT", "contents": [content]}]);
        let body = json!({"shipment": "shipment:@B:S2", "packages": packages, "place": place("DEDUI"), "at": day(25)});
        let payload = world.payload("logistics.packed", &body).unwrap();
        let mut access = world.access_set(&payload, &party("B")).unwrap();
        if from_stock {
            access = take_from_stock(access, &party("B"), &payload).unwrap();
            assert!(
                access
                    .subjects()
                    .iter()
                    .all(|written| written.owner() == Some(party("B")))
            );
        }
        let record = world.sign("B", &payload, &access);
        world
            .validate(&record, &payload, &access)
            .map_err(|violation| violation.rule)?;
        let at = BlockContext {
            height: 0,
            time: world.time(),
            alliance: &world.alliance,
        };
        for stock in record
            .subjects()
            .iter()
            .filter(|subject| subject.as_str().starts_with("stock:"))
        {
            let before = world.entries.get(stock).map(|entry| &*entry.state);
            let state = Arc::new(apply(before, stock, &record, &payload, &at));
            world.entries.insert(
                stock.clone(),
                Entry {
                    state,
                    count: 1,
                    turn: 0,
                    changed: 0,
                },
            );
        }
        Ok(())
    }

    #[test]
    fn shared_ledger_counts_received_goods_in_stock_from_set_2_on() {
        let steps = [
            trade::packed_steps(),
            trade::transport_steps(18),
            trade::delivery_steps(18),
        ];
        let steps = steps.into_iter().flatten().collect();
        let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("a delivery", steps));
        let plan = json!({"number": "S2", "consignor": {"party": "@B"}, "consignee": {"party": "@C"},
            "legs": [{"from": place("DEDUI"), "to": place("PLMAA"), "mode": "rail"}]});
        world.submit("", "B", "logistics.shipment-planned", plan).unwrap();
        let admitted = json!({"party": "@B", "standing": "admitted", "reason": "known"});
        world.submit("", "M", "alliance.member-voted", admitted).unwrap();
        let other_form = Err("shared.subjects-differ");
        for (profile, rules) in [(Profile::Solo, RuleSet::Two), (Profile::Alliance, RuleSet::One)] {
            (world.alliance.profile, world.alliance.rules) = (profile, rules);
            assert_eq!(
                [repack(&mut world, 5, false), repack(&mut world, 5, true)],
                [Ok(()), other_form]
            );
        }
        world.alliance.rules = RuleSet::Two;
        assert_eq!(repack(&mut world, 5, false), other_form);
        let outcomes = [15, 6, 5, 1].map(|count| repack(&mut world, count, true));
        assert_eq!(outcomes, [Ok(()), Err("logistics.left"), Ok(()), Err("logistics.left")]);
    }
}
