//! Lays out the documents for the carrier and the receiver, which show no prices: packing list and shipping instruction.
//! A *range* is a run of cartons with equal contents, such as numbers 1–20; a mixed range holds several products.

use super::boxes::Form;
use super::consignment::{CARTON, TradeLine};
use super::table::{NUMBER, TEXT, Table, WIDE, text};
use crate::pricing::{SellingUnit, SellingUnitKind};
use crate::shipments::types::{Dimensions, PackedRange, PackingList, RangeContent};
use crate::wording::Languages;
use goods::supply_chain::lots::lot_numbers::plain_number;
use ledger::Subject;
use print::format::LocaleFormat;
use print::page::{Cell, Style};
use std::collections::BTreeSet;
use systems::shared::order_terms::Incoterm;
use systems::{HasSubjectType, SubjectType};
use workspace::query::plan_fields::Measures;

/// One product in a range of cartons. In a mixed range, only the first row shows the cartons' count, size and weight.
struct PackedRow<'a> {
    range: &'a PackedRange,
    content: &'a RangeContent,
    line: &'a TradeLine,
    is_first: bool,
}

impl PackedRow<'_> {
    /// The selling unit in which the contents are counted, if any. Goods sold by the carton are counted in the unit of
    /// the stock, since the cartons are the packages.
    fn selling_unit(&self) -> Option<&SellingUnit> {
        let unit = self.line.terms.selling_unit.as_ref()?;
        let count = unit.whole_count(&self.content.per_carton);
        (unit.kind != SellingUnitKind::Carton && count.is_some()).then_some(unit)
    }

    fn measures(&self) -> Measures {
        Measures {
            net_grams: self.content.net_total(self.range.totals.packages),
            ..if self.is_first {
                self.range.totals
            } else {
                Measures::default()
            }
        }
    }

    /// The marks of the cartons, repeated in each row since rows may be on different pages.
    fn marks(&self) -> Cell {
        let span = |first: &str, last: &str| {
            if first == last {
                first.to_owned()
            } else {
                format!("{first}–{last}")
            }
        };
        let numbers = span(&self.range.first, &self.range.last);
        match &self.range.written {
            // Labels and the receiver's count go by the numbers.
            Some((first, last)) => text(span(first, last)).with_line(Style::Muted, format!("({numbers})")),
            None => text(numbers),
        }
    }

    /// The name, and below it the cartons' size and place and the lots or serial numbers.
    fn description(&self, words: Languages, packing: &PackingList) -> Cell {
        let range = self.range;
        let first = LocaleFormat::new(words.first);
        let numbered = |code: &str, number: u32| format!("{} {number}", first.message(code));
        let container = range.container.filter(|_| packing.containers.len() > 1);
        let carton = [
            (range.kind != CARTON).then(|| words.join(" / ", |f| f.package_kind(&range.kind))),
            range.size.map(|size| centimetres(words, size)),
            range.pallet.map(|pallet| numbered("pallet", pallet)),
            container.map(|container| numbered("container", container)),
        ];
        let mut details: Vec<String> = carton.into_iter().flatten().filter(|_| self.is_first).collect();
        let with_expiry = |goods: &Subject| {
            let number = self.printed_number(goods);
            match packing.expiry_dates.get(goods) {
                Some(day) => format!("{number} ({})", first.translate("expires", &[("date", day.as_str())])),
                None => number,
            }
        };
        for (wanted, code) in [(SubjectType::Lot, "lot"), (SubjectType::Item, "serial")] {
            let goods = self.content.goods.iter().filter(|goods| goods.is_a(wanted));
            let mut seen = BTreeSet::new();
            let mut numbers: Vec<String> = goods.map(with_expiry).collect();
            numbers.retain(|number| seen.insert(number.clone()));
            if !numbers.is_empty() {
                details.push(format!("{} {}", first.message(code), numbers.join(", ")));
            }
        }
        // The columns say what these cartons hold, which may be less than those that were sold.
        let note = self.selling_unit().map(|_| words.selling_note(self.line, None));
        text(words.local(&self.line.name))
            .with_line(Style::Compact, note.unwrap_or_default())
            .with_line(Style::Muted, details.join(" · "))
    }

    /// A lot's carton number, or an item's number without its product's.
    fn printed_number(&self, goods: &Subject) -> String {
        if let Some((_, carton)) = self.content.lot_numbers.iter().find(|(lot, _)| lot == goods) {
            return carton.clone();
        }
        let number = plain_number(goods, &self.line.number);
        let serial = number.strip_prefix(self.line.number.as_str());
        let serial = serial.and_then(|rest| rest.strip_prefix('.')).map(str::to_owned);
        serial.unwrap_or(number)
    }
}

