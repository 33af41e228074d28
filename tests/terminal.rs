//! The `sealroad` CLI, built as a binary of the test package so that tests see exactly what users get.

fn main() -> std::process::ExitCode {
    sealroad::run()
}
