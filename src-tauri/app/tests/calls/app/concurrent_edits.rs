//! Tests two computers of one firm that edit the same data without having heard of each other.

use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_ok};
use base::convert::encode_base64;
use goods::conformity::claim_types::SupplierClaimSet;
use goods::conformity::query::claims::ClaimDigest;
use goods::passport::content;
use goods::{publications, serials};
use ledger::{DAY_MILLIS, Subject};
use serde_json::{Value, json};
use systems::shared::annotation::notes_subject;
use workspace::records::{self, edits};

/// The firm's first computer is the only validator, so the second is offline while that is stopped.
struct Office {
    first: Machine,
    second: Machine,
    shipment: String,
    partner: String,
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn details(page: &Value) -> &Value {
    &page["amendment"]["body"]["details"]
}

/// Amends a subject as its form does. `path` leads to the member, with dots.
fn amend(clerk: &Machine, subject: &str, path: &str, value: Value, private: Value) {
    let mut payload = clerk.call(open(subject))["amendment"].take();
    *path
        .split('.')
        .fold(&mut payload["body"]["details"], |outer, name| &mut outer[name]) = value;
    clerk.sign(payload["kind"].as_str().unwrap(), payload["body"].clone(), private);
}

fn entries<'a>(home: &'a Value, code: &str) -> Vec<&'a Value> {
    let all = home["now"].as_array().unwrap().iter();
    all.filter(|entry| entry["code"] == code).collect()
}

