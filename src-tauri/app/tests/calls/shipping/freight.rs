//! Tests a sea forwarder's day: job sheets, finding a consolidation, free time, and the customer's report.

use super::waybills::{cells, make, pages};
use crate::import::files::preview::import_with;
use crate::import::files::run::{import, preview};
use crate::testing::network::Machine;
use crate::testing::{TestFolder, app_with_firm, read_model};
use serde_json::{Value, json};
use workspace::query::plan_fields::PlanFields;

pub(super) fn forwarder() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

/// Imports a sheet that needs no mapping, question or warning.
#[track_caller]
pub(super) fn take(firm: &Machine, sheet: impl AsRef<[u8]>) -> Value {
    let report = import(
        firm.app(),
        &preview(firm.app(), "sheet", sheet.as_ref(), None),
        json!([]),
    )["report"]
        .take();
    let remarks = ["refused", "doubtful", "questions"].map(|list| &report[list][0]);
    assert_eq!(remarks, [&Value::Null; 3], "{report}");
    report
}

/// Like [`take`], for new jobs whose goods get to and from the ports by road. Only that may be asked.
fn take_trucked(firm: &Machine, sheet: impl AsRef<[u8]>) -> Value {
    let by_road = json!({ "answers": { "pre-carriage:all": "road", "on-carriage:all": "road" } });
    let report = import_with(firm.app(), sheet, by_road)["report"].take();
    let remarks = ["refused", "doubtful"].map(|list| &report[list][0]);
    assert_eq!(remarks, [&Value::Null; 2], "{report}");
    let mut questions = report["questions"].as_array().unwrap().iter();
    assert!(questions.all(|question| question["answer"] == "road"), "{report}");
    report
}

pub(super) fn board(firm: &Machine, text: &str, chip: &str, sort: &str) -> Value {
    firm.call(
        json!({ "call": "list", "table": "shipments", "text": text, "chip": chip, "sort": sort,
        "descending": false, "offset": 0, "limit": 10, "trade": true }),
    )
}

pub(super) fn texts(list: &Value, path: &str) -> String {
    let values = list
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|entry| entry.pointer(path)?.as_str());
    Vec::from_iter(values).join(" ")
}

/// The modes and stops of a shipment, its B/L, and some of its sealed fields.
fn signed(firm: &Machine, number: &str, names: &str) -> String {
    let workspace = firm.app().workspace().unwrap();
    let subject = firm.subject("shipment", number);
    let records = workspace.pending().history(&subject.parse().unwrap()).unwrap();
    let fields = PlanFields::read(&workspace, &records).unwrap();
    let plan = json!(
        records
            .iter()
            .rev()
            .find_map(|record| systems::logistics::plan::plan_of(&record.payload))
    );
    let bill = plan["bill_of_lading"].as_str().unwrap_or_default().to_owned();
    let mut parts = vec![texts(&plan["legs"], "/mode"), texts(&plan["legs"], "/to/locode"), bill];
    parts.extend(
        names
            .split_whitespace()
            .map(|name| fields.text(name).unwrap_or_default()),
    );
    parts.join("|")
}

/// The day in Hamburg, some days from now.
pub(super) fn day(firm: &Machine, days: i64) -> String {
    let now = firm.app().workspace().unwrap().clock.now();
    let port = formats::places::parse("Hamburg", false).0;
    (formats::gazetteer::days::day_at(now, &port) + chrono::TimeDelta::days(days)).to_string()
}

pub(super) fn on_home(firm: &Machine, code: &str) -> String {
    let mut entries = firm.call(json!({ "call": "home" }))["now"].take();
    entries.as_array_mut().unwrap().retain(|entry| entry["code"] == code);
    texts(&entries, "/values/container")
}

pub(super) fn export(firm: &Machine) -> Vec<u8> {
    let query = json!({ "table": "shipments", "text": "", "chip": "open", "sort": "number", "descending": false });
    let file = firm.call(json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }));
    base::convert::decode_base64(file["content"].as_str().unwrap(), "file").unwrap()
}

