//! Tests connecting a website's storage: named mistakes, the secret, and labels' addresses on each kind of host.

use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use goods::passport::storage::client::Storage;
use serde_json::{Value, json};
use std::path::Path;
use test_support::mock_store::{Host, MockStore, SECRET};

fn holds_secret(path: &Path) -> bool {
    match std::fs::read_dir(path) {
        Ok(mut entries) => entries.any(|entry| holds_secret(&entry.unwrap().path())),
        Err(_) => String::from_utf8_lossy(&std::fs::read(path).unwrap()).contains(SECRET),
    }
}

#[test]
fn each_mistake_is_named_and_leaves_nothing_behind() {
    let store = MockStore::start();
    store.insert("shop.html", "The firm's own");
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let assert_refused = |call: Value, code: &str, field: Option<&str>| {
        let error = app.call(call).unwrap_err();
        assert_eq!(error["code"], format!("storage.{code}"));
        assert_eq!(error["field"].as_str(), field, "{error}");
        assert_eq!(error["retry"], code == "busy");
        let text = error.to_string();
        assert!(!text.contains(SECRET) && !text.contains("X-Amz"), "{text}");
        assert_eq!(store.keys(), ["shop.html"]);
    };
    for (name, value, code, field) in [
        ("bucket", "other", "no-bucket", "bucket"),
        ("folder", "elsewhere", "not-public", "base_url"),
        ("folder", "a/../b", "folder", "folder"),
        ("access_key", " ", "access-key", "access_key"),
    ] {
        let mut call = store.connect_call();
        call["setting"][name] = json!(value);
        assert_refused(call, code, Some(field));
    }
    for (host, code, field) in [
        (Host::Refuses("SignatureDoesNotMatch"), "secret", Some("secret")),
        (Host::Refuses("InvalidAccessKeyId"), "access-key", Some("access_key")),
        (Host::Refuses("AccessDenied"), "denied", Some("access_key")),
        (Host::Refuses("UserDisable"), "refused", None),
        (Host::OtherTime, "clock", None),
        (Host::Private, "not-public", Some("base_url")),
        (Host::Listable, "listable", Some("bucket")),
        (Host::Downloads, "download", Some("base_url")),
        (Host::Caches, "cached", Some("base_url")),
    ] {
        store.set_host(host);
        assert_refused(store.connect_call(), code, field);
    }
    store.set_down(true);
    assert_refused(store.connect_call(), "busy", None);
    let status = call_ok(&app, json!({ "call": "storage" }));
    assert_eq!(status, json!({ "setting": null, "base_url": null }));
}

#[test]
fn a_label_opens_on_each_kind_of_host_and_the_secret_stays_sealed() {
    let store = MockStore::start();
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let base_url = format!("{}/goods", store.base_url());
    let mut connect = store.connect_call();
    connect["setting"]["folder"] = json!("/goods/");
    connect["setting"]["base_url"] = json!(base_url);
    let path = "01/06901234567892/10/A1/index.html";
    let count_of_page = |texts: Vec<String>| texts.iter().filter(|text| text.contains("/10/A1")).count();
    // Once there are copies, they are kept up.
    for (host, uploads) in [(Host::Website, 1), (Host::ExactKeys, 3), (Host::Website, 3)] {
        store.set_host(host);
        assert_eq!(call_ok(&app, connect.clone())["url"], base_url);
        connect["secret"] = Value::Null;
        let storage = Storage::open(&app.workspace().unwrap()).unwrap().unwrap();
        store.take_writes();
        storage.put(path, "灯具", &|| false).unwrap();
        assert_eq!(count_of_page(store.take_writes()), uploads);
        assert_eq!(store.file(&format!("goods/{path}")).unwrap(), "灯具");
        assert!(storage.site.shows(path, "灯具", &|| false).unwrap());
        assert!(!storage.site.shows(path, "Recalled", &|| false).unwrap());
        storage.delete(path, &|| false).unwrap();
        assert_eq!(count_of_page(store.keys()), 0);
        assert_eq!(storage.get(path, &|| false).unwrap(), None);
    }
    let status = call_ok(&app, json!({ "call": "storage" }));
    assert_eq!(status["base_url"], base_url);
    assert!(!status.to_string().contains(SECRET));
    drop(app);
    assert!(!holds_secret(&folder.0));

    let app = crate::testing::network::open_unlocked(&folder);
    assert!(call_ok(&app, json!({ "call": "storage-disconnect" }))["setting"].is_null());
    assert_eq!(call_error_code(&app, connect), "storage.no-secret");
}

#[test]
fn a_host_that_is_briefly_busy_or_stale_passes_the_test() {
    let store = MockStore::start();
    store.set_host(Host::Sluggish);
    let folder = TestFolder::new();
    let mut test = store.connect_call();
    test["call"] = json!("storage-test");
    call_ok(&app_with_firm(&folder), test);
    assert!(store.take_writes().contains(&"refused".to_owned()));
    assert!(store.keys().is_empty());
}
