//! Tests listings, claims, certificates and reviews.

use crate::marketplace::records::Reviewed;
use crate::marketplace::view::{ClaimStatus, ListingView, RequiredInfo, certificate_view, listing_view};
use crate::supply_chain::tests::{lot_body, product_body, with_field};
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day, party, place, profile, run_scenario, run_scenario_in};
use crate::{CommittedRecord, State};
use ledger::{Subject, Time};
use serde_json::{Value, json};

const LISTING: &str = "listing:@M:COVER";
pub(super) const CERTIFICATE: &str = "certificate:@T:7";

fn page() -> Value {
    json!({"brand": "Silk Road", "origin": "CN", "materials": [{"name": {"en": "cotton", "de": "Baumwolle"}, "percent": 60}],
        "gross_grams": 550, "pictures": [], "identifiers": {}, "claims": []})
}

fn claim(about: &str, evidence: &str) -> Value {
    json!({"about": about, "text": {"en": "So it is."}, "evidence": evidence})
}

fn operator(country: &str) -> Value {
    json!({"name": "Cover Ltd", "address": "1 Mill Road", "country": country, "contact": "mail@example.org"})
}

fn listing_body(page: Value) -> Value {
    json!({"product": "product:@M:COVER", "page": page})
}

pub(super) fn certificate_body(number: &str, scope: &[&str], about: &[&str]) -> Value {
    json!({"number": number, "standard": "OEKO-TEX Standard 100", "holder": "@M", "scope": scope, "about": about,
        "valid_from": "2026-02-01T00:00:00.000Z", "valid_until": "2026-12-31T23:59:59.000Z"})
}

fn review_body(stars: u8) -> Value {
    json!({"listing": LISTING, "order": ORDER, "stars": stars, "text": {"de": "Wie beschrieben."}})
}

fn listing_step(page: Value, rule: &'static str) -> Step {
    Step("listed", "M", "marketplace.listed", listing_body(page), rule)
}

fn expect_state(of: &str, at: &str, is: Value) -> Step {
    Step("", "", "is", json!({"of": of, "at": at, "is": is}), "")
}

fn scenario(title: &'static str, more: Vec<Step>) -> Scenario {
    let mut steps = trade::setup();
    steps.extend(more);
    Scenario(title, steps)
}

fn page_scenario() -> Scenario {
    let more = json!([{"name": {"en": "cotton"}, "percent": 60}, {"name": {"en": "silk"}, "percent": 41}]);
    let wrong = [
        ("materials", more, "marketplace.materials"),
        ("gross_grams", json!(499), "marketplace.gross-mass"),
        ("origin", json!("XX"), "shared.country"),
        ("manufacturer", operator("China"), "shared.country"),
        (
            "claims",
            json!([claim("safety", "product:@M:COVER")]),
            "shared.subject-type",
        ),
        (
            "claims",
            json!([claim("safety", CERTIFICATE)]),
            "shared.no-such-subject",
        ),
        (
            "identifiers",
            json!({"manufacturer": "x".repeat(65)}),
            "shared.text-length",
        ),
    ];
    let mut steps: Vec<Step> = wrong
        .into_iter()
        .map(|(path, value, rule)| listing_step(with_field(page(), path, value), rule))
        .collect();
    let changed = |gross: i64| json!({"listing": LISTING, "page": with_field(page(), "gross_grams", json!(gross))});
    let ended = || json!({ "listing": LISTING });
    steps.extend([
        Step("", "B", "marketplace.listed", listing_body(page()), "shared.not-yours"),
        listing_step(page(), ""),
        listing_step(page(), "shared.already-exists"),
        Step("", "B", "marketplace.listing-changed", changed(600), "shared.not-yours"),
        Step(
            "",
            "M",
            "marketplace.listing-changed",
            changed(400),
            "marketplace.gross-mass",
        ),
        Step("", "B", "marketplace.listing-ended", ended(), "shared.not-yours"),
        Step("", "M", "marketplace.listing-ended", ended(), ""),
        expect_state(LISTING, "/ended", json!(true)),
        Step(
            "",
            "M",
            "marketplace.listing-ended",
            ended(),
            "marketplace.already-ended",
        ),
        Step("", "M", "marketplace.listing-changed", changed(600), ""),
        expect_state(LISTING, "/ended", json!(false)),
    ]);
    scenario("only its owner lists a product, in one listing", steps)
}

