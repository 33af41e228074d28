//! Entry point of `sealroad`, the command-line application.

/// Records are allocated on one thread and freed on another, which makes the system allocator lock: a fifth of the time
/// under load. The desktop app sees no such load and uses the system allocator, which returns memory such as the 64 MiB
/// needed to hash a passphrase.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    #[cfg(unix)]
    reexec_with_allocator_options();
    sealroad::run()
}

/// Re-executes a validator or benchmark with options that mimalloc reads only once, before `main`.
#[cfg(unix)]
fn reexec_with_allocator_options() {
    use std::os::unix::process::CommandExt as _;
    /// Milliseconds after which free memory is returned. With the default of a second the OS keeps zeroing pages that
    /// the next large blocks need again, at an eighth of the CPU time per record.
    const PURGE_DELAY: (&str, &str) = ("MIMALLOC_PURGE_DELAY", "10000");
    /// Huge pages keep free memory resident and gain no speed. The feature `no_thp` only stops asking for them, and
    /// some systems use them unasked.
    const NO_HUGE_PAGES: (&str, &str) = ("MIMALLOC_ALLOW_THP", "0");
    let has = |word: &str| std::env::args_os().any(|arg| arg == word);
    let mut unset = match (has("validator"), has("bench")) {
        (true, _) => vec![PURGE_DELAY, NO_HUGE_PAGES],
        (_, true) => vec![PURGE_DELAY],
        _ => return,
    };
    unset.retain(|(name, _)| std::env::var_os(name).is_none());
    if !unset.is_empty()
        && let Ok(exe) = std::env::current_exe()
    {
        // `exec` returns only on failure; the process then continues with the defaults.
        let _failed = std::process::Command::new(exe)
            .args(std::env::args_os().skip(1))
            .envs(unset)
            .exec();
    }
}
