//! Tests killing a desktop process at a write or sync while it handles a message, then resending the message.

use super::desktop::DesktopSnapshot;
use super::{BYZANTINE_FIRM, Desktop, ExchangeClient, ExchangeRequest, OWN_FIRM, RecordSigner};
use ledger::{Hash, Record, SecretKey};
use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _};
use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};

/// Key seed of the sending peer, which is a contact of the process.
const SENDER_SEED: [u8; 32] = [99; 32];

/// A desktop running as a child process.
struct DesktopProcess {
    child: Child,
    address: SocketAddr,
}

impl DesktopProcess {
    fn start(desktop: &Desktop) -> Self {
        let key = desktop.secret().map(|byte| byte.to_string()).join(",");
        let parties = &desktop.world.parties;
        let mut child = Command::new(env!("CARGO_BIN_EXE_sealroad-peer-child"))
            .arg(desktop.folder())
            .arg(key)
            .arg(SecretKey::from_seed(&SENDER_SEED).public().to_string())
            .args([parties[OWN_FIRM].to_string(), parties[BYZANTINE_FIRM].to_string()])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::inherit())
            .spawn()
            .unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap())
            .read_line(&mut line)
            .unwrap();
        Self {
            child,
            address: line.trim().parse().unwrap(),
        }
    }

    /// Attaches `strace` to kill the process when any of its threads makes its n-th such system call.
    fn kill_at(&self, calls: &str, nth: usize) -> Child {
        let mut strace = Command::new("strace")
            .args(["-f", "-o", "/dev/null", "-p", &self.child.id().to_string()])
            .args([
                "-e",
                &format!("trace={calls}"),
                "-e",
                &format!("inject={calls}:signal=KILL:when={nth}"),
            ])
            .stderr(Stdio::piped())
            .spawn()
            .expect("strace does not run here: please install Debian's package strace");
        // `strace` reports on stderr when it has attached.
        let mut stderr = strace.stderr.take().unwrap();
        let mut text = String::new();
        let mut byte = [0];
        while !text.contains("attached") {
            let read = stderr.read(&mut byte).unwrap();
            assert!(read > 0, "strace cannot hold a process here: {text}");
            text.push(char::from(byte[0]));
        }
        std::thread::spawn(move || std::io::copy(&mut stderr, &mut std::io::sink()));
        strace
    }
}

impl Drop for DesktopProcess {
    fn drop(&mut self) {
        // The process may already be dead, as these tests intend.
        let _dead = self.child.kill();
        let _ended = self.child.wait();
    }
}

/// Asserts that the outbox is a prefix of the sent records and contains every acknowledged one.
fn assert_stored_prefix(state: &DesktopSnapshot, ids: &[Hash], acknowledged: &[Hash], label: &str) {
    let known = state.outbox.len();
    assert_eq!(
        state.outbox,
        ids[..known.min(ids.len())],
        "{label}: kept is no beginning of what was told"
    );
    assert!(
        acknowledged.iter().all(|id| state.outbox.contains(id)),
        "{label}: what it said it had is gone"
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: strace")]
fn kill_during_message_loses_no_acknowledged_record() {
    let mut ends = BTreeMap::<String, u64>::new();
    for (calls, nth) in [
        ("pwrite64", 1),
        ("pwrite64", 2),
        ("pwrite64", 4),
        ("pwrite64", 8),
        ("pwrite64", 16),
        ("pwrite64", 24),
        ("fsync,fdatasync", 1),
        ("fsync,fdatasync", 2),
        // Network writes: the second is the first after the handshake.
        ("sendto,writev", 2),
        ("sendto,writev", 3),
    ] {
        let label = format!("{calls} {nth}");
        let mut desktop = Desktop::new("desk-killed");
        let mut author = RecordSigner::new(&desktop.world);
        let records: Vec<Record> = (0..8)
            .flat_map(|number| author.pack_and_offer(BYZANTINE_FIRM, OWN_FIRM, &format!("killed-{number}")))
            .collect();
        let ids: Vec<Hash> = records.iter().map(Record::id).collect();
        let message = ExchangeRequest::from_records(&records);
        let mut descriptor = desktop.descriptor();
        desktop.close();
        let mut process = DesktopProcess::start(&desktop);
        descriptor.addresses = vec![process.address.into()];
        let network = desktop.world.genesis.network();
        let mut strace = process.kill_at(calls, nth);
        let result = ExchangeClient::connect(network, &SENDER_SEED, &descriptor).send(&message);
        let acknowledged = match &result {
            Ok(answer) => answer.have.clone(),
            Err(_) => Vec::new(),
        };
        let died = result.is_err();
        if died {
            // Wait for the process to exit before reopening its folder.
            let _ended = process.child.wait();
        }
        drop(process);
        let _ended = strace.wait();
        desktop.open_offline();
        let state = desktop.snapshot();
        assert_stored_prefix(&state, &ids, &acknowledged, &label);
        *ends
            .entry(format!(
                "{} after {} of 32",
                if died { "died" } else { "lived" },
                state.outbox.len()
            ))
            .or_default() += 1;
        // After a resend, every record is stored exactly once.
        desktop.add_contact(SecretKey::from_seed(&SENDER_SEED).public(), BYZANTINE_FIRM, Vec::new());
        let again = ExchangeClient::with_key(&desktop, &SENDER_SEED).send(&message).unwrap();
        assert_eq!(again.have, ids, "{label}");
        assert_eq!(desktop.snapshot().outbox, ids, "{label}");
        assert!(desktop.node().fsck().unwrap().clean, "{label}");
        desktop.assert_still_syncs();
    }
    println!("{ends:?}");
    assert!(
        ends.iter().any(|(end, _)| end.starts_with("died")),
        "nothing was killed: {ends:?}"
    );
}
