//! Seed corpora of the fuzz targets, from the frozen test vectors and the traffic of a small alliance.

use super::fixture::{FuzzFixture, read_vector};
use app::fuzzing;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use ledger::{Checkpoint, PublicKey, Record};
use node::fuzzing::{ChunkRequest, ExchangeMessage};
use node::sans_io::PeerMessage;
use node::transport::{MAX_CHUNK_BYTES, encode_frames};
use node::{Invitation, ValidatorDescriptor};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Returns a target's seed inputs.
///
/// # Panics
/// If there is no target of this name.
#[must_use]
pub fn for_target(target: &str) -> Vec<Vec<u8>> {
    match target {
        "canonical" => canonical_seeds(),
        "record" => sample_records().iter().map(|record| record.bytes().to_vec()).collect(),
        "block" => block_seeds(),
        "certificate" => certificate_seeds(),
        "paper" => trust_documents(),
        "evidence" => evidence_seeds(),
        "attestation" => super::attestations::seeds(),
        "advice" => super::advices::seeds(),
        "sealed" => sealed_document_seeds(),
        "frames" => frame_seeds(),
        "said" => peer_messages(),
        "consensus" => consensus_seeds(),
        "headers" => header_seeds(),
        "page" => page_seeds(),
        "exchange" => exchange_seeds(),
        "piece" => chunk_seeds(),
        "mailbox" => super::mailbox::seeds(),
        "invitation" => invitation_seeds(),
        "credit" => super::credit::seeds(),
        "stamp" => super::stamps::seeds(),
        "credit-proof" => super::credit_proofs::seeds(),
        "application" => super::applications::seeds(),
        "profile" => super::profiles::seeds(),
        "recall" => super::recalls::seeds(),
        "header" => [
            "单价 FOB Price (USD/100 pcs)",
            "Menge in Tsd. Stk.",
            "ETD (GMT+8) dd/mm/yyyy",
        ]
        .map(Vec::from)
        .into(),
        "risk" => super::risk::seeds(),
        "sanctions" => super::sanctions::seeds(),
        "update" => super::updates::seeds(),
        "stored" => super::chunks::seeds(),
        "backup" => super::backups::seeds(),
        "series" => super::series::seeds(),
        "proxy" => super::proxy::seeds(),
        "letters" => super::letters::seeds(),
        "website" => super::websites::seeds(),
        "payment-terms" => [
            "30% deposit, balance sixty days after B/L",
            "预付三成，余款月结30天",
            "14 Tage 2,5% Skonto",
        ]
        .map(Vec::from)
        .into(),
        "booking-template" => vec!["Absender;;Empfänger\nName;Ort;*收件人;Address2;数量1;重量(g)".into()],
        "tracking-numbers" => vec![
            "客户单号;运单号;跟踪号\n#1;YT260001;'00340434\n#2;3,4E+17;".into(),
            "1,RR473124829CN".into(),
        ],
        "lines" => order_line_seeds(),
        "label" => label_seeds(),
        "temperatures" => temperature_seeds(),
        "customs-file" => customs_file_seeds(),
        "conformity" => conformity_seeds(),
        "serials" => serial_seeds(),
        "epcis" => super::epcis::document_seeds(),
        "epcis-query" => super::epcis::query_seeds(),
        "passport" => passport_seeds(),
        "data-sheet" => data_sheet_seeds(),
        "pdf" => pdf_seeds(),
        "status" => super::statuses::seeds(),
        "dcsa" => dcsa_seeds(),
        "picture" => picture_seeds(),
        "sheet" => import_file_seeds(),
        "workbook" => workbook_seeds(),
        other => panic!("no seeds for {other}"),
    }
}

