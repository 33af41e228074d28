//! Witness statements and data sheets follow the goods into the passports of their maker and their importer.

use super::*;
use crate::goods::data_sheets::{save, value};
use ::goods::passport::witnesses::statement::{SignedStatement, Statement};
use base::convert::decode_base64;
use serde::Deserialize as _;

const LOT: &str = "SECRET-LOT";

fn allow(firm: &Machine, other: &Value, permissions: Value) {
    firm.call(json!({ "call": "passport-partner-save", "firm": other, "permissions": permissions }));
}

fn agree(firm: &Machine, other: &Value, is_agreed: bool) {
    allow(firm, other, json!({ "witnesses": is_agreed }));
}

/// The public evidence in the passport of a firm's lot.
fn evidence(firm: &Machine, serial: Option<&str>) -> (Value, Value) {
    let file = firm.call(json!({ "call": "passport-file", "subject": LOT, "serial": serial }));
    let html = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    let data = ::goods::site_files::embedded_data(&html, "passport-data");
    (serde_json::from_str(data["evidence"].as_str().unwrap()).unwrap(), data)
}

/// The valid statements in that passport, each with the name that it gives the signer.
fn witnesses(firm: &Machine) -> Vec<(String, Statement)> {
    let (evidence, _) = evidence(firm, None);
    let mut found = Vec::new();
    for goods in evidence["statement"]["facts"]["goods"].as_array().unwrap() {
        let publications = goods["publications"].as_array().into_iter().flatten();
        let lists = publications.filter(|one| one["topic"].as_str().unwrap().starts_with("witnesses/"));
        for named in lists.flat_map(|one| one["value"].as_array().unwrap()) {
            let lot = goods["subject"].as_str().unwrap().parse().unwrap();
            let statement = SignedStatement::deserialize(named).unwrap().check(&lot).unwrap();
            found.push((named["name"]["en"].as_str().unwrap().to_owned(), statement));
        }
    }
    found
}

/// Those as `name act`, sorted.
fn steps(firm: &Machine) -> Vec<String> {
    let all = witnesses(firm)
        .into_iter()
        .map(|(name, statement)| format!("{name} {:?}", statement.act));
    Vec::from_iter(std::collections::BTreeSet::from_iter(all))
}

impl Trade {
    /// How another firm names the seller.
    fn seller_at(&self, firm: &Machine) -> Value {
        match self.tie {
            Tie::Connected => page(firm)["view"]["consignor"].take(),
            Tie::Members => json!({ "party": self.seller.party }),
        }
    }

    fn buyer_at_seller(&self) -> Value {
        open(&self.seller, &self.order)["view"]["buyer"].take()
    }

    fn receive_all(&self) {
        let order = rows(&self.buyer, "orders")[0]["subject"].take();
        let product = open(&self.buyer, &order)["view"]["lines"][0]["product"].take();
        let input = json!({ "order": order, "lines": [{ "product": product, "received": pieces(100), "rejected": pieces(0) }] });
        sign(
            &self.buyer,
            &self
                .buyer
                .call(json!({ "call": "review-goods-receipt", "input": input })),
        );
    }
}

#[test]
fn a_step_is_shown_while_both_firms_agree() {
    for tie in ties() {
        let trade = Trade::new(tie);
        let Trade { seller, buyer, .. } = &trade;
        let forwarder = &trade.forwarders[0];
        trade.ship();
        agree(forwarder, &trade.seller_at(forwarder), true);
        agree(seller, &trade.names[0], true);
        agree(buyer, &trade.seller_at(buyer), true);
        trade.deliver(0);
        let has_stops = |(_, statement): &(String, Statement)| statement.stops.len() == 2;
        trade.until("the forwarder's statement", || witnesses(seller).iter().any(has_stops));
        let (_, carried) = witnesses(seller).remove(0);
        let places = Vec::from_iter(carried.stops.iter().map(|stop| stop.locode.as_deref().unwrap()));
        assert_eq!((places, &carried.lot), (vec!["CNNBO", "NLRTM"], &None), "{tie:?}");

        // The carrier's word of the delivery is not the buyer's.
        let waiting = || seller.call(json!({ "call": "passport", "subject": LOT }))["witnesses"].to_string();
        assert!(!waiting().contains("Fiets"), "{tie:?}");
        trade.receive_all();
        trade.until("the buyer's statement", || waiting().contains("Fiets"));
        assert_eq!(steps(seller), ["Pearl Freight Carried"], "{tie:?}");
        assert!(!evidence(seller, None).0.to_string().contains("Fiets"));

        agree(seller, &trade.buyer_at_seller(), true);
        let names_lot = |(_, statement): &(String, Statement)| statement.lot.is_some();
        trade.until("the lot", || witnesses(seller).iter().any(names_lot));
        assert_eq!(steps(seller), ["Fiets Import Received", "Pearl Freight Carried"]);
        if tie == Tie::Connected {
            trade.until("the maker's statement", || steps(buyer) == ["Foshan Cells Made"]);
        }

        agree(buyer, &trade.seller_at(buyer), false);
        trade.until("the buyer's withdrawal", || steps(seller) == ["Pearl Freight Carried"]);
        agree(seller, &trade.names[0], false);
        trade.until("our withdrawal", || steps(seller).is_empty());
    }
}

