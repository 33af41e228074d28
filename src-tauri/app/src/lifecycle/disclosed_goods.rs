//! Keeps the disclosures of other firms' lots and items current on a light node that may not read their records.
//!
//! One disclosure of a shipment covers all its contents; other goods are asked for singly. Whether a disclosure has
//! changed is learnt from the hash of its statement.

use base::background::BackgroundTask;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Hash, Subject, Time};
use node::NodeError;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::sync::mpsc::RecvTimeoutError;
use std::time::{Duration, Instant};
use systems::projection::{AttestedFacts, DisclosedGoods};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::{disclosed, disclosures};
use workspace::reads::Lookups;

/// The pause between steps, each of which makes at most two requests unless it finds changes.
const STEP_PAUSE: Duration = Duration::from_millis(250);
/// The list of withheld goods is read at most this often, and for at most a twentieth of the time.
const SCAN_PAUSE: Duration = Duration::from_millis(500);
/// Disclosures checked by one request.
const POLL_BATCH: usize = 16;
/// While more disclosures than this await their check, those of open customs cases are checked in between.
const LONG_ROUND: usize = 64;
/// Disclosures of goods that only a listing cites, checked in one round.
const CITED_PER_ROUND: usize = 4;
/// The pause after a request for each disclosure checked, which bounds the work of the validators.
const PAUSE_PER_POLLED: Duration = Duration::from_secs(1);
/// The first and the longest pause before a failed request is repeated; it doubles in between.
const RETRY_PAUSES: [Duration; 2] = [Duration::from_secs(2), Duration::from_secs(600)];
/// The pause after no validator was reachable.
const OFFLINE_PAUSE: Duration = Duration::from_secs(5);

/// Starts the thread. It is separate from the member's other duties because it waits for validators.
pub(super) fn start(workspace: Weak<Workspace>) -> Result<BackgroundTask> {
    BackgroundTask::spawn("disclosures", move |shutdown| {
        let mut refresher = Refresher::default();
        let mut failed = false;
        while shutdown.recv_timeout(STEP_PAUSE) == Err(RecvTimeoutError::Timeout) {
            let Some(workspace) = workspace.upgrade() else { return };
            let stepped = refresher.step(&workspace);
            // A lasting failure is logged once.
            if !std::mem::replace(&mut failed, stepped.is_err()) {
                warn_on_error("refresh the disclosures of goods", stepped);
            }
        }
    })
}

/// Puts the stored disclosures back into rebuilt views before the first call, which would find no such goods in stock
/// or in a recall. The thread comes too late for that, and does not run while the keys are locked.
pub(super) fn restore_on_open(workspace: &Workspace) -> Result<()> {
    if !workspace.node.is_light()? {
        return Ok(());
    }
    let withheld = withheld_goods(workspace)?;
    if withheld.is_empty() {
        return Ok(());
    }
    Refresher::default().update_rows(workspace, &withheld, &Audience::Party(workspace.party()))
}

/// Other firms' goods that concern us, and whose records we may not read.
fn withheld_goods(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let mut withheld = workspace.node.withheld_subjects()?;
    // Our own goods are withheld only while they do not exist.
    withheld.retain(|subject| is_lot_or_item(subject) && subject.owner() != Some(workspace.party()));
    // The views know which shipments hold the goods.
    workspace.node.wait_for_views();
    let mut goods = BTreeSet::new();
    for subject in withheld {
        if !is_forwarded_cargo(workspace, &subject)? {
            goods.insert(subject);
        }
    }
    Ok(goods)
}

/// Whether we know of goods only from shipments that we forward. A forwarder is shown no lots.
fn is_forwarded_cargo(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    let holders = workspace.node.derived_from(goods)?;
    for holder in &holders {
        if !workspace.node.only_forwards(&workspace.party(), holder)? {
            return Ok(false);
        }
    }
    Ok(!holders.is_empty())
}

/// A disclosure that is held and not known to be out of date.
struct Held {
    statement: Hash,
    /// The height at which it was attested.
    height: u64,
    goods: Vec<Subject>,
}

