//! The check, review and sign flow. It signs exactly the bytes that the review showed.

use crate::api::{CheckResult, Review, ReviewRecord, SignResult, SigningEffect};
use crate::attachments::attach::{self, ReviewAttachments};
use crate::business::parties::kit;
use crate::core::drafts;
use crate::core::workspace::{Identity, Workspace};
use crate::error::{ErrorCode, UserError};
use crate::lifecycle::validator_setup;
use crate::query::names;
use crate::records::compose::{Composer, PrivateValues, SaltedFields, Signer};
use crate::records::private;
use crate::{App, business};
use ledger::{Hash, Record, RecordDraft, SecretKey, Subject};
use node::{Outcome, Receipt};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::PoisonError;
use std::time::Duration;
use systems::Payload;
use systems::shared::goods::PartyRef;

/// Maximum records in one review.
const MAX_REVIEW_RECORDS: usize = 1_000;
/// Maximum open reviews; older ones are no longer on screen and are evicted.
const MAX_OPEN_REVIEWS: usize = 16;

/// Open reviews by id, oldest first.
pub(crate) type Reviews = Vec<(String, PreparedReview)>;

/// Reviewed drafts and the identity that will sign them.
pub(crate) struct PreparedReview {
    drafts: Vec<RecordDraft>,
    identity: Identity,
    /// A recovery kit key entered for this review only; if `None`, a keystore key signs.
    kit: Option<SecretKey>,
    /// The attachments of the review's single record.
    attachments: Option<ReviewAttachments>,
    /// The salted private fields of each draft.
    salted: Vec<SaltedFields>,
}

impl PreparedReview {
    fn sign(&self, workspace: &Workspace) -> Result<Vec<Record>, UserError> {
        let Some(kit) = &self.kit else {
            return sign_all(workspace, &self.identity, &self.drafts);
        };
        let signed = self.drafts.iter().map(|draft| draft.clone().sign(kit));
        let bad = |error| UserError::new(ErrorCode::BadRecord).with("what", error);
        signed.map(|record| record.map_err(bad)).collect()
    }
}

/// Builds the drafts, each with its salted private fields.
fn compose_all(
    workspace: &Workspace,
    identity: &Identity,
    payloads: &[Payload],
    private: &[PrivateValues],
) -> Result<(Vec<RecordDraft>, Vec<SaltedFields>), UserError> {
    if payloads.is_empty() || payloads.len() > MAX_REVIEW_RECORDS {
        return Err(UserError::new(ErrorCode::ReviewSize)
            .with("expected", MAX_REVIEW_RECORDS)
            .with("value", payloads.len()));
    }
    if private.len() > payloads.len() {
        return Err(UserError::new(ErrorCode::BadCall).with("what", "private fields without a payload"));
    }
    let (mut composer, none, now) = (Composer::new(workspace), PrivateValues::new(), workspace.clock.now());
    let private = private.iter().chain(std::iter::repeat(&none));
    let composed = payloads.iter().zip(private).map(|(payload, private)| {
        let mut private = private.clone();
        private.extend(business::derived_private_fields(workspace, payload)?);
        composer.draft_with_private(&identity.party, payload, &private, now)
    });
    Ok(composed.collect::<Result<Vec<_>, _>>()?.into_iter().unzip())
}

fn sign_all(workspace: &Workspace, identity: &Identity, drafts: &[RecordDraft]) -> Result<Vec<Record>, UserError> {
    let signer = Signer::new(workspace, identity);
    drafts.iter().map(|draft| signer.sign(draft.clone())).collect()
}

/// Validates records in order, each against the state left by the earlier ones. Also reports private amounts they would
/// accept unread.
pub(crate) fn problems(workspace: &Workspace, records: &[Record]) -> Result<Vec<UserError>, UserError> {
    let checked = workspace.node.check(records)?;
    let many = checked.len() > 1;
    let mut problems = Vec::new();
    for (i, (record, outcome)) in records.iter().zip(checked).enumerate() {
        let problem = match outcome {
            Ok(()) => crate::business::logistics::package_marks::find_duplicate(workspace, record, &records[..i])?
                .or(business::unread_amount_error(workspace, record)?),
            Err(violation) => Some(UserError::from(violation)),
        };
        problems.extend(problem.map(|error| if many { error.with("record", i + 1) } else { error }));
    }
    Ok(problems)
}

