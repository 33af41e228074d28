//! A parcel's order, waybill and declaration list for China's customs, under 9610. 9610 is the customs procedure for
//! e-commerce retail exports. Details that the order lacks are asked on the `Form`, which returns the stored or
//! proposed value and notes what is missing.

use super::declared::digest;
use super::entries::{Form, Rule, too_vague};
use super::parcel::{Parcel, product_owner};
use super::types::ParcelEntryGroup;
use base::error::Result;
use customs::cases::receipts::QUOTED_AS;
use customs::cases::types::{DeclarationBox as B, DeclarationCell};
use customs::messages::ceb::{Particulars, country_code, knows_currency};
use customs::packs::Packs;
use customs::trade_documents::{
    DeclarationDocument, DeclaredLine, NamedParty, Order, OrderLine, TradeDocuments, Waybill,
};
use formats::day::Day;
use formats::decimal::Decimal;
use std::collections::{BTreeMap, BTreeSet};
use systems::customs::records::Regime;
use systems::shared::goods::Mode;
use trade::consumers::types::Shop;
use workspace::query::names::number_of;
use workspace::read_model;

/// The limits of the messages, in characters.
const NAME: Rule<'_> = Rule::Text(100);
const CODE_CHARS: usize = 18;
const OFFICE_CHARS: usize = 4;
const ITEM_CHARS: usize = 20;
const CONTENTS_CHARS: usize = 200;
// China's codes for modes of transport.
const BY_SEA: &str = "2";
const BY_RAIL: &str = "3";
const BY_ROAD: &str = "4";
const BY_AIR: &str = "5";
const BY_POST: &str = "6";
/// The type of declaration list for simplified declaration; the ordinary type is `B`.
const SIMPLIFIED_LIST: &str = "A";

fn party(name: String, number: String) -> NamedParty {
    NamedParty {
        name: Some(name),
        number: Some(number).filter(|number| !number.is_empty()),
        ..NamedParty::default()
    }
}

/// The proposed name of the sales platform. A shop on its own server is its own platform. Order software such as 店小秘 is
/// not a platform, so nothing is proposed for it.
fn platform_name(shop: &Shop) -> &str {
    let mut known = ["Shopify", "Amazon", "eBay", "Etsy", "TikTok", "AliExpress", "Temu"].into_iter();
    match shop.platform.as_str() {
        "woocommerce" => &shop.name,
        other => known.find(|name| name.eq_ignore_ascii_case(other)).unwrap_or_default(),
    }
}

fn transport_mode(code: &str) -> Mode {
    match code {
        BY_SEA => Mode::Vessel,
        BY_RAIL => Mode::Rail,
        BY_ROAD => Mode::Truck,
        _ => Mode::Air,
    }
}

