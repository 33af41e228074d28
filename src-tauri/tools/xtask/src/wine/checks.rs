//! What the installed Windows build must do, in the order in which it is checked.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::json;

use super::systems::{PASSPHRASE, System, wait_until};
use crate::{Result, paths, process::Cmd};

const SET_UP: &str = "set-up --name Lampworks --country CN";

/// Places in the user's profile.
pub const PROGRAM: &str = "AppData/Local/Programs/Sealroad/sealroad.exe";
const DATA: &str = "AppData/Local/Sealroad Data";
const DATA_OF_0_1_0: &str = "AppData/Roaming/Sealroad";

/// The two systems, and a folder that both see.
pub struct Machines {
    pub windows: System,
    pub linux: System,
    pub installer: PathBuf,
    pub shared: PathBuf,
}

type Check = fn(&Machines) -> Result;

pub const CHECKS: &[(&str, Check)] = &[
    ("install for one user", install),
    ("import, export and verify", import_and_export),
    ("back up and restore", back_up_and_restore),
    ("repair", repair),
    ("find a running instance", find_running_instance),
    ("replace and delete open ledgers", replace_open_ledgers),
    ("move data to Linux and back", move_between_systems),
    ("validate together with Linux", validate_together),
    ("find the data folder of 0.1.0", find_roaming_folder),
    ("uninstall and leave the data", uninstall),
];

fn ensure(holds: bool, otherwise: impl ToString) -> Result {
    holds.then_some(()).ok_or_else(|| otherwise.to_string())
}

impl Machines {
    fn file(&self, name: &str, content: &str) -> Result<PathBuf> {
        let file = self.shared.join(name);
        paths::write(&file, content.as_bytes()).map(|()| file)
    }

    fn add_product(&self, system: &System, data: &Path, number: &str) -> Result {
        let file = self.file(
            "产品 目录.csv",
            &format!("SKU,Name,Unit\r\n{number},台灯 Größe 2,pcs\r\n"),
        )?;
        system
            .run("import {} --as products --data {}", &[&file, data])
            .map(drop)
    }

    /// The ledger is sound and lists these products.
    fn expect_products(&self, system: &System, data: &Path, numbers: &[&str]) -> Result {
        system.run("fsck --data {}", &[data])?;
        let file = self.shared.join("Übersicht.csv");
        system.run("export --table products --out {} --data {}", &[&file, data])?;
        let list = paths::read(&file)?;
        let is_whole = list.lines().count() == numbers.len() + 1 && list.contains("台灯 Größe 2");
        ensure(is_whole && numbers.iter().all(|number| list.contains(number)), list)
    }

    /// A new ledger with the product `P-1`.
    fn ledger(&self, system: &System, name: &str) -> Result<PathBuf> {
        let data = self.shared.join(name);
        system.run(&format!("{SET_UP} --data {{}}"), &[&data])?;
        self.add_product(system, &data, "P-1").map(|()| data)
    }

    /// Restores a backup that was written on one system on the other, and goes on working there.
    fn restore(&self, from: &System, data: &Path, to: &System) -> Result {
        let backup = data.with_extension("备份");
        let restored = data.with_extension("restored");
        from.run("backup --data {} --out {}", &[data, &backup])?;
        to.run("restore {} --nothing-later --data {}", &[&backup, &restored])?;
        self.add_product(to, &restored, "P-2")?;
        self.expect_products(to, &restored, &["P-1", "P-2"])
    }
}

/// Overwrites the ledger's last sector. The day's backup has all its blocks.
fn damage(data: &Path) -> Result {
    let file = data.join("ledger.db");
    let mut bytes = fs::read(&file).map_err(paths::io_error(&file))?;
    bytes.iter_mut().rev().take(512).for_each(|byte| *byte = 0);
    fs::write(&file, bytes).map_err(paths::io_error(&file))
}

fn install(on: &Machines) -> Result {
    on.windows.start(&on.installer, &["/S"])?.require_exit(0)?;
    let window = on.windows.program.with_file_name("sealroad-desktop.exe");
    ensure(window.is_file(), format!("{} is missing", window.display()))?;
    let versions = [on.windows.run("--version", &[])?, on.linux.run("--version", &[])?];
    ensure(versions[0] == versions[1], versions.concat())
}

