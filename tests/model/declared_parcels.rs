//! Moves a consumer's orders between boxes, and compares what is declared and flagged with where they are.

use crate::answers::{same, same_rows};
use crate::office::{Office, Outcome, items};
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The lamps of each order, at 10 euros. Every set of orders has another sum.
const LAMPS: [u32; 3] = [1, 2, 4];
/// The box of each order: apart, swapped, joined, all in one, left by the first order, and apart again.
const STEPS: [[u32; 3]; 6] = [[1, 2, 3], [2, 1, 3], [2, 2, 3], [2, 2, 2], [4, 2, 2], [4, 2, 5]];
const DETAILS: &str = "scope=export;packaging-grams=50;credit-code=91220201MA17XRJF2E;office=5314;list=A;\
    exchange=DXPENT0000012345;carrier=飞达物流;carrier-code=4403980001;code=9405210000;elements=0|0|家用|无品牌;\
    first-unit=台/千克;platform=Shopify";

/// Returns the orders.
fn ship_from_china(office: &Office) -> Outcome<Vec<Value>> {
    let now = SystemClock.now();
    let profile = json!({ "name": { "en": "Lamps", "zh": "路马贸易" }, "country": "CN", "identifiers": [],
        "roles": ["exporter"] });
    office.record("parties.updated", &json!({ "profile": profile }))?;
    let product = json!({ "number": "N0", "name": { "en": "Desk lamp", "zh": "台灯" }, "unit": "H87", "hs": "940521",
        "net_grams": 420 });
    office.record("supply-chain.product-defined", &product)?;
    let made = json!({ "number": "N0", "product": office.subject("product", 0), "origin": "CN",
        "quantity": { "value": 100, "scale": 0, "unit": "H87" }, "place": { "name": "Shenzhen", "country": "CN" },
        "at": { "time": now, "zone": "+08:00" } });
    office.record("supply-chain.lot-made", &made)?;
    let mut orders = Vec::new();
    for lamps in LAMPS {
        let export = format!(
            "Name,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Financial Status,Fulfillment Status,\
            Created at,Currency,Subtotal,Shipping,Taxes,Total,Email,Shipping Name,Shipping Address1,Shipping City,\
            Shipping Zip,Shipping Country\n\
            #100{lamps},{lamps},Lamp,10.00,N0,paid,unfulfilled,{now},EUR,{lamps}0.00,0.00,0.00,{lamps}0.00,\
            anna@example.org,Anna Weber,Lindenweg 1,Dresden,01067,DE\n"
        );
        office.import("orders", &export, &json!({}))?;
        let new = office.call(json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } }))?;
        office.call(json!({ "call": "parcels-ship", "orders": new }))?;
        orders.push(new[0].clone());
    }
    Ok(orders)
}

fn enter_details(office: &Office, orders: &[Value]) -> Outcome {
    let details = BTreeMap::from_iter(DETAILS.split(';').filter_map(|pair| pair.split_once('=')));
    let preview = office.call(json!({ "call": "parcels-declare-preview", "orders": orders, "mode": "new" }))?;
    let entries = Vec::from_iter(items(&preview["entries"]).filter_map(|entry| {
        let value = details.get(entry["name"].as_str()?.split('.').next()?)?;
        Some(json!({ "about": entry["about"], "name": entry["name"], "value": value }))
    }));
    office
        .call(json!({ "call": "parcels-customs-save", "entries": entries }))
        .map(drop)
}

fn is_flagged(office: &Office) -> Outcome<bool> {
    let home = office.call(json!({ "call": "home" }))?.to_string();
    Ok(home.contains("parcels-changed") || home.contains("parcels-without-9610"))
}

#[test]
fn declared_parcels_equal_the_model() -> Outcome {
    let office = Office::alone();
    let orders = ship_from_china(&office)?;
    for boxes in STEPS {
        let mut entries = Vec::new();
        let mut euros = BTreeMap::<u32, u32>::new();
        for ((order, number), lamps) in orders.iter().zip(boxes).zip(LAMPS) {
            entries.push(json!({ "order": order, "tracking": format!("YT{number:016}") }));
            *euros.entry(number).or_default() += 10 * lamps;
        }
        office.call(json!({ "call": "parcels-numbers", "entries": entries, "replace": true, "share_box": true }))?;
        if boxes == STEPS[0] {
            enter_details(&office, &orders)?;
        }
        same(("flagged after the change", boxes), is_flagged(&office)?, true)?;
        let reply =
            office.call(json!({ "call": "parcels-declare", "orders": orders, "mode": "amend", "archive": false, "export_day": "2027-03-02" }))?;
        let stated = items(&reply["written"]).map(|one| &one["stated"]);
        let values = BTreeMap::from_iter(stated.map(|one| (one["reference"].as_str(), one["lines"][0][2].clone())));
        let sums = euros.into_values().map(|sum| json!(sum.to_string()));
        same_rows((boxes, &reply["exceptions"]), values.into_values(), sums)?;
        office.call(json!({ "call": "parcels-declare-saved", "written": reply["written"] }))?;
        same(("flagged after declaring", boxes), is_flagged(&office)?, false)?;
    }
    Ok(())
}
