//! Routes each API call to its handler.

use crate::api::Call;
use crate::business::alliance::{self, page};
use crate::business::{self, contracts, credit, customs, parties};
use crate::core::{drafts, settings};
use crate::error::{ErrorCode, UserError};
use crate::features::{
    detail, direct_exchange, export, home, import, ledger_pages, migrate, record_effects, review, search, verify,
};
use crate::lifecycle::recover::RecoveryRequest;
use crate::lifecycle::{repair, session, storage, validator_setup};
use crate::query::trace;
use crate::reference::tariff;
use crate::{App, attachments};
use serde::Serialize;
use serde_json::Value;

/// Parses a JSON call and dispatches it.
pub(crate) fn call(app: &App, request: Value) -> Result<Value, UserError> {
    let call: Call =
        serde_json::from_value(request).map_err(|error| UserError::new(ErrorCode::BadCall).with("what", error))?;
    dispatch(app, call)
}

fn json(reply: impl Serialize) -> Result<Value, UserError> {
    serde_json::to_value(reply).map_err(|error| UserError::new(ErrorCode::BadReply).with("what", error))
}

#[expect(clippy::too_many_lines, reason = "one exhaustive match, an arm a call")]
fn dispatch(app: &App, call: Call) -> Result<Value, UserError> {
    match call {
        Call::Session {} => json(session::session(app)?),
        Call::SetUp {
            profile,
            passphrase,
            invitation,
        } => json(session::set_up(app, profile, passphrase, invitation.as_deref())?),
        Call::JoinFirm {
            invitation,
            party,
            passphrase,
        } => json(session::join_firm(app, &invitation, &party, passphrase)?),
        Call::Restore { folder } => json(session::restore(app, &folder)?),
        Call::LoadSample {} => json(session::load_sample(app)?),
        Call::LeaveSample {} => json(session::leave_sample(app)?),
        Call::StepInto { party } => json(session::switch_sample_party(app, &party)?),
        Call::Unlock { passphrase } => json(session::unlock(app, passphrase)?),
        Call::Home {} => json(home::home(app)?),
        Call::Search { text, limit } => json(search::search(app, &text, limit)?),
        Call::Tariff { text, limit } => {
            let (language, limit) = (import::language(app)?, search::check_limit(limit, 100)?);
            json(tariff::search(&text, language, limit as usize))
        }
        Call::Places(query) => json(crate::reference::gazetteer::calls::places(&query)?),
        Call::Locate(list) => json(crate::reference::gazetteer::calls::locate(&list)),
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
            app,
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
        Call::Open { subject } => json(detail::open(app, &subject)?),
        Call::Trace { subject } => json(trace::trace(app, &subject)?),
        Call::Parties {} => json(detail::parties(app)?),
        Call::SaveDraft { id, form, kind } => json(drafts::save(app, id, kind, form)?),
        Call::Drafts {} => json(drafts::all(&app.workspace()?.local_store)?),
        Call::DiscardDraft { id } => json(drafts::discard(app, &id)?),
        Call::Check { payload, private } => json(review::check(app, *payload, private.unwrap_or_default())?),
        Call::Review {
            payloads,
            attached,
            private,
        } => {
            let (attached, private) = (attached.unwrap_or_default(), private.unwrap_or_default());
            json(review::review(app, &payloads, attached, &private)?)
        }
        Call::Sign { review, draft } => json(review::sign(app, &review, draft.as_deref())?),
        Call::Record { id } => json(ledger_pages::record(app, &id)?),
        Call::Consequences { record } => json(record_effects::for_record(app, &record)?),
        Call::Blocks { below, limit } => json(ledger_pages::blocks(app, below, limit)?),
        Call::Records {
            from,
            to,
            height,
            offset,
            limit,
        } => json(ledger_pages::records(
            app,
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
        } => json(verify::verify(app, &file, anchor.as_deref(), not_before)?),
        Call::VerifyCode { code } => json(verify::verify_code(app, &code)?),
        Call::PinNetwork { anchor } => json(settings::pin(app, &anchor)?),
        Call::UnpinNetwork { network } => json(settings::unpin(app, &network)?),
        Call::Pinned {} => json(settings::trusted_networks(app)?),
        Call::Export { subject, record, r#as } => json(export::export(app, subject, record, &r#as)?),
        Call::Paper {
            paper: kind,
            subject,
            language,
            evidence,
        } => json(business::pdf_data::export_pdf(
            app, kind, &subject, &language, evidence,
        )?),
        Call::ImportPreview {
            name,
            file,
            r#as,
            mapping,
            options,
        } => json(import::preview(
            app,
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
        } => json(import::start(app, &import, mapping, corrections)?),
        Call::ImportProgress { import } => json(import::progress(app, &import)?),
        Call::ImportCancel { import } => json(import::cancel(app, &import)?),
        Call::Settings {} => json(settings::read(&app.local_store)?),
        Call::ChangeSettings { settings } => json(settings::save(app, settings)?),
        Call::Backup {} => json(storage::backup(app)?),
        Call::Fsck {} => json(storage::fsck(app)?),
        Call::Repair {} => json(repair::repair(app)?),
        Call::ConfirmVotesLost {} => json(session::confirm_votes_lost(app)?),
        Call::Network {} => json(page::network(app)?),
        Call::ApproveRules {} => {
            crate::business::alliance::upgrade::approve(&*app.workspace()?)?;
            json(page::network(app)?)
        }
        Call::OpenToOthers { address } => {
            validator_setup::open_to_others(app, &address)?;
            json(page::network(app)?)
        }
        Call::SeatMake { name, address } => json(validator_setup::create_validator_file(app, &name, &address)?),
        Call::Invite {} => json(page::invite(app)?),
        Call::Trust { invitation } => {
            alliance::trust_invitation(app, &settings::decode_base64(&invitation, "invitation")?)?;
            json(page::network(app)?)
        }
        Call::BringLook { folder } => json(migrate::preview(app, &folder)?),
        Call::Bring { folder, subjects } => json(migrate::migrate(app, &folder, &subjects)?),
        Call::Desks {} => json(direct_exchange::page(app)?),
        Call::DeskListen { port } => {
            json(direct_exchange::listen(app, port).and_then(|()| direct_exchange::page(app))?)
        }
        Call::DeskMeet { card } => {
            json(direct_exchange::add_contact(app, &card).and_then(|()| direct_exchange::page(app))?)
        }
        Call::DeskForget { node } => {
            json(direct_exchange::remove_contact(app, &node).and_then(|()| direct_exchange::page(app))?)
        }
        Call::DeskChoose {
            rival: conflicting,
            theirs,
        } => json(
            direct_exchange::resolve_conflict(app, &conflicting, theirs).and_then(|()| direct_exchange::page(app))?,
        ),
        Call::AsideDone { id } => {
            json(direct_exchange::dismiss_rejected(app, &id).and_then(|()| direct_exchange::page(app))?)
        }
        Call::DocumentAttach { name, media_type, file } => {
            json(attachments::attach::attach(app, &name, &media_type, &file)?)
        }
        Call::DocumentDetach { id } => json(attachments::attach::detach(app, &id)?),
        Call::PictureKeep { file } => json(business::marketplace::pictures::store(app, &file)?),
        Call::Picture { hash, seller } => json(business::marketplace::pictures::load(app, &hash, &seller)?),
        Call::Documents {} => json(attachments::page(app)?),
        Call::DocumentSave { record, place, to } => json(attachments::save(app, &record, &place, to.as_deref())?),
        Call::Keys {} => json(parties::page(app)?),
        Call::KitMake { to, language } => json(parties::kit::create(
            app,
            to.as_deref(),
            settings::parse_language(&language)?,
        )?),
        Call::KitTry { words: phrase } => json(parties::kit::test_phrase(app, &phrase)?),
        Call::KitForget {} => json(parties::kit::delete_sheets(app)?),
        Call::NextRoot {} => json(parties::next_root_key(app)?),
        Call::Recover {
            words: phrase,
            reason,
            suspected_since,
            passphrase,
        } => json(crate::lifecycle::recover::recover(
            app,
            RecoveryRequest {
                phrase,
                reason,
                suspected_since: suspected_since
                    .map(|text| settings::parse_time(&text, "suspected_since"))
                    .transpose()?,
                passphrase,
            },
        )?),
        Call::ContractTemplates { order } => json(contracts::templates(app, &order)?),
        Call::ContractClause { order, clause } => json(contracts::clause_text(app, &order, &clause)?),
        Call::ContractReplay { contract, height } => json(contracts::replay(app, &contract, height)?),
        Call::Credit { about } => json(credit::credit_page(app, &about)?),
        Call::Promise {
            trade,
            dragged,
            from,
            to,
        } => json(credit::deposit_model(&trade, dragged, (from, to))?),
        Call::FilingDraft { shipment, regime } => json(customs::draft(app, &shipment, regime)?),
        Call::CustomsCheck { typed, filing } => json(customs::check(app, typed.as_deref(), filing.as_deref())?),
        Call::CebExport { filing, particulars } => {
            json(customs::messages(app, &filing, particulars.map(|given| *given))?)
        }
        Call::About {} => json(storage::about(app)?),
    }
}