/// In the default data folder.
fn import_and_export(on: &Machines) -> Result {
    let windows = &on.windows;
    let products = on.file("产品.csv", "SKU,Name,Unit\r\nP-1,台灯 Größe 2,pcs\r\n")?;
    windows.run(SET_UP, &[])?;
    windows.run("import {} --as products", &[&products])?;
    ensure(
        windows.profile().join(DATA).join("ledger.db").is_file(),
        "no ledger in the local profile",
    )?;
    let party = paths::json_string(&windows.json("status", &[])?, "party")?;
    let [sheet, paper, evidence, anchor] = [
        "产品 清单.xlsx",
        "Rechnung für Müller.pdf",
        "evidence.json",
        "anchor.json",
    ]
    .map(|name| on.shared.join(name));
    windows.run("export --table products --out {}", &[&sheet])?;
    let copy = on.shared.join("from a workbook");
    on.linux.run(&format!("{SET_UP} --data {{}}"), &[&copy])?;
    on.linux.run("import {} --as products --data {}", &[&sheet, &copy])?;
    on.expect_products(&on.linux, &copy, &["P-1"])?;
    windows.run("export --anchor --out {}", &[&anchor])?;
    windows.run(
        &format!("export --subject product:{party}:P-1 --out {{}}"),
        &[&evidence],
    )?;
    let orders = on.file(
        "订单.csv",
        "Order,Customer,SKU,Qty,Price,Incoterm,Delivery date\r\nSO-7,Müller 贸易,P-1,3,2.5,EXW,2031-01-10\r\n",
    )?;
    windows.run("import {} --as orders --set currency=EUR", &[&orders])?;
    let order = newest_order(windows)?;
    windows.run(
        &format!("print pro-forma --subject {order} --language en+zh --evidence --out {{}}"),
        &[&paper],
    )?;
    let text = Cmd::new("pdftotext", 1).arg(&paper).arg("-").read()?;
    ensure(text.contains("Müller") && text.contains("台灯"), text)?;
    for system in [windows, &on.linux] {
        for file in [&evidence, &paper] {
            system.run("verify {} --anchor {}", &[file, &anchor])?;
        }
    }
    let message = windows
        .sealroad("--lang zh verify {}", &[&on.shared.join("没有.json")])?
        .require_exit(2)?;
    ensure(message.contains("没有.json"), message)
}

fn newest_order(windows: &System) -> Result<String> {
    let server = windows.serve("serve", &windows.profile().join(DATA))?;
    let list = json!({ "call": "list", "table": "orders", "text": "", "chip": "all", "sort": "number",
        "descending": true, "offset": 0, "limit": 1 });
    let mut order = Err(String::new());
    wait_until("the list of orders", || {
        order = paths::json_string(&server.call(&list)?["rows"][0], "subject");
        Ok(order.is_ok())
    })?;
    order
}

fn back_up_and_restore(on: &Machines) -> Result {
    on.restore(&on.windows, &on.ledger(&on.windows, "账本 one")?, &on.windows)
}

fn repair(on: &Machines) -> Result {
    let data = on.ledger(&on.windows, "beschädigt")?;
    damage(&data)?;
    on.windows.sealroad("fsck --data {}", &[&data])?.require_exit(1)?;
    on.windows.run("repair --data {}", &[&data])?;
    on.add_product(&on.windows, &data, "P-2")?;
    on.expect_products(&on.windows, &data, &["P-1", "P-2"])
}

fn find_running_instance(on: &Machines) -> Result {
    let data = on.ledger(&on.windows, "served")?;
    let server = on.windows.serve("serve", &data)?;
    on.add_product(&on.windows, &data, "P-2")?;
    on.expect_products(&on.windows, &data, &["P-1", "P-2"])?;
    let second = on.windows.sealroad("serve --data {}", &[&data])?.require_exit(2)?;
    ensure(second.contains("served"), second)?;
    // SQLite holds a file open as Excel does.
    let open_file = data.join("desk.db");
    let refused = on
        .windows
        .sealroad("export --anchor --out {} --data {}", &[&open_file, &data])?;
    let refused = refused.require_exit(2)?;
    ensure(refused.contains("open in another program"), refused)?;
    server.process.interrupt()?.require_exit(0)?;
    on.expect_products(&on.windows, &data, &["P-1", "P-2"])
}

