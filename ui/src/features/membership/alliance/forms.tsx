// Form definitions for validator operators: votes on members, and proposals and votes on the validator set.

import { Radio } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import { useCall } from "../../../api/hooks";
import { Paragraph } from "../../../components/Blocks";
import { REASON } from "../../../shared/form/commonFields";
import type { CustomField, CustomFieldProps, Form, FormValues } from "../../../shared/form/spec";
import { customField } from "../../../shared/form/spec";
import { FieldError } from "../../../shared/inputs/controls";
import { usePartyName } from "./names";
import { ProposalBody } from "./Proposals";
import { ValidatorChangesField } from "./ValidatorChangesField";
import { changesToEntries, parseChanges } from "./validatorChanges";

const changesField: CustomField = { Input: ValidatorChangesField, parse: parseChanges, fill: changesToEntries };

/** Shows the proposal being voted on, read-only. */
function ChosenProposal(props: CustomFieldProps) {
  const { t } = useTranslation();
  const page = useCall({ call: "network" });
  const proposal = page.data?.proposals.find((one) => one.id === props.value);
  const problem = props.problems[0];
  return (
    <section className="sr-card sr-net-chosen" aria-label={props.label} data-testid="field-proposal">
      {proposal ? <ProposalBody proposal={proposal} /> : page.data && <p>{t("network.proposal-gone")}</p>}
      <FieldError error={problem} />
    </section>
  );
}

const proposalField: CustomField = {
  Input: ChosenProposal,
  parse: (value) => (typeof value === "string" && value ? { value } : {}),
  fill: (value) => value,
};

function ApproveInput(props: CustomFieldProps) {
  const { t } = useTranslation();
  const problem = props.problems[0];
  return (
    <Radio.Group
      label={props.label}
      withAsterisk
      value={(props.value as string | undefined) ?? null}
      onChange={props.set}
      error={problem && errorMessage(t, problem)}
      data-testid="field-approve"
    >
      <div className="sr-stack sr-net-choice">
        {["yes", "no"].map((value) => (
          <Radio key={value} value={value} label={t(`network.approve.${value}`)} data-testid={`approve-${value}`} />
        ))}
      </div>
    </Radio.Group>
  );
}

const approveField: CustomField = {
  Input: ApproveInput,
  parse: (value) => (value === "yes" || value === "no" ? { value: value === "yes" } : {}),
  fill: (value) => (value === true ? "yes" : value === false ? "no" : undefined),
};

/** Shows the name behind the entered did:key and the threshold that applies to the vote. */
function MemberVoteHint({ values }: { values: FormValues }) {
  const { t } = useTranslation();
  const names = usePartyName();
  const party = String(values.party ?? "").trim();
  const { standing } = values;
  return (
    <div className="sr-soft sr-note" data-testid="member-whom">
      {party.startsWith("did:key:") && <Paragraph>{t("network.whom", { name: names(party) })}</Paragraph>}
      {typeof standing === "string" && <Paragraph>{t(`network.bound.${standing}`)}</Paragraph>}
    </div>
  );
}

export const forms: Form[] = [
  {
    kind: "alliance.member-voted",
    standalone: "operators",
    home: ["network", "operators"],
    fields: [
      { path: "party", type: "text", wide: true },
      { path: "standing", type: "select", options: ["admitted", "suspended", "authority"] },
      REASON,
    ],
    start: () => ({ standing: "admitted" }),
    Extra: MemberVoteHint,
  },
  {
    kind: "alliance.member-vouched",
    home: ["network", "operators"],
    fields: [
      { path: "party", type: "text", wide: true },
      {
        path: "trader",
        label: "fields.alliance.member-vouched.trader",
        type: "yes-no",
        options: ["vouched", "unvouched"],
      },
      { path: "inspector", type: "yes-no", options: ["vouched", "unvouched"] },
    ],
    Extra: MemberVoteHint,
  },
  {
    kind: "alliance.validators-proposed",
    standalone: "operators",
    home: ["network", "operators"],
    fields: [customField("changes", changesField), REASON],
    start: () => ({ changes: [{ what: "add", weight: "1" }] }),
  },
  {
    kind: "alliance.validators-voted",
    home: ["network", "operators"],
    fields: [customField("proposal", proposalField), customField("approve", approveField)],
  },
  {
    kind: "alliance.difficulty-voted",
    home: ["network", "operators"],
    fields: [{ path: "difficulty", type: "count" }],
  },
];
