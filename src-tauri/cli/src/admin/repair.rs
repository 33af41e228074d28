//! `sealroad repair`: repairs a damaged ledger and prints the report.

use crate::output::outln;
use crate::{CliContext, print_json};
use app::lifecycle::lost_data::LostDataPlan;
use app::lifecycle::storage;
use app::{ErrorCode, Result, UserError};
use membership::alliance::connect::read_node_key;
use membership::alliance::local_state::is_full_node;
use node::{DataFolder, FsckFault, Invitation, KeyLock, Keystore, LocalStore, RepairReport, ValidatorDescriptor};
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};

/// Interval between progress messages.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(1);

/// Repairs the ledger in the data folder, or the sample's inside it. It must not be in use.
pub(crate) fn run(context: &CliContext, from: Option<&Path>, give_up: bool, json: bool) -> Result<u8> {
    let plan = LostDataPlan::new(from, give_up)?;
    let data = context.folder()?;
    let invitation = Invitation::load(&data)?;
    let place = match invitation {
        Some(_) => Some(data.clone()),
        None => storage::find_ledger_folder(&data),
    };
    let place = place.ok_or_else(|| ErrorCode::NodeNoLedger.with("folder", data.display()))?;
    let folder = DataFolder::open(&place)?;
    let mut last = Instant::now();
    let passphrase = crate::passphrase::of_closed(context)?.filter(|_| place == data);
    let keys = match &passphrase {
        Some(passphrase) => plan.open_keys(&folder, passphrase),
        None => Keystore::open(&folder, &KeyLock::Keychain).map_err(UserError::from),
    };
    // Plain data of an earlier release is repaired without the keys too.
    let storage_key = match keys {
        Err(error) if node::is_encrypted(&place) => return Err(error),
        keys => keys.ok().and_then(|keys| keys.storage_key()),
    };
    let node_key = read_node_key(&folder, passphrase);
    let store = LocalStore::open(&folder).or_else(|_| LocalStore::locked(&folder))?;
    let mended = plan.mend_files(&folder, &store)?;
    // The node type from the local store, used only if the ledger does not show it.
    let light = invitation.is_some() && matches!(is_full_node(&folder, &store), Ok(false));
    store.use_storage_key(storage_key)?;
    let backups = plan.for_blocks(&folder, &store);
    let mut report = node::repair_from(&folder, light, node_key, &backups, &mut |height, of| {
        if last.elapsed() >= PROGRESS_INTERVAL || height == of {
            last = Instant::now();
            let values = [("height", &*height.to_string()), ("of", &*of.to_string())];
            context.eprint("terminal.repair-block", &values);
        }
    })?;
    let needs_backups = report.failure.is_some() || !report.after.losses.is_empty();
    if needs_backups && store.is_protected() && backups.storage_key.is_none() {
        context.eprint("protection.repair-locked", &[]);
    }
    let recovered = plan.run(&folder, &store, &mut report.after)?;
    mended.add_to(&mut report);
    let descriptors = invitation.map_or_else(Vec::new, |invitation| invitation.seats);
    if json {
        print_json(&report_json(&report, &descriptors, recovered))?;
    } else {
        print_report(context, &report, &descriptors, recovered);
    }
    Ok(u8::from(!report.after.clean))
}

/// A validator's display name, else its key.
fn validator_name(descriptors: &[ValidatorDescriptor], key: &ledger::PublicKey) -> String {
    let descriptor = descriptors.iter().find(|descriptor| descriptor.node == *key);
    descriptor.map_or_else(|| key.to_string(), |descriptor| descriptor.name.clone())
}

fn fault_json(fault: &FsckFault) -> Value {
    json!({
        "file": fault.file,
        "height": fault.height,
        "record": fault.record.map(|record| record.to_string()),
        "place": fault.place,
        "what": fault.description,
    })
}

