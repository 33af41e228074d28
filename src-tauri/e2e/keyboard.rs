//! Drives the window by keyboard only: Tab and Shift+Tab move the focus, Enter and Space activate, arrows move through
//! options.

use std::{error::Error, time::Instant};

use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use serde_json::{Value, json};
use tokio::time;

use crate::desktop::{Desktop, POLL_INTERVAL, TIMEOUT};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// WebDriver codes of non-printing keys (W3C WebDriver, section 15.4.2).
pub const TAB: char = '\u{E004}';
pub const ENTER: char = '\u{E007}';
pub const SHIFT: char = '\u{E008}';
pub const CONTROL: char = '\u{E009}';
pub const ESCAPE: char = '\u{E00C}';
pub const ARROW_UP: char = '\u{E013}';
pub const ARROW_DOWN: char = '\u{E015}';

/// A script that counts the Tab presses, negative for backwards, from the focus to an element or its first focusable
/// descendant.
const TAB_DISTANCE_SCRIPT: &str = "const [selector] = arguments;
    const part = document.querySelector(selector);
    if (!part) return 'none';
    const skipped = '[inert], details:not([open]) > :not(summary)';
    const able = (one) => one.tabIndex >= 0 && !one.disabled && one.getClientRects().length > 0 && !one.closest(skipped);
    const first = (one) => {
        if (one.type !== 'radio') return true;
        const all = [...document.getElementsByName(one.name)];
        return (all.find((other) => other.checked) ?? all[0]) === one;
    };
    const all = [...document.querySelectorAll('a[href], button, input, select, summary, textarea, [tabindex]')]
        .filter((one) => able(one) && first(one));
    const wanted = all.find((one) => part.contains(one));
    if (!wanted) return 'out of reach';
    const here = document.activeElement;
    const to = all.indexOf(wanted);
    // A heading has the focus after a change of page, and Tab goes on from there.
    const before = all.filter((one) => one !== here && one.compareDocumentPosition(here) & Node.DOCUMENT_POSITION_FOLLOWING).length;
    return all.includes(here) || to < before ? to - before : to - before + 1;";

/// A script that reports whether a combobox offers the wanted option and whether that option is highlighted.
const OPTION_STATE_SCRIPT: &str = "const [selector, wanted] = arguments;
    const field = document.querySelector(selector);
    const list = document.getElementById(field?.getAttribute('aria-controls') ?? '');
    const all = [...(list?.querySelectorAll('[role=option]') ?? [])].filter((one) => one.offsetParent !== null);
    if (!all.some((one) => one.textContent.includes(wanted))) return 'none';
    return all.find((one) => one.dataset.comboboxSelected)?.textContent.includes(wanted) ? 'here' : 'elsewhere';";

impl Desktop {
    /// Presses keys one after the other, wherever the focus is.
    pub async fn press_keys(&self, keys: impl IntoIterator<Item = char>) -> Result<()> {
        let mut actions = KeyActions::new("keyboard".to_owned());
        for value in keys {
            actions = actions.then(KeyAction::Down { value }).then(KeyAction::Up { value });
        }
        Ok(self.page().perform_actions(actions).await?)
    }

    /// Presses a key while another is held.
    pub async fn press_chord(&self, held: char, value: char, times: usize) -> Result<()> {
        let mut actions = KeyActions::new("keyboard".to_owned()).then(KeyAction::Down { value: held });
        for _ in 0..times {
            actions = actions.then(KeyAction::Down { value }).then(KeyAction::Up { value });
        }
        Ok(self
            .page()
            .perform_actions(actions.then(KeyAction::Up { value: held }))
            .await?)
    }

    /// Waits for an element. If its form has folded it, returns the selector of the button that shows it.
    pub async fn fold_button(&self, selector: &str) -> Result<Option<String>> {
        self.find(selector).await?;
        let script = "return document.querySelector(arguments[0])?.closest('[data-fold]')?.dataset.fold ?? null";
        let id = self.page().execute(script, vec![json!(selector)]).await?;
        Ok(id.as_str().map(|id| format!("[id=\"{id}\"]")))
    }

