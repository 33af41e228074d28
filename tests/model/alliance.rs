//! An alliance that a firm joins with its books, in a process that is killed at each stage of the move.

use crate::clerk::Clerk;
use crate::office::{Office, Outcome, open_at, unlock};
use serde_json::{Value, json};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use test_support::{TIMEOUT, poll};

/// Names the folder that a child process works on.
const FOLDER_VARIABLE: &str = "SEALROAD_MOVING_FOLDER";
/// The test that a child process runs.
const TEST: &str = "books_equal_the_model_after_a_join";

/// In a child process, keeps the firm's folder open until it is killed.
pub fn serve_if_child() {
    if let Some(folder) = std::env::var_os(FOLDER_VARIABLE) {
        let _app = unlock(open_at(Path::new(&folder)));
        std::thread::sleep(TIMEOUT);
        std::process::exit(1);
    }
}

/// Applies to a new alliance, and returns its operator. Every other firm has replaced its root key.
pub fn apply(firm: &Office, dice: Option<u64>) -> Outcome<Office> {
    if dice.is_some_and(|dice| dice & (1 << 20) == 0) {
        let key = firm.call(json!({ "call": "next-root" }))?["key"].take();
        firm.record("parties.root-replaced", &json!({ "key": key, "reason": "routine" }))?;
    }
    let (operator, invitation) = Office::validating();
    firm.call(json!({ "call": "move-start", "invitation": invitation }))?;
    Ok(operator)
}

/// Admits the firm and lets it move.
pub fn admit(operator: Office, clerk: &mut Clerk, dice: u64) -> Outcome {
    let firm = &mut clerk.office;
    let root = firm.call(json!({ "call": "keys" }))?["root"]["key"].take();
    let former = std::mem::replace(&mut firm.party, root.as_str().unwrap().to_owned());
    clerk.invoices = serde_json::from_str(&json!(clerk.invoices).to_string().replace(&former, &firm.party)).unwrap();
    let folder = firm.stop();
    operator.admit(&firm.party)?;
    let height = || -> Value { operator.call(json!({ "call": "session" })).unwrap()["height"].take() };
    operator.wait_until_sent();
    let admitted = height();
    kill_when(&folder, dice % 50, || height() != admitted);
    for stage in ["moving/work", "moving/draft", "moved"] {
        kill_when(&folder, dice % 3, || folder.join(stage).exists());
    }
    firm.restart();
    poll(|| {
        let status = firm.call(json!({ "call": "move-status" }))?;
        (status["stage"] == "done").then_some(()).ok_or(status.to_string())
    });
    firm.alliance = Some(Box::new(operator));
    Ok(())
}

pub fn archived_deals(firm: &Office) -> Outcome<usize> {
    Ok(firm.call(json!({ "call": "move-status" }))?["archived"]
        .as_u64()
        .unwrap() as usize)
}

/// A stage may pass unseen; the process is then killed after the switch.
fn kill_when(folder: &Path, later_millis: u64, is_reached: impl Fn() -> bool) {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args([TEST, "--exact"]).env(FOLDER_VARIABLE, folder);
    let mut child = command.stdout(Stdio::null()).spawn().unwrap();
    let started = Instant::now();
    while !is_reached() && !folder.join(node::FORMER_LEDGER_FILE).exists() && started.elapsed() < TIMEOUT {
        std::thread::sleep(Duration::from_millis(1));
    }
    std::thread::sleep(Duration::from_millis(later_millis));
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(started.elapsed() < TIMEOUT, "the move does not advance");
}
