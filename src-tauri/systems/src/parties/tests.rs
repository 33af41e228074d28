//! Scenario tests for profiles, mandates and partners.

mod capacity;
mod keys;
mod sealed;

use crate::testing::{Scenario, Step, party, profile, run_scenario};
use serde_json::{Value, json};

fn profile_with(name: &str, value: Value) -> Value {
    let mut body = json!({"profile": profile("M")});
    body["profile"][name] = value;
    body
}

fn grant_body(key: &str, kinds: Value) -> Value {
    json!({"key": format!("@{key}"), "label": "Clerk 2", "holder": "clerk", "kinds": kinds})
}

fn malformed_profiles() -> Scenario {
    let updated = |name: &str, value: Value, rule| Step("", "M", "parties.updated", profile_with(name, value), rule);
    let identifier = |scheme: &str, value: &str| json!([{"scheme": scheme, "value": value}]);
    Scenario(
        "profiles must be well-formed",
        vec![
            updated("name", json!({}), "shared.name-missing"),
            updated("name", json!({"en": ""}), "shared.text-length"),
            updated("name", json!({"en": "a\u{200B}b"}), "shared.text-characters"),
            updated("country", json!("XX"), "shared.country"),
            updated("address", json!(""), "shared.text-length"),
            updated("address", json!("Ruhrorter Straße 187, 47119 Duisburg"), ""),
            updated("roles", json!([]), "shared.list-length"),
            updated("roles", json!(["exporter", "manufacturer"]), "shared.sorted"),
            updated("colour", json!("red"), "shared.body"),
            updated("identifiers", identifier("gln", "4012345000008"), "parties.identifier"),
            updated(
                "identifiers",
                identifier("lei", "2138001CY61HDFJ5ZA28"),
                "parties.identifier",
            ),
            updated("identifiers", identifier("eori", "de123"), "parties.identifier"),
            updated("identifiers", identifier("cn-customs", "123"), "parties.identifier"),
            updated("identifiers", identifier("eori", "DE123456789012345"), ""),
            updated("identifiers", identifier("lei", "2138001CY61HDFJ5ZA27"), ""),
            Step("", "M", "parties.renamed", json!({}), "shared.kind-unknown"),
            Step(
                "",
                "S",
                "parties.updated",
                profile_with("country", json!("CN")),
                "shared.not-registered",
            ),
            Step(
                "",
                "S/K",
                "parties.registered",
                profile_with("country", json!("CN")),
                "shared.mandate",
            ),
            Step(
                "",
                "M",
                "parties.registered",
                profile_with("country", json!("CN")),
                "shared.already-exists",
            ),
        ],
    )
}

fn mandate_scenario() -> Scenario {
    let revoke = |key: &str| json!({"key": format!("@{key}"), "reason": "left"});
    let update = |country: &str| profile_with("country", json!(country));
    let mut past = grant_body("K", json!(["*"]));
    past["until"] = json!("2026-01-01T00:00:00.000Z");
    Scenario(
        "a key signs only within the scope and period of its mandate",
        vec![
            Step("", "M/K", "parties.updated", update("CN"), "shared.mandate"),
            Step(
                "",
                "M",
                "parties.mandate-granted",
                grant_body("K", json!(["logistics.flown"])),
                "parties.kinds-pattern",
            ),
            Step("", "M", "parties.mandate-granted", past, "parties.until-past"),
            Step(
                "",
                "M",
                "parties.mandate-granted",
                grant_body("K", json!(["parties.*"])),
                "",
            ),
            Step(
                "",
                "M",
                "parties.mandate-granted",
                grant_body("K", json!(["logistics.*"])),
                "parties.key-known",
            ),
            Step(
                "",
                "M/K",
                "parties.mandate-granted",
                grant_body("S", json!(["*"])),
                "parties.root-only",
            ),
            Step(
                "",
                "M/K",
                "parties.account-stated",
                json!({}),
                "parties.account-root-only",
            ),
            Step("", "M", "parties.account-stated", json!({}), ""),
            Step("", "M/K", "parties.updated", update("CN"), ""),
            Step(
                "",
                "M/K",
                "supply-chain.product-defined",
                product_body(),
                "shared.mandate",
            ),
            Step("", "M", "parties.mandate-revoked", revoke("M"), "parties.root-stays"),
            Step("", "M", "parties.mandate-revoked", revoke("S"), "parties.key-unknown"),
            Step("", "M/K", "parties.mandate-revoked", revoke("K"), ""),
            Step("", "M/K", "parties.updated", update("DE"), "shared.mandate"),
            Step(
                "",
                "M",
                "parties.mandate-granted",
                grant_body("K", json!(["supply-chain.product-defined"])),
                "",
            ),
            Step("", "M/K", "supply-chain.product-defined", product_body(), ""),
        ],
    )
}

