//! Three firms trade through a real S3 server. Each turn of a firm is a process in a network namespace of its own, which
//! has no interface to the outside: its only way to the storage is a socket file that it connects to.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex};

use bench::website::StorageHost;
use sealroad_tests::desktop::{Desktop, PASSPHRASE};
use serde_json::{Value, json};
use test_support::TempFolder;
use test_support::ports::reserve_range;

use crate::passport_page::here_and_now;

const TEST: &str = "partners::three_firms_that_never_meet_online_get_only_their_own";
const TURN_VARIABLE: &str = "SEALROAD_TEST_TURN";
const EXPORTER: &str = "Minghui Lighting";
const FORWARDER: &str = "Silkway Freight";
const BUYER: &str = "Rheinlicht Import";
const SUPPLIER: &str = "Keqiao Filament";
const ORDER: &str = "SO-MARK-7731";
const LOT: &str = "LOT-MARK-5519";
/// The order's total in cents.
const TOTAL: &str = "73917300";

/// What one firm does while the others are off.
type Turn = (&'static str, fn(&Firm));

const TURNS: &[Turn] = &[
    (EXPORTER, invite_both),
    (FORWARDER, |firm| firm.accept("F")),
    (BUYER, |firm| firm.accept("B")),
    (EXPORTER, confirm_and_ship),
    (FORWARDER, report_departure),
    (EXPORTER, |firm| firm.expect_status("shipments", "under-way")),
    (BUYER, receive),
    (EXPORTER, invoice_and_recall),
    (BUYER, see_invoice_and_recall),
];

struct Firm {
    root: PathBuf,
    name: &'static str,
}

impl Firm {
    fn open(&self) -> Desktop {
        Desktop::open(self.root.join(self.name))
    }

    /// Runs `sealroad partners …`, and returns what it prints.
    fn partners(&self, arguments: &[&str]) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_sealroad-terminal"));
        command
            .arg("partners")
            .args(arguments)
            .arg("--data")
            .arg(self.root.join(self.name));
        let output = command.env("SEALROAD_PASSPHRASE", PASSPHRASE).output().unwrap();
        assert!(output.status.success(), "{arguments:?}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn accept(&self, number: &str) {
        self.partners(&["accept", &std::fs::read_to_string(self.root.join(number)).unwrap()]);
    }

    fn expect_status(&self, table: &str, status: &str) {
        self.partners(&["sync"]);
        assert_eq!(only_row(&self.open(), table)["status"], status);
    }

    /// Works in the program, closes it, and syncs.
    fn work(&self, work: impl FnOnce(&Desktop)) {
        work(&self.open());
        self.partners(&["sync"]);
    }
}

fn profile(name: &str, role: &str) -> Value {
    json!({ "name": { "en": name }, "country": "CN", "identifiers": [], "roles": [role], "visibility": "listed" })
}

fn own(desktop: &Desktop, kind: &str, number: &str) -> String {
    format!("{kind}:{}:{number}", desktop.party)
}

fn pieces(count: i64) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

fn only_row(desktop: &Desktop, table: &str) -> Value {
    let mut page = desktop.call(
        json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10 }),
    );
    assert_eq!(page["total"], 1, "{table}");
    page["rows"][0].take()
}

