//! End-to-end tests that drive the real window as a user would, on their own X server, through WebKitWebDriver.

mod actions;
mod alliance;
#[expect(dead_code, reason = "the tests of the buyer's page need more of it")]
#[path = "../../tests/evidence/browser.rs"]
mod browser;
mod desktop;
mod idle;
mod journey;
mod keyboard;
mod scanner;
mod scenario;
mod screen;
mod screen_audit;
mod screenshots;
mod spreadsheet_workflows;
mod tour;
mod two_windows;
#[path = "../../tests/support/unlocked.rs"]
mod unlocked;

use std::error::Error;

use desktop::Desktop;
use test_support::TempFolder;

type TestResult = Result<(), Box<dyn Error>>;

#[tokio::test]
async fn window_opens_on_empty_folder() -> TestResult {
    let folder = TempFolder::new("opens");
    let desktop = Desktop::start(folder.path()).await?;
    desktop.wait_for("first-run-sample").await?;
    desktop.wait_for("first-run-setup").await?;
    assert!(!desktop.text("first-run").await?.trim().is_empty(), "no text");
    let picture = desktop.screenshot("window-en").await?;
    assert!(picture.metadata()?.len() > 5_000, "{} is blank", picture.display());
    desktop.close().await
}

#[tokio::test]
async fn csp_blocks_fetch_from_other_origin() -> TestResult {
    let folder = TempFolder::new("csp");
    let desktop = Desktop::start(folder.path()).await?;
    desktop.wait_for("first-run").await?;
    let answer = desktop
        .evaluate(
            &"const done = arguments[arguments.length - 1];
             document.addEventListener('securitypolicyviolation', (event) => done(event.effectiveDirective));
             fetch('http://ADDRESS/').then(() => done('fetched'), () => {});"
                .replace("ADDRESS", &test_support::ports::reserve_address().to_string()),
        )
        .await?;
    assert_eq!(answer, "connect-src");
    desktop.close().await
}
