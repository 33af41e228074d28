//! Tests that validators running as real processes detect a double voter and record the offence by themselves.

use crate::double_vote::vote_twice;
use ledger::{Party, SecretKey};
use node::{DataFolder, Invitation, KeyLock, Keystore};
use sealroad_tests::desktop::PASSPHRASE;
use sealroad_tests::peer_client::PeerClient;
use serde_json::Value;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use test_support::ports::reserve_range;
use test_support::{TIMEOUT, TempFolder};

const OFFENDER: usize = 3;

fn cli_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_sealroad-terminal"));
    command
        .env("SEALROAD_PASSPHRASE", PASSPHRASE)
        .env("LANG", "C")
        .env_remove("LC_ALL");
    command.args(arguments).stdin(Stdio::null());
    command
}

/// Runs a command that must succeed and returns its JSON output.
pub fn run_json(arguments: &[&str]) -> Value {
    let output = cli_command(arguments).output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    serde_json::from_slice(&output.stdout).unwrap()
}

/// A validator or a desktop as a process.
pub struct Process(Child);

impl Process {
    pub fn start(command: &str, data: &str) -> Self {
        let arguments: Vec<&str> = command.split(' ').chain(["--data", data]).collect();
        let mut child = cli_command(&arguments)
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap())
            .read_line(&mut line)
            .unwrap();
        let running = Self(child);
        assert!(serde_json::from_str::<Value>(&line).is_ok(), "{data}: {line}");
        running
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.0.kill().unwrap_or_default();
        let _ended = self.0.wait();
    }
}

fn query_status(data: &str) -> Value {
    run_json(&["status", "--json", "--data", data])
}

/// Polls the status of each data folder until the condition holds.
fn wait_for_status(data: &[String], awaited: &str, condition: impl Fn(&Value) -> bool) {
    for one in data {
        let last = std::cell::RefCell::new(Value::Null);
        let holds = || {
            last.replace(query_status(one));
            condition(&last.borrow())
        };
        crate::testnet::wait_within(TIMEOUT, holds, || format!("{one}: {awaited}: {:#}", last.borrow()));
    }
}

/// Reads the node key and the vote key from a validator's folder.
fn read_keys(data: &str) -> [SecretKey; 2] {
    let folder = DataFolder::open(Path::new(data)).unwrap();
    let mut keys = Keystore::open(&folder, &KeyLock::Passphrase(PASSPHRASE.to_owned())).unwrap();
    ["node", "vote"].map(|name| keys.take(name).unwrap())
}

/// Counts a validator's double votes in a status list, `validators` or `removed`.
fn offence_count(status: &Value, list: &str, key: &str) -> usize {
    let validators = status[list].as_array().unwrap();
    let offender = validators.iter().find(|validator| validator["key"] == key);
    offender.map_or(0, |one| one["offences"].as_array().map_or(0, Vec::len))
}

/// An alliance of processes, with the offender's keys.
struct ProcessAlliance {
    folder: TempFolder,
    data: Vec<String>,
    vote: SecretKey,
    network: ledger::Hash,
    /// Clients of the other validators that use the offender's node key.
    offender_clients: Vec<PeerClient>,
}

impl ProcessAlliance {
    fn create() -> Self {
        let folder = TempFolder::new("processes");
        let root = folder.0.join("lane");
        let line = format!(
            "network new --name Lane --validators 4 --port {} --json --dir",
            reserve_range(4)
        );
        let dir = root.display().to_string();
        run_json(&line.split(' ').chain([dir.as_str()]).collect::<Vec<_>>());
        let of = |at: usize| root.join(format!("validator-{at}")).display().to_string();
        let data: Vec<String> = (1..=4).map(of).collect();
        let invitation = Invitation::parse(&std::fs::read(root.join("invitation.json")).unwrap()).unwrap();
        let [_, vote] = read_keys(&data[OFFENDER]);
        let network = invitation.genesis.network();
        let others = invitation
            .seats
            .iter()
            .filter(|descriptor| descriptor.vote != vote.public());
        let client = |descriptor| {
            let [node, _] = read_keys(&data[OFFENDER]);
            PeerClient::with_key(node, network, descriptor)
        };
        Self {
            offender_clients: others.map(client).collect(),
            folder,
            data,
            vote,
            network,
        }
    }

