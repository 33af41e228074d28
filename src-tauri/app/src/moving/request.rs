//! Stores the wish to move, passes it on to colleagues' computers, and reports where it stands.

use super::root_key::new_party;
use super::types::{MoveStage, MoveStatus};
use super::{archive, plan};
use base::convert::{decode_base64, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use ledger::Party;
use membership::alliance::application::{self, Offer};
use membership::alliance::tickets;
use node::{Applicant, Application, Invitation, Purpose};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;

/// Local store namespace of the move.
pub(crate) const NAMESPACE: &str = "moving";
const REQUEST_KEY: &str = "request";
/// The last request, from when it is cancelled until the next.
pub(super) const CANCELLED_KEY: &str = "cancelled";
/// The firm's name on its former ledger, from the switch until the move is concluded.
pub(crate) const FORMER_KEY: &str = "former";
/// The topic of the mail to our own computers: a request, or null once it is cancelled.
pub(crate) const TOPIC: &str = "parties.moving";

/// A move that was asked for.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Request {
    /// In base64.
    pub(crate) invitation: String,
    application: Application,
    /// The party that applies.
    pub(crate) party: Party,
}

impl Request {
    pub(crate) fn applicant(&self) -> Applicant {
        let party = self.party;
        Applicant {
            application: self.application.clone(),
            key: *party.root_key(),
            party,
        }
    }
}

/// What the background thread last found.
#[derive(Default)]
pub(crate) struct Progress(pub(crate) Mutex<MoveStatus>);

pub(crate) fn parse_invitation(text: &str) -> Result<Invitation> {
    let invitation = Invitation::parse(&decode_base64(text, "invitation")?)?;
    invitation.trusted_state()?;
    Ok(invitation)
}

/// The move that was asked for here, or else the one that our firm has announced.
pub(crate) fn load(workspace: &Workspace) -> Result<Option<Request>> {
    if let Some(own) = workspace.local_store.get_as(NAMESPACE, REQUEST_KEY)? {
        return Ok(Some(own));
    }
    let mut mail = node::read_mail(&workspace.local_store, TOPIC)?.into_iter();
    match mail.rfind(|mail| mail.from == workspace.party()) {
        // A clerk's mail must not move the firm.
        Some(mail) if plan::follows(workspace)? => base::json::from_value(mail.body).map_err(UserError::bad_reply),
        _ => Ok(None),
    }
}

pub(crate) fn start(workspace: &Workspace, invitation: String, contact: Option<String>) -> Result<()> {
    let offer = Offer {
        contact,
        validator: None,
    };
    let contact = offer.checked_contact()?.unwrap_or_default();
    let parsed = parse_invitation(&invitation)?;
    let obstacles = plan::obstacles(workspace, &parsed)?;
    if let Some(obstacle) = obstacles.into_iter().next() {
        return Err(obstacle.why);
    }
    let party = new_party(workspace)?;
    let contact = tickets::proof(&parsed, party.root_key()).unwrap_or(contact);
    let is_same =
        |known: Request| known.party == party && known.invitation == invitation && known.application.contact == contact;
    if load(workspace)?.is_some_and(is_same) {
        return Ok(());
    }
    let firm = plan::firm(workspace)?;
    let application = Application {
        contact,
        ..application::new_application(firm.name, &firm.country, Purpose::Member)
    };
    let request = Request {
        invitation,
        application,
        party,
    };
    announce(workspace, Some(&request))?;
    workspace.local_store.delete(NAMESPACE, CANCELLED_KEY)?;
    Ok(workspace.local_store.put(NAMESPACE, REQUEST_KEY, &json!(request))?)
}

pub(crate) fn cancel(workspace: &Workspace) -> Result<()> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    if let Some(request) = workspace.local_store.get(NAMESPACE, REQUEST_KEY)? {
        workspace.local_store.put(NAMESPACE, CANCELLED_KEY, &request)?;
    }
    workspace.local_store.delete(NAMESPACE, REQUEST_KEY)?;
    if plan::follows(workspace)? {
        workspace.local_store.clear(&format!("mail-topic {TOPIC}"))?;
    }
    announce(workspace, None)
}

fn announce(workspace: &Workspace, request: Option<&Request>) -> Result<()> {
    *workspace.extension::<Progress>().0.lock() = MoveStatus::default();
    match workspace.network() {
        Some(network) if !plan::follows(workspace)? => {
            Ok(network.send_mail(&[workspace.party()], TOPIC, json!(request))?)
        }
        _ => Ok(()),
    }
}

pub(crate) fn status(workspace: &Workspace) -> Result<MoveStatus> {
    let Some(request) = load(workspace)? else {
        let has_moved = workspace.path.join(node::ARCHIVE_FILE).exists();
        return Ok(MoveStatus {
            stage: if has_moved { MoveStage::Done } else { MoveStage::None },
            network: workspace.node.genesis().name().to_owned(),
            archived: saturating_u32(workspace.node.archived_deals()? as u64),
            bringing: archive::is_bringing(workspace)?,
            ..MoveStatus::default()
        });
    };
    let genesis = parse_invitation(&request.invitation)?.genesis;
    let mut status = workspace.extension::<Progress>().0.lock().clone();
    if status.stage == MoveStage::None {
        status.stage = MoveStage::Connecting;
    }
    status.network = genesis.name().to_owned();
    status.code = (!plan::follows(workspace)?).then(|| request.applicant().code(&genesis.network()));
    Ok(status)
}

/// Shows a move that has not ended, since admission may take days.
pub(crate) fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if archive::is_awaited(workspace)? {
        home.now.push(home_entry("move-archive", None, None, &[]));
    }
    if load(workspace)?.is_none() {
        return Ok(());
    }
    let MoveStatus {
        stage,
        network,
        obstacle,
        ..
    } = status(workspace)?;
    let values = [("network", network)];
    if obstacle.is_some() || stage == MoveStage::Declined {
        home.now.push(home_entry("move-stopped", None, None, &values));
    } else {
        home.waiting.push(home_entry("move-waits", None, None, &values));
    }
    Ok(())
}
