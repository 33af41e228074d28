//! Makes the file for a partner on another ledger: a document with the evidence of a signed advice, or that alone.

use super::types::SentFile;
use base::error::{ErrorCode, Result};
use base::platform::file_name;
use base::replies::GeneratedFile;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::Subject;
use partner_files::advice::{Advice, Lot, Side};
use partner_files::describe::Outgoing;
use partner_files::sending;
use recall::cases::files;
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::read_invoice;
use trade::papers::issued::{self, Wanted};
use trade::papers::types::PdfKind;
use trade::wording::Languages;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// The document that this partner would be mailed anyway.
fn usual_paper(advice: &Advice) -> Option<PdfKind> {
    match (&advice.order, &advice.head.sides) {
        (Some(order), _) if order.cancelled => None,
        (Some(order), _) if order.sender_sells => Some(PdfKind::OrderConfirmation),
        (Some(_), _) => Some(PdfKind::PurchaseOrder),
        _ if advice.shipment.as_ref()?.cancelled => None,
        (_, Some([Side::Sender, Side::Recipient])) => Some(PdfKind::PackingList),
        (_, Some([Side::Sender, _])) => Some(PdfKind::ShippingInstruction),
        _ => None,
    }
}

/// The PDF, if the subject has this document yet. It is revised where needed, since it must agree with its data.
fn document(
    workspace: &Workspace,
    subject: &Subject,
    paper: PdfKind,
    evidence: &[u8],
) -> Result<Option<GeneratedFile>> {
    let options = trade::papers::options::options(workspace, subject)?;
    let Some(choice) = options.papers.into_iter().find(|choice| choice.paper == paper) else {
        return Ok(None);
    };
    let languages = Languages::parse(&options.language)?;
    let (file, _) = issued::print(
        workspace,
        &[(choice, subject.clone())],
        Wanted::parse(Some("next")),
        |_| false,
        |documents| {
            let document = documents.first().ok_or(ErrorCode::PaperTooEarly)?;
            let content = document.to_pdf(languages, workspace.clock.now(), Some(evidence))?;
            Ok(GeneratedFile::inline(
                file_name(&paper.code(), &document.file_number(), "pdf"),
                &content,
            ))
        },
    )?;
    Ok(Some(file))
}

fn bare(kind: &str, number: &str, file: &[u8]) -> GeneratedFile {
    GeneratedFile::inline(file_name(kind, number, "evidence.json"), file)
}

/// The notice of a recall, or our answer to the supplier's.
fn recall_file(workspace: &Workspace, mut outgoing: Outgoing<'_>, about: &str, is_bare: bool) -> Result<GeneratedFile> {
    let case = sending::describe_recall(workspace, &mut outgoing, about)?;
    let partner = outgoing.recipient();
    let is_answer = outgoing.advice.recalls.is_empty();
    let file = sending::sign(workspace, outgoing)?;
    if is_answer {
        Ok(bare("recall-answer", &case.details.number, &file))
    } else if is_bare || case.status() == RecallStatus::Withdrawn {
        Ok(bare("recall", &case.details.number, &file))
    } else {
        files::letter_with(workspace, about, partner.as_str(), &file)
    }
}

/// `about` is an order, an invoice, a shipment, or the id or number of a recall.
pub(super) fn make(workspace: &Workspace, about: &str, partner: &Subject, is_bare: bool) -> Result<SentFile> {
    let mut outgoing = Outgoing::by_person(workspace, partner)?;
    let Ok(subject) = about.parse::<Subject>() else {
        return Ok(SentFile {
            file: recall_file(workspace, outgoing, about, is_bare)?,
            lots_without_serials: Vec::new(),
        });
    };
    sending::describe(workspace, &mut outgoing, &subject)?;
    let paper = match subject.subject_type() {
        _ if is_bare => None,
        SubjectType::Invoice => (!read_invoice(&workspace.pending(), &subject)?.cancelled).then_some(PdfKind::Invoice),
        _ => usual_paper(&outgoing.advice),
    };
    let omitted = outgoing.advice.lots.iter().filter(|lot| lot.omitted_serials.is_some());
    let lots_without_serials = omitted.map(Lot::carton_number).collect();
    let file = sending::sign(workspace, outgoing)?;
    let printed = paper
        .map(|paper| document(workspace, &subject, paper, &file))
        .transpose()?
        .flatten();
    Ok(SentFile {
        file: printed.unwrap_or_else(|| bare(subject.type_name(), &names::number_of(&subject), &file)),
        lots_without_serials,
    })
}
