//! Tests dated counts, paperwork that is entered after a count, the stock of a past day, and expiry dates.

use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::volumes::{Factory, sign_all};
use crate::testing::{call_error_code, product_payload};
use base::convert::decode_base64;
use calamine::Reader as _;
use chrono::{NaiveDate, TimeDelta};
use serde_json::{Value, json};
use workspace::query::days::{start_of, today};

/// A firm with one product. Days are counted from today.
struct Firm(Factory);

fn with(mut call: Value, member: &str, value: impl Into<Value>) -> Value {
    call[member] = value.into();
    call
}

fn included(call: Value) -> Value {
    with(call, "in_count", true)
}

/// The lots that a review names in its warnings of this code.
fn warned(review: &Value, code: &str) -> Vec<String> {
    let records = review["records"].as_array().unwrap().iter();
    let effects = records.flat_map(|record| record["consequences"].as_array().unwrap());
    let effects = effects.filter(|effect| effect["code"] == format!("consequence.{code}"));
    let member = if code.starts_with("concern-") { "number" } else { "lot" };
    effects
        .map(|effect| effect["values"][member].as_str().unwrap().to_owned())
        .collect()
}

impl Firm {
    /// With a lot `A`, made 30 days ago.
    fn with_lot(count: i64) -> Self {
        let firm = Self(Factory::solo(0));
        firm.sign(firm.making("A", count, -30));
        firm
    }

    #[track_caller]
    fn call(&self, call: Value) -> Value {
        self.0.firm.call(call)
    }

    fn refusal(&self, call: Value) -> String {
        call_error_code(self.0.firm.app(), call)
    }

    #[track_caller]
    fn sign(&self, call: Value) -> Value {
        let mut review = self.call(call);
        if review["review"].is_object() {
            review = review["review"].take();
        }
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        review
    }

    fn date(&self, day: i64) -> NaiveDate {
        today(&self.0.firm.app().workspace().unwrap()) + TimeDelta::days(day)
    }

    fn day(&self, day: i64) -> String {
        self.date(day).to_string()
    }

    fn lot(&self, number: &str) -> String {
        self.0.firm.subject("lot", number)
    }

    fn product(&self) -> String {
        self.0.firm.subject("product", "P-0")
    }

    fn making(&self, number: &str, count: i64, day: i64) -> Value {
        let lot = json!({ "number": number, "product": self.product(), "quantity": pieces(count), "origin": "CN",
            "place": place("Changchun", "CNCGC"), "at": start_of(self.date(day)).unwrap() });
        json!({ "call": "review-lot", "lot": lot, "materials": [], "attached": [] })
    }

    /// Makes one piece of another product from a material.
    fn processing(&self, material: &Value, day: i64) -> Value {
        let mut call = with(self.making("OUT", 1, day), "materials", json!([material]));
        call["lot"]["product"] = json!(self.0.firm.subject("product", "Q"));
        call
    }

    fn entry(&self, reason: &str, number: &str, count: i64, day: i64) -> Value {
        let line = json!({ "lot": self.lot(number), "quantity": pieces(count), "whole_lot": true });
        json!({ "call": "review-stock-entry", "reason": reason, "lines": [line], "day": self.day(day) })
    }

    fn packing(&self, count: i64, day: i64) -> Value {
        let mut input = self.call(json!({ "call": "packing-draft", "subject": self.0.shipment }))["input"].take();
        input["rows"] = json!([{ "product": self.product(), "cartons": 1, "per_carton": count.to_string() }]);
        input["at"] = json!(start_of(self.date(day)).unwrap());
        input["origin"] = json!("CN");
        input["shortfall"] = json!({ "rest": "new-lot" });
        json!({ "call": "packing-review", "input": input })
    }

    fn stock(&self, day: i64) -> String {
        let list = self.call(json!({ "call": "stock-list", "day": self.day(day) }));
        let products = list["products"].as_array().unwrap().iter();
        let lots = products.flat_map(|product| product["lots"].as_array().unwrap());
        let line = |lot: &Value| format!("{} {}", lot["number"].as_str().unwrap(), lot["on_hand"]["value"]);
        Vec::from_iter(lots.map(line)).join(", ")
    }

