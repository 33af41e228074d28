//! Formats the text output of `sealroad keys`.

use crate::CliContext;
use crate::alliance::governance::{list_field, text_field};
use crate::output::outln;
use qrcode::QrCode;
use qrcode::render::unicode;
use serde_json::Value;

/// Prints all keys of the firm.
pub(crate) fn print_keys(context: &CliContext, page: &Value) {
    match page.get("root").filter(|root| !root.is_null()) {
        Some(root) => context.print_fields("terminal.keys-root", root, &["fingerprint", "since", "key"]),
        None => context.print("keys.party-unseen", &[]),
    }
    print_kits(context, page);
    for key in list_field(page, "keys") {
        let status = match text_field(key, "standing").as_str() {
            "in-force" => "terminal.keys-in-force",
            "expiring" => "terminal.keys-expiring",
            "expired" => "terminal.keys-expired",
            _ => "terminal.keys-revoked",
        };
        let until = text_field(key, "until");
        let revoked = text_field(key, "revoked");
        let status = context.translate(status, &[("until", &until), ("revoked", &revoked)]);
        let kinds: Vec<&str> = list_field(key, "kinds").filter_map(Value::as_str).collect();
        outln!(
            "  {}  {}  {status}  {}",
            text_field(key, "label"),
            kinds.join(","),
            text_field(key, "key")
        );
        let since = text_field(key, "suspected_since");
        if !since.is_empty() {
            context.print("terminal.keys-suspected", &[("since", &since)]);
        }
        // It may have been issued with a stolen root key.
        if key["doubtful"] == true {
            context.print_fields("terminal.keys-doubtful", key, &["key"]);
        }
    }
    for pending in list_field(page, "pending") {
        context.print_fields("terminal.keys-pending", pending, &["kind", "record"]);
    }
    print_own_key(context, page);
}

fn print_kits(context: &CliContext, page: &Value) {
    for (place, untried, tried) in [
        ("kit", "terminal.kit-untried", "terminal.kit-stands"),
        ("new_kit", "terminal.kit-new-untried", "terminal.kit-new"),
    ] {
        let Some(kit) = page.get(place).filter(|kit| !kit.is_null()) else {
            if place == "kit" {
                context.print("terminal.kit-none", &[]);
            }
            continue;
        };
        let code = if text_field(kit, "tried").is_empty() {
            untried
        } else {
            tried
        };
        context.print_fields(code, kit, &["fingerprint", "named", "tried"]);
        if kit["doubtful"] == true {
            context.print("terminal.kit-doubtful", &[]);
        }
        let file = text_field(kit, "file");
        if !file.is_empty() {
            context.print("terminal.kit-file", &[("path", &file)]);
        }
    }
}

fn print_own_key(context: &CliContext, page: &Value) {
    let Some(own_key) = page.get("ours").filter(|own_key| !own_key.is_null()) else {
        return;
    };
    let code = match text_field(own_key, "standing").as_str() {
        "root" => "terminal.keys-ours-root",
        "granted" => "terminal.keys-ours-granted",
        "ended" => "terminal.keys-ours-ended",
        _ => "terminal.keys-ours-waiting",
    };
    context.print_fields(code, own_key, &["fingerprint", "key"]);
}

/// Prints this installation's key as text and as a QR code, for the person who grants its mandate.
pub(crate) fn print_own_key_with_qr(context: &CliContext, page: &Value) {
    let key = text_field(&page["ours"], "key");
    if let Ok(code) = QrCode::new(&key) {
        outln!("{}", code.render::<unicode::Dense1x2>().build());
    }
    print_own_key(context, page);
}

/// Prints the file and fingerprint of a new kit.
pub(crate) fn print_kit_created(context: &CliContext, created: &Value) {
    let path = text_field(&created["file"], "path");
    let values = [("path", &*path), ("fingerprint", &text_field(created, "fingerprint"))];
    context.print("terminal.kit-made", &values);
}

/// Prints that the recovery phrase is correct.
pub(crate) fn print_kit_verified(context: &CliContext, tried: &Value) {
    let named = tried["named"] == true;
    let code = if named {
        "terminal.kit-good"
    } else {
        "terminal.kit-good-new"
    };
    context.print_fields(code, tried, &["fingerprint"]);
}
