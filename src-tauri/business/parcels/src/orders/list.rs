//! Filters, pages, counts and exports consumers' orders.
//! Each filter is a *role* of the read model, an index of orders by a *target*: `PARCEL_STAGE` by stage, for example.

use super::types::{ParcelFilter, ParcelRow, ParcelRows};
use crate::declare::PARCEL_UNDECLARED;
use crate::related;
use crate::tracking::{self, PARCEL_STATUS, recalled};
use base::convert::{any_language, check_limit};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use formats::cell_value::{ImportValue, money_value};
use formats::list_file::{Cell, Sheet};
use ledger::Subject;
use node::{RowPage, RowQuery};
use serde_json::json;
use systems::SubjectType;
use systems::view::Row;
use trade::consumers;
use trade::consumers::roles::{PARCEL_SHIPPED_ON, PARCEL_SHOP, PARCEL_STAGE, SEALED};
use trade::consumers::types::{ConsumerOrder, ParcelStage, ParcelStatus, Shop};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::read_model::{self, Role};

const MAX_PAGE_ROWS: u32 = 500;
/// Orders in one selection or file.
const MAX_SELECTED: u32 = 200_000;
const FILE_COLUMNS: [&str; 15] = [
    "number", "shop", "country", "stage", "currency", "date", "shipped", "net", "shipping", "vat", "duties", "other",
    "total", "discount", "refunded",
];

/// The shops with this code, name or partner subject; all shops if no text is given.
pub(crate) fn shops_named(workspace: &Workspace, text: Option<&str>) -> Result<Vec<(Subject, Shop)>> {
    let mut shops = consumers::shops(workspace)?;
    let Some(text) = text else { return Ok(shops) };
    let codes = Vec::from_iter(shops.iter().map(|(_, shop)| shop.code.as_str())).join(", ");
    shops.retain(|(partner, shop)| {
        [partner.as_str(), &shop.code, &shop.name]
            .iter()
            .any(|name| name.eq_ignore_ascii_case(text))
    });
    if shops.is_empty() {
        Err(ErrorCode::ConsumerShopUnknown
            .at("shop")
            .with("value", text)
            .with("expected", codes))
    } else {
        Ok(shops)
    }
}

/// The one order with this number in these shops or, failing that, with this tracking number.
fn order_numbered(workspace: &Workspace, shops: &[(Subject, Shop)], number: &str) -> Result<Subject> {
    let mut found = consumers::by_number_in(&workspace.pending(), shops, number)?;
    if found.is_empty() {
        found.extend(consumers::by_tracking(workspace, number)?);
    }
    match &found[..] {
        [order] => Ok(order.clone()),
        [] => Err(ErrorCode::ConsumerOrderUnknown.with("value", number)),
        _ => {
            let ours = Vec::from_iter(found.iter().map(names::number_of)).join(", ");
            Err(ErrorCode::ConsumerNumberAmbiguous
                .with("value", number)
                .with("expected", ours))
        }
    }
}

/// Refuses a misspelt filter, which would otherwise just give an empty list.
fn check_choices(filter: &ParcelFilter) -> Result<()> {
    let unknown = |field: &str, value: &str, expected: &str| {
        Err(ErrorCode::UnknownChoice
            .at(field)
            .with("value", value)
            .with("expected", expected))
    };
    if let Some(status) = filter.status.as_deref()
        && status != recalled::STATUS
        && !tracking::is_concern(status)
        && base::json::from_value::<ParcelStatus>(json!(status)).is_err()
    {
        let expected = "stuck, coming-back, in-transit, delivered, returning, lost …";
        return unknown("status", status, expected);
    }
    if let Some(kind) = filter.undeclared.as_deref()
        && !matches!(kind, "9610" | "h7" | "rejected" | "held" | "changed")
    {
        return unknown("undeclared", kind, "9610, h7, rejected, held, changed");
    }
    if let Some(sort) = filter.sort.as_deref()
        && !matches!(sort, "date" | "number" | "amount")
    {
        return unknown("sort", sort, "date, number, amount");
    }
    Ok(())
}

fn rows(workspace: &Workspace, filter: &ParcelFilter, offset: u32, limit: u32) -> Result<RowPage> {
    check_choices(filter)?;
    let text = filter.text.as_deref().unwrap_or_default();
    let mut query = RowQuery {
        type_filter: vec![SubjectType::Order],
        text: text.trim().trim_start_matches('#').to_owned(),
        sort: filter.sort.clone().unwrap_or_else(|| "date".to_owned()),
        descending: filter.descending == Some(true),
        reader: Some(workspace.party()),
        offset,
        limit,
        ..RowQuery::default()
    };
    let day = filter.day.as_ref().map(|day| days::parse_day(day, "day")).transpose()?;
    // "Recalled" is no carrier's status: such parcels are found through the lots that they carry.
    let is_recalled = filter.status.as_deref() == Some(recalled::STATUS);
    let targets = [
        (PARCEL_STAGE, filter.stage.map(|stage| stage.name().to_owned())),
        (PARCEL_STATUS, filter.status.clone().filter(|_| !is_recalled)),
        (PARCEL_UNDECLARED, filter.undeclared.clone()),
        (PARCEL_SHIPPED_ON, day.map(|day| day.to_string())),
    ];
    let related = &mut query.documents.related;
    for (role, target) in targets {
        if let Some(target) = target {
            related.push((role.name, vec![target]));
        }
    }
    if is_recalled {
        related.push((recalled::GOODS_UNDER_WAY.name, recalled::targets(workspace)?));
    }
    if filter.shop.is_some() || filter.numbers.is_some() {
        let shops = shops_named(workspace, filter.shop.as_deref())?;
        related.push((
            PARCEL_SHOP.name,
            shops.iter().map(|(partner, _)| partner.to_string()).collect(),
        ));
        if let Some(numbers) = &filter.numbers {
            let orders = numbers.iter().map(|number| order_numbered(workspace, &shops, number));
            query.among = Some(orders.collect::<Result<_>>()?);
        }
    }
    if filter.shipped_only == Some(true) {
        let shipping_days = PARCEL_SHIPPED_ON.targets(workspace, "")?.into_iter();
        related.push((PARCEL_SHIPPED_ON.name, shipping_days.map(|(day, _)| day).collect()));
    }
    // Without any such filter, the query would also find the orders of business customers.
    if related.is_empty() {
        related.push((PARCEL_STAGE.name, vec!["all".to_owned()]));
    }
    query.documents.days = filter.period.as_ref().map(days::of_period).transpose()?;
    query.documents.sealed = (!query.text.is_empty()).then_some(SEALED);
    query.documents.sealed_terms = consumers::search::recipient_terms(&query.text);
    read_model::rows(workspace, &query)
}

