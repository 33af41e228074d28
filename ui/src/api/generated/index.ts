// Written by `cargo test -p app bindings` from the Rust types; do not edit.

export type About = { 
/**
 * Version.
 */
version: string, 
/**
 * Data folder.
 */
folder: string, 
/**
 * Sizes in bytes by file.
 */
sizes: { [key in string]: number }, 
/**
 * Time of the last backup.
 */
last_backup: string | null, };

export type Action = { 
/**
 * Kind without form: `logistics.departed`.
 */
kind: string, 
/**
 * Why not, a rule code; null when allowed.
 */
refused: string | null, };

export type Amendment<T> = { 
/**
 * 1 for the first amendment, then one more each time.
 */
revision: number, 
/**
 * All details as they are now; `number` says which subject is meant.
 */
details: T, 
/**
 * Whether it is in use.
 */
lifecycle: Lifecycle, 
/**
 * Public codes of the version before, sorted: the claim on those that `details` no longer has ends.
 */
former_codes: Array<string>, 
/**
 * Why, 1–500 code points.
 */
reason?: string, };

export type AmountView = { 
/**
 * The other subject.
 */
subject: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * The quantity went into this many lots together; the record does not say how much into each.
 */
shared_by?: number, 
/**
 * The record that says so.
 */
record: string, };

export type AppealAnswered = { 
/**
 * The filing.
 */
filing: string, 
/**
 * The appeal.
 */
appeal: string, 
/**
 * The decision that was appealed, so that all who heard it know which one is meant.
 */
decision: string, 
/**
 * The decision does not stand: it counts against nobody.
 */
upheld: boolean, 
/**
 * Why, each 1–1,000 code points.
 */
reason: LocalText, };

export type Arrived = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * How.
 */
mode: Mode, };

export type RejectedRecordLine = { 
/**
 * RecordId.
 */
id: string, 
/**
 * What it says.
 */
payload: Payload, 
/**
 * What the first subject it writes is called here.
 */
subject: Row, 
/**
 * The rule that keeps it out.
 */
why: UserError, 
/**
 * Since when.
 */
at: string, 
/**
 * The newest confirmed record about that subject, which may have come before it; null: none.
 */
instead: string | null, 
/**
 * What its private fields say: who says it again need not type them again.
 */
private?: Record<string, unknown>, };

export type AttachedFile = { 
/**
 * By which a review is told of it.
 */
id: string, 
/**
 * Its name, as it will be kept.
 */
name: string, 
/**
 * What it is: `application/pdf`.
 */
media_type: string, 
/**
 * Bytes of its content.
 */
size: number, };

export type BlockRow = { 
/**
 * Height.
 */
height: number, 
/**
 * BlockId.
 */
id: string, 
/**
 * Witnessed time.
 */
time: string, 
/**
 * Records.
 */
records: number, 
/**
 * The header, canonical text.
 */
header: string, 
/**
 * Who signed it, of how many.
 */
signers: [number, number], };

export type Blocks = { 
/**
 * Newest first.
 */
blocks: Array<BlockRow>, 
/**
 * Height of the newest.
 */
height: number, };

export type Bps = number;

export type MigrationResult = { 
/**
 * Records that were signed.
 */
records: number, 
/**
 * What the rules here did not allow.
 */
refused: Array<MigrationRefusal>, 
/**
 * How it stands now.
 */
page: MigrationPreview, };

export type MigrationLine = { 
/**
 * Its line there.
 */
row: Row, 
/**
 * `ready`; `here`: it stands here already; or why it stays: `gone` (nothing is left of it), `recalled`, `foreign` (made of goods of
 * another owner).
 */
state: string, 
/**
 * Of a lot, how much of it comes.
 */
amount: Quantity | null, 
/**
 * Numbers of what comes with it.
 */
along: Array<string>, };

export type MigrationPreview = { 
/**
 * The old ledger's name.
 */
network: string, 
/**
 * Its products and lots.
 */
lines: Array<MigrationLine>, };

export type MigrationRefusal = { 
/**
 * Its number.
 */
number: string, 
/**
 * Why.
 */
why: UserError, };

export type Provenance = { 
/**
 * SHA-256 of the evidence file about it, which its author keeps.
 */
evidence: string, 
/**
 * The other ledger's network.
 */
network: string, 
/**
 * RecordId there.
 */
record: string, 
/**
 * Witnessed time of its block there.
 */
time: string, };

export type Call = { "call": "session", } | { "call": "set-up", 
/**
 * The firm.
 */
profile: Profile, 
/**
 * Protects the key file where the system has no keychain; at least 8 characters. None: keychain wanted.
 */
passphrase: string | null, 
/**
 * Join the network of this invitation file, base64; the firm registers itself there once it is admitted. None: found a
 * ledger of one's own.
 */
invitation?: string, } | { "call": "join-firm", 
/**
 * The network's invitation file, base64.
 */
invitation: string, 
/**
 * did:key of the firm.
 */
party: string, 
/**
 * Protects the key file, as in `set-up`.
 */
passphrase: string | null, } | { "call": "restore", 
/**
 * The backup's folder, an absolute path.
 */
folder: string, } | { "call": "load-sample", } | { "call": "leave-sample", } | { "call": "step-into", 
/**
 * did:key.
 */
party: string, } | { "call": "unlock", 
/**
 * The passphrase.
 */
passphrase: string, } | { "call": "home", } | { "call": "search", 
/**
 * Words, codes, scanned labels (GS1 element strings and Digital Links too).
 */
text: string, 
/**
 * 1–100.
 */
limit: number, } | { "call": "tariff", 
/**
 * Words in any of our languages, or a number or its beginning.
 */
text: string, 
/**
 * 1–100.
 */
limit: number, } | { "call": "places" } & PlaceQuery | { "call": "locate" } & PlaceList | { "call": "list", 
/**
 * Which table.
 */
table: Table, 
/**
 * Words to filter by; empty for all.
 */
text: string, 
/**
 * Only what this party (did:key) founded.
 */
by?: string, 
/**
 * Of goods on offer only those.
 */
offers?: OfferFilter, 
/**
 * Filter chip: `all`, `active` (neither archived nor cancelled), `pending`, `recalled`, `single-sourced` for goods, `late` /
 * `exception` / `discrepancy` for shipments, `expired` for certificates, else a status.
 */
chip: string, 
/**
 * Column to sort by (a field of [`Row`]).
 */
sort: string, 
/**
 * Largest first.
 */
descending: boolean, 
/**
 * First row, from 0.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, } | { "call": "open", 
/**
 * The subject.
 */
subject: string, } | { "call": "trace", 
/**
 * The subject.
 */
subject: string, } | { "call": "parties", } | { "call": "save-draft", 
/**
 * None: a new one.
 */
id: string | null, 
/**
 * Whatever stands in the form.
 */
form: JsonValue, 
/**
 * Which form.
 */
kind: string, } | { "call": "drafts", } | { "call": "discard-draft", 
/**
 * Which.
 */
id: string, } | { "call": "check", 
/**
 * What would be said.
 */
payload: Payload, 
/**
 * What would be said to some only: name of the private field → value.
 */
private?: Record<string, unknown>, } | { "call": "review", 
/**
 * What will be said, in order; 1–1,000.
 */
payloads: Array<Payload>, 
/**
 * Files attached to the one record of two sides that this is about, by their ids; at most 8.
 */
attached?: Array<string>, 
/**
 * For each payload what is said to some only: name of the private field → value. Who may read it follows from the payload.
 */
private?: Array<Record<string, unknown>>, } | { "call": "sign", 
/**
 * From [`Review`].
 */
review: string, 
/**
 * The draft this came from, discarded when signed.
 */
draft: string | null, } | { "call": "record", 
/**
 * RecordId.
 */
id: string, } | { "call": "consequences", 
/**
 * RecordId.
 */
record: string, } | { "call": "blocks", 
/**
 * Below this height; none: from the top.
 */
below: number | null, 
/**
 * 1–200.
 */
limit: number, } | { "call": "records", 
/**
 * RFC 3339, inclusive.
 */
from: string | null, 
/**
 * RFC 3339, exclusive.
 */
to: string | null, 
/**
 * In this block only.
 */
height: number | null, 
/**
 * How many to skip.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, } | { "call": "verify", 
/**
 * The file, base64.
 */
file: string, 
/**
 * Demand this anchor, base64; none: the networks pinned in this app (our own among them).
 */
anchor: string | null, 
/**
 * Refuse evidence older than this height.
 */
not_before: number | null, } | { "call": "verify-code", 
/**
 * Code or subject.
 */
code: string, } | { "call": "pin-network", 
/**
 * Anchor file, base64.
 */
anchor: string, } | { "call": "unpin-network", 
/**
 * Network, hex.
 */
network: string, } | { "call": "pinned", } | { "call": "export", 
/**
 * What about.
 */
subject: string | null, 
/**
 * Or one record.
 */
record: string | null, 
/**
 * `evidence`, `epcis`, `credential`, `anchor`, `verifier`; of a record also `first-evidence` (it was brought) and `vc` (itself).
 */
as: string, } | { "call": "paper", 
/**
 * Which.
 */
paper: PdfKind, 
/**
 * What about.
 */
subject: string, 
/**
 * Its language: `en`, `zh`, `de`.
 */
language: string, 
/**
 * Embed the evidence, which names everybody in the history of the goods.
 */
evidence?: boolean, } | { "call": "import-preview", 
/**
 * File name.
 */
name: string, 
/**
 * The file, base64.
 */
file: string, 
/**
 * `epcis`, `shipments`, `products`; none: guess.
 */
as: string | null, 
/**
 * Column → field; none: remembered or guessed.
 */
mapping: Mapping | null, 
/**
 * How it is read, where that is not left to detection.
 */
options?: ImportOptions, } | { "call": "import-template", 
/**
 * Which one.
 */
as: string, 
/**
 * `en`, `zh`, `de`.
 */
language: string, } | { "call": "import-start", 
/**
 * From [`ImportPreview`].
 */
import: string, 
/**
 * Mapping to use and remember.
 */
mapping: Mapping | null, 
/**
 * Cells mended by hand before signing.
 */
mended: Array<CorrectedCell>, } | { "call": "import-progress", 
/**
 * Which.
 */
import: string, } | { "call": "import-cancel", 
/**
 * Which.
 */
import: string, } | { "call": "settings", } | { "call": "change-settings", 
/**
 * All of them.
 */
settings: Settings, } | { "call": "backup", } | { "call": "fsck", } | { "call": "repair", } | { "call": "confirm-votes-lost", } | { "call": "network", } | { "call": "approve-rules", } | { "call": "open-to-others", 
/**
 * Where others reach this machine, `host:port`.
 */
address: string, } | { "call": "seat-make", 
/**
 * What people call it.
 */
name: string, 
/**
 * Where others reach this machine, `host:port`.
 */
address: string, } | { "call": "invite", } | { "call": "trust", 
/**
 * The invitation file, base64.
 */
invitation: string, } | { "call": "bring-look", 
/**
 * Folder of the old ledger, an absolute path; nobody has it open.
 */
folder: string, } | { "call": "bring", 
/**
 * As in `bring-look`.
 */
folder: string, 
/**
 * Subjects there; none: all that can come.
 */
subjects: Array<string>, } | { "call": "desks", } | { "call": "desk-listen", 
/**
 * The port; none: we only ask.
 */
port: number | null, } | { "call": "desk-meet", 
/**
 * Its card, as [`DesksPage`] shows ours.
 */
card: string, } | { "call": "desk-forget", 
/**
 * did:key of its node.
 */
node: string, } | { "call": "desk-choose", 
/**
 * RecordId of theirs.
 */
rival: string, 
/**
 * Theirs stands, and ours is set aside; otherwise ours stays, and the validators decide by what reaches them first.
 */
theirs: boolean, } | { "call": "aside-done", 
/**
 * RecordId.
 */
id: string, } | { "call": "document-attach", 
/**
 * Its file name.
 */
name: string, 
/**
 * What it is: `application/pdf`; empty if that is not known.
 */
media_type: string, 
/**
 * The file, base64; at most 47 MiB.
 */
file: string, } | { "call": "document-detach", 
/**
 * From [`Attached`].
 */
id: string, } | { "call": "picture-keep", 
/**
 * JPEG, PNG or WebP, base64; at most 1 MiB.
 */
file: string, } | { "call": "picture", 
/**
 * SHA-256, as the page names it.
 */
hash: string, 
/**
 * did:key of who offers them.
 */
seller: string, } | { "call": "documents", } | { "call": "document-save", 
/**
 * RecordId of the record that names it.
 */
record: string, 
/**
 * From [`DocumentLine`].
 */
place: string, 
/**
 * Folder to write to, or the file itself, an absolute path; none: the user's downloads. Nothing is written over.
 */
to: string | null, } | { "call": "keys", } | { "call": "kit-make", 
/**
 * Folder to write to, or the file itself, an absolute path; none: the user's downloads.
 */
to: string | null, 
/**
 * Language of the page: `en`, `zh`, `de`.
 */
language: string, } | { "call": "kit-try", 
/**
 * The 24 words, or the text of the QR code.
 */
words: string, } | { "call": "kit-forget", } | { "call": "next-root", } | { "call": "recover", 
/**
 * The 24 words, or the text of the QR code.
 */
words: string, 
/**
 * Why, 1–200 characters; everybody can read it.
 */
reason: string, 
/**
 * RFC 3339 in the protocol's form: what the old key signed since then is suspect.
 */
suspected_since: string | null, 
/**
 * Protects the new key file, where one is made.
 */
passphrase: string | null, } | { "call": "contract-templates", 
/**
 * The order.
 */
order: string, } | { "call": "contract-clause", 
/**
 * The order.
 */
order: string, 
/**
 * The clause.
 */
clause: Clause, } | { "call": "contract-replay", 
/**
 * The contract.
 */
contract: string, 
/**
 * As of this height; none: the newest.
 */
height: number | null, } | { "call": "credit", 
/**
 * did:key of the firm; or an inquiry: then as the answer to it must be, compared with the one that came.
 */
about: string, } | { "call": "promise", 
/**
 * What it is about.
 */
trade: PromisedTrade, 
/**
 * Which of its numbers the curve goes over …
 */
dragged: CurveParameter, 
/**
 * … from where …
 */
from: number, 
/**
 * … to where.
 */
to: number, } | { "call": "filing-draft", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Under which rules; none: those that fit best.
 */
regime: Regime | null, } | { "call": "customs-check", 
/**
 * What is being typed.
 */
typed: FilingInput | null, 
/**
 * A filing.
 */
filing: string | null, } | { "call": "ceb-export", 
/**
 * The filing.
 */
filing: string, 
/**
 * What only that client asks; none: as it was used last.
 */
particulars: CebParticulars | null, } | { "call": "about", };

export type CallView = { 
/**
 * The newest record that called.
 */
record: string, 
/**
 * Place of the clause in the contract, from 0.
 */
clause: number, 
/**
 * Of the contract's value, in all.
 */
share: Bps, 
/**
 * How far what the clause has come to is called, with what was met of it before.
 */
upto: Bps, 
/**
 * So much is still to be paid: the creditor has neither released the guarantee nor said that it is met.
 */
open: Bps, };

export type Cargo = { 
/**
 * What it is, 1–500 code points.
 */
description: string, 
/**
 * How many packages.
 */
packages: number, 
/**
 * Gross mass of all of them in grams.
 */
gross_grams?: number, };

export type CaseCertificate = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Standard or scheme.
 */
standard: string, 
/**
 * Who issued it.
 */
issuer: string, 
/**
 * Whether it could be relied on when the goods were declared.
 */
declared: Validity, 
/**
 * Whether it can be relied on now.
 */
today: Validity, };

export type CaseFile = { 
/**
 * What the papers say, each apart.
 */
papers: Papers, 
/**
 * The steps from the invoice to the customs value; null for H7, and without prices or an Incoterm.
 */
valuation: Valuation | null, 
/**
 * What the goods cost when they have arrived in the EU; null where that cannot be reckoned.
 */
landed: LandedCost | null, 
/**
 * Certificates of the goods.
 */
certificates: Array<CaseCertificate>, 
/**
 * Where the goods come from, back to the raw material.
 */
origins: Array<CaseOrigin>, 
/**
 * Laws that a decision can rest on today.
 */
bases: Array<DecisionBasis>, 
/**
 * Lines of subjects that are mentioned.
 */
names: { [key in string]: Row }, };

export type CaseFinding = { 
/**
 * Its part of the case's points.
 */
points: number, 
/**
 * Which check found it: one of [`CHECKS`].
 */
check: string, 
/**
 * How much it weighs.
 */
level: FindingLevel, 
/**
 * The cell to look at, as a path into [`TradeDocuments`]: `declaration.lines.2.net`.
 */
field: string, 
/**
 * The cell it does not agree with.
 */
against?: string, 
/**
 * The records that both cells come from.
 */
records: Array<string>, 
/**
 * What is wrong, in a sentence.
 */
reason: LocalText, 
/**
 * The rule of a pack that it rests on.
 */
rule?: string, };

export type CaseHold = { 
/**
 * Its part of the case's points: none where the declarant gave no cause.
 */
points: number, 
/**
 * The filing.
 */
filing: string, 
/**
 * RecordId of the decision.
 */
record: string, 
/**
 * What was decided.
 */
decision: Decision, 
/**
 * Why.
 */
reason: LocalText, 
/**
 * When.
 */
at: EventTime, };

export type CaseOrigin = { 
/**
 * The lot.
 */
lot: string, 
/**
 * RecordId of who says so.
 */
record: string, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * Country of origin, as its maker said it.
 */
origin: string | null, };

export type CebExport = { 
/**
 * What only China's customs ask, as it was used last or follows from the ledger.
 */
particulars: CebParticulars, 
/**
 * The statutory units to choose from.
 */
known_units: Array<CebUnit>, 
/**
 * The quantities of each line in its statutory units.
 */
measures: Array<Array<PaperMeasure>>, 
/**
 * What customs would send the messages back for.
 */
problems: Array<UserError>, 
/**
 * The messages that are ready but for the signature.
 */
files: Array<GeneratedFile>, };

export type CebParticulars = { 
/**
 * When the messages are made.
 */
at: string, 
/**
 * Who sends them, as the customs client knows it.
 */
sender: PaperParty, 
/**
 * The sender's number at the data exchange of China's Electronic Port.
 */
exchange: string, 
/**
 * The platform that sold the goods, or the warehouse abroad. Without a number where it has none in China.
 */
platform: PaperParty, 
/**
 * Who carries the goods.
 */
carrier: PaperParty, 
/**
 * Who declares: the exporter or its agent.
 */
agent: PaperParty, 
/**
 * Who made the goods or sold them to the exporter. Without a number where customs do not know it.
 */
producer: PaperParty, 
/**
 * Customs office that is declared to, four digits.
 */
office: string, 
/**
 * Customs office where goods leave the country.
 */
border: string, 
/**
 * The day they leave.
 */
leaves: Day, 
/**
 * How.
 */
transport: Mode, 
/**
 * Code of the port they go to.
 */
port: string, 
/**
 * A simplified list: no licence, no export duty, no tax refund.
 */
simplified: boolean, 
/**
 * Brand, kind, make of the goods of each line, as the tariff asks for it.
 */
models: Array<string>, 
/**
 * The statutory units of the products.
 */
units?: Array<StatutoryUnits>, };

export type CebUnit = { 
/**
 * Three digits.
 */
code: string, 
/**
 * What it is called.
 */
name: LocalText, 
/**
 * The sales unit that equals it, if there is one.
 */
equals: Unit | null, };

export type CertificateReference = { 
/**
 * The standard or scheme: "OEKO-TEX Standard 100", "EN 71-3:2019"; 1–100 code points.
 */
standard: string, 
/**
 * Its number, 1–60 code points.
 */
number: string, 
/**
 * Who issued it, 1–100 code points.
 */
issuer: string, 
/**
 * First day of validity.
 */
valid_from: string, 
/**
 * Last moment of validity.
 */
valid_until: string, 
/**
 * SHA-256 of the document, when we hold it.
 */
document?: string, };