#[test]
fn the_importer_completes_the_sheet_that_came_with_the_goods() {
    let trade = Trade::new(Tie::Connected);
    let Trade { seller, buyer, .. } = &trade;
    let values = json!({ "capacity": "14", "manufacturer_name": "Foshan Cells", "lifetime": "7" });
    save(seller, "BAT", None, &json!({ "template": "battery", "values": values }));
    seller.call(
        json!({ "call": "serials-issue", "subject": LOT, "source": { "range": { "first": "S001", "count": 500 } } }),
    );
    for (serial, mass) in [("S007", "2.71"), ("S400", "2.99")] {
        save(seller, LOT, Some(serial), &json!({ "values": { "mass": mass } }));
    }
    trade.ship();
    seller.call(json!({ "call": "shipment-serials-save", "shipment": shipments(seller)[0], "text": "S001..S100" }));
    trade.until("the unit's value", || value(buyer, LOT, Some("S007"), "mass") == "2.71");
    assert_eq!(value(buyer, LOT, None, "capacity"), "14");
    assert_eq!(value(buyer, LOT, Some("S400"), "mass"), Value::Null);
    assert_eq!(value(buyer, LOT, None, "lifetime"), Value::Null);
    assert!(!evidence(buyer, None).0.to_string().contains("Foshan"));

    save(
        buyer,
        "BAT",
        None,
        &json!({ "values": { "operator_name": "Fiets Import BV" } }),
    );
    buyer.call(json!({ "call": "data-sheet-list-units", "subject": LOT }));
    let (shown, data) = evidence(buyer, Some("S007"));
    assert!(
        ["Foshan Cells", "Fiets Import BV"]
            .iter()
            .all(|name| shown.to_string().contains(name))
    );
    assert!(data["unit_sheets"].as_str().unwrap().contains("2.71"));

    seller.call(json!({ "call": "shipment-serials-save", "shipment": shipments(seller)[0], "text": "S002..S101" }));
    let has_page = |serial: &str| {
        let request = json!({ "call": "passport-file", "subject": LOT, "serial": serial });
        buyer.app().call(request).is_ok()
    };
    trade.until("the corrected serial numbers", || has_page("S101") && !has_page("S001"));

    allow(seller, &trade.buyer_at_seller(), json!({ "restricted_values": true }));
    trade.until("the restricted value", || value(buyer, LOT, None, "lifetime") == "7");
    // No time of day on the forwarder's page has these digits.
    save(seller, "BAT", None, &json!({ "values": { "capacity": "74.25" } }));
    trade.until("the correction", || value(buyer, LOT, None, "capacity") == "74.25");
    let shown = evidence(buyer, None).0.to_string();
    assert!(shown.contains("74.25") && !shown.contains("lifetime"));
    assert!(!page(&trade.forwarders[0]).to_string().contains("74.25"));
}

#[test]
fn no_passport_denies_a_recall_that_the_supplier_has_sent() {
    let trade = Trade::new(Tie::Connected);
    trade.ship();
    let passport = || {
        trade
            .buyer
            .app()
            .call(json!({ "call": "passport-file", "subject": LOT }))
    };
    assert!(passport().is_ok());
    recall_lot(&trade.seller, LOT);
    trade.until("the notice", || passport().is_err());
    assert_eq!(passport().unwrap_err()["code"], "passport.suppliers-recall");
}