/// Validates a payload without submitting it.
pub(crate) fn check(app: &App, payload: Payload, private: PrivateValues) -> Result<CheckResult, UserError> {
    let workspace = app.workspace()?;
    let identity = workspace.identity();
    // An incomplete form is reported as a field problem, not as a failed call.
    let (drafts, salted) = match compose_all(&workspace, &identity, &[payload], &[private]) {
        Ok(composed) => composed,
        Err(error) => {
            return Ok(CheckResult {
                problems: vec![error],
                private: None,
            });
        }
    };
    let records = sign_all(&workspace, &identity, &drafts)?;
    let private = match (records.first(), salted.first()) {
        (Some(record), Some(salted)) => private::review_fields(&workspace, record, salted)?,
        _ => None,
    };
    Ok(CheckResult {
        problems: problems(&workspace, &records)?,
        private,
    })
}

/// Builds the bytes to be signed and returns them for review.
pub(crate) fn review(
    app: &App,
    payloads: &[Payload],
    attached: Vec<String>,
    private: &[PrivateValues],
) -> Result<Review, UserError> {
    let workspace = app.workspace()?;
    for payload in payloads {
        match payload {
            Payload::RecoveryNamed(named) => kit::require_tested(&workspace, &named.key)?,
            // A solo firm would decide this at once, and its ledger would then wait forever for votes that cannot reach
            // it.
            Payload::ValidatorsProposed(_) if !workspace.is_alliance() => {
                return Err(UserError::new(ErrorCode::NotInAnAlliance));
            }
            _ => {}
        }
    }
    prepare(&workspace, None, payloads, attached, private)
}

/// Like [`review`], for a record signed with a recovery kit key.
pub(crate) fn review_by_kit(workspace: &Workspace, kit: SecretKey, payload: &Payload) -> Result<Review, UserError> {
    prepare(workspace, Some(kit), std::slice::from_ref(payload), Vec::new(), &[])
}

fn prepare(
    workspace: &Workspace,
    kit: Option<SecretKey>,
    payloads: &[Payload],
    attached: Vec<String>,
    private: &[PrivateValues],
) -> Result<Review, UserError> {
    let identity = workspace.identity();
    let (mut drafts, salted) = compose_all(workspace, &identity, payloads, private)?;
    let attachments = attach::prepare_for_review(workspace, payloads, &mut drafts, attached)?;
    let prepared = PreparedReview {
        drafts,
        identity,
        kit,
        attachments,
        salted,
    };
    // Ed25519 is deterministic, so these validation signatures are discarded and `sign` recreates the same ones.
    let records = prepared.sign(workspace)?;
    let problems = problems(workspace, &records)?;
    let ids: Vec<u8> = records
        .iter()
        .flat_map(|record| record.id().as_bytes().to_vec())
        .collect();
    let mut shown = Vec::with_capacity(records.len());
    for (record, salted) in records.iter().zip(&prepared.salted) {
        shown.push(review_record(workspace, record, prepared.attachments.as_ref(), salted)?);
    }
    let review = hex::encode(node::random::<8>()?);
    let mut reviews = workspace.reviews.lock().unwrap_or_else(PoisonError::into_inner);
    if reviews.len() >= MAX_OPEN_REVIEWS {
        reviews.remove(0);
    }
    reviews.push((review.clone(), prepared));
    Ok(Review {
        review,
        records: shown,
        fingerprint: fingerprint(&ids),
        problems,
    })
}

/// Four groups of four hex digits of SHA-256, for two people to compare.
pub(crate) fn fingerprint(ids: &[u8]) -> String {
    let hash = ledger::Hash::of(ids).to_string();
    let groups: Vec<&str> = (0..4).filter_map(|i| hash.get(i * 4..i * 4 + 4)).collect();
    groups.join(" ")
}

/// A record as the review shows it, parsed back from its bytes.
fn review_record(
    workspace: &Workspace,
    record: &Record,
    attachments: Option<&ReviewAttachments>,
    salted: &SaltedFields,
) -> Result<ReviewRecord, UserError> {
    let payload = Payload::parse(record.kind(), record.body_json())?;
    let mut subjects = Vec::new();
    for subject in record.subjects() {
        subjects.push(names::row(workspace, subject)?);
    }
    let unsigned = serde_json::from_str::<serde_json::Value>(record.text())
        .ok()
        .and_then(|mut value| {
            value.as_object_mut()?.remove("proof");
            ledger::canonical::to_bytes(&value).ok()
        })
        .and_then(|bytes| String::from_utf8(bytes).ok())
        .ok_or_else(|| UserError::new(ErrorCode::BadRecord))?;
    let private_fields = private::review_fields(workspace, record, salted)?;
    let mut consequences = general_effects(workspace, record.party(), &payload)?;
    let fields = private_fields.as_ref().map(|private_fields| &private_fields.fields);
    consequences.extend(business::preview_effects(workspace, record.party(), &payload, fields)?);
    Ok(ReviewRecord {
        payload,
        text: unsigned,
        subjects,
        consequences,
        documents: attachments.map_or_else(
            || Ok(Vec::new()),
            |attachments| attachments.summaries(workspace, record.party()),
        )?,
        private: private_fields,
    })
}

