//! Tests temperature series, limits and excursions, and the map of open shipments.

use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, sign, test_profile};
use app::App;
use app::fuzzing;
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
        let mut report = json!({ "zone": zone, "zone_assumed": text == chinese, "skipped": skipped });
        if skipped > 0 {
            report["skipped_lines"] = json!(["2 2025-03-04 20:00:00 -- 61 8"]);
        }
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

#[test]
fn a_zone_or_unit_that_a_file_lacks_is_asked_before_saving() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let shipment = plan(&app, "S1", &["Xi'an", "Duisburg"]);
    let mut save = with_file("temperature-save", &shipment, "Time,Temperature\n2025-03-04 01:00,41\n");
    for (field, answer) in [("zone", "+01:00"), ("unit", "fahrenheit")] {
        assert_eq!(app.call(save.clone()).unwrap_err()["field"], field);
        save["input"]["file"][field] = json!(answer);
    }
    call_ok(&app, save);
    let page = call_ok(&app, json!({ "call": "temperature", "subject": shipment }));
    assert_eq!(page["series"][0]["readings"], json!([[START, 500]]));
}

fn log(values: &[i32]) -> String {
    let line = |(n, value): (i64, &i32)| {
        let time = chrono::DateTime::from_timestamp(START + n * 600, 0).unwrap();
        format!("{},{value}\n", time.to_rfc3339())
    };
    format!(
        "Time,Temperature (°C)\n{}",
        (0..).zip(values).map(line).collect::<String>()
    )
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

macro_rules! case {
    ($name:literal) => {
        include_str!(concat!("../../../../../tests/fixtures/import/files/t-", $name))
    };
}

/// Files, in which `@` is 2026-12-14, with their series as `summary` writes them.
const LOGS: &[(&str, &str)] = &[
    (case!("star-f.csv"), "0h 5 6"),
    (case!("unit-column.csv"), "0h 5 6"),
    (case!("value-column.csv"), "0h 5 6"),
    (
        case!("two-loggers.csv"),
        "Door 0h 12 12 12 12 12 12 !0-5; Front 0h 4 4 4 4 4 4",
    ),
    (case!("off-scale.csv"), "0h 5 70 12.5 5 !1-3 ?1"),
    (case!("epcis-period.json"), "8h 19 24 !8-16"),
    ("Date,Time,Value,Unit\nDec 14 2026,8:00,41,F", "0h 5"),
    (
        "#,\"Date Time, GMT+08:00\",\"Temp, °F (LGR S/N: 2041, SEN S/N: 2041)\",End Of File\n1,@ 08:00,41,\n2,@ 08:01,,Logged",
        "0h 5",
    ),
    (
        "设备编号,记录时间,温度(℃)\n1,@ 08:00,9\n2,@ 08:00,4\n1,@ 09:00,9",
        "1 0h 9 9 !0-1; 2 0h 4",
    ),
    ("Time,TempF\n@ 08:00,41", "0h 5"),
    ("Time,Temp (oF)\n@ 08:00,41", "0h 5"),
    ("Time,temp_deg_f\n@ 08:00,41", "0h 5"),
    ("Time,Probe F (°C)\n@ 08:00,5", "0h 5"),
    ("时间,温度（华氏度）\n@ 08:00,41", "0h 5"),
    ("Zeitstempel;Temperatur in K\n@ 08:00;278,15", "0h 5"),
    ("Time,Temp (0.1 °C)\n@ 08:00,50", "0h 5"),
    ("Time,Temp\n@ 08:00,41 degF\n@ 09:00,42.8", "0h 5 6"),
    ("Time,Temp\n,F\n@ 08:00,41", "0h 5"),
    ("Einheit;F\nMessbereich;70 °C\nZeit;Messwert\n@ 08:00;41", "0h 5"),
    ("Date/Time,Unit,Value\n@ 08:00,C,5,5", "0h 5.5"),
    ("时间,数值,单位\n@ 08:00,5,℃\n@ 08:00,60,%RH\n@ 09:00,6,℃", "0h 5 6"),
    ("Unit,°C\nTime,CH1,CH2\n@ 08:00,5,6", "CH1 0h 5; CH2 0h 6"),
    ("Time,Temp,Temp\n@ 08:00,5,6", "Temp 2 0h 5; Temp 3 0h 6"),
    (
        "Ort;Zeit;°C\nTür;@ 08:00;9\nTür;@ 09:00;9\nBug;@ 08:05;4\nBug;@ 09:05;4",
        "Bug 0h 4 4; Tür 0h 9 9 !0-1",
    ),
    (
        "Place,Time,°C\nA,@ 08:00,9\nA,@ 09:00,9\nB,@ 10:00,9\nB,@ 11:00,9",
        "0h 9 9 9 9 !0-3",
    ),
    ("Serial No.,Time,°C\n1,@ 08:00,9\n2,@ 09:00,9", "0h 9 9 !0-1"),
    (
        "Time,Celsius(°C),Serial Number\n@ 08:00,9,010023456\n@ 09:00,9",
        "0h 9 9 !0-1",
    ),
    (
        "Logger,A\nTime,°C\n@ 08:00,5\nLogger,B\nTime,°F\n@ 08:00,42.8",
        "Logger A 0h 5; Logger B 0h 6",
    ),
    ("Time,°C\n@ 08:00,9\nTime,°C\n@ 09:00,9\nMax,9", "0h 9 9 !0-1"),
    ("Start time,Max temp\n@ 07:00,6\nTime,°C\n@ 08:00,5", "0h 5"),
    (
        "Time,°C\n@ 08:00,5\n@ 09:00,HI\n@ 10:00,999.9\n@ 11:00,5 xyz\nnoon,20",
        "0h 5 ?4",
    ),
    (
        "时间,温度℃\n@ 08:00,＜-40\n@ 09:00,1.5↓\n@ 10:00,1(报警)",
        "0h -40 1.5 1 !0-2 ?1",
    ),
    (
        "Time,°C,Status\n@ 08:00,5,No error\n@ 09:00,5,Sensor error",
        "0h 5 5 ?1",
    ),
    ("Time,Time zone,°C\n@ 08:00,UTC+1,5", "7h 5"),
    ("Zeit (MEZ);°C\n@ 08:00;5", "7h 5"),
    ("Time zone,Europe/Berlin\nTime,°C\n@ 08:00,5", "7h 5"),
    ("Local time,Time (UTC),°C\n@ 08:00,@ 00:00,5", "0h 5"),
];

/// Name, first hour in UTC, degrees, `!` and the hours of each excursion, `?` and the number of unclear values.
fn summary(series: &Value) -> String {
    let hour = |time: &Value| time.as_i64().unwrap() % 86_400 / 3600;
    let name = series["name"].as_str().unwrap().replace("log.csv", "");
    let mut words = vec![name, format!("{}h", hour(&series["readings"][0][0]))];
    let list = |name: &str| series[name].as_array().unwrap().iter();
    words.extend(list("readings").map(|reading| (reading[1].as_f64().unwrap() / 100.0).to_string()));
    words.extend(list("excursions").map(|run| format!("!{}-{}", hour(&run["from"]), hour(&run["to"]))));
    words.extend(series.get("unclear").map(|count| format!("?{count}")));
    words.join(" ").trim().to_owned()
}

#[test]
fn temperature_logs_are_understood_or_say_what_is_unclear() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let shipment = plan(&app, "S1", &["Xi'an", "Duisburg"]);
    let call = |name: &str, text: &str| {
        let mut call = with_file(name, &shipment, &text.replace('@', "2026-12-14"));
        call["input"]["limits"] = json!({ "min": 200, "max": 800, "tolerance_minutes": 30 });
        call
    };
    let read = |call: Value| match app.call(call) {
        Ok(page) => Vec::from_iter(page["series"].as_array().unwrap().iter().map(summary)).join("; "),
        Err(error) => error["code"].as_str().unwrap().to_owned(),
    };
    let preview = |text: &str| call("temperature-preview", text);
    let found = LOGS
        .iter()
        .map(|(text, expected)| (text, expected, read(preview(text))));
    let wrong = Vec::from_iter(found.filter(|(_, expected, found)| **expected != found.as_str()));
    assert!(wrong.is_empty(), "{wrong:#?}");

    for text in [
        "Time,Temp (°X)\n@ 08:00,41",
        "Time,Temp (°C/°F)\n@ 08:00,41",
        "Time,Temp,Unit\n@ 08:00,41,Fht",
    ] {
        let mut asked = preview(text);
        assert_eq!(read(asked.clone()), "temperature.unit", "{text}");
        asked["input"]["file"]["unit"] = json!("fahrenheit");
        assert_eq!(read(asked), "0h 5", "{text}");
    }
    let report = call_ok(&app, preview("Time,Temp (zorks),Core\n@ 08:00,5,9.5"))["file"].take();
    assert_eq!(
        json!([report["unit"], report["unread_columns"]]),
        json!(["celsius", ["Core"]])
    );

    call_ok(
        &app,
        call("temperature-save", &case!("epcis-period.json").replace(":19,", ":5,")),
    );
    let mut off_scale = call("temperature-save", case!("off-scale.csv"));
    off_scale["input"]["file"]["zone"] = json!("+08:00");
    call_ok(&app, off_scale);
    assert_eq!(
        read(json!({ "call": "temperature", "subject": shipment })),
        "8h 5 24 ?1; 0h 5 70 12.5 5 !1-3 ?1"
    );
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
