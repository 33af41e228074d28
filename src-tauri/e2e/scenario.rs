//! Plays a scripted trade by keyboard only: six companies and authorities, each in its own window, on an alliance of
//! four validators. `story.txt` holds the script, one step per line:
//!
//! ```text
//! exporter opens lot L-2026-1101    searches for it by number
//! exporter says supply-chain.recalled  starts this action on the open subject
//! exporter writes field-number L-1  replaces the field's text
//! exporter picks field-place CNCGC > (CNCGC)   types a query and selects the matching option
//! exporter signs                    reviews, signs, and waits until the validators have confirmed it
//! ```
//!
//! [`Company::run_command`] lists the other verbs. `byways.txt` continues with the remaining features, so that every screen is
//! shown.

use std::{
    collections::{BTreeMap, BTreeSet},
    error::Error,
    fs,
    path::{Path, PathBuf},
    time::Instant,
};

use serde_json::json;

use crate::TestResult;
use crate::alliance::Alliance;
use crate::desktop::{Desktop, Language, TIMEOUT};
use crate::keyboard::{ARROW_DOWN, ARROW_UP, CONTROL, ENTER};
use crate::screen_audit::{self, ScreenAudit};
use crate::two_windows::{admission_party, fill_company_form, open_invitation, wait_until_registered};
use test_support::TempFolder;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Screenshots go to `target/screenshots/trade`.
const SCREENSHOT_DIR: &str = "trade";

const MAIN_SCRIPT: (&str, &str) = ("story.txt", include_str!("story.txt"));
const EXTRA_SCRIPT: (&str, &str) = ("byways.txt", include_str!("byways.txt"));
const SYSTEM_PREFIXES: [&str; 4] = ["marketplace.", "contracts.", "customs.", "credit."];
const KINDS_WITHOUT_FORM: [&str; 3] = [".annotated.1", ".part.1", ".voided.1"];
/// No script opens their forms.
const UNSCRIPTED_KINDS: [&str; 5] = [
    ".credited.1",
    ".opinion-stated.1",
    ".quotation-issued.1",
    ".tender-opened.1",
    ".tender-closed.1",
];

