//! A validator or a desktop as a process of this program, driven through its local HTTP interface.

use crate::measure::{process_cpu_ms, process_resident_bytes};
use crate::network::bench_error;
use app::{ErrorCode, UserError};
use node::DataFolder;
use serde_json::{Value, json};
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// The passphrase of every throwaway keystore.
pub const PASSPHRASE: &str = "only to measure";
const CALL_TIMEOUT: Duration = Duration::from_secs(120);

/// Locks a value; a panic elsewhere ends the benchmark anyway.
pub fn lock<T>(value: &Mutex<T>) -> MutexGuard<'_, T> {
    value.lock().unwrap_or_else(PoisonError::into_inner)
}

/// This program with the throwaway passphrase.
pub fn own_command() -> Result<Command, UserError> {
    let mut command = Command::new(std::env::current_exe().map_err(bench_error)?);
    // `bench` sets this for itself; the children must choose as they do when a user starts them.
    command.env_remove("MIMALLOC_PURGE_DELAY");
    command.env("SEALROAD_PASSPHRASE", PASSPHRASE).stdin(Stdio::null());
    Ok(command)
}

/// A child that is killed when it is dropped.
struct Running {
    child: Child,
    /// The URL and token of its calls.
    address: Option<(String, String)>,
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ended = self.child.kill();
        let _waited = self.child.wait();
    }
}

/// A data folder, and the process that has it open.
pub struct Process {
    pub folder: PathBuf,
    /// `validator` or `serve`.
    command: &'static str,
    running: Mutex<Option<Running>>,
    runtime: tokio::runtime::Runtime,
    client: reqwest::Client,
}

impl Process {
    /// Prepares a process without starting it.
    pub fn new(command: &'static str, folder: &Path) -> Result<Self, UserError> {
        // Building a client needs the crypto provider, even without TLS.
        node::transport::install_crypto_provider();
        let client = reqwest::Client::builder().no_proxy().tls_certs_only([]);
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        Ok(Self {
            folder: folder.to_path_buf(),
            command,
            running: Mutex::new(None),
            runtime: runtime.map_err(bench_error)?,
            client: client.pool_max_idle_per_host(0).build().map_err(bench_error)?,
        })
    }

    /// The name of its folder.
    pub fn name(&self) -> String {
        self.folder.file_name().unwrap_or_default().display().to_string()
    }

    /// Starts it and waits until it answers calls.
    pub fn start(&self) -> Result<(), UserError> {
        let mut command = own_command()?;
        command.arg(self.command).arg("--data").arg(&self.folder);
        let errors = std::fs::File::create(self.folder.with_extension("stderr")).map_err(bench_error)?;
        let child = command.stdout(Stdio::piped()).stderr(errors).spawn();
        let mut running = Running {
            child: child.map_err(bench_error)?,
            address: None,
        };
        let ready = running
            .child
            .stdout
            .take()
            .and_then(|out| BufReader::new(out).lines().next());
        running.address = ready.and_then(|_| DataFolder::running_instance(&self.folder));
        if running.address.is_none() {
            return Err(bench_error(format!("{} does not start", self.name())));
        }
        *lock(&self.running) = Some(running);
        Ok(())
    }

    /// Kills it without warning. Returns the processor time that it used, in milliseconds.
    pub fn kill(&self) -> f64 {
        let running = lock(&self.running).take();
        running.map_or(0.0, |running| process_cpu_ms(running.child.id()))
    }

    /// Its resident memory in bytes; `None` after a kill.
    ///
    /// # Errors
    /// If it has ended by itself.
    pub fn resident_bytes(&self) -> Result<Option<f64>, UserError> {
        let mut running = lock(&self.running);
        let Some(running) = running.as_mut() else {
            return Ok(None);
        };
        match running.child.try_wait().map_err(bench_error)? {
            Some(status) => Err(bench_error(format!("{} ended by itself: {status}", self.name()))),
            None => Ok(Some(process_resident_bytes(running.child.id()))),
        }
    }

    /// Makes a call. The error is the application's, or `InstanceSilent` if there was no answer.
    pub fn call(&self, call: &Value) -> Result<Value, UserError> {
        let address = lock(&self.running).as_ref().and_then(|running| running.address.clone());
        let (url, token) = address.ok_or(ErrorCode::InstanceSilent)?;
        let answered = self.runtime.block_on(async {
            let request = self
                .client
                .post(format!("{url}/call"))
                .header("x-sealroad-token", token);
            let response = request.timeout(CALL_TIMEOUT).json(call).send().await?;
            Ok::<(bool, Value), reqwest::Error>((response.status().is_success(), response.json().await?))
        });
        match answered.map_err(|error| ErrorCode::InstanceSilent.with("what", error))? {
            (true, reply) => Ok(reply),
            (false, error) => Err(serde_json::from_value(error).unwrap_or_else(bench_error)),
        }
    }

    /// Reviews and signs records of one kind with these private fields. Returns the reply of `sign`.
    pub fn sign(&self, kind: &str, bodies: &[Value], private: &Value) -> Result<Value, UserError> {
        let payloads: Vec<Value> = bodies
            .iter()
            .map(|body| json!({ "kind": kind, "body": body }))
            .collect();
        let private = vec![private; bodies.len()];
        let review = self.call(&json!({ "call": "review", "payloads": payloads, "private": private }))?;
        if let Some(problem) = review["problems"].get(0) {
            return Err(serde_json::from_value(problem.clone()).unwrap_or_else(bench_error));
        }
        self.call(&json!({ "call": "sign", "review": review["review"], "draft": null }))
    }

    /// Whether its firm is registered, and all its records and mail are with the validators.
    pub fn has_sent_all(&self) -> bool {
        let session = self.call(&json!({ "call": "session" }));
        session.is_ok_and(|session| session["party_view"].is_object() && session["unsent"] == 0)
    }
}
