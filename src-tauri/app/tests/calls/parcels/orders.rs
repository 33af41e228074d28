//! Tests the list of consumers' orders, their editing and the shops' settings.

use super::fixtures::{ShopFixture, consumer};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{call_error_code, list_table};
use base::convert::decode_base64;
use serde_json::{Value, json};
use trade::consumers;
use trade::consumers::types::{Consumer, ParcelNumbers, ParcelStage, ShopSale};

fn file_text(file: &Value) -> String {
    String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "content").unwrap()).unwrap()
}

#[test]
fn lists_exports_and_sales_have_the_shops_amounts() {
    let firm = ShopFixture::new();
    let old = ShopSale {
        ordered_on: "2024-03-05".to_owned(),
        refunded_in_shop: 1_309,
        ..firm.sale("#1001", &[("LAMP", 2)])
    };
    let paid = firm.enter(&old, &consumer("Jörg Müller"));
    let unpaid = ShopSale {
        number: "#1002".to_owned(),
        is_paid: false,
        ..old
    };
    let unpaid = firm.enter(&unpaid, &consumer("Anna Weber"));
    let select = |filter: Value| firm.call(json!({ "call": "parcels-select", "filter": filter }));
    for filter in [
        json!({ "stage": "to-ship" }),
        json!({ "text": "müller" }),
        json!({ "text": "#1001" }),
        json!({ "numbers": ["1001"], "shop": "luma" }),
    ] {
        assert_eq!(select(filter.clone()), json!([paid]), "{filter}");
    }
    assert_eq!(select(json!({ "numbers": ["LUMA-1002"] })), json!([unpaid]));
    let page = firm.call(json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 }));
    assert_eq!(page["stages"], json!({ "all": 2, "to-ship": 1, "unpaid": 1 }));
    assert_eq!(page["rows"][0]["shop"], "Luma Home");

    let query = json!({ "table": "orders", "text": "", "chip": "unpaid", "sort": "number", "descending": false });
    let file =
        file_text(&firm.call(json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" })));
    assert!(
        file.contains(r#"1002","Unpaid","LAMP"#) && file.contains("52.36") && !file.contains("1001"),
        "{file}"
    );
    let file =
        file_text(&firm.call(json!({ "call": "parcels-export", "filter": {}, "format": "csv", "language": "en" })));
    assert!(
        file.contains("8.36") && file.contains("13.09") && !file.contains("Weber"),
        "{file}"
    );
    // A quarter of the paid order's 44.00 was refunded.
    let query = json!({ "by": "customer", "from": "2024-03", "to": "2024-03" });
    let sales = firm.call(json!({ "call": "sales-report", "query": query, "offset": 0, "limit": 10 }));
    assert_eq!(sales["total"]["net"], 3_300);

    assert_eq!(
        ["late", "agreed", "business", "consumer"].map(|chip| list_table(&firm.app, "orders", chip)["total"].clone()),
        [0, 0, 0, 2]
    );
    let home = firm.call(json!({ "call": "home" })).to_string();
    assert!(home.contains("parcels-to-ship") && !home.contains("LUMA-100"), "{home}");
    assert_equals_rebuilt(&firm.app);
}

#[test]
fn corrections_reach_the_ledger_until_the_order_is_shipped() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 1)]);
    let workspace = firm.workspace();
    let seen = firm.call(json!({ "call": "parcel", "order": order }));
    let changes = json!({ "version": seen["version"], "country": "at", "consumer": { "name": "Anna Weber", "town": "Linz" },
        "lines": [{ "line": 1, "product": "CABLE", "quantity": 3 }] });
    let edit = json!({ "call": "parcel-edit", "order": order, "changes": changes });
    firm.call(edit.clone());
    assert_eq!(call_error_code(&firm.app, edit), "consumer.changed");
    let view = || firm.call(json!({ "call": "open", "subject": order }))["view"].clone();
    assert_eq!(view()["lines"][0]["product"], json!(firm.subject("product", "CABLE")));
    assert_eq!(
        view()["delivery"]["place"],
        json!({ "name": "Austria", "country": "AT" })
    );

    assert_eq!(firm.read(&order).consumer.unwrap().town, "Linz");

    let mark = |mark: &str| firm.call(json!({ "call": "parcels-mark", "orders": [order], "mark": mark }));
    for (name, stage, on_ledger) in [
        ("cancelled", ParcelStage::Cancelled, "cancelled"),
        ("reopened", ParcelStage::ToShip, "agreed"),
    ] {
        assert_eq!(mark(name)["changed"], 1);
        assert_eq!((firm.read(&order).stage, &view()["stage"]), (stage, &json!(on_ledger)));
    }
    parcels::batch::ship(&workspace, std::slice::from_ref(&order), false).unwrap();
    assert_eq!(mark("cancelled")["refused"][0]["code"], "consumer.shipped");
    let known = firm.read(&order);
    let sale = ShopSale {
        is_cancelled: true,
        ..known.sale.clone()
    };
    firm.sign(consumers::update(&workspace.pending(), &known, &sale, None).unwrap());
    assert!(
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("parcel-cancelled")
    );
}