fn centimetres(words: Languages, size: Dimensions) -> String {
    let sides = [size.length_mm, size.width_mm, size.height_mm];
    // `quantity` takes millionths, and a millimetre is 100 000 millionths of a centimetre.
    let sides = sides.map(|mm| words.quantity(i64::from(mm) * 100_000));
    let sides = sides.into_iter().flat_map(|cell| cell.lines).map(|(_, side)| side);
    format!("{}\u{a0}cm", sides.collect::<Vec<_>>().join("×"))
}

fn count(words: Languages, packages: u32) -> Cell {
    match packages {
        0 => Cell::default(),
        _ => words.number(packages, 0),
    }
}

pub(super) fn packing_list(form: &mut Form<'_>) {
    let numbers = form.heading_facts("document-number").into_iter();
    form.add_boxes(4, numbers.chain([form.invoice_fact()]).chain(form.order_facts()));
    form.add_parties();
    form.add_boxes(4, form.transport_facts().into_iter().chain([form.origin_fact()]));
    form.add_boxes(2, [form.marks_fact(), form.container_fact()]);
    add_ranges(form);
    add_cargo(form);
    add_pallets(form);
    if form.trade.packing.containers.len() > 1 {
        add_containers(form);
    }
    // The totals go beside the signature, so that the signature is never alone on a page.
    let totals = form
        .package_facts()
        .into_iter()
        .fold(Cell::default(), Cell::with_lines_of);
    form.close(totals);
}

fn add_ranges(form: &mut Form<'_>) {
    let words = form.words;
    let trade = form.trade;
    let packing = &trade.packing;
    let mut rows = Vec::new();
    for range in &packing.ranges {
        for (index, content) in range.contents.iter().enumerate() {
            rows.extend(trade.lines.get(content.line).map(|line| PackedRow {
                range,
                content,
                line,
                is_first: index == 0,
            }));
        }
    }
    let mut table = Table::new(words, &rows);
    table.add_plain(TEXT, "carton-numbers", PackedRow::marks);
    table.add_plain(TEXT, "article", |row| text(row.line.number.as_str()));
    table.add_plain(TEXT, "customer-article", |row| {
        text(row.line.terms.customer_article.as_deref().unwrap_or_default())
    });
    table.add_plain(WIDE, "description", |row| row.description(words, packing));
    let cartons = |row: &PackedRow<'_>| count(words, row.measures().packages);
    table.add(
        NUMBER,
        ["package-count", ""],
        cartons,
        count(words, packing.totals.packages),
    );
    table.add_plain(NUMBER, "per-package", |row| {
        words.quantity(words.in_unit(&row.content.per_carton, row.selling_unit()).millionths)
    });
    table.add_quantities(|row| words.in_unit(&row.content.quantity, row.selling_unit()));
    table.add_measures(PackedRow::measures, packing.totals);
    form.sheet.add_table(table.finish(words.label("total")));
}

/// Adds the goods that are known only by description, and the dangerous ones.
fn add_cargo(form: &mut Form<'_>) {
    let cargo = form
        .trade
        .packing
        .cargo
        .as_ref()
        .map(|cargo| cargo.description.as_str());
    form.add_boxes(1, [form.fact("description", cargo.unwrap_or_default())]);
    let dangerous = form
        .trade
        .transport
        .as_ref()
        .map(|transport| transport.dangerous_goods.join("\n"));
    form.add_boxes(1, [form.fact("dangerous-goods", dangerous.unwrap_or_default())]);
}

