//! Checks the search for disjoint paths against a brute-force minimum cut on small random graphs.

use super::super::{TradeGraph, outsiders, set_4};
use crate::testing::party;
use ledger::Party;
use std::collections::BTreeSet;

/// The size of the minimum vertex cut between the partners and the operator; by Menger's theorem, the number of
/// disjoint paths.
fn min_vertex_cut(trades: &[(usize, usize)], firms: usize) -> u32 {
    // Firm 0 is scored and firm 1 is the operator; the partners are the other firms that 0 has traded with.
    let near = |a: usize, b: usize| trades.contains(&(a, b)) || trades.contains(&(b, a));
    let separates = |cut: u32| {
        let open = |firm: &usize| cut & (1 << firm) == 0;
        let mut reached: Vec<usize> = (2..firms).filter(|firm| near(0, *firm)).filter(open).collect();
        let mut at = 0;
        while let Some(firm) = reached.get(at).copied() {
            if near(firm, 1) {
                return false;
            }
            let next: Vec<usize> = (2..firms)
                .filter(open)
                .filter(|next| near(firm, *next) && !reached.contains(next))
                .collect();
            reached.extend(next);
            at += 1;
        }
        true
    };
    let cut = (0..1_u32 << firms).filter(|cut| cut & 3 == 0);
    cut.filter(|cut| separates(*cut)).map(u32::count_ones).min().unwrap()
}

#[test]
fn corroborated_partners_equal_minimum_cut() {
    let names: Vec<Party> = (0..8).map(|firm| party(&format!("firm{firm}"))).collect();
    let mut seed = 5_u64;
    for _ in 0..400 {
        let mut trades = Vec::new();
        for a in 0..names.len() {
            for b in a + 1..names.len() {
                seed = seed
                    .wrapping_mul(6_364_136_223_846_793_005)
                    .wrapping_add(1_442_695_040_888_963_407);
                if (seed >> 33) % 100 < 32 && (a, b) != (0, 1) {
                    trades.push((a, b));
                }
            }
        }
        let partners = |of: &Party| -> Vec<Party> {
            let at = names.iter().position(|name| name == of).unwrap();
            let other = |(a, b): &(usize, usize)| {
                if *a == at {
                    Some(names[*b])
                } else {
                    (*b == at).then(|| names[*a])
                }
            };
            trades.iter().filter_map(other).collect()
        };
        let graph = TradeGraph {
            is_operator: &|party| *party == names[1],
            partners: &partners,
            vouchers: &|_| Vec::new(),
        };
        let ours = partners(&names[0]);
        let counted = set_4::corroborated_partners(&names[0], ours.iter(), &graph);
        let backwards = set_4::corroborated_partners(&names[0], ours.iter().rev(), &graph);
        let most = usize::try_from(min_vertex_cut(&trades, names.len())).unwrap();
        assert_eq!((counted.len(), backwards.len()), (most, most), "{trades:?}");
        // From set 5 on the operator carries one path by trading, and the same number only by vouching.
        let one_path = outsiders::corroborate(&names[0], ours.iter(), &graph);
        assert_eq!([one_path.partners.len(), one_path.operators.len()], [most.min(1); 2]);
        let vouching = TradeGraph {
            vouchers: &|party| Vec::from_iter(partners(party).into_iter().filter(|other| *other == names[1])),
            ..graph
        };
        assert_eq!(
            outsiders::corroborate(&names[0], ours.iter(), &vouching).partners,
            counted
        );
        // The first partner counts if it has any path.
        for partner in &ours {
            let alone = !set_4::corroborated_partners(&names[0], std::iter::once(partner), &graph).is_empty();
            let first: Vec<&Party> = std::iter::once(partner)
                .chain(ours.iter().filter(|other| *other != partner))
                .collect();
            let counted: BTreeSet<Party> = set_4::corroborated_partners(&names[0], first.into_iter(), &graph);
            assert_eq!(counted.contains(partner), alone);
        }
    }
}
