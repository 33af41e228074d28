//! Reference data and code formats that need no ledger: places, Incoterms, the customs nomenclature and GS1 labels.

pub mod declaration;
pub(crate) mod epcis;
pub(crate) mod gazetteer;
pub(crate) mod gs1;
pub(crate) mod incoterms;
pub(crate) mod sanctions;
pub(crate) mod serial_ranges;
pub(crate) mod spelling;
pub mod tariff;
pub(crate) mod vat;