export type CertificateRevoked = { 
/**
 * The certificate.
 */
certificate: string, 
/**
 * Why, 1–500 code points.
 */
reason: string, };

export type CertificateShown = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Place of the clause, from 0.
 */
clause: number, 
/**
 * Certificates that together cover all products of the order; sorted, 1–8.
 */
certificates: Array<string>, };

export type CertificateView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Standard or scheme.
 */
standard: string, 
/**
 * Who issued it.
 */
issuer: string, 
/**
 * Whose goods.
 */
holder: string, 
/**
 * Products and lots it covers.
 */
scope: Array<string>, 
/**
 * What claims of a seller it bears out.
 */
about: Array<ClaimAbout>, 
/**
 * First moment of validity.
 */
valid_from: string, 
/**
 * Last moment of validity.
 */
valid_until: string, 
/**
 * Whether it can be relied on now.
 */
validity: Validity, 
/**
 * Why it was taken back.
 */
revoked: string | null, 
/**
 * SHA-256 of the document.
 */
document: string | null, };

export type Certified = { 
/**
 * Its number, 1–60 code points.
 */
number: string, 
/**
 * The standard or scheme: "OEKO-TEX Standard 100", "EN 71-3:2019"; 1–100 code points.
 */
standard: string, 
/**
 * Whose goods.
 */
holder: string, 
/**
 * What claims of a seller it bears out, sorted. Without it none: it speaks to trade partners and customs only.
 */
about?: Array<ClaimAbout>, 
/**
 * Products and lots it covers; sorted, 1–16. One of a product covers its lots too.
 */
scope: Array<string>, 
/**
 * First moment of validity.
 */
valid_from: string, 
/**
 * Last moment of validity.
 */
valid_until: string, 
/**
 * SHA-256 of the document.
 */
document?: string, };

export type Change = { "lines": Array<Line> } | { "delivery": Delivery } | { "cancel": Record<symbol, never> };

export type ChangeAnswered = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that wants the change.
 */
offer: string, 
/**
 * What is changed, as it was offered; without it nothing is.
 */
agreed?: Change, };

export type ChangeOffered = { 
/**
 * The order.
 */
order: string, 
/**
 * What.
 */
change: Change, };

export type Charge = { 
/**
 * What it is.
 */
what: LocalText, 
/**
 * Euro cents; `None` as long as a rate is not known.
 */
amount: number | null, 
/**
 * For how many items or packages, where it is counted.
 */
count?: number, 
/**
 * At which rate, where it is a share.
 */
rate?: Bps, 
/**
 * Paid with the purchase, not at the border.
 */
at_sale: boolean, 
/**
 * The rule: its name in the packs.
 */
rule: string, 
/**
 * Where the rule stands.
 */
source: string, 
/**
 * Since when it holds.
 */
since?: Day, 
/**
 * When we last read it there.
 */
read: Day, 
/**
 * How sure we are of it.
 */
confidence: Confidence, };

export type CheckResult = { 
/**
 * Empty when allowed.
 */
problems: Array<UserError>, 
/**
 * What it says to some only, and to whom.
 */
private?: ReviewPrivateFields, };

export type ConflictLine = { 
/**
 * Ours, which waits here.
 */
ours: PendingRecordLine, 
/**
 * Theirs, which was handed over.
 */
theirs: PendingRecordLine, };

export type Claim = { 
/**
 * What it is about.
 */
about: ClaimAbout, 
/**
 * In words, each at most 200 code points.
 */
text: LocalText, 
/**
 * What bears it out: a certificate, or a lot whose origin or inspection shows it. Whether it does is for the reader's view to say, at its
 * time: without evidence, or when that has run out, the claim is shown as unbacked.
 */
evidence?: string, };

export type ClaimAbout = "origin" | "quality" | "safety" | "material" | "environment";

export type ClaimDisputed = { 
/**
 * The contract.
 */
contract: string, 
/**
 * The claim.
 */
claim: string, 
/**
 * Why.
 */
reason: DisputeReason, };

export type ClaimStage = "open" | "due" | "disputed" | "met";

export type ClaimStatus = "backed" | "own-word" | "unbacked" | "not-covered" | "early" | "expired" | "revoked" | "contradicted";

export type ClaimView = { 
/**
 * What it is worth.
 */
standing: ClaimStatus, 
/**
 * On whose word it rests: did:keys of certifier, maker or inspectors.
 */
by: Array<string>, 
/**
 * Who found otherwise.
 */
against: Array<string>, 
/**
 * Standard of the certificate.
 */
standard: string | null, 
/**
 * Last moment at which the certificate is valid.
 */
until: string | null, 
/**
 * The evidence covers only these lots; none: all of the product.
 */
lots: Array<string>, };

export type Clause = { 
/**
 * When.
 */
when: Condition, 
/**
 * What.
 */
owes: ClauseAmount, };

export type ClauseOutcome = { 
/**
 * So much is owed, of the contract's value.
 */
share: Bps, 
/**
 * It grows as time passes.
 */
grows: boolean, 
/**
 * How it was reckoned, step by step.
 */
steps: Array<ClauseStep>, 
/**
 * The records that it rests on; sorted.
 */
records: Array<string>, };

export type ClauseStep = { "cancelled": { 
/**
 * When.
 */
at: string, } } | { "by": { 
/**
 * That moment.
 */
at: string, } } | { "came": { 
/**
 * When.
 */
at: string, } } | { "open": { 
/**
 * By then.
 */
at: string, } } | { "held": { 
/**
 * So long.
 */
minutes: number, 
/**
 * It still did at the end of what is reckoned: the clock stands.
 */
still: boolean, } } | { "condensed": Record<symbol, never> } | { "days": { 
/**
 * Every one that has begun.
 */
started: number, 
/**
 * Of these cost nothing.
 */
free: number, } } | { "uncounted": Record<symbol, never> } | { "part": { 
/**
 * In basis points of its value.
 */
share: Bps, } } | { "each": { 
/**
 * Days, or basis points of the missing goods.
 */
count: number, 
/**
 * For each day, or for 10,000 basis points.
 */
share: Bps, 
/**
 * What that makes.
 */
makes: Bps, } } | { "cap": { 
/**
 * Of the contract's value.
 */
share: Bps, } } | { "met": Record<symbol, never> };

export type ClauseTemplate = { 
/**
 * What it is called.
 */
name: LocalText, 
/**
 * The clause.
 */
clause: Clause, };

export type ClauseView = { 
/**
 * The clause.
 */
clause: Clause, 
/**
 * What it is about, in a word or two.
 */
title: LocalText, 
/**
 * In words.
 */
text: LocalText, 
/**
 * Who owes by it.
 */
debtor: string, 
/**
 * What it comes to now.
 */
now: ExplainedOutcome, 
/**
 * What it would come to without what only the debtor says, if that is more: this too can be claimed.
 */
without: ExplainedOutcome | null, 
/**
 * What is claimed.
 */
claim: ContractClaimView | null, 
/**
 * Claims whose place another has taken, oldest first.
 */
earlier: Array<EarlierClaim>, 
/**
 * So much is met.
 */
met: Bps, };

export type Condition = { "late": { 
/**
 * Days that cost nothing, 0–60.
 */
grace: number, 
/**
 * Time for which customs holds the goods, and it is not the seller's fault, does not count.
 */
held_apart: boolean, } } | { "unpaid": { 
/**
 * Days that cost nothing, 0–60.
 */
grace: number, } } | { "short": Record<symbol, never> } | { "rejected": Record<symbol, never> } | { "failed": { 
/**
 * Whose inspection.
 */
inspector: string, } } | { "uncertified": { 
/**
 * Standard or scheme, 1–100 code points.
 */
standard: string, 
/**
 * Who must have issued them; without it anybody but the seller.
 */
issuer?: string, 
/**
 * Last moment to show them.
 */
by: string, } } | { "due": { 
/**
 * Who owes it.
 */
debtor: Side, 
/**
 * Last moment to meet it.
 */
by: string, } };

export type ReviewPrivateFields = { 
/**
 * Name → what it says.
 */
fields: Record<string, unknown>, 
/**
 * Who else will be able to read them.
 */
readers: Array<LocalText>, 
/**
 * Those of them whose desktops we do not know: they read it when we are introduced.
 */
unknown: Array<LocalText>, 
/**
 * Names of the fields that are not for `readers`: only we read them, and no PDF or export holds them.
 */
internal?: Array<string>, };

export type Confidence = "low" | "medium" | "high";

export type SigningEffect = { 
/**
 * Code for words.
 */
code: string, 
/**
 * Values for the sentence; `by` and `until` are moments, RFC 3339.
 */
values: { [key in string]: string }, 
/**
 * Values that are names, in the languages there are.
 */
names: { [key in string]: LocalText }, };

export type RecordEffects = { 
/**
 * The subjects that it is written to; none while it is in no block.
 */
moved: Array<SubjectEffect>, 
/**
 * Records that answer it, and those that answer these, nearest first.
 */
followed: Array<ResponseRecord>, 
/**
 * There are more.
 */
cut: boolean, };

export type Content = { 
/**
 * The lot or item.
 */
subject: string, 
/**
 * How much of the lot; for an item one piece.
 */
quantity: Quantity, 
/**
 * For goods of another owner: the shipment that brought them to us; the amount is taken from what arrived with it.
 */
received_in?: string, };

export type ContractAccepted = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Its order, which from now on tells it what happens.
 */
order: string, };

export type ContractClaimView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * What was claimed.
 */
claimed: Bps, 
/**
 * What it is worth now: less where the records it rests on were corrected, or what both settled on.
 */
share: Bps, 
/**
 * How it stands.
 */
stage: ClaimStage, 
/**
 * Both settled on it.
 */
settled: boolean, 
/**
 * Last moment to dispute it.
 */
until: string, 
/**
 * Why the debtor disputes it, if it said so.
 */
reason: DisputeReason | null, 
/**
 * A settlement on offer.
 */
offer: SettlementView | null, 
/**
 * How it was reckoned, from what is known now.
 */
reckoned: ExplainedOutcome, };

export type ContractClaimed = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Place of the clause, from 0.
 */
clause: number, 
/**
 * What it came to by then; not later than the block.
 */
as_of: string, 
/**
 * Of the contract's value: what it came to, or what it would have come to without what only the debtor says. The second is disputed from the
 * start.
 */
share: Bps, };

export type ContractDeclined = { 
/**
 * The contract.
 */
contract: string, };

export type ContractOffered = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The order. What follows is as it says, so that the contract can be reckoned by itself:
 */
order: string, 
/**
 * who buys,
 */
buyer: string, 
/**
 * who sells,
 */
seller: string, 
/**
 * what,
 */
lines: Array<Line>, 
/**
 * on which terms,
 */
incoterm: Incoterm, 
/**
 * where it is to be,
 */
place: Place, 
/**
 * and the last moment at which it is there in time.
 */
by: string, 
/**
 * 1–12.
 */
clauses: Array<Clause>, 
/**
 * Days in which a claim can be disputed, 1–60.
 */
dispute_days: number, 
/**
 * Law that applies, ISO 3166-1 alpha-2.
 */
law: string, 
/**
 * Who decides what the two cannot: court or arbitration, 1–200 code points.
 */
forum: string, };

export type ContractReplay = { 
/**
 * As it stood at this height, with what each clause had come to.
 */
contract: ContractView, 
/**
 * That height …
 */
height: number, 
/**
 * … and its witnessed time.
 */
time: string, 
/**
 * Its records up to there, oldest first.
 */
records: Array<ReplayedRecord>, 
/**
 * SHA-256 of the state that all its records make, also later ones; hex.
 */
state: string, 
/**
 * SHA-256 of the state in the ledger.
 */
ledger: string, 
/**
 * They are the same.
 */
equal: boolean, };

export type ContractStage = "offered" | "binding" | "declined" | "cancelled";

export type ContractView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own number.
 */
number: string, 
/**
 * Who offered it.
 */
owner: string, 
/**
 * Its order.
 */
order: string, 
/**
 * Who buys.
 */
buyer: string, 
/**
 * Who sells.
 */
seller: string, 
/**
 * How far it is.
 */
stage: ContractStage, 
/**
 * Where the goods are to be.
 */
place: LocalText, 
/**
 * Last moment at which they are there in time.
 */
by: string, 
/**
 * Days in which a claim can be disputed.
 */
dispute_days: number, 
/**
 * Law that applies.
 */
law: string, 
/**
 * Who decides what the two cannot.
 */
forum: string, 
/**
 * Clauses.
 */
clauses: Array<ClauseView>, };

export type CorrectionReason = "incorrect-entry" | "did-not-occur" | "remeasured";

export type CreditAnswered = { 
/**
 * The inquiry.
 */
inquiry: string, 
/**
 * Whether we consent.
 */
consent: boolean, 
/**
 * Height as of which the report was made, so that who asked can reckon it again; with consent.
 */
as_of?: number, };

export type CreditFacts = { 
/**
 * Orders that both sides signed and did not cancel.
 */
orders: number, 
/**
 * Of these still open: not delivered by a seller, not paid by a buyer. What the firm is exposed with.
 */
open: number, 
/**
 * Orders delivered, or invoices paid, as both sides say.
 */
settled: number, 
/**
 * The part in time of all that is known to have been in time or late.
 */
in_time: Bps | null, 
/**
 * Late deliveries, or late and missing payments.
 */
late: number, 
/**
 * Returns refunded and penalties paid.
 */
made_good: number, 
/**
 * Goods that an authority held because of the firm.
 */
held: number, 
/**
 * Orders over which both sides disagree.
 */
disputed: number, 
/**
 * Different partners.
 */
partners: number, };

export type CreditFileView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Whose.
 */
party: string, 
/**
 * Invoices of its trades that were paid, as both sides say.
 */
settled: number, 
/**
 * Since when it trades here.
 */
since: string | null, 
/**
 * Who asked after it in the last five years, oldest first.
 */
inquiries: Array<InquiryView>, };

export type CreditInquired = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * After whom.
 */
about: string, 
/**
 * What for.
 */
purpose: Purpose, 
/**
 * Last moment to answer.
 */
until: string, };

export type CreditPage = { 
/**
 * The report.
 */
report: CreditReport, 
/**
 * How many files and contracts of other firms it also rests on that are not here. The first of them are asked for, and it changes when they come.
 */
missing: number, 
/**
 * What we make of the report that answered the inquiry; null if there is none that we can read.
 */
answer: ReportCheck | null, };

export type CreditPart = { 
/**
 * How many; below 0 for what speaks against the firm.
 */
points: number, 
/**
 * Why.
 */
reason: LocalText, 
/**
 * The records that say so, in the order of their hashes.
 */
records: Array<string>, };

export type CreditRead = { 
/**
 * The inquiry.
 */
inquiry: string, };

export type CreditReport = { 
/**
 * did:key of the firm.
 */
party: string, 
/**
 * As of this block …
 */
height: number, 
/**
 * … and its witnessed time.
 */
time: string, 
/**
 * As a seller: does it deliver?
 */
merchant: CreditRole, 
/**
 * As a buyer: does it pay?
 */
buyer: CreditRole, 
/**
 * As what it is scored where only one number is asked for.
 */
overall: Side, };

export type CreditRole = { 
/**
 * The score; of the records behind each reason the first ones are named.
 */
score: CreditScore, 
/**
 * The file in numbers.
 */
facts: CreditFacts, };

export type CreditScore = { 
/**
 * 200 to 1,000.
 */
score: number, 
/**
 * By which model.
 */
model: string, 
/**
 * As of which height.
 */
as_of: number, 
/**
 * As what.
 */
side: Side, 
/**
 * How many orders and invoices speak against the firm. Nobody falls below 200, so the number above does not always show it.
 */
faults: number, 
/**
 * What it is made of; the points add up to the score.
 */
parts: Array<CreditPart>, };

export type CustodyStated = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Who held it.
 */
from: PartyRef, 
/**
 * Who holds it now.
 */
to: PartyRef, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * How many packages.
 */
packages: number, };

export type CustodyView = { 
/**
 * RecordId (acceptance, statement or founding).
 */
record: string, 
/**
 * From whom; none at the beginning.
 */
from: PartyRef | null, 
/**
 * To whom.
 */
to: PartyRef, 
/**
 * When.
 */
at: EventTime, 
/**
 * How many packages.
 */
packages: number, 
/**
 * Only one side says so.
 */
single_sourced: boolean, 
/**
 * What differed.
 */
remark: string | null, };

export type CustomsCase = { 
/**
 * The filing; null while it is being typed.
 */
row: Row | null, 
/**
 * How long it takes.
 */
clock: FilingClockView | null, 
/**
 * Why its declarant appeals decisions, as far as that waits for an answer.
 */
appeals: Array<LocalText>, 
/**
 * What the checks found, the gravest first.
 */
findings: Array<CaseFinding>, 
/**
 * What was compared with another paper and agrees: `value`, `quantity`, `origin`, `mass`, `packages`, `transport`.
 */
agreed: Array<string>, 
/**
 * When goods of this declarant were held before, newest first; without holds that an appeal set aside.
 */
holds: Array<CaseHold>, 
/**
 * All that speaks against it, added up.
 */
points: number, 
/**
 * What belongs to it; null in a list of cases.
 */
file: CaseFile | null, };

export type CustomsDecided = { 
/**
 * The filing.
 */
filing: string, 
/**
 * The version of the declaration that was decided on: the record that filed it or amended it last.
 */
declaration: string, 
/**
 * What.
 */
decision: Decision, 
/**
 * The law it rests on: "Regulation (EU) No 952/2013, Article 188"; 1–200 code points.
 */
basis: string, 
/**
 * Why, each 1–500 code points.
 */
reason: LocalText, 
/**
 * The declarant gave cause for holding them; else the time does not count against the seller.
 */
at_fault: boolean, 
/**
 * Where.
 */
place?: Place, 
/**
 * When.
 */
at: EventTime, };

export type Day = string;

export type Decimal = string;

export type Decision = "inspect" | "hold" | "detain" | "release" | "refuse";

export type DecisionAppealed = { 
/**
 * The filing.
 */
filing: string, 
/**
 * The decision.
 */
decision: string, 
/**
 * Why, each 1–1,000 code points.
 */
grounds: LocalText, };

export type DecisionBasis = { 
/**
 * When it is the right one.
 */
about: LocalText, 
/**
 * Regimes it is for.
 */
regimes: Array<Regime>, 
/**
 * What can be decided by it.
 */
decisions: Array<Decision>, 
/**
 * Its name for machines: `eu-item-duty`.
 */
id: string, 
/**
 * Law or announcement.
 */
source: string, 
/**
 * The day on which we looked.
 */
read: Day, 
/**
 * How sure we are.
 */
confidence: Confidence, 
/**
 * First day it holds.
 */
from?: Day, 
/**
 * First day it no longer holds.
 */
until?: Day, };

export type Declaration = { 
/**
 * Under which rules.
 */
regime: Regime, 
/**
 * The authority that decides, where it has a key here: one that the alliance knows as such. Later versions name the same.
 */
authority?: string, 
/**
 * Number of the transport document, unique for each consignment; 1–70 code points.
 */
transport_document: string, 
/**
 * Packages, 1–100,000.
 */
packages: number, 
/**
 * Gross mass of all of it in grams.
 */
gross_grams: number, 
/**
 * 1–40.
 */
lines: Array<FilingLine>, 
/**
 * The dated pack of rules it was made by: `eu-2026-11-01`, 1–40 code points.
 */
rules: string, };

export type Delivered = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * How many packages.
 */
packages: number, };

export type Delivery = { 
/**
 * On which terms.
 */
incoterm: Incoterm, 
/**
 * The place that the term names.
 */
place: Place, 
/**
 * Last moment at which they arrive there in time.
 */
by: string, };

export type Departed = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * From where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * How.
 */
