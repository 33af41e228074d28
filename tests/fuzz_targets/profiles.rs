//! The fuzz target for the private fields of sealed profiles and for mail about erasures, and its seeds.

use ledger::{Hash, Party, SecretKey, Time};
use serde_json::{Value, json};
use systems::Payload;
use systems::parties::sealed::{self, SealedFields};

fn party() -> Party {
    Party::of(SecretKey::from_seed(&[1; 32]).public())
}

/// Opens a partner with the input as its private fields, and reads the input as a request or a receipt.
pub fn fuzz_profile(bytes: &[u8]) {
    let Ok(value) = serde_json::from_slice::<Value>(bytes) else {
        return;
    };
    let is_signed = app::fuzzing::is_signed_erasure_mail(&value, Hash([0; 32]));
    let is_strong_key = value["key"] == json!(party());
    assert!(!(is_signed && is_strong_key), "a signature was forged");
    let Ok(fields) = serde_json::from_value::<SealedFields>(value) else {
        return;
    };
    let profile =
        json!({ "name": {}, "country": "DE", "identifiers": [], "roles": ["buyer"], "visibility": "unlisted" });
    let body = json!({ "number": sealed::partner_id([7; 16]), "profile": profile });
    let signed: Payload = serde_json::from_value(json!({ "kind": "parties.partner-named.1", "body": body })).unwrap();
    let mut opened = signed.clone();
    sealed::open(&mut opened, &party(), &fields);
    let access = [&opened, &signed].map(|payload| payload.access_set(&party()).unwrap());
    assert_eq!(access[0], access[1], "private fields changed the subject");
    let public = sealed::profile_of(&opened).unwrap().public_part();
    assert_eq!(json!(public), profile, "private fields changed what is public");
}

/// A profile with a contact person, a request and a receipt.
pub fn seeds() -> Vec<Vec<u8>> {
    let party = party();
    let record = Hash([2; 32]);
    let signed = |statement: Value| json!({ "key": party, "signature": "ab".repeat(64), "statement": statement });
    let identifiers = json!([{ "scheme": "eori", "value": "DE123" }]);
    let messages = [
        json!({ "contact.1": { "name": "Anna", "email": "a@example.org", "phone": "7", "position": "Buyer" },
            "profile": { "name": { "en": "Weber" }, "address": "Ring 1", "identifiers": identifiers, "number": "K" } }),
        signed(
            json!({ "contact": true, "fields": [{ "name": "contact.1", "record": record }], "height": 3,
            "party": party, "subject": format!("party:{party}:self"), "time": Time::MIN }),
        ),
        signed(
            json!({ "erasure": record, "forwarded": [party], "height": 3, "party": party, "retained": 0,
            "time": Time::MIN }),
        ),
    ];
    messages.map(|message| message.to_string().into_bytes()).into()
}
