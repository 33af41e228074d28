//! Signs the records of a use case one by one, as a script may.

use serde_json::{Value, json};

/// Signs all but the last record of a review. `call` sends a request and returns its reply.
pub fn sign_all_but_last(review: &Value, call: impl Fn(Value) -> Value) {
    let (_, records) = review["records"].as_array().unwrap().split_last().unwrap();
    let mut previous = Value::Null;
    for record in records {
        let mut payload = record["payload"].clone();
        // An answer names the offer before it.
        if let Some(offer) = payload["body"].get_mut("offer") {
            *offer = previous;
        }
        let fields = record["private"]["fields"].as_object().cloned().unwrap_or_default();
        let review = call(json!({ "call": "review", "payloads": [payload], "private": [fields] }));
        previous = call(json!({ "call": "sign", "review": review["review"], "draft": null }))["records"][0][0].take();
    }
}
