//! Puts the public evidence of goods and the data that goes with it into the passport page.

use super::{content, journey, notices, own_product};
use crate::labels::address::Address;
use crate::serials::list::LeafProof;
use crate::serials::query::Made;
use crate::supply_chain::lot_identity::all_numbers;
use crate::{labels, serials};
use base::assets;
use base::error::{ErrorCode, Result, UserError};
use formats::gazetteer::GazetteerEntry;
use formats::tariff;
use ledger::Subject;
use ledger::disclosure::{Audience, Disclosure};
use serde::Serialize;
use std::collections::BTreeMap;
use systems::projection::AttestedFacts;
use systems::shared::goods::{LocalText, Point};
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use workspace::open_ledger::Workspace;
use workspace::query::disclosures;
use workspace::query::pending::PendingView;

/// What precedes the data in the page, which is built with `{}` there.
const DATA_START: &str = r#"id="passport-data">"#;

/// What a passport page holds. The default is the page for an unknown label.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct PageData {
    /// The public evidence (form 3) of a product, lot or item.
    pub(crate) evidence: Option<String>,
    /// The signed records of our recalls that the evidence lacks.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) notices: Vec<String>,
    /// The base URL, under which the page looks for the `did:web` document.
    pub(crate) base_url: Option<String>,
    /// The address of the current version.
    pub(crate) url: Option<String>,
    /// The product's picture, base64. The evidence has its hash.
    pub(crate) picture: String,
    /// Names and coordinates of the places in the evidence, by UN/LOCODE.
    pub(crate) places: BTreeMap<String, PagePlace>,
    /// Names of the tariff headings in the evidence, by HS code.
    pub(crate) headings: BTreeMap<String, LocalText>,
    /// The lot's former numbers. Its evidence lacks them if an earlier release has replaced it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) former_numbers: Vec<String>,
    /// The serial number on the label. Without it, the page takes it from its address.
    pub(crate) serial: Option<String>,
    /// The serial number's leaf in a list.
    pub(crate) proofs: Vec<LeafProof>,
    /// Whether the lot's lists are in files next to the page.
    pub(crate) has_list_files: bool,
    /// Whether the evidence of the lot's items is in files next to the page.
    pub(crate) has_item_files: bool,
    /// What `passport serve` adds; the page shows it as the server's word.
    pub(crate) server: Option<ServerReport>,
}

/// A place from the gazetteer.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct PagePlace {
    name: LocalText,
    point: Option<Point>,
}

/// What a server says of a label beyond the evidence.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct ServerReport {
    /// Whether the label is to be answered as *copied*.
    pub(crate) is_copied: bool,
    /// Warnings, each shown as the message `alarm.CODE`.
    pub(crate) alarms: Vec<&'static str>,
    /// Whether to show the form for the hidden code, which posts `code` and `zone` to the page's address.
    pub(crate) asks_code: bool,
    /// The result of that form: `first`, `again`, `wrong` or `too-many`.
    pub(crate) code_result: Option<&'static str>,
    /// With `again`: the day on which the code was first entered, `YYYY-MM-DD`.
    pub(crate) first_day: Option<String>,
}

/// The public evidence of a subject, and its facts.
pub(super) fn public_evidence(workspace: &Workspace, subject: &Subject) -> Result<(String, AttestedFacts)> {
    with_facts(disclosures::build(workspace, subject, &Audience::Public, Vec::new())?)
}

/// Like [`public_evidence`]. Without the validators, the last evidence of any age serves to carry a notice.
fn page_evidence(workspace: &Workspace, goods: &Subject) -> Result<(String, AttestedFacts)> {
    public_evidence(workspace, goods).or_else(|error| {
        let Some(file) = disclosures::stored(workspace, goods, &Audience::Public)? else {
            return Err(error);
        };
        let (evidence, facts) = with_facts(file.to_bytes().map_err(UserError::bad_reply)?)?;
        if notices::lacking(workspace, goods, &facts)?.is_empty() {
            return Err(error);
        }
        Ok((evidence, facts))
    })
}