fn sign_review(desktop: &Desktop, review: &Value) {
    desktop.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn invite_both(firm: &Firm) {
    let desktop = firm.open();
    desktop.call(serde_json::from_slice(&std::fs::read(firm.root.join("storage.json")).unwrap()).unwrap());
    for (number, name, role) in [
        ("F", FORWARDER, "forwarder"),
        ("B", BUYER, "buyer"),
        ("M", SUPPLIER, "manufacturer"),
    ] {
        desktop.sign(
            "parties.partner-named",
            json!({ "number": number, "profile": profile(name, role) }),
        );
    }
    drop(desktop);
    for number in ["F", "B"] {
        std::fs::write(firm.root.join(number), firm.partners(&["invite", number])).unwrap();
    }
}

fn confirm_and_ship(firm: &Firm) {
    assert!(firm.partners(&["sync"]).contains(BUYER));
    firm.partners(&["confirm", "F"]);
    firm.partners(&["confirm", BUYER]);
    firm.work(|desktop| {
        let [product, buyer, shipment] =
            [("product", "L"), ("partner", "B"), ("shipment", "S-1")].map(|(kind, number)| own(desktop, kind, number));
        desktop.sign(
            "supply-chain.product-defined",
            json!({ "number": "L", "name": { "en": "Lamp" }, "unit": "H87" }),
        );
        let lot = json!({ "number": LOT, "product": product, "origin": "CN", "quantity": pieces(100),
            "maker": { "partner": own(desktop, "partner", "M") } });
        desktop.sign("supply-chain.lot-made", here_and_now(lot));
        let hamburg = json!({ "name": "Hamburg", "locode": "DEHAM" });
        let input = json!({ "purpose": "sale", "number": ORDER, "party": { "partner": buyer }, "currency": "USD",
            "lines": [{ "product": { "known": product }, "quantity": pieces(100), "price": 73_917_300 }],
            "delivery": { "incoterm": "CIF", "place": hamburg, "by": "2099-01-01T00:00:00.000Z" } });
        sign_review(
            desktop,
            &desktop.call(json!({ "call": "order-review", "input": input })),
        );
        let leg = json!({ "from": { "name": "Ningbo", "locode": "CNNBO" }, "to": hamburg, "mode": "vessel" });
        let plan = json!({ "number": "S-1", "consignor": { "party": desktop.party }, "consignee": { "partner": buyer },
            "legs": [leg], "orders": [own(desktop, "order", ORDER)] });
        desktop.sign("logistics.shipment-planned", plan);
        let contents = json!([{ "subject": own(desktop, "lot", LOT), "quantity": pieces(100) }]);
        let packed = json!({ "shipment": shipment, "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
        desktop.sign("logistics.packed", here_and_now(packed));
        desktop.call(json!({ "call": "partner-send", "about": shipment, "partner": own(desktop, "partner", "F") }));
    });
}

fn report_departure(firm: &Firm) {
    firm.partners(&["sync"]);
    firm.work(|desktop| {
        let job = only_row(desktop, "shipments")["subject"].take();
        desktop.sign(
            "logistics.departed",
            here_and_now(json!({ "shipment": job, "mode": "vessel" })),
        );
    });
}

fn receive(firm: &Firm) {
    firm.expect_status("shipments", "under-way");
    firm.work(|desktop| {
        let [order, shipment] = ["orders", "shipments"].map(|table| only_row(desktop, table)["subject"].take());
        let lines =
            json!([{ "product": own(desktop, "product", "L"), "received": pieces(100), "rejected": pieces(0) }]);
        let input = json!({ "order": order, "shipment": shipment, "lines": lines, "packages": 1 });
        sign_review(
            desktop,
            &desktop.call(json!({ "call": "review-goods-receipt", "input": input })),
        );
    });
}

fn invoice_and_recall(firm: &Firm) {
    firm.expect_status("orders", "received");
    firm.work(|desktop| {
        let invoice = json!({ "number": "INV-1", "buyer": { "partner": own(desktop, "partner", "B") },
            "order": own(desktop, "order", ORDER), "due": "2099-01-01T00:00:00.000Z" });
        let amount = json!({ "amount": { "amount": 73_917_300, "currency": "USD" } });
        desktop.sign_with("marketplace.invoiced", invoice, amount, &[]);
        let terms = json!({ "hazard": "serious", "reason": { "en": "Overheats" }, "instruction": { "en": "Stop" }, "contact": "" });
        let scope = json!({ "subjects": [own(desktop, "lot", LOT)] });
        let recall = desktop.call(json!({ "call": "recall-review", "scope": scope, "terms": terms }));
        sign_review(desktop, &recall["review"]);
    });
}

fn see_invoice_and_recall(firm: &Firm) {
    firm.expect_status("lots", "recalled");
    let desktop = firm.open();
    let purchase = desktop.call(json!({ "call": "open", "subject": only_row(&desktop, "orders")["subject"] }));
    assert_eq!(purchase["copies"][0]["invoices"][0]["total"].to_string(), TOTAL);
}

/// Copies until the end, and keeps a copy.
fn pump(mut from: impl Read, mut to: impl Write, seen: &Mutex<Vec<u8>>) {
    let mut buffer = [0; 16_384];
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        seen.lock().unwrap().extend_from_slice(&buffer[..length]);
        if to.write_all(&buffer[..length]).is_err() {
            break;
        }
    }
}

fn join(tcp: TcpStream, socket: UnixStream, seen: &Arc<Mutex<Vec<u8>>>) {
    let ends = Arc::new((tcp, socket, Arc::clone(seen)));
    for is_from_tcp in [true, false] {
        let ends = Arc::clone(&ends);
        std::thread::spawn(move || {
            let (tcp, socket, seen) = &*ends;
            if is_from_tcp {
                pump(tcp, socket, seen)
            } else {
                pump(socket, tcp, seen)
            }
            let _closed = (tcp.shutdown(Shutdown::Both), socket.shutdown(Shutdown::Both));
        });
    }
}

/// Inside the namespace: offers the storage on the port that its addresses are signed for, and takes the turn.
fn take_turn(turn: &str) {
    let (index, address, root): (usize, String, PathBuf) = serde_json::from_str(turn).unwrap();
    assert!(
        Command::new("ip")
            .args(["link", "set", "lo", "up"])
            .status()
            .unwrap()
            .success()
    );
    let listener = TcpListener::bind(address).unwrap();
    let socket = root.join("storage.sock");
    std::thread::spawn(move || {
        for tcp in listener.incoming() {
            join(tcp.unwrap(), UnixStream::connect(&socket).unwrap(), &Arc::default());
        }
    });
    let (name, work) = TURNS[index];
    work(&Firm { root, name });
}

fn holds(folder: &Path, marks: &[&str]) -> Vec<bool> {
    let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let content = Vec::from_iter(files.flat_map(|file| crate::unlocked::content(&file, PASSPHRASE)));
    let content = String::from_utf8_lossy(&content);
    marks.iter().map(|mark| content.contains(mark)).collect()
}

#[test]
#[ignore = "needs SeaweedFS and network namespaces"]
fn three_firms_that_never_meet_online_get_only_their_own() {
    if let Ok(turn) = std::env::var(TURN_VARIABLE) {
        return take_turn(&turn);
    }
    let root = TempFolder::new("partners");
    let host = StorageHost::start(&root.join("storage"), std::array::from_fn(|_| reserve_range(1))).unwrap();
    std::fs::write(root.join("storage.json"), host.letters_call().to_string()).unwrap();
    for (name, role) in [(EXPORTER, "exporter"), (FORWARDER, "forwarder"), (BUYER, "buyer")] {
        Desktop::set_up(
            root.join(name),
            json!({ "call": "set-up", "profile": profile(name, role) }),
        );
    }
    let address = host.gateway.url.trim_start_matches("http://").to_owned();
    let traffic = Arc::new(Mutex::new(Vec::new()));
    let listener = UnixListener::bind(root.join("storage.sock")).unwrap();
    let storage = address.clone();
    let seen = Arc::clone(&traffic);
    std::thread::spawn(move || {
        for socket in listener.incoming() {
            join(TcpStream::connect(&storage).unwrap(), socket.unwrap(), &seen);
        }
    });
    for index in 0..TURNS.len() {
        let mut command = Command::new("unshare");
        command
            .arg("--net")
            .arg(std::env::current_exe().unwrap())
            .args(["--exact", TEST, "--ignored"]);
        let output = command
            .env(TURN_VARIABLE, json!([index, address, root.path()]).to_string())
            .output()
            .unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(printed.contains("1 passed"), "turn {index}: {printed}");
    }

    let marks = [EXPORTER, BUYER, SUPPLIER, ORDER, LOT, TOTAL];
    assert_eq!(holds(&root.join(EXPORTER), &marks), [true; 6]);
    assert_eq!(holds(&root.join(BUYER), &marks), [true, true, false, true, true, true]);
    assert_eq!(
        holds(&root.join(FORWARDER), &marks),
        [true, true, false, false, false, false]
    );
    let traffic = String::from_utf8_lossy(&traffic.lock().unwrap()).into_owned();
    assert!(traffic.contains("sealroad-sealed.1") && traffic.contains("304 Not Modified"));
    for mark in marks.into_iter().chain([FORWARDER, "did:key", "Overheats"]) {
        assert!(!traffic.contains(mark), "{mark}");
    }
}
