//! Tests `sealroad print`.

use super::{sealroad_command, set_up};
use std::path::Path;
use std::process::Output;
use test_support::TempFolder;

fn unlocked(data: &str, arguments: &[&str]) -> Output {
    let mut command = sealroad_command(arguments);
    command
        .args(["--data", data])
        .env("SEALROAD_PASSPHRASE", "correct horse");
    command.output().unwrap()
}

/// Imports an order with the number `SO-7` and returns its subject.
fn import_order(folder: &TempFolder, data: &str) -> String {
    set_up(data);
    let file = folder.path_of("in.csv");
    let import = |text: &str, options: &[&str]| {
        std::fs::write(&file, text).unwrap();
        let output = unlocked(data, &[&["import", file.as_str(), "--as"][..], options].concat());
        assert!(output.status.success(), "{output:?}");
    };
    import("SKU,Name,Unit\n007,Lamp,pcs\n", &["products"]);
    import(
        "Order,Customer,SKU,Qty,Price,Incoterm,Delivery date\nSO-7,Weber,007,3,2.5,EXW,2090-06-30\n",
        &["orders", "--set", "currency=EUR"],
    );
    let views = super::open_database(Path::new(data).join("views.db"));
    let query = "SELECT subject FROM rows WHERE subject LIKE 'order:%'";
    views.query_row(query, [], |row| row.get(0)).unwrap()
}

#[test]
fn ending_chooses_the_format_and_a_refusal_writes_nothing() {
    let folder = TempFolder::new("print");
    let data = folder.path_of("data");
    let order = import_order(&folder, &data);
    let print = |document: &str, language: &str, name: &str| {
        let out = folder.path_of(name);
        let output = unlocked(
            &data,
            &[
                "print",
                document,
                "--subject",
                &order,
                "--language",
                language,
                "--out",
                &out,
            ],
        );
        (output, std::fs::read(out).ok())
    };
    for (language, name, start, part) in [
        ("en+zh", "a.pdf", "%PDF", "Pro forma invoice SO-7"),
        ("de", "b.PDF", "%PDF", "Proformarechnung SO-7"),
        ("zh", "c.xlsx", "PK", "xl/workbook.xml"),
    ] {
        let (output, file) = print("pro-forma", language, name);
        assert!(output.status.success(), "{output:?}");
        let file = String::from_utf8_lossy(&file.unwrap()).into_owned();
        assert!(file.starts_with(start) && file.contains(part), "{name}");
    }
    for (document, language, name, hint) in [
        ("pro-forma", "en", "d.docx", "pdf, xlsx"),
        ("pro-forma", "fr", "d.pdf", "en+zh"),
        ("set", "en", "d.pdf", "zip"),
    ] {
        let (output, file) = print(document, language, name);
        assert!(String::from_utf8_lossy(&output.stderr).contains(hint), "{output:?}");
        assert_eq!((output.status.code(), file), (Some(2), None));
    }
}

#[test]
fn transport_documents_are_chosen_by_number_train_or_customer() {
    let folder = TempFolder::new("print");
    let data = folder.path_of("data");
    let sheet = folder.path_of("in.csv");
    let rows = "Job No,Shipper,Consignee,Mode,Train No,POL,POD,Commodity,Pkgs\n\
        S-1,Longteng,Weber,Rail,X8153,Xi'an,Duisburg,Lamps,2\nS-2,Huaxin,Becker,Rail,X8153,Xi'an,Duisburg,Discs,3\n";
    std::fs::write(&sheet, rows).unwrap();
    set_up(&data);
    let output = unlocked(&data, &["import", &sheet, "--as", "shipments"]);
    assert!(output.status.success(), "{output:?}");
    for (arguments, name, part) in [
        ("cmr --subject S-2 --subject S-1", "a.pdf", "CMR consignment note S-2"),
        ("manifest --conveyance X8153", "b.pdf", "Cargo manifest X8153"),
        (
            "labels --subject S-1 --gs1-prefix 0614141",
            "c.pdf",
            "Shipping labels S-1",
        ),
        ("status-report --customer weber", "d.html", "Lamps"),
    ] {
        let out = folder.path_of(name);
        let arguments: Vec<&str> = ["print", "--out", &out]
            .into_iter()
            .chain(arguments.split(' '))
            .collect();
        let output = unlocked(&data, &arguments);
        assert!(output.status.success(), "{output:?}");
        let file = String::from_utf8_lossy(&std::fs::read(&out).unwrap()).into_owned();
        assert!(file.contains(part) && !file.contains("Becker"), "{name}");
        let names_blanks = String::from_utf8_lossy(&output.stderr).contains("(box 1)");
        assert_eq!(names_blanks, name == "a.pdf", "{output:?}");
    }
}

#[test]
fn a_script_is_told_that_a_reprint_is_outdated() {
    let folder = TempFolder::new("print");
    let [data, out, products] = ["data", "a.xlsx", "renamed.csv"].map(|name| folder.path_of(name));
    let order = import_order(&folder, &data);
    let warnings = |more: &[&str]| {
        let print = ["print", "pro-forma", "--subject", &order, "--out", &out];
        let output = unlocked(&data, &[&print[..], more].concat());
        assert!(output.status.success(), "{output:?}");
        String::from_utf8_lossy(&output.stderr).into_owned()
    };
    warnings(&[]);
    std::fs::write(&products, "SKU,Name,Unit\n007,Desk lamp,pcs\n").unwrap();
    let imported = unlocked(&data, &["import", &products, "--as", "products"]);
    assert!(imported.status.success(), "{imported:?}");
    let told = warnings(&[]);
    assert!(
        told.contains("Lamp → Desk lamp") && told.contains("--revision next"),
        "{told}"
    );
    assert!(!warnings(&["--revision", "next"]).contains("Desk lamp"));
}
