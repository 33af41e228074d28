//! Tests that a desktop finds another firm's listings and fetches their pictures.

use super::{LaneFixture, sign, wait_until};
use crate::testing::{call_ok, product_payload};
use base::convert::encode_base64;
use ledger::Subject;
use serde_json::json;

#[test]
fn listings_are_found_by_product_with_sellers_pictures() {
    let lane = LaneFixture::new();
    let seller = LaneFixture::party(&lane.seller);
    let goods = Subject::owned("product", &seller.parse().unwrap(), "P-1").unwrap();
    let file = encode_base64(b"\xFF\xD8\xFF\xE0 a thing");
    let stored = call_ok(&lane.seller, json!({ "call": "picture-keep", "file": file }));
    let pictures = json!([{ "hash": stored["hash"], "shows": { "en": "From the front" } }]);
    let page = json!({ "origin": "CN", "materials": [], "pictures": pictures, "identifiers": {}, "claims": [] });
    let listed = json!({ "kind": "marketplace.listed.1", "body": { "product": goods, "page": page } });
    sign(&lane.seller, &[product_payload("P-1")]);
    sign(&lane.seller, &[listed]);
    // The listing arrives before the product by whose name it is found.
    let list = json!({ "call": "list", "table": "listings", "text": "Thing", "chip": "on-offer", "sort": "at",
        "descending": true, "offset": 0, "limit": 9 });
    wait_until(&lane.carrier, &list, "the goods are found", |page| page["total"] == 1);
    let picture = json!({ "call": "picture", "hash": stored["hash"], "seller": seller });
    wait_until(&lane.carrier, &picture, "the picture comes", |shown| {
        shown["address"] == format!("data:image/jpeg;base64,{file}")
    });
}
