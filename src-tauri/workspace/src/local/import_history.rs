//! Names the namespaces of the local store that remember earlier imports. The import writes them; an erasure searches them.

/// The files that were imported, by hash.
pub const IMPORTED_NAMESPACE: &str = "imported-files";
/// The column mapping for each set of headers.
pub const MAPPINGS_NAMESPACE: &str = "mappings";
/// The source file of each imported event or amendment, by RecordId.
pub const SOURCES_NAMESPACE: &str = "sources";
/// Status events that conflict or are unmatched, by their id.
pub const STATUS_PROBLEMS_NAMESPACE: &str = "status-problems";

/// All of them. They hold file names and cell values.
pub const NAMESPACES: [&str; 4] = [
    IMPORTED_NAMESPACE,
    MAPPINGS_NAMESPACE,
    SOURCES_NAMESPACE,
    STATUS_PROBLEMS_NAMESPACE,
];