mode: Mode, 
/**
 * Train, wagon, vessel and voyage, plate; 1–60 code points.
 */
conveyance?: string, 
/**
 * Seal numbers, 0–10.
 */
seals?: Array<string>, };

export type DepositPoint = { 
/**
 * What was dragged there.
 */
at: number, 
/**
 * The smallest deposit with which the promise is kept.
 */
deposit: number, };

export type DepositProposal = { 
/**
 * It is kept without any deposit.
 */
keeps: boolean, 
/**
 * The discount rate below which it is, in millionths; none is where this is not above 0.
 */
threshold: number, 
/**
 * The smallest deposit with which it is kept, in the unit of the trade; 0 if none is needed.
 */
deposit: number, 
/**
 * Why, in words.
 */
explanation: LocalText, };

export type ContactLine = { 
/**
 * did:key of its node key.
 */
node: string, 
/**
 * did:key of its firm.
 */
party: string, 
/**
 * Name of its firm, as registered, else as it introduced itself.
 */
name: LocalText, 
/**
 * Where it may be reached; empty: it reaches us.
 */
addresses: Array<string>, 
/**
 * Seconds since it was last heard; null: not since the last start.
 */
heard: number | null, 
/**
 * Why it could not be reached the last time, a code for words (`net.unreachable` …); null: it could.
 */
failed: string | null, 
/**
 * Whether documents can be sealed to it: its card has a reading key.
 */
reads: boolean, };

export type DirectExchangeOverview = { 
/**
 * Where our desktop listens, `host:port` as others may reach it; null while it only asks.
 */
listening: string | null, 
/**
 * What introduces our desktop to another: a text to copy, or to show as a QR code; null while the ledger is not kept by several.
 */
card: string | null, 
/**
 * Desktops that were introduced, by name.
 */
desks: Array<ContactLine>, 
/**
 * What waits for the validators, ours and theirs, oldest first.
 */
waiting: Array<PendingRecordLine>, 
/**
 * Theirs that contradict ours: a person chooses.
 */
choices: Array<ConflictLine>, 
/**
 * Ours that can never be confirmed, or were taken back, until somebody has seen to them.
 */
aside: Array<RejectedRecordLine>, 
/**
 * The newest documents that records name, newest first.
 */
documents: Array<DocumentLine>, };

export type Detail = { 
/**
 * The line it has in tables.
 */
row: Row, 
/**
 * What it is.
 */
view: View, 
/**
 * Its records, oldest first.
 */
timeline: Array<TimelineEntry>, 
/**
 * Names of subjects and parties that the view mentions: subject or did → row.
 */
names: { [key in string]: Row }, 
/**
 * What we (as the party we are) may do next: kinds with the reason when not allowed.
 */
actions: Array<Action>, 
/**
 * The answers that are awaited on it, by whomever.
 */
owed?: Array<AwaitedAnswer>, 
/**
 * Recalls that stand on anything it comes from, or on lots and items of a product or listing: subject, and the recall.
 */
inherited_recalls: Array<[string, RecallView]>, 
/**
 * The file a foreign event was taken from, where it was taken from one on this machine.
 */
source: SourceFile | null, 
/**
 * Of a product, partner or shipment: its next amendment, with nothing changed yet.
 */
amendment?: Payload, };

export type DisclosedFirm = { 
/**
 * Its name; empty if we do not know it either.
 */
name: LocalText, 
/**
 * The file gives the name; otherwise only an identifier.
 */
named: boolean, 
/**
 * The file gives its postal address.
 */
address: boolean, };

export type DisclosedGroup = { 
/**
 * As the `type` of a row.
 */
type: string, 
/**
 * How many there are.
 */
count: number, 
/**
 * The first 50 by number.
 */
first: Array<DisclosedSubject>, };

export type DisclosedSubject = { 
/**
 * Its number.
 */
number: string, 
/**
 * The name of a product; otherwise empty.
 */
name: LocalText, };

export type Disclosure = { 
/**
 * Firms and persons, those that it names first.
 */
firms: Array<DisclosedFirm>, 
/**
 * Products, lots, shipments, orders and so on, by type.
 */
groups: Array<DisclosedGroup>, 
/**
 * It holds prices or amounts.
 */
prices: boolean, 
/**
 * It holds notes or other private fields.
 */
confidential: boolean, };

export type Discrepancy = { 
/**
 * How many packages fewer than were sent the latest handover or the delivery counted.
 */
missing: number, 
/**
 * Packages are missing, or a reported shortage is not resolved.
 */
shortage: boolean, 
/**
 * Reported damage is not resolved.
 */
damage: boolean, };

export type DisputeReason = "facts" | "beyond" | "creditor" | "other";

export type DocumentLine = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The record's private field that names it: `document.1`.
 */
place: string, 
/**
 * Its file name.
 */
name: string, 
/**
 * What it is: `application/pdf`.
 */
media_type: string, 
/**
 * Bytes of its content.
 */
size: number, 
/**
 * Who attached it.
 */
author: LocalText, 
/**
 * We ourselves attached it.
 */
mine: boolean, 
/**
 * Since when we know of it.
 */
at: string, 
/**
 * Who can read it beside us.
 */
readers: Array<LocalText>, 
/**
 * Where it stands.
 */
standing: DownloadStatus, 
/**
 * Bytes of it that are here, as it travels …
 */
have: number, 
/**
 * … and how many there are.
 */
of: number, 
/**
 * Why it did not come when it was last tried; null: it did, or it is here.
 */
failed: UserError | null, 
/**
 * Of ours: whose desktops know of it and have not fetched it yet.
 */
shown_to: Array<LocalText>, 
/**
 * Of ours: whose desktops have fetched it.
 */
fetched_by: Array<LocalText>, 
/**
 * Of ours: why the desktop of another firm does not believe that the record names it.
 */
refused: UserError | null, };

export type DocumentRequested = { 
/**
 * The filing.
 */
filing: string, 
/**
 * What, each 1–500 code points.
 */
what: LocalText, 
/**
 * Until when; before that nothing is refused.
 */
until: string, };

export type DownloadStatus = "here" | "coming" | "awaited";

export type DocumentSupplied = { 
/**
 * The filing.
 */
filing: string, 
/**
 * The request.
 */
request: string, 
/**
 * Certificates on this ledger that answer it; sorted, 0–8.
 */
certificates: Array<string>, };

export type DocumentsPage = { 
/**
 * The newest 200, newest first.
 */
documents: Array<DocumentLine>, };

export type Done = Record<symbol, never>;

export type DoubleVoted = { 
/**
 * Both votes with their signatures.
 */
proof: unknown, };

export type Draft = { 
/**
 * Its id.
 */
id: string, 
/**
 * Which form.
 */
kind: string, 
/**
 * What stands in the form.
 */
form: unknown, 
/**
 * Last change.
 */
changed: string, };

export type CurveParameter = "cost" | "discount" | "survival" | "detection";

export type PrefilledCell = { 
/**
 * Which, as findings name it: `declaration.lines.0.tariff`.
 */
cell: string, 
/**
 * What authorities call it: `18 09`, `gcode`.
 */
code: string | null, 
/**
 * RecordId of where it stands.
 */
record: string | null, };

export type EarlierClaim = { 
/**
 * RecordId.
 */
record: string, 
/**
 * What it was reckoned for.
 */
as_of: string, 
/**
 * For how much.
 */
share: Bps, };

export type EarlierDeclaration = { 
/**
 * Its record.
 */
record?: string, 
/**
 * Its reference (LRN): a declaration is not its own forerunner.
 */
number?: string, 
/**
 * When it was made.
 */
date?: Day, 
/**
 * Number of its transport document.
 */
transport_document?: string, 
/**
 * Number of its order.
 */
order?: string, 
/**
 * Who received.
 */
consignee?: PaperParty, 
/**
 * Value of its goods in euros.
 */
euros?: Decimal, };

export type ReviewDocument = { 
/**
 * Its file name.
 */
name: string, 
/**
 * What it is: `application/pdf`.
 */
media_type: string, 
/**
 * Bytes of its content.
 */
size: number, 
/**
 * Who else will be able to read it.
 */
readers: Array<LocalText>, };

export type Enquired = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * Whom.
 */
seller: string, 
/**
 * What, 1–20 products, each once.
 */
lines: Array<Line>, 
/**
 * Wanted where and when.
 */
delivery: Delivery, };

export type EventCaptured = { 
/**
 * The event hash, `ni:///sha-256;<64 hex digits>?ver=CBV2.0` (CBV 2.0, section 8.9; RFC 6920).
 */
event_hash: string, 
/**
 * `ObjectEvent`, `AggregationEvent`, `TransactionEvent`, `TransformationEvent` or `AssociationEvent`.
 */
event_type: string, 
/**
 * When it happened.
 */
at: EventTime, 
/**
 * The goods it speaks of, single ones and classes, as canonical GS1 Digital Links where they are GS1 keys; sorted, the
 * first 50, each 1–500 code points.
 */
epcs: Array<string>, 
/**
 * The event as JSON text without white space, at most 30,000 bytes, with the `@context` it needs. Text, because its
 * numbers may be fractions, which no record holds; they keep the digits they came with.
 */
event: string, 
/**
 * `true`: the event is captured already, and this is its error declaration (EPCIS 2.0, section 7.4.1.2). From rule set 2 on.
 */
retracts?: boolean, };

export type EventGoodsView = { 
/**
 * `parent` (what the others were put into), `seen`, `input`, `output`.
 */
role: string, 
/**
 * Canonical GS1 Digital Link, or another URI.
 */
id: string, 
/**
 * The GS1 key behind it: pairs of application identifier and value; empty for other identifiers.
 */
key: Array<[string, string]>, 
/**
 * How much, as decimal text; none for single pieces and where the event does not say.
 */
amount: string | null, 
/**
 * Unit of UN/ECE Recommendation 20; none: pieces.
 */
unit: string | null, };

export type EventNamedView = { 
/**
 * What it is to the event.
 */
kind: string, 
/**
 * Canonical GS1 Digital Link, or another URI.
 */
id: string, };

export type EventView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * The event hash, `ni:///sha-256;…?ver=CBV2.0`.
 */
event_hash: string, 
/**
 * EPCIS type.
 */
event_type: string, 
/**
 * When.
 */
at: EventTime, 
/**
 * The goods it speaks of, at most 50.
 */
epcs: Array<string>, 
/**
 * The event as JSON text.
 */
event: string, 
/**
 * Who captured it.
 */
owner: string, 
/**
 * The identifier its own system gave it.
 */
event_id: string | null, 
/**
 * `ADD`, `OBSERVE`, `DELETE`; none for transformations.
 */
action: string | null, 
/**
 * Why: the business step, a word of CBV 2.0 (`shipping`) or a URI.
 */
biz_step: string | null, 
/**
 * How the goods stand afterwards, a word of CBV 2.0 (`in_transit`) or a URI.
 */
disposition: string | null, 
/**
 * Where it was seen: canonical GS1 Digital Link, or another URI.
 */
read_point: string | null, 
/**
 * Where the goods are afterwards, likewise.
 */
biz_location: string | null, 
/**
 * What: every thing and class it names.
 */
goods: Array<EventGoodsView>, 
/**
 * Business documents; the kind is a word of CBV 2.0 (`po`) or a URI, empty if none is given.
 */
documents: Array<EventNamedView>, 
/**
 * Whom or where the goods come from; the kind is `owning_party`, `possessing_party`, `location`, or a URI.
 */
sources: Array<EventNamedView>, 
/**
 * Whom or where they go to, likewise.
 */
destinations: Array<EventNamedView>, 
/**
 * It was declared erroneous, and is taken back.
 */
declares_error: boolean, 
/**
 * Whatever else it says, as a JSON object: extensions, `ilmd`, sensor elements; empty text when there is nothing.
 */
extensions: string, };

export type ExceptionCode = "delay" | "damage" | "shortage" | "seal" | "temperature" | "held" | "other";

export type ExceptionRaised = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * What.
 */
code: ExceptionCode, 
/**
 * Which packages, by mark; empty means all or not known.
 */
packages: Array<string>, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * In words, 1–1,000 code points.
 */
note: string, 
/**
 * New expected arrival (DCSA event classifier EST).
 */
expected?: string, };

export type ExceptionResolved = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The exception.
 */
exception: string, 
/**
 * How, 1–1,000 code points.
 */
note: string, };

export type ExceptionView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * What.
 */
code: ExceptionCode, 
/**
 * Which packages.
 */
packages: Array<string>, 
/**
 * In words.
 */
note: string, 
/**
 * When.
 */
at: EventTime, 
/**
 * Who says so.
 */
author: string, };

export type ExportBuyer = "consumer" | "business" | "warehouse";

export type ExportChoice = { 
/**
 * The way, with what it needs.
 */
mode: ExportMode, 
/**
 * The short list does; else a full declaration is needed. Unknown without the value.
 */
list?: boolean, };

export type ExportMode = { 
/**
 * The authority's code: `9610`.
 */
code: string, 
/**
 * What people call it.
 */
name: LocalText, 
/**
 * When it is the right one, and what it brings.
 */
about: LocalText, 
/**
 * The regime under which we declare it; without one it is only named.
 */
regime?: Regime, 
/**
 * For whom.
 */
buyers: Array<ExportBuyer>, 
/**
 * Only for what was sold on a platform or in a shop online.
 */
online: boolean, 
/**
 * What the authority wants to have beside the declaration.
 */
needs: Array<PaperBeside>, 
/**
 * Fewest digits of the tariff code, in the simplified form.
 */
digits: number, 
/**
 * Up to so many fen the short list does; above it, and for licensed goods, a full declaration.
 */
list_up_to?: number, 
/**
 * Its name for machines: `eu-item-duty`.
 */
id: string, 
/**
 * Law or announcement.
 */
source: string, 
/**
 * The day on which we looked.
 */
read: Day, 
/**
 * How sure we are.
 */
confidence: Confidence, 
/**
 * First day it holds.
 */
from?: Day, 
/**
 * First day it no longer holds.
 */
until?: Day, };

export type ExportSale = { 
/**
 * Who is at the other end.
 */
buyer: ExportBuyer, 
/**
 * Sold on a platform or in a shop online.
 */
online: boolean, 
/**
 * What the goods cost, in fen.
 */
fen?: number, };

export type ExportModes = { 
/**
 * The sale.
 */
sale: ExportSale, 
/**
 * The ways, the best first.
 */
ways: Array<ExportChoice>, };

export type ExportReply = { 
/**
 * None where it reveals nothing about anybody.
 */
disclosure?: Disclosure, 
/**
 * Proposed name.
 */
name: string, 
/**
 * Content, base64; empty when it was written to disk.
 */
content: string, 
/**
 * Where it was written, if it was.
 */
path: string | null, 
/**
 * Size in bytes.
 */
size: number, };

export type Fault = { 
/**
 * `ledger.db`, `views.db`, `votes.db`, `keys`, `documents`.
 */
file: string, 
/**
 * Block.
 */
height: number | null, 
/**
 * RecordId.
 */
record: string | null, 
/**
 * What.
 */
what: string, };

export type GeneratedFile = { 
/**
 * Proposed name.
 */
name: string, 
/**
 * Content, base64; empty when it was written to disk.
 */
content: string, 
/**
 * Where it was written, if it was.
 */
path: string | null, 
/**
 * Size in bytes.
 */
size: number, };

export type FilingAmended = { 
/**
 * The filing.
 */
filing: string, 
/**
 * What is declared.
 */
declaration: Declaration, 
/**
 * Why, 1–500 code points.
 */
reason: string, };

export type FilingAnswerView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Witnessed time.
 */
at: string, 
/**
 * Certificates on this ledger.
 */
certificates: Array<string>, };

export type FilingAppealView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Witnessed time.
 */
at: string, 
/**
 * Why.
 */
grounds: LocalText, 
/**
 * Whether the authority agreed; none: it has not answered.
 */
upheld: boolean | null, 
/**
 * What it said to it.
 */
reason: LocalText | null, };

export type FilingChangeView = { 
/**
 * Path into the declaration: `lines.0.tariff`; a line that came or went is one change, `lines.2`.
 */
path: string, 
/**
 * What it said; of a line that went its product.
 */
before: string | null, 
/**
 * What it says; of a line that came its product.
 */
after: string | null, };

export type FilingClockView = { 
/**
 * Since when the authority can decide: the goods and their declaration are there.
 */
since: string, 
/**
 * Minutes since then, until the last word.
 */
waited: number, 
/**
 * Minutes for which the goods were inspected, held or detained.
 */
held: number, };

export type FilingDecisionView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * What.
 */
decision: Decision, 
/**
 * The version it was decided on.
 */
declaration: string, 
/**
 * The law it rests on.
 */
basis: string, 
/**
 * Why.
 */
reason: LocalText, 
/**
 * The declarant gave cause for it, and no appeal has cleared it of that.
 */
at_fault: boolean, 
/**
 * Where.
 */
place: Place | null, 
/**
 * When.
 */
at: EventTime, 
/**
 * When it ended: by the next decision, or by an appeal.
 */
until: string | null, 
/**
 * The appeal against it.
 */
appeal: FilingAppealView | null, };

export type FilingDraft = { 
/**
 * Under which rules it is drawn.
 */
regime: Regime, 
/**
 * The body of `customs.filed`, as far as it is known.
 */
body: JsonValue, 
/**
 * Its private fields, as far as they are.
 */
private: Record<string, unknown>, 
/**
 * What each cell is called, and where it comes from.
 */
cells: Array<PrefilledCell>, 
/**
 * Cells that nobody has said yet.
 */
missing: Array<string>, 
/**
 * Ways out of China, for each kind of sale.
 */
ways: Array<ExportModes>, };

export type FilingLine = { 
/**
 * The product.
 */
product: string, 
/**
 * Tariff code: 6 digits (HS 2022), or 8 or 10 where the regime wants them.
 */
tariff: string, 
/**
 * What it is, in words of the trade, 1–512 code points.
 */
description: string, 
/**
 * Country of origin, ISO 3166-1 alpha-2.
 */
origin: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * Net mass in grams.
 */
net_grams: number, 
/**
 * Gross mass in grams.
 */
gross_grams: number, 
/**
 * Additional procedure codes, as `F48`, `F49`, `F53`; sorted, 0–9.
 */
procedures: Array<string>, 
/**
 * Identifiers of the product.
 */
identifiers: Identifiers, 
/**
 * Certificates that go with it; sorted, 0–8.
 */
certificates: Array<string>, };

export type FilingMade = { 
/**
 * Our own reference (LRN), 1–22 letters, digits and hyphens.
 */
number: string, 
/**
 * The shipment, which from now on tells it what happens.
 */
shipment: string, 
/**
 * What is declared.
 */
declaration: Declaration, };

export type FilingRequestView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * What.
 */
what: LocalText, 
/**
 * Last moment to answer.
 */
until: string, 
/**
 * It still waits.
 */
open: boolean, 
/**
 * What the declarant answered.
 */
answer: FilingAnswerView | null, };

export type FilingStatus = "declared" | "waiting" | "requested" | "inspected" | "held" | "detained" | "released" | "refused" | "withdrawn";

export type FilingInput = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Our own reference.
 */
number?: string, 
/**
 * Members of the declaration, as far as they can be read.
 */
declaration: JsonValue, 
/**
 * Private fields, as far as they can be read.
 */
private: Record<string, unknown>, 
/**
 * What to reckon the landed cost with.
 */
landing?: LandedCostOptions, };

export type FilingVersionView = { 
/**
 * RecordId; a decision names it.
 */
record: string, 
/**
 * Witnessed time.
 */
at: string, 
/**
 * Why it was amended; none for the first.
 */
reason: string | null, 
/**
 * What is other than in the version before.
 */
changes: Array<FilingChangeView>, };

export type FilingView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * The declarant's reference.
 */
number: string, 
/**
 * Who declares.
 */
owner: string, 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Where it stands.
 */
status: FilingStatus, 
/**
 * The declaration in force.
 */
