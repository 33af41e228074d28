//! Turns payloads into record drafts and signs them.

use super::private;
use super::sealing::{self, SignedForms};
use super::subjects::parse_payload;
use crate::open_ledger::{Identity, Workspace};
use crate::reads::Lookups;
use base::error::{ErrorCode, Result, UserError};
use formats::vat;
use ledger::{Commitment, Hash, Opening, Party, Record, RecordDraft, SecretKey, Subject, Time};
use node::{Clock, Keystore, Node};
use parking_lot::MutexGuard;
use serde_json::{Value, json};
use std::borrow::Cow;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;
use systems::parties::records::{Profile, Registered};
use systems::parties::sealed;
use systems::sealed_texts::{self, SealedText, TEXTS_FIELD};
use systems::shared::{dating, stock};
use systems::{
    Access, AccessSet, Alliance, BlockContext, Entry, HasSubjectType, Payload, RuleSet, State, SubjectType, Violation,
};

/// How long a signed record stays valid while unconfirmed: the 30 days that the protocol allows (section 3).
const VALIDITY_MILLIS: i64 = ledger::limits::UNTIL_MILLIS;

/// A record's private fields by name, visible only to their readers.
pub type PrivateValues = BTreeMap<String, Value>;

/// Name, salt and value of each private field of an unsigned record.
pub type SaltedFields = Vec<(String, Hash, Value)>;

/// Drafts records that will be submitted in order; each draft accounts for the effects of earlier ones.
pub struct Composer<'a> {
    alliance: Alliance,
    clock: &'a dyn Clock,
    node: &'a Node,
    /// Where the sealed texts are kept; without it none is sealed.
    workspace: Option<&'a Workspace>,
    pub(super) network: Hash,
    /// Subject states after the earlier drafts, which may have changed their subscribers.
    states: RefCell<HashMap<Subject, Arc<State>>>,
    /// Subjects that were not found; a record asks for each of its new ones several times.
    absent: RefCell<HashSet<Subject>>,
    /// The entries that the outbox changes. Reading them replays the whole outbox, so it is done once.
    pending: OnceCell<BTreeMap<Subject, Entry>>,
    /// Whether the ledger has a subject for its validators. A failed read fails each draft.
    has_validators: Result<bool>,
    /// Whether the block time lies in the future, so that records may have to count at their own time.
    is_block_time_ahead: bool,
    turns: HashMap<Subject, u64>,
}

impl<'a> Composer<'a> {
    /// A composer on the workspace's current state.
    pub fn new(workspace: &'a Workspace) -> Self {
        Self {
            workspace: Some(workspace),
            ..Self::for_node(&workspace.node, &*workspace.clock)
        }
    }

    /// A composer on a node that has no workspace.
    pub fn for_node(node: &'a Node, clock: &'a dyn Clock) -> Self {
        let genesis = node.genesis();
        let alliance = Alliance {
            profile: genesis.profile(),
            validators: genesis.validators().clone(),
            rules: node.rule_status().current,
        };
        let validators = node.entry(&Subject::validators());
        Self {
            has_validators: validators.map(|entry| entry.is_some()).map_err(Into::into),
            is_block_time_ahead: node.future_block_time().is_some(),
            alliance,
            clock,
            node,
            workspace: None,
            network: node.network(),
            states: RefCell::default(),
            absent: RefCell::default(),
            pending: OnceCell::new(),
            turns: HashMap::new(),
        }
    }

    fn pending(&self) -> Result<&BTreeMap<Subject, Entry>> {
        if let Some(pending) = self.pending.get() {
            return Ok(pending);
        }
        let entries = self.node.pending_entries()?;
        Ok(self.pending.get_or_init(|| entries))
    }

