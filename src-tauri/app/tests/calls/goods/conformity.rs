//! Tests certificates, suppliers' claims and tickets, for a firm alone and in an alliance.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, test_profile};
use base::convert::{decode_base64, encode_base64};
use goods::conformity::claim_types::SupplierClaimSet;
use goods::conformity::plots;
use goods::conformity::query::rules;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

const OUTLINE: &str = r#"{"type":"Feature","properties":{"ProductionPlace":"勐腊 \"7\"","Area":12.5},"geometry":
    {"type":"Polygon","coordinates":[[[101.5,-0.25],[101.6,-0.25],[101.6,0.1234567],[101.5,-0.25]]]}}"#;

pub(super) fn solo() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

fn time(firm: &Machine, days: i64) -> ledger::Time {
    firm.app()
        .workspace()
        .unwrap()
        .clock
        .now()
        .plus_millis(days * DAY_MILLIS)
}

pub(super) fn day(firm: &Machine, days: i64) -> String {
    node::calendar::day_of(time(firm, days)).to_string()
}

pub(super) fn at(firm: &Machine, days: i64) -> Value {
    json!({ "time": time(firm, days), "zone": "+00:00" })
}

pub(super) fn sign(firm: &Machine, kind: &str, body: Value) {
    firm.sign(&format!("{kind}.1"), body, json!({}));
    firm.wait_until_sent();
}

pub(super) fn product(firm: &Machine, number: &str, hs: Option<&str>) {
    let body = json!({ "number": number, "name": { "en": number }, "unit": "H87", "hs": hs });
    sign(firm, "supply-chain.product-defined", body);
}

/// A lot of 100 pieces, made from one piece of each input.
pub(super) fn lot(firm: &Machine, number: &str, product: &str, inputs: &[&str]) -> String {
    let mut made = json!({ "number": number, "product": firm.subject("product", product), "quantity": pieces(100) });
    let place = place("Ningbo", "CNNBO");
    let at = at(firm, -20);
    if inputs.is_empty() {
        (made["place"], made["at"], made["origin"]) = (place, at, json!("CN"));
        sign(firm, "supply-chain.lot-made", made);
    } else {
        let inputs: Value = inputs
            .iter()
            .map(|lot| json!({ "lot": lot, "quantity": pieces(1) }))
            .collect();
        let body = json!({ "inputs": inputs, "outputs": [made], "place": place, "at": at });
        sign(firm, "supply-chain.processed", body);
    }
    firm.subject("lot", number)
}

pub(super) fn ship(firm: &Machine, number: &str, lot: &str, consignee: Value) -> String {
    let from = place("Ningbo", "CNNBO");
    let shipment = firm.subject("shipment", number);
    let legs = json!([{ "from": from, "to": place("Hamburg", "DEHAM"), "mode": "vessel", "arrives": time(firm, 40) }]);
    let plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": consignee, "legs": legs });
    sign(firm, "logistics.shipment-planned", plan);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(10) }] }]);
    let packed = json!({ "shipment": shipment, "packages": packages, "place": from, "at": at(firm, -15) });
    sign(firm, "logistics.packed", packed);
    shipment
}

fn change(input: Value) -> Value {
    json!({ "call": "conformity-change", "input": input })
}

pub(super) fn certify(firm: &Machine, standard: &str, from: Option<i64>, until: Option<i64>) {
    let [from, until] = [from, until].map(|days| days.map(|days| day(firm, days)));
    let terms =
        json!({ "standard": standard, "number": "R 50", "issuer": "TÜV", "valid_from": from, "valid_until": until });
    firm.call(change(
        json!({ "change": "certificate", "goods": ["Lamp"], "terms": terms, "attached": [] }),
    ));
}

fn query(subject: &str) -> Value {
    json!({ "call": "conformity", "query": { "subjects": [subject] } })
}

fn column(list: &Value, pointer: &str) -> Value {
    let entries = list.as_array().unwrap().iter();
    entries
        .map(|one| one.pointer(pointer).cloned().unwrap_or_default())
        .collect()
}

