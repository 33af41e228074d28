//! `sealroad story`: runs the sample company's whole trade on a fresh alliance of four validators and reports the
//! effects of each record.
//!
//! The validators run real consensus over HTTPS on this machine. Their shared clock follows the story's dates, so that
//! deadlines pass. Private fields stay with their author and never reach a validator.

mod alliance;
mod checks;
mod effects;
pub(crate) mod narration;

use super::demo::subject_number;
use super::{CliContext, TempFolder, print_json, write_file};
use crate::output::outln;
use alliance::LocalAlliance;
use app::sample::{self, MINUTE_MS, ScriptResolver, Step};
use app::{ErrorCode, Result};
use base::convert::in_language;
use base::i18n;
use checks::StoryChecks;
use effects::{ChangedSubject, Snapshots};
use ledger::{Hash, Party, Record, SecretKey, Subject};
use node::{Clock as _, Node, SimulatedClock, SystemClock};
use serde::Serialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use systems::Payload;
use systems::alliance::records::{MemberVote, MemberVoted};
use systems::contracts::records::{ClauseAmount, Condition};
use systems::shared::goods::LocalText;
use workspace::records::compose::{Composer, PrivateValues};
use workspace::records::subjects::{main_subject, written_subjects};

/// The first of the story's firms run the validators.
const VALIDATOR_COUNT: usize = 4;
/// Votes needed to admit a member.
const ADMISSION_VOTES: usize = 2;
/// Votes needed to make a member an authority.
const AUTHORITY_VOTES: usize = 3;
/// The steps of the last day start at noon.
const NOON_MS: i64 = 12 * 60 * MINUTE_MS;

/// A record of the story and its effects.
#[derive(Serialize)]
struct StepReport {
    /// Its kind.
    step: String,
    who: LocalText,
    /// The first of the record's subjects that has an owner, which scripts read. It need not be the main one.
    about: Option<Subject>,
    /// The record's main subject.
    #[serde(skip)]
    subject: Subject,
    record: Hash,
    height: u64,
    moved: Vec<ChangedSubject>,
    /// Types of subjects that were expected to change but did not.
    unmoved: Vec<String>,
    /// Contradictions between a declaration and what was packed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    contradictions: Vec<&'static str>,
}

/// A signed record with its step and payload.
type SignedStep<'a> = (&'a Step, Payload, Record);

/// The result that `--json` prints.
#[derive(Serialize)]
struct StoryReport {
    steps: Vec<StepReport>,
    checks: StoryChecks,
    /// The records that two firms signed offline are valid against their local ledger.
    apart: bool,
    /// A contradiction was found in a declaration, and none once it was amended.
    mended: bool,
    /// The deposit of the contract is no less than the promise model proposes.
    deposit: bool,
    good: bool,
}

/// Runs the story: exit 0 if every record had its expected effects.
pub(super) fn run(context: &CliContext, out: Option<&Path>, json: bool) -> Result<u8> {
    let folder = TempFolder::create()?;
    let report = run_story(out.unwrap_or(&folder.0), |report, _| {
        if !json {
            print_step(context, report);
        }
        Ok(())
    })?;
    if json {
        print_json(&report)?;
    } else {
        let shares = report
            .checks
            .owed
            .iter()
            .map(|share| format!("{}.{:02} %", share / 100, share % 100));
        let owed = shares.collect::<Vec<_>>().join(", ");
        let code = if report.good {
            "terminal.story-good"
        } else {
            "terminal.story-bad"
        };
        context.print(code, &[("owed", &owed)]);
    }
    Ok(u8::from(!report.good))
}

fn print_step(context: &CliContext, report: &StepReport) {
    let who = in_language(&report.who, context.language);
    let what = context.translate(&format!("kinds.{}", report.step), &[]);
    let about = report.about.as_ref().map(subject_number).unwrap_or_default();
    outln!("{who}: {what} {about}");
    let moved = subject_names(context, report.moved.iter().map(|moved| moved.of.as_str()));
    outln!("    {}", context.translate("terminal.story-moved", &[("what", &moved)]));
    let unmoved = subject_names(context, report.unmoved.iter().map(String::as_str));
    if !unmoved.is_empty() {
        outln!(
            "    {}",
            context.translate("terminal.story-unmoved", &[("what", &unmoved)])
        );
    }
}