    /// A subject's entry once the outbox is confirmed.
    pub fn entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        let pending = self.pending()?.get(subject);
        Ok(later_entry(self.node.entry(subject)?, pending))
    }

    /// Reads in one go the states that the drafts of these payloads would ask for one by one.
    pub fn preload<'p>(&self, party: &Party, payloads: impl Iterator<Item = &'p Payload>) -> Result<()> {
        let mut states = self.states.borrow_mut();
        let mut absent = self.absent.borrow_mut();
        let mut wanted = HashSet::new();
        for access_set in payloads.filter_map(|payload| payload.access_set(party).ok()) {
            wanted.extend(
                access_set
                    .writes
                    .into_iter()
                    .map(|write| write.subject)
                    .chain(access_set.reads),
            );
        }
        let wanted: Vec<Subject> = wanted.into_iter().filter(|one| !states.contains_key(one)).collect();
        let pending = self.pending()?;
        for (confirmed, subject) in self.node.entries(&wanted)?.into_iter().zip(wanted) {
            match later_entry(confirmed, pending.get(&subject)) {
                Some(entry) => states.extend([(subject, entry.state)]),
                None => absent.extend([subject]),
            }
        }
        Ok(())
    }

    /// A subject's state as the next draft finds it.
    pub fn state(&self, subject: &Subject) -> Result<Option<Arc<State>>> {
        if let Some(state) = self.states.borrow().get(subject) {
            return Ok(Some(Arc::clone(state)));
        }
        if self.absent.borrow().contains(subject) {
            return Ok(None);
        }
        let Some(Entry { state, .. }) = self.entry(subject)? else {
            self.absent.borrow_mut().insert(subject.clone());
            return Ok(None);
        };
        self.states.borrow_mut().insert(subject.clone(), Arc::clone(&state));
        Ok(Some(state))
    }

    /// A subject's subscribers; for one that we may not read, those that were named to us.
    fn subscribers(&self, subject: &Subject) -> Result<Option<Vec<Subject>>> {
        let state = self.state(subject)?;
        let named = self.node.withheld_subscribers(subject, state.is_some())?;
        Ok(named.or_else(|| Some(state?.subscribers().to_vec())))
    }

    /// Previews the written states to track their subscribers, which only creating or propagating records can change.
    fn preview_states(&self, party: &Party, payload: &Payload, access_set: &AccessSet, time: Time) -> Result<()> {
        let context = BlockContext {
            height: self.node.head().map_or(0, |head| head.height),
            time,
            alliance: &self.alliance,
        };
        for write in &access_set.writes {
            let before = match write.access {
                Access::Create => None,
                // A later packing in the same review must know what this one leaves in the shipment.
                Access::Exclusive if matches!(payload, Payload::Packed(_)) => match self.state(&write.subject)? {
                    None => continue,
                    known => known,
                },
                _ if payload.propagates() => match self.state(&write.subject)? {
                    None if write.access != Access::Upsert => continue,
                    known => known,
                },
                _ => continue,
            };
            let state = systems::preview(before.as_deref(), &write.subject, party, payload, &context);
            self.states.borrow_mut().insert(write.subject.clone(), Arc::new(state));
        }
        Ok(())
    }

    /// Drafts the record of `payload` by `party`, with the ledger clock's time as claimed time. The openings of a
    /// sealed profile are discarded, so such a record is only good for validation.
    pub fn draft(&mut self, party: &Party, payload: &Payload) -> Result<RecordDraft> {
        let (draft, _) = self.draft_with_private(party, payload, &PrivateValues::new(), self.clock.now())?;
        Ok(draft)
    }

    /// Like [`Self::draft_with_private`], for a document of any size: its parts, if it needs any, then the record that
    /// closes it and commits to the private fields.
    pub fn draft_document(
        &mut self,
        party: &Party,
        payload: &Payload,
        private: &PrivateValues,
        claimed: Time,
    ) -> Result<Vec<(RecordDraft, SaltedFields)>> {
        let id = hex::encode(node::random::<16>()?);
        let split = Lookups::run(|lookups| {
            let lookup = |subject: &Subject| lookups.value(self.state(subject));
            systems::parts::split(payload, party, self.alliance.rules, &id, &lookup)
        })??;
        let Some(split) = split else {
            return Ok(vec![self.draft_with_private(party, payload, private, claimed)?]);
        };
        let mut drafts = Vec::with_capacity(split.parts.len() + 1);
        for part in &split.parts {
            drafts.push((self.draft_at(party, part, claimed)?, SaltedFields::new()));
        }
        drafts.push(self.draft_with_private(party, &split.closing, private, claimed)?);
        Ok(drafts)
    }

    /// Drafts the record of `payload` by `party` at `claimed`, with commitments to its private fields. Also returns
    /// their salts and values. A profile is sealed as its visibility says, and so are unknown places and free text.
    pub fn draft_with_private(
        &mut self,
        party: &Party,
        payload: &Payload,
        private: &PrivateValues,
        claimed: Time,
    ) -> Result<(RecordDraft, SaltedFields)> {
        let mut private = Cow::Borrowed(private);
        let mut payload = payload.clone();
        if let Some(profile) = sealed::profile_of(&payload) {
            let (sealed, fields) = sealed::seal(&payload, party, self.alliance.rules, node::random()?)
                .map_err(|violation| profile_error(profile, violation))?;
            private.to_mut().extend(fields);
            payload = sealed;
        }
        let texts = self.seal_texts(party, &mut payload)?;
        if !texts.is_empty() {
            private.to_mut().insert(TEXTS_FIELD.to_owned(), json!(texts));
        }
        // The readers depend on the states before this record.
        let readers = if private.is_empty() {
            BTreeSet::new()
        } else {
            Lookups::run(|lookups| payload.readers(party, &|subject: &Subject| lookups.value(self.state(subject))))?
        };
        let mut draft = self.draft_at(party, &payload, claimed)?;
        let salted = private::commit_for_readers(&mut draft, &readers, &private)?;
        Ok((draft, salted))
    }

    /// Replaces unknown places and free text by tokens, and returns the texts. Under an earlier rule set the other
    /// firms may run a version that cannot open them.
    fn seal_texts(&self, party: &Party, payload: &mut Payload) -> Result<Vec<SealedText>> {
        let seals = self.alliance.rules >= RuleSet::Six && sealing::has_secrets(payload);
        let Some(workspace) = self.workspace.filter(|_| seals) else {
            return Ok(Vec::new());
        };
        // This also checks the texts, which validators no longer can.
        let access_set = payload.access_set(party)?;
        let mut forms = SignedForms::default();
        for id in &access_set.refers {
            let mut referred = self.node.known_record(id)?.as_ref().and_then(parse_payload);
            for mut member in referred.iter_mut().flat_map(sealed_texts::sealable) {
                forms.add(workspace, member.text())?;
            }
        }
        for subject in access_set.subjects().iter().chain(&access_set.reads) {
            // Only places are compared, and these types have those that count.
            if matches!(
                subject.subject_type(),
                SubjectType::Contract | SubjectType::Order | SubjectType::Shipment
            ) && let Some(state) = self.state(subject)?
            {
                for signed in sealed_texts::texts_of_state(&state) {
                    forms.add(workspace, signed)?;
                }
            }
        }
        sealing::seal(workspace, payload, &forms)
    }

    /// Drafts a payload as it is: nothing is split, sealed or committed to.
    pub fn draft_at(&mut self, party: &Party, payload: &Payload, claimed: Time) -> Result<RecordDraft> {
        let mut access_set = Lookups::run(|lookups| {
            payload.access_set_with_subscribers(party, |subject| lookups.value(self.subscribers(subject)))
        })??;
        let has_validators = self.has_validators.clone()?;
        let original = payload
            .void()
            .map_or(Ok(None), |void| self.node.known_record(&void.record))?;
        if original
            .as_ref()
            .map_or(stock::is_in_force(&self.alliance, has_validators), stock::is_written_by)
        {
            access_set = stock::take_from_stock(access_set, party, payload)?;
        }
        self.preview_states(party, payload, &access_set, claimed)?;
        let mut seen = BTreeMap::new();
        for write in &access_set.writes {
            match write.access {
                Access::Notify | Access::Commuting | Access::Upsert => {}
                // A subject that is created again keeps its turn.
                Access::Create if !self.absent.borrow().contains(&write.subject) => {}
                Access::Create => {
                    self.turns.insert(write.subject.clone(), 0);
                }
                Access::Exclusive => {
                    let turn = self.next_turn(&write.subject)?;
                    seen.insert(write.subject.clone(), turn);
                    self.turns.insert(write.subject.clone(), turn.saturating_add(1));
                }
            }
        }
        Ok(RecordDraft {
            network: self.network,
            kind: payload.kind(),
            party: *party,
            subjects: access_set.subjects(),
            reads: access_set.reads,
            seen,
            refers: access_set.refers,
            claimed,
            until: self.valid_until(claimed)?,
            nonce: node::random()?,
            body: payload.body(),
            commits: Vec::new(),
        })
    }

    pub(super) fn valid_until(&self, claimed: Time) -> Result<Time> {
        let allows_self_dating = dating::allows_self_dating(&self.alliance, self.has_validators.clone()?);
        Ok(claimed.plus_millis(if self.is_block_time_ahead && allows_self_dating {
            dating::SELF_DATED_MILLIS
        } else {
            VALIDITY_MILLIS
        }))
    }

    fn next_turn(&self, subject: &Subject) -> Result<u64> {
        match self.turns.get(subject) {
            Some(turn) => Ok(*turn),
            None if self.node.needs_newer_version(subject)? => Err(ErrorCode::NewerState.into()),
            None => Ok(self.entry(subject)?.map_or(0, |entry| entry.turn)),
        }
    }
}

