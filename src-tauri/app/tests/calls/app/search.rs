//! Tests the search across all systems.

use crate::testing::{TestFolder, app_with_sample, call_ok, party_with_role};
use serde_json::json;

#[test]
fn declarant_finds_its_filing_by_mrn() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let importer = party_with_role(&app, "buyer");
    call_ok(&app, json!({ "call": "step-into", "party": importer }));
    let search = |text: &str| call_ok(&app, json!({ "call": "search", "text": text, "limit": 20 }));
    let filing = format!("filing:{importer}:RB-0117");
    let mrn = "24GB1FR25DIMDJF1M4";
    assert_eq!(search(mrn)["rows"], json!([]));
    call_ok(&app, json!({ "call": "mrn-save", "id": filing, "mrn": mrn }));
    crate::testing::read_model::assert_equals_rebuilt(&app);
    for text in [mrn, "24gb 1fr25dimdjf1m4", "24GB1FR", "djf1m4"] {
        assert_eq!(search(text)["rows"][0]["subject"], json!(filing), "{text}");
    }
}
