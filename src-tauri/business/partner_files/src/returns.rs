//! Recognises our own goods among a file's lots, and books them as the customer's return. Otherwise they would enter
//! our stock as a purchase. A lot that may be ours is a [`Claim`]: the file names our lot, or has a lot number that we
//! have shipped to the sender. A person decides the doubtful ones. A *typed* return was entered by hand before the file
//! came, and its quantities stand.

use super::advice::{Lot, Shipment, Side};
use super::intake::{Intake, entry};
use super::late_shipments::{NEW, TOLERANCE_MILLIS};
use super::links::{Link, Links};
use super::types::{
    EnteredShipment, EntryKind, PartnerFileChoices, PartnerFileEntry, PartnerFileOutcome as Outcome, ShipmentMatch,
};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::DateTime;
use goods::supply_chain::links::product_of;
use goods::supply_chain::lot_identity::{LotIndex, carton_number, is_supplied_by};
use goods::supply_chain::products::articles::units_fit;
use goods::supply_chain::stocks::lot_state;
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use systems::logistics::records::Content;
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use trade::purchases::expected::is_received;
use trade::returns::advised;
use trade::returns::from_customer::{add_goods, returned_in, returns_of, total, with_customer};
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::names::number_of;

/// A lot of a partner that may be our own goods.
pub(super) struct Claim {
    pub theirs: Subject,
    pub number: String,
    pub quantity: Quantity,
    /// Our lots that it may be: the deliveries of one product under that number.
    pub ours: Vec<Subject>,
    /// Its file has our lot's id, and not only its number.
    pub is_named: bool,
    /// Our shipment in which it went there, if its file says.
    pub delivery: Option<Subject>,
}

/// Our lots that went to a customer under a lot number. If several products have that number, `product` is preferred.
pub(super) fn sold_under(
    workspace: &Workspace,
    customer: &PartyRef,
    number: &str,
    product: Option<&Subject>,
    quantity: &Quantity,
) -> Result<Vec<Subject>> {
    let mut by_product = BTreeMap::<Option<Subject>, Vec<Subject>>::new();
    for lot in LotIndex::open(&workspace.without_plan())?.sold_under(number, customer)? {
        if units_fit(lot_state(workspace, &lot)?.unit, quantity.unit) {
            by_product.entry(product_of(workspace, &lot)?).or_default().push(lot);
        }
    }
    let meant = by_product.remove(&product.cloned());
    Ok(meant.or_else(|| by_product.into_values().next()).unwrap_or_default())
}

impl Claim {
    fn read(intake: &Intake<'_>, lot: &Lot) -> Result<Option<Self>> {
        let pending = intake.plan.after().pending();
        let mut ours = Vec::new();
        if let Some(named) = &lot.yours
            && let Some(State::Lot(state)) = pending.state(named)?.as_deref()
            && !state.void
            && units_fit(state.unit, lot.quantity.unit)
            && !is_supplied_by(&pending, named, &intake.sender)?
        {
            ours.push(named.clone());
        }
        let is_named = !ours.is_empty();
        let number = lot.carton_number();
        if !is_named {
            let product = intake.products.get(&lot.product);
            ours = sold_under(intake.plan.after(), &intake.sender, &number, product, &lot.quantity)?;
        }
        Ok((!ours.is_empty()).then(|| Self {
            theirs: lot.id.clone(),
            number,
            quantity: lot.quantity.clone(),
            ours,
            is_named,
            delivery: lot.your_shipment.clone(),
        }))
    }

    /// Takes the claimed quantity out of `held`, the goods that the customer holds, starting with the named delivery.
    pub fn take_from(&self, held: &mut [Content]) -> Vec<Content> {
        let mut sources = Vec::from_iter(held.iter_mut().filter(|one| self.ours.contains(&one.subject)));
        sources.order_by_key(|one| one.received_in != self.delivery);
        let mut taken = Vec::new();
        for source in sources {
            let unit = source.quantity.unit;
            let left = source.quantity.millionths_in(unit);
            let amount = left.min(self.quantity.millionths_in(unit) - total(&taken, unit));
            if amount > 0 {
                source.quantity = Quantity::from_millionths(left - amount, unit);
                taken.push(Content {
                    quantity: Quantity::from_millionths(amount, unit),
                    ..source.clone()
                });
            }
        }
        taken
    }