fn with_facts(bytes: Vec<u8>) -> Result<(String, AttestedFacts)> {
    let file = Disclosure::parse(&bytes).map_err(UserError::bad_reply)?;
    let facts = AttestedFacts::of(&file.statement).map_err(UserError::bad_reply)?;
    Ok((String::from_utf8(bytes).map_err(UserError::bad_reply)?, facts))
}

impl PageData {
    /// The page of one of our products or lots, with fresh evidence. It can be kept until the next block.
    pub(crate) fn of(workspace: &Workspace, goods: &Subject) -> Result<Self> {
        let (evidence, facts) = page_evidence(workspace, goods)?;
        let notices = notices::lacking(workspace, goods, &facts)?;
        let made_at = facts.goods.iter().filter_map(|goods| goods.locode.clone());
        let locodes = made_at.chain(journey::locodes(&facts));
        let materials = facts.goods.iter().flat_map(|goods| &goods.materials);
        let unnamed = materials
            .filter(|one| one.name.is_none())
            .filter_map(|one| one.hs.clone());
        let base_url = labels::address::base_url(workspace)?;
        let address = Address::of(workspace, goods)?;
        Ok(Self {
            evidence: Some(evidence),
            notices: notices.iter().map(|record| record.text().to_owned()).collect(),
            url: base_url.as_deref().map(|base| address.url(base, None)),
            base_url,
            former_numbers: all_numbers(&PendingView::new(workspace), goods)?.former,
            picture: content::picture(workspace, own_product(workspace, goods)?.as_ref())?,
            places: locodes.filter_map(|code| Some((code.clone(), place(&code)?))).collect(),
            headings: unnamed.filter_map(|hs| Some((hs.clone(), heading(&hs)?))).collect(),
            ..Self::default()
        })
    }

    /// The page of a lot for one serial number, made or not, with its proof or the evidence of its item.
    pub(crate) fn for_serial(mut self, workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Self> {
        match serials::query::made(workspace, lot, serial)? {
            Made::AsItem(item) => self.evidence = Some(public_evidence(workspace, &item)?.0),
            Made::InSeries(record) => {
                let series = serials::query::series(workspace, lot)?.into_iter();
                for root in series
                    .filter(|one| one.record == record)
                    .filter_map(|one| one.series.root)
                {
                    self.proofs = serials::query::require_list(workspace, lot, &root)?.prove(serial);
                }
            }
            Made::Never | Made::Undecided => {}
        }
        let address = Address::of(workspace, lot)?;
        self.url = self.base_url.as_deref().map(|base| address.url(base, Some(serial)));
        self.serial = Some(serial.to_owned());
        Ok(self)
    }
}

fn place(locode: &str) -> Option<PagePlace> {
    let place = GazetteerEntry::from_code(locode)?.to_place();
    let stored = StoredPlace {
        gln: None,
        locode: place.locode,
        name: place.name,
    };
    Some(PagePlace {
        name: localised_name(&stored),
        point: place.point,
    })
}

fn heading(hs: &str) -> Option<LocalText> {
    Some(tariff::lookup(hs.get(..4)?)?.heading)
}

/// The page as HTML.
pub(crate) fn render(data: &PageData) -> Result<String> {
    let missing = || UserError::new(ErrorCode::PassportNoPage);
    let page = assets::page("passport.html").ok_or_else(missing)?;
    let page = String::from_utf8_lossy(&page);
    let (before, after) = page.split_once(&format!("{DATA_START}{{}}")).ok_or_else(missing)?;
    // Without `<`, no text can end the script element.
    let json = serde_json::to_string(data).map_err(UserError::bad_reply)?;
    Ok(format!("{before}{DATA_START}{}{after}", json.replace('<', "\\u003c")))
}
