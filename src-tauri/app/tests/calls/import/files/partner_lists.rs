//! Tests lists of partners as accounting programs export them.

use super::clerk::own_questions;
use super::documents::{assert_repeat_changes_nothing, look, problems, run};
use super::packing_lists::case;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};
use systems::shared::goods::PartyRef;

/// Checks that the profile, terms or letterhead of the partner that comes first in `expected` have its other texts.
fn assert_stored(app: &App, expected: &str) {
    let quoted: Vec<String> = expected.split('|').map(|text| format!("\"{text}\"")).collect();
    let all = call_ok(app, json!({ "call": "parties" }));
    let is_named = |firm: &&Value| firm["profile"]["name"].to_string().contains(&quoted[0]);
    let firm = all.as_array().unwrap().iter().find(is_named).expect(expected);
    let workspace = app.workspace().unwrap();
    let who = PartyRef::Partner(firm["subject"].as_str().unwrap().parse().unwrap());
    let printed = trade::orders::letterhead::letterhead(&workspace, &who, None).unwrap();
    let terms = trade::orders::query::customer_terms(&workspace, &who)
        .unwrap()
        .unwrap_or_default();
    let number = workspace::query::names::row(&workspace, &workspace::query::names::subject_of(&who))
        .unwrap()
        .number;
    let stored = json!([firm["profile"], number, printed, terms.ship_to]).to_string();
    assert!(quoted.iter().all(|text| stored.contains(text)), "{expected}: {stored}");
}

fn import_without_question(app: &App, file: &str) -> Value {
    let report = run(app, "partners", file, json!({}));
    assert_eq!(
        (&report["refused"], own_questions(&report)),
        (&json!([]), Vec::new()),
        "{file}"
    );
    report
}

fn text_of(name: &str) -> String {
    String::from_utf8(case(&format!("c-{name}.csv"))).unwrap()
}

#[test]
fn tax_numbers_of_all_countries_are_kept_unless_mistyped() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = text_of("vat-forms");
    assert_eq!(
        problems(&import_without_question(&app, &file)["doubtful"]),
        [
            "11 vat import.identifier-invalid DE12345678",
            "12 vat import.identifier-invalid DE123456789"
        ]
    );
    for expected in [
        "Thalassa Lefka AE|GR",
        "Fenwold Beds Ltd|GB 123 4567 82",
        "Aarebett AG|CHE-123.456.788 MWST",
        "Fjorddyne AS|NO 123 456 785 MVA",
        "Ege Yorgan AS|1234567890",
        "Puchomir Sp. z o.o.|PL1234563218",
        "Lenzuola Brenta Srl|IT12345678903",
    ] {
        assert_stored(&app, expected);
    }
    assert_repeat_changes_nothing(&app, "partners", &file, &json!({}));
}

#[test]
fn addresses_roles_and_names_are_put_together_from_their_columns() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (name, expected) in [
        (
            "address-parts",
            "address-parts GmbH|Deichweg 14a, Halle 3, 01067 Dresden, Sachsen",
        ),
        ("role-flags", "Veenlaken B.V.|buyer|CU-002"),
        (
            "billing-columns",
            "billing-columns GmbH|Deichweg 4, Halle 3, 01067 Dresden|DE|Ilka Brandhorst|+49 351 0000",
        ),
        ("country-from-address", "Lagan Linen Ltd|GB"),
        ("supplier-id", "Garnwerk Auetal GmbH|manufacturer|17"),
    ] {
        import_without_question(&app, &text_of(name).replace("Elbkissen", name));
        assert_stored(&app, expected);
    }
    for (file, expected) in [
        (
            "Kundennummer;Firma;Straße;Nr.;Ort;Land\n17;Lux AG;Ring;3;Ulm;D",
            "Lux AG|Ring 3, Ulm|buyer|DE",
        ),
        (
            "名称,是否供应商,省,市,区,详细地址,姓,名\n雪绒,是,浙江省,宁波市,鄞州区,中山路1号,王,芳",
            "雪绒|manufacturer|浙江省宁波市鄞州区中山路1号|CN|王芳",
        ),
        (
            "Konto;Name (Adressattyp Unternehmen);EU-Land;EU-UStID;Ort\n70001;Zwirn KG;DE;136695976;Hof",
            "Zwirn KG|manufacturer|DE136695976|70001",
        ),
        (
            "*ContactName,EmailAddress,POAddressLine1,POCity,PORegion,POPostalCode,POCountry,SAAddressLine1,SACity\nQuilt Inc,,1 Elm St,Reno,NV,89501,USA,Dock 2,Sparks",
            "Quilt Inc|1 Elm St, Reno, NV 89501|Dock 2, Sparks",
        ),
        (
            "Display Name,Company Name,Billing Address,Billing Street2,Billing City,Billing Country,Billing Code,Shipping City,Shipping Country\nKade,Kade BV,Kade 7,Hal 2,Delft,NLD,2611,Gent,Belgium",
            "Kade BV|NL|Kade 7, Hal 2, 2611 Delft|Gent, Belgium",
        ),
        (
            "name,customer_rank,supplier_rank,street,city,state_id,country_id\nFaden AG,0,12,Au 1,Plauen,Sachsen (DE),Germany",
            "Faden AG|manufacturer|Au 1, Plauen, Sachsen",
        ),
        (
            "Kundennummer;Lieferantennummer;Firmenname;Straße 1;PLZ 1;Ort 1;Straße 2;PLZ 2;Ort 2\n;70002;Knopf KG;Au 2;95028;Hof;Tor 9;24103;Kiel",
            "Knopf KG|70002|manufacturer|Au 2, 95028 Hof",
        ),
        ("Firma;Name;Vorname;Ort\n;Roth;Jan;Kiel", "Jan Roth|Kiel"),
    ] {
        import_without_question(&app, file);
        assert_stored(&app, expected);
    }
    assert_stored(&app, "Garnwerk Auetal GmbH|17");
    let file = "Company,Country,Role\nNord,Tyskland,Mill\nSued,Tyskland,Mill\n";
    let report = &look(&app, "partners", file, json!({}))["report"];
    assert_eq!(
        (&report["accepted"], report["questions"].as_array().unwrap().len()),
        (&json!(0), 2)
    );
    run(
        &app,
        "partners",
        file,
        json!({ "answers": { "country:Tyskland": "Germany", "role:Mill": "manufacturer" } }),
    );
    assert_stored(&app, "Sued|DE|manufacturer");
}
