//! Prefills a packing: from the order, the usual packing of its products and the last shipment, or from what is packed.
//!
//! Shipping marks are the lines written on each carton, such as `ACME / PO 7 / HAMBURG / C/NO. 1-UP`. Those of the last
//! shipment to the customer are reused with the new order, destination and carton numbers.

use super::open_rows::open_rows;
use super::roles::{ANYBODY, SHIPPED_TO};
use super::target::{Existing, Target};
use super::types::{PackingDraft, PackingInput, PackingRow};
use crate::orders::query::order_sheet;
use crate::series;
use crate::series::types::SeriesKind;
use crate::shipments::details::{InheritedMarks, PackingDetails, read_packing};
use crate::shipments::goods_issue::is_issue_number;
use crate::shipments::stated_route::{is_located, is_unknown, mode_by_terms};
use crate::shipments::types::Pallets;
use crate::shipments::{build_list, current_containers, orders_of};
use base::convert::any_language;
use base::error::Result;
use formats::decimal::Decimal;
use formats::gazetteer::is_same_place;
use formats::incoterms::names_origin;
use ledger::Subject;
use systems::logistics::records::Leg;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{LocalText, Place, Quantity};
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::names::{self, number_of};
use workspace::query::shipments::shipment_view;
use workspace::reads::if_on_this_device;
use workspace::records::details::read as read_details;

/// Shipments that are searched for one to continue from.
const RECENT_SHIPMENTS: u32 = 10;

pub(super) fn decimal(quantity: &Quantity) -> Decimal {
    Decimal::from_minor(quantity.millionths().unwrap_or_default(), 6)
}

/// The rows of what is packed. They name a pallet or container only where the sheet did.
fn packed_rows(target: &Target, details: &PackingDetails) -> Vec<PackingRow> {
    let cartons = PackingDetails {
        cartons: details.cartons.clone(),
        ..PackingDetails::default()
    };
    let list = build_list(target.packages(), &cartons, &target.catalogue, None);
    // If any mark is not a plain number, such as `A1`, the cartons are counted from 1 instead.
    let is_numbered = list.ranges.iter().all(|range| range.first.parse::<u32>().is_ok());
    let mut rows = Vec::new();
    let mut next = 1;
    for range in &list.ranges {
        let from = range.first.parse().ok().filter(|_| is_numbered).unwrap_or(next);
        next = range.totals.packages.saturating_add(from);
        for (at, content) in range.contents.iter().enumerate() {
            let product = &list.lines[content.line].product;
            let derived = target.catalogue.net_grams(product, &content.per_carton);
            rows.push(PackingRow {
                from: Some(from),
                to: Some(next - 1),
                cartons: None,
                product: product.clone(),
                quantity: None,
                per_carton: Some(decimal(&content.per_carton)),
                // A net mass that follows from the product stays blank, so that it follows a changed quantity.
                net_grams: content.net_grams.filter(|net| Some(*net) != derived),
                // Gross mass and size belong to the whole carton, so only its first row has them.
                gross_grams: range.each.gross_grams.filter(|_| at == 0),
                size: range.size.filter(|_| at == 0),
                pallet: range.pallet,
                container: range.container.map(|position| position.to_string()),
                lot: None,
                order: details.order_of(from, product).cloned(),
                mark: range.written.as_ref().map(|(first, _)| first.clone()),
                net_total_grams: content.net_total_grams,
                // The total is needed only if it does not divide evenly among the cartons.
                gross_total_grams: range
                    .totals
                    .gross_grams
                    .filter(|total| at == 0 && total % i64::from(range.totals.packages) != 0),
            });
        }
    }
    rows
}

/// Our last shipment to this consignee, or else to anybody.
fn last_shipment(workspace: &Workspace, target: &Target) -> Result<Option<(Subject, ShipmentView)>> {
    for consignee in [names::subject_of(&target.consignee).as_str(), ANYBODY] {
        let newest = SHIPPED_TO.page(workspace, consignee, 0, RECENT_SHIPMENTS)?.rows;
        // A goods issue has neither a real route nor marks.
        let is_model = |shipment: &Subject| *shipment != target.subject && !is_issue_number(&number_of(shipment));
        for last in newest.into_iter().filter(|related| is_model(&related.subject)) {
            let view = shipment_view(&workspace.pending(), &last.subject)?;
            // Returns and parcels state only the country from which they leave.
            if consignee != ANYBODY || view.legs.first().is_none_or(|leg| is_located(&leg.from)) {
                return Ok(Some((last.subject, view)));
            }
        }
    }
    Ok(None)
}

