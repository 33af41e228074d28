//! Finds which partners of a firm are corroborated, by vertex-disjoint paths in the trade graph.
//!
//! A partner is corroborated if a path of settled trade leads from it to a validator's operator without passing the
//! scored firm, and no firm is on two paths. By Menger's theorem a ring then has no more counting partners than
//! outsiders that traded with it, however many firms it founds.
//!
//! Paths are found one at a time by augmenting searches that may reroute earlier ones (Ford and Fulkerson, 1956), so a
//! corroborated partner stays corroborated. Later searches skip the vertices of a failed one.

use super::TradeGraph;
use ledger::Party;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A firm's entry vertex (`false`) or exit vertex (`true`) in the split graph.
type Vertex = (Party, bool);

struct DisjointPaths<'a> {
    graph: &'a TradeGraph<'a>,
    /// The scored firm, which no path may pass.
    scored_party: &'a Party,
    partners: BTreeMap<Party, Vec<Party>>,
    /// The successor of each firm on a path.
    successor: BTreeMap<Party, Party>,
    /// The predecessor of each firm on a path.
    predecessor: BTreeMap<Party, Party>,
    /// Vertices from which no operator can be reached.
    dead_ends: BTreeSet<Vertex>,
}

/// The corroborated partners; earlier ones take priority.
pub(super) fn corroborated_partners<'a>(
    scored_party: &Party,
    partners: impl Iterator<Item = &'a Party>,
    graph: &TradeGraph<'_>,
) -> BTreeSet<Party> {
    let mut paths = DisjointPaths {
        graph,
        scored_party,
        partners: BTreeMap::new(),
        successor: BTreeMap::new(),
        predecessor: BTreeMap::new(),
        dead_ends: BTreeSet::new(),
    };
    partners
        .filter(|partner| paths.try_add_path(partner))
        .copied()
        .collect()
}

impl DisjointPaths<'_> {
    fn try_add_path(&mut self, partner: &Party) -> bool {
        if (self.graph.is_operator)(partner) {
            return true;
        }
        let start = (*partner, false);
        let mut from = BTreeMap::from([(start, start)]);
        let mut open = VecDeque::from([start]);
        while let Some(here) = open.pop_front() {
            for vertex in self.residual_edges(here) {
                if !vertex.1 && (self.graph.is_operator)(&vertex.0) {
                    self.augment(&from, here, vertex.0);
                    return true;
                }
                if !self.dead_ends.contains(&vertex) && !from.contains_key(&vertex) {
                    from.insert(vertex, here);
                    open.push_back(vertex);
                }
            }
        }
        self.dead_ends.extend(from.into_keys());
        false
    }

    /// The successors of a vertex in the residual graph.
    fn residual_edges(&mut self, (firm, leaving): Vertex) -> Vec<Vertex> {
        let taken = self.successor.contains_key(&firm);
        if !leaving {
            // If another path uses this firm, it can be rerouted from its predecessor.
            let before = self.predecessor.get(&firm).map(|before| (*before, true));
            return if taken {
                before.into_iter().collect()
            } else {
                vec![(firm, true)]
            };
        }
        let scored_party = self.scored_party;
        let next = self.successor.get(&firm);
        let partners = self
            .partners
            .entry(firm)
            .or_insert_with(|| (self.graph.partners)(&firm));
        let others = partners
            .iter()
            .filter(|partner| *partner != scored_party && Some(*partner) != next);
        let mut vertices: Vec<Vertex> = others.map(|partner| (*partner, false)).collect();
        vertices.extend(taken.then_some((firm, false)));
        vertices
    }

    /// Applies an augmenting path: edges traversed backwards are removed, the others added.
    fn augment(&mut self, from: &BTreeMap<Vertex, Vertex>, last: Vertex, operator: Party) {
        let mut new = vec![(last.0, operator)];
        let mut here = last;
        while let Some(parent) = from.get(&here).filter(|parent| **parent != here) {
            match (parent.0 == here.0, here.1) {
                (true, _) => {}
                (false, false) => new.push((parent.0, here.0)),
                (false, true) => {
                    self.successor.remove(&here.0);
                    self.predecessor.remove(&parent.0);
                }
            }
            here = *parent;
        }
        for (firm, next) in new {
            self.successor.insert(firm, next);
            if next != operator {
                self.predecessor.insert(next, firm);
            }
        }
    }
}
