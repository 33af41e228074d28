//! Tests the firm's time zone. It holds for a whole process, so each computer zone gets its own.

use super::{Server, sealroad, sealroad_command, stdout_json};
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};
use test_support::TempFolder;

fn call(server: &Server, request: Value) -> Value {
    let response = server.post(&server.address, &server.token, &request.to_string());
    serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
}

fn assert_days(server: &Server, zone: &str, departure: &str) {
    assert_eq!(call(server, json!({ "call": "session" }))["time_zone"], zone);
    let list = json!({ "call": "list", "table": "shipments", "text": "", "chip": "all", "sort": "date",
        "descending": false, "offset": 0, "limit": 9 });
    assert_eq!(call(server, list)["rows"][0]["transport"]["planned"], departure);
}

/// The read model is rebuilt whenever this changes.
fn model_context(data: &str) -> String {
    let views = super::open_database(Path::new(data).join("views.db"));
    views
        .query_row("SELECT context FROM model_progress", [], |row| row.get(0))
        .unwrap()
}

/// Leaves the folder as a release does.
fn forget_zone(data: &str) {
    let store = super::open_database(Path::new(data).join("desk.db"));
    store
        .execute("DELETE FROM desk WHERE 'time-zone' IN (space, key)", [])
        .unwrap();
}

/// Imports a list that was saved on 1 March 2025 at 18:00 UTC.
fn date_of_sanctions_list(folder: &TempFolder, data: &str) -> Value {
    let list = folder.path_of("list.csv");
    std::fs::write(&list, "Name,Alias\nZubrilov Trading,\n").unwrap();
    let file = std::fs::File::options().write(true).open(&list).unwrap();
    file.set_modified(UNIX_EPOCH + Duration::from_secs(1_740_852_000))
        .unwrap();
    stdout_json(&sealroad(&["sanctions", "import", &list, "--json", "--data", data]))[0]["date"].take()
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: the variable TZ")]
fn days_follow_the_firms_zone_and_not_the_computers() {
    let folder = TempFolder::new("zone");
    let data = folder.path_of("data");
    let serve_in = |zone: &str| Server::spawn(sealroad_command(&["serve", "--data", &data]).env("TZ", zone));
    let at_home = serve_in("CST-8");
    let profile = json!({ "name": { "en": "Lanxi" }, "country": "CN", "identifiers": [], "roles": ["exporter"] });
    call(
        &at_home,
        json!({ "call": "set-up", "profile": profile, "passphrase": super::PASSPHRASE }),
    );
    let sheet = folder.path_of("shipments.csv");
    let text = "Shipment number,Shipper,Consignee,From,To,Mode,ETD\n\
        J-1,A Ltd,Weber GmbH,Ningbo,Hamburg,sea,2025-03-02 02:00\n";
    std::fs::write(&sheet, text).unwrap();
    let imported = sealroad(&["import", &sheet, "--as", "shipments", "--data", &data]);
    assert!(imported.status.success(), "{imported:?}");
    assert_days(&at_home, "Asia/Shanghai", "2025-03-02");
    let context = model_context(&data);
    drop(at_home);

    let abroad = serve_in("CET-1");
    assert_days(&abroad, "Asia/Shanghai", "2025-03-02");
    assert_eq!(model_context(&data), context);
    assert_eq!(date_of_sanctions_list(&folder, &data), "2025-03-02");

    let refused = call(&abroad, json!({ "call": "change-time-zone", "zone": "Berlin" }));
    assert_eq!(refused["code"], "unknown-time-zone");
    call(&abroad, json!({ "call": "change-time-zone", "zone": "Europe/Berlin" }));
    assert_days(&abroad, "Europe/Berlin", "2025-03-01");
    assert_ne!(model_context(&data), context);
    drop(abroad);

    forget_zone(&data);
    assert_days(&serve_in("CST-8"), "Asia/Shanghai", "2025-03-02");
    assert_days(&serve_in("UTC"), "Asia/Shanghai", "2025-03-02");
}
