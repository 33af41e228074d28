//! Tests carriers' statuses of parcels.

use super::fixtures::{ShopFixture, consumer};
use crate::import::files::misread::{change_reading, correct_all};
use crate::import::files::preview::{import_with, preview_with};
use ledger::Subject;
use serde_json::{Value, json};
use trade::consumers::types::{ParcelNumbers, ParcelStage, ShopSale};
use workspace::query::days;

fn day(shop: &ShopFixture, ago: u64) -> String {
    (days::today(&shop.workspace()) - chrono::Days::new(ago)).to_string()
}

/// Orders `#1`… of 20 days ago, shipped under `YT1`… and `LM1`….
pub(super) fn shipped(count: u32) -> (ShopFixture, Vec<Subject>) {
    let shop = ShopFixture::new();
    let orders = Vec::from_iter((1..=count).map(|n| {
        let mut sale = shop.sale(&format!("#{n}"), &[("LAMP", 1)]);
        sale.ordered_on = day(&shop, 20);
        let order = shop.enter(&sale, &consumer("Anna Weber"));
        let numbers = ParcelNumbers {
            tracking: Some(format!("YT{n}")),
            last_mile_tracking: Some(format!("LM{n}")),
            ..ParcelNumbers::default()
        };
        shop.sign(vec![trade::consumers::set_numbers(&shop.read(&order), &numbers)]);
        order
    }));
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    (shop, orders)
}

/// `@3` is a time three days ago.
pub(super) fn dated(shop: &ShopFixture, sheet: &str) -> String {
    (1..=30).rev().fold(sheet.to_owned(), |sheet, ago| {
        sheet.replace(&format!("@{ago}"), &format!("{} 10:15:30", day(shop, ago)))
    })
}

pub(super) fn import(shop: &ShopFixture, sheet: &str) -> Value {
    import_with(&shop.app, dated(shop, sheet), json!({}))["report"].take()
}

fn events(shop: &ShopFixture, order: &Subject) -> Vec<Value> {
    serde_json::from_value(shop.call(json!({ "call": "parcel-events", "order": order }))).unwrap()
}

pub(super) fn statuses(shop: &ShopFixture, orders: &[Subject]) -> String {
    let last = |order| {
        events(shop, order)
            .iter()
            .rev()
            .find_map(|event| event["status"].as_str())
            .unwrap_or("-")
            .to_owned()
    };
    Vec::from_iter(orders.iter().map(last)).join(" ")
}

#[test]
fn deliveries_are_listed_first_and_only_a_new_text_waits_for_confirmation() {
    let (shop, orders) = shipped(3);
    let report_of = |rows: &str, options: Value| {
        let sheet = dated(&shop, &format!("Tracking number,Status,Time\n{rows}\n"));
        import_with(&shop.app, sheet, options)["report"].take()
    };
    let first = report_of(
        "YT1,In transit,@9\nYT2,In transit,@9\nYT1,Delivered,@3",
        json!({ "confirm": true }),
    );
    let listed = first["reading"]["statuses"].as_array().unwrap().iter();
    let counts = Value::from_iter(listed.map(|status| json!([status["meaning"], status["rows"]])));
    assert_eq!(counts, json!([["delivered", 1], ["in-transit", 2]]));
    let second = report_of(
        "YT2,Delivered,@2\nYT3,Parcel lost,@2",
        json!({ "confirmed_only": true }),
    );
    assert_eq!(second["reading"]["new"], 1);
    assert_eq!(second["tally"], json!({ "imported": 1, "waiting": 1 }));
    assert_eq!(statuses(&shop, &orders), "delivered delivered -");
}

#[test]
fn a_changed_reading_takes_a_delivery_back_and_can_restore_it() {
    let (shop, orders) = shipped(2);
    let sheet = "Tracking number,Status,Time\nYT1,Departed,@9\nYT1,Delivered to neighbour,@2\nYT2,Delivered,@2\n";
    import_with(&shop.app, dated(&shop, sheet), json!({ "confirm": true }));
    for (signed, meant, stage) in [
        ("delivered", "at-pickup-point", ParcelStage::Shipped),
        ("at-pickup-point", "delivered", ParcelStage::Delivered),
    ] {
        change_reading(&shop.app, "neighbour", meant);
        assert_eq!(correct_all(&shop.app), [format!("#1: {signed} > {meant}")]);
        assert_eq!(statuses(&shop, &orders), format!("{meant} delivered"));
        assert_eq!(shop.read(&orders[0]).stage, stage);
        assert_eq!(import(&shop, sheet)["accepted"], 0);
    }
}