/// Returns a fuzzer dictionary of the most frequent tokens in a target's seeds, mostly member names.
#[must_use]
pub fn fuzzer_dictionary(target: &str) -> Vec<String> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for seed in for_target(target) {
        for word in String::from_utf8_lossy(&seed).split(['"', '&', '=', ';', ',', '<', '>', '\n']) {
            // The fuzzer rejects a dictionary with any other characters.
            let printed = word.bytes().all(|byte| matches!(byte, b' '..=b'~') && byte != b'\\');
            if (2..=40).contains(&word.len()) && printed {
                *counts.entry(word.to_owned()).or_default() += 1;
            }
        }
    }
    let mut tokens: Vec<(String, usize)> = counts.into_iter().collect();
    tokens.sort_by(|one, other| other.1.cmp(&one.1).then_with(|| one.0.cmp(&other.0)));
    tokens.into_iter().take(400).map(|(word, _)| word).collect()
}

fn json_vector(name: &str) -> Value {
    serde_json::from_slice(&read_vector(name)).unwrap()
}

fn canonical_bytes(value: &Value) -> Vec<u8> {
    ledger::canonical::to_bytes_within(value, ledger::limits::EVIDENCE_DEPTH)
        .unwrap_or_else(|_| serde_json::to_vec(value).unwrap())
}

/// Returns the canonical bytes of every value at these pointers.
fn member_seeds<'a>(of: &'a Value, list: &'a str, member: &'a str) -> impl Iterator<Item = Vec<u8>> + 'a {
    let rows = of.pointer(list).and_then(Value::as_array).into_iter().flatten();
    rows.filter_map(move |row| row.pointer(member))
        .filter(|value| !value.is_null())
        .map(canonical_bytes)
}

fn canonical_seeds() -> Vec<Vec<u8>> {
    let file = json_vector("canonical.json");
    let accepted = file["accept"].as_array().unwrap().iter();
    let mut seeds: Vec<Vec<u8>> = accepted
        .filter_map(Value::as_str)
        .map(|text| text.as_bytes().to_vec())
        .collect();
    for refused in file["refuse"].as_array().unwrap() {
        let hex = refused["hex"].as_str().unwrap();
        let bytes = hex
            .as_bytes()
            .chunks(2)
            .map(|pair| u8::from_str_radix(std::str::from_utf8(pair).unwrap(), 16).unwrap());
        seeds.push(bytes.collect());
    }
    seeds.push([vec![b'['; 17], vec![b']'; 17]].concat());
    seeds.push(include_bytes!("packed-contract.json").trim_ascii_end().to_vec());
    seeds.push(include_bytes!("mandate-table.json").trim_ascii_end().to_vec());
    seeds
}

/// One record of each kind.
fn sample_records() -> Vec<Record> {
    let mut kinds = BTreeMap::new();
    let all = FuzzFixture::get().blocks.iter().flat_map(|block| &block.records);
    for record in all {
        kinds
            .entry(record.kind().as_str().to_owned())
            .or_insert_with(|| record.clone());
    }
    let vectors = ["evidence-good.json", "evidence-solo.json"].map(json_vector);
    for shown in vectors.iter().flat_map(|file| file["records"].as_array().unwrap()) {
        if let Ok(record) = Record::parse(&canonical_bytes(&shown["record"])) {
            kinds.entry(record.kind().as_str().to_owned()).or_insert(record);
        }
    }
    kinds.into_values().collect()
}

fn block_seeds() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let mut seeds = vec![fixture.header.to_bytes()];
    seeds.extend(fixture.headers_response.changes.iter().map(ledger::SetChange::to_bytes));
    seeds.extend(member_seeds(&json_vector("light.json"), "/changes", ""));
    seeds
}

fn certificate_seeds() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let votes = json_vector("votes.json");
    let mut seeds: Vec<Vec<u8>> = fixture
        .blocks
        .iter()
        .take(2)
        .map(|block| block.certificate.to_bytes())
        .collect();
    seeds.extend(member_seeds(&json_vector("commit.json"), "/cases", "/certificate"));
    seeds.extend(member_seeds(&votes, "/signed", "/vote"));
    seeds.extend(member_seeds(&votes, "/signed", "/proposal"));
    seeds.extend(member_seeds(&votes, "/double_votes", "/document"));
    seeds
}