    /// Moves the focus by Tab to, or into, the element that matches a selector, and unfolds it first if need be.
    pub async fn tab_to(&self, selector: &str) -> Result<()> {
        if let Some(button) = self.fold_button(selector).await? {
            self.tab_to_shown(&button).await?;
            self.press_keys([ENTER]).await?;
        }
        self.tab_to_shown(selector).await
    }

    async fn tab_to_shown(&self, selector: &str) -> Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let distance = self.page().execute(TAB_DISTANCE_SCRIPT, vec![json!(selector)]).await?;
            match distance.as_i64() {
                Some(0) => return Ok(()),
                Some(distance) => {
                    let times = usize::try_from(distance.unsigned_abs())?;
                    if distance > 0 {
                        self.press_keys([TAB].repeat(times)).await?;
                    } else {
                        self.press_chord(SHIFT, TAB, times).await?;
                    }
                }
                None => time::sleep(POLL_INTERVAL).await,
            }
            if Instant::now() >= deadline {
                let shown = self.page_text().await;
                return Err(format!("{selector} cannot be reached by Tab: {distance}; the page shows: {shown}").into());
            }
        }
    }

    /// Moves the focus there and presses Enter.
    pub async fn activate(&self, selector: &str) -> Result<()> {
        self.tab_to(selector).await?;
        self.press_keys([ENTER]).await
    }

    /// Replaces a field's content by typing.
    pub async fn type_into(&self, selector: &str, text: &str) -> Result<()> {
        self.tab_to(selector).await?;
        self.press_chord(CONTROL, 'a', 1).await?;
        self.press_keys(text.chars()).await
    }

    /// Focuses a field and inserts a text at once, like pasting.
    pub async fn paste(&self, selector: &str, text: &str) -> Result<()> {
        self.tab_to(selector).await?;
        let paste = "document.execCommand('insertText', false, arguments[0])";
        self.page().execute(paste, vec![json!(text)]).await?;
        Ok(())
    }

    /// Types into a combobox and selects the option that contains `wanted` with the arrow keys.
    pub async fn pick_option(&self, selector: &str, typed: &str, wanted: &str) -> Result<()> {
        self.tab_to(selector).await?;
        if typed.is_empty() {
            self.press_keys([ARROW_DOWN]).await?;
        } else {
            self.press_chord(CONTROL, 'a', 1).await?;
            self.press_keys(typed.chars()).await?;
        }
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let offered = self
                .page()
                .execute(OPTION_STATE_SCRIPT, vec![json!(selector), json!(wanted)])
                .await?;
            match offered.as_str() {
                Some("here") => return self.press_keys([ENTER]).await,
                Some("elsewhere") => self.press_keys([ARROW_DOWN]).await?,
                _ => time::sleep(POLL_INTERVAL).await,
            }
            if Instant::now() >= deadline {
                let shown = self.page_text().await;
                return Err(format!("{selector} never offers {wanted:?}; the page shows: {shown}").into());
            }
        }
    }

    /// Moves down an open menu to the item that matches a selector and activates it.
    pub async fn choose_in_menu(&self, selector: &str) -> Result<()> {
        self.find(selector).await?;
        let deadline = Instant::now() + TIMEOUT;
        let is_focused = "return document.querySelector(arguments[0]) === document.activeElement";
        while self.page().execute(is_focused, vec![json!(selector)]).await? != Value::Bool(true) {
            // A record that arrives meanwhile may give the action a button of its own.
            if self.count(&format!("{selector}:not([role=menu] *)")).await? > 0 {
                self.press_keys([ESCAPE]).await?;
                return self.activate(selector).await;
            }
            self.press_keys([ARROW_DOWN]).await?;
            if Instant::now() >= deadline {
                return Err(format!("the arrow keys never come to {selector}").into());
            }
        }
        self.press_keys([ENTER]).await
    }
}
