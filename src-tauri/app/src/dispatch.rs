//! Routes each API call to its handler.

use crate::api::{Call, ExchangePages, PaperChoice};
use crate::attachments::{self, attach};
use crate::business::alliance::application::Offer;
use crate::business::alliance::{decisions, page, stamps, upgrade};
use crate::business::marketplace::pictures;
use crate::business::parties::{kit, mandates};
use crate::business::{contracts, credit, customs, grants};
use crate::core::convert::{check_limit, decode_base64, parse_language, parse_time};
use crate::core::logging::run_logged;
use crate::core::workspace::Workspace;
use crate::core::{backup, daily_backup, drafts, saved_views, settings};
use crate::error::{ErrorCode, Result, UserError};
use crate::features::billing;
use crate::features::bulk;
use crate::features::buyers;
use crate::features::concurrent_edits;
use crate::features::conformity;
use crate::features::connection;
use crate::features::credit_proof;
use crate::features::export;
use crate::features::export_declaration;
use crate::features::feeds;
use crate::features::filings;
use crate::features::lending;
use crate::features::lists;
use crate::features::packing;
use crate::features::papers;
use crate::features::passport;
use crate::features::recall;
use crate::features::receiving;
use crate::features::sales;
use crate::features::sanctions;
use crate::features::sealed;
use crate::features::sightings;
use crate::features::sign_again;
use crate::features::temperature;
use crate::features::tracking;
use crate::features::waybills;
use crate::features::worklist;
use crate::features::{
    detail, direct_exchange, home, import, ledger_pages, mailbox, messages, migrate, record_effects, review, search,
    trusted_networks,
};
use crate::features::{labels, serials, shipped_serials};
use crate::features::{notes, production};
use crate::lifecycle::app::App;
use crate::lifecycle::recover::{self, RecoveryRequest};
use crate::lifecycle::{repair, session, storage, updates, validator_setup};
use crate::query::billing::order::{billing_page, customer_account};
use crate::query::catalog;
use crate::query::eta;
use crate::query::sales::{customer_terms, order_sheet};
use crate::query::tracking::status_log;
use crate::query::{impact, parties, trace};
use crate::records::submit::reporting_stored_records;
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
    let reply = reporting_stored_records(|| dispatch(app, call));
    let elapsed = started.elapsed();
    match &reply {
        Ok(_) => tracing::debug!(call = tag, ?elapsed, "call answered"),
        Err(error) => tracing::warn!(call = tag, ?elapsed, code = error.code, "call failed"),
    }
    reply
}

fn to_json(reply: impl Serialize) -> Result<Value> {
    serde_json::to_value(reply).map_err(UserError::bad_reply)
}

/// Changes something on the direct exchange page and returns the new page.
fn update_direct_exchange(
    app: &App,
    pages: Option<ExchangePages>,
    change: impl FnOnce(&Workspace) -> Result<()>,
) -> Result<Value> {
    let workspace = app.workspace()?;
    change(&workspace)?;
    to_json(direct_exchange::exchange_page(&workspace, pages)?)
}

/// Changes a status feed and returns the new page.
fn update_feeds(app: &App, change: impl FnOnce(&Workspace) -> Result<()>) -> Result<Value> {
    let workspace = app.workspace()?;
    change(&workspace)?;
    to_json(feeds::page(&workspace)?)
}

