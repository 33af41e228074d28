//! Tests that `verify` accepts the passports of this program and of every release, and none that was edited.

use super::passport::{make_lots, solo_firm};
use crate::testing::TestFolder;
use crate::testing::network::Machine;
use base::convert::{decode_base64, encode_base64};
use serde_json::{Value, json};
use std::io::read_to_string;

const SITE: &str = "https://lamps.example";

fn verify(firm: &Machine, html: &str) -> Value {
    firm.call(json!({ "call": "verify", "file": encode_base64(html.as_bytes()) }))
}

/// Edits that leave the evidence as it is, and that can be made to the page of any release.
fn edits(html: &str) -> Vec<(&'static str, String)> {
    let edit = |from: &str, to: &str| html.replacen(from, to, 1);
    let script = |html: String| html.replacen(r#"<script type="module">"#, r#"<script type="module"> "#, 1);
    let place = |name: &str| match html.find(r#""places":{}"#) {
        Some(_) => edit(
            r#""places":{}"#,
            r#""places":{"CNNBO":{"name":{"en":"Munich"},"point":null}}"#,
        ),
        None => edit(r#""en":"Ningbo""#, &format!(r#""en":"{name}""#)),
    };
    vec![
        ("address", edit(r#""url":"https://lamps."#, r#""url":"https://larnps."#)),
        (
            "path",
            edit(r#""url":"https://lamps.example/"#, r#""url":"https://lamps.example/x/"#),
        ),
        (
            "base",
            edit(r#""base_url":"https://lamps."#, r#""base_url":"https://larnps."#),
        ),
        ("place", place("Munich")),
        ("script", script(html.to_owned())),
        ("place and script", script(place("Munich"))),
        ("text", edit("<body>", "<body><h1>Made in Munich</h1>")),
        ("policy", edit("connect-src 'self'", "connect-src *")),
        ("member", edit(r#""picture":"#, r#""note":"Safe","picture":"#)),
        ("space", edit(r#""picture":"#, r#" "picture":"#)),
        ("picture", edit(r#""picture":"""#, r#""picture":"AAAA""#)),
        ("notice", edit(r#","base_url":"#, r#","notices":["{}"],"base_url":"#)),
        ("end", format!("{html}<p>Call us</p>")),
        ("cut", html[..html.rfind("</script>").unwrap()].to_owned()),
    ]
}

#[track_caller]
fn assert_refused(firm: &Machine, what: &str, html: &str) {
    let verdict = verify(firm, html);
    let report = &verdict["report"];
    assert_eq!(
        json!([
            verdict["page"],
            report["verdict"],
            report["first_failed"],
            verdict["label"],
            verdict["about"]
        ]),
        json!(["edited", "refused", "page", null, null]),
        "{what}"
    );
}

fn published_page(firm: &Machine) -> String {
    let site = TestFolder::new();
    firm.call(json!({ "call": "passport-publish", "subject": "L", "base_url": SITE, "out": site.0 }));
    let file = firm.call(json!({ "call": "passport-file", "subject": "L" }));
    let html = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "").unwrap()).unwrap();
    assert!(html.contains(&format!(r#""url":"{SITE}/"#)));
    html
}

#[test]
fn no_edit_of_todays_page_is_genuine() {
    let firm = solo_firm();
    make_lots(&firm, &["L"]);
    let html = published_page(&firm);
    for sound in [html.clone(), html.replace('\n', "\r\n")] {
        let verdict = verify(&firm, &sound);
        assert_eq!([&verdict["page"], &verdict["label"]["state"]], ["same", "genuine"]);
    }
    let moved = html.replace(SITE, "https://larnps.example");
    let signature = moved.find(r#"<script type="application/json" id="passport-signature">"#);
    let unsigned = signature.map_or(moved.clone(), |start| {
        let (before, rest) = moved.split_at(start);
        format!("{before}{}", rest.split_once("</script>").unwrap().1)
    });
    let more = [
        ("both addresses", moved),
        ("both addresses and the signature", unsigned),
        (
            "flag",
            html.replace(r#""has_list_files":false"#, r#""has_list_files":true"#),
        ),
    ];
    for (what, edited) in edits(&html).into_iter().chain(more) {
        assert_refused(&firm, what, &edited);
    }
}

#[test]
fn an_edited_page_does_not_hide_the_recall_in_its_evidence() {
    let firm = solo_firm();
    let lots = make_lots(&firm, &["L"]);
    let text = json!({ "en": "Overheats" });
    let recall = json!({ "about": lots, "hazard": "serious", "reason": text, "instruction": text });
    firm.sign("supply-chain.recalled.1", recall, json!({}));
    let edited = published_page(&firm).replace("<body>", "<body>All is well");
    assert_refused(&firm, "text", &edited);
    assert_eq!(verify(&firm, &edited)["recalls"][0]["reason"], text);
}

#[test]
fn the_page_of_each_release_verifies_until_it_is_edited() {
    let firm = solo_firm();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/fixtures/released");
    let mut pages = 0;
    for entry in std::fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let name = entry.file_name().into_string().unwrap();
        // A release's archive is named by its commit alone. The first had no passports.
        if !name.ends_with(".zip") || name.contains('-') || name == "302a253.zip" {
            continue;
        }
        let mut archive = zip::ZipArchive::new(std::fs::File::open(entry.path()).unwrap()).unwrap();
        let html = read_to_string(archive.by_name("passport.html").unwrap()).unwrap();
        for sound in [html.clone(), html.replace('\n', "\r\n")] {
            let verdict = verify(&firm, &sound);
            assert_eq!(verdict["page"], "other-program", "{name}: is ui/dist up to date?");
            assert_eq!(verdict["report"]["verdict"], "consistent", "{name}");
            assert!(verdict["unsigned_url"].as_str().unwrap().starts_with(SITE), "{name}");
        }
        for (what, edited) in edits(&html) {
            assert_refused(&firm, &format!("{name}: {what}"), &edited);
        }
        pages += 1;
    }
    assert!(pages >= 5);
}
