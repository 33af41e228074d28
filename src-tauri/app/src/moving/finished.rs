//! Groups a ledger's records into deals, and decides which are finished and stay out of the alliance.

use super::copies::Pair;
use super::rehearsal::Rehearsal;
use base::convert::saturating_u32;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Record, Subject};
use node::Participation;
use std::collections::{BTreeSet, HashMap};
use systems::brought::{Prefix, is_of_deal, may_follow_later, prefix};
use systems::shared::stock;
use systems::{HasSubjectType, Payload, RuleSet, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::subjects::parse_payload;

/// Each rehearsal plays the whole ledger. If the last still has a refusal, everything moves.
const REHEARSALS: usize = 4;

/// Disjoint sets of records, by position.
#[derive(Default)]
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
        let one = self.first(one);
        let other = self.first(other);
        self.0[one.max(other)] = one.min(other);
    }
}

/// What is remembered of a record.
struct Outline {
    written: Vec<Subject>,
    /// Whether its deal moves even if all its subjects are closed.
    must_move: bool,
}

/// The deals of the records that were added so far.
#[derive(Default)]
pub(super) struct Deals {
    groups: Groups,
    outlines: Vec<Outline>,
    /// The position of the first record that names a subject. The outlines share the texts of these keys.
    subjects: HashMap<Subject, usize>,
    /// The positions of the records that may stay behind.
    records: HashMap<Prefix, usize>,
    /// Goods that were counted, corrected or recalled.
    revised: BTreeSet<Subject>,
}

impl Deals {
    /// Adds the next record of the old ledger. `is_confirmed`: the alliance has its copy.
    pub(super) fn add(&mut self, original: &Record, is_confirmed: bool) {
        let at = self.outlines.len();
        self.groups.0.push(at);
        let payload = parse_payload(original);
        let about = payload.as_ref().and_then(Payload::annotation).map(|note| &note.about);
        for subject in original.subjects().iter().chain(original.reads()).chain(about) {
            let first = *self.subjects.entry(subject.clone()).or_insert(at);
            if is_of_deal(subject) {
                self.groups.join(at, first);
            }
        }
        for id in original.refers() {
            if let Some(earlier) = self.records.get(&prefix(id)) {
                self.groups.join(at, *earlier);
            }
        }
        if may_follow_later(original) {
            self.records.insert(prefix(&original.id()), at);
        }
        if payload.as_ref().is_some_and(revises_goods) {
            self.revised.extend(original.subjects().iter().cloned());
        }
        let known = original
            .subjects()
            .iter()
            .filter_map(|subject| self.subjects.get_key_value(subject));
        let outline = Outline {
            written: known.map(|(subject, _)| subject.clone()).collect(),
            must_move: is_confirmed
                || !may_follow_later(original)
                || payload.is_some_and(|payload| gives_goods_back(original, &payload)),
        };
        self.outlines.push(outline);
    }

    /// The subjects of which the validators need every record now.
    fn open_subjects(&self, old: &Workspace) -> Result<BTreeSet<&Subject>> {
        let mut open = BTreeSet::from_iter(&self.revised);
        let written: BTreeSet<&Subject> = self.outlines.iter().flat_map(|outline| &outline.written).collect();
        for subject in written {
            let is_open = match subject.subject_type() {
                // Validators that knew of more stock than there is would let two clerks sell the same goods.
                SubjectType::Lot => {
                    !matches!(old.confirmed_state(subject)?.as_deref(), Some(State::Lot(lot)) if lot.left == 0)
                }
                SubjectType::Order
                | SubjectType::Shipment
                | SubjectType::Invoice
                | SubjectType::Contract
                | SubjectType::Filing => {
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

    /// For each record, the number of its finished deal, or 0 if it moves. `pairs` are those of the added records.
    pub(super) fn finished(mut self, old: &Workspace, rules: RuleSet, pairs: &[Pair]) -> Result<Vec<u32>> {
        old.node.wait_for_views();
        let firsts: Vec<usize> = (0..pairs.len()).map(|at| self.groups.first(at)).collect();
        let open = self.open_subjects(old)?;
        let outlines = &self.outlines;
        let groups_where = |test: &dyn Fn(&Outline) -> bool| -> BTreeSet<usize> {
            outlines
                .iter()
                .zip(&firsts)
                .filter(|(outline, _)| test(outline))
                .map(|(_, first)| *first)
                .collect()
        };
        let is_business = |subject: &Subject| {
            matches!(
                subject.subject_type(),
                SubjectType::Order | SubjectType::Shipment | SubjectType::Invoice
            )
        };
        let moving = groups_where(&|one| one.must_move || one.written.iter().any(|subject| open.contains(subject)));
        let mut finished = &groups_where(&|one| one.written.iter().any(is_business)) - &moving;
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
            let mut written: BTreeSet<&Subject> = refused.iter().flat_map(|at| &outlines[*at].written).collect();
            written.retain(|subject| !systems::is_sink(subject));
            finished = &finished - &groups_where(&|one| one.written.iter().any(|subject| written.contains(subject)));
        }
        Ok(vec![0; pairs.len()])
    }
}

/// These are judged by a lot's balance, or concern all who got it.
const fn revises_goods(payload: &Payload) -> bool {
    matches!(
        payload,
        Payload::StockAdjusted(_) | Payload::GoodsCorrected(_) | Payload::SupplyChainVoided(_) | Payload::Recalled(_)
    )
}

/// Such a deal took more for a while than its lot may have later.
fn gives_goods_back(record: &Record, payload: &Payload) -> bool {
    record.subjects().iter().any(|subject| subject.is_a(SubjectType::Lot))
        && stock::uses(payload).iter().any(|used| used.amount < 0)
}

/// Plays what moves, and then the finished deals one by one. Returns the positions of the refused copies.
fn refused_out_of_order(old: &Workspace, rules: RuleSet, pairs: &[Pair], deals: &[u32]) -> Result<Vec<usize>> {
    let mut rehearsal = Rehearsal::new(old, rules)?;
    let mut order = Vec::from_iter(0..pairs.len());
    order.order_by_key(|at| deals[*at]);
    let mut refused = Vec::new();
    for at in order {
        let copy = &pairs[at].copy;
        if rehearsal.play(&copy.read()?, copy)?.is_some() {
            refused.push(at);
        }
    }
    Ok(refused)
}