    /// The claimed quantity that `taken` does not cover.
    pub fn excess(&self, taken: &[Content]) -> Quantity {
        let unit = self.quantity.unit;
        Quantity::from_millionths(self.quantity.millionths_in(unit) - total(taken, unit), unit)
    }
}

fn lots_of(claims: &[Claim]) -> BTreeSet<&Subject> {
    claims.iter().flat_map(|claim| &claim.ours).collect()
}

/// What a customer holds of the claimed lots, by delivery.
pub(super) fn held_of(workspace: &Workspace, customer: &PartyRef, claims: &[Claim]) -> Result<Vec<Content>> {
    let mut held = Vec::new();
    for lot in lots_of(claims) {
        held.extend(with_customer(workspace, customer, lot)?);
    }
    Ok(held)
}

/// Whether the goods have exactly the claimed lots and quantities.
pub(super) fn is_claimed(goods: &[Content], claims: &[Claim]) -> bool {
    let is_equal = |claim: &Claim| {
        let unit = claim.quantity.unit;
        let alike = claims.iter().filter(|other| other.ours == claim.ours);
        let stated = alike.fold(0_i64, |sum, other| {
            sum.saturating_add(other.quantity.millionths_in(unit))
        });
        stated == total(goods.iter().filter(|one| claim.ours.contains(&one.subject)), unit)
    };
    let lots = lots_of(claims);
    claims.iter().all(is_equal) && goods.iter().all(|one| lots.contains(&one.subject))
}

/// A return that a person has entered, and that is in no file.
pub(super) struct TypedReturn {
    pub shipment: Subject,
    pub goods: Vec<Content>,
    pub last_event: Option<Time>,
}

/// The returns entered by hand that contain any of the claimed lots, newest first.
pub(super) fn typed_returns(workspace: &Workspace, customer: &PartyRef, claims: &[Claim]) -> Result<Vec<TypedReturn>> {
    let mut found = Vec::new();
    for shipment in returns_of(workspace, customer, lots_of(claims))? {
        let links = Links::read(workspace, &shipment)?;
        if links.part_of.is_none()
            && links.by.values().all(|link| link.returned.is_empty())
            && advised::is_typed(workspace, &shipment)?
            && let Some(State::Shipment(state)) = workspace.pending().state(&shipment)?.as_deref()
        {
            found.push(TypedReturn {
                goods: returned_in(workspace, &shipment)?,
                last_event: state.last,
                shipment,
            });
        }
    }
    found.order_by_key(|one| std::cmp::Reverse(one.last_event));
    Ok(found)
}

fn by_article(workspace: &Workspace, goods: &Content) -> Result<(String, Quantity)> {
    let article = product_of(workspace, &goods.subject)?.as_ref().map(number_of);
    Ok((article.unwrap_or_default(), goods.quantity.clone()))
}

/// When the goods left the sender: its first status, or else the time of its file.
fn left_at(intake: &Intake<'_>, shipment: &Shipment) -> EventTime {
    let as_of = intake.file.as_of.min(intake.plan.after().clock.now());
    let events = shipment.events.iter().filter(|event| !event.kind.is_forecast());
    let first = events
        .filter_map(|event| DateTime::parse_from_rfc3339(&event.time).ok())
        .min();
    let earlier = first.map_or(0, |time| time.timestamp_millis().saturating_sub(as_of.millis()));
    EventTime {
        time: as_of.plus_millis(earlier.min(0)),
        zone: first.map_or_else(|| "+00:00".to_owned(), |time| time.offset().to_string()),
    }
}

