//! End-to-end test of a shipment across an alliance of four validators, with two companies in their own windows. The
//! exporter's is in Chinese, the buyer's in English; all input goes through forms, and nothing is typed that the window
//! should have received from the other.

use std::{error::Error, fs};

use crate::{
    TestResult,
    alliance::Alliance,
    desktop::{Desktop, Language},
    journey::{export_evidence, verify_file},
};
use test_support::TempFolder;

/// Screenshots go to `target/screenshots/alliance`.
const SCREENSHOT_DIR: &str = "alliance";

const EXPORTER_NAME: &str = "吉林家纺有限公司";
const BUYER_NAME: &str = "Rheinbett Trading";

/// The timeline entries that both windows must show at the end.
const EXPECTED_STEPS: [&str; 7] = [
    "shipment-planned",
    "packed",
    "departed",
    "arrived",
    "handover-offered",
    "handover-accepted",
    "delivered",
];

#[tokio::test]
async fn shipment_crosses_alliance_between_two_windows() -> TestResult {
    let folder = TempFolder::new("alliance");
    let alliance = Alliance::create(folder.path())?;
    let exporter = Company::join(&folder, &alliance, "exporter", Language::Zh, EXPORTER_NAME, "CN").await?;
    let buyer = Company::join(&folder, &alliance, "buyer", Language::En, BUYER_NAME, "DE").await?;
    for company in [&exporter, &buyer] {
        alliance.admit(&admission_party(&company.desktop).await?)?;
    }
    for company in [&exporter, &buyer] {
        wait_until_registered(&company.desktop, company.name).await?;
    }
    exporter.create_goods().await?;
    exporter.plan_shipment().await?;
    exporter.ship_and_offer_handover().await?;
    buyer.accept_and_deliver().await?;
    for company in [&exporter, &buyer] {
        company.assert_full_timeline().await?;
    }
    let evidence = export_evidence(&buyer.desktop).await?;
    let verdict = verify_file(&exporter.desktop, folder.path(), "evidence.json", &evidence, "accepted").await?;
    assert!(!verdict.trim().is_empty(), "the verdict has no text");
    exporter.screenshot("verify").await?;
    let verdict = alliance.verify(&folder.path().join("evidence.json"))?;
    assert!(verdict.contains("JL-0001"), "{verdict}");
    let other = folder.path().join("another-number.json");
    fs::write(&other, String::from_utf8(evidence)?.replacen("JL-0001", "JL-0002", 1))?;
    assert!(alliance.verify(&other).is_err(), "a changed number is accepted");
    for company in [&exporter, &buyer] {
        company.assert_network_page().await?;
    }
    exporter.desktop.close().await?;
    buyer.desktop.close().await
}

/// Goes from the first-run screen to the invitation preview.
pub async fn open_invitation(desktop: &Desktop, alliance: &Alliance) -> TestResult {
    desktop.click("first-run-join").await?;
    desktop.drop_file("join-drop", &alliance.invitation_path()).await?;
    desktop.wait_for_text("invitation", "Rail lane").await?;
    Ok(())
}

/// Fills in the company form below the invitation.
pub async fn fill_company_form(desktop: &Desktop, name: &str, country: &str) -> TestResult {
    let country = format!("({country})");
    desktop.fill("field-name", name).await?;
    desktop.choose("field-country", &country, &country).await?;
    desktop.fill("field-passphrase", "only to try it out").await
}

/// Waits until the validators hold the window's application, and returns its party id.
pub async fn admission_party(desktop: &Desktop) -> Result<String, Box<dyn Error>> {
    desktop.wait_for_text("application-stage", "2").await?;
    let party = desktop.wait_for("admission").await?.attr("data-party").await?;
    Ok(party.ok_or("the banner names no party")?)
}

/// Waits until the company has registered, which it does automatically once admitted.
pub async fn wait_until_registered(desktop: &Desktop, name: &str) -> TestResult {
    desktop.wait_for_count("[data-testid=admission]", 0).await?;
    desktop.wait_for_text("status-key", name).await?;
    Ok(())
}