fn trust_documents() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let mut seeds = vec![
        read_vector("anchor.json"),
        fixture.genesis.to_bytes(),
        fixture.trusted_genesis.to_bytes(),
        fixture.trusted.to_bytes(),
    ];
    seeds.extend(member_seeds(&json_vector("light.json"), "/cases", "/checkpoint").take(3));
    seeds.extend(sample_checkpoint().map(|checkpoint| checkpoint.to_bytes()));
    seeds
}

fn sample_checkpoint() -> Option<Checkpoint> {
    let cases = json_vector("light.json");
    let mut documents = member_seeds(&cases, "/cases", "/checkpoint")
        .collect::<Vec<_>>()
        .into_iter();
    documents.find_map(|bytes| Checkpoint::parse(&bytes).ok())
}

fn evidence_seeds() -> Vec<Vec<u8>> {
    let files = [
        "evidence-good.json",
        "evidence-absent.json",
        "evidence-solo.json",
        "evidence-sets-good.json",
    ];
    let mut seeds: Vec<Vec<u8>> = files.into_iter().map(read_vector).collect();
    for file in ["evidence-lies.json", "evidence-sets.json"] {
        let forgeries = json_vector(file);
        let texts = forgeries["lies"]
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|forgery| forgery["text"].as_str());
        seeds.extend(texts.map(|text| text.as_bytes().to_vec()));
    }
    seeds
}

fn sealed_document_seeds() -> Vec<Vec<u8>> {
    let mut seeds: Vec<Vec<u8>> = FuzzFixture::get()
        .sealed
        .iter()
        .map(|(document, _)| document.clone())
        .collect();
    seeds.push(read_vector("sealed.json"));
    seeds
}

fn frame_seeds() -> Vec<Vec<u8>> {
    let messages = peer_messages();
    let bodies: Vec<Bytes> = messages.iter().map(|messages| Bytes::from(messages.clone())).collect();
    let whole = |some: &[Bytes]| encode_frames(some.iter()).to_vec();
    vec![
        whole(&bodies[..1]),
        whole(&bodies[..3]),
        vec![0; 4],
        vec![0, 0, 0, 9, 1],
    ]
}

/// The first few messages of each tag.
fn peer_messages() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let mut tags: BTreeMap<u8, Vec<Vec<u8>>> = BTreeMap::new();
    let requests = [
        PeerMessage::GetBlocks(1),
        PeerMessage::Height(4),
        PeerMessage::GetRecords(vec![fixture.header.id(), fixture.header.previous]),
        PeerMessage::Records(fixture.blocks[0].records.clone()),
        PeerMessage::Block(Box::new(fixture.blocks[0].clone())),
    ];
    for message in fixture.messages.iter().chain(&requests) {
        let bytes = message.to_bytes();
        let some = tags.entry(bytes[0]).or_default();
        if some.len() < 6 && bytes.len() < 64 << 10 {
            some.push(bytes);
        }
    }
    tags.into_values().flatten().collect()
}

/// The consensus messages of the first height, together and individually.
fn consensus_seeds() -> Vec<Vec<u8>> {
    let messages = FuzzFixture::get().messages.iter().filter_map(|said| match said {
        PeerMessage::Engine(message) if message.height() == 1 => Some(serde_json::to_vec(message).unwrap()),
        _ => None,
    });
    let lines: Vec<Vec<u8>> = messages.collect();
    let mut seeds = vec![
        lines.join(&b'\n'),
        [&lines.join(&b'\n')[..], b"\n\n\n\n\n\n"].concat(),
        b"\n\n\n\n\n\n\n\n".to_vec(),
    ];
    seeds.extend(lines.into_iter().take(12));
    seeds
}

fn header_seeds() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let mut seeds = vec![
        serde_json::to_vec(&fixture.headers_response).unwrap(),
        br#"{"from":0,"known":null}"#.to_vec(),
    ];
    let rival = json!({"changes": [], "head": null, "rival": {"commit": fixture.blocks[0].certificate, "header": fixture.header}});
    seeds.push(serde_json::to_vec(&rival).unwrap());
    seeds
}

