//! Alliance governance: membership, changes of the validator set, and evidence of double votes.
//!
//! An *operator* is the party of an active validator; its vote has the weight of its validators. Operators admit and
//! suspend members, each with its own record, and change the validator set by voting on a proposal. The proof of a
//! double vote is self-contained, so any member may submit it.
//!
//! ```text
//! alliance:member/Z      non-member ──> 1/3──► admitted ──> 2/3──► suspended ──> 1/3──► admitted …
//!                                              admitted ──> 2/3──► authority ──> 1/3──► admitted …
//! alliance:validators    proposed ──yes > 2/3──► set decided ──two blocks later──► active
//!                           ├─ no ≥ 1/3, or its proposer withdraws ─► dropped
//!                           └─ 14 days ─► dropped
//! alliance:validator/Z   double-voted ──► …   (never ends)
//! ```
//!
//! The thresholds are those of Byzantine agreement, where less than a third of the weight may be faulty. *More than a
//! third* includes an honest operator, so the faulty alone cannot admit a party. *More than two thirds* include a
//! majority of the honest, so the faulty alone can neither suspend a member nor change the set. Once a third votes no,
//! a proposal cannot pass and is dropped.
//!
//! An *authority* is a member whose decisions on goods cost others money: while customs holds them, a seller is not
//! late. Roles are self-declared, so a seller's accomplice could claim to be customs. Recognising an authority
//! therefore needs the same quorum as a change of the set, and more than a third can make it an ordinary member again.
//!
//! From rule set 4 on, each operator may also [vouch](vouching) for a member, without a quorum.
//!
//! All these records commute: votes may arrive in any order, and submitting first blocks no other operator. A decided
//! set takes effect two blocks later (protocol section 6). No new proposal is accepted until then, so the weights never
//! change while a proposal is open.
//!
//! Only members may submit records if the genesis profile is `alliance`, or once the validators have been voted on. An
//! operator always may, even when suspended: otherwise it could not be readmitted, nor its validator key replaced.
//!
//! In an *open* network every party may submit records unless it is suspended. Nodes charge a proof-of-work stamp for
//! them, whose difficulty the operators vote on. The founder's first such vote is what makes a network open.
//!
//! Sources: `docs/protocol.md` sections 6, 13 and 42; Castro and Liskov, *Practical Byzantine Fault Tolerance* (OSDI 1999); Buchman,
//! Kwon, Milosevic, *The latest gossip on BFT consensus* (2018), for validator sets and double votes; `docs/papers.md`.

pub mod records;
pub mod rules;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
pub mod vouching;

pub use state::{decided_validator_set, stamp_policy};
