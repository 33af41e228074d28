//! Tests that the stock and the reminders of lots follow their records and the clock.

use crate::testing::read_model::{assert_equals_rebuilt, model_rows};
use crate::testing::trade::{pieces, place};
use crate::testing::volumes::{Factory, sign_all};
use goods::supply_chain::stock_books::stock::on_hand;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use systems::shared::reservation::Release;
use systems::{Payload, State};
use workspace::records::subjects::parse_payload;
use workspace::records::submit;
use workspace::signing::sign;

/// Compares the sums with the states, and returns the pieces that are left of the first lot.
#[track_caller]
fn checked_stock(factory: &Factory) -> i64 {
    let firm = &factory.firm;
    let workspace = factory.firm.app().workspace().unwrap();
    let stocks = on_hand(&workspace, &[firm.subject("product", "P-0").parse().unwrap()]).unwrap();
    let sum = |lot: &str| {
        stocks
            .iter()
            .find(|stock| stock.lot.as_str() == lot)
            .map_or(0, |stock| stock.millionths)
    };
    for lot in &factory.lots {
        assert!(
            matches!(&*firm.state(lot), State::Lot(state) if state.left == sum(lot)),
            "{lot}: {}",
            sum(lot)
        );
    }
    assert_equals_rebuilt(firm.app());
    sum(&factory.lots[0]) / 1_000_000
}

fn sign_event(factory: &Factory, kind: &str, mut body: Value) {
    (body["place"], body["at"]) = (place("Changchun", "CNCGC"), factory.at.clone());
    factory.firm.sign(&format!("supply-chain.{kind}.1"), body, json!({}));
}

#[test]
fn reserved_goods_leave_the_stock_once() {
    let factory = Factory::solo(70);
    let workspace = factory.firm.app().workspace().unwrap();
    let packing = factory.packing(&factory.lots, 4);
    let mut records = sign::sign_payloads(&workspace, &[serde_json::from_value(packing.clone()).unwrap()]).unwrap();
    records.pop();
    submit::submit_with_timeout(&workspace, records.clone()).unwrap();
    assert_eq!(checked_stock(&factory), 6);
    for record in &records {
        let reservation = parse_payload(record).unwrap().reservation().unwrap().clone();
        sign::submit_if_valid(&workspace, Payload::PackingReleased(Release(reservation))).unwrap();
    }
    assert_eq!(checked_stock(&factory), 10);
    sign_all(&factory.firm, &[packing]);
    assert_eq!(checked_stock(&factory), 6);
    let product = factory.firm.subject("product", "P-0");
    let inputs = Vec::from_iter(
        factory
            .lots
            .iter()
            .map(|lot| json!({ "lot": lot, "quantity": pieces(5) })),
    );
    let outputs = ["B", "A"].map(|number| json!({ "number": number, "product": product, "quantity": pieces(1) }));
    sign_event(&factory, "processed", json!({ "inputs": inputs, "outputs": outputs }));
    assert_eq!(checked_stock(&factory), 1);
}

#[test]
fn each_correction_in_a_long_history_is_one_move() {
    let factory = Factory::solo(1);
    let firm = &factory.firm;
    let lot = &factory.lots[0];
    let founded = factory.open(lot)["timeline"][0]["id"].take();
    for round in 1..=12 {
        let recount = json!({ "about": lot, "record": founded, "reason": "remeasured", "note": "Recounted",
            "quantity": pieces(10 + 3 * round) });
        firm.sign("supply-chain.corrected.1", recount, json!({}));
        let item = json!({ "serial": format!("S{round}"), "product": firm.subject("product", "P-0"), "lot": lot });
        sign_event(&factory, "serial-made", item);
        assert_eq!(checked_stock(&factory), 10 + 2 * round);
    }
    assert_eq!(
        model_rows(firm.app())
            .iter()
            .filter(|row| row.contains("'corrected'"))
            .count(),
        12
    );
}

#[test]
fn an_expired_certificate_stays_on_home_while_its_lot_is_in_stock() {
    let mut factory = Factory::solo(2);
    let now = factory.firm.app().workspace().unwrap().clock.now();
    let certificate = json!({ "standard": "GOTS", "number": "1", "issuer": "TÜV", "valid_from": now.plus_millis(-DAY_MILLIS),
        "valid_until": now.plus_millis(100 * DAY_MILLIS) });
    for lot in &factory.lots {
        sign_event(
            &factory,
            "inspected",
            json!({ "about": lot, "outcome": "passed", "certificate": certificate }),
        );
    }
    sign_all(&factory.firm, &[factory.packing(&factory.lots[..1], 10)]);
    for (day, count) in [(9, 0), (11, 2), (189, 2), (191, 1)] {
        factory.firm.start_on_day(day);
        let watched = factory.firm.call(json!({ "call": "home" }))["watch"].to_string();
        assert_eq!(watched.matches("certificate-expiring").count(), count, "day {day}");
        assert_equals_rebuilt(factory.firm.app());
    }
}
