//! Tests that stated dangerous goods stop a parcel until its shop accepts them, and that no paper denies them.

use super::declare::{fill_gaps_of, track, write};
use super::fixtures::{ShopFixture, consumer};
use super::papers::{TEXT, read};
use crate::import::files::documents::{assert_accepted, run};
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, sign};
use base::convert::{decode_base64, encode_base64};
use ledger::Subject;
use serde_json::{Value, json};
use trade::consumers::types::ShopSet;

fn state(shop: &ShopFixture, product: &str, un_number: &str, class: &str) {
    let sheet = format!(
        "SKU,Name,UN number,Proper shipping name,Hazard class\n{product},Desk lamp,{un_number},LITHIUM ION BATTERIES,{class}\n"
    );
    assert_accepted(&run(&shop.app, "products", &sheet, json!({})), 1);
}

fn accepting(shop: &ShopFixture, un_numbers: &str) -> Value {
    let mut settings = json!(shop.shop);
    settings["dangerous_goods"] = json!(un_numbers);
    json!({ "call": "shop-save", "shop": settings })
}

fn act(shop: &ShopFixture, call: &str, orders: &[Subject]) -> Value {
    shop.call(json!({ "call": call, "orders": orders }))
}

fn assert_stopped(reply: &Value, words: &str) {
    let reason = reply["problems"][0]["reason"].as_str().unwrap_or_default();
    assert!(reason.contains(words), "{}", reply["problems"]);
}

fn book(shop: &ShopFixture, orders: &[Subject], headers: &str) -> Value {
    let content = encode_base64(headers.as_bytes());
    let mut template = shop.call(json!({ "call": "booking-template-read", "name": "Post", "content": content }));
    template["columns"][2]["text"] = json!("N");
    shop.call(json!({ "call": "booking-template-save", "template": template }));
    shop.call(json!({ "call": "parcels-booking", "orders": orders, "template": "Post", "force": true }))
}

fn text(file: &Value) -> String {
    String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "content").unwrap()).unwrap()
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn a_parcel_waits_until_its_shop_accepts_the_un_number_which_every_paper_then_states() {
    let shop = ShopFixture::new();
    state(&shop, "LAMP", "UN 3480", "9");
    let orders = [
        shop.order("#1", &[("LAMP", 1), ("CABLE", 1)]),
        shop.order("#2", &[("CABLE", 1)]),
    ];
    for call in ["parcels-ship-preview", "parcels-ship"] {
        let reply = act(&shop, call, &orders);
        assert_eq!(reply["shipped"], json!([orders[1]]));
        assert_stopped(&reply, "UN 3480");
    }
    assert_eq!(
        call_error_code(&shop.app, accepting(&shop, "batteries")),
        "dangerous-goods.value"
    );
    shop.call(accepting(&shop, "3481"));
    assert_stopped(&act(&shop, "parcels-ship", &orders[..1]), "UN 3480");
    shop.call(accepting(&shop, "UN 3481, UN3480"));
    assert_eq!(act(&shop, "parcels-ship", &orders[..1])["shipped"], json!([orders[0]]));

    let papers = act(&shop, "parcels-print", &orders[..1]);
    for name in ["pick-list", "packing-slips", "CN23"] {
        let text = read(&shop, &papers, name, TEXT);
        assert!(text.contains("UN 3480") && !text.contains("not contain"), "{text}");
    }
    let harmless = act(&shop, "parcels-print", &orders[1..]);
    assert!(read(&shop, &harmless, "CN23", TEXT).contains("not contain"));

    for column in ["Dangerous goods", "是否带电", "Gefahrgut"] {
        let sheet = text(&book(&shop, &orders, &format!("Name,Street,{column},Description,Postcode"))["file"]);
        let rows = Vec::from_iter(
            sheet
                .lines()
                .skip(1)
                .map(|row| (row.contains("UN 3480"), row.contains(",N,"))),
        );
        assert_eq!(rows, [(true, false), (false, true)], "{sheet}");
    }
    assert_stopped(&book(&shop, &orders, "Name,Street,Town,Postcode"), "UN 3480");

    track(&shop, &orders, "YT");
    fill_gaps_of(&shop.app);
    let declared = write(&shop, &orders[..1], "new");
    let mut files = declared["files"].as_array().unwrap().iter();
    let h7 = files.find(|file| file["name"].as_str().unwrap().ends_with(".xml") && text(file).contains("UN 3480"));
    assert!(h7.is_some(), "{}", declared["exceptions"]);
}

