//! Fuzz targets for every parser of untrusted input, each a function of bytes. `cargo xtask fuzz` runs them
//! coverage-guided; a test replays all earlier findings and some more inputs.
//!
//! No target may panic, even where the panic is caught. Parsed values must round-trip, and anything reported as valid
//! is checked again.

mod advices;
mod applications;
mod attestations;
mod backups;
mod chunks;
mod credit;
mod credit_proofs;
mod documents;
mod epcis;
mod files;
pub mod fixture;
mod letters;
mod mailbox;
mod messages;
mod profiles;
mod proxy;
mod recalls;
mod risk;
mod sanctions;
pub mod seeds;
mod series;
mod stamps;
mod statuses;
mod updates;
mod websites;

/// One fuzz target.
pub struct Target {
    /// Its name.
    pub name: &'static str,
    /// A description of its input.
    pub description: &'static str,
    /// Maximum input length in bytes.
    pub max_len: usize,
    /// Maximum peak memory in bytes for such an input.
    pub max_memory: usize,
    run: fn(&[u8]),
}

impl Target {
    /// Runs the target on these bytes, truncated to its maximum length.
    ///
    /// # Panics
    /// If a checked property is violated.
    pub fn run(&self, bytes: &[u8]) {
        (self.run)(&bytes[..bytes.len().min(self.max_len)]);
    }

    /// Finds a target by name.
    #[must_use]
    pub fn by_name(name: &str) -> Option<&'static Self> {
        TARGETS.iter().find(|target| target.name == name)
    }
}

const KIB: usize = 1024;
const MIB: usize = 1024 * KIB;