/// The typed returns that the file is about: those that a person has chosen, or else recent ones with its quantities.
/// `None` if there is none to choose from.
fn match_typed(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    claims: &[Claim],
    choice: Option<&str>,
) -> Result<Option<Vec<Subject>>> {
    let earliest = left_at(intake, shipment).time.plus_millis(-TOLERANCE_MILLIS);
    let is_recent = |one: &TypedReturn| one.last_event >= Some(earliest);
    let mut all = typed_returns(intake.plan.after(), &intake.sender, claims)?;
    all.retain(|one| is_recent(one) || is_claimed(&one.goods, claims));
    let Some(newest) = all.first() else { return Ok(None) };
    let mut chosen = Vec::new();
    for named in choice
        .iter()
        .filter(|choice| **choice != NEW)
        .flat_map(|list| list.split(','))
    {
        let is_named = |one: &&TypedReturn| [one.shipment.as_str(), &number_of(&one.shipment)].contains(&named.trim());
        let unknown = || ErrorCode::PartnerFileNoShipment.at("shipment").with("value", named);
        chosen.push(all.iter().find(is_named).ok_or_else(unknown)?);
    }
    if choice.is_none() {
        let recent = Vec::from_iter(all.iter().filter(|one| is_recent(one)));
        // The goods of several orders are typed on each of them.
        let together = Vec::from_iter(recent.iter().flat_map(|one| one.goods.clone()));
        chosen.extend(recent.iter().copied().find(|one| is_claimed(&one.goods, claims)));
        if is_claimed(&together, claims) {
            chosen = recent;
        }
        let warning = match chosen.first() {
            Some(first) => ErrorCode::PartnerFileMatched.with("number", number_of(&first.shipment)),
            None => ErrorCode::PartnerFileMayBeEntered.with("number", number_of(&newest.shipment)),
        };
        intake.report.warnings.push(warning);
    }
    let mut candidates = Vec::new();
    for one in &all {
        let goods = one.goods.iter().map(|goods| by_article(intake.plan.after(), goods));
        candidates.push(EnteredShipment {
            shipment: one.shipment.clone(),
            number: number_of(&one.shipment),
            orders: Vec::new(),
            delivered: one.last_event.map(|time| day_of(time).to_string()),
            goods: goods.collect::<Result<_>>()?,
        });
    }
    let mut subjects = chosen.iter().map(|one| one.shipment.clone());
    intake.report.shipment = Some(ShipmentMatch {
        chosen: subjects.next(),
        parts: Some(Vec::from_iter(subjects)).filter(|parts| !parts.is_empty()),
        candidates,
    });
    Ok(Some(chosen.into_iter().map(|one| one.shipment.clone()).collect()))
}

/// Whether a person has counted the return that a link is about, so that its quantities stand.
pub(super) fn is_counted(workspace: &Workspace, ours: &Subject, link: &Link) -> Result<bool> {
    Ok(!link.returned.is_empty() && (!link.parts.is_empty() || advised::is_typed(workspace, ours)?))
}

/// The part of a file that is a return.
#[derive(Default)]
pub(super) struct Returned {
    /// The typed returns that the file is about; `None` if there was none to choose from.
    pub typed: Option<Vec<Subject>>,
    pub is_counted: bool,
    /// A person has said that the doubtful lots are bought.
    is_purchase: bool,
    claims: Vec<Claim>,
    /// Like [`Link::returned`].
    quantities: BTreeMap<Subject, Quantity>,
    goods: Vec<Content>,
}

/// The lots of a file that may be ours, except those that its earlier versions have entered as bought.
fn claims(intake: &Intake<'_>, link: &Link) -> Result<Vec<Claim>> {
    let advice = &intake.file.advice;
    let mut found = Vec::new();
    if advice.head.sides != Some([Side::Sender, Side::Recipient]) {
        return Ok(found);
    }
    intake.plan.after().node.wait_for_views();
    for lot in &advice.lots {
        let is_bought = link.lots.contains(&lot.id) || link.late.lots.contains(&lot.id);
        if !is_bought || link.returned.contains_key(&lot.id) {
            found.extend(Claim::read(intake, lot)?);
        }
    }
    Ok(found)
}

/// Takes our own goods out of the lots that the file sells to us. `known` is our shipment of its earlier versions.
pub(super) fn divide(
    intake: &mut Intake<'_>,
    shipment: &Shipment,
    known: Option<(&Subject, &Link)>,
    choices: &PartnerFileChoices,
) -> Result<Returned> {
    let unlinked = Link::default();
    let link = known.map_or(&unlinked, |(_, link)| link);
    let claims = claims(intake, link)?;
    let mut returned = Returned::default();
    let mut held = held_of(intake.plan.after(), &intake.sender, &claims)?;
    if let Some((ours, link)) = known {
        returned.is_counted = is_counted(intake.plan.after(), ours, link)?;
        // What an earlier version has booked as returned is available to this version again.
        if !link.returned.is_empty() {
            for booked in returned_in(intake.plan.after(), ours)? {
                add_goods(&mut held, booked);
            }
        }
    } else if claims
        .iter()
        .any(|claim| claim.is_named || choices.returned != Some(false))
    {
        returned.typed = match_typed(intake, shipment, &claims, choices.shipment.as_deref())?;
        returned.is_counted = returned.typed.as_ref().is_some_and(|typed| !typed.is_empty());
    }
    let mut unanswered: Vec<String> = Vec::new();
    for claim in claims {
        let taken = claim.take_from(&mut held);
        let mut excess = claim.excess(&taken);
        if returned.is_counted {
            excess.value = 0;
        }
        let was_returned = link.returned.contains_key(&claim.theirs);
        // A lot number alone may be a coincidence. More than we have shipped is doubtful too, unless an earlier version
        // has already entered the excess as bought.
        let is_likely = claim.is_named || was_returned || returned.is_counted;
        let is_certain = is_likely && (excess.value == 0 || link.lots.contains(&claim.theirs));
        if !is_certain {
            intake.report.may_be_returned.push(claim.number.clone());
            if choices.returned.is_none() {
                unanswered.push(claim.number.clone());
            }
            returned.is_purchase = choices.returned == Some(false);
        }
        if is_certain || choices.returned.unwrap_or(is_likely) {
            returned.accept(intake, claim, taken, &excess);
        }
    }
    if !unanswered.is_empty() {
        let question = ErrorCode::PartnerFileMayBeReturned.at("returned");
        intake
            .report
            .warnings
            .push(question.with("number", unanswered.join(", ")));
    }
    Ok(returned)
}

