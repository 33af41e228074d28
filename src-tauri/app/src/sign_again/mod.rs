//! Signs rejected records again, whole and in signing order (docs/decisions/0080-work-that-waits.md).

pub(crate) mod calls;
mod copies;
mod copy;
mod dates;
mod dispatched;
mod entered_again;
mod newer;
mod numbers;
mod original;
mod plan;
mod proof;
pub(crate) mod references;
mod replan;
pub(crate) mod returned;
mod shop_copies;
pub mod types;
pub(crate) mod unattended;

use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use copy::Replacement;
use ledger::Record;
use membership::direct_exchange::parse_record_id;
use membership::sealed;
use original::Original;
use parking_lot::Mutex;
use references::Successors;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use types::{SignedAgain, SignedAgainLine};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::compose::record_openings;
use workspace::records::documents::attachment_index;
use workspace::records::subjects::topic;
use workspace::records::{edits, private};

/// How long one call waits for the confirmations that further copies need.
const MAX_WAIT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The choices of the call `sign-again`.
#[derive(Clone, Copy, Default)]
pub(crate) struct Options {
    pub(crate) overwrite: bool,
    pub(crate) renumber: bool,
    pub(crate) dry_run: bool,
}

/// Held from reading the rejected records until they are replaced.
#[derive(Default)]
struct Replacing(Mutex<()>);

/// Signs the rejected records with these ids, or all. One that has a problem stays, with those that build on it.
pub(crate) fn sign(workspace: &Workspace, ids: Option<Vec<String>>, options: Options) -> Result<SignedAgain> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    if ids.is_none() && !options.dry_run {
        warn_on_error("settle rejected packings and copies", unattended::catch_up(workspace));
    }
    let replacing = workspace.extension::<Replacing>();
    let _guard = replacing.0.lock();
    let mut records = sign_round(workspace, ids, options)?;
    let mut proceeds = !options.dry_run && allows_next_round(&records);
    let started = Instant::now();
    while proceeds && started.elapsed() < MAX_WAIT {
        if !workspace.node.outbox()?.is_empty() {
            std::thread::park_timeout(POLL_INTERVAL);
            continue;
        }
        let left = records.iter().filter(|line| line.problem.is_some());
        // The earlier rounds count whatever becomes of this one, so its error belongs to its records only.
        let round = match sign_round(workspace, Some(left.map(|line| line.id.clone()).collect()), options) {
            Ok(round) => round,
            Err(error) => {
                for problem in records.iter_mut().filter_map(|line| line.problem.as_mut()) {
                    problem.clone_from(&error);
                }
                break;
            }
        };
        proceeds = allows_next_round(&round);
        let mut round: BTreeMap<String, SignedAgainLine> =
            round.into_iter().map(|line| (line.id.clone(), line)).collect();
        records = records
            .into_iter()
            .map(|line| round.remove(&line.id).unwrap_or(line))
            .collect();
    }
    Ok(SignedAgain { records })
}

/// A confirmed copy may take the turn of the next original, and so prove that one void.
fn allows_next_round(lines: &[SignedAgainLine]) -> bool {
    let still_valid = UserError::from(ErrorCode::RejectedStillValid).code;
    let mut problems = lines.iter().filter_map(|line| line.problem.as_ref());
    lines.iter().any(|line| line.problem.is_none()) && problems.any(|problem| problem.code == still_valid)
}

/// Holds back what the ledger has under the same outside identifier, and the parcels of void orders.
fn copy_problems(workspace: &Workspace, originals: &[Original]) -> Result<plan::Problems> {
    let mut problems = plan::Problems::new();
    for original in originals {
        if let Some(subject) = &original.copy_of {
            let problem = ErrorCode::RejectedShopOrder.with("value", names::number_of(subject));
            problems.insert(original.id(), problem);
        } else if let Some(order) = shop_copies::void_order(workspace, original)? {
            let problem = ErrorCode::RejectedShopOrderVoid.with("value", names::number_of(order));
            problems.insert(original.id(), problem);
        }
    }
    for duplicate in copies::find(workspace, originals)? {
        let problem = ErrorCode::RejectedCopy.with("value", names::number_of(duplicate.subject));
        problems.extend(
            duplicate
                .records
                .iter()
                .map(|original| (original.id(), problem.clone())),
        );
    }
    Ok(problems)
}

