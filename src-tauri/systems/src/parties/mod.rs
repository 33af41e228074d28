//! The parties system: identities, keys and mandates, on which all other systems depend.
//!
//! A company registers with its root key; its did:key is its permanent name. Clerks and devices get mandates, each for
//! certain record kinds and optionally until a date. Grants and revocations take effect with the next block. Only the
//! root key grants; any key may revoke itself. Revocation is commuting, so a lost key can be stopped at once.
//!
//! The root key is replaced by itself or by the key of the printed *recovery kit*, which can sign nothing else. Records
//! signed while a key was valid stay valid; after a theft, records since its date are marked. Of two root replacements
//! in one block the first wins, unless the second is signed by the kit. A thief with the root key can name another kit,
//! so the kit always protects against loss, but against theft only if its owner acts first.
//!
//! A company without a key can be named as a *partner*, so that one company can work alone and enter records on behalf
//! of its suppliers and carriers. When such a company joins, the partner is linked to it and it may confirm those
//! records.
//!
//! ```text
//! party:P:self    registered ──► updated, mandate-granted, mandate-revoked,
//!                                root-replaced, recovery-named, account-stated ──► …   (never ends)
//! partner:P:N     partner-named ──► partner-linked, partner-merged
//! ```
//!
//! From rule set 2 on, names, addresses and contact persons may be [`sealed`]; [`introductions`] says who needs them.
//!
//! Roles describe what a company does. They are self-declared and grant no rights; the alliance decides which parties
//! are authorities.
//!
//! Sources: `docs/protocol.md` sections 2, 3 and 7; GB 32100-2015 (Unified Social Credit Code); ISO 17442-1:2020 (LEI);
//! Council Directive 2006/112/EC, Article 215 (VAT numbers); Commission Delegated Regulation (EU) 2015/2446 (EORI);
//! `docs/papers.md`.

pub mod capacity;
pub mod introductions;
mod mandate_table;
pub mod merge;
pub mod records;
pub mod rules;
pub mod sealed;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
