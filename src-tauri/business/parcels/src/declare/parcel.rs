//! What both declarations state of a parcel: its packed goods with their origin, mass and intrinsic value. The two are
//! China's export list (9610) and the EU's import declaration (H7). The intrinsic value is the price without VAT and
//! freight.

use super::boxes::ParcelBox;
use super::declared::reference;
use super::entries::{Form, Owner, Rule, number};
use super::route::eu_warehouse;
use super::types::ParcelEntryGroup;
use base::error::{ErrorCode, Result};
use customs::export_declaration::retail::RetailProduct;
use customs::trade_documents::{DeclarationDocument, DeclaredLine};
use formats::decimal::{Decimal, apportion};
use ledger::Subject;
use std::collections::BTreeMap;
use std::rc::Rc;
use systems::State;
use systems::shared::money::minor_digits;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, Shop};
use trade::packing::dangerous_goods::{Statement, statement};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

pub(super) struct Parcel<'a> {
    /// The lead order of its box.
    pub(super) order: &'a ConsumerOrder,
    pub(super) shop: Rc<Shop>,
    /// The product of each line.
    pub(super) products: Vec<Rc<RetailProduct>>,
    /// The UN number of each line, if its product has one.
    pub(super) un_numbers: Vec<Option<String>>,
    pub(super) document: DeclarationDocument,
    /// Whether one of its lots was entered in the EU.
    pub(super) has_eu_stock: bool,
}

impl Parcel<'_> {
    pub(super) fn shop_owner(&self) -> Owner {
        Owner {
            group: ParcelEntryGroup::Shop,
            about: self.order.shop.clone(),
            name: self.shop.code.clone(),
        }
    }
}

pub(super) fn product_owner(product: &RetailProduct) -> Owner {
    Owner {
        group: ParcelEntryGroup::Goods,
        about: product.subject.clone(),
        name: product.view.number.clone(),
    }
}

/// The quantity of each order, by product and origin.
type Contents<'a> = BTreeMap<(Subject, Option<String>), Vec<(&'a ConsumerOrder, Decimal)>>;

/// Reads parcels, and caches the shops, products and lots that they share.
#[derive(Default)]
pub(super) struct ParcelReader {
    shops: BTreeMap<Subject, Rc<Shop>>,
    products: BTreeMap<Subject, Rc<RetailProduct>>,
    gross_grams: BTreeMap<Subject, String>,
    statements: BTreeMap<Subject, Statement>,
    warehouses: BTreeMap<Subject, Option<String>>,
    origins: BTreeMap<Subject, Option<String>>,
}

fn cached<T: Clone>(known: &mut BTreeMap<Subject, T>, key: &Subject, read: impl FnOnce() -> Result<T>) -> Result<T> {
    if !known.contains_key(key) {
        known.insert(key.clone(), read()?);
    }
    Ok(known[key].clone())
}

