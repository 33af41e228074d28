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

/// A step of the sample's guided tour.
struct TourStep {
    party_index: usize,
    /// Its key in the home page's translations.
    code: &'static str,
    kind: &'static str,
    /// How many records of this kind the shipment's page then shows.
    entries: usize,
}

const TOUR_STEPS: [TourStep; 4] = [
    TourStep {
        party_index: CARRIER,
        code: "arrive",
        kind: "logistics.arrived",
        entries: 3,
    },
    TourStep {
        party_index: CARRIER,
        code: "offer",
        kind: "logistics.handover-offered",
        entries: 3,
    },
    TourStep {
        party_index: BUYER,
        code: "accept",
        kind: "logistics.handover-accepted",
        entries: 3,
    },
    TourStep {
        party_index: BUYER,
        code: "deliver",
        kind: "logistics.delivered",
        entries: 1,
    },
];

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
    load_sample(&desktop, language).await?;
    if language == Language::En {
        scan_packages(&desktop).await?;
    }
    for step in &TOUR_STEPS {
        perform_step(&desktop, step, language).await?;
    }
    let evidence = export_evidence(&desktop).await?;
    desktop.click("nav-home").await?;
    desktop.wait_for("home-now").await?;
    // The goods are delivered, and the trade goes on.
    let next = translation("app/home", language, "home.entries.thread.count")?;
    desktop.wait_for_text("thread", &next).await?;
    assert_evidence_accepted(&desktop, folder.path(), &evidence, language).await?;
    desktop.screenshot(&format!("journey-{}", language.tag())).await?;
    assert_tampered_evidence_refused(&desktop, folder.path(), evidence, language).await?;
    desktop
        .screenshot(&format!("journey-refused-{}", language.tag()))
        .await?;
    desktop.close().await
}

/// Loads the sample from the first-run screen in the given language and waits for the home page.
pub async fn load_sample(desktop: &Desktop, language: Language) -> TestResult {
    desktop.wait_for("first-run-sample").await?;
    desktop.set_language(language).await?;
    desktop.click("first-run-sample").await?;
    desktop.wait_for("app").await?;
    desktop.wait_for("sample-banner").await?;
    desktop.wait_for("thread").await?;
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

/// Opens a tour step from the home page, reviews the prefilled form and signs with one keystroke.
async fn perform_step(desktop: &Desktop, step: &TourStep, language: Language) -> TestResult {
    act_as(desktop, step.party_index).await?;
    desktop.click("nav-home").await?;
    let prompt = translation("app/home", language, &format!("home.entries.thread.{}", step.code))?;
    desktop.wait_for_text("thread", &prompt).await?;
    desktop.click("thread-go").await?;
    desktop.wait_for(&format!("form-{}", step.kind)).await?;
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
        .wait_for_count(&format!("[data-testid='entry-{}']", step.kind), step.entries)
        .await
}

/// Saves the evidence of what is open, and gives the saved bytes back.
pub async fn export_evidence(desktop: &Desktop) -> Result<Vec<u8>, Box<dyn Error>> {
    desktop.click("export").await?;
    desktop.click("export-evidence").await?;
    desktop.click("export-confirm").await?;
    desktop.wait_for("exported").await?;
    desktop.read_download(".evidence.json").await
}

async fn assert_evidence_accepted(desktop: &Desktop, folder: &Path, evidence: &[u8], language: Language) -> TestResult {
    let verdict_text = verify_file(desktop, folder, "evidence.json", evidence, "accepted").await?;
    let accepted = translation("goods/verify", language, "check.verdict.accepted")?;
    assert!(
        verdict_text.starts_with(&accepted),
        "{verdict_text:?} does not begin with {accepted:?}"
    );
    let passed = desktop.count(PASSED_CHECKS).await?;
    assert!(passed >= 8, "only {passed} checks hold");
    assert_eq!(desktop.count(FAILED_CHECKS).await?, 0, "a check does not hold");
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
    let accepted = translation("goods/verify", language, "check.verdict.accepted")?;
    assert!(!verdict_text.contains(&accepted), "{verdict_text:?}");
    assert_eq!(desktop.count(FAILED_CHECKS).await?, 1, "one check says what is wrong");
    Ok(())
}

const PASSED_CHECKS: &str = "[data-testid^=verify-check-][data-state=passed]";
const FAILED_CHECKS: &str = "[data-testid^=verify-check-][data-state=failed]";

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
    let sentence = desktop.find(&selector).await?;
    Ok(sentence.prop("textContent").await?.unwrap_or_default())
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