/// Each participant's role, name, country and UI language.
type Participant = (&'static str, &'static str, &'static str, Language);

const PARTICIPANTS: [Participant; 6] = [
    ("exporter", "吉林家纺有限公司", "CN", Language::Zh),
    ("certifier", "东方检测", "CN", Language::Zh),
    ("carrier", "亚欧铁路", "CN", Language::Zh),
    ("buyer", "Rheinbett Trading", "DE", Language::En),
    ("officer", "Duisburg Customs", "DE", Language::En),
    ("lender", "Elbe Trade Bank", "DE", Language::En),
];

/// A company with its window.
struct Company {
    desktop: Desktop,
    language: Language,
    /// Its did:key, which replaces a reference such as `@buyer` at the end of a script line.
    party: String,
    /// The record kind of the open form.
    kind: String,
}

#[tokio::test]
async fn container_goes_from_order_to_receipt_with_nothing_typed_twice() -> TestResult {
    let script = ("container.txt", include_str!("container.txt"));
    let typed = script
        .1
        .lines()
        .filter_map(|line| match Vec::from_iter(line.splitn(4, ' '))[..] {
            [_, "writes", _, value] => Some(value),
            _ => None,
        });
    let typed = Vec::from_iter(typed);
    assert_eq!(BTreeSet::from_iter(&typed).len(), typed.len(), "{typed:?}");
    let firms = [
        ("exporter", "佛山电池有限公司", "CN", Language::Zh),
        ("forwarder", "Pearl Freight", "CN", Language::En),
        ("buyer", "Fiets Import", "NL", Language::En),
    ];
    play_scripts(&firms, &[script], None).await
}

#[tokio::test]
#[ignore = "long: drives six windows through a whole trade"]
async fn trade_covers_all_systems_by_keyboard_only() -> TestResult {
    play_scripts(&PARTICIPANTS, &[MAIN_SCRIPT], None).await
}

#[tokio::test]
#[ignore = "long: drives six windows through a whole trade"]
async fn every_screen_is_captured_and_passes_axe() -> TestResult {
    let mut audit = ScreenAudit::default();
    play_scripts(&PARTICIPANTS, &[MAIN_SCRIPT, EXTRA_SCRIPT], Some(&mut audit)).await?;
    println!("{} screens", audit.audited.len());
    // The record kinds as generated for the UI.
    let kinds = include_str!("../../ui/src/api/generated/index.ts").split('"');
    let kinds =
        kinds.filter(|kind| kind.ends_with(".1") && SYSTEM_PREFIXES.iter().any(|prefix| kind.starts_with(prefix)));
    assert!(kinds.clone().count() > 50, "the kinds are not found");
    let unseen: Vec<_> = kinds
        .filter(|kind| {
            !KINDS_WITHOUT_FORM
                .iter()
                .chain(&UNSCRIPTED_KINDS)
                .any(|end| kind.ends_with(end))
        })
        .filter(|kind| !audit.audited.contains(&format!("form-{}", kind.trim_end_matches(".1"))))
        .collect();
    assert!(unseen.is_empty(), "no screenshot of the forms of {unseen:?}");
    assert!(
        audit.with_violations.is_empty(),
        "axe found violations in {:?}",
        audit.with_violations
    );
    Ok(())
}

async fn play_scripts(
    participants: &[Participant],
    scripts: &[(&str, &str)],
    mut audit: Option<&mut ScreenAudit>,
) -> TestResult {
    let folder = TempFolder::new("story");
    let mut alliance = Alliance::create(folder.path())?;
    let mut companies = BTreeMap::new();
    for &(role, name, country, language) in participants {
        let desktop = Desktop::start_with_subfolder(SCREENSHOT_DIR, &folder.path().join(role)).await?;
        join(&desktop, &alliance, language, name, country).await?;
        let party = admission_party(&desktop).await?;
        alliance.admit(&party)?;
        wait_until_registered(&desktop, name).await?;
        if role == "officer" {
            alliance.grant_authority(&party)?;
        }
        let kind = String::new();
        let company = Company {
            desktop,
            language,
            party,
            kind,
        };
        companies.insert(role, company);
    }
    for (name, text) in scripts {
        for (at, line) in text.lines().enumerate() {
            // A window that waits long for its turn would lock.
            for company in companies.values().filter(|_| at.is_multiple_of(20)) {
                let script = "dispatchEvent(new Event('pointermove')); arguments[0](null)";
                company.desktop.evaluate(script).await?;
            }
            let done = run_line(&mut companies, &mut alliance, line, audit.as_deref_mut()).await;
            done.map_err(|error| format!("{name}:{}: {line}\n{error}", at + 1))?;
        }
    }
    for company in companies.into_values() {
        company.desktop.close().await?;
    }
    Ok(())
}

/// Joins the alliance through the first-run form.
async fn join(desktop: &Desktop, alliance: &Alliance, language: Language, name: &str, country: &str) -> TestResult {
    desktop.wait_for("first-run-join").await?;
    desktop.set_language(language).await?;
    open_invitation(desktop, alliance).await?;
    fill_company_form(desktop, name, country).await?;
    desktop.click("set-up").await
}

/// Executes one script line.
async fn run_line(
    companies: &mut BTreeMap<&str, Company>,
    alliance: &mut Alliance,
    line: &str,
    audit: Option<&mut ScreenAudit>,
) -> TestResult {
    let line = match line.split_once(" @") {
        Some((before, who)) => format!("{before} {}", company_by_role(companies, who)?.party),
        None => line.to_owned(),
    };
    let mut tokens = line.splitn(3, ' ').map(str::trim);
    let [who, verb, rest] = [(); 3].map(|()| tokens.next().unwrap_or_default());
    match (who, verb) {
        ("", _) | ("#", _) => return Ok(()),
        ("validators", "stop") => {
            alliance.stop();
            return Ok(());
        }
        ("validators", "start") => return alliance.start(),
        ("validators", "lack") => return assert_validators_lack(alliance.folder(), rest),
        _ => {}
    }
    // Connect two desktops by giving each the other's contact card.
    if verb == "meets" {
        let cards = [
            contact_card(company_by_role(companies, who)?).await?,
            contact_card(company_by_role(companies, rest)?).await?,
        ];
        for (one, card) in [rest, who].into_iter().zip(cards) {
            let company = company_by_role(companies, one)?;
            company.desktop.paste(&testid_selector("meet-card"), &card).await?;
            company.desktop.press_keys([ENTER]).await?;
            company.desktop.wait_for("met").await?;
        }
        return Ok(());
    }
    // A company finds a subject that does not involve it yet by its id.
    if verb == "tells" {
        let open = "return decodeURIComponent(location.hash.split('/').pop())";
        let subject = company_by_role(companies, who)?
            .desktop
            .page()
            .execute(open, Vec::new())
            .await?;
        let subject = subject.as_str().unwrap_or_default();
        let recipient = company_by_role(companies, rest)?;
        recipient
            .search(subject, &testid_selector(&format!("hit-{subject}")))
            .await?;
        return recipient
            .desktop
            .wait_for(&format!("detail-{subject}"))
            .await
            .map(|_| ());
    }
    let company = company_by_role(companies, who)?;
    if verb == "proves" {
        let output = alliance.verify(&company.export_evidence().await?)?;
        return if output.contains(rest) {
            Ok(())
        } else {
            Err(output.into())
        };
    }
    match (verb, audit) {
        ("signs", audit) => {
            company
                .sign(if rest.is_empty() { "confirmed" } else { rest }, audit)
                .await
        }
        ("founds", audit) => company.sign("", audit).await,
        ("shows", Some(audit)) => audit.audit(&company.desktop, rest, company.language).await,
        _ => company.run_command(verb, rest).await,
    }
}

/// Asserts that no validator file contains a text that the same search finds in the buyer's folder.
fn assert_validators_lack(validators: &Path, needle: &str) -> TestResult {
    if files_containing(&validators.with_file_name("buyer"), needle)?.is_empty() {
        return Err("the search does not even find it at the buyer's".into());
    }
    files_containing(validators, needle)?
        .first()
        .map_or(Ok(()), |file| Err(format!("{} holds it", file.display()).into()))
}

fn files_containing(path: &Path, needle: &str) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(path)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files_containing(&path, needle)?);
        } else if path.is_file()
            && String::from_utf8_lossy(&crate::unlocked::content(&path, "only to try it out")).contains(needle)
        {
            found.push(path);
        }
    }
    Ok(found)
}

