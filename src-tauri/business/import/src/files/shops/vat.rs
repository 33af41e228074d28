//! Takes the VAT out of the prices of an export that states none. Otherwise the gross prices would be stored as net. An
//! order to a country without a listed EU rate stays as it is.

use super::sheet::{OrderRows, question};
use customs::packs::Packs;
use formats::answers::Question;
use formats::day::Day;
use formats::tax_numbers::vat_state;
use trade::consumers::types::{Shop, ShopSale};
use trade::pricing::apportion;

/// Deducts the destination's standard rate, if the user says that the shop's prices include it.
pub(super) fn deduct_unstated(rows: &OrderRows<'_>, shop: &Shop, packs: &Packs, sale: &mut ShopSale) {
    let export = rows.export;
    if export.has("total_tax") || export.has("tax") || sale.amounts.vat != 0 {
        return;
    }
    let day = Day::parse(&sale.ordered_on);
    let mut rates = packs
        .eu
        .vat_rates
        .iter()
        .filter(|rate| rate.country == vat_state(&sale.country));
    let Some(rate) = rates.find(|rate| day.iter().any(|day| rate.rule.is_in_force(*day))) else {
        return;
    };
    let asked = Question {
        row: Some(rows.first_row),
        accepts_text: false,
        ..question("shop-vat", &shop.name, &["included", "excluded"])
    };
    if export.answers.ask(asked).as_deref() != Some("included") {
        return;
    }
    let vat_in = |gross: i64| apportion(gross, &[rate.rate.of(10_000), 10_000])[0];
    sale.amounts.vat = vat_in(sale.amounts.shipping);
    sale.amounts.shipping -= sale.amounts.vat;
    for line in &mut sale.lines {
        line.vat = vat_in(line.net);
        line.net -= line.vat;
        sale.amounts.net -= line.vat;
        sale.amounts.vat += line.vat;
    }
}