#[derive(Default)]
struct Refresher {
    /// By the subject that each is about.
    held: BTreeMap<Subject, Held>,
    /// The subjects whose disclosures are to be fetched next.
    wanted: BTreeSet<Subject>,
    /// Failed requests: when to repeat each, and the last pause.
    failed: BTreeMap<Subject, (Instant, Duration)>,
    /// The disclosures still to be checked in this round, and the height and time of the block at its start.
    unchecked: Vec<Subject>,
    round: Option<(u64, Time)>,
    /// The disclosures of merely cited goods that await their turn.
    cited: Vec<Subject>,
    /// The disclosures of open customs cases that await their extra turn.
    urgent: Vec<Subject>,
    /// The shipments that are shown as outdated copies.
    outdated: BTreeSet<Subject>,
    next_scan: Option<Instant>,
    next_poll: Option<Instant>,
    offline_until: Option<Instant>,
}

fn is_due(at: Option<Instant>) -> bool {
    at.is_none_or(|at| Instant::now() >= at)
}

fn is_lot_or_item(subject: &Subject) -> bool {
    matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item)
}

/// Whether we hold a subject's records and they are kept current.
fn is_readable(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    let is_ours = subject.owner() == Some(workspace.party());
    Ok(workspace.node.entry(subject)?.is_some() && (is_ours || !workspace.node.is_withheld(subject)?))
}

fn publish(workspace: &Workspace, goods: &[DisclosedGoods], readable: &[Subject]) -> Result<()> {
    if goods.is_empty() && readable.is_empty() {
        return Ok(());
    }
    let changed = workspace.node.set_disclosed(goods, readable)?;
    if !changed.is_empty() {
        announce(workspace, &changed);
    }
    Ok(())
}

fn announce(workspace: &Workspace, changed: &BTreeSet<Subject>) {
    let event = json!({ "event": "touched", "height": workspace.height(), "subjects": changed });
    workspace.listeners.emit(&event);
}

impl Refresher {
    fn step(&mut self, workspace: &Workspace) -> Result<()> {
        if !workspace.node.is_light()? {
            return Ok(());
        }
        let audience = Audience::Party(workspace.party());
        if is_due(self.next_scan) {
            let started = Instant::now();
            self.show_outdated_shipments(workspace)?;
            self.scan(workspace, &audience)?;
            self.next_scan = Some(Instant::now() + SCAN_PAUSE.max(started.elapsed() * 20));
        }
        if !is_due(self.offline_until) {
            return Ok(());
        }
        if is_due(self.next_poll) {
            self.poll(workspace, &audience)?;
        }
        // Shipments sort last, and come first.
        match self.wanted.pop_last() {
            Some(subject) => self.fetch(workspace, &subject, &audience),
            None => Ok(()),
        }
    }

    /// No record tells the lists and Home that a shipment is no longer served, as after an offer has ended.
    fn show_outdated_shipments(&mut self, workspace: &Workspace) -> Result<()> {
        let mut outdated = BTreeSet::new();
        for subject in workspace.node.withheld_subjects()? {
            if subject.is_a(SubjectType::Shipment) && workspace.node.is_outdated_copy(&subject)? {
                outdated.insert(subject);
            }
        }
        let changed: BTreeSet<Subject> = outdated.symmetric_difference(&self.outdated).cloned().collect();
        if !changed.is_empty() {
            workspace.node.refresh_copies(&changed)?;
            announce(workspace, &changed);
        }
        self.outdated = outdated;
        Ok(())
    }

    /// Finds the withheld goods that no held disclosure covers, shows them as unknown, and decides what to ask for.
    fn scan(&mut self, workspace: &Workspace, audience: &Audience) -> Result<()> {
        let mut withheld = withheld_goods(workspace)?;
        self.update_rows(workspace, &withheld, audience)?;
        for covered in self.held.values().flat_map(|held| &held.goods) {
            withheld.remove(covered);
        }
        let mut sources = BTreeSet::new();
        for goods in &withheld {
            sources.extend(self.source_for(workspace, goods)?);
        }
        for source in sources {
            if !self.adopt_stored(workspace, &source, audience)? {
                self.wanted.insert(source);
            }
        }
        Ok(())
    }

