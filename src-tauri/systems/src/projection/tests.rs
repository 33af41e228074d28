//! Tests what statements show and withhold.

use super::*;
use crate::supply_chain::tests::{lot_body, product_body, serial_body, with_field};
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, World, amount, day, party, place, profile, run_scenario_in};
use serde_json::Value;
use std::sync::Arc;

const LOT: &str = "lot:@M:SEWN";

impl World {
    fn committed(&self) -> impl Iterator<Item = Committed> {
        self.history.iter().map(|(record, payload, height)| Committed {
            record: record.clone(),
            payload: payload.clone(),
            height: *height,
            time: record.claimed(),
        })
    }

    #[track_caller]
    fn must(&mut self, label: &str, who: &str, kind: &str, body: Value) {
        assert_eq!(self.submit(label, who, kind, body), Ok(()), "{kind} {label}");
    }

    fn statement(&self, about: &str, audience: &str) -> Statement {
        let audience = serde_json::from_value(self.expand(&json!(audience))).unwrap();
        project(self, &self.subject(about), &audience).unwrap().statement
    }

    fn facts(&self, about: &str, audience: &str) -> AttestedFacts {
        AttestedFacts::of(&self.statement(about, audience)).unwrap()
    }

    /// The statement and its records, as a reader gets them.
    fn text(&self, about: &str, audience: &str) -> String {
        let statement = self.statement(about, audience);
        let shown = self
            .committed()
            .filter(|one| statement.records.contains(&one.record.id()));
        let records: String = shown.map(|one| one.record.text().to_owned()).collect();
        String::from_utf8(statement.to_bytes().unwrap()).unwrap() + &records
    }

    fn shows_record(&self, about: &str, audience: &str, label: &str) -> bool {
        self.statement(about, audience)
            .records
            .contains(&self.labels[label].parse().unwrap())
    }

    /// Plans a shipment and packs this content into it.
    fn ship(&mut self, from: &str, number: &str, to: Value, content: Value) {
        let legs = json!([{"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"}]);
        let plan = json!({"number": number, "consignor": {"party": format!("@{from}")}, "consignee": to, "legs": legs});
        self.must("", from, "logistics.shipment-planned", plan);
        let packages = json!([{"mark": "1", "kind": "CT", "contents": [content]}]);
        let shipment = format!("shipment:@{from}:{number}");
        let packed = json!({"shipment": shipment, "packages": packages, "place": place("CNXIA"), "at": day(10)});
        self.must(number, from, "logistics.packed", packed);
    }

    fn sell(&mut self, number: &str, to: Value, count: i64) {
        self.ship(
            "M",
            number,
            to,
            json!({"subject": LOT, "quantity": amount(count, "H87")}),
        );
    }

    fn deliver(&mut self, from: &str, shipment: &str) {
        for (kind, locode) in [("logistics.departed", "CNXIA"), ("logistics.arrived", "DEDUI")] {
            let moved = json!({"shipment": shipment, "place": place(locode), "at": day(11), "mode": "rail"});
            self.must(kind, from, kind, moved);
        }
        let delivered = json!({"shipment": shipment, "place": place("DEDUI"), "at": day(12), "packages": 1});
        self.must("", from, "logistics.delivered", delivered);
    }

    fn recall(&mut self, label: &str, who: &str, about: &[&str]) {
        let text = json!({"en": format!("Secret of {label}")});
        let body = json!({"about": about, "hazard": "serious", "reason": text, "instruction": text});
        self.must(label, who, "supply-chain.recalled", body);
    }
}

impl Source for World {
    fn entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        Ok(self.entries.get(subject).cloned())
    }

    fn records(&self, subject: &Subject, kinds: Option<&[KindId]>) -> Result<Vec<Committed>> {
        let is_wanted = |one: &Committed| kinds.is_none_or(|kinds| kinds.contains(&one.payload.kind_id()));
        let own = self.committed().filter(|one| one.record.subjects().contains(subject));
        Ok(own.filter(is_wanted).collect())
    }

    fn record(&self, id: &Hash) -> Result<Option<Committed>> {
        Ok(self.committed().find(|one| one.record.id() == *id))
    }
}