#[test]
fn two_shops_may_use_the_same_number() {
    let firm = ShopFixture::new();
    let first = firm.order("#1", &[("LAMP", 1)]);
    let save = |shop: Value| json!({ "call": "shop-save", "shop": shop });
    assert_eq!(
        call_error_code(&firm.app, save(json!({ "name": "Luma", "ioss": "DE123" }))),
        "consumer.ioss"
    );
    assert_eq!(firm.call(save(json!({ "name": "Luma" })))["shop"]["code"], "LUMA2");
    firm.call(save(json!({ "name": "Luma Outlet", "code": "LUMA2" })));
    let (partner, shop) = consumers::shops(&firm.workspace()).unwrap().remove(1);
    assert_eq!(shop.name, "Luma Outlet");
    let firm = ShopFixture { partner, shop, ..firm };
    firm.order("#1", &[("CABLE", 1)]);
    let select = |shop: Value| json!({ "call": "parcels-select", "filter": { "numbers": ["#1"], "shop": shop } });
    assert_eq!(
        call_error_code(&firm.app, select(Value::Null)),
        "consumer.number-ambiguous"
    );
    assert_eq!(firm.call(select(json!("LUMA"))), json!([first]));
}

#[test]
fn edits_of_the_same_state_merge_and_a_conflict_holds_the_parcel() {
    let firm = ShopFixture::new();
    let order = firm.order("#1", &[("LAMP", 1)]);
    let workspace = firm.workspace();
    let seen = firm.read(&order);
    let edit = |change: fn(&mut ShopSale, &mut Consumer)| {
        let mut sale = seen.sale.clone();
        let mut person = seen.consumer.clone().unwrap();
        change(&mut sale, &mut person);
        firm.sign(consumers::update(&workspace.pending(), &seen, &sale, Some(&person)).unwrap());
    };
    let is_on_home = || {
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("parcel-conflict")
    };
    let ship = || {
        parcels::batch::ship(&workspace, std::slice::from_ref(&order), false)
            .unwrap()
            .shipped
            .len()
    };
    edit(|sale, person| (sale.lines[0].quantity, person.town) = (2, "Pirna".to_owned()));
    edit(|sale, person| (sale.refunded_in_shop, person.phone) = (100, "0351".to_owned()));
    assert!(!is_on_home());
    edit(|sale, person| (sale.lines[0].quantity, person.postcode) = (3, "01069".to_owned()));
    let now = json!(firm.read(&order));
    let sale = &now["sale"];
    let person = &now["consumer"];
    assert_eq!(
        json!([
            sale["lines"][0]["quantity"],
            sale["refunded_in_shop"],
            person["postcode"],
            person["town"],
            person["phone"]
        ]),
        json!([2, 100, "01067", "Pirna", "0351"])
    );
    assert_eq!(
        now["conflicts"],
        json!([{ "part": "goods", "dropped": "3 × LAMP" }, { "part": "address", "dropped": "Lindenweg 12, 01069, Dresden" }])
    );
    assert_eq!((is_on_home(), ship()), (true, 0));
    firm.call(json!({ "call": "parcel-edit", "order": order, "changes": {} }));
    let version = firm.call(json!({ "call": "parcel", "order": order }))["refund"]["version"].take();
    firm.call(json!({ "call": "parcel-refund-assign", "order": order, "version": version, "lines": [] }));
    assert_eq!((is_on_home(), ship()), (false, 1));

    for number in ["YT260001", "YT260001", "YT260002"] {
        let numbers = ParcelNumbers {
            tracking: Some(number.to_owned()),
            ..ParcelNumbers::default()
        };
        firm.sign(vec![consumers::set_numbers(&seen, &numbers)]);
    }
    assert_eq!(
        json!(firm.read(&order).conflicts),
        json!([{ "part": "tracking", "dropped": "YT260002" }])
    );
    firm.call(json!({ "call": "parcel-edit", "order": order, "changes": {} }));
    assert_eq!(
        (is_on_home(), firm.read(&order).numbers.tracking.as_deref()),
        (false, Some("YT260001"))
    );
}
