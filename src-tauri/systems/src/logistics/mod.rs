//! The logistics system: packing, movement and custody of shipments.
//!
//! A *shipment* is planned, packed, moved from place to place and delivered. The planner holds custody at first.
//! Custody passes by an offer and its acceptance (two signatures), and the first committed answer to an offer wins.
//! Only the holder moves the goods. The planner acts for a holder without a key; custody given to or taken from such a
//! partner is *stated* by one side and is single-sourced until the other confirms.
//!
//! ```text
//! planned ──packed──► packed ──departed──► under way ──arrived──► at place ──delivered──► delivered
//!                       ▲                      ▲                    │  │
//!                       │                      └─────departed───────┘  │
//!             custody: offered ─► accepted | ended; or stated ◄────────┘
//! any time: exception-raised ─► exception-resolved · corrected · confirmed
//! ```
//!
//! Design decisions: a shipment cannot move while custody is on offer. The holder or the consignor packs, using its own
//! goods or goods delivered to it. After delivery the consignee draws on the shipment's contents. The state keeps the
//! last eight movements, which can be corrected; the newest departure or arrival can be undone. A delivery recorded by
//! another party awaits the consignee's confirmation. A *reported* departure or arrival may skip events or come late.
//! The consignee's receipt lets it draw on the contents before the delivery, and changes neither stage nor custody.
//!
//! Sources: DCSA Track & Trace 3.0; UN/CEFACT Multi-Modal Transport reference model; CMR (Geneva, 1956) Articles 8, 9,
//! 13, 17; COTIF-CIM (1999) Articles 17, 23; ISO 6346:2022; UPU S10; UN/ECE Recommendations 15, 19, 20, 21; EPCIS 2.0
//! (packing); `docs/papers.md`.

mod packing;
pub mod plan;
pub mod records;
pub mod rules;
pub mod state;
pub mod summary;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