/// S supplies cotton to M, which spins it and sews 7,777 covers. B and K are customers, T certifies.
fn sewn() -> World {
    let mut world = run_scenario_in(
        World::with_parties(&["M", "C", "B", "S", "K"]),
        Scenario("", trade::setup()),
    );
    let cotton = json!({"number": "COTTON", "name": {"en": "Secret cotton"}, "unit": "KGM", "hs": "520100"});
    world.must("", "S", "supply-chain.product-defined", cotton);
    let bale = with_field(
        lot_body("BALE", "", amount(9000, "KGM")),
        "product",
        json!("product:@S:COTTON"),
    );
    world.must("bale", "S", "supply-chain.lot-made", bale);
    let content = json!({"subject": "lot:@S:BALE", "quantity": amount(9000, "KGM")});
    world.ship("S", "IN", json!({"party": "@M"}), content);
    world.deliver("S", "shipment:@S:IN");
    let bought = json!({"lot": "lot:@S:BALE", "quantity": amount(9000, "KGM"), "received_in": "shipment:@S:IN"});
    let spun = json!({"lot": "lot:@M:SPUN", "quantity": amount(8000, "KGM")});
    for (input, number, product, quantity) in [
        (bought, "SPUN", "product:@M:YARN", amount(8000, "KGM")),
        (spun, "SEWN", "product:@M:COVER", amount(7777, "H87")),
    ] {
        let outputs = json!([{"number": number, "product": product, "quantity": quantity}]);
        let body = json!({"inputs": [input], "outputs": outputs, "place": place("CNXIA"), "at": day(5)});
        world.must(number, "M", "supply-chain.processed", body);
    }
    world
}

#[track_caller]
fn assert_withholds(text: &str, parties: &[&str]) {
    for name in parties {
        assert!(!text.contains(&party(name).to_string()), "{name} in {text}");
    }
    for secret in ["Secret", "BALE", "SPUN", "\"value\":7777", "7777000000"] {
        assert!(!text.contains(secret), "{secret} in {text}");
    }
}

#[test]
fn customer_sees_own_shipment_and_no_trace_of_other_sales() {
    let mut world = sewn();
    world.sell("TO-B", json!({"party": "@B"}), 20);
    world.deliver("M", "shipment:@M:TO-B");
    let before = [world.statement(LOT, "@B"), world.statement(LOT, "public")];
    world.sell("TO-K", json!({"party": "@K"}), 30);
    world.sell("TO-Y", json!({"partner": "partner:@M:Y"}), 40);
    assert_eq!([world.statement(LOT, "@B"), world.statement(LOT, "public")], before);

    assert_withholds(&world.text(LOT, "@B"), &["S", "K"]);
    assert_withholds(&world.text(LOT, "public"), &["S", "K", "B"]);
    for (audience, number, count) in [("@B", "TO-B", 20), ("partner:@M:Y", "TO-Y", 40)] {
        let shipments = world.facts(LOT, audience).shipments;
        let [shipment] = shipments.as_slice() else {
            panic!("{shipments:?}")
        };
        assert_eq!(shipment.subject, world.subject(&format!("shipment:@M:{number}")));
        assert_eq!(shipment.contents[0].quantity.as_ref().unwrap().value, count);
    }
    let facts = world.facts(LOT, "@B");
    assert_eq!(facts.shipments[0].events.len(), 4);
    let materials = json!([
        {"name": {"en": "Cover", "zh": "被套"}, "origin": "CN", "tier": 1},
        {"hs": "520100", "origin": "CN", "tier": 2},
    ]);
    assert_eq!(json!(facts.goods[0].materials), materials);
    assert_eq!(facts.goods[1].subject, world.subject("product:@M:COVER"));
}