#[expect(clippy::too_many_lines, reason = "one exhaustive match, an arm a call")]
fn dispatch(app: &App, call: Call) -> Result<Value> {
    let workspace = || app.workspace();
    match call {
        Call::Session {} => to_json(session::current_session(app)?),
        Call::SetUp {
            profile,
            passphrase,
            invitation,
            contact,
            validator,
        } => to_json(run_logged("set up", || {
            let offer = Offer { contact, validator };
            session::set_up(app, profile, passphrase, invitation.as_deref(), &offer)
        })?),
        Call::FoundNetwork {
            name,
            profile,
            passphrase,
            address,
            open,
            difficulty,
        } => to_json(run_logged("found network", || {
            let opening = stamps::opening_payload(open, difficulty)?;
            validator_setup::found_network(app, name.as_deref(), profile, passphrase, &address, opening)
        })?),
        Call::JoinFirm {
            invitation,
            party,
            passphrase,
            label,
        } => to_json(run_logged("join firm", || {
            session::join_firm(app, &invitation, &party, passphrase, label.as_deref())
        })?),
        Call::Restore { folder, only_whole } => to_json(run_logged("restore backup", || {
            session::restore(app, &folder, only_whole == Some(true))
        })?),
        Call::LoadSample {} => to_json(run_logged("load sample", || session::load_sample(app))?),
        Call::LeaveSample {} => to_json(run_logged("leave sample", || session::leave_sample(app))?),
        Call::StepInto { party } => to_json(session::switch_sample_party(app, &party)?),
        Call::Unlock { passphrase } => to_json(run_logged("unlock", || session::unlock(app, passphrase))?),
        Call::Home {} => to_json(home::home_page(&workspace()?)?),
        Call::Search { text, limit } => to_json(search::search(&*workspace()?, &text, limit)?),
        Call::Tariff { text, limit } => {
            let (language, limit) = (settings::language(&app.local_store)?, check_limit(limit, 100)?);
            to_json(tariff::search(&text, language, limit as usize))
        }
        Call::Places(query) => to_json(gazetteer::calls::search_places(&query)?),
        Call::Locate(list) => to_json(gazetteer::calls::locate(&list)),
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
            period,
            filter,
            trade,
        } => {
            let query = crate::api::ListQuery {
                table,
                text,
                by,
                offers,
                chip,
                sort,
                descending,
                period,
                filter,
            };
            to_json(lists::page(&*workspace()?, &query, offset, limit, trade == Some(true))?)
        }
        Call::SavedViews { table } => to_json(saved_views::all(&*workspace()?, table)?),
        Call::SaveView { view } => to_json(saved_views::save(&*workspace()?, *view)?),
        Call::ResetDamaged { settings, table } => {
            to_json(crate::features::damaged::reset(&*workspace()?, settings, table)?)
        }
        Call::DeleteView { table, name } => to_json(saved_views::delete(&*workspace()?, table, &name)?),
        Call::EditRows { subjects, change } => to_json(lists::edit::review(&*workspace()?, &subjects, &change)?),
        Call::ExportList {
            query,
            format,
            language,
        } => to_json(lists::export(&*workspace()?, &query, format, &language)?),
        Call::Open { subject } => to_json(detail::open(&*workspace()?, &subject)?),
        Call::Trace { subject, whole } => to_json(trace::trace(&*workspace()?, &subject, whole == Some(true))?),
        Call::RecallImpact { scope } => to_json(impact::impact(&*workspace()?, &scope)?),
        Call::RecallTemplates {} => to_json(recall::templates::templates(&*workspace()?)?),
        Call::RecallPreview { scope } => to_json(recall::page::preview(&*workspace()?, &scope)?),
        Call::RecallList { scope, language } => to_json(recall::files::spreadsheet(&*workspace()?, &scope, &language)?),
        Call::RecallReview { scope, terms, notice } => {
            to_json(recall::review(&*workspace()?, &scope, &terms, notice.as_deref())?)
        }
        Call::RecallCases {} => to_json(recall::page::list(&*workspace()?)?),
        Call::RecallCase { id } => to_json(recall::page::open(&*workspace()?, &id)?),
        Call::RecallPaper {
            id,
            paper,
            customer,
            language,
        } => {
            let choice = (customer.as_deref(), language.as_deref());
            to_json(recall::files::paper(&*workspace()?, &id, paper, choice)?)
        }
        Call::RecallProgress { id, holder, progress } => {
            to_json(recall::save_progress(&*workspace()?, &id, &holder, &progress)?)
        }
        Call::RecallEnd { id, note, withdrawn } => to_json(recall::review_end(&*workspace()?, &id, &note, withdrawn)?),
        Call::RecallAllow { shipment, allowed } => to_json(recall::allow_shipment(&*workspace()?, &shipment, allowed)?),
        Call::Epc { id } => to_json(crate::query::events::page::page(&*workspace()?, &id)?),
        Call::Parties { members } => to_json(parties::all(&*workspace()?, members == Some(true))?),
        Call::PartyChoices { text, with_key } => {
            to_json(parties::choices(&*workspace()?, &text, with_key == Some(true))?)
        }
        Call::ErasePreview {
            subject,
            contact,
            person,
        } => to_json(sealed::preview_erasure(
            &*workspace()?,
            &subject,
            contact.as_deref(),
            person.as_ref(),
        )?),
        Call::Erase {
            subject,
            contact,
            person,
            mentions,
        } => to_json(run_logged("erase", || {
            sealed::erase(&*workspace()?, &subject, contact.as_deref(), person.as_ref(), mentions)
        })?),
        Call::Erasures {} => to_json(sealed::erasure_lines(&*workspace()?)?),
        Call::SaveDraft { id, form, kind } => to_json(drafts::save(&*workspace()?, id, kind, form)?),
        Call::Drafts {} => to_json(drafts::unsigned(&*workspace()?)?),
        Call::DiscardDraft { id } => to_json(attach::discard_draft(&*workspace()?, &id)?),
        Call::Check { payload, private } => {
            to_json(review::check(&*workspace()?, *payload, private.unwrap_or_default())?)
        }
        Call::Review {
            payloads,
            attached,
            private,
        } => {
            let (attached, private) = (attached.unwrap_or_default(), private.unwrap_or_default());
            to_json(review::review(&*workspace()?, &payloads, attached, &private)?)
        }
        Call::Sign { review, draft } => {
            let workspace = workspace()?;
            let signed = review::sign(&workspace, &review, draft.as_deref())?;
            recall::mail::on_signed(&workspace, &signed);
            to_json(signed)
        }
        Call::Record { id } => to_json(ledger_pages::record_detail(&*workspace()?, &id)?),
        Call::Consequences { record } => to_json(record_effects::for_record(&*workspace()?, &record)?),
        Call::Blocks { below, limit } => to_json(ledger_pages::blocks_page(&*workspace()?, below, limit)?),
        Call::Records {
            from,
            to,
            height,
            offset,
            limit,
        } => to_json(ledger_pages::records_page(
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
        } => to_json(sightings::verdict::of_file(
            &app.trust_store(),
            &file,
            anchor.as_deref(),
            not_before,
        )?),
        Call::CreditProve { terms } => to_json(credit_proof::prove_to_file(&*workspace()?, &terms)?),
        Call::CreditProveReview {
            inquiry,
            at_least,
            role,
        } => to_json(credit_proof::review_answer(&*workspace()?, &inquiry, at_least, role)?),
        Call::CreditProof { inquiry } => to_json(credit_proof::check_answer(&*workspace()?, &inquiry)?),
        Call::CreditCheck { file, anchor, terms } => {
            let (open, files) = (workspace().ok(), (file.as_str(), anchor.as_deref()));
            to_json(credit_proof::check_file(
                &app.trust_store(),
                open.as_deref(),
                files,
                terms,
            )?)
        }
        Call::VerifyCode { code } => to_json(sightings::verdict::of_code(&*workspace()?, &code)?),
        Call::PinNetwork { anchor } => to_json(trusted_networks::pin(&app.trust_store(), &anchor)?),
        Call::UnpinNetwork { network } => to_json(trusted_networks::unpin(&app.trust_store(), &network)?),
        Call::Pinned {} => to_json(trusted_networks::list(&app.trust_store())?),
        Call::Export {
            subject,
            record,
            r#as,
            r#for,
        } => to_json(export::export(
            &*workspace()?,
            subject,
            record,
            &r#as,
            r#for.as_deref(),
        )?),
        Call::Audiences { subject } => to_json(export::audience::choices(&*workspace()?, &subject)?),
        Call::Paper {
            paper,
            subject,
            language,
            evidence,
            format,
            number,
        } => {
            let (choice, file) = (
                PaperChoice { paper, number },
                (format.unwrap_or_default(), evidence == Some(true)),
            );
            to_json(papers::print(&*workspace()?, &choice, &subject, &language, file)?)
        }
        Call::TransportPaper(request) => to_json(waybills::print(&*workspace()?, &request)?),
        Call::TransportOptions { shipment } => to_json(waybills::options(&*workspace()?, &shipment)?),
        Call::ReportCustomers {} => to_json(waybills::status::customers(&*workspace()?)?),
        Call::StatusReport(request) => to_json(waybills::status::report(&*workspace()?, &request)?),
        Call::Serials { subject, draft } => to_json(serials::page(&*workspace()?, &subject, draft == Some(true))?),
        Call::SerialsIssue {
            subject,
            source,
            dry_run,
        } => to_json(serials::issue(
            &*workspace()?,
            &subject,
            &source,
            dry_run == Some(true),
        )?),
        Call::SerialsWithdraw {
            subject,
            series,
            reason,
        } => to_json(serials::withdraw(&*workspace()?, &subject, &series, &reason)?),
        Call::SerialCheck { subject, serial } => to_json(serials::check(&*workspace()?, &subject, &serial)?),
        Call::ShipmentSerials { shipment } => to_json(shipped_serials::lines(&*workspace()?, &shipment)?),
        Call::ShipmentSerialsSave { shipment, text } => {
            to_json(shipped_serials::save(&*workspace()?, &shipment, &text)?)
        }
        Call::Labels { request } => to_json(labels::print(&*workspace()?, &request)?),
        Call::LabelPreview { request, sample } => {
            to_json(labels::preview(&*workspace()?, &request, sample.as_deref())?)
        }
        Call::SsccSettings {} => to_json(waybills::sscc::settings(&*workspace()?)?),
        Call::SsccSave { settings, take_over } => {
            to_json(waybills::sscc::save(&*workspace()?, settings, take_over == Some(true))?)
        }
        Call::PaperOptions { subject } => to_json(papers::options(&*workspace()?, &subject)?),
        Call::PaperSet { shipment, language } => {
            to_json(papers::whole_set(&*workspace()?, &shipment, language.as_deref())?)
        }
        Call::Passport { subject } => to_json(passport::status(&*workspace()?, &subject)?),
        Call::PassportSave {
            product,
            content,
            picture,
        } => to_json(passport::content::save(&*workspace()?, &product, &content, picture)?),
        Call::PassportJourney { lot, shipments } => {
            to_json(passport::journey::choose(&*workspace()?, &lot, &shipments)?)
        }
        Call::PassportFile { subject, serial } => to_json(passport::file(&*workspace()?, &subject, serial.as_deref())?),
        Call::PassportPublish(request) => to_json(passport::site::publish(&*workspace()?, &request)?),
        Call::Letterhead {} => to_json(papers::letterhead::read(&*workspace()?)?),
        Call::LetterheadSave { letterhead } => to_json(papers::letterhead::save(&*workspace()?, &letterhead)?),
        Call::ImportPreview {
            name,
            file,
            r#as,
            mapping,
            options,
        } => to_json(import::preview(
            &*workspace()?,
            &app.local_store,
            name,
            file,
            r#as.as_deref(),
            mapping,
            options.unwrap_or_default(),
        )?),
        Call::ImportTemplate { r#as, language } => to_json(import::template::template_file(&r#as, &language)?),
        Call::ImportStart {
            import,
            mapping,
            mended: corrections,
        } => to_json(import::start(&workspace()?, &import, mapping, corrections)?),
        Call::StatusProblems {} => to_json(tracking::problems::list(&*workspace()?)?),
        Call::StatusResolve { ids, resolution } => {
            to_json(tracking::problems::resolve(&*workspace()?, &ids, &resolution)?)
        }
        Call::StatusLog { shipment } => to_json(status_log(
            &*workspace()?,
            &crate::core::convert::parse_subject(&shipment)?,
        )?),
        Call::ImportProgress { import } => to_json(import::progress(&*workspace()?, &import)?),
        Call::ImportCancel { import } => to_json(import::cancel(&*workspace()?, &import)?),
        Call::Settings {} => to_json(settings::read(&app.local_store)?),
        Call::ChangeSettings { settings } => to_json(settings::save(&app.local_store, &app.listeners, settings)?),
        Call::Proxy {} => to_json(crate::core::proxy::setting(&workspace()?.local_store)?),
        Call::SetProxy {
            address,
            user,
            password,
        } => to_json(connection::set_proxy(
            &*workspace()?,
            &crate::api::ProxySetting { address, user },
            password.as_deref(),
        )?),
        Call::TestConnection {} => to_json(connection::test_connection(&*workspace()?)?),
        Call::Updates {} => to_json(updates::status(app)?),
        Call::SetAutomaticUpdates { automatic } => to_json(updates::set_automatic(app, automatic)?),
        Call::CheckUpdate {} => to_json(updates::check(app)?),
        Call::DownloadUpdate {} => to_json(updates::download(app)?),
        Call::InstallUpdate {} => to_json(updates::install(app)?),
        Call::DailyBackup {} => to_json(daily_backup::status(&*workspace()?)?),
        Call::SetDailyBackup { folder } => to_json(daily_backup::choose(&*workspace()?, folder.as_deref())?),
        Call::Notes { subject } => to_json(notes::page(&*workspace()?, &subject)?),
        Call::NoteAdd {
            subject,
            text,
            attached,
            shared,
        } => to_json(notes::add(&*workspace()?, &subject, &text, attached, shared)?),
        Call::ShipmentMap { text } => to_json(crate::query::shipment_map::read(&*workspace()?, &text)?),
        Call::Temperature { subject } => to_json(temperature::page(&*workspace()?, &subject)?),
        Call::TemperaturePreview { input } => to_json(temperature::preview(&*workspace()?, &input)?),
        Call::TemperatureSave { input } => to_json(temperature::save(&*workspace()?, &input)?),
        Call::NoteShare { subject, note } => to_json(notes::share(&*workspace()?, &subject, &note)?),
        Call::NoteRemove { subject, note } => to_json(notes::remove(&*workspace()?, &subject, &note)?),
        Call::ReviewLot {
            lot,
            materials,
            difference,
            attached,
        } => to_json(production::review_lot(
            &*workspace()?,
            &lot,
            &materials,
            difference,
            attached,
        )?),
        Call::Backup {} => to_json(backup::write(&*workspace()?, app.folder.path())?),
        Call::Fsck {} => to_json(storage::fsck(app)?),
        Call::Repair { backup, give_up } => to_json(repair::repair(app, backup.as_deref(), give_up == Some(true))?),
        Call::ConfirmVotesLost {} => to_json(session::confirm_votes_lost(app)?),
        Call::SetFolderAccess { owner_only } => to_json(session::set_folder_access(app, owner_only)?),
        Call::ConfirmClock {} => to_json(session::confirm_clock(app)?),
        Call::SetClockCheck { enabled } => to_json(session::set_clock_check(app, enabled)?),
        Call::Network {} => to_json(page::network_page(&*workspace()?)?),
        Call::ApproveRules {} => {
            upgrade::approve(&*workspace()?)?;
            to_json(page::network_page(&*workspace()?)?)
        }
        Call::OpenToOthers { address } => {
            run_logged("open to others", || validator_setup::open_to_others(app, &address))?;
            to_json(page::network_page(&*workspace()?)?)
        }
        Call::SeatMake { name, address } => to_json(run_logged("become validator", || {
            validator_setup::create_validator_file(app, &name, &address)
        })?),
        Call::Invite { device } => to_json(page::invite(&*workspace()?, device == Some(true))?),
        Call::Applications { fresh } => to_json(decisions::page(&*workspace()?, fresh == Some(true))?),
        Call::Apply { contact, validator } => {
            run_logged("apply", || validator_setup::apply(app, &Offer { contact, validator }))?;
            to_json(decisions::page(&*workspace()?, false)?)
        }
        Call::Decide { ids, answer } => to_json(crate::features::admission::decide(&*workspace()?, &ids, answer)?),
        Call::Trust { invitation } => {
            repair::trust_invitation(app, &decode_base64(&invitation, "invitation")?)?;
            to_json(page::network_page(&*workspace()?)?)
        }
        Call::BringLook { folder } => to_json(migrate::preview(&*workspace()?, &folder)?),
        Call::Bring {
            folder,
            subjects,
            passphrase,
        } => to_json(migrate::migrate(&*workspace()?, &folder, &subjects, passphrase)?),
        Call::EditConflictSeen { id } => to_json(concurrent_edits::notices::mark_seen(&*workspace()?, &id)?),
        Call::Desks { pages } => to_json(direct_exchange::exchange_page(&*workspace()?, pages)?),
        Call::DeskListen { port, address, pages } => update_direct_exchange(app, pages, |workspace| {
            direct_exchange::listen(workspace, port, address.as_deref())
        }),
        Call::Mailbox {} => to_json(mailbox::page(&*workspace()?)?),
        Call::MailboxQuota { mib } => to_json(mailbox::set_quota(&*workspace()?, mib)?),
        Call::MessageSend { subject, to, text } => to_json(messages::send(&*workspace()?, &subject, &to, &text)?),
        Call::MessagesRead { ids } => to_json(messages::mark_read(&*workspace()?, &ids)?),
        Call::DeskMeet { card, pages } => {
            update_direct_exchange(app, pages, |workspace| direct_exchange::add_contact(workspace, &card))
        }
        Call::DeskForget { node, pages } => update_direct_exchange(app, pages, |workspace| {
            direct_exchange::remove_contact(workspace, &node)
        }),
        Call::DeskChoose { rival, theirs, pages } => update_direct_exchange(app, pages, |workspace| {
            direct_exchange::resolve_conflict(workspace, &rival, theirs)
        }),
        Call::SignAgain {
            ids,
            overwrite,
            renumber,
            dry_run,
        } => to_json(sign_again::sign(
            &*workspace()?,
            ids,
            sign_again::Options {
                overwrite: overwrite == Some(true),
                renumber: renumber == Some(true),
                dry_run: dry_run == Some(true),
            },
        )?),
        Call::AsideDone { id, pages } => update_direct_exchange(app, pages, |workspace| {
            direct_exchange::dismiss_rejected(workspace, &id)
        }),
        Call::DocumentAttach { name, media_type, file } => {
            to_json(attach::attach(&*workspace()?, &name, &media_type, &file)?)
        }
        Call::DocumentDetach { id } => to_json(attach::detach(&*workspace()?, &id)?),
        Call::PictureKeep { file } => to_json(pictures::store(&*workspace()?, &file)?),
        Call::Picture { hash, seller } => to_json(pictures::load(&*workspace()?, &hash, &seller)?),
        Call::Documents {} => to_json(attachments::documents_page(&*workspace()?)?),
        Call::DocumentSave { record, place, to } => {
            to_json(attachments::save(&*workspace()?, &record, &place, to.as_deref())?)
        }
        Call::Keys {} => to_json(mandates::keys_page(&*workspace()?)?),
        Call::KitMake { to, language } => {
            let language = parse_language(&language)?;
            to_json(kit::create(&*workspace()?, to.as_deref(), language)?)
        }
        Call::KitTry { words: phrase } => to_json(kit::test_phrase(&*workspace()?, &phrase)?),
        Call::KitForget {} => to_json(kit::delete_sheets(&*workspace()?)?),
        Call::NextRoot {} => to_json(mandates::next_root_key(&*workspace()?)?),
        Call::Recover {
            words: phrase,
            reason,
            suspected_since,
            passphrase,
        } => to_json(recover::recover(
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
        Call::PackingDraft { subject } => to_json(packing::draft(&*workspace()?, &subject)?),
        Call::BulkDraft { shipments, train } => to_json(bulk::draft(&*workspace()?, shipments, train.as_ref())?),
        Call::Trains {} => to_json(bulk::trains(&*workspace()?)?),
        Call::BulkPreview { input } => to_json(bulk::preview(&*workspace()?, &input)?),
        Call::BulkSign { input, fingerprint } => to_json(bulk::sign(&*workspace()?, &input, fingerprint.as_deref())?),
        Call::PackingPreview { input } => to_json(packing::preview(&*workspace()?, &input)?),
        Call::PackingReview { input } => to_json(packing::review(&*workspace()?, &input)?),
        Call::PackingList { shipment } => to_json(packing::list(&*workspace()?, &shipment)?),
        Call::ShipmentOutlook { shipment } => to_json(eta::outlook(&*workspace()?, &shipment)?),
        Call::Count { of } => to_json(receiving::sheet(&*workspace()?, &of)?),
        Call::CountScan { of, code } => to_json(receiving::scan(&*workspace()?, &of, &code)?),
        Call::CountChange { of, change } => to_json(receiving::change(&*workspace()?, &of, change)?),
        Call::CountPreview { of, input } => to_json(receiving::preview(&*workspace()?, &of, &input)?),
        Call::CountSign { of, input, attached } => to_json(receiving::sign(&*workspace()?, &of, &input, attached)?),
        Call::Receipts { shipment } => to_json(receiving::page(&*workspace()?, &shipment)?),
        Call::Shipped { order } => to_json(packing::shipped(&*workspace()?, &order)?),
        Call::UsualPacking { product } => to_json(packing::usual(&*workspace()?, &product)?),
        Call::SetUsualPacking { product, packing } => to_json(packing::set_usual(&*workspace()?, &product, &packing)?),
        Call::OrderDraft { purpose, party } => to_json(sales::order_draft(&*workspace()?, purpose, party.as_ref())?),
        Call::OrderProducts { seller } => to_json(catalog::products(&*workspace()?, seller)?),
        Call::OrderLines { source } => {
            let products = catalog::products(&*workspace()?, source.seller)?;
            to_json(import::pasted::read_lines(&source, &products)?)
        }
        Call::OrderReview { input } => to_json(sales::review_order(&*workspace()?, *input)?),
        Call::OrderSheet { order } => to_json(order_sheet(&*workspace()?, &order)?),
        Call::CustomerTerms { customer } => to_json(customer_terms(&*workspace()?, &customer)?.unwrap_or_default()),
        Call::CustomerTermsSave { customer, terms } => to_json(sales::save_terms(&*workspace()?, &customer, &terms)?),
        Call::PriceLists {} => to_json(sales::price_lists(&*workspace()?)?),
        Call::PriceListSave { replaces, list } => {
            to_json(sales::save_price_list(&*workspace()?, replaces.as_deref(), list)?)
        }
        Call::Billing { subject } => to_json(billing_page(&*workspace()?, &subject)?),
        Call::BillingDraft { input } => to_json(billing::draft(&*workspace()?, &input)?),
        Call::BillingReview { input } => to_json(billing::review(&*workspace()?, &input)?),
        Call::PaymentReview { input } => to_json(billing::review_payment(&*workspace()?, &input)?),
        Call::CustomerAccount { subject } => to_json(customer_account(&*workspace()?, &subject)?),
        Call::BankAccounts {} => to_json(crate::query::billing::bank_accounts(&*workspace()?)?),
        Call::BankAccountReview { account, withdraws } => to_json(billing::review_account(
            &*workspace()?,
            account.as_ref(),
            withdraws.as_deref(),
        )?),
        Call::ContractTemplates { order } => to_json(contracts::clause_templates(&*workspace()?, &order)?),
        Call::ContractClause { order, clause } => to_json(contracts::clause_text(&*workspace()?, &order, &clause)?),
        Call::CreditEntries {} => to_json(contracts::contestable_entries(&*workspace()?)?),
        Call::ContractReplay { contract, height } => to_json(contracts::replay(&*workspace()?, &contract, height)?),
        Call::Conformity { query } => to_json(crate::query::conformity::report(&*workspace()?, &query)?),
        Call::ConformityRules {} => to_json(crate::query::conformity::rules::load(&*workspace()?)?.0),
        Call::ConformityChange { input } => to_json(conformity::change(&*workspace()?, *input)?),
        Call::SupplierClaims { subject } => to_json(conformity::claims::page(&*workspace()?, &subject)?),
        Call::SupplierClaimSave { subject, input } => {
            to_json(conformity::claims::save(&*workspace()?, &subject, *input)?)
        }
        Call::SupplierClaimsSend { lot, to } => to_json(conformity::claims::send(&*workspace()?, &lot, &to)?),
        Call::SupplierClaimsExport {
            subject,
            format,
            language,
        } => to_json(conformity::export_claims(&*workspace()?, &subject, format, &language)?),
        Call::Tickets { subject } => to_json(conformity::tickets::list(&*workspace()?, subject.as_deref())?),
        Call::TicketSave { ticket } => to_json(conformity::tickets::save(&*workspace()?, &ticket)?),
        Call::Grants {} => to_json(grants::grants_page(&*workspace()?)?),
        Call::Credit { about } => to_json(credit::credit_page(&*workspace()?, &about)?),
        Call::LoanPreview { amount, terms } => to_json(crate::query::lending::schedule::build(amount, terms)?),
        Call::LoanReview { input } => to_json(lending::review_loan(&*workspace()?, *input)?),
        Call::LoanStepReview { input } => to_json(lending::review_step(&*workspace()?, &input)?),
        Call::Loan { subject } => to_json(crate::query::lending::loan_sheet(&*workspace()?, &subject)?),
        Call::LendingAssessment { subject } => to_json(crate::query::lending::assess(&*workspace()?, &subject)?),
        Call::LendingBook {} => to_json(crate::query::lending::book_page(&*workspace()?)?),
        Call::LendingExport { loan, format, language } => {
            to_json(lending::export(&*workspace()?, loan.as_deref(), format, &language)?)
        }
        Call::LendingLimitSave { firm, currency, amount } => {
            to_json(lending::save_limit(&*workspace()?, &firm, currency, amount)?)
        }
        Call::Promise {
            trade,
            dragged,
            from,
            to,
        } => to_json(credit::deposit_model(&trade, dragged, (from, to))?),
        Call::FilingDraft { shipment, regime } => {
            to_json(customs::draft_declaration(&*workspace()?, &shipment, regime)?)
        }
        Call::CustomsCheck { typed, filing } => {
            to_json(customs::check(&*workspace()?, typed.as_deref(), filing.as_deref())?)
        }
        Call::DeclarationDraft { shipment, input } => to_json(customs::export::draft(
            &*workspace()?,
            &shipment,
            &input.unwrap_or_default(),
        )?),
        Call::DeclarationReview { shipment, input } => to_json(export_declaration::review(
            &*workspace()?,
            &shipment,
            &input.unwrap_or_default(),
        )?),
        Call::DeclarationFile { subject, input, format } => to_json(export_declaration::file(
            &*workspace()?,
            &subject,
            input.as_deref(),
            format,
        )?),
        Call::CebExport { filing, particulars } => to_json(customs::messages(
            &*workspace()?,
            &filing,
            particulars.map(|given| *given),
        )?),
        Call::Worklist { query, limit } => to_json(worklist::page(&*workspace()?, &query, limit)?),
        Call::WorklistExport {
            query,
            format,
            language,
        } => to_json(worklist::export(&*workspace()?, &query, format, &language)?),
        Call::OfficerCase { id } => to_json(worklist::case(&*workspace()?, &id)?),
        Call::DeclarationsOpen { name, file } => to_json(worklist::tables::open(&*workspace()?, &name, &file)?),
        Call::DeclarationsRemove { name } => to_json(worklist::tables::remove(&*workspace()?, &name)?),
        Call::DeclarationDecide {
            id,
            decision,
            at_fault,
            note,
        } => to_json(worklist::tables::decide(
            &*workspace()?,
            &id,
            decision,
            at_fault,
            &note,
        )?),
        Call::FilingMrn { filing } => to_json(worklist::numbers::filing_mrn(&*workspace()?, &filing)?),
        Call::MrnSave { id, mrn } => to_json(worklist::save_mrn(&*workspace()?, &id, &mrn)?),
        Call::RiskModel {} => to_json(worklist::model::summary(&*workspace()?)?),
        Call::RiskTrain { file, label } => to_json(worklist::model::train(&*workspace()?, file.as_deref(), label)?),
        Call::RiskModelRemove {} => to_json(worklist::model::remove(&*workspace()?)?),
        Call::FilingData { typed, filing } => {
            to_json(filings::data(&*workspace()?, typed.as_deref(), filing.as_deref())?)
        }
        Call::FilingFile {
            filing,
            format,
            language,
        } => to_json(filings::file(&*workspace()?, &filing, format, &language)?),
        Call::CustomsReceipts { filing, handled } => to_json(customs::receipts::of_filing(
            &*workspace()?,
            &filing,
            handled == Some(true),
        )?),
        Call::CustomsReceiptsImport { files } => to_json(customs::receipts::import(&*workspace()?, &files)?),
        Call::CustomsRules {} => to_json(customs::rule_files::status(&*workspace()?)?),
        Call::CustomsRulesChange { part, file } => {
            to_json(filings::change_rules(&*workspace()?, part, file.as_deref())?)
        }
        Call::CustomsRulesFile { part, language } => to_json(filings::rules_file(&*workspace()?, part, &language)?),
        Call::Feeds {} => to_json(feeds::page(&*workspace()?)?),
        Call::FeedsCheck {} => to_json(feeds::check(&*workspace()?)?),
        Call::Opinions { about } => to_json(buyers::opinions(&*workspace()?, &about)?),
        Call::TenderOrders { subject } => to_json(buyers::orders(&*workspace()?, &subject)?),
        Call::TenderExport { subject, language } => to_json(buyers::export(&*workspace()?, &subject, &language)?),
        Call::PledgeTotals { subject } => to_json(buyers::pledge_totals(&*workspace()?, &subject)?),
        Call::TenderReview { subject, step } => to_json(buyers::review(&*workspace()?, &subject, step)?),
        Call::Sightings { subject } => to_json(sightings::warnings::page(&*workspace()?, &subject)?),
        Call::SightingRecord { code, act, country } => to_json(sightings::label::record(
            &*workspace()?,
            &code,
            act,
            country.as_deref(),
        )?),
        Call::SerialsMark { subject, serials, mark } => {
            to_json(sightings::warnings::mark(&*workspace()?, &subject, &serials, mark)?)
        }
        Call::SanctionsImport {
            file,
            content,
            list,
            date,
        } => to_json(sanctions::lists::import(
            &*workspace()?,
            &file,
            &content,
            list.as_deref(),
            date.as_deref(),
        )?),
        Call::SanctionsRemove { list } => to_json(sanctions::lists::remove(&*workspace()?, &list)?),
        Call::SanctionsScreen { names, subject } => {
            to_json(sanctions::screen(&*workspace()?, names.as_deref(), subject.as_deref())?)
        }
        Call::SanctionsClear { hit, note } => to_json(sanctions::clear(&*workspace()?, &hit, note.as_deref())?),
        Call::SanctionsExport { format, language } => to_json(sanctions::export(&*workspace()?, format, &language)?),
        Call::FeedFolder { folder } => update_feeds(app, |open| feeds::folder::choose(open, folder.as_deref())),
        Call::FeedSave { setting, token } => {
            update_feeds(app, |open| feeds::endpoints::save(open, &setting, token.as_deref()))
        }
        Call::FeedRemove { name } => update_feeds(app, |open| feeds::endpoints::remove(open, &name)),
        Call::About {} => to_json(storage::support_info(app)?),
    }
}
