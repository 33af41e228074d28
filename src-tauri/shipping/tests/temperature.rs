//! Tests temperature series, limits and excursions, and the map of open shipments.

use crate::fuzzing;
use crate::lifecycle::app::App;
use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, sign, test_profile};
use base::convert::encode_base64;
use serde_json::{Value, json};

/// 2025-03-04T00:00:00Z.
const START: i64 = 1_741_046_400;

fn plan(app: &App, number: &str, stops: &[&str]) -> String {
    let us = app.workspace().unwrap().party();
    let leg = |pair: &[&str]| json!({ "from": { "name": pair[0] }, "to": { "name": pair[1] }, "mode": "rail" });
    let [consignor, consignee] = ["A", "B"].map(|side| {
        let body = json!({ "number": format!("{number}-{side}"), "profile": test_profile() });
        sign(app, json!({ "kind": "parties.partner-named.1", "body": body }));
        json!({ "partner": format!("partner:{us}:{number}-{side}") })
    });
    let body = json!({ "number": number, "consignor": consignor, "consignee": consignee,
        "legs": stops.windows(2).map(leg).collect::<Vec<_>>(), "cargo": { "description": "Garlic", "packages": 9 } });
    sign(app, json!({ "kind": "logistics.shipment-planned.1", "body": body }));
    format!("shipment:{us}:{number}")
}

fn with_file(call: &str, subject: &str, text: &str) -> Value {
    let file = json!({ "name": "log.csv", "content": encode_base64(text.as_bytes()) });
    json!({ "call": call, "input": { "subject": subject, "file": file } })
}

#[test]
fn temperature_files_of_different_makers_give_the_same_readings() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let shipment = plan(&app, "S1", &["Xi'an", "Duisburg"]);
    let json = r#"{"epcisBody":{"eventList":[{"eventTime":"2025-03-05T00:00:00Z","sensorElementList":[
        {"sensorMetadata":{"time":"2025-03-04T01:00:00+01:00"},"sensorReport":[
        {"type":"Temperature","value":5.0,"uom":"CEL"},{"type":"Speed","value":60,"uom":"KMH"}]},
        {"sensorReport":[{"type":"gs1:Temperature","value":263.15,"uom":"KEL"}]}]}]}}"#;
    let xml = r#"<EPCISDocument><eventTime>2025-03-05T00:00:00Z</eventTime><sensorElement>
        <sensorMetadata time="2025-03-04T00:00:00Z"/><sensorReport type="gs1:Temperature" value="41" uom="FAH"/>
        </sensorElement><sensorElement><sensorReport type="gs1:Temperature" minValue="-10" uom="CEL"/></sensorElement>
        </EPCISDocument>"#;
    let chinese = "开始时间,2025-03-04 08:00:00,最高温度,5.0\n序号,时间,温度（℃）,湿度,温度上限\n\
        1,2025-03-04 08:00:00,5.0,61,8\n2,2025-03-04 20:00:00,--,61,8\n3,2025-03-05 08:00:00,-10.0,60,8\n";
    let german = "Zeitzone;UTC+01:00\nDatum;Uhrzeit;Temperatur [°C]\n05.03.2025;01:00;−10,0\n04.03.2025;01:00;5,0\n";
    let american =
        "#,\"Date Time, GMT-05:00\",\"Temp, °F\"\n1,03/03/25 07:00:00 PM,41.0\n2,03/04/25 07:00:00 PM,14.0\n";
    for (text, zone, skipped) in [
        (chinese, json!("+08:00"), 1),
        (german, json!("+01:00"), 0),
        (american, json!("-05:00"), 0),
        (json, Value::Null, 0),
        (xml, Value::Null, 0),
    ] {
        let page = call_ok(&app, with_file("temperature-preview", &shipment, text));
        assert_eq!(page["series"].as_array().unwrap().len(), 1, "{text}");
        assert_eq!(
            page["series"][0]["readings"],
            json!([[START, 500], [START + 86_400, -1000]]),
            "{text}"
        );
        let report = json!({ "zone": zone, "zone_assumed": text == chinese, "skipped": skipped });
        assert_eq!(page["file"], report, "{text}");
    }
    let mut in_utc = with_file("temperature-preview", &shipment, chinese);
    in_utc["input"]["file"]["zone"] = json!("+00:00");
    assert_eq!(
        call_ok(&app, in_utc.clone())["series"][0]["readings"][0][0],
        START + 8 * 3600
    );
    in_utc["input"]["file"]["zone"] = json!("Berlin");
    assert_eq!(call_error_code(&app, in_utc), "temperature.zone");
    for (text, code) in [
        ("Name,Price\nLamp,4", "temperature.no-readings"),
        (&json[..80], "temperature.damaged"),
        (&xml[..xml.len() - 16], "temperature.damaged"),
    ] {
        assert_eq!(
            call_error_code(&app, with_file("temperature-save", &shipment, text)),
            code
        );
    }
}

fn log(values: &[i32]) -> String {
    let line = |(n, value): (i64, &i32)| {
        let time = chrono::DateTime::from_timestamp(START + n * 600, 0).unwrap();
        format!("{},{value}\n", time.to_rfc3339())
    };
    format!("Time,Temperature\n{}", (0..).zip(values).map(line).collect::<String>())
}

