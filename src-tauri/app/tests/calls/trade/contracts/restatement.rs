//! Tests a seller's correction of its late arrival between two light desktops.

mod network {
    use super::super::dispute::{Case, page};
    use crate::testing::network::{Machine, TestNetwork};
    use crate::testing::trade::place;
    use ledger::DAY_MILLIS;
    use serde_json::{Value, json};

    fn days_ago(case: &Case, days: i64) -> Value {
        let now = case.seller.app().workspace().unwrap().clock.now();
        json!({ "time": now.plus_millis(-days * DAY_MILLIS), "zone": "+00:00" })
    }

    fn arrival(case: &Case, days: i64) -> Value {
        json!({ "shipment": case.seller.subject("shipment", "S-1"), "place": place("Duisburg", "DEDUI"),
            "at": days_ago(case, days), "mode": "rail", "reported": true })
    }

    fn review_of(kind: &str, body: &Value) -> Value {
        json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] })
    }

    /// Records an arrival that is 20 days late. Returns it with the calls that would make it timely.
    fn arrive_late(case: &Case) -> (String, [Value; 2]) {
        let record = case.seller.sign("logistics.arrived.1", arrival(case, 20), json!({}));
        case.seller.wait_until_sent();
        let corrected = json!({ "shipment": case.seller.subject("shipment", "S-1"), "record": record,
            "reason": "incorrect-entry", "at": days_ago(case, 41), "note": "Mistyped" });
        let ways = [
            review_of("logistics.corrected.1", &corrected),
            review_of("logistics.arrived.1", &arrival(case, 41)),
        ];
        (record, ways)
    }

    fn assert_leads_to(case: &Case, way: Value, record: &str) {
        let problem = case.seller.call(way)["problems"][0].clone();
        assert_eq!(problem["code"], "shared.void-consent");
        assert_eq!(
            problem["values"],
            json!({ "party": case.buyer.party, "restated": record })
        );
    }

    fn sign(firm: &Machine, call: &Value) {
        let review = firm.wait_until(call, "a valid review", |review| review["problems"] == json!([]));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        firm.wait_until_sent();
    }

    fn await_entry(firm: &Machine, column: &str, code: &str) -> Value {
        let find = |home: &Value| {
            home[column]
                .as_array()
                .unwrap()
                .iter()
                .find(|entry| entry["code"] == code)
                .cloned()
        };
        find(&firm.wait_until(&json!({ "call": "home" }), code, |home| find(home).is_some())).unwrap()
    }

    #[test]
    fn penalty_goes_only_with_the_consent_of_the_buyer() {
        let network = TestNetwork::new(1);
        let case = Case::conclude(&network);
        let (record, ways) = arrive_late(&case);
        for way in ways {
            assert_leads_to(&case, way, &record);
        }
        sign(
            &case.seller,
            &json!({ "call": "review-void-request", "record": record, "reason": "Mistyped" }),
        );
        let request = await_entry(&case.buyer, "now", "consent-to-answer")["values"]["request"].take();
        sign(
            &case.buyer,
            &json!({ "call": "review-void-answer", "request": request, "agreed": true }),
        );
        await_entry(&case.seller, "now", "consent-given");
        let mut replacement = review_of("logistics.arrived.1", &arrival(&case, 41));
        replacement["corrects"] = json!({ "record": record });
        sign(&case.seller, &replacement);
        page(&case.buyer, &case.contract, "no penalty", |page| {
            page["view"]["clauses"][0]["now"]["outcome"]["share"] == 0
        });
    }
}
