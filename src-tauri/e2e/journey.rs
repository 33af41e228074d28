//! End-to-end test of the sample shipment's arrival, handover and delivery, by three parties in one window. Its
//! exported evidence is accepted, and refused with one bit flipped.

use std::{error::Error, fs, path::Path};

use serde_json::Value;

use crate::{
    TestResult,
    desktop::{Desktop, Language},
    scanner::scan_packages,
};
use test_support::TempFolder;

/// Indices of the parties in the sample's identity switcher.
pub const EXPORTER: usize = 0;
pub const CARRIER: usize = 2;
pub const BUYER: usize = 3;
pub const OFFICER: usize = 5;

pub const SHIPMENT_ROW: &str = "[data-testid^='row-shipment:'][data-testid$=':JL-0117']";

#[tokio::test]
async fn sample_delivery_in_english() -> TestResult {
    run_journey(Language::En).await
}

#[tokio::test]
async fn sample_delivery_in_chinese() -> TestResult {
    run_journey(Language::Zh).await
}

async fn run_journey(language: Language) -> TestResult {
    let folder = TempFolder::new(language.tag());
    let desktop = Desktop::start(folder.path()).await?;
    desktop.set_language(language).await?;
    load_small_sample(&desktop).await?;
    act_as(&desktop, CARRIER).await?;
    if language == Language::En {
        scan_packages(&desktop).await?;
    }
    let buyer = if language == Language::Zh {
        "莱茵"
    } else {
        "Rheinbett"
    };
    deliver(&desktop, buyer).await?;
    let evidence = export_evidence(&desktop).await?;
    assert_evidence_accepted(&desktop, folder.path(), &evidence, language).await?;
    desktop.screenshot(&format!("journey-{}", language.tag())).await?;
    assert_tampered_evidence_refused(&desktop, folder.path(), evidence, language).await?;
    desktop
        .screenshot(&format!("journey-refused-{}", language.tag()))
        .await?;
    desktop.close().await
}

/// The first screen offers only the full sample, which takes longer to load.
async fn load_small_sample(desktop: &Desktop) -> TestResult {
    let load = "__TAURI_INTERNALS__.invoke('call', { request: { call: 'load-sample' } });";
    desktop.page().execute(load, Vec::new()).await?;
    desktop.wait_for("sample-banner").await?;
    Ok(())
}

/// Acts as one of the sample's parties.
pub async fn act_as(desktop: &Desktop, party_index: usize) -> TestResult {
    desktop.click("shoes").await?;
    desktop.click(&format!("shoes-{party_index}")).await?;
    desktop
        .find(&format!("[data-testid=shoes][data-at=\"{party_index}\"]"))
        .await?;
    Ok(())
}

/// The carrier reports the arrival and hands the goods over; the buyer accepts them.
async fn deliver(desktop: &Desktop, buyer: &str) -> TestResult {
    desktop.open_page("shipments").await?;
    desktop.click_on(SHIPMENT_ROW).await?;
    desktop.click_action("action-logistics.arrived").await?;
    desktop.choose("field-place", "DEDUI", "(DEDUI)").await?;
    sign(desktop, "logistics.arrived", 3).await?;
    desktop.click_action("action-logistics.handover-offered").await?;
    desktop.choose("field-to", buyer, buyer).await?;
    sign(desktop, "logistics.handover-offered", 3).await?;
    act_as(desktop, BUYER).await?;
    desktop.open_page("home").await?;
    desktop.click_on("[data-testid=home-offer-to-accept] a").await?;
    desktop.click_action("action-logistics.handover-accepted").await?;
    sign(desktop, "logistics.handover-accepted", 3).await?;
    desktop.click_action("action-logistics.delivered").await?;
    sign(desktop, "logistics.delivered", 1).await
}

