//! Drives one desktop window through WebDriver. Elements are addressed by their `data-testid`.

use std::{
    error::Error,
    fs,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use fantoccini::{
    Client, ClientBuilder, Locator,
    actions::{InputSource, KeyAction, KeyActions},
    elements::Element,
    error::{CmdError, ErrorStatus},
};
use serde_json::{Value, json};
use tokio::{net::TcpStream, time};

use crate::screen::{Display, Driver, Renderer};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Only ends a test that hangs; the benchmarks judge speed.
pub const TIMEOUT: Duration = Duration::from_secs(60);

/// Polling interval while waiting for the page.
pub const POLL_INTERVAL: Duration = Duration::from_millis(50);

const PAGE_SCRIPT: &str = include_str!("page.js");

/// Refusals of a click that end by themselves: a menu fades out above the element, or the page renders it anew.
const PASSING_REFUSALS: [ErrorStatus; 4] = [
    ErrorStatus::ElementClickIntercepted,
    ErrorStatus::ElementNotInteractable,
    ErrorStatus::NoSuchElement,
    ErrorStatus::StaleElementReference,
];

/// The three languages of the product.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    En,
    Zh,
    De,
}

impl Language {
    pub const ALL: [Self; 3] = [Self::En, Self::Zh, Self::De];

    /// The tag used by the language switch.
    pub fn tag(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh",
            Self::De => "de",
        }
    }

    /// The value of the page's `lang` attribute.
    fn html_lang(self) -> &'static str {
        match self {
            Self::En => "en-GB",
            Self::Zh => "zh-CN",
            Self::De => "de-DE",
        }
    }
}

/// The real program in a real window; its processes end on drop.
pub struct Desktop {
    page: Client,
    downloads: PathBuf,
    /// The folder for screenshots.
    screenshots: PathBuf,
    // Fields are dropped in this order: the window first, then its display.
    driver: Driver,
    _display: Display,
}

impl Desktop {
    /// Opens the window on the ledger in `data`.
    pub async fn start(data: &Path) -> Result<Self> {
        Self::start_with_subfolder("solo", data).await
    }

    /// Like `start`; screenshots go to `target/screenshots/SUBFOLDER`.
    pub async fn start_with_subfolder(subfolder: &str, data: &Path) -> Result<Self> {
        let program = Path::new(env!("CARGO_BIN_EXE_sealroad-desktop"));
        Self::open(subfolder, data, program, Renderer::Capturable).await
    }

    /// Opens a program's window with the renderer that users get, which cannot take screenshots.
    pub async fn start_production(program: &Path, data: &Path) -> Result<Self> {
        Self::open("none", data, program, Renderer::Production).await
    }

    async fn open(subfolder: &str, data: &Path, program: &Path, renderer: Renderer) -> Result<Self> {
        let display = Display::start()?;
        let driver = Driver::start(&display, &data.join("window"), renderer)?;
        wait_until_listening(&driver.address).await?;
        let browser = json!({
            "webkitgtk:browserOptions": {
                "binary": program,
                "args": ["--data", data.join("ledger")],
            }
        });
        let Value::Object(capabilities) = browser else {
            return Err("capabilities are an object".into());
        };
        let connector = hyper_util::client::legacy::connect::HttpConnector::new();
        let mut builder = ClientBuilder::new(connector);
        let url = format!("http://{}", driver.address);
        let page = builder.capabilities(capabilities).connect(&url);
        let page = time::timeout(TIMEOUT * 3, page)
            .await
            .map_err(|_| "the window did not open")??;
        Ok(Self {
            page,
            downloads: driver.downloads.clone(),
            screenshots: Path::new(env!("CARGO_MANIFEST_DIR"))
                .join("target/screenshots")
                .join(subfolder),
            driver,
            _display: display,
        })
    }

    /// The WebDriver client of the page.
    pub fn page(&self) -> &Client {
        &self.page
    }

    /// The driver's process id; the window's processes descend from it.
    pub fn driver_pid(&self) -> u32 {
        self.driver.pid()
    }

