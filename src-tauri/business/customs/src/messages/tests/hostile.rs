//! Tests the parsers with malicious and damaged files.

use super::*;
use proptest::prelude::*;

fn error_code(text: &str) -> &'static str {
    read(&[("stranger.xml", text.as_bytes())]).unwrap_err().rule
}

#[test]
fn rejects_dtds_and_custom_entities() {
    let order = |head: &str, number: &str| {
        format!(
            "{head}<CEB303Message><Order><OrderHead><orderNo>{number}</orderNo></OrderHead></Order></CEB303Message>"
        )
    };
    let bomb = "<!DOCTYPE x [<!ENTITY a \"lol\"><!ENTITY b \"&a;&a;&a;&a;\">]>";
    assert_eq!(error_code(&order(bomb, "&b;")), "format.outside");
    assert_eq!(
        error_code(&order("<!DOCTYPE x SYSTEM \"file:///etc/passwd\">", "1")),
        "format.outside"
    );
    assert_eq!(error_code(&order("", "&passwd;")), "format.outside");
    let reading = read(&[("", order("", "A&amp;&#x42;<![CDATA[<C>]]>").as_bytes())]).unwrap();
    assert_eq!(reading.consignments[0].orders[0].number.as_deref(), Some("A&B<C>"));
}

#[test]
fn limits_depth_size_and_element_count() {
    let deep = format!("<CEB303Message>{}", "<a>".repeat(100_000));
    let many = format!("<CEB303Message>{}</CEB303Message>", "<a/>".repeat(600_000));
    assert_eq!((error_code(&deep), error_code(&many)), ("format.large", "format.large"));
    assert_eq!(
        error_code(&format!("{{\"data_set\":{}", "[".repeat(100_000))),
        "format.broken"
    );
    assert_eq!(error_code(&" ".repeat(MAX_FILE_BYTES + 1)), "format.large");
    for (text, rule) in [
        ("", "format.unknown"),
        ("<html>", "format.unknown"),
        ("<CEB303Message>", "format.broken"),
        ("<CEB303Message></Order>", "format.broken"),
        ("<!-- CEB -->", "format.broken"),
    ] {
        assert_eq!(error_code(text), rule, "{text}");
    }
    assert_eq!(
        read(&[("gbk.xml", b"<CEB303Message>\xb6\xa9</CEB303Message>")])
            .unwrap_err()
            .rule,
        "format.encoding"
    );
}

#[test]
fn caps_documents_per_message() {
    let all = "<Order><OrderHead><orderNo>1</orderNo></OrderHead></Order>".repeat(50_000);
    let lists = all
        .replace("Order>", "Inventory>")
        .replace("OrderHead", "InventoryHead");
    let [orders, lists] =
        [("303", all), ("603", lists)].map(|(kind, all)| format!("<CEB{kind}Message>{all}</CEB{kind}Message>"));
    let reading = read(&[("orders", orders.as_bytes()), ("lists", lists.as_bytes())]).unwrap();
    let reported = reading.deviations.iter().filter(|it| it.rule == "format.many").count();
    assert_eq!((reading.consignments.len(), reported), (100, 2));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    /// Reading and checking finish without panicking for any damage to a file.
    #[test]
    fn damaged_files_do_not_panic(file in 0_usize..4, cuts in prop::collection::vec((any::<prop::sample::Index>(), 0_usize..30, "\\PC{0,6}"), 1..6)) {
        let mut texts: Vec<String> = write_all(&retail_consignment(), &sample_particulars()).into_iter().map(|document| document.text).collect();
        let declaration = eu::write(&serde_json::from_value(ioss_parcel()).unwrap()).unwrap();
        texts.push(serde_json::to_string(&declaration).unwrap());
        let mut bytes = texts.swap_remove(file).into_bytes();
        for (at, length, new) in cuts {
            let from = at.index(bytes.len());
            let to = (from + length).min(bytes.len());
            bytes.splice(from..to, new.into_bytes());
        }
        if let Ok(reading) = read(&[("damaged", &bytes)]) {
            reading.consignments.iter().for_each(|documents| drop(check(documents)));
            prop_assert!(reading.deviations.iter().all(|it| ERROR_CODES.contains(&it.rule)));
        }
    }
}
