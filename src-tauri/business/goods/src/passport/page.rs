//! Collects the public evidence of goods and the data that goes with it in a passport.

use super::{content, notices, own_product};
use crate::labels::address::Address;
use crate::supply_chain::lot_identity::all_numbers;
use crate::supply_chain::serial_numbers::list::LeafProof;
use crate::supply_chain::serial_numbers::{self, Made};
use crate::{data_sheets, labels};
use base::error::{Result, UserError};
use ledger::Subject;
use ledger::disclosure::{Audience, Disclosure};
use serde::Serialize;
use systems::projection::AttestedFacts;
use workspace::open_ledger::Workspace;
use workspace::query::disclosures;
use workspace::reads::if_on_this_device;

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
    /// The lot's former numbers. Its evidence lacks them if an earlier release has replaced it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) former_numbers: Vec<String>,
    /// The serial number on the label. Without it, the page takes it from its address.
    pub(crate) serial: Option<String>,
    /// The serial number's leaf in a list.
    pub(crate) proofs: Vec<LeafProof>,
    /// The file with the public values of that unit. The evidence has its hash.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) unit_sheets: Option<String>,
    /// Whether the lot's lists are in files next to the page.
    pub(crate) has_list_files: bool,
    /// Whether the evidence of the lot's items is in files next to the page.
    pub(crate) has_item_files: bool,
    /// What `passport serve` adds; the page shows it as the server's word.
    pub(crate) server: Option<ServerReport>,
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

/// Like [`public_evidence`]. If fresh evidence cannot be had and a recall must go out, the last stored evidence is
/// used, whatever its age, and the recall goes beside it as a notice.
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
        let base_url = if_on_this_device(labels::address::base_url(workspace))?.flatten();
        let address = Address::of(workspace, goods)?;
        Ok(Self {
            evidence: Some(evidence),
            notices: notices.iter().map(|record| record.text().to_owned()).collect(),
            url: base_url.as_deref().map(|base| address.url(base, None)),
            base_url,
            former_numbers: all_numbers(&workspace.pending(), goods)?.former,
            picture: content::picture(workspace, own_product(workspace, goods)?.as_ref())?,
            ..Self::default()
        })
    }

    /// The page of a lot for one serial number, made or not, with its proof or the evidence of its item.
    pub(crate) fn for_serial(mut self, workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Self> {
        match serial_numbers::made(workspace, lot, serial)? {
            Made::AsItem(item) => self.evidence = Some(public_evidence(workspace, &item)?.0),
            Made::InSeries(record) => {
                for made in serial_numbers::series(workspace, lot)? {
                    if made.record == record
                        && let Some(root) = made.series.root
                    {
                        self.proofs = serial_numbers::require_list(workspace, lot, &root)?.prove(serial);
                    }
                }
            }
            Made::Never | Made::Undecided => {}
        }
        let address = Address::of(workspace, lot)?;
        self.url = self.base_url.as_deref().map(|base| address.url(base, Some(serial)));
        self.unit_sheets = data_sheets::publication::unit_file(workspace, lot, serial)?;
        self.serial = Some(serial.to_owned());
        Ok(self)
    }
}