/// The status of the first goods in the first market, and the state of each requirement.
fn states(report: &Value) -> Value {
    let market = &report["goods"][0]["markets"][0];
    json!([market["status"], column(&market["requirements"], "/state")])
}

fn is_on_home(firm: &Machine, list: &str, code: &str) -> bool {
    assert_equals_rebuilt(firm.app());
    let codes = column(&firm.call(json!({ "call": "home" }))[list], "/code");
    codes.as_array().unwrap().contains(&json!(code))
}

#[test]
fn home_follows_the_days_of_a_certificate() {
    let mut firm = solo();
    product(&firm, "Lamp", Some("940529"));
    certify(&firm, "LVD", None, Some(100));
    for (day, expected) in [(8, [false, false]), (11, [true, false]), (102, [false, true])] {
        firm.start_on_day(day);
        let shown = [
            is_on_home(&firm, "watch", "conformity-ending"),
            is_on_home(&firm, "now", "conformity-lost"),
        ];
        assert_eq!(shown, expected, "day {day}");
    }
}

#[test]
fn a_lamp_is_conforming_only_while_it_has_its_certificates() {
    let firm = solo();
    product(&firm, "Lamp", Some("940529"));
    product(&firm, "Sheet", Some("630231"));
    let lamp = || states(&firm.call(query("Lamp")));
    assert_eq!(states(&firm.call(query("Sheet"))), json!(["not-assessed", []]));
    assert_eq!(lamp(), json!(["not-conforming", ["missing", "missing", "missing"]]));

    certify(&firm, "EN60598-1:2021, EN IEC 55015", Some(-300), Some(30));
    certify(&firm, "ROHS检测报告", None, Some(-1));
    assert_eq!(lamp(), json!(["not-conforming", ["expiring", "expiring", "expired"]]));
    assert!(is_on_home(&firm, "now", "conformity-lost") && is_on_home(&firm, "watch", "conformity-ending"));
    certify(&firm, "ROHS检测报告", None, None);
    assert_eq!(lamp(), json!(["conforming", ["expiring", "expiring", "valid"]]));
    let mut last_day = query("Lamp");
    last_day["query"]["day"] = json!(day(&firm, 30));
    assert_eq!(states(&firm.call(last_day))[0], "conforming");

    // The shipment arrives after the expiry.
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "K", "profile": test_profile() }),
    );
    let customer = json!({ "partner": firm.subject("partner", "K") });
    let shipment = ship(&firm, "S1", &lot(&firm, "批次7", "Lamp", &[]), customer);
    let on_arrival = states(&firm.call(query(&shipment)));
    assert_eq!(on_arrival, json!(["not-conforming", ["expired", "expired", "valid"]]));

    // A successor ends the warning only if it leaves no gap.
    certify(&firm, "LVD", Some(31), Some(900));
    certify(&firm, "EMC", Some(33), Some(900));
    assert_eq!(lamp(), json!(["conforming", ["valid", "expiring", "valid"]]));
    firm.call(change(
        json!({ "change": "exempt", "product": "Lamp", "rule": "eu-emc", "reason": "No electronics" }),
    ));
    assert!(!is_on_home(&firm, "now", "conformity-lost") && !is_on_home(&firm, "watch", "conformity-ending"));
    let report = firm.call(query("Lamp"));
    let mut certificates = report["goods"][0]["certificates"].as_array().unwrap().iter();
    let rohs = certificates.find(|one| one["terms"]["valid_until"].is_null()).unwrap();
    firm.call(change(
        json!({ "change": "withdraw", "goods": "Lamp", "key": rohs["key"] }),
    ));
    assert_eq!(lamp(), json!(["not-conforming", ["valid", "exempt", "missing"]]));
}

