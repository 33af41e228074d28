//! Decides which flags and endorsements of a seller count towards a quorum (protocol section 41).
//!
//! Firms and small purchases cost next to nothing, so heads are not counted. A voice counts if its author is
//! corroborated as a partner is for a score (`outsiders.rs`): by a path of trade or vouching to an operator that avoids the
//! seller and shares no firm with the path of another voice. A ring then has no more voices than it has links to
//! outsiders. Since one operator may vouch for any number of firms, a quorum must not rest on a single one.

use super::{Model, TradeGraph, outsiders, set_4};
use crate::shared::goods::LocalText;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ts_rs::TS;

/// The independent buyers that make a flag or an endorsement a joint one. It is fixed: a share of the seller's
/// customers would publish their number.
pub const QUORUM: u32 = 3;
/// The age at which a voice stops counting.
const VOICE_LIFE: i64 = 730 * DAY_MILLIS;
/// Maximum voices listed for each stance.
const MAX_LISTED: usize = 50;

/// Whether a voice counts, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum VoiceStatus {
    /// It counts.
    Counts,
    /// Neither settled trade nor vouching links its author to an operator independently of the seller and of the other voices.
    Dependent,
    /// It is older than two years.
    Expired,
    /// Its author is suspended.
    Suspended,
}

/// A verified buyer's flag or endorsement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BuyerVoice {
    /// The buyer.
    #[ts(type = "string")]
    pub party: Party,
    /// Its public name.
    pub name: LocalText,
    /// Its reason.
    pub text: Option<LocalText>,
    /// Witnessed time.
    #[ts(type = "string")]
    pub time: Time,
    /// Whether it counts.
    pub status: VoiceStatus,
}

/// All voices of one stance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct VoiceCount {
    /// How many count.
    pub counted: u32,
    /// How many there are.
    pub total: u32,
    /// At most 50: those that count first, and among equals the newest.
    pub voices: Vec<BuyerVoice>,
}

/// The seller's reply to its buyers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct SellerReply {
    /// The text.
    pub text: LocalText,
    /// Witnessed time.
    #[ts(type = "string")]
    pub time: Time,
}

/// What buyers state about a seller or a listing. It names no order and no firm but those that have spoken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct OpinionTally {
    /// The seller's party, or the listing.
    #[ts(type = "string")]
    pub about: Subject,
    /// The voices that must count for a joint statement.
    pub quorum: u32,
    /// The flags.
    pub flags: VoiceCount,
    /// The endorsements.
    pub endorsements: VoiceCount,
    /// The seller's reply.
    pub reply: Option<SellerReply>,
}

/// Counts the voices of one stance, which come with the status `Counts` or `Suspended`. Older voices take priority, so
/// that a later one displaces none.
#[must_use]
pub fn count_voices(
    seller: &Party,
    mut voices: Vec<BuyerVoice>,
    operators: &BTreeSet<Party>,
    graph: &TradeGraph<'_>,
    now: Time,
    model: Model,
) -> VoiceCount {
    voices.sort_by_key(|voice| (voice.time, voice.party));
    for voice in &mut voices {
        if voice.time.plus_millis(VOICE_LIFE) < now {
            voice.status = VoiceStatus::Expired;
        }
    }
    let live = voices.iter().filter(|voice| voice.status == VoiceStatus::Counts);
    let live: Vec<Party> = live.map(|voice| voice.party).collect();
    let independent = independent_buyers(seller, &live, operators, graph, model);
    for voice in &mut voices {
        if voice.status == VoiceStatus::Counts && !independent.contains(&voice.party) {
            voice.status = VoiceStatus::Dependent;
        }
    }
    let [counted, total] = [independent.len(), voices.len()].map(|count| u32::try_from(count).unwrap_or(u32::MAX));
    voices.reverse();
    voices.sort_by_key(|voice| voice.status);
    voices.truncate(MAX_LISTED);
    VoiceCount { counted, total, voices }
}

fn independent_buyers(
    seller: &Party,
    buyers: &[Party],
    operators: &BTreeSet<Party>,
    graph: &TradeGraph<'_>,
    model: Model,
) -> BTreeSet<Party> {
    let corroborated_without = |left_out: Option<&Party>| {
        let links_of = |party: &Party, links: &dyn Fn(&Party) -> Vec<Party>| {
            if Some(party) == left_out {
                return Vec::new();
            }
            let mut links = links(party);
            links.retain(|other| Some(other) != left_out);
            links
        };
        let graph = TradeGraph {
            is_operator: &|party| (graph.is_operator)(party) && Some(party) != left_out,
            partners: &|party| links_of(party, graph.partners),
            vouchers: &|party| links_of(party, graph.vouchers),
        };
        match model {
            Model::One | Model::Two => set_4::corroborated_partners(seller, buyers.iter(), &graph),
            Model::Three => outsiders::corroborate(seller, buyers.iter(), &graph).partners,
        }
    };
    let found = corroborated_without(None);
    let others: Vec<&Party> = operators.iter().filter(|operator| *operator != seller).collect();
    let rests_on = |operator: &&Party| corroborated_without(Some(*operator)).is_empty();
    if found.len() < QUORUM as usize || others.len() < 2 || !others.iter().any(rests_on) {
        return found;
    }
    let oldest = buyers.iter().filter(|buyer| found.contains(*buyer));
    oldest.take(QUORUM as usize - 1).copied().collect()
}
