//! `sealroad risk train | score`: trains a risk model on labelled declarations and ranks others. Neither needs a ledger.

use crate::output::outln;
use crate::{CliContext, print_json, read_file, write_file};
use app::Result;
use clap::{Args, Subcommand};
use customs::risk::{self, Declarations, Model, TrainOptions};
use formats::csv;
use std::path::{Path, PathBuf};

/// Risk subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum RiskCommand {
    /// Train a model on declarations whose outcome is known, and try it on the newest fifth of them.
    Train(TrainArgs),
    /// Print CSV `Declaration ID,score` in the order of the file; a higher score is a higher risk.
    Score(ScoreArgs),
}

/// `sealroad risk train`.
#[derive(Debug, Args)]
pub(crate) struct TrainArgs {
    /// A table (CSV, XLSX) with a row for each declaration or line.
    file: PathBuf,
    /// The model to write.
    #[arg(long, value_name = "MODEL")]
    out: PathBuf,
    /// The column that is 1 for an offence and 0 for none; found by its header if not given.
    #[arg(long, value_name = "COLUMN")]
    label: Option<String>,
    /// A column not to use, such as one filled in after the control; may be repeated.
    #[arg(long, value_name = "COLUMN")]
    ignore: Vec<String>,
    /// Do not use the value per kilogram.
    #[arg(long)]
    without_unit_price: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// `sealroad risk score`.
#[derive(Debug, Args)]
pub(crate) struct ScoreArgs {
    /// A table with the columns that the model was trained on. It needs no labels.
    file: PathBuf,
    /// The model.
    #[arg(long, value_name = "MODEL")]
    model: PathBuf,
    /// The column that names the rows; found by its header if not given.
    #[arg(long, value_name = "COLUMN")]
    id: Option<String>,
    /// Add a column for the baseline and for each term. They add up to the score.
    #[arg(long)]
    explain: bool,
}

/// Runs a risk subcommand.
pub(crate) fn run(context: &CliContext, command: RiskCommand) -> Result<u8> {
    match command {
        RiskCommand::Train(args) => train(context, args),
        RiskCommand::Score(args) => score(context, &args),
    }
}

/// One mistyped amount should not stop a long file, so it is only a warning.
fn read_table(context: &CliContext, path: &Path) -> Result<Declarations> {
    let table = Declarations::read(&read_file(path)?)?;
    if let Some((row, column, value)) = table.unreadable_amount() {
        let row = row.to_string();
        let values = [("row", row.as_str()), ("column", column), ("value", value)];
        context.eprint("terminal.risk-unreadable", &values);
    }
    Ok(table)
}

fn train(context: &CliContext, args: TrainArgs) -> Result<u8> {
    let options = TrainOptions {
        label: args.label,
        ignore: args.ignore,
        without_unit_price: args.without_unit_price,
    };
    let model = risk::train(&read_table(context, &args.file)?, &options)?;
    let summary = &model.summary;
    let trial = &model.summary.held_out;
    if args.json {
        write_file(&args.out, &model.to_bytes()?)?;
        return print_json(summary).map(|()| 0);
    }
    context.save(&args.out, &model.to_bytes()?)?;
    let percent = |points: usize| ((points + 50) / 100).to_string();
    let values = [
        ("rows", summary.rows.to_string()),
        ("offences", summary.offences.to_string()),
        ("label", summary.label.clone()),
        ("tried", trial.rows.to_string()),
        ("five", percent(trial.top_5)),
        ("ten", percent(trial.top_10)),
        ("base", percent(trial.base)),
    ];
    context.print(
        "terminal.risk-trained",
        &values.each_ref().map(|(name, text)| (*name, text.as_str())),
    );
    if summary.terms.is_empty() {
        context.print("risk.model.no-pattern", &[]);
    } else {
        context.print("terminal.risk-terms", &[("terms", &summary.terms.join("; "))]);
    }
    Ok(0)
}

fn score(context: &CliContext, args: &ScoreArgs) -> Result<u8> {
    let model = Model::parse(&read_file(&args.model)?)?;
    let table = read_table(context, &args.file)?;
    let missing = model.missing_columns(&table)?;
    if !missing.is_empty() {
        context.eprint("terminal.risk-missing", &[("columns", &missing.join(", "))]);
    }
    let mut header = vec!["Declaration ID".to_owned(), "score".to_owned()];
    if args.explain {
        header.push("baseline".to_owned());
        header.extend(model.term_names().iter().map(ToString::to_string));
    }
    let mut lines = vec![header];
    for (id, score) in table.ids(args.id.as_deref())?.iter().zip(model.score(&table)) {
        let mut cells = vec![id.to_string(), score.total.to_string()];
        if args.explain {
            cells.extend(
                [&model.baseline]
                    .into_iter()
                    .chain(&score.contributions)
                    .map(ToString::to_string),
            );
        }
        lines.push(cells);
    }
    for line in csv::write(lines, ',', csv::Quoting::Necessary)?.lines() {
        outln!("{line}");
    }
    Ok(0)
}
