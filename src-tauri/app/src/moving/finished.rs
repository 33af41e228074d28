//! Groups a ledger's records into deals, and decides which are finished and stay out of the alliance.

use super::rehearsal::Rehearsal;
use base::convert::saturating_u32;
use base::error::Result;
use ledger::{Record, Subject};
use node::Participation;
use std::collections::{BTreeSet, HashMap};
use systems::brought::{is_of_deal, may_follow_later};
use systems::shared::stock;
use systems::{Payload, RuleSet, State};
use workspace::open_ledger::Workspace;
use workspace::records::subjects::parse_payload;

/// Each rehearsal plays the whole ledger. If the last still has a refusal, everything moves.
const REHEARSALS: usize = 4;

/// A record of the old ledger with its copy.
pub(super) struct Pair {
    pub(super) original: Record,
    pub(super) copy: Record,
    /// Whether the alliance has the copy.
    pub(super) is_confirmed: bool,
}

/// Disjoint sets of records, by position.
struct Groups(Vec<usize>);

impl Groups {
    /// The first record of a record's group.
    fn first(&mut self, mut at: usize) -> usize {
        while self.0[at] != at {
            self.0[at] = self.0[self.0[at]];
            at = self.0[at];
        }
        at
    }

    fn join(&mut self, one: usize, other: usize) {
        let (one, other) = (self.first(one), self.first(other));
        self.0[one.max(other)] = one.min(other);
    }
}

/// For each record, the position of the first record of its deal.
fn group(pairs: &[Pair]) -> Vec<usize> {
    let (mut groups, mut subjects, mut records) = (Groups((0..pairs.len()).collect()), HashMap::new(), HashMap::new());
    for (at, Pair { original, .. }) in pairs.iter().enumerate() {
        let about = parse_payload(original).and_then(|payload| Some(payload.annotation()?.about.clone()));
        let named = original.subjects().iter().chain(original.reads()).chain(&about);
        for subject in named.filter(|subject| is_of_deal(subject)) {
            groups.join(at, *subjects.entry(subject.clone()).or_insert(at));
        }
        for earlier in original.refers().iter().filter_map(|id| records.get(id)) {
            groups.join(at, *earlier);
        }
        if may_follow_later(original) {
            records.insert(original.id(), at);
        }
    }
    (0..pairs.len()).map(|at| groups.first(at)).collect()
}

/// The subjects of which the validators need every record now.
fn open_subjects<'a>(old: &Workspace, pairs: &'a [Pair]) -> Result<BTreeSet<&'a Subject>> {
    let mut open = BTreeSet::new();
    for Pair { original, .. } in pairs
        .iter()
        .filter(|pair| pair.original.kind().system() == "supply-chain")
    {
        // These are judged by a lot's balance, or concern all who got it.
        if let Some(
            Payload::StockAdjusted(_)
            | Payload::GoodsCorrected(_)
            | Payload::SupplyChainVoided(_)
            | Payload::Recalled(_),
        ) = parse_payload(original)
        {
            open.extend(original.subjects());
        }
    }
    for subject in pairs
        .iter()
        .flat_map(|pair| pair.original.subjects())
        .collect::<BTreeSet<_>>()
    {
        let is_open = match subject.type_name() {
            // Validators that knew of more stock than there is would let two clerks sell the same goods.
            "lot" => !matches!(old.try_state(subject)?.as_deref(), Some(State::Lot(lot)) if lot.left == 0),
            "order" | "shipment" | "invoice" | "contract" | "filing" => {
                matches!(
                    old.node
                        .with_confirmed(|tables| tables.participation(subject, &old.party()))?,
                    Participation::Open
                )
            }
            _ => false,
        };
        open.extend(is_open.then_some(subject));
    }
    Ok(open)
}

/// Such a deal took more for a while than its lot may have later.
fn gives_goods_back(record: &Record) -> bool {
    record.subjects().iter().any(|subject| subject.type_name() == "lot")
        && parse_payload(record).is_some_and(|payload| stock::uses(&payload).iter().any(|used| used.amount < 0))
}

/// Plays what moves, and then the finished deals one by one. Returns the positions of the refused copies.
fn refused_out_of_order(old: &Workspace, rules: RuleSet, pairs: &[Pair], deals: &[u32]) -> Result<Vec<usize>> {
    let mut rehearsal = Rehearsal::new(old, rules)?;
    let mut order = Vec::from_iter(0..pairs.len());
    order.sort_by_key(|at| deals[*at]);
    order.retain(|at| rehearsal.play(&pairs[*at].copy).is_err());
    Ok(order)
}

/// For each record, the number of its finished deal, or 0 if it moves.
pub(super) fn deals(old: &Workspace, rules: RuleSet, pairs: &[Pair]) -> Result<Vec<u32>> {
    old.node.wait_for_views();
    let (firsts, open) = (group(pairs), open_subjects(old, pairs)?);
    let groups_where = |test: &dyn Fn(&Pair) -> bool| -> BTreeSet<usize> {
        pairs
            .iter()
            .zip(&firsts)
            .filter(|(pair, _)| test(pair))
            .map(|(_, first)| *first)
            .collect()
    };
    let is_business = |subject: &Subject| matches!(subject.type_name(), "order" | "shipment" | "invoice");
    let moving = groups_where(&|Pair {
                                    original, is_confirmed, ..
                                }| {
        *is_confirmed
            || !may_follow_later(original)
            || original.subjects().iter().any(|subject| open.contains(subject))
            || gives_goods_back(original)
    });
    let mut finished = &groups_where(&|pair| pair.original.subjects().iter().any(is_business)) - &moving;
    for _ in 0..REHEARSALS {
        if finished.is_empty() {
            break;
        }
        let number = |first: &usize| finished.get(first).map_or(0, |first| saturating_u32(*first as u64 + 1));
        let deals: Vec<u32> = firsts.iter().map(number).collect();
        let refused = refused_out_of_order(old, rules, pairs, &deals)?;
        if refused.is_empty() {
            return Ok(deals);
        }
        let mut written: BTreeSet<&Subject> = refused.iter().flat_map(|at| pairs[*at].original.subjects()).collect();
        written.retain(|subject| !systems::is_sink(subject));
        finished =
            &finished - &groups_where(&|pair| pair.original.subjects().iter().any(|subject| written.contains(subject)));
    }
    Ok(vec![0; pairs.len()])
}
