//! Checks the records planned from events against the rules, signs them, and reports each line's outcome.
//!
//! A new lot is recorded either as made, which needs a country of origin, or as the output of a processing (a `Run`),
//! which deducts its inputs. A refused record skips only its own lines of the report.

use base::error::{Result, UserError};
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use goods::serials::series::issue_list;
use goods::supply_chain::events::types::{EventGoodsLine, EventGoodsReport, EventGoodsState};
use goods::supply_chain::lots::stocktaking::Stocktaking;
use ledger::Subject;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::supply_chain::records::{LotMade, Processed};
use systems::supply_chain::state::LotState;
use systems::{Payload, SubjectType};
use workspace::firm_data::namespaces::EVENT_LOTS;
use workspace::hooks;
use workspace::open_ledger::Workspace;
use workspace::records::compose::{Composer, PrivateValues};
use workspace::records::submit::sign_all;
use workspace::roles::guard::check_with_role;
use workspace::signing::review::sign_changes;

/// Lines that a report lists in each state.
const MAX_LINES: u32 = 500;
/// Records that are signed at once.
const BATCH_SIZE: usize = 100;
/// Rounds of checking after which a refused processing no longer waits for the one that made its input.
const MAX_ROUNDS: usize = 8;

/// A record to sign, with the positions of its lines in the report.
#[derive(Clone)]
pub(super) struct Step {
    payload: Payload,
    lines: Vec<usize>,
}

impl Step {
    pub(super) fn new(payload: Payload, line: usize) -> Self {
        let lines = vec![line];
        Self { payload, lines }
    }
}

/// A lot that does not exist yet.
pub(super) struct NewLot {
    /// Its identifier in the events.
    pub(super) id: String,
    pub(super) subject: Subject,
    pub(super) line: usize,
    pub(super) transformations: BTreeSet<String>,
    /// The record to sign if no processing makes the lot. An unknown origin is empty; a processing needs none.
    pub(super) made: LotMade,
    /// Whether the events leave the day or the place of its making unknown.
    pub(super) unstated: Stocktaking,
}

/// A processing with the lots that it makes.
pub(super) struct Run {
    pub(super) record: Processed,
    pub(super) lots: Vec<Subject>,
}

struct Series {
    lot: Subject,
    serials: Vec<String>,
    line: usize,
    /// The line of its lot, if that is new.
    lot_line: Option<usize>,
}

/// What an import does with goods.
pub(crate) struct GoodsPlan {
    pub(super) language: Language,
    pub(super) lines: Vec<EventGoodsLine>,
    /// In the order of signing.
    pub(super) steps: Vec<Step>,
    series: Vec<Series>,
    pub(super) containers: u32,
}

/// Whether a lot has a quantity that events gave it. Any other was entered by hand, and events must not change it.
pub(super) fn is_managed(workspace: &Workspace, lot: &Subject, state: &LotState) -> Result<bool> {
    Ok(given_quantities(workspace, lot)?.contains(&state.made))
}

fn given_quantities(workspace: &Workspace, lot: &Subject) -> Result<Vec<i64>> {
    let stored: Option<Vec<i64>> = workspace.local_store.get_as(EVENT_LOTS, lot.as_str())?;
    Ok(stored.unwrap_or_default())
}

impl GoodsPlan {
    pub(crate) fn new(language: Language) -> Self {
        Self {
            language,
            lines: Vec::new(),
            steps: Vec::new(),
            series: Vec::new(),
            containers: 0,
        }
    }

    /// Adds a line and returns its position.
    pub(super) fn add_line(&mut self, kind: &str, state: EventGoodsState, number: &str, product: &str) -> usize {
        self.lines.push(EventGoodsLine {
            kind: kind.to_owned(),
            state,
            number: number.to_owned(),
            product: product.to_owned(),
            quantity: None,
            origin: None,
            option: None,
            code: None,
            reason: None,
        });
        self.lines.len() - 1
    }

    pub(super) fn add_series(&mut self, lot: Subject, serials: Vec<String>, line: usize, lot_line: Option<usize>) {
        self.series.push(Series {
            lot,
            serials,
            line,
            lot_line,
        });
    }

    /// Adds a sentence to a line's remark, whose code is that of the last.
    pub(super) fn remark(&mut self, line: usize, code: &str, value: &str) {
        let sentence = i18n::translate(self.language, code, &[("value", value)]);
        let line = &mut self.lines[line];
        line.code = Some(code.to_owned());
        line.reason = Some(match line.reason.take() {
            Some(earlier) => format!("{earlier} {sentence}"),
            None => sentence,
        });
    }

