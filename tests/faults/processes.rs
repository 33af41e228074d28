//! Helpers that run validators and CLI commands as processes of the real binary.

use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, Instant};
use test_support::TIMEOUT;
use test_support::ports::reserve_range;

pub const VALIDATORS: usize = 4;

/// Builds a `sealroad` command, run through the wrapper program if one is given.
pub fn sealroad_command(wrapper: &[String], arguments: &[&str]) -> Command {
    wrapped_command(env!("CARGO_BIN_EXE_sealroad-terminal"), wrapper, arguments)
}

pub fn wrapped_command(program: &str, wrapper: &[String], arguments: &[&str]) -> Command {
    let mut command = match wrapper {
        [] => Command::new(program),
        [first, rest @ ..] => {
            let mut command = Command::new(first);
            command.args(rest).arg(program);
            command
        }
    };
    command
        .args(arguments)
        .env("SEALROAD_PASSPHRASE", "only to try it out")
        .env("LANG", "C");
    command.env_remove("LC_ALL").stdin(Stdio::null());
    command
}

/// Runs a command that must succeed and parses its JSON output.
pub fn run_json_with(wrapper: &[String], arguments: &[&str]) -> Value {
    output_json(sealroad_command(wrapper, arguments), arguments)
}

fn output_json(mut command: Command, arguments: &[&str]) -> Value {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Lets this process read a folder's databases.
pub fn unlock(folder: &Path) {
    if node::is_locked(folder) {
        node::Keystore::open_in(folder, &node::KeyLock::Passphrase("only to try it out".to_owned())).unwrap();
    }
}

pub fn is_clean(folder: impl AsRef<Path>) -> bool {
    unlock(folder.as_ref());
    node::fsck(folder.as_ref()).unwrap().clean
}

pub fn run_json(arguments: &[&str]) -> Value {
    run_json_with(&[], arguments)
}

/// A running validator process, killed on drop.
pub struct ValidatorProcess(Child);

impl ValidatorProcess {
    pub fn start(data: &str) -> Self {
        Self::start_wrapped(&[], data)
    }

    pub fn start_with(data: &str, options: &[&str]) -> Self {
        Self::spawn(sealroad_command(
            &[],
            &[&["validator", "--data", data], options].concat(),
        ))
    }

    pub fn start_wrapped(wrapper: &[String], data: &str) -> Self {
        Self::spawn(sealroad_command(wrapper, &["validator", "--data", data]))
    }

    /// Starts a validator of another build.
    pub fn start_build(program: &str, data: &str) -> Self {
        Self::spawn(wrapped_command(program, &[], &["validator", "--data", data]))
    }

    fn spawn(mut command: Command) -> Self {
        // A wrapper may run the program as its own child; one process group lets both be killed together.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let command = command.stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap())
            .read_line(&mut line)
            .unwrap();
        assert!(line.contains("height"), "it is not ready: {line}");
        Self(child)
    }

    pub fn signal(&self, signal: &str) {
        let id = self.0.id().to_string();
        assert!(Command::new("kill").args([signal, &id]).status().unwrap().success());
    }

    /// Peak resident memory, in KiB.
    pub fn peak_memory_kib(&self) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.0.id())).unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
        line.trim().trim_end_matches(" kB").parse().unwrap()
    }
}

impl Drop for ValidatorProcess {
    fn drop(&mut self) {
        let group = format!("-{}", self.0.id());
        let _ended_already = if cfg!(unix) {
            Command::new("kill").args(["-KILL", "--", &group]).status().map(drop)
        } else {
            self.0.kill()
        };
        let _ended = self.0.wait();
    }
}

/// Creates a network of four validators in a folder, with this build or another.
pub fn create_network(scratch: &Path, build: Option<&str>) {
    let lane = scratch.join("lane").display().to_string();
    let count = VALIDATORS.to_string();
    let port = reserve_range(VALIDATORS as u16).to_string();
    let line = [
        "network",
        "new",
        "--name",
        "Lane",
        "--validators",
        &count,
        "--port",
        &port,
        "--dir",
        &lane,
        "--json",
    ];
    let program = build.unwrap_or(env!("CARGO_BIN_EXE_sealroad-terminal"));
    output_json(wrapped_command(program, &[], &line), &line);
}

/// The data folder of a validator of the network created in `scratch`.
pub fn validator_dir(scratch: &Path, at: usize) -> String {
    scratch.join(format!("lane/validator-{}", at + 1)).display().to_string()
}

pub fn query_height(data: &str) -> u64 {
    height_with(&[], data)
}

pub fn height_with(wrapper: &[String], data: &str) -> u64 {
    let status = run_json_with(wrapper, &["status", "--json", "--data", data]);
    status["height"].as_u64().unwrap()
}

/// Polls until the condition holds; panics on timeout.
pub fn wait_until(condition: impl Fn() -> bool, describe_failure: impl Fn() -> String) {
    let started = Instant::now();
    while !condition() {
        assert!(started.elapsed() < TIMEOUT, "{}", describe_failure());
        // Each poll starts processes, which compete with the validators for the CPU.
        std::thread::sleep(Duration::from_millis(100));
    }
}

/// Votes as a validator's operator to admit a new party, and returns the command's output. The command fails if the
/// operator cannot register.
pub fn vote_to_admit(wrapper: &[String], data: &str, newcomer: u8) -> Output {
    let key = ledger::SecretKey::from_seed(&[newcomer; 32]).public();
    let party = ledger::Party::of(key).to_string();
    let line = [
        "network",
        "admit",
        &party,
        "--reason",
        "known to us",
        "--data",
        data,
        "--json",
    ];
    sealroad_command(wrapper, &line).output().unwrap()
}

/// Like `vote_to_admit`, but the command must succeed. Returns the vote's status.
pub fn admit(wrapper: &[String], data: &str, newcomer: u8) -> String {
    let output = vote_to_admit(wrapper, data, newcomer);
    assert!(output.status.success(), "{output:?}");
    let reply: Value = serde_json::from_slice(&output.stdout).unwrap();
    reply["status"].as_str().unwrap().to_owned()
}
