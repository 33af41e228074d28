//! The parts of `cargo xtask test --long`, and what they check beyond the test suites.

use crate::{
    clock::FAKETIME,
    compiler, paths,
    process::Cmd,
    step::{Step, StepKind},
    threshold::{
        Metric::Before,
        Threshold::{self, Contains, Min},
    },
};

/// The part that runs the test suites with `SEALROAD_LONG=1`.
pub const SUITES_PART: &str = "suites";
/// In the order in which they run. None needs another.
pub const PARTS: [&str; 10] = [
    "lint",
    SUITES_PART,
    "future",
    "mutants",
    "fuzz",
    "planted",
    "builds",
    "installs",
    "wine",
    "clone",
];

pub const MIN_UI_TESTS: Threshold = Min(Before("passed"), 900.0);
pub const MIN_PYTHON_TESTS: Threshold = Min(Before("tests in"), 42.0);

/// Cargo's target flags, a name filter and the fewest tests they must select, so that no suite silently drops out.
const MIN_RUST_TESTS: &[(&str, &str, u32)] = &[
    ("--lib", "contracts::", 25),
    ("--lib", "credit::", 25),
    ("--lib", "credit::deposit_model", 3),
    ("--lib", "customs::", 25),
    ("--lib", "duty::tests", 3),
    ("--test alliance", "", 12),
    ("--test byzantine", "", 75),
    ("--test byzantine", "double_vote", 2),
    ("--test calls", "", 1_000),
    ("--lib", "messages::tests::corpus", 4),
    ("--test corpus", "codes::", 4),
    ("--test crash", "", 15),
    ("--test e2e_desktop", "", 5),
    ("--test corpus", "epcis::", 5),
    ("--test evidence", "", 9),
    ("--test faults", "", 9),
    ("--test network", "", 5),
    ("--test power", "", 8),
    ("--test protocol", "", 75),
    ("--test sim", "", 8),
    ("--test terminal", "customs::", 4),
    ("--test tidy", "", 32),
];

const SCREENSHOT_DIR: &str = "target/screenshots";
/// A smaller screenshot is a blank page.
const MIN_SCREENSHOT_BYTES: u32 = 20_000;
/// The screenshots that the window and browser tests must write: their names, and the languages of each.
const SCREENSHOTS: [(&str, &str); 4] = [
    (
        "first-run home goods lot shipments shipment route packages parties ledger record settings verify form review \
         verify-page-accepted verify-page-consistent",
        "en zh de",
    ),
    (
        "journey journey-refused alliance-invitation alliance-join alliance-admission alliance-shipment \
         alliance-network story-contract",
        "en zh",
    ),
    (
        "scan scan-count verify-page-refused alliance-home story-report story-apart story-contradiction story-worklist \
         story-hold story-settled story-repaid story-recall",
        "en",
    ),
    (
        "alliance-goods alliance-plan alliance-offer alliance-offered alliance-verify story-offer story-moved \
         story-late story-credit",
        "zh",
    ),
];

/// Keeps the screenshots of an earlier run from passing the check.
pub fn remove_screenshots() {
    let _may_not_exist = std::fs::remove_dir_all(paths::repo(SCREENSHOT_DIR));
}

fn check(name: &str, line: &str) -> Step {
    Step::new(name, StepKind::Check, Cmd::new(line, 240))
}

fn min(label: &'static str, count: u32) -> Threshold {
    Min(Before(label), count.into())
}

/// Checks that the suites have left nothing out.
fn suite_checks() -> Vec<Step> {
    let screenshots = SCREENSHOTS.iter().flat_map(|(names, languages)| {
        let files = |name| {
            languages
                .split(' ')
                .map(move |language| format!("/{name}-{language}.png"))
        };
        names.split_whitespace().flat_map(files).map(Contains)
    });
    let find = format!("find {SCREENSHOT_DIR} -size +{}c", MIN_SCREENSHOT_BYTES - 1);
    let mut steps = vec![check("screenshots", &find).require(screenshots)];
    steps.extend(MIN_RUST_TESTS.iter().map(|(targets, filter, count)| {
        let list = format!("cargo test --workspace {targets} -- --list {filter}");
        check(&format!("test count {targets} {filter}"), &list).require([min("tests,", *count)])
    }));
    steps.extend([
        check("TypeScript verifier", "npm --prefix ui test -- src/verify").require([min("passed", 500)]),
        check("interoperability", "npm --prefix ui test -- src/verify/tests/interop").require([min("passed", 2)]),
    ]);
    steps
}

/// Runs `cargo xtask test` years from now, at an hour when Hamburg and Shanghai are in the next year and UTC is not.
fn future_steps() -> Vec<Step> {
    // A build inside the run would use up the half hour.
    let build = Cmd::new("cargo test --workspace --no-run", 90).envs(compiler::variables(false));
    let test = Cmd::new(FAKETIME, 240)
        .arg("2029-12-31 23:30:00 UTC")
        .arg(paths::this_program())
        .arg("test")
        .env("TZ", "America/Los_Angeles");
    vec![
        Step::new("build", StepKind::Build, build),
        Step::new("tests in the future", StepKind::Check, test).require([min("passed, 0 failed", 4_000)]),
    ]
}

/// The steps of a part, to be run one after the other: most build a copy of the repository.
pub fn steps(part: &str) -> Vec<Step> {
    let clone = |name, mode| check(name, &format!("sh src-tauri/tools/xtask/scripts/clone.sh {mode}"));
    match part {
        "lint" => vec![check("lint", "cargo xtask lint")],
        SUITES_PART => suite_checks(),
        "future" => future_steps(),
        "mutants" => vec![check("mutants", "cargo xtask mutants").require([min("caught,", 17)])],
        "fuzz" => vec![
            check("fuzzing", "cargo xtask fuzz --seconds 120")
                .require([min("targets clean", 48), min("executions,", 1_000_000)]),
        ],
        "planted" => vec![
            check("fuzzing with planted bugs", "cargo xtask fuzz --planted --seconds 120")
                .require([min("planted bugs found", 5)]),
        ],
        "builds" => vec![check("two builds", "cargo xtask builds")],
        "installs" => vec![check("installs", "cargo xtask installs").require([min("passed, 0 failed", 2)])],
        "wine" => vec![check("Windows under Wine", "cargo xtask wine").require([min("passed, 0 failed", 10)])],
        "clone" => vec![
            clone("fresh clone: test", "test").require([min("passed, 0 failed", 500)]),
            clone("fresh clone: start in a terminal", "terminal")
                .require(["playing the demo", "Accepted"].map(|text| Contains(text.to_owned()))),
            clone("fresh clone: start the window", "window")
                .require([min("colours on the screen", 30), min("bytes of screenshot", 5_000)]),
        ],
        _ => Vec::new(),
    }
}
