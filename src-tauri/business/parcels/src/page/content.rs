//! Chooses what a page holds. Members are copied one by one, so that nothing about a person can slip in.
//!
//! What many parcels share, a shop or a lot, is a *part*. A static site has one file for each, so that a recall reaches
//! all parcels of a lot with one upload.

use super::SCRIPT;
use crate::after_sale::requests;
use crate::{after_sale, language_of, latin_carrier, packed, seller_name, tracking};
use base::assets;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use goods::passport::copy::PassportCopy;
use ledger::Subject;
use serde_json::{Map, Value, json};
use shipping::journey::times;
use std::collections::BTreeSet;
use systems::marketplace::view::EU_COUNTRIES;
use systems::shared::goods::PartyRef;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, Shop, ShopLine};
use workspace::open_ledger::Workspace;
use workspace::query::names::display_name;
use workspace::query::pending::PendingView;

const LANGUAGES: [&str; 8] = ["en", "zh", "de", "fr", "it", "es", "pl", "nl"];
/// Countries outside the EU whose consumers have the same right of withdrawal.
const SAME_WITHDRAWAL: [&str; 4] = ["GB", "IS", "LI", "NO"];
/// The content security policy: a page loads scripts only from its own site or folder, and contacts no other host.
const POLICY: &str = "default-src 'none'; script-src 'self' file:; style-src 'unsafe-inline'; img-src data:; \
    connect-src 'self'; base-uri 'none'; form-action 'none'";

/// The name of the part of a shop or lot: a safe file name.
pub(super) fn part_name(subject: &Subject) -> String {
    subject.index_key().to_string().chars().take(20).collect()
}

pub(super) fn title(line: &ShopLine) -> &str {
    if line.title.is_empty() { &line.sku } else { &line.title }
}

