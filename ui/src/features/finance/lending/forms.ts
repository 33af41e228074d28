// The forms of loans. Their pages send typed calls; the declared fields only order and display a record's members.

import { type ComponentType, createElement } from "react";
import type { JsonValue } from "../../../api/generated";
import { NUMBER, UNTIL } from "../../../shared/form/commonFields";
import { asStandalone, customField, type Field, type Form } from "../../../shared/form/spec";
import { lazyComponent } from "../../../shared/navigation/feature";
import { InstalmentsText, TermsText } from "./Terms";

export const LOAN_KIND = "credit.loan-proposed";
export const STEP_KIND = "credit.loan-updated";
const LOANS_PATH = ["credit", "loans"];

const shownField = (path: string, Text: ComponentType<{ value: JsonValue }>): Field =>
  customField(path, {
    Input: () => null,
    parse: () => ({}),
    fill: (value) => value,
    Display: ({ value }) => createElement(Text, { value }),
  });

export const loanForms: Form[] = [
  asStandalone({
    kind: LOAN_KIND,
    home: LOANS_PATH,
    Page: lazyComponent(async () => (await import("./LoanForm")).LoanForm),
    fields: [
      { path: "lender", type: "who" },
      { path: "borrower", type: "who" },
      shownField("instalments", InstalmentsText),
      { path: "grace_days", type: "count" },
      UNTIL,
      NUMBER,
    ],
    private: [shownField("loan_terms", TermsText)],
  }),
  {
    kind: STEP_KIND,
    home: LOANS_PATH,
    Page: lazyComponent(async () => (await import("./StepForm")).StepForm),
    fields: [],
  },
];