fn sign_round(workspace: &Workspace, ids: Option<Vec<String>>, options: Options) -> Result<Vec<SignedAgainLine>> {
    let originals = original::load_all(workspace)?;
    let listed: BTreeSet<String> = originals.iter().map(|original| original.id().to_string()).collect();
    let chosen = ids.map_or_else(|| listed.clone(), BTreeSet::from_iter);
    if let Some(unknown) = chosen.difference(&listed).next() {
        return Err(ErrorCode::RejectedGone.at("ids").with("value", unknown));
    }
    let is_chosen = |original: &Original| chosen.contains(&original.id().to_string());
    let mut successors = Successors::load(workspace, &originals)?;
    let copied = copy_problems(workspace, &originals)?;
    if options.renumber {
        let own = originals
            .iter()
            .filter(|original| is_chosen(original) && !copied.contains_key(&original.id()));
        successors.numbers.renumber(workspace, own)?;
    }
    let mut problems = plan::Problems::new();
    if !options.overwrite {
        let outdated = newer::outdated(workspace, &originals, &successors)?.into_iter();
        problems.extend(outdated.map(|id| (id, ErrorCode::RejectedNewer.into())));
        problems.extend(entered_again::problems(workspace, &originals)?);
        problems.extend(
            originals
                .iter()
                .filter_map(|original| Some((original.id(), successors.numbers.orphan_error(original)?))),
        );
    }
    problems.extend(copied);
    // What builds on a record that is not chosen must wait for it.
    let others = originals.iter().filter(|original| !is_chosen(original));
    problems.extend(others.map(|original| (original.id(), ErrorCode::RejectedDepends.into())));
    let replacements = plan::replacements(workspace, &originals, &successors, &mut problems)?;
    let mut records = Vec::new();
    let mut signed = replacements.iter().peekable();
    for original in originals.iter().filter(|original| is_chosen(original)) {
        let replacement = signed.next_if(|next| next.original.id() == original.id());
        records.push(SignedAgainLine {
            id: original.id().to_string(),
            kind: original.record().kind().without_form().to_string(),
            subject: names::row(workspace, &topic(original.record())?)?,
            new_number: replacement.and_then(|_| successors.numbers.new_number(original)),
            problem: problems.remove(&original.id()),
        });
    }
    if !options.dry_run && !replacements.is_empty() {
        submit(workspace, &replacements, &successors, options)?;
    }
    Ok(records)
}

fn submit(
    workspace: &Workspace,
    replacements: &[Replacement<'_>],
    successors: &Successors,
    options: Options,
) -> Result<()> {
    let copies: Vec<&Replacement<'_>> = replacements
        .iter()
        .filter(|new| new.record.id() != new.original.id())
        .collect();
    let records: Vec<Record> = copies.iter().map(|copy| copy.record.clone()).collect();
    let attachments = attachment_index(workspace)?;
    for Replacement { original, record, .. } in &copies {
        attachments.attach(record_openings(record.id(), original.files.clone()))?;
        for name in &original.erased {
            workspace.private.erase(&record.id(), name)?;
        }
    }
    private::store_openings(
        workspace,
        &records,
        copies.iter().map(|copy| copy.fields.clone()).collect(),
    )?;
    successors.save(
        workspace,
        copies.iter().map(|copy| (copy.original.record(), copy.record.id())),
    )?;
    successors
        .numbers
        .save(workspace, copies.iter().map(|copy| copy.original))?;
    let replaced: Vec<(&Record, &Record)> = replacements
        .iter()
        .map(|new| (new.original.record(), &new.record))
        .collect();
    if options.overwrite {
        edits::note(workspace, &records)?;
    } else {
        edits::note_replacements(workspace, &replaced)?;
    }
    let pairs = replacements.iter().map(|new| (new.original.id(), new.record.clone()));
    let is_replaced = workspace.node.replace_rejected(pairs.collect())?;
    for copy in copies {
        let unused = if is_replaced {
            copy.original.id()
        } else {
            copy.record.id()
        };
        let withdrawn = workspace.private.withdraw(&unused).and(attachments.withdraw(&unused));
        warn_on_error("delete the private fields of a replaced record", withdrawn);
    }
    if !is_replaced {
        return Err(ErrorCode::RejectedGone.into());
    }
    if let Some(network) = workspace.network() {
        network.notify_outbox();
    }
    // The background thread tries again once the records are confirmed.
    warn_on_error("share profiles", sealed::on_signed(workspace, &records));
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Dismisses a rejected record.
pub(crate) fn dismiss_rejected(workspace: &Workspace, id: &str) -> Result<()> {
    let id = parse_record_id(id)?;
    let all = workspace.node.rejected_records()?;
    if let Some(rejected) = all.iter().find(|rejected| rejected.record.id() == id) {
        numbers::note_discarded(workspace, rejected)?;
    }
    if workspace.node.dismiss_rejected(id)? {
        Ok(())
    } else {
        Err(UserError::new(ErrorCode::DeskSettled))
    }
}