/// Lists types of subjects by name, each once.
fn subject_names<'a>(context: &CliContext, types: impl Iterator<Item = &'a str>) -> String {
    let name = |of: &str| i18n::catalog(context.language).get(&format!("subject.{of}")).cloned();
    let types: BTreeSet<&str> = types.collect();
    types.into_iter().filter_map(name).collect::<Vec<_>>().join(", ")
}

fn run_story(path: &Path, mut on_step: impl FnMut(&StepReport, &LocalAlliance) -> Result<()>) -> Result<StoryReport> {
    let story = sample::sample_story()?;
    let today = sample::start_of_day(SystemClock.now());
    let clock = Arc::new(SimulatedClock::new(story.start_time(today)?));
    let key = |name| -> Result<_> { Ok((name, SecretKey::from_seed(&node::random()?))) };
    let keys: BTreeMap<&'static str, SecretKey> =
        sample::root_key_names().into_iter().map(key).collect::<Result<_>>()?;
    let parties: BTreeMap<&'static str, Party> = keys
        .iter()
        .map(|(name, key)| (*name, Party::of(key.public())))
        .collect();
    let operators: Vec<&'static str> = sample::root_key_names().into_iter().take(VALIDATOR_COUNT).collect();
    let operator_parties: Vec<Party> = operators.iter().filter_map(|name| parties.get(name).copied()).collect();
    let alliance = LocalAlliance::start(path, &operator_parties, clock)?;
    let node = alliance.first_node();
    let mut runner = StoryRunner {
        alliance: &alliance,
        keys,
        snapshots: Snapshots::new(node),
        names: BTreeMap::new(),
        operators,
        secrets: BTreeSet::new(),
        resolver: ScriptResolver::new(node, today, parties, BTreeMap::new()),
        contract: None,
        deposit_sufficient: false,
        offline_valid: false,
    };
    let mut steps = Vec::new();
    // Batch consecutive unreported steps of one firm on one day, and consecutive offline steps.
    let together = |one: &Step, next: &Step| {
        let unreported = one.moves.is_empty() && next.moves.is_empty();
        (one.apart && next.apart) || (unreported && one.r#as == next.r#as && one.is_on_day_of(next))
    };
    for batch in story.steps.chunk_by(together).chain(story.thread.chunks(1)) {
        if batch.iter().all(Step::is_today) {
            alliance.clock.set(today.plus_millis(NOON_MS));
        }
        for report in runner.run_steps(batch)? {
            on_step(&report, &alliance)?;
            steps.push(report);
        }
    }
    let contract = runner.contract;
    let secrets = runner.secrets;
    let apart = runner.offline_valid;
    let deposit = runner.deposit_sufficient;
    let checks = run_final_checks(alliance, path, contract.as_ref(), &secrets)?;
    let filed = |kind: &str, good: fn(&StepReport) -> bool| steps.iter().filter(|report| report.step == kind).any(good);
    let corrected = filed("customs.filed", |report| !report.contradictions.is_empty())
        && filed("customs.amended", |report| report.contradictions.is_empty());
    let moved = steps.iter().all(|report| report.unmoved.is_empty());
    Ok(StoryReport {
        good: moved && apart && corrected && deposit && checks.all_passed(),
        steps,
        checks,
        apart,
        mended: corrected,
        deposit,
    })
}

/// Checks the validators' final state, writes the evidence, then searches their files for private data.
fn run_final_checks(
    alliance: LocalAlliance,
    path: &Path,
    contract: Option<&Subject>,
    secrets: &BTreeSet<String>,
) -> Result<StoryChecks> {
    alliance.wait_until_synced()?;
    let mut checks = StoryChecks::default();
    let node = alliance.first_node();
    if let Some(contract) = contract {
        let evidence = node.evidence(contract, Vec::new())?;
        let now = alliance.clock.now();
        let nodes = alliance.nodes();
        checks::check_penalty(nodes.iter().map(Arc::as_ref), contract, &evidence, now, &mut checks)?;
        write_file(&path.join("evidence.json"), &evidence)?;
        write_file(&path.join("anchor.json"), &node.anchor().to_bytes())?;
    }
    checks.replay = checks::replay_matches(node)?;
    let public: BTreeSet<String> = contract.into_iter().map(ToString::to_string).collect();
    (checks.searched, checks.sealed) = (true, secrets.len());
    for folder in alliance.stop() {
        checks.leaked.extend(checks::search_files(&folder, secrets)?);
        checks.searched &= checks::search_files(&folder, &public)? == public;
    }
    Ok(checks)
}

/// Signs and submits the story's steps for all parties.
struct StoryRunner<'a> {
    alliance: &'a LocalAlliance,
    keys: BTreeMap<&'static str, SecretKey>,
    snapshots: Snapshots<'a>,
    /// Firm names by key name.
    names: BTreeMap<String, LocalText>,
    operators: Vec<&'static str>,
    /// Private values that must not reach a validator.
    secrets: BTreeSet<String>,
    resolver: ScriptResolver<'a>,
    /// The contract of the story.
    contract: Option<Subject>,
    /// Whether the contract's deposit is at least what the deposit model proposes.
    deposit_sufficient: bool,
    /// See [`StoryReport`].
    offline_valid: bool,
}

