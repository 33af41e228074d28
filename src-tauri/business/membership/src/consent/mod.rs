//! Asks other firms to agree to a correction, and answers their requests (protocol section 44). A correction *voids*
//! records, and a firm that would lose by a void must agree to it. A request lists the voids, each with the *figures*
//! of a loan, financing or contract clause that it sets back (`overwritten`).

pub mod calls;
mod derive;
mod request;
pub mod types;

use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Party, Record, Subject};
use request::Request;
use systems::shared::consent::{AskedVoid, ConsentAnswered, ConsentAsked, ConsentStage, MAX_ASKED_VOIDS};
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use types::NeededConsent;
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{CorrectionHooks, DerivationHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::overwritten::void_with_figures;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::subjects::{main_subject, topic};
use workspace::signing::consent;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::review::review_changes;
use workspace::signing::types::{Correcting, Review, SigningEffect};

/// The system of consents.
pub struct Consents;

impl DerivationHooks for Consents {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Consent]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        derive::derive(derivation)
    }
}

impl SigningHooks for Consents {
    /// Refuses to agree to figures that our own copy of the records does not give. No rule can check them.
    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        let Payload::ConsentAnswered(ConsentAnswered { request, agreed: true }) = payload else {
            return Ok(None);
        };
        for asked in Request::read(&workspace.pending(), request)?.asked.voids {
            let figures_match = match workspace.node.known_record(&asked.record)? {
                Some(original) => void_with_figures(workspace, &original)?.overwritten == asked.overwritten,
                // Without the record we cannot check figures, so we agree only if there are none.
                None => asked.overwritten.is_empty(),
            };
            if !figures_match {
                return Ok(Some(ErrorCode::ConsentDiffers.into()));
            }
        }
        Ok(None)
    }
}

impl ReviewHooks for Consents {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        matches!(payload, Payload::ConsentAsked(_) | Payload::ConsentAnswered(_)).then_some("consequence.consent-open")
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let (code, party) = match signing.payload {
            Payload::ConsentAsked(asked) => ("consequence.consent-asked", Some(asked.party)),
            Payload::ConsentAnswered(answer) if answer.agreed => ("consequence.consent-given", answer.request.owner()),
            _ => return Ok(Vec::new()),
        };
        let effect = |party| party_effect(signing.workspace, code, &PartyRef::Party(party));
        let mut effects = party.into_iter().map(effect).collect::<Result<Vec<_>>>()?;
        if let Payload::ConsentAnswered(answer) = signing.payload {
            let request = if_on_this_device(Request::read(&signing.workspace.pending(), &answer.request))?;
            let number = request.map(|request| names::number_of(&request.asked.about));
            effects.extend(
                number.map(|number| effect_message("consequence.consent-about", []).with_value("number", number)),
            );
        }
        Ok(effects)
    }
}

impl CorrectionHooks for Consents {
    /// A request or an agreement is taken back by a negative answer to the same request.
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        let (Payload::ConsentAsked(_) | Payload::ConsentAnswered(ConsentAnswered { agreed: true, .. })) =
            original.payload
        else {
            return Ok(false);
        };
        let request = main_subject(&original.record)?;
        let change = (
            Payload::ConsentAnswered(ConsentAnswered { request, agreed: false }),
            note_field(correction.reason()),
        );
        correction.add(vec![change])?;
        Ok(true)
    }
}

fn note_field(note: Option<&str>) -> PrivateValues {
    let note = note.map(str::trim).filter(|note| !note.is_empty());
    note.map(|note| ("note".to_owned(), note.into())).into_iter().collect()
}

/// Our first request to `party` at this stage, provided that every one of the voids has such a request.
fn request_for_all(
    workspace: &Workspace,
    party: &Party,
    voids: &[AskedVoid],
    stage: ConsentStage,
) -> Result<Option<Subject>> {
    let requests = voids
        .iter()
        .map(|void| consent::request_at(workspace, party, void, stage));
    let requests = requests.collect::<Result<Option<Vec<_>>>>()?;
    Ok(requests.and_then(|requests| requests.into_iter().next()))
}

/// The firms whose consent to the correction of this record is missing, with our open or declined request to each.
fn needed(workspace: &Workspace, record: String) -> Result<Vec<NeededConsent>> {
    let mut firms = Vec::new();
    for (party, voids) in consent::missing(workspace, &Correcting { record, reason: None })? {
        firms.push(NeededConsent {
            party: party.to_string(),
            name: names::display_name(workspace, &PartyRef::Party(party))?,
            asked: request_for_all(workspace, &party, &voids, ConsentStage::Asked)?,
            declined: request_for_all(workspace, &party, &voids, ConsentStage::Declined)?,
        });
    }
    Ok(firms)
}

/// Reviews one request to each firm that is not being asked already.
fn review_request(workspace: &Workspace, corrects: &Correcting) -> Result<Review> {
    let note = note_field(corrects.reason.as_deref());
    if note.is_empty() {
        return Err(ErrorCode::ConsentNoReason.at("reason"));
    }
    let missing = consent::missing(workspace, corrects)?;
    let unknown = |_| ErrorCode::UnknownRecord.at("record").with("value", &corrects.record);
    let record = corrects.record.trim().parse().map_err(unknown)?;
    let mut changes = Vec::new();
    for (party, voids) in &missing {
        if request_for_all(workspace, party, voids, ConsentStage::Asked)?.is_some() {
            continue;
        }
        for voids in voids.chunks(MAX_ASKED_VOIDS) {
            // The chosen record may be about a subject that this firm does not read.
            let shown = voids.last().map_or(record, |void| void.record);
            let asked = ConsentAsked {
                id: Hash(node::random()?),
                party: *party,
                about: topic(&Step::read(workspace, &shown)?.record)?,
                record,
                voids: voids.to_vec(),
            };
            changes.push((Payload::ConsentAsked(asked), note.clone()));
        }
    }
    if missing.is_empty() {
        return Err(ErrorCode::ConsentNotNeeded.into());
    }
    if changes.is_empty() {
        return Err(ErrorCode::ConsentAwaited.into());
    }
    review_changes(workspace, changes)
}