#[test]
fn the_rules_can_be_replaced() {
    let firm = solo();
    product(&firm, "Sheet", Some("630231"));
    // The ecodesign rule also covers the light source in a luminaire.
    product(&firm, "LED", Some("940521"));
    assert_eq!(states(&firm.call(query("LED")))[1], json!(vec!["missing"; 4]));
    let mut pack = firm.call(json!({ "call": "conformity-rules" }))["pack"].take();
    let load = |pack: &Value| change(json!({ "change": "pack", "file": encode_base64(pack.to_string().as_bytes()) }));
    firm.call(load(&pack));
    (pack["rules"][0]["hs"], pack["rules"][0]["from"]) = (json!(["63"]), json!(day(&firm, 10)));
    firm.call(load(&pack));
    assert_eq!(
        states(&firm.call(query("Sheet"))),
        json!(["not-assessed", ["upcoming"]])
    );
    pack["rules"][0]["hs"] = json!(["63.02"]);
    assert_eq!(call_error_code(firm.app(), load(&pack)), "conformity.pack-rule");
    assert_eq!(call_error_code(firm.app(), load(&json!([]))), "conformity.pack-file");
    let mut later = query("Sheet");
    later["query"]["day"] = json!(day(&firm, 10));
    assert_eq!(
        states(&firm.call(later.clone())),
        json!(["not-conforming", ["missing"]])
    );
    later["query"]["market"] = json!("US");
    assert_eq!(states(&firm.call(later.clone())), json!(["not-assessed", []]));
    later["query"]["market"] = json!("Mars");
    assert_eq!(call_error_code(firm.app(), later), "conformity.market");
    firm.call(change(json!({ "change": "pack", "file": null })));
    assert_eq!(states(&firm.call(query("Sheet"))), json!(["not-assessed", []]));
}

