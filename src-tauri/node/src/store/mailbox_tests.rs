//! Tests the validator's mailbox: who collects what, quotas, withdrawals and the detection of lost data.

use super::*;
use ledger::SecretKey;
use std::path::PathBuf;

struct Folder(PathBuf);

impl Folder {
    fn new() -> Self {
        let name = format!("sealroad-mailbox-{}", Hash(crate::random().unwrap()));
        let path = std::env::temp_dir().join(name);
        std::fs::create_dir_all(&path).unwrap();
        Self(path)
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        std::fs::remove_dir_all(&self.0).unwrap();
    }
}

fn device(firm: u8, reading: u8) -> DeviceCertificate {
    let key = SecretKey::from_seed(&[firm; 32]);
    DeviceCertificate::issue(
        Hash([0; 32]),
        Party::of(key.public()),
        key.public(),
        [reading; 32],
        &key,
    )
}

fn deposit(tag: u8, to: &DeviceCertificate) -> Deposit {
    Deposit {
        document: None,
        keys: vec![Hash(to.reading)],
        party: to.party,
        sealed: format!("letter {tag}"),
        tag: Hash([tag; 32]),
    }
}

fn collected(store: &MailboxStore, device: &DeviceCertificate) -> Vec<String> {
    let envelopes = store.collect(device, 0, 1 << 20).unwrap().into_iter();
    envelopes.map(|envelope| envelope.sealed).collect()
}

fn refusal<T: std::fmt::Debug>(result: Result<T>) -> &'static str {
    match result {
        Err(MailboxError::Refused(code)) => code,
        other => panic!("{other:?}"),
    }
}

#[test]
fn device_collects_its_own_envelopes_once() {
    let folder = Folder::new();
    let store = MailboxStore::open(&folder.0).unwrap();
    let seller = device(1, 1);
    let clerk = device(2, 2);
    let scanner = device(2, 3);
    for _ in 0..2 {
        let deposits = [deposit(1, &clerk), deposit(2, &scanner)];
        store.deposit(&seller, Allowance::Envelopes, &deposits).unwrap();
    }
    assert_eq!(collected(&store, &clerk), ["letter 1"]);
    assert_eq!(collected(&store, &scanner), ["letter 2"]);
    assert!(
        collected(&store, &device(3, 2)).is_empty(),
        "another firm names the key"
    );
    let withdrawal = Withdrawal {
        document: None,
        tag: Hash([1; 32]),
    };
    store.withdraw(&clerk.party, &[withdrawal]).unwrap();
    assert_eq!(collected(&store, &clerk), ["letter 1"], "only its sender withdraws it");
    store.withdraw(&seller.party, &[withdrawal]).unwrap();
    store
        .deposit(&seller, Allowance::Envelopes, &[deposit(1, &clerk)])
        .unwrap();
    assert!(collected(&store, &clerk).is_empty());
    let file = std::fs::read(folder.0.join(MAILBOX_FILE)).unwrap();
    let text = String::from_utf8_lossy(&file);
    assert!(text.contains("letter 2") && !text.contains("letter 1"));
}

#[test]
fn quota_stops_one_sender_and_loses_nothing() {
    let folder = Folder::new();
    let store = MailboxStore::open(&folder.0).unwrap();
    let flooder = device(1, 1);
    let seller = device(2, 2);
    let buyer = device(3, 3);
    let send = |from, allowance, tag| store.deposit(from, allowance, &[deposit(tag, &buyer)]);
    send(&flooder, Allowance::Envelopes, 1).unwrap();
    store.set_quota(store.used_bytes().unwrap()).unwrap();
    assert_eq!(refusal(send(&flooder, Allowance::Envelopes, 2)), OVER_QUOTA);
    send(&flooder, Allowance::Envelopes, 1).unwrap();
    send(&seller, Allowance::Envelopes, 3).unwrap();
    assert_eq!(collected(&store, &buyer), ["letter 1", "letter 3"]);
}

