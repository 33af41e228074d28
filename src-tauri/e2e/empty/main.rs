//! An empty Tauri window, the baseline for measuring the idle desktop.

fn main() -> tauri::Result<()> {
    tauri::Builder::default().run(tauri::generate_context!("src-tauri/e2e/empty/tauri.conf.json"))
}
