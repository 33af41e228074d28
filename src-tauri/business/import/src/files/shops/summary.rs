//! Formats consumers' orders for the preview, and sums up the orders of each shop.

use super::head::Status;
use crate::files::field_values::FieldValues;
use crate::files::types::ImportNote;
use base::i18n::{self, Language};
use formats::cell_value::{ImportValue, money_value};
use formats::currencies::money_text;
use std::collections::BTreeMap;
use trade::consumers::types::{Consumer, ShopSale};
use workspace::query::names::number_of;

pub(super) fn status_text(status: Status, language: Language) -> String {
    i18n::translate(language, &format!("import.answer.shop-status.{}", status.name()), &[])
}

pub(super) fn goods_text(sale: &ShopSale) -> String {
    let lines = sale.lines.iter().map(|line| {
        let sold = if line.sku.is_empty() { &line.title } else { &line.sku };
        let ours = line.product.as_ref().map(number_of);
        match ours.filter(|ours| !ours.eq_ignore_ascii_case(sold)) {
            Some(ours) => format!("{} × {sold} → {ours}", line.quantity),
            None => format!("{} × {sold}", line.quantity),
        }
    });
    lines.collect::<Vec<_>>().join(", ")
}

pub(super) fn address_text(person: &Consumer, country: &str) -> String {
    let street = person.street.join(", ");
    let town = format!("{} {}", person.postcode, person.town);
    let parts: [&str; 10] = [
        &person.name,
        &person.company,
        &street,
        town.trim(),
        &person.region,
        country,
        &person.phone,
        &person.email,
        &person.note,
        person.shipping_method.as_deref().unwrap_or_default(),
    ];
    parts
        .into_iter()
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join(", ")
}

pub(super) fn preview_values(sale: &ShopSale, person: &Consumer, language: Language) -> FieldValues {
    let texts = [
        ("number", sale.number.clone()),
        ("status", status_text(Status::of(sale), language)),
        ("recipient", person.name.clone()),
        ("country", sale.country.clone()),
        ("goods", goods_text(sale)),
        ("currency", sale.currency.clone()),
    ];
    let amounts = [
        ("total", sale.amounts.total),
        ("goods_value", sale.amounts.net),
        ("freight", sale.amounts.shipping),
        ("total_tax", sale.amounts.vat),
        ("duties", sale.amounts.duties),
        ("charges", sale.amounts.other),
        ("refunded", sale.refunded_in_shop),
    ];
    let amounts = amounts
        .into_iter()
        .filter(|(_, amount)| *amount != 0)
        .map(|(field, amount)| (field, money_value(amount, &sale.currency)));
    let texts = texts.into_iter().map(|(field, text)| (field, ImportValue::Text(text)));
    let all = texts
        .chain(amounts)
        .chain([("ordered", ImportValue::Day(sale.ordered_on.clone()))]);
    all.map(|(field, value)| (field.to_owned(), value)).collect()
}

/// The file's orders of one shop, as they will stand.
#[derive(Default)]
pub(super) struct Summary {
    counts: [u32; Status::ALL.len()],
    /// Of the paid and shipped ones, by currency.
    totals: BTreeMap<String, i64>,
}

impl Summary {
    /// Counts an order. One with our own parcel is stored as paid, but is shipped to the user.
    pub(super) fn add(&mut self, sale: &ShopSale, has_parcel: bool) {
        let status = Status::of(sale).max(if has_parcel { Status::Shipped } else { Status::Unpaid });
        self.counts[status as usize] += 1;
        if matches!(status, Status::Held | Status::Paid | Status::Shipped) {
            let total = self.totals.entry(sale.currency.clone()).or_default();
            *total = total.saturating_add(sale.amounts.total);
        }
    }

    pub(super) fn note(&self, shop: &str, language: Language) -> ImportNote {
        let totals: Vec<String> = self
            .totals
            .iter()
            .map(|(currency, total)| money_text(*total, currency))
            .collect();
        let value = if totals.is_empty() {
            "0".to_owned()
        } else {
            totals.join(" + ")
        };
        let code = "import.shop.summary";
        let counts = self.counts.map(|count| count.to_string());
        let mut values = vec![("shop", shop), ("value", value.as_str())];
        values.extend(Status::ALL.map(|status| (status.name(), counts[status as usize].as_str())));
        ImportNote {
            code: code.to_owned(),
            reason: i18n::translate(language, code, &values),
            value,
        }
    }
}
