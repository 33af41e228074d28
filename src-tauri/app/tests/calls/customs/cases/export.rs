//! Tests the export declaration to China's customs, as a lamp factory makes it for customers without a key.

use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_sample, call_ok, party_with_role};
use app::App;
use base::convert::decode_base64;
use calamine::{Data, Reader, Xlsx};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

const CREDIT_CODE: &str = "91110000600037341L";

struct Factory {
    app: App,
    party: String,
    _folder: TestFolder,
}

impl Factory {
    /// A firm on its own whose profile has no register number.
    fn alone(products: usize) -> Self {
        let folder = TestFolder::new();
        let app = folder.open();
        let profile = json!({ "name": { "zh": "宁波明辉灯具有限公司", "en": "Minghui Lighting" }, "country": "CN",
            "identifiers": [], "roles": ["exporter"] });
        let set_up = json!({ "call": "set-up", "profile": profile, "passphrase": "correct horse" });
        let party = call_ok(&app, set_up)["party"].as_str().unwrap().to_owned();
        Self::with_products(app, party, folder, products)
    }

    fn with_products(app: App, party: String, folder: TestFolder, products: usize) -> Self {
        let firm = Self {
            app,
            party,
            _folder: folder,
        };
        let product = |n: usize| {
            let body = json!({ "number": format!("MH-{n}"), "name": { "zh": "LED台灯", "en": "LED desk lamp" },
                "unit": "H87", "net_grams": 1_200, "hs": "940521" });
            json!({ "kind": "supply-chain.product-defined.1", "body": body })
        };
        let profile =
            json!({ "name": { "en": "Rhein Licht GmbH" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
        let mut payloads: Vec<Value> = (0..products).map(product).collect();
        payloads.push(json!({ "kind": "parties.partner-named.1", "body": { "number": "K1", "profile": profile } }));
        firm.sign(&firm.call(json!({ "call": "review", "payloads": payloads })));
        firm
    }

    fn call(&self, request: Value) -> Value {
        call_ok(&self.app, request)
    }

    fn subject(&self, kind: &str, number: &str) -> String {
        format!("{kind}:{}:{number}", self.party)
    }

    fn product(&self, n: usize) -> String {
        self.subject("product", &format!("MH-{n}"))
    }

    #[track_caller]
    fn sign(&self, review: &Value) {
        assert_eq!(review["problems"], json!([]));
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    /// Sells `count` of each of the first products, at USD 10.25, 11.25, … `more` changes the order.
    fn sell(&self, number: &str, (products, count): (usize, i64), incoterm: &str, more: &Value) {
        let line = |n: usize| json!({ "product": { "known": self.product(n) }, "quantity": pieces(count), "price": 102_500 + 10_000 * n });
        let by = self.app.workspace().unwrap().clock.now().plus_millis(60 * DAY_MILLIS);
        let mut input = json!({ "purpose": "sale", "number": number, "party": { "partner": self.subject("partner", "K1") },
            "currency": "USD", "lines": (0..products).map(line).collect::<Vec<_>>(),
            "delivery": { "incoterm": incoterm, "place": place("Hamburg", "DEHAM"), "by": by } });
        input.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        self.sign(&self.call(json!({ "call": "order-review", "input": input })));
    }

    /// Ships an order in cartons of 1.35 kg gross for each lamp. `more` changes the packing.
    fn ship(&self, order: &str, (products, cartons, each): (usize, u32, u32), more: &Value) -> String {
        let row = |n: usize| json!({ "product": self.product(n), "cartons": cartons, "per_carton": each.to_string(), "gross_grams": 1_350 * each });
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
        let mut input = json!({ "subject": self.subject("order", order), "number": format!("S-{order}"), "legs": [leg],
            "containers": [], "origin": "CN", "shortfall": { "rest": "new-lot" },
            "rows": (0..products).map(row).collect::<Vec<_>>() });
        input.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        self.sign(&self.call(json!({ "call": "packing-review", "input": input }))["review"]);
        self.subject("shipment", &format!("S-{order}"))
    }

    /// Twelve lines for USD 18,900 CIF, in 120 cartons on 6 pallets of 20 kg.
    fn container(&self) -> String {
        self.sell("SO-1", (12, 100), "CIF", &json!({}));
        let more = json!({ "pallets": { "count": 6, "tare_grams": 20_000 }, "marks": "RHEIN\nHAMBURG",
            "containers": [{ "number": "CSQU3054383" }], "conveyance": "EVER ACE/031W", "bill_of_lading": "EGLV1436" });
        self.ship("SO-1", (12, 10, 10), &more)
    }

    /// The input of a first declaration. The first two products are the same to customs, and only the first has units.
    fn first_input(&self, products: usize) -> Value {
        let mut input = json!({ "costs": { "freight": "1500.50", "insurance": "20.79" }, "boxes": { "credit-code": CREDIT_CODE,
            "exit-office": "北仑海关(3104)", "source-region": "宁波其他", "brand-type": "1", "preference": "0" } });
        for n in 0..products {
            let elements = format!("室内照明｜铝 | 型号{}", n.max(1));
            input["goods"][self.product(n)] = json!({ "code": "9405.2100.00", "elements": elements });
        }
        input["goods"][self.product(0)]["first-unit"] = json!("台/kg");
        input
    }

    fn draft(&self, shipment: &str, input: &Value) -> Value {
        self.call(json!({ "call": "declaration-draft", "shipment": shipment, "input": input }))
    }

    /// Signs the declaration, whose review warns of no contradiction, and returns the filing.
    #[track_caller]
    fn declare(&self, shipment: &str, input: &Value) -> Value {
        let reply = self.call(json!({ "call": "declaration-review", "shipment": shipment, "input": input }));
        let effects = reply["review"]["records"][0]["consequences"].to_string();
        assert!(
            !effects.contains("contradicted"),
            "{}",
            self.draft(shipment, input)["findings"]
        );
        self.sign(&reply["review"]);
        reply["filing"].clone()
    }

    fn file(&self, subject: &Value, input: &Value, format: &str) -> Vec<u8> {
        let file =
            self.call(json!({ "call": "declaration-file", "subject": subject, "input": input, "format": format }));
        decode_base64(file["content"].as_str().unwrap(), "content").unwrap()
    }

    /// The rows of the broker's sheet, without their blank cells.
    fn sheet(&self, subject: &Value, input: &Value) -> Vec<Vec<Data>> {
        let mut book = Xlsx::new(std::io::Cursor::new(self.file(subject, input, "xlsx"))).unwrap();
        let range = book.worksheet_range_at(0).unwrap().unwrap();
        let filled = |row: &[Data]| {
            row.iter()
                .filter(|cell| !cell.to_string().trim().is_empty())
                .cloned()
                .collect()
        };
        range.rows().map(filled).collect()
    }
}

/// The codes or fields of a list of errors.
fn members<'a>(errors: &'a Value, name: &str) -> Vec<&'a str> {
    let errors = errors.as_array().unwrap().iter();
    errors.map(|error| error[name].as_str().unwrap_or_default()).collect()
}

#[track_caller]
fn assert_boxes(draft: &Value, expected: &Value) {
    for (name, text) in expected.as_object().unwrap() {
        assert_eq!(
            draft["form"]["boxes"][name], *text,
            "{name} of {}",
            draft["form"]["boxes"]
        );
    }
}

#[test]
fn general_trade_agrees_with_order_and_packing_and_is_typed_once() {
    let firm = Factory::alone(12);
    let shipment = firm.container();
    let blank = firm.draft(&shipment, &Value::Null);
    let fields = members(&blank["problems"], "field");
    assert_eq!(blank["regime"], "cn0110");
    assert_eq!(
        fields[..3],
        ["boxes.credit-code", "boxes.exit-office", "boxes.source-region"]
    );
    assert_eq!(fields.len(), 3 + 12 * 3 + 2, "{fields:?}");
    assert!(format!("{:?}", firm.sheet(&json!(shipment), &Value::Null)).contains("尚有栏目未填"));

    let input = firm.first_input(12);
    let draft = firm.draft(&shipment, &input);
    assert_eq!(
        [&draft["problems"], &draft["warnings"], &draft["findings"]],
        [&json!([]); 3]
    );
    let boxes = json!({ "shipper": "宁波明辉灯具有限公司", "producer-code": CREDIT_CODE, "consignee": "Rhein Licht GmbH",
        "transport": "水路运输(2)", "conveyance": "EVER ACE/031W", "bill": "EGLV1436", "mode": "一般贸易(0110)",
        "contract": "SO-1", "trade-country": "德国", "destination": "德国", "port": "汉堡", "packages": "6", "gross": "1740",
        "net": "1440", "terms": "CIF(1)", "freight": "USD/1500.5/3", "insurance": "USD/20.79/3", "other-costs": null,
        "containers": "CSQU3054383", "marks": "RHEIN HAMBURG；共120箱，6个托盘" });
    assert_boxes(&draft, &boxes);
    let form = &draft["form"];
    assert_eq!([&form["total"], &form["fob"]], ["18900", "17378.71"]);
    assert_eq!(form["items"].as_array().unwrap().len(), 11);
    let merged = json!({ "articles": ["MH-0", "MH-1"], "code": "9405210000", "name": "LED台灯", "elements": "1|0|室内照明|铝|型号1",
        "statutory": [{ "quantity": "200", "unit": "台" }, { "quantity": "240", "unit": "千克" }],
        "sold": { "quantity": "200", "unit": "台" }, "price": "10.75", "total": "2150", "net": "240", "origin": "中国" });
    assert_eq!(form["items"][0], merged);

    let unsigned = firm.sheet(&json!(shipment), &input);
    let item = unsigned
        .iter()
        .find(|row| row.first() == Some(&Data::Float(1.0)))
        .unwrap();
    assert_eq!(item[1], Data::String("9405210000".to_owned()));
    assert_eq!(
        [&item[4], &item[10], &item[11]],
        [200.0, 10.75, 2150.0].map(Data::Float).each_ref()
    );
    let filing = firm.declare(&shipment, &input);
    assert_eq!(firm.sheet(&filing, &Value::Null), unsigned);
    assert!(firm.file(&filing, &Value::Null, "pdf").starts_with(b"%PDF"));
    let case = &firm.call(json!({ "call": "customs-check", "filing": filing }))[0];
    assert_eq!(
        (&case["findings"], case["agreed"].as_array().unwrap().len()),
        (&json!([]), 6)
    );

    // Declaring again amends, and keeps the costs.
    assert_eq!(
        members(&firm.draft(&shipment, &Value::Null)["problems"], "field"),
        ["reason"]
    );
    let amendment = json!({ "reason": "Counted in cartons", "boxes": { "packages": "120" } });
    assert_eq!(firm.declare(&shipment, &amendment), filing);
    assert!(format!("{:?}", firm.sheet(&filing, &Value::Null)).contains("件数\\n120"));

    // The next shipment needs no input, although it has no bill of lading yet.
    firm.sell("SO-2", (3, 10), "FOB", &json!({}));
    let next = firm.ship("SO-2", (3, 1, 10), &json!({}));
    let draft = firm.draft(&next, &json!({ "boxes": { "preference": "2" } }));
    assert_boxes(
        &draft,
        &json!({ "exit-office": "北仑海关(3104)", "bill": null, "freight": null, "packages": "3" }),
    );
    assert_eq!(draft["form"]["items"][1]["elements"], "1|2|室内照明|铝|型号2");
    firm.declare(&next, &Value::Null);
}

#[test]
fn total_less_freight_and_insurance_plus_other_costs_is_the_fob_value() {
    let firm = Factory::alone(3);
    // The goods cost 337.50.
    for (incoterm, invoiced, costs, expected) in [
        (
            "EXW",
            0,
            json!({ "pre-carriage": "30", "loading": "5" }),
            json!(["EXW(7)", "337.5", null, "USD/35/3", "372.5"]),
        ),
        (
            "FOB",
            10_000,
            json!({}),
            json!(["FOB(3)", "337.5", null, null, "337.5"]),
        ),
        (
            "CFR",
            10_000,
            json!({}),
            json!(["C&F(2)", "437.5", "USD/100/3", null, "337.5"]),
        ),
        (
            "DDP",
            0,
            json!({ "freight": "40", "insurance": "0", "duties": "7.5" }),
            json!(["CIF(1)", "337.5", "USD/40/3", "USD/-7.5/3", "290"]),
        ),
    ] {
        firm.sell(incoterm, (3, 10), incoterm, &json!({ "freight": invoiced }));
        let draft = firm.draft(&firm.ship(incoterm, (3, 1, 10), &json!({})), &json!({ "costs": costs }));
        let form = &draft["form"];
        let boxes = &draft["form"]["boxes"];
        let found = json!([
            boxes["terms"],
            form["total"],
            boxes["freight"],
            boxes["other-costs"],
            form["fob"]
        ]);
        assert_eq!(found, expected);
    }
}

#[test]
fn bad_input_is_refused_at_its_field_and_more_than_fifty_items_at_once() {
    let firm = Factory::alone(52);
    firm.sell("SO-1", (52, 10), "CIF", &json!({}));
    let shipment = firm.ship("SO-1", (52, 1, 10), &json!({}));
    let mut input = firm.first_input(52);
    let review = json!({ "call": "declaration-review", "shipment": shipment, "input": input });
    let refusal = firm.app.call(review).unwrap_err();
    assert_eq!(refusal["code"], "declaration.too-many-items");
    assert_eq!(refusal["values"], json!({ "found": "51", "most": "50" }));
    assert!(format!("{:?}", firm.sheet(&json!(shipment), &input)).contains("需拆单申报"));
    input["goods"][firm.product(2)]["elements"] = json!("1|0|室内照明|铝|型号1");
    assert_eq!(firm.draft(&shipment, &input)["problems"], json!([]));

    let mut bad = input.clone();
    bad["boxes"]["credit-code"] = json!("91110000600037341M");
    bad["costs"]["freight"] = json!("1,500");
    bad["goods"][firm.product(1)] = json!({ "code": "940521", "first-unit": "盏" });
    bad["goods"][firm.product(2)]["first-unit"] = json!("平方米");
    bad["goods"][firm.product(3)]["code"] = json!("9405290000");
    bad["goods"][firm.product(4)]["name"] = json!("Desk lamp");
    let draft = firm.draft(&shipment, &bad);
    let fields = [
        "boxes.credit-code",
        "costs.freight",
        "goods.1.code",
        "goods.1.first-unit",
        "goods.2.first-factor",
    ];
    // These goods no longer merge either.
    assert_eq!(draft["problems"][0]["code"], "declaration.too-many-items");
    assert_eq!(members(&draft["problems"], "field")[1..], fields);
    assert_eq!(
        members(&draft["warnings"], "code"),
        ["declaration.other-code", "declaration.not-chinese"]
    );
    assert!(draft["columns"].as_array().unwrap().contains(&json!("first-factor")));
    firm.declare(&shipment, &input);
}

/// The height of a workbook's tallest row, in points.
fn tallest_row(file: &[u8]) -> f64 {
    let mut book = zip::ZipArchive::new(std::io::Cursor::new(file)).unwrap();
    let xml = std::io::read_to_string(book.by_name("xl/worksheets/sheet1.xml").unwrap()).unwrap();
    let height = |rest: &str| rest.split('"').next().unwrap().parse::<f64>().unwrap();
    xml.split(" ht=\"").skip(1).map(height).reduce(f64::max).unwrap()
}

/// The files are kept in the folder that `SEALROAD_DOCUMENTS` names, if it is set.
#[test]
fn form_holds_one_twelve_and_fifty_items_with_long_names() {
    let firm = Factory::alone(50);
    let name = "可调光调色温铝合金折叠式LED护眼台灯（带无线充电底座、USB接口及欧规电源适配器）";
    let uses = "室内照明用，适用于办公室、酒店客房及家庭书房|铝合金灯体、聚碳酸酯灯罩|MINGHUI LIGHTING PROFESSIONAL牌";
    for items in [1, 12, 50] {
        let order = format!("SO-{items}");
        firm.sell(&order, (items, 12_000), "CIF", &json!({}));
        let more = json!({ "marks": "RHEIN LICHT GMBH\nHAMBURG\nC/NO. 1-UP\nMADE IN CHINA", "bill_of_lading": format!("COSU63123456{items}"),
            "containers": [{ "number": "CSQU3054383" }], "conveyance": "COSCO SHIPPING UNIVERSE/031W" });
        let shipment = json!(firm.ship(&order, (items, 100, 120), &more));
        let mut input = firm.first_input(items);
        input["boxes"]["producer"] = json!("宁波市北仑区明辉智能照明电器制造与进出口贸易股份有限公司第二分公司");
        input["boxes"]["agent"] = json!("宁波保税区远洋国际货运代理与报关服务有限责任公司北仑分公司");
        input["boxes"]["source-region"] = json!("宁波经济技术开发区(33022)");
        for n in 0..items {
            let cells = &mut input["goods"][firm.product(n)];
            cells["name"] = json!(name);
            cells["elements"] = json!(format!("{uses}|型号MH-DL-2026-PRO-MAX-EU-3000K-6500K-{n}"));
        }
        let rows = firm.sheet(&shipment, &input);
        let is_item = |row: &&Vec<Data>| row.get(2) == Some(&Data::String(name.to_owned()));
        let totals: Vec<Data> = rows.iter().filter(is_item).map(|row| row[11].clone()).collect();
        let wanted = || (0..50_u32).take(items).map(|n| 123_000 + 12_000 * n);
        assert_eq!(
            totals,
            wanted().map(|total| Data::Float(total.into())).collect::<Vec<_>>()
        );
        let text = format!("{rows:?}");
        assert!(
            text.contains(&format!("总价合计：USD {}.00", wanted().sum::<u32>())),
            "{text}"
        );
        assert!(!text.contains("尚有栏目未填") && !text.contains("需拆单"), "{text}");
        for (format, start) in [("pdf", "%PDF"), ("xlsx", "PK")] {
            let file = firm.file(&shipment, &input, format);
            assert!(file.starts_with(start.as_bytes()));
            assert!(format == "pdf" || tallest_row(&file) < 90.0, "names are squeezed");
            if let Some(folder) = std::env::var_os("SEALROAD_DOCUMENTS") {
                let name = format!("{items}-export-declaration.{format}");
                std::fs::write(std::path::Path::new(&folder).join(name), file).unwrap();
            }
        }
    }
}

/// Sells and ships one lamp, with a waybill and a planned departure.
fn ship_parcel(firm: &Factory, order: &str) -> String {
    firm.sell(order, (1, 1), "DAP", &json!({ "freight": 450, "withdrawal": 14 }));
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel",
            "departs": "2099-01-05T04:00:00.000Z" });
    firm.ship(
        order,
        (1, 1, 1),
        &json!({ "bill_of_lading": format!("YT26{order}"), "legs": [leg] }),
    )
}