#[test]
fn goods_that_are_marked_after_packing_stop_their_whole_box() {
    let shop = ShopFixture::new();
    let orders = [shop.order("#1", &[("LAMP", 1)]), shop.order("#2", &[("CABLE", 1)])];
    act(&shop, "parcels-ship", &orders);
    let entries = orders
        .each_ref()
        .map(|order| json!({ "order": order, "tracking": "YT2600000001" }));
    shop.call(json!({ "call": "parcels-numbers", "entries": entries, "share_box": true }));
    fill_gaps_of(&shop.app);
    state(&shop, "LAMP", "3480", "9");
    for selection in orders.chunks(1) {
        let papers = shop.call(json!({ "call": "parcels-print", "orders": selection, "papers": ["customs"] }));
        assert_stopped(&papers, "UN 3480");
        assert_eq!(json!([papers["files"], papers["printed"]]), json!([[], []]));
        let booking = shop.call(json!({ "call": "parcels-booking", "orders": selection, "force": true }));
        assert_stopped(&booking, "UN 3480");
        let declared = write(&shop, selection, "new");
        assert_eq!(declared["files"], json!([]));
        assert!(declared["exceptions"].to_string().contains("UN 3480"), "{declared}");
    }
}

#[test]
fn a_statement_that_this_computer_lacks_is_not_taken_for_harmless() {
    let shop = ShopFixture::new();
    let orders = [shop.order("#1", &[("LAMP", 1)])];
    act(&shop, "parcels-ship", &orders);
    state(&shop, "LAMP", "3480", "9");
    let workspace = shop.workspace();
    let product = workspace
        .pending()
        .find(&shop.subject("product", "LAMP"))
        .unwrap()
        .unwrap();
    let stated = product
        .records
        .iter()
        .rfind(|record| record.payload.product().is_some());
    workspace.private.withdraw(&stated.unwrap().stored.record.id()).unwrap();
    assert_stopped(&act(&shop, "parcels-print", &orders), "not reached this computer");
    let page = shop.call(json!({ "call": "open", "subject": shop.read(&orders[0]).shipment }));
    assert_eq!(page["freight"]["dangerous_goods"], "UN ?, ?, ?");
}

#[test]
fn goods_without_un_number_name_or_class_wait_although_their_shop_accepts_them() {
    for (cells, entry) in [
        (",GAS CARTRIDGES,2.1", "UN ?, GAS CARTRIDGES, 2.1"),
        ("2037,,2.1", "UN 2037, ?, 2.1"),
        ("2037,GAS CARTRIDGES,", "UN 2037, GAS CARTRIDGES, ?"),
    ] {
        let shop = ShopFixture::new();
        let sheet = format!("SKU,Name,UN number,Proper shipping name,Hazard class\nLAMP,Desk lamp,{cells}\n");
        assert_accepted(&run(&shop.app, "products", &sheet, json!({})), 1);
        shop.call(accepting(&shop, "2037"));
        let orders = [shop.order("#1", &[("LAMP", 1)])];
        assert_stopped(&act(&shop, "parcels-ship", &orders), &format!("incomplete ({entry})"));
    }
}

#[test]
fn a_set_is_stopped_by_its_own_statement_and_by_what_it_is_made_of() {
    let shop = ShopFixture::new();
    state(&shop, "KIT", "3481", "9");
    let mut sale = shop.sale("#1", &[("CABLE", 1)]);
    sale.lines[0].set = Some(ShopSet {
        sku: "KIT".to_owned(),
        title: "Kit".to_owned(),
        pieces: 1,
        is_first: true,
    });
    let sold_as_set = [shop.enter(&sale, &consumer("Anna Weber"))];
    assert_stopped(&act(&shop, "parcels-ship", &sold_as_set), "UN 3481");

    state(&shop, "LAMP", "3480", "9");
    state(&shop, "GIFT", "", "");
    let body = json!({ "inputs": [{ "lot": shop.subject("lot", "LAMP-1"), "quantity": pieces(5) }],
        "outputs": [{ "number": "GIFT-1", "product": shop.subject("product", "GIFT"), "quantity": pieces(5) }],
        "place": place("Shenzhen", "CNSZX"), "at": { "time": shop.workspace().clock.now(), "zone": "+08:00" } });
    sign(&shop.app, json!({ "kind": "supply-chain.processed.1", "body": body }));
    let assembled = [shop.order("#2", &[("GIFT", 1)])];
    assert_stopped(&act(&shop, "parcels-ship", &assembled), "UN 3480");
    state(&shop, "GIFT", "none", "");
    assert_eq!(act(&shop, "parcels-ship", &assembled)["shipped"], json!(assembled));
}

#[test]
fn subsidiary_hazards_and_the_battery_label_are_taken_and_stated() {
    let shop = ShopFixture::new();
    let orders = [shop.order("#1", &[("LAMP", 1)])];
    for (written, stated) in [("3 (8)", "3 (8)"), ("\"2.3 (5.1, 8)\"", "2.3 (5.1, 8)"), ("9A", "9")] {
        state(&shop, "LAMP", "3480", written);
        assert_stopped(&act(&shop, "parcels-ship", &orders), &format!("BATTERIES, {stated})"));
    }
}
