// The parts that a feature lends to screens which cannot import it: those of `shared`, and of features before it. The
// owner declares each under `parts` in its `index.ts`.

import { type ComponentType, createContext, useContext } from "react";
import type {
  CargoLine,
  Concern,
  Detail,
  EtaSlip,
  FreightFacts,
  Payload,
  PdfKind,
  ProductView,
  Review,
  ReviewRecord,
  Row,
  SigningEffect,
  TimelineEntry,
  WorkingStatus,
} from "../../api/generated";
import type { WithFigures } from "../list/FigureCells";
import type { FreightColumn } from "../list/freightNames";
import type { SubjectNames } from "../records/RecordBody";
import type { FieldChange } from "../records/versions";
import type { DetailProps } from "../subject/SubjectLoader";

type Cell = ComponentType<{ row: Row & WithFigures }>;
type DetailPart = ComponentType<{ detail: Detail }>;

export interface PrivateFieldProps {
  name: string;
  /** All that are disclosed of the record, since one may explain another. */
  fields: Record<string, unknown>;
  payload: Payload;
  names: SubjectNames;
}

export interface ReviewWarningsProps {
  review: Review;
  isInSummary?(concern: Concern): boolean;
}

export interface Parts {
  // goods
  ExpiryDate: ComponentType<{ expires?: string | null }>;
  cartonMembers(payload: Payload, names: SubjectNames): Record<string, string>;
  withCartonNumbers(records: ReviewRecord[]): ReviewRecord[];

  // membership
  ConnectionChip: ComponentType<{ partner: string }>;
  PartnerCopies: DetailPart;
  SendSubject: DetailPart;
  ShareButton: ComponentType<{ subject: string }>;
  SimilarPartners: ComponentType<{ profile: unknown; action: { label: string; run(row: Row): void } }>;
  SubjectGrants: DetailPart;

  // trade
  BackedClaims: Cell;
  ListPrice: Cell;
  PicturedName: Cell;
  RatingAndFlags: Cell;
  PdfMenu: ComponentType<{ subject: string; kinds: readonly PdfKind[]; main?: PdfKind }>;
  UsualPackingSection: ComponentType<{ view: ProductView }>;
  membersShownPrivately(payload: Payload, fields?: Record<string, unknown>): string[];

  // shipping
  EtaSlipChip: ComponentType<{ slip: EtaSlip }>;
  FreightCell: ComponentType<{ name: FreightColumn; facts?: FreightFacts }>;
  LineValue: ComponentType<{ lines: CargoLine[]; name: "conveyance" | "expected" }>;
  TransportPapers: ComponentType<{ shipments: string[] }>;
  WorkingStatusChip: ComponentType<{ status: WorkingStatus; place: string; hasProblem: boolean }>;
  changedShipmentFields(timeline: TimelineEntry[], version: TimelineEntry): FieldChange[];

  // customs
  FilingWarning: ComponentType<{ filing: string }>;
  SanctionsHits: ComponentType<{ subject: string }>;
  SanctionsWarnings: ComponentType<{ effects: SigningEffect[] }>;

  // finance
  CreditProofFile: ComponentType<{ file: string }>;
  DepositProposer: ComponentType<{ order: Detail; side: "buyer" | "seller"; onApply(share: unknown): void }>;

  // parcels
  ConsumerOrderPage: ComponentType<DetailProps>;
  ParcelCustomsList: ComponentType;

  // app
  PrivateFieldValue: ComponentType<PrivateFieldProps>;
  ReviewWarnings: ComponentType<ReviewWarningsProps>;
}

export const PartsContext = createContext<Parts | null>(null);

export function useParts(): Parts {
  const parts = useContext(PartsContext);
  if (!parts) throw new Error("no features around this part of the screen");
  return parts;
}