/// Asks for the parties, offices and transport of an export. `boxes` are the values of our ordinary declarations, which
/// serve as proposals.
pub(super) fn particulars(
    form: &mut Form<'_>,
    boxes: &BTreeMap<B, String>,
    parcel: &Parcel<'_>,
    leaves: Option<Day>,
) -> Result<Particulars> {
    let firm = form.firm(ParcelEntryGroup::Export);
    let shop = parcel.shop_owner();
    let known = |name: B| boxes.get(&name).map_or("", String::as_str);
    let our_name = form.ask(&firm, "shipper", known(B::Shipper), NAME)?;
    let credit_code = form.ask(&firm, "credit-code", known(B::CreditCode), Rule::Box(B::CreditCode))?;
    let office = form.ask(&firm, "office", known(B::Office), Rule::Box(B::Office))?;
    // The border office defaults to the declaring office. While that is missing, only one gap is reported.
    let rule = if office.is_empty() {
        Rule::Optional(OFFICE_CHARS)
    } else {
        Rule::Box(B::Border)
    };
    let border = form.ask(&firm, "border", &office, rule)?;
    let exchange = form.ask(&firm, "exchange", known(B::Exchange), Rule::Text(30))?;
    // The declaring agent and the producer default to our firm, and then take our credit code.
    let mut us_or_other = |role: &str, rule| -> Result<NamedParty> {
        let name = form.ask(&firm, role, &our_name, NAME)?;
        let (proposed, rule) = if name == our_name {
            (credit_code.as_str(), Rule::Optional(CODE_CHARS))
        } else {
            ("", rule)
        };
        Ok(party(name, form.ask(&firm, &format!("{role}-code"), proposed, rule)?))
    };
    let agent = us_or_other("agent", Rule::Text(CODE_CHARS))?;
    let producer = us_or_other("producer", Rule::Optional(CODE_CHARS))?;
    let simplified = form.ask(&firm, "list", "", Rule::Choice(&[SIMPLIFIED_LIST, "B"]))? == SIMPLIFIED_LIST;
    let (carrier, mode) = ask_carrier_and_mode(form, parcel)?;
    let country = &parcel.order.sale.country;
    Ok(Particulars {
        at: form.pending.workspace.clock.now(),
        sender: party(our_name, credit_code),
        exchange,
        platform: party(
            form.ask(&shop, "platform", platform_name(&parcel.shop), NAME)?,
            form.ask(&shop, "platform-code", "", Rule::Optional(CODE_CHARS))?,
        ),
        carrier,
        agent,
        producer,
        office,
        border,
        leaves,
        transport: Some(transport_mode(&mode)),
        by_post: Some(mode == BY_POST),
        // The sender does not know a parcel's last port, so the country stands for it.
        port: match country_code(country) {
            Some(code) => code.to_owned(),
            None => form.ask(&firm, &format!("country.{country}"), "", Rule::Digits("410"))?,
        },
        simplified,
        models: parcel
            .products
            .iter()
            .map(|product| product.cell(DeclarationCell::Elements).to_owned())
            .collect(),
        units: None,
        zone: None,
    })
}

/// The carrier, and China's code for its mode of transport.
fn ask_carrier_and_mode(form: &mut Form<'_>, parcel: &Parcel<'_>) -> Result<(NamedParty, String)> {
    let firm = form.firm(ParcelEntryGroup::Export);
    let carrier = parcel.order.numbers.carrier.as_ref().or(parcel.shop.carrier.as_ref());
    // These entries are kept for each carrier or, if none is known, for each shop.
    let entry_name = |name: &str| format!("{name}.{}", carrier.unwrap_or(&parcel.shop.code).to_uppercase());
    let carrier = party(
        form.ask(&firm, &entry_name("carrier"), "", NAME)?,
        form.ask(&firm, &entry_name("carrier-code"), "", Rule::Text(CODE_CHARS))?,
    );
    let mode = form.ask(
        &firm,
        &entry_name("transport"),
        BY_AIR,
        Rule::Choice(&[BY_AIR, BY_POST, BY_ROAD, BY_RAIL, BY_SEA]),
    )?;
    Ok((carrier, mode))
}

/// The platforms' order numbers that a run has used.
#[derive(Default)]
pub(super) struct OrderNumbers {
    used: BTreeSet<String>,
    /// The read model is brought up to date only once, since that reads the whole outbox.
    is_model_current: bool,
}

impl OrderNumbers {
    /// The platform's own number, as the schema asks. Platforms without a customs code share one range of numbers, so
    /// one that another order has taken gets the shop's code in front.
    pub(super) fn choose(
        &mut self,
        form: &mut Form<'_>,
        parcel: &Parcel<'_>,
        particulars: &Particulars,
    ) -> Result<String> {
        let order = parcel.order;
        let original = &order.sale.number;
        if particulars.platform.number.is_some() {
            return Ok(original.clone());
        }
        let choices = Rule::Choice(&["original", "prefixed"]);
        let wants_original = form.ask(&parcel.shop_owner(), "order-numbers", "original", choices)? == "original";
        let workspace = form.pending.workspace;
        if !self.is_model_current {
            read_model::current(workspace, QUOTED_AS.types)?;
            self.is_model_current = true;
        }
        let holders = QUOTED_AS.subjects(&read_model::without_collecting(workspace), original)?;
        let is_free = holders.iter().all(|holder| *holder == order.order);
        if wants_original && is_free && self.used.insert(original.clone()) {
            return Ok(original.clone());
        }
        Ok(number_of(&order.order))
    }
}

