//! Tells the story in a few lines, each printed when its record is confirmed. On the way it stops and restarts a
//! validator, and at the end it verifies the goods as their buyer would.

use super::alliance::LocalAlliance;
use super::{StepReport, VALIDATOR_COUNT, run_story, subject_names};
use crate::demo::subject_number;
use crate::output::{columns, outln};
use crate::{CliContext, TempFolder, read_file, write_file};
use app::{ErrorCode, Result, UserError};
use base::convert::parse_anchor;
use ledger::{Subject, Trust, Verdict};
use serde_json::{Value, json};
use std::path::Path;

const BLOCK_COLUMNS: usize = 7;
const SYSTEM_COLUMNS: usize = 14;

/// What follows a milestone's line.
#[derive(Clone, Copy)]
enum Then {
    Continue,
    RememberLot,
    StopValidator,
    RestartValidator,
    ListEffects,
    VerifyLot,
}

/// The records that get a line, in the story's order: kind, name of the message, and what follows. The validator
/// misses only a few blocks, since each of its turns to propose costs the others a timeout.
const MILESTONES: [(&str, &str, Then); 14] = [
    ("supply-chain.processed", "made", Then::RememberLot),
    ("credit.answered", "credit-shown", Then::Continue),
    ("marketplace.accepted", "ordered", Then::Continue),
    ("contracts.accepted", "contracted", Then::Continue),
    ("logistics.departed", "departed", Then::Continue),
    ("customs.amended", "amended", Then::StopValidator),
    ("customs.decided", "held", Then::Continue),
    ("customs.decided", "released", Then::RestartValidator),
    ("logistics.arrived", "arrived", Then::ListEffects),
    ("contracts.settlement-accepted", "settled", Then::Continue),
    ("marketplace.invoiced", "invoiced", Then::Continue),
    ("credit.finance-drawn", "financed", Then::Continue),
    ("marketplace.payment-confirmed", "paid", Then::Continue),
    ("supply-chain.recalled", "recalled", Then::VerifyLot),
];

/// Runs and tells the story, and leaves the buyer's files in `out`. Returns whether every check had the expected result.
pub(crate) fn run(context: &CliContext, out: &Path) -> Result<bool> {
    let mut narrator = Narrator {
        context,
        out,
        told: 0,
        lot: None,
        stopped_at: 0,
        is_verified: false,
    };
    let count = VALIDATOR_COUNT.to_string();
    outln!("{}", narrator.text("title", &[]));
    outln!("{}\n", narrator.text("setting", &[("count", &count)]));
    let [block, system, event] = ["block", "system", "event"].map(|name| narrator.text(&format!("column.{name}"), &[]));
    print_row(&block, &system, &event);
    let ledgers = TempFolder::create()?;
    let report = run_story(&ledgers.0, |step, alliance| narrator.tell(step, alliance))?;
    if report.good {
        outln!("✓ {}", narrator.text("agreed", &[("count", &count)]));
    }
    Ok(report.good && narrator.is_verified)
}

struct Narrator<'a> {
    context: &'a CliContext,
    out: &'a Path,
    /// How many milestones have had their line.
    told: usize,
    /// The goods that the buyer verifies.
    lot: Option<Subject>,
    /// The last block that the stopped validator has.
    stopped_at: u64,
    /// The lot's evidence was accepted, and its altered copy refused.
    is_verified: bool,
}