/// Proposes the last shipment's route if that went to the same customer by way of the order's place of delivery.
/// Otherwise proposes the order's place and the other end of the last route, and a mode only if the terms imply it.
fn propose_route(delivery: Option<&Delivery>, last: &[Leg], is_same_customer: bool, draft: &mut PackingDraft) {
    draft.from = last.first().map(|leg| leg.from.clone());
    draft.to = last.last().filter(|_| is_same_customer).map(|leg| leg.to.clone());
    draft.mode = delivery.and_then(mode_by_terms);
    let mut last_route_fits = is_same_customer;
    if let Some(Delivery { incoterm, place, .. }) = delivery.filter(|delivery| !is_unknown(&delivery.place)) {
        // The Incoterm's place is where carriage starts (FOB Ningbo) or where it ends (DAP Hamburg).
        let starts = names_origin(*incoterm);
        last_route_fits &= (last.iter()).any(|leg| is_same_place(if starts { &leg.from } else { &leg.to }, place));
        let end = if starts { &mut draft.from } else { &mut draft.to };
        if !last_route_fits {
            *end = Some(place.clone());
        }
    }
    let undated = |from: &Place, to: &Place, mode| Leg {
        from: from.clone(),
        to: to.clone(),
        mode,
        departs: None,
        arrives: None,
    };
    draft.input.legs = match (last_route_fits, &draft.from, &draft.to, draft.mode) {
        (true, ..) => last.iter().map(|leg| undated(&leg.from, &leg.to, leg.mode)).collect(),
        (false, Some(from), Some(to), Some(mode)) => vec![undated(from, to, mode)],
        _ => Vec::new(),
    };
}

/// The two ways in which shipping marks name orders, each as a list with commas.
struct OrderNames {
    /// The customer's references. An order without a reference has its number here.
    references: String,
    numbers: String,
}

fn order_names(workspace: &Workspace, orders: &[Subject]) -> Result<OrderNames> {
    let mut references = Vec::new();
    let mut numbers = Vec::new();
    for order in orders {
        let sheet = if_on_this_device(order_sheet(workspace, order))?;
        references.push(
            sheet
                .and_then(|sheet| sheet.terms.reference)
                .unwrap_or_else(|| number_of(order)),
        );
        numbers.push(number_of(order));
    }
    references.dedup();
    Ok(OrderNames {
        references: references.join(", "),
        numbers: numbers.join(", "),
    })
}

/// Rewrites the marks of an earlier shipment to name the `new` orders. The marks may name all `earlier` orders, or only
/// the first.
fn with_references(workspace: &Workspace, mut marks: String, earlier: &[Subject], new: &OrderNames) -> Result<String> {
    // Placeholders keep a new name from being replaced again. Signed text has no control characters to clash with them.
    const REFERENCES: &str = "\u{1}";
    const NUMBERS: &str = "\u{2}";
    for named in [earlier, earlier.get(..1).unwrap_or_default()] {
        let old = order_names(workspace, named)?;
        marks = replace_word(&marks, &old.references, REFERENCES);
        marks = replace_word(&marks, &old.numbers, NUMBERS);
    }
    Ok(marks
        .replace(REFERENCES, &new.references)
        .replace(NUMBERS, &new.numbers))
}

/// Replaces a word or words, but not a part of a longer one: order `7` is not in `C/NO. 1-70`.
fn replace_word(text: &str, old: &str, new: &str) -> String {
    let is_edge = |next: Option<char>| next.is_none_or(|next| !next.is_ascii_alphanumeric() && next != '-');
    let mut replaced = String::new();
    let mut done = 0;
    for (at, _) in text.match_indices(old).filter(|_| !old.is_empty()) {
        let end = at + old.len();
        if is_edge(text[..at].chars().next_back()) && is_edge(text[end..].chars().next()) {
            replaced.extend([&text[done..at], new]);
            done = end;
        }
    }
    replaced + &text[done..]
}

fn marked_place(place: &Place) -> String {
    let known = place.locode.as_deref().and_then(systems::shared::places::trade_place);
    known.map_or(place.name.as_str(), |known| known.names[0]).to_uppercase()
}

/// Marks in the order of UN/ECE Recommendation 15: buyer, reference, destination, package number.
fn standard_marks(consignee: &LocalText, reference: Option<&String>, to: Option<&Place>) -> String {
    let buyer = Some(any_language(consignee).to_uppercase());
    let destination = to.map(marked_place);
    let lines = [buyer, reference.cloned(), destination, Some("C/NO. 1-UP".to_owned())];
    lines.into_iter().flatten().collect::<Vec<_>>().join("\n")
}

