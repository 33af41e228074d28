//! Keeps the window open while the backup on closing is written, so that the user sees it and learns of a failure.

use super::app::App;
use parking_lot::Mutex;
use serde_json::json;
use std::mem;
use workspace::backup::daily;
use workspace::backup::types::DailyBackup;

/// How far closing the window has come.
#[derive(Default)]
pub struct Closing(Mutex<Progress>);

#[derive(Default)]
struct Progress {
    is_requested: bool,
    has_warned: bool,
    is_finished: bool,
}

impl Closing {
    /// Whether the window must wait for [`Self::back_up`]. A second request closes it, in case the drive hangs.
    pub fn request(&self) -> bool {
        !mem::replace(&mut self.0.lock().is_requested, true)
    }

    /// Announces and writes the backup. Returns whether the window may close: it stays to show the first failure.
    pub fn back_up(&self, app: &App) -> bool {
        if app.workspace().is_ok_and(|workspace| !workspace.is_sample()) {
            app.listeners.emit(&json!({ "event": "closing", "failed": null }));
        }
        // What a script wrote after the backup would be missing in it.
        app.stop_scripts();
        app.back_up_on_closing();
        let failed = daily_backup(app).and_then(|backup| backup.failed);
        let mut progress = self.0.lock();
        if failed.is_none() || progress.has_warned {
            progress.is_finished = true;
            return true;
        }
        progress.has_warned = true;
        progress.is_requested = false;
        drop(progress);
        app.serve_scripts();
        app.listeners.emit(&json!({ "event": "closing", "failed": failed }));
        false
    }

    /// Writes the backup if the program ends in another way, such as logging off.
    pub fn finish(&self, app: &App) {
        let is_finished = self.0.lock().is_finished;
        if !is_finished {
            app.back_up_on_closing();
        }
    }
}

/// None before the first run and for a damaged folder, neither of which may keep the window open.
fn daily_backup(app: &App) -> Option<DailyBackup> {
    app.workspace().and_then(|workspace| daily::status(&workspace)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{app_with_firm, call_ok};
    use std::sync::mpsc;
    use test_support::TempFolder;

    #[test]
    fn backup_is_announced_and_a_failure_keeps_the_window_open_once() {
        let data = TempFolder::new("closing");
        let drive = TempFolder::new("closing");
        let app = app_with_firm(&data);
        let (sender, events) = mpsc::channel();
        app.subscribe(Box::new(move |event| drop(sender.send(event))));
        let notices = || -> Vec<&str> {
            let closing = events.try_iter().filter(|event| event["event"] == "closing");
            closing
                .map(|event| if event["failed"].is_null() { "begun" } else { "failed" })
                .collect()
        };
        assert!(Closing::default().back_up(&app));
        assert_eq!(notices(), ["begun"]);

        call_ok(&app, json!({ "call": "set-daily-backup", "folder": drive.0 }));
        assert!(Closing::default().back_up(&app));
        assert_eq!(notices(), ["begun"]);

        std::fs::remove_dir_all(&drive.0).unwrap();
        let closing = Closing::default();
        assert!(closing.request());
        assert!(!closing.request());
        assert!(!closing.back_up(&app));
        assert_eq!(notices(), ["begun", "failed"]);
        assert!(closing.request());
        assert!(closing.back_up(&app));
    }
}
