//! `sealroad bench`: runs benchmarks and prints the results. Compare ratios within one run; absolute figures depend on
//! the machine.

pub use sim::traffic;

mod app_calls;
mod board;
mod catch_up;
mod credit_proof;
mod cross_system;
mod desktop;
mod exports;
mod firm;
mod flood;
mod import;
mod large_ledger;
mod large_order;
mod light;
mod light_server;
mod market;
mod measure;
mod network;
mod oversized;
mod pacer;
mod parcels;
mod partners;
mod recall;
mod served_chain;
mod soak;
mod solo;
mod spread;
mod validator;
pub mod website;
mod workload;

use app::{ErrorCode, UserError};
use serde_json::Value;
use workload::Workload;

/// Selects a benchmark and its size.
#[derive(Clone, Debug, clap::Args)]
pub struct BenchArgs {
    /// The benchmark: solo, start, search, market, rooms, verify, import, order, network, desktop, light, answers,
    /// catch-up, credit-proof, flood, board, firm, move, recall, exports, parcels, website, partners, soak,
    /// travel, oversized.
    pub what: String,
    /// How many records.
    #[arg(long, default_value_t = 200_000)]
    pub records: usize,
    /// network, desktop, flood, credit-proof: number of validators, each in its own process.
    #[arg(long, default_value_t = 4)]
    pub validators: usize,
    /// network: seconds at full rate; soak: its duration.
    #[arg(long, default_value_t = 120)]
    pub seconds: u64,
    /// network: further seconds at half that rate.
    #[arg(long, default_value_t = 0)]
    pub soak: u64,
    /// soak: records per second of the background load.
    #[arg(long, default_value_t = 200)]
    pub rate: u32,
    /// soak: the seed of the faults.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// solo, network, catch-up: use the records of whole trades across all systems, not only shipments.
    #[arg(long)]
    pub rooms: bool,
    /// The order of real trade.
    #[command(flatten)]
    pub spread: spread::SpreadArgs,
    /// light, answers: how many blocks the chain has.
    #[arg(long, default_value_t = 1_000_000)]
    pub blocks: u64,
    /// answers: instead, measure for --seconds what this many polling desktops cost a validator at 50 records/s.
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=500))]
    pub desktops: Option<u16>,
    /// board: how many shipments.
    #[arg(long, default_value_t = 100_000)]
    pub shipments: usize,
    /// board: how many movements, at most 15 for each shipment.
    #[arg(long, default_value_t = 1_000_000)]
    pub events: usize,
    /// firm, move, travel: how many orders, at least 10.
    #[arg(long, default_value_t = 30_000)]
    pub orders: usize,
    /// firm: how many purchases, each with its supplier's invoice.
    #[arg(long, default_value_t = 0)]
    pub purchases: usize,
    /// parcels: how many on each day.
    #[arg(long, default_value_t = 3_000)]
    pub parcels: usize,
    /// parcels: how many days.
    #[arg(long, default_value_t = 10)]
    pub days: usize,
    /// website: how many parcel pages are online.
    #[arg(long, default_value_t = 30_000)]
    pub pages: usize,
    /// partners: how many firms are connected.
    #[arg(long, default_value_t = 200)]
    pub partners: usize,
    /// board, firm, market: a folder of its own in which the ledger is kept; if it holds one already, that is measured again.
    /// soak, parcels, move: a new folder in which the data folders and logs are kept.
    #[arg(long)]
    pub keep: Option<std::path::PathBuf>,
    /// recall: how many processing steps lie between the faulty lot and the finished goods.
    #[arg(long, default_value_t = 7)]
    pub tiers: u32,
    /// recall: how many units are affected.
    #[arg(long, default_value_t = 100_000)]
    pub units: usize,
    /// Internal: the folder of a benchmark validator, or of one measured import or day.
    #[arg(long, hide = true)]
    pub folder: Option<std::path::PathBuf>,
    /// Internal: index of a benchmark validator.
    #[arg(long, hide = true, default_value_t = 0)]
    pub seat: usize,
    /// Print JSON on one line.
    #[arg(long)]
    pub json: bool,
}

/// Runs one benchmark and returns the JSON that `--json` prints.
///
/// # Errors
/// The benchmark cannot run. Missing a target is not an error.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    let records = bench.records;
    let mix = Workload::from_flag(bench.rooms);
    match bench.what.as_str() {
        "network" if bench.spread.enabled => spread::run_network(bench.validators, records, &bench.spread),
        "solo" if bench.spread.enabled => spread::run_solo(records, &bench.spread),
        "network" => network::run(bench.validators, bench.seconds, bench.soak, mix),
        "catch-up" => catch_up::run(records, mix),
        "desktop" => desktop::run(bench.validators),
        "flood" => flood::run(bench.validators),
        "credit-proof" => credit_proof::run(bench.validators),
        "light" => light::run(bench.blocks),
        "answers" => match bench.desktops {
            Some(desktops) => light_server::run_desktops(desktops, bench.seconds),
            None => light_server::run(bench.blocks),
        },
        "solo" => solo::run(records, mix),
        "start" => large_ledger::bench_startup(records),
        "search" => large_ledger::bench_search(records),
        "market" => market::run(bench),
        "exports" => exports::run(),
        "rooms" => cross_system::run(),
        "verify" => large_ledger::bench_verify(records),
        "import" => import::run(bench),
        "order" => large_order::run(),
        "board" => board::run(bench),
        "firm" => firm::run(bench),
        "move" => firm::moving::run(bench),
        "travel" => firm::travel::run(bench),
        "oversized" => oversized::run(),
        "parcels" => parcels::run(bench),
        "website" => website::run(bench),
        "partners" => partners::run(bench),
        "soak" => soak::run(bench),
        "recall" => recall::run(bench),
        other => Err(UserError::new(ErrorCode::BenchUnknown).with("value", other)),
    }
}

/// Runs one validator of a benchmark network.
///
/// # Errors
/// Its folder is invalid, or it cannot listen.
pub fn run_validator(bench: &BenchArgs) -> Result<u8, UserError> {
    let folder = bench.folder.as_deref().unwrap_or_else(|| std::path::Path::new("."));
    validator::run(folder, bench.seat).map(|()| 0)
}
