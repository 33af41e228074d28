//! A file from a firm that resembles an entry of a sanctions list.

use super::*;
use base::convert::encode_base64;

#[test]
fn the_file_of_a_listed_sender_waits_until_the_hit_is_cleared() {
    let mill = firm("Lanxiu Orchid", "CN");
    let importer = firm("Weber", "DE");
    let to = partner(&mill, "C-1", "Weber", "DE");
    make(&mill, "L-1", &product(&mill, "P", "Lamp"), 10);
    let file = send(&mill, &ship(&mill, "S-1", &to, &[("L-1", 10)]), &to);
    let list = encode_base64(b"Name\nLanxiu Orchid\n");
    importer.call(json!({ "call": "sanctions-import", "file": "own.csv", "content": list }));

    let preview = importer.call(json!({ "call": "partner-file-preview", "file": file }));
    assert!(outcomes(&preview).contains("sanctions.open-hit"), "{preview}");
    let refusal = import(&importer, &file, &json!({ "code": preview["code"] })).unwrap_err();
    assert_eq!(refusal["code"], "sanctions.open-hit");

    let screening = importer.call(json!({ "call": "sanctions-screen", "names": [refusal["values"]["screened"]] }));
    importer.call(json!({ "call": "sanctions-clear", "hit": screening["hits"][0]["id"], "note": "A namesake" }));
    assert!(outcomes(&take(&importer, &file)).contains("shipment new"));
}