/// A company with its window.
struct Company {
    desktop: Desktop,
    language: Language,
    name: &'static str,
}

impl Company {
    /// Joins through the first-run form by dropping the invitation on it.
    async fn join(
        folder: &TempFolder,
        alliance: &Alliance,
        role: &str,
        language: Language,
        name: &'static str,
        country: &str,
    ) -> Result<Self, Box<dyn Error>> {
        let desktop = Desktop::start_with_subfolder(SCREENSHOT_DIR, &folder.path().join(role)).await?;
        let company = Self {
            desktop,
            language,
            name,
        };
        company.desktop.wait_for("first-run-join").await?;
        company.desktop.set_language(language).await?;
        open_invitation(&company.desktop, alliance).await?;
        company.screenshot("invitation").await?;
        fill_company_form(&company.desktop, name, country).await?;
        company.screenshot("join").await?;
        company.desktop.click("set-up").await?;
        company.desktop.wait_for("admission").await?;
        company.screenshot("admission").await?;
        Ok(company)
    }

    async fn screenshot(&self, name: &str) -> TestResult {
        let name = format!("alliance-{name}-{}", self.language.tag());
        let file = self.desktop.screenshot(&name).await?;
        assert!(file.metadata()?.len() > 20_000, "{} is blank", file.display());
        Ok(())
    }

    /// Opens a page from the navigation rail, then its creation form.
    async fn open_new_form(&self, page: &str, tab: Option<&str>, kind: &str) -> TestResult {
        self.desktop.open_page(page).await?;
        if let Some(tab) = tab {
            self.desktop.click(&format!("tab-{tab}")).await?;
            self.desktop
                .find(&format!("[data-testid=tab-{tab}][aria-selected=true]"))
                .await?;
        }
        self.desktop.click("new").await?;
        self.desktop.wait_for(&format!("form-{kind}")).await?;
        Ok(())
    }

    /// Opens the form of an action on the open subject.
    async fn open_action_form(&self, kind: &str) -> TestResult {
        self.desktop.click_action(&format!("action-{kind}")).await?;
        self.desktop.wait_for(&format!("form-{kind}")).await?;
        Ok(())
    }

    /// Reviews and signs the open form.
    async fn sign(&self) -> TestResult {
        self.desktop.click("review").await?;
        self.desktop.wait_for("review-record").await?;
        self.desktop.press('s').await?;
        self.desktop.wait_for_count("[data-testid=review-screen]", 0).await?;
        self.desktop.wait_for("signing-signed").await?;
        Ok(())
    }

    /// Signs a shipment step and waits until the page shows it as confirmed.
    async fn sign_and_confirm(&self, step: &str) -> TestResult {
        self.sign().await?;
        self.wait_until_confirmed(step).await
    }

    async fn wait_until_confirmed(&self, step: &str) -> TestResult {
        let entry = format!("[data-testid='entry-logistics.{step}'] [data-testid=state-confirmed]");
        self.desktop.find(&entry).await?;
        Ok(())
    }

    async fn create_goods(&self) -> TestResult {
        let desktop = &self.desktop;
        self.open_new_form("goods", Some("products"), "supply-chain.product-defined")
            .await?;
        desktop.fill("field-number", "DUVET-220").await?;
        desktop.fill("field-name", "被套 220 × 240").await?;
        desktop.choose("field-unit", "件", "件").await?;
        self.sign().await?;
        desktop.wait_for("entry-supply-chain.product-defined").await?;
        self.open_new_form("goods", Some("lots"), "supply-chain.lot-made")
            .await?;
        desktop.fill("field-number", "L-2026-1101").await?;
        desktop.choose("field-product", "DUVET", "DUVET-220").await?;
        desktop.fill("field-quantity", "480").await?;
        desktop.choose("field-place", "CNCGC", "(CNCGC)").await?;
        self.sign().await?;
        desktop.wait_for("entry-supply-chain.lot-made").await?;
        self.screenshot("goods").await
    }

