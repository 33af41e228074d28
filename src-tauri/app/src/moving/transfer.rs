//! A second node, in the alliance, which applies and submits the copies while the firm works on in its old ledger.

use super::archive::Archive;
use super::copies::{Copies, Pair};
use super::plan::{self, Plan};
use super::request::{self, Request};
use super::root_key::new_party;
use super::types::{MoveStage, MoveStatus};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use membership::alliance::connect::{self, NodeOptions};
use node::{
    ApplicationAnswer, AttachmentIndex, BatchTicket, BlobStore, DataFolder, Invitation, Keystore, LocalStore, Network,
    Node, Outcome, PrivateFields,
};
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;
use systems::State;
use workspace::keys::{DECRYPTION_KEY, NODE_KEY};
use workspace::open_ledger::Workspace;
use workspace::records::submit::sign_all;
use workspace::signing::outdated_rules::OLDEST_FOR_BUSINESS;

/// Records in the outbox at a time; each submission replays it.
const BATCH_RECORDS: usize = 200;

pub(crate) struct Transfer {
    pub(crate) request: Request,
    network: Network,
    node: Arc<Node>,
    store: Arc<LocalStore>,
    /// Originals with their unsigned copies.
    queue: VecDeque<Pair>,
    /// Those that were submitted last.
    batch: Vec<Pair>,
    ticket: Option<BatchTicket>,
    collects_mail: bool,
    folder: DataFolder,
}

impl Drop for Transfer {
    fn drop(&mut self) {
        self.network.stop();
        self.node.close();
    }
}

/// Deletes the node's folder. The alliance has all that is needed to resume.
pub(crate) fn discard(old: &Workspace) -> Result<()> {
    let path = old.path.join(node::MOVING_DIR);
    let removed = node::fs::remove_file(&path.join("network.json")).and_then(|()| node::fs::remove_folder(&path));
    removed.map_err(|error| UserError::file(&path, &error))
}

impl Transfer {
    pub(crate) fn open(old: &Workspace, request: Request, options: NodeOptions) -> Result<Self> {
        let invitation = request::parse_invitation(&request.invitation)?;
        let path = old.path.join(node::MOVING_DIR);
        let is_prepared = Invitation::load(&path)?.is_some_and(|known| known.to_text() == invitation.to_text());
        if !is_prepared {
            discard(old)?;
        }
        let folder = DataFolder::open(&path)?;
        if !is_prepared {
            Node::prepare_light(&folder, &invitation.trusted_state()?)?;
            invitation.save(&path)?;
        }
        let store = Arc::new(LocalStore::open(&folder)?);
        // For the proxy.
        let settings = old.local_store.list("settings")?.into_iter();
        store.put_all("settings", settings.map(|(key, value, _)| (key, value)))?;
        let party = request.party;
        let mut guard = old.keys();
        // The old ledger's network has taken the node key out.
        *guard = guard.take().map(Keystore::with_all_keys);
        let keys = guard.as_mut().ok_or(ErrorCode::Locked)?;
        keys.get_or_create(NODE_KEY)?;
        let options = NodeOptions {
            views: false,
            ..options
        };
        let (node, network) = connect::open(&folder, &store, invitation, keys, &old.clock, party, options)?;
        Ok(Self {
            request,
            network,
            node,
            store,
            queue: VecDeque::new(),
            batch: Vec::new(),
            ticket: None,
            collects_mail: false,
            folder,
        })
    }

    /// Takes the next step. Returns the plan once the alliance has all open business.
    pub(crate) fn advance(&mut self, old: &Workspace, status: &mut MoveStatus) -> Result<Option<Plan>> {
        if self
            .node
            .light_status()?
            .is_some_and(|light| light.trusted_until < old.clock.now())
        {
            return Err(ErrorCode::MoveInvitationOld.into());
        }
        if new_party(old)? != self.request.party {
            return Err(ErrorCode::MoveRootReplaced.with("value", self.request.party));
        }
        let entry = self.node.entry(&Subject::party(&self.request.party))?;
        let has_ended = entry.is_some_and(|entry| matches!(&*entry.state, State::Party(firm) if !firm.moving));
        // A main computer whose firm has moved already was restored from an earlier backup.
        if has_ended || plan::follows(old)? {
            status.stage = MoveStage::Following;
            self.collect_mail(old)?;
            return if has_ended { self.follow(old, status) } else { Ok(None) };
        }
        status.stage = self.apply()?;
        if status.stage != MoveStage::Copying || !self.is_batch_confirmed(old, status)? {
            return Ok(None);
        }
        if self.queue.is_empty() {
            let Some(plan) = self.plan(old, status, None)? else {
                return Ok(None);
            };
            if plan.missing.is_empty() {
                return Ok(old.node.outbox()?.is_empty().then_some(plan));
            }
            self.queue = plan.missing.into();
        }
        self.batch = self.queue.drain(..BATCH_RECORDS.min(self.queue.len())).collect();
        let drafts = self
            .batch
            .iter()
            .map(|pair| Copies::default().envelope(&pair.copy.read()?, self.node.network()));
        let records = sign_all(old, &old.identity(), &drafts.collect::<Result<Vec<_>>>()?)?;
        self.ticket = Some(self.node.submit_batch(records)?);
        Ok(None)
    }