    fn start(&self) -> Vec<Process> {
        self.data.iter().map(|data| Process::start("validator", data)).collect()
    }

    /// Joins and starts a light desktop; returns it with its data folder.
    fn start_desktop(&self) -> (Process, String) {
        let [file, data] =
            ["lane/invitation.json", "desktop"].map(|name| self.folder.0.join(name).display().to_string());
        let joins = format!("network join {file} --data {data} --name Desktop --country DE --json");
        run_json(&joins.split(' ').collect::<Vec<_>>());
        (Process::start("serve", &data), data)
    }

    fn offender_key(&self) -> String {
        self.vote.public().to_string()
    }

    /// Signs two votes for the next height until the offence is recorded.
    fn vote_twice(&self) {
        let last = std::cell::RefCell::new(Value::Null);
        let listed = || {
            let status = query_status(&self.data[0]);
            let height = status["height"].as_u64().unwrap() + 1;
            vote_twice(
                &self.vote,
                &self.network,
                &self.offender_clients,
                ledger::VoteKind::Prevote,
                height,
            );
            let listed = offence_count(&status, "validators", &self.offender_key()) > 0;
            last.replace(status);
            listed
        };
        crate::testnet::wait_within(TIMEOUT, listed, || format!("not on record: {:#}", last.borrow()));
    }

    /// Runs a `network` subcommand as a validator's operator; no argument may contain spaces.
    fn run_network_command(&self, at: usize, args: &str) -> Value {
        let line = format!("network {args} --json --data");
        let line: Vec<&str> = line.split(' ').chain([self.data[at].as_str()]).collect();
        let receipt = run_json(&line);
        assert_ne!(receipt["status"], "refused", "{args}");
        // Soon after a start the others may be unreachable; the record then waits in the outbox until it is confirmed.
        wait_for_status(&self.data[at..=at], args, |status| status["unsent"] == 0);
        receipt
    }
}

#[test]
fn double_voter_is_listed_on_every_node() {
    let alliance = ProcessAlliance::create();
    let data = &alliance.data;
    let key = alliance.offender_key();
    let listed = |status: &Value| offence_count(status, "validators", &key) > 0;
    // The offender's validator runs normally while its keys also sign elsewhere.
    let running = alliance.start();
    wait_for_status(data, "the first block", |status| status["height"].as_u64() > Some(0));
    alliance.vote_twice();
    wait_for_status(data, "the offence", listed);
    drop(running);
    let mut running = alliance.start();
    wait_for_status(data, "the offence after a restart", listed);
    let (_desktop, desktop) = alliance.start_desktop();
    let desktop = std::slice::from_ref(&desktop);
    wait_for_status(desktop, "the offence on a desktop", listed);
    // The others vote it out.
    let proposed = alliance.run_network_command(0, &format!("set-validators --remove {key} --reason double-vote"));
    let id = proposed["record"].as_str().unwrap();
    wait_for_status(&data[1..3], "the proposal", |status| status["proposals"][0]["id"] == id);
    alliance.run_network_command(1, &format!("set-validators --vote {id} yes"));
    alliance.run_network_command(2, &format!("set-validators --vote {id} yes"));
    drop(running.pop());
    // Each admission makes a block: the new set takes effect two blocks after the vote, and consensus continues without
    // the offender.
    for at in 0..3 {
        let seed = [u8::try_from(at).unwrap() + 1; 32];
        let newcomer = Party::of(SecretKey::from_seed(&seed).public());
        alliance.run_network_command(at, &format!("admit {newcomer} --reason new"));
    }
    let without = |status: &Value| status["quorum"]["of"] == 3 && offence_count(status, "removed", &key) > 0;
    wait_for_status(&data[..3], "the set without the offender, and its offence", without);
    // The desktop now uses only the other three.
    let without = |status: &Value| without(status) && status["peers"].as_array().unwrap().len() == 3;
    wait_for_status(desktop, "the same on a desktop", without);
}
