//! Renders a kit's recovery sheet as one self-contained A4 (ISO 216) HTML page without scripts.

use super::mandates::fingerprint;
use super::phrase;
use base::convert::{escape_html, in_language};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use ledger::{PublicKey, Subject};
use qrcode::{Color, EcLevel, QrCode};
use std::fmt::Write as _;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};
use zeroize::Zeroizing;

/// Width of a QR code's quiet zone, in modules (ISO/IEC 18004:2024, 5.3.8).
const QUIET_ZONE: usize = 4;

const STYLESHEET: &str = "@page{size:A4;margin:12mm 14mm}@media print{body{padding:0!important;font-size:9pt!important;line-height:1.25!important}}\
*{box-sizing:border-box}\
body{font:10.5pt/1.4 system-ui,'Noto Sans','Noto Sans CJK SC','Microsoft YaHei',sans-serif;color:#111;background:#fff;\
margin:0 auto;max-width:182mm;padding:4mm 0}h1{font-size:18pt;margin:0 0 1mm}h2{font-size:11.5pt;margin:3mm 0 1mm}\
p{margin:0 0 2mm}.secret{border:1.5pt solid #b00020;border-radius:2mm;padding:2mm 4mm;font-weight:600}\
dl{display:grid;grid-template-columns:46mm 1fr;gap:1mm 4mm;margin:4mm 0}dt{color:#555}dd{margin:0;overflow-wrap:anywhere}\
.mono{font-family:ui-monospace,'DejaVu Sans Mono',Consolas,monospace;font-size:9pt}\
.both{display:grid;grid-template-columns:1fr 58mm;gap:6mm;align-items:start}\
.words{display:grid;grid-template-columns:repeat(3,1fr);gap:1.5mm 3mm;margin:0;padding:0;list-style:none;counter-reset:n}\
.words li{counter-increment:n;border-bottom:.5pt solid #999;font:600 12pt/1.5 ui-monospace,'DejaVu Sans Mono',Consolas,monospace;\
white-space:nowrap}.words li::before{content:counter(n);display:inline-block;width:7mm;color:#555;font:9pt/1 sans-serif}\
svg{width:58mm;height:58mm;display:block}ol{margin:0;padding-left:5mm}ol li{margin-bottom:1mm}";

/// Renders the sheet for a kit with this seed and key.
pub(super) fn render(
    workspace: &Workspace,
    seed: &[u8; 32],
    key: &PublicKey,
    language: Language,
) -> Result<Zeroizing<String>> {
    let party = workspace.party();
    let network = workspace.node.network();
    let words = phrase::to_mnemonic(seed)?;
    let code = phrase::qr_text(&network, &party, &words);
    let name = names::row(workspace, &Subject::party(&party))?.name;
    let translated = |code: &str| escape_html(&translate(language, code, &[]));
    let lang = language_tag(language);
    let title = translated("kit.title");
    let facts = [
        ("kit.firm", escape_html(in_language(&name, language)), ""),
        ("kit.party", party.to_string(), "mono"),
        ("kit.network", escape_html(workspace.node.genesis().name()), ""),
        ("kit.network-id", network.to_string(), "mono"),
        ("kit.fingerprint", fingerprint(key), "mono"),
        ("kit.made", days::today(workspace).to_string(), ""),
    ];
    // Preallocated, so that reallocation leaves no copy of the secret in memory.
    let mut page = Zeroizing::new(String::with_capacity(64 * 1024));
    let mut lines = String::new();
    for (code, value, class) in facts {
        let _never_fails = write!(lines, "<dt>{}</dt><dd class=\"{class}\">{value}</dd>", translated(code));
    }
    page.push_str(&format!(
        "<!doctype html><html lang=\"{lang}\"><head><meta charset=\"utf-8\">\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\
         <meta name=\"robots\" content=\"noindex\"><title>{title}</title><style>{STYLESHEET}</style></head><body>\
         <h1>{title}</h1><p class=\"secret\">{}</p><dl>{lines}</dl><div class=\"both\"><div><h2>{}</h2><ol class=\"words\">",
        translated("kit.secret"),
        translated("kit.words"),
    ));
    for word in &words {
        page.push_str("<li>");
        page.push_str(word);
        page.push_str("</li>");
    }
    page.push_str("</ol></div><div>");
    page.push_str(&qr_svg(&code, &translated("kit.code"))?);
    page.push_str("</div></div>");
    for (head, steps) in [
        ("kit.now", SETUP_STEPS),
        ("kit.use", RECOVERY_STEPS),
        ("kit.keep", STORAGE_STEPS),
    ] {
        let steps = steps.iter().map(|step| format!("<li>{}</li>", translated(step)));
        let steps: String = steps.collect();
        page.push_str(&format!("<h2>{}</h2><ol>{steps}</ol>", translated(head)));
    }
    page.push_str("</body></html>\n");
    Ok(page)
}

const SETUP_STEPS: &[&str] = &["kit.now-print", "kit.now-try", "kit.now-delete"];
const RECOVERY_STEPS: &[&str] = &["kit.use-install", "kit.use-words", "kit.use-sign", "kit.use-new"];
const STORAGE_STEPS: &[&str] = &["kit.keep-place", "kit.keep-never", "kit.keep-changed"];

const fn language_tag(language: Language) -> &'static str {
    match language {
        Language::En => "en",
        Language::Zh => "zh-Hans",
        Language::De => "de",
    }
}

/// The QR code as one SVG path, with error correction M because the sheet gets creased.
fn qr_svg(text: &str, label: &str) -> Result<Zeroizing<String>> {
    let failed = |error| ErrorCode::ProgramFault.with("what", error);
    let code = QrCode::with_error_correction_level(text, EcLevel::M).map_err(failed)?;
    let width = code.width();
    let colors = code.to_colors();
    let mut path = Zeroizing::new(String::with_capacity(colors.len() * 16));
    for (at, _) in colors.iter().enumerate().filter(|(_, color)| **color == Color::Dark) {
        let x = at % width + QUIET_ZONE;
        let y = at / width + QUIET_ZONE;
        let _never_fails = write!(path, "M{x} {y}h1v1h-1z");
    }
    let size = width + 2 * QUIET_ZONE;
    Ok(Zeroizing::new(format!(
        "<svg viewBox=\"0 0 {size} {size}\" role=\"img\" aria-label=\"{label}\" shape-rendering=\"crispEdges\">\
         <rect width=\"{size}\" height=\"{size}\" fill=\"#fff\"/><path fill=\"#000\" d=\"{}\"/></svg>",
        *path
    )))
}