    fn movements(&self, number: &str) -> Vec<Value> {
        let page = self.call(json!({ "call": "stock-movements", "subject": self.lot(number) }));
        page["rows"].as_array().unwrap().iter().rev().cloned().collect()
    }

    /// Kind and balance of each movement, oldest first.
    fn card(&self, number: &str) -> String {
        let line = |row: Value| format!("{} {}", row["kind"].as_str().unwrap(), row["balance"]["value"]);
        Vec::from_iter(self.movements(number).into_iter().map(line)).join(", ")
    }

    /// What Home says of lots.
    fn home(&self) -> String {
        let home = self.call(json!({ "call": "home" }));
        let entries = ["now", "watch"]
            .into_iter()
            .flat_map(|column| home[column].as_array().unwrap());
        let line = |entry: &Value| format!("{} {}", entry["code"], entry["row"]["number"]).replace('"', "");
        Vec::from_iter(entries.filter(|entry| entry["row"]["type"] == "lot").map(line)).join(", ")
    }

    fn settlement(&self, number: &str, count_holds: bool) -> Value {
        json!({ "call": "review-count-settlement", "lot": self.lot(number), "count_holds": count_holds })
    }
}

#[test]
fn a_dated_count_leaves_later_movements_and_counts_right() {
    let firm = Firm::with_lot(100);
    firm.sign(firm.packing(10, -4));
    firm.sign(firm.entry("scrap", "A", 5, -2));
    firm.sign(firm.entry("count", "A", 80, -1));
    let corrects = json!({ "record": firm.movements("A")[3]["record"] });
    firm.sign(with(firm.entry("count", "A", 80, -4), "corrects", corrects));
    assert_eq!(firm.card("A"), "made 100, packed 90, counted 80, scrapped 75");
    for (count, day, code) in [
        (4, -3, "stock.short-after"),
        (9, 1, "stock.day-ahead"),
        (9, -31, "stock.not-yet-held"),
    ] {
        assert_eq!(firm.refusal(firm.entry("count", "A", count, day)), code);
    }
    firm.sign(firm.entry("count", "A", 97, -10));
    assert_eq!(
        firm.card("A"),
        "made 100, counted 97, packed 87, counted 80, scrapped 75"
    );
    assert_eq!(
        [-31, -11, -10, -4, 0].map(|day| firm.stock(day)),
        ["", "A 100", "A 97", "A 80", "A 75"]
    );
    assert_eq!(firm.home(), "");
    assert_equals_rebuilt(firm.0.firm.app());

    let file = firm.call(json!({ "call": "stock-list-export", "day": firm.day(-4), "language": "de" }));
    assert_eq!(file["name"], format!("stock-{}.xlsx", firm.day(-4)));
    let bytes = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    let mut book = calamine::Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
    let sheet = book.worksheet_range("Nach Charge").unwrap();
    let rows = Vec::from_iter(sheet.rows().map(|row| format!("{} {} {}", row[1], row[5], row[3])));
    assert_eq!(rows, ["Artikelnummer Charge Auf Lager", "P-0 A 80"]);
    let recalled = Vec::from_iter(sheet.rows().map(|row| row[10].to_string()));
    assert_eq!(recalled, ["Davon von aktuellem Rückruf betroffen", "0"]);
}

#[test]
fn a_count_holds_against_a_forgotten_packing_and_its_correction() {
    let firm = Firm::with_lot(100);
    firm.sign(firm.making("OLDER", 5, -40));
    firm.sign(firm.entry("count", "A", 20, -4));
    let unanswered = firm.call(firm.packing(80, -6));
    assert_eq!(unanswered["made"][0]["quantity"], pieces(55));
    assert_eq!(warned(&unanswered["review"], "stock-counted-later"), ["A"]);
    assert_eq!(
        unanswered["review"]["later_counts"],
        json!([{ "lot": "A", "day": firm.day(-4), "counted": pieces(20), "booked": pieces(100) }])
    );
    firm.sign(included(firm.packing(80, -6)));
    assert_eq!(firm.card("A"), "made 100, packed 20, counted 20");
    assert_eq!(firm.stock(-4), "A 20, OLDER 5");

    let packing = || firm.movements("A")[1]["record"].clone();
    firm.sign(included(with(
        firm.packing(70, -6),
        "corrects",
        json!({ "record": packing() }),
    )));
    assert_eq!(firm.card("A"), "made 100, packed 30, counted 20");
    firm.sign(included(json!({ "call": "review-void", "record": packing() })));
    assert_eq!(firm.card("A"), "made 100, counted 20");
    assert_eq!(firm.home(), "");
}

