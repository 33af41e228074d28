//! Links SQLite with the page encryption of SQLite3 Multiple Ciphers. `rusqlite` supplies only the bindings.
