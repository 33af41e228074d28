//! Tests `sealroad serials` and `sealroad labels`.

use super::{sealroad_command, set_up, stdout_json};
use test_support::TempFolder;

#[test]
fn imported_lot_gets_serials_and_labels() {
    let folder = TempFolder::new("labels");
    let run = |line: &str| {
        let mut command = sealroad_command(&Vec::from_iter(line.split(' ')));
        command.args(["--data", "data"]).current_dir(&folder.0);
        command.output().unwrap()
    };
    set_up(&folder.path_of("data"));
    let lots = "Lot,SKU,Quantity,Date,Place,Origin\n2026/11-A,007,50,2026-01-05,Ningbo,CN\n";
    std::fs::write(folder.path_of("products.csv"), "SKU,Name,Unit\n007,Lamp,pcs\n").unwrap();
    std::fs::write(folder.path_of("lots.csv"), lots).unwrap();
    for (line, exit, printed) in [
        ("import products.csv --as products", 0, ""),
        ("import lots.csv --as lots", 0, ""),
        ("serials add 2026/11-A --count 30", 0, "\t30\tSN000001\tSN000030"),
        ("serials add 2026/11-A --count 20 --random", 0, "\t20\t"),
        ("serials add 2026/11-A --count 1", 2, ""),
        ("serials check 2026/11-A SN000030", 0, "SN000030"),
        ("serials check 2026/11-A SN000031", 1, "SN000031"),
        (
            "labels 2026/11-A --base-url https://lamps.example --out a.pdf",
            0,
            "a.pdf",
        ),
        ("labels 2026/11-A --out b.zpl --count 2", 0, "--from SN000003"),
        ("labels 2026/11-A --out c.png", 2, ""),
    ] {
        let output = run(line);
        assert_eq!(output.status.code(), Some(exit), "{line}: {output:?}");
        assert!(
            String::from_utf8_lossy(&output.stdout).contains(printed),
            "{line}: {output:?}"
        );
    }
    assert_eq!(stdout_json(&run("serials list 2026/11-A --json"))["serials"], 50);
    assert!(std::fs::read(folder.path_of("a.pdf")).unwrap().starts_with(b"%PDF"));
    assert!(std::fs::read(folder.path_of("b.zpl")).unwrap().starts_with(b"^XA"));
}