#[test]
fn a_sheet_tells_which_parcels_are_stuck_or_coming_back() {
    let (shop, orders) = shipped(6);
    let sheet = "Order number,Tracking number,Status,Location,Time\n,LM1,Delivered,Radebeul,@2\n,YT1,Departed,Shenzhen,@9\n\
        ,yt1,Departed,Shenzhen,@9\n#2,,Delivered to local carrier,,@9\n,YT3,Delivered,,@2\n,YT3,Return to sender,,@5\n\
        LUMA-4,,Available for pickup,,@6\n4,,Available for pickup,,@2\n,YT5,Parcel lost,,@2\n,YT6,Flight delayed,,@2\n\
        ,YT99,Delivered,,@2\n#5,YT6,Delivered,,@2\n,YT6,Delivered,,@30\n";
    let report = import(&shop, sheet);
    assert_eq!(
        report["tally"],
        json!({ "imported": 9, "unchanged": 1, "refused": 3 }),
        "{report}"
    );
    assert_eq!(
        statuses(&shop, &orders),
        "delivered with-last-mile returned at-pickup-point lost -"
    );
    assert_eq!(
        [0, 2].map(|n| shop.read(&orders[n]).stage),
        [ParcelStage::Delivered, ParcelStage::Shipped]
    );
    let home = shop.call(json!({ "call": "home" }));
    let count = |code: &str| {
        home["now"]
            .as_array()
            .unwrap()
            .iter()
            .find(|entry| entry["code"] == code)
            .map(|entry| entry["values"]["count"].clone())
    };
    let counts = [
        "parcels-stuck",
        "parcels-coming-back",
        "parcels-to-settle",
        "status-problems",
    ]
    .map(count);
    assert_eq!(json!(counts), json!(["2", "1", "1", null]), "{home}");
    assert!(!home.to_string().contains("shipment:"), "{home}");
    assert_eq!(
        shop.call(json!({ "call": "parcels-select", "filter": { "status": "coming-back" } })),
        json!([orders[2]])
    );
    let board = |text| {
        workspace::query::shipments::containing(&shop.workspace(), text, 10)
            .unwrap()
            .total
    };
    assert_eq!([board(""), board("LUMA")], [0, 6]);

    let resaved = dated(&shop, sheet).replace(":15:30", ":15");
    assert_eq!(import(&shop, &resaved)["accepted"], 0);
    assert_eq!(events(&shop, &orders[0])[1]["place"], "Radebeul");
    shop.call(json!({ "call": "parcels-erase", "orders": orders }));
    let erased = &events(&shop, &orders[0])[1];
    assert_eq!([&erased["place"], &erased["status"]], ["", "delivered"]);
}

#[test]
fn codes_count_before_words_and_unknown_words_are_asked_once() {
    let (shop, orders) = shipped(6);
    let millis = shop.workspace().clock.now().millis();
    for sheet in [
        "WayBillNumber,TrackingNumber,ProcessDate,ProcessLocation,ProcessContent,TrackingStatus\nYT1,LM1,@2,Lyon,Livré,50\n",
        "deliveryOrderNo,occurDatetime,timeZone,businessLinkCode,trackingContent\nYT2,@2,UTC+08:00,FPX_S_OK,退件签收\n",
        &format!("mailNo,time,actionCode,desc\nYT3,{millis},GTMS_STA_SIGNED,Delivered\n"),
        "Tracking number,status,sub_status,Latest event,Latest event time\nYT4,Exception,Exception_Returned,Delivered,@2\n",
    ] {
        let report = import(&shop, sheet);
        assert_eq!(report["tally"], json!({ "imported": 1 }), "{sheet} {report}");
    }
    assert!(events(&shop, &orders[1])[0]["at"].as_str().unwrap().contains("T02:15"));
    let sheet = dated(&shop, "订单号,状态,时间\n5,Colis en instance,@2\n");
    let asked = preview_with(&shop.app, &sheet, json!({}))["report"].take();
    assert_eq!(asked["tally"], json!({ "waiting": 1 }), "{asked}");
    let unclear = import(
        &shop,
        "Tracking number,Status,Time\nYT6,Delivered,@2\nYT6,Zwrot do nadawcy,@4\n",
    );
    assert_eq!(unclear["tally"], json!({ "waiting": 2 }));
    let id = asked["questions"][0]["id"].as_str().unwrap();
    import_with(&shop.app, sheet, json!({ "answers": { id: "at-pickup-point" } }));
    import(&shop, "Sendungsnummer;Status;Datum\nLM6;Colis en instance;@2\n");
    assert_eq!(
        statuses(&shop, &orders),
        "delivered returned at-pickup-point returned at-pickup-point at-pickup-point"
    );
}