declaration: Declaration, 
/**
 * Every version of it, oldest first; the last is in force.
 */
versions: Array<FilingVersionView>, 
/**
 * What the authority asked for, oldest first.
 */
requests: Array<FilingRequestView>, 
/**
 * What it decided, oldest first.
 */
decisions: Array<FilingDecisionView>, 
/**
 * Why it was taken back, if it was.
 */
withdrawn: string | null, 
/**
 * How long it takes; none where nobody decides here.
 */
clock: FilingClockView | null, };

export type FilingWithdrawn = { 
/**
 * The filing.
 */
filing: string, 
/**
 * Why, 1–500 code points.
 */
reason: string, };

export type FinanceAccepted = { 
/**
 * The request.
 */
finance: string, 
/**
 * Its invoice.
 */
invoice: string, 
/**
 * The record that offered …
 */
offer: string, 
/**
 * … and whose offer it is.
 */
lender: string, };

export type FinanceRequested = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The invoice, which the buyer has said it owes.
 */
invoice: string, 
/**
 * Whom we ask: neither the buyer nor ourselves; sorted, 1–8.
 */
lenders: Array<string>, };

export type FinanceDrawn = { 
/**
 * The request.
 */
finance: string, 
/**
 * When.
 */
at: EventTime, };

export type FinanceEnded = { 
/**
 * The request.
 */
finance: string, };

export type FinanceOfferView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Who offers.
 */
lender: string, 
/**
 * How much of the invoice is advanced.
 */
advance: Bps, 
/**
 * What it costs, of the invoice.
 */
fee: Bps, 
/**
 * Last moment to take it.
 */
until: string, 
/**
 * That moment has passed.
 */
over: boolean, };

export type FinanceOffered = { 
/**
 * The request.
 */
finance: string, 
/**
 * How much of the invoice is advanced.
 */
advance: Bps, 
/**
 * What it costs, of the invoice, in all. The rest of the invoice goes to the seller once the buyer has paid.
 */
fee: Bps, 
/**
 * Witnessed time until which it can be taken.
 */
until: string, };

export type FinanceRepaid = { 
/**
 * The request.
 */
finance: string, 
/**
 * When.
 */
at: EventTime, };

export type FinanceStage = "asked" | "pledged" | "sent" | "drawn" | "repaid" | "ended";

export type FinanceView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own number of the seller.
 */
number: string, 
/**
 * Who borrows.
 */
seller: string, 
/**
 * The invoice.
 */
invoice: string, 
/**
 * Who owes it.
 */
payer: PartyRef | null, 
/**
 * When the buyer has to pay it, and the money has to be back.
 */
due: string | null, 
/**
 * The buyer has signed a receipt of goods for its order.
 */
received: boolean, 
/**
 * Nothing is left to pay of the invoice, says who is paid: while it is pledged, the lender.
 */
paid: boolean, 
/**
 * How far it is.
 */
stage: FinanceStage, 
/**
 * While lenders are asked: code of the rule by which nothing can be lent on the invoice now.
 */
obstacle: string | null, 
/**
 * Who are asked.
 */
lenders: Array<string>, 
/**
 * Their newest offers; once one is taken, that one.
 */
offers: Array<FinanceOfferView>, 
/**
 * Started days for which money has been missing.
 */
arrears: number, };

export type FindingLevel = "contradiction" | "missing" | "look";

export type ResponseRecord = { 
/**
 * It.
 */
record: TimelineEntry, 
/**
 * RecordId of the one that it answers.
 */
answers: string, 
/**
 * The subjects that it is written to.
 */
moved: Array<SubjectEffect>, };

export type LightNodeStatus = { 
/**
 * Subjects that are followed: their records are here, complete up to the newest certified header that a validator has shown.
 */
subjects: number, 
/**
 * Those of them that wait for their first answer.
 */
waiting: number, 
/**
 * Until when it can go on by itself without hearing from a validator.
 */
good_until: string, };

export type SearchResults = { 
/**
 * Best first.
 */
rows: Array<Row>, 
/**
 * What the text was taken for: `gtin`, `sscc`, `container`, `tracking`, `digital-link`, `record`, `words`.
 */
read_as: string, 
/**
 * The one subject an exact code or RecordId names, if any.
 */
exact: string | null, 
/**
 * The lot or piece that a label names and the ledger does not hold; `exact` is then null.
 */
unknown?: UnknownGoods, 
/**
 * Recalls that stand on what the code names, or on the only row, or on anything that comes from.
 */
recalls?: Array<RecallView>, 
/**
 * The SSCC on the label.
 */
sscc?: string, };

export type Fsck = { 
/**
 * Nothing wrong.
 */
clean: boolean, 
/**
 * Height.
 */
height: number, 
/**
 * BlockId of the head, hex.
 */
root: string, 
/**
 * What is wrong.
 */
faults: Array<Fault>, };

export type RequiredInfo = "manufacturer" | "responsible" | "picture" | "warnings" | "fibres" | "tariff" | "gross-mass" | "manufacturer-number";

export type GoodsConfirmed = { 
/**
 * The lot or item it is about.
 */
about: string, 
/**
 * The record entered on our behalf.
 */
record: string, 
/**
 * The partner as which we were named, when the record does not name us by our own did:key.
 */
partner?: string, };

export type GoodsCorrected = { 
/**
 * The lot or item it is about.
 */
about: string, 
/**
 * The record that was wrong.
 */
record: string, 
/**
 * Why.
 */
reason: CorrectionReason, 
/**
 * The right quantity made, for a lot.
 */
quantity?: Quantity, 
/**
 * The right place.
 */
place?: Place, 
/**
 * The right time.
 */
at?: EventTime, 
/**
 * What a reader must know, 1–1,000 code points.
 */
note: string, };

export type GoodsReceived = { 
/**
 * The order.
 */
order: string, 
/**
 * The shipment it came with.
 */
shipment: string, 
/**
 * What came, 1–20 products of the order, each once.
 */
lines: Array<ReceivedLine>, 
/**
 * For a correction: what had been counted of these products until now, with all shipments. Then `lines` says what has really come of them
 * with all shipments.
 */
instead?: Array<ReceivedLine>, 
/**
 * When it was counted.
 */
at: EventTime, };

export type GuaranteeAccepted = { 
/**
 * The guarantee.
 */
guarantee: string, 
/**
 * Its contract, which from now on hears what happens to it.
 */
contract: string, };

export type GuaranteeCalled = { 
/**
 * The guarantee.
 */
guarantee: string, 
/**
 * Place of the clause in the contract, from 0.
 */
clause: number, 
/**
 * So much of the clause is met: what is called comes on top of it.
 */
met: Bps, 
/**
 * Of the contract's value: no more than is due and was not called before, and than the cap leaves.
 */
share: Bps, };

export type GuaranteeOffered = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The contract.
 */
contract: string, 
/**
 * For whom: one side of it …
 */
debtor: string, 
/**
 * … towards whom: the other side, who is guaranteed.
 */
creditor: string, 
/**
 * At most so much of the contract's value, in all.
 */
cap: Bps, 
/**
 * Last moment to call it.
 */
until: string, };

export type GuaranteeReleased = { 
/**
 * The guarantee.
 */
guarantee: string, };

export type GuaranteeStage = "offered" | "declined" | "standing" | "released";

export type GuaranteeView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own number of the guarantor.
 */
number: string, 
/**
 * Who stands in …
 */
guarantor: string, 
/**
 * … for whom …
 */
debtor: string, 
/**
 * … towards whom.
 */
creditor: string, 
/**
 * Under which contract.
 */
contract: string, 
/**
 * How far it is.
 */
stage: GuaranteeStage, 
/**
 * Last moment to accept or call it.
 */
until: string, 
/**
 * That moment has passed.
 */
over: boolean, 
/**
 * Of the contract's value, at most.
 */
cap: Bps, 
/**
 * What can still be called.
 */
left: Bps, 
/**
 * What was called, clause by clause.
 */
calls: Array<CallView>, };

export type HandoverAccepted = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The offer.
 */
offer: string, 
/**
 * When.
 */
at: EventTime, 
/**
 * How many packages were counted; fewer than offered needs a remark.
 */
packages: number, 
/**
 * What differs, 1–500 code points.
 */
remark?: string, };

export type HandoverEnded = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The offer.
 */
offer: string, 
/**
 * Why, 1–500 code points.
 */
reason: string, };

export type HandoverOffered = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * To whom; must be a party with a key (for a partner without one see [`CustodyStated`]).
 */
to: PartyRef, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * How many packages are handed over.
 */
packages: number, 
/**
 * Condition in words, 1–500 code points.
 */
condition?: string, };

export type Hazard = "serious" | "other" | "quality";

export type Holder = "clerk" | "device" | "kit";

export type Home = { 
/**
 * Needs me now.
 */
now: Array<HomeEntry>, 
/**
 * Waiting for others.
 */
waiting: Array<HomeEntry>, 
/**
 * Watch: late, at risk, expiring.
 */
watch: Array<HomeEntry>, 
/**
 * The sample's thread to follow: the next step, a code for words; null outside the sample or at its end.
 */
thread: HomeEntry | null, };

export type HomeEntry = { 
/**
 * Code for words: `offer-to-accept`, `draft`, `late`, `exception`, `recall`, `unsent`, `offer-unanswered`, `certificate-expiring`, …
 */
code: string, 
/**
 * Subject to open, if any.
 */
subject: string | null, 
/**
 * Its line.
 */
row: Row | null, 
/**
 * Draft, if it is one.
 */
draft: string | null, 
/**
 * Since when or due when.
 */
time: string | null, 
/**
 * Values for the sentence.
 */
values: { [key in string]: string }, 
/**
 * Values that are names, in the languages there are.
 */
names: { [key in string]: LocalText }, };

export type Identifier = { 
/**
 * Which register.
 */
scheme: IdentifierScheme, 
/**
 * The identifier as registered, without spaces.
 */
value: string, };

export type IdentifierScheme = "uscc" | "lei" | "eu-vat" | "gln" | "eori" | "cn-customs";

export type Identifiers = { 
/**
 * The merchant's own (M-PID, document code C127), 1–128 code points. Of a listing: where it is another than the product's number.
 */
merchant?: string, 
/**
 * The manufacturer's own (NS-PID, C128), 1–64 code points.
 */
manufacturer?: string, 
/**
 * A standard one, as a GTIN (S-PID, C129), 1–128 code points; without it Y081 is declared: none exists. Of a listing: where it is another
 * than the product's GTIN.
 */
standard?: string, };

export type ImportChange = { 
/**
 * Field.
 */
field: string, 
/**
 * Stored now.
 */
old: ImportValue | null, 
/**
 * In the file.
 */
new: ImportValue | null, 
/**
 * The stored value is a correction by hand, or the file would put back an earlier value.
 */
conflict: boolean, 
/**
 * The file's value will be signed.
 */
applied: boolean, };

export type ImportNote = { 
/**
 * What kind of note it is.
 */
code: string, 
/**
 * The sheets, rows, columns or encoding it names.
 */
value: string, 
/**
 * As a sentence, in the language asked for.
 */
reason: string, };

export type ImportOptions = { 
/**
 * Name of the sheet of a workbook; none: the first visible one with the needed columns.
 */
sheet?: string, 
/**
 * Encoding of a text file, such as `gbk` or `windows-1250`; none: detected.
 */
encoding?: string, 
/**
 * The row on which the header starts, from 1; none: detected.
 */
header_row?: number, 
/**
 * Field → `point`, `comma`, `dmy`, `mdy` or `ymd`. The keys `numbers` and `dates` stand for all such columns.
 * The key `mode` gives new shipments that state none their mode: `rail`, `sea`, `air`, `road` or `barge`.
 */
formats?: { [key in string]: string }, 
/**
 * Import hidden rows too.
 */
hidden_rows?: boolean, 
/**
 * An ETA column fills the ETA alone. Otherwise it also gives a new shipment its agreed date, if no column does.
 */
eta_only?: boolean, 
/**
 * Conflicts, by row and field, in which the file's value is taken.
 */
overwrite?: Array<[number, string]>, 
/**
 * Take the file's value in every conflict.
 */
overwrite_all?: boolean, 
/**
 * Corrected cells. The previewed values include them; the report is that of the file itself.
 */
corrections?: Array<CorrectedCell>, 
/**
 * Language of the report; none: that of the settings.
 */
language?: string, };

export type ImportPreview = { 
/**
 * To start with.
 */
import: string, 
/**
 * `epcis`, `shipments`, `products`.
 */
as: string, 
/**
 * Column headers of a sheet; empty for EPCIS.
 */
columns: Array<string>, 
/**
 * Fields a column can be given to, with whether they are required.
 */
fields: Array<[string, boolean]>, 
/**
 * The mapping in use.
 */
mapping: Mapping, 
/**
 * First rows as text.
 */
sample: Array<Array<string>>, 
/**
 * Outcome if imported now.
 */
report: ImportReport, 
/**
 * The sheets of a workbook that are not empty.
 */
sheets?: Array<Worksheet>, 
/**
 * The sheet that was read.
 */
sheet?: string, 
/**
 * The encoding in which a text file was read.
 */
encoding?: string, 
/**
 * The row on which the header of a table starts.
 */
header_row?: number, 
/**
 * What the rows of a table will become.
 */
values?: ImportValues, 
/**
 * Columns whose format the user must choose, or has chosen.
 */
questions?: Array<ImportQuestion>, };

export type ImportProgress = { 
/**
 * `running`, `done`, `cancelled`, `failed`.
 */
state: string, 
/**
 * Rows done.
 */
done: number, 
/**
 * Of how many.
 */
of: number, 
/**
 * So far.
 */
report: ImportReport, 
/**
 * Why it failed.
 */
error: UserError | null, };

export type ImportQuestion = { 
/**
 * Its field.
 */
field: string, 
/**
 * Its header.
 */
column: string, 
/**
 * A cell of it.
 */
example: string, 
/**
 * Each format that fits, with what the example then means.
 */
readings: Array<[string, ImportValue]>, 
/**
 * The format that was chosen. Until there is one, such cells are left out and the mode is road.
 */
chosen: string | null, };

export type ImportReport = { 
/**
 * Rows or events in the file.
 */
rows: number, 
/**
 * Good ones.
 */
accepted: number, 
/**
 * Bad ones with reasons.
 */
refused: Array<RowProblem>, 
/**
 * Taken, but worth a look.
 */
doubtful: Array<RowProblem>, 
/**
 * This very file was imported before: when.
 */
already_imported: string | null, 
/**
 * What was guessed or passed over in the file as a whole; absent if nothing was.
 */
notes?: Array<ImportNote>, };

export type ImportRow = { 
/**
 * Row of the sheet.
 */
row: number, 
/**
 * Its own number.
 */
id: string, 
/**
 * `new`, `changed`, `unchanged`.
 */
state: string, 
/**
 * The fields of a new row.
 */
values: { [key in string]: ImportValue }, 
/**
 * Where it differs from what is stored.
 */
changes: Array<ImportChange>, };

export type ImportValue = { "type": "text", "value": string } | { "type": "number", "value": string } | { "type": "mass", "value": string } | { "type": "day", "value": string } | { "type": "time", "value": EventTime } | { "type": "place", "value": Place } | { "type": "unit", "value": Unit } | { "type": "mode", "value": Mode } | { "type": "modes", "value": Array<Mode> } | { "type": "firm", "value": { 
/**
 * Its subject.
 */
subject: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Its country.
 */
country: string, } };

export type ImportValues = { 
/**
 * Number of rows that are new.
 */
new: number, 
/**
 * Number of rows that amend what is stored.
 */
changed: number, 
/**
 * Number of rows for which nothing is signed.
 */
unchanged: number, 
/**
 * Number of rows with a conflict; each is also changed or unchanged.
 */
conflicts: number, 
/**
 * The first 500 rows of each of these groups.
 */
rows: Array<ImportRow>, 
/**
 * The partners that will be created, each with its country or an empty text.
 */
partners?: Array<[LocalText, string]>, };

export type Incoterm = "EXW" | "FCA" | "CPT" | "CIP" | "DAP" | "DPU" | "DDP" | "FAS" | "FOB" | "CFR" | "CIF";

export type InquiryStage = "asked" | "consented" | "refused" | "read";

export type InquiryView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own number of who asked.
 */
number: string, 
/**
 * Who asked.
 */
by: string, 
/**
 * After whom.
 */
about: string, 
/**
 * What for.
 */
purpose: Purpose, 
/**
 * How far it is.
 */
stage: InquiryStage, 
/**
 * When it was asked.
 */
asked: string, 
/**
 * Last moment to answer.
 */
until: string, 
/**
 * Nobody has answered in time.
 */
over: boolean, 
/**
 * When it was answered.
 */
answered: string | null, 
/**
 * The record with the sealed report.
 */
report: string | null, 
/**
 * Height as of which the report was made.
 */
as_of: number | null, };

export type Inspected = { 
/**
 * The lot, item or product.
 */
about: string, 
/**
 * Outcome.
 */
outcome: Outcome, 
/**
 * Who inspected, when it was not us.
 */
inspector?: PartyRef, 
/**
 * The certificate.
 */
certificate?: CertificateReference, 
/**
 * The contract for which it was made, which hears the outcome.
 */
contract?: string, 
/**
 * Where.
 */
place?: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * 1–1,000 code points.
 */
note?: string, };

export type InspectionView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Outcome.
 */
outcome: Outcome, 
/**
 * Who inspected, if not the author.
 */
inspector: PartyRef | null, 
/**
 * Author.
 */
author: string, 
/**
 * Certificate.
 */
certificate: CertificateReference | null, 
/**
 * When.
 */
at: EventTime, 
/**
 * Note.
 */
note: string | null, };

export type InvitationReply = { 
/**
 * The file.
 */
file: GeneratedFile, 
/**
 * The same as a QR code, in half blocks for a screen of dark letters on light ground; null: it is too large for one, or would let
 * nobody in any more.
 */
qr: string | null, 
/**
 * Until when a desktop can join with the code, which has no newer block to begin from than the genesis.
 */
qr_until: string, };

export type InvoiceAnswered = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * The buyer owes it. Until then it can be answered anew; after it, it stands.
 */
owed: boolean, 
/**
 * The amount answered: the invoice's commitment.
 */
amount?: string, };

export type InvoicePaid = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * When the money left.
 */
at: EventTime, };

export type InvoiceStatus = "open" | "owed" | "disputed" | "reported" | "settled";

export type InvoiceView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * The seller's own number.
 */
number: string, 
/**
 * Who made it out.
 */
seller: string, 
/**
 * Who owes it.
 */
buyer: PartyRef, 
/**
 * Its order.
 */
order: string, 
/**
 * The record that made it out; its private `amount` is what is to be paid.
 */
record: string, 
/**
 * When it was made out.
 */
made: string, 
/**
 * Last moment to pay.
 */
due: string, 
/**
 * Where it stands.
 */
standing: InvoiceStatus, 
/**
 * What the buyer has said: that it owes it, or not.
 */
owed: boolean | null, 
/**
 * The last moment has passed and something is left to pay.
 */
overdue: boolean, 
/**
 * The loan that it is pledged to.
 */
pledged: string | null, 
/**
 * Who gets the money instead of the seller.
 */
lender: string | null, 
/**
 * Payments, oldest first.
 */
payments: Array<PaymentView>, };

export type Invoiced = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * For which order.
 */
order: string, 
/**
 * The buyer, where it is not who founded the order.
 */
buyer?: PartyRef, 
/**
 * Last moment to pay.
 */
due: string, };

export type Journey = { 
/**
 * Names of the goods packed, each once, and the lot's or piece's own number.
 */
goods: Array<[LocalText, string]>, 
/**
 * Where it begins and where it is to go.
 */
ends: [Place, Place] | null, 
/**
 * Who sends; null if the file names nobody.
 */
consignor: LocalText | null, 
/**
 * Who receives.
 */
consignee: LocalText | null, };

