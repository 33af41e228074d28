//! Tests the standalone verifier page for third parties: one HTML file, opened from disk in Chromium, given only the
//! evidence and optionally the anchor.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bench::traffic::Traffic;
use ledger::{Clock as GenesisClock, Genesis, Party, Profile, SecretKey, Validator, ValidatorSet};
use node::{Clock, DataFolder, Node, SystemClock};
use serde_json::Value;

use crate::bit_flips::flip_bit;
use crate::browser::Chromium;
use crate::demo::Demo;
use crate::{SeededRng, ui_artifact, verify_in_rust};
use test_support::TempFolder;

type TestResult = Result<(), Box<dyn Error>>;

/// The page's languages, each with the required wording of a verdict without an anchor.
const UNCONFIRMED_LABELS: [(&str, &str); 3] = [
    ("en", "Source not confirmed"),
    ("zh", "来源未经确认"),
    ("de", "Quelle nicht bestätigt"),
];

/// Number of files with a flipped bit that the page verifies.
const FLIP_COUNT: usize = 40;

/// Number of records about the subject of the timed evidence.
const RECORD_COUNT: usize = 100;

/// Number of timed runs; the median is reported.
const TIMED_RUNS: usize = 7;

/// The page's messages in one language.
fn load_messages(language: &str) -> BTreeMap<String, String> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../locales/{language}/goods/verifier.json"));
    serde_json::from_slice(&fs::read(file).unwrap()).unwrap()
}

/// A file of `docs/vectors/`.
fn vector_path(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/vectors");
    folder.join(name).canonicalize().unwrap()
}

async fn open(folder: &Path) -> Result<Chromium, Box<dyn Error>> {
    Chromium::open(&ui_artifact("dist/verify.html"), &folder.join("profile")).await
}

#[tokio::test]
async fn chromium_reports_consistent_without_anchor_and_accepted_with_it() -> TestResult {
    let demo = Demo::run("page");
    let page = open(demo.folder.path()).await?;
    page.upload("choose", &demo.evidence_file()).await?;
    page.find("#passport[data-verdict=consistent]").await?;
    for (language, unknown) in UNCONFIRMED_LABELS {
        page.choose_language(language).await?;
        assert!(page.text("header #trust").await?.starts_with(unknown), "{language}");
        page.save_screenshot(&format!("verify-page-consistent-{language}"))
            .await?;
    }
    assert_eq!(page.count("#passport[data-look=genuine]").await?, 0);
    page.upload("add-anchor", &demo.anchor_path).await?;
    page.find("#passport[data-verdict=accepted]").await?;
    let genesis: Value = serde_json::from_slice(&demo.anchor)?;
    let network = genesis["genesis"]["name"]
        .as_str()
        .ok_or("the anchor names no network")?;
    for (language, unknown) in UNCONFIRMED_LABELS {
        page.choose_language(language).await?;
        let source = page.text("header #trust").await?;
        assert!(source.contains(network) && !source.contains(unknown), "{source}");
        page.save_screenshot(&format!("verify-page-accepted-{language}"))
            .await?;
    }
    let checks = verify_in_rust(&demo.evidence, Some(&demo.anchor), None)["checks"].clone();
    // The page checks against its known networks; Rust has one more check, for the expected network.
    let expected = checks.as_array().map_or(0, Vec::len) - 1;
    assert_eq!(page.count("#checks:not([open]) [data-state=passed]").await?, expected);
    assert_eq!(page.count("[data-state=failed]").await?, 0);
    page.close().await
}

/// Evidence of an alliance: certificates of four validators, whose set has changed twice since the genesis.
#[tokio::test]
async fn chromium_verifies_across_validator_set_changes() -> TestResult {
    let folder = TempFolder::new("page-sets");
    let page = open(folder.path()).await?;
    page.choose_language("en").await?;
    page.upload("add-anchor", &vector_path("anchor.json")).await?;
    page.upload("choose", &vector_path("evidence-sets-good.json")).await?;
    page.find("#passport[data-verdict=accepted]").await?;
    let messages = load_messages("en");
    let votes = messages["certified.votes"].replace("{votes}", "4");
    page.wait_for_fact(&votes.replace("{validators}", "4")).await?;
    page.wait_for_fact(&messages["set-changes.many"].replace("{changes}", "2"))
        .await?;
    page.save_screenshot("verify-page-sets-en").await?;
    page.close().await
}

