//! Tests that the derived views and the search index show every saved block, and can be rebuilt at any time.

use crate::common::{LoadGenerator, create_ledger, open, vote_key};
use crate::support::{assert_healthy, populate, query_rows};
use node::{Clock, DataFolder, Node, Options, SavePoint, SystemClock};
use rusqlite::types::Value;
use std::path::Path;
use std::sync::mpsc::channel;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use test_support::TempFolder;

/// All view rows without their row ids, which only reflect insertion order, followed by the progress row.
fn read_view_rows(ledger: &Path) -> Vec<Vec<Value>> {
    let file = ledger.join("views.db");
    let mut rows = query_rows(
        &file,
        "SELECT subject, type, number, name, status, place, at, due, owner, quantity, code, row FROM rows ORDER BY subject",
    )
    .unwrap();
    rows.extend(query_rows(&file, "SELECT height, code, network FROM progress").unwrap());
    rows
}

/// Opens the ledger and waits for its views. Returns their rows and the results of a search.
fn build_views(ledger: &Path) -> (Vec<Vec<Value>>, Vec<String>) {
    let opened = open(ledger).unwrap();
    opened.node.wait_for_views();
    assert_healthy(&opened);
    let (height, newest) = opened.node.views_progress();
    assert_eq!(height, newest);
    let found = opened.node.search("吉林家纺", 100).unwrap();
    let mut found: Vec<String> = found.into_iter().map(|row| row.subject.to_string()).collect();
    found.sort();
    drop(opened);
    (read_view_rows(ledger), found)
}

#[test]
fn missing_or_damaged_views_are_rebuilt_identically() {
    let scratch = TempFolder::new("views");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    populate(&opened.node, SystemClock.now(), 1, 20);
    drop(opened);
    let expected = build_views(&ledger);
    // 16 firms with a product each, 20 shipments with a lot each, and the progress row.
    assert_eq!(expected.0.len(), 2 * 16 + 2 * 20 + 1);
    assert!(!expected.1.is_empty(), "the search finds nothing");

    let file = ledger.join("views.db");
    let intact = std::fs::read(&file).unwrap();
    let corrupt: [(&str, &dyn Fn()); 6] = [
        ("removed", &|| std::fs::remove_file(&file).unwrap()),
        ("garbage", &|| std::fs::write(&file, vec![0xa5; 40_000]).unwrap()),
        ("empty", &|| std::fs::write(&file, []).unwrap()),
        ("cut off", &|| {
            std::fs::write(&file, &intact[..intact.len() / 2]).unwrap()
        }),
        ("of another network", &|| {
            let views = node::open_connection(&file).unwrap();
            views.execute("UPDATE progress SET network = zeroblob(32)", []).unwrap();
        }),
        ("of a newer form", &|| {
            let views = node::open_connection(&file).unwrap();
            views.pragma_update(None, "user_version", 99).unwrap();
        }),
    ];
    for (how, corrupt) in corrupt {
        corrupt();
        let again = build_views(&ledger);
        assert_eq!(again, expected, "views {how}");
    }
}

/// The records of such a block have left the outbox, so a list that did not wait for it would lack them.
#[test]
fn waiting_for_the_views_covers_a_block_that_is_saved_but_not_published() {
    /// A reader that waits for the writer cannot release it, so the writer goes on by itself.
    const WRITER_PAUSE: Duration = Duration::from_millis(500);
    let scratch = TempFolder::new("views");
    let ledger = scratch.join("ledger");
    let network = create_ledger(&ledger);
    let (report_saved, saved) = channel();
    let (release, released) = channel::<()>();
    let released = Mutex::new(released);
    let mut options = Options::new(Some(vote_key()), Arc::new(SystemClock));
    options.failpoint = Some(Arc::new(move |point| {
        if point == SavePoint::AfterBlock {
            report_saved.send(()).unwrap();
            let _released_or_late = released.lock().unwrap().recv_timeout(WRITER_PAUSE);
        }
    }));
    let folder = DataFolder::open(&ledger).unwrap();
    let node = Node::open_with(&folder, options).unwrap();
    let [firms, _] = LoadGenerator::new(network, SystemClock.now(), 1).setup_batches();
    let ticket = node.submit_batch(firms).unwrap();
    saved.recv().unwrap();

    node.wait_for_views();
    let (indexed_height, _) = node.views_progress();

    drop(release);
    ticket.wait().unwrap();
    assert_eq!(indexed_height, node.head().unwrap().height);
}