fn product_body() -> Value {
    json!({"number": "P", "name": {"en": "Cover"}, "unit": "H87"})
}

fn partner_scenario() -> Scenario {
    let named = |number: &str| json!({"number": number, "profile": profile("Yarn Ltd")});
    let linked = |partner: &str, party: &str| json!({"partner": partner, "party": party});
    Scenario(
        "a partner is named, and linked once it has joined",
        vec![
            Step("", "M", "parties.partner-named", named("Y"), ""),
            Step("", "M", "parties.partner-named", named("Y"), "shared.already-exists"),
            Step(
                "",
                "M",
                "parties.partner-named",
                named(&"丝".repeat(40)),
                "shared.subject-long",
            ),
            Step(
                "",
                "B",
                "parties.partner-linked",
                linked("partner:@M:Y", "@C"),
                "shared.not-yours",
            ),
            Step(
                "",
                "M",
                "parties.partner-linked",
                linked("lot:@M:Y", "@C"),
                "shared.subject-type",
            ),
            Step(
                "",
                "M",
                "parties.partner-linked",
                linked("partner:@M:Y", "@S"),
                "shared.no-such-subject",
            ),
            Step(
                "",
                "M",
                "parties.partner-linked",
                linked("partner:@M:Y", "@M"),
                "parties.linked-to-itself",
            ),
            Step("", "M", "parties.partner-linked", linked("partner:@M:Y", "@C"), ""),
            Step(
                "",
                "M",
                "parties.partner-linked",
                linked("partner:@M:Y", "@B"),
                "parties.already-linked",
            ),
        ],
    )
}

fn merge_scenario() -> Scenario {
    let name = |number: &str| {
        let body = json!({"number": number, "profile": profile("Yarn Ltd")});
        Step("", "M", "parties.partner-named", body, "")
    };
    let merge = |label, who, [partner, into]: [&str; 2], rule| {
        let body = json!({"partner": format!("partner:@M:{partner}"), "into": format!("partner:@M:{into}")});
        Step(label, who, "parties.partner-merged", body, rule)
    };
    let link = json!({"partner": "partner:@M:X", "party": "@C"});
    Scenario(
        "a duplicate is merged and separated again",
        vec![
            name("X"),
            name("Y"),
            merge("", "M", ["X", "X"], "parties.merged"),
            merge("", "C", ["X", "Y"], "shared.not-yours"),
            merge("merge", "M", ["X", "Y"], ""),
            merge("", "M", ["Y", "X"], "parties.merged"),
            Step("", "M", "parties.partner-linked", link.clone(), "parties.merged"),
            Step("", "M", "parties.voided", json!({"record": "#merge"}), ""),
            Step("", "M", "parties.partner-linked", link, ""),
            merge("", "M", ["X", "Y"], "parties.merge-linked"),
            merge("", "M", ["Y", "X"], ""),
        ],
    )
}

/// Grants fail once mandates fill the state, but a revocation always fits.
fn mandate_size_limit() -> Scenario {
    let mut steps = Vec::new();
    let kinds: Vec<&str> = crate::KINDS[..20]
        .iter()
        .map(|kind| kind.trim_end_matches(".1"))
        .collect();
    let mut kinds = kinds;
    kinds.sort_unstable();
    let label = "\"".repeat(60);
    for i in 0..14 {
        let key = crate::testing::secret_key(&format!("k{i}")).public().to_string();
        let body = json!({"key": key, "label": label, "holder": "device", "kinds": kinds});
        steps.push(Step(
            "",
            "M",
            "parties.mandate-granted",
            body,
            if i < 11 { "" } else { "parties.mandates-full" },
        ));
    }
    let key = crate::testing::secret_key("k0").public().to_string();
    steps.push(Step(
        "",
        "M",
        "parties.mandate-revoked",
        json!({"key": key, "reason": "lost"}),
        "",
    ));
    let long = "\u{1F600}".repeat(200);
    steps.push(Step(
        "",
        "M",
        "parties.updated",
        profile_with("name", json!({"en": long, "zh": long, "de": long})),
        "",
    ));
    Scenario("the number of mandates is limited", steps)
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    let mut all = vec![
        malformed_profiles(),
        mandate_scenario(),
        partner_scenario(),
        merge_scenario(),
        capacity::fill_table(0),
        sealed::scenario(),
    ];
    all.extend(keys::scenarios());
    all
}

#[test]
fn scenarios_produce_expected_verdicts() {
    scenarios().into_iter().for_each(|case| drop(run_scenario(case)));
}

#[test]
fn party_id_is_its_first_root_key() {
    assert_eq!(party("M").root_key(), &crate::testing::secret_key("M").public());
}
