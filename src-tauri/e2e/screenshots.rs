//! Takes screenshots of the full sample's main pages in the three languages and both themes.

use crate::{
    TestResult,
    desktop::{Desktop, Language},
    journey::{CARRIER, EXPORTER, OFFICER, SHIPMENT_ROW, act_as, export_evidence, verify_file},
    tour::load_full_sample,
};
use test_support::TempFolder;

#[tokio::test]
#[ignore = "long: takes over a hundred screenshots"]
async fn captures_main_pages_in_three_languages() -> TestResult {
    let folder = TempFolder::new("screenshots");
    let desktop = Desktop::start(folder.path()).await?;
    let tours = Language::ALL.map(|language| ScreenshotTour {
        desktop: &desktop,
        language,
    });
    desktop.wait_for("first-run-sample").await?;
    for tour in &tours {
        desktop.set_language(tour.language).await?;
        tour.save("first-run").await?;
    }
    load_full_sample(&desktop).await?;
    desktop.click("tour-skip").await?;
    desktop.wait_for("home-now").await?;
    let mut evidence = None;
    for tour in &tours {
        desktop.set_language(tour.language).await?;
        act_as(&desktop, EXPORTER).await?;
        tour.general_pages().await?;
        tour.capture_trade().await?;
        tour.capture_shipments().await?;
        tour.capture_goods().await?;
        let evidence = match &evidence {
            Some(evidence) => evidence,
            None => evidence.insert(export_evidence(&desktop).await?),
        };
        verify_file(&desktop, folder.path(), "evidence.json", evidence, "accepted").await?;
        tour.screenshot("verify").await?;
        tour.capture_customs().await?;
        tour.capture_signing().await?;
    }
    desktop.close().await
}

struct ScreenshotTour<'a> {
    desktop: &'a Desktop,
    language: Language,
}

impl ScreenshotTour<'_> {
    async fn screenshot(&self, page: &str) -> TestResult {
        self.save(page).await?;
        self.switch_theme("dark").await?;
        self.save(&format!("{page}-dark")).await?;
        self.switch_theme("light").await
    }

    async fn switch_theme(&self, theme: &str) -> TestResult {
        self.desktop.choose_preference("[data-testid=scheme-switch]").await?;
        self.desktop
            .find(&format!("html[data-mantine-color-scheme={theme}]"))
            .await?;
        Ok(())
    }

    async fn save(&self, page: &str) -> TestResult {
        self.desktop.settle().await?;
        let file = self
            .desktop
            .screenshot(&format!("{page}-{}", self.language.tag()))
            .await?;
        assert!(file.metadata()?.len() > 20_000, "{} is blank", file.display());
        Ok(())
    }

    /// Opens a page from the navigation rail and waits for the element that shows it has loaded.
    async fn open(&self, page: &str, selector: &str) -> TestResult {
        self.desktop.open_page(page).await?;
        self.desktop.find(selector).await?;
        if self.desktop.count("[data-testid=nav-more][aria-expanded=true]").await? > 0 {
            self.desktop.click("nav-more").await?;
        }
        Ok(())
    }

    async fn general_pages(&self) -> TestResult {
        self.open("home", "[data-testid=home-now]").await?;
        self.screenshot("home").await?;
        self.open("parties", "[data-testid^='row-part']").await?;
        self.screenshot("parties").await?;
        self.open("ledger", "[data-testid=records] a").await?;
        self.screenshot("ledger").await?;
        self.desktop.click_on("[data-testid=records] a").await?;
        self.desktop.find("[data-testid^=proof-step-]").await?;
        self.screenshot("record").await?;
        self.open("settings", "[data-testid=tab-safety]").await?;
        self.screenshot("settings").await
    }

    async fn capture_trade(&self) -> TestResult {
        self.open("orders", "[data-testid^='row-order:']").await?;
        self.screenshot("orders").await?;
        self.open_full_page("[data-testid^='row-order:']").await?;
        self.screenshot("order").await?;
        self.open("market", "[data-testid^='row-listing:']").await?;
        self.screenshot("market").await?;
        self.open("credit", "[data-testid^=score]").await?;
        self.screenshot("credit").await
    }

    async fn capture_customs(&self) -> TestResult {
        act_as(self.desktop, OFFICER).await?;
        self.open("customs", "[data-testid=worklist] a").await?;
        self.screenshot("worklist").await
    }

    async fn capture_goods(&self) -> TestResult {
        self.open("goods", "[data-testid^='row-lot:']").await?;
        self.screenshot("goods").await?;
        self.desktop.fill("list-filter", "DC-1101").await?;
        self.open_full_page("[data-testid^='row-lot:'][data-testid$=':DC-1101']")
            .await?;
        self.screenshot("lot").await
    }

    async fn capture_shipments(&self) -> TestResult {
        self.open("shipments", "[data-testid^='row-shipment:']").await?;
        self.screenshot("shipments").await?;
        self.open_full_page(SHIPMENT_ROW).await?;
        self.screenshot("shipment").await?;
        self.desktop.scroll_to("route").await?;
        self.screenshot("route").await?;
        self.desktop.scroll_to("packages").await?;
        self.screenshot("packages").await
    }

    /// A click opens the side panel; Enter opens the full page.
    async fn open_full_page(&self, row: &str) -> TestResult {
        self.desktop.click_on(row).await?;
        self.desktop.find("[data-testid=beside] [data-testid=timeline]").await?;
        self.desktop.press('\u{E007}').await?;
        self.desktop.wait_for_count("[data-testid=beside]", 0).await?;
        self.desktop.find("[data-testid=timeline]").await?;
        Ok(())
    }

    /// Captures the form and the review of an arrival, without signing.
    async fn capture_signing(&self) -> TestResult {
        act_as(self.desktop, CARRIER).await?;
        self.desktop.open_page("shipments").await?;
        self.desktop.click_on(SHIPMENT_ROW).await?;
        self.desktop.click_action("action-logistics.arrived").await?;
        self.desktop.wait_for("form-logistics.arrived").await?;
        self.desktop.choose("field-place", "DEDUI", "(DEDUI)").await?;
        self.screenshot("form").await?;
        self.desktop.click("review").await?;
        self.desktop.wait_for("review-record").await?;
        self.screenshot("review").await
    }
}
