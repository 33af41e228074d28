//! The fuzz target of the mailbox's requests, responses and letters, with its seeds.

use super::fixture::FuzzFixture;
use ledger::{DeviceCertificate, SecretKey};
use node::fuzzing::{Letter, MailboxRequest, MailboxResponse};
use serde_json::{Value, json};

/// Parses the input as each of the three, and as a batch of a firm's data.
pub fn fuzz_mailbox(bytes: &[u8]) {
    if let Some((request, chunk)) = MailboxRequest::parse(bytes) {
        let written = request.to_bytes(chunk);
        assert_eq!(MailboxRequest::parse(&written), Some((request, chunk)));
    }
    if let Some((response, chunk)) = MailboxResponse::parse(bytes) {
        let written = response.to_bytes(chunk);
        assert_eq!(MailboxResponse::parse(&written), Some((response, chunk)));
    }
    let _read = Letter::parse(bytes);
    let _units = app::fuzzing::parse_firm_data(bytes);
}

/// One valid input of each form.
pub fn seeds() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let hash = fixture.header.id();
    let party = fixture.party;
    let key = SecretKey::from_seed(&[7; 32]);
    let device = DeviceCertificate::issue(hash, party, key.public(), hash.0, &key);
    let position = json!({ "sequence": 3, "session": hash });
    let request = |action: Value, chunk: &str| {
        let seed = format!("{}\n{chunk}", json!({ "action": action, "since": position }));
        assert!(MailboxRequest::parse(seed.as_bytes()).is_some(), "{seed}");
        seed
    };
    let envelope = json!({ "document": hash, "keys": [hash], "party": party, "sealed": "{}", "tag": hash });
    let response = json!({ "devices": [device], "directory": 1, "have": 0, "position": position, "quota": 9,
        "envelopes": [{ "device": device, "number": 1, "sealed": "{}" }] });
    let opening = json!({ "name": "note", "record": hash, "salt": hash, "value": { "readers": [party], "value": 1 } });
    let mail =
        json!({ "body": {}, "from": party, "id": hash, "sent": fixture.header.time, "to": party, "topic": "a.b" });
    let seeds = [
        request(json!({ "collect": { "after": 0, "most": 1024 } }), ""),
        request(json!({ "devices": [party] }), ""),
        request(json!({ "deposit": { "copies": false, "envelopes": [envelope] } }), ""),
        request(json!({ "withdraw": [{ "document": null, "tag": hash }] }), ""),
        request(
            json!({ "upload": { "hash": hash, "offset": 2, "public": true, "size": 5 } }),
            "end",
        ),
        request(json!({ "download": { "hash": hash, "length": 1, "offset": 0 } }), ""),
        format!("{response}\nchunk"),
        json!({ "field": { "key": null, "opening": opening } }).to_string(),
        json!({ "mail": mail }).to_string(),
        json!([{ "batch": hash, "index": 0, "count": 1,
            "data": "eJyrVkpUsoquVirJzE1VsjLUUcpILM5Qssorzcmp1QGRsbUAxsYL1g==" }])
        .to_string(),
    ];
    seeds.map(String::into_bytes).to_vec()
}