    /// Gives each of the `withheld` goods a row, and drops those of goods that have become readable.
    fn update_rows(&mut self, workspace: &Workspace, withheld: &BTreeSet<Subject>, audience: &Audience) -> Result<()> {
        let shown = workspace.node.disclosed_subjects()?;
        let mut unknown = Vec::new();
        let mut readable = Vec::new();
        for subject in withheld.difference(&shown) {
            // An id that was only searched for may not exist.
            let exists = !workspace.node.derived_from(subject)?.is_empty() || workspace.node.entry(subject)?.is_some();
            unknown.extend(exists.then(|| DisclosedGoods::unknown(subject)));
        }
        for subject in shown.difference(withheld) {
            readable.extend(is_readable(workspace, subject)?.then(|| subject.clone()));
        }
        publish(workspace, &unknown, &readable)?;
        self.restore(workspace, &unknown, audience)
    }

    /// Shows goods again that rebuilt views lack, without a validator. Any of their shipments may have disclosed them.
    fn restore(&mut self, workspace: &Workspace, unknown: &[DisclosedGoods], audience: &Audience) -> Result<()> {
        let mut sources = BTreeSet::new();
        for goods in unknown {
            let holders = workspace.node.derived_from(&goods.subject)?.into_iter();
            sources.extend(holders.filter(|holder| holder.is_a(SubjectType::Shipment)));
            sources.insert(goods.subject.clone());
        }
        for source in &sources {
            self.adopt_stored(workspace, source, audience)?;
        }
        Ok(())
    }

    /// Adopts the disclosure that an earlier run has stored, and has it checked. False if there is none left to try.
    fn adopt_stored(&mut self, workspace: &Workspace, source: &Subject, audience: &Audience) -> Result<bool> {
        if self.held.contains_key(source) || self.failed.contains_key(source) {
            return Ok(false);
        }
        let Some(file) = disclosures::stored(workspace, source, audience)? else {
            return Ok(false);
        };
        self.adopt(workspace, &file)?;
        self.unchecked.push(source.clone());
        Ok(true)
    }

    /// The subject whose disclosure is likely to cover these goods: a shipment that holds them, or else they themselves.
    fn source_for(&self, workspace: &Workspace, goods: &Subject) -> Result<Option<Subject>> {
        let may_ask = |subject: &Subject| is_due(self.failed.get(subject).map(|(retry, _)| *retry));
        for holder in workspace.node.derived_from(goods)? {
            if !holder.is_a(SubjectType::Shipment) || !may_ask(&holder) {
                continue;
            }
            let changed = workspace.node.entry(&holder)?.map_or(0, |entry| entry.changed);
            if self.held.get(&holder).is_none_or(|held| held.height < changed) {
                return Ok(Some(holder));
            }
        }
        Ok((may_ask(goods) && !self.held.contains_key(goods)).then(|| goods.clone()))
    }

    fn fetch(&mut self, workspace: &Workspace, subject: &Subject, audience: &Audience) -> Result<()> {
        match disclosures::fetch(workspace, subject, audience) {
            Ok(file) => return self.adopt(workspace, &file),
            Err(NodeError::Unreachable) => self.offline_until = Some(Instant::now() + OFFLINE_PAUSE),
            Err(_) => self.note_failure(subject),
        }
        // A held disclosure is fetched again only because it has changed.
        disclosures::discard(workspace, subject, audience)?;
        self.release(workspace, subject)
    }

    fn note_failure(&mut self, subject: &Subject) {
        let [first, longest] = RETRY_PAUSES;
        let pause = self
            .failed
            .get(subject)
            .map_or(first, |(_, last)| longest.min(*last * 2));
        self.failed.insert(subject.clone(), (Instant::now() + pause, pause));
    }

    /// Stops relying on a disclosure: its goods keep their recalls, but may have others.
    fn release(&mut self, workspace: &Workspace, about: &Subject) -> Result<()> {
        let Some(held) = self.held.remove(about) else {
            return Ok(());
        };
        let covered: BTreeSet<&Subject> = self.held.values().flat_map(|other| &other.goods).collect();
        let mut outdated = Vec::new();
        for subject in held.goods.iter().filter(|subject| !covered.contains(subject)) {
            let goods = workspace.node.disclosed_goods(subject)?;
            outdated.extend(goods.map(|goods| DisclosedGoods {
                current: false,
                ..goods
            }));
        }
        publish(workspace, &outdated, &[])
    }