impl Narrator<'_> {
    fn text(&self, name: &str, values: &[(&str, &str)]) -> String {
        self.context.translate(&format!("terminal.overview.{name}"), values)
    }

    /// Prints the step if it is the next milestone.
    fn tell(&mut self, step: &StepReport, alliance: &LocalAlliance) -> Result<()> {
        let Some(&(kind, name, then)) = MILESTONES.get(self.told).filter(|(kind, ..)| *kind == step.step) else {
            return Ok(());
        };
        self.told += 1;
        let system = match kind.split('.').next().unwrap_or_default() {
            "contracts" => "supply-chain",
            system => system,
        };
        print_row(
            &step.height.to_string(),
            &self.text(&format!("system.{system}"), &[]),
            &self.text(&format!("step.{name}"), &[("number", &subject_number(&step.subject))]),
        );
        let count = VALIDATOR_COUNT.to_string();
        match then {
            Then::Continue => {}
            Then::RememberLot => self.lot = Some(step.subject.clone()),
            Then::StopValidator => {
                self.stopped_at = alliance.stop_last()?;
                print_row("", "▼", &self.text("stopped", &[("number", &count)]));
            }
            Then::RestartValidator => {
                let missed = alliance.restart_last()?.saturating_sub(self.stopped_at).to_string();
                let line = self.text("caught-up", &[("number", &count), ("missed", &missed)]);
                print_row("", "▲", &line);
            }
            Then::ListEffects => {
                let types = step.moved.iter().map(|moved| moved.of.as_str());
                print_row("", "", &subject_names(self.context, types));
            }
            Then::VerifyLot => self.is_verified = self.verify_lot(alliance)?,
        }
        Ok(())
    }

    /// Writes the lot's evidence and an altered copy, and verifies both from the files alone.
    fn verify_lot(&self, alliance: &LocalAlliance) -> Result<bool> {
        let lot = self.lot.as_ref().ok_or_else(no_lot_error)?;
        let number = subject_number(lot);
        let node = alliance.first_node();
        let evidence = node.evidence(lot, Vec::new())?;
        let (altered, quantity) = double_quantity(&evidence, &number).ok_or_else(no_lot_error)?;
        let stored = |name: &str, content: &[u8]| {
            let path = self.out.join(name);
            write_file(&path, content).and_then(|()| read_file(&path))
        };
        let trust = Trust::Expect(parse_anchor(&stored("anchor.json", &node.anchor().to_bytes())?)?);
        let honest = ledger::verify(&stored("evidence.json", &evidence)?, &trust, None);
        let forged = ledger::verify(&stored("altered.json", &altered)?, &trust, None);
        outln!("");
        if honest.verdict() != Verdict::Accepted || forged.verdict() != Verdict::Refused {
            return Ok(false);
        }
        let checks = honest.checks().len().to_string();
        outln!(
            "✓ {}",
            self.text("accepted", &[("number", &number), ("checks", &checks)])
        );
        let failed = forged.first_failed().unwrap_or_default().replace(' ', "-");
        let check = self.context.translate(&format!("verify.check.{failed}"), &[]);
        let [made, claimed] = [quantity, 2 * quantity].map(|quantity| quantity.to_string());
        let line = self.text("refused", &[("made", &made), ("claimed", &claimed), ("check", &check)]);
        outln!("✓ {line}");
        Ok(true)
    }
}

fn no_lot_error() -> UserError {
    ErrorCode::BadSample.with("what", "lot")
}

/// A copy of the evidence in which the record that made the lot claims twice as much, and the true quantity.
fn double_quantity(evidence: &[u8], lot_number: &str) -> Option<(Vec<u8>, i64)> {
    let mut file: Value = serde_json::from_slice(evidence).ok()?;
    let records = file.get_mut("records")?.as_array_mut()?.iter_mut();
    let mut outputs = records.filter_map(|entry| entry.pointer_mut("/record/body/outputs/0"));
    let output = outputs.find(|output| output["number"] == lot_number)?;
    let value = output.pointer_mut("/quantity/value")?;
    let quantity = value.as_i64()?;
    *value = json!(2 * quantity);
    Some((serde_json::to_vec(&file).ok()?, quantity))
}

fn print_row(block: &str, system: &str, event: &str) {
    let pad = |text: &str, width: usize| format!("{text}{}", " ".repeat(width.saturating_sub(columns(text))));
    outln!("{}{}{event}", pad(block, BLOCK_COLUMNS), pad(system, SYSTEM_COLUMNS));
}
