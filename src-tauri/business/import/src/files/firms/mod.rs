//! Finds the partners that a sheet names, or makes new ones.

pub(super) mod completion;
pub(super) mod matching;
pub(super) mod named;

use completion::Completion;
use formats::cell_value::ImportValue;
use ledger::Subject;
use systems::parties::records::PartnerNamed;
use systems::shared::goods::{LocalText, PartyRef};
use workspace::query::names;

/// A partner that the import creates.
#[derive(Clone)]
pub(super) struct NewPartner {
    pub(super) subject: Subject,
    pub(super) record: PartnerNamed,
}

/// A firm that a row names.
pub(super) struct Firm {
    pub(super) who: PartyRef,
    pub(super) name: LocalText,
    /// Empty if it is not known.
    pub(super) country: String,
    pub(super) new: Option<NewPartner>,
    pub(super) completion: Option<Completion>,
}

impl Firm {
    pub(super) fn value(&self) -> ImportValue {
        ImportValue::Firm {
            subject: names::subject_of(&self.who).to_string(),
            name: self.name.clone(),
            country: self.country.clone(),
        }
    }
}
