//! The libFuzzer entry point for the fuzz targets. `SEALROAD_FUZZ_TARGET` selects a target; `SEALROAD_FUZZ_SEEDS`
//! instead writes its seeds and dictionary to that folder, and `SEALROAD_FUZZ_LIST` lists all targets. `cargo xtask
//! fuzz` does both.

#![no_main]

use sealroad_tests::fuzz_targets::fixture::FuzzFixture;
use sealroad_tests::fuzz_targets::{TARGETS, Target, seeds};
use std::alloc::{GlobalAlloc, Layout, System};
use std::path::Path;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

static TARGET: OnceLock<&'static Target> = OnceLock::new();

/// An allocator that counts live bytes and aborts when a target exceeds its memory limit.
struct CountingAllocator;

static ALLOCATED_BYTES: AtomicUsize = AtomicUsize::new(0);
static MAX_ALLOCATED_BYTES: AtomicUsize = AtomicUsize::new(usize::MAX);

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

// SAFETY: all allocation is delegated to the system allocator; this only adds counting.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let allocated = ALLOCATED_BYTES
            .fetch_add(layout.size(), Ordering::Relaxed)
            .wrapping_add(layout.size());
        let limit = MAX_ALLOCATED_BYTES.load(Ordering::Relaxed);
        if allocated > limit && allocated < usize::MAX / 2 {
            MAX_ALLOCATED_BYTES.store(usize::MAX, Ordering::Relaxed);
            eprintln!("reading holds more than {limit} bytes of memory");
            std::process::abort();
        }
        // SAFETY: the layout is the caller's.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        ALLOCATED_BYTES.fetch_sub(layout.size(), Ordering::Relaxed);
        // SAFETY: pointer and layout are the caller's.
        unsafe { System.dealloc(pointer, layout) }
    }
}

/// Tolerates panics in the third-party spreadsheet parser, which are caught. A panic in our code aborts, even where it
/// would be caught.
fn install_panic_filter() {
    let before = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        let file = info.location().map_or("", |place| place.file());
        if !["/calamine-", "/zip-", "/quick-xml-"]
            .iter()
            .any(|tolerated| file.contains(tolerated))
        {
            before(info);
        }
    }));
}

fn init_fuzzer() {
    install_panic_filter();
    if std::env::var_os("SEALROAD_FUZZ_LIST").is_some() {
        list_targets();
        std::process::exit(0);
    }
    let name = std::env::var("SEALROAD_FUZZ_TARGET").unwrap_or_default();
    let target = Target::by_name(&name).unwrap_or_else(|| panic!("SEALROAD_FUZZ_TARGET names no target: {name:?}"));
    let _fixture = FuzzFixture::get();
    if let Ok(folder) = std::env::var("SEALROAD_FUZZ_SEEDS") {
        write_seeds(Path::new(&folder), target);
        std::process::exit(0);
    }
    assert!(TARGET.set(target).is_ok(), "started twice");
}

/// Prints one line of JSON per target.
fn list_targets() {
    for Target {
        name, description, max_len, ..
    } in TARGETS
    {
        println!(r#"{{"name":"{name}","reads":"{description}","longest":{max_len}}}"#);
    }
}

fn write_seeds(folder: &Path, target: &Target) {
    let corpus = folder.join("seeds");
    std::fs::create_dir_all(&corpus).expect("a folder for the seeds");
    for (at, seed) in seeds::for_target(target.name).iter().enumerate() {
        std::fs::write(corpus.join(format!("{at:03}")), seed).expect("a seed is written");
    }
    let tokens = seeds::fuzzer_dictionary(target.name);
    let lines: Vec<String> = tokens.iter().map(|token| format!("{token:?}\n")).collect();
    std::fs::write(folder.join("words"), lines.concat()).expect("the words are written");
}

libfuzzer_sys::fuzz_target!(
    init: init_fuzzer(),
    |bytes: &[u8]| {
        let Some(target) = TARGET.get() else { return };
        MAX_ALLOCATED_BYTES.store(ALLOCATED_BYTES.load(Ordering::Relaxed).saturating_add(target.max_memory), Ordering::Relaxed);
        target.run(bytes);
        MAX_ALLOCATED_BYTES.store(usize::MAX, Ordering::Relaxed);
    }
);