export type JsonValue = number | string | boolean | Array<JsonValue> | { [key in string]: JsonValue } | null;

export type KeyLine = { 
/**
 * did:key.
 */
key: string, 
/**
 * Four groups of four hex digits, for two people to compare.
 */
fingerprint: string, 
/**
 * Clerk or device; null for a root key.
 */
holder: Holder | null, 
/**
 * What people call it; empty for root keys.
 */
label: string, 
/**
 * Kinds it may sign.
 */
kinds: Array<string>, 
/**
 * Block of the record that granted it; it holds from the next one on.
 */
height: number, 
/**
 * Witnessed time of that block.
 */
since: string | null, 
/**
 * Last witnessed time at which it is good; null: until revoked.
 */
until: string | null, 
/**
 * Whether it may speak.
 */
standing: MandateStatus, 
/**
 * Block of the record that ended it; it held up to that one.
 */
revoked_height: number | null, 
/**
 * Witnessed time of that block.
 */
revoked: string | null, 
/**
 * What it signed since then is suspect.
 */
suspected_since: string | null, 
/**
 * It is not revoked, and was granted, or given another end, while the root key may have been stolen.
 */
doubtful: boolean, 
/**
 * It is kept on this machine.
 */
here: boolean, };

export type MandateStatus = "in-force" | "expiring" | "expired" | "revoked";

export type KeysPage = { 
/**
 * did:key of the firm, which never changes.
 */
party: string, 
/**
 * The root key that stands; null while the firm is not registered or not seen here yet.
 */
root: KeyLine | null, 
/**
 * The recovery kit that stands.
 */
kit: KitLine | null, 
/**
 * A kit that was made here and is not named yet.
 */
new_kit: KitLine | null, 
/**
 * Clerks' and devices' keys and former root keys, newest first.
 */
keys: Array<KeyLine>, 
/**
 * The key this installation signs with; null while locked.
 */
ours: OwnKey | null, 
/**
 * What is signed and not confirmed yet.
 */
pending: Array<PendingKey>, 
/**
 * Where a kit is written unless told otherwise.
 */
folder: string, };

export type KitLine = { 
/**
 * did:key.
 */
key: string, 
/**
 * As printed on it.
 */
fingerprint: string, 
/**
 * When it was named on the ledger (witnessed time); null: not named yet.
 */
named: string | null, 
/**
 * It was named while the root key may have been stolen.
 */
doubtful: boolean, 
/**
 * When it was made here; null if elsewhere.
 */
made: string | null, 
/**
 * When its words were last typed in here and gave this key; null: never.
 */
tried: string | null, 
/**
 * The printable file, while it still lies where it was written.
 */
file: string | null, };

export type CreatedKit = { 
/**
 * did:key, to be named by `parties.recovery-named`.
 */
key: string, 
/**
 * As printed on it.
 */
fingerprint: string, 
/**
 * The printable page: written to disk, never passed on.
 */
file: GeneratedFile, };

export type KitTestResult = { 
/**
 * did:key they give.
 */
key: string, 
/**
 * As printed on the kit.
 */
fingerprint: string, 
/**
 * It stands on the ledger; false: it was made here and is still to be named.
 */
named: boolean, };

export type LandedCost = { 
/**
 * The goods.
 */
goods: number, 
/**
 * Freight and insurance.
 */
freight: number, 
/**
 * Duty, tax, fees.
 */
charges: Array<Charge>, 
/**
 * All of it, as far as it is known.
 */
total: number, 
/**
 * Whether every number is known; else the total is the least it can be.
 */
complete: boolean, };

export type LandedCostOptions = { 
/**
 * How value added tax is paid: `F48`, `F49`, `F53`.
 */
vat?: string, 
/**
 * Another country of destination.
 */
destination?: string, 
/**
 * Ordinary rates of duty by tariff code.
 */
rates: { [key in string]: Bps }, };

export type Leg = { 
/**
 * Where it begins.
 */
from: Place, 
/**
 * Where it ends.
 */
to: Place, 
/**
 * How.
 */
mode: Mode, 
/**
 * Planned departure (DCSA event classifier PLN).
 */
departs?: string, 
/**
 * Planned arrival.
 */
arrives?: string, };

export type Lifecycle = "active" | "archived" | "cancelled";

export type Line = { 
/**
 * The product.
 */
product: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * Its part of the order's value, where what is missing is to be reckoned by it. All lines say it, together 10,000, or none: then each
 * counts alike.
 */
share?: Bps, };

export type Listed = { 
/**
 * The product, our own.
 */
product: string, 
/**
 * The page.
 */
page: Page, };

export type ListingChanged = { 
/**
 * The listing.
 */
listing: string, 
/**
 * The page.
 */
page: Page, };

export type ListingEnded = { 
/**
 * The listing.
 */
listing: string, };

export type ListingView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Number of the product.
 */
number: string, 
/**
 * Product subject.
 */
product: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * GTIN-14, if any.
 */
gtin: string | null, 
/**
 * HS code, 6 digits.
 */
hs: string | null, 
/**
 * Unit it is counted in.
 */
unit: Unit | null, 
/**
 * Net mass of one unit in grams.
 */
net_grams: number | null, 
/**
 * Who sells it.
 */
seller: string, 
/**
 * It can be ordered: neither taken off nor called back.
 */
on_offer: boolean, 
/**
 * A recall of the product stands.
 */
recalled: boolean, 
/**
 * What the seller says.
 */
page: Page, 
/**
 * What its claims are worth now, in the order of the page.
 */
claims: Array<ClaimView>, 
/**
 * Identifiers for customs, with those that follow from the product.
 */
identifiers: Identifiers, 
/**
 * What the law wants on the page and is missing.
 */
missing: Array<MissingInfo>, 
/**
 * How many reviews gave one star, two … five.
 */
stars: Array<number>, 
/**
 * The newest reviews, newest first.
 */
reviews: Array<ReviewView>, };

export type LocalText = { 
/**
 * English.
 */
en?: string, 
/**
 * Simplified Chinese.
 */
zh?: string, 
/**
 * German.
 */
de?: string, };

export type LotMade = { 
/**
 * Our own lot number, 1–60 code points.
 */
number: string, 
/**
 * The product it is of.
 */
product: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * Net mass of the whole lot in grams, when the quantity is not a mass; lets the mass balance of processing be checked.
 */
net_grams?: number, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * Country of origin, ISO 3166-1 alpha-2 (not the country of dispatch).
 */
origin: string, 
/**
 * Who made it, when it was not us: then this is entered on its behalf.
 */
maker?: PartyRef, 
/**
 * The lot commits to the serial numbers of its pieces.
 */
serials?: Serials, 
/**
 * Where it comes from, if it was first said on another ledger.
 */
brought?: Provenance, };

export type LotOutput = { 
/**
 * Its number; the subject is `lot:<us>:<number>`.
 */
number: string, 
/**
 * The product it is of.
 */
product: string, 
/**
 * How much came out.
 */
quantity: Quantity, 
/**
 * Net mass of the whole output in grams, when the quantity is not a mass; without it that of the product counts.
 */
net_grams?: number, };

export type LotUse = { 
/**
 * The lot.
 */
lot: string, 
/**
 * How much of it.
 */
quantity: Quantity, 
/**
 * For goods of another owner: the shipment that brought them to us; the amount is taken from what arrived with it.
 */
received_in?: string, };

export type LotView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own lot number.
 */
number: string, 
/**
 * Product subject.
 */
product: string, 
/**
 * How much was made (after corrections).
 */
made: Quantity, 
/**
 * How much is left: made less used, packed and singled out.
 */
left: Quantity, 
/**
 * Where it was made.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * Country of origin, when stated (processing outputs inherit nothing).
 */
origin: string | null, 
/**
 * Who made it.
 */
owner: string, 
/**
 * Who is said to have made it, if not the owner.
 */
maker: PartyRef | null, 
/**
 * Only one party says so (nobody confirmed what was entered on behalf).
 */
single_sourced: boolean, 
/**
 * Lots it was made of, with amounts.
 */
inputs: Array<AmountView>, 
/**
 * Lots made of it, with amounts taken.
 */
outputs: Array<AmountView>, 
/**
 * Shipments it was packed into, with amounts.
 */
shipments: Array<AmountView>, 
/**
 * Items singled out of it.
 */
items: number, 
/**
 * Recalls that stand, its own (those of product and inputs are found through the trace).
 */
recalls: Array<RecallView>, 
/**
 * Inspections and certificates, newest first.
 */
inspections: Array<InspectionView>, 
/**
 * Why the mass out was more than the mass in, when that was explained.
 */
difference: string | null, };

export type MandateGranted = { 
/**
 * The key that gets the mandate.
 */
key: string, 
/**
 * What people call it: "Clerk 2", "Scanner gate 4"; 1–60 code points. No personal names: it stands in clear.
 */
label: string, 
/**
 * Clerk or device.
 */
holder: Holder, 
/**
 * Which kinds: `*`, `logistics.*`, `logistics.departed`; sorted, 1–20.
 */
kinds: Array<string>, 
/**
 * Until when (witnessed time); without it until revoked.
 */
until?: string, };

export type MandateRevoked = { 
/**
 * The key.
 */
key: string, 
/**
 * Why, 1–200 code points.
 */
reason: string, 
/**
 * Records since then are marked, not unmade (protocol: what a key signed while valid stays valid).
 */
suspected_since?: string, };

export type MandateView = { 
/**
 * did:key.
 */
key: string, 
/**
 * What people call it; empty for root keys and recovery kits.
 */
label: string, 
/**
 * Clerk, device or recovery kit; none for a root key.
 */
holder: Holder | null, 
/**
 * Kinds it may sign.
 */
kinds: Array<string>, 
/**
 * Height of the record that granted it.
 */
from: number, 
/**
 * Witnessed time until which it is good.
 */
until: string | null, 
/**
 * Height from which on it is revoked.
 */
revoked: number | null, 
/**
 * Records it signed since then are suspect.
 */
suspected_since: string | null, };

export type Mapping = { 
/**
 * Column header → field.
 */
columns: { [key in string]: string }, 
/**
 * Field → value for every row.
 */
defaults: { [key in string]: string }, };

export type Material = { 
/**
 * What: "cotton"; each at most 50 code points.
 */
name: LocalText, 
/**
 * Its share of the mass, 1–100.
 */
percent: number, };

export type MemberLine = { 
/**
 * did:key.
 */
party: string, 
/**
 * Its name; empty until it registered.
 */
name: LocalText, 
/**
 * Where it stands.
 */
standing: MemberStatus, 
/**
 * Votes that count, for it to stand elsewhere.
 */
votes: Array<MemberVoteView>, };

export type MemberStatus = "proposed" | "admitted" | "suspended" | "authority";

export type MemberVote = "admitted" | "suspended" | "authority";

export type MemberVoteView = { 
/**
 * did:key of the operator.
 */
party: string, 
/**
 * Where the member shall stand.
 */
standing: MemberVote, 
/**
 * What it said to that.
 */
reason: string, };

export type MemberVoted = { 
/**
 * The party; it need not have registered, since before it is admitted it cannot.
 */
party: string, 
/**
 * Where it shall stand.
 */
standing: MemberVote, 
/**
 * Why, 1–200 code points.
 */
reason: string, };

export type CorrectedCell = { 
/**
 * Row of the sheet: 2 is the first below the header.
 */
row: number, 
/**
 * Field.
 */
field: string, 
/**
 * New text.
 */
value: string, };

export type MissingInfo = { 
/**
 * What.
 */
what: RequiredInfo, 
/**
 * The law that wants it.
 */
law: string, };

export type Mode = "vessel" | "rail" | "truck" | "barge" | "air";

export type Money = { 
/**
 * In minor units of the currency: cents, fen.
 */
amount: number, 
/**
 * ISO 4217 code.
 */
currency: string, };

export type SubjectEffect = { 
/**
 * The subject as it stands now.
 */
row: Row, 
/**
 * How it took the record.
 */
took: SubjectEffectKind, 
/**
 * It is a file of all that its party does: a record counts there by being heard.
 */
collects: boolean, 
/**
 * What people see of it that was otherwise just before; of one that began, all there is.
 */
changes: Array<RowFieldChange>, };

export type MovementView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * `packed`, `departed`, `arrived`, `delivered`.
 */
event: string, 
/**
 * Where (after corrections).
 */
place: Place, 
/**
 * When (after corrections).
 */
at: EventTime, 
/**
 * How.
 */
mode: Mode | null, 
/**
 * Train, vessel, plate.
 */
conveyance: string | null, 
/**
 * Who says so.
 */
author: string, 
/**
 * Corrected by a later record.
 */
corrected: boolean, };

export type NetworkPage = { 
/**
 * `solo`: kept by one firm alone; `alliance`: open to others.
 */
profile: string, 
/**
 * Its name.
 */
name: string, 
/**
 * Its id, hex.
 */
network: string, 
/**
 * Height of the newest block here.
 */
height: number, 
/**
 * Height up to which blocks are being fetched, as the others say; missing when there is nothing to fetch.
 */
catching_up?: number, 
/**
 * Its witnessed time; null before the first block.
 */
time: string | null, 
/**
 * How long ago that was, in seconds by this machine's clock.
 */
age: number | null, 
/**
 * Our party, did:key.
 */
party: string, 
/**
 * Our node key, did:key; null while no other node is talked to.
 */
node: string | null, 
/**
 * Where our node listens, `host:port`; null for one that only asks.
 */
listen: string | null, 
/**
 * We run a validator in force: we vote on members and validators.
 */
operator: boolean, 
/**
 * A validator in force sits on this machine.
 */
seated: boolean, 
/**
 * The set in force, sorted by key.
 */
validators: Array<ValidatorLine>, 
/**
 * Validators no more that were caught voting twice, sorted by key; their weight is 0.
 */
removed: Array<ValidatorLine>, 
/**
 * How much of it signed the newest certificate.
 */
quorum: Quorum, 
/**
 * A set that was decided and is in force two blocks later.
 */
pending: Array<ValidatorView> | null, 
/**
 * Proposals that can be voted on, oldest first.
 */
proposals: Array<ProposalView>, 
/**
 * Parties that were voted on, sorted by party; empty where no tables are kept.
 */
members: Array<MemberLine>, 
/**
 * Nodes that are known, sorted by key.
 */
peers: Array<PeerLine>, 
/**
 * What went wrong with connections before a node was known, by code.
 */
faults: { [key in string]: number }, 
/**
 * Records signed here and not confirmed.
 */
unsent: number, 
/**
 * Why nothing new is confirmed here, a code for words; null when all is well.
 */
halted: string | null, 
/**
 * The fork that was seen, its document; null: none was.
 */
fork: string | null, 
/**
 * What is kept here of the ledger; null: all of it.
 */
following: LightNodeStatus | null, 
/**
 * The rule set in force, and how far an upgrade is.
 */
rules: RuleSetStatus, };

export type ValidatorEndpoint = { 
/**
 * Where its node listens, `host:port`, 1–4.
 */
addresses: Array<string>, 
/**
 * What people call it, 1–100 code points.
 */
name: string, 
/**
 * Key of its node, by which connections know it.
 */
node: string, };

export type NextKey = { 
/**
 * did:key.
 */
key: string, 
/**
 * Four groups of four hex digits.
 */
fingerprint: string, };

export type ObligationMet = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Place of the clause, from 0.
 */
clause: number, };

export type OffenceKind = "precommit" | "prevote" | "proposal";

export type OffenceView = { 
/**
 * What was signed twice.
 */
kind: OffenceKind, 
/**
 * Height voted on.
 */
height: number, 
/**
 * Round voted in.
 */
round: number, 
/**
 * RecordId of the record that shows it.
 */
record: string, };

export type OfferFilter = { 
/**
 * Country of origin, ISO 3166-1 alpha-2.
 */
origin?: string, 
/**
 * Chapter of the Harmonized System, 2 digits.
 */
chapter?: string, 
/**
 * Seat of the seller, ISO 3166-1 alpha-2.
 */
seat?: string, 
/**
 * Another than the seller bears this out, at the time of asking.
 */
backed?: ClaimAbout, 
/**
 * So many stars on average, at least; 1–5.
 */
stars?: number, };

export type OfferView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * From whom.
 */
from: PartyRef, 
/**
 * To whom.
 */
to: PartyRef, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * How many packages.
 */
packages: number, };

export type OpenChangeView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Whose offer.
 */
by: string, 
/**
 * What.
 */
change: Change, };

export type Operator = { 
/**
 * Name, 1–200 code points.
 */
name: string, 
/**
 * Postal address, 1–300 code points.
 */
address: string, 
/**
 * Seat, ISO 3166-1 alpha-2: whether it is one in the EU decides who must be named.
 */
country: string, 
/**
 * Electronic address: mail or web page, 3–200 code points.
 */
contact: string, };

export type OrderAccepted = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that ordered.
 */
offer: string, 
/**
 * The prices accepted: the commitment of that record, or of the quotation it took.
 */
prices?: string, };

export type OrderConfirmed = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that entered it.
 */
record: string, 
/**
 * The partner as which we were named.
 */
partner: string, };

export type OrderDeclined = { 
/**
 * The order.
 */
order: string, };

export type OrderEntered = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * Who buys: we or the partner.
 */
buyer: PartyRef, 
/**
 * Who sells: the other.
 */
seller: PartyRef, 
/**
 * What, 1–20 products, each once.
 */
lines: Array<Line>, 
/**
 * Where and when.
 */
delivery: Delivery, 
/**
 * What comes after.
 */
periods?: Periods, };

export type OrderLineView = { 
/**
 * The product.
 */
product: string, 
/**
 * Ordered.
 */
ordered: Quantity, 
/**
 * Its part of the order's value.
 */
share: Bps | null, 
/**
 * Came.
 */
received: Quantity, 
/**
 * Of that not taken.
 */
rejected: Quantity, 
/**
 * Of that went back, or may go.
 */
returned: Quantity, };

export type OrderShipmentView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * When its goods were first where they are to be.
 */
arrived: string | null, 
/**
 * Too late, or not there and the last moment has passed.
 */
late: boolean, 
/**
 * The buyer has counted its goods.
 */
counted: boolean, 
/**
 * The buyer has them and has not counted them: those that it fetches come to it later than they arrive.
 */
to_count: boolean, 
/**
 * How much of each line is packed in it, in their order. Filled in by who reads what the shipment itself tells.
 */
holds: Array<Quantity>, };

export type OrderStage = "enquired" | "quoted" | "ordered" | "agreed" | "declined" | "cancelled";

export type OrderView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own number of who founded it.
 */
number: string, 
/**
 * Who founded it.
 */
owner: string, 
/**
 * Who buys.
 */
buyer: PartyRef, 
/**
 * Who sells.
 */
seller: PartyRef, 
/**
 * One side entered it for a partner who has not confirmed it.
 */
single_sourced: boolean, 
/**
 * How far it is.
 */
stage: OrderStage, 
/**
 * What was ordered, and what has come of it.
 */
lines: Array<OrderLineView>, 
/**
 * All that was ordered has come.
 */
complete: boolean, 
/**
 * Until when it is to be there.
 */
by: string, 
/**
 * On which terms, where and until when, as it was last said.
 */
delivery: Delivery | null, 
/**
 * That moment has passed, or had passed when goods came.
 */
late: boolean, 
/**
 * Nothing has come, 30 days after that moment: either side alone may let it go.
 */
in_vain: boolean, 
/**
 * In how many days what comes after is to be done.
 */
periods: Periods | null, 
/**
 * The record whose private `prices` hold.
 */
prices: string | null, 
/**
 * The record that the next word answers: a quotation or the order.
 */
offer: string | null, 
/**
 * Until when it can be answered.
 */
until: string | null, 
/**
 * That moment has passed.
 */
over: boolean, 
/**
 * A change that is on offer.
 */
change: OpenChangeView | null, 
/**
 * Its contract.
 */
contract: string | null, 
/**
 * Shipments that carry its goods, oldest first.
 */
