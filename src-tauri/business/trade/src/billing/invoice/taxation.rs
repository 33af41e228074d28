//! Gives an EU seller's invoice its VAT treatment: as entered, as it was, as last entered for the customer, or as proposed.
//! Where nothing can be proposed, it is asked for.

use super::basis::Basis;
use super::{Occasion, Request};
use crate::billing::types::BillingDraft;
use crate::billing::vat::case::{Route, is_in_vat_area};
use crate::billing::vat::memory::{Choice, last_choice};
use crate::billing::vat::national::{e_invoice_notice, standard_rate};
use crate::billing::vat::types::{Supply, VatCase, VatDraft, VatTreatment};
use crate::billing::{check_text, day_or_today, vat};
use crate::papers::consignment::letterhead;
use crate::pricing::{Calculation, Vat};
use base::error::{ErrorCode, Result};
use formats::countries::find_in_text;
use formats::gazetteer::{is_same_place, known_country, main_code};
use formats::incoterms::{is_by_sea, names_origin};
use print::letterhead::Letterhead;
use std::collections::BTreeSet;
use systems::shared::goods::{PartyRef, Place};
use systems::shared::money::Bps;
use systems::shared::order_terms::Incoterm;
use workspace::query::{days, names, shipments};
use workspace::reads::if_here;

/// What a treatment does to the rates that the orders give.
#[derive(Clone, Copy)]
pub(super) enum RateChange {
    Keep,
    Remove,
    /// For the orders that have none.
    Fill(Vat),
}

impl RateChange {
    pub(super) fn applied_to(self, vat: Option<Vat>) -> Option<Vat> {
        match self {
            Self::Keep => vat,
            Self::Remove => None,
            Self::Fill(proposed) => vat.or(Some(proposed)),
        }
    }
}

pub(super) struct Taxation {
    pub change: RateChange,
    facts: Facts,
    supply: Supply,
    rate: Option<Bps>,
    is_remembered: bool,
}

/// What the proposal rests on.
struct Facts {
    sides: [PartyRef; 2],
    seller: Letterhead,
    buyer: Letterhead,
    /// None for a service.
    routes: Vec<Route>,
}

#[derive(Clone)]
struct Destination {
    country: String,
    code: Option<String>,
}

impl Destination {
    fn at(place: &Place) -> Option<Self> {
        Some(Self {
            country: known_country(place)?,
            code: main_code(place).map(str::to_owned),
        })
    }
}

impl Facts {
    /// `None` for a seller outside the EU.
    fn read(request: &Request<'_>, orders: &[Basis], buyer: &PartyRef) -> Result<Option<Self>> {
        let us = PartyRef::Party(request.workspace.party());
        let seller = letterhead(request.workspace, &us, None)?;
        if !is_in_vat_area(&seller.country) {
            return Ok(None);
        }
        let mut facts = Self {
            seller,
            buyer: letterhead(request.workspace, &names::survivor(request.workspace, buyer)?, None)?,
            sides: [us, buyer.clone()],
            routes: Vec::new(),
        };
        for basis in orders {
            facts.add_routes(request, basis)?;
        }
        let kept_lines = request.carried_over().map_or(0, |kept| kept.lines.len());
        if let Some(shipment) = request.orderless.as_ref().filter(|_| orders.is_empty()) {
            let legs = &shipment.view.legs;
            let from = legs.first().and_then(|leg| known_country(&leg.from));
            let route = facts.route(from, legs.last().and_then(|leg| Destination::at(&leg.to)));
            facts.routes.push(route);
        } else if orders.is_empty() && request.input.lines.as_ref().map_or(kept_lines, Vec::len) > 0 {
            let route = facts.route(None, None);
            facts.routes.push(route);
        }
        Ok(Some(facts))
    }

    /// Unless more is stated, goods go from the seller to the customer.
    fn route(&self, from: Option<String>, to: Option<Destination>) -> Route {
        Route {
            from: from.or_else(|| Some(self.seller.country.clone())),
            to_code: to.as_ref().and_then(|to| to.code.clone()),
            to: to.map_or_else(|| self.buyer.country.clone(), |to| to.country),
            is_duty_paid: false,
        }
    }

