//! Parses, validates, writes and hashes EPCIS 2.0 JSON documents, reporting every error.
//!
//! This is part of the rules: every validator parses and hashes a [captured](super::captured) event.
//!
//! Source: GS1 EPCIS 2.0 and CBV 2.0 (June 2022) with the EPCIS 2.0 JSON schema. Nothing is fetched: vocabularies and
//! prefixes of the standard are built in, other namespaces are taken as the document declares them.

mod context;
mod document;
mod error;
mod event;
mod hash;
mod json;
mod normalise;
mod summary;
mod validate;
mod vocabulary;

pub use context::Context;
pub use document::{DocumentKind, EpcisDocument, LenientParse, parse, parse_lenient, write};
pub use error::{EpcisError, Expected};
pub use event::{Event, EventType};
pub use hash::{event_hash, prehash};
pub use json::{Json, JsonFault, JsonRule, MAX_DEPTH};
pub use normalise::{Instant, canonical_decimal, zone_minutes};
pub use summary::{BizTransaction, EpcRef, EventSummary, Quantity, summarise};
pub use vocabulary::{Vocabulary, urn_to_url};