fn company_by_role<'a>(companies: &'a mut BTreeMap<&str, Company>, who: &str) -> Result<&'a mut Company> {
    companies.get_mut(who).ok_or_else(|| format!("who is {who:?}?").into())
}

/// Makes the desktop listen and returns its contact card.
async fn contact_card(company: &mut Company) -> Result<String> {
    company.run_command("finds", "desks direct").await?;
    company.desktop.wait_for("listening").await?;
    if company.desktop.count(&testid_selector("listen-start")).await? > 0 {
        company.desktop.activate(&testid_selector("listen-start")).await?;
        company.desktop.wait_for("listen-stop").await?;
    }
    Ok(company.desktop.text("own-card").await?.trim().to_owned())
}

/// Returns the selector of a test id; a trailing `*`, as in `desk-answer-*`, matches by prefix.
fn testid_selector(testid: &str) -> String {
    match testid.strip_suffix('*') {
        Some(begins) => format!("[data-testid^=\"{begins}\"]"),
        None => format!("[data-testid=\"{testid}\"]"),
    }
}

impl Company {
    async fn run_command(&mut self, verb: &str, rest: &str) -> TestResult {
        let desktop = &self.desktop;
        let (first, more) = rest.split_once(' ').unwrap_or((rest, ""));
        match verb {
            "opens" => {
                let [hit, page] = ["hit", "detail"]
                    .map(|part| format!("[data-testid^=\"{part}-{first}:\"][data-testid$=\":{more}\"]"));
                self.search(more, &hit).await?;
                // The previous page and its buttons stay until the new one has loaded.
                desktop.find(&page).await.map(|_| ())
            }
            // A partner's subject does not show its number.
            "finds-partner" => {
                self.search(rest, "[data-testid^=\"hit-partner:\"]").await?;
                desktop.find("[data-testid^=\"detail-partner:\"]").await.map(|_| ())
            }
            "finds" => self.search(more, &testid_selector(&format!("hit-{first}"))).await,
            "says" => self.open_form(rest).await,
            "enters" => desktop.activate(&testid_selector(rest)).await,
            "takes" if more.is_empty() => desktop.activate_action(&testid_selector(first)).await,
            "takes" => {
                desktop
                    .activate_choice(&testid_selector(first), &testid_selector(more))
                    .await
            }
            "checks" => {
                desktop.tab_to(&testid_selector(rest)).await?;
                desktop.press_keys([' ']).await
            }
            "writes" => {
                desktop
                    .type_into(&testid_selector(first), &self.expand_date(more).await?)
                    .await
            }
            "picks" => {
                let (typed, wanted) = more.split_once('>').ok_or("picks FIELD TYPED > WANTED")?;
                desktop
                    .pick_option(&testid_selector(first), typed.trim(), wanted.trim())
                    .await
            }
            "prints" => screen_audit::export_pdfs(desktop, rest).await,
            "moves" => {
                let effect = format!("[data-testid=moved-{first}][data-took={more}]");
                desktop.find(&effect).await.map(|_| ())
            }
            "misses" => desktop.wait_for_count(&testid_selector(rest), 0).await,
            "scans" => desktop.scan(rest).await,
            "presses" => desktop.press_keys(rest.chars()).await,
            "hears" => {
                let entry = format!(
                    "{} {}",
                    testid_selector(&format!("entry-{rest}")),
                    testid_selector("state-confirmed")
                );
                desktop.find(&entry).await.map(|_| ())
            }
            "sees" if more.is_empty() => desktop.find(&testid_selector(first)).await.map(|_| ()),
            "reads" => {
                desktop
                    .wait_for_script("return document.body.innerText.includes(arguments[0])", rest)
                    .await
            }
            "sees" => desktop.wait_for_text(first, more).await.map(|_| ()),
            "shows" => self.screenshot(rest).await,
            _ => Err(format!("nobody {verb}").into()),
        }
    }