fn page_seeds() -> Vec<Vec<u8>> {
    let pages = FuzzFixture::get().pages.iter();
    let both = pages.flat_map(|(request, page)| [serde_json::to_vec(request).unwrap(), page.to_bytes().unwrap()]);
    both.filter(|bytes| bytes.len() < 48 << 10).take(40).collect()
}

fn exchange_seeds() -> Vec<Vec<u8>> {
    let records = sample_records();
    let some = ExchangeMessage {
        have: records.iter().take(3).map(Record::id).collect(),
        records: records.into_iter().take(4).collect(),
        wanted: vec![ledger::Subject::validators()],
        evidence: vec![read_vector("evidence-absent.json")],
        ..ExchangeMessage::default()
    };
    let mut whole: Value = serde_json::from_slice(&some.to_bytes().unwrap()).unwrap();
    let id = whole["have"][0].clone();
    whole["not_kept"] =
        json!([{"against": [id], "field": "turn", "id": id, "rule": "node.turn", "values": {"left": "1"}}]);
    whole["opened"] = json!([{"name": "price", "record": id, "rule": null}]);
    whole["openings"] = member_seeds(&json_vector("evidence-good.json"), "/openings", "")
        .map(|bytes| serde_json::from_slice::<Value>(&bytes).unwrap())
        .collect();
    // A lone over-long string, half of it two-byte characters, so that most mutations hit its truncation.
    let word = ["x".repeat(100), "ü".repeat(101)].concat();
    let mut long_string: Value = serde_json::from_slice(&ExchangeMessage::default().to_bytes().unwrap()).unwrap();
    long_string["not_kept"] = json!([{"against": [], "field": "turn", "id": id, "rule": word, "values": {}}]);
    vec![
        ExchangeMessage::default().to_bytes().unwrap(),
        some.to_bytes().unwrap(),
        serde_json::to_vec(&whole).unwrap(),
        serde_json::to_vec(&long_string).unwrap(),
    ]
}

fn chunk_seeds() -> Vec<Vec<u8>> {
    let hash = FuzzFixture::get().header.id();
    let request = [(0, MAX_CHUNK_BYTES), (MAX_CHUNK_BYTES, 1), (u64::MAX, 1)].map(|(offset, length)| ChunkRequest {
        hash,
        offset,
        length,
    });
    request.iter().map(|request| request.to_query().into_bytes()).collect()
}

fn order_line_seeds() -> Vec<Vec<u8>> {
    let blocks = [
        "Art.-Nr.\tMenge\tPreis\tGesamt\nLT-100\t1.200 Stk.\t3,85 €\t4.620,00\nSumme\t\t\t4.620,00",
        "1;LT-100;Table lamp;1200;3.85;4620",
        "1. LT-100 台灯 1,200 pcs x USD 3.85",
    ];
    blocks.map(|block| block.as_bytes().to_vec()).to_vec()
}

fn temperature_seeds() -> Vec<Vec<u8>> {
    let files = [
        "Zeitzone;UTC+01:00\nDatum;Uhrzeit;Temperatur [°F]\n04.03.2025;01:00;41,0\n05.03.2025;01:00;14,0",
        r#"{"eventTime":"2025-03-05T00:00:00Z","sensorElementList":[{"sensorReport":[{"type":"Temperature","value":5,"uom":"CEL"}]}]}"#,
        r#"<EPCIS><sensorMetadata time="2025-03-05T00:00:00Z"/><sensorReport type="Temperature" value="5" uom="CEL"/></EPCIS>"#,
    ];
    files.map(|file| file.as_bytes().to_vec()).to_vec()
}

fn data_sheet_seeds() -> Vec<Vec<u8>> {
    let files = [
        "Serial;Weight (kg);Battery status;Put into service on\nS1;2,9;Original;4.3.2026",
        "Attribute,Value\nmaterials,Anode; Lithium; 7439-93-2; 20; yes\ntemperature_min,-20 °C",
    ];
    files.map(|file| file.as_bytes().to_vec()).to_vec()
}

