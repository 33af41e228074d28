//! Lays out the manifest of several shipments and the pallet list of one.

use super::Issuer;
use super::boxes::{FormHead, container_numbers, joined, optional, seal_numbers};
use super::model::{HandlingUnit, Waybill};
use print::page::{Align, Cell, Paper, Sheet, Style};
use std::collections::BTreeSet;
use trade::papers::render::table::{NUMBER, TEXT, Table, WIDE, text};

/// The text that all shipments have in common, if they do.
fn common(waybills: &[Waybill], value: impl Fn(&Waybill) -> String) -> Option<String> {
    let mut values: BTreeSet<String> = waybills.iter().map(value).collect();
    values.pop_first().filter(|_| values.is_empty())
}

/// A conveyance or route that all shipments share is stated once above the table; otherwise it gets a column.
pub(super) fn manifest(issuer: &Issuer, waybills: &[Waybill]) -> Sheet {
    let words = issuer.words;
    let conveyance = common(waybills, |waybill| waybill.conveyance.clone().unwrap_or_default());
    let route = common(waybills, |waybill| issuer.route(waybill));
    let mut sheet = issuer.start(
        "manifest",
        conveyance.as_deref().unwrap_or_default(),
        Paper::Landscape,
        FormHead::OurLetterhead,
    );
    let containers = waybills.iter().flat_map(|waybill| &waybill.containers);
    let containers: BTreeSet<&String> = containers.filter_map(|container| container.number.as_ref()).collect();
    let facts = [
        ("conveyance", conveyance.clone()),
        ("route", route.clone()),
        (
            "carrier",
            common(waybills, |waybill| waybill.carrier.clone().unwrap_or_default()),
        ),
        ("shipment-count", Some(waybills.len().to_string())),
        ("container-count", Some(containers.len().to_string())),
        ("date", Some(words.day_of(issuer.time))),
    ];
    let facts = facts
        .into_iter()
        .filter_map(|(code, value)| Some(issuer.fact(code, value?)));
    let facts: Vec<Cell> = facts.collect();
    sheet.add_boxes(&vec![1.0; facts.len()], facts);
    let mut table = Table::new(words, waybills);
    table.add_positions();
    table.add_plain(TEXT, "shipment", |waybill| text(waybill.view.number.as_str()));
    table.add_plain(TEXT, "document", |waybill| optional(&waybill.document));
    table.add_plain(TEXT, "master-and-booking", |waybill| {
        let facts = &waybill.freight.facts;
        text(joined(
            [&facts.master_bill, &facts.booking, &facts.load].into_iter().flatten(),
            "\n",
        ))
    });
    table.add_plain(TEXT, "container-number", |waybill| text(container_numbers(waybill)));
    let kinds = |waybill: &Waybill| {
        joined(
            waybill
                .containers
                .iter()
                .filter_map(|container| container.kind.as_ref()),
            "\n",
        )
    };
    table.add_plain(TEXT, "container-type", |waybill| text(kinds(waybill)));
    table.add_plain(TEXT, "seal-number", |waybill| text(seal_numbers(waybill)));
    let format = issuer.format();
    table.add_plain(WIDE, "consignor", |waybill| {
        text(format.localize(&waybill.consignor.name))
    });
    table.add_plain(WIDE, "consignee", |waybill| {
        text(format.localize(&waybill.consignee.name))
    });
    if conveyance.is_none() {
        table.add_plain(TEXT, "conveyance", |waybill| optional(&waybill.conveyance));
    }
    if route.is_none() {
        table.add_plain(WIDE, "route", |waybill| text(issuer.route(waybill)));
    }
    table.add_plain(WIDE, "description", |waybill| text(cargo(issuer, waybill)));
    // A sum with an unknown term would understate the load.
    let mut counts = waybills.iter().map(|waybill| waybill.totals.packages);
    let packages = counts.try_fold(0_u32, |sum, count| sum.checked_add(count).filter(|_| count > 0));
    let count = |waybill: &Waybill| issuer.count(waybill.totals.packages);
    table.add(
        NUMBER,
        ["package-count", ""],
        count,
        issuer.count(packages.unwrap_or(0)),
    );
    let mut masses = waybills.iter().map(|waybill| waybill.totals.gross_grams);
    let gross = masses.try_fold(0_i64, |sum, grams| sum.checked_add(grams?));
    table.add_mass("gross-weight", |waybill| waybill.totals.gross_grams, gross);
    sheet.add_table(table.finish(words.label("total")));
    sheet
}