#[test]
fn notices_upstream_reach_every_subject_without_naming_the_supplier() {
    let mut world = sewn();
    world.must("", "M", "supply-chain.serial-made", serial_body("1", "SEWN"));
    world.sell("TO-B", json!({"party": "@B"}), 20);
    world.recall("of-bale", "S", &["lot:@S:BALE"]);
    world.recall("of-cotton", "S", &["product:@S:COTTON"]);
    let certified = json!({"number": "Secret", "standard": "GOTS", "holder": "@S", "scope": ["lot:@S:BALE"],
        "valid_from": "2026-01-01T00:00:00.000Z", "valid_until": "2027-01-01T00:00:00.000Z"});
    world.must("", "T", "marketplace.certified", certified);
    let revoked = json!({"certificate": "certificate:@T:Secret", "reason": "Secret"});
    world.must("", "T", "marketplace.certificate-revoked", revoked);
    let corrected =
        json!({"about": "lot:@S:BALE", "record": "#bale", "reason": "incorrect-entry", "at": day(4), "note": "Secret"});
    world.must("", "S", "supply-chain.corrected", corrected);

    let kinds = [
        NoticeKind::Recall,
        NoticeKind::Recall,
        NoticeKind::Revocation,
        NoticeKind::Correction,
    ];
    for about in [LOT, "item:@M:COVER.1", "gs1:01/04006381333931/21/1", "shipment:@M:TO-B"] {
        for audience in ["@B", "public"] {
            let notices = world.facts(about, audience).notices;
            let found: Vec<NoticeKind> = notices.iter().map(|notice| notice.kind).collect();
            assert_eq!(found, kinds, "{about} for {audience}");
            assert!(notices.iter().all(|notice| notice.hidden && notice.record.is_none()));
            assert_eq!(notices[0].material.as_ref().unwrap().hs.as_deref(), Some("520100"));
            assert_withholds(&world.text(about, audience), &["S", "T"]);
        }
    }
    let before = world.statement(LOT, "@B");
    let ended = json!({"recall": "#of-bale", "about": ["lot:@S:BALE"], "reason": "Secret"});
    world.must("", "S", "supply-chain.recall-ended", ended);
    assert_eq!(world.facts(LOT, "@B").notices.len(), 3);
    assert!(world.statement(LOT, "@B").changed > before.changed);
}

#[test]
fn own_recall_has_its_text_and_its_record_unless_that_names_other_lots() {
    let mut world = sewn();
    world.recall("alone", "M", &[LOT]);
    world.recall("together", "M", &[LOT, "lot:@M:SPUN"]);
    let notices = world.facts(LOT, "public").notices;
    assert_eq!(notices.len(), 2);
    assert!(
        notices
            .iter()
            .all(|one| !one.hidden && one.reason.is_some() && one.names == [world.subject(LOT)])
    );
    assert!(world.shows_record(LOT, "public", "alone"));
    assert!(!world.text(LOT, "public").contains("SPUN"));
    assert_eq!(world.statement(LOT, "public").mandates[0].party, party("M"));
}

#[test]
fn remedies_and_contact_are_stated_for_own_recalls_under_set_2() {
    let recall = |about: &str| {
        let text = json!({"en": "Dye"});
        json!({"about": [about], "hazard": "serious", "reason": text, "instruction": text,
            "remedies": ["repair", "refund"], "contact": "0800 123"})
    };
    let mut world = sewn();
    world.must("", "S", "supply-chain.recalled", recall("lot:@S:BALE"));
    let inherited = world.text(LOT, "public");
    assert!(
        !inherited.contains("0800 123") && !inherited.contains("refund"),
        "{inherited}"
    );
    world.must("", "M", "supply-chain.recalled", recall(LOT));
    let own = world
        .facts(LOT, "public")
        .notices
        .into_iter()
        .find(|one| !one.hidden)
        .unwrap();
    assert_eq!(
        json!([own.remedies, own.contact]),
        json!([["repair", "refund"], "0800 123"])
    );
    world.alliance.rules = crate::RuleSet::One;
    let refused = world.submit("", "M", "supply-chain.recalled", recall(LOT));
    assert_eq!(refused.unwrap_err().rule, "shared.rule-set");
}