    /// Marks a line as skipped, with the reason. Always `None`, which a caller can return as "no new lot".
    pub(super) fn skip(&mut self, line: usize, code: &str) -> Option<NewLot> {
        self.lines[line].state = EventGoodsState::Skipped;
        self.remark(line, code, "");
        None
    }

    fn refuse(&mut self, lines: &[usize], error: &UserError) {
        for line in lines {
            let line = &mut self.lines[*line];
            line.state = EventGoodsState::Skipped;
            line.origin = None;
            line.code = Some(error.code.clone());
            line.reason = Some(error.message(self.language));
        }
    }

    /// Adds the records of the new lots, and drops those that the rules refuse. The lots of a refused processing are
    /// recorded as made instead, if their origin is known.
    pub(super) fn check(&mut self, workspace: &Workspace, lots: &[NewLot], mut runs: Vec<Run>) -> Result<()> {
        let lines: BTreeMap<&Subject, usize> = lots.iter().map(|lot| (&lot.subject, lot.line)).collect();
        let lines_of =
            |run: &Run| -> Vec<usize> { run.lots.iter().filter_map(|lot| lines.get(lot).copied()).collect() };
        // Each round drops at least one refused processing, until all that remain pass.
        for round in 1.. {
            let processed: BTreeSet<&Subject> = runs.iter().flat_map(|run| &run.lots).collect();
            let made = lots.iter().filter(|lot| !processed.contains(&lot.subject));
            let (without_origin, made): (Vec<&NewLot>, Vec<&NewLot>) = made.partition(|lot| lot.made.origin.is_empty());
            let mut steps = self.steps.clone();
            for lot in made {
                let records = lot.unstated.lot_records(workspace, lot.made.clone())?;
                steps.extend(records.into_iter().map(|(payload, _)| Step::new(payload, lot.line)));
            }
            let first_run = steps.len();
            steps.extend(runs.iter().map(|run| Step {
                payload: Payload::Processed(run.record.clone()),
                lines: lines_of(run),
            }));
            let problems = find_problems(workspace, &steps)?;
            if problems.iter().skip(first_run).all(Option::is_none) {
                for lot in without_origin {
                    self.lines[lot.line].reason = None;
                    self.skip(lot.line, "mapping.origin-unknown");
                }
                self.keep_valid(steps, problems);
                break;
            }
            let mut missing = BTreeSet::<Subject>::new();
            for (run, problem) in std::mem::take(&mut runs)
                .into_iter()
                .zip(problems.into_iter().skip(first_run))
            {
                let Some(problem) = problem else {
                    runs.push(run);
                    continue;
                };
                // An input whose own processing was refused may be recorded as made in the next round.
                let waits = round < MAX_ROUNDS && run.record.inputs.iter().any(|input| missing.contains(&input.lot));
                missing.extend(run.lots.iter().cloned());
                if waits {
                    runs.push(run);
                    continue;
                }
                for line in lines_of(&run) {
                    self.remark(line, "mapping.not-processed", &problem.message(self.language));
                }
            }
        }
        Ok(())
    }

    /// Keeps the steps without a problem, and the series whose lots are not skipped.
    fn keep_valid(&mut self, steps: Vec<Step>, problems: Vec<Option<UserError>>) {
        self.steps.clear();
        for (step, problem) in steps.into_iter().zip(problems) {
            if let Some(problem) = problem {
                self.refuse(&step.lines, &problem);
                continue;
            }
            if matches!(step.payload, Payload::Processed(_)) {
                for line in &step.lines {
                    self.describe_as_processed(*line);
                }
            }
            self.steps.push(step);
        }
        for series in std::mem::take(&mut self.series) {
            match series.lot_line.map(|line| self.lines[line].state) {
                Some(EventGoodsState::Skipped) => drop(self.skip(series.line, "mapping.lot-skipped")),
                _ => self.series.push(series),
            }
        }
    }

    /// A processing records no origin.
    fn describe_as_processed(&mut self, line: usize) {
        let shown = &mut self.lines[line];
        (shown.origin, shown.option, shown.reason) = (None, None, None);
        self.remark(line, "mapping.processed", "");
    }

    /// Signs everything. What the rules refuse after all is reported in its line.
    pub(crate) fn sign(&mut self, workspace: &Workspace) -> Result<()> {
        let steps = std::mem::take(&mut self.steps);
        let sign = |steps: &[Step]| {
            let changes = steps.iter().map(|step| (step.payload.clone(), PrivateValues::new()));
            sign_changes(workspace, changes.collect())
        };
        for batch in steps.chunks(BATCH_SIZE) {
            remember_quantities(workspace, batch)?;
            match sign(batch) {
                Ok(_) => continue,
                Err(error) if error.is_storage_failure() => return Err(error),
                Err(_) => {}
            }
            // One refused record fails its whole batch, so each is tried alone.
            for step in batch {
                let alone = std::slice::from_ref(step);
                match find_problems(workspace, alone)?.pop().flatten() {
                    Some(problem) => self.refuse(&step.lines, &problem),
                    None => drop(sign(alone)?),
                }
            }
        }
        for series in std::mem::take(&mut self.series) {
            match issue_list(workspace, &series.lot, series.serials) {
                Ok(_) => {}
                Err(error) if error.is_storage_failure() => return Err(error),
                Err(error) => self.refuse(&[series.line], &error),
            }
        }
        Ok(())
    }

