//! The libFuzzer entry point for the fuzz targets. `SEALROAD_FUZZ_TARGET` selects a target; `SEALROAD_FUZZ_SEEDS`
//! instead writes its seeds and dictionary to that folder, and `SEALROAD_FUZZ_LIST` lists all targets. `cargo xtask
//! fuzz` does both.

#![no_main]

use sealroad_tests::strangers::world::World;
use sealroad_tests::strangers::{TARGETS, Target, seeds};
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
static ALLOCATOR: Counted = Counted;

// SAFETY: all allocation is delegated to the system allocator; this only adds counting.
unsafe impl GlobalAlloc for Counted {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let allocated = HELD
            .fetch_add(layout.size(), Ordering::Relaxed)
            .wrapping_add(layout.size());
        let limit = MOST.load(Ordering::Relaxed);
        if allocated > limit && allocated < usize::MAX / 2 {
            MOST.store(usize::MAX, Ordering::Relaxed);
            eprintln!("reading holds more than {limit} bytes of memory");
            std::process::abort();
        }
        // SAFETY: the layout is the caller's.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        HELD.fetch_sub(layout.size(), Ordering::Relaxed);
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
    abort_unless_borne();
    if std::env::var_os("SEALROAD_FUZZ_LIST").is_some() {
        list();
        std::process::exit(0);
    }
    let name = std::env::var("SEALROAD_FUZZ_TARGET").unwrap_or_default();
    let target = Target::named(&name).unwrap_or_else(|| panic!("SEALROAD_FUZZ_TARGET names no target: {name:?}"));
    let _world = World::get();
    if let Ok(folder) = std::env::var("SEALROAD_FUZZ_SEEDS") {
        write_seeds(Path::new(&folder), target);
        std::process::exit(0);
    }
    assert!(TARGET.set(target).is_ok(), "started twice");
}

/// Prints one line of JSON per target.
fn list_targets() {
    for Target {
        name, reads, longest, ..
    } in TARGETS
    {
        println!(r#"{{"name":"{name}","reads":"{reads}","longest":{longest}}}"#);
    }
}

fn write_seeds(folder: &Path, target: &Target) {
    let corpus = folder.join("seeds");
    std::fs::create_dir_all(&corpus).expect("a folder for the seeds");
    for (at, seed) in seeds::of(target.name).iter().enumerate() {
        std::fs::write(corpus.join(format!("{at:03}")), seed).expect("a seed is written");
    }
    let tokens = seeds::words(target.name);
    let lines: Vec<String> = tokens.iter().map(|token| format!("{token:?}\n")).collect();
    std::fs::write(folder.join("words"), lines.concat()).expect("the words are written");
}

libfuzzer_sys::fuzz_target!(
    init: start(),
    |bytes: &[u8]| {
        let Some(target) = TARGET.get() else { return };
        MOST.store(HELD.load(Ordering::Relaxed).saturating_add(target.memory), Ordering::Relaxed);
        target.read(bytes);
        MOST.store(usize::MAX, Ordering::Relaxed);
    }
);