/// Shortens a long article number to fit the list, with a digest that keeps it distinct.
fn item_number(number: &str) -> String {
    if number.chars().count() > ITEM_CHARS {
        format!("{number:.13}-{}", digest(number, 6))
    } else {
        number.to_owned()
    }
}

pub(super) fn documents(
    form: &mut Form<'_>,
    parcel: &Parcel<'_>,
    particulars: &Particulars,
    order_number: String,
    packs: &Packs,
) -> Result<TradeDocuments> {
    let sale = &parcel.order.sale;
    let mut list = parcel.document.clone();
    // Amounts in a currency for which China's customs have no code are declared in euros.
    let currency = if knows_currency(&sale.currency) {
        &sale.currency
    } else {
        "EUR"
    };
    let rate = if currency == sale.currency {
        1.into()
    } else {
        form.rate(&sale.currency)?
    };
    let convert = |amount: Option<Decimal>| amount.map(|amount| amount.times(rate).rounded(2));
    for (line, product) in list.lines.iter_mut().zip(&parcel.products) {
        for (name, text, problem) in product.checked_cells(line) {
            form.show(&product_owner(product), &name, text, &[], || {
                problem.or_else(|| too_vague(text, packs).filter(|_| name == "name"))
            });
        }
        product.complete_export(line);
        line.item = line.item.as_deref().map(item_number);
        line.total = convert(line.total);
        line.price = line
            .total
            .zip(line.quantity)
            .map(|(total, quantity)| total.pro_rata(1.into(), quantity).rounded(5));
    }
    Ok(with_order_and_waybill(DeclarationDocument {
        regime: Some(Regime::Cn9610),
        order: Some(order_number),
        exporter: Some(particulars.sender.clone()),
        destination: Some(particulars.port.clone()),
        currency: Some(currency.to_owned()),
        goods: list.lines.iter().map(|line| line.total).sum(),
        freight: convert(list.freight),
        insurance: Some(Decimal::ZERO),
        ..list
    }))
}

/// Derives the order and the waybill from the declaration list, since customs compare the three.
fn with_order_and_waybill(list: DeclarationDocument) -> TradeDocuments {
    let ordered = |line: &DeclaredLine| OrderLine {
        number: line.number,
        item: line.item.clone(),
        description: line.description.clone(),
        quantity: line.quantity,
        unit: line.unit.clone(),
        price: line.price,
        total: line.total,
        currency: None,
    };
    let order = Order {
        number: list.order.clone(),
        seller: list.exporter.clone(),
        currency: list.currency.clone(),
        goods: list.goods,
        freight: list.freight,
        lines: list.lines.iter().map(ordered).collect(),
        ..Order::default()
    };
    let names: Vec<&str> = list
        .lines
        .iter()
        .filter_map(|line| line.description.as_deref())
        .collect();
    let waybill = Waybill {
        number: list.transport_document.clone(),
        sender: list.exporter.clone(),
        description: Some(names.join("、").chars().take(CONTENTS_CHARS).collect()),
        gross: list.gross,
        packages: list.packages,
        freight: list.freight,
        insurance: list.insurance,
        currency: list.currency.clone(),
        ..Waybill::default()
    };
    TradeDocuments {
        orders: vec![order],
        waybill: Some(waybill),
        declaration: Some(list),
        ..TradeDocuments::default()
    }
}