#[test]
fn parcel_is_declared_with_complete_messages() {
    let firm = Factory::alone(1);
    let messages = |filing: &Value| {
        let reply = firm.call(json!({ "call": "ceb-export", "filing": filing, "particulars": null }));
        assert_eq!(reply["problems"], json!([]));
        let bytes = |at: usize| decode_base64(reply["files"][at]["content"].as_str().unwrap(), "content").unwrap();
        let [order, list] = [0, 2].map(|at| String::from_utf8(bytes(at)).unwrap());
        assert!(order.contains("unit>001<") && list.contains("unit>001<"));
        list
    };
    let shipment = ship_parcel(&firm, "P1");
    let mut input = json!({ "boxes": { "credit-code": CREDIT_CODE, "office": "3101", "exchange": "DXPENT0000012345",
        "carrier": "云途物流", "carrier-code": "4403980ABC" } });
    input["goods"][firm.product(0)] =
        json!({ "code": "9405210000", "elements": "无品牌|铝", "first-unit": "001", "second-unit": "千克" });
    let draft = firm.draft(&shipment, &input);
    assert_eq!(members(&draft["warnings"], "field"), ["boxes.platform"]);
    assert_boxes(&draft, &json!({ "platform": null, "transport": "水路运输(2)" }));
    input["boxes"]["platform"] = json!("速卖通");
    for (mode, list, code) in [("7", "problems", "transport"), ("5", "warnings", "other-transport")] {
        input["boxes"]["transport"] = json!(mode);
        let draft = firm.draft(&shipment, &input);
        assert_eq!(members(&draft[list], "code"), [format!("declaration.{code}").as_str()]);
    }
    input["boxes"]["transport"] = json!("6");
    let draft = firm.draft(&shipment, &input);
    assert_boxes(&draft, &json!({ "platform-code": null, "transport": "邮件运输(6)" }));
    assert_eq!(draft["regime"], "cn9610");
    assert_eq!(
        [&draft["problems"], &draft["warnings"], &draft["findings"]],
        [&json!([]); 3]
    );
    let list = messages(&firm.declare(&shipment, &input));
    for element in [
        "tradeMode>9610<",
        "trafMode>6<",
        "ieDate>20990105<",
        "ebpName>速卖通<",
        "ebpCode>无<",
        "portCode>3101<",
        "POD>304<",
        "logisticsNo>YT26P1<",
        "unit1>001<",
        "qty2>1.2<",
        "totalPrice>10.25<",
    ] {
        assert!(list.contains(element), "{element} in {list}");
    }

    let amendment = firm.draft(&shipment, &Value::Null);
    assert_boxes(&amendment, &json!({ "transport": "邮件运输(6)" }));

    // The platform is remembered; the next parcel goes by air express.
    let bonded = ship_parcel(&firm, "P2");
    let mut input = json!({ "regime": "cn1210" });
    let lacking = ["boxes.zone", "boxes.zone-code", "boxes.book", "goods.0.book-item"];
    assert_eq!(members(&firm.draft(&bonded, &input)["warnings"], "field"), lacking);
    input["boxes"] = json!({ "zone": "宁波综保仓储", "zone-code": "330266000A", "book": "T3105W000001",
        "transport": "5" });
    input["goods"][firm.product(0)] = json!({ "book-item": "17" });
    let list = messages(&firm.declare(&bonded, &input));
    for element in [
        "tradeMode>1210<",
        "trafMode>5<",
        "ebpName>速卖通<",
        "emsNo>T3105W000001<",
        "itemRecordNo>17<",
        "logisticsCode>4403980ABC<",
    ] {
        assert!(list.contains(element), "{element} in {list}");
    }
}

