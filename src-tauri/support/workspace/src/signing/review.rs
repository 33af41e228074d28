//! The check, review and sign calls. They sign exactly the bytes that the review showed.

use super::plan::{Plan, after_records};
use super::sign::{compose_all, find_problems};
use super::types::{CheckResult, Review, ReviewPrivateFields, ReviewRecord, SignResult, SigningEffect};
use super::{grounds, guards, late_entry, repeats, sanctions};
use crate::attachments::attach::{self, ReviewAttachments};
use crate::hooks::effects::effect_message;
use crate::local::{contacts, drafts};
use crate::open_ledger::{Identity, Workspace};
use crate::query::names;
use crate::reads::Lookups;
use crate::records::compose::{self, PrivateValues, SaltedFields};
use crate::records::details::Change;
use crate::records::private::{self, find_record, is_internal, values_of};
use crate::records::submit::{sign_all, signed_from_receipts, submit_with_timeout};
use crate::records::texts;
use crate::records::{parts, profiles};
use crate::roles::guard::check_with_role;
use crate::{follow_up, hooks};
use base::convert::short_hash;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Party, Record, RecordDraft, SecretKey};
use node::PrivateValue;
use parking_lot::Mutex;
use serde_json::Value;
use std::collections::BTreeSet;
use systems::KindId;
use systems::Payload;
use systems::parties::sealed;
use systems::sealed_texts::TEXTS_FIELD;

/// Maximum open reviews; older ones are no longer on screen and are evicted.
pub(super) const MAX_OPEN_REVIEWS: usize = 16;

/// Open reviews by id, oldest first.
type OpenReviews = Mutex<Vec<(String, PreparedReview)>>;

/// Reviewed drafts and the identity that will sign them.
struct PreparedReview {
    drafts: Vec<RecordDraft>,
    identity: Identity,
    /// A recovery kit key entered for this review only; if `None`, a keystore key signs.
    kit: Option<SecretKey>,
    /// Attachments, with the position of their record.
    attachments: Option<(usize, ReviewAttachments)>,
    /// Whether it is a plan, whose steps the systems have checked one by one.
    is_sequence: bool,
    /// The salted private fields of each draft.
    salted: Vec<SaltedFields>,
    /// The open sanctions hits of which the review warns.
    sanctions_hits: Vec<SigningEffect>,
}

fn sign_drafts(
    workspace: &Workspace,
    identity: &Identity,
    kit: Option<&SecretKey>,
    drafts: &[RecordDraft],
) -> Result<Vec<Record>> {
    let Some(kit) = kit else {
        return sign_all(workspace, identity, drafts);
    };
    let signed = drafts.iter().map(|draft| draft.clone().sign(kit));
    let bad = |error| ErrorCode::BadRecord.with("what", error);
    signed.map(|record| record.map_err(bad)).collect()
}

/// Records on their way to a review.
#[derive(Default)]
pub(super) struct Batch {
    drafts: Vec<RecordDraft>,
    pub(super) salted: Vec<SaltedFields>,
    attachments: Option<(usize, ReviewAttachments)>,
    /// Ed25519 is deterministic, so these are discarded and `sign` recreates the same ones.
    pub(super) records: Vec<Record>,
    shown: Vec<ReviewRecord>,
    is_sequence: bool,
}

impl Batch {
    pub(super) fn compose(
        workspace: &Workspace,
        payloads: &[Payload],
        attached: Vec<String>,
        private: &[PrivateValues],
    ) -> Result<Self> {
        let (mut drafts, salted) = compose_all(workspace, &workspace.identity(), payloads, private)?;
        let attachments = attach::prepare_for_review(workspace, payloads, &mut drafts, attached)?;
        Ok(Self {
            attachments: attachments.map(|attachments| (drafts.len() - 1, attachments)),
            drafts,
            salted,
            ..Self::default()
        })
    }

    /// Makes each record refer to the one before it.
    pub(super) fn sign_in_sequence(&mut self, workspace: &Workspace, mut previous: Option<Hash>) -> Result<()> {
        for draft in &mut self.drafts {
            draft.refers.extend(previous);
            draft.refers.sort();
            draft.refers.dedup();
            self.records
                .extend(sign_all(workspace, &workspace.identity(), std::slice::from_ref(draft))?);
            previous = self.records.last().map(Record::id);
        }
        Ok(())
    }