fn later_entry(confirmed: Option<Entry>, pending: Option<&Entry>) -> Option<Entry> {
    confirmed
        .into_iter()
        .chain(pending.cloned())
        .max_by_key(|entry| entry.count)
}

/// Adds commitments to the private fields to a draft. The returned salts and values must be stored with the record's
/// id.
pub fn commit_private_fields(
    draft: &mut RecordDraft,
    fields: impl IntoIterator<Item = (String, Value)>,
) -> Result<SaltedFields> {
    let mut salted = SaltedFields::new();
    for (name, value) in fields {
        let salt = Hash(node::random::<32>()?);
        let commitment =
            Commitment::to(&name, &value, &salt).map_err(|error| ErrorCode::BadText.at(&name).with("what", error))?;
        draft.commits.push(commitment);
        salted.push((name, salt, value));
    }
    Ok(salted)
}

/// The openings of a signed record.
pub fn record_openings(record: Hash, salted: SaltedFields) -> Vec<Opening> {
    salted
        .into_iter()
        .map(|(name, salt, value)| Opening {
            name,
            record,
            salt,
            value,
        })
        .collect()
}

/// Signs with the current identity's key, holding the keystore lock while it lives.
pub struct Signer<'a> {
    workspace: &'a Workspace,
    keys: MutexGuard<'a, Option<Keystore>>,
    name: String,
}

