// Form definitions for contract records. Parties, goods, place and date come from the order; claim amounts are
// calculated.

import type { Clause, JsonValue, OrderView, PartyRef, Prices } from "../../../api/generated";
import { NUMBER } from "../../../shared/form/commonFields";
import { NOTE_FIELD } from "../../../shared/form/notes";
import type { Form, FormContext } from "../../../shared/form/spec";
import type { Body } from "../../../shared/records/payload";
import { viewOf } from "../../../shared/records/payload";
import { isProportional, orderPrices, withValueShares } from "../sales/orderValue";
import { claimableEvaluation } from "./actions";
import { actionsOfKind, contractViewOf, targetField } from "./Choice";
import { ClausesField } from "./ClausesField";
import { ClauseTextList } from "./ClauseText";
import { ContractTerms } from "./ContractTerms";
import { buildClauses, draftsFromClauses } from "./clauses";
import { disputeForms, GENERAL_TERMS, withThirdPartyDefaults } from "./disputeForms";
import { ShareAmount } from "./ShareAmount";

const LIST_PATH = ["orders", "contracts"];

const contractRef = (from: FormContext): Body => ({ contract: contractViewOf(from)?.subject });

/** The usual arbitration forum for each governing law. */
const ARBITRATION_FORUMS: Record<string, string> = {
  AT: "Vienna International Arbitral Centre (VIAC)",
  CH: "Swiss Arbitration Centre",
  CN: "中国国际经济贸易仲裁委员会 China International Economic and Trade Arbitration Commission (CIETAC)",
  DE: "Deutsche Institution für Schiedsgerichtsbarkeit (DIS)",
  FR: "ICC International Court of Arbitration, Paris",
  GB: "London Court of International Arbitration (LCIA)",
  HK: "Hong Kong International Arbitration Centre (HKIAC)",
  NL: "Netherlands Arbitration Institute (NAI)",
};

const partyIdOf = (who: PartyRef | undefined): string | undefined => (who && "party" in who ? who.party : undefined);

/**
 * The order terms that a contract repeats so that it can be evaluated on its own. With `prices`, each line is weighted
 * by value.
 */
function termsFromOrder(order: OrderView, prices: Prices | undefined): Body {
  const lines = order.lines.map(({ product, ordered, share }) => ({
    product,
    quantity: ordered,
    ...(share !== null && { share }),
  }));
  return {
    order: order.subject,
    buyer: partyIdOf(order.buyer),
    seller: partyIdOf(order.seller),
    lines: (lines[0]?.share ? lines : withValueShares(lines, prices)) as unknown as JsonValue,
    incoterm: order.delivery?.incoterm,
    place: order.delivery?.place as unknown as JsonValue,
    by: order.by,
  };
}

const offerContractForm: Form = {
  kind: "contracts.offered",
  home: LIST_PATH,
  fields: [
    NUMBER,
    {
      path: "clauses",
      type: "custom",
      custom: { Input: ClausesField, parse: buildClauses, fill: draftsFromClauses, Display: ClauseTextList },
    },
    ...GENERAL_TERMS,
  ],
  deriveValues: withThirdPartyDefaults,
  private: [NOTE_FIELD],
  start: ({ detail }) => {
    const order = viewOf(detail, "order");
    // By default the seller's law applies (Regulation (EC) No 593/2008, Article 4).
    const law = detail?.names[partyIdOf(order?.seller) ?? ""]?.country ?? undefined;
    return { number: order?.number, dispute_days: "14", law, forum: ARBITRATION_FORUMS[law ?? ""] };
  },
  fixed({ detail }, values) {
    if (detail?.view.type !== "order") return {};
    const clauses = (buildClauses(values.clauses, "clauses").value ?? []) as unknown as Array<Clause | null>;
    // Relative line values become public only if a clause needs them.
    return termsFromOrder(
      detail.view,
      clauses.some((clause) => clause && isProportional(clause)) ? orderPrices(detail) : undefined,
    );
  },
};

const acceptContractForm: Form = {
  kind: "contracts.accepted",
  home: LIST_PATH,
  fields: [],
  fixed: (from) => ({ ...contractRef(from), order: contractViewOf(from)?.order }),
  Layout: ContractTerms,
};

const declineContractForm: Form = {
  kind: "contracts.declined",
  home: LIST_PATH,
  fields: [],
  fixed: contractRef,
  Layout: ContractTerms,
};

/** Builds a form about a clause, claim or offer, with the first eligible one preselected. */
function targetedForm(kind: string, path: string, more: Partial<Form> = {}): Form {
  return {
    kind,
    home: LIST_PATH,
    start: (from) => ({ [path]: actionsOfKind(kind, from)[0]?.target }),
    fixed: contractRef,
    ...more,
    fields: [{ path, type: "custom", custom: targetField(kind) }, ...(more.fields ?? [])],
  };
}

const claimForm = targetedForm("contracts.claimed", "clause", {
  fixed: (from, values) => {
    const clause = contractViewOf(from)?.clauses[Number(values.clause)];
    const more = clause && claimableEvaluation(clause);
    return { ...contractRef(from), as_of: more?.claim_as_of, share: more?.outcome.share };
  },
});

const showCertificatesForm = targetedForm("contracts.shown", "clause", {
  fields: [{ path: "certificates", type: "subjects", from: ["certificates"] }],
});

const DISPUTE_REASONS = ["facts", "beyond", "creditor", "other"];
const disputeForm = targetedForm("contracts.disputed", "claim", {
  fields: [{ path: "reason", type: "select", options: DISPUTE_REASONS }],
  private: [NOTE_FIELD],
});

const settlementOfferForm = targetedForm("contracts.settlement-offered", "claim", {
  fields: [{ path: "share", type: "share" }],
  Extra: ShareAmount,
});

export const forms: Form[] = [
  offerContractForm,
  acceptContractForm,
  declineContractForm,
  claimForm,
  showCertificatesForm,
  disputeForm,
  settlementOfferForm,
  targetedForm("contracts.settlement-accepted", "offer"),
  targetedForm("contracts.met", "clause"),
  ...disputeForms,
];