fn customs_file_seeds() -> Vec<Vec<u8>> {
    let files = [
        "<Declaration xmlns=\"urn:wco:datamodel:WCO:DEC-DMS:2\"><TypeCode>IMA</TypeCode><GoodsShipment>\
         <GovernmentAgencyGoodsItem><Commodity><Description>Lamp</Description></Commodity>\
         </GovernmentAgencyGoodsItem></GoodsShipment></Declaration>",
        "<Declaration xmlns=\"urn:wco:datamodel:WCO:DEC-DMS:2\"><ProcedureCategory>H7</ProcedureCategory>\
         <DeclarationOfficeID>DK003100</DeclarationOfficeID><GoodsShipment><GovernmentAgencyGoodsItem>\
         <Freight><rate>1.5</rate></Freight></GovernmentAgencyGoodsItem></GoodsShipment></Declaration>",
        "<CEB604Message><InventoryReturn><copNo>A</copNo><returnStatus>800</returnStatus>\
         <returnTime>20261201090000000</returnTime></InventoryReturn></CEB604Message>",
        r#"{"edition":"2027-01-01","eu":{"low_value":[]},"cn":[],"bases":[],"words":{}}"#,
        "Code;Rate;Origin;From\n9405.21;2,7 %;CN;01.01.2027\n2204;13.1 EUR/hl;;\n",
    ];
    files.map(|file| file.as_bytes().to_vec()).to_vec()
}

fn conformity_seeds() -> Vec<Vec<u8>> {
    let files = [
        include_str!("../../assets/rules/conformity.json"),
        "22.012345, 100.798765, 3.5\n22,112345;100,898765",
        r#"{"type":"Feature","properties":{"Area":5},"geometry":{"type":"Polygon","coordinates":[[[1,1],[2,1],[2,2.000001],[1,1]]]}}"#,
    ];
    files.map(|file| file.as_bytes().to_vec()).to_vec()
}

fn picture_seeds() -> Vec<Vec<u8>> {
    let png = "iVBORw0KGgoAAAANSUhEUgAAADAAAAAwAQMAAABtzGvEAAAABlBMVEX____IHigrioOjAAAAAXRSTlMAQObYZgAAAJpJREFUeNpVkDEOwyAMRT_KwFYuEJVrZIiUK3XMVo6Wo3AExgxR6Lf1qVpL8JDB5vsDI9637aH3QsTeK5FbOokNuOCLp8BMLph4Hw9MB2xFFoWKZC3awNOwYzYsWA0rD4yZ6VD4YLdiQ6zEC6nhQeTTsV0OKvuBknriBSr_NvPW-kjfSoQk_euUeI2iwTSmhh4WyBDZI7NknccH-s1ACV3VpcUAAAAASUVORK5CYII";
    vec![URL_SAFE_NO_PAD.decode(png).unwrap()]
}

fn dcsa_seeds() -> Vec<Vec<u8>> {
    let departure = serde_json::json!({
        "eventID": "1", "eventDateTime": "2027-03-01T08:00:00+08:00", "eventUpdatedDateTime": "2027-03-01T01:00:00Z",
        "eventClassification": { "eventClassifierCode": "ACT", "transportEventTypeCode": "DEPA" },
        "eventLocation": { "UNLocationCode": "CNSHG", "locationName": "Yangshan", "address": { "countryCode": "CN" } },
        "shipmentDetails": { "documentReference": { "typeCode": "TRD", "reference": "B1" }, "reason": "Late" },
        "transportDetails": { "transportCall": { "modeOfTransport": "VESSEL", "vesselTransport": { "vesselName": "Ada" } } },
    });
    let retraction = serde_json::json!({ "eventID": "1", "isRetracted": true });
    let messages = [vec![&departure], vec![&departure, &retraction]];
    Vec::from(messages.map(|events| serde_json::json!({ "events": events }).to_string().into_bytes()))
}