shipments: Array<OrderShipmentView>, 
/**
 * Until when the buyer can send back what came without a reason.
 */
withdrawal_until: string | null, 
/**
 * What went back, or was to, oldest first.
 */
returns: Array<ReturnView>, 
/**
 * Its invoices, oldest first.
 */
invoices: Array<InvoiceView>, };

export type Ordered = { 
/**
 * Our own number, 1–60 code points; that of the enquiry where there was one.
 */
number: string, 
/**
 * From whom.
 */
seller: string, 
/**
 * What, 1–20 products, each once.
 */
lines: Array<Line>, 
/**
 * Where and when.
 */
delivery: Delivery, 
/**
 * What comes after; without it an invoice can be due at once, and nothing goes back without a reason.
 */
periods?: Periods, 
/**
 * The quotation it takes as it stands: lines, delivery, periods and prices are that one's.
 */
quotation?: string, 
/**
 * Witnessed time until which the seller can accept; without it until the buyer takes it back.
 */
until?: string, };

export type Outcome = "passed" | "failed" | "conditional";

export type AwaitedAnswer = { 
/**
 * Kind that gives it, without form: `marketplace.accepted`.
 */
kind: string, 
/**
 * Who is to give it.
 */
by: PartyRef, 
/**
 * Who waits for it.
 */
to: PartyRef, 
/**
 * Until when.
 */
until: string | null, };

export type ClauseAmount = { "once": { 
/**
 * Of the contract's value.
 */
share: Bps, } } | { "per-day": { 
/**
 * Of the contract's value, a day.
 */
share: Bps, 
/**
 * Of the contract's value, in all.
 */
cap: Bps, } } | { "in-proportion": { 
/**
 * So much of the value of these goods: 10,000 is all of it; at most 30,000.
 */
times: Bps, 
/**
 * Of the contract's value, in all.
 */
cap: Bps, } };

export type OwnKey = { 
/**
 * did:key.
 */
key: string, 
/**
 * Four groups of four hex digits.
 */
fingerprint: string, 
/**
 * What it is to the firm.
 */
standing: KeyAuthority, };

export type KeyAuthority = "root" | "granted" | "ended" | "waiting";

export type Package = { 
/**
 * Its mark: an SSCC (18 digits) or our own, 1–40 code points; unique in the shipment.
 */
mark: string, 
/**
 * Package type, UN/ECE Recommendation 21 code (`CT` carton, `PX` pallet, `CR` crate, `BX` box, `BG` bag, `RO` roll).
 */
kind: string, 
/**
 * What is in it, 1–30.
 */
contents: Array<Content>, 
/**
 * Gross mass in grams.
 */
gross_grams?: number, };

export type Packed = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * 1–200.
 */
packages: Array<Package>, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, };

export type Page = { 
/**
 * In words, each at most 1,000 code points.
 */
text?: LocalText, 
/**
 * Brand, 1–60 code points …
 */
brand?: string, 
/**
 * … and whose it is, 1–200 code points.
 */
brand_owner?: string, 
/**
 * Country of origin, ISO 3166-1 alpha-2.
 */
origin: string, 
/**
 * Materials, 0–12; together at most 100 percent.
 */
materials: Array<Material>, 
/**
 * Gross mass of one unit in grams, packing included; not less than its net mass.
 */
gross_grams?: number, 
/**
 * Pictures, 0–8.
 */
pictures: Array<Picture>, 
/**
 * Manufacturer (Article 19, letter a).
 */
manufacturer?: Operator, 
/**
 * Responsible person in the EU (letter b); needed where the manufacturer has no seat there.
 */
responsible?: Operator, 
/**
 * Warnings and safety information (letter d), each at most 1,000 code points.
 */
warnings?: LocalText, 
/**
 * Identifiers for customs.
 */
identifiers: Identifiers, 
/**
 * Claims, 0–12.
 */
claims: Array<Claim>, };

export type PaperBeside = "order" | "payment" | "waybill";

export type PaperCertificate = { 
/**
 * The record that issued it.
 */
record?: string, 
/**
 * Its number, or its subject on the ledger.
 */
number?: string, 
/**
 * The standard: "EN 71-3:2019".
 */
standard?: string, 
/**
 * First day it is valid.
 */
from?: Day, 
/**
 * Last day.
 */
until?: Day, 
/**
 * Called back.
 */
revoked?: boolean, 
/**
 * The items it covers, as lines name them (of a lot: its product); all, if it names none.
 */
covers: Array<string>, };

export type PaperDeclaration = { 
/**
 * The record it comes from.
 */
record?: string, 
/**
 * Our own reference (LRN).
 */
number?: string, 
/**
 * The day it is made: by it the rules in force are chosen.
 */
date?: Day, 
/**
 * Under which rules.
 */
regime?: Regime, 
/**
 * China's customs supervision mode, as the paper writes it.
 */
mode?: string, 
/**
 * Number of the order.
 */
order?: string, 
/**
 * Number of the transport document.
 */
transport_document?: string, 
/**
 * Who exports.
 */
exporter?: PaperParty, 
/**
 * Who receives.
 */
consignee?: PaperParty, 
/**
 * The buyer is a consumer.
 */
consumer?: boolean, 
/**
 * Country of destination, ISO 3166-1 alpha-2.
 */
destination?: string, 
/**
 * IOSS number, under which value added tax was paid with the purchase.
 */
ioss?: string, 
/**
 * ISO 4217 code.
 */
currency?: string, 
/**
 * What one unit of the order's currency is in this one.
 */
rate?: Decimal, 
/**
 * What one unit of this one is in euros.
 */
euro?: Decimal, 
/**
 * Value of all goods, without freight.
 */
goods?: Decimal, 
/**
 * Freight.
 */
freight?: Decimal, 
/**
 * Insurance.
 */
insurance?: Decimal, 
/**
 * The Incoterm of the invoice.
 */
incoterm?: Incoterm, 
/**
 * Costs that were entered for the customs value.
 */
costs?: Partial<Record<ValuationCost, string>>, 
/**
 * What leads from goods and freight to the customs value.
 */
adjustments?: Array<ValueAdjustment>, 
/**
 * FOB in China, the value at the border in the EU.
 */
customs_value?: Decimal, 
/**
 * Gross mass in kilograms.
 */
gross?: Decimal, 
/**
 * Net mass in kilograms.
 */
net?: Decimal, 
/**
 * Packages.
 */
packages?: number, 
/**
 * Their kind: UN/ECE Recommendation 21 code.
 */
package_kind?: string, 
/**
 * Goods.
 */
lines: Array<PaperDeclarationLine>, 
/**
 * Additional procedure codes of all lines: `F48`.
 */
procedures: Array<string>, };

export type PaperDeclarationLine = { 
/**
 * Its number, from 1.
 */
number?: number, 
/**
 * The seller's number of the goods, or their subject on the ledger.
 */
item?: string, 
/**
 * Tariff code, digits only.
 */
tariff?: string, 
/**
 * What it is.
 */
description?: string, 
/**
 * Country of origin, ISO 3166-1 alpha-2.
 */
origin?: string, 
/**
 * How many.
 */
quantity?: Decimal, 
/**
 * Of which unit: UN/ECE Recommendation 20 code.
 */
unit?: string, 
/**
 * Price of one.
 */
price?: Decimal, 
/**
 * Value of the line.
 */
total?: Decimal, 
/**
 * Its part of the customs value.
 */
customs_value?: Decimal, 
/**
 * Currency, where lines name one.
 */
currency?: string, 
/**
 * Net mass in kilograms.
 */
net?: Decimal, 
/**
 * Gross mass in kilograms.
 */
gross?: Decimal, 
/**
 * The merchant's product identifier (C127).
 */
merchant?: string, 
/**
 * The manufacturer's (C128).
 */
manufacturer?: string, 
/**
 * A standard one (C129).
 */
standard?: string, 
/**
 * Declared that no standard one exists (Y081).
 */
no_standard?: boolean, 
/**
 * The same goods in the units that the tariff asks for.
 */
measures: Array<PaperMeasure>, 
/**
 * Additional procedure codes: `F48`.
 */
procedures: Array<string>, 
/**
 * Numbers of certificates that it names.
 */
certificates: Array<string>, };

export type PaperGoods = { 
/**
 * The record of their making.
 */
record?: string, 
/**
 * The number under which orders and declarations name them.
 */
item?: string, 
/**
 * How many.
 */
quantity?: Decimal, 
/**
 * Of which unit: UN/ECE Recommendation 20 code.
 */
unit?: string, 
/**
 * Country they were made in, ISO 3166-1 alpha-2.
 */
origin?: string, 
/**
 * What they are made of.
 */
materials: Array<Material>, };

export type PdfKind = "quotation" | "order-confirmation" | "invoice" | "packing-list" | "contract" | "penalties" | "credit-report" | "customs-case";

export type PaperMeasure = { 
/**
 * How many.
 */
quantity?: Decimal, 
/**
 * Of which unit: UN/ECE Recommendation 20 code.
 */
unit?: string, };

export type PaperOrder = { 
/**
 * The record it comes from.
 */
record?: string, 
/**
 * Its number.
 */
number?: string, 
/**
 * Who buys.
 */
buyer?: PaperParty, 
/**
 * Who sells.
 */
seller?: PaperParty, 
/**
 * To whom the goods go.
 */
consignee?: PaperParty, 
/**
 * ISO 4217 code.
 */
currency?: string, 
/**
 * The agreed Incoterm.
 */
incoterm?: Incoterm, 
/**
 * What all goods cost.
 */
goods?: Decimal, 
/**
 * Freight that the buyer pays.
 */
freight?: Decimal, 
/**
 * Taxes that the buyer pays with it.
 */
tax?: Decimal, 
/**
 * What is taken off.
 */
discount?: Decimal, 
/**
 * What the buyer pays in all.
 */
total?: Decimal, 
/**
 * Goods.
 */
lines: Array<PaperOrderLine>, };

export type PaperOrderLine = { 
/**
 * Its number, from 1.
 */
number?: number, 
/**
 * The seller's number of the goods, or their subject on the ledger.
 */
item?: string, 
/**
 * The words under which they were sold.
 */
description?: string, 
/**
 * How many.
 */
quantity?: Decimal, 
/**
 * Of which unit: UN/ECE Recommendation 20 code.
 */
unit?: string, 
/**
 * Price of one.
 */
price?: Decimal, 
/**
 * Price of the line.
 */
total?: Decimal, 
/**
 * Currency, where lines name one.
 */
currency?: string, };

export type PaperParty = { 
/**
 * Name.
 */
name?: string, 
/**
 * Number in a register: EORI, USCC, the ten digits of China's customs.
 */
number?: string, 
/**
 * Telephone.
 */
phone?: string, 
/**
 * Postal address.
 */
address?: string, };

export type PaperPayment = { 
/**
 * The record it comes from.
 */
record?: string, 
/**
 * Number of the order it is for.
 */
order?: string, 
/**
 * Who paid.
 */
payer?: PaperParty, 
/**
 * Who was paid.
 */
payee?: PaperParty, 
/**
 * How much.
 */
amount?: Decimal, 
/**
 * ISO 4217 code.
 */
currency?: string, };

export type PaperWaybill = { 
/**
 * The record it comes from.
 */
record?: string, 
/**
 * Its number.
 */
number?: string, 
/**
 * Number of the order, where it names one.
 */
order?: string, 
/**
 * Who sends.
 */
sender?: PaperParty, 
/**
 * Who receives.
 */
consignee?: PaperParty, 
/**
 * Country it leaves from, ISO 3166-1 alpha-2.
 */
from?: string, 
/**
 * What the carrier was told is inside.
 */
description?: string, 
/**
 * Gross mass in kilograms.
 */
gross?: Decimal, 
/**
 * Packages.
 */
packages?: number, 
/**
 * Their kind: UN/ECE Recommendation 21 code.
 */
package_kind?: string, 
/**
 * Freight.
 */
freight?: Decimal, 
/**
 * Insurance.
 */
insurance?: Decimal, 
/**
 * Currency of both.
 */
currency?: string, };

export type Papers = { 
/**
 * What the carrier says.
 */
waybill?: PaperWaybill, 
/**
 * What is declared to customs.
 */
declaration?: PaperDeclaration, 
/**
 * What was ordered; a consignment may carry goods of several orders.
 */
orders: Array<PaperOrder>, 
/**
 * What was paid.
 */
payments: Array<PaperPayment>, 
/**
 * What the ledger knows of the goods in the packages.
 */
packed: Array<PaperGoods>, 
/**
 * Certificates of the goods.
 */
certificates: Array<PaperCertificate>, 
/**
 * Declarations made before, neither withdrawn nor refused.
 */
earlier: Array<EarlierDeclaration>, };

export type PartnerLinked = { 
/**
 * The partner we named.
 */
partner: string, 
/**
 * The party it is.
 */
party: string, };

export type PartnerNamed = { 
/**
 * Our own number for it; the subject is `partner:<us>:<number>`.
 */
number: string, 
/**
 * What we know of it.
 */
profile: Profile, 
/**
 * Where it comes from, if it was first said on another ledger.
 */
brought?: Provenance, };

export type PartyView = { 
/**
 * `party:…:self` or `partner:…`.
 */
subject: string, 
/**
 * The did:key, when it has one (for a partner: once linked).
 */
party: string | null, 
/**
 * Profile.
 */
profile: Profile, 
/**
 * Keys that may speak for it, oldest first; empty for a partner.
 */
mandates: Array<MandateView>, };

export type Payload = { "kind": "parties.registered.1", "body": Registered } | { "kind": "parties.updated.1", "body": Updated } | { "kind": "parties.mandate-granted.1", "body": MandateGranted } | { "kind": "parties.mandate-revoked.1", "body": MandateRevoked } | { "kind": "parties.root-replaced.1", "body": RootReplaced } | { "kind": "parties.recovery-named.1", "body": RecoveryNamed } | { "kind": "parties.partner-named.1", "body": PartnerNamed } | { "kind": "parties.partner-linked.1", "body": PartnerLinked } | { "kind": "parties.partner-amended.1", "body": Amendment<PartnerNamed> } | { "kind": "supply-chain.product-amended.1", "body": Amendment<ProductDefined> } | { "kind": "supply-chain.product-defined.1", "body": ProductDefined } | { "kind": "supply-chain.lot-made.1", "body": LotMade } | { "kind": "supply-chain.serial-made.1", "body": SerialMade } | { "kind": "supply-chain.processed.1", "body": Processed } | { "kind": "supply-chain.event-captured.1", "body": EventCaptured } | { "kind": "supply-chain.inspected.1", "body": Inspected } | { "kind": "supply-chain.corrected.1", "body": GoodsCorrected } | { "kind": "supply-chain.recalled.1", "body": Recalled } | { "kind": "supply-chain.recall-ended.1", "body": RecallEnded } | { "kind": "supply-chain.confirmed.1", "body": GoodsConfirmed } | { "kind": "logistics.shipment-planned.1", "body": ShipmentPlanned } | { "kind": "logistics.shipment-amended.1", "body": Amendment<ShipmentPlanned> } | { "kind": "logistics.packed.1", "body": Packed } | { "kind": "logistics.departed.1", "body": Departed } | { "kind": "logistics.arrived.1", "body": Arrived } | { "kind": "logistics.delivered.1", "body": Delivered } | { "kind": "logistics.handover-offered.1", "body": HandoverOffered } | { "kind": "logistics.handover-accepted.1", "body": HandoverAccepted } | { "kind": "logistics.handover-ended.1", "body": HandoverEnded } | { "kind": "logistics.custody-stated.1", "body": CustodyStated } | { "kind": "logistics.exception-raised.1", "body": ExceptionRaised } | { "kind": "logistics.exception-resolved.1", "body": ExceptionResolved } | { "kind": "logistics.corrected.1", "body": ShipmentCorrected } | { "kind": "logistics.confirmed.1", "body": ShipmentConfirmed } | { "kind": "marketplace.listed.1", "body": Listed } | { "kind": "marketplace.listing-changed.1", "body": ListingChanged } | { "kind": "marketplace.listing-ended.1", "body": ListingEnded } | { "kind": "marketplace.certified.1", "body": Certified } | { "kind": "marketplace.certificate-revoked.1", "body": CertificateRevoked } | { "kind": "marketplace.enquired.1", "body": Enquired } | { "kind": "marketplace.quoted.1", "body": Quoted } | { "kind": "marketplace.ordered.1", "body": Ordered } | { "kind": "marketplace.accepted.1", "body": OrderAccepted } | { "kind": "marketplace.declined.1", "body": OrderDeclined } | { "kind": "marketplace.order-entered.1", "body": OrderEntered } | { "kind": "marketplace.change-offered.1", "body": ChangeOffered } | { "kind": "marketplace.change-answered.1", "body": ChangeAnswered } | { "kind": "marketplace.received.1", "body": GoodsReceived } | { "kind": "marketplace.invoiced.1", "body": Invoiced } | { "kind": "marketplace.invoice-answered.1", "body": InvoiceAnswered } | { "kind": "marketplace.paid.1", "body": InvoicePaid } | { "kind": "marketplace.payment-confirmed.1", "body": PaymentConfirmed } | { "kind": "marketplace.return-asked.1", "body": ReturnAsked } | { "kind": "marketplace.return-answered.1", "body": ReturnAnswered } | { "kind": "marketplace.return-closed.1", "body": ReturnClosed } | { "kind": "marketplace.refund-answered.1", "body": RefundAnswered } | { "kind": "marketplace.reviewed.1", "body": Reviewed } | { "kind": "marketplace.review-answered.1", "body": ReviewAnswered } | { "kind": "marketplace.confirmed.1", "body": OrderConfirmed } | { "kind": "contracts.offered.1", "body": ContractOffered } | { "kind": "contracts.accepted.1", "body": ContractAccepted } | { "kind": "contracts.declined.1", "body": ContractDeclined } | { "kind": "contracts.shown.1", "body": CertificateShown } | { "kind": "contracts.claimed.1", "body": ContractClaimed } | { "kind": "contracts.disputed.1", "body": ClaimDisputed } | { "kind": "contracts.settlement-offered.1", "body": SettlementOffered } | { "kind": "contracts.settlement-accepted.1", "body": SettlementAccepted } | { "kind": "contracts.met.1", "body": ObligationMet } | { "kind": "customs.filed.1", "body": FilingMade } | { "kind": "customs.amended.1", "body": FilingAmended } | { "kind": "customs.withdrawn.1", "body": FilingWithdrawn } | { "kind": "customs.requested.1", "body": DocumentRequested } | { "kind": "customs.supplied.1", "body": DocumentSupplied } | { "kind": "customs.decided.1", "body": CustomsDecided } | { "kind": "customs.appealed.1", "body": DecisionAppealed } | { "kind": "customs.appeal-answered.1", "body": AppealAnswered } | { "kind": "credit.inquired.1", "body": CreditInquired } | { "kind": "credit.answered.1", "body": CreditAnswered } | { "kind": "credit.read.1", "body": CreditRead } | { "kind": "credit.guarantee-offered.1", "body": GuaranteeOffered } | { "kind": "credit.guarantee-accepted.1", "body": GuaranteeAccepted } | { "kind": "credit.guarantee-called.1", "body": GuaranteeCalled } | { "kind": "credit.guarantee-released.1", "body": GuaranteeReleased } | { "kind": "credit.finance-asked.1", "body": FinanceRequested } | { "kind": "credit.finance-offered.1", "body": FinanceOffered } | { "kind": "credit.finance-accepted.1", "body": FinanceAccepted } | { "kind": "credit.finance-drawn.1", "body": FinanceDrawn } | { "kind": "credit.finance-repaid.1", "body": FinanceRepaid } | { "kind": "credit.finance-ended.1", "body": FinanceEnded } | { "kind": "alliance.member-voted.1", "body": MemberVoted } | { "kind": "alliance.validators-proposed.1", "body": ValidatorsProposed } | { "kind": "alliance.validators-voted.1", "body": ValidatorsVoted } | { "kind": "alliance.double-voted.1", "body": DoubleVoted };

