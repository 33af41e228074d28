//! Generates the API's TypeScript types for `ui/src/api/generated/index.ts` and fails when the committed file differs.
//! `SEALROAD_WRITE_BINDINGS=1 cargo test -p app bindings` rewrites it.

use crate::api;
use std::any::TypeId;
use std::collections::BTreeSet;
use std::path::PathBuf;
use systems::contracts::templates::Template;
use systems::parties::view::PartyView;
use systems::shared::money::{Money, Prices};
use ts_rs::{Config, TS, TypeVisitor};

const GENERATED_HEADER: &str = "// Written by `cargo test -p app bindings` from the Rust types; do not edit.\n";

/// Hand-written types for the report of `sealroad verify --json`, since `ledger` has no TypeScript bindings.
const MANUAL_TYPES: [&str; 2] = [
    "export type VerifyCheck = { name: string, passed: boolean, reason: string | null, };",
    "export type VerifyReport = { verdict: \"accepted\" | \"consistent\" | \"refused\" | \"unreadable\", \
network: string | null, as_of: { height: number, time: string } | null, first_failed: string | null, \
checks: Array<VerifyCheck>, not_proved: Array<string>, };",
];

struct TypeCollector {
    config: Config,
    seen: BTreeSet<TypeId>,
    declarations: Vec<String>,
}

impl TypeVisitor for TypeCollector {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        if T::output_path().is_none() || !self.seen.insert(TypeId::of::<T>()) {
            return;
        }
        self.declarations.push(T::decl(&self.config));
        T::visit_dependencies(self);
    }
}

/// Renders the bindings file, sorted by type name.
fn render_bindings() -> String {
    let mut collector = TypeCollector {
        config: Config::default().with_large_int("number"),
        seen: BTreeSet::new(),
        declarations: Vec::new(),
    };
    collector.visit::<api::Call>();
    collector.visit::<crate::UserError>();
    macro_rules! visit { ($($reply:ident),+) => { $(collector.visit::<api::$reply>();)+ } }
    visit!(PlaceMatch, PlaceLocation, ShipmentOutlook);
    visit!(Session, Home, SearchResults, TariffLine, Rows, Detail, Trace);
    visit!(SavedView, RowEdits);
    visit!(RecallImpact, RecallPage, RecallReview, RecallTemplate);
    visit!(Draft, Done, CheckResult, Review, SignResult, RecordDetail);
    visit!(Blocks, Records, Verdict, PinnedNetwork, ExportReply);
    visit!(AudienceChoices, ImportPreview, ImportProgress, Fsck);
    visit!(DirectExchangeOverview, DocumentsPage, AttachedFile, SignedAgain);
    visit!(StoredPicture, PictureReply, NetworkPage, InvitationReply);
    visit!(MigrationPreview, MigrationResult, RepairResult, KeysPage);
    visit!(ShipmentMap, TemperaturePage);
    visit!(CreatedKit, KitTestResult, NextKey, About);
    visit!(Settings, ProxySetting, ConnectionResult);
    visit!(ErasurePreview, ErasureLine, NotesPage, DailyBackup, Updates);
    visit!(WrittenBackup, RestoredBackup);
    visit!(OrderDraft, OrderSheet, PastedLines, PriceLists);
    collector.visit::<PartyView>();
    collector.visit::<super::PartyChoices>();
    collector.visit::<Template>();
    visit!(ContestableEntry);
    visit!(RecordEffects, ContractReplay, CreditPage, DepositModelPage);
    visit!(ApplicationsPage, GrantsPage, MailboxPage);
    visit!(CreditProofCheck, CreditProofFile);
    visit!(WorklistPage, OpenedDeclarations, RemovedDeclarations, RiskModelSummary);
    visit!(FilingDraft, CustomsCase, CebExport);
    visit!(FilingData, FilingReceipts, CustomsReceiptsRead, CustomsRules);
    visit!(DeclarationDraft, DeclarationReview, DeclarationDetails);
    visit!(BulkDraft, BulkPreview, BulkResult, Train);
    visit!(CountSheet, ScanAnswer, ReceiptPreview, ReceivingPage);
    visit!(PackingDraft, PackingPreview, PackingReview, Shipped);
    visit!(BillingPage, BillingDraft, CustomerAccount, OwnBankAccount);
    visit!(StatusProblems, ShipmentStatus);
    visit!(PaperOptions, GeneratedFile);
    visit!(PassportStatus, PassportSite);
    visit!(ConformityReport, ConformityRules, SupplierClaims, ServiceTicketLine);
    visit!(SanctionsScreening);
    visit!(FeedsPage);
    visit!(LoanSheet, LendingBook, LendingAssessment);
    visit!(EpcPage);
    visit!(SightingsPage);
    visit!(OpinionsPage, TenderOrder);
    collector.visit::<systems::marketplace::view::PledgeTotals>();
    visit!(TransportOptions, TransportFile);
    visit!(SerialsPage, SerialCheck, ShippedSerialsLine, LabelFile, LabelDrawing);
    // Types of private fields.
    collector.visit::<Prices>();
    collector.visit::<Money>();
    let mut lines = MANUAL_TYPES.map(str::to_owned).to_vec();
    lines.extend(
        collector
            .declarations
            .iter()
            .map(|declaration| format!("export {declaration}")),
    );
    lines.sort();
    // The JSON type is declared twice: for a value and for a map of values.
    lines.dedup();
    format!("{GENERATED_HEADER}\n{}\n", lines.join("\n\n"))
}

#[test]
fn committed_bindings_are_up_to_date() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../ui/src/api/generated/index.ts");
    let rendered = render_bindings();
    if std::env::var_os("SEALROAD_WRITE_BINDINGS").is_some() {
        std::fs::write(&path, &rendered).unwrap();
    }
    let committed = std::fs::read_to_string(&path).unwrap_or_default();
    assert_eq!(
        committed, rendered,
        "run: SEALROAD_WRITE_BINDINGS=1 cargo test -p app bindings"
    );
}

#[test]
fn every_name_is_declared_once() {
    let rendered = render_bindings();
    let names: Vec<&str> = rendered
        .lines()
        .filter_map(|line| line.strip_prefix("export type ")?.split([' ', '<']).next())
        .collect();
    let unique: BTreeSet<&str> = names.iter().copied().collect();
    assert_eq!(
        unique.len(),
        names.len(),
        "two Rust types have one name: give one of them #[ts(rename = …)]"
    );
}
