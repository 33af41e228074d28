//! The fuzz target for status texts.

use app::fuzzing;

/// No text is understood once a word is added that no language has.
pub fn fuzz_status(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (status, place) = text.split_once('\n').unwrap_or((&text, ""));
    let _is_understood = fuzzing::understands_status(status, place);
    assert!(!fuzzing::understands_status(&format!("qxzqxz, {status}"), ""));
}

/// Texts, each with the place of its row.
pub fn seeds() -> Vec<Vec<u8>> {
    let texts = [
        "VD - 'EVER ACE 012W' departed Ningbo, ETA Hamburg Sun 20 Dec 08:00 CET\nNingbo",
        "已到达乌西站，等待换装\n乌西",
        "Delivered to local carrier, 退件签收",
        "Leercontainerrückgabe 3 von 5",
    ];
    texts.map(|text| text.as_bytes().to_vec()).into()
}
