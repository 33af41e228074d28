//! Finds the recalls of goods and of all that they are made from.
//!
//! If a cell is recalled, its lot has a `Recall` and a battery made from it a `MaterialRecall`. Where we may not read
//! an origin's records, its *disclosure* (the facts that validators attest of it) lists the recalls, those of its
//! materials included.

use super::findings::{Findings, concern};
use super::scope::current_state;
use super::types::Concern;
use super::types::ConcernKind::{self, MaterialRecall, Recall};
use base::error::Result;
use ledger::{Subject, Time};
use std::collections::{BTreeMap, VecDeque};
use systems::projection::DisclosedGoods;
use systems::shared::reservation::expand;
use systems::supply_chain::state::{GoodsStatus, OpenRecall};
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::query::disclosed;
use workspace::query::pending::PendingView;
use workspace::records::private::find_record;

/// The recalls and inspections in a state; `None` for a subject that is not goods.
pub(crate) fn status_of(state: &State) -> Option<&GoodsStatus> {
    match state {
        State::Product(product) => Some(&product.standing),
        State::Lot(lot) => Some(&lot.standing),
        State::Serial(item) => Some(&item.standing),
        _ => None,
    }
}

/// Goods and everything that they come from. The value is the concern that a recall of that origin raises: `Recall` for
/// the goods and their product, `MaterialRecall` for their inputs.
pub(super) struct Origins(BTreeMap<Subject, ConcernKind>);

impl Origins {
    /// Walks upstream and adds the recalls on the ledger. An item's inputs are checked with its lot, which thousands of
    /// items may share.
    pub(super) fn check(pending: &PendingView<'_>, goods: &Subject, findings: &mut Findings) -> Result<Self> {
        let mut origins = BTreeMap::new();
        let mut queue = VecDeque::from([(goods.clone(), Recall)]);
        while let Some((source, kind)) = queue.pop_front() {
            if origins.contains_key(&source) {
                continue;
            }
            origins.insert(source.clone(), kind);
            if let Some(disclosure) = pending.workspace.node.disclosed_goods(&source)? {
                check_disclosure(pending, goods, kind, &disclosure, findings)?;
                if let Some(product) = disclosure.facts.and_then(|facts| facts.product) {
                    origins.entry(product).or_insert(kind);
                }
                continue;
            }
            let Some(state) = current_state(pending, &source)? else {
                findings.unknown.insert(kind);
                continue;
            };
            // A recall links to what was recalled, and a material recall to the goods that contain the material.
            let shown = if kind == Recall { &source } else { goods };
            for open in status_of(&state).into_iter().flat_map(|status| &status.recalls) {
                let recall = concern(pending, kind, shown, source.owner())?;
                findings.add(with_record(pending, recall, open)?);
            }
            let State::Lot(lot) = &*state else { continue };
            // A lot with many inputs lists them in separate subjects, which we may lack.
            let expanded = expand(&state, |part| pending.state(part))?;
            if expanded.is_incomplete {
                findings.unknown.insert(MaterialRecall);
            }
            for link in expanded.links {
                // A lot's product, and the lot with which a surplus was found, are the same goods and not materials.
                // They go first, since an origin keeps the kind under which it is first reached.
                if link.is_a(SubjectType::Product) || lot.found_with.as_ref() == Some(&link) {
                    queue.push_front((link, kind));
                } else if link.is_a(SubjectType::Lot) {
                    queue.push_back((link, MaterialRecall));
                }
            }
        }
        Ok(Self(origins))
    }

    /// Adds the recalls that are not on the ledger, which we know only from a notice or from a recall case of ours.
    pub(super) fn check_notices(
        &self,
        pending: &PendingView<'_>,
        goods: &Subject,
        recalled: &BTreeMap<Subject, Time>,
        findings: &mut Findings,
    ) -> Result<()> {
        for (source, kind) in &self.0 {
            let shown = if *kind == Recall { source } else { goods };
            // A member's notice repeats what the ledger says of a lot, its product or its materials.
            let is_known = |subject: &Subject| findings.has(*kind, subject) || findings.has(MaterialRecall, subject);
            if let Some(since) = recalled.get(source)
                && !self.0.keys().any(is_known)
            {
                findings.add(Concern {
                    since: Some(since.to_string()),
                    ..concern(pending, *kind, shown, None)?
                });
            }
        }
        Ok(())
    }
}

/// Completes a recall with its hazard and, if the reader holds the record, with its reason and time.
fn with_record(pending: &PendingView<'_>, mut recall: Concern, open: &OpenRecall) -> Result<Concern> {
    recall.hazard = Some(open.hazard);
    if let Some(record) = find_record(pending.workspace, &open.record)?
        && let Payload::Recalled(body) = Payload::parse(record.kind(), record.body_json())?
    {
        let confirmed = pending.workspace.node.record(&open.record)?;
        recall.what = body.reason;
        recall.since = Some(confirmed.map_or(record.claimed(), |stored| stored.time).to_string());
    }
    Ok(recall)
}

/// Adds the recalls in the disclosure of `goods` or of one of their origins. `kind` is the concern that a recall of the
/// disclosed goods themselves raises.
fn check_disclosure(
    pending: &PendingView<'_>,
    goods: &Subject,
    kind: ConcernKind,
    disclosure: &DisclosedGoods,
    findings: &mut Findings,
) -> Result<()> {
    if !disclosure.current {
        findings.unknown.extend([kind, MaterialRecall]);
    }
    let facts = disclosure.facts.as_ref();
    let lot = facts.and_then(|facts| facts.lot.as_ref());
    let product = facts.and_then(|facts| facts.product.as_ref());
    for notice in disclosure.recalls() {
        let named = notice.names.first();
        // Whether the disclosed goods are recalled themselves, as opposed to one of their materials.
        let is_own = match named {
            Some(subject) => *subject == disclosure.subject || named == lot || named == product,
            // The notice names no subject. Its tier counts the processing steps up to the recalled goods.
            None => notice.material.as_ref().is_some_and(|material| material.tier == 0),
        };
        let affected = lot.unwrap_or(goods);
        let author = named.and_then(|subject| subject.owner());
        let recall = if is_own && kind == Recall {
            concern(pending, Recall, named.unwrap_or(affected), author)?
        } else {
            concern(pending, MaterialRecall, affected, author)?
        };
        findings.add(Concern {
            what: disclosed::recall_view(notice).reason,
            since: Some(notice.since.to_string()),
            hazard: notice.hazard,
            ..recall
        });
    }
    Ok(())
}