/// All fuzz targets.
#[rustfmt::skip]
pub const TARGETS: &[Target] = &[
    Target { name: "canonical", description: "canonical bytes (protocol, section 1), a state", max_len: 4 * KIB, max_memory: 8 * MIB, run: documents::fuzz_canonical },
    Target { name: "record", description: "a record, and what its body says", max_len: 64 * KIB, max_memory: 16 * MIB, run: documents::fuzz_record },
    Target { name: "block", description: "a header, a change of the set", max_len: 16 * KIB, max_memory: 8 * MIB, run: documents::fuzz_block },
    Target { name: "certificate", description: "a certificate, a vote, a proposal, a double vote", max_len: 16 * KIB, max_memory: 8 * MIB, run: documents::fuzz_certificate },
    Target { name: "paper", description: "an anchor, a genesis, a checkpoint, a fork, what is trusted", max_len: 32 * KIB, max_memory: 8 * MIB, run: documents::trust_documents },
    Target { name: "evidence", description: "an evidence package", max_len: 128 * KIB, max_memory: 32 * MIB, run: documents::fuzz_evidence },
    Target { name: "attestation", description: "evidence for an audience, a request for it, a response", max_len: 64 * KIB, max_memory: 32 * MIB, run: attestations::fuzz_attestation },
    Target { name: "advice", description: "the order, shipment and lots in a partner's file", max_len: 8 * KIB, max_memory: 16 * MIB, run: advices::fuzz_advice },
    Target { name: "sealed", description: "a sealed document", max_len: 16 * KIB, max_memory: 8 * MIB, run: documents::fuzz_sealed },
    Target { name: "frames", description: "messages in one body", max_len: 16 * KIB, max_memory: 8 * MIB, run: messages::fuzz_frames },
    Target { name: "said", description: "what validators say: parts of blocks, records, blocks", max_len: 64 * KIB, max_memory: 16 * MIB, run: messages::peer_message },
    Target { name: "consensus", description: "proposals, votes and proofs, by an engine that decides", max_len: 32 * KIB, max_memory: 16 * MIB, run: messages::fuzz_consensus },
    Target { name: "headers", description: "a light node's question and answer about headers", max_len: 64 * KIB, max_memory: 16 * MIB, run: messages::fuzz_headers },
    Target { name: "page", description: "a light node's question and answer about subjects", max_len: 64 * KIB, max_memory: 16 * MIB, run: messages::fuzz_page },
    Target { name: "exchange", description: "a message between desktops", max_len: 64 * KIB, max_memory: 16 * MIB, run: messages::fuzz_exchange },
    Target { name: "piece", description: "the question for a piece of a document", max_len: KIB, max_memory: MIB, run: messages::fuzz_chunk_request },
    Target { name: "mailbox", description: "a request to a mailbox, its response, a letter", max_len: 64 * KIB, max_memory: 16 * MIB, run: mailbox::fuzz_mailbox },
    Target { name: "invitation", description: "an invitation, a desktop's card", max_len: 32 * KIB, max_memory: 8 * MIB, run: files::fuzz_invitation },
    Target { name: "stamp", description: "the query string with a stamp", max_len: 2 * KIB, max_memory: MIB, run: stamps::fuzz_stamp },
    Target { name: "application", description: "an application to join, a list of applicants", max_len: 16 * KIB, max_memory: 8 * MIB, run: applications::fuzz_application },
    Target { name: "credit", description: "a question for a credit report, its statement", max_len: 16 * KIB, max_memory: 8 * MIB, run: credit::fuzz_credit },
    Target { name: "credit-proof", description: "a credit proof, a request for its statement", max_len: 32 * KIB, max_memory: 16 * MIB, run: credit_proofs::fuzz_credit_proof },
    Target { name: "profile", description: "the private fields of a profile, a request to erase, its receipt", max_len: 16 * KIB, max_memory: 8 * MIB, run: profiles::fuzz_profile },
    Target { name: "recall", description: "a supplier's recall notice, a customer's answer", max_len: 16 * KIB, max_memory: 8 * MIB, run: recalls::fuzz_recall },
    Target { name: "sanctions", description: "a sanctions list: CSV, XLSX, XML; the names in it", max_len: 8 * KIB, max_memory: 512 * MIB, run: sanctions::fuzz_sanctions },
    Target { name: "update", description: "the manifest of an update, its signature", max_len: 8 * KIB, max_memory: 8 * MIB, run: updates::fuzz_update },
    Target { name: "stored", description: "a chunk of records in the ledger's file", max_len: 4 * KIB, max_memory: 8 * MIB, run: chunks::fuzz_chunk },
    Target { name: "backup", description: "the header and a file of an encrypted backup", max_len: 4 * KIB, max_memory: 8 * MIB, run: backups::fuzz_backup },
    Target { name: "proxy", description: "Windows' proxy setting", max_len: KIB, max_memory: 8 * MIB, run: proxy::fuzz_proxy },
    Target { name: "website", description: "a storage's error document, a website's redirect", max_len: KIB, max_memory: 8 * MIB, run: websites::fuzz_website },
    Target { name: "letters", description: "a partner's link, invitation and mailbag", max_len: 4 * KIB, max_memory: 8 * MIB, run: letters::fuzz_letters },
    Target { name: "label", description: "a scanned GS1 label", max_len: 4 * KIB, max_memory: MIB, run: files::fuzz_label },
    Target { name: "payment-terms", description: "payment terms in words", max_len: KIB, max_memory: 8 * MIB, run: files::fuzz_payment_terms },
    Target { name: "series", description: "the pattern of a number series, a number to learn one from", max_len: 256, max_memory: 32 * MIB, run: series::fuzz_series },
    Target { name: "booking-template", description: "a carrier's upload template", max_len: 4 * KIB, max_memory: 64 * MIB, run: files::fuzz_booking_template },
    Target { name: "tracking-numbers", description: "a sheet of order and tracking numbers", max_len: 4 * KIB, max_memory: 64 * MIB, run: files::fuzz_tracking_numbers },
    Target { name: "lines", description: "order lines pasted from a spreadsheet or a mail", max_len: 4 * KIB, max_memory: 16 * MIB, run: files::fuzz_order_lines },
    Target { name: "temperatures", description: "a temperature logger's file: CSV, XLSX, EPCIS", max_len: 8 * KIB, max_memory: 512 * MIB, run: files::fuzz_temperatures },
    Target { name: "customs-file", description: "WCO XML, customs receipts, a customs rule pack, duty rates", max_len: 16 * KIB, max_memory: 64 * MIB, run: files::fuzz_customs_file },
    Target { name: "conformity", description: "plots of land, a pack of conformity rules", max_len: 16 * KIB, max_memory: 16 * MIB, run: files::fuzz_conformity },
    Target { name: "serials", description: "a list of serial numbers, or a product label", max_len: 4 * KIB, max_memory: 64 * MIB, run: files::fuzz_serials },
    Target { name: "header", description: "the header of a column, a unit", max_len: KIB, max_memory: 256 * MIB, run: files::fuzz_header },
    Target { name: "risk", description: "a table of declarations, a risk model", max_len: 8 * KIB, max_memory: 512 * MIB, run: risk::fuzz_risk },
    Target { name: "epcis", description: "an EPCIS document: XML, JSON", max_len: 16 * KIB, max_memory: 64 * MIB, run: epcis::fuzz_document },
    Target { name: "epcis-query", description: "the parameters of an EPCIS query", max_len: 2 * KIB, max_memory: 8 * MIB, run: epcis::fuzz_query },
    Target { name: "passport", description: "a request to the passport server, or a passport file", max_len: 4 * KIB, max_memory: 8 * MIB, run: files::fuzz_passport },
    Target { name: "data-sheet", description: "the values of a data sheet in a spreadsheet", max_len: 4 * KIB, max_memory: 512 * MIB, run: files::fuzz_data_sheet },
    Target { name: "pdf", description: "a PDF with embedded evidence", max_len: 8 * KIB, max_memory: 64 * MIB, run: files::fuzz_pdf },
    Target { name: "dcsa", description: "a carrier's tracking events", max_len: 16 * KIB, max_memory: 16 * MIB, run: files::fuzz_dcsa },
    Target { name: "status", description: "a status text, and the place of its row", max_len: KIB, max_memory: 16 * MIB, run: statuses::fuzz_status },
    Target { name: "picture", description: "a logo, stamp or signature", max_len: 8 * KIB, max_memory: 128 * MIB, run: files::fuzz_picture },
    Target { name: "sheet", description: "a file to import: CSV, XLSX, EPCIS", max_len: 32 * KIB, max_memory: 512 * MIB, run: files::fuzz_sheet },
    Target { name: "workbook", description: "the cells of a spreadsheet, as XML", max_len: 16 * KIB, max_memory: 512 * MIB, run: files::fuzz_workbook },
];

