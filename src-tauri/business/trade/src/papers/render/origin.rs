//! Lays out the documents on non-preferential origin: the application for a certificate, and the exporter's own
//! statement. Neither claims a tariff preference, which the EU does not grant to goods from China.

use super::boxes::Form;
use super::consignment::TradeLine;
use super::table::{NUMBER, Table};
use print::page::{Cell, Style};

/// The particulars that a chamber of commerce or customs asks for, in the order of the certificate's boxes.
pub(super) fn application(form: &mut Form<'_>) {
    let words = form.words;
    let trade = form.trade;
    form.add_notice(words.stacked("not-a-certificate"));
    let numbers = form.heading_facts("document-number").into_iter();
    form.add_boxes(
        4,
        numbers.chain([
            form.invoice_fact(),
            form.credit_fact(),
            form.field("certificate-number", None),
        ]),
    );
    add_parties(form);
    let destination = trade
        .transport
        .as_ref()
        .and_then(|transport| transport.to.country.as_deref());
    let destination = words.country(destination.unwrap_or(&form.consignee().country));
    let countries = [
        form.origin_fact(),
        form.fact("destination-country", destination),
        form.incoterm_fact(),
    ];
    form.add_boxes(4, form.transport_facts().into_iter().chain(countries));
    form.add_boxes(4, form.package_facts());
    form.add_boxes(1, [form.marks_fact()]);
    let mut table = weighed_goods(form);
    if let Some(charges) = &trade.charges {
        let currency = charges.currency.as_str();
        let amount = |amount: Option<i64>| amount.map(|amount| words.amount(amount, currency)).unwrap_or_default();
        let value = |line: &TradeLine| amount(line.amount);
        let total = trade.goods_total();
        table.add(NUMBER, ["goods-value", currency], value, amount(total));
    }
    form.sheet.add_table(table.finish(words.label("total")));
    form.close(declaration(form, "origin-applied"));
}

pub(super) fn statement(form: &mut Form<'_>) {
    let words = form.words;
    let numbers = form.heading_facts("document-number").into_iter();
    form.add_boxes(4, numbers.chain([form.invoice_fact()]).chain(form.order_facts()));
    add_parties(form);
    form.add_boxes(4, form.transport_facts().into_iter().chain([form.origin_fact()]));
    let table = weighed_goods(form);
    form.sheet.add_table(table.finish(words.label("total")));
    form.close(declaration(form, "origin-declared").with_line(Style::Compact, words.stacked("no-preference")));
}

fn add_parties(form: &mut Form<'_>) {
    let parties = [form.party("exporter", &form.trade.seller), form.consignee_fact()];
    form.add_boxes(2, parties);
}

/// The goods with their quantities and net masses.
fn weighed_goods<'a>(form: &Form<'a>) -> Table<'a, TradeLine> {
    let mut table = form.goods_table();
    let total = form.trade.packing.totals.net_grams;
    table.add_quantities(|line| form.words.sold_quantity(line));
    table.add_mass("net-weight", |line| line.measures.net_grams, total);
    table
}

/// The exporter's declaration with the countries of origin.
fn declaration(form: &Form<'_>, code: &str) -> Cell {
    let origins = form.trade.origins();
    let declared = form.words.join("\n", |f| {
        let countries: Vec<String> = origins.iter().map(|code| f.country(code)).collect();
        f.translate(code, &[("countries", &countries.join(", "))])
    });
    form.fact("exporter-declares", declared)
}