/// The message key that explains how a mistake can be fixed after signing. Only some kinds can be corrected (see the
/// rules of the two `corrected` records; a receipt count can be resubmitted); others are amended, replaced or ended.
fn correction_hint(payload: &Payload) -> &'static str {
    match payload {
        Payload::LotMade(_)
        | Payload::SerialMade(_)
        | Payload::Processed(_)
        | Payload::Inspected(_)
        | Payload::Packed(_)
        | Payload::Departed(_)
        | Payload::Arrived(_)
        | Payload::Delivered(_)
        | Payload::GoodsReceived(_) => "consequence.permanent",
        Payload::ProductDefined(_)
        | Payload::PartnerNamed(_)
        | Payload::ShipmentPlanned(_)
        | Payload::ProductAmended(_)
        | Payload::PartnerAmended(_)
        | Payload::ShipmentAmended(_) => "consequence.editable",
        Payload::Registered(_) | Payload::Updated(_) => "consequence.replaced",
        Payload::Listed(_) | Payload::ListingChanged(_) | Payload::ListingEnded(_) => "consequence.page-replaced",
        Payload::FilingMade(_) | Payload::FilingAmended(_) => "consequence.amended",
        Payload::MandateGranted(_)
        | Payload::Recalled(_)
        | Payload::HandoverOffered(_)
        | Payload::ExceptionRaised(_)
        | Payload::Certified(_)
        | Payload::RecoveryNamed(_) => "consequence.ended",
        Payload::MemberVoted(_) | Payload::ValidatorsProposed(_) | Payload::ValidatorsVoted(_) => "consequence.voted",
        _ => "consequence.final",
    }
}

/// The general effects of signing, as message codes with arguments.
fn general_effects(
    workspace: &Workspace,
    party: &ledger::Party,
    payload: &Payload,
) -> Result<Vec<SigningEffect>, UserError> {
    let one = |code: &str, values: &[(&str, String)]| SigningEffect {
        code: code.to_owned(),
        values: values
            .iter()
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect::<BTreeMap<_, _>>(),
        names: BTreeMap::new(),
    };
    let about = |code: &str, who: &PartyRef| -> Result<SigningEffect, UserError> {
        let mut line = one(code, &[]);
        line.names
            .insert("party".to_owned(), names::display_name(workspace, who)?);
        Ok(line)
    };
    let mut list = vec![one(correction_hint(payload), &[])];
    for who in names::on_behalf(party, payload) {
        list.push(about("consequence.single-sourced", &who)?);
    }
    match payload {
        Payload::HandoverOffered(offer) => {
            list.push(about("consequence.awaits-acceptance", &offer.to)?);
        }
        Payload::HandoverAccepted(_) => list.push(one("consequence.holds-custody", &[])),
        Payload::Recalled(recall) => {
            list.push(one(
                "consequence.recall-visible",
                &[("count", recall.about.len().to_string())],
            ));
        }
        Payload::MandateGranted(grant) => {
            list.push(one("consequence.may-speak", &[("label", grant.label.clone())]));
        }
        Payload::PartnerLinked(linked) => list.push(about("consequence.may-confirm", &PartyRef::Party(linked.party))?),
        Payload::CertificateRevoked(_) => list.push(one("consequence.backing-ends", &[])),
        Payload::ClaimDisputed(_) => list.push(one("consequence.claim-halted", &[])),
        Payload::MandateRevoked(_) => list.push(one("consequence.key-ends", &[])),
        Payload::RootReplaced(_) => list.push(one("consequence.root-changes", &[])),
        Payload::RecoveryNamed(_) => list.push(one("consequence.kit-changes", &[])),
        Payload::Packed(packed) => {
            list.push(one(
                "consequence.amounts-taken",
                &[("count", packed.packages.len().to_string())],
            ));
        }
        Payload::Processed(_) => list.push(one("consequence.inputs-used", &[])),
        Payload::ValidatorsProposed(proposed)
            if validator_setup::quorum_needs_new_validators(workspace, &proposed.changes)? =>
        {
            list.push(one("consequence.new-needed", &[]));
        }
        _ => {}
    }
    Ok(list)
}