    /// Shows the goods of a verified disclosure, and follows their products and owners, which we may read.
    fn adopt(&mut self, workspace: &Workspace, file: &Disclosure) -> Result<()> {
        let about = &file.statement.about;
        let (Ok(facts), Ok(statement)) = (AttestedFacts::of(&file.statement), file.statement.hash()) else {
            self.note_failure(about);
            return self.release(workspace, about);
        };
        let mut goods = Vec::new();
        let mut related = BTreeSet::new();
        for one in facts.disclosed_goods(file.head.time) {
            related.extend(one.subject.owner().as_ref().map(Subject::party));
            if !is_lot_or_item(&one.subject) {
                related.insert(one.subject);
            } else if one.subject.owner() != Some(workspace.party()) && !is_readable(workspace, &one.subject)? {
                goods.push(one);
            }
        }
        publish(workspace, &goods, &[])?;
        Lookups::run(|lookups| related.retain(|subject| lookups.value(workspace.confirmed_state(subject)).is_none()))?;
        workspace.request_subjects(related.into_iter().collect())?;
        let held = Held {
            statement,
            height: file.head.height,
            goods: goods.into_iter().map(|one| one.subject).collect(),
        };
        self.failed.remove(about);
        self.held.insert(about.clone(), held);
        Ok(())
    }

    /// Selects all disclosures of goods that we handle, and a few of those that listings cite, which may be thousands.
    fn begin_round(&mut self, workspace: &Workspace, is_new_block: bool) -> Result<()> {
        let refill = self.cited.is_empty();
        for subject in self.held.keys().filter(|_| is_new_block) {
            if !is_lot_or_item(subject) || !workspace.node.derived_from(subject)?.is_empty() {
                self.unchecked.push(subject.clone());
            } else if refill {
                self.cited.push(subject.clone());
            }
        }
        let rest = self.cited.len().saturating_sub(CITED_PER_ROUND);
        self.unchecked.extend(self.cited.drain(rest..));
        Ok(())
    }

    /// Gives half of the next batch to open cases. An authority's round over all that it has released takes hours.
    fn advance_open_cases(&mut self, workspace: &Workspace) -> Result<()> {
        if self.urgent.is_empty() {
            let undecided = customs::cases::filings::undecided_goods(workspace)?;
            for (subject, held) in &self.held {
                if held.goods.iter().any(|one| undecided.contains(one)) {
                    self.urgent.push(subject.clone());
                }
            }
        }
        let rest = self.urgent.len().saturating_sub(POLL_BATCH / 2);
        let next = self.urgent.split_off(rest);
        self.unchecked.retain(|subject| !next.contains(subject));
        self.unchecked.extend(next);
        Ok(())
    }

    /// Checks the next held disclosures for changes. Nothing changes without a new block.
    fn poll(&mut self, workspace: &Workspace, audience: &Audience) -> Result<()> {
        if self.unchecked.is_empty() {
            let head = workspace.node.head().map(|head| (head.height, head.time));
            if self.held.is_empty() || (head == self.round && self.cited.is_empty()) {
                return Ok(());
            }
            self.begin_round(workspace, head != self.round)?;
            self.round = head;
        }
        if self.unchecked.len() > LONG_ROUND {
            warn_on_error("find the goods of open cases", self.advance_open_cases(workspace));
        }
        let batch = self
            .unchecked
            .split_off(self.unchecked.len().saturating_sub(POLL_BATCH));
        self.next_poll = Some(Instant::now() + PAUSE_PER_POLLED * u32::try_from(batch.len()).unwrap_or(1));
        let Ok(hashes) = workspace.node.statement_hashes(&batch, audience) else {
            self.unchecked.extend(batch);
            self.offline_until = Some(Instant::now() + OFFLINE_PAUSE);
            return Ok(());
        };
        for (subject, hash) in batch.iter().zip(hashes) {
            if self.held.get(subject).is_some_and(|held| Some(held.statement) != hash) {
                self.fetch(workspace, subject, audience)?;
            }
        }
        match self.round.filter(|_| self.unchecked.is_empty()) {
            Some((_, time)) => disclosed::note_checked(workspace, time),
            None => Ok(()),
        }
    }
}