impl StoryRunner<'_> {
    /// Runs a batch of steps and reports those with expected effects.
    fn run_steps(&mut self, steps: &[Step]) -> Result<Vec<StepReport>> {
        let alliance = self.alliance;
        if !steps.iter().any(|step| step.apart) {
            let signed = self.sign_all(alliance.first_node(), steps)?;
            return self.submit(signed);
        }
        let folder = TempFolder::create()?;
        let offline_node = alliance.offline_copy(&folder.0)?;
        let signed = self.sign_all(&offline_node, steps)?;
        let records: Vec<Record> = signed.iter().map(|(.., record)| record.clone()).collect();
        self.offline_valid = offline_node.check(&records)?.iter().all(Result::is_ok);
        self.submit(signed)
    }

    /// Signs the steps against the ledger of `node`.
    fn sign_all<'s>(&mut self, node: &Node, steps: &'s [Step]) -> Result<Vec<SignedStep<'s>>> {
        let alliance = self.alliance;
        let mut composer = Composer::for_node(node, &*alliance.clock);
        let mut signed = Vec::with_capacity(steps.len());
        for step in steps {
            let now = alliance.clock.now();
            let at = self.resolver.step_time(step, now)?;
            if at > now {
                alliance.clock.set(at.plus_millis(MINUTE_MS));
            }
            let (payload, mut private) = self.resolver.build_payload(step, at)?;
            self.observe_step(step, &payload, &mut private)?;
            for (name, vote) in self.required_votes(step, &payload)? {
                let vote = self.sign(&mut composer, name, &vote, &PrivateValues::new())?;
                alliance.submit_and_confirm(vec![vote])?;
            }
            let record = self.sign(&mut composer, &step.r#as, &payload, &private)?;
            self.resolver.register_record(step, &record);
            signed.push((step, payload, record));
        }
        Ok(signed)
    }

    /// Submits the records: as one batch if none has expected effects, else one by one.
    fn submit(&mut self, signed: Vec<SignedStep<'_>>) -> Result<Vec<StepReport>> {
        if signed.iter().all(|(step, ..)| step.moves.is_empty()) {
            let records = signed.into_iter().map(|(.., record)| record).collect();
            return self.alliance.submit_and_confirm(records).map(|_| Vec::new());
        }
        signed
            .into_iter()
            .map(|signed| self.submit_and_compare(signed))
            .collect()
    }

    /// Submits a record and compares its subjects before and after.
    fn submit_and_compare(&mut self, (step, payload, record): SignedStep<'_>) -> Result<StepReport> {
        let now = self.alliance.clock.now();
        let before = self.snapshots.take_all(record.subjects(), now)?;
        let height = self.alliance.submit_and_confirm(vec![record.clone()])?;
        let after = self.snapshots.take_all(record.subjects(), now)?;
        let moved = effects::compare_snapshots(record.subjects(), before, after);
        let unmoved = step
            .moves
            .iter()
            .filter(|of| moved.iter().all(|moved| moved.of != **of));
        let mut about = written_subjects(&payload, record.party()).into_iter();
        Ok(StepReport {
            step: payload.kind().without_form().to_owned(),
            about: about.find(|subject| subject.owner().is_some()),
            subject: main_subject(&record)?,
            who: self.names.get(&step.r#as).cloned().unwrap_or_default(),
            record: record.id(),
            height,
            unmoved: unmoved.cloned().collect(),
            contradictions: self.find_contradictions(&payload, &record)?,
            moved,
        })
    }

    fn sign(
        &self,
        composer: &mut Composer<'_>,
        name: &str,
        payload: &Payload,
        private: &PrivateValues,
    ) -> Result<Record> {
        let key = self.keys.get(name).ok_or(ErrorCode::NoKey)?;
        let now = self.alliance.clock.now();
        let (draft, _) = composer.draft_with_private(&self.resolver.party(name)?, payload, private, now)?;
        let signed = draft.sign(key);
        signed.map_err(|error| ErrorCode::BadRecord.with("what", error))
    }

    /// Collects what the final checks need, and fills in derived private fields.
    fn observe_step(&mut self, step: &Step, payload: &Payload, private: &mut PrivateValues) -> Result<()> {
        match payload {
            Payload::Registered(record) => {
                self.names.insert(step.r#as.clone(), record.profile.name.clone());
            }
            Payload::CreditAnswered(_) => {
                let file = self.resolver.subject(&format!("credit:@{}:self", step.r#as))?;
                let facts = self.snapshots.credit_facts(&file, self.alliance.clock.now())?;
                private.insert("report".to_owned(), json!({ "facts": facts }));
            }
            Payload::ContractOffered(record) => {
                let subject = format!("contract:@{}:{}", step.r#as, record.number);
                self.contract = Some(self.resolver.subject(&subject)?);
                let least = checks::proposed_deposit();
                self.deposit_sufficient = record.clauses.iter().any(|clause| match (&clause.when, &clause.owes) {
                    (Condition::Due { .. }, ClauseAmount::Once { share }) => {
                        least.is_some_and(|least| least <= i64::from(share.0))
                    }
                    _ => false,
                });
            }
            _ => {}
        }
        private
            .values()
            .for_each(|value| checks::collect_secrets(value, &mut self.secrets));
        Ok(())
    }

    /// The extra votes an alliance needs: to admit a new party before it registers, or to appoint an authority.
    fn required_votes(&self, step: &Step, payload: &Payload) -> Result<Vec<(&'static str, Payload)>> {
        let (voters, vote) = match payload {
            Payload::Registered(_) if !self.operators.contains(&step.r#as.as_str()) => {
                let admitted = MemberVoted {
                    party: self.resolver.party(&step.r#as)?,
                    standing: MemberVote::Admitted,
                    reason: "Known to us".to_owned(),
                };
                (ADMISSION_VOTES, Payload::MemberVoted(admitted))
            }
            Payload::MemberVoted(_) => (AUTHORITY_VOTES, payload.clone()),
            _ => return Ok(Vec::new()),
        };
        let others = self.operators.iter().filter(|name| **name != step.r#as);
        let missing = voters - usize::from(matches!(payload, Payload::MemberVoted(_)));
        Ok(others.take(missing).map(|name| (*name, vote.clone())).collect())
    }

    /// The contradictions that customs would find in a new declaration.
    fn find_contradictions(&self, payload: &Payload, record: &Record) -> Result<Vec<&'static str>> {
        if !matches!(payload, Payload::FilingMade(_) | Payload::FilingAmended(_)) {
            return Ok(Vec::new());
        }
        let mut subjects = record.subjects().iter();
        let filing = subjects
            .find(|subject| subject.owner() == Some(*record.party()) && subject.as_str().starts_with("filing:"));
        let filing = filing.ok_or(ErrorCode::BadRecord)?;
        checks::find_contradictions(self.alliance.first_node(), filing)
    }
}
