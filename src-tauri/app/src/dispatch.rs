//! Routes each API call to its handler.

use crate::api::Call;
use crate::attachments::{self, attach};
use crate::business::alliance::{page, upgrade};
use crate::business::marketplace::pictures;
use crate::business::parties::{kit, mandates};
use crate::business::{contracts, credit, customs};
use crate::core::convert::{check_limit, decode_base64, parse_language, parse_time};
use crate::core::logging::logged;
use crate::core::workspace::Workspace;
use crate::core::{backup, drafts, settings};
use crate::error::{ErrorCode, Result, UserError};
use crate::features::export::{self, pdf};
use crate::features::{
    detail, direct_exchange, home, import, ledger_pages, migrate, record_effects, review, search, trusted_networks,
    verify,
};
use crate::lifecycle::app::App;
use crate::lifecycle::recover::{self, RecoveryRequest};
use crate::lifecycle::{repair, session, storage, validator_setup};
use crate::query::{trace, views};
use crate::reference::{gazetteer, tariff};
use serde::Serialize;
use serde_json::Value;
use std::time::Instant;

impl App {
    /// Answers one request, a [`Call`] as JSON.
    ///
    /// # Errors
    /// A [`UserError`] as JSON.
    pub fn call(&self, request: Value) -> Result<Value, Value> {
        parse_and_dispatch(self, request).map_err(|error| serde_json::json!(error))
    }
}

/// Logs only the tag and the error code: arguments, replies and error values may hold secrets.
fn parse_and_dispatch(app: &App, request: Value) -> Result<Value> {
    let tag = request["call"].as_str().unwrap_or_default().to_owned();
    let call: Call = serde_json::from_value(request).map_err(|error| {
        tracing::warn!("malformed call");
        ErrorCode::BadCall.with("what", error)
    })?;
    let started = Instant::now();
    let reply = dispatch(app, call);
    let elapsed = started.elapsed();
    match &reply {
        Ok(_) => tracing::debug!(call = tag, ?elapsed, "call answered"),
        Err(error) => tracing::warn!(call = tag, ?elapsed, code = error.code, "call failed"),
    }
    reply
}

fn json(reply: impl Serialize) -> Result<Value> {
    serde_json::to_value(reply).map_err(UserError::bad_reply)
}

/// Changes something on the direct exchange page and returns the new page.
fn update_direct_exchange(app: &App, change: impl FnOnce(&Workspace) -> Result<()>) -> Result<Value> {
    let workspace = app.workspace()?;
    change(&workspace)?;
    json(direct_exchange::page(&workspace)?)
}

