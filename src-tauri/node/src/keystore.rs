//! Stores private keys in one encrypted file, unlocked by a passphrase or by a key in the system keychain.
//!
//! The file `keys.sealed` is JSON: key derivation parameters, a nonce, and the seeds under XChaCha20-Poly1305
//! (draft-irtf-cfrg-xchacha-03) with the header as associated data. A passphrase is stretched with Argon2id (RFC 9106;
//! 64 MiB, 3 passes, 1 lane: above its second recommended choice for one lane). Keys never leave this process.

use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, write_atomic};
use crate::folder_encryption::key_files_of_copies;
use crate::key_file_check;
use crate::kit_sealing::{KeySeed, seal_to_kit};
use crate::snapshot::Manifest;
use crate::storage_key::StorageKey;
use argon2::{Algorithm, Argon2, Params, Version};
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use chacha20poly1305::{Key, XChaCha20Poly1305, XNonce};
use ledger::sealing::RecipientSecret;
use ledger::{Hash, Party, PublicKey, SecretKey};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// The name of the key file.
pub const KEYSTORE_FILE: &str = "keys.sealed";
/// The name of the storage key's seed, which never signs.
const STORAGE_SEED: &str = "storage";
/// With a number from 1, the names of the storage keys before it.
const FORMER_STORAGE_PREFIX: &str = "storage:";
/// With its salt, the name of the key of a former passphrase, until the folder's copies have the present one.
const FORMER_LOCK_PREFIX: &str = "lock:";
const FORMAT_TAG: &str = "sealroad-keys.1";
const KEYCHAIN_SERVICE: &str = "Sealroad";
const MIN_PASSPHRASE_CHARS: usize = 8;
/// Argon2id's memory in KiB and its passes; see the module documentation.
const FULL_COST: (u32, u32) = (64 * 1024, 3);
const TEST_COST: (u32, u32) = (64, 1);

/// The cost of new key files. The feature alone lowers nothing, since `cargo xtask start` shares the tests' build.
fn cost() -> (u32, u32) {
    if cfg!(feature = "cheap-key-derivation") && std::env::var_os("SEALROAD_CHEAP_TEST_KEYS").is_some() {
        TEST_COST
    } else {
        FULL_COST
    }
}

/// The credential that unlocks the key file.
#[derive(Clone)]
pub enum KeyLock {
    /// A passphrase of at least eight characters.
    Passphrase(String),
    /// The keychain of the operating system.
    Keychain,
}

/// Whether a key file exists and how it is unlocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyState {
    /// No keys yet.
    None,
    /// A passphrase is needed.
    Locked,
    /// The keychain opens them.
    Keychain,
}

#[derive(Clone, Serialize, Deserialize)]
struct SealedHeader {
    form: String,
    /// `argon2id` or `keychain`.
    lock: String,
    /// Argon2id salt, or the name of the keychain entry; hex.
    salt: String,
    memory_kib: u32,
    passes: u32,
    /// The party these keys sign for, if it was not founded with the root key in this file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    party: Option<Party>,
}

#[derive(Serialize, Deserialize)]
struct SealedFile {
    header: SealedHeader,
    nonce: String,
    sealed: String,
    /// The public storage key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    storage: Option<Hash>,
    /// The salt of the lock under which the storage key was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    storage_lock: Option<String>,
    #[serde(default, skip_serializing)]
    check: Option<String>,
    #[serde(skip)]
    condition: Condition,
}

/// What a key file's checksum says.
#[derive(Clone, Default)]
enum Condition {
    #[default]
    Intact,
    /// One byte is damaged, and this is the file as it was written.
    Corrected(Vec<u8>),
    /// It may still open, as after an editor has changed its line ends.
    Altered,
}

/// Which passphrases have opened a storage key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StorageKeyOrigin {
    /// Only the present one.
    PresentPassphrase,
    /// One that has been changed since.
    FormerPassphrase,
    /// Releases up to 0.5.0 kept the key through every change, and a recovery takes it from another key file.
    Unknown,
}