#[test]
fn a_wrong_delivery_is_taken_back_and_stays_so() {
    let (shop, orders) = shipped(2);
    let sheet = "Tracking number,Status,Time\nYT1,In transit,@5\nYT1,Delivered,@3\nYT2,Delivered,@3\n";
    import(&shop, sheet);
    let at = &events(&shop, &orders[0])[1]["at"];
    assert_eq!(
        shop.call(json!({ "call": "parcel-remove-event", "order": orders[0], "at": at, "reported": "delivered" })),
        json!([])
    );
    assert_eq!(import(&shop, &format!("{sheet}YT2,Returning,@4\n"))["accepted"], 1);
    let stages = || Vec::from_iter(orders.iter().map(|order| shop.read(order).stage));
    assert_eq!(statuses(&shop, &orders), "in-transit returned");
    assert_eq!(stages(), [ParcelStage::Shipped; 2]);
    for (status, stage) in [("delivered", ParcelStage::Delivered), ("lost", ParcelStage::Shipped)] {
        assert_eq!(
            shop.call(json!({ "call": "parcels-set-status", "orders": orders, "status": status })),
            json!([])
        );
        assert_eq!(statuses(&shop, &orders), format!("{status} {status}"));
        assert_eq!(stages(), [stage; 2]);
    }
}

#[test]
fn an_estimate_delivers_nothing() {
    let (shop, orders) = shipped(1);
    for rest in [
        "Status,Time,Estimated/Actual\nYT1,In transit,@5,Actual\nYT1,Delivered,@2,Estimated",
        "Status,Time,是否预计\nYT1,In transit,@5,否\nYT1,Delivered,@2,是",
        "Event,Time,Status\nYT1,In transit,@5,Actual\nYT1,Delivered,@2,Planned",
        "Event,Time,Status\nYT1,Delivered,@2,Pending",
        "Status,Time\nYT1,Delivered,@2 (estimated)",
        "Status,Time,Estimated time\nYT1,In transit,@5,@6\nYT1,Delivered,,@2",
    ] {
        let report = import(&shop, &format!("Tracking number,{rest}\n"));
        assert_eq!(statuses(&shop, &orders), "in-transit", "{rest}");
        assert_eq!(report["tally"]["no-status"], 1, "{rest} {report}");
    }
    import(
        &shop,
        "Tracking number,Status,Time,Estimated/Actual\nYT1,Delivered,@2,Actual\n",
    );
    assert_eq!(statuses(&shop, &orders), "delivered");
}

#[test]
fn a_status_sheet_supplies_missing_numbers() {
    let shop = ShopFixture::new();
    let orders = ["#1", "#2", "#3"].map(|number| shop.order(number, &[("LAMP", 1)]));
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    shop.call(json!({ "call": "parcels-numbers", "entries": [{ "order": "#2", "tracking": "YT260002" }] }));
    let sheet = "Order number,Last mile tracking number,Tracking number,Status,Time\n#1,,YT260001,In transit,@1\n\
        #1,LM260001,YT260001,Out for delivery,@1\n,LM260001,,Delivered,@1\n#2,LM260002,,In transit,@1\n\
        #3,,YT260003,In transit,@1\n#3,,YT260004,In transit,@1\n";
    let report = import(&shop, sheet);
    let numbers = orders.each_ref().map(|order| shop.read(order).numbers);
    assert_eq!(
        json!(numbers.map(|numbers| [numbers.tracking, numbers.last_mile_tracking])),
        json!([["YT260001", "LM260001"], ["YT260002", "LM260002"], [null, null]]),
        "{report}"
    );
    assert_eq!(report["questions"][0]["id"], "parcel-boxes:luma-3");
    assert_eq!(statuses(&shop, &orders[..2]), "delivered in-transit");
    assert_eq!(import(&shop, sheet)["accepted"], 0);
}

#[test]
fn trouble_shows_at_once_and_a_notice_is_news() {
    let (shop, orders) = shipped(5);
    let known = shop.read(&orders[4]);
    let cancelled = ShopSale {
        is_cancelled: true,
        ..known.sale.clone()
    };
    shop.sign(trade::consumers::update(&shop.workspace().pending(), &known, &cancelled, None).unwrap());
    let sheet = "Tracking number,Status,Time\nYT1,Damaged in transit,@3\nYT1,Delivered,@2\nYT2,海关查验,@2\n\
        YT3,Delivery attempt failed,@2\nYT4,Departed,@12\nYT4,Will be delivered tomorrow,@2\nYT5,Delivered,@2\n";
    import(&shop, sheet);
    let listed = |status| shop.call(json!({ "call": "parcels-select", "filter": { "status": status } }));
    assert_eq!(
        json!(["exception", "stuck", "unwanted"].map(listed)),
        json!([orders[..3], [], orders[4..]])
    );
    assert_eq!(statuses(&shop, &orders[3..4]), "in-transit");
    assert_eq!(import(&shop, sheet)["accepted"], 0);
}

