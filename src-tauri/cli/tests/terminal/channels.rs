//! Tests that the window, the command, a plain call and the watched folder sign the same records from the same file.

use super::{Server, sealroad};
use base::convert::{decode_base64, encode_base64};
use serde_json::{Value, json};
use std::time::{Duration, SystemTime};
use test_support::TempFolder;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Channel {
    Window,
    Command,
    Call,
    Folder,
}

/// A German firm, with its running instance.
struct Firm {
    server: Server,
    folder: TempFolder,
    party: String,
}

/// A file, and what it leaves open.
struct Case {
    kind: &'static str,
    text: &'static str,
    /// The option that the command's report names for the gap, and its value. `--answer` takes the question's id from
    /// that report.
    answers: &'static [(&'static str, &'static str)],
    /// Parts of the signed records.
    signs: &'static [&'static str],
    signs_not: &'static [&'static str],
}

const COMPLETE: Case = Case {
    kind: "",
    text: "",
    answers: &[],
    signs: &[],
    signs_not: &[],
};

/// In an order in which each builds on the earlier ones.
const CASES: &[Case] = &[
    Case {
        kind: "products",
        text: "SKU,Name,Unit\nLAMP,Lamp,pcs\nSHADE,Shade,pcs\nAB-12,Cable,pcs\nBULB,Bulb,pcs\nPLUG,Plug,pcs\n",
        signs: &[r#""number":"LAMP""#],
        ..COMPLETE
    },
    Case {
        kind: "lots",
        text: "Lot,SKU,Quantity,Origin\nL0,SHADE,500,CN\n",
        signs: &[r#""origin":"CN""#],
        ..COMPLETE
    },
    Case {
        kind: "lots",
        text: "Lot,SKU,Quantity\nL1,LAMP,500\n",
        answers: &[("--answer", "origin:lamp=VN")],
        signs: &[r#""origin":"VN""#],
        ..COMPLETE
    },
    Case {
        kind: "lots",
        text: "Lot,SKU,Quantity,Origin\nL2,AB12,5,CN\n",
        answers: &[("--answer", "similar-product:ab12=AB-12")],
        signs: &[":AB-12"],
        ..COMPLETE
    },
    Case {
        kind: "lots",
        text: "Lot,SKU,Quantity,Origin,Shelf\nL3,BULB,5,CN,17\n",
        answers: &[("--answer", "other-columns:=ignore")],
        signs: &[r#""number":"L3""#],
        ..COMPLETE
    },
    Case {
        kind: "lots",
        text: "Lot,Zed,Quantity,Origin\nL4,PLUG,5,CN\n",
        answers: &[("--confirm", "")],
        signs: &[r#""number":"L4""#],
        ..COMPLETE
    },
    Case {
        kind: "orders",
        text: "Order No,Customer,Country,SKU,Qty,Price,Currency,Incoterm,Delivery date\n\
            O-1,Weber GmbH,DE,LAMP,5,2,EUR,DAP Ulm,2025-03-31\n",
        signs: &[r#""currency":"EUR""#, r#""incoterm":"DAP""#],
        ..COMPLETE
    },
    Case {
        kind: "orders",
        text: "Order No,Customer,Country,SKU,Qty,Price,Incoterm,Delivery date\nO-2,Roth GmbH,DE,LAMP,5,2,FCA,2025-03-31\n",
        answers: &[("--set", "currency=GBP")],
        signs: &[r#""currency":"GBP""#],
        ..COMPLETE
    },
    Case {
        kind: "orders",
        text: "Order No,Customer,Country,SKU,Qty,Price,Currency,Delivery date\nO-3,Brink BV,NL,LAMP,5,2,EUR,2025-03-31\n",
        answers: &[("--set", "incoterm=CPT")],
        signs: &[r#""incoterm":"CPT""#],
        ..COMPLETE
    },
    Case {
        kind: "orders",
        text: "Order No,Customer,Country,SKU,Qty,Price,Currency,Incoterm\nO-4,Weber GmbH,DE,LAMP,5,2,EUR,FCA\n",
        answers: &[("--set", "due=2025-04-15")],
        signs: &[r#""by":"2025-04-15T"#],
        ..COMPLETE
    },
    Case {
        kind: "orders",
        text: "Order No,Customer,Country,SKU,Qty,Delivered Qty,Status,Price,Currency,Incoterm\n\
            O-5,Weber GmbH,DE,LAMP,100,100,Delivered,2,EUR,FCA\n",
        answers: &[("--answer", "delivered-invoiced:all=no")],
        signs: &[r#""delivered":{"scale":0,"unit":"H87","value":100}"#],
        ..COMPLETE
    },
    Case {
        kind: "shipments",
        text: "Number,Shipper,Consignee,From,To\nS-1,Ningbo Lamps,Pacific Light,CNSHA,USLAX\n",
        answers: &[("--mode", "sea")],
        signs: &[r#""mode":"vessel""#],
        ..COMPLETE
    },
    Case {
        kind: "shipments",
        text: "Number,Shipper,Consignee,From,To,Mode,ETA,Goods,Packages\n\
            S-2,Ningbo Lamps,Hansa Licht,CNNGB,DEHAM,sea,2025-04-20,Lamps,40\n\
            S-3,Ningbo Lamps,Hansa Licht,CNNGB,DEHAM,sea,2025-04-20,Lamps,40\n",
        signs: &[r#""eta":"2025-04-20T"#],
        signs_not: &[r#""due""#],
        ..COMPLETE
    },
    Case {
        kind: "events",
        text: "Shipment,Event,Station,Time\nS-2,Departed,CNNGB,2025-03-10 18:00\n",
        signs: &["departed"],
        ..COMPLETE
    },
    Case {
        kind: "events",
        text: "Shipment,Event,Station,Time,Basis\nS-2,Arrived,DEHAM,2025-04-19 08:00,schedule\n\
            S-1,Departed,CNSHA,2025-03-11 18:00,confirmed by port\n",
        answers: &[
            ("--answer", "other-columns:=each"),
            ("--answer", "column:events/basis=skip"),
            ("--answer", "mark:basis: schedule=skip"),
            ("--answer", "mark:basis: confirmed by port=import"),
        ],
        signs: &["departed"],
        signs_not: &["arrived"],
    },
    Case {
        kind: "events",
        text: "Shipment,Event,Station,Time\nS-3,Departed,CNNGB,03/04/2025 18:00\nS-1,Arrived,USLAX,2025-04-01 08:00\n",
        answers: &[("--date-order", "time=mdy")],
        signs: &["2025-03-04T", "arrived"],
        ..COMPLETE
    },
];

/// A record's text without what differs between two firms and two moments: random ids, hashes and the time of entry.
fn comparable(record: &Value, party: &str) -> String {
    let text = json!([record["payload"], record["private"]])
        .to_string()
        .replace(party, "us");
    let is_random = |word: &&str| word.len() >= 8 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let random = text.split(['-', ':', '"']).filter(is_random);
    let entered = text
        .split(r#""noted":""#)
        .skip(1)
        .filter_map(|rest| rest.split('"').next());
    random
        .chain(entered)
        .fold(text.clone(), |text, word| text.replace(word, "#"))
}

impl Firm {
    fn new(name: &str) -> Self {
        let folder = TempFolder::new("channels");
        let server = Server::start(&folder.path_of("data"));
        let mut firm = Self {
            server,
            folder,
            party: String::new(),
        };
        let profile = json!({ "name": { "en": name }, "country": "DE", "roles": ["exporter"], "identifiers": [] });
        let session = firm.call(json!({ "call": "set-up", "profile": profile, "passphrase": "only to try it out" }));
        session["party"].as_str().unwrap().clone_into(&mut firm.party);
        std::fs::create_dir(firm.folder.join("inbox")).unwrap();
        firm
    }

    fn try_call(&self, request: &Value) -> Result<Value, Value> {
        let server = &self.server;
        let response = server.post(&server.address, &server.token, &request.to_string());
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        let body = serde_json::from_str(body).unwrap();
        if head.starts_with("HTTP/1.1 200") {
            Ok(body)
        } else {
            Err(body)
        }
    }

    fn call(&self, request: Value) -> Value {
        self.try_call(&request)
            .unwrap_or_else(|error| panic!("{request}: {error}"))
    }

    fn records(&self) -> Vec<Value> {
        let mut page = self.call(json!({ "call": "records", "offset": 0, "limit": 500 }));
        serde_json::from_value(page["records"].take()).unwrap()
    }

    /// The records that an action signs, with their private fields.
    fn signed_by(&self, action: impl FnOnce()) -> Vec<String> {
        let before = self.records();
        action();
        let mut signed = Vec::new();
        for record in self.records() {
            if before.iter().all(|known| known["id"] != record["id"]) {
                signed.push(comparable(&record, &self.party));
            }
        }
        signed.sort();
        signed
    }

    /// Starts a previewed import and waits for its end. A script tries, whatever the preview says.
    fn start(&self, preview: &Value, mapping: &Value) {
        let id = &preview["import"];
        let start = json!({ "call": "import-start", "import": id, "mapping": mapping, "mended": [] });
        match self.try_call(&start) {
            Ok(_) => test_support::wait_until("the import ends", || {
                self.call(json!({ "call": "import-progress", "import": id }))["state"] == "done"
            }),
            Err(error) => assert_eq!(error["code"], "import.format-open", "{error}"),
        }
    }

    fn preview(&self, name: &str, case: &Case, options: &Value) -> Value {
        let file = encode_base64(case.text.as_bytes());
        self.call(json!({ "call": "import-preview", "name": name, "file": file, "as": case.kind, "options": options }))
    }

    /// As `ui/src/features/import/files/useImport.ts` calls, and when `StartBar.tsx` lets it start.
    fn import_in_window(&self, name: &str, case: &Case, choices: &Value) {
        let mut options = choices.clone();
        options["corrections"] = json!([]);
        options["language"] = json!("en");
        options["confirm"] = json!(true);
        options["max_problems"] = json!(2000);
        let preview = self.preview(name, case, &options);
        let mut questions = preview["questions"].as_array().into_iter().flatten();
        if questions.all(|question| question["chosen"].is_string()) && preview["report"]["accepted"] != 0 {
            self.start(&preview, &preview["mapping"]);
        }
    }

    /// Returns the exit code and the output.
    fn command(&self, words: &[&str]) -> (Option<i32>, String) {
        let output = sealroad(&[words, &["--data", &self.folder.path_of("data")]].concat());
        (output.status.code(), String::from_utf8(output.stdout).unwrap())
    }

    /// Puts a file into the watched folder, where it counts as completely written.
    fn put(&self, name: &str, bytes: &[u8]) -> String {
        let path = self.folder.path_of(&format!("inbox/{name}"));
        std::fs::write(&path, bytes).unwrap();
        let file = std::fs::File::options().write(true).open(&path).unwrap();
        file.set_modified(SystemTime::now() - Duration::from_secs(60)).unwrap();
        path
    }

    /// Gives a file to a channel as it is. A command must name the first option that it needs, and then fail.
    fn import(&self, channel: Channel, name: &str, case: &Case) {
        let (code, output) = match channel {
            // A person who starts the import has confirmed its columns, so here nobody starts it.
            Channel::Window if case.answers == [("--confirm", "")] => return,
            Channel::Window => return self.import_in_window(name, case, &json!({})),
            Channel::Command => self.command(&["import", &self.put(name, case.text.as_bytes()), "--as", case.kind]),
            Channel::Folder if case.kind == "events" => {
                self.put(name, case.text.as_bytes());
                self.command(&["feeds", "check"])
            }
            // Of all sheets, the folder takes only those of statuses.
            Channel::Call | Channel::Folder => return self.start(&self.preview(name, case, &json!({})), &Value::Null),
        };
        assert_eq!(code, Some(i32::from(!case.answers.is_empty())), "{}{output}", case.text);
        if let Some((option, value)) = case.answers.first() {
            let subject = value.split_once('=').map_or("", |(subject, _)| subject);
            let hint = format!("{option} {subject}");
            assert!(output.replace('\'', "").contains(hint.trim()), "{hint}: {output}");
        }
    }

    /// Gives it again with its answers. A file of the watched folder is answered in the window.
    fn answer(&self, channel: Channel, name: &str, case: &Case) {
        let asked = self.preview(name, case, &json!({}))["report"]["questions"][0]["id"].clone();
        let path = self.folder.path_of(&format!("inbox/{name}"));
        let mut words = Vec::from(["import", &path, "--as", case.kind].map(str::to_owned));
        let mut options = json!({});
        for (option, value) in case.answers {
            let value = value.replace("other-columns:", asked.as_str().unwrap_or_default());
            match (*option, value.split_once('=')) {
                ("--answer", Some((id, answer))) => options["answers"][id] = json!(answer),
                ("--set", Some((field, text))) if field == "due" => options["defaults"][field] = json!(text),
                (_, Some((field, choice))) => options["formats"][field] = json!(choice),
                ("--mode", None) => options["formats"]["mode"] = json!(value),
                _ => options["confirm"] = json!(true),
            }
            words.extend(
                [(*option).to_owned(), value]
                    .into_iter()
                    .filter(|word| !word.is_empty()),
            );
        }
        match channel {
            Channel::Window | Channel::Folder => self.import_in_window(name, case, &options),
            Channel::Call => self.start(&self.preview(name, case, &options), &Value::Null),
            Channel::Command => {
                let (code, output) = self.command(&Vec::from_iter(words.iter().map(String::as_str)));
                assert_eq!(code, Some(0), "{}{output}", case.text);
            }
        }
    }
}

fn firms() -> [(Channel, Firm); 4] {
    [Channel::Window, Channel::Command, Channel::Call, Channel::Folder].map(|channel| {
        let firm = Firm::new("Hansa Licht");
        if channel == Channel::Folder {
            assert_eq!(
                firm.command(&["feeds", "watch", &firm.folder.path_of("inbox")]).0,
                Some(0)
            );
        }
        (channel, firm)
    })
}

/// What an action signs, which must be the same for each channel.
#[track_caller]
fn signed_alike(firms: &[(Channel, Firm)], what: &str, action: impl Fn(Channel, &Firm)) -> String {
    let mut all = firms
        .iter()
        .map(|(channel, firm)| (channel, firm.signed_by(|| action(*channel, firm))));
    let (_, in_window) = all.next().unwrap();
    for (channel, signed) in all {
        assert_eq!(signed, in_window, "{channel:?} differs from the window: {what}");
    }
    in_window.concat()
}

#[test]
fn all_channels_sign_the_same_from_a_sheet_and_nothing_while_it_has_a_gap() {
    let firms = firms();
    for (number, case) in CASES.iter().enumerate() {
        let name = format!("{number}.csv");
        let mut signed = signed_alike(&firms, case.text, |channel, firm| firm.import(channel, &name, case));
        if !case.answers.is_empty() {
            assert_eq!(signed, "", "{}", case.text);
            signed = signed_alike(&firms, case.text, |channel, firm| firm.answer(channel, &name, case));
        }
        let is_right = case.signs.iter().all(|part| signed.contains(part))
            && !case.signs_not.iter().any(|part| signed.contains(part));
        assert!(is_right, "{}{signed}", case.text);
    }
}

#[test]
fn all_channels_sign_the_same_from_a_partners_file() {
    let sender = Firm::new("Ningbo Lamps");
    let orders = Case {
        kind: "orders",
        text: "Order No,Customer,Country,SKU,Qty,Price,Currency,Incoterm,Delivery date\n\
            O-1,Hansa Licht,DE,LAMP,5,2,EUR,DAP Ulm,2025-03-31\nO-2,Hansa Licht,DE,LAMP,7,2,EUR,DAP Ulm,2025-03-31\n",
        ..COMPLETE
    };
    sender.import(Channel::Call, "products.csv", &CASES[0]);
    sender.import(Channel::Call, "orders.csv", &orders);
    let [first, second] = ["O-1", "O-2"].map(|order| {
        let path = sender.folder.path_of(&format!("{order}.pdf"));
        let about = format!("order:{}:{order}", sender.party);
        assert_eq!(
            sender
                .command(&["send", &about, "--to", "Hansa Licht", "--out", &path])
                .0,
            Some(0)
        );
        encode_base64(&std::fs::read(path).unwrap())
    });
    let import = |firm: &Firm, file: &str, choices: Value| {
        firm.call(json!({ "call": "partner-file-import", "name": "order.pdf", "file": file, "choices": choices }));
    };
    let import_in_window = |firm: &Firm, file: &str| {
        let preview = firm.call(json!({ "call": "partner-file-preview", "file": file, "choices": {} }));
        import(firm, file, json!({ "code": preview["code"] }));
    };
    let firms = firms();
    signed_alike(&firms, "the first file confirms its sender", |_, firm| {
        import_in_window(firm, &first)
    });
    let signed = signed_alike(&firms, "the second file", |channel, firm| {
        let path = || firm.put("order.pdf", &decode_base64(&second, "file").unwrap());
        let (code, output) = match channel {
            Channel::Window => return import_in_window(firm, &second),
            Channel::Call => return import(firm, &second, json!({})),
            Channel::Command => firm.command(&["import", &path(), "--as", "evidence"]),
            Channel::Folder => {
                path();
                firm.command(&["feeds", "check"])
            }
        };
        assert_eq!(code, Some(0), "{output}");
    });
    assert!(signed.contains(r#""value":7"#), "{signed}");
}

#[test]
fn strict_signs_all_rows_or_none() {
    let firm = Firm::new("Hansa Licht");
    let sheet = firm.put("products.csv", b"SKU,Name,Unit\nLAMP,Lamp,pcs\n,Shade,pcs\n");
    let import = |flags: &[&str]| {
        let words = [&["import", &sheet, "--as", "products"], flags].concat();
        firm.signed_by(|| assert_eq!(firm.command(&words).0, Some(1))).len()
    };
    assert_eq!(import(&["--strict"]), 0);
    assert_eq!(import(&["--strict-mode", "--confirm"]), 0);
    assert_eq!(import(&[]), 1);
}
