//! Gives an EU seller's invoice its VAT treatment. The first of these counts: the input, VAT that is already charged,
//! what was entered on the replaced invoice or the customer's last one, and the proposal of `billing::vat`. Where
//! nothing can be proposed, the user is asked. The *case* classifies the sale, such as domestic or export. `route` is
//! set only if the case gives no proposal: it names the ways that the goods take, for which an answer is remembered.

use super::basis::Basis;
use super::{Occasion, Request, entered_or};
use crate::billing::types::BillingDraft;
use crate::billing::vat::facts::{Carriage, Facts};
use crate::billing::vat::memory::{Choice, last_choice};
use crate::billing::vat::national::{e_invoice_notice, standard_rate};
use crate::billing::vat_treatment::{Supply, VatCase, VatDraft, VatTreatment};
use crate::billing::{day_or_today, vat};
use crate::pricing::Vat;
use base::error::{ErrorCode, Result};
use systems::shared::goods::PartyRef;
use systems::shared::money::Bps;
use systems::view::ShipmentView;
use workspace::query::{days, shipments};
use workspace::reads::if_on_this_device;

/// What a treatment does to the rates that the orders give.
#[derive(Clone, Copy)]
pub(super) enum RateChange {
    Keep,
    Remove,
    /// Adds this VAT to the orders that have none.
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

/// The parties and routes on which the treatment depends. `None` for a seller outside the EU.
fn read_facts(request: &Request<'_>, orders: &[Basis], buyer: &PartyRef) -> Result<Option<Facts>> {
    let Some(mut facts) = Facts::of_sale_to(request.workspace, buyer)? else {
        return Ok(None);
    };
    let carriage = |view: &ShipmentView| Carriage {
        from: view.legs.first().map(|leg| leg.from.clone()),
        to: view.legs.last().map(|leg| leg.to.clone()),
    };
    for basis in orders {
        let mut carriages = Vec::new();
        for shipment in &basis.shipments {
            let view = if_on_this_device(shipments::shipment_view(&request.pending, shipment))?;
            carriages.push(view.map(|view| carriage(&view)).unwrap_or_default());
        }
        if carriages.is_empty() {
            carriages.push(Carriage::default());
        }
        for carriage in &carriages {
            facts.add_route(basis.book.view.delivery.as_ref(), Some(&basis.terms), carriage);
        }
    }
    let kept_lines = request.carried_over().map_or(0, |kept| kept.lines.len());
    // Without an order, a shipment or any line means goods. An invoice with neither has no route: it bills a service.
    if let Some(shipment) = request.orderless.as_ref().filter(|_| orders.is_empty()) {
        facts.add_route(None, None, &carriage(&shipment.view));
    } else if orders.is_empty() && request.input.lines.as_ref().map_or(kept_lines, Vec::len) > 0 {
        facts.add_route(None, None, &Carriage::default());
    }
    Ok(Some(facts))
}

/// The VAT that the invoice charges before a treatment changes it.
fn charged_vat(request: &Request<'_>, orders: &[Basis]) -> Option<Vat> {
    if let Some(entered) = request.input.vat {
        return Some(entered).filter(|vat| vat.rate.0 > 0);
    }
    if orders.is_empty() {
        return request.carried_over()?.calculation().charged_vat();
    }
    orders.iter().find_map(|basis| {
        basis
            .former
            .as_ref()
            .map_or(&basis.agreed, |part| &part.calculation)
            .charged_vat()
    })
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
    // A choice that was stored without a route holds for every route.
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
        // An opening invoice was issued outside this ledger, and states only an amount.
        let is_opening = request.carried_over().is_some_and(|kept| kept.opening);
        let facts = read_facts(request, orders, buyer)?.filter(|_| !is_opening);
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
        let may_change_amounts =
            request.occasion == Occasion::Entered && (request.carried_over().is_none() || charged.is_some());
        let may_add_vat = input.vat.is_none() && (may_change_amounts || input.vat_treatment.is_some());
        let usual = known.as_ref().map(|known| known.treatment);
        // A remembered "taxed" is dropped if no VAT may be added and the case has a proposal to fall back on.
        let chosen = input
            .vat_treatment
            .or_else(|| charged.map(|_| VatTreatment::Taxed))
            .or_else(|| usual.filter(|usual| may_add_vat || route.is_some() || *usual != VatTreatment::Taxed));
        let is_unknown = chosen.is_none() && route.is_some();
        let treatment = chosen.unwrap_or_else(|| facts.proposal(case, may_add_vat));
        // The remembered rate and note belong to the remembered treatment.
        let known = known.filter(|known| known.treatment == treatment);
        let dated = input.day.as_deref().or_else(|| Some(replaced?.day.as_str()));
        // The standard rate is that of the day of supply, or else of the invoice's date.
        let rated_on = day.unwrap_or(day_or_today(request.workspace, dated)?).to_string();
        let stated = charged.or_else(|| orders.iter().find_map(|basis| basis.agreed.charged_vat()));
        let rate = stated
            .map(|vat| vat.rate)
            .or_else(|| known.as_ref()?.rate)
            .or_else(|| standard_rate(&facts.seller.country, &rated_on));
        let included = stated.is_some_and(|vat| vat.included);
        let change = match rate {
            _ if treatment != VatTreatment::Taxed && charged.is_some() => RateChange::Remove,
            Some(rate) if treatment == VatTreatment::Taxed && may_add_vat && !is_unknown => {
                RateChange::Fill(Vat { rate, included })
            }
            _ => RateChange::Keep,
        };
        // Only what the user has typed, now or earlier, is remembered for the customer's next invoice.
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
                request.about,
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