#[test]
fn file_is_served_complete_and_to_its_recipients() {
    let folder = Folder::new();
    let store = MailboxStore::open(&folder.0).unwrap();
    let seller = device(1, 1);
    let buyer = device(2, 2);
    let hash = Hash::of(b"packing list");
    let send = |offset, chunk: &[u8]| {
        let upload = Upload {
            hash,
            offset,
            public: false,
            size: 12,
        };
        store.upload(&seller.party, &upload, chunk)
    };
    let fetch = |device: &DeviceCertificate| store.download(&device.party, true, &hash, 4, 6);
    assert_eq!(refusal(send(0, b"packing lost")), "mailbox.wrong-hash");
    assert_eq!(store.used_bytes().unwrap(), 0);
    assert_eq!([0, 0].map(|offset| send(offset, b"packing").unwrap()), [7, 7]);
    assert_eq!(refusal(fetch(&seller)), UNKNOWN_FILE);
    assert_eq!(send(7, b" list").unwrap(), 12);
    let naming = Deposit {
        document: Some(hash),
        ..deposit(1, &buyer)
    };
    store
        .deposit(&buyer, Allowance::Envelopes, std::slice::from_ref(&naming))
        .unwrap();
    assert_eq!(refusal(fetch(&buyer)), UNKNOWN_FILE);
    store.deposit(&seller, Allowance::Envelopes, &[naming]).unwrap();
    assert_eq!(fetch(&buyer).unwrap(), b"ing li");
}

#[test]
fn older_copy_has_not_reached_a_later_position() {
    let folder = Folder::new();
    let copy = Folder::new();
    let store = MailboxStore::open(&folder.0).unwrap();
    let seller = device(1, 1);
    let buyer = device(2, 2);
    let early = store.position().unwrap();
    let file = copy.0.join(MAILBOX_FILE);
    store
        .connection
        .execute("VACUUM INTO ?1", [file.to_str().unwrap()])
        .unwrap();
    store
        .deposit(&seller, Allowance::Envelopes, &[deposit(1, &buyer)])
        .unwrap();
    let late = store.position().unwrap();
    drop(store);
    let reached = |folder: &Folder| {
        let store = MailboxStore::open(&folder.0).unwrap();
        store
            .deposit(&seller, Allowance::Envelopes, &[deposit(2, &buyer)])
            .unwrap();
        [early, late].map(|position| store.has_reached(&position).unwrap())
    };
    assert_eq!(reached(&folder), [true, true]);
    assert_eq!(reached(&copy), [true, false]);
    assert_eq!(reached(&Folder::new()), [false, false]);
}

#[test]
fn firms_without_admission_get_a_share_of_the_quota() {
    let folder = Folder::new();
    let store = MailboxStore::open(&folder.0).unwrap();
    store.set_quota(64 << 20).unwrap();
    let reserve = |firm: u8, share: Share, kib: u64| {
        store.set_share(share);
        let upload = Upload {
            hash: Hash::of(&kib.to_be_bytes()),
            offset: 0,
            public: false,
            size: kib << 10,
        };
        store.upload(&device(firm, 1).party, &upload, &[])
    };
    assert_eq!(refusal(reserve(1, Share::Least, 1_024)), OVER_QUOTA);
    assert_eq!(refusal(reserve(1, Share::Registered, 2_048)), OVER_QUOTA);
    reserve(1, Share::Registered, 2_000).unwrap();
    for firm in 2..6 {
        reserve(firm, Share::Full, 65_500).unwrap();
    }
    // All together have four quotas now.
    assert_eq!(refusal(reserve(6, Share::Registered, 2_000)), OVER_QUOTA);
    reserve(6, Share::Registered, 1_000).unwrap();
    reserve(7, Share::Full, 2_000).unwrap();
}

#[test]
fn oldest_computer_stays_listed_after_many_colleagues() {
    let folder = Folder::new();
    let store = MailboxStore::open(&folder.0).unwrap();
    let main = device(1, 1);
    store.register(&main).unwrap();
    for reading in 4..164 {
        let mut colleague = device(reading / 2, reading);
        colleague.party = main.party;
        store.register(&colleague).unwrap();
    }
    assert!(store.devices(&main.party).unwrap().contains(&main));
}
