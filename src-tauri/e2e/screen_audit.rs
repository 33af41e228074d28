//! Audits each new screen of a scenario: takes full-length screenshots in the three languages and runs axe on the
//! rendered page, including colour contrast.

use std::{collections::BTreeSet, fs, path::Path};

use serde_json::{Value, json};

use crate::{
    TestResult,
    desktop::{Desktop, Language},
};

/// A script that returns one line per axe violation. It waits for animations first, because fading elements do not have
/// their final colours.
const AXE_SCRIPT: &str = "const done = arguments[arguments.length - 1];
    const ending = document.getAnimations().filter((one) => one.effect.getComputedTiming().endTime < Infinity);
    Promise.allSettled(ending.map((one) => one.finished)).then(() => axe.run({ resultTypes: ['violations'] })).then(
        ({ violations }) => done(violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`))),
        (error) => done([String(error)]));";

/// A script that scrolls to the given viewport, with some overlap, and returns whether more follows.
const SCROLL_SCRIPT: &str = "const page = document.getElementById('page');
    page.scrollTop = arguments[0] * (page.clientHeight - 100);
    return page.scrollHeight - page.scrollTop - page.clientHeight > 40;";

/// Maximum viewports captured per page; only the timeline continues below.
const MAX_VIEWPORTS: usize = 4;

/// The screens audited so far, and those with axe violations.
#[derive(Default)]
pub struct ScreenAudit {
    pub audited: BTreeSet<String>,
    pub with_violations: Vec<String>,
}

impl ScreenAudit {
    /// Writes `screens/LANGUAGE/NAME-PART.png`, runs axe and restores the window's state. Each name is audited once.
    pub async fn audit(&mut self, desktop: &Desktop, name: &str, original: Language) -> TestResult {
        if !self.audited.insert(name.to_owned()) {
            return Ok(());
        }
        let page = desktop.page();
        let others = Language::ALL.into_iter().filter(|other| *other != original);
        for language in others.chain([original]) {
            desktop.set_language(language).await?;
            page.execute("document.getElementById('page').focus()", Vec::new())
                .await?;
            desktop.wait_for_count(".sr-shape", 0).await?;
            for part in 0..MAX_VIEWPORTS {
                let more = page.execute(SCROLL_SCRIPT, vec![json!(part)]).await?;
                desktop
                    .screenshot(&format!("screens/{}/{name}-{}", language.tag(), part + 1))
                    .await?;
                if more != Value::Bool(true) {
                    break;
                }
            }
        }
        page.execute(SCROLL_SCRIPT, vec![json!(0)]).await?;
        if page.execute("return 'axe' in window", Vec::new()).await? != Value::Bool(true) {
            inject_axe(desktop).await?;
        }
        for violation in serde_json::from_value::<Vec<String>>(desktop.evaluate(AXE_SCRIPT).await?)? {
            println!("{name}: {violation}");
            self.with_violations.push(name.to_owned());
        }
        Ok(())
    }
}

/// Injects axe into the page and checks that it detects low-contrast text.
async fn inject_axe(desktop: &Desktop) -> TestResult {
    let axe = Path::new(env!("CARGO_MANIFEST_DIR")).join("ui/node_modules/axe-core/axe.min.js");
    let pale = "document.getElementById('page').insertAdjacentHTML('afterbegin', '<p id=pale style=color:#ccc>Pale words</p>')";
    for script in [&fs::read_to_string(axe)?, pale] {
        desktop.page().execute(script, Vec::new()).await?;
    }
    let found = desktop.evaluate(AXE_SCRIPT).await?.to_string();
    assert!(found.contains("Pale words"), "axe is blind: {found}");
    desktop
        .page()
        .execute("document.getElementById('pale').remove()", Vec::new())
        .await?;
    Ok(())
}

/// Exports a PDF of the open subject in the three languages to `papers/DOCUMENT-LANGUAGE.pdf`.
pub async fn export_pdfs(desktop: &Desktop, document: &str) -> TestResult {
    for tag in Language::ALL.map(Language::tag) {
        desktop.activate("[data-testid=export]").await?;
        desktop
            .choose_in_menu(&format!("[data-testid=paper-language-{tag}]"))
            .await?;
        desktop
            .choose_in_menu(&format!("[data-testid=paper-{document}]"))
            .await?;
        // Only a warning, such as that invoice and packing list disagree, has to be confirmed.
        let saved = tokio::select! {
            saved = desktop.download_path(".pdf") => saved?,
            Ok(()) = desktop.activate("[data-testid=export-confirm]") => desktop.download_path(".pdf").await?,
        };
        desktop.save_artifact(&format!("papers/{document}-{tag}.pdf"), &fs::read(&saved)?)?;
        fs::remove_file(saved)?;
        desktop.wait_for_count("[role=menu]", 0).await?;
    }
    Ok(())
}
