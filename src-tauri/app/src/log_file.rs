//! Sends `tracing` events to a rotating file in the data folder or to standard error.
//!
//! Events never carry a passphrase, key, token, record body or confidential value. Events of other libraries are
//! dropped, because they are not audited for secrets.

pub use tracing::level_filters::LevelFilter;

use base::i18n::{self, Language};
use std::path::Path;
use tracing_appender::rolling::{RollingFileAppender, Rotation};
use tracing_subscriber::filter::Targets;
use tracing_subscriber::fmt::writer::BoxMakeWriter;
use tracing_subscriber::prelude::*;

/// The subfolder of the data folder that holds the log files.
pub const LOG_FOLDER: &str = "logs";
/// The environment variable that sets the level where no flag does.
const LEVEL_VARIABLE: &str = "SEALROAD_LOG";
/// There is one file a day.
const MAX_FILES: usize = 14;
const OWN_CRATES: [&str; 19] = [
    "transport",
    "node",
    "base",
    "formats",
    "print",
    "workspace",
    "goods",
    "membership",
    "trade",
    "shipping",
    "customs",
    "finance",
    "recall",
    "parcels",
    "partner_files",
    "import",
    "app",
    "sealroad",
    "sealroad_desktop",
];

/// Starts logging for this process: to `data_folder` at `info` by default, or without a folder to standard error and
/// only if a level is set. If the log cannot be opened, the program runs without one.
pub fn init(level: Option<LevelFilter>, data_folder: Option<&Path>) {
    let level = level.or_else(level_from_environment);
    let default = data_folder.map_or(LevelFilter::OFF, |_| LevelFilter::INFO);
    let level = level.unwrap_or(default);
    if level == LevelFilter::OFF {
        return;
    }
    let writer = match data_folder.map(open_file) {
        Some(Some(file)) => BoxMakeWriter::new(file),
        Some(None) => return,
        None => BoxMakeWriter::new(std::io::stderr),
    };
    let output = tracing_subscriber::fmt::layer()
        .with_writer(writer)
        .log_internal_errors(false);
    let filter = Targets::new().with_targets(OWN_CRATES.map(|name| (name, level)));
    if tracing_subscriber::registry()
        .with(output)
        .with(filter)
        .try_init()
        .is_ok()
    {
        log_panics();
        tracing::info!(version = env!("CARGO_PKG_VERSION"), "Sealroad started");
    }
}

fn level_from_environment() -> Option<LevelFilter> {
    let value = std::env::var(LEVEL_VARIABLE).ok().filter(|value| !value.is_empty())?;
    let level = value.parse().ok();
    if level.is_none() {
        let values = [("value", value.as_str())];
        let language = Language::from_environment();
        eprintln!("sealroad: {}", i18n::translate(language, "terminal.log-level", &values));
    }
    level
}

fn open_file(data_folder: &Path) -> Option<RollingFileAppender> {
    let folder = data_folder.join(LOG_FOLDER);
    // The appender prunes old files before it creates the folder, and complains if that is missing.
    std::fs::create_dir_all(&folder).ok()?;
    RollingFileAppender::builder()
        .rotation(Rotation::DAILY)
        .filename_prefix("sealroad")
        .filename_suffix("log")
        .max_log_files(MAX_FILES)
        .build(folder)
        .ok()
}

/// Logs where a panic happened, but not its message, which may quote a confidential value.
fn log_panics() {
    let previous = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        tracing::error!(location = panic.location().map(tracing::field::display), "panic");
        previous(panic);
    }));
}
