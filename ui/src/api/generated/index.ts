// Written by `cargo xtask test app bindings` from the Rust types; do not edit.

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

export type AccountBalanceRow = { 
/**
 * Its party or partner.
 */
subject: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * The earliest due date of its open invoices.
 */
next_due: string | null, 
/**
 * Without what is not invoiced.
 */
balance: CustomerBalance, };

export type AccountBalances = { 
/**
 * A page of the accounts that are not settled, the earliest due first.
 */
rows: Array<AccountBalanceRow>, 
/**
 * The sums of all rows, by currency.
 */
totals: Array<CustomerBalance>, 
/**
 * What is left to invoice of all agreed sales, by currency; empty for suppliers.
 */
uninvoiced: Array<Money>, 
/**
 * The number of all rows.
 */
row_count: number, 
/**
 * Whether this device lacks an amount.
 */
is_incomplete: boolean, };

export type AccountSide = "customer" | "supplier";

export type AccountStated = { 
/**
 * The record of an account that must no longer be paid into.
 */
withdraws?: string, };

export type Action = { 
/**
 * Kind without form: `logistics.departed`.
 */
kind: string, 
/**
 * Why not, a rule code; null when allowed.
 */
refused: string | null, };

export type AddressReach = "nobody" | "this-computer" | "local-network" | "internet";

export type AdjustmentReason = "count" | "scrap";

export type AdverseEntry = { 
/**
 * The order.
 */
about: string, 
/**
 * Its other side.
 */
against: string, 
/**
 * What the entry says.
 */
fault: CreditFault, 
/**
 * Its witnessed time.
 */
time: string, 
/**
 * The records behind it, as a contest names them.
 */
records: Array<string>, 
/**
 * Its contest, if any.
 */
dispute: string | null, 
/**
 * The stage of that contest.
 */
stage: ContestStage | null, };

export type AfterDeparture = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The mode of its main carriage, whose first departure counts.
 */
mode: Mode, 
/**
 * The length of the period.
 */
days: number, };

export type Allocation = { 
/**
 * It, without this receipt.
 */
item: PayableItem, 
/**
 * What was entered or proposed for it.
 */
input: AllocationInput, 
/**
 * What it gets.
 */
amount: number, 
/**
 * RecordId of the buyer's report that this confirms.
 */
confirms: string | null, };

export type AllocationInput = { 
/**
 * The invoice or order; of a supplier's invoice, its id.
 */
subject: string, 
/**
 * In its currency, bank charges included; none for as much as fits.
 */
amount?: number, 
/**
 * Waives the rest of the invoice; towards a supplier, deducts it as a cash discount.
 */
write_off?: boolean, 
/**
 * RecordId of the buyer's report that this confirms; empty for none. By default the one that fits best.
 */
confirms?: string, };

export type Amendment<T> = { 
/**
 * 1 for the first amendment, then one more each time.
 */
revision: number, 
/**
 * The complete new details; `number` identifies the subject.
 */
details: T, 
/**
 * Whether it is in use.
 */
lifecycle: Lifecycle, 
/**
 * Public codes of the previous version, sorted. Claims on those missing from `details` are released.
 */
former_codes: Array<string>, 
/**
 * Why, 1–500 code points.
 */
reason?: string, 
/**
 * The planner of a shipment, by which its forwarder names it; from rule set 6 on.
 */
owner?: string, };

export type AmendmentAnswered = { 
/**
 * The contract.
 */
contract: string, 
/**
 * The record that offered it.
 */
offer: string, 
/**
 * The body of that record, if it is accepted.
 */
agreed?: AmendmentOffered, };

export type AmendmentOffered = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Indices of the clauses that end; sorted. What has accrued under them stays.
 */
ended?: Array<number>, 
/**
 * Clauses that are added. They count what happens from the amendment on.
 */
clauses?: Array<Clause>, 
/**
 * Days in which a claim can be disputed, 1–60.
 */
dispute_days: number, 
/**
 * Law that applies, ISO 3166-1 alpha-2.
 */
law: string, 
/**
 * The court or arbitration body for disputes, 1–200 code points.
 */
forum: string, 
/**
 * The mediator or arbitrator from now on, if any.
 */
third_party?: ThirdParty, };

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
 * The number of output lots that share this quantity; the record does not state the split.
 */
shared_by?: number, 
/**
 * The record of the transfer.
 */
record: string, };

export type Annotation = { 
/**
 * The subject that it is about.
 */
about: string, 
/**
 * The other firms that read it: sorted, 0–15. Absent if it is internal; empty if it is meant for partners without
 * a key.
 */
shared_with?: Array<string>, };

export type AnsweredMessage = "order" | "payment" | "waybill" | "declaration" | "withdrawal" | "other";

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
 * The appealed decision, repeated so that subscribers can identify it.
 */
decision: string, 
/**
 * Whether the appeal succeeds: the decision ends and counts against no party.
 */
upheld: boolean, 
/**
 * Why, each 1–1,000 code points.
 */
reason: LocalText, };

export type ApplicationStage = "sending" | "unsupported" | "received" | "declined";

export type ApplicationsPage = { 
/**
 * Our application; null if there is none, or it was granted.
 */
own: OwnApplication | null, 
/**
 * Applicants first, oldest first; then pending votes. Empty while the keystore is locked.
 */
pending: Array<PendingDecision>, };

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
 * Mode of transport.
 */
mode: Mode, 
/**
 * `true` if the author passes on a carrier's report, which may skip events or come late; from rule set 2 on.
 */
reported?: boolean, };

export type AskedVoid = { 
/**
 * The record to take back.
 */
record: string, };

export type AssessedFirm = { 
/**
 * The firm.
 */
firm: LendingFirm, 
/**
 * Whether it is the buyer of the invoice rather than the borrower.
 */
is_debtor: boolean, 
/**
 * The numbers of its positions with a correction that is asked for and not made yet, if any.
 */
under_correction?: Array<string>, 
/**
 * Set if its exposures leave out a position whose amount is not known here.
 */
lacks_amounts?: boolean, 
/**
 * Its payments to us.
 */
payments: PaymentRecord, 
/**
 * Our exposure to it, also in the request's currency if we have none in that.
 */
exposures: Array<LendingExposure>, 
/**
 * Our newest inquiry that it answered with its report or with a proof of a minimum score.
 */
inquiry: string | null, };

export type AssumedGoods = { 
/**
 * As the order names it.
 */
product: string, 
/**
 * Unless stated, what the order's other shipments leave.
 */
quantity: Quantity, };

export type AttachedFile = { 
/**
 * The id to pass to `review`.
 */
id: string, 
/**
 * Its sanitised file name.
 */
name: string, 
/**
 * Its media type, such as `application/pdf`.
 */
media_type: string, 
/**
 * Bytes of its content.
 */
size: number, };

export type AttestedCertificate = { 
/**
 * The issuer has revoked it.
 */
revoked: boolean, 
/**
 * Standard or scheme.
 */
standard: string, 
/**
 * Its subject, whose owner is the issuer.
 */
subject: string, 
/**
 * First moment of validity.
 */
valid_from: string, 
/**
 * Last moment of validity.
 */
valid_until: string, };

export type AttestedGoods = { 
/**
 * When a lot or item was made, after corrections, if anybody has said.
 */
at?: EventTime, 
/**
 * Third parties' certificates that name it, oldest first. Those of a product cover its lots.
 */
certificates: Array<AttestedCertificate>, 
/**
 * The `gs1:` code of a product or item.
 */
code?: string, 
/**
 * In place of `at`: when a lot was counted or received.
 */
counted?: EventTime, 
/**
 * A product's description.
 */
description?: LocalText, 
/**
 * HS code of its product.
 */
hs?: string, 
/**
 * The newest inspection of each named author, outcome and standard, newest first. Unnamed authors count as one.
 */
inspections: Array<AttestedInspection>, 
/**
 * UN/LOCODE of the place where it was made, unless another firm made it.
 */
locode?: string, 
/**
 * An item's lot.
 */
lot?: string, 
/**
 * The distinct kinds of input of a lot, at any depth.
 */
materials: Array<AttestedMaterial>, 
/**
 * Name of its product.
 */
name: LocalText, 
/**
 * A lot's country of origin.
 */
origin?: string, 
/**
 * The product of a lot or item, unless it is another firm's.
 */
product?: string, 
/**
 * What its owner has published, then what has travelled to a lot from its inputs.
 */
publications?: Array<AttestedPublication>, 
/**
 * A lot's series that are not withdrawn, oldest first.
 */
series?: Array<AttestedSeries>, 
/**
 * The subject.
 */
subject: string, 
/**
 * The unit of its product.
 */
unit: Unit, 
/**
 * A correction voided it: it was never made.
 */
void: boolean, };

export type AttestedInspection = { 
/**
 * When, after corrections.
 */
at: EventTime, 
/**
 * The author, if it is the owner, an inspector or an authority. Any other could be a customer.
 */
author?: string, 
/**
 * The certificate, if the author is named and the inspector is not the supplier of the goods.
 */
certificate?: CertificateReference, 
/**
 * Outcome.
 */
outcome: Outcome, };

export type AttestedMaterial = { 
/**
 * HS code of its product.
 */
hs?: string, 
/**
 * Name of its product, if the owner of the shown goods chose it. A supplier's name for it could be searched for.
 */
name?: LocalText, 
/**
 * Country of origin.
 */
origin?: string, 
/**
 * Processing steps between it and the shown goods; 0 for their own product.
 */
tier: number, };

export type AttestedNotice = { 
/**
 * The shown subjects that it concerns, directly or through what is behind them; sorted.
 */
affects: Array<string>, 
/**
 * Where consumers can ask about a recall, unless hidden.
 */
contact?: string, 
/**
 * What a correction changed: `production`, `origin`, `inspection`, `movement`, or another `record` of a deal.
 */
corrects?: string, 
/**
 * Severity of a recall.
 */
hazard?: Hazard, 
/**
 * It is about something withheld, such as an input.
 */
hidden: boolean, 
/**
 * A recall's instructions, unless hidden.
 */
instruction?: LocalText, 
/**
 * What it reports.
 */
kind: NoticeKind, 
/**
 * The input that a hidden notice is about.
 */
material?: AttestedMaterial, 
/**
 * The shown subjects that its record itself names; sorted, and empty if hidden.
 */
names: Array<string>, 
/**
 * The reason for a recall or revocation, unless hidden.
 */
reason?: LocalText, 
/**
 * RecordId, unless hidden: recalls are published, so it would lead to the supplier.
 */
record?: string, 
/**
 * What a recall offers consumers, unless hidden.
 */
remedies?: Array<RecallRemedy>, 
/**
 * Witnessed time; if hidden, the beginning of that day in UTC.
 */
since: string, 
/**
 * The standard of a revoked certificate.
 */
standard?: string, };

export type AttestedPublication = { 
/**
 * The kind of input that it has travelled from; none if it is about the shown goods.
 */
material?: AttestedMaterial, 
/**
 * Witnessed time of its block, unless it has travelled.
 */
since?: string, 
/**
 * What it is.
 */
topic: string, 
/**
 * The content, as its author wrote it. No rule has checked it.
 */
value: unknown, };

export type AttestedSeries = { 
/**
 * The record that made it.
 */
record: string, 
/**
 * Its range, or the root of its list.
 */
series: SerialSeries, };

export type AttestedSummary = { 
/**
 * False if the facts are of a newer form. Nothing is then known, not even that there is no recall.
 */
readable: boolean, 
/**
 * The name of the firm for which it was made; null if for the public.
 */
audience: LocalText | null, 
/**
 * The goods that it is about, or the first 20 of the lots or products that it covers.
 */
goods: Array<DisclosedGoods>, 
/**
 * How many there are.
 */
goods_count: number, 
/**
 * The names of the parties that signed their certificates and inspections, by did:key.
 */
signers?: { [key in string]: LocalText }, 
/**
 * Revocations, voidings and corrections.
 */
notices: Array<AttestedNotice>, 
/**
 * Of a public code: how many parties claim it.
 */
claimants: number | null, 
/**
 * Of a shipment: its stage.
 */
stage: Stage | null, };

export type Attribute = { 
/**
 * It never changes. Empty for a new row of the firm's own.
 */
key: string, 
/**
 * Its name.
 */
label: LocalText, 
/**
 * A firm's own rows hold a number, text, day or web address.
 */
type: AttributeType, 
/**
 * The unit of a number.
 */
unit?: string, 
/**
 * Whether passports show it. Otherwise only the partners that are given restricted values get it.
 */
is_public?: boolean, 
/**
 * Whether a number may be negative.
 */
is_signed?: boolean, 
/**
 * The greatest number.
 */
max?: number, 
/**
 * The least number, for one that has a greatest.
 */
min?: number, 
/**
 * The key of a number that this one cannot exceed.
 */
not_above?: string, 
/**
 * The values of the row `category` for which it is required.
 */
required_for?: Array<string>, 
/**
 * Those of a choice.
 */
choices?: Array<AttributeChoice>, 
/**
 * Those of a list.
 */
columns?: Array<Attribute>, };

export type AttributeChoice = { 
/**
 * What is stored and exported.
 */
value: string, 
/**
 * What people read.
 */
label: LocalText, };

export type AttributeType = "number" | "text" | "day" | "url" | "mail" | "cas" | "choice" | "list";

export type AudienceChoices = { 
/**
 * The likely one: `public`, `full` or the `id` of one of `parties`.
 */
suggested: string, 
/**
 * The subject has a public disclosure.
 */
public: boolean, 
/**
 * The parties and partners that have to do with the subject, likeliest first.
 */
parties: Array<AudienceParty>, };

export type AudienceParty = { 
/**
 * A did:key, the subject of a partner, `public` or `full`.
 */
id: string, 
/**
 * The name of a party or partner; otherwise empty.
 */
name: LocalText, };

export type AwaitedAnswer = { 
/**
 * The record kind of the answer, without form: `marketplace.accepted`.
 */
kind: string, 
/**
 * The party that must answer.
 */
by: PartyRef, 
/**
 * The waiting party.
 */
to: PartyRef, 
/**
 * The deadline.
 */
until: string | null, };

export type BackupHoldings = { 
/**
 * The time of its newest entry.
 */
last_entry: string | null, 
/**
 * How many products.
 */
products: number, 
/**
 * How many lots.
 */
lots: number, 
/**
 * How many orders and quotations.
 */
orders: number, 
/**
 * How many shipments.
 */
shipments: number, 
/**
 * How many invoices.
 */
invoices: number, };

export type Badge = { 
/**
 * What it rests on.
 */
kind: BadgeKind, 
/**
 * The subject of a signed certificate.
 */
certificate: string | null, 
/**
 * The record of an inspection, unless it is withheld.
 */
record: string | null, 
/**
 * The key of a copy's publication.
 */
key: string | null, 
/**
 * The standard; null for an inspection that names none.
 */
standard: string | null, 
/**
 * The certificate's number.
 */
number: string | null, 
/**
 * The goods. A reply about certain goods leaves out the others.
 */
goods: Array<BadgeGoods>, 
/**
 * Who signed it.
 */
issuer: Issuer, 
/**
 * The certifier or inspector that the signer names, which has signed nothing here.
 */
attributed_to: string | null, 
/**
 * First day of validity.
 */
valid_from: Day | null, 
/**
 * Last day of validity.
 */
valid_until: Day | null, 
/**
 * The day of an inspection.
 */
inspected: Day | null, 
/**
 * Its outcome.
 */
outcome: Outcome | null, 
/**
 * Its note.
 */
note: string | null, 
/**
 * How it stands.
 */
status: BadgeStatus, 
/**
 * It is valid or passed, and its issuer is vouched for. Nothing else may be shown in green.
 */
trusted: boolean, };

export type BadgeGoods = { 
/**
 * The product, lot or item.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Its product's name; empty if it is not known.
 */
name: LocalText, };

export type BadgeKind = "certificate" | "inspection" | "copy";

export type BadgeReport = { 
/**
 * Those of goods or of a certificate; of a listing, the trusted ones that its claims cite.
 */
badges: Array<Badge>, 
/**
 * What each claim of a listing cites, in page order.
 */
claims: Array<Array<Badge>>, };

export type BadgeStatus = "valid" | "passed" | "conditional" | "failed" | "superseded" | "early" | "expired" | "revoked" | "unknown";

export type BankAccount = { 
/**
 * The beneficiary's name.
 */
holder: string, 
/**
 * The bank's name.
 */
bank: string, 
/**
 * The bank's address; may be empty.
 */
address: string, 
/**
 * The IBAN or the account number, without spaces.
 */
number: string, 
/**
 * The BIC; may be empty.
 */
bic: string, 
/**
 * ISO 4217 code; none if it takes any currency.
 */
currency: string | null, };

export type BankNotice = { 
/**
 * The account.
 */
account: BankAccount, 
/**
 * Whether the seller's root key signed it.
 */
standing: BankStanding, 
/**
 * The number of the account that the seller gave this buyer before, if this is a new one. Documents say so.
 */
changed_from: string | null, };

export type BankStanding = "signed" | "withdrawn" | "unsigned";

export type BankTransfer = { 
/**
 * The day on which the money was sent or received.
 */
day: string, 
/**
 * What banks kept of it. It counts as paid.
 */
charges: number, 
/**
 * The bank's or payer's reference; may be empty.
 */
reference: string, 
/**
 * An id that all parts of one receipt share.
 */
receipt?: string, 
/**
 * Set if money that had come earlier was moved here or, with a negative amount, away from here.
 */
moved?: boolean, 
/**
 * Of moved money: the day on which it had passed the bank, if that is earlier. A delay ends then.
 */
received?: string, 
/**
 * Of a payment that the bank took back, and of its reversal: the day of that.
 */
returned?: string, 
/**
 * Of a payment to a supplier: the cash discount or other rest that we deduct beside it.
 */
discount?: number, 
/**
 * Of a payment to a supplier: what our bank took on top, in the currency that was sent. It pays nothing.
 */
fee?: number, 
/**
 * What has arrived, if that was in another currency.
 */
foreign?: ForeignAmount, 
/**
 * The part of the amount that is an exchange difference and no money; positive for a loss.
 */
difference?: number, 
/**
 * Set if it is no money, but a penalty or award that is set off.
 */
set_off?: SetOffClause, };

export type BatteryPassExport = { 
/**
 * A ZIP archive with a JSON file for each complete aspect, restricted values included; null if none is complete.
 */
file: GeneratedFile | null, 
/**
 * The other aspects.
 */
incomplete: Array<IncompleteAspect>, };

export type BillableLine = { 
/**
 * The product.
 */
product: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * The unit price.
 */
price: UnitPrice, 
/**
 * The unit price after earlier credit notes, if they have lowered it.
 */
reduced_price?: UnitPrice, 
/**
 * The same for the line's selling unit, if it has one.
 */
reduced_selling_price?: UnitPrice, 
/**
 * The quantity ordered; for a credit note, invoiced.
 */
whole: Quantity, 
/**
 * The quantity invoiced before; for a credit note, credited before.
 */
before: Quantity, 
/**
 * What names it in an input.
 */
key: string, 
/**
 * The number of its order; empty if it has none.
 */
order: string, 
/**
 * The line as this document bills it; without quantity and amount if it does not.
 */
billed: PricedLine, };

export type Billed = { 
/**
 * The document's date.
 */
day: string, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The first shipment that carries the goods.
 */
shipment: string | null, 
/**
 * The goods, in the order of the order's lines.
 */
lines: Array<BilledLine>, 
/**
 * Freight and insurance.
 */
freight: number, 
/**
 * An amount beside goods and freight: negative on an invoice (a discount or penalty), positive on a credit note.
 */
adjustment: number, 
/**
 * The deposit that an invoice sets off, or that a credit note frees for another invoice.
 */
deposit: number, 
/**
 * The reason for the adjustment or the credit note; may be empty.
 */
reason: string, 
/**
 * One for each order, of which the members above are the sums; none if those say it all.
 */
parts?: Array<BilledPart>, 
/**
 * The VAT that it states, if rounding has given its parts another sum. Its total stays that of the parts.
 */
stated_taxes?: Array<TaxGroup>, 
/**
 * Of an EU seller's invoice: its VAT treatment and date of supply.
 */
supply?: Supply, 
/**
 * The number of the letter of credit.
 */
letter_of_credit?: string, 
/**
 * What documents print as the consignee, such as `TO ORDER`.
 */
consignee?: string, 
/**
 * The notify party.
 */
notify?: NamedAddress, 
/**
 * Of a credit note: its goods and fees are not to be invoiced again.
 */
is_final?: boolean, 
/**
 * Of a credit note: what was waived is a cash discount, of which it takes back only its own share.
 */
keeps_discount?: boolean, 
/**
 * The number of the void document that it replaces.
 */
replaces?: string, 
/**
 * It was issued before the firm used Sealroad, and its amount is `adjustment`.
 */
opening?: boolean, };

export type BilledLine = { 
/**
 * The product.
 */
product: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * The price of a unit.
 */
price: UnitPrice, 
/**
 * The line's amount.
 */
amount: number, };

export type BilledPart = { 
/**
 * The order, if the invoice has several.
 */
order: string | null, 
/**
 * The shipments that carry the goods.
 */
shipments: Array<BilledShipment>, 
/**
 * Its commercial lines, discount, fees and VAT.
 */
calculation: PriceCalculation, 
/**
 * These differ from the order's.
 */
repriced: boolean, 
/**
 * Its share of the document's adjustment.
 */
adjustment: number, 
/**
 * The VAT contained in that share, on a credit note.
 */
adjustment_taxes: Array<TaxGroup>, 
/**
 * The order's deposit that is set off or freed.
 */
deposit: number, 
/**
 * Of a credit note: the unit prices that it lowers, for all that stays billed of their lines.
 */
new_prices?: Array<ReducedPrice>, 
/**
 * What a credit note states in place of `calculation`: its goods at their reduced prices, and then a line for each of
 * `new_prices` at the difference in price. The difference between the two totals is part of `adjustment`.
 */
stated?: PriceCalculation, 
/**
 * Of a credit note: its goods' share of earlier reductions, by which `adjustment` is lower.
 */
deducted?: number, };

export type BilledShipment = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Its products with their quantities in millionths, since a private field nests no deeper. The last shipment of a
 * part lists none, and has the rest.
 */
goods: Array<[string, number]>, };

export type BillingChoice = { 
/**
 * Its row.
 */
row: Row, 
/**
 * Whether it does.
 */
chosen: boolean, };

export type BillingDraft = { 
/**
 * The first order or the customer to invoice, or the invoice to credit.
 */
target: Row, 
/**
 * The customer's name.
 */
customer: LocalText, 
/**
 * The choices for `source`.
 */
sources: Array<Row>, 
/**
 * The chosen one.
 */
source: string | null, 
/**
 * Our own number.
 */
number: string, 
/**
 * Of an invoice: the last day for payment.
 */
due: string | null, 
/**
 * Of an invoice: the id of our bank account.
 */
bank: string | null, 
/**
 * Of an invoice against a B/L copy or a letter of credit: what the proposed due date counts from.
 */
departure: DueDeparture | null, 
/**
 * Of an invoice: what is not recorded of the order's agreed deposit.
 */
deposit_open: number, 
/**
 * Of an EU seller's invoice: what its VAT treatment rests on, and what it lacks.
 */
vat?: VatDraft, 
/**
 * The lines to choose from.
 */
lines: Array<BillableLine>, 
/**
 * The fees to choose from, with what it bills of each.
 */
fees: Array<BillingFee>, 
/**
 * Of an invoice: its orders, and the customer's others in their shipments.
 */
orders: Array<BillingChoice>, 
/**
 * Of an invoice: the shipments of its orders.
 */
shipments: Array<BillingChoice>, 
/**
 * Of an invoice: the note to print on it.
 */
note: string | null, 
/**
 * What it bills.
 */
billed: Billed, 
/**
 * Its total, before the deposit.
 */
total: number, 
/**
 * Of an invoice: the deposit that is not set off yet. Of a credit note: the most that can be credited.
 */
available: number, 
/**
 * Of a credit note: its goods' share of earlier reductions, if any.
 */
deductible?: number, 
/**
 * Of a credit note for a part: what is waived of the invoice, if anything.
 */
waived?: number, 
/**
 * The numbers of the order's earlier invoices, or of the invoice's earlier credit notes.
 */
earlier: Array<string>, 
/**
 * Why it cannot be signed.
 */
problems: Array<UserError>, };

export type BillingFee = { 
/**
 * The fee of the draft; none for one that an invoice adds.
 */
key?: string, 
/**
 * What it is for.
 */
kind: FeeKind, 
/**
 * Its wording, 1–200 characters.
 */
text?: string, 
/**
 * Its amount.
 */
amount: number, };

export type BillingInput = { 
/**
 * The order, shipment or customer to invoice, or the invoice to credit or replace.
 */
about: string, 
/**
 * Of a shipment's orders, the one to invoice. Of an order's shipments, the one to invoice; empty for none.
 */
source?: string, 
/**
 * Our own number.
 */
number?: string, 
/**
 * The document's date.
 */
day?: string, 
/**
 * Of an invoice: the last day for payment; required if the payment terms give none.
 */
due?: string, 
/**
 * The goods; lines that are not listed are not billed.
 */
lines?: Array<BillingQuantity>, 
/**
 * Freight and insurance.
 */
freight?: number, 
/**
 * An amount to take off beside goods and freight, not negative.
 */
reduction?: number, 
/**
 * Of an invoice: the deposit to set off.
 */
deposit?: number, 
/**
 * Of a new invoice: set off the penalties and awards that are due under its orders.
 */
set_off?: boolean, 
/**
 * The reason for the reduction or the credit note.
 */
reason?: string, 
/**
 * Of an invoice: the id of our bank account.
 */
bank?: string, 
/**
 * Of an invoice: a note to print on it.
 */
note?: string, 
/**
 * Of an invoice: it is meant to bill more than was ordered or shipped.
 */
exceed?: boolean, 
/**
 * Of an invoice: all its orders, at most 20, of one customer and in one currency. Without them, the customer's
 * other uninvoiced orders in the shipment are billed too.
 */
orders?: Array<string>, 
/**
 * Of an invoice: all its shipments.
 */
shipments?: Array<string>, 
/**
 * Of a replacement: propose goods and amounts anew.
 */
afresh?: boolean, 
/**
 * Of a new credit note: in place of `lines`, credit the goods that have come back, if any.
 */
returned?: boolean, 
/**
 * Of a credit note: its goods and fees are not to be invoiced again. Required if it names some of an order's.
 */
is_final?: boolean, 
/**
 * Of a credit note: what was waived is a cash discount, and stays on the rest. Otherwise the note takes its place.
 * Required if a part of such an invoice is credited.
 */
keeps_discount?: boolean, 
/**
 * Of a credit note: lower prices, of which it credits the difference. Later notes credit goods at these prices.
 */
new_prices?: Array<BillingPrice>, 
/**
 * Of a credit note: earlier reductions stay in full. Otherwise it deducts its goods' share of them.
 */
keeps_reductions?: boolean, 
/**
 * The fees, freight included; those that are not listed are not billed.
 */
fees?: Array<BillingFee>, 
/**
 * Of an invoice: the discount on all goods.
 */
discount?: Discount, 
/**
 * Of an invoice: the VAT on all of it; the rate 0 for none.
 */
vat?: OrderVat, 
/**
 * Of an EU seller's invoice: `taxed` gives a rate to goods that have none, and any other treatment removes VAT.
 */
vat_treatment?: VatTreatment, 
/**
 * Of such an invoice: a text to print with the treatment, such as the reason for an exemption.
 */
vat_note?: string, 
/**
 * Of such an invoice: the date of supply; empty for the goods' departure, or else the invoice's date.
 */
supply_day?: string, 
/**
 * Of an invoice without an order: its ISO 4217 code; required unless the customer's terms name one.
 */
currency?: string, 
/**
 * Of the replacement of an opening invoice: its total.
 */
total?: number, 
/**
 * Of an invoice: the number of the letter of credit.
 */
letter_of_credit?: string, 
/**
 * Of an invoice: what documents print as the consignee, such as `TO ORDER`.
 */
consignee?: string, 
/**
 * Of an invoice: the notify party; none if name and address are empty.
 */
notify?: NamedAddress, };

export type BillingPage = { 
/**
 * Of an order whose prices we read: its balance.
 */
order: OrderBalance | null, 
/**
 * Of an order: how far it is paid by the seller's books, unless this device lacks an amount.
 */
settlement?: OrderSettlement, 
/**
 * Its invoices, oldest first; of an invoice, itself. Only that one has its lines.
 */
invoices: Array<InvoiceSheet>, 
/**
 * Of an invoice whose order has a deposit: its deposit and balance.
 */
split?: InvoiceSplit, 
/**
 * Of an invoice: an open request for its financing in which we have a part.
 */
financing_request?: string, 
/**
 * Of a void invoice: the one that replaces it.
 */
replaced_by?: string, 
/**
 * Of an order or invoice: the account to pay into.
 */
bank: BankNotice | null, 
/**
 * How many of its invoices, credit notes and payments are rejected and so in no balance, if any.
 */
rejected?: number, 
/**
 * Of our sale to a customer without a key: what has come back, if anything.
 */
returns?: OrderReturns, };

export type BillingPrice = { 
/**
 * The product.
 */
product: string, 
/**
 * The line of the draft; without it, all charged lines of the product.
 */
key?: string, 
/**
 * The new price.
 */
price: UnitPrice, 
/**
 * The price is that of the line's selling unit, such as a carton, if it has one.
 */
per_selling_unit?: boolean, };

export type BillingQuantity = { 
/**
 * The product of an order line.
 */
product: string, 
/**
 * How much, in the line's unit.
 */
quantity: Quantity, 
/**
 * The line of the draft. Without it the product's lines are filled in turn, charged ones first.
 */
key?: string, 
/**
 * Only the lines of this order are filled.
 */
order?: string, 
/**
 * Of an invoice: the unit price, if not the order's.
 */
price?: UnitPrice, 
/**
 * The price is that of the line's selling unit, such as a carton, if it has one.
 */
per_selling_unit?: boolean, 
/**
 * Of an invoice: the line's discount, if not the order's.
 */
discount?: Discount, };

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
 * The number of signers, and of validators.
 */
signers: [number, number], };

export type BlockedLoanStep = { 
/**
 * The step.
 */
step: LoanStep, 
/**
 * The rule's code.
 */
refused: string, };

export type Blocks = { 
/**
 * Newest first.
 */
blocks: Array<BlockRow>, 
/**
 * Height of the newest.
 */
height: number, };

export type BookingColumn = { header: string, field: BookingField | null, 
/**
 * Which of the parcel's items it is about, from 1. Without it, all that the row holds.
 */
item: number | null, 
/**
 * A weight is in grams instead of kilograms.
 */
in_grams: boolean, 
/**
 * Written if there is no field, or the field is empty.
 */
text: string, };

export type BookingField = "reference" | "shop-number" | "tracking" | "name" | "first-name" | "last-name" | "company" | "street" | "house-number" | "street-extra" | "postcode" | "town" | "region" | "country" | "country-alpha3" | "country-name" | "phone" | "email" | "weight" | "currency" | "freight" | "ioss" | "method" | "service" | "note" | "value" | "description" | "description-zh" | "sku" | "quantity" | "unit-value" | "item-value" | "unit-weight" | "net-weight" | "hs-code" | "origin";

export type BookingService = { method: string, code: string, };

export type BookingTemplate = { name: string, format: TemplateFormat, 
/**
 * The rows above the first parcel.
 */
head: Array<Array<string>>, columns: Array<BookingColumn>, 
/**
 * A parcel has a row for each of its items.
 */
has_item_rows: boolean, 
/**
 * The longest text that fits counts.
 */
services: Array<BookingService>, };

export type BoughtInLot = { 
/**
 * Our lot.
 */
lot: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Our article number.
 */
article: string, 
/**
 * The quantity with which it is entered.
 */
advised: Quantity, 
/**
 * What our books have left of it.
 */
left: Quantity, 
/**
 * The serial numbers and ranges that the supplier has stated.
 */
serials?: Array<string>, 
/**
 * How many serial numbers did not fit into the file.
 */
omitted_serials?: number, };

export type BoxNeed = "required" | "messages" | "useful" | "rare";

export type Bps = number;

export type BulkAction = { "depart": BulkMovement } | { "arrive": BulkMovement } | { "deliver": { 
/**
 * When.
 */
at: EventTime, } } | { "edit": BulkEdit } | { "delay": BulkDelay } | { "end-delay": { 
/**
 * How.
 */
note: string, } } | { "reroute": { 
/**
 * The changes, applied in order; at most 12.
 */
stops: Array<StopChange>, } } | { "undo": { 
/**
 * Why.
 */
note: string, } } | { "cancel": { 
/**
 * Why.
 */
reason?: string, } } | { "restore": Record<symbol, never> };

export type BulkChange = { 
/**
 * Which: `departed`, `arrived`, `delivered`, `at`, `packages`, `seals`, `route`, `stage`, `delay`, or a member of
 * [`BulkEdit`].
 */
field: string, 
/**
 * The old value.
 */
before: BulkValue | null, 
/**
 * The new value; none if it is removed.
 */
after: BulkValue | null, };

export type BulkDelay = { 
/**
 * When it became known.
 */
at: EventTime, 
/**
 * Where; none: each shipment's last known place.
 */
place?: Place, 
/**
 * Why. Every consignee with a key reads it.
 */
note: string, 
/**
 * Days by which each shipment's own ETA moves, at most 365.
 */
days?: number, 
/**
 * The delayed vessel. Where some containers were rolled onto it, only their ETAs move.
 */
rolled_onto?: string, };

export type BulkDraft = { 
/**
 * The shipments.
 */
shipments: Array<string>, 
/**
 * Where most of those that can depart are.
 */
departs_from: Place | null, 
/**
 * The destination of most.
 */
destination: Place | null, 
/**
 * Their train or vessel, if all have the same.
 */
conveyance: string | null, 
/**
 * The vessels onto which single containers of theirs were rolled.
 */
rolled_onto?: Array<string>, 
/**
 * The stops before the destination that some have yet to reach, at most 11.
 */
stops: Array<Place>, };

export type BulkEdit = { 
/**
 * Train, or vessel and voyage.
 */
conveyance?: string, 
/**
 * The carrier.
 */
carrier?: string, 
/**
 * Planned departure of the next leg, unless the shipment is under way.
 */
departs?: string, 
/**
 * Estimated arrival, unless the shipment has reached its destination.
 */
eta?: string, 
/**
 * Agreed delivery date.
 */
due?: string, 
/**
 * Number of the bill of lading or waybill.
 */
bill_of_lading?: string, 
/**
 * The customer's reference.
 */
reference?: string, 
/**
 * The vessel that `eta` is for. Where some containers were rolled onto it, only these get the ETA.
 */
rolled_onto?: string, 
/**
 * Sealed numbers and terms.
 */
freight?: FreightEdit, };

export type BulkInput = { 
/**
 * The shipments, 1–2,000.
 */
shipments: Array<string>, 
/**
 * What happens to each.
 */
action: BulkAction, };

export type BulkLine = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Its first container.
 */
container: string | null, 
/**
 * Its consignee.
 */
consignee: LocalText, 
/**
 * What changes; nothing if it is passed over.
 */
changes: Array<BulkChange>, 
/**
 * The contracts whose deadline its new ETA misses.
 */
contracts_at_risk: Array<ContractAtRisk>, 
/**
 * Why it is passed over.
 */
passed_over: UserError | null, };

export type BulkMovement = { 
/**
 * When.
 */
at: EventTime, 
/**
 * Where. Without it, each shipment departs from where it is; an arrival needs it, or `at_next_stop`.
 */
place?: Place, 
/**
 * True if each shipment has arrived at the next stop of its own route.
 */
at_next_stop?: boolean, 
/**
 * None: as each shipment's route says.
 */
mode?: Mode, 
/**
 * For a departure: the train, vessel or vehicle; none: each shipment's own. A departure or arrival that names the
 * vessel onto which some of a shipment's containers were rolled moves only these.
 */
conveyance?: string, 
/**
 * True if the carrier reported it, so that movements in between may be missing.
 */
reported?: boolean, };

export type BulkPreview = { 
/**
 * A line for each shipment, in the order of the input.
 */
lines: Array<BulkLine>, 
/**
 * Identifies these changes to these versions of the shipments.
 */
fingerprint: string, 
/**
 * What stands against the goods, as a review warns of it.
 */
concerns?: Array<SigningEffect>, 
/**
 * Likewise the firms that resemble an entry of a sanctions list.
 */
sanctions?: Array<SigningEffect>, };

export type BulkResult = { 
/**
 * How many shipments changed.
 */
changed: number, 
/**
 * RecordIds with their status (`signed` or `confirmed`).
 */
records: Array<[string, string]>, 
/**
 * The other shipments.
 */
passed_over: Array<BulkLine>, };

export type BulkValue = { "text": string } | { "time": { 
/**
 * The time.
 */
time: string, 
/**
 * The place.
 */
place: Place, } } | { "places": Array<Place> } | { "stage": Stage };

export type BuyerRatings = { 
/**
 * Operators, and buyers that an operator other than the seller vouches for as traders.
 */
vouched: StarAverage, 
/**
 * All other buyers.
 */
others: StarAverage, 
/**
 * This computer has yet to learn who vouches for some of `others`.
 */
is_provisional: boolean, };

export type BuyerVoice = { 
/**
 * The buyer.
 */
party: string, 
/**
 * Its public name.
 */
name: LocalText, 
/**
 * Its reason.
 */
text: LocalText | null, 
/**
 * Witnessed time.
 */
time: string, 
/**
 * Whether it counts.
 */
status: VoiceStatus, };

export type Call =
| { "call": "edit-conflicts", 
/**
 * What was edited.
 */
subject: string, }
| { "call": "edit-conflict-take", 
/**
 * The `id` of its entry.
 */
id: string, }
| { "call": "edit-conflict-seen", 
/**
 * The `id` of its entry.
 */
id: string, }
| { "call": "firm-data-replaced-seen", 
/**
 * The `id` of its entry.
 */
id: string, }
| { "call": "correction", 
/**
 * RecordId.
 */
record: string, }
| { "call": "open", 
/**
 * The subject.
 */
subject: string, }
| { "call": "export", 
/**
 * The subject to export.
 */
subject: string | null, 
/**
 * Or one record.
 */
record: string | null, 
/**
 * `evidence`, `epcis`, `credential`, `anchor`, `verifier`; for a record also `first-evidence` (if it was
 * migrated) and `vc` (the record itself).
 */
as: string, 
/**
 * The audience of evidence, of EPCIS events or of a subject's credential: `public`, `full`, or a party or
 * partner by id or name; none: the one that `audiences` suggests.
 */
for?: string, }
| { "call": "partner-file", 
/**
 * An order, an invoice, a shipment, or the id or number of a recall.
 */
about: string, 
/**
 * The partner's subject.
 */
partner: string, 
/**
 * Only the evidence, without the document around it.
 */
bare?: boolean, }
| { "call": "audiences", 
/**
 * The subject.
 */
subject?: string, 
/**
 * Or one record.
 */
record?: string, }
| { "call": "paper", 
/**
 * The type of document.
 */
paper: PdfKind, 
/**
 * The subject it describes.
 */
subject: string, 
/**
 * Its language: `en`, `zh`, `de`; for a trade document also two of them, as in `en+zh`.
 */
language: string, 
/**
 * Embed the evidence for the document's addressee in the PDF.
 */
evidence?: boolean, 
/**
 * The file format; none: PDF.
 */
format?: PaperFormat, 
/**
 * Which credit note of an invoice (none: the newest), or which invoice of a shipment (none: the first).
 */
number?: string, 
/**
 * Of a trade document: an earlier revision such as `1`, `next` to issue one if its data has changed,
 * `draft` for the present data without storing it, or `issued` for the revision in force. None is like `issued`.
 */
revision?: string, 
/**
 * Shows the warnings and what the file discloses, and issues nothing.
 */
dry_run?: boolean, }
| { "call": "home", 
/**
 * Entries of each group, 1–500; all without it. With it, the only entry is `indexing` while a large ledger is read.
 */
limit?: number, 
/**
 * Another page of one group.
 */
expanded?: GroupPage, 
/**
 * Lists and counts each subject or recall once, by its most urgent entry, which holds the others.
 */
by_subject?: boolean, }
| { "call": "record", 
/**
 * RecordId.
 */
id: string, }
| { "call": "blocks", 
/**
 * Below this height; none: from the top.
 */
below: number | null, 
/**
 * 1–200.
 */
limit: number, }
| { "call": "records", 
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
limit: number, }
| { "call": "session", }
| { "call": "set-up", 
/**
 * The firm.
 */
profile: Profile, 
/**
 * Encrypts the keys, the data and its backups; at least 8 characters.
 */
passphrase: string | null, 
/**
 * Invitation file of the network to join, base64; the firm registers once it is admitted. None: create a solo
 * ledger.
 */
invitation?: string, 
/**
 * With an invitation: whom the operators can call about the application, at most 200 characters.
 */
contact?: string, 
/**
 * With an invitation: also offer to run a validator here, which others reach at this `host:port`.
 */
validator?: string, }
| { "call": "found-network", 
/**
 * The network's name, 1–100 characters; none: the firm's.
 */
name: string | null, 
/**
 * The firm.
 */
profile: Profile, 
/**
 * Encrypts the keystore, as in `set-up`.
 */
passphrase: string | null, 
/**
 * Where others reach this machine, `host:port`.
 */
address: string, 
/**
 * Whether anybody may register and write without admission, paying with stamps. It cannot be changed.
 */
open?: boolean, 
/**
 * Of an open network: the first difficulty of its stamps, 8–24; none: 18.
 */
difficulty?: number, }
| { "call": "join-firm", 
/**
 * The network's invitation file, base64.
 */
invitation: string, 
/**
 * did:key of the firm.
 */
party: string, 
/**
 * Encrypts the keystore, as in `set-up`.
 */
passphrase: string | null, 
/**
 * The name under which this machine asks the firm for a mandate.
 */
label?: string, }
| { "call": "restore", 
/**
 * The backup's folder, an absolute path.
 */
folder: string, 
/**
 * Refuse a backup that lacks anything.
 */
only_whole?: boolean, 
/**
 * Opens an encrypted backup, and unlocks the keys.
 */
passphrase?: string, 
/**
 * The recovery kit's words, which open an encrypted backup instead.
 */
words?: string, }
| { "call": "load-sample", 
/**
 * Add five months of other trade, with more firms, listings, parcels and customs cases.
 */
full?: boolean, }
| { "call": "leave-sample", }
| { "call": "step-into", 
/**
 * did:key.
 */
party: string, }
| { "call": "unlock", 
/**
 * The passphrase. If `key_store` is `open-file`, it replaces the one in that file.
 */
passphrase: string, }
| { "call": "unlock-with-kit", 
/**
 * The 24 words, or the text of the QR code.
 */
words: string, }
| { "call": "set-idle-time", 
/**
 * At most 480; 0: never. At first it is 15.
 */
minutes: number, }
| { "call": "lock", }
| { "call": "window-activity", 
/**
 * Whether the user has typed or pointed since the last report.
 */
input: boolean, }
| { "call": "settings", 
/**
 * What `system` means to the window that asks. Later replies follow it.
 */
window_language?: string, }
| { "call": "change-settings", 
/**
 * The complete new settings.
 */
settings: Settings, }
| { "call": "backup", 
/**
 * Write it to the folder of the daily backups instead, if one is chosen.
 */
to_daily_folder?: boolean, 
/**
 * Write it as this new folder instead, an absolute path.
 */
to?: string, }
| { "call": "backups-in", 
/**
 * An absolute path.
 */
folder: string, }
| { "call": "restore-notice-close", }
| { "call": "passphrase-change", 
/**
 * The present passphrase; none for keys in the keychain.
 */
current?: string, 
/**
 * The new one, of at least 8 characters.
 */
passphrase: string, }
| { "call": "script-access", }
| { "call": "set-script-access", 
/**
 * Whether the window runs the endpoint, now and at each start.
 */
allowed: boolean, }
| { "call": "updates", }
| { "call": "set-automatic-updates", 
/**
 * Whether the source is asked daily.
 */
automatic: boolean, }
| { "call": "check-update", }
| { "call": "download-update", }
| { "call": "install-update", }
| { "call": "fsck", }
| { "call": "repair", 
/**
 * A further backup or folder of backups to look in, an absolute path.
 */
backup?: string, 
/**
 * Treat the values and documents that no backup holds as erased.
 */
give_up?: boolean, 
/**
 * Opens encrypted backups if the ledger is too damaged to be unlocked.
 */
passphrase?: string, }
| { "call": "confirm-votes-lost", }
| { "call": "confirm-clock", }
| { "call": "record-again-today", }
| { "call": "set-folder-access", 
/**
 * If false, it stays as it is and is no longer reported.
 */
owner_only: boolean, }
| { "call": "open-to-others", 
/**
 * Where others reach this machine, `host:port`.
 */
address: string, }
| { "call": "colleague-invite", 
/**
 * The colleague's name, at most 60 characters, which only our firm reads.
 */
name?: string, 
/**
 * The colleague's role.
 */
role: ColleagueRole, 
/**
 * For a solo ledger: where colleagues reach this machine, `host:port`; none: its address in the local network.
 */
address?: string, }
| { "call": "seat-make", 
/**
 * The validator's display name.
 */
name: string, 
/**
 * Where others reach this machine, `host:port`.
 */
address: string, }
| { "call": "apply", 
/**
 * Whom the operators can call, at most 200 characters; none: as before.
 */
contact: string | null, 
/**
 * Offer to run a validator here, which others reach at this `host:port`.
 */
validator: string | null, }
| { "call": "trust", 
/**
 * The invitation file, base64.
 */
invitation: string, }
| { "call": "recover", 
/**
 * The 24 words, or the text of the QR code.
 */
words: string, 
/**
 * The reason, 1–200 characters; it is public.
 */
reason: string, 
/**
 * RFC 3339 in the protocol's form; records signed by the old key since then are suspect.
 */
suspected_since: string | null, 
/**
 * Encrypts the new keystore, if one is created.
 */
passphrase: string | null, }
| { "call": "about", }
| { "call": "list", 
/**
 * Which table.
 */
table: Table, 
/**
 * Text filter; empty for all rows.
 */
text: string, 
/**
 * Only subjects created by this party (did:key).
 */
by?: string, 
/**
 * Goods as we hold them: those delivered to us pass `by`, and another firm's lot has our quantity or none.
 */
our_stock?: boolean, 
/**
 * Filter for listings.
 */
offers?: OfferFilter, 
/**
 * Filter chip: `all`, `active` (neither archived nor cancelled), `pending`, `recalled`, `single-sourced` for goods, `late` /
 * `exception` / `discrepancy` / `open` / `departing` / `in-transit` / `arriving` / `in-house` / `held` / `carrier-held` /
 * `rolled` / `back-in-terminal` / `eta-slipped` / `last-free-day` / `demurrage` / `empty-to-return` for shipments,
 * `expired` for certificates, `unpaid` for invoices, `business` / `consumer` / `unpaid` / `to-ship` / `shipped` for orders,
 * `sales` / `purchases` / `unshipped` / `due-to-ship` (within 7 days) / `unreceived` / `uninvoiced` for business orders,
 * else a status; any other word is an error. `working-departing`, `working-in-transit`, `working-arriving` and `working-in-house` go by a
 * shipment's containers, as the board does. `working-exception` leaves out the delays that are over.
 */
chip: string, 
/**
 * Column to sort by (a field of `Row` or of `TradeFacts`; for shipments also `working_status`). Of the figures:
 * `outstanding`, `uninvoiced`, `stock`, `receivable`, `overdue`, `payable`, `rating`, a listing's `price` and an
 * order's `delivery_by`.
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
limit: number, 
/**
 * Only the rows of these days.
 */
period?: ListPeriod, 
/**
 * Filters by conveyance, party, number and subject.
 */
filter?: ListFilter, 
/**
 * Add each row's date, amounts and references.
 */
trade?: boolean, 
/**
 * For lots: join the deliveries of one lot on this page into one row, with the supplier as `other` and no `trade`.
 */
whole_lots?: boolean, }
| { "call": "list-figures", 
/**
 * `orders`, `products`, `parties` or `listings`; the rows of other tables have none.
 */
table: Table, 
/**
 * At most 500.
 */
subjects: Array<string>, }
| { "call": "edit-rows", 
/**
 * At most 1,000.
 */
subjects: Array<string>, 
/**
 * The change.
 */
change: RowChange, }
| { "call": "export-list", 
/**
 * Which rows, in which order.
 */
query: ListQuery, 
/**
 * The type of file.
 */
format: ListFormat, 
/**
 * The language of its headers: `en`, `zh` or `de`.
 */
language: string, }
| { "call": "payables-export", 
/**
 * The party or partner of one supplier; by default all.
 */
supplier?: string, 
/**
 * Only those that are not settled, the earliest due first.
 */
unpaid: boolean, 
/**
 * Part of a number or of the supplier's name; empty for all.
 */
text: string, 
/**
 * The type of file.
 */
format: ListFormat, 
/**
 * The language of its headers: `en`, `zh` or `de`.
 */
language: string, }
| { "call": "bring-look", 
/**
 * Absolute path of the source ledger's folder, which must not be open elsewhere.
 */
folder: string, 
/**
 * The source ledger's passphrase.
 */
passphrase?: string, }
| { "call": "bring", 
/**
 * As in `bring-look`.
 */
folder: string, 
/**
 * Subjects of the source ledger; empty: all eligible ones.
 */
subjects: Array<string>, 
/**
 * The source ledger's passphrase.
 */
passphrase?: string, }
| { "call": "move-preview", 
/**
 * The alliance's invitation file, in base64.
 */
invitation: string, }
| { "call": "move-start", 
/**
 * As in `move-preview`.
 */
invitation: string, 
/**
 * Whom the operators can call.
 */
contact?: string, }
| { "call": "move-status", }
| { "call": "move-bring-all", }
| { "call": "move-cancel", }
| { "call": "consequences", 
/**
 * RecordId.
 */
record: string, }
| { "call": "search", 
/**
 * Keywords, codes or scanned labels, including GS1 element strings and Digital Links.
 */
text: string, 
/**
 * 1–100.
 */
limit: number, }
| { "call": "website-status", }
| { "call": "website-sync", 
/**
 * Also upload the pages that are online.
 */
all?: boolean, 
/**
 * Upload all pages even if the website has those of another ledger. A page with a lost recall still stays.
 */
overwrite?: boolean, }
| { "call": "website-publish", 
/**
 * Our products, lots or items; also the numbers of products and lots.
 */
subjects: Array<string>, }
| { "call": "website-pages", 
/**
 * Products, lots, items or consumers' orders.
 */
subjects: Array<string>, }
| { "call": "website-check", 
/**
 * Products, lots, items or consumers' orders. By default all that were written here and are not yet online.
 */
subjects?: Array<string>, }
| { "call": "website-lost-recalls", }
| { "call": "website-read-recalls", }
| { "call": "website-recall", 
/**
 * The id or number of one of our recalls.
 */
id: string, }
| { "call": "sign", 
/**
 * From `Review`.
 */
review: string, 
/**
 * The draft this came from, discarded when signed.
 */
draft: string | null, 
/**
 * Sign although the review warns of a sanctions hit.
 */
despite_sanctions?: boolean, }
| { "call": "sign-again", 
/**
 * Their RecordIds; none: all.
 */
ids?: Array<string>, 
/**
 * Also those that replace details which were saved since, build on a discarded record, or seem entered again.
 */
overwrite?: boolean, 
/**
 * Give documents whose numbers are taken the next free ones, with all that builds on them.
 */
renumber?: boolean, 
/**
 * Only report what would happen.
 */
dry_run?: boolean, }
| { "call": "returned-documents", }
| { "call": "returned-documents-answer", 
/**
 * True enters them again under their numbers; false discards them.
 */
accept: boolean, }
| { "call": "aside-done", 
/**
 * RecordId.
 */
id: string, 
/**
 * Which pending and rejected records the reply lists; none: all.
 */
pages?: ExchangePages, }
| { "call": "reset-damaged", 
/**
 * Which settings.
 */
settings: LocalSettings, 
/**
 * For saved views: their table.
 */
table?: Table, }
| { "call": "document-attach", 
/**
 * Its file name.
 */
name: string, 
/**
 * Media type, such as `application/pdf`; empty if unknown.
 */
media_type: string, 
/**
 * The file, base64; at most 47 MiB.
 */
file: string, }
| { "call": "document-detach", 
/**
 * From `AttachedFile`.
 */
id: string, }
| { "call": "documents", }
| { "call": "document-save", 
/**
 * RecordId of the record it is attached to.
 */
record: string, 
/**
 * From `DocumentLine`.
 */
place: string, 
/**
 * Absolute path of the target folder or file; none: the user's downloads. Never overwrites a file.
 */
to: string | null, }
| { "call": "daily-backup", }
| { "call": "former-keys-open", 
/**
 * The passphrase from before the recovery.
 */
passphrase: string, }
| { "call": "key-change-close", }
| { "call": "keep-main-computer", }
| { "call": "set-daily-backup", 
/**
 * An absolute path; null for the data folder.
 */
folder: string | null, 
/**
 * Another program copies the folder off this computer, so Home does not warn if it is on the data's drive.
 */
synchronised?: boolean, }
| { "call": "last-numbers", }
| { "call": "last-numbers-confirm", 
/**
 * A series that is left out has given none since the backup. SSCCs go on only once `sscc` is answered.
 */
numbers: Array<LastNumber>, }
| { "call": "saved-views", 
/**
 * Which table.
 */
table: Table, }
| { "call": "save-view", 
/**
 * The view.
 */
view: SavedView, }
| { "call": "delete-view", 
/**
 * Which table.
 */
table: Table, 
/**
 * The name of the view.
 */
name: string, }
| { "call": "save-draft", 
/**
 * None creates a new draft.
 */
id: string | null, 
/**
 * The form's contents.
 */
form: JsonValue, 
/**
 * Which form.
 */
kind: string, }
| { "call": "drafts", }
| { "call": "discard-draft", 
/**
 * The draft's id.
 */
id: string, }
| { "call": "pin-network", 
/**
 * Anchor file, base64.
 */
anchor: string, }
| { "call": "unpin-network", 
/**
 * Network, hex.
 */
network: string, }
| { "call": "pinned", }
| { "call": "change-time-zone", 
/**
 * Its IANA name, such as `Asia/Shanghai`.
 */
zone: string, }
| { "call": "proxy", }
| { "call": "notes", 
/**
 * The subject.
 */
subject: string, }
| { "call": "note-add", 
/**
 * The subject.
 */
subject: string, 
/**
 * At most 4,000 characters; may be empty if files are attached.
 */
text: string, 
/**
 * Ids of attached files, at most 8.
 */
attached: Array<string>, 
/**
 * Whether the subject's other parties read it too.
 */
shared: boolean, }
| { "call": "note-share", 
/**
 * The subject.
 */
subject: string, 
/**
 * From `NoteLine`.
 */
note: string, }
| { "call": "note-remove", 
/**
 * The subject.
 */
subject: string, 
/**
 * From `NoteLine`.
 */
note: string, }
| { "call": "parties", 
/**
 * Leaves out the partners.
 */
members?: boolean, }
| { "call": "party-choices", 
/**
 * Words of a name or number, a did:key or a subject; empty for the first firms by name.
 */
text: string, 
/**
 * Leaves out the partners that are linked to no member.
 */
with_key?: boolean, }
| { "call": "tariff", 
/**
 * Keywords in any supported language, or a tariff code or its prefix.
 */
text: string, 
/**
 * 1–100.
 */
limit: number, }
| { "call": "places", 
/**
 * A name in any supported language, a UN/LOCODE or an IATA code, or a prefix of one.
 */
text: string, 
/**
 * 1–100.
 */
limit: number, }
| { "call": "locate", 
/**
 * Each gets one answer, in the same order.
 */
places: Array<Place>, }
| { "call": "check", 
/**
 * The payload to validate.
 */
payload: Payload, 
/**
 * Its private fields: name → value.
 */
private?: Record<string, unknown>, 
/**
 * The record that this replaces.
 */
corrects?: Correcting, }
| { "call": "review", 
/**
 * The payloads, in order; 1–1,000.
 */
payloads: Array<Payload>, 
/**
 * Ids of attached files, at most 8; only for a single bilateral record, declaration or certificate, or if the
 * last is an annotation. `RECORD/PLACE` forwards a document of another record.
 */
attached?: Array<string>, 
/**
 * The private fields of each payload: name → value. The payload determines their readers.
 */
private?: Array<Record<string, unknown>>, 
/**
 * The record that this replaces.
 */
corrects?: Correcting, }
| { "call": "review-void", 
/**
 * RecordId.
 */
record: string, 
/**
 * Why it was wrong.
 */
reason?: string, }
| { "call": "badges", 
/**
 * A product, lot, item, certificate or listing.
 */
subject: string, }
| { "call": "concerns", 
/**
 * A product, lot, item, listing, order, shipment, filing, invoice or request for finance.
 */
subject: string, }
| { "call": "conformity", 
/**
 * The goods, market and day.
 */
query: ConformityQuery, }
| { "call": "conformity-rules", }
| { "call": "conformity-change", 
/**
 * The change.
 */
input: ConformityChange, }
| { "call": "supplier-claims", 
/**
 * A product, lot or item.
 */
subject: string, }
| { "call": "supplier-claim-save", 
/**
 * Our product or lot.
 */
subject: string, 
/**
 * The claim.
 */
input: SupplierClaimInput, }
| { "call": "supplier-claims-send", 
/**
 * The lot.
 */
lot: string, 
/**
 * The customer's did:key.
 */
to: string, }
| { "call": "supplier-claims-export", 
/**
 * A product or lot.
 */
subject: string, 
/**
 * Which file.
 */
format: SupplierClaimsFormat, 
/**
 * `en`, `zh` or `de`.
 */
language: string, }
| { "call": "tickets", 
/**
 * A product, lot or item; null for all.
 */
subject: string | null, }
| { "call": "ticket-save", 
/**
 * The ticket.
 */
ticket: ServiceTicket, }
| { "call": "epc", 
/**
 * The subject of a lot or item, or an EPC URI or GS1 Digital Link.
 */
id: string, 
/**
 * The first of the 200 events of a reply, from 0 for the newest.
 */
offset?: number, }
| { "call": "labels", 
/**
 * Which, and how.
 */
request: LabelRequest, }
| { "call": "label-preview", 
/**
 * Which, and how.
 */
request: LabelRequest, 
/**
 * A serial number to show instead of the first.
 */
sample?: string, }
| { "call": "data-sheet", 
/**
 * A product, lot or item, or the number of our lot or product.
 */
subject: string, 
/**
 * One serial number of the lot.
 */
serial: string | null, 
/**
 * `en`, `zh` or `de`: how numbers and choices are written.
 */
language: string, }
| { "call": "data-sheet-save", 
/**
 * Our product, lot or item.
 */
subject: string, 
/**
 * One serial number of the lot.
 */
serial: string | null, 
/**
 * What changes.
 */
change: DataSheetChange, 
/**
 * It decides how `1,500` is read.
 */
language: string, }
| { "call": "data-sheet-import", 
/**
 * The goods of the rows that name none.
 */
subject: string, 
/**
 * The file, base64.
 */
file: string, 
/**
 * That of the errors.
 */
language: string, 
/**
 * An error that asks names one of these as its field, and has the possible answers in `choices`, one on each line.
 */
choices?: DataSheetChoices, }
| { "call": "data-sheet-file", 
/**
 * Our product or lot.
 */
subject: string, 
/**
 * That of the headings.
 */
language: string, }
| { "call": "data-sheet-list-units", 
/**
 * The lot.
 */
subject: string, }
| { "call": "battery-pass", 
/**
 * Our lot or item.
 */
subject: string, 
/**
 * One serial number of the lot.
 */
serial: string | null, }
| { "call": "passport", 
/**
 * The product or lot.
 */
subject: string, }
| { "call": "passport-save", 
/**
 * The product.
 */
product: string, 
/**
 * All of it.
 */
content: PassportContent, 
/**
 * A new picture, base64, or empty to remove it. None: keep it.
 */
picture: string | null, }
| { "call": "passport-responsible", 
/**
 * The product.
 */
product: string, 
/**
 * A member or partner. None: nobody.
 */
firm: PartyRef | null, }
| { "call": "passport-partner", 
/**
 * The firm.
 */
firm: PartyRef, }
| { "call": "passport-partner-save", 
/**
 * The firm.
 */
firm: PartyRef, 
/**
 * The choices that change.
 */
permissions: PassportPermissions, }
| { "call": "passport-translations", 
/**
 * A product, lot or item.
 */
subject: string, }
| { "call": "passport-translate", 
/**
 * The product, or a lot or item of it.
 */
subject: string, 
/**
 * An ISO 639 code, such as `sv`.
 */
language: string, 
/**
 * By the ids of the texts. An empty one is removed.
 */
texts: { [key in string]: string }, }
| { "call": "passport-journey", 
/**
 * The lot.
 */
lot: string, 
/**
 * Shipments of it.
 */
shipments: Array<string>, }
| { "call": "passport-file", 
/**
 * A product, lot or item.
 */
subject: string, 
/**
 * One serial number of the lot.
 */
serial: string | null, }
| { "call": "passport-publish", 
/**
 * A product, a lot, or an item for its lot; also the number of a lot or product.
 */
subject?: string, 
/**
 * Also write all published passports that are out of date.
 */
outdated?: boolean, 
/**
 * The address of the site; by default the firm's.
 */
base_url?: string, 
/**
 * The folder to write into, absolute. Without it the reply holds a ZIP archive.
 */
out?: string, }
| { "call": "storage", }
| { "call": "storage-test", 
/**
 * What to test; it is not saved.
 */
setting: StorageSetting, 
/**
 * The access key's secret; by default the one saved for that key.
 */
secret?: string, }
| { "call": "storage-connect", 
/**
 * Its settings.
 */
setting: StorageSetting, 
/**
 * The access key's secret; by default the one saved for that key.
 */
secret?: string, }
| { "call": "storage-disconnect", }
| { "call": "serials", 
/**
 * The subject, or our lot or article number.
 */
subject: string, 
/**
 * Also propose the first number of a new range.
 */
draft?: boolean, }
| { "call": "serials-issue", 
/**
 * The lot.
 */
subject: string, 
/**
 * The numbers.
 */
source: SerialSource, 
/**
 * Only check them.
 */
dry_run?: boolean, }
| { "call": "serials-withdraw", 
/**
 * The lot.
 */
subject: string, 
/**
 * The record that made it.
 */
series: string, 
/**
 * Why.
 */
reason: string, }
| { "call": "serial-check", 
/**
 * The lot.
 */
subject: string, 
/**
 * The serial number.
 */
serial: string, }
| { "call": "shipment-serials", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "shipment-serials-save", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * On each line a scanned label, a serial number or `FIRST..LAST`; the last two may follow `LOT: `.
 */
text: string, }
| { "call": "sightings", 
/**
 * A lot or product.
 */
subject: string, }
| { "call": "sighting-record", 
/**
 * The scanned label.
 */
code: string, 
/**
 * What was done with the unit. Destroying one of ours publishes a warning.
 */
act: SightingAct, 
/**
 * Where it is, ISO 3166-1 alpha-2.
 */
country: string | null, }
| { "call": "serials-mark", 
/**
 * The lot.
 */
subject: string, 
/**
 * Its serials.
 */
serials: Array<string>, 
/**
 * The decision.
 */
mark: SerialMark, }
| { "call": "last-lot", 
/**
 * The product.
 */
product: string, }
| { "call": "review-lot", 
/**
 * The lot.
 */
lot: LotMade, 
/**
 * Empty if it was bought or harvested.
 */
materials: Array<LotMaterial>, 
/**
 * Why the masses of materials and lot differ.
 */
difference?: string, 
/**
 * Ids of attached files, at most 8.
 */
attached: Array<string>, 
/**
 * Its expiry date.
 */
expires?: string, }
| { "call": "review-processing", 
/**
 * The processing.
 */
processing: Processed, 
/**
 * By the number of an output.
 */
expires: { [key in string]: string }, 
/**
 * The record that this replaces.
 */
corrects?: Correcting, }
| { "call": "review-lot-correction", 
/**
 * One of our lots.
 */
lot: string, 
/**
 * What is true of it.
 */
details: LotDetails, 
/**
 * Why it was wrong.
 */
reason?: string, }
| { "call": "review-stock-entry", 
/**
 * Which of the two.
 */
reason: AdjustmentReason, 
/**
 * What was counted or scrapped, of 1 to 200 stocks.
 */
lines: Array<StockEntryLine>, 
/**
 * A past day, with whose end a count is compared. Without it, now; of a replacement, the day of its original.
 */
day?: string, 
/**
 * A remark that only our firm reads.
 */
note?: string, 
/**
 * The record that this replaces.
 */
corrects?: Correcting, }
| { "call": "review-count-settlement", 
/**
 * The subject of that entry.
 */
lot: string, 
/**
 * Its value of this name.
 */
received_in?: string, 
/**
 * True if the count included that paperwork; false if the books are right.
 */
count_holds: boolean, }
| { "call": "review-lot-origins", 
/**
 * True to give the lots the origins of their products; false to keep their own.
 */
product_holds: boolean, }
| { "call": "review-cargo-loss", 
/**
 * A shipment that is packed and not delivered. A parcel is lost by its status.
 */
shipment: string, 
/**
 * When it was lost; needed unless it is found.
 */
day?: string, 
/**
 * What has happened.
 */
reason?: string, 
/**
 * Takes the loss back.
 */
found?: boolean, }
| { "call": "cargo-loss", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "stock-list", 
/**
 * At the end of this day; without it, now.
 */
day?: string, 
/**
 * Only this product or lot.
 */
subject?: string, 
/**
 * Also the lots of that product of which nothing is left.
 */
with_spent?: boolean, 
/**
 * Products to skip.
 */
offset?: number, 
/**
 * A part of the number or name of the products.
 */
search?: string, }
| { "call": "stock-on-hand", 
/**
 * A product or lot.
 */
subject: string, 
/**
 * A part of the lot number.
 */
search?: string, 
/**
 * Stocks to skip.
 */
offset?: number, }
| { "call": "stock-movements", 
/**
 * A product or lot.
 */
subject: string, 
/**
 * Movements to skip.
 */
offset?: number, }
| { "call": "stock-export", 
/**
 * A product or lot.
 */
subject: string, 
/**
 * `en`, `zh` or `de`.
 */
language: string, }
| { "call": "order-products", 
/**
 * The firm whose products come first; none: ours.
 */
seller?: string, }
| { "call": "trace", 
/**
 * The subject.
 */
subject: string, 
/**
 * True for all nodes, however many.
 */
whole?: boolean, 
/**
 * Further subjects to start from, such as the other deliveries of a lot.
 */
also?: Array<string>, }
| { "call": "lots-numbered", 
/**
 * The number on the cartons.
 */
number: string, }
| { "call": "verify", 
/**
 * The file, base64.
 */
file: string, 
/**
 * The required anchor, base64; none: any network pinned in this app, including our own.
 */
anchor: string | null, 
/**
 * Refuse evidence older than this height.
 */
not_before: number | null, }
| { "call": "verify-code", 
/**
 * Code or subject.
 */
code: string, }
| { "call": "network", }
| { "call": "approve-rules", }
| { "call": "vouchers", 
/**
 * did:key of the member.
 */
party: string, }
| { "call": "invite", 
/**
 * For another device of our own firm, which the invitation then names.
 */
device?: boolean, 
/**
 * Our partner that `link` is for. For seven days an application with it is shown to us as that partner's.
 */
partner?: string, }
| { "call": "network-addresses", 
/**
 * The link, or the text of the file.
 */
link: string, }
| { "call": "address-reach", 
/**
 * `host:port`.
 */
address: string, }
| { "call": "applications", 
/**
 * Wait for the validators' answers, instead of showing their last ones.
 */
fresh?: boolean, }
| { "call": "decide", 
/**
 * From `PendingDecision`.
 */
ids: Array<string>, 
/**
 * Our answer to all of them.
 */
answer: DecisionAnswer, 
/**
 * Also vouch for the firms that we vote to admit, as trading members.
 */
vouch_trader?: boolean, 
/**
 * Also vouch for them as inspectors.
 */
vouch_inspector?: boolean, }
| { "call": "vote-results", 
/**
 * RecordIds of votes or proposals.
 */
records: Array<string>, }
| { "call": "proposal-dismiss", 
/**
 * From `ProposalResult`.
 */
id: string, }
| { "call": "colleague-save", 
/**
 * did:key.
 */
key: string, 
/**
 * At most 60 characters, which only our firm reads; empty: none.
 */
name: string, 
/**
 * None: as before.
 */
role?: ColleagueRole, }
| { "call": "colleague-withdraw", 
/**
 * From `ColleagueInvitation`.
 */
label: string, }
| { "call": "set-proxy", 
/**
 * `host:port`; empty for the system's settings.
 */
address: string, 
/**
 * The user name; empty if the proxy needs no login.
 */
user: string, 
/**
 * The password; null keeps the saved one.
 */
password: string | null, }
| { "call": "test-connection", }
| { "call": "void-consents", 
/**
 * RecordId.
 */
record: string, }
| { "call": "review-void-request", 
/**
 * RecordId.
 */
record: string, 
/**
 * Why it was wrong.
 */
reason: string, }
| { "call": "void-request", 
/**
 * Its subject.
 */
request: string, }
| { "call": "review-void-answer", 
/**
 * Its subject.
 */
request: string, 
/**
 * Whether we agree; false to withdraw.
 */
agreed: boolean, 
/**
 * A note for the other firm.
 */
note?: string, }
| { "call": "desks", 
/**
 * Which pending and rejected records the reply lists; none: all.
 */
pages?: ExchangePages, }
| { "call": "desk-listen", 
/**
 * The port; none: outbound connections only.
 */
port: number | null, 
/**
 * The `host:port` at which others reach that port, such as a router's; it goes on our card.
 */
address?: string, 
/**
 * Which pending and rejected records the reply lists; none: all.
 */
pages?: ExchangePages, }
| { "call": "desk-meet", 
/**
 * Its contact card, in the form in which `DirectExchangeOverview` shows ours.
 */
card: string, 
/**
 * Which pending and rejected records the reply lists; none: all.
 */
pages?: ExchangePages, }
| { "call": "desk-forget", 
/**
 * did:key of its node.
 */
node: string, 
/**
 * Which pending and rejected records the reply lists; none: all.
 */
pages?: ExchangePages, }
| { "call": "desk-choose", 
/**
 * RecordId of the peer's record.
 */
rival: string, 
/**
 * True accepts the peer's record and rejects ours. False retains ours, and the validators confirm whichever
 * reaches them first.
 */
theirs: boolean, 
/**
 * Which pending and rejected records the reply lists; none: all.
 */
pages?: ExchangePages, }
| { "call": "grants", }
| { "call": "readers", 
/**
 * A subject that we read.
 */
subject: string, }
| { "call": "mailbox", }
| { "call": "mailbox-quota", 
/**
 * The quota in MiB.
 */
mib: number, }
| { "call": "message-send", 
/**
 * The order or shipment.
 */
subject: string, 
/**
 * did:key of the recipient.
 */
to: string, 
/**
 * 1–4,000 characters.
 */
text: string, }
| { "call": "messages-read", 
/**
 * Their ids.
 */
ids: Array<string>, }
| { "call": "similar-partners", 
/**
 * The firm's name.
 */
name: LocalText, 
/**
 * Its VAT number and other identifiers.
 */
identifiers: Array<string>, 
/**
 * Its own subject, if it is stored.
 */
except?: string, }
| { "call": "keys", }
| { "call": "kit-make", 
/**
 * Folder to write to, or the file itself, an absolute path; none: the user's downloads.
 */
to: string | null, 
/**
 * Language of the page: `en`, `zh`, `de`.
 */
language: string, }
| { "call": "kit-try", 
/**
 * The 24 words, or the text of the QR code.
 */
words: string, }
| { "call": "kit-forget", }
| { "call": "next-root", }
| { "call": "erase-preview", 
/**
 * Our own party, or one of our partners.
 */
subject: string, 
/**
 * The name of one of its contact persons, present or former; none: the partner itself.
 */
contact?: string, 
/**
 * Which of several contact persons of that name, as the profile has it; none: all of them.
 */
person?: ContactPerson, }
| { "call": "erase", 
/**
 * As in `erase-preview`.
 */
subject: string, 
/**
 * As in `erase-preview`.
 */
contact?: string, 
/**
 * As in `erase-preview`.
 */
person?: ContactPerson, 
/**
 * Those of the preview's mentions that are destroyed too.
 */
mentions: Array<FieldId>, }
| { "call": "erasures", }
| { "call": "billing", 
/**
 * The subject.
 */
subject: string, }
| { "call": "billing-draft", 
/**
 * What was entered.
 */
input: BillingInput, 
/**
 * The invoice or credit note that this replaces.
 */
corrects?: Correcting, }
| { "call": "billing-review", 
/**
 * What was entered.
 */
input: BillingInput, 
/**
 * The invoice or credit note that this replaces.
 */
corrects?: Correcting, 
/**
 * Of an invoice without an order: whether its goods have left. Required if we keep them in stock.
 */
goods?: GoodsIssue, }
| { "call": "payment-review", 
/**
 * What was entered.
 */
input: PaymentInput, 
/**
 * The record that this replaces; of a supplier, the id of the refund.
 */
corrects?: Correcting, }
| { "call": "supplier-payment", 
/**
 * Its id.
 */
payment: string, }
| { "call": "supplier-payment-void", 
/**
 * Its id.
 */
payment: string, }
| { "call": "set-offs", 
/**
 * The contract, its order or an invoice.
 */
subject: string, }
| { "call": "set-off-review", 
/**
 * The invoice; or the contract or order, for its oldest open invoice.
 */
subject: string, 
/**
 * The contract.
 */
contract: string, 
/**
 * Index of the clause, from 0.
 */
clause: number, }
| { "call": "customer-account", 
/**
 * Its party or partner.
 */
subject: string, 
/**
 * With `supplier`: only our purchases, debts and payments. The `record` of a payment is then its id.
 */
side?: AccountSide, 
/**
 * Rows of each list, 1–500; all without it.
 */
limit?: number, 
/**
 * First order, from 0.
 */
orders_offset?: number, 
/**
 * First invoice, from 0.
 */
invoices_offset?: number, 
/**
 * First payment, from 0.
 */
payments_offset?: number, }
| { "call": "bank-accounts", }
| { "call": "bank-account-review", 
/**
 * The new account.
 */
account?: BankAccount, 
/**
 * The id of the account to withdraw.
 */
withdraws?: string, }
| { "call": "opinions", 
/**
 * A party or a listing.
 */
about: string, }
| { "call": "tender-orders", 
/**
 * The tender.
 */
subject: string, }
| { "call": "tender-export", 
/**
 * The tender.
 */
subject: string, 
/**
 * `en`, `zh` or `de`.
 */
language: string, }
| { "call": "pledge-totals", 
/**
 * The tender.
 */
subject: string, }
| { "call": "tender-review", 
/**
 * The tender.
 */
subject: string, 
/**
 * What to do.
 */
step: TenderStep, }
| { "call": "contract-templates", 
/**
 * The order.
 */
order: string, }
| { "call": "contract-clause", 
/**
 * The order.
 */
order: string, 
/**
 * The clause.
 */
clause: Clause, }
| { "call": "contract-replay", 
/**
 * The contract.
 */
contract: string, 
/**
 * As of this height; none: the newest.
 */
height: number | null, }
| { "call": "credit-entries", }
| { "call": "credit-entry-dismiss", 
/**
 * The order.
 */
order: string, }
| { "call": "unshipped-goods", 
/**
 * The order, or an invoice that has none.
 */
subject: string, }
| { "call": "goods-issue-lots", 
/**
 * The goods.
 */
lines: Array<IssueLine>, 
/**
 * The day on which they left.
 */
day: string, }
| { "call": "goods-issue-review", 
/**
 * The order, or an invoice that has none.
 */
subject: string, 
/**
 * Whether they have left.
 */
goods: GoodsIssue, }
| { "call": "invoice-reminder-dismiss", 
/**
 * The order.
 */
order: string, }
| { "call": "picture-keep", 
/**
 * JPEG, PNG or WebP, base64; at most 1 MiB.
 */
file: string, }
| { "call": "picture", 
/**
 * Its SHA-256, as given in the listing.
 */
hash: string, 
/**
 * did:key of the seller.
 */
seller: string, }
| { "call": "packing-draft", 
/**
 * The order or shipment.
 */
subject: string, 
/**
 * All orders that the shipment is to carry.
 */
orders?: Array<string>, }
| { "call": "packing-preview", 
/**
 * The input.
 */
input: PackingInput, }
| { "call": "packing-review", 
/**
 * The input.
 */
input: PackingInput, 
/**
 * The draft's `packing`, which allows signed cartons and the orders to change.
 */
corrects?: Correcting, }
| { "call": "packing-list", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "shipped", 
/**
 * The order.
 */
order: string, }
| { "call": "usual-packing", 
/**
 * The product.
 */
product: string, }
| { "call": "set-usual-packing", 
/**
 * The product.
 */
product: string, 
/**
 * Its packing.
 */
packing: UsualPacking, }
| { "call": "paper-options", 
/**
 * The subject.
 */
subject: string, }
| { "call": "partner-language", 
/**
 * Its subject.
 */
partner: string, }
| { "call": "paper-set", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * As for `paper`; none: the language last used for this customer, or else the order's or the two countries'.
 */
language?: string, 
/**
 * `next`, `draft`, `issued` or none, as for `paper`.
 */
revision?: string, 
/**
 * Issues nothing if there are warnings.
 */
ask_first?: boolean, }
| { "call": "letterhead", }
| { "call": "letterhead-save", 
/**
 * All of it.
 */
letterhead: LetterheadSettings, }
| { "call": "supplier-returnable", 
/**
 * The purchase.
 */
order: string, }
| { "call": "review-supplier-return", 
/**
 * The purchase.
 */
order: string, 
/**
 * What goes back; without it, all rejected goods.
 */
goods?: Array<SupplierReturnLine>, 
/**
 * The day on which they left; without it, today.
 */
day?: string, }
| { "call": "review-rejected-scrap", 
/**
 * The purchase.
 */
order: string, 
/**
 * What is scrapped; without it, all rejected goods.
 */
goods?: Array<SupplierReturnLine>, 
/**
 * The day on which it was scrapped; without it, today.
 */
day?: string, }
| { "call": "payables", 
/**
 * Only those of this party or partner.
 */
supplier?: string, 
/**
 * Only those that are not settled, the earliest due first.
 */
unpaid: boolean, 
/**
 * Part of the invoice's or a purchase's number, or of the supplier's name.
 */
text: string, 
/**
 * First row, from 0.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, }
| { "call": "payable-history", 
/**
 * As for `payable-book`.
 */
subject: string, 
/**
 * Only the invoice with this number.
 */
number?: string, }
| { "call": "payable-book", 
/**
 * Our purchase, a member's invoice to us, or a supplier for what belongs to no purchase.
 */
subject: string, }
| { "call": "supplier-lines-confirm", 
/**
 * The `id` of the invoice or advance.
 */
item: string, }
| { "call": "supplier-invoices", 
/**
 * Only those of this purchase, the oldest first.
 */
order?: string, 
/**
 * Only those to pay, the earliest due first.
 */
unpaid: boolean, 
/**
 * Part of the invoice's or the purchase's number, or of the supplier's name.
 */
text: string, 
/**
 * First row, from 0.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, }
| { "call": "supplier-invoice-mark", 
/**
 * Its purchase, or else its `subject` in `payables`.
 */
order: string, 
/**
 * The supplier's number.
 */
number: string, 
/**
 * Whether we have paid what is open.
 */
paid: boolean, }
| { "call": "supplier-invoice-save", 
/**
 * Its purchase, or else its `subject` in `payables`.
 */
order: string, 
/**
 * As printed: its total is before the deposit, and `INV-2-R2` replaces `INV-2`. Absent to remove the one that
 * `replaces` names.
 */
invoice?: SupplierInvoiceInput, 
/**
 * The number of an entered invoice. If that is marked as paid, so is its replacement.
 */
replaces?: string, 
/**
 * Accept a number that another purchase from this supplier has.
 */
allow_repeat?: boolean, }
| { "call": "supplier-invoice-move", 
/**
 * Its present `subject` in `payables`.
 */
order: string, 
/**
 * Its present number.
 */
number: string, 
/**
 * The right purchase, or else the supplier.
 */
to: string, 
/**
 * The invoice as it is to be.
 */
invoice: SupplierInvoiceInput, }
| { "call": "supplier-posting-add", 
/**
 * Its purchase, or else its `subject` in `payables`.
 */
order: string, 
/**
 * The supplier's number.
 */
number: string, 
/**
 * What to add.
 */
posting: Posting, 
/**
 * Accept it after a refusal with a code `supplier-posting.*`: it repeats another, overpays or is very early.
 */
confirmed?: boolean, 
/**
 * The `id` of a credit note that it corrects.
 */
replaces?: string, }
| { "call": "supplier-posting-remove", 
/**
 * Its purchase, or else its `subject` in `payables`.
 */
order: string, 
/**
 * The supplier's number.
 */
number: string, 
/**
 * Its key in the invoice's `postings`.
 */
id: string, }
| { "call": "goods-receipt-draft", 
/**
 * Our purchase.
 */
order: string, 
/**
 * Without it, the next delivery.
 */
shipment?: string, 
/**
 * Propose a receipt even if a member has packed nothing yet.
 */
ahead?: boolean, }
| { "call": "goods-receipts", 
/**
 * Our purchase.
 */
order: string, }
| { "call": "invoice-match", 
/**
 * Our purchase.
 */
order: string, 
/**
 * The total of an invoice that is not saved yet.
 */
entered?: Money, 
/**
 * The `id` of the invoice that it corrects.
 */
replaces?: string, }
| { "call": "review-goods-receipt", 
/**
 * What has arrived.
 */
input: GoodsReceiptInput, }
| { "call": "review-goods-receipt-void", 
/**
 * Our purchase.
 */
order: string, 
/**
 * The shipment that was received.
 */
shipment: string, 
/**
 * Why it was wrong.
 */
reason?: string, }
| { "call": "goods-receipt-keep-stock", 
/**
 * Our purchase.
 */
order: string, 
/**
 * The shipment that was received.
 */
shipment: string, }
| { "call": "order-draft", 
/**
 * What is being written.
 */
purpose: OrderPurpose, 
/**
 * The other side, once chosen.
 */
party?: PartyRef, }
| { "call": "order-review", 
/**
 * The document.
 */
input: OrderInput, 
/**
 * In a purchase from a member, its products by our article numbers; they are remembered.
 */
articles?: Record<string, string>, }
| { "call": "order-correction-review", 
/**
 * The whole document as it should be. Without `party` or `delivery`, these stay.
 */
input: OrderInput, 
/**
 * In a purchase from a member, its products by our article numbers; they are remembered.
 */
articles?: Record<string, string>, }
| { "call": "supplier-articles", 
/**
 * The member.
 */
seller: string, 
/**
 * Our article numbers.
 */
numbers: Array<string>, }
| { "call": "our-article", 
/**
 * The member's product.
 */
product: string, }
| { "call": "our-article-save", 
/**
 * The member's product.
 */
product: string, 
/**
 * Our article number; none: it is a product of its own again.
 */
ours?: string, }
| { "call": "order-step-review", 
/**
 * The orders, 1–100.
 */
orders: Array<string>, 
/**
 * What happens to them.
 */
step: OrderStep, 
/**
 * Why.
 */
reason?: string, 
/**
 * By sale that is closed: whether its invoiced and unshipped goods have left. Required if we keep them in
 * stock.
 */
goods?: Record<string, GoodsIssue>, }
| { "call": "returnable-lots", 
/**
 * The order, or an invoice that has none.
 */
order: string, }
| { "call": "return-review", 
/**
 * The order, or an invoice that has none.
 */
order: string, 
/**
 * The `goods` of returnable lots, with the quantities that are back.
 */
goods: Array<Content>, 
/**
 * The day on which they came back; without it, today.
 */
day?: string, 
/**
 * Whether they are a return that the customer's file has entered. Required if it has entered these lots.
 */
same_as_file?: boolean, }
| { "call": "order-amounts", 
/**
 * Without `vat`, its customer and delivery decide whether domestic VAT is added.
 */
input: OrderInput, }
| { "call": "pricing-amounts", 
/**
 * The member of its private `terms`.
 */
pricing: Pricing, 
/**
 * Its lines.
 */
lines: Array<Line>, 
/**
 * Its private `prices`.
 */
prices: Prices, }
| { "call": "order-sheet", 
/**
 * The order.
 */
order: string, }
| { "call": "customer-terms", 
/**
 * The party or partner.
 */
customer: PartyRef, }
| { "call": "customer-terms-save", 
/**
 * The party or partner.
 */
customer: PartyRef, 
/**
 * All its terms.
 */
terms: CustomerTerms, }
| { "call": "price-lists", }
| { "call": "price-list-save", 
/**
 * The name of the list to remove.
 */
replaces?: string, 
/**
 * The list to add.
 */
list?: PriceList, }
| { "call": "number-series", 
/**
 * Which documents.
 */
series: SeriesKind, 
/**
 * The document's date; none: today.
 */
day?: string, 
/**
 * Answer as if this were saved.
 */
setting?: SeriesSetting, }
| { "call": "number-series-save", 
/**
 * Which documents.
 */
series: SeriesKind, 
/**
 * A day of the period for which the counter is meant; none: today.
 */
day?: string, 
/**
 * None: learn it from the last number again.
 */
setting?: SeriesSetting, }
| { "call": "parcels-list", 
/**
 * Which orders.
 */
filter: ParcelFilter, 
/**
 * First row, from 0.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, }
| { "call": "parcels-select", 
/**
 * Which orders.
 */
filter: ParcelFilter, }
| { "call": "parcels-export", 
/**
 * Which orders.
 */
filter: ParcelFilter, 
/**
 * The type of file.
 */
format: ListFormat, 
/**
 * The language of its headers: `en`, `zh` or `de`.
 */
language: string, }
| { "call": "parcel", 
/**
 * Its subject.
 */
order: string, }
| { "call": "parcel-edit", 
/**
 * Its subject.
 */
order: string, 
/**
 * What changes.
 */
changes: ParcelEdit, }
| { "call": "parcel-refund-assign", 
/**
 * Its subject.
 */
order: string, 
/**
 * That of the question. If the order has changed since, nothing is saved.
 */
version: string, 
/**
 * The index of a line and its refunded pieces. Empty if all goods are still to be shipped.
 */
lines: Array<[number, number]>, }
| { "call": "parcels-mark", 
/**
 * Their subjects.
 */
orders: Array<string>, 
/**
 * What is said of them.
 */
mark: ParcelMark, }
| { "call": "shops", }
| { "call": "shop-save", 
/**
 * Its code says which; an empty one adds a shop.
 */
shop: Shop, }
| { "call": "unknown-lots", 
/**
 * Only this product, and what was packed with it.
 */
product?: string, }
| { "call": "unknown-lots-total", 
/**
 * The product.
 */
product: string, 
/**
 * At the end of this day; without it, now.
 */
day?: string, }
| { "call": "stock-list-export", 
/**
 * At the end of this day; without it, now.
 */
day?: string, 
/**
 * `en`, `zh` or `de`.
 */
language: string, }
| { "call": "unknown-lots-settle", 
/**
 * Shipments and orders, as `unknown-lots` lists them.
 */
subjects: Array<string>, 
/**
 * What is known of them.
 */
answer: UnknownLotAnswer, 
/**
 * Several of one product are used up in this order. A product without any keeps the lots of the pick list.
 */
lots?: Array<NamedLot>, 
/**
 * Of goods sent elsewhere, only these products.
 */
products?: Array<string>, }
| { "call": "bulk-draft", 
/**
 * The shipments.
 */
shipments?: Array<string>, 
/**
 * A train or voyage, whose open shipments are added.
 */
train?: TrainRun, }
| { "call": "trains", }
| { "call": "train-page", 
/**
 * First run, from 0.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, 
/**
 * Only the runs with a shipment in this list.
 */
query?: ListQuery, }
| { "call": "bulk-preview", 
/**
 * The shipments and the action.
 */
input: BulkInput, }
| { "call": "bulk-sign", 
/**
 * The shipments and the action.
 */
input: BulkInput, 
/**
 * That of a preview: nothing is signed if a shipment has changed since.
 */
fingerprint?: string, 
/**
 * Sign although the preview warns of a sanctions hit.
 */
despite_sanctions?: boolean, }
| { "call": "shipment-outlook", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "free-time", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "merge-jobs", 
/**
 * Our job.
 */
job: string, 
/**
 * The shipment that names us as its forwarder.
 */
shared: string, }
| { "call": "shipment-map", 
/**
 * Words to filter by; empty for all.
 */
text: string, 
/**
 * The first of a page of 5,000, from 0.
 */
offset?: number, 
/**
 * Only those that are late, expected late or held.
 */
late?: boolean, }
| { "call": "count", 
/**
 * The count.
 */
of: CountOf, }
| { "call": "count-scan", 
/**
 * The count.
 */
of: CountOf, 
/**
 * What the scanner read.
 */
code: string, }
| { "call": "count-change", 
/**
 * The count.
 */
of: CountOf, 
/**
 * The change.
 */
change: CountChange, }
| { "call": "count-preview", 
/**
 * The count.
 */
of: CountOf, 
/**
 * What the receipt needs besides the scans.
 */
input: ReceiptInput, }
| { "call": "count-sign", 
/**
 * The count.
 */
of: CountOf, 
/**
 * What the receipt needs besides the scans.
 */
input: ReceiptInput, 
/**
 * Ids of photos and other files, from `document-attach`.
 */
attached: Array<string>, }
| { "call": "count-correct", 
/**
 * The receipt's record.
 */
corrects: Correcting, 
/**
 * The right figures; `unscanned` counts all packages. Place and time stay.
 */
input: ReceiptInput, }
| { "call": "receipts", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "temperature", 
/**
 * The shipment.
 */
subject: string, }
| { "call": "temperature-preview", 
/**
 * The change.
 */
input: TemperatureInput, }
| { "call": "temperature-save", 
/**
 * The change.
 */
input: TemperatureInput, }
| { "call": "status-problems", 
/**
 * The first of a page of 500, from 0.
 */
offset?: number, }
| { "call": "status-resolve", 
/**
 * The ids of their lines.
 */
ids: Array<string>, 
/**
 * What to do.
 */
resolution: StatusResolution, }
| { "call": "review-status", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * What to enter.
 */
entry?: StatusEntry, 
/**
 * The id of a line of its history. No source brings it back.
 */
removes?: string, }
| { "call": "rollovers-settle", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "shipment-progress", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "eta-slip-settle", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The first ETA was entered wrongly, so the next one counts as the first.
 */
is_mistake: boolean, }
| { "call": "eta-slip-reopen", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * One of the `mistaken_etas` of its progress, which counts again. None: the slip alerts again.
 */
day?: string, }
| { "call": "review-split", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * What goes.
 */
input: SplitInput, }
| { "call": "review-split-undo", 
/**
 * The shipment that was split off.
 */
shipment: string, }
| { "call": "tracking-link", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "tracking-link-set", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The language of the page: `en`, `zh` or `de`. Without it, the link ends.
 */
language?: string, }
| { "call": "transport-paper", 
/**
 * The type.
 */
paper: TransportPaper, 
/**
 * The shipments, by subject or number.
 */
shipments: Array<string>, 
/**
 * Instead of `shipments`: the open shipments of this train or voyage.
 */
conveyance?: string, 
/**
 * With `conveyance`: the day of its run, if it has several.
 */
run?: string, 
/**
 * `en`, `zh`, `de`, or two of them as in `en+zh`.
 */
language: string, 
/**
 * None: PDF.
 */
format?: PaperFormat, 
/**
 * For labels; none: A4.
 */
stock?: LabelStock, 
/**
 * For labels: issue no SSCC. Packages that have none get their mark as a barcode.
 */
without_sscc?: boolean, }
| { "call": "transport-options", 
/**
 * The shipment.
 */
shipment: string, }
| { "call": "report-customers", }
| { "call": "status-report", 
/**
 * The customer's name, in any language.
 */
customer: string, 
/**
 * `en`, `zh`, `de`, or two of them as in `en+zh`.
 */
language: string, 
/**
 * The file format.
 */
format: StatusReportFormat, }
| { "call": "sscc-settings", }
| { "call": "sscc-save", 
/**
 * The new settings.
 */
settings: SsccSettings, 
/**
 * Continue the numbers of an extension digit that another computer has used, which then issues no more.
 */
take_over?: boolean, }
| { "call": "filing-draft", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The customs regime; none: the best fit.
 */
regime: Regime | null, 
/**
 * What the shipment holds, in place of the draft's `assumed`.
 */
goods?: Array<AssumedGoods>, }
| { "call": "customs-check", 
/**
 * The draft declaration.
 */
typed: FilingInput | null, 
/**
 * A filing.
 */
filing: string | null, }
| { "call": "filing-settle", 
/**
 * The filing.
 */
filing: string, }
| { "call": "filing-concerns", 
/**
 * The filing.
 */
filing: string, }
| { "call": "filing-concerns-settle", 
/**
 * The filing.
 */
filing: string, 
/**
 * Also in all other filings that have just the same concerns.
 */
alike?: boolean, }
| { "call": "filing-documents", 
/**
 * The filing.
 */
filing: string, }
| { "call": "certificate-files", 
/**
 * A shipment, or our filing.
 */
subject: string, }
| { "call": "certificate-files-send", 
/**
 * A shipment, or our filing.
 */
subject: string, 
/**
 * The ids of the internal scans to send too; none by default.
 */
scans: Array<string> | null, }
| { "call": "ceb-export", 
/**
 * The filing.
 */
filing: string, 
/**
 * Details that only that client needs; none: the last ones used.
 */
particulars: CebParticulars | null, }
| { "call": "customs-receipts", 
/**
 * The filing.
 */
filing: string, 
/**
 * Take its rejections and holds off Home.
 */
handled?: boolean, 
/**
 * Forget this receipt, which was read by mistake.
 */
remove?: CustomsReceipt, }
| { "call": "customs-receipts-import", 
/**
 * The files.
 */
files: Array<CustomsReceiptFile>, }
| { "call": "customs-rules", }
| { "call": "declaration-draft", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * What the user has entered.
 */
input: DeclarationInput | null, }
| { "call": "declaration-review", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * What the user has entered.
 */
input: DeclarationInput | null, }
| { "call": "declaration-file", 
/**
 * A filing, or a shipment.
 */
subject: string, 
/**
 * For a shipment: what the user has entered. It is remembered.
 */
input: DeclarationInput | null, 
/**
 * The file format.
 */
format: DeclarationFormat, }
| { "call": "filing-data", 
/**
 * A declaration that is being typed.
 */
typed?: FilingInput, 
/**
 * Or a filing.
 */
filing?: string, }
| { "call": "filing-file", 
/**
 * The filing.
 */
filing: string, 
/**
 * The file format.
 */
format: FilingFormat, 
/**
 * The language of a sheet: `en`, `zh` or `de`.
 */
language: string, }
| { "call": "customs-rules-change", 
/**
 * Which of them.
 */
part: CustomsRulesPart, 
/**
 * The file; null restores what is built in.
 */
file: string | null, }
| { "call": "customs-rules-file", 
/**
 * Which of them.
 */
part: CustomsRulesPart, 
/**
 * The language of the headers: `en`, `zh` or `de`.
 */
language: string, }
| { "call": "sanctions-import", 
/**
 * The file's name.
 */
file: string, 
/**
 * Its content, base64.
 */
content: string, 
/**
 * The list's name; null for its publisher's, or that of the file.
 */
list: string | null, 
/**
 * Its day if the file states none, `YYYY-MM-DD`; null for today.
 */
date: string | null, }
| { "call": "sanctions-remove", 
/**
 * Its name.
 */
list: string, }
| { "call": "sanctions-screen", 
/**
 * Any names.
 */
names: Array<string> | null, 
/**
 * A party, partner, order, shipment, declaration, loan or financing.
 */
subject: string | null, }
| { "call": "sanctions-clear", 
/**
 * The hit's id.
 */
hit: string, 
/**
 * Why it is somebody else; null opens it again.
 */
note: string | null, }
| { "call": "sanctions-export", 
/**
 * The type of file.
 */
format: ListFormat, 
/**
 * `en`, `zh` or `de`.
 */
language: string, }
| { "call": "worklist", 
/**
 * Which cases.
 */
query: WorklistQuery, 
/**
 * How many, at most 2,000.
 */
limit: number, 
/**
 * The first case, from 0.
 */
offset?: number, }
| { "call": "worklist-export", 
/**
 * Which cases.
 */
query: WorklistQuery, 
/**
 * The type of file.
 */
format: ListFormat, 
/**
 * `en`, `zh` or `de`.
 */
language: string, }
| { "call": "officer-case", 
/**
 * A filing, or the key of a declaration from a table.
 */
id: string, }
| { "call": "declarations-open", 
/**
 * The file's name.
 */
name: string, 
/**
 * Its content.
 */
file: string, }
| { "call": "declarations-remove", 
/**
 * The file's name.
 */
name: string, }
| { "call": "declaration-decide", 
/**
 * Its key.
 */
id: string, 
/**
 * The outcome.
 */
decision: Decision, 
/**
 * Whether it was found to be wrong.
 */
at_fault: boolean, 
/**
 * The officer's note.
 */
note: string, }
| { "call": "filing-mrn", 
/**
 * The filing.
 */
filing: string, }
| { "call": "mrn-save", 
/**
 * A filing, or the key of a declaration from a table.
 */
id: string, 
/**
 * The number; empty to remove it.
 */
mrn: string, }
| { "call": "risk-model", }
| { "call": "risk-train", 
/**
 * A labelled table or a model's file; null for our closed cases.
 */
file: string | null, 
/**
 * The header of the labels; null to find it.
 */
label: string | null, }
| { "call": "risk-model-remove", }
| { "call": "credit", 
/**
 * did:key of the firm, or an inquiry; for an inquiry the expected report is compared with the one received.
 */
about: string, }
| { "call": "credit-reworded", 
/**
 * From `credit`, or from the answer to an inquiry.
 */
report: CreditReport, }
| { "call": "promise", 
/**
 * The parameters of the trade.
 */
trade: PromisedTrade, 
/**
 * The parameter that the curve varies.
 */
dragged: CurveParameter, 
/**
 * Start of its range.
 */
from: number, 
/**
 * End of its range.
 */
to: number, }
| { "call": "credit-prove", 
/**
 * What it is to say.
 */
terms: CreditProofTerms, }
| { "call": "credit-prove-review", 
/**
 * The inquiry.
 */
inquiry: string, 
/**
 * The threshold, 0 to 1,000.
 */
at_least: number, 
/**
 * Which score; `overall` by default.
 */
role?: "overall" | "seller" | "buyer", }
| { "call": "credit-proof", 
/**
 * The inquiry.
 */
inquiry: string, }
| { "call": "credit-check", 
/**
 * The file, base64.
 */
file: string, 
/**
 * The required anchor, base64; none: any network pinned in this app, including our own.
 */
anchor?: string, 
/**
 * What we require of it.
 */
terms: CreditProofTerms, }
| { "call": "loan-preview", 
/**
 * The principal.
 */
amount: Money, 
/**
 * Interest and repayment.
 */
terms: LoanTerms, }
| { "call": "loan-review", 
/**
 * The loan.
 */
input: LoanInput, }
| { "call": "loan-step-review", 
/**
 * The step.
 */
input: LoanStepInput, 
/**
 * The step that this replaces.
 */
corrects?: Correcting, }
| { "call": "loan", 
/**
 * The loan.
 */
subject: string, }
| { "call": "guarantee", 
/**
 * The guarantee.
 */
subject: string, }
| { "call": "guarantee-payment-review", 
/**
 * The payment.
 */
input: GuaranteePaymentInput, 
/**
 * The payment that this replaces.
 */
corrects?: Correcting, }
| { "call": "finance-request-review", 
/**
 * The request.
 */
request: FinanceRequested, 
/**
 * If given, the lenders may also read our credit score until then.
 */
score_until?: string, }
| { "call": "finance-share-review", 
/**
 * The request.
 */
finance: string, }
| { "call": "finance-checks", 
/**
 * The request.
 */
subject: string, }
| { "call": "finance-balance", 
/**
 * The request.
 */
subject: string, }
| { "call": "lending-assessment", 
/**
 * A request for finance, or a loan.
 */
subject: string, }
| { "call": "lending-book", }
| { "call": "lending-export", 
/**
 * The loan whose schedule is wanted; without one, the book.
 */
loan?: string, 
/**
 * The type of the file.
 */
format: ListFormat, 
/**
 * The language of its headers.
 */
language: string, }
| { "call": "lending-limit-save", 
/**
 * The firm.
 */
firm: PartyRef, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * In minor units; null removes the limit.
 */
amount: number | null, }
| { "call": "receipt-draft", 
/**
 * What was entered.
 */
input: CashReceiptInput, 
/**
 * Any part of the receipt that this replaces; of a supplier, the id of the payment.
 */
corrects?: Correcting, }
| { "call": "receipt-review", 
/**
 * What was entered.
 */
input: CashReceiptInput, 
/**
 * Any part of the receipt that this replaces; of a supplier, the id of the payment.
 */
corrects?: Correcting, }
| { "call": "statement-export", 
/**
 * Its party or partner.
 */
customer: string, 
/**
 * By default `customer`.
 */
side?: AccountSide, 
/**
 * The first day; by default the start of the last day's year.
 */
from?: string, 
/**
 * The last day; by default today.
 */
to?: string, 
/**
 * The type of the file.
 */
format: PaperFormat, 
/**
 * Its language.
 */
language: string, }
| { "call": "account-balances", 
/**
 * Whose accounts.
 */
side: AccountSide, 
/**
 * First row, from 0.
 */
offset?: number, 
/**
 * Rows, 1–500; by default 50.
 */
limit?: number, }
| { "call": "account-balances-export", 
/**
 * Whose accounts.
 */
side: AccountSide, 
/**
 * The type of the file.
 */
format: ListFormat, 
/**
 * The language of its headers.
 */
language: string, }
| { "call": "sales-report", 
/**
 * The period and the rows.
 */
query: SalesQuery, 
/**
 * ISO 4217 code; by default the most used.
 */
currency?: string, 
/**
 * First row, from 0.
 */
offset?: number, 
/**
 * Rows, 1–500; by default 50.
 */
limit?: number, }
| { "call": "sales-export", 
/**
 * The period and the rows.
 */
query: SalesQuery, 
/**
 * The type of the file.
 */
format: ListFormat, 
/**
 * The language of its headers.
 */
language: string, }
| { "call": "recall-templates", }
| { "call": "recall-report-decline", 
/**
 * From the entry `recall-by-buyer` on Home.
 */
id: string, }
| { "call": "recall-preview", 
/**
 * The faulty goods.
 */
scope: RecallScope, }
| { "call": "recall-list", 
/**
 * The faulty goods.
 */
scope: RecallScope, 
/**
 * `en`, `zh` or `de`.
 */
language: string, 
/**
 * The id of the recall, to list the same holders as its page.
 */
id?: string, }
| { "call": "recall-review", 
/**
 * The faulty goods.
 */
scope: RecallScope, 
/**
 * What holders are told.
 */
terms: RecallTerms, 
/**
 * The id of the supplier's notice that it acknowledges and passes on.
 */
notice?: string, }
| { "call": "recall-extend", 
/**
 * Its id or number.
 */
id: string, 
/**
 * The goods, such as the lots that its gaps name.
 */
subjects: Array<string>, }
| { "call": "recall-exclude", 
/**
 * The id or number of the recall, or the id of a notice.
 */
id: string, 
/**
 * Subjects of its gaps with the code `possibly-same-lot`.
 */
lots: Array<string>, 
/**
 * False takes that back.
 */
excluded: boolean, }
| { "call": "recall-cases", }
| { "call": "recall-case", 
/**
 * Its id or number.
 */
id: string, }
| { "call": "recall-paper", 
/**
 * Its id or number.
 */
id: string, 
/**
 * Which.
 */
paper: RecallPaper, 
/**
 * For letters: only the one to this holder.
 */
customer?: string, 
/**
 * `en`, `zh` or `de`; without it, each customer's for letters and otherwise English.
 */
language?: string, }
| { "call": "recall-progress", 
/**
 * The recall's id or number.
 */
id: string, 
/**
 * A customer's id, or our own.
 */
holder: string, 
/**
 * Its progress.
 */
progress: RecallProgress, }
| { "call": "recall-end", 
/**
 * Its id or number.
 */
id: string, 
/**
 * The cause and the measures taken, or why it was unfounded; 1–1,000 code points.
 */
note: string, 
/**
 * True releases the goods; otherwise they stay recalled.
 */
withdrawn: boolean, }
| { "call": "recall-allow", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * False blocks it again.
 */
allowed: boolean, }
| { "call": "recall-release", 
/**
 * The id of the notice.
 */
notice: string, 
/**
 * False blocks them again.
 */
released: boolean, }
| { "call": "recall-impact", 
/**
 * The faulty goods.
 */
scope: RecallScope, }
| { "call": "parcel-page", 
/**
 * The order.
 */
order: string, }
| { "call": "parcel-page-preview", 
/**
 * The order.
 */
order: string, }
| { "call": "parcel-request-set", 
/**
 * The order.
 */
order: string, 
/**
 * Whether it still needs an answer.
 */
is_open: boolean, }
| { "call": "parcels-responsible", 
/**
 * The products.
 */
products: Array<string>, 
/**
 * All three members are required.
 */
responsible: PassportContact, }
| { "call": "printed-codes", }
| { "call": "printed-codes-dismiss", }
| { "call": "parcels-site", }
| { "call": "parcels-site-save", 
/**
 * The address.
 */
base_url: string, 
/**
 * Whether `passport serve` answers there, so that Home no longer asks for static pages.
 */
is_served?: boolean, }
| { "call": "parcels-pages", 
/**
 * The folder to write into, absolute. Without it the reply holds a ZIP archive.
 */
out?: string, 
/**
 * The address of the site, which becomes the firm's.
 */
base_url?: string, 
/**
 * Also write those that have not changed.
 */
all?: boolean, }
| { "call": "parcel-return-preview", 
/**
 * Its subject, number or tracking number.
 */
order: string, 
/**
 * What differs from the proposal.
 */
entry: ParcelReturnEntry, }
| { "call": "parcel-return", 
/**
 * The order's subject, number or tracking number.
 */
order: string, 
/**
 * What differs from the proposal.
 */
entry: ParcelReturnEntry, 
/**
 * How many returns the preview showed, so that a colleague's is not booked again.
 */
booked: number, }
| { "call": "parcel-return-correct", 
/**
 * The order's subject, number or tracking number.
 */
order: string, 
/**
 * The return's record.
 */
record: string, 
/**
 * The right amount in minor units; without it and `day`, the return is taken back.
 */
refund?: number, 
/**
 * The right day of the refund.
 */
day?: string, }
| { "call": "parcels-recall", 
/**
 * Its id or number.
 */
id: string, }
| { "call": "parcels-recall-mailing", 
/**
 * Its id or number.
 */
id: string, 
/**
 * Of the list's headings: `en`, `zh` or `de`.
 */
language: string, }
| { "call": "parcels-erase-preview", 
/**
 * An e-mail address, or the subject, number or tracking number of one order.
 */
person: string, }
| { "call": "parcels-erase", 
/**
 * Their subjects.
 */
orders: Array<string>, }
| { "call": "parcels-retention", 
/**
 * A period to try instead of the saved one.
 */
days?: number, }
| { "call": "parcels-retention-set", 
/**
 * 30 to 7,300, or 0 to keep all.
 */
days: number, }
| { "call": "parcel-events", 
/**
 * The consumer's order.
 */
order: string, 
/**
 * Begin with the reports of replaced tracking numbers, which give no status.
 */
with_earlier?: boolean, }
| { "call": "parcels-set-status", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * Their status.
 */
status: ParcelStatus, 
/**
 * Since when; defaults to now. The time of a parcel's newest event counts if that is later.
 */
day?: string, }
| { "call": "parcel-remove-event", 
/**
 * The consumer's order.
 */
order: string, 
/**
 * The time of the event.
 */
at: string, 
/**
 * Its status as reported.
 */
reported: ParcelStatus, }
| { "call": "parcels-ship-preview", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * As if a lot were recorded for what is short.
 */
make_lots?: boolean, }
| { "call": "parcels-ship", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * Record a lot for what is short.
 */
make_lots?: boolean, }
| { "call": "parcels-unship", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * Also those that are declared to customs.
 */
force?: boolean, }
| { "call": "parcel-goods", 
/**
 * The order.
 */
order: string, }
| { "call": "parcels-further", 
/**
 * The orders and their goods.
 */
parts: Array<ParcelPart>, 
/**
 * Send shipped goods again, instead of splitting off unshipped ones.
 */
is_replacement: boolean, }
| { "call": "parcels-rejoin", 
/**
 * The parts' orders.
 */
orders: Array<string>, }
| { "call": "parcels-numbers", 
/**
 * Typed or scanned numbers.
 */
entries?: Array<ParcelNumberEntry>, 
/**
 * A sheet of order and tracking numbers, base64.
 */
content?: string, 
/**
 * The carrier of entries that name none.
 */
carrier?: string, 
/**
 * A shop's code, name or partner, if several use the same order numbers.
 */
shop?: string, 
/**
 * Replace an order's number, and take a number from the order that has it.
 */
replace?: boolean, 
/**
 * The user has seen the order's own number, so it needs `replace` only if it has statuses.
 */
is_edit?: boolean, 
/**
 * The replaced number was of the same parcel, so its status stays until the new number has one.
 */
keep_statuses?: boolean, 
/**
 * Orders to one recipient that get the same number are in one box.
 */
share_box?: boolean, }
| { "call": "parcels-confirmation", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * The carrier of parcels for which neither they nor their shop name one.
 */
carrier?: string, 
/**
 * Add the links of published pages where the format allows; by default true.
 */
links?: boolean, }
| { "call": "parcels-booking", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * The name of a saved template; without it, the standard sheet.
 */
template?: string, 
/**
 * Also the parcels that have a tracking number, or whose address has changed since shipping.
 */
force?: boolean, }
| { "call": "booking-templates", }
| { "call": "booking-template-read", 
/**
 * The template's name. A saved one of this name passes on its settings.
 */
name: string, 
/**
 * A workbook or CSV file, base64.
 */
content: string, 
/**
 * The row of the first parcel, from 2; without it, the one below the headers.
 */
first_row?: number, }
| { "call": "booking-template-sample", 
/**
 * It need not be saved.
 */
template: BookingTemplate, 
/**
 * The order.
 */
order: string, }
| { "call": "booking-template-save", 
/**
 * It replaces one of the same name.
 */
template: BookingTemplate, }
| { "call": "booking-template-remove", 
/**
 * Its name.
 */
name: string, }
| { "call": "parcels-print", 
/**
 * The orders.
 */
orders: Array<string>, 
/**
 * Without it: pick list, slips, and CN22 or CN23.
 */
papers?: Array<ParcelPaper>, 
/**
 * The paper of the slips: a page of A4 each, the default, or a thermal label.
 */
stock?: LabelStock, 
/**
 * Of the pick list and the messages; without it, the user's.
 */
language?: string, }
| { "call": "parcels-print-saved", 
/**
 * The orders.
 */
orders: Array<string>, }
| { "call": "parcels-declare-preview", 
/**
 * Consumers' orders; null for all that are under way and undeclared.
 */
orders: Array<string> | null, 
/**
 * What becomes of those that are declared already.
 */
mode: ParcelDeclareMode, }
| { "call": "parcels-declare", 
/**
 * Consumers' orders; null for all that are under way and undeclared.
 */
orders: Array<string> | null, 
/**
 * What becomes of those that are declared already.
 */
mode: ParcelDeclareMode, 
/**
 * Whether the files come in one ZIP archive.
 */
archive: boolean, 
/**
 * The day on which the parcels leave China; required for 9610 lists.
 */
export_day?: Day, }
| { "call": "parcels-declare-saved", 
/**
 * From the reply of `parcels-declare`.
 */
written: Array<ParcelWritten>, }
| { "call": "parcels-customs-save", 
/**
 * The entries that change.
 */
entries: Array<ParcelCustomsValue>, }
| { "call": "parcels-customs-mark", 
/**
 * Consumers' orders.
 */
orders: Array<string>, 
/**
 * Which declaration; null for both.
 */
border: ParcelBorder | null, 
/**
 * Whether somebody else declares; false opens them again.
 */
elsewhere: boolean, }
| { "call": "parcels-customs-status", 
/**
 * Up to 500 consumers' orders.
 */
orders: Array<string>, }
| { "call": "parcels-sent-from", 
/**
 * Consumers' orders.
 */
orders: Array<string>, 
/**
 * ISO 3166-1 alpha-2; null takes a correction back.
 */
country: string | null, }
| { "call": "parcel-declared", 
/**
 * A consumer's order.
 */
order: string, }
| { "call": "partner-file-preview", 
/**
 * Evidence for our firm, or a PDF that holds it; base64.
 */
file: string, 
/**
 * What the user has decided so far.
 */
choices?: PartnerFileChoices, }
| { "call": "partner-file-import", 
/**
 * Its name, for the history of imports.
 */
name: string, 
/**
 * Its content, base64.
 */
file: string, 
/**
 * A new sender needs `code` or `anchor`.
 */
choices?: PartnerFileChoices, }
| { "call": "review-bought-return", 
/**
 * The shipment.
 */
shipment: string, 
/**
 * True if they are our goods that came back, false if they were bought.
 */
returned: boolean, }
| { "call": "sender-code", }
| { "call": "partner-connections", }
| { "call": "partner-storage", 
/**
 * Its settings. `base_url` is needed only if the bucket's own address is not public.
 */
setting: StorageSetting, 
/**
 * The access key's secret; by default the one saved for that key.
 */
secret?: string, }
| { "call": "partner-invite", 
/**
 * The partner's subject.
 */
partner: string, }
| { "call": "partner-link-preview", 
/**
 * The link, alone or within a message.
 */
link: string, 
/**
 * Our partner that the inviter is; none: the one of its name, or a new one.
 */
partner?: string, }
| { "call": "partner-accept", 
/**
 * The link, alone or within a message.
 */
link: string, 
/**
 * As in `partner-link-preview`.
 */
partner?: string, 
/**
 * Go on despite the preview's `conflict`.
 */
replace?: boolean, }
| { "call": "partner-confirm", 
/**
 * The partner's subject.
 */
partner: string, 
/**
 * The code that the partner sees. It must then be ours.
 */
code?: string, 
/**
 * Go on despite the connection's `conflict`.
 */
replace?: boolean, }
| { "call": "partner-sync", 
/**
 * Only with this partner.
 */
partner?: string, }
| { "call": "partner-disconnect", 
/**
 * The partner's subject.
 */
partner: string, }
| { "call": "partner-send", 
/**
 * An order, an invoice or a shipment.
 */
about: string, 
/**
 * The partner's subject.
 */
partner: string, }
| { "call": "partner-deliveries", 
/**
 * An order, an invoice, a shipment, or the id of a recall.
 */
about: string, }
| { "call": "partner-mail-answer", 
/**
 * The entry's value `id`.
 */
id: string, 
/**
 * False leaves our data as it is.
 */
accept: boolean, 
/**
 * As in the choices of `partner-file-import`.
 */
shipment?: string, 
/**
 * Likewise.
 */
returned?: boolean, 
/**
 * Likewise, but each product must exist.
 */
products?: { [key in string]: string }, 
/**
 * If the entry has `orders`: the number of the one that the partner's order is, or `new`.
 */
order?: string, }
| { "call": "feeds", }
| { "call": "feeds-check", }
| { "call": "feed-file", 
/**
 * Its name.
 */
name: string, }
| { "call": "feed-folder", 
/**
 * An absolute path; null to stop.
 */
folder: string | null, }
| { "call": "feed-confirmed-only", 
/**
 * False imports them as they are understood.
 */
enabled: boolean, }
| { "call": "feed-save", 
/**
 * Its settings.
 */
setting: FeedSetting, 
/**
 * Its token; null keeps the saved one if the URL is the same, and an empty one removes it.
 */
token: string | null, 
/**
 * The values of its secret headers by name, and `client_id` and `client_secret` for OAuth. One that is left
 * out is kept if both URLs are the same.
 */
secrets?: { [key in string]: string }, }
| { "call": "feed-remove", 
/**
 * Its name.
 */
name: string, }
| { "call": "import-preview", 
/**
 * File name.
 */
name: string, 
/**
 * The file, base64.
 */
file: string, 
/**
 * `epcis`, `events`, or a type of sheet that `import-template` takes; none: guess.
 */
as: string | null, 
/**
 * Column → field; none: remembered or guessed.
 */
mapping: Mapping | null, 
/**
 * Overrides for format detection.
 */
options?: ImportOptions, 
/**
 * Stands for the option `confirmed_only`, and for `strict` when the import starts.
 */
strict?: boolean, }
| { "call": "import-template", 
/**
 * `shipments`, `products`, `partners`, `lots`, `orders`, `packing` or `invoices`.
 */
as: string, 
/**
 * `en`, `zh`, `de`.
 */
language: string, }
| { "call": "import-start", 
/**
 * From `ImportPreview`.
 */
import: string, 
/**
 * Mapping to use and remember.
 */
mapping: Mapping | null, 
/**
 * Cells corrected by hand before signing.
 */
mended: Array<CorrectedCell>, 
/**
 * Sign all or nothing: fail while a row is refused or a question is open.
 */
strict?: boolean, }
| { "call": "import-answers", 
/**
 * Only those that contain this text.
 */
text: string, 
/**
 * Answers to skip.
 */
offset: number, 
/**
 * Answers to return.
 */
limit: number, 
/**
 * `en`, `zh`, `de`.
 */
language: string, }
| { "call": "import-answer-forget", 
/**
 * Of its question, or from `import-readings`.
 */
id: string, }
| { "call": "import-readings", 
/**
 * Only those that contain this text.
 */
text: string, 
/**
 * Only those that nobody has confirmed.
 */
only_new: boolean, 
/**
 * Readings to skip.
 */
offset: number, 
/**
 * Readings to return.
 */
limit: number, 
/**
 * `en`, `zh`, `de`.
 */
language: string, }
| { "call": "import-readings-confirm", 
/**
 * Each with the meaning that it has from now on.
 */
readings: Array<ReadingChoice>, }
| { "call": "import-progress", 
/**
 * The import's id.
 */
import: string, }
| { "call": "import-cancel", 
/**
 * The import's id.
 */
import: string, }
| { "call": "import-misread", 
/**
 * Subjects whose statuses to skip.
 */
offset: number, 
/**
 * Subjects whose statuses to return.
 */
limit: number, }
| { "call": "import-misread-correct", 
/**
 * Some of the `subjects` of `import-misread`.
 */
subjects: Array<string>, }
| { "call": "import-misread-keep", }
| { "call": "import-history", 
/**
 * How many to skip.
 */
offset: number, 
/**
 * The size of the page.
 */
limit: number, }
| { "call": "import-undo-preview", 
/**
 * Its `id` in the history.
 */
import: number, }
| { "call": "import-undo", 
/**
 * Its `id` in the history.
 */
import: number, }
| { "call": "import-undo-progress", 
/**
 * Its `id` in the history.
 */
import: number, }
| { "call": "order-lines", 
/**
 * The text or file.
 */
source: LinesSource, };

export type CallView = { 
/**
 * The newest record that called.
 */
record: string, 
/**
 * Index of the clause in the contract, from 0.
 */
clause: number, 
/**
 * Of the contract's value, in all.
 */
share: Bps, 
/**
 * The level up to which the clause's amount is covered: called, or met before the call.
 */
upto: Bps, 
/**
 * The amount still to be paid: neither released nor confirmed as met by the creditor.
 */
open: Bps, };

export type CalledClause = { 
/**
 * Index of the clause, from 0.
 */
clause: number, 
/**
 * The contract's value as the beneficiary stated it, or else our own.
 */
value: Money | null, 
/**
 * What the guarantor owes the beneficiary.
 */
claim: GuaranteeDebt, 
/**
 * Whether that is owed no more. A payment that was made before can still be recorded.
 */
is_closed: boolean, 
/**
 * Whether such a payment would only say who met the claim.
 */
already_met: boolean, 
/**
 * What the debtor owes the guarantor; only these two see it.
 */
recourse: GuaranteeDebt | null, };

export type Cargo = { 
/**
 * Description of the goods, 1–500 code points.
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

export type CargoLine = { 
/**
 * Their numbers.
 */
containers: Array<string>, 
/**
 * A `CargoStatus`; null if the stage of the shipment says the same.
 */
status: string | null, 
/**
 * The status to show.
 */
working: WorkingStatus, 
/**
 * Vessel and voyage, train or flight.
 */
conveyance: string | null, 
/**
 * At the final destination if that is known, or else at the port of discharge.
 */
eta: EventTime | null, 
/**
 * An authority holds them.
 */
is_held: boolean, 
/**
 * The carrier or the terminal holds them.
 */
is_held_by_carrier: boolean, };

export type CargoStatus = "rolled" | "booked" | "empty-picked-up" | "gate-in" | "on-board" | "in-transit" | "at-transshipment" | "arrived" | "discharged" | "available" | "picked-up" | "at-destination" | "delivered" | "returned" | "lost" | "empty-returned";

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
 * Its issuer.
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
 * The contents of each trade document.
 */
papers: Papers, 
/**
 * The steps from the invoice to the customs value; null for H7, and without prices or an Incoterm.
 */
valuation: Valuation | null, 
/**
 * The landed cost in the EU; null if it cannot be calculated.
 */
landed: LandedCost | null, 
/**
 * Certificates of the goods.
 */
certificates: Array<CaseCertificate>, 
/**
 * The certificates and inspections of the goods, and the certificates that the declarant has cited.
 */
badges?: Array<Badge>, 
/**
 * Where the goods come from, back to the raw material.
 */
origins: Array<CaseOrigin>, 
/**
 * The makers' warnings about serials of the packed lots, if there are any.
 */
serial_warnings?: Array<LotWarnings>, 
/**
 * Legal bases currently available for a decision.
 */
bases: Array<DecisionBasis>, 
/**
 * Table rows of the mentioned subjects.
 */
names: { [key in string]: Row }, };

export type CaseFinding = { 
/**
 * Its part of the case's points.
 */
points: number, 
/**
 * Which check found it: one of [`CHECK_NAMES`].
 */
check: string, 
/**
 * Its severity.
 */
level: FindingLevel, 
/**
 * The field concerned, as a path into [`TradeDocuments`]: `declaration.lines.2.net`.
 */
field: string, 
/**
 * The field that it conflicts with.
 */
against?: string, 
/**
 * The records that both fields come from.
 */
records: Array<string>, 
/**
 * The message for the user.
 */
reason: LocalText, 
/**
 * The id of the underlying rule in a rule pack.
 */
rule?: string, };

export type CaseHold = { 
/**
 * Its part of the case's points; zero if the declarant was not at fault.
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
 * The decision.
 */
decision: Decision, 
/**
 * Its reason.
 */
reason: LocalText, 
/**
 * Its time.
 */
at: EventTime, };

export type CaseOrigin = { 
/**
 * The lot.
 */
lot: string, 
/**
 * RecordId of the production record; empty if the lot's records are withheld.
 */
record: string, 
/**
 * Place of production, if anybody has stated it.
 */
place: Place | null, 
/**
 * Time of production, if anybody has stated it.
 */
at: EventTime | null, 
/**
 * Country of origin, as declared by its maker.
 */
origin: string | null, };

export type CashReceiptDraft = { 
/**
 * As in the input.
 */
side?: AccountSide, 
/**
 * The subject of the customer.
 */
customer: string, 
/**
 * The customer, order or invoice from which the money is moved.
 */
source: string | null, 
/**
 * What has arrived or is moved.
 */
amount: number, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * What banks kept.
 */
charges: number, 
/**
 * What our bank took on top, if anything.
 */
fee?: number, 
/**
 * The value of both in the currency of the allocations, if that is another.
 */
worth: Money | null, 
/**
 * Whether the gap is booked as an exchange difference.
 */
exchange_difference: boolean, 
/**
 * That difference, in the currency of the allocations; positive if the money is less than they are.
 */
difference: number, 
/**
 * Its day.
 */
day: string, 
/**
 * The day on which the bank took it back.
 */
returned?: string, 
/**
 * Its reference.
 */
reference: string, 
/**
 * What it pays.
 */
allocations: Array<Allocation>, 
/**
 * Towards a supplier: the subjects of the purchases and members' invoices behind the allocations.
 */
documents?: Array<string>, 
/**
 * Of a new payment to a supplier: its credits. The items of the allocations are net of the chosen ones.
 */
credits?: Array<SupplierCredit>, 
/**
 * Of new money from a customer: some invoices on which we owe it money in this currency, with the amounts.
 */
in_credit?: Array<[string, number]>, 
/**
 * What stays on account, in `currency`.
 */
rest: number, 
/**
 * The first 50 of the customer's other open items.
 */
others: Array<PayableItem>, 
/**
 * How many more there are.
 */
more: number, 
/**
 * The day of a recorded receipt that looks the same.
 */
repeats: string | null, 
/**
 * The numbers of the customer's open invoices that must be paid to a lender; of a supplier's, the allocated ones.
 */
pledged?: string, 
/**
 * Why it cannot be signed.
 */
problems: Array<UserError>, };

export type CashReceiptInput = { 
/**
 * With `supplier` it is money that we have sent, and the customer below is that supplier.
 */
side?: AccountSide, 
/**
 * The customer's party or partner, or the invoice or order that is paid first. A correction ignores it.
 */
about: string, 
/**
 * If `about` is a purchase: proposes its open invoices, and not a deposit.
 */
pays_invoices?: boolean, 
/**
 * The subject of the customer, if that is another one.
 */
customer?: string, 
/**
 * No new money has come: it is what `about` holds on account, as an unused deposit or as an overpayment.
 */
moves?: boolean, 
/**
 * What has arrived.
 */
amount?: number, 
/**
 * ISO 4217 code of `amount` and `charges`; by default that of what is open, and required if nothing is.
 */
currency?: string, 
/**
 * From a customer: what banks kept. It counts as paid.
 */
charges?: number, 
/**
 * To a supplier: what our bank took on top. It pays nothing.
 */
fee?: number, 
/**
 * The value of amount and charges in the currency of the allocations; required if that is another.
 */
worth?: number, 
/**
 * Books the gap between the money and its allocations as an exchange difference.
 */
exchange_difference?: boolean, 
/**
 * The day; none for today.
 */
day?: string, 
/**
 * The day on which the bank took the money back, so that it pays nothing; empty if it did not.
 */
returned?: string, 
/**
 * The bank's or payer's reference.
 */
reference?: string, 
/**
 * Invoices and orders in one currency, at most 400. The rest stays on account.
 */
allocations?: Array<AllocationInput>, 
/**
 * Of a new payment to a supplier: the ids of the credits to deduct. Without `allocations` they are proposed.
 */
credits?: Array<string>, 
/**
 * If the customer has pledged invoices: true confirms that the money is for none of them, and false refuses it.
 */
not_pledged?: boolean, 
/**
 * Of a draft: lists only the further open items whose number contains this.
 */
search?: string, };

export type CatalogProduct = { 
/**
 * Its subject.
 */
subject: string, 
/**
 * Its article number.
 */
number: string, 
/**
 * Its GTIN.
 */
gtin: string | null, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * The unit that it is counted in.
 */
unit: Unit, };

export type CebExport = { 
/**
 * Details that only China's customs need, as last used or derived from the ledger.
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
 * Problems for which customs would reject the messages.
 */
problems: Array<UserError>, 
/**
 * The finished messages, still unsigned.
 */
files: Array<GeneratedFile>, };

export type CebParticulars = { 
/**
 * The creation time of the messages.
 */
at: string, 
/**
 * The sender, as registered in the customs client.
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
 * The carrier.
 */
carrier: PaperParty, 
/**
 * The declarant: the exporter or its agent.
 */
agent: PaperParty, 
/**
 * The manufacturer or the exporter's supplier. Without a number if it is not registered with customs.
 */
producer: PaperParty, 
/**
 * The customs office of declaration, four digits.
 */
office: string, 
/**
 * Customs office where goods leave the country.
 */
border: string, 
/**
 * The day of departure; none until it is recorded, planned or entered.
 */
leaves: Day | null, 
/**
 * The mode of transport; none until somebody states it.
 */
transport: Mode | null, 
/**
 * Whether the goods go by post, which customs count as a mode of its own, whatever carries the mail.
 */
by_post?: boolean, 
/**
 * Code of the destination port.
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
units?: Array<StatutoryUnits>, 
/**
 * The bonded zone that the goods leave; required under 1210.
 */
zone?: CebZone, };

export type CebUnit = { 
/**
 * Three digits.
 */
code: string, 
/**
 * Its display name.
 */
name: LocalText, 
/**
 * The sales unit that equals it, if there is one.
 */
equals: Unit | null, };

export type CebZone = { 
/**
 * The firm that runs the warehouse.
 */
operator: PaperParty, 
/**
 * The number of the account book.
 */
book: string, 
/**
 * The number of each line's goods in that book.
 */
items: Array<string>, };

export type CertificateFile = { 
/**
 * The id with which `review` attaches it.
 */
id: string, 
/**
 * The file.
 */
document: DocumentLine, 
/**
 * False if we have yet to send it to one of the readers.
 */
sent: boolean, 
/**
 * Our own scan of a paper certificate, which is sent only if the user chooses it.
 */
internal: boolean, };

export type CertificateFiles = { 
/**
 * The files.
 */
files: Array<CertificateFile>, 
/**
 * The shipment's other parties, or the filing's authority.
 */
readers: Array<LocalText>, };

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
 * The issuer, 1–100 code points.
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
 * Index of the clause, from 0.
 */
clause: number, 
/**
 * Certificates that together cover all products of the order; sorted, 1–8.
 */
certificates: Array<string>, };

export type CertificateTerms = { 
/**
 * The standards, directives or scheme.
 */
standard: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Who issued it.
 */
issuer: string, 
/**
 * First day of validity, if it states one.
 */
valid_from: Day | null, 
/**
 * Last day of validity; null if it does not expire.
 */
valid_until: Day | null, };

export type CertificateView = { subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Standard or scheme.
 */
standard: string, 
/**
 * The issuer.
 */
issuer: string, 
/**
 * The party whose goods are certified.
 */
holder: string, 
/**
 * Products and lots it covers.
 */
scope: Array<string>, 
/**
 * The claim topics it supports.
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
 * The reason for revocation, if it was revoked.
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
 * The party whose goods are certified.
 */
holder: string, 
/**
 * The claim topics it supports, sorted. Without any it serves only trade partners and customs.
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

export type Change = { "lines": Array<Line> } | { "delivery": Delivery } | { "cancel": Record<symbol, never> } | { "periods": Periods } | { "partner": string } | { "close": Record<symbol, never> } | { "reopen": Record<symbol, never> };

export type ChangeAnswered = { 
/**
 * The order.
 */
order: string, 
/**
 * The record that proposed the change.
 */
offer: string, 
/**
 * The change, exactly as proposed; none to reject it.
 */
agreed?: Change, };

export type ChangeOffered = { 
/**
 * The order.
 */
order: string, 
/**
 * The proposed change.
 */
change: Change, };

export type Charge = { 
/**
 * Its display name.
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
 * It is calculated from the rates of the goods' tariff codes, which can be entered.
 */
by_tariff?: boolean, 
/**
 * Paid with the purchase, not at the border.
 */
at_sale: boolean, 
/**
 * The id of the rule in the rule packs.
 */
rule: string, 
/**
 * The rule's legal source.
 */
source: string, 
/**
 * The day the rule took effect.
 */
since?: Day, 
/**
 * The day the source was last reviewed.
 */
read: Day, 
/**
 * The confidence in the rule.
 */
confidence: Confidence, };

export type CheckResult = { 
/**
 * Empty when allowed.
 */
problems: Array<UserError>, 
/**
 * Its private fields and their readers.
 */
private?: ReviewPrivateFields, };

export type Claim = { 
/**
 * The topic.
 */
about: ClaimAbout, 
/**
 * Text; at most 200 code points per language.
 */
text: LocalText, 
/**
 * Supporting evidence: a certificate, or a lot with a matching origin or inspection. Views evaluate it at read
 * time; a claim with missing or expired evidence is shown as unbacked.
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

export type ClaimRecipient = { 
/**
 * Its did:key.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Whether it has been sent the present claims.
 */
sent: boolean, };

export type ClaimReferralView = { 
/**
 * The dispute.
 */
dispute: string, 
/**
 * Whether the claim is before the third party now.
 */
pending: boolean, 
/**
 * Whether an award has settled the claim.
 */
awarded: boolean, };

export type ClaimReferred = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The contract.
 */
contract: string, 
/**
 * The claim.
 */
claim: string, 
/**
 * The other side.
 */
against: string, 
/**
 * The third party, as the contract names it.
 */
third_party: ThirdParty, };

export type ClaimStage = "open" | "due" | "disputed" | "met";

export type ClaimStatus = "backed" | "own-word" | "unbacked" | "not-covered" | "early" | "expired" | "revoked" | "contradicted";

export type ClaimView = { 
/**
 * Its status.
 */
standing: ClaimStatus, 
/**
 * The did:keys of the supporting certifier, maker or inspectors.
 */
by: Array<string>, 
/**
 * The did:keys of the parties that contradict it.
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

export type ClaimedGoods = { 
/**
 * The product or lot; null for what lies behind another firm's lot.
 */
subject: string | null, 
/**
 * Its number, or that of the other firm's lot.
 */
number: string, 
/**
 * Its product's name; may be empty.
 */
name: LocalText, 
/**
 * Its HS code.
 */
hs: string | null, 
/**
 * Whether it is an input of the goods asked about.
 */
is_input: boolean, };

export type Clause = { 
/**
 * The condition.
 */
when: Condition, 
/**
 * The amount owed.
 */
owes: ClauseAmount, };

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
 * Multiplier on the value of these goods: 10,000 is 100 %; at most 30,000.
 */
times: Bps, 
/**
 * Of the contract's value, in all.
 */
cap: Bps, } };

export type ClauseOutcome = { 
/**
 * The amount owed, as a share of the contract's value.
 */
share: Bps, 
/**
 * Whether it is still accruing.
 */
grows: boolean, 
/**
 * The calculation, step by step.
 */
steps: Array<ClauseStep>, 
/**
 * The records it is based on; sorted.
 */
records: Array<string>, };

export type ClauseStep = { "cancelled": { 
/**
 * The time of cancellation.
 */
at: string, } } | { "closed": { 
/**
 * The time of closing.
 */
at: string, } } | { "by": { 
/**
 * Its time.
 */
at: string, } } | { "came": { 
/**
 * The time of the event.
 */
at: string, } } | { "open": { 
/**
 * The time of evaluation.
 */
at: string, } } | { "held": { 
/**
 * The duration of the holds.
 */
minutes: number, 
/**
 * The hold was still open at the time of evaluation, so the clock is paused.
 */
still: boolean, } } | { "condensed": Record<symbol, never> } | { "days": { 
/**
 * Started days.
 */
started: number, 
/**
 * Days of grace among them.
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
 * The rate per day, or per 10,000 basis points.
 */
share: Bps, 
/**
 * The product of the two.
 */
makes: Bps, } } | { "cap": { 
/**
 * Of the contract's value.
 */
share: Bps, } } | { "met": Record<symbol, never> } | { "added": { 
/**
 * The time of the amendment.
 */
at: string, } } | { "ended": { 
/**
 * What had accrued by then.
 */
share: Bps, } };

export type ClauseTemplate = { 
/**
 * Its display name.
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
 * Its short title.
 */
title: LocalText, 
/**
 * Its full text.
 */
text: LocalText, 
/**
 * The party that owes under it.
 */
debtor: string, 
/**
 * Its current evaluation.
 */
now: ExplainedOutcome, 
/**
 * Its evaluation without the debtor's unconfirmed reports, if that is higher; this can be claimed too.
 */
without: ExplainedOutcome | null, 
/**
 * The current claim.
 */
claim: ContractClaimView | null, 
/**
 * Superseded claims, oldest first.
 */
earlier: Array<EarlierClaim>, 
/**
 * The amount met so far.
 */
met: Bps, 
/**
 * The part of that which guarantors have paid.
 */
guaranteed?: Bps, 
/**
 * Present if an amendment has ended it.
 */
ended?: boolean, 
/**
 * The newest referral of its claim.
 */
referral?: ClaimReferralView, };

export type ClockJump = { 
/**
 * What the clock shows.
 */
now: string, 
/**
 * The time of the newest record.
 */
last: string, 
/**
 * Whether calls that sign fail with `node.clock-jump` until the clock is corrected or confirmed.
 */
stops_signing: boolean, 
/**
 * Present if `record-again-today` can end the wait for `last`: how many records that concerns.
 */
future_records?: number, };

export type ColleagueInvitation = { 
/**
 * The public label of the mandate that it grants. It is used up once a mandate has that label.
 */
label: string, 
/**
 * The colleague's name; may be empty.
 */
name: string, 
/**
 * The colleague's role.
 */
role: ColleagueRole, 
/**
 * The public key of its secret, which is only in the file.
 */
ticket: string, 
/**
 * When it expires.
 */
until: string, };

export type ColleagueRole = "sales" | "logistics" | "accounts" | "all";

export type CommercialLine = { 
/**
 * The product.
 */
product: string, 
/**
 * How much. The lines of a product have one unit.
 */
quantity: Quantity, 
/**
 * The price of a unit.
 */
price?: UnitPrice, 
/**
 * The price of the line in minor units, if it has no unit price.
 */
amount?: number, 
/**
 * Its own discount.
 */
discount?: Discount, 
/**
 * It is not charged. Its price is its value for customs: without one, that of the product's first charged line.
 */
free?: boolean, 
/**
 * Its VAT rate, if not the document's.
 */
vat_rate?: Bps, 
/**
 * What sets it apart, 1–200 characters: a colour, "spare parts".
 */
text?: string, 
/**
 * The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
 */
selling_unit?: SellingUnit, 
/**
 * The buyer's number for the product, 1–60 characters.
 */
customer_article?: string, };

export type Concern = { 
/**
 * Its kind.
 */
kind: ConcernKind, 
/**
 * The product, lot, item, filing or shipment whose page tells more.
 */
subject: string, 
/**
 * The number that people know that subject by.
 */
number: string, 
/**
 * The reason, the standards or the serial numbers; it may be empty.
 */
what: LocalText, 
/**
 * The firm that has stated it, if the reader may know.
 */
by: LocalText | null, 
/**
 * Since when, RFC 3339; of what has expired, the last valid day.
 */
since: string | null, 
/**
 * The severity of a recall.
 */
hazard: Hazard | null, };

export type ConcernKind = "recall" | "material-recall" | "seizure" | "refusal" | "hold" | "counterfeit" | "failed-inspection" | "revoked-certificate" | "expired-certificate" | "missing-certificate" | "expiry";

export type Concerns = { 
/**
 * The gravest first.
 */
found: Array<Concern>, 
/**
 * What this reader cannot rule out.
 */
unknown: Array<ConcernKind>, 
/**
 * What this reader would see, and nobody has recorded.
 */
clear: Array<ConcernKind>, };

export type Condition = { "late": { 
/**
 * Days of grace, 0–60.
 */
grace: number, 
/**
 * Whether customs holds that are not the seller's fault are excluded from the delay.
 */
held_apart: boolean, } } | { "unpaid": { 
/**
 * Days of grace, 0–60.
 */
grace: number, } } | { "short": Record<symbol, never> } | { "rejected": Record<symbol, never> } | { "failed": { 
/**
 * The inspector whose result counts.
 */
inspector: string, } } | { "uncertified": { 
/**
 * Standard or scheme, 1–100 code points.
 */
standard: string, 
/**
 * The required issuer; if absent, any party but the seller.
 */
issuer?: string, 
/**
 * The deadline for presenting them.
 */
by: string, } } | { "due": { 
/**
 * The side that owes it.
 */
debtor: Side, 
/**
 * The deadline for meeting it.
 */
by: string, } };

export type Confidence = "low" | "medium" | "high";

export type ConflictLine = { 
/**
 * Our pending record.
 */
ours: PendingRecordLine, 
/**
 * The record received from the peer.
 */
theirs: PendingRecordLine, };

export type ConformityChange = { "change": "certificate", 
/**
 * Our products or lots that it covers.
 */
goods: Array<string>, 
/**
 * What it says.
 */
terms: CertificateTerms, 
/**
 * The key of an entry that it corrects.
 */
replaces: string | null, 
/**
 * Its scans, which become an internal note on the first of the goods.
 */
attached: Array<string>, 
/**
 * Whether readers of the passport can open the scan: the attached one, or else the one that they can already.
 */
is_file_public?: boolean, } | { "change": "withdraw", 
/**
 * The product or lot.
 */
goods: string, 
/**
 * The entry.
 */
key: string, } | { "change": "exempt", 
/**
 * The product.
 */
product: string, 
/**
 * The rule's id.
 */
rule: string, 
/**
 * Why; null makes it apply again.
 */
reason: string | null, } | { "change": "markets", 
/**
 * Markets of the pack.
 */
markets: Array<string>, } | { "change": "pack", 
/**
 * A [`ConformityPack`] as a JSON file, base64; null returns to the bundled one.
 */
file: string | null, };

export type ConformityPack = { 
/**
 * The day of its last revision.
 */
edition: Day, 
/**
 * The countries of each market.
 */
markets: { [key in string]: Array<string> }, 
/**
 * The rules.
 */
rules: Array<ConformityRule>, };

export type ConformityQuery = { 
/**
 * Products, lots or items, or one shipment, by id or our own number; none for all our active products.
 */
subjects: Array<string>, 
/**
 * A market or a country. Default: a shipment's destination, or else the firm's markets.
 */
market?: string, 
/**
 * Default: a shipment's expected arrival, or else today.
 */
day?: Day, };

export type ConformityReport = { 
/**
 * The day.
 */
day: Day, 
/**
 * The edition of the rules.
 */
edition: Day, 
/**
 * The goods.
 */
goods: Array<GoodsConformity>, };

export type ConformityRule = { 
/**
 * Its identifier, unique in the pack.
 */
id: string, 
/**
 * The market that requires it.
 */
market: string, 
/**
 * What is required.
 */
name: LocalText, 
/**
 * The law.
 */
source: string, 
/**
 * When it was compared with published sources; null if never.
 */
checked: Day | null, 
/**
 * First day in force.
 */
from: Day | null, 
/**
 * First day no longer in force.
 */
until: Day | null, 
/**
 * Prefixes of the HS codes that it covers; an empty one covers all goods that have a code.
 */
hs: Array<string>, 
/**
 * Prefixes that it leaves out.
 */
except: Array<string>, 
/**
 * A certificate meets it if its standard contains one of these. The first is proposed.
 */
standards: Array<string>, 
/**
 * The claim that it requires instead of a certificate.
 */
claim: SupplierClaimKind | null, 
/**
 * The template of a data sheet that meets it too, once that is complete.
 */
data_sheet?: string, };

export type ConformityRules = { 
/**
 * The pack.
 */
pack: ConformityPack, 
/**
 * Whether the firm has loaded it in place of the bundled one.
 */
custom: boolean, 
/**
 * The edition of the bundled pack.
 */
bundled: Day, 
/**
 * The markets for which products are assessed.
 */
markets: Array<string>, };

export type ConformityStatus = "conforming" | "not-conforming" | "not-assessed";

export type ConnectionResult = { 
/**
 * The validator's name.
 */
name: string, 
/**
 * Its addresses.
 */
addresses: Array<string>, 
/**
 * `reached`, `proxy-login`, `proxy-refused`, `intercepted` or `unreachable`.
 */
outcome: string, };

export type ConnectionStage = "invited" | "expired" | "to-confirm" | "accepted" | "connected" | "ended";

export type ConsentAnswered = { 
/**
 * The request.
 */
request: string, 
/**
 * Whether the author agrees.
 */
agreed: boolean, };

export type ConsentAsked = { 
/**
 * Random.
 */
id: string, 
/**
 * The firm that is asked.
 */
party: string, 
/**
 * The subject under which both firms see the request.
 */
about: string, 
/**
 * The record with which the author will begin the correction.
 */
record: string, 
/**
 * The voids by which that firm would lose, 1–200.
 */
voids: Array<AskedVoid>, };

export type Consumer = { name: string, company: string, street: Array<string>, postcode: string, town: string, region: string, email: string, phone: string, note: string, 
/**
 * In the shop's words, which may name a pickup point or a customer number.
 */
shipping_method?: string, 
/**
 * What the shop reported after the parcel had been shipped to the address above.
 */
new_address?: ConsumerAddress, };

export type ConsumerAddress = { name: string, company: string, street: Array<string>, postcode: string, town: string, region: string, country: string, };

export type ConsumerOrder = { order: string, 
/**
 * The shop's partner.
 */
shop: string, sale: ShopSale, 
/**
 * `None` once erased.
 */
consumer: Consumer | null, numbers: ParcelNumbers, 
/**
 * It is not shipped until somebody has checked these.
 */
conflicts: Array<ParcelConflict>, 
/**
 * The shipment of its parcel.
 */
shipment: string | null, shipped_at: string | null, 
/**
 * Of a further parcel: the sale of the first order.
 */
first_sale: ShopSale | null, 
/**
 * All further parcels of the sale.
 */
further: Array<FurtherParcel>, stage: ParcelStage, };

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
 * Its firm's registered name, or else the name on its card.
 */
name: LocalText, 
/**
 * Its addresses; empty if it only connects to us.
 */
addresses: Array<string>, 
/**
 * Seconds since the last contact; null if there was none since startup.
 */
heard: number | null, 
/**
 * Error code of the last connection attempt (`net.unreachable` …); null if it succeeded.
 */
failed: string | null, 
/**
 * Whether its card has a key that documents can be encrypted to.
 */
reads: boolean, };

export type ContactPerson = { 
/**
 * Full name, 1–100 code points.
 */
name: string, 
/**
 * Job title or department, 1–100 code points.
 */
position?: string, 
/**
 * E-mail address, 1–200 code points.
 */
email?: string, 
/**
 * Telephone number, 1–50 code points.
 */
phone?: string, };

export type Container = { 
/**
 * Its number, ISO 6346.
 */
number?: string | null, 
/**
 * Size and type as the trade writes them: `40HQ`.
 */
kind?: string | null, 
/**
 * Seal number.
 */
seal?: string | null, };

export type ContainerEvent = { 
/**
 * Set if we can correct or remove it here.
 */
id: string | null, 
/**
 * None if it concerns the whole shipment.
 */
container: string | null, 
/**
 * What.
 */
kind: StatusKind, 
/**
 * Where.
 */
place: Place | null, 
/**
 * When.
 */
at: EventTime, 
/**
 * Vessel and voyage, train or flight.
 */
conveyance: string | null, 
/**
 * The source's own words.
 */
text: string | null, 
/**
 * The file or feed that reported it, if that is known.
 */
source?: string, };

export type ContainerLeg = { 
/**
 * Where it begins.
 */
from: Place | null, 
/**
 * Where it ends.
 */
to: Place | null, 
/**
 * Vessel and voyage, train or flight.
 */
conveyance: string | null, 
/**
 * The estimated departure.
 */
etd: EventTime | null, 
/**
 * When it was loaded.
 */
loaded: EventTime | null, 
/**
 * The departure.
 */
departed: EventTime | null, 
/**
 * The estimated arrival.
 */
eta: EventTime | null, 
/**
 * The arrival, or else the discharge.
 */
arrived: EventTime | null, };

export type ContainerProgress = { 
/**
 * None for cargo without a container.
 */
container: string | null, 
/**
 * How far it has come.
 */
status: CargoStatus, 
/**
 * How far its cargo has come, if `status` is `empty-returned`.
 */
cargo_status?: CargoStatus, 
/**
 * Where it was last reported.
 */
place: Place | null, 
/**
 * When.
 */
at: EventTime | null, 
/**
 * Its current vessel and voyage, train or flight; if it is rolled, the next one.
 */
conveyance: string | null, 
/**
 * Its departure from the port of loading.
 */
departed: EventTime | null, 
/**
 * The ETA at the port of discharge, until it is there.
 */
eta: EventTime | null, 
/**
 * The ETA at a final destination beyond that port.
 */
final_eta: EventTime | null, 
/**
 * By how much one of these is later than at first.
 */
eta_slip?: EtaSlip, 
/**
 * Its arrival at the port of discharge.
 */
arrived: EventTime | null, 
/**
 * Its discharge there.
 */
discharged: EventTime | null, 
/**
 * When it left the terminal of discharge; its delivery if that is not reported.
 */
picked_up: EventTime | null, 
/**
 * When it came back to that terminal laden, until it leaves again.
 */
back_in_terminal?: EventTime, 
/**
 * Its delivery.
 */
delivered: EventTime | null, 
/**
 * The return of the empty container.
 */
empty_returned: EventTime | null, 
/**
 * As the carrier states it.
 */
last_free_day: EventTime | null, 
/**
 * The open holds.
 */
holds: Array<ContainerEvent>, 
/**
 * Its latest rollover.
 */
rolled: Rollover | null, 
/**
 * In the order of the route.
 */
legs: Array<ContainerLeg>, 
/**
 * Oldest first.
 */
history: Array<ContainerEvent>, };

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
 * For goods of another owner: the shipment that delivered them to the author. The amount is deducted from that
 * shipment's contents.
 */
received_in?: string, };

export type ContestStage = "contested" | "dismissed" | "struck";

export type ContestableEntry = { 
/**
 * The entry.
 */
entry: AdverseEntry, 
/**
 * The number of its order.
 */
number: string, 
/**
 * The name of the other side.
 */
other: LocalText, 
/**
 * The order's contract, if it names an arbitrator.
 */
contract: string | null, 
/**
 * That arbitrator.
 */
arbitrator: ThirdParty | null, };

export type ContractAccepted = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Its order, which propagates events to it from now on.
 */
order: string, 
/**
 * From rule set 2 on, once shipping has begun: the record that states what has happened so far.
 */
facts?: string, };

export type ContractAmendmentView = { 
/**
 * The record that offers it, or that accepted it.
 */
record: string, 
/**
 * The author of that record.
 */
by: string, 
/**
 * Its witnessed time.
 */
at: string, 
/**
 * The terms.
 */
terms: AmendmentOffered, 
/**
 * The full text of each clause that it adds.
 */
texts: Array<LocalText>, };

export type ContractAtRisk = { 
/**
 * Its binding contract, or else the order.
 */
subject: string, 
/**
 * The number of that subject.
 */
number: string, 
/**
 * The buyer, or the seller if we buy.
 */
party: LocalText, 
/**
 * The deadline.
 */
by: string, 
/**
 * Started days from the deadline to the arrival.
 */
days_late: number, 
/**
 * What the seller would owe for the delay, as a share of the contract's value.
 */
share: Bps, 
/**
 * That share in money, if it is not zero and we can read the prices.
 */
penalty: Money | null, 
/**
 * The part of `share` that has accrued so far.
 */
accrued: Bps, 
/**
 * The order's place, if it is a stop without an ETA. `days_late` is then the most that it can be.
 */
lacks_eta_at?: Place, };

export type ContractClaimView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The amount claimed.
 */
claimed: Bps, 
/**
 * Its current value: lower if the underlying records were corrected, or the settled amount.
 */
share: Bps, 
/**
 * Its status.
 */
stage: ClaimStage, 
/**
 * While it is open or disputed: the part of `share` that earlier claims have made due, unless that is met.
 */
due_before?: Bps, 
/**
 * Both settled on it.
 */
settled: boolean, 
/**
 * Last moment to dispute it.
 */
until: string, 
/**
 * The debtor's reason for disputing it, if given.
 */
reason: DisputeReason | null, 
/**
 * A settlement on offer.
 */
offer: SettlementView | null, 
/**
 * Its calculation from the currently known facts.
 */
reckoned: ExplainedOutcome, };

export type ContractClaimed = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Index of the clause, from 0.
 */
clause: number, 
/**
 * The time of evaluation; not later than the block.
 */
as_of: string, 
/**
 * Share of the contract's value: the amount by all reports, or the amount without the debtor's unconfirmed
 * reports. The latter is disputed from the start.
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
 * The order. The following fields copy its terms, so that the contract can be evaluated on its own.
 */
order: string, 
/**
 * The buyer.
 */
buyer: string, 
/**
 * The seller.
 */
seller: string, 
/**
 * The order lines.
 */
lines: Array<Line>, 
/**
 * The delivery terms.
 */
incoterm: Incoterm, 
/**
 * The place of delivery.
 */
place: Place, 
/**
 * The delivery deadline.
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
 * The court or arbitration body for disputes, 1–200 code points.
 */
forum: string, 
/**
 * From rule set 2 on: the mediator or arbitrator.
 */
third_party?: ThirdParty, };

export type ContractReplay = { 
/**
 * The contract at this height, with the result of each clause.
 */
contract: ContractView, 
/**
 * The replayed height.
 */
height: number, 
/**
 * The witnessed time of that block.
 */
time: string, 
/**
 * Its records up to there, oldest first.
 */
records: Array<ReplayedRecord>, 
/**
 * SHA-256 of the state replayed from all its records, including later ones; hex.
 */
state: string, 
/**
 * SHA-256 of the state in the ledger.
 */
ledger: string, 
/**
 * Whether the two hashes match.
 */
equal: boolean, };

export type ContractStage = "offered" | "binding" | "declined" | "cancelled";

export type ContractView = { subject: string, 
/**
 * Own number.
 */
number: string, 
/**
 * The party that offered it.
 */
owner: string, 
/**
 * Its order.
 */
order: string, 
/**
 * The buyer.
 */
buyer: string, 
/**
 * The seller.
 */
seller: string, 
/**
 * Its stage.
 */
stage: ContractStage, 
/**
 * The place of delivery.
 */
place: LocalText, 
/**
 * The delivery deadline.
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
 * The court or arbitration body for disputes.
 */
forum: string, 
/**
 * Clauses.
 */
clauses: Array<ClauseView>, 
/**
 * The mediator or arbitrator.
 */
third_party?: ThirdParty, 
/**
 * The amendments in force, oldest first.
 */
amendments?: Array<ContractAmendmentView>, 
/**
 * The amendment on offer.
 */
amendment?: ContractAmendmentView, 
/**
 * Present if it is offered, shipping has begun, and the offer lacks what has happened since.
 */
outdated?: boolean, };

export type Conversation = { 
/**
 * The other firms that can be written to.
 */
parties: Array<Correspondent>, 
/**
 * Oldest first.
 */
messages: Array<MessageLine>, };

export type CopyHolder = { 
/**
 * did:key.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * One from each of its devices that has erased them; empty while none has.
 */
receipts: Array<ErasureReceipt>, };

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

export type Correcting = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Why it was wrong; at most 1,000 characters, sealed for the readers of that record.
 */
reason?: string, };

export type CorrectionOptions = { 
/**
 * The record.
 */
entry: TimelineEntry, 
/**
 * The subject that it is about.
 */
about: Row, 
/**
 * `void`, `amend`, `final`, or the name of its own procedure, such as `recall`.
 */
remedy: string, 
/**
 * Why it cannot be taken back now. The value `blocker` is the record that stands in the way.
 */
problem: UserError | null, };

export type CorrectionReason = "incorrect-entry" | "did-not-occur" | "remeasured";

export type Correspondent = { 
/**
 * Its did:key.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, };

export type CountChange = { "change": "undo", } | { "change": "condition", 
/**
 * Its mark.
 */
mark: string, 
/**
 * Its item, if it is one.
 */
item?: string, 
/**
 * The condition; none removes the entry.
 */
condition: PackageCondition | null, } | { "change": "expect", 
/**
 * Marks between line breaks, tabs, commas or semicolons.
 */
text: string, } | { "change": "next-pallet", } | { "change": "form", 
/**
 * The values, as the front end needs them.
 */
values: unknown, 
/**
 * Its `AttachedFile`s.
 */
attached: unknown, };

export type CountEntry = { 
/**
 * The package's mark, or the item's serial number.
 */
mark: string, 
/**
 * The item, if it is one. Items do not count as packages.
 */
item?: string, 
/**
 * Its condition.
 */
condition: PackageCondition, 
/**
 * The pallet that it was put on.
 */
pallet?: number, 
/**
 * The number of the scan that added it; the label of a pallet adds several.
 */
scan: number, };

export type CountOf = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * True if the count ends in pallets alone, without a receipt.
 */
repack?: boolean, };

export type CountProgress = { 
/**
 * Packages sent, or offered to us.
 */
expected: number, 
/**
 * Packages of the shipment that were scanned.
 */
counted: number, 
/**
 * Serialised items that were scanned.
 */
items: number, 
/**
 * How many of the known marks are not scanned.
 */
missing: number, 
/**
 * The first of them.
 */
missing_marks: Array<string>, 
/**
 * Whether the marks of all packages are known. Otherwise any new code counts.
 */
knows_marks: boolean, 
/**
 * The newest entries, then the earlier ones that are damaged or foreign.
 */
entries: Array<CountEntry>, 
/**
 * The pallet that scans go on.
 */
pallet: number | null, 
/**
 * Each pallet's number and how many packages this count has put on it.
 */
pallets: Array<[number, number]>, };

export type CountSheet = { 
/**
 * The draft that holds it; `discard-draft` discards it.
 */
draft: string, 
/**
 * The shipment's number.
 */
number: string, 
/**
 * How far it has come.
 */
progress: CountProgress, 
/**
 * The likely place of receipt.
 */
place: Place, 
/**
 * Whether it is a return whose contents are still to be recorded, by their serial numbers.
 */
is_open_return: boolean, 
/**
 * The pasted marks.
 */
pasted: Array<string>, 
/**
 * The kept values of the form.
 */
values: unknown, 
/**
 * Its kept `AttachedFile`s.
 */
attached: unknown, };

export type CounterRestart = "period" | "year" | "never";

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
 * The recovery sheet; it is written to disk and its content is never returned.
 */
file: GeneratedFile, };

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
 * Height as of which the report was made, so that the inquirer can recompute it; only with consent.
 */
as_of?: number, 
/**
 * True if the private field `proof` proves a minimum score in place of the report; only without consent.
 */
proved?: boolean, };

export type CreditFacts = { 
/**
 * Orders that both sides signed and did not cancel.
 */
orders: number, 
/**
 * Those still open: not delivered by a seller, or not paid by a buyer. This is the firm's exposure.
 */
open: number, 
/**
 * Orders delivered or invoices paid, as confirmed by both sides.
 */
settled: number, 
/**
 * The on-time share of those known to be on time or late.
 */
in_time: Bps | null, 
/**
 * Late and missing deliveries or payments.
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

export type CreditFault = "late" | "paid-late" | "overdue" | "disputed";

export type CreditFileView = { subject: string, 
/**
 * The party that it describes.
 */
party: string, 
/**
 * The number of its invoices that both sides confirm as paid.
 */
settled: number, 
/**
 * The time of its first binding order.
 */
since: string | null, 
/**
 * The inquiries of the last five years, oldest first.
 */
inquiries: Array<InquiryView>, };

export type CreditInquired = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The party whose report is requested.
 */
about: string, 
/**
 * The purpose of the inquiry.
 */
purpose: Purpose, 
/**
 * Last moment to answer.
 */
until: string, };

export type CreditNote = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The seller's own number.
 */
number: string, 
/**
 * When it was issued.
 */
made: string, 
/**
 * What it credits.
 */
credited: Billed, };

export type CreditPage = { 
/**
 * The report.
 */
report: CreditReport, 
/**
 * Number of other firms' credit files and contracts that it depends on and that are not held locally. The first
 * ones are requested, and the report changes when they arrive.
 */
missing: number, 
/**
 * Our check of the report that answered the inquiry; null if there is none that we can read.
 */
answer: ReportCheck | null, 
/**
 * Present if the validators calculated the report.
 */
attested?: ReportAttestation, };

export type CreditPart = { 
/**
 * The points; negative if it counts against the firm.
 */
points: number, 
/**
 * The reason, for display.
 */
reason: LocalText, 
/**
 * The supporting records, sorted by hash.
 */
records: Array<string>, };

export type CreditProofCheck = { 
/**
 * Whether it holds.
 */
holds: boolean, 
/**
 * The first failed check, by its name in section 38 of the protocol.
 */
refusal: string | null, 
/**
 * What it says; null if it is unreadable, forged or of an unknown network.
 */
claim: CreditProofClaim | null, };

export type CreditProofClaim = { 
/**
 * The firm's did:key.
 */
firm: string, 
/**
 * The name that the firm has published; empty if it is unlisted.
 */
name: LocalText, 
/**
 * The threshold.
 */
at_least: number, 
/**
 * Whether every firm has that score, even one without any history.
 */
trivial: boolean, 
/**
 * Which score.
 */
role: "overall" | "seller" | "buyer", 
/**
 * The name of the scoring model.
 */
model: string, 
/**
 * For whom it was made.
 */
verifier: string, 
/**
 * For what it was made.
 */
purpose: string, 
/**
 * The verifier's challenge; empty if there is none.
 */
challenge: string, 
/**
 * The network's name.
 */
network: string, 
/**
 * Whether the network's clock is set by hand, as in a demonstration.
 */
simulated: boolean, 
/**
 * The height as of which the score was computed.
 */
height: number, 
/**
 * The witnessed time of that block.
 */
time: string, 
/**
 * The last moment at which it holds.
 */
until: string, 
/**
 * The did:keys of the operators whose validators signed.
 */
signers: Array<string>, };

export type CreditProofFile = { 
/**
 * The file for the verifier.
 */
file: GeneratedFile, 
/**
 * What the verifier will find.
 */
check: CreditProofCheck, };

export type CreditProofTerms = { 
/**
 * The threshold, 0 to 1,000; needed to prove.
 */
at_least?: number, 
/**
 * The verifier's did:key, or a name that both sides use for it; needed to prove. In a check it defaults to ours.
 */
verifier?: string, 
/**
 * Which score; `overall` by default.
 */
role?: "overall" | "seller" | "buyer", 
/**
 * The purpose; `trade` by default.
 */
purpose?: Purpose, 
/**
 * A text that the verifier chose for this occasion.
 */
challenge?: string, 
/**
 * The firm's did:key; only in a check.
 */
firm?: string, };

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
 * The block height it is calculated at.
 */
height: number, 
/**
 * The witnessed time of that block.
 */
time: string, 
/**
 * Its delivery record as a seller.
 */
merchant: CreditRole, 
/**
 * Its payment record as a buyer.
 */
buyer: CreditRole, 
/**
 * The role whose score is used where a single number is needed.
 */
overall: Side, };

export type CreditRole = { 
/**
 * The score; each reason lists the first records behind it.
 */
score: CreditScore, 
/**
 * Statistics of the credit file.
 */
facts: CreditFacts, };

export type CreditScore = { 
/**
 * 200 to 1,000.
 */
score: number, 
/**
 * The name of the model.
 */
model: string, 
/**
 * The height as of which it was computed.
 */
as_of: number, 
/**
 * The role scored: seller or buyer.
 */
side: Side, 
/**
 * The number of orders and invoices that count against the firm. The score has a floor of 200, so it does not
 * always show them.
 */
faults: number, 
/**
 * Its components; their points add up to the score.
 */
parts: Array<CreditPart>, 
/**
 * What stands beside the number. The first model has none until it is reworded.
 */
summary?: ScoreSummary, };

export type Credited = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * Our own number, 1–70 code points.
 */
number: string, };

export type CurveParameter = "cost" | "discount" | "survival" | "detection";

export type CustodyStated = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The previous holder.
 */
from: PartyRef, 
/**
 * The new holder.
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
 * RecordId of the acceptance, custody statement or plan.
 */
record: string, 
/**
 * The previous holder; none for the first entry.
 */
from: PartyRef | null, 
/**
 * The new holder.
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
 * Only one side has signed the transfer.
 */
single_sourced: boolean, 
/**
 * Remark on any discrepancy.
 */
remark: string | null, };

export type CustomerAccount = { 
/**
 * By currency.
 */
balances: Array<CustomerBalance>, 
/**
 * By currency, what we owe on credited invoices, if anything. The balances take it off what is not due.
 */
credits?: { [key in string]: number }, 
/**
 * How it has paid.
 */
habit: PaymentHabit, 
/**
 * Its orders and quotations, newest first.
 */
orders: Array<CustomerOrder>, 
/**
 * Its invoices without their lines: open ones first, then newest first.
 */
invoices: Array<InvoiceSheet>, 
/**
 * With a `limit`: its deposits, confirmed payments and refunds, newest first.
 */
payments?: Array<CustomerPayment>, 
/**
 * The lengths of the whole lists.
 */
totals: CustomerTotals, 
/**
 * The number of orders of which this device lacks an amount, if any. `balances` may then be wrong.
 */
incomplete?: number, 
/**
 * How many of its invoices, credit notes and payments are rejected and so in no balance, if any.
 */
rejected?: number, };

export type CustomerArticle = { 
/**
 * As the customer writes it.
 */
number: string, 
/**
 * The product's subject.
 */
product: string, };

export type CustomerBalance = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The sum of open invoices, less what we owe on credited ones.
 */
open: number, 
/**
 * The same by age: not due, and 1–30, 31–60, 61–90 and more days late.
 */
ageing: [number, number, number, number, number], 
/**
 * In the list of all firms: what invoices hold in the buyer's favour, if anything. The first age is net of it.
 */
in_credit?: number, 
/**
 * Deposits that no invoice has set off.
 */
deposits: number, 
/**
 * Money that is allocated to no invoice or order, if any; negative if it was used twice.
 */
on_account?: number, 
/**
 * The part of agreed orders that is not invoiced.
 */
uninvoiced: number, };

export type CustomerOrder = { 
/**
 * Its row.
 */
row: Row, 
/**
 * Its balance, if we read its prices.
 */
balance: OrderBalance | null, };

export type CustomerPayment = { 
/**
 * Its order or invoice; of money on account, the customer.
 */
subject: string, 
/**
 * The number of that.
 */
number: string, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The payment.
 */
line: PaymentLine, };

export type CustomerTerms = { 
/**
 * ISO 4217 code.
 */
currency?: string, 
/**
 * The usual Incoterm.
 */
incoterm?: Incoterm, 
/**
 * The place that it names.
 */
place?: Place, 
/**
 * The payment schedule, 1–6 instalments.
 */
schedule?: Array<Instalment>, 
/**
 * The payment terms in words, 1–2,000 characters, with or without a schedule.
 */
payment_text?: string, 
/**
 * The language of its documents, as in [`OrderTerms`].
 */
language?: string, 
/**
 * The name of its price list.
 */
price_list?: string, 
/**
 * The id of our bank account to which it pays.
 */
bank_account?: string, 
/**
 * Its delivery addresses, at most 20; the first is proposed.
 */
ship_to?: Array<NamedAddress>, 
/**
 * Its notify parties, at most 20; the first is proposed.
 */
notify?: Array<NamedAddress>, 
/**
 * A tax number that its profile cannot hold, such as a British or Swiss one. Documents print it.
 */
tax_number?: string, };

export type CustomerTotals = { 
/**
 * Orders and quotations.
 */
orders: number, 
/**
 * Invoices.
 */
invoices: number, 
/**
 * Deposits, payments and refunds.
 */
payments: number, };

export type CustomsCase = { 
/**
 * The filing; null while it is being typed.
 */
row: Row | null, 
/**
 * Its processing time and deadlines.
 */
clock: FilingClockView | null, 
/**
 * The declarant's reasons for appeals that are still unanswered.
 */
appeals: Array<LocalText>, 
/**
 * The findings, most severe first.
 */
findings: Array<CaseFinding>, 
/**
 * Fields that match across the trade documents: `value`, `quantity`, `origin`, `mass`, `packages`, `transport`.
 */
agreed: Array<string>, 
/**
 * Earlier holds of this declarant's goods, newest first, except those overturned on appeal.
 */
holds: Array<CaseHold>, 
/**
 * Total risk points.
 */
points: number, 
/**
 * Of our filing: what no longer agrees with its shipment or invoices, one thing in each line.
 */
outdated?: LocalText, 
/**
 * The supporting details; null in a list of cases.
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
 * The decision.
 */
decision: Decision, 
/**
 * The legal basis: "Regulation (EU) No 952/2013, Article 188"; 1–200 code points.
 */
basis: string, 
/**
 * Why, each 1–500 code points.
 */
reason: LocalText, 
/**
 * Whether the declarant is at fault for the hold; otherwise the time does not count against the seller.
 */
at_fault: boolean, 
/**
 * The place of the decision.
 */
place?: Place, 
/**
 * The time of the decision.
 */
at: EventTime, 
/**
 * From rule set 6 on: the decision in force, which was a slip. It ends as if an appeal had overturned it.
 */
corrects?: string, };

export type CustomsOutcome = "pending" | "rejected" | "held" | "released";

export type CustomsReceipt = { 
/**
 * The message that it answers.
 */
answers: AnsweredMessage, 
/**
 * The number in that message: of the order, the waybill or the declaration.
 */
number: string, 
/**
 * The status code: `800`. A negative one is an error.
 */
status: string, 
/**
 * Its meaning.
 */
outcome: CustomsOutcome, 
/**
 * When it was issued.
 */
at: string, 
/**
 * The system's remark, such as the reason for a rejection.
 */
info: string, 
/**
 * The number that customs gave the declaration list.
 */
list_number: string | null, };

export type CustomsReceiptFile = { 
/**
 * Its name.
 */
name: string, 
/**
 * Its content, in base64.
 */
content: string, };

export type CustomsReceiptsRead = { 
/**
 * Receipts that were new.
 */
added: number, 
/**
 * Receipts that had been read before.
 */
known: number, 
/**
 * The filings that they belong to: subject, number and newest receipt. Of parcels, only the rejected and held.
 */
filings: Array<[string, string, CustomsReceipt]>, 
/**
 * Receipts that belong to none of our filings; they are not kept.
 */
unmatched: Array<CustomsReceipt>, 
/**
 * The files that could not be read, each named in the value `file`.
 */
problems: Array<UserError>, };

export type CustomsRules = { 
/**
 * The date of the rule pack in use.
 */
edition: Day, 
/**
 * Whether the user loaded it.
 */
custom: boolean, 
/**
 * The date of the built-in one.
 */
bundled: Day, 
/**
 * The user's duty rates; none are built in.
 */
rates: DutyRatesInfo | null, };

export type CustomsRulesPart = "pack" | "rates";

export type DailyBackup = { 
/**
 * The folder that they go to; null for `backups` in the data folder.
 */
folder: string | null, 
/**
 * When the newest was written.
 */
written: string | null, 
/**
 * Why the last attempt failed.
 */
failed: UserError | null, 
/**
 * What the last backup, check or restore found damaged or missing.
 */
losses: Losses, 
/**
 * Whether the newest is on the same drive as the data; absent if that is not known.
 */
on_same_drive?: boolean, 
/**
 * Whether the user has said that another program copies the folder off this computer.
 */
synchronised?: boolean, 
/**
 * Present if a backup in the folder shows that another computer has replaced this one.
 */
replaced?: boolean, 
/**
 * Present if there is a new key that no backup holds yet.
 */
is_due?: boolean, 
/**
 * How many files only the passphrase from before a recovery opens; absent if none.
 */
closed_files?: number, 
/**
 * Present from the replacement of a passphrase or recovery kit until `key-change-close`.
 */
key_change?: KeyChange, };

export type DataElement = { 
/**
 * The item, from 1; null for the whole declaration.
 */
item: number | null, 
/**
 * Its name: `declarant_number`.
 */
name: string, 
/**
 * Its number in Annex B; empty if it has none.
 */
number: string, 
/**
 * Its value; empty if it has none.
 */
value: string, 
/**
 * Whether this declaration needs it.
 */
required: boolean, 
/**
 * Whether it is a member of the private field `import_form`.
 */
entered: boolean, 
/**
 * The codes to choose from; empty for text.
 */
codes: Array<string>, 
/**
 * Whether its number agrees with a national guide or customs software. None was checked against Annex B itself.
 */
compared: boolean, 
/**
 * What is missing or wrong.
 */
problem: UserError | null, };

export type DataSheet = { 
/**
 * The product, which has the template and the rows; null if it is another firm's.
 */
product: string | null, 
/**
 * The id of its template.
 */
template: string | null, 
/**
 * All templates.
 */
templates: Array<DataSheetTemplate>, 
/**
 * The rows that we have added.
 */
own_rows: Array<Attribute>, 
/**
 * All rows with their values.
 */
sections: Array<DataSheetSection>, 
/**
 * Whether the supplier's values stay out of our passports until we first save the sheet.
 */
awaits_adoption: boolean, 
/**
 * The units of the lot that have values of their own.
 */
units: number, 
/**
 * The units whose values did not fit into the supplier's file.
 */
omitted_units: number, 
/**
 * Whether the supplier has named serial numbers that have no page of ours yet.
 */
has_unlisted_units: boolean, };

export type DataSheetChange = { 
/**
 * The product's template; empty for none.
 */
template?: string, 
/**
 * All of the product's own rows.
 */
rows?: Array<Attribute>, 
/**
 * By key. An empty value is removed, and `-` says that the attribute does not apply.
 */
values?: { [key in string]: string }, };

export type DataSheetChoices = { 
/**
 * The worksheet to read.
 */
sheet?: string, 
/**
 * The heading of the column of values.
 */
column?: string, 
/**
 * The encoding of a text file.
 */
encoding?: string, };

export type DataSheetImport = { 
/**
 * The values that were read.
 */
values: number, 
/**
 * The products, lots and units that they describe.
 */
goods: number, 
/**
 * What the file holds besides, and was left out.
 */
notes: Array<string>, };

export type DataSheetLine = { 
/**
 * The row.
 */
attribute: Attribute, 
/**
 * What we have stated of these very goods; `-` if it does not apply to them.
 */
value: string | null, 
/**
 * What counts without that: the value of their lot or product, or the supplier's.
 */
inherited: string | null, 
/**
 * Whether it is required and has no value.
 */
is_missing: boolean, };

export type DataSheetSection = { 
/**
 * Null for the rows that we or the supplier have added.
 */
title: LocalText | null, 
/**
 * Its rows.
 */
lines: Array<DataSheetLine>, };

export type DataSheetTemplate = { 
/**
 * Its id.
 */
id: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Whether it is meant for the product's HS code.
 */
is_proposed: boolean, };

export type Day = string;

export type Decimal = string;

export type Decision = "inspect" | "hold" | "detain" | "release" | "refuse";

export type DecisionAnswer = "yes" | "member-only" | "no";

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
 * When it applies.
 */
about: LocalText, 
/**
 * Regimes it is for.
 */
regimes: Array<Regime>, 
/**
 * The decisions that it permits.
 */
decisions: Array<Decision>, 
/**
 * Its stable identifier: `eu-item-duty`.
 */
id: string, 
/**
 * Law or announcement.
 */
source: string, 
/**
 * The day the source was last reviewed.
 */
read: Day, 
/**
 * The confidence in its accuracy.
 */
confidence: Confidence, 
/**
 * First day in force.
 */
from?: Day, 
/**
 * First day no longer in force.
 */
until?: Day, };

export type DecisionKind = "member" | "validator" | "device" | "suspension" | "authority" | "proposal";

export type Declaration = { 
/**
 * The customs regime.
 */
regime: Regime, 
/**
 * The deciding authority, if it has a key on this ledger; the alliance must have recognised it. Later versions
 * must name the same one.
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
 * 1–40 in one record; none if they are in parts.
 */
lines: Array<FilingLine>, 
/**
 * The edition of the rule pack used: `eu-2026-11-01`, 1–40 code points.
 */
rules: string, };

export type DeclarationBox = "shipper" | "credit-code" | "customs-code" | "exit-office" | "consignee" | "transport" | "conveyance" | "bill" | "producer" | "producer-code" | "mode" | "levy" | "licence" | "contract" | "trade-country" | "destination" | "port" | "exit-port" | "package-kind" | "packages" | "gross" | "net" | "terms" | "freight" | "insurance" | "other-costs" | "documents" | "marks" | "remarks" | "containers" | "source-region" | "brand-type" | "preference" | "agent" | "agent-code" | "office" | "border" | "port-code" | "exchange" | "platform" | "platform-code" | "carrier" | "carrier-code" | "zone" | "zone-code" | "book";

export type DeclarationCell = "code" | "name" | "elements" | "first-unit" | "second-unit" | "first-factor" | "second-factor" | "net" | "origin" | "book-item";

export type DeclarationDetails = { 
/**
 * The boxes that do not follow from the declaration.
 */
boxes: { [key in DeclarationBox]?: string }, 
/**
 * Elements and statutory units of each product.
 */
goods: Array<DeclaredProduct>, 
/**
 * Pallets and loose cartons, if these are counted: the packing records show only cartons.
 */
pallets?: number, 
/**
 * The quantities were entered, not taken from the orders or the packing.
 */
has_own_quantities?: boolean, };

export type DeclarationDraft = { 
/**
 * Its regime.
 */
regime: Regime, 
/**
 * The regimes to choose from.
 */
modes: Array<ExportMode>, 
/**
 * Our open filing that signing would amend.
 */
amends: string | null, 
/**
 * The authorities to choose from, with their names.
 */
authorities: Array<[string, LocalText]>, 
/**
 * The boxes that can be entered.
 */
asked: Array<[DeclarationBox, BoxNeed]>, 
/**
 * The cells that can be entered.
 */
columns: Array<DeclarationCell>, 
/**
 * The products.
 */
rows: Array<DeclarationRow>, 
/**
 * What the shipment is taken to hold, while nothing is packed.
 */
assumed?: Array<AssumedGoods>, 
/**
 * The statutory units to choose from.
 */
units: Array<CebUnit>, 
/**
 * The steps to the FOB value; null without prices or an Incoterm.
 */
valuation: Valuation | null, 
/**
 * The form.
 */
form: DeclarationForm, 
/**
 * What prevents signing, at `boxes.BOX`, `goods.ROW.CELL`, `costs.COST` or another member of the input.
 */
problems: Array<UserError>, 
/**
 * What does not prevent it, at the same fields.
 */
warnings: Array<UserError>, 
/**
 * The findings of the checks that every declaration gets.
 */
findings: Array<CaseFinding>, 
/**
 * The aspects that were compared and agree.
 */
agreed: Array<string>, 
/**
 * The body of `customs.filed`, as far as it is known.
 */
body: JsonValue, 
/**
 * Its private fields.
 */
private: Record<string, unknown>, };

export type DeclarationForm = { 
/**
 * Our reference.
 */
number: string, 
/**
 * The boxes that have a value.
 */
boxes: { [key in DeclarationBox]?: string }, 
/**
 * The items, equal goods merged.
 */
items: Array<DeclarationItem>, 
/**
 * ISO 4217 code of all amounts; empty without prices.
 */
currency: string, 
/**
 * The sum of the items, which is the invoice price under the declared terms.
 */
total: Decimal | null, 
/**
 * The FOB value.
 */
fob: Decimal | null, };

export type DeclarationFormat = "pdf" | "xlsx";

export type DeclarationInput = { 
/**
 * One of China's regimes; none: that of our open filing, or the one that fits the sale.
 */
regime?: Regime, 
/**
 * Boxes. Those that the records fill are ignored.
 */
boxes: { [key in DeclarationBox]?: string }, 
/**
 * Cells by product subject.
 */
goods: { [key in string]: { [key in DeclarationCell]?: string } }, 
/**
 * What the shipment holds of the draft's `assumed` goods. Ignored once it is packed.
 */
quantities?: Array<AssumedGoods>, 
/**
 * Costs between the invoice and the FOB value, as decimals.
 */
costs: { [key in ValuationCost]?: string }, 
/**
 * The deciding authority, or empty for none; absent: the only one in the alliance.
 */
authority?: string, 
/**
 * Why an open filing is amended.
 */
reason?: string, };

export type DeclarationItem = { 
/**
 * The article numbers of its products.
 */
articles: Array<string>, 
/**
 * Commodity code.
 */
code: string, 
/**
 * Name.
 */
name: string, 
/**
 * Declaration elements.
 */
elements: string, 
/**
 * The quantities in the first and second statutory unit; empty until they are known.
 */
statutory: Array<DeclaredAmount>, 
/**
 * The quantity sold.
 */
sold: DeclaredAmount, 
/**
 * Unit price, to four decimals.
 */
price: Decimal | null, 
/**
 * Total price.
 */
total: Decimal | null, 
/**
 * Net mass in kilograms.
 */
net: Decimal | null, 
/**
 * Country of origin, by name.
 */
origin: string, };

export type DeclarationPart = { 
/**
 * The document's random id, 32 hex digits.
 */
id: string, 
/**
 * Its position among the document's parts, from 1.
 */
index: number, 
/**
 * The lines, within 16,000 bytes.
 */
lines: Array<FilingLine>, };

export type DeclarationReview = { 
/**
 * The record.
 */
review: Review, 
/**
 * The filing's subject.
 */
filing: string, };

export type DeclarationRow = { 
/**
 * The product's subject.
 */
product: string, 
/**
 * Its article number.
 */
number: string, 
/**
 * How much is shipped.
 */
quantity: Quantity, 
/**
 * Its cells, as entered, remembered or proposed.
 */
cells: { [key in DeclarationCell]?: string }, };

export type DeclaredAmount = { 
/**
 * How many.
 */
quantity: Decimal, 
/**
 * The unit's Chinese name, or its code if we know no name.
 */
unit: string, };

export type DeclaredProduct = { 
/**
 * The product's subject.
 */
product: string, 
/**
 * The cells that have a value.
 */
cells: { [key in DeclarationCell]?: string }, };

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
 * The Incoterm.
 */
incoterm: Incoterm, 
/**
 * The place that the term names.
 */
place: Place, 
/**
 * Deadline for arrival at that place.
 */
by: string, };

export type DeliveryState = "under-way" | "waiting" | "entered" | "ignored";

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
 * Mode of transport.
 */
mode: Mode, 
/**
 * Train, wagon, vessel and voyage, plate; 1–60 code points.
 */
conveyance?: string, 
/**
 * Seal numbers, 0–10.
 */
seals?: Array<string>, 
/**
 * `true` if the author passes on a carrier's report, which may skip events or come late; from rule set 2 on.
 */
reported?: boolean, };

export type DepartureBasis = "recorded" | "planned" | "assumed";

export type DepositModelPage = { 
/**
 * The deposit proposed for these parameters.
 */
proposal: DepositProposal, 
/**
 * The deposit as a function of one parameter, with the others fixed.
 */
curve: Array<DepositPoint>, 
/**
 * A note for readers of the original publication, which gives different thresholds.
 */
note: LocalText, };

export type DepositPoint = { 
/**
 * The value of the varied parameter.
 */
at: number, 
/**
 * The smallest sufficient deposit.
 */
deposit: number, };

export type DepositProposal = { 
/**
 * Whether the promise is honoured without a deposit.
 */
keeps: boolean, 
/**
 * The discount rate below which no deposit is needed, in millionths; there is no such rate if this is not above 0.
 */
threshold: number, 
/**
 * The smallest sufficient deposit, in the unit of the trade; 0 if none is needed.
 */
deposit: number, 
/**
 * The later trade that a breach puts at risk, in millionths of the value of one trade. A breach gains half of that
 * value.
 */
at_risk: number, 
/**
 * An explanation for the user.
 */
explanation: LocalText, };

export type Detail = { 
/**
 * Its table row.
 */
row: Row, 
/**
 * Where a shipment was last reported, if that is not where it last moved.
 */
reported_place?: Place, 
/**
 * True if nobody has stated a shipment's mode of transport, so that its leg holds a placeholder.
 */
is_mode_unknown?: boolean, 
/**
 * True if nobody has stated a shipment's number of packages, so that its cargo is a placeholder.
 */
is_cargo_unknown?: boolean, 
/**
 * The partners on other ledgers with which it was exchanged by file.
 */
copies?: Array<PartnerCopy>, 
/**
 * What a shipment's plan and packing state for its transport, by the names of a plan's private fields.
 */
freight?: { [key in string]: string }, 
/**
 * A shipment that we forward and a job of ours that seem to be one, if this is either.
 */
twins?: TwinJobs, 
/**
 * The lots that a supplier's file has advised for this shipment.
 */
bought_in?: Array<BoughtInLot>, 
/**
 * Of a lot that we hold only from deliveries, the first that is not used up.
 */
received?: ReceivedStock, 
/**
 * The lots in this shipment that still have their supplier's number.
 */
supplier_numbers?: Array<string>, 
/**
 * The expiry date of a lot.
 */
expires?: string, 
/**
 * Of a lot whose day or place is that of a count, and not of its making.
 */
stocktaking?: Stocktaking, 
/**
 * Its type-specific view.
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
 * The actions available to our party, each with the reason if it is not allowed.
 */
actions: Array<Action>, 
/**
 * The answers awaited on it, from any party.
 */
owed?: Array<AwaitedAnswer>, 
/**
 * If we are a party to it, our grants of it that are in force; else the grants of it to us.
 */
grants?: Array<GrantLine>, 
/**
 * Present if the validators no longer serve it to us, so that this is an earlier copy.
 */
withheld?: boolean, 
/**
 * Present for a shipment with which we have to do only as its forwarder.
 */
forwarded?: boolean, 
/**
 * Whether it was finished before the firm moved into this alliance, and the validators do not have it.
 */
archived?: boolean, 
/**
 * Active recalls of its origins, or of the lots and items of a product or listing: subject and recall.
 */
inherited_recalls: Array<[string, RecallView]>, 
/**
 * The file that an external event was imported from, if that happened on this machine.
 */
source: SourceFile | null, 
/**
 * Of an order or shipment in an alliance: the messages between us and its other parties.
 */
conversation?: Conversation, 
/**
 * Of a product, partner or shipment: its next amendment, with nothing changed yet.
 */
amendment?: Payload, };

export type DifficultyVoteLine = { 
/**
 * did:key of the operator.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * The difficulty voted for.
 */
difficulty: number, };

export type DifficultyVoted = { 
/**
 * A stamp takes two to this power hashes for each KiB, 8–24.
 */
difficulty: number, };

export type Dimensions = { 
/**
 * Length.
 */
length_mm: number, 
/**
 * Width.
 */
width_mm: number, 
/**
 * Height.
 */
height_mm: number, };

export type DirectExchangeOverview = { 
/**
 * The `host:port` at which peers reach us; null if we are not listening.
 */
listening: string | null, 
/**
 * Our contact card, as text to copy or show as a QR code; null unless the ledger is an alliance.
 */
card: string | null, 
/**
 * The contacts, sorted by name.
 */
desks: Array<ContactLine>, 
/**
 * Unconfirmed records, ours and peers', oldest first.
 */
waiting: Array<PendingRecordLine>, 
/**
 * Conflicts between our records and peers', for the user to resolve.
 */
choices: Array<ConflictLine>, 
/**
 * Our rejected or withdrawn records, until the user dismisses them.
 */
aside: Array<RejectedRecordLine>, 
/**
 * The newest attached documents, newest first.
 */
documents: Array<DocumentLine>, 
/**
 * If pages were asked for: how many records all pages hold.
 */
totals?: ExchangeTotals, };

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

export type DisclosedGoods = { 
/**
 * The subject.
 */
subject: string, 
/**
 * Its lot, serial or article number.
 */
number: string, 
/**
 * None until a disclosure has arrived. An item has the origin, place and materials of its lot, and both have the
 * certificates and publications of their product, after their own.
 */
facts: AttestedGoods | null, 
/**
 * The name of its owner.
 */
maker: LocalText, 
/**
 * The notices that affect it; of what each `names`, only the nearest.
 */
notices: Array<AttestedNotice>, 
/**
 * The time up to which `notices` is complete.
 */
as_of: string | null, 
/**
 * False if there is no disclosure, or a newer one could not be obtained. It may then be recalled without a notice.
 */
current: boolean, };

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

export type DisclosedQuantity = { 
/**
 * The number of the lot or product.
 */
number: string, 
/**
 * How much.
 */
quantity: Quantity, };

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
 * Firms and persons, named ones first.
 */
firms: Array<DisclosedFirm>, 
/**
 * Products, lots, shipments, orders and so on, by type.
 */
groups: Array<DisclosedGroup>, 
/**
 * The first 50 quantities of goods.
 */
quantities: Array<DisclosedQuantity>, 
/**
 * How many quantities there are.
 */
quantity_count: number, 
/**
 * The first 50 places.
 */
places: Array<LocalText>, 
/**
 * How many places there are.
 */
place_count: number, 
/**
 * It holds prices or amounts.
 */
prices: boolean, 
/**
 * It holds notes or other private fields.
 */
confidential: boolean, };

export type Discount = { "rate": Bps } | { "amount": number };

export type Discrepancy = { 
/**
 * Packages missing at the latest handover or delivery count.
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

export type DisputeAnswer = "propose" | "award" | "uphold" | "dismiss" | "concede" | "decline" | "withdraw";

export type DisputeAnswered = { 
/**
 * The dispute.
 */
dispute: string, 
/**
 * The answer.
 */
answer: DisputeAnswer, 
/**
 * The contract, if the dispute is about a claim.
 */
contract?: string, 
/**
 * That claim.
 */
claim?: string, 
/**
 * Of a proposal or an award: the share of the contract's value; 0 rejects the claim.
 */
share?: Bps, };

export type DisputeReason = "facts" | "beyond" | "creditor" | "other";

export type DisputeReferral = { 
/**
 * The mediator or arbitrator.
 */
party: string, 
/**
 * What it may do.
 */
role: ThirdPartyRole, 
/**
 * Last witnessed time at which it may decide.
 */
until: string, };

export type DisputeStage = "referred" | "contested" | "settled" | "awarded" | "struck" | "dismissed" | "declined" | "withdrawn" | "expired";

export type DisputeStatement = { 
/**
 * The dispute.
 */
dispute: string, };

export type DisputeView = { subject: string, 
/**
 * Own number.
 */
number: string, 
/**
 * The side that opened it.
 */
by: string, 
/**
 * The other side.
 */
against: string, 
/**
 * Its stage.
 */
stage: DisputeStage, 
/**
 * The contract of the claim, or the order of the entry.
 */
about: string, 
/**
 * The contract that names the third party.
 */
contract: string | null, 
/**
 * The order, if it is about one that we may read.
 */
order: string | null, 
/**
 * The order's value, if its prices are disclosed or forwarded to us. The application fills it in.
 */
value: Money | null, 
/**
 * The claim.
 */
claim: string | null, 
/**
 * Index of the claim's clause, from 0.
 */
clause: number | null, 
/**
 * What the contested entry says.
 */
fault: CreditFault | null, 
/**
 * The records behind that entry.
 */
records: Array<string>, 
/**
 * The third party, unless it has declined.
 */
referral: DisputeReferral | null, 
/**
 * Whether the third party may decide now.
 */
is_referred: boolean, 
/**
 * The newest proposal, or the award.
 */
share: Bps | null, 
/**
 * The side that has accepted the proposal, by offering it as a settlement.
 */
accepted_by: string | null, 
/**
 * The record of that offer.
 */
offer: string | null, 
/**
 * Whether the other side has made a statement.
 */
replied: boolean, 
/**
 * The answers that we may give now. The application fills them in.
 */
answers: Array<DisputeAnswer>, };

export type DocumentLine = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The record's private field that refers to it: `document.1`.
 */
place: string, 
/**
 * Its file name.
 */
name: string, 
/**
 * Its media type, such as `application/pdf`.
 */
media_type: string, 
/**
 * Bytes of its content.
 */
size: number, 
/**
 * The firm that attached it.
 */
author: LocalText, 
/**
 * Whether we attached it.
 */
mine: boolean, 
/**
 * When we first learned of it.
 */
at: string, 
/**
 * The other firms that can read it.
 */
readers: Array<LocalText>, 
/**
 * Its download status.
 */
standing: DownloadStatus, 
/**
 * Encrypted bytes downloaded.
 */
have: number, 
/**
 * Encrypted bytes in total.
 */
of: number, 
/**
 * Why the last download failed; null if it did not, or the document is complete.
 */
failed: UserError | null, 
/**
 * For our documents: true once enough validators have stored it.
 */
stored?: boolean, 
/**
 * For our documents: firms that were notified and have not fetched it yet.
 */
shown_to: Array<LocalText>, 
/**
 * For our documents: firms that have fetched it.
 */
fetched_by: Array<LocalText>, 
/**
 * For our documents: why a peer rejected the proof that the record refers to it.
 */
refused: UserError | null, };

export type DocumentRequested = { 
/**
 * The filing.
 */
filing: string, 
/**
 * The request, 1–500 code points per language.
 */
what: LocalText, 
/**
 * The deadline; the goods cannot be refused before it.
 */
until: string, };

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

export type DownloadStatus = "here" | "coming" | "awaited";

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
 * The form's contents.
 */
form: unknown, 
/**
 * Last change.
 */
changed: string, };

export type DueDeparture = { 
/**
 * Its day.
 */
day: string, 
/**
 * How that is known.
 */
basis: DepartureBasis, };

export type DutyRatesInfo = { 
/**
 * The day on which it was loaded.
 */
loaded: Day, 
/**
 * Its rows.
 */
count: number, 
/**
 * Those of them whose duty is no plain percentage, and so is not calculated.
 */
specific: number, };

export type DwellAlert = { 
/**
 * The station.
 */
place: Place, 
/**
 * Whether the track gauge changes there.
 */
gauge_break: boolean, 
/**
 * When it arrived.
 */
since: string, 
/**
 * Whole hours since then.
 */
hours: number, 
/**
 * The hours after which the alert begins.
 */
limit_hours: number, };

export type EarlierClaim = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The time for which it was evaluated.
 */
as_of: string, 
/**
 * The amount claimed.
 */
share: Bps, };

export type EarlierDeclaration = { 
/**
 * Its record.
 */
record?: string, 
/**
 * Its reference (LRN), used to skip earlier versions of the same declaration.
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
 * The consignee.
 */
consignee?: PaperParty, 
/**
 * Value of its goods in euros.
 */
euros?: Decimal, };

export type EmissionsClaim = { 
/**
 * Who declared it, if not the owner of the goods.
 */
declared_by: string | null, 
/**
 * Name and place of the installation.
 */
installation: string, 
/**
 * The reporting year.
 */
year: number, 
/**
 * Direct emissions, those of precursors included.
 */
direct: Decimal, 
/**
 * Indirect emissions, from electricity.
 */
indirect: Decimal | null, 
/**
 * Whether these are default values, not measured ones.
 */
default_values: boolean, };

export type Enquired = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The seller.
 */
seller: string, 
/**
 * Lines: 1–500 distinct products.
 */
lines: Array<Line>, 
/**
 * Requested delivery terms.
 */
delivery: Delivery, 
/**
 * From rule set 2 on: the group order to which this is a pledge.
 */
group?: string, };

export type EnteredShipment = { 
/**
 * Its subject.
 */
shipment: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The numbers of its purchases.
 */
orders: Array<string>, 
/**
 * The day of its delivery.
 */
delivered: string | null, 
/**
 * What was received and is in no file, by article number.
 */
goods: Array<[string, Quantity]>, };

export type EntryContested = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The order of the entry.
 */
about: string, 
/**
 * Its other side.
 */
against: string, 
/**
 * What the entry says.
 */
fault: CreditFault, 
/**
 * The records behind the entry; sorted, 1–200.
 */
records: Array<string>, 
/**
 * The order's contract, if its arbitrator is to rule.
 */
contract?: string, 
/**
 * That arbitrator, as the contract names it.
 */
third_party?: ThirdParty, };

export type EpcContent = { 
/**
 * 0 for what is directly inside.
 */
depth: number, 
/**
 * The identifier of a container, a lot or a product.
 */
id: string, 
/**
 * The lot, or else the product, if the ledger has it.
 */
goods: Row | null, 
/**
 * How much, if the events say.
 */
quantity: Quantity | null, 
/**
 * The first 20 serial numbers.
 */
serials: Array<string>, };

export type EpcEvent = { 
/**
 * Its subject.
 */
subject: string, 
/**
 * Its EPCIS type.
 */
event_type: string, 
/**
 * When.
 */
at: EventTime, 
/**
 * The business step; empty if it has none.
 */
step: string, 
/**
 * How much of the goods it involves.
 */
quantity: Quantity | null, 
/**
 * The business location, or else the read point.
 */
place: string | null, 
/**
 * The new owner, or else the possessor or place.
 */
destination: string | null, 
/**
 * Its parent.
 */
container: string | null, 
/**
 * An error declaration withdrew it.
 */
retracted: boolean, };

export type EpcPage = { 
/**
 * The subject, or the identifier in canonical form.
 */
id: string, 
/**
 * The containers that it is in now, innermost first.
 */
inside: Array<string>, 
/**
 * What is in it now, depth first.
 */
contents: Array<EpcContent>, 
/**
 * There are more than 2,000 lines or 16 levels.
 */
contents_cut: boolean, 
/**
 * The newest 200 events that name it, or a container while it was inside.
 */
events: Array<EpcEvent>, 
/**
 * The number of such events.
 */
total: number, 
/**
 * The firms behind the places and destinations of `events`.
 */
names: { [key in string]: Row }, };

export type ErasureLine = { 
/**
 * The hash of its request.
 */
id: string, 
/**
 * The partner that was erased, or the firm whose contact person was.
 */
row: Row, 
/**
 * Whether it was a contact person.
 */
contact: boolean, 
/**
 * The firm that asked for it.
 */
by: LocalText, 
/**
 * When it did.
 */
time: string, 
/**
 * The number of private fields.
 */
fields: number, 
/**
 * Of our own erasures: our firm, then every firm known to have been sent a copy.
 */
holders: Array<CopyHolder>, };

export type ErasurePreview = { 
/**
 * The person's name.
 */
name: LocalText, 
/**
 * The names, addresses and numbers that will be destroyed.
 */
values: Array<string>, 
/**
 * The number of versions of the profile that hold them.
 */
versions: number, 
/**
 * Other private fields, sealed texts, messages and documents that mention them; each is destroyed only if chosen.
 * A sealed text is listed for each subject that has it, and choosing one destroys it in all.
 */
mentions: Array<Mention>, 
/**
 * The number of drafts and entries of the import history from which they will be removed.
 */
local_entries: number, 
/**
 * The firms to which we sent them.
 */
holders: Array<LocalText>, 
/**
 * Whether a record holds the name in clear, which cannot be erased.
 */
in_clear: boolean, 
/**
 * The number of backups in the data folder. They are not changed.
 */
backups: number, 
/**
 * The folders that a rollback or repair has set aside and that hold the person. Their private data is deleted.
 */
set_aside: Array<string>, 
/**
 * The numbers of the business that still needs the partner's address, under `recall` and `unbilled`; under
 * `connection`, that of a connected partner, whose connection ends.
 */
unfinished: { [key in string]: Array<string> }, };

export type ErasureReceipt = { 
/**
 * When, by its clock.
 */
time: string, 
/**
 * The number of business documents that it retains.
 */
retained: number, 
/**
 * The signed statement, as section 27 of the protocol specifies it.
 */
signed: unknown, };

export type EtaSlip = { 
/**
 * The day of the first ETA.
 */
first: string, 
/**
 * The day of the present one.
 */
current: string, 
/**
 * The days between them; at least one.
 */
days: number, 
/**
 * It alerts: it is two days or more beyond what a person has accepted.
 */
is_open: boolean, };

export type EuDataSet = "H7" | "H1";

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
 * The instances and classes it names, as canonical GS1 Digital Links where they are GS1 keys; sorted, the first
 * 50, each 1–500 code points.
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

export type EventGoodsLine = { 
/**
 * `product`, `lot` or `serials`.
 */
kind: string, 
/**
 * The outcome.
 */
state: EventGoodsState, 
/**
 * The article or lot number, or else the identifier.
 */
number: string, 
/**
 * The product's name.
 */
product: string, 
/**
 * Of a lot its quantity, of serial numbers their count.
 */
quantity: Quantity | null, 
/**
 * The country of origin of a new lot.
 */
origin: string | null, 
/**
 * The key in the option `defaults` that supplies what the events leave out: `origin.GTIN` or `lot.GTIN`.
 */
option: string | null, 
/**
 * The message code of a remark.
 */
code: string | null, 
/**
 * The remark, in the requested language.
 */
reason: string | null, };

export type EventGoodsReport = { 
/**
 * New products.
 */
products: number, 
/**
 * New lots.
 */
lots: number, 
/**
 * New serial numbers.
 */
serials: number, 
/**
 * Lots that are corrected or voided.
 */
changed: number, 
/**
 * Products and lots that exist and stay as they are.
 */
matched: number, 
/**
 * Lines for which nothing can be created.
 */
skipped: number, 
/**
 * Containers whose contents the events state.
 */
containers: number, 
/**
 * The first 500 lines in each state.
 */
lines: Array<EventGoodsLine>, };

export type EventGoodsState = "skipped" | "new" | "changed" | "voided" | "matched";

export type EventGoodsView = { 
/**
 * `parent` (the container of the others), `seen`, `input` or `output`.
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
 * The amount as decimal text; none for instances or if the event gives none.
 */
amount: string | null, 
/**
 * Unit of UN/ECE Recommendation 20; none: pieces.
 */
unit: string | null, };

export type EventNamedView = { 
/**
 * Its role in the event.
 */
kind: string, 
/**
 * Canonical GS1 Digital Link, or another URI.
 */
id: string, };

export type EventTime = { 
/**
 * UTC.
 */
time: string, 
/**
 * Offset from UTC, `±hh:mm` between −12:00 and +14:00 (EPCIS 2.0 `eventTimeZoneOffset`).
 */
zone: string, };

export type EventView = { subject: string, 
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
 * The goods it names, at most 50.
 */
epcs: Array<string>, 
/**
 * The event as JSON text.
 */
event: string, 
/**
 * The party that captured it.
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
 * The business step: a CBV 2.0 term (`shipping`) or a URI.
 */
biz_step: string | null, 
/**
 * The goods' disposition afterwards: a CBV 2.0 term (`in_transit`) or a URI.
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
 * Every instance and class it names.
 */
goods: Array<EventGoodsView>, 
/**
 * Business documents; the kind is a CBV 2.0 term (`po`) or a URI, empty if none is given.
 */
documents: Array<EventNamedView>, 
/**
 * Source parties and places; the kind is `owning_party`, `possessing_party`, `location`, or a URI.
 */
sources: Array<EventNamedView>, 
/**
 * Destination parties and places, with the same kinds.
 */
destinations: Array<EventNamedView>, 
/**
 * It was declared erroneous and is retracted.
 */
declares_error: boolean, 
/**
 * All other members as a JSON object: extensions, `ilmd`, sensor elements. Empty if there are none.
 */
extensions: string, };

export type ExceptionCode = "delay" | "damage" | "shortage" | "seal" | "temperature" | "held" | "other";

export type ExceptionRaised = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The kind of exception.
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
 * Description, 1–1,000 code points.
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
 * How it was resolved, 1–1,000 code points.
 */
note: string, };

export type ExceptionView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The kind of exception.
 */
code: ExceptionCode, 
/**
 * Which packages.
 */
packages: Array<string>, 
/**
 * Description.
 */
note: string, 
/**
 * When.
 */
at: EventTime, 
/**
 * The record's author.
 */
author: string, };

export type ExchangePages = { 
/**
 * Of our own pending records. Those of peers may need an answer, and are on every page.
 */
waiting: number, 
/**
 * Of the rejected records.
 */
aside: number, 
/**
 * Of the documents, which are listed newest first; by default the first.
 */
documents?: number, };

export type ExchangeStatus = "signed" | "shared" | "agreed";

export type ExchangeTotals = { 
/**
 * Our own pending records.
 */
waiting: number, 
/**
 * Rejected records.
 */
aside: number, 
/**
 * Documents.
 */
documents: number, };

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
 * The time as of which the creditor can claim it; `None` unless it exceeds the amount claimed or met.
 */
claim_as_of: string | null, };

export type ExportBuyer = "consumer" | "business" | "warehouse";

export type ExportChoice = { 
/**
 * The mode, with its requirements.
 */
mode: ExportMode, 
/**
 * Whether a simplified declaration list suffices instead of a full declaration; `None` if the value is needed and
 * unknown.
 */
list?: boolean, };

export type ExportMode = { 
/**
 * The authority's code: `9610`.
 */
code: string, 
/**
 * Display name.
 */
name: LocalText, 
/**
 * When it applies, and its benefits.
 */
about: LocalText, 
/**
 * The regime under which it is declared; without one the mode is only listed.
 */
regime?: Regime, 
/**
 * The kinds of buyer it is for.
 */
buyers: Array<ExportBuyer>, 
/**
 * Only for online sales.
 */
online: boolean, 
/**
 * The documents that must accompany the declaration.
 */
needs: Array<PaperBeside>, 
/**
 * Fewest digits of the tariff code, in the simplified form.
 */
digits: number, 
/**
 * The value in fen up to which a simplified list suffices; above it, and for licensed goods, a full
 * declaration is needed.
 */
list_up_to?: number, 
/**
 * Its stable identifier: `eu-item-duty`.
 */
id: string, 
/**
 * Law or announcement.
 */
source: string, 
/**
 * The day the source was last reviewed.
 */
read: Day, 
/**
 * The confidence in its accuracy.
 */
confidence: Confidence, 
/**
 * First day in force.
 */
from?: Day, 
/**
 * First day no longer in force.
 */
until?: Day, };

export type ExportModes = { 
/**
 * The sale.
 */
sale: ExportSale, 
/**
 * The modes, best first.
 */
ways: Array<ExportChoice>, };

export type ExportReply = { 
/**
 * None if it discloses nothing about any party.
 */
disclosure?: Disclosure, 
/**
 * Of evidence, EPCIS events and the credential of a subject: the audience that it was made for.
 */
made_for?: AudienceParty, 
/**
 * Of a PDF: the firm for which its embedded evidence was made.
 */
addressee?: LocalText, 
/**
 * Of a PDF: true if evidence was requested and could not be obtained.
 */
evidence_omitted?: boolean, 
/**
 * Of a trade document: its revision, if it is issued.
 */
revision?: string, 
/**
 * True if it shows a new revision that is not issued: ask again without `dry_run` for the file to send.
 */
unissued?: boolean, 
/**
 * Of a trade document: what to know before it is sent.
 */
warnings?: Array<PaperWarning>, 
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

export type ExportSale = { 
/**
 * The kind of buyer.
 */
buyer: ExportBuyer, 
/**
 * Sold on a platform or in a shop online.
 */
online: boolean, 
/**
 * The value of the goods, in fen.
 */
fen?: number, };

export type FactsStated = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Its order.
 */
order: string, };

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
 * Its description.
 */
what: string, };

export type FeeKind = "mould" | "freight" | "insurance" | "other";

export type FeedEndpoint = { 
/**
 * Its settings.
 */
setting: FeedSetting, 
/**
 * Whether a token is saved.
 */
has_token: boolean, 
/**
 * How many numbers the last poll asked for.
 */
asked: number, 
/**
 * How many of them were answered with HTTP 404.
 */
not_found: number, 
/**
 * How many numbers it has yet to ask for.
 */
waiting: number, 
/**
 * Seconds until it may go on.
 */
pause_seconds: number, 
/**
 * The last poll.
 */
last: FeedRun | null, };

export type FeedFile = { 
/**
 * Its name.
 */
name: string, 
/**
 * What came of it.
 */
run: FeedRun, 
/**
 * Its open questions, which the preview of an import asks.
 */
questions?: number, };

export type FeedKey = "container" | "bill-of-lading" | "booking" | "any";

export type FeedOAuth = { 
/**
 * The URL that issues them.
 */
token_url: string, 
/**
 * Scopes, separated by spaces; may be empty.
 */
scope: string, 
/**
 * A header that repeats the client id in every request; may be empty.
 */
id_header: string, 
/**
 * Send id and secret by HTTP Basic, and not in the form.
 */
basic: boolean, };

export type FeedRun = { 
/**
 * When.
 */
at: string, 
/**
 * Events that were signed.
 */
new: number, 
/**
 * Events that were known.
 */
repeats: number, 
/**
 * Conflicts and unmatched events, which wait for a person.
 */
problems: number, 
/**
 * What went wrong; the counts are of what was read nevertheless.
 */
failed: UserError | null, };

export type FeedSetting = { 
/**
 * Our name for it, which identifies it.
 */
name: string, 
/**
 * Its URL; `/events` is appended if it is missing.
 */
url: string, 
/**
 * It is asked only about shipments whose carrier contains this text, or one of several between `|`; if
 * empty, about all open ones.
 */
carrier: string, 
/**
 * The number that it is asked for.
 */
key: FeedKey, 
/**
 * The header that carries the token; empty for `Authorization: Bearer`.
 */
header: string, 
/**
 * Minutes between two polls, 15–1,440.
 */
minutes: number, 
/**
 * None: 3.0.
 */
version?: FeedVersion, 
/**
 * Up to five headers, each of which carries the secret of its name.
 */
secret_headers?: Array<string>, 
/**
 * None if it takes fixed secrets.
 */
oauth?: FeedOAuth, 
/**
 * The most requests for events in any minute, 1–600; none: no limit.
 */
per_minute?: number, };

export type FeedVersion = "2.2" | "3.0";

export type FeedsPage = { 
/**
 * The watched folder; null if there is none.
 */
folder: string | null, 
/**
 * Why it cannot be listed.
 */
folder_failed: UserError | null, 
/**
 * Up to 20 of its files: those that could not be read, then the newest.
 */
files: Array<FeedFile>, 
/**
 * Whether their rows, and polled events, wait until a person has confirmed their reading.
 */
confirmed_only?: boolean, 
/**
 * How many of their readings nobody has confirmed.
 */
new_readings?: number, 
/**
 * The endpoints, by name.
 */
endpoints: Array<FeedEndpoint>, 
/**
 * Settings for known carriers, after public clients. None was tried against its carrier.
 */
presets: Record<string, FeedSetting>, };

export type FieldId = { 
/**
 * The field's name; of a sealed text, its token.
 */
name: string, 
/**
 * RecordId; of a message, its id.
 */
record: string, };

export type FileReading = { 
/**
 * All columns in the order of the sheet, unread ones included.
 */
columns: Array<Reading>, 
/**
 * Each distinct status that is understood, those that end or reverse a journey first. The others are questions.
 */
statuses: Array<Reading>, 
/**
 * Sums of the new documents and events that will be signed.
 */
totals: Array<ReadingTotal>, 
/**
 * How many of the columns and statuses nobody has confirmed.
 */
new: number, 
/**
 * How many statuses beyond the first 500 are left out. The import does not confirm them.
 */
unlisted: number, 
/**
 * Names the kind of sheet with its set of headers.
 */
layout: string, };

export type FilingAmended = { 
/**
 * The filing.
 */
filing: string, 
/**
 * The new declaration.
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
 * The grounds of the appeal.
 */
grounds: LocalText, 
/**
 * Whether the appeal was upheld; none while unanswered.
 */
upheld: boolean | null, 
/**
 * The authority's reason.
 */
reason: LocalText | null, };

export type FilingChangeView = { 
/**
 * Path into the declaration, such as `lines.0.tariff`. An added or removed line is one change, such as `lines.2`.
 */
path: string, 
/**
 * The old value; for a removed line, its product.
 */
before: string | null, 
/**
 * The new value; for an added line, its product.
 */
after: string | null, };

export type FilingClockView = { 
/**
 * When both the goods and their declaration were available to the authority.
 */
since: string, 
/**
 * Minutes since then, until the final decision.
 */
waited: number, 
/**
 * Minutes for which the goods were inspected, held or detained.
 */
held: number, };

export type FilingData = { 
/**
 * The data set of the declaration.
 */
data_set: EuDataSet, 
/**
 * Its elements.
 */
elements: Array<DataElement>, 
/**
 * The elements of the entry summary declaration, at house level.
 */
summary: Array<DataElement>, };

export type FilingDecisionView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The outcome.
 */
decision: Decision, 
/**
 * The version it was decided on.
 */
declaration: string, 
/**
 * The legal basis.
 */
basis: string, 
/**
 * The reason given.
 */
reason: LocalText, 
/**
 * Whether the declarant was at fault and no appeal has cleared it.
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
appeal: FilingAppealView | null, 
/**
 * True if the authority has corrected it as a slip.
 */
is_corrected?: boolean, 
/**
 * Of the decision in force: the last moment to correct it.
 */
correctable_until?: string, };

export type FilingDocuments = { 
/**
 * The files of the declaration, of answers and of shared notes.
 */
documents: Array<DocumentLine>, 
/**
 * How many more were signed that this device cannot read.
 */
awaited: number, 
/**
 * The text of each answer that has one, by RecordId; null if this device cannot read it.
 */
answers: { [key in string]: string | null }, };

export type FilingDraft = { 
/**
 * The customs regime it is drafted for.
 */
regime: Regime, 
/**
 * The body of `customs.filed`, as far as it is known.
 */
body: JsonValue, 
/**
 * Its private fields, as far as they are known.
 */
private: Record<string, unknown>, 
/**
 * The official code and source of each prefilled cell.
 */
cells: Array<PrefilledCell>, 
/**
 * Cells that have no value yet.
 */
missing: Array<string>, 
/**
 * China export modes for each kind of sale.
 */
ways: Array<ExportModes>, 
/**
 * The products of the orders, if no packing, file or receipt says what the shipment holds of them.
 */
assumed?: Array<AssumedGoods>, 
/**
 * What the supplier states, by article number, if the lines follow a goods receipt that differs.
 */
sent?: Array<[string, Quantity]>, };

export type FilingFormat = "wco" | "dms" | "sheet" | "ens" | "ens-sheet";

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
 * Parameters for calculating the landed cost.
 */
landing?: LandedCostOptions, };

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
 * The commercial description, 1–512 code points.
 */
description: string, 
/**
 * Country of origin, ISO 3166-1 alpha-2.
 */
origin: string, 
/**
 * The quantity.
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
 * The shipment, which propagates its events to the filing from now on.
 */
shipment: string, 
/**
 * The declaration.
 */
declaration: Declaration, };

export type FilingReceipts = { 
/**
 * Oldest first.
 */
receipts: Array<CustomsReceipt>, 
/**
 * The rejections and holds that still stand.
 */
open: Array<CustomsReceipt>, };

export type FilingRequestView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The requested document or information.
 */
what: LocalText, 
/**
 * Deadline for the answer.
 */
until: string, 
/**
 * Whether the request is still open.
 */
open: boolean, 
/**
 * The declarant's answer.
 */
answer: FilingAnswerView | null, };

export type FilingStatus = "declared" | "waiting" | "requested" | "inspected" | "held" | "detained" | "released" | "refused" | "withdrawn";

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
 * Differences from the previous version.
 */
changes: Array<FilingChangeView>, };

export type FilingView = { subject: string, 
/**
 * The declarant's reference.
 */
number: string, 
/**
 * The declarant.
 */
owner: string, 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Current status.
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
 * The authority's document requests, oldest first.
 */
requests: Array<FilingRequestView>, 
/**
 * The authority's decisions, oldest first.
 */
decisions: Array<FilingDecisionView>, 
/**
 * The reason for withdrawal, if the filing was withdrawn.
 */
withdrawn: string | null, 
/**
 * Processing times; none if the filing names no authority on this ledger.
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
 * The record of the offer.
 */
offer: string, 
/**
 * The lender that made the offer.
 */
lender: string, };

export type FinanceBalance = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The amount of the invoice.
 */
invoiced: number, 
/**
 * The advance.
 */
advance: number, 
/**
 * The fee.
 */
fee: number, 
/**
 * What the lender has confirmed of the buyer's payments. A waived rest is not among them.
 */
received: number | null, 
/**
 * What the seller has repaid: all that it owed when the lender confirmed repayment.
 */
repaid: number | null, 
/**
 * Received and repaid, less advance and fee. If it is negative, the seller owes it.
 */
to_seller: number | null, };

export type FinanceChecks = { 
/**
 * Its acceptance, the receipt of its goods and its pledge; or only that it is unknown.
 */
checks: Array<InvoiceCheck>, 
/**
 * For the seller what any of its lenders may not read, and for a lender what it may not.
 */
unshared: Array<UnsharedSubject>, };

export type FinanceDeclined = { 
/**
 * The request.
 */
finance: string, };

export type FinanceDrawn = { 
/**
 * The request.
 */
finance: string, 
/**
 * The time of payment.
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
 * The lender.
 */
lender: string, 
/**
 * How much of the invoice is advanced.
 */
advance: Bps, 
/**
 * The fee, as a share of the invoice.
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
 * The total fee, as a share of the invoice. The remainder goes to the seller once the buyer has paid.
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
 * The time of repayment.
 */
at: EventTime, };

export type FinanceRequested = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The invoice, which the buyer has acknowledged.
 */
invoice: string, 
/**
 * The lenders asked: neither the buyer nor the author; sorted, 1–8.
 */
lenders: Array<string>, };

export type FinanceStage = "asked" | "pledged" | "sent" | "drawn" | "repaid" | "ended";

export type FinanceView = { subject: string, 
/**
 * Own number of the seller.
 */
number: string, 
/**
 * The borrower.
 */
seller: string, 
/**
 * The invoice.
 */
invoice: string, 
/**
 * The invoice's payer.
 */
payer: PartyRef | null, 
/**
 * The invoice's due date, by which the loan must also be repaid.
 */
due: string | null, 
/**
 * The buyer has signed a receipt of goods for its order.
 */
received: boolean, 
/**
 * Whether the payee has confirmed full payment; while the invoice is pledged, the payee is the lender.
 */
paid: boolean, 
/**
 * Its stage.
 */
stage: FinanceStage, 
/**
 * While offers are requested: the code of the rule that now prevents financing the invoice.
 */
obstacle: string | null, 
/**
 * The lenders asked.
 */
lenders: Array<string>, 
/**
 * Those that have declined.
 */
declined: Array<string>, 
/**
 * Their newest offers; only the accepted one after acceptance.
 */
offers: Array<FinanceOfferView>, 
/**
 * Started days of arrears.
 */
arrears: number, };

export type FindingLevel = "contradiction" | "missing" | "look";

export type ForeignAmount = { 
/**
 * What has arrived.
 */
amount: number, 
/**
 * What banks kept.
 */
charges: number, 
/**
 * ISO 4217 code.
 */
currency: string, };

export type FoundBackup = { 
/**
 * Its own folder.
 */
path: string, 
/**
 * Whether it needs the passphrase or the recovery kit.
 */
encrypted: boolean, 
/**
 * Present on a daily backup of a colleague's computer, which cannot replace the main computer.
 */
of_colleague?: boolean, 
/**
 * Present if another backup in the folder knows a later root key of the firm.
 */
superseded?: boolean, 
/**
 * When it was written.
 */
written: string | null, 
/**
 * Absent from a backup of a release up to 0.5.0.
 */
holds?: BackupHoldings, };

export type FreePeriod = { 
/**
 * The last day without a charge.
 */
last_day: string, 
/**
 * The carrier named that day.
 */
is_stated: boolean, 
/**
 * The day that it counts from is not reported, so another stands in.
 */
is_estimated: boolean, 
/**
 * The charged days so far; null if they cannot be known.
 */
days_over: number | null, 
/**
 * Those days at the daily rate.
 */
cost: Money | null, };

export type FreeTime = { 
/**
 * Null while its number is not known.
 */
container: string | null, 
/**
 * In the terminal.
 */
demurrage: FreePeriod | null, 
/**
 * From the pick-up until the empty container is back.
 */
detention: FreePeriod | null, 
/**
 * The status to record next: `discharged`, `gate-out` or `empty-returned`.
 */
next: string | null, 
/**
 * Its entry on Home: `last-free-day`, `discharge-unknown`, `demurrage`, `empty-to-return` or `detention`.
 */
alert: string | null, };

export type FreightEdit = { 
/**
 * The master bill of lading or air waybill.
 */
master_bill?: string, 
/**
 * The carrier's booking number.
 */
booking?: string, 
/**
 * True for LCL, false for FCL.
 */
is_lcl?: boolean, 
/**
 * Free days in the terminal, at most 365.
 */
free_days?: number, 
/**
 * Free days from the pick-up.
 */
detention_days?: number, 
/**
 * Free days from the discharge to the return.
 */
combined_days?: number, 
/**
 * The end of the last free day.
 */
last_free_day?: string, 
/**
 * Demurrage per container and day.
 */
demurrage_rate?: Money, 
/**
 * Detention per container and day.
 */
detention_rate?: Money, };

export type FreightFacts = { 
/**
 * The master bill of lading or air waybill.
 */
master_bill: string | null, 
/**
 * The carrier's booking number.
 */
booking: string | null, 
/**
 * The firm that has ordered the transport, if the job names one.
 */
customer: string | null, 
/**
 * `FCL` or `LCL`.
 */
load: string | null, 
/**
 * One for all containers, or one for each if they differ; the one that is furthest behind first.
 */
lines: Array<CargoLine>, 
/**
 * That of each container that has any.
 */
free_time: Array<FreeTime>, };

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
 * The faults found.
 */
faults: Array<Fault>, 
/**
 * What cannot be opened, here or with the recovery kit alone. That is no damage, so it leaves `clean` as it is.
 */
warnings?: Array<UserError>, };

export type FurtherParcel = { order: string, number: string, stage: ParcelStage, follows: ParcelFollows, };

export type FurtherParcels = { 
/**
 * The orders that now hold the goods.
 */
orders: Array<string>, 
/**
 * Of the further parcels.
 */
numbers: Array<string>, problems: Array<ParcelProblem>, };

export type GapCode = "incomplete" | "shortage" | "shortage-deducted" | "voided-output" | "unknown-sender" | "linked-by-events" | "shipped-by-events" | "lot-unknown" | "possibly-same-lot" | "not-marked" | "sold-unpacked" | "late-holder" | "sold-earlier" | "sales-updating" | "making-unknown";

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

export type GoodsCertificate = { 
/**
 * What it says.
 */
terms: CertificateTerms, 
/**
 * The product or lot that it names.
 */
about: string, 
/**
 * Whether its issuer signed it; otherwise it was entered from paper.
 */
signed_by_issuer: boolean, 
/**
 * What names it in a [`ConformityChange`], if it is a publication.
 */
key: string | null, 
/**
 * Whether it holds on the day of the report.
 */
validity: Validity, 
/**
 * Who signed it, and whether it can be relied on. Earlier versions lack it.
 */
badge?: Badge, };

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
 * The partner entry that represents the author, if the record does not name the author's did:key.
 */
partner?: string, };

export type GoodsConformity = { 
/**
 * Its subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Its product's subject.
 */
product: string, 
/**
 * Its product's name.
 */
name: LocalText, 
/**
 * Its product's HS code.
 */
hs: string | null, 
/**
 * The result in each market.
 */
markets: Array<MarketConformity>, 
/**
 * Its certificates and those of its product.
 */
certificates: Array<GoodsCertificate>, };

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
 * The corrected quantity, for a lot.
 */
quantity?: Quantity, 
/**
 * The corrected place.
 */
place?: Place, 
/**
 * The corrected time.
 */
at?: EventTime, 
/**
 * In place of `at`: when a lot was counted or received whose day of making nobody knows; from rule set 6 on.
 */
counted?: EventTime, 
/**
 * The corrected country of origin, for a lot; from rule set 3 on.
 */
origin?: string, 
/**
 * The corrected maker of a lot without inputs, which may be the author; from rule set 3 on.
 */
maker?: PartyRef, 
/**
 * Explanation, 1–1,000 code points.
 */
note: string, };

export type GoodsIssue = { 
/**
 * If they have not, the other members are ignored.
 */
has_left: boolean, 
/**
 * The day on which they left; none: that of `unshipped-goods`.
 */
day?: string, 
/**
 * What has left, so the rest has not; none: all of them.
 */
lines?: Array<IssueLine>, 
/**
 * Country of origin of lots that are made because stock is short; none: the product's.
 */
origin?: string, 
/**
 * Where the goods come from that the stock lacks. Without it, a shortfall is refused with that question.
 */
shortfall?: ShortfallAnswer, };

export type GoodsReceipt = { 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * Packages sent, or offered to the firm.
 */
expected: number, 
/**
 * Packages received of those, damaged ones included.
 */
counted: number, 
/**
 * Packages missing.
 */
short: number, 
/**
 * Damaged packages and items.
 */
damaged: number, 
/**
 * Packages and items that are foreign or too many.
 */
surplus: number, 
/**
 * If packages are missing: the known marks that were not scanned.
 */
missing_marks: Array<string>, 
/**
 * The marks of damaged packages and items.
 */
damaged_marks: Array<string>, 
/**
 * The marks of foreign packages and items.
 */
surplus_marks: Array<string>, 
/**
 * The serial numbers that were scanned.
 */
serials: Array<string>, 
/**
 * Seal numbers at departure.
 */
seals_sent: Array<string>, 
/**
 * Seal numbers found.
 */
seals_found: Array<string>, 
/**
 * How they compare.
 */
seal: SealFinding, 
/**
 * Gross mass at departure.
 */
grams_sent: number | null, 
/**
 * Gross mass weighed.
 */
grams_found: number | null, 
/**
 * Whether they differ by more than 1 %.
 */
weight_differs: boolean, 
/**
 * The lines of the remarks.
 */
remarks: Array<string>, 
/**
 * The containers that were still under way. It then counts only a part, and misses nothing yet.
 */
awaited?: Array<string>, 
/**
 * The void receipts that it corrects, oldest first. Their photos belong to it.
 */
replaces?: Array<string>, };

export type GoodsReceiptDraft = { 
/**
 * None if the receipt will make one.
 */
shipment: string | null, 
/**
 * The purchase's shipments that have no receipt.
 */
open_shipments: Array<string>, 
/**
 * How far it is booked.
 */
status: GoodsReceiptStatus, 
/**
 * Its first count on the order, whose void takes the receipt back.
 */
record: string | null, 
/**
 * When the goods arrived.
 */
day: string, 
/**
 * The country of origin of new lots.
 */
origin: string | null, 
/**
 * Whether the shipment lacks its number of packages.
 */
lacks_packages: boolean, 
/**
 * Present if a count has found packages missing. Nobody knows what they held, so the lines propose nothing.
 */
is_counted_short?: boolean, 
/**
 * Whether the goods come from overseas, and neither a shipment nor the Incoterm says how.
 */
lacks_mode: boolean, 
/**
 * By product and lot.
 */
lines: Array<GoodsReceiptRow>, 
/**
 * Its note.
 */
note: string | null, 
/**
 * Whether its rejected goods were damaged in transit; absent if the supplier bears that risk.
 */
transit_damage?: boolean, 
/**
 * Where the stock does not follow it.
 */
differences: Array<ReceiptDifference>, 
/**
 * Changes with every receipt of the purchase.
 */
version: string, };

export type GoodsReceiptInput = { 
/**
 * The purchase.
 */
order: string, 
/**
 * Without it: the purchase's open shipment, or else a new one.
 */
shipment?: string, 
/**
 * Lets it make a shipment and lots for the goods of a member that has packed nothing yet.
 */
ahead?: boolean, 
/**
 * When the goods arrived. Without it: today, or the day of the receipt that is corrected.
 */
day?: string, 
/**
 * The country of origin of new lots; without it, their product's.
 */
origin?: string, 
/**
 * The day on which new lots were made, if it is known.
 */
made_on?: string, 
/**
 * How many packages came, if the shipment does not say; without it, their number stays unknown.
 */
packages?: number, 
/**
 * How the goods came, if the receipt makes their shipment. It is needed where the draft has `lacks_mode`.
 */
mode?: Mode, 
/**
 * Makes no lot for a product that has none in this delivery, because its lots were entered in another way.
 */
without_lots?: boolean, 
/**
 * A lot that is left out did not arrive.
 */
lines: Array<GoodsReceiptLine>, 
/**
 * The rejected goods were damaged in transit, at our risk. They are blocked, but the supplier owes no others.
 */
transit_damage?: boolean, 
/**
 * Confirms a receipt of all that was sent, or of nothing, although a count has found packages missing.
 */
despite_count?: boolean, 
/**
 * The supplier reads it too.
 */
note?: string, 
/**
 * From the draft. Refuses the receipt if the purchase has got another since.
 */
version?: string, };

export type GoodsReceiptLine = { 
/**
 * Our product, or the one that the purchase names.
 */
product: string, 
/**
 * The lot number on the cartons. Without it: the product's only lot, or a new one with the shipment's number.
 */
number?: string, 
/**
 * From the draft. With another `number`, a lot that the receipt has made is renumbered.
 */
lot?: string, 
/**
 * Rejected goods included.
 */
received: Quantity, 
/**
 * The part that is blocked until it is sent back or scrapped.
 */
rejected?: Quantity, 
/**
 * The expiry date; an empty text removes it.
 */
expires?: string, };

export type GoodsReceiptRow = { 
/**
 * Our product.
 */
product: string, 
/**
 * The product as the purchase names it.
 */
ordered_as: string, 
/**
 * The lot, if it exists.
 */
lot: string | null, 
/**
 * The number on its cartons.
 */
number: string, 
/**
 * Who has named it.
 */
source: LotSource, 
/**
 * What the supplier has sent, or else what a new receipt may expect of the product.
 */
expected: Quantity | null, 
/**
 * Rejected goods included.
 */
received: Quantity, 
/**
 * Also what has gone back since.
 */
rejected: Quantity, 
/**
 * The expiry date.
 */
expires: string | null, };

export type GoodsReceiptStatus = "new" | "awaiting-delivery" | "awaiting-arrival" | "to-complete" | "booked";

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
 * Lines: 1–500 distinct products of the order.
 */
lines: Array<ReceivedLine>, 
/**
 * For a correction: the previous totals of these products over all shipments. `lines` then holds the corrected
 * totals.
 */
instead?: Array<ReceivedLine>, 
/**
 * When it was counted.
 */
at: EventTime, };

export type GoodsRequirement = { 
/**
 * The rule's id.
 */
rule: string, 
/**
 * What it requires.
 */
name: LocalText, 
/**
 * The standard to propose for a new certificate.
 */
standard: string, 
/**
 * How it is met.
 */
state: RequirementState, 
/**
 * The last day of cover, or the first day of an upcoming rule.
 */
day: Day | null, 
/**
 * Why it does not apply.
 */
reason: string | null, 
/**
 * A valid certificate for it comes from an inspector that an operator vouches for.
 */
vouched?: boolean, 
/**
 * If a data sheet of ours would meet it and no certificate does: the attributes that it lacks, or none.
 */
missing_attributes?: Array<LocalText>, };

export type GoodsToShip = { 
/**
 * The product.
 */
product: string, 
/**
 * Its article number.
 */
number: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Its unit.
 */
unit: Unit, 
/**
 * What is ordered and not in another shipment; none without an order.
 */
open: Quantity | null, };

export type GrantEnded = { 
/**
 * The granted subject.
 */
subject: string, 
/**
 * The firm that could read it.
 */
reader: string, };

export type GrantGiven = { 
/**
 * The subject that may be read.
 */
subject: string, 
/**
 * The firm that may read it.
 */
reader: string, 
/**
 * Last moment to read it; without one, the grant lasts until it is ended.
 */
until?: string, };

export type GrantLine = { 
/**
 * The grant, including our unconfirmed records.
 */
grant: GrantView, 
/**
 * The granted subject's row; only its type and number if it is not held here.
 */
row: Row, 
/**
 * The name of the other firm.
 */
other: LocalText, 
/**
 * Its status.
 */
status: GrantStatus, };

export type GrantStatus = "starting" | "in-force" | "not-served" | "ending" | "ended";

export type GrantView = { 
/**
 * The granted subject.
 */
subject: string, 
/**
 * The firm that gave it.
 */
owner: string, 
/**
 * The firm that may read.
 */
reader: string, 
/**
 * When it was given.
 */
given: string, 
/**
 * Its last moment, if it was given with one.
 */
until: string | null, 
/**
 * When it was ended or expired; null while it is in force.
 */
ended: string | null, };

export type GrantsPage = { 
/**
 * Whether grants can be given: this is an alliance.
 */
available: boolean, 
/**
 * What we share with other firms.
 */
given: Array<GrantLine>, 
/**
 * What other firms share with us.
 */
received: Array<GrantLine>, };

export type GrantsView = { subject: string, 
/**
 * The firm that gave them.
 */
owner: string, 
/**
 * The firm that may read.
 */
reader: string, 
/**
 * The newest grant of each subject, in the order of the subjects.
 */
grants: Array<GrantView>, };

export type GroupPage = { 
/**
 * The group's `key`.
 */
key: string, 
/**
 * First entry, from 0. Beyond the end, the last page is given.
 */
offset: number, 
/**
 * 1–500.
 */
limit: number, };

export type GuaranteeAccepted = { 
/**
 * The guarantee.
 */
guarantee: string, 
/**
 * Its contract, which subscribes to the guarantee from now on.
 */
contract: string, };

export type GuaranteeCalled = { 
/**
 * The guarantee.
 */
guarantee: string, 
/**
 * Index of the clause in the contract, from 0.
 */
clause: number, 
/**
 * The amount of the clause already met; the call is in addition to it.
 */
met: Bps, 
/**
 * Share of the contract's value: at most the amount due and not yet called, and within the remaining cap.
 */
share: Bps, };

export type GuaranteeDebt = { 
/**
 * What the payee has yet to confirm, as a share of the contract's value.
 */
share: Bps, 
/**
 * The same in money; null if the amount is not known here.
 */
open: Money | null, 
/**
 * The part of that which the payer has reported, if any.
 */
reported: Money | null, 
/**
 * What the payee has confirmed, if anything.
 */
confirmed: Money | null, 
/**
 * Whether a payment's amount cannot be read here, so that it was calculated from its share or left out.
 */
is_estimate: boolean, 
/**
 * The step that we can take.
 */
step: GuaranteeStep | null, };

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
 * The side whose debts are guaranteed.
 */
debtor: string, 
/**
 * The other side: the beneficiary.
 */
creditor: string, 
/**
 * The maximum total, as a share of the contract's value.
 */
cap: Bps, 
/**
 * Last moment to call it.
 */
until: string, };

export type GuaranteePayment = { 
/**
 * The guarantee.
 */
guarantee: string, 
/**
 * Its contract.
 */
contract: string, 
/**
 * Index of the called clause, from 0.
 */
clause: number, 
/**
 * Who states what.
 */
payment: GuaranteeStep, 
/**
 * This payment as a share of the contract's value; 0 if it is less than a basis point.
 */
share: Bps, 
/**
 * Only with `received`: the contract already has this amount as met, and the record only says who paid.
 */
already_met: boolean, 
/**
 * The time of payment.
 */
at: EventTime, };

export type GuaranteePaymentInput = { 
/**
 * The guarantee.
 */
guarantee: string, 
/**
 * Index of the called clause, from 0.
 */
clause: number, 
/**
 * The step.
 */
step: GuaranteeStep, 
/**
 * The amount of this payment.
 */
amount: Money, 
/**
 * The day of payment; by default today.
 */
day?: string, 
/**
 * A note for the other firms.
 */
note?: string, };

export type GuaranteeReleased = { 
/**
 * The guarantee.
 */
guarantee: string, };

export type GuaranteeSheet = { 
/**
 * The contract's value by the order's prices, or as the guarantor entered it with its offer.
 */
own_value: Money | null, 
/**
 * One for each called clause.
 */
calls: Array<CalledClause>, };

export type GuaranteeStage = "offered" | "declined" | "standing" | "released";

export type GuaranteeStep = "paid" | "received" | "repaid" | "recovered";

export type GuaranteeView = { subject: string, 
/**
 * Own number of the guarantor.
 */
number: string, 
/**
 * The guarantor.
 */
guarantor: string, 
/**
 * The party whose debts are guaranteed.
 */
debtor: string, 
/**
 * The beneficiary.
 */
creditor: string, 
/**
 * The contract.
 */
contract: string, 
/**
 * Its stage.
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
 * The amount that can still be called.
 */
left: Bps, 
/**
 * The calls, one per clause.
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
 * Remark on any discrepancy, 1–500 code points.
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
 * The recipient; must be a party with a key (for a partner without one see [`CustodyStated`]).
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
 * Condition of the goods, 1–500 code points.
 */
condition?: string, };

export type Hazard = "serious" | "other" | "quality";

export type Holder = "clerk" | "device" | "kit";

export type HolderRole = "own" | "customer" | "supplier";

export type Home = { 
/**
 * Action required.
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
 * The next step of the sample's guided tour; null outside the sample or at its end.
 */
thread: HomeEntry | null, 
/**
 * The groups of like entries, in the order of the columns' entries.
 */
groups?: Array<HomeGroup>, };

export type HomeColumn = "now" | "waiting" | "watch";

export type HomeEntry = { 
/**
 * Message code: `offer-to-accept`, `draft`, `late`, `exception`, `recall`, `unsent`, `offer-unanswered`,
 * `certificate-expiring`, …
 */
code: string, 
/**
 * Subject to open, if any.
 */
subject: string | null, 
/**
 * Its table row.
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
 * Placeholder values.
 */
values: { [key in string]: string }, 
/**
 * Localised placeholder values.
 */
names: { [key in string]: LocalText }, 
/**
 * With `by_subject`: the other entries of its subject or recall, the most urgent first.
 */
further?: Array<HomeEntry>, };

export type HomeGroup = { 
/**
 * Names it in a request.
 */
key: string, 
/**
 * Where it is listed.
 */
column: HomeColumn, 
/**
 * How many entries it has in all.
 */
total: number, 
/**
 * The first one in this reply, from 0.
 */
offset: number, 
/**
 * How many are in this reply.
 */
shown: number, 
/**
 * The place of each of them in the one list of all columns, from 0.
 */
ranks: Array<number>, 
/**
 * The urgency of each of them.
 */
urgencies: Array<Urgency>, 
/**
 * That of its most urgent entry.
 */
urgency: Urgency, };

export type Identifier = { 
/**
 * The issuing register.
 */
scheme: IdentifierScheme, 
/**
 * The identifier as registered, without spaces.
 */
value: string, };

export type IdentifierScheme = "uscc" | "lei" | "eu-vat" | "gln" | "eori" | "cn-customs";

export type Identifiers = { 
/**
 * The merchant's identifier (M-PID, document code C127), 1–128 code points. On a listing, given only if it differs
 * from the product's number.
 */
merchant?: string, 
/**
 * The manufacturer's own (NS-PID, C128), 1–64 code points.
 */
manufacturer?: string, 
/**
 * A standard identifier such as a GTIN (S-PID, C129), 1–128 code points; without it Y081 (none exists) is
 * declared. On a listing, given only if it differs from the product's GTIN.
 */
standard?: string, };

export type ImpactGap = { 
/**
 * Which doubt; its message is `impact.gap.CODE`, with `{number}`.
 */
code: GapCode, 
/**
 * The lot or shipment.
 */
subject: string, 
/**
 * Its number.
 */
number: string, };

export type ImpactGoods = { 
/**
 * The lot's subject.
 */
lot: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The numbers that cartons may show which left before it was renumbered.
 */
former?: Array<string>, 
/**
 * The product's subject; empty if it is not disclosed to us.
 */
product: string, 
/**
 * Its article number.
 */
article: string, 
/**
 * Its name.
 */
name: LocalText, };

export type ImpactHolder = { 
/**
 * The did:key of a party or the subject of a partner; else the GLN or URI of a destination in EPCIS events, or
 * `unnamed`.
 */
id: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * ISO 3166-1 alpha-2.
 */
country: string | null, 
/**
 * What it is to us.
 */
role: HolderRole, 
/**
 * Its lines, added up for each product.
 */
totals: Array<ImpactTotal>, 
/**
 * One for each lot and shipment, and for our own stock of each lot.
 */
lines: Array<ImpactLine>, };

export type ImpactLine = { 
/**
 * Which lot.
 */
goods: ImpactGoods, 
/**
 * Where the goods are.
 */
stage: ImpactStage, 
/**
 * The shipment; none for the stock of a lot that we made.
 */
shipment: ImpactShipment | null, 
/**
 * What the shipment carried, or what was made.
 */
received: Quantity, 
/**
 * Of that, sent back.
 */
returned: Quantity, 
/**
 * Sent on to another holder.
 */
passed_on: Quantity, 
/**
 * Processed.
 */
used: Quantity, 
/**
 * Scrapped, or missing at a count or receipt.
 */
written_off?: Quantity, 
/**
 * What remains with the holder, or is on its way there. It may be zero.
 */
quantity: Quantity, 
/**
 * The serial numbers of the items among it, and of a series all that we have entered for the shipment; sorted.
 */
serials: Array<string>, };

export type ImpactLot = { 
/**
 * Which lot.
 */
goods: ImpactGoods, 
/**
 * It is ours, not a supplier's.
 */
own: boolean, 
/**
 * 0 for a faulty lot; otherwise the fewest processing steps from one.
 */
tier: number, 
/**
 * The day on which it was made.
 */
made: string | null, 
/**
 * False if only single items of it are affected.
 */
whole: boolean, 
/**
 * How much is affected: all that was made, or of another firm's lot all that was sent to us.
 */
quantity: Quantity, 
/**
 * With us, never sent out; rejected goods included.
 */
stock: Quantity, 
/**
 * Processed into other lots, which are listed too.
 */
used: Quantity, 
/**
 * Scrapped, or missing at a count or receipt.
 */
written_off?: Quantity, 
/**
 * In shipments without a recorded departure.
 */
packed: Quantity, 
/**
 * In shipments under way.
 */
in_transit: Quantity, 
/**
 * With customers.
 */
delivered: Quantity, 
/**
 * Back with us, or back with the supplier.
 */
returned: Quantity, 
/**
 * Its series of serial numbers, unless only single items are affected.
 */
series: Array<SerialSeries>, 
/**
 * How many serial numbers are affected: those of its items, and all of the series of a lot of ours.
 */
units: number, };

export type ImpactShipment = { 
/**
 * Its subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The consignor: a did:key, or the subject of a partner.
 */
consignor: string, 
/**
 * The customer's reference.
 */
reference: string | null, 
/**
 * The numbers of its orders.
 */
orders: Array<string>, 
/**
 * The numbers of its containers.
 */
containers?: Array<string>, 
/**
 * Where its route ends.
 */
destination: LocalText, 
/**
 * The day of its departure, else of its packing.
 */
day: string | null, 
/**
 * The day of its delivery.
 */
delivered: string | null, };

export type ImpactStage = "stock" | "packed" | "in-transit" | "delivered" | "returned" | "sold" | "lost";

export type ImpactTotal = { 
/**
 * The product's subject.
 */
product: string, 
/**
 * Its article number.
 */
article: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * What it has or is about to get.
 */
quantity: Quantity, };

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
 * The stored value is a correction by hand, or the file would put back an earlier value; and the cell was edited
 * since the last import, or its value is chosen.
 */
conflict: boolean, 
/**
 * The file's value will be signed.
 */
applied: boolean, };

export type ImportHistory = { 
/**
 * Newest first.
 */
imports: Array<PastImport>, 
/**
 * How many there are in all.
 */
total: number, };

export type ImportNote = { 
/**
 * Its message code.
 */
code: string, 
/**
 * The sheets, rows, columns or encoding it names.
 */
value: string, 
/**
 * The message, in the requested language.
 */
reason: string, };

export type ImportOptions = { 
/**
 * Name of the sheet of a workbook; none: the one named for the type, else the first with the needed columns.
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
 * Field → `point`, `comma`, `dmy`, `mdy` or `ymd`. The keys `numbers` and `dates` apply to all such columns. The
 * key `mode` sets the mode of new shipments that have none: `rail`, `sea`, `air`, `road` or `barge`. The keys
 * `currency`, `incoterm` and `weights` answer the questions on orders and packing lists.
 */
formats?: { [key in string]: string }, 
/**
 * Field → value for every row that has none. Unlike the defaults of a mapping, these do not apply to later files.
 */
defaults?: { [key in string]: string }, 
/**
 * The `id` of a question or reading → its answer. An empty one sets a remembered answer aside.
 */
answers?: { [key in string]: string }, 
/**
 * A person has seen the report's `reading`: starting the import confirms it for the whole firm.
 */
confirm?: boolean, 
/**
 * Rows wait while the reading of any column, or of their status, is not confirmed. Otherwise they wait only for a
 * column that was recognised by its values.
 */
confirmed_only?: boolean, 
/**
 * Import hidden rows too.
 */
hidden_rows?: boolean, 
/**
 * Conflicts, by row and field, in which the file's value is taken.
 */
overwrite?: Array<[number, string]>, 
/**
 * Take the file's value in every conflict. A cell that is as it was in the last import is no conflict.
 */
overwrite_all?: boolean, 
/**
 * Corrected cells. The previewed values include them; the report is that of the file itself.
 */
corrections?: Array<CorrectedCell>, 
/**
 * Store the events of an EPCIS file, and create no products, lots or serial numbers from them.
 */
events_only?: boolean, 
/**
 * Language of the report; none: that of the settings.
 */
language?: string, 
/**
 * List each code of a problem for this many rows, and none while the import runs; the other rows are counted.
 * None: list all.
 */
max_problems?: number, };

export type ImportPreview = { 
/**
 * The id to pass to `import-start`.
 */
import: string, 
/**
 * `epcis`, `events`, `shipments`, `products`, `partners`, `lots`, `orders`, `packing`, `invoices`.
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
 * The platform, if the file is a web shop's export. It then has no `columns`, and each order counts as one row.
 */
platform?: string, 
/**
 * The columns of a status sheet that are read as milestones.
 */
milestones?: Array<string>, 
/**
 * The `defaults` that were last given for a sheet of shipments with these headers. They are not applied.
 */
last_defaults?: { [key in string]: string }, 
/**
 * Preview of a table's rows.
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
 * Total rows to import.
 */
of: number, 
/**
 * The report so far.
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
 * The format that was chosen. The import cannot start until there is one.
 */
chosen: string | null, };

export type ImportReport = { 
/**
 * Rows or events in the file.
 */
rows: number, 
/**
 * Number of valid ones.
 */
accepted: number, 
/**
 * Errors of the rejected ones.
 */
refused: Array<RowProblem>, 
/**
 * Warnings about accepted ones.
 */
doubtful: Array<RowProblem>, 
/**
 * The rejected rows that `max_problems` leaves out.
 */
unlisted_refused?: Array<UnlistedRows>, 
/**
 * The rows with warnings that `max_problems` leaves out.
 */
unlisted_doubtful?: Array<UnlistedRows>, 
/**
 * The values, columns and totals that were not understood, with their answers so far.
 */
questions?: Array<ValueQuestion>, 
/**
 * How many questions `max_problems` leaves out.
 */
unlisted_questions?: number, 
/**
 * All rows below a sheet's header by outcome: `imported`, `unchanged`, `refused`, `waiting`, or why they are left out.
 */
tally?: { [key in string]: number }, 
/**
 * What the columns and statuses are taken to mean, and the totals that result.
 */
reading?: FileReading, 
/**
 * When this exact file was imported before, if it was.
 */
already_imported: string | null, 
/**
 * Notes on the file as a whole; absent if there are none.
 */
notes?: Array<ImportNote>, 
/**
 * For status events: their outcomes, with the first 500 lines of each. Conflicts and unmatched ones are also refused.
 */
status?: StatusReport, 
/**
 * For an EPCIS file: the products, lots and serial numbers that its events come to.
 */
goods?: EventGoodsReport, };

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
 * Its differences from the stored values.
 */
changes: Array<ImportChange>, };

export type ImportValue = { "type": "text", "value": string } | { "type": "number", "value": string } | { "type": "mass", "value": string } | { "type": "day", "value": string } | { "type": "time", "value": EventTime } | { "type": "place", "value": Place } | { "type": "unit", "value": Unit } | { "type": "mode", "value": Mode } | { "type": "modes", "value": Array<Mode> } | { "type": "roles", "value": Array<Role> } | { "type": "firm", "value": { 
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

export type IncompleteAspect = { 
/**
 * Its name in the model.
 */
aspect: string, 
/**
 * The attributes that its schema requires, and that are missing or do not fit it.
 */
missing: Array<LocalText>, };

export type Incoterm = "EXW" | "FCA" | "CPT" | "CIP" | "DAP" | "DPU" | "DDP" | "FAS" | "FOB" | "CFR" | "CIF";

export type InquiryStage = "asked" | "consented" | "refused" | "read" | "proved" | "proof-read";

export type InquiryView = { subject: string, 
/**
 * The inquirer's own number.
 */
number: string, 
/**
 * The inquirer.
 */
by: string, 
/**
 * The party whose report is requested.
 */
about: string, 
/**
 * The purpose of the inquiry.
 */
purpose: Purpose, 
/**
 * Its stage.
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
 * Whether it expired unanswered.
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
 * The inspector, if not the author.
 */
inspector?: PartyRef, 
/**
 * The certificate.
 */
certificate?: CertificateReference, 
/**
 * The contract for which it was made, which is notified of the outcome.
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
 * The inspector, if not the author.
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

export type Instalment = { 
/**
 * Its share of the total. The shares of a schedule add up to 10,000.
 */
share: Bps, 
/**
 * When it is due.
 */
due: PaymentTrigger, 
/**
 * Days from that event, 0–180.
 */
days: number, };

export type InvitationReply = { 
/**
 * The file.
 */
file: GeneratedFile, 
/**
 * The invitation as a text to paste. Whatever takes the file takes this too.
 */
link: string, };

export type InvoiceAnswered = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * Whether the buyer acknowledges the debt. A disputed invoice can be answered again; an acknowledgement is final.
 */
owed: boolean, 
/**
 * The amount answered: the invoice's commitment.
 */
amount?: string, };

export type InvoiceBalance = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The invoice's total, before the deposit.
 */
total: number, 
/**
 * The total less the deposit that it sets off.
 */
amount: number, 
/**
 * What credit notes take off that amount.
 */
credited: number, 
/**
 * Confirmed payments with their bank charges, less refunds.
 */
paid: number, 
/**
 * The rest that the payee waived.
 */
written_off: number, 
/**
 * RecordId of the confirmation that waived it.
 */
waived_by?: string, 
/**
 * Still to pay; negative if the seller owes it.
 */
open: number, 
/**
 * Payments that only the buyer has reported. They are part of `open`.
 */
reported: number, 
/**
 * The day of the last payment, once it is settled.
 */
paid_on: string | null, 
/**
 * Days from the due date to `paid_on`, or to today while something is open; 0 if not late.
 */
days_late: number, };

export type InvoiceCheck = { 
/**
 * Its result.
 */
finding: InvoiceFinding, 
/**
 * Whether a lender can rely on it. A receipt passes only without a concern, and if a hold would be known.
 */
passed: boolean, 
/**
 * The firm that signed the record behind it.
 */
by: LocalText | null, 
/**
 * When the ledger recorded that.
 */
at: string | null, };

export type InvoiceFinding = "invoice-unknown" | "accepted" | "not-accepted" | "received" | "partly-received" | "not-received" | "receipt-unknown" | "not-pledged" | "pledged-here" | "pledged-elsewhere";

export type InvoiceMatch = { 
/**
 * The number of the purchase, and of those that share an undivided invoice with it.
 */
number: string, 
/**
 * The purchase's ISO 4217 code.
 */
currency: string, 
/**
 * The invoices less their credit notes.
 */
invoiced: number, 
/**
 * The goods that we have accepted and kept, at the agreed prices; of invoices with lines, only their goods.
 */
accepted: number, 
/**
 * What is invoiced for goods that are still to come, unless there are differences.
 */
awaited: number, 
/**
 * The excess, then the products that explain it; empty if there is none.
 */
differences: Array<SigningEffect>, 
/**
 * An invoice is left out, because it has another currency or cannot be read here.
 */
is_partial: boolean, };

export type InvoicePaid = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * When the money was sent.
 */
at: EventTime, };

export type InvoiceSheet = { 
/**
 * Subject.
 */
subject: string, 
/**
 * The seller's own number.
 */
number: string, 
/**
 * The record that issued it.
 */
record: string, 
/**
 * Its first order; empty if it has none.
 */
order: string, 
/**
 * Its further orders.
 */
more_orders?: Array<string>, 
/**
 * The seller has taken it back, so nothing is left to pay.
 */
void?: boolean, 
/**
 * The issuer's did:key.
 */
seller: string, 
/**
 * The debtor.
 */
buyer: PartyRef, 
/**
 * When it was issued.
 */
made: string, 
/**
 * Its date.
 */
day: string, 
/**
 * The last day for payment.
 */
due: string, 
/**
 * Current status.
 */
standing: InvoiceStatus, 
/**
 * Whether it is void, or credit notes take back all of it. The ledger knows no amounts, so `standing` does not say.
 */
cancelled: boolean, 
/**
 * The did:key of the payee while it is pledged.
 */
lender: string | null, 
/**
 * What it bills; none if it names only an amount.
 */
billed: Billed | null, 
/**
 * What is left; none if its amount is not disclosed to us.
 */
balance: InvoiceBalance | null, 
/**
 * Payments and refunds, oldest first.
 */
payments: Array<PaymentLine>, 
/**
 * Credit notes, oldest first.
 */
credit_notes: Array<CreditNote>, 
/**
 * The account to pay into; none while a lender is the payee, and in lists of invoices.
 */
bank: BankNotice | null, 
/**
 * Set if this device lacks its amount, or that of a payment or credit note, so that `balance` may be wrong.
 */
is_incomplete?: boolean, 
/**
 * Set if a part of it is paid, the rest is open, and no dispute or unconfirmed payment says more.
 */
is_part_paid?: boolean, };

export type InvoiceSplit = { 
/**
 * Its share of the deposit, received or not.
 */
deposit: number, 
/**
 * What is still to come of that share.
 */
deposit_open: number, 
/**
 * The total less the deposit.
 */
balance: number, };

export type InvoiceStatus = "open" | "owed" | "disputed" | "reported" | "settled";

export type InvoiceView = { subject: string, 
/**
 * The seller's own number.
 */
number: string, 
/**
 * The issuer.
 */
seller: string, 
/**
 * The debtor.
 */
buyer: PartyRef, 
/**
 * Its first order; empty if it has none.
 */
order: string, 
/**
 * Its further orders.
 */
more_orders?: Array<string>, 
/**
 * The seller has taken it back, so nothing is left to pay.
 */
void?: boolean, 
/**
 * The record that issued it; its private `amount` is the sum due.
 */
record: string, 
/**
 * When it was issued.
 */
made: string, 
/**
 * Payment deadline.
 */
due: string, 
/**
 * Current status.
 */
standing: InvoiceStatus, 
/**
 * The buyer's answer: acknowledged or disputed.
 */
owed: boolean | null, 
/**
 * The deadline has passed and it is not settled.
 */
overdue: boolean, 
/**
 * The loan that it is pledged to.
 */
pledged: string | null, 
/**
 * The payee while it is pledged.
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
 * For which order. From rule set 3 on it may have none, and then names its buyer.
 */
order?: string, 
/**
 * Further orders of the same buyer: 1–19, sorted; from rule set 3 on.
 */
more_orders?: Array<string>, 
/**
 * True if it has no order and was issued outside this ledger, so that its void frees the number.
 */
opening?: boolean, 
/**
 * The buyer, if it is not the party that created the order.
 */
buyer?: PartyRef, 
/**
 * Payment deadline.
 */
due: string, 
/**
 * The departure that the payment terms count from, if it is still to come; from rule set 2 on.
 */
after_departure?: AfterDeparture, 
/**
 * The order's payment period, counted from the invoice's own date; from rule set 3 on.
 */
payment_period?: PaymentPeriod, };

export type IssueLine = { 
/**
 * The product.
 */
product: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * The number of the lot; none: those that expire first, then the oldest.
 */
lot?: string | null, };

export type IssuedPaper = { 
/**
 * Its type.
 */
paper: PdfKind, 
/**
 * The subject with which it is printed.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * By rising number.
 */
revisions: Array<PaperRevision>, 
/**
 * The number of the next revision.
 */
next: number, 
/**
 * What it is about is void or cancelled.
 */
cancelled: boolean, 
/**
 * Why it should be revised.
 */
outdated: PaperWarning | null, };

export type Issuer = { 
/**
 * Its did:key; null if it is not disclosed.
 */
party: string | null, 
/**
 * Its name; empty if it is not known.
 */
name: LocalText, 
/**
 * The roles that it has given itself.
 */
roles: Array<Role>, 
/**
 * What its word is worth.
 */
standing: IssuerStanding, 
/**
 * The names of the operators whose word counts.
 */
vouched_by: Array<LocalText>, };

export type IssuerStanding = "vouched" | "vouched-by-owner" | "not-vouched" | "owner" | "unknown";

export type Journey = { 
/**
 * Names of the goods packed, each once, and the lot's or piece's own number.
 */
goods: Array<[LocalText, string]>, 
/**
 * Its origin and destination.
 */
ends: [Place, Place] | null, 
/**
 * The consignor; null if the file names none.
 */
consignor: LocalText | null, 
/**
 * The consignee.
 */
consignee: LocalText | null, };

export type JsonValue = number | string | boolean | Array<JsonValue> | { [key in string]: JsonValue } | null;

export type KeptSubject = { 
/**
 * The subject.
 */
row: Row, 
/**
 * Why. The value `blocker` is the later record that rests on it.
 */
reason: UserError, };

export type KeyAuthority = "root" | "granted" | "ended" | "waiting";

export type KeyChange = { 
/**
 * When it was replaced.
 */
time: string, 
/**
 * The first 20 of those that are found among the daily backups and in the data folder.
 */
earlier: Array<string>, 
/**
 * How many are found.
 */
earlier_count: number, };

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
 * Its display name; empty for root keys.
 */
label: string, 
/**
 * A numbered label, such as "Computer 2", in the user's language.
 */
translated_label?: string, 
/**
 * The person who works with it.
 */
name?: string, 
/**
 * The role that has exactly its kinds.
 */
role?: ColleagueRole, 
/**
 * Kinds it may sign.
 */
kinds: Array<string>, 
/**
 * Block of the record that granted it; it is valid from the next block.
 */
height: number, 
/**
 * Witnessed time of that block.
 */
since: string | null, 
/**
 * Last witnessed time at which it is valid; null: until revoked.
 */
until: string | null, 
/**
 * The status of its mandate.
 */
standing: MandateStatus, 
/**
 * Block of the record that ended it; it was valid up to that block.
 */
revoked_height: number | null, 
/**
 * Witnessed time of that block.
 */
revoked: string | null, 
/**
 * Records that it signed since this time are suspect.
 */
suspected_since: string | null, 
/**
 * It is not revoked, and was granted or extended while the root key may have been stolen.
 */
doubtful: boolean, 
/**
 * Whether it is stored on this machine.
 */
here: boolean, };

export type KeysPage = { 
/**
 * did:key of the firm, which never changes.
 */
party: string, 
/**
 * The current root key; null until the firm is registered and synced.
 */
root: KeyLine | null, 
/**
 * The current recovery kit.
 */
kit: KitLine | null, 
/**
 * A kit that was created here and is not registered yet.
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
 * Unconfirmed records about keys.
 */
pending: Array<PendingKey>, 
/**
 * The open invitations to colleagues that were made here.
 */
invitations: Array<ColleagueInvitation>, 
/**
 * The default folder for recovery sheets.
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
 * When it was registered on the ledger (witnessed time); null if it is not yet.
 */
named: string | null, 
/**
 * It was registered while the root key may have been stolen.
 */
doubtful: boolean, 
/**
 * When it was made here; null if elsewhere.
 */
made: string | null, 
/**
 * When its phrase was last tested successfully here; null if never.
 */
tried: string | null, 
/**
 * The path of the recovery sheet, while that file exists.
 */
file: string | null, };

export type KitTestResult = { 
/**
 * did:key derived from the phrase.
 */
key: string, 
/**
 * As printed on the kit.
 */
fingerprint: string, 
/**
 * True if the kit is on the ledger; false if it was created here and is not registered yet.
 */
named: boolean, };

export type KnownReading = { 
/**
 * Its `id` is the one for `import-readings-confirm`. It has no samples or rows.
 */
reading: Reading, 
/**
 * It is the remembered answer to a question, such as the match of an article.
 */
is_answer: boolean, 
/**
 * A typed text may take the place of its choices. If an import cannot use it, that import asks again.
 */
accepts_text: boolean, 
/**
 * The file or endpoint in which it was met.
 */
source: string, };

export type KnownReadings = { 
/**
 * New ones first, and among them the decisive ones.
 */
readings: Array<KnownReading>, 
/**
 * How many match.
 */
total: number, };

export type LabelAnswer = { 
/**
 * The answer.
 */
state: LabelState, 
/**
 * What else is true of it: a recalled unit may be destroyed or copied too.
 */
also: Array<LabelState>, 
/**
 * The serial on it.
 */
serial: string | null, 
/**
 * Whether the goods are ours; null if not even their product is known.
 */
is_own: boolean | null, 
/**
 * Whether it is unknown only because the maker's list of serials is not here.
 */
is_undecided: boolean, 
/**
 * Set if that list is here, but cannot be read until the keys are unlocked.
 */
needs_unlock?: boolean, 
/**
 * The open alarms of a unit of ours.
 */
alarms: Array<SerialAlarm>, 
/**
 * When a unit of ours was first sold or claimed.
 */
sold: string | null, };

export type LabelDrawing = { 
/**
 * Width and height.
 */
size: [number, number], 
/**
 * Black rectangles, each a corner and a size.
 */
bars: Array<[[number, number], [number, number]]>, 
/**
 * Its text.
 */
lines: Array<LabelDrawingLine>, 
/**
 * What the barcode holds, readably.
 */
content: string, };

export type LabelDrawingLine = { 
/**
 * The start of its baseline.
 */
at: [number, number], 
/**
 * The font size in half points.
 */
half_points: number, 
/**
 * Whether it is emphasised.
 */
bold: boolean, 
/**
 * The text.
 */
text: string, };

export type LabelFile = { 
/**
 * The file.
 */
file: GeneratedFile, 
/**
 * How many labels it has.
 */
count: number, 
/**
 * The serial number with which the next file begins, if any are left.
 */
next: string | null, 
/**
 * The labels hold the address of a page that is not known to be online and current.
 */
is_page_missing: boolean, };

export type LabelFormat = "pdf" | "zpl" | "csv";

export type LabelRequest = { 
/**
 * The subject, or our lot or article number.
 */
subject: string, 
/**
 * Where our passports are on the web; it is remembered. None: the remembered one.
 */
base_url?: string, 
/**
 * Only the series that this record made.
 */
series?: string, 
/**
 * Labels of the lot itself, though it has serial numbers.
 */
without_serials?: boolean, 
/**
 * The serial number to begin with.
 */
from?: string, 
/**
 * At most so many serial numbers; without any, the number of copies.
 */
count?: number, 
/**
 * The barcode.
 */
symbol?: LabelSymbol, 
/**
 * `a4-8`, `a4-21`, `a4-24`, `a4-40` or `a4-65` labels on a sheet, or a roll as `WIDTHxHEIGHT` in millimetres. None:
 * `a4-24`, and for ZPL `60x40`.
 */
stock?: string, 
/**
 * The first free position on the first sheet, from 1.
 */
start?: number, 
/**
 * The file.
 */
format?: LabelFormat, 
/**
 * Of a thermal printer: 203, the default, 300 or 600.
 */
dpi?: number, 
/**
 * Print each unit's hidden code.
 */
hidden_code?: boolean, 
/**
 * `en`, the default, `zh` or `de`.
 */
language?: string, };

export type LabelState = "genuine" | "copied" | "recalled" | "destroyed" | "unknown";

export type LabelStock = "a4" | "thermal";

export type LabelSymbol = "qr" | "datamatrix" | "gs1-128";

export type LandPlot = { 
/**
 * Its name; may be empty.
 */
name: string, 
/**
 * Its producer, if its file names one.
 */
producer?: string, 
/**
 * Its area, if stated.
 */
hectares: Decimal | null, 
/**
 * Longitude and latitude in millionths of a degree: one point, or a closed ring.
 */
points: Array<[number, number]>, };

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
 * The sum of all known amounts.
 */
total: number, 
/**
 * Whether every amount is known; otherwise the total is a lower bound.
 */
complete: boolean, 
/**
 * Fees that may be due but are switched off in the rule packs, if there are any. The total lacks them.
 */
unconfirmed?: Array<Charge>, };

export type LandedCostOptions = { 
/**
 * How value added tax is paid: `F48`, `F49`, `F53`.
 */
vat?: string, 
/**
 * Under IOSS: the duty is not charged at the sale, and so bears no VAT.
 */
seller_bears_duty?: boolean, 
/**
 * Another country of destination.
 */
destination?: string, 
/**
 * Ordinary rates of duty by tariff code.
 */
rates: { [key in string]: Bps }, };

export type LastLot = { 
/**
 * The number on its cartons.
 */
number: string, 
/**
 * Where it was made.
 */
place: Place, 
/**
 * How much was made.
 */
made: Quantity, 
/**
 * Without their lots, which are the next one's to state.
 */
materials: Array<UsedMaterial>, };

export type LastNumber = { 
/**
 * Which documents, as in `number-series`, or `sscc`.
 */
series: string, 
/**
 * As it is on the document; empty if none was sent out since the backup.
 */
number: string, };

export type LastNumbers = { 
/**
 * The time of the backup's newest entry.
 */
since: string, 
/**
 * Those with one running counter.
 */
series: Array<SeriesProgress>, };

export type Lateness = { 
/**
 * The agreed date, or else the earliest ETA of what is still awaited.
 */
deadline: string, 
/**
 * False if only the ETA lies beyond it.
 */
is_past: boolean, 
/**
 * The latest ETA.
 */
eta: string | null, };

export type LaterCount = { 
/**
 * The number of the lot.
 */
lot: string, 
/**
 * The day of the count.
 */
day: string, 
/**
 * What was counted.
 */
counted: Quantity, 
/**
 * What the books had then.
 */
booked: Quantity, };

export type LeftOut = { 
/**
 * The other visible sheets that are not empty.
 */
sheets: Array<string>, 
/**
 * Hidden or filtered rows, by their numbers.
 */
hidden_rows: Array<number>, 
/**
 * Hidden columns, each by its letter and first text.
 */
hidden_columns: Array<string>, };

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
 * Mode of transport.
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

export type LendingAgeing = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * In all.
 */
total: number, 
/**
 * The part that is agreed and not yet paid out.
 */
awaiting_payout: number, 
/**
 * The other positions that are 0, 1–30, 31–60, 61–90 and more days in arrears.
 */
buckets: Array<number>, };

export type LendingAlert = "arrears" | "limit" | "return" | "dispute" | "recall" | "goods" | "called" | "recourse";

export type LendingAssessment = { 
/**
 * Set if this device cannot read our limits, so that no exposure shows one.
 */
lacks_limits?: boolean, 
/**
 * The borrower, then the debtor; none if we are not the lender.
 */
firms: Array<AssessedFirm>, 
/**
 * While it is undecided: the amount of the invoice or loan.
 */
asked: Money | null, 
/**
 * Returns, disputes and recalls that concern the invoice.
 */
alerts: Array<LendingAlert>, };

export type LendingBook = { 
/**
 * Set if this device cannot read our limits, so that no exposure shows one.
 */
lacks_limits?: boolean, 
/**
 * The numbers of the positions with a correction that is asked for and not made yet, if any.
 */
under_correction?: Array<string>, 
/**
 * The longest in arrears first, then by due day.
 */
positions: Array<LendingPosition>, 
/**
 * Our offers that await an answer, the first to lapse first.
 */
offers: Array<LendingOffer>, 
/**
 * For each firm and currency with a position or a limit.
 */
exposures: Array<LendingExposure>, 
/**
 * For each currency.
 */
ageing: Array<LendingAgeing>, };

export type LendingExposure = { 
/**
 * The firm.
 */
firm: LendingFirm, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * In all.
 */
total: number, 
/**
 * The part that it owes as the buyer of financed invoices.
 */
as_debtor: number, 
/**
 * Our limit.
 */
limit: number | null, };

export type LendingFirm = { 
/**
 * The firm.
 */
id: PartyRef, 
/**
 * Its name.
 */
name: LocalText, };

export type LendingOffer = { 
/**
 * Subject.
 */
subject: string, 
/**
 * `finance`, `loan` or `guarantee`.
 */
type: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The firm that would owe us, or that we would guarantee for.
 */
borrower: LendingFirm, 
/**
 * The advance, principal or cap. Null if the amount is not known here.
 */
amount: Money | null, 
/**
 * The last moment to accept it.
 */
until: string, };

export type LendingPosition = { 
/**
 * Subject.
 */
subject: string, 
/**
 * `finance`, `loan` or `guarantee`.
 */
type: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Its status, as in its table.
 */
status: string, 
/**
 * The firm that owes us, or that we guarantee for.
 */
borrower: LendingFirm, 
/**
 * The buyer who pays a financed invoice.
 */
debtor: LendingFirm | null, 
/**
 * What we have at risk: principal, advance, or what can be called, was called or is to be recovered.
 * Null if the amount is not known here.
 */
outstanding: Money | null, 
/**
 * Of a financing whose advance is paid out.
 */
balance?: FinanceBalance, 
/**
 * Whether it is a loan or an advance that is agreed and not yet paid out.
 */
awaits_payout: boolean, 
/**
 * The next due day; for a guarantee its last day.
 */
due: string | null, 
/**
 * Days in arrears.
 */
days_late: number, 
/**
 * Its alerts.
 */
alerts: Array<LendingAlert>, };

export type LetterDelivery = { 
/**
 * Our partner's subject.
 */
partner: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * What has become of it.
 */
state: DeliveryState, 
/**
 * When it was written.
 */
written: string, 
/**
 * Whether the partner has sent another version, which we have not entered.
 */
differs: boolean, };

export type LetterheadSettings = { 
/**
 * The logo: a PNG or JPEG of at most 200 KiB and 1,200 pixels a side, base64.
 */
logo: string, 
/**
 * The company stamp, like the logo.
 */
stamp: string, 
/**
 * The signature, like the logo.
 */
signature: string, 
/**
 * The name and position of the person who signs, at most 100 characters.
 */
signatory: string, 
/**
 * Lines below the address, such as telephone and e-mail, at most 300 characters in all.
 */
contact: Array<string>, 
/**
 * The general terms of sales contracts, at most 10,000 characters in all; empty for the standard ones.
 */
contract_terms: Array<string>, };

export type Lifecycle = "active" | "archived" | "cancelled";

export type LightNodeStatus = { 
/**
 * Subjects that are followed: their records are here, complete up to the newest certified header that a validator has shown.
 */
subjects: number, 
/**
 * How many of them await their first response.
 */
waiting: number, 
/**
 * The end of its trusting period, unless it reaches a validator before.
 */
good_until: string, };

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
 * The line's share of the order value, used to weight shortfalls. Either all lines have one, totalling 10,000, or
 * none does and all weigh the same.
 */
share?: Bps, };

export type LineColumn = "number" | "name" | "quantity" | "unit" | "price" | "amount" | "discount" | "cartons" | "per-carton" | "customer-article" | "text" | "ignored";

export type LineDetails = { 
/**
 * The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
 */
selling_unit?: SellingUnit, 
/**
 * The buyer's number for the product, 1–60 characters.
 */
customer_article?: string, };

export type LineProduct = { "known": string } | { "new": { 
/**
 * Its article number.
 */
number: string, 
/**
 * Its name.
 */
name: LocalText, } };

export type LinesSource = { 
/**
 * Text from a spreadsheet or a mail.
 */
text?: string, 
/**
 * An XLSX, XLS, ODS, CSV or HTML file, base64.
 */
file?: string, 
/**
 * The firm whose products are meant; without it, ours.
 */
seller?: string, 
/**
 * The customer whose article numbers also identify products.
 */
customer?: PartyRef, 
/**
 * What each column holds; without it, that is detected.
 */
columns?: Array<LineColumn>, 
/**
 * It is a price list, whose lines need no quantity.
 */
price_list?: boolean, };

export type LinkPreview = { 
/**
 * The name that the inviter gives itself.
 */
inviter: LocalText, 
/**
 * Its name for the firm that it has invited.
 */
invited: LocalText | null, 
/**
 * Our partner for the inviter; null if one is added.
 */
partner: string | null, 
/**
 * What contradicts the files that we have taken before.
 */
conflict: UserError | null, };

export type ListFilter = { 
/**
 * Shipments on this train or voyage; case and spaces do not matter.
 */
conveyance?: string, 
/**
 * With `conveyance`: only its run of this day. An empty text is the run without a date.
 */
run?: string, 
/**
 * Shipments from or to the party or partner with this subject.
 */
party?: string, 
/**
 * Rows with any of these numbers or codes; for shipments also containers, bills of lading and references.
 */
numbers?: Array<string>, 
/**
 * Only these subjects.
 */
subjects?: Array<string>, };

export type ListFormat = "xlsx" | "csv";

export type ListPeriod = { 
/**
 * The first day, `2027-03-01`.
 */
from?: string, 
/**
 * The last day.
 */
to?: string, };

export type ListPrice = { 
/**
 * Our article number.
 */
number: string, 
/**
 * The least quantity, in whole units of the product.
 */
from: number, 
/**
 * The price of a unit.
 */
price: UnitPrice, 
/**
 * The carton or the like with its exact price. It counts only if that, for one unit and rounded, is `price`.
 */
selling_unit?: SellingUnit, };

export type ListQuery = { 
/**
 * Which table.
 */
table: Table, 
/**
 * Text filter; empty for all rows.
 */
text: string, 
/**
 * Only subjects created by this party (did:key).
 */
by?: string, 
/**
 * Goods as we hold them: those delivered to us pass `by`, and another firm's lot has our quantity or none.
 */
our_stock?: boolean, 
/**
 * Filter for listings.
 */
offers?: OfferFilter, 
/**
 * Filter chip.
 */
chip: string, 
/**
 * Column to sort by.
 */
sort: string, 
/**
 * Largest first.
 */
descending: boolean, 
/**
 * Only the rows of these days.
 */
period?: ListPeriod, 
/**
 * Filters by conveyance, party, number and subject.
 */
filter?: ListFilter, };

export type Listed = { 
/**
 * The product, our own.
 */
product: string, 
/**
 * The page.
 */
page: Page, };

export type ListedLot = { 
/**
 * With `received_in`, the stock that a count of the whole lot names.
 */
lot: string, received_in: string | null, 
/**
 * As on its cartons.
 */
number: string, 
/**
 * The earliest expiry date.
 */
expires: string | null, on_hand: Quantity, 
/**
 * How much of what is on hand a recall blocks today. Zero if it blocks only goods in other places.
 */
recalled?: Quantity, 
/**
 * It is blocked only because nobody has decided whether it holds recalled goods.
 */
undecided?: boolean, 
/**
 * Rejected at the goods receipt.
 */
blocked: Quantity, 
/**
 * Received, but not usable until the shipment is delivered.
 */
awaiting_delivery: Quantity, in_transit: Quantity, 
/**
 * What is on hand of each supplier, if several have used this number.
 */
suppliers?: Array<SupplierStock>, };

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

export type ListingView = { subject: string, 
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
 * The seller.
 */
seller: string, 
/**
 * It can be ordered: neither ended nor recalled.
 */
on_offer: boolean, 
/**
 * The product is under recall.
 */
recalled: boolean, 
/**
 * The seller's page.
 */
page: Page, 
/**
 * The current status of its claims, in page order.
 */
claims: Array<ClaimView>, 
/**
 * Identifiers for customs, with those that follow from the product.
 */
identifiers: Identifiers, 
/**
 * Legally required information that the page lacks.
 */
missing: Array<MissingInfo>, 
/**
 * Review counts for one to five stars.
 */
stars: Array<number>, 
/**
 * The newest reviews, newest first.
 */
reviews: Array<ReviewView>, };

export type LoanInput = { 
/**
 * The other side.
 */
other: PartyRef, 
/**
 * Whether we are the lender.
 */
lends: boolean, 
/**
 * The principal.
 */
amount: Money, 
/**
 * Interest and repayment.
 */
terms: LoanTerms, 
/**
 * Days after a due date before a default can be declared.
 */
grace_days: number, 
/**
 * Our number; by default the next one.
 */
number?: string, 
/**
 * A note for the other side.
 */
note?: string, 
/**
 * A proposal that this one answers with other terms, and that is declined with it.
 */
replaces?: string, };

export type LoanInstalment = { 
/**
 * Last moment to pay it.
 */
due: string, 
/**
 * Its share of principal and interest together.
 */
share: Bps, };

export type LoanLine = { 
/**
 * The due day.
 */
day: string, 
/**
 * Principal.
 */
principal: number, 
/**
 * Interest.
 */
interest: number, 
/**
 * How much of both is paid.
 */
paid: number, 
/**
 * Days from the due day to its full payment, or to today; 0 if not late.
 */
days_late: number, };

export type LoanProposed = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The lender.
 */
lender: PartyRef, 
/**
 * The borrower.
 */
borrower: PartyRef, 
/**
 * The schedule: 1–120 instalments in ascending order, whose shares total 10,000.
 */
instalments: Array<LoanInstalment>, 
/**
 * Days after a due date before a default can be declared, at most 365.
 */
grace_days: number, 
/**
 * Last moment to accept it; absent for a one-sided loan.
 */
until?: string, };

export type LoanSchedule = { 
/**
 * The principal.
 */
amount: Money, 
/**
 * The terms.
 */
terms: LoanTerms, 
/**
 * The instalments.
 */
lines: Array<LoanLine>, 
/**
 * Principal and interest together.
 */
total: number, };

export type LoanSheet = { 
/**
 * Null if the terms have not reached this device, or do not match the instalments on the ledger.
 */
schedule: LoanSchedule | null, 
/**
 * Repayments that the lender has confirmed.
 */
paid: number, 
/**
 * Repayments that only the borrower has reported.
 */
reported: number, 
/**
 * Principal and interest still to pay.
 */
open: number, 
/**
 * The principal in that.
 */
principal_open: number, 
/**
 * What is past its due day.
 */
overdue: number, 
/**
 * Days since the oldest such due day.
 */
days_late: number, 
/**
 * The steps that we can take now.
 */
steps: Array<LoanStep>, 
/**
 * The steps that are ours to take, but not now.
 */
blocked?: Array<BlockedLoanStep>, };

export type LoanStage = "proposed" | "agreed" | "running" | "defaulted" | "repaid" | "settled" | "cancelled";

export type LoanStep = "accepted" | "paid-out" | "received" | "repayment-reported" | "repayment-confirmed" | "defaulted" | "contested" | "default-withdrawn" | "settled" | "cancelled";

export type LoanStepInput = { 
/**
 * The loan.
 */
loan: string, 
/**
 * The step.
 */
step: LoanStep, 
/**
 * The amount of a repayment or of a settlement's last payment. A negative one takes back our own report, or a
 * repayment of a one-sided loan.
 */
amount?: number, 
/**
 * The day of a payment; by default today.
 */
day?: string, 
/**
 * A note for the other side.
 */
note?: string, };

export type LoanTerms = { 
/**
 * Interest per year, by the day count 30E/360; a whole month always has 30 days.
 */
rate: Bps, 
/**
 * How the principal is repaid.
 */
method: RepaymentMethod, 
/**
 * The day of the payout, from which interest runs.
 */
start: string, 
/**
 * The day of the last instalment.
 */
maturity: string, 
/**
 * Months between instalments, at most 12; 0 for a single payment at maturity.
 */
interval_months: number, };

export type LoanUpdated = { 
/**
 * The loan.
 */
loan: string, 
/**
 * The step.
 */
step: LoanStep, 
/**
 * For a repayment, the share of the schedule that is paid in all; for a default, the share that should be.
 */
share?: Bps, 
/**
 * The time of a payment.
 */
at?: EventTime, };

export type LoanView = { subject: string, 
/**
 * Own number of the proposer.
 */
number: string, 
/**
 * The side that proposed it.
 */
proposer: string, 
/**
 * The lender.
 */
lender: PartyRef, 
/**
 * The borrower.
 */
borrower: PartyRef, 
/**
 * Its stage.
 */
stage: LoanStage, 
/**
 * Last moment to accept it; null for a one-sided loan.
 */
until: string | null, 
/**
 * It expired unanswered.
 */
over: boolean, 
/**
 * Days after a due date before a default can be declared.
 */
grace_days: number, 
/**
 * Whether the borrower has confirmed the payout, or has no need to.
 */
acknowledged: boolean, 
/**
 * The borrower reports more than the lender has confirmed.
 */
unconfirmed: boolean, 
/**
 * The borrower contests a default.
 */
contested: boolean, };

export type LocalSettings = "feeds" | "sscc" | "saved-views" | "entries" | "mail" | "erasures";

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

export type LoggerFile = { 
/**
 * Its name, which names a series without a device.
 */
name: string, 
/**
 * Its content, base64.
 */
content: string, 
/**
 * The offset of the logger's clock, such as `+08:00`; needed for saving if the file states none.
 */
zone?: string, 
/**
 * The unit of readings for which the file states none, or none that is understood.
 */
unit?: TemperatureUnit, };

export type LoggerFileReport = { 
/**
 * The offset applied to times that state none; null if all do.
 */
zone: string | null, 
/**
 * Whether that offset is only the origin's.
 */
zone_assumed: boolean, 
/**
 * Readings without a usable time or value.
 */
skipped: number, 
/**
 * The first five of them.
 */
skipped_lines?: Array<string>, 
/**
 * Up to five columns of numbers that were not taken for temperatures.
 */
unread_columns?: Array<string>, 
/**
 * The unit applied to readings that state none.
 */
unit?: TemperatureUnit, };

export type LossKind = "file" | "value" | "document";

export type Losses = { 
/**
 * How many items.
 */
count: number, 
/**
 * The first 20.
 */
first: Array<LostItem>, };

export type LostCargo = { 
/**
 * `2027-03-15`.
 */
day: string, 
/**
 * Empty for a parcel.
 */
reason: string, };

export type LostItem = { 
/**
 * What it is.
 */
kind: LossKind, 
/**
 * A file name; of values, their record's number or kind, its day, and the fields.
 */
name: string, };

export type LostRecall = { 
/**
 * The id of its record; null if it concerns an input of the goods, which their page does not name.
 */
record: string | null, 
/**
 * When it was signed.
 */
since: string, 
/**
 * The products, lots and items to recall.
 */
about: Array<string>, 
/**
 * Their numbers.
 */
numbers: Array<string>, 
/**
 * What it says; null if it concerns an input. It is recognised by its reason.
 */
terms: RecallTerms | null, };

export type LotAnswer = { 
/**
 * The product that is short.
 */
product: string, 
/**
 * The number of the lot.
 */
lot: string, 
/**
 * If so, the lot is packed as far as it reaches. Of a recalled lot this also says that the goods have left.
 */
is_source: boolean, };

export type LotDetails = { 
/**
 * The number on its cartons. The lot keeps its subject; requests may also name it by that of the new number.
 */
number?: string, product?: string, 
/**
 * How much was made.
 */
quantity?: Quantity, origin?: string, 
/**
 * The supplier, or our own party.
 */
maker?: PartyRef, place?: Place, 
/**
 * When it was made.
 */
at?: EventTime, 
/**
 * When it entered the stock, if nobody knows when it was made.
 */
counted_at?: EventTime, 
/**
 * The expiry date, `2027-03-01`; empty for none.
 */
expires?: string, };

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
 * Where it was made. From rule set 6 on it is left out if nobody knows.
 */
place?: Place, 
/**
 * When it was made. From rule set 6 on it is left out if nobody knows.
 */
at?: EventTime, 
/**
 * In place of `at`: when it was counted or received. The composer sets it to now if both are left out.
 */
counted?: EventTime, 
/**
 * Country of origin, ISO 3166-1 alpha-2 (not the country of dispatch).
 */
origin: string, 
/**
 * The maker, if not the author; the record is then entered on its behalf.
 */
maker?: PartyRef, 
/**
 * The lot commits to the serial numbers of its pieces.
 */
serials?: Serials, 
/**
 * Provenance, if it was migrated from another ledger.
 */
brought?: Provenance, };

export type LotMaterial = { 
/**
 * The number or name of its product; not needed for a lot that exists.
 */
material?: string, 
/**
 * The number of its lot. Without it, lots of `material` are picked from stock.
 */
number?: string, 
/**
 * How much was used.
 */
quantity?: Quantity, 
/**
 * How much of its lot was received in all, if that is more than is recorded.
 */
received?: Quantity, 
/**
 * The supplier's name.
 */
supplier?: string, 
/**
 * Its country of origin.
 */
origin?: string, };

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

export type LotSource = "typed" | "advised" | "packed" | "untracked";

export type LotToMake = { 
/**
 * Its number.
 */
number: string, 
/**
 * Its product.
 */
product: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * Country of origin.
 */
origin: string, };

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
 * For goods of another owner: the shipment that delivered them to the author. The amount is deducted from that
 * shipment's contents.
 */
received_in?: string, };

export type LotView = { subject: string, 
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
 * The remaining amount: made less used, packed, serialised, missing and scrapped.
 */
left: Quantity, 
/**
 * What counts have found missing; negative for a surplus.
 */
missing?: Quantity, 
/**
 * What was scrapped.
 */
scrapped?: Quantity, 
/**
 * The lot of which it is a counted surplus.
 */
found_with?: string, 
/**
 * Where it was made, if anybody has said.
 */
place?: Place, 
/**
 * When it was made, if anybody has said.
 */
at?: EventTime, 
/**
 * In place of `at`: when it was counted or received.
 */
counted?: EventTime, 
/**
 * Country of origin, when stated (processing outputs inherit nothing).
 */
origin: string | null, 
/**
 * The party that created it.
 */
owner: string, 
/**
 * The declared maker, if not the owner.
 */
maker: PartyRef | null, 
/**
 * A record entered on behalf of another party is still unconfirmed.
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
 * The number of items serialised from it.
 */
items: number, 
/**
 * Its own open recalls; those of its product and inputs are found through the trace.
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

export type LotWarnings = { 
/**
 * The lot.
 */
lot: string, 
/**
 * Serials found on more than one label.
 */
copied: Array<string>, 
/**
 * Serials of destroyed units.
 */
destroyed: Array<string>, 
/**
 * Serials found on labels but never made.
 */
never_made: Array<string>, };

export type MailboxLine = { 
/**
 * The validator's name.
 */
name: string, 
/**
 * Whether it has everything that this computer has to send.
 */
complete: boolean, 
/**
 * Why it does not take our mail now; null if it does.
 */
problem: UserError | null, };

export type MailboxPage = { 
/**
 * The validators in force, by name; empty on a solo ledger and while the keys are locked.
 */
validators: Array<MailboxLine>, 
/**
 * This validator's own mailbox; null on a desktop.
 */
own: OwnMailbox | null, };

export type MandateGranted = { 
/**
 * The key that gets the mandate.
 */
key: string, 
/**
 * Display label such as "Clerk 2" or "Scanner gate 4"; 1–60 code points. It is public, so it must not contain
 * personal names.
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
 * Records signed since then are marked as suspect but stay valid.
 */
suspected_since?: string, };

export type MandateStatus = "in-force" | "expiring" | "expired" | "revoked";

export type MandateView = { 
/**
 * did:key.
 */
key: string, 
/**
 * Display label; empty for root keys and recovery kits.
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
 * Witnessed time until which it is valid.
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

export type MappedShipment = { 
/**
 * Its row in the list.
 */
row: Row, 
/**
 * Status, vessel and ETA as on the board.
 */
lines?: Array<CargoLine>, 
/**
 * The last reported place that has coordinates, or else the origin; null if that has none either.
 */
at: number | null, 
/**
 * The planned stops still to reach, as far as they have coordinates.
 */
ahead: Array<MappedStop>, 
/**
 * When it left `at`, if it is under way from there.
 */
departed: string | null, };

export type MappedStop = { 
/**
 * Where.
 */
place: number, 
/**
 * How it gets there.
 */
mode: Mode, 
/**
 * When it is expected there.
 */
arrives: string | null, };

export type Mapping = { 
/**
 * Column header → field.
 */
columns: { [key in string]: string }, 
/**
 * Field → value for every row.
 */
defaults: { [key in string]: string }, };

export type MarketConformity = { 
/**
 * The market, or a country that belongs to none.
 */
market: string, 
/**
 * The result.
 */
status: ConformityStatus, 
/**
 * The rules that cover the goods.
 */
requirements: Array<GoodsRequirement>, };

export type Material = { 
/**
 * Name, such as "cotton"; at most 50 code points per language.
 */
name: LocalText, 
/**
 * Its share of the mass, 1–100.
 */
percent: number, };

export type Measures = { 
/**
 * How many packages.
 */
packages: number, 
/**
 * Net mass.
 */
net_grams: number | null, 
/**
 * Gross mass.
 */
gross_grams: number | null, 
/**
 * Volume in cubic millimetres, of which 10^9 make one CBM.
 */
volume_mm3: number | null, };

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
 * Its membership status.
 */
standing: MemberStatus, 
/**
 * Valid votes to change that status.
 */
votes: Array<MemberVoteView>, 
/**
 * The current operators that vouch for it; absent if none has. Their word counts only while it is a member.
 */
vouchers?: MemberVouchers, };

export type MemberStatus = "proposed" | "admitted" | "suspended" | "authority";

export type MemberVote = "admitted" | "suspended" | "authority";

export type MemberVoteView = { 
/**
 * did:key of the operator.
 */
party: string, 
/**
 * The status voted for.
 */
standing: MemberVote, 
/**
 * The reason that the operator gave.
 */
reason: string, };

export type MemberVoted = { 
/**
 * The party; it need not be registered, since it cannot register before admission.
 */
party: string, 
/**
 * The status voted for.
 */
standing: MemberVote, 
/**
 * Why, 1–200 code points.
 */
reason: string, };

export type MemberVouched = { 
/**
 * The party; it may still await admission.
 */
party: string, 
/**
 * As a real, independent trading firm.
 */
trader: boolean, 
/**
 * As competent to inspect and certify goods.
 */
inspector: boolean, };

export type MemberVouchers = { 
/**
 * As a trading member.
 */
trader: Array<string>, 
/**
 * As an inspector.
 */
inspector: Array<string>, };

export type Mention = { 
/**
 * The field.
 */
field: FieldId, 
/**
 * The subject of its record; null if the record was never accepted.
 */
row: Row | null, 
/**
 * The text that mentions the person, shortened; of a document, its file name.
 */
text: string, 
/**
 * Whether it is a business document, such as a customs declaration, which its other readers retain.
 */
retained: boolean, 
/**
 * Its other readers.
 */
readers: Array<LocalText>, };

export type MessageLine = { 
/**
 * Its id.
 */
id: string, 
/**
 * The other firm.
 */
other: Correspondent, 
/**
 * Whether our firm wrote it.
 */
mine: boolean, 
/**
 * The sender's clock.
 */
sent: string, 
/**
 * Its text.
 */
text: string, 
/**
 * Of ours: whether too few validators have stored it yet.
 */
unsent: boolean, 
/**
 * Of theirs: whether it was neither shown on this computer nor answered.
 */
unread: boolean, };

export type MigrationLine = { 
/**
 * Its table row there.
 */
row: Row, 
/**
 * `ready`; `here` (already migrated); or why it is skipped: `gone` (no stock left), `recalled`, `foreign` (made
 * from another owner's goods).
 */
state: string, 
/**
 * For a lot, the amount to migrate.
 */
amount: Quantity | null, 
/**
 * Numbers of the subjects that migrate with it.
 */
along: Array<string>, 
/**
 * What its labels need: `missing` (migrate it again), `locked` (migrate it with the source ledger's passphrase) or
 * `stay` (only the source ledger answers for them).
 */
labels?: string, };

export type MigrationPreview = { 
/**
 * The source ledger's name.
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
 * The reason.
 */
why: UserError, };

export type MigrationResult = { 
/**
 * Records that were signed.
 */
records: number, 
/**
 * Subjects that were rejected.
 */
refused: Array<MigrationRefusal>, 
/**
 * The updated migration page.
 */
page: MigrationPreview, };

export type Misread = { 
/**
 * All shipments and consumers' orders with such a status.
 */
subjects: Array<string>, 
/**
 * The statuses of a page of them.
 */
statuses: Array<MisreadStatus>, 
/**
 * This computer's imports that used an earlier meaning of a column or an earlier answer, newest first.
 */
imports: Array<PastImport>, };

export type MisreadStatus = { 
/**
 * The shipment or the consumer's order.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The container, if the status is logged for one.
 */
container: string | null, 
/**
 * When it happened.
 */
at: EventTime, 
/**
 * The carrier's words; empty once erased.
 */
text: string, 
/**
 * The kind of freight status, or the status of the parcel, as signed.
 */
signed: string, 
/**
 * Likewise under the present reading.
 */
meant: string, };

export type MissingInfo = { 
/**
 * The kind of information.
 */
what: RequiredInfo, 
/**
 * The law that requires it.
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

export type MoveObstacle = { 
/**
 * The record that it is about, if any.
 */
record: string | null, 
/**
 * That record's day and the number of its subject.
 */
name: string | null, 
/**
 * The reason.
 */
why: UserError, };

export type MovePreview = { 
/**
 * The alliance's name.
 */
network: string, 
/**
 * The names of its validators.
 */
validators: Array<string>, 
/**
 * Whether this is a colleague's computer, which only follows its firm.
 */
follows: boolean, 
/**
 * The number of records to copy, by kind without its version.
 */
kinds: { [key in string]: number }, 
/**
 * How many of them have a partner's name in clear.
 */
clear_names: number, 
/**
 * The firm's ID in the alliance, if it changes because the root key was replaced.
 */
new_party: string | null, 
/**
 * How many records a key signed after it was stolen. They stay marked.
 */
suspect: number, 
/**
 * The number of finished deals that the validators do not get.
 */
archived: number, 
/**
 * What cannot be moved faithfully. Nothing starts unless this is empty.
 */
obstacles: Array<MoveObstacle>, };

export type MoveStage = "none" | "connecting" | "applying" | "declined" | "copying" | "following" | "done";

export type MoveStatus = { 
/**
 * How far it has come.
 */
stage: MoveStage, 
/**
 * The alliance's name.
 */
network: string, 
/**
 * The application's code, to compare by telephone.
 */
code: string | null, 
/**
 * The records that the alliance has confirmed.
 */
copied: number, 
/**
 * All records to copy.
 */
total: number, 
/**
 * After the move: the number of finished deals that the validators do not have.
 */
archived: number, 
/**
 * Whether all of them are being brought.
 */
bringing: boolean, 
/**
 * Why the last attempt stopped. It is repeated.
 */
obstacle: MoveObstacle | null, };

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
 * Mode of transport.
 */
mode: Mode | null, 
/**
 * Train, vessel, plate.
 */
conveyance: string | null, 
/**
 * The record's author.
 */
author: string, 
/**
 * Corrected by a later record.
 */
corrected: boolean, };

export type NamedAddress = { 
/**
 * The firm or site, 1–200 characters.
 */
name: string, 
/**
 * Its address, 1–300 characters.
 */
address: string, };

export type NamedLot = { product: string, 
/**
 * Its number.
 */
lot: string, };

export type NamesakeMarks = { 
/**
 * Of the party or partner whose row it is.
 */
name?: string, 
/**
 * Of the counterparty.
 */
other?: string, 
/**
 * Of a shipment's consignor.
 */
consignor?: string, 
/**
 * Of a shipment's consignee.
 */
consignee?: string, };

export type NeededConsent = { 
/**
 * Its did:key.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Our request that it has not answered.
 */
asked: string | null, 
/**
 * Our request that it has declined.
 */
declined: string | null, };

export type NetworkPage = { 
/**
 * `solo`: operated by one firm; `alliance`: others write once admitted; `open`: anybody writes, with stamps.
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
 * Target height of the running sync, as reported by peers; absent when we are up to date.
 */
catching_up?: number, 
/**
 * Witnessed time of the newest block; null before the first block.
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
 * Our node key, did:key; null while networking is off.
 */
node: string | null, 
/**
 * Where our node listens, `host:port`; null if it only connects out.
 */
listen: string | null, 
/**
 * We run a validator in force: we vote on members and validators.
 */
operator: boolean, 
/**
 * Whether a current validator runs on this machine.
 */
seated: boolean, 
/**
 * The set in force, sorted by key.
 */
validators: Array<ValidatorLine>, 
/**
 * Former validators with a proven double vote, sorted by key; their weight is 0.
 */
removed: Array<ValidatorLine>, 
/**
 * The weight that signed the newest certificate.
 */
quorum: Quorum, 
/**
 * Whether records can be confirmed now.
 */
readiness: Readiness, 
/**
 * A set that was decided and is in force two blocks later.
 */
pending: Array<ValidatorView> | null, 
/**
 * Proposals that can be voted on, oldest first.
 */
proposals: Array<ProposalView>, 
/**
 * The open proposals and those that ended in the last 30 days, with their outcomes, oldest first.
 */
proposal_results: Array<ProposalResult>, 
/**
 * Parties that were voted on, sorted by party.
 */
members: Array<MemberLine>, 
/**
 * Known peers, sorted by key.
 */
peers: Array<PeerLine>, 
/**
 * Counts of connection errors before a peer was identified, by code.
 */
faults: { [key in string]: number }, 
/**
 * Records signed here and not confirmed.
 */
unsent: number, 
/**
 * Message code of the reason why the node is halted; null if it is not.
 */
halted: string | null, 
/**
 * The proof of a detected fork; null if there is none.
 */
fork: string | null, 
/**
 * Light node status; null for a full node.
 */
following: LightNodeStatus | null, 
/**
 * The current rule set and upgrade progress.
 */
rules: RuleSetStatus, 
/**
 * What an open network charges; absent in any other, and before the first sync.
 */
stamps?: StampStatus, 
/**
 * Whether the firm has moved here with finished business that it did not submit then.
 */
has_archive?: boolean, };

export type NextKey = { 
/**
 * did:key.
 */
key: string, 
/**
 * Four groups of four hex digits.
 */
fingerprint: string, };

export type NoteLine = { 
/**
 * RecordId.
 */
id: string, 
/**
 * The firm that wrote it.
 */
author: LocalText, 
/**
 * Whether that is ours.
 */
mine: boolean, 
/**
 * The colleague or computer that signed it, if it is ours and our firm has several.
 */
clerk?: string, 
/**
 * When, by the author's clock.
 */
at: string, 
/**
 * Its text; null if that has not reached this device or was erased.
 */
text: string | null, 
/**
 * Whether it is for the subject's other parties too.
 */
shared: boolean, 
/**
 * Of our shared note: the present parties that it was not sealed for.
 */
unreached?: Array<LocalText>, 
/**
 * Its files.
 */
documents: Array<DocumentLine>, };

export type NotedDecision = { 
/**
 * The outcome.
 */
decision: Decision, 
/**
 * Whether the declaration was found to be wrong.
 */
at_fault: boolean, 
/**
 * The officer's note, or the signed reason.
 */
note: string, 
/**
 * RFC 3339.
 */
at: string, };

export type NotesPage = { 
/**
 * Ours and those shared with us, oldest first.
 */
notes: Array<NoteLine>, 
/**
 * The firms with a key that a shared note reaches.
 */
readers: Array<LocalText>, };

export type NoticeKind = "recall" | "revocation" | "voiding" | "correction";

export type NumberSeries = { 
/**
 * Without a computer's letter.
 */
pattern: string, 
/**
 * When its counter starts again.
 */
restart: CounterRestart, 
/**
 * Whether the firm has set it, so that typed numbers do not change it.
 */
is_set: boolean, 
/**
 * The number from which it was learnt.
 */
learnt_from: string | null, 
/**
 * Set if that is an imported invoice, so that an earlier program may have given later numbers.
 */
is_imported?: boolean, 
/**
 * This computer's next number. An ellipsis stands for the number of a credited invoice.
 */
next: string, 
/**
 * The counter in that number.
 */
counter: number, };

export type NumberedLot = { 
/**
 * The article number of its product.
 */
article: string, 
/**
 * Its supplier, or our own firm.
 */
supplier: LocalText, 
/**
 * Their subjects, the first to bear the number first.
 */
deliveries: Array<string>, };

export type NumberedParcels = { 
/**
 * The orders that now have the given numbers.
 */
orders: Array<string>, 
/**
 * How many of them had these before.
 */
unchanged: number, problems: Array<ParcelNumberProblem>, 
/**
 * Orders that have their number, but are not to be shipped.
 */
warnings: Array<ParcelNumberProblem>, 
/**
 * How many of the problems `replace` resolves.
 */
conflicts: number, 
/**
 * Whether `replace` would end the statuses of an earlier number, or has done so.
 */
has_statuses: boolean, 
/**
 * Orders to one recipient were given one number, which `share_box` allows.
 */
can_share_box?: boolean, };

export type ObligationMet = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Index of the clause, from 0.
 */
clause: number, };

export type OffenceKind = "precommit" | "prevote" | "proposal";

export type OffenceView = { 
/**
 * The kind of message signed twice.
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
 * RecordId of the record that holds the proof.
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
 * The seller's country, ISO 3166-1 alpha-2.
 */
seat?: string, 
/**
 * A claim on this topic is supported by a third party at query time.
 */
backed?: ClaimAbout, 
/**
 * A claim on this topic cites a certificate or inspection by an inspector that an operator vouches for.
 */
certified?: ClaimAbout, 
/**
 * Minimum average rating, 1–5.
 */
stars?: number, };

export type OfferView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The current holder.
 */
from: PartyRef, 
/**
 * The recipient.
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

export type OfferedOrder = { 
/**
 * The sender's number.
 */
number: string, 
/**
 * Its terms of delivery.
 */
delivery: Delivery, };

export type OfficerCase = { 
/**
 * The filing, or the key of a declaration from a table.
 */
id: string, 
/**
 * The declarant's reference.
 */
number: string, 
/**
 * Its master reference number.
 */
mrn: string | null, 
/**
 * The importer, or else the declarant.
 */
firm: string, 
/**
 * The importer's EORI number.
 */
eori: string | null, 
/**
 * The descriptions or tariff codes of its first lines.
 */
goods: string, 
/**
 * The value of all lines, if they have one currency.
 */
value: Money | null, 
/**
 * The sum of the reasons' points.
 */
points: number, 
/**
 * Why it is worth opening, the weightiest first.
 */
reasons: Array<RiskReason>, 
/**
 * Each line's price against that of the same goods in other declarations.
 */
prices: Array<PriceComparison>, 
/**
 * The names of its parties that have a hit on a sanctions list, cleared or not.
 */
sanctions_names: Array<string>, 
/**
 * The decisions, oldest first.
 */
decisions: Array<NotedDecision>, 
/**
 * The filing's row; null for a declaration from a table.
 */
row: Row | null, 
/**
 * The name of the table that first had it; null for a filing.
 */
table: string | null, 
/**
 * Minutes for which an open filing has waited.
 */
waited: number | null, 
/**
 * The grounds of unanswered appeals.
 */
appeals: Array<LocalText>, 
/**
 * For one declaration from a table: each header with its cell in every line.
 */
cells: Array<[string, Array<string>]>, };

export type OfficerCaseSource = "ledger" | "table";

export type OpenChangeView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The proposer.
 */
by: string, 
/**
 * The proposed change.
 */
change: Change, };

export type OpenedDeclarations = { 
/**
 * Declarations that were added or updated.
 */
added: number, 
/**
 * Those of them that an earlier table had.
 */
known: number, 
/**
 * The numbers of the known ones for which this table states something else.
 */
changed: Array<string>, 
/**
 * Those left as they were, since they have a decision.
 */
decided: number, 
/**
 * The headers whose meaning is not known. Only a model can use them.
 */
unknown: Array<string>, };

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
 * Country of establishment, ISO 3166-1 alpha-2. Whether it is in the EU determines which operators must be named.
 */
country: string, 
/**
 * Electronic address: mail or web page, 3–200 code points.
 */
contact: string, };

export type OpinionStance = "flag" | "endorse" | "withdraw" | "reply";

export type OpinionStated = { 
/**
 * The seller's `party` subject, or a listing.
 */
about: string, 
/**
 * What is stated.
 */
stance: OpinionStance, 
/**
 * With a flag or an endorsement: the order under which the author received the goods.
 */
order?: string, 
/**
 * Public text, at most 500 code points per language. A flag and a reply need one.
 */
text?: LocalText, };

export type OpinionTally = { 
/**
 * The seller's party, or the listing.
 */
about: string, 
/**
 * The voices that must count for a joint statement.
 */
quorum: number, 
/**
 * The flags.
 */
flags: VoiceCount, 
/**
 * The endorsements.
 */
endorsements: VoiceCount, 
/**
 * The seller's reply.
 */
reply: SellerReply | null, };

export type OpinionsPage = { 
/**
 * The flags and endorsements; null if the validators have not given them yet.
 */
tally: OpinionTally | null, 
/**
 * False if the validators do not answer now, so that the tally is an earlier one.
 */
current: boolean, 
/**
 * What we have stated, unless we have withdrawn it.
 */
own: OpinionStance | null, 
/**
 * An order under which we have received the goods; null if we have no voice.
 */
order: string | null, };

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

export type OrderBalance = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The order's total, with the prices that its invoices have changed.
 */
total: number, 
/**
 * Goods and freight invoiced, less those credited.
 */
invoiced: number, 
/**
 * What is still to invoice; of a closed or cancelled order, only for goods that have left.
 */
uninvoiced: number, 
/**
 * What final credit notes have taken back and is therefore not to invoice, if anything.
 */
forgone?: number, 
/**
 * The total at the order's own prices, if that differs.
 */
ordered?: number, 
/**
 * The deposit that the payment schedule asks for.
 */
deposit_agreed: number, 
/**
 * That deposit and what the schedule asks for before shipment.
 */
advance_agreed: number, 
/**
 * Deposits received, with their bank charges and those settled under the order's contract.
 */
deposit_received: number, 
/**
 * The part of them that invoices have set off.
 */
deposit_used: number, 
/**
 * Payments of its invoices that make up for a deposit which had not come before them.
 */
deposit_late: number, 
/**
 * What is still to come of the agreed deposit.
 */
deposit_open: number, 
/**
 * The deposits and their refunds, oldest first.
 */
deposits: Array<PaymentLine>, 
/**
 * Set if this device lacks the amount of a deposit, or one of its invoices is incomplete.
 */
is_incomplete?: boolean, };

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
 * The partner entry that represents the author.
 */
partner: string, };

export type OrderDeclined = { 
/**
 * The order.
 */
order: string, };

export type OrderDraft = { 
/**
 * Of a purchase: whether the supplier is in our country.
 */
is_domestic_supplier?: boolean, 
/**
 * Of a quotation: present if the customer has no terms, so that `usual` has those of our last sale.
 */
is_new_customer?: boolean, 
/**
 * Who gets the new business, if the partner is a merged duplicate, or traded by file and is a member now.
 */
survivor?: PartyRef, 
/**
 * The next free number.
 */
number: string, 
/**
 * The customer's terms; for a new one, the currency and port of our last order.
 */
usual: CustomerTerms, 
/**
 * The customer's price list.
 */
price_list: PriceList | null, 
/**
 * For a sale, our lists that are named after their currency. One applies where the customer has no list in it.
 */
standard_lists?: Array<PriceList>, 
/**
 * The article numbers on the customer's quotations and orders.
 */
customer_articles?: Array<CustomerArticle>, };

export type OrderEntered = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The buyer: the author or the partner.
 */
buyer: PartyRef, 
/**
 * The seller: the other of the two.
 */
seller: PartyRef, 
/**
 * Lines: 1–500 distinct products.
 */
lines: Array<Line>, 
/**
 * Delivery terms.
 */
delivery: Delivery, 
/**
 * Payment and withdrawal periods.
 */
periods?: Periods, 
/**
 * From rule set 2 on: our quotation of the same number, on which the partner has ordered. The order's terms
 * replace it.
 */
quotation?: string, };

export type OrderFee = { 
/**
 * What it is for.
 */
kind: FeeKind, 
/**
 * Its wording, 1–200 characters; without it, the kind's name.
 */
text?: string, 
/**
 * In minor units.
 */
amount: number, 
/**
 * Its VAT rate, if not the document's.
 */
vat_rate?: Bps, };

export type OrderInput = { 
/**
 * What it is.
 */
purpose: OrderPurpose, 
/**
 * The enquiry, quotation or order that it continues, which gives `number` and `party`.
 */
order?: string, 
/**
 * Our number; without it, the next in sequence.
 */
number?: string, 
/**
 * The other side.
 */
party?: PartyRef, 
/**
 * The goods.
 */
lines: Array<OrderLineInput>, 
/**
 * ISO 4217 code; needed with prices.
 */
currency?: string, 
/**
 * Freight and insurance on top of the goods, in minor units.
 */
freight?: number, 
/**
 * The discount on all goods.
 */
discount?: Discount, 
/**
 * Further charges on top of the goods.
 */
fees?: Array<OrderFee>, 
/**
 * How it is taxed.
 */
vat?: OrderVat, 
/**
 * Incoterm, place and date. Only a change may omit them.
 */
delivery?: Delivery, 
/**
 * Until when a quotation, or an order with a firm, is open.
 */
until?: string, 
/**
 * Days in which the buyer may return the goods without a reason.
 */
withdrawal?: number, 
/**
 * The further terms; their `unit_prices`, `pricing` and `line_details` are taken from the lines.
 */
terms?: OrderTerms, 
/**
 * A note for the other side, printed on the documents.
 */
note?: string, 
/**
 * A note for our own firm.
 */
internal_note?: string, };

export type OrderLineInput = { 
/**
 * The product.
 */
product: LineProduct, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * The price of a unit. Either all lines have a price or an amount, or none has.
 */
price?: UnitPrice, 
/**
 * The price of the line in minor units, if it has no unit price.
 */
amount?: number, 
/**
 * Its own discount.
 */
discount?: Discount, 
/**
 * It is not charged. Its price is its value for customs: without one, that of the product's first charged line.
 */
free?: boolean, 
/**
 * Its VAT rate, if not the order's.
 */
vat_rate?: Bps, 
/**
 * What sets it apart: a colour, "spare parts".
 */
text?: string, 
/**
 * The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
 */
selling_unit?: SellingUnit, 
/**
 * The buyer's number for the product, 1–60 characters.
 */
customer_article?: string, };

export type OrderLineView = { 
/**
 * The product.
 */
product: string, 
/**
 * Ordered quantity.
 */
ordered: Quantity, 
/**
 * Its share of the order value.
 */
share: Bps | null, 
/**
 * Received quantity.
 */
received: Quantity, 
/**
 * Rejected quantity.
 */
rejected: Quantity, 
/**
 * Quantity returned or in an open return.
 */
returned: Quantity, };

export type OrderPart = { 
/**
 * The document's random id, 32 hex digits.
 */
id: string, 
/**
 * Its position among the document's parts, from 1.
 */
index: number, 
/**
 * What it holds.
 */
content: OrderPartContent, };

export type OrderPartContent = { "lines": Array<Line> } | { "received": Array<ReceivedLine> } | { "returned": Array<ReturnLine> } | { "tally": Array<Array<number>> };

export type OrderPurpose = "enquiry" | "quotation" | "sale" | "purchase" | "change";

export type OrderReturns = { 
/**
 * The quantity of each line.
 */
quantities: Array<Quantity>, 
/**
 * The shipments that brought them.
 */
shipments: Array<ReturnShipment>, 
/**
 * The invoices that still bill some of them.
 */
to_credit: Array<string>, };

export type OrderSettlement = { 
/**
 * Its share of what is open of its invoices, in each of their currencies.
 */
open: Array<Money>, 
/**
 * The numbers of the invoices of which something is open.
 */
unpaid: Array<string>, 
/**
 * One of those is past its due date.
 */
is_overdue: boolean, 
/**
 * What is left to invoice, in the order's currency; null if that cannot be told.
 */
uninvoiced: number | null, 
/**
 * It is invoiced in full, and nothing is left to pay.
 */
is_paid: boolean, };

export type OrderSheet = { 
/**
 * When it was ordered, or else last quoted.
 */
date: string, 
/**
 * The record that holds `prices` and `terms`.
 */
record: string, 
/**
 * ISO 4217 code; none without prices.
 */
currency: string | null, 
/**
 * One for each product, in the order of the view's lines, with its share of discounts, fees and VAT.
 */
lines: Array<OrderSheetLine>, 
/**
 * The commercial lines with all amounts; none without prices.
 */
calculation?: PriceCalculation, 
/**
 * Freight and insurance on top of the goods, in minor units.
 */
freight: number, 
/**
 * Goods and freight; none without prices.
 */
total: Money | null, 
/**
 * The instalments, whose amounts add up to the total. Empty if no schedule was agreed.
 */
schedule: Array<ScheduledPayment>, 
/**
 * The schedule, or else the payment period, as a sentence in all languages.
 */
payment_terms: LocalText | null, 
/**
 * Reference, bank account, addresses and language.
 */
terms: OrderTerms, 
/**
 * The note to print for the other side.
 */
note: string | null, };

export type OrderSheetLine = { 
/**
 * The product.
 */
product: string, 
/**
 * Its article number.
 */
number: string, 
/**
 * Our article number, if it is a member's product that is tied to one.
 */
our_number?: string, 
/**
 * Its current name.
 */
name: LocalText, 
/**
 * The ordered quantity.
 */
quantity: Quantity, 
/**
 * The price of a unit; rounded if only the amount was agreed.
 */
price: UnitPrice | null, 
/**
 * The price of the line in minor units.
 */
amount: number | null, };

export type OrderShipmentView = { subject: string, 
/**
 * When its goods first reached the delivery place.
 */
arrived: string | null, 
/**
 * It arrived after the deadline or is overdue.
 */
late: boolean, 
/**
 * The buyer has counted its goods.
 */
counted: boolean, 
/**
 * The buyer has the goods and has not counted them. Goods that it collects reach it later than they arrive.
 */
to_count: boolean, 
/**
 * The packed quantity of each line, in line order. The caller fills it in from the shipment's own records.
 */
holds: Array<Quantity>, };

export type OrderStage = "enquired" | "quoted" | "ordered" | "agreed" | "declined" | "cancelled";

export type OrderStep = "cancel" | "close" | "reopen";

export type OrderTerms = { 
/**
 * The payment schedule, 1–6 instalments.
 */
schedule?: Array<Instalment>, 
/**
 * The payment terms in words, 1–2,000 characters, with or without a schedule.
 */
payment_text?: string, 
/**
 * The other side's number for the order.
 */
reference?: string, 
/**
 * When it was ordered, if it is imported or signed again later.
 */
ordered?: string, 
/**
 * True if it was imported without a date, so that the day of its record says nothing of when it was ordered.
 */
is_undated?: boolean, 
/**
 * True if it was imported as finished and without a delivery date. The record demands one, and holds a placeholder.
 */
is_due_unknown?: boolean, 
/**
 * The id of the seller's bank account; without it, its first in the currency.
 */
bank_account?: string, 
/**
 * Where the goods go, if not to the buyer's address.
 */
ship_to?: NamedAddress, 
/**
 * The notify party of the transport document.
 */
notify?: NamedAddress, 
/**
 * The number of the letter of credit, 1–60 characters.
 */
letter_of_credit?: string, 
/**
 * The consignee as documents word it, 1–200 characters: `TO ORDER`, `TO ORDER OF …`.
 */
consignee?: string, 
/**
 * The language of its documents: `en`, `zh`, `de`, or two of them as in `en+zh`.
 */
language?: string, 
/**
 * The unit price of each line. One counts only if it gives the line's amount in `prices`.
 */
unit_prices?: Array<UnitPrice>, 
/**
 * The commercial lines, if they say more than `prices`. They count only if they give it and the record's lines.
 */
pricing?: Pricing, 
/**
 * Selling units and the buyer's article numbers: for each line of `pricing`, or without prices of the record.
 */
line_details?: Array<LineDetails>, };

export type OrderVat = { 
/**
 * The rate of lines and fees that state none.
 */
rate: Bps, 
/**
 * Prices, discounts and fees include the tax; otherwise it is added.
 */
included: boolean, };

export type OrderVersion = { 
/**
 * Its goods by article number.
 */
goods: Array<[string, Quantity]>, 
/**
 * Its total.
 */
total: Money | null, 
/**
 * Its terms of delivery.
 */
delivery: Delivery | null, };

export type OrderView = { subject: string, 
/**
 * The creator's own order number.
 */
number: string, 
/**
 * The party that created it.
 */
owner: string, 
/**
 * The buyer.
 */
buyer: PartyRef, 
/**
 * The seller.
 */
seller: PartyRef, 
/**
 * One side entered it for a partner who has not confirmed it.
 */
single_sourced: boolean, 
/**
 * Current stage.
 */
stage: OrderStage, 
/**
 * No further goods are awaited.
 */
closed?: boolean, 
/**
 * It was entered by mistake, and its number is free.
 */
void?: boolean, 
/**
 * The lines with their received and returned quantities.
 */
lines: Array<OrderLineView>, 
/**
 * Everything ordered has been received.
 */
complete: boolean, 
/**
 * Delivery deadline.
 */
by: string, 
/**
 * The current delivery terms in full.
 */
delivery: Delivery | null, 
/**
 * The goods arrived after the deadline or are overdue.
 */
late: boolean, 
/**
 * Nothing was received 30 days after the deadline, so either side may cancel alone.
 */
in_vain: boolean, 
/**
 * Payment and withdrawal periods.
 */
periods: Periods | null, 
/**
 * The record whose private `prices` apply.
 */
prices: string | null, 
/**
 * The open offer: the quotation or order that the next record answers.
 */
offer: string | null, 
/**
 * When the offer expires.
 */
until: string | null, 
/**
 * The offer has expired.
 */
over: boolean, 
/**
 * The open change proposal.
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
 * The end of the withdrawal period.
 */
withdrawal_until: string | null, 
/**
 * Returns, including ended ones, oldest first.
 */
returns: Array<ReturnView>, 
/**
 * Its invoices, oldest first.
 */
invoices: Array<InvoiceView>, 
/**
 * Delivered goods await an invoice, and the seller has not dismissed that. The caller fills it in.
 */
unbilled?: boolean, };

export type Ordered = { 
/**
 * Our own number, 1–60 code points; that of the enquiry where there was one.
 */
number: string, 
/**
 * The seller.
 */
seller: string, 
/**
 * Lines: 1–500 distinct products.
 */
lines: Array<Line>, 
/**
 * Delivery terms.
 */
delivery: Delivery, 
/**
 * Payment and withdrawal periods. Without them an invoice can be due at once and there is no right of withdrawal.
 */
periods?: Periods, 
/**
 * The quotation accepted unchanged: its lines, delivery terms, periods and prices apply.
 */
quotation?: string, 
/**
 * Witnessed time until which the seller can accept; without it, until the buyer withdraws the order.
 */
until?: string, 
/**
 * From rule set 2 on: the subject of the quotation, if the seller created it.
 */
order?: string, };

export type Outcome = "passed" | "failed" | "conditional";

export type OwnApplication = { 
/**
 * `member`, `validator` or `device`.
 */
kind: DecisionKind, 
/**
 * The code to compare with those who decide.
 */
code: string, 
/**
 * Where it stands.
 */
stage: ApplicationStage, 
/**
 * The contact given in it.
 */
contact: string, 
/**
 * How many validators hold it.
 */
received: number, 
/**
 * How many validators there are.
 */
validators: number, 
/**
 * The weight that has voted for it.
 */
votes: number, 
/**
 * The weight that it needs; 0 for a device.
 */
needed: number, 
/**
 * The operators that have declined it.
 */
declined_by: Array<LocalText>, };

export type OwnBankAccount = { 
/**
 * RecordId of the record that states it.
 */
id: string, 
/**
 * The account.
 */
account: BankAccount, };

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
 * Its authority for the firm.
 */
standing: KeyAuthority, };

export type OwnMailbox = { 
/**
 * What all senders have stored, in MiB, rounded up.
 */
used_mib: number, 
/**
 * What one firm may store as envelopes, as copies and as files each, in MiB.
 */
quota_mib: number, };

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
 * Contents, 1–30.
 */
contents: Array<Content>, 
/**
 * Gross mass in grams.
 */
gross_grams?: number, 
/**
 * How many equal packages it stands for, 1–100,000; from rule set 2 on. Their marks count up from the number that
 * ends `mark`. `contents` and `gross_grams` are those of each one.
 */
count?: number, };

export type PackageCondition = "good" | "damaged" | "foreign";

export type PackagingClaim = { 
/**
 * Who declared it, if not the owner of the goods.
 */
declared_by: string | null, 
/**
 * Its materials.
 */
parts: Array<PackagingPart>, 
/**
 * Declared to be within the limits for substances of concern.
 */
within_limits: boolean, 
/**
 * The number of its declaration of conformity.
 */
declaration: string | null, };

export type PackagingPart = { 
/**
 * `paper`, `plastic`, `wood`, `glass`, `steel`, `aluminium`, `composite` or `other`.
 */
material: string, 
/**
 * Its mass.
 */
grams: Decimal, 
/**
 * The share of recycled material.
 */
recycled_percent: Decimal | null, };

export type Packed = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * The packages, 1–200 in one record; none if they are in reservations.
 */
packages: Array<Package>, 
/**
 * Where.
 */
place: Place, 
/**
 * When.
 */
at: EventTime, 
/**
 * The reservations that hold its packages; from rule set 2 on. Only the composer sets it.
 */
reserved?: ReservedPackages, };

export type PackedContainer = { 
/**
 * Its number, ISO 6346.
 */
number: string | null, 
/**
 * Size and type: `40HQ`.
 */
kind: string | null, 
/**
 * Seal number.
 */
seal: string | null, 
/**
 * How many pallets it holds.
 */
pallets: number, 
/**
 * `packages` counts its cartons; mass and volume include pallets.
 */
totals: Measures, };

export type PackedLine = { 
/**
 * The product; the lot or item itself if its product is withheld from us.
 */
product: string, 
/**
 * Its article number.
 */
number: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * The countries of origin of its lots, sorted.
 */
origins: Array<string>, 
/**
 * Without pallets. A mixed carton counts for its first product; its gross mass and volume are shared by net mass.
 */
totals: Measures, };

export type PackedPallet = { 
/**
 * Its number.
 */
number: number, 
/**
 * Its own mass.
 */
tare_grams: number | null, 
/**
 * Its dimensions as entered.
 */
size: Dimensions | null, 
/**
 * Position of its container, from 1.
 */
container: number | null, 
/**
 * `packages` counts its cartons; mass and volume include the pallet.
 */
totals: Measures, };

export type PackedRange = { 
/**
 * Mark of the first carton.
 */
first: string, 
/**
 * Mark of the last carton.
 */
last: string, 
/**
 * What is written on the first and the last carton, if that differs.
 */
written?: [string, string], 
/**
 * Package type, UN/ECE Recommendation 21: `CT`.
 */
kind: string, 
/**
 * The contents by product; several in a mixed carton.
 */
contents: Array<RangeContent>, 
/**
 * Dimensions of one carton.
 */
size: Dimensions | null, 
/**
 * Number of its pallet.
 */
pallet: number | null, 
/**
 * Position of its container in [`PackingList::containers`], from 1.
 */
container: number | null, 
/**
 * One carton.
 */
each: Measures, 
/**
 * All of its cartons.
 */
totals: Measures, };

export type PackingDraft = { 
/**
 * The proposal. Its `legs` are empty if one end of the route is unknown.
 */
input: PackingInput, 
/**
 * Where the route begins, if that is known.
 */
from: Place | null, 
/**
 * Where it ends, if that is known.
 */
to: Place | null, 
/**
 * The likely mode of transport, for a proposal without legs.
 */
mode?: Mode, 
/**
 * The consignee's name.
 */
consignee: LocalText, 
/**
 * The numbers of the orders.
 */
orders: Array<string>, 
/**
 * The products that can be packed.
 */
goods: Array<GoodsToShip>, 
/**
 * The record to correct if the cartons or orders of a shipment change: our newest packing, or else its plan.
 */
packing?: string, };

export type PackingInput = { 
/**
 * The order to ship, or the shipment to pack or correct.
 */
subject: string, 
/**
 * All orders in the shipment, which are of one customer; none: the one in `subject`, or those that it has.
 */
orders?: Array<string>, 
/**
 * The number of a new shipment.
 */
number: string, 
/**
 * The route.
 */
legs: Array<Leg>, 
/**
 * The firm that is asked to book and track the transport.
 */
forwarder?: PartyRef, 
/**
 * Vessel and voyage, or train.
 */
conveyance?: string | null, 
/**
 * Number of the bill of lading or waybill.
 */
bill_of_lading?: string | null, 
/**
 * Estimated arrival.
 */
eta?: string, 
/**
 * The containers, at most 20.
 */
containers: Array<Container>, 
/**
 * The cartons.
 */
rows: Array<PackingRow>, 
/**
 * The pallets.
 */
pallets?: Pallets | null, 
/**
 * Shipping marks, in lines.
 */
marks?: string | null, 
/**
 * Country of origin of lots that are made because stock is short; none: the product's. One of the two is required then.
 */
origin?: string | null, 
/**
 * Where the goods come from that the stock lacks. Without it, a shortfall is refused with that question.
 */
shortfall?: ShortfallAnswer, 
/**
 * When it was packed; none: now, or when the packing that it replaces was.
 */
at?: EventTime | null, };

export type PackingList = { 
/**
 * Ranges of equal cartons; a range ends where its pallet or container does.
 */
ranges: Array<PackedRange>, 
/**
 * The goods by product, in packing order. Their measures add up to those of the ranges.
 */
lines: Array<PackedLine>, 
/**
 * The pallets.
 */
pallets: Array<PackedPallet>, 
/**
 * The containers, with the numbers that the shipment has now.
 */
containers: Array<PackedContainer>, 
/**
 * Shipping marks, in lines.
 */
marks: string | null, 
/**
 * Goods that are known only by description.
 */
cargo: Cargo | null, 
/**
 * All cartons and the cargo, without pallets.
 */
totals: Measures, 
/**
 * As the carrier takes it: pallets and loose cartons, with the pallets' mass and volume.
 */
with_pallets: Measures, 
/**
 * The expiry dates of the lots that have one.
 */
expiry_dates?: { [key in string]: string }, };

export type PackingPreview = { 
/**
 * The packing list of the rows that are valid.
 */
list: PackingList, 
/**
 * What is wrong, each with its field.
 */
problems: Array<UserError>, };

export type PackingReview = { 
/**
 * The records.
 */
review: Review, 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Its packing list after signing.
 */
list: PackingList, 
/**
 * The lots that are made for unrecorded goods.
 */
made: Array<LotToMake>, };

export type PackingRow = { 
/**
 * Number of the first carton; none: the next free one.
 */
from?: number | null, 
/**
 * Number of the last carton.
 */
to?: number | null, 
/**
 * How many cartons, if `to` does not say.
 */
cartons?: number | null, 
/**
 * The product.
 */
product: string, 
/**
 * The quantity in all of its cartons, in the product's unit.
 */
quantity?: Decimal | null, 
/**
 * The quantity in one carton.
 */
per_carton?: Decimal | null, 
/**
 * Net mass of this product in one carton; none: from the product's unit mass.
 */
net_grams?: number | null, 
/**
 * Gross mass of one carton; none: from its products' gross masses. Of a mixed carton, the first that its rows give.
 */
gross_grams?: number | null, 
/**
 * Dimensions of one carton. Of a mixed carton, the first that its rows give.
 */
size?: Dimensions | null, 
/**
 * Number of its pallet, from 1. If no row has one, the cartons are spread evenly over the pallets.
 */
pallet?: number | null, 
/**
 * Its container: the number, or the position in the list of containers, from 1.
 */
container?: string | null, 
/**
 * The number of the lot that its goods are from; none: those that expire first, then the oldest.
 */
lot?: string | null, 
/**
 * The number of the order that its goods are for; none: the orders are filled in turn.
 */
order?: string, 
/**
 * What is written on the first carton, if not its number: `B1`. Numbers may begin again with each such prefix, and
 * from 1 in each container or on each pallet.
 */
mark?: string, 
/**
 * Net mass of this product in all its cartons. It is kept exactly, unless `net_grams` contradicts it.
 */
net_total_grams?: number, 
/**
 * Likewise the gross mass of all its cartons.
 */
gross_total_grams?: number, };

export type Page = { 
/**
 * Description; at most 1,000 code points per language.
 */
text?: LocalText, 
/**
 * Brand, 1–60 code points.
 */
brand?: string, 
/**
 * Brand owner, 1–200 code points.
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
 * Responsible person in the EU (letter b); required if the manufacturer is not established there.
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
claims: Array<Claim>, 
/**
 * From rule set 2 on: the list price. It is public, and binds nobody.
 */
price?: Money, 
/**
 * From rule set 2 on: the units that the list price is for, 1–1,000,000; without it, one.
 */
price_per?: number, };

export type PageMatch = "same" | "edited" | "other-program";

export type PageState = "online" | "outdated" | "unchecked" | "waiting" | "lacks-recall" | "not-published";

export type Pallets = { 
/**
 * How many.
 */
count: number, 
/**
 * Mass of an empty one.
 */
tare_grams?: number | null, 
/**
 * Dimensions of a loaded one, or of an empty one if its cartons would not fit into them.
 */
size?: Dimensions | null, };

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
 * Whether it was revoked.
 */
revoked?: boolean, 
/**
 * The items it covers, as lines name them (of a lot: its product); all, if it names none.
 */
covers: Array<string>, };

export type PaperChoice = { 
/**
 * Its type.
 */
paper: PdfKind, 
/**
 * The number of a credit note, or of a shipment's invoice.
 */
number?: string, };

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
 * The date of the declaration, which selects the rules in force.
 */
date?: Day, 
/**
 * The customs regime.
 */
regime?: Regime, 
/**
 * China's customs supervision mode, as written in the document.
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
 * The exporter.
 */
exporter?: PaperParty, 
/**
 * The consignee.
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
 * The rate from the order's currency to this one.
 */
rate?: Decimal, 
/**
 * The rate from this currency to euros.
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
 * The adjustments that lead from goods and freight to the customs value.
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
 * The description of the goods.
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
 * The quantities in the tariff's statutory units.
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

export type PaperFormat = "pdf" | "xlsx";

export type PaperGap = { 
/**
 * What it is.
 */
code: PaperGapCode, 
/**
 * The subject at which it is put right.
 */
subject: string, };

export type PaperGapCode = "bank" | "own-address" | "own-vat-number" | "buyer-address" | "own-name" | "buyer-name" | "product-name" | "letterhead" | "invoice" | "invoice-differs" | "transport-document" | "weights" | "marks" | "tariff" | "origin" | "vat-treatment" | "vat-rate" | "vat-exemption" | "vat-currency" | "buyer-vat-number" | "departure";

export type PaperGoods = { 
/**
 * The record of their production.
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
 * Their value by the invoices or orders, in the orders' currency.
 */
value?: Decimal, 
/**
 * Their materials.
 */
materials: Array<Material>, };

export type PaperMeasure = { 
/**
 * How many.
 */
quantity?: Decimal, 
/**
 * Of which unit: UN/ECE Recommendation 20 code.
 */
unit?: string, };

export type PaperOptions = { 
/**
 * The language to propose: `en`, `zh`, `de`, or two of them as in `en+zh`.
 */
language: string, 
/**
 * What can be made now.
 */
papers: Array<PaperChoice>, 
/**
 * Whether we are the seller, whose letterhead they carry.
 */
ours: boolean, 
/**
 * Of our packed shipment, or of our invoice for one: the shipment whose whole set can be made.
 */
shipment: string | null, 
/**
 * What our documents lack.
 */
gaps: Array<PaperGap>, 
/**
 * A notice if the law asks for our invoice as an e-invoice, which Sealroad does not write.
 */
e_invoice?: LocalText, 
/**
 * Those that our firm has issued.
 */
issued?: Array<IssuedPaper>, };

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
 * The buyer.
 */
buyer?: PaperParty, 
/**
 * The seller.
 */
seller?: PaperParty, 
/**
 * The consignee.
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
 * The value of all goods.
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
 * The discount.
 */
discount?: Decimal, 
/**
 * The total payable.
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
 * The description under which they were sold.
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
 * The payer.
 */
payer?: PaperParty, 
/**
 * The payee.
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

export type PaperRevision = { 
/**
 * `2`; `2b` if another device had given that number first.
 */
revision: string, 
/**
 * When it was issued; null if it has not reached this device.
 */
at: string | null, };

export type PaperSet = { 
/**
 * True if it shows a new revision that is not issued: ask again without `ask_first` for the file to send.
 */
unissued?: boolean, 
/**
 * What to know before they are sent.
 */
warnings?: Array<PaperWarning>, 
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

export type PaperWarning = { 
/**
 * What it is.
 */
code: PaperWarningCode, 
/**
 * As a sentence.
 */
text: LocalText, 
/**
 * What differs, one thing in each line.
 */
details: LocalText | null, };

export type PaperWarningCode = "disagree" | "outdated" | "bank-withdrawn" | "cancelled" | "issued-twice" | "only-here" | "not-stored" | "not-here" | "not-compared";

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
 * The shipper.
 */
sender?: PaperParty, 
/**
 * The consignee.
 */
consignee?: PaperParty, 
/**
 * Country it leaves from, ISO 3166-1 alpha-2.
 */
from?: string, 
/**
 * The description of the contents given to the carrier.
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
 * The carrier's waybill.
 */
waybill?: PaperWaybill, 
/**
 * The customs declaration.
 */
declaration?: PaperDeclaration, 
/**
 * The orders; a consignment may carry goods of several.
 */
orders: Array<PaperOrder>, 
/**
 * The payments.
 */
payments: Array<PaperPayment>, 
/**
 * The goods in the packages, according to the ledger.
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

export type ParcelBooking = { 
/**
 * Null if every order was left out.
 */
file: GeneratedFile | null, parcels: number, problems: Array<ParcelProblem>, 
/**
 * The orders among the problems that `force` books.
 */
forceable: Array<string>, 
/**
 * What to check about parcels in the file.
 */
warnings: Array<ParcelProblem>, 
/**
 * The entries that its columns lack; `parcels-customs-save` takes them.
 */
gaps: Array<ParcelCustomsEntry>, };

export type ParcelBorder = "export" | "import";

export type ParcelCause = "details" | "rejected" | "held" | "not-shipped" | "lot-unknown" | "cancelled" | "no-tracking" | "shared-tracking" | "mixed-box" | "dangerous-goods" | "part-of-box" | "declared-apart" | "joined-orders" | "address" | "above-limit" | "excise" | "territory" | "other-state" | "format" | "full-declaration" | "changed" | "no-vat" | "alike-items" | "outside-eu" | "erased" | "inside-eu" | "partly-inside-eu" | "arrived";

export type ParcelConflict = { 
/**
 * `address`, `goods`, or a member of the sale or the person.
 */
part: string, dropped: string, };

export type ParcelCustomsEntry = { group: ParcelEntryGroup, about: string, 
/**
 * The shop's code or the article number; empty for our firm.
 */
owner: string, name: string, label: string, 
/**
 * As entered or proposed.
 */
value: string, 
/**
 * The values to choose from, with their labels.
 */
options: Array<[string, string]>, problem: UserError | null, };

export type ParcelCustomsStatus = { order: string, 
/**
 * Null if it cannot be read.
 */
declared: ParcelDeclared | null, unreadable: UserError | null, 
/**
 * The values of the filter `undeclared` that list it: `9610`, `h7`, `rejected`, `held` or `changed`.
 */
open: Array<string>, };

export type ParcelCustomsValue = { about: string, name: string, value: string, };

export type ParcelDeclaration = { at: string, 
/**
 * None if the carrier or a broker declares.
 */
stated: ParcelStated | null, };

export type ParcelDeclarations = { exports: number, imports: number, 
/**
 * Parcels that had a declaration before.
 */
declared_before: number, exceptions: Array<ParcelException>, 
/**
 * The details that these parcels need.
 */
entries: Array<ParcelCustomsEntry>, 
/**
 * China's units.
 */
units: Array<CebUnit>, 
/**
 * Empty in a preview.
 */
files: Array<GeneratedFile>, 
/**
 * For `parcels-declare-saved`. Empty in a preview.
 */
written: Array<ParcelWritten>, 
/**
 * Of a preview: what stands against the goods, as a review warns of it.
 */
concerns?: Array<SigningEffect>, };

export type ParcelDeclareMode = "new" | "rejected" | "again" | "amend" | "broker";

export type ParcelDeclared = { export: ParcelDeclaration | null, import: ParcelDeclaration | null, 
/**
 * The country that it is sent from, if a person has corrected that.
 */
sent_from?: string, };

export type ParcelEdit = { 
/**
 * The version that the user has seen. If the order has changed since, nothing is saved.
 */
version?: string, consumer?: Consumer, country?: string, lines?: Array<ParcelLineEdit>, };

export type ParcelEntryGroup = "general" | "export" | "import" | "shop" | "goods";

export type ParcelErasure = { orders: Array<ParcelPerson>, 
/**
 * Backups in the data folder, which are not changed.
 */
backups: number, };

export type ParcelEventLine = { at: string, 
/**
 * The offset from UTC in its country, or else at the destination.
 */
zone: string, reported: ParcelStatus, 
/**
 * What it means after the events before it; none if it changes nothing.
 */
status: ParcelStatus | null, 
/**
 * Set on a notice of trouble, which Home counts until a status follows.
 */
needs_attention?: boolean, 
/**
 * Empty once erased, as is the text.
 */
place: string, text: string, 
/**
 * The file that reported it, if that is known.
 */
source?: string, by_hand: boolean, 
/**
 * Set if it was reported for a tracking number that has been replaced.
 */
is_earlier?: boolean, };

export type ParcelException = { cause: ParcelCause, 
/**
 * The declaration concerned; none for both.
 */
border: ParcelBorder | null, 
/**
 * Whether a declaration stays open because of it.
 */
is_blocking: boolean, 
/**
 * With the remedy, in the user's language.
 */
reason: string, 
/**
 * Each order with our number of it.
 */
orders: Array<[string, string]>, };

export type ParcelFilter = { stage?: ParcelStage, 
/**
 * The carrier's latest status, or `stuck`.
 */
status?: string, 
/**
 * The declaration that it lacks: `9610` or `h7`.
 */
undeclared?: string, 
/**
 * A shop's code, name or partner.
 */
shop?: string, 
/**
 * The day of shipping.
 */
day?: string, 
/**
 * Only orders whose parcel we have shipped, on whichever day.
 */
shipped_only?: boolean, 
/**
 * The days of ordering.
 */
period?: ListPeriod, 
/**
 * Part of a number, SKU, name, postcode, town, mail address or telephone number.
 */
text?: string, 
/**
 * Order or tracking numbers. One that names no order, or several, is an error.
 */
numbers?: Array<string>, 
/**
 * `date` (the default), `number` or `amount`.
 */
sort?: string, descending?: boolean, };

export type ParcelFollows = { 
/**
 * The order as the shop knows it.
 */
first: string, 
/**
 * The order whose goods it takes over or replaces: the first, or another further parcel.
 */
source: string, is_replacement: boolean, 
/**
 * These goods, whatever is later put in their place.
 */
lines: Array<ShopLine>, };

export type ParcelLineEdit = { 
/**
 * From 1. The number after the last adds a line, free of charge.
 */
line: number, 
/**
 * A subject or our product number; null ships nothing.
 */
product: string | null, quantity: number, };

export type ParcelMark = "paid" | "unpaid" | "cancelled" | "shipped-elsewhere" | "reopened";

export type ParcelNumberEntry = { 
/**
 * The order's subject, our or the shop's number, or the address on its packing slip.
 */
order: string, 
/**
 * An empty one removes the order's numbers.
 */
tracking: string, 
/**
 * This and the following are kept if absent, and removed if empty.
 */
carrier?: string, last_mile_tracking?: string, };

export type ParcelNumberProblem = { 
/**
 * The order's number.
 */
number: string, 
/**
 * In the user's language.
 */
reason: string, };

export type ParcelNumbers = { carrier: string | null, tracking: string | null, last_mile_carrier: string | null, last_mile_tracking: string | null, };

export type ParcelPageGaps = { 
/**
 * Our products that go to the EU without a responsible person: subject and article number.
 */
products: Array<[string, string]>, 
/**
 * The article numbers of such products of other firms, which only they can complete.
 */
foreign_products: Array<string>, 
/**
 * The responsible person that was saved last.
 */
proposal: PassportContact, 
/**
 * The names of the shops without a contact or a return address.
 */
shops: Array<string>, };

export type ParcelPageStatus = { 
/**
 * Its address; null until the firm has named its website.
 */
url: string | null, 
/**
 * Whether this computer writes static pages, and this one is missing or out of date.
 */
is_outdated: boolean, 
/**
 * What it cannot show.
 */
gaps: ParcelPageGaps, 
/**
 * The titles of the sale's lines.
 */
titles: Array<string>, 
/**
 * All return requests, the oldest first. Each replaces an open one before it.
 */
requests: Array<ParcelReturnRequest>, 
/**
 * Whether the last of them is still open.
 */
is_request_open: boolean, };

export type ParcelPaper = "pick-list" | "slips" | "customs" | "cn23";

export type ParcelPapers = { 
/**
 * PDF files.
 */
files: Array<GeneratedFile>, 
/**
 * The orders that got a slip or form. Pass them to `parcels-print-saved` once the files are saved.
 */
printed?: Array<string>, 
/**
 * The orders that got no papers.
 */
problems: Array<ParcelProblem>, 
/**
 * What the papers lack, in the user's language.
 */
notes: Array<string>, 
/**
 * The entries that the customs forms lack; `parcels-customs-save` takes them.
 */
gaps: Array<ParcelCustomsEntry>, 
/**
 * The slips have no QR code, because the firm has not named its website.
 */
needs_website: boolean, 
/**
 * The slips whose QR code leads to a page that is not known to be online and current.
 */
missing_pages: number, };

export type ParcelPart = { order: string, 
/**
 * The index of a line and a quantity. Without them, all goods.
 */
lines?: Array<[number, number]>, 
/**
 * Use the address of the first parcel although the shop has reported a new one.
 */
keep_address?: boolean, };

export type ParcelPerson = { order: string, number: string, 
/**
 * Name, address, e-mail address and telephone.
 */
values: Array<string>, 
/**
 * False if it may be of somebody else, such as a relative of the same name.
 */
is_certain: boolean, 
/**
 * It waits to be shipped, which needs the address.
 */
is_open: boolean, 
/**
 * Its consumer may still have recalled goods.
 */
is_recalled: boolean, };

export type ParcelProblem = { order: string, 
/**
 * The shop's number.
 */
number: string, 
/**
 * In the user's language.
 */
reason: string, };

export type ParcelRecall = { orders: number, 
/**
 * Those of them that need a letter or the platform's messages.
 */
without_email: number, 
/**
 * Those whose consumer was erased.
 */
erased: number, 
/**
 * Those that were shipped elsewhere and may hold another lot.
 */
untraced: number, languages: Array<string>, 
/**
 * The languages in which our own reason or instruction is missing.
 */
untranslated: Array<string>, 
/**
 * The countries that get English for want of their own language.
 */
in_english: Array<string>, };

export type ParcelRetention = { 
/**
 * Days after shipping, or after an order without a parcel; 0 keeps it.
 */
days: number, 
/**
 * The orders that are older.
 */
orders: number, };

export type ParcelReturn = { at: string, reason: ParcelReturnReason, lines: Array<ParcelReturnLine>, refund: number, 
/**
 * The day of the refund, if one was entered.
 */
day?: string, 
/**
 * With it, all goods of the order are back.
 */
is_whole: boolean, 
/**
 * The records that brought the goods back.
 */
records: Array<string>, 
/**
 * One more than that of any entry that its author knew, so equal ones were made apart.
 */
position?: number, };

export type ParcelReturnEntry = { reason?: ParcelReturnReason, 
/**
 * Without them, what the consumer has announced, or else all. Empty for a refund alone.
 */
lines?: Array<ParcelReturnLine>, refund?: number, 
/**
 * The day of the refund, if it is entered late.
 */
day?: string, };

export type ParcelReturnLine = { 
/**
 * Its position in the order, from 0.
 */
line: number, quantity: number, 
/**
 * False writes the goods off. Without it, sound goods of a known lot are restocked.
 */
restock?: boolean | null, 
/**
 * The number of the lot that came back, if it may be one of several.
 */
lot?: string | null, };

export type ParcelReturnReason = "withdrawal" | "defect" | "wrong" | "description" | "recall" | "undelivered" | "lost";

export type ParcelReturnRequest = { 
/**
 * When it was received.
 */
at: string, 
/**
 * Why the goods go back.
 */
reason: ReturnReason, 
/**
 * The index of a line of the sale, and its quantity.
 */
lines: Array<[number, number]>, };

export type ParcelReturnable = { line: number, sku: string, title: string, 
/**
 * How many the consumer still has.
 */
left: number, 
/**
 * The numbers of its lots; if it was shipped elsewhere, of those that can take it.
 */
lots: Array<string>, 
/**
 * Those that are recalled; the product's number if it is recalled and has no lots.
 */
recalled: Array<string>, };

export type ParcelReturns = { currency: string, 
/**
 * What the consumer has paid.
 */
paid: number, 
/**
 * The greater of what was entered here and what the shop reports.
 */
refunded: number, 
/**
 * What the shop reports beyond the refunds entered here. The next one is taken to be part of it.
 */
only_in_shop: number, 
/**
 * It was shipped elsewhere, which took nothing out of stock.
 */
is_elsewhere: boolean, lines: Array<ParcelReturnable>, 
/**
 * Each with its record, oldest first.
 */
booked: Array<[string, ParcelReturn]>, next: ParcelReturn, 
/**
 * The delivery costs, duties and fees that are due with `next`.
 */
delivery: number, 
/**
 * The year of the last booked return, if it is over: a correction changes its net sales.
 */
earlier_year?: number, };

export type ParcelRole = "part" | "replacement" | "replaced";

export type ParcelRow = { subject: string, 
/**
 * Our number.
 */
number: string, 
/**
 * The shop's name.
 */
shop: string, 
/**
 * Null if it cannot be read.
 */
order: ConsumerOrder | null, 
/**
 * The order's lines without what was split off.
 */
goods: Array<ShopLine>, role: ParcelRole | null, status: ParcelStatus | null, unreadable: UserError | null, };

export type ParcelRows = { rows: Array<ParcelRow>, 
/**
 * How many pass the filter.
 */
total: number, 
/**
 * The orders of each stage, whatever the filter; likewise `statuses` and `undeclared`.
 */
stages: { [key in string]: number }, statuses: { [key in string]: number }, 
/**
 * By the day of shipping.
 */
days: { [key in string]: number }, undeclared: { [key in string]: number }, };

export type ParcelSheet = { order: ConsumerOrder, 
/**
 * The products of its lines.
 */
products: Array<Row>, 
/**
 * Changes with the sale and the address.
 */
version: string, 
/**
 * What became of each line.
 */
counts?: Array<ShopLineCount>, 
/**
 * Whether any of its goods have left with their lot unknown.
 */
is_lot_unknown?: boolean, 
/**
 * Further shipments with their numbers: a second parcel, and those that book goods sent elsewhere.
 */
shipments?: Array<[string, string]>, refund?: RefundQuestion, };

export type ParcelShortage = { product: string, 
/**
 * What is missing and what can be done, or which lot was made; in the user's language.
 */
text: string, 
/**
 * Whether `make_lots` covers it.
 */
can_make: boolean, 
/**
 * What is not free because it has left with its lot unknown.
 */
lot_unknown?: Quantity, };

export type ParcelSite = { 
/**
 * Where they must be uploaded.
 */
base_url: string, 
/**
 * The number of parcels' pages.
 */
pages: number, 
/**
 * The number of lots whose origin and recalls were renewed, for all their parcels.
 */
lots: number, 
/**
 * What these pages cannot show.
 */
gaps: ParcelPageGaps, 
/**
 * The numbers of the lots whose parts were not written, because they show a recall that the ledger lacks.
 */
kept?: Array<string>, 
/**
 * Present if the website did not answer when it was asked for such recalls after a restore.
 */
is_unchecked?: boolean, 
/**
 * The archive, if no folder was given.
 */
archive: GeneratedFile | null, };

export type ParcelSiteStatus = { 
/**
 * The address of the firm's website.
 */
base_url: string | null, 
/**
 * The folder that was written last; null for an archive.
 */
folder: string | null, 
/**
 * Whether `passport serve` is said to answer at that address.
 */
is_served: boolean, };

export type ParcelStage = "unpaid" | "on-hold" | "to-ship" | "shipped" | "delivered" | "returned" | "shipped-elsewhere" | "cancelled";

export type ParcelStated = { reference: string, 
/**
 * The order's number, as China's receipts quote it.
 */
order: string | null, 
/**
 * Whether China's messages were marked as changes.
 */
is_change: boolean, currency: string, 
/**
 * Tariff code, quantity and value.
 */
lines: Array<[string, string, string]>, ioss: string | null, 
/**
 * Of the order at the time.
 */
checksum: string, 
/**
 * The order in the same box whose declaration covers this one.
 */
under?: string, 
/**
 * The orders that the declaration covers beside the one whose number it bears.
 */
further?: Array<string>, };

export type ParcelStatus = "notice" | "announced" | "in-transit" | "in-customs" | "held-by-customs" | "damaged" | "with-last-mile" | "out-for-delivery" | "at-pickup-point" | "attempt-failed" | "delivered" | "returning" | "returned" | "lost";

export type ParcelWritten = { order: string, border: ParcelBorder, stated: ParcelStated, };

export type ParcelsMarked = { changed: number, 
/**
 * Why orders were passed over.
 */
refused: Array<UserError>, };

export type PartnerConnection = { 
/**
 * Our partner's subject.
 */
partner: string, 
/**
 * Our name for it.
 */
name: LocalText, 
/**
 * How far it is.
 */
stage: ConnectionStage, 
/**
 * While `invited`, on the main computer: the link to send.
 */
link: string | null, 
/**
 * While `invited`: when the link expires.
 */
until: string | null, 
/**
 * Once the link is accepted: the code that both firms see, and compare.
 */
code: string | null, 
/**
 * While `to-confirm`: the name that the accepting firm gives itself.
 */
accepted_by: LocalText | null, 
/**
 * While `to-confirm`: what contradicts the files that we have taken before.
 */
conflict: UserError | null, 
/**
 * When the partner's program last wrote to us.
 */
heard: string | null, 
/**
 * How many of our letters have not arrived.
 */
waiting: number, 
/**
 * When the oldest of them was written.
 */
waiting_since: string | null, 
/**
 * Likewise, of those with a recall.
 */
recall_since: string | null, 
/**
 * Why letters do not flow.
 */
problem: UserError | null, 
/**
 * Since when that is so.
 */
problem_since: string | null, };

export type PartnerConnections = { 
/**
 * By partner.
 */
connections: Array<PartnerConnection>, 
/**
 * Only the firm's main computer connects, and carries letters.
 */
is_main: boolean, 
/**
 * Whether it has storage for inviting: `storage`, or else that of the website.
 */
has_storage: boolean, 
/**
 * The storage that was connected for letters, without its secret.
 */
storage: StorageSetting | null, };

export type PartnerCopy = { 
/**
 * Our partner's subject.
 */
partner: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Its number for the subject; null until it has sent a file.
 */
number: string | null, 
/**
 * It is a member now, and changes travel without files.
 */
is_member: boolean, 
/**
 * The member's copy. That of a purchase has the invoices.
 */
twin?: string, 
/**
 * The time of its newest file.
 */
as_of: string | null, 
/**
 * The invoices of a purchase that came by file.
 */
invoices?: Array<StatedInvoice>, 
/**
 * The severity with which it has recalled cargo that we forward.
 */
recalled?: Hazard, };

export type PartnerFileChoices = { 
/**
 * Confirms a new sender: the `code` of the preview.
 */
code?: string, 
/**
 * Or the anchor of its network, base64.
 */
anchor?: string, 
/**
 * Our partner that the sender is; none: the one of its name, or a new one.
 */
partner?: string, 
/**
 * Go on despite the preview's `conflict`.
 */
replace?: boolean, 
/**
 * Our article number for each of the sender's. An unused one makes a new product.
 */
products?: { [key in string]: string }, 
/**
 * Whether new lots get our numbers instead of the sender's; none: as with its last file.
 */
own_lot_numbers?: boolean, 
/**
 * The subject or number of the shipment that we have entered for the sender's, or `new`; none: the likeliest.
 * Several, separated by commas, if it was received in parts.
 */
shipment?: string, 
/**
 * Whether the lots of the preview's `may_be_returned` are our own goods that come back.
 */
returned?: boolean, };

export type PartnerFileEntry = { 
/**
 * `purchase`, `sale`, `invoice`, `shipment`, `lot`, the `return` of our lot, `recall`, or the `answer` to our recall.
 */
kind: string, 
/**
 * Our subject, the purchase of an invoice, or the id of a notice.
 */
id: string, 
/**
 * Its number.
 */
number: string, 
/**
 * What happens to it.
 */
outcome: PartnerFileOutcome, 
/**
 * Its goods by article number.
 */
goods: Array<[string, Quantity]>, 
/**
 * Of a lot that we received before the file came: the sender's lots in it with their quantities, if these differ.
 */
advised?: Array<[string, Quantity]>, 
/**
 * The total of an order or invoice.
 */
total: Money | null, 
/**
 * Of an order that is changed: ours as it is, and as it would be.
 */
versions?: [OrderVersion, OrderVersion], };

export type PartnerFileOutcome = "new" | "changed" | "cancelled" | "accepted" | "same";

export type PartnerFileProduct = { 
/**
 * The sender's article number.
 */
theirs: string, 
/**
 * The sender's name for it.
 */
name: LocalText, 
/**
 * Our article number.
 */
ours: string, 
/**
 * Our name for it; null if it is added.
 */
known_as: LocalText | null, };

export type PartnerFileReport = { 
/**
 * The name that the sender gives itself.
 */
sender: LocalText, 
/**
 * The name for which it was made, if it has one.
 */
recipient: LocalText | null, 
/**
 * The fingerprint of the sender's network and party.
 */
code: string, 
/**
 * The sender was confirmed before.
 */
pinned: boolean, 
/**
 * Our partner for the sender; null if one is added.
 */
partner: string | null, 
/**
 * What contradicts an earlier confirmation, or a document that the sender has sent before.
 */
conflict: UserError | null, 
/**
 * The time up to which it shows the sender's ledger.
 */
as_of: string, 
/**
 * Our orders, shipments, lots and recall notices.
 */
entries: Array<PartnerFileEntry>, 
/**
 * Present if it has an order that is new to us.
 */
new_order?: OfferedOrder, 
/**
 * The sender's products.
 */
products: Array<PartnerFileProduct>, 
/**
 * What a person should look at.
 */
warnings: Array<UserError>, 
/**
 * Where its invoices ask for more than was ordered or received, or lose a credit. This holds no file back.
 */
invoice_differences?: Array<SigningEffect>, 
/**
 * Statuses that no earlier file had.
 */
events: number, 
/**
 * True if new lots get our own numbers.
 */
own_lot_numbers?: boolean, 
/**
 * Present if we may have entered its shipment before.
 */
shipment?: ShipmentMatch, 
/**
 * The numbers of its lots of which only a person can say whether they are our own goods.
 */
may_be_returned?: Array<string>, };

export type PartnerLinked = { 
/**
 * The partner we named.
 */
partner: string, 
/**
 * The party that the partner represents.
 */
party: string, };

export type PartnerMerged = { 
/**
 * The duplicate.
 */
partner: string, 
/**
 * The partner that stays.
 */
into: string, };

export type PartnerNamed = { 
/**
 * Our own number for it; the subject is `partner:<us>:<number>`, unless there is an `id`.
 */
number: string, 
/**
 * Of an opened partner whose number is sealed: what its records have as `number`. No record has this member.
 */
id?: string, 
/**
 * Its profile.
 */
profile: Profile, 
/**
 * Provenance, if it was migrated from another ledger.
 */
brought?: Provenance, };

export type PartyChoice = { 
/**
 * The member's did:key, or the partner's subject.
 */
id: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * The number of a partner without a key.
 */
number: string | null, 
/**
 * Its country.
 */
country: string | null, 
/**
 * The number, country or address that tells it from its namesakes, if it has any.
 */
mark?: string, 
/**
 * Names and numbers of our linked partners that match the text.
 */
aliases: Array<string>, };

export type PartyChoices = { 
/**
 * Each firm once: exact matches first, then by name.
 */
choices: Array<PartyChoice>, 
/**
 * Whether further firms match.
 */
more: boolean, 
/**
 * A number that none of our partners has.
 */
next_number: string, };

export type PartyRef = { "party": string } | { "partner": string };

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
 * Its mandates, oldest first; empty for a partner.
 */
mandates: Array<MandateView>, 
/**
 * True if its name is sealed and was not opened to us, or was erased; the profile then has a neutral one.
 */
undisclosed?: boolean, };

export type PartyVouching = { 
/**
 * Whether we are an operator, and the member is another firm.
 */
may_vouch: boolean, 
/**
 * As a trading member; null while a light desktop waits for the answer.
 */
trader: Array<VouchingOperator> | null, 
/**
 * As an inspector; likewise.
 */
inspector: Array<VouchingOperator> | null, };

export type PassportChange = "recall" | "content";

export type PassportContact = { 
/**
 * Its name.
 */
name: string, 
/**
 * Its postal address.
 */
address: string, 
/**
 * An e-mail address or a website.
 */
online: string, };

export type PassportContent = { 
/**
 * What it is, and how to use and care for it.
 */
about: PassportText, 
/**
 * Warnings and safety information.
 */
warnings: PassportText, 
/**
 * The manufacturer.
 */
maker: PassportContact, 
/**
 * The responsible person in the EU.
 */
responsible: PassportContact, };

export type PassportPermissions = { 
/**
 * We sign statements for its passports, and show its statements in ours.
 */
witnesses?: boolean, 
/**
 * The data sheets of the goods that we ship to it include their restricted values.
 */
restricted_values?: boolean, };

export type PassportPhrase = { 
/**
 * It changes with the text.
 */
id: string, 
/**
 * Where it stands.
 */
kind: PassportPhraseKind, 
/**
 * The text as it was signed.
 */
text: LocalText, 
/**
 * By language.
 */
translations: { [key in string]: string }, };

export type PassportPhraseKind = "recall" | "warning" | "name" | "material" | "about" | "data-sheet";

export type PassportShipment = { 
/**
 * The subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Where it begins.
 */
from: LocalText, 
/**
 * Where it ends.
 */
to: LocalText, 
/**
 * Whether the passport shows its route.
 */
is_shown: boolean, };

export type PassportSite = { 
/**
 * The addresses of its passports.
 */
urls: Array<string>, 
/**
 * The number of files.
 */
files: number, 
/**
 * Whether a lot has too many serial numbers for a file each, so that the host must serve `404.html`.
 */
needs_error_page: boolean, 
/**
 * Other base URLs under which pages still lack a recall or its end.
 */
other_sites?: Array<string>, 
/**
 * The numbers of the goods whose pages were not written, because they show a recall that the ledger lacks.
 */
kept?: Array<string>, 
/**
 * Present if the website did not answer when it was asked for such recalls after a restore.
 */
is_unchecked?: boolean, 
/**
 * The archive, if no folder was given.
 */
archive: GeneratedFile | null, };

export type PassportStatus = { 
/**
 * The product that has the content; null if it is another firm's.
 */
product: string | null, 
/**
 * The content; until it is saved, a proposal.
 */
content: PassportContent, 
/**
 * The buyer whose recall of this product is published without a decision of ours.
 */
responsible_firm?: PartyRef, 
/**
 * Whether the content was saved.
 */
is_saved: boolean, 
/**
 * The picture, base64; empty if there is none.
 */
picture: string, 
/**
 * The base URL of its last publication, or else the firm's.
 */
base_url: string | null, 
/**
 * The folder into which a site was last published from this computer.
 */
folder: string | null, 
/**
 * Its last publication from this computer.
 */
published: PublishedPassport | null, 
/**
 * The shipments of a lot that its journey can show.
 */
shipments: Array<PassportShipment>, 
/**
 * The firms that have signed statements about a lot or its shipments.
 */
witnesses?: Array<PassportWitness>, 
/**
 * The keys of the certificates whose files readers can open.
 */
public_files?: Array<string>, };

export type PassportText = { 
/**
 * English.
 */
en: Array<string>, 
/**
 * Simplified Chinese.
 */
zh: Array<string>, 
/**
 * German.
 */
de: Array<string>, };

export type PassportTranslations = { 
/**
 * All of them, the most important first.
 */
phrases: Array<PassportPhrase>, 
/**
 * What is missing in the page's languages, and in those with any translation.
 */
untranslated: Array<Untranslated>, };

export type PassportWitness = { 
/**
 * The member or partner.
 */
firm: PartyRef, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Whether we have agreed to show it.
 */
is_shown: boolean, };

export type PastImport = { 
/**
 * Its number, from 1.
 */
id: number, 
/**
 * Of the file or feed.
 */
name: string, 
/**
 * `products`, `events` …
 */
as: string, 
/**
 * When it began.
 */
when: string, 
/**
 * How many records it submitted; none if it has not ended.
 */
records: number | null, 
/**
 * `imported`, `undoing`, `undone` or `partly-undone`.
 */
state: string, };

export type PastedLine = { 
/**
 * The product that its number, GTIN or, lacking both, its name identifies.
 */
product: CatalogProduct | null, 
/**
 * The product of that name or of a similar number, if the line has a number that is not known.
 */
suggestion: CatalogProduct | null, 
/**
 * The number as written.
 */
number: string, 
/**
 * The name as written.
 */
name: string, 
/**
 * How much.
 */
quantity: string, 
/**
 * The code of the unit that it states, or the word if that is no unit.
 */
unit: string, 
/**
 * The price of a unit.
 */
price: string, 
/**
 * The price of the line, unless it is quantity times price.
 */
amount: string, 
/**
 * Its discount as written.
 */
discount?: string, 
/**
 * The buyer's article number.
 */
customer_article?: string, 
/**
 * Its remark.
 */
text?: string, 
/**
 * The same line in the packages in which it is counted or priced.
 */
packages?: PastedPackages, };

export type PastedLines = { 
/**
 * In their order.
 */
lines: Array<PastedLine>, 
/**
 * Each column's header or first value, and what it was read as. Empty for running text.
 */
columns: Array<[string, LineColumn]>, 
/**
 * The headers of columns of figures that are not understood, and so not read.
 */
unread?: Array<string>, 
/**
 * The sheets, rows and columns of a workbook that were not looked at.
 */
left_out?: LeftOut, 
/**
 * The rows that were not read as lines, other than header and totals.
 */
skipped: Array<string>, 
/**
 * The currencies that the block names.
 */
currencies: Array<string>, 
/**
 * The amount in its last row of totals.
 */
total: string | null, };

export type PastedPackages = { 
/**
 * What they are.
 */
kind: SellingUnitKind, 
/**
 * How many.
 */
count: string, 
/**
 * What one holds, in the line's unit; empty if that is not known.
 */
content: string, 
/**
 * The price of one.
 */
price: string, 
/**
 * The price of the line, unless it is count times price.
 */
amount: string, };

export type Payable = { 
/**
 * Names it as an item.
 */
id: string, 
/**
 * The page that shows it: a member's invoice, a purchase, or else the supplier.
 */
subject: string, 
/**
 * The subject of the supplier, after merges and links.
 */
supplier: string, 
/**
 * Its name.
 */
supplier_name: LocalText, 
/**
 * Where its heading comes from.
 */
source: PayableSource, 
/**
 * The supplier's number.
 */
number: string, 
/**
 * Its date.
 */
day: string, 
/**
 * The last day for payment.
 */
due: string, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * Its purchases.
 */
shares: Array<PayableShare>, 
/**
 * Before the deposit; 0 if it is cancelled, negative for a credit note without an invoice.
 */
total: number, 
/**
 * What credit notes take off.
 */
credited: number, 
/**
 * Our deposits that are set off.
 */
deposit: number, 
/**
 * Of an entered one: the most that it sets off.
 */
deposit_limit?: number, 
/**
 * Payments and waivers less refunds, including `unrecorded` and `marked`.
 */
paid: number, 
/**
 * What the supplier has booked as paid and we have not recorded.
 */
unrecorded: number, 
/**
 * What counts as paid only because the invoice is marked as paid.
 */
marked: number, 
/**
 * It is marked as paid, and nothing is open.
 */
is_marked_paid?: boolean, 
/**
 * Still to pay; negative if the supplier owes it.
 */
open: number, 
/**
 * What the supplier states as open.
 */
stated_open: number | null, 
/**
 * The supplier has taken it back. It is listed while it has lines of ours.
 */
is_cancelled: boolean, 
/**
 * It may have been paid or changed on two computers. Cleared by `supplier-lines-confirm`.
 */
has_conflict: boolean, 
/**
 * This device lacks one of its amounts.
 */
is_incomplete: boolean, 
/**
 * Our payments, credit notes and refunds, in the order of entry.
 */
lines: Array<SupplierLine>, };

export type PayableBook = { 
/**
 * The subject of the supplier, after merges and links.
 */
supplier: string, 
/**
 * Oldest first.
 */
invoices: Array<Payable>, 
/**
 * By currency; that of a purchase first.
 */
advances: Array<SupplierAdvance>, 
/**
 * Of a purchase: how far it is invoiced and paid, unless this device lacks an amount.
 */
settlement?: OrderSettlement, };

export type PayableEvent = { 
/**
 * Its RecordId.
 */
record: string, 
/**
 * When it was signed, RFC 3339.
 */
time: string, 
/**
 * The colleague who signed it, if the firm has several computers.
 */
clerk: string | null, 
/**
 * `entered`, `corrected`, `removed`, `paid`, `credited`, `refunded`, `moved`, `taken-back`, `marked` or `unmarked`.
 */
action: string, 
/**
 * The invoice's number at that time; empty for a deposit.
 */
number: string, 
/**
 * The invoice's total, or the amount of the payment.
 */
amount: Money | null, };

export type PayableItem = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Of an invoice: the last day for payment.
 */
due: string | null, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * What is to be paid now.
 */
open: number, 
/**
 * The most that it takes.
 */
most: number, 
/**
 * The buyer's unconfirmed reports.
 */
reports: Array<PaymentLine>, };

export type PayablePage = { 
/**
 * The invoices.
 */
rows: Array<Payable>, 
/**
 * How many there are on all pages.
 */
total: number, 
/**
 * What is to be paid of all those, by currency.
 */
open: Array<Money>, 
/**
 * This device lacks amounts, so invoices may be missing.
 */
is_incomplete?: boolean, };

export type PayableShare = { 
/**
 * The purchase.
 */
order: string, 
/**
 * Our number of it.
 */
number: string, 
/**
 * Its part of the total; none if the supplier's file does not say.
 */
amount: number | null, };

export type PayableSource = "entered" | "file" | "ledger";

export type Payload = { "kind": "parties.registered.1", "body": Registered } | { "kind": "parties.updated.1", "body": Updated } | { "kind": "parties.mandate-granted.1", "body": MandateGranted } | { "kind": "parties.mandate-revoked.1", "body": MandateRevoked } | { "kind": "parties.root-replaced.1", "body": RootReplaced } | { "kind": "parties.recovery-named.1", "body": RecoveryNamed } | { "kind": "parties.partner-named.1", "body": PartnerNamed } | { "kind": "parties.partner-linked.1", "body": PartnerLinked } | { "kind": "parties.partner-merged.1", "body": PartnerMerged } | { "kind": "parties.partner-amended.1", "body": Amendment<PartnerNamed> } | { "kind": "parties.account-stated.1", "body": AccountStated } | { "kind": "supply-chain.product-amended.1", "body": Amendment<ProductDefined> } | { "kind": "supply-chain.product-defined.1", "body": ProductDefined } | { "kind": "supply-chain.lot-made.1", "body": LotMade } | { "kind": "supply-chain.serial-made.1", "body": SerialMade } | { "kind": "supply-chain.processed.1", "body": Processed } | { "kind": "supply-chain.reserved.1", "body": Reservation } | { "kind": "supply-chain.released.1", "body": Release } | { "kind": "supply-chain.event-captured.1", "body": EventCaptured } | { "kind": "supply-chain.inspected.1", "body": Inspected } | { "kind": "supply-chain.adjusted.1", "body": StockAdjusted } | { "kind": "supply-chain.corrected.1", "body": GoodsCorrected } | { "kind": "supply-chain.recalled.1", "body": Recalled } | { "kind": "supply-chain.recall-ended.1", "body": RecallEnded } | { "kind": "supply-chain.confirmed.1", "body": GoodsConfirmed } | { "kind": "supply-chain.published.1", "body": Published } | { "kind": "supply-chain.series-made.1", "body": SeriesMade } | { "kind": "logistics.shipment-planned.1", "body": ShipmentPlanned } | { "kind": "logistics.shipment-amended.1", "body": Amendment<ShipmentPlanned> } | { "kind": "logistics.packed.1", "body": Packed } | { "kind": "logistics.reserved.1", "body": Reservation } | { "kind": "logistics.released.1", "body": Release } | { "kind": "logistics.departed.1", "body": Departed } | { "kind": "logistics.arrived.1", "body": Arrived } | { "kind": "logistics.delivered.1", "body": Delivered } | { "kind": "logistics.received.1", "body": ShipmentReceived } | { "kind": "logistics.handover-offered.1", "body": HandoverOffered } | { "kind": "logistics.handover-accepted.1", "body": HandoverAccepted } | { "kind": "logistics.handover-ended.1", "body": HandoverEnded } | { "kind": "logistics.custody-stated.1", "body": CustodyStated } | { "kind": "logistics.exception-raised.1", "body": ExceptionRaised } | { "kind": "logistics.exception-resolved.1", "body": ExceptionResolved } | { "kind": "logistics.corrected.1", "body": ShipmentCorrected } | { "kind": "logistics.confirmed.1", "body": ShipmentConfirmed } | { "kind": "marketplace.listed.1", "body": Listed } | { "kind": "marketplace.listing-changed.1", "body": ListingChanged } | { "kind": "marketplace.listing-ended.1", "body": ListingEnded } | { "kind": "marketplace.certified.1", "body": Certified } | { "kind": "marketplace.certificate-revoked.1", "body": CertificateRevoked } | { "kind": "marketplace.enquired.1", "body": Enquired } | { "kind": "marketplace.quoted.1", "body": Quoted } | { "kind": "marketplace.quotation-issued.1", "body": QuotationIssued } | { "kind": "marketplace.ordered.1", "body": Ordered } | { "kind": "marketplace.accepted.1", "body": OrderAccepted } | { "kind": "marketplace.declined.1", "body": OrderDeclined } | { "kind": "marketplace.order-entered.1", "body": OrderEntered } | { "kind": "marketplace.change-offered.1", "body": ChangeOffered } | { "kind": "marketplace.change-answered.1", "body": ChangeAnswered } | { "kind": "marketplace.received.1", "body": GoodsReceived } | { "kind": "marketplace.invoiced.1", "body": Invoiced } | { "kind": "marketplace.invoice-answered.1", "body": InvoiceAnswered } | { "kind": "marketplace.paid.1", "body": InvoicePaid } | { "kind": "marketplace.payment-confirmed.1", "body": PaymentConfirmed } | { "kind": "marketplace.credited.1", "body": Credited } | { "kind": "marketplace.return-asked.1", "body": ReturnAsked } | { "kind": "marketplace.return-answered.1", "body": ReturnAnswered } | { "kind": "marketplace.return-closed.1", "body": ReturnClosed } | { "kind": "marketplace.refund-answered.1", "body": RefundAnswered } | { "kind": "marketplace.reviewed.1", "body": Reviewed } | { "kind": "marketplace.review-answered.1", "body": ReviewAnswered } | { "kind": "marketplace.confirmed.1", "body": OrderConfirmed } | { "kind": "marketplace.part.1", "body": OrderPart } | { "kind": "marketplace.opinion-stated.1", "body": OpinionStated } | { "kind": "marketplace.tender-opened.1", "body": TenderOpened } | { "kind": "marketplace.tender-closed.1", "body": TenderClosed } | { "kind": "contracts.offered.1", "body": ContractOffered } | { "kind": "contracts.accepted.1", "body": ContractAccepted } | { "kind": "contracts.declined.1", "body": ContractDeclined } | { "kind": "contracts.shown.1", "body": CertificateShown } | { "kind": "contracts.claimed.1", "body": ContractClaimed } | { "kind": "contracts.disputed.1", "body": ClaimDisputed } | { "kind": "contracts.settlement-offered.1", "body": SettlementOffered } | { "kind": "contracts.settlement-accepted.1", "body": SettlementAccepted } | { "kind": "contracts.met.1", "body": ObligationMet } | { "kind": "contracts.part.1", "body": OrderPart } | { "kind": "contracts.facts-stated.1", "body": FactsStated } | { "kind": "contracts.amendment-offered.1", "body": AmendmentOffered } | { "kind": "contracts.amendment-answered.1", "body": AmendmentAnswered } | { "kind": "contracts.referred.1", "body": ClaimReferred } | { "kind": "contracts.contested.1", "body": EntryContested } | { "kind": "contracts.statement.1", "body": DisputeStatement } | { "kind": "contracts.dispute-answered.1", "body": DisputeAnswered } | { "kind": "customs.filed.1", "body": FilingMade } | { "kind": "customs.amended.1", "body": FilingAmended } | { "kind": "customs.part.1", "body": DeclarationPart } | { "kind": "customs.withdrawn.1", "body": FilingWithdrawn } | { "kind": "customs.requested.1", "body": DocumentRequested } | { "kind": "customs.supplied.1", "body": DocumentSupplied } | { "kind": "customs.decided.1", "body": CustomsDecided } | { "kind": "customs.appealed.1", "body": DecisionAppealed } | { "kind": "customs.appeal-answered.1", "body": AppealAnswered } | { "kind": "credit.inquired.1", "body": CreditInquired } | { "kind": "credit.answered.1", "body": CreditAnswered } | { "kind": "credit.read.1", "body": CreditRead } | { "kind": "credit.guarantee-offered.1", "body": GuaranteeOffered } | { "kind": "credit.guarantee-accepted.1", "body": GuaranteeAccepted } | { "kind": "credit.guarantee-called.1", "body": GuaranteeCalled } | { "kind": "credit.guarantee-released.1", "body": GuaranteeReleased } | { "kind": "credit.guarantee-payment.1", "body": GuaranteePayment } | { "kind": "credit.finance-asked.1", "body": FinanceRequested } | { "kind": "credit.finance-offered.1", "body": FinanceOffered } | { "kind": "credit.finance-accepted.1", "body": FinanceAccepted } | { "kind": "credit.finance-drawn.1", "body": FinanceDrawn } | { "kind": "credit.finance-repaid.1", "body": FinanceRepaid } | { "kind": "credit.finance-ended.1", "body": FinanceEnded } | { "kind": "credit.finance-declined.1", "body": FinanceDeclined } | { "kind": "credit.loan-proposed.1", "body": LoanProposed } | { "kind": "credit.loan-updated.1", "body": LoanUpdated } | { "kind": "grants.given.1", "body": GrantGiven } | { "kind": "grants.ended.1", "body": GrantEnded } | { "kind": "parties.annotated.1", "body": Annotation } | { "kind": "supply-chain.annotated.1", "body": Annotation } | { "kind": "logistics.annotated.1", "body": Annotation } | { "kind": "marketplace.annotated.1", "body": Annotation } | { "kind": "customs.annotated.1", "body": Annotation } | { "kind": "parties.consent-asked.1", "body": ConsentAsked } | { "kind": "parties.consent-answered.1", "body": ConsentAnswered } | { "kind": "parties.voided.1", "body": Void } | { "kind": "supply-chain.voided.1", "body": Void } | { "kind": "logistics.voided.1", "body": Void } | { "kind": "marketplace.voided.1", "body": Void } | { "kind": "contracts.voided.1", "body": Void } | { "kind": "customs.voided.1", "body": Void } | { "kind": "credit.voided.1", "body": Void } | { "kind": "alliance.member-voted.1", "body": MemberVoted } | { "kind": "alliance.member-vouched.1", "body": MemberVouched } | { "kind": "alliance.validators-proposed.1", "body": ValidatorsProposed } | { "kind": "alliance.validators-voted.1", "body": ValidatorsVoted } | { "kind": "alliance.double-voted.1", "body": DoubleVoted } | { "kind": "alliance.difficulty-voted.1", "body": DifficultyVoted };

export type PaymentConfirmed = { 
/**
 * The invoice.
 */
invoice: string, 
/**
 * The payer's record. None if the buyer has no key or reported nothing, or if the payee waives the amount.
 */
payment?: string, 
/**
 * Nothing is left to pay.
 */
whole: boolean, 
/**
 * When the money was received.
 */
at: EventTime, };

export type PaymentHabit = { 
/**
 * Invoices that it has paid.
 */
paid: number, 
/**
 * Those paid by their due date.
 */
on_time: number, 
/**
 * Mean days late over all of them, rounded.
 */
mean_days_late: number, 
/**
 * The longest delay in days.
 */
most_days_late: number, };

export type PaymentInput = { 
/**
 * The order or invoice; for a refund of money on account, the customer.
 */
about: string, 
/**
 * With `supplier` it is a supplier's refund, and `about` is the supplier, a purchase or the id of its invoice.
 */
side?: AccountSide, 
/**
 * Of money on account: its ISO 4217 code.
 */
currency?: string, 
/**
 * The amount received or sent, in its currency. Negative for a refund.
 */
amount: number, 
/**
 * The day; none for today.
 */
day?: string, 
/**
 * What banks kept of it.
 */
charges?: number, 
/**
 * The bank's or payer's reference.
 */
reference?: string, 
/**
 * RecordId of the buyer's report that this confirms.
 */
confirms?: string, 
/**
 * Waives the rest of the invoice.
 */
write_off?: boolean, };

export type PaymentLine = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The amount received, or sent if it is unconfirmed.
 */
amount: number, 
/**
 * Its day, charges and reference.
 */
transfer: BankTransfer, 
/**
 * False while only the buyer has reported it.
 */
confirmed: boolean, };

export type PaymentPeriod = { 
/**
 * The invoice's date.
 */
start: string, 
/**
 * Days of 24 hours; at least those of the order.
 */
days: number, };

export type PaymentRecord = { 
/**
 * Paid by the due day.
 */
on_time: number, 
/**
 * Paid later.
 */
late: number, 
/**
 * Past the due day and not paid.
 */
overdue: number, 
/**
 * The longest delay, in days.
 */
worst_days: number, };

export type PaymentTrigger = "deposit" | "before-shipment" | "bl-copy" | "letter-of-credit" | "net";

export type PaymentView = { 
/**
 * The buyer's record; its private `amount` is what was paid.
 */
record: string | null, 
/**
 * When the buyer reports sending the money.
 */
paid: EventTime | null, 
/**
 * When the payee reports receiving it.
 */
came: EventTime | null, };

export type PdfKind = "quotation" | "order-confirmation" | "invoice" | "packing-list" | "contract" | "penalties" | "credit-report" | "customs-case" | "pro-forma" | "sales-contract" | "credit-note" | "shipping-instruction" | "origin-application" | "origin-statement" | "purchase-order";

export type PeerLine = { 
/**
 * did:key of its node key.
 */
key: string, 
/**
 * Its validator name; null if it is not a validator.
 */
name: string | null, 
/**
 * Its addresses, best first.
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
 * Its penalty points.
 */
points: number, 
/**
 * Counts of its requests that we refused, by code.
 */
refused_by_us: { [key in string]: number }, 
/**
 * Counts of our requests that it refused or failed, by code.
 */
refused_by_them: { [key in string]: number }, };

export type PenaltyChange = { 
/**
 * The contract's number.
 */
contract: string, 
/**
 * The clause, from 1.
 */
clause: number, 
/**
 * Whether we are its debtor.
 */
we_owe: boolean, 
/**
 * The unmet share of the contract's value now.
 */
before: Bps, 
/**
 * The same without the records.
 */
after: Bps, 
/**
 * The contract's value, if we know its prices.
 */
value?: Money, };

export type PendingDecision = { 
/**
 * Names it in the call `decide`.
 */
id: string, 
/**
 * Its number in the list, which no other entry ever gets on this machine.
 */
number: number, 
/**
 * What is to be decided.
 */
kind: DecisionKind, 
/**
 * The firm or device; an applicant's name is its own claim. For a proposal, its changes.
 */
name: LocalText, 
/**
 * did:key of the firm; for a proposal, of its proposer.
 */
party: string, 
/**
 * did:key of an applicant's signing key.
 */
key: string | null, 
/**
 * The code to compare with an applicant; for a proposal, those of its candidates.
 */
code: string | null, 
/**
 * An applicant's country; may be empty.
 */
country: string, 
/**
 * An applicant's contact; may be empty.
 */
contact: string, 
/**
 * The addresses of the validators to be added.
 */
addresses: Array<string>, 
/**
 * When the applicant applied, by its own clock.
 */
since: string | null, 
/**
 * Whether the firm may already submit records.
 */
member: boolean, 
/**
 * The weight that has voted for it.
 */
votes: number, 
/**
 * The weight that it needs; 0 for a device.
 */
needed: number, 
/**
 * Whether we have voted.
 */
voted: boolean, 
/**
 * For a proposal that does nothing but add validators as applicants offered them: the codes of these applications.
 */
offers?: Array<string>, 
/**
 * For a proposal that we support: the RecordId of our confirmed vote.
 */
own_approval?: string, 
/**
 * True if an applicant has the public name of another member or operator.
 */
namesake?: boolean, 
/**
 * True if `votes` includes a vote of ours that is signed but not confirmed.
 */
unrecorded?: boolean, 
/**
 * The name of our partner whose link an applicant has used. A yes links that partner to it.
 */
invited_as?: LocalText, };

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

export type PendingRecordLine = { 
/**
 * RecordId.
 */
id: string, 
/**
 * Its payload.
 */
payload: Payload, 
/**
 * did:key of its author.
 */
party: string, 
/**
 * The author's name.
 */
name: LocalText, 
/**
 * Whether we are the author.
 */
mine: boolean, 
/**
 * The author's clock.
 */
claimed: string, 
/**
 * Its status.
 */
progress: ExchangeStatus, 
/**
 * Names of the other firms that hold it.
 */
held_by: Array<LocalText>, 
/**
 * It is an offer to us, or was entered on our behalf, and waits for our answer.
 */
to_answer: boolean, 
/**
 * The payload that confirms it, if it was entered on our behalf; null otherwise.
 */
to_confirm: Payload | null, 
/**
 * Table row of its main subject.
 */
subject: Row, 
/**
 * Why a peer refused it.
 */
not_kept: UserError | null, 
/**
 * Its attached documents, as far as they are disclosed to us.
 */
documents: Array<DocumentLine>, 
/**
 * Its private fields, as far as they are disclosed to us.
 */
private?: Record<string, unknown>, };

export type Periods = { 
/**
 * Days to pay an invoice, 0–180.
 */
payment: number, 
/**
 * Days after delivery in which the buyer can return goods without a reason: 7–100, or 0 for none. Consumers have
 * 14 (Directive 2011/83/EU, Article 9) or 7 (Consumer Protection Law of China, Article 25).
 */
withdrawal: number, };

export type Picture = { 
/**
 * SHA-256 of the file.
 */
hash: string, 
/**
 * Alt text; at most 200 code points per language.
 */
shows: LocalText, };

export type PictureReply = { 
/**
 * The picture as a `data:` URL; null if it has not arrived yet.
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
 * Common name, 1–100 code points.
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
 * Coordinates.
 */
point?: Point, };

export type PlaceLocation = { 
/**
 * Its own coordinates, or else the gazetteer's.
 */
point: Point | null, 
/**
 * IANA time zone; none if the candidate zones have different offsets.
 */
zone: string | null, };

export type PlaceMatch = { 
/**
 * The place as stored in a record.
 */
place: Place, 
/**
 * Its name in UN/LOCODE, which distinguishes a port from its town.
 */
official_name: string, 
/**
 * Its state or province.
 */
region: string | null, };

export type PlaceRole = "loading" | "transshipment" | "discharge" | "final";

export type PlacedLine = { 
/**
 * The item.
 */
item: string, 
/**
 * The number of the invoice or purchase; empty for money on account.
 */
number: string, 
/**
 * The subject of the supplier.
 */
supplier: string, 
/**
 * The line.
 */
line: SupplierLine, };

export type PledgeTotals = { 
/**
 * The group order.
 */
tender: string, 
/**
 * The number of firms that have pledged.
 */
buyers: number, 
/**
 * The sum of their pledges.
 */
quantity: Quantity, 
/**
 * Whether that reaches the target.
 */
reached: boolean, };

export type PlotsClaim = { 
/**
 * Who declared it, if not the owner of the goods.
 */
declared_by: string | null, 
/**
 * Country of production.
 */
country: string, 
/**
 * First day of production.
 */
from: Day, 
/**
 * Last day of production.
 */
until: Day, 
/**
 * Declared to be legally produced, on land not deforested after 2020.
 */
deforestation_free: boolean, 
/**
 * The plots; left out of pages and inputs.
 */
plots: Array<LandPlot>, };

export type Point = { 
/**
 * −90,000,000 … 90,000,000, north positive.
 */
lat_e6: number, 
/**
 * −180,000,000 … 180,000,000, east positive.
 */
lon_e6: number, };

export type Posting = { 
/**
 * Which of them.
 */
kind: PostingKind, 
/**
 * Its date; today at the latest.
 */
day: string, 
/**
 * Above zero, in minor units of the invoice's currency.
 */
amount: number, 
/**
 * The credit note's number, or the bank's reference.
 */
reference?: string, };

export type PostingKind = "payment" | "credit-note" | "refund";

export type PrefilledCell = { 
/**
 * Its path, as used in findings: `declaration.lines.0.tariff`.
 */
cell: string, 
/**
 * Its official code: `18 09`, `gcode`.
 */
code: string | null, 
/**
 * RecordId of its source.
 */
record: string | null, };

export type PriceCalculation = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The goods.
 */
lines: Array<PricedLine>, 
/**
 * The sum of the lines' amounts.
 */
subtotal: number, 
/**
 * The rate of the discount on it, if that was agreed as one.
 */
discount_rate?: Bps, 
/**
 * The discount on it.
 */
discount: number, 
/**
 * The charges on top.
 */
fees: Array<PricedFee>, 
/**
 * The amounts above include VAT.
 */
vat_included: boolean, 
/**
 * By rising rate; empty on an untaxed sale.
 */
taxes: Array<TaxGroup>, 
/**
 * The total without VAT.
 */
net: number, 
/**
 * What the buyer pays.
 */
total: number, };

export type PriceComparison = { 
/**
 * The line, from 1.
 */
line: number, 
/**
 * The leading digits of the tariff code that the compared lines share.
 */
tariff: string, 
/**
 * ISO 4217 code; empty if the table names none.
 */
currency: string, 
/**
 * Whether the prices are per kilogram rather than per unit.
 */
per_kg: boolean, 
/**
 * The declared price.
 */
price: Decimal, 
/**
 * The median.
 */
median: Decimal, 
/**
 * The number of compared lines.
 */
count: number, 
/**
 * The price in percent of the median.
 */
percent: number, };

export type PriceList = { 
/**
 * Its name, 1–60 characters, by which customers' terms refer to it.
 */
name: string, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * Its prices.
 */
prices: Array<ListPrice>, };

export type PriceLists = { 
/**
 * Sorted by name.
 */
lists: Array<PriceList>, };

export type PricedFee = { 
/**
 * What it is for.
 */
kind: FeeKind, 
/**
 * Which of the order's fees of this kind it is, from 0.
 */
ordinal: number, 
/**
 * Its wording.
 */
text?: string, 
/**
 * What the document shows.
 */
amount: number, 
/**
 * None on an untaxed sale.
 */
vat_rate?: Bps, 
/**
 * Without VAT.
 */
net: number, 
/**
 * Its share of the VAT.
 */
tax: number, };

export type PricedLine = { 
/**
 * The product.
 */
product: string, 
/**
 * Which of the product's charged, or free, lines of the order it is, from 0.
 */
ordinal: number, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * The price of a unit; rounded if the amount or the price of a selling unit was agreed.
 */
price: UnitPrice, 
/**
 * The carton or other unit in which it is sold. `quantity` and `price` still count the product's unit.
 */
selling_unit?: SellingUnit, 
/**
 * The buyer's number for the product, 1–60 characters.
 */
customer_article?: string, 
/**
 * What sets it apart.
 */
text?: string, 
/**
 * It is not charged.
 */
free: boolean, 
/**
 * Quantity times price; of free goods, their value for customs.
 */
value: number, 
/**
 * The rate of its own discount, if that was agreed as one.
 */
discount_rate?: Bps, 
/**
 * Its own discount.
 */
discount: number, 
/**
 * What the line shows: its value less its own discount, or 0 if it is free.
 */
amount: number, 
/**
 * None on an untaxed sale.
 */
vat_rate?: Bps, 
/**
 * After all discounts and without VAT.
 */
net: number, 
/**
 * Its share of the VAT.
 */
tax: number, };

export type Prices = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * Freight and insurance that the buyer pays in addition to the goods, in minor units.
 */
freight: number, 
/**
 * For each line of the record the price of the whole line, in minor units.
 */
lines: Array<number>, };

export type Pricing = { 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * The goods.
 */
lines: Array<CommercialLine>, 
/**
 * The discount on all goods, after those of the lines.
 */
discount?: Discount, 
/**
 * At most 20.
 */
fees: Array<OrderFee>, 
/**
 * None on an untaxed sale.
 */
vat?: OrderVat, };

export type PrintedCodes = { 
/**
 * The products and lots of labels.
 */
labels: Array<Row>, 
/**
 * The orders of packing slips.
 */
slips: Array<string>, };

export type Processed = { 
/**
 * Inputs, 1–30 in one record; none if they are in reservations.
 */
inputs: Array<LotUse>, 
/**
 * Outputs, 1–30.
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
 * Provenance, if it was migrated from another ledger.
 */
brought?: Provenance, 
/**
 * The reservations that hold its inputs, in order; from rule set 2 on. Only the composer sets it.
 */
reservations?: Array<string>, };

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
 * Product name.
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
 * Provenance, if it was migrated from another ledger.
 */
brought?: Provenance, };

export type ProductStock = { product: string, number: string, name: LocalText, 
/**
 * What is on the shelf: `on_hand` and `items`, less `gone`.
 */
remaining: Array<Quantity>, 
/**
 * The sum of its lots, once for each unit that cannot be converted.
 */
on_hand: Array<Quantity>, 
/**
 * The single items that are with us, which `on_hand` leaves out.
 */
items?: Array<Quantity>, 
/**
 * What has left without being taken from a lot, and is still included in `on_hand` and `items`.
 */
gone?: Quantity, 
/**
 * At most this much of the stock has left according to EPCIS events.
 */
shipped_by_events?: Array<Quantity>, lots: Array<ListedLot>, };

export type ProductView = { subject: string, 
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
 * The party that defined it.
 */
owner: string, 
/**
 * Its listing.
 */
listing: string | null, 
/**
 * Open recalls.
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
 * Country of establishment, ISO 3166-1 alpha-2. From rule set 2 on, empty for a partner whose country is not
 * known.
 */
country: string, 
/**
 * Business address for trade documents, 1–300 code points.
 */
address?: string, 
/**
 * Sorted by scheme and value, no repeats, at most 10.
 */
identifiers: Array<Identifier>, 
/**
 * Sorted, no repeats, at least one.
 */
roles: Array<Role>, 
/**
 * What is sealed before signing. Without it a partner is unlisted, and a firm's own profile public.
 */
visibility?: ProfileVisibility, 
/**
 * At most 20. They are always sealed before signing, so no record has this member.
 */
contacts?: Array<ContactPerson>, };

export type ProfileVisibility = "public" | "listed" | "unlisted";

export type PromisedTrade = { 
/**
 * The value of one trade, above 0.
 */
worth: number, 
/**
 * The cost of performing.
 */
cost: number, 
/**
 * The discount rate per period, in millionths, 1 – 100,000,000.
 */
discount: number, 
/**
 * Chance to be in business next period, in millionths, 1 – 1,000,000.
 */
survival: number, 
/**
 * Chance that a breach is detected, in millionths, 1 – 1,000,000.
 */
detection: number, };

export type ProofStep = { 
/**
 * `signature`, `mandate`, `inclusion`, `quorum`, `completeness`.
 */
code: string, 
/**
 * Whether the check passed.
 */
passed: boolean, 
/**
 * Placeholder values.
 */
values: { [key in string]: string }, 
/**
 * Localised placeholder values.
 */
names: { [key in string]: LocalText }, 
/**
 * The raw values, for those who want them.
 */
detail: string, };

export type ProposalResult = { 
/**
 * RecordId.
 */
id: string, 
/**
 * The reason that the proposer gave.
 */
reason: string, 
/**
 * Its votes and outcome.
 */
tally: VoteTally, 
/**
 * When it ended; while it is open, when it expires.
 */
until: string, 
/**
 * If it lapsed and was not dismissed: its changes that have been neither made nor proposed again.
 */
outstanding: Array<ValidatorChange>, };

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
 * The reason that the proposer gave.
 */
reason: string, 
/**
 * The proposed changes.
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

export type Protection = { 
/**
 * Whether calls fail with `window-locked`; the session then tells nothing of the firm.
 */
concealed: boolean, 
/**
 * Minutes without input in a window after which it locks; 0 for never.
 */
idle_minutes: number, };

export type Provenance = { 
/**
 * SHA-256 of the evidence file about it, which its author keeps.
 */
evidence: string, 
/**
 * The other ledger's network id.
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

export type ProxySetting = { 
/**
 * `host:port`; empty if the system's settings apply.
 */
address: string, 
/**
 * The user name; empty if the proxy needs no login.
 */
user: string, };

export type Published = { 
/**
 * The product or lot.
 */
about: string, 
/**
 * What it is, such as `passport`; 1–80 code points.
 */
topic: string, 
/**
 * The content; `null` withdraws the topic.
 */
value: unknown, 
/**
 * Whether statements also show it for the lots that are made from these goods, without naming them.
 */
travels: boolean, };

export type PublishedPassport = { 
/**
 * Its address.
 */
url: string, 
/**
 * When it was written.
 */
time: string, 
/**
 * What has changed since; null if nothing.
 */
outdated: PassportChange | null, };

export type PurchasedStock = { lot: string, 
/**
 * The delivery, if the lot was packed in it, or the shipment in which a customer has returned it.
 */
received_in: string | null, 
/**
 * The shipment that brought it.
 */
delivery: string, 
/**
 * The number on its cartons.
 */
number: string, 
/**
 * Our article number; empty if the product is not disclosed.
 */
article: string, 
/**
 * Rejected at the goods receipt, and not yet sent back or scrapped.
 */
rejected: Quantity, 
/**
 * Accepted and not used.
 */
accepted: Quantity, 
/**
 * The rules do not let it leave until its shipment is delivered.
 */
awaits_delivery: boolean, 
/**
 * True if a count has missed some, which a return of an earlier day may explain.
 */
counted_short?: boolean, };

export type Purpose = "trade" | "finance" | "guarantee";

export type Quantity = { 
/**
 * The digits, without the point.
 */
value: number, 
/**
 * The number of decimal places.
 */
scale: number, 
/**
 * Unit of measure.
 */
unit: Unit, };

export type Quorum = { 
/**
 * Weight that signed it.
 */
weight: number, 
/**
 * Total weight.
 */
of: number, 
/**
 * Weight needed to certify a block: more than two thirds.
 */
needed: number, };

export type QuotationIssued = { 
/**
 * Our own number, 1–60 code points.
 */
number: string, 
/**
 * The buyer: a party, or a partner without a key.
 */
buyer: PartyRef, 
/**
 * Lines: 1–500 distinct products.
 */
lines: Array<Line>, 
/**
 * Delivery terms.
 */
delivery: Delivery, 
/**
 * Payment and withdrawal periods.
 */
periods?: Periods, 
/**
 * Witnessed time until which the quotation is valid.
 */
until: string, };

export type Quoted = { 
/**
 * The order.
 */
order: string, 
/**
 * Lines: 1–500 distinct products.
 */
lines: Array<Line>, 
/**
 * Delivery terms.
 */
delivery: Delivery, 
/**
 * Payment and withdrawal periods.
 */
periods?: Periods, 
/**
 * Witnessed time until which the quotation is valid.
 */
until: string, };

export type RangeContent = { 
/**
 * Position of the product in [`PackingList::lines`], from 0.
 */
line: number, 
/**
 * The quantity in one carton.
 */
per_carton: Quantity, 
/**
 * The quantity in all of them.
 */
quantity: Quantity, 
/**
 * Its net mass in one carton.
 */
net_grams: number | null, 
/**
 * The lots and items.
 */
goods: Array<string>, 
/**
 * The carton numbers of the lots whose subjects do not tell them.
 */
lot_numbers?: Array<[string, string]>, 
/**
 * Its net mass in all cartons, if `net_grams` is rounded.
 */
net_total_grams?: number, };

export type ReaderLine = { 
/**
 * Its did:key.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Why it reads.
 */
reason: ReadingReason, };

export type Readiness = { 
/**
 * The verdict.
 */
status: ReadinessStatus, 
/**
 * Weight of the validators that are believed able to vote.
 */
reachable_weight: number, 
/**
 * Weight that a block needs: more than two thirds.
 */
quorum_weight: number, 
/**
 * Weight of all validators.
 */
total_weight: number, };

export type ReadinessStatus = "ready" | "offline" | "halted" | "no-quorum" | "not-voting" | "stale" | "not-a-validator";

export type Reading = { 
/**
 * Its key in the option `answers`, which changes it.
 */
id: string, 
/**
 * `column`, or the kind of status.
 */
topic: string, 
/**
 * The header, or the status text without its names and numbers.
 */
text: string, 
/**
 * A field or a status; `ignore` for a column that is not read.
 */
meaning: string, 
/**
 * The meaning, in the requested language.
 */
label: string, 
/**
 * The meanings that it can be given, each with its label.
 */
choices: Array<[string, string]>, 
/**
 * The first distinct cells of a column.
 */
samples: Array<string>, 
/**
 * The number of rows that have the status, or a value in the column.
 */
rows: number, 
/**
 * The status ends or reverses a journey or an order.
 */
is_decisive: boolean, 
/**
 * Nobody in the firm has confirmed it.
 */
is_new: boolean, };

export type ReadingChoice = { 
/**
 * From `import-readings`.
 */
id: string, 
/**
 * Its present meaning, one of its choices, or a text if it accepts one.
 */
meaning: string, 
/**
 * The meaning that the person saw. The call is refused if someone has chosen a third one since.
 */
shown?: string, };

export type ReadingReason = "party" | "authority" | "related" | "lender" | "arbiter" | "offered" | "asked" | "granted" | "goods";

export type ReadingTotal = { 
/**
 * The field that is summed, or `status`.
 */
name: string, 
/**
 * The field or the status, in the requested language.
 */
label: string, 
/**
 * A decimal number with a point.
 */
value: string, 
/**
 * The code of the currency, unit or status; may be empty.
 */
unit: string, };

export type RecallAmount = { 
/**
 * The product's subject, or the lot's if that is not disclosed to us.
 */
product: string, 
/**
 * Its article number.
 */
article: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * What the holder has or is about to get, and what it has sent back unless we have sold or processed that.
 */
affected: Quantity, 
/**
 * What we have entered, and at least what recorded shipments took back.
 */
recovered: Quantity, 
/**
 * What else is in our own stock: returns from customers. The other two figures count them with those customers.
 */
taken_back?: Quantity, 
/**
 * What it got besides from unknown lots. It is in no sum.
 */
possible?: Quantity, };

export type RecallAnswer = "awaited" | "acknowledged" | "done";

export type RecallBalance = { 
/**
 * The first of its lots.
 */
goods: ImpactGoods, 
/**
 * All of them: a bought-in lot has one for each delivery.
 */
lots: Array<string>, 
/**
 * What we have made or received, or is on its way to us.
 */
total: Quantity, 
/**
 * With us and accepted, customers' returns included.
 */
on_hand: Quantity, 
/**
 * With us, rejected at the goods receipt.
 */
blocked: Quantity, 
/**
 * Received from a member whose shipment is not yet delivered.
 */
awaiting_delivery: Quantity, 
/**
 * On the way to us.
 */
in_transit: Quantity, 
/**
 * With customers, on the way to them or packed for them.
 */
with_customers: Quantity, 
/**
 * Processed into other lots.
 */
processed: Quantity, 
/**
 * Sent back to the supplier.
 */
sent_back: Quantity, 
/**
 * Scrapped, or missing at a count or at a customer's receipt.
 */
written_off: Quantity, 
/**
 * What the supplier has sent and our receipts miss; not part of `total`.
 */
not_received: Quantity, };

export type RecallClosing = { 
/**
 * When.
 */
at: string, 
/**
 * The cause and the measures taken, or why it was withdrawn.
 */
note: string, 
/**
 * Whether it was unfounded.
 */
withdrawn: boolean, };

export type RecallEnded = { 
/**
 * The recall.
 */
recall: string, 
/**
 * The goods released from the recall; sorted, 1–32.
 */
about: Array<string>, 
/**
 * Why, 1–1,000 code points.
 */
reason: string, };

export type RecallHolding = { 
/**
 * A did:key, or the subject of a partner.
 */
id: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * ISO 3166-1 alpha-2; empty if unknown.
 */
country: string, 
/**
 * The language of its letter.
 */
language: string, 
/**
 * Whether notices reach it in the application.
 */
has_app: boolean, 
/**
 * True for one of our web shops, whose consumers get the notice and no dealer's letter.
 */
is_shop?: boolean, 
/**
 * By product.
 */
amounts: Array<RecallAmount>, 
/**
 * By lot and shipment. Their serial numbers are only in files.
 */
lines: Array<ImpactLine>, 
/**
 * What we have entered or it has reported, whichever is further.
 */
answer: RecallAnswer, 
/**
 * Our remark.
 */
note: string, 
/**
 * What it has reported.
 */
reported: RecallTotals | null, };

export type RecallHoldings = { 
/**
 * The affected lots, by tier.
 */
lots: Array<ImpactLot>, 
/**
 * Where the goods of these lots are, by the number on their cartons.
 */
balances?: Array<RecallBalance>, 
/**
 * Where the records leave doubt.
 */
gaps: Array<ImpactGap>, 
/**
 * The gaps that a person has answered with "not the same lot".
 */
excluded?: Array<ImpactGap>, 
/**
 * What is with us.
 */
own: RecallHolding, 
/**
 * Our direct customers, by name.
 */
customers: Array<RecallHolding>, 
/**
 * Who got goods of these products whose lot is unknown.
 */
possible_holders?: Array<ImpactHolder>, 
/**
 * Those of them that are not among `customers`, with their progress and without lines.
 */
possible?: Array<RecallHolding>, };

export type RecallImpact = { 
/**
 * Our products, lots and items that a recall must name so that all our affected goods inherit it; sorted.
 */
about: Array<string>, 
/**
 * The faulty lots and all that were made from them, each once, by tier and number.
 */
lots: Array<ImpactLot>, 
/**
 * Where the goods of these lots are, by the number on their cartons.
 */
balances?: Array<RecallBalance>, 
/**
 * Who got them: we first, then the others by name.
 */
holders: Array<ImpactHolder>, 
/**
 * Who got goods of these products whose lot is unknown. They are in none of the sums.
 */
possible_holders?: Array<ImpactHolder>, 
/**
 * Where the records leave doubt.
 */
gaps: Array<ImpactGap>, 
/**
 * It takes records into account that are not confirmed yet.
 */
unconfirmed: boolean, };

export type RecallPage = { 
/**
 * Its heading.
 */
summary: RecallSummary, 
/**
 * The goods from which it starts.
 */
scope: RecallScope, 
/**
 * Who has how much now, and how far each has come.
 */
holdings: RecallHoldings, 
/**
 * How it ended, if it has.
 */
closing: RecallClosing | null, };

export type RecallPages = { 
/**
 * Passports.
 */
passports: number, 
/**
 * Those that carry it.
 */
passports_online: number, 
/**
 * Lots on parcel pages. All parcels of a lot show the recall at once.
 */
parcel_lots: number, 
/**
 * Those that carry it.
 */
parcel_lots_online: number, };

export type RecallPaper = "letters" | "notice" | "report";

export type RecallProgress = { 
/**
 * Its answer.
 */
answer: RecallAnswer, 
/**
 * What was returned, destroyed or set aside so far, by product.
 */
recovered: Array<[string, Quantity]>, 
/**
 * A remark of at most 1,000 code points.
 */
note: string, };

export type RecallRemedy = "repair" | "replacement" | "refund";

export type RecallReview = { 
/**
 * The id that it will have; null under rule set 1, which keeps no case with letters and progress.
 */
id: string | null, 
/**
 * Its records.
 */
review: Review, 
/**
 * Who has how much.
 */
holdings: RecallHoldings, };

export type RecallScope = { 
/**
 * Any of these products, lots and items, ours or a supplier's. Without any: all lots that we made or received.
 */
subjects: Array<string>, 
/**
 * Made or delivered to us by this firm: a did:key, or the subject of a party or partner.
 */
supplier?: string, 
/**
 * Made at this place: a UN/LOCODE, a GLN or its name.
 */
site?: string, 
/**
 * The first day of the time window.
 */
from?: string, 
/**
 * Its last day.
 */
to?: string, 
/**
 * True if the window is that of our receipt of the goods; otherwise it is that of their making.
 */
received?: boolean, };

export type RecallStatus = "received" | "open" | "closed" | "withdrawn";

export type RecallSummary = { 
/**
 * Its id.
 */
id: string, 
/**
 * Its number; of a notice, the supplier's.
 */
number: string, 
/**
 * Its stage.
 */
status: RecallStatus, 
/**
 * When it was started.
 */
since: string, 
/**
 * What it tells holders.
 */
terms: RecallTerms, 
/**
 * The supplier, if it came from one.
 */
supplier: RecallSupplier | null, 
/**
 * How many direct customers it has, or had when it ended.
 */
customers: number, 
/**
 * How many of them have acknowledged.
 */
acknowledged: number, };

export type RecallSupplier = { 
/**
 * Its name.
 */
name: LocalText, 
/**
 * The stage of its own recall.
 */
status: RecallStatus, 
/**
 * The time of its newest file, if it is on another ledger.
 */
as_of?: string, 
/**
 * Our partner for it, if our answer goes by file.
 */
partner?: string, 
/**
 * Serial numbers that it recalls and that are no items here, so that their whole lots are affected.
 */
unlocated?: Array<string>, 
/**
 * We have released the goods in spite of its notice.
 */
released?: boolean, };

export type RecallTemplate = { 
/**
 * Its code; its name is the message `recall.risk.CODE`.
 */
risk: string, 
/**
 * The terms, in all three languages.
 */
terms: RecallTerms, };

export type RecallTerms = { 
/**
 * Severity.
 */
hazard: Hazard, 
/**
 * The defect and its risk, 1–1,000 code points in each language. It becomes public.
 */
reason: LocalText, 
/**
 * What holders are to do, likewise.
 */
instruction: LocalText, 
/**
 * The remedies on offer. They become public.
 */
remedies: Array<RecallRemedy>, 
/**
 * A free telephone number or a web address for questions, at most 300 code points. It becomes public.
 */
contact: string, };

export type RecallTotals = { 
/**
 * It has closed its own recall.
 */
closed: boolean, 
/**
 * Its stock of the goods and of what it made from them.
 */
in_stock: Array<Quantity>, 
/**
 * What it has sent on of these.
 */
sent_on: Array<Quantity>, 
/**
 * The firms beyond it, in all tiers.
 */
firms: number, 
/**
 * How many of them have acknowledged.
 */
acknowledged: number, 
/**
 * What it and those firms have recovered.
 */
recovered: Array<Quantity>, };

export type RecallView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * Severity.
 */
hazard: Hazard, 
/**
 * Why.
 */
reason: LocalText, 
/**
 * Instructions for holders of the goods.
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
 * Severity.
 */
hazard: Hazard, 
/**
 * Why, 1–1,000 code points.
 */
reason: LocalText, 
/**
 * Instructions for holders of the goods.
 */
instruction: LocalText, 
/**
 * What consumers are offered; sorted, 1–3; from rule set 2 on.
 */
remedies?: Array<RecallRemedy>, 
/**
 * Where consumers can ask, 1–300 code points; from rule set 2 on.
 */
contact?: string, };

export type ReceiptDifference = { 
/**
 * Our article number.
 */
article: string, 
/**
 * By the receipt.
 */
accepted: Quantity, 
/**
 * By the stock.
 */
booked: Quantity, };

export type ReceiptInput = { 
/**
 * Where; none: the likely place.
 */
place?: Place, 
/**
 * When; none: now.
 */
at?: EventTime, 
/**
 * Packages that were counted without scanning, damaged ones included.
 */
unscanned?: number, 
/**
 * How many of those are damaged.
 */
unscanned_damaged?: number, 
/**
 * The numbers of the seals found, between commas.
 */
seals?: string, 
/**
 * Whether a seal was broken or missing.
 */
is_seal_broken?: boolean, 
/**
 * The gross mass that was weighed.
 */
gross_grams?: number, 
/**
 * Remarks, at most 2,000 characters.
 */
remarks?: string, 
/**
 * Whether the receipt is the delivery to the consignee; none: yes, where it can be.
 */
delivers?: boolean, 
/**
 * Whether to sign the goods receipts of the preview's `orders` too; none: no.
 */
receives_orders?: boolean, };

export type ReceiptPreview = { 
/**
 * The receipt.
 */
receipt: GoodsReceipt, 
/**
 * The kinds of the movement and custody records that are signed with it, in order.
 */
records: Array<string>, 
/**
 * The exceptions that it raises.
 */
exceptions: Array<ExceptionCode>, 
/**
 * Whether it could be the delivery.
 */
may_deliver: boolean, 
/**
 * The numbers of our purchases that it could receive with the quantities shipped, if any.
 */
orders?: Array<string>, 
/**
 * The other firms that will read it.
 */
readers: Array<LocalText>, };

export type ReceivedLine = { 
/**
 * The product.
 */
product: string, 
/**
 * Quantity received.
 */
received: Quantity, 
/**
 * The part of it rejected as non-conforming.
 */
rejected?: Quantity, };

export type ReceivedStock = { 
/**
 * The shipment that brought it.
 */
shipment: string, 
/**
 * How much.
 */
left: Quantity, };

export type ReceivingPage = { 
/**
 * Ours and those shared with us, oldest first.
 */
receipts: Array<SignedReceipt>, 
/**
 * The pallets that it was repacked into.
 */
pallets: Array<RepackedPallet>, 
/**
 * Whether we have a count for a receipt in progress.
 */
is_counting: boolean, };

export type RecordDetail = { 
/**
 * Its history entry.
 */
entry: TimelineEntry, 
/**
 * The record, canonical text.
 */
text: string, 
/**
 * Rows of the subjects it writes.
 */
subjects: Array<Row>, 
/**
 * The proof, step by step: name of the step, what was compared.
 */
proof: Array<ProofStep>, 
/**
 * Its attached documents, as far as they are disclosed to us.
 */
documents: Array<DocumentLine>, 
/**
 * Why it was rejected after signing, if it was.
 */
rejected?: UserError, };

export type RecordEffects = { 
/**
 * Its effect on each subject it writes; empty while it is unconfirmed.
 */
moved: Array<SubjectEffect>, 
/**
 * Its responses and their responses, nearest first.
 */
followed: Array<ResponseRecord>, 
/**
 * Whether the list was truncated.
 */
cut: boolean, };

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

export type ReducedPrice = { 
/**
 * The product.
 */
product: string, 
/**
 * Which of its charged lines, from 0.
 */
ordinal: number, 
/**
 * The new price.
 */
price: UnitPrice, 
/**
 * The new price of the line's selling unit, if it has one; `price` is then rounded.
 */
selling_price?: UnitPrice, };

export type RefundAnswered = { 
/**
 * The order.
 */
order: string, 
/**
 * The return request.
 */
request: string, 
/**
 * Whether the refund was received. After a denial the buyer can answer again.
 */
came: boolean, };

export type RefundLine = { 
/**
 * Its position in the order, from 0.
 */
line: number, sku: string, title: string, quantity: number, 
/**
 * Of one piece, with VAT.
 */
price: number, 
/**
 * The proposed pieces of all lines cost the refunded amount, or are none.
 */
proposed: number, };

export type RefundQuestion = { order: string, number: string, version: string, 
/**
 * In minor units.
 */
amount: number, currency: string, lines: Array<RefundLine>, };

export type Regime = "eu-h7" | "eu-h1" | "cn9610" | "cn9710" | "cn9810" | "cn0110" | "cn1210";

export type Registered = { 
/**
 * Its profile.
 */
profile: Profile, };

export type RejectedRecordLine = { 
/**
 * RecordId.
 */
id: string, 
/**
 * Its payload.
 */
payload: Payload, 
/**
 * Table row of its main subject.
 */
subject: Row, 
/**
 * The rule it violates.
 */
why: UserError, 
/**
 * When it was rejected.
 */
at: string, 
/**
 * The newest confirmed record on that subject, which may have superseded it; null if there is none.
 */
instead: string | null, 
/**
 * Its private fields, to prefill the form when it is submitted again.
 */
private?: Record<string, unknown>, };

export type Release = Reservation;

export type RememberedAnswer = { 
/**
 * Of its question.
 */
id: string, 
/**
 * The question, in the requested language.
 */
question: string, 
/**
 * Likewise the answer.
 */
answer: string, 
/**
 * The file for which it was given.
 */
file: string, };

export type RememberedAnswers = { 
/**
 * By id.
 */
answers: Array<RememberedAnswer>, 
/**
 * How many match.
 */
total: number, };

export type RemovedDeclarations = { 
/**
 * Declarations that no other table had.
 */
removed: number, 
/**
 * Those that stay, since they have a decision or are in another table.
 */
kept: number, };

export type RepackedPallet = { 
/**
 * Its number in the shipment, from 1. It is never used for another pallet.
 */
number: number, 
/**
 * The marks of its packages.
 */
marks: Array<string>, };

export type RepairResult = { 
/**
 * Whether no faults remain.
 */
clean: boolean, 
/**
 * Height of the newest block.
 */
height: number, 
/**
 * Number of faults found.
 */
found: number, 
/**
 * The remaining faults.
 */
left: Array<Fault>, 
/**
 * Number of blocks fetched from other validators.
 */
given: number, 
/**
 * Number of blocks taken from backups; absent if none.
 */
from_backups?: number, 
/**
 * Whether the light node was reset, to fetch its subjects again.
 */
begun_again: boolean, 
/**
 * Whether our validator only follows for a while before it votes again.
 */
votes_anew: boolean, 
/**
 * Records that were signed here, never confirmed, and could not be read.
 */
lost: number, 
/**
 * Why the repair failed; in that case nothing was changed.
 */
unmended: UserError | null, 
/**
 * Folder that holds the damaged files, while it exists.
 */
aside: string | null, 
/**
 * Number of items that came back from backups.
 */
recovered: number, 
/**
 * What no backup held.
 */
losses: Losses, };

export type RepaymentMethod = "bullet" | "equal-principal" | "annuity";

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
 * Its author.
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
 * Changes to the state: JSON pointer (RFC 6901) → new value, null if removed.
 */
changed: Record<string, unknown>, };

export type Replies = {
"edit-conflicts": Array<HomeEntry>,
"edit-conflict-take": boolean,
"edit-conflict-seen": null,
"firm-data-replaced-seen": null,
"correction": CorrectionOptions,
"open": Detail,
"export": ExportReply,
"partner-file": SentFile,
"audiences": AudienceChoices,
"paper": ExportReply,
"home": Home,
"record": RecordDetail,
"blocks": Blocks,
"records": Records,
"session": Session,
"set-up": Session,
"found-network": Session,
"join-firm": Session,
"restore": RestoredBackup,
"load-sample": Session,
"leave-sample": Session,
"step-into": Session,
"unlock": Session,
"unlock-with-kit": Session,
"set-idle-time": Session,
"lock": Session,
"window-activity": boolean,
"settings": Settings,
"change-settings": Settings,
"backup": WrittenBackup,
"backups-in": Array<FoundBackup>,
"restore-notice-close": Session,
"passphrase-change": Session,
"script-access": ScriptAccess | null,
"set-script-access": ScriptAccess | null,
"updates": Updates,
"set-automatic-updates": Updates,
"check-update": Updates,
"download-update": Updates,
"install-update": Updates,
"fsck": Fsck,
"repair": RepairResult,
"confirm-votes-lost": Session,
"confirm-clock": Session,
"record-again-today": Session,
"set-folder-access": Session,
"open-to-others": NetworkPage,
"colleague-invite": GeneratedFile,
"seat-make": GeneratedFile,
"apply": ApplicationsPage,
"trust": NetworkPage,
"recover": Review,
"about": About,
"list": Rows,
"list-figures": Array<RowFigures>,
"edit-rows": RowEdits,
"export-list": GeneratedFile,
"payables-export": GeneratedFile,
"bring-look": MigrationPreview,
"bring": MigrationResult,
"move-preview": MovePreview,
"move-start": MoveStatus,
"move-status": MoveStatus,
"move-bring-all": MoveStatus,
"move-cancel": MoveStatus,
"consequences": RecordEffects,
"search": SearchResults,
"website-status": WebsiteStatus,
"website-sync": WebsiteStatus,
"website-publish": Array<WebsitePage>,
"website-pages": Array<WebsitePage>,
"website-check": Array<WebsitePage>,
"website-lost-recalls": Array<LostRecall>,
"website-read-recalls": Array<LostRecall>,
"website-recall": RecallPages,
"sign": SignResult,
"sign-again": SignedAgain,
"returned-documents": ReturnedDocuments,
"returned-documents-answer": ReturnedDocuments,
"aside-done": DirectExchangeOverview,
"reset-damaged": null,
"document-attach": AttachedFile,
"document-detach": Done,
"documents": DocumentsPage,
"document-save": GeneratedFile,
"daily-backup": DailyBackup,
"former-keys-open": number,
"key-change-close": DailyBackup,
"keep-main-computer": DailyBackup,
"set-daily-backup": DailyBackup,
"last-numbers": LastNumbers | null,
"last-numbers-confirm": Done,
"saved-views": Array<SavedView>,
"save-view": Array<SavedView>,
"delete-view": Array<SavedView>,
"save-draft": Draft,
"drafts": Array<Draft>,
"discard-draft": Done,
"pin-network": Array<PinnedNetwork>,
"unpin-network": Array<PinnedNetwork>,
"pinned": Array<PinnedNetwork>,
"change-time-zone": Done,
"proxy": ProxySetting,
"notes": NotesPage,
"note-add": SignResult,
"note-share": SignResult,
"note-remove": SignResult,
"parties": Array<PartyView>,
"party-choices": PartyChoices,
"tariff": Array<TariffLine>,
"places": Array<PlaceMatch>,
"locate": Array<PlaceLocation>,
"check": CheckResult,
"review": Review,
"review-void": Review,
"badges": BadgeReport,
"concerns": Concerns,
"conformity": ConformityReport,
"conformity-rules": ConformityRules,
"conformity-change": SignResult,
"supplier-claims": SupplierClaims,
"supplier-claim-save": SignResult,
"supplier-claims-send": Done,
"supplier-claims-export": GeneratedFile,
"tickets": Array<ServiceTicketLine>,
"ticket-save": SignResult,
"epc": EpcPage,
"labels": LabelFile,
"label-preview": LabelDrawing,
"data-sheet": DataSheet,
"data-sheet-save": Done,
"data-sheet-import": DataSheetImport,
"data-sheet-file": GeneratedFile,
"data-sheet-list-units": Done,
"battery-pass": BatteryPassExport,
"passport": PassportStatus,
"passport-save": SignResult,
"passport-responsible": SignResult,
"passport-partner": PassportPermissions,
"passport-partner-save": SignResult,
"passport-translations": PassportTranslations,
"passport-translate": SignResult,
"passport-journey": SignResult,
"passport-file": GeneratedFile,
"passport-publish": PassportSite,
"storage": StorageStatus,
"storage-test": StorageTest,
"storage-connect": StorageTest,
"storage-disconnect": StorageStatus,
"serials": SerialsPage,
"serials-issue": SeriesLine,
"serials-withdraw": SignResult,
"serial-check": SerialCheck,
"shipment-serials": Array<ShippedSerialsLine>,
"shipment-serials-save": Array<ShippedSerialsLine>,
"sightings": SightingsPage,
"sighting-record": Done,
"serials-mark": Done,
"last-lot": LastLot | null,
"review-lot": Review,
"review-processing": Review,
"review-lot-correction": Review,
"review-stock-entry": Review,
"review-count-settlement": Review,
"review-lot-origins": Review,
"review-cargo-loss": Review,
"cargo-loss": LostCargo | null,
"stock-list": StockList,
"stock-on-hand": StockOnHand,
"stock-movements": StockMovements,
"stock-export": GeneratedFile,
"order-products": Array<CatalogProduct>,
"trace": Trace,
"lots-numbered": Array<NumberedLot>,
"verify": Verdict,
"verify-code": Verdict,
"network": NetworkPage,
"approve-rules": NetworkPage,
"vouchers": PartyVouching,
"invite": InvitationReply,
"network-addresses": NetworkPage,
"address-reach": AddressReach,
"applications": ApplicationsPage,
"decide": SignResult,
"vote-results": VoteResults,
"proposal-dismiss": null,
"colleague-save": KeysPage,
"colleague-withdraw": KeysPage,
"set-proxy": ProxySetting,
"test-connection": Array<ConnectionResult>,
"void-consents": Array<NeededConsent>,
"review-void-request": Review,
"void-request": VoidRequestPage,
"review-void-answer": Review,
"desks": DirectExchangeOverview,
"desk-listen": DirectExchangeOverview,
"desk-meet": DirectExchangeOverview,
"desk-forget": DirectExchangeOverview,
"desk-choose": DirectExchangeOverview,
"grants": GrantsPage,
"readers": SubjectReaders,
"mailbox": MailboxPage,
"mailbox-quota": MailboxPage,
"message-send": Done,
"messages-read": Done,
"similar-partners": Array<SimilarPartner>,
"keys": KeysPage,
"kit-make": CreatedKit,
"kit-try": KitTestResult,
"kit-forget": KeysPage,
"next-root": NextKey,
"erase-preview": ErasurePreview,
"erase": Array<ErasureLine>,
"erasures": Array<ErasureLine>,
"billing": BillingPage,
"billing-draft": BillingDraft,
"billing-review": Review,
"payment-review": Review,
"supplier-payment": Array<PlacedLine>,
"supplier-payment-void": Review,
"set-offs": Array<SetOff>,
"set-off-review": Review,
"customer-account": CustomerAccount,
"bank-accounts": Array<OwnBankAccount>,
"bank-account-review": Review,
"opinions": OpinionsPage,
"tender-orders": Array<TenderOrder>,
"tender-export": GeneratedFile,
"pledge-totals": PledgeTotals | null,
"tender-review": Review,
"contract-templates": Array<ClauseTemplate>,
"contract-clause": LocalText,
"contract-replay": ContractReplay,
"credit-entries": Array<ContestableEntry>,
"credit-entry-dismiss": null,
"unshipped-goods": UnshippedGoods,
"goods-issue-lots": Array<IssueLine>,
"goods-issue-review": Review,
"invoice-reminder-dismiss": SignResult,
"picture-keep": StoredPicture,
"picture": PictureReply,
"packing-draft": PackingDraft,
"packing-preview": PackingPreview,
"packing-review": PackingReview,
"packing-list": PackingList,
"shipped": Shipped,
"usual-packing": UsualPacking | null,
"set-usual-packing": SignResult,
"paper-options": PaperOptions,
"partner-language": string,
"paper-set": PaperSet,
"letterhead": LetterheadSettings,
"letterhead-save": SignResult,
"supplier-returnable": SupplierReturnable,
"review-supplier-return": Review,
"review-rejected-scrap": Review,
"payables": PayablePage,
"payable-history": Array<PayableEvent>,
"payable-book": PayableBook | null,
"supplier-lines-confirm": SignResult,
"supplier-invoices": SupplierInvoicePage,
"supplier-invoice-mark": SignResult,
"supplier-invoice-save": SignResult,
"supplier-invoice-move": SignResult,
"supplier-posting-add": SignResult,
"supplier-posting-remove": SignResult,
"goods-receipt-draft": GoodsReceiptDraft,
"goods-receipts": Array<GoodsReceiptDraft>,
"invoice-match": InvoiceMatch | null,
"review-goods-receipt": Review,
"review-goods-receipt-void": Review,
"goods-receipt-keep-stock": SignResult,
"order-draft": OrderDraft,
"order-review": Review,
"order-correction-review": Review,
"supplier-articles": Array<SupplierArticle>,
"our-article": string | null,
"our-article-save": SignResult,
"order-step-review": Review,
"returnable-lots": Array<ReturnableLot>,
"return-review": Review,
"order-amounts": PriceCalculation | null,
"pricing-amounts": PriceCalculation | null,
"order-sheet": OrderSheet,
"customer-terms": CustomerTerms,
"customer-terms-save": SignResult,
"price-lists": PriceLists,
"price-list-save": SignResult,
"number-series": NumberSeries,
"number-series-save": NumberSeries,
"parcels-list": ParcelRows,
"parcels-select": Array<string>,
"parcels-export": GeneratedFile,
"parcel": ParcelSheet,
"parcel-edit": ParcelSheet,
"parcel-refund-assign": ParcelSheet,
"parcels-mark": ParcelsMarked,
"shops": Array<ShopEntry>,
"shop-save": ShopEntry,
"unknown-lots": UnknownLots,
"unknown-lots-total": Quantity,
"stock-list-export": GeneratedFile,
"unknown-lots-settle": UnknownLotsSettled,
"bulk-draft": BulkDraft,
"trains": Array<Train>,
"train-page": TrainPage,
"bulk-preview": BulkPreview,
"bulk-sign": BulkResult,
"shipment-outlook": ShipmentOutlook,
"free-time": Array<FreeTime>,
"merge-jobs": null,
"shipment-map": ShipmentMap,
"count": CountSheet,
"count-scan": ScanAnswer,
"count-change": CountSheet,
"count-preview": ReceiptPreview,
"count-sign": SignResult,
"count-correct": Review,
"receipts": ReceivingPage,
"temperature": TemperaturePage,
"temperature-preview": TemperaturePage,
"temperature-save": SignResult | null,
"status-problems": StatusProblems,
"status-resolve": StatusProblems,
"review-status": Review,
"rollovers-settle": SignResult,
"shipment-progress": ShipmentProgress | null,
"eta-slip-settle": SignResult,
"eta-slip-reopen": SignResult,
"review-split": Review,
"review-split-undo": Review,
"tracking-link": TrackingLink | null,
"tracking-link-set": null,
"transport-paper": TransportFile,
"transport-options": TransportOptions,
"report-customers": Array<string>,
"status-report": GeneratedFile,
"sscc-settings": SsccSettings,
"sscc-save": SsccSettings,
"filing-draft": FilingDraft,
"customs-check": Array<CustomsCase>,
"filing-settle": SignResult,
"filing-concerns": UnsettledConcerns,
"filing-concerns-settle": Done,
"filing-documents": FilingDocuments,
"certificate-files": CertificateFiles,
"certificate-files-send": Done,
"ceb-export": CebExport,
"customs-receipts": FilingReceipts,
"customs-receipts-import": CustomsReceiptsRead,
"customs-rules": CustomsRules,
"declaration-draft": DeclarationDraft,
"declaration-review": DeclarationReview,
"declaration-file": GeneratedFile,
"filing-data": FilingData,
"filing-file": GeneratedFile,
"customs-rules-change": CustomsRules,
"customs-rules-file": GeneratedFile,
"sanctions-import": SanctionsList,
"sanctions-remove": Array<SanctionsList>,
"sanctions-screen": SanctionsScreening,
"sanctions-clear": Done,
"sanctions-export": GeneratedFile,
"worklist": WorklistPage,
"worklist-export": GeneratedFile,
"officer-case": OfficerCase | null,
"declarations-open": OpenedDeclarations,
"declarations-remove": RemovedDeclarations,
"declaration-decide": Done,
"filing-mrn": string | null,
"mrn-save": Done,
"risk-model": RiskModelSummary | null,
"risk-train": RiskModelSummary,
"risk-model-remove": Done,
"credit": CreditPage,
"credit-reworded": CreditReport,
"promise": DepositModelPage,
"credit-prove": CreditProofFile,
"credit-prove-review": Review,
"credit-proof": CreditProofCheck | null,
"credit-check": CreditProofCheck,
"loan-preview": LoanSchedule,
"loan-review": Review,
"loan-step-review": Review,
"loan": LoanSheet,
"guarantee": GuaranteeSheet,
"guarantee-payment-review": Review,
"finance-request-review": Review,
"finance-share-review": Review,
"finance-checks": FinanceChecks,
"finance-balance": FinanceBalance | null,
"lending-assessment": LendingAssessment,
"lending-book": LendingBook,
"lending-export": GeneratedFile,
"lending-limit-save": SignResult,
"receipt-draft": CashReceiptDraft,
"receipt-review": Review,
"statement-export": GeneratedFile,
"account-balances": AccountBalances,
"account-balances-export": GeneratedFile,
"sales-report": SalesReport,
"sales-export": GeneratedFile,
"recall-templates": Array<RecallTemplate>,
"recall-report-decline": SignResult,
"recall-preview": RecallHoldings,
"recall-list": GeneratedFile,
"recall-review": RecallReview,
"recall-extend": RecallReview,
"recall-exclude": SignResult,
"recall-cases": Array<RecallSummary>,
"recall-case": RecallPage,
"recall-paper": GeneratedFile,
"recall-progress": SignResult,
"recall-end": Review,
"recall-allow": SignResult,
"recall-release": SignResult,
"recall-impact": RecallImpact,
"parcel-page": ParcelPageStatus,
"parcel-page-preview": string,
"parcel-request-set": ParcelPageStatus,
"parcels-responsible": null,
"printed-codes": PrintedCodes,
"printed-codes-dismiss": null,
"parcels-site": ParcelSiteStatus,
"parcels-site-save": ParcelSiteStatus,
"parcels-pages": ParcelSite,
"parcel-return-preview": ParcelReturns,
"parcel-return": SignResult,
"parcel-return-correct": SignResult,
"parcels-recall": ParcelRecall,
"parcels-recall-mailing": GeneratedFile,
"parcels-erase-preview": ParcelErasure,
"parcels-erase": number,
"parcels-retention": ParcelRetention,
"parcels-retention-set": ParcelRetention,
"parcel-events": Array<ParcelEventLine>,
"parcels-set-status": Array<ParcelProblem>,
"parcel-remove-event": Array<ParcelProblem>,
"parcels-ship-preview": ShippedParcels,
"parcels-ship": ShippedParcels,
"parcels-unship": UnshippedParcels,
"parcel-goods": Array<ShopLine>,
"parcels-further": FurtherParcels,
"parcels-rejoin": FurtherParcels,
"parcels-numbers": NumberedParcels,
"parcels-confirmation": ShopConfirmations,
"parcels-booking": ParcelBooking,
"booking-templates": Array<BookingTemplate>,
"booking-template-read": BookingTemplate,
"booking-template-sample": Array<string>,
"booking-template-save": BookingTemplate,
"booking-template-remove": null,
"parcels-print": ParcelPapers,
"parcels-print-saved": null,
"parcels-declare-preview": ParcelDeclarations,
"parcels-declare": ParcelDeclarations,
"parcels-declare-saved": Done,
"parcels-customs-save": Done,
"parcels-customs-mark": Done,
"parcels-customs-status": Array<ParcelCustomsStatus>,
"parcels-sent-from": Done,
"parcel-declared": ParcelDeclared,
"partner-file-preview": PartnerFileReport,
"partner-file-import": PartnerFileReport,
"review-bought-return": Review,
"sender-code": string,
"partner-connections": PartnerConnections,
"partner-storage": PartnerConnections,
"partner-invite": PartnerConnection,
"partner-link-preview": LinkPreview,
"partner-accept": PartnerConnection,
"partner-confirm": PartnerConnection,
"partner-sync": PartnerConnections,
"partner-disconnect": PartnerConnections,
"partner-send": Array<LetterDelivery>,
"partner-deliveries": Array<LetterDelivery>,
"partner-mail-answer": null,
"feeds": FeedsPage,
"feeds-check": FeedsPage,
"feed-file": GeneratedFile,
"feed-folder": FeedsPage,
"feed-confirmed-only": FeedsPage,
"feed-save": FeedsPage,
"feed-remove": FeedsPage,
"import-preview": ImportPreview,
"import-template": GeneratedFile,
"import-start": ImportProgress,
"import-answers": RememberedAnswers,
"import-answer-forget": Done,
"import-readings": KnownReadings,
"import-readings-confirm": Done,
"import-progress": ImportProgress,
"import-cancel": ImportProgress,
"import-misread": Misread,
"import-misread-correct": Array<Uncorrected>,
"import-misread-keep": Misread,
"import-history": ImportHistory,
"import-undo-preview": UndoReport,
"import-undo": UndoReport,
"import-undo-progress": UndoReport,
"order-lines": PastedLines,
};

export type ReplyView = { 
/**
 * The text.
 */
text: LocalText, 
/**
 * Witnessed time.
 */
at: string, };

export type ReportAttestation = { 
/**
 * The number of validators that signed it.
 */
signers: number, 
/**
 * False if they give no report now, and this is the last one that they gave.
 */
current: boolean, };

export type ReportCheck = "same" | "differs" | "other-block" | "unsure";

export type RequiredInfo = "manufacturer" | "responsible" | "picture" | "warnings" | "fibres" | "tariff" | "gross-mass" | "manufacturer-number";

export type RequirementState = "valid" | "expiring" | "upcoming" | "exempt" | "missing" | "early" | "expired" | "revoked";

export type Reservation = { 
/**
 * 16 random hex digits.
 */
number: string, 
/**
 * The position of its first package or input in the whole document.
 */
first: number, 
/**
 * The time of the packing or processing.
 */
time: string, 
/**
 * The shipment of a packing.
 */
shipment?: string, 
/**
 * Packages, 1–200 for a packing and none otherwise.
 */
packages: Array<Package>, 
/**
 * Inputs, 1–60 for a processing and none otherwise.
 */
inputs: Array<LotUse>, 
/**
 * The mass of the inputs in milligrams, rounded up, if the author can know it.
 */
milligrams?: number, 
/**
 * Each shipment in `received_in` that was itself packed with reservations; sorted.
 */
sources: Array<ReservedSource>, };

export type ReservedPackages = { 
/**
 * 1–63, in the order of their packages. The shipment links to the first, and that one to the others.
 */
reservations: Array<string>, 
/**
 * The number of packages in them.
 */
packages: number, 
/**
 * The reservation to which the shipment has linked so far; the first of `reservations` takes that link over.
 */
after?: string, };

export type ReservedSource = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * Those of its reservations that hold the goods; sorted.
 */
reservations: Array<string>, };

export type ResponseRecord = { 
/**
 * The responding record.
 */
record: TimelineEntry, 
/**
 * RecordId of the record it responds to.
 */
answers: string, 
/**
 * Its effect on each subject it writes.
 */
moved: Array<SubjectEffect>, };

export type RestoreNotice = { 
/**
 * One for each colleague's computer that has finished.
 */
returns: Array<ReturnedWork>, 
/**
 * If other firms are on the ledger: the time from which their entries are missing.
 */
others_since?: string, };

export type Restored = { 
/**
 * The holder before a delivery or an acceptance; the author of an exception that was resolved.
 */
party?: PartyRef, 
/**
 * The consignee of a delivery, so that the rules read the firm behind a partner.
 */
consignee?: PartyRef, 
/**
 * The place of the departure or arrival before a movement.
 */
place?: Place, 
/**
 * The ETA before an exception; the time of an offer that was accepted, or of the latest other reported payment.
 */
time?: string, 
/**
 * The packages of an offer that was accepted.
 */
packages?: number, 
/**
 * Whether a large order was complete before a goods receipt, and whether anything was received.
 */
fulfilment?: [boolean, boolean], };

export type RestoredBackup = { 
/**
 * What the backup lacked.
 */
losses: Losses, 
/**
 * What cannot be opened, here or with the recovery kit alone.
 */
warnings?: Array<UserError>, 
/**
 * `first-run`, `locked`, `ready`. A locked folder answers calls that read, unless `protection` conceals it.
 */
stage: string, 
/**
 * Whether the keystore is locked; calls that sign (`check`, `review`, `sign`, imports) then fail with the code
 * `locked`.
 */
locked: boolean, 
/**
 * Present if the folder is protected.
 */
protection?: Protection, 
/**
 * Present while an earlier release's data, or a part of it, is not encrypted. Each unlocking tries it.
 */
unencrypted?: boolean, 
/**
 * We are in the sample company.
 */
sample: boolean, 
/**
 * did:key of the signing party; null before set-up.
 */
party: string | null, 
/**
 * That party's profile.
 */
party_view: PartyView | null, 
/**
 * Label of the key in use; empty for the root key.
 */
key_label: string, 
/**
 * The letter in the numbers that this computer proposes; absent on that of the root key.
 */
number_letter?: string, 
/**
 * The IANA name of the time zone in which the firm's days count; absent before set-up.
 */
time_zone?: string, 
/**
 * True if this computer's role may not change it.
 */
time_zone_fixed?: boolean, 
/**
 * did:key of the key in use.
 */
key: string | null, 
/**
 * The key's authority for the firm; null while locked.
 */
key_standing: KeyAuthority | null, 
/**
 * In the sample: the parties that the user can act as.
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
 * Its witnessed time, or the present if a solo ledger is ahead of the clock; null before the first block.
 */
time: string | null, 
/**
 * The number of reachable validators, and the total.
 */
validators: [number, number], 
/**
 * True in an alliance in which at most two thirds of the validators' weight is reachable.
 */
no_quorum?: boolean, 
/**
 * Whether the ledger is an alliance, whatever its validators.
 */
shared: boolean, 
/**
 * True if the only validator is another computer of our own firm.
 */
follows_main?: boolean, 
/**
 * True if no other firm is on the ledger. The window then leaves out keys, validators and blocks.
 */
works_alone?: boolean, 
/**
 * Records signed and not confirmed, and private fields, documents and messages that are not stored yet.
 */
unsent: number, 
/**
 * Our rejected records that await a decision; absent if there are none.
 */
rejected?: number, 
/**
 * Present while records are being stamped for an open network.
 */
stamping?: StampingProgress, 
/**
 * Drafts.
 */
drafts: number, 
/**
 * The ledger's clock is simulated.
 */
simulated_clock: boolean, 
/**
 * Where keys are stored: `keychain`, `file`, `none`; `open-file` while their passphrase lies beside them.
 */
key_store: string, 
/**
 * Language setting: `en`, `zh`, `de`, or `system`.
 */
language: string, 
/**
 * Message code of the reason why the ledger accepts no new records (`halt.votes-missing`, `halt.disk-full`); null
 * if it is not halted.
 */
halted: string | null, 
/**
 * Present while the clock of a solo ledger or of a sole validator is implausible.
 */
clock_jump?: ClockJump, 
/**
 * The data folder, if all accounts of this computer can open it and the user has not chosen that.
 */
exposed_folder?: string, 
/**
 * The data folder, if it is in a synchronised folder or on a network drive.
 */
synchronised_folder?: string, 
/**
 * Present after the firm's main computer was restored from a backup, until the user closes it.
 */
restore_notice?: RestoreNotice, 
/**
 * After a restore, until `last-numbers-confirm`: the time of the backup's newest entry.
 */
restored_from?: string, 
/**
 * True while a main computer answers that a later one has replaced. Nothing is exchanged with it.
 */
main_replaced?: boolean, 
/**
 * Present while another firm's sole validator lacks blocks that it has certified; `trust` rejoins it.
 */
validator_loss?: ValidatorLoss, };

export type ReturnAnswered = { 
/**
 * The order.
 */
order: string, 
/**
 * The return request.
 */
request: string, 
/**
 * Whether the return is approved.
 */
agreed: boolean, };

export type ReturnAsked = { 
/**
 * The order.
 */
order: string, 
/**
 * Lines: 1–500 distinct products that were received.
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
 * The return request.
 */
request: string, 
/**
 * The return shipment. Without it a partial refund is allowed only if the return was not agreed.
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

export type ReturnShipment = { 
/**
 * Subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * RecordId of its plan; voiding that takes back the return.
 */
record: string, 
/**
 * The day of its delivery.
 */
day: string, 
/**
 * The quantity of each line of the order.
 */
quantities: Array<Quantity>, };

export type ReturnStatus = "asked" | "agreed" | "reported" | "unpaid" | "ended" | "refunded";

export type ReturnView = { 
/**
 * RecordId of the request.
 */
record: string, 
/**
 * When it was requested; this acknowledges a withdrawal.
 */
asked: string, 
/**
 * Why.
 */
reason: ReturnReason, 
/**
 * The returned lines.
 */
lines: Array<ReturnLine>, 
/**
 * Current stage.
 */
standing: ReturnStatus, 
/**
 * How much of what was paid for the goods was refunded.
 */
refund: Bps | null, 
/**
 * The return shipment.
 */
shipment: string | null, };

export type ReturnableLot = { 
/**
 * Its product.
 */
product: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The lot, the shipment that carried it, and how much the customer has of that.
 */
goods: Content, };

export type ReturnedDocument = { 
/**
 * Its table row.
 */
subject: Row, 
/**
 * Whether the books lack all of it, and not only these entries.
 */
is_new: boolean, 
/**
 * Its records, without sealed details.
 */
entries: Array<ReturnedEntry>, 
/**
 * Why it cannot be entered whole.
 */
problem: UserError | null, };

export type ReturnedDocuments = { 
/**
 * In the order in which they were first signed.
 */
documents: Array<ReturnedDocument>, };

export type ReturnedEntry = { 
/**
 * Its kind, without the version.
 */
kind: string, 
/**
 * When it was first signed.
 */
signed: string, 
/**
 * That of an invoice, credit note or payment.
 */
amount: Money | null, };

export type ReturnedWork = { 
/**
 * The colleague's name, which may be empty; in mail, the key.
 */
colleague: string, 
/**
 * The number of records.
 */
records: number, 
/**
 * How many of them wait on that computer for a person's decision.
 */
rejected: number, };

export type Review = { 
/**
 * The id to pass to `sign`.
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
problems: Array<UserError>, 
/**
 * Of a correction: what follows from all its steps.
 */
correction?: Array<SigningEffect>, 
/**
 * The stock counts that follow the date of this entry. Repeat the call with `in_count` to say whether they included it.
 */
later_counts?: Array<LaterCount>, };

export type ReviewAnswered = { 
/**
 * The review.
 */
review: string, 
/**
 * Text; at most 1,000 code points per language.
 */
text: LocalText, };

export type ReviewDocument = { 
/**
 * Its file name.
 */
name: string, 
/**
 * Its media type, such as `application/pdf`.
 */
media_type: string, 
/**
 * Bytes of its content.
 */
size: number, 
/**
 * The other firms that will be able to read it.
 */
readers: Array<LocalText>, };

export type ReviewPrivateFields = { 
/**
 * Name → value.
 */
fields: Record<string, unknown>, 
/**
 * The other firms that will be able to read them.
 */
readers: Array<LocalText>, 
/**
 * Those readers of which no device is known yet; they receive the fields once one is.
 */
unknown: Array<LocalText>, 
/**
 * Names of the fields that are not for `readers`: only we read them, and no PDF or export holds them.
 */
internal?: Array<string>, };

export type ReviewRecord = { 
/**
 * Its payload, parsed back from the bytes.
 */
payload: Payload, 
/**
 * The canonical bytes without the proof, as text.
 */
text: string, 
/**
 * Rows of the subjects it writes.
 */
subjects: Array<Row>, 
/**
 * The effects of signing it, as message codes with values.
 */
consequences: Array<SigningEffect>, 
/**
 * Its attached documents; the record holds only commitments, opened to their readers.
 */
documents: Array<ReviewDocument>, 
/**
 * Its private fields, which are also commitments.
 */
private?: ReviewPrivateFields, };

export type ReviewView = { subject: string, 
/**
 * The buyer that wrote it.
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
 * The text.
 */
text: LocalText, 
/**
 * Witnessed time.
 */
at: string, 
/**
 * The seller's reply.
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
 * Text; at most 1,000 code points per language. It is public, so it must not contain personal names.
 */
text: LocalText, 
/**
 * From rule set 6 on: the stars of the author's review that it replaces, which the listing counts no longer.
 */
replaces?: number, };

export type RiskModelSummary = { 
/**
 * The header of the labels.
 */
label: string, 
/**
 * Labelled rows.
 */
rows: number, 
/**
 * Those with an offence.
 */
offences: number, 
/**
 * The names of its terms.
 */
terms: Array<string>, 
/**
 * The result of training without the newest fifth of the rows and ranking that.
 */
held_out: RiskTrial, };

export type RiskReason = { 
/**
 * Where it comes from.
 */
source: RiskSource, 
/**
 * Its part of the case's points.
 */
points: number, 
/**
 * The reason in words.
 */
text: LocalText, };

export type RiskSource = "finding" | "history" | "price" | "identifier" | "sanctions" | "model" | "concern";

export type RiskTransfer = { 
/**
 * The rule.
 */
incoterm: Incoterm, 
/**
 * None if the rule is for transport by water and the route has none.
 */
place: Place | null, 
/**
 * The time of the first movement which shows that it has passed.
 */
passed: string | null, };

export type RiskTrial = { 
/**
 * The rows.
 */
rows: number, 
/**
 * The share of offences among all of them, in basis points.
 */
base: number, 
/**
 * The share among the 5 % with the highest scores.
 */
top_5: number, 
/**
 * The share among the highest 10 %.
 */
top_10: number, };

export type Role = "manufacturer" | "exporter" | "buyer" | "carrier" | "forwarder" | "warehouse" | "inspector" | "authority" | "lender" | "borrower";

export type Rollover = { 
/**
 * When that was reported or seen.
 */
at: EventTime, 
/**
 * The vessel that it missed.
 */
from: string | null, 
/**
 * Its new vessel.
 */
to: string | null, 
/**
 * Nobody has dealt with it yet, and it has not sailed since.
 */
is_open: boolean, };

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
 * When the old key was stolen; records it signed since then are marked as suspect but stay valid.
 */
suspected_since?: string, };

export type Row = { subject: string, 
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
 * The counterparty. Stored rows hold the creator's counterparty; [`Row::for_reader`] replaces it with the reader's
 * and uses it as the name of an unnamed subject. For a certificate it is always the holder.
 */
other?: LocalText, 
/**
 * Public code (GTIN, container, tracking), if any.
 */
code: string | null, 
/**
 * Remaining quantity (lots) or packages (shipments); for a product, zero in its unit.
 */
quantity: Quantity | null, 
/**
 * The status code: a shipment's stage; `recalled`, `single-sourced` or `ok` for goods; `claimed-twice` or `ok` for
 * a code; `proposed`, `admitted`, `suspended` or `authority` for a member; `double-voted` for an equivocating
 * validator; an order's stage, or `received` once complete; the status of an invoice, contract or customs filing;
 * otherwise `ok`.
 */
status: string, 
/**
 * The current place, or for unshipped goods where they were made; localised if its UN/LOCODE is known. For shipped
 * goods it is filled in at read time, because movements write only the shipment.
 */
place: LocalText | null, 
/**
 * Country of a party or partner, ISO 3166-1 alpha-2.
 */
country: string | null, 
/**
 * When it last changed: claimed time of the newest record.
 */
at: string, 
/**
 * A shipment's agreed delivery date, or a customs filing's next answer deadline.
 */
due: string | null, 
/**
 * A shipment's most recently reported ETA, until arrival.
 */
expected: string | null, 
/**
 * A shipment's open exceptions and customs holds; after delivery, only exceptions that concern the goods.
 */
exceptions: number, 
/**
 * Goods: entered on behalf of a party that has not confirmed it.
 */
single_sourced: boolean, 
/**
 * It is under recall, directly or through its inputs or contents.
 */
recalled: boolean, 
/**
 * True if it may be under recall: it is, holds or was made from goods without a current disclosure.
 */
recall_unknown?: boolean, 
/**
 * True if its creation is void and its number is free. A list then shows it only under its status.
 */
vacant?: boolean, 
/**
 * Goods: the latest shipment that carried all of it.
 */
shipment: string | null, 
/**
 * The name of the party that created it.
 */
owner: LocalText, 
/**
 * Products and listings that are not recalled as a whole: the number of lots with recalled goods.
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
 * Partners: true if an import generated the number, so it is meaningless to users.
 */
generated_number?: boolean, 
/**
 * True if it includes unconfirmed outbox records.
 */
pending?: boolean, 
/**
 * Shipments: parties, conveyance and dates.
 */
transport?: RowTransport, 
/**
 * Listings: picture and list price.
 */
offer?: RowOffer, };

export type RowChange = { "hs": string } | { "origin": string } | { "country": string } | { "role": Role } | { "archived": boolean };

export type RowEdit = { 
/**
 * The row as it is now.
 */
row: Row, 
/**
 * The code or country that is replaced, if any.
 */
before: string | null, };

export type RowEdits = { 
/**
 * The review to pass to `sign`; null if nothing changes.
 */
review: string | null, 
/**
 * The rows that change.
 */
changed: Array<RowEdit>, 
/**
 * How many rows have the value already.
 */
unchanged: number, 
/**
 * How many are another firm's, or have no such field.
 */
passed_over: number, };

export type RowFieldChange = { 
/**
 * A member of [`Row`], or `gist` for the subject's summary, given as a message code and a number.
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

export type RowFigures = { 
/**
 * This computer cannot read all that they need, so a missing figure is unknown.
 */
is_incomplete: boolean, 
/**
 * An order in which we buy.
 */
is_purchase: boolean, 
/**
 * An order's goods that are left to ship, or to receive.
 */
outstanding: Array<Quantity>, 
/**
 * What is left to invoice of a sale.
 */
uninvoiced: Array<Money>, 
/**
 * What is on the shelf of a product: `stock` less `lot_unknown`.
 */
remaining: Array<Quantity>, 
/**
 * What the lots and single items of a product have on hand.
 */
stock: Array<Quantity>, 
/**
 * The part of `stock` that a recall blocks.
 */
recalled: Array<Quantity>, 
/**
 * The part of `stock` that has left with its lot unknown.
 */
lot_unknown: Array<Quantity>, 
/**
 * What is on its way to us of a product.
 */
in_transit: Array<Quantity>, 
/**
 * What a firm owes us, less its deposits and money on account.
 */
receivable: Array<Money>, 
/**
 * What is open of our invoices to it that are past their due date.
 */
overdue: Array<Money>, 
/**
 * What we owe a firm, less our deposits and money on account.
 */
payable: Array<Money>, 
/**
 * The average of all reviews of a listing, in tenths of a star, rounded down.
 */
rating: number, 
/**
 * The number of its reviews.
 */
reviews: number, 
/**
 * Its stars as they are shown, sorted and filtered by; absent without a review.
 */
buyer_ratings?: BuyerRatings, 
/**
 * The topics of its claims that evidence backs now.
 */
backed: Array<ClaimAbout>, };

export type RowOffer = { 
/**
 * SHA-256 of its first picture.
 */
picture: string | null, 
/**
 * The list price.
 */
price: Money | null, 
/**
 * The units that it is for.
 */
price_per: number, };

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
 * The offending value.
 */
value: string, 
/**
 * Message code.
 */
code: string, 
/**
 * The message, in the requested language.
 */
reason: string, };

export type RowTransport = { 
/**
 * The name of the consignor.
 */
consignor: LocalText, 
/**
 * The name of the consignee.
 */
consignee: LocalText, 
/**
 * Where the route begins.
 */
origin: Place, 
/**
 * Where it ends.
 */
destination: Place, 
/**
 * The mode of the main leg.
 */
mode: Mode, 
/**
 * The name of the carrier.
 */
carrier?: string, 
/**
 * The train or voyage: that of the latest departure that names one, unless the plan has named another since.
 */
conveyance?: string, 
/**
 * The day on which it left with that conveyance, or is planned to. It tells the runs of a train apart.
 */
run?: string, 
/**
 * The containers after the first.
 */
more_containers?: Array<string>, 
/**
 * The subjects of its orders.
 */
orders?: Array<string>, 
/**
 * The day of its departure, else the planned one, else the day on which it was entered.
 */
date: string, 
/**
 * The planned day of departure.
 */
planned?: string, 
/**
 * The day of its first departure.
 */
departed?: string, 
/**
 * Customs holds it, or a reported hold is not resolved.
 */
held: boolean, 
/**
 * It has arrived at its destination and is not delivered yet.
 */
at_destination: boolean, 
/**
 * The did:key of the holder of custody, while the goods stand at their destination or where it took them over.
 */
keeper?: string, 
/**
 * The did:key of the party to which custody is offered.
 */
recipient?: string, 
/**
 * The status to show, from its containers or its parcel. It is filled in at read time.
 */
working?: WorkingStatus, };

export type Rows = { 
/**
 * The rows.
 */
rows: Array<Row>, 
/**
 * The facts of each row, if they were asked for.
 */
trade?: Array<TradeFacts>, 
/**
 * The marks of each row, if a firm in any of them has a namesake.
 */
marks?: Array<NamesakeMarks>, 
/**
 * How many there are in all with this filter.
 */
total: number, 
/**
 * How many per chip, with the text filter.
 */
chips: { [key in string]: number }, 
/**
 * The numbers of the filter that no row of the table has, if any.
 */
not_found?: Array<string>, };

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

export type SalesQuery = { 
/**
 * The first month; by default eleven before the last.
 */
from?: string, 
/**
 * The last month; by default the current one.
 */
to?: string, 
/**
 * The rows.
 */
by: SalesRows, 
/**
 * The subject of one customer; by default all.
 */
customer?: string, };

export type SalesReport = { 
/**
 * The months of the period.
 */
months: Array<string>, 
/**
 * The currencies with sales in it, the most used first.
 */
currencies: Array<string>, 
/**
 * The currency of all amounts; empty if there are no sales.
 */
currency: string, 
/**
 * The sums of all rows.
 */
total: SalesSums, 
/**
 * A page of the rows, the largest first.
 */
rows: Array<SalesRow>, 
/**
 * The number of all rows.
 */
row_count: number, 
/**
 * Whether this device lacks the amount of an invoice or credit note.
 */
is_incomplete: boolean, };

export type SalesRow = { 
/**
 * None for freight, fees and other amounts without a product.
 */
subject: string | null, 
/**
 * Its number; may be empty.
 */
number: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * Its sales.
 */
sums: SalesSums, };

export type SalesRows = "customer" | "product";

export type SalesSums = { 
/**
 * Without VAT, less discounts and credit notes.
 */
net: number, 
/**
 * The same for each month of the report.
 */
months: Array<number>, 
/**
 * Opening invoices. They are no part of `net`: their VAT is unknown, and those that had been paid are missing.
 */
opening: number, };

export type SanctionsClearance = { 
/**
 * Why.
 */
note: string, 
/**
 * When.
 */
at: string, };

export type SanctionsFormat = "ofac" | "un" | "eu" | "table";

export type SanctionsHit = { 
/**
 * Identifies this name with this entry, also in later editions of the list.
 */
id: string, 
/**
 * The screened name.
 */
name: string, 
/**
 * The party or partner that has it, or a document that states it, if any.
 */
subject: string | null, 
/**
 * The list's name.
 */
list: string, 
/**
 * The entry's number on the list; may be empty.
 */
reference: string, 
/**
 * The entry's main name.
 */
entry: string, 
/**
 * The entry's name that matched: the main one or an alias.
 */
listed: string, 
/**
 * The sanctions programmes; may be empty.
 */
programme: string, 
/**
 * What helps to tell it from a namesake, in the list's words: type, birth, places, remarks.
 */
details: string, 
/**
 * The similarity of the names, from 85 to 100. It is not a probability.
 */
score: number, 
/**
 * The words that were paired, in Latin letters: the screened name's, and the listed one's.
 */
words: Array<[string, string]>, 
/**
 * Null while the hit is open.
 */
cleared: SanctionsClearance | null, };

export type SanctionsList = { 
/**
 * Its name. An import replaces the list with the same name.
 */
name: string, 
/**
 * The format of its file.
 */
format: SanctionsFormat, 
/**
 * The day of its file, `YYYY-MM-DD`.
 */
date: string, 
/**
 * Whether that is more than 30 days ago.
 */
outdated: boolean, 
/**
 * Persons, firms and vessels.
 */
entries: number, 
/**
 * Their other names.
 */
aliases: number, 
/**
 * The entries of the list that it replaced, if any.
 */
entries_before: number | null, };

export type SanctionsScreening = { 
/**
 * The lists used. Without any, nothing was screened.
 */
lists: Array<SanctionsList>, 
/**
 * The number of names or firms screened.
 */
screened: number, 
/**
 * The open hits before the cleared ones, each the most similar first.
 */
hits: Array<SanctionsHit>, };

export type SavedView = { 
/**
 * Its name, 1–60 characters. It replaces a view of that name in the same table.
 */
name: string, 
/**
 * Which rows, in which order.
 */
query: ListQuery, 
/**
 * The columns shown, unless they are the default ones.
 */
columns?: Array<string>, 
/**
 * A period such as `this-month`, which the list works out anew instead of the days in `query`.
 */
relative_period?: string, };

export type ScanAnswer = { 
/**
 * What it did.
 */
result: ScanResult, 
/**
 * The mark or serial number that was read.
 */
mark: string, 
/**
 * For a foreign package or item: the shipment that it belongs to, if we know it.
 */
belongs_to: Row | null, 
/**
 * Whether the scanned item is recalled.
 */
is_recalled: boolean, 
/**
 * The count after it.
 */
progress: CountProgress, };

export type ScanResult = "counted" | "repeated" | "moved" | "foreign";

export type ScheduledPayment = { 
/**
 * Its share and when it is due.
 */
instalment: Instalment, 
/**
 * In minor units; none without prices.
 */
amount: number | null, 
/**
 * Its wording in all languages: `30% deposit with the order`.
 */
wording: LocalText, };

export type ScoreSummary = { 
/**
 * Why the number says nothing about the firm; null if it is rated.
 */
unrated: Unrated | null, 
/**
 * Loans declared in default.
 */
defaults: number, 
/**
 * Acknowledged invoices that are overdue.
 */
overdue_invoices: number, 
/**
 * Orders with an award that is overdue, or that a guarantor paid and has not recovered.
 */
overdue_awards: number, 
/**
 * Orders with an award that is unpaid and not yet overdue.
 */
open_awards: number, 
/**
 * From `score-3` on: accepted orders whose quantity has not arrived 30 days after the deadline.
 */
overdue_orders?: number, 
/**
 * From `score-3` on: entries that the firm contests, and that nobody has decided.
 */
contested?: number, 
/**
 * From `score-3` on: the different operators that stand behind the partners that count.
 */
operators?: number, 
/**
 * From `score-3` on: the statistics of the partners that count.
 */
counted?: CreditFacts, };

export type ScriptAccess = { 
/**
 * Whether the user has allowed it.
 */
allowed: boolean, 
/**
 * The endpoint's address, while it runs.
 */
url: string | null, 
/**
 * Why it has not started.
 */
failed: UserError | null, };

export type SealFinding = "not-compared" | "intact" | "differs" | "broken";

export type SearchResults = { 
/**
 * Best first.
 */
rows: Array<Row>, 
/**
 * The marks of each row, if a firm in any of them has a namesake.
 */
marks?: Array<NamesakeMarks>, 
/**
 * How the query was interpreted: `gtin`, `sscc`, `container`, `tracking`, `digital-link`, `label`, `record`,
 * `serial`, `words`.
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
 * Active recalls of the scanned subject or the only row, including those of its origins.
 */
recalls?: Array<RecallView>, 
/**
 * The answer, if the text is the label of a lot or unit.
 */
label?: LabelAnswer, 
/**
 * The SSCC on the label.
 */
sscc?: string, };

export type SellerReply = { 
/**
 * The text.
 */
text: LocalText, 
/**
 * Witnessed time.
 */
time: string, };

export type SellingUnit = { 
/**
 * What it is called.
 */
kind: SellingUnitKind, 
/**
 * The price of one; without it, that follows from the line's price or amount.
 */
price?: UnitPrice, 
/**
 * The digits, without the point.
 */
value: number, 
/**
 * The number of decimal places.
 */
scale: number, 
/**
 * Unit of measure.
 */
unit: Unit, };

export type SellingUnitKind = "carton" | "box" | "pack" | "bag" | "can" | "bottle" | "jar" | "drum" | "roll" | "crate" | "pallet" | "dozen";

export type SentAhead = { sku: string, title: string, product: string, };

export type SentFile = { 
/**
 * The numbers of the lots whose serial numbers did not fit.
 */
lots_without_serials?: Array<string>, 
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

export type SerialAlarm = "second-claim" | "sale-after-destruction" | "impossible-travel" | "never-made";

export type SerialCheck = { 
/**
 * None if only the lot's owner can tell.
 */
made: boolean | null, 
/**
 * The record of its series.
 */
series: string | null, 
/**
 * Its subject, if it is an item.
 */
item: string | null, 
/**
 * For each list that this computer holds, the leaves that prove it present or absent (protocol section 35).
 */
proofs: Record<string, Array<{ id: string; index: number; path: Array<string> }>>, 
/**
 * The shipments for which we have entered it.
 */
shipments: Array<string>, };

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

export type SerialMark = "copied" | "destroyed" | "dismissed" | "withdrawn";

export type SerialRange = { 
/**
 * The text before the number; may be empty.
 */
prefix: string, 
/**
 * The first number.
 */
first: number, 
/**
 * The least digits of a number, 1–15. Shorter ones get leading zeros.
 */
digits: number, };

export type SerialSeries = { 
/**
 * How many, 1–1,000,000.
 */
count: number, 
/**
 * Consecutive numbers.
 */
range?: SerialRange, 
/**
 * The root of the history tree over the [`serial_id`]s of a list, in ascending order.
 */
root?: string, };

export type SerialSource = { "range": { 
/**
 * The first, such as `SN000001`. None: the one after the product's newest range.
 */
first?: string, 
/**
 * How many.
 */
count: number, } } | { "random": number } | { "text": string } | { "file": string };

export type SerialView = { subject: string, 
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
 * The party that created it.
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
 * Its own open recalls.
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

export type SerialsPage = { 
/**
 * The goods.
 */
subject: string, 
/**
 * The product's GTIN.
 */
gtin: string | null, 
/**
 * Whether the address on its labels is a GS1 Digital Link.
 */
is_digital_link: boolean, 
/**
 * Our base URL, once we have given one.
 */
base_url: string | null, 
/**
 * A lot's series, oldest first.
 */
series: Array<SeriesLine>, 
/**
 * All serial numbers of a lot, those of items included.
 */
serials: number, 
/**
 * Its units without a serial number, if it is counted in pieces, pairs or sets.
 */
free: number | null, 
/**
 * Whether its labels have had hidden codes.
 */
hidden_codes: boolean, 
/**
 * Whether we may issue serial numbers, which only the lot's owner may.
 */
can_issue: boolean, 
/**
 * The proposed first number of a new range; only for a draft.
 */
next: string | null, };

export type SeriesKind = "invoice" | "credit-note" | "quotation" | "sale" | "purchase" | "shipment";

export type SeriesLine = { 
/**
 * The record that made it; none after a dry run.
 */
record: string | null, 
/**
 * How many serial numbers it has.
 */
count: number, 
/**
 * Its first serial number, if it is a range or has just been issued.
 */
first: string | null, 
/**
 * Its last one, if it is a range.
 */
last: string | null, 
/**
 * Whether we can withdraw it.
 */
can_withdraw: boolean, };

export type SeriesMade = { 
/**
 * The lot.
 */
lot: string, 
/**
 * The serial numbers.
 */
series: SerialSeries, };

export type SeriesProgress = { 
/**
 * Which documents, as in `number-series`, or `sscc`.
 */
series: string, 
/**
 * Its last number; null if the period has none.
 */
last: string | null, 
/**
 * The number that would follow.
 */
next: string, };

export type SeriesSetting = { 
/**
 * Text with one counter such as `{####}`, and any of `{YYYY}`, `{YY}`, `{MM}`, `{DD}` and `{INVOICE}`.
 */
pattern: string, 
/**
 * Without it, `period`.
 */
restart?: CounterRestart, 
/**
 * The counter of this computer's next number; without it, counting goes on.
 */
counter?: number, };

export type ServiceTicket = { 
/**
 * Empty for a new one.
 */
id: string, 
/**
 * The version that is being changed; 0 for a new one.
 */
revision: number, 
/**
 * The lot or item.
 */
goods: string, 
/**
 * The unit's serial number, if it has one.
 */
serial: string | null, 
/**
 * The term of warranty; null for service without a claim.
 */
warranty_months: number | null, 
/**
 * When the fault was reported.
 */
reported: Day, 
/**
 * When the unit was delivered or sold, if a receipt shows it.
 */
delivered: Day | null, 
/**
 * Who reported it.
 */
customer: string | null, 
/**
 * What is wrong, as lines.
 */
problem: Array<string>, 
/**
 * Whether it is open.
 */
status: TicketStatus, 
/**
 * What was done, as lines.
 */
resolution: Array<string>, };

export type ServiceTicketLine = { 
/**
 * The ticket.
 */
ticket: ServiceTicket, 
/**
 * The number of the lot or item.
 */
number: string, 
/**
 * Its product's name.
 */
name: LocalText, 
/**
 * Whether it was reported within the term; null without a claim, or if the deliveries do not decide it.
 */
covered: boolean | null, 
/**
 * The last day of the term, if the day of delivery is known.
 */
term_ends: Day | null, };

export type Session = { 
/**
 * `first-run`, `locked`, `ready`. A locked folder answers calls that read, unless `protection` conceals it.
 */
stage: string, 
/**
 * Whether the keystore is locked; calls that sign (`check`, `review`, `sign`, imports) then fail with the code
 * `locked`.
 */
locked: boolean, 
/**
 * Present if the folder is protected.
 */
protection?: Protection, 
/**
 * Present while an earlier release's data, or a part of it, is not encrypted. Each unlocking tries it.
 */
unencrypted?: boolean, 
/**
 * We are in the sample company.
 */
sample: boolean, 
/**
 * did:key of the signing party; null before set-up.
 */
party: string | null, 
/**
 * That party's profile.
 */
party_view: PartyView | null, 
/**
 * Label of the key in use; empty for the root key.
 */
key_label: string, 
/**
 * The letter in the numbers that this computer proposes; absent on that of the root key.
 */
number_letter?: string, 
/**
 * The IANA name of the time zone in which the firm's days count; absent before set-up.
 */
time_zone?: string, 
/**
 * True if this computer's role may not change it.
 */
time_zone_fixed?: boolean, 
/**
 * did:key of the key in use.
 */
key: string | null, 
/**
 * The key's authority for the firm; null while locked.
 */
key_standing: KeyAuthority | null, 
/**
 * In the sample: the parties that the user can act as.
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
 * Its witnessed time, or the present if a solo ledger is ahead of the clock; null before the first block.
 */
time: string | null, 
/**
 * The number of reachable validators, and the total.
 */
validators: [number, number], 
/**
 * True in an alliance in which at most two thirds of the validators' weight is reachable.
 */
no_quorum?: boolean, 
/**
 * Whether the ledger is an alliance, whatever its validators.
 */
shared: boolean, 
/**
 * True if the only validator is another computer of our own firm.
 */
follows_main?: boolean, 
/**
 * True if no other firm is on the ledger. The window then leaves out keys, validators and blocks.
 */
works_alone?: boolean, 
/**
 * Records signed and not confirmed, and private fields, documents and messages that are not stored yet.
 */
unsent: number, 
/**
 * Our rejected records that await a decision; absent if there are none.
 */
rejected?: number, 
/**
 * Present while records are being stamped for an open network.
 */
stamping?: StampingProgress, 
/**
 * Drafts.
 */
drafts: number, 
/**
 * The ledger's clock is simulated.
 */
simulated_clock: boolean, 
/**
 * Where keys are stored: `keychain`, `file`, `none`; `open-file` while their passphrase lies beside them.
 */
key_store: string, 
/**
 * Language setting: `en`, `zh`, `de`, or `system`.
 */
language: string, 
/**
 * Message code of the reason why the ledger accepts no new records (`halt.votes-missing`, `halt.disk-full`); null
 * if it is not halted.
 */
halted: string | null, 
/**
 * Present while the clock of a solo ledger or of a sole validator is implausible.
 */
clock_jump?: ClockJump, 
/**
 * The data folder, if all accounts of this computer can open it and the user has not chosen that.
 */
exposed_folder?: string, 
/**
 * The data folder, if it is in a synchronised folder or on a network drive.
 */
synchronised_folder?: string, 
/**
 * Present after the firm's main computer was restored from a backup, until the user closes it.
 */
restore_notice?: RestoreNotice, 
/**
 * After a restore, until `last-numbers-confirm`: the time of the backup's newest entry.
 */
restored_from?: string, 
/**
 * True while a main computer answers that a later one has replaced. Nothing is exchanged with it.
 */
main_replaced?: boolean, 
/**
 * Present while another firm's sole validator lacks blocks that it has certified; `trust` rejoins it.
 */
validator_loss?: ValidatorLoss, };

export type SetOff = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Index of the clause, from 0.
 */
clause: number, 
/**
 * The clause's title.
 */
title: LocalText, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * What is due and not set off.
 */
open: number, 
/**
 * What either side has set off.
 */
set_off: number, 
/**
 * How much of that is more than was due.
 */
excess: number, 
/**
 * What is met without a set-off, which invoices propose as a reduction.
 */
met_otherwise: number, 
/**
 * Whether a reduction, a credit note or goods that are not billed may have made up for it.
 */
may_be_deducted: boolean, 
/**
 * What `set-off-review` would do.
 */
step: SetOffStep | null, 
/**
 * The number of the invoice that this step changes.
 */
invoice: string | null, 
/**
 * The amount of that step.
 */
amount: number, };

export type SetOffClause = { 
/**
 * The contract.
 */
contract: string, 
/**
 * Index of the clause, from 0.
 */
clause: number, 
/**
 * The share that the buyer had marked as met before. Once that is higher, the ledger counts this set-off.
 */
met: Bps, };

export type SetOffStep = "declare" | "confirm";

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
 * Share of the contract's value; 0 waives the claim.
 */
share: Bps, };

export type SettlementView = { 
/**
 * RecordId.
 */
record: string, 
/**
 * The offering party.
 */
by: string, 
/**
 * The amount offered.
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
 * The partner entry that represents the author, if the record does not name the author's did:key.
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
 * The corrected place.
 */
place?: Place, 
/**
 * The corrected time.
 */
at?: EventTime, 
/**
 * Explanation, 1–1,000 code points.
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

export type ShipmentMap = { 
/**
 * The places that the shipments refer to by index, each with coordinates.
 */
places: Array<Place>, 
/**
 * The most recently changed first.
 */
shipments: Array<MappedShipment>, 
/**
 * How many match, on all pages.
 */
total: number, 
/**
 * How many open shipments contain the text.
 */
open: number, 
/**
 * How many of those are late, expected late or held.
 */
late: number, };

export type ShipmentMatch = { 
/**
 * Null if a new one is entered.
 */
chosen: string | null, 
/**
 * The others, if it was received in parts.
 */
parts?: Array<string>, 
/**
 * The likeliest first.
 */
candidates: Array<EnteredShipment>, };

export type ShipmentOutlook = { 
/**
 * Set while it has stood at a border for too long.
 */
dwell: DwellAlert | null, 
/**
 * The deadlines that it misses if it arrives at its ETA, or without one on its agreed date.
 */
contracts: Array<ContractAtRisk>, 
/**
 * One for each of its delivery terms.
 */
risk: Array<RiskTransfer>, };

export type ShipmentPlanned = { 
/**
 * Our own shipment number, 1–60 code points.
 */
number: string, 
/**
 * The consignor (shipper).
 */
consignor: PartyRef, 
/**
 * The consignee.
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
 * Agreed delivery date.
 */
due?: string, 
/**
 * The orders whose goods it carries; they subscribe to its events. Sorted, 1–12.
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
cargo?: Cargo, 
/**
 * The firm that books and tracks the transport without taking custody; from rule set 6 on.
 */
forwarder?: PartyRef, };

export type ShipmentProgress = { 
/**
 * That of the container that is furthest behind.
 */
status: CargoStatus, 
/**
 * The place of that container.
 */
place: Place | null, 
/**
 * The containers differ in status or vessel.
 */
is_mixed: boolean, 
/**
 * The different vessels of its containers.
 */
conveyances: Array<string>, 
/**
 * The latest ETA of a container at the port of discharge.
 */
eta: EventTime | null, 
/**
 * The same at a final destination beyond that port.
 */
final_eta: EventTime | null, 
/**
 * The days of ETAs that a person has marked as entered wrongly.
 */
mistaken_etas?: Array<string>, 
/**
 * The end of the main carriage: where a vessel has discharged it, or else as planned.
 */
port_of_discharge: Place | null, 
/**
 * At least one.
 */
containers: Array<ContainerProgress>, 
/**
 * The numbers of the shipments that were split off this one.
 */
split_into: Array<string>, 
/**
 * The number of the shipment that this one was split off.
 */
split_from: string | null, };

export type ShipmentReceived = { 
/**
 * The shipment.
 */
shipment: string, };

export type ShipmentStatus = { 
/**
 * What.
 */
kind: StatusKind, 
/**
 * Where.
 */
place: Place | null, 
/**
 * When.
 */
at: EventTime, 
/**
 * The source's own words.
 */
text: string | null, };

export type ShipmentView = { subject: string, 
/**
 * Own number.
 */
number: string, 
/**
 * The party that planned it.
 */
owner: string, 
/**
 * The consignor (shipper).
 */
consignor: PartyRef, 
/**
 * The consignee.
 */
consignee: PartyRef, 
/**
 * The current holder of custody.
 */
holder: PartyRef, 
/**
 * Current stage.
 */
stage: Stage, 
/**
 * `true` if the consignee has signed that it has the goods, which does not change the stage.
 */
received?: boolean, 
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
 * Agreed delivery date.
 */
due: string | null, 
/**
 * The most recently reported ETA, until arrival.
 */
expected: string | null, 
/**
 * Movements, oldest first.
 */
movements: Array<MovementView>, 
/**
 * The chain of custody, oldest first.
 */
custody: Array<CustodyView>, 
/**
 * The open custody offer.
 */
offer: OfferView | null, 
/**
 * Packages and ranges of equal ones.
 */
packages: Array<Package>, 
/**
 * Open exceptions.
 */
exceptions: Array<ExceptionView>, 
/**
 * Customs filings.
 */
filings: Array<ShipmentFilingView>, 
/**
 * The current plan, where it has references, a carrier or cargo.
 */
plan?: ShipmentPlanned, };

export type Shipped = { 
/**
 * One for each order line, in its unit.
 */
lines: Array<ShippedLine>, 
/**
 * Its shipments, oldest first.
 */
shipments: Array<ShippedPart>, };

export type ShippedLine = { 
/**
 * The product.
 */
product: string, 
/**
 * Ordered.
 */
ordered: Quantity, 
/**
 * Packed in all shipments, with what was delivered before the order was imported.
 */
shipped: Quantity, 
/**
 * Still to ship. Where the buyer has counted a shipment, the count replaces what was packed.
 */
open: Quantity, 
/**
 * Delivered before the order was imported.
 */
before?: Quantity, };

export type ShippedParcels = { 
/**
 * The orders, oldest first.
 */
shipped: Array<string>, problems: Array<ParcelProblem>, 
/**
 * What to check about orders that are shipped.
 */
warnings: Array<ParcelProblem>, 
/**
 * The shipping methods that buyers chose, and their notes.
 */
instructions?: Array<ParcelProblem>, shortages: Array<ParcelShortage>, 
/**
 * Of the orders that are partly in stock: the lines that are short.
 */
short_parts: Array<ParcelPart>, 
/**
 * The questions of the orders that are left out until `parcel-refund-assign` answers them.
 */
refunds?: Array<RefundQuestion>, 
/**
 * What stands against the goods, as a review warns of it.
 */
concerns?: Array<SigningEffect>, };

export type ShippedPart = { 
/**
 * The shipment.
 */
shipment: string, 
/**
 * One for each order line, in its unit.
 */
quantities: Array<Quantity>, };

export type ShippedSerialsLine = { 
/**
 * The lot.
 */
lot: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Its packed units, if it is counted in pieces, pairs or sets.
 */
packed: number | null, 
/**
 * How many serial numbers are entered.
 */
count: number, 
/**
 * Each a serial number, or `FIRST..LAST`.
 */
runs: Array<string>, 
/**
 * The numbers of the other shipments that have some of them, each with the first of these.
 */
also_in?: Array<[string, string]>, };

export type Shop = { name: string, 
/**
 * Begins our numbers of its orders, and never changes.
 */
code: string, 
/**
 * The platform that its exports' layouts name, such as `shopify`.
 */
platform: string, 
/**
 * For exports that state none.
 */
currency: string | null, ioss: string | null, carrier: string | null, 
/**
 * Where consumers reach the shop: mail or web address.
 */
contact: string | null, return_address: string | null, 
/**
 * Without it, 14.
 */
withdrawal_days: number | null, confirm_by?: ShopOrderKey, 
/**
 * The UN numbers that its carriers accept, such as `3480, 3481`. Other dangerous goods stop a parcel.
 */
dangerous_goods?: string, };

export type ShopAmounts = { 
/**
 * The sum of the lines' `net`.
 */
net: number, 
/**
 * Already deducted.
 */
discount: number, 
/**
 * Without VAT.
 */
shipping: number, 
/**
 * On lines and shipping.
 */
vat: number, duties: number, 
/**
 * Tips, fees and whatever else the export's total holds.
 */
other: number, total: number, };

export type ShopConfirmation = { 
/**
 * The shop's name.
 */
shop: string, parcels: number, file: GeneratedFile, };

export type ShopConfirmations = { 
/**
 * The shops that are left out until their `confirm_by` is saved.
 */
questions?: Array<ShopKeyQuestion>, files: Array<ShopConfirmation>, 
/**
 * The confirmed parcels whose order is shipped only in part.
 */
warnings: Array<ParcelProblem>, problems: Array<ParcelProblem>, };

export type ShopEntry = { partner: string, shop: Shop, };

export type ShopKeyQuestion = { shop: Shop, number: string, id: string, };

export type ShopLine = { 
/**
 * `None` for what is not shipped, such as a gift card.
 */
product: string | null, sku: string, title: string, 
/**
 * The platform's keys of the line and of its listing, for confirmations.
 */
line_id: string | null, listing_id: string | null, quantity: number, 
/**
 * Of the whole line, after its share of all discounts and without VAT: its intrinsic value.
 */
net: number, vat: number, 
/**
 * Added here, free of charge. The shop does not know it.
 */
is_added?: boolean, set?: ShopSet, };

export type ShopLineCount = { product: string | null, sold: number, 
/**
 * Yet to be shipped.
 */
open: number, 
/**
 * In this order's parcel.
 */
here: number, 
/**
 * In further parcels, which count for themselves.
 */
split_off: number, 
/**
 * Sent by the shop or its warehouse, or collected.
 */
elsewhere: number, 
/**
 * Refunded or cancelled before they were sent.
 */
refunded: number, 
/**
 * Not to be shipped, such as a gift card.
 */
left_out: number, 
/**
 * Left out by an earlier version, perhaps because the shop had sent them.
 */
unexplained: number, 
/**
 * Of those that were sent.
 */
returned: number, };

export type ShopOrderKey = "number" | "id";

export type ShopRefund = { 
/**
 * With VAT.
 */
amount: number, day: string | null, sku: string | null, };

export type ShopSale = { 
/**
 * The shop's number, as exported.
 */
number: string, 
/**
 * The platform's key for confirmations, if it is not the number.
 */
platform_id: string | null, ordered_on: string, 
/**
 * Of the destination, ISO 3166-1 alpha-2.
 */
country: string, currency: string, lines: Array<ShopLine>, amounts: ShopAmounts, is_paid: boolean, is_cancelled: boolean, 
/**
 * Paid, but the shop holds it back.
 */
is_on_hold?: boolean, 
/**
 * The shop had shipped it before we had a parcel, so it is no work.
 */
is_shipped_elsewhere: boolean, 
/**
 * The day on which it was shipped elsewhere, if the export states it.
 */
shipped_on?: string, 
/**
 * All that the shop's newest export calls refunded.
 */
refunded_in_shop: number, 
/**
 * The parts of that sum whose day or article the export states.
 */
refunds?: Array<ShopRefund>, 
/**
 * The sum of its returns, when it is read. An export repeats them, so the greater of the two counts.
 */
refunded_here: number, 
/**
 * The refunded amount up to which it is known what is still to be shipped.
 */
refund_assigned?: number, 
/**
 * The marketplace's IOSS number, if the export has one.
 */
ioss: string | null, 
/**
 * The address of the consumer's page: 128 random bits in hex.
 */
page_token: string, 
/**
 * Set if this is a further parcel of another order.
 */
follows?: ParcelFollows, 
/**
 * Which of the lines without a product the shop has sent itself. Earlier versions did not store this.
 */
sent_ahead?: Array<SentAhead>, };

export type ShopSet = { sku: string, title: string, 
/**
 * The line's pieces in one set.
 */
pieces: number, 
/**
 * The first part stands for the shop's line.
 */
is_first: boolean, };

export type ShortfallAnswer = { 
/**
 * An answer for each lot that the error `stock.short-held` names, until the goods are explained.
 */
lots?: Array<LotAnswer>, 
/**
 * Allows a new lot for the goods that are from no lot in the books.
 */
rest?: Unrecorded, 
/**
 * By product, the country of origin of its new lot. It goes before any other.
 */
origins?: Record<string, string>, };

export type ShownCorrection = { 
/**
 * `void`, `origin` or `details`.
 */
what: string, 
/**
 * The day in UTC.
 */
day: string, 
/**
 * The RecordId of what was wrong, in full evidence.
 */
record: string | null, 
/**
 * Of an origin: the lot, unless it is withheld.
 */
lot: string | null, 
/**
 * The origin that this lot has now.
 */
origin: string | null, };

export type Side = "buyer" | "seller";

export type SightingAct = "scan" | "sale" | "destruction" | "claim";

export type SightingLine = { 
/**
 * What was done.
 */
act: SightingAct, 
/**
 * When we learnt of it.
 */
at: string, 
/**
 * Where, if known.
 */
country: string | null, 
/**
 * Whether it is from the served page.
 */
by_phone: boolean, };

export type SightingsPage = { 
/**
 * Whether it is ours and has serials.
 */
can_mark: boolean, 
/**
 * The number of sightings by country, most first; an unknown country is empty.
 */
countries: Array<[string, number]>, 
/**
 * The serials that await a decision, the strongest alarm first.
 */
suspects: Array<SuspectSerial>, 
/**
 * What is published.
 */
warnings: LotWarnings, };

export type SignResult = { 
/**
 * RecordIds in order with their status (`signed` or `confirmed`).
 */
records: Array<[string, string]>, };

export type SignedAgain = { 
/**
 * The records in signing order.
 */
records: Array<SignedAgainLine>, };

export type SignedAgainLine = { 
/**
 * RecordId of the rejected record.
 */
id: string, 
/**
 * Its kind, without the version.
 */
kind: string, 
/**
 * Table row of what it is about.
 */
subject: Row, 
/**
 * Its new number, if its own was taken.
 */
new_number?: string, 
/**
 * Why it stays rejected; null if it is signed.
 */
problem: UserError | null, };

export type SignedReceipt = { 
/**
 * RecordId.
 */
record: string, 
/**
 * did:key of the firm that signed it.
 */
party: string, 
/**
 * That firm's name.
 */
author: LocalText, 
/**
 * The receipt.
 */
receipt: GoodsReceipt, 
/**
 * Its photos and other files.
 */
documents: Array<DocumentLine>, };

export type SigningEffect = { 
/**
 * Message code.
 */
code: string, 
/**
 * Placeholder values; `by` and `until` are RFC 3339 times.
 */
values: { [key in string]: string }, 
/**
 * Localised placeholder values.
 */
names: { [key in string]: LocalText }, };

export type SimilarPartner = { 
/**
 * The partner.
 */
row: Row, 
/**
 * Whether it has one of the identifiers; otherwise its name is similar.
 */
same_identifier: boolean, };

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

export type SplitInput = { 
/**
 * Its number; none for the old one with `-2`.
 */
number?: string | null, 
/**
 * Empty for a part of a shipment with at most one container.
 */
containers: Array<string>, 
/**
 * How many packages of the cargo.
 */
packages?: number | null, 
/**
 * Their gross mass; none for their share.
 */
gross_grams?: number | null, 
/**
 * Their volume; none for their share.
 */
litres?: number | null, 
/**
 * The first and last numbers of packed cartons; none for those in the containers.
 */
cartons?: Array<[number, number]> | null, 
/**
 * The part was not loaded, so it takes no movements along.
 */
stays_behind?: boolean | null, };

export type SsccSettings = { 
/**
 * The firm's GS1 Company Prefix, 4–12 digits; empty if it has none.
 */
prefix: string, 
/**
 * The first digit of its SSCCs. Each computer of a firm has its own.
 */
extension: number, 
/**
 * The next serial reference. It can be raised but not lowered.
 */
next: number, };

export type Stage = "planned" | "packed" | "under-way" | "at-place" | "delivered" | "cancelled";

export type StampStatus = { 
/**
 * The difficulty in force; each step doubles the work.
 */
difficulty: number, 
/**
 * The average time that this machine takes to stamp a record of 1 KiB, in milliseconds.
 */
millis: number, 
/**
 * The operators' votes since the last change, sorted by party.
 */
votes: Array<DifficultyVoteLine>, };

export type StampingProgress = { 
/**
 * The records without a stamp.
 */
records: number, 
/**
 * The expected time, in seconds.
 */
seconds: number, };

export type StarAverage = { 
/**
 * In tenths of a star, rounded down; 0 without buyers.
 */
rating: number, 
/**
 * The number of buyers.
 */
buyers: number, };

export type StatedInvoice = { 
/**
 * The seller's number.
 */
number: string, 
/**
 * Its date.
 */
day: string, 
/**
 * The last day for payment.
 */
due: string, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * Before the deposit.
 */
total: number, 
/**
 * What credit notes take off.
 */
credited: number, 
/**
 * What the seller still awaits; negative if it owes.
 */
open: number, };

export type StatusEntry = { 
/**
 * Empty for the whole shipment.
 */
containers: Array<string>, 
/**
 * None to change only the vessel or the ETA.
 */
kind?: StatusKind | null, 
/**
 * A name or UN/LOCODE; none for the port at which this usually happens.
 */
place?: string | null, 
/**
 * None for now.
 */
time?: string | null, 
/**
 * Vessel and voyage, train or flight; of a rollover, the new one.
 */
conveyance?: string | null, 
/**
 * The ETA at the port of discharge.
 */
eta?: string | null, };

export type StatusEvent = { 
/**
 * Its row of the sheet, or its number in the document from 1.
 */
row: number, 
/**
 * Container number.
 */
container: string | null, 
/**
 * Number of the bill of lading or waybill.
 */
bill_of_lading: string | null, 
/**
 * Number of the house bill of lading or house air waybill.
 */
house_bill?: string, 
/**
 * The carrier's booking number.
 */
booking?: string, 
/**
 * Our shipment number.
 */
number: string | null, 
/**
 * The customer's reference.
 */
reference: string | null, 
/**
 * What happened.
 */
kind: StatusKind, 
/**
 * Where. None means the origin for a departure, and the destination for an arrival, a delivery or an ETA.
 */
place: Place | null, 
/**
 * What the place is on the route, if the source says so.
 */
role?: PlaceRole, 
/**
 * When: `2027-03-15T08:30:00+08:00`, the same without an offset for the local time of the place, or a day.
 */
time: string, 
/**
 * Mode of transport; none: that of the plan.
 */
mode: Mode | null, 
/**
 * Train, or vessel and voyage.
 */
conveyance: string | null, 
/**
 * The voyage alone, if the source gives it apart.
 */
voyage?: string, 
/**
 * The packages that a delivery is for, if the source counts them.
 */
packages?: number, 
/**
 * The source's own words.
 */
text: string | null, 
/**
 * The source takes this event back.
 */
withdrawn: boolean, 
/**
 * Why it could not be read in full; it is then listed as unmatched.
 */
error: UserError | null, };

export type StatusKind = "departed" | "arrived" | "delivered" | "eta" | "held" | "released" | "packed" | "loaded" | "discharged" | "gate-in" | "gate-out" | "transloaded" | "booked" | "empty-picked-up" | "empty-returned" | "rolled" | "carrier-held" | "carrier-released" | "available" | "last-free-day" | "etd" | "returned" | "other";

export type StatusLine = { 
/**
 * The same for equal events of any source.
 */
id: string, 
/**
 * The event.
 */
event: StatusEvent, 
/**
 * Its outcome.
 */
outcome: StatusOutcome, 
/**
 * Subject and number of its shipment.
 */
shipment: [string, string] | null, 
/**
 * The event with its place and time completed from the shipment.
 */
reported: ShipmentStatus | null, 
/**
 * What it contradicts.
 */
signed: ShipmentStatus | null, 
/**
 * Why it is not signed.
 */
reason: UserError | null, 
/**
 * The source's version can be signed over the conflict.
 */
can_overwrite: boolean, 
/**
 * What is signed with it although nobody reported it, such as the departure for which a loading stands.
 */
inferred?: Array<ShipmentStatus>, 
/**
 * Of an ETA that is later than the first one.
 */
eta_slip?: EtaSlip, };

export type StatusOutcome = "new" | "repeat" | "conflict" | "unmatched";

export type StatusProblem = { 
/**
 * The file or feed that it came from.
 */
source: string, 
/**
 * When it came.
 */
received: string, 
/**
 * The event and what is wrong with it.
 */
line: StatusLine, };

export type StatusProblems = { 
/**
 * How many there are.
 */
total: number, 
/**
 * The newest 500.
 */
problems: Array<StatusProblem>, };

export type StatusReport = { 
/**
 * Number of new lines.
 */
new: number, 
/**
 * Number of repeats.
 */
repeats: number, 
/**
 * Number of conflicts.
 */
conflicts: number, 
/**
 * Number of unmatched lines.
 */
unmatched: number, 
/**
 * Number of shipments with a new line.
 */
shipments: number, 
/**
 * The lines, in the order of the source.
 */
lines: Array<StatusLine>, };

export type StatusReportFormat = "pdf" | "xlsx" | "html";

export type StatusResolution = { "action": "retry", } | { "action": "overwrite", } | { "action": "dismiss", } | { "action": "assign", 
/**
 * Its subject.
 */
shipment: string, };

export type StatutoryUnit = { 
/**
 * Three digits: `015` is 条.
 */
code: string, 
/**
 * The number of these units per sales unit. Needed if the quantity follows from neither the net mass nor the
 * quantity sold.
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

export type StockAdjusted = { 
/**
 * The lot.
 */
lot: string, 
/**
 * For received goods: the shipment that delivered them to the author.
 */
received_in?: string, 
/**
 * If that shipment was packed with reservations: those that hold the lot.
 */
reservations?: Array<string>, 
/**
 * Why.
 */
reason: AdjustmentReason, 
/**
 * What it adds to the stock; negative for what leaves.
 */
change: Quantity, 
/**
 * What the stock must hold for it to apply, so that the same count from two devices is booked once.
 */
on_hand?: Quantity, 
/**
 * What was counted of the lot and its surplus lots.
 */
counted?: Quantity, 
/**
 * What the books had of them then.
 */
booked?: Quantity, 
/**
 * A new lot for a surplus that this one cannot take. It inherits the recalls of this one, and nothing else.
 */
surplus?: string, 
/**
 * When.
 */
at: EventTime, };

export type StockEntryLine = { 
/**
 * The lot.
 */
lot: string, 
/**
 * The shipment that has delivered it to us.
 */
received_in?: string, 
/**
 * How much.
 */
quantity: Quantity, 
/**
 * Whether a count covers all of the product that bears this lot's number, whichever delivery brought it.
 */
whole_lot?: boolean, };

export type StockList = { day: string, 
/**
 * How many products have any.
 */
total: number, 
/**
 * A page of them, by number.
 */
products: Array<ProductStock>, 
/**
 * Present if some records or sealed details have not reached this computer, so that the figures may be wrong.
 */
is_incomplete?: boolean, };

export type StockMovement = { day: string, 
/**
 * Its label is `stock.moves.KIND`.
 */
kind: string, lot: string, number: string, 
/**
 * The subject and number of the shipment, or of the lot that was made from it.
 */
document: [string, string] | null, 
/**
 * RecordId; none for the sum of a lot's items.
 */
record: string | null, change: Quantity, 
/**
 * Where the goods were, if not on hand. Such a change leaves the balance as it is.
 */
place?: "in-transit" | "awaiting-delivery" | "blocked", 
/**
 * What was on hand after it.
 */
balance: Quantity, };

export type StockMovements = { total: number, rows: Array<StockMovement>, };

export type StockOnHand = { 
/**
 * What is on the shelf: `totals` and `items`, less what has left without being taken from a lot.
 */
remaining: Array<Quantity>, 
/**
 * The sum of the loose goods of its lots, once for each unit that cannot be converted.
 */
totals: Array<Quantity>, 
/**
 * Likewise of goods that are on their way to us, which `totals` leaves out.
 */
under_way?: Array<Quantity>, 
/**
 * Likewise of received goods that cannot be used until a member's shipment is delivered.
 */
awaiting_delivery?: Array<Quantity>, 
/**
 * Likewise of rejected goods that are not yet sent back or scrapped.
 */
blocked?: Array<Quantity>, 
/**
 * The part of `totals` that a recall blocks, ours or a supplier's.
 */
recalled?: Array<Quantity>, 
/**
 * Our single items that are with us today, which `totals` leaves out.
 */
items?: Array<Quantity>, 
/**
 * What has left, and is still included in `totals` and `items`.
 */
gone?: Quantity, 
/**
 * At most this much of today's stock has left according to EPCIS events.
 */
shipped_by_events?: Array<Quantity>, 
/**
 * How many stocks match the search.
 */
total: number, 
/**
 * A page of them. Those of a product that are spent are found only by a search.
 */
stocks: Array<StockOnHandRow>, 
/**
 * Present if some records or sealed details have not reached this computer, so that the figures may be wrong.
 */
is_incomplete?: boolean, };

export type StockOnHandRow = { lot: string, number: string, received_in: string | null, 
/**
 * The number of that shipment.
 */
shipment: string | null, 
/**
 * The number of the shipment that brought it, also of a bought-in lot of ours.
 */
delivery?: string, quantity: Quantity, 
/**
 * What a count is compared with: `quantity` and what is left of `surplus_lots`.
 */
booked: Quantity, surplus_lots: Array<string>, 
/**
 * The shipment in which it is still under way.
 */
awaited_in?: string, 
/**
 * What is received, but not in `quantity` until `received_in` is delivered.
 */
awaiting_delivery?: Quantity, 
/**
 * What was rejected and is still here; `quantity` leaves it out.
 */
blocked?: Quantity, 
/**
 * The purchase whose goods receipt has rejected that.
 */
rejected_in?: string, 
/**
 * A recall blocks it.
 */
recalled?: boolean, };

export type Stocktaking = { 
/**
 * Nobody has stated when it was made.
 */
day: boolean, 
/**
 * Nobody has stated where.
 */
place: boolean, };

export type StopChange = { 
/**
 * The planned stop; none: `via` is added where it makes the shortest detour.
 */
instead_of?: Place, 
/**
 * The new stop; none: `instead_of` is left out.
 */
via?: Place, };

export type StorageProvider = "oss" | "cos" | "r2" | "aws" | "other";

export type StorageSetting = { 
/**
 * The preset.
 */
provider: StorageProvider, 
/**
 * The region's id, such as `eu-central-1`: needed for `oss`, `cos` and `aws`, optional for `other`.
 */
region: string, 
/**
 * For `other` the address of the S3 API; for `r2` that or the account id.
 */
endpoint: string, 
/**
 * The bucket's name.
 */
bucket: string, 
/**
 * The folder in the bucket; empty for its top.
 */
folder: string, 
/**
 * The access key's id.
 */
access_key: string, 
/**
 * The public address of that folder; empty for that of the labels.
 */
base_url: string, };

export type StorageStatus = { 
/**
 * Its settings, without the secret; null if there is none.
 */
setting: StorageSetting | null, 
/**
 * The address on the firm's labels.
 */
base_url: string | null, };

export type StorageTest = { 
/**
 * The public address under which the test page was read.
 */
url: string, 
/**
 * Whether the host answers an unknown label with our `404.html`, which the first upload of a passport brings.
 */
has_error_page: boolean, };

export type StoredPicture = { 
/**
 * Its SHA-256, by which a listing refers to it.
 */
hash: string, };

export type SubjectEffect = { 
/**
 * The subject's current row.
 */
row: Row, 
/**
 * The kind of effect.
 */
took: SubjectEffectKind, 
/**
 * Whether the subject is a file of all its party's activity, where a record counts by notification alone.
 */
collects: boolean, 
/**
 * The visible fields that changed; all fields of a created subject.
 */
changes: Array<RowFieldChange>, };

export type SubjectEffectKind = "began" | "changed" | "noted" | "heard" | "unread";

export type SubjectReaders = { 
/**
 * Whether anybody reads it, because it is public.
 */
anybody: boolean, 
/**
 * The firms that read it for a reason of their own. Those that read it through business or a grant between other
 * firms are not known to a member's desktop.
 */
firms: Array<ReaderLine>, };

export type SupplierAdvance = { 
/**
 * The purchase or supplier.
 */
id: string, 
/**
 * Our number of the purchase; empty for money on account.
 */
number: string, 
/**
 * The subject of the supplier, after merges and links.
 */
supplier: string, 
/**
 * ISO 4217 code.
 */
currency: string, 
/**
 * All that was paid in advance, less refunds.
 */
paid: number, 
/**
 * What no invoice has set off.
 */
free: number, 
/**
 * The part of `free` that only the supplier has booked.
 */
unrecorded: number, 
/**
 * What the payment terms ask for now.
 */
open: number, 
/**
 * The most that the purchase takes.
 */
most: number, 
/**
 * A payment may have been recorded on two computers.
 */
has_conflict: boolean, 
/**
 * Our payments and refunds, in the order of entry.
 */
lines: Array<SupplierLine>, };

export type SupplierArticle = { 
/**
 * Our article number.
 */
ours: string, 
/**
 * The member's product; null if a person must name it.
 */
theirs: string | null, 
/**
 * It was tied to ours before. Otherwise it only has the same GTIN or number.
 */
is_remembered: boolean, };

export type SupplierClaimGap = { 
/**
 * The goods that lack it.
 */
goods: ClaimedGoods, 
/**
 * Which claim.
 */
kind: SupplierClaimKind, 
/**
 * It was made, but the supplier has not sent its sealed part.
 */
unsent: boolean, };

export type SupplierClaimInput = { "plots": { 
/**
 * The claim, without its plots.
 */
claim: PlotsClaim, 
/**
 * GeoJSON, or a line `latitude, longitude[, hectares]` for each plot; empty keeps the present ones.
 */
locations: string, } } | { "emissions": EmissionsClaim } | { "packaging": PackagingClaim } | { "withdraw": SupplierClaimKind };

export type SupplierClaimKind = "plots" | "emissions" | "packaging";

export type SupplierClaimLine = { 
/**
 * The goods.
 */
goods: ClaimedGoods, 
/**
 * What is public.
 */
figures: Array<SupplierFigures>, 
/**
 * What is sealed, if we have it.
 */
details: SupplierClaimSet | null, };

export type SupplierClaimSet = { 
/**
 * Random, so that the published digest confirms no guess.
 */
salt: string, 
/**
 * Plots.
 */
plots: PlotsClaim | null, 
/**
 * Emissions.
 */
emissions: EmissionsClaim | null, 
/**
 * Packaging.
 */
packaging: PackagingClaim | null, };

export type SupplierClaims = { 
/**
 * The claims, nearest goods first.
 */
lines: Array<SupplierClaimLine>, 
/**
 * What is missing.
 */
gaps: Array<SupplierClaimGap>, 
/**
 * The direct customers with a key, to whom the sealed parts can be sent.
 */
customers: Array<ClaimRecipient>, };

export type SupplierClaimsFormat = "xlsx" | "geojson";

export type SupplierCredit = { 
/**
 * Its `open` is the amount in our favour.
 */
item: PayableItem, 
/**
 * Whether it is deducted.
 */
is_chosen: boolean, 
/**
 * The items from which it is deducted, with the amounts.
 */
uses: Array<[string, number]>, };

export type SupplierFigures = { "kind": "plots", 
/**
 * Country of production.
 */
country: string, 
/**
 * How many plots.
 */
count: number, 
/**
 * As declared.
 */
deforestation_free: boolean, } | { "kind": "emissions", 
/**
 * Direct emissions.
 */
direct: Decimal, 
/**
 * Indirect emissions.
 */
indirect: Decimal | null, 
/**
 * Whether these are default values.
 */
default_values: boolean, } | { "kind": "packaging", 
/**
 * Its materials.
 */
parts: Array<PackagingPart>, 
/**
 * As declared.
 */
within_limits: boolean, };

export type SupplierInvoice = { 
/**
 * As the newest file states it, or else as we entered it; `credited` and `open` count our postings.
 */
invoice: StatedInvoice, 
/**
 * The purchase of that file or entry.
 */
order: string, 
/**
 * Our number of that purchase.
 */
order_number: string, 
/**
 * Our partner's subject.
 */
partner: string, 
/**
 * Its name.
 */
supplier: LocalText, 
/**
 * We have paid what the supplier still states as open.
 */
is_marked_paid: boolean, 
/**
 * We have entered it, and can correct it.
 */
is_entered: boolean, 
/**
 * True if two computers have changed it while apart, until it is saved again.
 */
has_conflict?: boolean, 
/**
 * Ours, by ids that sort in the order of entry.
 */
postings: { [key in string]: Posting }, };

export type SupplierInvoiceInput = { 
/**
 * The supplier's number; 1–64 characters.
 */
number: string, 
/**
 * Its date.
 */
day: string, 
/**
 * The last day for payment.
 */
due: string, 
/**
 * What it bills for this purchase, before `deposit`. Without a purchase, negative for a credit note.
 */
total: Money, 
/**
 * What it sets off of the purchase's recorded deposit; by default as much as it can.
 */
deposit?: number, };

export type SupplierInvoicePage = { 
/**
 * The invoices.
 */
rows: Array<SupplierInvoice>, 
/**
 * How many there are on all pages.
 */
total: number, 
/**
 * What is to be paid of all those, by currency.
 */
open: Array<Money>, };

export type SupplierLine = { 
/**
 * Unique on its item.
 */
id: string, 
/**
 * What it is.
 */
kind: SupplierLineKind, 
/**
 * The item's ISO 4217 code.
 */
currency: string, 
/**
 * What it takes off our debt, together with the transfer's `charges`.
 */
amount: number, 
/**
 * Its day, reference and other particulars.
 */
transfer: BankTransfer, 
/**
 * RecordId of our report of it to a member.
 */
report: string | null, };

export type SupplierLineKind = "payment" | "credit-note" | "waiver";

export type SupplierReturn = { subject: string, number: string, 
/**
 * The record whose void takes it back.
 */
record: string, 
/**
 * Lot numbers with their quantities.
 */
goods: Array<[string, Quantity]>, };

export type SupplierReturnLine = { lot: string, 
/**
 * As `supplier-returnable` gives it.
 */
received_in?: string | null, 
/**
 * Of the rejected goods.
 */
rejected?: Quantity, 
/**
 * Of the accepted goods.
 */
accepted?: Quantity, };

export type SupplierReturnable = { 
/**
 * By delivery and lot.
 */
goods: Array<PurchasedStock>, 
/**
 * Those that are not void, oldest first.
 */
returns: Array<SupplierReturn>, };

export type SupplierStock = { lot: string, name: LocalText, on_hand: Quantity, };

export type Supply = { 
/**
 * The treatment.
 */
treatment: VatTreatment, 
/**
 * What the proposal rested on.
 */
case: VatCase, 
/**
 * The treatment or the rate was entered, so the customer's next invoice of this case starts from it.
 */
is_entered: boolean, 
/**
 * The route, such as `CN>DE`, if it gives no proposal. An entered treatment is remembered for it.
 */
route?: string, 
/**
 * Nobody has chosen the treatment for that route: `treatment` only stands in, and is not printed.
 */
is_unknown?: boolean, 
/**
 * A text that is printed with the treatment, such as the reason for an exemption.
 */
note?: string, 
/**
 * The date of supply, if it was entered. Otherwise the goods' departure counts, or else the invoice's date.
 */
day?: string, };

export type SuspectSerial = { 
/**
 * The serial.
 */
serial: string, 
/**
 * Its alarms.
 */
alarms: Array<SerialAlarm>, 
/**
 * Whether the served page already answers it as copied.
 */
is_proved: boolean, 
/**
 * Its newest sightings, newest first.
 */
sightings: Array<SightingLine>, };

export type Table = "products" | "lots" | "items" | "shipments" | "parties" | "listings" | "certificates" | "tenders" | "orders" | "invoices" | "contracts" | "disputes" | "filings" | "inquiries" | "guarantees" | "finance" | "loans";

export type TariffLine = { 
/**
 * Four digits (a heading) or six.
 */
code: string, 
/**
 * Its heading: the official English text, and our unofficial short names in Chinese and German.
 */
heading: LocalText, 
/**
 * The text of the six-digit subheading, in English only where the heading is subdivided; null for a heading.
 */
subheading: LocalText | null, 
/**
 * A short name of its chapter.
 */
chapter: LocalText, 
/**
 * The trade term that matched; null if the code or the official text matched.
 */
word: string | null, };

export type TaxGroup = { 
/**
 * The rate.
 */
rate: Bps, 
/**
 * The taxable amount.
 */
net: number, 
/**
 * The tax.
 */
tax: number, };

export type TemperatureExcursion = { 
/**
 * The first of them, in seconds since 1970.
 */
from: number, 
/**
 * The reading after them, or the last of the series.
 */
to: number, 
/**
 * The farthest from the limit.
 */
peak: number, 
/**
 * Above the upper limit; otherwise below the lower.
 */
too_warm: boolean, };

export type TemperatureInput = { 
/**
 * The shipment.
 */
subject: string, 
/**
 * A logger's export or an EPCIS document to add.
 */
file?: LoggerFile, 
/**
 * New limits.
 */
limits?: TemperatureLimits, 
/**
 * Ids of our series, or of the file's, to leave out.
 */
remove?: Array<string>, };

export type TemperatureLimits = { 
/**
 * The lowest temperature allowed.
 */
min: number | null, 
/**
 * The highest temperature allowed.
 */
max: number | null, 
/**
 * Excursions shorter than this are not listed.
 */
tolerance_minutes: number, };

export type TemperaturePage = { 
/**
 * Ours, or else another party's.
 */
limits: TemperatureLimits | null, 
/**
 * Ours, then the other parties'.
 */
series: Array<TemperatureSeries>, 
/**
 * Whether another party's data has not reached this device.
 */
incomplete: boolean, 
/**
 * The firms with a key that read what we save.
 */
readers: Array<LocalText>, 
/**
 * In a preview, how the file was read.
 */
file: LoggerFileReport | null, };

export type TemperatureSeries = { 
/**
 * Identifies it among its author's.
 */
id: string, 
/**
 * The device, or the file and column.
 */
name: string, 
/**
 * The firm that added it; null for ours.
 */
author: LocalText | null, 
/**
 * Seconds since 1970 and temperature, oldest first.
 */
readings: Array<[number, number]>, 
/**
 * Oldest first.
 */
excursions: Array<TemperatureExcursion>, 
/**
 * How many values may hide a further excursion: unreadable or off-scale ones, and periods partly beyond a limit.
 */
unclear?: number, };

export type TemperatureUnit = "celsius" | "fahrenheit" | "kelvin";

export type TemplateFormat = { "kind": "xlsx", sheet: string, } | { "kind": "csv", separator: string, encoding: string, has_bom: boolean, has_decimal_comma: boolean, };

export type TenderClosed = { 
/**
 * The tender.
 */
tender: string, };

export type TenderLine = { 
/**
 * What it is; at most 100 code points per language.
 */
name: LocalText, 
/**
 * How much.
 */
quantity: Quantity, };

export type TenderOpened = { 
/**
 * Our own number, 1–60 code points. Quotations name it as their reference.
 */
number: string, 
/**
 * The goods asked for: 1–50 lines.
 */
lines?: Array<TenderLine>, 
/**
 * The listing to be ordered together.
 */
listing?: string, 
/**
 * The quantity that the group aims for, in the product's unit.
 */
target?: Quantity, 
/**
 * The delivery terms that prices are asked for.
 */
delivery: Delivery, 
/**
 * Witnessed time until which quotations or pledges are invited.
 */
until: string, 
/**
 * Further requirements; at most 1,000 code points per language.
 */
text?: LocalText, };

export type TenderOrder = { 
/**
 * The subject of its order.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The firm that quoted or pledged.
 */
firm: LocalText, 
/**
 * Its stage.
 */
stage: OrderStage, 
/**
 * Its delivery terms.
 */
delivery: Delivery | null, 
/**
 * When its open offer expires.
 */
until: string | null, 
/**
 * That offer has expired.
 */
over: boolean, 
/**
 * Its lines, prices and payment terms.
 */
sheet: OrderSheet, };

export type TenderStep = { "pledge": { 
/**
 * How much, in the unit of the target.
 */
quantity: Quantity, } } | { "price": { 
/**
 * The price.
 */
price: Money, 
/**
 * The units that it is for; without it, one.
 */
price_per?: number, 
/**
 * Days to pay an invoice.
 */
days: number, 
/**
 * Until when the buyers can order.
 */
until: string, } } | { "close": Record<symbol, never> };

export type TenderView = { subject: string, 
/**
 * The buyer that opened it.
 */
buyer: string, 
/**
 * The seller, if it is a group order.
 */
seller: string | null, 
/**
 * What was published.
 */
terms: TenderOpened, 
/**
 * It was closed.
 */
closed: boolean, 
/**
 * It is neither closed nor past its deadline.
 */
open: boolean, };

export type ThirdParty = { 
/**
 * Days from a referral in which it may decide, 7–180.
 */
days: number, 
/**
 * A registered firm that is neither side.
 */
party: string, 
/**
 * What it may do.
 */
role: ThirdPartyRole, };

export type ThirdPartyRole = "mediator" | "arbitrator";

export type TicketStatus = "open" | "repaired" | "replaced" | "refunded" | "rejected";

export type TimelineEntry = { 
/**
 * RecordId.
 */
id: string, 
/**
 * Its payload.
 */
payload: Payload, 
/**
 * did:key of its author.
 */
party: string, 
/**
 * The author's name.
 */
party_name: LocalText, 
/**
 * The colleague or computer that signed it, if it is ours and our firm has several.
 */
clerk?: string, 
/**
 * Author's clock.
 */
claimed: string, 
/**
 * Block time; null while only signed.
 */
witnessed: string | null, 
/**
 * True if it counts at `claimed`, because the block time of its solo ledger lay in the future.
 */
self_dated?: boolean, 
/**
 * Block.
 */
height: number | null, 
/**
 * `signed`, `confirmed`, `refused`.
 */
status: string, 
/**
 * The did:key or partner subject on whose behalf it was entered; null if none.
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
 * RecordId of the void that has taken it back.
 */
voided_by?: string, 
/**
 * Whether its key was reported stolen as of an earlier time.
 */
suspected: boolean, 
/**
 * The private fields disclosed to us: name → value (`prices`, `amount`, `note` …).
 */
private?: Record<string, unknown>, 
/**
 * Names of the other private fields, which are for other readers or have not arrived yet.
 */
private_closed?: Array<string>, 
/**
 * Those of `private_closed` that this device may read, and that are on their way.
 */
private_awaited?: Array<string>, 
/**
 * The commitment of each private field: name → hash. A record that accepts a field repeats its hash.
 */
committed?: Record<string, string>, };

export type Trace = { 
/**
 * The subjects, including the traced one.
 */
nodes: Array<TraceNode>, 
/**
 * From input to output.
 */
edges: Array<TraceEdge>, 
/**
 * Nodes were left out because there are more than 1,000.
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
 * The quantity over all records; null if the input is shared, or if only EPCIS events give the edge.
 */
quantity: Quantity | null, 
/**
 * The input of a processing step with several output lots.
 */
shared?: SharedInput, 
/**
 * The first record that establishes this edge.
 */
record: string, };

export type TraceFirm = { 
/**
 * The did:key of a party, or the subject of a partner.
 */
id: string, 
/**
 * Its name.
 */
name: LocalText, };

export type TraceNode = { 
/**
 * Its table row.
 */
row: Row, 
/**
 * Distance from the traced subject: negative towards the raw material, positive towards the buyer.
 */
step: number, 
/**
 * The maker of goods if it is known, their seller if the maker is withheld, or the consignee of a shipment.
 */
firm?: TraceFirm, 
/**
 * The consignor of a shipment.
 */
sender?: TraceFirm, 
/**
 * Where goods were made, or where a shipment goes; ISO 3166-1 alpha-2.
 */
country?: string, 
/**
 * The day on which goods were made, or on which a shipment left or is to leave: `2026-11-03`.
 */
day?: string, };

export type TrackingLink = { 
/**
 * Whoever has it can read the page.
 */
url: string, 
/**
 * Whether the website has the present status.
 */
state: PageState, };

export type TradeFacts = { 
/**
 * Why amounts or other facts are missing, if this device cannot read them.
 */
unreadable?: UserError, 
/**
 * The day of the order or invoice, or on which the lot was made. For a shipment its departure: the actual one, else
 * the planned one, else the day on which it was entered.
 */
date?: string, 
/**
 * True for a bought-in lot whose shipment is not yet delivered.
 */
under_way?: boolean, 
/**
 * The date of a lot is that of a count, and not of its making.
 */
stocktaking?: boolean, 
/**
 * The expiry date of a lot.
 */
expires?: string, 
/**
 * True for an order whose status is `received` although rejected goods leave it short.
 */
with_rejections?: boolean, 
/**
 * True for an open invoice of which a part is paid.
 */
is_part_paid?: boolean, 
/**
 * The day on which a shipment departed.
 */
departed?: string, 
/**
 * The day on which a shipment is or was planned to depart.
 */
planned?: string, 
/**
 * The total of an order or invoice; the amount of a financed invoice, a loan or a guarantee; a declared value.
 */
amount?: Money, 
/**
 * What is left to pay of an invoice, an advance or a loan's principal; what a guarantor has at risk.
 */
balance?: Money, 
/**
 * Days past the due date, if any.
 */
days_late?: number, 
/**
 * The numbers of the orders of an invoice or shipment.
 */
order?: string, 
/**
 * The other side's number for an order; of a shipment its own reference, else those of its orders.
 */
reference?: string, 
/**
 * The container of an invoice's shipment.
 */
container?: string, 
/**
 * An order's delivery date, RFC 3339. Its row has it only until the seller has delivered.
 */
due?: string, 
/**
 * The bill of lading of an invoice's shipment.
 */
bill_of_lading?: string, 
/**
 * The firm for which a declaration is made, unless that is the declarant.
 */
client?: string, 
/**
 * The MRN of a declaration.
 */
mrn?: string, 
/**
 * A shipment's sealed numbers and the progress of its containers.
 */
freight?: FreightFacts, };

export type Train = { 
/**
 * Which run.
 */
run: TrainRun, 
/**
 * The origin of its oldest shipment.
 */
origin: Place, 
/**
 * Where its shipments go, the most frequent first.
 */
destinations: Array<Place>, 
/**
 * Their most frequent ETA.
 */
eta: string | null, 
/**
 * The place at which most of those that have arrived somewhere stand, and how many do.
 */
stop: [LocalText, number] | null, 
/**
 * How many shipments.
 */
shipments: number, 
/**
 * How many are late.
 */
late: number, 
/**
 * How many are held.
 */
held: number, 
/**
 * How many containers were rolled while the rest of their shipment stays on this run.
 */
rolled?: number, 
/**
 * The likely next milestone.
 */
next: TrainStep, };

export type TrainPage = { 
/**
 * The latest first.
 */
trains: Array<Train>, 
/**
 * How many there are in all.
 */
total: number, };

export type TrainRun = { 
/**
 * The train number, or vessel and voyage.
 */
conveyance: string, 
/**
 * The day on which it left or is planned to, `2027-03-01`; none if that is not known.
 */
day: string | null, };

export type TrainStep = "depart" | "arrive" | "deliver";

export type TransportFile = { 
/**
 * The boxes that at least one of its CMR notes leaves to be completed by hand.
 */
incomplete_boxes: Array<number>, 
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

export type TransportOptions = { 
/**
 * What can be made now.
 */
papers: Array<TransportPaper>, 
/**
 * The firms for which a status report would list it.
 */
customers: Array<string>, };

export type TransportPaper = "cmr" | "cim-smgs" | "manifest" | "pallet-list" | "labels" | "pallet-labels" | "proof-of-delivery";

export type TwinJobs = { 
/**
 * The one that we have entered, and that nobody else sees.
 */
job: string, 
/**
 * The one that our customer has booked with us.
 */
shared: string, };

export type Uncorrected = { 
/**
 * Its subject.
 */
subject: string, 
/**
 * Its number.
 */
number: string, 
/**
 * Why, in the language of the settings.
 */
reason: string, };

export type UndoReport = { 
/**
 * The import.
 */
import: PastImport, 
/**
 * `planned`, `running`, `done` or `failed`.
 */
state: string, 
/**
 * Subjects dealt with.
 */
done: number, 
/**
 * Subjects on which the import still has an effect.
 */
of: number, 
/**
 * By type, the subjects that it created and that leave the lists.
 */
removed: { [key in string]: number }, 
/**
 * By type, the subjects that return to what they were.
 */
restored: { [key in string]: number }, 
/**
 * The first 500 subjects that stay, wholly or in part.
 */
kept: Array<KeptSubject>, 
/**
 * How many stay.
 */
kept_total: number, 
/**
 * How many answers were given for it, which undoing forgets.
 */
answers?: number, 
/**
 * In a preview: the first year before this one whose invoices or sales it removes.
 */
earlier_year?: number, 
/**
 * Why it failed.
 */
error: UserError | null, };

export type Unit = "KGM" | "GRM" | "TNE" | "H87" | "MTR" | "MTK" | "MTQ" | "LTR" | "PR" | "SET";

export type UnitPrice = number;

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

export type UnknownLotAnswer = "named" | "stayed" | "deducted" | "not-deducted";

export type UnknownLotCause = "rejected" | "elsewhere" | "unexplained" | "overdrawn" | "unpacked";

export type UnknownLotProduct = { product: string, number: string, name: LocalText, 
/**
 * The numbers of the lots that can be named, with what is on hand.
 */
lots: Array<[string, Quantity]>, };

export type UnknownLotRow = { 
/**
 * The shipment, or the order if there is none.
 */
subject: string, number: string, customer: LocalText, day: string, cause: UnknownLotCause, product: string, quantity: Quantity, 
/**
 * The numbers of the lots on the pick list.
 */
picked: Array<string>, 
/**
 * Whether the stock of the lots still includes it. It does not after a later count.
 */
is_in_stock: boolean, 
/**
 * Somebody has said that it does not.
 */
is_deducted: boolean, };

export type UnknownLots = { 
/**
 * Oldest first.
 */
rows: Array<UnknownLotRow>, 
/**
 * The products of the rows.
 */
products: Array<UnknownLotProduct>, };

export type UnknownLotsSettled = { 
/**
 * How many shipments and orders were changed.
 */
settled: number, 
/**
 * The others.
 */
problems: Array<ParcelProblem>, };

export type UnlistedRows = { 
/**
 * The codes that each of them has.
 */
codes: Array<string>, 
/**
 * Their number.
 */
rows: number, };

export type Unrated = "no-trade" | "no-vouched-partner" | "no-operator-trade";

export type Unrecorded = "new-lot" | "no-stock";

export type UnsettledConcerns = { 
/**
 * The filings that are on Home for the same concerns, this one included; 0 if it is not.
 */
filings: number, };

export type UnsharedSubject = { 
/**
 * Subject.
 */
subject: string, 
/**
 * `shipment` or `filing`.
 */
type: string, 
/**
 * Its number.
 */
number: string, 
/**
 * The lender.
 */
lender: LendingFirm, 
/**
 * Whether we are a party to it.
 */
can_grant: boolean, };

export type UnshippedGoods = { 
/**
 * The order, or the invoice that has none.
 */
subject: string, 
/**
 * One for each product, without a lot.
 */
lines: Array<IssueLine>, 
/**
 * Whether any of them count as having left, because nobody has answered.
 */
has_left: boolean, 
/**
 * The day on which they then left, or else today.
 */
day: string, 
/**
 * Whether this computer may sign a shipment.
 */
may_book: boolean, 
/**
 * Of an invoice: the shipments that hold its other goods.
 */
shipments: Array<string>, };

export type UnshippedParcels = { unshipped: Array<string>, problems: Array<ParcelProblem>, 
/**
 * The orders among the problems that `force` takes back.
 */
forceable: Array<string>, };

export type Untranslated = { 
/**
 * The languages, as ISO 639 codes.
 */
languages: Array<string>, 
/**
 * The texts, the most important first.
 */
texts: Array<LocalText>, };

export type UpdateBackup = { 
/**
 * Its folder.
 */
path: string, 
/**
 * When it was made.
 */
time: string, };

export type UpdateOffer = { 
/**
 * Its version.
 */
version: string, 
/**
 * What has changed, as plain text by language.
 */
notes: { [key in string]: string }, 
/**
 * The installer's size in bytes.
 */
size: number, 
/**
 * The installer's path, once it is downloaded and verified.
 */
file: string | null, };

export type Updated = { 
/**
 * The whole new profile.
 */
profile: Profile, };

export type Updates = { 
/**
 * The running version.
 */
version: string, 
/**
 * The URL of the manifest; null if this build has no update source.
 */
source: string | null, 
/**
 * Whether the source is asked daily.
 */
automatic: boolean, 
/**
 * When it was last asked.
 */
checked: string | null, 
/**
 * Why the last check or download failed, or why the source is unusable.
 */
failed: UserError | null, 
/**
 * The newer version, if one is known.
 */
offer: UpdateOffer | null, 
/**
 * Whether `install-update` works; it does only in the desktop window.
 */
can_install: boolean, 
/**
 * The newest backup before an update.
 */
backup: UpdateBackup | null, };

export type Urgency = "critical" | "costly" | "urgent" | "late" | "due" | "watch" | "waiting";

export type UsedMaterial = { 
/**
 * The number of its product.
 */
material: string, 
/**
 * Its name.
 */
name: LocalText, 
/**
 * How much was used.
 */
quantity: Quantity, 
/**
 * The supplier's name.
 */
supplier: string | null, 
/**
 * Its country of origin.
 */
origin: string | null, };

export type UserError = { 
/**
 * Message code: `logistics.not-holder`, `import.row-refused`, `disk-full`.
 */
code: string, 
/**
 * The field it is about, as a path in the form: `packages.0.mark`.
 */
field: string | null, 
/**
 * Placeholder values: the actual value (`value`), the expected one (`expected`), and others by name.
 */
values: { [key in string]: string }, 
/**
 * Whether an unchanged retry may succeed.
 */
retry: boolean, };

export type UsualPacking = { 
/**
 * The quantity in one carton.
 */
per_carton: Quantity, 
/**
 * Net mass of one carton.
 */
net_grams?: number | null, 
/**
 * Gross mass of one carton.
 */
gross_grams?: number | null, 
/**
 * Dimensions of one carton.
 */
size?: Dimensions | null, };

export type ValidatorChange = { 
/**
 * The vote key.
 */
key: string, 
/**
 * The party that runs it; for a key already in the set, the same party as there.
 */
party: string, 
/**
 * Its weight, 1–1,000,000; 0 takes it out of the set.
 */
weight: number, 
/**
 * The endpoint of a validator that joins the set or becomes reachable. It appears in the record only, not in the
 * state.
 */
seat?: ValidatorEndpoint, };

export type ValidatorEndpoint = { 
/**
 * Where its node listens, `host:port`, 1–4.
 */
addresses: Array<string>, 
/**
 * Display name, 1–100 code points.
 */
name: string, 
/**
 * Its node key, which authenticates connections.
 */
node: string, };

export type ValidatorLine = { 
/**
 * Its party's name, or the name in its validator file until the party registers; empty if neither is known.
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
 * Whether it is believed able to vote: it is reachable or still signing.
 */
reached: boolean, 
/**
 * Its double votes on record.
 */
offences: Array<OffenceView>, };

export type ValidatorLoss = { 
/**
 * When the first was signed; null if there is none.
 */
since: string | null, 
/**
 * Those of our firm, which are sent again after rejoining.
 */
own_records: number, 
/**
 * Those of other firms.
 */
other_records: number, };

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
 * The changes; sorted by key, no key twice, 1–8.
 */
changes: Array<ValidatorChange>, 
/**
 * Why, 1–200 code points.
 */
reason: string, };

export type ValidatorsVoted = { 
/**
 * The id of the proposing record.
 */
proposal: string, 
/**
 * Yes or no. A no from the proposer withdraws the proposal.
 */
approve: boolean, };

export type Validity = "early" | "valid" | "expired" | "revoked";

export type Valuation = { 
/**
 * The valuation basis.
 */
basis: ValuationBasis, 
/**
 * The Incoterm of the invoice.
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
 * The kind of cost.
 */
cost: ValuationCost, 
/**
 * Whether the cost is subtracted rather than added.
 */
subtract: boolean, 
/**
 * Null if it was not entered or is not a valid amount in this currency.
 */
amount: Decimal | null, 
/**
 * The value cannot be calculated without it.
 */
required: boolean, };

export type ValueAdjustment = { 
/**
 * The kind of cost.
 */
cost: ValuationCost, 
/**
 * Negative if it is subtracted.
 */
amount: Decimal, };

export type ValueQuestion = { 
/**
 * Its key in the option `answers`.
 */
id: string, 
/**
 * What kind of question it is.
 */
topic: string, 
/**
 * What was not understood.
 */
value: string, 
/**
 * The header of its column.
 */
column: string, 
/**
 * The question, in the requested language.
 */
text: string, 
/**
 * The number of rows that raise it.
 */
rows: number, 
/**
 * The first of them; none if it concerns the whole sheet.
 */
first_rows: Array<number>, 
/**
 * What happens to them while it is open.
 */
meanwhile: string, 
/**
 * The possible answers, each with its label.
 */
choices: Array<[string, string]>, 
/**
 * A typed text may replace the value.
 */
accepts_text: boolean, 
/**
 * The answer in force; none while it is open.
 */
answer: string | null, 
/**
 * The import remembers the answer for later files.
 */
is_remembered: boolean, 
/**
 * The answer is that of an earlier import.
 */
was_remembered: boolean, 
/**
 * An answer that was given and cannot be used.
 */
invalid: string | null, 
/**
 * The likely choice. It has no effect until it is given as the answer.
 */
suggestion?: string, };

export type VatCase = "domestic" | "goods-in-eu" | "service-in-eu" | "no-vat-number" | "export" | "abroad" | "mixed";

export type VatDraft = { 
/**
 * Where the goods go, or the customer's country; ISO 3166-1 alpha-2.
 */
destination: string, 
/**
 * The treatment that countries and VAT numbers give.
 */
proposed: VatTreatment, 
/**
 * Whether the treatment is taken from an earlier invoice to this customer.
 */
is_remembered: boolean, 
/**
 * The rate that `taxed` gives goods without one.
 */
rate: Bps | null, 
/**
 * The dates of supply as they would be printed now.
 */
days: Array<string>, 
/**
 * What the invoice lacks. None of it keeps it from being signed.
 */
gaps: Array<PaperGap>, 
/**
 * A notice if the law asks for an e-invoice, which Sealroad does not write.
 */
e_invoice: LocalText | null, };

export type VatTreatment = "taxed" | "intra-community" | "export" | "reverse-charge" | "outside-scope" | "exempt";

export type Verdict = { 
/**
 * As `sealroad verify --json` prints it.
 */
report: VerifyReport, 
/**
 * The file's subject, if it could be read; its history is given only when accepted or consistent.
 */
about: string | null, 
/**
 * The subject's name.
 */
name: LocalText | null, 
/**
 * The firm that has recorded it, which may have made or bought the goods.
 */
maker: LocalText | null, 
/**
 * For a shipment: its goods, route and parties.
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
 * Active recalls of it or its origins; without reason and time if the file lacks the record.
 */
recalls: Array<RecallView>, 
/**
 * The corrections in full evidence, also those of its sources and contents.
 */
corrections?: Array<ShownCorrection>, 
/**
 * What evidence for an audience shows in place of the records that it withholds.
 */
attested?: AttestedSummary, 
/**
 * The answer, if the code is the label of a lot or unit, or the file its passport.
 */
label?: LabelAnswer, 
/**
 * True if the file shows no recall, but its maker has since sent us one of these goods.
 */
recalled_since?: boolean, 
/**
 * For a passport: whether it is as Sealroad wrote it. An edited one is refused, and only its recalls are given.
 */
page?: PageMatch, 
/**
 * For a passport of an earlier release: the address that it names for later recalls, which nothing proves.
 */
unsigned_url?: string, };

export type VerifyCheck = { name: string, passed: boolean, reason: string | null, };

export type VerifyReport = { verdict: "accepted" | "consistent" | "refused" | "unreadable", network: string | null, as_of: { height: number, time: string } | null, first_failed: string | null, checks: Array<VerifyCheck>, not_proved: Array<string>, };

export type View = { "type": "product" } & ProductView | { "type": "lot" } & LotView | { "type": "item" } & SerialView | { "type": "disclosed" } & DisclosedGoods | { "type": "event" } & EventView | { "type": "shipment" } & ShipmentView | { "type": "party" } & PartyView | { "type": "partner" } & PartyView | { "type": "listing" } & ListingView | { "type": "certificate" } & CertificateView | { "type": "review" } & ReviewView | { "type": "tender" } & TenderView | { "type": "order" } & OrderView | { "type": "invoice" } & InvoiceView | { "type": "contract" } & ContractView | { "type": "dispute" } & DisputeView | { "type": "filing" } & FilingView | { "type": "credit" } & CreditFileView | { "type": "inquiry" } & InquiryView | { "type": "guarantee" } & GuaranteeView | { "type": "finance" } & FinanceView | { "type": "loan" } & LoanView | { "type": "grant" } & GrantsView;

export type VoiceCount = { 
/**
 * How many count.
 */
counted: number, 
/**
 * How many there are.
 */
total: number, 
/**
 * At most 50: those that count first, and among equals the newest.
 */
voices: Array<BuyerVoice>, };

export type VoiceStatus = "counts" | "dependent" | "expired" | "suspended";

export type Void = { 
/**
 * The record that was wrong.
 */
record: string, 
/**
 * Its kind and body, as they were signed.
 */
original: Payload, 
/**
 * For a record about a shipment, or a reported payment: what its state returns to.
 */
restores?: Restored, 
/**
 * `true` in the second void of a packing that wrote 64 subjects, which writes the one that the first has left out.
 */
rest?: boolean, 
/**
 * The ids of the requests to which other firms have agreed; sorted, at most 16.
 */
consents?: Array<string>, };

export type VoidRequestPage = { 
/**
 * Whether we have asked.
 */
is_ours: boolean, 
/**
 * The other firm.
 */
other: LocalText, 
/**
 * What has become of it.
 */
status: VoidRequestStatus, 
/**
 * Last moment to answer it or to use the consent.
 */
until: string, 
/**
 * The record with which the correction begins.
 */
record: string, 
/**
 * The asker's reason, once it has arrived.
 */
reason: string | null, 
/**
 * The note of the newest answer.
 */
answer: string | null, 
/**
 * The records that would be void, each with its subject.
 */
records: Array<[TimelineEntry, Row]>, 
/**
 * How many more there are that this computer does not hold.
 */
unknown: number, 
/**
 * The penalties that would change today.
 */
penalties: Array<PenaltyChange>, };

export type VoidRequestStatus = "asked" | "agreed" | "declined" | "withdrawn" | "expired" | "corrected";

export type VoteOutcome = "open" | "passed" | "rejected" | "withdrawn" | "expired" | "superseded";

export type VoteResults = { 
/**
 * One for each vote asked about, except for a proposal that is not confirmed.
 */
tallies: Array<VoteTally>, 
/**
 * The votes asked about that were rejected after signing, by RecordId, with the reason.
 */
rejected: { [key in string]: UserError }, 
/**
 * The proposals that lapsed in the last 30 days and have outstanding changes, oldest first.
 */
lapsed: Array<ProposalResult>, 
/**
 * Whether votes can be confirmed.
 */
readiness: Readiness, };

export type VoteTally = { 
/**
 * What is voted on.
 */
kind: DecisionKind, 
/**
 * The firm; for a proposal, its changes.
 */
name: LocalText, 
/**
 * What has become of it.
 */
outcome: VoteOutcome, 
/**
 * The weight for it; null once it is no longer open.
 */
votes: number | null, 
/**
 * The weight that it needs.
 */
needed: number, 
/**
 * Whether it is an open proposal after which the validators that are reachable from here would be no quorum.
 */
endangers_quorum: boolean, 
/**
 * Whether it is an open proposal that raises the largest share of one operator, to a third or more.
 */
concentrates_weight: boolean, };

export type VouchingOperator = { 
/**
 * did:key.
 */
party: string, 
/**
 * Its name.
 */
name: LocalText, };

export type WebsitePage = { 
/**
 * A product, a lot or a consumer's order.
 */
subject: string, 
/**
 * Its state.
 */
state: PageState, };

export type WebsiteStatus = { 
/**
 * Its address; null if no computer of the firm has connected storage.
 */
base_url: string | null, 
/**
 * Whether this computer uploads.
 */
is_uploader: boolean, 
/**
 * The signing key of the computer that uploads.
 */
uploader_key: string | null, 
/**
 * Pages that are online and current.
 */
online: number, 
/**
 * Pages that are yet to be uploaded or deleted.
 */
waiting: number, 
/**
 * Those of them that lack a recall or its end.
 */
recalls_waiting: number, 
/**
 * Pages that stay as they are, because they show a recall that the ledger lacks; absent if none.
 */
kept?: number, 
/**
 * Goods whose pages are yet to be looked for, after a recall or a restore; absent if none.
 */
searching?: number, 
/**
 * The files that remain of the pages which this computer is uploading now.
 */
files_left: number, 
/**
 * Why an upload has failed. It is tried again.
 */
error: UserError | null, 
/**
 * The product, lot or order, if the error concerns only its page.
 */
error_subject: string | null, };

export type WorkingExceptions = { 
/**
 * The row's `exceptions`, without the delays that are over. A hold counts until its release or the delivery.
 */
open: number, 
/**
 * The records of those that need no attention any more.
 */
overtaken: Array<string>, };

export type WorkingStatus = { 
/**
 * That of the container furthest behind: a `CargoStatus`, `planned`, `packed`, `at-place` (a train or truck at a
 * stop), `back-in-terminal` or `cancelled`. Of a parcel, the `ParcelStage` of its order.
 */
code: string, 
/**
 * The key of the message that names it.
 */
label: string, 
/**
 * How many containers have that status.
 */
count: number, 
/**
 * How many there are. Cargo without a container counts as one.
 */
total: number, 
/**
 * An authority holds any of them.
 */
is_held: boolean, 
/**
 * The carrier or the terminal does.
 */
is_held_by_carrier: boolean, 
/**
 * Set if any of them misses its deadline.
 */
lateness: Lateness | null, 
/**
 * The largest slip of an ETA; one that alerts comes first.
 */
eta_slip: EtaSlip | null, 
/**
 * Set for a whole shipment, if events have overtaken any of its exceptions.
 */
exceptions?: WorkingExceptions, };

export type WorklistPage = { 
/**
 * The first of those asked for.
 */
cases: Array<OfficerCase>, 
/**
 * Open cases that match the words.
 */
open: number, 
/**
 * Closed cases that match them.
 */
closed: number, 
/**
 * The names of the tables that have undecided declarations.
 */
tables: Array<string>, 
/**
 * Whether there are cases from both sources, matching or not.
 */
is_mixed: boolean, };

export type WorklistQuery = { 
/**
 * Closed cases, newest first, instead of open ones by risk.
 */
closed: boolean, 
/**
 * Words that all occur in the case: an MRN, an EORI number, a name, goods.
 */
text: string, 
/**
 * Only the cases from this source.
 */
source?: OfficerCaseSource, };

export type Worksheet = { 
/**
 * Its name.
 */
name: string, 
/**
 * It is hidden, and read only when chosen.
 */
hidden: boolean, };

export type WrittenBackup = { 
/**
 * What it lacks.
 */
losses: Losses, 
/**
 * What could not be opened after restoring it, and what would open that.
 */
warnings?: Array<UserError>, 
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

export const AMENDMENT_SHAPE = {"members":{"cargo":{"members":{}},"description":{"entries":{}},"legs":{"key":["from","to"],"row":{"members":{}},"sameKeys":true},"name":{"entries":{}},"private":{"members":{}},"profile":{"members":{"contacts":{"key":["name"],"row":{"members":{}},"sameKeys":false},"identifiers":{"key":["scheme"],"row":{"members":{}},"sameKeys":false},"name":{"entries":{}}}}}};

export const INCOTERM_GROUPS: Array<{ code: Incoterm, names_origin: boolean, is_by_sea: boolean }> = [{"code":"EXW","is_by_sea":false,"names_origin":true},{"code":"FCA","is_by_sea":false,"names_origin":true},{"code":"FAS","is_by_sea":true,"names_origin":true},{"code":"FOB","is_by_sea":true,"names_origin":true},{"code":"CFR","is_by_sea":true,"names_origin":false},{"code":"CIF","is_by_sea":true,"names_origin":false},{"code":"CPT","is_by_sea":false,"names_origin":false},{"code":"CIP","is_by_sea":false,"names_origin":false},{"code":"DAP","is_by_sea":false,"names_origin":false},{"code":"DPU","is_by_sea":false,"names_origin":false},{"code":"DDP","is_by_sea":false,"names_origin":false}];

export const MINOR_DIGITS: Record<string, number> = {"BHD":3,"BIF":0,"CLF":4,"CLP":0,"DJF":0,"GNF":0,"IQD":3,"ISK":0,"JOD":3,"JPY":0,"KMF":0,"KRW":0,"KWD":3,"LYD":3,"OMR":3,"PYG":0,"RWF":0,"TND":3,"UGX":0,"UYI":0,"UYW":4,"VND":0,"VUV":0,"XAF":0,"XOF":0,"XPF":0};

export const PASSPORT_SHAPE = {"members":{"about":{"entries":{}},"warnings":{"entries":{}}}};

export const PRICE_SCALE: number = 4;