type Seeds = BTreeMap<String, Zeroizing<[u8; 32]>>;

/// An unlocked set of named keys.
pub struct Keystore {
    path: PathBuf,
    header: SealedHeader,
    sealing: Zeroizing<[u8; 32]>,
    seeds: Seeds,
    keys: BTreeMap<String, SecretKey>,
    storage_lock: Option<String>,
}

impl Keystore {
    /// Whether the folder has a key file and how it is unlocked.
    #[must_use]
    pub fn state(folder: &DataFolder) -> KeyState {
        Self::state_in(folder.path())
    }

    /// Like [`Self::state`], for a folder that is not held.
    #[must_use]
    pub fn state_in(folder: &Path) -> KeyState {
        match read_sealed_file(&folder.join(KEYSTORE_FILE)) {
            Ok(file) if file.header.lock == "keychain" => KeyState::Keychain,
            Err(NodeError::NoKeys(_)) => KeyState::None,
            _ => KeyState::Locked,
        }
    }

    /// Creates an empty key file. Only earlier releases have sealed new keys by the keychain.
    ///
    /// # Errors
    /// [`NodeError::KeysExist`], [`NodeError::PassphraseTooShort`], or it cannot be written.
    pub fn create(folder: &DataFolder, lock: &KeyLock) -> Result<Self> {
        Self::create_with_cost(folder, lock, cost())
    }

    fn create_with_cost(folder: &DataFolder, lock: &KeyLock, (memory_kib, passes): (u32, u32)) -> Result<Self> {
        let path = folder.path().join(KEYSTORE_FILE);
        if path.exists() {
            return Err(NodeError::KeysExist(folder.path().to_path_buf()));
        }
        if !matches!(lock, KeyLock::Passphrase(text) if text.chars().count() >= MIN_PASSPHRASE_CHARS) {
            return Err(NodeError::PassphraseTooShort);
        }
        let header = SealedHeader {
            form: FORMAT_TAG.to_owned(),
            lock: "argon2id".to_owned(),
            salt: hex::encode(crate::random::<16>()?),
            memory_kib,
            passes,
            party: None,
        };
        let sealing = sealing_key(&header, lock)?;
        let store = Self {
            path,
            header,
            sealing,
            seeds: BTreeMap::new(),
            keys: BTreeMap::new(),
            storage_lock: None,
        };
        store.save()?;
        Ok(store)
    }

    /// Opens the key file.
    ///
    /// # Errors
    /// [`NodeError::NoKeys`], [`NodeError::WrongPassphrase`], [`NodeError::NoKeychain`], or the file is damaged.
    pub fn open(folder: &DataFolder, lock: &KeyLock) -> Result<Self> {
        Self::open_in(folder.path(), lock)
    }

