//! Fills a template's columns for one parcel. A template is a carrier's upload sheet. It takes either one row for each
//! item, or one row for the parcel, with the items in numbered columns or summed up.

use super::address::Address;
use super::headers::asks_about_hazards;
use super::types::{BookingColumn, BookingField, BookingTemplate};
use crate::declare::dangerous_goods::AcceptedGoods;
use crate::declare::route::Route;
use base::i18n::Language;
use customs::trade_documents::{DeclarationDocument, DeclaredLine};
use formats::countries;
use formats::dangerous_goods::denies;
use formats::decimal::Decimal;
use formats::list_file::Cell;
use print::format::LocaleFormat;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::money::minor_digits;
use trade::consumers::types::{Consumer, ConsumerOrder};
use workspace::query::names::number_of;

pub(super) struct BookedParcel<'a> {
    pub(super) template: &'a BookingTemplate,
    pub(super) order: &'a ConsumerOrder,
    pub(super) person: &'a Consumer,
    pub(super) address: Address,
    /// What its CN22 states.
    pub(super) document: DeclarationDocument,
    pub(super) route: Route,
    pub(super) ioss: Option<String>,
    /// By product number.
    pub(super) chinese_names: BTreeMap<String, String>,
    pub(super) dangerous_goods: BTreeSet<AcceptedGoods>,
}

fn text(value: &str) -> Option<Cell> {
    (!value.is_empty()).then(|| Cell::Text(value.to_owned()))
}

fn number(value: Decimal) -> Option<Cell> {
    Some(Cell::Number(value.to_string()))
}

fn weight(kilograms: Decimal, column: &BookingColumn) -> Option<Cell> {
    let factor: u32 = if column.in_grams { 1000 } else { 1 };
    number(kilograms.rounded(3).times(factor.into()))
}

/// The sum of a value over the lines; `None` if any is unknown, for which zero also stands.
fn sum(lines: &[DeclaredLine], value: impl Fn(&DeclaredLine) -> Option<Decimal>) -> Option<Decimal> {
    lines
        .iter()
        .map(|line| value(line).filter(|known| *known > Decimal::ZERO))
        .sum()
}

/// The distinct values of the lines, joined by commas.
fn list(lines: &[DeclaredLine], value: impl Fn(&DeclaredLine) -> Option<String>) -> Option<Cell> {
    let mut distinct: Vec<String> = Vec::new();
    for found in lines.iter().filter_map(value) {
        if !found.is_empty() && !distinct.contains(&found) {
            distinct.push(found);
        }
    }
    text(&distinct.join(", "))
}