fn certificate_scenario() -> Scenario {
    let good = || certificate_body("7", &["lot:@M:COVERS", "product:@M:COVER"], &["safety"]);
    let step = |who, body: Value, rule| Step("", who, "marketplace.certified", body, rule);
    let revoked = || json!({"certificate": CERTIFICATE, "reason": "Lead was found."});
    let steps = vec![
        step("M", good(), "marketplace.certificate-own"),
        step(
            "T",
            with_field(good(), "holder", json!("@B")),
            "marketplace.certificate-scope",
        ),
        step(
            "T",
            with_field(good(), "scope", json!(["party:@M:self"])),
            "shared.subject-type",
        ),
        step(
            "T",
            with_field(good(), "valid_until", json!("2026-02-01T00:00:00.000Z")),
            "marketplace.certificate-dates",
        ),
        step("T", good(), ""),
        Step(
            "",
            "M",
            "marketplace.certificate-revoked",
            revoked(),
            "shared.not-yours",
        ),
        Step("", "T", "marketplace.certificate-revoked", revoked(), ""),
        Step(
            "",
            "T",
            "marketplace.certificate-revoked",
            revoked(),
            "marketplace.already-ended",
        ),
    ];
    scenario("a third party issues a certificate and revokes it", steps)
}

/// B has counted its covers.
fn steps_to_purchase() -> Vec<Step> {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(15));
    steps.extend(trade::delivery_steps(15));
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(15)});
    steps.push(Step("", "B", "marketplace.received", received, ""));
    steps
}

/// C fakes a purchase: it enters an order alone, ships itself goods labelled as M's covers, and counts them.
fn fake_purchase() -> Vec<Step> {
    let order = json!({"number": "X", "buyer": {"party": "@C"}, "seller": {"partner": "partner:@C:Z"}, "lines": trade::cover_lines(1),
        "delivery": trade::delivery_terms()});
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let plan = json!({"number": "X", "consignor": {"partner": "partner:@C:Z"}, "consignee": {"party": "@C"}, "orders": ["order:@C:X"],
        "legs": [leg]});
    let contents = json!([{"subject": "lot:@C:X", "quantity": amount(1, "H87")}]);
    let moved = |locode: &str, more: Value| {
        let mut body = json!({"shipment": "shipment:@C:X", "place": place(locode), "at": day(10)});
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        body
    };
    let line = json!({"product": "product:@M:COVER", "received": amount(1, "H87")});
    let received = json!({"order": "order:@C:X", "shipment": "shipment:@C:X", "lines": [line], "at": day(10)});
    let packages = json!({"packages": [{"mark": "1", "kind": "CT", "contents": contents}]});
    let steps = [
        ("parties.partner-named", json!({"number": "Z", "profile": profile("Z")})),
        ("supply-chain.lot-made", lot_body("X", "COVER", amount(1, "H87"))),
        ("marketplace.order-entered", order),
        ("logistics.shipment-planned", plan),
        ("logistics.packed", moved("CNXIA", packages)),
        ("logistics.departed", moved("CNXIA", json!({"mode": "rail"}))),
        ("logistics.arrived", moved("DEDUI", json!({"mode": "rail"}))),
        ("logistics.delivered", moved("DEDUI", json!({"packages": 1}))),
        ("marketplace.received", received),
    ];
    let steps = steps.into_iter().map(|(kind, body)| Step("", "C", kind, body, ""));
    let review = with_field(review_body(1), "order", json!("order:@C:X"));
    let refused = Step("", "C", "marketplace.reviewed", review, "marketplace.review-bought");
    steps
        .chain([expect_state("order:@C:X", "/received/0", json!(1_000_000)), refused])
        .collect()
}

/// The subject of B's review.
fn review_subject() -> String {
    let record: Reviewed = serde_json::from_value(World::default().expand(&review_body(4))).unwrap();
    record.subject(&party("B")).unwrap().to_string()
}