    /// Like [`Self::open`], for a folder that is not held.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn open_in(folder: &Path, lock: &KeyLock) -> Result<Self> {
        Self::open_file(folder.join(KEYSTORE_FILE), lock)
    }

    pub(crate) fn open_file(path: PathBuf, lock: &KeyLock) -> Result<Self> {
        let file = read_sealed_file(&path)?;
        let sealing = sealing_key(&file.header, lock)?;
        let seeds = unseal(&file, &sealing)?;
        let store = Self {
            path,
            header: file.header,
            sealing,
            seeds,
            keys: BTreeMap::new(),
            storage_lock: file.storage_lock,
        };
        // Deriving it is what lets this process open the databases.
        drop(store.storage_key());
        Ok(store.with_all_keys())
    }

    /// Restores the keys that were [taken](Self::take), for reopening the ledger.
    #[must_use]
    pub fn with_all_keys(mut self) -> Self {
        let keys = self.seeds.iter().filter(|(name, _)| is_signing_key(name));
        let keys = keys.map(|(name, seed)| (name.clone(), SecretKey::from_seed(seed)));
        self.keys = keys.collect();
        self
    }

    /// Checks a folder's key file: its form and, given a passphrase, its content. A keychain-protected file is not
    /// unlocked, as the system would prompt the user.
    ///
    /// # Errors
    /// As [`Keystore::open`].
    pub(crate) fn verify_file(folder: &Path, passphrase: Option<&str>) -> Result<()> {
        let file = read_sealed_file(&folder.join(KEYSTORE_FILE))?;
        let header = &file.header;
        let bytes = |text: &str| hex::decode(text).map_or(0, |bytes| bytes.len());
        let wrong = [
            (!["argon2id", "keychain"].contains(&header.lock.as_str()), "lock"),
            (bytes(&header.salt) != 16, "salt"),
            (
                ![FULL_COST, cost()].contains(&(header.memory_kib, header.passes)),
                "argon2id parameters",
            ),
            (bytes(&file.nonce) != 24, "nonce"),
            // An empty JSON object and the tag are the least that is sealed.
            (bytes(&file.sealed) < 2 + 16, "length"),
            (
                matches!(file.condition, Condition::Corrected(_)),
                "one byte, which a repair corrects, is",
            ),
        ];
        if let Some((_, member)) = wrong.into_iter().find(|(wrong, _)| *wrong) {
            return Err(NodeError::damaged(
                KEYSTORE_FILE,
                format!("{member} not in the form we write"),
            ));
        }
        if let (Some(passphrase), "argon2id") = (passphrase, header.lock.as_str()) {
            unseal(
                &file,
                &*sealing_key(header, &KeyLock::Passphrase(passphrase.to_owned()))?,
            )?;
        }
        Ok(())
    }

    /// Writes a key file anew in which one byte is damaged. Returns whether that was so.
    pub(crate) fn correct_file(folder: &Path) -> Result<bool> {
        let path = folder.join(KEYSTORE_FILE);
        match read_sealed_file(&path).map(|file| file.condition) {
            Ok(Condition::Corrected(bytes)) => write_atomic(&path, &bytes).map(|()| true),
            _ => Ok(false),
        }
    }

    /// Generates a key under a name and saves it before returning. If the name exists, returns that key instead.
    pub fn get_or_create(&mut self, name: &str) -> Result<PublicKey> {
        // The seeds include keys that were taken.
        if let Some(seed) = self.seeds.get(name) {
            return Ok(SecretKey::from_seed(seed).public());
        }
        let seed = Zeroizing::new(crate::random::<32>()?);
        let key = SecretKey::from_seed(&seed);
        let public = key.public();
        self.seeds.insert(name.to_owned(), seed);
        if let Err(error) = self.save() {
            self.seeds.remove(name);
            return Err(error);
        }
        self.keys.insert(name.to_owned(), key);
        Ok(public)
    }

    /// Seals the keys under a new passphrase. The storage key is then due to be [replaced](Self::replace_storage_key),
    /// and the folder's copies to be [resealed](Self::reseal_copies). An entry in the keychain stays, since backups
    /// elsewhere need it.
    ///
    /// # Errors
    /// [`NodeError::PassphraseTooShort`], or the write fails.
    pub fn set_passphrase(&mut self, passphrase: String) -> Result<()> {
        if passphrase.chars().count() < MIN_PASSPHRASE_CHARS {
            return Err(NodeError::PassphraseTooShort);
        }
        let (memory_kib, passes) = cost();
        let header = SealedHeader {
            lock: "argon2id".to_owned(),
            salt: hex::encode(crate::random::<16>()?),
            memory_kib,
            passes,
            ..self.header.clone()
        };
        let sealing = sealing_key(&header, &KeyLock::Passphrase(passphrase))?;
        self.change(|keys| {
            let former = former_lock_name(&keys.header.salt);
            keys.seeds.insert(former, keys.sealing.clone());
            keys.header = header;
            keys.sealing = sealing;
        })
    }

    /// What would be saved, without the keys that are ready to sign.
    fn stored_part(&self) -> Self {
        Self {
            path: self.path.clone(),
            header: self.header.clone(),
            sealing: self.sealing.clone(),
            seeds: self.seeds.clone(),
            keys: BTreeMap::new(),
            storage_lock: self.storage_lock.clone(),
        }
    }

    /// Makes a change that counts only once it is saved.
    fn change(&mut self, change: impl FnOnce(&mut Self)) -> Result<()> {
        let mut changed = self.stored_part();
        change(&mut changed);
        changed.save()?;
        changed.keys = std::mem::take(&mut self.keys);
        *self = changed;
        Ok(())
    }

    /// Puts the key files of the folder's own copies under the present passphrase, if it has been changed.
    ///
    /// # Errors
    /// If a file cannot be written. A later call goes on.
    pub fn reseal_copies(&mut self) -> Result<()> {
        if !self.seeds.keys().any(|name| name.starts_with(FORMER_LOCK_PREFIX)) {
            return Ok(());
        }
        for copy in key_files_of_copies(self.path.parent().unwrap_or(&self.path)) {
            self.reseal_copy(&copy)?;
        }
        self.change(|keys| keys.seeds.retain(|name, _| !name.starts_with(FORMER_LOCK_PREFIX)))
    }

    /// One that is damaged, or has a lock that this file never had, stays as it is.
    fn reseal_copy(&self, copy: &Path) -> Result<()> {
        let Ok(file) = read_sealed_file(copy) else {
            return Ok(());
        };
        let sealing = self.seeds.get(&former_lock_name(&file.header.salt));
        let Some(seeds) = sealing.and_then(|sealing| unseal(&file, sealing).ok()) else {
            return Ok(());
        };
        let mut resealed = self.stored_part();
        resealed.header.party = file.header.party;
        resealed.seeds = seeds;
        resealed.storage_lock = file.storage_lock;
        let name = copy.file_name().unwrap_or_default().to_string_lossy();
        Manifest::replace_file(copy.parent().unwrap_or(copy), &name, &resealed.to_bytes()?)
    }

    /// Replaces the key file of a folder by `intact`, which the passphrase opens, if it is lost or damaged. One that is
    /// merely sealed under another passphrase stays. Returns whether it was replaced.
    ///
    /// # Errors
    /// If a file cannot be read or written.
    pub fn replace_damaged(folder: &DataFolder, intact: &Path) -> Result<bool> {
        let path = folder.path().join(KEYSTORE_FILE);
        let salt = read_sealed_file(intact)?.header.salt;
        if read_sealed_file(&path).is_ok_and(|own| own.header.salt != salt) {
            return Ok(false);
        }
        let bytes = std::fs::read(intact).map_err(NodeError::io_at("read", intact))?;
        Self::archive_key_file(folder)?;
        write_atomic(&path, &bytes).map(|()| true)
    }

    /// The storage key; none in the sample, and before the first unlocking of an earlier release's folder.
    #[must_use]
    pub fn storage_key(&self) -> Option<StorageKey> {
        let seeds = storage_seed_names().map_while(|name| self.seeds.get(&name).cloned());
        StorageKey::from_lineage(seeds.collect())
    }

    /// Which passphrases have opened the storage key.
    #[must_use]
    pub fn storage_key_origin(&self) -> StorageKeyOrigin {
        match &self.storage_lock {
            Some(salt) if *salt == self.header.salt => StorageKeyOrigin::PresentPassphrase,
            Some(_) => StorageKeyOrigin::FormerPassphrase,
            None => StorageKeyOrigin::Unknown,
        }
    }

    /// Saves a storage key that was opened without this file.
    pub fn adopt_storage_key(&mut self, key: &StorageKey) -> Result<()> {
        self.save_storage_key(key, None)
    }

    /// Saves a new storage key, which opens all that the present one does, if there is one.
    pub fn replace_storage_key(&mut self) -> Result<StorageKey> {
        let key = StorageKey::generate(self.storage_key())?;
        self.save_storage_key(&key, Some(self.header.salt.clone()))?;
        Ok(key)
    }

    fn save_storage_key(&mut self, key: &StorageKey, storage_lock: Option<String>) -> Result<()> {
        self.change(|keys| {
            let seeds = key.lineage().map(|key| key.seed.clone());
            keys.seeds.retain(|name, _| !is_storage_seed(name));
            keys.seeds.extend(storage_seed_names().zip(seeds));
            keys.storage_lock = storage_lock;
        })
    }

    pub(crate) fn public_storage_key(folder: &Path) -> Option<Hash> {
        read_sealed_file(&folder.join(KEYSTORE_FILE)).ok()?.storage
    }

    /// Whether there is a key of that name, taken or not.
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        self.seeds.contains_key(name)
    }

    /// The key of that name.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&SecretKey> {
        self.keys.get(name)
    }

    /// The X25519 key for reading sealed documents, derived from the named seed. It differs from every signing key, so
    /// that neither use can be turned against the other. `None` if there is no such seed.
    #[must_use]
    pub fn recipient_secret(&self, name: &str) -> Option<RecipientSecret> {
        let seed = self.seeds.get(name)?;
        let secret = Zeroizing::new(Hash::of_parts(&[b"sealroad-reading.1", &**seed]).0);
        RecipientSecret::from_bytes(&secret).ok()
    }

    /// The party these keys sign for: the one [set explicitly](Self::set_party), else the one founded with `root`.
    #[must_use]
    pub fn party(&self, root: PublicKey) -> Party {
        self.header.party.unwrap_or_else(|| Party::of(root))
    }

    /// Records the party these keys sign for when it was founded with another key, so that copies of the file carry it
    /// too.
    pub fn set_party(&mut self, party: Party) -> Result<()> {
        if self.header.party == Some(party) {
            return Ok(());
        }
        self.header.party = Some(party);
        self.save()
    }

    /// Moves the named key out to its sole user; it stays in the file.
    pub fn take(&mut self, name: &str) -> Option<SecretKey> {
        self.keys.remove(name)
    }

    /// The public key of that name, taken or not.
    #[must_use]
    pub fn public_key(&self, name: &str) -> Option<PublicKey> {
        self.seeds.get(name).map(|seed| SecretKey::from_seed(seed).public())
    }

    /// The named key, sealed so that only a recovery kit opens it. `None` if there is no such key.
    ///
    /// # Errors
    /// If the kit's key is not usable, or the operating system has no randomness.
    pub fn seal_to_kit(&self, name: &str, kit: &PublicKey) -> Result<Option<String>> {
        self.seeds.get(name).map(|seed| seal_to_kit(seed, kit)).transpose()
    }

    /// Saves a key that a recovery kit has opened.
    pub fn import_key(&mut self, name: &str, KeySeed(seed): KeySeed) -> Result<()> {
        let key = SecretKey::from_seed(&seed);
        self.seeds.insert(name.to_owned(), seed);
        self.save()?;
        self.keys.insert(name.to_owned(), key);
        Ok(())
    }

    /// Whether a recovery has replaced a key file of this folder.
    #[must_use]
    pub fn has_archived(folder: &Path) -> bool {
        archived_paths(folder).take(1).any(|path| path.exists())
    }

    /// The replaced key files of a folder that this passphrase opens.
    #[must_use]
    pub fn open_archived(folder: &Path, passphrase: String) -> Vec<Self> {
        let lock = KeyLock::Passphrase(passphrase);
        let archived = archived_paths(folder).take_while(|path| path.exists());
        archived.filter_map(|path| Self::open_file(path, &lock).ok()).collect()
    }

    /// Renames a key file that can no longer be unlocked to an unused name; it is never deleted. Does nothing if there
    /// is none.
    ///
    /// # Errors
    /// It cannot be renamed.
    pub fn archive_key_file(folder: &DataFolder) -> Result<Option<PathBuf>> {
        let path = folder.path().join(KEYSTORE_FILE);
        if !path.exists() {
            return Ok(None);
        }
        let Some(archived) = archived_paths(folder.path()).find(|archived| !archived.exists()) else {
            return Ok(None);
        };
        crate::folder::rename_durably(&path, &archived)?;
        Ok(Some(archived))
    }

    /// All names, without those whose keys were taken.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        self.keys.keys().cloned().collect()
    }

    fn save(&self) -> Result<()> {
        write_atomic(&self.path, &self.to_bytes()?)
    }

    fn to_bytes(&self) -> Result<Vec<u8>> {
        let nonce = crate::random::<24>()?;
        let plain: BTreeMap<&String, String> = self
            .seeds
            .iter()
            .map(|(name, seed)| (name, hex::encode(**seed)))
            .collect();
        let plain = Zeroizing::new(serde_json::to_vec(&plain).unwrap_or_default());
        let aad = serde_json::to_vec(&self.header).unwrap_or_default();
        let sealed = XChaCha20Poly1305::new(&Key::from(*self.sealing))
            .encrypt(&XNonce::from(nonce), Payload { msg: &plain, aad: &aad })
            .map_err(|_| NodeError::damaged(KEYSTORE_FILE, "could not be sealed"))?;
        let file = SealedFile {
            header: self.header.clone(),
            nonce: hex::encode(nonce),
            sealed: hex::encode(sealed),
            storage: self.storage_key().map(|key| key.public),
            storage_lock: self.storage_lock.clone(),
            check: None,
            condition: Condition::Intact,
        };
        Ok(key_file_check::append(
            &serde_json::to_vec_pretty(&file).unwrap_or_default(),
        ))
    }
}