fn report_json(report: &RepairReport, descriptors: &[ValidatorDescriptor], recovered: usize) -> Value {
    let faults = |faults: &[FsckFault]| faults.iter().map(fault_json).collect::<Vec<_>>();
    let repaired = report.repaired_blocks.iter().map(|repaired| {
        let records: Vec<String> = repaired.records.iter().map(ToString::to_string).collect();
        json!({ "height": repaired.height, "from": validator_name(descriptors, &repaired.from), "records": records })
    });
    let fetched = report.blocks_by_peer.iter();
    let fetched = fetched.map(
        |(key, blocks)| json!({ "from": validator_name(descriptors, key), "node": key.to_string(), "blocks": blocks }),
    );
    json!({
        "before": faults(&report.before),
        "after": faults(&report.after.faults),
        "clean": report.after.clean,
        "height": report.after.height,
        "root": report.after.root.to_string(),
        "rebuilt": report.rebuilt,
        "begun_again": report.light_reset,
        "mended": repaired.collect::<Vec<_>>(),
        "given": fetched.collect::<Vec<_>>(),
        "from_backups": report.blocks_by_backup.values().sum::<u64>(),
        "same": report.head_unchanged,
        "lost": report.lost_records,
        "votes_anew": report.votes_reset,
        "unmended": report.failure.map(|why| json!({ "code": why.code(), "height": why.height() })),
        "recovered": recovered,
        "aside": report.quarantine,
    })
}

fn print_report(context: &CliContext, report: &RepairReport, descriptors: &[ValidatorDescriptor], recovered: usize) {
    if !report.before.is_empty() {
        context.print("terminal.repair-found", &[]);
    }
    for fault in &report.before {
        print_fault(fault);
    }
    for repaired in &report.repaired_blocks {
        let values = [
            ("height", &*repaired.height.to_string()),
            ("name", &*validator_name(descriptors, &repaired.from)),
        ];
        context.print("terminal.repair-mended", &values);
        for record in &repaired.records {
            outln!("  {record}");
        }
    }
    for (key, blocks) in &report.blocks_by_peer {
        context.print(
            "terminal.repair-given",
            &[
                ("name", &validator_name(descriptors, key)),
                ("count", &blocks.to_string()),
            ],
        );
    }
    for (backup, blocks) in &report.blocks_by_backup {
        let values = [
            ("name", &*backup.display().to_string()),
            ("count", &*blocks.to_string()),
        ];
        context.print("terminal.repair-given", &values);
    }
    if report.light_reset {
        context.print("terminal.repair-begun-again", &[]);
    }
    if report.votes_reset {
        context.print("terminal.repair-votes", &[]);
    }
    if report.lost_records > 0 {
        context.print("terminal.repair-lost", &[("count", &report.lost_records.to_string())]);
    }
    if let Some(why) = report.failure {
        let height = why.height().map(|height| height.to_string()).unwrap_or_default();
        context.print(why.code(), &[("height", &height)]);
    }
    if recovered > 0 {
        context.print("losses.recovered", &[("total", &recovered.to_string())]);
    }
    print_outcome(context, report);
    if !report.after.losses.is_empty() {
        context.print("terminal.repair-still-lost", &[]);
    }
}

fn print_outcome(context: &CliContext, report: &RepairReport) {
    let height = report.after.height.to_string();
    let root = report.after.root.to_string();
    match report.head_unchanged {
        Some(true) => context.print("terminal.repair-same", &[("root", &root)]),
        Some(false) => context.print("terminal.repair-other", &[]),
        None => {}
    }
    if report.after.clean {
        context.print("terminal.fsck-clean", &[("height", &height), ("root", &root)]);
    } else if report.failure.is_none() {
        context.print("terminal.fsck-faults", &[("height", &height), ("root", &root)]);
        for fault in &report.after.faults {
            print_fault(fault);
        }
    }
    if let Some(saved_folder) = &report.quarantine {
        context.print(
            "terminal.repair-aside",
            &[("folder", &saved_folder.display().to_string())],
        );
    }
}

fn print_fault(fault: &FsckFault) {
    let height = fault.height.map(|height| height.to_string()).unwrap_or_default();
    let record = fault.record.map(|record| record.to_string()).unwrap_or_default();
    outln!("  {} {height} {record} {}", fault.file, fault.description);
}
