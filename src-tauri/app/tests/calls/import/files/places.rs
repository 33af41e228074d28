//! Tests the gazetteer calls and how imports treat dates and partners without a country.

use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use serde_json::{Value, json};

#[test]
fn search_by_name_or_code_ranks_best_match_first() {
    let folder = TestFolder::new();
    let app = folder.open();
    let search = |text: &str| call_ok(&app, json!({ "call": "places", "text": text, "limit": 12 }));
    for (text, code) in [
        ("duis", "DEDUI"),
        ("杜伊", "DEDUI"),
        ("dedui", "DEDUI"),
        ("Duisburg (DED", "DEDUI"),
        ("Lüttich", "BELGG"),
        ("ham", "DEHAM"),
        ("paris", "FRPAR"),
        ("pvg", "CNPVG"),
        ("CN SHG", "CNSHG"),
        ("shanghai", "CNSGH"),
        ("Mombasa", "KEMBA"),
        ("springfield, illin", "USSPI"),
    ] {
        assert_eq!(search(text)[0]["place"]["locode"], code, "{text}");
    }
    let port = search("CNSHG")[0].take();
    assert_eq!(
        json!([port["place"]["name"], port["official_name"]]),
        json!(["Shanghai", "Shanghai Pt"])
    );
    assert_eq!((search(" "), search("qqqqzz")), (json!([]), json!([])));
    assert_eq!(search("s").as_array().unwrap().len(), 12);
    assert_eq!(
        call_error_code(&app, json!({ "call": "places", "text": "a", "limit": 0 })),
        "bad-limit"
    );
}

#[test]
fn locate_adds_coordinates_and_time_zone() {
    let folder = TestFolder::new();
    let places = json!([
        { "name": "Border", "locode": "KZDOS" },
        { "name": "Ürümqi" },
        { "name": "Depot", "locode": "RUOVB", "point": { "lat_e6": 1, "lon_e6": 2 } },
        { "name": "Mill", "country": "PL" },
        { "name": "Brest" },
        { "name": "Mill", "country": "RU" },
    ]);
    let found = call_ok(&folder.open(), json!({ "call": "locate", "places": places }));
    assert_eq!(found[0]["point"], json!({ "lat_e6": 45_250_000, "lon_e6": 82_480_000 }));
    assert_eq!(found[1]["zone"], "Asia/Shanghai");
    assert_eq!(
        found[2],
        json!({ "point": { "lat_e6": 1, "lon_e6": 2 }, "zone": "Asia/Novosibirsk" })
    );
    assert_eq!(found[3], json!({ "point": null, "zone": "Europe/Warsaw" }));
    for unknown in [&found[4], &found[5]] {
        assert_eq!(*unknown, json!({ "point": null, "zone": null }));
    }
}

/// Imports a one-row shipment sheet and returns the shipment's view and the import report.
fn import_shipment(app: &App, row: &str) -> (Value, Value) {
    let sheet = format!("Shipment,Shipper,Consignee,From,To,Mode,ETD,Due date\n{row}\n");
    let mut done = import(app, &preview(app, "s.csv", sheet.as_bytes(), None), json!([]));
    let subject = format!("shipment:{}:{}", app.workspace().unwrap().identity().party, &row[..1]);
    let mut page = call_ok(app, json!({ "call": "open", "subject": subject }));
    (page["view"].take(), done["report"].take())
}

#[test]
fn imported_date_means_end_of_local_day() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let (view, report) = import_shipment(&app, "1,A,B,Xi'an,Duisburg,rail,2027-03-15,2027-04-02");
    assert_eq!(view["legs"][0]["departs"], "2027-03-15T15:59:59.999Z");
    assert_eq!(view["due"], "2027-04-02T21:59:59.999Z");
    assert_eq!(report["doubtful"], json!([]));
    // The day ends in Shanghai before it ends in Frankfurt, but the date is the same.
    let (_, report) = import_shipment(&app, "2,B,A,FRA,PVG,air,2027-03-15,2027-03-15");
    assert_eq!(report["doubtful"], json!([]));

    let today = chrono::Utc::now()
        .with_timezone(&chrono_tz::Europe::Berlin)
        .date_naive();
    let (view, _) = import_shipment(&app, &format!("3,A,B,Xi'an,Duisburg,rail,,{today}"));
    let due: chrono::DateTime<chrono::Utc> = view["due"].as_str().unwrap().parse().unwrap();
    let after = due + chrono::TimeDelta::milliseconds(1);
    let after = after.with_timezone(&chrono_tz::Europe::Berlin).naive_local();
    assert_eq!(Some(after), today.succ_opt().unwrap().and_hms_opt(0, 0, 0));
}

#[test]
fn partner_at_unknown_place_gets_no_country() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let (view, report) = import_shipment(&app, "1,Sender Ltd,Rossi,Plant 4,Lucca,road,,");
    let country = |side: &str| {
        let page = call_ok(&app, json!({ "call": "open", "subject": view[side]["partner"] }));
        page["view"]["profile"]["country"].clone()
    };
    assert_eq!([country("consignor"), country("consignee")], ["", "IT"]);
    assert_eq!(report["doubtful"][0]["code"], "import.country-needed");
}

#[test]
fn legal_form_outweighs_the_place_of_delivery() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (row, country) in [
        ("1,A,Van Dijk Solar B.V.,Xi'an,Duisburg", "NL"),
        ("2,A,Peeters BV,Xi'an,Antwerp", "BE"),
        ("3,A,Nowak Części Sp. z o.o.,Xi'an,Duisburg", "PL"),
        ("4,A,Weber GmbH & Co. KG,Xi'an,Malaszewicze", "DE"),
    ] {
        let (view, _) = import_shipment(&app, &format!("{row},rail,,"));
        let page = call_ok(&app, json!({ "call": "open", "subject": view["consignee"]["partner"] }));
        assert_eq!(page["view"]["profile"]["country"], country, "{row}");
    }
}

#[test]
fn stop_with_namesakes_is_the_one_on_the_way_by_land() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet = "Shipment,Shipper,Consignee,From,Via,To,Mode\n\
        1,A,B,Xi'an,Brest / Malaszewicze,Duisburg,rail\n2,C,D,Paris,Brest,Madrid,road\n\
        3,A,B,Ningbo,Brest,Hamburg,sea\n4,A,D,Xi'an,Brest,Madrid,rail\n";
    let done = import(&app, &preview(&app, "s.csv", sheet.as_bytes(), None), json!([]));
    let stops = [1, 2, 3, 4].map(|number| {
        let subject = format!("shipment:{}:{number}", app.workspace().unwrap().identity().party);
        call_ok(&app, json!({ "call": "open", "subject": subject }))["view"]["legs"][0]["to"]["locode"].clone()
    });
    assert_eq!(json!(stops), json!(["BYBQT", "FRBES", null, null]));
    assert_eq!(done["report"]["doubtful"].as_array().unwrap().len(), 2, "{done}");
}