fn is_storage_seed(name: &str) -> bool {
    name == STORAGE_SEED || name.starts_with(FORMER_STORAGE_PREFIX)
}

fn is_signing_key(name: &str) -> bool {
    !is_storage_seed(name) && !name.starts_with(FORMER_LOCK_PREFIX)
}

/// The names of the seeds of a storage key and of those before it, newest first.
fn storage_seed_names() -> impl Iterator<Item = String> {
    let former = (1_u32..).map(|number| format!("{FORMER_STORAGE_PREFIX}{number}"));
    std::iter::once(STORAGE_SEED.to_owned()).chain(former)
}

fn former_lock_name(salt: &str) -> String {
    format!("{FORMER_LOCK_PREFIX}{salt}")
}

fn read_sealed_file(path: &Path) -> Result<SealedFile> {
    let mut bytes = match std::fs::read(path) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            return Err(NodeError::NoKeys(path.parent().unwrap_or(path).to_path_buf()));
        }
        Err(error) => return Err(NodeError::io("read the key file")(error)),
    };
    let has_no_check = serde_json::from_slice::<SealedFile>(&bytes).is_ok_and(|file| file.check.is_none());
    let condition = if has_no_check || key_file_check::is_valid(&bytes) {
        Condition::Intact
    } else if key_file_check::correct(&mut bytes) {
        Condition::Corrected(bytes.clone())
    } else {
        Condition::Altered
    };
    let file: SealedFile = serde_json::from_slice(&bytes).map_err(|error| NodeError::damaged(KEYSTORE_FILE, error))?;
    let file = SealedFile { condition, ..file };
    if file.header.form != FORMAT_TAG {
        return Err(NodeError::damaged(KEYSTORE_FILE, format!("form {}", file.header.form)));
    }
    Ok(file)
}