#[test]
fn scrap_and_processing_ask_too() {
    let firm = Firm::with_lot(100);
    sign_all(&firm.0.firm, &[product_payload("Q")]);
    firm.sign(firm.entry("count", "A", 20, 0));
    let material = json!({ "number": "A", "quantity": pieces(30) });
    for late in [firm.entry("scrap", "A", 40, -5), firm.processing(&material, -3)] {
        let refusal = firm.0.firm.app().call(late.clone()).unwrap_err();
        assert!(refusal["values"]["later_counts"].is_string(), "{refusal}");
        firm.sign(included(late));
    }
    assert_eq!(firm.card("A"), "made 100, scrapped 60, processed 30, counted 20");
    firm.sign(with(firm.entry("scrap", "A", 2, -2), "in_count", false));
    assert_eq!(firm.stock(0), "A 18, OUT 1");
    assert_eq!(firm.home(), "");
    assert_eq!(firm.sign(firm.packing(3, 0))["later_counts"], Value::Null);
}

#[test]
fn home_lists_an_overturned_count_until_it_is_settled() {
    for (count_holds, stock) in [(true, "A 70"), (false, "A 40")] {
        let firm = Firm::with_lot(100);
        firm.sign(firm.entry("count", "A", 70, 0));
        firm.sign(firm.packing(30, -5));
        assert_eq!([firm.stock(0), firm.home()], ["A 40", "count-overturned A"]);
        firm.sign(firm.settlement("A", count_holds));
        assert_eq!([firm.stock(0), firm.home()], [stock, ""]);
        assert_eq!(firm.refusal(firm.settlement("A", true)), "stock.count-settled");
    }
}

#[test]
fn goods_that_a_count_has_seen_are_not_added_again() {
    let firm = Firm::with_lot(20);
    firm.sign(firm.entry("count", "A", 220, -2));
    firm.sign(included(firm.making("B", 100, -5)));
    assert_eq!([firm.stock(0), firm.home()], ["A 120, B 100", ""]);
    assert_eq!(
        warned(&firm.sign(firm.making("C", 100, -5)), "stock-counted-later"),
        ["A"]
    );
    assert_eq!(firm.home(), "count-doubled C");
    // The surplus is in use, so its count can no longer be voided.
    firm.sign(firm.entry("scrap", "A", 30, 0));
    firm.sign(firm.settlement("C", true));
    assert_eq!(
        [firm.stock(-2), firm.stock(0), firm.home()],
        ["A 30, B 100, C 90", "B 100, C 90", ""]
    );
}

#[test]
fn a_lot_that_expires_on_the_way_is_named_in_the_review_and_on_home() {
    let firm = Firm::with_lot(10);
    firm.sign(with(firm.making("SOON", 10, -10), "expires", firm.day(18)));
    let arriving = |day| {
        let mut packing = firm.packing(5, 0);
        packing["input"]["eta"] = json!(start_of(firm.date(day)).unwrap().time);
        packing
    };
    assert!(warned(&firm.call(arriving(18))["review"], "concern-expiry").is_empty());
    assert_eq!(warned(&firm.sign(arriving(39)), "concern-expiry"), ["SOON"]);
    assert!(
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("concern-expiry")
    );
}

#[test]
fn a_material_can_be_used_in_the_minute_in_which_it_came() {
    let firm = Firm::with_lot(10);
    sign_all(&firm.0.firm, &[product_payload("Q")]);
    let minute = start_of(firm.date(-2)).unwrap().time.plus_millis(600_000);
    let mut making = firm.making("B", 10, -2);
    making["lot"]["at"]["time"] = json!(minute.plus_millis(30_000));
    firm.sign(making);
    let mut processing = firm.processing(&json!({ "number": "B", "quantity": pieces(1) }), -2);
    processing["lot"]["at"]["time"] = json!(minute);
    firm.sign(processing);
    assert_eq!(firm.stock(0), "A 10, B 9, OUT 1");
}

