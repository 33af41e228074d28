//! Gathers the firms and routes on which the VAT of an EU seller's order or invoice depends. A *route* is the pair of
//! countries between which goods move, and a *case* is the kind of supply that follows from it, such as domestic or
//! export. Articles are those of Directive 2006/112/EC.

use super::case::{Route, is_in_vat_area};
use super::memory::last_choice;
use super::national::standard_rate;
use crate::billing::vat_treatment::{VatCase, VatTreatment};
use crate::orders::letterhead::letterhead;
use crate::orders::types::OrderTerms;
use crate::pricing::Vat;
use base::error::Result;
use formats::countries::find_in_text;
use formats::gazetteer::{is_same_place, known_country, main_code};
use formats::incoterms::{is_by_sea, names_origin};
use print::letterhead::Letterhead;
use std::collections::BTreeSet;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{PartyRef, Place};
use systems::shared::order_terms::Incoterm;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};

pub(crate) struct Facts {
    /// Seller and buyer.
    pub sides: [PartyRef; 2],
    pub seller: Letterhead,
    pub buyer: Letterhead,
    /// None for a service.
    pub routes: Vec<Route>,
}

/// Where a shipment starts and ends, as far as that is known.
#[derive(Default)]
pub(crate) struct Carriage {
    pub from: Option<Place>,
    pub to: Option<Place>,
}

#[derive(Clone)]
struct Destination {
    country: String,
    code: Option<String>,
}

impl Destination {
    /// The place to which the seller carries the goods, unless the delivery address is in another country.
    fn agreed(carried: Option<&Delivery>, terms: Option<&OrderTerms>) -> Option<Self> {
        let named = carried.and_then(|delivery| Self::at(&delivery.place));
        let addressed = terms.and_then(|terms| find_in_text(&terms.ship_to.as_ref()?.address));
        match addressed {
            Some(country) if named.as_ref().is_none_or(|named| named.country != country) => Some(Self {
                country: country.to_owned(),
                code: None,
            }),
            _ => named,
        }
    }

    fn at(place: &Place) -> Option<Self> {
        Some(Self {
            country: known_country(place)?,
            code: main_code(place).map(str::to_owned),
        })
    }
}

impl Facts {
    /// Without routes; `None` for a seller outside the EU.
    pub(crate) fn of_sale_to(workspace: &Workspace, buyer: &PartyRef) -> Result<Option<Self>> {
        let us = PartyRef::Party(workspace.party());
        let seller = letterhead(workspace, &us, None)?;
        if !is_in_vat_area(&seller.country) {
            return Ok(None);
        }
        Ok(Some(Self {
            seller,
            buyer: letterhead(workspace, &names::survivor(workspace, buyer)?, None)?,
            sides: [us, buyer.clone()],
            routes: Vec::new(),
        }))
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
    pub(crate) fn add_route(&mut self, delivery: Option<&Delivery>, terms: Option<&OrderTerms>, carriage: &Carriage) {
        // An Incoterm names either the place of handover (FCA) or the place to which the seller carries the goods (DAP).
        let handover = delivery.filter(|terms| names_origin(terms.incoterm));
        let carried = delivery.filter(|_| handover.is_none());
        let agreed = Destination::agreed(carried, terms);
        // What a customer at home takes out of the EU itself is not our export (Article 146(1)(b)).
        let is_collected_at_home = handover.is_some() && self.buyer.country == self.seller.country;
        // The buyer's carrier takes the goods on from the place of handover.
        let end = (carriage.to.as_ref()).filter(|end| handover.is_none_or(|terms| !is_same_place(&terms.place, end)));
        let to = end.and_then(Destination::at).or(agreed);
        let shipped_from = carriage.from.as_ref().and_then(known_country);
        let from = shipped_from.or_else(|| known_country(&handover?.place));
        let starts_outside = from.as_deref().is_some_and(|from| !is_in_vat_area(from));
        let is_start_stated = from.is_some();
        // For such a collection in the EU, a destination outside it is dropped, so the route ends at the customer.
        let to = to.filter(|to| starts_outside || !is_collected_at_home || is_in_vat_area(&to.country));
        let mut route = self.route(from, to);
        route.is_duty_paid = carried.is_some_and(|terms| terms.incoterm == Incoterm::DDP);
        // Goods that a vessel brings to a port of the EU seldom come from the seller.
        if !is_start_stated && carried.is_some_and(|terms| is_by_sea(terms.incoterm)) && is_in_vat_area(&route.to) {
            route.from = None;
        }
        self.routes.push(route);
    }

    /// The case, with the routes to ask about if it gives no proposal.
    pub(crate) fn case(&self) -> (VatCase, Option<String>) {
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

    /// The treatment to propose. If the customer has no VAT number and the invoice may not add VAT, it is proposed as
    /// exempt, and prints its exemption once the number is known.
    pub(crate) fn proposal(&self, case: VatCase, may_add_vat: bool) -> VatTreatment {
        match case {
            VatCase::NoVatNumber if !may_add_vat && self.routes.is_empty() => VatTreatment::ReverseCharge,
            VatCase::NoVatNumber if !may_add_vat => VatTreatment::IntraCommunity,
            case => case.treatment(),
        }
    }
}

/// The VAT that the invoice of a domestic sale would add, so that its order and a prepayment include it. Other cases
/// may still change with a shipment's route or the customer's VAT number, and are left to the invoice.
pub(crate) fn domestic_vat(
    workspace: &Workspace,
    buyer: &PartyRef,
    delivery: &Delivery,
    terms: Option<&OrderTerms>,
) -> Result<Option<Vat>> {
    let Some(mut facts) = Facts::of_sale_to(workspace, buyer)? else {
        return Ok(None);
    };
    facts.add_route(Some(delivery), terms, &Carriage::default());
    if facts.case().0 != VatCase::Domestic {
        return Ok(None);
    }
    let usual = last_choice(workspace, buyer, VatCase::Domestic, None)?;
    // A customer whose last domestic invoice was entered as untaxed is not charged VAT in advance.
    if usual
        .as_ref()
        .is_some_and(|usual| usual.treatment != VatTreatment::Taxed)
    {
        return Ok(None);
    }
    let day = days::day_of(delivery.by).to_string();
    let rate = usual
        .and_then(|usual| usual.rate)
        .or_else(|| standard_rate(&facts.seller.country, &day));
    Ok(rate.map(|rate| Vat { rate, included: false }))
}