/// Reviews the form and signs with one keystroke. The shipment's page must then show `entries` records of this kind.
async fn sign(desktop: &Desktop, kind: &str, entries: usize) -> TestResult {
    desktop.wait_for(&format!("form-{kind}")).await?;
    desktop.click("review").await?;
    desktop.wait_for("review-record").await?;
    assert!(
        !desktop.text("fingerprint").await?.trim().is_empty(),
        "no fingerprint to compare"
    );
    desktop.press('s').await?;
    desktop.wait_for_count("[data-testid=review-screen]", 0).await?;
    desktop.wait_for("signing-signed").await?;
    desktop
        .wait_for_count(&format!("[data-testid='entry-{kind}']"), entries)
        .await
}

/// Saves the evidence of what is open, and gives the saved bytes back.
pub async fn export_evidence(desktop: &Desktop) -> Result<Vec<u8>, Box<dyn Error>> {
    desktop.click_action("export-evidence").await?;
    desktop.click("export-confirm").await?;
    desktop.wait_for("reveal-saved").await?;
    desktop.read_download(".evidence.json").await
}

async fn assert_evidence_accepted(desktop: &Desktop, folder: &Path, evidence: &[u8], language: Language) -> TestResult {
    let verdict_text = verify_file(desktop, folder, "evidence.json", evidence, "accepted").await?;
    let accepted = translation("goods/passport-page", language, "verdict.intact")?;
    assert!(
        verdict_text.starts_with(&accepted),
        "{verdict_text:?} does not begin with {accepted:?}"
    );
    let passed = count_checks(desktop, "passed").await?;
    assert!(passed >= 8, "only {passed} checks hold");
    assert_eq!(count_checks(desktop, "failed").await?, 0, "a check does not hold");
    Ok(())
}

/// One flipped bit turns three packages into two.
async fn assert_tampered_evidence_refused(
    desktop: &Desktop,
    folder: &Path,
    mut evidence: Vec<u8>,
    language: Language,
) -> TestResult {
    let three = br#""packages":3"#;
    let at = evidence.windows(three.len()).position(|found| found == three);
    let digit = at.ok_or("the evidence names no packages")? + three.len() - 1;
    evidence[digit] ^= 1;
    let verdict_text = verify_file(desktop, folder, "flipped.json", &evidence, "refused").await?;
    let accepted = translation("goods/passport-page", language, "verdict.intact")?;
    assert!(!verdict_text.contains(&accepted), "{verdict_text:?}");
    assert_eq!(
        count_checks(desktop, "failed").await?,
        1,
        "one check says what is wrong"
    );
    assert_eq!(count_checks(desktop, "passed").await?, 0, "an altered file gets ticks");
    Ok(())
}

/// The passport is in a shadow root, which selectors do not reach.
const PASSPORT: &str = "document.querySelector('[data-testid=verify-verdict]').shadowRoot";

async fn count_checks(desktop: &Desktop, state: &str) -> Result<u64, Box<dyn Error>> {
    let script = format!("arguments[0]({PASSPORT}.querySelectorAll('[data-state={state}]').length)");
    Ok(desktop.evaluate(&script).await?.as_u64().ok_or("no count")?)
}

/// Drops a file on the Verify page and returns the verdict text.
pub async fn verify_file(
    desktop: &Desktop,
    folder: &Path,
    name: &str,
    content: &[u8],
    verdict: &str,
) -> Result<String, Box<dyn Error>> {
    let file = folder.join(name);
    fs::write(&file, content)?;
    desktop.open_page("verify").await?;
    desktop.drop_file("verify-drop", &file).await?;
    let selector = format!("[data-testid=verify-verdict][data-verdict={verdict}]");
    desktop.find(&selector).await?;
    let script = format!("arguments[0]({PASSPORT}.querySelector('#verdict').textContent)");
    let title = desktop.evaluate(&script).await?;
    Ok(title.as_str().unwrap_or_default().to_owned())
}

/// Looks up a UI translation, so that assertions match the page in that language.
fn translation(area: &str, language: Language, key: &str) -> Result<String, Box<dyn Error>> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("locales/{}/{area}.json", language.tag()));
    let messages: Value = serde_json::from_slice(&fs::read(&file)?)?;
    let found = messages.get(key).and_then(Value::as_str);
    Ok(found
        .ok_or_else(|| format!("{} has no {key}", file.display()))?
        .to_owned())
}
