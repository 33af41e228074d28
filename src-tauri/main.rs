//! The Tauri desktop shell: three commands and one event. All use cases live in `app`; this file only passes values
//! between it and the web view.

#![cfg_attr(not(debug_assertions), windows_subsystem = "windows")]

use std::{
    env,
    error::Error,
    ffi::{OsStr, OsString},
    path::{Path, PathBuf},
    process::ExitCode,
    sync::Arc,
};

use app::lifecycle::closing::Closing;
use app::platform;
use app::storage::downloads::{Downloads, SavedFile};
use app::{App, ErrorCode, Options, UserError};
use serde_json::{Value, json};
use tauri::{AppHandle, Builder, Emitter, Manager, State, Window, WindowEvent};

/// The Tauri event that notifies the page of changes.
const CHANGE_EVENT: &str = "sealroad";

const USAGE: &str = "usage: sealroad-desktop [--data DIR]\n  --data DIR  the ledger folder (default: this user's own)";

/// The opened ledger, or the error from opening it. The window opens in both cases, so that the error is shown on
/// screen in the user's language.
struct AppState(Result<Arc<App>, Value>);

/// Handles one request from the page on a blocking thread, so that an import or a search does not freeze the window.
#[tauri::command]
async fn call(state: State<'_, AppState>, request: Value) -> Result<Value, Value> {
    let app = state.0.clone()?;
    tauri::async_runtime::spawn_blocking(move || app.call(request))
        .await
        .unwrap_or_else(|error| Err(internal_error(&error)))
}

/// Saves a file. It is no call, because `sealroad serve` leaves saving to the browser.
#[tauri::command]
async fn save_file(handle: AppHandle, name: String, content: String) -> Result<SavedFile, Value> {
    run_blocking(move || handle.state::<Downloads>().save(&name, &content)).await
}

/// Shows a file that `save_file` has saved in its folder, or opens it with the system's program for it.
#[tauri::command]
async fn show_file(handle: AppHandle, path: String, in_folder: bool) -> Result<(), Value> {
    run_blocking(move || {
        let file = handle.state::<Downloads>().find(&path, in_folder)?;
        let open = |path: &Path| tauri_plugin_opener::open_path(path, None::<&str>);
        let shown = match file.parent().filter(|_| in_folder) {
            // Not every file manager on Linux can select a file.
            Some(folder) => tauri_plugin_opener::reveal_item_in_dir(&file).or_else(|_| open(folder)),
            None => open(&file),
        };
        shown.map_err(|error| UserError::file(&file, &std::io::Error::other(error)))
    })
    .await
}

async fn run_blocking<T: Send + 'static>(work: impl FnOnce() -> app::Result<T> + Send + 'static) -> Result<T, Value> {
    match tauri::async_runtime::spawn_blocking(work).await {
        Ok(outcome) => outcome.map_err(|error| json!(error)),
        Err(error) => Err(internal_error(&error)),
    }
}

/// The error returned to the page when a request is aborted by an internal fault.
fn internal_error(error: &dyn Error) -> Value {
    json!(UserError::new(ErrorCode::ProgramFault).with("what", error))
}

