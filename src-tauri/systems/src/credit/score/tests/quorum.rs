//! Tests that a ring gains no quorum of flags or endorsements, and that independent buyers do.

use super::super::Model;
use super::super::quorum::{BuyerVoice, QUORUM, VoiceCount, VoiceStatus, count_voices};
use super::market::{Market, day};
use crate::shared::goods::LocalText;
use crate::testing::party;

/// V and W are the operators. V vouches for B and K, and W for R.
fn market() -> Market {
    let mut market = Market::with_known(&["B", "K"]);
    market.vouch("W", "R");
    market
}

/// Twenty firms that buy from each other, and all from the first.
fn ring(market: &mut Market) -> Vec<String> {
    let names: Vec<String> = (0..20).map(|member| format!("ring{member}")).collect();
    for (at, buyer) in names.iter().enumerate().skip(1) {
        market.complete_trade(buyer, &names[0], 10);
        market.complete_trade(buyer, &names[at % 19 + 1], 10);
    }
    names
}

/// The count on a day if these buyers of the seller have spoken, one on each day from day 50 on.
fn count(market: &Market, seller: &str, buyers: &[impl AsRef<str>], on: i64) -> VoiceCount {
    count_under(Model::Three, market, seller, buyers, on)
}

pub(super) fn count_under(
    model: Model,
    market: &Market,
    seller: &str,
    buyers: &[impl AsRef<str>],
    on: i64,
) -> VoiceCount {
    let customers = market.profile(seller).customers();
    let voices = buyers.iter().zip(50..).map(|(buyer, on)| BuyerVoice {
        party: party(buyer.as_ref()),
        name: LocalText::in_all_languages(buyer.as_ref()),
        text: None,
        time: day(on),
        status: VoiceStatus::Counts,
    });
    let voices: Vec<BuyerVoice> = voices.collect();
    assert!(voices.iter().all(|voice| customers.contains(&voice.party)));
    let operators = [party("V"), party("W")].into();
    let graph = market.graph_fixture();
    graph.with_graph(|graph| count_voices(&party(seller), voices.clone(), &operators, graph, day(on), model))
}

#[test]
fn ring_of_twenty_reaches_no_quorum() {
    let mut market = market();
    let ring = ring(&mut market);
    let endorsed = |market: &Market| count(market, &ring[0], &ring[1..], 100);
    let alone = endorsed(&market);
    assert_eq!((alone.counted, alone.total), (0, 19));
    assert!(alone.voices.iter().all(|voice| voice.status == VoiceStatus::Dependent));

    // One real, paid purchase from the well-connected B is worth one voice, as for any buyer.
    market.complete_trade(&ring[7], "B", 20);
    assert_eq!(endorsed(&market).counted, 1);

    // All buy a little from B to flag it, and pay. B itself is then their only link to the outside.
    for member in &ring {
        market.complete_trade(member, "B", 20);
    }
    let flagged = count(&market, "B", &ring, 100);
    assert_eq!((flagged.counted, flagged.total), (0, 20));
    assert_eq!(endorsed(&market).counted, 1);

    // Nor does it help if their victim is an operator.
    for member in &ring {
        market.complete_trade(member, "V", 20);
    }
    assert_eq!(endorsed(&market).counted, 2);
    assert_eq!(count(&market, "B", &ring, 100).counted, 1);
    // Under set 4 any number of paths may end there.
    assert_eq!(count_under(Model::Two, &market, "B", &ring, 100).counted, QUORUM - 1);
    assert_eq!(count(&market, "V", &ring, 100).counted, 0);
}

#[test]
fn independent_buyers_reach_the_quorum_for_two_years() {
    let mut market = market();
    let buyers = ["X", "B", "K", "R"];
    for buyer in buyers {
        market.complete_trade(buyer, "M", 10);
    }
    let found = count(&market, "M", &buyers, 100);
    let last = found.voices.last().unwrap();
    assert_eq!((found.counted, found.total), (QUORUM, 4));
    assert_eq!((last.party, last.status), (party("X"), VoiceStatus::Dependent));
    let later = count(&market, "M", &buyers, 782);
    let expired = later.voices.iter().filter(|voice| voice.status == VoiceStatus::Expired);
    assert_eq!((later.counted, expired.count()), (2, 2));
}