/// The list of all pallets; in print also a page to put on each.
pub(super) fn pallet_lists(
    issuer: &Issuer,
    waybill: &Waybill,
    pallets: &[HandlingUnit],
    is_printed: bool,
) -> Vec<Sheet> {
    let single = pallets.chunks(1).filter(|_| is_printed && pallets.len() > 1);
    let lists = std::iter::once(pallets).chain(single);
    lists.map(|listed| pallet_list(issuer, waybill, listed)).collect()
}

fn pallet_list(issuer: &Issuer, waybill: &Waybill, pallets: &[HandlingUnit]) -> Sheet {
    let words = issuer.words;
    let mut sheet = issuer.start(
        "pallet-list",
        &waybill.view.number,
        Paper::Portrait,
        FormHead::OurLetterhead,
    );
    if let [pallet] = pallets {
        let name = format!("{} {}", words.label("pallet"), pallet.number);
        sheet.add_text(Cell::new(Style::Title, name).aligned(Align::Centre));
    }
    let facts = vec![
        issuer.fact("shipment", waybill.view.number.as_str()),
        issuer.fact("customer-reference", waybill.references.join(", ")),
        issuer.fact("container-number", container_numbers(waybill)),
        issuer.fact("date", words.day_of(issuer.time)),
    ];
    sheet.add_boxes(&[1.0; 4], facts);
    let parties = vec![
        issuer.field("", "consignor", issuer.party(&waybill.consignor), 2),
        issuer.field("", "consignee", issuer.party(&waybill.consignee), 2),
    ];
    sheet.add_boxes(&[1.0; 2], parties);
    let mut table = Table::new(words, pallets);
    table.add_plain(NUMBER, "pallet", |pallet| words.number(pallet.number, 0));
    table.add_plain(TEXT, "sscc", |pallet| optional(&pallet.sscc));
    table.add_plain(WIDE, "marks", |pallet| text(pallet.marks.join(", ")));
    table.add_plain(WIDE, "description", |pallet| text(issuer.contents(pallet).join("\n")));
    let packages = issuer.count(pallets.iter().map(|pallet| pallet.packages).sum());
    table.add(
        NUMBER,
        ["package-count", ""],
        |pallet| issuer.count(pallet.packages),
        packages,
    );
    let gross = pallets
        .iter()
        .try_fold(0_i64, |sum, pallet| sum.checked_add(pallet.gross_grams?));
    table.add_mass("gross-weight", |pallet| pallet.gross_grams, gross);
    sheet.add_table(table.finish(words.label("total")));
    sheet
}

impl Issuer {
    /// A line for each of the goods of a pallet or package.
    pub(super) fn contents(&self, unit: &HandlingUnit) -> Vec<String> {
        let lines = unit.contents.iter().map(|(name, quantity)| {
            let quantity = quantity
                .as_ref()
                .map(|quantity| self.quantity(quantity))
                .unwrap_or_default();
            joined([quantity.as_str(), self.format().localize(name)], " ")
        });
        lines.collect()
    }
}

/// The names of the goods, with each dangerous one in full.
fn cargo(issuer: &Issuer, waybill: &Waybill) -> String {
    joined(
        [issuer.goods_summary(waybill), waybill.dangerous_goods.join("\n")],
        "\n",
    )
}
