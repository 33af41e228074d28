//! Sends and receives witness statements between members of an alliance, through its mailbox. In a *witness statement*
//! a firm signs what it did with another firm's goods, such as carrying, inspecting or clearing them. The owner of the
//! goods, the *brand*, publishes it in its product passport. The *ground* is the shipment, lot or declaration whose
//! records show the act.

use super::{is_done, mark_done};
use crate::advice::Vouched;
use crate::witnesses::acts::{self, Witnessed};
use crate::witnesses::{MAX_STATEMENTS, sign};
use base::error::Result;
use goods::labels::address::base_url;
use goods::passport::partners::Permissions;
use goods::passport::witnesses::{self, Received};
use ledger::{Hash, Party, Subject};
use node::Network;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, State, SubjectType};
use workspace::hooks::traits::DerivationHooks;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;
use workspace::signing::review::sign_changes;

const TOPIC: &str = "supply-chain.witness";
/// Local store namespace of the digest of the last mail, by our subject.
const SENT_NAMESPACE: &str = "witness-mail-sent";
const TYPES: &[SubjectType] = &[SubjectType::Shipment, SubjectType::Lot, SubjectType::Filing];
/// The subjects of members for which our statements have changed, under the empty target.
const UNSENT: Role = Role::new("witness-unsent", TYPES);
const MAILS_PER_ROUND: u32 = 50;

/// All of the sender's statements that rest on one ground. It replaces the earlier mail, so an empty one retracts.
#[derive(Serialize, Deserialize)]
pub struct WitnessMail {
    /// The shipment, lot or declaration on whose records the statements rest.
    ground: Subject,
    /// The recipient's shipment or lot.
    about: Subject,
    statements: Vec<Vouched>,
}

/// What we would state to a member, before it is signed.
struct Draft {
    brand: Party,
    about: Subject,
    acts: Vec<Witnessed>,
    /// None if there is nothing to state.
    digest: Option<Hash>,
}

impl Draft {
    /// `None` unless we have ever decided about vouching for the member whose goods they are.
    fn of(pending: &PendingView<'_>, ground: &Subject) -> Result<Option<Self>> {
        let workspace = pending.workspace;
        let permissions = Permissions::read(workspace)?;
        if permissions.is_empty() {
            return Ok(None);
        }
        let about = match pending.state(ground)?.as_deref() {
            Some(State::Filing(filing)) => filing.shipment.clone(),
            _ => ground.clone(),
        };
        let Some(brand) = about.owner().filter(|brand| *brand != workspace.party()) else {
            return Ok(None);
        };
        let mut acts = match (
            permissions.of(workspace, &PartyRef::Party(brand))?.witnesses,
            ground.subject_type(),
        ) {
            // We have never decided to vouch for this member, so there is nothing to send or retract.
            (None, _) => return Ok(None),
            // The permission is withdrawn: an empty list retracts what we have stated.
            (Some(false), _) => Vec::new(),
            (_, SubjectType::Lot) => Vec::from_iter(acts::inspected(pending, ground)?),
            (_, SubjectType::Filing) => Vec::from_iter(acts::released(pending, ground)?),
            _ => acts::of_shipment(pending, ground)?,
        };
        acts.retain(|act| act.lot.as_ref().is_none_or(|lot| lot.owner() == Some(brand)));
        let digest = Hash::of(json!([acts, base_url(workspace)?]).to_string().as_bytes());
        Ok(Some(Self {
            digest: (!acts.is_empty()).then_some(digest),
            brand,
            about,
            acts,
        }))
    }

    fn sign(self, workspace: &Workspace, ground: &Subject) -> Result<WitnessMail> {
        let shipment = self
            .about
            .is_a(SubjectType::Shipment)
            .then(|| Hash::of(self.about.as_str().as_bytes()));
        Ok(WitnessMail {
            ground: ground.clone(),
            statements: sign(workspace, self.brand, shipment, self.acts)?,
            about: self.about,
        })
    }
}

impl WitnessMail {
    /// What we now state on the ground of a member's shipment, lot or declaration.
    pub fn of(workspace: &Workspace, ground: &Subject) -> Result<Option<Self>> {
        let draft = Draft::of(&workspace.pending(), ground)?;
        draft.map(|draft| draft.sign(workspace, ground)).transpose()
    }

    /// Keeps the statements of a member, if they are about a shipment or lot of ours.
    pub fn keep(self, workspace: &Workspace, from: Party) -> Result<()> {
        let is_ours = self.about.owner() == Some(workspace.party())
            && matches!(self.about.subject_type(), SubjectType::Shipment | SubjectType::Lot);
        if !is_ours || workspace.pending().state(&self.about)?.is_none() {
            return Ok(());
        }
        let statements = self.statements.into_iter().take(MAX_STATEMENTS);
        let received = statements
            .map(|Vouched { lot, signed }| Received { lot, signed })
            .collect();
        if let Some(change) =
            witnesses::receive(workspace, &self.about, (&PartyRef::Party(from), &self.ground), received)?
        {
            sign_changes(workspace, vec![change])?;
        }
        Ok(())
    }
}

/// Finds the statements to send, and the received ones to publish.
pub struct Statements;

impl DerivationHooks for Statements {
    fn derived_types(&self) -> &'static [SubjectType] {
        TYPES
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        let Derivation { workspace, subject, .. } = *derivation;
        if derivation.is_ours() {
            // Only members state anything about a lot by itself.
            if subject.is_a(SubjectType::Shipment) || workspace.is_alliance() {
                if_on_this_device(witnesses::derive(derivation))?;
            }
        } else if let Some(draft) = if_on_this_device(Draft::of(derivation.pending, subject))?.flatten()
            && workspace
                .local_store
                .get_as::<Option<Hash>>(SENT_NAMESPACE, subject.as_str())?
                .flatten()
                != draft.digest
        {
            derivation.relate(UNSENT, "");
        }
        Ok(())
    }
}

fn send(workspace: &Workspace, network: &Network) -> Result<()> {
    // A firm that has granted no permissions need not wait for the read model.
    if Permissions::read(workspace)?.is_empty() {
        return Ok(());
    }
    for row in UNSENT.page(workspace, "", 0, MAILS_PER_ROUND)?.rows {
        if let Some(draft) = Draft::of(&workspace.pending(), &row.subject)? {
            let brand = draft.brand;
            let digest = draft.digest;
            network.send_mail(&[brand], TOPIC, json!(draft.sign(workspace, &row.subject)?))?;
            workspace
                .local_store
                .put(SENT_NAMESPACE, row.subject.as_str(), &json!(digest))?;
        }
    }
    Ok(())
}

fn receive(workspace: &Workspace) -> Result<()> {
    let mut newest = BTreeMap::new();
    for mail in node::read_mail(&workspace.local_store, TOPIC)? {
        if mail.to == workspace.party() {
            newest.insert((mail.from, mail.body["ground"].to_string()), mail);
        }
    }
    for mail in newest.into_values() {
        if is_done(workspace, &mail)? {
            continue;
        }
        match WitnessMail::deserialize(&mail.body).map(|read| read.keep(workspace, mail.from)) {
            Ok(Err(error)) if crate::is_passing(&error) => return Err(error),
            // A malformed mail must not hold up the others.
            _ => mark_done(workspace, &mail)?,
        }
    }
    Ok(())
}

/// Sends our statements, keeps those that have come, and publishes them.
pub(crate) fn exchange(workspace: &Workspace, network: &Network) -> Result<()> {
    let exchanged = send(workspace, network).and(receive(workspace));
    exchanged.and(witnesses::publish_outdated(workspace))
}
