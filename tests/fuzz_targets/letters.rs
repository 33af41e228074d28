//! The fuzz target for a partner's link and for what lies in its storage, and its seeds.

use app::fuzzing::parse_letters;
use serde_json::json;

pub fn fuzz_letters(bytes: &[u8]) {
    let _is_understood = parse_letters(bytes);
}

/// A link, a mailbag, an invitation and an acceptance.
pub fn seeds() -> Vec<Vec<u8>> {
    let secret = "07".repeat(32);
    let upload = json!({ "from": "2026-01-01T00:00:00.000Z", "url": "https://s3.example/a" });
    let mailbag = json!({ "serial": 1, "written": upload["from"], "letters": [{ "topic": "recall:1", "file": "e30=" }],
        "receipts": { "0a": "entered" }, "is_yours_missing": false, "uploads": [upload], "is_last": false });
    let seeds = [
        format!("Please paste sealroad-partner:aHR0cHM6Ly9zMy5leGFtcGxl.{secret}"),
        mailbag.to_string(),
        json!({ "card": "e30=", "upload": upload, "answer": upload["url"] }).to_string(),
        json!({ "card": "e30=", "secret": secret }).to_string(),
    ];
    assert!(seeds.iter().all(|seed| parse_letters(seed.as_bytes())));
    seeds.map(String::into_bytes).into()
}
