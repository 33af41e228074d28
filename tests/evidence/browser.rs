//! Drives headless Chromium through WebDriver.

use std::error::Error;
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Instant;

use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use fantoccini::{Client, ClientBuilder, Locator};
use serde_json::{Value, json};
use test_support::ports::reserve_range;
use test_support::{ProcessGroup, TIMEOUT};

type Result<T, E = Box<dyn Error>> = std::result::Result<T, E>;

/// No sandbox, which is unavailable to root in a container, and no background network access.
const CHROMIUM_FLAGS: [&str; 10] = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--lang=en-GB",
    "--window-size=1000,1400",
];

/// A browser instance with a fresh profile.
pub struct Chromium {
    page: Client,
    _driver: ProcessGroup,
}

impl Chromium {
    /// Opens a page from disk.
    pub async fn open(file: &Path, profile: &Path) -> Result<Self> {
        Self::open_with(file, profile, json!({})).await
    }

    /// Like `open`, but emulates the screen of a small phone.
    pub async fn open_mobile(file: &Path, profile: &Path) -> Result<Self> {
        let metrics = json!({"width": 375, "height": 667, "pixelRatio": 2, "touch": false});
        Self::open_with(file, profile, json!({"mobileEmulation": {"deviceMetrics": metrics}})).await
    }

    async fn open_with(file: &Path, profile: &Path, mut options: Value) -> Result<Self> {
        fs::create_dir_all(profile)?;
        // With `--port=0` the driver picks a port that is free for IPv6, and exits if a socket has it for IPv4.
        let port = reserve_range(1);
        let mut driver = ProcessGroup::start(
            Command::new("chromedriver")
                .arg(format!("--port={port}"))
                .env("XDG_CONFIG_HOME", profile)
                .env("XDG_CACHE_HOME", profile)
                .stdout(Stdio::piped())
                .stderr(Stdio::null()),
        )?;
        wait_until_listening(&mut driver)?;
        let own = format!("--user-data-dir={}", profile.join("browser").display());
        let mut flags: Vec<&str> = CHROMIUM_FLAGS.to_vec();
        flags.push(&own);
        options["args"] = json!(flags);
        let Value::Object(capabilities) = json!({"browserName": "chrome", "goog:chromeOptions": options}) else {
            return Err("capabilities are an object".into());
        };
        let connector = hyper_util::client::legacy::connect::HttpConnector::new();
        let page = ClientBuilder::new(connector)
            .capabilities(capabilities)
            .connect(&format!("http://127.0.0.1:{port}"))
            .await?;
        page.goto(&format!("file://{}", file.display())).await?;
        Ok(Self { page, _driver: driver })
    }

    /// Goes to another address.
    #[allow(dead_code, reason = "the window's tests do not use it")]
    pub async fn visit(&self, address: &str) -> Result<()> {
        Ok(self.page.goto(address).await?)
    }

    /// Waits for an element that matches the selector.
    pub async fn find(&self, selector: &str) -> Result<Element> {
        let found = self.page.wait().at_most(TIMEOUT);
        let found = found.for_element(Locator::Css(selector)).await;
        Ok(found.map_err(|error| format!("no {selector} on the page: {error}"))?)
    }

    /// Counts the elements that currently match the selector.
    pub async fn count(&self, selector: &str) -> Result<usize> {
        Ok(self.page.find_all(Locator::Css(selector)).await?.len())
    }

    /// Uses the element that matches the selector. A page that is drawn again meanwhile has replaced it by a new one.
    async fn with_element<T>(&self, selector: &str, act: impl AsyncFn(Element) -> Result<T, CmdError>) -> Result<T> {
        let started = Instant::now();
        loop {
            match act(self.find(selector).await?).await {
                Err(error) if error.is_stale_element_reference() && started.elapsed() < TIMEOUT => {}
                outcome => return Ok(outcome?),
            }
        }
    }

    pub async fn text(&self, selector: &str) -> Result<String> {
        let read = async |element: Element| element.prop("textContent").await;
        let text = self.with_element(selector, read).await?;
        Ok(text.unwrap_or_default())
    }

    /// Selects a file in the file input next to a button.
    pub async fn upload(&self, button: &str, file: &Path) -> Result<()> {
        let picker = format!("span:has(> #{button}) > input[type=file]");
        let path = file.to_str().ok_or("the path is no text")?;
        self.with_element(&picker, async |element| element.send_keys(path).await)
            .await
    }

    pub async fn choose_language(&self, language: &str) -> Result<()> {
        self.with_element(&format!("#language-{language}"), async |element| element.click().await)
            .await
    }

    /// Waits until the verdict lists a fact with this text.
    pub async fn wait_for_fact(&self, text: &str) -> Result<()> {
        let xpath = format!("//dd[text()='{text}']");
        let found = self.page.wait().at_most(TIMEOUT);
        let found = found.for_element(Locator::XPath(&xpath)).await;
        found.map_err(|error| format!("no verdict on {text}: {error}"))?;
        Ok(())
    }

    pub async fn run_script(&self, script: &str) -> Result<Value> {
        Ok(self.page.execute(script, Vec::new()).await?)
    }

    /// Writes a screenshot to `target/screenshots/verify-page/NAME.png`.
    pub async fn save_screenshot(&self, name: &str) -> Result<()> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("../screenshots/verify-page");
        fs::create_dir_all(&folder)?;
        let picture = self.page.screenshot().await?;
        Ok(fs::write(folder.join(format!("{name}.png")), picture)?)
    }

    /// Closes the browser; the driver process exits when this value is dropped.
    pub async fn close(self) -> Result<()> {
        Ok(self.page.clone().close().await?)
    }
}

/// Reads the driver's output up to `ChromeDriver was started successfully on port 38123.`
fn wait_until_listening(driver: &mut ProcessGroup) -> Result<()> {
    let mut last_line = String::new();
    for line in BufReader::new(driver.take_stdout()?).lines() {
        last_line = line?;
        if last_line.contains("successfully on port ") {
            return Ok(());
        }
    }
    Err(format!("chromedriver did not start: {last_line}").into())
}
