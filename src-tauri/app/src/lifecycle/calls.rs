//! The calls of `lifecycle`.

use super::app::App;
use super::recover::{self, RecoveryRequest};
use super::storage_types::{About, Fsck, RepairResult, RestoredBackup};
use super::types::{ScriptAccess, Session};
use super::{lock, repair, restored_main, script_access, session, storage, updates, validator_setup};
use crate::updates::types::Updates;
use base::convert::{decode_base64, parse_time};
use base::error::{ErrorCode, Result};
use base::logging::run_logged;
use base::replies::GeneratedFile;
use membership::alliance::application::Offer;
use membership::alliance::joining_types::ApplicationsPage;
use membership::alliance::types::NetworkPage;
use membership::alliance::{decisions, page, stamps};
use std::path::Path;
use workspace::backup::types::{FoundBackup, WrittenBackup};
use workspace::local::settings::{self, Settings};
use workspace::roles::ColleagueRole;
use workspace::signing::types::Review;
use workspace::{backup, calls};

calls!(
    /// The status line: our identity, how current the ledger is, and unsent records.
    fn session(app: &App) -> Result<Session> {
        session::current_session(app)
    }

    /// First run: create a solo ledger for our firm, or join an alliance.
    fn set_up(
        app: &App,
        /// The firm.
        profile: systems::parties::records::Profile,
        /// Encrypts the keys, the data and its backups; at least 8 characters.
        passphrase: Option<String>,
        /// Invitation file of the network to join, base64; the firm registers once it is admitted. None: create a solo
        /// ledger.
        #[ts(optional)]
        invitation: Option<String>,
        /// With an invitation: whom the operators can call about the application, at most 200 characters.
        #[ts(optional)]
        contact: Option<String>,
        /// With an invitation: also offer to run a validator here, which others reach at this `host:port`.
        #[ts(optional)]
        validator: Option<String>,
    ) -> Result<Session> {
        run_logged("set up", || {
            let offer = Offer { contact, validator };
            session::set_up(app, profile, passphrase, invitation.as_deref(), &offer)
        })
    }

    /// First run: found a network with our firm as its only validator; others apply by its invitation.
    fn found_network(
        app: &App,
        /// The network's name, 1–100 characters; none: the firm's.
        name: Option<String>,
        /// The firm.
        profile: systems::parties::records::Profile,
        /// Encrypts the keystore, as in `set-up`.
        passphrase: Option<String>,
        /// Where others reach this machine, `host:port`.
        address: String,
        /// Whether anybody may register and write without admission, paying with stamps. It cannot be changed.
        #[ts(optional)]
        open: Option<bool>,
        /// Of an open network: the first difficulty of its stamps, 8–24; none: 18.
        #[ts(optional)]
        difficulty: Option<u32>,
    ) -> Result<Session> {
        run_logged("found network", || {
            let opening = stamps::opening_payload(open, difficulty)?;
            validator_setup::found_network(app, name.as_deref(), profile, passphrase, &address, opening)
        })
    }

    /// First run: add this machine to a firm that is already on a network. Its key is generated here and gets its
    /// mandate from the firm's root key (`KeysPage`) or recovery kit (`recover`).
    fn join_firm(
        app: &App,
        /// The network's invitation file, base64.
        invitation: String,
        /// did:key of the firm.
        party: String,
        /// Encrypts the keystore, as in `set-up`.
        passphrase: Option<String>,
        /// The name under which this machine asks the firm for a mandate.
        #[ts(optional)]
        label: Option<String>,
    ) -> Result<Session> {
        run_logged("join firm", || {
            session::join_firm(app, &invitation, &party, passphrase, label.as_deref())
        })
    }

    /// First run: restore a backup. Its keys stay locked until the passphrase is given or the recovery kit replaces
    /// them.
    fn restore(
        app: &App,
        /// The backup's folder, an absolute path.
        folder: String,
        /// Refuse a backup that lacks anything.
        #[ts(optional)]
        only_whole: Option<bool>,
        /// Opens an encrypted backup, and unlocks the keys.
        #[ts(optional)]
        passphrase: Option<String>,
        /// The recovery kit's words, which open an encrypted backup instead.
        #[ts(optional)]
        words: Option<String>,
    ) -> Result<RestoredBackup> {
        run_logged("restore backup", || {
            session::restore(app, &folder, only_whole == Some(true), passphrase, words.as_deref())
        })
    }

    /// First run: load the sample company.
    fn load_sample(
        app: &App,
        /// Add five months of other trade, with more firms, listings, parcels and customs cases.
        #[ts(optional)]
        full: Option<bool>,
    ) -> Result<Session> {
        run_logged("load sample", || session::load_sample(app, full == Some(true)))
    }

    /// Leave the sample company and go back to the first-run choice (the sample ledger is deleted).
    fn leave_sample(app: &App) -> Result<Session> {
        run_logged("leave sample", || session::leave_sample(app))
    }

    /// In the sample only: act as another of its parties.
    fn step_into(
        app: &App,
        /// did:key.
        party: String,
    ) -> Result<Session> {
        session::switch_sample_party(app, &party)
    }

    /// Open the lock and the keys. What is plain or under a replaced key is encrypted first, with the events
    /// `{"event":"encrypt","done":…,"of":…}` in bytes.
    fn unlock(
        app: &App,
        /// The passphrase. If `key_store` is `open-file`, it replaces the one in that file.
        passphrase: String,
    ) -> Result<Session> {
        run_logged("unlock", || session::unlock(app, passphrase))
    }

    /// Open the lock for reading and for `recover`. The keystore is locked afterwards.
    fn unlock_with_kit(
        app: &App,
        /// The 24 words, or the text of the QR code.
        words: String,
    ) -> Result<Session> {
        run_logged("unlock with the kit", || {
            lock::open_with_kit(app, &words)?;
            session::notify_session_changed(app)
        })
    }

    /// Choose after how long without input a window locks.
    fn set_idle_time(
        app: &App,
        /// At most 480; 0: never. At first it is 15.
        minutes: u32,
    ) -> Result<Session> {
        lock::set_idle_time(app, minutes)?;
        session::notify_session_changed(app)
    }

    /// Lock the folder. Calls then fail with `window-locked`, unless their member `unlock_with` is the
    /// passphrase. Synchronisation and served pages go on.
    fn lock(app: &App) -> Result<Session> {
        lock::close(app)
    }

    /// A window's regular report, from which the idle time counts. Returns whether the folder is locked.
    fn window_activity(
        app: &App,
        /// Whether the user has typed or pointed since the last report.
        input: bool,
    ) -> Result<bool> {
        Ok(lock::note_activity(app, input))
    }

    /// Read the settings.
    fn settings(
        app: &App,
        /// What `system` means to the window that asks. Later replies follow it.
        #[ts(optional)]
        window_language: Option<String>,
    ) -> Result<Settings> {
        if let Some(tag) = window_language {
            settings::set_window_language(base::convert::parse_language(&tag)?);
        }
        settings::read(&app.local_store)
    }

    /// Change settings.
    fn change_settings(
        app: &App,
        /// The complete new settings.
        settings: Settings,
    ) -> Result<Settings> {
        settings::save(&app.local_store, &app.listeners, settings)
    }

    /// Write a backup to `backups` in the data folder and verify it by reading it back.
    fn backup(
        app: &App,
        /// Write it to the folder of the daily backups instead, if one is chosen.
        #[ts(optional)]
        to_daily_folder: Option<bool>,
        /// Write it as this new folder instead, an absolute path.
        #[ts(optional)]
        to: Option<String>,
    ) -> Result<WrittenBackup> {
        let workspace = app.workspace()?;
        match (to, to_daily_folder) {
            (Some(to), _) if Path::new(&to).is_absolute() => backup::write_to(&workspace, Path::new(&to)),
            (Some(to), _) => Err(ErrorCode::KeysPathRelative.at("to").with("value", to)),
            (None, Some(true)) => backup::daily::write_extra(&workspace, app.folder.path()),
            (None, _) => backup::write(&workspace, app.folder.path()),
        }
    }

    /// The backups in a folder and its subfolders, newest first, or the backup that the folder is.
    fn backups_in(
        _app: &App,
        /// An absolute path.
        folder: String,
    ) -> Result<Vec<FoundBackup>> {
        let folder = Path::new(folder.trim());
        Ok(backup::search::backup_at(folder).map_or_else(|| backup::search::backups_in(folder), |itself| vec![itself]))
    }

    /// Close the session's `restore_notice`.
    fn restore_notice_close(app: &App) -> Result<Session> {
        restored_main::close_notice(&*app.workspace()?)?;
        session::notify_session_changed(app)
    }

    /// Change the passphrase of this computer's keys, or give one to keys in the system keychain. The data gets a new
    /// storage key, with the events of `unlock`, and a backup follows. Open reviews end.
    fn passphrase_change(
        app: &App,
        /// The present passphrase; none for keys in the keychain.
        #[ts(optional)]
        current: Option<String>,
        /// The new one, of at least 8 characters.
        passphrase: String,
    ) -> Result<Session> {
        run_logged("change passphrase", || {
            lock::change_passphrase(app, current, passphrase)?;
            session::notify_session_changed(app)
        })
    }

    /// Whether scripts may work beside the desktop window; null without one.
    fn script_access(app: &App) -> Result<Option<ScriptAccess>> {
        Ok(script_access::status(app))
    }

    /// Allow or forbid that on this computer; only in the desktop window.
    fn set_script_access(
        app: &App,
        /// Whether the window runs the endpoint, now and at each start.
        allowed: bool,
    ) -> Result<Option<ScriptAccess>> {
        script_access::set(app, allowed).map(|()| script_access::status(app))
    }

    /// The state of program updates; it sends no request.
    fn updates(app: &App) -> Result<Updates> {
        updates::status(app)
    }

    /// Switch the daily check and download on or off.
    fn set_automatic_updates(
        app: &App,
        /// Whether the source is asked daily.
        automatic: bool,
    ) -> Result<Updates> {
        updates::set_automatic(app, automatic)
    }

    /// Ask the source for a newer version.
    fn check_update(app: &App) -> Result<Updates> {
        updates::check(app)
    }

    /// Download and verify the installer that the last check found.
    fn download_update(app: &App) -> Result<Updates> {
        updates::download(app)
    }

    /// Hand the verified installer to the system; only in the desktop window.
    fn install_update(app: &App) -> Result<Updates> {
        updates::install(app)
    }

    /// Check everything stored.
    fn fsck(app: &App) -> Result<Fsck> {
        storage::fsck(app)
    }

    /// Close the ledger, repair it from intact data, backups and other validators, and reopen it; emits
    /// `{"event":"repair","height":…,"of":…}` per block.
    fn repair(
        app: &App,
        /// A further backup or folder of backups to look in, an absolute path.
        #[ts(optional)]
        backup: Option<String>,
        /// Treat the values and documents that no backup holds as erased.
        #[ts(optional)]
        give_up: Option<bool>,
        /// Opens encrypted backups if the ledger is too damaged to be unlocked.
        #[ts(optional)]
        passphrase: Option<String>,
    ) -> Result<RepairResult> {
        repair::repair(app, backup.as_deref(), give_up == Some(true), passphrase)
    }

    /// The user confirms that our validator key signed no later blocks elsewhere; needed once after restoring a backup
    /// (`halted` is `halt.votes-missing`).
    fn confirm_votes_lost(app: &App) -> Result<Session> {
        session::confirm_votes_lost(app)
    }

    /// Confirm that this computer's date is right (`clock_jump` is present).
    fn confirm_clock(app: &App) -> Result<Session> {
        session::confirm_clock(app)
    }

    /// On a sole validator whose clock was ahead: take back the blocks that are dated in the future, and record their
    /// records again now (`clock_jump.future_records` is present). Those that report a future event are rejected.
    fn record_again_today(app: &App) -> Result<Session> {
        super::future_blocks::take_back(app)
    }

    /// Restrict the data folder to its owner (`exposed_folder` is present).
    fn set_folder_access(
        app: &App,
        /// If false, it stays as it is and is no longer reported.
        owner_only: bool,
    ) -> Result<Session> {
        session::set_folder_access(app, owner_only)
    }

    /// Open our solo ledger to others, who can then join by invitation and validate. Irreversible.
    fn open_to_others(
        app: &App,
        /// Where others reach this machine, `host:port`.
        address: String,
    ) -> Result<NetworkPage> {
        run_logged("open to others", || validator_setup::open_to_others(app, &address))?;
        page::network_page(&*app.workspace()?)
    }

    /// Create an invitation with which one computer joins our firm within seven days (`join-firm`) and gets its mandate
    /// unasked. Needs the root key. A solo ledger is opened first, as by `open-to-others`.
    fn colleague_invite(
        app: &App,
        /// The colleague's name, at most 60 characters, which only our firm reads.
        #[ts(optional)]
        name: Option<String>,
        /// The colleague's role.
        role: ColleagueRole,
        /// For a solo ledger: where colleagues reach this machine, `host:port`; none: its address in the local network.
        #[ts(optional)]
        address: Option<String>,
    ) -> Result<GeneratedFile> {
        run_logged("invite colleague", || {
            validator_setup::invite_colleague(app, name.as_deref().unwrap_or_default(), role, address)
        })
    }

    /// Create our validator file for an alliance, for an operator to propose.
    fn seat_make(
        app: &App,
        /// The validator's display name.
        name: String,
        /// Where others reach this machine, `host:port`.
        address: String,
    ) -> Result<GeneratedFile> {
        run_logged("become validator", || {
            validator_setup::create_validator_file(app, &name, &address)
        })
    }

    /// Apply again, or offer to run a validator.
    fn apply(
        app: &App,
        /// Whom the operators can call, at most 200 characters; none: as before.
        contact: Option<String>,
        /// Offer to run a validator here, which others reach at this `host:port`.
        validator: Option<String>,
    ) -> Result<ApplicationsPage> {
        run_logged("apply", || validator_setup::apply(app, &Offer { contact, validator }))?;
        decisions::page(&*app.workspace()?, false)
    }

    /// Trust the checkpoint of a new invitation to our network, after more than the trusting period without a validator.
    fn trust(
        app: &App,
        /// The invitation file, base64.
        invitation: String,
    ) -> Result<NetworkPage> {
        repair::trust_invitation(app, &decode_base64(&invitation, "invitation")?)?;
        page::network_page(&*app.workspace()?)
    }

    /// Recover with the printed kit: prepares a record in which the kit's key names a new root key. If the keystore
    /// cannot be unlocked, a new one is created.
    fn recover(
        app: &App,
        /// The 24 words, or the text of the QR code.
        words: String,
        /// The reason, 1–200 characters; it is public.
        reason: String,
        /// RFC 3339 in the protocol's form; records signed by the old key since then are suspect.
        suspected_since: Option<String>,
        /// Encrypts the new keystore, if one is created.
        passphrase: Option<String>,
    ) -> Result<Review> {
        recover::recover(
            app,
            RecoveryRequest {
                phrase: words,
                reason,
                suspected_since: suspected_since
                    .map(|text| parse_time(&text, "suspected_since"))
                    .transpose()?,
                passphrase,
            },
        )
    }

    /// Support information: versions, folder, sizes.
    fn about(app: &App) -> Result<About> {
        storage::support_info(app)
    }
);
