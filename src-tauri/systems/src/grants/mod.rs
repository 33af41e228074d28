//! Grants: a party to a subject lets one named firm read it, until a time or until it ends the grant.
//!
//! ```text
//! grant:OWNER:READER    given ──► given, ended ──► …     (never ends; each grant in it expires or is ended)
//! ```
//!
//! A grant neither writes nor reads the subject that it names, so that subject's other parties do not learn of it and
//! its evidence does not change. The ledger therefore accepts a grant of any subject. Whoever serves the subject asks
//! [`is_granted`] for its present parties only, so a grant by anybody else has no effect.
//!
//! A grant of a credit file is its subject's consent to a credit report.
//!
//! Sources: `docs/protocol.md` section 26; Credit Reporting Regulation of China (in force 15 March 2013), Article 18;
//! Regulation (EU) 2016/679, Article 7(3).

pub mod records;
pub mod rules;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;

pub use records::{grant_reader, grant_subject, is_grantable};
pub use state::is_granted;
