//! Compiles SQLite3 Multiple Ciphers with one cipher, ChaCha20-Poly1305.

const OPTIONS: [(&str, &str); 16] = [
    ("SQLITE_THREADSAFE", "1"),
    ("SQLITE_USE_URI", "1"),
    ("SQLITE_DEFAULT_FOREIGN_KEYS", "1"),
    ("SQLITE_ENABLE_API_ARMOR", "1"),
    ("SQLITE_ENABLE_DBSTAT_VTAB", "1"),
    ("SQLITE_ENABLE_FTS5", "1"),
    ("SQLITE_ENABLE_STAT4", "1"),
    ("HAVE_USLEEP", "1"),
    // To count its memory, SQLite would take one lock of the whole process for every allocation.
    ("SQLITE_DEFAULT_MEMSTATUS", "0"),
    // The cipher does not cover temporary files, so there are none.
    ("SQLITE_TEMP_STORE", "3"),
    ("HAVE_CIPHER_AES_128_CBC", "0"),
    ("HAVE_CIPHER_AES_256_CBC", "0"),
    ("HAVE_CIPHER_SQLCIPHER", "0"),
    ("HAVE_CIPHER_RC4", "0"),
    ("HAVE_CIPHER_ASCON128", "0"),
    ("HAVE_CIPHER_AEGIS", "0"),
];

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let mut build = cc::Build::new();
    for (name, value) in OPTIONS {
        build.define(name, value);
    }
    // As SQLite's own build does there. A commit then does not wait for the file's time of change to be saved too.
    if std::env::var("CARGO_CFG_TARGET_OS").is_ok_and(|system| system == "linux") {
        build.define("HAVE_FDATASYNC", "1");
    }
    build
        .file(sqlite3mc_src::source_dir().join(sqlite3mc_src::SOURCE_FILE))
        // The bindings that need it may come later on the linker's command line.
        .link_lib_modifier("+whole-archive")
        .warnings(false)
        .compile("sqlite3mc");
}
