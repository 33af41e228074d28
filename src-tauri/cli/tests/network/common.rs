//! Test helpers that run nodes as processes on loopback and drive them through the CLI.

use serde_json::Value;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, Instant};
use test_support::{TIMEOUT, TempFolder};

/// Sets the environment that every test process uses.
pub fn with_test_env(command: &mut Command) -> &mut Command {
    command
        .env("SEALROAD_PASSPHRASE", "only to try it out")
        .env("LANG", "C")
        .env_remove("LC_ALL")
        .stdin(Stdio::null())
}

fn sealroad_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_sealroad"));
    with_test_env(&mut command).args(arguments);
    command
}

/// Splits a command line whose arguments contain no spaces.
pub fn split_args(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

pub fn sealroad(arguments: &[&str]) -> Output {
    sealroad_command(arguments).output().unwrap()
}

/// Runs a command that must succeed and returns its JSON output.
pub fn run_json(arguments: &[&str]) -> Value {
    let output = sealroad(arguments);
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{arguments:?}: {error}: {output:?}"))
}

/// Like [`run_json`], with `text` on standard input.
pub fn json_with_stdin(text: &str, arguments: &[&str]) -> Value {
    let mut child = sealroad_command(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{arguments:?}: {error}: {output:?}"))
}

/// A child process that has printed its ready line.
pub struct NodeProcess {
    child: Child,
    pub ready: Value,
}

impl NodeProcess {
    pub fn start(arguments: &[&str]) -> Self {
        let mut child = sealroad_command(arguments)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut line = String::new();
        let mut out = BufReader::new(child.stdout.take().unwrap());
        out.read_line(&mut line).unwrap();
        let ready = serde_json::from_str(&line).unwrap_or_else(|error| {
            let mut stderr = String::new();
            child.kill().unwrap_or_default();
            child.stderr.take().unwrap().read_to_string(&mut stderr).unwrap();
            panic!("{arguments:?}: {error}: {line}{stderr}")
        });
        Self { child, ready }
    }

    /// Makes an HTTP call as the UI does and asserts success.
    pub fn call(&self, request: &Value) -> Value {
        let text = |name: &str| self.ready[name].as_str().unwrap();
        let host = text("url").trim_start_matches("http://");
        let body = request.to_string();
        let mut stream = TcpStream::connect(host).unwrap();
        write!(
            stream,
            "POST /call HTTP/1.1\r\nhost: {host}\r\nx-sealroad-token: {}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
            text("token"),
            body.len()
        )
        .unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        let (head, reply) = response.split_once("\r\n\r\n").unwrap();
        assert!(head.starts_with("HTTP/1.1 200 "), "{response}");
        serde_json::from_str(reply).unwrap()
    }

    /// Kills the process, like `kill -9`.
    pub fn kill(mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Sends SIGTERM and returns the exit code and standard error.
    pub fn terminate(mut self) -> (Option<i32>, String) {
        let id = self.child.id().to_string();
        assert!(Command::new("kill").args(["-TERM", &id]).status().unwrap().success());
        let code = self.child.wait().unwrap().code();
        let mut stderr = String::new();
        self.child.stderr.take().unwrap().read_to_string(&mut stderr).unwrap();
        (code, stderr)
    }
}

impl Drop for NodeProcess {
    fn drop(&mut self) {
        // The test may have ended the process already.
        self.child.kill().unwrap_or_default();
        let _ended = self.child.wait();
    }
}

/// The status of a node.
pub fn node_status(data: &str) -> Value {
    run_json(&["status", "--json", "--data", data])
}

/// Polls the status until the condition holds and returns it.
pub fn wait_for_status(data: &str, awaited: &str, condition: impl Fn(&Value) -> bool) -> Value {
    let started = Instant::now();
    loop {
        let status = node_status(data);
        if condition(&status) {
            return status;
        }
        assert!(started.elapsed() < TIMEOUT, "awaited: {awaited}; {status:#}");
        // Each poll starts a process, which competes with the nodes for the CPU.
        std::thread::sleep(Duration::from_millis(100));
    }
}

/// Returns a party's membership status, as reported by a node with views.
pub fn member_status<'a>(status: &'a Value, party: &str) -> Option<&'a str> {
    let members = status["members"].as_array().unwrap();
    members.iter().find(|member| member["party"] == party)?["standing"].as_str()
}

/// Returns whether the status lists the party under that name.
pub fn has_name(status: &Value, party: &str, name: &str) -> bool {
    let members = status["members"].as_array().unwrap();
    members
        .iter()
        .any(|member| member["party"] == party && member["name"]["en"] == name)
}

/// An alliance of validators, each a process.
pub struct Alliance {
    pub folder: TempFolder,
    pub validators: Vec<Option<NodeProcess>>,
}

impl Alliance {
    pub fn create(count: usize) -> Self {
        let folder = TempFolder::new("common");
        let founded = run_json(&[
            "network",
            "new",
            "--name",
            "Rail lane",
            "--validators",
            &count.to_string(),
            "--port",
            &test_support::ports::reserve_range(u16::try_from(count).unwrap()).to_string(),
            "--dir",
            &folder.path_of("lane"),
            "--json",
        ]);
        assert_eq!(founded["validators"].as_array().unwrap().len(), count);
        let mut alliance = Self {
            folder,
            validators: Vec::new(),
        };
        for index in 0..count {
            alliance.validators.push(None);
            alliance.start(index);
        }
        alliance
    }

    /// Returns a validator's data folder; `index` starts at 0.
    pub fn data_dir(&self, index: usize) -> String {
        self.folder.path_of(&format!("lane/validator-{}", index + 1))
    }

    pub fn start(&mut self, index: usize) {
        self.validators[index] = Some(NodeProcess::start(&["validator", "--data", &self.data_dir(index)]));
    }

    pub fn kill(&mut self, index: usize) {
        self.validators[index].take().unwrap().kill();
    }

    /// Joins a company from its own data folder and returns its party id.
    pub fn join(&self, name: &str) -> String {
        let file = self.folder.path_of("lane/invitation.json");
        let data = self.folder.path_of(name);
        let joined = run_json(&[
            "network",
            "join",
            &file,
            "--data",
            &data,
            "--name",
            name,
            "--country",
            "DE",
            "--json",
        ]);
        joined["party"].as_str().unwrap().to_owned()
    }

    /// Casts a validator's vote to admit a party and returns the receipt.
    pub fn admit(&self, index: usize, party: &str) -> Value {
        run_json(&[
            "network",
            "admit",
            party,
            "--reason",
            "known to us",
            "--data",
            &self.data_dir(index),
            "--json",
        ])
    }
}