impl Returned {
    /// Books a claim as a return. Only the quantity beyond what we have shipped to the sender stays a purchase.
    fn accept(&mut self, intake: &mut Intake<'_>, claim: Claim, taken: Vec<Content>, excess: &Quantity) {
        let unit = excess.unit;
        if excess.value > 0 {
            for lot in intake.bought.iter_mut().filter(|lot| lot.id == claim.theirs) {
                lot.quantity = excess.clone();
            }
            let warning = ErrorCode::PartnerFileReturnExceeds.with("number", &claim.number);
            intake.report.warnings.push(warning.with("value", excess));
        } else {
            intake.bought.retain(|lot| lot.id != claim.theirs);
        }
        let amount = claim.quantity.millionths_in(unit) - excess.millionths_in(unit);
        self.quantities
            .insert(claim.theirs.clone(), Quantity::from_millionths(amount, unit));
        for goods in taken {
            add_goods(&mut self.goods, goods);
        }
        self.claims.push(claim);
    }

    /// The partner to which the goods were delivered. The rules want it as their consignor, even after a merge.
    pub fn customer(&self, workspace: &Workspace) -> Result<Option<PartyRef>> {
        let Some(delivery) = self.goods.first().and_then(|goods| goods.received_in.as_ref()) else {
            return Ok(None);
        };
        let state = workspace.pending().state(delivery)?;
        Ok(state.and_then(|state| Some(state.shipment()?.consignee.clone())))
    }

    /// Packs the goods into our shipment, if the sender has changed them and nobody here has counted them.
    pub fn book(self, intake: &mut Intake<'_>, shipment: &Shipment, ours: &Subject, link: &mut Link) -> Result<()> {
        link.is_purchase |= self.is_purchase;
        let before = std::mem::replace(&mut link.returned, self.quantities.clone());
        if shipment.cancelled || (before.is_empty() && link.returned.is_empty()) {
            return Ok(());
        }
        let mut outcome = Outcome::Same;
        if before != link.returned && !self.is_counted && !is_received(intake.plan.after(), ours)? {
            let at = left_at(intake, shipment);
            for delivery in advised::book(intake.plan, ours, &self.goods, at)? {
                let warning = ErrorCode::PartnerFileReturnDelivered.with("number", number_of(&delivery));
                intake.report.warnings.push(warning);
            }
            outcome = if before.is_empty() {
                Outcome::New
            } else {
                Outcome::Changed
            };
        }
        let mut booked = Vec::new();
        for part in std::iter::once(ours).chain(&link.parts) {
            for mut goods in returned_in(intake.plan.after(), part)? {
                goods.received_in = None;
                add_goods(&mut booked, goods);
            }
        }
        let differs = self.is_counted && !is_claimed(&booked, &self.claims);
        for goods in booked {
            let stated = self
                .claims
                .iter()
                .filter(|claim| differs && claim.ours.contains(&goods.subject));
            intake.report.entries.push(PartnerFileEntry {
                number: carton_number(&intake.plan.after().pending(), &goods.subject)?,
                goods: vec![by_article(intake.plan.after(), &goods)?],
                advised: stated
                    .map(|claim| (claim.number.clone(), claim.quantity.clone()))
                    .collect(),
                ..entry(EntryKind::Return, &goods.subject, outcome)
            });
        }
        Ok(())
    }
}