    async fn screenshot(&self, name: &str) -> TestResult {
        let picture = self
            .desktop
            .screenshot(&format!("story-{name}-{}", self.language.tag()))
            .await?;
        if picture.metadata()?.len() < 20_000 {
            return Err(format!("{} is blank", picture.display()).into());
        }
        Ok(())
    }

    /// Expands a relative date: `{-10}` is ten days ago.
    async fn expand_date(&self, text: &str) -> Result<String> {
        let Some((before, rest)) = text.split_once('{') else {
            return Ok(text.to_owned());
        };
        let (days, after) = rest.split_once('}').ok_or("a day has no end")?;
        let day = "return new Date(Date.now() + arguments[0] * 86400000).toISOString().slice(0, 10)";
        let day = self
            .desktop
            .page()
            .execute(day, vec![json!(days.parse::<i32>()?)])
            .await?;
        Ok(format!("{before}{}{after}", day.as_str().unwrap_or_default()))
    }

    /// Exports the evidence of the open subject.
    async fn export_evidence(&self) -> Result<PathBuf> {
        let desktop = &self.desktop;
        desktop.activate(&testid_selector("export")).await?;
        desktop.choose_in_menu(&testid_selector("export-evidence")).await?;
        desktop.activate(&testid_selector("export-confirm")).await?;
        desktop.wait_for("exported").await?;
        desktop.download_path(".evidence.json").await
    }

    /// Searches in the command palette, moves to the wanted hit and opens it.
    async fn search(&self, query: &str, hit: &str) -> TestResult {
        let desktop = &self.desktop;
        desktop.press_chord(CONTROL, 'k', 1).await?;
        desktop
            .find(&format!("{}:focus", testid_selector("palette-field")))
            .await?;
        desktop.press_keys(query.chars()).await?;
        desktop.find(hit).await?;
        // A hit selected by keyboard stays selected when more results arrive.
        desktop.press_keys([ARROW_DOWN, ARROW_UP]).await?;
        let deadline = Instant::now() + TIMEOUT;
        let distance = "const all = [...document.querySelectorAll('#palette-hits [role=option]')];
            return all.findIndex((one) => one.matches(arguments[0])) - all.findIndex((one) => one.ariaSelected === 'true');";
        while let Some(distance) = desktop
            .page()
            .execute(distance, vec![json!(hit)])
            .await?
            .as_i64()
            .filter(|distance| *distance != 0)
        {
            desktop
                .press_keys([if distance > 0 { ARROW_DOWN } else { ARROW_UP }])
                .await?;
            if Instant::now() >= deadline {
                return Err(format!("the arrow keys never come to {hit}").into());
            }
        }
        desktop.press_keys([ENTER]).await?;
        desktop.wait_for_count(&testid_selector("palette-field"), 0).await
    }

    /// Opens the form of an action on the open subject, from its button or the menu.
    async fn open_form(&mut self, kind: &str) -> TestResult {
        let desktop = &self.desktop;
        desktop
            .activate_action(&testid_selector(&format!("action-{kind}")))
            .await?;
        desktop.wait_for(&format!("form-{kind}")).await?;
        kind.clone_into(&mut self.kind);
        Ok(())
    }

    /// Reviews and signs the open form, skipping the grace period.
    async fn sign(&self, state: &str, mut audit: Option<&mut ScreenAudit>) -> TestResult {
        let desktop = &self.desktop;
        desktop.wait_for("review").await?;
        let form = desktop
            .find(".sr-form")
            .await?
            .attr("data-testid")
            .await?
            .unwrap_or_default();
        if let Some(audit) = &mut audit {
            audit.audit(desktop, &form, self.language).await?;
        }
        desktop.press_chord(CONTROL, ENTER, 1).await?;
        desktop.wait_for("review-screen").await?;
        if let Some(audit) = audit {
            audit.audit(desktop, &format!("{form}-review"), self.language).await?;
        }
        desktop.activate(&testid_selector("sign")).await?;
        desktop.wait_for_count("[data-testid=review-screen]", 0).await?;
        // The notice of a recall's letters takes the place of the confirmation.
        let notice = "[data-testid=signing-signed], [data-testid=exported]";
        desktop.find(notice).await?;
        if state.is_empty() {
            return Ok(());
        }
        let entry = format!("[data-testid='entry-{}'] [data-testid=state-{state}]", self.kind);
        desktop.find(&entry).await?;
        Ok(())
    }
}