fn all_rows(workspace: &Workspace, filter: &ParcelFilter) -> Result<Vec<Row>> {
    match rows(workspace, filter, 0, MAX_SELECTED)? {
        page if page.total > MAX_SELECTED => Err(ErrorCode::ListTooLong.with("most", MAX_SELECTED)),
        page => Ok(page.rows),
    }
}

pub(super) fn select(workspace: &Workspace, filter: &ParcelFilter) -> Result<Vec<Subject>> {
    Ok(all_rows(workspace, filter)?
        .into_iter()
        .map(|row| row.subject)
        .collect())
}

fn shop_name(row: &Row) -> String {
    row.other.as_ref().map(any_language).unwrap_or_default().to_owned()
}

/// An order that cannot be read gets a row with the error, so that it does not fail the list.
fn list_row(pending: &PendingView<'_>, row: Row) -> ParcelRow {
    let order = consumers::require(pending, &row.subject);
    let events = order
        .as_ref()
        .map_err(Clone::clone)
        .and_then(|order| tracking::events(pending, order));
    let lines = order.iter().flat_map(ConsumerOrder::parcel_lines);
    ParcelRow {
        goods: lines.filter(|line| line.quantity > 0).collect(),
        role: order.as_ref().ok().and_then(related::role),
        shop: shop_name(&row),
        subject: row.subject,
        number: row.number,
        order: order.ok(),
        status: events
            .as_ref()
            .ok()
            .and_then(|events| events.last())
            .map(|event| event.status),
        unreadable: events.err(),
    }
}

pub(super) fn page(workspace: &Workspace, filter: &ParcelFilter, offset: u32, limit: u32) -> Result<ParcelRows> {
    let page = rows(workspace, filter, offset, check_limit(limit, MAX_PAGE_ROWS)?)?;
    let pending = workspace.pending();
    let counts = |role: Role| role.targets(&read_model::without_collecting(workspace), "");
    Ok(ParcelRows {
        rows: page.rows.into_iter().map(|row| list_row(&pending, row)).collect(),
        total: page.total,
        stages: counts(PARCEL_STAGE)?.into_iter().collect(),
        statuses: counts(PARCEL_STATUS)?.into_iter().collect(),
        days: counts(PARCEL_SHIPPED_ON)?.into_iter().collect(),
        undeclared: counts(PARCEL_UNDECLARED)?.into_iter().collect(),
    })
}

/// The amounts of each order, for the books. It names nobody, since no erasure reaches a file.
pub(super) fn sheet(workspace: &Workspace, filter: &ParcelFilter, language: Language) -> Result<Sheet> {
    let pending = workspace.pending();
    let word = |key: String| translate(language, &key, &[]);
    let cells = |row: &Row| -> Result<Vec<Cell>> {
        let order = consumers::require(&pending, &row.subject)?;
        let sale = &order.sale;
        let sums = &order.sale.amounts;
        let stage = word(format!("states.{}", order.stage.name()));
        let texts = [
            sale.number.clone(),
            shop_name(row),
            sale.country.clone(),
            stage,
            sale.currency.clone(),
        ];
        let dates = [sale.ordered_on.parse().ok(), order.shipped_at.map(days::day_of)];
        let amounts = [
            sums.net,
            sums.shipping,
            sums.vat,
            sums.duties,
            sums.other,
            sums.total,
            sums.discount,
            sale.refunded(),
        ];
        let amounts = amounts.map(|amount| match money_value(amount, &sale.currency) {
            ImportValue::Number(digits) => Cell::Number(digits),
            _ => Cell::Empty,
        });
        let dates = dates.map(|day| day.map_or(Cell::Empty, Cell::Day));
        Ok(texts.map(Cell::Text).into_iter().chain(dates).chain(amounts).collect())
    };
    Ok(Sheet {
        title: word("nav.parcels".to_owned()),
        headers: FILE_COLUMNS
            .map(|column| word(format!("parcels.field.{column}")))
            .into(),
        rows: all_rows(workspace, filter)?.iter().map(cells).collect::<Result<_>>()?,
    })
}

/// One entry for all orders that are ready to ship.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let count = PARCEL_STAGE.page(workspace, ParcelStage::ToShip.name(), 0, 0)?.total;
    if count > 0 {
        let values = [("count", count.to_string())];
        home.now.push(home_entry("parcels-to-ship", None, None, &values));
    }
    Ok(())
}