fn serial_seeds() -> Vec<Vec<u8>> {
    let texts = [
        "序列号\nSN0001\nSN0002\n",
        "No.;Serial number\n1;\"K;9\"\n",
        "https://brand.example/l/3f9a1c-2026_2F11/?s=A%2F1",
        "/01/09521000000018/10/L7/21/S5/index.html",
    ];
    texts.map(|text| text.as_bytes().to_vec()).to_vec()
}

fn label_seeds() -> Vec<Vec<u8>> {
    let labels = [
        "(01)09521000000018(10)L7(17)271231",
        "]d2010952100000001821SN5\u{1d}3103001250",
        "https://brand.example/01/09521000000018/10/2026%2F03?17=271231",
        "urn:epc:id:sgtin:9521000.000001.S5",
    ];
    labels.map(|label| label.as_bytes().to_vec()).to_vec()
}

fn invitation_seeds() -> Vec<Vec<u8>> {
    let fixture = FuzzFixture::get();
    let validators = fixture.genesis.validators().validators().iter();
    let descriptor = |(at, validator): (usize, &ledger::Validator)| {
        let address = format!("validator-{at}.example:7400").parse().unwrap();
        ValidatorDescriptor::new(
            format!("Validator {at}"),
            validator.party,
            validator.key,
            validator.key,
            vec![address],
        )
    };
    let mut invitation = Invitation::new(
        fixture.genesis.clone(),
        validators.enumerate().map(descriptor).collect(),
    );
    let mut seeds = vec![invitation.to_text().into_bytes()];
    invitation.checkpoint = sample_checkpoint();
    seeds.push(invitation.to_text().into_bytes());
    let ticket = json!({ "label": "Computer 2", "secret": fixture.header.id() });
    invitation.firm =
        serde_json::from_value(json!({ "name": "Jilin", "party": fixture.party, "ticket": ticket })).unwrap();
    seeds.push(invitation.to_text().into_bytes());
    let node: PublicKey = fixture.genesis.validators().validators()[0].key;
    let card = json!({"addresses": ["127.0.0.1:7400"], "form": "sealroad-desk.1", "name": {"en": "Jilin Home Textiles"},
        "network": fixture.genesis.network(), "node": node, "party": fixture.party, "reading": fixture.header.id()});
    seeds.push(format!("{}{}", fuzzing::CARD_PREFIX, URL_SAFE_NO_PAD.encode(card.to_string())).into_bytes());
    seeds
}

const PRODUCTS_CSV: &str =
    "SKU;Name;Unit;HS code;Net weight (g)\nDUVET-220;Bettbezug 220 × 240;H87;630221;1450\n;no number;H87;;\n";
const SHIPMENTS_CSV: &str =
    "Shipment number,Seller,Buyer,From,To,Mode,SSCC\nSH-1,Maker,Shop,China,Germany,Rail,340123450000000018\n";
const SHEET_ROWS_XML: &str = r#"<row r="1"><c r="A1" t="str"><v>SKU</v></c><c r="B1" t="str"><v>Name</v></c><c r="C1" t="str"><v>Unit</v></c></row><row r="2"><c r="A2"><v>0042</v></c><c r="B2" t="inlineStr"><is><t>Cover</t></is></c><c r="C2" t="e"><v>#N/A</v></c></row>"#;

