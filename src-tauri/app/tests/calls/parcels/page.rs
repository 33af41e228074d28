//! Tests the consumer's page and its return requests.

use super::fixtures::{ShopFixture, consumer};
use crate::testing::{TestFolder, call_error_code, sign};
use ::parcels::page::served::answer;
use goods::sightings::{PassportReply, PassportRequest, PassportVisit};
use ledger::Subject;
use serde_json::{Value, json};
use trade::consumers;
use trade::consumers::types::ParcelNumbers;

const TRACKING: &str = "YT2700000000000017";
const HOSTILE: &str = "Lamp </script><img src=x>";

/// Ships two lamps, and returns the order and the path of its page.
pub(super) fn parcel(firm: &ShopFixture, number: &str) -> (Subject, String) {
    let mut sale = firm.sale(number, &[("LAMP", 2)]);
    sale.lines[0].title = HOSTILE.to_owned();
    let order = firm.enter(&sale, &consumer("Anna Weber"));
    let shipped = firm.call(json!({ "call": "parcels-ship", "orders": [order], "make_lots": false }));
    assert_eq!(shipped["problems"], json!([]));
    let path = format!("t/{}.html", firm.read(&order).sale.page_token);
    (order, path)
}

pub(super) fn set_numbers(firm: &ShopFixture, order: &Subject) {
    let numbers = ParcelNumbers {
        carrier: Some("YunExpress".to_owned()),
        tracking: Some(TRACKING.to_owned()),
        ..ParcelNumbers::default()
    };
    firm.sign(vec![consumers::set_numbers(&firm.read(order), &numbers)]);
}

fn recall(firm: &ShopFixture) {
    let text = json!({ "en": "Overheats" });
    let body =
        json!({ "about": [firm.subject("lot", "LAMP-1")], "hazard": "serious", "reason": text, "instruction": text });
    sign(&firm.app, json!({ "kind": "supply-chain.recalled.1", "body": body }));
}

/// Posts `body` unless it is empty.
fn ask(firm: &ShopFixture, target: &str, body: &str) -> PassportReply {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let visit = if body.is_empty() {
        PassportVisit::Person
    } else {
        PassportVisit::Code
    };
    let request = PassportRequest {
        path: format!("/shop/{path}"),
        query: query.to_owned(),
        body: body.to_owned(),
        visit,
    };
    answer(&firm.workspace(), &request).unwrap()
}