#[test]
fn picking_takes_the_earliest_expiry_and_no_expired_lot_unasked() {
    let firm = Firm::with_lot(10);
    sign_all(&firm.0.firm, &[product_payload("Q")]);
    for (number, made, expires) in [("GONE", -40, -1), ("LATE", -20, 90), ("SOON", -10, 0)] {
        firm.sign(with(firm.making(number, 10, made), "expires", firm.day(expires)));
    }
    assert_eq!(firm.home(), "stock-expired GONE");
    assert_eq!(firm.0.open(&firm.lot("LATE"))["expires"], firm.day(90));
    let short = firm.0.firm.app().call(firm.packing(31, 0)).unwrap_err();
    assert_eq!(short["values"]["lots"], "GONE");
    let mut named = firm.packing(5, 0);
    named["input"]["rows"][0]["lot"] = json!("GONE");
    assert_eq!(warned(&firm.call(named)["review"], "concern-expiry"), ["GONE"]);

    assert_eq!(warned(&firm.sign(firm.packing(12, 0)), "stock-expired-left"), ["GONE"]);
    assert_eq!(firm.stock(0), "A 10, GONE 10, LATE 8");
    let list = firm.call(json!({ "call": "packing-list", "shipment": firm.0.shipment }));
    assert_eq!(
        list["expiry_dates"],
        json!({ firm.lot("SOON"): firm.day(0), firm.lot("LATE"): firm.day(90) })
    );

    let processing = |count| firm.processing(&json!({ "material": "P-0", "quantity": pieces(count) }), 0);
    let mut fraction = processing(15);
    fraction["materials"][0]["quantity"]["scale"] = json!(1);
    assert_eq!(
        firm.0.firm.app().call(fraction).unwrap_err()["field"],
        "materials.0.quantity"
    );
    assert_eq!(firm.refusal(processing(19)), "material.no-stock");
    assert_eq!(warned(&firm.sign(processing(9)), "stock-expired-left"), ["GONE"]);
    assert_eq!(firm.stock(0), "A 9, GONE 10, OUT 1");
    firm.sign(firm.entry("scrap", "GONE", 10, 0));
    assert_eq!(firm.home(), "");
}

#[test]
fn one_count_covers_all_deliveries_of_a_lot() {
    let firm = Firm::with_lot(60);
    firm.sign(firm.making("B", 40, -20));
    firm.sign(json!({ "call": "review-lot-correction", "lot": firm.lot("B"), "details": { "number": "A" } }));
    let mut one_delivery = firm.entry("count", "A", 100, 0);
    one_delivery["lines"][0]["whole_lot"] = Value::Null;
    assert_eq!(
        firm.call(one_delivery)["correction"][0]["code"],
        "consequence.stock-one-delivery"
    );
    for (count, day) in [(100, -3), (30, -2), (35, 0)] {
        firm.sign(firm.entry("count", "A", count, day));
        assert_eq!(firm.stock(0), format!("A {count}"));
    }
    let mut packing = firm.packing(70, -2);
    packing["input"]["rows"][0]["lot"] = json!("A");
    firm.sign(included(packing));
    assert_eq!(
        [firm.stock(-3), firm.stock(-2), firm.stock(0), firm.home()],
        ["A 100", "A 30", "A 35", ""]
    );
}

#[test]
fn each_output_of_a_processing_has_its_expiry_date() {
    let firm = Firm::with_lot(10);
    let outputs =
        ["X", "Y"].map(|number| json!({ "number": number, "product": firm.product(), "quantity": pieces(2) }));
    let processing = json!({ "inputs": [{ "lot": firm.lot("A"), "quantity": pieces(4) }], "outputs": outputs,
        "place": place("Changchun", "CNCGC"), "at": firm.0.at });
    let call = |expires: Value| json!({ "call": "review-processing", "processing": processing, "expires": expires });
    assert_eq!(firm.refusal(call(json!({ "Y": "2031-02-30" }))), "billing.day");
    firm.sign(call(json!({ "Y": "2031-02-28" })));
    let dates = ["X", "Y"].map(|number| firm.0.open(&firm.lot(number))["expires"].take());
    assert_eq!(json!(dates), json!([null, "2031-02-28"]));
}