    /// Goods start where their shipment does, or else at the Incoterm's place of handover. They go where their shipment
    /// ends, or else to the delivery address, the Incoterm's destination or the customer.
    fn add_routes(&mut self, request: &Request<'_>, basis: &Basis) -> Result<()> {
        let delivery = basis.book.view.delivery.as_ref();
        let handover = delivery.filter(|terms| names_origin(terms.incoterm));
        let carried = delivery.filter(|_| handover.is_none());
        let named = carried.and_then(|terms| Destination::at(&terms.place));
        let addressed = basis.terms.ship_to.as_ref().and_then(|to| find_in_text(&to.address));
        let agreed = addressed
            .filter(|country| named.as_ref().is_none_or(|named| named.country != *country))
            .map(|country| Destination {
                country: country.to_owned(),
                code: None,
            })
            .or(named);
        // What a customer at home takes out of the EU itself is not our export (Article 146(1)(b)).
        let is_collected_at_home = handover.is_some() && self.buyer.country == self.seller.country;
        let mut all_legs = Vec::new();
        for shipment in &basis.shipments {
            let view = if_here(shipments::shipment_view(&request.pending, shipment))?;
            all_legs.push(view.map(|view| view.legs).unwrap_or_default());
        }
        if all_legs.is_empty() {
            all_legs.push(Vec::new());
        }
        for legs in all_legs {
            // The buyer's carrier takes the goods on from the place of handover.
            let last = legs
                .last()
                .filter(|leg| handover.is_none_or(|terms| !is_same_place(&terms.place, &leg.to)));
            let to = last.and_then(|leg| Destination::at(&leg.to)).or_else(|| agreed.clone());
            let shipped_from = legs.first().and_then(|leg| known_country(&leg.from));
            let from = shipped_from.or_else(|| known_country(&handover?.place));
            let starts_outside = from.as_deref().is_some_and(|from| !is_in_vat_area(from));
            let is_start_stated = from.is_some();
            let to = to.filter(|to| starts_outside || !is_collected_at_home || is_in_vat_area(&to.country));
            let mut route = self.route(from, to);
            route.is_duty_paid = carried.is_some_and(|terms| terms.incoterm == Incoterm::DDP);
            // Goods that a vessel brings to a port of the EU seldom come from the seller.
            if !is_start_stated && carried.is_some_and(|terms| is_by_sea(terms.incoterm)) && is_in_vat_area(&route.to) {
                route.from = None;
            }
            self.routes.push(route);
        }
        Ok(())
    }

    /// The case, with the routes to ask about if it gives no proposal.
    fn case(&self) -> (VatCase, Option<String>) {
        let first = VatCase::of(&self.seller, &self.buyer, self.routes.first());
        let is_same = |route: &Route| VatCase::of(&self.seller, &self.buyer, Some(route)) == first;
        let keys: BTreeSet<String> = self.routes.iter().map(Route::key).collect();
        let routes = Some(Vec::from_iter(keys).join(", "));
        match first {
            _ if !self.routes.iter().all(is_same) => (VatCase::Mixed, routes),
            Some(case) => (case, None),
            None => (VatCase::Abroad, routes),
        }
    }

    /// An invoice that may not add VAT awaits the customer's number, and prints its exemption once that is known.
    fn proposal(&self, case: VatCase, may_add_vat: bool) -> VatTreatment {
        match case {
            VatCase::NoVatNumber if !may_add_vat && self.routes.is_empty() => VatTreatment::ReverseCharge,
            VatCase::NoVatNumber if !may_add_vat => VatTreatment::IntraCommunity,
            case => case.treatment(),
        }
    }
}

/// The highest rate above zero.
fn charged_in(calculation: &Calculation) -> Option<Vat> {
    let highest = calculation.taxes.last().filter(|group| group.rate.0 > 0)?;
    Some(Vat {
        rate: highest.rate,
        included: calculation.vat_included,
    })
}

/// The VAT that the invoice charges before a treatment changes it.
fn charged_vat(request: &Request<'_>, orders: &[Basis]) -> Option<Vat> {
    if let Some(entered) = request.input.vat {
        return Some(entered).filter(|vat| vat.rate.0 > 0);
    }
    if orders.is_empty() {
        return charged_in(&request.carried_over()?.calculation());
    }
    orders
        .iter()
        .find_map(|basis| charged_in(basis.former.as_ref().map_or(&basis.agreed, |part| &part.calculation)))
}

/// An empty text takes back what would be kept.
fn entered_or(entered: Option<&str>, kept: Option<String>, field: &str) -> Result<Option<String>> {
    let entered = entered.map(|text| check_text(text, 0, 200, field)).transpose()?;
    Ok(entered.or(kept).filter(|text| !text.is_empty()))
}

/// What was entered for this case: on the replaced invoice, or else on the customer's last one.
fn earlier_choice(
    request: &Request<'_>,
    buyer: &PartyRef,
    case: VatCase,
    route: Option<&str>,
) -> Result<Option<Choice>> {
    let Some(replaced) = request.replaced else {
        return last_choice(request.workspace, buyer, case, route);
    };
    let former = replaced.billed.as_ref().and_then(|billed| billed.supply.as_ref());
    // Earlier versions have stored no route.
    let holds =
        |was: &&Supply| was.is_entered && was.case == case && was.route.as_deref().is_none_or(|was| Some(was) == route);
    Ok(former.filter(holds).map(|was| Choice {
        treatment: was.treatment,
        note: was.note.clone(),
        rate: None,
    }))
}

