//! Lets a new ledger begin under an earlier rule set.

use std::path::Path;

/// Names the set by its hash in a data folder that has no block yet. Through Python, because only `node` links SQLite.
pub fn set_initial_rules(folder: &Path, hash: &str) {
    let script =
        "import sqlite3, sys; db = sqlite3.connect(sys.argv[1]); db.execute(sys.argv[2]); db.commit(); db.close()";
    let statement = format!("REPLACE INTO meta VALUES('initial-rules', x'{hash}')");
    let mut python = std::process::Command::new(if cfg!(windows) { "python" } else { "python3" });
    python.args(["-c", script]).arg(folder.join("ledger.db")).arg(statement);
    assert!(python.status().unwrap().success());
}
