//! Tells a script that passes an option of the previous release what to do instead.

use app::{ErrorCode, UserError};
use clap::error::{ContextKind, ErrorKind};

/// The options that asked for a check which every command makes.
const REMOVED: &[&str] = &[
    // Imports
    "--skip-doubtful",
    // Other commands
    "--check",
];

/// The advice for a usage error, if its cause is a removed option.
pub(crate) fn advice(error: &clap::Error) -> Option<UserError> {
    let option = error.get(ContextKind::InvalidArg)?.to_string();
    let is_removed = error.kind() == ErrorKind::UnknownArgument && REMOVED.contains(&option.as_str());
    is_removed.then(|| ErrorCode::RemovedOption.with("name", option))
}
