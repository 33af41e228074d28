//! Our own application to join as a member, a validator or a further device of a firm: stores it, keeps it going to the
//! validators, and reports where it stands. Votes count by the validators' weight.

use super::connect::{NodeOptions, ensure_listening};
use super::joining_types::{ApplicationStage, DecisionKind, OwnApplication};
use super::local_state::NAMESPACE;
use super::page::validator_name;
use super::validators::{admission_weight, current_validators, quorum_weight, weight_of};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::{Subject, ValidatorSet};
use node::{Applicant, Application, ApplicationAnswer, Clock as _, LocalStore, Purpose, SystemClock};
use parking_lot::Mutex;
use serde_json::json;
use systems::State;
use systems::alliance::records::MemberVote;
use systems::shared::goods::LocalText;
use workspace::open_ledger::Workspace;

/// Our application in the local store, until it is granted.
const APPLICATION_KEY: &str = "application";
/// Maximum length of a contact.
const MAX_CONTACT_CHARS: usize = 200;
/// Maximum length of a device's name, as of a mandate's label.
pub const MAX_LABEL_CHARS: usize = 60;

/// What a firm adds to its application.
#[derive(Clone, Debug, Default)]
pub struct Offer {
    /// Whom the operators can call.
    pub contact: Option<String>,
    /// The address of a validator that it offers to run, `host:port`.
    pub validator: Option<String>,
}

impl Offer {
    /// The contact, if one was given and can be sent.
    pub fn checked_contact(&self) -> Result<Option<String>> {
        let checked = |text: &str| checked_text(text, MAX_CONTACT_CHARS, "contact");
        self.contact.as_deref().map(checked).transpose()
    }
}

/// Trims a text, and refuses one that a validator would refuse.
pub fn checked_text(text: &str, max: usize, field: &str) -> Result<String> {
    let text = text.trim().to_owned();
    if text.chars().count() > max || ledger::canonical::to_bytes(&text).is_err() {
        return Err(ErrorCode::ApplyBadText.at(field).with("expected", max));
    }
    Ok(text)
}

/// An application made now, without a contact.
pub fn new_application(name: LocalText, country: &str, purpose: Purpose) -> Application {
    Application {
        contact: String::new(),
        country: country.to_owned(),
        made: SystemClock.now(),
        name,
        purpose,
    }
}

/// Our open application.
pub fn load(local_store: &LocalStore) -> Result<Option<Applicant>> {
    Ok(local_store.get_as(NAMESPACE, APPLICATION_KEY)?)
}

pub fn save(local_store: &LocalStore, applicant: &Applicant) -> Result<()> {
    Ok(local_store.put(NAMESPACE, APPLICATION_KEY, &json!(applicant))?)
}

/// Changes our open application, if there is one.
pub fn amend(local_store: &LocalStore, change: impl FnOnce(&mut Application)) -> Result<()> {
    let Some(mut applicant) = load(local_store)? else {
        return Ok(());
    };
    change(&mut applicant.application);
    save(local_store, &applicant)
}

/// The answers and applicants that the screens were last told of.
#[derive(Default)]
struct Announced(Mutex<(Vec<ApplicationAnswer>, Vec<Applicant>)>);

/// Hands our application to the network until it is granted, and announces news about any application.
pub fn advance(workspace: &Workspace, node_options: NodeOptions) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let mut own = load(&workspace.local_store)?;
    if let Some(applicant) = &own
        && applicant.is_granted(&workspace.node)?
    {
        workspace.local_store.delete(NAMESPACE, APPLICATION_KEY)?;
        own = None;
    }
    let own = own.map(|own| own.application);
    let applications = network.applications();
    applications.set_own(own.clone());
    let answers: Vec<ApplicationAnswer> = applications.answers().into_values().collect();
    let news = (answers, applications.pending()?.applicants);
    let announced = workspace.extension::<Announced>();
    let before = std::mem::replace(&mut *announced.0.lock(), news.clone());
    if before != news {
        workspace.listeners.emit_session_changed();
    }
    // Operators check that a candidate can be reached before they vote for it.
    match own.as_ref().and_then(Application::validator) {
        Some(offered) => ensure_listening(network, std::slice::from_ref(offered), node_options),
        None => Ok(()),
    }
}

