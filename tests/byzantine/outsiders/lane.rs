//! An alliance of two validator processes that log everything, and the desktops that join it.

use crate::processes::{Process, run_json};
use crate::testnet::wait;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::{Hash, Party, PublicKey};
use node::Invitation;
use rusqlite::{Connection, OpenFlags};
use sealroad_tests::desktop::Desktop;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::PathBuf;
use test_support::TempFolder;
use test_support::ports::reserve_range;

/// Each is needed for a quorum, so that both see every record and message.
pub const VALIDATORS: usize = 2;

pub struct Lane {
    running: Vec<Process>,
    pub invitation: Invitation,
    folder: TempFolder,
}

pub fn profile(name: &str, country: &str, role: &str) -> Value {
    json!({ "name": { "en": name }, "country": country, "identifiers": [], "roles": [role] })
}

impl Lane {
    pub fn start() -> Self {
        let folder = TempFolder::new("outsiders");
        let root = folder.0.join("lane");
        let port = reserve_range(VALIDATORS as u16);
        let line = format!("network new --name Lane --validators {VALIDATORS} --port {port} --json --dir");
        run_json(&line.split(' ').chain(root.to_str()).collect::<Vec<_>>());
        let mut lane = Self {
            running: Vec::new(),
            invitation: Invitation::parse(&std::fs::read(root.join("invitation.json")).unwrap()).unwrap(),
            folder,
        };
        let start = |at: usize| Process::start("--log-level trace validator", lane.data(at).to_str().unwrap());
        let running = (0..VALIDATORS).map(start).collect();
        lane.running = running;
        lane
    }

    /// A validator's data folder.
    pub fn data(&self, at: usize) -> PathBuf {
        self.folder.0.join(format!("lane/validator-{}", at + 1))
    }

    fn run(&self, at: usize, line: &str) -> Value {
        let data = self.data(at);
        let arguments = line.split(' ').chain(["--json", "--data"]).chain(data.to_str());
        run_json(&arguments.collect::<Vec<_>>())
    }

    /// The height that both validators have reached.
    pub fn height(&self) -> u64 {
        let heights = (0..VALIDATORS).map(|at| self.run(at, "status")["height"].as_u64().unwrap());
        heights.min().unwrap()
    }

    fn mailbox(&self, at: usize) -> rusqlite::Result<Connection> {
        Connection::open_with_flags(self.data(at).join("mailbox.db"), OpenFlags::SQLITE_OPEN_READ_ONLY)
    }

    /// Waits until a device of this key has called at every mailbox, so that others can seal to it.
    fn wait_until_listed(&self, key: &PublicKey) {
        let sql = "SELECT 1 FROM devices WHERE instr(CAST(certificate AS TEXT), ?1)";
        let member = format!(r#""key":"{key}""#);
        let lists = |at: usize| self.mailbox(at)?.query_row(sql, [&member], |_| Ok(()));
        wait(
            || (0..VALIDATORS).all(|at| lists(at).is_ok()),
            || format!("{key}: {:?}", lists(0)),
        );
    }

    /// The hashes of the files in the validators' mailboxes.
    pub fn stored_files(&self) -> BTreeSet<Hash> {
        let mut hashes = BTreeSet::new();
        for at in 0..VALIDATORS {
            let mailbox = self.mailbox(at).unwrap();
            let mut statement = mailbox.prepare("SELECT hash FROM files").unwrap();
            let rows = statement.query_map([], |row| row.get(0).map(Hash)).unwrap();
            hashes.extend(rows.map(Result::unwrap));
        }
        assert!(!hashes.is_empty(), "the document did not go through a mailbox");
        hashes
    }

    /// One vote of two admits a party.
    pub fn admit(&self, party: &Party) {
        assert_ne!(
            self.run(0, &format!("network admit {party} --reason known"))["status"],
            "refused"
        );
    }

    pub fn suspend(&self, party: &Party) {
        for at in 0..VALIDATORS {
            assert_ne!(
                self.run(at, &format!("network suspend {party} --reason fraud"))["status"],
                "refused"
            );
        }
    }

    fn set_up(&self, name: &str, mut call: Value) -> Desktop {
        call["invitation"] = json!(STANDARD.encode(self.invitation.to_text()));
        Desktop::set_up(self.folder.0.join(name), call)
    }

    /// The running desktop of a firm that has opened the invitation.
    pub fn invite(&self, name: &str, profile: Value) -> Desktop {
        self.set_up(name, json!({ "call": "set-up", "profile": profile }))
    }

    /// The stopped desktop of an admitted, registered firm.
    pub fn join(&self, name: &str, profile: Value) -> Desktop {
        let mut desktop = self.invite(name, profile);
        self.admit(&desktop.party);
        desktop.wait_until_sent();
        self.wait_until_listed(desktop.party.root_key());
        desktop.stop();
        desktop
    }

    /// A second, stopped desktop of a firm, whose key has a mandate for everything.
    pub fn add_clerk(&self, firm: &mut Desktop) -> Desktop {
        let mut clerk = self.set_up("clerk", json!({ "call": "join-firm", "party": firm.party }));
        clerk.stop();
        let key = clerk.signing_key().public();
        let mandate = json!({ "key": key, "label": "Clerk", "holder": "clerk", "kinds": ["*"] });
        firm.run(|firm| firm.sign("parties.mandate-granted", mandate));
        clerk.run(|_| self.wait_until_listed(&key));
        clerk
    }

    pub fn stop(&mut self) {
        self.running.clear();
    }
}
