//! End-to-end tests of the main workflows on a company's own spreadsheets, without a column mapping and within the
//! promised number of user actions.

use std::cell::Cell;
use std::error::Error;
use std::path::{Path, PathBuf};

use crate::TestResult;
use crate::alliance::cli_command;
use crate::browser::Chromium;
use crate::desktop::{Desktop, Language};
use crate::journey::export_evidence;
use crate::keyboard::CONTROL;
use test_support::TempFolder;

/// A simulated user. Each click and each filled field counts as an action.
struct User {
    desktop: Desktop,
    actions: Cell<usize>,
}

fn project_file(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

fn row_selector(number: &str) -> String {
    format!("[data-testid^=row-][data-testid$=':{number}']")
}

impl User {
    async fn set_up(folder: &TempFolder, language: Language, name: &str) -> Result<Self, Box<dyn Error>> {
        let desktop = Desktop::start_with_subfolder("own-files", folder.path()).await?;
        desktop.wait_for("first-run-setup").await?;
        desktop.set_language(language).await?;
        desktop.click("first-run-setup").await?;
        desktop.fill("field-name", name).await?;
        if language == Language::Zh {
            desktop.fill("field-name.en", "Ningbo Minghui Lighting").await?;
        }
        desktop.choose("field-country", "(CN)", "(CN)").await?;
        desktop.fill("field-passphrase", "a long passphrase").await?;
        desktop.click("set-up").await?;
        desktop.click("safeguards-leave").await?;
        desktop.wait_for("home-begin").await?;
        let actions = Cell::new(0);
        Ok(Self { desktop, actions })
    }

    fn count_action(&self) -> &Desktop {
        self.actions.set(self.actions.get() + 1);
        &self.desktop
    }

    /// Ends a task and asserts that it took at most `goal` actions.
    fn finish_task(&self, task: &str, goal: usize) {
        let actions = self.actions.take();
        println!("{task}: {actions} actions, goal {goal}");
        assert!(actions <= goal, "{task} took {actions} actions, not {goal}");
    }

    async fn click(&self, testid: &str) -> TestResult {
        let clicked = self.count_action().click(testid).await;
        if clicked.is_err() {
            self.desktop.screenshot("failed").await?;
        }
        Ok(clicked.map_err(|error| format!("{testid}: {error}"))?)
    }

    /// Shows a field that its form has folded.
    async fn unfold(&self, testid: &str) -> TestResult {
        if let Some(button) = self.desktop.fold_button(&format!("[data-testid='{testid}']")).await? {
            self.count_action().click_on(&button).await?;
        }
        Ok(())
    }

    async fn retype(&self, testid: &str, text: &str) -> TestResult {
        self.unfold(testid).await?;
        self.click(testid).await?;
        self.desktop.press_chord(CONTROL, 'a', 1).await?;
        self.desktop.fill(testid, text).await
    }

    async fn import(&self, file: &str) -> TestResult {
        let file = project_file("tests/fixtures/import/values").join(file);
        self.count_action().drop_file("import-drop", &file).await?;
        self.desktop.wait_for("import-start").await?;
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        self.desktop.screenshot(&name).await?;
        self.click("import-start").await?;
        self.desktop.wait_for("status-imported").await?;
        self.desktop.wait_for("list-filter").await?;
        Ok(())
    }

    /// Edits one field of a row in the open list.
    async fn edit(&self, number: &str, field: &str, text: &str) -> TestResult {
        let button = format!("{} [data-testid=row-edit]", row_selector(number));
        self.count_action().click_on(&button).await?;
        self.retype(&format!("field-details.{field}"), text).await?;
        self.save().await
    }

    async fn save(&self) -> TestResult {
        self.click("save").await?;
        self.desktop.wait_for_count(".sr-form", 0).await
    }

    async fn review_and_sign(&self) -> TestResult {
        for button in ["review", "sign"] {
            self.click(button).await?;
        }
        self.desktop.wait_for_count("[data-testid=review-screen]", 0).await?;
        self.desktop.wait_for("signing-signed").await?;
        Ok(())
    }

    /// Filters the list to one row and opens its page.
    async fn open(&self, text: &str, number: &str) -> TestResult {
        self.retype("list-filter", text).await?;
        // The list is drawn anew with each reply to the typed text, so finding and clicking are one step.
        let click_only_row = "const rows = document.querySelectorAll('[role=row][data-testid^=row-]');
            const found = rows.length === 1 && rows[0].matches(arguments[0]);
            if (found) rows[0].click();
            return found;";
        self.count_action()
            .wait_for_script(click_only_row, &row_selector(number))
            .await?;
        self.desktop.wait_for("timeline").await?;
        Ok(())
    }

    async fn wait_for_texts(&self, texts: &[&str]) -> TestResult {
        for text in texts {
            self.desktop.wait_for_text("app", text).await?;
        }
        Ok(())
    }

    /// Starts an action on the open subject, from its button or the menu.
    async fn start_action(&self, kind: &str) -> TestResult {
        let clicks = self.desktop.click_action(&format!("action-{kind}")).await?;
        self.actions.set(self.actions.get() + clicks);
        Ok(())
    }
}

#[tokio::test]
async fn exporter_ships_lot_and_phone_shows_origin() -> TestResult {
    let folder = TempFolder::new("own-exporter");
    let user = User::set_up(&folder, Language::Zh, "宁波明辉照明").await?;
    user.click("begin-import").await?;
    user.import("exporter-products.xlsx").await?;
    user.edit("MH-B5", "name", "LED球泡 5W").await?;
    user.edit("MH-B7", "hs", "9405210090").await?;
    user.finish_task("import products, correct a name and an HS code", 10);
    user.wait_for_texts(&["LED球泡 5W"]).await?;
    user.desktop.screenshot("products").await?;
    user.open("7W", "MH-B7").await?;
    user.desktop.wait_for_text("changes", "9405 21 00 90").await?;

    user.open("球泡", "MH-B5").await?;
    create_lot(&user).await?;
    ship_lot(&user).await?;
    add_shipping_details(&user).await?;

    user.click("nav-goods").await?;
    user.click("tab-lots").await?;
    user.open("L2612", "L2612").await?;
    let evidence = folder.path().join("lot.json");
    std::fs::write(&evidence, export_evidence(&user.desktop).await?)?;
    user.click("passport-more").await?;
    user.click("passport-file").await?;
    let passport = user.desktop.download_path(".html").await?;
    user.desktop.close().await?;
    verify_on_phone(&folder, &evidence).await?;
    open_passport_on_phone(&folder, &passport).await
}

async fn open_passport_on_phone(folder: &TempFolder, passport: &Path) -> TestResult {
    let phone = Chromium::open_mobile(passport, &folder.path().join("passport")).await?;
    let verdict = phone
        .find("#passport[data-verdict]")
        .await?
        .attr("data-verdict")
        .await?;
    phone.save_screenshot("own-passport").await?;
    assert_eq!(verdict.as_deref(), Some("genuine"));
    assert_eq!(phone.text("#name").await?, "LED bulb 5W E27 3000K");
    assert_eq!(phone.text("#fact-maker").await?, "Ningbo Minghui Lighting");
    phone.close().await
}

async fn create_lot(user: &User) -> TestResult {
    user.start_action("supply-chain.lot-made").await?;
    user.retype("field-number", "L2612").await?;
    user.retype("field-quantity", "2400").await?;
    user.count_action().choose("field-place", "宁波", "宁波").await?;
    user.review_and_sign().await
}

async fn ship_lot(user: &User) -> TestResult {
    user.click("nav-goods").await?;
    user.open("L2612", "L2612").await?;
    user.start_action("logistics.shipment-planned").await?;
    user.retype("field-number", "S-1").await?;
    user.count_action()
        .choose("field-consignee", "Nordlicht", "Nordlicht")
        .await?;
    let number = "[data-testid=new-partner] [data-testid=field-number]";
    user.count_action().find(number).await?.send_keys("K-1").await?;
    user.count_action()
        .choose("field-profile.country", "(DE)", "(DE)")
        .await?;
    user.click("save-partner").await?;
    user.desktop.wait_for_count("[data-testid=new-partner]", 0).await?;
    user.count_action()
        .choose("field-legs.1.place", "DEHAM", "(DEHAM)")
        .await?;
    user.count_action().choose("field-legs.1.mode", "", "海运").await?;
    user.desktop.screenshot("shipment-form").await?;
    user.click("save").await?;
    // The packing form is prefilled with the lot and its quantity.
    user.retype("field-packages.0.mark", "S-1-1").await?;
    user.review_and_sign().await?;
    user.desktop.wait_for_text("packages", "2,400").await?;
    user.start_action("logistics.departed").await?;
    user.save().await?;
    user.desktop.wait_for("entry-logistics.departed").await?;
    Ok(())
}

async fn add_shipping_details(user: &User) -> TestResult {
    user.click("nav-shipments").await?;
    user.actions.take();
    let changes = [
        ("container", "CSQU3054383"),
        ("conveyance", "EVER GIVEN 041W"),
        ("bill_of_lading", "NGBHAM7001"),
        ("eta", "2037-02-03"),
        ("eta", "2037-02-09"),
    ];
    for (field, text) in changes {
        user.edit("S-1", field, text).await?;
        user.finish_task(field, 4);
    }
    user.open("HAM7001", "S-1").await?;
    user.wait_for_texts(&["CSQU3054383", "EVER GIVEN 041W", "2月9日"])
        .await?;
    user.desktop
        .wait_for_count("[data-testid=changes]", changes.len())
        .await?;
    assert_eq!(user.desktop.count("[data-testid=exception-banner]").await?, 0);
    user.desktop.screenshot("shipment").await?;
    Ok(())
}

/// Checks what a buyer without the app sees in German before scrolling.
async fn verify_on_phone(folder: &TempFolder, evidence: &Path) -> TestResult {
    let page = project_file("ui/dist/verify.html");
    let phone = Chromium::open_mobile(&page, &folder.path().join("phone")).await?;
    phone.choose_language("de").await?;
    phone.upload("choose", evidence).await?;
    phone.find(".summary").await?;
    let visible = "return [...document.querySelectorAll('#as-of, .summary :is(h2, p, dd)')]
        .filter((part) => part.getBoundingClientRect().top >= 0 && part.getBoundingClientRect().bottom <= innerHeight)
        .map((part) => part.textContent).join(' | ')";
    let visible = phone.run_script(visible).await?.to_string();
    for answer in ["LED bulb 5W", "Ningbo Minghui Lighting", "China", "Rückruf"] {
        assert!(visible.contains(answer), "{answer} is not in {visible}");
    }
    phone.save_screenshot("phone-de").await?;
    phone.close().await
}

#[tokio::test]
async fn forwarder_reimports_sheet_and_edits_shipments() -> TestResult {
    let folder = TempFolder::new("own-forwarder");
    let user = User::set_up(&folder, Language::En, "Silk Freight Xi'an").await?;
    // The second file moves 41 ETAs, and its one new row has a wrong check digit.
    for (file, eta) in [
        ("forwarder-shipments", "12 Jan"),
        ("forwarder-shipments-updated", "9 Jan"),
    ] {
        user.click("nav-shipments").await?;
        user.click("import").await?;
        user.import(&format!("{file}.xlsx")).await?;
        user.desktop.wait_for_text("chip-open", "60").await?;
        user.wait_for_texts(&[eta]).await?;
        user.finish_task(file, 5);
    }
    user.desktop.screenshot("shipments").await?;
    for part in ["3054383", "XIADUI2612014", "457002"] {
        user.open(part, "SF26-1003").await?;
        user.finish_task("find a shipment", 2);
    }
    user.start_action("logistics.departed").await?;
    user.save().await?;
    user.desktop.wait_for("entry-logistics.departed").await?;
    correct_cancel_and_reroute(&user).await?;
    user.desktop.close().await
}

#[tokio::test]
async fn forwarder_imports_the_rail_operators_status_sheet() -> TestResult {
    let folder = TempFolder::new("own-statuses");
    let user = User::set_up(&folder, Language::En, "Silk Freight Xi'an").await?;
    for (file, goal) in [("forwarder-shipments.xlsx", 5), ("rail-status.xlsx", 4)] {
        user.click("nav-shipments").await?;
        user.click("import").await?;
        user.import(file).await?;
        user.finish_task(file, goal);
    }
    user.open("SF26-1041", "SF26-1041").await?;
    user.desktop.wait_for_text("entry-logistics.departed", "Dostyk").await?;
    user.desktop.screenshot("tracked").await?;
    user.desktop.close().await
}

#[tokio::test]
async fn command_imports_a_status_sheet_beside_the_open_window() -> TestResult {
    let folder = TempFolder::new("own-commands");
    let user = User::set_up(&folder, Language::En, "Silk Freight Xi'an").await?;
    let import = |file: &str, kind: &str| -> Result<(Option<i32>, String), Box<dyn Error>> {
        let file = project_file("tests/fixtures/import/values").join(file);
        let output = cli_command()?
            .env("SEALROAD_PASSPHRASE", "a long passphrase")
            .arg("import")
            .arg(file)
            .args(["--as", kind, "--data", &folder.path_of("ledger")])
            .output()?;
        Ok((output.status.code(), String::from_utf8(output.stderr)?))
    };
    let (code, message) = import("rail-status.xlsx", "events")?;
    assert!(code == Some(2) && message.contains("Settings"), "{message}");

    user.click("nav-settings").await?;
    user.click("tab-computer").await?;
    user.desktop
        .click_on("label:has([data-testid=scripts-allowed])")
        .await?;
    user.desktop.wait_for_text("scripts-address", "127.0.0.1").await?;
    user.desktop.screenshot("scripts").await?;
    user.click("nav-shipments").await?;
    user.click("import").await?;
    user.import("forwarder-shipments.xlsx").await?;
    user.open("SF26-1041", "SF26-1041").await?;
    assert_eq!(user.desktop.count("[data-testid='entry-logistics.departed']").await?, 0);
    let (code, message) = import("rail-status.xlsx", "events")?;
    assert!(matches!(code, Some(0 | 1)), "{message}");
    // The page that was already open shows it.
    user.desktop.wait_for_text("entry-logistics.departed", "Dostyk").await?;

    user.desktop.press_chord(CONTROL, 'l', 1).await?;
    user.desktop.wait_for("lock-screen").await?;
    let (code, message) = import("rail-status.xlsx", "events")?;
    assert!(code == Some(2) && message.contains("is locked"), "{message}");
    user.desktop.close().await
}

async fn correct_cancel_and_reroute(user: &User) -> TestResult {
    user.click("nav-shipments").await?;
    user.open("SF26-1004", "SF26-1004").await?;
    user.actions.take();
    let edit = "action-logistics.shipment-amended";
    user.click(edit).await?;
    user.retype("field-details.container", "TSTU1000019").await?;
    user.save().await?;
    user.desktop.wait_for_text("changes", "TSTU1000019").await?;
    // The click that selected the row counts towards each task.
    user.finish_task("correct a container number", 4 - 1);
    user.click(edit).await?;
    let via = "field-details.legs.via.place";
    user.unfold(via).await?;
    user.count_action().choose(via, "Khorgos", "(CNHRS)").await?;
    user.save().await?;
    user.desktop.wait_for_count("[data-testid=route-strip] li", 3).await?;
    user.finish_task("reroute", 5 - 1);
    user.desktop.screenshot("rerouted").await?;
    user.start_action("cancelled").await?;
    user.save().await?;
    user.desktop.wait_for_text("timeline", "Shipment cancelled").await?;
    user.finish_task("cancel", 4 - 1);
    Ok(())
}