impl ParcelReader {
    /// The goods of a box, and whether one of its lots was entered in the EU.
    fn contents<'a>(&mut self, pending: &PendingView<'_>, packed: &'a ParcelBox) -> Result<(Contents<'a>, bool)> {
        let mut contents = Contents::new();
        let mut has_eu_stock = false;
        for order in packed.orders() {
            for content in packed.contents(pending, order)? {
                has_eu_stock |= self.lies_in_eu(pending, &content.lot)?;
                let origin = cached(&mut self.origins, &content.lot, || origin_of(pending, &content.lot))?;
                let quantity = Decimal::from_minor(content.quantity.value, content.quantity.scale.into());
                let parts = contents.entry((content.product, origin)).or_default();
                match parts.last_mut() {
                    Some((last, sum)) if last.order == order.order => *sum = *sum + quantity,
                    _ => parts.push((order, quantity)),
                }
            }
        }
        Ok((contents, has_eu_stock))
    }

    pub(super) fn read<'a>(&mut self, form: &mut Form<'_>, packed: &'a ParcelBox) -> Result<Parcel<'a>> {
        let pending = form.pending.clone();
        let order = &packed.lead;
        let sale = &order.sale;
        let (contents, has_eu_stock) = self.contents(&pending, packed)?;
        let mut products = Vec::new();
        let mut un_numbers = Vec::new();
        let mut lines = Vec::new();
        for (at, ((subject, origin), parts)) in (1..).zip(contents) {
            let quantity: Decimal = parts.iter().map(|(_, part)| *part).sum();
            let product = cached(&mut self.products, &subject, || {
                RetailProduct::read(&pending, &subject, None).map(Rc::new)
            })?;
            let stated = cached(&mut self.gross_grams, &subject, || {
                let grams = trade::packing::stated::gross_kg(&pending, &subject)?.map(|mass| mass.times(1000.into()));
                Ok(grams.map(|grams| grams.to_string()).unwrap_or_default())
            })?;
            let grams = form.ask(&product_owner(&product), "gross-grams", &stated, Rule::OptionalNumber)?;
            let mut total = Decimal::ZERO;
            for (sold_in, part) in parts {
                total = total + value(form, sold_in, &product, part)?;
            }
            lines.push(DeclaredLine {
                number: Some(at),
                origin,
                gross: Some(kilograms(number(&grams).times(quantity))),
                total: Some(total),
                ..line(form, &product, quantity)?
            });
            products.push(product);
            un_numbers.push(
                match cached(&mut self.statements, &subject, || statement(&pending, &subject))? {
                    Statement::Dangerous { un_number, .. } => un_number,
                    _ => None,
                },
            );
        }
        // A product's gross mass is optional and zero if unknown, so its net mass is the least that counts.
        let masses: Vec<Decimal> = lines.iter().filter_map(|line| line.net.max(line.gross)).collect();
        let net: Decimal = lines.iter().filter_map(|line| line.net).sum();
        let firm = form.firm(ParcelEntryGroup::General);
        let packaging = form.ask(&firm, "packaging-grams", "", Rule::Grams(0))?;
        let gross = masses.iter().copied().sum::<Decimal>() + kilograms(number(&packaging));
        // The packaging is spread over the lines, so that their gross masses add up to the parcel's.
        for (line, share) in lines.iter_mut().zip(apportion(gross, &masses, 3)) {
            line.gross = Some(share);
        }
        let document = DeclarationDocument {
            number: Some(reference(pending.workspace, &order.order)?),
            date: Some(form.today),
            order: Some(number_of(&order.order)),
            transport_document: order.numbers.tracking.clone(),
            consumer: Some(true),
            destination: Some(sale.country.clone()),
            currency: Some(sale.currency.clone()),
            goods: lines.iter().map(|line| line.total).sum(),
            freight: Some(Decimal::from_minor(
                packed.freight(),
                minor_digits(&sale.currency).into(),
            )),
            gross: Some(gross),
            net: Some(net),
            packages: Some(1),
            lines,
            ..DeclarationDocument::default()
        };
        Ok(Parcel {
            order,
            shop: self.shop(&pending, &order.shop)?,
            products,
            un_numbers,
            document,
            has_eu_stock,
        })
    }

    fn shop(&mut self, pending: &PendingView<'_>, partner: &Subject) -> Result<Rc<Shop>> {
        cached(&mut self.shops, partner, || {
            let shop = consumers::shop(pending.workspace, partner)?;
            shop.map(Rc::new).ok_or_else(|| ErrorCode::DetailsNotHere.into())
        })
    }

    fn lies_in_eu(&mut self, pending: &PendingView<'_>, lot: &Subject) -> Result<bool> {
        Ok(cached(&mut self.warehouses, lot, || eu_warehouse(pending, lot))?.is_some())
    }
}

/// A lot's country of origin: the stated one, or else the country in the UN/LOCODE of its place.
fn origin_of(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<String>> {
    Ok(match pending.state(subject)?.as_deref() {
        Some(State::Lot(lot)) => lot
            .origin
            .clone()
            .or_else(|| lot.place.as_ref()?.locode.as_ref()?.get(..2).map(str::to_owned)),
        _ => match pending.view_or_disclosure(subject)? {
            Some(View::Disclosed(lot)) => lot.facts.and_then(|facts| facts.origin),
            _ => None,
        },
    })
}

fn kilograms(grams: Decimal) -> Decimal {
    grams.pro_rata(1.into(), 1000.into()).rounded(3)
}

/// The customs value of a quantity of a product: its share of what the order paid, without VAT.
fn value(form: &mut Form<'_>, order: &ConsumerOrder, product: &RetailProduct, quantity: Decimal) -> Result<Decimal> {
    let sale = &order.sale;
    let lines = order.valued_lines();
    let owner = product_owner(product);
    let digits = minor_digits(&sale.currency).into();
    let sold = || {
        lines
            .iter()
            .filter(|line| line.product.as_ref() == Some(&product.subject))
    };
    let paid: Decimal = sold().map(|line| Decimal::from_minor(line.net, digits)).sum();
    let total = if paid > Decimal::ZERO {
        paid.pro_rata(quantity, sold().map(|line| Decimal::from(line.quantity)).sum())
    } else {
        // Customs accept no goods without a value, so one is asked for free goods.
        number(&form.ask(&owner, &format!("free-value.{}", sale.currency), "", Rule::Number)?).times(quantity)
    };
    Ok(total.rounded(digits))
}

fn line(form: &mut Form<'_>, product: &RetailProduct, quantity: Decimal) -> Result<DeclaredLine> {
    let view = &product.view;
    let grams = match view.unit.grams().or(view.net_grams) {
        Some(grams) => Decimal::from_minor(grams, 0),
        None => number(&form.ask(&product_owner(product), "net-grams", "", Rule::Grams(1))?),
    };
    Ok(DeclaredLine {
        item: Some(view.number.clone()),
        quantity: Some(quantity),
        unit: Some(format!("{:?}", view.unit)),
        net: Some(kilograms(grams.times(quantity))),
        standard: product.identifiers.standard.clone().or_else(|| view.gtin.clone()),
        ..DeclaredLine::default()
    })
}
