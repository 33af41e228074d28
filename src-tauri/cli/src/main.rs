//! Entry point of `sealroad`, the command-line application.

/// Records are allocated on one thread and freed on another, which makes the system allocator lock: a fifth of the time
/// under load. The desktop app sees no such load and uses the system allocator, which returns memory such as the 64 MiB
/// needed to hash a passphrase.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    #[cfg(unix)]
    reexec_with_purge_delay();
    sealroad::run()
}

/// Re-executes the process with a longer mimalloc purge delay, which is read only once, before `main`. By default
/// mimalloc returns memory that was free for a second. Under load the next large blocks need it again, so the OS keeps
/// zeroing the same pages, at an eighth of the CPU time per record.
#[cfg(unix)]
fn reexec_with_purge_delay() {
    use std::os::unix::process::CommandExt as _;
    /// Milliseconds after which free memory is returned to the OS.
    const PURGE_DELAY: (&str, &str) = ("MIMALLOC_PURGE_DELAY", "10000");
    let is_high_load = std::env::args_os().any(|arg| arg == "validator" || arg == "bench");
    if is_high_load
        && std::env::var_os(PURGE_DELAY.0).is_none()
        && let Ok(exe) = std::env::current_exe()
    {
        let mut command = std::process::Command::new(exe);
        // `exec` returns only on failure; the process then continues with the default delay.
        let _failed = command
            .args(std::env::args_os().skip(1))
            .env(PURGE_DELAY.0, PURGE_DELAY.1)
            .exec();
    }
}