#[test]
fn a_european_tariff_code_is_not_proposed_to_china() {
    let firm = Factory::alone(0);
    let sign = |kind: &str, body: Value| {
        firm.sign(&firm.call(json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] })));
    };
    let product = json!({ "number": "MH-0", "name": { "en": "LED desk lamp" }, "unit": "H87", "net_grams": 1_200,
        "hs": "940521", "tariff": "9405214090" });
    sign("supply-chain.product-defined.1", product);
    firm.sell("SO-1", (1, 100), "FOB", &json!({}));
    let shipment = firm.ship("SO-1", (1, 10, 10), &json!({}));
    let proposed = || firm.draft(&shipment, &json!({}))["rows"][0]["cells"]["code"].take();
    assert_eq!(proposed(), "9405214090");
    let profile =
        json!({ "name": { "en": "Minghui Lighting" }, "country": "DE", "identifiers": [], "roles": ["exporter"] });
    sign("parties.updated.1", json!({ "profile": profile }));
    assert_eq!(proposed(), "940521");
}

#[test]
fn officer_finds_no_contradiction_in_goods_on_pallets() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let [exporter, authority] = ["manufacturer", "authority"].map(|role| party_with_role(&app, role));
    call_ok(&app, json!({ "call": "step-into", "party": exporter }));
    let firm = Factory::with_products(app, exporter, folder, 12);
    let mut input = firm.first_input(12);
    input["authority"] = json!(authority);
    let filing = firm.declare(&firm.container(), &input);
    let own = firm.sheet(&filing, &Value::Null);
    firm.call(json!({ "call": "step-into", "party": authority }));
    let case = &firm.call(json!({ "call": "customs-check", "filing": filing }))[0];
    assert!(
        !members(&case["findings"], "level").contains(&"contradiction"),
        "{}",
        case["findings"]
    );
    assert_eq!(case["file"]["papers"]["waybill"]["packages"], 6);
    assert_eq!(
        members(&case["findings"], "check"),
        ["mass"],
        "it cannot read the packing's masses"
    );
    assert_eq!(case["points"], 0);
    assert_eq!(firm.sheet(&filing, &Value::Null), own);
}

