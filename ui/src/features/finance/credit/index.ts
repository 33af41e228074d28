// Declares the feature for credit files, inquiries, guarantees, invoice financing and loans.

import { IconScale } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { loanForms, STEP_KIND } from "../lending/forms";
import { DepositProposer } from "./DepositProposer";
import { forms, GUARANTEE_PAYMENT_KIND } from "./forms";

const CreditPage = lazyComponent(async () => (await import("./Page")).CreditPage);
const CreditDetail = lazyComponent(async () => (await import("./Detail")).CreditDetail);
const CreditProofFile = lazyComponent(async () => (await import("../credit-proof/CreditProofFile")).CreditProofFile);

export const credit = {
  pages: { credit: ({ id }) => createElement(CreditPage, { tab: id }) },
  details: {
    credit: CreditDetail,
    inquiry: CreditDetail,
    guarantee: CreditDetail,
    finance: CreditDetail,
    loan: CreditDetail,
  },
  forms: [...forms, ...loanForms],
  correction({ payload }) {
    if (payload.kind === "credit.guarantee-payment.1") return { parts: ["form", GUARANTEE_PAYMENT_KIND] };
    if (payload.kind !== "credit.loan-updated.1") return undefined;
    // Only a payment has anything to enter again.
    return payload.body.at ? { parts: ["form", STEP_KIND] } : null;
  },
  nav: { name: "credit", path: ["credit"], icon: IconScale },
  tabs: [
    { key: "inquiries", labelKey: "tables.inquiries", href: routeUrl(["credit", "inquiries"]) },
    { key: "guarantees", labelKey: "tables.guarantees", href: routeUrl(["credit", "guarantees"]) },
    { key: "finance", labelKey: "tables.finance", href: routeUrl(["credit", "finance"]) },
    { key: "loans", labelKey: "tables.loans", href: routeUrl(["credit", "loans"]) },
    { key: "book", labelKey: "credit.tabs.book", href: routeUrl(["credit", "book"]) },
    { key: "promise", labelKey: "credit.tabs.promise", href: routeUrl(["credit", "promise"]) },
  ],
  parts: { CreditProofFile, DepositProposer },
} satisfies Feature;