fn review_scenario() -> Scenario {
    let review_step = |who, stars, rule| Step("", who, "marketplace.reviewed", review_body(stars), rule);
    let reply = |who, rule| {
        let body = json!({"review": review_subject(), "text": {"en": "We have sent another."}});
        Step("", who, "marketplace.review-answered", body, rule)
    };
    let replacement = |former: u8, rule| {
        let mut body = review_body(2);
        body["replaces"] = json!(former);
        Step("", "B", "marketplace.reviewed", body, rule)
    };
    let mut steps = steps_to_purchase();
    let later = steps.split_off(trade::agreed_steps().len());
    steps.extend([
        listing_step(page(), ""),
        review_step("B", 5, "marketplace.review-bought"),
    ]);
    // The buyer counts goods that were never shipped.
    let mut plan = trade::plan_and_pack().remove(0).3;
    let line = json!({"product": "product:@M:COVER", "received": amount(1, "H87")});
    plan["number"] = json!("IN");
    let counted = json!({"order": ORDER, "shipment": "shipment:@B:IN", "lines": [line], "at": day(5)});
    steps.extend([
        Step("", "B", "logistics.shipment-planned", plan, ""),
        Step("", "B", "marketplace.received", counted, ""),
        review_step("B", 1, "marketplace.review-bought"),
    ]);
    steps.extend(later);
    steps.extend(fake_purchase());
    steps.extend([
        review_step("C", 1, "marketplace.review-bought"),
        review_step("B", 0, "shared.range"),
        review_step("B", 4, ""),
        review_step("B", 5, "shared.already-exists"),
        expect_state(LISTING, "/stars", json!([0, 0, 0, 1, 0])),
        reply("B", "marketplace.review-reply"),
        reply("M", ""),
        reply("M", "marketplace.review-reply"),
        replacement(3, "shared.stale"),
        replacement(4, ""),
        expect_state(LISTING, "/stars", json!([0, 1, 0, 0, 0])),
        reply("M", ""),
    ]);
    Scenario(
        "the buyer has one review of received goods, and the seller replies once",
        steps,
    )
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    vec![
        page_scenario(),
        certificate_scenario(),
        review_scenario(),
        recall_scenario(),
    ]
}

fn recall_scenario() -> Scenario {
    let recalled =
        |about: &str| json!({"about": [about], "hazard": "serious", "reason": {"en": "r"}, "instruction": {"en": "i"}});
    let ended = json!({"recall": "#all", "about": ["product:@M:COVER"], "reason": "mended"});
    let other = json!({"product": "product:@M:YARN", "page": with_field(page(), "gross_grams", json!(1_000))});
    let steps = vec![
        listing_step(page(), ""),
        Step("", "M", "supply-chain.recalled", recalled("lot:@M:COVERS"), ""),
        expect_state(LISTING, "/recalls", json!(0)),
        Step("all", "M", "supply-chain.recalled", recalled("product:@M:COVER"), ""),
        expect_state(LISTING, "/recalls", json!(1)),
        Step("", "M", "supply-chain.recall-ended", ended, ""),
        expect_state(LISTING, "/recalls", json!(0)),
        Step("", "M", "supply-chain.recalled", recalled("product:@M:YARN"), ""),
        Step("", "M", "marketplace.listed", other, "marketplace.recalled"),
    ];
    scenario("a recall suspends the listing automatically", steps)
}

#[test]
fn scenarios_produce_expected_verdicts() {
    scenarios().into_iter().for_each(|case| drop(run_scenario(case)));
}

fn history_of<'a>(world: &'a World, subject: &Subject) -> Vec<CommittedRecord<'a>> {
    let of = world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(subject));
    of.map(|(record, payload, height)| CommittedRecord {
        record,
        payload,
        height: *height,
        time: World::start_time(),
    })
    .collect()
}

fn view_on(world: &World, on: &str) -> ListingView {
    let subject = world.subject(LISTING);
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let time: Time = format!("{on}T12:00:00.000Z").parse().unwrap();
    listing_view(
        &subject,
        &world.entries[&subject],
        &history_of(world, &subject),
        time,
        &lookup,
    )
    .unwrap()
}