    /// Describes the records as the review shows them, and returns their problems.
    pub(super) fn check(&mut self, workspace: &Workspace) -> Result<Vec<UserError>> {
        let problems = find_problems(workspace, &self.records)?;
        let mut end = 0;
        for document in parts::documents(&self.records) {
            end += document.len();
            let attachments = self.attachments.as_ref().filter(|(at, _)| at + 1 == end);
            let attachments = attachments.map(|(_, attachments)| attachments);
            self.shown
                .push(review_record(workspace, document, attachments, &self.salted[end - 1])?);
        }
        Ok(problems)
    }

    /// Adds the warnings about the whole to the effects of the last record.
    pub(super) fn add_warnings(&mut self, workspace: &Workspace) {
        for system in workspace.systems.review {
            let warnings = system.review_warnings(workspace, &self.shown);
            if let Some(last) = self.shown.last_mut() {
                last.consequences.extend(warnings);
            }
        }
    }

    pub(super) fn append(&mut self, next: Self) {
        if let Some((at, attachments)) = next.attachments {
            self.attachments = Some((self.drafts.len() + at, attachments));
        }
        self.drafts.extend(next.drafts);
        self.salted.extend(next.salted);
        self.records.extend(next.records);
        self.shown.extend(next.shown);
        self.is_sequence = true;
    }
}

/// Validates a payload without submitting it.
pub fn check(workspace: &Workspace, payload: Payload, private: PrivateValues) -> Result<CheckResult> {
    let identity = workspace.identity();
    let mut payloads = hooks::complete_payloads(workspace, vec![payload])?;
    payloads.truncate(1);
    // An incomplete form is reported as a field problem, not as a failed call.
    let (drafts, salted) = match compose_all(workspace, &identity, &payloads, &[private]) {
        Ok(composed) => composed,
        Err(error) => {
            return Ok(CheckResult {
                problems: vec![error],
                private: None,
            });
        }
    };
    let records = sign_all(workspace, &identity, &drafts)?;
    let private = match (records.last(), salted.last()) {
        (Some(record), Some(salted)) => review_fields(workspace, record, salted)?,
        _ => None,
    };
    Ok(CheckResult {
        problems: find_problems(workspace, &records)?,
        private,
    })
}

/// Builds the bytes to be signed and returns them for review.
pub fn review(
    workspace: &Workspace,
    payloads: &[Payload],
    attached: Vec<String>,
    private: &[PrivateValues],
) -> Result<Review> {
    review_after(Plan::new(workspace), payloads, attached, private)
}

/// Reviews payloads as the next steps of a plan. If they need no other step they are reviewed on their own: the records
/// then do not refer to each other, and their problems are part of the review instead of an error.
pub(super) fn review_after(
    mut plan: Plan,
    payloads: &[Payload],
    attached: Vec<String>,
    private: &[PrivateValues],
) -> Result<Review> {
    let workspace = plan.after();
    for payload in payloads {
        hooks::check_before_review(workspace, payload)?;
    }
    let payloads = hooks::complete_payloads(workspace, payloads.to_vec())?;
    let has_begun = plan.target.is_some() || !plan.added.is_empty();
    // An answer about a later count adds steps around these records.
    if !has_begun && late_entry::answer(workspace).is_none() {
        let alone = prepare(workspace, None, &payloads, attached.clone(), private)?;
        if !alone.problems.is_empty() || !hooks::has_further_steps(workspace, &payloads)? {
            return Ok(alone);
        }
    }
    plan.add_completed(&payloads, attached, private)?;
    plan.review()
}

/// Like [`review`], for payloads that a use case has built.
pub fn review_changes(workspace: &Workspace, changes: Vec<Change>) -> Result<Review> {
    Plan::new(workspace).review_with(changes)
}

/// Signs routine records in one step. The first broken rule is the error.
pub fn sign_changes(workspace: &Workspace, changes: Vec<Change>) -> Result<SignResult> {
    sign(workspace, &review_changes(workspace, changes)?.review, None)
}

/// Like [`review`], for a record signed with a recovery kit key.
pub fn review_by_kit(workspace: &Workspace, kit: SecretKey, payload: &Payload) -> Result<Review> {
    prepare(workspace, Some(kit), std::slice::from_ref(payload), Vec::new(), &[])
}

