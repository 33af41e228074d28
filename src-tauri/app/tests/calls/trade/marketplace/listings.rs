//! Tests marketplace listings: search, evidence for claims, and pictures.

use crate::testing::{TestFolder, app_with_sample, call_error_code, call_ok};
use app::App;
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use node::RowQuery;
use serde_json::{Value, json};
use systems::marketplace::records::ClaimAbout;
use systems::marketplace::view::OfferFilter;

const YEAR_MS: i64 = 365 * DAY_MILLIS;

/// Fixture: a manufacturer with a listed mug, and its certifier.
struct MarketFixture {
    app: App,
    maker: String,
    certifier: String,
    _folder: TestFolder,
}

fn time_from_now(app: &App, later: i64) -> String {
    app.workspace().unwrap().clock.now().plus_millis(later).to_string()
}

impl MarketFixture {
    /// The certificate ends after `valid` milliseconds.
    fn open(valid: i64) -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let session = call_ok(&app, json!({ "call": "session" }));
        let with = |role: &str| {
            let identities = session["shoes"].as_array().unwrap().iter();
            let mut identities =
                identities.filter(|identity| identity["profile"]["roles"].as_array().unwrap().contains(&json!(role)));
            identities.next().unwrap()["party"].as_str().unwrap().to_owned()
        };
        let maker = with("manufacturer");
        let certifier = with("carrier");
        let market = Self {
            app,
            maker,
            certifier,
            _folder: folder,
        };
        let name = json!({ "en": "Enamel mug", "zh": "搪瓷杯", "de": "Emaillebecher" });
        let mug = json!({ "number": "MUG", "name": name, "unit": "H87", "hs": "732394", "gtin": "04006381333931" });
        market.sign_as(&market.maker, "supply-chain.product-defined", mug);
        let certified = json!({ "number": "C-1", "standard": "EN 1388", "holder": market.maker, "scope": [market.mug_subject("product")],
            "about": ["safety"], "valid_from": time_from_now(&market.app, -YEAR_MS), "valid_until": time_from_now(&market.app, valid) });
        market.sign_as(&market.certifier, "marketplace.certified", certified);
        let claims = json!([
            { "about": "safety", "text": { "en": "No lead" }, "evidence": market.certificate_subject() },
            { "about": "quality", "text": { "en": "The best" } },
        ]);
        let page = json!({ "brand": "Steppe", "origin": "VN", "materials": [{ "name": { "de": "Stahlblech" }, "percent": 90 }],
            "pictures": [], "identifiers": {}, "claims": claims });
        let listed = json!({ "product": market.mug_subject("product"), "page": page });
        market.sign_as(&market.maker, "marketplace.listed", listed);
        market
    }

    fn mug_subject(&self, what: &str) -> String {
        format!("{what}:{}:MUG", self.maker)
    }

    fn certificate_subject(&self) -> String {
        format!("certificate:{}:C-1", self.certifier)
    }

    fn sign_as(&self, party: &str, kind: &str, body: Value) {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        let payload = json!({ "kind": format!("{kind}.1"), "body": body });
        let review = call_ok(&self.app, json!({ "call": "review", "payloads": [payload] }));
        assert_eq!(review["problems"], json!([]));
        let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
        call_ok(&self.app, sign);
    }

    fn revoke(&self) {
        let revoked = json!({ "certificate": self.certificate_subject(), "reason": "Lead was found." });
        self.sign_as(&self.certifier, "marketplace.certificate-revoked", revoked);
    }

    /// Whether the mug appears in the listings table for this query.
    fn is_listed(&self, text: &str, more: &Value) -> bool {
        let mut list = json!({ "call": "list", "table": "listings", "text": text, "chip": "on-offer", "sort": "at",
            "descending": true, "offset": 0, "limit": 100 });
        list.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        let found = call_ok(&self.app, list);
        let rows = found["rows"].as_array().unwrap();
        rows.iter().any(|row| row["subject"] == self.mug_subject("listing"))
    }

    fn actions(&self, party: &str, subject: &str) -> Vec<String> {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        let detail = call_ok(&self.app, json!({ "call": "open", "subject": subject }));
        let actions = detail["actions"].as_array().unwrap().iter();
        let ours = actions.filter_map(|action| action["kind"].as_str()?.strip_prefix("marketplace."));
        ours.map(str::to_owned).collect()
    }

    /// Whether the manufacturer's Home has this watch entry.
    fn has_watch_entry(&self, code: &str, subject: &str) -> bool {
        call_ok(&self.app, json!({ "call": "step-into", "party": self.maker }));
        let home = call_ok(&self.app, json!({ "call": "home" }));
        let mut watch = home["watch"].as_array().unwrap().iter();
        watch.any(|entry| entry["code"] == code && entry["subject"] == subject)
    }
}