#[expect(clippy::too_many_lines, reason = "one exhaustive match, an arm a call")]
fn dispatch(app: &App, call: Call) -> Result<Value> {
    let workspace = || app.workspace();
    match call {
        Call::Session {} => json(session::session(app)?),
        Call::SetUp {
            profile,
            passphrase,
            invitation,
        } => json(logged("set up", || {
            session::set_up(app, profile, passphrase, invitation.as_deref())
        })?),
        Call::JoinFirm {
            invitation,
            party,
            passphrase,
        } => json(logged("join firm", || {
            session::join_firm(app, &invitation, &party, passphrase)
        })?),
        Call::Restore { folder } => json(logged("restore backup", || session::restore(app, &folder))?),
        Call::LoadSample {} => json(logged("load sample", || session::load_sample(app))?),
        Call::LeaveSample {} => json(logged("leave sample", || session::leave_sample(app))?),
        Call::StepInto { party } => json(session::switch_sample_party(app, &party)?),
        Call::Unlock { passphrase } => json(logged("unlock", || session::unlock(app, passphrase))?),
        Call::Home {} => json(home::home(&*workspace()?)?),
        Call::Search { text, limit } => json(search::search(&*workspace()?, &text, limit)?),
        Call::Tariff { text, limit } => {
            let (language, limit) = (settings::language(&app.local_store)?, check_limit(limit, 100)?);
            json(tariff::search(&text, language, limit as usize))
        }
        Call::Places(query) => json(gazetteer::calls::places(&query)?),
        Call::Locate(list) => json(gazetteer::calls::locate(&list)),
        Call::List {
            table,
            text,
            by,
            offers,
            chip,
            sort,
            descending,
            offset,
            limit,
        } => json(search::list(
            &*workspace()?,
            search::PageRequest {
                table,
                text,
                by,
                offers,
                chip,
                sort,
                descending,
                offset,
                limit,
            },
        )?),
        Call::Open { subject } => json(detail::open(&*workspace()?, &subject)?),
        Call::Trace { subject } => json(trace::trace(&*workspace()?, &subject)?),
        Call::Parties {} => json(views::parties(&*workspace()?)?),
        Call::SaveDraft { id, form, kind } => json(drafts::save(&*workspace()?, id, kind, form)?),
        Call::Drafts {} => json(drafts::all(&workspace()?.local_store)?),
        Call::DiscardDraft { id } => json(attach::discard_draft(&*workspace()?, &id)?),
        Call::Check { payload, private } => json(review::check(&*workspace()?, *payload, private.unwrap_or_default())?),
        Call::Review {
            payloads,
            attached,
            private,
        } => {
            let (attached, private) = (attached.unwrap_or_default(), private.unwrap_or_default());
            json(review::review(&*workspace()?, &payloads, attached, &private)?)
        }
        Call::Sign { review, draft } => json(review::sign(&*workspace()?, &review, draft.as_deref())?),
        Call::Record { id } => json(ledger_pages::record(&*workspace()?, &id)?),
        Call::Consequences { record } => json(record_effects::for_record(&*workspace()?, &record)?),
        Call::Blocks { below, limit } => json(ledger_pages::blocks(&*workspace()?, below, limit)?),
        Call::Records {
            from,
            to,
            height,
            offset,
            limit,
        } => json(ledger_pages::records(
            &*workspace()?,
            ledger_pages::RecordQuery {
                from,
                to,
                height,
                offset,
                limit,
            },
        )?),
        Call::Verify {
            file,
            anchor,
            not_before,
        } => json(verify::verify(
            &app.trust_store(),
            &file,
            anchor.as_deref(),
            not_before,
        )?),
        Call::VerifyCode { code } => json(verify::verify_code(&*workspace()?, &code)?),
        Call::PinNetwork { anchor } => json(trusted_networks::pin(&app.trust_store(), &anchor)?),
        Call::UnpinNetwork { network } => json(trusted_networks::unpin(&app.trust_store(), &network)?),
        Call::Pinned {} => json(trusted_networks::list(&app.trust_store())?),
        Call::Export { subject, record, r#as } => json(export::export(&*workspace()?, subject, record, &r#as)?),
        Call::Paper {
            paper: kind,
            subject,
            language,
            evidence,
        } => json(pdf::export_pdf(&*workspace()?, kind, &subject, &language, evidence)?),
        Call::ImportPreview {
            name,
            file,
            r#as,
            mapping,
            options,
        } => json(import::preview(
            &*workspace()?,
            &app.local_store,
            name,
            &file,
            r#as.as_deref(),
            mapping,
            options.unwrap_or_default(),
        )?),
        Call::ImportTemplate { r#as, language } => json(import::template::file(&r#as, &language)?),
        Call::ImportStart {
            import,
            mapping,
            mended: corrections,
        } => json(import::start(&workspace()?, &import, mapping, corrections)?),
        Call::ImportProgress { import } => json(import::progress(&*workspace()?, &import)?),
        Call::ImportCancel { import } => json(import::cancel(&*workspace()?, &import)?),
        Call::Settings {} => json(settings::read(&app.local_store)?),
        Call::ChangeSettings { settings } => json(settings::save(&app.local_store, &app.listeners, settings)?),
        Call::Backup {} => json(backup::write(&*workspace()?, app.folder.path())?),
        Call::Fsck {} => json(storage::fsck(app)?),
        Call::Repair {} => json(repair::repair(app)?),
        Call::ConfirmVotesLost {} => json(session::confirm_votes_lost(app)?),
        Call::Network {} => json(page::network(&*workspace()?)?),
        Call::ApproveRules {} => {
            upgrade::approve(&*workspace()?)?;
            json(page::network(&*workspace()?)?)
        }
        Call::OpenToOthers { address } => {
            logged("open to others", || validator_setup::open_to_others(app, &address))?;
            json(page::network(&*workspace()?)?)
        }
        Call::SeatMake { name, address } => json(logged("become validator", || {
            validator_setup::create_validator_file(app, &name, &address)
        })?),
        Call::Invite {} => json(page::invite(&*workspace()?)?),
        Call::Trust { invitation } => {
            repair::trust_invitation(app, &decode_base64(&invitation, "invitation")?)?;
            json(page::network(&*workspace()?)?)
        }
        Call::BringLook { folder } => json(migrate::preview(&*workspace()?, &folder)?),
        Call::Bring { folder, subjects } => json(migrate::migrate(&*workspace()?, &folder, &subjects)?),
        Call::Desks {} => json(direct_exchange::page(&*workspace()?)?),
        Call::DeskListen { port } => update_direct_exchange(app, |workspace| direct_exchange::listen(workspace, port)),
        Call::DeskMeet { card } => {
            update_direct_exchange(app, |workspace| direct_exchange::add_contact(workspace, &card))
        }
        Call::DeskForget { node } => {
            update_direct_exchange(app, |workspace| direct_exchange::remove_contact(workspace, &node))
        }
        Call::DeskChoose { rival, theirs } => update_direct_exchange(app, |workspace| {
            direct_exchange::resolve_conflict(workspace, &rival, theirs)
        }),
        Call::AsideDone { id } => {
            update_direct_exchange(app, |workspace| direct_exchange::dismiss_rejected(workspace, &id))
        }
        Call::DocumentAttach { name, media_type, file } => {
            json(attach::attach(&*workspace()?, &name, &media_type, &file)?)
        }
        Call::DocumentDetach { id } => json(attach::detach(&*workspace()?, &id)?),
        Call::PictureKeep { file } => json(pictures::store(&*workspace()?, &file)?),
        Call::Picture { hash, seller } => json(pictures::load(&*workspace()?, &hash, &seller)?),
        Call::Documents {} => json(attachments::page(&*workspace()?)?),
        Call::DocumentSave { record, place, to } => {
            json(attachments::save(&*workspace()?, &record, &place, to.as_deref())?)
        }
        Call::Keys {} => json(mandates::page(&*workspace()?)?),
        Call::KitMake { to, language } => {
            let language = parse_language(&language)?;
            json(kit::create(&*workspace()?, to.as_deref(), language)?)
        }
        Call::KitTry { words: phrase } => json(kit::test_phrase(&*workspace()?, &phrase)?),
        Call::KitForget {} => json(kit::delete_sheets(&*workspace()?)?),
        Call::NextRoot {} => json(mandates::next_root_key(&*workspace()?)?),
        Call::Recover {
            words: phrase,
            reason,
            suspected_since,
            passphrase,
        } => json(recover::recover(
            app,
            RecoveryRequest {
                phrase,
                reason,
                suspected_since: suspected_since
                    .map(|text| parse_time(&text, "suspected_since"))
                    .transpose()?,
                passphrase,
            },
        )?),
        Call::ContractTemplates { order } => json(contracts::templates(&*workspace()?, &order)?),
        Call::ContractClause { order, clause } => json(contracts::clause_text(&*workspace()?, &order, &clause)?),
        Call::ContractReplay { contract, height } => json(contracts::replay(&*workspace()?, &contract, height)?),
        Call::Credit { about } => json(credit::credit_page(&*workspace()?, &about)?),
        Call::Promise {
            trade,
            dragged,
            from,
            to,
        } => json(credit::deposit_model(&trade, dragged, (from, to))?),
        Call::FilingDraft { shipment, regime } => json(customs::draft(&*workspace()?, &shipment, regime)?),
        Call::CustomsCheck { typed, filing } => {
            json(customs::check(&*workspace()?, typed.as_deref(), filing.as_deref())?)
        }
        Call::CebExport { filing, particulars } => json(customs::messages(
            &*workspace()?,
            &filing,
            particulars.map(|given| *given),
        )?),
        Call::About {} => json(storage::about(app)?),
    }
}
