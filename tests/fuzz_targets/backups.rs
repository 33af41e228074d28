//! The fuzz target for encrypted backups, and its seeds.

use ledger::Hash;
use node::fuzzing::{BackupHeader, decrypt_backup_file};

/// Reads the bytes as a header, with a fitting checksum, and as a file. Nothing decrypts that the key did not encrypt.
pub fn fuzz_backup(bytes: &[u8]) {
    let header = format!(r#"[{},"{}"]"#, String::from_utf8_lossy(bytes), Hash::of(bytes));
    if let Some(header) = BackupHeader::parse(header.as_bytes()) {
        let header = serde_json::json!(header);
        let mut names = header["files"].as_object().into_iter().flatten();
        assert!(names.all(|(name, _)| !name.starts_with('/') && name.split('/').all(|part| part != "..")));
    }
    let mut file = bytes;
    let mut plain = Vec::<u8>::new();
    assert!(decrypt_backup_file(&[7; 32], "ledger.db", &mut file, &mut plain).is_err());
    assert!(plain.is_empty());
}

/// A header with a file inside the backup, and one with a file outside.
pub fn seeds() -> Vec<Vec<u8>> {
    let hash = Hash::of(b"");
    let start = format!(r#""form":"sealroad-backup.1","readers":{{"storage":"{hash}","kit":null}},"key":"""#);
    let header = |name: &str| format!(r#"{{{start},"files":{{"{name}":"{hash}"}},"lacks":[]}}"#).into_bytes();
    vec![header("documents/ab/cd.enc"), header("../votes.db.enc")]
}
