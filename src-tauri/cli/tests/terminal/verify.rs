//! Tests `sealroad verify` on evidence inside a passport or a PDF.

use super::{sealroad_command, set_up, stdout_json};
use test_support::TempFolder;

const PACKING_LIST: &[u8] = include_bytes!("../../../../ui/src/verify/tests/files/packing-list.pdf");

#[test]
fn verify_reads_passports_and_pdfs() {
    let folder = TempFolder::new("verify");
    let run = |line: &str| {
        let mut command = sealroad_command(&Vec::from_iter(line.split(' ')));
        command.args(["--data", "data"]).current_dir(&folder.0);
        command.output().unwrap()
    };
    let write = |name: &str, bytes: &[u8]| std::fs::write(folder.path_of(name), bytes).unwrap();
    set_up(&folder.path_of("data"));
    write("products.csv", b"SKU,Name,Unit\n007,Lamp,pcs\n");
    write(
        "lots.csv",
        b"Lot,SKU,Quantity,Date,Place,Origin\nA1,007,50,2026-01-05,Ningbo,CN\n",
    );
    for line in [
        "import products.csv --as products",
        "import lots.csv --as lots",
        "serials add A1 --count 30",
        "passport file A1 --serial SN000007 --out unit.html",
        "labels A1 --base-url https://lamps.example --count 1 --out labels.pdf",
        "export --anchor --out anchor.json",
    ] {
        let output = run(line);
        assert!(output.status.success(), "{line}: {output:?}");
    }
    let page = std::fs::read_to_string(folder.path_of("unit.html")).unwrap();
    write("other.html", page.replace("SN000007", "SN000031").as_bytes());
    write("altered.html", page.replace("Lamp", "Lump").as_bytes());
    write("edited.html", page.replace("<body>", "<body>Safe").as_bytes());
    write("list.pdf", PACKING_LIST);
    for (arguments, exit, printed) in [
        ("unit.html --anchor anchor.json", 0, "Serial number SN000007: Genuine"),
        ("unit.html", 3, "anybody could have made it"),
        ("other.html --anchor anchor.json", 1, "was changed"),
        ("altered.html --anchor anchor.json", 1, "Refused"),
        ("list.pdf", 3, "RECALLED"),
        ("list.pdf", 3, "The printed pages were not checked"),
        ("list.pdf --anchor anchor.json", 1, "Refused"),
        ("labels.pdf", 2, "This PDF carries no evidence"),
    ] {
        let output = run(&format!("verify {arguments}"));
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(exit), "{arguments}: {text}");
        assert!(text.contains(printed), "{arguments}: {text}");
    }
    for arguments in ["edited.html", "edited.html --anchor anchor.json"] {
        let output = run(&format!("verify {arguments}"));
        let text = String::from_utf8(output.stdout).unwrap();
        assert_eq!(output.status.code(), Some(1), "{text}");
        assert!(text.starts_with("Refused: this passport was changed"), "{text}");
        assert!(
            ["✓", "No recall", "Genuine"].iter().all(|word| !text.contains(word)),
            "{text}"
        );
        let report = stdout_json(&run(&format!("verify {arguments} --json")));
        assert_eq!([&report["verdict"], &report["page"]], ["refused", "edited"]);
        assert!(report["label"].is_null());
    }
    let report = stdout_json(&run("verify unit.html --json"));
    assert_eq!(report["embedded_in"], "passport");
    assert_eq!(report["label"]["state"], "genuine");
    assert!(stdout_json(&run("verify altered.html --json"))["label"].is_null());
}