    fn plan(&self, old: &Workspace, status: &mut MoveStatus, received: Option<Archive>) -> Result<Option<Plan>> {
        let rules = self.node.rule_status().current;
        let plan = Plan::new(old, self.node.network(), rules, Some(&self.node), received)?;
        status.copied = plan.copied;
        status.total = plan.copied + saturating_u32(plan.missing.len() as u64);
        status.obstacle = plan.obstacles.first().cloned();
        Ok(status.obstacle.is_none().then_some(plan))
    }

    fn apply(&self) -> Result<MoveStage> {
        let applicant = self.request.applicant();
        let applications = self.network.applications();
        if applicant.is_granted(&self.node)? {
            applications.set_own(None);
            return if self.node.rule_status().current >= OLDEST_FOR_BUSINESS {
                Ok(MoveStage::Copying)
            } else {
                Err(ErrorCode::MoveRules.into())
            };
        }
        applications.set_own(Some(applicant.application));
        let answers = applications.answers();
        Ok(
            match answers.values().any(|answer| *answer == ApplicationAnswer::Declined) {
                true => MoveStage::Declined,
                false if answers.is_empty() => MoveStage::Connecting,
                false => MoveStage::Applying,
            },
        )
    }

    fn is_batch_confirmed(&mut self, old: &Workspace, status: &mut MoveStatus) -> Result<bool> {
        if let Some(ticket) = &self.ticket {
            let receipts = ticket.wait_for(Duration::from_millis(100))?;
            self.network.notify_outbox();
            let Some(receipts) = receipts else { return Ok(false) };
            self.ticket = None;
            for (receipt, pair) in receipts.into_iter().zip(&self.batch) {
                if let Outcome::Refused(why) = receipt.outcome {
                    status.obstacle = Some(plan::pair_obstacle(old, pair, why.into())?);
                    return Ok(false);
                }
            }
        }
        if !self.node.outbox()?.is_empty() {
            return Ok(false);
        }
        let rejected = self.node.rejected_records()?;
        for one in &rejected {
            // The next attempt signs it anew.
            self.node.dismiss_rejected(one.record.id())?;
        }
        for pair in std::mem::take(&mut self.batch) {
            let copy = pair.copy.read()?;
            if let Some(one) = rejected.iter().find(|one| one.record.id() == copy.id()) {
                status.obstacle = Some(plan::pair_obstacle(old, &pair, reason(&one.violation)?)?);
                return Ok(false);
            }
            status.copied += 1;
        }
        Ok(true)
    }

    /// Where another computer has made the move, waits for the copies of all that it holds.
    fn follow(&self, old: &Workspace, status: &mut MoveStatus) -> Result<Option<Plan>> {
        // An unsent record may have been confirmed and copied without our hearing of it, and must not count twice.
        let mut copies = Copies::between(old.party(), self.request.party);
        let mut subjects = Vec::new();
        for record in old.node.outbox()? {
            copies.derive(old, &record, None)?;
            subjects.extend(copies.envelope(&record, record.network())?.subjects);
        }
        self.node.follow(subjects)?;
        if self.node.light_status()?.is_none_or(|light| light.waiting > 0) {
            return Ok(None);
        }
        let Some(archive) = Archive::received(&self.node, &self.store, &self.request.party)? else {
            return Ok(None);
        };
        let Some(plan) = self.plan(old, status, Some(archive))? else {
            return Ok(None);
        };
        let Some(pair) = plan.missing.first() else {
            return Ok(Some(plan));
        };
        let copy = pair.copy.read()?;
        let mut is_absent = !plan::follows(old)?;
        for subject in copy.subjects() {
            is_absent &= self.node.synced_height(subject)?.is_some();
        }
        self.node.follow(copy.subjects().to_vec())?;
        if is_absent {
            status.obstacle = Some(plan::pair_obstacle(old, pair, ErrorCode::MoveDiffers.into())?);
        }
        Ok(None)
    }

    /// The archive comes by mail.
    fn collect_mail(&mut self, old: &Workspace) -> Result<()> {
        if std::mem::replace(&mut self.collects_mail, true) {
            return Ok(());
        }
        let reading = old
            .keys()
            .as_ref()
            .and_then(|keys| keys.recipient_secret(DECRYPTION_KEY));
        let party = self.request.party;
        let store = || Arc::clone(&self.store);
        self.store.use_storage_key(old.local_store.storage_key())?;
        let attachments = AttachmentIndex::open(party, BlobStore::for_folder(&self.folder), store())?;
        let private = (Arc::new(attachments), Arc::new(PrivateFields::new(party, store())));
        Ok(self
            .network
            .enable_mailbox(party, store(), private, reading.ok_or(ErrorCode::NoKey)?)?)
    }
}

/// Reads the violation that is stored with a rejected record.
fn reason(stored: &[u8]) -> Result<UserError> {
    let mut violation: serde_json::Value = serde_json::from_slice(stored).map_err(UserError::bad_reply)?;
    Ok(UserError {
        values: base::json::from_value(violation["values"].take()).map_err(UserError::bad_reply)?,
        ..UserError::relayed(violation["rule"].as_str().unwrap_or("node.refused"))
    })
}
