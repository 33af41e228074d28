//! Tests a correction between two light desktops, from the request for consent to both firms' pages.

mod network {
    use super::super::*;
    use crate::testing::call_error_code;
    use crate::testing::read_model::assert_equals_rebuilt;
    use systems::access::Reading;

    fn sign(firm: &Machine, call: Value) {
        let review = firm.call(call);
        assert_eq!(review["problems"], json!([]));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        firm.wait_until_sent();
    }

    fn await_task(firm: &Machine, code: &str) -> Value {
        let home = firm.wait_until(&json!({ "call": "home" }), code, |home| {
            home_entry(home, code).is_some()
        });
        home_entry(&home, code).unwrap()["values"].take()
    }

    fn await_open(firm: &Machine, invoice: &str, open: i64) {
        let call = json!({ "call": "billing", "subject": invoice });
        firm.wait_until(&call, "the balance", |page| {
            page["invoices"][0]["balance"]["open"] == open
        });
    }

    /// The buyer reads the shipment only through its order.
    fn assert_number_stays_with_its_order(seller: &Machine, order: &str) {
        let warehouse = json!({ "number": "W", "profile": crate::testing::test_profile() });
        seller.sign("parties.partner-named.1", warehouse, json!({}));
        let alone = json!({ "number": "S-9", "consignor": { "party": seller.party },
            "consignee": { "partner": seller.subject("partner", "W") },
            "legs": [{ "from": place("Shanghai", "CNSHA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
        let kind = "logistics.shipment-planned.1";
        let mut ordered = alone.clone();
        ordered["orders"] = json!([order]);
        let record = seller.sign(kind, ordered.clone(), json!({}));
        seller.wait_until_sent();
        sign(seller, json!({ "call": "review-void", "record": record }));
        for (body, code) in [(alone, json!("shared.sides-kept")), (ordered, Value::Null)] {
            let review = seller.call(json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }));
            assert_eq!(review["problems"][0]["code"], code);
        }
    }

    #[test]
    fn paid_invoice_is_voided_once_the_buyer_agrees() {
        let network = TestNetwork::new(1);
        let (seller, _) = join_and_list(&network);
        let buyer = network.join("Rhine Home", "DE", "buyer");
        accept(&seller, &buyer, &order(&buyer, &seller, "O-1", PRICE));
        let (invoice, record) = invoice(&seller, &buyer, "R-1", AMOUNT);
        sign(
            &seller,
            json!({ "call": "payment-review", "input": { "about": invoice, "amount": 100 } }),
        );
        await_open(&buyer, &invoice, AMOUNT - 100);

        let void = json!({ "call": "review-void", "record": record });
        let ask = json!({ "call": "review-void-request", "record": record, "reason": "Wrong price" });
        assert_eq!(call_error_code(seller.app(), void.clone()), "shared.void-consent");
        sign(&seller, ask.clone());
        assert_eq!(call_error_code(seller.app(), ask.clone()), "consent.awaited");
        let request = await_task(&buyer, "consent-to-answer")["request"].take();
        let page = json!({ "call": "void-request", "request": request });
        let shown = buyer.wait_until(&page, "the reason", |page| page["reason"] == "Wrong price");
        let kinds = [0, 1].map(|at| &shown["records"][at][0]["payload"]["kind"]);
        assert_eq!(kinds, ["marketplace.payment-confirmed.1", "marketplace.invoiced.1"]);
        let validator = network.validators[0].app().workspace().unwrap();
        let subject = request.as_str().unwrap().parse().unwrap();
        assert_eq!(
            validator.node.may_read(Some(&validator.party()), &subject).unwrap(),
            Reading::None
        );

        let answer = |agreed: bool| json!({ "call": "review-void-answer", "request": request, "agreed": agreed });
        sign(&buyer, answer(false));
        await_task(&seller, "consent-declined");
        assert_eq!(call_error_code(seller.app(), void.clone()), "shared.void-consent");
        sign(&buyer, answer(true));
        assert_eq!(await_task(&seller, "consent-given")["record"], record);
        assert_eq!(call_error_code(seller.app(), ask), "consent.not-needed");
        sign(&seller, void);
        for firm in [&seller, &buyer] {
            await_open(firm, &invoice, 0);
            assert_eq!(firm.call(page.clone())["status"], "corrected");
            assert!(!firm.call(json!({ "call": "home" })).to_string().contains("consent-"));
        }
        assert_eq!(seller.state(&invoice), buyer.state(&invoice));
        assert_equals_rebuilt(seller.app());
        assert_number_stays_with_its_order(&seller, &buyer.subject("order", "O-1"));
    }
}
