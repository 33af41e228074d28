//! The `sealroad` command line.

mod admin;
mod alliance;
mod client;
mod compliance;
mod demo;
mod files;
mod goods;
mod help;
mod output;
mod overview;
mod pairs;
mod parcels;
mod passphrase;
mod records;
mod servers;
mod storage_args;
mod story;
mod trade;

use crate::output::{errln, outln};
use admin::{clock, erasure, keys, maintenance, repair, update};
use alliance::{governance, grants, mailbox, network, status, validator};
use app::log_file::{self, LevelFilter};
use app::{ErrorCode, Result, UserError};
use base::files::{TempFolder, read_file, read_up_to, write_file};
use base::i18n::{self, Language};
use clap::{CommandFactory as _, Parser, Subcommand};
use compliance::{customs, risk, sanctions};
use files::{documents, feeds, import_export, imports, partner_files, print};
use goods::{conformity, labels, passport, recall, trace};
use membership::alliance::connect::NodeOptions;
use records::{record_effects, verify, void};
use serde::Serialize;
use servers::serve;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use trade::{contract, credit, market, shipments, show};

/// Origin, tracking and proof for trade between China and Europe.
#[derive(Debug, Parser)]
#[command(name = "sealroad", version)]
struct Arguments {
    /// Language of messages; defaults to that of the environment.
    #[arg(long, global = true, value_enum)]
    lang: Option<LanguageArg>,
    /// The ledger's folder; it need not exist.
    #[arg(long, global = true, value_name = "DIR")]
    data: Option<PathBuf>,
    /// File with the passphrase of the keys; defaults to SEALROAD_PASSPHRASE.
    #[arg(long, global = true, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    /// Log level: off, error, warn, info, debug or trace; defaults to SEALROAD_LOG.
    #[arg(long, global = true, value_name = "LEVEL")]
    log_level: Option<LevelFilter>,
    /// For imports: --strict and --confirmed-only.
    #[arg(long, global = true)]
    strict_mode: bool,
    #[command(subcommand)]
    command: Command,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum LanguageArg {
    /// English.
    En,
    /// Simplified Chinese.
    Zh,
    /// German.
    De,
}

impl From<LanguageArg> for Language {
    fn from(language: LanguageArg) -> Self {
        match language {
            LanguageArg::En => Self::En,
            LanguageArg::Zh => Self::Zh,
            LanguageArg::De => Self::De,
        }
    }
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Create a sample network, run the whole journey, and write evidence.json and anchor.json.
    Demo(demo::DemoArgs),
    /// Found a firm in an empty folder, or give name and country to one that an import has founded.
    SetUp(admin::set_up::SetUpArgs),
    /// Serve the user interface to a browser on this machine; prints one JSON line {url, token}.
    Serve {
        /// Port; 0 for any.
        #[arg(long, default_value_t = 0)]
        port: u16,
    },
    /// Check an evidence file: exit 0 accepted, 3 consistent, 1 refused, 2 unreadable.
    Verify {
        /// The evidence file, a product passport, or a PDF with embedded evidence.
        file: PathBuf,
        /// Trust file (anchor) of the network that the evidence must belong to.
        #[arg(long, value_name = "FILE")]
        anchor: Option<PathBuf>,
        /// Refuse evidence older than this height.
        #[arg(long, value_name = "HEIGHT")]
        not_before: Option<u64>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Check the integrity of all stored data: exit 0 clean, 1 faults found, 2 cannot be checked.
    Fsck {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Repair what `fsck` finds, from intact local data, backups and other validators: exit 0 clean, 1 faults remain,
    /// 2 cannot be attempted.
    Repair {
        /// Also look for lost values and documents in this backup, or folder of backups.
        #[arg(long, value_name = "DIR")]
        from: Option<PathBuf>,
        /// Treat the values and documents that no backup holds as erased. This cannot be undone.
        #[arg(long)]
        give_up: bool,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Import a file: exit 0 all rows good, 1 some refused, 2 unreadable.
    Import(import_export::ImportArgs),
    /// Write an empty workbook to fill in and import.
    Template(import_export::TemplateArgs),
    /// Export a file to share.
    Export(import_export::ExportArgs),
    /// Write an order, shipment or recall as a file that a partner on another ledger imports.
    Send(partner_files::SendArgs),
    /// Connect with a partner by one link, so that orders, shipments, invoices and recalls go by themselves.
    Partners(trade::partners::PartnersArgs),
    /// Write a trade or transport document as PDF or XLSX, or all of a shipment's as ZIP.
    Print(print::PrintArgs),
    /// Write labels for a product, a lot or its units, as PDF, ZPL or CSV.
    Labels(labels::LabelsArgs),
    /// Issue, list, check and withdraw the serial numbers of a lot.
    Serials {
        #[command(subcommand)]
        command: labels::SerialsCommand,
    },
    /// Make product passports: web pages that verify goods in the reader's browser.
    Passport {
        #[command(subcommand)]
        command: passport::PassportCommand,
    },
    /// Find shipments by any of their numbers, with status, vessel, ETA and last free day.
    Shipments(shipments::ShipmentsArgs),
    /// Show what goods were made from and where they went.
    Trace(trace::TraceArgs),
    /// Find every lot, unit and holder that faulty goods have reached, and recall them.
    Recall(recall::RecallArgs),
    /// Import the status of shipments unattended, from a watched folder and from carriers' DCSA endpoints.
    Feeds(feeds::FeedsArgs),
    /// Import sanctions lists, and screen names and partners against them.
    Sanctions(sanctions::SanctionsArgs),
    /// Check that goods have the certificates that a market requires; suppliers' claims.
    Conformity(conformity::ConformityArgs),
    /// Create or join a network, list its validators, and vote.
    Network {
        #[command(subcommand)]
        command: network::NetworkCommand,
    },
    /// List the documents attached to records, or save a readable copy.
    Documents {
        #[command(subcommand)]
        command: documents::DocumentsCommand,
    },
    /// Take back one of your records, with the records that rest on it. The history keeps both.
    Void(void::VoidArgs),
    /// Ship, declare and track the orders of web shops.
    Parcels {
        #[command(subcommand)]
        command: parcels::ParcelsCommand,
    },
    /// List the imports of this computer, or undo one as a whole.
    Imports(imports::ImportsArgs),
    /// Erase a contact person, or a partner who is a natural person, here and at the companies that hold a copy.
    Erase(erasure::EraseArgs),
    /// List the erasures, and who has and has not returned a receipt.
    Erasures {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Show whether the validators have stored our private fields, documents and messages, or set a validator's quota.
    Mailbox {
        #[command(subcommand)]
        command: mailbox::MailboxCommand,
    },
    /// Evaluate contracts.
    Contract {
        #[command(subcommand)]
        command: contract::ContractCommand,
    },
    /// Show the status, vessel, ETA, legs and history of each container of a shipment.
    Show(show::ShowArgs),
    /// Show the effects of a record across all systems.
    Moved(record_effects::EffectsArgs),
    /// Show or state buyers' opinions of a seller, or list the answers to a tender.
    Market {
        #[command(subcommand)]
        command: market::MarketCommand,
    },
    /// Share a subject or your credit score with another firm, end that, or list what is shared.
    Grants {
        #[command(subcommand)]
        command: grants::GrantsCommand,
    },
    /// Assess the creditworthiness of companies.
    Credit {
        #[command(subcommand)]
        command: credit::CreditCommand,
    },
    /// Check trade documents for inconsistencies and look up tariff codes.
    Customs {
        #[command(subcommand)]
        command: customs::CustomsCommand,
    },
    /// Train a model of customs risk on labelled declarations, and score others with it.
    Risk {
        #[command(subcommand)]
        command: risk::RiskCommand,
    },
    /// Work with documents in the format of China Customs.
    Ceb {
        #[command(subcommand)]
        command: customs::CebCommand,
    },
    /// Manage the company's keys: signing authority, the printed recovery kit, and recovery after a loss.
    Keys {
        #[command(subcommand)]
        command: keys::KeysCommand,
    },
    /// Run a validator in the foreground; prints one JSON line {url, party, node, listen, height} when it is ready.
    Validator {
        /// Port for the other nodes, instead of the one in its validator file; 0 for any.
        #[arg(long)]
        port: Option<u16>,
        /// Also maintain tables and the search index, for use in a browser.
        #[arg(long)]
        views: bool,
        /// For a validator that lost its votes: confirm that it signed nothing later than what the others have.
        #[arg(long)]
        nothing_later: bool,
        /// Serve /health, /ready and /metrics on this port of 127.0.0.1; 0 for any.
        #[arg(long, value_name = "PORT")]
        metrics_port: Option<u16>,
    },
    /// Show the ledger's height, its validators and which of them are reachable.
    Status {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Show whether this computer's clock has jumped, or confirm its date: exit 0 plausible, 1 jumped.
    Clock(clock::ClockArgs),
    /// After a restore, say which document numbers were last sent out: exit 0 confirmed, 1 still open.
    LastNumbers(admin::last_numbers::LastNumbersArgs),
    /// Write a backup and verify it.
    Backup(maintenance::BackupArgs),
    /// Restore a backup into a folder that has no ledger.
    Restore(maintenance::RestoreArgs),
    /// Look for a newer version and download it; nothing is installed.
    Update {
        #[command(subcommand)]
        command: update::UpdateCommand,
    },
    /// Take the data folder back to before the last update, for the earlier version; newer data is set aside.
    Rollback {
        /// The backup from before an update, or the folder that a rollback set aside.
        #[arg(long, value_name = "DIR")]
        to: Option<PathBuf>,
        /// Give up the records that your own ledger has signed since the backup; evidence exported since then will
        /// contradict the ledger.
        #[arg(long)]
        discard: bool,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Run one trade through all systems on a fresh alliance of four validators: exit 0 if every record had its
    /// expected effects.
    Story {
        /// Save the result in this folder: each validator's ledger, evidence.json of the contract, and anchor.json.
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Simulate a network whose validators, clocks and links fail: exit 0 when nothing was found, 1 otherwise.
    Sim(sim::SimArgs),
    /// Run a benchmark.
    Bench(bench::BenchArgs),
}

/// The global options that every command receives.
pub(crate) struct CliContext {
    /// Language of messages.
    pub(crate) language: Language,
    /// `--data`, if given.
    pub(crate) data: Option<PathBuf>,
    /// `--passphrase-file`, if given.
    pub(crate) passphrase_file: Option<PathBuf>,
}

impl CliContext {
    /// Translates a message code.
    pub(crate) fn translate(&self, code: &str, values: &[(&str, &str)]) -> String {
        i18n::translate(self.language, code, values)
    }

    /// Prints a translated message to standard output.
    pub(crate) fn print(&self, code: &str, values: &[(&str, &str)]) {
        outln!("{}", self.translate(code, values));
    }

    /// Prints a translated message whose placeholders are the named members of a reply.
    pub(crate) fn print_fields(&self, code: &str, reply: &serde_json::Value, names: &[&str]) {
        let texts: Vec<String> = names.iter().map(|name| governance::text_field(reply, name)).collect();
        let values: Vec<(&str, &str)> = names.iter().copied().zip(texts.iter().map(String::as_str)).collect();
        self.print(code, &values);
    }

    /// Prints a translated message to standard error.
    pub(crate) fn eprint(&self, code: &str, values: &[(&str, &str)]) {
        errln!("{}", self.translate(code, values));
    }

    /// Writes a file and prints its path.
    pub(crate) fn save(&self, path: &Path, content: &[u8]) -> Result<()> {
        write_file(path, content)?;
        self.print("terminal.written", &[("path", &path.display().to_string())]);
        Ok(())
    }

    /// The data folder.
    pub(crate) fn folder(&self) -> Result<PathBuf> {
        self.data.clone().map_or_else(app::default_folder, Ok)
    }
}

/// Runs the command line of this process.
#[must_use]
pub fn run() -> ExitCode {
    base::platform::with_large_stack(parse_and_execute).unwrap_or_else(|error| {
        errln!("sealroad: {}", error.message(Language::from_environment()));
        ExitCode::from(2)
    })
}

/// Parses the arguments, or prints the help or a usage error and exits.
fn parse_arguments() -> Arguments {
    Arguments::try_parse().unwrap_or_else(|error| {
        let language = help::language(std::env::args_os());
        // Parsing again with our help spares every other run the loading of its translations.
        let program = Arguments::command();
        let text = help::text(&program, language);
        program
            .override_help(text)
            .try_get_matches()
            .err()
            .unwrap_or(error)
            .exit()
    })
}

fn parse_and_execute() -> ExitCode {
    let arguments = parse_arguments();
    let chosen = arguments.lang.map(Language::from);
    if let Some(language) = chosen {
        language.set_override();
    }
    client::set_strict(arguments.strict_mode);
    let language = chosen.unwrap_or_else(Language::from_environment);
    let context = CliContext {
        language,
        data: arguments.data,
        passphrase_file: arguments.passphrase_file,
    };
    let log_folder = match arguments.command {
        Command::Serve { .. } => context.folder().ok(),
        Command::Network { ref command } if command.keeps_running() => context.folder().ok(),
        // A mistyped folder is an error, and must not be created for the log.
        Command::Validator { .. } => context.folder().ok().filter(|folder| folder.is_dir()),
        _ => None,
    };
    log_file::init(arguments.log_level, log_folder.as_deref());
    node::observe_update_backups(move |backup| {
        let path = backup.display().to_string();
        errln!(
            "{}",
            i18n::translate(language, "terminal.update-backup", &[("path", &path)])
        );
    });
    match execute(&context, arguments.command).and_then(|code| output::check_written().map(|()| code)) {
        Ok(code) => ExitCode::from(code),
        Err(error) => {
            tracing::error!(code = error.code, "command failed");
            errln!("sealroad: {}", error.message(context.language));
            ExitCode::from(2)
        }
    }
}

/// Runs one command and returns its exit code.
fn execute(context: &CliContext, command: Command) -> Result<u8> {
    match command {
        Command::Demo(args) if args.overview => overview::run(context, &args.out),
        Command::Demo(args) => demo::run(context, &args),
        Command::Serve { port } => serve::serve(context, port),
        Command::Verify {
            file,
            anchor,
            not_before,
            json,
        } => verify::run(context, &file, anchor.as_deref(), not_before, json),
        Command::Fsck { json } => maintenance::fsck(context, json),
        Command::Repair { from, give_up, json } => repair::run(context, from.as_deref(), give_up, json),
        Command::Clock(args) => clock::run(context, &args),
        Command::LastNumbers(args) => admin::last_numbers::run(context, &args),
        Command::Import(import) => import_export::import(context, &import),
        Command::Template(template) => import_export::write_template(context, &template),
        Command::Export(export) => import_export::export(context, &export),
        Command::Send(send) => partner_files::send(context, &send),
        Command::Partners(args) => trade::partners::run(context, &args),
        Command::Print(args) => print::run(context, &args),
        Command::Shipments(args) => shipments::run(context, &args),
        Command::Trace(args) => trace::run(context, &args),
        Command::Recall(args) => recall::run(context, &args),
        Command::Passport { command } => passport::run(context, &command),
        Command::Labels(args) => labels::labels(context, &args),
        Command::Serials { command } => labels::serials(context, &command),
        Command::Feeds(args) => feeds::run(context, &args),
        Command::Sanctions(args) => sanctions::run(context, &args),
        Command::Conformity(args) => conformity::run(context, &args),
        Command::Network { command } => network::run(context, command),
        Command::Documents { command } => documents::run(context, &command),
        Command::Parcels { command } => parcels::run(context, &command),
        Command::Imports(args) => imports::run(context, &args),
        Command::Void(args) => void::run(context, &args),
        Command::Erase(args) => erasure::erase(context, &args),
        Command::Erasures { json } => erasure::list(context, json),
        Command::Mailbox { command } => mailbox::run(context, &command),
        Command::Contract { command } => contract::run(context, &command),
        Command::Show(args) => show::run(context, &args),
        Command::Moved(args) => record_effects::run(context, &args),
        Command::Market { command } => market::run(context, &command),
        Command::Grants { command } => grants::run(context, &command),
        Command::Credit { command } => credit::run(context, &command),
        Command::Customs { command } => customs::run(context, &command),
        Command::Risk { command } => risk::run(context, command),
        Command::Ceb { command } => customs::run_ceb(context, &command),
        Command::Keys { command } => keys::run(context, command),
        Command::Validator {
            port,
            views,
            nothing_later,
            metrics_port,
        } => {
            let options = NodeOptions {
                port,
                views,
                ..Default::default()
            };
            validator::run(context, options, nothing_later, metrics_port)
        }
        Command::Status { json } => status::show(context, json),
        Command::SetUp(args) => admin::set_up::run(context, &args),
        Command::Backup(args) => maintenance::backup(context, &args),
        Command::Restore(args) => maintenance::restore(context, &args),
        Command::Update { command } => update::run(context, &command),
        Command::Rollback { to, discard, json } => update::roll_back(context, to.as_deref(), discard, json),
        Command::Story { out, json } => story::run(context, out.as_deref(), json),
        Command::Sim(simulation) => run_sim(&simulation),
        Command::Bench(args) => run_bench(&args),
    }
}

fn run_bench(args: &bench::BenchArgs) -> Result<u8> {
    if args.what == "validator" {
        return bench::run_validator(args);
    }
    print_report(&bench::run(args)?, args.json).map(|()| 0)
}

/// Prints a value as one line of JSON.
pub(crate) fn print_json(value: &impl Serialize) -> Result<()> {
    let text = serde_json::to_string(value).map_err(UserError::bad_reply)?;
    outln!("{text}");
    Ok(())
}

fn run_sim(args: &sim::SimArgs) -> Result<u8> {
    let report = sim::run(&args.plan())?;
    print_report(&report, args.json)?;
    Ok(u8::from(!report.ok))
}

/// Prints a report as JSON, on one line or indented.
fn print_report(report: &impl Serialize, one_line: bool) -> Result<()> {
    if one_line {
        return print_json(report);
    }
    outln!("{:#}", serde_json::to_value(report).unwrap_or_default());
    Ok(())
}

/// Prints a reply as JSON or as text. Returns the exit code for success.
fn print_output<T: Serialize>(value: &T, as_json: bool, print_text: impl FnOnce(&T)) -> Result<u8> {
    if as_json {
        print_json(value)?;
    } else {
        print_text(value);
    }
    Ok(0)
}

fn file_error(path: impl ToString, error: impl ToString) -> UserError {
    ErrorCode::FileError.with("path", path).with("what", error)
}

/// Resolves `--out` here, as the instance that writes the file may have another working directory.
fn absolute_path(out: Option<&Path>) -> Result<Option<PathBuf>> {
    out.map(std::path::absolute)
        .transpose()
        .map_err(|error| file_error("", error))
}