impl Office {
    fn new() -> Self {
        let mut network = TestNetwork::new(1);
        let first = network.validators.remove(0);
        let folder = TestFolder::new();
        let app = folder.open();
        let invitation = encode_base64(network.invitation.to_text().as_bytes());
        let join =
            json!({ "call": "join-firm", "invitation": invitation, "party": first.party, "passphrase": PASSPHRASE });
        let mandate = json!({ "key": call_ok(&app, join)["key"], "label": "B", "holder": "clerk", "kinds": ["*"] });
        first.sign("parties.mandate-granted.1", mandate, json!({}));
        let second = Machine::new(app, folder);
        let mut buyer = profile("Rhine Home", "DE", "buyer");
        buyer["visibility"] = json!("unlisted");
        let id = first.sign(
            "parties.partner-named.1",
            json!({ "number": "K", "profile": buyer }),
            json!({}),
        );
        first.wait_until_sent();
        let named = first.app().workspace().unwrap().node.record(&id.parse().unwrap());
        let partner = named.unwrap().unwrap().record.subjects()[0].to_string();
        let legs = json!([{ "from": place("Xi'an", "CNXIA"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }]);
        let plan = json!({ "number": "S", "consignor": { "party": first.party }, "consignee": { "partner": partner },
            "legs": legs, "reference": "old", "cargo": { "description": "Lamps", "packages": 410 } });
        first.sign("logistics.shipment-planned.1", plan, json!({}));
        let shipment = first.subject("shipment", "S");
        second.wait_until(&open(&shipment), "the shipment", |_| true);
        second.wait_until(&open(&partner), "the partner", |page| details(page)["number"] == "K");
        Self {
            first,
            second,
            shipment,
            partner,
        }
    }

    /// The second computer works offline; then the first works, before the second is back.
    fn work_apart(&mut self, offline: impl FnOnce(&Machine), online: impl FnOnce(&Machine)) {
        self.first.stop();
        offline(&self.second);
        self.second.stop();
        self.first.start();
        online(&self.first);
        self.first.wait_until_sent();
        self.second.start();
    }
}

#[test]
fn offline_edits_of_different_fields_all_count() {
    let mut office = Office::new();
    let shipment = office.shipment.clone();
    let partner = office.partner.clone();
    let eta = "2031-05-04T00:00:00.000Z";
    office.work_apart(
        |clerk| {
            amend(clerk, &shipment, "carrier", json!("Rail Co"), json!({ "seal": "Z-1" }));
            let input = json!({ "shipments": [shipment], "action": { "edit": { "eta": eta } } });
            let preview = clerk.call(json!({ "call": "bulk-preview", "input": input }));
            clerk.call(json!({ "call": "bulk-sign", "input": input, "fingerprint": preview["fingerprint"] }));
            amend(clerk, &partner, "profile.name.zh", json!("莱茵家居"), json!({}));
        },
        |clerk| {
            amend(clerk, &shipment, "reference", json!("new"), json!({}));
            amend(clerk, &partner, "profile.name.en", json!("Rhine Living"), json!({}));
        },
    );
    let page = (office.first).wait_until(&open(&shipment), "the ETA and the carrier", |page| {
        details(page)["eta"] == eta && details(page)["carrier"] == "Rail Co"
    });
    let versions = page["timeline"].as_array().unwrap()[1..].iter();
    let references: Vec<&Value> = versions
        .map(|entry| &entry["payload"]["body"]["details"]["reference"])
        .collect();
    assert_eq!(references, ["new", "new"]);
    (office.first).wait_until(&open(&shipment), "the seal", |page| {
        page["timeline"][2]["private"]["seal"] == "Z-1"
    });
    office.first.wait_until(&open(&partner), "both names", |page| {
        details(page)["profile"]["name"] == json!({ "en": "Rhine Living", "zh": "莱茵家居" })
    });
    let home = json!({ "call": "home" });
    let home = office
        .second
        .wait_until(&home, "no rejection", |home| entries(home, "aside").is_empty());
    assert!(entries(&home, "edit-conflict").is_empty());
}

#[test]
fn both_clerks_are_shown_a_field_that_both_changed() {
    let mut office = Office::new();
    let shipment = office.shipment.clone();
    office.work_apart(
        |clerk| {
            amend(clerk, &shipment, "cargo.packages", json!(222), json!({}));
            amend(clerk, &shipment, "cargo.gross_grams", json!(9000), json!({}));
        },
        |clerk| amend(clerk, &shipment, "cargo.packages", json!(111), json!({})),
    );
    let has_weight = |page: &Value| details(page)["cargo"]["gross_grams"] == 9000;
    let page = office.first.wait_until(&open(&shipment), "the weight", has_weight);
    assert_eq!(details(&page)["cargo"]["packages"], 111);
    let call = json!({ "call": "home" });
    for clerk in [&office.first, &office.second] {
        let home = clerk.wait_until(&call, "the conflict", |home| entries(home, "edit-conflict").len() == 1);
        let entry = entries(&home, "edit-conflict")[0];
        let fields: Value = serde_json::from_str(entry["values"]["fields"].as_str().unwrap()).unwrap();
        assert_eq!(entry["subject"], shipment);
        assert_eq!(
            fields,
            json!([{ "name": "packages", "rows": [], "kept": 111, "dropped": 222 }])
        );
        clerk.call(json!({ "call": "edit-conflict-seen", "id": entry["values"]["id"] }));
        assert!(entries(&clerk.call(call.clone()), "edit-conflict").is_empty());
    }
}

#[test]
fn conflict_names_both_clerks_and_the_dropped_values_can_be_taken() {
    let mut office = Office::new();
    let shipment = office.shipment.clone();
    let edit = |clerk: &Machine, text: &str| {
        amend(clerk, &shipment, "carrier", json!(text), json!({ "booking": text }));
        clerk.call(json!({ "call": "letterhead-save", "letterhead": { "signatory": text } }));
    };
    office.work_apart(|clerk| edit(clerk, "MSC"), |clerk| edit(clerk, "ONE"));
    let first = &office.first;
    let call = json!({ "call": "home" });
    let home = first.wait_until(&call, "the conflicts", |home| entries(home, "edit-conflict").len() == 2);
    let letterhead = json!({ "call": "letterhead" });
    first.wait_until(&letterhead, "the merge", |page| page["signatory"] == "ONE");
    amend(first, &shipment, "reference", json!("later"), json!({}));
    for entry in entries(&home, "edit-conflict") {
        let values = &entry["values"];
        assert_eq!([&values["kept_by"], &values["dropped_by"]], ["Main computer", "B"]);
        assert_eq!(
            first.call(json!({ "call": "edit-conflict-take", "id": values["id"] })),
            true
        );
    }
    first.wait_until_sent();
    let page = first.call(open(&shipment));
    assert_eq!(
        [&details(&page)["carrier"], &details(&page)["reference"]],
        ["MSC", "later"]
    );
    assert_eq!(page["timeline"][3]["private"]["booking"], "MSC");
    assert_eq!(first.call(letterhead)["signatory"], "MSC");
    (office.second).wait_until(&call, "their end", |home| entries(home, "edit-conflict").is_empty());
    let kept = first.call(json!({ "call": "edit-conflicts", "subject": shipment }))[0]["values"].take();
    assert_eq!(kept["status"], "taken");
    amend(first, &shipment, "carrier", json!("COSCO"), json!({}));
    assert_eq!(
        first.call(json!({ "call": "edit-conflict-take", "id": kept["id"] })),
        false
    );
}

#[test]
fn offline_edits_of_sealed_details_are_merged_row_by_row() {
    let mut office = Office::new();
    let list = |lamp: i64, shade: i64| {
        let prices = [("LAMP", lamp), ("SHADE", shade)]
            .map(|(number, price)| json!({ "number": number, "from": 0, "price": price }));
        json!({ "name": "Retail", "currency": "EUR", "prices": prices })
    };
    let read = json!({ "call": "price-lists" });
    let shows = |reply: &Value, list: Value| reply["lists"] == json!([list]);
    office
        .first
        .call(json!({ "call": "price-list-save", "list": list(10, 20) }));
    office
        .second
        .wait_until(&read, "the list", |reply| shows(reply, list(10, 20)));
    let save = |clerk: &Machine, list: Value| {
        clerk.call(json!({ "call": "price-list-save", "replaces": "Retail", "list": list }));
    };
    office.work_apart(|clerk| save(clerk, list(11, 20)), |clerk| save(clerk, list(10, 22)));
    for clerk in [&office.first, &office.second] {
        clerk.wait_until(&read, "both prices", |reply| shows(reply, list(11, 22)));
    }
}

/// The sealed details of this name that a computer last recorded about its firm.
fn firm_details(clerk: &Machine, name: &str) -> Value {
    let workspace = clerk.app().workspace().unwrap();
    let us = workspace.party();
    let notes = notes_subject(&us, &Subject::party(&us), false);
    let history = workspace.node.history(&notes, 0, u32::MAX).unwrap();
    let read = |id| records::private::read_private_field::<Value>(&workspace, &id, name).unwrap();
    history
        .iter()
        .rev()
        .find_map(|stored| read(stored.record.id()))
        .unwrap_or_default()
}

fn wait_until_merged(clerk: &Machine) {
    clerk.wait_until(&json!({ "call": "session" }), "the merge", |_| {
        edits::noted(&clerk.app().workspace().unwrap()).unwrap().is_empty()
    });
    clerk.wait_until_sent();
}

#[test]
fn customs_details_of_parcels_keep_the_entries_of_both_clerks() {
    let mut office = Office::new();
    let save = |clerk: &Machine, values: [(&str, &str); 2]| {
        let about = Subject::party(&clerk.app().workspace().unwrap().party());
        let entries = values.map(|(name, value)| json!({ "about": about, "name": name, "value": value }));
        clerk.call(json!({ "call": "parcels-customs-save", "entries": entries }));
    };
    office.work_apart(
        |clerk| save(clerk, [("list", "B"), ("packaging-grams", "50")]),
        |clerk| save(clerk, [("list", "A"), ("office", "5314")]),
    );
    let late = &office.second;
    wait_until_merged(late);
    let with_list = |list: &str| json!({ "entries": [["list", list], ["office", "5314"], ["packaging-grams", "50"]] });
    assert_eq!(firm_details(late, "parcel_customs"), with_list("A"));
    let home = late.call(json!({ "call": "home" }));
    let values = &entries(&home, "edit-conflict")[0]["values"];
    let fields: Value = serde_json::from_str(values["fields"].as_str().unwrap()).unwrap();
    assert_eq!(
        fields,
        json!([{ "name": "parcel_customs", "rows": ["list"], "kept": "A", "dropped": "B" }])
    );
    late.call(json!({ "call": "edit-conflict-take", "id": values["id"] }));
    wait_until_merged(late);
    assert_eq!(firm_details(late, "parcel_customs"), with_list("B"));
}

#[test]
fn different_numbers_and_expiry_dates_of_a_lot_are_named() {
    let mut office = Office::new();
    let first = &office.first;
    let product = json!({ "number": "P", "name": { "en": "Peas" }, "unit": "H87" });
    first.sign("supply-chain.product-defined.1", product, json!({}));
    let now = first.app().workspace().unwrap().clock.now();
    let made = json!({ "number": "L", "product": first.subject("product", "P"), "quantity": pieces(10),
        "place": place("Xi'an", "CNXIA"), "at": { "time": now, "zone": "+08:00" }, "origin": "CN" });
    first.sign("supply-chain.lot-made.1", made, json!({}));
    first.wait_until_sent();
    let lot = first.subject("lot", "L");
    let correction = |number: &str, expires: &str| json!({ "call": "review-lot-correction", "lot": lot, "details": { "number": number, "expires": expires } });
    let correct = |clerk: &Machine, call: Value| {
        let review = clerk.call(call);
        clerk.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    };
    office.second.wait_until(&open(&lot), "the lot", |_| true);
    office
        .second
        .wait_until(&correction("B", "2090-02-02"), "its product", |review| {
            review["problems"] == json!([])
        });
    office.work_apart(
        |clerk| correct(clerk, correction("B", "2090-02-02")),
        |clerk| correct(clerk, correction("A", "2090-01-01")),
    );
    let late = &office.second;
    wait_until_merged(late);
    let home = late.call(json!({ "call": "home" }));
    let mut conflicts = Vec::new();
    for entry in entries(&home, "edit-conflict") {
        let fields: Value = serde_json::from_str(entry["values"]["fields"].as_str().unwrap()).unwrap();
        conflicts.push(["name", "kept", "dropped"].map(|name| fields[0][name].as_str().unwrap().to_owned()));
    }
    conflicts.sort();
    assert_eq!(
        conflicts,
        [["expiry", "2090-01-01", "2090-02-02"], ["number", "A", "B"]]
    );
    assert_eq!(late.call(open(&lot))["expires"], "2090-01-01");
}

#[test]
fn voided_version_is_not_merged_into_the_next() {
    let network = TestNetwork::new(1);
    let clerk = &network.validators[0];
    let save = |name: &str| {
        let list = json!({ "name": name, "currency": "EUR", "prices": [{ "number": "P", "from": 0, "price": 1 }] });
        clerk.call(json!({ "call": "price-list-save", "list": list }));
        wait_until_merged(clerk);
    };
    save("Wrong");
    let workspace = clerk.app().workspace().unwrap();
    let us = workspace.party();
    let notes = notes_subject(&us, &Subject::party(&us), false);
    let wrong = workspace.node.history(&notes, 0, u32::MAX).unwrap().pop().unwrap();
    let review = clerk.call(json!({ "call": "review-void", "record": wrong.record.id() }));
    clerk.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    clerk.wait_until_sent();
    save("Right");
    let lists = clerk.call(json!({ "call": "price-lists" }))["lists"].take();
    let names: Vec<&Value> = lists.as_array().unwrap().iter().map(|list| &list["name"]).collect();
    assert_eq!(names, ["Right"]);
}

fn edit_packing(clerk: &Machine, edit: impl FnOnce(&mut Value)) {
    let draft = json!({ "call": "packing-draft", "subject": clerk.subject("shipment", "S") });
    let mut input = clerk.call(draft)["input"].take();
    edit(&mut input);
    let review = clerk.call(json!({ "call": "packing-review", "input": input }));
    clerk.call(json!({ "call": "sign", "review": review["review"]["review"], "draft": null }));
}

/// Packs 10 units of the lot `L`, which has serial numbers and a ticket, into the shipment.
fn pack_lamps(office: &Office) {
    let clerk = &office.first;
    let product = clerk.subject("product", "P");
    let lot = clerk.subject("lot", "L");
    let defined = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87" });
    clerk.sign("supply-chain.product-defined.1", defined, json!({}));
    let now = clerk.app().workspace().unwrap().clock.now();
    let made = json!({ "number": "L", "product": product, "quantity": pieces(50), "origin": "CN",
        "place": place("Xi'an", "CNXIA"), "at": { "time": now, "zone": "+08:00" } });
    clerk.sign("supply-chain.lot-made.1", made, json!({}));
    let series = json!({ "count": 50, "range": { "prefix": "A", "first": 1, "digits": 3 } });
    clerk.sign(
        "supply-chain.series-made.1",
        json!({ "lot": lot, "series": series }),
        json!({}),
    );
    clerk.wait_until_sent();
    edit_packing(clerk, |input| {
        input["rows"] =
            json!([{ "product": product, "cartons": 2, "per_carton": "5", "gross_grams": 5000, "lot": "L" }]);
        input["containers"] = json!([{ "kind": "40HQ" }]);
    });
    let ticket = json!({ "id": "", "revision": 0, "goods": lot, "serial": "A050", "problem": ["Flickers"],
        "reported": now.plus_millis(-DAY_MILLIS).to_string()[..10], "status": "open", "resolution": [] });
    clerk.call(json!({ "call": "ticket-save", "ticket": ticket }));
    clerk.wait_until_sent();
    for call in [
        json!({ "call": "packing-list", "shipment": office.shipment }),
        json!({ "call": "shipment-serials", "shipment": office.shipment }),
        json!({ "call": "usual-packing", "product": product }),
        json!({ "call": "tickets", "subject": null }),
    ] {
        (office.second).wait_until(&call, "the same reply", |reply| *reply == clerk.call(call.clone()));
    }
}

fn picture(is_late: bool) -> String {
    encode_base64(&[0xFF, 0xD8, 0xFF, 0xE0, 0, 0, 0, is_late.into()])
}

/// What each clerk does. Only the marks, the English warning and the picture conflict.
fn edit_goods(clerk: &Machine, is_late: bool) {
    let [product, lot, shipment] =
        [("product", "P"), ("lot", "L"), ("shipment", "S")].map(|(of, number)| clerk.subject(of, number));
    let pick = |early: &'static str, late: &'static str| if is_late { late } else { early };
    edit_packing(clerk, |input| {
        input["marks"] = json!(pick("EARLY", "LATE"));
        input["rows"][0][pick("net_grams", "gross_grams")] = json!(if is_late { 6000 } else { 4000 });
        input["containers"][0][pick("number", "seal")] = json!(pick("CSQU3054383", "Z-1"));
    });
    clerk.call(
        json!({ "call": "shipment-serials-save", "shipment": shipment, "text": pick("A001..A003", "A003..A006") }),
    );
    clerk.call(json!({ "call": "serials-mark", "subject": lot, "serials": [pick("A020", "A021")], "mark": "copied" }));
    let input = if is_late {
        json!({ "emissions": { "installation": "Haiyan", "year": 2026, "direct": "2", "default_values": false } })
    } else {
        json!({ "packaging": { "parts": [{ "material": "paper", "grams": "80" }], "within_limits": true } })
    };
    clerk.call(json!({ "call": "supplier-claim-save", "subject": lot, "input": input }));
    let content =
        json!({ "about": { pick("en", "de"): [pick("Lamp", "Lampe")] }, "warnings": { "en": [pick("Hot", "Sharp")] } });
    clerk.call(json!({ "call": "passport-save", "product": product, "content": content, "picture": picture(is_late) }));
    let log = format!(
        "Time,Temperature (°C)\n2025-03-04 00:00,{}\n2025-03-04 01:00,5.5\n",
        pick("4.5", "6.5")
    );
    let file = json!({ "name": "log.csv", "content": encode_base64(log.as_bytes()), "zone": "+00:00" });
    clerk.call(json!({ "call": "temperature-save", "input": { "subject": shipment, "file": file } }));
    let mut ticket = clerk.call(json!({ "call": "tickets", "subject": null }))[0]["ticket"].take();
    ticket[pick("customer", "status")] = json!(pick("Weber", "repaired"));
    clerk.call(json!({ "call": "ticket-save", "ticket": ticket }));
}

/// What a computer shows of all that [`edit_goods`] changes.
fn edited_goods(clerk: &Machine) -> Value {
    let [product, lot, shipment] =
        [("product", "P"), ("lot", "L"), ("shipment", "S")].map(|(of, number)| clerk.subject(of, number));
    let workspace = clerk.app().workspace().unwrap();
    let product = product.parse().unwrap();
    let lot = lot.parse().unwrap();
    let packing = clerk.call(json!({ "call": "packing-draft", "subject": shipment }))["input"].take();
    let claims: SupplierClaimSet = records::details::read(&workspace, &lot).unwrap().unwrap();
    let digests = Vec::from_iter(
        publications::read::<ClaimDigest>(&workspace, &lot)
            .unwrap()
            .into_values(),
    );
    assert!(claims.has_digest_in(&digests));
    let passport = content::read(&workspace, &product).unwrap().unwrap().content;
    let ticket = clerk.call(json!({ "call": "tickets", "subject": null }))[0]["ticket"].take();
    let mut conflicts = json!({});
    for entry in entries(&clerk.call(json!({ "call": "home" })), "edit-conflict") {
        for field in serde_json::from_str::<Vec<Value>>(entry["values"]["fields"].as_str().unwrap()).unwrap() {
            conflicts[field["name"].as_str().unwrap()] = json!([field["kept"], field["dropped"]]);
        }
    }
    json!({
        "packing": [packing["marks"], packing["rows"][0]["net_grams"], packing["rows"][0]["gross_grams"]],
        "containers": packing["containers"],
        "serials": clerk.call(json!({ "call": "shipment-serials", "shipment": shipment }))[0]["runs"],
        "copied": serials::warnings::read(&workspace, &lot).unwrap().copied,
        "claims": claims.figures().len(),
        "passport": [passport.about.en, passport.about.de, passport.warnings.en],
        "picture": content::picture(&workspace, Some(&product)).unwrap(),
        "series": clerk.call(json!({ "call": "temperature", "subject": shipment }))["series"].as_array().unwrap().len(),
        "ticket": [ticket["customer"], ticket["status"]],
        "conflicts": conflicts,
    })
}

#[test]
fn work_on_goods_without_the_network_is_merged_or_shown() {
    let mut office = Office::new();
    pack_lamps(&office);
    office.work_apart(|clerk| edit_goods(clerk, true), |clerk| edit_goods(clerk, false));
    let late = &office.second;
    wait_until_merged(late);
    let expected = json!({
        "packing": ["EARLY", 4000, 6000],
        "containers": [{ "number": "CSQU3054383", "kind": "40HQ", "seal": "Z-1" }],
        "serials": ["A001..A006"],
        "copied": ["A020", "A021"],
        "claims": 2,
        "passport": [["Lamp"], ["Lampe"], ["Hot"]],
        "picture": picture(false),
        "series": 2,
        "ticket": ["Weber", "repaired"],
        "conflicts": { "marks": [["EARLY"], ["LATE"]], "warnings": [["Hot"], ["Sharp"]], "picture": ["…", "…"] },
    });
    assert_eq!(edited_goods(late), expected);
}

#[test]
fn payments_and_corrections_of_a_suppliers_invoice_all_count() {
    let mut office = Office::new();
    let first = &office.first;
    let product = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87" });
    first.sign("supply-chain.product-defined.1", product, json!({}));
    let input = json!({ "purpose": "purchase", "number": "O", "party": { "partner": office.partner }, "currency": "USD",
        "lines": [{ "product": { "known": first.subject("product", "P") }, "quantity": pieces(1), "price": 90_000 }],
        "delivery": { "incoterm": "CIF", "place": place("Hamburg", "DEHAM"), "by": "2099-01-01T00:00:00.000Z" } });
    let review = first.call(json!({ "call": "order-review", "input": input }));
    first.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let order = first.subject("order", "O");
    let save = |number: &str, replaces: Option<&str>| {
        json!({ "call": "supplier-invoice-save", "order": order, "replaces": replaces, "invoice": { "number": number,
            "day": "2020-01-01", "due": "2020-02-01", "total": { "amount": 900, "currency": "USD" } } })
    };
    let payment = json!({ "call": "supplier-posting-add", "order": order, "number": "R-1", "confirmed": true,
        "posting": { "kind": "payment", "day": "2020-01-05", "amount": 200 } });
    let list = json!({ "call": "supplier-invoices", "unpaid": true, "text": "", "offset": 0, "limit": 9 });
    let settled = |office: &Office, open: i64, number: &str| {
        let [row, _] = [&office.second, &office.first].map(|clerk| {
            clerk.wait_until_sent();
            let mut page = clerk.wait_until(&list, "the open amount", |page| {
                page["open"][0]["amount"] == open && page["rows"][0]["invoice"]["number"] == number
            });
            page["rows"][0].take()
        });
        row
    };
    first.call(save("R-1", None));
    settled(&office, 900, "R-1");

    let pay = |clerk: &Machine| drop(clerk.call(payment.clone()));
    office.work_apart(pay, pay);
    let row = settled(&office, 500, "R-1");
    assert_eq!(row["has_conflict"], true, "it may be one payment, entered twice");
    for clerk in [&office.first, &office.second] {
        let home = clerk.call(json!({ "call": "home" })).to_string();
        assert!(home.contains("supplier-payment-repeated"), "{home}");
    }

    let id = row["postings"].as_object().unwrap().keys().next();
    office.work_apart(pay, |clerk| {
        clerk.call(json!({ "call": "supplier-posting-remove", "order": order, "number": "R-1", "id": id }));
        clerk.call(save("R-7", Some("R-1")));
    });
    assert!(settled(&office, 500, "R-7")["postings"][id.unwrap()].is_null());
}