fn unseal(file: &SealedFile, sealing: &[u8; 32]) -> Result<Seeds> {
    let damaged = || NodeError::damaged(KEYSTORE_FILE, "not in the form we write");
    let nonce: [u8; 24] = hex::decode(&file.nonce)
        .ok()
        .and_then(|bytes| bytes.try_into().ok())
        .ok_or_else(damaged)?;
    let sealed = hex::decode(&file.sealed).map_err(|_| damaged())?;
    let aad = serde_json::to_vec(&file.header).unwrap_or_default();
    let refusal = |_| match file.condition {
        Condition::Altered => NodeError::damaged(KEYSTORE_FILE, "its checksum does not match"),
        _ => NodeError::WrongPassphrase,
    };
    let plain = XChaCha20Poly1305::new(&Key::from(*sealing))
        .decrypt(
            &XNonce::from(nonce),
            Payload {
                msg: &sealed,
                aad: &aad,
            },
        )
        .map_err(refusal)?;
    let plain = Zeroizing::new(plain);
    let texts: BTreeMap<String, String> = serde_json::from_slice(&plain).map_err(|_| damaged())?;
    texts
        .into_iter()
        .map(|(name, text)| {
            let text = Zeroizing::new(text);
            let seed: [u8; 32] = hex::decode(&*text)
                .ok()
                .and_then(|bytes| bytes.try_into().ok())
                .ok_or_else(damaged)?;
            Ok((name, Zeroizing::new(seed)))
        })
        .collect()
}