#[test]
fn a_wrong_number_takes_its_statuses_along() {
    let (shop, orders) = shipped(3);
    import(
        &shop,
        "Tracking number,Status,Time\nYT1,Departed,@5\nYT1,Delivered,@3\nYT2,Delivered,@3\n",
    );
    let edit = |n: u32, replace: bool| {
        let entries = json!([{ "order": format!("#{n}"), "tracking": format!("YT26000{n}") }]);
        let request = json!({ "call": "parcels-numbers", "entries": entries, "is_edit": true, "replace": replace,
            "keep_statuses": n == 2 });
        shop.call(request)["conflicts"].take()
    };
    assert_eq!(
        [edit(1, false), edit(1, true), edit(2, true), edit(3, false)],
        [1, 0, 0, 0]
    );
    assert_eq!(statuses(&shop, &orders), "- delivered -");
    assert_eq!(shop.read(&orders[0]).stage, ParcelStage::Shipped);
    import(&shop, "Tracking number,Status,Time\nYT260001,Delivered,@3\n");
    assert_eq!(shop.read(&orders[0]).stage, ParcelStage::Delivered);
}

fn rebook(shop: &ShopFixture, order: &Subject, number: &str, keep_statuses: bool) {
    let entries = json!([{ "order": order, "tracking": number }]);
    let request =
        json!({ "call": "parcels-numbers", "entries": entries, "replace": true, "keep_statuses": keep_statuses });
    assert_eq!(shop.call(request)["problems"], json!([]));
}

#[test]
fn the_current_number_decides_after_a_return() {
    let (shop, orders) = shipped(3);
    import(
        &shop,
        "Tracking number,Status,Time\nYT1,Return to sender,@9\nYT2,Return to sender,@9\n",
    );
    shop.call(
        json!({ "call": "parcels-set-status", "orders": [orders[2]], "status": "returning", "day": day(&shop, 9) }),
    );
    rebook(&shop, &orders[0], "DH260001", false);
    rebook(&shop, &orders[1], "DH260002", true);
    rebook(&shop, &orders[2], "DH260003", false);
    assert_eq!(statuses(&shop, &orders), "- returning returning");
    let sheet = "Tracking number,Status,Time\nDH260001,Delivered,@3\nDH260002,Delivered,@3\nDH260003,Delivered,@3\n";
    import(&shop, sheet);
    assert_eq!(statuses(&shop, &orders), "delivered delivered delivered");
    for order in &orders {
        assert_eq!(shop.read(order).stage, ParcelStage::Delivered);
    }

    let late = import(
        &shop,
        "Order number,Tracking number,Status,Time\n#1,YT1,Returned to sender,@2\n",
    );
    assert_eq!(late["tally"], json!({ "no-status": 1 }));
    shop.call(json!({ "call": "parcels-erase", "orders": orders }));
    assert_eq!(statuses(&shop, &orders), "delivered delivered delivered");
    let all = shop.call(json!({ "call": "parcel-events", "order": orders[0], "with_earlier": true }));
    let lines = all.as_array().unwrap().iter();
    assert_eq!(
        Value::from_iter(lines.map(|line| json!([line["reported"], line["status"], line["is_earlier"]]))),
        json!([["returning", null, true], ["delivered", "delivered", null]])
    );
}

#[test]
fn an_event_of_an_earlier_release_belongs_to_the_number_of_its_time() {
    let (shop, orders) = shipped(1);
    let store = |ago: u64, status: &str| {
        let events = json!([{ "at": format!("{}T10:00:00.000Z", day(&shop, ago)), "status": status }]);
        let fields = [(trade::consumers::EVENTS_FIELD.to_owned(), events)];
        shop.sign(vec![trade::consumers::annotate(&orders[0], fields.into())]);
    };
    store(9, "returning");
    assert_eq!(statuses(&shop, &orders), "returning");
    rebook(&shop, &orders[0], "DH260001", false);
    assert_eq!(statuses(&shop, &orders), "-");
    store(3, "out-for-delivery");
    assert_eq!(statuses(&shop, &orders), "out-for-delivery");
}