/// Proposes what the last shipment suggests: the route of a new shipment, the type of pallet and the marks.
fn continue_from_last(workspace: &Workspace, target: &Target, draft: &mut PackingDraft) -> Result<()> {
    let last = last_shipment(workspace, target)?;
    let to_customer = last.as_ref().filter(|(_, view)| view.consignee == target.consignee);
    let order = target.orders.first();
    if target.existing.is_none() {
        let legs = last.as_ref().map_or(&[][..], |(_, view)| &view.legs);
        let delivery = order.and_then(|order| order.delivery.as_ref());
        propose_route(delivery, legs, to_customer.is_some(), draft);
    }
    let new_names = order_names(workspace, &target.order_subjects())?;
    let reference = order.map(|_| &new_names.references);
    draft.input.marks = Some(standard_marks(&draft.consignee, reference, draft.to.as_ref()));
    let Some((shipment, view)) = to_customer else {
        return Ok(());
    };
    let details = if_on_this_device(read_packing(workspace, shipment, view))?.unwrap_or_default();
    draft.input.pallets = details.pallets.map(|pallets| Pallets { count: 0, ..pallets });
    let Some(mut marks) = details.marks_text() else {
        return Ok(());
    };
    let earlier = orders_of(workspace, shipment)?;
    let inherited: Option<InheritedMarks> = if_on_this_device(read_details(workspace, shipment))?.flatten();
    // The standard marks stay if the last ones may name an order while this shipment has none, or were inherited from a
    // shipment that a correction replaced. Nothing says which of their words name the other order or customer.
    let has_no_order_to_name = order.is_none() && !earlier.is_empty();
    let is_inherited = inherited.is_some_and(|inherited| inherited.0 == details.marks);
    if has_no_order_to_name || is_inherited {
        return Ok(());
    }
    if let Some((last, to)) = view.legs.last().zip(draft.to.as_ref()) {
        marks = replace_word(&marks, &marked_place(&last.to), &marked_place(to));
    }
    if let (Some(first), Some(last)) = (details.cartons.first(), details.cartons.last()) {
        marks = replace_word(&marks, &format!("{}-{}", first.from, last.to), "1-UP");
    }
    if order.is_some() {
        marks = with_references(workspace, marks, &earlier, &new_names)?;
    }
    draft.input.marks = Some(marks);
    Ok(())
}

fn fill_from_shipment(
    workspace: &Workspace,
    target: &Target,
    existing: &Existing,
    draft: &mut PackingDraft,
) -> Result<()> {
    let plan = &existing.amendment.details;
    let input = &mut draft.input;
    let details = read_packing(workspace, &target.subject, &existing.view)?;
    input.number.clone_from(&plan.number);
    input.legs.clone_from(&plan.legs);
    input.conveyance.clone_from(&plan.conveyance);
    input.bill_of_lading.clone_from(&plan.bill_of_lading);
    input.eta = plan.eta;
    input.forwarder.clone_from(&plan.forwarder);
    if existing.has_departed() && existing.last_packing().is_none() {
        input.at = existing.view.movements.first().map(|first| first.at.clone());
    }
    input.orders = Some(target.order_subjects());
    input.rows = packed_rows(target, &details);
    input.pallets = details.pallets;
    input.marks = details.marks_text();
    input.containers = current_containers(&existing.view, details.containers);
    // The count follows from the rows if they name their pallets.
    if let Some(pallets) = &mut input.pallets
        && input.rows.iter().any(|row| row.pallet.is_some())
    {
        pallets.count = 0;
    }
    draft.from = plan.legs.first().map(|leg| leg.from.clone());
    draft.to = plan.legs.last().map(|leg| leg.to.clone());
    Ok(())
}

/// The number of a new shipment for which no form proposes one.
pub fn next_number(workspace: &Workspace) -> Result<String> {
    series::default_number(workspace, SeriesKind::Shipment, days::today(workspace))
}

pub(super) fn prefill(workspace: &Workspace, subject: &Subject, orders: Option<&[Subject]>) -> Result<PackingDraft> {
    let mut target = Target::load(workspace, subject, orders)?;
    let mut draft = PackingDraft {
        input: PackingInput {
            orders: orders.map(<[Subject]>::to_vec),
            ..PackingInput::of(subject.clone())
        },
        from: None,
        to: None,
        mode: None,
        consignee: names::display_name(workspace, &target.consignee)?,
        orders: target.orders.iter().map(|order| order.number.clone()).collect(),
        goods: target.goods(workspace)?,
        packing: target
            .existing
            .as_ref()
            .map(|existing| *existing.packings.last().unwrap_or(&existing.plan)),
    };
    match &target.existing {
        Some(existing) => fill_from_shipment(workspace, &target, existing, &mut draft)?,
        None => draft.input.number = series::next_number(workspace, SeriesKind::Shipment, days::today(workspace))?,
    }
    // Rows are proposed only if nothing is packed yet and the plan does not describe the cargo in words instead.
    if target.packages().is_empty() && target.cargo().is_none() {
        draft.input.rows = open_rows(workspace, &target, &draft.goods)?;
        if draft.input.marks.is_none() {
            continue_from_last(workspace, &target, &mut draft)?;
        }
    }
    Ok(draft)
}

#[cfg(test)]
mod tests {
    use super::replace_word;

    #[test]
    fn only_whole_references_are_replaced() {
        let marks = "汉莎 PO 7\nC/NO. 1-70\n7-A 17 7";
        assert_eq!(replace_word(marks, "7", "8"), "汉莎 PO 8\nC/NO. 1-70\n7-A 17 8");
        assert_eq!(replace_word(marks, "", "8"), marks);
    }
}