/// Where our application stands. Votes come from the ledger; only receipts and refusals are the validators' word.
pub(crate) fn status(workspace: &Workspace) -> Result<Option<OwnApplication>> {
    let Some(mut own) = load(&workspace.local_store)? else {
        return Ok(None);
    };
    if let Some(device) = workspace.network().and_then(node::Network::device) {
        own.key = device.key;
    }
    if own.is_granted(&workspace.node)? {
        return Ok(None);
    }
    let set = current_validators(&workspace.node)?;
    let answers = workspace.network().map(|network| network.applications().answers());
    let answers = answers.unwrap_or_default();
    let answered = |answer: ApplicationAnswer| -> Vec<&ledger::Validator> {
        let validators = set.validators().iter();
        validators
            .filter(|one| answers.get(&one.key) == Some(&answer))
            .collect()
    };
    let received = answered(ApplicationAnswer::Received);
    let declined = answered(ApplicationAnswer::Declined);
    let against: u64 = declined.iter().map(|one| one.weight).sum();
    let (kind, votes, needed) = tally(workspace, &own, &set)?;
    let is_declined = match kind {
        // A device is let in by its own firm and gets no votes, so only enough refusals can end its application.
        DecisionKind::Device => against >= admission_weight(&set),
        // The validators that have not declined can no longer reach the needed weight.
        _ => set.weight().saturating_sub(against) < needed,
    };
    let stage = if is_declined {
        ApplicationStage::Declined
    } else if !received.is_empty() || !declined.is_empty() || votes > 0 {
        ApplicationStage::Received
    } else if answered(ApplicationAnswer::Unsupported).is_empty() {
        ApplicationStage::Sending
    } else {
        ApplicationStage::Unsupported
    };
    let decliners = declined.iter().filter(|_| kind != DecisionKind::Device);
    Ok(Some(OwnApplication {
        kind,
        code: own.code(&workspace.node.network()),
        stage,
        // The contact field may carry the proof of an invitation, which is not for display.
        contact: Some(own.application.contact)
            .filter(|text| super::tickets::proof_in(text).is_none())
            .unwrap_or_default(),
        received: saturating_u32(received.len() as u64),
        validators: saturating_u32(set.validators().len() as u64),
        votes: saturating_u32(votes),
        needed: saturating_u32(needed),
        declined_by: decliners
            .map(|one| validator_name(workspace, one))
            .collect::<Result<_>>()?,
    }))
}

/// The kind of our application, the weight that has voted for it, and the weight that it needs.
fn tally(workspace: &Workspace, own: &Applicant, set: &ValidatorSet) -> Result<(DecisionKind, u64, u64)> {
    Ok(match &own.application.purpose {
        Purpose::Device => (DecisionKind::Device, 0, 0),
        Purpose::Member => {
            let votes = match workspace.confirmed_state(&Subject::member(&own.party))?.as_deref() {
                Some(State::Member(member)) => weight_of(set, |by| member.vote_of(by) == Some(MemberVote::Admitted)),
                _ => 0,
            };
            (DecisionKind::Member, votes, admission_weight(set))
        }
        Purpose::Validator(offered) => {
            let votes = match workspace.confirmed_state(&Subject::validators())?.as_deref() {
                Some(State::Validators(state)) => {
                    let proposals = state.proposals.iter();
                    let ours = proposals.filter(|one| one.changes.iter().any(|change| change.key == offered.vote));
                    ours.map(|one| one.tally(set).0).max().unwrap_or(0)
                }
                _ => 0,
            };
            (DecisionKind::Validator, votes, quorum_weight(set))
        }
    })
}
