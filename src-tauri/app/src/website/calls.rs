//! The calls of `website`.

use super::uploader;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use goods::labels::address::require_base_url;
use goods::passport::online::types::{PageState, RecallPages, WebsitePage, WebsiteStatus};
use goods::passport::online::uploads::PageKind;
use goods::passport::online::{self, passports};
use goods::passport::storage::public_site::PublicSite;
use goods::passport::types::LostRecall;
use goods::passport::{lost_recalls, website};
use goods::supply_chain::goods::our_goods;
use goods::supply_chain::recalls::recall_cases;
use ledger::Subject;
use parcels::page::online as parcel_pages;
use systems::{HasSubjectType, KindId, SubjectType};
use trade::consumers;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

fn parse_subjects(workspace: &Workspace, texts: &[String]) -> Result<Vec<Subject>> {
    let parse = |text: &String| -> Result<Subject> {
        let subject = parse_subject(text).or_else(|_| our_goods(workspace, text))?;
        match subject.subject_type() {
            SubjectType::Product | SubjectType::Lot | SubjectType::Item | SubjectType::Order => Ok(subject),
            _ => Err(ErrorCode::BadSubject.at("subjects").with("value", text)),
        }
    };
    texts.iter().map(parse).collect()
}

fn state(pending: &PendingView<'_>, subject: &Subject) -> Result<PageState> {
    if !subject.is_a(SubjectType::Order) {
        return passports::state(pending.workspace, subject);
    }
    let order = consumers::read(pending, subject)?;
    order.map_or(Ok(PageState::NotPublished), |order| {
        parcel_pages::state(pending, &order)
    })
}

fn pages(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<WebsitePage>> {
    let pending = workspace.pending();
    let mut pages = Vec::new();
    for subject in subjects {
        pages.push(WebsitePage {
            subject: subject.clone(),
            state: state(&pending, subject)?,
        });
    }
    Ok(pages)
}

/// The pages that were written here for a manual upload, and are not known to be online.
fn unconfirmed_pages(pending: &PendingView<'_>, base_url: &str) -> Result<Vec<Subject>> {
    let mut written = passports::written(pending.workspace, base_url)?;
    written.extend(parcel_pages::written(pending.workspace)?);
    let mut unconfirmed = Vec::new();
    for subject in written {
        if state(pending, &subject)? != PageState::Online {
            unconfirmed.push(subject);
        }
    }
    Ok(unconfirmed)
}

fn check(workspace: &Workspace, subjects: Option<&[String]>) -> Result<Vec<WebsitePage>> {
    let base_url = require_base_url(workspace, None)?;
    let pending = workspace.pending();
    let subjects = subjects.map_or_else(
        || unconfirmed_pages(&pending, &base_url),
        |texts| parse_subjects(workspace, texts),
    )?;
    // An automatic upload reads its pages back itself.
    if !website::is_connected(workspace, &base_url)? {
        let site = PublicSite::new(workspace, &base_url)?;
        let mut orders = Vec::new();
        for subject in &subjects {
            match subject.subject_type() {
                SubjectType::Order => orders.extend(consumers::read(&pending, subject)?),
                _ => {
                    passports::check(workspace, &base_url, &site, subject)?;
                    parcel_pages::check_written_lot(workspace, &base_url, &site, subject)?;
                }
            }
        }
        parcel_pages::check(&pending, &base_url, &site, &orders)?;
    }
    pages(workspace, &subjects)
}

fn recall_pages(workspace: &Workspace, recalled: &[Subject]) -> Result<RecallPages> {
    // Until a recall is confirmed, a page without it looks current.
    let outbox = workspace.node.outbox()?;
    let mut unconfirmed = outbox
        .iter()
        .filter(|record| record.kind().without_form() == KindId::Recalled.name());
    let is_confirmed = !unconfirmed.any(|record| recalled.iter().any(|goods| record.subjects().contains(goods)));
    let carries = |state: PageState| u32::from(is_confirmed && state <= PageState::Outdated);
    let mut counts = RecallPages::default();
    for goods in PageKind::Passport.affected_by(workspace, recalled)? {
        counts.passports += 1;
        if passports::is_recalled(workspace, &goods)? {
            counts.passports_online += carries(passports::state(workspace, &goods)?);
        }
    }
    let website = website::on_labels(workspace)?;
    for lot in PageKind::ParcelLot.affected_by(workspace, recalled)? {
        counts.parcel_lots += 1;
        if parcels::after_sale::recall_notice(workspace, std::slice::from_ref(&lot), "en")?.is_some() {
            counts.parcel_lots_online += carries(parcel_pages::lot_state(workspace, website.as_ref(), &lot)?);
        }
    }
    Ok(counts)
}

calls!(
    /// How current the connected website is.
    fn website_status(workspace: &Workspace) -> Result<WebsiteStatus> {
        online::status(workspace)
    }

    /// Upload what waits, on the computer that uploads. The reply's `error` says what has failed.
    fn website_sync(
        workspace: &Workspace,
        /// Also upload the pages that are online.
        #[ts(optional)]
        all: Option<bool>,
        /// Upload all pages even if the website has those of another ledger. A page with a lost recall still stays.
        #[ts(optional)]
        overwrite: Option<bool>,
    ) -> Result<WebsiteStatus> {
        uploader::upload_now(workspace, all == Some(true), overwrite == Some(true))?;
        online::status(workspace)
    }

    /// Put passports on the connected website. Those of labelled goods need no such call.
    fn website_publish(
        workspace: &Workspace,
        /// Our products, lots or items; also the numbers of products and lots.
        subjects: Vec<String>,
    ) -> Result<Vec<WebsitePage>> {
        website::connected(workspace)?.ok_or(ErrorCode::WebsiteNotConnected)?;
        let chosen = subjects.iter().map(|goods| passports::choose(workspace, goods));
        pages(workspace, &chosen.collect::<Result<Vec<_>>>()?)
    }

    /// Whether pages are online and current, by what was last read back.
    fn website_pages(
        workspace: &Workspace,
        /// Products, lots, items or consumers' orders.
        subjects: Vec<String>,
    ) -> Result<Vec<WebsitePage>> {
        pages(workspace, &parse_subjects(workspace, &subjects)?)
    }

    /// Read pages that are uploaded by hand or served from their public addresses.
    fn website_check(
        workspace: &Workspace,
        /// Products, lots, items or consumers' orders. By default all that were written here and are not yet online.
        #[ts(optional)]
        subjects: Option<Vec<String>>,
    ) -> Result<Vec<WebsitePage>> {
        check(workspace, subjects.as_deref())
    }

    /// The recalls that published pages show and the ledger lacks, as after a restore. Such a page stays as it is until
    /// a recall of its goods with the same reason is signed.
    fn website_lost_recalls(workspace: &Workspace) -> Result<Vec<LostRecall>> {
        lost_recalls::all(workspace)
    }

    /// Like `website-lost-recalls`, after reading the remembered passports from the website: `website-unread` on Home.
    fn website_read_recalls(workspace: &Workspace) -> Result<Vec<LostRecall>> {
        goods::passport::folder_pages::read_website(workspace)?;
        lost_recalls::all(workspace)
    }

    /// How many pages carry an open recall.
    fn website_recall(
        workspace: &Workspace,
        /// The id or number of one of our recalls.
        id: String,
    ) -> Result<RecallPages> {
        let case = recall_cases::require(workspace, &id)?;
        let recalled = case.details.scope.subjects.iter().map(|goods| parse_subject(goods));
        recall_pages(workspace, &recalled.collect::<Result<Vec<_>>>()?)
    }
);
