//! Gives an EU seller's invoice its VAT treatment: as entered, as it was, as last entered for the customer, or as proposed.

use super::Request;
use super::basis::Basis;
use crate::billing::types::BillingDraft;
use crate::billing::vat::case::{Route, is_in_vat_area};
use crate::billing::vat::memory::{Choice, last_choice};
use crate::billing::vat::national::{e_invoice_notice, standard_rate};
use crate::billing::vat::types::{Supply, VatCase, VatDraft, VatTreatment};
use crate::billing::{check_text, day_or_today, vat};
use crate::papers::consignment::letterhead;
use crate::pricing::{Calculation, Vat};
use base::error::Result;
use formats::countries::find_in_text;
use formats::gazetteer::{is_same_place, known_country};
use formats::incoterms::names_origin;
use print::letterhead::Letterhead;
use systems::shared::goods::PartyRef;
use systems::shared::money::Bps;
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
            facts.add_route(from, legs.last().and_then(|leg| known_country(&leg.to)));
        } else if orders.is_empty() && request.input.lines.as_ref().map_or(kept_lines, Vec::len) > 0 {
            facts.add_route(None, None);
        }
        Ok(Some(facts))
    }

    fn add_route(&mut self, from: Option<String>, to: Option<String>) {
        self.routes.push(Route {
            from: from.unwrap_or_else(|| self.seller.country.clone()),
            to: to.unwrap_or_else(|| self.buyer.country.clone()),
        });
    }

    /// Goods go where their shipment ends, or else to the delivery address, the Incoterm's destination or the customer.
    fn add_routes(&mut self, request: &Request<'_>, basis: &Basis) -> Result<()> {
        let delivery = basis.book.view.delivery.as_ref();
        let handover = delivery.filter(|terms| names_origin(terms.incoterm));
        let addressed = basis.terms.ship_to.as_ref().and_then(|to| find_in_text(&to.address));
        let agreed = addressed
            .map(str::to_owned)
            .or_else(|| known_country(&delivery.filter(|_| handover.is_none())?.place));
        // What a customer at home takes out of the EU itself is not our export (Article 146(1)(b)).
        let is_collected_at_home = handover.is_some() && self.buyer.country == self.seller.country;
        let counts = |country: &String| !is_collected_at_home || is_in_vat_area(country);
        for shipment in &basis.shipments {
            let view = if_here(shipments::shipment_view(&request.pending, shipment))?;
            let legs = view.map(|view| view.legs).unwrap_or_default();
            // The buyer's carrier takes the goods on from the place of handover.
            let last = legs
                .last()
                .filter(|leg| handover.is_none_or(|terms| !is_same_place(&terms.place, &leg.to)));
            let to = last.and_then(|leg| known_country(&leg.to)).or_else(|| agreed.clone());
            let from = legs.first().and_then(|leg| known_country(&leg.from));
            let starts_outside = from.as_deref().is_some_and(|from| !is_in_vat_area(from));
            self.add_route(from, to.filter(|to| starts_outside || counts(to)));
        }
        if basis.shipments.is_empty() {
            self.add_route(None, agreed.filter(counts));
        }
        Ok(())
    }

    fn case(&self) -> VatCase {
        let first = VatCase::of(&self.seller, &self.buyer, self.routes.first());
        let is_same = |route: &Route| VatCase::of(&self.seller, &self.buyer, Some(route)) == first;
        if self.routes.iter().all(is_same) {
            first
        } else {
            VatCase::Mixed
        }
    }

    /// An invoice that may not add VAT awaits the customer's number, and prints its exemption once that is known.
    fn proposal(&self, may_add_vat: bool) -> VatTreatment {
        match self.case() {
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

impl Taxation {
    /// `None` if the invoice states no treatment.
    pub(super) fn decide(request: &Request<'_>, orders: &[Basis], buyer: &PartyRef) -> Result<Option<Self>> {
        let input = request.input;
        let is_opening = request.carried_over().is_some_and(|kept| kept.opening);
        let facts = Facts::read(request, orders, buyer)?.filter(|_| !is_opening);
        vat::check_input(input, facts.is_some())?;
        let Some(facts) = facts else { return Ok(None) };
        let case = facts.case();
        let replaced = request.replaced.and_then(|replaced| replaced.billed.as_ref());
        let former = replaced.and_then(|billed| billed.supply.as_ref());
        let day = entered_or(
            input.supply_day.as_deref(),
            former.and_then(|was| was.day.clone()),
            "supply_day",
        )?;
        let day = day.map(|day| days::parse_day(&day, "supply_day")).transpose()?;
        let known = if request.replaced.is_some() {
            former
                .filter(|was| was.is_entered && was.case == case)
                .map(|was| Choice {
                    treatment: was.treatment,
                    note: was.note.clone(),
                    rate: None,
                })
        } else {
            last_choice(request.workspace, buyer, case)?
        };
        let charged = charged_vat(request, orders);
        // A replacement keeps its amounts until the user asks otherwise.
        let is_open = input.propose_vat == Some(true) && (request.carried_over().is_none() || charged.is_some());
        let may_add_vat = input.vat.is_none() && (is_open || input.vat_treatment.is_some());
        let usual = known.as_ref().map(|known| known.treatment);
        let treatment = input
            .vat_treatment
            .or_else(|| charged.map(|_| VatTreatment::Taxed))
            .or_else(|| usual.filter(|usual| may_add_vat || *usual != VatTreatment::Taxed))
            .unwrap_or_else(|| facts.proposal(may_add_vat));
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
            Some(rate) if may_add_vat => RateChange::Fill(Vat { rate, included }),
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
                is_entered: is_typed || known.is_some(),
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