export type PaymentConfirmed = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * The payer's record; without it the payee says so alone: of a buyer who has no key or did not report it, or of money that it lets go.
 */
payment?: string, 
/**
 * Nothing is left to pay.
 */
whole: boolean, 
/**
 * When it came.
 */
at: EventTime, };

export type PaymentView = { 
/**
 * The buyer's record; its private `amount` is what was paid.
 */
record: string | null, 
/**
 * When the money left, says the buyer.
 */
paid: EventTime | null, 
/**
 * When it came, says the payee.
 */
came: EventTime | null, };

export type PeerLine = { 
/**
 * did:key of its node key.
 */
key: string, 
/**
 * Name of its seat; null if it has none.
 */
name: string | null, 
/**
 * Where it is, best first.
 */
addresses: Array<string>, 
/**
 * Seconds since something last came from it; null: never.
 */
seen: number | null, 
/**
 * `heard`, `slowed` or `dropped`.
 */
standing: string, 
/**
 * For how many seconds it is slowed or dropped, or not tried again.
 */
wait: number, 
/**
 * Points against it.
 */
points: number, 
/**
 * What we refused it, by code.
 */
refused_by_us: { [key in string]: number }, 
/**
 * What it refused us, or failed in, by code.
 */
refused_by_them: { [key in string]: number }, };

export type PendingKey = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Kind without form: `parties.mandate-granted`.
 */
kind: string, 
/**
 * The key it is about.
 */
key: string, };

export type Periods = { 
/**
 * Days from an invoice on in which it can be paid, 0–180.
 */
payment: number, 
/**
 * Days from delivery on in which the buyer can send goods back and need not say why: 7–100, or 0 for none. Who buys for itself
 * and not for a trade has 14 (Directive 2011/83/EU, Article 9) or 7 (Consumer Protection Law of China, Article 25).
 */
withdrawal: number, };

export type Picture = { 
/**
 * SHA-256 of the file.
 */
hash: string, 
/**
 * What it shows, for those who do not see it; each at most 200 code points.
 */
shows: LocalText, };

export type StoredPicture = { 
/**
 * SHA-256, by which a page names it.
 */
hash: string, };

export type PictureReply = { 
/**
 * The picture itself, as a `data:` address; null: it has not come yet.
 */
address: string | null, };

export type PinnedNetwork = { 
/**
 * Its name.
 */
name: string, 
/**
 * Its id, hex.
 */
network: string, 
/**
 * It is our own ledger's.
 */
own: boolean, };

export type Place = { 
/**
 * Name as people say it, 1–100 code points.
 */
name: string, 
/**
 * ISO 3166-1 alpha-2.
 */
country?: string, 
/**
 * UN/LOCODE, five characters without space.
 */
locode?: string, 
/**
 * GS1 Global Location Number, 13 digits.
 */
gln?: string, 
/**
 * Where on Earth.
 */
point?: Point, };

export type PlaceList = { 
/**
 * Each gets one answer, in the same order.
 */
places: Array<Place>, };

export type PlaceLocation = { 
/**
 * Its own coordinates, or else the gazetteer's.
 */
point: Point | null, 
/**
 * IANA time zone; none where the place may lie in zones whose clocks differ.
 */
zone: string | null, };

export type PlaceMatch = { 
/**
 * As a record holds it.
 */
place: Place, 
/**
 * Its name in UN/LOCODE, which tells a port from its town.
 */
official_name: string, 
/**
 * Its state or province.
 */
region: string | null, };

export type PlaceQuery = { 
/**
 * A name in any of our languages, a UN/LOCODE or an IATA code, or the beginning of one.
 */
text: string, 
/**
 * 1–100.
 */
limit: number, };

export type Point = { 
/**
 * −90,000,000 … 90,000,000, north positive.
 */
lat_e6: number, 
/**
 * −180,000,000 … 180,000,000, east positive.
 */
lon_e6: number, };

export type Prices = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * Freight and insurance that the buyer pays beside the goods, in minor units.
 */
freight: number, 
/**
 * For each line of the record the price of the whole line, in minor units.
 */
lines: Array<number>, };

export type Processed = { 
/**
 * What went in, 1–30.
 */
inputs: Array<LotUse>, 
/**
 * What came out, 1–30.
 */
outputs: Array<LotOutput>, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * Explains why the mass out is more than the mass in (water taken up, packaging); without it that is refused.
 */
difference?: string, 
/**
 * Where it comes from, if it was first said on another ledger.
 */
brought?: Provenance, };

export type ProductDefined = { 
/**
 * Our own article number, 1–60 code points.
 */
number: string, 
/**
 * GS1 Global Trade Item Number, 8, 12, 13 or 14 digits.
 */
gtin?: string, 
/**
 * What people call it.
 */
name: LocalText, 
/**
 * Material, use and form, for customs and buyers.
 */
description?: LocalText, 
/**
 * The unit it is counted in.
 */
unit: Unit, 
/**
 * Net mass of one unit in grams, when the unit is not a mass; lets the mass balance of processing be checked.
 */
net_grams?: number, 
/**
 * Harmonized System code, 6 digits (HS 2022).
 */
hs?: string, 
/**
 * National tariff number, 8 to 13 digits that begin with `hs`. From rule set 2 on.
 */
tariff?: string, 
/**
 * Where it comes from, if it was first said on another ledger.
 */
brought?: Provenance, };

export type ProductView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own article number.
 */
number: string, 
/**
 * GTIN-14, if any.
 */
gtin: string | null, 
/**
 * Name.
 */
name: LocalText, 
/**
 * Description.
 */
description: LocalText | null, 
/**
 * Unit.
 */
unit: Unit, 
/**
 * Net mass of one unit in grams.
 */
net_grams: number | null, 
/**
 * HS code, 6 digits.
 */
hs: string | null, 
/**
 * National tariff number.
 */
tariff?: string, 
/**
 * Who defined it.
 */
owner: string, 
/**
 * The page on which it is offered.
 */
listing: string | null, 
/**
 * Recalls that stand.
 */
recalls: Array<RecallView>, 
/**
 * Inspections and certificates, newest first.
 */
inspections: Array<InspectionView>, };

export type Profile = { 
/**
 * The firm's name.
 */
name: LocalText, 
/**
 * Seat, ISO 3166-1 alpha-2. From rule set 2 on, empty for a partner whose country is not known.
 */
country: string, 
/**
 * Postal address of the business, 1–300 code points: papers of trade name it.
 */
address?: string, 
/**
 * Sorted by scheme and value, no repeats, at most 10.
 */
identifiers: Array<Identifier>, 
/**
 * Sorted, no repeats, at least one.
 */
roles: Array<Role>, };

export type ExchangeStatus = "signed" | "shared" | "agreed";

export type DepositModelPage = { 
/**
 * What follows from the numbers.
 */
proposal: DepositProposal, 
/**
 * The deposit over one of the numbers, the others as they are.
 */
curve: Array<DepositPoint>, 
/**
 * To those who know the founding paper, which prints other thresholds.
 */
note: LocalText, };

export type PromisedTrade = { 
/**
 * What one trade is worth, above 0.
 */
worth: number, 
/**
 * What it costs to perform.
 */
cost: number, 
/**
 * How much less a period later is worth, in millionths, 1 – 100,000,000.
 */
discount: number, 
/**
 * Chance to be in business next period, in millionths, 1 – 1,000,000.
 */
survival: number, 
/**
 * Chance that a breach is found out, in millionths, 1 – 1,000,000.
 */
detection: number, };

export type ProofStep = { 
/**
 * `signature`, `mandate`, `inclusion`, `quorum`, `completeness`.
 */
code: string, 
/**
 * Holds.
 */
passed: boolean, 
/**
 * Values for the sentence.
 */
values: { [key in string]: string }, 
/**
 * Values that are names, in the languages there are.
 */
names: { [key in string]: LocalText }, 
/**
 * The raw values, for those who want them.
 */
detail: string, };

export type ProposalView = { 
/**
 * RecordId.
 */
id: string, 
/**
 * did:key of the operator that made it.
 */
by: string, 
/**
 * Why.
 */
reason: string, 
/**
 * What changes.
 */
changes: Array<ValidatorChange>, 
/**
 * did:keys of the operators for it.
 */
yes: Array<string>, 
/**
 * did:keys of the operators against it.
 */
no: Array<string>, 
/**
 * Weight of those for it; it passes with more than two thirds of `weight`.
 */
yes_weight: number, 
/**
 * Weight of those against it.
 */
no_weight: number, 
/**
 * Weight of the set in force.
 */
weight: number, 
/**
 * Last witnessed time at which it can be voted on.
 */
until: string, };

export type Purpose = "trade" | "finance" | "guarantee";

export type Quantity = { 
/**
 * The digits, without the point.
 */
value: number, 
/**
 * How many of the digits stand behind the point.
 */
scale: number, 
/**
 * Unit of measure.
 */
unit: Unit, };

export type Quorum = { 
/**
 * Of those that signed it.
 */
weight: number, 
/**
 * Of all.
 */
of: number, 
/**
 * That certifies a block: more than two thirds.
 */
needed: number, };

export type Quoted = { 
/**
 * The order.
 */
order: string, 
/**
 * What, 1–20 products, each once.
 */
lines: Array<Line>, 
/**
 * Where and when.
 */
delivery: Delivery, 
/**
 * What comes after.
 */
periods?: Periods, 
/**
 * Witnessed time until which it can be ordered so.
 */
until: string, };

export type RecallEnded = { 
/**
 * The recall.
 */
recall: string, 
/**
 * The goods it no longer stands for; sorted, 1–32.
 */
about: Array<string>, 
/**
 * Why, 1–1,000 code points.
 */
reason: string, };

export type RecallView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * How bad.
 */
hazard: Hazard, 
/**
 * Why.
 */
reason: LocalText, 
/**
 * What to do.
 */
instruction: LocalText, 
/**
 * Witnessed time.
 */
since: string, };

export type Recalled = { 
/**
 * Products, lots and items; sorted, 1–32.
 */
about: Array<string>, 
/**
 * How bad.
 */
hazard: Hazard, 
/**
 * Why, 1–1,000 code points.
 */
reason: LocalText, 
/**
 * What holders must do.
 */
instruction: LocalText, };

export type ReceivedLine = { 
/**
 * The product.
 */
product: string, 
/**
 * How much came.
 */
received: Quantity, 
/**
 * Of that not as agreed, and not taken.
 */
rejected?: Quantity, };

export type ExplainedOutcome = { 
/**
 * The outcome.
 */
outcome: ClauseOutcome, 
/**
 * Each step of it.
 */
lines: Array<LocalText>, 
/**
 * The moment for which who is owed can claim it; none if it comes to no more than what is claimed or met.
 */
claim_as_of: string | null, };

export type RecordDetail = { 
/**
 * Its line.
 */
entry: TimelineEntry, 
/**
 * The record, canonical text.
 */
text: string, 
/**
 * What it writes.
 */
subjects: Array<Row>, 
/**
 * The proof, step by step: name of the step, what was compared.
 */
proof: Array<ProofStep>, 
/**
 * The documents that it names, as far as they were opened to us.
 */
documents: Array<DocumentLine>, };

export type Records = { 
/**
 * Newest first.
 */
records: Array<TimelineEntry>, 
/**
 * How many in all.
 */
total: number, };

export type RecoveryNamed = { 
/**
 * The kit's key; one that this party never used.
 */
key: string, };

export type RefundAnswered = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that asked for the return.
 */
request: string, 
/**
 * The money has come. Until then it can be answered anew.
 */
came: boolean, };

export type Regime = "eu-h7" | "eu-h1" | "cn9610" | "cn9710" | "cn9810";

export type Registered = { 
/**
 * Who it is.
 */
profile: Profile, };

export type RepairResult = { 
/**
 * Nothing is wrong any more.
 */
clean: boolean, 
/**
 * Height of the newest block.
 */
height: number, 
/**
 * How much was wrong.
 */
found: number, 
/**
 * What is wrong still.
 */
left: Array<Fault>, 
/**
 * Blocks that came from other validators.
 */
given: number, 
/**
 * What is followed here is fetched anew from the validators.
 */
begun_again: boolean, 
/**
 * Our validator follows the others for a while before it votes again.
 */
votes_anew: boolean, 
/**
 * Records that were signed here, never confirmed, and could not be read.
 */
lost: number, 
/**
 * Why it could not be mended; then nothing was changed.
 */
unmended: UserError | null, 
/**
 * Folder with what was damaged, while it is kept.
 */
aside: string | null, };

export type ReplayedRecord = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Its kind.
 */
kind: string, 
/**
 * Who said it.
 */
party: string, 
/**
 * Its block.
 */
height: number, 
/**
 * Witnessed time.
 */
time: string, 
/**
 * What stands in the state since then: JSON pointer (RFC 6901) → value, null where nothing does any more.
 */
changed: Record<string, unknown>, };

export type ReplyView = { 
/**
 * In words.
 */
text: LocalText, 
/**
 * Witnessed time.
 */
at: string, };

export type ReportCheck = "same" | "differs" | "other-block" | "unsure";

export type ReturnAnswered = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that asks.
 */
request: string, 
/**
 * They may come back.
 */
agreed: boolean, };

export type ReturnAsked = { 
/**
 * The order.
 */
order: string, 
/**
 * What, 1–20 products that were received, each once.
 */
lines: Array<ReturnLine>, 
/**
 * Why.
 */
reason: ReturnReason, };

export type ReturnClosed = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that asked.
 */
request: string, 
/**
 * The shipment they came back with. Without it less than all can be refunded only where the seller had not agreed to take them back.
 */
shipment?: string, 
/**
 * How much of what was paid for the goods is refunded.
 */
refund: Bps, };

export type ReturnLine = { 
/**
 * The product.
 */
product: string, 
/**
 * How much.
 */
quantity: Quantity, };

export type ReturnReason = "withdrawal" | "defect" | "wrong" | "description" | "recall";

export type ReturnStatus = "asked" | "agreed" | "reported" | "unpaid" | "ended" | "refunded";

export type ReturnView = { 
/**
 * RecordId of the request.
 */
record: string, 
/**
 * When it was asked: the acknowledgement of a withdrawal.
 */
asked: string, 
/**
 * Why.
 */
reason: ReturnReason, 
/**
 * What.
 */
lines: Array<ReturnLine>, 
/**
 * How far it is.
 */
standing: ReturnStatus, 
/**
 * How much of what was paid for the goods was refunded.
 */
refund: Bps | null, 
/**
 * The shipment they came back with.
 */
shipment: string | null, };

export type Review = { 
/**
 * To sign with.
 */
review: string, 
/**
 * One per record.
 */
records: Array<ReviewRecord>, 
/**
 * Short fingerprint of all of them that a second person can compare: 4 groups of 4 hex digits.
 */
fingerprint: string, 
/**
 * Broken rules, if any; then it cannot be signed.
 */
problems: Array<UserError>, };

export type ReviewAnswered = { 
/**
 * The review.
 */
review: string, 
/**
 * In words, each at most 1,000 code points.
 */
text: LocalText, };

export type ReviewRecord = { 
/**
 * What it says, parsed back from the bytes.
 */
payload: Payload, 
/**
 * The canonical bytes without the proof, as text.
 */
text: string, 
/**
 * What it writes, with names.
 */
subjects: Array<Row>, 
/**
 * What follows from it: codes for words with values.
 */
consequences: Array<SigningEffect>, 
/**
 * The documents that it names, by commitments; only those who may read them are told what they are.
 */
documents: Array<ReviewDocument>, 
/**
 * What it says to some only, by commitments too.
 */
private?: ReviewPrivateFields, };

export type ReviewView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Who bought the goods.
 */
author: string, 
/**
 * The listing it is about.
 */
listing: string, 
/**
 * The order whose goods receipt it rests on.
 */
order: string, 
/**
 * 1 (bad) to 5 (good).
 */
stars: number, 
/**
 * In words.
 */
text: LocalText, 
/**
 * Witnessed time.
 */
at: string, 
/**
 * What the seller replied.
 */
reply: ReplyView | null, };

export type Reviewed = { 
/**
 * The listing.
 */
listing: string, 
/**
 * The order that the goods came with.
 */
order: string, 
/**
 * 1 (bad) to 5 (good).
 */
stars: number, 
/**
 * In words, each at most 1,000 code points. No personal names: it stands in clear.
 */
text: LocalText, };

export type Role = "manufacturer" | "exporter" | "buyer" | "carrier" | "forwarder" | "warehouse" | "inspector" | "authority" | "lender";

export type RootReplaced = { 
/**
 * The new root key; one that this party never used.
 */
key: string, 
/**
 * Why, 1–200 code points.
 */
reason: string, 
/**
 * The old key was stolen: records it signed since then are marked, not unmade.
 */
suspected_since?: string, };

export type Row = { 
/**
 * Subject.
 */
subject: string, 
/**
 * `product`, `lot`, `item`, `event`, `shipment`, `party`, `partner`, `code`, `alliance`.
 */
type: string, 
/**
 * Own number; of a party, member or validator its did:key.
 */
number: string, 
/**
 * Name in the languages we have (of the product, the firm, from–to for a shipment, the type of an event).
 */
name: LocalText, 
/**
 * Between two firms: the other one. Tables keep whom its founder deals with; [`Row::read_by`] makes it whom the reader deals with, and names
 * by it what has no name of its own. Of a certificate its holder, whoever reads it.
 */
other?: LocalText, 
/**
 * Public code (GTIN, container, tracking), if any.
 */
code: string | null, 
/**
 * Quantity left (lots) or packages (shipments), as the cell shows it; of a product none, in the unit that it is counted in.
 */
quantity: Quantity | null, 
/**
 * Stage of a shipment; `recalled`, `single-sourced` or `ok` of goods; `claimed-twice` or `ok` of a code;
 * `proposed`, `admitted`, `suspended` or `authority` of a member; `double-voted` of a validator caught; stage of an order, `received` once all
 * has come; where an invoice, contract or customs filing stands; `ok` of others.
 */
status: string, 
/**
 * Where it is, or of goods that have not left it where they were made: by its UN/LOCODE's names where we know them, else as
 * it was said. Of goods that travelled it is filled in when the row is read: their shipment moves, and they are not written.
 */
place: LocalText | null, 
/**
 * Seat of a party or partner, ISO 3166-1 alpha-2.
 */
country: string | null, 
/**
 * When it last changed: claimed time of the newest record.
 */
at: string, 
/**
 * Promised, for shipments; of a customs filing the next answer that is due.
 */
due: string | null, 
/**
 * Latest expected arrival that anybody gave, for shipments, until they are there.
 */
expected: string | null, 
/**
 * Exceptions that stand open and customs filings by which the goods are held, for shipments; after delivery, those
 * that concern the goods.
 */
exceptions: number, 
/**
 * Goods: entered on behalf of somebody who has not confirmed it.
 */
single_sourced: boolean, 
/**
 * A recall stands on it, on anything it is made of, or on goods that were packed in it.
 */
recalled: boolean, 
/**
 * Goods: the shipment that all of it went with, the latest.
 */
shipment: string | null, 
/**
 * Who founded it: name.
 */
owner: LocalText, 
/**
 * Products and listings that are not recalled as a whole: in how many of their lots goods are recalled.
 */
recalled_lots?: number, 
/**
 * Shipments: what is missing or damaged.
 */
discrepancy?: Discrepancy, 
/**
 * Shipments: number of the bill of lading or waybill.
 */
bill_of_lading?: string, 
/**
 * Shipments: the customer's reference.
 */
reference?: string, 
/**
 * Products: HS code.
 */
hs?: string, 
/**
 * Partners: true if an import made the number up, so that it means nothing to people.
 */
generated_number?: boolean, 
/**
 * True if it is shown with records of the outbox, which are not confirmed yet.
 */
pending?: boolean, };