fn import_file_seeds() -> Vec<Vec<u8>> {
    let event = |action: &str| {
        json!({"type": "ObjectEvent", "action": action, "eventTime": "2026-01-05T12:00:00+08:00", "eventTimeZoneOffset": "+08:00",
            "epcList": ["https://id.gs1.org/01/04012345111118/21/9"], "bizStep": "shipping", "readPoint": {"id": "urn:epc:id:sgln:4012345.00001.0"}})
    };
    let document = json!({"@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"], "type": "EPCISDocument",
        "schemaVersion": "2.0", "creationDate": "2026-01-06T00:00:00Z", "epcisBody": {"eventList": [event("ADD"), event("OBSERVE")]}});
    let utf16 = [0xff_u8, 0xfe]
        .into_iter()
        .chain("SKU\tName\n1\t被套\n".encode_utf16().flat_map(u16::to_le_bytes));
    vec![
        PRODUCTS_CSV.as_bytes().to_vec(),
        SHIPMENTS_CSV.as_bytes().to_vec(),
        "\u{feff}编号,名称,单位\n007,\"被套;x\",件\n".as_bytes().to_vec(),
        b"Order,Customer,SKU,Qty,Price,Incoterm,Payment\nA,W,1,2,$3,FOB Ningbo,30% deposit 70% net 30\n".to_vec(),
        b"C/No.,SKU,CTNS,Qty/CTN,Qty\n1-20,1,20,5,100 pcs\n".to_vec(),
        "Container,Event,Station,Date,Time,到达西安,ETA\nTBJU3475140,Left Brest,Dostyk,5.3.25,8:30,3月1日,45740\n"
            .into(),
        b"Name,Financial Status,Lineitem quantity,Lineitem price,Taxes,Total\n#1,paid,2,5.95,1.90,11.90\n".to_vec(),
        b"order_id,order_total,refund_items,line_item_1\n1,9,amount:2,sku:A|quantity:1|total:8|tax:1\n".to_vec(),
        "订单号,付款时间,订单金额,产品信息\n1,2025-03-01,$9,【1】 灯 (商家编码:A) (产品数量:2 piece)【2】\n".into(),
        utf16.collect(),
        b"<table><tr><th>SKU<th>Name<th>Unit<tr><td>1<td>Gr\xf6\xdfe<td rowspan=2>pcs<tr><td>2<td>x</table>".to_vec(),
        include_bytes!("../fixtures/import/files/layout.xls").to_vec(),
        include_bytes!("../fixtures/import/files/layout.ods").to_vec(),
        serde_json::to_vec(&document).unwrap(),
        super::files::build_workbook(SHEET_ROWS_XML.as_bytes()),
    ]
}

fn workbook_seeds() -> Vec<Vec<u8>> {
    let far = r#"<row r="1048576"><c r="XFD1048576" t="str"><v>x</v></c></row>"#;
    let many = r#"<row r="1"><c r="A1" t="d"><v>2026-01-01</v></c><c r="B1" t="b"><v>1</v></c><c r="C1"><f>A1*2</f><v>1e308</v></c></row>"#;
    [SHEET_ROWS_XML, far, many]
        .map(|rows| rows.as_bytes().to_vec())
        .to_vec()
}

fn pdf_seeds() -> Vec<Vec<u8>> {
    let pdf = |members: &str, data: &[u8]| {
        let start = format!("%PDF-1.7\n7 0 obj\n<</Type/EmbeddedFile{members}>>\nstream\n");
        [start.as_bytes(), data, b"\nendstream\nendobj\n8 0 obj\n11\nendobj\n"].concat()
    };
    let compressed = b"\x78\x9c\xab\x56\x4a\x4c\xca\x2f\x2d\x51\xb2\x32\xac\x05\x00\x17\x41\x03\xc3";
    vec![
        pdf("/Length 8 0 R", br#"{"about":1}"#),
        pdf("/Filter/FlateDecode/Length 19", compressed),
    ]
}

fn passport_seeds() -> Vec<Vec<u8>> {
    let seeds = [
        "/01/09521000000018/10/L7/21/SN5\nzone=Europe%2FBerlin",
        "/p/l/3f9a1c-2026_2F11/\ns=%E6%89%B97\ncode=7K2M-9QXD&zone=Asia%2FShanghai&new=1",
        "/t/0123456789abcdef0123456789abcdef.html\n\nreason=withdrawal&0=2&1=0",
        r#"<script id="passport-data">{"evidence":"{}","serial":"SN5","proofs":[]}</script>"#,
    ];
    seeds.map(|seed| seed.as_bytes().to_vec()).into()
}