    /// Selects the language, in the top bar's menu or, on a screen without it, among the buttons.
    pub async fn set_language(&self, language: Language) -> Result<()> {
        let choice = format!("[data-testid=language-{}]", language.tag());
        self.wait_for("language-switch").await?;
        if self.count(&format!("fieldset > {choice}")).await? > 0 {
            self.click_on(&choice).await?;
        } else {
            self.choose_preference(&choice).await?;
        }
        self.find(&format!("html[lang={}]", language.html_lang())).await?;
        Ok(())
    }

    /// Clicks an item of the top bar's menu, and waits until the menu has closed.
    pub async fn choose_preference(&self, item: &str) -> Result<()> {
        self.click("language-switch").await?;
        self.click_on(item).await?;
        self.wait_for_count("[data-testid=scheme-switch]", 0).await
    }

    /// Waits for an element and returns it.
    pub async fn wait_for(&self, testid: &str) -> Result<Element> {
        self.find(&format!("[data-testid=\"{testid}\"]")).await
    }

    /// Like `wait_for`, with a CSS selector.
    pub async fn find(&self, selector: &str) -> Result<Element> {
        self.find_within(selector, TIMEOUT).await
    }

    /// Like `find`, with its own time limit.
    pub async fn find_within(&self, selector: &str, limit: Duration) -> Result<Element> {
        let deadline = Instant::now() + limit;
        loop {
            // Retry if the page re-renders during the lookup.
            let found = self.page.find(Locator::Css(selector)).await;
            match found {
                Ok(element) => return Ok(element),
                Err(error) if Instant::now() >= deadline => {
                    let shown = self.page_text().await;
                    return Err(format!("no {selector} on the page ({error}); it shows: {shown}").into());
                }
                Err(_) => time::sleep(POLL_INTERVAL).await,
            }
        }
    }