#[test]
fn bought_in_lot_and_inspections_name_no_supplier_or_customer() {
    let mut world = sewn();
    let made = with_field(
        lot_body("RESOLD", "", amount(5, "KGM")),
        "product",
        json!("product:@S:COTTON"),
    );
    world.must(
        "",
        "M",
        "supply-chain.lot-made",
        with_field(made, "maker", json!({"party": "@S"})),
    );
    for (who, outcome) in [("B", "failed"), ("K", "failed"), ("T", "passed")] {
        let body = json!({"about": "lot:@M:RESOLD", "outcome": outcome, "at": day(8), "note": "Note"});
        world.must("", who, "supply-chain.inspected", body);
    }
    let text = world.text("lot:@M:RESOLD", "public");
    assert!(
        ["S", "B", "K"]
            .iter()
            .all(|name| !text.contains(&party(name).to_string())),
        "{text}"
    );
    let goods = world.facts("lot:@M:RESOLD", "public").goods;
    let authors: Vec<_> = goods[0].inspections.iter().map(|one| one.author).collect();
    assert_eq!(
        (goods.len(), authors, &goods[0].locode),
        (1, vec![Some(party("T")), None], &None)
    );
}

#[test]
fn voided_lot_is_stated_as_void() {
    let mut world = sewn();
    world.must("", "M", "supply-chain.product-defined", product_body("P", "KGM"));
    world.must(
        "made",
        "M",
        "supply-chain.lot-made",
        lot_body("L", "P", amount(1, "KGM")),
    );
    let voided = json!({"about": "lot:@M:L", "record": "#made", "reason": "did-not-occur", "note": "Twice"});
    world.must("", "M", "supply-chain.corrected", voided);
    let facts = world.facts("lot:@M:L", "public");
    assert_eq!(
        (facts.goods[0].void, facts.notices[0].kind),
        (true, NoticeKind::Voiding)
    );
}

#[test]
fn shipment_withholds_where_its_goods_came_from_and_went() {
    let mut world = sewn();
    world.sell("TO-B", json!({"party": "@B"}), 20);
    world.deliver("M", "shipment:@M:TO-B");
    let content = json!({"subject": LOT, "quantity": amount(5, "H87"), "received_in": "shipment:@M:TO-B"});
    world.ship("B", "ONWARD", json!({"party": "@K"}), content);
    assert!(world.shows_record("shipment:@M:TO-B", "@M", "TO-B"));
    assert!(!world.text("shipment:@M:TO-B", "@M").contains("ONWARD"));
    assert!(!world.text("shipment:@B:ONWARD", "@K").contains("TO-B"));
    assert_eq!(world.facts(LOT, "@K").shipments, []);
    assert_eq!(world.facts("shipment:@B:ONWARD", "@K").goods.len(), 2);
    assert_withholds(&world.text("shipment:@B:ONWARD", "public"), &["M", "K", "S"]);
    assert_withholds(&world.text("shipment:@M:TO-B", "public"), &["B", "K", "S"]);
}

#[test]
fn deals_are_shown_to_their_sides_and_prices_opened_for_their_readers() {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(15));
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("", steps));
    let invoiced = json!({"number": "R1", "order": ORDER, "due": "2026-04-01T12:00:00.000Z", "~": {"amount": 1}});
    world.must("invoiced", "M", "marketplace.invoiced", invoiced);
    world.recall("of-cover", "M", &["product:@M:COVER"]);
    let invoice = "invoice:@M:R1";
    for label in ["ordered", "accepted", "planned", "arrived", "invoiced"] {
        assert!(world.shows_record(invoice, "@B", label), "{label}");
    }
    let shown = |audience: &str| {
        let facts = world.facts(invoice, audience);
        let states: Vec<bool> = facts.deals.iter().map(|deal| deal.state.is_some()).collect();
        (
            states,
            facts.notices.iter().map(|notice| notice.hidden).collect::<Vec<_>>(),
        )
    };
    assert_eq!(shown("@B"), (vec![true, true], vec![false]));
    assert_eq!(shown("@E"), (vec![true], vec![true]));
    assert_eq!(shown("public"), (vec![false], vec![true]));
    assert!(world.shows_record(invoice, "@E", "invoiced") && !world.shows_record(invoice, "@E", "ordered"));
    assert_withholds(&world.text(invoice, "public"), &["B"]);
    assert!(world.shows_record(SHIPMENT, "@B", "packed"));
    let linked = project(&world, &world.subject(invoice), &Audience::Party(party("B")))
        .unwrap()
        .linked;
    assert_eq!(linked, [world.subject(ORDER)]);

    world.must(
        "",
        "M",
        "parties.partner-named",
        json!({"number": "Z", "profile": profile("Z")}),
    );
    let entered = json!({"number": "A3", "buyer": {"partner": "partner:@M:Y"}, "seller": {"party": "@M"},
        "lines": trade::cover_lines(1), "delivery": trade::delivery_terms(), "~": {"prices": 1}});
    world.must("", "M", "marketplace.order-entered", entered);
    let record = &world.history.last().unwrap().0;
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| Arc::clone(&entry.state));
    let opens = |name: &str, audience: &str| {
        let opening = Opening {
            name: name.to_owned(),
            record: record.id(),
            salt: record.id(),
            value: json!({"readers": [party("M"), party("E")], "value": 1}),
        };
        let audience = serde_json::from_value(world.expand(&json!(audience))).unwrap();
        may_open(&opening, record, &audience, &lookup)
    };
    let audiences = ["@E", "partner:@M:Y", "@B", "partner:@M:Z", "public"];
    assert_eq!(
        audiences.map(|who| opens("prices", who)),
        [true, true, false, false, false]
    );
    assert!(!opens("internal_note", "@E") && !opens("note", "partner:@M:Y"));
}

