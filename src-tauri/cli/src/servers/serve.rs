//! `sealroad serve`: runs the application's loopback endpoint until terminated, with the user interface for a browser.

use super::monitoring;
use crate::output::errln;
use crate::{CliContext, print_json};
use app::lifecycle::endpoint::{self, Endpoint, port_error};
use app::{App, Options, Result};
use axum::Router;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use base::assets;
use serde_json::{Value, json};
use std::sync::Arc;

/// The icon that browsers request by default.
const FAVICON: &str = "favicon.ico";

/// Serves until terminated.
pub(crate) fn serve(context: &CliContext, port: u16) -> Result<u8> {
    crate::client::recreate_lost_ledger(context)?;
    let app = Arc::new(App::open_repairable(Options {
        data: Some(context.folder()?),
    })?);
    match crate::client::unlock_if_known(context, &app) {
        // The window offers the repair.
        Err(error) if error.code == app::ErrorCode::NodeDamaged => {}
        unlocked => unlocked?,
    }
    serve_app(app, port, None, |_, url, token| {
        Ok(json!({ "url": url, "token": token }))
    })
}

/// Builds the line printed once the server is ready, from its address and token.
type ReadyLine = fn(&App, &str, &str) -> Result<Value>;

/// Serves `app` on the loopback address until terminated.
pub(crate) fn serve_app(app: Arc<App>, port: u16, metrics_port: Option<u16>, ready: ReadyLine) -> Result<u8> {
    let ended = run(&app, port, metrics_port, ready);
    app.back_up_on_closing();
    ended
}

/// Returns once the running calls have finished.
fn run(app: &Arc<App>, port: u16, metrics_port: Option<u16>, ready: ReadyLine) -> Result<u8> {
    let server = Endpoint::start(Arc::clone(app), port, Router::new().fallback(get(serve_asset)))?;
    let Endpoint {
        runtime, url, token, ..
    } = &server;
    let terminated = {
        let _context = runtime.enter();
        termination_signal().map_err(|error| port_error(port, &error))?
    };
    let mut line = ready(app, url, token)?;
    if let Some(port) = metrics_port {
        line["metrics"] = endpoint::listen(runtime, port, monitoring::router(Arc::clone(app)))?.into();
    }
    server.publish()?;
    print_json(&line)?;
    // A validator's standard error usually goes to a log, which more people may read than its data folder.
    if line.get("token").is_some() || std::io::IsTerminal::is_terminal(&std::io::stderr()) {
        errln!("{url}/?token={token}");
    }
    runtime.block_on(async {
        tokio::select! {
            () = terminated => {}
            // Without a handler the signal would end the process by itself.
            _ = tokio::signal::ctrl_c() => {}
        }
    });
    Ok(0)
}

/// Resolves on SIGTERM. The handler is installed before the address is printed.
#[cfg(unix)]
pub(crate) fn termination_signal() -> std::io::Result<impl Future<Output = ()>> {
    let mut signal = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())?;
    Ok(async move {
        signal.recv().await;
    })
}

/// Resolves on Ctrl-Break, when the console is closed, and when Windows shuts down.
#[cfg(windows)]
pub(crate) fn termination_signal() -> std::io::Result<impl Future<Output = ()>> {
    use tokio::signal::windows::{ctrl_break, ctrl_close, ctrl_shutdown};
    let mut interrupted = ctrl_break()?;
    let mut closed = ctrl_close()?;
    let mut shut_down = ctrl_shutdown()?;
    Ok(async move {
        tokio::select! {
            _ = interrupted.recv() => {}
            _ = closed.recv() => {}
            _ = shut_down.recv() => {}
        }
    })
}

/// Serves a UI asset; paths without a file extension get `index.html`.
async fn serve_asset(uri: Uri) -> Response {
    let path = uri.path().trim_start_matches('/');
    if path == FAVICON {
        let icon: &'static [u8] = include_bytes!("../../../../icons/icon.ico");
        return ([(header::CONTENT_TYPE, media_type(path))], icon).into_response();
    }
    let found = assets::ui_file(path).map(|file| (path, file));
    let asks_for_file = path.rsplit('/').next().is_some_and(|last| last.contains('.'));
    let found = found.or_else(|| {
        if asks_for_file {
            None
        } else {
            assets::ui_file("index.html").map(|file| ("index.html", file))
        }
    });
    match found {
        Some((name, file)) => ([(header::CONTENT_TYPE, media_type(name))], file).into_response(),
        None => (StatusCode::NOT_FOUND, "not built: npm run build in ui").into_response(),
    }
}

fn media_type(name: &str) -> &'static str {
    match name.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "json" | "map" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "wasm" => "application/wasm",
        _ => "application/octet-stream",
    }
}
