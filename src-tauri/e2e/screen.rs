//! Starts a test's X display and the WebDriver server for its window.

use std::{
    fs,
    io::{self, BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Command, Stdio},
};
use test_support::ProcessGroup;

/// A private X server on a free display number.
pub struct Display {
    /// The value for `DISPLAY`, such as `:99`.
    pub name: String,
    _server: ProcessGroup,
}

impl Display {
    pub fn start() -> io::Result<Self> {
        let mut server = ProcessGroup::start(
            Command::new("Xvfb")
                .args(["-displayfd", "1", "-screen", "0", "1440x900x24", "-nolisten", "tcp"])
                // Otherwise it restarts whenever its last client leaves, and drops one that is just connecting.
                .arg("-noreset")
                .stdout(Stdio::piped())
                .stderr(Stdio::null()),
        )?;
        let mut number = String::new();
        BufReader::new(server.take_stdout()?).read_line(&mut number)?;
        if number.trim().is_empty() {
            return Err(io::Error::other("Xvfb ended without naming a display"));
        }
        Ok(Self {
            name: format!(":{}", number.trim()),
            _server: server,
        })
    }
}

/// How WebKit renders without a GPU.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Renderer {
    /// The only renderer with which the driver can take screenshots (WebKitGTK 2.50.6).
    Capturable,
    /// The renderer that the program selects by itself on such a machine.
    Production,
}

/// The system locale is English; other languages are selected in the UI.
const LOCALE: &str = "en_GB.UTF-8";

/// A WebKitWebDriver process, listening on loopback only.
pub struct Driver {
    pub address: String,
    /// The window's download folder.
    pub downloads: PathBuf,
    driver: ProcessGroup,
}

impl Driver {
    /// Starts the driver. `home` isolates the window's settings from those of the user running the test.
    pub fn start(display: &Display, home: &Path, renderer: Renderer) -> io::Result<Self> {
        let config = home.join("config");
        let downloads = home.join("Downloads");
        fs::create_dir_all(&config)?;
        fs::create_dir_all(&downloads)?;
        let port = test_support::ports::reserve_range(1);
        let disable_dmabuf = if renderer == Renderer::Production { "1" } else { "0" };
        let driver = ProcessGroup::start(
            Command::new("WebKitWebDriver")
                .args([format!("--port={port}"), "--host=127.0.0.1".to_owned()])
                .env("DISPLAY", &display.name)
                // Without this the session request is never answered.
                .env("TAURI_WEBVIEW_AUTOMATION", "true")
                .env("WEBKIT_DISABLE_DMABUF_RENDERER", disable_dmabuf)
                .env("GDK_BACKEND", "x11")
                .env("LANG", LOCALE)
                .env("LANGUAGE", LOCALE)
                // No download folder is configured, so the window must find the usual one.
                .env("HOME", home)
                .env_remove("XDG_DOWNLOAD_DIR")
                .env("XDG_CONFIG_HOME", config)
                .env("XDG_DATA_HOME", home.join("share"))
                .env("XDG_CACHE_HOME", home.join("cache"))
                .env_remove("WAYLAND_DISPLAY")
                // Without a session bus several windows may run at once.
                .env_remove("DBUS_SESSION_BUS_ADDRESS")
                .stdout(Stdio::null())
                .stderr(Stdio::null()),
        )?;
        Ok(Self {
            address: format!("127.0.0.1:{port}"),
            downloads,
            driver,
        })
    }

    /// The driver's process id; the window's processes descend from it.
    pub fn pid(&self) -> u32 {
        self.driver.pid()
    }
}