/// Runs `read` on the input and again on its canonical form; otherwise most JSON would be rejected for member order
/// alone.
fn with_raw_and_canonical(bytes: &[u8], read: impl Fn(&[u8])) {
    read(bytes);
    let value = serde_json::from_slice::<serde_json::Value>(bytes).ok();
    let canonical =
        value.and_then(|value| ledger::canonical::to_bytes_within(&value, ledger::limits::EVIDENCE_DEPTH).ok());
    if let Some(canonical) = canonical.filter(|canonical| canonical != bytes) {
        read(&canonical);
    }
}

/// Asserts that a parsed value serialises to exactly the input bytes.
fn assert_exact_round_trip<T, E>(
    label: &str,
    bytes: &[u8],
    read: Result<T, E>,
    write: impl Fn(&T) -> Vec<u8>,
) -> Option<T> {
    let read = read.ok()?;
    assert!(write(&read) == bytes, "{label}: written otherwise than it was read");
    Some(read)
}

/// Asserts that a parsed value is unchanged by serialising and parsing it again.
fn assert_stable_round_trip<T, E: std::fmt::Debug>(
    label: &str,
    bytes: &[u8],
    read: impl Fn(&[u8]) -> Result<T, E>,
    write: impl Fn(&T) -> Vec<u8>,
) -> Option<T> {
    let first = read(bytes).ok()?;
    let written = write(&first);
    let again = read(&written).unwrap_or_else(|error| panic!("{label}: what was written is not read: {error:?}"));
    assert!(write(&again) == written, "{label}: read as another one");
    Some(first)
}
