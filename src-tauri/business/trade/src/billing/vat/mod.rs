//! Says what an EU seller's invoice states for VAT, and what it lacks (Directive 2006/112/EC, Article 226).

pub(crate) mod case;
pub(crate) mod facts;
pub(crate) mod memory;
pub(crate) mod national;

use super::types::{Billed, BillingInput};
use super::vat_treatment::{VatCase, VatDraft, VatTreatment};
use crate::paper_gaps::{PaperGap, PaperGapCode as Gap};
use crate::wording::in_each_language;
use base::error::{ErrorCode, Result};
use base::i18n::translate;
use case::{has_foreign_number, registrations};
use ledger::Subject;
use print::letterhead::Letterhead;
use serde_json::json;
use std::collections::BTreeSet;
use systems::logistics::view::MovementKind;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use workspace::hooks::effects::effect_message;
use workspace::query::days::{day_of, day_of_event};
use workspace::query::pending::PendingView;
use workspace::query::{names, shipments};
use workspace::reads::if_on_this_device;
use workspace::signing::types::SigningEffect;

impl VatTreatment {
    /// Its name in calls.
    pub(crate) fn code(self) -> String {
        json!(self).as_str().unwrap_or_default().to_owned()
    }

    /// Whether it holds only with a VAT number that the customer does not have.
    pub(crate) fn lacks_buyer_number(self, seller: &Letterhead, buyer: &Letterhead) -> bool {
        match self {
            Self::IntraCommunity => !has_foreign_number(seller, buyer),
            // A customer outside the EU has no EU VAT number to state.
            Self::ReverseCharge => case::is_in_vat_area(&buyer.country) && registrations(buyer).next().is_none(),
            _ => false,
        }
    }
}

/// Refuses a treatment that contradicts the entered rate, and particulars that the document would not take.
pub(crate) fn check_input(input: &BillingInput, is_eu_invoice: bool) -> Result<()> {
    let members = [
        ("vat_treatment", input.vat_treatment.is_some()),
        ("vat_note", input.vat_note.is_some()),
        ("supply_day", input.supply_day.is_some()),
    ];
    if let Some((field, _)) = members.into_iter().find(|(_, is_stated)| *is_stated && !is_eu_invoice) {
        return Err(ErrorCode::BillingVatNotStated.at(field));
    }
    let is_untaxed = input
        .vat_treatment
        .is_some_and(|entered| entered != VatTreatment::Taxed);
    if is_untaxed && input.vat.is_some_and(|vat| vat.rate.0 > 0) {
        return Err(ErrorCode::BillingVatConflict.at("vat"));
    }
    Ok(())
}

/// The dates of supply of an invoice.
#[derive(Default)]
pub(crate) struct SupplyDays {
    pub days: BTreeSet<String>,
    /// A shipment whose departure is not recorded, so that its day is only expected.
    pub awaited: Option<Subject>,
}

/// The entered day, or else those on which the carriage of the goods began, or else the invoice's date.
pub(crate) fn supply_days(pending: &PendingView<'_>, billed: &Billed, orders: &[&OrderView]) -> Result<SupplyDays> {
    let mut found = SupplyDays::default();
    if let Some(day) = billed.supply.as_ref().and_then(|supply| supply.day.clone()) {
        found.days.insert(day);
        return Ok(found);
    }
    let tracked = orders.iter().flat_map(|order| &order.shipments);
    let mut carrying: BTreeSet<Subject> = tracked.map(|tracked| tracked.subject.clone()).collect();
    let named = billed.shipments();
    // An invoice that was written before the packing belongs to its order's only shipment.
    if !named.is_empty() || carrying.len() > 1 {
        carrying.retain(|shipment| named.contains(&shipment.as_str()));
    }
    // Without an order, only the invoice itself names its shipment.
    if orders.is_empty() {
        carrying.extend(named.into_iter().filter_map(|shipment| shipment.parse().ok()));
    }
    for shipment in carrying {
        let Some(view) = if_on_this_device(shipments::shipment_view(pending, &shipment))? else {
            continue;
        };
        let movements = view.movements.iter();
        let moved = movements.filter(|one| one.event == MovementKind::Departed || one.event == MovementKind::Delivered);
        let left = moved.map(|one| day_of_event(&one.at)).min();
        if left.is_none() {
            found.awaited = Some(shipment);
        }
        let day = left.or_else(|| view.legs.first()?.departs.map(day_of));
        found
            .days
            .insert(day.map_or_else(|| billed.day.clone(), |day| day.to_string()));
    }
    if found.days.is_empty() {
        found.days.insert(billed.day.clone());
    }
    Ok(found)
}

/// What an EU seller's invoice lacks. `sides` and `firms` are seller and buyer; `about` is where it is corrected.
pub(crate) fn gaps(
    about: &Subject,
    billed: &Billed,
    sides: &[PartyRef; 2],
    firms: [&Letterhead; 2],
    days: &SupplyDays,
    note: Option<&str>,
) -> Vec<PaperGap> {
    let [seller, buyer] = firms;
    let [us, customer] = sides.each_ref().map(names::subject_of);
    let mut gaps = Vec::new();
    let mut add = |code, subject: &Subject| {
        let subject = subject.clone();
        gaps.push(PaperGap { code, subject });
    };
    if registrations(seller).next().is_none() {
        add(Gap::OwnVatNumber, &us);
    }
    // The remaining checks all depend on the treatment.
    let Some(supply) = billed.supply.as_ref().filter(|supply| supply.is_unknown.is_none()) else {
        add(Gap::VatTreatment, about);
        return gaps;
    };
    let treatment = supply.treatment;
    let has_unrated_part = billed.parts().iter().any(|part| {
        let calculation = &part.calculation;
        calculation.taxes.is_empty() && calculation.total > 0
    });
    if treatment == VatTreatment::Taxed && has_unrated_part {
        add(Gap::VatRate, about);
    }
    if treatment == VatTreatment::Exempt && supply.note.is_none() {
        add(Gap::VatExemption, about);
    }
    if national::lacks_national_amount(seller, billed, note) {
        add(Gap::VatCurrency, about);
    }
    // A customer who is taxed on purpose may have no number.
    let is_unasked = supply.case == VatCase::NoVatNumber && !supply.is_entered;
    if treatment.lacks_buyer_number(seller, buyer) || (is_unasked && !has_foreign_number(seller, buyer)) {
        add(Gap::BuyerVatNumber, &customer);
    }
    if let Some(shipment) = &days.awaited {
        add(Gap::Departure, shipment);
    }
    gaps
}

/// What the review of an invoice says of its gaps and of e-invoices.
pub(crate) fn warnings(draft: &VatDraft) -> Vec<SigningEffect> {
    // An invoice usually travels with its goods, and so precedes their departure.
    let gaps = draft.gaps.iter().filter(|gap| gap.code != Gap::Departure);
    let lacks = gaps.map(|gap| {
        let key = format!("papers.gap.{}", json!(gap.code).as_str().unwrap_or_default());
        let name = in_each_language(|language| translate(language, &key, &[]));
        effect_message("consequence.invoice-lacks", [("gap", name)])
    });
    let notice = draft.e_invoice.clone();
    let e_invoice = notice.map(|notice| effect_message("consequence.e-invoice", [("notice", notice)]));
    lacks.chain(e_invoice).collect()
}
