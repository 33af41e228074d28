//! Fills a trading firm's solo ledger: orders of five lines, delivered and invoiced, and nine in ten paid. There is a
//! customer for every ten orders, and the first has a third of them.

use crate::app_calls::{PASSPHRASE, call};
use crate::board::container;
use crate::network::bench_error;
use app::{App, UserError};
use ledger::{DAY_MILLIS, Party, Subject, Time};
use node::calendar::day_of;
use serde_json::{Value, json};
use workspace::open_ledger::Workspace;
use workspace::records::details;
use workspace::records::private::store_openings;
use workspace::records::submit::{sign_all, signed_from_receipts};
use workspace::signing::sign::compose_all;

const PRODUCTS: usize = 200;
pub const LINES: usize = 5;
/// Orders that are signed together, and packed from the same lot of each product.
pub const BATCH: usize = 1_000;

/// A record's kind, body and private fields.
pub type Change = (&'static str, Value, Value);

fn number(subject_type: &str, index: usize) -> String {
    format!("{}-{index:06}", subject_type[..3].to_uppercase())
}

pub fn subject(us: &Party, subject_type: &str, index: usize) -> Result<Subject, UserError> {
    Subject::owned(subject_type, us, &number(subject_type, index)).map_err(bench_error)
}

pub fn pieces(count: usize) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

pub fn ports() -> [Value; 2] {
    [("Ningbo", "CNNBO"), ("Hamburg", "DEHAM")]
        .map(|(name, code)| json!({ "name": name, "country": code[..2], "locode": code }))
}

pub fn sign(workspace: &Workspace, changes: impl IntoIterator<Item = Change>) -> Result<(), UserError> {
    let mut typed = Vec::<details::Change>::new();
    for (kind, body, fields) in changes {
        let payload = serde_json::from_value(json!({ "kind": kind, "body": body })).map_err(bench_error)?;
        typed.push((payload, serde_json::from_value(fields).map_err(bench_error)?));
    }
    sign_typed(workspace, &typed)
}

/// Signs without the review, whose previews would take most of the time.
pub fn sign_typed(workspace: &Workspace, changes: &[details::Change]) -> Result<(), UserError> {
    for batch in changes.chunks(BATCH) {
        let (payloads, private): (Vec<_>, Vec<_>) = batch.iter().cloned().unzip();
        let identity = workspace.identity();
        let (drafts, salted) = compose_all(workspace, &identity, &payloads, &private)?;
        let records = sign_all(workspace, &identity, &drafts)?;
        store_openings(workspace, &records, salted)?;
        signed_from_receipts(workspace.node.submit(records)?)?;
    }
    Ok(())
}

/// The product and pieces of an order's line.
pub const fn ordered(order: usize, line: usize) -> (usize, usize) {
    ((order * 7 + line) % PRODUCTS, 1 + (order + line) % 37)
}

/// The records of one order, from its entry to its payment.
fn trade(us: &Party, index: usize, customers: usize, now: Time) -> Result<Vec<Change>, UserError> {
    let customer = if index.is_multiple_of(3) {
        0
    } else {
        (index - index / 3) % customers
    };
    let buyer = json!({ "partner": subject(us, "partner", customer)? });
    let seller = json!({ "party": us });
    let order = subject(us, "order", index)?;
    let shipment = subject(us, "shipment", index)?;
    let mut lines = Vec::new();
    let mut contents = Vec::new();
    let mut billed = Vec::new();
    let mut amounts = Vec::new();
    for line in 0..LINES {
        let (item, count) = ordered(index, line);
        let product = subject(us, "product", item)?;
        let quantity = pieces(count);
        let cents = 199 + item * 13;
        lines.push(json!({ "product": product, "quantity": quantity }));
        contents.push(json!({ "subject": subject(us, "lot", index / BATCH * PRODUCTS + item)?, "quantity": quantity }));
        billed.push(json!({ "product": product, "quantity": quantity, "price": cents * 100, "amount": cents * count }));
        amounts.push(cents * count);
    }
    let [from, to] = ports();
    let at = json!({ "time": now, "zone": "+08:00" });
    let none = || json!({});
    let dated = now.plus_millis(-((index * 11 % 730) as i64) * DAY_MILLIS);
    let due = now.plus_millis([14, 60][index / 10 % 2] * DAY_MILLIS);
    let currency = ["USD", "EUR"][customer % 2];
    let amount = json!({ "amount": amounts.iter().sum::<usize>(), "currency": currency });
    let entered = json!({ "number": number("order", index), "buyer": buyer, "seller": seller, "lines": lines,
        "delivery": { "incoterm": "DAP", "place": to, "by": due } });
    let terms = json!({ "prices": { "currency": currency, "freight": 0, "lines": amounts },
        "terms": { "reference": format!("PO-{}", index * 7_919 % 100_003), "ordered": dated } });
    let plan = json!({ "number": number("shipment", index), "consignor": seller, "consignee": buyer, "orders": [order],
        "legs": [{ "from": from, "to": to, "mode": "vessel" }], "container": container(index),
        "bill_of_lading": format!("NBOHAM{}", 7_000_000 + index * 7) });
    let packed = json!({ "shipment": shipment, "place": from, "at": at,
        "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    let moved = |place: &Value| json!({ "shipment": shipment, "place": place, "at": at, "mode": "vessel" });
    let delivered = json!({ "shipment": shipment, "place": to, "at": at, "packages": 1 });
    let invoiced = json!({ "number": number("invoice", index), "order": order, "buyer": buyer, "due": due });
    let bill = json!({ "amount": amount, "billed": { "day": day_of(dated).to_string(), "currency": currency,
        "shipment": shipment, "lines": billed, "freight": 0, "adjustment": 0, "deposit": 0, "reason": "" } });
    let mut changes = vec![
        ("marketplace.order-entered.1", entered, terms),
        ("logistics.shipment-planned.1", plan, none()),
        ("logistics.packed.1", packed, none()),
        ("logistics.departed.1", moved(&from), none()),
        ("logistics.arrived.1", moved(&to), none()),
        ("logistics.delivered.1", delivered, none()),
        ("marketplace.invoiced.1", invoiced, bill),
    ];
    if !index.is_multiple_of(10) {
        let paid = json!({ "invoice": subject(us, "invoice", index)?, "whole": true, "at": at });
        changes.push(("marketplace.payment-confirmed.1", paid, json!({ "amount": amount })));
    }
    Ok(changes)
}

/// Sets up the firm and signs this many orders. With `sells_out`, only the newest lots have stock left.
pub fn fill(app: &App, orders: usize, sells_out: bool) -> Result<(), UserError> {
    let profile = |name: &str, country: &str, role: &str| json!({ "name": { "en": name }, "country": country, "identifiers": [], "roles": [role] });
    call(
        app,
        json!({ "call": "set-up", "profile": profile("Bench", "CN", "exporter"), "passphrase": PASSPHRASE }),
    )?;
    let workspace = app.workspace()?;
    let customers = orders.div_ceil(10);
    let us = workspace.party();
    let now = workspace.clock.now();
    let customer = |index| {
        let body = json!({ "number": number("partner", index), "profile": profile(&format!("Customer {index}"), "DE", "buyer") });
        ("parties.partner-named.1", body, json!({}))
    };
    let product = |index| {
        let body = json!({ "number": number("product", index), "name": { "en": format!("Lamp {index}") }, "unit": "H87", "hs": "940521" });
        ("supply-chain.product-defined.1", body, json!({}))
    };
    sign(
        &workspace,
        (0..customers).map(customer).chain((0..PRODUCTS).map(product)),
    )?;
    for first in (0..orders).step_by(BATCH) {
        let mut changes = Vec::new();
        for item in 0..PRODUCTS {
            let lines = (first..first + BATCH).flat_map(|order| (0..LINES).map(move |line| ordered(order, line)));
            let sold = lines.filter_map(|(product, count)| (product == item).then_some(count));
            let count = if sells_out && first + BATCH < orders {
                sold.sum()
            } else {
                1_000
            };
            let made = json!({ "number": number("lot", first / BATCH * PRODUCTS + item), "product": subject(&us, "product", item)?,
                "quantity": pieces(count), "place": ports()[0], "at": { "time": now, "zone": "+08:00" }, "origin": "CN" });
            changes.push(("supply-chain.lot-made.1", made, json!({})));
        }
        sign(&workspace, changes)?;
        let trades = (first..orders.min(first + BATCH)).map(|index| Ok(trade(&us, index, customers, now)?.into_iter()));
        let mut trades = trades.collect::<Result<Vec<_>, UserError>>()?;
        // Step by step, so that the records of an order lie apart in the ledger, as they do in a firm's.
        while trades.iter().any(|steps| steps.len() > 0) {
            sign(&workspace, trades.iter_mut().filter_map(Iterator::next))?;
        }
    }
    Ok(())
}