#[test]
fn newest_publication_is_shown_and_travels_without_its_author() {
    let mut world = sewn();
    let publish = |world: &mut World, who: &str, about: &str, topic: &str, value: Value, travels: bool| {
        let body = json!({"about": about, "topic": topic, "value": value, "travels": travels});
        let outcome = world.submit("", who, "supply-chain.published", body);
        outcome.map_err(|violation| violation.rule)
    };
    let shown = |world: &World| {
        let goods = world.facts(LOT, "public").goods;
        let all = goods.into_iter().flat_map(|one| one.publications);
        json!(Vec::from_iter(all.map(|one| (
            one.topic,
            one.value,
            one.material.map(|from| from.tier)
        ))))
    };
    publish(&mut world, "M", LOT, "care", json!(1), false).unwrap();
    publish(&mut world, "M", LOT, "care", json!(2), false).unwrap();
    publish(&mut world, "S", "lot:@S:BALE", "carbon", json!(3), true).unwrap();
    let before = world.statement(LOT, "public");
    publish(&mut world, "S", "lot:@S:BALE", "farm", json!("Secret"), false).unwrap();
    assert_eq!(world.statement(LOT, "public"), before);
    assert_eq!(shown(&world), json!([["care", 2, null], ["carbon", 3, 2]]));
    assert_withholds(&world.text(LOT, "public"), &["S"]);

    publish(&mut world, "S", "lot:@S:BALE", "carbon", Value::Null, false).unwrap();
    assert_eq!(shown(&world), json!([["care", 2, null]]));
    assert!(world.statement(LOT, "public").changed > before.changed);
}

#[test]
fn series_is_shown_until_it_is_withdrawn_and_needs_set_2() {
    let mut world = sewn();
    let series = json!({"count": 7000, "range": {"prefix": "A", "first": 1, "digits": 4}});
    let body = json!({"lot": LOT, "series": series});
    world.must("series", "M", "supply-chain.series-made", body.clone());
    let shown = |world: &World| {
        let all = world.facts(LOT, "public").goods.into_iter().flat_map(|one| one.series);
        json!(Vec::from_iter(all.map(|one| one.series)))
    };
    assert_eq!(shown(&world), json!([series]));
    let before = world.statement(LOT, "public").changed;
    let withdrawal = json!({"about": LOT, "record": "#series", "reason": "did-not-occur", "note": "Misprint"});
    world.must("", "M", "supply-chain.corrected", withdrawal);
    assert_eq!(shown(&world), json!([]));
    assert!(world.statement(LOT, "public").changed > before);
    assert!(world.facts(LOT, "public").notices.is_empty());
    world.alliance.rules = crate::RuleSet::One;
    let refused = world.submit("", "M", "supply-chain.series-made", body);
    assert_eq!(refused.map_err(|violation| violation.rule), Err("shared.rule-set"));
}