/// As the window does, in the process that had them open.
fn replace_open_ledgers(on: &Machines) -> Result {
    let data = on.ledger(&on.windows, "repaired while open")?;
    damage(&data)?;
    let server = on.windows.serve("serve", &data)?;
    let repaired = server.call(&json!({ "call": "repair" }))?;
    ensure(repaired["clean"] == true && repaired["found"] != 0, repaired)?;
    on.expect_products(&on.windows, &data, &["P-1"])?;

    let data = on.shared.join("first run");
    let server = on.windows.serve("serve", &data)?;
    for call in ["load-sample", "home", "leave-sample"] {
        server.call(&json!({ "call": call }))?;
    }
    let left = paths::walk(&data, |_| false);
    ensure(
        !left.iter().any(|file| file.ends_with("ledger.db")),
        format!("{left:?}"),
    )?;
    let profile = json!({ "name": { "en": "Jinling" }, "country": "CN", "identifiers": [], "roles": ["exporter"] });
    server.call(&json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE }))?;
    drop(server);
    let ledger = fs::read(data.join("ledger.db")).map_err(paths::io_error(&data))?;
    ensure(!ledger.starts_with(b"SQLite"), "the ledger is not encrypted")?;
    let session = on.windows.serve("serve", &data)?.call(&json!({ "call": "session" }))?;
    ensure(session["stage"] == "ready", session)
}

fn move_between_systems(on: &Machines) -> Result {
    for (from, to, name) in [
        (&on.linux, &on.windows, "from Linux"),
        (&on.windows, &on.linux, "from Windows"),
    ] {
        let data = on.ledger(from, name)?;
        on.restore(from, &data, to)?;
        on.add_product(to, &data, "P-3")?;
        on.add_product(from, &data, "P-4")?;
        on.expect_products(to, &data, &["P-1", "P-3", "P-4"])?;
    }
    Ok(())
}

/// Of two validators, each needs the other's vote.
fn validate_together(on: &Machines) -> Result {
    let network = on.shared.join("network");
    on.windows
        .run("network new --name Lane --validators 2 --port 0 --dir {}", &[&network])?;
    let sides = [
        (&on.windows, network.join("validator-1")),
        (&on.linux, network.join("validator-2")),
    ];
    let _running = (
        sides[0].0.serve("validator", &sides[0].1)?,
        sides[1].0.serve("validator", &sides[1].1)?,
    );
    for (system, data) in &sides {
        let height = || Ok::<_, String>(system.json("status --data {}", &[data])?["height"].as_u64());
        let before = height()?;
        let newcomer = data.with_extension("newcomer");
        on.linux.run(&format!("{SET_UP} --data {{}}"), &[&newcomer])?;
        let party = paths::json_string(&on.linux.json("status --data {}", &[&newcomer])?, "party")?;
        system.run(&format!("network admit {party} --reason known --data {{}}"), &[data])?;
        wait_until("a block", || Ok(height()? > before))?;
    }
    Ok(())
}

fn find_roaming_folder(on: &Machines) -> Result {
    let [local, roaming] = [DATA, DATA_OF_0_1_0].map(|folder| on.windows.profile().join(folder));
    let before = on.windows.run("network id", &[])?;
    fs::rename(&local, &roaming).map_err(paths::io_error(&local))?;
    let found = on.windows.run("network id", &[]);
    fs::rename(&roaming, &local).map_err(paths::io_error(&roaming))?;
    ensure(found? == before, "another ledger was opened")
}

fn uninstall(on: &Machines) -> Result {
    let program = &on.windows.program;
    let data = on.windows.profile().join(DATA);
    on.windows
        .start(program.with_file_name("uninstall.exe"), &["/S"])?
        .require_exit(0)?;
    // The uninstaller leaves the work to a copy of itself.
    wait_until("the removal of the program", || {
        Ok(!program.with_file_name("").exists())
    })?;
    on.expect_products(&on.linux, &data, &["P-1"])
}