#[test]
fn temperature_excursions_follow_the_limits_and_a_later_download_replaces_the_earlier() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let shipment = plan(&app, "S1", &["Xi'an", "Duisburg"]);
    let page = || call_ok(&app, json!({ "call": "temperature", "subject": shipment }));
    let save = |values: &[i32]| call_ok(&app, with_file("temperature-save", &shipment, &log(values)));
    let values = [5, 8, 9, 5, 9, 12, 10, 1, 0, -1];
    save(&values[..4]);
    save(&values);
    assert_eq!([save(&values), save(&values[..4])], [Value::Null, Value::Null]);
    assert_eq!(page()["series"].as_array().unwrap().len(), 1);
    assert_eq!(page()["series"][0]["excursions"], json!([]));

    let limits = |min: i32, minutes: u32| {
        let limits = json!({ "min": min, "max": 800, "tolerance_minutes": minutes });
        json!({ "call": "temperature-save", "input": { "subject": shipment, "limits": limits } })
    };
    let run = |from: i64, to: i64, peak: i32| json!({ "from": START + from * 600, "to": START + to * 600, "peak": peak, "too_warm": peak > 800 });
    call_ok(&app, limits(200, 0));
    let runs = [run(2, 3, 900), run(4, 7, 1200), run(7, 9, -100)];
    assert_eq!(page()["series"][0]["excursions"], json!(runs));
    call_ok(&app, limits(200, 20));
    assert_eq!(page()["series"][0]["excursions"], json!(runs[1..]));
    assert_eq!(call_error_code(&app, limits(900, 0)), "temperature.limits");

    let mut full = with_file("temperature-save", &shipment, &log(&vec![-18; 50_000]));
    assert_eq!(app.call(full.clone()).unwrap_err()["code"], "temperature.too-many");
    full["input"]["remove"] = json!([page()["series"][0]["id"]]);
    assert_eq!(app.call(full).err(), None);
    assert_eq!(page()["series"][0]["readings"].as_array().unwrap().len(), 50_000);
}

#[test]
fn temperature_data_reaches_the_consignee() {
    let network = TestNetwork::new(1);
    let [seller, buyer] = ["exporter", "buyer"].map(|role| network.join(role, "DE", role));
    let leg = json!({ "from": { "name": "Ningbo" }, "to": { "name": "Hamburg" }, "mode": "vessel" });
    let plan = json!({ "number": "S1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    let shipment = seller.subject("shipment", "S1");
    let mut save = with_file("temperature-save", &shipment, &log(&[5, 11, 5]));
    save["input"]["limits"] = json!({ "min": null, "max": 800, "tolerance_minutes": 0 });
    seller.call(save);
    seller.wait_until_sent();
    let call = json!({ "call": "temperature", "subject": shipment });
    let page = buyer.wait_until(&call, "the excursion", |page| {
        page["series"][0]["excursions"][0]["peak"] == 1100
    });
    assert!(page["series"][0]["author"].is_object(), "{page}");
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn temperature_is_read_from_published_epcis_examples() {
    let corpus = std::path::PathBuf::from(std::env::var_os("SEALROAD_CORPUS").unwrap());
    for name in [
        "epcis/event-hash/examples/SensorDataExamples.xml",
        "epcis/openepcis/Capture/Documents/ObjectEvent_with_sensorData.json",
    ] {
        let series = fuzzing::parse_temperatures(&std::fs::read(corpus.join(name)).unwrap()).unwrap();
        // 26.0 °C at 2019-04-02T14:05+01:00.
        assert!(series.concat().contains(&(1_554_210_300, 2600)), "{name}: {series:?}");
    }
}

#[test]
fn shipment_map_places_open_shipments_with_their_stops_ahead() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let moving = plan(&app, "MOVING", &["Xi'an", "Dostyk", "Duisburg"]);
    plan(&app, "WAITING", &["Xi'an", "Duisburg"]);
    plan(&app, "NOWHERE", &["Plant 4", "Duisburg"]);
    let delivered = plan(&app, "DONE", &["Xi'an", "Duisburg"]);
    let now = app.workspace().unwrap().clock.now();
    for (shipment, kind, place) in [
        (&moving, "departed", "Xi'an"),
        (&moving, "arrived", "Dostyk"),
        (&moving, "departed", "Dostyk"),
        (&delivered, "departed", "Xi'an"),
        (&delivered, "arrived", "Duisburg"),
        (&delivered, "delivered", "Duisburg"),
    ] {
        let mut body =
            json!({ "shipment": shipment, "place": { "name": place }, "at": { "time": now, "zone": "+08:00" } });
        match kind {
            "delivered" => body["packages"] = json!(8),
            _ => body["mode"] = json!("rail"),
        }
        if kind == "departed" {
            body["seals"] = json!([]);
        }
        sign(&app, json!({ "kind": format!("logistics.{kind}.1"), "body": body }));
    }
    let map = |text: &str| call_ok(&app, json!({ "call": "shipment-map", "text": text }));
    assert_eq!(map("")["total"], 3);
    assert_eq!(map("")["shipments"].as_array().unwrap().len(), 3);
    for (number, at, departed) in [
        ("MOVING", json!("Dostyk"), json!(now)),
        ("WAITING", json!("Xi'an"), Value::Null),
        ("NOWHERE", Value::Null, Value::Null),
    ] {
        let map = map(number);
        let name = |index: &Value| json!(index.as_u64().map(|index| &map["places"][index as usize]["name"]));
        let one = &map["shipments"][0];
        assert_eq!((name(&one["at"]), &one["departed"]), (at, &departed), "{map}");
        let ahead: Vec<Value> = one["ahead"]
            .as_array()
            .unwrap()
            .iter()
            .map(|stop| name(&stop["place"]))
            .collect();
        assert_eq!(ahead, ["Duisburg"], "{map}");
    }
}
