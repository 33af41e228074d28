//! Writes CLI output. Unlike `println!`, it does not panic on a closed pipe.

use app::{ErrorCode, Result};
use std::fmt::Arguments;
use std::io::{ErrorKind, Write, stderr, stdout};
use std::sync::Mutex;

/// The first error from writing to standard output, such as a full disk behind `> file`.
static WRITE_ERROR: Mutex<Option<String>> = Mutex::new(None);

/// Prints a line to standard output. A closed pipe (`| head -1`) is not an error.
macro_rules! outln {
    ($($words:tt)*) => { $crate::output::write_stdout(format_args!($($words)*)) };
}

/// Prints a line to standard error: errors, progress, prompts.
macro_rules! errln {
    ($($words:tt)*) => { $crate::output::write_stderr(format_args!($($words)*)) };
}

pub(crate) use {errln, outln};

pub(crate) fn write_stdout(message: Arguments<'_>) {
    let mut out = stdout().lock();
    match writeln!(out, "{message}").and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => record_write_error(error.to_string()),
        _ => {}
    }
}

pub(crate) fn write_stderr(message: Arguments<'_>) {
    // A failure to write to standard error cannot be reported; the exit code remains.
    let _ignored = writeln!(stderr(), "{message}");
}

fn record_write_error(reason: String) {
    if let Ok(mut lost) = WRITE_ERROR.lock() {
        lost.get_or_insert(reason);
    }
}

/// The columns that a terminal gives a text. Chinese characters and their punctuation take two.
pub(crate) fn columns(text: &str) -> usize {
    text.chars()
        .map(|letter| if letter >= '\u{2E80}' { 2 } else { 1 })
        .sum()
}

/// Fails if part of the output could not be written.
pub(crate) fn check_written() -> Result<()> {
    match WRITE_ERROR.lock().ok().and_then(|mut lost| lost.take()) {
        Some(reason) => Err(ErrorCode::OutputLost.with("what", reason)),
        None => Ok(()),
    }
}