#[test]
fn a_job_sheet_goes_in_whole_and_its_consolidation_is_found() {
    let firm = forwarder();
    let sheet = include_bytes!("../../../../../tests/fixtures/import/values/sea-jobs.xlsx");
    assert_eq!(take_trucked(&firm, sheet)["accepted"], 80);
    for (job, fields, expected) in [
        (
            "05",
            "load seal container_type",
            "vessel|DEHAM|HYSZ2612505|FCL|CS1001, CS1002, CS1003|40HQ",
        ),
        (
            "30",
            "load master_bill booking",
            "vessel|DEHAM|HYSZ2612530|LCL|COSU6388177777|SO880030",
        ),
        ("62", "", "vessel vessel|SGSIN DEHAM|HYSZ2612562"),
        ("69", "free_days", "vessel truck|DEHAM DEDUI|HYSZ2612569|7"),
        ("73", "master_bill", "air|DEFRA|HYSZ2612573|999-44712732"),
    ] {
        assert_eq!(signed(&firm, &format!("SZ26120{job}"), fields), expected);
    }
    for (text, count) in [
        ("cosu 6388-177777", 6),
        ("177777", 6),
        ("99944712732", 1),
        ("S/O 880031", 1),
        ("CSNU 610102-4", 1),
    ] {
        let found = firm.call(json!({ "call": "search", "text": text, "limit": 20 }));
        assert_eq!(found["rows"].as_array().unwrap().len(), count, "{text}");
        assert_eq!(board(&firm, text, "all", "master_bill")["total"], count, "{text}");
    }
    let shipments = texts(&board(&firm, "177777", "all", "number")["rows"], "/subject");
    let action = json!({ "edit": { "freight": { "master_bill": "OOLU2700" } } });
    firm.call(json!({ "call": "bulk-sign", "input": { "shipments": Vec::from_iter(shipments.split(' ')), "action": action } }));
    assert_eq!(board(&firm, "OOLU2700", "all", "number")["total"], 6);
    assert_eq!(take(&firm, sheet)["accepted"], 0);
}

#[test]
fn chinese_and_german_sheets_give_ports_lines_and_cancellations() {
    let firm = forwarder();
    let chinese = |end: &str, status: &str| {
        format!(
            "工作号,发货人,收货人,收货地,装货港,卸货港,交货地,船名航次,主单号,分单号,箱号,封号,品名,件数,体积,免箱期(天),状态\n\
             A1,蓝威,Weber,义乌,宁波,汉堡,{end},EVER ACE 012W,M1,H1,TGHU4810373,,灯,10,1.5,14天,已订舱\n\
             ,,,,,,,,,,TGHU4810748,S2,,20,2,,\n\
             A2,蓝威,Weber,,宁波,汉堡,,EVER ACE 012W,M2,,,,灯,5,,7+7,{status}\n\
             A3,蓝威,Weber,,宁波,汉堡,,EVER ACE 012W,M3,,,,灯,5,,,退关\n"
        )
    };
    take_trucked(&firm, chinese("杜伊斯堡", ""));
    assert_eq!(take(&firm, chinese("", "已取消"))["accepted"], 1);
    assert_eq!(
        signed(&firm, "A1", "seal volume free_days"),
        "truck vessel truck|CNNBO DEHAM DEDUI|H1|-, S2|3.5|14"
    );
    assert_eq!(signed(&firm, "A2", "master_bill detention_days"), "vessel|DEHAM||M2|7");
    assert_eq!(
        texts(&board(&firm, "", "all", "number")["rows"], "/status"),
        "packed cancelled"
    );
    take(
        &firm,
        "Akte;Absender;Empfänger;Abflughafen;Zielflughafen;MAWB;HAWB;Flug\nB1;Lux;Weber;PVG;FRA;020-12345675;H2;LH8401\n",
    );
    assert_eq!(signed(&firm, "B1", "master_bill"), "air|DEFRA|H2|020-12345675");
    assert_eq!(take(&firm, export(&firm))["accepted"], 0);
    let mistyped = chinese("", "已取消").replace("TGHU4810748", "TGHU4810749");
    let seen = preview(firm.app(), "sheet", mistyped.as_bytes(), None);
    assert_eq!(seen["report"]["accepted"], 0, "a refused row removes no container");
    let unclear = "Job No,Shipper,Consignee,POL,POD,Mode,Free days,Status\n\
        C1,Lux,Weber,Ningbo,Hamburg,Sea-Air,,\nC2,Lux,Weber,Ningbo,Hamburg,FCL,5 working days,\nC3,Lux,Weber,Ningbo,Hamburg,FCL,,Sailed\n";
    let report = preview(firm.app(), "sheet", unclear.as_bytes(), None)["report"].take();
    assert_eq!(
        [texts(&report["refused"], "/id"), texts(&report["doubtful"], "/id")],
        ["C1 C2", "C3"]
    );
    assert_eq!(report["questions"].as_array().unwrap().len(), 3);
}