export type RowProblem = { 
/**
 * Row of the sheet (2 is the first below the header) or number of the event (from 1).
 */
row: number, 
/**
 * Its own id, as far as it could be read.
 */
id: string, 
/**
 * Field.
 */
field: string, 
/**
 * What stood there.
 */
value: string, 
/**
 * Code for words.
 */
code: string, 
/**
 * In words, in the language asked for.
 */
reason: string, };

export type Rows = { 
/**
 * The rows.
 */
rows: Array<Row>, 
/**
 * How many there are in all with this filter.
 */
total: number, 
/**
 * How many per chip, with the text filter.
 */
chips: { [key in string]: number }, };

export type RuleSetStatus = { 
/**
 * Number of the set under which records are validated.
 */
current: number, 
/**
 * Number of the newest set that this program has.
 */
newest: number, 
/**
 * Whether the newest is in force or approved here.
 */
approved: boolean, 
/**
 * Whether a validator runs here whose operator has not approved it yet.
 */
can_approve: boolean, 
/**
 * Weight of the validators known to have approved it; null where no upgrade waits, or approvals are not received.
 */
approving_weight: number | null, };

export type SerialMade = { 
/**
 * Serial number, 1–20 characters of GS1 set 82 when the product has a GTIN.
 */
serial: string, 
/**
 * The product it is.
 */
product: string, 
/**
 * The GTIN of that product, repeated so that the public code can be derived; must equal the product's.
 */
gtin?: string, 
/**
 * The lot it comes from; one unit of the lot becomes this piece.
 */
lot: string, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, };

export type SerialView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Serial number.
 */
serial: string, 
/**
 * Product subject.
 */
product: string, 
/**
 * Lot subject.
 */
lot: string, 
/**
 * Public code, if any: `gs1:01/…/21/…`.
 */
code: string | null, 
/**
 * Who made it.
 */
owner: string, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * Shipment it is packed in, the latest.
 */
shipment: string | null, 
/**
 * Recalls that stand, its own.
 */
recalls: Array<RecallView>, 
/**
 * Inspections, newest first.
 */
inspections: Array<InspectionView>, 
/**
 * How many parties claim the same public code (more than one: a copied label).
 */
claims: number, };

export type Serials = { 
/**
 * How many, 1–1,000,000.
 */
count: number, 
/**
 * The root.
 */
root: string, };

export type Session = { 
/**
 * `first-run`, `locked`, `ready`. Locked and ready alike answer every call that reads, verifies or searches.
 */
stage: string, 
/**
 * The passphrase has not been given: whatever signs (`check`, `review`, `sign`, imports) is refused with the code `locked`.
 */
locked: boolean, 
/**
 * We are in the sample company.
 */
sample: boolean, 
/**
 * Who signs: party did:key, null before set-up.
 */
party: string | null, 
/**
 * Its name.
 */
party_view: PartyView | null, 
/**
 * Label of the key in use; empty for the root key.
 */
key_label: string, 
/**
 * did:key of the key in use.
 */
key: string | null, 
/**
 * What it is to the firm; null while locked.
 */
key_standing: KeyAuthority | null, 
/**
 * In the sample: whose shoes one can step into.
 */
shoes: Array<PartyView>, 
/**
 * Network name and id.
 */
network: PinnedNetwork | null, 
/**
 * Height of the newest block.
 */
height: number, 
/**
 * Its witnessed time; null before the first block.
 */
time: string | null, 
/**
 * How many validators confirm, of how many.
 */
validators: [number, number], 
/**
 * The ledger is open to others, whoever validates.
 */
shared: boolean, 
/**
 * Records signed and not confirmed.
 */
unsent: number, 
/**
 * Drafts.
 */
drafts: number, 
/**
 * The ledger's clock is simulated.
 */
simulated_clock: boolean, 
/**
 * Where keys are kept: `keychain`, `file`, `none`.
 */
key_store: string, 
/**
 * Language setting: `en`, `zh`, `de`, or `system`.
 */
language: string, 
/**
 * Why the ledger takes no new records (`halt.votes-missing`, `halt.disk-full`), a code for words; null when all is well.
 */
halted: string | null, };

export type Settings = { 
/**
 * `system`, `en`, `zh`, `de`.
 */
language: string, 
/**
 * `system`, `light`, `dark`.
 */
scheme: string, 
/**
 * Sounds when scanning.
 */
sounds: boolean, };

export type SettlementAccepted = { 
/**
 * The contract.
 */
contract: string, 
/**
 * The record that offered it.
 */
offer: string, };

export type SettlementOffered = { 
/**
 * The contract.
 */
contract: string, 
/**
 * The claim.
 */
claim: string, 
/**
 * Of the contract's value; 0 lets the claim go.
 */
share: Bps, };

export type SettlementView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Whose offer.
 */
by: string, 
/**
 * For how much.
 */
share: Bps, };

export type SharedInput = { 
/**
 * The whole amount.
 */
quantity: Quantity, 
/**
 * How many lots share it.
 */
lots: number, };

export type RowFieldChange = { 
/**
 * A member of [`Row`]; or `gist`: a phrase of its room, by the code of its words and the number in it.
 */
what: string, 
/**
 * Before.
 */
before: unknown, 
/**
 * After.
 */
after: unknown, };

export type ShipmentConfirmed = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The record entered on our behalf.
 */
record: string, 
/**
 * The partner as which we were named, when the record does not name us by our own did:key.
 */
partner?: string, };

export type ShipmentCorrected = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The record that was wrong.
 */
record: string, 
/**
 * Why.
 */
reason: CorrectionReason, 
/**
 * The right place.
 */
place?: Place, 
/**
 * The right time.
 */
at?: EventTime, 
/**
 * What a reader must know, 1–1,000 code points.
 */
note: string, };

export type ShipmentFilingView = { 
/**
 * Subject.
 */
filing: string, 
/**
 * RecordId of the decision by which customs holds the goods, if it does.
 */
held: string | null, };

export type ShipmentPlanned = { 
/**
 * Our own shipment number, 1–60 code points.
 */
number: string, 
/**
 * Who sends.
 */
consignor: PartyRef, 
/**
 * Who receives.
 */
consignee: PartyRef, 
/**
 * The route, 1–12 legs, each beginning where the one before ends.
 */
legs: Array<Leg>, 
/**
 * Container number, ISO 6346.
 */
container?: string, 
/**
 * Postal or carrier tracking number (UPU S10 when it has that form).
 */
tracking?: string, 
/**
 * Promised at the consignee's.
 */
due?: string, 
/**
 * The orders whose goods it carries, which from now on hear what happens; sorted, 1–12.
 */
orders?: Array<string>, 
/**
 * Further containers, 1–19. This and the following members exist from rule set 2 on.
 */
more_containers?: Array<string>, 
/**
 * Number of the bill of lading or waybill, 1–60 code points.
 */
bill_of_lading?: string, 
/**
 * The customer's reference, 1–100 code points.
 */
reference?: string, 
/**
 * Name of the carrier, 1–100 code points.
 */
carrier?: string, 
/**
 * Vessel and voyage, or train; 1–60 code points.
 */
conveyance?: string, 
/**
 * Estimated arrival at the destination (DCSA event classifier EST).
 */
eta?: string, 
/**
 * Goods that are known only by description.
 */
cargo?: Cargo, };

export type ShipmentView = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Own number.
 */
number: string, 
/**
 * Who founded it.
 */
owner: string, 
/**
 * Who sends.
 */
consignor: PartyRef, 
/**
 * Who receives.
 */
consignee: PartyRef, 
/**
 * Who holds it now.
 */
holder: PartyRef, 
/**
 * Where it stands.
 */
stage: Stage, 
/**
 * Route.
 */
legs: Array<Leg>, 
/**
 * Container.
 */
container: string | null, 
/**
 * Tracking number.
 */
tracking: string | null, 
/**
 * Promised at the consignee's.
 */
due: string | null, 
/**
 * Latest expected arrival that anybody gave, until it is there.
 */
expected: string | null, 
/**
 * What happened, oldest first.
 */
movements: Array<MovementView>, 
/**
 * Who held it, oldest first.
 */
custody: Array<CustodyView>, 
/**
 * An offer of custody that nobody has answered.
 */
offer: OfferView | null, 
/**
 * Packages.
 */
packages: Array<Package>, 
/**
 * What went wrong and stands open.
 */
exceptions: Array<ExceptionView>, 
/**
 * What was declared about it at a border.
 */
filings: Array<ShipmentFilingView>, 
/**
 * The current plan, where it has references, a carrier or cargo.
 */
plan?: ShipmentPlanned, };

export type Side = "buyer" | "seller";

export type SignResult = { 
/**
 * RecordIds in order with their status (`signed` or `confirmed`).
 */
records: Array<[string, string]>, };

export type SourceFile = { 
/**
 * Its name.
 */
name: string, 
/**
 * SHA-256 of its bytes, hex.
 */
hash: string, 
/**
 * When it was imported.
 */
when: string, };

export type Stage = "planned" | "packed" | "under-way" | "at-place" | "delivered" | "cancelled";

export type StatutoryUnit = { 
/**
 * Three digits: `015` is 条.
 */
code: string, 
/**
 * How many of it one sales unit holds. Needed where neither the net mass nor the quantity sold gives the quantity.
 */
factor: Decimal | null, };

export type StatutoryUnits = { 
/**
 * The product, as the declaration names it.
 */
product: string, 
/**
 * The tariff code that fixes them.
 */
tariff: string, 
/**
 * The sales unit that factors refer to: UN/ECE Recommendation 20 code.
 */
sold_in: string, 
/**
 * The first unit; its code is empty until the user names it.
 */
first: StatutoryUnit, 
/**
 * The second, where the tariff has one.
 */
second: StatutoryUnit | null, };

export type Table = "products" | "lots" | "items" | "shipments" | "parties" | "listings" | "certificates" | "orders" | "invoices" | "contracts" | "filings" | "inquiries" | "guarantees" | "finance";

export type TariffLine = { 
/**
 * Four digits (a heading) or six.
 */
code: string, 
/**
 * Its heading: in English as the list says it, in Chinese and German by a short name of ours, which is not official.
 */
heading: LocalText, 
/**
 * What the list says of the six digits, in English only where the heading is divided; null for a heading.
 */
subheading: LocalText | null, 
/**
 * A short name of its chapter.
 */
chapter: LocalText, 
/**
 * The word of the trade that led here; null: the number did, or the list's own words.
 */
word: string | null, };

export type TimelineEntry = { 
/**
 * RecordId.
 */
id: string, 
/**
 * What was said.
 */
payload: Payload, 
/**
 * By whom: did:key and name.
 */
party: string, 
/**
 * Its name.
 */
party_name: LocalText, 
/**
 * Author's clock.
 */
claimed: string, 
/**
 * Block time; null while only signed.
 */
witnessed: string | null, 
/**
 * Block.
 */
height: number | null, 
/**
 * `signed`, `confirmed`, `refused`.
 */
status: string, 
/**
 * On whose behalf somebody else's side was entered: did:key or partner's subject; null if nobody's.
 */
on_behalf: string | null, 
/**
 * Its name.
 */
on_behalf_name: LocalText | null, 
/**
 * How many parties state it (1: single-sourced).
 */
sources: number, 
/**
 * RecordId of the correction, if corrected.
 */
corrected_by: string | null, 
/**
 * The key that signed it was reported stolen, as of a time before.
 */
suspected: boolean, 
/**
 * What its private fields say, as far as they are open to us: name → value (`prices`, `amount`, `note` …).
 */
private?: Record<string, unknown>, 
/**
 * Names of those that are not: they are for others, or have not come yet.
 */
private_closed?: Array<string>, 
/**
 * What each of them was committed to with: name → hash. Who accepts one repeats it.
 */
committed?: Record<string, string>, };

export type SubjectEffectKind = "began" | "changed" | "noted" | "heard" | "unread";

export type Trace = { 
/**
 * Subjects, the asked one among them.
 */
nodes: Array<TraceNode>, 
/**
 * From input to output.
 */
edges: Array<TraceEdge>, 
/**
 * Nodes were left out because there are more than 500.
 */
cut: boolean, };

export type TraceEdge = { 
/**
 * Subject.
 */
from: string, 
/**
 * Subject.
 */
to: string, 
/**
 * How much, over all records; null where the input is shared.
 */
quantity: Quantity | null, 
/**
 * The input of a processing step with several output lots.
 */
shared?: SharedInput, 
/**
 * The first record that says so.
 */
record: string, };

export type TraceNode = { 
/**
 * Its line.
 */
row: Row, 
/**
 * Steps from the asked subject: negative towards the raw material, positive towards the buyer.
 */
step: number, };

export type Unit = "KGM" | "GRM" | "TNE" | "H87" | "MTR" | "MTK" | "MTQ" | "LTR" | "PR" | "SET";

export type UnknownGoods = { 
/**
 * `lot` or `item`.
 */
type: string, 
/**
 * The lot or serial number on the label.
 */
number: string, 
/**
 * The article number of the product.
 */
product: string, };

export type Updated = { 
/**
 * The whole new profile.
 */
profile: Profile, };

export type UserError = { 
/**
 * Code for words: `logistics.not-holder`, `import.row-refused`, `disk-full`.
 */
code: string, 
/**
 * The field it is about, as a path in the form: `packages.0.mark`.
 */
field: string | null, 
/**
 * Values for the sentence: what stood there (`value`), what was expected (`expected`), and others by name.
 */
values: { [key in string]: string }, 
/**
 * Trying again may help without changing anything.
 */
retry: boolean, };

export type ValidatorChange = { 
/**
 * The vote key.
 */
key: string, 
/**
 * The party that runs it; of a key in the set the one it has there.
 */
party: string, 
/**
 * Its weight, 1–1,000,000; 0 takes it out of the set.
 */
weight: number, 
/**
 * Where it sits, of a key that comes into the set or can be reached from now on. It stands in the record only, not in the state.
 */
seat?: ValidatorEndpoint, };

export type ValidatorLine = { 
/**
 * Name of its party, or of its seat until that has registered; empty where neither is known.
 */
name: LocalText, 
/**
 * did:key of its party.
 */
party: string, 
/**
 * did:key of its vote key.
 */
key: string, 
/**
 * Its weight.
 */
weight: number, 
/**
 * It is ours.
 */
mine: boolean, 
/**
 * It signed the newest certificate.
 */
agreed: boolean, 
/**
 * It can agree on something new, as far as is known: it can be reached, or goes on signing.
 */
reached: boolean, 
/**
 * Its double votes on record.
 */
offences: Array<OffenceView>, };

export type ValidatorView = { 
/**
 * did:key of its vote key.
 */
key: string, 
/**
 * did:key of the party that runs it.
 */
party: string, 
/**
 * Weight.
 */
weight: number, };

export type ValidatorsProposed = { 
/**
 * What changes; sorted by key, no key twice, 1–8.
 */
changes: Array<ValidatorChange>, 
/**
 * Why, 1–200 code points.
 */
reason: string, };

export type ValidatorsVoted = { 
/**
 * The record that proposed.
 */
proposal: string, 
/**
 * Yes or no. The no of its proposer withdraws it.
 */
approve: boolean, };

export type Validity = "early" | "valid" | "expired" | "revoked";

export type Valuation = { 
/**
 * Which value is calculated.
 */
basis: ValuationBasis, 
/**
 * From which Incoterm.
 */
incoterm: Incoterm, 
/**
 * ISO 4217 code of all amounts.
 */
currency: string, 
/**
 * The invoice price of the goods.
 */
goods: Decimal, 
/**
 * Freight and insurance that the invoice lists beside them.
 */
invoiced_freight: Decimal, 
/**
 * Every cost that can change the value under this Incoterm.
 */
steps: Array<ValuationStep>, 
/**
 * Null while a required cost is missing, or if the deductions leave nothing.
 */
value: Decimal | null, 
/**
 * The value of each line, in proportion to its price. They add up to the value exactly.
 */
lines: Array<Decimal>, };

export type ValuationBasis = "fob" | "eu-border";

export type ValuationCost = "invoiced-freight" | "pre-carriage" | "loading" | "freight" | "insurance" | "on-carriage" | "unloading" | "duties" | "additions" | "deductions";

export type ValuationStep = { 
/**
 * Which.
 */
cost: ValuationCost, 
/**
 * It is subtracted.
 */
subtract: boolean, 
/**
 * Null if it was not entered, or is no amount of this currency.
 */
amount: Decimal | null, 
/**
 * The value cannot be calculated without it.
 */
required: boolean, };

export type ValueAdjustment = { 
/**
 * Which cost.
 */
cost: ValuationCost, 
/**
 * Negative if it is subtracted.
 */
amount: Decimal, };

export type Verdict = { 
/**
 * As `sealroad verify --json` prints it.
 */
report: VerifyReport, 
/**
 * What the file is about, when it could be read: its time line, only when accepted or consistent.
 */
about: string | null, 
/**
 * Name of what it is about.
 */
name: LocalText | null, 
/**
 * Who made it.
 */
maker: LocalText | null, 
/**
 * Of a shipment: what goes where, from whom to whom.
 */
journey: Journey | null, 
/**
 * The record that the reason of a refusal names, if the file shows it: kind and author's clock. Nothing in it is proved.
 */
named: [string, string] | null, 
/**
 * Its records, oldest first.
 */
timeline: Array<TimelineEntry>, 
/**
 * Recalls that stand on it or anything it comes from; without reason and time where the file does not show the record.
 */
recalls: Array<RecallView>, };

export type VerifyCheck = { name: string, passed: boolean, reason: string | null, };

export type VerifyReport = { verdict: "accepted" | "consistent" | "refused" | "unreadable", network: string | null, as_of: { height: number, time: string } | null, first_failed: string | null, checks: Array<VerifyCheck>, not_proved: Array<string>, };

export type View = { "type": "product" } & ProductView | { "type": "lot" } & LotView | { "type": "item" } & SerialView | { "type": "event" } & EventView | { "type": "shipment" } & ShipmentView | { "type": "party" } & PartyView | { "type": "partner" } & PartyView | { "type": "listing" } & ListingView | { "type": "certificate" } & CertificateView | { "type": "review" } & ReviewView | { "type": "order" } & OrderView | { "type": "invoice" } & InvoiceView | { "type": "contract" } & ContractView | { "type": "filing" } & FilingView | { "type": "credit" } & CreditFileView | { "type": "inquiry" } & InquiryView | { "type": "guarantee" } & GuaranteeView | { "type": "finance" } & FinanceView;

export type PendingRecordLine = { 
/**
 * RecordId.
 */
id: string, 
/**
 * What it says.
 */
payload: Payload, 
/**
 * did:key of who says it.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * We ourselves say it.
 */
mine: boolean, 
/**
 * The author's clock.
 */
claimed: string, 
/**
 * How far it has come.
 */
progress: ExchangeStatus, 
/**
 * Who else has it.
 */
held_by: Array<LocalText>, 
/**
 * It is an offer to us, or was entered on our behalf, and waits for our answer.
 */
to_answer: boolean, 
/**
 * What we say to confirm it, where it was entered on our behalf; null otherwise.
 */
to_confirm: Payload | null, 
/**
 * What the first subject it writes is called here.
 */
subject: Row, 
/**
 * Why the desktop of another firm does not take it.
 */
not_kept: UserError | null, 
/**
 * The documents that it names, as far as they were opened to us.
 */
documents: Array<DocumentLine>, 
/**
 * What its private fields say, as far as they are open to us.
 */
private?: Record<string, unknown>, };

export type EventTime = { 
/**
 * UTC.
 */
time: string, 
/**
 * Offset from UTC, `±hh:mm` between −12:00 and +14:00 (EPCIS 2.0 `eventTimeZoneOffset`).
 */
zone: string, };

export type PartyRef = { "party": string } | { "partner": string };

export type Worksheet = { 
/**
 * Its name.
 */
name: string, 
/**
 * It is hidden, and read only when chosen.
 */
hidden: boolean, };
