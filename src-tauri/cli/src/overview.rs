//! `sealroad demo --overview`: shows on one screen what the product does. `cargo xtask start` runs it without a display.
//!
//! The trade runs twice. The story's validators hold no prices and no company's keys, so the documents and the data
//! for the user interface come from the sample company, which plays the same script on a ledger of its own.

use crate::output::outln;
use crate::story::narration;
use crate::{CliContext, demo};
use app::{App, Options, Result, UserError};
use ledger::Verdict;
use serde_json::json;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use systems::KindId;

/// The folder in `--out` with the validators' evidence.
const ALLIANCE_FOLDER: &str = "alliance";
/// The folder in `--out` with the sample company, unless `--data` names another.
const DATA_FOLDER: &str = "data";

/// Exits with 0 if every check had the expected result.
pub(crate) fn run(context: &CliContext, out: &Path) -> Result<u8> {
    let alliance_folder = out.join(ALLIANCE_FOLDER);
    std::fs::create_dir_all(&alliance_folder).map_err(|error| UserError::file(out, &error))?;
    let data = context.data.clone().unwrap_or_else(|| out.join(DATA_FOLDER));
    // First, so that a folder that is in use or holds a company is refused before the long part.
    let app = load_fresh_sample(&data)?;
    if !narration::run(context, &alliance_folder)? {
        context.print("terminal.overview.failed", &[]);
        return Ok(1);
    }
    let last_subjects = demo::play_tour(context, &app, KindId::Invoiced, false)?;
    let (item, report) = demo::write_evidence(&app, out)?;
    if report.verdict() != Verdict::Accepted {
        crate::records::verify::print_report(context, &report, Some(item.as_str()));
        return Ok(1);
    }
    demo::write_documents(context, &app, &item, &last_subjects, out)?;
    print_next_steps(context, out, &data).map(|()| 0)
}

/// Replaces the sample of an earlier run. A real company's ledger makes the loading fail, and stays as it is.
fn load_fresh_sample(data: &Path) -> Result<App> {
    let app = App::open(Options {
        data: Some(data.to_path_buf()),
    })?;
    if app.workspace().is_ok_and(|firm| firm.is_sample()) {
        demo::call(&app, json!({ "call": "leave-sample" }))?;
    }
    demo::call(&app, json!({ "call": "load-sample" }))?;
    Ok(app)
}

fn print_next_steps(context: &CliContext, out: &Path, data: &Path) -> Result<()> {
    outln!("");
    let folder = shorten(out).display().to_string();
    context.print("terminal.overview.files", &[("folder", &folder)]);
    let documents = demo::DOCUMENTS.into_iter().rev().map(|(name, _)| name);
    for name in documents.chain([ALLIANCE_FOLDER]) {
        let description = context.translate(&format!("terminal.overview.file.{name}"), &[]);
        outln!("  {name:<15}{description}");
    }
    outln!("");
    context.print("terminal.overview.serve", &[]);
    let program = std::env::current_exe().map_err(|error| crate::file_error("sealroad", error))?;
    outln!("  {} serve --data {}", shell_word(&program), shell_word(data));
    Ok(())
}

/// A path from the working directory if it lies below it. The leading dot lets a shell run it as a program.
fn shorten(path: &Path) -> PathBuf {
    let here = std::env::current_dir().ok();
    match here.and_then(|here| path.strip_prefix(here).ok()) {
        Some(below) => Path::new(".").join(below),
        None => path.to_path_buf(),
    }
}

/// A path as it must be typed into a shell.
fn shell_word(path: &Path) -> String {
    let text = shorten(path).display().to_string();
    let is_plain = |letter: char| letter.is_alphanumeric() || letter == MAIN_SEPARATOR || "/.:_-".contains(letter);
    if text.chars().all(is_plain) {
        text
    } else if cfg!(windows) {
        format!("\"{text}\"")
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}
