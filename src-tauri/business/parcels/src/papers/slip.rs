//! The packing slip, in the consumer's language and without prices. Its barcode is our number of the order.

use super::printer::{CodedSheet, Printer, barcode_room, qr_room, table};
use super::{Parcel, Products};
use crate::declare::dangerous_goods;
use crate::{language_of, page, seller_name};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use base::i18n::Language;
use goods::labels::address::base_url;
use goods::passport::printed::Printed;
use print::format::LocaleFormat;
use print::page::{Cell, Paper, SectionKind, Sheet, Style, fitted_column, left_column};
use serde::Deserialize;
use shipping::waybills::types::LabelStock;
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use trade::consumers;
use trade::consumers::types::Shop;
use workspace::query::names::{display_name, number_of};
use workspace::query::pending::PendingView;

const WORDS: &str = include_str!("../../../../../assets/consumers/slip.json");

#[derive(Default, Deserialize)]
struct Words {
    title: String,
    ordered: String,
    to: String,
    item: String,
    lot: String,
    quantity: String,
    scan: String,
    contact: String,
    returns: String,
    part: String,
    apart: String,
    replacement: String,
}

struct Styles {
    small: Style,
    plain: Style,
    strong: Style,
    title: Style,
}

struct Slips<'a> {
    paper: Paper,
    products: &'a Products,
    seller: &'a str,
    website: Option<String>,
}

pub(super) fn print(
    printer: &mut Printer<'_>,
    parcels: &[Parcel],
    products: &Products,
    stock: LabelStock,
) -> Result<()> {
    let words: BTreeMap<&str, Words> = serde_json::from_str(WORDS).map_err(UserError::bad_reply)?;
    let shops: BTreeMap<_, _> = consumers::shops(printer.workspace)?.into_iter().collect();
    let paper = if stock == LabelStock::Thermal {
        Paper::Label
    } else {
        Paper::Portrait
    };
    let us = display_name(printer.workspace, &PartyRef::Party(printer.workspace.party()))?;
    let slips = Slips {
        seller: us.texts().next().unwrap_or_default(),
        paper,
        products,
        website: base_url(printer.workspace)?,
    };
    printer.reply.needs_website = slips.website.is_none();
    let no_shop = Shop::default();
    let no_words = Words::default();
    printer.write("packing-slips", Language::En, parcels, |parcel| {
        let words = words.get(language_of(&parcel.order.sale.country)).unwrap_or(&no_words);
        slips.sheet(parcel, shops.get(&parcel.order.shop).unwrap_or(&no_shop), words)
    })?;
    if slips.website.is_some() {
        printer.reply.missing_pages = note_missing_pages(&printer.workspace.pending(), parcels)?;
    }
    Ok(())
}

/// Notes the slips whose page is not online, and counts them.
fn note_missing_pages(pending: &PendingView<'_>, parcels: &[Parcel]) -> Result<u32> {
    let orders = parcels.iter().map(|parcel| &parcel.single.lead);
    let pages = orders.map(|order| (&order.order, page::online::state(pending, order)));
    Ok(saturating_u32(Printed::Slips.note(pending.workspace, pages)? as u64))
}

impl Slips<'_> {
    fn styles(&self) -> Styles {
        let extra_size = if self.paper == Paper::Label { 0 } else { 4 };
        Styles {
            small: Style::Label(13 + extra_size, false),
            plain: Style::Label(16 + extra_size, false),
            strong: Style::Label(17 + extra_size, true),
            title: Style::Label(22 + extra_size, true),
        }
    }

    fn sheet(&self, parcel: &Parcel, shop: &Shop, words: &Words) -> CodedSheet {
        let sale = &parcel.order.sale;
        let Styles {
            small,
            plain,
            strong,
            title,
        } = self.styles();
        let qr = self
            .website
            .as_ref()
            .map(|website| format!("{website}/{}", page::path(&sale.page_token)));
        let mut sheet = Sheet::form(&words.title, &sale.number, self.paper);
        sheet.add_text(barcode_room());
        sheet.add_row(SectionKind::Title, &[1.0], vec![Cell::new(title, sheet.title.clone())]);
        let name = seller_name(shop, self.seller);
        let parties = Cell::new(strong, name)
            .with_line(plain, if self.seller == name { "" } else { self.seller })
            .with_line(plain, format!("{} {}\n ", words.ordered, sale.ordered_on))
            .with_line(small, &words.to)
            .with_line(plain, parcel.address());
        let code = qr.as_ref().map(|_| qr_room().with_line(small, &words.scan));
        let share = if self.paper == Paper::Label { 1.9 } else { 3.6 };
        sheet.add_row(
            SectionKind::Text,
            &[share, 1.0],
            vec![parties, code.unwrap_or_default()],
        );
        let columns = [
            (left_column(1.0), &*words.item),
            (fitted_column(false), &words.lot),
            (fitted_column(true), &words.quantity),
        ];
        sheet.add_table(table(small, columns, self.rows(parcel)));
        let mut closing = Cell::default();
        // A UN number and its proper shipping name are understood in every country.
        if !parcel.dangerous_goods.is_empty() {
            closing
                .lines
                .push((strong, dangerous_goods::entries(&parcel.dangerous_goods)));
        }
        let heading = |text: &str| (strong, format!("{text} {}", parcel.order.paid_sale().number));
        if parcel.is_replacement {
            closing.lines.push(heading(&words.replacement));
        } else if !parcel.apart.is_empty() {
            closing.lines.push(heading(&words.part));
            closing
                .lines
                .push((plain, format!("{}: {}", words.apart, parcel.apart)));
        }
        for (label, value) in [(&words.contact, &shop.contact), (&words.returns, &shop.return_address)] {
            closing
                .lines
                .extend(value.as_ref().map(|value| (small, format!("{label}: {value}"))));
        }
        sheet.add_text(closing.with_line(small, qr.clone().unwrap_or_default()));
        let number = number_of(&parcel.order.order);
        CodedSheet {
            sheet,
            footer: number.clone(),
            barcode: Some(number),
            qr,
        }
    }

    fn rows(&self, parcel: &Parcel) -> Vec<Vec<Cell>> {
        let sale = &parcel.order.sale;
        let Styles {
            small, plain, strong, ..
        } = self.styles();
        let f = LocaleFormat::new(Language::from_locale(language_of(&sale.country)));
        let rows = parcel.goods.iter().map(|(product, lot, quantity)| {
            // The consumer knows the shop's title. Variants that share a product each get their count.
            let mut sold = Vec::from_iter(&sale.lines);
            sold.retain(|line| line.product.as_ref() == Some(product) && line.quantity > 0 && !line.title.is_empty());
            let name = match sold.as_slice() {
                [] => self
                    .products
                    .get(product)
                    .map_or("", |view| f.localize(&view.name))
                    .to_owned(),
                [first, rest @ ..] if rest.iter().all(|line| line.title == first.title) => first.title.clone(),
                all => all
                    .iter()
                    .map(|line| format!("{} × {}", line.quantity, line.title))
                    .collect::<Vec<_>>()
                    .join("\n"),
            };
            vec![
                Cell::new(plain, name).with_line(small, number_of(product)),
                Cell::new(plain, lot.as_ref().map(|lot| lot.number.clone()).unwrap_or_default()),
                Cell::new(strong, f.decimal(quantity.value.into(), quantity.scale.into(), false)),
            ]
        });
        rows.collect()
    }
}