#[test]
fn free_time_is_on_home_and_the_board_as_days_pass() {
    let mut firm = forwarder();
    let [old, early, out, late, now] = [-300, -12, -4, -2, -1].map(|days| day(&firm, days));
    let sheet = |returned: &str| {
        let rows = [
            format!("J1,FCL,TGHU4810373,{late},,,"),
            format!("J2,FCL,TGHU4810748,{early},,,"),
            format!("J3,FCL,TGHU4811111,{early},{out},{late},{returned}"),
            format!("J4,LCL,CSNU7022146,{early},,,"),
            format!("J5,FCL,TGHU4811488,{old},,,"),
        ];
        "Job No,Mode,Container,Discharged,Gate out,Delivered,Empty returned,Shipper,Consignee,POL,POD,Goods,Pkgs,\
         Free days,Demurrage (EUR/day)\n"
            .to_owned()
            + &rows
                .map(|row| row + ",Lux,Weber,Yantian,Hamburg,Lamps,5,7+7,80\n")
                .concat()
    };
    take(&firm, sheet(""));
    let alerts =
        |firm: &Machine| ["last-free-day", "demurrage", "empty-to-return", "detention"].map(|code| on_home(firm, code));
    assert_eq!(alerts(&firm), ["TGHU4810373", "TGHU4810748", "TGHU4811111", ""]);
    let times = firm.call(json!({ "call": "free-time", "shipment": firm.subject("shipment", "J3") }));
    assert_eq!(
        times[0]["demurrage"]["cost"],
        json!({ "amount": 16_000, "currency": "EUR" })
    );
    assert_eq!(take(&firm, sheet(""))["accepted"], 0);
    firm.start_on_day(6);
    assert_eq!(alerts(&firm), ["", "TGHU4810748 TGHU4810373", "", "TGHU4811111"]);
    assert_eq!(
        texts(&board(&firm, "", "demurrage", "last_free_day")["rows"], "/number"),
        "J2 J1"
    );
    assert_eq!(take(&firm, sheet(&now))["accepted"], 1);
    assert_eq!(on_home(&firm, "detention"), "");
    read_model::assert_equals_rebuilt(firm.app());
}