    /// None if the events name neither goods nor containers.
    pub(crate) fn report(&self) -> Option<Box<EventGoodsReport>> {
        let mut report = EventGoodsReport {
            containers: self.containers,
            ..EventGoodsReport::default()
        };
        let mut listed = BTreeMap::<EventGoodsState, u32>::new();
        for line in &self.lines {
            let units = line.quantity.as_ref().and_then(|one| u32::try_from(one.value).ok());
            let (count, more) = match (line.state, line.kind.as_str()) {
                (EventGoodsState::New, "product") => (&mut report.products, 1),
                (EventGoodsState::New, "lot") => (&mut report.lots, 1),
                (EventGoodsState::New, _) => (&mut report.serials, units.unwrap_or_default()),
                (EventGoodsState::Changed | EventGoodsState::Voided, _) => (&mut report.changed, 1),
                (EventGoodsState::Matched, _) => (&mut report.matched, 1),
                (EventGoodsState::Skipped, _) => (&mut report.skipped, 1),
            };
            *count = count.saturating_add(more);
            let listed = listed.entry(line.state).or_default();
            *listed += 1;
            if *listed <= MAX_LINES {
                report.lines.push(line.clone());
            }
        }
        report.lines.order_by_key(|line| (line.state, line.kind != "product"));
        (report.containers > 0 || !report.lines.is_empty()).then(|| Box::new(report))
    }
}

/// Notes the quantities before they are signed, so that an interrupted import can be repeated.
fn remember_quantities(workspace: &Workspace, steps: &[Step]) -> Result<()> {
    let own = |number: &str| SubjectType::Lot.subject(&workspace.party(), number).ok();
    let mut entries = Vec::new();
    for step in steps {
        let lots = match &step.payload {
            Payload::LotMade(lot) => vec![(own(&lot.number), Some(&lot.quantity))],
            Payload::Processed(run) => {
                Vec::from_iter(run.outputs.iter().map(|one| (own(&one.number), Some(&one.quantity))))
            }
            Payload::GoodsCorrected(lot) => vec![(Some(lot.about.clone()), lot.quantity.as_ref())],
            _ => Vec::new(),
        };
        for (lot, quantity) in lots.into_iter().filter_map(|(lot, quantity)| lot.zip(quantity)) {
            let mut given = given_quantities(workspace, &lot)?;
            given.extend(quantity.millionths());
            entries.push((lot.to_string(), json!(given)));
        }
    }
    Ok(workspace.local_store.put_all(EVENT_LOTS, entries.into_iter())?)
}

/// Why each step would be refused, after the valid ones before it; `None` for one that passes. A long document takes
/// several records: its parts, then a closing one. The hooks check it once all of these pass the rules.
fn find_problems(workspace: &Workspace, steps: &[Step]) -> Result<Vec<Option<UserError>>> {
    let identity = workspace.identity();
    let mut composer = Composer::new(workspace);
    let now = workspace.clock.now();
    let mut drafts = Vec::new();
    let mut counts = Vec::new();
    for step in steps {
        let composed = composer.draft_document(&identity.party, &step.payload, &PrivateValues::new(), now);
        counts.push(composed.map(|parts| {
            let count = parts.len();
            drafts.extend(parts.into_iter().map(|(draft, _)| draft));
            count
        }));
    }
    let records = sign_all(workspace, &identity, &drafts)?;
    let mut outcomes = check_with_role(workspace, &records)?.into_iter();
    let mut start = 0;
    let problem = |count: Result<usize>| -> Result<Option<UserError>> {
        let count = match count {
            Ok(count) => count,
            Err(error) => return Ok(Some(error)),
        };
        let violations: Vec<_> = outcomes.by_ref().take(count).filter_map(|one| one.err()).collect();
        start += count;
        match (
            violations.into_iter().next(),
            records[start - count..start].split_last(),
        ) {
            (None, Some((closing, parts))) => hooks::check(workspace, closing, parts),
            (violation, _) => Ok(violation.map(UserError::from)),
        }
    };
    counts.into_iter().map(problem).collect()
}