fn add_pallets(form: &mut Form<'_>) {
    let words = form.words;
    let packing = &form.trade.packing;
    let mut table = Table::new(words, &packing.pallets);
    table.add_plain(NUMBER, "pallet", |pallet| words.number(pallet.number, 0));
    table.add_plain(WIDE, "dimensions", |pallet| {
        text(pallet.size.map(|size| centimetres(words, size)).unwrap_or_default())
    });
    if packing.containers.len() > 1 {
        table.add_plain(NUMBER, "container", |pallet| {
            count(words, pallet.container.unwrap_or(0))
        });
    }
    table.add_plain(NUMBER, "package-count", |pallet| count(words, pallet.totals.packages));
    table.add_mass("tare", |pallet| pallet.tare_grams, None);
    table.add_measures(|pallet| pallet.totals, Measures::default());
    form.sheet.add_table(table.finish(String::new()));
}

fn add_containers(form: &mut Form<'_>) {
    let words = form.words;
    let packing = &form.trade.packing;
    // A space keeps the column, which would be dropped if empty, so that it can be filled in by hand.
    let or_blank = |value: &Option<String>| text(value.as_deref().unwrap_or(" "));
    let mut table = Table::new(words, &packing.containers);
    table.add_positions();
    table.add_plain(WIDE, "container-number", |container| or_blank(&container.number));
    table.add_plain(WIDE, "seal-number", |container| or_blank(&container.seal));
    table.add_plain(TEXT, "container-type", |container| or_blank(&container.kind));
    table.add_plain(NUMBER, "pallets", |container| count(words, container.pallets));
    table.add_plain(NUMBER, "package-count", |container| {
        count(words, container.totals.packages)
    });
    table.add_measures(|container| container.totals, Measures::default());
    form.sheet.add_table(table.finish(String::new()));
}

/// What the forwarder needs to book the transport and to draft the bill of lading.
pub(super) fn instruction(form: &mut Form<'_>) {
    let words = form.words;
    let trade = form.trade;
    let numbers = form.heading_facts("document-number").into_iter();
    form.add_boxes(4, numbers.chain([form.invoice_fact()]).chain(form.order_facts()));
    let notify = Some(form.notify_fact()).filter(|cell| !cell.is_empty());
    let notify = notify.unwrap_or_else(|| form.fact("notify", words.label("same-as-consignee")));
    let carrier = trade
        .transport
        .as_ref()
        .and_then(|transport| transport.carrier.as_deref());
    let parties = [
        form.party("consignor", &trade.seller),
        form.consignee_fact(),
        notify,
        form.field("carrier", carrier),
        form.address("ship-to", trade.ship_to.as_ref()),
    ];
    form.add_boxes(2, parties);
    // Under the E and F terms the buyer contracts for carriage.
    let freight = trade.delivery.as_ref().map(|delivery| match delivery.incoterm {
        Incoterm::EXW | Incoterm::FCA | Incoterm::FAS | Incoterm::FOB => words.label("freight-collect"),
        _ => words.label("freight-prepaid"),
    });
    let terms = [form.incoterm_fact(), form.field("freight-terms", freight.as_deref())];
    form.add_boxes(4, form.transport_facts().into_iter().chain(terms));
    form.add_boxes(4, form.package_facts());
    form.add_boxes(2, [form.marks_fact(), form.container_fact()]);
    add_cargo(form);
    let mut table = form.goods_table();
    let packages = |line: &TradeLine| count(words, line.measures.packages);
    table.add(
        NUMBER,
        ["package-count", ""],
        packages,
        count(words, trade.packing.totals.packages),
    );
    table.add_measures(|line| line.measures, trade.packing.totals);
    form.sheet.add_table(table.finish(words.label("total")));
    add_containers(form);
    form.close(form.field("special-instructions", None));
}
