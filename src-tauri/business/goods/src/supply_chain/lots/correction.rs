//! The record that corrects a lot's making in place.

use base::i18n::{Language, translate};
use ledger::{Hash, Subject};
use systems::supply_chain::records::{Corrected, CorrectionReason};

/// A correction that changes no value yet. The default note is stored as text, so it is written in every language.
pub(crate) fn blank(about: &Subject, record: Hash, reason: Option<&str>) -> Corrected {
    let notes =
        || [Language::En, Language::Zh, Language::De].map(|language| translate(language, "stock.entered-wrongly", &[]));
    Corrected {
        about: about.clone(),
        record,
        reason: CorrectionReason::IncorrectEntry,
        quantity: None,
        place: None,
        at: None,
        counted: None,
        origin: None,
        maker: None,
        note: reason.map_or_else(|| notes().join(" / "), str::to_owned),
    }
}
