//! Tests a parcel's whole life in an alliance, on two computers of one firm.

use super::after_sale::holds;
use super::declare::fill_gaps_of;
use crate::import::files::preview::import_with;
use crate::testing::network::{Machine, TestNetwork};
use serde_json::{Value, json};

const GOODS: [(&str, &str); 2] = [
    (
        "products",
        "SKU,Name,中文品名,Unit,HS code,Net weight (kg),Country of origin\nLAMP,Lamp,台灯,pcs,940521,0.42,CN",
    ),
    (
        "lots",
        "Lot,SKU,Quantity,Production date,Place,Country of origin\nL1,LAMP,10,2024-01-15,Shenzhen,CN",
    ),
];
const EXPORT: &str = "Name,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Financial Status,\
    Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,Email,Shipping Name,Shipping Address1,\
    Shipping City,Shipping Zip,Shipping Country\n\
    #1001,1,Lamp,24.00,LAMP,paid,unfulfilled,NOW,EUR,24.00,6.00,5.00,30.00,oq@example.org,Ottilie Quandt,\
    Zinnoberweg 7,Quedlinburg,06484,DE";
const SECRETS: [&str; 5] = ["ottilie", "oq@example", "zinnoberweg", "quedlinburg", "yt7700123456"];

fn import(computer: &Machine, kind: &str, sheet: &str) {
    let now = computer.app().workspace().unwrap().clock.now().to_string();
    let seen = import_with(computer.app(), sheet.replace("NOW", &now), json!({ "as": kind }));
    assert_eq!(seen["report"]["refused"], json!([]));
}

fn traces(computer: &Machine) -> Vec<&'static str> {
    Vec::from_iter(SECRETS.into_iter().filter(|text| holds(&computer.folder.0, text)))
}

#[track_caller]
fn wait_for_stage(computer: &Machine, stage: &str) -> Value {
    let select = json!({ "call": "parcels-select", "filter": { "stage": stage } });
    computer.wait_until(&select, stage, |orders| orders[0].is_string())
}

#[track_caller]
fn wait_for_text(computer: &Machine, order: &Value, text: &str) {
    computer.wait_until(&json!({ "call": "parcel", "order": order }), text, |page| {
        page.to_string().contains(text)
    });
}

fn wait_for_erasures(computer: &Machine, count: usize) {
    computer.wait_until(&json!({ "call": "erasures" }), "both computers have erased", |all| {
        let is_done = |one: &&Value| one["holders"][0]["receipts"][1].is_object();
        all.as_array().unwrap().iter().filter(is_done).count() >= count
    });
}

fn declare_and_deliver(office: &Machine, orders: &Value) {
    fill_gaps_of(office.app());
    let declared = office.call(json!({ "call": "parcels-declare", "orders": orders, "mode": "new", "archive": true, "export_day": "2027-03-02" }));
    assert_eq!(
        [&declared["exports"], &declared["imports"]],
        [1, 1],
        "{}",
        declared["exceptions"]
    );
    for status in ["Out for delivery", "Delivered"] {
        let header = "WayBillNumber,ProcessDate,ProcessLocation,ProcessContent";
        import(
            office,
            "events",
            &format!("{header}\nYT7700123456,NOW,Quedlinburg,{status}"),
        );
    }
}

/// As a computer does that has not heard of the erasure yet.
fn sign_late_number(computer: &Machine, order: &Value) {
    let late = trade::consumers::types::ParcelNumbers {
        tracking: Some("YT7700123456B".to_owned()),
        ..Default::default()
    };
    let workspace = computer.app().workspace().unwrap();
    let known = trade::consumers::require(&workspace.pending(), &order.as_str().unwrap().parse().unwrap());
    let change = trade::consumers::set_numbers(&known.unwrap(), &late);
    workspace::signing::review::sign_changes(&workspace, vec![change]).unwrap();
}

#[test]
fn validators_never_learn_the_consumer_and_both_computers_forget_them() {
    let network = TestNetwork::new(1);
    let profile = json!({ "name": { "en": "Luma", "zh": "深圳路马贸易有限公司" }, "country": "CN",
        "address": "8 Keji Road, 518057 Shenzhen", "identifiers": [], "roles": ["exporter"] });
    let office = network.invite_with(&profile);
    network.vote(&office.party, "admitted");
    office.wait_until_sent();
    let kinds = workspace::roles::ColleagueRole::Logistics.kinds().join(" ");
    let (mut store, _) = network.add_device(&office, "Warehouse", &kinds);
    store.start();
    GOODS.iter().for_each(|(kind, sheet)| import(&office, kind, sheet));
    import(&office, "orders", EXPORT);

    let orders = wait_for_stage(&store, "to-ship");
    let order = &orders[0];
    let preview = json!({ "call": "parcels-ship-preview", "orders": orders });
    store.wait_until(&preview, "the stock", |plan| plan["shipped"] == orders);
    assert_eq!(
        store.call(json!({ "call": "parcels-ship", "orders": orders }))["shipped"],
        orders
    );
    store.call(json!({ "call": "parcels-numbers", "entries": [{ "order": order, "tracking": "YT7700123456" }] }));

    wait_for_stage(&office, "shipped");
    office.wait_until(&json!({ "call": "parcel", "order": order }), "the packing", |page| {
        page["is_lot_unknown"] == false
    });
    wait_for_text(&office, order, "YT7700123456");
    declare_and_deliver(&office, &orders);

    wait_for_stage(&store, "delivered");
    store.wait_until(
        &json!({ "call": "parcel-events", "order": order }),
        "the places",
        |events| events.to_string().matches("Quedlinburg").count() == 2,
    );
    store.call(json!({ "call": "parcel-return", "order": order, "entry": {}, "booked": 0 }));
    wait_for_stage(&office, "returned");
    let stock = json!({ "call": "stock-on-hand", "subject": office.subject("product", "LAMP") });
    office.wait_until(&stock, "the lamp is back", |stock| stock["totals"][0]["value"] == 10);
    assert_eq!(
        [&office, &store, &network.validators[0]].map(traces),
        [&SECRETS[..], &SECRETS, &[]]
    );

    store.stop();
    assert_eq!(office.call(json!({ "call": "parcels-erase", "orders": orders })), 1);
    store.start();
    wait_for_erasures(&office, 1);
    assert_eq!([&office, &store].map(traces), [[""; 0]; 2]);
    sign_late_number(&store, order);
    wait_for_text(&office, order, "YT7700123456B");
    office.call(json!({ "call": "parcels-retention-set", "days": 0 }));
    assert_eq!(traces(&office), [""; 0]);
    wait_for_erasures(&office, 2);
    import(&store, "orders", EXPORT);
    assert_eq!([&office, &store, &network.validators[0]].map(traces), [[""; 0]; 3]);
}
