//! Finds which partners of a firm count, because an outsider corroborates them.
//!
//! A firm is *known* if it is an operator, or an operator other than the scored firm vouches for it. A partner counts if
//! a path of settled trade leads from it to a known firm without passing the scored one, and no firm is on two paths. So
//! one operator carries one partner by trading, as any known firm does, and more only by vouching.

use super::TradeGraph;
use super::paths::DisjointPaths;
use ledger::Party;
use std::collections::BTreeSet;

pub(super) struct Corroborated {
    pub(super) partners: BTreeSet<Party>,
    /// Those at which their paths end, or that vouch for the firm at which one ends.
    pub(super) operators: BTreeSet<Party>,
}

/// Earlier partners take priority.
pub(super) fn corroborate<'a>(
    scored: &Party,
    partners: impl Iterator<Item = &'a Party>,
    graph: &TradeGraph<'_>,
) -> Corroborated {
    let known_through = |firm: &Party| {
        if (graph.is_operator)(firm) {
            return vec![*firm];
        }
        let mut vouchers = (graph.vouchers)(firm);
        vouchers.retain(|voucher| voucher != scored);
        vouchers
    };
    // `None` is the one end of all paths, to which each known firm has a link.
    let links = |firm: &Option<Party>| match firm {
        Some(firm) if known_through(firm).is_empty() => {
            let others = (graph.partners)(firm).into_iter();
            others.filter(|other| other != scored).map(Some).collect()
        }
        _ => vec![None],
    };
    let mut paths = DisjointPaths::new(&Option::is_none, &links);
    let partners = partners.copied().filter(|partner| paths.try_add(&Some(*partner)));
    Corroborated {
        partners: partners.collect(),
        operators: paths.last_firms().flatten().flat_map(known_through).collect(),
    }
}