/// The lots in an order's parcel. It reads only the shipment, so a derivation may call it.
pub(super) fn lots(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<BTreeSet<Subject>> {
    let mut lots = BTreeSet::new();
    for packing in packed::packings(pending, order)? {
        lots.extend(packing.total_contents().map(|content| content.subject));
    }
    Ok(lots)
}

/// What the page says of the parcel itself. It reads no lot, so a derivation may call it.
pub(super) fn parcel(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Value> {
    let sale = &order.sale;
    let numbers = &order.numbers;
    let held = order.parcel_lines();
    let goods = held.iter().enumerate().filter(|(_, line)| line.product.is_some());
    let counts = order.line_counts();
    let lines = goods.map(|(index, line)| {
        let mut shown = json!({ "index": index, "title": title(line), "quantity": line.quantity });
        if let Some(count) = counts.get(index).filter(|count| count.returned > 0) {
            shown["returned"] = json!(count.returned);
        }
        shown
    });
    let events = tracking::events(pending, order)?.into_iter();
    let events = events.map(|event| {
        let place = trade::shipments::steps::country_place(event.country.as_ref().unwrap_or(&sale.country));
        let zone = times::at_place(event.at, &place).zone;
        json!({ "at": event.at, "zone": zone, "status": event.status, "country": event.country })
    });
    let carrier = numbers.last_mile_carrier.as_deref().or(numbers.carrier.as_deref());
    let country = sale.country.as_str();
    let mut parcel = json!({
        "number": sale.number,
        "language": language_of(country),
        "can_withdraw": EU_COUNTRIES.contains(&country) || SAME_WITHDRAWAL.contains(&country),
        "stage": order.stage,
        "shipped_at": order.shipped_at,
        "carrier": carrier.map(latin_carrier),
        "events": Vec::from_iter(events),
        "lines": Vec::from_iter(lines),
    });
    // Whoever has the link may read the page, so it states no amount.
    if sale.refunded_in_shop.max(sale.refunded_here) > 0 {
        parcel["has_refund"] = json!(true);
    }
    Ok(parcel)
}

/// The data of a page without its parts.
pub(super) fn data(workspace: &Workspace, order: &ConsumerOrder, parcel: &Value, lots: &BTreeSet<Subject>) -> Value {
    let lots = Vec::from_iter(lots.iter().map(part_name));
    json!({ "parcel": parcel, "time": workspace.clock.now(), "shop": part_name(&order.shop), "lots": lots })
}

pub(super) fn shop_part(workspace: &Workspace, shop: &Shop) -> Result<Value> {
    let firm = display_name(workspace, &PartyRef::Party(workspace.party()))?;
    let name = seller_name(shop, firm.texts().next().unwrap_or_default());
    Ok(
        json!({ "name": name, "contact": shop.contact, "return_address": shop.return_address,
        "withdrawal_days": shop.withdrawal_days }),
    )
}

pub(super) fn lot_part(workspace: &Workspace, lot: &Subject, passport: Option<&PassportCopy>) -> Result<Value> {
    Ok(json!({ "passport": passport, "notices": notices(workspace, lot)? }))
}

/// The notice of a lot's recalls, by language.
pub(super) fn notices(workspace: &Workspace, lot: &Subject) -> Result<Map<String, Value>> {
    let mut notices = Map::new();
    for language in LANGUAGES {
        // A lot without a recall has no notice in any language.
        let Some(notice) = after_sale::recall_notice(workspace, std::slice::from_ref(lot), language)? else {
            break;
        };
        notices.insert(
            language.to_owned(),
            json!({ "title": notice.title, "paragraphs": notice.paragraphs }),
        );
    }
    Ok(notices)
}

/// The data of a page with its parts and its return requests, as of now.
pub(super) fn current(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Value> {
    let workspace = pending.workspace;
    let lots = lots(pending, order)?;
    let mut parts = Map::new();
    if let Some(shop) = consumers::shop(workspace, &order.shop)? {
        parts.insert(part_name(&order.shop), shop_part(workspace, &shop)?);
    }
    for lot in &lots {
        // Unreachable validators must not hide the tracking or our own recall. The page says what is unchecked.
        let passport = PassportCopy::of(workspace, lot);
        parts.insert(
            part_name(lot),
            lot_part(workspace, lot, passport.as_ref().ok().and_then(Option::as_ref))?,
        );
        warn_on_error("fetch the evidence of a parcel", passport);
    }
    let mut data = data(workspace, order, &parcel(pending, order)?, &lots);
    data["parts"] = parts.into();
    data["returns"] = requests::read(pending, &order.order)?.receipt();
    let contents = packed::contents(pending, order)?;
    let returnable = after_sale::unreturned_lines(order).into_iter().map(|(product, open)| {
        let packed = after_sale::packed_for(order, &contents, &product).into_iter();
        let lots = Vec::from_iter(packed.map(|content| part_name(&content.lot)));
        json!({ "index": open.line, "left": open.left, "lots": lots })
    });
    data["returnable"] = returnable.collect();
    Ok(data)
}

pub(super) fn html(data: &Value) -> String {
    // Without `<`, no text can end the script element.
    let json = data.to_string().replace('<', "\\u003c");
    format!(
        r#"<!doctype html><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="{POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="robots" content="noindex">
<meta name="referrer" content="no-referrer"><link rel="icon" href="data:,"><title>📦</title>
<body><noscript>Please turn on JavaScript. · Bitte JavaScript einschalten. · 请启用 JavaScript。</noscript>
<script type="application/json" id="parcel-data">{json}</script><script src="{SCRIPT}"></script>"#
    )
}

/// A file that redirects to the page with this token. It holds nothing else, so an erasure need not delete it.
pub(super) fn redirect(token: &str) -> String {
    format!(
        r#"<!doctype html><meta charset="utf-8"><meta name="robots" content="noindex">
<meta http-equiv="refresh" content="0;url={token}.html"><title>📦</title><a href="{token}.html">📦</a>"#
    )
}

pub(super) fn script() -> Result<String> {
    let script = assets::page("parcel.js").ok_or(ErrorCode::PassportNoPage)?;
    Ok(String::from_utf8_lossy(&script).into_owned())
}