#[test]
fn report_board_and_export_agree_on_a_rolled_container() {
    let firm = forwarder();
    let [sailed, eta, later] = [-3, 30, 37].map(|days| day(&firm, days));
    let rest = format!("Lux,Yantian,Hamburg,JADE MERIDIAN 047W,{sailed},{eta},Lamps,9");
    let jobs = format!(
        "Job No,Mode,Container,Consignee,HBL,Shipper,POL,POD,Vessel,ETD,ETA,Goods,Pkgs\n\
         J1,FCL,CSNU6101003 / CSNU6101019,Weber,H-1,{rest}\nJ2,LCL,CSNU7022146,Weber,H-2,{rest}\nJ3,LCL,CSNU7022146,Becker,H-3,{rest}\n"
    );
    take(&firm, &jobs);
    take(
        &firm,
        format!(
            "Container,Status,Location,Date,Vessel\nCSNU6101003,Departed,Yantian,{sailed},JADE MERIDIAN 047W\n\
         CSNU6101019,Rolled,Yantian,{sailed},JADE HORIZON 112W\nCSNU6101019,ETA,Hamburg,{later},JADE HORIZON 112W\n\
         CSNU7022146,Departed,Yantian,{sailed},AMBER CREST 019W\nCSNU7022146,ETA,Hamburg,{later},\n"
        ),
    );
    assert_eq!(
        take(&firm, &jobs)["accepted"],
        0,
        "the old vessel and ETA stay replaced"
    );
    assert_eq!(on_home(&firm, "rolled"), "CSNU6101019");
    let lines = board(&firm, "jade horizon", "rolled", "number")["trade"][0]["freight"]["lines"].take();
    assert_eq!(texts(&lines, "/status"), "rolled in-transit");
    assert_eq!(texts(&lines, "/conveyance"), "JADE HORIZON 112W JADE MERIDIAN 047W");
    assert_eq!(
        [0, 1].map(|line| &lines[line]["eta"]["time"].as_str().unwrap()[..10]),
        [&later, &eta]
    );
    let report = |format: &str| {
        make(
            &firm,
            json!({ "call": "status-report", "customer": "Weber", "language": "en", "format": format }),
        )
    };
    let [html, csv] = [report("html"), export(&firm)].map(|file| String::from_utf8(file).unwrap());
    let workbook = cells(report("xlsx"));
    let pdf = pages(&report("pdf")).concat();
    for expected in [
        ["CSNU6101019", "Rolled", "HORIZON", &later],
        ["CSNU6101003", "In transit", "MERIDIAN", &eta],
        ["CSNU7022146", "In transit", "AMBER", &later],
    ] {
        for (text, start) in [(&html, "<article>"), (&csv, "\n"), (&workbook, "J1"), (&pdf, "J1")] {
            let is_shown = |entry: &str| expected.iter().all(|part| entry.contains(part));
            assert!(text.split(start).any(is_shown), "{expected:?} in {text}");
        }
    }
    assert_eq!(html.matches("<dd>part of 9</dd>").count(), 2, "{html}");
    for text in [html, workbook, pdf] {
        assert!(
            ["J3", "H-3", "Becker"].iter().all(|foreign| !text.contains(foreign)),
            "{text}"
        );
    }
}

#[test]
fn home_board_cards_and_report_agree_on_what_is_late() {
    let firm = forwarder();
    let [sailed, eta, free, back] = [-40, -12, -6, -3].map(|days| day(&firm, days));
    let rows = [
        format!("J1,PO71,Qinling,MOON 1W,TGHU4810373,200,{eta},"),
        format!("J1,PO71,Qinling,MOON 1W,TGHU4810748,400,{eta},{back}"),
        format!("J2,PO72,Qinling,MOON 1W,TGHU4811111,5,{eta},{back}"),
        "J3,PO73,Qinling,STAR 2W,TGHU4811488,6,,".to_owned(),
        "J4,PO74,Other,SUN 3W,CSNU7022146,7,,".to_owned(),
    ];
    let rest = format!(",FCL,Lux,Weber,Yantian,Hamburg,Duisburg,Lamps,7,{sailed},{eta}\n");
    let sheet = "Job No,PO No,Customer,Vessel,Container,Pkgs,Discharged,Empty returned,Mode,Shipper,Consignee,POL,POD,\
        Destination,Goods,Free days,ETD,Delivery date\n"
        .to_owned()
        + &rows.map(|row| row + &rest).concat();
    take_trucked(&firm, &sheet);
    assert_eq!(take(&firm, &sheet)["accepted"], 0);
    let mut watched = firm.call(json!({ "call": "home" }))["watch"].take();
    watched.as_array_mut().unwrap().retain(|entry| entry["code"] == "late");
    let numbers = texts(&watched, "/row/number");
    assert!(numbers.contains("J1") && numbers.contains("J2"), "{watched}");
    let late = board(&firm, "qinling", "late", "number");
    assert_eq!(texts(&late["rows"], "/number"), "J1 J2 J3");
    assert_eq!(late["chips"]["late"], 3);
    assert_eq!(texts(&late["trade"], "/freight/customer"), "Qinling Qinling Qinling");
    let query = json!({ "table": "shipments", "text": "PO72", "chip": "all", "sort": "number", "descending": false });
    let cards = firm.call(json!({ "call": "train-page", "offset": 0, "limit": 8, "query": query }));
    assert_eq!(texts(&cards["trains"], "/run/conveyance"), "MOON 1W");
    assert_eq!(json!([cards["total"], cards["trains"][0]["late"]]), json!([1, 2]));
    let report = json!({ "call": "status-report", "customer": "Qinling", "language": "en", "format": "html" });
    let html = String::from_utf8(make(&firm, report)).unwrap();
    for (container, expected, is_late) in [
        ("TGHU4810373", ["PO71", "<dd>200<", free.as_str()], true),
        ("TGHU4810748", ["PO71", "<dd>400<", "<b>Discharged"], true),
        ("TGHU4811488", ["PO73", "<dd>6<", "<b>Packed"], true),
    ] {
        let card = html.split("<article>").find(|card| card.contains(container)).unwrap();
        assert!(expected.iter().all(|part| card.contains(part)), "{card}");
        assert_eq!(card.contains(">Late<"), is_late, "{card}");
    }
}

