//! Gives the tests their time zone, and keeps `faketime` to the tests: rustc hangs under it, and downloads would meet
//! expired certificates.

use std::{env, ffi::OsString, process::Command};

use crate::process::Cmd;

const PRELOAD: &str = "LD_PRELOAD";

/// Starts a program at the time that follows. Time-outs would never end if the monotonic clock moved too.
pub const FAKETIME: &str = "faketime -m --exclude-monotonic";

/// The preloaded libraries, if this program runs under `faketime`.
fn faketime_preload() -> Option<OsString> {
    env::var_os(PRELOAD).filter(|libraries| libraries.to_string_lossy().contains("faketime"))
}

/// Makes a command see the real time.
pub fn use_real_time(command: &mut Command) {
    if faketime_preload().is_some() {
        command.env_remove(PRELOAD);
    }
}

/// Makes a test runner count days in UTC, and see the same time as this program.
pub fn for_tests(runner: Cmd) -> Cmd {
    let runner = runner.env("TZ", "UTC");
    match faketime_preload() {
        Some(libraries) => runner.env(PRELOAD, libraries).env("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
        None => runner,
    }
}