impl Taxation {
    /// `None` if the invoice states no treatment.
    pub(super) fn decide(request: &Request<'_>, orders: &[Basis], buyer: &PartyRef) -> Result<Option<Self>> {
        let input = request.input;
        let is_opening = request.carried_over().is_some_and(|kept| kept.opening);
        let facts = Facts::read(request, orders, buyer)?.filter(|_| !is_opening);
        vat::check_input(input, facts.is_some())?;
        let Some(facts) = facts else { return Ok(None) };
        let (case, route) = facts.case();
        let replaced = request.replaced.and_then(|replaced| replaced.billed.as_ref());
        let former = replaced.and_then(|billed| billed.supply.as_ref());
        let day = entered_or(
            input.supply_day.as_deref(),
            former.and_then(|was| was.day.clone()),
            "supply_day",
        )?;
        let day = day.map(|day| days::parse_day(&day, "supply_day")).transpose()?;
        let known = earlier_choice(request, buyer, case, route.as_deref())?;
        let charged = charged_vat(request, orders);
        // A replacement keeps its amounts until the user asks otherwise.
        let is_open = request.occasion == Occasion::Entered && (request.carried_over().is_none() || charged.is_some());
        let may_add_vat = input.vat.is_none() && (is_open || input.vat_treatment.is_some());
        let usual = known.as_ref().map(|known| known.treatment);
        let chosen = input
            .vat_treatment
            .or_else(|| charged.map(|_| VatTreatment::Taxed))
            .or_else(|| usual.filter(|usual| may_add_vat || route.is_some() || *usual != VatTreatment::Taxed));
        let is_unknown = chosen.is_none() && route.is_some();
        let treatment = chosen.unwrap_or_else(|| facts.proposal(case, may_add_vat));
        let known = known.filter(|known| known.treatment == treatment);
        let dated = input.day.as_deref().or_else(|| Some(replaced?.day.as_str()));
        let rated_on = day.unwrap_or(day_or_today(request.workspace, dated)?).to_string();
        let stated = charged.or_else(|| orders.iter().find_map(|basis| charged_in(&basis.agreed)));
        let rate = stated
            .map(|vat| vat.rate)
            .or_else(|| known.as_ref()?.rate)
            .or_else(|| standard_rate(&facts.seller.country, &rated_on));
        let included = stated.is_some_and(|vat| vat.included);
        let change = match rate {
            _ if treatment != VatTreatment::Taxed => charged.map_or(RateChange::Keep, |_| RateChange::Remove),
            Some(rate) if may_add_vat && !is_unknown => RateChange::Fill(Vat { rate, included }),
            _ => RateChange::Keep,
        };
        let is_typed = input.vat_treatment.is_some() || input.vat_note.is_some() || input.vat.and(charged).is_some();
        Ok(Some(Self {
            change,
            facts,
            rate,
            is_remembered: known.is_some() && !is_typed && charged.is_none() && request.replaced.is_none(),
            supply: Supply {
                treatment,
                case,
                is_entered: !is_unknown && (is_typed || known.is_some()),
                route,
                is_unknown: is_unknown.then_some(true),
                note: entered_or(
                    input.vat_note.as_deref(),
                    known.and_then(|known| known.note),
                    "vat_note",
                )?,
                day: day.map(|day| day.to_string()),
            },
        }))
    }

    /// Adds the treatment to a draft that has its amounts and date.
    pub(super) fn add_to(self, request: &Request<'_>, orders: &[Basis], draft: &mut BillingDraft) -> Result<()> {
        let Facts {
            sides,
            seller,
            buyer,
            routes,
        } = &self.facts;
        let proposed = self.supply.case.treatment();
        if self.supply.is_unknown.is_some() && request.occasion == Occasion::Entered {
            draft.problems.push(ErrorCode::BillingVatNeeded.at("vat_treatment"));
        }
        draft.billed.supply = Some(self.supply);
        let views = Vec::from_iter(orders.iter().map(|basis| &basis.book.view));
        let days = vat::supply_days(&request.pending, &draft.billed, &views)?;
        draft.vat = Some(VatDraft {
            destination: routes.first().map_or(&buyer.country, |route| &route.to).clone(),
            proposed,
            is_remembered: self.is_remembered,
            rate: self.rate,
            gaps: vat::gaps(
                request.about.as_str(),
                &draft.billed,
                sides,
                [seller, buyer],
                &days,
                request.note()?.as_deref(),
            ),
            days: Vec::from_iter(days.days),
            e_invoice: e_invoice_notice(seller, buyer, &draft.billed),
        });
        Ok(())
    }
}