#[tokio::test]
async fn chromium_refuses_flipped_bit_for_same_reason_as_rust() -> TestResult {
    let demo = Demo::run("page-flips");
    let alliance = fs::read(vector_path("evidence-sets-good.json"))?;
    let page = open(demo.folder.path()).await?;
    page.upload("add-anchor", &demo.anchor_path).await?;
    page.choose_language("en").await?;
    let messages = load_messages("en");
    let mut rng = SeededRng(20_261_123);
    let mut reasons: BTreeMap<String, usize> = BTreeMap::new();
    for number in 0..FLIP_COUNT {
        let good = [&demo.evidence, &alliance][number % 2];
        let byte = rng.below(good.len());
        let bit = rng.below(8);
        let bad = flip_bit(good, byte, bit);
        let rust_report = verify_in_rust(&bad, None, None);
        let failed = rust_report["first_failed"]
            .as_str()
            .ok_or("Rust accepts the flipped file")?
            .to_owned();
        let name = format!("flip-{number}.json");
        page.upload("choose", &demo.write_file(&name, &bad)).await?;
        // The file name is shown with its verdict, so this is not the previous verdict.
        page.wait_for_fact(&name).await?;
        page.find("#passport[data-verdict=refused]").await?;
        let sentence = &messages[&format!("check.{failed}.refused")];
        assert_eq!(
            &page.text(".failure .instruction").await?,
            sentence,
            "byte {byte}, bit {bit}"
        );
        let title = page.text(".failure h2").await?;
        assert!(title.ends_with(&messages[&format!("check.{failed}.title")]), "{title}");
        assert_eq!(page.count("[data-state=passed], .summary").await?, 0);
        *reasons.entry(failed).or_default() += 1;
    }
    page.save_screenshot("verify-page-refused-en").await?;
    println!("{FLIP_COUNT} flipped bits refused by the page, first failed as in Rust: {reasons:?}");
    page.close().await
}

#[tokio::test]
async fn chromium_verifies_evidence_of_hundred_records() -> TestResult {
    let folder = TempFolder::new("page-hundred");
    let (evidence, anchor) = write_large_evidence(folder.path());
    let page = open(folder.path()).await?;
    page.upload("add-anchor", &anchor).await?;
    let mut found = Vec::new();
    for _ in 0..TIMED_RUNS {
        // Time from the file input's change event until the verdict is rendered.
        page.run_script(
            "window.began = window.ended = 0;
             document.addEventListener('change', () => { window.began = performance.now(); }, { capture: true, once: true });
             const seen = new MutationObserver(() => {
                 if (document.querySelector('#passport[data-verdict=accepted]') === null) return;
                 window.ended = performance.now();
                 seen.disconnect();
             });
             delete document.querySelector('#passport').dataset.verdict;
             seen.observe(document.querySelector('#passport'), { childList: true, subtree: true });",
        )
        .await?;
        page.upload("choose", &evidence).await?;
        page.find("#passport[data-verdict=accepted]").await?;
        let took = page.run_script("return window.ended - window.began").await?;
        found.push(took.as_f64().filter(|took| *took > 0.0).ok_or("not timed")?);
    }
    found.sort_by(f64::total_cmp);
    // `cargo xtask bench verify-browser` reads this line.
    let report = serde_json::json!({
        "records": RECORD_COUNT,
        "bytes": fs::metadata(&evidence)?.len(),
        "min_ms": found[0],
        "p50_ms": found[TIMED_RUNS / 2].round(),
        "max_ms": found[TIMED_RUNS - 1],
    });
    println!("\n{report}");
    page.close().await
}

/// Writes evidence about a lot with `RECORDS` records, and the anchor of its network.
fn write_large_evidence(folder: &Path) -> (PathBuf, PathBuf) {
    let vote = SecretKey::from_seed(&node::random().unwrap());
    let set = ValidatorSet::new(vec![Validator {
        key: vote.public(),
        party: Party::of(SecretKey::from_seed(&node::random().unwrap()).public()),
        weight: 1,
    }]);
    let clock = GenesisClock::System;
    let salt = node::random().unwrap();
    let genesis = Genesis::new("Hundred", Profile::Solo, clock, SystemClock.now(), salt, set.unwrap()).unwrap();
    let data = DataFolder::open(folder.join("data")).unwrap();
    let node = Node::create(&data, &genesis, vote, Arc::new(SystemClock)).unwrap();
    let mut traffic = Traffic::new(node.network(), SystemClock.now(), 1).unwrap();
    for batch in traffic.setup_records().unwrap() {
        node.submit(batch).unwrap();
    }
    let (subject, records) = traffic.long_history(RECORD_COUNT).unwrap();
    for record in records {
        node.submit(vec![record]).unwrap();
    }
    let files = (folder.join("hundred.json"), folder.join("hundred-anchor.json"));
    fs::write(&files.0, node.evidence(&subject, Vec::new()).unwrap()).unwrap();
    fs::write(&files.1, node.anchor().to_bytes()).unwrap();
    node.stop();
    files
}
