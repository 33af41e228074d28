//! Tests that an alliance at work goes from the previous release to this one, a machine at a time.

use crate::processes::{VALIDATORS, ValidatorProcess, create_network, validator_dir, wrapped_command};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Stdio};
use systems::RuleSet;
use test_support::{TempFolder, poll};

const THIS_BUILD: &str = env!("CARGO_BIN_EXE_sealroad-terminal");
const SHEETS: [(&str, &str); 4] = [
    ("products", "SKU,Name,Unit\nLAMP,Desk lamp,pcs"),
    (
        "partners",
        "Number,Name,Country,Address\nK1,Weber Leuchten GmbH,DE,Am Ring 2",
    ),
    (
        "lots",
        "Lot,SKU,Quantity,Date,Place,Origin\nL1,LAMP,50,2026-01-05,Ningbo,CN",
    ),
    (
        "orders",
        "Order,Customer,SKU,Qty,Price,Currency,Incoterm\nSO-7,Weber Leuchten GmbH,LAMP,3,12.34,EUR,FOB Ningbo",
    ),
];

#[track_caller]
fn run(program: &str, scratch: &TempFolder, line: &str) -> String {
    let mut command = wrapped_command(program, &[], &Vec::from_iter(line.split(' ')));
    let output = command.current_dir(scratch.path()).output().unwrap();
    assert!(output.status.success(), "{line}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// The member's `sealroad serve`, killed on drop.
struct Desktop {
    process: Child,
    ready: Value,
}

impl Drop for Desktop {
    fn drop(&mut self) {
        let _may_have_ended = self.process.kill().and_then(|()| self.process.wait());
    }
}

impl Desktop {
    fn start(program: &str, scratch: &TempFolder) -> Self {
        let mut command = wrapped_command(program, &[], &["serve", "--data", "member"]);
        let process = command
            .current_dir(scratch.path())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut desktop = Self {
            process,
            ready: Value::Null,
        };
        let mut line = String::new();
        BufReader::new(desktop.process.stdout.as_mut().unwrap())
            .read_line(&mut line)
            .unwrap();
        desktop.ready = serde_json::from_str(&line).unwrap();
        desktop
    }

    fn call(&self, call: &Value) -> Value {
        let [url, token] = ["url", "token"].map(|name| self.ready[name].as_str().unwrap());
        let host = url.trim_start_matches("http://").trim_end_matches('/');
        let body = call.to_string();
        let head = format!("POST /call HTTP/1.0\r\nHost: {host}\r\nx-sealroad-token: {token}");
        let mut stream = TcpStream::connect(host).unwrap();
        let mut response = String::new();
        write!(stream, "{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).unwrap();
        stream.read_to_string(&mut response).unwrap();
        assert_eq!(response.split(' ').nth(1), Some("200"), "{call}: {response}");
        serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
    }

    #[track_caller]
    fn wait_for(&self, call: &str, holds: impl Fn(&Value) -> bool) {
        poll(|| {
            let reply = self.call(&json!({ "call": call }));
            holds(&reply).then_some(()).ok_or_else(|| reply.to_string())
        });
    }

    #[track_caller]
    fn wait_until_confirmed(&self) {
        self.wait_for("session", |session| {
            session["party_view"].is_object() && session["unsent"] == 0
        });
        assert_eq!(self.call(&json!({ "call": "desks" }))["aside"], json!([]));
    }

    /// Returns the id of the first record.
    fn sign(&self, review: &Value) -> Value {
        let sign = json!({ "call": "sign", "review": self.call(review)["review"], "draft": null });
        self.call(&sign)["records"][0][0].take()
    }

    fn pay_one_euro(&self, party: &str) -> Value {
        let input = json!({ "about": format!("invoice:{party}:INV-1"), "amount": 100 });
        self.sign(&json!({ "call": "payment-review", "input": input }))
    }
}

/// Admits a member, which invoices an order of 37.02 euros. Returns its desktop and its party.
fn start_business(released: &str, scratch: &TempFolder) -> (Desktop, String) {
    let run = |line: &str| run(released, scratch, line);
    let joined = run("network join lane/invitation.json --name Lamps --country CN --json --data member");
    let joined: Value = serde_json::from_str(&joined).unwrap();
    let party = joined["party"].as_str().unwrap();
    // Two of four operators admit a member; a third vote would be refused.
    for at in 1..=2 {
        run(&format!(
            "network admit {party} --reason known --data lane/validator-{at}"
        ));
    }
    let desktop = Desktop::start(released, scratch);
    desktop.wait_until_confirmed();
    for (kind, sheet) in SHEETS {
        std::fs::write(scratch.join("sheet.csv"), sheet).unwrap();
        run(&format!("import sheet.csv --as {kind} --data member"));
        desktop.wait_until_confirmed();
    }
    let input = json!({ "about": format!("order:{party}:SO-7"), "number": "INV-1" });
    desktop.sign(&json!({ "call": "billing-review", "input": input }));
    desktop.wait_until_confirmed();
    run(&format!(
        "export --subject lot:{party}:L1 --for public --out before.json --data member"
    ));
    (desktop, party.to_owned())
}

#[track_caller]
fn assert_lists(scratch: &TempFolder, open_amount: &str) {
    for (table, texts) in [
        ("lots", ["L1", "Desk lamp"]),
        ("orders", ["SO-7", "Weber Leuchten GmbH"]),
        ("invoices", ["37.02", open_amount]),
    ] {
        poll(|| {
            run(
                THIS_BUILD,
                scratch,
                &format!("export --table {table} --out list.csv --data member"),
            );
            let list = std::fs::read_to_string(scratch.join("list.csv")).unwrap();
            texts.iter().all(|text| list.contains(text)).then_some(()).ok_or(list)
        });
    }
}

#[test]
#[ignore = "needs SEALROAD_RELEASED_BUILD: `cargo xtask builds` sets it"]
fn working_alliance_is_updated_from_the_previous_release() {
    let released = std::env::var("SEALROAD_RELEASED_BUILD").unwrap();
    let scratch = TempFolder::new("upgrade");
    let run = |line: &str| run(THIS_BUILD, &scratch, line);
    create_network(scratch.path(), Some(&released));
    let start = |program: &str, at| {
        Some(ValidatorProcess::start_build(
            program,
            &validator_dir(scratch.path(), at),
        ))
    };
    let mut validators = Vec::from_iter((0..VALIDATORS).map(|at| start(&released, at)));
    let (desktop, party) = start_business(&released, &scratch);
    for (at, validator) in validators.iter_mut().enumerate() {
        *validator = None;
        desktop.pay_one_euro(&party);
        *validator = start(THIS_BUILD, at);
        desktop.wait_until_confirmed();
    }

    // The desktop is updated with a payment in its outbox.
    validators.truncate(2);
    let old_payment = desktop.pay_one_euro(&party);
    drop(desktop);
    let desktop = Desktop::start(THIS_BUILD, &scratch);
    validators.extend((2..VALIDATORS).map(|at| start(THIS_BUILD, at)));
    desktop.wait_until_confirmed();
    assert_lists(&scratch, "32.02");

    desktop.wait_for("network", |page| page["rules"]["current"] == RuleSet::NEWEST.number());
    desktop.sign(&json!({ "call": "review-void", "record": old_payment }));
    desktop.wait_until_confirmed();
    assert_lists(&scratch, "33.02");

    run(&format!(
        "export --subject lot:{party}:L1 --for public --out after.json --data member"
    ));
    run("export --anchor --out anchor.json --data member");
    drop((desktop, validators));
    for file in ["before", "after"] {
        run(&format!("verify {file}.json --anchor anchor.json"));
    }
    run("fsck --data member");
    for at in 1..=VALIDATORS {
        run(&format!("fsck --data lane/validator-{at}"));
    }
}