#[test]
fn a_typed_destination_gives_its_country_or_a_warning() {
    let firm = Factory::alone(1);
    for (town, is_known) in [("Hamburg", true), ("Lager-Nord", false)] {
        firm.sell(town, (1, 10), "FOB", &json!({}));
        let legs = json!([{ "from": place("Ningbo", "CNNBO"), "to": { "name": town }, "mode": "vessel" }]);
        let draft = firm.draft(&firm.ship(town, (1, 1, 10), &json!({ "legs": legs })), &Value::Null);
        assert_eq!(
            draft["warnings"].to_string().contains("declaration.no-country"),
            !is_known
        );
        assert_eq!(
            draft["form"]["boxes"]["destination"].to_string().contains("德国"),
            is_known
        );
    }
}

#[test]
fn an_unpacked_part_shipment_declares_its_own_quantities() {
    let firm = Factory::alone(1);
    firm.sell("SO-1", (1, 1_000), "CIF", &json!({}));
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let plan = json!({ "number": "S-1", "consignor": { "party": firm.party }, "legs": [leg],
        "consignee": { "partner": firm.subject("partner", "K1") }, "orders": [firm.subject("order", "SO-1")] });
    let payloads = json!([{ "kind": "logistics.shipment-planned.1", "body": plan }]);
    firm.sign(&firm.call(json!({ "call": "review", "payloads": payloads })));
    let shipment = firm.subject("shipment", "S-1");
    let goods = |count| json!([{ "product": firm.product(0), "quantity": pieces(count) }]);
    let mut input = firm.first_input(1);
    assert_eq!(firm.draft(&shipment, &input)["assumed"], goods(1_000));
    input["quantities"] = goods(400);
    input["boxes"]["packages"] = json!("40");
    input["boxes"]["package-kind"] = json!("纸箱");
    input["boxes"]["gross"] = json!("540");
    let problem = firm.draft(&shipment, &input)["problems"][0].take();
    assert_eq!(
        [&problem["code"], &problem["field"]],
        ["declaration.missing", "goods.0.origin"]
    );
    input["goods"][firm.product(0)]["origin"] = json!("CN");
    firm.declare(&shipment, &input);
    let amendment = firm.draft(&shipment, &json!({}));
    // No B/L is issued yet, and the shipment's number is none.
    assert_eq!(amendment["body"]["declaration"]["transport_document"], "-");
    assert_eq!(amendment["rows"][0]["quantity"], pieces(400));
    assert_eq!(amendment["private"]["values"]["lines"], json!([410_000]));
}

