//! A recall overtakes a large file on a line as slow as those between China and Europe often are.

use super::attachments::{MEBIBYTE, add_note, large_files, only_order, received};
use super::*;
use std::io::{Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

/// 1 Mbit/s.
const BYTES_A_SECOND: f64 = 125_000.0;
const DELAY: Duration = Duration::from_millis(300);

fn trickle(mut from: TcpStream, mut to: TcpStream) {
    let mut buffer = [0; 8_192];
    let mut delay = DELAY;
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        thread::park_timeout(std::mem::take(&mut delay) + Duration::from_secs_f64(count as f64 / BYTES_A_SECOND));
        if to.write_all(&buffer[..count]).is_err() {
            break;
        }
    }
    let _closed = to.shutdown(Shutdown::Write);
}

/// Returns the address at which a server on loopback is reached over a slow line.
fn slow_line_to(server: SocketAddr) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            let Ok(server) = TcpStream::connect(server) else { return };
            let back = (server.try_clone().unwrap(), client.try_clone().unwrap());
            thread::spawn(move || trickle(client, server));
            thread::spawn(move || trickle(back.0, back.1));
        }
    });
    address
}

/// Returns how long the background threads have taken.
fn wait(is_done: impl Fn() -> bool) -> Duration {
    let started = Instant::now();
    while !is_done() {
        assert!(started.elapsed() < Duration::from_secs(1_800));
        thread::park_timeout(Duration::from_secs(1));
    }
    started.elapsed()
}

#[test]
#[ignore = "long: takes ten minutes"]
fn recalls_overtake_a_report_of_20_mb() {
    let pair = Pair::apart();
    let Pair {
        seller, buyer, store, ..
    } = &pair;
    let mut call = store.connect_call();
    let server = call["setting"]["endpoint"]
        .as_str()
        .unwrap()
        .trim_start_matches("http://");
    call["setting"]["endpoint"] = json!(format!("http://{}", slow_line_to(server.parse().unwrap())));
    (call["call"], call["setting"]["base_url"]) = (json!("partner-storage"), json!(""));
    seller.call(call);
    pair.connect();
    make(seller, "L-2", &seller.subject("product", "LAMP"), 10);
    sell(seller, "SO-1", &pair.to_buyer, 100);
    ship(seller, "S-1", &pair.to_buyer, &[("L-1", 5), ("L-2", 5)]);
    pair.settle();
    let recalled = || {
        rows(buyer, "lots")
            .iter()
            .filter(|lot| lot["status"] == "recalled")
            .count()
    };

    let started = Instant::now();
    add_note(seller, &only_order(seller), "Report", 20 * MEBIBYTE, true);
    for (lot, uploaded, count) in [("L-1", 2, 1), ("L-2", 20, 2)] {
        wait(|| large_files(store).len() >= uploaded);
        // The second one meets the buyer while it is downloading.
        thread::park_timeout(Duration::from_secs(30));
        recall_lot(seller, lot);
        println!("the recall of {lot} took {:?}", wait(|| recalled() == count));
        assert_eq!(received(buyer), (vec!["Ningbo Lamps:\nReport".to_owned()], vec![]));
    }
    wait(|| received(buyer).1 == [20 * MEBIBYTE]);
    println!("the report took {:?}", started.elapsed());
}
