//! Finds paths that share no firm, from the partners of a firm to those who are publicly known.
//!
//! By Menger's theorem a ring then has no more counting partners than links to outsiders, however many firms it founds.
//!
//! Paths are found one at a time by augmenting searches that may reroute earlier ones (Ford and Fulkerson, 1956), so a
//! start that has a path keeps one. Later searches skip the vertices of a failed one.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A firm's entry vertex (`false`) or exit vertex (`true`) in the split graph.
type Vertex<Firm> = (Firm, bool);

pub(super) struct DisjointPaths<'a, Firm> {
    /// Any number of paths may end there.
    is_end: &'a dyn Fn(&Firm) -> bool,
    read_links: &'a dyn Fn(&Firm) -> Vec<Firm>,
    links: BTreeMap<Firm, Vec<Firm>>,
    /// The successor of each firm on a path.
    successor: BTreeMap<Firm, Firm>,
    /// The predecessor of each firm on a path.
    predecessor: BTreeMap<Firm, Firm>,
    /// Vertices from which no end can be reached.
    dead_ends: BTreeSet<Vertex<Firm>>,
}

impl<'a, Firm: Copy + Ord> DisjointPaths<'a, Firm> {
    pub(super) fn new(is_end: &'a dyn Fn(&Firm) -> bool, read_links: &'a dyn Fn(&Firm) -> Vec<Firm>) -> Self {
        Self {
            is_end,
            read_links,
            links: BTreeMap::new(),
            successor: BTreeMap::new(),
            predecessor: BTreeMap::new(),
            dead_ends: BTreeSet::new(),
        }
    }

    /// Whether a further path begins at this firm.
    pub(super) fn try_add(&mut self, first: &Firm) -> bool {
        if (self.is_end)(first) {
            return true;
        }
        let start = (*first, false);
        let mut from = BTreeMap::from([(start, start)]);
        let mut open = VecDeque::from([start]);
        while let Some(here) = open.pop_front() {
            for vertex in self.residual_edges(here) {
                if !vertex.1 && (self.is_end)(&vertex.0) {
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

    /// The last firm before the end of each path.
    pub(super) fn last_firms(&self) -> impl Iterator<Item = &Firm> {
        let last_links = self.successor.iter().filter(|(_, next)| (self.is_end)(next));
        last_links.map(|(firm, _)| firm)
    }

    /// The successors of a vertex in the residual graph.
    fn residual_edges(&mut self, (firm, leaving): Vertex<Firm>) -> Vec<Vertex<Firm>> {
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
        let next = self.successor.get(&firm);
        let links = self.links.entry(firm).or_insert_with(|| (self.read_links)(&firm));
        let others = links.iter().filter(|other| Some(*other) != next);
        let mut vertices: Vec<Vertex<Firm>> = others.map(|other| (*other, false)).collect();
        vertices.extend(taken.then_some((firm, false)));
        vertices
    }

    /// Applies an augmenting path: edges traversed backwards are removed, the others added.
    fn augment(&mut self, from: &BTreeMap<Vertex<Firm>, Vertex<Firm>>, last: Vertex<Firm>, end: Firm) {
        let mut new = vec![(last.0, end)];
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
            if next != end {
                self.predecessor.insert(next, firm);
            }
        }
    }
}