fn claim_statuses(world: &World, on: &str) -> Vec<ClaimStatus> {
    view_on(world, on).claims.iter().map(|claim| claim.standing).collect()
}

/// No record is submitted between the first three views; only time passes.
#[test]
fn claim_status_follows_evidence_over_time() {
    use ClaimStatus::{Backed, Contradicted, Early, Expired, NotCovered, OwnWord, Revoked, Unbacked};
    let claims = json!([
        claim("safety", CERTIFICATE),
        claim("environment", CERTIFICATE),
        claim("safety", "certificate:@T:YARN"),
        claim("safety", "certificate:@T:LOT"),
        claim("origin", "lot:@M:COVERS"),
        claim("origin", "lot:@B:COVERS"),
        claim("quality", "lot:@M:COVERS"),
        {"about": "quality", "text": {"en": "The best."}},
    ]);
    let issue = |number: &str, scope: &str| {
        let body = certificate_body(number, &[scope], &["quality", "safety"]);
        Step("", "T", "marketplace.certified", body, "")
    };
    let by_b = json!({"number": "COVERS", "product": "product:@M:COVER", "quantity": amount(5, "H87"), "place": {"name": "Hof"},
        "at": day(5), "origin": "DE"});
    let steps = vec![
        issue("7", "product:@M:COVER"),
        issue("YARN", "product:@M:YARN"),
        issue("LOT", "lot:@M:COVERS"),
        Step("", "B", "supply-chain.lot-made", by_b, ""),
        listing_step(with_field(page(), "claims", claims), ""),
    ];
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), scenario("claims", steps));
    let at = |certified: ClaimStatus, inspected: ClaimStatus| {
        let lots = [OwnWord, Contradicted, inspected, Unbacked];
        [[certified, NotCovered, NotCovered, certified], lots].concat()
    };
    assert_eq!(claim_statuses(&world, "2026-01-31"), at(Early, NotCovered));
    assert_eq!(claim_statuses(&world, "2026-12-31"), at(Backed, NotCovered));
    assert_eq!(claim_statuses(&world, "2027-01-01"), at(Expired, NotCovered));
    let covered = view_on(&world, "2026-12-31").claims;
    assert_eq!((covered[0].lots.len(), covered[3].lots.len()), (0, 1));

    let inspect = |world: &mut World, who: &str, outcome: &str| {
        let body = json!({"about": "lot:@M:COVERS", "outcome": outcome, "at": day(8)});
        world.submit("", who, "supply-chain.inspected", body).unwrap();
        claim_statuses(world, "2026-03-01")[6]
    };
    assert_eq!(inspect(&mut world, "M", "passed"), OwnWord);
    assert_eq!(inspect(&mut world, "C", "failed"), Contradicted);
    assert_eq!(inspect(&mut world, "T", "passed"), Backed);
    let quality = &view_on(&world, "2026-03-01").claims[6];
    assert_eq!((quality.by.len(), quality.against.len()), (1, 1));

    let revoked = json!({"certificate": CERTIFICATE, "reason": "Lead was found."});
    world
        .submit("", "T", "marketplace.certificate-revoked", revoked)
        .unwrap();
    assert_eq!(claim_statuses(&world, "2026-03-01")[0], Revoked);
    let history = history_of(&world, &world.subject(LISTING));
    assert_eq!(
        history.last().unwrap().payload.kind_text(),
        "marketplace.certificate-revoked.1"
    );
    let subject = world.subject(CERTIFICATE);
    let view = certificate_view(
        &subject,
        &world.entries[&subject],
        &history_of(&world, &subject),
        World::start_time(),
    )
    .unwrap();
    assert_eq!(view.revoked.as_deref(), Some("Lead was found."));
}