#[test]
fn plots_are_read_exactly_or_refused() {
    let typed = plots::parse("纬度\t经度\n22,012345\t100,798765\t3,5\n-0.500001，9.250000\n", "CN").unwrap();
    assert_eq!(typed[0].points, [(100_798_765, 22_012_345)]);
    let second = plots::feature(&typed[1], None, "GA");
    assert!(second.contains("[9.250000,-0.500001]"), "{second}");
    let outline = plots::parse(OUTLINE, "CN").unwrap();
    assert_eq!(outline[0].points[2], (101_600_000, 123_457));
    assert_eq!(
        plots::parse(&plots::feature(&outline[0], None, "CN"), "CN").unwrap(),
        outline
    );
    for (text, code) in [
        ("100.798765, 22.012345", "plot"),
        ("22.01, 100.79", "plot"),
        ("22.012345, 100.798765, 4.1", "plot-large"),
        (
            r#"{"type":"Polygon","coordinates":[[[1,1],[2,1],[2,2],[1,2]]]}"#,
            "plot",
        ),
        (r#"{"type":"FeatureCollection","features":[]}"#, "no-plots"),
        ("22.012345, 100.798765\n".repeat(5_001).as_str(), "too-many-plots"),
    ] {
        assert_eq!(
            plots::parse(text, "CN").unwrap_err().code,
            format!("supplier-claim.{code}")
        );
    }
}

fn plots_call(lot: &str, locations: &str) -> Value {
    let claim = json!({ "declared_by": "Mengla Forestry", "country": "CN", "from": "2026-01-01", "until": "2026-03-31",
        "deforestation_free": true, "plots": [] });
    let input = json!({ "plots": { "claim": claim, "locations": locations } });
    json!({ "call": "supplier-claim-save", "subject": lot, "input": input })
}

fn claim_plots(firm: &Machine, lot: &str, locations: &str) {
    firm.call(plots_call(lot, locations));
    firm.wait_until_sent();
}

fn claims(lot: &str) -> Value {
    json!({ "call": "supplier-claims", "subject": lot })
}

/// The gaps of one kind, each as its number and whether it is only unsent.
fn gaps(page: &Value, kind: &str) -> Value {
    let all = page["gaps"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|gap| gap["kind"] == kind);
    all.map(|gap| json!([gap["goods"]["number"], gap["unsent"]])).collect()
}

fn export(firm: &Machine, lot: &str, format: &str) -> Vec<u8> {
    let file =
        firm.call(json!({ "call": "supplier-claims-export", "subject": lot, "format": format, "language": "de" }));
    decode_base64(file["content"].as_str().unwrap(), "content").unwrap()
}

fn exported_plots(firm: &Machine, lot: &str) -> usize {
    let file: Value = serde_json::from_slice(&export(firm, lot, "geojson")).unwrap();
    file["features"].as_array().unwrap().len()
}

/// A firm with a lot of sawn oak.
fn sawmill() -> (Machine, String) {
    let firm = solo();
    product(&firm, "Oak", Some("440791"));
    let oak = lot(&firm, "Oak-1", "Oak", &[]);
    (firm, oak)
}

#[test]
fn a_plot_keeps_its_producer_and_is_never_moved_to_another_country() {
    let (firm, oak) = sawmill();
    let file = |country: &str| {
        let properties = [
            json!(null),
            json!({ "ProducerName": "Lesprom", "ProducerCountry": country }),
        ];
        let geometry = json!({ "type": "Point", "coordinates": [126.123456, 43.654321] });
        let features =
            properties.map(|properties| json!({ "type": "Feature", "properties": properties, "geometry": geometry }));
        json!({ "type": "FeatureCollection", "features": features }).to_string()
    };
    let error = firm.app().call(plots_call(&oak, &file("RU"))).unwrap_err();
    assert_eq!(error["code"], "supplier-claim.plot-country");
    assert_eq!(error["values"], json!({ "plot": "2", "value": "RU", "expected": "CN" }));
    claim_plots(&firm, &oak, &file("cn"));
    let exported: Value = serde_json::from_slice(&export(&firm, &oak, "geojson")).unwrap();
    assert_eq!(
        column(&exported["features"], "/properties/ProducerName"),
        json!(["Mengla Forestry", "Lesprom"])
    );
}

#[test]
fn digest_binds_producers_and_still_holds_for_a_program_that_drops_them() {
    let mut claims = json!({ "salt": "00", "emissions": null, "packaging": null, "plots": { "declared_by": null,
        "country": "CN", "from": "2026-01-01", "until": "2026-03-31", "deforestation_free": true,
        "plots": [{ "name": "", "hectares": null, "points": [[1, 2]] }] } });
    let earlier = ledger::Hash::of(&ledger::canonical::to_bytes(&claims).unwrap());
    let sets = [Some("Lesprom"), None, Some("Other")].map(|producer| {
        claims["plots"]["plots"][0]["producer"] = json!(producer);
        serde_json::from_value::<SupplierClaimSet>(claims.clone()).unwrap()
    });
    let published = [sets[0].digest().unwrap()];
    assert_eq!(json!(published)[0]["sha256"], json!(earlier));
    assert_eq!(sets.map(|set| set.has_digest_in(&published)), [true, true, false]);
}

#[test]
fn plots_need_a_simple_outline_and_six_decimals() {
    let (firm, oak) = sawmill();
    // Each corner is a digit for the east and one for the north.
    let ring = |corners: &str| {
        let position = |corner: &str| format!("[126.00{}001,43.00{}001]", &corner[..1], &corner[1..]);
        let positions: Vec<String> = corners.split(' ').map(position).collect();
        format!(r#"{{"type":"Polygon","coordinates":[[{}]]}}"#, positions.join(","))
    };
    let points = |positions: &str| format!(r#"{{"type":"MultiPoint","coordinates":[{positions}]}}"#);
    let crossing = "supplier-claim.plot-crossing";
    let coarse = "supplier-claim.plot-decimals";
    let mut cases = vec![
        (ring("00 22 20 03 00"), crossing),
        (ring("00 11 22 00"), crossing),
        (ring("00 20 40 30 33 00"), crossing),
        (ring("00 40 44 20 04 00"), crossing),
        (ring("00 20 11 22 02 11 00"), crossing),
        (ring("00 20 20 40 44 21 04 00"), ""),
        (ring("00 10 11 21 20 30 33 03 00"), ""),
        (points("[126,43]"), coarse),
        (points("[126.12345,43.12345,310.123456]"), coarse),
        (points("[126.123456,43.123456],[126.1,43.2]"), coarse),
        ("43.1234, 126.1234".to_owned(), coarse),
        (points("[126.123456,43.123456],[126.12345,43.1234]"), ""),
        (points("[126.500000,43.250000]"), ""),
    ];
    cases.retain(|(text, expected)| {
        let error = firm.app().call(plots_call(&oak, text)).err().unwrap_or_default();
        error["code"].as_str().unwrap_or_default() != *expected
    });
    assert!(cases.is_empty(), "{cases:#?}");
}

#[test]
fn plots_are_required_for_the_goods_of_the_amended_annex() {
    let (rules, _) = rules::load(&solo().app().workspace().unwrap()).unwrap();
    let required_from = |hs: &&str| {
        let mut of_plots = rules.pack.rules.iter().filter(|rule| json!(rule.claim) == "plots");
        json!(of_plots.find(|rule| rule.covers(Some(hs))).map(|rule| rule.from))
    };
    for (codes, from) in [
        (
            "410150 410411 410712 401012 401211 401699 120110 441911 470710",
            json!(null),
        ),
        (
            "020610 160250 151321 230660 290545 291570 382311 401110 401290 940180 940360",
            json!("2026-12-30"),
        ),
        (
            "020621 151620 151800 152000 210111 290516 290517 290519 291539 291615 291619 292119 292390 292419 \
             340111 340120 382499 390729",
            json!("2027-12-30"),
        ),
    ] {
        let wrong: Vec<&str> = codes.split(' ').filter(|hs| required_from(hs) != from).collect();
        assert!(wrong.is_empty(), "{from}: {wrong:?}");
    }
}

#[test]
fn plots_of_an_input_count_when_another_rule_covers_it() {
    let (firm, oak) = sawmill();
    let mut pack = firm.call(json!({ "call": "conformity-rules" }))["pack"].take();
    let rule = |hs: &str| json!({ "id": hs, "market": "EU", "name": { "en": hs }, "source": "", "hs": [hs], "claim": "plots" });
    pack["rules"] = json!([rule("44"), rule("94")]);
    firm.call(change(
        json!({ "change": "pack", "file": encode_base64(pack.to_string().as_bytes()) }),
    ));
    product(&firm, "Table", Some("940360"));
    let tables = lot(&firm, "T-1", "Table", &[&oak]);
    assert_eq!(gaps(&firm.call(claims(&tables)), "plots"), json!([["Oak-1", false]]));
    claim_plots(&firm, &oak, OUTLINE);
    assert_eq!(gaps(&firm.call(claims(&tables)), "plots"), json!([]));
}

#[test]
fn gaps_name_the_inputs_that_lack_a_claim() {
    let firm = solo();
    for (number, hs) in [
        ("Table", Some("940360")),
        ("Oak", Some("440791")),
        ("Screw", Some("731812")),
        ("Pine", None),
    ] {
        product(&firm, number, hs);
    }
    let [oak, screws, pine] = ["Oak", "Screw", "Pine"].map(|name| lot(&firm, &format!("{name}-1"), name, &[]));
    let tables = lot(&firm, "T-1", "Table", &[&oak, &pine, &screws]);
    assert_eq!(
        gaps(&firm.call(claims(&tables)), "plots"),
        json!([["Oak-1", false], ["Pine-1", false]])
    );
    claim_plots(&firm, &oak, OUTLINE);
    let page = firm.call(claims(&tables));
    assert_eq!(gaps(&page, "plots"), json!([["Pine-1", false]]));
    assert_eq!(
        (gaps(&page, "emissions"), gaps(&page, "packaging")),
        (json!([]), json!([["T-1", false]]))
    );
    assert_eq!(
        gaps(&firm.call(claims(&screws)), "emissions"),
        json!([["Screw-1", false]])
    );

    let save =
        |subject: &str, input: Value| json!({ "call": "supplier-claim-save", "subject": subject, "input": input });
    let emissions = |direct: &str| json!({ "emissions": { "installation": "Haiyan", "year": 2026, "direct": direct, "default_values": false } });
    assert_eq!(
        call_error_code(firm.app(), save(&screws, emissions("1875"))),
        "supplier-claim.figure"
    );
    firm.call(save(&screws, emissions("1.875")));
    let parts = json!([{ "material": "paper", "grams": "820" }]);
    firm.call(save(
        "Table",
        json!({ "packaging": { "parts": parts, "within_limits": true } }),
    ));
    claim_plots(&firm, &pine, "22.012345, 100.798765\n22.112345, 100.898765");
    let page = firm.call(claims(&tables));
    assert_eq!(page["gaps"], json!([]));
    assert_eq!(
        column(&page["lines"], "/goods/number"),
        json!(["Table", "Oak-1", "Pine-1", "Screw-1"])
    );
    assert_eq!(exported_plots(&firm, &tables), 3);
    assert!(export(&firm, &tables, "xlsx").starts_with(b"PK"));

    // Public evidence has the figures of the inputs, and nothing that leads to a supplier.
    let evidence =
        firm.call(json!({ "call": "export", "subject": tables, "record": null, "as": "evidence", "for": "public" }));
    let evidence = String::from_utf8(decode_base64(evidence["content"].as_str().unwrap(), "content").unwrap()).unwrap();
    assert!(evidence.contains(r#""direct":"1.875""#) && evidence.contains("claim/plots"));
    assert_eq!(evidence.matches("claim-digest").count(), 1, "only that of the product");
    assert!(
        !["Mengla", "Haiyan", "100798765"]
            .iter()
            .any(|secret| evidence.contains(secret))
    );
    firm.call(save(&oak, json!({ "withdraw": "plots" })));
    assert_eq!(gaps(&firm.call(claims(&tables)), "plots"), json!([["Oak-1", false]]));
}

#[test]
fn a_buyer_gets_plots_and_certificates_and_sees_a_revocation() {
    let network = TestNetwork::new(1);
    let maker = network.join("Toys", "CN", "exporter");
    let buyer = network.join("Hansa", "DE", "buyer");
    let certifier = network.join("Lab", "DE", "inspector");
    product(&maker, "Train", Some("950300"));
    product(&maker, "Beech", Some("440792"));
    let beech = lot(&maker, "B-1", "Beech", &[]);
    // More than one mail holds.
    let many: Vec<String> = (0..600).map(|n| format!("22.{n:06}, 100.798765")).collect();
    claim_plots(&maker, &beech, &many.join("\n"));
    let trains = lot(&maker, "T-1", "Train", &[&beech]);
    let certified = json!({ "number": "C-1", "standard": "EN 71-3:2019", "holder": maker.party,
        "scope": [maker.subject("product", "Train")], "valid_from": time(&maker, -5), "valid_until": time(&maker, 400) });
    sign(&certifier, "marketplace.certified", certified);
    let send = |to: &Machine| json!({ "call": "supplier-claims-send", "lot": trains, "to": to.party });
    ship(&maker, "S1", &trains, json!({ "party": buyer.party }));
    assert_eq!(
        call_error_code(maker.app(), send(&certifier)),
        "supplier-claim.recipient"
    );

    let is = |status: &'static str| move |report: &Value| report["goods"][0]["markets"][0]["status"] == status;
    buyer.wait_until(&query(&trains), "the certificate", is("conforming"));
    let page = buyer.wait_until(&claims(&trains), "the figures", |page| {
        page["lines"][0]["figures"][0]["count"] == 600
    });
    assert_eq!(page["lines"][0]["details"], json!(null));
    maker.wait_until(&send(&buyer), "the mail", |_| true);
    assert_eq!(maker.call(claims(&trains))["customers"][0]["sent"], true);
    let page = buyer.wait_until(&claims(&trains), "the plots", |page| {
        page["lines"][0]["details"].is_object()
    });
    assert_eq!(page["lines"].as_array().unwrap().len(), 1);
    assert!(!page.to_string().contains("B-1"), "{page}");
    assert_eq!(exported_plots(&buyer, &trains), 600);

    // What was sent no longer counts once the claim has changed.
    claim_plots(&maker, &beech, OUTLINE);
    assert_eq!(maker.call(claims(&trains))["customers"][0]["sent"], false);
    let revoked = json!({ "certificate": certifier.subject("certificate", "C-1"), "reason": "Lead" });
    sign(&certifier, "marketplace.certificate-revoked", revoked);
    let report = buyer.wait_until(&query(&trains), "the revocation", is("not-conforming"));
    assert_eq!(states(&report), json!(["not-conforming", ["revoked"]]));
    assert_eq!(column(&buyer.call(claims(&trains))["lines"], "/details"), json!([null]));
    let terms = json!({ "standard": "EN 71", "number": "C-1", "issuer": "Lab" });
    maker.call(change(
        json!({ "change": "certificate", "goods": ["Train"], "terms": terms, "attached": [] }),
    ));
    maker.wait_until(&query("Train"), "the copy is revoked too", |report| {
        column(&report["goods"][0]["certificates"], "/validity") == json!(["revoked", "revoked"])
    });
}

#[test]
fn the_term_of_a_ticket_runs_from_the_delivery_and_is_never_guessed() {
    let firm = solo();
    product(&firm, "Lamp", None);
    let lamps = lot(&firm, "L-1", "Lamp", &[]);
    let series = json!({ "count": 50, "range": { "prefix": "A", "first": 1, "digits": 3 } });
    sign(
        &firm,
        "supply-chain.series-made",
        json!({ "lot": lamps, "series": series }),
    );
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "K", "profile": test_profile() }),
    );
    let shipment = ship(&firm, "S1", &lamps, json!({ "partner": firm.subject("partner", "K") }));
    let mut ticket = json!({ "id": "", "revision": 0, "goods": lamps, "serial": "A051", "warranty_months": 24,
        "reported": day(&firm, 0), "problem": ["Flickers\nwhen warm"], "status": "open", "resolution": [] });
    let save = |ticket: &Value| json!({ "call": "ticket-save", "ticket": ticket });
    assert_eq!(call_error_code(firm.app(), save(&ticket)), "ticket.serial");
    ticket["serial"] = json!("A050");
    firm.call(save(&ticket));
    let only = || {
        let mut lines = firm.call(json!({ "call": "tickets", "subject": "Lamp" }));
        assert_eq!(lines.as_array().unwrap().len(), 1);
        lines[0].take()
    };
    assert_eq!(only()["covered"], json!(null));
    assert!(is_on_home(&firm, "now", "tickets-open"));

    let departed =
        json!({ "shipment": shipment, "place": place("Ningbo", "CNNBO"), "at": at(&firm, -10), "mode": "vessel" });
    sign(&firm, "logistics.departed", departed);
    let mut there =
        json!({ "shipment": shipment, "place": place("Hamburg", "DEHAM"), "at": at(&firm, -3), "mode": "vessel" });
    sign(&firm, "logistics.arrived", there.clone());
    there.as_object_mut().unwrap().remove("mode");
    there["packages"] = json!(1);
    sign(&firm, "logistics.delivered", there);
    assert_eq!(only()["covered"], true);

    let mut ticket = only()["ticket"].take();
    (ticket["delivered"], ticket["status"]) = (json!("2020-02-29"), json!("rejected"));
    firm.call(save(&ticket));
    assert_eq!(
        (only()["covered"].take(), only()["term_ends"].take()),
        (json!(false), json!("2022-02-28"))
    );
    assert_eq!(call_error_code(firm.app(), save(&ticket)), "ticket.changed");
    assert!(!is_on_home(&firm, "now", "tickets-open"));
}

#[test]
fn the_term_of_a_unit_runs_from_the_shipment_for_which_its_serial_number_was_entered() {
    let firm = solo();
    product(&firm, "Lamp", None);
    let lamps = lot(&firm, "L-1", "Lamp", &[]);
    let series = json!({ "count": 50, "range": { "prefix": "A", "first": 1, "digits": 3 } });
    sign(
        &firm,
        "supply-chain.series-made",
        json!({ "lot": lamps, "series": series }),
    );
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "K", "profile": test_profile() }),
    );
    // Each has ten units, so only the first one's serial numbers are complete.
    for (number, days, serials) in [("S1", -9, "A001..A010"), ("S2", -3, "A011..A012")] {
        let shipment = ship(
            &firm,
            number,
            &lamps,
            json!({ "partner": firm.subject("partner", "K") }),
        );
        firm.call(json!({ "call": "shipment-serials-save", "shipment": shipment, "text": serials }));
        let mut event =
            json!({ "shipment": shipment, "place": place("Ningbo", "CNNBO"), "at": at(&firm, -10), "mode": "vessel" });
        sign(&firm, "logistics.departed", event.clone());
        (event["place"], event["at"]) = (place("Hamburg", "DEHAM"), at(&firm, days));
        sign(&firm, "logistics.arrived", event.clone());
        event.as_object_mut().unwrap().remove("mode");
        event["packages"] = json!(1);
        sign(&firm, "logistics.delivered", event);
    }
    let end = |days: i64| {
        let delivered: chrono::NaiveDate = day(&firm, days).parse().unwrap();
        json!((delivered + chrono::Months::new(24)).to_string())
    };
    for (serial, expected) in [
        (json!("A010"), end(-9)),
        (json!("A011"), end(-3)),
        (json!("A030"), end(-3)),
        (Value::Null, Value::Null),
    ] {
        let ticket = json!({ "id": "", "revision": 0, "goods": lamps, "serial": serial, "warranty_months": 24,
            "reported": day(&firm, 0), "problem": ["Flickers"], "status": "open", "resolution": [] });
        firm.call(json!({ "call": "ticket-save", "ticket": ticket }));
        let lines = firm.call(json!({ "call": "tickets", "subject": "Lamp" }));
        let line = lines
            .as_array()
            .unwrap()
            .iter()
            .find(|line| line["ticket"]["serial"] == serial);
        assert_eq!(line.unwrap()["term_ends"], expected, "{serial}");
    }
}