#[test]
fn headers_of_job_sheets_keep_their_meaning() {
    let cases = [
        (
            "Job No|Origin|POL|POD|Destination|B/L No.|H B/L",
            "number from loading discharge to master_bill bill_of_lading",
        ),
        (
            "Akte|Ladehafen|Löschhafen|Endziel|MB/L-Nr.|HB/L-Nr.",
            "number from discharge to master_bill bill_of_lading",
        ),
        (
            "起运港|卸货港|目的港|免堆期|免箱期|ETD|ATD|ETA|ATA",
            "from discharge to free_days detention_days departs departed eta arrived",
        ),
        (
            "Job No|HBL|Line|CNTR#|Size",
            "number bill_of_lading carrier container container_type",
        ),
        (
            "主单号|船司|箱号|尺寸",
            "bill_of_lading carrier container container_type",
        ),
        ("Line|Job No|HBL|Size", "- number bill_of_lading -"),
        ("Departure|Arrival|Delivery date|ETA Final", "departs eta due final_eta"),
        (
            "Demurrage (USD)|Detention|Days of demurrage|Free until|Empty back by|Cut-off",
            "- - - - - -",
        ),
    ];
    let guessed = cases.map(|(headers, _)| {
        let headers = Vec::from_iter(headers.split('|').map(str::to_owned));
        let columns = formats::fields::SheetKind::Shipments.guess_mapping(&headers).columns;
        Vec::from_iter(
            headers
                .iter()
                .map(|header| columns.get(header).map_or("-", String::as_str)),
        )
        .join(" ")
    });
    assert_eq!(guessed, cases.map(|(_, fields)| fields));
}

#[test]
fn a_part_of_a_master_waybill_delivers_none_of_its_jobs() {
    let firm = forwarder();
    let job = "Lux,Weber,Air,PVG,FRA,020-12345675,Gears";
    take(
        &firm,
        format!("Job No,Shipper,Consignee,Mode,From,To,MAWB,Goods,Pcs,HAWB\nA,{job},4,H1\nB,{job},2,H2\n"),
    );
    let sheet = format!(
        "MAWB,Status,Location,Date,Pieces\n02012345675,Delivered,FRA,{},4\n",
        day(&firm, -1)
    );
    let seen = preview(firm.app(), "sheet", sheet.as_bytes(), Some("events"));
    assert!(seen.to_string().contains("status.part-delivery"), "{}", seen["report"]);
}

#[test]
fn a_line_that_leaves_out_a_summed_figure_is_pointed_out() {
    let firm = forwarder();
    let job = "FCL,Lux,Weber,Yantian,Hamburg,Lamps";
    let sheet = format!(
        "Job No,Container,Mode,Shipper,Consignee,POL,POD,Goods,Pkgs,CBM\n\
         A,TGHU4810373,{job},10,1.5\nA,TGHU4810748,{job},20,\n"
    );
    let seen = preview(firm.app(), "sheet", sheet.as_bytes(), None);
    assert_eq!(texts(&seen["report"]["doubtful"], "/code"), "import.shipment-line-gap");
}