impl BookedParcel<'_> {
    pub(super) fn rows(&self) -> Vec<Vec<Cell>> {
        let lines = &self.document.lines;
        let row = |lines: &[DeclaredLine]| {
            Vec::from_iter(self.template.columns.iter().map(|column| self.cell(column, lines)))
        };
        if self.template.has_item_rows {
            return lines.chunks(1).map(row).collect();
        }
        vec![row(lines)]
    }

    /// A column's value, or else its fixed text. A numbered column, such as `Quantity 2`, is about that line alone.
    fn cell(&self, column: &BookingColumn, lines: &[DeclaredLine]) -> Cell {
        let own = match column.item {
            Some(item) => lines.chunks(1).nth(item.saturating_sub(1) as usize),
            None => Some(lines),
        };
        let Some(own) = own else { return Cell::Empty };
        // A fixed IOSS number is ignored: it would fill the cell for exactly those parcels that must not have one.
        let has_default = column.field != Some(BookingField::Ioss) && !self.is_denied_by(column);
        self.value(column, own)
            .or_else(|| text(&column.text).filter(|_| has_default))
            .unwrap_or(Cell::Empty)
    }

    /// Whether a column's fixed text would deny the parcel's dangerous goods. It is then left out.
    pub(super) fn is_denied_by(&self, column: &BookingColumn) -> bool {
        !self.dangerous_goods.is_empty() && denies(&column.text) && asks_about_hazards(&column.header)
    }

    /// Adds the UN numbers of these lines to their description, and those of sets, which have no line of their own.
    fn describe(&self, description: Option<Cell>, lines: &[DeclaredLine]) -> Option<Cell> {
        let has_line = |lines: &[DeclaredLine], goods: &AcceptedGoods| {
            let mut descriptions = lines.iter().filter_map(|line| line.description.as_ref());
            descriptions.any(|description| description.contains(&goods.un_number))
        };
        let mut description = description?.text();
        for goods in &self.dangerous_goods {
            let is_meant = has_line(lines, goods) || !has_line(&self.document.lines, goods);
            if is_meant && !description.contains(&goods.un_number) {
                description = format!("{description} ({})", goods.un_number);
            }
        }
        text(&description)
    }

    /// The carrier's service code for the order's shipping method. Of several matching methods, the longest wins.
    pub(super) fn service(&self) -> Option<&str> {
        let method = self.person.shipping_method.as_ref()?.to_lowercase();
        let services = self.template.services.iter();
        let fitting = services.filter(|service| method.contains(&service.method.trim().to_lowercase()));
        fitting
            .max_by_key(|service| service.method.len())
            .map(|service| service.code.trim())
    }

    fn value(&self, column: &BookingColumn, lines: &[DeclaredLine]) -> Option<Cell> {
        use BookingField as F;
        let Self {
            order,
            person,
            address,
            document,
            ..
        } = self;
        let digits = u32::from(minor_digits(&order.sale.currency));
        let quantity = sum(lines, |line| line.quantity);
        let each = |total: Decimal| quantity.map(|quantity| total.pro_rata(1.into(), quantity));
        let names = address
            .name
            .rsplit_once(' ')
            .filter(|_| self.template.has(F::FirstName));
        match column.field? {
            F::Reference => text(&number_of(&order.order)),
            F::ShopNumber => text(&order.sale.number),
            F::Tracking => text(order.numbers.tracking.as_deref()?),
            F::Name => text(&address.name),
            F::FirstName => text(names?.0),
            F::LastName => text(names.map_or(address.name.as_str(), |(_, last)| last)),
            F::Company => text(&person.company),
            F::Street => text(&address.street),
            F::HouseNumber => text(&address.house_number),
            F::StreetExtra => text(&address.extra),
            F::Postcode => text(&person.postcode),
            F::Town => text(&person.town),
            F::Region => text(&person.region),
            F::Country => text(&order.sale.country),
            F::CountryAlpha3 => text(countries::alpha3(&order.sale.country).unwrap_or(&order.sale.country)),
            F::CountryName => text(&LocaleFormat::new(Language::En).country(&order.sale.country)),
            F::Phone => text(&person.phone),
            F::Email => text(&person.email),
            // The gross mass would be too low while any net mass is unknown.
            F::Weight => weight(sum(&document.lines, |line| line.net).and(document.gross)?, column),
            F::Currency => text(&order.sale.currency),
            F::Freight => number(document.freight?),
            F::Ioss => text(self.ioss.as_deref()?),
            F::Method => text(person.shipping_method.as_deref()?),
            F::Service => text(self.service()?),
            F::Note => text(&crate::packed::short_note(person)),
            F::Value => number(sum(&document.lines, |line| line.total)?),
            F::Description => self.describe(list(lines, |line| line.description.clone()), lines),
            F::DescriptionZh => {
                let names = list(lines, |line| self.chinese_names.get(line.item.as_ref()?).cloned());
                self.describe(names, lines)
            }
            F::Sku => list(lines, |line| line.merchant.clone()),
            F::Quantity => number(quantity?),
            F::UnitValue => number(each(sum(lines, |line| line.total)?)?.rounded(digits)),
            F::ItemValue => number(sum(lines, |line| line.total)?),
            F::UnitWeight => weight(each(sum(lines, |line| line.net)?)?, column),
            F::NetWeight => weight(sum(lines, |line| line.net)?, column),
            F::HsCode => list(lines, |line| line.tariff.clone()),
            F::Origin => list(lines, |line| line.origin.clone()),
        }
    }
}