#[test]
fn listings_are_found_by_text_codes_and_filters() {
    let market = MarketFixture::open(YEAR_MS);
    let none = json!({});
    for text in [
        "enamel",
        "搪瓷",
        "杯",
        "emaillebecher",
        "MUG",
        "4006381333931",
        "732394",
        "7323.94",
        "steppe",
        "stahlblech mug",
        "lead",
    ] {
        assert!(market.is_listed(text, &none), "{text}");
    }
    assert!(!market.is_listed("7323.93", &none) && !market.is_listed("cadmium", &none));
    let country = call_ok(
        &market.app,
        json!({ "call": "open", "subject": format!("party:{}:self", market.maker) }),
    );
    let country = &country["row"]["country"];
    for (offers, expected) in [
        (json!({ "origin": "VN" }), true),
        (json!({ "origin": "CN" }), false),
        (json!({ "chapter": "73", "seat": country }), true),
        (json!({ "chapter": "63", "seat": country }), false),
        (json!({ "chapter": "73", "seat": "IS" }), false),
        (json!({ "backed": "safety" }), true),
        (json!({ "backed": "quality" }), false),
        (json!({ "stars": 1 }), false),
    ] {
        assert_eq!(
            market.is_listed("mug", &json!({ "offers": offers })),
            expected,
            "{offers}"
        );
    }
    let figures = json!({ "call": "list-figures", "table": "listings", "subjects": [market.mug_subject("listing")] });
    assert_eq!(call_ok(&market.app, figures)[0]["backed"], json!(["safety"]));
    // The mug has neither, and must not drop out of the list.
    for sort in ["price", "rating"] {
        assert!(market.is_listed("", &json!({ "sort": sort })), "{sort}");
    }
    assert!(market.is_listed("", &json!({ "by": market.maker })));
    assert!(!market.is_listed("", &json!({ "by": market.certifier })));
}

#[test]
fn expired_or_revoked_certificate_backs_no_claim_in_search() {
    let market = MarketFixture::open(YEAR_MS);
    let safe = |later: i64| {
        let query = RowQuery {
            type_filter: vec![systems::SubjectType::Listing],
            text: "mug".to_owned(),
            offers: OfferFilter {
                backed: Some(ClaimAbout::Safety),
                ..OfferFilter::default()
            },
            limit: 9,
            now: time_from_now(&market.app, later),
            ..RowQuery::default()
        };
        market.app.workspace().unwrap().node.rows(&query).unwrap().total
    };
    // Only the query time differs; no record is added.
    assert_eq!((safe(0), safe(2 * YEAR_MS)), (1, 0));
    market.revoke();
    assert_eq!(safe(0), 0);
}

#[test]
fn the_review_names_a_claim_that_its_evidence_does_not_cover() {
    let market = MarketFixture::open(YEAR_MS);
    let claim =
        |topic: &str| json!({ "about": topic, "text": { "en": topic }, "evidence": market.certificate_subject() });
    let page = json!({ "origin": "VN", "materials": [], "pictures": [], "identifiers": {},
        "claims": [claim("safety"), claim("environment")] });
    let body = json!({ "listing": market.mug_subject("listing"), "page": page });
    let payload = json!({ "kind": "marketplace.listing-changed.1", "body": body });
    let review = call_ok(&market.app, json!({ "call": "review", "payloads": [payload] }));
    let effects = review["records"][0]["consequences"].as_array().unwrap().iter();
    let warnings = effects.filter(|effect| effect["code"] == "consequence.evidence-mismatch");
    let texts: Value = warnings.map(|effect| effect["names"]["claim"]["en"].clone()).collect();
    assert_eq!(texts, json!(["environment"]));
}

#[test]
fn listing_actions_depend_on_role() {
    let market = MarketFixture::open(YEAR_MS);
    let product = market.mug_subject("product");
    let listing = market.mug_subject("listing");
    assert_eq!(market.actions(&market.maker, &product), [""; 0]);
    assert_eq!(market.actions(&market.certifier, &product), ["certified"]);
    assert_eq!(
        market.actions(&market.maker, &listing),
        ["listing-changed", "listing-ended"]
    );
    assert_eq!(
        market.actions(&market.certifier, &listing),
        ["ordered", "enquired", "certified"]
    );
    assert_eq!(
        market.actions(&market.certifier, &market.certificate_subject()),
        ["certificate-revoked"]
    );
    market.sign_as(
        &market.maker,
        "marketplace.listing-ended",
        json!({ "listing": listing }),
    );
    assert_eq!(market.actions(&market.certifier, &listing), ["certified"]);
}

#[test]
fn home_warns_of_expiring_certificate_and_unsupported_claims() {
    let market = MarketFixture::open(YEAR_MS / 12);
    let certificate = market.certificate_subject();
    let listing = market.mug_subject("listing");
    let watched = || {
        (
            market.has_watch_entry("cover-ending", &certificate),
            market.has_watch_entry("claims-lost", &listing),
        )
    };
    assert_eq!(watched(), (true, false));
    market.revoke();
    assert_eq!(watched(), (false, true));
}

#[test]
fn only_pictures_are_stored_by_hash() {
    let market = MarketFixture::open(YEAR_MS);
    let [picture, text] = [&b"\xFF\xD8\xFF\xE0 a mug"[..], b"<svg/>"].map(encode_base64);
    let store = |file: &str| json!({ "call": "picture-keep", "file": file });
    let stored = call_ok(&market.app, store(&picture));
    let shown = |hash: &Value| {
        let picture = json!({ "call": "picture", "hash": hash, "seller": market.maker });
        call_ok(&market.app, picture)["address"].clone()
    };
    assert_eq!(shown(&stored["hash"]), format!("data:image/jpeg;base64,{picture}"));
    assert_eq!(shown(&json!("ab".repeat(32))), Value::Null);
    let huge = encode_base64(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x7d\0\0\0\x7d\0\x01\0\0\0\0");
    for file in [text, huge] {
        assert_eq!(call_error_code(&market.app, store(&file)), "not-a-picture");
    }
}