/// An inspection that cites the certificate `R-1`.
fn inspect(firm: &Machine, lot: &str, standard: &str, outcome: &str, days: i64) {
    let certificate = json!({ "standard": standard, "number": "R-1", "issuer": "Lab",
        "valid_from": time(firm, -30), "valid_until": time(firm, 400) });
    let body = json!({ "about": lot, "outcome": outcome, "at": at(firm, days), "certificate": certificate });
    sign(firm, "supply-chain.inspected", body);
}

#[test]
fn a_result_supersedes_one_whose_standard_is_spelt_differently() {
    let firm = solo();
    product(&firm, "Train", Some("950300"));
    let trains = lot(&firm, "T-1", "Train", &[]);
    inspect(&firm, &trains, "EN 71-3", "passed", -9);
    inspect(&firm, &trains, "en71-3", "failed", -5);
    let report = firm.call(json!({ "call": "badges", "subject": trains }));
    assert_eq!(column(&report["badges"], "/status"), json!(["superseded", "failed"]));
}

#[test]
fn a_superseded_pass_is_no_certificate() {
    let firm = solo();
    product(&firm, "Train", Some("950300"));
    let trains = lot(&firm, "T-1", "Train", &[]);
    for (outcome, days, expected) in [
        ("passed", -9, json!(["conforming", ["valid"]])),
        ("failed", -5, json!(["not-conforming", ["missing"]])),
        ("passed", -2, json!(["conforming", ["valid"]])),
    ] {
        inspect(&firm, &trains, "EN 71-3", outcome, days);
        assert_eq!(states(&firm.call(query(&trains))), expected, "{days}");
    }
}

#[test]
fn the_code_of_a_destination_decides_its_market_before_a_stated_country() {
    let firm = solo();
    product(&firm, "Train", Some("950300"));
    let trains = lot(&firm, "T-1", "Train", &[]);
    sign(
        &firm,
        "parties.partner-named",
        json!({ "number": "K", "profile": test_profile() }),
    );
    let from = place("Ningbo", "CNNBO");
    let to = json!({ "name": "Hamburg", "locode": "DEHAM", "country": "CN" });
    let plan = json!({ "number": "S1", "consignor": { "party": firm.party },
        "consignee": { "partner": firm.subject("partner", "K") }, "legs": [{ "from": from, "to": to, "mode": "vessel" }] });
    sign(&firm, "logistics.shipment-planned", plan);
    let shipment = firm.subject("shipment", "S1");
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": trains, "quantity": pieces(10) }] }]);
    let packed = json!({ "shipment": shipment, "packages": packages, "place": from, "at": at(&firm, -15) });
    sign(&firm, "logistics.packed", packed);
    assert_eq!(firm.call(query(&shipment))["goods"][0]["markets"][0]["market"], "EU");
}