    async fn plan_shipment(&self) -> TestResult {
        let desktop = &self.desktop;
        self.open_new_form("shipments", None, "logistics.shipment-planned")
            .await?;
        desktop.fill("field-number", "JL-0001").await?;
        desktop.choose("field-consignee", "Rhein", BUYER_NAME).await?;
        desktop.choose("field-legs.0.place", "CNCGC", "(CNCGC)").await?;
        desktop.choose("field-legs.1.place", "DEDUI", "(DEDUI)").await?;
        desktop.choose("field-legs.1.mode", "", "铁路").await?;
        self.screenshot("plan").await?;
        self.sign().await?;
        self.wait_until_confirmed("shipment-planned").await
    }

    async fn ship_and_offer_handover(&self) -> TestResult {
        let desktop = &self.desktop;
        self.open_action_form("logistics.packed").await?;
        desktop.activate("[data-testid=by-hand]").await?;
        desktop.fill("field-packages.0.mark", "JL-0001-1").await?;
        desktop
            .choose("field-packages.0.contents.0.subject", "L-2026", "L-2026-1101")
            .await?;
        desktop.fill("field-packages.0.contents.0.quantity", "480").await?;
        self.sign_and_confirm("packed").await?;
        // Place and time are prefilled.
        self.open_action_form("logistics.departed").await?;
        self.sign_and_confirm("departed").await?;
        self.open_action_form("logistics.arrived").await?;
        desktop.choose("field-place", "DEDUI", "(DEDUI)").await?;
        self.sign_and_confirm("arrived").await?;
        self.open_action_form("logistics.handover-offered").await?;
        desktop.choose("field-to", "Rhein", BUYER_NAME).await?;
        self.screenshot("offer").await?;
        self.sign_and_confirm("handover-offered").await?;
        desktop.wait_for("offer-open").await?;
        self.screenshot("offered").await
    }

    /// The buyer's window has received the offer from the validators and lists it on its home page.
    async fn accept_and_deliver(&self) -> TestResult {
        let desktop = &self.desktop;
        desktop.click("nav-home").await?;
        desktop.wait_for("home-offer-to-accept").await?;
        self.screenshot("home").await?;
        desktop.click_on("[data-testid=home-offer-to-accept] a").await?;
        desktop.wait_for("offer-open").await?;
        self.open_action_form("logistics.handover-accepted").await?;
        self.sign_and_confirm("handover-accepted").await?;
        self.open_action_form("logistics.delivered").await?;
        self.sign_and_confirm("delivered").await
    }

    /// Every step is confirmed, and none is missing.
    async fn assert_full_timeline(&self) -> TestResult {
        for step in EXPECTED_STEPS {
            self.wait_until_confirmed(step).await?;
        }
        self.desktop
            .wait_for_count("[data-testid=timeline] > li", EXPECTED_STEPS.len())
            .await?;
        self.desktop
            .wait_for_count(
                "[data-testid=timeline] [data-testid=state-confirmed]",
                EXPECTED_STEPS.len(),
            )
            .await?;
        self.screenshot("shipment").await
    }

    /// Asserts four validators with an agreeing quorum, both companies as members, an empty outbox and up-to-date data.
    async fn assert_network_page(&self) -> TestResult {
        let desktop = &self.desktop;
        desktop.open_page("network").await?;
        desktop.wait_for("connected-to").await?;
        desktop.click_action("operators-open").await?;
        desktop.wait_for_count("tr[data-testid^='validator-']", 4).await?;
        let agree = desktop
            .count("tr[data-testid^='validator-'] [data-testid=state-agrees]")
            .await?;
        assert!(agree >= 3, "{agree} of four agree");
        desktop.wait_for_text("members", EXPORTER_NAME).await?;
        desktop.wait_for_text("members", BUYER_NAME).await?;
        desktop.wait_for("margin").await?;
        desktop.wait_for_count("[data-testid=network-unsent]", 0).await?;
        desktop.wait_for_count("[data-testid=old]", 0).await?;
        desktop.wait_for_count("tr[data-testid^='peer-']", 4).await?;
        self.screenshot("network").await
    }
}