fn served_data(firm: &ShopFixture, path: &str) -> Value {
    let PassportReply::Page(html) = ask(firm, path, "") else {
        panic!("no page")
    };
    let data = html.split_once(r#"id="parcel-data">"#).unwrap().1;
    serde_json::from_str(data.split_once("</script>").unwrap().0).unwrap()
}

fn is_on_home(firm: &ShopFixture, code: &str) -> bool {
    firm.call(json!({ "call": "home" })).to_string().contains(code)
}

fn assert_impersonal(text: &str) {
    for personal in ["Anna Weber", "anna.weber", "Lindenweg", "Dresden", TRACKING] {
        assert!(!text.contains(personal), "{personal}");
    }
}

#[test]
fn served_page_shows_this_parcel_and_its_recall_but_no_person() {
    let firm = ShopFixture::new();
    let (order, path) = parcel(&firm, "#1");
    set_numbers(&firm, &order);
    let data = served_data(&firm, &path);
    assert_impersonal(&data.to_string());
    assert_eq!(data["parcel"]["lines"][0]["title"], HOSTILE);
    let lot = data["lots"][0].as_str().unwrap();
    assert!(
        data["parts"][lot]["passport"]["evidence"]
            .as_str()
            .unwrap()
            .contains("LAMP-1")
    );
    assert_eq!(data["parts"][lot]["notices"], json!({}));
    assert!(matches!(
        ask(&firm, &format!("{path}?passport={lot}"), ""),
        PassportReply::Page(_)
    ));
    let other = firm.subject("lot", "CABLE-1").index_key().to_string();
    assert_eq!(
        ask(&firm, &format!("{path}?passport={}", &other[..20]), ""),
        PassportReply::NotFound
    );
    for unknown in [format!("t/{}.html", "0".repeat(32)), "t/.html".to_owned()] {
        assert!(matches!(ask(&firm, &unknown, ""), PassportReply::Unknown(_)));
    }
    recall(&firm);
    let notices = &served_data(&firm, &path)["parts"][lot]["notices"];
    assert_eq!(notices.as_object().unwrap().len(), 8);
    assert!(notices["pl"].to_string().contains("Overheats"));

    let seller = || served_data(&firm, &path)["parts"][data["shop"].as_str().unwrap()]["name"].clone();
    assert_eq!(seller(), "Luma Home");
    let mut unnamed = json!(firm.shop);
    unnamed["name"] = json!("Shopify");
    firm.call(json!({ "call": "shop-save", "shop": unnamed }));
    assert_eq!(seller(), "Luma Trading");
}

#[test]
fn return_request_reaches_the_clerk_within_limits() {
    let firm = ShopFixture::new();
    let (order, path) = parcel(&firm, "#1");
    for rest in [
        "",
        "&0=0",
        "&0=3",
        "&0=-1",
        "&1=1",
        "&0=1&0=1",
        "&0=1&name=Anna",
        "s&0=1",
    ] {
        assert_eq!(
            ask(&firm, &path, &format!("reason=defect{rest}")),
            PassportReply::Refused,
            "{rest}"
        );
    }
    assert!(!is_on_home(&firm, "parcel-return-request"));
    let post = |quantity: u32| ask(&firm, &path, &format!("reason=withdrawal&0={quantity}"));
    let receipt = post(1);
    assert_eq!(post(1), receipt, "a second tap is the same request");
    assert!(is_on_home(&firm, "parcel-return-request"));
    let status = firm.call(json!({ "call": "parcel-request-set", "order": order, "is_open": false }));
    assert_eq!(status["requests"][0]["lines"], json!([[0, 1]]));
    assert!(!is_on_home(&firm, "parcel-return-request"));
    let refused = [1, 2, 1, 2, 1].map(|quantity| post(quantity) == PassportReply::Refused);
    assert_eq!(refused, [false, false, false, false, true]);
    assert_eq!(served_data(&firm, &path)["returns"]["takes_more"], false);
}

#[test]
fn printed_codes_are_on_home_while_their_pages_are_not_online() {
    let firm = ShopFixture::new();
    let (order, _) = parcel(&firm, "#1");
    let unshipped = firm.order("#2", &[("CABLE", 1)]);
    let slips = || {
        let call = json!({ "call": "parcels-print", "orders": [order, unshipped], "papers": ["slips"] });
        firm.call(call)["missing_pages"].clone()
    };
    let labels = |symbol: &str| {
        let call = json!({ "call": "labels", "request": { "subject": "LAMP-1", "symbol": symbol, "stock": "a4-8" } });
        firm.call(call)["is_page_missing"].clone()
    };
    assert_eq!(slips(), 0, "without a website they have no code");
    firm.call(json!({ "call": "parcels-site-save", "base_url": "luma.example" }));
    assert_eq!(labels("gs1-128"), false, "it holds no address");
    assert!(!is_on_home(&firm, "website-"));

    assert_eq!(slips(), 2);
    assert_eq!(labels("qr"), true);
    firm.call(json!({ "call": "parcels-pages" }));
    assert!(is_on_home(&firm, "website-slips"), "writing is not uploading");
    assert!(is_on_home(&firm, "website-labels"));
    let printed = firm.call(json!({ "call": "printed-codes" }));
    assert_eq!(printed["slips"], json!([order]));
    assert_eq!(printed["labels"][0]["number"], "LAMP-1");
    firm.call(json!({ "call": "printed-codes-dismiss" }));
    assert!(!is_on_home(&firm, "website-"));

    firm.call(json!({ "call": "parcels-site-save", "base_url": "luma.example", "is_served": true }));
    assert_eq!(slips(), 0);
    firm.call(json!({ "call": "parcels-site-save", "base_url": "other.example" }));
    assert_eq!(slips(), 2, "the server answers at the former address");
}

#[test]
fn static_site_is_written_as_far_as_it_has_changed() {
    let firm = ShopFixture::new();
    let site = TestFolder::new();
    let (order, path) = parcel(&firm, "#1");
    firm.order("#9", &[("CABLE", 1)]);
    let pages = json!({ "call": "parcels-pages", "out": site.0 });
    assert_eq!(call_error_code(&firm.app, pages.clone()), "labels.no-base-url");
    firm.call(json!({ "call": "parcels-site-save", "base_url": "Luma.example/shop/" }));
    let write = || {
        let written = firm.call(pages.clone());
        assert!(!is_on_home(&firm, "parcel-pages"));
        ["pages", "lots"].map(|count| written[count].as_u64().unwrap())
    };
    assert_eq!((write(), write()), ([1, 1], [0, 0]));
    parcel(&firm, "#2");
    assert!(is_on_home(&firm, "parcel-pages-outdated"));
    assert_eq!(write(), [1, 1]);
    set_numbers(&firm, &order);
    assert_eq!(write(), [1, 1]);

    let status = || firm.call(json!({ "call": "parcel-page", "order": order }));
    assert_eq!(status()["url"], format!("https://luma.example/shop/{path}"));
    let mut save = json!({ "call": "parcels-responsible", "products": [status()["gaps"]["products"][0][0]],
        "responsible": { "name": "Rhein Compliance", "address": "Kai 1, Köln" } });
    assert_eq!(call_error_code(&firm.app, save.clone()), "passport.contact-incomplete");
    save["responsible"]["online"] = json!("rhein.example");
    firm.call(save);
    assert_eq!((&status()["gaps"]["products"], write()), (&json!([]), [0, 1]));
    recall(&firm);
    assert!(is_on_home(&firm, "parcel-pages-recall"));
    assert_eq!(write(), [0, 1], "one lot's file tells all its parcels");

    let files = std::fs::read_dir(site.0.join("t")).unwrap();
    let all = String::from_iter(files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap()));
    assert_impersonal(&all);
    for shown in ["Overheats", "Rhein Compliance", "YunExpress", "help@luma.example"] {
        assert!(all.contains(shown), "{shown}");
    }
    std::fs::remove_dir_all(site.0.join("t")).unwrap();
    assert_eq!(write(), [2, 1]);
    assert!(site.0.join(path).exists() && site.0.join("t/index.html").exists());

    let alias = "a".repeat(32);
    let private = [(consumers::PAGE_ALIAS_FIELD.to_owned(), json!(alias))];
    firm.sign(vec![consumers::annotate(&order, private.into())]);
    assert_eq!(write(), [1, 1]);
    let redirect = std::fs::read_to_string(site.0.join(format!("t/{alias}.html"))).unwrap();
    assert!(redirect.contains(&format!("url={}.html", firm.read(&order).sale.page_token)));
}

#[test]
fn goods_that_are_back_cannot_be_requested_again() {
    let firm = ShopFixture::new();
    let (order, path) = parcel(&firm, "#1");
    ask(&firm, &path, "reason=withdrawal&0=1");
    firm.call(json!({ "call": "parcel-return", "order": order, "entry": {}, "booked": 0 }));
    assert_eq!(ask(&firm, &path, "reason=defect&0=2"), PassportReply::Refused);
    let data = served_data(&firm, &path);
    assert_eq!(
        data["returnable"],
        json!([{ "index": 0, "left": 1, "lots": data["lots"] }])
    );
}