/// Signs what was reviewed and submits it as one ordered batch.
pub(crate) fn sign(app: &App, review: &str, draft: Option<&str>) -> Result<SignResult, UserError> {
    let workspace = app.workspace()?;
    let prepared = {
        let mut reviews = workspace.reviews.lock().unwrap_or_else(PoisonError::into_inner);
        let index = reviews.iter().position(|(id, _)| id == review);
        reviews
            .remove(index.ok_or_else(|| UserError::new(ErrorCode::ReviewGone))?)
            .1
    };
    let records = prepared.sign(&workspace)?;
    let problems = problems(&workspace, &records)?;
    if let Some(first) = problems.into_iter().next() {
        return Err(first);
    }
    let attachments = match (prepared.attachments, records.first()) {
        (Some(attachments), Some(record)) => Some(attachments.persist(&workspace, record)?),
        _ => None,
    };
    private::store_openings(&workspace, &records, prepared.salted)?;
    // After an error other than a rule violation the records may still be pending, so their private fields stay stored.
    let submitted = submit_with_timeout(&workspace, records)?;
    private::discard_refused(&workspace, &submitted)?;
    let signed = match (signed_from_receipts(submitted), attachments) {
        (Ok(signed), None) => signed,
        (Ok(signed), Some(attachments)) => attachments.on_accepted(&workspace).map(|()| signed)?,
        (Err(error), None) => return Err(error),
        (Err(error), Some(attachments)) => return attachments.on_refused(&workspace).and(Err(error)),
    };
    // Wait for the views, so that the next query sees the signed records.
    workspace.node.wait_for_views();
    if let Some(draft) = draft {
        drafts::discard(app, draft)?;
    }
    Ok(signed)
}

/// Signs payloads for submission in the given order.
pub(crate) fn sign_payloads(workspace: &Workspace, payloads: &[Payload]) -> Result<Vec<Record>, UserError> {
    let identity = workspace.identity();
    sign_all(
        workspace,
        &identity,
        &compose_all(workspace, &identity, payloads, &[])?.0,
    )
}

/// How long to wait for a BFT decision; a later one shows in the record's status.
const DECISION_TIMEOUT: Duration = Duration::from_millis(300);
/// Interval for polling whether the outbox holds the records.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Submits records. On a solo ledger the receipts are final. In an alliance they may be *Signed* after 300 ms: the
/// records are then stored in the outbox and pending.
pub(crate) fn submit_with_timeout(workspace: &Workspace, records: Vec<Record>) -> Result<Vec<Receipt>, UserError> {
    let Some(network) = workspace.network() else {
        return Ok(workspace.node.submit(records)?);
    };
    let ids: Vec<Hash> = records.iter().map(Record::id).collect();
    let batch = workspace.node.submit_batch(records)?;
    let mut waited = Duration::ZERO;
    let mut saved = false;
    loop {
        if let Some(receipts) = batch.wait_for(POLL_INTERVAL)? {
            return Ok(receipts);
        }
        waited += POLL_INTERVAL;
        if !saved {
            let waiting: BTreeSet<Hash> = workspace.node.outbox()?.iter().map(Record::id).collect();
            saved = ids.iter().all(|id| waiting.contains(id));
            if saved {
                network.notify_outbox();
            }
        }
        if saved && waited >= DECISION_TIMEOUT {
            let signed = |id| Receipt {
                id,
                outcome: Outcome::Signed,
            };
            return Ok(ids.into_iter().map(signed).collect());
        }
    }
}

/// Signs and submits without a review, for ledger creation and scripted stories.
pub(crate) fn submit(workspace: &Workspace, payloads: Vec<Payload>) -> Result<SignResult, UserError> {
    let signed = signed_from_receipts(workspace.node.submit(sign_payloads(workspace, &payloads)?)?)?;
    workspace.node.wait_for_views();
    Ok(signed)
}

fn signed_from_receipts(receipts: Vec<Receipt>) -> Result<SignResult, UserError> {
    let mut records = Vec::with_capacity(receipts.len());
    for receipt in receipts {
        let status = match receipt.outcome {
            Outcome::Confirmed { .. } => "confirmed",
            Outcome::Signed => "signed",
            Outcome::Refused(violation) => return Err(violation.into()),
        };
        records.push((receipt.id.to_string(), status.to_owned()));
    }
    Ok(SignResult { records })
}

/// The subjects that a payload creates when `party` submits it.
pub(crate) fn created_subjects(payload: &Payload, party: &ledger::Party) -> Vec<Subject> {
    let access_set = payload.access_set(party).unwrap_or_default();
    let creates = access_set
        .writes
        .into_iter()
        .filter(|write| write.access == systems::Access::Create);
    creates.map(|write| write.subject).collect()
}

/// The subjects that a payload writes when `party` submits it.
pub fn written_subjects(payload: &Payload, party: &ledger::Party) -> Vec<Subject> {
    payload
        .access_set(party)
        .map(|access_set| access_set.subjects())
        .unwrap_or_default()
}