fn prepare(
    workspace: &Workspace,
    kit: Option<SecretKey>,
    payloads: &[Payload],
    attached: Vec<String>,
    private: &[PrivateValues],
) -> Result<Review> {
    let mut batch = Batch::compose(workspace, payloads, attached, private)?;
    batch.records = sign_drafts(workspace, &workspace.identity(), kit.as_ref(), &batch.drafts)?;
    let problems = batch.check(workspace)?;
    if late_entry::can_ask(workspace) {
        inspect(workspace, payloads, &batch, problems.is_empty())?;
    }
    batch.add_warnings(workspace);
    open(workspace, batch, kit, problems)
}

/// Shows the systems the state that valid records would leave.
fn inspect(workspace: &Workspace, payloads: &[Payload], batch: &Batch, is_valid: bool) -> Result<()> {
    let valid = if is_valid { &batch.records[..] } else { &[] };
    let after = after_records(workspace, valid, &batch.salted);
    let mut systems = workspace.systems.review.iter();
    systems.try_for_each(|system| system.inspect_review(&after, payloads, is_valid))
}

/// Keeps a checked batch until it is signed.
pub(super) fn open(
    workspace: &Workspace,
    batch: Batch,
    kit: Option<SecretKey>,
    problems: Vec<UserError>,
) -> Result<Review> {
    let ids = batch.records.iter().flat_map(|record| record.id().as_bytes().to_vec());
    let ids: Vec<u8> = ids.collect();
    let hits = sanctions::warnings(workspace, &batch.records, &batch.salted)?;
    let prepared = PreparedReview {
        sanctions_hits: hits.clone(),
        drafts: batch.drafts,
        identity: workspace.identity(),
        kit,
        attachments: batch.attachments,
        is_sequence: batch.is_sequence,
        salted: batch.salted,
    };
    let review = hex::encode(node::random::<8>()?);
    let reviews = workspace.extension::<OpenReviews>();
    let mut reviews = reviews.lock();
    if reviews.len() >= MAX_OPEN_REVIEWS {
        reviews.remove(0);
    }
    reviews.push((review.clone(), prepared));
    let mut review = Review {
        review,
        records: batch.shown,
        correction: None,
        later_counts: None,
        fingerprint: short_hash(&ids),
        problems,
    };
    review.warn(hits);
    if let Some(counts) = late_entry::unanswered(workspace) {
        review.warn(
            counts
                .iter()
                .map(|count| count.effect("consequence.stock-counted-later")),
        );
        review.later_counts = Some(counts);
    }
    Ok(review)
}

/// The canonical bytes of a record without its proof.
fn unsigned_text(record: &Record) -> Option<String> {
    let mut value: Value = serde_json::from_str(record.text()).ok()?;
    value.as_object_mut()?.remove("proof");
    String::from_utf8(ledger::canonical::to_bytes(&value).ok()?).ok()
}