fn main() -> ExitCode {
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    let data = match parse_data_folder(&arguments) {
        Ok(data) => data,
        Err(argument) => {
            eprintln!("sealroad-desktop: {} is not understood\n{USAGE}", argument.display());
            return ExitCode::from(2);
        }
    };
    configure_webkit(&arguments);
    match open_window(data) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("sealroad-desktop: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Parses `--data DIR` or `--data=DIR`; the error is the first unrecognised argument.
fn parse_data_folder(arguments: &[OsString]) -> Result<Option<PathBuf>, &OsStr> {
    let mut data = None;
    let mut rest = arguments.iter();
    while let Some(argument) = rest.next() {
        let folder = if argument == "--data" {
            rest.next().map(PathBuf::from)
        } else {
            argument
                .to_str()
                .and_then(|text| text.strip_prefix("--data="))
                .map(PathBuf::from)
        };
        data = Some(folder.ok_or(argument.as_os_str())?);
    }
    Ok(data)
}

/// Configures WebKitGTK to use less memory. It reads these environment variables only once, so the program re-executes
/// itself with the missing ones before any thread starts; values set by the user are respected.
#[cfg(target_os = "linux")]
fn configure_webkit(arguments: &[OsString]) {
    use std::{os::unix::process::CommandExt, process::Command};
    /// JavaScriptCore (`OptionsList.h` of WebKitGTK 2.50) compiles a function after a few hundred calls, which half of
    /// the page's code reaches during start-up. These settings compile only long-running code and collect garbage after
    /// 8 MiB instead of 32.
    const JAVASCRIPT_SETTINGS: [(&str, &str); 5] = [
        ("JSC_thresholdForJITAfterWarmUp", "20000"),
        ("JSC_thresholdForOptimizeAfterWarmUp", "1000000"),
        ("JSC_thresholdForOptimizeAfterLongWarmUp", "1000000"),
        ("JSC_thresholdForOptimizeSoon", "1000000"),
        ("JSC_largeHeapSize", "8388608"),
    ];
    /// Without this, WebKit renders through a software GPU, which costs 100 MiB and half of the start-up time.
    const WITHOUT_GRAPHICS_CARD: [(&str, &str); 1] = [("WEBKIT_DISABLE_DMABUF_RENDERER", "1")];
    let missing: Vec<_> = JAVASCRIPT_SETTINGS
        .iter()
        .chain(WITHOUT_GRAPHICS_CARD.iter().filter(|_| !Path::new("/dev/dri").exists()))
        .filter(|(name, _)| env::var_os(name).is_none())
        .copied()
        .collect();
    if missing.is_empty() {
        return;
    }
    if let Ok(program) = env::current_exe() {
        // `exec` returns only on failure; the window then opens anyway, with more memory and more slowly.
        let error = Command::new(program).args(arguments).envs(missing).exec();
        eprintln!("sealroad-desktop: drawing with WebKit's own settings: {error}");
    }
}

#[cfg(not(target_os = "linux"))]
fn configure_webkit(_arguments: &[OsString]) {}

fn open_window(data: Option<PathBuf>) -> tauri::Result<()> {
    let builder = Builder::default();
    let builder = match data {
        // Registered first, so that a second instance exits before it opens anything.
        None => builder.plugin(tauri_plugin_single_instance::init(|handle, _arguments, _folder| {
            show_window(handle)
        })),
        // With `--data`, each folder may have its own window; the folder lock prevents two on the same one.
        Some(_) => builder,
    };
    builder
        .plugin(tauri_plugin_window_state::Builder::new().build())
        .plugin(tauri_plugin_dialog::init())
        .plugin(tauri_plugin_opener::init())
        .manage(Downloads::default())
        .manage(Closing::default())
        .on_window_event(close_after_backup)
        .invoke_handler(tauri::generate_handler![call, save_file, show_file])
        .setup(move |window| {
            // The window is usable at any size.
            let _fitted = fit_to_screen(window.handle());
            let state = open_app(data.as_deref(), window.handle());
            window.manage(state);
            Ok(())
        })
        .build(tauri::generate_context!())?
        .run(|handle, event| {
            if matches!(event, tauri::RunEvent::Exit) {
                if let Some(app) = opened_app(handle) {
                    app.stop_scripts();
                }
                back_up_on_closing(handle);
            }
        });
    Ok(())
}

/// `preventOverflow` limits only the first size. The remembered one may be from a larger screen.
fn fit_to_screen(handle: &AppHandle) -> tauri::Result<()> {
    let Some(window) = handle.get_webview_window("main") else {
        return Ok(());
    };
    let Some(monitor) = window.current_monitor()? else {
        return Ok(());
    };
    let available = monitor.work_area().size;
    let size = window.inner_size()?;
    let overflows = size.width > available.width || size.height > available.height;
    if overflows && !window.is_fullscreen()? {
        window.maximize()?;
    }
    Ok(())
}

fn opened_app(handle: &AppHandle) -> Option<Arc<App>> {
    handle.try_state::<AppState>()?.inner().0.clone().ok()
}

fn close_after_backup(window: &Window, event: &WindowEvent) {
    let WindowEvent::CloseRequested { api, .. } = event else {
        return;
    };
    let handle = window.app_handle().clone();
    let Some(app) = opened_app(&handle) else { return };
    if !handle.state::<Closing>().request() {
        return;
    }
    api.prevent_close();
    tauri::async_runtime::spawn_blocking(move || {
        if handle.state::<Closing>().back_up(&app) {
            handle.exit(0);
        } else {
            show_window(&handle);
        }
    });
}

fn back_up_on_closing(handle: &AppHandle) {
    if let Some(app) = opened_app(handle) {
        handle.state::<Closing>().finish(&app);
    }
}

/// Opens the ledger and forwards its events to the page.
fn open_app(data: Option<&Path>, handle: &AppHandle) -> AppState {
    let folder = data.map(Path::to_path_buf).or_else(|| app::default_folder().ok());
    app::log_file::init(None, folder.as_deref());
    let options = Options {
        data: data.map(Path::to_path_buf),
    };
    let opened = platform::with_large_stack(|| App::open_repairable(options)).flatten();
    AppState(match opened {
        Ok(app) => {
            let page = handle.clone();
            app.subscribe(Box::new(move |event| {
                // There is no listener before the page loads or after it closes; the page reloads its data when it
                // opens.
                let _ignored = page.emit(CHANGE_EVENT, event);
            }));
            let program = handle.clone();
            app.set_installer_opener(Box::new(move |installer| open_installer(&program, installer)));
            app.serve_scripts();
            Ok(Arc::new(app))
        }
        Err(error) => Err(serde_json::to_value(error).unwrap_or_else(|fault| internal_error(&fault))),
    })
}

/// Hands an installer to the system. Windows cannot replace a running program, so there this one ends.
fn open_installer(handle: &AppHandle, installer: &Path) -> std::io::Result<()> {
    let installer = std::path::absolute(installer)?;
    // Now, so that the installer need not wait for it.
    back_up_on_closing(handle);
    tauri_plugin_opener::open_path(installer, None::<&str>).map_err(std::io::Error::other)?;
    if cfg!(windows) {
        handle.exit(0);
    }
    Ok(())
}

/// Raises the window, as when a second instance starts.
fn show_window(handle: &AppHandle) {
    if let Some(window) = handle.get_webview_window("main") {
        // Wayland may refuse to raise the window; it stays open, so the error is ignored.
        let _shown = window
            .unminimize()
            .and_then(|()| window.show())
            .and_then(|()| window.set_focus());
    }
}
