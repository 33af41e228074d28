//! Tests that trouble with a parcel is not hidden by a suggested answer or by another box.

use super::fixtures::{ShopFixture, consumer};
use super::tracking::{dated, import, shipped, statuses};
use crate::import::files::preview::import_with;
use crate::import::files::unread_columns::{open_questions, window_preview};
use serde_json::{Value, json};

fn problem_count(shop: &ShopFixture) -> Option<Value> {
    let home = shop.call(json!({ "call": "home" }));
    let mut entries = home["now"].as_array().unwrap().iter();
    let entry = entries.find(|entry| entry["code"] == "parcels-exception")?;
    Some(entry["values"]["count"].clone())
}

#[test]
fn an_unclear_failure_is_on_home_until_a_status_follows() {
    let (shop, orders) = shipped(2);
    let sheet = "Tracking number,Status,Time\nYT1,In transit,@4\n\
        YT1,Handover to the airline failed because of a battery,@3\nYT1,Flight delayed,@2\n\
        YT2,Soon available for pickup,@2\n";
    let report = import(&shop, sheet);
    let question = &report["questions"][0];
    assert_eq!(question["suggestion"], "needs-attention", "{report}");
    let answers = json!({ question["id"].as_str().unwrap(): "needs-attention" });
    import_with(&shop.app, dated(&shop, sheet), json!({ "answers": answers }));
    assert_eq!(statuses(&shop, &orders), "in-transit -");
    assert_eq!(problem_count(&shop), Some(json!("1")));
    let events = shop.call(json!({ "call": "parcel-events", "order": orders[0] }));
    assert_eq!(events[1]["needs_attention"], true, "{events}");
    assert_eq!(import(&shop, sheet)["accepted"], 0);
    import(&shop, "Tracking number,Status,Time\nYT1,Departed,@1\n");
    assert_eq!(problem_count(&shop), None);
}

#[test]
fn the_rows_of_an_order_with_two_new_tracking_numbers_wait() {
    let shop = ShopFixture::new();
    let mut sale = shop.sale("#1", &[("LAMP", 1)]);
    sale.ordered_on = dated(&shop, "@20")[..10].to_owned();
    let order = shop.enter(&sale, &consumer("Anna Weber"));
    shop.call(json!({ "call": "parcels-ship", "orders": [order] }));
    let sheet = dated(
        &shop,
        "Order No,Tracking No,Status,Time\n#1,YT2600000000000017,In transit,@5\n\
         #1,YT2600000000000025,Held by customs,@4\n#1,YT2600000000000017,Delivered,@2\n",
    );
    let asked = window_preview(&shop.app, "events", &sheet, &json!({}));
    assert_eq!(asked["report"]["tally"], json!({ "waiting": 3 }));
    let open = open_questions(&asked);
    assert!(open.len() == 1 && open[0].starts_with("parcel-boxes:"), "{open:?}");
    let same = window_preview(&shop.app, "events", &sheet, &json!({ &open[0]: "same" }));
    assert_eq!(same["report"]["tally"], json!({ "imported": 3 }));
}