    /// Waits until exactly `wanted` elements match the selector.
    pub async fn wait_for_count(&self, selector: &str, wanted: usize) -> Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let found = self.count(selector).await?;
            if found == wanted {
                return Ok(());
            }
            if Instant::now() >= deadline {
                let shown = self.page_text().await;
                return Err(format!("{found} x {selector}, not {wanted}; the page shows: {shown}").into());
            }
            time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Runs a script with one argument until it returns `true`.
    pub async fn wait_for_script(&self, script: &str, argument: &str) -> Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        while self.page.execute(script, vec![json!(argument)]).await? != true {
            if Instant::now() >= deadline {
                return Err(format!("awaited {argument}; the page shows: {}", self.page_text().await).into());
            }
            time::sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    /// Counts the elements that match the selector now.
    pub async fn count(&self, selector: &str) -> Result<usize> {
        let count = "return document.querySelectorAll(arguments[0]).length";
        let found = self.page.execute(count, vec![json!(selector)]).await?;
        Ok(usize::try_from(found.as_u64().ok_or("a count is a number")?)?)
    }

    /// Returns an element's text. Lookup and read are one step, because the page may re-render at any time.
    pub async fn text(&self, testid: &str) -> Result<String> {
        self.wait_for(testid).await?;
        let script = "return document.querySelector(arguments[0])?.textContent ?? ''";
        let found = self
            .page
            .execute(script, vec![json!(format!("[data-testid=\"{testid}\"]"))]);
        Ok(found.await?.as_str().unwrap_or_default().to_owned())
    }

    /// Waits until an element's text contains `expected`.
    pub async fn wait_for_text(&self, testid: &str, expected: &str) -> Result<String> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let text = self.text(testid).await?;
            if text.contains(expected) {
                return Ok(text);
            }
            if Instant::now() >= deadline {
                return Err(format!("{testid:?} never says {expected:?}; it says {text:?}").into());
            }
            time::sleep(POLL_INTERVAL).await;
        }
    }

    pub async fn click(&self, testid: &str) -> Result<()> {
        self.click_on(&format!("[data-testid=\"{testid}\"]")).await
    }

    /// Opens a page from the navigation, also one that is under More or under Settings.
    pub async fn open_page(&self, page: &str) -> Result<()> {
        self.wait_for("nav-settings").await?;
        self.settle().await?;
        if self.count(&format!("[data-testid=nav-{page}]")).await? == 0 {
            let is_setting = ["ledger", "network"].contains(&page);
            self.click(if is_setting { "nav-settings" } else { "nav-more" }).await?;
        }
        self.click(&format!("nav-{page}")).await
    }

    /// Clicks what matches the selector once the page has settled, and again if the click did not reach it.
    pub async fn click_on(&self, selector: &str) -> Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        while !self.try_click(selector).await? {
            if Instant::now() >= deadline {
                let picture = self.screenshot("unreachable").await?;
                let shown = self.page_text().await;
                return Err(format!("no click reaches {selector}; {} shows: {shown}", picture.display()).into());
            }
            time::sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    async fn try_click(&self, selector: &str) -> Result<bool> {
        if self.ask_page("aim", selector).await? != true {
            return Ok(false);
        }
        let clicked = match self.page.find(Locator::Css(selector)).await {
            Ok(element) => element.click().await,
            Err(error) => Err(error),
        };
        match clicked {
            Err(CmdError::Standard(refusal)) if PASSING_REFUSALS.contains(&refusal.error) => {}
            clicked => clicked?,
        }
        Ok(self.ask_page("hasClickLanded", selector).await? == true)
    }

    /// Calls a function of `page.js`.
    async fn ask_page(&self, function: &str, selector: &str) -> Result<Value> {
        let script = format!("{PAGE_SCRIPT} return driver.{function}(arguments[0]);");
        Ok(self.page.execute(&script, vec![json!(selector)]).await?)
    }

    /// Waits until every call has its reply and nothing is loading.
    pub async fn settle(&self) -> Result<()> {
        let script = format!("{PAGE_SCRIPT} return driver.isSettled();");
        self.wait_for_script(&script, "the end of loading").await
    }

    /// Types into a field.
    pub async fn fill(&self, testid: &str, text: &str) -> Result<()> {
        Ok(self.wait_for(testid).await?.send_keys(text).await?)
    }

    /// Types into a combobox and selects the option that contains `wanted`.
    pub async fn choose(&self, testid: &str, typed: &str, wanted: &str) -> Result<()> {
        self.click(testid).await?;
        let field = self.wait_for(testid).await?;
        // The driver refuses an empty text, and a short list needs none.
        if !typed.is_empty() {
            field.send_keys(typed).await?;
        }
        // Find and click in one step: the list re-renders with every response to the typed text.
        let script = "const [field, wanted] = arguments;
            const list = document.getElementById(field.getAttribute('aria-controls'));
            const entry = [...(list?.querySelectorAll('[role=option]') ?? [])].find(
                (one) => one.offsetParent !== null && one.textContent.includes(wanted));
            entry?.click();
            return entry !== undefined;";
        let handle = serde_json::to_value(&field)?;
        let deadline = Instant::now() + TIMEOUT;
        while self.page.execute(script, vec![handle.clone(), json!(wanted)]).await? != Value::Bool(true) {
            if Instant::now() >= deadline {
                let shown = self.page_text().await;
                return Err(format!("{testid} never offers {wanted:?}; the page shows: {shown}").into());
            }
            time::sleep(POLL_INTERVAL).await;
        }
        self.find(&format!("[data-testid=\"{testid}\"]:not([aria-expanded=true])"))
            .await?;
        Ok(())
    }

    /// Presses one key, wherever the focus is.
    pub async fn press(&self, value: char) -> Result<()> {
        let keys = KeyActions::new("keyboard".to_owned())
            .then(KeyAction::Down { value })
            .then(KeyAction::Up { value });
        Ok(self.page.perform_actions(keys).await?)
    }

    /// Types a label and Enter as a scanner does: without a pause between the keys, wherever the focus is.
    pub async fn scan(&self, label: &str) -> Result<()> {
        let mut keys = KeyActions::new("keyboard".to_owned());
        for value in label.chars().chain(['\u{E007}']) {
            keys = keys.then(KeyAction::Down { value }).then(KeyAction::Up { value });
        }
        // Unlike a scanner, the driver waits for the page after each key, so its pace is that of the machine.
        let stop_clock = "Object.defineProperty(KeyboardEvent.prototype, 'timeStamp', { value: performance.now(), configurable: true })";
        self.page.execute(stop_clock, Vec::new()).await?;
        self.page.perform_actions(keys).await?;
        self.page
            .execute("delete KeyboardEvent.prototype.timeStamp", Vec::new())
            .await?;
        Ok(())
    }

    /// Drops a file on an element, with the events of a real drag.
    pub async fn drop_file(&self, testid: &str, file: &Path) -> Result<()> {
        let target = self.wait_for(testid).await?;
        let name = file
            .file_name()
            .ok_or("a file has a name")?
            .to_string_lossy()
            .into_owned();
        let script = "const [target, name, bytes] = arguments;
            const carried = new DataTransfer();
            carried.items.add(new File([new Uint8Array(bytes)], name));
            for (const type of ['dragenter', 'dragover', 'drop']) {
                target.dispatchEvent(new DragEvent(type, { bubbles: true, cancelable: true, dataTransfer: carried }));
            }";
        self.page
            .execute(
                script,
                vec![serde_json::to_value(target)?, json!(name), json!(fs::read(file)?)],
            )
            .await?;
        Ok(())
    }

    /// Waits for a download whose name has this ending and returns its bytes.
    pub async fn read_download(&self, ending: &str) -> Result<Vec<u8>> {
        Ok(fs::read(self.download_path(ending).await?)?)
    }

    /// Like `downloaded`, but returns the path.
    pub async fn download_path(&self, ending: &str) -> Result<PathBuf> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            for entry in fs::read_dir(&self.downloads)? {
                let file = entry?.path();
                // Until it is complete the file has another name.
                if file.to_string_lossy().ends_with(ending) {
                    return Ok(file);
                }
            }
            if Instant::now() >= deadline {
                return Err(format!("no *{ending} was saved in {}", self.downloads.display()).into());
            }
            time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Scrolls until the element is at the top of the page.
    pub async fn scroll_to(&self, testid: &str) -> Result<()> {
        let element = serde_json::to_value(self.wait_for(testid).await?)?;
        self.page
            .execute("arguments[0].scrollIntoView()", vec![element])
            .await?;
        Ok(())
    }

    /// Runs a script that calls its last argument with the answer.
    pub async fn evaluate(&self, script: &str) -> Result<Value> {
        Ok(self.page.execute_async(script, Vec::new()).await?)
    }

    /// Writes a screenshot to `target/screenshots/SUBFOLDER/NAME.png`.
    pub async fn screenshot(&self, name: &str) -> Result<PathBuf> {
        // DOM changes are painted one frame later, and in the right fonts only once those have loaded.
        let painted = "const done = arguments[arguments.length - 1];
            document.fonts.ready.then(() => requestAnimationFrame(() => requestAnimationFrame(() => done(true))));";
        self.evaluate(painted).await?;
        self.save_artifact(&format!("{name}.png"), &self.page.screenshot().await?)
    }

    /// Writes a file to `target/screenshots/SUBFOLDER`.
    pub fn save_artifact(&self, name: &str, bytes: &[u8]) -> Result<PathBuf> {
        let file = self.screenshots.join(name);
        fs::create_dir_all(file.parent().ok_or("a file is in a folder")?)?;
        fs::write(&file, bytes)?;
        Ok(file)
    }

    /// Closes the window as a user does, so that the program exits by itself.
    pub async fn close(self) -> Result<()> {
        match self.page.clone().close().await {
            // The driver may end with its window before it has answered.
            Err(fantoccini::error::CmdError::FailedC(_)) => Ok(()),
            closed => Ok(closed?),
        }
    }

    /// Returns all visible text of the page.
    pub async fn page_text(&self) -> String {
        let body = self.page.execute("return document.body.innerText", Vec::new()).await;
        body.ok()
            .and_then(|text| text.as_str().map(str::to_owned))
            .unwrap_or_else(|| "nothing".to_owned())
    }
}

/// Polls the driver's port, because the driver prints nothing when it is ready.
async fn wait_until_listening(address: &str) -> Result<()> {
    let deadline = Instant::now() + TIMEOUT;
    while TcpStream::connect(address).await.is_err() {
        if Instant::now() >= deadline {
            return Err(format!("WebKitWebDriver never listened on {address}").into());
        }
        time::sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}