/// A record as the review shows it, parsed back from its bytes and those of its parts.
fn review_record(
    workspace: &Workspace,
    document: &[Record],
    attachments: Option<&ReviewAttachments>,
    salted: &SaltedFields,
) -> Result<ReviewRecord> {
    let (record, its_parts) = document.split_last().ok_or(ErrorCode::BadRecord)?;
    let mut payload = parts::join(workspace, Payload::parse(record.kind(), record.body_json())?, its_parts)?;
    texts::open_for_display(workspace, record, &mut payload)?;
    let mut subjects = Vec::new();
    for subject in record.subjects() {
        subjects.push(names::row(workspace, subject)?);
    }
    let unsigned: Option<Vec<String>> = document.iter().map(unsigned_text).collect();
    let unsigned = unsigned.ok_or(ErrorCode::BadRecord)?.join("\n");
    let mut private_fields = review_fields(workspace, record, salted)?;
    if let Some(private) = private_fields
        .as_mut()
        .filter(|_| sealed::profile_of(&payload).is_some())
    {
        // A profile is reviewed as it was entered; the effects say which parts are sealed.
        sealed::open(&mut payload, record.party(), &private.fields);
        private.fields.retain(|name, _| !sealed::is_sealed_field(name));
    }
    if let (Payload::PartnerNamed(partner), [row]) = (&payload, subjects.as_mut_slice())
        && partner.id.is_some()
    {
        (row.name, row.number, row.generated_number) = (partner.profile.name.clone(), partner.number.clone(), None);
    }
    let fields = private_fields.as_ref().map(|private_fields| &private_fields.fields);
    let mut consequences = hooks::sign_preview(workspace, record.party(), &payload, fields)?;
    let deals = workspace.node.deals_brought_by(record)?;
    consequences.extend((deals > 0).then(|| effect_message("consequence.brings-deals", []).with_value("deals", deals)));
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

/// Signs what was reviewed and submits it as one ordered batch.
pub fn sign(workspace: &Workspace, review: &str, draft: Option<&str>) -> Result<SignResult> {
    sign_open_review(workspace, review, draft, false, |_| Ok(()))
}

/// Like [`sign`], for a caller who may have waited since the review, and who may get no answer and ask again. `call`
/// answers a request, so that the review can be repeated.
pub fn sign_repeatably(
    workspace: &Workspace,
    review: &str,
    draft: Option<&str>,
    despite_sanctions: bool,
    call: impl FnOnce(Value) -> Result<Value>,
) -> Result<SignResult> {
    let grounds = grounds::find(workspace, review);
    let subjects = grounds.iter().flat_map(|grounds| grounds.subjects());
    let turn = subjects.map(ToString::to_string).chain([review.to_owned()]);
    repeats::one_at_a_time(workspace, &turn.collect(), || {
        sign_open_review(workspace, review, draft, despite_sanctions, |records| {
            // After an attempt that may have stored the records, they would be the change themselves.
            if let Some(grounds) = grounds::find(workspace, review) {
                grounds.require_unchanged(workspace, call)?;
                grounds::forget(workspace, review);
            }
            repeats::note(workspace, review, records)
        })
    })
}

/// The kinds of the records of an open review that this computer's keys sign. A recovery kit is a proof of its own.
pub fn own_kinds(workspace: &Workspace, review: &str) -> Vec<KindId> {
    let reviews = workspace.extension::<OpenReviews>();
    let reviews = reviews.lock();
    let found = reviews
        .iter()
        .filter(|(id, prepared)| id == review && prepared.kit.is_none());
    let drafts = found.flat_map(|(_, prepared)| &prepared.drafts);
    drafts.filter_map(|draft| KindId::parse(draft.kind.as_str())).collect()
}

/// Closes a review that nobody will sign.
pub(super) fn discard(workspace: &Workspace, review: &str) {
    take_review(workspace, review);
}

fn take_review(workspace: &Workspace, review: &str) -> Option<PreparedReview> {
    let reviews = workspace.extension::<OpenReviews>();
    let mut reviews = reviews.lock();
    let index = reviews.iter().position(|(id, _)| id == review)?;
    Some(reviews.remove(index).1)
}

fn sign_open_review(
    workspace: &Workspace,
    review: &str,
    draft: Option<&str>,
    despite_sanctions: bool,
    before_submitting: impl FnOnce(&[Record]) -> Result<()>,
) -> Result<SignResult> {
    let Some(prepared) = take_review(workspace, review) else {
        return Err(repeats::gone(workspace, review)?);
    };
    let overruled = if despite_sanctions {
        &prepared.sanctions_hits[..]
    } else {
        &[]
    };
    let signed = submit_reviewed(
        &sanctions::despite(workspace, overruled),
        &prepared,
        draft,
        before_submitting,
    );
    if signed
        .as_ref()
        .is_err_and(|error| error.retry || error.code == ErrorCode::SanctionsOpenHit)
    {
        // Another attempt signs the same bytes, which can count only once.
        workspace
            .extension::<OpenReviews>()
            .lock()
            .push((review.to_owned(), prepared));
    }
    signed
}

/// Takes back the sealed names that were shown in advance for records that were then not stored.
fn restore_names(workspace: &Workspace, records: &[Record]) {
    let subjects: BTreeSet<_> = records.iter().filter_map(profiles::sealed_subject).cloned().collect();
    follow_up::run(workspace, "restore names", move |workspace| {
        profiles::refresh_names(workspace, &subjects, &[])
    });
}

/// The problems of the first step of a plan that has any.
fn sequence_problems(workspace: &Workspace, records: &[Record], salted: &[SaltedFields]) -> Result<Vec<UserError>> {
    if let Some(violation) = check_with_role(workspace, records)?
        .into_iter()
        .find_map(|outcome| outcome.err())
    {
        return Ok(vec![violation.into()]);
    }
    let mut so_far = workspace.without_plan();
    let mut start = 0;
    for document in parts::documents(records) {
        let (closing, its_parts) = document.split_last().ok_or(ErrorCode::BadRecord)?;
        if let Some(problem) = hooks::check(&so_far, closing, its_parts)? {
            return Ok(vec![problem]);
        }
        so_far = after_records(&so_far, document, &salted[start..]);
        start += document.len();
    }
    Ok(Vec::new())
}

fn submit_reviewed(
    workspace: &Workspace,
    prepared: &PreparedReview,
    draft: Option<&str>,
    before_submitting: impl FnOnce(&[Record]) -> Result<()>,
) -> Result<SignResult> {
    let records = sign_drafts(workspace, &prepared.identity, prepared.kit.as_ref(), &prepared.drafts)?;
    let problems = if prepared.is_sequence {
        sequence_problems(workspace, &records, &prepared.salted)?
    } else {
        find_problems(workspace, &records)?
    };
    if let Some(first) = problems.into_iter().next() {
        return Err(first);
    }
    // The submission would refuse them too, but only after their attachments and private fields are stored.
    if !prepared.sanctions_hits.is_empty() {
        guards::require(workspace, &records, &prepared.salted)?;
    }
    if let Some((draft, record)) = draft.zip(records.last()) {
        drafts::note_signing(workspace, draft, record.id())?;
    }
    before_submitting(&records)?;
    let attachments = match prepared.attachments.clone() {
        Some((at, attachments)) => Some(attachments.persist(workspace, &records[at])?),
        None => None,
    };
    // After an error other than a rule violation the records may still be pending, so their private fields stay stored.
    let submitted = private::store_openings(workspace, &records, prepared.salted.clone())
        .and_then(|()| submit_with_timeout(workspace, records.clone()))
        .inspect_err(|_| restore_names(workspace, &records))?;
    private::discard_refused(workspace, &submitted)?;
    let mut signed = match (signed_from_receipts(submitted), attachments) {
        (Ok(signed), None) => signed,
        (Ok(signed), Some(attachments)) => {
            follow_up::run(workspace, "delete copies of attachments", move |workspace| {
                attachments.on_accepted(workspace)
            });
            signed
        }
        (Err(error), None) => return Err(error),
        (Err(error), Some(attachments)) => return attachments.on_refused(workspace).and(Err(error)),
    };
    // As in the review, a document in parts is its closing record.
    let mut is_part = records.iter().map(|record| systems::parts::is_part_kind(record.kind()));
    signed.records.retain(|_| is_part.next() != Some(true));
    for system in workspace.systems.signing {
        system.on_signed(workspace, &records);
    }
    // Wait for the views, so that the next query sees the signed records.
    workspace.node.wait_for_views();
    if let Some(draft) = draft.map(str::to_owned) {
        follow_up::run(workspace, "discard a signed draft", move |workspace| {
            attach::discard_draft(workspace, &draft).map(drop)
        });
    }
    Ok(signed)
}

/// A record's private fields and their readers, for its review.
fn review_fields(workspace: &Workspace, record: &Record, salted: &SaltedFields) -> Result<Option<ReviewPrivateFields>> {
    let mut openings = compose::record_openings(record.id(), salted.clone());
    openings.retain(|opening| opening.name != TEXTS_FIELD);
    if openings.is_empty() {
        return Ok(None);
    }
    let shared = openings.iter().filter_map(PrivateValue::from_opening);
    let shared: BTreeSet<Party> = shared.flat_map(|private_value| private_value.readers).collect();
    let internal = openings.iter().filter(|opening| is_internal(opening));
    let internal: Vec<String> = internal.map(|opening| opening.name.clone()).collect();
    let cards = contacts::contact_cards(workspace)?;
    let mut readers = Vec::new();
    let mut unknown = Vec::new();
    for party in shared.iter().filter(|party| *party != record.party()) {
        let name = names::contact_name(workspace, &cards, party)?;
        if is_out_of_reach(workspace, party, record)? && cards.iter().all(|card| card.party != *party) {
            unknown.push(name.clone());
        }
        readers.push(name);
    }
    Ok(Some(ReviewPrivateFields {
        fields: Lookups::run(|lookups| {
            values_of(&openings, |id| {
                let this = (*id == record.id()).then(|| record.clone());
                this.or_else(|| lookups.value(find_record(workspace, id)))
            })
        })?,
        readers,
        unknown,
        internal: (!internal.is_empty()).then_some(internal),
    }))
}

/// Whether the mailbox knows no device of a party that may read this record's fields.
fn is_out_of_reach(workspace: &Workspace, party: &Party, record: &Record) -> Result<bool> {
    let Some(network) = workspace.network() else {
        return Ok(false);
    };
    Ok(!(network.has_reading_device(party, record.kind().system())?).unwrap_or(true))
}