#[test]
fn officer_gets_the_discount_of_a_long_invoice() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let [exporter, authority] = ["manufacturer", "authority"].map(|role| party_with_role(&app, role));
    call_ok(&app, json!({ "call": "step-into", "party": exporter }));
    let firm = Factory::with_products(app, exporter, folder, 1);
    // 400 lamps for USD 4,000, each on a line of its own, so that the invoice is stored in pieces.
    let line = json!({ "product": { "known": firm.product(0) }, "quantity": pieces(1), "price": 100_000 });
    firm.sell("SO-1", (1, 400), "FOB", &json!({ "lines": vec![line; 400] }));
    let shipment = firm.ship("SO-1", (1, 40, 10), &json!({}));
    let invoice = json!({ "about": shipment, "number": "LONG", "reduction": 100_000, "reason": "Late" });
    firm.sign(&firm.call(json!({ "call": "billing-review", "input": invoice })));
    let mut input = firm.first_input(1);
    input["costs"] = json!({});
    input["authority"] = json!(authority);
    let filing = firm.declare(&shipment, &input);
    firm.call(json!({ "call": "step-into", "party": authority }));
    let case = &firm.call(json!({ "call": "customs-check", "filing": filing }))[0];
    assert_eq!(case["file"]["papers"]["packed"][0]["value"], "3000");
    assert!(
        !members(&case["findings"], "check").contains(&"amount"),
        "{}",
        case["findings"]
    );
}