impl<'a> Signer<'a> {
    /// Locks the keystore for signing as `identity`.
    pub fn new(workspace: &'a Workspace, identity: &Identity) -> Self {
        Self {
            workspace,
            keys: workspace.keys(),
            name: identity.key.clone(),
        }
    }

    /// The secret key.
    pub fn key(&self) -> Result<&SecretKey> {
        let keys = self.keys.as_ref().ok_or(ErrorCode::Locked)?;
        keys.get(&self.name).ok_or_else(|| UserError::new(ErrorCode::NoKey))
    }

    /// The key for a draft, unless the ledger's rule set is too old for it.
    pub(super) fn key_for(&self, draft: &RecordDraft) -> Result<&SecretKey> {
        crate::signing::outdated_rules::require_allowed(self.workspace, draft)?;
        self.key()
    }

    /// Signs a draft.
    pub fn sign(&self, draft: RecordDraft) -> Result<Record> {
        let key = self.key_for(&draft)?;
        draft
            .sign(key)
            .map_err(|error| ErrorCode::BadRecord.with("what", error))
    }
}

/// Validates a profile before a ledger is created for it.
pub fn check_profile(profile: &Profile) -> Result<()> {
    let throwaway_key = SecretKey::from_seed(&node::random()?).public();
    Payload::Registered(Registered {
        profile: profile.clone(),
    })
    .access_set(&Party::of(throwaway_key))
    .map_err(|violation| profile_error(profile, violation))?;
    Ok(sealed::check_name(&profile.name)?)
}

/// The error of a malformed profile. A VAT number that may be right is not called invalid.
pub fn profile_error(profile: &Profile, violation: Violation) -> UserError {
    let mut identifiers = profile.identifiers.iter().enumerate();
    match identifiers.find(|(index, _)| violation.field.ends_with(&format!("identifiers.{index}.value"))) {
        Some((_, refused)) if vat::is_disputed(refused) => ErrorCode::VatDisputed
            .at(&violation.field)
            .with("value", &refused.value),
        _ => violation.into(),
    }
}