/// The names that replaced key files get, in their order.
fn archived_paths(folder: &Path) -> impl Iterator<Item = PathBuf> {
    (1_u32..).map(|number| folder.join(format!("{KEYSTORE_FILE}.lost-{number}")))
}

fn sealing_key(header: &SealedHeader, lock: &KeyLock) -> Result<Zeroizing<[u8; 32]>> {
    let mut key = Zeroizing::new([0; 32]);
    match lock {
        KeyLock::Passphrase(_) if header.lock != "argon2id" => return Err(NodeError::WrongPassphrase),
        KeyLock::Passphrase(text) => {
            let salt = hex::decode(&header.salt).map_err(|_| NodeError::damaged(KEYSTORE_FILE, "salt"))?;
            // Clamped, so that a tampered file cannot demand unbounded memory.
            let params = Params::new(
                header.memory_kib.clamp(8, 1 << 20),
                header.passes.clamp(1, 16),
                1,
                Some(32),
            )
            .map_err(|_| NodeError::damaged(KEYSTORE_FILE, "argon2id parameters"))?;
            Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
                .hash_password_into(text.as_bytes(), &salt, &mut *key)
                .map_err(|_| NodeError::damaged(KEYSTORE_FILE, "argon2id parameters"))?;
        }
        KeyLock::Keychain => {
            let entry = keyring::Entry::new(KEYCHAIN_SERVICE, &header.salt).map_err(keychain_error)?;
            let secret = Zeroizing::new(entry.get_secret().map_err(keychain_error)?);
            *key = (**secret)
                .try_into()
                .map_err(|_| NodeError::NoKeychain("entry of another length".to_owned()))?;
        }
    }
    Ok(key)
}

fn keychain_error(error: impl std::fmt::Display) -> NodeError {
    NodeError::NoKeychain(error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Other tests derive their keys cheaply.
    #[test]
    fn key_file_of_the_full_cost_opens_and_verifies() {
        let name = format!("sealroad-keys-{}", hex::encode(crate::random::<8>().unwrap()));
        let path = std::env::temp_dir().join(name);
        let folder = DataFolder::open(&path).unwrap();
        let lock = KeyLock::Passphrase("correct horse".to_owned());
        let mut keys = Keystore::create_with_cost(&folder, &lock, FULL_COST).unwrap();
        let root = keys.get_or_create("root").unwrap();
        let header = read_sealed_file(&path.join(KEYSTORE_FILE)).unwrap().header;
        assert_eq!((header.memory_kib, header.passes), (65_536, 3));
        assert_eq!(
            Keystore::open(&folder, &lock).unwrap().get("root").unwrap().public(),
            root
        );
        Keystore::verify_file(&path, Some("correct horse")).unwrap();
        assert!(Keystore::verify_file(&path, Some("another horse")).is_err());
        drop(folder);
        crate::fs::remove_folder(&path).unwrap();
    }
}
