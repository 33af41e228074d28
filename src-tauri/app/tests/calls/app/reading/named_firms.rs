//! Tests that a firm which a shipment merely names reads it only while it is named, and the list of its readers.

use super::{Trade, at, confirmed, sign, subject};
use crate::testing::network::Machine;
use crate::testing::trade::place;
use serde_json::{Value, json};
use systems::access::Reading;

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

/// Waits until Home has, or no longer has, the task of answering an offer.
#[track_caller]
fn wait_for_task(firm: &Machine, is_expected: bool) {
    firm.wait_until(&json!({ "call": "home" }), "the task follows the offer", |home| {
        let mut tasks = home["now"].as_array().unwrap().iter();
        tasks.any(|task| task["code"] == "offer-to-accept") == is_expected
    });
}

/// The names of a subject's other readers, each with its reason.
fn readers(firm: &Machine, subject: &str) -> Vec<String> {
    let reply = firm.call(json!({ "call": "readers", "subject": subject }));
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let lines = reply["firms"].as_array().unwrap().iter();
    let mut lines = Vec::from_iter(lines.map(|line| text(&line["name"]["en"]) + " " + &text(&line["reason"])));
    lines.sort();
    lines
}

impl Trade {
    fn readings_of(&self, firm: &Machine) -> [Reading; 7] {
        let validator = self.network.validators[0].app().workspace().unwrap();
        let party = firm.party.parse().unwrap();
        let reading = |one: String| validator.node.may_read(Some(&party), &subject(&one)).unwrap();
        self.subjects().map(reading)
    }

    fn offer_again(&self) -> String {
        let [.., shipment] = self.subjects();
        let offered = json!({ "shipment": shipment, "to": { "party": self.carrier.party },
            "place": place("Shanghai", "CNSHA"), "at": at(2), "packages": 1 });
        sign(&self.seller, "logistics.handover-offered", offered)
    }

    fn assert_offer_is_open(&self, offer: &str) {
        use Reading::{Disclosure, None as Nothing, Routing, Whole};
        let [.., shipment] = self.subjects();
        confirmed(&self.seller, offer);
        wait_for_task(&self.carrier, true);
        assert_eq!(
            self.readings_of(&self.carrier),
            [Whole, Disclosure, Routing, Routing, Nothing, Nothing, Whole]
        );
        assert_eq!(readers(&self.seller, &shipment), ["Buyer party", "Carrier offered"]);
    }

    fn assert_offer_has_ended(&self) {
        let [.., shipment] = self.subjects();
        self.seller.wait_until(&open(&shipment), "the offer ends", |page| {
            page["view"]["offer"].is_null()
        });
        self.seller.wait_until_sent();
        let page = self
            .carrier
            .wait_until(&open(&shipment), "the copy is outdated", |page| {
                page["withheld"] == true
            });
        assert_eq!(page["view"]["offer"], Value::Null);
        wait_for_task(&self.carrier, false);
        self.carrier.wait_until_sent();
        assert_eq!(self.readings_of(&self.carrier), [Reading::None; 7]);
        assert_eq!(readers(&self.seller, &shipment), ["Buyer party"]);
    }
}

#[test]
fn offer_of_custody_gives_access_only_while_it_is_open_or_once_it_is_accepted() {
    let trade = Trade::new();
    trade.agree_and_finance();
    let Trade { seller, carrier, .. } = &trade;
    let [_, lot, order, .., shipment] = trade.subjects();
    let end = |firm: &Machine, offer: &str| {
        let ended = json!({ "shipment": shipment, "offer": offer, "reason": "Wrong carrier" });
        sign(firm, "logistics.handover-ended", ended)
    };

    let withdrawn = trade.pack_and_offer();
    trade.assert_offer_is_open(&withdrawn);
    end(seller, &withdrawn);
    trade.assert_offer_has_ended();

    let declined = trade.offer_again();
    trade.assert_offer_is_open(&declined);
    end(carrier, &declined);
    trade.assert_offer_has_ended();

    let voided = trade.offer_again();
    trade.assert_offer_is_open(&voided);
    let review = seller.call(json!({ "call": "review-void", "record": voided }));
    seller.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    trade.assert_offer_has_ended();

    let accepted = trade.offer_again();
    trade.assert_offer_is_open(&accepted);
    confirmed(seller, &trade.carry(&accepted));
    let delivered = json!({ "shipment": shipment, "place": place("Duisburg", "DEDUI"), "at": at(19), "packages": 1 });
    confirmed(seller, &sign(carrier, "logistics.delivered", delivered));
    trade.assert_readings();
    assert_eq!(readers(seller, &shipment), ["Buyer party", "Carrier party"]);
    assert_eq!(readers(seller, &order), ["Bank lender", "Buyer party"]);
    assert_eq!(readers(seller, &lot), ["Buyer goods", "Carrier goods"]);
}

#[test]
fn withdrawal_reaches_the_carrier_by_direct_exchange() {
    let mut trade = Trade::new();
    trade.agree_and_finance();
    trade.network.validators[0].stop();
    let card = trade.seller.call(json!({ "call": "desk-listen", "port": 0 }))["card"].clone();
    let theirs = trade.carrier.call(json!({ "call": "desks" }))["card"].clone();
    let offer = trade.pack_and_offer();
    trade.seller.call(json!({ "call": "desk-meet", "card": theirs }));
    trade.carrier.call(json!({ "call": "desk-meet", "card": card }));
    let [.., shipment] = trade.subjects();
    let has_offer = |page: &Value| page["view"]["offer"].is_object();
    trade.carrier.wait_until(&open(&shipment), "the offer", has_offer);
    let ended = json!({ "shipment": shipment, "offer": offer, "reason": "Wrong carrier" });
    sign(&trade.seller, "logistics.handover-ended", ended);
    trade
        .carrier
        .wait_until(&open(&shipment), "its end", |page| !has_offer(page));
}

#[test]
fn replaced_consignee_reads_nothing_new() {
    let trade = Trade::new();
    let Trade {
        seller, buyer, lender, ..
    } = &trade;
    let [.., shipment] = trade.subjects();
    let plan = |consignee: &Machine| {
        json!({ "number": "1", "consignor": { "party": seller.party }, "consignee": { "party": consignee.party },
            "cargo": { "description": "Lamps", "packages": 1 },
            "legs": [{ "from": place("Shanghai", "CNSHA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }] })
    };
    confirmed(lender, &sign(seller, "logistics.shipment-planned", plan(lender)));
    let mut amendment = seller.wait_until(&open(&shipment), "the plan", |_| true)["amendment"]["body"].take();
    amendment["details"] = plan(buyer);
    let amended = sign(seller, "logistics.shipment-amended", amendment);
    confirmed(buyer, &amended);
    confirmed(seller, &amended);
    lender.wait_until(&open(&shipment), "the copy is outdated", |page| {
        page["withheld"] == true
    });
    assert_eq!(trade.readings_of(lender), [Reading::None; 7]);
    assert_eq!(readers(seller, &shipment), ["Buyer party"]);
}