#[test]
fn a_parcel_is_lost_by_its_status() {
    let (shop, orders) = shipped(1);
    let shipment = shop.read(&orders[0]).shipment.unwrap();
    let loss = || shop.call(json!({ "call": "cargo-loss", "shipment": shipment }));
    assert_eq!(loss(), Value::Null);
    let stated = json!({ "call": "review-cargo-loss", "shipment": shipment, "day": day(&shop, 0), "reason": "Gone" });
    assert_eq!(crate::testing::call_error_code(&shop.app, stated), "cargo-loss.parcel");
    shop.call(json!({ "call": "parcels-set-status", "orders": orders, "status": "lost", "day": day(&shop, 4) }));
    assert_eq!(loss()["day"], day(&shop, 4));
    import(&shop, "Tracking number,Status,Time\nYT1,In transit,@2\n");
    assert_eq!(loss(), Value::Null);
}

#[test]
fn an_event_names_its_file_until_the_consumer_is_erased() {
    let (shop, orders) = shipped(1);
    import(
        &shop,
        "Tracking number,Status,Time\nYT1,In transit,@5\nYT1,Delivered,@3\n",
    );
    // This takes back the record that holds both reports.
    shop.call(json!({ "call": "parcels-set-status", "orders": orders, "status": "lost" }));
    let sources = || Value::from_iter(events(&shop, &orders[0]).iter().map(|line| line["source"].clone()));
    assert_eq!(sources(), json!(["x", "x", null]));
    shop.call(json!({ "call": "parcels-erase", "orders": orders }));
    assert_eq!(sources(), json!([null, null, null]));
}

#[test]
fn a_recalled_parcel_is_the_first_task_until_it_arrives_or_turns_back() {
    let (shop, orders) = shipped(3);
    let sound = shop.order("#4", &[("CABLE", 1)]);
    shop.call(json!({ "call": "parcels-ship", "orders": [sound] }));
    let to_stop =
        || shop.call(json!({ "call": "parcels-select", "filter": { "status": "recalled", "sort": "number" } }));
    assert_eq!(to_stop(), json!([]));
    super::after_sale::start_recall(&shop, &shop.subject("lot", "LAMP-1"));
    assert_eq!(to_stop(), json!(orders));
    import(
        &shop,
        "Tracking number,Status,Time\nYT1,Delivered,@2\nYT2,Returned to sender,@2\nYT3,In transit,@2\n",
    );
    assert_eq!(to_stop(), json!([orders[2]]));
    let home = shop.call(json!({ "call": "home" }));
    let mut tasks = home["now"].as_array().unwrap().iter();
    let task = tasks.find(|task| task["code"] == "parcels-recalled").unwrap();
    assert_eq!(task["values"]["count"], "1");
    let mut groups = home["groups"].as_array().unwrap().iter();
    let first = groups.find(|group| group["ranks"][0] == 0).unwrap();
    assert_eq!(first["key"], "now parcels-recalled");

    let untraced = shop.order("#5", &[("LAMP", 1)]);
    shop.call(json!({ "call": "parcels-mark", "orders": [untraced], "mark": "shipped-elsewhere" }));
    shop.call(json!({ "call": "parcels-set-status", "orders": [untraced], "status": "in-transit" }));
    assert_eq!(to_stop(), json!([orders[2], untraced]));
    super::elsewhere::settle(&shop.app, &json!([untraced]), "named", &["LAMP-1"]);
    assert_eq!(to_stop(), json!([orders[2], untraced]));
}

#[test]
fn orders_in_one_box_share_its_number_and_statuses() {
    let (shop, orders) = shipped(2);
    let stranger = shop.enter(&shop.sale("#3", &[("LAMP", 1)]), &consumer("Ben Roth"));
    let number = |all: &[Subject], share_box: bool| {
        let entries = Vec::from_iter(
            all.iter()
                .map(|order| json!({ "order": order, "tracking": "YT260001" })),
        );
        shop.call(json!({ "call": "parcels-numbers", "entries": entries, "is_edit": true, "share_box": share_box }))
    };
    assert_eq!(number(&orders, false)["can_share_box"], true);
    assert_eq!(number(&orders, true)["orders"], json!(orders));
    assert_eq!(number(&orders, false)["unchanged"], 2);
    assert_eq!(number(&[stranger], true)["orders"], json!([]));
    import(&shop, "Tracking number,Status,Time\nYT260001,Delivered,@2\n");
    for order in &orders {
        assert_eq!(shop.read(order).stage, ParcelStage::Delivered);
    }
}