#[test]
fn reports_missing_legal_information() {
    use RequiredInfo::{Fibres, GrossMass, Manufacturer, ManufacturerNumber, Picture, Responsible, Tariff, Warnings};
    let textile = with_field(product_body("SHEET", "H87"), "hs", json!("630221"));
    let mut world = run_scenario_in(
        World::with_parties(&["M", "C", "B"]),
        scenario("before", vec![listing_step(page(), "")]),
    );
    world.submit("", "M", "supply-chain.product-defined", textile).unwrap();
    let facts = world.state("product:@M:SHEET").product().unwrap();
    let bare = json!({"origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": []});
    let missing = |page: &Value| -> Vec<RequiredInfo> {
        let page = serde_json::from_value(page.clone()).unwrap();
        let found = crate::marketplace::view::missing_info(&page, Some(&facts));
        found.into_iter().map(|missing| missing.what).collect()
    };
    let all = [Manufacturer, Picture, Warnings, Fibres, GrossMass, ManufacturerNumber];
    assert_eq!(missing(&bare), all);
    let abroad = with_field(bare.clone(), "manufacturer", operator("CN"));
    assert_eq!(missing(&abroad)[0], Responsible);
    assert_eq!(
        missing(&with_field(abroad.clone(), "responsible", operator("CH")))[0],
        Responsible
    );
    assert_eq!(
        missing(&with_field(abroad.clone(), "responsible", operator("DE")))[0],
        Picture
    );
    assert_eq!(missing(&with_field(bare, "manufacturer", operator("DE")))[0], Picture);
    let mut whole = with_field(abroad, "responsible", operator("DE"));
    for (path, value) in [
        (
            "pictures",
            json!([{"hash": "a".repeat(64), "shows": {"en": "A sheet"}}]),
        ),
        ("warnings", json!({"en": "None."})),
        ("materials", json!([{"name": {"en": "cotton"}, "percent": 100}])),
        ("gross_grams", json!(550)),
        ("identifiers", json!({"manufacturer": "S-1"})),
    ] {
        whole = with_field(whole, path, value);
    }
    assert_eq!(missing(&whole), []);
    // The cover has no tariff code; its own number and GTIN are its identifiers.
    let cover = view_on(&world, "2026-03-01");
    assert!(cover.missing.iter().any(|missing| missing.what == Tariff));
    assert_eq!(cover.identifiers.merchant.as_deref(), Some("COVER"));
    assert_eq!(cover.identifiers.standard.as_deref(), Some("04006381333931"));
}

#[test]
fn review_view_includes_reply_and_order() {
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), review_scenario());
    let reviews = view_on(&world, "2026-03-01").reviews;
    let [review] = &reviews[..] else { panic!("{reviews:?}") };
    assert_eq!((review.stars, review.reply.is_some()), (2, true));
    assert_eq!(
        (review.subject.as_str(), review.order.as_str()),
        (review_subject().as_str(), world.subject(ORDER).as_str())
    );
}

/// Every member has its maximum length; submitting the record checks the state size.
#[test]
fn largest_listing_state_fits_size_limit() {
    let mut world = run_scenario_in(World::with_parties(&["M", "C", "B"]), scenario("before", vec![]));
    let long = |n: usize, of: usize| format!("{n:02}") + &"\u{1F600}".repeat(of - 2);
    let texts = |n: usize, of: usize| json!({"en": long(n, of), "zh": long(n + 30, of), "de": long(n + 60, of)});
    let claims: Vec<Value> = (0..12)
        .map(|n| {
            let lot = lot_body(&("货".repeat(13) + &n.to_string()), "COVER", amount(1, "H87"));
            world.submit("", "M", "supply-chain.lot-made", lot).unwrap();
            let encoded = "%E8%B4%A7".repeat(13) + &n.to_string();
            json!({"about": "environment", "text": {"en": "x"}, "evidence": format!("lot:@M:{encoded}")})
        })
        .collect();
    let materials: Vec<Value> = (0..12).map(|n| json!({"name": texts(n, 50), "percent": 8})).collect();
    let full = with_field(
        with_field(page(), "claims", json!(claims)),
        "materials",
        json!(materials),
    );
    let full = with_field(full, "brand", json!(long(99, 60)));
    world.submit("", "M", "marketplace.listed", listing_body(full)).unwrap();
    assert!(world.state(LISTING).to_canonical().len() > 12_000);
    let State::Listing(state) = world.state(LISTING) else {
        panic!("not a listing")
    };
    assert_eq!(state.search_terms().count(), 37);
}
